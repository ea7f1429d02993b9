//! Detects drainers from node metadata and from the controllers running in the cluster.

use jiff::Timestamp;

use crate::cluster::objects::{Node, Taint};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::taints::{self, LEAVING_TAINT};

use super::entry::{Drainer, Exclusion};
use super::table::DRAINERS;

/// A condition that associates a node with a drainer.
#[derive(Clone, Copy, Debug)]
pub enum NodeMark {
    /// The node has a label whose key starts with this prefix.
    Label(&'static str),
    /// A label has one of these values.
    LabelIs(&'static str, &'static [&'static str]),
    /// The node has this annotation.
    Annotation(&'static str),
    /// The first annotation requests a drain that the second does not yet report as done.
    PendingRequest(&'static str, &'static str),
    /// The node has a taint with this key.
    Taint(&'static str),
    /// The OS image starts with this prefix, and its minor version is in this inclusive range.
    OsImage(&'static str, u32, u32),
    /// The cluster has a Deployment or DaemonSet whose name contains this string.
    ControllerInstalled(&'static str),
    /// All of these marks match.
    All(&'static [NodeMark]),
}

/// The drainer that took a node out of service, and the time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeHold {
    /// The drainer's catalog name, if known.
    pub drainer_name: Option<&'static str>,
    /// The drainer's title, or else the field manager that cordoned the node.
    pub holder: Option<String>,
    /// When the node was taken out of service.
    pub since: Option<Timestamp>,
    /// The evidence, such as `cordoned`.
    pub evidence: Vec<String>,
}

impl NodeHold {
    /// Returns whether a known drainer other than kubectl holds the node.
    pub(crate) fn is_by_controller(&self) -> bool {
        self.drainer_name.is_some_and(|name| name != "kubectl")
    }
}

impl NodeMark {
    fn matches_node(&self, node: &Node, snapshot: &Snapshot) -> bool {
        let meta = &node.metadata;
        match self {
            Self::Label(prefix) => meta.labels.iter().any(|(key, _)| key.starts_with(prefix)),
            Self::LabelIs(key, values) => {
                meta.labels.get(*key).is_some_and(|value| values.contains(&value.as_str()))
            }
            Self::Annotation(key) => meta.annotations.contains_key(key),
            Self::PendingRequest(requested, done) => {
                let requested = meta
                    .annotations
                    .get_str(requested)
                    .filter(|requested| requested.starts_with("drain-"));
                requested.is_some_and(|requested| meta.annotations.get_str(done) != Some(requested))
            }
            Self::Taint(key) => node.spec.taints.iter().any(|taint| taint.key == *key),
            Self::OsImage(prefix, min, max) => {
                let version = node.status.node_info.os_image.strip_prefix(prefix);
                let minor = version.and_then(|version| version.split('.').nth(1)?.parse().ok());
                minor.is_some_and(|minor: u32| (*min..=*max).contains(&minor))
            }
            Self::ControllerInstalled(name) => {
                let deployments = snapshot.deployments.loaded().iter();
                let mut deployments = deployments.map(|deployment| &deployment.metadata.name);
                let mut sets = snapshot.daemon_sets.loaded().iter().map(|set| &set.metadata.name);
                deployments.any(|other| other.contains(name))
                    || sets.any(|other| other.contains(name))
            }
            Self::All(marks) => marks.iter().all(|mark| mark.matches_node(node, snapshot)),
        }
    }
}

impl Drainer {
    /// Returns the drainer's exclusion if the node carries it.
    pub(crate) fn exclusion_of(&self, snapshot: &Snapshot, node: &str) -> Option<Exclusion> {
        let (exclusion, meta) = (self.exclusion?, &snapshot.nodes.find("", node)?.metadata);
        let value = if exclusion.is_label {
            meta.labels.get_str(exclusion.key)
        } else {
            meta.annotations.get_str(exclusion.key)
        };
        (value == Some("true")).then_some(exclusion)
    }

    /// Returns the nodes that do not carry the drainer's exclusion.
    pub(crate) fn eligible_nodes(&self, snapshot: &Snapshot, nodes: &[String]) -> Vec<String> {
        nodes.iter().filter(|node| self.exclusion_of(snapshot, node).is_none()).cloned().collect()
    }
}

/// Returns the node's default drainers: its provisioner first, then other in-cluster controllers.
pub fn default_drainers(snapshot: &Snapshot, node: &Node) -> Vec<&'static Drainer> {
    let owns = |drainer: &&Drainer| {
        drainer.ownership_marks.iter().any(|mark| mark.matches_node(node, snapshot))
    };
    DRAINERS.iter().filter(owns).collect()
}

/// The timestamped taint that the node lifecycle controller sets on a cordoned node
/// (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`, doNoScheduleTaintingPass).
const CORDON_TAINT: &str = "node.kubernetes.io/unschedulable";

/// Returns who cordoned, tainted or is deleting the node, or `None` if it is in service.
pub fn current_hold(snapshot: &Snapshot, node: &Node) -> Option<NodeHold> {
    let drain_taints: Vec<&Taint> = node
        .spec
        .taints
        .iter()
        .filter(|taint| taints::is_from_drainer(&taint.key) && taint.key != LEAVING_TAINT)
        .collect();
    let mut evidence: Vec<String> = Vec::new();
    evidence.extend(node.spec.unschedulable.then(|| "cordoned".to_owned()));
    evidence.extend(drain_taints.iter().map(|taint| format!("tainted {}", taint.key)));
    evidence.extend(node.metadata.is_terminating().then(|| "being deleted".to_owned()));
    if evidence.is_empty() {
        return None;
    }
    let cordon = node.metadata.managed_fields.cordon().filter(|_| node.spec.unschedulable);
    let writer = cordon.map(|cordon| cordon.manager.as_str()).filter(|name| !name.is_empty());
    let is_draining = |drainer: &&Drainer| {
        drainer.draining_marks.iter().any(|mark| mark.matches_node(node, snapshot))
    };
    let wrote_cordon =
        |drainer: &&Drainer| writer.is_some_and(|name| drainer.field_managers.contains(&name));
    let drainer = DRAINERS.iter().find(is_draining).or_else(|| DRAINERS.iter().find(wrote_cordon));
    let cordon_taint = node.spec.taints.iter().find(|taint| taint.key == CORDON_TAINT);
    let since = drain_taints.iter().find_map(|taint| time_added(taint));
    Some(NodeHold {
        drainer_name: drainer.map(|drainer| drainer.name),
        holder: drainer.map(|drainer| drainer.title.to_owned()).or(writer.map(str::to_owned)),
        since: since
            .or_else(|| cordon?.time.get())
            .or_else(|| time_added(cordon_taint?))
            .or_else(|| node.metadata.deletion_timestamp.get()),
        evidence,
    })
}

/// Returns when a taint was set, if that is recorded.
fn time_added(taint: &Taint) -> Option<Timestamp> {
    match taint.key.as_str() {
        // The value is a Unix time in seconds (kubernetes-sigs/cluster-autoscaler:
        // `pkg/utils/taints`).
        "ToBeDeletedByClusterAutoscaler" => Timestamp::from_second(taint.value.parse().ok()?).ok(),
        _ => taint.time_added.get(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    /// Returns the drainer's name, the start time and the evidence of a node's hold.
    fn hold_summary(
        cluster: &Snapshot,
        name: &str,
    ) -> Option<(Option<&'static str>, Option<String>, String)> {
        let hold = current_hold(cluster, cluster.nodes.find("", name).unwrap())?;
        Some((hold.drainer_name, hold.since.map(|time| time.to_string()), hold.evidence.join(", ")))
    }

    #[test]
    fn detects_who_holds_a_node() {
        let cluster = snapshot(
            r#"
{apiVersion: v1, kind: Node, metadata: {name: idle}}
---
{apiVersion: v1, kind: Node, metadata: {name: cordoned, managedFields: [{manager: kubectl, time: "2026-01-01T00:00:00Z", fieldsV1: {"f:spec": {"f:unschedulable": {}}}}]}, spec: {unschedulable: true}}
---
{apiVersion: v1, kind: Node, metadata: {name: by-hand}, spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: "2026-01-02T00:00:00Z"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: scaled-down}, spec: {unschedulable: true, taints: [{key: ToBeDeletedByClusterAutoscaler, value: "1767225600", effect: NoSchedule}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: expired, deletionTimestamp: "2026-01-03T00:00:00Z"}, spec: {taints: [{key: karpenter.sh/disrupted, effect: NoSchedule}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: configured, annotations: {machineconfiguration.openshift.io/desiredDrain: drain-a, machineconfiguration.openshift.io/lastAppliedDrain: uncordon-b}}, spec: {unschedulable: true}}
"#,
        );
        let held = |name: &str| hold_summary(&cluster, name);
        let at = |text: &str| Some(format!("{text}T00:00:00Z"));
        assert_eq!(held("idle"), None);
        assert_eq!(held("cordoned"), Some((Some("kubectl"), at("2026-01-01"), "cordoned".into())));
        assert_eq!(held("by-hand"), Some((None, at("2026-01-02"), "cordoned".into())));
        let evidence = "cordoned, tainted ToBeDeletedByClusterAutoscaler".to_owned();
        assert_eq!(
            held("scaled-down"),
            Some((Some("cluster-autoscaler"), at("2026-01-01"), evidence))
        );
        let evidence = "tainted karpenter.sh/disrupted, being deleted".to_owned();
        assert_eq!(held("expired"), Some((Some("karpenter"), at("2026-01-03"), evidence)));
        assert_eq!(held("configured"), Some((Some("openshift"), None, "cordoned".into())));
    }

    #[test]
    fn detects_the_default_drainers_of_a_node() {
        let cluster = snapshot(
            r#"
{apiVersion: v1, kind: Node, metadata: {name: a, labels: {eks.amazonaws.com/nodegroup: apps}}}
---
{apiVersion: v1, kind: Node, metadata: {name: b}, status: {nodeInfo: {osImage: "Talos (v1.12.3)"}}}
---
{apiVersion: v1, kind: Node, metadata: {name: c}, status: {nodeInfo: {osImage: "Talos (v1.13.0)"}}}
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: kured, namespace: kube-system}}
"#,
        );
        let names = |node: &str| -> Vec<&str> {
            let node = cluster.nodes.find("", node).unwrap();
            default_drainers(&cluster, node).iter().map(|drainer| drainer.name).collect()
        };
        assert_eq!(names("a"), ["eks", "kured"]);
        assert_eq!(names("b"), ["talos-1.12", "kured"]);
        assert_eq!(names("c"), ["talos", "kured"]);
    }
}
