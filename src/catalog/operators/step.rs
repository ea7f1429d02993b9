//! Texts and commands with the names filled in.

use crate::cluster::objects::OwnerReference;

use super::entry::{Advice, Resource};

/// What to do next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// In words.
    pub text: String,
    /// The program and its arguments, unquoted; empty where there is no command. The program is
    /// `kubectl`, or one that takes the same connection flags after its arguments.
    pub command: Vec<String>,
}

/// What placeholders stand for; what is empty is not known.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Names<'a> {
    pub kind: &'a str,
    pub name: &'a str,
    pub argument: &'a str,
    pub namespace: &'a str,
    pub pod: &'a str,
    pub node: &'a str,
    pub other: &'a str,
}

impl Names<'_> {
    /// The text with the names; `None` where one that it needs is not known.
    pub(super) fn fill(&self, text: &str) -> Option<String> {
        let names = [
            ("{kind}", self.kind),
            ("{name}", self.name),
            ("{argument}", self.argument),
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

    /// The advice with the names; `None` where one that it needs is not known.
    pub(super) fn step(&self, advice: &Advice) -> Option<Step> {
        let words: Option<Vec<String>> =
            advice.command.split_whitespace().map(|word| self.fill(word)).collect();
        Some(Step { text: self.fill(advice.text)?, command: words? })
    }
}

/// A custom resource that writes back what it owns: workloads, budgets and pods are changed in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwningResource<'a> {
    pub kind: &'a str,
    pub name: &'a str,
    pub namespace: &'a str,
    /// How kubectl is told the kind.
    pub argument: String,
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
        known: Option<&Resource>,
    ) -> Self {
        let argument = match known {
            Some(resource) => resource.argument.to_owned(),
            None => format!("{}.{}", owner.kind.to_lowercase(), owner.group()),
        };
        Self { kind: &owner.kind, name: &owner.name, namespace, argument }
    }

    pub(super) fn names(&self) -> Names<'_> {
        Names {
            kind: self.kind,
            name: self.name,
            argument: &self.argument,
            namespace: self.namespace,
            ..Names::default()
        }
    }

    /// The way to any change of what it owns.
    pub fn edit(&self) -> Step {
        self.edited(format!("change it in {self}, which writes it back"))
    }

    pub(super) fn edited(&self, text: String) -> Step {
        let resource = format!("{}/{}", self.argument, self.name);
        Step {
            text,
            command: ["kubectl", "edit", &resource, "-n", self.namespace]
                .map(str::to_owned)
                .to_vec(),
        }
    }

    pub(super) fn scaled(&self, replicas: usize) -> Step {
        let resource = format!("{}/{}", self.argument, self.name);
        let count = format!("--replicas={replicas}");
        Step {
            text: format!(
                "cordon the node, have {self} run {replicas} replicas, wait until all are \
                    Ready, then drain"
            ),
            command: ["kubectl", "scale", &resource, "-n", self.namespace, &count]
                .map(str::to_owned)
                .to_vec(),
        }
    }
}
