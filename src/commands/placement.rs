//! `placement`: shows which nodes each workload's replicas run on.

use clap::Args;

use crate::checks::placement;
use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::named;
use crate::commands::common::view_failures::FailureCache;
use crate::document::finding::Verdict;
use crate::document::placement::PlacementStatus;
use crate::gpustack::install::{Install, Installations};
use crate::maintenance::view_failures::{ControlPlaneScope, Failures};
use crate::remediation::lasting;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::ViewFlags;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading::views::{self, ReadSpec};

/// Arguments of `placement`.
#[derive(Args, Clone, Debug)]
pub struct PlacementArgs {
    /// Show only this workload, in any namespace or that of -n
    #[arg(value_name = "NAME")]
    pub name: Option<String>,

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
    fn assess_named(
        &self,
        snapshot: &Snapshot,
        install: Option<&Install<'_>>,
        request: &ViewOptions,
    ) -> PlacementStatus {
        let mut document = placement::assess(snapshot, install, request);
        if let Some(word) = &self.name {
            let rows = &mut document.rows;
            rows.components
                .retain(|component| named::matches(word, &component.kind, &component.name));
            rows.nodes.retain(|node| {
                rows.components
                    .iter()
                    .flat_map(|component| &component.replicas)
                    .any(|replica| replica.node.as_ref() == Some(&node.name))
            });
            rows.daemon_sets.clear();
            named::retain_findings(snapshot, &mut document, |object| {
                named::matches(word, &object.kind, &object.name)
            });
        }
        document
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
    ) -> Result<(PlacementStatus, Verdict), Failure> {
        let install = installations.single();
        let request = &named::scope(request, self.name.is_some() && !self.all);
        let mut document = self.assess_named(snapshot, install, request);
        if let Some(word) = &self.name
            && document.components.is_empty()
            && document.findings.verdict() != Verdict::Unknown
        {
            return Err(named::not_found(Self::NAME, &format!("workload {word}"), request, &[]));
        }
        let failures = self.failures.get_or_simulate(snapshot, || {
            let scope = ControlPlaneScope::NodesOfWorkloads;
            Failures::simulate(snapshot, install, request, &document, scope)
        });
        let simulated = failures.add_to(&mut document, request);
        let checks = |changed: &Snapshot, install: Option<&Install<'_>>, options: &ViewOptions| {
            self.assess_named(changed, install, options).findings.into_vec()
        };
        document.risks = lasting::advise_on_view(
            &mut document.findings,
            lasting::SimulatedProblems { covers_release: self.name.is_none(), ..simulated },
            (snapshot, install),
            request,
            // A watch has not read all that the simulation of a cure needs.
            if self.view.watch { None } else { Some(&checks) },
        );

        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}
