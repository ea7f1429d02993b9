//! `gpu`: shows which pods use accelerators, and how losing a node affects them.

use clap::Args;

use crate::checks::accelerators;
use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::snapshot::Snapshot;
use crate::document::accelerators::AcceleratorStatus;
use crate::document::finding::Verdict;
use crate::gpustack::install::Installations;
use crate::maintenance::records::leftovers;
use crate::remediation::lasting;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::nodes;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading::all_kinds;

/// Arguments of `gpu`.
#[derive(Args, Clone, Debug)]
pub struct GpuArgs {
    /// Nodes to show
    #[arg(value_name = "NODE")]
    pub nodes: Vec<String>,

    /// Has no effect: all namespaces are always shown
    #[arg(short = 'A', long)]
    pub all_namespaces: bool,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl ReadOnlyCommand for GpuArgs {
    type Document = AcceleratorStatus;

    const NAME: &'static str = "gpu";

    const USES_INSTALL: bool = false;

    fn common_flags(&self) -> CommonFlags<'_> {
        self.view.common_flags()
    }

    fn permissions(&self) -> Permissions {
        all_kinds::permissions()
    }

    fn repeat_args(&self) -> Vec<String> {
        self.nodes.clone()
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        // Predicting where the pods fit needs the same objects as predicting a drain.
        all_kinds::read(connection).await
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        _installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(AcceleratorStatus, Verdict), Failure> {
        if !self.nodes.is_empty() {
            nodes::resolve(&self.nodes, None, snapshot)?;
        }
        let nodes = nodes::strip_kind_prefixes(&self.nodes);
        let mut document = accelerators::assess(snapshot, &nodes, request);
        let mut stopped = leftovers::stopped_for_accelerators(snapshot, &request.kubectl);
        stopped.retain(|finding| nodes.is_empty() || nodes.contains(&finding.object.name));
        document.findings.extend(stopped);
        lasting::advise_without_simulation(&mut document, (snapshot, None), request);
        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}
