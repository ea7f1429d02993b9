//! Attached volumes: a stand-in for a CSI attacher, and the kubelets' part in attaching.
//!
//! The real attach/detach controller decides what is attached where. It manages only the nodes that
//! have the annotation [`MANAGED_ATTACH_ANNOTATION`], so states without it are not affected.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::{Value, json};

use crate::api::{Api, namespace, str_at};

/// The annotation by which a kubelet hands attaching over to the controller.
pub const MANAGED_ATTACH_ANNOTATION: &str =
    "volumes.kubernetes.io/controller-managed-attach-detach";

/// The label of a state's node that makes the harness set [`MANAGED_ATTACH_ANNOTATION`].
pub const ATTACH_LABEL: &str = "test.gpustack-ha/attaches";

const ATTACHMENTS_PATH: &str = "/apis/storage.k8s.io/v1/volumeattachments";

/// The managed nodes and the attachable claims at one moment.
#[derive(Default)]
pub struct Volumes {
    nodes: BTreeMap<String, Arc<Value>>,
    /// The unique volume name of each bound CSI claim, by namespace and claim name.
    names: BTreeMap<(String, String), String>,
}

impl Volumes {
    pub fn read(api: &Api) -> Self {
        let nodes = api.list_cached("/api/v1/nodes").into_iter();
        let nodes = nodes
            .filter(|node| node["metadata"]["annotations"][MANAGED_ATTACH_ANNOTATION] == "true");
        let nodes: BTreeMap<_, _> =
            nodes.map(|node| (str_at(&node, "/metadata/name").to_owned(), node)).collect();
        if nodes.is_empty() {
            return Self::default();
        }
        let drivers = api.list_cached("/apis/storage.k8s.io/v1/csidrivers");
        let mut names = BTreeMap::new();
        for volume in api.list_cached("/api/v1/persistentvolumes") {
            let driver = str_at(&volume, "/spec/csi/driver");
            let skips_attach = drivers.iter().any(|it| {
                it["metadata"]["name"] == driver && it["spec"]["attachRequired"] == false
            });
            if !driver.is_empty() && !skips_attach {
                let claim = |field| str_at(&volume["spec"]["claimRef"], field).to_owned();
                let handle = str_at(&volume, "/spec/csi/volumeHandle");
                let name = format!("kubernetes.io/csi/{driver}^{handle}");
                names.insert((claim("/namespace"), claim("/name")), name);
            }
        }
        Self { nodes, names }
    }

    /// Returns whether all of a pod's volumes are attached to its node, and reported as in use.
    pub fn are_attached(&self, pod: &Value) -> bool {
        self.nodes.get(str_at(pod, "/spec/nodeName")).is_none_or(|node| {
            let attached = &node["status"]["volumesAttached"];
            self.used_by(pod).all(|name| {
                volumes_in_use(node).contains(name)
                    && attached.as_array().into_iter().flatten().any(|it| it["name"] == name)
            })
        })
    }

    /// Confirms new attachments, and updates `status.volumesInUse` of the nodes that are not
    /// `silent`. The controller does not detach a volume that is listed there.
    pub fn reconcile(&self, api: &Api, pods: &[&Value], silent: &BTreeSet<String>) {
        if self.nodes.is_empty() {
            return;
        }
        for attachment in api.list_cached(ATTACHMENTS_PATH) {
            if attachment["status"]["attached"] != true {
                let path =
                    format!("{ATTACHMENTS_PATH}/{}/status", str_at(&attachment, "/metadata/name"));
                let _ = api.merge_patch(&path, &json!({"status": {"attached": true}}));
            }
        }
        let mut by_node: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for pod in pods.iter().filter(|pod| pod["spec"]["volumes"].is_array()) {
            let mut volumes = self.used_by(pod).peekable();
            if volumes.peek().is_some()
                && !matches!(str_at(pod, "/status/phase"), "Succeeded" | "Failed")
            {
                by_node.entry(str_at(pod, "/spec/nodeName")).or_default().extend(volumes);
            }
        }
        for (name, node) in self.nodes.iter().filter(|(name, _)| !silent.contains(*name)) {
            let used = by_node.remove(name.as_str()).unwrap_or_default();
            if used != volumes_in_use(node) {
                let status = json!({"status": {"volumesInUse": used}});
                let _ = api.merge_patch(&format!("/api/v1/nodes/{name}/status"), &status);
            }
        }
    }

    fn used_by<'a>(&'a self, pod: &'a Value) -> impl Iterator<Item = &'a str> {
        pod["spec"]["volumes"].as_array().into_iter().flatten().filter_map(|volume| {
            let claim = volume["persistentVolumeClaim"]["claimName"].as_str()?;
            self.names.get(&(namespace(pod).to_owned(), claim.to_owned())).map(String::as_str)
        })
    }
}

fn volumes_in_use(node: &Value) -> BTreeSet<&str> {
    let names = node["status"]["volumesInUse"].as_array().into_iter().flatten();
    names.filter_map(Value::as_str).collect()
}
