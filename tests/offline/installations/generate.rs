//! Generates a cluster, and the values with which GPUStack is installed there.

use fastrand::Rng;
use serde_json::{Value, json};

use super::chart::{self, KUEUE_NAMESPACE, KUEUE_RELEASE, NAMESPACE, RELEASE, Release, UMBRELLA};
use crate::short_form::{self, ShortForm};

/// The example of GPUStack's page on high availability.
const DOCUMENTED_VALUES: &str = include_str!("../../values/lint/clean-three-nodes.yaml");

const WEAK_VALUES: &str = include_str!("../../values/weak.yaml");

const HOSTNAME: &str = "kubernetes.io/hostname";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeKind {
    Plain,
    ControlPlane,
    Gpu,
    /// It has a taint for another team's workloads.
    Reserved,
    /// A drainer is removing it.
    Leaving,
    /// It has this many free millicores.
    Full(u32),
    Cordoned,
    Dead,
    /// It lacks the label that the components select.
    Unselected,
    /// It was deleted during the test.
    Removed,
}

impl NodeKind {
    /// Returns whether the chart's defaults can use the node, and it has room for all components.
    pub fn is_ordinary(self) -> bool {
        matches!(self, Self::Plain | Self::ControlPlane)
    }

    /// Returns whether it can keep a pod from starting or a drain from finishing, whatever the values.
    pub fn is_impaired(self) -> bool {
        matches!(self, Self::Full(_) | Self::Cordoned | Self::Dead)
    }

    pub fn taint(self) -> Option<(&'static str, &'static str)> {
        match self {
            Self::ControlPlane => Some(("node-role.kubernetes.io/control-plane", "")),
            Self::Gpu => Some(("nvidia.com/gpu", "present")),
            Self::Reserved => Some(("dedicated", "database")),
            Self::Leaving => Some(("karpenter.sh/disrupted", "")),
            Self::Dead => Some(("node.kubernetes.io/unreachable", "")),
            Self::Plain | Self::Full(_) | Self::Cordoned | Self::Unselected | Self::Removed => None,
        }
    }
}

#[derive(Clone, Debug)]
pub struct Installation {
    pub nodes: Vec<(String, NodeKind)>,
    zones: usize,
    /// The number of first nodes that are large, and share a zone.
    large_nodes: usize,
    /// Whether every second node is an arm64 one.
    pub has_two_architectures: bool,
    /// The millicores that a quota leaves free after the installation, if there is one.
    pub free_quota: Option<u32>,
    /// The minor version of Kubernetes.
    pub minor: u32,
    /// In the order of their installation.
    pub releases: Vec<Release>,
}

impl Installation {
    pub fn from_seed(seed: u64) -> Self {
        use NodeKind::*;
        let mut rng = Rng::with_seed(seed);
        let count = rng.choice([1, 2, 2, 2, 3, 3, 3, 3, 4, 4, 5, 6, 7, 8]).unwrap();
        let mut nodes = vec![("n1".to_owned(), rng.choice([Plain, Plain, ControlPlane]).unwrap())];
        for number in 2..=count {
            let free = rng.choice([60, 150, 260]).unwrap();
            let special = [ControlPlane, Gpu, Gpu, Reserved, Leaving, Full(free), Cordoned, Dead];
            let kind = if rng.bool() { Plain } else { rng.choice(special).unwrap() };
            nodes.push((format!("n{number}"), kind));
        }
        let (zones, minor) = (rng.usize(1..=3), rng.choice([26, 29, 34, 34, 34, 34]).unwrap());

        let values = match seed % 4 {
            0 => json!({}),
            1 => serde_yaml::from_str(DOCUMENTED_VALUES).unwrap(),
            2 => serde_yaml::from_str(WEAK_VALUES).unwrap(),
            _ => earlier_values(&nodes),
        };
        let mut releases = vec![Release { name: RELEASE, values }];
        if rng.usize(..4) == 0 {
            releases[0].add_values(&json!({"kueue": {"enabled": false}}));
            let values =
                json!({"controllerManager": {"tolerations": chart::default_tolerations()}});
            releases.insert(0, Release { name: KUEUE_RELEASE, values });
        }

        let mut installation = Self {
            nodes,
            zones,
            large_nodes: if rng.usize(..3) == 0 { rng.usize(2..=4) } else { 0 },
            has_two_architectures: rng.usize(..4) == 0,
            free_quota: rng.choice([0, 150, 400, 5000]).filter(|_| rng.usize(..4) == 0),
            minor,
            releases,
        };
        if installation.releases.len() == 1 && rng.usize(..3) == 0 {
            installation.use_umbrella_chart(rng.usize(..3) > 0);
        }
        if rng.usize(..5) == 0 {
            installation.select_some_nodes(&mut rng);
        }
        installation
    }

    fn use_umbrella_chart(&mut self, has_operator: bool) {
        let values = json!({"worker": {"enabled": has_operator}, RELEASE: self.releases[0].values});
        self.releases = vec![Release { name: UMBRELLA, values }];
    }

    fn select_some_nodes(&mut self, rng: &mut Rng) {
        for (_, kind) in self.nodes.iter_mut().skip(1) {
            if *kind == NodeKind::Plain && rng.bool() {
                *kind = NodeKind::Unselected;
            }
        }
        for release in &mut self.releases {
            release.add_values(&json!({"global": {"nodeSelector": {"pool": "infra"}}}));
        }
    }

    /// Returns the release for which `values generate` writes.
    pub fn main_release(&self) -> &Release {
        self.releases.last().expect("a release")
    }

    pub fn names(&self, is_meant: impl Fn(NodeKind) -> bool) -> Vec<String> {
        let meant = self.nodes.iter().filter(|(_, kind)| is_meant(*kind));
        meant.map(|(name, _)| name.clone()).collect()
    }

    pub fn has_impaired_node(&self) -> bool {
        !self.names(NodeKind::is_impaired).is_empty()
    }

    /// Returns the number of nodes that all components can use, once they tolerate the GPU taint.
    pub fn count_usable(&self) -> usize {
        // The values set no tolerations for the gateway.
        let has_gateway = self.main_release().name == UMBRELLA;
        self.names(|kind| kind.is_ordinary() || kind == NodeKind::Gpu && !has_gateway).len()
    }

    pub fn zone_of(&self, node: &str) -> Option<usize> {
        Some(self.zone(self.nodes.iter().position(|(name, _)| name == node)?))
    }

    fn zone(&self, index: usize) -> usize {
        if index < self.large_nodes { 0 } else { index % self.zones }
    }

    /// Returns the objects before the installation.
    pub fn empty_cluster(&self) -> Vec<Value> {
        let mut form =
            json!({"nodes": [], "namespaces": [NAMESPACE, KUEUE_NAMESPACE, "app"], "run": {}});
        let mut objects = Vec::new();
        for (index, (name, kind)) in self.nodes.iter().enumerate() {
            objects.push(self.node(name, index, *kind));
            if let NodeKind::Full(free) = kind {
                form["run"][format!("kube-system/ballast-{name}")] = json!({"on": [name], "kind": "DaemonSet",
                    "requests": {"cpu": format!("{}m", 16_000 - free)}, "spec": {"nodeSelector": {HOSTNAME: name}}});
            }
        }
        if self.has_two_architectures {
            // NFD's worker runs the image of its master on every node.
            let nodes: Vec<&String> = self.nodes.iter().map(|(name, _)| name).collect();
            form["run"]["kube-system/nfd-worker"] = json!({"on": nodes, "kind": "DaemonSet",
                "container": {"image": chart::image("node-feature-discovery-master")}, "spec": {"tolerations": [{"operator": "Exists"}]}});
        }
        for namespace in [NAMESPACE, KUEUE_NAMESPACE, "kube-system"] {
            objects.push(json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": namespace}}));
        }
        if self.main_release().has_operator() {
            objects.extend(chart::kueue_webhook(self.releases[0].namespace()));
        }
        serde_json::from_value::<ShortForm>(form).unwrap().objects_after(&objects)
    }

    pub fn node(&self, name: &str, index: usize, kind: NodeKind) -> Value {
        let mut node = short_form::node(name);
        let zone = format!("zone-{}", self.zone(index));
        let architecture =
            if self.has_two_architectures && index % 2 == 1 { "arm64" } else { "amd64" };
        let ready = if kind == NodeKind::Dead { "Unknown" } else { "True" };
        let fields = json!({"metadata": {"labels": {"kubernetes.io/os": "linux", "kubernetes.io/arch": architecture, "topology.kubernetes.io/zone": zone}},
            "status": {"nodeInfo": {"kubeletVersion": format!("v1.{}.0", self.minor)},
                "conditions": [{"type": "Ready", "status": ready, "lastHeartbeatTime": "2026-01-01T00:00:00Z"}]}});
        json_patch::merge(&mut node, &fields);

        if let Some((key, value)) = kind.taint() {
            node["spec"]["taints"] = json!([{"key": key, "value": value, "effect": "NoSchedule"}]);
        }
        if kind != NodeKind::Unselected {
            node["metadata"]["labels"]["pool"] = "infra".into();
        }
        if kind.is_ordinary() && index < self.large_nodes {
            json_patch::merge(
                &mut node["status"]["allocatable"],
                &json!({"cpu": "128", "memory": "512Gi"}),
            );
        }
        if kind == NodeKind::Gpu {
            node["status"]["allocatable"]["nvidia.com/gpu"] = "8".into();
        }
        node["spec"]["unschedulable"] = (kind == NodeKind::Cordoned).into();
        node
    }
}

/// Returns the values of the first release of this plugin. They lack `minDomains`, and tolerate a
/// drainer's taint to get a third node.
fn earlier_values(nodes: &[(String, NodeKind)]) -> Value {
    let mut count = nodes.iter().filter(|(_, kind)| kind.is_ordinary()).count();
    let mut tolerations = chart::default_tolerations();
    if count < 3 && nodes.iter().any(|(_, kind)| *kind == NodeKind::Leaving) {
        let toleration =
            json!({"key": "karpenter.sh/disrupted", "operator": "Exists", "effect": "NoSchedule"});
        tolerations.as_array_mut().unwrap().push(toleration);
        count += 1;
    }
    if count < 2 {
        return json!({});
    }

    let spread = |labels: Value| json!({"maxSkew": 1, "topologyKey": HOSTNAME, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": labels}});
    let replicas = count.min(3);
    let mut worker = json!({"replicas": replicas, "tolerations": tolerations,
        "podDisruptionBudget": {"enabled": true, "minAvailable": replicas - 1}});
    let mut kueue = worker.clone();
    worker["topologySpreadConstraints"] =
        json!([{"maxSkew": 1, "topologyKey": HOSTNAME, "whenUnsatisfiable": "DoNotSchedule"}]);
    kueue["topologySpreadConstraints"] = json!([spread(chart::kueue_labels())]);
    kueue["topologySpreadConstraints"][0]["matchLabelKeys"] = json!(["pod-template-hash"]);
    let nfs = json!({"replicas": 2, "tolerations": tolerations, "strategyType": if count > 2 { "RollingUpdate" } else { "Recreate" },
        "topologySpreadConstraints": [spread(json!({"app": "csi-nfs-controller"}))]});
    json!({"worker": worker, "kueue": {"controllerManager": kueue}, "csi-driver-nfs": {"controller": nfs}})
}
