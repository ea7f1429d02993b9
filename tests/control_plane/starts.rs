//! Puts each obstacle of admission in the way of a rollout, a hook and a cure. The plugin must see it
//! without a real write, and the real rollout must fail.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::fields::list;
use crate::harness::{self, Harness};
use crate::real_chart::journey::{Step, User, ensure};
use crate::{dry_runs, pod_security, writes};

pub const STARTS_ENV_VAR: &str = "CONTROL_PLANE_STARTS";

/// The commands that change a namespace after its pods have started, and the events that then fail.
/// `starts.yaml` has the webhooks and the policies, which select namespaces by a label.
const OBSTACLES: [(&str, &[Event]); 13] = [
    ("label namespace $NS policy=revisions", &[Event::Rollout]),
    ("label namespace $NS policy=admits", &[]),
    ("label namespace $NS policy=denies", EVENTS),
    ("label namespace $NS pod-security.kubernetes.io/enforce=restricted", EVENTS),
    ("create quota pods --hard=pods=1", EVENTS),
    ("create --validate=false -f limits.json", EVENTS),
    ("delete serviceaccount web", EVENTS),
    ("delete priorityclass $NS", EVENTS),
    ("label namespace $NS webhook=pods", EVENTS),
    ("label namespace $NS webhook=bindings", EVENTS),
    ("label namespace $NS webhook=revisions", &[Event::Rollout]),
    ("label namespace $NS webhook=workloads", &[Event::Rollout, Event::Cure]),
    ("label namespace $NS webhook=jobs", &[Event::Hook]),
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Event {
    Rollout,
    Hook,
    Cure,
}

const EVENTS: &[Event] = &[Event::Rollout, Event::Hook, Event::Cure];

pub fn trial() -> Trial {
    harness::trial("starts", STARTS_ENV_VAR, "tests/control_plane/fixtures/starts.yaml")
}

pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let user = User::new(harness, components, Path::new("unused"), Path::new("unused"));
        let mut problems = Vec::new();
        for (index, (obstacle, failing)) in OBSTACLES.into_iter().enumerate() {
            let namespace = format!("app{index}");
            let result = prepare(&user, &namespace, obstacle)
                .and_then(|()| compare(&user, &namespace, failing));
            problems.extend(result.err().map(|problem| format!("{obstacle}: {problem}")));
        }
        problems.extend(pod_security::compare(&user).err());
        problems.extend(dry_runs::check_no_real_writes(&harness.cluster));
        problems
    })
}

fn prepare(user: &User<'_>, namespace: &str, obstacle: &str) -> Step {
    let mut web = writes::workload("web", 2);
    let container =
        json!({"name": "main", "image": "web", "resources": {"requests": {"memory": "1Mi"}}});
    let mut spec = json!({"serviceAccountName": "web", "priorityClassName": namespace, "containers": [container]});
    web["metadata"]["namespace"] = json!(namespace);
    web["spec"]["template"]["spec"] = spec.clone();
    spec["restartPolicy"] = json!("Never");
    let metadata =
        json!({"name": "migrate", "annotations": {"helm.sh/hook": "pre-install,pre-upgrade"}});
    let hook = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": {"spec": spec}}});
    let limits = json!({"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "memory"}, "spec": {"limits": [{"type": "Container", "min": {"memory": "1Gi"}}]}});
    for (name, object) in [("web.json", web), ("hook.json", hook), ("limits.json", limits)] {
        fs::write(user.folder.join(name), object.to_string()).expect("a file");
    }

    for command in [
        "create namespace $NS",
        "create priorityclass $NS",
        "create serviceaccount web",
        "create pdb web --selector=app=web --min-available=2",
        "create --validate=false -f web.json",
        "rollout status deployment/web --timeout=2m",
        obstacle,
    ] {
        user.succeed(&format!("NS={namespace}; kubectl {command} -n $NS"))?;
    }
    // The admission plugins read from caches.
    std::thread::sleep(std::time::Duration::from_secs(2));
    Ok(())
}

fn compare(user: &User<'_>, namespace: &str, failing: &[Event]) -> Step {
    for event in EVENTS {
        let arguments = match event {
            Event::Rollout => "rollout-preflight deployment/web",
            Event::Hook => "rollout-preflight --with hook.json",
            Event::Cure => {
                "drain-preflight $(kubectl get pods -n $NS -o 'jsonpath={.items[0].spec.nodeName}') --dry-run=server"
            }
        };
        let answer =
            user.document(&format!("NS={namespace}; kubectl gpustack-ha {arguments} -n $NS"))?;
        let is_right = match event {
            Event::Cure => advises_a_replica(&answer) != failing.contains(event),
            _ if failing.contains(event) => answer["verdict"] == "unsafe",
            _ => answer["verdict"] == "safe",
        };
        ensure(is_right, &format!("{event:?} is {}: {}", answer["verdict"], answer["headline"]))?;
    }

    let (web, stalls) =
        (format!("deployment/web -n {namespace}"), failing.contains(&Event::Rollout));
    let timeout = if stalls { "5s" } else { "2m" };
    let real = user.run(&format!(
        "kubectl rollout restart {web} && kubectl rollout status {web} --timeout={timeout}"
    ));
    ensure((real.exit != Some(0)) == stalls, "the real rollout ends differently")?;
    user.succeed(&format!("kubectl delete {web}")).map(drop)
}

fn advises_a_replica(answer: &Value) -> bool {
    list(&answer["ways"])
        .iter()
        .any(|plan| plan["before"].to_string().contains("scale deployment/web"))
}
