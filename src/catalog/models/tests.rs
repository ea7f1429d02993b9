use super::*;
use crate::kubernetes::health;
use crate::kubernetes::testing::snapshot;

fn pod(name: &str, owner: &str, labels: &str) -> String {
    let (kind, owner) = owner.split_once('/').unwrap();
    let version = if kind == "StatefulSet" { "apps/v1" } else { "example.com/v1" };
    let ready = if name.contains("unready") { "False" } else { "True" };
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: n, labels: {{{labels}}}, \
            ownerReferences: [{{apiVersion: {version}, kind: {kind}, name: {owner}, controller: true}}]}}, \
            status: {{phase: Running, conditions: [{{type: Ready, status: '{ready}'}}]}}}}\n---\n"
    )
}

fn member_of_set(name: &str, group: usize) -> String {
    let owner = if name.len() == 3 { "m".to_owned() } else { format!("m-{group}") };
    let labels = format!(
        "leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '{group}'"
    );
    pod(name, &format!("StatefulSet/{owner}"), &labels)
}

/// Counts the serving pods of the role of `asked` while the `lost` pods are down.
fn serving(pods: &[String], asked: &str, lost: &[&str]) -> i64 {
    let cluster = snapshot(&pods.concat());
    let pod = cluster.pods.find("n", asked).unwrap();
    let model = ModelPods::of(&cluster, pod).unwrap().assume_ready_pods_serve(&cluster);
    let is_up = |pod: &Pod| health::has_worked(pod) && !lost.contains(&pod.metadata.name.as_str());
    model.count_serving(model.role_of(pod), is_up)
}

#[test]
fn a_leader_counts_while_its_group_is_complete() {
    let pods = [("m-0", 0), ("m-0-1", 0), ("m-1", 1), ("m-1-1", 1)];
    let pods = pods.map(|(name, group)| member_of_set(name, group));
    assert_eq!(serving(&pods, "m-0-1", &[]), 2);
    assert_eq!(serving(&pods, "m-0-1", &["m-0", "m-0-1"]), 1);
    assert_eq!(serving(&pods, "m-0-1", &["m-0-1", "m-1"]), 0);
    assert_eq!(serving(&pods[..3], "m-0", &["m-0-1"]), 0, "the smaller group lacks a pod");
}

#[test]
fn a_model_needs_each_of_its_roles() {
    let pods = ["prefill-a", "prefill-b", "decode-a"].map(|name| {
        let role = name.split_once('-').unwrap().0;
        pod(name, "RoleSet/a", &format!("storm-service-name: m, role-name: {role}"))
    });
    let without = |pods: &[String], lost: &str| {
        let cluster = snapshot(&pods.concat());
        let model = ModelPods::of(&cluster, cluster.pods.find("n", "prefill-a").unwrap()).unwrap();
        model.count_serving_in_all_roles(|pod| pod.metadata.name != lost)
    };
    assert_eq!((without(&pods, "prefill-a"), without(&pods, "decode-a")), (Some(2), Some(0)));
    assert_eq!(without(&pods[..2], "prefill-a"), None);
}

#[test]
fn ready_pods_count_if_no_group_is_complete() {
    let pods = [member_of_set("m-0", 0), member_of_set("m-0-unready", 0)];
    assert_eq!((serving(&pods, "m-0", &[]), serving(&pods, "m-0", &["m-0"])), (1, 0));
}

#[test]
fn roles_pair_only_within_a_set() {
    let pods = ["a-prefill", "a-decode", "b-prefill", "b-decode"].map(|name| {
        let (set, role) = name.split_once('-').unwrap();
        let labels = format!("storm-service-name: m, roleset-name: {set}, role-name: {role}");
        pod(name, &format!("RoleSet/{set}"), &labels)
    });
    assert_eq!(serving(&pods, "a-prefill", &["a-decode"]), 1);
    assert_eq!(serving(&pods, "a-prefill", &["a-decode", "b-prefill"]), 0);
    assert_eq!(serving(&pods[..2], "a-prefill", &["a-decode"]), 1, "decode has its own finding");
}

#[test]
fn worker_groups_are_roles_only_if_there_are_several() {
    let pods = [("head", "head"), ("gpu", "worker"), ("cpu", "worker")].map(|(group, kind)| {
        let labels = format!("ray.io/cluster: m, ray.io/node-type: {kind}, ray.io/group: {group}s");
        pod(group, "RayCluster/m", &labels)
    });
    let describe = |pods: &[String], name| {
        let cluster = snapshot(&pods.concat());
        let pod = cluster.pods.find("n", name).unwrap();
        let model = ModelPods::of(&cluster, pod).unwrap();
        (model.role_of(pod).unwrap().to_owned(), model.may_not_need(pod))
    };
    assert_eq!(describe(&pods[..2], "gpu"), ("worker".to_owned(), false));
    assert_eq!(describe(&pods, "gpu"), ("gpus".to_owned(), true));
    assert_eq!(describe(&pods, "head"), ("head".to_owned(), false));
}

#[test]
fn a_scaling_group_spans_its_cliques() {
    let pods = ["leader-0", "worker-0", "leader-1", "worker-1"].map(|name| {
        let index = name.rsplit('-').next().unwrap();
        let labels = format!(
            "grove.io/podcliquescalinggroup: m, grove.io/podcliquescalinggroup-replica-index: '{index}'"
        );
        pod(name, &format!("PodClique/{name}"), &labels)
    });
    assert_eq!(serving(&pods, "leader-0", &["worker-0"]), 2);
    assert_eq!(serving(&pods, "leader-0", &["worker-0", "leader-1"]), 0);
}

#[test]
fn the_ready_count_has_the_unit_of_its_status_field() {
    let count = |pods: &[String], name: &str| {
        let cluster = snapshot(&pods.concat());
        let pod = cluster.pods.find("n", name).unwrap();
        let count = ModelPods::of(&cluster, pod)?.ready_count(pod)?;
        Some(format!("{} {}={}", count.resource, count.field, count.count))
    };
    let pods = [("m-0", 0), ("m-0-1", 0), ("m-1", 1), ("m-1-unready", 1)];
    let pods = pods.map(|(name, group)| member_of_set(name, group));
    assert_eq!(count(&pods, "m-1").unwrap(), "leaderworkerset/m readyReplicas=1");
    assert_eq!(count(&pods[2..], "m-1"), None);

    let pods = ["head", "worker-a", "worker-b", "worker-unready"].map(|name| {
        let kind = name.split('-').next().unwrap();
        pod(name, "RayCluster/m", &format!("ray.io/cluster: m, ray.io/node-type: {kind}"))
    });
    assert_eq!(count(&pods, "worker-a").unwrap(), "raycluster/m readyWorkerReplicas=2");

    let pods = ["a-prefill", "a-decode", "b-prefill", "b-unready"].map(|name| {
        let (set, role) = name.split_once('-').unwrap();
        let labels = format!("storm-service-name: m, roleset-name: {set}, role-name: {role}");
        pod(name, &format!("RoleSet/{set}"), &labels)
    });
    assert_eq!(count(&pods, "a-decode").unwrap(), "stormservice/m readyReplicas=1");
}
