//! Which nodes can use a PersistentVolume.

use crate::cluster::objects::{Node, PersistentVolume, PodSpec, SelectorRequirement};
use crate::cluster::snapshot::Snapshot;

use super::selectors;

/// Returns the volumes of a pod that have a node affinity, each with the name of its claim.
pub(crate) fn tied_volumes<'a>(
    snapshot: &'a Snapshot,
    namespace: &'a str,
    spec: &'a PodSpec,
) -> impl Iterator<Item = (&'a str, &'a PersistentVolume)> {
    spec.claim_names()
        .filter_map(move |claim| Some((claim, snapshot.bound_volume(namespace, claim)?)))
        .filter(|(_, volume)| volume.spec.node_affinity.required.is_some())
}

/// Upstream checks only the node's labels, not its name (CheckNodeAffinity).
pub(crate) fn is_accessible(volume: &PersistentVolume, node: &Node) -> bool {
    let required = volume.spec.node_affinity.required.as_ref();
    required.is_none_or(|terms| selectors::matches_node_labels(terms, "", &node.metadata.labels))
}

pub(crate) fn requirements(
    volume: &PersistentVolume,
) -> impl Iterator<Item = &SelectorRequirement> {
    let terms = volume.spec.node_affinity.required.iter().flat_map(|all| &all.node_selector_terms);
    terms.flat_map(|term| &term.match_expressions)
}

pub(crate) fn zone(volume: &PersistentVolume) -> Option<&String> {
    requirements(volume).find(|requirement| requirement.key.ends_with("zone"))?.values.first()
}

/// Returns whether a volume is a disk of one of these nodes. A driver for local disks has a key of
/// its own, whose value is the node's name.
pub(crate) fn is_local_to(volume: &PersistentVolume, nodes: &[String]) -> bool {
    requirements(volume).any(|rule| {
        rule.key == "kubernetes.io/hostname" || rule.values.iter().any(|name| nodes.contains(name))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_volume_is_in_a_zone_or_on_a_node() {
        for (key, value, is_zonal) in [
            ("topology.ebs.csi.aws.com/zone", "a", true),
            ("kubernetes.io/hostname", "n1.example", false),
            ("topology.topolvm.io/node", "n1", false),
        ] {
            let cluster = snapshot(&format!(
                "{{apiVersion: v1, kind: PersistentVolume, metadata: {{name: data}}, spec: {{nodeAffinity: \
                 {{required: {{nodeSelectorTerms: [{{matchExpressions: [{{key: {key}, operator: In, values: [{value}]}}]}}]}}}}}}}}"
            ));
            let volume = &cluster.volumes.loaded()[0];
            assert_eq!(zone(volume).is_some(), is_zonal, "{key}");
            assert_eq!(is_local_to(volume, &["n1".to_owned()]), !is_zonal, "{key}");
        }
    }
}
