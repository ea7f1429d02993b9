//! The cluster state that all rules read, including a record of what could not be read.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use serde::Serialize;

use super::change_lookups::ChangeLookups;
use super::config_maps::NodeGroup;
pub use super::coverage::{MISSING_NODE_STATUS, NotRead, NotReadReason, Scope};
use super::dry_run_results::DryRunResults;
use super::input_error::InputError;
use super::kinds::Kind;
use super::listings::Listings;
use super::objects::{Node, PersistentVolume, Pod};
use crate::cluster::sync_records::SyncRecords;

/// The origin of a snapshot's objects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SnapshotSource {
    /// A running API server.
    Live,
    #[default]
    Files,
}

/// The version that the API server reports at `/version`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerVersion {
    /// The full version string, such as `v1.36.3`.
    pub git_version: String,
}

impl ServerVersion {
    /// Returns the minor version, such as 36, or `None` if the string is not a 1.x version.
    pub fn minor(&self) -> Option<u32> {
        let rest = self.git_version.trim_start_matches('v').strip_prefix("1.")?;
        rest.split(|character: char| !character.is_ascii_digit()).next()?.parse().ok()
    }

    /// Returns the minor and the patch version. A missing patch version counts as 0.
    pub(crate) fn minor_and_patch(&self) -> Option<(u32, u32)> {
        let rest = self.git_version.split('.').nth(2).unwrap_or_default();
        let patch = rest.split(|character: char| !character.is_ascii_digit()).next()?;
        Some((self.minor()?, patch.parse().unwrap_or(0)))
    }
}

/// An assumption that a result depends on.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(rename = "Assumed"))]
pub struct Assumption {
    /// The assumption.
    pub what: String,
    /// The reason for the assumption: the missing data, or the flag that requested it.
    pub why: String,
    #[serde(skip)]
    pub basis: AssumptionBasis,
}

impl Assumption {
    pub(crate) fn is_given(&self) -> bool {
        self.basis == AssumptionBasis::Given
    }

    pub(crate) fn is_about_unread_objects(&self) -> bool {
        matches!(self.basis, AssumptionBasis::Unread | AssumptionBasis::Minor)
    }
}

/// Why an assumption is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AssumptionBasis {
    /// The objects that record the fact were not read.
    Unread,
    /// The same, but the fact decides only findings of severity `info`.
    Minor,
    /// Their list has failed, so another run may read them.
    FailedList,
    /// No Kubernetes object records the fact, so reading more would not settle it.
    Unknowable,
    /// The user asked for it.
    Given,
}

/// The objects read from a cluster at one point in time. Dereferences to its [`Listings`].
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    pub source: SnapshotSource,
    /// Name of the kubeconfig context.
    pub context: Option<String>,
    /// URL of the API server.
    pub server: Option<String>,
    pub server_version: Option<ServerVersion>,
    /// Time of the read by the API server's clock. `None` for files without a timestamp.
    pub observed_at: Option<Timestamp>,
    /// Whether the files are declared to hold the whole cluster, as with `--complete`.
    pub complete: bool,
    /// Evidence that the files are incomplete despite `--complete`. If set, `complete` is false.
    pub contradiction: Option<InputError>,
    /// Number of files and documents in directories that were skipped because they are not
    /// Kubernetes objects.
    pub skipped_inputs: usize,
    /// One clause for each file that shows objects to be missing, such as a skipped one.
    pub omissions: Vec<String>,
    /// The files from which objects came.
    pub origins: Arc<super::files::Origins>,
    /// The pods whose node is not among the nodes in the files.
    pub stray_pods: Arc<[Pod]>,
    /// kubeadm's `controlPlaneEndpoint`, the address at which kubelets reach the API servers. Empty
    /// if it is unset, and `None` if it was not read.
    pub control_plane_endpoint: Option<String>,
    /// The groups in the Cluster Autoscaler's status. Empty if there is no such status, and `None`
    /// if it was not read.
    pub node_groups: Option<Vec<NodeGroup>>,
    /// Whether the objects come from an older snapshot file, which may not have recorded `preStop`
    /// hooks, probe delays and readiness gates.
    pub lacks_lifecycle_fields: bool,
    pub objects: Listings,
    /// Assumptions made in place of data that was not read.
    pub assumptions: Vec<Assumption>,
    /// The parts of the assumed changes that were not checked, each with the reason.
    pub unchecked_changes: Vec<(String, String)>,
    /// Kind, namespace and name of each Deployment, Job and StatefulSet that was inferred.
    pub inferred: BTreeSet<(Kind, String, String)>,
    /// Why Services were not read, if they count as read only by an assumption about webhooks.
    pub assumed_services: Option<NotRead>,
    /// Whether some objects that affect pod admission, such as quotas, were not read.
    pub admission_assumed: bool,
    /// Results of server-side dry runs.
    pub dry_runs: Arc<DryRunResults>,
    /// Responses of Helm and the API server to the changes of `--with`.
    pub change_lookups: Arc<ChangeLookups>,
    /// The previous state of the applications of Argo CD and Flux.
    pub sync_records: Arc<SyncRecords>,
}

impl Snapshot {
    /// Returns whether a workload was inferred instead of being read.
    pub(crate) fn is_inferred(&self, kind: Kind, namespace: &str, name: &str) -> bool {
        self.inferred.contains(&(kind, namespace.to_owned(), name.to_owned()))
    }
}

impl std::ops::Deref for Snapshot {
    type Target = Listings;

    fn deref(&self) -> &Listings {
        &self.objects
    }
}

impl Snapshot {
    /// Returns whether an object that is missing from a scope that was read is also missing from
    /// the cluster. This holds for live reads and for complete files.
    pub(crate) fn is_authoritative(&self) -> bool {
        self.source == SnapshotSource::Live || self.complete
    }

    /// Like [`Self::is_authoritative`], but also true for a snapshot with a time, which was read from a server.
    pub(crate) fn has_whole_lists(&self) -> bool {
        self.is_authoritative() || self.observed_at.is_some()
    }

    /// Returns why the Services of a namespace were not read, even if an assumption replaces them.
    pub(crate) fn unread_services(&self, namespace: &str) -> Option<NotRead> {
        let assumed = self.assumed_services.as_ref();
        let assumed = assumed.filter(|_| self.services.loaded_in_namespace(namespace).is_empty());
        assumed.cloned().or_else(|| self.services.in_namespace(namespace).err())
    }

    /// Returns whether any list request was forbidden.
    pub(crate) fn has_forbidden_lists(&self) -> bool {
        self.read_failures().any(|missing| missing.reason == NotReadReason::Forbidden)
    }

    /// Returns whether any list request was forbidden or has failed.
    pub(crate) fn has_unlisted_kinds(&self) -> bool {
        self.read_failures().any(|missing| missing.reason.is_about_request())
    }

    fn read_failures(&self) -> impl Iterator<Item = &NotRead> {
        // Older roles lack these kinds, and an assumption replaces them.
        let kinds = Kind::ALL.iter().filter(|kind| {
            !matches!(kind, Kind::NodePool | Kind::LonghornReplica | Kind::LonghornSetting)
                && !kind.is_supplementary()
        });
        let outcomes = kinds.flat_map(|kind| self.objects.coverage(*kind));
        outcomes.filter_map(|(_, outcome)| outcome.as_ref().err())
    }

    /// Returns the volume to which a claim is bound, if both were read.
    pub(crate) fn bound_volume(&self, namespace: &str, claim: &str) -> Option<&PersistentVolume> {
        self.volumes.find("", &self.claims.find(namespace, claim)?.spec.volume_name)
    }

    /// Returns whether the pod is Running and not terminating, on a node with a responsive kubelet.
    /// The pod need not be Ready.
    pub(crate) fn is_pod_running(&self, pod: &Pod) -> bool {
        pod.status.phase == "Running"
            && !pod.metadata.is_terminating()
            && self.is_kubelet_responsive(pod)
    }

    /// Returns whether the kubelet on the pod's node is responsive. Defaults to true if the pod is
    /// unbound or its node was not read.
    pub(crate) fn is_kubelet_responsive(&self, pod: &Pod) -> bool {
        let node = pod.node().and_then(|node| self.nodes.find("", node));
        node.is_none_or(Node::is_reachable)
    }
}
