//! `gpu`: the document, and how a person reads it.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::document::words::some_of;
use crate::render::page::Page;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::view;

/// What `gpu` prints.
pub type AcceleratorStatus = view::View<Accelerators>;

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

impl view::Rows for Accelerators {
    const TITLE: &str = "Accelerators";

    fn good(doc: &AcceleratorStatus) -> String {
        match doc.nodes.len() {
            0 => "No node advertises GPUs or other accelerators".to_owned(),
            _ if doc.nodes.iter().all(|node| node.workloads.is_empty()) => {
                "No pod requests accelerators".to_owned()
            }
            _ if doc
                .nodes
                .iter()
                .flat_map(|node| &node.workloads)
                .all(|found| found.room_elsewhere == "yes") =>
            {
                "Every pod with accelerators fits on another node".to_owned()
            }
            _ => "Some pods with accelerators may not move to another node (see FITS ELSEWHERE)"
                .to_owned(),
        }
    }

    fn show(doc: &AcceleratorStatus, page: &mut Page, _wide: bool) {
        let mut table = Table::new(
            &[
                "NODE",
                "FREE",
                "WORKLOAD",
                "PODS",
                "REQUESTS",
                "FITS ELSEWHERE",
                "IF THE NODE FAILS",
            ],
            6,
        );
        for node in &doc.nodes {
            let free: Vec<String> = node
                .resources
                .iter()
                .map(|(name, count)| format!("{} of {} {name}", count.free, count.allocatable))
                .collect();
            let hidden = |workload: &AcceleratorWorkload| {
                workload.model.is_some() && workload.asks.is_empty()
            };
            let hidden = node.workloads.iter().any(hidden);
            let free: Vec<String> = free
                .into_iter()
                .map(|free| if hidden { format!("up to {free}") } else { free })
                .collect();
            let free = match node.cordoned {
                true => format!("{} (cordoned)", some_of(&free, 2)),
                false => some_of(&free, 2),
            };
            if node.workloads.is_empty() {
                table.push(
                    [&node.node, &free, "", "", "", "", ""]
                        .map(|text: &str| Cell::new(text))
                        .to_vec(),
                    vec![],
                );
            }
            for workload in &node.workloads {
                let asks: Vec<String> =
                    workload.asks.iter().map(|(name, count)| format!("{count} {name}")).collect();
                let tint = match workload.room_elsewhere {
                    "no" | "never" => Some(Tint::Bad),
                    "perhaps" => Some(Tint::Risk),
                    _ => None,
                };
                table.push(
                    vec![
                        Cell::new(&node.node),
                        Cell::new(&free),
                        Cell::new(match &workload.model {
                            Some(model) => format!("model {model} ({})", workload.namespace),
                            None => format!(
                                "{}/{} ({})",
                                workload.kind.to_lowercase(),
                                workload.name,
                                workload.namespace
                            ),
                        }),
                        Cell::new(workload.pods.to_string()),
                        Cell::new(asks.join(", ")),
                        Cell::new(workload.room_elsewhere).tinted(tint),
                        Cell::new(&workload.ends),
                    ],
                    vec![],
                );
            }
        }
        page.section("Nodes", [table.into()]);
    }

    /// The nodes.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{}", node.node)).collect()
    }
}
