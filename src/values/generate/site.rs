//! The cluster facts that generated values depend on, such as the number of eligible nodes and the
//! installation's name overrides.

use std::collections::BTreeSet;

use crate::cluster::objects;
use crate::cluster::objects::{Node, PodSpec, Taint};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::helm_values::HelmSetting;
use crate::gpustack::components::{ComponentId, NAME_LABEL};
use crate::gpustack::install::Install;
use crate::gpustack::serving::{self, ServingComponent};
use crate::gpustack::setting::ValuesLocation;
use crate::gpustack::values::tolerations_value;
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};

/// The node count above which the generated values no longer change.
pub const MAX_USEFUL_NODES: usize = 3;

/// The cluster in which the chart is, or will be, installed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TargetCluster {
    /// The number of nodes that can run replicas.
    pub nodes: usize,
    /// The number of zones that those nodes are in.
    pub zones: usize,
    /// The eligible nodes that are cordoned. They count, because they are expected to return.
    pub cordoned: Vec<String>,
    /// A taint on some eligible nodes that needs an explicit toleration.
    pub dedicated_taint: Option<Taint>,
    /// The API server's minor version.
    pub minor: Option<u32>,
    /// The key prefix of the operator's values, and the chart version.
    pub location: ValuesLocation,
    /// Whether the installed NFS controller has topology spread constraints.
    pub spreads_nfs: bool,
    /// The installation's overrides of component names.
    pub name_overrides: Vec<HelmSetting>,
    /// The replica keys of the Higress workloads that GPUStack's own chart has installed.
    pub serving_keys: Vec<&'static str>,
}

/// For each component with a configurable name: the pod label that holds the name, the values key
/// that overrides it, and the default.
const NAME_OVERRIDES: [(ComponentId, &str, &str, &str); 3] = [
    (ComponentId::Kueue, NAME_LABEL, "kueue.nameOverride", "kueue"),
    (ComponentId::NfsController, "app", "csi-driver-nfs.controller.name", "csi-nfs-controller"),
    (ComponentId::S3Controller, "app", "csi-driver-s3.controller.name", "csi-s3-controller"),
];

impl TargetCluster {
    /// Describes a cluster of which only the node count is known.
    pub fn with_nodes(nodes: usize) -> Self {
        Self { nodes, ..Self::default() }
    }

    /// Describes a cluster from its snapshot and its installation, if any.
    ///
    /// # Errors
    /// Fails if the nodes were not read.
    pub fn from_snapshot(
        snapshot: &Snapshot,
        install: Option<&Install<'_>>,
    ) -> Result<Self, NotRead> {
        let ready: Vec<&Node> =
            snapshot.nodes.all()?.iter().filter(|node| node.is_ready() && is_linux(node)).collect();
        let (dedicated, nodes) = eligible_nodes(snapshot, &ready);
        let zones: BTreeSet<&str> = nodes
            .iter()
            .filter_map(|node| node.metadata.labels.get_str("topology.kubernetes.io/zone"))
            .collect();
        let cordoned = nodes.iter().filter(|node| node.spec.unschedulable);
        // The gateway is left out: it has two replicas by default, and load decides about more.
        let serving = serving::installed_deployments(snapshot);
        let serving = [ServingComponent::Controller, ServingComponent::PluginServer]
            .into_iter()
            .filter(|part| serving.contains(part));
        Ok(Self {
            nodes: nodes.len(),
            zones: zones.len(),
            cordoned: cordoned.map(|node| node.metadata.name.to_string()).collect(),
            dedicated_taint: dedicated,
            minor: snapshot.server_version.as_ref().and_then(|version| version.minor()),
            location: install.and_then(Install::values_location).unwrap_or_default(),
            serving_keys: serving.filter_map(ServingComponent::replicas_key).collect(),
            spreads_nfs: install
                .and_then(|install| install.component(ComponentId::NfsController))
                .is_some_and(|nfs| !nfs.spec.template.spec.topology_spread_constraints.is_empty()),
            name_overrides: install.map(name_overrides).unwrap_or_default(),
        })
    }

    /// Returns whether the installed chart supports a key. A future installation is assumed to.
    pub(crate) fn supports_key(&self, path: &str) -> bool {
        self.location.required_version(path).is_none()
    }
}

/// Returns the nodes that can run replicas. If there are too few, also picks one taint to tolerate
/// in order to get more.
fn eligible_nodes<'a>(snapshot: &Snapshot, ready: &[&'a Node]) -> (Option<Taint>, Vec<&'a Node>) {
    let plain = schedulable_nodes(snapshot, ready, None);
    if plain.len() >= MAX_USEFUL_NODES {
        return (None, plain);
    }
    let hard = |taint: &&Taint| {
        taint.effect != "PreferNoSchedule" && !taint.key.starts_with("node.kubernetes.io/")
    };
    let taints: BTreeSet<&Taint> =
        ready.iter().flat_map(|node| node.spec.taints.iter()).filter(hard).collect();
    let more = taints.into_iter().filter_map(|taint| {
        let nodes = schedulable_nodes(snapshot, ready, Some(taint));
        (nodes.len() > plain.len()).then_some((taint, nodes))
    });
    // Prefer taints that do not guard accelerator nodes, which are meant for other workloads.
    let spared = |taint: &Taint| {
        !ready.iter().any(|node| has_extended_resource(node) && node.spec.taints.contains(taint))
    };
    match more.max_by_key(|(taint, nodes)| (spared(taint), nodes.len())) {
        Some((taint, nodes)) => (Some(taint.clone()), nodes),
        None => (None, plain),
    }
}

fn schedulable_nodes<'a>(
    snapshot: &Snapshot,
    nodes: &[&'a Node],
    dedicated: Option<&Taint>,
) -> Vec<&'a Node> {
    let tolerations = objects::from_json(&tolerations_value(dedicated));
    let spec = PodSpec { tolerations: tolerations.unwrap_or_default(), ..PodSpec::default() };
    let constraints = NodeConstraints::from_spec(&spec);
    let fits =
        |node: &&&Node| scheduling::could_ever_run(snapshot, node, &constraints) == Decision::Fits;
    nodes.iter().filter(fits).copied().collect()
}

fn is_linux(node: &Node) -> bool {
    node.metadata.labels.get_str("kubernetes.io/os").is_none_or(|system| system == "linux")
}

/// Returns whether the node has an extended resource, recognized by its vendor prefix.
fn has_extended_resource(node: &Node) -> bool {
    node.status.allocatable.keys().any(|resource| resource.contains('/'))
}

fn name_overrides(install: &Install<'_>) -> Vec<HelmSetting> {
    let given = NAME_OVERRIDES.iter().filter_map(|(id, label, key, default)| {
        let pods = &install.component(*id)?.spec.template.metadata.labels;
        let name = pods.get_str(label).filter(|name| name != default)?;
        Some(HelmSetting::new(*key, name))
    });
    given.collect()
}
