//! Blames what follows from a volume that stays behind on that volume.

use crate::checks::object_ref;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy, RemedyTiming};
use crate::fixes::budget;
use crate::remediation::risks::causes::workload_key;

/// A pod without its volume is missing in all later batches, although it is Ready now. So a PDB that
/// then blocks, or a quorum that is then lost, gets the repair of the volume. `findings` are in the
/// order of their batches.
pub(super) fn share_repairs(findings: &mut [Finding], start: &Snapshot) {
    for index in 0..findings.len() {
        let Some((pinned, later)) = findings[index..].split_first_mut() else { break };
        if pinned.code != Code::VolumePinned {
            continue;
        }
        let workload = &pinned.object;
        let key = workload_key(workload);
        // A PDB that blocks from the start has a cause of its own.
        let budget = budget::of_workload(start, &key)
            .filter(|budget| budget.status.disruptions_allowed > 0)
            .map(|budget| object_ref("PodDisruptionBudget", &key.namespace, &budget.metadata.name));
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
