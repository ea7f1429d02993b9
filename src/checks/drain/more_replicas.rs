//! What keeps a workload served whose only pods go, or all at the same time.

use crate::checks::one_at_a_time;
use crate::cluster::objects::StatefulSet;
use crate::document::finding::Remedy;
use crate::gpustack::serving::{self, Part};
use crate::gpustack::values;
use crate::kubernetes::workloads::Owner;
use crate::simulation::model::{Controller, Workload};

use super::{Context, operators, scalable};

/// A claim that all replicas name, and whose volume one node at a time can use.
fn shared_claim<'a>(context: &Context<'a>, entry: &Workload<'_>) -> Option<&'a str> {
    let mut claims = controllers_of(context, entry).flat_map(|controller| {
        controller.single_node.iter().filter(|(claim, _)| names_claim(controller, claim))
    });
    claims.next().map(|(claim, _)| *claim)
}

/// Whether a template names a claim. Those that a StatefulSet makes are not in it: each replica has
/// its own.
fn names_claim(controller: &Controller<'_>, claim: &str) -> bool {
    controller.owner.template().is_some_and(|template| {
        let volumes = template.spec.volumes.iter();
        let mut claims = volumes.filter_map(|volume| volume.persistent_volume_claim.as_ref());
        claims.any(|source| source.claim_name == claim)
    })
}

/// A budget that lets a drain take one replica at a time, where it takes several at once as none
/// guards them: more replicas would go with them.
pub(super) fn one_after_another(context: &Context<'_>, entry: &Workload<'_>) -> Option<Remedy> {
    let (model, key) = (&context.trace.model, &entry.key);
    let several = entry.ready_before > 1 && !model.flags.disable_eviction;
    let alone = entry.members.iter().all(|member| model.candidates[*member].budgets.is_empty());
    // Who shares a disk with those that stay runs only beside them, so a budget would hold the
    // drain for ever.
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

/// The controllers of a workload.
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

/// Whether each replica has data of its own.
fn keeps_data(set: &StatefulSet) -> bool {
    let mut volumes = set.spec.template.spec.volumes.iter();
    !set.spec.volume_claim_templates.is_empty() || volumes.any(|volume| volume.empty_dir.is_some())
}

/// One replica more, on another node.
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
    if !scalable(key) {
        return Remedy::none("drain when a short outage is acceptable");
    }
    if let Some(claim) = shared_claim(context, entry) {
        return Remedy::none(format!(
            "drain when a short outage is acceptable. A second replica would need claim \
                {claim} to be ReadWriteMany"
        ));
    }
    let own_data = controllers_of(context, entry)
        .any(|controller| matches!(controller.owner, Owner::StatefulSet(set) if keeps_data(set)));
    if own_data && entry.wanted.unwrap_or(1) < 2 {
        return Remedy::none(format!(
            "drain when a short outage is acceptable. A second replica of {} would start \
                without data",
            key.name
        ));
    }
    let replicas = entry.wanted.unwrap_or(1) + 1;
    let part = serving::part(context.snapshot, key);
    if let Some(values) = part.and_then(Part::replicas_key) {
        let remedy =
            context.scaled(key, replicas, &format!("run {replicas} replicas of {}", key.name));
        return Remedy { values_key: Some(format!("{values}: {replicas}")), ..remedy };
    }
    context.scaled(
        key,
        replicas,
        &format!("run {replicas} replicas of {} on different nodes", key.name),
    )
}
