//! The drainer as findings describe it. The user uncordons a node only after a drain by kubectl.

/// The state of a node after its drain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFate {
    /// The user uncordons the node.
    Uncordoned,
    /// The drainer returns the node to service.
    Returns,
    Deleted,
}

/// A drainer, as findings name it.
#[derive(Clone, Copy, Debug)]
pub struct DrainedBy {
    /// The subject of a sentence, such as `kubectl drain`.
    pub title: &'static str,
    pub node_fate: NodeFate,
    /// Whether the drainer gives up on a node that does not drain, and leaves that node in service.
    pub skips_blocked_nodes: bool,
    /// Whether the user can raise its time limit.
    pub can_wait_longer: bool,
    /// Whether it takes the next node only when the replacements from the last one are Ready.
    pub waits_for_replacements: bool,
}

impl DrainedBy {
    pub const KUBECTL: Self = Self {
        title: "kubectl drain",
        node_fate: NodeFate::Uncordoned,
        skips_blocked_nodes: false,
        can_wait_longer: true,
        waits_for_replacements: false,
    };

    /// The command `drain`, which runs kubectl for one node at a time.
    pub(crate) const PLUGIN: Self = Self { waits_for_replacements: true, ..Self::KUBECTL };

    /// Returns whether the user runs the drain, and can therefore pass flags to it.
    pub(crate) fn is_kubectl(self) -> bool {
        self.node_fate == NodeFate::Uncordoned
    }

    /// Returns the subject of a sentence about a single step of the drain.
    pub fn name(self) -> &'static str {
        if self.is_kubectl() { "kubectl" } else { self.title }
    }

    /// Describes the state of a node that did not drain.
    pub(crate) fn describe_blocked_node(self, node: &str) -> String {
        format!("{node} stays {}", if self.skips_blocked_nodes { "in service" } else { "cordoned" })
    }

    /// Describes how long a pod waits if it needs the capacity of these nodes.
    pub(crate) fn describe_wait_for_nodes(self, nodes: &[&str]) -> String {
        let (nodes, are) = subject_and_verb(nodes);
        match self.node_fate {
            NodeFate::Uncordoned => format!("until you uncordon {nodes}"),
            NodeFate::Returns => format!("until {nodes} {are} back"),
            NodeFate::Deleted => "until another node takes it".to_owned(),
        }
    }

    /// Describes how long a pod waits if it cannot return to these nodes.
    pub(crate) fn describe_wait_without_return(self, nodes: &[&str]) -> String {
        let (nodes, are) = subject_and_verb(nodes);
        match self.node_fate {
            NodeFate::Uncordoned => format!("even after you uncordon {nodes}"),
            NodeFate::Returns => format!("even when {nodes} {are} back"),
            NodeFate::Deleted => "afterwards".to_owned(),
        }
    }
}

/// The placeholder for the drained nodes in a sentence that does not name them.
pub(crate) const NODE_PLACEHOLDER: &[&str] = &["the node"];

fn subject_and_verb<'a>(nodes: &[&'a str]) -> (&'a str, &'static str) {
    match nodes {
        [node] => (node, "is"),
        _ => ("the nodes", "are"),
    }
}
