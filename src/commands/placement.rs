//! `placement`: shows which nodes each workload's replicas run on.

use clap::Args;

use crate::checks::assessed::Request;
use crate::checks::placement;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::Verdict;
use crate::document::placement::Placement;
use crate::gpustack::install::Found;
use crate::remediation::advice;

use crate::commands::common::answer::{Given, Question};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::rights::Rights;
use crate::commands::reading::views::{self, Wanted};

/// Arguments of `placement`.
#[derive(Args, Clone, Debug)]
pub struct PlacementArgs {
    /// Show all workloads, not only GPUStack's
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Flags of every view.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl PlacementArgs {
    fn wanted(&self) -> Wanted {
        Wanted {
            cluster: &[
                Kind::Node,
                Kind::Namespace,
                Kind::MutatingWebhookConfiguration,
                Kind::ValidatingWebhookConfiguration,
                Kind::ApiService,
                Kind::CustomResourceDefinition,
            ],
            namespaced: &[
                Kind::Pod,
                Kind::ReplicaSet,
                Kind::ReplicationController,
                Kind::StatefulSet,
                Kind::Job,
                Kind::DaemonSet,
                Kind::PodDisruptionBudget,
                Kind::Lease,
                Kind::Service,
            ],
            ports: true,
            all: self.all,
            cluster_too: false,
        }
    }
}

impl Question for PlacementArgs {
    type Document = Placement;

    const NAME: &'static str = "placement";

    const FALLS_BACK: bool = true;

    fn given(&self) -> Given<'_> {
        self.view.given()
    }

    fn rights(&self) -> Rights {
        self.wanted().rights()
    }

    fn words(&self) -> Vec<String> {
        self.all.then(|| "-A".to_owned()).into_iter().collect()
    }

    fn needs_install(&self) -> bool {
        !self.all
    }

    async fn read(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        views::read(connection, self.view.install.release.as_deref(), &self.wanted()).await
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        found: &Found<'_>,
        request: &Request,
    ) -> Result<(Placement, Verdict), Failure> {
        let mut document = placement::assess(snapshot, found.one(), request);
        advice::tried(&mut document.findings, snapshot, found.one(), |changed, install| {
            placement::assess(changed, install, request).findings
        });
        let verdict = document.verdict;
        Ok((document, verdict))
    }
}
