//! Explanations and remedies for API requests that are blocked by unavailable webhooks.

use std::collections::BTreeSet;

use crate::checks::listed;
use crate::document::finding::Remedy;
use crate::simulation::api_call::ApiCall;
use crate::simulation::model::{Backend, Hook, Model};
use crate::simulation::state::State;
use crate::simulation::trace::Trace;

use super::Context;

/// The webhooks that a request must pass and that have no ready endpoint in a final state.
pub(super) struct Unanswered<'m, 'a> {
    model: &'m Model<'a>,
    pub(super) hooks: Vec<&'m Hook<'a>>,
}

impl<'m, 'a> Unanswered<'m, 'a> {
    pub(super) fn new(trace: &'m Trace<'a>, end: &State<'a>, call: &ApiCall) -> Self {
        let model = &trace.model;
        Self { model, hooks: end.unanswered(model, call).collect() }
    }

    pub(super) fn names(&self) -> Vec<String> {
        let names: BTreeSet<&String> =
            self.hooks.iter().map(|hook| &hook.configured.webhook.name).collect();
        names.into_iter().cloned().collect()
    }

    /// Returns a webhook that was already down before the drain, with its backend.
    fn down_before(&self) -> Option<(&'m Hook<'a>, &'m Backend<'a>)> {
        self.hooks.iter().find_map(|hook| {
            let backend = &self.model.backends[hook.backend?];
            backend.down_before().then_some((*hook, backend))
        })
    }

    /// Formats a trailing clause that says when the webhooks are down.
    pub(super) fn since(&self) -> String {
        let names = listed(&self.names());
        match self.down_before() {
            Some(_) => format!("while webhook {names} has no ready endpoint"),
            None => format!("once the drain has taken webhook {names} down"),
        }
    }

    /// Advises repairing a webhook that was already down before the drain, if there is one.
    pub(super) fn repair(&self, context: &Context<'_>) -> Option<Remedy> {
        let (hook, backend) = self.down_before()?;
        let mut behind = backend.controllers.iter().map(|id| &self.model.controllers[*id]);
        let behind = behind.next().map(|found| &self.model.workloads[found.workload].key.name);
        let webhook = &hook.configured.webhook.name;
        let Backend { namespace, name, .. } = backend;
        let repair = match behind {
            Some(workload) => {
                format!("repair {workload}, which serves webhook {webhook}")
            }
            None if namespace.is_empty() => format!("get webhook {webhook} running"),
            None => format!("get a pod behind Service {namespace}/{name} Ready"),
        };
        let pods = (!namespace.is_empty())
            .then(|| context.kubectl.line(["get", "pods", "-n", namespace, "-o", "wide"]));
        Some(Remedy::first(repair).command(pods))
    }

    /// Returns the remedy for webhooks that the drain itself takes down.
    pub(super) fn keep(&self) -> Remedy {
        Remedy::new(format!("keep a pod behind webhook {} on another node", listed(&self.names())))
    }

    /// Returns the remedy for a webhook that blocks the deletion of its own pods.
    pub(super) fn fail_open(&self, context: &Context<'_>) -> Remedy {
        let configured = self.hooks.first().map(|hook| &hook.configured);
        let edit = configured.map(|configured| {
            let name = &configured.configuration.metadata.name;
            context.kubectl.line(["edit", &configured.kind().to_lowercase(), name])
        });
        Remedy::new(format!(
            "set failurePolicy of webhook {} to Ignore, drain, and set it back:",
            listed(&self.names())
        ))
        .command(edit)
    }
}
