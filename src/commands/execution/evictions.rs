//! Runs `kubectl drain` for one node at a time, and stops it if something unpredicted happens.

use std::collections::BTreeSet;

use crate::document::drain_report::RealDrainOutcome;
use crate::document::models::{ModelCount, ModelFate};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::kubernetes::workloads::WorkloadKey;

use super::agreement::Agreement;
use super::checks::CurrentPreflight;
use super::journal::Ending;
use super::model_wait::{ModelWait, WaitOptions};
use super::objects::WriteError;
use super::restore::RestoreGuard;
use super::stop::Stop;
use super::watch::{DrainMonitor, Stage};
use super::{engines, log_progress};

/// Drains the nodes, and adds each command to `commands`. A single `kubectl drain` would not wait
/// for the replacements, and would continue with the next node after an error. A script passes the
/// outages that its plan has `announced`.
pub(crate) async fn run(
    guard: &RestoreGuard,
    monitor: &mut DrainMonitor,
    fallback: Ending,
    announced: Option<&[String]>,
    wait: WaitOptions,
    commands: &mut Vec<String>,
) -> Result<(), Stop> {
    let request = monitor.current.request.clone();
    let (mut evicted, mut models) = (BTreeSet::new(), ModelWait::new(wait));
    // The report needs a state even if the cluster goes away.
    monitor.poll().await?;
    let agreement = Agreement::to_outages(&monitor.current, announced);
    for (index, node) in request.nodes.iter().enumerate() {
        // The last preflight is current only for the first node.
        if index > 0 || agreement.check(&monitor.current.document).is_err() {
            await_replacements(&evicted, &agreement, guard, monitor).await?;
            while !models.poll(&monitor.current.reader).await? {
                monitor.tick(guard, Stage::Evictions).await?;
            }
            let mut question = monitor.current.question.clone();
            question.request.nodes = vec![node.clone()];
            question.check_again(guard, &agreement).await?;
            monitor.poll().await?;
        }
        monitor.check(Stage::Evictions)?;
        let counts = if index + 1 < request.nodes.len() {
            count_evicted_models(&monitor.current, node).await?
        } else {
            Vec::new()
        };

        let words = [&["drain".to_owned(), node.clone()], request.flag_args.as_slice()].concat();
        let mut kubectl = guard.spawn_drain(&words, fallback)?;
        commands.push(request.kubectl.command_line(&words));
        monitor.start_wait();
        let status = loop {
            tokio::select! {
                status = kubectl.child.wait() => break status,
                ticked = monitor.tick(guard, Stage::Evictions) => ticked?,
            }
            let remaining: Vec<String> =
                monitor.last.iter().flat_map(|poll| poll.remaining_pods.clone()).collect();
            monitor.check_progress(Stage::Evictions, &remaining)?;
        };
        guard.record_drain_exit();
        if !status.is_ok_and(|status| status.success()) {
            // The last line has the error that ended it.
            let error = WriteError::from_stderr(
                &kubectl.errors.await.unwrap_or_default().pop().unwrap_or_default(),
            );
            return Err(Stop {
                outcome: RealDrainOutcome::Failed,
                ..error.into_stop("kubectl drain ended with an error")
            });
        }
        evicted.extend(monitor.current.workloads_on(node));
        models.start(counts);
    }
    Ok(())
}

/// Counts the replicas to wait for, of the models that GPUStack restarts on the cordoned node.
async fn count_evicted_models(
    current: &CurrentPreflight,
    node: &String,
) -> Result<Vec<ModelCount>, Stop> {
    let restarted = || {
        current
            .document
            .models
            .iter()
            .filter(|row| row.node == *node && row.fate == ModelFate::Returns)
    };
    if restarted().next().is_none() {
        return Ok(Vec::new());
    }
    let nodes = std::slice::from_ref(node);
    let mut models = engines::on_nodes(&current.reader, nodes).await?;
    models.retain(|model| restarted().any(|row| row.model == model.name));
    Ok(models.iter().map(|model| model.count_returning(nodes)).collect())
}

async fn await_replacements(
    evicted: &BTreeSet<WorkloadKey>,
    agreement: &Agreement,
    guard: &RestoreGuard,
    monitor: &mut DrainMonitor,
) -> Result<(), Stop> {
    monitor.start_wait();
    let mut announced = Vec::new();
    loop {
        monitor.tick(guard, Stage::Evictions).await?;
        let awaited = monitor.workloads.awaited(evicted, agreement.available());
        if awaited.is_empty() {
            return Ok(());
        }
        monitor.check_progress(Stage::Evictions, &awaited)?;
        if awaited != announced {
            log_progress(&format!(
                "waiting for the replacements of {}",
                abbreviated_list(&awaited, MAX_LISTED_NAMES)
            ));
            announced = awaited;
        }
    }
}
