//! `drain-plan`: plans the order in which to drain nodes, and which can be drained together.

use std::time::Instant;

use clap::Args;
use serde::Serialize;

use crate::catalog::drainers::Drainer;
use crate::checks::drain::preflight::DrainRequest;
use crate::checks::results;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::LabelSelector;
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::Snapshot;
use crate::commands::reading::webhooks::{self, ProbeScope};
use crate::document::accepted::AcceptRule;
use crate::document::drain_plan::DrainPlan;
use crate::document::drained_by::DrainedBy;
use crate::document::drainer_run::DrainerRun;
use crate::document::finding::{Finding, Verdict};
use crate::document::header::Header;
use crate::fixes::FixContext;
use crate::gpustack::install::Installations;
use crate::maintenance::drain_plan;
use crate::maintenance::drainer_run::{self, RunOptions};
use crate::remediation::{self, proposed};
use crate::render::options::PageOptions;
use crate::render::page::{Page, Report};

use crate::commands::common::drain_flags::{KubectlDrainFlags, parse_selector};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{
    DowntimeFlags, FailOn, InstallFlags, OutputFlags, SourceFlags, WithFlags, drain_fail_on_parser,
    parse_accept,
};
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::common::{drainer_flag, nodes};
use crate::commands::reading::all_kinds;
use std::time::Duration;

/// Arguments of `drain-plan`.
#[derive(Args, Clone, Debug)]
#[command(after_help = "`drain --exec` carries out the plan. -o sh writes it as a script, and \
        -o markdown as a checklist.\n\nExit codes: 0 safe; 1 at-risk or unsafe, or a node that does not drain; 2 \
        usage; 3 unknown, or the cluster or a file cannot be read.")]
pub struct DrainPlanArgs {
    /// Nodes to drain; without names or -l all of them
    #[arg(value_name = "NODE", conflicts_with = "selector")]
    pub nodes: Vec<String>,

    /// Drain the nodes with these labels
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = parse_selector)]
    pub selector: Option<LabelSelector>,

    /// Drain up to this many together (default 1, or as --by does)
    #[arg(long, value_parser = clap::builder::RangedU64ValueParser::<usize>::new().range(1..), value_name = "N")]
    pub max_unavailable: Option<usize>,

    /// Predict another drainer: eks, gke, karpenter, …
    #[arg(long, value_parser = drainer_flag::drainer_parser(), ignore_case = true, hide_possible_values = true, value_name = "NAME")]
    pub by: Option<&'static Drainer>,

    /// kubectl drain's flags.
    #[command(flatten)]
    pub drain: KubectlDrainFlags,

    /// Threshold: at-risk, unsafe, blocked or never
    #[arg(long, value_parser = drain_fail_on_parser(), default_value = "at-risk", value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// The longest tolerated outage.
    #[command(flatten)]
    pub downtime: DowntimeFlags,

    /// Where the objects come from.
    #[command(flatten)]
    pub source: SourceFlags,

    /// The changes that `--with` assumes.
    #[command(flatten)]
    pub with: WithFlags,

    /// Which install.
    #[command(flatten)]
    pub install: InstallFlags,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// The result of `drain-plan`: a plan for kubectl, or a prediction for another drainer.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum DrainPlanOutput {
    /// The order of drains with kubectl.
    Plan(Box<DrainPlan>),
    /// The prediction for the drainer that `--by` names.
    Run(Box<DrainerRun>),
}

impl Report for DrainPlanOutput {
    fn page(&self, options: &PageOptions) -> Page {
        match self {
            Self::Plan(document) => document.page(options),
            Self::Run(document) => document.page(options),
        }
    }

    fn names(&self) -> Vec<String> {
        match self {
            Self::Plan(document) => document.names(),
            Self::Run(document) => document.names(),
        }
    }

    fn script(&self) -> Option<String> {
        match self {
            Self::Plan(document) => document.script(),
            Self::Run(document) => document.script(),
        }
    }

    fn findings(&self) -> Option<&[Finding]> {
        match self {
            Self::Plan(document) => document.findings(),
            Self::Run(document) => document.findings(),
        }
    }
}

impl DrainPlanArgs {
    /// Returns the arguments that repeat this invocation, without the source flags.
    fn invocation_args(&self, nodes: &[String]) -> Vec<String> {
        let mut words = vec![Self::NAME.to_owned()];
        if !self.nodes.is_empty() || self.selector.is_some() {
            words.extend(nodes.iter().cloned());
        }
        words.extend(self.max_unavailable.map(|count| format!("--max-unavailable={count}")));
        words.extend(self.by.map(|drainer| format!("--by={}", drainer.name)));
        words.extend(self.downtime.to_arg());
        words.extend(self.drain.to_args());
        words
    }
}

impl ReadOnlyCommand for DrainPlanArgs {
    type Document = DrainPlanOutput;

    const NAME: &'static str = "drain-plan";

    const PREDICTS_DRAIN: bool = true;

    fn common_flags(&self) -> CommonFlags<'_> {
        CommonFlags {
            source: &self.source,
            with: &self.with.with,
            dry_run: self.drain.dry_run_mode(),
            release: self.install.release.as_deref(),
            output: &self.output,
            accept: &self.accept,
            fail_on: Some(self.fail_on),
            watch: false,
            since: None,
            metrics_to: None,
        }
    }

    fn is_blocked(document: &DrainPlanOutput) -> bool {
        match document {
            DrainPlanOutput::Plan(plan) => {
                !plan.blocked.is_empty() || plan.steps.iter().any(|step| step.may_block)
            }
            DrainPlanOutput::Run(run) => run.drain.outcome.may_block(run.drain.certainty),
        }
    }

    fn max_downtime(&self) -> Option<Duration> {
        self.downtime.max_downtime
    }

    fn prediction_header(output: &mut DrainPlanOutput) -> Option<&mut Header> {
        Some(match output {
            DrainPlanOutput::Plan(document) => &mut document.header,
            DrainPlanOutput::Run(document) => &mut document.header,
        })
    }

    fn permissions(&self) -> Permissions {
        all_kinds::permissions()
    }

    fn repeat_args(&self) -> Vec<String> {
        self.nodes.clone()
    }

    async fn validate(&self, _connection: &ConnectionFlags) -> Result<(), Failure> {
        self.drain.to_drain_flags().map(|_| ())
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let (reader, mut snapshot) = all_kinds::read_and_keep_reader(connection).await?;
        self.probe_webhooks(&reader, &mut snapshot).await;
        Ok(snapshot)
    }

    async fn probe_webhooks(&self, reader: &ApiReader, snapshot: &mut Snapshot) {
        let allows_dry_runs = self.drain.allows_dry_runs();
        webhooks::probe(reader, snapshot, ProbeScope::All, allows_dry_runs).await;
    }

    fn namespace(&self, _: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
        connection.namespace.clone()
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        options: &results::ViewOptions,
    ) -> Result<(DrainPlanOutput, Verdict), Failure> {
        let nodes = nodes::resolve(&self.nodes, self.selector.as_ref(), snapshot)?;
        let kubectl = options.kubectl.clone().with_invocation(self.invocation_args(&nodes));
        let request = DrainRequest {
            nodes,
            flags: self.drain.to_drain_flags()?,
            flag_args: self.drain.to_args(),
            one_by_one: true,
            later_nodes: Vec::new(),
            drained_by: DrainedBy::KUBECTL,
            accept: AcceptRule::for_reboots(&options.accept),
            max_downtime: self.downtime.max_downtime,
            kubectl,
            release: self.install.release.clone(),
            namespace: options.namespace.clone(),
        };
        let _progress = ProgressLine::new("planning the drains", Instant::now());
        let context = FixContext::new(snapshot, installations.single());
        if let Some(drainer) = drainer_flag::unless_kubectl(self.by) {
            let run_options = RunOptions {
                drainer,
                request: &request,
                concurrency: self.max_unavailable,
                skip_plan_search: false,
            };
            let mut document = drainer_run::assess(snapshot, installations, &run_options);
            proposed::advise_on_run(context, &mut document, &request.kubectl);
            let verdict = document.findings.verdict();
            return Ok((DrainPlanOutput::Run(Box::new(document)), verdict));
        }

        let max_unavailable = self.max_unavailable.unwrap_or(1);
        let mut document = drain_plan::assess(snapshot, &request, max_unavailable, false);
        if options.shows_advice() {
            remediation::attach_to_drain_plan(&mut document, snapshot, installations, &request);
            proposed::advise_on_plan(context, &mut document, &request.kubectl);
        }
        document.other_drainers =
            drainer_flag::predict_other_drainers(snapshot, installations, &request, self.by);
        let verdict = document.verdict;
        Ok((DrainPlanOutput::Plan(Box::new(document)), verdict))
    }
}
