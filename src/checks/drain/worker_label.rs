//! Explains replacements that are repelled by the anti-affinity of GPUStack's workers.
//!
//! Each worker has a required anti-affinity against `app.kubernetes.io/component: worker` in all
//! namespaces (`templates/worker-daemonset.yaml` in GPUStack's chart). Many applications use that
//! label, and the scheduler also enforces the rule against incoming pods.

use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{DaemonSet, StringMap};
use crate::document::drained_by::NODE_PLACEHOLDER;
use crate::document::finding::Remedy;
use crate::fixes::repair;
use crate::gpustack::components::COMPONENT_LABEL;
use crate::gpustack::models;
use crate::simulation::eviction::ids::WorkloadId;
use crate::simulation::eviction::model::Workload;

use super::CheckContext;
use super::issue::WorkloadIssue;

/// Updates a Pending replacement's message, evidence and remedy if GPUStack's workers repel it.
pub(super) fn explain_worker_anti_affinity(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    issue: &mut WorkloadIssue,
) {
    let model = &context.trace.model;
    let mut controllers = model.controllers.iter().filter(|it| it.workload == index);
    let labelled = controllers.any(|controller| {
        controller
            .template
            .is_some_and(|template| template.labels.get_str(COMPONENT_LABEL) == Some("worker"))
    });
    let selects_worker = |terms: &StringMap| terms.get_str(COMPONENT_LABEL) == Some("worker");
    let mut workers = context.snapshot.pods.loaded().iter().filter(|pod| models::is_worker(pod));
    let repelling = workers.any(|pod| {
        let terms = &pod.spec.affinity.pod_anti_affinity;
        terms
            .required_during_scheduling_ignored_during_execution
            .iter()
            .filter_map(|term| term.label_selector.as_ref())
            .any(|selector| selects_worker(&selector.match_labels))
    });
    if !labelled || !repelling {
        return;
    }
    let name = &entry.key.name;
    let worker_node =
        (0..model.nodes.len()).map(|position| model.node_name(position)).find(|node| {
            let sets = context.snapshot.daemon_sets.loaded().iter();
            sets.filter(|set| is_worker_daemon_set(set)).any(|set| selects_node(context, set, node))
        });
    let until = match worker_node {
        Some(node) => {
            format!(
                "{}: GPUStack's worker takes {node} before it",
                context.drained_by.describe_wait_without_return(NODE_PLACEHOLDER)
            )
        }
        None => {
            format!(
                "{}, as GPUStack's workers keep it off their nodes",
                context.drained_by.describe_wait_for_nodes(NODE_PLACEHOLDER)
            )
        }
    };
    issue.message = format!("a replacement of {name} stays Pending {until}");
    issue.evidence.push(format!(
        "GPUStack's workers keep pods with the label {COMPONENT_LABEL}: worker off their nodes, in every \
            namespace"
    ));
    let deployment = context.snapshot.deployments.find(&entry.key.namespace, name);
    let can_relabel = deployment.is_some_and(|deployment| {
        entry.key.kind == WorkloadKind::Deployment
            && !deployment.spec.selector.match_labels.contains_key(COMPONENT_LABEL)
    });
    let text = format!(
        "give the pods of {name} another value of that label. Or keep GPUStack's workers \
            off a node with worker.nodeSelector{}",
        if can_relabel { "" } else { ". The label is in its selector, so recreate it" }
    );
    let mut remedy = Remedy::new(text);
    if can_relabel
        && let Ok(action) = repair::label_pods(context.fixes(), &entry.key, (COMPONENT_LABEL, name))
    {
        remedy = remedy.with_command(context.kubectl.script(action));
    }
    issue.remedy = remedy.into();
}

fn is_worker_daemon_set(set: &DaemonSet) -> bool {
    let template = &set.spec.template;
    template.metadata.labels.contains_key("gpustack.io/runtime")
        || template.spec.containers.iter().any(|container| container.name == "gpustack-worker")
}

/// Returns whether the DaemonSet's `nodeSelector` matches the node.
fn selects_node(context: &CheckContext<'_>, set: &DaemonSet, node: &str) -> bool {
    let wanted = &set.spec.template.spec.node_selector;
    context.snapshot.nodes.find("", node).is_some_and(|node| {
        wanted
            .iter()
            .all(|(key, value)| node.metadata.labels.get_str(key.as_str()) == Some(value.as_str()))
    })
}
