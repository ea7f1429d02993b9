//! Kills a maintenance of three nodes in each phase, and resumes it from another directory each time.

use crate::real_chart::journey::Step;

use super::nights::expect_worked;
use super::scene::{Scene, finish};
use super::scripts::expect_finished;

pub const WORKLOADS: &str = "web:aa solo:b shop:cc";

/// Each phase, with the number of further writes after which the kill may come.
const PHASES: [(&str, usize); 5] =
    [("prepare", 4), ("drain", 1), ("work", 1), ("return", 1), ("settle", 2)];

/// A kubectl that kills its parent `LATER` writes after the first one that contains `ONE` and `TWO`.
const KILLING_KUBECTL: &str = r#""$REAL" "$@" || exit
case " $* " in *" patch "*) ;; *) exit 0 ;; esac
[ -f writes ] || printf %s "$*" | tr -d '\\"' | grep -F "$ONE" | grep -qF "$TWO" || exit 0
echo >> writes
[ "$(wc -l < writes)" -le "$LATER" ] || kill -9 "$PPID""#;

pub fn run(scene: &Scene<'_>, seed: u64) -> Step {
    let mut rng = fastrand::Rng::with_seed(seed);
    let mut kills = PHASES.map(|(phase, writes)| (rng.usize(..3), phase, rng.usize(..=writes)));
    kills.sort_by_key(|(step, ..)| *step);

    let killing = scene.wrap_kubectl(KILLING_KUBECTL)?;
    let resume = |environment: &str, flags: &str| {
        scene.expire_heartbeats();
        finish(scene.start(&format!(r#"env -C "$(mktemp -d -p .)" {environment} kubectl-gpustack_ha drain a b c --yes --exec "$WORK" --until reboot {flags}"#)))
    };
    let mut flags = "";
    for (step, phase, later) in kills {
        resume(
            &format!("{killing} ONE=finishedSteps:{step} TWO=phase:{phase} LATER={later}"),
            flags,
        )
        .expect(137, "")?;
        flags = "";
        // The work was recorded but has not started, which no other process can know.
        if phase == "work" {
            resume("", "--stuck-after 1s").expect(1, "It is unknown whether the work")?;
            flags = "--resume redo";
        }
    }

    // The last kill comes between the removals of the two copies.
    resume(&format!("{killing} ONE=gpustack-ha/run- TWO=':null}},resourceVersion' LATER=0"), flags)
        .expect(137, "")?;
    resume("", "").expect(0, "DONE 3 nodes")?;
    expect_worked(scene, "abc")?;
    ["b", "c"].into_iter().try_for_each(|node| scene.expect_spec(node, "unschedulable", ()))?;
    scene.expect_spec("deployments/shop", "replicas", 2)?;
    expect_finished(scene, 2)
}
