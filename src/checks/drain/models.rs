//! Checks for models that GPUStack serves from the drained nodes.
//!
//! Reports `replacement-returns`, `replacement-pending` and `single-replica` for their pods. The
//! remedies use GPUStack's own mechanisms.

use std::collections::BTreeSet;

use crate::catalog::models::group_peers;
use crate::checks::impact::routers;
use crate::checks::{join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::control_plane::Reboot;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::models::{MigrationStep, ModelFate, ServedModel};
use crate::fixes::repair;
use crate::gpustack::{migration, models};
use crate::kubernetes::drain::{DrainRefusal, DrainerRule, FilterResult};
use crate::simulation::eviction::ids::CandidateId;
use crate::simulation::eviction::model::Candidate;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_evicted_models, check_driver_users];

/// Returns the models on the drained nodes, in drain order.
pub(crate) fn model_rows(context: &CheckContext<'_>) -> Vec<ServedModel> {
    let candidates = context.trace.model.candidates.with_ids();
    let on_drained_nodes =
        candidates.filter(|(_, candidate)| !candidate.is_victim && !candidate.pod.is_finished());
    on_drained_nodes.filter_map(|(index, candidate)| model_row(context, index, candidate)).collect()
}

fn model_row(
    context: &CheckContext<'_>,
    index: CandidateId,
    candidate: &Candidate<'_>,
) -> Option<ServedModel> {
    let (snapshot, pod) = (context.snapshot, candidate.pod);
    let (model, role) = models::name_and_role(snapshot, pod)?;
    let node = context.trace.model.node_of(candidate);
    let fate = match (context.may_be_removed(index), candidate.controller) {
        (false, _) => ModelFate::Stays,
        (true, None) => ModelFate::Moves,
        (true, Some(_)) if models::waits_for_uncordon(pod) => ModelFate::Waits,
        (true, Some(_)) => ModelFate::Returns,
    };
    let drained: Vec<&str> = (0..context.trace.model.nodes.len())
        .map(|position| context.trace.model.node_name(position))
        .collect();
    let spans: BTreeSet<String> = group_peers(snapshot, pod)
        .into_iter()
        .filter_map(|member| member.node())
        .filter(|other| *other != node)
        .map(str::to_owned)
        .collect();
    Some(ServedModel {
        model: model.to_owned(),
        role: role.map(str::to_owned),
        namespace: pod.metadata.namespace.to_string(),
        pod: pod.metadata.name.clone(),
        node: node.to_owned(),
        spans: spans.into_iter().collect(),
        replicas_on: models::nodes_with_other_instances(snapshot, pod, &drained).ok(),
        started_again_by: models::worker_on_node(snapshot, node)
            .map(|pod| pod.metadata.name.clone()),
        fate,
        loads: if fate == ModelFate::Returns { 2 } else { 1 },
    })
}

/// Reports how GPUStack reacts to evicted models, with one finding per node and effect.
fn check_evicted_models(context: &CheckContext<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    let rows = model_rows(context);
    let nodes = (0..model.nodes.len()).map(|position| model.node_name(position));
    nodes.flat_map(|node| findings_for_node(context, node, &rows)).flatten().collect()
}

/// Reports the models that the GPU operator does not evict, because they have their GPUs through the
/// environment (NVIDIA/k8s-operator-libs#150).
fn check_driver_users(context: &CheckContext<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    if model.flags.drainer_rule != Some(DrainerRule::Accelerated) {
        return Vec::new();
    }
    let kept = model.candidates.iter().filter(|candidate| {
        matches!(candidate.filter_result, FilterResult::Keep(_))
            && !candidate.is_victim
            && !candidate.pod.is_finished()
    });
    let findings = kept.filter_map(|candidate| {
        let (name, node) =
            (models::parse_model_pod(candidate.pod)?.model, model.node_of(candidate));
        let message = format!("{name} is not evicted, and may keep the driver of {node} in use");
        let finding = new_finding(
            Code::PodAwaited,
            Severity::AtRisk,
            Certainty::Possible,
            super::pods::pod_ref(candidate),
            message,
        )
        .on_node(node)
        .with_fact("its pod requests no GPU, and has it through the environment")
        .with_consequence("the old driver cannot be unloaded, so the upgrade of the node fails")
        .with_remedy(Remedy::new(format!(
            "first move the models off {node} (`drain-preflight {node} -o wide` has the commands)"
        )));
        Some(finding)
    });
    findings.collect()
}

fn findings_for_node(
    context: &CheckContext<'_>,
    node: &str,
    rows: &[ServedModel],
) -> [Option<Finding>; 3] {
    let on_node = || rows.iter().filter(|row| row.node == node);
    let returning: Vec<_> = on_node().filter(|row| row.fate == ModelFate::Returns).collect();
    let waiting: Vec<_> = on_node().filter(|row| row.fate == ModelFate::Waits).collect();
    let only_replicas: Vec<_> =
        returning.iter().copied().filter(|row| row.is_only_replica()).collect();
    [
        restarted_in_place_finding(context, node, &returning),
        waits_for_uncordon_finding(context, node, &waiting),
        only_replica_finding(node, &only_replicas),
    ]
}

/// Reports models that GPUStack restarts on the drained node.
fn restarted_in_place_finding(
    context: &CheckContext<'_>,
    node: &str,
    rows: &[&ServedModel],
) -> Option<Finding> {
    let first = rows.first()?;
    let names = join_model_names(rows);
    let them = if rows.len() == 1 { "it" } else { "them" };
    let mut finding = new_finding(
        Code::ReplacementReturns,
        Severity::AtRisk,
        Certainty::Certain,
        object_ref("Node", "", node),
        format!(
            "GPUStack restarts {names} on {node} despite the cordon. A reboot then stops \
                {them} a second time"
        ),
    )
    .on_node(node)
    .with_evidence(rows.iter().map(|row| row.describe()).collect());
    finding.evidence.extend(first.started_again_by.as_ref().map(|worker| {
        format!("{worker} starts {them} within 20 s, past the scheduler and the cordon")
    }));
    Some(
        finding
            .with_consequence(format!("each reboot of {node} then costs two loads instead of one"))
            .with_remedy(skip_models_remedy(context, node)),
    )
}

/// Reports models whose recreated pods can only be scheduled on the drained node.
fn waits_for_uncordon_finding(
    context: &CheckContext<'_>,
    node: &str,
    rows: &[&ServedModel],
) -> Option<Finding> {
    rows.first()?;
    let has_only_replica = rows.iter().any(|row| row.is_only_replica());
    let finding = new_finding(
        Code::ReplacementPending,
        if has_only_replica { Severity::Unsafe } else { Severity::AtRisk },
        Certainty::Certain,
        object_ref("Node", "", node),
        format!(
            "{} stays Pending {}",
            join_model_names(rows),
            context.drained_by.describe_wait_for_nodes(&[node])
        ),
    )
    .on_node(node)
    .with_evidence(rows.iter().map(|row| row.describe()).collect())
    .with_fact(format!("GPUStack recreates each with a node selector that only {node} fits"))
    .with_consequence("the model is not loaded until then")
    .with_remedy(skip_models_remedy(context, node));
    Some(finding)
}

/// Reports models that have no other running replica.
fn only_replica_finding(node: &str, rows: &[&ServedModel]) -> Option<Finding> {
    rows.first()?;
    let (names, one) = (join_model_names(rows), rows.len() == 1);
    Some(
        new_finding(
            Code::SingleReplica,
            Severity::AtRisk,
            Certainty::Certain,
            object_ref("Node", "", node),
            format!(
                "{names} {} no replica on another node: {} for minutes, until loaded \
                    again",
                if one { "has" } else { "have" },
                if one { "it does not answer" } else { "they do not answer" }
            ),
        )
        .on_node(node)
        .with_evidence(rows.iter().map(|row| row.describe()).collect())
        .with_consequence(
            "a model takes 2 to 50 minutes to load, depending on its size and the disk. Ready \
            says only that its pod has started",
        )
        .with_remedy(move_remedy(
            rows,
            format!(
                "move {} first with GPUStack's API (-o wide has the commands)",
                if one { "it" } else { "them" }
            ),
        )),
    )
}

/// Advises a move, which adds a replica first. The steps for that do not fit a split model.
fn move_remedy(rows: &[&ServedModel], text: String) -> Remedy {
    match rows.first() {
        Some(first) if rows.iter().all(|row| row.role.is_some()) => {
            models::replica_advice(&first.model, first.role.as_deref())
        }
        _ => Remedy::new(text),
    }
}

fn join_model_names(rows: &[&ServedModel]) -> String {
    let names: BTreeSet<String> = rows.iter().map(|row| row.title()).collect();
    join_names(&names.into_iter().collect::<Vec<_>>())
}

/// Returns whether this is an unfinished pod on a drained node that GPUStack did not create.
fn is_non_gpustack_pod(candidate: &Candidate<'_>) -> bool {
    !candidate.is_victim && !is_created_by_gpustack(candidate) && !candidate.pod.is_finished()
}

/// Advises a drain that skips the model pods. It includes `--force` only if other pods need it.
pub(crate) fn skip_models_remedy(context: &CheckContext<'_>, node: &str) -> Remedy {
    let model = &context.trace.model;
    let others = || model.candidates.iter().filter(|candidate| is_non_gpustack_pod(candidate));
    let mut flags = flags_without_models(context);
    let selector = flags.pop();
    let refused = others().filter_map(|candidate| match candidate.filter_result {
        FilterResult::Refuse(reason) => Some(reason.override_flag()),
        _ => None,
    });
    let mut override_flags: BTreeSet<&str> = refused.collect();
    let unmanaged = |candidate: &Candidate<'_>| {
        candidate.pod.metadata.controller().is_none()
            && candidate.filter_result == FilterResult::Remove
    };
    if model.flags.force && others().any(unmanaged) {
        override_flags.insert(DrainRefusal::Unmanaged.override_flag());
    }
    let forced = override_flags.contains(DrainRefusal::Unmanaged.override_flag());
    flags.extend(override_flags.into_iter().map(str::to_owned));
    flags.extend(selector);
    let nodes = (0..model.nodes.len()).map(|position| model.node_name(position).to_owned());
    let words: Vec<String> = nodes.chain(flags).collect();
    let lost =
        if forced { ". That deletes other pods without a controller permanently" } else { "" };
    Remedy::new(format!(
        "put {node} into maintenance mode in GPUStack, then drain all but its \
            models{lost}"
    ))
    .with_command(context.kubectl.script(repair::drain(words.iter().map(String::as_str))))
}

/// Returns whether this is one of the controller-less pods that GPUStack creates.
pub(crate) fn is_created_by_gpustack(candidate: &Candidate<'_>) -> bool {
    models::parse_model_pod(candidate.pod).is_some() || models::is_auxiliary_pod(candidate.pod)
}

/// Adds reboot findings for the models that are still, or again, on the drained nodes.
pub(crate) fn add_reboot_findings(context: &CheckContext<'_>, mut reboot: Reboot) -> Reboot {
    let rows = model_rows(context);
    for position in 0..context.trace.model.nodes.len() {
        let node = context.trace.model.node_name(position);
        let runs_on_node = |row: &&ServedModel| {
            row.node == node && matches!(row.fate, ModelFate::Stays | ModelFate::Returns)
        };
        let (only_replicas, others): (Vec<&ServedModel>, Vec<&ServedModel>) =
            rows.iter().filter(runs_on_node).partition(|row| row.is_only_replica());
        for (rows, severity) in [(only_replicas, Severity::AtRisk), (others, Severity::Info)] {
            let Some(first) = rows.first() else { continue };
            let availability = match (severity, first.replicas_on.as_deref()) {
                (Severity::AtRisk, _) => {
                    format!("no replica answers until {node} is up and has loaded the model")
                }
                (_, Some(nodes)) => format!("{} keeps answering", join_names(nodes)),
                (_, None) => "whether other replicas run was not read".to_owned(),
            };
            let finding = new_finding(
                Code::SingleReplica,
                severity,
                Certainty::Certain,
                object_ref("Node", "", node),
                format!("{} stops on {node}, and {availability}", join_model_names(&rows)),
            )
            .on_node(node)
            .with_evidence(rows.iter().map(|row| row.describe()).collect())
            .with_consequence(match first.started_again_by {
                Some(_) => "GPUStack starts it there again by itself".to_owned(),
                None => "no GPUStack worker on the node starts it again".to_owned(),
            })
            .with_remedy(move_remedy(&rows, format!("move it first: `drain-preflight {node} -o wide` has the commands, and `drain --exec` does it with --move-models")));
            reboot.findings.extend([finding]);
        }
    }
    let pods = rows.iter().filter_map(|row| context.snapshot.pods.find(&row.namespace, &row.pod));
    reboot.findings.extend(routers::findings(context.snapshot, pods));
    reboot
}

/// Returns the steps that move the models of one node, preferably one with a model's only replica.
pub(crate) fn migration_steps(
    context: &CheckContext<'_>,
    rows: &[ServedModel],
) -> Vec<MigrationStep> {
    let movable = rows.iter().filter(|row| row.role.is_none());
    let Some(ServedModel { node, .. }) = movable.min_by_key(|row| !row.is_only_replica()) else {
        return Vec::new();
    };

    // The pods of moved models may still be terminating, and those of split models stay.
    let drain = context.kubectl.script(repair::drain(
        std::iter::once(node).chain(&flags_without_models(context)).map(String::as_str),
    ));
    let uncordon = context.kubectl.script(repair::uncordon([node]));
    let mut steps = migration::steps(
        node,
        &drain.to_string(),
        &uncordon.to_string(),
        &context.kubectl.prefix()[1..],
    );
    let split: Vec<_> = rows.iter().filter(|row| row.node == *node && row.role.is_some()).collect();
    if !split.is_empty() {
        steps[1].text.push_str(&format!(". It does not move {}", join_model_names(&split)));
    }
    steps
}

/// Returns the flags of the drain, without `--force` and with a selector that skips the model pods.
fn flags_without_models(context: &CheckContext<'_>) -> Vec<String> {
    let (selectors, mut flags): (Vec<String>, Vec<String>) = context
        .flag_args
        .iter()
        .filter(|word| *word != "--force")
        .cloned()
        .partition(|word| word.starts_with("--pod-selector="));
    flags.push(match selectors.into_iter().next() {
        Some(selector) if selector.contains(models::NON_GPUSTACK_SELECTOR) => selector,
        Some(selector) => format!("{selector},{}", models::NON_GPUSTACK_SELECTOR),
        None => format!("--pod-selector={}", models::NON_GPUSTACK_SELECTOR),
    });
    flags
}
