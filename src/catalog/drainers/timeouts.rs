//! Reads a drainer's configured timeout from cluster objects. The table holds only defaults.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::Node;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::text::duration::parse_go_duration;

use super::entry::{Drainer, TimeoutAction, TimeoutSource};
use super::flags::{find_drainer_daemon_set, flag_values, is_enabled};

const MACHINE_ANNOTATION: &str = "cluster.x-k8s.io/machine";
const MACHINE_NAMESPACE_ANNOTATION: &str = "cluster.x-k8s.io/cluster-namespace";

/// Returns the drainer with the timeout configured for these nodes, using the longest if they
/// differ. Keeps the defaults if the timeout of any node is unknown.
pub fn with_configured_timeout(
    drainer: &Drainer,
    snapshot: &Snapshot,
    nodes: &[String],
) -> Drainer {
    let nodes = nodes.iter().filter_map(|name| snapshot.nodes.find("", name));
    let limits: Option<Vec<Duration>> =
        nodes.map(|node| node_timeout(drainer, snapshot, node)).collect();
    let Some(longest) = limits.as_ref().and_then(|limits| limits.iter().max()) else {
        return *drainer;
    };
    // The configuration was read, so the timeout is no longer assumed.
    let known = Drainer { unread_timeout_assumption: None, ..*drainer };
    if limits.iter().flatten().any(Duration::is_zero) {
        return known;
    }
    let on_timeout = match drainer.timeout_source {
        TimeoutSource::DaemonSet { force, .. } if !is_enabled(drainer, snapshot, force) => {
            TimeoutAction::Skips
        }
        _ => TimeoutAction::ForcesDeletion,
    };
    Drainer {
        timeout_minutes: Some(longest.as_secs().div_ceil(60)),
        on_timeout,
        settings: &[],
        ..known
    }
}

/// Returns the extra kinds and scopes to read in order to find these nodes' drain timeouts.
pub fn required_lists(snapshot: &Snapshot, nodes: &[String]) -> Vec<(Kind, Scope)> {
    let nodes: Vec<&Node> = nodes.iter().filter_map(|name| snapshot.nodes.find("", name)).collect();
    let claims =
        nodes.iter().any(|node| node.metadata.labels.get_str("karpenter.sh/nodepool").is_some());
    let namespaces: BTreeSet<&str> = nodes
        .iter()
        .filter_map(|node| node.metadata.annotations.get_str(MACHINE_NAMESPACE_ANNOTATION))
        .collect();
    let machines =
        namespaces.into_iter().map(|name| (Kind::Machine, Scope::Namespace(name.to_owned())));
    claims.then_some((Kind::NodeClaim, Scope::Cluster)).into_iter().chain(machines).collect()
}

/// Returns the node's drain timeout: zero if it is unlimited, `None` if it was not read.
fn node_timeout(drainer: &Drainer, snapshot: &Snapshot, node: &Node) -> Option<Duration> {
    let parse_timeout = |text: &str| match text {
        "" => Some(Duration::ZERO),
        text => parse_go_duration(text),
    };
    match drainer.timeout_source {
        TimeoutSource::Fixed => None,
        TimeoutSource::NodeClaim => {
            let mut claims = snapshot.node_claims.loaded().iter();
            let claim = claims.find(|claim| claim.status.node_name == node.metadata.name)?;
            parse_timeout(&claim.spec.termination_grace_period)
        }
        TimeoutSource::Machine => {
            let annotation = |key: &str| node.metadata.annotations.get_str(key);
            let (namespace, name) =
                (annotation(MACHINE_NAMESPACE_ANNOTATION)?, annotation(MACHINE_ANNOTATION)?);
            let spec = &snapshot.machines.find(namespace, name)?.spec;
            match u64::try_from(spec.deletion.node_drain_timeout_seconds) {
                Ok(seconds) if seconds > 0 => Some(Duration::from_secs(seconds)),
                _ => parse_timeout(&spec.node_drain_timeout),
            }
        }
        TimeoutSource::DaemonSet { flag, .. } => {
            find_drainer_daemon_set(drainer, snapshot)?;
            parse_timeout(flag_values(drainer, snapshot, flag).last().unwrap_or(&""))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::drainers::find_by_name;
    use crate::kubernetes::testing::snapshot;

    /// Returns the timeout in minutes, the action on timeout, and whether the timeout is assumed.
    fn configured_timeout(
        drainer_name: &str,
        nodes: &[&str],
        objects: &str,
    ) -> (Option<u64>, TimeoutAction, bool) {
        let nodes: Vec<String> = nodes.iter().map(|node| (*node).to_owned()).collect();
        let drainer = with_configured_timeout(
            find_by_name(drainer_name).unwrap(),
            &snapshot(objects),
            &nodes,
        );
        (drainer.timeout_minutes, drainer.on_timeout, drainer.unread_timeout_assumption.is_some())
    }

    #[test]
    fn karpenter_timeout_comes_from_node_claims() {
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
        assert_eq!(
            configured_timeout("karpenter", &["a"], cluster),
            (Some(60), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(
            configured_timeout("karpenter", &["b"], cluster),
            (Some(2), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(
            configured_timeout("karpenter", &["a", "b"], cluster),
            (Some(60), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(
            configured_timeout("karpenter", &["a", "c"], cluster),
            (None, TimeoutAction::Never, false)
        );
        assert_eq!(
            configured_timeout("karpenter", &["a", "unread"], cluster),
            (None, TimeoutAction::Never, true)
        );
        assert_eq!(
            configured_timeout("karpenter-drift", &["a"], cluster),
            (Some(60), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(
            configured_timeout("karpenter-drift", &["c"], cluster),
            (Some(0), TimeoutAction::Skips, false)
        );
        assert_eq!(
            configured_timeout("eks", &["a"], cluster),
            (Some(15), TimeoutAction::Fails, false)
        );
    }

    fn node_with_machine(name: &str) -> String {
        format!(
            "{{apiVersion: v1, kind: Node, metadata: {{name: {name}, annotations: {{cluster.x-k8s.io/machine: m-{name}, cluster.x-k8s.io/cluster-namespace: fleet}}}}}}\n---\n"
        )
    }

    #[test]
    fn cluster_api_timeout_comes_from_machines() {
        let cluster = ["a", "b", "c", "d"].map(node_with_machine).concat()
            + "
{apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, metadata: {name: m-a, namespace: fleet}, spec: {nodeDrainTimeout: 10m}}
---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: m-b, namespace: fleet}, spec: {deletion: {nodeDrainTimeoutSeconds: 600}}}
---
{apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, metadata: {name: m-c, namespace: fleet}, spec: {nodeDrainTimeout: 0s}}
";
        assert_eq!(
            configured_timeout("cluster-api", &["a"], &cluster),
            (Some(10), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(
            configured_timeout("cluster-api", &["b"], &cluster),
            (Some(10), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(
            configured_timeout("cluster-api", &["c"], &cluster),
            (None, TimeoutAction::Never, false)
        );
        assert_eq!(
            configured_timeout("cluster-api", &["d"], &cluster),
            (None, TimeoutAction::Never, true)
        );
    }

    fn cluster_with_kured(flags: &str) -> String {
        format!(
            "{{apiVersion: v1, kind: Node, metadata: {{name: a}}}}\n---\n{{apiVersion: apps/v1, kind: DaemonSet, metadata: {{name: kured, namespace: kube-system}}, spec: {{template: {{spec: {{containers: [{{name: kured, command: [/usr/bin/kured], args: [{flags}]}}]}}}}}}}}"
        )
    }

    #[test]
    fn kured_timeout_comes_from_its_flags() {
        let kured = |flags: &str| configured_timeout("kured", &["a"], &cluster_with_kured(flags));
        assert_eq!(kured(""), (None, TimeoutAction::Never, false));
        assert_eq!(kured("--drain-timeout=15m"), (Some(15), TimeoutAction::Skips, false));
        assert_eq!(kured("--drain-timeout, 15m"), (Some(15), TimeoutAction::Skips, false));
        assert_eq!(
            kured("--drain-timeout=15m, --force-reboot"),
            (Some(15), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(
            kured("--drain-timeout=1h, --force-reboot=1"),
            (Some(60), TimeoutAction::ForcesDeletion, false)
        );
        assert_eq!(kured("--drain-timeout=0"), (None, TimeoutAction::Never, false));
        let none = "{apiVersion: v1, kind: Node, metadata: {name: a}}";
        assert_eq!(configured_timeout("kured", &["a"], none), (None, TimeoutAction::Never, true));
    }
}
