//! Reports what a run has changed and has not undone: `changes-left`.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::{Node, RECORD_ANNOTATION};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::document::codes::Code;
use crate::document::drain_plan::TO_DO_TAINT;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::object_change::{Field, FieldChange, PlanObject};
use crate::document::origin::{Fault, Origin};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, describe_nodes, pluralize,
};
use crate::document::risk::Cause;
use crate::kubernetes::clock;
use crate::kubernetes::scheduling::LostDevices;
use crate::simulation::apply::edit::was_read;

use super::evidence::{self, ChangeState};
use super::progress::{self, Progress};
use super::{Record, RecordError};

/// Reports the records on the selected nodes, with one finding for each run.
pub(crate) fn findings(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    is_selected: impl Fn(&String) -> bool,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut runs: BTreeMap<String, Vec<(&Node, Record)>> = BTreeMap::new();
    for node in snapshot.nodes.loaded().iter().filter(|node| is_selected(&node.metadata.name)) {
        match super::annotation(node).map(Record::parse) {
            Some(Ok(record)) => runs.entry(record.run.clone()).or_default().push((node, record)),
            Some(Err(error)) => {
                findings.push(unreadable(&node.metadata.name, RECORD_ANNOTATION, error, kubectl))
            }
            None => {}
        }
    }

    let live = clock::now(snapshot).map(|now| super::live_runs(snapshot, now));
    for (run, records) in &runs {
        // A script has no running process between two of its steps.
        let is_dead = records.iter().any(|(_, record)| record.renewed.is_some())
            && live.as_ref().is_some_and(|live| !live.contains(run));
        findings.push(of_run(snapshot, records, is_dead, kubectl));
    }
    findings
}

/// Reports all that is left for `stuck`. A running maintenance has left nothing yet, and a stopped one gets one finding.
pub(crate) fn with_maintenances(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    maintenances: &[Progress],
    is_selected: impl Fn(&String) -> bool,
) -> Vec<Finding> {
    let held: Vec<String> = super::all(snapshot)
        .filter(|(_, record)| maintenances.iter().any(|progress| progress.run == record.run))
        .map(|(node, _)| node.metadata.name.clone())
        .collect();
    let mut all = findings(snapshot, kubectl, |node| is_selected(node) && !held.contains(node));
    all.extend(of_stopped_maintenances(snapshot, maintenances, kubectl));

    let damaged = progress::unreadable(snapshot).into_iter().filter(|(node, ..)| is_selected(node));
    all.extend(damaged.map(|(node, key, error)| unreadable(node, &key, error, kubectl)));
    all.extend(taint_finding(snapshot, kubectl));
    all
}

/// Returns whether a maintenance was alive when the snapshot was taken. Without that time, nothing shows it.
pub(crate) fn is_running(snapshot: &Snapshot, progress: &Progress) -> bool {
    clock::now(snapshot).is_some_and(|now| progress.is_live(now))
}

/// Reports the stopped maintenances for `audit` and `verify`. Their only command gives up, which
/// nobody should paste as the repair.
pub(crate) fn stopped_maintenances(snapshot: &Snapshot, kubectl: &CommandBuilder) -> Vec<Finding> {
    let mut findings = of_stopped_maintenances(snapshot, &progress::all(snapshot), kubectl);
    for finding in &mut findings {
        finding.remedy =
            Remedy::new(format!("{}. `stuck` shows how to give it up", finding.remedy.text));
    }
    findings
}

/// Reports the maintenances that have stopped for a node which still lacks accelerators.
pub(crate) fn stopped_for_accelerators(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
) -> Vec<Finding> {
    let mut findings = stopped_maintenances(snapshot, kubectl);
    let maintenances = progress::all(snapshot);
    findings.retain(|finding| {
        let name = &finding.object.name;
        let node = snapshot.nodes.find("", name);
        maintenances.iter().any(|progress| progress.faulty_node() == Some(name))
            && node.is_some_and(|node| LostDevices::of_any_kind(node).is_some())
    });
    findings
}

fn of_stopped_maintenances(
    snapshot: &Snapshot,
    maintenances: &[Progress],
    kubectl: &CommandBuilder,
) -> Vec<Finding> {
    let stopped = maintenances.iter().filter(|progress| !is_running(snapshot, progress));
    stopped.filter_map(|progress| of_stopped_maintenance(snapshot, progress, kubectl)).collect()
}

fn of_stopped_maintenance(
    snapshot: &Snapshot,
    progress: &Progress,
    kubectl: &CommandBuilder,
) -> Option<Finding> {
    let nodes = progress.current_nodes();
    let records: Vec<_> =
        super::all(snapshot).filter(|(_, record)| record.run == progress.run).collect();
    let left = if records.is_empty() {
        Vec::new()
    } else {
        let left = of_run(snapshot, &records, true, kubectl).evidence;
        left.into_iter().map(|change| format!("it has left {change}")).collect()
    };
    let step = match progress.faulty_node() {
        Some(node) => format!(
            "repair {node}. Then run the same `drain` again, which resumes it. With `--resume skip` \
                the fault stays, and `--resume redo` drains {node} and repeats its work"
        ),
        None => "run the same `drain` again, which resumes it".to_owned(),
    };

    let undo = kubectl.script(PlanAction::Shell(kubectl.command_to_undo_run(&nodes)));
    let message = format!("a maintenance has stopped {}", progress.describe());
    let mut finding = finding(progress.faulty_node().or(nodes.first())?, Severity::AtRisk, message)
        .with_evidence(left)
        .with_consequence("its remaining nodes do not get their work")
        .with_remedy(Remedy::new(step).with_command(undo));
    finding.cause = Some(Cause::Broken(Fault::Maintenance));
    finding.origin = Some(Box::new(Origin {
        fault: Fault::Maintenance,
        object: finding.object.clone(),
        workloads: Vec::new(),
        is_isolated: false,
        lacks_ready_pods: false,
        is_consequence: false,
    }));
    Some(finding)
}

/// Reports the taint of an older script of `drain-plan`, which has no progress in the cluster.
fn taint_finding(snapshot: &Snapshot, kubectl: &CommandBuilder) -> Option<Finding> {
    let maintenances = progress::all(snapshot);
    let planned: std::collections::BTreeSet<&String> =
        maintenances.iter().flat_map(|progress| progress.schedule.nodes()).collect();
    let nodes =
        snapshot.nodes.loaded().iter().filter(|node| !planned.contains(&node.metadata.name));
    let tainted =
        nodes.filter(|node| node.spec.taints.iter().any(|taint| taint.key == TO_DO_TAINT));
    let names: Vec<String> = tainted.map(|node| node.metadata.name.clone()).collect();
    let message = format!("a script of drain-plan has tainted {}", describe_nodes(&names));
    let command = edit_nodes("taint", &names, TO_DO_TAINT);
    let remedy =
        Remedy::new("if it no longer runs, remove the taint").with_command(kubectl.script(command));
    Some(
        finding(names.first()?, Severity::Info, message)
            .with_fact(format!("taint {TO_DO_TAINT}"))
            .with_consequence("new pods prefer other nodes")
            .with_remedy(remedy),
    )
}

/// Returns the command that removes a taint or an annotation.
fn edit_nodes(verb: &str, nodes: &[String], key: &str) -> PlanAction {
    PlanAction::Kubectl(
        [&[verb.to_owned(), "node".to_owned()], nodes, &[format!("{key}-")]].concat(),
    )
}

fn finding(node: &str, severity: Severity, message: String) -> Finding {
    new_finding(
        Code::ChangesLeft,
        severity,
        Certainty::Certain,
        object_ref("Node", "", node),
        message,
    )
    .on_node(node)
}

fn unreadable(node: &str, key: &str, error: RecordError, kubectl: &CommandBuilder) -> Finding {
    let remedy = match error {
        RecordError::Newer => Remedy::new("upgrade the plugin, and run `stuck` again"),
        RecordError::Garbled => Remedy::new("read the annotation, and then remove it")
            .with_command(kubectl.script(edit_nodes("annotate", &[node.to_owned()], key))),
    };
    finding(node, Severity::AtRisk, format!("the record of a drain of {node} {error}"))
        .with_fact(format!("annotation {key}"))
        .with_consequence("that drain may have left changes")
        .with_remedy(remedy)
}

/// `records` is not empty.
fn of_run(
    snapshot: &Snapshot,
    records: &[(&Node, Record)],
    is_dead: bool,
    kubectl: &CommandBuilder,
) -> Finding {
    let nodes: Vec<String> = records.iter().map(|(node, _)| node.metadata.name.clone()).collect();
    let (mut left, mut cordoned, mut unverified) = (Vec::new(), Vec::new(), 0);
    for (node, record) in records {
        let states = evidence::review(&record.changes, |object| read(snapshot, object));
        for (recorded, state) in record.changes.iter().zip(states) {
            match state {
                ChangeState::InEffect => left.push(recorded.change.to_string()),
                ChangeState::Unproven | ChangeState::Unread => unverified += 1,
                ChangeState::Overwritten | ChangeState::Over => {}
            }
        }
        let object = read(snapshot, &PlanObject::node(&node.metadata.name)).unwrap_or_default();
        if record.cordoned && evidence::owns(&object, Field::Unschedulable) {
            cordoned.push(node.metadata.name.clone());
        }
    }
    if unverified > 0 {
        left.push(pluralize(unverified, "unverified change"));
    }

    // Every running drain has a cordon.
    let is_risk = !left.is_empty() || is_dead && !cordoned.is_empty();
    let step = if !cordoned.is_empty() {
        left.push("its cordon".to_owned());
        format!("undo that, which also uncordons {}", describe_nodes(&cordoned))
    } else if left.is_empty() {
        left.push("only its record".to_owned());
        "remove the record".to_owned()
    } else {
        "undo that".to_owned()
    };
    let (drain, certainty, step) = if is_dead {
        ("a killed drain", Certainty::Certain, step)
    } else {
        ("an unfinished drain", Certainty::Possible, format!("if it no longer runs, {step}"))
    };

    let list = abbreviated_sentence_list(&left, MAX_LISTED_NAMES);
    let message = format!("{drain} of {} has left {list}", describe_nodes(&nodes));
    let severity = if is_risk { Severity::AtRisk } else { Severity::Info };
    let undo = kubectl.script(PlanAction::Shell(kubectl.command_to_undo_run(&nodes)));
    Finding { certainty, ..finding(&nodes[0], severity, message) }
        .with_evidence(left)
        .with_consequence("nothing else undoes the changes of a drain that no longer runs")
        .with_remedy(Remedy::new(step).with_command(undo))
}

/// Returns an object in the form of the API, `null` if it does not exist, or `None` if it was not read.
fn read(snapshot: &Snapshot, object: &PlanObject) -> Option<Value> {
    let kind = object.resource.kind()?;
    let Some(mut json) = snapshot.objects.to_json(kind, &object.namespace, &object.name) else {
        return was_read(snapshot, kind, &object.namespace).then_some(Value::Null);
    };
    // A snapshot keeps this annotation as a field.
    if let Some(time) = json.pointer("/spec/template/metadata/restartedAt").cloned() {
        json_patch::merge(&mut json, &FieldChange::new(Field::RestartedAt, (), time).merge_patch());
    }
    Some(json)
}
