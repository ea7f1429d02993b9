//! Chooses the rule that keeps the replicas of a component on different nodes.
//!
//! The scheduler never moves a pod back, so a replacement must wait for the uncordon rather than join
//! another replica. A spread does that if it still counts the cordoned node, as it does without
//! `nodeTaintsPolicy: Honor`. With `matchLabelKeys`, a rule ignores the pods of the old revision, so
//! that a rollout needs no spare node. Pods that bind a host port must avoid the old ones, too.

use serde_json::json;

use crate::cluster::objects::{
    LabelSelector, PodAffinityTerm, TopologySpreadConstraint, WeightedPodAffinityTerm, from_json,
};
use crate::gpustack::components::ComponentId;
use crate::kubernetes::selectors;

use super::{HOSTNAME_LABEL, NodePool, Settings, Subject, ZONE_LABEL};

const REQUIRED: &str = "DoNotSchedule";
const PREFERRED: &str = "ScheduleAnyway";
const REVISION_LABEL: &str = "pod-template-hash";

struct Separation<'a> {
    subject: &'a Subject,
    nodes: &'a NodePool,
    /// Whether each replica can have a node, also at the maximum of an autoscaler.
    has_node_each: bool,
    has_spare_node: bool,
    /// Whether old and new pods run together, and may share a node.
    revisions_overlap: bool,
}

/// Adds or corrects the rule. Returns whether the replicas then never share a node.
pub(super) fn keep_apart(subject: &Subject, nodes: &NodePool, settings: &mut Settings) -> bool {
    let most = settings.replicas.max(subject.autoscaler_maximum);
    let separation = Separation {
        subject,
        nodes,
        has_node_each: most <= nodes.total,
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

    if separation.keep_anti_affinity(settings) {
        true
    } else if subject.keys.spread.is_some() {
        separation.set_spread(&mut settings.spread);
        separation.has_node_each
    } else {
        subject.keys.affinity.is_some() && separation.add_anti_affinity(settings)
    }
}

fn count_by_revision(label_keys: &mut Vec<String>) {
    if !label_keys.iter().any(|key| key == REVISION_LABEL) {
        label_keys.push(REVISION_LABEL.to_owned());
    }
}

impl Separation<'_> {
    fn selects_own_pods(&self, selector: Option<&LabelSelector>) -> bool {
        selector.is_some_and(|selector| selectors::matches(selector, &self.subject.labels))
    }

    fn separates_nodes(&self, term: &PodAffinityTerm) -> bool {
        term.topology_key == HOSTNAME_LABEL && self.selects_own_pods(term.label_selector.as_ref())
    }

    /// Makes the user's required anti-affinity work in a rollout. Returns whether there is one.
    fn keep_anti_affinity(&self, settings: &mut Settings) -> bool {
        let rules = &mut settings.affinity.pod_anti_affinity;
        let mut terms = rules.required_during_scheduling_ignored_during_execution.iter_mut();
        let Some(term) = terms.find(|term| self.separates_nodes(term)) else { return false };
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

    fn set_spread(&self, constraints: &mut Vec<TopologySpreadConstraint>) {
        let over_nodes = constraints.iter_mut().filter(|own| own.topology_key == HOSTNAME_LABEL);
        // A requirement would keep the surplus replicas Pending beside a tainted node.
        let can_require = self.has_node_each || self.subject.binds_host_port;
        match over_nodes.max_by_key(|own| own.when_unsatisfiable == REQUIRED) {
            Some(constraint) if can_require => self.correct(constraint),
            Some(_) => {}
            None => {
                let strength = if can_require { REQUIRED } else { PREFERRED };
                constraints.push(self.new_constraint(HOSTNAME_LABEL, strength));
                // Zones are only a preference, so that the loss of one blocks no pod.
                let has_zones = constraints.iter().any(|own| own.topology_key == ZONE_LABEL);
                if self.nodes.zones > 1 && !has_zones {
                    constraints.push(self.new_constraint(ZONE_LABEL, PREFERRED));
                }
            }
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
        if !self.selects_own_pods(constraint.label_selector.as_ref()) {
            constraint.label_selector = Some(self.subject.selector.clone());
        }
        if self.subject.binds_host_port {
            constraint.match_label_keys.clear();
        }
        if self.subject.binds_host_port || !self.has_spare_node {
            constraint.node_taints_policy.take_if(|policy| policy == "Honor");
        }

        // Old pods that did not follow the constraint would skew the placement of the new ones.
        let is_changed = !self.subject.current.spread.contains(constraint);
        if self.revisions_overlap
            && !self.nodes.lacks_spread_label_keys
            && (is_changed || !self.has_spare_node)
        {
            count_by_revision(&mut constraint.match_label_keys);
        }
    }

    /// Adds an anti-affinity. Returns whether it is required, which it is unless that stalls rollouts.
    fn add_anti_affinity(&self, settings: &mut Settings) -> bool {
        let mut term = PodAffinityTerm {
            topology_key: HOSTNAME_LABEL.to_owned(),
            label_selector: Some(self.subject.selector.clone()),
            ..PodAffinityTerm::default()
        };
        let has_label_keys = !self.nodes.lacks_affinity_label_keys;
        let is_required = self.has_node_each
            && (has_label_keys || self.has_spare_node || !self.revisions_overlap);

        let rules = &mut settings.affinity.pod_anti_affinity;
        let preferred = &mut rules.preferred_during_scheduling_ignored_during_execution;
        if is_required {
            if self.revisions_overlap && has_label_keys {
                count_by_revision(&mut term.match_label_keys);
            }
            rules.required_during_scheduling_ignored_during_execution.push(term);
        } else if !preferred.iter().any(|own| self.separates_nodes(&own.pod_affinity_term)) {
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
        is_required
    }
}
