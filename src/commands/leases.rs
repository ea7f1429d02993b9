//! `leases`: shows the holder of each leader election lease.

use clap::Args;

use crate::checks::leases;
use crate::checks::object_ref;
use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::named;
use crate::document::finding::Verdict;
use crate::document::leases::LeaseStatus;
use crate::gpustack::install::Installations;
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::lasting;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading::views::{self, ReadSpec};

/// Arguments of `leases`.
#[derive(Args, Clone, Debug)]
pub struct LeasesArgs {
    /// Show only this lease, or those of this workload or component
    #[arg(value_name = "NAME")]
    pub name: Option<String>,

    /// Show only what has these labels, on itself or on its pods
    #[arg(short = 'l', long = "selector", id = "labels", value_name = "SELECTOR")]
    pub selector: Option<named::Selector>,

    /// Show all leases, not only GPUStack's
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,
}

impl LeasesArgs {
    fn filter(&self) -> named::Filter<'_> {
        named::Filter { name: self.name.as_deref(), selector: self.selector.as_ref() }
    }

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
            is_watch: self.view.watch,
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
        self.filter().to_args().chain(self.all.then(|| "-A".to_owned())).collect()
    }

    fn needs_install(&self) -> bool {
        !self.all && !self.filter().is_set()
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
        let request = &named::scope(request, self.filter().is_set() && !self.all);
        let mut document = leases::assess(snapshot, installations.single(), request);
        if self.filter().is_set() {
            retain_named(snapshot, &mut document, self.filter());
            if document.leases.is_empty()
                && document.missing.is_empty()
                && document.findings.verdict() != Verdict::Unknown
            {
                return Err(named::not_found(
                    Self::NAME,
                    &self.filter().describe("lease"),
                    request,
                    &[],
                ));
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

fn retain_named(snapshot: &Snapshot, document: &mut LeaseStatus, filter: named::Filter<'_>) {
    let rows = &mut document.rows;
    let is_exact = rows.leases.iter().any(|lease| filter.names("Lease", &lease.name));
    let mut kept = Vec::new();
    let mut keep = |namespace: &str, name: &str, component: Option<&str>| {
        let key = component.and_then(|component| workload_of(namespace, component));
        let own = snapshot.leases.find(namespace, name).map(|lease| &lease.metadata);
        let is_named = filter.names("Lease", name)
            || !is_exact && key.iter().any(|key| filter.names_workload(snapshot, key));
        let is_kept = is_named && filter.selects(snapshot, own, key.as_ref());
        kept.extend(is_kept.then(|| object_ref("Lease", namespace, name)));
        is_kept
    };
    rows.leases.retain(|lease| keep(&lease.namespace, &lease.name, lease.component.as_deref()));
    rows.missing.retain(|lease| keep(&lease.namespace, &lease.name, Some(&lease.component)));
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
        kept.contains(object)
            || holders.iter().any(|(namespace, holder)| {
                object.namespace.as_ref() == Some(namespace) && is(holder)
            })
    });
}

/// Reads the `kind/name` of a row, whose kind is in lowercase.
fn workload_of(namespace: &str, component: &str) -> Option<WorkloadKey> {
    let (kind, name) = component.split_once('/')?;
    let known = ["Deployment", "StatefulSet", "DaemonSet"]
        .into_iter()
        .find(|known| known.eq_ignore_ascii_case(kind));
    Some(WorkloadKey::new(known.unwrap_or(kind), namespace, name))
}
