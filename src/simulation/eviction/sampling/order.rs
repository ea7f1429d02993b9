//! Proves that a drain's result does not depend on the scheduling order.
//!
//! Most drains do not need to explore scheduling at all, because each controller's replacements
//! have the same result wherever the other pods go. This is proved per controller from sufficient
//! conditions. The pods must need nothing but capacity from a node (no host ports, for example),
//! and no hard spread constraint or required affinity may link them to another controller's pods or
//! to a Pending pod. Their possible nodes must be all drained or all not drained. Finally, those
//! nodes must keep enough capacity even if all other replacements and Pending pods are placed
//! first. Pods that repel each other must do so by a single topology key, so that each one closes
//! at most its own domain to the next. If this holds for every controller, none of them has a
//! Pending pod that may get a node, and no later drain is known, then one scheduling order represents
//! all. Other choices, such as timing, are still explored. A property test compares this shortcut with
//! full enumeration.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use super::get_or_prepare;
use crate::kubernetes::scheduling::load::Load;
use crate::kubernetes::scheduling::{self, IncomingPod, NodeSet, Placement, PreparedPod};
use crate::kubernetes::{host_ports, selectors};
use crate::simulation::eviction::ids::{ControllerId, IdVec};
use crate::simulation::eviction::model::{Controller, Model};
use crate::simulation::eviction::pending::PendingRival;
use crate::simulation::eviction::state::RunState;

/// Returns the controllers whose result may depend on where the other replacements and the Pending
/// rivals are placed.
pub(super) fn order_dependent_controllers<'a>(
    model: &Model<'a>,
    prepared: &IdVec<ControllerId, OnceCell<PreparedPod<'a>>>,
    pending_rivals: &[PendingRival<'a>],
) -> impl Iterator<Item = ControllerId> {
    let demand = CompetingPods::new(model, pending_rivals);
    (0..demand.templates.len()).filter_map(move |at| {
        let (controller, template) = &demand.templates[at];
        (!demand.is_order_independent(model, prepared, *controller, template))
            .then_some(*controller)
    })
}

/// All pods that may compete for nodes during the drain.
struct CompetingPods<'r, 'a> {
    /// The template of each controller that may create replacements.
    templates: Vec<(ControllerId, IncomingPod<'a>)>,
    pending_rivals: &'r [PendingRival<'a>],
    /// The total resource requests of all replacements and rivals.
    load: Load<'a>,
}

impl<'r, 'a> CompetingPods<'r, 'a> {
    fn new(model: &Model<'a>, pending_rivals: &'r [PendingRival<'a>]) -> Self {
        let templates: Vec<(ControllerId, IncomingPod<'a>)> = model
            .controllers
            .with_ids()
            .filter(|(_, controller)| {
                controller.replacement_timing.is_some() || controller.replacement_unknown
            })
            .filter_map(|(id, controller)| Some((id, controller.template?)))
            .collect();
        let mut load = Load::default();
        for (controller, _) in &templates {
            let controller = &model.controllers[*controller];
            load.add(&controller.load, controller.members.len());
        }
        pending_rivals.iter().for_each(|pending_rival| load.add(&pending_rival.load, 1));
        Self { templates, pending_rivals, load }
    }

    /// Returns whether a controller's replacements have the same result wherever other pods go. The
    /// check is conservative: `false` only means that this could not be proved.
    fn is_order_independent(
        &self,
        model: &Model<'a>,
        prepared: &IdVec<ControllerId, OnceCell<PreparedPod<'a>>>,
        controller: ControllerId,
        template: &IncomingPod<'a>,
    ) -> bool {
        let entry = &model.controllers[controller];
        if !entry.ports.is_empty() || scheduling::has_non_resource_needs(template.spec) {
            return false;
        }
        if self.templates.iter().any(|(other, other_template)| {
            *other != controller && linked_by_spread_or_affinity(template, other_template)
        }) {
            return false;
        }
        if self.pending_rivals.iter().any(|pending_rival| pending_rival.constrains(template)) {
            return false;
        }
        let decisions = scheduling::decide_all_prepared(
            &placement_after_eviction(model, entry),
            get_or_prepare(model, prepared, controller, template),
        );
        let nodes = RunState::feasible_nodes(model, &decisions);
        // A drained node may become feasible once the controller's own pods have left it.
        let reachable = scheduling::reachable_nodes(&decisions);
        // A dead node is an obstacle for every pod, but its taint keeps most of them away.
        if !entry.obstacles.iter().all(|obstacle| obstacle.nodes.is_disjoint(&reachable)) {
            return false;
        }
        let (elsewhere, drained) = reachable.split(&model.nodes.iter().copied().collect());
        if !elsewhere.is_empty() && !drained.is_empty() {
            return false;
        }
        capacity_is_order_independent(model, entry, template, &nodes, &self.load)
    }
}

/// Returns the placement after the controller's candidates have terminated.
fn placement_after_eviction<'a>(model: &Model<'a>, controller: &Controller<'a>) -> Placement<'a> {
    let mut placement = model.placement.clone();
    for candidate in controller.members.iter().map(|member| &model.candidates[*member]) {
        let meta = &candidate.pod.metadata;
        if candidate.deletion_blockers.is_empty() {
            placement.remove(candidate.node, &meta.namespace, &meta.name);
        } else {
            placement.terminate(candidate.node, &meta.namespace, &meta.name);
        }
    }
    placement
}

/// Returns whether capacity and self-repulsion give a controller's replacements the same result
/// under every placement of `total_load`. `nodes` are feasible for the first replacement.
fn capacity_is_order_independent(
    model: &Model<'_>,
    controller: &Controller<'_>,
    template: &IncomingPod<'_>,
    nodes: &NodeSet,
    total_load: &Load<'_>,
) -> bool {
    let placement = &model.placement;
    let one = std::slice::from_ref(nodes);
    if !scheduling::depends_on_other_pods(template.spec) {
        return placement.keeps_room_for(&controller.load, one, 0, total_load);
    }
    // A single replacement is constrained only by pods that do not move.
    let more = controller.members.len().saturating_sub(1);
    if more == 0 {
        let never_fits = nodes.is_empty()
            && !(controller.preempts && controller.priority > model.baseline.lowest_priority());
        return never_fits || placement.keeps_room_for(&controller.load, one, 0, total_load);
    }
    let Some(key) = single_topology_key(template) else { return false };
    if placement.each_has_room_for(nodes, total_load) {
        return true;
    }
    // Each replacement closes at most its own topology domain to the next.
    let drained: NodeSet = model.nodes.iter().copied().collect();
    let domains = placement.domains(key);
    let open: Vec<&NodeSet> =
        domains.values().filter(|domain| !domain.split(nodes).1.is_empty()).collect();
    open.iter().all(|domain| domain.split(&drained).1.is_empty()) && {
        let open: Vec<NodeSet> = open.into_iter().map(|domain| domain.split(nodes).1).collect();
        placement.keeps_room_for(&controller.load, &open, more, total_load)
    }
}

/// Returns whether either pod constrains the other through topology spread, affinity or host ports.
pub(crate) fn constrain_each_other(one: &IncomingPod<'_>, other: &IncomingPod<'_>) -> bool {
    linked_by_spread_or_affinity(one, other) || ports_collide(one, other)
}

/// Returns whether either pod constrains the other through topology spread or affinity.
fn linked_by_spread_or_affinity(one: &IncomingPod<'_>, other: &IncomingPod<'_>) -> bool {
    counted_by_spread(one, other)
        || counted_by_spread(other, one)
        || selected_by_affinity(one, other)
        || selected_by_affinity(other, one)
}

/// Returns the topology key by which identical pods repel each other, if there is exactly one. The
/// number of pods that can be placed then depends on neither order nor node choice.
fn single_topology_key<'a>(pod: &IncomingPod<'a>) -> Option<&'a str> {
    let affinity = &pod.spec.affinity;
    if !affinity.pod_affinity.required_during_scheduling_ignored_during_execution.is_empty() {
        return None;
    }
    let constraints = pod.spec.topology_spread_constraints.iter();
    let hard = constraints.filter(|constraint| constraint.when_unsatisfiable == "DoNotSchedule");
    let terms = &affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution;
    let mut keys: BTreeSet<&str> = hard
        .map(|constraint| constraint.topology_key.as_str())
        .chain(terms.iter().map(|term| term.topology_key.as_str()))
        .collect();
    if keys.len() == 1 { keys.pop_first() } else { None }
}

/// Returns whether a hard spread constraint of `other` counts `one`.
pub(crate) fn counted_by_spread(one: &IncomingPod<'_>, other: &IncomingPod<'_>) -> bool {
    let counts = |selector: &crate::cluster::objects::LabelSelector| {
        selectors::matches(selector, one.labels)
    };
    one.namespace == other.namespace
        && other.spec.topology_spread_constraints.iter().any(|constraint| {
            constraint.when_unsatisfiable == "DoNotSchedule"
                && constraint.label_selector.as_ref().is_some_and(counts)
        })
}

/// Returns whether a required affinity or anti-affinity term of `other` may select `one`.
fn selected_by_affinity(one: &IncomingPod<'_>, other: &IncomingPod<'_>) -> bool {
    let affinity = &other.spec.affinity;
    let near = &affinity.pod_affinity.required_during_scheduling_ignored_during_execution;
    let apart = &affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution;
    near.iter().chain(apart).any(|term| {
        let selector = term.label_selector.as_ref();
        selector.is_some_and(|selector| selectors::matches(selector, one.labels))
    })
}

fn ports_collide(one: &IncomingPod<'_>, other: &IncomingPod<'_>) -> bool {
    let ports = host_ports::bound_ports(other.spec);
    !ports.is_empty()
        && host_ports::bound_ports(one.spec)
            .iter()
            .any(|port| ports.iter().any(|taken| host_ports::ports_conflict(port, taken)))
}
