//! Runs one step for a script of `drain-preflight`. Users store those scripts, so these flags are
//! stable, although they are hidden.

use std::io::{self, Write};

use clap::{Args, ValueEnum};

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::parse_code;
use crate::commands::common::output::check_write;
use crate::commands::execution::agreement::{Agreement, check_data_is_accepted};
use crate::commands::execution::checks::Question;
use crate::commands::execution::journal::{CordonRule, Ending};
use crate::commands::execution::stop::Stop;
use crate::commands::execution::{log_progress, print_report};
use crate::document::accepted::{AcceptRule, Target};
use crate::document::finding::Verdict;
use crate::document::object_change::is_name;
use crate::document::preparation::PreparationStep;

use super::job::Job;
use super::{DrainArgs, models, report, undo};

#[derive(Args, Clone, Debug)]
pub(super) struct ScriptFlags {
    /// The step to run
    #[arg(long, hide = true, requires_all = ["run", "yes"], conflicts_with_all = ["dry_run", "selector"])]
    pub phase: Option<Phase>,

    /// Ask the user about a load that cannot be confirmed
    #[arg(long, hide = true, requires = "phase")]
    pub ask: bool,

    /// The id of the script
    #[arg(long, hide = true, requires = "phase", value_parser = parse_run)]
    run: Option<String>,

    /// The nodes that were cordoned when the plan was made
    #[arg(long, hide = true, requires = "phase", value_delimiter = ',')]
    was_cordoned: Vec<String>,

    /// A step of the preparation, as JSON
    #[arg(long = "step", hide = true, requires = "phase", value_parser = parse_step)]
    steps: Vec<PreparationStep>,

    /// A finding that the plan has announced
    #[arg(long, hide = true, requires = "phase", value_parser = parse_expected)]
    expect: Vec<AcceptRule>,

    /// A workload whose outage the plan has announced, as NAMESPACE/NAME
    #[arg(long, hide = true, requires = "phase")]
    expect_down: Vec<String>,

    /// The worst verdict of the announced findings
    #[arg(long, hide = true, requires = "phase", value_parser = parse_verdict)]
    expect_verdict: Option<Verdict>,

    /// The worst verdict of any other finding
    #[arg(long, hide = true, requires = "phase", value_parser = parse_verdict)]
    tolerate: Option<Verdict>,
}

impl ScriptFlags {
    /// Returns `None` if the script tolerates any outage.
    fn announced_outages(&self) -> Option<&[String]> {
        (self.tolerate <= Some(Verdict::Safe)).then_some(&self.expect_down)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum Phase {
    /// Prepare without a cordon
    Change,
    /// Cordon and prepare
    Prepare,
    /// Cordon and evict
    Evict,
    /// Print the replicas of the models on the nodes
    CountModels,
    /// Check that those models answer on other nodes
    CheckModels,
    /// Wait for --wait-until-loaded
    Wait,
    /// Lift the cordon
    Uncordon,
    /// Leave the cordon and the changes to the user
    Keep,
    /// Undo the changes, and lift the cordon
    Undo,
}

pub(super) async fn run(args: &DrainArgs, question: Question, phase: Phase) -> Result<u8, Failure> {
    let ending = match phase {
        Phase::Change | Phase::Prepare | Phase::Evict => {
            return run_job(args, question, phase).await;
        }
        Phase::CountModels => {
            let counts = models::count(
                &models::connect(&question.connection).await?,
                &args.nodes,
                &args.script.was_cordoned,
            )
            .await?;
            return check_write(writeln!(io::stdout(), "{}", counts.join(","))).map(|()| 0);
        }
        Phase::CheckModels => {
            models::check(
                &models::connect(&question.connection).await?,
                &args.nodes,
                args.script.announced_outages(),
                args.wait_options(),
            )
            .await?;
            return Ok(0);
        }
        Phase::Wait => return models::wait(args, &question.connection).await,
        Phase::Uncordon => Ending::Uncordon,
        Phase::Keep => Ending::Keep,
        Phase::Undo => Ending::Revert,
    };
    undo::run(args, &question.connection, args.script.run.clone(), ending).await
}

async fn run_job(args: &DrainArgs, question: Question, phase: Phase) -> Result<u8, Failure> {
    let (flags, current) = (&args.script, question.ask().await?);
    let run = current.new_run(flags.run.clone());
    let data = check_data_is_accepted(&current.document.findings).map_err(|stop| Stop {
        hint: stop.hint.map(|hint| format!("{hint} to the command that writes this script")),
        ..stop
    });
    if let Err(stop) = current.check_no_other_run(&run).await.and(data) {
        return report::print_unchanged(&current, stop, &args.output);
    }

    let job = Job {
        cordon: &|node| match phase {
            Phase::Change => CordonRule::Skip,
            _ if flags.was_cordoned.contains(node) => CordonRule::Ensure,
            _ => CordonRule::Exclusive,
        },
        agreement: Agreement::new(
            flags.expect.clone(),
            flags.expect_verdict.unwrap_or(Verdict::AtRisk),
            flags.tolerate.unwrap_or(Verdict::Safe),
        ),
        announced_outages: flags.announced_outages(),
        steps: &flags.steps,
        plan: None,
        after_failed_evictions: (phase == Phase::Evict).then_some(Ending::Stop),
        after_success: Ending::Pause,
        wait: args.wait_options(),
    };
    let (report, exit) = job.run(run, current).await;
    if exit != 0 {
        return print_report(&report, &args.output, exit);
    }
    report.not_undone.iter().for_each(|note| log_progress(note));
    Ok(0)
}

pub(super) const NOT_FROM_A_SCRIPT: &str = "no script has this value; plan again";

fn parse_run(text: &str) -> Result<String, &'static str> {
    is_name(text).then(|| text.to_owned()).ok_or(NOT_FROM_A_SCRIPT)
}

fn parse_step(text: &str) -> Result<PreparationStep, &'static str> {
    serde_json::from_str(text).ok().filter(PreparationStep::can_be_undone).ok_or(NOT_FROM_A_SCRIPT)
}

/// Unlike `--accept`, it also takes `not-assessed`, because a plan may hold only under a condition.
pub(super) fn parse_expected(text: &str) -> Result<AcceptRule, String> {
    let (code, target) = text
        .split_once('=')
        .map_or((text, Target::All), |(code, name)| (code, Target::Name(name.to_owned())));
    Ok(AcceptRule::Code { code: parse_code(code)?, target })
}

fn parse_verdict(text: &str) -> Result<Verdict, &'static str> {
    let all = [Verdict::Safe, Verdict::AtRisk, Verdict::Unknown, Verdict::Unsafe];
    all.into_iter().find(|verdict| verdict.as_str() == text).ok_or(NOT_FROM_A_SCRIPT)
}
