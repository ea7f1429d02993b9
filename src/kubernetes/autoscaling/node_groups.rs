//! Ties nodes to the groups of the Cluster Autoscaler.
//!
//! The autoscaler asks the cloud for a node's group. The cluster shows only names, so these rules
//! follow the naming schemes of the clouds.

use crate::cluster::config_maps::NodeGroup;
use crate::cluster::objects::{Deployment, Node};

/// Returns the groups of an autoscaler's Deployment, or `None` if they are not known.
pub(super) fn of_deployment(
    deployment: &Deployment,
    status: Option<Vec<NodeGroup>>,
    nodes: &[Node],
) -> Option<Vec<NodeGroup>> {
    // A status is of no use if its names follow no known scheme.
    let mut groups = status.iter().flatten();
    if groups.any(|group| nodes.iter().any(|node| contains(group, node))) {
        return status;
    }
    let containers = deployment.spec.template.spec.containers.iter();
    let words =
        containers.flat_map(|container| container.command.iter().chain(container.args.iter()));
    let mut groups = parse_flags(&Vec::from_iter(words.map(String::as_str)))?;
    for group in &mut groups {
        group.size = Some(nodes.iter().filter(|node| contains(group, node)).count());
    }
    Some(groups)
}

/// Parses each `--nodes=MIN:MAX:…:NAME`. Returns `None` if there is none, or if the autoscaler also
/// discovers groups.
fn parse_flags(words: &[&str]) -> Option<Vec<NodeGroup>> {
    let mut groups = Vec::new();
    for (index, word) in words.iter().enumerate() {
        let next = words.get(index + 1).copied().unwrap_or_default();
        match word.split_once('=').unwrap_or((word, next)) {
            ("--node-group-auto-discovery", _) => return None,
            ("--nodes", value) => groups.push(NodeGroup {
                name: value.rsplit(':').next()?.to_owned(),
                size: None,
                max_size: value.split(':').nth(1)?.parse().ok(),
            }),
            _ => {}
        }
    }
    (!groups.is_empty()).then_some(groups)
}

/// Returns whether a label or the name of a node ties it to a group.
pub(super) fn contains(group: &NodeGroup, node: &Node) -> bool {
    // GCE and Cluster API name a group by a path.
    let name = group.name.rsplit('/').next().unwrap_or_default();
    let has_label = node.metadata.labels.iter().any(|(key, value)| {
        (key.contains("group") || key.contains("pool")) && is_named_after(name, value)
    });
    // GKE: `gke-a-1b2c-grp` has `gke-a-1b2c-x7zq`. AKS: `aks-a-123-vmss` has `aks-a-123-vmss000001`.
    let rest = node.metadata.name.strip_prefix(name.trim_suffix("-grp"));
    has_label || rest.is_some_and(|rest| rest.starts_with('-') || name.ends_with("-vmss"))
}

/// Returns whether a group's name ends with that of a pool, apart from generated parts. A cloud puts
/// its own prefix or the cluster's name first, as in `eks-POOL-UUID` or `gke-CLUSTER-POOL-HASH-grp`.
fn is_named_after(group: &str, pool: &str) -> bool {
    let is_generated = |part: &str| {
        matches!(part, "" | "grp" | "vmss")
            || part.len() >= 4 && part.bytes().all(|byte| byte.is_ascii_hexdigit())
    };
    let delimited = format!("-{group}-");
    let rest = delimited.rsplit_once(&format!("-{pool}-")).map(|(_, rest)| rest);
    rest.is_some_and(|rest| rest.split('-').all(is_generated))
}

pub(super) fn has_room(group: &NodeGroup) -> bool {
    group.size.zip(group.max_size).is_none_or(|(size, max_size)| size < max_size)
}

/// Returns whether a node may be in a group, if the groups are not known.
pub(super) fn may_be_in_a_group(node: &Node) -> bool {
    let labels = &node.metadata.labels;
    !labels.contains_key("node-role.kubernetes.io/control-plane")
        && !labels.contains_key(super::KARPENTER_POOL)
        && !matches!(labels.get_str("eks.amazonaws.com/compute-type"), Some("hybrid" | "fargate"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn group(name: &str, max_size: Option<usize>) -> NodeGroup {
        NodeGroup { name: name.to_owned(), size: None, max_size }
    }

    #[test]
    fn parses_static_groups_unless_others_are_discovered() {
        assert_eq!(
            parse_flags(&["--nodes=1:5:cpu", "--nodes", "0:2:CPX51:FSN1:large"]),
            Some(vec![group("cpu", Some(5)), group("large", Some(2))])
        );
        assert_eq!(
            parse_flags(&["--nodes=1:5:cpu", "--node-group-auto-discovery=asg:tag=a"]),
            None
        );
        assert_eq!(parse_flags(&["--v=4"]), None);
    }

    #[test]
    fn ties_nodes_by_pool_label_or_name() {
        for (name, node, labels, expected) in [
            ("eks-cpu-1a2b", "ip-1", json!({"eks.amazonaws.com/nodegroup": "cpu"}), true),
            ("eks-cpu2-1a2b", "ip-1", json!({"eks.amazonaws.com/nodegroup": "cpu"}), false),
            ("eks-cpu-router-1a2b", "ip-1", json!({"eks.amazonaws.com/nodegroup": "cpu"}), false),
            ("eks-linux-1a2b", "ip-1", json!({"kubernetes.io/os": "linux"}), false),
            ("https://gce/groups/gke-a-1b2c-grp", "gke-a-1b2c-x7zq", json!({}), true),
            ("aks-a-123-vmss", "aks-a-123-vmss000001", json!({}), true),
            ("pool1", "pool10-4f2a", json!({}), false),
        ] {
            let node = json!({"metadata": {"name": node, "labels": labels}});
            let node: Node = serde_json::from_value(node).unwrap();
            assert_eq!(contains(&group(name, None), &node), expected, "{name}");
        }
    }
}
