//! Loads a state into a cluster, and runs its steps.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use serde_json::{Map, Value, json};

use crate::api::{Api, has_condition, namespace, str_at};
use crate::cluster::Cluster;
use crate::kubelet::{self, Kubelets};
use crate::kueue;
use crate::observed;
use crate::settling;
use crate::state::{Drain, Kueue, Node, State, Step};
use crate::volumes;

/// Kinds that are created last, because they need Ready pods or must count all pods. Kueue's kinds
/// are created with them.
const LATE_KINDS: [&str; 5] = [
    "ResourceQuota",
    "MutatingWebhookConfiguration",
    "ValidatingWebhookConfiguration",
    "APIService",
    "Lease",
];
/// The Lease annotation that names the holder's workload, as `Kind/namespace/name`.
pub const HOLDER_ANNOTATION: &str = "test.gpustack-ha/holder";
const DEADLINE: Duration = Duration::from_secs(60);

/// Creates all objects, binds the pods that the state places, lets the scheduler place the rest,
/// and waits for the cluster to settle.
pub fn load(state: &State, api: &Api, cluster: &mut Cluster) {
    for (node, index) in state.nodes.iter().zip(0..) {
        create_with_retries(api, &node_object(node, index));
    }
    let placed = state.place.keys().filter_map(|key| key.split('/').nth(1));
    let namespaces: BTreeSet<&str> = state
        .objects
        .iter()
        .filter(|object| object["metadata"]["namespace"].is_string())
        .map(namespace)
        .chain(placed)
        .collect();
    let stated: BTreeSet<&str> = state
        .objects
        .iter()
        .filter(|object| object["kind"] == "Namespace")
        .map(|object| str_at(object, "/metadata/name"))
        .collect();
    for name in namespaces
        .difference(&stated)
        .filter(|name| !["default", "kube-system", "kube-public"].contains(name))
    {
        create_with_retries(
            api,
            &json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}),
        );
    }
    for account in missing_service_accounts(&state.objects[..state.included]) {
        create_with_retries(api, &account);
    }
    let installed =
        kueue::directory_if_requested(state).map(|folder| kueue::chart_objects(&folder));
    for object in installed.iter().flatten() {
        create_with_retries(api, object);
    }
    let (late, mut early): (Vec<&Value>, Vec<&Value>) = state
        .objects
        .iter()
        .filter(|object| {
            !installed.as_ref().is_some_and(|installed| kueue::replaces_object(installed, object))
        })
        .partition(|object| {
            LATE_KINDS.iter().any(|kind| object["kind"] == *kind)
                || str_at(object, "/apiVersion").starts_with("kueue.x-k8s.io/")
        });
    early.sort_by_key(|object| match str_at(object, "/kind") {
        "Namespace" => 0,
        // A claim that is created before its volume waits up to 15 s for the controller's resync.
        "CustomResourceDefinition"
        | "PriorityClass"
        | "RuntimeClass"
        | "StorageClass"
        | "PersistentVolume" => 1,
        _ => 2,
    });
    for object in early {
        let mut object = inject_ca_bundle(cluster, resolve_owner_uids(api, object.clone()));
        if object["kind"] != "CustomResourceDefinition" {
            strip_unread_fields(&mut object);
        }
        create_with_retries(api, &object);
    }
    bind_placed_pods(state, api);
    settling::settle(api, Duration::from_secs(2), DEADLINE, || true);
    cluster.start_scheduler();
    // Wait until the nodes' initial taint is gone and the scheduled pods are Ready.
    settling::settle(api, settle_timeout(state), DEADLINE, || all_pods_ready(api));
    for object in late {
        // Skip a Lease if no pod of its workload is scheduled, because nothing would have created
        // it.
        if let Some(object) =
            set_lease_holder(state, api, inject_ca_bundle(cluster, object.clone()))
        {
            create_with_retries(api, &object);
        }
    }
    let counted = || {
        api.list("/api/v1/resourcequotas").iter().all(|quota| quota["status"]["used"].is_object())
    };
    settling::settle(api, Duration::from_secs(8), DEADLINE, counted);
    let silent: Vec<&Node> = state.nodes.iter().filter(|node| node.not_ready).collect();
    if !silent.is_empty() || state.objects.iter().any(|object| object["kind"] == "APIService") {
        settling::settle(api, Duration::from_secs(8), DEADLINE, || {
            settling::api_services_available(api)
        });
    }
}

/// Makes the `notReady` nodes unresponsive, runs all steps but the last, and returns the last one,
/// which is the drain to predict.
pub fn run_steps<'a>(
    state: &'a State,
    api: &Api,
    cluster: &Cluster,
    kubelets: &Kubelets,
) -> &'a Drain {
    for node in state.nodes.iter().filter(|node| node.not_ready) {
        kubelets.make_unresponsive(api, &node.name);
    }
    let Some((Step::Drain(drain), earlier_steps)) = state.steps.split_last() else {
        panic!("the last step must be `drain`")
    };
    for step in earlier_steps {
        for arguments in step_commands(step) {
            let output = cluster.run_kubectl(&arguments);
            let printed = format!(
                "{}{}",
                String::from_utf8_lossy(&output.stdout),
                String::from_utf8_lossy(&output.stderr)
            );
            println!("kubectl {}:\n{printed}", arguments.join(" "));
        }
        match step {
            Step::Apply(objects) => objects
                .iter()
                .for_each(|object| apply(api, &resolve_owner_uids(api, object.clone()))),
            Step::Scale(counts) => counts.iter().for_each(|(key, count)| scale(api, key, *count)),
            Step::Trim => scale_down_to_scheduled(api),
            Step::Settle(seconds) => {
                settling::settle(api, Duration::from_secs(*seconds), DEADLINE, || false);
            }
            _ => {}
        }
        if state.kueue == Kueue::Real {
            settling::settle(api, settle_timeout(state), DEADLINE, || all_pods_ready(api));
        }
    }
    let silent = |pod: &Value| {
        state.nodes.iter().any(|node| node.not_ready && node.name == str_at(pod, "/spec/nodeName"))
    };
    if !earlier_steps.is_empty() || state.nodes.iter().any(|node| node.not_ready) {
        // The node controller checks every 5 s for nodes whose pods must be marked not Ready.
        settling::settle(api, Duration::from_secs(8), DEADLINE, || {
            !api.list_cached("/api/v1/pods")
                .iter()
                .any(|pod| silent(pod) && has_condition(pod, "Ready"))
                && all_pods_ready(api)
        });
    }
    drain
}

/// Returns how long the cluster must be unchanged to count as settled before the drain.
fn settle_timeout(state: &State) -> Duration {
    match state.kueue {
        Kueue::Real => kueue::STARTUP_TIMEOUT,
        Kueue::Played => Duration::from_secs(8),
    }
}

/// Returns whether every desired pod exists and is Ready.
fn all_pods_ready(api: &Api) -> bool {
    let waiting = |pod: &Value| settling::is_active(pod) && !has_condition(pod, "Ready");
    !api.list_cached("/api/v1/pods").iter().any(|pod| waiting(pod))
        && settling::missing_pods(api).is_empty()
}

fn step_commands(step: &Step) -> Vec<Vec<String>> {
    let plain = |verb: &str, nodes: &[String]| {
        [verb.to_owned()].into_iter().chain(nodes.iter().cloned()).collect::<Vec<_>>()
    };
    match step {
        Step::Cordon(nodes) => vec![plain("cordon", nodes)],
        Step::Uncordon(nodes) => vec![plain("uncordon", nodes)],
        Step::Delete(keys) => {
            keys.iter().map(|key| object_command(&["delete", "--wait=false"], key, &[])).collect()
        }
        Step::Orphan(keys) => keys
            .iter()
            .map(|key| object_command(&["delete", "--cascade=orphan"], key, &[]))
            .collect(),
        Step::Restart(keys) => {
            keys.iter().map(|key| object_command(&["rollout", "restart"], key, &[])).collect()
        }
        Step::DrainBefore(drain) => {
            let arguments =
                plain("drain", &drain.nodes).into_iter().chain(drain.flags.iter().cloned());
            vec![arguments.chain(["--timeout=15s".to_owned()]).collect()]
        }
        Step::Apply(_) | Step::Scale(_) | Step::Settle(_) | Step::Trim | Step::Drain(_) => {
            Vec::new()
        }
    }
}

/// Builds the kubectl arguments that apply `verb` to the object `Kind/namespace/name`.
fn object_command(verb: &[&str], key: &str, rest: &[String]) -> Vec<String> {
    let mut parts = key.splitn(3, '/');
    let (kind, namespace, name) = (
        parts.next().unwrap_or_default(),
        parts.next().unwrap_or_default(),
        parts.next().unwrap_or_default(),
    );
    let target = [format!("{kind}/{name}"), format!("--namespace={namespace}")];
    verb.iter().map(|&word| word.to_owned()).chain(target).chain(rest.iter().cloned()).collect()
}

/// Sends the same request as `kubectl scale`, without starting a process for each workload.
fn scale(api: &Api, key: &str, replicas: u32) {
    let mut parts = key.splitn(3, '/');
    let (kind, namespace, name) = (parts.next(), parts.next(), parts.next().unwrap_or_default());
    let workload =
        json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"namespace": namespace}});
    let path = api.collection_path(&workload).expect("a kind with a scale");
    api.merge_patch(&format!("{path}/{name}/scale"), &json!({"spec": {"replicas": replicas}}))
        .unwrap_or_else(|error| panic!("{key} cannot be scaled: {error:?}"));
}

/// Scales each workload that has unscheduled pods down to the number of its scheduled ones.
fn scale_down_to_scheduled(api: &Api) {
    settling::settle(api, Duration::from_secs(4), DEADLINE, || all_pods_ready(api));
    let (pods, sets) = (api.list("/api/v1/pods"), api.list("/apis/apps/v1/replicasets"));
    let mut counts: BTreeMap<String, [u32; 2]> = BTreeMap::new();
    for pod in pods.iter().filter(|pod| settling::is_active(pod)) {
        let waits = str_at(pod, "/spec/nodeName").is_empty();
        counts.entry(observed::workload_key(pod, &sets)).or_default()[usize::from(waits)] += 1;
    }
    for (key, [placed, _]) in counts.iter().filter(|(_, [_, waiting])| *waiting > 0) {
        scale(api, key, *placed);
    }
}

fn node_object(node: &Node, index: u8) -> Value {
    let mut labels = BTreeMap::from([
        ("kubernetes.io/hostname", node.name.as_str()),
        ("kubernetes.io/os", "linux"),
        ("kubernetes.io/arch", "amd64"),
    ]);
    labels.extend(node.labels.iter().map(|(key, value)| (key.as_str(), value.as_str())));
    let mut allocatable = BTreeMap::from([
        ("cpu", "16"),
        ("memory", "64Gi"),
        ("pods", "110"),
        ("ephemeral-storage", "100Gi"),
    ]);
    allocatable.extend(node.allocatable.iter().map(|(key, value)| (key.as_str(), value.as_str())));
    let condition = |kind: &str, status: &str| json!({"type": kind, "status": status, "reason": "Kubelet", "message": "", "lastTransitionTime": kubelet::now(), "lastHeartbeatTime": kubelet::now()});
    let attaches = labels.contains_key(volumes::ATTACH_LABEL);
    let annotations =
        BTreeMap::from_iter(attaches.then_some((volumes::MANAGED_ATTACH_ANNOTATION, "true")));
    json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": node.name, "labels": labels, "annotations": annotations}, "spec": {"taints": node.taints},
        "status": {"capacity": allocatable, "allocatable": allocatable,
            "addresses": [{"type": "InternalIP", "address": kubelet::node_address(index)}, {"type": "Hostname", "address": node.name}],
            "conditions": [condition("Ready", "True"), condition("MemoryPressure", "False"), condition("DiskPressure", "False"), condition("PIDPressure", "False")],
            "nodeInfo": {"kubeletVersion": crate::components::version().unwrap_or_default(), "operatingSystem": "linux", "architecture": "amd64", "osImage": "", "kernelVersion": "",
                "containerRuntimeVersion": "", "bootID": "", "machineID": "", "systemUUID": "", "kubeProxyVersion": ""}}})
}

/// Fills in the UIDs of owner references, with a placeholder if the owner does not exist.
fn resolve_owner_uids(api: &Api, mut object: Value) -> Value {
    let owner_namespace = namespace(&object).to_owned();
    for owner in object["metadata"]["ownerReferences"].as_array_mut().into_iter().flatten() {
        if owner["uid"].is_string() {
            continue;
        }
        let mut stub = owner.clone();
        stub["metadata"] = json!({"namespace": owner_namespace});
        let existing = api
            .collection_path(&stub)
            .and_then(|path| api.get(&format!("{path}/{}", str_at(owner, "/name"))));
        owner["uid"] = existing.map_or(json!("00000000-0000-4000-8000-000000000000"), |existing| {
            existing["metadata"]["uid"].clone()
        });
    }
    object
}

/// Sets the test CA as the `caBundle` of webhooks, APIServices and conversion webhooks.
pub fn inject_ca_bundle(cluster: &Cluster, mut object: Value) -> Value {
    let bundle = cluster.ca_bundle();
    for webhook in object["webhooks"].as_array_mut().into_iter().flatten() {
        webhook["clientConfig"]["caBundle"] = bundle.clone();
    }
    if object["kind"] == "APIService" && object["spec"]["service"].is_object() {
        object["spec"]["caBundle"] = bundle.clone();
        object["spec"]
            .as_object_mut()
            .map(|spec: &mut Map<String, Value>| spec.remove("insecureSkipTLSVerify"));
    }
    if let Some(client) = object.pointer_mut("/spec/conversion/webhook/clientConfig") {
        client["caBundle"] = bundle;
    }
    object
}

/// How far in the future a Lease's `renewTime` is set.
const LEASE_RENEWAL_LEAD: jiff::SignedDuration = jiff::SignedDuration::from_hours(1);

/// Sets the holder of a Lease that has the holder annotation. It picks the workload's pod on the
/// node that the state gives for the Lease, or else on the first node that has one, and substitutes
/// it for `{pod}` and `{node}`. Returns `None` if there is no such pod.
fn set_lease_holder(state: &State, api: &Api, mut object: Value) -> Option<Value> {
    let workload = object["metadata"]["annotations"]
        .as_object_mut()
        .and_then(|annotations| annotations.remove(HOLDER_ANNOTATION));
    let Some(workload) = workload else {
        return Some(object);
    };
    let stated = state.leases.get(str_at(&object, "/metadata/name"));
    let (pods, sets) = (api.list("/api/v1/pods"), api.list("/apis/apps/v1/replicasets"));
    let nodes = state.nodes.iter().map(|node| &node.name);
    let holder =
        nodes.filter(|node| stated.is_none_or(|stated| stated == *node)).find_map(|node| {
            pods.iter().find(|pod| {
                str_at(pod, "/spec/nodeName") == node
                    && settling::is_active(pod)
                    && workload == observed::workload_key(pod, &sets)
            })
        })?;
    let identity = holder_identity(&object, holder);
    let spec = &mut object["spec"];
    spec["holderIdentity"] = json!(identity);
    spec["acquireTime"] = format_micro_time(jiff::Timestamp::now());
    spec["renewTime"] = future_renew_time();
    Some(object)
}

/// Fills in the `holderIdentity` of a state's Lease for a pod.
pub fn holder_identity(lease: &Value, pod: &Value) -> String {
    str_at(lease, "/spec/holderIdentity")
        .replace("{pod}", str_at(pod, "/metadata/name"))
        .replace("{node}", str_at(pod, "/spec/nodeName"))
}

/// Returns a `renewTime` in the future. Most trials renew no Lease, and an expired one would be
/// reported as broken.
pub fn future_renew_time() -> Value {
    format_micro_time(jiff::Timestamp::now() + LEASE_RENEWAL_LEAD)
}

pub fn format_micro_time(time: jiff::Timestamp) -> Value {
    json!(time.strftime("%Y-%m-%dT%H:%M:%S.%6fZ").to_string())
}

/// Returns the ServiceAccounts that the pod templates in `objects` use but that `objects` lacks.
fn missing_service_accounts(objects: &[Value]) -> Vec<Value> {
    let named: BTreeSet<(&str, &str)> = objects
        .iter()
        .map(|object| (namespace(object), str_at(object, "/spec/template/spec/serviceAccountName")))
        .filter(|(_, name)| !name.is_empty())
        .collect();
    let account = |(namespace, name)| json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": namespace}});
    let held: BTreeSet<String> = objects.iter().map(observed::object_key).collect();
    named
        .into_iter()
        .map(account)
        .filter(|account| !held.contains(&observed::object_key(account)))
        .collect()
}

/// Removes fields that no rule reads and that the API server may reject in a rendered chart. For
/// example, an unquoted `value: 19e5` is parsed as a number.
pub fn strip_unread_fields(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|field, value| {
                !(field == "mountPropagation" || (field == "env" && value.is_array()))
            });
            fields.values_mut().for_each(strip_unread_fields);
        }
        Value::Array(items) => items.iter_mut().for_each(strip_unread_fields),
        _ => {}
    }
}

/// Creates an object, or patches it if it exists.
pub fn apply(api: &Api, object: &Value) {
    let path = api
        .collection_path(object)
        .map(|path| format!("{path}/{}", str_at(object, "/metadata/name")));
    match path.ok().filter(|path| api.get(path).is_ok()) {
        Some(path) => _ = api.merge_patch(&path, object).expect("a change that is allowed"),
        None => create_with_retries(api, object),
    }
}

/// Creates an object, and retries while its dependencies are still being created.
fn create_with_retries(api: &Api, object: &Value) {
    let start = Instant::now();
    loop {
        let error = match api.collection_path(object).and_then(|path| api.post(&path, object)) {
            Ok(_) => return,
            Err(error) => error,
        };
        let transient = error.code == 404
            || error.code == 0
            || error.code >= 500
            || error.message.contains("serviceaccount");
        assert!(
            transient && start.elapsed() < Duration::from_secs(20),
            "{} is refused: {} {}",
            observed::object_key(object),
            error.code,
            error.message
        );
        std::thread::sleep(Duration::from_millis(100));
    }
}

/// Binds pods to the nodes that the state gives their workload, as they appear.
fn bind_placed_pods(state: &State, api: &Api) {
    let mut left: BTreeMap<&str, Vec<&str>> = state
        .place
        .iter()
        .map(|(key, nodes)| (key.as_str(), nodes.iter().rev().map(String::as_str).collect()))
        .collect();
    let start = Instant::now();
    while left.values().any(|nodes| !nodes.is_empty()) {
        assert!(start.elapsed() < DEADLINE, "no pods appear for {left:?}");
        let sets = api.list("/apis/apps/v1/replicasets");
        let mut pods = api.list("/api/v1/pods");
        pods.sort_by_key(|pod| str_at(pod, "/metadata/name").to_owned());
        for pod in pods.iter().filter(|pod| str_at(pod, "/spec/nodeName").is_empty()) {
            let Some(nodes) = left.get_mut(observed::workload_key(pod, &sets).as_str()) else {
                continue;
            };
            let Some(node) = nodes.pop() else { continue };
            let name = str_at(pod, "/metadata/name");
            let binding = json!({"apiVersion": "v1", "kind": "Binding", "metadata": {"name": name}, "target": {"apiVersion": "v1", "kind": "Node", "name": node}});
            // The list comes from a cache, so the pod may be bound already. If so, keep the node
            // for another pod.
            if api
                .post(
                    &format!("/api/v1/namespaces/{}/pods/{name}/binding", namespace(pod)),
                    &binding,
                )
                .is_err()
            {
                nodes.push(node);
            } else if has_host_port(pod) {
                // A real kubelet would reject a second pod there, so the scheduler places the others.
                nodes.retain(|other| *other != node);
            }
        }
        std::thread::sleep(Duration::from_millis(200));
    }
}

fn has_host_port(pod: &Value) -> bool {
    let containers = pod["spec"]["containers"].as_array().into_iter().flatten();
    let mut ports = containers.filter_map(|container| container["ports"].as_array()).flatten();
    ports.any(|port| port["hostPort"].is_number())
}
