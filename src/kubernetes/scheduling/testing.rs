//! Helpers that build small clusters for filter tests.

use super::{
    Decision, Filter, FilterPlugin, IncomingPod, NodeSet, NodeState, Placement, decide_per_node,
};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::{Scope, ServerVersion, Snapshot};

/// Builds a fully read cluster from one object per line. A line has the kind (`node`, `pod`,
/// `claim`, …), the name or `namespace/name`, `@node` for a bound pod, and a YAML flow mapping.
///
/// Each node gets a `host` label with its name and, by default, room for ten pods, four cores and
/// 8Gi.
pub(in crate::kubernetes) fn cluster(text: &str) -> Snapshot {
    cluster_without(&[], text)
}

/// Like [`cluster`], but the given kinds are not read.
pub(in crate::kubernetes) fn cluster_without(kinds: &[Kind], text: &str) -> Snapshot {
    let mut snapshot = partial_cluster(text);
    for kind in Kind::ALL.iter().filter(|kind| !kinds.contains(kind)) {
        snapshot.objects.record_coverage(*kind, Scope::Cluster, Ok(()));
    }
    snapshot
}

/// Like [`cluster`], but no kind is marked as fully read.
pub(in crate::kubernetes) fn partial_cluster(text: &str) -> Snapshot {
    let mut snapshot = Snapshot {
        server_version: Some(ServerVersion { git_version: "v1.36.3".to_owned() }),
        ..Snapshot::default()
    };
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (head, body) = line.split_at(line.find('{').unwrap_or(line.len()));
        let words: Vec<&str> = head.split_whitespace().collect();
        let body = if body.is_empty() { "{}" } else { body };
        let mut object: serde_yaml::Value = serde_yaml::from_str(body).unwrap();
        let name = match words[1].split_once('/') {
            Some((namespace, name)) => {
                object["metadata"]["namespace"] = namespace.into();
                name
            }
            None => words[1],
        };
        object["metadata"]["name"] = name.into();
        let kind = match words[0] {
            "node" => {
                object["metadata"]["labels"]["host"] = name.into();
                if object["status"]["allocatable"].is_null() {
                    object["status"]["allocatable"] =
                        serde_yaml::from_str("{cpu: 4, memory: 8Gi, pods: 10}").unwrap();
                }
                Kind::Node
            }
            "pod" => {
                if let Some(node) = words.get(2).and_then(|word| word.strip_prefix('@')) {
                    object["spec"]["nodeName"] = node.into();
                }
                Kind::Pod
            }
            "namespace" => Kind::Namespace,
            "claim" => Kind::PersistentVolumeClaim,
            "volume" => Kind::PersistentVolume,
            "class" => Kind::StorageClass,
            "csinode" => Kind::CsiNode,
            "driver" => Kind::CsiDriver,
            "attachment" => Kind::VolumeAttachment,
            "resourceclaim" => Kind::ResourceClaim,
            "deviceclass" => Kind::DeviceClass,
            other => panic!("{other}"),
        };
        snapshot.objects.insert(kind, object).unwrap();
    }
    snapshot.objects.sort_and_dedup();
    snapshot
}

/// Parses a pod, defaulting its namespace to `d`.
pub(in crate::kubernetes) fn pod(text: &str) -> Pod {
    let mut pod: Pod = serde_yaml::from_str(text).unwrap();
    if pod.metadata.namespace.is_empty() {
        pod.metadata.namespace = "d".to_owned().into();
    }
    pod
}

pub(in crate::kubernetes) fn incoming(pod: &Pod) -> IncomingPod<'_> {
    IncomingPod {
        namespace: &pod.metadata.namespace,
        labels: &pod.metadata.labels,
        spec: &pod.spec,
    }
}

/// Formats a decision as `fits`, the rejection message, or `? <reason>`.
pub(in crate::kubernetes) fn format_decision(decision: Decision) -> String {
    match decision {
        Decision::Fits => "fits".to_owned(),
        Decision::Refused(refusal) => refusal.message,
        Decision::Unknown(reason) => format!("? {reason}"),
    }
}

/// Returns the formatted decision for a pod on each node of a snapshot.
pub(in crate::kubernetes) fn filter_results(snapshot: &Snapshot, text: &str) -> Vec<String> {
    filter_results_on(&Placement::new(snapshot), text)
}

/// Returns the formatted decision for a pod on each node of a placement.
pub(in crate::kubernetes) fn filter_results_on(
    placement: &Placement<'_>,
    text: &str,
) -> Vec<String> {
    let mut pod = pod(text);
    // Parsing moves `nodeName` out of the spec, but a template keeps it there.
    pod.spec.node_name = pod.node().map(str::to_owned);
    decide_per_node(placement, &incoming(&pod)).into_iter().map(format_decision).collect()
}

/// A test-only filter controlled by the pod label `test-filter`. The value `refuses` rejects every
/// node, and `refuses-NODE` rejects that node.
pub(super) struct TestFilter<'a>(Option<&'a str>);

impl<'a> TestFilter<'a> {
    pub(super) fn new(incoming: &IncomingPod<'a>) -> Self {
        Self(incoming.labels.get_str("test-filter").and_then(|text| text.strip_prefix("refuses")))
    }
}

impl<'a> Filter<'a> for TestFilter<'a> {
    fn affected_nodes(&self, placement: &Placement<'_>) -> NodeSet {
        match self.0.map(|node| node.trim_start_matches('-')) {
            None => NodeSet::default(),
            Some("") => NodeSet::first_n(placement.node_count()),
            Some(node) => placement.node_id(node).into_iter().collect(),
        }
    }

    fn filter(&self, _: &NodeState<'a>) -> Decision {
        FilterPlugin::new("Test").reject("node(s) didn't please the test")
    }
}
