//! The records that a maintenance keeps of its finished nodes.
//!
//! The progress has no room to repeat the name of each node. So a finished node's entry in the
//! schedule holds this in place of its UID, which only a node before its work needs.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::cluster::objects::Node;
use crate::cluster::snapshot::Snapshot;
use crate::document::object_change::is_name;
use crate::kubernetes::{autoscaling, selectors, taints};
use crate::maintenance::inventory::Inventory;

use super::progress::Progress;

/// The progress is an argument of kubectl, which Linux limits to 128 KiB. This leaves space for a
/// step and for quoting.
const MAX_PROGRESS_BYTES: usize = 106_000;

/// A name up to this length adds little to the UID that it replaces.
const MAX_SHORT_NAME_BYTES: usize = 40;

const MAX_CHANGES: usize = 20;

/// The entry of a finished node, such as `#0` or `#0,new-node`. An older version leaves the UID.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Entry<'a> {
    /// The index in `Progress::inventories`.
    inventory: Option<usize>,
    replacement: Option<&'a str>,
}

impl<'a> Entry<'a> {
    fn parse(text: &'a str) -> Self {
        let Some(text) = text.strip_prefix('#') else { return Self::default() };
        let (index, name) = text.split_once(',').unwrap_or((text, ""));
        Self { inventory: index.parse().ok(), replacement: Some(name).filter(|name| is_name(name)) }
    }
}

impl fmt::Display for Entry<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("#")?;
        self.inventory.iter().try_for_each(|index| write!(out, "{index}"))?;
        self.replacement.iter().try_for_each(|name| write!(out, ",{name}"))
    }
}

/// A difference after the work that the run has not waited for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Change {
    text: String,
    first_node: String,
    other_nodes: usize,
}

impl fmt::Display for Change {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.other_nodes {
            0 => write!(out, "On {}, {}", self.first_node, self.text),
            more => write!(out, "On {} and {more} more, {}", self.first_node, self.text),
        }
    }
}

/// A finished node that no longer works.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FailedNode {
    /// Its name in the schedule.
    pub name: String,
    replacement: Option<String>,
    is_ready: bool,
}

impl FailedNode {
    pub(crate) fn current_name(&self) -> &str {
        self.replacement.as_ref().unwrap_or(&self.name)
    }
}

impl fmt::Display for FailedNode {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fault = if self.is_ready { "has no accelerator" } else { "is not Ready" };
        match &self.replacement {
            Some(new) => write!(out, "node {new} has replaced {}, but {fault}", self.name),
            None => write!(out, "node {} is finished, but {fault}", self.name),
        }
    }
}

impl Progress {
    /// Keeps the inventory of a node of the current step, which is about to end.
    pub(crate) fn remember_finished(&mut self, name: &str, replacement: Option<&str>) {
        let Some(inventory) = self.step.nodes.get(name).and_then(|node| node.inventory.as_ref())
        else {
            return;
        };
        let (mut inventory, mut replacement) = (inventory.without_checksums(), replacement);
        if serde_json::to_string(self).is_ok_and(|text| text.len() > MAX_PROGRESS_BYTES) {
            inventory = inventory.only_accelerators();
            replacement = replacement.filter(|new| new.len() <= MAX_SHORT_NAME_BYTES);
        }

        let index =
            self.inventories.iter().position(|known| *known == inventory).unwrap_or_else(|| {
                self.inventories.push(inventory);
                self.inventories.len() - 1
            });
        let step = self.schedule.steps.get_mut(self.finished_steps);
        if let Some(entry) = step.and_then(|step| step.get_mut(name)) {
            *entry = Entry { inventory: Some(index), replacement }.to_string();
        }
    }

    pub(crate) fn remember_change(&mut self, node: &str, text: &str) {
        if let Some(known) = self.changes.iter_mut().find(|known| known.text == text) {
            known.other_nodes = known.other_nodes.saturating_add(1);
        } else if self.changes.len() < MAX_CHANGES {
            self.changes.push(Change {
                text: text.to_owned(),
                first_node: node.to_owned(),
                other_nodes: 0,
            });
        }
    }

    fn finished_entries(&self) -> impl Iterator<Item = (&String, Entry<'_>)> {
        let entries = self.schedule.steps.iter().take(self.finished_steps).flatten();
        entries.map(|(name, text)| (name, Entry::parse(text)))
    }

    /// Returns what a finished node had before its first work.
    pub(crate) fn finished_inventory(&self, name: &str) -> Option<&Inventory> {
        let (_, entry) = self.finished_entries().find(|(own, _)| *own == name)?;
        self.inventories.get(entry.inventory?)
    }

    /// Returns the names of the nodes that have replaced finished ones.
    pub(crate) fn replacements(&self) -> impl Iterator<Item = &str> {
        self.finished_entries().filter_map(|(_, entry)| entry.replacement)
    }

    /// Returns whether a node matches the run's selector, if it has one.
    pub(crate) fn selects(&self, node: &Node) -> bool {
        let selector = self.selector.as_ref();
        selector.is_none_or(|selector| selectors::matches(selector, &node.metadata.labels))
    }

    /// Returns the finished nodes, or their replacements, that are not Ready or have lost all accelerators.
    pub(crate) fn failed_finished_nodes(&self, nodes: &Snapshot) -> Vec<FailedNode> {
        let spare = LazyCell::new(|| self.unclaimed_new_nodes(nodes));
        let checked = self
            .finished_entries()
            .filter(|(name, _)| !self.skipped.contains(*name) && !self.deleted.contains(name));

        let mut failed: Vec<FailedNode> = Vec::new();
        for (name, entry) in checked {
            let Some(node) = nodes.nodes.find("", entry.replacement.unwrap_or(name)) else {
                continue;
            };
            let inventory = entry.inventory.and_then(|index| self.inventories.get(index));
            let has_failed = |node: &&Node| {
                let lacks_accelerators =
                    inventory.is_some_and(|own| own.lacks_all_accelerators(node));
                (!node.is_ready() || lacks_accelerators) && !taints::is_being_removed(node)
            };
            // A node of another pool may have joined first, and the real replacement later.
            let pool = inventory.and_then(|own| own.pool.clone());
            let is_in_pool = |node: &Node| {
                self.selects(node) && (pool.is_none() || autoscaling::pool_label(node) == pool)
            };
            let mut suspects = vec![node];
            if entry.replacement.is_some() && !is_in_pool(node) {
                suspects.extend(spare.iter().filter(|node| is_in_pool(node)));
            }
            let Some(node) = suspects.into_iter().find(has_failed) else {
                continue;
            };

            let replacement = Some(node.metadata.name.clone()).filter(|new| new != name);
            if replacement.is_none() || failed.iter().all(|known| known.replacement != replacement)
            {
                failed.push(FailedNode {
                    name: name.clone(),
                    replacement,
                    is_ready: node.is_ready(),
                });
            }
        }
        failed
    }

    /// Returns the nodes that have joined during the run, and count as no replacement.
    fn unclaimed_new_nodes<'a>(&self, nodes: &'a Snapshot) -> Vec<&'a Node> {
        let claimed: BTreeSet<&str> = self.replacements().collect();
        let unclaimed = nodes.nodes.loaded().iter().filter(|node| {
            node.metadata.creation_timestamp.get() > Some(self.started)
                && !claimed.contains(node.metadata.name.as_str())
        });
        unclaimed.collect()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use serde_json::json;

    use super::super::progress::{NodeProgress, StepProgress};
    use super::*;
    use crate::document::schedule::Schedule;
    use crate::kubernetes::testing::snapshot;

    const UID: &str = "01234567-89ab-cdef-0123-456789abcdef";

    fn new_run(names: &[String]) -> Progress {
        let steps = names.iter().map(|name| BTreeMap::from([(name.clone(), UID.to_owned())]));
        let schedule = Schedule { steps: steps.collect(), ..Schedule::default() };
        Progress::new("run".to_owned(), jiff::Timestamp::UNIX_EPOCH, None, schedule)
    }

    /// Begins the next step, whose node has 8 GPUs and 25 DaemonSets of one of `kinds` kinds.
    fn begin_step(progress: &mut Progress, kinds: usize) -> String {
        let (name, step) = (progress.current_nodes().remove(0), progress.finished_steps);
        let set = |index| (format!("gpu-operator/nvidia-agent-{}-{index}", step % kinds), step + 1);
        let sets = BTreeMap::from_iter((0..25).map(set));
        let inventory = json!({"daemonSets": sets, "accelerators": {"nvidia.com/gpu": 8}});
        let node = NodeProgress {
            inventory: serde_json::from_value(inventory).unwrap(),
            ..NodeProgress::default()
        };
        progress.step =
            StepProgress { nodes: [(name.clone(), node)].into(), ..StepProgress::default() };
        name
    }

    fn end_step(progress: &mut Progress) {
        progress.step = StepProgress::default();
        progress.finished_steps += 1;
    }

    #[test]
    fn an_entry_is_read_back_and_a_uid_is_none() {
        for entry in [
            Entry { inventory: Some(12), replacement: None },
            Entry { inventory: Some(0), replacement: Some("new.example.com") },
        ] {
            assert_eq!(Entry::parse(&entry.to_string()), entry);
        }
        for text in [UID, "", "#", "#x,--all"] {
            assert_eq!(Entry::parse(text), Entry::default(), "{text}");
        }
    }

    #[test]
    fn a_thousand_replaced_nodes_fit_into_one_argument_of_kubectl() {
        let names = Vec::from_iter((0..1000).map(|index| format!("old-{index:036}")));
        for (kinds, keeps_all) in [(5, true), (1000, false)] {
            let mut progress = new_run(&names);
            for _ in &names {
                let name = begin_step(&mut progress, kinds);
                progress.remember_finished(&name, Some(&name.replace("old", "new")));
                progress.remember_change(&name, &format!("DaemonSet of {name} no longer runs"));
                end_step(&mut progress);
            }

            progress.finished_steps -= 1;
            begin_step(&mut progress, kinds);
            let annotation = json!(progress).to_string();
            assert!(json!(annotation).to_string().len() < 120 << 10, "{kinds} kinds");
            assert_eq!(
                progress.finished_inventory(&names[998]).unwrap().has_daemon_sets(),
                keeps_all
            );
            assert!(progress.finished_entries().all(|(_, entry)| entry.replacement.is_some()));
            assert_eq!(Progress::parse(&annotation), Ok(progress));
        }
    }

    #[test]
    fn a_finished_node_has_to_be_ready_and_to_keep_an_accelerator() {
        let node = |name: &str, ready: &str, gpus: u8, spec: &str| {
            snapshot(&format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, spec: {{{spec}}}, status: \
                 {{allocatable: {{nvidia.com/gpu: '{gpus}'}}, conditions: [{{type: Ready, status: '{ready}'}}]}}}}"
            ))
        };
        let removed = "taints: [{key: ToBeDeletedByClusterAutoscaler, effect: NoSchedule}]";
        for (replacement, nodes, expected) in [
            (None, node("a", "True", 1, ""), ""),
            (None, node("a", "True", 0, ""), "node a is finished, but has no accelerator"),
            (None, node("a", "False", 8, ""), "node a is finished, but is not Ready"),
            (None, node("a", "False", 8, removed), ""),
            (None, node("b", "False", 0, ""), ""),
            (Some("b"), node("b", "False", 8, ""), "node b has replaced a, but is not Ready"),
        ] {
            let mut progress = new_run(&["a".to_owned()]);
            begin_step(&mut progress, 1);
            progress.remember_finished("a", replacement);
            end_step(&mut progress);
            let failed =
                progress.failed_finished_nodes(&nodes).pop().map(|failed| failed.to_string());
            assert_eq!(failed.unwrap_or_default(), expected);
        }
    }

    #[test]
    fn a_node_of_another_pool_hides_no_broken_replacement() {
        let node = |name: &str, pool: &str, gpus: u8| {
            format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: {name}, labels: {{pool: {pool}}}, \
                 creationTimestamp: '2026-01-01T00:00:00Z'}}, status: {{allocatable: \
                 {{nvidia.com/gpu: '{gpus}'}}, conditions: [{{type: Ready, status: 'True'}}]}}}}\n---\n"
            )
        };
        for (has_selector, first_pool, expected) in
            [(true, "other", vec!["late"]), (false, "other", vec!["late"]), (true, "gpu", vec![])]
        {
            let mut progress = new_run(&["a".to_owned()]);
            begin_step(&mut progress, 1);
            if has_selector {
                progress.selector = selectors::parse("pool=gpu").ok();
            } else {
                let node = progress.step.nodes.get_mut("a").unwrap();
                node.inventory.as_mut().unwrap().pool = Some("pool=gpu".to_owned());
            }
            progress.remember_finished("a", Some("first"));
            end_step(&mut progress);

            let nodes = snapshot(&(node("first", first_pool, 8) + &node("late", "gpu", 0)));
            let failed = progress.failed_finished_nodes(&nodes);
            assert_eq!(Vec::from_iter(failed.iter().map(FailedNode::current_name)), expected);
        }
    }
}
