//! `audit`: says how resilient a cluster is, and what to fix first.

mod chart_search;
mod values_to;

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;

use crate::checks::results::ViewOptions;
use crate::checks::workload_ref;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::flags::DryRunMode;
use crate::commands::reading::webhooks::{self, ProbeScope};
use crate::document::accepted::AcceptRule;
use crate::document::audit::Audit;
use crate::document::finding::Finding;
use crate::document::finding::Verdict;
use crate::gpustack::install::Installations;
use crate::maintenance::audit::{self, AuditScope};
use crate::remediation::lasting::events::Evaluator;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{
    self, DowntimeFlags, DryRunFlag, FailOn, InstallFlags, OutputFlags, SourceFlags, WithFlags,
};
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::common::{nodes, with};
use crate::commands::reading::all_kinds;
use crate::commands::rollout_preflight::resolve_workloads;

/// Arguments of `audit`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 safe; 1 at-risk or unsafe (see --fail-on); 2 usage; 3 unknown, or \
        the cluster or a file cannot be read."
)]
pub struct AuditArgs {
    /// Workloads to report on; all by default
    ///
    /// With -n, only the workloads of that namespace are reported.
    #[arg(value_name = "KIND/NAME")]
    pub workloads: Vec<String>,

    /// Report on all namespaces, even with -n
    #[arg(short = 'A', long)]
    pub all_namespaces: bool,

    /// Write a values file for each Helm release
    ///
    /// Each is DIR/NAMESPACE.RELEASE.yaml, and keeps what it has. With --with 'helm upgrade …', that
    /// chart is searched for its keys.
    #[arg(long, value_name = "DIR", value_hint = clap::ValueHint::DirPath)]
    pub values_to: Option<PathBuf>,

    /// Threshold: at-risk, unsafe, blocked, new, never
    #[arg(long, value_parser = flags::fail_on_except(&[]), default_value = "at-risk", value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas. by-design is the outage of GPUStack's worker in its own rollout.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = flags::parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// The outages that are tolerated.
    #[command(flatten)]
    pub downtime: DowntimeFlags,

    /// The comparison with an earlier result, and the target of the metrics.
    #[command(flatten)]
    pub routine: flags::RoutineFlags,

    /// Where the objects come from.
    #[command(flatten)]
    pub source: SourceFlags,

    /// The changes that are assumed.
    #[command(flatten)]
    pub with: WithFlags,

    /// Whether the API server is asked about the changes.
    #[command(flatten)]
    pub dry_run: DryRunFlag,

    /// The GPUStack installation.
    #[command(flatten)]
    pub install: InstallFlags,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

impl ReadOnlyCommand for AuditArgs {
    type Document = Audit;

    const NAME: &'static str = "audit";
    const PREDICTS_DRAIN: bool = true;

    fn common_flags(&self) -> CommonFlags<'_> {
        CommonFlags {
            source: &self.source,
            with: &self.with.with,
            dry_run: self.dry_run.dry_run,
            release: self.install.release.as_deref(),
            output: &self.output,
            accept: &self.accept,
            fail_on: Some(self.fail_on),
            watch: false,
            since: self.routine.since.as_deref(),
            metrics_to: self.routine.metrics_to.as_deref(),
        }
    }

    fn is_blocked(document: &Audit) -> bool {
        document.is_blocked
    }

    fn max_downtime(&self) -> Option<Duration> {
        self.downtime.max_downtime
    }

    /// In any large cluster, some pods are starting, and applications break without a change that a
    /// gate could have stopped. But whatever a proposed change breaks is new.
    fn never_new(audit: &Audit, has_change: bool) -> Vec<&Finding> {
        let is_exempt =
            |finding: &&Finding| finding.remedy.is_wait || finding.is_isolated() && !has_change;
        audit.findings.iter().filter(is_exempt).collect()
    }

    fn permissions(&self) -> Permissions {
        all_kinds::permissions()
    }

    fn repeat_args(&self) -> Vec<String> {
        self.workloads.iter().cloned().chain(self.downtime.to_arg()).collect()
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let (reader, mut snapshot) = all_kinds::read_and_keep_reader(connection).await?;
        self.probe_webhooks(&reader, &mut snapshot).await;
        Ok(snapshot)
    }

    async fn probe_webhooks(&self, reader: &ApiReader, snapshot: &mut Snapshot) {
        let allows_dry_runs = self.dry_run.dry_run != Some(DryRunMode::None);
        webhooks::probe(reader, snapshot, ProbeScope::All, allows_dry_runs).await;
    }

    fn values_directory(&self) -> Option<&Path> {
        self.values_to.as_deref()
    }

    async fn write_files(
        &self,
        document: &mut Audit,
        connection: &ConnectionFlags,
        options: &ViewOptions,
    ) -> Result<(), Failure> {
        match &self.values_to {
            Some(directory) => {
                values_to::write(self, directory, document, connection, options).await
            }
            None => Ok(()),
        }
    }

    /// `-n` selects the workloads to report on, so GPUStack may be in any namespace.
    fn namespace(&self, _: &Snapshot, _: &ConnectionFlags) -> Option<String> {
        None
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        options: &ViewOptions,
    ) -> Result<(Audit, Verdict), Failure> {
        let namespace = if self.all_namespaces { None } else { options.namespace.clone() };
        let connection =
            ConnectionFlags { namespace: namespace.clone(), ..ConnectionFlags::default() };
        let invocation = with::invocation(snapshot, &connection).with_default_command_namespace();
        let (mut workloads, mut built_in) = (Vec::new(), Vec::new());
        for word in &self.workloads {
            let found = audit::find_other_workloads(snapshot, word, namespace.as_deref());
            built_in.extend(found.is_empty().then(|| word.clone()));
            workloads.extend(found);
        }
        let named =
            resolve_workloads(snapshot, &built_in, invocation.namespace(), namespace.is_none())?;
        workloads.extend(named.iter().map(workload_ref));
        let lists_values = self.values_to.is_some();
        let skips_fixes = !options.shows_advice() && !lists_values;
        let scope = AuditScope { namespace, workloads, skips_fixes, lists_values };
        let evaluator = Evaluator::new(options, installations.single(), self.downtime.max_downtime);
        let document =
            audit::assess(&evaluator, snapshot, &nodes::resolve(&[], None, snapshot)?, &scope);
        if let Some(namespace) = scope.namespace.filter(|_| {
            document.workloads.is_empty() && document.findings.verdict() == Verdict::Safe
        }) {
            let hint = "name another with -n, or omit -n for the whole cluster".to_owned();
            return Err(Failure::usage(
                format!("namespace {namespace} has no workload"),
                Some(hint),
            ));
        }
        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}
