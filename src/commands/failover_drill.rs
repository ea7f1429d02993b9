//! `failover-drill`: drains the leader's node, times the takeover while probing the aggregated APIs
//! and webhooks, then uncordons the node.

mod probes;
mod takeover;

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use clap::Args;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::Lease;
use crate::cluster::signals::Signal;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{OutputFlags, parse_accept};
use crate::commands::common::rbac;
use crate::commands::execution::agreement::{Agreement, check_accepted};
use crate::commands::execution::checks::{CurrentPreflight, Question};
use crate::commands::execution::child::require_kubectl;
use crate::commands::execution::confirmation::{
    cluster_name, confirm, describe_permanent_losses, exit_unchanged_on_signal, print_leftovers,
    print_summary,
};
use crate::commands::execution::journal::{CordonRule, Ending};
use crate::commands::execution::model_wait::WaitOptions;
use crate::commands::execution::restore::RestoreGuard;
use crate::commands::execution::stop::Stop;
use crate::commands::execution::watch::{DrainMonitor, Stage};
use crate::commands::execution::{
    check_report_format, evictions, log_progress, parse_timeout, print_report,
};
use crate::commands::reading;
use crate::document::accepted::AcceptRule;
use crate::document::drain_report::RealDrainOutcome;
use crate::document::drill_report::{DrillOutcome, DrillReport};
use crate::document::finding::{Finding, Severity};
use crate::document::phrasing::{pluralize, with_period};
use crate::document::preflight::DrainPreflight;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::leases::{self, HolderFormat};
use crate::kubernetes::workloads::WorkloadKey;

use self::probes::Probes;
use self::takeover::Takeover;

/// Arguments of `failover-drill`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "It drains the node on which GPUStack's worker leads, watches another replica \
        take over, asks the API and the webhooks every second, and uncordons the node whatever \
        happens.\n\nExit codes: 0 passed; 1 too slow, not served, aborted or declined; 2 usage; 3 \
        unknown; 130 Ctrl-C."
)]
pub struct DrillArgs {
    /// Test this lease, [NAMESPACE/]NAME, not the worker's
    #[arg(long, value_name = "NAME")]
    pub lease: Option<String>,

    /// Do not ask
    ///
    /// To stop another workload or to delete data, it also needs --accept.
    #[arg(short, long)]
    pub yes: bool,

    /// Fail after this long without a leader
    #[arg(long, default_value = "30s", value_parser = parse_timeout, value_name = "DURATION")]
    pub max_gap: Duration,

    /// Drill despite these findings
    ///
    /// Give CODE or CODE=[NAMESPACE/]NAME, and separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// Print the RBAC role that this command needs, and exit
    #[arg(long, help_heading = "Source")]
    pub explain_rbac: bool,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// The GPUStack worker's lease, which is tested by default.
const DEFAULT_LEASE: &str = "worker.gpustack.ai";

/// Interval between rounds of probes.
const PROBE_INTERVAL: Duration = Duration::from_secs(1);

/// Number of probe rounds that must succeed before the drain starts.
const WARM_UP_ROUNDS: usize = 3;

/// Timeout for the drain.
const DRILL_TIMEOUT: Duration = Duration::from_secs(600);

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails if the cluster cannot be read, the lease does not exist, or kubectl is missing.
pub(crate) async fn run(args: &DrillArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    if args.explain_rbac {
        return rbac::print_for_drain("failover-drill", &DrainFlags::default(), false, connection);
    }
    check_report_format(&args.output)?;
    require_kubectl()?;
    exit_unchanged_on_signal();
    let first =
        [(Kind::Lease, Scope::Cluster), (Kind::Node, Scope::Cluster), (Kind::Pod, Scope::Cluster)];
    let (reader, leases) = reading::connect_and_read(connection, &first).await?;
    let lease = find_lease(args.lease.as_deref(), &leases)?;
    let holder = leases::resolve_holder(&leases, lease, HolderFormat::Unknown, &|_| true);
    let node = holder.node().ok_or_else(|| {
        let (name, identity) = (&lease.metadata.name, &lease.spec.holder_identity);
        let message = match identity.is_empty() {
            true => format!("no pod holds lease {name} now"),
            false => format!("no pod of a node is {identity}, who holds {name}"),
        };
        Failure::unreadable(
            message,
            Some("run it again when `kubectl gpustack-ha leases` shows its leader".to_owned()),
        )
    })?;
    let flags =
        DrainFlags { ignore_daemonsets: true, delete_emptydir_data: true, ..DrainFlags::default() };
    let flag_args = ["--ignore-daemonsets", "--delete-emptydir-data", "--timeout=600s"]
        .map(str::to_owned)
        .to_vec();
    let mut question = Question::new(connection, vec![node.to_owned()], flags, flag_args);
    question.request.accept.clone_from(&args.accept);
    let current = question.ask().await?;
    let CurrentPreflight { snapshot, request, document, .. } = &current;
    print_leftovers(&current);
    let refused = print_summary(document);
    let predicted = document.leaders.iter().find(|leader| leader.lease == lease.metadata.name);
    let mut header = document.header.clone();
    header.kind = "DrillReport";
    let mut report = DrillReport {
        header,
        node: node.to_owned(),
        lease: format!("{}/{}", lease.metadata.namespace, lease.metadata.name),
        from: lease.spec.holder_identity.clone(),
        to: None,
        released: false,
        without_leader_seconds: None,
        since_drain_seconds: None,
        foretold_seconds: predicted.map(|leader| leader.gap_seconds),
        probes: Vec::new(),
        not_probed: Vec::new(),
        went_down: Vec::new(),
        uncordoned: false,
        outcome: DrillOutcome::Refused,
        because: None,
        next_step: None,
        undo_command: request.kubectl.command_line(["uncordon", node]),
    };
    let run = current.new_run(None);
    report.because = refused.or_else(|| find_obstacle(&current, lease, &[], &mut report.next_step));
    if report.because.is_none() {
        report.because = current.check_no_other_run(&run).await.err().map(|stop| stop.because);
    }
    let harm = side_effects(document);
    if report.because.is_none()
        && args.yes
        && let Err(stop) = check_accepted(&harm, "warn its users")
    {
        report.because = Some(stop.because);
        report.next_step = stop.hint.map(|hint| (hint, String::new()));
    }
    if report.because.is_some() {
        return print_report(&report, &args.output, 1);
    }
    let cluster = cluster_name(snapshot);
    let pods = pluralize(document.removed_pods().count(), "pod");
    let question = format!("Drain {node} of {cluster}, which evicts {pods}, and uncordon it then?");
    let outages = harm.iter().filter(|finding| !finding.deletes_data());
    let mut lost: Vec<String> = outages.map(|finding| with_period(&finding.message)).collect();
    lost.extend(describe_permanent_losses(&document.findings));
    if !confirm((!lost.is_empty()).then(|| lost.join(" ")).as_deref(), &question, args.yes)? {
        report.outcome = DrillOutcome::Declined;
        report.because = Some("you said no".to_owned());
        return print_report(&report, &args.output, 1);
    }

    let guard = RestoreGuard::install(run, Ending::Revert);
    let mut drill = Drill {
        reader: &reader,
        guard: &guard,
        lease,
        max_gap: args.max_gap,
        probes: Probes::new(
            snapshot,
            &lease.metadata.namespace,
            connection.namespace.as_deref().unwrap_or("default"),
        ),
        monitor: DrainMonitor::new(current, Some(DRILL_TIMEOUT)),
        takeover: RefCell::default(),
    };
    let mut exit = drill.run(&mut report).await;

    let left = guard.close(None);
    left.notes.iter().for_each(|note| log_progress(note));
    report.uncordoned = left
        .cordons
        .get(node)
        .map_or(report.outcome != DrillOutcome::Refused, |is_cordoned| !is_cordoned);
    if !left.failures.is_empty() {
        if matches!(report.outcome, DrillOutcome::Passed | DrillOutcome::Refused) {
            report.outcome = DrillOutcome::Failed;
        }
        let reasons: Vec<String> = report.because.take().into_iter().chain(left.failures).collect();
        report.because = Some(reasons.join("; "));
        exit = exit.max(1);
    }
    print_report(&report, &args.output, guard.received_signal().map_or(exit, Signal::exit_code))
}

/// Returns the outages and the deleted data that the drain causes besides the failover. The tested
/// workload has a successor, and so is not among them.
fn side_effects(document: &DrainPreflight) -> Vec<&Finding> {
    let is_outage = |finding: &Finding| {
        finding.severity > Severity::Info
            && document.losses.iter().any(|loss| loss.is_down() && loss.matches_finding(finding))
    };
    document
        .findings
        .iter()
        .filter(|finding| finding.deletes_data() || is_outage(finding))
        .collect()
}

/// Returns why the drill would be risky or pointless. The drill itself has cordoned the nodes in `own`.
fn find_obstacle(
    current: &CurrentPreflight,
    lease: &Lease,
    own: &[String],
    next_step: &mut Option<(String, String)>,
) -> Option<String> {
    let CurrentPreflight { snapshot, request, document, .. } = current;
    for node in snapshot.nodes.loaded() {
        let name = &node.metadata.name;
        let (state, step, words) = if node.spec.unschedulable && !own.contains(name) {
            (
                "cordoned",
                format!("wait until the work on {name} is done, or uncordon it"),
                vec!["uncordon", name],
            )
        } else if !node.is_ready() {
            (
                "not Ready",
                format!("wait until {name} is Ready; see why it is not"),
                vec!["describe", "node", name],
            )
        } else {
            continue;
        };
        *next_step = Some((step, request.kubectl.command_line(words)));
        return Some(format!("{name} is {state}, so a drill would take a second node out"));
    }

    let latest = snapshot.leases.find(&lease.metadata.namespace, &lease.metadata.name);
    if latest.is_some_and(|latest| latest.spec.holder_identity != lease.spec.holder_identity) {
        return Some("the leader has changed since the first check".to_owned());
    }
    let mut leaders = document.leaders.iter();
    let has_successor =
        leaders.any(|leader| leader.lease == lease.metadata.name && !leader.successors.is_empty());
    (!has_successor).then(|| "no other replica runs that could take over".to_owned())
}

/// Finds the lease given as `[NAMESPACE/]NAME`, or the worker's lease by default.
fn find_lease<'a>(wanted: Option<&str>, snapshot: &'a Snapshot) -> Result<&'a Lease, Failure> {
    let wanted = wanted.unwrap_or(DEFAULT_LEASE);
    snapshot.leases.all().map_err(|missing| Failure::unreadable(missing.to_string(), None))?;
    snapshot.leases.loaded().iter().find(|lease| has_name(lease, wanted)).ok_or_else(|| {
        let hint = "see `kubectl gpustack-ha leases`; another one is given with --lease".to_owned();
        Failure::unreadable(format!("there is no lease {wanted}"), Some(hint))
    })
}

/// Returns whether the lease matches `[NAMESPACE/]NAME`.
fn has_name(lease: &Lease, name: &str) -> bool {
    let meta = &lease.metadata;
    meta.name == name || name.split_once('/') == Some((meta.namespace.as_str(), meta.name.as_str()))
}

struct Drill<'a> {
    reader: &'a ApiReader,
    guard: &'a RestoreGuard,
    lease: &'a Lease,
    max_gap: Duration,
    probes: Probes,
    monitor: DrainMonitor,
    takeover: RefCell<Takeover>,
}

impl Drill<'_> {
    /// Fills in the report, and returns the exit code.
    async fn run(&mut self, report: &mut DrillReport) -> u8 {
        let mut result = self.guard.until_signal(self.prepare(report)).await;
        let has_started = result.is_ok();
        if has_started {
            result = self.guard.until_signal(self.drain_and_probe()).await;
        }

        if has_started {
            report.went_down = self.went_down();
        }
        let takeover = self.takeover.take();
        (report.probes, report.not_probed) = self.probes.results();
        report.released = takeover.released;
        report.without_leader_seconds = takeover.gap.map(|gap| gap.as_secs_f64());
        report.since_drain_seconds = takeover.after.map(|after| after.as_secs_f64());
        report.to = takeover.to;

        let Err(stop) = result.and_then(|()| self.grade(takeover.gap)) else {
            report.outcome = DrillOutcome::Passed;
            return 0;
        };
        report.outcome = if stop.outcome == RealDrainOutcome::Interrupted || stop.exit == 3 {
            DrillOutcome::Aborted
        } else if has_started {
            DrillOutcome::Failed
        } else {
            DrillOutcome::Refused
        };
        report.because = Some(stop.because);
        stop.exit
    }

    /// Returns the workloads that had no Ready pod, unless their outage was only a note.
    fn went_down(&self) -> Vec<String> {
        let document = &self.monitor.current.document;
        let harm = side_effects(document);
        let mut down: BTreeSet<String> =
            self.monitor.workloads.outage_starts().map(|(workload, _)| workload).collect();
        for loss in document.losses.iter().filter(|loss| loss.is_down()) {
            let workload = WorkloadKey::new(&loss.kind, &loss.namespace, &loss.name).to_string();
            if !harm.iter().any(|finding| loss.matches_finding(finding)) {
                down.remove(&workload);
            } else if loss.always_down && self.takeover.borrow().to.is_some() {
                // The polls can miss a short outage.
                down.insert(workload);
            }
        }
        down.into_iter().collect()
    }

    /// Checks that the probes are answered, cordons the node, and checks the cluster again.
    async fn prepare(&mut self, report: &mut DrillReport) -> Result<(), Stop> {
        let run = self.guard.run();
        for _ in 0..WARM_UP_ROUNDS {
            self.probes.send_all(self.reader, &run.kubectl).await;
        }
        if let Some(probe) = self.probes.longest_outage() {
            return Err(Stop::new(format!("{} was not answered before the drain", probe.name)));
        }

        let first = &self.monitor.current;
        first.hold_nodes(self.guard, |_| CordonRule::Exclusive)?;
        log_progress(&format!(
            "cordoned {}; if this is killed: {}",
            report.node,
            run.commands.command_to_undo_run(&run.nodes)
        ));
        let current =
            first.question.check_again(self.guard, &Agreement::to_preflight(first)).await?;
        if let Some(obstacle) =
            find_obstacle(&current, self.lease, &run.nodes, &mut report.next_step)
        {
            return Err(Stop::new(obstacle));
        }
        self.monitor.expect(current);
        Ok(())
    }

    /// Drains the node, and keeps probing until another replica has led for a while.
    async fn drain_and_probe(&mut self) -> Result<(), Stop> {
        let Self { reader, guard, lease, max_gap, probes, monitor, takeover } = self;
        let started = Instant::now();
        let drain = async {
            evictions::run(
                guard,
                monitor,
                Ending::Revert,
                None,
                WaitOptions::default(),
                &mut Vec::new(),
            )
            .await?;
            if takeover.borrow().to.is_none() {
                log_progress("drained; waiting until another replica leads");
            }
            let (drained, margin) = (Instant::now(), PROBE_INTERVAL * 5);
            loop {
                monitor.tick(guard, Stage::Evictions).await?;
                // Failures tend to appear once the new leader starts.
                let is_settled = takeover.borrow().to.is_some()
                    && started.elapsed() > Duration::from_secs(15).min(*max_gap) + margin;
                if is_settled || drained.elapsed() > *max_gap + margin {
                    return Ok::<(), Stop>(());
                }
            }
        };
        tokio::select! {
            result = drain => result?,
            never = probes.repeat(reader, &guard.run().kubectl) => match never {},
            never = takeover::track(reader, lease, started, takeover) => match never {},
        }
        // The last round may have been waiting for a webhook that hangs.
        probes.send_all(reader, &guard.run().kubectl).await;
        Ok(())
    }

    fn grade(&self, gap: Option<Duration>) -> Result<(), Stop> {
        if let Some(probe) = self.probes.longest_outage() {
            return Err(Stop::new(format!(
                "{} was not answered for up to {:.0} s",
                probe.name, probe.longest_gap_seconds
            )));
        }
        let gap = gap.ok_or_else(|| Stop::new("no other replica took over"))?;
        if gap > self.max_gap {
            let (gap, max_gap) = (gap.as_secs(), self.max_gap.as_secs());
            return Err(Stop::new(format!(
                "{gap} s without a leader, and --max-gap is {max_gap} s"
            )));
        }
        Ok(())
    }
}
