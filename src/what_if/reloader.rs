//! Finds the workloads that Reloader restarts when a ConfigMap or a Secret changes (the README of
//! stakater/Reloader lists the annotations). It is assumed to watch every namespace.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::checks::change::{Before, Comparison, secrets};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Container, Meta, ReloaderFacts};
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::document::gap::Gap;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::edit::str_or_empty;

use super::account::Account;

/// Returns the restarted workloads, and records why they restart.
pub(super) fn restarts(snapshot: &Snapshot, account: &mut Account) -> BTreeSet<WorkloadKey> {
    let mut restarted = BTreeSet::new();
    let Some(reloader) = find_reloader(snapshot) else { return restarted };
    let reloads_all = reloader
        .args
        .iter()
        .any(|arg| matches!(arg.as_str(), "--auto-reload-all" | "--auto-reload-all=true"));

    for config in account.compared.iter().filter(|object| may_get_new_data(object)) {
        let name = format!("{} {}", config.key.kind, config.key.name);
        if reloader.args.iter().any(|arg| arg.contains("-annotation")) {
            let gap = Gap::undecided(
                format!("which workloads Reloader restarts for {name}"),
                "its flags rename the annotations that trigger it".to_owned(),
            );
            account.gaps.insert(
                gap.with_step("run rollout-preflight for the workloads that read it".to_owned())
                    .decisive(),
            );
        }
        for (key, meta) in workloads_in(snapshot, &config.key.namespace) {
            match facts_of(snapshot, &account.compared, &key, meta) {
                Some(facts) if is_triggered(&facts, &config.new, reloads_all) => {
                    let why = if config.old == Before::Unknown {
                        "its old data was not read"
                    } else {
                        "its data changes"
                    };
                    let what = format!("Reloader restarts {} for {name}", key.name);
                    account.assumptions.push(Assumption {
                        what,
                        why: why.to_owned(),
                        basis: AssumptionBasis::Unknowable,
                    });
                    restarted.insert(key);
                }
                None if reloads_all => {
                    let what = format!("whether Reloader restarts {}", key.name);
                    let gap = Gap::undecided(
                        what,
                        format!("it restarts every workload that reads {name}"),
                    );
                    account.gaps.insert(
                        gap.with_step("add their manifests to the change".to_owned()).decisive(),
                    );
                }
                _ => {}
            }
        }
    }
    restarted
}

fn find_reloader(snapshot: &Snapshot) -> Option<&Container> {
    let running = snapshot
        .deployments
        .loaded()
        .iter()
        .filter(|deployment| deployment.spec.replicas != Some(0));
    let mut containers = running.flat_map(|deployment| &deployment.spec.template.spec.containers);
    containers.find(|container| {
        container
            .image
            .split(['/', ':', '@'])
            .any(|part| part == "reloader" || part == "stakater-reloader")
    })
}

fn may_get_new_data(object: &Comparison) -> bool {
    matches!(str_or_empty(&object.new["kind"]), "ConfigMap" | "Secret")
        && object.old != Before::Absent
        && object
            .old
            .whole()
            .is_none_or(|old| secrets::entries(old) != secrets::entries(&object.new))
}

fn workloads_in<'a>(
    snapshot: &'a Snapshot,
    namespace: &'a str,
) -> impl Iterator<Item = (WorkloadKey, &'a Meta)> {
    [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet].into_iter().flat_map(move |kind| {
        let metas = snapshot.objects.metas(kind).filter(move |meta| meta.namespace == namespace);
        metas.map(move |meta| (WorkloadKey::new(kind.info().kind, namespace, &meta.name), meta))
    })
}

/// Prefers the whole workload of the change to what the snapshot has recorded.
fn facts_of(
    snapshot: &Snapshot,
    changed: &[Comparison],
    key: &WorkloadKey,
    meta: &Meta,
) -> Option<ReloaderFacts> {
    let template = changed
        .iter()
        .rfind(|object| object.key == *key)
        .map(|object| &object.new["spec"]["template"]);
    match template.filter(|template| template["metadata"]["digest"].is_null()) {
        Some(whole) => Some(ReloaderFacts::new(meta.annotations.retained(), whole)),
        None => workloads::pod_template(snapshot, key)?.metadata.reloader.as_deref().cloned(),
    }
}

fn is_triggered(workload: &ReloaderFacts, config: &Value, reloads_all: bool) -> bool {
    let (kind, name) = (str_or_empty(&config["kind"]), str_or_empty(&config["metadata"]["name"]));
    let is_marked = |mark: &str| {
        config["metadata"]["annotations"][format!("reloader.stakater.com/{mark}")] == "true"
    };
    let setting = |prefix: &str, key: &str| {
        workload
            .annotations
            .get_str(&format!("{prefix}reloader.stakater.com/{key}"))
            .unwrap_or_default()
    };
    let listed = |prefix: &str| setting(prefix, "reload").split(',').map(str::trim);
    let (typed, excluding) = if kind == "Secret" {
        ("secret.", "secrets.exclude.")
    } else {
        ("configmap.", "configmaps.exclude.")
    };

    if is_marked("ignore") || listed(excluding).any(|excluded| excluded == name) {
        return false;
    }
    let auto = [setting("", "auto"), setting(typed, "auto")];
    let follows_reads = auto.contains(&"true")
        || reloads_all && auto == ["", ""]
        || setting("", "search") == "true" && is_marked("match");
    follows_reads && workload.reads.contains(&format!("{kind}/{name}"))
        || listed(typed).any(|pattern| may_match(pattern, name))
}

/// Returns whether a regular expression may match a name. Only its literal start is compared.
fn may_match(pattern: &str, name: &str) -> bool {
    match pattern.find(|letter: char| !letter.is_ascii_alphanumeric() && !"-.".contains(letter)) {
        None => pattern == name,
        // A quantifier applies to the letter before it.
        Some(end) => pattern.contains('|') || name.starts_with(&pattern[..end.saturating_sub(1)]),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::cluster::objects::StringMap;

    /// Returns whether a change of the Secret that is read, and of another one, restarts a workload.
    fn restarts_for(annotation: &str, value: &str, mark: &str, reloads_all: bool) -> [bool; 2] {
        let key = annotation.replace('/', "reloader.stakater.com/");
        let template = json!({"metadata": {"annotations": {key: value}}, "spec": {"volumes": [{"secret": {"secretName": "read"}}]}});
        let (workload, mark) = (
            ReloaderFacts::new(&StringMap::new(), &template),
            format!("reloader.stakater.com/{mark}"),
        );
        ["read", "other"].map(|name| {
let secret = json!({"kind": "Secret", "metadata": {"name": name, "annotations": {&mark: "true"}}});
is_triggered(&workload, &secret, reloads_all)
})
    }

    #[test]
    fn the_annotations_select_the_objects() {
        assert_eq!(restarts_for("/auto", "true", "", false), [true, false]);
        assert_eq!(restarts_for("/auto", "true", "ignore", false), [false; 2]);
        assert_eq!(restarts_for("configmap./auto", "true", "", false), [false; 2]);
        assert_eq!(restarts_for("/search", "true", "", false), [false; 2]);
        assert_eq!(restarts_for("/search", "true", "match", false), [true, false]);
        assert_eq!(restarts_for("secret./reload", "rea, oth.*", "", false), [false, true]);
        assert_eq!(restarts_for("", "", "", true), [true, false]);
        assert_eq!(restarts_for("secrets.exclude./reload", "read", "", true), [false; 2]);
    }
}
