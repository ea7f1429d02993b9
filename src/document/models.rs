//! Models that GPUStack serves from the drained nodes.

use std::fmt;
use std::str::FromStr;

use serde::Serialize;

use super::object_change::is_name;

/// The shell functions that move models, for the printed steps and for `drain --move-models`.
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

/// The replicas of a model to wait for, written as `NAMESPACE/MODEL=REPLICAS`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ModelCount {
    pub namespace: String,
    /// The name of its instances, without their suffix.
    pub model: String,
    pub replicas: usize,
    /// Whether an engine of it has answered, so that silence means that it is not loaded.
    pub has_answered: bool,
}

const ANSWERED: &str = ":answered";

impl fmt::Display for ModelCount {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { namespace, model, replicas, has_answered } = self;
        write!(
            formatter,
            "{namespace}/{model}={replicas}{}",
            if *has_answered { ANSWERED } else { "" }
        )
    }
}

impl FromStr for ModelCount {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const EXPECTED: &str = "write it as NAMESPACE/MODEL=REPLICAS";
        let (namespace, rest) =
            text.split_once('/').filter(|(namespace, _)| is_name(namespace)).ok_or(EXPECTED)?;
        let (model, count) = rest.split_once('=').ok_or(EXPECTED)?;
        Ok(Self {
            namespace: namespace.to_owned(),
            model: model.to_owned(),
            replicas: count.trim_end_matches(ANSWERED).parse().map_err(|_| EXPECTED)?,
            has_answered: count.ends_with(ANSWERED),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::ModelCount;

    #[test]
    fn a_count_is_parsed_as_it_is_written() {
        for text in ["ml/Qwen3.5=2", "ml/qwen=1:answered"] {
            assert_eq!(text.parse::<ModelCount>().unwrap().to_string(), text);
        }
        for text in ["qwen=1", "/qwen=1", "ml/qwen", "ml/qwen=-1"] {
            assert!(text.parse::<ModelCount>().is_err(), "{text}");
        }
    }
}
