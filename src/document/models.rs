//! Models that GPUStack serves from the drained nodes.

use serde::Serialize;

/// What becomes of a model's pod in the drain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ModelFate {
    /// It is not evicted.
    Stays,
    /// It is evicted, and GPUStack starts it on the same node again.
    Returns,
    /// It is evicted, and its successor waits for the uncordon.
    Waits,
    /// It is evicted, and no worker of GPUStack's is there: its server may start it elsewhere.
    Moves,
}

/// A model's pod on a drained node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ServedModel {
    /// Model, as GPUStack calls it.
    pub model: String,
    /// Namespace of its pod.
    pub namespace: String,
    pub pod: String,
    pub node: String,
    /// Other nodes that the same replica runs on: it ends as a whole.
    pub spans: Vec<String>,
    /// Nodes off the drained ones with another replica; `null` where that was not read.
    pub replicas_on: Option<Vec<String>>,
    /// The pod that starts it again; `null` where none runs on the node.
    pub started_again_by: Option<String>,
    /// What becomes of it.
    pub fate: ModelFate,
    /// How often it is loaded because of the drain and a reboot after it.
    pub loads: usize,
}

impl ServedModel {
    /// Whether no other replica runs.
    pub fn alone(&self) -> bool {
        self.replicas_on.as_ref().is_some_and(Vec::is_empty)
    }

    /// Where it runs, in one sentence.
    pub fn told(&self) -> String {
        let spans = match self.spans.as_slice() {
            [] => String::new(),
            nodes => format!(" and {} as one replica", nodes.join(", ")),
        };
        let replicas = match self.replicas_on.as_deref() {
            Some([]) => "no other replica runs".to_owned(),
            Some(nodes) => format!("another replica runs on {}", nodes.join(", ")),
            None => "whether another replica runs was not read".to_owned(),
        };
        format!("{} runs on {}{spans}, and {replicas}", self.pod, self.node)
    }
}

/// A step of the way on which no model is interrupted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MovingStep {
    /// What it does.
    pub text: String,
    /// The command lines, one after the other.
    pub commands: Vec<String>,
}
