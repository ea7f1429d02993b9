//! Counts each workload's Ready pods over the course of a failure, and classifies its recovery.

use crate::catalog::operators;
use crate::catalog::providers;
use crate::catalog::replicas::LeaderOnly;
use crate::checks::impact::backend::Criticality;
use crate::checks::impact::data::{self, LostPod};
use crate::checks::impact::workload::Role;
use crate::checks::saturating_i64;
use crate::cluster::objects::WorkloadKind;
use crate::document::finding::{Certainty, Finding};
use crate::document::node_failure::RecoveryCause;
use crate::document::node_failure::{Recovery, WorkloadRecovery};
use crate::document::preflight::CountRange;
use crate::document::seconds::DurationRange;
use crate::gpustack::tenants;
use crate::kubernetes::workloads::{Owner, replica_set};
use crate::kubernetes::{health, patience};
use crate::simulation::eviction::failure::{Arrival, replacement_key};
use crate::simulation::eviction::ids::{BackendId, WorkloadId};
use crate::simulation::eviction::model::Model;
use crate::simulation::eviction::state::{ReplacementStage, RunState};
use crate::simulation::frequency::Frequency;

use super::{FailureContext, causes};

/// A workload's row in the document, with what is needed to grade it.
pub(super) struct RecoveryRow {
    pub recovery: WorkloadRecovery,
    /// The workload in the model, unless no controller replaces its pods on another node.
    pub id: Option<WorkloadId>,
    pub role: Role,
    /// How often it has no Ready pod at some moment.
    pub goes_down: Frequency,
    /// The number of Ready pods at the end of each run.
    pub final_ready_counts: Vec<i64>,
    /// Whether something that is not simulated may restore the workload.
    pub may_be_restored: bool,
}

/// Returns a row for each workload of the model that loses a pod.
pub(super) fn rows(context: &FailureContext<'_>) -> Vec<RecoveryRow> {
    let ids = context.model.workloads.ids();
    ids.filter(|id| loses_pod(context, *id)).filter_map(|id| row(context, id)).collect()
}

fn loses_pod(context: &FailureContext<'_>, id: WorkloadId) -> bool {
    let workload = &context.model.workloads[id];
    workload.members.iter().any(|member| {
        let candidate = &context.model.candidates[*member];
        let mut ends = context.trace.final_states.iter();
        match candidate.owner {
            _ if candidate.is_victim => ends.any(|end| !end.fates[*member].is_in_place()),
            Owner::DaemonSet(_) | Owner::Bare => false,
            _ => replica_set::is_active(candidate.pod),
        }
    })
}

/// Returns the number of a workload's original pods that keep it up in `state`.
fn count_survivors<'a>(model: &Model<'a>, state: &RunState<'a>, id: WorkloadId) -> i64 {
    count_spared(model, state, id, model.workloads[id].is_only_starting())
}

/// Returns the number of a workload's original pods that are Ready in `state`, or also starting.
fn count_spared<'a>(
    model: &Model<'a>,
    state: &RunState<'a>,
    id: WorkloadId,
    counts_starting: bool,
) -> i64 {
    if let Some(serving) = state.count_serving(model, id, counts_starting, |_| false) {
        return serving;
    }
    let workload = &model.workloads[id];
    let spared = workload.members.iter().filter(|member| {
        let candidate = &model.candidates[**member];
        candidate.is_victim
            && state.fates[**member].is_in_place()
            && candidate.readiness.is_up(counts_starting)
            && !candidate.pod.metadata.is_terminating()
    });
    workload.count_staying(counts_starting) + saturating_i64(spared.count())
}

/// Returns the number of a workload's Ready pods in `state`, once all have started.
pub(super) fn count_ready<'a>(model: &Model<'a>, state: &RunState<'a>, id: WorkloadId) -> i64 {
    if let Some(serving) = state.count_serving(model, id, true, |new| state.is_ready(model, new)) {
        return serving;
    }
    let new = state.replacements.of_workload(id).filter(|(_, it)| state.is_ready(model, it));
    count_spared(model, state, id, true) + saturating_i64(new.count())
}

/// Returns when each of a workload's replacements is Ready, earliest first.
fn ready_times(state: &RunState<'_>, id: WorkloadId) -> Vec<Arrival> {
    let own = state.replacements.of_workload(id).map(|(_, it)| it);
    let mut arrivals = Vec::from_iter(
        own.filter_map(|it| state.timeline.arrivals.get(&replacement_key(it)).copied()),
    );
    arrivals.sort_by_key(|arrival| arrival.at);
    arrivals
}

fn row(context: &FailureContext<'_>, id: WorkloadId) -> Option<RecoveryRow> {
    let (model, runs) = (context.model, &context.trace.final_states);
    let workload = &model.workloads[id];
    if !workload.fully_read || model.is_placeholder(workload) {
        return None;
    }
    let before = workload.up_before;
    let ends: Vec<i64> = runs.iter().map(|end| count_ready(model, end, id)).collect();
    let kinds = runs.iter().zip(&ends).map(|(end, ready)| match context.stage.state(end) {
        _ if *ready >= before => Recovery::Automatic,
        released if count_ready(model, released, id) >= before => Recovery::Manual,
        _ => Recovery::NodeReturns,
    });
    // Such a pod runs, but a person has to make it Ready, for example by unsealing Vault.
    let mut lost = workload.members.iter().map(|member| model.candidates[*member].pod);
    let ready_once = lost
        .find_map(|pod| operators::identify_operator(context.snapshot, pod)?.ready_precondition());
    let best = if ready_once.is_some() { Recovery::Manual } else { Recovery::Automatic };
    let kinds = Vec::from_iter(kinds.map(|kind| kind.max(best)));
    let worst =
        (0..runs.len()).max_by_key(|run| (kinds[*run], -ends[*run], std::cmp::Reverse(*run)))?;
    let lowest = runs.iter().map(|end| count_survivors(model, end, id)).min()?;

    let (mut first, mut last) = (Vec::new(), Vec::new());
    for end in runs {
        let arrivals = ready_times(end, id);
        let missing =
            match usize::try_from(before - count_spared(model, end, id, true)).unwrap_or(0) {
                // A group may have lost pods that its count does not include.
                1.. if workload.has_groups => arrivals.len(),
                missing => missing,
            };
        let needed = &arrivals[..missing.min(arrivals.len())];
        // The workload has recovered with its last pod, which may be any of them.
        let at = needed.iter().map(|arrival| arrival.at).reduce(DurationRange::later_of);
        last.extend(needed.last().zip(at).map(|(arrival, at)| Arrival { at, ..*arrival }));
        let has_starting_peer =
            count_spared(model, end, id, true) > count_survivors(model, end, id);
        let start = context.failure.startup[id].map(|start| start.most);
        first.extend(if has_starting_peer && (start.is_some() || needed.is_empty()) {
            // That pod ends the outage.
            Some(DurationRange::new(0, start.unwrap_or(patience::MIN_SECONDS)))
        } else if workload.has_groups {
            at
        } else {
            needed.first().map(|arrival| arrival.at)
        });
    }
    let recovery = kinds[worst];
    let (cause, why) = match recovery {
        Recovery::Automatic => {
            causes::explain_delay(context, id, last.iter().max_by_key(|it| it.at))
        }
        Recovery::Manual => causes::explain_waiting(context, &runs[worst], id),
        Recovery::NodeReturns => {
            causes::explain_waiting(context, context.stage.state(&runs[worst]), id)
        }
    };
    let why = match ready_once.filter(|_| recovery == Recovery::Manual) {
        Some(once) => format!("{why}, and a new one is not Ready until {once}"),
        None => why,
    };
    let has_operator = model
        .controllers_of(id)
        .any(|it| it.replacement_unknown || matches!(it.owner, Owner::Custom(_)));
    let needs_kueue =
        workload.members.iter().any(|it| tenants::has_kueue_finalizer(model.candidates[*it].pod));
    let is_certain = kinds.iter().all(|kind| *kind == recovery) && !has_operator && !needs_kueue;
    let ends = if ready_once.is_some() { vec![lowest; runs.len()] } else { ends };
    let after = CountRange::from_values(ends.iter().copied());
    let all_ready =
        last.iter().map(|arrival| arrival.at).reduce(DurationRange::union).unwrap_or_default();
    let role = Role::in_model(model, context.install, workload);
    let backends = model.backends.ids().filter(|backend| serves_backend(model, *backend, id));
    let criticality = backends.filter_map(|it| Criticality::in_model(model, context.install, it));
    let mut lost = workload.members.iter().map(|member| model.candidates[*member].pod);
    let uses_longhorn =
        matches!(workload.key.kind, WorkloadKind::Deployment | WorkloadKind::StatefulSet)
            && lost.all(|pod| providers::has_longhorn_volume(context.snapshot, pod));
    let mut recovery = WorkloadRecovery {
        uses_longhorn,
        replica_size: workload.replica_size(),
        kind: workload.key.kind.clone(),
        namespace: workload.key.namespace.clone(),
        name: workload.key.name.clone(),
        role: workload.role.map(str::to_owned),
        before,
        starting: workload.count_starting(),
        lowest,
        after,
        recovery,
        certainty: if is_certain { Certainty::Certain } else { Certainty::Possible },
        recovery_seconds: (recovery == Recovery::Automatic).then_some(all_ready),
        downtime_seconds: first
            .into_iter()
            .reduce(DurationRange::union)
            .filter(|_| lowest == 0 && after.least > 0),
        includes_startup: context.failure.startup[id].is_some(),
        cause,
        why,
        importance: role.importance(criticality.max()),
        is_covered: false,
        new_node: None,
    };
    let mut ends = ends;
    if ready_once.is_none()
        && let Some(seconds) = released_by_longhorn(context, id, &recovery)
    {
        ends = vec![before; runs.len()];
        recovery = WorkloadRecovery {
            after: CountRange::from_values([before].into_iter()),
            recovery: Recovery::Automatic,
            recovery_seconds: Some(seconds),
            downtime_seconds: (lowest == 0).then_some(seconds),
            cause: RecoveryCause::Toleration,
            why: format!("Longhorn deletes its pod ({})", providers::POD_DELETION_SETTING),
            ..recovery
        };
    }
    if let Some(takeover) = taken_over(context, id, &recovery) {
        (ends, recovery) = (vec![before; runs.len()], takeover);
    }
    let may_move = uses_longhorn
        && context.snapshot.nodes.all().is_err()
        && providers::longhorn_deletes_pods(context.snapshot, &recovery.kind);
    let may_be_restored =
        may_move || model.controllers_of(id).any(|controller| controller.replacement_unknown);
    let goes_down = Frequency::of(runs, |end| before > 0 && count_survivors(model, end, id) == 0);
    Some(RecoveryRow {
        recovery,
        role,
        goes_down,
        id: Some(id),
        final_ready_counts: ends,
        may_be_restored,
    })
}

/// Returns the recovery of a workload that loses its leader, if a standby then becomes Ready.
fn taken_over(
    context: &FailureContext<'_>,
    id: WorkloadId,
    row: &WorkloadRecovery,
) -> Option<WorkloadRecovery> {
    let (snapshot, workload) = (context.snapshot, &context.model.workloads[id]);
    let has_standby = workload.staying.iter().any(|pod| health::has_process(snapshot, pod));
    if !row.goes_down() || !has_standby || context.failure.stops_control_plane {
        return None;
    }
    let election = LeaderOnly::of(snapshot, &workload.key)?;
    if !election.is_known && row.recovery != Recovery::Automatic {
        return None;
    }

    // The old leader stays an endpoint until the failure is noticed.
    let takeover = DurationRange::new(0, election.takeover_seconds())
        + context.failure.startup[id].unwrap_or_default();
    let seconds = Some(context.failure.detection.later_of(takeover));
    Some(WorkloadRecovery {
        after: CountRange { least: row.before, most: row.before },
        recovery: Recovery::Automatic,
        certainty: if election.is_known { Certainty::Certain } else { Certainty::Possible },
        recovery_seconds: seconds,
        downtime_seconds: seconds,
        cause: RecoveryCause::Takeover,
        why: "a standby takes over when the Lease expires".to_owned(),
        ..row.clone()
    })
}

/// Returns the time until a workload that waits for its old pod is back, if Longhorn deletes that
/// pod. It does so when the pod's grace period is over, which has the effect of the emergency steps.
fn released_by_longhorn(
    context: &FailureContext<'_>,
    id: WorkloadId,
    row: &WorkloadRecovery,
) -> Option<DurationRange> {
    let is_released = row.uses_longhorn
        && row.recovery == Recovery::Manual
        && matches!(row.cause, RecoveryCause::Terminating | RecoveryCause::VolumeAttached)
        && providers::longhorn_deletes_pods(context.snapshot, &row.kind);
    if !is_released {
        return None;
    }

    let (model, failure) = (context.model, context.failure);
    let mut wait = 0;
    for member in &model.workloads[id].members {
        let grace = model.flags.effective_grace_period(model.candidates[*member].pod).as_secs();
        wait = failure.tolerations[*member]?.saturating_add(u32::try_from(grace).ok()?).max(wait);
    }
    let startup = failure.startup[id].unwrap_or_default();
    let total =
        |detection: u32, startup: u32| detection.saturating_add(wait).saturating_add(startup);
    Some(DurationRange::new(
        total(failure.detection.least, startup.least),
        total(failure.detection.most, startup.most),
    ))
}

/// Reports the data that the replacements of the lost pods do not have.
pub(super) fn lost_data_findings(context: &FailureContext<'_>) -> Vec<Finding> {
    let (model, runs) = (context.model, &context.trace.final_states);
    let mut lost = Vec::new();
    for (id, candidate) in model.candidates.with_ids() {
        let Some(workload_id) = candidate.workload else { continue };
        let workload = &model.workloads[workload_id];
        // The emergency steps delete and replace the pods that would otherwise wait for the node.
        let states = || runs.iter().map(|end| context.stage.state(end));
        if matches!(candidate.owner, Owner::DaemonSet(_) | Owner::Bare)
            || states().all(|state| state.fates[id].is_in_place())
        {
            continue;
        }
        let moves = states().flat_map(|it| it.replacements.of_workload(workload_id)).any(|(_, new)| {
            new.replaces == Some(id)
                && matches!(new.progress, ReplacementStage::Placed { node, .. } if node != candidate.node)
        });
        let has_peer = runs.iter().all(|end| count_survivors(model, end, workload_id) > 0);
        lost.push(LostPod { pod: candidate.pod, workload: Some(&workload.key), has_peer, moves });
    }
    data::application_data_findings(context.snapshot, context.kubectl, &lost)
}

/// Returns whether the workload's replacements become endpoints of the backend.
fn serves_backend(model: &Model<'_>, backend: BackendId, id: WorkloadId) -> bool {
    let mut controllers = model.backends[backend].controllers.iter();
    controllers.any(|controller| model.controllers[*controller].workload == id)
}
