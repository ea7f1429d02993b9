//! What is known of a drainer.

use crate::document::drained_by::{Afterwards, DrainedBy};
use crate::kubernetes::drain::{DrainFlags, Exception};

use super::marks::Mark;
use crate::document::words::minutes;

/// A drainer. Its values are its defaults.
#[derive(Clone, Copy, Debug)]
pub struct Drainer {
    /// Its name behind `--by`.
    pub name: &'static str,
    /// Other names for it there.
    pub also: &'static [&'static str],
    /// What it is in a sentence, such as `an EKS node group update`.
    pub title: &'static str,
    /// For how many minutes it asks for pods that may not go; `None`: until somebody acts.
    pub patience: Option<u64>,
    /// Where something else is set in the cluster.
    pub limit: Limit,
    /// What comes then.
    pub end: End,
    /// Whether a node that it skips stays cordoned.
    pub keeps_cordon: bool,
    /// The pods that it takes.
    pub pods: Pods,
    /// In which order they go.
    pub order: Order,
    /// The percentage of its nodes that it drains at a time. It always drains one at least.
    pub percent_at_once: usize,
    /// Whether a new node comes, and when.
    pub new_node: NewNode,
    /// What becomes of the old one.
    pub old_node: OldNode,
    /// Whether it cordons all of its nodes before it drains the first one.
    pub cordons_all: bool,
    /// What it asks of disruption budgets before it begins.
    pub demands: Demand,
    /// What it says when it gives up, or goes on past a budget, and where.
    pub says: &'static str,
    /// Its own settings that help.
    pub settings: &'static [Setting],
    /// What neither its documentation nor a source tells, and what is supposed.
    pub open: &'static [&'static str],
    /// The label that tells to which of its pools a node belongs.
    pub pool: Option<&'static str>,
    /// By any of these the nodes are known that it drains.
    pub owns: &'static [Mark],
    /// By any of these a node is known that it drains now.
    pub busy: &'static [Mark],
    /// The names under which it writes to the API server.
    pub writes: &'static [&'static str],
    /// What this was read from.
    pub sources: &'static [&'static str],
}

/// Which object says for how long a drainer waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// None that can be read.
    Fixed,
    /// `terminationGracePeriod` of the node's NodeClaim.
    NodeClaim,
    /// The drain timeout of the node's Machine.
    Machine,
    /// A flag of a DaemonSet whose name holds this, and the one with which it goes on after that.
    DaemonSet {
        /// The part of its name.
        name: &'static str,
        /// The flag with a time.
        flag: &'static str,
        /// The flag to go on.
        force: &'static str,
    },
}

/// What comes at the end of its patience.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// It has no end.
    Never,
    /// The run stops, with nodes half done.
    Fails,
    /// The pod is deleted past its budget, and the run goes on.
    Breaks,
    /// This node is left out, and the run goes on.
    Skips,
    /// It does not begin while a pod may not go.
    Refuses,
}

/// Which pods it takes, where that is not what `kubectl drain --force` takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pods {
    /// All but those of DaemonSets and static ones.
    All,
    /// The same; one without a controller ends the drain.
    Managed,
    /// Those of DaemonSets, too; it waits for those with `karpenter.sh/do-not-disrupt`.
    Karpenter,
    /// It does not begin with a pod that has no controller, local data, or a mark against it.
    Movable,
    /// Those with a GPU alone.
    Accelerated,
    /// None: it waits until they end by themselves.
    Awaited,
    /// All of them end with the machine, at once.
    Killed,
}

/// In which order pods go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// All at once.
    Together,
    /// One group after the other.
    Groups(&'static str),
}

/// What is asked of every disruption budget of the cluster before the first node is touched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demand {
    Nothing,
    /// That it can allow an eviction.
    Possible,
    /// That it allows one now.
    Now,
}

/// Whether a new node comes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewNode {
    None,
    /// It is Ready before the old one is drained.
    First,
    /// As many as there are old ones are Ready before the first of these is drained.
    AllFirst,
    /// It comes once the old one is gone.
    Last,
    /// It is made for the pods that stay Pending.
    WhenPending,
}

/// What becomes of the old node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldNode {
    /// It is deleted, with its disks.
    Gone,
    /// It comes back by its name, with an empty disk.
    Wiped,
    /// It comes back as it was.
    Returns,
}

/// A setting of its own.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// What it does.
    pub text: &'static str,
    /// The words of a command, with `{node}`, `{pool}`, `{machine}` and `{namespace}` for what they are
    /// about; empty for none. What only the user knows stands in capitals.
    pub command: &'static str,
}

impl Drainer {
    /// What others are given as far as they do the same.
    pub(super) const KUBECTL: Self = Self {
        name: "kubectl",
        also: &[],
        title: "kubectl drain",
        patience: None,
        limit: Limit::Fixed,
        end: End::Never,
        pods: Pods::All,
        order: Order::Together,
        percent_at_once: 0,
        keeps_cordon: false,
        new_node: NewNode::None,
        old_node: OldNode::Returns,
        cordons_all: false,
        demands: Demand::Nothing,
        says: "",
        settings: &[],
        open: &[],
        pool: None,
        owns: &[],
        busy: &[],
        writes: &["kubectl"],
        sources: &["kubernetes/kubectl: `pkg/drain/drain.go`, `pkg/drain/filters.go`"],
    };

    /// Which pods it takes, as rules read it.
    pub fn flags(&self) -> DrainFlags {
        DrainFlags {
            force: self.pods != Pods::Managed,
            unlike_kubectl: match self.pods {
                Pods::All | Pods::Managed | Pods::Killed => None,
                Pods::Karpenter => Some(Exception::DoNotDisrupt),
                Pods::Movable => Some(Exception::Movable),
                Pods::Accelerated => Some(Exception::Accelerated),
                Pods::Awaited => Some(Exception::All),
            },
            // Of what should have ended a minute ago Karpenter takes no notice
            // (kubernetes-sigs/karpenter: `pkg/utils/pod/scheduling.go`, IsStuckTerminating).
            skip_wait_for_delete_timeout: i64::from(self.pods == Pods::Karpenter) * 60,
            ..DrainFlags::default()
        }
    }

    /// What a sentence begins with.
    pub fn subject(&self) -> String {
        match self.title.strip_prefix('a') {
            Some(rest) if rest.starts_with([' ', 'n']) => format!("A{rest}"),
            _ => self.title.to_owned(),
        }
    }

    /// For how long it tries, such as `15 min` or `1 h`.
    pub fn waits(&self) -> Option<String> {
        self.patience.map(minutes)
    }

    /// Whether one run of it replaces all nodes of a pool, so that each may delay or end it.
    pub fn replaces_pools(&self) -> bool {
        let comes = matches!(self.new_node, NewNode::First | NewNode::AllFirst | NewNode::Last);
        self.pool.is_some() && comes && self.end != End::Skips
    }

    /// Whether a node that it drains does not come back with what it held.
    pub fn loses_disks(&self) -> bool {
        self.old_node != OldNode::Returns
    }

    /// How findings speak of it.
    pub fn in_findings(&self) -> DrainedBy {
        let afterwards = match self.old_node {
            OldNode::Gone => Afterwards::Deleted,
            OldNode::Wiped | OldNode::Returns => Afterwards::Returns,
        };
        DrainedBy {
            title: self.title,
            afterwards,
            skips: self.end == End::Skips && !self.keeps_cordon,
        }
    }
}
