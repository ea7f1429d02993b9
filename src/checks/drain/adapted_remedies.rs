//! Adapts the remedies of a drain to a drainer other than kubectl, or to a later step of a plan.

use crate::catalog::drainers::{Drainer, OldNodeFate};
use crate::checks::object_ref;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::Advice;
use crate::document::finding::{Finding, Remedy, RemedyTiming};
use crate::document::preflight::DrainPreflight;
use crate::document::script::Script;
use crate::fixes::budget;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::successor;

/// Replaces the advice that works only for kubectl: to uncordon the node, to add a flag, or to
/// wait for the work on the node.
pub(crate) fn for_drainer(drainer: &Drainer, finding: Finding) -> Finding {
    if let Some(text) = drainer.protection
        && matches!(finding.code, Code::UnmanagedPod | Code::JobInterrupted)
    {
        return finding.with_remedy(Remedy::new(text));
    }
    match drainer.refusal_remedy {
        Some(text) if finding.code == Code::DrainRefused => finding.with_remedy(Remedy::new(text)),
        // A sealed pod needs its step on any node.
        _ if finding.code == Code::ReplicaNeverReady => finding,
        _ if drainer.old_node == OldNodeFate::Gone
            && finding.remedy.timing == RemedyTiming::After =>
        {
            finding.with_remedy(Remedy::new("add or free a node that can run it"))
        }
        _ => finding,
    }
}

/// A pod without its volume is missing in all later batches, although it is Ready now. So a PDB that
/// then blocks, or a quorum that is then lost, gets the repair of the volume. `findings` are in the
/// order of their batches.
pub(crate) fn blame_lost_volumes(findings: &mut [Finding], start: &Snapshot) {
    for index in 0..findings.len() {
        let Some((pinned, later)) = findings[index..].split_first_mut() else { break };
        if pinned.code != Code::VolumePinned {
            continue;
        }
        let workload = &pinned.object;
        let namespace = workload.namespace.as_deref().unwrap_or_default();
        let key = WorkloadKey::new(&workload.kind, namespace, &workload.name);
        // A PDB that blocks from the start has a cause of its own.
        let budget = budget::of_workload(start, &key)
            .filter(|budget| budget.status.disruptions_allowed > 0)
            .map(|budget| object_ref("PodDisruptionBudget", namespace, &budget.metadata.name));
        for finding in later {
            let follows = match finding.code {
                Code::QuorumLost => finding.object == *workload,
                Code::PdbBlocksDrain | Code::EvictionBypassesBudget => {
                    Some(&finding.object) == budget.as_ref()
                }
                _ => false,
            };
            if follows {
                finding.remedy = Remedy { timing: RemedyTiming::First, ..pinned.remedy.clone() };
                finding.fix = None;
            }
        }
    }
}

/// Removes the commands that name a simulated replacement, because the real one gets another name.
pub(crate) fn drop_commands_for_moved_pods(document: &mut DrainPreflight, snapshot: &Snapshot) {
    document.findings.set_advice(|finding| {
        let (namespace, remedy) = (finding.object.namespace.as_deref(), &finding.remedy);
        let actions = remedy.command.iter().flat_map(Script::actions);
        let arguments = Vec::from_iter(actions.filter_map(|action| action.argv()).flatten());
        let names_replacement = arguments
            .iter()
            .any(|argument| argument_names_replacement_pod(snapshot, namespace, argument));
        names_replacement.then(|| Advice {
            remedy: Remedy { command: None, ..remedy.clone() },
            fix: finding.fix.clone(),
        })
    });
}

/// Returns whether a command's argument, `NAME` or `pod/NAME`, is a simulated replacement pod.
fn argument_names_replacement_pod(
    snapshot: &Snapshot,
    namespace: Option<&str>,
    argument: &str,
) -> bool {
    let name = argument.trim_prefix("pod/");
    let pod = match namespace {
        Some(namespace) => snapshot.pods.find(namespace, name),
        // Few arguments have the suffix, so the others need no scan of all pods.
        None if !name.contains(successor::REPLACEMENT_SUFFIX) => None,
        None => snapshot.pods.loaded().iter().find(|pod| pod.metadata.name == name),
    };
    pod.and_then(successor::replaced_pod_name).is_some()
}
