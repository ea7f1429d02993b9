//! Checks for webhooks, APIs and Services that lose their endpoints.
//!
//! Reports `webhook-unserved`, `webhook-deadlock`, `webhook-blocks-eviction`,
//! `apiservice-unserved`, `conversion-webhook-unserved` and `service-unserved`.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::{
    describe_first_request, grade_by_frequency, join_names, new_finding, object_ref, saturating_i64,
};
use crate::cluster::objects::Webhook;
use crate::document::codes::Code;
use crate::document::drained_by::NODE_PLACEHOLDER;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::phrasing::sentence_start;
use crate::document::preflight::{OutageEnd, ServedKind, UnservedRow};
use crate::gpustack::install::{is_kueue_or_worker_service, is_worker_configuration};
use crate::kubernetes::admission;
use crate::simulation::ids::{BackendId, CandidateId, WebhookId};
use crate::simulation::state::{PodFate, ReplacementStage, RunState};
use crate::simulation::trace::{FinalState, Frequency, Trace};

use super::{CheckContext, DrainCheck, is_scalable, missed_mutations};

pub(super) const CHECKS: &[DrainCheck] = &[
    check_webhooks,
    check_blocked_evictions,
    check_eviction_policies,
    check_api_services,
    check_conversion_webhooks,
    check_services,
];

/// An outage of a backend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BackendOutage {
    /// When the outage ends, in the worst case.
    pub until: OutageEnd,
    /// How often the backend has no ready endpoint at some point.
    pub any_downtime: Frequency,
    /// How often no replacement is certain to restore the backend outside the drained nodes.
    pub unrecovered: Frequency,
    /// Whether the outage blocks the replacement that would end it.
    pub deadlock: bool,
    /// Whether `until` is the same in every final state that has an outage.
    pub same_end_in_all_runs: bool,
}

/// Returns the backend's outage, or `None` if it stays available or its state is unknown.
pub fn backend_outage(trace: &Trace<'_>, backend: BackendId) -> Option<BackendOutage> {
    let entry = &trace.model.backends[backend];
    if entry.unknown.is_some() {
        return None;
    }
    if entry.was_already_down() {
        return Some(BackendOutage {
            until: OutageEnd::Already,
            any_downtime: Frequency::Always,
            unrecovered: Frequency::Never,
            deadlock: false,
            same_end_in_all_runs: true,
        });
    }
    let may_be_gone = |end: &RunState<'_>| end.backend_lows[backend].possible == 0;
    let gone = |end: &RunState<'_>| end.backend_lows[backend].certain == 0;
    if trace.frequency(|end| may_be_gone(end)) == Frequency::Never {
        return None;
    }
    let certain = trace.frequency(|end| gone(end)) == Frequency::Always;
    let untils: BTreeSet<OutageEnd> = trace
        .final_states
        .iter()
        .filter(|end| may_be_gone(end))
        .map(|end| outage_end(trace, end, backend))
        .collect();
    // A replacement that returns to a drained node may not stay there.
    let lasting = match (
        trace.frequency(|end| gone(end) && end.count_endpoints(&trace.model, backend, false) == 0),
        trace.frequency(|end| gone(end) && count_certain_endpoints(trace, end, backend) == 0),
    ) {
        (Frequency::Always, _) => Frequency::Always,
        (_, Frequency::Never) => Frequency::Never,
        _ => Frequency::Sometimes,
    };
    let deadlock = trace.final_states.iter().any(|end| is_deadlocked(trace, end, backend));
    Some(BackendOutage {
        until: untils.last().copied().unwrap_or(OutageEnd::ReplacementReady),
        any_downtime: if certain { Frequency::Always } else { Frequency::Sometimes },
        unrecovered: lasting,
        deadlock,
        same_end_in_all_runs: untils.len() == 1,
    })
}

/// Counts the final endpoints, excluding replacements that may return to a drained node.
fn count_certain_endpoints(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> i64 {
    let returning = end
        .replacements
        .iter()
        .filter(|replacement| {
            trace.model.backends[backend].controllers.contains(&replacement.controller)
                && trace.is_on_drained_node(replacement)
                && end.is_ready(&trace.model, replacement)
        })
        .count();
    end.count_endpoints(&trace.model, backend, false) - saturating_i64(returning)
}

fn outage_end<'a>(trace: &Trace<'a>, end: &FinalState<'a>, backend: BackendId) -> OutageEnd {
    if end.count_endpoints(&trace.model, backend, false) > 0 {
        return OutageEnd::ReplacementReady;
    }
    if is_deadlocked(trace, end, backend) {
        return OutageEnd::Never;
    }
    let back = end
        .replacements
        .with_ids()
        .filter(|(_, replacement)| {
            trace.model.backends[backend].controllers.contains(&replacement.controller)
                && end.becomes_ready(&trace.model, replacement.controller)
        })
        .any(|(index, replacement)| match replacement.progress {
            ReplacementStage::Pending => trace.after_uncordon(end)[0].replacements[index].ready,
            ReplacementStage::Gated => true,
            ReplacementStage::NotCreated
            | ReplacementStage::Nominated { .. }
            | ReplacementStage::Placed { .. } => false,
        });
    if back { OutageEnd::Uncordon } else { OutageEnd::Never }
}

/// Returns whether the backend's outage blocks its own replacement, directly or through another
/// backend.
fn is_deadlocked(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> bool {
    if end.count_endpoints(&trace.model, backend, false) > 0 {
        return false;
    }
    blocking_backends(trace, end, backend)
        .into_iter()
        .any(|other| other == backend || blocking_backends(trace, end, other).contains(&backend))
}

/// Returns the unavailable webhook backends that block the creation, binding or status update of
/// this backend's replacements.
fn blocking_backends(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> Vec<BackendId> {
    let mut found = Vec::new();
    for replacement in end.replacements.iter().filter(|replacement| {
        trace.model.backends[backend].controllers.contains(&replacement.controller)
    }) {
        let controller = &trace.model.controllers[replacement.controller];
        let call = match replacement.progress {
            ReplacementStage::NotCreated => &controller.start_requests.creation,
            ReplacementStage::Pending | ReplacementStage::Nominated { .. } => {
                &controller.start_requests.binding
            }
            ReplacementStage::Placed { .. } if !replacement.status_updated => {
                &controller.start_requests.status
            }
            ReplacementStage::Gated | ReplacementStage::Placed { .. } => continue,
        };
        found.extend(end.unavailable_webhooks(&trace.model, call).filter_map(|hook| hook.backend));
    }
    found
}

/// Grades an outage. `briefly` marks a backend for which even a short outage is unsafe.
fn outage_severity(loss: &BackendOutage, briefly: bool) -> (Severity, Certainty) {
    let certainty = loss.any_downtime.certainty().unwrap_or(Certainty::Possible);
    if loss.until == OutageEnd::Already {
        return (Severity::Info, Certainty::Certain);
    }
    if briefly {
        return grade_by_frequency(loss.any_downtime, Severity::Unsafe, Severity::AtRisk)
            .unwrap_or((Severity::Info, certainty));
    }
    match (loss.unrecovered, loss.any_downtime) {
        (Frequency::Always, _) => (Severity::Unsafe, Certainty::Certain),
        (Frequency::Sometimes, _) => (Severity::AtRisk, Certainty::Possible),
        (Frequency::Never, Frequency::Always) => (Severity::AtRisk, Certainty::Certain),
        _ => (Severity::Info, Certainty::Possible),
    }
}

fn describe_outage_period(context: &CheckContext<'_>, loss: &BackendOutage) -> String {
    match loss.until {
        OutageEnd::Already => "before the drain either".to_owned(),
        OutageEnd::ReplacementReady => "until a replacement is Ready".to_owned(),
        OutageEnd::Uncordon => context.drained_by.describe_wait_for_nodes(NODE_PLACEHOLDER),
        // Whether a terminating backend still admits its replacement is a race.
        OutageEnd::Never
            if loss.any_downtime == Frequency::Always && !loss.same_end_in_all_runs =>
        {
            "until a replacement is Ready, or at worst until you fix it".to_owned()
        }
        OutageEnd::Never => "until you fix it".to_owned(),
    }
}

fn outage_verb(loss: &BackendOutage, several: bool) -> &'static str {
    match (loss.any_downtime, several) {
        _ if loss.until == OutageEnd::Already => "had",
        (Frequency::Always, false) => "has",
        (Frequency::Always, true) => "have",
        _ => "may have",
    }
}

/// Groups the webhooks by backend.
fn webhooks_by_backend(context: &CheckContext<'_>) -> BTreeMap<BackendId, Vec<WebhookId>> {
    let mut groups: BTreeMap<BackendId, Vec<WebhookId>> = BTreeMap::new();
    for (index, hook) in context.trace.model.webhooks.with_ids() {
        if let Some(backend) = hook.backend {
            groups.entry(backend).or_default().push(index);
        }
    }
    groups
}

fn service_name(context: &CheckContext<'_>, backend: BackendId) -> String {
    let entry = &context.trace.model.backends[backend];
    if entry.namespace.is_empty() {
        return entry.name.clone();
    }
    format!("{}/{}", entry.namespace, entry.name)
}

/// Returns whether the Service belongs to the installation's Kueue or worker.
fn is_gpustack_service(context: &CheckContext<'_>, backend: BackendId) -> bool {
    let entry = &context.trace.model.backends[backend];
    context.install.is_some_and(|install| {
        is_kueue_or_worker_service(context.snapshot, install, &entry.namespace, &entry.name)
    })
}

fn describe_endpoints(context: &CheckContext<'_>, backend: BackendId) -> Vec<String> {
    let trace = context.trace;
    let entry = &trace.model.backends[backend];
    let mut evidence: Vec<String> = entry
        .candidates
        .iter()
        .map(|candidate| {
            let candidate = &trace.model.candidates[*candidate];
            format!(
                "endpoint {} on {}, {}",
                candidate.pod.metadata.name,
                trace.model.node_of(candidate),
                if candidate.is_victim { "where it may be preempted" } else { "which is drained" }
            )
        })
        .collect();
    evidence.extend(entry.others.iter().map(|node| {
        if node.is_empty() {
            "another endpoint".to_owned()
        } else {
            format!("another endpoint on {node}")
        }
    }));
    if let Some(why) = &entry.broken {
        evidence.push(why.clone());
    }
    if evidence.is_empty() {
        evidence.push("no ready endpoint".to_owned());
    }
    evidence
}

/// Advises how to give the backend an endpoint on another node.
fn add_endpoint_remedy(context: &CheckContext<'_>, backend: BackendId) -> Remedy {
    let trace = context.trace;
    let entry = &trace.model.backends[backend];
    if entry.namespace.is_empty() {
        return Remedy::new(format!(
            "have the API server call the webhook through a Service instead of {}",
            entry.name
        ));
    }
    let workload = entry
        .candidates
        .iter()
        .find_map(|candidate| trace.model.candidates[*candidate].workload)
        .map(|index| &trace.model.workloads[index])
        .filter(|workload| is_scalable(&workload.key));
    let Some(workload) = workload else {
        return Remedy::new(format!(
            "get a pod behind Service {} Ready on another node, then check again",
            service_name(context, backend)
        ))
        .with_command(context.kubectl.inspect([
            "get",
            "endpointslices",
            "-n",
            &entry.namespace,
            "-l",
            &format!("kubernetes.io/service-name={}", entry.name),
        ]));
    };
    let replicas = (workload.desired.unwrap_or(1) + 1).max(2);
    let text = format!("run a replica of {} on another node before the drain", workload.key.name);
    super::more_replicas::extra_pod_remedy(context, &workload.key, replicas, &text)
        .with_alternative(format!("get a replica of {} Ready on another node", workload.key.name))
}

/// Reports admission webhooks that lose their endpoints.
fn check_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for (backend, hooks) in webhooks_by_backend(context) {
        if let Some(loss) = backend_outage(context.trace, backend) {
            found.extend(webhook_outage_findings(context, backend, &hooks, &loss));
        }
    }
    found
}

/// Builds the finding for the webhooks of one unavailable backend, plus a deadlock finding if they
/// reject that backend's replacement.
fn webhook_outage_findings(
    context: &CheckContext<'_>,
    backend: BackendId,
    hooks: &[WebhookId],
    loss: &BackendOutage,
) -> Vec<Finding> {
    let trace = context.trace;
    let webhook = |hook: &WebhookId| trace.model.webhooks[*hook].configured.webhook;
    let (closed, open): (Vec<WebhookId>, Vec<WebhookId>) =
        hooks.iter().partition(|hook| admission::fails_closed(webhook(hook)));
    let without = missed_mutations::describe_missed_mutation(context, backend, &open);
    let own = match closed.is_empty() {
        false => outage_severity(loss, is_short_outage_unsafe(context, backend, hooks, &closed)),
        true => (Severity::Info, outage_severity(loss, false).1),
    };
    // The change that pods miss is only the main news if rejected requests are no worse.
    let without = without.filter(|_| own.0 == Severity::Info);
    let (severity, certainty) =
        if without.is_some() { (Severity::AtRisk, Certainty::Possible) } else { own };
    let consequence = match (closed.is_empty(), without) {
        (_, Some(without)) => without,
        (false, _) => {
            let called: Vec<&Webhook> = closed.iter().map(webhook).collect();
            let affected = admission::affected_requests(context.snapshot, &called);
            format!(
                "while it is down, the API server rejects requests to {}",
                describe_first_request(&affected)
            )
        }
        (true, None) => "failurePolicy is Ignore: requests wait for the timeout, then skip this \
            webhook"
            .to_owned(),
    };
    let name = |hook: &WebhookId| {
        trace.model.webhooks[*hook].configured.configuration.metadata.name.clone()
    };
    let mut configurations: Vec<String> = hooks.iter().map(name).collect();
    configurations.dedup();
    let webhooks = format!(
        "{} {} no ready endpoint",
        match configurations.as_slice() {
            [one] => format!("webhook {one}"),
            _ => format!("the webhooks of {}", trace.model.backends[backend].name),
        },
        outage_verb(loss, configurations.len() > 1),
    );
    let called: Vec<&Webhook> = closed.iter().map(webhook).collect();
    let no_new_pods = admission::pod_creation_outage_scope(context.snapshot, &called)
        .filter(|_| loss.until != OutageEnd::Already);
    let rejects = match loss.any_downtime {
        Frequency::Always => "the API server rejects",
        _ => "the API server may reject",
    };
    let (first, entry) = (&trace.model.webhooks[hooks[0]], &trace.model.backends[backend]);
    let mut item = new_finding(
        Code::WebhookUnserved,
        severity,
        certainty,
        match first.url {
            Some(_) => object_ref(first.configured.configuration_kind(), "", &configurations[0]),
            None => object_ref("Service", &entry.namespace, &entry.name),
        },
        match no_new_pods {
            Some(place) => {
                format!(
                    "{rejects} new pods{place} {}. {} until then",
                    describe_outage_period(context, loss),
                    sentence_start(&webhooks)
                )
            }
            None => format!("{webhooks} {}", describe_outage_period(context, loss)),
        },
    )
    .with_evidence(describe_endpoints(context, backend))
    .with_consequence(consequence)
    .with_remedy(add_endpoint_remedy(context, backend));
    item.node = first_removed_endpoint_node(context, backend);
    let refusing = trace.frequency(|end| is_deadlocked(trace, end, backend));
    let deadlock = grade_by_frequency(refusing, severity, severity.min(Severity::AtRisk));
    let deadlock = deadlock.map(|(severity, certainty)| Finding {
        severity,
        certainty,
        code: Code::WebhookDeadlock,
        message: format!(
            "the webhook of {} rejects its own replacement, so it stays down",
            service_name(context, backend)
        ),
        ..item.clone()
    });
    deadlock.into_iter().chain([item]).collect()
}

/// Returns whether even a short outage is unsafe. That applies to GPUStack's webhooks, and to those
/// that every pod in some namespace must pass.
fn is_short_outage_unsafe(
    context: &CheckContext<'_>,
    backend: BackendId,
    hooks: &[WebhookId],
    closed: &[WebhookId],
) -> bool {
    let all = &context.trace.model.webhooks;
    let name = |hook: &WebhookId| &all[*hook].configured.configuration.metadata.name;
    let is_worker =
        |hook: &WebhookId| all[*hook].url.is_some() && is_worker_configuration(name(hook));
    let covers_pods = |hook: &WebhookId| {
        admission::blocks_all_pods(context.snapshot, all[*hook].configured.webhook)
    };
    is_gpustack_service(context, backend)
        || hooks.iter().any(is_worker)
        || closed.iter().any(covers_pods)
}

/// Returns the node of the first endpoint that may be removed.
fn first_removed_endpoint_node(context: &CheckContext<'_>, backend: BackendId) -> Option<String> {
    let model = &context.trace.model;
    let first = model.backends[backend].candidates.first()?;
    Some(model.node_of(&model.candidates[*first]).to_owned())
}

/// Reports webhooks that must admit evictions but are, or become, unavailable.
fn check_blocked_evictions(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<WebhookId, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        for (hook, _) in &candidate.removal.eviction.webhooks {
            let backend = trace.model.webhooks[*hook].backend;
            let backs = backend
                .is_some_and(|backend| trace.model.backends[backend].candidates.contains(&index));
            let lost = backend.map_or(trace.model.webhooks[*hook].url.is_none(), |backend| {
                backend_outage(trace, backend).is_some()
            });
            if lost && !backs {
                groups.entry(*hook).or_default().push(index);
            }
        }
    }
    let mut found = Vec::new();
    for (hook, pods) in groups {
        let (failed, names) = failed_evictions(trace, &pods);
        // An eviction sent while the last backend pod is terminating may arrive too late.
        let (severity, certainty) = grade_by_frequency(failed, Severity::Unsafe, Severity::AtRisk)
            .unwrap_or((Severity::AtRisk, Certainty::Possible));
        let configured = &trace.model.webhooks[hook].configured;
        let backend = trace.model.webhooks[hook].backend;
        let before = backend.is_none_or(|backend| trace.model.backends[backend].was_already_down());
        let item = new_finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object_ref(
                configured.configuration_kind(),
                "",
                &configured.configuration.metadata.name,
            ),
            format!(
                "webhook {} has to approve evictions, but has no ready endpoint{}",
                configured.webhook.name,
                if before { "" } else { " once its last pod is evicted" }
            ),
        )
        .on_node(trace.model.node_of(&trace.model.candidates[pods[0]]))
        .with_evidence(vec![format!("evictions that it has to approve: {}", join_names(&names))])
        .with_consequence(format!(
            "{} does not evict these pods, so they stay on the cordoned node",
            context.drained_by.name()
        ))
        .with_remedy(match trace.model.webhooks[hook].backend {
            Some(backend) => add_endpoint_remedy(context, backend),
            None => Remedy::new("get the webhook running first"),
        });
        found.push(item);
    }
    found
}

/// Returns how often kubectl gives up on evicting one of the pods, and the pods' names.
fn failed_evictions(trace: &Trace<'_>, pods: &[CandidateId]) -> (Frequency, Vec<String>) {
    let failed =
        trace.frequency(|end| pods.iter().any(|pod| matches!(end.fates[*pod], PodFate::Failed(_))));
    (failed, trace.model.names_of(pods))
}

/// Reports admission policies that may deny evictions, with one finding per namespace.
fn check_eviction_policies(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<&str, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if candidate.removal.eviction.gap.is_some() {
            groups.entry(&candidate.pod.metadata.namespace).or_default().push(index);
        }
    }
    let mut found = Vec::new();
    for (namespace, pods) in groups {
        let (failed, names) = failed_evictions(trace, &pods);
        let Some((severity, certainty)) =
            grade_by_frequency(failed, Severity::Unsafe, Severity::AtRisk)
        else {
            continue;
        };
        let item = new_finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object_ref("Namespace", "", namespace),
            format!(
                "a validating admission policy may deny the eviction of {}",
                join_names(&names)
            ),
        )
        .with_evidence(vec![
            "a policy with a binding that denies concerns pods/eviction there".to_owned(),
        ])
        .with_consequence(format!(
            "{} does not evict these pods, and the drain fails",
            context.drained_by.name()
        ))
        .with_remedy(Remedy::new("read the policy:").with_command(
            context.kubectl.inspect(["get", "validatingadmissionpolicies", "-o", "yaml"]),
        ));
        found.push(item);
    }
    found
}

/// Reports aggregated APIs that lose their endpoints.
fn check_api_services(context: &CheckContext<'_>) -> Vec<Finding> {
    let apis = context.trace.model.apis.iter();
    findings_by_service(
        context,
        apis.map(|(api, backend)| (*backend, api.metadata.name.clone())),
        Code::ApiServiceUnserved,
        ["the aggregated API", "the aggregated APIs"],
        "requests to it get 503, discovery reports errors, and namespaces cannot finish \
            terminating",
    )
}

/// Reports conversion webhooks that lose their endpoints.
fn check_conversion_webhooks(context: &CheckContext<'_>) -> Vec<Finding> {
    let definitions = context.trace.model.conversions.iter();
    findings_by_service(
        context,
        definitions.map(|(definition, backend)| (*backend, definition.metadata.name.clone())),
        Code::ConversionWebhookUnserved,
        ["the conversion webhook of", "the conversion webhooks of"],
        "objects stored in another version can be neither read nor written",
    )
}

/// Builds one finding per unavailable Service, naming everything that it serves. `what` holds the
/// singular and plural description of those objects.
fn findings_by_service(
    context: &CheckContext<'_>,
    named: impl Iterator<Item = (BackendId, String)>,
    code: Code,
    what: [&str; 2],
    consequence: &str,
) -> Vec<Finding> {
    let mut groups: BTreeMap<BackendId, Vec<String>> = BTreeMap::new();
    for (backend, name) in named {
        groups.entry(backend).or_default().push(name);
    }
    let found = groups.iter().filter_map(|(backend, names)| {
        let loss = backend_outage(context.trace, *backend)?;
        Some(outage_finding(context, *backend, &loss, code, names, what, consequence))
    });
    found.collect()
}

fn outage_finding(
    context: &CheckContext<'_>,
    backend: BackendId,
    loss: &BackendOutage,
    code: Code,
    names: &[String],
    what: [&str; 2],
    consequence: &str,
) -> Finding {
    let entry = &context.trace.model.backends[backend];
    let (severity, certainty) = outage_severity(loss, is_gpustack_service(context, backend));
    let several = names.len() > 1;
    let what = what[usize::from(several)];
    let mut item = new_finding(
        code,
        severity,
        certainty,
        object_ref("Service", &entry.namespace, &entry.name),
        format!(
            "{what} {} {} no ready endpoint {}",
            join_names(names),
            outage_verb(loss, several),
            describe_outage_period(context, loss)
        ),
    )
    .with_evidence(describe_endpoints(context, backend))
    .with_consequence(consequence.to_owned())
    .with_remedy(add_endpoint_remedy(context, backend));
    item.node = first_removed_endpoint_node(context, backend);
    item
}

/// Reports ordinary Services that lose their endpoints. These findings are informational.
fn check_services(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut found = Vec::new();
    for backend in trace.model.plain_services.iter().copied() {
        let Some(loss) =
            backend_outage(trace, backend).filter(|loss| loss.until != OutageEnd::Already)
        else {
            continue;
        };
        let entry = &trace.model.backends[backend];
        let item = new_finding(
            Code::ServiceUnserved,
            Severity::Info,
            loss.any_downtime.certainty().unwrap_or(Certainty::Possible),
            object_ref("Service", &entry.namespace, &entry.name),
            format!(
                "Service {} {} no ready endpoint {}",
                entry.name,
                outage_verb(&loss, false),
                describe_outage_period(context, &loss)
            ),
        )
        .with_evidence(describe_endpoints(context, backend))
        .with_consequence("connections to it fail until then")
        .with_remedy(add_endpoint_remedy(context, backend));
        found.push(item);
    }
    found
}

/// Builds one outage row per webhook configuration, APIService, CRD and Service.
pub fn outage_rows(context: &CheckContext<'_>) -> Vec<UnservedRow> {
    let model = &context.trace.model;
    let mut configurations: BTreeMap<(&str, bool, BackendId), Vec<&Webhook>> = BTreeMap::new();
    for hook in &model.webhooks {
        if let Some(backend) = hook.backend {
            let name = hook.configured.configuration.metadata.name.as_str();
            let key = (name, hook.configured.mutating, backend);
            configurations.entry(key).or_default().push(hook.configured.webhook);
        }
    }
    let webhooks = configurations.iter().map(|((name, _, backend), webhooks)| {
        let affected = admission::affected_requests(context.snapshot, webhooks);
        let row = outage_row(context, ServedKind::Webhook, name, *backend, affected)?;
        Some(UnservedRow {
            pod_creation_outage: admission::pod_creation_outage_scope(context.snapshot, webhooks),
            ..row
        })
    });
    let apis = model.apis.iter().map(|(api, backend)| {
        let affected = format!("all requests to {}/{}", api.spec.group, api.spec.version);
        outage_row(context, ServedKind::ApiService, &api.metadata.name, *backend, vec![affected])
    });
    let conversions = model.conversions.iter().map(|(definition, backend)| {
        let name = &definition.metadata.name;
        let affected = format!("{name} in other versions than the stored one");
        outage_row(context, ServedKind::Conversion, name, *backend, vec![affected])
    });
    let services = model.plain_services.iter().map(|backend| {
        let name = &model.backends[*backend].name;
        let affected = vec!["connections to the Service".to_owned()];
        outage_row(context, ServedKind::Service, name, *backend, affected)
            .filter(|row| row.until != OutageEnd::Already)
    });
    let mut rows: Vec<UnservedRow> =
        webhooks.chain(apis).chain(conversions).chain(services).flatten().collect();
    rows.sort_by(|a, b| (a.what, &a.name, &a.service).cmp(&(b.what, &b.name, &b.service)));
    rows
}

fn outage_row(
    context: &CheckContext<'_>,
    what: ServedKind,
    name: &str,
    backend: BackendId,
    affected: Vec<String>,
) -> Option<UnservedRow> {
    let loss = backend_outage(context.trace, backend)?;
    let is_service = !context.trace.model.backends[backend].namespace.is_empty();
    Some(UnservedRow {
        what,
        name: name.to_owned(),
        service: is_service.then(|| service_name(context, backend)),
        until: loss.until,
        deadlock: loss.deadlock,
        certainty: loss
            .any_downtime
            .certainty()
            .filter(|_| loss.same_end_in_all_runs)
            .unwrap_or(Certainty::Possible),
        blast: affected,
        pod_creation_outage: None,
    })
}
