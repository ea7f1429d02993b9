//! Webhooks that a request needs and nothing answers: since when, and what helps.

use std::collections::BTreeSet;

use crate::checks::listed;
use crate::document::finding::Remedy;
use crate::simulation::api_call::ApiCall;
use crate::simulation::model::{Backend, Hook, Model};
use crate::simulation::state::State;
use crate::simulation::trace::Trace;

use super::Context;

/// The webhooks of a request that have no ready endpoint at the end.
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

    /// One that nothing answered before the drain either, and what should.
    fn down_before(&self) -> Option<(&'m Hook<'a>, &'m Backend<'a>)> {
        self.hooks.iter().find_map(|hook| {
            let backend = &self.model.backends[hook.backend?];
            backend.down_before().then_some((*hook, backend))
        })
    }

    /// Since when they are, as the end of a sentence.
    pub(super) fn since(&self) -> String {
        let names = listed(&self.names());
        match self.down_before() {
            Some(_) => format!("while webhook {names} has no ready endpoint"),
            None => format!("once the drain has taken webhook {names} down"),
        }
    }

    /// What helps where nothing answered before the drain either.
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

    /// What helps where the drain itself takes away who answers.
    pub(super) fn keep(&self) -> Remedy {
        Remedy::new(format!("keep a pod behind webhook {} on another node", listed(&self.names())))
    }

    /// What helps where the webhook's own pods cannot end without it.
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
