//! Reports `pdb-delays-drain`: a PDB rejects an eviction until a pod has started, or until the pods
//! of an unreachable node have been replaced. Both happen by themselves.

use std::collections::BTreeSet;

use super::{CheckContext, DrainCheck};
use crate::checks::budgets::{budget_finding, format_threshold};
use crate::checks::join_names;
use crate::cluster::objects::Pod;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::phrasing::{describe_nodes, singular_or_plural};
use crate::document::seconds::DurationRange;
use crate::document::statement::Statement;
use crate::simulation::eviction::ids::BudgetId;
use crate::simulation::eviction::state::{PodFate, Wait, WaitCause};
use crate::simulation::eviction::trace::Trace;

pub(super) const CHECKS: &[DrainCheck] = &[check_waits];

fn check_waits(context: &CheckContext<'_>) -> Vec<Finding> {
    context.trace.model.budgets.ids().filter_map(|id| finding(context, id)).collect()
}

/// Returns the seconds of the longest wait in any run, if the drain has to wait.
pub(super) fn longest(traces: &[Trace<'_>]) -> Option<u32> {
    let ends = traces.iter().flat_map(|trace| &trace.final_states);
    ends.flat_map(|end| end.waits.values()).map(|wait| wait.seconds).max()
}

fn finding(context: &CheckContext<'_>, id: BudgetId) -> Option<Finding> {
    let (model, entry) = (&context.trace.model, &context.trace.model.budgets[id]);
    let mut evicted = entry.candidates.iter().filter(|pod| !model.candidates[**pod].is_victim);
    // A PDB that still blocks afterwards has its own finding.
    let passed = context
        .trace
        .final_states
        .iter()
        .filter(|end| evicted.clone().all(|pod| end.fates[*pod] != PodFate::InPlace));
    let Wait { cause, seconds, .. } = *passed.filter_map(|end| end.waits.get(&id)).max()?;

    let (name, threshold) = (&entry.budget.metadata.name, format_threshold(entry.budget));
    let blocker = format!("PDB {name} ({threshold}) allows no eviction until then");
    let (certainty, statement, consequence, remedy) = match cause {
        WaitCause::StartingPod => {
            let is = singular_or_plural(entry.starting.len(), "is", "are");
            (
                Certainty::Possible,
                Statement::new(format!(
                    "the drain waits for {}, which {is} starting",
                    names(&entry.starting)
                ))
                .because(blocker.clone()),
                "the drain goes on by itself, and hangs only if that start fails",
                remedy(context, &entry.starting),
            )
        }
        WaitCause::Toleration => {
            let nodes: BTreeSet<_> =
                entry.stranded.iter().map(|(pod, _)| pod.node_name.to_string()).collect();
            let is = singular_or_plural(nodes.len(), "is", "are");
            let nodes = describe_nodes(&Vec::from_iter(nodes));
            let time = DurationRange::exactly(seconds.max(1)).format_long();
            (
                Certainty::Certain,
                Statement::new(format!(
                    "the drain waits {time}, until the pods of {nodes} are replaced"
                ))
                .because(format!("{nodes} {is} NotReady, and {blocker}")),
                "their toleration ends, and the drain goes on once the new pods are Ready",
                Remedy::repair(format!("wait for that, or bring {nodes} back")),
            )
        }
    };
    let node = model.node_of(&model.candidates[*evicted.next()?]);
    let message = statement.effect.clone();
    let finding =
        budget_finding(entry.budget, Code::PdbDelaysDrain, Severity::AtRisk, certainty, message);
    let finding = finding.with_statement(statement).on_node(node).with_fact(blocker);
    Some(finding.with_consequence(consequence).with_remedy(remedy))
}

fn names(pods: &[&Pod]) -> String {
    join_names(&Vec::from_iter(pods.iter().map(|pod| pod.metadata.name.clone())))
}

/// Advises waiting for these starting pods of one namespace.
pub(super) fn remedy(context: &CheckContext<'_>, pods: &[&Pod]) -> Remedy {
    let is = singular_or_plural(pods.len(), "is", "are");
    let show = pods.first().map(|pod| {
        context.kubectl.read_only_script(["get", "pods", "-n", pod.key().0, "-o", "wide"])
    });
    Remedy::wait(format!("wait until {} {is} Ready", names(pods))).with_command(show)
}
