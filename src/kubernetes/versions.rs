//! Every rule that differs between versions of Kubernetes, in one place.
//!
//! The server's version decides. Where files do not tell it, that of the newest kubelet does: none
//! is newer than its API server (the version skew policy). Where neither is known, the newest
//! version counts that the project is held against.

use crate::cluster::objects::Node;
use crate::cluster::snapshot::{ServerVersion, Snapshot};

/// The newest minor version that the project is held against.
pub const NEWEST: u32 = 38;

/// A rule that holds from a minor version on, by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Since(u32);

/// A Job may wait with replacements until its pods have failed (`podReplacementPolicy`).
pub const JOBS_WAIT_FOR_FAILURE: Since = Since(29);

/// The API server has validating admission policies.
pub const VALIDATING_POLICIES: Since = Since(30);

/// The API server has mutating admission policies.
pub const MUTATING_POLICIES: Since = Since(36);

/// Pods that need a feature of the kubelet fit only nodes that declare it (gate
/// NodeDeclaredFeatures).
pub const DECLARED_FEATURES: Since = Since(36);

/// Tolerations may compare numbers (gate TaintTolerationComparisonOperators).
pub const TOLERATIONS_COMPARE: Since = Since(37);

/// The scheduler keeps pods off nodes without the driver of their volume, where the driver wants
/// that (gate VolumeLimitScaling).
pub const DRIVERS_MUST_BE_THERE: Since = Since(37);

/// A rollout of a StatefulSet with `Parallel` first updates the pods that are not Ready (gate
/// MaxUnavailableStatefulSet).
pub const UNREADY_UPDATED_FIRST: Since = Since(37);

/// An empty selector of a spread constraint counts every pod of the namespace
/// (`podtopologyspread/common.go`, countPodsMatchSelector); before, it counted none.
pub const EMPTY_SPREAD_COUNTS: Since = Since(38);

/// The disruption controller looks at every budget over a pod that changes (`disruption.go`,
/// getPdbsForPod); before, at one of them, whichever.
pub const ALL_BUDGETS_KEPT_UP: Since = Since(38);

/// Preemption heeds a budget with an empty selector (`framework/preemption/util.go`).
pub const PREEMPTION_HEEDS_EMPTY: Since = Since(38);

impl Since {
    /// Whether the rule holds in a cluster.
    pub fn holds(self, snapshot: &Snapshot) -> bool {
        Version::of(snapshot).has(self)
    }
}

/// The minor version by which a cluster is judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version(u32);

impl Version {
    /// That of a cluster, as far as it is told.
    pub fn of(snapshot: &Snapshot) -> Self {
        let server = snapshot.server_version.as_ref().and_then(ServerVersion::minor);
        let newest_kubelet = || {
            let kubelet = |node: &Node| node.status.node_info.kubelet_version.to_string();
            let alike = snapshot.nodes.seen().chunk_by(|one, next| {
                one.status.node_info.kubelet_version == next.status.node_info.kubelet_version
            });
            alike
                .filter_map(|nodes| ServerVersion { git_version: kubelet(&nodes[0]) }.minor())
                .max()
        };
        Self(server.or_else(newest_kubelet).unwrap_or(NEWEST))
    }

    /// Whether a rule holds in it.
    pub fn has(self, rule: Since) -> bool {
        self.0 >= rule.0
    }
}

/// The server's version, where the project is held against none so new.
pub fn newer_than_tested(snapshot: &Snapshot) -> Option<&str> {
    let version = snapshot.server_version.as_ref()?;
    version.minor().filter(|minor| *minor > NEWEST).map(|_| version.git_version.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::scheduling::testing::cluster;

    #[test]
    fn the_server_tells_before_the_kubelets() {
        let of = |server: &str, kubelets: &[&str]| {
            let node = |(index, version): (usize, &&str)| {
                format!("node n{index} {{status: {{nodeInfo: {{kubeletVersion: {version}}}}}}}\n")
            };
            let mut read = cluster(&kubelets.iter().enumerate().map(node).collect::<String>());
            read.server_version = Some(ServerVersion { git_version: server.to_owned() });
            Version::of(&read).0
        };
        assert_eq!(of("v1.37.2", &["v1.36.0", "v1.35.1"]), 37);
        assert_eq!(of("", &["v1.35.1", "v1.36.0-gke.1"]), 36);
        assert_eq!(of("", &[]), NEWEST);
        assert!(Version(38).has(EMPTY_SPREAD_COUNTS) && !Version(37).has(EMPTY_SPREAD_COUNTS));
    }

    #[test]
    fn a_newer_server_than_any_tried_is_told() {
        let mut read = cluster("");
        for (minor, newer) in [(NEWEST, false), (NEWEST + 1, true)] {
            let git_version = format!("v1.{minor}.0");
            read.server_version = Some(ServerVersion { git_version });
            assert_eq!(newer_than_tested(&read).is_some(), newer);
        }
    }
}
