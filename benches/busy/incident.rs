//! Damages a generated cluster as a bad morning does. Every fault is two hours old.
//!
//! A tenth of the nodes is unreachable. A twentieth of the workloads crashes, and as many wait for a
//! new pod that cannot pull its image. For each node, one pod fits nowhere and ten are Evicted.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use serde_json::{Value, json};

const BORN: &str = "2026-01-01T00:00:00Z";
const BROKE: &str = "2026-03-02T08:00:00Z";
const NOW: &str = "2026-03-02T10:00:00Z";

/// More than a node has beside its DaemonSets.
const TOO_MUCH_CPU: &str = "15800m";

/// The objects of one workload, which the generator writes in a row.
struct App {
    owners: Vec<Value>,
    pods: Vec<Value>,
    budget: Option<Value>,
}

struct Cluster {
    nodes: Vec<Value>,
    apps: Vec<App>,
    others: Vec<Value>,
    /// The free CPU of each live node, in millicores.
    free: BTreeMap<String, i64>,
    rng: Rng,
}

/// Returns the objects with their times, and with the faults if `is_damaged`.
pub fn apply(objects: Vec<Value>, seed: u64, is_damaged: bool) -> Vec<Value> {
    let mut cluster = Cluster::new(objects, seed);
    if is_damaged {
        cluster.kill_nodes();
        cluster.break_apps();
        cluster.leave_evicted_pods();
        cluster.apps.iter_mut().for_each(App::update_status);
    }
    let apps = cluster.apps.into_iter();
    let objects = apps.flat_map(|app| app.owners.into_iter().chain(app.pods).chain(app.budget));
    cluster.others.into_iter().chain(cluster.nodes).chain(objects).collect()
}

impl Cluster {
    fn new(objects: Vec<Value>, seed: u64) -> Self {
        let (nodes, apps, others, free) = Default::default();
        let mut cluster = Self { nodes, apps, others, free, rng: Rng::with_seed(seed) };
        for mut object in objects {
            object["metadata"]["creationTimestamp"] = BORN.into();
            match (text(&object["kind"]).to_owned().as_str(), cluster.apps.last_mut()) {
                ("Node", _) => {
                    object["status"]["conditions"][0]["lastHeartbeatTime"] = NOW.into();
                    cluster
                        .free
                        .insert(name(&object), millicores(&object["status"]["allocatable"]));
                    cluster.nodes.push(object);
                }
                ("Deployment" | "StatefulSet" | "DaemonSet", _) => {
                    cluster.apps.push(App { owners: vec![object], pods: Vec::new(), budget: None });
                }
                ("ReplicaSet", Some(app)) => app.owners.push(object),
                ("PodDisruptionBudget", Some(app)) => app.budget = Some(object),
                ("Pod", Some(app)) => {
                    *cluster.free.get_mut(node_of(&object)).unwrap() -= cpu_of(&object);
                    app.pods.push(object);
                }
                _ => cluster.others.push(object),
            }
        }
        cluster
    }

    /// The pods stay Terminating, and a ReplicaSet replaces its own in the same zone.
    fn kill_nodes(&mut self) {
        let mut zones = BTreeMap::new();
        self.rng.shuffle(&mut self.nodes);
        let dead = self.nodes.len() / 10;
        for (index, node) in self.nodes.iter_mut().enumerate() {
            zones.insert(
                name(node),
                node["metadata"]["labels"]["topology.kubernetes.io/zone"].clone(),
            );
            if index < dead {
                self.free.remove(&name(node));
                let taint = |effect| json!({"key": "node.kubernetes.io/unreachable", "effect": effect, "timeAdded": BROKE});
                node["spec"]["taints"] = json!([taint("NoSchedule"), taint("NoExecute")]);
                node["status"]["conditions"] =
                    json!([{"type": "Ready", "status": "Unknown", "lastTransitionTime": BROKE}]);
            }
        }

        for app in &mut self.apps {
            for index in 0..app.pods.len() {
                let node = node_of(&app.pods[index]).to_owned();
                if self.free.contains_key(&node) {
                    continue;
                }
                if app.is("Deployment") {
                    app.add_pod(&app.pods[index].clone());
                    app.schedule_last(&mut self.free, |other| zones[other] == zones[&node]);
                }
                let is_deleted = !app.is("DaemonSet");
                let lost = &mut app.pods[index];
                lost["status"]["conditions"] = unready();
                if is_deleted {
                    lost["metadata"]["deletionTimestamp"] = BROKE.into();
                }
            }
        }
    }

    fn break_apps(&mut self) {
        self.rng.shuffle(&mut self.apps);
        let mut pending = 0;
        for app in self.apps.iter_mut().filter(|app| !app.is("DaemonSet")) {
            match self.rng.u8(..20) {
                0 => {
                    let count = if self.rng.u8(..5) < 2 { app.pods.len() } else { 1 };
                    for pod in app.pods.iter_mut().filter(|pod| is_ready(pod)).take(count) {
                        pod["status"] = waiting("Running", "CrashLoopBackOff", 28);
                    }
                }
                1 if app.is("Deployment") => {
                    app.start_rollout(&json!({"image": "typo"}));
                    if app.schedule_last(&mut self.free, |_| true) {
                        app.pods.last_mut().unwrap()["status"] =
                            waiting("Pending", "ImagePullBackOff", 0);
                    }
                }
                _ if app.is("Deployment") && pending < self.nodes.len() => {
                    app.start_rollout(&json!({"resources": {"requests": {"cpu": TOO_MUCH_CPU}}}));
                    pending += 1;
                }
                _ => {}
            }
        }
    }

    /// They belong to a few Deployments, and lie on a few nodes.
    fn leave_evicted_pods(&mut self) {
        let nodes: Vec<&String> = self.free.keys().take(5).collect();
        let mut apps: Vec<&mut App> =
            self.apps.iter_mut().filter(|app| app.is("Deployment")).collect();
        self.rng.shuffle(&mut apps);
        for _ in 0..10 * self.nodes.len() {
            let app = &mut *apps[self.rng.usize(..20)];
            let pod = app.add_pod(&app.pods[0].clone());
            pod["spec"]["nodeName"] = nodes[self.rng.usize(..nodes.len())].as_str().into();
            pod["status"] =
                json!({"phase": "Failed", "reason": "Evicted", "conditions": unready()});
        }
    }
}

impl App {
    fn is(&self, kind: &str) -> bool {
        self.owners[0]["kind"] == kind
    }

    /// Adds a copy of a pod, for which the scheduler has found no node.
    fn add_pod(&mut self, model: &Value) -> &mut Value {
        let mut pod = model.clone();
        let new_name = format!("{}-x{}", name(&self.owners[0]), self.pods.len());
        let meta = json!({"name": new_name, "uid": new_name, "creationTimestamp": BROKE, "deletionTimestamp": null});
        json_patch::merge(&mut pod, &json!({"metadata": meta, "spec": {"nodeName": null}}));
        let refused = json!({"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "lastTransitionTime": BROKE});
        pod["status"] = json!({"phase": "Pending", "conditions": [refused]});
        self.pods.push_mut(pod)
    }

    /// Starts the newest pod on the emptiest node that has none of its peers, if it fits there.
    fn schedule_last(
        &mut self,
        free: &mut BTreeMap<String, i64>,
        suits: impl Fn(&str) -> bool,
    ) -> bool {
        let taken: BTreeSet<String> = self.pods.iter().map(|pod| node_of(pod).to_owned()).collect();
        let pod = self.pods.last_mut().unwrap();
        let nodes = free
            .iter_mut()
            .filter(|(node, cpu)| suits(node) && !taken.contains(*node) && **cpu >= cpu_of(pod));
        let Some((node, cpu)) = nodes.max_by_key(|(_, cpu)| **cpu) else { return false };
        *cpu -= cpu_of(pod);
        pod["spec"]["nodeName"] = node.as_str().into();
        pod["status"] =
            json!({"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]});
        true
    }

    /// Changes the container of a Deployment, and adds the ReplicaSet and the first pod for that.
    fn start_rollout(&mut self, change: &Value) {
        let mut set = self.owners[1].clone();
        for owner in [&mut self.owners[0], &mut set] {
            json_patch::merge(&mut owner["spec"]["template"]["spec"]["containers"][0], change);
        }
        self.owners[0]["spec"]["strategy"] =
            json!({"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}});

        let (id, hash) =
            (format!("{}-two", name(&self.owners[0])), json!({"pod-template-hash": "two"}));
        let spec = json!({"replicas": 1, "selector": {"matchLabels": hash}, "template": {"metadata": {"labels": hash}}});
        json_patch::merge(
            &mut set,
            &json!({"metadata": {"name": id, "uid": id, "labels": hash}, "spec": spec}),
        );
        self.owners.push(set);

        let pod = self.add_pod(&self.pods[0].clone());
        json_patch::merge(&mut pod["spec"]["containers"][0], change);
        json_patch::merge(&mut pod["metadata"]["labels"], &hash);
        json_patch::merge(
            &mut pod["metadata"]["ownerReferences"][0],
            &json!({"name": id, "uid": id}),
        );
    }

    fn update_status(&mut self) {
        let ready = self.pods.iter().filter(|pod| is_ready(pod)).count();
        for owner in &mut self.owners {
            let is_own = |pod: &&Value| {
                (owner["kind"] != "ReplicaSet"
                    || pod["metadata"]["ownerReferences"][0]["name"] == name(owner))
                    && pod["status"]["phase"] != "Failed"
                    && pod["metadata"]["deletionTimestamp"].is_null()
            };
            let own: Vec<&Value> = self.pods.iter().filter(is_own).collect();
            let ready = own.iter().filter(|pod| is_ready(pod)).count();
            let status = json!({"replicas": own.len(), "readyReplicas": ready, "availableReplicas": ready, "numberReady": ready});
            json_patch::merge(&mut owner["status"], &status);
        }
        if let Some(budget) = &mut self.budget {
            let desired =
                usize::try_from(budget["status"]["desiredHealthy"].as_u64().unwrap()).unwrap();
            let status = json!({"currentHealthy": ready, "disruptionsAllowed": ready.saturating_sub(desired)});
            json_patch::merge(&mut budget["status"], &status);
        }
    }
}

fn unready() -> Value {
    json!([{"type": "Ready", "status": "False", "lastTransitionTime": BROKE}])
}

fn waiting(phase: &str, reason: &str, restarts: u8) -> Value {
    let container =
        json!({"name": "main", "restartCount": restarts, "state": {"waiting": {"reason": reason}}});
    json!({"phase": phase, "conditions": unready(), "containerStatuses": [container]})
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn name(object: &Value) -> String {
    text(&object["metadata"]["name"]).to_owned()
}

fn node_of(pod: &Value) -> &str {
    text(&pod["spec"]["nodeName"])
}

fn is_ready(pod: &Value) -> bool {
    let condition = &pod["status"]["conditions"][0];
    condition["type"] == "Ready" && condition["status"] == "True"
}

fn millicores(resources: &Value) -> i64 {
    text(&resources["cpu"]).trim_end_matches('m').parse().unwrap()
}

fn cpu_of(pod: &Value) -> i64 {
    millicores(&pod["spec"]["containers"][0]["resources"]["requests"])
}
