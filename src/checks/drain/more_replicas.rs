//! Remedies that keep a workload available when a drain would evict all of its pods at once.

use super::{Context, git_reminder, operators, replacements, scalable};
use crate::catalog::operators::{field_manager, writes_back};
use crate::checks::{at_least, autoscaler, one_at_a_time};
use crate::cluster::objects::RELEASE;
use crate::document::action::{Action, Command, Condition};
use crate::document::finding::{ExtraPod, Remedy};
use crate::gpustack::serving::{self, Part};
use crate::gpustack::values;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::extra_pod::{Method, can_add_pod};
use crate::simulation::model::{Controller, Workload};

/// Returns a PVC that all replicas share and that only one node can use at a time.
fn shared_claim<'a>(context: &Context<'a>, entry: &Workload<'_>) -> Option<&'a str> {
    let mut claims = controllers_of(context, entry).flat_map(|controller| {
        controller.single_node.iter().filter(|(claim, _)| names_claim(controller, claim))
    });
    claims.next().map(|(claim, _)| *claim)
}

/// Returns whether the pod template references the PVC. A StatefulSet's per-replica PVCs are not in
/// its pod template, so they do not match.
fn names_claim(controller: &Controller<'_>, claim: &str) -> bool {
    controller.owner.template().is_some_and(|template| {
        let volumes = template.spec.volumes.iter();
        let mut claims = volumes.filter_map(|volume| volume.persistent_volume_claim.as_ref());
        claims.any(|source| source.claim_name == claim)
    })
}

/// Advises a PDB that allows one eviction at a time, for an unprotected workload that loses several
/// replicas at once. Scaling up would not help, since the new replicas could be evicted too.
pub(super) fn one_after_another(context: &Context<'_>, entry: &Workload<'_>) -> Option<Remedy> {
    let (model, key) = (&context.trace.model, &entry.key);
    let several = entry.ready_before > 1 && !model.flags.disable_eviction;
    let alone = entry.members.iter().all(|member| model.candidates[*member].budgets.is_empty());
    // Replicas that share a single-node volume must run together, so a PDB would block forever.
    if !several
        || !alone
        || shared_claim(context, entry).is_some()
        || context.snapshot.budgets.in_namespace(&key.namespace).is_err()
    {
        return None;
    }
    let values_key = context.component(&key.kind, &key.namespace, &key.name).and_then(|id| {
        let keep = u32::try_from(entry.ready_before - 1).ok()?;
        values::budget(context.install?.home()?, id, keep)
    });
    let deployment = context
        .snapshot
        .deployments
        .find(&key.namespace, &key.name)
        .filter(|_| key.kind == "Deployment");
    let labels = &deployment?.spec.selector.match_labels;
    let command = one_at_a_time(context.kubectl, &key.namespace, &key.name, labels)?;
    Some(
        Remedy::new(format!("let the drain evict one replica of {} at a time:", key.name))
            .command(Some(command).filter(|_| values_key.is_none()))
            .values_key(values_key),
    )
}

fn controllers_of<'c>(
    context: &Context<'c>,
    entry: &Workload<'_>,
) -> impl Iterator<Item = &'c Controller<'c>> {
    let model = &context.trace.model;
    model
        .controllers
        .iter()
        .filter(|controller| model.workloads[controller.workload].key == entry.key)
}

/// Advises running one more replica on another node.
pub(super) fn one_more(context: &Context<'_>, entry: &Workload<'_>) -> Remedy {
    let key = &entry.key;
    let workload = context.trace.model.workloads.find(|workload| workload.key == *key);
    let info = workload.and_then(|workload| operators::of_workload(context, workload));
    if let Some(remedy) = info.and_then(|info| operators::one_more(context.kubectl, &info)) {
        return remedy;
    }
    if matches!(serving::part(context.snapshot, key), Some(Part::Server { .. })) {
        return Remedy::none(
            "GPUStack supports one server replica: drain when a short outage is \
                acceptable",
        );
    }
    if !scalable(key) || entry.role.is_some() {
        return Remedy::none("drain when a short outage is acceptable");
    }
    let replicas = entry.wanted.unwrap_or(1) + 1;
    extra_pod(
        context,
        key,
        replicas,
        &format!("run {replicas} replicas of {} on different nodes", key.name),
    )
}

/// Advises a pod on another node, by the mildest method that the workload is known to tolerate.
///
/// `text` describes the scale-up to `replicas`, without a colon.
pub(super) fn extra_pod(
    context: &Context<'_>,
    key: &WorkloadKey,
    replicas: i64,
    text: &str,
) -> Remedy {
    let snapshot = context.snapshot;
    let can_restart = replicas == 2
        && context.by.is_kubectl()
        && can_add_pod(snapshot, key, Method::Rollout).is_ok();
    match can_add_pod(snapshot, key, Method::Scale) {
        Ok(_) => scale(context, key, replicas, text),
        Err(_) if can_restart => restart(context, key),
        Err(blocker) => Remedy::none(format!(
            "drain when the outage is acceptable. {} gets no second pod, because {blocker}",
            key.name
        )),
    }
}

fn restart(context: &Context<'_>, key: &WorkloadKey) -> Remedy {
    let actions = [
        Action::Cordon(context.drained().into_iter().map(str::to_owned).collect()),
        Action::Restart {
            targets: key.into(),
            field_manager: field_manager(context.snapshot, key),
        },
        Action::Wait { targets: key.into(), condition: Condition::RolledOut },
    ];
    let lines = actions.map(|action| Command::new(context.kubectl, action).to_string());
    let remedy = Remedy::new(format!("restart {} on another node:", key.name));
    Remedy { extra_pod: Some(ExtraPod::Restart(key.clone())), ..remedy.command(lines.join(" && ")) }
}

/// Advises scaling to `replicas` through the object that owns the replica count.
fn scale(context: &Context<'_>, key: &WorkloadKey, replicas: i64, text: &str) -> Remedy {
    let snapshot = context.snapshot;
    if let Some(scaler) = autoscaler(snapshot, key) {
        return at_least(context.kubectl, scaler, replicas);
    }
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    if deployment.is_some_and(|found| found.metadata.annotations.contains_key(RELEASE)) {
        return Remedy::none(
            "drain when a short outage is acceptable. OpenShift's cluster version operator resets its replicas",
        );
    }
    let component_key = context.component(&key.kind, &key.namespace, &key.name).and_then(|id| {
        values::replicas(context.install?.home()?, id, u32::try_from(replicas).ok()?)
    });
    let part_key = serving::part(snapshot, key).and_then(Part::replicas_key);
    let values_key = component_key.or(part_key.map(|path| format!("{path}: {replicas}")));
    let text = format!("{text}{}", git_reminder(writes_back(snapshot, key)));
    let scale = Command::new(context.kubectl, Action::Scale { targets: key.into(), replicas });
    let remedy = match replacements::quota_without_room(context, key) {
        Some((name, raise)) => {
            Remedy::new(format!("raise quota {name}, which admits no other pod. Then {text}:"))
                .command(format!("{raise} && {scale}"))
        }
        None => Remedy::new(format!("{text}:")).command(scale.to_string()),
    };
    Remedy {
        extra_pod: Some(ExtraPod::Scale(key.clone(), replicas)),
        ..remedy.values_key(values_key)
    }
}
