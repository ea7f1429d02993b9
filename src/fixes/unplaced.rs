//! Finds the repair that lets another node take the pod of a drained or failed node.

use crate::cluster::objects::Node;
use crate::document::finding::Remedy;
use crate::document::kubectl::CommandBuilder;
use crate::document::unplaced;
use crate::kubernetes::health;
use crate::kubernetes::scheduling::{Constraint, Diagnosis, Unplaced, UnplacedPod};
use crate::kubernetes::workloads::WorkloadKey;

use super::{node_label, repair};

/// Returns why a pod of the workload has no node, as a clause, and the repair. Returns `None`
/// if no object is to blame, such as if all nodes are full.
pub(crate) fn of_event(
    pod: &UnplacedPod<'_, '_>,
    key: &WorkloadKey,
    kubectl: &CommandBuilder,
) -> Option<(String, Remedy)> {
    let (snapshot, name) = (pod.placement.snapshot(), &key.name);
    let mut closed = pod.closed_nodes();
    closed.retain(|node| repair::can_return(snapshot, node));
    if let Some(remedy) = repair::return_of_nodes(snapshot, &closed, kubectl) {
        let first = &closed[0].metadata.name;
        let why = format!("it needs {first}, which {}", describe_closure(closed[0]));
        return Some((why, remedy));
    }

    let blamed = match pod.diagnose() {
        Some((Diagnosis::Object(blamed), _)) => blamed,
        Some((
            Diagnosis::Rule {
                constraint: full @ Constraint::ResourcesAtVolume(_, Some(_)), ..
            },
            _,
        )) => {
            let step = unplaced::step(Some(&full), name);
            return Some((full.describe("no other node"), Remedy::new(step)));
        }
        _ => return label_for(pod, key),
    };
    match blamed {
        // The pod ran without that label, and such a taint belongs to a node that comes or goes.
        Unplaced::MissingLabel(_) | Unplaced::Taints { is_permanent: false, .. } => None,
        // The taint may reserve the node for others.
        blamed @ Unplaced::Taints { .. } => {
            let mut remedy = unplaced::remedy(&blamed, name);
            remedy.text.push_str(". Otherwise add a node");
            Some((unplaced::why(&blamed), remedy))
        }
        blamed => Some((unplaced::why(&blamed), unplaced::remedy(&blamed, name))),
    }
}

/// Finds a node that only the pod's `nodeSelector` excludes, if the event leaves it no other.
fn label_for(pod: &UnplacedPod<'_, '_>, key: &WorkloadKey) -> Option<(String, Remedy)> {
    if pod.pod.spec.node_selector.is_empty() {
        return None;
    }
    let refusals = pod.refusals();
    if refusals.is_open || pod.constraint(&refusals) != Some(Constraint::NodeAffinity) {
        return None;
    }
    let mut fixes = node_label::candidates(pod.placement.snapshot(), key).into_iter();
    let fix = fixes
        .find(|fix| fix.object.as_ref().is_some_and(|node| pod.fits_with_labels(&node.name)))?;
    let step = format!("{}, if it supports that. Otherwise add a node", fix.text);
    Some((Constraint::NodeAffinity.describe("no other node"), Remedy::new(step)))
}

fn describe_closure(node: &Node) -> String {
    match health::pressure(node) {
        _ if health::is_down(node) => "is NotReady".to_owned(),
        Some(condition) => format!("has {condition}"),
        None => "is cordoned".to_owned(),
    }
}
