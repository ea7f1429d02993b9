//! Renders the result of `control-plane`.

use crate::document::control_plane::{ControlPlaneMembers, ControlPlaneStatus, Reboot};
use crate::document::finding::Verdict;
use crate::document::phrasing::with_period;
use crate::render::page::{Block, Page, Prose};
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

    fn add_tables(doc: &ControlPlaneStatus, page: &mut Page, _wide: bool) {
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
        page.add_section("Nodes", [table.into()]);
        let together = doc.reboot.as_ref().map(|reboot| {
            let text = reboot.main_message().unwrap_or("the control plane keeps working");
            Block::from(Prose::labelled(
                "Rebooted together",
                format!("{}: {}", reboot.findings.verdict().as_str(), with_period(text)),
            ))
        });
        page.add_section("Reboot", together);
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{}", node.node)).collect()
    }
}

impl Reboot {
    /// Returns a warning about rebooting, or `None` if the reboot is safe.
    pub fn warning(&self) -> Option<Prose> {
        let text = self.main_message().filter(|_| self.findings.verdict() != Verdict::Safe)?;
        Some(Prose::labelled("If you reboot", with_period(text)))
    }
}
