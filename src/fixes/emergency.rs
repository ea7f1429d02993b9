//! The steps that release the pods of nodes that have failed, and those for after the repair.

use crate::cluster::objects::Pod;
use crate::document::action::{ActionObject, PlanAction};
use crate::document::phrasing::{describe_nodes, singular_or_plural};

/// Returns the taint with which Kubernetes removes the pods of nodes that are off.
pub(crate) fn release_pods(nodes: &[String]) -> PlanAction {
    PlanAction::MarkOutOfService(nodes.to_vec())
}

/// Returns the steps that remove the pods of the nodes. `tolerating` are those that the taint
/// leaves, and `warnings` name what is lost when the replacements start.
pub(crate) fn remove_pods<'p>(
    nodes: &[String],
    warnings: impl Iterator<Item = &'p String>,
    tolerating: impl Iterator<Item = &'p Pod>,
) -> Vec<PlanAction> {
    let is = singular_or_plural(nodes.len(), "is", "are");
    let mut steps = vec![PlanAction::Manual(format!(
        "first make sure that {} {is} powered off, or two pods may write to one disk",
        describe_nodes(nodes)
    ))];
    steps.extend(warnings.map(|warning| PlanAction::Manual(format!("note that {warning}"))));
    steps.push(release_pods(nodes));
    for (namespace, name) in tolerating.map(Pod::key) {
        let (namespace, name) = (namespace.to_owned(), name.to_owned());
        steps.push(PlanAction::StartDeletion(ActionObject { resource: "pod", namespace, name }));
    }
    steps
}

/// Returns the steps that then delete the Node objects, once these VolumeAttachments are gone.
pub(crate) fn delete_nodes(nodes: &[String], attachments: Vec<String>) -> Vec<PlanAction> {
    let mut steps = Vec::new();
    // The taint ends with its Node, and a volume would then wait for the forced detach.
    if !attachments.is_empty() {
        steps.push(PlanAction::WaitDetached(attachments));
    }
    steps.push(PlanAction::DeleteNodes(nodes.to_vec()));
    steps
}

pub(crate) fn after_repair(nodes: &[String], were_deleted: bool) -> PlanAction {
    if !were_deleted {
        return PlanAction::ReturnToService(nodes.to_vec());
    }
    let names = describe_nodes(nodes);
    PlanAction::Manual(format!(
        "join {names} to the cluster again, and restore the labels and taints"
    ))
}
