//! Who drains, in the words of findings. Only after kubectl does the user uncordon a node.

/// What becomes of a node after its drain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFate {
    /// The user uncordons it.
    Uncordoned,
    /// The drainer brings it back.
    Returns,
    Deleted,
}

/// A drainer, as findings name it.
#[derive(Clone, Copy, Debug)]
pub struct DrainedBy {
    /// The subject of a sentence, such as `kubectl drain`.
    pub title: &'static str,
    pub node_fate: NodeFate,
    /// Whether it gives up on a node that does not drain, and leaves that node in service.
    pub skips_blocked_nodes: bool,
}

impl DrainedBy {
    pub const KUBECTL: Self = Self {
        title: "kubectl drain",
        node_fate: NodeFate::Uncordoned,
        skips_blocked_nodes: false,
    };

    /// Whether the user runs the drain, and can give it flags.
    pub fn is_kubectl(self) -> bool {
        self.node_fate == NodeFate::Uncordoned
    }

    /// The subject of a sentence about a single step of the drain.
    pub fn name(self) -> &'static str {
        if self.is_kubectl() { "kubectl" } else { self.title }
    }

    /// The state of a node that did not drain.
    pub fn describe_blocked_node(self, node: &str) -> String {
        format!("{node} stays {}", if self.skips_blocked_nodes { "in service" } else { "cordoned" })
    }

    /// How long a pod waits that needs the room of these nodes.
    pub fn describe_wait_for_nodes(self, nodes: &[&str]) -> String {
        let (nodes, are) = subject_and_verb(nodes);
        match self.node_fate {
            NodeFate::Uncordoned => format!("until you uncordon {nodes}"),
            NodeFate::Returns => format!("until {nodes} {are} back"),
            NodeFate::Deleted => "until another node takes it".to_owned(),
        }
    }

    /// How long a pod waits that these nodes do not take back.
    pub fn describe_lasting_wait(self, nodes: &[&str]) -> String {
        let (nodes, are) = subject_and_verb(nodes);
        match self.node_fate {
            NodeFate::Uncordoned => format!("even after you uncordon {nodes}"),
            NodeFate::Returns => format!("even when {nodes} {are} back"),
            NodeFate::Deleted => "afterwards".to_owned(),
        }
    }
}

/// Stands for the drained nodes in a sentence that does not name them.
pub const NODE_PLACEHOLDER: &[&str] = &["the node"];

fn subject_and_verb<'a>(nodes: &[&'a str]) -> (&'a str, &'static str) {
    match nodes {
        [node] => (node, "is"),
        _ => ("the nodes", "are"),
    }
}
