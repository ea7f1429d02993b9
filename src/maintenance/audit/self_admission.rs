//! Reports a `Fail` webhook that must admit its own pods, although no single event stops them all.

use crate::checks::{new_finding, workload_ref};
use crate::document::audit::EventKind;
use crate::document::codes::Code;
use crate::document::finding::{Advice, Certainty, Remedy, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::{Cause, Cure, Risk};
use crate::fixes::{FixContext, exemption};
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::risks::causes::{self, EventInfo};
use crate::remediation::risks::text::NO_EVENT;
use crate::remediation::risks::{self, Hazard, Part};
use crate::what_if;

/// Returns a risk of severity `info` for each such workload that has no deadlock among `known`.
pub(super) fn risks<'k>(
    context: FixContext<'_>,
    keys: impl Iterator<Item = &'k WorkloadKey>,
    known: &[Risk],
    kubectl: &CommandBuilder,
) -> Vec<Risk> {
    let deadlocks = Vec::from_iter(known.iter().filter(|it| it.cause == Cause::WebhookDeadlock));
    let gated = keys.filter(|key| {
        !deadlocks.iter().any(|it| it.workloads.contains(&workload_ref(key)))
            && !exemption::webhooks_gating(context.snapshot, key, key).is_empty()
    });
    gated.filter_map(|key| risk(context, key, kubectl)).collect()
}

fn risk(context: FixContext<'_>, key: &WorkloadKey, kubectl: &CommandBuilder) -> Option<Risk> {
    let fix = exemption::exempt(context, key, std::slice::from_ref(key)).ok();
    let proven = fix.map(|fix| (Cure::from_fixes(&[&fix], kubectl), fix)).filter(|(cure, _)| {
        let after = what_if::apply_actions(context.snapshot.clone(), &cure.commands, 0);
        after.is_ok_and(|it| exemption::webhooks_gating(&it, key, key).is_empty())
    });
    let words = format!("exempt the pods of {} from its own webhooks", key.name);
    let (cure, fix) = proven.unzip();
    let cure = cure.unwrap_or_else(|| Cure::in_words(&words));
    let message = format!("the webhooks of {} must admit its own pods", key.name);
    let finding = new_finding(
        Code::WebhookDeadlock,
        Severity::Info,
        Certainty::Possible,
        workload_ref(key),
        message,
    )
    .with_consequence("if all of its pods stop, none can start again")
    .with_remedy(Advice::fix_or(fix, Remedy::new(words)));
    let problem =
        causes::problem(context.snapshot, EventInfo::new(EventKind::NodeFailure, &[]), finding);
    let hazard =
        Hazard { cause: problem.cause, subject: workload_ref(key), problems: vec![problem] };
    risks::build(Part::new(vec![&hazard], cure), NO_EVENT)
}
