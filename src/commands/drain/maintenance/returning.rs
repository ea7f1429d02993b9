//! Reads whether the nodes of a step are back: their kubelets, their DaemonSets and their devices.

use std::time::{Duration, Instant};

use jiff::Timestamp;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Node, ResourceList, from_json};
use crate::cluster::snapshot::{NotReadReason, Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::execution::log_progress;
use crate::commands::execution::stop::Stop;
use crate::document::object_change::PlanObject;
use crate::kubernetes::leases::NODE_LEASE_NAMESPACE;
use crate::kubernetes::taints;
use crate::maintenance::inventory::{self, Inventory, NodeView, Return};
use crate::maintenance::next_action::{NodeChange, WorkEnd};
use crate::maintenance::records::progress::{NodePhase, NodeProgress};

use super::runner::Runner;

/// The last renewal of a node's Lease, and the last heartbeat in its status.
pub(super) type Heartbeats = [Option<Timestamp>; 2];

/// The DaemonSets and devices that a node still lacks after its uncordon.
pub(super) struct Recovery {
    pub missing: Vec<String>,
    /// The time at which `missing` last changed.
    since: Instant,
    /// Whether its DaemonSets have started again, and so may still crash.
    has_restarted: bool,
}

impl Recovery {
    /// Returns how long the node has lacked nothing.
    pub(super) fn complete_for(&self) -> Option<Duration> {
        let time = if self.has_restarted { self.since.elapsed() } else { Duration::MAX };
        self.missing.is_empty().then_some(time)
    }
}

impl Runner<'_> {
    /// Reads more objects into a copy of the current list of nodes.
    async fn read_beside_nodes(&self, lists: &[(Kind, Scope)]) -> Result<Snapshot, Stop> {
        let mut snapshot = self.cluster.snapshot.clone();
        self.cluster.reader.read_scopes(lists, &mut snapshot).await.map_err(Failure::from)?;
        for (kind, _) in lists {
            for (_, outcome) in snapshot.objects.coverage(*kind) {
                // Only pods are indispensable, but a failed list must not pass for a missing Lease.
                if let Err(missing) = outcome
                    && (*kind == Kind::Pod || matches!(missing.reason, NotReadReason::Failed(_)))
                {
                    return Err(Failure::unreadable(missing.to_string(), None).into());
                }
            }
        }
        Ok(snapshot)
    }

    fn read_capacity(&self, node: &Node) -> Result<ResourceList, Stop> {
        if !inventory::has_device_modes(node) {
            return Ok(ResourceList::default());
        }
        let name = &node.metadata.name;
        let object = self.guard.run().kubectl.get(&PlanObject::node(name));
        let object = object.map_err(|error| error.into_stop(&format!("cannot read {name}")))?;
        Ok(from_json(&object["status"]["capacity"]).unwrap_or_default())
    }

    /// Records what works on a node, unless an earlier attempt has done that.
    pub(super) async fn take_inventory(&mut self, name: &str) -> Result<(), Stop> {
        let snapshot = self.read_beside_nodes(&[(Kind::Pod, Scope::Node(name.to_owned()))]).await?;
        let Some(node) = snapshot.nodes.find("", name) else { return Ok(()) };
        let view = NodeView { snapshot: &snapshot, node, capacity: &self.read_capacity(node)? };
        if let Some(recorded) = self.progress.step.nodes.get_mut(name) {
            recorded.inventory.get_or_insert_with(|| Inventory::of(view)).note_containers(view);
        }
        Ok(())
    }

    /// Notes which kubelets have reported since their work ended. A dead one stays Ready for 50 s.
    pub(super) async fn observe_kubelets(&mut self) -> Result<(), Stop> {
        let returning = self.progress.step.nodes.iter().filter(|(name, node)| {
            node.phase == NodePhase::Return && !self.step.alive.contains(*name)
        });
        let names: Vec<String> = returning.map(|(name, _)| name.clone()).collect();
        if names.is_empty() || self.args.maintenance.work_end() == WorkEnd::Replacement {
            return Ok(());
        }

        let leases = (Kind::Lease, Scope::Namespace(NODE_LEASE_NAMESPACE.to_owned()));
        let snapshot = self.read_beside_nodes(&[leases]).await?;
        for name in names {
            let Some(node) = snapshot.nodes.find("", &name) else { continue };
            let Some(lease) = snapshot.leases.find(NODE_LEASE_NAMESPACE, &name) else {
                log_progress("the node has no Lease to read, so Ready is enough");
                self.step.alive.insert(name);
                continue;
            };
            let ready = node.status.conditions.iter().find(|condition| condition.kind == "Ready");
            let now = [
                lease.spec.renew_time.get(),
                ready.and_then(|ready| ready.last_heartbeat_time.get()),
            ];
            if *self.step.heartbeats.entry(name.clone()).or_insert(now) != now {
                self.step.alive.insert(name);
            }
        }
        Ok(())
    }

    /// Compares the uncordoned nodes, or their replacements, with their inventories.
    pub(super) async fn observe_recovery(&mut self) -> Result<(), Stop> {
        if !self.step.is_uncordoned || self.step.is_recovered {
            return Ok(());
        }
        let mut awaited: Vec<(&String, &NodeProgress, &Inventory)> = Vec::new();
        for (name, node) in self
            .progress
            .step
            .nodes
            .iter()
            .filter(|(name, _)| !self.progress.skipped.contains(*name))
        {
            awaited.extend(node.inventory.as_ref().map(|inventory| (name, node, inventory)));
        }
        if awaited.is_empty() {
            return Ok(());
        }
        // A node with accelerators gets the first choice among the replacements.
        awaited.sort_by_key(|(_, _, inventory)| !inventory.has_accelerators());

        let replaces = self.args.maintenance.work_end() == WorkEnd::Replacement;
        let mut new_nodes: Vec<&Node> =
            if replaces { self.new_nodes().collect() } else { Vec::new() };
        let own = awaited.iter().map(|(name, ..)| *name);
        let names = own.chain(new_nodes.iter().map(|node| &node.metadata.name));
        let mut lists: Vec<_> = names.map(|name| (Kind::Pod, Scope::Node(name.clone()))).collect();
        lists.push((Kind::DaemonSet, Scope::Cluster));
        let snapshot = self.read_beside_nodes(&lists).await?;

        let mut results = Vec::new();
        for (name, recorded, inventory) in awaited {
            let node = self.cluster.node(name);
            let change = NodeChange::between(recorded, node);
            let missing = match node {
                _ if replaces && change.is_removal() => {
                    self.missing_in_replacement(&snapshot, inventory, &mut new_nodes)?
                }
                Some(node) if !taints::is_being_removed(node) => {
                    let how = if change == NodeChange::Unchanged {
                        Return::Running
                    } else {
                        Return::Rebooted
                    };
                    let capacity = &self.read_capacity(node)?;
                    inventory.missing(NodeView { snapshot: &snapshot, node, capacity }, how)
                }
                _ => Vec::new(),
            };
            let has_restarted = inventory.has_daemon_sets() && change == NodeChange::Rebooted;
            results
                .push((name.clone(), Recovery { missing, since: Instant::now(), has_restarted }));
        }

        for (name, recovery) in results {
            if self.step.recoveries.get(&name).is_none_or(|known| known.missing != recovery.missing)
            {
                self.step.recoveries.insert(name, recovery);
            }
        }
        Ok(())
    }

    /// Takes the new node that comes closest to an inventory out of `new_nodes`.
    fn missing_in_replacement(
        &self,
        snapshot: &Snapshot,
        inventory: &Inventory,
        new_nodes: &mut Vec<&Node>,
    ) -> Result<Vec<String>, Stop> {
        let mut candidates = Vec::new();
        for (index, node) in new_nodes.iter().enumerate() {
            let view = NodeView { snapshot, node, capacity: &self.read_capacity(node)? };
            candidates.push((index, inventory.missing(view, Return::Replaced)));
        }
        match candidates.into_iter().min_by_key(|(_, missing)| missing.len()) {
            Some((index, missing)) => {
                new_nodes.remove(index);
                Ok(missing)
            }
            // The node that an autoscaler has removed may have been one of another pool.
            None if inventory.has_accelerators() => Ok(vec!["an accelerator".to_owned()]),
            None => Ok(Vec::new()),
        }
    }

    /// Returns a finished node that is not Ready, although it is meant to stay.
    pub(super) fn failed_finished_node(&self) -> Option<String> {
        self.progress.finished_nodes().into_iter().find(|name| {
            let node = self.cluster.node(name);
            node.is_some_and(|node| !node.is_ready() && !taints::is_being_removed(node))
                && !self.progress.skipped.contains(name)
        })
    }
}
