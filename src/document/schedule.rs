//! The part of a drain plan that a maintenance follows. Scripts and the annotations of nodes store its JSON.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::document::accepted::AcceptRule;
use crate::document::drain_plan::DrainPlan;
use crate::document::object_change::is_name;

/// The order of the nodes, and the risks that the user has agreed to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Schedule {
    /// The nodes of each step, with their UIDs. A UID is empty if the plan's input lacked it.
    /// A run replaces that of a finished node (`maintenance/records/finished.rs`).
    pub steps: Vec<BTreeMap<String, String>>,
    /// The nodes that were already cordoned. They stay so.
    pub cordoned: BTreeSet<String>,
    /// The nodes that cannot be drained.
    pub left_out: BTreeSet<String>,
    /// The announced findings, as `--accept` takes them. They hold for every step, because a moved
    /// pod may land on any node.
    pub findings: BTreeSet<String>,
    /// The workloads and models whose outage was announced.
    pub outages: BTreeSet<String>,
    /// The models that go down unless they are moved.
    pub only_replicas: BTreeSet<String>,
    /// Whether etcd has enough members to survive a reboot.
    pub checks_etcd: bool,
}

impl Schedule {
    pub(crate) fn from_plan(plan: &DrainPlan) -> Self {
        let uids: BTreeMap<&String, &str> =
            plan.baseline.iter().map(|node| (&node.node, node.uid.as_str())).collect();
        let with_uid =
            |name: &String| (name.clone(), uids.get(name).copied().unwrap_or_default().to_owned());
        let mut schedule = Self {
            cordoned: plan
                .baseline
                .iter()
                .filter(|node| node.cordoned)
                .map(|node| node.node.clone())
                .collect(),
            left_out: plan.blocked.iter().map(|node| node.node.clone()).collect(),
            ..Self::default()
        };

        for step in &plan.steps {
            schedule.steps.push(step.nodes.iter().map(with_uid).collect());
            schedule.findings.extend(
                step.expected_findings.iter().map(|key| AcceptRule::announced(key).to_string()),
            );
            schedule.outages.extend(step.down.iter().map(|down| down.subject.flag_value()));
            schedule.checks_etcd |= step.checks_etcd_members;
            for row in &step.only_replicas {
                // A model with roles cannot be moved.
                let list = if row.role.is_some() {
                    &mut schedule.outages
                } else {
                    &mut schedule.only_replicas
                };
                list.insert(row.model.clone());
            }
        }
        schedule
    }

    /// Returns the nodes in the order of their steps.
    pub(crate) fn nodes(&self) -> impl DoubleEndedIterator<Item = &String> {
        self.steps.iter().flat_map(BTreeMap::keys)
    }

    /// Returns whether each step has nodes, no node is repeated, and their names are safe as arguments of kubectl.
    pub(crate) fn is_valid(&self) -> bool {
        let mut seen = BTreeSet::new();
        self.steps.iter().all(|step| !step.is_empty())
            && self.nodes().all(|name| is_name(name) && seen.insert(name))
    }
}
