//! Simulates what a kubelet reports after a reboot, which a test starts by changing the boot ID.
//!
//! 1. The node has 0 devices.
//! 2. The pods of its DaemonSets keep their old status for a moment.
//! 3. They then read exit 255, and start again.
//! 4. The devices return after their plugin is Ready.
//!
//! A node with the label [`BROKEN_LABEL`] gets no devices, and the pods of its DaemonSets crash.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use serde_json::{Map, Value, json};

use crate::api::{Api, str_at};

pub const BROKEN_LABEL: &str = "test.gpustack-ha/broken";

/// The time for which pods keep the status that they had before the reboot.
const STALE_STATUS: Duration = Duration::from_secs(2);
const DEVICE_DELAY: Duration = Duration::from_secs(4);

#[derive(Default)]
pub struct Reboots(BTreeMap<String, Boot>);

struct Boot {
    id: String,
    /// The number of reboots so far.
    count: u32,
    since: Instant,
    is_broken: bool,
    /// The devices that have yet to return.
    devices: Map<String, Value>,
}

/// The last reboot of a node.
pub struct Reboot {
    pub count: u32,
    pub has_stale_statuses: bool,
    pub is_broken: bool,
}

impl Reboots {
    pub fn observe(&mut self, api: &Api) {
        for node in api.list_cached("/api/v1/nodes") {
            let (name, id) =
                (str_at(&node, "/metadata/name"), str_at(&node, "/status/nodeInfo/bootID"));
            let boot = self.0.entry(name.to_owned()).or_insert_with(|| Boot {
                id: id.to_owned(),
                count: 0,
                since: Instant::now(),
                is_broken: false,
                devices: Map::new(),
            });
            if boot.id != id {
                (boot.id, boot.count, boot.since) = (id.to_owned(), boot.count + 1, Instant::now());
                boot.is_broken = node["metadata"]["labels"][BROKEN_LABEL] == "true";
                let resources = node["status"]["capacity"].as_object().into_iter().flatten();
                let devices =
                    resources.filter(|(name, amount)| name.contains('/') && *amount != "0");
                boot.devices.extend(devices.map(|(name, amount)| (name.clone(), amount.clone())));
                set_devices(
                    api,
                    name,
                    boot.devices.keys().map(|name| (name.clone(), json!("0"))).collect(),
                );
            } else if !boot.is_broken && boot.since.elapsed() > DEVICE_DELAY {
                set_devices(api, name, std::mem::take(&mut boot.devices));
            }
        }
    }

    /// Returns the last reboot of the node of a DaemonSet's pod. A drain has removed the other pods.
    pub fn of_pod(&self, pod: &Value) -> Option<Reboot> {
        let boot = self.0.get(str_at(pod, "/spec/nodeName"))?;
        let is_daemon = pod["metadata"]["ownerReferences"][0]["kind"] == "DaemonSet";
        (is_daemon && boot.count > 0).then(|| Reboot {
            count: boot.count,
            has_stale_statuses: boot.since.elapsed() < STALE_STATUS,
            is_broken: boot.is_broken,
        })
    }
}

fn set_devices(api: &Api, node: &str, devices: Map<String, Value>) {
    if !devices.is_empty() {
        let status = json!({"status": {"capacity": devices, "allocatable": devices}});
        // The node may be deleted already.
        let _ = api.merge_patch(&format!("/api/v1/nodes/{node}/status"), &status);
    }
}

/// Returns the status of a pod whose containers the reboot has ended.
pub fn ended_status(pod: &Value) -> Value {
    let mut containers = pod["status"]["containerStatuses"].clone();
    for container in containers.as_array_mut().into_iter().flatten() {
        container["state"] = json!({"terminated": {"exitCode": 255, "reason": "Unknown"}});
        (container["ready"], container["started"]) = (json!(false), json!(false));
    }
    json!({"status": {"containerStatuses": containers, "conditions": [{"type": "Ready", "status": "False"}]}})
}
