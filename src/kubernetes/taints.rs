//! The taints that a node has only for a while. Every other taint is an administrator's decision.

use crate::cluster::objects::{Node, Taint};

/// The taint that keeps pods off a node that a simulation is about to delete.
pub(crate) const LEAVING_TAINT: &str = "gpustack-ha/leaves";

/// The prefix of the taints that mirror a cordon or a node condition
/// (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`).
pub(crate) const CONDITION_PREFIX: &str = "node.kubernetes.io/";

/// The reason why a taint is temporary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Temporary {
    /// It mirrors a cordon or a node condition.
    Condition,
    /// An agent removes it once the new node is set up.
    Startup,
    /// A drainer removes it after its work.
    Drain,
    /// The node is about to be deleted.
    Removal,
}

/// Returns whether a taint is `NoExecute`, and not that of an unready or unreachable node. Those
/// disappear when the node recovers, and nothing starts there until then.
pub(crate) fn evicts_from_working_node(taint: &Taint) -> bool {
    taint.effect == "NoExecute"
        && !matches!(taint.key.strip_prefix(CONDITION_PREFIX), Some("not-ready" | "unreachable"))
}

/// Returns why the taint with this key is temporary, or `None` if it is not.
pub(crate) fn classify(key: &str) -> Option<Temporary> {
    match key {
        "ToBeDeletedByClusterAutoscaler" | "karpenter.sh/disrupted" | LEAVING_TAINT => {
            Some(Temporary::Removal)
        }
        "medik8s.io/drain" => Some(Temporary::Drain),
        "node.cloudprovider.kubernetes.io/uninitialized"
        | "node.cluster.x-k8s.io/uninitialized"
        | "karpenter.sh/unregistered"
        | "cni.istio.io/not-ready" => Some(Temporary::Startup),
        // Cilium and the CSI drivers of AWS use this name, each with its own prefix.
        _ if key.ends_with("/agent-not-ready") => Some(Temporary::Startup),
        _ if key.starts_with("startup-taint.cluster-autoscaler.kubernetes.io/") => {
            Some(Temporary::Startup)
        }
        _ if key.starts_with(CONDITION_PREFIX) => Some(Temporary::Condition),
        _ => None,
    }
}

pub(crate) fn is_temporary(key: &str) -> bool {
    classify(key).is_some()
}

/// Returns whether a drainer sets this taint to keep pods off a node that it empties.
pub(crate) fn is_from_drainer(key: &str) -> bool {
    matches!(classify(key), Some(Temporary::Drain | Temporary::Removal))
}

/// Returns whether the node loses this taint when it is in service again.
pub(crate) fn ends_with_return(key: &str) -> bool {
    classify(key).is_some_and(|reason| reason != Temporary::Removal)
}

pub(crate) fn is_being_removed(node: &Node) -> bool {
    let announces_removal = |taint: &Taint| classify(&taint.key) == Some(Temporary::Removal);
    node.metadata.is_terminating() || node.spec.taints.iter().any(announces_removal)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_taint_of_a_dead_node_evicts_from_no_working_node() {
        for (key, effect, expected) in [
            ("maintenance", "NoExecute", true),
            ("maintenance", "NoSchedule", false),
            ("node.kubernetes.io/out-of-service", "NoExecute", true),
            ("node.kubernetes.io/unreachable", "NoExecute", false),
            ("node.kubernetes.io/not-ready", "NoExecute", false),
        ] {
            let taint = Taint { key: key.into(), effect: effect.into(), ..Taint::default() };
            assert_eq!(evicts_from_working_node(&taint), expected, "{key}:{effect}");
        }
    }

    #[test]
    fn only_known_taints_are_temporary() {
        for (key, expected) in [
            ("node.kubernetes.io/unschedulable", Some(Temporary::Condition)),
            ("node.cilium.io/agent-not-ready", Some(Temporary::Startup)),
            ("medik8s.io/drain", Some(Temporary::Drain)),
            ("karpenter.sh/disrupted", Some(Temporary::Removal)),
            ("node-role.kubernetes.io/control-plane", None),
            ("maintenance", None),
        ] {
            assert_eq!(classify(key), expected, "{key}");
        }
    }
}
