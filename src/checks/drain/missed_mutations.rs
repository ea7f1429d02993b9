//! Finds replacements that miss the change of a mutating webhook that fails open. Such a pod
//! becomes Ready without its sidecar or credentials, and stays so until it is deleted.

use crate::cluster::objects::{Container, PodSpec, Webhook};
use crate::document::gap::Gap;
use crate::kubernetes::admission::{self, AdmissionRequest, Operation, WebhookMatch};
use crate::simulation::eviction::ids::{BackendId, CandidateId, WebhookId};
use crate::simulation::eviction::model::Candidate;

use super::CheckContext;

/// Webhooks that change only pods that opt in, and always add a container to those: the end of the
/// webhook's name, and the start of the container's.
const SIDECAR_INJECTORS: [(&str, &str); 4] = [
    ("linkerd-proxy-injector.linkerd.io", "linkerd-proxy"),
    ("sidecar-injector.dapr.io", "daprd"),
    ("sidecar-injector.istio.io", "istio-proxy"),
    ("vault.hashicorp.com", "vault-agent"),
];

/// Describes a replacement that may be created without the change of one of the `open` webhooks,
/// whose backend loses its endpoints.
pub(super) fn describe_missed_mutation(
    context: &CheckContext<'_>,
    backend: BackendId,
    open: &[WebhookId],
) -> Option<String> {
    let mut affected: Vec<(&Candidate<'_>, Option<&str>)> = Vec::new();
    for (id, candidate) in context.trace.model.candidates.with_ids() {
        if open.iter().any(|hook| may_miss_mutation(context, backend, *hook, id)) {
            affected.push((candidate, injected_container(candidate)));
        }
    }
    let (candidate, container) =
        affected.iter().find(|(_, container)| container.is_some()).or(affected.first())?;
    let change = match container {
        Some(name) => format!("container {name}"),
        None => "the webhook's changes".to_owned(),
    };
    let others = match affected.len() - 1 {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    Some(format!(
        "failurePolicy is Ignore: the replacement of {}{others} may lack {change} until it is \
            deleted",
        candidate.pod.metadata.name
    ))
}

/// Returns a gap for each webhook with unknown endpoints whose change a replacement may miss.
pub(super) fn unread_backend_gaps(context: &CheckContext<'_>) -> Vec<Gap> {
    let model = &context.trace.model;
    let mut gaps = Vec::new();
    for (hook, entry) in model.webhooks.with_ids() {
        let Some(id) = entry.backend else { continue };
        let (backend, webhook) = (&model.backends[id], entry.configured.webhook);
        let Some(missing) = &backend.unknown else { continue };
        // A Service selects only pods of its own namespace.
        let may_be_evicted = model.candidates.with_ids().any(|(pod, candidate)| {
            candidate.pod.metadata.namespace == backend.namespace && context.may_be_removed(pod)
        });
        // A webhook that is down already is reported only for a pod with a sidecar.
        let may_be_missed = model.candidates.with_ids().any(|(pod, candidate)| {
            (may_be_evicted || has_sidecar_of(candidate, webhook))
                && may_miss_mutation(context, id, hook, pod)
        });
        if may_be_missed && !admission::fails_closed(webhook) {
            let what = format!("whether webhook {} keeps an endpoint", webhook.name);
            gaps.push(Gap::unread(what, missing).decisive());
        }
    }
    gaps
}

/// Returns whether the pod is replaced, and the webhook may change its replacement.
fn may_miss_mutation(
    context: &CheckContext<'_>,
    backend: BackendId,
    hook: WebhookId,
    id: CandidateId,
) -> bool {
    let (trace, model) = (context.trace, &context.trace.model);
    let (candidate, configured) = (&model.candidates[id], &model.webhooks[hook].configured);
    let Some(template) = model.controller_of(id).and_then(|it| it.template) else { return false };
    let backend = &model.backends[backend];
    let sidecar = sidecar_of(configured.webhook);
    // A webhook can change fields that are not read, such as `env`, so a matching rule is enough.
    // Better evidence is needed where it most likely left the running pod alone.
    let needs_evidence =
        sidecar.is_some() || backend.was_already_down() || backend.candidates.contains(&id);
    if !configured.mutating || needs_evidence && !has_sidecar_of(candidate, configured.webhook) {
        return false;
    }
    let request =
        AdmissionRequest::for_pod(Operation::Create, "", template.namespace, template.labels);
    admission::matches_request(context.snapshot, configured.webhook, &request) != WebhookMatch::No
        && trace.final_states.iter().any(|end| trace.replacement(end, id).is_some())
}

fn has_sidecar_of(candidate: &Candidate<'_>, webhook: &Webhook) -> bool {
    match sidecar_of(webhook) {
        // The name also identifies a sidecar where the owner's template is not known.
        Some(name) => all_containers(&candidate.pod.spec).any(|it| it.name.starts_with(name)),
        None => injected_container(candidate).is_some(),
    }
}

fn sidecar_of(webhook: &Webhook) -> Option<&'static str> {
    let known = SIDECAR_INJECTORS.iter().find(|(suffix, _)| webhook.name.ends_with(suffix));
    known.map(|(_, container)| *container)
}

/// Returns the name of a container that the pod has and its template lacks.
fn injected_container<'a>(candidate: &Candidate<'a>) -> Option<&'a str> {
    let template = &candidate.owner.template()?.spec;
    let mut names = all_containers(&candidate.pod.spec).map(|container| container.name.as_str());
    names.find(|name| all_containers(template).all(|own| own.name != *name))
}

fn all_containers(spec: &PodSpec) -> impl Iterator<Item = &Container> {
    spec.init_containers.iter().chain(&spec.containers)
}
