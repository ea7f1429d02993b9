//! The place of the operator's keys in a release's values, and the chart versions that support them.

use crate::document::helm_values::HelmSetting;

/// Prefix of the operator's values keys when its chart is a subchart of GPUStack's own chart.
pub(crate) const SUBCHART_PREFIX: &str = "gpustack-operator.";

pub(crate) const RELEASE_NAME_ANNOTATION: &str = "meta.helm.sh/release-name";

/// Minor and patch version of the operator chart, whose major version is still 0.
pub type ChartVersion = (u32, u32);

/// The first chart version that supports each key, including nested keys. No other key was added
/// after 0.8. Before 0.8, the chart supported only the worker's replica count.
const KEY_MIN_VERSIONS: &[(&str, ChartVersion)] = &[
    ("worker.affinity", (8, 0)),
    ("worker.podDisruptionBudget", (8, 0)),
    ("worker.topologySpreadConstraints", (8, 0)),
    ("worker.strategyType", (8, 5)),
    ("kueue", (8, 0)),
    ("kueue.controllerManager.hostNetwork", (9, 0)),
    ("kueue.controllerManager.strategy", (9, 0)),
    ("node-feature-discovery", (8, 0)),
    ("csi-driver-nfs", (8, 0)),
    // The first version whose documentation mentions this key.
    ("csi-driver-nfs.controller.topologySpreadConstraints", (9, 2)),
    ("csi-driver-s3", (8, 0)),
    ("modelManager", (9, 0)),
    ("topograph", (9, 0)),
    ("modelTransfer", (12, 0)),
    ("worker.instanceIsolationPodCIDRs", (9, 2)),
];

/// Parses an operator chart version. Returns `None` for a range, and for a chart installed from a
/// Git clone, which has no real version.
pub(crate) fn parse_chart_version(text: &str) -> Option<ChartVersion> {
    let mut parts = text.trim().trim_start_matches(['v', '=', '~', '^']).split(['.', '-', '+']);
    let (major, minor) = (parts.next()?, parts.next()?.parse().ok()?);
    // A missing or wildcard patch, as in `0.11.x`, means the latest patch release.
    let patch = parts.next().and_then(|patch| patch.parse().ok()).unwrap_or(u32::MAX);
    (major == "0" && minor > 0).then_some((minor, patch))
}

/// The location of an installation's Helm values: key prefix and chart version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ValuesLocation {
    /// Prefix of the operator's keys. Empty if the operator chart is installed directly.
    pub prefix: &'static str,
    /// Version of the operator chart, if known.
    pub version: Option<ChartVersion>,
}

impl ValuesLocation {
    /// Returns the first chart version that supports a key, if the installed chart is older.
    pub(crate) fn required_version(self, path: &str) -> Option<ChartVersion> {
        let within = |known: &str| {
            path.strip_prefix(known).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        let since = KEY_MIN_VERSIONS
            .iter()
            .filter(|(known, _)| within(known))
            .map(|(_, since)| *since)
            .max();
        since.filter(|since| self.version.is_some_and(|version| version < *since))
    }

    /// Returns the full key in the installed chart. `global` keys are always top-level.
    pub(crate) fn full_key(self, path: &str) -> String {
        let global = path == "global" || path.starts_with("global.");
        if global { path.to_owned() } else { format!("{}{path}", self.prefix) }
    }

    /// Returns a setting with its full key, or `None` if the installed chart does not support it.
    pub(crate) fn place(self, setting: HelmSetting) -> Option<HelmSetting> {
        let is_supported = self.required_version(&setting.path).is_none();
        is_supported.then(|| HelmSetting { path: self.full_key(&setting.path), ..setting })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_require_a_minimum_chart_version() {
        let parsed = ["0.11.2", "v0.9.0", "~0.10", "^0.12.1", "0.11.x", "0.13.0-rc1"]
            .map(parse_chart_version);
        let expected = [(11, 2), (9, 0), (10, u32::MAX), (12, 1), (11, u32::MAX), (13, 0)];
        assert_eq!(parsed, expected.map(Some));
        assert_eq!(
            [">=0.9 <0.12", "*", "0.0.0", "2.3.1", "main", ""].map(parse_chart_version),
            [None; 6]
        );

        let spread = "csi-driver-nfs.controller.topologySpreadConstraints";
        let since = |text: &str, path| {
            ValuesLocation { prefix: "", version: parse_chart_version(text) }.required_version(path)
        };
        assert_eq!(since("0.9.1", spread), Some((9, 2)));
        assert_eq!(since("0.13.0", spread), None);
        assert_eq!(since("main", spread), None);
        assert_eq!(since("0.8.4", "worker.strategyType"), Some((8, 5)));
        assert_eq!(since("0.7.1", "kueue.controllerManager.replicas"), Some((8, 0)));
        assert_eq!(since("0.7.1", "worker.replicas"), None);
    }
}
