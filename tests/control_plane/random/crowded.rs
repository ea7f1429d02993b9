//! Generates clusters with little free capacity, whose plain workloads the real scheduler places.

use serde_json::{Value, json};

use super::{Generator, NAMESPACES};

/// The label for states of this kind.
pub const CROWDED: &str = "little room";

impl Generator {
    /// Generates 4-core nodes with most of their CPU requested, and a drain of one or two of them.
    pub(super) fn generate_crowded_cluster(&mut self) -> Vec<Value> {
        self.scenarios.insert(CROWDED);
        let count = self.rng.pick(&[2, 3, 3, 4, 4, 5, 6]);
        for index in 1..=count {
            let name = format!("n{index}");
            let labels = json!({"pool": self.rng.pick(&["a", "b"])});
            self.nodes.push(
                json!({"name": name, "labels": labels, "taints": [], "allocatable": {"cpu": "4"}}),
            );
            self.names.push(name);
        }
        let share = self.rng.pick(&[40, 55, 70, 85, 95]);
        let mut left = count * 4000 * share / 100;
        for index in 0..8 {
            let (cpu, replicas) = (
                self.rng.pick(&[300, 500, 900, 1000, 1600, 2500]),
                self.rng.pick(&[1, 1, 2, 2, 3, 4]),
            );
            if cpu * replicas > left {
                continue;
            }
            left -= cpu * replicas;
            let (namespace, name) = (self.rng.pick(&NAMESPACES), format!("web-{index}"));
            let labels = json!({"app": name, "team": self.rng.pick(&["red", "blue"])});
            let mut spec = json!({"containers": [{"name": "main", "image": "example", "resources": {"requests": {"cpu": format!("{cpu}m")}}}]});
            match self.rng.below(10) {
                0 => spec["nodeSelector"] = json!({"pool": "a"}),
                1 => {
                    spec["affinity"] =
                        json!({"podAntiAffinity": self.random_affinity_terms(&labels)})
                }
                2 => {
                    spec["topologySpreadConstraints"] =
                        json!([self.random_spread(&name, &labels, "kubernetes.io/hostname")])
                }
                _ => {}
            }
            self.objects.push(
                json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": namespace},
                "spec": {"replicas": replicas, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}}),
            );
            self.maybe_budget(namespace, &name, &labels);
        }
        let first = self.rng.pick(&self.names);
        let mut nodes = vec![first];
        if self.rng.chance(20) {
            let other = self.rng.pick(&self.names);
            if !nodes.contains(&other) {
                nodes.push(other);
            }
        }
        vec![
            json!({"drain": {"nodes": nodes, "flags": ["--ignore-daemonsets", "--delete-emptydir-data"]}}),
        ]
    }
}
