//! Explanations and remedies for API requests that are blocked by unavailable webhooks.

use std::collections::BTreeSet;

use crate::checks::{join_names, object_ref};
use crate::document::finding::Remedy;
use crate::fixes::repair;
use crate::simulation::eviction::api_call::ApiCall;
use crate::simulation::eviction::model::{Backend, Model, ModelWebhook};
use crate::simulation::eviction::state::RunState;
use crate::simulation::eviction::trace::Trace;

use super::CheckContext;

/// The webhooks that a request must pass and that have no ready endpoint in a final state.
pub(super) struct UnavailableWebhooks<'m, 'a> {
    model: &'m Model<'a>,
    pub(super) hooks: Vec<&'m ModelWebhook<'a>>,
}

impl<'m, 'a> UnavailableWebhooks<'m, 'a> {
    pub(super) fn new(trace: &'m Trace<'a>, end: &RunState<'a>, call: &ApiCall) -> Self {
        let model = &trace.model;
        Self { model, hooks: end.unavailable_webhooks(model, call).collect() }
    }

    pub(super) fn names(&self) -> Vec<String> {
        let names: BTreeSet<&String> =
            self.hooks.iter().map(|hook| &hook.configured.webhook.name).collect();
        names.into_iter().cloned().collect()
    }

    /// Returns a webhook that was already down before the drain, with its backend.
    fn first_already_down(&self) -> Option<(&'m ModelWebhook<'a>, &'m Backend<'a>)> {
        self.hooks.iter().find_map(|hook| {
            let backend = &self.model.backends[hook.backend?];
            backend.was_already_down().then_some((*hook, backend))
        })
    }

    /// Formats a trailing clause that says when the webhooks are down.
    pub(super) fn describe_outage_period(&self) -> String {
        let names = join_names(&self.names());
        match self.first_already_down() {
            Some((_, Backend { failure: Some(failure), .. })) => format!("while {failure}"),
            Some(_) => format!("while webhook {names} has no ready endpoint"),
            None => format!("once the drain has taken webhook {names} down"),
        }
    }

    /// Advises repairing a webhook that was already down before the drain, if there is one.
    pub(super) fn repair_remedy(&self, context: &CheckContext<'_>) -> Option<Remedy> {
        let (hook, backend) = self.first_already_down()?;
        let mut behind = backend.controllers.iter().map(|id| &self.model.controllers[*id]);
        let behind = behind.next().map(|it| &self.model.workloads[it.workload].key.name);
        let webhook = &hook.configured.webhook.name;
        let Backend { namespace, name, .. } = backend;
        let repair = match behind {
            _ if let Some(failure) = &backend.failure => failure.repair(),
            Some(workload) => {
                format!("repair {workload}, which serves webhook {webhook}")
            }
            None if namespace.is_empty() => format!("get webhook {webhook} running"),
            None => format!("start or repair the pods of Service {namespace}/{name}"),
        };
        let pods = (!namespace.is_empty()).then(|| {
            context.kubectl.read_only_script(["get", "pods", "-n", namespace, "-o", "wide"])
        });
        let broken_object = Some(Box::new(object_ref("Service", namespace, name)));
        Some(Remedy { broken_object, ..Remedy::repair(repair).with_command(pods) })
    }

    /// Returns the remedy for webhooks that the drain itself takes down.
    pub(super) fn keep_available_remedy(&self) -> Remedy {
        Remedy::new(format!(
            "keep a pod behind webhook {} on another node",
            join_names(&self.names())
        ))
    }

    /// Returns the remedy for a webhook that blocks the deletion of its own pods.
    pub(super) fn fail_open_remedy(&self, context: &CheckContext<'_>) -> Remedy {
        let configured = self.hooks.first().map(|hook| &hook.configured);
        let edit = configured.map(|configured| {
            let name = &configured.configuration.metadata.name;
            context
                .kubectl
                .script(repair::edit(&[&configured.configuration_kind().to_lowercase(), name]))
        });
        Remedy::new(format!(
            "set failurePolicy of webhook {} to Ignore, drain, and set it back",
            join_names(&self.names())
        ))
        .with_command(edit)
    }
}
