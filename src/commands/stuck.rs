//! `stuck`: shows which ongoing drains are blocked, and why.

use std::time::Instant;

use clap::Args;

use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::hint::Hint;
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::nodes;
use crate::document::finding::Verdict;
use crate::document::stuck::StuckNodes;
use crate::gpustack::install::Installations;
use crate::kubernetes::drain::DrainFlags;
use crate::maintenance::{records, stuck};
use crate::remediation;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading;

/// Arguments of `stuck`.
#[derive(Args, Clone, Debug)]
pub struct StuckArgs {
    /// Show only these nodes
    #[arg(value_name = "NODE")]
    pub nodes: Vec<String>,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,

    /// Also write the metrics to a file, or to a Pushgateway
    #[arg(long, value_name = "FILE|URL", conflicts_with = "watch", value_hint = clap::ValueHint::AnyPath, help_heading = "Output")]
    pub metrics_to: Option<String>,
}

impl ReadOnlyCommand for StuckArgs {
    type Document = StuckNodes;

    const NAME: &'static str = "stuck";

    const PREDICTS_DRAIN: bool = true;

    fn common_flags(&self) -> CommonFlags<'_> {
        CommonFlags { metrics_to: self.metrics_to.as_deref(), ..self.view.common_flags() }
    }

    fn repeat_args(&self) -> Vec<String> {
        self.nodes.clone()
    }

    fn permissions(&self) -> Permissions {
        reading::drain::permissions()
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let flags = DrainFlags::default();
        let query = reading::drain::DrainQuery {
            names: &[],
            each: false,
            flags: &flags,
            probes_webhooks: false,
        };
        let (reader, mut snapshot, _) =
            reading::drain::read_with_reader(connection, &query, select_held_nodes).await?;
        reader.read(&records::required_lists(&snapshot), &mut snapshot).await?;
        Ok(snapshot)
    }

    fn namespace(&self, _: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
        connection.namespace.clone()
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(StuckNodes, Verdict), Failure> {
        snapshot.nodes.all().map_err(|missing| {
            Failure::unreadable(format!("cannot tell who is drained: {missing}"), None)
                .with_hint(Hint::capture_cluster())
        })?;
        let selected = if self.nodes.is_empty() {
            Vec::new()
        } else {
            nodes::resolve(&self.nodes, None, snapshot)?
        };
        let _progress = ProgressLine::new("simulating the drains", Instant::now());
        let document =
            stuck::assess(snapshot, installations, request, &selected, |drain, request| {
                remediation::attach_plans(
                    drain,
                    snapshot,
                    installations,
                    request,
                    remediation::Purpose::Review,
                );
            });
        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}

/// Returns the nodes that are out of service. Fails if the nodes were not read.
fn select_held_nodes(snapshot: &Snapshot) -> Result<Vec<String>, Failure> {
    snapshot.nodes.all().map_err(|missing| Failure::unreadable(missing.to_string(), None))?;
    Ok(stuck::closed_or_unreachable_nodes(snapshot))
}
