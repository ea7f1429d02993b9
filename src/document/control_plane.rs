//! The result of `control-plane`.

use super::findings::Findings;
use serde::Serialize;

use crate::document::finding::Finding;
use crate::document::view::View;

/// The result of `control-plane`.
pub type ControlPlaneStatus = View<ControlPlaneMembers>;

/// The members of the control plane.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Members"))]
pub struct ControlPlaneMembers {
    /// Where the API servers store their objects.
    pub store: StoreInfo,
    /// Nodes with an API server or a voting etcd member, sorted by name.
    pub nodes: Vec<ControlPlaneNode>,
    /// The effect of rebooting all the named nodes at once; `null` if no node was named.
    pub reboot: Option<Reboot>,
}

/// The storage backend of the API servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "store"))]
#[serde(rename_all = "camelCase")]
pub struct StoreInfo {
    /// `etcd`: etcd on nodes of this cluster. `external`: etcd elsewhere. `other`: not etcd.
    /// `provider`: the API servers do not run on nodes. `unknown`: cannot be determined.
    #[cfg_attr(test, schemars(extend("enum" = ["etcd", "external", "other", "provider", "unknown"])))]
    pub kind: &'static str,
    /// A short description of the backend.
    pub text: String,
    /// Hosts of an external etcd.
    pub endpoints: Vec<String>,
    /// Number of voting members.
    pub voters: usize,
    /// Number of voting members that are up.
    pub up: usize,
    /// Number of voting members needed for quorum.
    pub quorum: usize,
}

/// A node with an API server or a voting etcd member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ControlPlaneNode {
    /// Name of the node.
    pub node: String,
    /// State of its voting etcd member.
    #[cfg_attr(test, schemars(extend("enum" = ["up", "down", "none"])))]
    pub etcd: &'static str,
    /// State of its API server.
    #[cfg_attr(test, schemars(extend("enum" = ["up", "down", "none"])))]
    pub api_server: &'static str,
    /// Whether the kubeconfig or the kubelets use this node as the API address.
    pub endpoint: bool,
    /// The effect of rebooting this node.
    pub reboot: Reboot,
}

/// The effect of rebooting nodes. Its verdict is separate from the verdict of a drain.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Reboot {
    #[serde(flatten)]
    pub findings: Findings,
}

impl Eq for Reboot {}

impl Reboot {
    /// Returns the message of the most important finding, or `None` if there are no findings.
    pub(crate) fn main_message(&self) -> Option<&str> {
        let worst = Finding::most_severe(&self.findings).or(self.findings.first());
        worst.map(|finding| finding.message.as_str())
    }
}
