//! Tests partial captures of the recordings: how many still get a verdict, and that none wrongly
//! becomes `safe`.
//!
//! `kubectl get` leaves no trace of a kind without objects, so a file without a PDB does not prove
//! that there is none. Recordings without a PDB therefore count only for the capture of every kind,
//! which runs with `--complete`.

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::{Failed, Trial};
use serde_json::Value;

use crate::runner::{Formats, Input};
use crate::{is_kind, kind_of, recordings, switches};

/// A capture: its name, its kinds, and the percentage of recordings that must get a verdict from
/// it.
type Capture = (&'static str, fn(Kind) -> bool, usize);

/// The capture of every kind that all clusters serve.
const EVERY_KIND: &str = "every-kind";

const CAPTURES: [Capture; 3] = [
    (
        "nodes,pods,pdb,rs",
        |kind| {
            matches!(kind, Kind::Node | Kind::Pod | Kind::PodDisruptionBudget | Kind::ReplicaSet)
        },
        80,
    ),
    (EVERY_KIND, |kind| !kind.is_optional(), 95),
    (
        "all,nodes,pdb",
        |kind| {
            matches!(
                kind,
                Kind::Node
                    | Kind::Pod
                    | Kind::PodDisruptionBudget
                    | Kind::Service
                    | Kind::DaemonSet
                    | Kind::Deployment
                    | Kind::ReplicaSet
                    | Kind::ReplicationController
                    | Kind::StatefulSet
                    | Kind::HorizontalPodAutoscaler
                    | Kind::Job
            )
        },
        80,
    ),
];

pub fn trials() -> Vec<Trial> {
    let trial = |capture: Capture| {
        Trial::test(format!("captured/{}", capture.0), move || check_answer_rate(capture))
    };
    CAPTURES.into_iter().map(trial).collect()
}

fn check_answer_rate((name, includes, min_percent): Capture) -> Result<(), Failed> {
    let (mut all, mut answered, mut problems) = (0, 0, Vec::new());
    for file in recordings::all() {
        let (recording, state) = (file.load(), &file.name);
        let is_captured = |object: &&Value| kind_of(object).is_some_and(includes);
        let objects: Vec<Value> =
            recording.input.objects.iter().filter(is_captured).cloned().collect();
        let mut arguments = recording.arguments();
        if name == EVERY_KIND {
            arguments.push("--complete".to_owned());
        } else if !objects.iter().any(|object| is_kind(object, Kind::PodDisruptionBudget)) {
            continue;
        }
        let answer = Input::new(objects).run_in_process(&arguments, Formats::Verdicts)?;
        let (verdict, full) = (answer.verdict(), recording.state.expect.verdict.as_str());
        all += 1;
        answered += usize::from(!["unknown", "none"].contains(&verdict));
        if verdict == "safe" && full != "safe" {
            problems.push(format!("{state}: safe, with everything it is {full}"));
        }
        if switches::VERBOSE.is_on() && verdict != full {
            println!("{name}: {state}: {verdict}, with everything it is {full}");
        }
    }
    println!("{name}: {answered} of {all} answered");
    if answered * 100 < all * min_percent {
        problems.push(format!("{answered} of {all} answered, and {min_percent} % should be"));
    }
    crate::fail_on_problems(problems)
}
