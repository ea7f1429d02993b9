//! The result of `gpu`.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::document::view::View;

/// The result of `gpu`.
pub(crate) type AcceleratorStatus = View<Accelerators>;

/// The accelerators of a cluster and the workloads that use them.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Accelerators {
    /// Nodes with accelerators, sorted by name.
    pub nodes: Vec<AcceleratorNode>,
}

/// A node with accelerators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct AcceleratorNode {
    /// Name of the node.
    pub node: String,
    /// Whether the node is cordoned.
    pub cordoned: bool,
    /// The node's accelerators, by resource name. Several names may refer to the same devices.
    pub resources: BTreeMap<String, AcceleratorCount>,
    /// Workloads on the node that request accelerators.
    pub workloads: Vec<AcceleratorWorkload>,
}

/// The amount of one accelerator resource on a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct AcceleratorCount {
    /// Amount that pods can request.
    pub allocatable: i64,
    /// Amount that no pod has requested.
    pub free: i64,
}

/// A workload that uses accelerators on a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct AcceleratorWorkload {
    /// Kind of the controller, or `Pod` for a pod without one.
    pub kind: String,
    /// Namespace of the workload.
    pub namespace: String,
    /// Name of the workload.
    pub name: String,
    /// Number of its pods on the node.
    pub pods: usize,
    /// Requests of one pod, by resource name.
    pub asks: BTreeMap<String, i64>,
    /// Whether replacements fit on another node; `never` if nothing recreates the pods.
    #[cfg_attr(test, schemars(extend("enum" = ["yes", "no", "perhaps", "never"])))]
    pub room_elsewhere: &'static str,
    /// What is interrupted if these pods are lost.
    pub ends: String,
    /// The GPUStack model that the workload serves; absent for other workloads.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub model: Option<String>,
    /// Other nodes with a replica of that model; absent for other workloads, or if they were not
    /// read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replicas_on: Option<Vec<String>>,
}
