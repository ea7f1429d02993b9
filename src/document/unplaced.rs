//! Words the object that keeps a pod off every node, and its repair. Every command uses these words.

use crate::kubernetes::scheduling::{Constraint, LostDevices, Unplaced};

use super::finding::Remedy;
use super::phrasing::{abbreviated_sentence_list, describe_nodes};

/// The number of taints that a cause names.
const MAX_NAMED: usize = 2;

/// Returns a clause that follows "because", and in which "it" is the pod.
pub(crate) fn why(unplaced: &Unplaced) -> String {
    match unplaced {
        Unplaced::MissingLabel(Some(label)) => format!("no node has the label {label}"),
        Unplaced::MissingLabel(None) => Constraint::NodeAffinity.describe("no node"),
        Unplaced::NamedNodes(_) => Constraint::NodeAffinity.describe("no other node"),
        Unplaced::LostDevices(LostDevices { node, device, installed: 0, .. }) => {
            format!("{node} offers no {device} any more")
        }
        Unplaced::LostDevices(LostDevices { node, device, offered, installed }) => {
            format!("{node} offers {offered} of its {installed} {device}")
        }
        Unplaced::Taints { keys, nodes, .. } => format!(
            "it does not tolerate the taint {} of {}",
            abbreviated_sentence_list(keys, MAX_NAMED),
            describe_nodes(nodes)
        ),
    }
}

/// Returns the step that gives a pod of the workload `name` a node.
pub(crate) fn remedy(unplaced: &Unplaced, name: &str) -> Remedy {
    let correct = format!("or correct the node selector or affinity of {name}");
    match unplaced {
        Unplaced::MissingLabel(Some(_)) => {
            Remedy::new(format!("give a node that label, {correct}"))
        }
        Unplaced::MissingLabel(None) => {
            Remedy::new(format!("add a node that it selects, {correct}"))
        }
        Unplaced::NamedNodes(nodes) => Remedy::new(format!(
            "let the node selector or affinity of {name} allow more nodes than {}",
            describe_nodes(nodes)
        )),
        Unplaced::LostDevices(lost) => repair_of_devices(&lost.node),
        Unplaced::Taints { nodes, is_permanent, .. } => Remedy {
            spare_node: nodes.first().cloned(),
            ..Remedy::new(if *is_permanent {
                format!("let {name} tolerate that taint, or remove it from a node")
            } else {
                "find out why its nodes still have that taint, which is temporary".to_owned()
            })
        },
    }
}

pub(crate) fn repair_of_devices(node: &str) -> Remedy {
    let step = format!("restart or repair the device plugin on {node}");
    Remedy { spare_node: Some(node.to_owned()), ..Remedy::repair(step) }
}
