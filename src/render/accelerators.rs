//! Renders the result of `gpu`.

use crate::document::accelerators::{AcceleratorStatus, AcceleratorWorkload, Accelerators};
use crate::document::phrasing::abbreviated_list;
use crate::render::page::Listing;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::view;

impl view::ViewContent for Accelerators {
    const TITLE: &str = "Accelerators";

    fn healthy_headline(doc: &AcceleratorStatus) -> String {
        let mut workloads = doc.nodes.iter().flat_map(|node| &node.workloads);
        if workloads.all(|workload| workload.room_elsewhere == "yes") {
            "Every pod with accelerators fits on another node".to_owned()
        } else {
            "Some pods with accelerators may not move to another node (see FITS ELSEWHERE)"
                .to_owned()
        }
    }

    fn why_nothing_was_checked(doc: &AcceleratorStatus) -> Option<String> {
        if doc.nodes.is_empty() {
            return Some("no node advertises GPUs or other accelerators".to_owned());
        }
        let is_idle = doc.nodes.iter().all(|node| node.workloads.is_empty());
        is_idle.then(|| "no running pod requests accelerators".to_owned())
    }

    fn tables(doc: &AcceleratorStatus, wide: bool) -> Vec<Listing> {
        let mut table = Table::new(
            &[
                "NODE",
                "WORKLOAD",
                "FITS ELSEWHERE",
                "FREE ON ITS NODE",
                "PODS",
                "REQUESTS",
                "IF THE NODE FAILS",
            ],
            3,
        );
        if !wide {
            table = table.optional(&["PODS", "IF THE NODE FAILS", "REQUESTS"]);
        }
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
                true => format!("{} (cordoned)", abbreviated_list(&free, 2)),
                false => abbreviated_list(&free, 2),
            };
            if node.workloads.is_empty() {
                table.push(
                    [&node.node, "", "", &free, "", "", ""]
                        .map(|text: &str| Cell::new(text))
                        .to_vec(),
                    vec![],
                );
            }
            for workload in &node.workloads {
                let requests: Vec<String> =
                    workload.asks.iter().map(|(name, count)| format!("{count} {name}")).collect();
                let tint = match workload.room_elsewhere {
                    "no" | "never" => Some(Tint::Bad),
                    "perhaps" => Some(Tint::Risk),
                    _ => None,
                };
                table.push(
                    vec![
                        Cell::new(&node.node),
                        Cell::new(match &workload.model {
                            Some(model) => format!("model {model} ({})", workload.namespace),
                            None if !wide => format!("{}/{}", workload.namespace, workload.name),
                            None => format!(
                                "{}/{} ({})",
                                workload.kind.to_lowercase(),
                                workload.name,
                                workload.namespace
                            ),
                        }),
                        Cell::new(workload.room_elsewhere).tinted(tint),
                        Cell::new(&free),
                        Cell::new(workload.pods.to_string()),
                        Cell::new(requests.join(", ")),
                        Cell::new(&workload.ends),
                    ],
                    vec![],
                );
            }
        }
        vec![Listing::new("Nodes", table)]
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{}", node.node)).collect()
    }
}
