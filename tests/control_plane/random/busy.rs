//! Generates busy clusters: many small workloads with PDBs, topology spread and anti-affinity. The
//! nodes are overfilled and some workloads are then scaled to zero, so that free capacity is
//! uneven.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{Generator, NAMESPACES};

/// The label for states of this kind.
pub const BUSY: &str = "busy";

/// Percentage of the total CPU that is requested before some workloads are scaled to zero.
const INITIAL_CPU_PERCENT: usize = 112;

/// CPU request of each DaemonSet pod, in millicores.
const AGENT_MILLI_CPU: usize = 100;

impl Generator {
    /// Generates 6 to 30 nodes that are 50% to 95% full, and a drain of one to three of them.
    pub(super) fn generate_busy_cluster(&mut self) -> Vec<Value> {
        self.scenarios.insert(BUSY);
        let cores = self.rng.pick(&[4, 8, 8, 16]);
        let capacity = self.generate_busy_nodes(cores);
        self.add_agents();
        let full = self.rng.pick(&[50, 60, 70, 70, 80, 80, 85, 90, 95]);
        // In half of the clusters, the removed workloads prefer one pool, which ends up emptier.
        let prefer_batch_pool = self.rng.chance(50);
        let (mut requested, mut staying) =
            (2 * AGENT_MILLI_CPU * self.names.len(), 2 * AGENT_MILLI_CPU * self.names.len());
        let mut leaving: BTreeMap<String, usize> = BTreeMap::new();
        for index in 0.. {
            if requested >= capacity * INITIAL_CPU_PERCENT / 100 {
                break;
            }
            let leaves = staying * INITIAL_CPU_PERCENT >= requested * full;
            let (key, milli_cpu) = self.add_tenant(index, cores, leaves && prefer_batch_pool);
            requested += milli_cpu;
            if leaves {
                leaving.insert(key, 0);
            } else {
                staying += milli_cpu;
            }
        }
        let mut drained = vec![self.rng.pick(&self.names)];
        while drained.len() < 3 && self.rng.chance(25) {
            let other = self.rng.pick(&self.names);
            if !drained.contains(&other) {
                drained.push(other);
            }
        }
        vec![
            json!({"scale": leaving}),
            json!("trim"),
            json!({"drain": {"nodes": drained, "flags": ["--ignore-daemonsets", "--delete-emptydir-data"]}}),
        ]
    }

    /// Generates the nodes and returns their total CPU in millicores.
    fn generate_busy_nodes(&mut self, cores: usize) -> usize {
        let zones = self.rng.pick(&[2, 3, 3]);
        let mixed_sizes = self.rng.chance(25);
        let mut capacity = 0;
        for index in 1..=6 + self.rng.below(25) {
            let name = format!("n{index}");
            let node_cores = if mixed_sizes && self.rng.chance(30) { cores / 2 } else { cores };
            let pool = if self.rng.chance(35) { "batch" } else { "general" };
            let labels =
                json!({"topology.kubernetes.io/zone": format!("z{}", index % zones), "pool": pool});
            let allocatable =
                json!({"cpu": node_cores.to_string(), "memory": format!("{}Gi", 4 * node_cores)});
            self.nodes.push(json!({"name": name, "labels": labels, "allocatable": allocatable}));
            self.names.push(name);
            capacity += 1000 * node_cores;
        }
        capacity
    }

    /// Adds two typical DaemonSets.
    fn add_agents(&mut self) {
        for name in ["network", "logs"] {
            let labels = json!({"app": name});
            let spec = json!({"priorityClassName": "system-node-critical", "tolerations": [{"operator": "Exists"}],
                "containers": [container(AGENT_MILLI_CPU, AGENT_MILLI_CPU)]});
            self.objects.push(
                json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": name, "namespace": "kube-system"},
                "spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}}),
            );
        }
    }

    /// Adds a workload, and returns its key and its total CPU request in millicores.
    fn add_tenant(
        &mut self,
        index: usize,
        cores: usize,
        prefer_batch_pool: bool,
    ) -> (String, usize) {
        let namespace = self.rng.pick(&NAMESPACES);
        let name =
            format!("{}-{index}", self.rng.pick(&["api", "cache", "queue", "web", "worker"]));
        let labels = json!({"app": name});
        let replicas = self.rng.pick(&[1, 1, 2, 2, 2, 3, 3, 3, 4, 5, 6, 10]).min(self.names.len());
        // Between 1/80 and 1/4 of a node.
        let milli_cpu = cores * self.rng.pick(&[12, 25, 25, 50, 50, 75, 100, 125, 250]);
        let mebibytes = milli_cpu * self.rng.pick(&[1, 2, 4, 4, 6]);
        let mut spec = json!({"containers": [container(milli_cpu, mebibytes)]});
        let selector = json!({"matchLabels": labels});
        let affinity_term =
            json!({"labelSelector": selector, "topologyKey": "kubernetes.io/hostname"});
        let spread = |key: &str, otherwise: &str| json!([{"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": otherwise, "labelSelector": selector}]);
        match self.rng.below(100) {
            0..10 => {
                spec["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] =
                    json!([affinity_term])
            }
            10..30 => {
                let preferred = json!([{"weight": 100, "podAffinityTerm": affinity_term}]);
                spec["affinity"]["podAntiAffinity"]["preferredDuringSchedulingIgnoredDuringExecution"] =
                    preferred;
            }
            30..42 => {
                spec["topologySpreadConstraints"] =
                    spread("kubernetes.io/hostname", "DoNotSchedule")
            }
            42..47 => {
                spec["topologySpreadConstraints"] =
                    spread("topology.kubernetes.io/zone", "DoNotSchedule")
            }
            47..54 => {
                spec["topologySpreadConstraints"] =
                    spread("topology.kubernetes.io/zone", "ScheduleAnyway")
            }
            54..58 => spec["nodeSelector"] = json!({"pool": self.rng.pick(&["batch", "general"])}),
            _ => {}
        }
        if prefer_batch_pool {
            let batch = json!({"matchExpressions": [{"key": "pool", "operator": "In", "values": ["batch"]}]});
            spec["affinity"]["nodeAffinity"]["preferredDuringSchedulingIgnoredDuringExecution"] =
                json!([{"weight": 100, "preference": batch}]);
        }
        let kind = if self.rng.chance(12) { "StatefulSet" } else { "Deployment" };
        let mut body = json!({"replicas": replicas, "selector": selector, "template": {"metadata": {"labels": labels}, "spec": spec}});
        if kind == "StatefulSet" {
            body["serviceName"] = json!(name);
        }
        self.objects
            .push(json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": namespace}, "spec": body}));
        if replicas > 1 && self.rng.chance(40) {
            let mut limits = self.rng.pick(&[
                json!({"maxUnavailable": 1}),
                json!({"maxUnavailable": 1}),
                json!({"maxUnavailable": "25%"}),
                json!({"minAvailable": "50%"}),
                json!({"minAvailable": 1}),
                json!({"minAvailable": replicas - 1}),
            ]);
            if self.rng.chance(4) {
                limits = json!({"minAvailable": replicas});
            }
            limits["selector"] = selector.clone();
            self.objects.push(
                json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name, "namespace": namespace}, "spec": limits}),
            );
        }
        (format!("{kind}/{namespace}/{name}"), milli_cpu * replicas)
    }
}

fn container(milli_cpu: usize, mebibytes: usize) -> Value {
    let requests = json!({"cpu": format!("{milli_cpu}m"), "memory": format!("{mebibytes}Mi")});
    json!({"name": "main", "image": "example", "resources": {"requests": requests}})
}
