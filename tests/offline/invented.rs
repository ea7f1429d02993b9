//! The law that less data never invents a certain finding.

use std::collections::BTreeSet;

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::Failed;
use serde_json::Value;

use crate::fail_on_problems;
use crate::fields::{list, text};
use crate::laws::{ask, for_each_install, rank, unread_workload_kinds};
use crate::runner::{Input, kind_of};

use crate::sample::OneIn;

pub const SAMPLE: OneIn = OneIn { quick: 128, ci: 4 };

const OWNERS: [Kind; 5] =
    [Kind::Deployment, Kind::ReplicaSet, Kind::StatefulSet, Kind::DaemonSet, Kind::Job];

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
    let mut full = Vec::new();
    for line in ["audit", "placement -A", "leases -A", "pdb -A", "node-failure --each"] {
        full.extend_from_slice(list(&ask(&whole, line)?["findings"]));
    }

    let mut problems = Vec::new();
    for kinds in present.iter().map(std::slice::from_ref).chain([&OWNERS[..]]) {
        let audit = ask(&without(kinds), "audit")?;
        let invented = new_findings(&full, &audit).filter(|finding| {
            !kinds.iter().any(|kind| follows_from_assumption(&audit, *kind, finding))
        });
        problems
            .extend(invented.map(|finding| format!("without {kinds:?}: {}", describe(finding))));
    }
    for kind in STATUS_KINDS.into_iter().filter(|kind| present.contains(kind)) {
        let audit = ask(&without_status(&whole, kind), "audit")?;
        let invented = new_findings(&full, &audit)
            .filter(|finding| !follows_from_assumption(&audit, kind, finding));
        problems.extend(
            invented.map(|finding| format!("without the status of {kind}: {}", describe(finding))),
        );
    }
    fail_on_problems(problems)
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
