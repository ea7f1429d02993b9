//! All behavior that differs between Kubernetes versions.
//!
//! The server version is used if known. Otherwise the newest kubelet version is used, because the
//! version skew policy forbids kubelets newer than the API server. If neither is known, the newest
//! tested version is assumed.

use crate::cluster::objects::Node;
use crate::cluster::snapshot::{ServerVersion, Snapshot};

/// Newest Kubernetes minor version that the project is tested against.
pub(crate) const NEWEST_TESTED_MINOR: u32 = 38;

/// The minor version from which a behavior is enabled by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EnabledSince(u32);

/// A Job can delay replacements until its pods have failed (`podReplacementPolicy`).
pub(crate) const JOB_POD_REPLACEMENT_POLICY: EnabledSince = EnabledSince(29);

/// The API server serves ValidatingAdmissionPolicies.
pub(crate) const VALIDATING_POLICIES: EnabledSince = EnabledSince(30);

/// `matchLabelKeys` in a topology spread constraint (`MatchLabelKeysInPodTopologySpread`).
pub(crate) const SPREAD_LABEL_KEYS: EnabledSince = EnabledSince(27);

/// `minDomains` in a topology spread constraint (`MinDomainsInPodTopologySpread`).
pub(crate) const SPREAD_MIN_DOMAINS: EnabledSince = EnabledSince(27);

/// `matchLabelKeys` in a pod affinity term (`MatchLabelKeysInPodAffinity`).
pub(crate) const AFFINITY_LABEL_KEYS: EnabledSince = EnabledSince(31);

/// The node controller waits 50 s for a heartbeat. Earlier versions wait 40 s.
pub(crate) const LONGER_NODE_GRACE_PERIOD: EnabledSince = EnabledSince(32);

/// The API server serves MutatingAdmissionPolicies.
pub(crate) const MUTATING_POLICIES: EnabledSince = EnabledSince(36);

/// Tolerations support numeric comparison (gate TaintTolerationComparisonOperators).
pub(crate) const NUMERIC_TOLERATIONS: EnabledSince = EnabledSince(37);

/// A CSI driver can opt in to keeping pods that use it off nodes where it is not installed (gate
/// VolumeLimitScaling).
pub(crate) const CSI_DRIVER_REQUIRED_ON_NODE: EnabledSince = EnabledSince(37);

/// A StatefulSet honors `maxUnavailable`, and a `Parallel` one updates unready pods first (gate
/// MaxUnavailableStatefulSet).
pub(crate) const STATEFUL_SET_MAX_UNAVAILABLE: EnabledSince = EnabledSince(37);

/// Returns whether an unready pod of a `Parallel` StatefulSet uses up its `maxUnavailable`, so that
/// no pod is updated. The gate was on in 1.35.0 to 1.35.3, with that bug (kubernetes/kubernetes#137409).
pub(crate) fn unready_pod_stalls_parallel_set(snapshot: &Snapshot) -> bool {
    matches!(known_version(snapshot), Some((35, 0..=3)))
}

/// An empty selector in a spread constraint counts every pod in the namespace
/// (`podtopologyspread/common.go`, countPodsMatchSelector). Earlier versions count none.
pub(crate) const EMPTY_SPREAD_COUNTS: EnabledSince = EnabledSince(38);

/// When a pod changes, the disruption controller updates every PDB that selects it
/// (`disruption.go`, getPdbsForPod). Earlier versions update an arbitrary one.
pub(crate) const SYNCS_ALL_MATCHING_PDBS: EnabledSince = EnabledSince(38);

/// Preemption respects PDBs with an empty selector (`framework/preemption/util.go`).
pub(crate) const PREEMPTION_MATCHES_EMPTY_PDB: EnabledSince = EnabledSince(38);

impl EnabledSince {
    /// Returns whether the behavior is enabled in the cluster.
    pub(crate) fn is_enabled(self, snapshot: &Snapshot) -> bool {
        KubernetesVersion::from_snapshot(snapshot).enables(self)
    }
}

/// The Kubernetes minor version assumed for a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KubernetesVersion(u32);

impl KubernetesVersion {
    /// Determines the cluster's version, with the fallbacks described in the module comment.
    pub(crate) fn from_snapshot(snapshot: &Snapshot) -> Self {
        Self(known_version(snapshot).map_or(NEWEST_TESTED_MINOR, |(minor, _)| minor))
    }

    pub(crate) const fn minor(self) -> u32 {
        self.0
    }

    /// Returns whether the behavior is enabled in this version.
    pub(crate) fn enables(self, rule: EnabledSince) -> bool {
        self.0 >= rule.0
    }
}

/// Returns the minor and the patch version of the server, or else of the newest kubelet.
fn known_version(snapshot: &Snapshot) -> Option<(u32, u32)> {
    let server = snapshot.server_version.as_ref().and_then(ServerVersion::minor_and_patch);
    server.or_else(|| newest_kubelet(snapshot))
}

fn newest_kubelet(snapshot: &Snapshot) -> Option<(u32, u32)> {
    let kubelet = |node: &Node| node.status.node_info.kubelet_version.to_string();
    *snapshot.nodes.cached_summary(move |nodes| {
        let same_version = nodes.chunk_by(|one, next| {
            one.status.node_info.kubelet_version == next.status.node_info.kubelet_version
        });
        let versions = same_version.map(|nodes| ServerVersion { git_version: kubelet(&nodes[0]) });
        versions.filter_map(|version| version.minor_and_patch()).max()
    })
}

/// Returns the server version if it is newer than any tested version.
pub(crate) fn newer_than_tested(snapshot: &Snapshot) -> Option<&str> {
    let version = snapshot.server_version.as_ref()?;
    version
        .minor()
        .filter(|minor| *minor > NEWEST_TESTED_MINOR)
        .map(|_| version.git_version.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::scheduling::testing::cluster;

    fn assumed_minor(server: &str, kubelets: &[&str]) -> u32 {
        let node = |(index, version): (usize, &&str)| {
            format!("node n{index} {{status: {{nodeInfo: {{kubeletVersion: {version}}}}}}}\n")
        };
        let mut snapshot = cluster(&kubelets.iter().enumerate().map(node).collect::<String>());
        snapshot.server_version = Some(ServerVersion { git_version: server.to_owned() });
        KubernetesVersion::from_snapshot(&snapshot).0
    }

    #[test]
    fn server_version_takes_precedence_over_kubelets() {
        assert_eq!(assumed_minor("v1.37.2", &["v1.36.0", "v1.35.1"]), 37);
        assert_eq!(assumed_minor("", &["v1.35.1", "v1.36.0-gke.1"]), 36);
        assert_eq!(assumed_minor("", &[]), NEWEST_TESTED_MINOR);
        assert!(
            KubernetesVersion(38).enables(EMPTY_SPREAD_COUNTS)
                && !KubernetesVersion(37).enables(EMPTY_SPREAD_COUNTS)
        );
    }

    #[test]
    fn reports_a_server_newer_than_tested() {
        let mut snapshot = cluster("");
        for (minor, newer) in [(NEWEST_TESTED_MINOR, false), (NEWEST_TESTED_MINOR + 1, true)] {
            let git_version = format!("v1.{minor}.0");
            snapshot.server_version = Some(ServerVersion { git_version });
            assert_eq!(newer_than_tested(&snapshot).is_some(), newer);
        }
    }
}
