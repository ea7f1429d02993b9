//! Parses the two ConfigMaps in `kube-system` that the rules read: kubeadm's configuration
//! (`cmd/kubeadm/app/phases/uploadconfig/uploadconfig.go`), and the Cluster Autoscaler's status
//! (kubernetes/autoscaler, `cluster-autoscaler/clusterstate/api/types.go`).

use serde::{Deserialize, Serialize};

pub(crate) const KUBEADM_CONFIG: &str = "kubeadm-config";
pub(crate) const AUTOSCALER_STATUS: &str = "cluster-autoscaler-status";

/// The fields of a ConfigMap that the rules read.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct ConfigMap {
    metadata: Metadata,
    data: Data,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Metadata {
    name: String,
    namespace: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Data {
    #[serde(rename = "ClusterConfiguration")]
    cluster: String,
    status: String,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ClusterConfiguration {
    control_plane_endpoint: String,
}

/// A node group of the Cluster Autoscaler.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodeGroup {
    /// The cloud's name for the group.
    pub name: String,
    /// The number of nodes that it should have; `null` if unknown.
    pub size: Option<usize>,
    /// The maximum number of nodes; `null` if unknown.
    pub max_size: Option<usize>,
}

/// The status since Cluster Autoscaler 1.30.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct AutoscalerStatus {
    node_groups: Vec<GroupStatus>,
}

#[derive(Deserialize)]
struct GroupStatus {
    name: String,
    #[serde(default)]
    health: GroupHealth,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct GroupHealth {
    cloud_provider_target: Option<usize>,
    max_size: Option<usize>,
}

impl ConfigMap {
    fn is_named(&self, name: &str) -> bool {
        self.metadata.name == name && self.metadata.namespace == "kube-system"
    }

    /// Returns the address at which kubelets reach the API servers, or an empty string if it is
    /// unset. Returns `None` if this is not kubeadm's ConfigMap, or if it cannot be parsed.
    pub(crate) fn control_plane_endpoint(&self) -> Option<String> {
        let text = self.is_named(KUBEADM_CONFIG).then_some(&self.data.cluster)?;
        let cluster: ClusterConfiguration = serde_saphyr::from_str(text).ok()?;
        Some(cluster.control_plane_endpoint)
    }

    /// Returns the Cluster Autoscaler's groups, or `None` if this is not its status.
    pub(crate) fn node_groups(&self) -> Option<Vec<NodeGroup>> {
        self.is_named(AUTOSCALER_STATUS).then(|| parse_node_groups(&self.data.status))
    }
}

fn parse_node_groups(status: &str) -> Vec<NodeGroup> {
    let Ok(AutoscalerStatus { node_groups }) = serde_saphyr::from_str(status) else {
        return parse_legacy_node_groups(status);
    };
    let groups = node_groups.into_iter().map(|GroupStatus { name, health }| NodeGroup {
        name,
        size: health.cloud_provider_target,
        max_size: health.max_size,
    });
    groups.collect()
}

/// Parses the plain text that Cluster Autoscaler 1.29 and older write.
fn parse_legacy_node_groups(status: &str) -> Vec<NodeGroup> {
    let groups = status.split("Name:").skip(1).filter_map(|group| {
        Some(NodeGroup {
            name: group.split_whitespace().next()?.to_owned(),
            size: number_after(group, "cloudProviderTarget="),
            max_size: number_after(group, "maxSize="),
        })
    });
    groups.collect()
}

fn number_after(text: &str, key: &str) -> Option<usize> {
    text.split_once(key)?
        .1
        .split(|character: char| !character.is_ascii_digit())
        .next()?
        .parse()
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_both_formats_of_the_autoscaler_status() {
        let expected = [NodeGroup { name: "gpu".to_owned(), size: Some(1), max_size: Some(3) }];
        let yaml = "nodeGroups:\n- {name: gpu, health: {cloudProviderTarget: 1, maxSize: 3}}";
        assert_eq!(parse_node_groups(yaml), expected);
        let legacy = "Cluster-autoscaler status at 2024-01-01 00:00:00 +0000 UTC:\nNodeGroups:\n  \
            Name:   gpu\n  Health: Healthy (ready=1 cloudProviderTarget=1 (minSize=0, maxSize=3))\n";
        assert_eq!(parse_node_groups(legacy), expected);
        assert_eq!(parse_node_groups("autoscalerStatus: Initializing"), []);
    }
}
