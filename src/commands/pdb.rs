//! `pdb`: shows what each PodDisruptionBudget protects and allows.

use clap::Args;

use crate::checks::assessed::Request;
use crate::checks::pdb;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::document::budgets::BudgetStatus;
use crate::document::finding::Verdict;
use crate::gpustack::install::Found;
use crate::remediation::advice;

use crate::commands::common::answer::{Given, Question};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::rights::Rights;
use crate::commands::reading::views::{self, Wanted};

/// Arguments of `pdb`.
#[derive(Args, Clone, Debug)]
pub struct PdbArgs {
    /// Show all PDBs, not only GPUStack's
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Flags of every view.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl PdbArgs {
    fn wanted(&self) -> Wanted {
        Wanted {
            // Nodes determine how many replicas fit.
            cluster: &[Kind::CustomResourceDefinition, Kind::Node],
            namespaced: &[
                Kind::Pod,
                Kind::ReplicaSet,
                Kind::ReplicationController,
                Kind::StatefulSet,
                Kind::Job,
                Kind::DaemonSet,
                Kind::PodDisruptionBudget,
                Kind::HorizontalPodAutoscaler,
            ],
            ports: false,
            all: self.all,
            cluster_too: false,
        }
    }
}

impl Question for PdbArgs {
    type Document = BudgetStatus;

    const NAME: &'static str = "pdb";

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
    ) -> Result<(BudgetStatus, Verdict), Failure> {
        let mut document = pdb::assess(snapshot, found.one(), request);
        advice::tried(&mut document.findings, snapshot, found.one(), |changed, install| {
            pdb::assess(changed, install, request).findings
        });
        let verdict = document.verdict;
        Ok((document, verdict))
    }
}
