//! Remedies that keep a workload available when a drain would evict all of its pods at once.

use super::{CheckContext, gitops_reminder, is_scalable, operators, replacements};
use crate::catalog::operators::{override_field_manager, replicas_reverted_by};
use crate::checks::{create_pdb_command, raise_min_replicas_remedy};
use crate::cluster::objects::OPENSHIFT_RELEASE_ANNOTATION;
use crate::cluster::objects::WorkloadKind;
use crate::document::action::{PlanAction, WaitCondition};
use crate::document::finding::{ExtraPod, Remedy};
use crate::document::script::Script;
use crate::gpustack::serving::{self, ServingComponent};
use crate::gpustack::values;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::workloads::find_autoscaler;
use crate::simulation::eviction::model::{Controller, Workload};
use crate::simulation::extra_pod::{ExtraPodMethod, can_add_pod};

/// Returns a PVC that all replicas share and that only one node can use at a time.
fn shared_single_node_claim<'a>(
    context: &CheckContext<'a>,
    entry: &Workload<'_>,
) -> Option<&'a str> {
    let mut claims = controllers_of(context, entry).flat_map(|controller| {
        controller
            .single_attach_claims
            .iter()
            .filter(|(claim, _)| template_uses_claim(controller, claim))
    });
    claims.next().map(|(claim, _)| *claim)
}

/// Returns whether the pod template references the PVC. A StatefulSet's per-replica PVCs are not in
/// its pod template, so they do not match.
fn template_uses_claim(controller: &Controller<'_>, claim: &str) -> bool {
    controller.owner.template().is_some_and(|template| {
        let volumes = template.spec.volumes.iter();
        let mut claims = volumes.filter_map(|volume| volume.persistent_volume_claim.as_ref());
        claims.any(|source| source.claim_name == claim)
    })
}

/// Advises a PDB that allows one eviction at a time, for an unprotected workload that loses several
/// replicas at once. Scaling up would not help, since the new replicas could be evicted too.
pub(super) fn add_budget_remedy(
    context: &CheckContext<'_>,
    entry: &Workload<'_>,
) -> Option<Remedy> {
    let (model, key) = (&context.trace.model, &entry.key);
    let several = entry.ready_before > 1 && !model.flags.disable_eviction;
    let unprotected =
        entry.members.iter().all(|member| model.candidates[*member].budgets.is_empty());
    // Replicas that share a single-node volume must run together, so a PDB would block forever.
    if !several
        || !unprotected
        || shared_single_node_claim(context, entry).is_some()
        || context.snapshot.budgets.in_namespace(&key.namespace).is_err()
    {
        return None;
    }
    let values_key = context.component(&key.kind, &key.namespace, &key.name).and_then(|id| {
        let min_available = u32::try_from(entry.ready_before - 1).ok()?;
        values::budget_advice(context.install?.values_location()?, id, min_available)
    });
    let deployment = context
        .snapshot
        .deployments
        .find(&key.namespace, &key.name)
        .filter(|_| key.kind == WorkloadKind::Deployment);
    let labels = &deployment?.spec.selector.match_labels;
    let command = create_pdb_command(context.kubectl, &key.namespace, &key.name, labels)?;
    Some(
        Remedy::new(format!("let the drain evict one replica of {} at a time:", key.name))
            .with_command(Some(command).filter(|_| values_key.is_none()))
            .with_values_key(values_key),
    )
}

fn controllers_of<'c>(
    context: &CheckContext<'c>,
    entry: &Workload<'_>,
) -> impl Iterator<Item = &'c Controller<'c>> {
    let model = &context.trace.model;
    model
        .controllers
        .iter()
        .filter(|controller| model.workloads[controller.workload].key == entry.key)
}

/// Advises running one more replica on another node.
pub(super) fn add_replica_remedy(context: &CheckContext<'_>, entry: &Workload<'_>) -> Remedy {
    let key = &entry.key;
    let workload = context.trace.model.workloads.find(|workload| workload.key == *key);
    let info = workload.and_then(|workload| operators::workload_operator(context, workload));
    if let Some(remedy) =
        info.and_then(|info| operators::add_replica_remedy(context.kubectl, &info))
    {
        return remedy;
    }
    if matches!(
        serving::identify_component(context.snapshot, key),
        Some(ServingComponent::Server { .. })
    ) {
        return Remedy::no_fix(
            "GPUStack supports one server replica: drain when a short outage is \
                acceptable",
        );
    }
    if !is_scalable(key) || entry.role.is_some() {
        return Remedy::no_fix("drain when a short outage is acceptable");
    }
    let replicas = entry.desired.unwrap_or(1) + 1;
    extra_pod_remedy(
        context,
        key,
        replicas,
        &format!("run {replicas} replicas of {} on different nodes", key.name),
    )
}

/// Advises a pod on another node, by the mildest method that the workload is known to tolerate.
///
/// `text` describes the scale-up to `replicas`, without a colon.
pub(super) fn extra_pod_remedy(
    context: &CheckContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
    text: &str,
) -> Remedy {
    let snapshot = context.snapshot;
    let can_restart = replicas == 2
        && context.drained_by.is_kubectl()
        && can_add_pod(snapshot, key, ExtraPodMethod::Rollout).is_ok();
    match can_add_pod(snapshot, key, ExtraPodMethod::Scale) {
        Ok(_) => scale_remedy(context, key, replicas, text),
        Err(_) if can_restart => restart_remedy(context, key),
        Err(blocker) => Remedy::no_fix(format!(
            "drain when the outage is acceptable. {} gets no second pod, because {blocker}",
            key.name
        )),
    }
}

fn restart_remedy(context: &CheckContext<'_>, key: &WorkloadKey) -> Remedy {
    let actions = [
        PlanAction::Cordon(context.drained_nodes().into_iter().map(str::to_owned).collect()),
        PlanAction::Restart {
            targets: key.into(),
            field_manager: override_field_manager(context.snapshot, key),
        },
        PlanAction::Wait { targets: key.into(), condition: WaitCondition::RolledOut },
    ];
    let script =
        actions.into_iter().map(|action| context.kubectl.script(action)).reduce(Script::then);
    let remedy = Remedy::new(format!("restart {} on another node:", key.name));
    Remedy { extra_pod: Some(ExtraPod::Restart(key.clone())), ..remedy.with_command(script) }
}

/// Advises scaling to `replicas` through the object that owns the replica count.
fn scale_remedy(
    context: &CheckContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
    text: &str,
) -> Remedy {
    let snapshot = context.snapshot;
    if let Some(scaler) = find_autoscaler(snapshot, key) {
        return raise_min_replicas_remedy(context.kubectl, scaler, replicas);
    }
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    if deployment
        .is_some_and(|it| it.metadata.annotations.contains_key(OPENSHIFT_RELEASE_ANNOTATION))
    {
        return Remedy::no_fix(
            "drain when a short outage is acceptable. OpenShift's cluster version operator resets its replicas",
        );
    }
    let component_key = context.component(&key.kind, &key.namespace, &key.name).and_then(|id| {
        values::replicas_advice(
            context.install?.values_location()?,
            id,
            u32::try_from(replicas).ok()?,
        )
    });
    let part_key =
        serving::identify_component(snapshot, key).and_then(ServingComponent::replicas_key);
    let values_key = component_key.or(part_key.map(|path| format!("{path}: {replicas}")));
    let text = format!("{text}{}", gitops_reminder(replicas_reverted_by(snapshot, key)));
    let scale = context.kubectl.script(PlanAction::Scale { targets: key.into(), replicas });
    let remedy = match replacements::raise_exhausted_quota_command(context, key) {
        Some((name, raise)) => {
            Remedy::new(format!("raise quota {name}, which admits no other pod. Then {text}:"))
                .with_command(raise.then(scale))
        }
        None => Remedy::new(format!("{text}:")).with_command(scale),
    };
    Remedy {
        extra_pod: Some(ExtraPod::Scale(key.clone(), replicas)),
        ..remedy.with_values_key(values_key)
    }
}
