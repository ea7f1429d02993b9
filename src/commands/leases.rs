//! `leases`: shows the holder of each leader election lease.

use clap::Args;

use crate::checks::leases;
use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::named;
use crate::document::finding::Verdict;
use crate::document::leases::LeaseStatus;
use crate::gpustack::install::Installations;
use crate::remediation::lasting;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading::views::{self, ReadSpec};

/// Arguments of `leases`.
#[derive(Args, Clone, Debug)]
pub struct LeasesArgs {
    /// Show only this lease, in any namespace or that of -n
    #[arg(value_name = "NAME")]
    pub name: Option<String>,

    /// Show all leases, not only GPUStack's
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl LeasesArgs {
    fn read_spec(&self) -> ReadSpec<'_> {
        ReadSpec {
            cluster: &[Kind::Node, Kind::Namespace],
            // The cure for a leader without a standby needs the last three.
            namespaced: &[
                Kind::Pod,
                Kind::ReplicaSet,
                Kind::Lease,
                Kind::StatefulSet,
                Kind::HorizontalPodAutoscaler,
                Kind::PodDisruptionBudget,
            ],
            ports: false,
            failures: None,
            all_namespaces: !self.needs_install(),
            include_control_plane: false,
        }
    }
}

impl ReadOnlyCommand for LeasesArgs {
    type Document = LeaseStatus;

    const NAME: &'static str = "leases";

    const FALLS_BACK: bool = true;

    fn common_flags(&self) -> CommonFlags<'_> {
        self.view.common_flags()
    }

    fn permissions(&self) -> Permissions {
        self.read_spec().permissions()
    }

    fn repeat_args(&self) -> Vec<String> {
        self.name.iter().cloned().chain(self.all.then(|| "-A".to_owned())).collect()
    }

    fn needs_install(&self) -> bool {
        !self.all && self.name.is_none()
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        views::read(connection, self.view.install.release.as_deref(), &self.read_spec()).await
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(LeaseStatus, Verdict), Failure> {
        let request = &named::scope(request, self.name.is_some() && !self.all);
        let mut document = leases::assess(snapshot, installations.single(), request);
        if let Some(word) = &self.name {
            retain_named(snapshot, &mut document, word);
            if document.leases.is_empty()
                && document.missing.is_empty()
                && document.findings.verdict() != Verdict::Unknown
            {
                return Err(named::not_found(Self::NAME, &format!("lease {word}"), request, &[]));
            }
        }
        lasting::advise_without_simulation(
            &mut document,
            (snapshot, installations.single()),
            request,
        );
        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}

fn retain_named(snapshot: &Snapshot, document: &mut LeaseStatus, word: &str) {
    let rows = &mut document.rows;
    rows.leases.retain(|lease| named::matches(word, "Lease", &lease.name));
    rows.missing.retain(|lease| named::matches(word, "Lease", &lease.name));
    rows.without_election.clear();

    let holders = rows
        .leases
        .iter()
        .filter_map(|lease| Some((lease.namespace.clone(), lease.component.clone()?)));
    let holders: Vec<_> = holders
        .chain(rows.missing.iter().map(|lease| (lease.namespace.clone(), lease.component.clone())))
        .collect();
    named::retain_findings(snapshot, document, |object| {
        let is = |word: &str| named::matches(word, &object.kind, &object.name);
        object.kind == "Lease" && is(word)
            || holders.iter().any(|(namespace, holder)| {
                object.namespace.as_ref() == Some(namespace) && is(holder)
            })
    });
}
