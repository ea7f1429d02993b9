//! `gpu`: shows which pods use accelerators, and how losing a node affects them.

use clap::Args;

use crate::checks::accelerators;
use crate::checks::assessed::Request;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::snapshot::Snapshot;
use crate::document::accelerators::AcceleratorStatus;
use crate::document::finding::Verdict;
use crate::gpustack::install::Found;

use crate::commands::common::answer::{Given, Question};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::nodes;
use crate::commands::common::rights::Rights;
use crate::commands::reading::whole;

/// Arguments of `gpu`.
#[derive(Args, Clone, Debug)]
pub struct GpuArgs {
    /// Nodes to show
    #[arg(value_name = "NODE")]
    pub nodes: Vec<String>,

    /// Flags of every view.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl Question for GpuArgs {
    type Document = AcceleratorStatus;

    const NAME: &'static str = "gpu";

    const ABOUT_INSTALL: bool = false;

    fn given(&self) -> Given<'_> {
        self.view.given()
    }

    fn rights(&self) -> Rights {
        whole::rights()
    }

    fn words(&self) -> Vec<String> {
        self.nodes.clone()
    }

    async fn read(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        // Predicting where the pods fit needs the same objects as predicting a drain.
        whole::read(connection).await
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        _found: &Found<'_>,
        request: &Request,
    ) -> Result<(AcceleratorStatus, Verdict), Failure> {
        if !self.nodes.is_empty() {
            nodes::named(&self.nodes, None, snapshot)?;
        }
        let document = accelerators::assess(snapshot, &nodes::plain(&self.nodes), request);
        let verdict = document.verdict;
        Ok((document, verdict))
    }
}
