//! The law on PDBs: after a lasting fix, each workload that a PDB protected is still protected, or the
//! fix says that it is not.

use std::collections::{BTreeMap, BTreeSet};

use libtest_mimic::Failed;
use serde_json::Value;

use crate::fail_on_problems;
use crate::fields::{list, text};
use crate::laws::for_each_install;
use crate::runner::{Formats, Input};

/// The words with which a fix says that it ends a protection.
const WARNINGS: [&str; 2] = ["protects no pod", "no longer protects"];

pub fn check(cluster: &Input) -> Result<(), Failed> {
    for_each_install(cluster, check_install)
}

fn check_install(cluster: &Input) -> Result<(), Failed> {
    let view = ask(cluster, "pdb", &[])?;
    let before = protected_workloads(&view);

    let mut violations = Vec::new();
    for document in [ask(cluster, "audit", &[])?, view] {
        for cure in list(&document["risks"]).iter().map(|risk| &risk["cure"]) {
            let commands = list(&cure["commands"]);
            let words = format!("{} {}", cure["text"], cure["costs"]);
            if commands.is_empty() || WARNINGS.iter().any(|warning| words.contains(warning)) {
                continue;
            }
            let after = protected_workloads(&ask(cluster, "pdb", commands)?);
            let exposed = before.difference(&after);
            violations.extend(exposed.map(|name| format!("{name} is unprotected after {cure}")));
        }
    }
    fail_on_problems(violations)
}

fn ask(cluster: &Input, command: &str, changes: &[Value]) -> Result<Value, Failed> {
    let with = changes.iter().flat_map(|change| ["--with", text(change)]);
    let arguments: Vec<String> =
        [command, "-A", "--complete"].into_iter().chain(with).map(str::to_owned).collect();
    Ok(cluster.run_in_process(&arguments, Formats::Json)?.require_document()?.clone())
}

/// Returns the workloads of which a PDB does not let all pods go, even if all are healthy.
fn protected_workloads(view: &Value) -> BTreeSet<String> {
    let mut replicas = BTreeMap::new();
    for row in list(&view["components"]) {
        let name = format!("{}/{}", text(&row["kind"]).to_lowercase(), text(&row["name"]));
        replicas.insert((text(&row["namespace"]), name), row["replicas"].as_i64());
    }

    let mut protected = BTreeSet::new();
    for budget in list(&view["budgets"]) {
        let namespace = text(&budget["namespace"]);
        let selected = i64::try_from(list(&budget["selects"]).len()).expect("few pods");
        let allowed = selected - budget["desired"].as_i64().unwrap_or(0);
        for name in list(&budget["guards"]).iter().map(text) {
            let own = replicas.get(&(namespace, name.to_owned())).copied().flatten();
            if budget["canEverAllow"] == false || allowed < own.unwrap_or(selected).min(selected) {
                protected.insert(format!("{namespace}/{name}"));
            }
        }
    }
    protected
}
