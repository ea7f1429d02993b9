//! `drain --exec`: takes nodes through their phases, in one process that may be killed at any time.
//!
//! `start` makes a plan or finds the run for `resuming`. The `runner` then reads the `cluster` and the
//! `returning` nodes, lets `next_action` choose, and performs that action: `draining`, the `work`, one
//! of the `waits`, or `settling`. Each action but the work may be repeated, so a resumed run and a
//! retry are the same thing.

mod cluster;
mod data;
mod done_file;
mod draining;
mod flags;
mod model_moves;
mod resuming;
mod returning;
mod runner;
mod settling;
mod start;
mod summary;
mod waits;
mod work;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::Format;
use crate::commands::execution::checks::Question;
use crate::commands::execution::confirmation::{cluster_name, confirm};

use self::cluster::LiveNodes;
use self::done_file::DoneFile;
use self::runner::Runner;
use super::DrainArgs;

pub(super) use self::flags::MaintenanceFlags;

pub(super) async fn run(args: &DrainArgs, mut question: Question) -> Result<u8, Failure> {
    check_setup(args)?;
    let done = DoneFile::open(args.maintenance.done.clone())?;
    let mut cluster = LiveNodes::connect(&mut question.connection).await?;

    let selected = start::selected_nodes(args, &cluster.snapshot);
    let (mut progress, data) =
        match start::find_stopped_run(args, &selected, &mut cluster, &question).await? {
            Some(progress) => {
                (start::resume(args, progress, &selected, &cluster, &question, &done)?, Vec::new())
            }
            None => start::begin(args, &question, &cluster, &done).await?,
        };
    if progress.schedule.steps.is_empty() {
        return Ok(summary::print_without_steps(&progress.schedule));
    }
    progress.work_digest = Some(args.maintenance.work_digest());
    if !start::confirm_work(args, &progress, &data, &cluster.snapshot)? {
        crate::tell!("Nothing was changed: you said no.");
        return Ok(1);
    }
    Ok(Runner::new(args, question, cluster, progress, done).run().await)
}

/// Prints the plan, for `--dry-run`.
pub(super) async fn print_plan(args: &DrainArgs, question: &Question) -> Result<u8, Failure> {
    let plan = start::print_plan(args, question).await?;
    Ok(u8::from(plan.verdict != crate::document::finding::Verdict::Safe))
}

/// Gives up the maintenance of the selected nodes, for `--undo`. Returns `None` if there is none.
pub(super) async fn give_up(
    args: &DrainArgs,
    mut question: Question,
) -> Result<Option<u8>, Failure> {
    let mut cluster = LiveNodes::connect(&mut question.connection).await?;
    let selected = start::selected_nodes(args, &cluster.snapshot);
    let Some(progress) = start::find_stopped_run(args, &selected, &mut cluster, &question).await?
    else {
        return Ok(None);
    };

    let state = format!(
        "A maintenance has stopped {}. Giving it up lifts its cordons, undoes its changes and deletes its progress.",
        progress.describe()
    );
    if !confirm(
        Some(&state),
        &format!("Give it up in {}?", cluster_name(&cluster.snapshot)),
        args.yes,
    )? {
        crate::tell!("Nothing was changed: you said no.");
        return Ok(Some(1));
    }
    Runner::new(args, question, cluster, progress, DoneFile::default()).give_up()?;
    Ok(Some(0))
}

/// Fails before the first change if the run would lack something later.
fn check_setup(args: &DrainArgs) -> Result<(), Failure> {
    if !matches!(args.output.output, Format::Table | Format::Wide) {
        let hint = "use drain-plan for the plan in that format, and stuck for the progress";
        return Err(Failure::usage("a maintenance prints only a log", Some(hint.to_owned())));
    }
    work::check_setup(&args.maintenance)?;
    if args.maintenance.move_models {
        model_moves::check_setup()?;
    }
    Ok(())
}
