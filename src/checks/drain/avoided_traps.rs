//! Says how a drain gets past GPUStack's two traps: Kueue's webhook, and the host port of the NFS controller.

use crate::document::codes::Code;
use crate::document::finding::{Certainty, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{DrainPreflight, ReplacementOutcome};
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::Install;
use crate::kubernetes::workloads::WorkloadKey;

pub(super) fn avoided(drain: &DrainPreflight, install: &Install<'_>) -> Vec<String> {
    if drain.findings.verdict() == Verdict::Unknown || drain.drain.outcome != DrainOutcome::Finishes
    {
        return Vec::new();
    }
    kueue_webhook(drain, install).into_iter().chain(nfs_port(drain, install)).collect()
}

fn kueue_webhook(drain: &DrainPreflight, install: &Install<'_>) -> Option<String> {
    let (WorkloadKey { namespace, name, .. }, ready) =
        drain.ready_counts.iter().find(|(WorkloadKey { namespace, name, .. }, ready)| {
            ready.lowest < ready.before
                && install.component_of(namespace, name) == Some(ComponentId::Kueue)
        })?;
    // Ready pods are no endpoints if their Service is broken.
    let prefix = format!("{namespace}/kueue");
    let is_down = drain
        .unserved
        .iter()
        .filter_map(|row| row.service.as_ref())
        .any(|service| service.starts_with(&prefix));
    let restarts = drain
        .findings
        .iter()
        .any(|finding| finding.code == Code::PodRestarts && finding.object.name == *name);
    (ready.lowest > 0 && !is_down && !restarts)
        .then(|| format!("Kueue's webhook keeps {} of {} endpoints.", ready.lowest, ready.before))
}

fn nfs_port(drain: &DrainPreflight, install: &Install<'_>) -> Option<String> {
    let own = drain.removed_pods().filter(|row| {
        row.workload.as_ref().and_then(|key| install.component_of(&key.namespace, &key.name))
            == Some(ComponentId::NfsController)
    });
    let worst = own.map(|row| &row.replacement).max_by_key(|new| {
        (new.outcome == ReplacementOutcome::CrashLoops, new.outcome != ReplacementOutcome::Lands)
    })?;
    let result = match (worst.outcome, worst.nodes.as_slice()) {
        (ReplacementOutcome::Lands, [node]) => {
            format!("moves to {node}, where its host port is free")
        }
        (ReplacementOutcome::Lands, _) => "moves to a node where its host port is free".to_owned(),
        (ReplacementOutcome::Pending, _) if worst.certainty == Certainty::Certain => {
            "has a Pending pod, which takes no host port".to_owned()
        }
        _ => return None,
    };
    Some(format!("The NFS controller {result}."))
}
