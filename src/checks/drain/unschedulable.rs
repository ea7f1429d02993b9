//! Explains why a Pending replacement cannot be scheduled on any node.

use std::cell::RefCell;
use std::collections::BTreeMap;

use crate::checks::join_names;
use crate::document::preflight::NodeReason;
use crate::kubernetes::scheduling::{self, Decision};
use crate::simulation::eviction::ids::ReplacementId;
use crate::simulation::eviction::state::{ReplacementStage, RetryState, RunState};
use crate::simulation::eviction::trace::{FinalState, Trace};

/// Returns whether the scheduler's filters keep a replacement Pending, and nothing else.
pub(super) fn is_rejected_by_filters(
    trace: &Trace<'_>,
    end: &RunState<'_>,
    index: ReplacementId,
) -> bool {
    let replacement = &end.replacements[index];
    let binding = &trace.model.controllers[replacement.controller].start_requests.binding;
    replacement.progress == ReplacementStage::Pending
        && replacement.retry != RetryState::Periodic
        && end.admits(&trace.model, binding)
}

/// Cache, keyed by final state, of the reasons why replacements stay Pending after the uncordon.
/// One simulated uncordon yields the reasons for all replacements in that state.
#[derive(Debug, Default)]
pub(super) struct ReasonsAfterUncordon(RefCell<BTreeMap<(usize, ReplacementId), Vec<NodeReason>>>);

impl ReasonsAfterUncordon {
    pub(super) fn get_or_compute<'a>(
        &self,
        trace: &Trace<'a>,
        end: &FinalState<'a>,
        id: ReplacementId,
    ) -> Vec<NodeReason> {
        let address = std::ptr::from_ref(end).addr();
        let mut known = self.0.borrow_mut();
        if !known.contains_key(&(address, id)) {
            let settled = trace.first_after_uncordon(end);
            let pending =
                end.replacements.ids().filter(|id| end.replacements[*id].progress.is_waiting());
            known.extend(pending.map(|id| ((address, id), pending_reasons(trace, &settled, id))));
        }
        known.get(&(address, id)).cloned().unwrap_or_default()
    }
}

/// Returns the reasons why a replacement is Pending in this final state, most common first.
pub(super) fn pending_reasons(
    trace: &Trace<'_>,
    end: &RunState<'_>,
    index: ReplacementId,
) -> Vec<NodeReason> {
    let Some(incoming) = end.as_incoming(&trace.model, index) else {
        return Vec::new();
    };
    let binding =
        &trace.model.controllers[end.replacements[index].controller].start_requests.binding;
    if !end.admits(&trace.model, binding) {
        let down: Vec<String> = end
            .unavailable_webhooks(&trace.model, binding)
            .map(|hook| hook.configured.webhook.name.clone())
            .collect();
        let nodes: Vec<String> = end.placement.nodes().map(|node| node.name().to_owned()).collect();
        return vec![NodeReason {
            reason: format!(
                "webhook {} rejects its binding while it has no ready endpoint",
                join_names(&down)
            ),
            count: nodes.len(),
            nodes,
        }];
    }
    if end.replacements[index].retry == RetryState::Periodic {
        let nodes: Vec<String> = end.placement.nodes().map(|node| node.name().to_owned()).collect();
        return vec![NodeReason {
            reason: "its affinity matched only Terminating pods, and the scheduler retries \
                within 5 minutes"
                .to_owned(),
            count: nodes.len(),
            nodes,
        }];
    }
    if let ReplacementStage::Nominated { node } = end.replacements[index].progress {
        return vec![NodeReason {
            reason: "the pods that it preempts do not end".to_owned(),
            count: 1,
            nodes: vec![end.placement.node(node).name().to_owned()],
        }];
    }
    let mut reasons: Vec<NodeReason> = scheduling::decide_all(&end.placement, &incoming)
        .into_iter()
        .filter_map(|(decision, nodes)| {
            let reason = match decision {
                Decision::Fits => return None,
                Decision::Refused(refusal) => refusal.message,
                Decision::Unknown(why) => format!("not known: {why}"),
            };
            Some(NodeReason {
                reason,
                count: nodes.len(),
                nodes: nodes
                    .iter()
                    .map(|node| end.placement.node(node).name().to_owned())
                    .collect(),
            })
        })
        .collect();
    reasons.sort_by(|a, b| b.count.cmp(&a.count).then_with(|| a.reason.cmp(&b.reason)));
    reasons
}
