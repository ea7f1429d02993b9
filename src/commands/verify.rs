//! `verify`: runs a checklist of whether GPUStack's control plane is highly available.

use clap::Args;

use crate::checks::results::ViewOptions;
use crate::checks::{placement, verify};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::flags::DryRunMode;
use crate::commands::common::view_failures::FailureCache;
use crate::commands::reading::webhooks::{self, ProbeScope};
use crate::document::finding::Verdict;
use crate::document::verify::Verification;
use crate::gpustack::install::{self, Installations};
use crate::maintenance::records::leftovers;
use crate::maintenance::view_failures::{ControlPlaneScope, Failures};
use crate::remediation::lasting;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{FailOn, RoutineFlags, ViewFlags, fail_on_except};
use crate::commands::common::pipeline::{
    CommonFlags, ReadOnlyCommand, install_lookup_error, no_install_error,
};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading::views::{self, ReadSpec};

/// Arguments of `verify`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 safe; 1 at-risk or unsafe (see --fail-on); 2 usage; 3 unknown, or \
        the cluster or a file cannot be read.",
    mut_arg("fail_on", |arg| {
        arg.value_parser(fail_on_except(&[FailOn::Blocked]))
            .help("Threshold: at-risk, unsafe, new or never")
    }),
    mut_arg("since", |arg| arg.conflicts_with("watch")),
    mut_arg("metrics_to", |arg| arg.conflicts_with("watch")),
)]
pub struct VerifyArgs {
    /// Look for GPUStack in all namespaces, as without -n
    #[arg(short = 'A', long)]
    pub all_namespaces: bool,

    /// Flags for scheduled checks.
    #[command(flatten)]
    pub routine: RoutineFlags,

    /// Flags shared by the status commands.
    #[command(flatten)]
    pub view: ViewFlags,

    #[arg(skip)]
    failures: FailureCache,
}

impl VerifyArgs {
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
                Kind::HorizontalPodAutoscaler,
                Kind::Lease,
                Kind::Service,
            ],
            ports: true,
            failures: Some(&self.failures),
            is_watch: self.view.watch,
            all_namespaces: false,
            include_control_plane: true,
        }
    }
}

impl ReadOnlyCommand for VerifyArgs {
    type Document = Verification;

    const NAME: &'static str = "verify";

    const SIMULATES_FAILURES: bool = true;

    fn common_flags(&self) -> CommonFlags<'_> {
        CommonFlags {
            fail_on: self.view.fail_on.or(Some(FailOn::AtRisk)),
            metrics_to: self.routine.metrics_to.as_deref(),
            since: self.routine.since.as_deref(),
            ..self.view.common_flags()
        }
    }

    fn permissions(&self) -> Permissions {
        self.read_spec().permissions()
    }

    fn repeat_args(&self) -> Vec<String> {
        Vec::new()
    }

    fn needs_install(&self) -> bool {
        self.view.install.release.is_some()
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let (reader, mut snapshot) = views::read_with_reader(
            connection,
            self.view.install.release.as_deref(),
            &self.read_spec(),
        )
        .await?;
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
    ) -> Result<(Verification, Verdict), Failure> {
        let namespace = request.namespace.as_deref();
        // The generic checks are for clusters without GPUStack. If it is installed in another
        // namespace than `-n`, report that instead.
        let absent_from_namespace =
            namespace.is_some() && matches!(installations, Installations::None);
        if absent_from_namespace
            && !matches!(install::find(snapshot, None, None), Installations::None)
        {
            return Err(no_install_error::<Self>(None, namespace));
        }

        // Without any Deployment, GPUStack's components would be taken for applications.
        if let Installations::Unknown(missing) = installations
            && !missing.reason.is_about_files()
            && snapshot.deployments.loaded().is_empty()
        {
            return Err(install_lookup_error(missing));
        }

        let install = installations.single();
        let scoped = verify::scoped_request(install, request);
        let mut placement = placement::assess(snapshot, install, &scoped);
        let failures = self.failures.get_or_simulate(snapshot, self.view.watch, || {
            Failures::simulate(snapshot, install, request, &placement, ControlPlaneScope::All)
        });
        let simulated = failures.add_to(&mut placement, request);
        let mut document = verify::assess(snapshot, install, request, placement);
        document.findings.extend(leftovers::stopped_maintenances(snapshot, &request.kubectl));
        document.risks = lasting::advise_on_view(
            &mut document.findings,
            lasting::SimulatedProblems { covers_release: true, ..simulated },
            (snapshot, install),
            request,
            // A watch has not read all that the simulation of a cure needs.
            if self.view.watch { None } else { Some(&verify::findings) },
        );

        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}
