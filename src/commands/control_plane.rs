//! `control-plane`: shows whether etcd and the API servers survive a node reboot.

use clap::Args;

use crate::checks::control_plane;
use crate::checks::results::ViewOptions;
use crate::cluster::config_maps::KUBEADM_CONFIG;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::control_plane::ControlPlaneStatus;
use crate::document::finding::Verdict;
use crate::gpustack::install::Installations;
use crate::remediation::lasting;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{FailOn, ViewFlags};
use crate::commands::common::nodes;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading;

/// Arguments of `control-plane`.
#[derive(Args, Clone, Debug)]
pub struct ControlPlaneArgs {
    /// Nodes to reboot together
    ///
    /// With nodes, the default of --fail-on is unsafe.
    #[arg(value_name = "NODE")]
    pub nodes: Vec<String>,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl ReadOnlyCommand for ControlPlaneArgs {
    type Document = ControlPlaneStatus;

    const NAME: &'static str = "control-plane";

    const USES_INSTALL: bool = false;

    fn common_flags(&self) -> CommonFlags<'_> {
        // With nodes it predicts a reboot, which a script must not go on to.
        let default = (!self.nodes.is_empty()).then_some(FailOn::Unsafe);
        CommonFlags { fail_on: self.view.fail_on.or(default), ..self.view.common_flags() }
    }

    fn permissions(&self) -> Permissions {
        Permissions {
            kinds: [Kind::Node, Kind::Pod, Kind::EndpointSlice, Kind::EtcdMember]
                .into_iter()
                .collect(),
            cluster_wide: &[],
            secrets: false,
            config_maps: &[KUBEADM_CONFIG],
            dry_runs: &[],
        }
    }

    fn repeat_args(&self) -> Vec<String> {
        self.nodes.clone()
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        read(connection).await
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        _installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(ControlPlaneStatus, Verdict), Failure> {
        if !self.nodes.is_empty() {
            nodes::resolve(&self.nodes, None, snapshot)?;
        }
        let mut document =
            control_plane::assess(snapshot, &nodes::strip_kind_prefixes(&self.nodes), request);
        lasting::advise_without_simulation(&mut document, (snapshot, None), request);
        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}

pub(super) async fn read(connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
    let mut first = vec![(Kind::Node, Scope::Cluster)];
    first.extend(reading::control_plane::initial_lists());
    let (reader, mut snapshot) = reading::connect_and_read(connection, &first).await?;
    reading::control_plane::read_remaining(&reader, &mut snapshot).await?;
    reading::print_request_stats(&reader);
    Ok(snapshot)
}
