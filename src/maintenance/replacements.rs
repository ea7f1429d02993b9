//! Chooses the new nodes that may replace the ones that `--until replaced` has deleted.
//!
//! No object links a new node to an old one, and other pools grow during a run. But the work may also
//! move the capacity to another pool. So the nodes of other pools count last, and only after a wait.

use std::collections::BTreeSet;

use crate::cluster::objects::Node;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::autoscaling::pool_label;

use super::records::progress::Progress;

/// The nodes that have joined during the current step.
#[derive(Debug, Default)]
pub(crate) struct NewNodes<'a> {
    /// The nodes that may be replacements.
    pub candidates: Vec<&'a Node>,
    /// The nodes of other pools that count once the wait for the own pool is over.
    pub deferred: Vec<&'a Node>,
}

impl<'a> NewNodes<'a> {
    /// `needed` is the number of nodes to replace.
    pub(crate) fn find(
        progress: &Progress,
        snapshot: &'a Snapshot,
        needed: usize,
        has_waited: bool,
    ) -> Self {
        let (new, old): (Vec<&Node>, Vec<&Node>) =
            snapshot.nodes.loaded().iter().partition(|node| {
                node.metadata.creation_timestamp.get() > progress.step.newest_node
            });
        let other_pools = other_pools(progress, snapshot, &old);
        let (foreign, mut candidates): (Vec<&Node>, Vec<&Node>) = new
            .into_iter()
            .partition(|node| pool_label(node).is_some_and(|pool| other_pools.contains(&pool)));

        // A replacement need not match the selector, which may name the old version.
        if candidates.iter().filter(|node| progress.selects(node)).count() >= needed {
            candidates.retain(|node| progress.selects(node));
        }
        if candidates.len() >= needed {
            return Self { candidates, deferred: Vec::new() };
        }
        if !has_waited {
            return Self { candidates, deferred: foreign };
        }
        candidates.extend(foreign);
        Self { candidates, deferred: Vec::new() }
    }
}

/// Returns the pools that existed before the step, and have neither its nodes nor an earlier
/// replacement. There are none if a node of the step was in no known pool.
fn other_pools(progress: &Progress, snapshot: &Snapshot, old: &[&Node]) -> BTreeSet<String> {
    let mut pools: BTreeSet<String> = old.iter().filter_map(|node| pool_label(node)).collect();
    for inventory in progress.step.nodes.values().filter_map(|node| node.inventory.as_ref()) {
        let Some(pool) = &inventory.pool else { return BTreeSet::new() };
        pools.remove(pool);
    }
    if progress.step.nodes.values().all(|node| node.inventory.is_none()) {
        return BTreeSet::new();
    }

    let replacements = progress.replacements().filter_map(|name| snapshot.nodes.find("", name));
    for pool in replacements.filter_map(pool_label) {
        pools.remove(&pool);
    }
    pools
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::kubernetes::testing::snapshot;

    /// Returns the candidates and the deferred nodes, after the deletion of a node of `own_pool`.
    /// `new` has the pool of each new node, which is also its name.
    fn find(own_pool: Option<&str>, selector: &str, new: &[&str], has_waited: bool) -> String {
        let node = |name: &str, pool: &str, day: u8| {
            format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: {name}, labels: {{pool: {pool}}}, \
                 creationTimestamp: '2026-01-0{day}T00:00:00Z'}}}}\n---\n"
            )
        };
        let new: String = new.iter().map(|pool| node(pool, pool, 2)).collect();
        let cluster = snapshot(&(node("old-cpu", "cpu", 1) + &node("old-gpu", "gpu", 1) + &new));

        let inventory = json!({"pool": own_pool.map(|pool| format!("pool={pool}"))});
        let step =
            json!({"nodes": {"a": {"inventory": inventory}}, "newestNode": "2026-01-01T00:00:00Z"});
        let mut progress: Progress = serde_json::from_value(json!({"step": step})).unwrap();
        progress.selector = crate::kubernetes::selectors::parse(selector).ok();

        let found = NewNodes::find(&progress, &cluster, 1, has_waited);
        let names = |nodes: &[&Node]| {
            nodes.iter().map(|node| node.metadata.name.as_str()).collect::<Vec<_>>().join(",")
        };
        format!("{} / {}", names(&found.candidates), names(&found.deferred))
    }

    #[test]
    fn another_pool_counts_only_after_a_wait_for_the_own_pool() {
        assert_eq!(find(Some("gpu"), "", &["cpu"], false), " / cpu");
        assert_eq!(find(Some("gpu"), "", &["cpu"], true), "cpu / ");
        assert_eq!(find(Some("gpu"), "", &["cpu", "gpu"], true), "gpu / ");
    }

    #[test]
    fn a_new_pool_counts_at_once_and_so_does_any_node_for_an_older_record() {
        assert_eq!(find(Some("gpu"), "pool=gpu", &["green"], false), "green / ");
        assert_eq!(find(None, "", &["cpu"], false), "cpu / ");
    }

    #[test]
    fn a_node_that_matches_the_selector_is_preferred() {
        assert_eq!(find(None, "pool=gpu", &["cpu", "gpu"], false), "gpu / ");
    }
}
