//! The result of `control-plane`.

use serde::Serialize;

use crate::document::finding::{Finding, Verdict};
use crate::document::view::View;

/// What `control-plane` prints.
pub type ControlPlaneStatus = View<Members>;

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
}
