//! The types that describe a drainer in the catalog.

use crate::cluster::objects::FIELD_MANAGER;
use crate::cluster::snapshot::{Assumption, AssumptionBasis};
use crate::document::drained_by::{DrainedBy, NodeFate};

use super::marks::NodeMark;
use crate::document::phrasing::format_minutes;

/// A tool or controller that drains nodes, described with its default settings.
#[derive(Clone, Copy, Debug)]
pub struct Drainer {
    /// The drainer's name as a value of `--by`.
    pub name: &'static str,
    /// Aliases accepted by `--by`.
    pub aliases: &'static [&'static str],
    /// Display name for use in a sentence, such as `an EKS node group update`.
    pub title: &'static str,
    /// Drain timeout in minutes. `None` means that it retries blocked evictions indefinitely.
    pub timeout_minutes: Option<u64>,
    /// Where the cluster can override the timeout.
    pub timeout_source: TimeoutSource,
    /// Behavior when the timeout expires.
    pub on_timeout: TimeoutAction,
    /// Whether a node that it skips stays cordoned.
    pub keeps_cordon: bool,
    /// How to keep it away from work in progress, if it drains by itself at any time.
    pub protection: Option<&'static str>,
    /// The pods that the drainer evicts.
    pub pod_selection: PodSelection,
    /// Whether the drainer evicts pods without a controller. Otherwise one such pod stops the
    /// drain.
    pub force: bool,
    /// Whether the drainer evicts pods with an emptyDir. Otherwise one such pod stops the drain.
    pub deletes_empty_dirs: bool,
    /// The remedy if a pod stops the drain for one of these two reasons.
    pub refusal_remedy: Option<&'static str>,
    /// Label selector for the pods that it evicts. Empty selects all.
    pub pod_selector: &'static str,
    /// The grace period that it gives every pod, instead of the pod's own.
    pub grace_seconds: Option<i64>,
    /// The mark that makes it leave a node alone.
    pub exclusion: Option<Exclusion>,
    /// Whether the drainer reboots the node, which stops the pods that it did not select.
    pub reboots: bool,
    /// The order in which it evicts pods.
    pub order: EvictionOrder,
    /// Percentage of its nodes that it drains concurrently, with a minimum of one node.
    pub concurrency_percent: usize,
    /// The estimated least time from the end of one drain to the start of the next. No drainer waits
    /// for the replacements of the evicted pods.
    pub pause_seconds: u32,
    /// The setting that lengthens that pause.
    pub pause_setting: Option<&'static str>,
    /// Whether and when it creates a replacement node.
    pub new_node: NewNodeTiming,
    /// Fate of the drained node.
    pub old_node: OldNodeFate,
    /// Whether the drainer cordons all of its nodes before it drains the first one.
    pub cordons_all: bool,
    /// Requirement on PDBs before the drainer starts.
    pub pdb_precondition: PdbPrecondition,
    /// The message it reports when it gives up or bypasses a PDB, and where that appears.
    pub timeout_message: &'static str,
    /// The drainer's settings to suggest as remedies.
    pub settings: &'static [DrainerSetting],
    /// The entry's assumptions: settings that are not read, and undocumented behavior.
    pub fixed_assumptions: &'static [&'static str],
    /// The assumption that applies only if the object in `timeout_source` was not read.
    pub unread_timeout_assumption: Option<&'static str>,
    /// The node label that names the node pool.
    pub pool_label: Option<&'static str>,
    /// Marks that identify the nodes it manages. Any one is sufficient.
    pub ownership_marks: &'static [NodeMark],
    /// Marks that identify a node it is currently draining. Any one is sufficient.
    pub draining_marks: &'static [NodeMark],
    /// The field manager names that it uses when writing to the API server.
    pub field_managers: &'static [&'static str],
    /// The sources for this entry.
    pub sources: &'static [&'static str],
}

/// A label or annotation of a node that excludes it from a drainer's work if its value is `true`.
#[derive(Clone, Copy, Debug)]
pub struct Exclusion {
    pub key: &'static str,
    pub is_label: bool,
    /// The update that an excluded node does not get, or `None` if it misses nothing.
    pub misses: Option<&'static str>,
}

/// The object that configures a drainer's timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeoutSource {
    /// No readable object configures it.
    Fixed,
    /// `terminationGracePeriod` of the node's NodeClaim.
    NodeClaim,
    /// The drain timeout of the node's Machine.
    Machine,
    /// Command-line flags of the drainer's DaemonSet.
    DaemonSet {
        /// A substring of the DaemonSet's name.
        name: &'static str,
        /// The flag that sets the timeout.
        flag: &'static str,
        /// The flag that makes it proceed after the timeout.
        force: &'static str,
    },
}

/// The behavior of a drainer when its timeout expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeoutAction {
    /// The drainer has no timeout.
    Never,
    /// The drainer aborts the run, leaving some nodes unfinished.
    Fails,
    /// The drainer deletes the pod despite its PDB and continues.
    ForcesDeletion,
    /// The drainer skips the node and continues.
    Skips,
    /// The drainer does not start while any pod cannot be evicted.
    Refuses,
}

/// Which pods a drainer selects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodSelection {
    /// All pods except DaemonSet pods and static pods.
    All,
    /// Like `All`, but it skips pods without a controller.
    Controlled,
    /// Like `All`, but it skips or waits for pods with the label `cluster.x-k8s.io/drain`.
    ClusterApi,
    /// DaemonSet pods too. It waits for pods with `karpenter.sh/do-not-disrupt`.
    Karpenter,
    /// The drainer does not start if a pod has no controller, has local data, or is marked as not
    /// evictable.
    Movable,
    /// Only pods that use a GPU.
    Accelerated,
    /// None. It waits for pods to finish on their own.
    Awaited,
    /// All pods are killed at once when the machine stops.
    Killed,
}

/// The order in which a drainer evicts pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EvictionOrder {
    /// All at once.
    Together,
    /// One group at a time.
    Groups(&'static str),
}

/// The precondition that every PDB in the cluster must meet before the first node is drained.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdbPrecondition {
    Nothing,
    /// The PDB must be able to allow an eviction in principle.
    CanEverAllow,
    /// The PDB must allow an eviction now.
    AllowsNow,
}

/// Whether and when a replacement node is created.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewNodeTiming {
    None,
    /// The replacement is Ready before the old node is drained.
    First,
    /// Replacements for all old nodes are Ready before the first one is drained.
    AllFirst,
    /// The replacement is created after the old node is removed.
    Last,
    /// A node is created for pods that stay Pending.
    WhenPending,
}

/// The fate of a node after it is drained.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldNodeFate {
    /// The node is deleted along with its disks.
    Gone,
    /// The node returns under the same name with an empty disk.
    Wiped,
    /// The node returns unchanged.
    Returns,
}

/// A drainer setting to suggest as a remedy.
#[derive(Clone, Copy, Debug)]
pub struct DrainerSetting {
    /// Description of the setting's effect.
    pub text: &'static str,
    /// Command template, or empty if there is none. `{node}`, `{pool}`, `{machine}` and
    /// `{namespace}` are substituted. Values that the user must supply are in capitals.
    pub command: &'static str,
    /// Whether it only gives the drainer more time, which helps only against slow pods. Its command
    /// has `{minutes}`.
    pub only_waits: bool,
}

impl Drainer {
    /// The defaults for all entries: `kubectl drain --force`.
    pub(super) const FORCED_KUBECTL: Self = Self {
        name: "kubectl",
        aliases: &[],
        title: "kubectl drain",
        timeout_minutes: None,
        timeout_source: TimeoutSource::Fixed,
        on_timeout: TimeoutAction::Never,
        pod_selection: PodSelection::All,
        force: true,
        deletes_empty_dirs: true,
        refusal_remedy: None,
        protection: None,
        pod_selector: "",
        grace_seconds: None,
        exclusion: None,
        reboots: false,
        order: EvictionOrder::Together,
        concurrency_percent: 0,
        // The time for a reboot, a new image or a new machine.
        pause_seconds: 120,
        pause_setting: None,
        keeps_cordon: false,
        new_node: NewNodeTiming::None,
        old_node: OldNodeFate::Returns,
        cordons_all: false,
        pdb_precondition: PdbPrecondition::Nothing,
        timeout_message: "",
        settings: &[],
        fixed_assumptions: &[],
        unread_timeout_assumption: None,
        pool_label: None,
        ownership_marks: &[],
        draining_marks: &[],
        field_managers: &["kubectl", FIELD_MANAGER],
        sources: &["kubernetes/kubectl: `pkg/drain/drain.go`, `pkg/drain/filters.go`"],
    };

    /// Returns everything that a prediction for this drainer assumes.
    pub fn assumptions(&self) -> Vec<&'static str> {
        self.unread_timeout_assumption
            .into_iter()
            .chain(self.fixed_assumptions.iter().copied())
            .collect()
    }

    /// Returns the assumptions as an entry of a document's header.
    pub fn assumed(&self) -> Option<Assumption> {
        let assumptions = self.assumptions();
        (!assumptions.is_empty()).then(|| Assumption {
            what: format!("for {}, {}", self.title, assumptions.join(", and that ")),
            why: "its settings were not read, or its behavior is not documented".to_owned(),
            basis: AssumptionBasis::Unknowable,
        })
    }

    /// Returns the title with its article capitalized, for the start of a sentence.
    pub(crate) fn capitalized_title(&self) -> String {
        match self.title.strip_prefix('a') {
            Some(rest) if rest.starts_with([' ', 'n']) => format!("A{rest}"),
            _ => self.title.to_owned(),
        }
    }

    /// Formats the timeout, such as `15 min` or `1 h`.
    pub fn format_timeout(&self) -> Option<String> {
        self.timeout_minutes.map(format_minutes)
    }

    /// Returns whether one run replaces all nodes of a pool, so that any node can delay or abort
    /// it.
    pub(crate) fn replaces_pools(&self) -> bool {
        let creates_node = matches!(
            self.new_node,
            NewNodeTiming::First | NewNodeTiming::AllFirst | NewNodeTiming::Last
        );
        self.pool_label.is_some() && creates_node && self.on_timeout != TimeoutAction::Skips
    }

    /// Returns whether a drained node loses its local data.
    pub(crate) fn loses_local_data(&self) -> bool {
        self.old_node != OldNodeFate::Returns
    }

    /// Returns the description of this drainer that findings use.
    pub(crate) fn drained_by(&self) -> DrainedBy {
        let node_fate = match self.old_node {
            OldNodeFate::Gone => NodeFate::Deleted,
            OldNodeFate::Wiped | OldNodeFate::Returns => NodeFate::Returns,
        };
        DrainedBy {
            title: self.title,
            node_fate,
            skips_blocked_nodes: self.on_timeout == TimeoutAction::Skips && !self.keeps_cordon,
            can_wait_longer: self.settings.iter().any(|setting| setting.only_waits),
            waits_for_replacements: false,
        }
    }
}
