//! Generates realistic busy clusters: many small workloads of several teams, with typical PDBs,
//! topology spread and anti-affinity. The nodes are overfilled first and workloads are then
//! removed, so that free capacity is uneven.

use std::fmt::Write as _;
use std::io::{self, Write};

use fastrand::Rng;
use serde_json::{Value, json};

const ZONE_COUNT: usize = 3;
/// CPU of each node, in millicores.
const NODE_MILLI_CPU: u32 = 16_000;
/// CPU request of each DaemonSet pod, in millicores.
const AGENT_MILLI_CPU: u32 = 100;
const AGENTS: [&str; 4] = ["network", "proxy", "logs", "disks"];
/// The cluster counts as full once this many workloads in a row do not fit.
const MAX_CONSECUTIVE_MISFITS: usize = 300;

/// The parameters of a generated cluster.
#[derive(Clone, Copy, Debug)]
pub struct BusyCluster {
    /// Number of nodes, named from `node-0000` up.
    pub nodes: usize,
    /// Percentage of the total CPU that pods request.
    pub percent_full: u32,
    /// Seed of the random generator.
    pub seed: u64,
}

/// The constraint that keeps the pods of a workload apart.
#[derive(Clone, Copy)]
enum Separation {
    Nothing,
    Spread { key: &'static str, when_unsatisfiable: &'static str },
    Required,
    Preferred,
}

struct Workload {
    name: String,
    team: String,
    stateful: bool,
    milli_cpu: u32,
    separation: Separation,
    /// The PDB, as its field (`minAvailable` or `maxUnavailable`) and value.
    budget: Option<(&'static str, usize)>,
    /// The node of each pod.
    nodes: Vec<usize>,
}

impl BusyCluster {
    /// Writes the cluster in the format of `kubectl get … -A -o json`.
    pub fn write(self, out: impl Write) -> io::Result<()> {
        write_list(self.objects(), out)
    }

    pub fn objects(self) -> impl Iterator<Item = Value> {
        let classes = ["system-node-critical", "system-cluster-critical"].map(|class| {
            let body = json!({"value": 2_000_000_000});
            object("scheduling.k8s.io/v1", "PriorityClass", "", class, body)
        });
        let teams = (0..self.team_count()).map(team_name).chain(["kube-system".to_owned()]);
        classes
            .into_iter()
            .chain(teams.flat_map(|team| namespace_with_service_account(&team)))
            .chain((0..self.nodes).map(node))
            .chain(AGENTS.into_iter().flat_map(move |name| self.daemon_set(name)))
            .chain(self.workloads().into_iter().flat_map(|workload| workload.objects()))
    }

    fn team_count(self) -> usize {
        (self.nodes / 6).max(4)
    }

    fn workloads(self) -> Vec<Workload> {
        let mut rng = Rng::with_seed(self.seed);
        let agents = AGENT_MILLI_CPU * u32::try_from(AGENTS.len()).unwrap();
        let mut free = vec![NODE_MILLI_CPU - agents; self.nodes];
        let share =
            |full: u32| u64::from(NODE_MILLI_CPU) * self.nodes as u64 * u64::from(full) / 100;
        let mut used = u64::from(agents) * self.nodes as u64;
        let (mut all, mut misses): (Vec<Workload>, usize) = (Vec::new(), 0);
        while used < share((self.percent_full + 10).min(100)) && misses < MAX_CONSECUTIVE_MISFITS {
            let mut next = Workload::random(all.len(), self.team_count(), &mut rng);
            if next.place(&mut free, &mut rng) {
                used += next.total_milli_cpu();
                all.push(next);
                misses = 0;
            } else {
                misses += 1;
            }
        }
        while used > share(self.percent_full) {
            used -= all.swap_remove(rng.usize(..all.len())).total_milli_cpu();
        }
        all
    }

    fn daemon_set(self, name: &str) -> Vec<Value> {
        let spec = json!({"containers": containers(AGENT_MILLI_CPU), "tolerations": [{"operator": "Exists"}]});
        let labels = json!({"app": name});
        let mut objects = vec![object(
            "apps/v1",
            "DaemonSet",
            "kube-system",
            name,
            json!({
                "spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}},
                "status": {"desiredNumberScheduled": self.nodes, "numberReady": self.nodes, "observedGeneration": 1},
            }),
        )];
        for node in 0..self.nodes {
            let pod = format!("{name}-{node:05}");
            objects.push(running_pod(
                "kube-system",
                &pod,
                &labels,
                &spec,
                node,
                ("DaemonSet", name),
            ));
        }
        objects
    }
}

/// A cluster with one namespace of single-replica Deployments that request no resources.
#[derive(Clone, Copy, Debug)]
pub struct SingleReplicaCluster {
    pub nodes: usize,
    /// Number of pods on each node. A node holds at most 110.
    pub pods_per_node: usize,
    pub pending: usize,
    /// Number of additional nodes, which are empty and cordoned.
    pub cordoned: usize,
}

impl SingleReplicaCluster {
    /// Full nodes, with almost as many Pending pods as running ones.
    pub const CROWDED: Self = Self { nodes: 4, pods_per_node: 110, pending: 400, cordoned: 3 };

    /// Writes the cluster in the format of `kubectl get … -A -o json`.
    pub fn write(self, out: impl Write) -> io::Result<()> {
        let mut nodes = Vec::from_iter((0..self.nodes + self.cordoned).map(node));
        for node in &mut nodes[self.nodes..] {
            node["spec"]["unschedulable"] = true.into();
        }
        let workloads = (0..self.nodes * self.pods_per_node + self.pending)
            .flat_map(|index| self.workload(index));
        write_list(
            nodes.into_iter().chain(namespace_with_service_account(&team_name(0))).chain(workloads),
            out,
        )
    }

    fn workload(self, index: usize) -> Vec<Value> {
        let node = index / self.pods_per_node;
        let (name, team, on) = (format!("app-{index}"), team_name(0), vec![node]);
        let workload = Workload {
            name,
            team,
            stateful: false,
            milli_cpu: 0,
            separation: Separation::Nothing,
            budget: None,
            nodes: on,
        };
        let mut objects = workload.objects();
        for object in objects.iter_mut().filter(|_| node >= self.nodes) {
            if object["kind"] == "Pod" {
                object["spec"]["nodeName"].take();
                object["status"] = json!({"phase": "Pending"});
            } else {
                object["status"] = json!({"observedGeneration": 1, "replicas": 1});
            }
        }
        objects
    }
}

pub fn write_list(objects: impl Iterator<Item = Value>, mut out: impl Write) -> io::Result<()> {
    write!(out, r#"{{"apiVersion":"v1","kind":"List","items":["#)?;
    for (index, object) in objects.enumerate() {
        write!(out, "{}{object}", if index == 0 { "" } else { ",\n" })?;
    }
    writeln!(out, "]}}")
}

fn namespace_with_service_account(name: &str) -> [Value; 2] {
    [
        object("v1", "Namespace", "", name, json!({})),
        object("v1", "ServiceAccount", name, "default", json!({})),
    ]
}

impl Workload {
    fn random(index: usize, teams: usize, rng: &mut Rng) -> Self {
        let mut one_of = |sizes: &[usize]| sizes[rng.usize(..sizes.len())];
        let pods = one_of(&[1, 1, 1, 2, 2, 2, 3, 3, 3, 4, 5, 6, 10]);
        let milli_cpu = one_of(&[50, 100, 100, 200, 250, 250, 500, 500, 1000, 2000]);
        let spread = |key, when_unsatisfiable| Separation::Spread { key, when_unsatisfiable };
        let separation = match rng.u32(..100) {
            0..12 => spread("kubernetes.io/hostname", "DoNotSchedule"),
            12..17 => spread("topology.kubernetes.io/zone", "DoNotSchedule"),
            17..22 => spread("topology.kubernetes.io/zone", "ScheduleAnyway"),
            22..30 => Separation::Required,
            30..50 => Separation::Preferred,
            _ => Separation::Nothing,
        };
        let budget = match rng.u32(..100) {
            _ if pods == 1 => None,
            0..25 => Some(("maxUnavailable", 1)),
            25..40 => Some(("minAvailable", pods / 2)),
            _ => None,
        };
        let role = ["api", "web", "worker", "cache", "queue", "auth", "search"][rng.usize(..7)];
        Self {
            name: format!("{role}-{index}"),
            team: team_name(rng.usize(..teams)),
            stateful: rng.u32(..10) == 0,
            milli_cpu: u32::try_from(milli_cpu).unwrap(),
            separation,
            budget,
            nodes: vec![0; pods],
        }
    }

    fn total_milli_cpu(&self) -> u64 {
        u64::from(self.milli_cpu) * self.nodes.len() as u64
    }

    /// Places each pod on a different node, rotating through the zones and choosing the emptiest of
    /// a few random nodes. Returns false if a pod does not fit.
    fn place(&mut self, free: &mut [u32], rng: &mut Rng) -> bool {
        let first = rng.usize(..ZONE_COUNT);
        let mut assigned = Vec::new();
        for pod in 0..self.nodes.len().min(free.len()) {
            let zone = (first + pod) % ZONE_COUNT;
            let candidates =
                (0..8).map(|_| rng.usize(..free.len())).filter(|node| node % ZONE_COUNT == zone);
            let fits =
                candidates.filter(|node| free[*node] >= self.milli_cpu && !assigned.contains(node));
            let Some(node) = fits.max_by_key(|node| free[*node]) else {
                return false;
            };
            assigned.push(node);
        }
        assigned.iter().for_each(|node| free[*node] -= self.milli_cpu);
        self.nodes = assigned;
        true
    }

    fn objects(&self) -> Vec<Value> {
        let Self { name, team, .. } = self;
        let pods = self.nodes.len();
        let selector = json!({"matchLabels": {"app": name}});
        let spec = self.pod_spec(&selector);
        let template = json!({"metadata": {"labels": {"app": name}}, "spec": spec});
        let status = json!({"observedGeneration": 1, "replicas": pods, "readyReplicas": pods, "availableReplicas": pods, "updatedReplicas": pods,
            "currentReplicas": pods, "currentRevision": "one", "updateRevision": "one"});
        let body = json!({"spec": {"replicas": pods, "selector": selector, "template": template, "serviceName": name}, "status": status});
        let mut objects = Vec::new();
        let (labels, owner) = if self.stateful {
            objects.push(object("apps/v1", "StatefulSet", team, name, body));
            (json!({"app": name, "controller-revision-hash": "one"}), ("StatefulSet", name.clone()))
        } else {
            let (labels, set) =
                (json!({"app": name, "pod-template-hash": "one"}), format!("{name}-one"));
            objects.push(object("apps/v1", "Deployment", team, name, body));
            let template = json!({"metadata": {"labels": labels}, "spec": spec});
            let body = json!({"spec": {"replicas": pods, "selector": {"matchLabels": labels}, "template": template}, "status": status});
            let mut replica_set = object("apps/v1", "ReplicaSet", team, &set, body);
            replica_set["metadata"]["ownerReferences"] = owner_references(team, "Deployment", name);
            replica_set["metadata"]["labels"] = labels.clone();
            objects.push(replica_set);
            (labels, ("ReplicaSet", set))
        };
        for (index, node) in self.nodes.iter().enumerate() {
            let mut pod = owner.1.clone();
            let _ = write!(pod, "-{index}");
            objects.push(running_pod(team, &pod, &labels, &spec, *node, (owner.0, &owner.1)));
        }
        if let Some((field, number)) = self.budget {
            let wanted = if field == "minAvailable" { number } else { pods - number };
            let status = json!({"observedGeneration": 1, "currentHealthy": pods, "desiredHealthy": wanted, "disruptionsAllowed": pods - wanted, "expectedPods": pods});
            let body = json!({"spec": {"selector": selector, field: number}, "status": status});
            objects.push(object("policy/v1", "PodDisruptionBudget", team, name, body));
        }
        objects
    }

    fn pod_spec(&self, selector: &Value) -> Value {
        let mut spec = json!({"containers": containers(self.milli_cpu)});
        let term = json!({"labelSelector": selector, "topologyKey": "kubernetes.io/hostname"});
        match self.separation {
            Separation::Nothing => {}
            Separation::Spread { key, when_unsatisfiable } => {
                spec["topologySpreadConstraints"] = json!([{"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": when_unsatisfiable, "labelSelector": selector}]);
            }
            Separation::Required => {
                spec["affinity"] = json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}});
            }
            Separation::Preferred => {
                let preferred = json!([{"weight": 100, "podAffinityTerm": term}]);
                spec["affinity"] = json!({"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": preferred}});
            }
        }
        spec
    }
}

pub fn node_name(index: usize) -> String {
    format!("node-{index:04}")
}

fn team_name(index: usize) -> String {
    format!("team-{index:03}")
}

fn uid(namespace: &str, kind: &str, name: &str) -> String {
    format!("{kind}-{namespace}-{name}")
}

fn object(api: &str, kind: &str, namespace: &str, name: &str, mut body: Value) -> Value {
    body["apiVersion"] = api.into();
    body["kind"] = kind.into();
    body["metadata"] = json!({"name": name, "uid": uid(namespace, kind, name), "generation": 1});
    if !namespace.is_empty() {
        body["metadata"]["namespace"] = namespace.into();
    }
    body
}

fn owner_references(namespace: &str, kind: &str, name: &str) -> Value {
    json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": uid(namespace, kind, name), "controller": true}])
}

fn containers(milli_cpu: u32) -> Value {
    let requests =
        json!({"cpu": format!("{milli_cpu}m"), "memory": format!("{}Mi", milli_cpu * 2)});
    json!([{"name": "main", "image": "main", "resources": {"requests": requests}}])
}

fn node(index: usize) -> Value {
    let name = node_name(index);
    let capacity = json!({"cpu": format!("{NODE_MILLI_CPU}m"), "memory": "64Gi", "pods": "110"});
    let info =
        json!({"operatingSystem": "linux", "architecture": "amd64", "kubeletVersion": "v1.36.3"});
    let ready = json!([{"type": "Ready", "status": "True"}]);
    let mut node = object(
        "v1",
        "Node",
        "",
        &name,
        json!({"spec": {}, "status": {"allocatable": capacity, "capacity": capacity, "nodeInfo": info, "conditions": ready}}),
    );
    let zone = format!("zone-{}", index % ZONE_COUNT);
    node["metadata"]["labels"] = json!({"kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": zone});
    node
}

fn running_pod(
    namespace: &str,
    name: &str,
    labels: &Value,
    spec: &Value,
    node: usize,
    (kind, owner): (&str, &str),
) -> Value {
    let container = json!({"name": "main", "ready": true, "restartCount": 0, "image": "main", "imageID": "main",
        "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}});
    let ready = json!([{"type": "Ready", "status": "True"}]);
    let status = json!({"phase": "Running", "startTime": "2026-01-01T00:00:00Z", "conditions": ready, "containerStatuses": [container]});
    let mut pod = object("v1", "Pod", namespace, name, json!({"spec": spec, "status": status}));
    pod["metadata"]["labels"] = labels.clone();
    pod["metadata"]["ownerReferences"] = owner_references(namespace, kind, owner);
    pod["spec"]["nodeName"] = node_name(node).into();
    pod["spec"]["serviceAccountName"] = "default".into();
    pod["spec"]["priority"] = if kind == "DaemonSet" { 2_000_001_000 } else { 0 }.into();
    pod["spec"]["preemptionPolicy"] = "PreemptLowerPriority".into();
    pod
}

/// Writes a cluster that has only one Deployment, with 25 of its pods on each node.
pub fn write_large_deployment(
    replicas: usize,
    mut out: impl std::io::Write,
) -> std::io::Result<()> {
    use serde_json::json;
    let nodes = replicas.div_ceil(25);
    let spec =
        json!({"containers": [{"name": "main", "resources": {"requests": {"cpu": "400m"}}}]});
    let (labels, ready) = (json!({"app": "web"}), json!([{"type": "Ready", "status": "True"}]));
    let metadata = |name: &str, kind: &str, owner: &str| {
        json!({"name": name, "namespace": "app", "uid": name, "labels": labels, "ownerReferences":
            [{"apiVersion": "apps/v1", "kind": kind, "name": owner, "uid": owner, "controller": true}]})
    };
    let workload = json!({"replicas": replicas, "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": spec}});
    let mut items = vec![
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "app", "uid": "web"}, "spec": workload}),
        json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": metadata("web-1", "Deployment", "web"), "spec": workload}),
    ];
    items.extend((0..nodes).map(node_name).map(|name| {
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}},
            "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}, "conditions": ready}})
    }));
    items.extend((0..replicas).map(|index| {
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata(&format!("web-1-{index}"), "ReplicaSet", "web-1"),
            "spec": {"containers": spec["containers"], "nodeName": node_name(index % nodes)},
            "status": {"phase": "Running", "conditions": ready}})
    }));
    out.write_all(
        json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string().as_bytes(),
    )
}
