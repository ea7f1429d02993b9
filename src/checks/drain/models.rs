//! Checks for models that GPUStack serves from the drained nodes.
//!
//! Reports `replacement-returns`, `replacement-pending` and `single-replica` for their pods. The
//! remedies use GPUStack's own mechanisms.

use std::collections::BTreeSet;

use crate::checks::{finding, listed, object};
use crate::document::codes::Code;
use crate::document::control_plane::Reboot;
use crate::document::finding::{Certainty, Finding, Remedy, Severity, Verdict};
use crate::document::models::{ModelFate, MovingStep, ServedModel};
use crate::gpustack::{models, moving};
use crate::kubernetes::drain::{Filtered, Refusal};
use crate::simulation::ids::CandidateId;
use crate::simulation::model::Candidate;

use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[evicted];

/// Returns the models on the drained nodes, in drain order.
pub fn rows(context: &Context<'_>) -> Vec<ServedModel> {
    let candidates = context.trace.model.candidates.with_ids();
    let here = candidates.filter(|(_, candidate)| !candidate.victim && !candidate.pod.finished());
    here.filter_map(|(index, candidate)| row(context, index, candidate)).collect()
}

fn row(
    context: &Context<'_>,
    index: CandidateId,
    candidate: &Candidate<'_>,
) -> Option<ServedModel> {
    let (snapshot, pod) = (context.snapshot, candidate.pod);
    let found = models::of(pod)?;
    let node = context.trace.model.node_of(candidate);
    let fate = match (context.leaves(index), candidate.controller) {
        (false, _) => ModelFate::Stays,
        (true, None) => ModelFate::Moves,
        (true, Some(_)) if models::waits_for_uncordon(pod) => ModelFate::Waits,
        (true, Some(_)) => ModelFate::Returns,
    };
    let drained: Vec<&str> = (0..context.trace.model.nodes.len())
        .map(|turn| context.trace.model.node_name(turn))
        .collect();
    let spans: BTreeSet<String> = models::members(snapshot, pod)
        .into_iter()
        .filter_map(|member| member.node())
        .filter(|other| *other != node)
        .map(str::to_owned)
        .collect();
    Some(ServedModel {
        model: found.model.to_owned(),
        namespace: pod.metadata.namespace.to_string(),
        pod: pod.metadata.name.clone(),
        node: node.to_owned(),
        spans: spans.into_iter().collect(),
        replicas_on: models::elsewhere(snapshot, pod, &drained).ok(),
        started_again_by: models::worker(snapshot, node).map(|pod| pod.metadata.name.clone()),
        fate,
        loads: if fate == ModelFate::Returns { 2 } else { 1 },
    })
}

/// Reports how GPUStack reacts to evicted models, with one finding per node and effect.
fn evicted(context: &Context<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    let rows = rows(context);
    let nodes = (0..model.nodes.len()).map(|turn| model.node_name(turn));
    nodes.flat_map(|node| evicted_from(context, node, &rows)).flatten().collect()
}

fn evicted_from(context: &Context<'_>, node: &str, rows: &[ServedModel]) -> [Option<Finding>; 3] {
    let here = || rows.iter().filter(|row| row.node == node);
    let returns: Vec<_> = here().filter(|row| row.fate == ModelFate::Returns).collect();
    let waits: Vec<_> = here().filter(|row| row.fate == ModelFate::Waits).collect();
    let last: Vec<_> = returns.iter().copied().filter(|row| row.alone()).collect();
    [returning(context, node, &returns), waiting(context, node, &waits), alone(node, &last)]
}

/// Reports models that GPUStack restarts on the drained node.
fn returning(context: &Context<'_>, node: &str, rows: &[&ServedModel]) -> Option<Finding> {
    let first = rows.first()?;
    let names = names(rows);
    let them = if rows.len() == 1 { "it" } else { "them" };
    let mut item = finding(
        Code::ReplacementReturns,
        Severity::AtRisk,
        Certainty::Certain,
        object("Node", "", node),
        format!(
            "GPUStack restarts {names} on {node} despite the cordon. A reboot then stops \
                {them} a second time"
        ),
    )
    .on(node)
    .shown_by(rows.iter().map(|row| row.told()).collect());
    item.evidence.extend(first.started_again_by.as_ref().map(|worker| {
        format!("{worker} starts {them} within 20 s, past the scheduler and the cordon")
    }));
    Some(
        item.so(format!("each reboot of {node} then costs two loads instead of one"))
            .fix(leave_alone(context, node)),
    )
}

/// Reports models whose recreated pods can only be scheduled on the drained node.
fn waiting(context: &Context<'_>, node: &str, rows: &[&ServedModel]) -> Option<Finding> {
    rows.first()?;
    let alone = rows.iter().any(|row| row.alone());
    let item = finding(
        Code::ReplacementPending,
        if alone { Severity::Unsafe } else { Severity::AtRisk },
        Certainty::Certain,
        object("Node", "", node),
        format!("{} stays Pending {}", names(rows), context.by.until_back(&[node])),
    )
    .on(node)
    .shown_by(rows.iter().map(|row| row.told()).collect())
    .fact(format!("GPUStack recreates each with a node selector that only {node} fits"))
    .so("the model is not loaded until then")
    .fix(leave_alone(context, node));
    Some(item)
}

/// Reports models that have no other running replica.
fn alone(node: &str, rows: &[&ServedModel]) -> Option<Finding> {
    rows.first()?;
    let (names, one) = (names(rows), rows.len() == 1);
    Some(
        finding(
            Code::SingleReplica,
            Severity::AtRisk,
            Certainty::Certain,
            object("Node", "", node),
            format!(
                "{names} {} no replica on another node: {} for minutes, until loaded \
                    again",
                if one { "has" } else { "have" },
                if one { "it does not answer" } else { "they do not answer" }
            ),
        )
        .on(node)
        .shown_by(rows.iter().map(|row| row.told()).collect())
        .so("a model takes 2 to 50 minutes to load, depending on its size and the disk. Ready \
            says only that its pod has started")
        .fix(Remedy::new(format!(
            "move {} first with GPUStack's API (-o wide has the commands)",
            if one { "it" } else { "them" }
        ))),
    )
}

fn names(rows: &[&ServedModel]) -> String {
    let names: BTreeSet<String> = rows.iter().map(|row| row.model.clone()).collect();
    listed(&names.into_iter().collect::<Vec<_>>())
}

/// Returns whether this is an unfinished pod on a drained node that GPUStack did not create.
fn is_other(candidate: &Candidate<'_>) -> bool {
    !candidate.victim && !made_by_gpustack(candidate) && !candidate.pod.finished()
}

/// Advises a drain that skips the model pods. It includes `--force` only if other pods need it.
pub fn leave_alone(context: &Context<'_>, node: &str) -> Remedy {
    let model = &context.trace.model;
    let others = || model.candidates.iter().filter(|candidate| is_other(candidate));
    let mut flags: Vec<String> = context
        .flag_words
        .iter()
        .filter(|word| *word != "--force" && !word.starts_with("--pod-selector="))
        .cloned()
        .collect();
    let refused = others().filter_map(|candidate| match candidate.filtered {
        Filtered::Refuse(reason) => Some(reason.flag()),
        _ => None,
    });
    let mut wanted: BTreeSet<&str> = refused.collect();
    let unmanaged = |candidate: &Candidate<'_>| {
        candidate.pod.metadata.controller().is_none() && candidate.filtered == Filtered::Remove
    };
    if model.flags.force && others().any(unmanaged) {
        wanted.insert(Refusal::Unmanaged.flag());
    }
    let forced = wanted.contains(Refusal::Unmanaged.flag());
    flags.extend(wanted.into_iter().map(str::to_owned));
    let own = context.flag_words.iter().find_map(|word| word.strip_prefix("--pod-selector="));
    let selector = match own {
        Some(own) => format!("{own},{}", models::ALL_OTHERS),
        None => models::ALL_OTHERS.to_owned(),
    };
    flags.push(format!("--pod-selector={selector}"));
    let nodes = (0..model.nodes.len()).map(|turn| model.node_name(turn).to_owned());
    let words = std::iter::once("drain".to_owned()).chain(nodes).chain(flags);
    let lost =
        if forced { ". That deletes other pods without a controller permanently" } else { "" };
    Remedy::new(format!(
        "put {node} into maintenance mode in GPUStack, then drain all but its \
            models{lost}:"
    ))
    .command(context.kubectl.line(words))
}

/// Returns whether this is one of the controller-less pods that GPUStack creates.
pub fn made_by_gpustack(candidate: &Candidate<'_>) -> bool {
    models::of(candidate.pod).is_some() || models::is_by_work(candidate.pod)
}

/// Adds reboot findings for the models that are still, or again, on the drained nodes.
pub fn rebooted(context: &Context<'_>, mut reboot: Reboot) -> Reboot {
    let rows = rows(context);
    for turn in 0..context.trace.model.nodes.len() {
        let node = context.trace.model.node_name(turn);
        let there = |row: &&ServedModel| {
            row.node == node && matches!(row.fate, ModelFate::Stays | ModelFate::Returns)
        };
        let (alone, others): (Vec<&ServedModel>, Vec<&ServedModel>) =
            rows.iter().filter(there).partition(|row| row.alone());
        for (rows, severity) in [(alone, Severity::AtRisk), (others, Severity::Info)] {
            let Some(first) = rows.first() else { continue };
            let goes_on = match (severity, first.replicas_on.as_deref()) {
                (Severity::AtRisk, _) => {
                    format!("no replica answers until {node} is up and has loaded the model")
                }
                (_, Some(nodes)) => format!("{} keeps answering", listed(nodes)),
                (_, None) => "whether other replicas run was not read".to_owned(),
            };
            let item = finding(
                Code::SingleReplica,
                severity,
                Certainty::Certain,
                object("Node", "", node),
                format!("{} stops on {node}, and {goes_on}", names(&rows)),
            )
            .on(node)
            .shown_by(rows.iter().map(|row| row.told()).collect())
            .so(match first.started_again_by {
                Some(_) => "GPUStack starts it there again by itself".to_owned(),
                None => "no GPUStack worker on the node starts it again".to_owned(),
            })
            .fix(Remedy::new("move it first, by GPUStack's API"));
            reboot.findings.push(item);
        }
    }
    crate::checks::assessed::sort(&mut reboot.findings);
    Reboot { verdict: Verdict::of(&reboot.findings), findings: reboot.findings }
}

/// Returns the steps that move models without downtime, for the first node that hosts a model's
/// only replica.
pub fn moving(context: &Context<'_>, rows: &[ServedModel]) -> Vec<MovingStep> {
    let Some(row) = rows.iter().find(|row| row.alone()) else { return Vec::new() };
    let flags = context
        .flag_words
        .iter()
        .filter(|word| *word != "--force" && !word.contains(models::ALL_OTHERS));
    let drain = ["drain", &row.node].into_iter().chain(flags.map(String::as_str));
    let steps = moving::steps(
        &row.node,
        context.kubectl.line(drain),
        context.kubectl.line(["uncordon", &row.node]),
    );
    steps
        .into_iter()
        .map(|(text, commands)| MovingStep { text: text.to_owned(), commands })
        .collect()
}
