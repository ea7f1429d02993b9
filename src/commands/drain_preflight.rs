//! `drain-preflight`: predicts what `kubectl drain` would do to the given nodes.

use std::time::{Duration, Instant};

use clap::Args;
use serde::Serialize;
use tokio::time::timeout;

use crate::catalog::drainers::Drainer;
use crate::checks::assessed;
use crate::checks::drain::preflight::{self, Request};
use crate::checks::standing::facts::zone;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::LabelSelector;
use crate::cluster::progress::Progress;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::accepted::Accepted;
use crate::document::drained_by::DrainedBy;
use crate::document::each::DrainPreflights;
use crate::document::finding::{Finding, Verdict};
use crate::document::preflight::DrainPreflight;
use crate::document::run::DrainerRun;
use crate::gpustack::install::Found;
use crate::maintenance::drainer_run::{self, Asked};
use crate::maintenance::each;
use crate::remediation;
use crate::render::by_namespace;
use crate::render::page::{Page, Report};
use crate::render::prometheus::Metric;

use crate::commands::common::answer::{Given, Question};
use crate::commands::common::drain_flags::{KubectlDrainFlags, selector};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{
    DowntimeFlags, FailOn, InstallFlags, OutputFlags, RoutineFlags, SourceFlags, WithFlags,
    accepted,
};
use crate::commands::common::rights::Rights;
use crate::commands::common::{by, nodes, older_kubectl};
use crate::commands::reading;

/// Timeout for listing node names for the "no node given" hint.
const SOON: Duration = Duration::from_secs(5);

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
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = selector)]
    pub selector: Option<LabelSelector>,

    /// Drain and uncordon one node after the other
    #[arg(long)]
    pub one_by_one: bool,

    /// Show one row per node, each as if drained alone
    #[arg(long, alias = "all", conflicts_with = "one_by_one")]
    pub each: bool,

    /// Predict another drainer: eks, gke, karpenter, …
    #[arg(long, value_parser = by::drainer(), ignore_case = true, hide_possible_values = true, value_name = "NAME")]
    pub by: Option<&'static Drainer>,

    /// Show what goes down in each namespace
    #[arg(long, conflicts_with = "each")]
    pub by_namespace: bool,

    /// kubectl drain's flags.
    #[command(flatten)]
    pub drain: KubectlDrainFlags,

    /// Exit 1 on at-risk, unsafe, blocked, new or never
    ///
    /// With `blocked`, only a drain that hangs, fails or is refused exits 1, even if that is only
    /// possible. With `unsafe`, a drain that may hang exits 0.
    #[arg(long, value_enum, default_value_t = FailOn::AtRisk, value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = accepted, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<Accepted>,

    /// The longest tolerated outage.
    #[command(flatten)]
    pub downtime: DowntimeFlags,

    /// What is done each day, with --each.
    #[command(flatten)]
    pub routine: RoutineFlags,

    /// Where the objects come from.
    #[command(flatten)]
    pub source: SourceFlags,

    /// What is assumed.
    #[command(flatten)]
    pub with: WithFlags,

    /// Which install.
    #[command(flatten)]
    pub install: InstallFlags,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// One drain, or a row for each node.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub enum Answered {
    /// One drain.
    Drain(Box<DrainPreflight>),
    /// `--by-namespace`.
    Namespaces(Box<DrainPreflight>),
    /// `--each`.
    Each(Box<DrainPreflights>),
    /// `--by`.
    Run(Box<DrainerRun>),
}

impl Report for Answered {
    fn page(&self, wide: bool) -> Page {
        match self {
            Self::Drain(document) => document.page(wide),
            Self::Namespaces(document) => by_namespace::page(document),
            Self::Each(document) => document.page(wide),
            Self::Run(document) => document.page(wide),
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

    fn metrics(&self) -> Option<Vec<Metric>> {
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
    fn chosen(&self, snapshot: &Snapshot) -> Result<Vec<String>, Failure> {
        nodes::named(&self.nodes, self.selector.as_ref(), snapshot)
    }

    /// Returns the arguments that repeat this invocation, without the source flags.
    fn question(&self, nodes: &[String]) -> Vec<String> {
        let mut words = vec![Self::NAME.to_owned()];
        if !self.nodes.is_empty() || self.selector.is_some() {
            words.extend(nodes.iter().cloned());
        }
        words.extend(self.each.then(|| "--each".to_owned()));
        words.extend(self.one_by_one.then(|| "--one-by-one".to_owned()));
        words.extend(self.by.map(|drainer| format!("--by={}", drainer.name)));
        words.extend(self.drain.words());
        words.extend(self.drain.asks_server().then(|| "--dry-run=server".to_owned()));
        words
    }

    /// Builds the "no node given" error, listing the available nodes if they can be read quickly.
    async fn no_node(&self, connection: &ConnectionFlags) -> Failure {
        let snapshot = if self.source.filename.is_empty() {
            let nodes = [(Kind::Node, Scope::Cluster)];
            let read = timeout(SOON, reading::begin(connection, &nodes)).await;
            read.ok().and_then(Result::ok).map(|(_, snapshot)| snapshot)
        } else {
            reading::from_files(&self.source).ok()
        };
        let nodes = snapshot.iter().flat_map(|snapshot| snapshot.nodes.seen());
        let names: Vec<String> = nodes.map(|node| node.metadata.name.clone()).collect();
        let hint = "give a NODE, -l SELECTOR, or --each for a row of every node";
        let hint = match names.is_empty() {
            true => hint.to_owned(),
            false => format!("{hint}; there are: {}", crate::checks::listed(&names)),
        };
        Failure::usage("no node given", Some(hint))
    }
}

impl Question for DrainPreflightArgs {
    type Document = Answered;

    const NAME: &'static str = "drain-preflight";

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

    fn is_blocked(document: &Answered) -> bool {
        match document {
            Answered::Drain(drain) | Answered::Namespaces(drain) => {
                drain.drain.outcome.may_block(drain.drain.certainty)
            }
            Answered::Each(each) => {
                each.nodes.iter().any(|node| node.outcome.may_block(node.certainty))
            }
            Answered::Run(run) => run.drain.outcome.may_block(run.drain.certainty),
        }
    }

    fn rights(&self) -> Rights {
        let tries = match self.drain.flags() {
            Ok(flags) if self.drain.asks_server() => reading::admission::rights(&flags),
            _ => &[],
        };
        Rights { tries, ..reading::drain::rights() }
    }

    async fn refuse(&self, connection: &ConnectionFlags) -> Result<(), Failure> {
        self.drain.flags()?;
        if self.drain.asks_server() && !self.source.filename.is_empty() {
            crate::tell!("note: files have no API server to ask: --dry-run=server changes nothing");
        }
        if self.nodes.is_empty() && self.selector.is_none() && !self.each {
            return Err(self.no_node(connection).await);
        }
        if !self.nodes.is_empty() && self.selector.is_some() {
            return Err(Failure::usage(
                "names cannot be given with -l, as for kubectl drain",
                Some("leave out the names or -l".to_owned()),
            ));
        }
        Ok(())
    }

    async fn read(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let mut flags = self.drain.flags()?;
        // Other drainers evict pods without a controller, so their PDBs and volumes matter.
        flags.force |= by::other(self.by).is_some();
        let question = reading::drain::Question {
            names: &nodes::plain(&self.nodes),
            each: self.each,
            flags: &flags,
        };
        let chosen = |snapshot: &Snapshot| self.chosen(snapshot);
        let (reader, mut snapshot, nodes) =
            reading::drain::with_reader(connection, &question, chosen).await?;
        if self.drain.asks_server() {
            reading::admission::ask(&reader, &mut snapshot, &nodes, &flags).await;
        }
        Ok(snapshot)
    }

    fn namespace(&self, _: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
        connection.namespace.clone()
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        found: &Found<'_>,
        asked: &assessed::Request,
    ) -> Result<(Answered, Verdict), Failure> {
        let nodes = self.chosen(snapshot)?;
        older_kubectl::note_daemon_sets(snapshot, &nodes, self.drain.force);
        let request = Request {
            flags: self.drain.flags()?,
            flag_words: self.drain.words(),
            one_by_one: self.one_by_one,
            later: Vec::new(),
            by: DrainedBy::KUBECTL,
            accept: asked.accept.clone(),
            max_downtime: self.downtime.max_downtime,
            kubectl: asked.kubectl.clone().asking(self.question(&nodes)),
            release: self.install.release.clone(),
            namespace: asked.namespace.clone(),
            nodes,
        };
        let _working = Progress::new("simulating the drain", Instant::now());
        let other = by::other(self.by);
        let asked =
            other.map(|drainer| Asked { drainer, request: &request, at_once: None, brief: false });
        Ok(if let Some(asked) = asked.filter(|_| !self.each) {
            let document = drainer_run::assess(snapshot, found, &asked);
            let verdict = document.verdict;
            (Answered::Run(Box::new(document)), verdict)
        } else if self.each {
            let mut document = match &asked {
                Some(asked) => drainer_run::each(snapshot, found, asked),
                None => DrainPreflights {
                    other_drainers: by::others(snapshot, found, &request, self.by),
                    ..each::assess(snapshot, found, &request)
                },
            };
            for row in &mut document.nodes {
                row.zone = snapshot.nodes.find("", &row.node).and_then(zone).map(str::to_owned);
            }
            let verdict = document.verdict;
            (Answered::Each(Box::new(document)), verdict)
        } else {
            let mut document = preflight::assess(snapshot, found, &request);
            if self.output.output.shows_ways() {
                remediation::add(&mut document, snapshot, found, &request);
            }
            document.other_drainers = by::others(snapshot, found, &request, self.by);
            let (verdict, document) = (document.verdict, Box::new(document));
            match self.by_namespace {
                true => (Answered::Namespaces(document), verdict),
                false => (Answered::Drain(document), verdict),
            }
        })
    }
}
