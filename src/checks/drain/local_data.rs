//! Reports `local-data` for deleted emptyDir volumes, with one finding per workload or bare pod.

use std::collections::BTreeMap;

use crate::catalog::data_directories::{self, ClassifiedEmptyDir, EmptyDirContent};
use crate::checks::{join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::gpustack::models;
use crate::simulation::eviction::model::Candidate;

use super::pods::pod_ref;
use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_local_data];

/// An emptyDir of an evicted pod.
type DeletedEmptyDir<'c, 'a> = (&'c Candidate<'a>, ClassifiedEmptyDir<'a>);

fn check_local_data(context: &CheckContext<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    let mut groups: BTreeMap<ObjectRef, Vec<DeletedEmptyDir<'_, '_>>> = BTreeMap::new();
    for (id, candidate) in model.candidates.with_ids() {
        let volumes = data_directories::classify_empty_dirs(&candidate.pod.spec);
        // GPUStack's model pods use an emptyDir for shared memory.
        let is_model = models::parse_model_pod(candidate.pod).is_some();
        if volumes.is_empty()
            || !context.may_be_removed(id)
            || candidate.pod.is_finished()
            || is_model
        {
            continue;
        }
        let key = candidate.workload.map(|workload| &model.workloads[workload].key);
        let object = key
            .map_or_else(|| pod_ref(candidate), |it| object_ref(&it.kind, &it.namespace, &it.name));
        groups.entry(object).or_default().extend(volumes.into_iter().map(|it| (candidate, it)));
    }
    groups
        .into_iter()
        .filter_map(|(object, deleted)| costliest_volumes_finding(context, object, &deleted))
        .collect()
}

/// The cost of deleting an emptyDir, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum DeletionCost {
    Scratch,
    /// The replacement copies the data from a peer.
    Resync,
    Unknown,
    Data,
}

fn deletion_cost(
    context: &CheckContext<'_>,
    (candidate, volume): &DeletedEmptyDir<'_, '_>,
) -> DeletionCost {
    let mut ends = context.trace.final_states.iter();
    let has_peer =
        candidate.workload.is_some_and(|id| ends.all(|end| end.workload_lows[id].possible > 0));
    match volume.content {
        EmptyDirContent::Scratch => DeletionCost::Scratch,
        EmptyDirContent::Unknown => DeletionCost::Unknown,
        EmptyDirContent::ReplicatedData if has_peer => DeletionCost::Resync,
        EmptyDirContent::ReplicatedData | EmptyDirContent::Data => DeletionCost::Data,
    }
}

/// Builds the finding for the volumes whose deletion costs most.
fn costliest_volumes_finding(
    context: &CheckContext<'_>,
    object: ObjectRef,
    deleted: &[DeletedEmptyDir<'_, '_>],
) -> Option<Finding> {
    let highest_cost = deleted.iter().map(|it| deletion_cost(context, it)).max()?;
    let worst =
        Vec::from_iter(deleted.iter().filter(|it| deletion_cost(context, it) == highest_cost));
    let (first, ClassifiedEmptyDir { name, path, .. }) = worst.first()?;
    let pods = join_names(&dedup_names(worst.iter().map(|(it, _)| it.pod.metadata.name.clone())));
    let path = path.unwrap_or(name);
    let message = match highest_cost {
        DeletionCost::Data => format!("the data of {pods} in {path} is deleted"),
        DeletionCost::Resync => {
            format!("the data of {pods} in {path} is copied again from a replica")
        }
        DeletionCost::Scratch => format!("the emptyDir data of {pods} is deleted"),
        DeletionCost::Unknown => {
            let volumes =
                join_names(&dedup_names(worst.iter().map(|(_, volume)| volume.to_string())));
            format!("emptyDir {volumes} of {pods} is deleted")
        }
    };
    let severity =
        if highest_cost == DeletionCost::Data { Severity::AtRisk } else { Severity::Info };
    let finding = new_finding(Code::LocalData, severity, Certainty::Certain, object, message)
        .on_node(context.trace.model.node_of(first));
    Some(match highest_cost {
        DeletionCost::Data => finding
            .with_fact(format!("volume {name} is an emptyDir"))
            .with_consequence("its replacement starts with an empty data directory")
            .with_remedy(Remedy::no_fix(format!(
                "back up {path} if you need the data, or move it to a PersistentVolumeClaim"
            ))),
        DeletionCost::Resync => finding
            .with_fact(format!("volume {name} is an emptyDir, and another replica stays Ready"))
            .with_consequence("the data exists one time less until the replacement has caught up")
            .with_remedy(Remedy::new(
                "let the replacement catch up before you drain the next node",
            )),
        DeletionCost::Scratch | DeletionCost::Unknown => {
            let names = dedup_names(deleted.iter().map(|(_, volume)| volume.name.to_owned()));
            finding
                .with_fact(format!("volumes: {}", names.join(", ")))
                .with_consequence("the data is deleted with the pod")
                .with_remedy(Remedy::no_fix(
                    "nothing, unless you need the data: --delete-emptydir-data=false makes \
                        kubectl refuse instead",
                ))
        }
    })
}

/// Drops repeated names, and keeps the order.
fn dedup_names(names: impl Iterator<Item = String>) -> Vec<String> {
    let mut unique = Vec::new();
    for name in names {
        if !unique.contains(&name) {
            unique.push(name);
        }
    }
    unique
}
