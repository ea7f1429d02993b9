//! Kills `drain --prepare` after each of its writes, and pastes the undo that `stuck` prints.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Value, json};

use crate::api::has_condition;
use crate::fields::list;
use crate::real_chart::journey::Step;
use crate::settling;
use crate::tools::HELM4;

use super::scene::{Scene, budget, finish, until, workload};

/// The number of releases whose plans differ in their kinds of changes.
pub const VARIANTS: u64 = 3;

/// A kubectl that kills its parent after write number `KILL_AFTER`. Heartbeats do not count.
const KILLING_KUBECTL: &str = r#""$REAL" "$@" || exit
case " $* " in *" patch "* | *" create "* | *" delete "* | *" drain "*) ;; *) exit 0 ;; esac
printf '%s\n' "$*" | sed -E 's/"renewed[^,}]*//; s/"resourceVersion"[^,}]*//; s/,"spec":\{"unschedulable":true\}//; s/--field-manager=[^ ]*//' >> writes
[ "$(sort -u writes | wc -l)" -lt "$KILL_AFTER" ] || kill -9 "$PPID"
"#;

/// Returns the objects of a release, and a part of the log of each change that their plan makes.
/// `more` is added to every number that the plan changes.
fn release(seed: u64, more: usize) -> (Vec<Value>, &'static [&'static str]) {
    let replicas = fastrand::Rng::with_seed(seed).usize(2..=3) + more;
    match seed % VARIANTS {
        0 => {
            let objects = vec![
                workload("web", replicas),
                workload("db", 2),
                budget("db", 2 + more),
                workload("solo", 1),
            ];
            (objects, &["undid replicas=", "undid minAvailable=", "applied the restart"])
        }
        1 => {
            let scaler = json!({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"},
                "spec": {"minReplicas": 2 + more, "maxReplicas": 2 + more, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}}});
            let mut web = workload("web", 0);
            web["spec"].as_object_mut().expect("a spec").remove("replicas");
            (vec![web, scaler], &["undid minReplicas=", "undid maxReplicas="])
        }
        _ => {
            let mut second = budget("web", 1);
            second["metadata"]["name"] = json!("second");
            (
                vec![workload("web", replicas), budget("web", 1), second],
                &["undid the disabled selector", "undid the annotation"],
            )
        }
    }
}

pub fn run(scene: &Scene<'_>, seed: u64) -> Step {
    scene.admin("mkdir -p chart/templates")?;
    scene.write("chart/Chart.yaml", &"{apiVersion: v2, name: app, version: 1.0.0}");
    let killing = scene.wrap_kubectl(KILLING_KUBECTL)?;

    for writes in 1.. {
        reset(scene, seed)?;
        let before = specs(scene)?;

        let result = finish(scene.start(&format!(
            "{killing} KILL_AFTER={writes} kubectl-gpustack_ha drain a --prepare --yes"
        )));
        result.expect(137, "")?;

        // The last write removes the record, and hands the cordon to the user.
        let mut record = scene.record();
        let is_last = record.is_null();
        if is_last {
            release(seed, 0).1.iter().try_for_each(|change| result.expect(137, change))?;
            scene.admin("kubectl uncordon a")?;
        } else {
            // `writes-killed` waits for a real heartbeat to expire.
            record["renewed"] = json!("2020-01-01T00:00:00Z");
            scene.set_record(&record);
            scene.paste_undo()?;
        }

        scene.expect_spec("a", "unschedulable", ())?;
        until("the old specs", || specs(scene).as_ref() == Ok(&before))
            .map_err(|_| format!("after write {writes}, the specs are {:?}", specs(scene)))?;
        scene.expect_no_trace()?;
        upgrade(scene, seed, 2)?;
        if is_last {
            println!("killed after each of {writes} writes");
            break;
        }
    }
    Ok(())
}

fn upgrade(scene: &Scene<'_>, seed: u64, more: usize) -> Step {
    let documents: Vec<String> =
        release(seed, more).0.iter().map(|object| format!("{object:#}")).collect();
    scene.write("chart/templates/all.yaml", &documents.join("\n---\n"));
    scene
        .admin(&format!(
            "{} upgrade --install app ./chart --disable-openapi-validation",
            HELM4.path()?.display()
        ))
        .map(drop)
}

/// Installs the release, with all its pods on a.
fn reset(scene: &Scene<'_>, seed: u64) -> Step {
    scene.admin("rm -f writes && kubectl cordon b c")?;
    upgrade(scene, seed, 0)?;
    scene.admin("kubectl delete pods --field-selector='spec.nodeName!=a' --wait=false")?;
    settling::settle(scene.api, Duration::from_secs(20), Duration::from_secs(120), || {
        let pods = scene.api.list("/api/v1/pods");
        let is_in_place = |pod: &Value| {
            settling::is_active(pod)
                && has_condition(pod, "Ready")
                && pod["spec"]["nodeName"] == "a"
        };
        let scalers = scene.api.list("/apis/autoscaling/v2/horizontalpodautoscalers");
        pods.iter().all(is_in_place)
            && settling::missing_pods(scene.api).is_empty()
            && scalers.iter().all(|scaler| scaler["spec"]["minReplicas"] == pods.len())
    });
    scene.admin("kubectl uncordon b c").map(drop)
}

/// Returns the specs, without the annotation of a restart that has finished.
fn specs(scene: &Scene<'_>) -> Result<BTreeMap<String, Value>, String> {
    let all: Value =
        scene.admin("kubectl get deployments,statefulsets,pdb,hpa -o json")?.parse().expect("JSON");
    let mut specs = BTreeMap::new();
    for object in list(&all["items"]) {
        let mut spec = object["spec"].clone();
        if object["kind"] == "Deployment"
            && object["status"]["replicas"] == object["status"]["updatedReplicas"]
        {
            spec["template"]["metadata"]["annotations"] = Value::Null;
        }
        specs.insert(format!("{} {}", object["kind"], object["metadata"]["name"]), spec);
    }
    Ok(specs)
}
