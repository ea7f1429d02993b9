//! The NodeAffinity filter: `nodeSelector` and required node affinity
//! (`pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go`).

use super::{Decision, FilterPlugin, NodeConstraints, NodeState};

pub(super) const PLUGIN: FilterPlugin = FilterPlugin::new("NodeAffinity");

/// Rejects a node unless both the node selector and the required node affinity match it.
pub(super) fn filter(node: &NodeState<'_>, constraints: &NodeConstraints) -> Decision {
    if constraints.matches(node.node) {
        Decision::Fits
    } else {
        PLUGIN.reject("node(s) didn't match Pod's node affinity/selector")
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, filter_results};

    fn required_affinity(terms: &str) -> String {
        format!(
            "affinity: {{nodeAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: \
                {{nodeSelectorTerms: [{terms}]}}}}}}"
        )
    }

    #[test]
    fn selector_and_affinity_are_anded() {
        let snapshot = cluster(
            "node a {metadata: {labels: {zone: x}}}\nnode b {metadata: {labels: {zone: y}}}",
        );
        let zone = "{matchExpressions: [{key: zone, operator: In, values: [x]}]}";
        for (spec, fits) in [
            (String::new(), [true, true]),
            ("nodeSelector: {zone: y}".to_owned(), [false, true]),
            (required_affinity(zone), [true, false]),
            (required_affinity(""), [false, false]),
            (format!("nodeSelector: {{zone: y}}, {}", required_affinity(zone)), [false, false]),
            (format!("nodeSelector: {{host: a}}, {}", required_affinity(zone)), [true, false]),
            (
                required_affinity(
                    "{matchFields: [{key: metadata.name, operator: In, values: [b]}]}",
                ),
                [false, true],
            ),
        ] {
            let expected = fits.map(|fits| {
                if fits { "fits" } else { "node(s) didn't match Pod's node affinity/selector" }
            });
            assert_eq!(
                filter_results(&snapshot, &format!("{{spec: {{{spec}}}}}")),
                expected,
                "{spec}"
            );
        }
    }
}
