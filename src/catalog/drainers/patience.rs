//! Reads a drainer's configured timeout from cluster objects. The table holds only defaults.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::cluster::connect::flags::go_duration;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Node;
use crate::cluster::snapshot::{Scope, Snapshot};

use super::entry::{Drainer, End, Limit};
use super::flags::{daemon_set, flag_values, is_enabled};

const MACHINE: &str = "cluster.x-k8s.io/machine";
const MACHINE_NAMESPACE: &str = "cluster.x-k8s.io/cluster-namespace";

/// Returns the drainer with the timeout configured for these nodes, using the longest if they
/// differ. Keeps the defaults if the timeout of any node is unknown.
pub fn as_set(drainer: &Drainer, snapshot: &Snapshot, nodes: &[String]) -> Drainer {
    let nodes = nodes.iter().filter_map(|name| snapshot.nodes.find("", name));
    let limits: Option<Vec<Duration>> = nodes.map(|node| limit(drainer, snapshot, node)).collect();
    let Some(longest) = limits.as_ref().and_then(|limits| limits.iter().max()) else {
        return *drainer;
    };
    // The configuration was read, so the timeout is no longer assumed.
    let known = Drainer { unread_limit: None, ..*drainer };
    if limits.iter().flatten().any(Duration::is_zero) {
        return known;
    }
    let end = match drainer.limit {
        Limit::DaemonSet { force, .. } if !is_enabled(drainer, snapshot, force) => End::Skips,
        _ => End::Breaks,
    };
    Drainer { patience: Some(longest.as_secs().div_ceil(60)), end, settings: &[], ..known }
}

/// Returns the extra kinds and scopes to read in order to find these nodes' drain timeouts.
pub fn set_in(snapshot: &Snapshot, nodes: &[String]) -> Vec<(Kind, Scope)> {
    let nodes: Vec<&Node> = nodes.iter().filter_map(|name| snapshot.nodes.find("", name)).collect();
    let claims =
        nodes.iter().any(|node| node.metadata.labels.text("karpenter.sh/nodepool").is_some());
    let namespaces: BTreeSet<&str> =
        nodes.iter().filter_map(|node| node.metadata.annotations.text(MACHINE_NAMESPACE)).collect();
    let machines =
        namespaces.into_iter().map(|name| (Kind::Machine, Scope::Namespace(name.to_owned())));
    claims.then_some((Kind::NodeClaim, Scope::Cluster)).into_iter().chain(machines).collect()
}

/// Returns the node's drain timeout: zero if it is unlimited, `None` if it was not read.
fn limit(drainer: &Drainer, snapshot: &Snapshot, node: &Node) -> Option<Duration> {
    let read = |text: &str| match text {
        "" => Some(Duration::ZERO),
        text => go_duration(text),
    };
    match drainer.limit {
        Limit::Fixed => None,
        Limit::NodeClaim => {
            let mut claims = snapshot.node_claims.seen().iter();
            let claim = claims.find(|claim| claim.status.node_name == node.metadata.name)?;
            read(&claim.spec.termination_grace_period)
        }
        Limit::Machine => {
            let annotation = |key: &str| node.metadata.annotations.text(key);
            let (namespace, name) = (annotation(MACHINE_NAMESPACE)?, annotation(MACHINE)?);
            let spec = &snapshot.machines.find(namespace, name)?.spec;
            match u64::try_from(spec.deletion.node_drain_timeout_seconds) {
                Ok(seconds) if seconds > 0 => Some(Duration::from_secs(seconds)),
                _ => read(&spec.node_drain_timeout),
            }
        }
        Limit::DaemonSet { flag, .. } => {
            daemon_set(drainer, snapshot)?;
            read(flag_values(drainer, snapshot, flag).last().unwrap_or(&""))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::drainers::named;
    use crate::kubernetes::testing::snapshot;

    /// Returns the timeout in minutes, the action on timeout, and whether the timeout is assumed.
    fn set(by: &str, nodes: &[&str], objects: &str) -> (Option<u64>, End, bool) {
        let nodes: Vec<String> = nodes.iter().map(|node| (*node).to_owned()).collect();
        let drainer = as_set(named(by).unwrap(), &snapshot(objects), &nodes);
        (drainer.patience, drainer.end, drainer.unread_limit.is_some())
    }

    #[test]
    fn karpenter_waits_as_long_as_the_node_claims_say() {
        let cluster = "
{apiVersion: v1, kind: Node, metadata: {name: a}}
---
{apiVersion: v1, kind: Node, metadata: {name: b}}
---
{apiVersion: v1, kind: Node, metadata: {name: c}}
---
{apiVersion: v1, kind: Node, metadata: {name: unread}}
---
{apiVersion: karpenter.sh/v1, kind: NodeClaim, metadata: {name: pool-1}, spec: {terminationGracePeriod: 1h}, status: {nodeName: a}}
---
{apiVersion: karpenter.sh/v1, kind: NodeClaim, metadata: {name: pool-2}, spec: {terminationGracePeriod: 90s}, status: {nodeName: b}}
---
{apiVersion: karpenter.sh/v1, kind: NodeClaim, metadata: {name: pool-3}, status: {nodeName: c}}
";
        assert_eq!(set("karpenter", &["a"], cluster), (Some(60), End::Breaks, false));
        assert_eq!(set("karpenter", &["b"], cluster), (Some(2), End::Breaks, false));
        assert_eq!(set("karpenter", &["a", "b"], cluster), (Some(60), End::Breaks, false));
        assert_eq!(set("karpenter", &["a", "c"], cluster), (None, End::Never, false));
        assert_eq!(set("karpenter", &["a", "unread"], cluster), (None, End::Never, true));
        assert_eq!(set("karpenter-drift", &["a"], cluster), (Some(60), End::Breaks, false));
        assert_eq!(set("karpenter-drift", &["c"], cluster), (Some(0), End::Skips, false));
        assert_eq!(set("eks", &["a"], cluster), (Some(15), End::Fails, false));
    }

    #[test]
    fn cluster_api_waits_as_long_as_the_machines_say() {
        let node = |name: &str| {
            format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: {name}, annotations: {{cluster.x-k8s.io/machine: m-{name}, cluster.x-k8s.io/cluster-namespace: fleet}}}}}}\n---\n"
            )
        };
        let cluster = ["a", "b", "c", "d"].map(node).concat()
            + "
{apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, metadata: {name: m-a, namespace: fleet}, spec: {nodeDrainTimeout: 10m}}
---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: m-b, namespace: fleet}, spec: {deletion: {nodeDrainTimeoutSeconds: 600}}}
---
{apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, metadata: {name: m-c, namespace: fleet}, spec: {nodeDrainTimeout: 0s}}
";
        assert_eq!(set("cluster-api", &["a"], &cluster), (Some(10), End::Breaks, false));
        assert_eq!(set("cluster-api", &["b"], &cluster), (Some(10), End::Breaks, false));
        assert_eq!(set("cluster-api", &["c"], &cluster), (None, End::Never, false));
        assert_eq!(set("cluster-api", &["d"], &cluster), (None, End::Never, true));
    }

    #[test]
    fn kured_waits_as_long_as_its_flags_say() {
        let cluster = |flags: &str| {
            format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: a}}}}\n---\n{{apiVersion: apps/v1, kind: DaemonSet, metadata: {{name: kured, namespace: kube-system}}, spec: {{template: {{spec: {{containers: [{{name: kured, command: [/usr/bin/kured], args: [{flags}]}}]}}}}}}}}"
            )
        };
        let kured = |flags: &str| set("kured", &["a"], &cluster(flags));
        assert_eq!(kured(""), (None, End::Never, false));
        assert_eq!(kured("--drain-timeout=15m"), (Some(15), End::Skips, false));
        assert_eq!(kured("--drain-timeout, 15m"), (Some(15), End::Skips, false));
        assert_eq!(kured("--drain-timeout=15m, --force-reboot"), (Some(15), End::Breaks, false));
        assert_eq!(kured("--drain-timeout=1h, --force-reboot=1"), (Some(60), End::Breaks, false));
        assert_eq!(kured("--drain-timeout=0"), (None, End::Never, false));
        let none = "{apiVersion: v1, kind: Node, metadata: {name: a}}";
        assert_eq!(set("kured", &["a"], none), (None, End::Never, true));
    }
}
