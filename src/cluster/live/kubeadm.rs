//! Reads kubeadm's configuration from the API server.

use serde::Deserialize;

use super::decode::Document;
use super::dry_run::ReadOnlyRequest;
use super::{Reader, encode};
use crate::cluster::kubeadm::{ConfigMap, NAME};

/// Maximum size in bytes of a response with one ConfigMap.
const MAX_RESPONSE_BYTES: usize = 4 << 20;

#[derive(Deserialize)]
struct ConfigMaps {
    items: Vec<ConfigMap>,
}

impl Reader {
    /// Returns whether a GET request for `path` succeeds, without retries.
    pub async fn answers(&self, path: &str) -> bool {
        self.send(ReadOnlyRequest::Get(path), Document::<serde::de::IgnoredAny>::default())
            .await
            .is_ok()
    }

    /// Returns kubeadm's `controlPlaneEndpoint`, or an empty string if it is unset. Returns `None`
    /// if the cluster does not use kubeadm, or if the ConfigMap cannot be read.
    pub async fn control_plane_endpoint(&self) -> Option<String> {
        let selector = encode(&format!("metadata.name={NAME}"));
        let path = format!("/api/v1/namespaces/kube-system/configmaps?fieldSelector={selector}");
        let found: ConfigMaps =
            self.get_with_retries(&path, || Document::up_to(MAX_RESPONSE_BYTES)).await.ok()?;
        found.items.iter().find_map(ConfigMap::endpoint)
    }
}
