//! `drain-preflight`: predicts what `kubectl drain` would do to the given nodes.

use std::time::{Duration, Instant};

use clap::Args;
use serde::Serialize;
use tokio::time::timeout;

use crate::catalog::drainers::Drainer;
use crate::checks::drain::preflight::{self, DrainRequest};
use crate::checks::results;
use crate::checks::standing::facts::zone;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::LabelSelector;
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::reading::webhooks::{self, ProbeScope};
use crate::document::accepted::AcceptRule;
use crate::document::drained_by::DrainedBy;
use crate::document::drainer_run::DrainerRun;
use crate::document::each::PerNodePreflights;
use crate::document::finding::{Finding, Verdict};
use crate::document::header::Header;
use crate::document::preflight::DrainPreflight;
use crate::fixes::FixContext;
use crate::gpustack::install::Installations;
use crate::maintenance::drainer_run::{self, RunOptions};
use crate::maintenance::each;
use crate::remediation;
use crate::remediation::proposed;
use crate::render::by_namespace;
use crate::render::options::PageOptions;
use crate::render::page::{Page, Report};
use crate::render::prometheus::Gauge;

use crate::commands::common::drain_flags::{KubectlDrainFlags, parse_selector};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{
    DowntimeFlags, FailOn, InstallFlags, OutputFlags, RoutineFlags, SourceFlags, WithFlags,
    parse_accept,
};
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand};
use crate::commands::common::rbac::Permissions;
use crate::commands::common::{drainer_flag, nodes, older_kubectl};
use crate::commands::reading;

/// Timeout for listing node names for the "no node given" hint.
const NODE_LIST_TIMEOUT: Duration = Duration::from_secs(5);

/// Arguments of `drain-preflight`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 safe; 1 at-risk or unsafe (see --fail-on); 2 usage, unknown node, \
        selector that matches none; 3 unknown, or the cluster or a file cannot be read."
)]
#[command(mut_arg("since", |arg| arg.requires("each")), mut_arg("metrics_to", |arg| arg.requires("each")))]
pub struct DrainPreflightArgs {
    /// Nodes to drain, together as kubectl drain does it
    #[arg(value_name = "NODE")]
    pub nodes: Vec<String>,

    /// Select the nodes with these labels
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = parse_selector)]
    pub selector: Option<LabelSelector>,

    /// Drain and uncordon one node after the other
    #[arg(long)]
    pub one_by_one: bool,

    /// Show one row per node, each as if drained alone
    #[arg(long, alias = "all", conflicts_with = "one_by_one")]
    pub each: bool,

    /// Predict another drainer: eks, gke, karpenter, …
    #[arg(long, value_parser = drainer_flag::drainer_parser(), ignore_case = true, hide_possible_values = true, value_name = "NAME")]
    pub by: Option<&'static Drainer>,

    /// Show what goes down in each namespace
    #[arg(long, conflicts_with = "each")]
    pub by_namespace: bool,

    /// kubectl drain's flags.
    #[command(flatten)]
    pub drain: KubectlDrainFlags,

    /// Threshold: at-risk, unsafe, blocked, new, never
    ///
    /// With `blocked`, only a drain that hangs, fails or is refused exits 1, even if that is only
    /// possible. With `unsafe`, a drain that may hang exits 0.
    #[arg(long, value_enum, default_value_t = FailOn::AtRisk, value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// The longest tolerated outage.
    #[command(flatten)]
    pub downtime: DowntimeFlags,

    /// What is done each day, with --each.
    #[command(flatten)]
    pub routine: RoutineFlags,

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

/// The result of `drain-preflight`, whose form depends on the flags.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum PreflightOutput {
    /// One drain.
    Drain(Box<DrainPreflight>),
    /// `--by-namespace`.
    Namespaces(Box<DrainPreflight>),
    /// `--each`.
    Each(Box<PerNodePreflights>),
    /// `--by`.
    Run(Box<DrainerRun>),
}

impl Report for PreflightOutput {
    fn page(&self, options: &PageOptions) -> Page {
        match self {
            Self::Drain(document) => document.page(options),
            Self::Namespaces(document) => by_namespace::page(document, options),
            Self::Each(document) => document.page(options),
            Self::Run(document) => document.page(options),
        }
    }

    fn names(&self) -> Vec<String> {
        match self {
            Self::Drain(document) | Self::Namespaces(document) => document.names(),
            Self::Each(document) => document.names(),
            Self::Run(document) => document.names(),
        }
    }

    fn script(&self) -> Option<String> {
        match self {
            Self::Drain(document) | Self::Namespaces(document) => document.script(),
            Self::Each(document) => document.script(),
            Self::Run(document) => document.script(),
        }
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        match self {
            Self::Drain(document) | Self::Namespaces(document) => document.metrics(),
            Self::Each(document) => document.metrics(),
            Self::Run(document) => document.metrics(),
        }
    }

    fn findings(&self) -> Option<&[Finding]> {
        match self {
            Self::Drain(document) | Self::Namespaces(document) => document.findings(),
            Self::Each(document) => document.findings(),
            Self::Run(document) => document.findings(),
        }
    }
}

impl DrainPreflightArgs {
    fn selected_nodes(&self, snapshot: &Snapshot) -> Result<Vec<String>, Failure> {
        nodes::resolve(&self.nodes, self.selector.as_ref(), snapshot)
    }

    /// Returns the arguments that repeat this invocation, without the source flags.
    fn invocation_args(&self, nodes: &[String]) -> Vec<String> {
        let mut words = vec![Self::NAME.to_owned()];
        if !self.nodes.is_empty() || self.selector.is_some() {
            words.extend(nodes.iter().cloned());
        }
        words.extend(self.each.then(|| "--each".to_owned()));
        words.extend(self.one_by_one.then(|| "--one-by-one".to_owned()));
        words.extend(self.by.map(|drainer| format!("--by={}", drainer.name)));
        words.extend(self.downtime.to_arg());
        words.extend(self.drain.to_args());
        words.extend(self.drain.is_server_dry_run().then(|| "--dry-run=server".to_owned()));
        words
    }

    /// Builds the "no node given" error, listing the available nodes if they can be read quickly.
    async fn no_node_error(&self, connection: &ConnectionFlags) -> Failure {
        let snapshot = if self.source.filename.is_empty() {
            let nodes = [(Kind::Node, Scope::Cluster)];
            let read =
                timeout(NODE_LIST_TIMEOUT, reading::connect_and_read(connection, &nodes)).await;
            read.ok().and_then(Result::ok).map(|(_, snapshot)| snapshot)
        } else {
            reading::from_files(&self.source).ok()
        };
        let nodes = snapshot.iter().flat_map(|snapshot| snapshot.nodes.loaded());
        let names: Vec<String> = nodes.map(|node| node.metadata.name.clone()).collect();
        let hint = "give a NODE, -l SELECTOR, or --each for a row of every node";
        let hint = match names.is_empty() {
            true => hint.to_owned(),
            false => format!("{hint}; there are: {}", crate::checks::join_names(&names)),
        };
        Failure::usage("no node given", Some(hint))
    }
}

impl ReadOnlyCommand for DrainPreflightArgs {
    type Document = PreflightOutput;

    const NAME: &'static str = "drain-preflight";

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
            metrics_to: self.routine.metrics_to.as_deref(),
            since: self.routine.since.as_deref(),
        }
    }

    fn is_blocked(document: &PreflightOutput) -> bool {
        match document {
            PreflightOutput::Drain(drain) | PreflightOutput::Namespaces(drain) => {
                drain.drain.outcome.may_block(drain.drain.certainty)
            }
            PreflightOutput::Each(each) => {
                each.nodes.iter().any(|node| node.outcome.may_block(node.certainty))
            }
            PreflightOutput::Run(run) => run.drain.outcome.may_block(run.drain.certainty),
        }
    }

    fn max_downtime(&self) -> Option<Duration> {
        self.downtime.max_downtime
    }

    fn event_nodes(output: &PreflightOutput) -> Vec<String> {
        match output {
            PreflightOutput::Drain(document) => document.nodes.clone(),
            _ => Vec::new(),
        }
    }

    fn prediction_header(output: &mut PreflightOutput) -> Option<&mut Header> {
        Some(match output {
            PreflightOutput::Drain(document) | PreflightOutput::Namespaces(document) => {
                &mut document.header
            }
            PreflightOutput::Each(document) => &mut document.header,
            PreflightOutput::Run(document) => &mut document.header,
        })
    }

    fn permissions(&self) -> Permissions {
        let dry_runs = match self.drain.to_drain_flags() {
            Ok(flags) if self.drain.is_server_dry_run() => reading::admission::permissions(&flags),
            _ => &[],
        };
        Permissions { dry_runs, ..reading::drain::permissions() }
    }

    async fn validate(&self, connection: &ConnectionFlags) -> Result<(), Failure> {
        self.drain.to_drain_flags()?;
        if self.drain.is_server_dry_run() && !self.source.filename.is_empty() {
            crate::tell!("note: files have no API server to ask: --dry-run=server changes nothing");
        }
        if self.nodes.is_empty() && self.selector.is_none() && !self.each {
            return Err(self.no_node_error(connection).await);
        }
        if !self.nodes.is_empty() && self.selector.is_some() {
            return Err(Failure::usage(
                "names cannot be given with -l, as for kubectl drain",
                Some("leave out the names or -l".to_owned()),
            ));
        }
        Ok(())
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let mut flags = self.drain.to_drain_flags()?;
        // Other drainers evict pods without a controller, so their PDBs and volumes matter.
        flags.force |= drainer_flag::unless_kubectl(self.by).is_some();
        let query = reading::drain::DrainQuery {
            names: &nodes::strip_kind_prefixes(&self.nodes),
            each: self.each,
            flags: &flags,
            probes_webhooks: self.drain.allows_dry_runs(),
        };
        let choose = |snapshot: &Snapshot| self.selected_nodes(snapshot);
        let (reader, mut snapshot, nodes) =
            reading::drain::read_with_reader(connection, &query, choose).await?;
        self.probe_webhooks(&reader, &mut snapshot).await;
        if self.drain.is_server_dry_run() {
            reading::admission::dry_run_drain(&reader, &mut snapshot, &nodes, &flags).await;
        }
        Ok(snapshot)
    }

    async fn probe_webhooks(&self, reader: &ApiReader, snapshot: &mut Snapshot) {
        // The assessment reports these errors.
        if let (Ok(nodes), Ok(flags)) =
            (&self.selected_nodes(snapshot), &self.drain.to_drain_flags())
        {
            webhooks::probe(
                reader,
                snapshot,
                ProbeScope::Drain { nodes, flags },
                self.drain.allows_dry_runs(),
            )
            .await;
            // A dry run of the whole drain asks them anyway, and `--each` would ask for every pod.
            if self.drain.dry_run.is_none() && !flags.disable_eviction && !self.each {
                reading::admission::ask_eviction_webhooks(reader, snapshot, nodes, flags).await;
            }
        }
    }

    fn namespace(&self, _: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
        connection.namespace.clone()
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        options: &results::ViewOptions,
    ) -> Result<(PreflightOutput, Verdict), Failure> {
        let nodes = self.selected_nodes(snapshot)?;
        older_kubectl::warn_about_daemon_sets(snapshot, &nodes, self.drain.force);
        let request = DrainRequest {
            flags: self.drain.to_drain_flags()?,
            flag_args: self.drain.to_args(),
            one_by_one: self.one_by_one,
            later_nodes: Vec::new(),
            drained_by: DrainedBy::KUBECTL,
            accept: options.accept.clone(),
            max_downtime: self.downtime.max_downtime,
            kubectl: options.kubectl.clone().with_invocation(self.invocation_args(&nodes)),
            release: self.install.release.clone(),
            namespace: options.namespace.clone(),
            nodes,
        };
        let _progress = ProgressLine::new("simulating the drain", Instant::now());
        let other_drainer = drainer_flag::unless_kubectl(self.by);
        let run_options = other_drainer.map(|drainer| RunOptions {
            drainer,
            request: &request,
            concurrency: None,
            skip_plan_search: false,
        });
        let context = FixContext::new(snapshot, installations.single());
        Ok(if let Some(run_options) = run_options.filter(|_| !self.each) {
            let mut document = drainer_run::assess(snapshot, installations, &run_options);
            proposed::advise_on_run(context, &mut document, &request.kubectl);
            let verdict = document.findings.verdict();
            (PreflightOutput::Run(Box::new(document)), verdict)
        } else if self.each {
            let mut document = match &run_options {
                Some(run_options) => {
                    drainer_run::assess_each_node(snapshot, installations, run_options)
                }
                None => PerNodePreflights {
                    other_drainers: drainer_flag::predict_other_drainers(
                        snapshot,
                        installations,
                        &request,
                        self.by,
                    ),
                    ..each::assess(snapshot, installations, &request)
                },
            };
            if options.shows_advice() {
                document.risks =
                    proposed::advise_on_drains(context, &mut document.findings, &request.kubectl);
            }
            for row in &mut document.nodes {
                row.zone = snapshot.nodes.find("", &row.node).and_then(zone).map(str::to_owned);
            }
            let verdict = document.verdict;
            (PreflightOutput::Each(Box::new(document)), verdict)
        } else {
            let mut document = preflight::assess(snapshot, installations, &request);
            if options.shows_advice() {
                remediation::attach_plans(
                    &mut document,
                    snapshot,
                    installations,
                    &request,
                    remediation::Purpose::Review,
                );
            }
            document.other_drainers =
                drainer_flag::predict_other_drainers(snapshot, installations, &request, self.by);
            let (verdict, document) = (document.findings.verdict(), Box::new(document));
            match self.by_namespace {
                true => (PreflightOutput::Namespaces(document), verdict),
                false => (PreflightOutput::Drain(document), verdict),
            }
        })
    }
}
