//! Reports the mounts that end with the node plugin of csi-s3. Only geesefs runs outside of that pod,
//! through systemd (the README of yandex-cloud/k8s-csi-s3).

use std::collections::BTreeSet;

use crate::checks::impact::event::key_of;
use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Remedy, Severity};
use crate::document::gap::Gap;
use crate::document::harm::HarmClass;
use crate::simulation::rollout::{Predicted, Rollout};

use super::Assessment;

impl Assessment<'_> {
    pub(super) fn add_broken_mounts(&mut self, rollout: &Rollout, predicted: &Predicted) {
        let (snapshot, plugin) = (self.original, rollout.key());
        let mut containers = rollout.workload.template().spec.containers.iter();
        if plugin.kind != WorkloadKind::DaemonSet
            || !containers.any(|container| container.image.contains("csi-s3"))
        {
            return;
        }

        let replaced =
            predicted.deleted.iter().filter_map(|name| snapshot.pods.find(&plugin.namespace, name));
        let mut users = BTreeSet::new();
        for pod in replaced
            .flat_map(|old| snapshot.pods.loaded_on_node(&old.node_name))
            .filter(|pod| !pod.is_finished())
        {
            match has_mounter_in_plugin(snapshot, pod) {
                Ok(true) => _ = users.insert(key_of(snapshot, pod)),
                Ok(false) => {}
                Err(missing) => {
                    _ = self.gaps.insert(
                        Gap::unread(format!("which mounts end with {}", plugin.name), &missing)
                            .decisive(),
                    )
                }
            }
        }
        for key in users {
            let message = format!("{} loses its S3 mount when {} restarts", key.name, plugin.name);
            let mut finding = new_finding(
                Code::DependencyOutage,
                Severity::AtRisk,
                Certainty::Certain,
                workload_ref(&key),
                message,
            )
            .with_fact(
                "the mounter runs in the plugin's pod, unless it is geesefs without --no-systemd",
            )
            .with_consequence(
                "the mount fails until all pods on the node that use it have restarted",
            )
            .with_remedy(Remedy::new(format!(
                "restart {} after the rollout, or drain each node before its plugin restarts",
                key.name
            )));
            finding.harm.class = HarmClass::NeedsAction;
            self.findings.push(finding);
        }
    }
}

fn has_mounter_in_plugin(snapshot: &Snapshot, pod: &Pod) -> Result<bool, NotRead> {
    for name in pod.spec.claim_names() {
        let Some(claim) = snapshot.claims.get(&pod.metadata.namespace, name)? else { continue };
        let Some(csi) = snapshot
            .volumes
            .get("", &claim.spec.volume_name)?
            .and_then(|volume| volume.spec.csi.as_ref())
        else {
            continue;
        };
        let attributes = &csi.volume_attributes;
        if !attributes.options.is_empty()
            || csi.driver.contains("s3") && matches!(attributes.mounter.as_str(), "rclone" | "s3fs")
        {
            return Ok(true);
        }
    }
    Ok(false)
}
