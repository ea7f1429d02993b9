//! Runs the steps that prepare a drain.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::catalog::operators;
use crate::cluster::objects::FIELD_MANAGER;
use crate::document::object_change::PlanObject;
use crate::document::preparation::PreparationStep;
use crate::fixes::restart;
use crate::kubernetes::workloads::WorkloadKey;
use crate::maintenance::records::evidence;

use super::log_progress;
use super::restore::RestoreGuard;
use super::stop::Stop;
use super::watch::{DrainMonitor, Stage};

/// Runs the steps in order. It skips an object that has changed since the plan was made, and leaves
/// it to the next preflight whether the drain can do without that change.
pub(crate) async fn run(
    steps: &[PreparationStep],
    guard: &RestoreGuard,
    monitor: &mut DrainMonitor,
) -> Result<(), Stop> {
    let mut skipped = BTreeSet::new();
    for step in steps {
        let (object, is_done) = match step {
            PreparationStep::Change(change) => (&change.object, guard.journal()?.change(change)?),
            PreparationStep::CreateBudget { object, selector } => {
                (object, guard.journal()?.create_budget(object, selector)?)
            }
            PreparationStep::Restart(object) => {
                let (snapshot, key) = (
                    &monitor.current.snapshot,
                    WorkloadKey::new("Deployment", &object.namespace, &object.name),
                );
                let manager =
                    operators::override_field_manager(snapshot, &key).unwrap_or(FIELD_MANAGER);
                (
                    object,
                    restart::is_restart_worth_simulating(snapshot, &key)
                        && guard.journal()?.restart(object, manager)?,
                )
            }
            PreparationStep::AwaitReady { object, .. } | PreparationStep::AwaitRollout(object)
                if skipped.contains(object) =>
            {
                continue;
            }
            PreparationStep::AwaitReady { object, replicas } => {
                // A GitOps controller may reset the count. An autoscaler, in contrast, raises it only later.
                let is_scaled = steps.iter().any(|step| matches!(step, PreparationStep::Change(change) if change.object == *object && change.added_replicas() > 0));
                (
                    object,
                    wait(
                        object,
                        |workload| has_replicas(workload, *replicas, is_scaled),
                        guard,
                        monitor,
                    )
                    .await?,
                )
            }
            PreparationStep::AwaitRollout(object) => (
                object,
                wait(object, |deployment| Some(is_rolled_out(deployment)), guard, monitor).await?,
            ),
        };
        if !is_done {
            log_progress(&format!(
                "{object} has changed since the plan was made, and is left as it is"
            ));
            skipped.insert(object);
        }
    }
    Ok(())
}

fn ready_replicas(workload: &Value) -> i64 {
    workload["status"]["readyReplicas"].as_i64().unwrap_or(0)
}

/// Returns `None` if the workload was scaled up, and has been scaled down again.
fn has_replicas(workload: &Value, replicas: i64, is_scaled: bool) -> Option<bool> {
    if is_scaled && workload["spec"]["replicas"].as_i64() < Some(replicas) {
        return None;
    }
    Some(ready_replicas(workload) >= replicas)
}

fn is_rolled_out(deployment: &Value) -> bool {
    evidence::has_replaced_pods(deployment)
        && Some(ready_replicas(deployment)) >= deployment["spec"]["replicas"].as_i64()
}

/// Waits until a workload meets a condition. Returns `false` if it was deleted, or if `is_met`
/// returns `None` because that can no longer happen.
async fn wait(
    object: &PlanObject,
    is_met: impl Fn(&Value) -> Option<bool>,
    guard: &RestoreGuard,
    monitor: &mut DrainMonitor,
) -> Result<bool, Stop> {
    // The plan for an Argo Rollout waits for its ReplicaSet.
    let kind =
        object.resource.kind().ok_or_else(|| Stop::new(format!("cannot wait for {object}")))?;
    log_progress(&format!("waiting for {object}"));
    monitor.start_wait();
    loop {
        let (reader, version) = (&monitor.current.reader, kind.api_version());
        let found = reader
            .whole_objects(
                &version,
                kind.info().plural,
                Some(&object.namespace),
                Some(&object.name),
            )
            .await;
        match found.as_deref() {
            Some([]) => return Ok(false),
            Some([workload]) if is_met(workload).is_none() => return Ok(false),
            Some([workload]) if is_met(workload) == Some(true) => return Ok(true),
            _ => monitor.check_progress(Stage::Preparation, &[object.to_string()])?,
        }
        monitor.tick(guard, Stage::Preparation).await?;
    }
}
