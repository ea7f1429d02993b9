//! Names the workloads that the new version of an operator restarts, or may restart.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Pod;
use crate::document::codes::Code;
use crate::document::finding::Remedy;
use crate::document::harm::HarmClass;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::{ChangeFacts, FieldReport, at_risk};

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let images = replaced_images(facts);
    if images.is_empty() {
        return;
    }

    let known: BTreeSet<&str> =
        images.iter().filter_map(|image| operators::restarting_operator(image)).collect();
    let mut restarted = Vec::new();
    for (key, (operator, is_alone)) in workloads_of(facts, &known) {
        if !is_alone {
            restarted.push(key.name);
            continue;
        }
        let message =
            format!("the new version of {operator} restarts the only pod of {}", key.name);
        let remedy = format!("pick a window, or give {} a second instance first", key.name);
        let mut finding = at_risk(Code::SingleReplica, &key, message, "")
            .with_consequence("it is down until that pod is Ready again")
            .with_remedy(Remedy::new(remedy));
        finding.harm.class = HarmClass::Outage;
        report.findings.push(finding);
    }
    let why = "its operator restarts one instance at a time";
    report.assume("the new operator keeps {} available while it restarts them", &restarted, why);

    if known.is_empty() {
        let why = "a new version of an operator may change the pods that it runs";
        report.assume(
            "the new operator does not restart {}",
            &resources_with_pods(facts, &images),
            why,
        );
    }
}

/// Returns the images that the restarted workloads no longer run.
fn replaced_images<'a>(facts: &ChangeFacts<'a>) -> Vec<&'a str> {
    let mut images = Vec::new();
    for key in facts.restarted {
        let [old, new] = [facts.before, facts.after].map(|cluster| {
            let containers = workloads::pod_template(cluster, key)
                .into_iter()
                .flat_map(|template| template.spec.containers.iter());
            containers.map(|container| container.image.as_str()).collect::<Vec<_>>()
        });
        images.extend(old.into_iter().filter(|image| !new.contains(image)));
    }
    images
}

/// Returns the workloads of some operators, each with its operator and whether it has only one pod.
fn workloads_of(
    facts: &ChangeFacts<'_>,
    names: &BTreeSet<&str>,
) -> BTreeMap<WorkloadKey, (&'static str, bool)> {
    if names.is_empty() {
        return BTreeMap::new();
    }
    let describe = |pod: &Pod| {
        let info = operators::identify_operator(facts.before, pod)?;
        let name = info.operator_name().filter(|name| names.contains(name))?;
        let key = workloads::workload_key(facts.before, pod)?;
        let is_alone = workloads::pods_of(facts.before, &key).len() <= 1
            && info.peers().is_ok_and(|peers| peers.iter().all(|peer| peer.key() == pod.key()));
        Some((key, (name, is_alone)))
    };
    facts.before.pods.loaded().filter(|pod| health::has_worked(pod)).filter_map(describe).collect()
}

/// Names the custom resources that own pods, and whose API group the change defines or may write,
/// or one of the replaced `images` names.
fn resources_with_pods(facts: &ChangeFacts<'_>, images: &[&str]) -> Vec<String> {
    let mut groups = BTreeSet::new();
    for object in facts.objects.iter().map(|object| &object.new) {
        let rules = array_items(&object["rules"]).iter().filter(|rule| {
            array_items(&rule["verbs"])
                .iter()
                .any(|verb| matches!(str_or_empty(verb), "*" | "update" | "patch"))
        });
        groups.extend(rules.flat_map(|rule| array_items(&rule["apiGroups"])).map(str_or_empty));
        groups.extend(object["spec"]["group"].as_str());
    }

    let owned = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Pod].into_iter();
    let owners = owned
        .flat_map(|kind| facts.before.objects.metas(kind))
        .filter_map(|meta| meta.controller());
    let restarted: Vec<_> = facts
        .restarted
        .iter()
        .filter_map(|key| operators::workload_metadata(facts.before, key)?.controller())
        .collect();
    let custom = owners.filter(|owner| {
        owner.group().contains('.')
            && !restarted.contains(owner)
            && (groups.contains(owner.group())
                || images.iter().any(|image| is_operator_of(image, owner.group())))
    });
    let names: BTreeSet<String> =
        custom.map(|owner| format!("{} {}", owner.kind, owner.name)).collect();
    names.into_iter().collect()
}

/// Returns whether an image such as `kserve/kserve-controller` seems to reconcile `serving.kserve.io`.
fn is_operator_of(image: &str, group: &str) -> bool {
    let words: Vec<&str> = image.split(['/', '-', ':']).collect();
    words.iter().any(|word| matches!(*word, "controller" | "manager" | "operator"))
        && group.split('.').rev().skip(1).any(|part| {
            part != "k8s" && words.iter().any(|word| word.trim_start_matches("kube") == part)
        })
}

#[cfg(test)]
mod tests {
    use super::is_operator_of;

    #[test]
    fn an_operator_has_a_part_of_its_group_in_its_image() {
        assert!(is_operator_of("kserve/kserve-controller:v1", "serving.kserve.io"));
        assert!(is_operator_of("kuberay/operator:v1", "ray.io"));
        assert!(!is_operator_of("kserve/agent:v1", "serving.kserve.io"));
        assert!(!is_operator_of("kuberay/operator:v1", "serving.kserve.io"));
    }
}
