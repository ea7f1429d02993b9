//! The TaintToleration filter
//! (`pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go`,
//! `k8s.io/api/core/v1/toleration.go`).

use std::fmt;
use std::sync::LazyLock;

use crate::cluster::objects::{Taint, Toleration};
use crate::kubernetes::node_lifecycle::NodeHealth;

use super::{Decision, FilterPlugin, NodeConstraints, NodeState, Placement};

pub(super) const PLUGIN: FilterPlugin = FilterPlugin::new("TaintToleration");

/// The taint that the node lifecycle controller keeps on a cordoned node
/// (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`, doNoScheduleTaintingPass).
pub static CORDON_TAINT: LazyLock<Taint> = LazyLock::new(|| Taint {
    key: "node.kubernetes.io/unschedulable".to_owned(),
    effect: "NoSchedule".to_owned(),
    ..Taint::default()
});

/// Whether a taint is tolerated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tolerance {
    No,
    /// Tolerated only if the feature gate for numeric comparison is enabled.
    IfGateEnabled,
    Yes,
}

/// Returns whether any of the tolerations tolerates a taint.
///
/// `comparisons` is whether the scheduler may support `Lt` and `Gt`, which are off by default
/// through 1.36.
pub(super) fn tolerance(tolerations: &[Toleration], taint: &Taint, comparisons: bool) -> Tolerance {
    tolerations
        .iter()
        .map(|toleration| tolerates(toleration, taint, comparisons))
        .max()
        .unwrap_or(Tolerance::No)
}

fn tolerates(toleration: &Toleration, taint: &Taint, comparisons: bool) -> Tolerance {
    let applies = (toleration.effect.is_empty() || toleration.effect == taint.effect)
        && (toleration.key.is_empty() || toleration.key == taint.key);
    if !applies {
        return Tolerance::No;
    }
    let numbers =
        || Some((toleration.value.parse::<i64>().ok()?, taint.value.parse::<i64>().ok()?));
    let tolerated = match toleration.operator.as_str() {
        "" | "Equal" => toleration.value == taint.value,
        "Exists" => true,
        "Lt" if comparisons && numbers().is_some_and(|(bound, value)| value < bound) => {
            return Tolerance::IfGateEnabled;
        }
        "Gt" if comparisons && numbers().is_some_and(|(bound, value)| value > bound) => {
            return Tolerance::IfGateEnabled;
        }
        _ => false,
    };
    if tolerated { Tolerance::Yes } else { Tolerance::No }
}

impl NodeState<'_> {
    /// Returns the node's taints, adding or removing the cordon taint to match the simulated state.
    fn taints(&self) -> impl Iterator<Item = &Taint> {
        self.node
            .spec
            .taints
            .iter()
            .filter(move |taint| !self.is_from_snapshot_cordon(taint))
            .chain(self.cordoned.then(|| &*CORDON_TAINT))
            .chain(self.health.taints().map(|taint| -> &Taint { taint }))
    }

    /// Returns whether the node has this taint because it is cordoned in the snapshot.
    fn is_from_snapshot_cordon(&self, taint: &Taint) -> bool {
        self.node.spec.unschedulable
            && taint.key == CORDON_TAINT.key
            && taint.effect == CORDON_TAINT.effect
    }
}

impl Placement<'_> {
    /// Returns the first toleration that matches a taint, which is the one that the taint eviction
    /// controller uses (`pkg/apis/core/v1/helper/helpers.go`, GetMatchingTolerations).
    pub(crate) fn first_matching_toleration<'t>(
        &self,
        tolerations: &'t [Toleration],
        taint: &Taint,
    ) -> Option<&'t Toleration> {
        tolerations.iter().find(|toleration| {
            tolerates(toleration, taint, self.numeric_tolerations) != Tolerance::No
        })
    }
}

/// A wrapper that displays a taint in kubectl notation.
pub struct DisplayTaint<'a>(pub &'a Taint);

impl fmt::Display for DisplayTaint<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Taint { key, value, effect, .. } = self.0;
        if value.is_empty() {
            write!(formatter, "{key}:{effect}")
        } else {
            write!(formatter, "{key}={value}:{effect}")
        }
    }
}

/// Returns the node's least tolerated `NoSchedule` or `NoExecute` taint.
pub(super) fn least_tolerated<'n>(
    node: &'n NodeState<'_>,
    constraints: &NodeConstraints,
    comparisons: bool,
) -> Option<(Tolerance, &'n Taint)> {
    let hard =
        node.taints().filter(|taint| matches!(taint.effect.as_str(), "NoSchedule" | "NoExecute"));
    hard.map(|taint| (tolerance(&constraints.tolerations, taint, comparisons), taint))
        .min_by_key(|(tolerance, _)| *tolerance)
}

/// Rejects a node with an untolerated `NoSchedule` or `NoExecute` taint.
pub(super) fn filter(
    node: &NodeState<'_>,
    constraints: &NodeConstraints,
    comparisons: bool,
) -> Decision {
    if node.health == NodeHealth::Deleted {
        return PLUGIN.reject("node(s) were deleted");
    }
    match least_tolerated(node, constraints, comparisons) {
        Some((Tolerance::No, taint)) => {
            PLUGIN.reject(format!("node(s) had untolerated taint(s): {}", DisplayTaint(taint)))
        }
        Some((Tolerance::IfGateEnabled, taint)) => Decision::Unknown(
            format!(
                "whether tolerations that compare numbers hold for the taint {}",
                DisplayTaint(taint)
            )
            .into(),
        ),
        Some((Tolerance::Yes, _)) | None => Decision::Fits,
    }
}

#[cfg(test)]
mod tests {
    use super::super::Placement;
    use super::super::testing::{cluster, filter_results, filter_results_on};
    use crate::cluster::snapshot::ServerVersion;

    fn pod_with_tolerations(tolerations: &str) -> String {
        format!("{{spec: {{tolerations: [{tolerations}]}}}}")
    }

    #[test]
    fn rejects_untolerated_taints() {
        for (taint, tolerations, fits) in [
            ("{key: k, value: v, effect: NoSchedule}", "", false),
            ("{key: k, value: v, effect: NoExecute}", "", false),
            ("{key: k, value: v, effect: PreferNoSchedule}", "", true),
            ("{key: k, value: v, effect: NoSchedule}", "{key: k, value: v}", true),
            (
                "{key: k, value: v, effect: NoSchedule}",
                "{key: k, operator: Equal, value: v, effect: NoSchedule}",
                true,
            ),
            (
                "{key: k, value: v, effect: NoSchedule}",
                "{key: k, operator: Equal, value: w}",
                false,
            ),
            ("{key: k, value: v, effect: NoSchedule}", "{key: k, operator: Exists}", true),
            (
                "{key: k, value: v, effect: NoSchedule}",
                "{key: k, operator: Exists, effect: NoExecute}",
                false,
            ),
            ("{key: k, value: v, effect: NoSchedule}", "{operator: Exists}", true),
            (
                "{key: k, value: v, effect: NoSchedule}",
                "{key: l, operator: Exists}, {key: k, operator: Exists}",
                true,
            ),
            (
                "{key: k, value: '5', effect: NoSchedule}",
                "{key: k, operator: Gt, value: '4'}",
                false,
            ),
            ("{key: k, value: v, effect: NoSchedule}", "{key: k, operator: Odd, value: v}", false),
        ] {
            let snapshot = cluster(&format!("node a {{spec: {{taints: [{taint}]}}}}"));
            let expected = if fits {
                "fits".to_owned()
            } else {
                format!(
                    "node(s) had untolerated taint(s): k={}:{}",
                    if taint.contains("'5'") { "5" } else { "v" },
                    if taint.contains("NoExecute") { "NoExecute" } else { "NoSchedule" }
                )
            };
            assert_eq!(
                filter_results(&snapshot, &pod_with_tolerations(tolerations)),
                [expected],
                "{taint} {tolerations}"
            );
        }
    }

    #[test]
    fn numeric_tolerations_depend_on_the_version() {
        let mut snapshot =
            cluster("node a {spec: {taints: [{key: k, value: '5', effect: NoSchedule}]}}");
        for (version, toleration, expected) in [
            (
                "v1.36.0",
                "{key: k, operator: Gt, value: '4'}",
                "node(s) had untolerated taint(s): k=5:NoSchedule",
            ),
            (
                "v1.37.0",
                "{key: k, operator: Lt, value: '4'}",
                "node(s) had untolerated taint(s): k=5:NoSchedule",
            ),
            (
                "v1.37.0",
                "{key: k, operator: Lt, value: '6'}",
                "? whether tolerations that compare numbers hold for the taint k=5:NoSchedule",
            ),
            (
                "v1.37.0",
                "{key: k, operator: Lt, value: '5'}",
                "node(s) had untolerated taint(s): k=5:NoSchedule",
            ),
            (
                "v1.37.0",
                "{key: k, operator: Gt, value: '5'}",
                "node(s) had untolerated taint(s): k=5:NoSchedule",
            ),
            (
                "v1.37.0",
                "{key: k, operator: Gt, value: '4'}",
                "? whether tolerations that compare numbers hold for the taint k=5:NoSchedule",
            ),
        ] {
            snapshot.server_version = Some(ServerVersion { git_version: version.to_owned() });
            assert_eq!(
                filter_results(&snapshot, &pod_with_tolerations(toleration)),
                [expected],
                "{version} {toleration}"
            );
        }
    }

    #[test]
    fn a_cordon_is_tolerated_like_its_taint() {
        let cordoned = "node a {spec: {unschedulable: true, taints: [{key: \
            node.kubernetes.io/unschedulable, effect: NoSchedule}]}}";
        let later = "node a {spec: {unschedulable: true}}";
        for (tolerations, expected) in [
            ("", "node(s) were unschedulable"),
            ("{operator: Exists}", "fits"),
            ("{operator: Exists, effect: NoSchedule}", "fits"),
            ("{operator: Exists, effect: NoExecute}", "node(s) were unschedulable"),
            ("{key: node.kubernetes.io/unschedulable, operator: Exists}", "fits"),
        ] {
            for text in [cordoned, later] {
                assert_eq!(
                    filter_results(&cluster(text), &pod_with_tolerations(tolerations)),
                    [expected],
                    "{tolerations}"
                );
            }
        }
        let snapshot = cluster(cordoned);
        let mut placement = Placement::new(&snapshot);
        placement.uncordon(0.into());
        assert_eq!(filter_results_on(&placement, &pod_with_tolerations("")), ["fits"]);
        let taint_alone = "node a {spec: {taints: [{key: node.kubernetes.io/unschedulable, \
            effect: NoSchedule}]}}";
        assert_eq!(
            filter_results(&cluster(taint_alone), &pod_with_tolerations("")),
            ["node(s) had untolerated taint(s): node.kubernetes.io/unschedulable:NoSchedule"]
        );
    }
}
