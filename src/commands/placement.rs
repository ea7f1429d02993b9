//! `placement`: shows which nodes each workload's replicas run on.

use clap::Args;

use crate::checks::placement;
use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::named;
use crate::commands::common::view_failures::FailureCache;
use crate::document::finding::Verdict;
use crate::document::placement::ComponentPlacement;
use crate::document::placement::PlacementStatus;
use crate::gpustack::install::{Install, Installations};
use crate::kubernetes::workloads::WorkloadKey;
use crate::maintenance::view_failures::{ControlPlaneScope, Failures};
use crate::remediation::lasting;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{DryRunMode, ViewFlags};
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading::views::{self, ReadSpec};
use crate::commands::reading::webhooks::{self, ProbeScope};

/// Arguments of `placement`.
#[derive(Args, Clone, Debug)]
pub struct PlacementArgs {
    /// Show only this workload or component, or the workloads on this node
    #[arg(value_name = "NAME")]
    pub name: Option<String>,

    /// Show only what has these labels, on itself or on its pods
    #[arg(short = 'l', long = "selector", id = "labels", value_name = "SELECTOR")]
    pub selector: Option<named::Selector>,

    /// Show all workloads, not only GPUStack's
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,

    #[arg(skip)]
    failures: FailureCache,
}

impl PlacementArgs {
    /// Returns the selected workloads. A name is that of a workload, or else of a component or a node.
    fn select(&self, snapshot: &Snapshot, rows: &[ComponentPlacement]) -> Vec<WorkloadKey> {
        let filter = self.filter();
        let is_exact = rows.iter().any(|row| filter.names(&row.kind, &row.name));
        let named = rows.iter().filter(|row| {
            if is_exact {
                return filter.names(&row.kind, &row.name);
            }
            let mut nodes = row.replicas.iter().filter_map(|replica| replica.node.as_ref());
            filter.names_workload(snapshot, &key_of(row))
                || nodes.any(|node| filter.names("Node", node))
        });
        named.map(key_of).filter(|key| filter.selects(snapshot, None, Some(key))).collect()
    }

    fn narrow(
        &self,
        snapshot: &Snapshot,
        mut document: PlacementStatus,
        selected: Option<&[WorkloadKey]>,
    ) -> PlacementStatus {
        if let Some(keys) = selected {
            let rows = &mut document.rows;
            rows.components.retain(|row| keys.contains(&key_of(row)));
            rows.nodes.retain(|node| {
                rows.components
                    .iter()
                    .flat_map(|component| &component.replicas)
                    .any(|replica| replica.node.as_ref() == Some(&node.name))
            });
            rows.daemon_sets.clear();
            named::retain_findings(snapshot, &mut document, |object| {
                keys.iter().any(|key| object.is(key))
                    || self.name.is_some() && self.filter().names(&object.kind, &object.name)
            });
        }
        document
    }

    fn filter(&self) -> named::Filter<'_> {
        named::Filter { name: self.name.as_deref(), selector: self.selector.as_ref() }
    }

    fn read_spec(&self) -> ReadSpec<'_> {
        ReadSpec {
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
            failures: Some(&self.failures),
            is_watch: self.view.watch,
            all_namespaces: !self.needs_install(),
            include_control_plane: false,
        }
    }
}

impl ReadOnlyCommand for PlacementArgs {
    type Document = PlacementStatus;

    const NAME: &'static str = "placement";

    const FALLS_BACK: bool = true;

    const SIMULATES_FAILURES: bool = true;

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
        let release = self.view.install.release.as_deref();
        let (reader, mut snapshot) =
            views::read_with_reader(connection, release, &self.read_spec()).await?;
        self.probe_webhooks(&reader, &mut snapshot).await;
        Ok(snapshot)
    }

    async fn probe_webhooks(&self, reader: &ApiReader, snapshot: &mut Snapshot) {
        let allows_dry_runs = self.view.dry_run.dry_run != Some(DryRunMode::None);
        webhooks::probe(reader, snapshot, ProbeScope::All, allows_dry_runs).await;
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(PlacementStatus, Verdict), Failure> {
        let install = installations.single();
        let request = &named::scope(request, self.filter().is_set() && !self.all);
        let all = placement::assess(snapshot, install, request);
        let selected = self.filter().is_set().then(|| self.select(snapshot, &all.components));
        let mut document = self.narrow(snapshot, all, selected.as_deref());
        let is_node = self.name.is_some()
            && snapshot
                .nodes
                .loaded()
                .iter()
                .any(|node| self.filter().names("Node", &node.metadata.name));
        if selected.is_some()
            && !is_node
            && document.components.is_empty()
            && document.findings.verdict() != Verdict::Unknown
        {
            return Err(named::not_found(
                Self::NAME,
                &self.filter().describe("workload"),
                request,
                &[],
            ));
        }
        let failures = self.failures.get_or_simulate(snapshot, self.view.watch, || {
            let scope = ControlPlaneScope::NodesOfWorkloads;
            Failures::simulate(snapshot, install, request, &document, scope)
        });
        let simulated = failures.add_to(&mut document, request);
        let checks = |changed: &Snapshot, install: Option<&Install<'_>>, options: &ViewOptions| {
            self.narrow(changed, placement::assess(changed, install, options), selected.as_deref())
                .findings
                .into_vec()
        };
        document.risks = lasting::advise_on_view(
            &mut document.findings,
            lasting::SimulatedProblems { covers_release: !self.filter().is_set(), ..simulated },
            (snapshot, install),
            request,
            // A watch has not read all that the simulation of a cure needs.
            if self.view.watch { None } else { Some(&checks) },
        );

        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}

fn key_of(row: &ComponentPlacement) -> WorkloadKey {
    WorkloadKey::new(&row.kind, &row.namespace, &row.name)
}
