//! Runs one step for a script of `drain-preflight`, or for an older one of `drain-plan`. Users store
//! those scripts, so these flags are stable, although they are hidden.

use std::io::{self, Write};

use clap::{Args, ValueEnum};

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::parse_code;
use crate::commands::common::output::check_write;
use crate::commands::execution::agreement::Agreement;
use crate::commands::execution::checks::Question;
use crate::commands::execution::journal::{CordonRule, Ending};
use crate::commands::execution::{log_progress, print_report};
use crate::document::accepted::{AcceptRule, Target};
use crate::document::finding::Verdict;
use crate::document::object_change::{Field, ObjectChange, PlanObject, is_name};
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
    prepare: Vec<PreparationStep>,

    /// A Deployment to scale up, as NAMESPACE/NAME/FROM:TO
    #[arg(long, hide = true, requires = "phase", value_parser = parse_scale_up)]
    scale_up: Vec<[PreparationStep; 2]>,

    /// A Deployment to restart, as NAMESPACE/NAME/
    #[arg(long, hide = true, requires = "phase", value_parser = parse_restart)]
    restart: Vec<[PreparationStep; 2]>,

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
    /// Undo the changes
    Stop,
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
        Phase::Stop => Ending::Stop,
        Phase::Undo => Ending::Revert,
    };
    undo::run(args, &question.connection, args.script.run.clone(), ending).await
}

async fn run_job(args: &DrainArgs, question: Question, phase: Phase) -> Result<u8, Failure> {
    let (flags, current) = (&args.script, question.ask().await?);
    let run = current.new_run(flags.run.clone());
    if let Err(stop) = current.check_no_other_run(&run).await {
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
        steps: &[
            flags.prepare.clone(),
            changes_then_waits(&flags.scale_up),
            changes_then_waits(&flags.restart),
        ]
        .concat(),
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

/// Orders pairs of a change and its wait, so that all new pods start together. A Deployment with
/// several pods on the nodes is listed for each.
fn changes_then_waits(pairs: &[[PreparationStep; 2]]) -> Vec<PreparationStep> {
    let mut steps = Vec::new();
    for step in pairs.iter().map(|[change, _]| change).chain(pairs.iter().map(|[_, wait]| wait)) {
        if !steps.contains(step) {
            steps.push(step.clone());
        }
    }
    steps
}

pub(super) const NOT_FROM_A_SCRIPT: &str = "no script has this value; plan again";

fn parse_run(text: &str) -> Result<String, &'static str> {
    is_name(text).then(|| text.to_owned()).ok_or(NOT_FROM_A_SCRIPT)
}

fn parse_step(text: &str) -> Result<PreparationStep, &'static str> {
    serde_json::from_str(text).ok().filter(PreparationStep::can_be_undone).ok_or(NOT_FROM_A_SCRIPT)
}

/// Splits `NAMESPACE/NAME/REST`.
fn split_entry(text: &str) -> Option<(PlanObject, &str)> {
    let (namespace, rest) = text.split_once('/')?;
    let (name, rest) = rest.split_once('/')?;
    Some((PlanObject::parse("deployment", namespace, name)?, rest))
}

fn parse_scale_up(text: &str) -> Result<[PreparationStep; 2], &'static str> {
    let (object, counts) = split_entry(text).ok_or(NOT_FROM_A_SCRIPT)?;
    let (from, to) = counts.split_once(':').ok_or(NOT_FROM_A_SCRIPT)?;
    let [Ok(from), Ok(replicas)] = [from, to].map(str::parse::<i64>) else {
        return Err(NOT_FROM_A_SCRIPT);
    };
    let change = PreparationStep::Change(ObjectChange::of_field(
        object.clone(),
        Field::Replicas,
        from,
        replicas,
    ));
    change
        .can_be_undone()
        .then_some([change, PreparationStep::AwaitReady { object, replicas }])
        .ok_or(NOT_FROM_A_SCRIPT)
}

fn parse_restart(text: &str) -> Result<[PreparationStep; 2], &'static str> {
    let (object, _) = split_entry(text).ok_or(NOT_FROM_A_SCRIPT)?;
    Ok([PreparationStep::Restart(object.clone()), PreparationStep::AwaitRollout(object)])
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_deployment_is_changed_once_and_before_any_wait() {
        let pairs = ["app/web/2:3", "app/shop/2:3", "app/web/2:3"]
            .map(|entry| parse_scale_up(entry).unwrap());
        let [[web, web_ready], [shop, shop_ready], _] = pairs.clone();
        assert_eq!(changes_then_waits(&pairs), [web, shop, web_ready, shop_ready]);
    }

    #[test]
    fn an_entry_that_no_plan_has_is_rejected() {
        for entry in ["app/web", "app/web/3", "app/web/3:0", "app/--all/2:3"] {
            assert!(parse_scale_up(entry).is_err(), "{entry}");
        }
    }
}
