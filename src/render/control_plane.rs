//! Renders the result of `control-plane`.

use crate::document::control_plane::{ControlPlaneMembers, ControlPlaneStatus};
use crate::render::page::Listing;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::view;

impl view::ViewContent for ControlPlaneMembers {
    const TITLE: &str = "Control plane";

    fn healthy_headline(doc: &ControlPlaneStatus) -> String {
        let store = &doc.store;
        match store.kind {
            "etcd" => format!(
                "{} of {} etcd members are up, and quorum needs {}. Reboot {} at a time",
                store.up,
                store.voters,
                store.quorum,
                store.up.saturating_sub(store.quorum)
            ),
            _ => store.text.clone(),
        }
    }

    fn why_nothing_was_checked(doc: &ControlPlaneStatus) -> Option<String> {
        (doc.store.kind == "provider").then(|| {
            "the control plane runs outside the cluster, as with a cloud provider".to_owned()
        })
    }

    fn tables(doc: &ControlPlaneStatus, _wide: bool) -> Vec<Listing> {
        let mut table =
            Table::new(&["NODE", "ETCD", "API SERVER", "API ADDRESS", "IF REBOOTED"], 3);
        for node in &doc.nodes {
            let state = |state: &'static str| {
                Cell::new(state).tinted((state == "down").then_some(Tint::Bad))
            };
            let tint = Some(Tint::for_verdict(node.reboot.findings.verdict(), false));
            let reboot = node.reboot.main_message().unwrap_or("the control plane keeps working");
            table.push(
                vec![
                    Cell::new(&node.node),
                    state(node.etcd),
                    state(node.api_server),
                    Cell::new(if node.endpoint { "this node" } else { "" }),
                    Cell::new(reboot).tinted(tint),
                ],
                vec![],
            );
        }
        let together = doc.reboot.as_ref().map(|reboot| {
            let text = reboot.main_message().unwrap_or("the control plane keeps working");
            format!(
                "To reboot the chosen nodes together is {}: {text}",
                reboot.findings.verdict().as_str()
            )
        });
        vec![Listing::new("Nodes", table).with_legend(together)]
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{}", node.node)).collect()
    }
}
