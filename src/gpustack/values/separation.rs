//! Chooses the rule that keeps the replicas of a component on different nodes.
//!
//! The scheduler never moves a pod back, so a replacement must wait for the uncordon rather than join
//! another replica. A spread does that if it still counts the cordoned node, as it does without
//! `nodeTaintsPolicy: Honor`. With `minDomains`, it also waits for the replacement of a deleted node.
//! With `matchLabelKeys`, a rule ignores the pods of the old revision, so that a rollout needs no
//! spare node. Pods that bind a host port must avoid the old ones, too.

use serde_json::json;

use crate::cluster::objects::{
    LabelSelector, PodAffinityTerm, TopologySpreadConstraint, WeightedPodAffinityTerm, from_json,
};
use crate::gpustack::components::ComponentId;
use crate::kubernetes::selectors;

use super::{HOSTNAME_LABEL, NodePool, Settings, SharedNode, Subject, ZONE_LABEL};

const REQUIRED: &str = "DoNotSchedule";
const PREFERRED: &str = "ScheduleAnyway";
const HONOR: &str = "Honor";
const REVISION_LABEL: &str = "pod-template-hash";

struct Separation<'a> {
    subject: &'a Subject,
    nodes: &'a NodePool,
    /// Whether each replica can have a node, also at the maximum of an autoscaler.
    has_node_each: bool,
    /// The reason why a replica may lack a node.
    shortage: SharedNode,
    has_spare_node: bool,
    /// Whether old and new pods run together, and may share a node.
    revisions_overlap: bool,
}

/// Returns whether the component has a required rule that keeps its replicas apart.
pub(super) fn is_required(subject: &Subject) -> bool {
    has_required_anti_affinity(subject) || required_spread(subject).is_some()
}

/// Returns whether the replicas beyond the number of nodes stay Pending or crash.
pub(super) fn allows_one_per_node(subject: &Subject, nodes: &NodePool) -> bool {
    let has_zero_minimum = |spread: &TopologySpreadConstraint| {
        let min_domains = spread.min_domains.and_then(|count| usize::try_from(count).ok());
        min_domains > Some(nodes.total())
            || nodes.has_empty_domain(spread.node_taints_policy.as_deref() == Some(HONOR))
    };
    subject.binds_host_port
        || has_required_anti_affinity(subject)
        || required_spread(subject).is_some_and(has_zero_minimum)
}

fn has_required_anti_affinity(subject: &Subject) -> bool {
    let rules = &subject.current.affinity.pod_anti_affinity;
    let terms = &rules.required_during_scheduling_ignored_during_execution;
    terms.iter().any(|term| separates_nodes(subject, term))
}

fn required_spread(subject: &Subject) -> Option<&TopologySpreadConstraint> {
    subject.current.spread.iter().find(|spread| is_strict(subject, spread))
}

/// Returns whether these settings have a required spread over nodes.
pub(super) fn requires_spread(subject: &Subject, settings: &Settings) -> bool {
    settings.spread.iter().any(|spread| is_strict(subject, spread))
}

fn is_strict(subject: &Subject, spread: &TopologySpreadConstraint) -> bool {
    spread.topology_key == HOSTNAME_LABEL
        && spread.when_unsatisfiable == REQUIRED
        && spread.max_skew == 1
        && selects_own_pods(subject, spread.label_selector.as_ref())
}

fn selects_own_pods(subject: &Subject, selector: Option<&LabelSelector>) -> bool {
    selector.is_some_and(|selector| selectors::matches(selector, &subject.labels))
}

fn separates_nodes(subject: &Subject, term: &PodAffinityTerm) -> bool {
    term.topology_key == HOSTNAME_LABEL && selects_own_pods(subject, term.label_selector.as_ref())
}

/// Sets `minDomains` to the replicas, up to the number of nodes. With fewer domains, the scheduler
/// allows one pod on each (`podtopologyspread/filtering.go`, minMatchNum).
pub(super) fn set_min_domains(subject: &Subject, nodes: &NodePool, settings: &mut Settings) {
    if nodes.lacks_min_domains || settings.replicas < 2 {
        return;
    }
    let (replicas, total) = (settings.replicas, nodes.total());
    let wanted = if nodes.is_assumed { 2 } else { replicas.min(total.max(2)) };
    for spread in settings.spread.iter_mut().filter(|spread| is_strict(subject, spread)) {
        let is_kept = match spread.min_domains.and_then(|own| usize::try_from(own).ok()) {
            // On one node, a new `minDomains` would only keep the second pod Pending.
            None => total < 2,
            Some(own) if nodes.is_assumed => own >= wanted,
            Some(own) => (replicas..=total).contains(&own),
        };
        if !is_kept {
            spread.min_domains = i64::try_from(wanted).ok();
        }
    }
}

/// Adds or corrects the rule.
///
/// # Errors
/// Fails if the replicas may still share a node.
pub(super) fn keep_apart(
    subject: &Subject,
    nodes: &NodePool,
    settings: &mut Settings,
) -> Result<(), SharedNode> {
    let most = settings.replicas.max(subject.autoscaler_maximum);
    // The room of an almost full node comes and goes, so no new requirement depends on it.
    let is_bound = subject.binds_host_port || is_required(subject);
    let count = if is_bound { nodes.total() } else { nodes.dependable() };
    let shortage =
        if most <= nodes.total() { SharedNode::TooLittleRoom } else { SharedNode::TooFewNodes };
    let separation = Separation {
        subject,
        nodes,
        has_node_each: most <= count,
        shortage,
        has_spare_node: nodes.has_spare(most),
        revisions_overlap: !settings.recreates && !subject.binds_host_port,
    };
    if subject.keys.spread.is_some() {
        for constraint in &mut settings.spread {
            if constraint.label_selector.as_ref().is_none_or(selectors::is_empty) {
                constraint.label_selector = Some(subject.selector.clone());
            }
        }
    }

    // Unlike an old spread, an anti-affinity still holds when a node is deleted.
    let can_add_affinity = subject.keys.affinity.is_some() && !subject.shares_affinity;
    let prefers_affinity = can_add_affinity
        && nodes.lacks_min_domains
        && separation.has_node_each
        && !separation.revisions_overlap;
    let constraints_before = settings.spread.len();
    let result = if separation.keep_anti_affinity(settings) {
        Ok(())
    } else if subject.keys.spread.is_some() && !prefers_affinity {
        separation.set_spread(&mut settings.spread)
    } else if can_add_affinity {
        separation.add_anti_affinity(settings)
    } else if separation.has_node_each {
        Err(SharedNode::NoChartKey)
    } else {
        Err(shortage)
    };

    // A new constraint restarts the pods. That is worth it if they can all end up in one zone.
    let has_new_spread = settings.spread.len() > constraints_before;
    let needs_zones = has_new_spread || nodes.largest_zone >= settings.replicas;
    if subject.keys.spread.is_some() && nodes.zones > 1 && needs_zones && !has_zone_rule(settings) {
        // Zones are only a preference, so that the loss of one blocks no pod.
        settings.spread.push(separation.new_constraint(ZONE_LABEL, PREFERRED));
    }
    result
}

/// Returns whether a spread or an anti-affinity is about zones, also by the deprecated label.
pub(super) fn has_zone_rule(settings: &Settings) -> bool {
    let rules = &settings.affinity.pod_anti_affinity;
    let preferred = rules.preferred_during_scheduling_ignored_during_execution.iter();
    let terms = preferred
        .map(|own| &own.pod_affinity_term)
        .chain(&rules.required_during_scheduling_ignored_during_execution);
    let of_spread = settings.spread.iter().map(|constraint| &constraint.topology_key);
    of_spread.chain(terms.map(|term| &term.topology_key)).any(|key| key.ends_with("/zone"))
}

fn count_by_revision(label_keys: &mut Vec<String>) {
    if !label_keys.iter().any(|key| key == REVISION_LABEL) {
        label_keys.push(REVISION_LABEL.to_owned());
    }
}

impl Separation<'_> {
    /// Makes the user's required anti-affinity work in a rollout. Returns whether there is one.
    fn keep_anti_affinity(&self, settings: &mut Settings) -> bool {
        let rules = &mut settings.affinity.pod_anti_affinity;
        let mut terms = rules.required_during_scheduling_ignored_during_execution.iter_mut();
        let Some(term) = terms.find(|term| separates_nodes(self.subject, term)) else {
            return false;
        };
        if self.subject.keys.affinity.is_none() {
            return true;
        }

        let stalls =
            self.revisions_overlap && !self.has_spare_node && term.match_label_keys.is_empty();
        if self.subject.binds_host_port {
            term.match_label_keys.clear();
        } else if stalls && !self.nodes.lacks_affinity_label_keys {
            count_by_revision(&mut term.match_label_keys);
        } else if stalls && self.subject.keys.strategy.is_some() {
            settings.recreates = true;
        }
        true
    }

    fn set_spread(
        &self,
        constraints: &mut Vec<TopologySpreadConstraint>,
    ) -> Result<(), SharedNode> {
        let over_nodes = constraints.iter_mut().filter(|own| own.topology_key == HOSTNAME_LABEL);
        // Beside a tainted or a full node, a requirement allows one pod on each node. That would keep surplus
        // replicas Pending, and on an old server the surge pods, too.
        let stalls = self.revisions_overlap
            && self.nodes.lacks_spread_label_keys
            && !self.has_spare_node
            && (self.nodes.has_empty_domain(false) || self.nodes.roomy < self.nodes.usable);
        let can_require = self.has_node_each && !stalls || self.subject.binds_host_port;
        match over_nodes.max_by_key(|own| own.when_unsatisfiable == REQUIRED) {
            Some(constraint) if can_require => self.correct(constraint),
            Some(constraint) if stalls => PREFERRED.clone_into(&mut constraint.when_unsatisfiable),
            Some(_) => {}
            None => {
                let strength = if can_require { REQUIRED } else { PREFERRED };
                constraints.push(self.new_constraint(HOSTNAME_LABEL, strength));
            }
        }

        if !self.has_node_each {
            Err(self.shortage)
        } else if stalls {
            Err(SharedNode::NoLabelKeys)
        } else if self.nodes.lacks_min_domains && !self.has_spare_node {
            Err(SharedNode::NoMinDomains)
        } else {
            Ok(())
        }
    }

    fn new_constraint(&self, topology_key: &str, strength: &str) -> TopologySpreadConstraint {
        let mut constraint = TopologySpreadConstraint {
            max_skew: 1,
            topology_key: topology_key.to_owned(),
            when_unsatisfiable: strength.to_owned(),
            label_selector: Some(self.subject.selector.clone()),
            ..TopologySpreadConstraint::default()
        };
        if self.revisions_overlap && !self.nodes.lacks_spread_label_keys {
            count_by_revision(&mut constraint.match_label_keys);
        }
        constraint
    }

    fn correct(&self, constraint: &mut TopologySpreadConstraint) {
        constraint.max_skew = 1;
        REQUIRED.clone_into(&mut constraint.when_unsatisfiable);
        if !selects_own_pods(self.subject, constraint.label_selector.as_ref()) {
            constraint.label_selector = Some(self.subject.selector.clone());
        }
        if self.subject.binds_host_port {
            constraint.match_label_keys.clear();
        }
        if self.subject.binds_host_port || !self.has_spare_node {
            constraint.node_taints_policy.take_if(|policy| policy == HONOR);
        }

        // Old pods that did not follow the constraint would skew the placement of the new ones.
        let is_changed =
            !self.subject.current.spread.contains(constraint) || constraint.min_domains.is_none();
        if self.revisions_overlap
            && !self.nodes.lacks_spread_label_keys
            && (is_changed || !self.has_spare_node)
        {
            count_by_revision(&mut constraint.match_label_keys);
        }
    }

    /// Adds an anti-affinity, which is required unless that stalls rollouts under every strategy.
    fn add_anti_affinity(&self, settings: &mut Settings) -> Result<(), SharedNode> {
        let mut term = PodAffinityTerm {
            topology_key: HOSTNAME_LABEL.to_owned(),
            label_selector: Some(self.subject.selector.clone()),
            ..PodAffinityTerm::default()
        };
        let has_label_keys = !self.nodes.lacks_affinity_label_keys;
        let stalls = self.revisions_overlap && !has_label_keys && !self.has_spare_node;
        let is_required = self.has_node_each && (!stalls || self.subject.keys.strategy.is_some());
        settings.recreates |= is_required && stalls;

        let rules = &mut settings.affinity.pod_anti_affinity;
        let preferred = &mut rules.preferred_during_scheduling_ignored_during_execution;
        if is_required {
            if self.revisions_overlap && has_label_keys {
                count_by_revision(&mut term.match_label_keys);
            }
            rules.required_during_scheduling_ignored_during_execution.push(term);
        } else if !preferred.iter().any(|own| separates_nodes(self.subject, &own.pod_affinity_term))
        {
            preferred.push(WeightedPodAffinityTerm { weight: 100, pod_affinity_term: term });
        }

        // The templates of the CSI drivers drop an affinity that has no `nodeSelectorTerms`.
        let nodes = &mut settings.affinity.node_affinity;
        let required_nodes = &mut nodes.required_during_scheduling_ignored_during_execution;
        if matches!(self.subject.id, Some(ComponentId::NfsController | ComponentId::S3Controller))
            && required_nodes.is_none()
        {
            let linux = json!({"key": "kubernetes.io/os", "operator": "In", "values": ["linux"]});
            *required_nodes =
                from_json(&json!({"nodeSelectorTerms": [{"matchExpressions": [linux]}]})).ok();
        }

        if is_required {
            Ok(())
        } else if self.has_node_each {
            Err(SharedNode::NoLabelKeys)
        } else {
            Err(self.shortage)
        }
    }
}
