//! The public Helm charts whose keys are known, and the versions in which they were rendered.

use crate::gpustack::components::ComponentId;

/// A major and a minor version.
type Version = (u32, u32);

/// A chart that has the keys of its catalog entries.
#[derive(Debug)]
pub(crate) struct Chart {
    name: &'static str,
    /// The oldest and the newest version that were checked. The keys are also used for later minor
    /// versions, because only a major version may remove one.
    checked: (Version, Version),
    /// The subcharts that have workloads or Services.
    subcharts: &'static [&'static str],
    /// The versions whose templates ignore one of the keys.
    faulty: &'static [Version],
}

const fn chart(name: &'static str, oldest: Version, newest: Version) -> Chart {
    Chart { name, checked: (oldest, newest), subcharts: &[], faulty: &[] }
}

/// argoproj/argo-helm: `charts/argo-cd`.
pub(super) const ARGO_CD: Chart =
    Chart { subcharts: &["redis-ha"], ..chart("argo-cd", (7, 0), (10, 1)) };
/// cert-manager/cert-manager: `deploy/charts/cert-manager`.
pub(super) const CERT_MANAGER: Chart = chart("cert-manager", (1, 12), (1, 21));
/// cloudnative-pg/charts: `charts/cloudnative-pg`.
pub(super) const CLOUDNATIVE_PG: Chart = chart("cloudnative-pg", (0, 20), (0, 29));
/// coredns/helm: `charts/coredns`.
pub(super) const COREDNS: Chart = chart("coredns", (1, 29), (1, 46));
/// kubernetes/ingress-nginx: `charts/ingress-nginx`.
pub(super) const INGRESS_NGINX: Chart = chart("ingress-nginx", (4, 8), (4, 15));
/// kedacore/charts: `keda`.
pub(super) const KEDA: Chart = chart("keda", (2, 12), (2, 20));
/// kyverno/kyverno: `charts/kyverno`.
pub(super) const KYVERNO: Chart = chart("kyverno", (3, 0), (3, 9));
/// kubernetes-sigs/metrics-server: `charts/metrics-server`.
pub(super) const METRICS_SERVER: Chart = chart("metrics-server", (3, 11), (3, 13));
/// hashicorp/vault-helm.
pub(super) const VAULT: Chart = chart("vault", (0, 27), (0, 34));
/// kubernetes-sigs/kueue: `charts/kueue`.
const KUEUE: Chart = chart("kueue", (0, 9), (0, 18));
/// kubernetes-sigs/node-feature-discovery: `deployment/helm/node-feature-discovery`.
const NFD: Chart = chart("node-feature-discovery", (0, 18), (0, 19));
/// kubernetes-csi/csi-driver-nfs: `charts`. In 4.9.0, `templates/csi-nfs-controller.yaml` drops any
/// `controller.affinity`.
const NFS: Chart = Chart { faulty: &[(4, 9)], ..chart("csi-driver-nfs", (4, 6), (4, 13)) };

/// Returns the public chart of a component that GPUStack's operator bundles.
pub(crate) const fn of_component(id: ComponentId) -> Option<&'static Chart> {
    match id {
        ComponentId::Kueue => Some(&KUEUE),
        ComponentId::NfdMaster | ComponentId::NfdGc => Some(&NFD),
        ComponentId::NfsController => Some(&NFS),
        ComponentId::Worker | ComponentId::S3Controller | ComponentId::SnapshotController => None,
    }
}

impl Chart {
    /// Returns whether a release is of this chart, given the `helm.sh/chart` labels of its objects.
    /// Any other chart among them may be the parent, whose keys have a prefix.
    pub(crate) fn is_top_level(&self, labels: &[&str]) -> bool {
        let is_own = |label: &&str| version_in(label, self.name).is_some_and(|v| self.has_keys(v));
        let is_subchart =
            |label: &&str| self.subcharts.iter().any(|name| version_in(label, name).is_some());
        labels.iter().any(is_own) && labels.iter().all(|label| is_own(label) || is_subchart(label))
    }

    fn has_keys(&self, version: Version) -> bool {
        let (oldest, newest) = self.checked;
        // Some charts have 0.0.0 in git, and get their version when they are packaged.
        version == (0, 0)
            || version >= oldest && version.0 <= newest.0 && !self.faulty.contains(&version)
    }
}

/// Parses a label of the form `NAME-VERSION`, if it has this name.
fn version_in(label: &str, name: &str) -> Option<Version> {
    let version = label.strip_prefix(name)?.strip_prefix('-')?;
    let mut numbers = version.trim_start_matches('v').split('.');
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_hold_from_the_oldest_checked_version_to_the_next_major_one() {
        for (label, expected) in [
            ("argo-cd-6.9.0", false),
            ("argo-cd-7.0.0", true),
            ("argo-cd-10.40.1", true),
            ("argo-cd-11.0.0", false),
            ("argo-cd-apps-7.0.0", false),
        ] {
            assert_eq!(ARGO_CD.is_top_level(&[label]), expected, "{label}");
        }
        assert!(CERT_MANAGER.is_top_level(&["cert-manager-v1.16.2"]));
        assert!(!NFS.is_top_level(&["csi-driver-nfs-v4.9.0"]));
        assert!(NFS.is_top_level(&["csi-driver-nfs-4.10.0"]));
    }

    #[test]
    fn a_release_with_another_chart_has_no_known_keys() {
        assert!(ARGO_CD.is_top_level(&["argo-cd-8.0.0", "redis-ha-4.33.7"]));
        assert!(!ARGO_CD.is_top_level(&["argo-cd-8.0.0", "platform-1.0.0"]));
        assert!(!ARGO_CD.is_top_level(&["redis-ha-4.33.7"]) && !ARGO_CD.is_top_level(&[]));
    }
}
