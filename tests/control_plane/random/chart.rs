//! Generates an installation of the GPUStack chart, with random replicas, topology spread, PDBs and
//! update strategies.

use std::path::Path;
use std::sync::OnceLock;

use serde_json::{Value, json};

use super::Generator;
use super::scenarios::{self, Scenario, ScenarioRole};

/// The label for states that contain an installation of the chart.
pub const CHART: &str = "the chart";

const NAMESPACE: &str = "gpustack-system";

/// Returns the objects of a default installation, from the fixtures `common.yaml` and
/// `default.yaml`.
fn default_install_objects() -> &'static [Value] {
    static OBJECTS: OnceLock<Vec<Value>> = OnceLock::new();
    OBJECTS.get_or_init(|| {
        let folder =
            Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane/fixtures/gpustack");
        let read = |name: &str| {
            let text = std::fs::read_to_string(folder.join(name)).expect("a fixture");
            serde_saphyr::from_multiple::<Value>(&text).expect("YAML")
        };
        ["common.yaml", "default.yaml"].into_iter().flat_map(read).collect()
    })
}

/// For each component: its Deployment, the name of its PDB in the chart, and the replica counts to
/// pick from.
const COMPONENTS: [(&str, &str, &[usize]); 6] = [
    ("gpustack-operator-worker", "gpustack-operator-worker", &[1, 2, 2, 3, 3]),
    ("kueue-controller-manager", "kueue-manager-pdb", &[1, 1, 2, 2, 3]),
    ("node-feature-discovery-master", "node-feature-discovery-master", &[1, 1, 2, 3]),
    ("node-feature-discovery-gc", "node-feature-discovery-gc", &[1]),
    ("csi-nfs-controller", "", &[1, 1, 1, 2]),
    ("csi-s3-controller", "", &[1, 2]),
];

impl Generator {
    pub(super) fn add_install(&mut self, scenario: Scenario) {
        self.scenarios.insert(CHART);
        self.kueue = true;
        let target = match scenario {
            Scenario::Port => "csi-nfs-controller",
            Scenario::Finalizer => "kueue-controller-manager",
            Scenario::Free => "",
            _ => self.rng.pick(&[
                COMPONENTS[0].0,
                COMPONENTS[0].0,
                COMPONENTS[1].0,
                COMPONENTS[1].0,
                COMPONENTS[2].0,
            ]),
        };
        self.probes.extend([
            json!({"webhook": {"name": "kueue-validating-webhook-configuration", "namespace": "other"}}),
            json!({"webhook": {"name": "gpustack-worker-validation", "namespace": NAMESPACE, "labels": {"kueue.x-k8s.io/queue-name": "queue"}}}),
            json!({"apiservice": "v1.worker.gpustack.ai"}),
            json!({"apiservice": "v1beta2.visibility.kueue.x-k8s.io"}),
        ]);
        // A component that is disabled in the values has no Deployment and no Leases.
        let off: Vec<&str> =
            ["node-feature-discovery-gc", "csi-nfs-controller", "csi-s3-controller"]
                .into_iter()
                .filter(|name| *name != target && self.rng.chance(20))
                .collect();
        for object in default_install_objects() {
            let name = object["metadata"]["name"].as_str().unwrap_or_default();
            let holder = object["metadata"]["annotations"]["test.gpustack-ha/holder"]
                .as_str()
                .unwrap_or_default();
            if off.iter().any(|off| *off == name || holder.ends_with(off)) {
                continue;
            }
            if let Some(account) = object.pointer("/spec/template/spec/serviceAccountName") {
                self.objects
                    .push(json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": account, "namespace": NAMESPACE}}));
            }
            match COMPONENTS
                .iter()
                .find(|(component, ..)| object["kind"] == "Deployment" && *component == name)
            {
                Some((_, budget, replicas)) => {
                    let scenario = if name == target { scenario } else { Scenario::Free };
                    self.add_component(object.clone(), budget, replicas, scenario);
                }
                None => self.objects.push(object.clone()),
            }
        }
    }

    fn add_component(
        &mut self,
        mut deployment: Value,
        budget: &str,
        replicas: &[usize],
        scenario: Scenario,
    ) {
        let name = deployment["metadata"]["name"].as_str().unwrap_or_default().to_owned();
        let labels = deployment["spec"]["selector"]["matchLabels"].clone();
        let mut template = deployment["spec"]["template"].take();
        let role = if scenario == Scenario::Free {
            self.random_configuration(&name, budget, replicas, &labels, &mut template)
        } else {
            self.pick_role(scenario, &labels, &mut template)
        };
        if name == "csi-nfs-controller"
            && role.replicas > 1
            && self.drained.iter().any(|node| role.place.contains(node))
        {
            self.scenarios.extend([scenarios::PORT, scenarios::MISSED_BY_DRY_RUN]);
        }
        if self.rng.chance(25) {
            deployment["spec"]["strategy"] = self.rng.pick(&[
                json!({"type": "Recreate"}),
                json!({"type": "RollingUpdate"}),
                json!({"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}),
            ]);
        }
        // The chart enables leader election for this component if it has several replicas.
        if name == "node-feature-discovery-master" && role.replicas > 1 {
            template["spec"]["containers"][0]["args"] =
                json!(["-enable-leader-election", "-port=8080"]);
            self.objects.push(json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
                "metadata": {"name": "nfd-master.nfd.kubernetes.io", "namespace": NAMESPACE,
                    "annotations": {"test.gpustack-ha/holder": format!("Deployment/{NAMESPACE}/{name}")}},
                "spec": {"holderIdentity": "{node}_5e0c0f3e-8a49-4b0e-9f0a-0d6a3c1f7b52", "leaseDurationSeconds": 15, "leaseTransitions": 1}}));
        }
        deployment["spec"]["template"] = template;
        deployment["spec"]["replicas"] = json!(role.replicas);
        self.objects.push(deployment);
        self.place.insert(format!("Deployment/{NAMESPACE}/{name}"), role.place);
        let budget = if budget.is_empty() { &name } else { budget };
        self.add_budgets(NAMESPACE, budget, &labels, role.budgets);
    }

    /// Picks a random configuration for a component that is not part of the scenario.
    fn random_configuration(
        &mut self,
        name: &str,
        budget: &str,
        replicas: &[usize],
        labels: &Value,
        template: &mut Value,
    ) -> ScenarioRole {
        let replicas = self.rng.pick(replicas);
        let mut place: Vec<String> =
            (0..replicas).map(|index| self.names[index % self.names.len()].clone()).collect();
        if self.rng.chance(35) {
            place = (0..replicas).map(|_| self.pick_node()).collect();
        }
        // Leave the other pods to the scheduler, but place one, because a Lease needs a holder.
        if self.rng.chance(20) {
            place.truncate(1);
        }
        // The chart has no value for the topology spread of this component.
        if !name.starts_with("csi-s3") && self.rng.chance(45) {
            let key = self.rng.pick(&[
                "kubernetes.io/hostname",
                "kubernetes.io/hostname",
                "topology.kubernetes.io/zone",
            ]);
            template["spec"]["topologySpreadConstraints"] =
                json!([self.random_spread(name, labels, key)]);
        }
        if self.rng.chance(4) {
            template["metadata"]["annotations"]["test.gpustack-ha/never-ready"] = json!("true");
        }
        if self.rng.chance(12) {
            // Older charts set this toleration.
            template["spec"]["tolerations"] = json!([{"operator": "Exists"}]);
        }
        let likely = if replicas > 1 { 35 } else { 8 };
        let budgets = if !budget.is_empty() && self.rng.chance(likely) {
            vec![self.rng.pick(&[
                json!({"minAvailable": 1}),
                json!({"minAvailable": 1}),
                json!({"minAvailable": 2}),
                json!({"minAvailable": 1, "unhealthyPodEvictionPolicy": "AlwaysAllow"}),
                json!({"maxUnavailable": 1}),
                json!({"minAvailable": "50%"}),
            ])]
        } else {
            Vec::new()
        };
        ScenarioRole { replicas, place, budgets }
    }
}
