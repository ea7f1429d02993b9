//! `node-failure`: predicts what goes down when nodes fail, and for how long.

use std::time::Instant;

use clap::Args;
use serde::Serialize;

use crate::checks::{failure, join_names, results};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::objects::LabelSelector;
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::AcceptRule;
use crate::document::finding::{Finding, Verdict};
use crate::document::header::Header;
use crate::document::node_failure::{NodeFailure, NodeFailures};
use crate::fixes::FixContext;
use crate::gpustack::install::Installations;
use crate::maintenance::each_failure;
use crate::render::options::PageOptions;
use crate::render::page::{Page, Report};
use crate::render::prometheus::Gauge;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::model::Effort;

use crate::commands::common::drain_flags::parse_selector;
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{
    DowntimeFlags, DryRunFlag, FailOn, InstallFlags, OutputFlags, RoutineFlags, SourceFlags,
    WithFlags, fail_on_except, parse_accept,
};
use crate::commands::common::nodes;
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::reading;
use crate::remediation::lasting::events::{Evaluator, Event};
use crate::remediation::lasting::{self};
use std::time::Duration;

/// Arguments of `node-failure`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 safe; 1 at-risk or unsafe (see --fail-on); 2 usage, unknown node, \
        selector that matches none; 3 unknown, or the cluster or a file cannot be read."
)]
#[command(mut_arg("since", |arg| arg.requires("several")), mut_arg("metrics_to", |arg| arg.requires("several")))]
pub struct NodeFailureArgs {
    /// Nodes that fail at the same moment
    #[arg(value_name = "NODE")]
    pub nodes: Vec<String>,

    /// Select the nodes with these labels
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = parse_selector, conflicts_with = "nodes")]
    pub selector: Option<LabelSelector>,

    /// Show one row per node, each as if it failed alone
    #[arg(long, group = "several")]
    pub each: bool,

    /// Show one row per zone, each as if it failed alone
    #[arg(long, group = "several")]
    pub each_zone: bool,

    /// Threshold: at-risk, unsafe, new or never
    #[arg(long, value_parser = fail_on_except(&[FailOn::Blocked]), default_value = "at-risk", value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    #[command(flatten)]
    pub downtime: DowntimeFlags,

    #[command(flatten)]
    pub routine: RoutineFlags,

    #[command(flatten)]
    pub source: SourceFlags,

    #[command(flatten)]
    pub with: WithFlags,

    /// Whether the API server is asked about the changes.
    #[command(flatten)]
    pub dry_run: DryRunFlag,

    #[command(flatten)]
    pub install: InstallFlags,

    #[command(flatten)]
    pub output: OutputFlags,
}

/// The prediction for one failure, or for each of several.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum FailureOutput {
    One(Box<NodeFailure>),
    Each(Box<NodeFailures>),
}

impl Report for FailureOutput {
    fn page(&self, options: &PageOptions) -> Page {
        match self {
            Self::One(document) => document.page(options),
            Self::Each(document) => document.page(options),
        }
    }

    fn names(&self) -> Vec<String> {
        match self {
            Self::One(document) => document.names(),
            Self::Each(document) => document.names(),
        }
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        match self {
            Self::One(document) => document.metrics(),
            Self::Each(document) => document.metrics(),
        }
    }

    fn findings(&self) -> Option<&[Finding]> {
        match self {
            Self::One(document) => document.findings(),
            Self::Each(document) => document.findings(),
        }
    }
}

impl NodeFailureArgs {
    fn is_each(&self) -> bool {
        self.each || self.each_zone
    }

    fn names_nodes(&self) -> bool {
        !self.nodes.is_empty() || self.selector.is_some()
    }

    /// Returns the arguments that repeat this invocation, without the source flags.
    fn invocation_args(&self, nodes: &[String]) -> Vec<String> {
        let mut words = vec![Self::NAME.to_owned()];
        words.extend(nodes.iter().filter(|_| self.names_nodes()).cloned());
        words.extend(self.each.then(|| "--each".to_owned()));
        words.extend(self.each_zone.then(|| "--each-zone".to_owned()));
        words.extend(self.downtime.to_arg());
        words
    }

    fn assess_one(
        &self,
        snapshot: &Snapshot,
        nodes: &[String],
        request: &failure::FailureOptions<'_>,
    ) -> Result<NodeFailure, Failure> {
        let mut document = failure::assess(&Baseline::new(snapshot), nodes, request);
        if request.options.shows_advice() {
            let evaluator = Evaluator::new(request.options, request.install, request.max_downtime);
            let event = Event::Failure(document.nodes.clone());
            document.risks =
                lasting::advise_on_event(&evaluator, snapshot, event, &mut document.findings);
        }
        Ok(document)
    }
}

impl ReadOnlyCommand for NodeFailureArgs {
    type Document = FailureOutput;

    const NAME: &'static str = "node-failure";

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
            metrics_to: self.routine.metrics_to.as_deref(),
            since: self.routine.since.as_deref(),
        }
    }

    fn max_downtime(&self) -> Option<Duration> {
        self.downtime.max_downtime
    }

    fn prediction_header(output: &mut FailureOutput) -> Option<&mut Header> {
        Some(match output {
            FailureOutput::One(document) => &mut document.header,
            FailureOutput::Each(document) => &mut document.header,
        })
    }

    fn event_nodes(output: &FailureOutput) -> Vec<String> {
        match output {
            FailureOutput::One(document) => document.nodes.clone(),
            FailureOutput::Each(_) => Vec::new(),
        }
    }

    fn permissions(&self) -> Permissions {
        reading::all_kinds::permissions()
    }

    async fn validate(&self, _: &ConnectionFlags) -> Result<(), Failure> {
        if self.names_nodes() || self.is_each() {
            return Ok(());
        }
        let hint = "give a NODE, -l SELECTOR, --each for every node, or --each-zone for every zone";
        Err(Failure::usage("no node given", Some(hint.to_owned())))
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        reading::all_kinds::read(connection).await
    }

    fn namespace(&self, _: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
        connection.namespace.clone()
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        options: &results::ViewOptions,
    ) -> Result<(FailureOutput, Verdict), Failure> {
        let nodes = nodes::resolve(&self.nodes, self.selector.as_ref(), snapshot)?;
        let kubectl = options.kubectl.clone().with_invocation(self.invocation_args(&nodes));
        let request = failure::FailureOptions {
            options: &results::ViewOptions { kubectl, ..options.clone() },
            install: installations.single(),
            max_downtime: self.downtime.max_downtime,
            effort: Effort::default(),
        };
        let _progress = ProgressLine::new("simulating the failure", Instant::now());
        if !self.is_each() {
            let document = self.assess_one(snapshot, &nodes, &request)?;
            let verdict = document.findings.verdict();
            return Ok((FailureOutput::One(Box::new(document)), verdict));
        }
        let domains = match self.each_zone {
            true => each_failure::failure_domain_per_zone(snapshot, &nodes),
            false => each_failure::failure_domain_per_node(nodes.clone()),
        };
        if domains.is_empty() {
            let message = format!("no zone label on {}", join_names(&nodes));
            let hint =
                "label the nodes with topology.kubernetes.io/zone, or select a group with -l";
            return Err(Failure::usage(message, Some(hint.to_owned())));
        }
        let mut document = each_failure::assess(snapshot, &domains, &request);
        if request.options.shows_advice() {
            document.risks = each_failure::risks(
                FixContext::new(snapshot, request.install),
                &document,
                &request.options.kubectl,
            );
        }
        let verdict = document.verdict;
        Ok((FailureOutput::Each(Box::new(document)), verdict))
    }
}
