//! The DaemonSets of GPUStack's charts.

use crate::cluster::objects::DaemonSet;

use super::components::{COMPONENT_LABEL, NAME_LABEL, PART_OF_LABEL};

/// Label that holds the accelerator vendor of a worker DaemonSet.
const WORKER_VENDOR_LABEL: &str = "gpustack.io/runtime";
/// Label that holds the accelerator vendor of a device manager.
const DEVICE_VENDOR_LABEL: &str = "gpustack.ai/manufacturer";
/// The vendor of the worker DaemonSet for nodes without accelerators.
pub(crate) const NO_VENDOR: &str = "cpu";

/// A pod that runs on each node that needs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeAgent {
    /// One DaemonSet for each accelerator vendor.
    DeviceManager,
    ModelManager,
    NfdWorker,
    NfsPlugin,
    S3Plugin,
    /// The workers of GPUStack's own chart, with one DaemonSet for each accelerator vendor.
    Worker,
}

impl NodeAgent {
    /// Identifies the agent that a DaemonSet runs.
    pub(crate) fn from_daemon_set(set: &DaemonSet) -> Option<Self> {
        let label = |key| set.metadata.labels.get_str(key);
        let is_of_operator = label(PART_OF_LABEL) == Some("gpustack-operator");
        match (label(NAME_LABEL), label(COMPONENT_LABEL)) {
            (_, Some("device-manager")) if is_of_operator => Some(Self::DeviceManager),
            (_, Some("model-manager")) if is_of_operator => Some(Self::ModelManager),
            (Some("node-feature-discovery"), _) if label("role") == Some("worker") => {
                Some(Self::NfdWorker)
            }
            (Some("csi-driver-nfs"), _) => Some(Self::NfsPlugin),
            (Some("csi-driver-s3"), _) => Some(Self::S3Plugin),
            (Some("gpustack-chart"), _) => Some(Self::Worker),
            _ => label(WORKER_VENDOR_LABEL).map(|_| Self::Worker),
        }
    }

    pub(crate) const fn title(self) -> &'static str {
        match self {
            Self::DeviceManager => "the device manager",
            Self::ModelManager => "the model manager",
            Self::NfdWorker => "NFD's worker",
            Self::NfsPlugin => "the NFS driver's node plugin",
            Self::S3Plugin => "the S3 driver's node plugin",
            Self::Worker => "GPUStack's worker",
        }
    }

    /// Describes what happens to nodes without the agent, as the predicate of a sentence.
    pub(crate) const fn describe_loss(self) -> &'static str {
        match self {
            Self::DeviceManager => "offer no accelerators to new pods",
            Self::ModelManager => "cannot mount models",
            Self::NfdWorker => "get no labels by which their accelerators are found",
            Self::NfsPlugin | Self::S3Plugin => "cannot mount its volumes",
            Self::Worker => "serve no models",
        }
    }
}

/// Returns the accelerator vendor that a worker or device manager DaemonSet is for.
pub(crate) fn vendor(set: &DaemonSet) -> &str {
    let label = |key| set.metadata.labels.get_str(key);
    label(WORKER_VENDOR_LABEL).or_else(|| label(DEVICE_VENDOR_LABEL)).unwrap_or(NO_VENDOR)
}
