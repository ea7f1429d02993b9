//! Kubernetes object types, reduced to the fields that the rules read.
//!
//! Every field follows the JSON encoding of the Kubernetes API. As in the API server's decoder, a
//! missing field and `null` both give the zero value, and unknown fields are ignored. Serialization
//! omits zero values and round-trips.
//!
//! Most types are declared with the `slim!` macro in `slim.rs`. Values that many objects have in
//! common, such as the spec of a workload's pods, are interned through `Shared` to save memory.

mod affinity;
mod annotations;
mod budgets;
pub(crate) mod command_lines;
mod common;
mod creation;
mod devices;
mod environment;
mod extensions;
mod field_set;
mod leases;
mod managed_fields;
mod meta;
mod nodes;
mod pod_spec;
mod pods;
mod routes;
mod services;
mod serving;
mod slim;
mod start_times;
mod storage;
mod template_digest;
mod template_facts;
mod volumes;
mod workload_kind;
mod workloads;

use compact_str::CompactString;

use crate::pooled;

use super::text_map::TextMap;

pub use affinity::*;
pub use annotations::*;
pub use budgets::*;
pub use common::*;
pub use creation::*;
pub use devices::*;
pub use environment::ContainerEnv;
pub use extensions::*;
pub(crate) use field_set::FieldSet;
pub use leases::*;
pub(crate) use managed_fields::{Applier, CLIENT_SIDE_APPLY, FIELD_MANAGER, HELM, OwnedField};
pub use managed_fields::{CordonRecord, ManagedFields};
pub use meta::*;
pub use nodes::*;
pub use pod_spec::*;
pub use pods::*;
pub use routes::*;
pub use services::*;
pub use serving::*;
pub use start_times::*;
pub use storage::*;
pub use template_digest::{DigestedTemplate, TemplateDigest};
pub(crate) use template_digest::{
    RESTARTED_AT, is_default as is_default_in_template, without_full_digest,
};
pub use template_facts::{ReloaderFacts, SecurityFacts};
pub(crate) use template_facts::{config_keys, config_sources, required_config};
pub use volumes::*;
pub use workload_kind::WorkloadKind;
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
    crate::text::quoted::Quoted,
    ResourceRequirements,
    SecurityContext,
    Vec<Condition>: shrink_to_fit,
    Vec<NodeCondition>: shrink_to_fit,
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

/// A string-to-string map, for labels, annotations and node selectors.
pub type StringMap = TextMap<CompactString>;

/// Converts a serializable value into an object, or a part of one.
///
/// The conversion goes through JSON text, because serde would generate the code for every type
/// again for another deserializer.
///
/// # Errors
/// Fails if a field has the wrong type.
pub(crate) fn from_json<T: serde::de::DeserializeOwned>(
    value: &impl serde::Serialize,
) -> serde_json::Result<T> {
    serde_json::from_str(&serde_json::to_string(value)?)
}
