//! `node-failure`: predicts what goes down when nodes fail, and for how long.

use std::time::Instant;

use clap::Args;
use serde::Serialize;

use crate::checks::{assessed, failure, listed};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::objects::LabelSelector;
use crate::cluster::progress::Progress;
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::Accepted;
use crate::document::finding::{Finding, Verdict};
use crate::document::node_failure::{NodeFailure, NodeFailures};
use crate::gpustack::install::Found;
use crate::maintenance::each_failure;
use crate::remediation::advice;
use crate::render::page::{Page, Report};
use crate::render::prometheus::Metric;
use crate::simulation::before::Before;
use crate::simulation::model::Effort;

use crate::commands::common::answer::{Given, Question};
use crate::commands::common::drain_flags::selector;
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{
    DowntimeFlags, FailOn, InstallFlags, OutputFlags, RoutineFlags, SourceFlags, WithFlags,
    accepted, fail_on_except,
};
use crate::commands::common::nodes;
use crate::commands::common::rights::Rights;
use crate::commands::reading;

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
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = selector, conflicts_with = "nodes")]
    pub selector: Option<LabelSelector>,

    /// Show one row per node, each as if it failed alone
    #[arg(long, group = "several")]
    pub each: bool,

    /// Show one row per zone, each as if it failed alone
    #[arg(long, group = "several")]
    pub each_zone: bool,

    /// Exit 1 on at-risk, unsafe, new or never
    #[arg(long, value_parser = fail_on_except(&[FailOn::Blocked]), default_value = "at-risk", value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = accepted, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<Accepted>,

    #[command(flatten)]
    pub downtime: DowntimeFlags,

    #[command(flatten)]
    pub routine: RoutineFlags,

    #[command(flatten)]
    pub source: SourceFlags,

    #[command(flatten)]
    pub with: WithFlags,

    #[command(flatten)]
    pub install: InstallFlags,

    #[command(flatten)]
    pub output: OutputFlags,
}

/// The prediction for one failure, or for each of several.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum Prediction {
    One(Box<NodeFailure>),
    Each(Box<NodeFailures>),
}

impl Report for Prediction {
    fn page(&self, wide: bool) -> Page {
        match self {
            Self::One(document) => document.page(wide),
            Self::Each(document) => document.page(wide),
        }
    }

    fn names(&self) -> Vec<String> {
        match self {
            Self::One(document) => document.names(),
            Self::Each(document) => document.names(),
        }
    }

    fn metrics(&self) -> Option<Vec<Metric>> {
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
    fn arguments(&self, nodes: &[String]) -> Vec<String> {
        let mut words = vec![Self::NAME.to_owned()];
        words.extend(nodes.iter().filter(|_| self.names_nodes()).cloned());
        words.extend(self.each.then(|| "--each".to_owned()));
        words.extend(self.each_zone.then(|| "--each-zone".to_owned()));
        let limit = self.downtime.max_downtime;
        words.extend(limit.map(|limit| format!("--max-downtime={}s", limit.as_secs())));
        words
    }

    fn assess_one(
        &self,
        snapshot: &Snapshot,
        nodes: &[String],
        request: &failure::Request<'_>,
    ) -> NodeFailure {
        let mut document = failure::assess(&Before::new(snapshot), nodes, request);
        if self.output.output.shows_ways() {
            advice::tried(&mut document.findings, snapshot, request.install, |changed, install| {
                // A few runs per command keep the advice from taking longer than the prediction.
                let effort = Effort { quick: true, ..Effort::default() };
                let request = failure::Request { install, effort, ..*request };
                failure::assess(&Before::new(changed), nodes, &request).findings
            });
        }
        document
    }
}

impl Question for NodeFailureArgs {
    type Document = Prediction;

    const NAME: &'static str = "node-failure";

    const FORETELLS: bool = true;

    fn given(&self) -> Given<'_> {
        Given {
            source: &self.source,
            with: &self.with.with,
            release: self.install.release.as_deref(),
            output: &self.output,
            accept: &self.accept,
            fail_on: Some(self.fail_on),
            watch: false,
            metrics_to: self.routine.metrics_to.as_deref(),
            since: self.routine.since.as_deref(),
        }
    }

    fn rights(&self) -> Rights {
        reading::whole::rights()
    }

    async fn refuse(&self, _: &ConnectionFlags) -> Result<(), Failure> {
        if self.names_nodes() || self.is_each() {
            return Ok(());
        }
        let hint = "give a NODE, -l SELECTOR, --each for every node, or --each-zone for every zone";
        Err(Failure::usage("no node given", Some(hint.to_owned())))
    }

    async fn read(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        reading::whole::read(connection).await
    }

    fn namespace(&self, _: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
        connection.namespace.clone()
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        found: &Found<'_>,
        options: &assessed::Request,
    ) -> Result<(Prediction, Verdict), Failure> {
        let nodes = nodes::named(&self.nodes, self.selector.as_ref(), snapshot)?;
        let kubectl = options.kubectl.clone().asking(self.arguments(&nodes));
        let request = failure::Request {
            options: &assessed::Request { kubectl, ..options.clone() },
            install: found.one(),
            max_downtime: self.downtime.max_downtime,
            effort: Effort::default(),
        };
        let _working = Progress::new("simulating the failure", Instant::now());
        if !self.is_each() {
            let document = self.assess_one(snapshot, &nodes, &request);
            let verdict = document.verdict;
            return Ok((Prediction::One(Box::new(document)), verdict));
        }
        let domains = match self.each_zone {
            true => each_failure::by_zone(snapshot, &nodes),
            false => each_failure::by_node(nodes.clone()),
        };
        if domains.is_empty() {
            let what = format!("no zone label on {}", listed(&nodes));
            let hint =
                "label the nodes with topology.kubernetes.io/zone, or select a group with -l";
            return Err(Failure::usage(what, Some(hint.to_owned())));
        }
        let document = each_failure::assess(snapshot, &domains, &request);
        let verdict = document.verdict;
        Ok((Prediction::Each(Box::new(document)), verdict))
    }
}
