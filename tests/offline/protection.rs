//! The law on PDBs: after a lasting fix, each workload that a PDB protected is still protected, or the
//! fix says that it is not.

use std::collections::BTreeMap;

use libtest_mimic::Failed;
use serde_json::Value;

use crate::fail_on_problems;
use crate::fields::{list, text};
use crate::laws::for_each_install;
use crate::runner::{Formats, Input};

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
            if commands.is_empty() {
                continue;
            }
            let after = protected_workloads(&ask(cluster, "pdb", commands)?);
            for (name, budgets) in before.iter().filter(|(name, _)| !after.contains_key(*name)) {
                if !budgets.iter().any(|budget| announces_end(&words, budget, name)) {
                    violations.push(format!("{name} is unprotected after {cure}"));
                }
            }
        }
    }
    fail_on_problems(violations)
}

/// Returns whether a fix says that this PDB stops protecting this workload.
fn announces_end(words: &str, budget: &str, workload: &str) -> bool {
    let name = workload.rsplit('/').next().unwrap_or_default();
    words.contains(&format!("PDB {budget} then protects no pod"))
        || words.contains(&format!("PDB {budget} then no longer protects {name},"))
}

fn ask(cluster: &Input, command: &str, changes: &[Value]) -> Result<Value, Failed> {
    let with = changes.iter().flat_map(|change| ["--with", text(change)]);
    let arguments: Vec<String> =
        [command, "-A", "--complete"].into_iter().chain(with).map(str::to_owned).collect();
    Ok(cluster.run_in_process(&arguments, Formats::Json)?.require_document()?.clone())
}

/// Returns the workloads of which a PDB does not let all pods go, even if all are healthy. Each has
/// the names of those PDBs.
fn protected_workloads(view: &Value) -> BTreeMap<String, Vec<String>> {
    let mut replicas = BTreeMap::new();
    for row in list(&view["components"]) {
        let name = format!("{}/{}", text(&row["kind"]).to_lowercase(), text(&row["name"]));
        replicas.insert((text(&row["namespace"]), name), row["replicas"].as_i64());
    }

    let mut protected: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for budget in list(&view["budgets"]) {
        let namespace = text(&budget["namespace"]);
        let selected = i64::try_from(list(&budget["selects"]).len()).expect("few pods");
        let allowed = selected - budget["desired"].as_i64().unwrap_or(0);
        for name in list(&budget["guards"]).iter().map(text) {
            let own = replicas.get(&(namespace, name.to_owned())).copied().flatten();
            if budget["canEverAllow"] == false || allowed < own.unwrap_or(selected).min(selected) {
                let budgets = protected.entry(format!("{namespace}/{name}")).or_default();
                budgets.push(text(&budget["name"]).to_owned());
            }
        }
    }
    protected
}
