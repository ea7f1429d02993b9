//! The laws that less data never invents a certain finding, or a lack of room.

use std::collections::BTreeSet;

use gpustack_ha::cluster::kinds::Kind;
use gpustack_ha::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot};
use gpustack_ha::gpustack::install::{self, Installations};
use libtest_mimic::Failed;
use serde_json::Value;

use crate::fail_on_problems;
use crate::fields::{identify, list, text};
use crate::laws::{ask, for_each_install, rank, unread_workload_kinds};
use crate::runner::{Formats, Input, kind_of};
use crate::unread::{ADMISSION_KINDS, asks_for_room};

use crate::sample::OneIn;

pub const SAMPLE: OneIn = OneIn { quick: 128, ci: 4 };

/// The search for cures makes this law slower.
pub const VIEWS_SAMPLE: OneIn = OneIn { quick: 256, ci: 32 };

const VIEWS: [&str; 4] = ["placement -A", "verify", "pdb -A", "leases -A"];

const OWNERS: [Kind; 5] =
    [Kind::Deployment, Kind::ReplicaSet, Kind::StatefulSet, Kind::DaemonSet, Kind::Job];

/// Kinds that the simulation of a view reads, and that are not assumed one by one.
const OTHER_KINDS: [Kind; 8] = [
    Kind::Service,
    Kind::PersistentVolume,
    Kind::CsiNode,
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
    Kind::ApiService,
    Kind::CustomResourceDefinition,
    Kind::Namespace,
];

/// The kinds whose status a capture may lack.
const STATUS_KINDS: [Kind; 5] =
    [Kind::Node, Kind::PodDisruptionBudget, Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];

/// Audits a complete cluster without each kind, without all owners, and without some statuses.
pub fn check(cluster: &Input) -> Result<(), Failed> {
    for_each_install(cluster, check_install)
}

fn check_install(cluster: &Input) -> Result<(), Failed> {
    let present: BTreeSet<Kind> = cluster.objects.iter().filter_map(kind_of).collect();
    let unread = unread_workload_kinds(cluster, &present);
    let without = |kinds: &[Kind]| cluster.without_kinds(&[kinds, &unread].concat());
    let whole = without(&[]);
    // The audit omits some true findings, such as those that a worse one covers.
    let full_audit = ask(&whole, "audit")?;
    let mut full = list(&full_audit["findings"]).to_vec();
    for line in ["placement -A", "leases -A", "pdb -A", "node-failure --each"] {
        full.extend_from_slice(list(&ask(&whole, line)?["findings"]));
    }

    // The full answer says that it does not count these workloads. Without a date, they are down.
    let starting = list(&full_audit["stillStarting"]);
    let is_counted = |finding: &&Value| {
        let [_, namespace, name] = identify(&finding["object"]);
        !starting.contains(&format!("{namespace}/{name}").into())
    };

    let mut problems = Vec::new();
    for kinds in present.iter().map(std::slice::from_ref).chain([&OWNERS[..]]) {
        let audit = ask(&without(kinds), "audit")?;
        let invented = new_findings(&full, &audit).filter(is_counted).filter(|finding| {
            !kinds.iter().any(|kind| follows_from_assumption(&audit, *kind, finding))
        });
        problems
            .extend(invented.map(|finding| format!("without {kinds:?}: {}", describe(finding))));
    }
    for kind in STATUS_KINDS.into_iter().filter(|kind| present.contains(kind)) {
        let audit = ask(&without_status(&whole, kind), "audit")?;
        let invented = new_findings(&full, &audit)
            .filter(is_counted)
            .filter(|finding| !follows_from_assumption(&audit, kind, finding));
        problems.extend(
            invented.map(|finding| format!("without the status of {kind}: {}", describe(finding))),
        );
    }
    fail_on_problems(problems)
}

/// Asks the views without one kind at a time, as if its list were forbidden or had failed.
pub fn check_views(cluster: &Input) -> Result<(), Failed> {
    for_each_install(cluster, check_views_of_install)
}

fn check_views_of_install(cluster: &Input) -> Result<(), Failed> {
    let present: BTreeSet<Kind> = cluster.objects.iter().filter_map(kind_of).collect();
    let unread = unread_workload_kinds(cluster, &present);
    let Some(whole) = cluster.without_kinds(&unread).snapshot(false).cloned() else {
        return Ok(());
    };
    let report_asks_for_room = asks_for_room(&values_report(&whole)?);
    let full = ask_views(&Input::from_snapshot(whole))?;
    // Each view omits some true findings.
    let known: Vec<Value> = full.iter().flat_map(|view| list(&view["findings"])).cloned().collect();
    let mut reasons = vec![NotReadReason::Forbidden];
    // The gaps of files are inferred, so they do not go with a failed list.
    if unread.is_empty() {
        reasons.push(NotReadReason::Failed("429".to_owned()));
    }

    let mut problems = Vec::new();
    for kind in ADMISSION_KINDS.into_iter().chain(OWNERS).chain(OTHER_KINDS) {
        if kind == Kind::PriorityClass && has_unused_default_class(cluster) {
            continue;
        }
        let partial = cluster.without_kinds(&[&[kind], &unread[..]].concat());
        let Some(snapshot) = partial.snapshot(false) else { continue };
        for reason in reasons.clone() {
            let mut snapshot = snapshot.clone();
            let missing = NotRead { kind, scope: Scope::Cluster, reason };
            snapshot.objects.record_coverage(kind, Scope::Cluster, Err(missing.clone()));
            if !report_asks_for_room
                && missing.reason == NotReadReason::Forbidden
                && asks_for_room(&values_report(&snapshot)?)
            {
                problems.push(format!("values generate, {missing}: room"));
            }
            let answers = ask_views(&Input::from_snapshot(snapshot))?;
            for ((view, full), answer) in VIEWS.iter().zip(&full).zip(&answers) {
                // Only its Deployment shows that the outage of a GPUStack component is harmless.
                if kind == Kind::Deployment && view.starts_with("placement") {
                    continue;
                }
                let findings = new_findings(&known, answer)
                    .filter(|finding| !follows_from_assumption(answer, kind, finding));
                let mut invented: Vec<String> = findings.map(describe).collect();
                let mut needed = workloads_that_need_room(full);
                needed.extend(workloads_without_new_pods(full));
                let needless = workloads_that_need_room(answer);
                invented
                    .extend(needless.difference(&needed).map(|name| format!("room for {name}")));
                problems.extend(invented.iter().map(|what| format!("{view}, {missing}: {what}")));
            }
        }
    }
    fail_on_problems(problems)
}

/// New pods get the default PriorityClass, but no pod shows one that is newer than all pods.
fn has_unused_default_class(cluster: &Input) -> bool {
    let mut defaults = cluster.objects.iter().filter(|object| object["globalDefault"] == true);
    defaults.any(|class| {
        let name = &class["metadata"]["name"];
        cluster.objects.iter().all(|pod| pod["spec"]["priorityClassName"] != *name)
    })
}

fn ask_views(cluster: &Input) -> Result<Vec<Value>, Failed> {
    let mut answers = Vec::new();
    for view in VIEWS {
        let words = view.split(' ').chain(["--complete"]);
        let arguments: Vec<String> = words.map(str::to_owned).collect();
        let answer = cluster.run_in_process(&arguments, Formats::Json)?;
        answers.push(answer.document.unwrap_or_default());
    }
    Ok(answers)
}

/// Returns the report of `values generate`, which is empty without an installation.
fn values_report(snapshot: &Snapshot) -> Result<String, Failed> {
    if !matches!(install::find(snapshot, None, None), Installations::One(_)) {
        return Ok(String::new());
    }
    let arguments = ["values", "generate"].map(str::to_owned);
    let output = Input::saved_from(snapshot).run_binary(&arguments, "table", Some(1000))?;
    Ok(String::from_utf8(output.stderr)?)
}

fn workloads_that_need_room(answer: &Value) -> BTreeSet<&str> {
    let risks = list(&answer["risks"]).iter();
    let risks = risks.filter(|risk| asks_for_room(&risk["cure"].to_string()));
    let workloads = risks.flat_map(|risk| list(&risk["workloads"]));
    workloads.map(|workload| text(&workload["name"])).collect()
}

/// A replacement that a webhook rejects never asks for a node, so its lack of room is hidden.
fn workloads_without_new_pods(answer: &Value) -> impl Iterator<Item = &str> {
    let risks = list(&answer["risks"]).iter().filter(|risk| risk["cause"] == "webhook-down");
    risks.flat_map(|risk| list(&risk["workloads"])).map(|workload| text(&workload["name"]))
}

fn describe(finding: &Value) -> String {
    format!("{}: {}", finding["code"], finding["message"])
}

fn new_findings<'a>(full: &'a [Value], partial: &'a Value) -> impl Iterator<Item = &'a Value> {
    list(&partial["findings"]).iter().filter(|finding| {
        finding["certainty"] == "certain"
            && finding["severity"] != "info"
            && !full.iter().any(|known| confirms(known, finding))
    })
}

/// Less data may hide a worse fault of the same workload, such as the rejection of its replacement.
fn confirms(known: &Value, finding: &Value) -> bool {
    let (object, other) = (&finding["object"], &known["object"]);
    let is_same_namespace = object["namespace"] == other["namespace"];
    // An inferred owner may have the name of a ReplicaSet.
    let is_same_object =
        is_same_namespace && text(&object["name"]).starts_with(text(&other["name"]));
    let is_named =
        text(&known["message"]).split([' ', ',', ':', '.', '/']).any(|word| object["name"] == word);
    let is_as_bad =
        known["severity"] != "unknown" && rank(&known["severity"]) >= rank(&finding["severity"]);
    is_same_namespace && known["code"] == finding["code"]
        || (is_same_object || is_named) && is_as_bad
}

/// Returns whether the answer states an assumption in place of the kind. Those about owners and PDBs
/// cover only the events of a node.
fn follows_from_assumption(audit: &Value, kind: Kind, finding: &Value) -> bool {
    let is_stated = list(&audit["assumed"])
        .iter()
        .any(|entry| text(&entry["why"]).contains(kind.info().plural));
    let is_about_evictions = OWNERS.contains(&kind) || kind == Kind::PodDisruptionBudget;
    is_stated && kind != Kind::Node && (!is_about_evictions || finding["node"].is_string())
}

fn without_status(cluster: &Input, kind: Kind) -> Input {
    let mut objects = cluster.objects.clone();
    for object in objects.iter_mut().filter(|object| kind_of(object) == Some(kind)) {
        object.as_object_mut().and_then(|fields| fields.remove("status"));
    }
    Input::new(objects)
}
