//! Offers the annotation that accepts an outage for good, if no change removes it.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::acceptance;
use crate::document::action::PlanCommand;
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::{ObjectRef, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::Risk;
use crate::fixes::{FixContext, repair};
use crate::remediation::lasting::events::is_lasting;

use super::causes::workload_key;

const OUTAGE_CODES: [Code; 9] = [
    Code::ApiServiceUnserved,
    Code::BelowHaReplicas,
    Code::ConversionWebhookUnserved,
    Code::FailureOutage,
    Code::LeaderWithoutStandby,
    Code::ServiceUnserved,
    Code::SingleReplica,
    Code::WebhookSingleEndpoint,
    Code::WebhookUnserved,
];

/// Gives each inevitable risk the commands for its workloads, if all their outages end by themselves.
pub(crate) fn offer(context: FixContext<'_>, risks: &mut [Risk], kubectl: &CommandBuilder) {
    let is_open = |risk: &Risk| risk.cure.is_inevitable && risk.severity > Severity::Info;
    // A second command for a workload would overwrite the codes of the first.
    let mut by_workload: BTreeMap<&ObjectRef, Vec<&Problem>> = BTreeMap::new();
    for problem in risks.iter().filter(|risk| is_open(risk)).flat_map(|risk| &risk.problems) {
        by_workload.entry(&problem.subject).or_default().push(problem);
    }

    let mut commands = BTreeMap::new();
    for (workload, problems) in by_workload {
        let key = workload_key(workload);
        let end_by_themselves = problems
            .iter()
            .all(|problem| OUTAGE_CODES.contains(&problem.code) && !is_lasting(&problem.finding));
        let findings = problems.iter().map(|problem| &*problem.finding);
        if end_by_themselves && acceptance::annotation_covers(context.snapshot, &key, findings) {
            let codes: BTreeSet<Code> = problems.iter().map(|problem| problem.code).collect();
            commands.insert(workload.clone(), repair::accept_outages(context, &key, &codes));
        }
    }

    for risk in risks.iter_mut().filter(|risk| is_open(risk)) {
        let subjects: BTreeSet<_> = risk.problems.iter().map(|problem| &problem.subject).collect();
        let actions: Option<Vec<_>> =
            subjects.into_iter().map(|subject| commands.get(subject)?.clone()).collect();
        risk.cure.annotations = PlanCommand::from_actions(kubectl, actions.unwrap_or_default());
    }
}
