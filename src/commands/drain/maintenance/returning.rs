//! Reads whether the nodes of a step are back: their kubelets, their DaemonSets and their devices.

use std::time::{Duration, Instant};

use jiff::Timestamp;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::Node;
use crate::cluster::snapshot::{NotReadReason, Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::execution::log_progress;
use crate::commands::execution::stop::Stop;
use crate::kubernetes::leases::NODE_LEASE_NAMESPACE;
use crate::kubernetes::taints;
use crate::maintenance::inventory::{Comparison, Inventory, Lack, NodeView, Return};
use crate::maintenance::next_action::{NodeChange, WorkEnd};
use crate::maintenance::records::progress::{NodePhase, NodeProgress};

use super::runner::Runner;

/// The last renewal of a node's Lease, and the last heartbeat in its status.
pub(super) type Heartbeats = [Option<Timestamp>; 2];

/// The DaemonSets and devices that a node still lacks after its uncordon.
pub(super) struct Recovery {
    pub comparison: Comparison,
    /// The new node that was compared in its place.
    pub replacement: Option<String>,
    /// The time at which its lacks last changed.
    since: Instant,
    /// Whether its DaemonSets have started again, and so may still crash.
    has_restarted: bool,
}

impl Recovery {
    /// Returns how long the node has lacked nothing.
    pub(super) fn complete_for(&self) -> Option<Duration> {
        let time = if self.has_restarted { self.since.elapsed() } else { Duration::MAX };
        self.comparison.missing.is_empty().then_some(time)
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

    /// Records what works on a node, unless an earlier attempt has done that.
    pub(super) async fn take_inventory(&mut self, name: &str) -> Result<(), Stop> {
        let snapshot = self.read_beside_nodes(&[(Kind::Pod, Scope::Node(name.to_owned()))]).await?;
        let Some(node) = snapshot.nodes.find("", name) else { return Ok(()) };
        let view = NodeView { snapshot: &snapshot, node };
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
        let mut new_nodes = if replaces { self.new_nodes().candidates } else { Vec::new() };
        let own = awaited.iter().map(|(name, ..)| *name);
        let names = own.chain(new_nodes.iter().map(|node| &node.metadata.name));
        let mut lists: Vec<_> = names.map(|name| (Kind::Pod, Scope::Node(name.clone()))).collect();
        lists.push((Kind::DaemonSet, Scope::Cluster));
        let snapshot = self.read_beside_nodes(&lists).await?;

        let mut results = Vec::new();
        for (name, recorded, inventory) in awaited {
            let node = self.cluster.node(name);
            let change = NodeChange::between(recorded, node);
            let (comparison, replacement) = match node {
                _ if replaces && change.is_removal() => {
                    compare_replacement(&snapshot, inventory, &mut new_nodes)
                }
                Some(node) if !taints::is_being_removed(node) => {
                    let how = if change == NodeChange::Unchanged {
                        Return::Running
                    } else {
                        Return::Rebooted
                    };
                    (inventory.compare(NodeView { snapshot: &snapshot, node }, how), None)
                }
                _ => (Comparison::default(), None),
            };
            let has_restarted = inventory.has_daemon_sets() && change == NodeChange::Rebooted;
            let since = Instant::now();
            results
                .push((name.clone(), Recovery { comparison, replacement, since, has_restarted }));
        }

        for (name, mut recovery) in results {
            if let Some(known) = self.step.recoveries.get(&name)
                && known.comparison.missing == recovery.comparison.missing
            {
                recovery.since = known.since;
            }
            self.step.recoveries.insert(name, recovery);
        }
        Ok(())
    }

    /// Logs the changes that the run does not wait for.
    pub(super) fn log_changes(&self) {
        for (name, recovery) in &self.step.recoveries {
            let node = recovery.replacement.as_ref().unwrap_or(name);
            for change in &recovery.comparison.changes {
                log_progress(&format!("on {node}, {change}"));
            }
        }
    }

    /// Keeps what later steps and the summary need to know about the nodes of this one.
    pub(super) fn remember_nodes(&mut self) {
        for name in self.progress.current_nodes() {
            let recovery = self.step.recoveries.get(&name);
            let replacement = recovery.and_then(|recovery| recovery.replacement.as_deref());
            self.progress.remember_finished(&name, replacement);
            for change in recovery.iter().flat_map(|recovery| &recovery.comparison.changes) {
                self.progress.remember_change(replacement.unwrap_or(&name), change);
            }
        }
    }
}

/// Takes the new node that comes closest to an inventory out of `new_nodes`.
fn compare_replacement(
    snapshot: &Snapshot,
    inventory: &Inventory,
    new_nodes: &mut Vec<&Node>,
) -> (Comparison, Option<String>) {
    let compared = new_nodes
        .iter()
        .map(|node| inventory.compare(NodeView { snapshot, node }, Return::Replaced));
    let closest =
        compared.enumerate().min_by_key(|(_, own)| (own.missing.len(), own.changes.len()));
    if let Some((index, comparison)) = closest {
        return (comparison, Some(new_nodes.remove(index).metadata.name.clone()));
    }

    // The node that an autoscaler has removed may have been one of another pool.
    let mut comparison = Comparison::default();
    if inventory.has_accelerators() {
        comparison.missing.push(Lack::new("an accelerator"));
    }
    (comparison, None)
}
