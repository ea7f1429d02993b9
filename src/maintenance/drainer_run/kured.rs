//! Flags of the kured DaemonSet that affect a run, other than its timeout (kubereboot/kured:
//! `cmd/kured/main.go`, `pkg/blockers/kubernetespod.go`).

use crate::catalog::drainers::flag_values;
use crate::checks::{new_finding, object_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::kubernetes::selectors;

use crate::maintenance::drainer_run::RunOptions;

/// Returns `--concurrency`, the number of nodes that kured handles at a time, if it is set.
pub(super) fn concurrency(options: &RunOptions<'_>, snapshot: &Snapshot) -> Option<usize> {
    let nodes = flag_values(options.drainer, snapshot, "--concurrency").last()?.parse().ok();
    nodes.filter(|nodes| *nodes > 0)
}

/// Reports the pods that match `--blocking-pod-selector` and so stop kured from rebooting a node.
pub(super) fn blocking_pod_findings(options: &RunOptions<'_>, snapshot: &Snapshot) -> Vec<Finding> {
    const BLOCKING_SELECTOR_FLAG: &str = "--blocking-pod-selector";
    let mut findings = Vec::new();
    for text in flag_values(options.drainer, snapshot, BLOCKING_SELECTOR_FLAG) {
        let Ok(selector) = selectors::parse(text) else { continue };
        let pods = options.request.nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
        let blocking = pods.filter(|pod| {
            !pod.is_finished() && selectors::matches(&selector, &pod.metadata.labels)
        });
        findings.extend(blocking.map(|pod| {
            let ((namespace, name), node) = (pod.key(), pod.node().unwrap_or_default());
            let message = format!("{node} is not rebooted while pod {name} runs there");
            new_finding(
                Code::PodAwaited,
                Severity::AtRisk,
                Certainty::Certain,
                object_ref("Pod", namespace, name),
                message,
            )
            .on_node(node)
            .with_fact(format!("kured runs with {BLOCKING_SELECTOR_FLAG}={text}"))
            .with_consequence("kured leaves the node as it is, and looks again later")
            .with_remedy(Remedy::new(format!(
                "wait until the pod ends, or drain {node} with kubectl"
            )))
        }));
    }
    findings
}
