//! Checks for webhooks, APIs and Services that lose their endpoints.
//!
//! Reports `webhook-unserved`, `webhook-deadlock`, `webhook-blocks-eviction`,
//! `apiservice-unserved`, `conversion-webhook-unserved` and `service-unserved`.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::{count, finding, first_request, graded, listed, object};
use crate::cluster::objects::Webhook;
use crate::document::codes::Code;
use crate::document::drained_by::THE_NODE;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::preflight::{ServedKind, UnservedRow, Until};
use crate::document::words::opening;
use crate::gpustack::install::{is_kueue_or_worker_service, is_worker_configuration};
use crate::kubernetes::admission;
use crate::simulation::ids::{BackendId, CandidateId, WebhookId};
use crate::simulation::state::{PodFate, Progress, State};
use crate::simulation::trace::{FinalState, Outcomes, Trace};

use super::{Check, Context, scalable, unmutated};

pub(super) const CHECKS: &[Check] =
    &[webhooks, blocked_evictions, denied_evictions, api_services, conversions, services];

/// An outage of a backend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    /// When the outage ends, in the worst case.
    pub until: Until,
    /// How often the backend has no ready endpoint at some point.
    pub gap: Outcomes,
    /// How often no replacement is certain to restore the backend outside the drained nodes.
    pub lasting: Outcomes,
    /// Whether the outage blocks the replacement that would end it.
    pub deadlock: bool,
    /// Whether `until` is the same in every final state that has an outage.
    pub same: bool,
}

/// Returns the backend's outage, or `None` if it stays available or its state is unknown.
pub fn loss(trace: &Trace<'_>, backend: BackendId) -> Option<Loss> {
    let entry = &trace.model.backends[backend];
    if entry.unknown.is_some() {
        return None;
    }
    if entry.down_before() {
        return Some(Loss {
            until: Until::Already,
            gap: Outcomes::Always,
            lasting: Outcomes::Never,
            deadlock: false,
            same: true,
        });
    }
    let may_be_gone = |end: &State<'_>| end.backend_lows[backend].possible == 0;
    let gone = |end: &State<'_>| end.backend_lows[backend].certain == 0;
    if trace.outcomes(|end| may_be_gone(end)) == Outcomes::Never {
        return None;
    }
    let certain = trace.outcomes(|end| gone(end)) == Outcomes::Always;
    let untils: BTreeSet<Until> = trace
        .final_states
        .iter()
        .filter(|end| may_be_gone(end))
        .map(|end| until(trace, end, backend))
        .collect();
    // A replacement that returns to a drained node may not stay there.
    let lasting = match (
        trace.outcomes(|end| gone(end) && end.endpoints(&trace.model, backend, false) == 0),
        trace.outcomes(|end| gone(end) && sure_endpoints(trace, end, backend) == 0),
    ) {
        (Outcomes::Always, _) => Outcomes::Always,
        (_, Outcomes::Never) => Outcomes::Never,
        _ => Outcomes::Sometimes,
    };
    let deadlock = trace.final_states.iter().any(|end| deadlocked(trace, end, backend));
    Some(Loss {
        until: untils.last().copied().unwrap_or(Until::ReplacementReady),
        gap: if certain { Outcomes::Always } else { Outcomes::Sometimes },
        lasting,
        deadlock,
        same: untils.len() == 1,
    })
}

/// Counts the final endpoints, excluding replacements that may return to a drained node.
fn sure_endpoints(trace: &Trace<'_>, end: &State<'_>, backend: BackendId) -> i64 {
    let returning = end
        .replacements
        .iter()
        .filter(|replacement| {
            trace.model.backends[backend].controllers.contains(&replacement.controller)
                && trace.returns(replacement)
                && end.ready(&trace.model, replacement)
        })
        .count();
    end.endpoints(&trace.model, backend, false) - count(returning)
}

fn until<'a>(trace: &Trace<'a>, end: &FinalState<'a>, backend: BackendId) -> Until {
    if end.endpoints(&trace.model, backend, false) > 0 {
        return Until::ReplacementReady;
    }
    if deadlocked(trace, end, backend) {
        return Until::Never;
    }
    let back = end
        .replacements
        .with_ids()
        .filter(|(_, replacement)| {
            trace.model.backends[backend].controllers.contains(&replacement.controller)
                && end.becomes_ready(&trace.model, replacement.controller)
        })
        .any(|(index, replacement)| match replacement.progress {
            Progress::Pending => trace.after_uncordon(end)[0].replacements[index].ready,
            Progress::Gated => true,
            Progress::NotCreated | Progress::Nominated { .. } | Progress::Placed { .. } => false,
        });
    if back { Until::Uncordon } else { Until::Never }
}

/// Returns whether the backend's outage blocks its own replacement, directly or through another
/// backend.
fn deadlocked(trace: &Trace<'_>, end: &State<'_>, backend: BackendId) -> bool {
    if end.endpoints(&trace.model, backend, false) > 0 {
        return false;
    }
    refusing(trace, end, backend)
        .into_iter()
        .any(|other| other == backend || refusing(trace, end, other).contains(&backend))
}

/// Returns the unavailable webhook backends that block the creation, binding or status update of
/// this backend's replacements.
fn refusing(trace: &Trace<'_>, end: &State<'_>, backend: BackendId) -> Vec<BackendId> {
    let mut found = Vec::new();
    for replacement in end.replacements.iter().filter(|replacement| {
        trace.model.backends[backend].controllers.contains(&replacement.controller)
    }) {
        let controller = &trace.model.controllers[replacement.controller];
        let call = match replacement.progress {
            Progress::NotCreated => &controller.start.creation,
            Progress::Pending | Progress::Nominated { .. } => &controller.start.binding,
            Progress::Placed { .. } if !replacement.reported => &controller.start.status,
            Progress::Gated | Progress::Placed { .. } => continue,
        };
        found.extend(end.unanswered(&trace.model, call).filter_map(|hook| hook.backend));
    }
    found
}

/// Grades an outage. `briefly` marks a backend for which even a short outage is unsafe.
fn severity(loss: &Loss, briefly: bool) -> (Severity, Certainty) {
    let certainty = loss.gap.certainty().unwrap_or(Certainty::Possible);
    if loss.until == Until::Already {
        return (Severity::Info, Certainty::Certain);
    }
    if briefly {
        return graded(loss.gap, Severity::Unsafe, Severity::AtRisk)
            .unwrap_or((Severity::Info, certainty));
    }
    match (loss.lasting, loss.gap) {
        (Outcomes::Always, _) => (Severity::Unsafe, Certainty::Certain),
        (Outcomes::Sometimes, _) => (Severity::AtRisk, Certainty::Possible),
        (Outcomes::Never, Outcomes::Always) => (Severity::AtRisk, Certainty::Certain),
        _ => (Severity::Info, Certainty::Possible),
    }
}

fn when(context: &Context<'_>, loss: &Loss) -> String {
    match loss.until {
        Until::Already => "before the drain either".to_owned(),
        Until::ReplacementReady => "until a replacement is Ready".to_owned(),
        Until::Uncordon => context.by.until_back(THE_NODE),
        // Whether a terminating backend still admits its replacement is a race.
        Until::Never if loss.gap == Outcomes::Always && !loss.same => {
            "until a replacement is Ready, or at worst until you fix it".to_owned()
        }
        Until::Never => "until you fix it".to_owned(),
    }
}

fn verb(loss: &Loss, several: bool) -> &'static str {
    match (loss.gap, several) {
        _ if loss.until == Until::Already => "had",
        (Outcomes::Always, false) => "has",
        (Outcomes::Always, true) => "have",
        _ => "may have",
    }
}

/// Groups the webhooks by backend.
fn by_service(context: &Context<'_>) -> BTreeMap<BackendId, Vec<WebhookId>> {
    let mut groups: BTreeMap<BackendId, Vec<WebhookId>> = BTreeMap::new();
    for (index, hook) in context.trace.model.hooks.with_ids() {
        if let Some(backend) = hook.backend {
            groups.entry(backend).or_default().push(index);
        }
    }
    groups
}

fn service_name(context: &Context<'_>, backend: BackendId) -> String {
    let entry = &context.trace.model.backends[backend];
    if entry.namespace.is_empty() {
        return entry.name.clone();
    }
    format!("{}/{}", entry.namespace, entry.name)
}

/// Returns whether the Service belongs to the installation's Kueue or worker.
fn ours(context: &Context<'_>, backend: BackendId) -> bool {
    let entry = &context.trace.model.backends[backend];
    context.install.is_some_and(|install| {
        is_kueue_or_worker_service(context.snapshot, install, &entry.namespace, &entry.name)
    })
}

fn endpoints(context: &Context<'_>, backend: BackendId) -> Vec<String> {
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
                if candidate.victim { "where it may be preempted" } else { "which is drained" }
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
fn more_replicas(context: &Context<'_>, backend: BackendId) -> Remedy {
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
        .filter(|workload| scalable(&workload.key));
    let Some(workload) = workload else {
        return Remedy::new(format!(
            "get a pod behind Service {} Ready on another node, then check again",
            service_name(context, backend)
        ))
        .command(context.kubectl.line([
            "get",
            "endpointslices",
            "-n",
            &entry.namespace,
            "-l",
            &format!("kubernetes.io/service-name={}", entry.name),
        ]));
    };
    let replicas = (workload.wanted.unwrap_or(1) + 1).max(2);
    let text = format!("run a replica of {} on another node before the drain", workload.key.name);
    super::more_replicas::extra_pod(context, &workload.key, replicas, &text)
        .instead(format!("get a replica of {} Ready on another node", workload.key.name))
}

/// Reports admission webhooks that lose their endpoints.
fn webhooks(context: &Context<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for (backend, hooks) in by_service(context) {
        if let Some(loss) = loss(context.trace, backend) {
            found.extend(unserved_webhooks(context, backend, &hooks, &loss));
        }
    }
    found
}

/// Builds the finding for the webhooks of one unavailable backend, plus a deadlock finding if they
/// reject that backend's replacement.
fn unserved_webhooks(
    context: &Context<'_>,
    backend: BackendId,
    hooks: &[WebhookId],
    loss: &Loss,
) -> Vec<Finding> {
    let trace = context.trace;
    let webhook = |hook: &WebhookId| trace.model.hooks[*hook].configured.webhook;
    let (closed, open): (Vec<WebhookId>, Vec<WebhookId>) =
        hooks.iter().partition(|hook| admission::fails_closed(webhook(hook)));
    let without = unmutated::consequence(context, backend, &open);
    let own = match closed.is_empty() {
        false => severity(loss, may_not_pause(context, backend, hooks, &closed)),
        true => (Severity::Info, severity(loss, false).1),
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
                first_request(&affected)
            )
        }
        (true, None) => "failurePolicy is Ignore: requests wait for the timeout, then skip this \
            webhook"
            .to_owned(),
    };
    let name =
        |hook: &WebhookId| trace.model.hooks[*hook].configured.configuration.metadata.name.clone();
    let mut configurations: Vec<String> = hooks.iter().map(name).collect();
    configurations.dedup();
    let webhooks = format!(
        "{} {} no ready endpoint",
        match configurations.as_slice() {
            [one] => format!("webhook {one}"),
            _ => format!("the webhooks of {}", trace.model.backends[backend].name),
        },
        verb(loss, configurations.len() > 1),
    );
    let called: Vec<&Webhook> = closed.iter().map(webhook).collect();
    let no_new_pods =
        admission::no_new_pods(context.snapshot, &called).filter(|_| loss.until != Until::Already);
    let rejects = match loss.gap {
        Outcomes::Always => "the API server rejects",
        _ => "the API server may reject",
    };
    let (first, entry) = (&trace.model.hooks[hooks[0]], &trace.model.backends[backend]);
    let mut item = finding(
        Code::WebhookUnserved,
        severity,
        certainty,
        match first.url {
            Some(_) => object(first.configured.kind(), "", &configurations[0]),
            None => object("Service", &entry.namespace, &entry.name),
        },
        match no_new_pods {
            Some(place) => {
                format!(
                    "{rejects} new pods{place} {}. {} until then",
                    when(context, loss),
                    opening(&webhooks)
                )
            }
            None => format!("{webhooks} {}", when(context, loss)),
        },
    )
    .shown_by(endpoints(context, backend))
    .so(consequence)
    .fix(more_replicas(context, backend));
    item.node = first_node(context, backend);
    let refusing = trace.outcomes(|end| deadlocked(trace, end, backend));
    let deadlock = graded(refusing, severity, severity.min(Severity::AtRisk));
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
fn may_not_pause(
    context: &Context<'_>,
    backend: BackendId,
    hooks: &[WebhookId],
    closed: &[WebhookId],
) -> bool {
    let all = &context.trace.model.hooks;
    let name = |hook: &WebhookId| &all[*hook].configured.configuration.metadata.name;
    let is_worker =
        |hook: &WebhookId| all[*hook].url.is_some() && is_worker_configuration(name(hook));
    let covers_pods =
        |hook: &WebhookId| admission::covers_pods(context.snapshot, all[*hook].configured.webhook);
    ours(context, backend) || hooks.iter().any(is_worker) || closed.iter().any(covers_pods)
}

/// Returns the node of the first endpoint that may be removed.
fn first_node(context: &Context<'_>, backend: BackendId) -> Option<String> {
    let model = &context.trace.model;
    let first = model.backends[backend].candidates.first()?;
    Some(model.node_of(&model.candidates[*first]).to_owned())
}

/// Reports webhooks that must admit evictions but are, or become, unavailable.
fn blocked_evictions(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<WebhookId, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        for (hook, _) in &candidate.removal.eviction.webhooks {
            let backend = trace.model.hooks[*hook].backend;
            let backs = backend
                .is_some_and(|backend| trace.model.backends[backend].candidates.contains(&index));
            let lost = backend.map_or(trace.model.hooks[*hook].url.is_none(), |backend| {
                loss(trace, backend).is_some()
            });
            if lost && !backs {
                groups.entry(*hook).or_default().push(index);
            }
        }
    }
    let mut found = Vec::new();
    for (hook, pods) in groups {
        let (failed, names) = given_up(trace, &pods);
        // An eviction sent while the last backend pod is terminating may arrive too late.
        let (severity, certainty) = graded(failed, Severity::Unsafe, Severity::AtRisk)
            .unwrap_or((Severity::AtRisk, Certainty::Possible));
        let configured = &trace.model.hooks[hook].configured;
        let backend = trace.model.hooks[hook].backend;
        let before = backend.is_none_or(|backend| trace.model.backends[backend].down_before());
        let item = finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object(configured.kind(), "", &configured.configuration.metadata.name),
            format!(
                "webhook {} has to approve evictions, but has no ready endpoint{}",
                configured.webhook.name,
                if before { "" } else { " once its last pod is evicted" }
            ),
        )
        .on(trace.model.node_of(&trace.model.candidates[pods[0]]))
        .shown_by(vec![format!("evictions that it has to approve: {}", listed(&names))])
        .so(format!(
            "{} does not evict these pods, so they stay on the cordoned node",
            context.by.name()
        ))
        .fix(match trace.model.hooks[hook].backend {
            Some(backend) => more_replicas(context, backend),
            None => Remedy::new("get the webhook running first"),
        });
        found.push(item);
    }
    found
}

/// Returns how often kubectl gives up on evicting one of the pods, and the pods' names.
fn given_up(trace: &Trace<'_>, pods: &[CandidateId]) -> (Outcomes, Vec<String>) {
    let failed =
        trace.outcomes(|end| pods.iter().any(|pod| matches!(end.fates[*pod], PodFate::Failed(_))));
    (failed, trace.model.names_of(pods))
}

/// Reports admission policies that may deny evictions, with one finding per namespace.
fn denied_evictions(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut groups: BTreeMap<&str, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if candidate.removal.eviction.unclear.is_some() {
            groups.entry(&candidate.pod.metadata.namespace).or_default().push(index);
        }
    }
    let mut found = Vec::new();
    for (namespace, pods) in groups {
        let (failed, names) = given_up(trace, &pods);
        let Some((severity, certainty)) = graded(failed, Severity::Unsafe, Severity::AtRisk) else {
            continue;
        };
        let item = finding(
            Code::WebhookBlocksEviction,
            severity,
            certainty,
            object("Namespace", "", namespace),
            format!("a validating admission policy may deny the eviction of {}", listed(&names)),
        )
        .shown_by(vec![
            "a policy with a binding that denies concerns pods/eviction there".to_owned(),
        ])
        .so(format!("{} does not evict these pods, and the drain fails", context.by.name()))
        .fix(Remedy::new("read the policy:").command(context.kubectl.line([
            "get",
            "validatingadmissionpolicies",
            "-o",
            "yaml",
        ])));
        found.push(item);
    }
    found
}

/// Reports aggregated APIs that lose their endpoints.
fn api_services(context: &Context<'_>) -> Vec<Finding> {
    let apis = context.trace.model.apis.iter();
    lost_by_service(
        context,
        apis.map(|(api, backend)| (*backend, api.metadata.name.clone())),
        Code::ApiServiceUnserved,
        ["the aggregated API", "the aggregated APIs"],
        "requests to it get 503, discovery reports errors, and namespaces cannot finish \
            terminating",
    )
}

/// Reports conversion webhooks that lose their endpoints.
fn conversions(context: &Context<'_>) -> Vec<Finding> {
    let definitions = context.trace.model.conversions.iter();
    lost_by_service(
        context,
        definitions.map(|(definition, backend)| (*backend, definition.metadata.name.clone())),
        Code::ConversionWebhookUnserved,
        ["the conversion webhook of", "the conversion webhooks of"],
        "objects stored in another version can be neither read nor written",
    )
}

/// Builds one finding per unavailable Service, naming everything that it serves. `what` holds the
/// singular and plural description of those objects.
fn lost_by_service(
    context: &Context<'_>,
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
        let loss = loss(context.trace, *backend)?;
        Some(lost(context, *backend, &loss, code, names, what, consequence))
    });
    found.collect()
}

fn lost(
    context: &Context<'_>,
    backend: BackendId,
    loss: &Loss,
    code: Code,
    names: &[String],
    what: [&str; 2],
    consequence: &str,
) -> Finding {
    let entry = &context.trace.model.backends[backend];
    let (severity, certainty) = severity(loss, ours(context, backend));
    let several = names.len() > 1;
    let what = what[usize::from(several)];
    let mut item = finding(
        code,
        severity,
        certainty,
        object("Service", &entry.namespace, &entry.name),
        format!(
            "{what} {} {} no ready endpoint {}",
            listed(names),
            verb(loss, several),
            when(context, loss)
        ),
    )
    .shown_by(endpoints(context, backend))
    .so(consequence.to_owned())
    .fix(more_replicas(context, backend));
    item.node = first_node(context, backend);
    item
}

/// Reports ordinary Services that lose their endpoints. These findings are informational.
fn services(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    let mut found = Vec::new();
    for backend in trace.model.plain_services.iter().copied() {
        let Some(loss) = loss(trace, backend).filter(|loss| loss.until != Until::Already) else {
            continue;
        };
        let entry = &trace.model.backends[backend];
        let item = finding(
            Code::ServiceUnserved,
            Severity::Info,
            loss.gap.certainty().unwrap_or(Certainty::Possible),
            object("Service", &entry.namespace, &entry.name),
            format!(
                "Service {} {} no ready endpoint {}",
                entry.name,
                verb(&loss, false),
                when(context, &loss)
            ),
        )
        .shown_by(endpoints(context, backend))
        .so("connections to it fail until then")
        .fix(more_replicas(context, backend));
        found.push(item);
    }
    found
}

/// Builds one outage row per webhook configuration, APIService, CRD and Service.
pub fn rows(context: &Context<'_>) -> Vec<UnservedRow> {
    let model = &context.trace.model;
    let mut configurations: BTreeMap<(&str, bool, BackendId), Vec<&Webhook>> = BTreeMap::new();
    for hook in &model.hooks {
        if let Some(backend) = hook.backend {
            let name = hook.configured.configuration.metadata.name.as_str();
            let key = (name, hook.configured.mutating, backend);
            configurations.entry(key).or_default().push(hook.configured.webhook);
        }
    }
    let webhooks = configurations.iter().map(|((name, _, backend), webhooks)| {
        let affected = admission::affected_requests(context.snapshot, webhooks);
        let row = row(context, ServedKind::Webhook, name, *backend, affected)?;
        Some(UnservedRow { no_new_pods: admission::no_new_pods(context.snapshot, webhooks), ..row })
    });
    let apis = model.apis.iter().map(|(api, backend)| {
        let affected = format!("all requests to {}/{}", api.spec.group, api.spec.version);
        row(context, ServedKind::ApiService, &api.metadata.name, *backend, vec![affected])
    });
    let conversions = model.conversions.iter().map(|(definition, backend)| {
        let name = &definition.metadata.name;
        let affected = format!("{name} in other versions than the stored one");
        row(context, ServedKind::Conversion, name, *backend, vec![affected])
    });
    let services = model.plain_services.iter().map(|backend| {
        let name = &model.backends[*backend].name;
        let affected = vec!["connections to the Service".to_owned()];
        row(context, ServedKind::Service, name, *backend, affected)
            .filter(|row| row.until != Until::Already)
    });
    let mut rows: Vec<UnservedRow> =
        webhooks.chain(apis).chain(conversions).chain(services).flatten().collect();
    rows.sort_by(|a, b| (a.what, &a.name, &a.service).cmp(&(b.what, &b.name, &b.service)));
    rows
}

fn row(
    context: &Context<'_>,
    what: ServedKind,
    name: &str,
    backend: BackendId,
    affected: Vec<String>,
) -> Option<UnservedRow> {
    let loss = loss(context.trace, backend)?;
    let is_service = !context.trace.model.backends[backend].namespace.is_empty();
    Some(UnservedRow {
        what,
        name: name.to_owned(),
        service: is_service.then(|| service_name(context, backend)),
        until: loss.until,
        deadlock: loss.deadlock,
        certainty: loss.gap.certainty().filter(|_| loss.same).unwrap_or(Certainty::Possible),
        blast: affected,
        no_new_pods: None,
    })
}
