//! `drain`: runs the preflight, asks for confirmation, then runs the real `kubectl drain` and stops
//! it if something unpredicted happens.

use std::time::{Duration, Instant};

use clap::Args;
use tokio::process::Child;

use crate::checks::acceptance;
use crate::checks::drain::preflight::{self, Request};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::live::Reader;
use crate::cluster::objects::LabelSelector;
use crate::cluster::signals::Signal;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::drain_flags::{KubectlDrainFlags, selector};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{DowntimeFlags, OutputFlags, accepted};
use crate::commands::common::nodes;
use crate::commands::common::output::print;
use crate::commands::reading;
use crate::document::accepted::Accepted;
use crate::document::drain_report::{Cordon, DrainReport, Outcome};
use crate::document::drained_by::DrainedBy;
use crate::document::finding::Verdict;
use crate::document::kubectl;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::DrainPreflight;
use crate::gpustack::install;
use crate::inference;
use crate::kubernetes::drain::DrainFlags;
use crate::text::shell::shown;

use crate::commands::common::rights;
use crate::commands::execution::asking::{can_ask, confirmed, lost, show, unchanged_until_agreed};
use crate::commands::execution::child::{Kubectl, look_for_kubectl};
use crate::commands::execution::restore::{Afterwards, Changes};
use crate::commands::execution::watch::{Look, Watch};
use crate::commands::execution::way_out::WayOut;
use crate::commands::execution::{patience, printable, reported, say};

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
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = selector)]
    pub selector: Option<LabelSelector>,

    /// Do not ask
    #[arg(short, long)]
    pub yes: bool,

    /// Apply the preflight's advice, then undo it
    #[arg(long)]
    pub restore: bool,

    /// Stop after this long without progress
    #[arg(long, default_value = "5m", value_parser = patience, value_name = "DURATION")]
    pub stuck_after: Duration,

    /// kubectl drain's flags.
    #[command(flatten)]
    pub drain: KubectlDrainFlags,

    /// Drain despite these findings
    ///
    /// Give CODE or CODE=[NAMESPACE/]NAME, and separate several with commas.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = accepted, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<Accepted>,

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
const TICK: Duration = Duration::from_secs(1);

/// Number of consecutive polls without a ready endpoint before a Service counts as down. Endpoints
/// are updated slightly later than pods.
const PATIENCE: u32 = 3;

/// Number of consecutive failed polls after which the cluster counts as unreachable.
const LOST: u32 = 10;

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails on invalid arguments, an unreadable cluster, or a missing kubectl.
pub async fn run(args: &DrainArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    let flags = args.drain.flags()?;
    if args.explain_rbac {
        return rights::print_for_drain("drain", &flags, args.restore, connection);
    }
    if args.drain.dry_run.is_none() {
        printable(&args.output)?;
        look_for_kubectl()?;
        unchanged_until_agreed();
    }
    let mut now = Now::read(args, connection, &flags, args.drain.words()).await?;
    let mut report = report(&now);
    if args.drain.dry_run.is_some() {
        print(&now.document, &args.output)?;
        return Ok(u8::from(now.document.verdict != Verdict::Safe));
    }
    report.because = show(&now.document);
    let way = match args.restore || report.because.is_some() && can_ask() {
        true => WayOut::find(&now.snapshot, &now.request, &now.document),
        false => None,
    };
    // With `--yes`, the user never gets to confirm the downtime that the remediation leaves.
    let way = way.filter(|way| !args.yes || way.verdict != Verdict::Unsafe);
    if args.yes
        && let Some(node) = way.as_ref().and_then(WayOut::uncordoned_node)
    {
        report.because = Some(format!(
            "the advice uncordons {node}, which may be under repair. Check that and \
                uncordon it yourself, or run without --yes"
        ));
        print(&report, &args.output)?;
        return Ok(1);
    }
    if report.because.is_some() && way.is_none() {
        print(&report, &args.output)?;
        return Ok(if now.document.verdict == Verdict::Unknown { 3 } else { 1 });
    }
    if !agreed(&now, way.as_ref(), args.yes)? {
        report.outcome = Outcome::Declined;
        report.because = Some("you said no".to_owned());
        print(&report, &args.output)?;
        return Ok(1);
    }
    let kubectl = Kubectl::new(connection, now.snapshot.context.as_deref());
    let changes = Changes::begin(kubectl, now.request.kubectl.clone(), Afterwards::Stays);
    if let Some(way) = &way {
        report.commands.extend(way.lines());
        let before = report.cordoned.iter().filter(|cordon| cordon.before);
        let cordoned: Vec<String> = before.map(|cordon| cordon.node.clone()).collect();
        let prepared = tokio::select! {
            signal = changes.stopped() => Err((format!("stopped by {}", signal.as_str()), signal.exit())),
            prepared = way.prepare(&changes, &cordoned) => prepared.map_err(|why| (why, 1)),
        };
        report.because = match prepared {
            Ok(()) => {
                // Repeat the preflight, because others may have changed the cluster too.
                let (flags, words) = (&way.drain.flags, way.drain.flag_words.clone());
                now = Now::read(args, connection, flags, words).await?;
                report.preflight = now.document.verdict;
                let why = show(&now.document);
                // The user already accepted the remaining downtime, so only require that it
                // finishes.
                why.filter(|_| now.document.drain.outcome != DrainOutcome::Finishes)
                    .map(|why| (why, 1))
            }
            Err(why) => Some(why),
        }
        .map(|(why, exit)| {
            report.outcome = if exit == 1 { Outcome::Stopped } else { Outcome::Interrupted };
            why
        });
        if report.because.is_some() {
            changes.put_back()?;
            let exit = changes.signal().map_or(1, Signal::exit);
            return reported(&report, &args.output, exit);
        }
    }
    let Now { reader, snapshot, request, document } = &now;
    let mut watch = Watch::new(reader, snapshot, document, &request.nodes, &request.flags);
    let mut stopped = None;
    let ended = tokio::select! {
        signal = changes.stopped() => {
            stopped = Some(signal);
            report.outcome = Outcome::Interrupted;
            report.because = Some(format!("stopped by {}; accepted evictions go on", signal.as_str()));
            Ok(())
        }
        ended = drained(&changes, request, &mut watch, args.stuck_after, &mut report) => ended,
    };
    if report.outcome == Outcome::Drained && !args.restore {
        report.restore_commands = changes.leave();
    }
    // The node stays cordoned, but no further eviction is sent.
    changes.put_back()?;
    // Report the remaining pods regardless of the outcome.
    let now = watch.look().await.ok();
    let answers = now.is_some();
    if let Some(look) = now.or(watch.last.take()) {
        note(&mut report, document, &look);
    }
    report.leaders = std::mem::take(&mut watch.leaders);
    let lost = match ended {
        Ok(()) => false,
        Err(failure) => {
            report.outcome = Outcome::Failed;
            report.because = Some(failure.message);
            true
        }
    };
    if !answers {
        let why = report.because.take().unwrap_or_else(|| "kubectl has ended".to_owned());
        report.outcome = Outcome::Failed;
        report.because = Some(format!(
            "{why}; the cluster does not answer, so what is left is as it was seen last"
        ));
    }
    if report.outcome == Outcome::Drained && !report.left.is_empty() {
        report.outcome = Outcome::Failed;
        report.because = Some("kubectl has ended, and pods are left".to_owned());
    }
    let exit = match stopped {
        Some(signal) => signal.exit(),
        None if lost || !answers => 3,
        None => report.outcome.exit(),
    };
    reported(&report, &args.output, exit)
}

/// Runs the same assessment as `drain-preflight`.
pub fn judged(snapshot: &Snapshot, request: &Request) -> DrainPreflight {
    let mut assumed = snapshot.clone();
    inference::assume(&mut assumed);
    let found = install::find(&assumed, request.release.as_deref(), request.namespace.as_deref());
    preflight::assess(&assumed, &found, request)
}

/// A fresh snapshot and its preflight result.
struct Now {
    reader: Reader,
    snapshot: Snapshot,
    request: Request,
    document: DrainPreflight,
}

impl Now {
    async fn read(
        args: &DrainArgs,
        connection: &ConnectionFlags,
        flags: &DrainFlags,
        flag_words: Vec<String>,
    ) -> Result<Self, Failure> {
        let names = nodes::plain(&args.nodes);
        let question = reading::drain::Question { names: &names, each: false, flags };
        let choose =
            |snapshot: &Snapshot| nodes::named(&args.nodes, args.selector.as_ref(), snapshot);
        let (reader, mut snapshot, nodes) =
            reading::drain::with_reader(connection, &question, choose).await?;
        // Dry-run requests are acceptable here, because the command is about to write anyway.
        if args.drain.dry_run.is_none() || args.drain.asks_server() {
            reading::admission::ask(&reader, &mut snapshot, &nodes, flags).await;
        }
        let request = Request {
            nodes,
            flags: flags.clone(),
            flag_words,
            one_by_one: false,
            later: Vec::new(),
            by: DrainedBy::KUBECTL,
            accept: acceptance::with_annotations(&args.accept, &snapshot),
            max_downtime: args.downtime.max_downtime,
            kubectl: kubectl::Kubectl::new(connection.repeat()),
            release: None,
            namespace: connection.namespace.clone(),
        };
        let document = judged(&snapshot, &request);
        Ok(Self { reader, snapshot, request, document })
    }
}

/// Shows the remediation, if any, and asks the user to confirm the drain.
fn agreed(now: &Now, way: Option<&WayOut>, yes: bool) -> Result<bool, Failure> {
    let snapshot = &now.snapshot;
    let cluster =
        snapshot.context.as_deref().or(snapshot.server.as_deref()).unwrap_or("this cluster");
    let nodes = now.request.nodes.join(", ");
    let Some(way) = way else {
        let question = format!("Drain {nodes} of {cluster}?");
        return confirmed(lost(&now.document).as_deref(), &question, yes);
    };
    crate::tell!("\nThe way out, before the drain:");
    way.lines().for_each(|line| crate::tell!("  {}", shown(&line, false)));
    let down = way.downtime.iter().map(|down| format!("{down}."));
    let lost: Vec<String> = lost(&now.document).into_iter().chain(down).collect();
    let lost = (!lost.is_empty()).then(|| lost.join(" "));
    confirmed(lost.as_deref(), &format!("Do this and drain {nodes} of {cluster}?"), yes)
}

fn report(now: &Now) -> DrainReport {
    let Now { snapshot, document, request, .. } = now;
    let words = std::iter::once("uncordon".to_owned()).chain(request.nodes.iter().cloned());
    let cordoned =
        |node: &String| snapshot.nodes.find("", node).is_some_and(|node| node.spec.unschedulable);
    let mut header = document.header.clone();
    header.kind = "DrainReport";
    DrainReport {
        header,
        nodes: request.nodes.clone(),
        preflight: document.verdict,
        outcome: Outcome::Refused,
        because: None,
        evicted: Vec::new(),
        left: Vec::new(),
        leaders: Vec::new(),
        unforeseen: Vec::new(),
        cordoned: request
            .nodes
            .iter()
            .map(|node| Cordon {
                node: node.clone(),
                before: cordoned(node),
                after: cordoned(node),
            })
            .collect(),
        commands: Vec::new(),
        undo_command: request.kubectl.line(words),
        restore_commands: Vec::new(),
    }
}

fn note(report: &mut DrainReport, document: &DrainPreflight, look: &Look) {
    // Count only the pods from the preflight: kubectl does not remove pods that arrived later.
    let names = document.gone().map(|row| format!("{}/{}", row.namespace, row.pod));
    (report.left, report.evicted) = names.partition(|name| look.left.contains(name));
    for cordon in &mut report.cordoned {
        cordon.after = !look.uncordoned.contains(&cordon.node);
    }
}

/// Cordons all nodes, then drains them one at a time. A single `kubectl drain` would continue with
/// the next node after an error.
async fn drained(
    changes: &Changes,
    request: &Request,
    watch: &mut Watch<'_>,
    stuck_after: Duration,
    report: &mut DrainReport,
) -> Result<(), Failure> {
    let cordon = std::iter::once("cordon").chain(request.nodes.iter().map(String::as_str));
    report.commands.push(request.kubectl.line(cordon));
    if let Err(refused) = changes.cordon(&request.nodes) {
        report.outcome = Outcome::Stopped;
        report.because = Some(refused.message);
        return Ok(());
    }
    say(&format!(
        "cordoned {}; to take that back: {}",
        request.nodes.join(", "),
        report.undo_command
    ));
    // Record the current state, so that there is something to report if the cluster goes away.
    watch.look().await?;
    for node in &request.nodes {
        let drain: Vec<String> = ["drain".to_owned(), node.clone()]
            .into_iter()
            .chain(request.flag_words.iter().cloned())
            .collect();
        report.commands.push(request.kubectl.line(&drain));
        let mut child = changes.start(&drain)?;
        let (outcome, because) =
            watched(&mut child, watch, stuck_after, &request.flags, report).await?;
        changes.ended();
        report.outcome = outcome;
        report.because = because;
        if outcome != Outcome::Drained {
            return Ok(());
        }
    }
    Ok(())
}

/// Monitors `kubectl drain` until it exits. Stops it if it stalls, a node is uncordoned, a Service
/// goes down unexpectedly, or the cluster becomes unreachable.
async fn watched(
    child: &mut Child,
    watch: &mut Watch<'_>,
    stuck_after: Duration,
    flags: &DrainFlags,
    report: &mut DrainReport,
) -> Result<(Outcome, Option<String>), Failure> {
    let (mut last, mut moved) = (Vec::new(), Instant::now());
    let (mut unanswered, mut failed) = (0, 0);
    loop {
        tokio::select! {
            status = child.wait() => {
                let fine = status.is_ok_and(|status| status.success());
                return Ok(match fine {
                    true => (Outcome::Drained, None),
                    false => (Outcome::Failed, Some("kubectl drain ended with an error, see above".to_owned())),
                });
            }
            () = tokio::time::sleep(TICK) => {}
        }
        let look = match watch.look().await {
            Ok(look) => look,
            Err(error) => {
                failed += 1;
                if failed == LOST {
                    stop(child).await;
                    return Err(error);
                }
                continue;
            }
        };
        failed = 0;
        let because = if let Some(node) = look.uncordoned.first() {
            Some((Outcome::Stopped, format!("{node} was uncordoned during the drain")))
        } else if look.unforeseen.is_empty() {
            unanswered = 0;
            None
        } else {
            unanswered += 1;
            let names = look.unforeseen.join(", ");
            (unanswered >= PATIENCE).then(|| {
                report.unforeseen.clone_from(&look.unforeseen);
                (
                    Outcome::Stopped,
                    format!("{names} has no ready endpoint, which was not predicted"),
                )
            })
        };
        if look.progress != last {
            last = look.progress;
            moved = Instant::now();
        }
        // A pod may use its whole grace period without visible progress.
        let patience =
            stuck_after.max(Duration::from_secs(u64::try_from(flags.grace_period).unwrap_or(0)));
        let stuck = (moved.elapsed() > patience).then(|| {
            let left: Vec<String> = look.left.iter().take(3).cloned().collect();
            (
                Outcome::Stuck,
                format!(
                    "nothing has moved for {} s; it waits for {}",
                    patience.as_secs(),
                    left.join(", ")
                ),
            )
        });
        if let Some((outcome, why)) = because.or(stuck) {
            stop(child).await;
            return Ok((outcome, Some(why)));
        }
    }
}

/// Kills kubectl so that it sends no more evictions.
async fn stop(child: &mut Child) {
    let _ = child.kill().await;
}
