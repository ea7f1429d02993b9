//! Kubernetes objects, slim: only the fields that a rule reads.
//!
//! Every field follows the JSON encoding of the Kubernetes API. A missing field and a `null` both
//! give the zero value, as they do in the API server's own decoder; an unknown field is ignored.
//! Written again, an object has the fields that are not zero, and reads back as the same.

mod affinity;
mod budgets;
mod calls;
mod common;
mod creation;
mod devices;
mod leases;
mod managed;
mod meta;
mod nodes;
mod pod_spec;
mod pods;
mod services;
mod slim;
mod start_times;
mod storage;
mod volumes;
mod workloads;

use compact_str::CompactString;

use crate::pooled;

use super::text_map::TextMap;

pub use affinity::*;
pub use budgets::*;
pub use calls::*;
pub use common::*;
pub use creation::*;
pub use devices::*;
pub use leases::*;
pub use managed::Cordon;
pub use meta::*;
pub use nodes::*;
pub use pod_spec::*;
pub use pods::*;
pub use services::*;
pub use start_times::*;
pub use storage::*;
pub use volumes::*;
pub use workloads::*;

pooled!(
    String,
    StringMap,
    ResourceList,
    Affinity: shrink_to_fit,
    DeploymentStrategy,
    ObjectMeta,
    Option<Probe>,
    PodSpec,
    ResourceRequirements,
    SecurityContext,
    Vec<Condition>: shrink_to_fit,
    Vec<Container>: shrink_to_fit,
    Vec<ContainerImage>: shrink_to_fit,
    Vec<ContainerPort>: shrink_to_fit,
    Vec<ContainerStatus>: shrink_to_fit,
    Vec<NodeAddress>: shrink_to_fit,
    Vec<NodeRuntimeHandler>: shrink_to_fit,
    Vec<OwnerReference>: shrink_to_fit,
    Vec<PodResourceClaim>: shrink_to_fit,
    Vec<ReadinessGate>: shrink_to_fit,
    Vec<RestartRule>: shrink_to_fit,
    Vec<SchedulingGate>: shrink_to_fit,
    Vec<String>: shrink_to_fit,
    Vec<Taint>: shrink_to_fit,
    Vec<Toleration>: shrink_to_fit,
    Vec<TopologySpreadConstraint>: shrink_to_fit,
    Vec<Volume>: shrink_to_fit,
    Vec<VolumeMount>: shrink_to_fit,
    SharedStatus,
);

/// Labels, annotations, node selectors: names to values.
pub type StringMap = TextMap<CompactString>;

/// An object, or a part of one, from a value of its shape. It goes by way of text, because serde
/// generates the code of each type anew for each format.
///
/// # Errors
/// A field of a wrong type.
pub fn from_json<T: serde::de::DeserializeOwned>(
    value: &impl serde::Serialize,
) -> serde_json::Result<T> {
    serde_json::from_str(&serde_json::to_string(value)?)
}
