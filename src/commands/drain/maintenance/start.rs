//! Plans a new maintenance, or finds the one to resume. Nothing here changes the cluster.

use std::io::{self, IsTerminal};
use std::time::{Duration, Instant};

use crate::checks::acceptance;
use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::objects::HasUid;
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::failure::Failure;
use crate::commands::common::nodes;
use crate::commands::common::output::print;
use crate::commands::drain::DrainArgs;
use crate::commands::execution::agreement::check_data_is_accepted;
use crate::commands::execution::checks::{Question, with_assumptions};
use crate::commands::execution::confirmation::{cluster_name, confirm, describe_permanent_losses};
use crate::commands::execution::log_progress;
use crate::commands::execution::restore::new_run_id;
use crate::commands::execution::stop::Stop;
use crate::commands::reading::all_kinds;
use crate::document::accepted::AcceptRule;
use crate::document::drain_plan::DrainPlan;
use crate::document::drain_plan::Rerun;
use crate::document::finding::{Finding, Verdict};
use crate::document::phrasing::{describe_nodes, pluralize};
use crate::document::schedule::Schedule;
use crate::fixes::FixContext;
use crate::gpustack::install;
use crate::gpustack::models::NON_GPUSTACK_SELECTOR;
use crate::kubernetes::selectors;
use crate::maintenance::drain_plan;
use crate::maintenance::next_action::WorkEnd;
use crate::maintenance::records::progress::{self, NodePhase, Progress};
use crate::remediation::proposed;
use crate::text::shell::{escape_command, shell_quote};

use super::cluster::LiveNodes;
use super::data;
use super::done_file::DoneFile;
use super::flags::Until;
use super::resuming;
use super::summary::print_note;

/// The progress is an argument of kubectl, which Linux limits to 128 KiB. This leaves space for a step and for quoting.
const MAX_SCHEDULE_BYTES: usize = 90_000;

/// Returns the nodes that the user has selected. A named node need not exist any more.
pub(super) fn selected_nodes(args: &DrainArgs, snapshot: &Snapshot) -> Vec<String> {
    match (&args.maintenance.plan, &args.selector) {
        (Some(plan), _) => plan.nodes().chain(&plan.left_out).cloned().collect(),
        (None, Some(selector)) => nodes::resolve(&[], Some(selector), snapshot).unwrap_or_default(),
        (None, None) => nodes::strip_kind_prefixes(&args.nodes),
    }
}

/// Returns the unfinished run of the selected nodes. Fails if its process still lives.
pub(super) async fn find_stopped_run(
    args: &DrainArgs,
    selected: &[String],
    cluster: &mut LiveNodes,
    question: &Question,
) -> Result<Option<Progress>, Failure> {
    if let Some((node, key, error)) = progress::unreadable(&cluster.snapshot)
        .into_iter()
        .find(|(node, ..)| selected.contains(node))
    {
        let command = question.request.kubectl.command_line([
            "annotate",
            "nodes",
            "--all",
            &format!("{key}-"),
        ]);
        return Err(Stop::new(format!("the progress of a maintenance on {node} {error}"))
            .with_hint(format!("to start over with all nodes, run: {command}"))
            .into());
    }

    let find = |snapshot: &Snapshot| {
        progress::all(snapshot)
            .into_iter()
            .find(|run| run.is_selected(selected, args.selector.as_ref()))
    };
    let Some(found) = find(&cluster.snapshot) else { return Ok(None) };
    let is_live = |cluster: &LiveNodes| {
        found.is_live(cluster.snapshot.observed_at.unwrap_or_else(|| cluster.reader.clock().now()))
    };
    if is_live(cluster) {
        log_progress("checking whether the earlier maintenance still runs");
    }
    while is_live(cluster) {
        tokio::time::sleep(Duration::from_secs(1)).await;
        cluster.refresh().await?;
        if find(&cluster.snapshot).is_none_or(|current| current.revision != found.revision) {
            let because =
                format!("another process is running this maintenance. It is {}", found.describe());
            return Err(Stop::new(because)
                .with_hint("wait for that process, or stop it. `stuck` shows its progress")
                .into());
        }
    }
    Ok(Some(found))
}

/// Reads the cluster, and returns the request for a plan of the nodes that `select` finds in it.
pub(super) async fn read_request(
    question: &Question,
    select: impl FnOnce(&Snapshot) -> Result<Vec<String>, Failure>,
) -> Result<(Snapshot, DrainRequest), Failure> {
    let snapshot = with_assumptions(&all_kinds::read(&question.connection).await?);
    let mut request = question.request.clone();
    request.nodes = select(&snapshot)?;
    request.accept = AcceptRule::for_reboots(&acceptance::rules_from_flags_and_annotations(
        &request.accept,
        &snapshot,
    ));
    request.kubectl = request.kubectl.with_helm_workloads(&snapshot);
    request.one_by_one = true;
    Ok((snapshot, request))
}

pub(super) async fn print_plan(
    args: &DrainArgs,
    question: &Question,
) -> Result<DrainPlan, Failure> {
    let select =
        |snapshot: &Snapshot| nodes::resolve(&args.nodes, args.selector.as_ref(), snapshot);
    let (snapshot, request) = read_request(question, select).await?;

    let progress = ProgressLine::new("planning the drains", Instant::now());
    let max_nodes = args.maintenance.max_unavailable.unwrap_or(1);
    let mut plan = drain_plan::assess(&snapshot, &request, max_nodes, args.prepare);
    plan.rerun = suggest_flags(args, &plan, &snapshot, request.clone());
    let installations = install::find(&snapshot, None, request.namespace.as_deref());
    proposed::advise_on_plan(
        FixContext::new(&snapshot, installations.single()),
        &mut plan,
        &request.kubectl,
    );
    drop(progress);

    plan.is_automatic = true;
    print(&plan, &args.output)?;
    Ok(plan)
}

/// Returns the user's command with the flags that let it drain more of the blocked nodes.
fn suggest_flags(
    args: &DrainArgs,
    plan: &DrainPlan,
    snapshot: &Snapshot,
    mut request: DrainRequest,
) -> Option<Rerun> {
    let (mut flags, mut reasons) = (Vec::new(), Vec::new());
    let mut blocked = plan.blocked.len();
    if plan.blocked.iter().any(|node| node.refuses_models) && request.flags.pod_selector.is_none() {
        flags.push(format!("--pod-selector={NON_GPUSTACK_SELECTOR}"));
        reasons.push(
            "--pod-selector, so that the drains skip the models, and only the work stops them",
        );
        request.flags.pod_selector = selectors::parse(NON_GPUSTACK_SELECTOR).ok();
        blocked = drain_plan::assess(snapshot, &request, 1, args.prepare).blocked.len();
    }
    if blocked > 0
        && !args.prepare
        && drain_plan::assess(snapshot, &request, 1, true).blocked.len() < blocked
    {
        flags.push("--prepare".to_owned());
        reasons.push("--prepare, which restarts or scales the workloads that their PDBs hold");
    }
    if flags.is_empty() {
        return None;
    }

    let mut words = vec!["kubectl".to_owned(), "gpustack-ha".to_owned()];
    let mut given = std::env::args_os().skip(1).map(|word| word.to_string_lossy().into_owned());
    while let Some(word) = given.next() {
        // An answer never has a credential.
        if word == "--token" {
            given.next();
        } else if !word.starts_with("--token=") {
            words.push(word);
        }
    }
    let command: Vec<String> = words.iter().chain(&flags).map(|word| shell_quote(word)).collect();
    Some(Rerun { step: format!("add {}", reasons.join(", and ")), command: command.join(" ") })
}

/// Returns the progress of a new run, and the findings about the data that it deletes.
pub(super) async fn begin(
    args: &DrainArgs,
    question: &Question,
    cluster: &LiveNodes,
    done: &DoneFile,
) -> Result<(Progress, Vec<Finding>), Failure> {
    if args.maintenance.resume.is_some() {
        return Err(Failure::usage(
            "these nodes have no unfinished maintenance",
            Some("to start one, leave out --resume".to_owned()),
        ));
    }
    let (mut schedule, data) = match &args.maintenance.plan {
        Some(script) => {
            let mut schedule = schedule_of_script(script.clone(), cluster, done)?;
            let data = data::check_script(&mut schedule, args, question).await?;
            (schedule, data)
        }
        None => {
            let plan = print_plan(args, question).await?;
            (schedule_of_plan(&plan)?, data::of_plan(&plan))
        }
    };
    if args.yes {
        check_data_is_accepted(&data)?;
    }
    // A resumed run keeps what was agreed, even without the flag.
    let agreed = data.iter().map(|finding| AcceptRule::announced(&finding.key()).to_string());
    schedule.findings.extend(agreed);

    if serde_json::json!(schedule).to_string().len() > MAX_SCHEDULE_BYTES {
        return Err(Failure::usage(
            "the plan is too large to be recorded on a node",
            Some("split the nodes into several runs, with -l".to_owned()),
        ));
    }
    let clock = cluster.reader.clock();
    Ok((Progress::new(new_run_id(clock), clock.now(), args.selector.clone(), schedule), data))
}

fn schedule_of_plan(plan: &DrainPlan) -> Result<Schedule, Stop> {
    let Some(step) = plan.steps.iter().find(|step| step.verdict > Verdict::AtRisk) else {
        return Ok(Schedule::from_plan(plan));
    };
    let stop = Stop::new(format!(
        "the verdict for {} is {}, so nothing was changed",
        describe_nodes(&step.nodes),
        step.verdict.as_str()
    ));
    if step.verdict == Verdict::Unknown {
        return Err(Stop { exit: 3, ..stop.with_hint("the plan says what could not be checked") });
    }
    Err(stop.with_hint("fix the unsafe risks, or accept each with --accept CODE=NAME"))
}

/// Drops the nodes that a script has finished. Fails if it was made for another cluster.
fn schedule_of_script(
    mut schedule: Schedule,
    cluster: &LiveNodes,
    done: &DoneFile,
) -> Result<Schedule, Stop> {
    let mut is_same_cluster = false;
    for (name, uid) in schedule.steps.iter_mut().flatten() {
        let Some(node) = cluster.node(name) else { continue };
        if uid.is_empty() {
            node.uid().clone_into(uid);
        }
        is_same_cluster |= *uid == node.uid();
    }

    let finished: Vec<String> =
        schedule.nodes().filter(|name| done.contains(name)).cloned().collect();
    if !finished.is_empty() {
        print_note(&format!("Done before, according to the DONE file: {}.", finished.join(", ")));
    }
    schedule.steps.iter_mut().for_each(|step| step.retain(|name, _| !done.contains(name)));
    schedule.steps.retain(|step| !step.is_empty());
    if !is_same_cluster && !schedule.steps.is_empty() {
        return Err(Stop::new(
            "none of the planned nodes exists. This is another cluster, or they were all replaced",
        )
        .with_hint("plan again"));
    }
    Ok(schedule)
}

/// Adapts a stopped run to the flags, and shows it. It keeps its order, because a new plan would
/// count a node that is rebooting as failed.
pub(super) fn resume(
    args: &DrainArgs,
    mut progress: Progress,
    selected: &[String],
    cluster: &LiveNodes,
    question: &Question,
    done: &DoneFile,
) -> Result<Progress, Stop> {
    let position = progress.describe();
    let undo = question.request.kubectl.command_to_undo_run(&progress.current_nodes());
    let is_other_work =
        progress.work_digest.is_some_and(|digest| digest != args.maintenance.work_digest());
    let resolved = match args.maintenance.resume {
        Some(how) if is_other_work => {
            resuming::resolve_other_work(&mut progress, how, &cluster.snapshot)
        }
        Some(how) => resuming::resolve(&mut progress, how, &cluster.snapshot),
        None if is_other_work => {
            resuming::check_other_work(&progress, &cluster.snapshot, &undo).map(|()| None)?
        }
        None => None,
    };
    let remaining =
        progress.schedule.steps[progress.finished_steps..].iter().flat_map(|step| step.keys());
    // The work may have changed the labels of its node.
    let has_worked = |name: &String| {
        progress.step.nodes.get(name).is_some_and(|node| {
            node.phase >= NodePhase::Return
                || node.phase == NodePhase::Work && args.maintenance.exec.is_some()
        })
    };
    let others: Vec<String> = remaining
        .filter(|name| {
            cluster.node(name).is_some() && !selected.contains(name) && !has_worked(name)
        })
        .cloned()
        .collect();
    if !others.is_empty() {
        let because = format!(
            "an unfinished maintenance of these nodes also covers {}",
            describe_nodes(&others)
        );
        return Err(Stop::new(because)
            .with_hint(format!("select all its nodes to resume it, or give it up with: {undo}")));
    }

    let schedule = &mut progress.schedule;
    if let Some(script) = &args.maintenance.plan {
        *schedule = Schedule {
            steps: std::mem::take(&mut schedule.steps),
            findings: data::resumed_findings(schedule, script),
            checks_etcd: schedule.checks_etcd || script.checks_etcd,
            ..script.clone()
        };
    }
    // Newer nodes are replacements, and a script may have finished nodes in an earlier run.
    let is_older = |name: &String| {
        cluster
            .node(name)
            .is_some_and(|node| node.metadata.creation_timestamp.get() < Some(progress.started))
    };
    let unplanned = selected.iter().filter(|name| {
        is_older(name) && !done.contains(name) && !schedule.nodes().any(|planned| planned == *name)
    });
    schedule.left_out = unplanned.cloned().collect();

    print_note(&format!(
        "Resuming the maintenance of {}. It stopped {}.",
        progress.started.strftime("%F %R UTC"),
        position
    ));
    resolved.iter().for_each(|sentence| print_note(sentence));
    let Schedule { outages, only_replicas, findings, .. } = &progress.schedule;
    for (label, names) in [
        ("Done before", progress.finished_nodes()),
        ("Planned outages", outages.union(only_replicas).cloned().collect()),
        ("Planned risks", findings.iter().cloned().collect()),
    ] {
        if !names.is_empty() {
            print_note(&format!("{label}: {}.", names.join(", ")));
        }
    }
    Ok(progress)
}

/// Says what happens on each node, and asks the user.
pub(super) fn confirm_work(
    args: &DrainArgs,
    progress: &Progress,
    data: &[Finding],
    snapshot: &Snapshot,
) -> Result<bool, Failure> {
    let flags = &args.maintenance;
    let work = if flags.exec.is_some() { "runs your command" } else { "asks you to do the work" };
    let end = match flags.work_end() {
        WorkEnd::Exit => "uncordons the node",
        WorkEnd::Reboot => "uncordons the node after its reboot",
        WorkEnd::Replacement => "waits until the node is replaced",
        WorkEnd::PossibleReboot => "watches the node for a minute to see whether it reboots",
    };
    crate::tell!("");
    print_note(&format!("After each drain, the plugin {work}, and {end}."));
    // The command may contain a secret, so it stays out of logs.
    if io::stderr().is_terminal()
        && let Some(command) = &flags.exec
    {
        crate::tell!("  {}", escape_command(command, false));
    }
    flags.warnings().into_iter().for_each(print_note);
    if flags.move_models {
        print_note(
            "It first moves the models that have no other replica, except for those with roles.",
        );
    }
    if flags.until == Some(Until::Guess) {
        print_note(
            "That is a guess. To state what ends the work, set UNTIL to exit, reboot or replaced.",
        );
    }

    let count = progress.schedule.steps[progress.finished_steps..].iter().flatten().count();
    confirm(
        describe_permanent_losses(data).as_deref(),
        &format!("Do this for {} of {}?", pluralize(count, "node"), cluster_name(snapshot)),
        args.yes,
    )
}
