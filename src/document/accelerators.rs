//! The result of `gpu`.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::document::view::View;

/// What `gpu` prints.
pub type AcceleratorStatus = View<Accelerators>;

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Accelerators {
    /// Nodes with accelerators, by name.
    pub nodes: Vec<AcceleratorNode>,
}

/// A node with accelerators.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AcceleratorNode {
    pub node: String,
    /// Whether it takes no new pods.
    pub cordoned: bool,
    /// What it offers, by the name of the resource. Several names may stand for the same
    /// accelerators.
    pub resources: BTreeMap<String, AcceleratorCount>,
    /// What runs there and asks for some.
    pub workloads: Vec<AcceleratorWorkload>,
}

/// How many accelerators, or parts of them, a node has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AcceleratorCount {
    /// Those that pods may ask for.
    pub allocatable: i64,
    /// Those that no pod asks for.
    pub free: i64,
}

/// A workload with accelerators on a node, and what the node's loss does to it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AcceleratorWorkload {
    /// Kind of its controller; `Pod` for one without.
    pub kind: String,
    pub namespace: String,
    pub name: String,
    /// Its pods there.
    pub pods: usize,
    /// What one of them asks for.
    pub asks: BTreeMap<String, i64>,
    /// Whether others take their place on another node: `yes`, `no`, `perhaps`, or `never` where
    /// nothing makes them again.
    pub room_elsewhere: &'static str,
    /// What the loss of its pods there ends.
    pub ends: String,
    /// The model of GPUStack's that it serves.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub model: Option<String>,
    /// Other nodes with a replica of that model.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replicas_on: Option<Vec<String>>,
}
