//! Compares the rules for Pod Security with the real API server, on generated pods.

use std::fs;

use serde_json::{Value, json};

use crate::fields::list;
use crate::real_chart::journey::{Step, User, ensure};
use crate::writes;

const LEVELS: [&str; 3] = ["privileged", "baseline", "restricted"];
const VERSIONS: [&str; 3] = ["latest", "v1.22", "v1.30"];
const PODS_PER_NAMESPACE: usize = 70;

/// Merge patches of a pod's spec. `main` and `init` stand for its containers, and `annotations` for its own.
const MUTATIONS: &str = "
- {}
- hostNetwork: true
- hostPID: true
- hostIPC: true
- annotations: {container.apparmor.security.beta.kubernetes.io/main: unconfined}
- annotations: {container.apparmor.security.beta.kubernetes.io/main: runtime/default}
- main: {lifecycle: {postStart: {httpGet: {host: db, port: 80}}}}
- {hostUsers: false, securityContext: {runAsNonRoot: null, runAsUser: 0}}
- {hostUsers: false, main: {securityContext: {procMount: Unmasked}}}
- volumes: [{name: v, fc: {wwids: [a]}}]
- volumes: [{name: v, downwardAPI: {}}]
- volumes: [{name: v, hostPath: {path: /srv}}]
- volumes: [{name: v, nfs: {server: 192.0.2.1, path: /}}]
- volumes: [{name: v, emptyDir: {}}]
- securityContext: {runAsNonRoot: null}
- {securityContext: {runAsNonRoot: false}, main: {securityContext: {runAsNonRoot: true}}, init: {securityContext: {runAsNonRoot: true}}}
- securityContext: {runAsUser: 0}
- securityContext: {seccompProfile: null}
- securityContext: {appArmorProfile: {type: Unconfined}}
- securityContext: {seLinuxOptions: {type: container_engine_t}}
- securityContext: {seLinuxOptions: {user: system_u}}
- securityContext: {sysctls: [{name: net.ipv4.tcp_keepalive_time, value: '1'}]}
- securityContext: {sysctls: [{name: net.ipv4.ip_local_reserved_ports, value: '1'}]}
- securityContext: {sysctls: [{name: net.ipv4.tcp_rmem, value: '1'}]}
- securityContext: {sysctls: [{name: kernel.msgmax, value: '1'}]}
- {os: {name: windows}, securityContext: {seccompProfile: null}, main: {securityContext: null}, init: {securityContext: null}}
- main: {ports: [{containerPort: 80, hostPort: 80}]}
- main: {livenessProbe: {tcpSocket: {host: db, port: 80}}}
- main: {securityContext: {capabilities: {add: [CHOWN]}}}
- main: {securityContext: {capabilities: {add: [NET_BIND_SERVICE]}}}
- main: {securityContext: {seccompProfile: {type: Unconfined}}}
- init: {securityContext: {capabilities: {add: [NET_ADMIN]}}}
- init: {securityContext: {capabilities: null}}
- init: {securityContext: {allowPrivilegeEscalation: null}}
- init: {securityContext: {allowPrivilegeEscalation: null, privileged: true}}
";

/// Returns a restricted pod with one mutation, and then with seeded pairs of them.
fn pod_spec(mutations: &[Value], index: usize, random: &mut fastrand::Rng) -> Value {
    let context = json!({"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}});
    let mut spec = json!({"securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}}});
    for name in ["main", "init"] {
        spec[name] = json!({"name": name, "image": name, "securityContext": context});
    }

    json_patch::merge(&mut spec, &mutations[index % mutations.len()]);
    if index >= mutations.len() {
        json_patch::merge(&mut spec, &mutations[random.usize(..mutations.len())]);
    }
    let containers = json!({"containers": [spec["main"]], "initContainers": [spec["init"]], "main": null, "init": null});
    json_patch::merge(&mut spec, &containers);
    spec
}

pub fn compare(user: &User<'_>) -> Step {
    let (mut random, mut results) = (fastrand::Rng::with_seed(1), Vec::new());
    for level in LEVELS {
        for version in VERSIONS {
            results.extend(compare_namespace(user, level, version, &mut random)?);
        }
    }
    let wrong: Vec<&String> = results.iter().flatten().collect();
    println!("Pod Security agrees on {} of {} pods", results.len() - wrong.len(), results.len());
    ensure(wrong.is_empty() && results.len() >= 200, &format!("{wrong:#?}"))
}

/// Returns the disagreement, if any, for each valid pod.
fn compare_namespace(
    user: &User<'_>,
    level: &str,
    version: &str,
    random: &mut fastrand::Rng,
) -> Result<Vec<Option<String>>, String> {
    let (namespace, label) =
        (format!("{level}-{}", version.replace('.', "-")), "pod-security.kubernetes.io/enforce");
    user.succeed(&format!("kubectl create namespace {namespace} && kubectl label namespace {namespace} {label}={level} {label}-version={version}"))?;
    user.succeed(&format!(
        "sleep 1 && kubectl wait --for=create serviceaccount/default -n {namespace}"
    ))?;

    let mutations: Vec<Value> = serde_yaml::from_str(MUTATIONS).expect("YAML");
    let (mut workloads, mut refusals) = (Vec::new(), Vec::new());
    for index in 0..PODS_PER_NAMESPACE {
        let mut spec = pod_spec(&mutations, index, random);
        let annotations = json!(spec.as_object_mut().expect("a spec").remove("annotations"));
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "probe", "annotations": annotations}, "spec": spec});
        let refusal =
            user.api.post(&format!("/api/v1/namespaces/{namespace}/pods?dryRun=All"), &pod).err();
        // Some pairs are invalid, such as Windows with a Linux option.
        if refusal.as_ref().is_none_or(|error| error.code == 403) {
            let mut workload = writes::workload(&format!("w{index}"), 1);
            workload["metadata"]["namespace"] = json!(namespace);
            workload["spec"]["template"]["spec"] = spec;
            workload["spec"]["template"]["metadata"]["annotations"] = annotations;
            workloads.push(workload);
            refusals.push(refusal);
        }
    }

    fs::write(
        user.folder.join("pods.json"),
        json!({"apiVersion": "v1", "kind": "List", "items": workloads}).to_string(),
    )
    .expect("a file");
    let answer =
        user.document("kubectl gpustack-ha rollout-preflight --dry-run=none --with pods.json")?;
    let results = workloads.iter().zip(refusals).map(|(workload, refusal)| {
        let row = list(&answer["rollouts"])
            .iter()
            .find(|row| row["name"] == workload["metadata"]["name"]);
        let why = row.map(|row| row["why"].to_string());
        let agrees =
            why.as_ref().is_some_and(|why| why.contains("Pod Security") == refusal.is_some());
        (!agrees).then(|| format!("{namespace}: {why:?}, but the server says {refusal:?}"))
    });
    Ok(results.collect())
}
