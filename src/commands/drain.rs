//! `drain`: runs the preflight, asks for confirmation, then runs the real `kubectl drain` and stops
//! it if something unpredicted happens.
//!
//! `job` does the work, also for one step of a `script`. `undo` ends a run of an earlier process.
//! `maintenance` takes several nodes through their drains and their work.

mod job;
mod maintenance;
mod models;
mod report;
mod script;
mod undo;

use std::time::Duration;

use clap::Args;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::objects::LabelSelector;
use crate::commands::common::drain_flags::{KubectlDrainFlags, parse_selector};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{DowntimeFlags, OutputFlags, parse_accept};
use crate::commands::common::output::print;
use crate::commands::common::rbac;
use crate::commands::execution::agreement::check_patience;
use crate::commands::execution::agreement::{Agreement, check_data_is_accepted};
use crate::commands::execution::checks::{CurrentPreflight, Question};
use crate::commands::execution::child::require_kubectl;
use crate::commands::execution::confirmation::{
    can_prompt, cluster_name, confirm, describe_permanent_losses, exit_unchanged_on_signal,
    print_leftovers, print_summary,
};
use crate::commands::execution::executable_plan::ExecutablePlan;
use crate::commands::execution::journal::{CordonRule, Ending};
use crate::commands::execution::model_wait::WaitOptions;
use crate::commands::execution::stop::Stop;
use crate::commands::execution::{check_report_format, parse_timeout, print_report};
use crate::document::accepted::AcceptRule;
use crate::document::drain_report::RealDrainOutcome;
use crate::document::finding::Verdict;
use crate::document::models::ModelCount;
use crate::document::phrasing::{capitalize_clause, with_period};
use crate::text::shell::escape_command;

use self::job::Job;
use self::maintenance::MaintenanceFlags;
use self::script::ScriptFlags;

/// Arguments of `drain`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "It predicts the drain, asks you, and then runs and watches the real kubectl drain. \
        Without --until, the node stays cordoned until you uncordon it.\n\nExit codes: 0 drained, as predicted; 1 stopped, stuck, \
        failed, declined, unsafe or an unannounced outage; \
        2 usage; 3 unknown, or the cluster was lost; 130 Ctrl-C."
)]
pub struct DrainArgs {
    /// Nodes to drain
    #[arg(value_name = "NODE", required_unless_present_any = ["selector", "explain_rbac", "wait_until_loaded", "plan"], conflicts_with = "selector")]
    pub nodes: Vec<String>,

    /// Drain the nodes with these labels
    #[arg(short = 'l', long, value_name = "SELECTOR", value_parser = parse_selector)]
    pub selector: Option<LabelSelector>,

    /// Do not ask
    ///
    /// To delete an application's data, it also needs --accept local-data.
    #[arg(short, long)]
    pub yes: bool,

    /// Apply the preflight's advice, then undo it
    #[arg(long)]
    pub prepare: bool,

    /// Only undo what an unfinished run has left
    #[arg(long, conflicts_with_all = ["prepare", "dry_run", "output", "phase"])]
    pub undo: bool,

    /// Stop after this long without progress
    ///
    /// The default is 5m, and longer while a pod is starting or stopping.
    #[arg(long, value_parser = parse_timeout, value_name = "DURATION")]
    pub stuck_after: Option<Duration>,

    /// Only wait until GPUStack's models answer
    ///
    /// Give NAMESPACE/MODEL=REPLICAS, and separate several with commas. It waits for up to an hour,
    /// or for --stuck-after.
    #[arg(long, value_name = "MODELS", value_delimiter = ',', conflicts_with_all = ["nodes", "selector", "prepare", "undo", "dry_run", "output"])]
    pub wait_until_loaded: Vec<ModelCount>,

    /// Wait this long for a model that cannot be asked
    ///
    /// Without it, you confirm the load. With --yes or without a terminal, the default is 20m.
    #[arg(long, value_parser = parse_timeout, value_name = "DURATION")]
    pub load_time: Option<Duration>,

    /// The work on each node.
    #[command(flatten)]
    maintenance: MaintenanceFlags,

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

    /// The hidden flags of the scripts.
    #[command(flatten)]
    script: ScriptFlags,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

impl DrainArgs {
    fn wait_options(&self) -> WaitOptions {
        // A maintenance with a command asks only once.
        let asks = if self.maintenance.until.is_some() {
            self.maintenance.exec.is_none()
        } else {
            !self.yes || self.script.ask
        };
        let is_attended = asks && can_prompt();
        WaitOptions { load_time: self.load_time, stuck_after: self.stuck_after, is_attended }
    }

    fn question(&self, connection: &ConnectionFlags) -> Result<Question, Failure> {
        let mut question = Question::new(
            connection,
            self.nodes.clone(),
            self.drain.to_drain_flags()?,
            self.drain.to_args(),
        );
        question.selector.clone_from(&self.selector);
        question.request.accept.clone_from(&self.accept);
        question.request.max_downtime = self.downtime.max_downtime;
        // Dry-run requests are acceptable here, because the command is about to write anyway.
        question.sends_dry_runs = self.drain.dry_run.is_none() || self.drain.is_server_dry_run();
        question.asks_webhooks = Some(self.drain.allows_dry_runs());
        Ok(question)
    }
}

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails on invalid arguments, an unreadable cluster, or a missing kubectl.
pub(crate) async fn run(args: &DrainArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    let question = args.question(connection)?;
    if args.explain_rbac {
        rbac::print_for_drain(
            "drain",
            &question.request.flags,
            args.prepare || args.undo || args.maintenance.until.is_some(),
            connection,
        )?;
        return rbac::print_proxy_note();
    }
    if args.drain.dry_run.is_some() && args.drain.allows_dry_runs() {
        if args.maintenance.until.is_some() {
            return maintenance::print_plan(args, &question).await;
        }
        let document = question.ask().await?.document;
        print(&document, &args.output)?;
        return Ok(u8::from(document.findings.verdict() != Verdict::Safe));
    }

    if !args.wait_until_loaded.is_empty() {
        return models::wait(args, connection).await;
    }
    check_report_format(&args.output)?;
    require_kubectl()?;
    exit_unchanged_on_signal();
    if args.maintenance.until.is_some() {
        return maintenance::run(args, question).await;
    }
    if args.undo {
        if let Some(exit) = maintenance::give_up(args, question).await? {
            return Ok(exit);
        }
        return undo::run(args, connection, None, Ending::Revert).await;
    }
    if let Some(phase) = args.script.phase {
        return script::run(args, question, phase).await;
    }

    let current = question.ask().await?;
    let run = current.new_run(None);
    let decision = match current.check_no_other_run(&run).await {
        Ok(()) => decide(&current, args)?,
        Err(stop) => Err(stop),
    };
    let plan = match decision {
        Ok(plan) => plan,
        Err(stop) => return report::print_unchanged(&current, stop, &args.output),
    };

    let job = Job {
        cordon: &|_| CordonRule::Ensure,
        agreement: Agreement::to_preflight(&current),
        announced_outages: None,
        steps: plan.as_ref().map_or(&[], |plan| &plan.steps),
        plan: plan.as_ref(),
        after_failed_evictions: Some(Ending::Restore),
        after_success: if args.prepare { Ending::Restore } else { Ending::Keep },
        wait: args.wait_options(),
    };
    let (report, exit) = job.run(run, current).await;
    print_report(&report, &args.output, exit)
}

/// Shows the preflight, and asks the user. Returns the plan that they agree to, or the refusal.
fn decide(
    current: &CurrentPreflight,
    args: &DrainArgs,
) -> Result<Result<Option<ExecutablePlan>, Stop>, Failure> {
    let document = &current.document;
    print_leftovers(current);
    let objection = print_summary(document);
    if let Err(stop) = check_patience(current, args.stuck_after) {
        return Ok(Err(stop));
    }
    let may_avoid_outage = !args.yes && document.findings.verdict() == Verdict::AtRisk;
    let is_required = args.prepare || objection.is_some();
    let wants_plan = args.prepare || (is_required || may_avoid_outage) && can_prompt();
    let plan = if wants_plan { ExecutablePlan::find(current) } else { None };

    // With `--yes`, the user never gets to confirm the downtime that the remediation leaves.
    let plan = plan.filter(|plan| !args.yes || plan.verdict != Verdict::Unsafe);
    if args.yes
        && let Some(node) = plan.as_ref().and_then(ExecutablePlan::uncordoned_node)
    {
        let because = format!(
            "the advice uncordons {node}, which may be under repair. Check that and \
                uncordon it yourself, or run without --yes"
        );
        return Ok(Err(Stop::with_outcome(RealDrainOutcome::Refused, because)));
    }
    if let (Some(because), None) = (objection, &plan) {
        let exit = if document.findings.verdict() == Verdict::Unknown { 3 } else { 1 };
        return Ok(Err(Stop { exit, ..Stop::with_outcome(RealDrainOutcome::Refused, because) }));
    }

    if args.yes
        && let Err(stop) = check_data_is_accepted(&document.findings)
    {
        return Ok(Err(stop));
    }

    if confirm_drain(current, plan.as_ref(), args)? {
        return Ok(Ok(plan));
    }
    // Whoever declines an optional plan may still want the plain drain.
    if !is_required && plan.is_some() && confirm_drain(current, None, args)? {
        return Ok(Ok(None));
    }
    Ok(Err(Stop::with_outcome(RealDrainOutcome::Declined, "you said no")))
}

/// Shows the remediation, if any, and asks the user to confirm the drain.
fn confirm_drain(
    current: &CurrentPreflight,
    plan: Option<&ExecutablePlan>,
    args: &DrainArgs,
) -> Result<bool, Failure> {
    let (snapshot, yes) = (&current.snapshot, args.yes);
    let cluster = cluster_name(snapshot);
    let nodes = current.request.nodes.join(", ");
    let Some(plan) = plan else {
        let question = format!("Drain {nodes} of {cluster}?");
        return confirm(
            describe_permanent_losses(&current.document.findings).as_deref(),
            &question,
            yes,
        );
    };
    crate::tell!("\nThe plan, before the drain:");
    plan.preparation_commands().for_each(|line| crate::tell!("  {}", escape_command(&line, false)));
    let down = plan.downtime.iter().map(|down| format!("{down}."));
    let is_avoided = |effect: &String| args.prepare && plan.helm_conflict.as_ref() == Some(effect);
    let effects = plan.side_effects.iter().filter(|effect| !is_avoided(effect));
    let effects = effects.map(|effect| with_period(&capitalize_clause(effect)));
    let permanent = describe_permanent_losses(&current.document.findings).into_iter();
    let lost: Vec<String> = permanent.chain(down).chain(effects).collect();
    let lost = (!lost.is_empty()).then(|| lost.join(" "));
    confirm(lost.as_deref(), &format!("Do this and drain {nodes} of {cluster}?"), yes)
}
