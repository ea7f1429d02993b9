//! Laws about the advice of all commands: it changes something, and GPUStack has one configuration.

use gpustack_ha::gpustack::install;
use gpustack_ha::values::generate::{TargetCluster, generate};
use serde_json::Value;

use crate::fields::{list, text};
use crate::runner::Input;

/// Words that advise a setting, each with the pointer and the value of that setting in a workload.
const SETTINGS: [(&str, &str, &str); 6] = [
    ("with maxSurge 1", "/spec/strategy/rollingUpdate/maxSurge", "1"),
    ("set maxUnavailable to 0", "/spec/strategy/rollingUpdate/maxUnavailable", "0"),
    ("use Recreate", "/spec/strategy/type", "Recreate"),
    ("use RollingUpdate", "/spec/strategy/type", "RollingUpdate"),
    (
        "set nodeTaintsPolicy: Honor",
        "/spec/template/spec/topologySpreadConstraints/0/nodeTaintsPolicy",
        "Honor",
    ),
    (
        "maxSkew 1 and DoNotSchedule",
        "/spec/template/spec/topologySpreadConstraints/0/topologyKey",
        "kubernetes.io/hostname",
    ),
];

/// Returns the advice of a document that asks for a setting which is already there.
pub fn redundant_advice(cluster: &Input, document: &Value) -> Vec<String> {
    let mut violations = Vec::new();
    for finding in list(&document["findings"]) {
        let [kind, namespace, name] =
            ["kind", "namespace", "name"].map(|key| text(&finding["object"][key]));
        let Some(object) = find(cluster, kind, namespace, name) else { continue };
        let advice = text(&finding["remedy"]["text"]);
        for (words, pointer, value) in SETTINGS {
            let current = object.pointer(pointer).map(Value::to_string).unwrap_or_default();
            if advice.contains(words) && current.trim_matches('"') == value {
                violations.push(format!("{name} has this already: {advice}"));
            }
        }
    }

    let commands = list(&document["risks"]).iter().flat_map(|risk| list(&risk["cure"]["commands"]));
    let idle = commands.map(text).filter(|line| changes_nothing(cluster, line) == Some(true));
    violations.extend(idle.map(|line| format!("`{line}` changes nothing")));
    violations
}

fn find<'a>(cluster: &'a Input, kind: &str, namespace: &str, name: &str) -> Option<&'a Value> {
    let kind = if kind == "pdb" { "PodDisruptionBudget" } else { kind };
    cluster.objects.iter().find(|object| {
        text(&object["kind"]).eq_ignore_ascii_case(kind)
            && text(&object["metadata"]["namespace"]) == namespace
            && object["metadata"]["name"] == name
    })
}

/// Returns `None` for a command that sets no field.
fn changes_nothing(cluster: &Input, line: &str) -> Option<bool> {
    let words = shlex::split(line)?;
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words[1..] {
        ["patch", kind, name, "-n", namespace, "--type=merge", "-p", patch, ..] => {
            let object = find(cluster, kind, namespace, name)?;
            Some(contains(object, &serde_json::from_str(patch).ok()?))
        }
        ["scale", target, "-n", namespace, replicas, ..] => {
            let (kind, name) = target.split_once('/')?;
            let current = &find(cluster, kind, namespace, name)?["spec"]["replicas"];
            Some(replicas == format!("--replicas={current}"))
        }
        ["uncordon", node] => {
            Some(find(cluster, "Node", "", node)?["spec"]["unschedulable"] != true)
        }
        _ => None,
    }
}

/// Returns the values in a document that differ from those of `values generate`.
pub fn deviating_values(cluster: &Input, document: &Value) -> Vec<String> {
    let Some(snapshot) = cluster.snapshot(true) else { return Vec::new() };
    let installations = install::find(snapshot, None, None);
    let Some(install) = installations.single() else { return Vec::new() };
    let target = TargetCluster::from_snapshot(snapshot, Some(install)).expect("the nodes");
    let generated: Value = serde_yaml::from_str(&generate(&target)).expect("YAML");

    let mut violations = Vec::new();
    for setting in settings(document) {
        let Some((path, value)) = setting.split_once(": ") else { continue };
        let recommended = generated.pointer(&format!("/{}", path.replace('.', "/")));
        if let Some(recommended) = recommended
            && !contains(recommended, &serde_yaml::from_str(value).expect("YAML"))
        {
            violations
                .push(format!("it advises {setting}, but `values generate` has {recommended}"));
        }
    }
    violations
}

/// Returns each `KEY: VALUE` that a document advises.
fn settings(document: &Value) -> Vec<&str> {
    let cures = list(&document["risks"]).iter().map(|risk| &risk["cure"]);
    let fixes =
        cures.flat_map(|cure| [cure, &cure["wholeRelease"]]).chain(list(&document["fixes"]));
    let mut all: Vec<&Value> = fixes.flat_map(|fix| list(&fix["values"])).collect();
    all.extend(list(&document["ways"]).iter().flat_map(|plan| list(&plan["lasting"])));
    for remedy in list(&document["findings"]).iter().map(|finding| &finding["remedy"]) {
        all.push(&remedy["valuesKey"]);
        all.extend(list(&remedy["moreValues"]));
    }
    all.into_iter().filter_map(Value::as_str).collect()
}

/// Returns whether a merge patch leaves a value as it is.
fn contains(value: &Value, patch: &Value) -> bool {
    let mut patched = value.clone();
    json_patch::merge(&mut patched, patch);
    patched == *value
}
