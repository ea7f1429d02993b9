//! Gives a prediction that waits for a broken workload the cause and the repair of that fault.
//!
//! The checks of the events only name the pod, because they run many times in a search.

use std::cell::LazyCell;

use crate::checks::present;
use crate::checks::standing::facts::ClusterFacts;
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::EventKind;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy, RemedyTiming};
use crate::document::findings::Findings;
use crate::document::kubectl::CommandBuilder;
use crate::document::origin::Fault;
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::document::risk::Cause;
use crate::fixes::FixContext;
use crate::kubernetes::eviction;
use crate::simulation::health::WorkloadPods;

use super::change::Change;
use super::remedies;
use super::risks::causes::{self, EventInfo};

fn awaits_repair(finding: &Finding) -> bool {
    let broken = finding.remedy.broken_object.as_deref();
    match finding.code {
        Code::QuorumLost => broken.is_some(),
        Code::PdbBlocksDrain | Code::ReplicaNeverReady | Code::RolloutStalls => {
            finding.remedy.timing == RemedyTiming::First
                && broken.is_none_or(|broken| *broken == finding.object)
                && finding.fix.is_none()
        }
        _ => false,
    }
}

pub(super) fn advise(findings: &mut Findings, context: FixContext<'_>, kubectl: &CommandBuilder) {
    let snapshot = context.snapshot;
    let facts =
        LazyCell::new(|| ClusterFacts::new(snapshot, context.installs.first(), kubectl, false));
    let event = EventInfo::new(EventKind::CurrentState, &[]);

    findings.reword(|finding| {
        if !awaits_repair(finding) {
            return;
        }
        let key = causes::workload_key(&causes::problem(snapshot, event, finding.clone()).subject);
        let Some((root, why, advice)) = present::workloads::repair_of(&facts, &key) else {
            return;
        };
        // Drains name such a node themselves.
        if root.kind == "Node" && !matches!(finding.code, Code::QuorumLost | Code::RolloutStalls) {
            return;
        }
        let repair = match &advice.fix {
            Some(fix) => remedies::from_fix(fix, kubectl),
            None => advice.remedy,
        };

        let text = match finding.code {
            Code::PdbBlocksDrain => format!("{}: {}", finding.remedy.text, repair.text),
            _ => repair.text.clone(),
        };
        let remedy = Remedy { text, timing: RemedyTiming::First, ..repair };
        *finding = finding.clone().with_remedy(remedy).with_fault(&why);
    });

    // The pods that a webhook rejects get the repair of its outage, such as a scale-up from 0.
    let outages = LazyCell::new(|| present::backends::all_outages(&facts));
    findings.set_advice(|finding| {
        let broken = finding.remedy.broken_object.as_deref()?;
        if broken.kind != "Service" || finding.fix.is_some() {
            return None;
        }
        let outage = outages.iter().find(|outage| outage.object == *broken)?;
        let repair = match outage.fix.as_deref() {
            Some(fix) => remedies::from_fix(fix, kubectl),
            // That step does not name the workload, and the finding's own does.
            None if outage.cause == Some(Cause::Broken(Fault::Starting)) => return None,
            None => outage.remedy.clone(),
        };
        let broken_object = finding.remedy.broken_object.clone();
        Some(Remedy { timing: RemedyTiming::First, broken_object, ..repair }.into())
    });
}

/// Returns the workloads that already lack a pod, and lose another because a plan loosens their PDB.
pub(super) fn behind_looser_budgets<'d, 'a>(
    snapshot: &'a Snapshot,
    changes: &[Change],
    drain: &'d DrainPreflight,
) -> Vec<(&'d WorkloadLoss, WorkloadPods<'a>)> {
    let loosened = changes.iter().filter_map(|change| match change {
        Change::RelaxBudget((namespace, name), _) | Change::DisableBudget((namespace, name)) => {
            snapshot.budgets.find(namespace, name)
        }
        _ => None,
    });
    let loosened: Vec<_> = loosened.collect();

    let short = drain.losses.iter().filter(|loss| loss.before < loss.desired);
    let mut short: Vec<_> =
        short.map(|loss| (loss, WorkloadPods::find(snapshot, &loss.key()))).collect();
    short.retain(|(_, workload)| {
        let mut pods = workload.pods.iter();
        pods.any(|pod| loosened.iter().any(|budget| eviction::selects(budget, pod)))
    });
    short
}
