//! Reads kubeadm's configuration from the API server.

use serde::Deserialize;

use super::ApiReader;
use super::decode::BufferedJson;
use super::dry_run::ReadOnlyRequest;
use super::paths::percent_encode;
use crate::cluster::kubeadm::{CONFIG_MAP_NAME, ConfigMap};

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
    /// if the cluster does not use kubeadm, or if the ConfigMap cannot be read.
    pub(crate) async fn control_plane_endpoint(&self) -> Option<String> {
        let selector = percent_encode(&format!("metadata.name={CONFIG_MAP_NAME}"));
        let path = format!("/api/v1/namespaces/kube-system/configmaps?fieldSelector={selector}");
        let config_maps: ConfigMaps = self
            .get_with_retries(&path, || BufferedJson::with_limit(MAX_RESPONSE_BYTES))
            .await
            .ok()?;
        config_maps.items.iter().find_map(ConfigMap::control_plane_endpoint)
    }
}
