//! The rule for node autoscalers: a pod that fits nowhere may get a new node.

use std::collections::BTreeMap;

use crate::checks::{object_ref, workload_ref};
use crate::cluster::objects::Pod;
use crate::document::codes::Code;
use crate::document::finding::Remedy;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity};
use crate::kubernetes::autoscaling::NodeAutoscaler;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::node_pool;
use crate::simulation::frequency::Frequency;

use super::dependencies::Event;

pub(crate) const CHECK_LIMITS: &str = "check that the autoscaler's limits allow another node";

/// Labels in which the nodes of one pool differ.
const SHAPE_LABELS: [&str; 2] = ["topology.kubernetes.io/zone", "node.kubernetes.io/instance-type"];

impl Event<'_> {
    /// Lowers `unsafe` to a possible `at-risk` where a new node would take the pod that a workload
    /// waits for. Returns those workloads.
    pub(crate) fn apply_autoscaler(
        &self,
        pending: impl Iterator<Item = (WorkloadKey, Pod)>,
        findings: &mut [Finding],
    ) -> Vec<WorkloadKey> {
        let Some(scaler) = &self.providers.autoscaler else { return Vec::new() };
        let mut pending = pending.peekable();
        let mut shapes = BTreeMap::new();
        for node in pending.peek().map_or(&[][..], |_| self.snapshot.nodes.loaded()) {
            let shape = SHAPE_LABELS.map(|it| node.metadata.labels.get_str(it));
            if let Some(pool) = scaler.pool_of(node) {
                shapes.entry((pool, shape)).or_insert((pool, node));
            }
        }
        let (pools, title, mut helped) =
            (Vec::from_iter(shapes.into_values()), scaler.title(), Vec::new());
        for (key, pod) in pending {
            let Some(pool) = node_pool::pool_with_room(self.snapshot, &pools, &pod) else {
                continue;
            };
            let pool = if pool.is_empty() { String::new() } else { format!(" to pool {pool}") };
            let (survives, caveat) = self.state_of(scaler);
            let objects = self.objects_that_wait_for(&key, &pod);
            let waits = |it: &&mut Finding| {
                let is_about = objects.contains(&it.object)
                    || it.aliases.iter().any(|it| objects.contains(it));
                is_about
                    && it.severity > Severity::Info
                    && !matches!(it.code, Code::LocalData | Code::WebhookDeadlock)
            };
            for finding in findings.iter_mut().filter(waits) {
                if !survives {
                    finding.evidence.insert(0, format!("{title} adds no node, because {caveat}"));
                } else if finding.condition.is_none() {
                    let fact = format!(
                        "{title} may add a node{pool}{caveat}. Its limits and the cloud's capacity are not known"
                    );
                    finding.evidence.insert(0, fact);
                    finding.condition = Some(format!("unless {title} adds a node{pool}"));
                    finding.severity = finding.severity.min(Severity::AtRisk);
                    finding.certainty = Certainty::Possible;
                    if finding.remedy.command.is_none() {
                        finding.remedy = Remedy::new(CHECK_LIMITS);
                    }
                }
            }
            helped.extend(survives.then_some(key));
        }
        helped
    }

    /// Returns whether the autoscaler can act after the event, and a clause about its own pods.
    fn state_of(&self, scaler: &NodeAutoscaler) -> (bool, &'static str) {
        let Some(key) = &scaler.workload else { return (true, "") };
        let mut pods = self.snapshot.pods.loaded_in_namespace(&key.namespace);
        if !pods.any(|it| {
            it.is_ready() && workloads::workload_key(self.snapshot, it).as_ref() == Some(key)
        }) {
            return (false, "it has no Ready pod");
        }
        match self.outage_of(key).filter(|it| it.goes_down != Frequency::Never) {
            None => (true, ""),
            Some(it) if it.stays_down == Frequency::Never => {
                (true, ", once its own pod is replaced")
            }
            Some(_) => (false, "its only pod is lost, too"),
        }
    }

    /// Returns the workload, and the Services and PDBs that select its pods.
    fn objects_that_wait_for(&self, key: &WorkloadKey, pod: &Pod) -> Vec<ObjectRef> {
        let (namespace, labels) = (&key.namespace, &pod.metadata.labels);
        let services = self.snapshot.services.loaded_in_namespace(namespace).iter();
        let services = services.filter(|it| {
            PodRoute::for_service(it).any(|it| it.selects(namespace, labels, &pod.spec))
        });
        let budgets = self.snapshot.budgets.loaded_in_namespace(namespace).iter();
        let budgets = budgets.filter(|it| {
            it.spec.selector.as_ref().is_some_and(|it| selectors::matches(it, labels))
        });
        let services = services.map(|it| object_ref("Service", namespace, &it.metadata.name));
        let budgets =
            budgets.map(|it| object_ref("PodDisruptionBudget", namespace, &it.metadata.name));
        services.chain(budgets).chain([workload_ref(key)]).collect()
    }
}
