//! Detects nodes on which the pod's image may be unusable.
//!
//! Images are often built for one OS and architecture, and the kubelet cannot pull or start them on
//! another (`pkg/kubelet/images/image_manager.go`, EnsureImageExists). The scheduler checks
//! neither.

use super::StartupObstacle;
use super::kubelet_admission::{OS_LABEL, declared_os_names, nodes_with_other_value};
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Node, Pod, PodSpec};
use crate::kubernetes::scheduling::{IncomingPod, NodeSet, Placement, suitable_nodes};

/// Architecture label that the kubelet sets on its node.
const ARCH_LABEL: &str = "kubernetes.io/arch";

/// Returns the nodes whose OS or architecture differs from the old pod's node, and those that lack
/// an image that cannot be pulled.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    ran_on: &Node,
) -> Vec<StartupObstacle> {
    // If the pod declares its OS, kubelet admission decides instead.
    let system = declared_os_names(incoming)
        .next()
        .is_none()
        .then(|| other_platform(placement, incoming, ran_on, OS_LABEL, "operating system"));
    let architecture = other_platform(placement, incoming, ran_on, ARCH_LABEL, "architecture");
    let platforms = system.flatten().into_iter().chain(architecture);
    platforms.chain(missing_local_image(placement, incoming, ran_on)).collect()
}

/// Returns the nodes whose value of the platform `label` differs from that of `ran_on`, unless a
/// pod proves that it works. `kind` names the label in the message.
fn other_platform(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    ran_on: &Node,
    label: &str,
    kind: &str,
) -> Option<StartupObstacle> {
    let own = ran_on.metadata.labels.get(label)?;
    let obstacle = StartupObstacle {
        nodes: without_proven_platforms(
            placement,
            incoming,
            label,
            nodes_with_other_value(placement, label, own),
        ),
        certain: false,
        // Most images are multi-architecture, but few support several operating systems.
        only_as_last_resort: label == ARCH_LABEL,
        why: format!("its image runs on {own} now, and may not support another {kind}"),
    };
    (!obstacle.nodes.is_empty()).then_some(obstacle)
}

/// Returns the nodes that lack, or may lack, an image with `imagePullPolicy: Never`. A node may
/// lack it if it runs no replica and its image list is incomplete.
fn missing_local_image(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    ran_on: &Node,
) -> Vec<StartupObstacle> {
    let spec = incoming.spec;
    let mut containers = spec.init_containers.iter().chain(&spec.containers);
    let Some(container) = containers.find(|container| container.image_pull_policy.never) else {
        return Vec::new();
    };
    let mut nodes = NodeSet::first_n(placement.node_count());
    let with_replica = placement.snapshot().pods.loaded_in_namespace(incoming.namespace);
    let with_replica = with_replica.iter().filter(|pod| is_replica(incoming, pod));
    for name in with_replica.filter_map(Pod::node).chain([ran_on.metadata.name.as_str()]) {
        placement.node_id(name).into_iter().for_each(|node| nodes.remove(node));
    }
    let image = normalize_image_name(&container.image);
    // If the old pod's node does not list the image either, the lists prove nothing.
    let listed = has_image(ran_on, &image) == Some(true);
    let image_on =
        |node: &NodeId| has_image(placement.node(*node).node(), &image).filter(|_| listed);
    let missing: NodeSet = nodes.iter().filter(|node| image_on(node) == Some(false)).collect();
    let maybe_missing: NodeSet = nodes.iter().filter(|node| image_on(node).is_none()).collect();
    let (name, on) = (&container.name, &ran_on.metadata.name);
    let obstacles = [
        never_pulled(name, missing, true, "the node does not have"),
        never_pulled(name, maybe_missing, false, &format!("may be on {on} alone")),
    ];
    obstacles.into_iter().filter(|obstacle| !obstacle.nodes.is_empty()).collect()
}

/// Builds the obstacle for the container `name`, whose image is never pulled.
fn never_pulled(name: &str, nodes: NodeSet, certain: bool, why: &str) -> StartupObstacle {
    let never = format!("container {name} never pulls its image (imagePullPolicy: Never)");
    StartupObstacle {
        nodes,
        certain,
        only_as_last_resort: false,
        why: format!("{never}, which {why}"),
    }
}

/// Default limit on the images that a kubelet reports (`nodeStatusMaxImages`).
const MAX_REPORTED_IMAGES: usize = 50;

/// Returns whether a node has an image, or `None` if it is not listed and the list is incomplete.
fn has_image(node: &Node, image: &str) -> Option<bool> {
    let listed = &node.status.images;
    let found = listed
        .iter()
        .flat_map(|image| image.names.iter())
        .any(|name| normalize_image_name(name) == image);
    (found || !listed.is_empty() && listed.len() < MAX_REPORTED_IMAGES).then_some(found)
}

/// Expands an image reference as runtimes list it: `nginx` is `docker.io/library/nginx:latest`.
fn normalize_image_name(image: &str) -> String {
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

/// Returns whether the pod is Ready and has all of the new pod's labels.
fn is_replica(incoming: &IncomingPod<'_>, pod: &Pod) -> bool {
    let mut labels = incoming.labels.iter();
    pod.is_ready() && labels.all(|(key, value)| pod.metadata.labels.get(key) == Some(value))
}

/// Removes from `nodes` those whose value of `label` is known to work, because a replica is Ready on
/// such a node, or each image runs in a Ready pod on one.
fn without_proven_platforms(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    label: &str,
    nodes: NodeSet,
) -> NodeSet {
    if nodes.is_empty() {
        return nodes;
    }
    let pods = placement.snapshot().pods.loaded_in_namespace(incoming.namespace).iter();
    let replicas = pods.filter(|pod| !incoming.labels.is_empty() && is_replica(incoming, pod));
    let with_replica: NodeSet = replicas.filter_map(|pod| placement.node_id(pod.node()?)).collect();

    let mut remaining = nodes;
    for platform in placement.domains(label).values() {
        let has_replica = !platform.split(&with_replica).1.is_empty();
        if has_replica || first_unproven_image(placement, incoming.spec, platform).is_none() {
            remaining = remaining.split(platform).0;
        }
    }
    remaining
}

/// Returns an image of a pod that no Ready pod runs on any of the nodes.
fn first_unproven_image<'s>(
    placement: &Placement<'_>,
    spec: &'s PodSpec,
    nodes: &NodeSet,
) -> Option<&'s str> {
    let running = placement.nodes_by_image();
    let mut images = spec.all_containers().map(|container| container.image.as_str());
    images.find(|image| running.get(*image).is_none_or(|own| own.split(nodes).1.is_empty()))
}

/// An image that may be scheduled on an architecture on which it does not run yet.
pub(crate) struct UnprovenImage {
    pub image: String,
    pub node: String,
    pub architecture: String,
}

/// Finds such an image among those of a pod, if its nodes have several architectures.
pub(crate) fn unproven_architecture(
    placement: &Placement<'_>,
    spec: &PodSpec,
) -> Option<UnprovenImage> {
    let (snapshot, domains) = (placement.snapshot(), placement.domains(ARCH_LABEL));
    if domains.len() < 2 {
        return None;
    }
    suitable_nodes(snapshot, spec).find_map(|node| {
        let architecture = node.metadata.labels.get_str(ARCH_LABEL)?;
        let image = first_unproven_image(placement, spec, domains.get(architecture)?)?;
        Some(UnprovenImage {
            image: image.to_owned(),
            node: node.metadata.name.clone(),
            architecture: architecture.to_owned(),
        })
    })
}
