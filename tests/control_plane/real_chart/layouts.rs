//! Follows the printed commands on clusters that lack three roomy nodes.

use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};

use super::journey::{self, Step, UPGRADE, User, ensure, find_command};
use super::lasting::{drain, wait_for_scheduler};
use super::runtime::{KUEUE_NAMESPACE, NAMESPACE, WORKER};
use crate::api::str_at;
use crate::settling;

pub const NAMES: [&str; 8] = [
    "replaced-node",
    "removed-node",
    "reserved-nodes",
    "gpu-nodes",
    "full-node",
    "own-kueue",
    "uneven-zones",
    "no-operator",
];

const NODE_MILLICORES: u32 = 16_000;

/// The helpers that the bundled copy of Kueue's chart takes from its parent.
const PARENT_HELPERS: &str = r#"
{{- define "gpustack-operator.certmanager.enabled" }}{{ end }}
{{- define "gpustack-operator.kueue.transformations" }}[]{{ end }}
{{- define "gpustack-operator.kueue.managedJobsNamespaceSelector" }}{}{{ end }}
"#;

pub fn run_trial(name: &str, components: &Path) -> Vec<String> {
    let plain = |name: &str| json!({"name": name});
    let tainted = |name: &str, key: &str, value: &str| json!({"name": name, "taints": [{"key": key, "value": value, "effect": "NoSchedule"}]});
    let gpu = |name: &str| {
        let mut node = tainted(name, "nvidia.com/gpu", "present");
        node["allocatable"] = json!({"nvidia.com/gpu": "8"});
        node
    };
    let three = vec![plain("n1"), plain("n2"), plain("n3")];
    let (nodes, steps): (Vec<Value>, fn(&User<'_>) -> Step) = match name {
        "replaced-node" => (vec![plain("n1"), plain("n2")], replace_one_of_two),
        "removed-node" => (three, shrink_to_two),
        "reserved-nodes" => {
            let reserved = tainted("n3", "dedicated", "database");
            let leaving = tainted("n4", "ToBeDeletedByClusterAutoscaler", "1767225600");
            (vec![plain("n1"), plain("n2"), reserved, leaving], leave_tainted_nodes_alone)
        }
        "gpu-nodes" => (vec![plain("n1"), gpu("n2"), gpu("n3")], use_gpu_nodes),
        "full-node" => (three, avoid_full_node),
        "own-kueue" => (three, cover_own_kueue),
        "uneven-zones" => (uneven_zones(), leave_the_large_zone),
        "no-operator" => return super::lasting::run_on_nodes(&three, components, &cover_gateway),
        _ => panic!("no layout is named {name}"),
    };
    super::lasting::run_on_nodes(&nodes, components, &|user| {
        steps(user)?;
        check_result(user, "n1")
    })
}

pub fn install(user: &User<'_>, flags: &str) -> Step {
    user.succeed(&format!("{UPGRADE} --install --create-namespace {flags}"))?;
    user.wait_until_settled();
    Ok(())
}

/// Runs the `values generate` that an answer prints, and then the commands of its report.
pub fn follow_answer(user: &User<'_>, question: &str) -> Result<String, String> {
    let page = user.run(&format!("kubectl gpustack-ha {question}")).page;
    let generate = find_command(&page, "kubectl gpustack-ha values generate");
    let report = user.succeed(&generate.ok_or("the answer has no `values generate`")?)?;
    ensure(!report.contains("To do: "), "the report advises against the upgrade")?;

    if let Some(patch) = find_command(&report, "kubectl patch") {
        user.succeed(&patch)?;
    }
    let upgrade = find_command(&report, "helm upgrade").ok_or("the report has no upgrade")?;
    user.succeed(&format!("{} && rm ha.yaml", upgrade.replace("CHART", "./chart")))?;
    user.wait_until_settled();
    Ok(report.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Checks that the views pass, and that the drain of a node is safe and finishes.
pub fn check_result(user: &User<'_>, node: &str) -> Step {
    for question in ["placement".to_owned(), "verify".to_owned(), format!("drain-preflight {node}")]
    {
        let page = user.succeed(&format!("kubectl gpustack-ha {question}"))?;
        ensure(page.starts_with("SAFE"), &format!("{question} is not safe"))?;
    }
    user.succeed(&drain(node))?;
    wait_for_scheduler(user);
    user.succeed(&format!("kubectl uncordon {node}"))?;
    user.wait_until_settled();
    user.succeed("kubectl gpustack-ha verify").map(drop)
}

fn expect_nodes(user: &User<'_>, workload: &str, expected: &[&str]) -> Step {
    let nodes = journey::ready_nodes(user.api).remove(workload).unwrap_or_default();
    ensure(nodes.iter().eq(expected), &format!("{workload} runs on {nodes:?}"))
}

/// Drains and deletes a node, and gives the scheduler time to retry the Pending pods.
fn remove_node(user: &User<'_>, node: &str) -> Step {
    user.succeed(&format!("{} && kubectl delete node {node}", drain(node)))?;
    std::thread::sleep(Duration::from_secs(15));
    wait_for_scheduler(user);
    Ok(())
}

fn replace_one_of_two(user: &User<'_>) -> Step {
    install(user, "")?;
    follow_answer(user, "placement")?;
    remove_node(user, "n2")?;

    let old = user.api.get("/api/v1/nodes/n1").expect("a node");
    let mut labels = old["metadata"]["labels"].clone();
    labels["kubernetes.io/hostname"] = "n3".into();
    let metadata =
        json!({"name": "n3", "labels": labels, "annotations": {"kwok.x-k8s.io/node": "fake"}});
    let status =
        json!({"allocatable": old["status"]["allocatable"], "nodeInfo": old["status"]["nodeInfo"]});
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": status});
    user.api.post("/api/v1/nodes", &node).expect("a new node");
    user.wait_until_settled();
    [WORKER, "kueue-controller-manager", "csi-nfs-controller"]
        .iter()
        .try_for_each(|workload| expect_nodes(user, workload, &["n1", "n3"]))
}

fn shrink_to_two(user: &User<'_>) -> Step {
    install(user, "")?;
    follow_answer(user, "placement")?;
    // The run must not wait for the third replicas, which now have no node.
    user.succeed(r#"timeout 180 kubectl gpustack-ha drain n3 --yes --until exit --exec 'kubectl delete node "$NODE"'"#)?;
    wait_for_scheduler(user);

    let blocked = user.document("kubectl gpustack-ha drain-preflight n1")?;
    ensure(blocked["drain"]["outcome"] == "hangs", "the third replicas block no drain")?;
    let report = follow_answer(user, "drain-preflight n1")?;
    ensure(
        report.contains("the values lower the replicas"),
        "the report hides the lower replicas",
    )?;
    check_result(user, "n2")
}

fn leave_tainted_nodes_alone(user: &User<'_>) -> Step {
    install(user, "")?;
    let report = follow_answer(user, "placement")?;
    ensure(report.contains("n3 has the taint dedicated"), "the report does not name the taint")?;
    let nodes = journey::ready_nodes(user.api);
    let uses_tainted = nodes.values().flatten().any(|node| node == "n3" || node == "n4");
    ensure(!uses_tainted, &format!("the pods run on {nodes:?}"))
}

fn use_gpu_nodes(user: &User<'_>) -> Step {
    install(user, "")?;
    follow_answer(user, "placement")?;
    expect_nodes(user, WORKER, &["n1", "n2", "n3"])
}

fn requested_millicores(user: &User<'_>, node: &str) -> u32 {
    let mut pods = user.api.list("/api/v1/pods");
    pods.retain(|pod| pod["spec"]["nodeName"] == node && settling::is_active(pod));
    let containers =
        pods.iter().flat_map(|pod| pod["spec"]["containers"].as_array().into_iter().flatten());
    let requests = containers
        .filter_map(|container| str_at(container, "/resources/requests/cpu").strip_suffix('m'));
    requests.map(|millicores| millicores.parse::<u32>().expect("a number")).sum()
}

fn avoid_full_node(user: &User<'_>) -> Step {
    install(user, "")?;
    user.succeed(&format!("{} && kubectl uncordon n3", drain("n3")))?;
    user.wait_until_settled();

    // As the pod of a DaemonSet, the ballast needs no room elsewhere when its node is drained.
    // Its priority keeps the components from preempting it.
    let cpu = format!("{}m", NODE_MILLICORES - requested_millicores(user, "n3") - 60);
    let container =
        json!({"name": "main", "image": "example", "resources": {"requests": {"cpu": cpu}}});
    let spec = json!({"nodeSelector": {"kubernetes.io/hostname": "n3"}, "priorityClassName": "system-node-critical", "containers": [container]});
    let set = json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "ballast"},
        "spec": {"selector": {"matchLabels": {"app": "ballast"}}, "template": {"metadata": {"labels": {"app": "ballast"}}, "spec": spec}}});
    user.succeed(&format!("echo '{set}' | kubectl create -n kube-system -f -"))?;
    user.succeed("kubectl rollout status daemonset/ballast -n kube-system --timeout=60s")?;

    let report = follow_answer(user, "placement")?;
    ensure(report.contains("n3 has no room"), "the report does not name the full node")?;
    expect_nodes(user, WORKER, &["n1", "n2"])?;
    check_result(user, "n2")
}

fn cover_own_kueue(user: &User<'_>) -> Step {
    let upgrade_kueue = format!("helm upgrade kueue ./kueue -n {KUEUE_NAMESPACE}");
    user.succeed("cp -rL chart/charts/kueue kueue")?;
    std::fs::write(user.folder.join("kueue/templates/_parent.tpl"), PARENT_HELPERS)
        .expect("a file");
    user.succeed(&format!("{upgrade_kueue} --install --create-namespace --wait"))?;
    settling::settle(user.api, Duration::from_secs(5), Duration::from_secs(60), || {
        let probe = json!({"metadata": {"name": "probe"}, "spec": {"containers": [{"name": "main", "image": "example"}]}});
        user.api.post("/api/v1/namespaces/default/pods?dryRun=All", &probe).is_ok()
    });
    install(user, "--set kueue.enabled=false")?;

    let report = follow_answer(user, "placement")?;
    ensure(report.contains("installed separately"), "the report does not mention Kueue")?;
    let verify = user.document("kubectl gpustack-ha verify")?;
    ensure(verify["verdict"] == "unsafe", "verify accepts one replica of Kueue")?;
    ensure(str_at(&verify, "/headline/text").contains("kueue"), "verify does not open with Kueue")?;

    let page = user.run("kubectl gpustack-ha verify").page;
    ensure(page.contains("Values for release kueue"), "the values are for another release")?;
    std::fs::write(user.folder.join("kueue.yaml"), journey::advised_values(user, &page)?)
        .expect("a file");
    user.succeed(&format!("{upgrade_kueue} --reset-then-reuse-values -f kueue.yaml --wait"))?;
    user.wait_until_settled();
    Ok(())
}

/// Returns four large nodes in zone a, and a small one each in b and c.
fn uneven_zones() -> Vec<Value> {
    let node = |(index, zone): (usize, &str)| {
        let (cpu, memory) = if zone == "a" { ("64", "256Gi") } else { ("8", "32Gi") };
        json!({"name": format!("n{index}"), "labels": {"topology.kubernetes.io/zone": zone}, "allocatable": {"cpu": cpu, "memory": memory}})
    };
    (1..).zip(["a", "a", "a", "a", "b", "c"]).map(node).collect()
}

fn leave_the_large_zone(user: &User<'_>) -> Step {
    std::fs::write(user.folder.join("page.yaml"), journey::DOCUMENTED_VALUES).expect("a file");
    install(user, "-f page.yaml")?;
    let zones = "node-failure --each-zone";
    let before = user.document(&format!("kubectl gpustack-ha {zones}"))?;
    ensure(before["verdict"] == "unsafe", "the replicas are not in one zone at first")?;

    follow_answer(user, zones)?;
    for workload in [WORKER, "kueue-controller-manager", "csi-nfs-controller"] {
        let nodes = journey::ready_nodes(user.api).remove(workload).unwrap_or_default();
        let has_other_zone = nodes.contains("n5") || nodes.contains("n6");
        ensure(has_other_zone, &format!("{workload} runs on {nodes:?}"))?;
    }
    user.succeed(&format!("kubectl gpustack-ha {zones}")).map(drop)
}

/// GPUStack's own chart installs no operator by default.
fn cover_gateway(user: &User<'_>) -> Step {
    let chart = super::package::ensure_downloaded()?.gpustack;
    user.succeed(&format!("ln -sfn '{}' chart", chart.display()))?;
    user.succeed(&format!("helm install gpustack ./chart -n {NAMESPACE} --create-namespace --set image.tag=v2.3.0 --set server.dataVolume.hostPath=/data --wait --timeout 60s"))?;

    let page = user.run("kubectl gpustack-ha placement").page;
    let generate = find_command(&page, "kubectl gpustack-ha values generate");
    let report = user.succeed(&generate.ok_or("the answer has no `values generate`")?)?;
    let upgrade = find_command(&report, "helm upgrade").ok_or("the report has no upgrade")?;
    user.succeed(&upgrade.replace("CHART", "./chart"))?;

    for workload in ["higress-controller", "higress-gateway"] {
        let nodes = journey::ready_nodes(user.api).remove(workload).unwrap_or_default();
        ensure(nodes.len() == 2, &format!("{workload} runs on {nodes:?}"))?;
    }
    let page = user.run("kubectl gpustack-ha placement").page;
    ensure(!page.contains("values generate"), "the answer still points to `values generate`")
}
