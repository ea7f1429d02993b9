//! Reports `local-data` for deleted emptyDir volumes, with one finding per workload or bare pod.

use std::collections::BTreeMap;

use crate::catalog::data_directories::{self, Content, EmptyDir};
use crate::checks::{finding, listed, object};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::gpustack::models;
use crate::simulation::model::Candidate;

use super::pods::pod_ref;
use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[local_data];

/// An emptyDir of an evicted pod.
type Deleted<'c, 'a> = (&'c Candidate<'a>, EmptyDir<'a>);

fn local_data(context: &Context<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    let mut groups: BTreeMap<ObjectRef, Vec<Deleted<'_, '_>>> = BTreeMap::new();
    for (id, candidate) in model.candidates.with_ids() {
        let volumes = data_directories::classify(&candidate.pod.spec);
        // GPUStack's model pods use an emptyDir for shared memory.
        let is_model = models::of(candidate.pod).is_some();
        if volumes.is_empty() || !context.leaves(id) || candidate.pod.finished() || is_model {
            continue;
        }
        let key = candidate.workload.map(|workload| &model.workloads[workload].key);
        let about =
            key.map_or_else(|| pod_ref(candidate), |it| object(&it.kind, &it.namespace, &it.name));
        groups.entry(about).or_default().extend(volumes.into_iter().map(|it| (candidate, it)));
    }
    groups.into_iter().filter_map(|(about, deleted)| worst(context, about, &deleted)).collect()
}

/// What the deletion of an emptyDir costs, in ascending order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cost {
    Scratch,
    /// The replacement copies the data from a peer.
    Resync,
    Unknown,
    Data,
}

fn cost(context: &Context<'_>, (candidate, volume): &Deleted<'_, '_>) -> Cost {
    let mut ends = context.trace.final_states.iter();
    let has_peer =
        candidate.workload.is_some_and(|id| ends.all(|end| end.workload_lows[id].possible > 0));
    match volume.content {
        Content::Scratch => Cost::Scratch,
        Content::Unknown => Cost::Unknown,
        Content::ReplicatedData if has_peer => Cost::Resync,
        Content::ReplicatedData | Content::Data => Cost::Data,
    }
}

/// Builds the finding for the volumes whose deletion costs most.
fn worst(context: &Context<'_>, about: ObjectRef, deleted: &[Deleted<'_, '_>]) -> Option<Finding> {
    let most = deleted.iter().map(|it| cost(context, it)).max()?;
    let worst = Vec::from_iter(deleted.iter().filter(|it| cost(context, it) == most));
    let (first, EmptyDir { name, path, .. }) = worst.first()?;
    let pods = listed(&distinct(worst.iter().map(|(it, _)| it.pod.metadata.name.clone())));
    let path = path.unwrap_or(name);
    let message = match most {
        Cost::Data => format!("the data of {pods} in {path} is deleted"),
        Cost::Resync => format!("the data of {pods} in {path} is copied again from a replica"),
        Cost::Scratch => format!("the emptyDir data of {pods} is deleted"),
        Cost::Unknown => {
            let volumes = listed(&distinct(worst.iter().map(|(_, volume)| volume.to_string())));
            format!("emptyDir {volumes} of {pods} is deleted")
        }
    };
    let severity = if most == Cost::Data { Severity::AtRisk } else { Severity::Info };
    let item = finding(Code::LocalData, severity, Certainty::Certain, about, message)
        .on(context.trace.model.node_of(first));
    Some(match most {
        Cost::Data => item
            .fact(format!("volume {name} is an emptyDir"))
            .so("its replacement starts with an empty data directory")
            .fix(Remedy::none(format!(
                "back up {path} if you need the data, or move it to a PersistentVolumeClaim"
            ))),
        Cost::Resync => item
            .fact(format!("volume {name} is an emptyDir, and another replica stays Ready"))
            .so("the data exists one time less until the replacement has caught up")
            .fix(Remedy::new("let the replacement catch up before you drain the next node")),
        Cost::Scratch | Cost::Unknown => {
            let names = distinct(deleted.iter().map(|(_, volume)| volume.name.to_owned()));
            item.fact(format!("volumes: {}", names.join(", ")))
                .so("the data is deleted with the pod")
                .fix(Remedy::none(
                    "nothing, unless you need the data: --delete-emptydir-data=false makes \
                        kubectl refuse instead",
                ))
        }
    })
}

/// Drops repeated names, and keeps the order.
fn distinct(names: impl Iterator<Item = String>) -> Vec<String> {
    let mut found = Vec::new();
    for name in names {
        if !found.contains(&name) {
            found.push(name);
        }
    }
    found
}
