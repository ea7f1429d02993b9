//! Turns advice templates into concrete steps by filling in their placeholders.

use crate::cluster::objects::OwnerReference;

use super::entry::{Advice, CustomResource};

/// A suggested action for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RemedyStep {
    /// Description of the action.
    pub text: String,
    /// The program and its unquoted arguments, or empty if there is no command. The program is
    /// `kubectl`, or another that accepts the same connection flags after its arguments.
    pub command: Vec<String>,
}

/// Values for placeholders. An empty string means that the value is unknown.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Placeholders<'a> {
    pub kind: &'a str,
    pub name: &'a str,
    pub kubectl_type: &'a str,
    pub namespace: &'a str,
    pub pod: &'a str,
    pub node: &'a str,
    pub other: &'a str,
}

impl Placeholders<'_> {
    /// Fills in the placeholders, or returns `None` if a required value is unknown.
    pub(super) fn fill(&self, text: &str) -> Option<String> {
        let names = [
            ("{kind}", self.kind),
            ("{name}", self.name),
            ("{argument}", self.kubectl_type),
            ("{namespace}", self.namespace),
            ("{pod}", self.pod),
            ("{node}", self.node),
            ("{other}", self.other),
        ];
        let missing =
            names.iter().any(|(placeholder, name)| name.is_empty() && text.contains(placeholder));
        let filled = names
            .iter()
            .fold(text.to_owned(), |text, (placeholder, name)| text.replace(placeholder, name));
        (!missing).then_some(filled)
    }

    /// Builds a step from advice, or returns `None` if a required value is unknown.
    pub(super) fn build_step(&self, advice: &Advice) -> Option<RemedyStep> {
        let words: Option<Vec<String>> =
            advice.command.split_whitespace().map(|word| self.fill(word)).collect();
        Some(RemedyStep { text: self.fill(advice.text)?, command: words? })
    }
}

/// A custom resource that reconciles its workloads, PDBs and pods, so changes must be made in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OwningResource<'a> {
    pub kind: &'a str,
    pub name: &'a str,
    pub namespace: &'a str,
    /// The resource type as passed to kubectl.
    pub kubectl_type: String,
}

impl std::fmt::Display for OwningResource<'_> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}/{}", self.kind, self.name)
    }
}

impl<'a> OwningResource<'a> {
    pub(super) fn new(
        owner: &'a OwnerReference,
        namespace: &'a str,
        known: Option<&CustomResource>,
    ) -> Self {
        let kubectl_type = match known {
            Some(resource) => resource.kubectl_type.to_owned(),
            None => format!("{}.{}", owner.kind.to_lowercase(), owner.group()),
        };
        Self { kind: &owner.kind, name: &owner.name, namespace, kubectl_type }
    }

    pub(super) fn placeholders(&self) -> Placeholders<'_> {
        Placeholders {
            kind: self.kind,
            name: self.name,
            kubectl_type: &self.kubectl_type,
            namespace: self.namespace,
            ..Placeholders::default()
        }
    }

    /// Builds the fallback step, which edits this resource with `kubectl edit`.
    pub(crate) fn generic_edit_step(&self) -> RemedyStep {
        self.edit_step(format!("raise the replicas in {self}, which writes them back"))
    }

    pub(super) fn edit_step(&self, text: String) -> RemedyStep {
        let resource = format!("{}/{}", self.kubectl_type, self.name);
        RemedyStep {
            text,
            command: ["kubectl", "edit", &resource, "-n", self.namespace]
                .map(str::to_owned)
                .to_vec(),
        }
    }

    pub(super) fn scale_step(&self, replicas: usize) -> RemedyStep {
        let resource = format!("{}/{}", self.kubectl_type, self.name);
        let count = format!("--replicas={replicas}");
        let condition = format!("--current-replicas={}", replicas - 1);
        RemedyStep {
            text: format!("run {replicas} replicas of {self}, on different nodes"),
            command: ["kubectl", "scale", &resource, "-n", self.namespace, &count, &condition]
                .map(str::to_owned)
                .to_vec(),
        }
    }
}
