//! What of a cluster decides over the values: how many nodes take replicas, and what its install is
//! called.

use std::collections::BTreeSet;

use crate::cluster::objects;
use crate::cluster::objects::{Node, PodSpec, Taint};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::gpustack::components::{ComponentId, NAME};
use crate::gpustack::install::Install;
use crate::gpustack::setting::{Home, Setting};
use crate::gpustack::values::tolerations_value;
use crate::kubernetes::scheduling::{self, Decision, NodeChoice};

/// More nodes than this change nothing.
pub const ENOUGH: usize = 3;

/// Where the chart is installed, or will be.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Site {
    /// How many nodes take replicas.
    pub nodes: usize,
    /// How many zones these are in.
    pub zones: usize,
    /// Those of them that are cordoned, and come back.
    pub cordoned: Vec<String>,
    /// A taint that some of them have, and that the chart tolerates only if told so.
    pub dedicated: Option<Taint>,
    /// Minor version of the API server.
    pub minor: Option<u32>,
    /// Where the values are set, and for which version of the chart.
    pub home: Home,
    /// Whether the installed chart was seen to spread the NFS controller.
    pub spreads_nfs: bool,
    /// Names that the install gave to components.
    pub names: Vec<Setting>,
}

/// Where a component's name shows in its pods' labels, with the key that changes it and the chart's
/// own name.
const NAMES: [(ComponentId, &str, &str, &str); 3] = [
    (ComponentId::Kueue, NAME, "kueue.nameOverride", "kueue"),
    (ComponentId::NfsController, "app", "csi-driver-nfs.controller.name", "csi-nfs-controller"),
    (ComponentId::S3Controller, "app", "csi-driver-s3.controller.name", "csi-s3-controller"),
];

impl Site {
    /// So many nodes, of which nothing else is known.
    pub fn of_size(nodes: usize) -> Self {
        Self { nodes, ..Self::default() }
    }

    /// A cluster, with the install that it has.
    ///
    /// # Errors
    /// The nodes were not read.
    pub fn of(snapshot: &Snapshot, install: Option<&Install<'_>>) -> Result<Self, NotRead> {
        let ready: Vec<&Node> =
            snapshot.nodes.all()?.iter().filter(|node| node.ready() && linux(node)).collect();
        let (dedicated, nodes) = hosts(snapshot, &ready);
        let zones: BTreeSet<&str> = nodes
            .iter()
            .filter_map(|node| node.metadata.labels.text("topology.kubernetes.io/zone"))
            .collect();
        let cordoned = nodes.iter().filter(|node| node.spec.unschedulable);
        Ok(Self {
            nodes: nodes.len(),
            zones: zones.len(),
            cordoned: cordoned.map(|node| node.metadata.name.to_string()).collect(),
            dedicated,
            minor: snapshot.server_version.as_ref().and_then(|version| version.minor()),
            home: install.and_then(Install::home).unwrap_or_default(),
            spreads_nfs: install
                .and_then(|install| install.component(ComponentId::NfsController))
                .is_some_and(|nfs| !nfs.spec.template.spec.topology_spread_constraints.is_empty()),
            names: install.map(names).unwrap_or_default(),
        })
    }

    /// Whether the installed chart reads a key; one to come does.
    pub fn reads(&self, path: &str) -> bool {
        self.home.since(path).is_none()
    }
}

/// The nodes that take replicas, with the taint that has to be tolerated for it where too few do
/// without.
fn hosts<'a>(snapshot: &Snapshot, ready: &[&'a Node]) -> (Option<Taint>, Vec<&'a Node>) {
    let plain = tolerating(snapshot, ready, None);
    if plain.len() >= ENOUGH {
        return (None, plain);
    }
    let hard = |taint: &&Taint| {
        taint.effect != "PreferNoSchedule" && !taint.key.starts_with("node.kubernetes.io/")
    };
    let taints: BTreeSet<&Taint> =
        ready.iter().flat_map(|node| node.spec.taints.iter()).filter(hard).collect();
    let more = taints.into_iter().filter_map(|taint| {
        let nodes = tolerating(snapshot, ready, Some(taint));
        (nodes.len() > plain.len()).then_some((taint, nodes))
    });
    // Nodes with accelerators are there for something else.
    let spared = |taint: &Taint| {
        !ready.iter().any(|node| accelerated(node) && node.spec.taints.contains(taint))
    };
    match more.max_by_key(|(taint, nodes)| (spared(taint), nodes.len())) {
        Some((taint, nodes)) => (Some(taint.clone()), nodes),
        None => (None, plain),
    }
}

fn tolerating<'a>(
    snapshot: &Snapshot,
    nodes: &[&'a Node],
    dedicated: Option<&Taint>,
) -> Vec<&'a Node> {
    let tolerations = objects::from_json(&tolerations_value(dedicated));
    let spec = PodSpec { tolerations: tolerations.unwrap_or_default(), ..PodSpec::default() };
    let choice = NodeChoice::of(&spec);
    let suits = |node: &&&Node| scheduling::suits(snapshot, node, &choice) == Decision::Fits;
    nodes.iter().filter(suits).copied().collect()
}

fn linux(node: &Node) -> bool {
    node.metadata.labels.text("kubernetes.io/os").is_none_or(|system| system == "linux")
}

/// Whether a node offers more than every node does; those resources have a vendor's name.
fn accelerated(node: &Node) -> bool {
    node.status.allocatable.keys().any(|resource| resource.contains('/'))
}

fn names(install: &Install<'_>) -> Vec<Setting> {
    let given = NAMES.iter().filter_map(|(id, label, key, usual)| {
        let pods = &install.component(*id)?.spec.template.metadata.labels;
        let name = pods.text(label).filter(|name| name != usual)?;
        Some(Setting::new(key, name))
    });
    given.collect()
}
