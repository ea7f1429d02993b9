//! The VolumeZone filter, for old volumes that have zone labels instead of node affinity
//! (`pkg/scheduler/framework/plugins/volumezone/volume_zone.go`).

use super::{Decision, FilterPlugin, NodeState};
use crate::cluster::objects::{PersistentVolume, StringMap};

const PLUGIN: FilterPlugin = FilterPlugin::new("VolumeZone").for_volumes();

/// ErrReasonConflict.
pub(super) const ZONE_CONFLICT: &str = "node(s) had no available volume zone";

/// Zone and region labels, each with its current name.
const TOPOLOGY_LABELS: [(&str, &str); 4] = [
    ("failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"),
    ("failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"),
    ("topology.kubernetes.io/zone", "topology.kubernetes.io/zone"),
    ("topology.kubernetes.io/region", "topology.kubernetes.io/region"),
];

/// Rejects a node outside the zones on a volume's labels. A node without any zone or region label
/// always passes.
pub(super) fn filter(volumes: &[&PersistentVolume], node: &NodeState<'_>) -> Decision {
    let labels = &node.node.metadata.labels;
    if !TOPOLOGY_LABELS.iter().any(|(label, _)| labels.contains_key(*label)) {
        return Decision::Fits;
    }
    if volumes.iter().all(|volume| zones_match(volume, labels)) {
        Decision::Fits
    } else {
        PLUGIN.reject(ZONE_CONFLICT)
    }
}

/// Returns whether a node's labels satisfy every zone and region label of the volume.
fn zones_match(volume: &PersistentVolume, labels: &StringMap) -> bool {
    TOPOLOGY_LABELS.iter().all(|(label, current_label)| {
        let Some(zones) = volume.metadata.labels.get(*label) else {
            return true;
        };
        let zones: Vec<&str> = zones.split("__").map(str::trim).collect();
        // Upstream fails to parse a label with an empty zone, and ignores it.
        zones.contains(&"")
            || labels
                .get(*label)
                .or_else(|| labels.get(*current_label))
                .is_some_and(|zone| zones.contains(&zone.as_str()))
    })
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, filter_results};
    use super::*;

    #[test]
    fn rejects_nodes_outside_the_volume_zones() {
        let beta = "failure-domain.beta.kubernetes.io/zone";
        let today = "topology.kubernetes.io/zone";
        for (volume, node, fits) in [
            (format!("{today}: x"), format!("{today}: x"), true),
            (format!("{today}: x"), format!("{today}: y"), false),
            (format!("{today}: x__y"), format!("{today}: y"), true),
            (format!("{today}: x__"), format!("{today}: y"), true),
            (format!("{today}: x"), String::new(), true),
            (format!("{today}: x"), "topology.kubernetes.io/region: r".to_owned(), false),
            (format!("{beta}: x"), format!("{today}: x"), true),
            (format!("{beta}: x"), format!("{today}: y"), false),
            (format!("{today}: x"), format!("{beta}: x"), false),
            (String::new(), format!("{today}: y"), true),
        ] {
            let snapshot = cluster(&format!(
                "node a {{metadata: {{labels: {{{node}}}}}}}\nclaim d/c {{spec: {{volumeName: \
                    p}}, status: {{phase: Bound}}}}\nvolume p {{metadata: {{labels: \
                    {{{volume}}}}}}}"
            ));
            let results = filter_results(
                &snapshot,
                "{spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]}}",
            );
            assert_eq!(results, [if fits { "fits" } else { ZONE_CONFLICT }], "{volume} | {node}");
        }
    }
}
