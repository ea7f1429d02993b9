//! The hard scenarios that random states are built around.

use serde_json::{Value, json};

use super::Generator;

/// The drain cannot finish, whatever else is generated.
pub const UNFINISHED: &str = "cannot finish";
/// A process on the host's network binds a port that its pod does not declare.
pub const PORT: &str = "undeclared port";
/// A `DoNotSchedule` spread constraint with a replica on every node.
pub const SPREAD: &str = "hard spread without a spare node";
/// Pods have Kueue's finalizer, and no Kueue runs to remove it.
pub const FINALIZER: &str = "finalizer with the webhook down";
/// A PDB allows the next eviction only once a replacement is Ready.
pub const REFILL: &str = "budget refilled by a replacement";
/// A problem that `kubectl drain --dry-run=server` does not detect.
pub const MISSED_BY_DRY_RUN: &str = "unseen by a dry run";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scenario {
    Port,
    Spread,
    Finalizer,
    Refill,
    Blocked,
    Free,
}

/// The scenarios to pick from, each repeated according to its weight.
pub const WEIGHTED_SCENARIOS: [Scenario; 50] = {
    let mut all = [Scenario::Free; 50];
    let counts = [
        (Scenario::Port, 8),
        (Scenario::Spread, 8),
        (Scenario::Finalizer, 8),
        (Scenario::Refill, 7),
        (Scenario::Blocked, 9),
    ];
    let (mut kind, mut next) = (0, 0);
    while kind < counts.len() {
        let mut more = counts[kind].1;
        while more > 0 {
            all[next] = counts[kind].0;
            next += 1;
            more -= 1;
        }
        kind += 1;
    }
    all
};

impl Scenario {
    pub fn needs_another_node(self) -> bool {
        matches!(self, Self::Port | Self::Spread | Self::Refill)
    }
}

/// The configuration that a scenario requires of its main workload.
pub struct ScenarioRole {
    pub replicas: usize,
    pub place: Vec<String>,
    /// PDB specs without selectors. They will select the workload's own labels.
    pub budgets: Vec<Value>,
}

/// Pins a template to one node with a node selector.
fn pin_to_node(template: &mut Value, node: &str) {
    template["spec"]["nodeSelector"]["kubernetes.io/hostname"] = json!(node);
}

impl Generator {
    /// Builds the scenario from the chart's components if the state has them, or else from a new
    /// workload.
    pub(super) fn add_scenario(&mut self, scenario: Scenario) {
        if self.chart {
            self.add_install(scenario);
        } else if matches!(scenario, Scenario::Finalizer) {
            self.add_kueue(true);
        } else if !matches!(scenario, Scenario::Free) {
            self.add_scenario_workload(scenario);
        }
        if scenario == Scenario::Finalizer {
            for index in 0..=self.rng.below(2) {
                let node = self.drained[0].clone();
                self.add_queued_pod(&format!("model-{index}"), node);
            }
        }
    }

    fn add_scenario_workload(&mut self, scenario: Scenario) {
        if scenario == Scenario::Blocked && self.rng.chance(40) {
            return self.add_non_pdb_blocker();
        }
        let namespace = self.rng.pick(&super::NAMESPACES);
        let labels = json!({"app": "main", "team": self.rng.pick(&["red", "blue"])});
        let mut template = if scenario == Scenario::Port {
            self.storage_template("app", &labels, false)
        } else {
            let port = 8000 + u16::try_from(self.rng.below(2)).unwrap_or_default();
            self.random_template(namespace, "main", &labels, port)
        };
        // Remove random constraints that could keep the pods off the scenario's nodes.
        for field in ["nodeSelector", "affinity", "topologySpreadConstraints"] {
            template["spec"].as_object_mut().map(|spec| spec.remove(field));
        }
        let role = self.pick_role(scenario, &labels, &mut template);
        let kind = self.rng.pick(&["Deployment", "Deployment", "StatefulSet"]);
        self.add_workload_for_role(kind, namespace, "main", &labels, template, role);
    }

    /// Adds a workload with the replicas, placement and PDBs of `role`.
    pub(super) fn add_workload_for_role(
        &mut self,
        kind: &str,
        namespace: &str,
        name: &str,
        labels: &Value,
        template: Value,
        role: ScenarioRole,
    ) {
        let mut spec = json!({"replicas": role.replicas, "selector": {"matchLabels": labels}, "template": template});
        if kind == "StatefulSet" {
            spec["serviceName"] = json!(name);
            spec["podManagementPolicy"] = json!("Parallel");
        }
        self.objects
            .push(json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": namespace}, "spec": spec}));
        *self.pods.entry(namespace.to_owned()).or_default() += role.replicas;
        self.place.insert(format!("{kind}/{namespace}/{name}"), role.place);
        self.add_budgets(namespace, name, labels, role.budgets);
    }

    pub(super) fn add_budgets(
        &mut self,
        namespace: &str,
        name: &str,
        labels: &Value,
        budgets: Vec<Value>,
    ) {
        for (index, mut budget) in budgets.into_iter().enumerate() {
            budget["selector"] = json!({"matchLabels": labels});
            let name = if index == 0 { name.to_owned() } else { format!("{name}-{index}") };
            self.objects.push(
                json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name, "namespace": namespace}, "spec": budget}),
            );
        }
    }

    /// Returns `count` nodes in round-robin order, starting with the drained node.
    fn round_robin_nodes(&self, count: usize) -> Vec<String> {
        let drained = &self.drained[0];
        let others = self.names.iter().filter(|name| *name != drained);
        let all: Vec<&String> = [drained].into_iter().chain(others).collect();
        (0..count).map(|index| all[index % all.len()].clone()).collect()
    }

    /// Picks the replicas, placement and PDBs of the scenario's main workload, and adjusts its
    /// template.
    pub(super) fn pick_role(
        &mut self,
        scenario: Scenario,
        labels: &Value,
        template: &mut Value,
    ) -> ScenarioRole {
        let count = self.names.len();
        let mut role =
            ScenarioRole { replicas: 1, place: self.round_robin_nodes(1), budgets: Vec::new() };
        match scenario {
            Scenario::Port => {
                // Usually one replica on every node, so that the port is taken everywhere.
                role.replicas = self.rng.pick(&[1, 2, count, count, count]).min(count);
                role.place = self.round_robin_nodes(role.replicas);
                self.scenarios.extend([PORT, MISSED_BY_DRY_RUN]);
            }
            Scenario::Spread => {
                role.replicas = count;
                role.place = self.round_robin_nodes(count);
                let mut spread = json!({"topologyKey": "kubernetes.io/hostname", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule",
                    "labelSelector": {"matchLabels": labels}});
                if self.rng.chance(12) {
                    spread["nodeTaintsPolicy"] = json!("Honor");
                } else {
                    self.scenarios.extend([SPREAD, MISSED_BY_DRY_RUN]);
                }
                if self.rng.chance(20) {
                    spread["minDomains"] = json!(self.rng.pick(&[2, 3, 5]));
                }
                template["spec"]["topologySpreadConstraints"] = json!([spread]);
                if count > 1 && self.rng.chance(50) {
                    role.budgets =
                        vec![self.rng.pick(&[
                            json!({"maxUnavailable": 1}),
                            json!({"minAvailable": count - 1}),
                        ])];
                }
            }
            Scenario::Refill => {
                role.replicas = self.rng.pick(&[2, 2, 3, 3, 4]);
                let here = self.rng.pick(&[2, 2, role.replicas]);
                let mut place = vec![self.drained[0].clone(); here];
                place.extend(self.round_robin_nodes(role.replicas - here + 1).into_iter().skip(1));
                role.place = place;
                role.budgets = vec![self.rng.pick(&[
                    json!({"maxUnavailable": 1}),
                    json!({"minAvailable": role.replicas - 1}),
                    json!({"maxUnavailable": 1, "unhealthyPodEvictionPolicy": "AlwaysAllow"}),
                ])];
                self.scenarios.insert(REFILL);
                if self.rng.chance(35) {
                    // No replacement can be scheduled, so the second eviction waits forever.
                    pin_to_node(template, &self.drained[0].clone());
                    role.place = vec![self.drained[0].clone(); role.replicas];
                    self.scenarios.extend([UNFINISHED, MISSED_BY_DRY_RUN]);
                }
            }
            Scenario::Finalizer => {
                let drained = self.drained[0].clone();
                self.scenarios.insert(FINALIZER);
                self.scenarios.insert(MISSED_BY_DRY_RUN);
                match self.rng.below(10) {
                    0..5 => pin_to_node(template, &drained),
                    5..8 => {
                        template["metadata"]["annotations"]["test.gpustack-ha/never-ready"] =
                            json!("true")
                    }
                    _ => {
                        // Kueue restarts on another node if it fits, and the pods are only delayed.
                        self.scenarios.remove(FINALIZER);
                        self.scenarios.remove(MISSED_BY_DRY_RUN);
                    }
                }
                if self.scenarios.contains(FINALIZER) {
                    self.scenarios.insert(UNFINISHED);
                }
            }
            Scenario::Blocked => {
                role.replicas = self.rng.pick(&[1, 1, 2, 2, 3]);
                role.place = self.round_robin_nodes(role.replicas);
                self.scenarios.insert(UNFINISHED);
                let never = self.rng.pick(&[
                    json!({"minAvailable": role.replicas}),
                    json!({"minAvailable": role.replicas}),
                    json!({"minAvailable": role.replicas + 1}),
                    json!({"minAvailable": "100%"}),
                    json!({"maxUnavailable": 0}),
                    json!({"maxUnavailable": "0%"}),
                ]);
                role.budgets = match self.rng.below(10) {
                    0..7 => vec![never],
                    7 => {
                        template["metadata"]["annotations"]["test.gpustack-ha/never-ready"] =
                            json!("true");
                        vec![json!({"minAvailable": 1})]
                    }
                    _ => vec![json!({"maxUnavailable": 1}), json!({"maxUnavailable": "50%"})],
                };
            }
            Scenario::Free => {}
        }
        role
    }

    /// Builds a drain that kubectl refuses, or that a pod blocks without any PDB.
    fn add_non_pdb_blocker(&mut self) {
        self.scenarios.insert(UNFINISHED);
        let labels = json!({"app": "main", "team": self.rng.pick(&["red", "blue"])});
        let namespace = self.rng.pick(&super::NAMESPACES);
        let drained = self.drained[0].clone();
        match self.rng.below(9) {
            0..3 => {
                let mut pod = self.random_template(namespace, "main", &labels, 8000);
                pod["metadata"]["name"] = json!("main");
                pod["metadata"]["namespace"] = json!(namespace);
                pod["apiVersion"] = json!("v1");
                pod["kind"] = json!("Pod");
                self.place.insert(format!("Pod/{namespace}/main"), vec![drained]);
                self.objects.push(pod);
                self.flags.insert("--force", false);
            }
            3..5 => {
                self.add_daemon_set("everywhere", json!([{"operator": "Exists"}]));
                self.flags.insert("--ignore-daemonsets", false);
            }
            kind => {
                let mut template = self.random_template(namespace, "main", &labels, 8000);
                if kind < 8 {
                    template["spec"]["volumes"] = json!([{"name": "scratch", "emptyDir": {}}]);
                    self.flags.insert("--delete-emptydir-data", false);
                } else {
                    template["metadata"]["finalizers"] = json!(["example.com/keep"]);
                }
                let role = ScenarioRole { replicas: 1, place: vec![drained], budgets: Vec::new() };
                self.add_workload_for_role(
                    "Deployment",
                    namespace,
                    "main",
                    &labels,
                    template,
                    role,
                );
            }
        }
    }
}
