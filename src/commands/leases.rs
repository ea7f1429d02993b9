//! `leases`: shows the holder of each leader election lease.

use clap::Args;

use crate::checks::assessed::Request;
use crate::checks::leases;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::Verdict;
use crate::document::leases::LeaseStatus;
use crate::gpustack::install::Found;

use crate::commands::common::answer::{Given, Question};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::rights::Rights;
use crate::commands::reading::views::{self, Wanted};

/// Arguments of `leases`.
#[derive(Args, Clone, Debug)]
pub struct LeasesArgs {
    /// Show all leases, not only GPUStack's
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Flags of every view.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl LeasesArgs {
    fn wanted(&self) -> Wanted {
        Wanted {
            cluster: &[Kind::Node, Kind::Namespace],
            namespaced: &[Kind::Pod, Kind::ReplicaSet, Kind::Lease],
            ports: false,
            all: self.all,
            cluster_too: false,
        }
    }
}

impl Question for LeasesArgs {
    type Document = LeaseStatus;

    const NAME: &'static str = "leases";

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
    ) -> Result<(LeaseStatus, Verdict), Failure> {
        let document = leases::assess(snapshot, found.one(), request);
        let verdict = document.verdict;
        Ok((document, verdict))
    }
}
