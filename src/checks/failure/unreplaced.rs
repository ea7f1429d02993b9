//! Rows for the pods that no controller replaces on another node: those of DaemonSets, those of
//! GPUStack's models, and those without a controller.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::impact::workload::Role;
use crate::checks::saturating_i64;
use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::document::finding::Certainty;
use crate::document::node_failure::{Recovery, RecoveryCause, WorkloadRecovery};
use crate::document::preflight::CountRange;
use crate::gpustack::models::{self, MODEL_KIND};
use crate::kubernetes::health;
use crate::kubernetes::workloads::{WorkloadKey, replica_set};
use crate::simulation::frequency::Frequency;

use super::FailureContext;
use super::workloads::RecoveryRow;

pub(super) fn rows(context: &FailureContext<'_>) -> Vec<RecoveryRow> {
    let mut rows = Vec::new();
    let mut daemon_sets: BTreeMap<WorkloadKey, i64> = BTreeMap::new();
    let mut models: BTreeMap<_, (&Pod, BTreeSet<&str>)> = BTreeMap::new();
    for candidate in context.model.candidates.iter().filter(|candidate| !candidate.is_victim) {
        let pod = candidate.pod;
        if !replica_set::is_active(pod) || pod.is_mirror() {
            continue;
        }
        match (pod.metadata.controller(), models::parse_model_pod(pod)) {
            (Some(owner), _)
                if owner.kind == WorkloadKind::DaemonSet && owner.group() == "apps" =>
            {
                *daemon_sets.entry(workload_key(&owner.kind, pod, &owner.name)).or_default() +=
                    i64::from(health::has_worked(pod));
            }
            (Some(_), _) => {}
            (None, Some(model)) => {
                let (name, role) =
                    models::name_and_role(context.snapshot, pod).unwrap_or((model.model, None));
                let entry = models.entry((workload_key(MODEL_KIND, pod, name), role));
                let (_, instances) = entry.or_insert((pod, BTreeSet::new()));
                let is_up = pod.status.phase == "Running" || candidate.readiness.is_up(true);
                instances.extend(is_up.then_some(model.instance));
            }
            (None, None) => {
                let (key, before) = (
                    workload_key(&WorkloadKind::Pod, pod, &pod.metadata.name),
                    i64::from(candidate.readiness.is_up(true)),
                );
                rows.push(row(context, key, [before, 0], RecoveryCause::NotRecreated));
            }
        }
    }
    for (key, lost) in daemon_sets {
        let pods = context.model.baseline.workload_pods(&key);
        let ready = pods.iter().flat_map(|workload| &workload.pods).filter(|member| {
            let node = || context.model.baseline.pod(member.index).node();
            let is_lost = || context.nodes.iter().any(|failed| node() == Some(failed));
            member.ready && (member.is_kubelet_reachable || is_lost())
        });
        let before = saturating_i64(ready.count()).max(lost);
        rows.push(row(context, key, [before, before - lost], RecoveryCause::DaemonSet));
    }
    let failed: Vec<&str> = context.nodes.iter().map(String::as_str).collect();
    for ((key, role), (pod, lost)) in models {
        let left = saturating_i64(
            models::nodes_with_other_instances(context.snapshot, pod, &failed)
                .map_or(0, |it| it.len()),
        );
        let counts = [left + saturating_i64(lost.len()), left];
        let mut row = row(context, key, counts, RecoveryCause::Operator);
        row.recovery.role = role.map(str::to_owned);
        rows.push(row);
    }
    rows
}

fn workload_key(kind: &str, pod: &Pod, name: &str) -> WorkloadKey {
    let namespace = pod.metadata.namespace.to_string();
    WorkloadKey { kind: kind.into(), namespace, name: name.to_owned() }
}

fn row(
    context: &FailureContext<'_>,
    key: WorkloadKey,
    [before, left]: [i64; 2],
    cause: RecoveryCause,
) -> RecoveryRow {
    // GPUStack's server moves the instances of a silent worker after 300 s, by its own scheduler
    // (`GPUSTACK_MODEL_INSTANCE_RESCHEDULE_GRACE_PERIOD`).
    let may_be_restored = cause == RecoveryCause::Operator;
    let why = match cause {
        RecoveryCause::Operator => "GPUStack may start it on another worker after 5 min",
        RecoveryCause::DaemonSet => "a DaemonSet's pod belongs to its node",
        _ => "no controller recreates it",
    };
    let role = Role::new(context.snapshot, None, &key, before, None);
    let recovery = WorkloadRecovery {
        kind: key.kind,
        namespace: key.namespace,
        name: key.name,
        role: None,
        before,
        starting: 0,
        lowest: left,
        after: CountRange { least: left, most: if may_be_restored { before } else { left } },
        recovery: Recovery::NodeReturns,
        certainty: if may_be_restored { Certainty::Possible } else { Certainty::Certain },
        recovery_seconds: None,
        downtime_seconds: None,
        includes_startup: false,
        cause,
        why: why.to_owned(),
        importance: role.importance(None),
        is_covered: false,
        new_node: None,
        uses_longhorn: false,
        replica_size: 1,
    };
    RecoveryRow {
        goes_down: if recovery.goes_down() { Frequency::Always } else { Frequency::Never },
        recovery,
        role,
        id: None,
        final_ready_counts: vec![left; context.trace.final_states.len()],
        may_be_restored,
    }
}
