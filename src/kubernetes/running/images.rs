//! An image is often for one operating system and one architecture, and the kubelet cannot pull or
//! start it elsewhere (`pkg/kubelet/images/image_manager.go`, EnsureImageExists). The scheduler
//! looks at neither.

use super::Obstacle;
use super::kubelet_admission::{OS, others, stated_systems};
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Node, Pod};
use crate::kubernetes::scheduling::{Incoming, NodeSet, Placement};

/// The label that every kubelet gives its node.
const ARCHITECTURE: &str = "kubernetes.io/arch";

/// Nodes of another kind than the one on which the pod runs that is replaced.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &Incoming<'_>,
    ran_on: &Node,
) -> Vec<Obstacle> {
    let obstacle = |label: &str, kind: &str| {
        let own = ran_on.metadata.labels.get(label)?;
        let obstacle = Obstacle {
            nodes: unproven(placement, incoming, label, others(placement, label, own)),
            certain: false,
            // Most images are for several architectures, and few for several systems.
            only_choice: label == ARCHITECTURE,
            why: format!("its image runs on {own} now, and may not support another {kind}"),
        };
        (!obstacle.nodes.is_empty()).then_some(obstacle)
    };
    // Where the system is stated the kubelet decides by that.
    let system =
        stated_systems(incoming).next().is_none().then(|| obstacle(OS, "operating system"));
    let kinds = system.flatten().into_iter().chain(obstacle(ARCHITECTURE, "architecture"));
    kinds.chain(never_pulled(placement, incoming, ran_on)).collect()
}

/// Nodes that lack an image that the kubelet may not pull, and those that may: of these no replica
/// runs on any, and they do not tell of all their images.
fn never_pulled(
    placement: &Placement<'_>,
    incoming: &Incoming<'_>,
    ran_on: &Node,
) -> Vec<Obstacle> {
    let spec = incoming.spec;
    let mut containers = spec.init_containers.iter().chain(&spec.containers);
    let Some(container) = containers.find(|container| container.image_pull_policy.never) else {
        return Vec::new();
    };
    let mut nodes = NodeSet::first_of(placement.size());
    let with_replica = placement.snapshot().pods.seen_in(incoming.namespace);
    let with_replica = with_replica.iter().filter(|pod| is_replica(incoming, pod));
    for name in with_replica.filter_map(Pod::node).chain([ran_on.metadata.name.as_str()]) {
        placement.index(name).into_iter().for_each(|node| nodes.remove(node));
    }
    let image = full_name(&container.image);
    // Where it runs without being listed, the lists tell nothing.
    let listed = has_image(ran_on, &image) == Some(true);
    let tells = |node: &NodeId| has_image(placement.node(*node).node(), &image).filter(|_| listed);
    let lacking: NodeSet = nodes.iter().filter(|node| tells(node) == Some(false)).collect();
    let perhaps: NodeSet = nodes.iter().filter(|node| tells(node).is_none()).collect();
    let (name, on) = (&container.name, &ran_on.metadata.name);
    let never = format!("container {name} never pulls its image (imagePullPolicy: Never)");
    let obstacle = |nodes, certain, why: &str| Obstacle {
        nodes,
        certain,
        only_choice: false,
        why: format!("{never}, which {why}"),
    };
    let obstacles = [
        obstacle(lacking, true, "the node does not have"),
        obstacle(perhaps, false, &format!("may be on {on} alone")),
    ];
    obstacles.into_iter().filter(|obstacle| !obstacle.nodes.is_empty()).collect()
}

/// Of more images a kubelet does not tell, unless it is told to (`nodeStatusMaxImages`).
const MOST_LISTED: usize = 50;

/// Whether a node has an image; `None` where it does not list all that it has.
fn has_image(node: &Node, image: &str) -> Option<bool> {
    let listed = &node.status.images;
    let found =
        listed.iter().flat_map(|image| image.names.iter()).any(|name| full_name(name) == image);
    (found || !listed.is_empty() && listed.len() < MOST_LISTED).then_some(found)
}

/// `nginx` as container runtimes list it: `docker.io/library/nginx:latest`.
fn full_name(image: &str) -> String {
    let registry = image.split_once('/').map(|(first, _)| first);
    let registry = registry.filter(|first| first.contains(['.', ':']) || *first == "localhost");
    let name = match (registry, image.contains('/')) {
        (Some(_), _) => image.to_owned(),
        (None, true) => format!("docker.io/{image}"),
        (None, false) => format!("docker.io/library/{image}"),
    };
    let tagged = name.rsplit('/').next().is_some_and(|last| last.contains([':', '@']));
    if tagged { name } else { format!("{name}:latest") }
}

/// Whether a pod is a Ready one of the same labels.
fn is_replica(incoming: &Incoming<'_>, pod: &Pod) -> bool {
    let mut labels = incoming.labels.iter();
    pod.ready() && labels.all(|(key, value)| pod.metadata.labels.get(key) == Some(value))
}

/// Those of the nodes that are of a kind on which no other replica is Ready.
fn unproven(
    placement: &Placement<'_>,
    incoming: &Incoming<'_>,
    label: &str,
    nodes: NodeSet,
) -> NodeSet {
    if nodes.is_empty() || incoming.labels.is_empty() {
        return nodes;
    }
    let domains = placement.domains(label);
    let mut left = nodes;
    for pod in placement
        .snapshot()
        .pods
        .seen_in(incoming.namespace)
        .iter()
        .filter(|pod| is_replica(incoming, pod))
    {
        let node =
            pod.node().and_then(|node| placement.index(node)).filter(|node| left.contains(*node));
        let proven = node.and_then(|node| domains.values().find(|nodes| nodes.contains(node)));
        if let Some(proven) = proven {
            left = left.split(proven).0;
        }
    }
    left
}
