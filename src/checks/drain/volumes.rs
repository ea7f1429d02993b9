//! Volume checks for evicted pods: `volume-detach-wait`, `local-data`, and the
//! evidence and remedy for `volume-pinned`.

use std::collections::BTreeMap;

use crate::checks::impact::data::{self, LostPod};
use crate::checks::{join_names, new_finding, object_ref};
use crate::cluster::objects::{PersistentVolume, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drained_by::NodeFate;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::fixes::repair;
use crate::kubernetes::health;
use crate::kubernetes::scheduling::{self, Occupant, UnplacedPod};
use crate::kubernetes::volume_topology::{self, is_accessible, tied_volumes};
use crate::simulation::eviction::ids::CandidateId;
use crate::simulation::eviction::model::{Candidate, Workload};
use crate::simulation::eviction::state::ReplacementStage;
use crate::simulation::frequency::Frequency;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_volume_detach, check_local_data];

/// Labels that give a volume's zone.
const ZONE_LABELS: [&str; 2] =
    ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"];

/// Describes the pod's PVCs and their bound volumes, as evidence.
pub(crate) fn volume_evidence(snapshot: &Snapshot, pod: &Occupant<'_>) -> Vec<String> {
    let describe = |claim| {
        let volume = snapshot.bound_volume(pod.namespace, claim)?;
        let (name, topology) = (&volume.metadata.name, describe_topology(volume));
        Some(format!("claim {claim} is bound to volume {name}{topology}"))
    };
    pod.spec.claim_names().filter_map(describe).collect()
}

/// Returns whether other nodes are large enough for a pod, but none of them can use its volume. The
/// scheduler does not say so if they are full, because it checks resources first.
pub(super) fn excludes_large_nodes(context: &CheckContext<'_>, pod: &UnplacedPod<'_, '_>) -> bool {
    let (nodes, drained) = (context.snapshot.nodes.loaded().iter(), context.drained_nodes());
    let others = nodes.filter(|node| !drained.contains(&node.metadata.name.as_str()));
    let mut large = others.filter(|node| !scheduling::is_too_small(node, pod.pod.spec)).peekable();
    large.peek().is_some()
        && large.all(|node| pod.tied_volumes().any(|(_, volume)| !is_accessible(volume, node)))
}

/// Describes where a volume can be used, according to its labels and node affinity.
fn describe_topology(volume: &PersistentVolume) -> String {
    let terms = volume
        .spec
        .node_affinity
        .required
        .iter()
        .flat_map(|required| &required.node_selector_terms);
    let required = terms.flat_map(|term| term.match_expressions.iter().chain(&term.match_fields));
    let labels = ZONE_LABELS.iter().filter_map(|label| {
        Some(((*label).to_owned(), volume.metadata.labels.get_str(label)?.to_owned()))
    });
    let places: Vec<String> = required
        .map(|requirement| (requirement.key.clone(), requirement.values.join(" or ")))
        .chain(labels)
        .map(|(key, values)| format!("{key} {values}").trim_end().to_owned())
        .collect();
    match places.is_empty() {
        true => String::new(),
        false => format!(", which only some nodes reach: {}", join_names(&places)),
    }
}

/// Returns the remedy for a disk that is deleted with its node.
pub(crate) fn copy_data_first() -> Remedy {
    Remedy::new("copy the data to a volume that outlasts its node first, or leave the node out")
}

/// Returns the remedy for a volume that keeps a replacement Pending.
pub(crate) fn volume_remedy(
    context: &CheckContext<'_>,
    entry: &Workload<'_>,
    uncordon_helps: bool,
) -> Remedy {
    let model = &context.trace.model;
    let namespace = &entry.key.namespace;
    if uncordon_helps {
        let nodes = (0..model.nodes.len()).map(|position| model.node_name(position).to_owned());
        return Remedy::new(
            "uncordon the node as soon as you can, as the pod runs only where its volume is",
        )
        .with_alternative("move its volume, or add a node that can use it".to_owned())
        .with_command(context.kubectl.script(repair::uncordon(nodes)))
        .after_drain();
    }
    if let Some((claim, other)) = read_write_once_pod_conflict(context, entry) {
        let name = &entry.key.name;
        return Remedy::new(format!(
            "give {name} a claim of its own, or stop {other}. Both use claim {claim}, which is \
                ReadWriteOncePod"
        ));
    }
    let mut nodes =
        entry.members.iter().map(|pod| model.placement.node(model.candidates[*pod].node));
    if let Some(node) = nodes.find(|node| health::is_down(node.node())) {
        let (node, name) = (node.name(), &entry.key.name);
        return Remedy::new(format!(
            "bring {node} back, or add a node that can use the volume of {name}"
        ));
    }
    if context.drained_by.node_fate == NodeFate::Deleted {
        let mut pods = entry.members.iter().map(|pod| model.candidates[*pod].pod);
        let tied = pods.find_map(|pod| tied_volumes(context.snapshot, namespace, &pod.spec).next());
        if let Some((claim, volume)) = tied {
            return match volume_topology::zone(volume) {
                Some(zone) => Remedy::new(format!(
                    "keep a node in zone {zone}, where the volume of claim {claim} is"
                )),
                None => copy_data_first(),
            };
        }
    }
    Remedy::new("repair its PersistentVolumeClaims, which no node can use. Then check again")
        .with_command(context.kubectl.read_only_script([
            "describe",
            "persistentvolumeclaims",
            "-n",
            namespace,
        ]))
}

/// Returns the names of a `ReadWriteOncePod` PVC of the workload and of another pod that uses it.
fn read_write_once_pod_conflict<'a>(
    context: &CheckContext<'a>,
    entry: &Workload<'_>,
) -> Option<(&'a str, &'a str)> {
    let (snapshot, model) = (context.snapshot, &context.trace.model);
    let members: Vec<&Pod> = entry.members.iter().map(|id| model.candidates[*id].pod).collect();
    members.iter().flat_map(|pod| pod.spec.claim_names()).find_map(|name| {
        let claim = snapshot.claims.find(&entry.key.namespace, name)?;
        let is_exclusive = claim.spec.access_modes.iter().any(|mode| mode == "ReadWriteOncePod");
        let mut others = snapshot.pods.loaded_in_namespace(&entry.key.namespace).filter(|other| {
            !members.iter().any(|pod| pod.key() == other.key())
                && !other.is_finished()
                && other.spec.claim_names().any(|other| other == name)
        });
        let other = others.next().filter(|_| is_exclusive)?;
        Some((claim.metadata.name.as_str(), other.metadata.name.as_str()))
    })
}

/// Reports volumes that must detach from the drained node before a replacement can start elsewhere.
fn check_volume_detach(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut findings: BTreeMap<(&str, &str), Finding> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        let pod = candidate.pod;
        let elsewhere = move_frequency(context, index);
        if !trace.model.is_removal_requested(candidate)
            || pod.is_finished()
            || elsewhere == Frequency::Never
        {
            continue;
        }
        for name in pod.spec.claim_names() {
            if let Some(finding) = detach_finding(context, candidate, name, elsewhere) {
                findings.entry((pod.metadata.namespace.as_str(), name)).or_insert(finding);
            }
        }
    }
    findings.into_values().collect()
}

/// Builds the finding for a PVC whose single-node volume is, or may be, attached to the pod's node.
fn detach_finding(
    context: &CheckContext<'_>,
    candidate: &Candidate<'_>,
    name: &str,
    elsewhere: Frequency,
) -> Option<Finding> {
    let (snapshot, pod) = (context.snapshot, candidate.pod);
    let namespace = pod.metadata.namespace.as_str();
    let node = context.trace.model.node_of(candidate);
    let claim = snapshot.claims.find(namespace, name)?;
    let single = scheduling::single_attach_volume(snapshot, claim)?;
    let volume = &single.volume.metadata.name;
    let bound = format!(
        "claim {name} ({}) is bound to volume {volume} of driver {}{}",
        claim.spec.access_modes.join(", "),
        single.driver,
        describe_topology(single.volume)
    );
    let (known, attached) = match snapshot.volume_attachments.all() {
        _ if single.is_in_tree() => (true, format!("the controller attaches it to {node}")),
        Ok(attachments) => {
            let attachment = attachments.iter().find(|attachment| {
                attachment.spec.node_name == node
                    && attachment.spec.source.persistent_volume_name.as_deref()
                        == Some(volume.as_str())
            })?;
            let name = &attachment.metadata.name;
            (single.certain, format!("volumeattachment {name} attaches it to {node}"))
        }
        Err(missing) => (false, format!("whether it is attached was not read: {missing}")),
    };
    let sharing = pods_sharing_claim(snapshot, pod, node, name);
    let until = match sharing.is_empty() {
        true => String::new(),
        false => format!(" and until {} has left {node}", join_names(&sharing)),
    };
    Some(
        new_finding(
            Code::VolumeDetachWait,
            Severity::Info,
            match known && elsewhere == Frequency::Always {
                true => Certainty::Certain,
                false => Certainty::Possible,
            },
            object_ref("PersistentVolumeClaim", namespace, name),
            format!(
                "volume {volume} has to be detached from {node} before the replacement of \
                        {} can start on another node",
                pod.metadata.name
            ),
        )
        .on_node(node)
        .with_evidence(vec![bound, attached])
        .with_consequence(format!(
            "the replacement stays in ContainerCreating until {node} unmounts it (up to 6 \
                minutes){until}"
        ))
        .with_remedy(
            Remedy::new("wait until it is Ready before you drain the next node")
                .with_command(context.kubectl.read_only_script(["get", "volumeattachments"])),
        ),
    )
}

/// Returns the names of the other pods on `node` that use the PVC.
fn pods_sharing_claim(snapshot: &Snapshot, pod: &Pod, node: &str, claim: &str) -> Vec<String> {
    let others = snapshot.pods.loaded().iter().filter(|other| {
        !std::ptr::eq(*other, pod)
            && other.metadata.namespace == pod.metadata.namespace
            && other.node() == Some(node)
            && !other.is_finished()
            && other.spec.claim_names().any(|other| other == claim)
    });
    others.map(|other| other.metadata.name.clone()).collect()
}

fn check_local_data(context: &CheckContext<'_>) -> Vec<Finding> {
    let (model, ends) = (&context.trace.model, &context.trace.final_states);
    let removed = model.candidates.with_ids().filter(|(id, _)| context.may_be_removed(*id));
    let lost = removed.map(|(id, candidate)| LostPod {
        pod: candidate.pod,
        workload: candidate.workload.map(|it| &model.workloads[it].key),
        has_peer: candidate
            .workload
            .is_some_and(|it| ends.iter().all(|end| end.workload_lows[it].possible > 0)),
        moves: move_frequency(context, id) != Frequency::Never,
    });
    data::findings(context.snapshot, context.kubectl, &Vec::from_iter(lost))
}

/// Returns how often the pod's replacement is scheduled on another node.
fn move_frequency(context: &CheckContext<'_>, index: CandidateId) -> Frequency {
    let trace = context.trace;
    let from = trace.model.candidates[index].node;
    trace.frequency(|end| {
        trace.replacement(end, index).is_some_and(
            |replacement| matches!(replacement.progress, ReplacementStage::Placed { node, .. } if node != from),
        )
    })
}
