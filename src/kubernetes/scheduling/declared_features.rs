//! The NodeDeclaredFeatures filter, which requires the kubelet features that a pod needs
//! (`pkg/scheduler/framework/plugins/nodedeclaredfeatures/nodedeclaredfeatures.go`,
//! `k8s.io/component-helpers/nodedeclaredfeatures/features`). During a rolling upgrade, only some
//! nodes have them.

use super::{Decision, FilterPlugin, NodeConstraints, NodeState, Undecided};
use crate::cluster::objects::PodSpec;
use crate::cluster::snapshot::MISSING_NODE_STATUS;

const PLUGIN: FilterPlugin = FilterPlugin::new("NodeDeclaredFeatures");

/// Feature declared by kubelets that can restart all of a pod's containers when one exits.
const RESTART_ALL_FEATURE: &str = "RestartAllContainersOnContainerExits";

/// Returns the kubelet feature that a pod needs, if any.
pub(super) fn required_feature(spec: &PodSpec) -> Option<&'static str> {
    let mut rules = spec
        .containers
        .iter()
        .chain(&spec.init_containers)
        .flat_map(|container| container.restart_policy_rules.iter());
    rules.any(|rule| rule.action == "RestartAllContainers").then_some(RESTART_ALL_FEATURE)
}

/// Rejects a node that does not declare the feature that the pod needs.
pub(super) fn filter(node: &NodeState<'_>, constraints: &NodeConstraints) -> Decision {
    let declared = &node.node.status.declared_features;
    match constraints.feature {
        Some(needed) if !declared.iter().any(|feature| feature == needed) => {
            // Some input files omit node status.
            if node.allocatable.is_empty() {
                return Decision::Unknown(Undecided {
                    missing: Some(MISSING_NODE_STATUS),
                    ..MISSING_NODE_STATUS.to_string().into()
                });
            }
            PLUGIN.reject("node(s) didn't match Pod's required features")
        }
        _ => Decision::Fits,
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, filter_results};

    fn pod_with_restart_rule(kind: &str, action: &str) -> String {
        format!("{{spec: {{{kind}: [{{name: c, restartPolicyRules: [{{action: {action}}}]}}]}}}}")
    }

    #[test]
    fn restart_all_containers_requires_the_declared_feature() {
        let nodes = "node a {status: {declaredFeatures: [RestartAllContainersOnContainerExits]}}\n\
            node b {status: {declaredFeatures: [Another]}}\nnode c";
        let refused = "node(s) didn't match Pod's required features";
        for kind in ["containers", "initContainers"] {
            let whole = filter_results(
                &cluster(nodes),
                &pod_with_restart_rule(kind, "RestartAllContainers"),
            );
            assert_eq!(whole, ["fits", refused, refused]);
            assert_eq!(
                filter_results(&cluster(nodes), &pod_with_restart_rule(kind, "Restart")),
                ["fits"; 3]
            );
        }
    }
}
