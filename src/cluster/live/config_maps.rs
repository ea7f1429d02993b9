//! Reads single ConfigMaps of `kube-system` from the API server.

use serde::Deserialize;

use super::ApiReader;
use super::decode::BufferedJson;
use super::dry_run::ReadOnlyRequest;
use super::paths::percent_encode;
use crate::cluster::config_maps::{AUTOSCALER_STATUS, ConfigMap, KUBEADM_CONFIG, NodeGroup};

/// Maximum size in bytes of a response with one ConfigMap.
const MAX_RESPONSE_BYTES: usize = 4 << 20;

#[derive(Deserialize)]
struct ConfigMaps {
    items: Vec<ConfigMap>,
}

impl ApiReader {
    /// Returns whether a GET request for `path` succeeds, without retries.
    pub(crate) async fn responds_to(&self, path: &str) -> bool {
        self.send(ReadOnlyRequest::Get(path), BufferedJson::<serde::de::IgnoredAny>::default())
            .await
            .is_ok()
    }

    /// Returns kubeadm's `controlPlaneEndpoint`, or an empty string if it is unset. Returns `None`
    /// if the cluster does not use kubeadm, or if the ConfigMap cannot be read. A reader asks once.
    pub(crate) async fn control_plane_endpoint(&self) -> Option<String> {
        let ask = || async {
            let found = self.config_maps(KUBEADM_CONFIG).await?;
            found.iter().find_map(ConfigMap::control_plane_endpoint)
        };
        self.endpoint.get_or_init(ask).await.clone()
    }

    /// Returns the Cluster Autoscaler's groups, or `None` if its status cannot be read.
    pub(crate) async fn node_groups(&self) -> Option<Vec<NodeGroup>> {
        let found = self.config_maps(AUTOSCALER_STATUS).await?;
        Some(found.iter().find_map(ConfigMap::node_groups).unwrap_or_default())
    }

    async fn config_maps(&self, name: &str) -> Option<Vec<ConfigMap>> {
        let selector = percent_encode(&format!("metadata.name={name}"));
        let path = format!("/api/v1/namespaces/kube-system/configmaps?fieldSelector={selector}");
        let list: ConfigMaps = self
            .get_with_retries(&path, || BufferedJson::with_limit(MAX_RESPONSE_BYTES))
            .await
            .ok()?;
        Some(list.items)
    }
}
