//! Parses `controlPlaneEndpoint` from kubeadm's ConfigMap `kube-system/kubeadm-config`
//! (`cmd/kubeadm/app/phases/uploadconfig/uploadconfig.go`).

use serde::Deserialize;

/// Name of the ConfigMap.
pub(crate) const CONFIG_MAP_NAME: &str = "kubeadm-config";

/// The ConfigMap fields needed to find kubeadm's `ClusterConfiguration`.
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
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ClusterConfiguration {
    control_plane_endpoint: String,
}

impl ConfigMap {
    /// Returns the address at which kubelets reach the API servers, or an empty string if it is
    /// unset. Returns `None` if this is not kubeadm's ConfigMap, or if it cannot be parsed.
    pub(crate) fn control_plane_endpoint(&self) -> Option<String> {
        if (self.metadata.name.as_str(), self.metadata.namespace.as_str())
            != (CONFIG_MAP_NAME, "kube-system")
        {
            return None;
        }
        let cluster: ClusterConfiguration = serde_saphyr::from_str(&self.data.cluster).ok()?;
        Some(cluster.control_plane_endpoint)
    }
}
