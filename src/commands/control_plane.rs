//! `control-plane`: shows whether etcd and the API servers survive a node reboot.

use clap::Args;

use crate::checks::assessed::Request;
use crate::checks::control_plane;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::control_plane::ControlPlaneStatus;
use crate::document::finding::Verdict;
use crate::gpustack::install::Found;

use crate::commands::common::answer::{Given, Question};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::nodes;
use crate::commands::common::rights::Rights;
use crate::commands::reading;

/// Arguments of `control-plane`.
#[derive(Args, Clone, Debug)]
pub struct ControlPlaneArgs {
    /// Nodes to reboot together
    #[arg(value_name = "NODE")]
    pub nodes: Vec<String>,

    /// Flags of every view.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl Question for ControlPlaneArgs {
    type Document = ControlPlaneStatus;

    const NAME: &'static str = "control-plane";

    const ABOUT_INSTALL: bool = false;

    fn given(&self) -> Given<'_> {
        self.view.given()
    }

    fn rights(&self) -> Rights {
        Rights {
            kinds: [Kind::Node, Kind::Pod, Kind::EndpointSlice, Kind::EtcdMember]
                .into_iter()
                .collect(),
            everywhere: &[],
            secrets: false,
            kubeadm: true,
            tries: &[],
        }
    }

    fn words(&self) -> Vec<String> {
        self.nodes.clone()
    }

    async fn read(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let mut first = vec![(Kind::Node, Scope::Cluster)];
        first.extend(reading::control_plane::first());
        let (reader, mut snapshot) = reading::begin(connection, &first).await?;
        reading::control_plane::rest(&reader, &mut snapshot).await?;
        reading::account(&reader);
        Ok(snapshot)
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        _found: &Found<'_>,
        request: &Request,
    ) -> Result<(ControlPlaneStatus, Verdict), Failure> {
        if !self.nodes.is_empty() {
            nodes::named(&self.nodes, None, snapshot)?;
        }
        let document = control_plane::assess(snapshot, &nodes::plain(&self.nodes), request);
        let verdict = document.verdict;
        Ok((document, verdict))
    }
}
