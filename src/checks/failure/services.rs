//! Reports the webhooks, APIs, Services and leaders that a node failure interrupts.

use crate::checks::describe_rejection;
use crate::checks::impact::Outage;
use crate::checks::impact::autoscaler::NewNode;
use crate::checks::impact::backend::{Criticality, Unserved, caller_ref};
use crate::checks::impact::conclusion::keep_worst_per_object;
use crate::checks::impact::event::Circumstances;
use crate::checks::impact::requests::RequestCheck;
use crate::checks::{join_names, new_finding, object_ref, workload_ref};
use crate::cluster::objects::{Lease, Pod};
use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::gap::Gap;
use crate::document::seconds::DurationRange;
use crate::kubernetes::admission;
use crate::kubernetes::api_extensions::ExtensionKind;
use crate::kubernetes::health;
use crate::kubernetes::leases::{self, HolderFormat};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::eviction::failure::replacement_key;
use crate::simulation::eviction::ids::{BackendId, WorkloadId};
use crate::simulation::frequency::Frequency;

use super::FailureContext;

/// An object that makes the API server call a backend.
struct Caller {
    kind: ExtensionKind,
    object: ObjectRef,
    /// The name of the webhook or API, for use in a sentence.
    title: String,
    backend: BackendId,
    criticality: Criticality,
}

pub(super) fn findings(
    context: &FailureContext<'_>,
    facts: &Circumstances,
    accept: &[AcceptRule],
) -> Vec<Finding> {
    let mut called =
        Vec::from_iter(callers(context).iter().filter_map(|it| caller_finding(context, facts, it)));
    // A configuration can have many webhooks.
    keep_worst_per_object(&mut called, accept);
    let services =
        context.model.plain_services.iter().filter_map(|id| service_finding(context, facts, *id));
    let pods = context.model.candidates.iter().filter(|it| !it.is_victim).map(|it| it.pod);
    let leases =
        context.model.baseline.leases_possibly_held_by(pods).filter(|it| !leases::is_heartbeat(it));
    let leaders = leases.filter_map(|it| lease_finding(context, it));
    let lost_requests = lost_requests_finding(context);
    called.into_iter().chain(services).chain(leaders).chain(lost_requests).collect()
}

/// Reports once that the Services with other endpoints keep using those on the failed nodes.
fn lost_requests_finding(context: &FailureContext<'_>) -> Option<Finding> {
    let model = context.model;
    let is_shared = |id: BackendId| {
        context.failure.lost_endpoints[id].count > 0 && model.backends[id].initial_endpoints() > 0
    };
    let shared = model.plain_services.iter().filter(|id| is_shared(**id));
    let names = Vec::from_iter(shared.map(|id| model.backends[*id].name.clone()));
    let whose = match names.as_slice() {
        [] => return None,
        [only] => format!("Service {only}"),
        several => format!("{} Services", several.len()),
    };
    let mut message = format!(
        "a share of the requests to {whose} fails for up to {} s, until the failure is noticed",
        context.failure.detection.most
    );
    let pod_webhook = model.webhooks.iter().find_map(|hook| {
        let id = hook.backend.filter(|id| is_shared(*id))?;
        admission::blocks_all_pods(context.snapshot, hook.configured.webhook).then_some(id)
    });
    if let Some(id) = pod_webhook {
        let service = &model.backends[id].name;
        message.push_str(&format!(". Calls to {service} may fail, which rejects some new pods"));
    }
    let object = object_ref("Node", "", model.node_name(0));
    let finding =
        new_finding(Code::FailureCallsTimeOut, Severity::Info, Certainty::Certain, object, message)
            .with_fact(format!("endpoints fail behind {}", join_names(&names)))
            .with_consequence("a failed pod stays an endpoint until its node is marked unreachable")
            .with_remedy(Remedy::no_fix("nothing, if the clients retry"));
    Some(finding)
}

fn callers(context: &FailureContext<'_>) -> Vec<Caller> {
    let (model, snapshot) = (context.model, context.snapshot);
    let affected = |backend: &BackendId| context.failure.lost_endpoints[*backend].count > 0;
    let of_api = |id: BackendId| {
        let backend = &model.backends[id];
        Criticality::of_api(snapshot, context.install, (&backend.namespace, &backend.name))
    };
    let mut callers = Vec::new();
    // A configuration is reported once, so name the webhook that matters most.
    let mut hooks = Vec::from_iter(model.webhooks.iter());
    hooks.sort_by_key(|hook| !admission::blocks_all_pods(snapshot, hook.configured.webhook));
    for hook in hooks {
        let Some(backend) = hook.backend.filter(affected) else { continue };
        let (configured, webhook) = (&hook.configured, hook.configured.webhook);
        callers.push(Caller {
            kind: ExtensionKind::Webhook,
            object: caller_ref(
                ExtensionKind::Webhook,
                &configured.configuration.metadata.name,
                Some(configured),
            ),
            title: format!("webhook {}", webhook.name),
            backend,
            criticality: Criticality::of_webhook(snapshot, context.install, configured),
        });
    }
    let apis =
        model.apis.iter().map(|(api, id)| (ExtensionKind::ApiService, "API", &api.metadata, *id));
    let conversions = model.conversions.iter().map(|(definition, id)| {
        (ExtensionKind::Conversion, "the conversion webhook of", &definition.metadata, *id)
    });
    for (kind, noun, meta, backend) in apis.chain(conversions).filter(|(.., id)| affected(id)) {
        let (object, title) = (caller_ref(kind, &meta.name, None), format!("{noun} {}", meta.name));
        callers.push(Caller { kind, object, title, backend, criticality: of_api(backend) });
    }
    callers
}

/// Returns how often a backend has no endpoint in the end, and when it has one in the other runs.
fn backend_outage(context: &FailureContext<'_>, id: BackendId) -> (Frequency, DurationRange) {
    let controllers = &context.model.backends[id].controllers;
    let first_pods = context.trace.final_states.iter().filter_map(|end| {
        let pods = end.replacements.iter().filter(|pod| controllers.contains(&pod.controller));
        pods.filter_map(|pod| Some(end.timeline.arrivals.get(&replacement_key(pod))?.at)).min()
    });
    let lasting = context.trace.frequency(|end| end.count_endpoints(context.model, id, false) == 0);
    (lasting, first_pods.reduce(DurationRange::union).unwrap_or_default())
}

fn describe_outage(title: &str, lasting: Frequency, downtime: DurationRange) -> String {
    match lasting {
        Frequency::Always => format!("{title} stays without an endpoint"),
        Frequency::Sometimes => format!("{title} may stay without an endpoint"),
        Frequency::Never => format!("{title} has no endpoint for {}", downtime.format_long()),
    }
}

fn caller_finding(
    context: &FailureContext<'_>,
    facts: &Circumstances,
    caller: &Caller,
) -> Option<Finding> {
    let backend = &context.model.backends[caller.backend];
    let service = format!("Service {}/{}", backend.namespace, backend.name);
    let lost = context.failure.lost_endpoints[caller.backend].count;
    let object = object_ref("Service", &backend.namespace, &backend.name);
    if backend.broken.is_some() {
        return None;
    }
    if backend.initial_endpoints() > 0 {
        let seconds = context.failure.detection.most;
        let message = format!("some calls to {service} may fail for up to {seconds} s");
        return (caller.criticality != Criticality::Optional).then(|| {
            new_finding(
                Code::FailureCallsTimeOut,
                Severity::Info,
                Certainty::Possible,
                object,
                message,
            )
            .with_fact(format!("it serves {}, and loses {lost} of its endpoints", caller.title))
            .with_consequence("a failed pod stays an endpoint until its node is marked unreachable")
            .with_remedy(Remedy::no_fix("nothing, if the clients retry"))
        });
    }
    let (lasting, downtime) = backend_outage(context, caller.backend);
    let duration = (lasting == Frequency::Never).then_some(downtime);
    let outage = Outage { goes_down: Frequency::Always, stays_down: lasting, duration };
    let outage = facts.adjust_backend(context.model, caller.backend, outage);
    let message = describe_outage(&caller.title, outage.stays_down, downtime);
    let new_node = facts.new_node_for_backend(context.model, caller.backend);
    let mut controllers = context.model.backends[caller.backend].controllers.iter();
    let wait = controllers
        .find_map(|id| super::advice::wait_for_peers(context, &context.model.workload_of(*id).key));
    let finding = Unserved { kind: caller.kind, criticality: caller.criticality, outage }
        .finding(caller.object.clone(), message)
        .with_evidence(Vec::from_iter(new_node.map(NewNode::fact)))
        .with_fact(format!("all endpoints of {service} fail"))
        .with_remedy(wait.unwrap_or_else(|| {
            Remedy::new(format!(
                "run the pods behind {service} on more nodes, if they support that"
            ))
        }));
    let period = match outage.stays_down {
        Frequency::Always => "until you act".to_owned(),
        Frequency::Sometimes => "for minutes, or at worst until you act".to_owned(),
        Frequency::Never => format!("for {}", downtime.format_long()),
    };
    let hooks = context.model.webhooks.iter().filter(|hook| {
        caller.kind == ExtensionKind::Webhook && hook.backend == Some(caller.backend)
    });
    let hooks: Vec<_> = hooks.map(|hook| hook.configured.webhook).collect();
    let finding = finding.with_statement(describe_rejection(
        context.snapshot,
        &hooks,
        Certainty::Certain,
        &period,
    ));
    Some(Finding { aliases: vec![object], ..finding })
}

/// Reports a Service that stays without an endpoint although its workload keeps Ready pods, such as
/// the Service of a database's primary. The workload's own finding covers all other Services.
fn service_finding(
    context: &FailureContext<'_>,
    facts: &Circumstances,
    id: BackendId,
) -> Option<Finding> {
    let (model, backend) = (context.model, &context.model.backends[id]);
    if backend.initial_endpoints() > 0 {
        return None;
    }
    let lost = context.failure.lost_endpoints[id].pods.iter();
    let keeps_pods = |id: &WorkloadId| {
        model.count_serving(*id, false, |_| false).unwrap_or(model.workloads[*id].ready_staying) > 0
    };
    let mut workloads = lost.filter_map(|pod| model.candidates[*pod].workload);
    let workload = &model.workloads[workloads.find(keeps_pods)?];
    let blocked =
        facts.dependent_outages.iter().find(|it| it.object == workload_ref(&workload.key));
    let remedy = blocked.map_or_else(
        || Remedy::new("check that the application fails over by itself"),
        |failover| failover.remedy.clone(),
    );
    let (lasting, downtime) = backend_outage(context, id);
    let title = format!("Service {}/{}", backend.namespace, backend.name);
    let object = object_ref("Service", &backend.namespace, &backend.name);
    let lasting = if lasting == Frequency::Never { lasting } else { Frequency::Sometimes };
    let message = describe_outage(&title, lasting, downtime);
    let fact = match context.failure.lost_endpoints[id].pods.as_slice() {
        [only] => format!("its only pod is on {}", model.node_of(&model.candidates[*only])),
        _ => "it selects no pod on another node".to_owned(),
    };
    let finding =
        new_finding(Code::ServiceUnserved, Severity::AtRisk, Certainty::Possible, object, message)
            .with_fact(fact)
            .with_consequence("connections to it fail, unless an operator points it to another pod")
            .with_remedy(remedy);
    Some(finding)
}

/// Returns a gap for each workload of which an unread Service could select only a failed pod.
pub(super) fn unread_services_gaps(context: &FailureContext<'_>) -> Vec<Gap> {
    let check = RequestCheck::new(context.snapshot);
    let mut gaps = Vec::new();
    for workload in context.model.workloads.iter() {
        let members = workload.members.iter().map(|id| &context.model.candidates[*id]);
        let mut failed =
            members.filter(|member| !member.is_victim && health::has_worked(member.pod));
        gaps.extend(failed.find_map(|member| check.only_endpoint_gap(workload, member.pod)));
    }
    gaps
}

/// Reports a Lease whose holder fails while another replica runs. Without such a replica, the
/// workload's own finding applies.
fn lease_finding<'a>(context: &FailureContext<'a>, lease: &'a Lease) -> Option<Finding> {
    let (namespace, name) = (lease.metadata.namespace.as_str(), &lease.metadata.name);
    let components = context.install.into_iter().flat_map(|install| &install.components);
    let mut elections = components.flat_map(|(id, deployment)| {
        id.elections(deployment)
            .into_iter()
            .map(|election| (election, WorkloadKey::from_deployment(deployment)))
    });
    let known =
        elections.find(|(election, _)| election.lease == *name && election.namespace == namespace);
    let holder_format =
        known.as_ref().map_or(HolderFormat::Unknown, |(election, _)| election.holder);
    let takes_part = |pod: &Pod| match &known {
        Some((_, key)) => workloads::workload_key(context.snapshot, pod).as_ref() == Some(key),
        None => pod.metadata.namespace == namespace,
    };
    let pod = leases::resolve_holder(context.snapshot, lease, holder_format, &takes_part).pod()?;
    let holder = &context.model.candidates[context.model.candidate_of(pod)?];
    let mut others = context.model.workloads[holder.workload?].staying.iter();
    let successor =
        others.find(|other| !holder.is_victim && context.snapshot.is_pod_running(other))?;
    let retry = known
        .as_ref()
        .map_or(leases::DEFAULT_RETRY_SECONDS, |(election, _)| election.retry_seconds);
    let [_, seconds] = leases::takeover_after_loss(lease.spec.lease_duration_seconds, retry);
    let message = format!("leader election {name} moves to another replica within {seconds} s");
    let finding = new_finding(
        Code::LeaderMoves,
        Severity::Info,
        Certainty::Certain,
        object_ref("Lease", namespace, name),
        message,
    )
    .with_fact(format!(
        "{} holds the lease, and {} can take over",
        pod.metadata.name, successor.metadata.name
    ))
    .with_consequence("its controllers pause until the lease expires")
    .with_remedy(Remedy::no_fix("nothing"));
    Some(finding)
}
