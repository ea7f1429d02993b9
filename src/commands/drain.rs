//! `drain`: runs the preflight, asks for confirmation, then runs the real `kubectl drain` and stops
//! it if something unpredicted happens.

use std::time::{Duration, Instant};

use clap::Args;
use tokio::process::Child;

use crate::checks::drain::preflight::{self, DrainRequest};
use crate::checks::{acceptance, workload_ref};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::LabelSelector;
use crate::cluster::signals::Signal;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::drain_flags::{KubectlDrainFlags, parse_selector};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{DowntimeFlags, OutputFlags, parse_accept};
use crate::commands::common::nodes;
use crate::commands::common::output::print;
use crate::commands::reading;
use crate::document::accepted::AcceptRule;
use crate::document::drain_report::{
    CordonState, DrainReport, RealDrainOutcome, RecoveringWorkload,
};
use crate::document::drained_by::DrainedBy;
use crate::document::finding::Verdict;
use crate::document::kubectl;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{capitalize_clause, singular_or_plural, with_period};
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::fixes::FixContext;
use crate::gpustack::install;
use crate::inference;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation;
use crate::text::shell::escape_command;

use crate::commands::common::rbac;
use crate::commands::execution::child::{KubectlRunner, require_kubectl};
use crate::commands::execution::confirmation::{
    can_prompt, confirm, describe_permanent_losses, exit_unchanged_on_signal, print_summary,
};
use crate::commands::execution::executable_plan::ExecutablePlan;
use crate::commands::execution::restore::{CordonPolicy, RestoreGuard};
use crate::commands::execution::watch::{DrainMonitor, PollResult};
use crate::commands::execution::{check_report_format, log_progress, parse_timeout, print_report};

/// Arguments of `drain`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "It asks the preflight first, then you, and then runs the real kubectl drain, \
        watched. The node stays cordoned, however it ends: uncordon it after the work. It never \
        does more than kubectl would.\n\nExit codes: 0 drained, as predicted; 1 stopped, stuck, \
        failed, declined or unsafe; 2 usage; 3 unknown, or the cluster was lost; 130 Ctrl-C."
)]
pub struct DrainArgs {
    /// Nodes to drain
    #[arg(value_name = "NODE", required_unless_present_any = ["selector", "explain_rbac"], conflicts_with = "selector")]
    pub nodes: Vec<String>,

    /// Drain the nodes with these labels
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = parse_selector)]
    pub selector: Option<LabelSelector>,

    /// Do not ask
    #[arg(short, long)]
    pub yes: bool,

    /// Apply the preflight's advice, then undo it
    #[arg(long)]
    pub restore: bool,

    /// Stop after this long without progress
    #[arg(long, default_value = "5m", value_parser = parse_timeout, value_name = "DURATION")]
    pub stuck_after: Duration,

    /// kubectl drain's flags.
    #[command(flatten)]
    pub drain: KubectlDrainFlags,

    /// Drain despite these findings
    ///
    /// Give CODE or CODE=[NAMESPACE/]NAME, and separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// The longest tolerated outage.
    #[command(flatten)]
    pub downtime: DowntimeFlags,

    /// Print the RBAC role that this command needs, and exit
    #[arg(long, help_heading = "Source")]
    pub explain_rbac: bool,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// Polling interval during the drain.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Number of consecutive polls without a ready endpoint before a Service counts as down. Endpoints
/// are updated slightly later than pods.
const POLLS_UNTIL_SERVICE_DOWN: u32 = 3;

/// Number of consecutive failed polls after which the cluster counts as unreachable.
const MAX_FAILED_POLLS: u32 = 10;

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails on invalid arguments, an unreadable cluster, or a missing kubectl.
pub(crate) async fn run(args: &DrainArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    let flags = args.drain.to_drain_flags()?;
    if args.explain_rbac {
        return rbac::print_for_drain("drain", &flags, args.restore, connection);
    }
    if args.drain.dry_run.is_none() {
        check_report_format(&args.output)?;
        require_kubectl()?;
        exit_unchanged_on_signal();
    }
    let mut current =
        CurrentPreflight::read(args, connection, &flags, args.drain.to_args()).await?;
    let mut report = initial_report(&current);
    if args.drain.dry_run.is_some() {
        print(&current.document, &args.output)?;
        return Ok(u8::from(current.document.verdict != Verdict::Safe));
    }
    report.because = print_summary(&current.document);
    let may_avoid_outage = !args.yes && current.document.verdict == Verdict::AtRisk;
    let is_required = args.restore || report.because.is_some();
    let plan = match args.restore || (is_required || may_avoid_outage) && can_prompt() {
        true => ExecutablePlan::find(&current.snapshot, &current.request, &current.document),
        false => None,
    };
    // With `--yes`, the user never gets to confirm the downtime that the remediation leaves.
    let plan = plan.filter(|plan| !args.yes || plan.verdict != Verdict::Unsafe);
    if args.yes
        && let Some(node) = plan.as_ref().and_then(ExecutablePlan::uncordoned_node)
    {
        report.because = Some(format!(
            "the advice uncordons {node}, which may be under repair. Check that and \
                uncordon it yourself, or run without --yes"
        ));
        print(&report, &args.output)?;
        return Ok(1);
    }
    if report.because.is_some() && plan.is_none() {
        print(&report, &args.output)?;
        return Ok(if current.document.verdict == Verdict::Unknown { 3 } else { 1 });
    }
    let agrees = confirm_drain(&current, plan.as_ref(), args)?;
    // Whoever declines an optional plan may still want the plain drain.
    let asks_again = !agrees && !is_required && plan.is_some();
    let plan = plan.filter(|_| agrees);
    if !(agrees || asks_again && confirm_drain(&current, None, args)?) {
        report.outcome = RealDrainOutcome::Declined;
        report.because = Some("you said no".to_owned());
        print(&report, &args.output)?;
        return Ok(1);
    }
    // The preparation may add replicas, which the undo removes again.
    let losses = current.document.losses.clone();
    let kubectl = KubectlRunner::new(connection, current.snapshot.context.as_deref());
    let guard = RestoreGuard::install(kubectl, current.request.kubectl.clone(), CordonPolicy::Keep);
    if let Some(plan) = &plan {
        report.commands.extend(plan.preparation_commands());
        let before = report.cordoned.iter().filter(|cordon| cordon.before);
        let cordoned: Vec<String> = before.map(|cordon| cordon.node.clone()).collect();
        let prepared = tokio::select! {
            signal = guard.wait_for_signal() => Err((format!("stopped by {}", signal.as_str()), signal.exit_code())),
            prepared = plan.run_preparation(&guard, &cordoned) => prepared.map_err(|why| (why, 1)),
        };
        report.because = match prepared {
            Ok(()) => {
                // Repeat the preflight, because others may have changed the cluster too.
                let (flags, words) = (&plan.drain.flags, plan.drain.flag_args.clone());
                current = CurrentPreflight::read(args, connection, flags, words).await?;
                report.preflight = current.document.verdict;
                let why = print_summary(&current.document);
                // The user already accepted the remaining downtime, so only require that it
                // finishes.
                why.filter(|_| current.document.drain.outcome != DrainOutcome::Finishes)
                    .map(|why| (why, 1))
            }
            Err(why) => Some(why),
        }
        .map(|(why, exit)| {
            report.outcome =
                if exit == 1 { RealDrainOutcome::Stopped } else { RealDrainOutcome::Interrupted };
            why
        });
        if report.because.is_some() {
            guard.restore()?;
            let exit = guard.received_signal().map_or(1, Signal::exit_code);
            return print_report(&report, &args.output, exit);
        }
    }
    let CurrentPreflight { reader, snapshot, request, document } = &current;
    let mut monitor = DrainMonitor::new(reader, snapshot, document, &request.nodes, &request.flags);
    let mut stop_signal = None;
    let result = tokio::select! {
        signal = guard.wait_for_signal() => {
            stop_signal = Some(signal);
            report.outcome = RealDrainOutcome::Interrupted;
            report.because = Some(format!("stopped by {}; accepted evictions go on", signal.as_str()));
            Ok(())
        }
        result = run_drain(&guard, request, &mut monitor, args.stuck_after, &mut report) => result,
    };
    if report.outcome == RealDrainOutcome::Drained && !args.restore {
        report.restore_commands = guard.keep_changes();
        report.helm_conflict = plan.and_then(|plan| plan.helm_conflict);
    }
    // The node stays cordoned, but no further eviction is sent.
    guard.restore()?;
    // Report the remaining pods regardless of the outcome.
    let final_poll = monitor.poll().await.ok();
    let is_reachable = final_poll.is_some();
    if let Some(poll) = final_poll.or(monitor.last.take()) {
        record_poll(&mut report, &current, &poll);
        report.not_back = workloads_not_back(&losses, &poll);
    }
    report.leaders = std::mem::take(&mut monitor.leaders);
    let drain_failed = match result {
        Ok(()) => false,
        Err(failure) => {
            report.outcome = RealDrainOutcome::Failed;
            report.because = Some(failure.message);
            true
        }
    };
    if !is_reachable {
        let why = report.because.take().unwrap_or_else(|| "kubectl has ended".to_owned());
        report.outcome = RealDrainOutcome::Failed;
        report.because = Some(format!(
            "{why}; the cluster does not answer, so what is left is as it was seen last"
        ));
    }
    if report.outcome == RealDrainOutcome::Drained && !report.left.is_empty() {
        report.outcome = RealDrainOutcome::Failed;
        report.because = Some("kubectl has ended, and pods are left".to_owned());
    }
    let exit = match stop_signal {
        Some(signal) => signal.exit_code(),
        None if drain_failed || !is_reachable => 3,
        None => report.outcome.exit_code(),
    };
    print_report(&report, &args.output, exit)
}

/// Runs the same assessment as `drain-preflight`.
pub(crate) fn assess_drain(snapshot: &Snapshot, request: &DrainRequest) -> DrainPreflight {
    let mut assumed = snapshot.clone();
    inference::infer_unread_kinds(&mut assumed);
    inference::assume_unread_add_ons(&mut assumed);
    let installations =
        install::find(&assumed, request.release.as_deref(), request.namespace.as_deref());
    let mut document = preflight::assess(&assumed, &installations, request);
    let context = FixContext::new(&assumed, installations.single());
    remediation::attach_risks(&mut document, context, &request.kubectl);
    document
}

/// A fresh snapshot and its preflight result.
struct CurrentPreflight {
    reader: ApiReader,
    snapshot: Snapshot,
    request: DrainRequest,
    document: DrainPreflight,
}

impl CurrentPreflight {
    async fn read(
        args: &DrainArgs,
        connection: &ConnectionFlags,
        flags: &DrainFlags,
        flag_args: Vec<String>,
    ) -> Result<Self, Failure> {
        let names = nodes::strip_kind_prefixes(&args.nodes);
        let query = reading::drain::DrainQuery { names: &names, each: false, flags };
        let choose =
            |snapshot: &Snapshot| nodes::resolve(&args.nodes, args.selector.as_ref(), snapshot);
        let (reader, mut snapshot, nodes) =
            reading::drain::read_with_reader(connection, &query, choose).await?;
        // Dry-run requests are acceptable here, because the command is about to write anyway.
        if args.drain.dry_run.is_none() || args.drain.is_server_dry_run() {
            reading::admission::dry_run_drain(&reader, &mut snapshot, &nodes, flags).await;
        }
        let request = DrainRequest {
            nodes,
            flags: flags.clone(),
            flag_args,
            one_by_one: false,
            later_nodes: Vec::new(),
            drained_by: DrainedBy::KUBECTL,
            accept: acceptance::rules_from_flags_and_annotations(&args.accept, &snapshot),
            max_downtime: args.downtime.max_downtime,
            kubectl: kubectl::CommandBuilder::new(connection.to_shell_args())
                .with_helm_workloads(&snapshot),
            release: None,
            namespace: connection.namespace.clone(),
        };
        let document = assess_drain(&snapshot, &request);
        Ok(Self { reader, snapshot, request, document })
    }
}

/// Shows the remediation, if any, and asks the user to confirm the drain.
fn confirm_drain(
    current: &CurrentPreflight,
    plan: Option<&ExecutablePlan>,
    args: &DrainArgs,
) -> Result<bool, Failure> {
    let (snapshot, yes) = (&current.snapshot, args.yes);
    let cluster =
        snapshot.context.as_deref().or(snapshot.server.as_deref()).unwrap_or("this cluster");
    let nodes = current.request.nodes.join(", ");
    let Some(plan) = plan else {
        let question = format!("Drain {nodes} of {cluster}?");
        return confirm(describe_permanent_losses(&current.document).as_deref(), &question, yes);
    };
    crate::tell!("\nThe plan, before the drain:");
    plan.preparation_commands().for_each(|line| crate::tell!("  {}", escape_command(&line, false)));
    let down = plan.downtime.iter().map(|down| format!("{down}."));
    let is_avoided = |effect: &String| args.restore && plan.helm_conflict.as_ref() == Some(effect);
    let effects = plan.side_effects.iter().filter(|effect| !is_avoided(effect));
    let effects = effects.map(|effect| with_period(&capitalize_clause(effect)));
    let permanent = describe_permanent_losses(&current.document).into_iter();
    let lost: Vec<String> = permanent.chain(down).chain(effects).collect();
    let lost = (!lost.is_empty()).then(|| lost.join(" "));
    confirm(lost.as_deref(), &format!("Do this and drain {nodes} of {cluster}?"), yes)
}

fn initial_report(current: &CurrentPreflight) -> DrainReport {
    let CurrentPreflight { snapshot, document, request, .. } = current;
    let words = std::iter::once("uncordon".to_owned()).chain(request.nodes.iter().cloned());
    let cordoned =
        |node: &String| snapshot.nodes.find("", node).is_some_and(|node| node.spec.unschedulable);
    let mut header = document.header.clone();
    header.kind = "DrainReport";
    DrainReport {
        header,
        nodes: request.nodes.clone(),
        preflight: document.verdict,
        outcome: RealDrainOutcome::Refused,
        because: None,
        evicted: Vec::new(),
        left: Vec::new(),
        leaders: Vec::new(),
        unforeseen: Vec::new(),
        cordoned: request
            .nodes
            .iter()
            .map(|node| CordonState {
                node: node.clone(),
                before: cordoned(node),
                after: cordoned(node),
            })
            .collect(),
        commands: Vec::new(),
        undo_command: request.kubectl.command_line(words),
        restore_commands: Vec::new(),
        helm_conflict: None,
        not_back: Vec::new(),
    }
}

fn record_poll(report: &mut DrainReport, current: &CurrentPreflight, poll: &PollResult) {
    // Count only the pods from the preflight: kubectl does not remove pods that arrived later.
    for row in current.document.removed_pods() {
        let name = format!("{}/{}", row.namespace, row.pod);
        // The old pods of a restart were already terminating.
        let was_terminating =
            row.find_pod(&current.snapshot).is_some_and(|pod| pod.metadata.is_terminating());
        if poll.remaining_pods.contains(&name) {
            report.left.push(name);
        } else if !was_terminating {
            report.evicted.push(name);
        }
    }
    for cordon in &mut report.cordoned {
        cordon.after = !poll.uncordoned.contains(&cordon.node);
    }
}

/// Returns the workloads that have fewer Ready pods than before the drain, those without any first.
fn workloads_not_back(losses: &[WorkloadLoss], poll: &PollResult) -> Vec<RecoveringWorkload> {
    let recovering = losses.iter().filter_map(|loss| {
        let key = WorkloadKey::new(&loss.kind, &loss.namespace, &loss.name);
        let ready = poll.ready_pods.get(&key).copied().unwrap_or(0);
        (ready < loss.before).then(|| RecoveringWorkload {
            object: workload_ref(&key),
            ready,
            before: loss.before,
        })
    });
    let mut recovering: Vec<RecoveringWorkload> = recovering.collect();
    recovering.sort_by_key(|workload| workload.ready > 0);
    recovering
}

/// Cordons all nodes, then drains them one at a time. A single `kubectl drain` would continue with
/// the next node after an error.
async fn run_drain(
    guard: &RestoreGuard,
    request: &DrainRequest,
    monitor: &mut DrainMonitor<'_>,
    stuck_after: Duration,
    report: &mut DrainReport,
) -> Result<(), Failure> {
    let cordon = std::iter::once("cordon").chain(request.nodes.iter().map(String::as_str));
    report.commands.push(request.kubectl.command_line(cordon));
    if let Err(refused) = guard.cordon(&request.nodes) {
        report.outcome = RealDrainOutcome::Stopped;
        report.because = Some(refused.message);
        return Ok(());
    }
    log_progress(&format!(
        "cordoned {}; to take that back: {}",
        request.nodes.join(", "),
        report.undo_command
    ));
    // Record the current state, so that there is something to report if the cluster goes away.
    monitor.poll().await?;
    for node in &request.nodes {
        let drain: Vec<String> = ["drain".to_owned(), node.clone()]
            .into_iter()
            .chain(request.flag_args.iter().cloned())
            .collect();
        report.commands.push(request.kubectl.command_line(&drain));
        let mut child = guard.spawn_drain(&drain)?;
        let (outcome, because) =
            monitor_drain(&mut child, monitor, stuck_after, &request.flags, report).await?;
        guard.record_drain_exit();
        report.outcome = outcome;
        report.because = because;
        if outcome != RealDrainOutcome::Drained {
            return Ok(());
        }
    }
    Ok(())
}

/// Monitors `kubectl drain` until it exits. Stops it if it stalls, a node is uncordoned, a Service
/// goes down unexpectedly, or the cluster becomes unreachable.
async fn monitor_drain(
    child: &mut Child,
    monitor: &mut DrainMonitor<'_>,
    stuck_after: Duration,
    flags: &DrainFlags,
    report: &mut DrainReport,
) -> Result<(RealDrainOutcome, Option<String>), Failure> {
    let (mut last_progress, mut last_progress_at) = (Vec::new(), Instant::now());
    let (mut outage_polls, mut failed_polls) = (0, 0);
    loop {
        tokio::select! {
            status = child.wait() => {
                let succeeded = status.is_ok_and(|status| status.success());
                return Ok(match succeeded {
                    true => (RealDrainOutcome::Drained, None),
                    false => (RealDrainOutcome::Failed, Some("kubectl drain ended with an error, see above".to_owned())),
                });
            }
            () = tokio::time::sleep(POLL_INTERVAL) => {}
        }
        let poll = match monitor.poll().await {
            Ok(poll) => poll,
            Err(error) => {
                failed_polls += 1;
                if failed_polls == MAX_FAILED_POLLS {
                    kill_kubectl(child).await;
                    return Err(error);
                }
                continue;
            }
        };
        failed_polls = 0;
        let stop_reason = if let Some(node) = poll.uncordoned.first() {
            Some((RealDrainOutcome::Stopped, format!("{node} was uncordoned during the drain")))
        } else if poll.unpredicted_outages.is_empty() {
            outage_polls = 0;
            None
        } else {
            outage_polls += 1;
            let names = poll.unpredicted_outages.join(", ");
            let has = singular_or_plural(poll.unpredicted_outages.len(), "has", "have");
            (outage_polls >= POLLS_UNTIL_SERVICE_DOWN).then(|| {
                report.unforeseen.clone_from(&poll.unpredicted_outages);
                (
                    RealDrainOutcome::Stopped,
                    format!("{names} {has} no ready endpoint, which was not predicted"),
                )
            })
        };
        if poll.progress != last_progress {
            last_progress = poll.progress;
            last_progress_at = Instant::now();
        }
        // A pod may use its whole grace period without visible progress.
        let stall_timeout =
            stuck_after.max(Duration::from_secs(u64::try_from(flags.grace_period).unwrap_or(0)));
        let stuck = (last_progress_at.elapsed() > stall_timeout).then(|| {
            let left: Vec<String> = poll.remaining_pods.iter().take(3).cloned().collect();
            (
                RealDrainOutcome::Stuck,
                format!(
                    "nothing has moved for {} s; it waits for {}",
                    stall_timeout.as_secs(),
                    left.join(", ")
                ),
            )
        });
        if let Some((outcome, why)) = stop_reason.or(stuck) {
            kill_kubectl(child).await;
            return Ok((outcome, Some(why)));
        }
    }
}

/// Kills kubectl so that it sends no more evictions.
async fn kill_kubectl(child: &mut Child) {
    let _ = child.kill().await;
}
