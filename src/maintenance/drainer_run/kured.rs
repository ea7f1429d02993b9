//! Flags of the kured DaemonSet that affect a run, other than its timeout (kubereboot/kured:
//! `cmd/kured/main.go`, `pkg/blockers/kubernetespod.go`).

use crate::catalog::drainers::flag_values;
use crate::checks::{finding, object};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::kubernetes::selectors;

use crate::maintenance::drainer_run::Asked;

/// Returns `--concurrency`, the number of nodes that kured handles at a time, if it is set.
pub(super) fn concurrency(asked: &Asked<'_>, snapshot: &Snapshot) -> Option<usize> {
    let nodes = flag_values(asked.drainer, snapshot, "--concurrency").last()?.parse().ok();
    nodes.filter(|nodes| *nodes > 0)
}

/// Reports the pods that match `--blocking-pod-selector` and so stop kured from rebooting a node.
pub(super) fn blockers(asked: &Asked<'_>, snapshot: &Snapshot) -> Vec<Finding> {
    const FLAG: &str = "--blocking-pod-selector";
    let mut found = Vec::new();
    for text in flag_values(asked.drainer, snapshot, FLAG) {
        let Ok(selector) = selectors::parse(text) else { continue };
        let pods = asked.request.nodes.iter().flat_map(|node| snapshot.pods.seen_on(node));
        let blocking = pods
            .filter(|pod| !pod.finished() && selectors::matches(&selector, &pod.metadata.labels));
        found.extend(blocking.map(|pod| {
            let ((namespace, name), node) = (pod.key(), pod.node().unwrap_or_default());
            let message = format!("{node} is not rebooted while pod {name} runs there");
            finding(
                Code::PodAwaited,
                Severity::AtRisk,
                Certainty::Certain,
                object("Pod", namespace, name),
                message,
            )
            .on(node)
            .fact(format!("kured runs with {FLAG}={text}"))
            .so("kured leaves the node as it is, and looks again later")
            .fix(Remedy::new(format!("wait until the pod ends, or drain {node} with kubectl")))
        }));
    }
    found
}
