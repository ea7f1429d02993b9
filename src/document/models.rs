//! Models that GPUStack serves from the drained nodes.

use serde::Serialize;

/// The shell functions that move models, for the printed steps and for the script of `drain-plan`.
pub(crate) const MIGRATION_FUNCTIONS: &str = include_str!("migration.sh");

/// The effect of a drain on a model's pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ModelFate {
    /// The pod is not evicted.
    Stays,
    /// The pod is evicted, and GPUStack restarts it on the same node.
    Returns,
    /// The pod is evicted, and its replacement waits for the uncordon.
    Waits,
    /// The pod is evicted, and GPUStack's server may start it on another node.
    Moves,
}

/// A model's pod on a drained node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ServedModel {
    /// Name of the model in GPUStack.
    pub model: String,
    /// Role of the pod, such as `decode`. Absent unless GPUStack splits the model into roles.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// Namespace of the pod.
    pub namespace: String,
    /// Name of the pod.
    pub pod: String,
    /// Node of the pod.
    pub node: String,
    /// Other nodes that the same replica runs on. The replica stops on all of them.
    pub spans: Vec<String>,
    /// Nodes outside the drain that have another replica; `null` if they were not read.
    pub replicas_on: Option<Vec<String>>,
    /// The pod that restarts the model; `null` if none runs on the node.
    pub started_again_by: Option<String>,
    /// The effect of the drain on the pod.
    pub fate: ModelFate,
    /// Number of model loads caused by the drain and a following reboot.
    pub loads: usize,
}

impl ServedModel {
    /// Returns the name for use in a sentence.
    pub(crate) fn title(&self) -> String {
        super::preflight::name_with_role(&self.model, self.role.as_deref())
    }

    /// Returns whether the model is known to have no other replica.
    pub(crate) fn is_only_replica(&self) -> bool {
        self.replicas_on.as_ref().is_some_and(Vec::is_empty)
    }

    /// Describes in one sentence where the model runs.
    pub fn describe(&self) -> String {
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

/// A step in moving models without interrupting them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "MovingStep"))]
pub struct MigrationStep {
    /// Description of the step.
    pub text: String,
    /// Commands to run, in order.
    pub commands: Vec<String>,
}
