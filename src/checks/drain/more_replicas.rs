//! Remedies that keep a workload available when a drain would evict all of its pods at once.

use super::{CheckContext, is_scalable, operators, replacements};
use crate::document::finding::{Advice, Remedy};
use crate::fixes::extra_pod::{ExtraPodMethod, can_add_pod};
use crate::fixes::{Blocker, Fix, FixKind, budget, lasting, owner, repair, restart, scale, spread};
use crate::gpustack::serving::{self, ServingComponent};
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::workloads::find_autoscaler;
use crate::simulation::eviction::model::{Controller, Workload};

const ACCEPT_OUTAGE: &str = "drain when the outage is acceptable";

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

/// Advises a spread for replicas that share the drained node, or else a PDB that allows one eviction
/// at a time. Scaling up would not help, since the new replicas could be evicted too.
pub(super) fn add_budget_remedy(
    context: &CheckContext<'_>,
    entry: &Workload<'_>,
) -> Option<Advice> {
    let (model, key) = (&context.trace.model, &entry.key);
    let several = entry.ready_before > 1 && !model.flags.disable_eviction;
    if several && model.overlooking_budget(entry).is_some() {
        return budget::create(context.fixes(), key).ok().map(Advice::from);
    }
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
    // Another drainer takes the next node at once, so only a PDB makes it wait for a replacement.
    let is_one_drain = model.nodes.len() == 1 && context.drained_by.is_kubectl();
    let spread = if is_one_drain { spread::over_nodes(context.fixes(), key).ok() } else { None };
    spread.or_else(|| budget::create(context.fixes(), key).ok()).map(Advice::from)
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
pub(super) fn add_replica_remedy(context: &CheckContext<'_>, entry: &Workload<'_>) -> Advice {
    let key = &entry.key;
    let workload = context.trace.model.workloads.find(|workload| workload.key == *key);
    let info = workload.and_then(|workload| operators::workload_operator(context, workload));
    if let Some(remedy) =
        info.and_then(|info| operators::add_replica_remedy(context.kubectl, &info))
    {
        return remedy.into();
    }
    if matches!(
        serving::identify_component(context.snapshot, key),
        Some(ServingComponent::Server { .. })
    ) {
        return Remedy::no_fix(
            "GPUStack supports one server replica: drain when a short outage is \
                acceptable",
        )
        .into();
    }
    if !is_scalable(key) || entry.role.is_some() {
        return Remedy::no_fix("drain when a short outage is acceptable").into();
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
) -> Advice {
    let snapshot = context.snapshot;
    let can_restart = replicas == 2
        && context.drained_by.is_kubectl()
        && can_add_pod(snapshot, key, ExtraPodMethod::Rollout).is_ok();
    let fix = match scale::scale(context.fixes(), key, replicas) {
        // A plan cannot rely on a scale-up that is reverted, so the change belongs in git.
        Ok(fix)
            if !can_restart && owner::check_not_reverted(snapshot, key, "replicas").is_err() =>
        {
            return fix.into();
        }
        Ok(fix) => with_quota(context, key, fix, text),
        Err(_) if can_restart => restart_fix(context, key),
        Err(blocker @ (Blocker::AutoscalerOwned(_) | Blocker::Proportional(_))) => {
            return lasting::replica_step(snapshot, key, &blocker).into();
        }
        Err(blocker) => {
            let why = format!("{} cannot run a second pod, because {blocker}", key.name);
            return Remedy::no_fix(format!("{ACCEPT_OUTAGE}. {why}")).into();
        }
    };
    // The undo of the plan is printed with the plan.
    let fix = Fix { undo: Vec::new(), ..fix.temporary() };
    Advice::fix_or(Some(fix), Remedy::no_fix(ACCEPT_OUTAGE))
}

fn restart_fix(context: &CheckContext<'_>, key: &WorkloadKey) -> Fix {
    let restart = restart::restart_actions(context.snapshot, std::iter::once(key));
    Fix {
        text: format!("restart {} on another node", key.name),
        kind: FixKind::Restart,
        workload: Some(key.clone()),
        actions: std::iter::once(repair::cordon(context.drained_nodes())).chain(restart).collect(),
        ..Fix::default()
    }
}

/// Words the scale-up `fix` as `text`, and first raises a quota that admits no other pod.
fn with_quota(context: &CheckContext<'_>, key: &WorkloadKey, mut fix: Fix, text: &str) -> Fix {
    if find_autoscaler(context.snapshot, key).is_some() {
        return fix;
    }
    text.clone_into(&mut fix.text);
    if let Some((name, raise)) = replacements::raise_exhausted_quota_command(context, key) {
        fix.text = format!("raise quota {name}, which admits no other pod. Then {text}");
        fix.actions.splice(0..0, raise.actions().cloned());
    }
    fix
}
