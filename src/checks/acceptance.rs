//! Decides which findings are accepted, by `--accept` or by the annotation `gpustack-ha/accept`.

use crate::catalog::operators;
use crate::cluster::kinds::Kind;
use crate::cluster::listing::Object;
use crate::cluster::objects::{ACCEPT_ANNOTATION, Meta, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::{AcceptRule, Target};
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Remedy};
use crate::document::limit::Limit;
use crate::document::outcome::is_blocking;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{selectors, workloads};
use crate::text::suggest::closest_name;
use std::cell::LazyCell;
use std::collections::BTreeSet;

use super::{object_ref, workload_ref};

pub(super) const WORKER_ROLLOUT_STEP: &str = "upgrade when an outage is acceptable. The chart uses Recreate because two versions of its API conflict";

/// Marks a finding as a limit. Its remedy then asks for no `--accept`.
pub(crate) fn make_limit(finding: &mut Finding, limit: Limit) {
    finding.limit = Some(limit);
    if limit == Limit::WorkerRollout {
        finding.remedy = Remedy::no_fix(WORKER_ROLLOUT_STEP);
    } else if finding.node.is_none() {
        finding.remedy = Remedy::no_fix("upgrade when an outage is acceptable");
    }
}

/// Marks the findings that any entry of `accept` covers.
pub(crate) fn mark_accepted(accept: &[AcceptRule], findings: &mut [Finding]) {
    for finding in findings {
        finding.accepted = accept.iter().any(|accepted| accepted.matches(finding));
    }
}

/// Returns the entries of `--accept`, followed by those that the cluster's annotations stand for.
pub(crate) fn rules_from_flags_and_annotations(
    flags: &[AcceptRule],
    snapshot: &Snapshot,
) -> Vec<AcceptRule> {
    let mut rules = flags.to_vec();
    for namespace in snapshot.namespaces.loaded() {
        let target = Target::Namespace(namespace.metadata.name.clone());
        rules.extend(
            codes_in_annotation(&namespace.metadata)
                .map(|code| AcceptRule::Code { code, target: target.clone() }),
        );
    }
    let objects = annotated_objects("Deployment", snapshot.deployments.loaded())
        .chain(annotated_objects("StatefulSet", snapshot.stateful_sets.loaded()))
        .chain(annotated_objects("DaemonSet", snapshot.daemon_sets.loaded()))
        .chain(annotated_objects("ReplicaSet", snapshot.replica_sets.loaded()))
        .chain(annotated_objects(
            "ReplicationController",
            snapshot.replication_controllers.loaded(),
        ))
        .chain(annotated_objects("Job", snapshot.jobs.loaded()))
        .chain(annotated_objects("PodDisruptionBudget", snapshot.budgets.loaded()))
        .chain(annotated_objects("Pod", snapshot.pods.loaded()));
    for (kind, metadata) in objects {
        let own = object_ref(kind, &metadata.namespace, &metadata.name);
        for covered in
            workload_pods_services_and_budgets(snapshot, kind, metadata).into_iter().chain([own])
        {
            let target = Target::Object(covered);
            rules.extend(
                codes_in_annotation(metadata)
                    .map(|code| AcceptRule::Code { code, target: target.clone() }),
            );
        }
    }
    rules.extend(twins_for_single_replicas(&rules, snapshot));
    rules
}

/// For a workload with one replica, accepting `single-replica` or `below-ha-replicas` accepts both.
fn twins_for_single_replicas(rules: &[AcceptRule], snapshot: &Snapshot) -> Vec<AcceptRule> {
    let mut twins = Vec::new();
    for twin in rules.iter().filter_map(AcceptRule::twin) {
        let AcceptRule::Code { code, target } = twin else { continue };
        let deployments =
            snapshot.deployments.loaded().iter().map(|own| ("Deployment", &own.metadata));
        let sets = snapshot.stateful_sets.loaded().iter().map(|own| ("StatefulSet", &own.metadata));
        for (kind, meta) in deployments.chain(sets) {
            if matches!(&target, Target::Object(only) if only.name != meta.name) {
                continue;
            }
            let key = WorkloadKey::new(kind, &meta.namespace, &meta.name);
            let object = workload_ref(&key);
            if target.covers(&object) && workloads::desired_replicas(snapshot, &key) == Some(1) {
                twins.push(AcceptRule::Code { code, target: Target::Object(object) });
            }
        }
    }
    twins
}

/// Returns whether an annotation on a workload could accept all of some findings.
pub(crate) fn annotation_covers<'f>(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    mut findings: impl Iterator<Item = &'f Finding>,
) -> bool {
    let Some(meta) = operators::workload_metadata(snapshot, key) else { return false };
    let others =
        LazyCell::new(|| workload_pods_services_and_budgets(snapshot, key.kind.as_str(), meta));
    findings.all(|finding| {
        let mut objects = std::iter::once(&finding.object).chain(&finding.aliases);
        objects.any(|object| object.is(key) || others.contains(object))
    })
}

/// Describes each word in an accept annotation that accepts nothing.
pub(crate) fn misspelled_annotations(snapshot: &Snapshot) -> BTreeSet<String> {
    let metas = Kind::ALL.iter().flat_map(|kind| snapshot.objects.metas(*kind));
    let words = metas
        .filter_map(|it| it.annotations.get_str(ACCEPT_ANNOTATION))
        .flat_map(|it| it.split(','));
    let unknown = words
        .map(str::trim)
        .filter(|word| !word.is_empty() && word.parse().ok().is_none_or(is_blocking));
    let describe = |word: &str| {
        if word.parse::<Code>().is_ok() {
            return format!(
                "the annotation {ACCEPT_ANNOTATION} cannot accept {word}; only --accept can"
            );
        }
        let closest = closest_name(word, Code::ALL.iter().map(|it| it.as_str()));
        let hint = closest.map(|it| format!("; did you mean {it}?")).unwrap_or_default();
        format!("the annotation {ACCEPT_ANNOTATION} has the unknown code {word}{hint}")
    };
    BTreeSet::from_iter(unknown).into_iter().map(describe).collect()
}

fn annotated_objects<'a, T: Object + 'a>(
    kind: &'static str,
    objects: impl IntoIterator<Item = &'a T>,
) -> impl Iterator<Item = (&'static str, &'a Meta)> {
    let all = objects.into_iter().map(move |object| (kind, object.meta()));
    all.filter(|(_, metadata)| metadata.annotations.contains_key(ACCEPT_ANNOTATION))
}

/// Returns the codes in an object's annotation. An unknown code accepts nothing, and as with
/// `--accept`, missing data cannot be accepted. Neither can a hang, whose harm falls on whoever
/// drains or deploys, and not on the workload's owner.
fn codes_in_annotation(metadata: &Meta) -> impl Iterator<Item = Code> {
    let words = metadata
        .annotations
        .get_str(ACCEPT_ANNOTATION)
        .into_iter()
        .flat_map(|text| text.split(','));
    let codes = words.filter_map(|word| word.trim().parse().ok());
    codes.filter(|code| *code != Code::NotAssessed && !is_blocking(*code))
}

/// Returns a workload's pods, and the Services and PDBs that select no other pods. Some findings
/// about a workload name one of those instead.
fn workload_pods_services_and_budgets(
    snapshot: &Snapshot,
    kind: &str,
    workload: &Meta,
) -> Vec<ObjectRef> {
    if matches!(kind, "Pod" | "PodDisruptionBudget") {
        return Vec::new();
    }
    let namespace = workload.namespace.as_str();
    let (own, others): (Vec<&Pod>, Vec<&Pod>) =
        snapshot.pods.loaded_in_namespace(namespace).partition(|pod| {
            workloads::workload_key(snapshot, pod)
                .is_some_and(|key| key.kind.as_str() == kind && key.name == workload.name)
        });
    let only_own =
        |selects: &dyn Fn(&&Pod) -> bool| own.iter().any(selects) && !others.iter().any(selects);
    let services = snapshot.services.loaded_in_namespace(namespace).iter().filter(|service| {
        let selector = &service.spec.selector;
        !selector.is_empty()
            && only_own(&|pod| selectors::contains_labels(selector, &pod.metadata.labels))
    });
    let budgets = snapshot.budgets.loaded_in_namespace(namespace).iter().filter(|budget| {
        let selector = budget.spec.selector.as_ref();
        selector.is_some_and(|it| only_own(&|pod| selectors::matches(it, &pod.metadata.labels)))
    });
    let pods = own.iter().map(|pod| object_ref("Pod", namespace, &pod.metadata.name));
    pods.chain(services.map(|it| object_ref("Service", namespace, &it.metadata.name)))
        .chain(budgets.map(|it| object_ref("PodDisruptionBudget", namespace, &it.metadata.name)))
        .collect()
}
