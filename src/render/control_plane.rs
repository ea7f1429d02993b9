//! `control-plane`: the document, and how a person reads it.

use serde::Serialize;

use crate::document::finding::{Finding, Verdict};

use crate::document::words::sentence;
use crate::render::page::{Block, Page, Prose};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::view;

/// What `control-plane` prints.
pub type ControlPlaneStatus = view::View<Members>;

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Members {
    /// Where the API servers keep their objects.
    pub store: StoreInfo,
    /// The nodes with an API server or a vote, by name.
    pub nodes: Vec<ControlPlaneNode>,
    /// What the reboot of the nodes named takes; `null` where none was.
    pub reboot: Option<Reboot>,
}

/// Where the API servers keep their objects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StoreInfo {
    /// `etcd`, `external`, `other`, `provider` or `unknown`.
    pub kind: &'static str,
    /// In a few words.
    pub text: String,
    /// Hosts of an external etcd.
    pub endpoints: Vec<String>,
    /// Members with a vote.
    pub voters: usize,
    /// Those that answer.
    pub up: usize,
    /// Those that have to.
    pub quorum: usize,
}

/// A node of the control plane.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ControlPlaneNode {
    pub node: String,
    /// Its vote in etcd: `up`, `down` or `none`.
    pub etcd: &'static str,
    /// Its API server: `up`, `down` or `none`.
    pub api_server: &'static str,
    /// Whether the kubeconfig or the kubelets name this node as the address of the API.
    pub endpoint: bool,
    /// What its reboot takes.
    pub reboot: Reboot,
}

/// What the reboot of nodes takes from the control plane.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Reboot {
    /// Verdict of the reboot; that of a drain is another.
    pub verdict: Verdict,
    /// Findings, worst first.
    pub findings: Vec<Finding>,
}

impl Eq for Reboot {}

impl Reboot {
    /// What it takes, in one sentence; nothing where it takes nothing.
    pub fn text(&self) -> Option<&str> {
        let worst = Finding::deciding(&self.findings).or(self.findings.first());
        worst.map(|finding| finding.message.as_str())
    }

    /// A line about it.
    pub fn line(&self) -> Option<Prose> {
        let text = self.text().filter(|_| self.verdict != Verdict::Safe)?;
        Some(Prose::labelled("If you reboot", sentence(text)))
    }
}

impl view::Rows for Members {
    const TITLE: &str = "Control plane";

    fn good(doc: &ControlPlaneStatus) -> String {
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

    fn show(doc: &ControlPlaneStatus, page: &mut Page, _wide: bool) {
        let mut table =
            Table::new(&["NODE", "ETCD", "API SERVER", "API ADDRESS", "IF REBOOTED"], 3);
        for node in &doc.nodes {
            let state = |state: &'static str| {
                Cell::new(state).tinted((state == "down").then_some(Tint::Bad))
            };
            let tint = Some(Tint::of(node.reboot.verdict, false));
            let reboot = node.reboot.text().unwrap_or("the control plane keeps working");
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
        page.section("Nodes", [table.into()]);
        let together = doc.reboot.as_ref().map(|reboot| {
            let text = reboot.text().unwrap_or("the control plane keeps working");
            Block::from(Prose::labelled(
                "Rebooted together",
                format!("{}: {}", reboot.verdict.as_str(), sentence(text)),
            ))
        });
        page.section("Reboot", together);
    }

    /// The nodes.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{}", node.node)).collect()
    }
}
