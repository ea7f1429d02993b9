//! One-time commands that the remedies of findings contain.
//!
//! A command that changes an object's spec is withheld if the object's owner would revert it.

use std::collections::BTreeSet;

use crate::catalog::drainers;
use crate::catalog::operators;
use crate::cluster::objects::ACCEPT_ANNOTATION;
use crate::cluster::objects::{HorizontalPodAutoscaler, Meta, Node, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::document::codes::Code;
use crate::document::finding::ObjectRef;
use crate::document::finding::Remedy;
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, describe_nodes, singular_or_plural,
};
use crate::kubernetes::readiness::NeverReady;
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{health, volume_topology};
use crate::simulation::quota_needs::{self, Demand, QuotaNeed};
use std::collections::BTreeMap;

use super::owner::Owner;
use super::{Blocker, Fix, FixContext};

fn kubectl<'w>(words: impl IntoIterator<Item = &'w str>) -> PlanAction {
    PlanAction::Kubectl(words.into_iter().map(str::to_owned).collect())
}

pub(crate) fn cordon(nodes: impl IntoIterator<Item = impl Into<String>>) -> PlanAction {
    PlanAction::Cordon(nodes.into_iter().map(Into::into).collect())
}

/// Advises to keep new pods off nodes that do not run them. Returns `None` without a node.
pub(crate) fn cordon_defective(nodes: &[String], kubectl: &CommandBuilder) -> Option<Remedy> {
    (!nodes.is_empty()).then(|| {
        Remedy::repair(format!("cordon {}", describe_nodes(nodes)))
            .with_command(kubectl.script(cordon(nodes)))
    })
}

pub(crate) fn uncordon(nodes: impl IntoIterator<Item = impl Into<String>>) -> PlanAction {
    PlanAction::Uncordon(nodes.into_iter().map(Into::into).collect())
}

/// Returns the uncordon of those nodes that no controller is draining or deleting, if there are any.
pub(crate) fn lift_cordons(snapshot: &Snapshot, nodes: &[&Node]) -> Option<Fix> {
    let manual = nodes.iter().filter(|node| is_held_by_hand(snapshot, node));
    let names: Vec<String> = manual.map(|node| node.metadata.name.clone()).collect();
    let its = singular_or_plural(names.len(), "its", "their");
    Some(Fix {
        text: format!("uncordon {}, if {its} work is done", describe_nodes(&names)),
        plural: "uncordon nodes for",
        object: Some(ObjectRef {
            kind: "Node".to_owned(),
            namespace: None,
            name: names.first()?.clone(),
        }),
        actions: vec![uncordon(names)],
        ..Fix::default()
    })
}

/// Returns `kubectl drain` with these nodes and flags.
pub(crate) fn drain<'w>(arguments: impl IntoIterator<Item = &'w str>) -> PlanAction {
    kubectl(std::iter::once("drain").chain(arguments))
}

pub(crate) fn delete_node(node: &str) -> PlanAction {
    PlanAction::DeleteNodes(vec![node.to_owned()])
}

/// Names the claims whose volume is on a node, as a sentence to append. It is empty without any.
pub(crate) fn cost_of_deleting(snapshot: &Snapshot, name: &str) -> String {
    let Some(node) = snapshot.nodes.find("", name) else { return String::new() };
    let mut claims = Vec::new();
    for claim in snapshot.claims.loaded() {
        if let Some(volume) = snapshot.volumes.find("", &claim.spec.volume_name)
            && volume_topology::is_local_to(volume, std::slice::from_ref(&node.metadata.name))
            && volume_topology::is_accessible(volume, node)
        {
            claims.push(format!("{}/{}", claim.metadata.namespace, claim.metadata.name));
        }
    }
    if claims.is_empty() {
        return String::new();
    }
    format!(
        ". The data of {} {} is only there, and a pod that needs it starts elsewhere only with a new, empty claim",
        singular_or_plural(claims.len(), "claim", "claims"),
        abbreviated_sentence_list(&claims, MAX_LISTED_NAMES)
    )
}

/// Removes a label or an annotation from a node. `verb` is `label` or `annotate`.
pub(crate) fn unmark_node(verb: &str, node: &str, key: &str) -> PlanAction {
    kubectl([verb, "node", node, &format!("{key}-")])
}

pub(crate) fn delete_pods(namespace: &str, names: &[&str]) -> PlanAction {
    kubectl([&["delete", "pod"], names, &["-n", namespace]].concat())
}

/// Sets a pod's annotation, given as `KEY=VALUE`. kubectl changes an existing one only with `overwrite`.
pub(crate) fn annotate_pod(
    namespace: &str,
    name: &str,
    entry: &str,
    overwrite: bool,
) -> PlanAction {
    let flags: &[&str] = if overwrite { &["--overwrite"] } else { &[] };
    kubectl([&["annotate", "pod", name, entry], flags, &["-n", namespace]].concat())
}

/// Adds codes to the accept annotation of a workload, unless its owner may remove that again.
pub(crate) fn accept_outages(
    context: FixContext<'_>,
    key: &WorkloadKey,
    codes: &BTreeSet<Code>,
) -> Option<PlanAction> {
    let meta = operators::workload_metadata(context.snapshot, key)?;
    if !matches!(Owner::of_workload(context, key), Owner::Nobody | Owner::GpuStack | Owner::Helm(_))
    {
        return None;
    }

    let old = meta.annotations.get_str(ACCEPT_ANNOTATION);
    let kept = old.into_iter().flat_map(|text| text.split(',')).map(str::trim);
    let mut words: BTreeSet<&str> = kept.filter(|word| !word.is_empty()).collect();
    words.extend(codes.iter().map(|code| code.as_str()));
    let words: Vec<&str> = words.into_iter().collect();
    let entry = format!("{ACCEPT_ANNOTATION}={}", words.join(","));

    let reference = format!("{}/{}", key.kind.as_str().to_lowercase(), key.name);
    let flags: &[&str] = if old.is_some() { &["--overwrite"] } else { &[] };
    Some(kubectl([&["annotate", &reference, "-n", &key.namespace, &entry], flags].concat()))
}

pub(crate) fn wait_for_job(job: &Meta) -> PlanAction {
    let reference = format!("job/{}", job.name);
    kubectl(["wait", "--for=condition=complete", &reference, "-n", &job.namespace, "--timeout=1h"])
}

/// Opens an object in the user's editor.
pub(crate) fn edit(arguments: &[&str]) -> PlanAction {
    kubectl([&["edit"], arguments].concat())
}

/// Returns what a quota needs for the rollouts of all of GPUStack's Deployments, if the workload is
/// one of them. Their charts have no key for `maxSurge`, so a patch of each would not last.
pub(crate) fn quota_need_of_installation(
    context: FixContext<'_>,
    key: &WorkloadKey,
    quota: &str,
) -> Option<QuotaNeed> {
    let snapshot = context.snapshot;
    let parts = context.installs.iter().flat_map(|install| install.recommendations(snapshot));
    let deployments = parts.filter_map(|part| context.deployment(part.subject.key.as_ref()?));
    let mut demands: Vec<Demand> = deployments.map(Demand::of_deployment).collect();
    demands.retain(|demand| demand.key.namespace == key.namespace);
    if !demands.iter().any(|demand| demand.key == *key) {
        return None;
    }
    quota_needs::of_quota(snapshot, &demands, quota)
}

/// Raises a quota that already rejects pods of the workload's namespace. Those pods would take any
/// smaller amount, so all events advise the same limits.
pub(crate) fn raise_full_quota(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    kubectl: &CommandBuilder,
) -> Option<Remedy> {
    let need = quota_needs::with_missing_pods(snapshot, key)?;
    let patch = raise_quota(&need.namespace, &need.name, &need.limits);
    let quota = ObjectRef::new("ResourceQuota", &need.namespace, &need.name);
    let remedy = Remedy::repair(need.describe_repair()).with_command(kubectl.script(patch));
    Some(Remedy { broken_object: Some(Box::new(quota)), ..remedy })
}

/// Repairs a workload whose pods a quota rejects, because they state no amount that it counts.
pub(crate) fn state_resources(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Remedy> {
    let quota = quota_needs::wanting_amounts(snapshot, key)?;
    let (namespace, name) = (quota.namespace(), quota.name());
    let step = format!(
        "set the requests and limits that quota {name} counts in each container, or give namespace {namespace} a LimitRange with defaults for them"
    );
    let broken_object = Some(Box::new(ObjectRef::new("ResourceQuota", namespace, name)));
    Some(Remedy { broken_object, ..Remedy::repair(step) })
}

/// Repairs what keeps new pods from becoming Ready.
pub(crate) fn of_never_ready(why: &NeverReady) -> Remedy {
    let named = why.broken_object.as_ref();
    let broken_object =
        named.map(|(kind, name)| Box::new(ObjectRef::new(kind, &why.namespace, name)));
    Remedy { broken_object, ..Remedy::repair(why.step.clone()) }
}

/// Sets limits of a ResourceQuota, given as names and amounts.
pub(crate) fn raise_quota(namespace: &str, name: &str, limits: &[(String, String)]) -> PlanAction {
    let limits: Vec<_> =
        limits.iter().map(|(name, amount)| format!(r#""{name}":"{amount}""#)).collect();
    let patch = format!(r#"{{"spec":{{"hard":{{{}}}}}}}"#, limits.join(","));
    kubectl(["patch", "resourcequota", name, "-n", namespace, "--type=merge", "-p", &patch])
}

/// Rolls a workload back to its previous template.
///
/// # Errors
/// Fails if its owner reverts that.
pub(crate) fn undo_rollout(
    context: FixContext<'_>,
    key: &WorkloadKey,
) -> Result<PlanAction, Blocker> {
    Owner::of_workload(context, key).cost_of_editing("template")?;
    Ok(PlanAction::UndoRollout(key.into()))
}

/// Rolls a Deployment back to a revision, unless its owner would revert that or lose track of it.
pub(crate) fn return_to_revision(
    context: FixContext<'_>,
    key: &WorkloadKey,
    revision: u64,
) -> Option<PlanAction> {
    if !matches!(Owner::of_workload(context, key), Owner::Nobody) {
        return None;
    }
    let flag = format!("--to-revision={revision}");
    Some(kubectl(["rollout", "undo", &key.kubectl_ref(), "-n", &key.namespace, &flag]))
}

/// Resumes a paused Deployment.
///
/// # Errors
/// Fails if its owner reverts that.
pub(crate) fn resume_rollout(
    context: FixContext<'_>,
    key: &WorkloadKey,
) -> Result<PlanAction, Blocker> {
    Owner::of_workload(context, key).cost_of_editing("paused")?;
    Ok(kubectl(["rollout", "resume", &key.kubectl_ref(), "-n", &key.namespace]))
}

/// Sets a label in the pod template of a Deployment.
///
/// # Errors
/// Fails if its owner reverts that.
pub(crate) fn label_pods(
    context: FixContext<'_>,
    key: &WorkloadKey,
    (label, value): (&str, &str),
) -> Result<PlanAction, Blocker> {
    Owner::of_workload(context, key).cost_of_editing("template")?;
    let patch = serde_json::json!({"spec": {"template": {"metadata": {"labels": {label: value}}}}});
    Ok(super::patch("deployment", &key.namespace, &key.name, patch))
}

/// Deletes an autoscaler.
///
/// # Errors
/// Fails if its owner creates it again.
pub(crate) fn delete_autoscaler(
    snapshot: &Snapshot,
    autoscaler: &HorizontalPodAutoscaler,
) -> Result<PlanAction, Blocker> {
    let meta = &autoscaler.metadata;
    Owner::of_object(snapshot, meta).cost_of_editing("autoscaler")?;
    Ok(kubectl(["delete", "hpa", &meta.name, "-n", &meta.namespace]))
}

/// Applies JSON patch operations to an autoscaler. With `is_preview`, it only prints the result.
///
/// # Errors
/// Fails if its owner reverts the change.
pub(crate) fn patch_autoscaler(
    snapshot: &Snapshot,
    autoscaler: &HorizontalPodAutoscaler,
    operations: &[String],
    is_preview: bool,
) -> Result<PlanAction, Blocker> {
    let (meta, patch) = (&autoscaler.metadata, format!("[{}]", operations.join(",")));
    let mut words =
        vec!["patch", "hpa", &meta.name, "-n", &meta.namespace, "--type=json", "-p", &patch];
    if is_preview {
        words.extend(["--dry-run=client", "-o", "yaml"]);
    } else {
        Owner::of_object(snapshot, meta).cost_of_editing("autoscaler")?;
    }
    Ok(kubectl(words))
}

/// Returns a command that is not a call of kubectl, or that is already a whole line.
pub(crate) fn shell(line: String) -> PlanAction {
    PlanAction::Shell(line)
}

/// Returns a command of an operator's catalog entry.
pub(crate) fn of_operator(words: Vec<String>) -> PlanAction {
    PlanAction::Run(words)
}

fn is_held_by_hand(snapshot: &Snapshot, node: &Node) -> bool {
    let drainer = drainers::current_hold(snapshot, node).and_then(|hold| hold.drainer_name);
    !node.metadata.is_terminating() && drainer.is_none_or(|name| name == "kubectl")
}

/// Returns whether a node is cordoned, down or under pressure, and no controller is about to remove or release it.
pub(crate) fn can_return(snapshot: &Snapshot, node: &Node) -> bool {
    (node.spec.unschedulable || health::needs_repair(node)) && is_held_by_hand(snapshot, node)
}

/// Returns whether a node that has returned is of any use to a pod.
pub(crate) fn could_take(snapshot: &Snapshot, node: &Node, spec: &PodSpec) -> bool {
    let constraints = NodeConstraints::from_spec(spec).unbound();
    !scheduling::is_too_small(node, spec)
        && !matches!(scheduling::could_ever_run(snapshot, node, &constraints), Decision::Refused(_))
}

/// Advises to bring back such nodes. Returns `None` without a node.
pub(crate) fn return_of_nodes(
    snapshot: &Snapshot,
    nodes: &[&Node],
    kubectl: &CommandBuilder,
) -> Option<Remedy> {
    let (mut down, mut joining, mut cordoned) = (Vec::new(), Vec::new(), Vec::new());
    let mut pressed: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for node in nodes {
        let names = match health::pressure(node) {
            _ if health::is_joining(snapshot, node) => &mut joining,
            _ if health::is_down(node) => &mut down,
            Some(condition) => pressed.entry(condition).or_default(),
            None => &mut cordoned,
        };
        names.push(node.metadata.name.clone());
    }

    let mut command = None;
    let mut steps: Vec<String> = pressed
        .iter()
        .map(|(condition, names)| format!("end the {condition} of {}", describe_nodes(names)))
        .collect();
    if !down.is_empty() {
        let is = singular_or_plural(down.len(), "is", "are");
        steps.push(format!("bring {} back, which {is} NotReady", describe_nodes(&down)));
    }
    if !joining.is_empty() {
        let is = singular_or_plural(joining.len(), "is", "are");
        steps.push(format!("wait until {} {is} Ready", describe_nodes(&joining)));
    }
    if !cordoned.is_empty() {
        let its = singular_or_plural(cordoned.len(), "its", "their");
        steps.push(format!("uncordon {} if {its} work is done", describe_nodes(&cordoned)));
        command = Some(kubectl.script(uncordon(cordoned)));
    }
    let spare_node = Some(nodes.first()?.metadata.name.clone());
    Some(Remedy { spare_node, ..Remedy::repair(steps.join(", and ")).with_command(command) })
}
