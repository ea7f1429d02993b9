//! Reports the webhooks, APIs, Services and leaders that a node failure interrupts.

use std::collections::BTreeMap;

use crate::checks::{finding, graded, object};
use crate::cluster::objects::{Lease, Pod};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::seconds::Seconds;
use crate::gpustack::install;
use crate::kubernetes::admission;
use crate::kubernetes::leases::{self, HolderForm};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::failure::key;
use crate::simulation::ids::BackendId;
use crate::simulation::trace::Outcomes;

use super::Context;

/// How much the API server needs a backend, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    /// Requests succeed without it.
    Optional,
    /// Some requests fail without it.
    Required,
    /// It guards all pods of a namespace, or belongs to GPUStack's worker or Kueue.
    Critical,
}

/// An object that makes the API server call a backend.
struct Caller {
    code: Code,
    object: ObjectRef,
    /// What is called, for use in a sentence.
    title: String,
    backend: BackendId,
    need: Need,
}

pub(super) fn findings(context: &Context<'_>) -> Vec<Finding> {
    // A configuration can have many webhooks, of which the worst is reported.
    let mut worst: BTreeMap<(Code, ObjectRef), Finding> = BTreeMap::new();
    for item in callers(context).iter().filter_map(|caller| of_caller(context, caller)) {
        let known = worst.entry((item.code, item.object.clone())).or_insert_with(|| item.clone());
        if item.severity > known.severity {
            *known = item;
        }
    }
    let services = context.model.plain_services.iter().filter_map(|id| of_service(context, *id));
    let pods = context.model.candidates.iter().filter(|it| !it.victim).map(|it| it.pod);
    let leases = context.model.before.leases_of(pods).filter(|it| !leases::is_heartbeat(it));
    let leaders = leases.filter_map(|it| of_lease(context, it));
    worst.into_values().chain(services).chain(leaders).collect()
}

fn callers(context: &Context<'_>) -> Vec<Caller> {
    let (model, snapshot) = (context.model, context.snapshot);
    let affected = |backend: &BackendId| context.failure.lost_endpoints[*backend].count > 0;
    let mut callers = Vec::new();
    for hook in &model.hooks {
        let Some(backend) = hook.backend.filter(affected) else { continue };
        let (configured, webhook) = (&hook.configured, hook.configured.webhook);
        callers.push(Caller {
            code: Code::WebhookUnserved,
            object: object(configured.kind(), "", &configured.configuration.metadata.name),
            title: format!("webhook {}", webhook.name),
            backend,
            need: match admission::fails_closed(webhook) {
                false => Need::Optional,
                true if admission::covers_pods(snapshot, webhook) => Need::Critical,
                true => need_of(context, backend),
            },
        });
    }
    for (api, backend) in model.apis.iter().filter(|(_, backend)| affected(backend)) {
        callers.push(Caller {
            code: Code::ApiServiceUnserved,
            object: object("APIService", "", &api.metadata.name),
            title: format!("API {}", api.metadata.name),
            backend: *backend,
            need: need_of(context, *backend),
        });
    }
    for (definition, backend) in model.conversions.iter().filter(|(_, backend)| affected(backend)) {
        callers.push(Caller {
            code: Code::ConversionWebhookUnserved,
            object: object("CustomResourceDefinition", "", &definition.metadata.name),
            title: format!("the conversion webhook of {}", definition.metadata.name),
            backend: *backend,
            need: need_of(context, *backend),
        });
    }
    callers
}

fn need_of(context: &Context<'_>, backend: BackendId) -> Need {
    let backend = &context.model.backends[backend];
    let is_gpustack = context.install.is_some_and(|install| {
        install::is_kueue_or_worker_service(
            context.snapshot,
            install,
            &backend.namespace,
            &backend.name,
        )
    });
    if is_gpustack { Need::Critical } else { Need::Required }
}

/// Returns how often a backend has no endpoint in the end, and when it has one in the other runs.
fn outage(context: &Context<'_>, id: BackendId) -> (Outcomes, Seconds) {
    let controllers = &context.model.backends[id].controllers;
    let first_pods = context.trace.final_states.iter().filter_map(|end| {
        let pods = end.replacements.iter().filter(|pod| controllers.contains(&pod.controller));
        pods.filter_map(|pod| Some(end.timeline.arrivals.get(&key(pod))?.at)).min()
    });
    let lasting = context.trace.outcomes(|end| end.endpoints(context.model, id, false) == 0);
    (lasting, first_pods.reduce(Seconds::or).unwrap_or_default())
}

fn describe(title: &str, lasting: Outcomes, downtime: Seconds) -> String {
    match lasting {
        Outcomes::Always => format!("{title} stays without an endpoint"),
        Outcomes::Sometimes => format!("{title} may stay without an endpoint"),
        Outcomes::Never => format!("{title} has no endpoint for {}", downtime.about()),
    }
}

fn of_caller(context: &Context<'_>, caller: &Caller) -> Option<Finding> {
    let backend = &context.model.backends[caller.backend];
    let service = format!("Service {}/{}", backend.namespace, backend.name);
    let lost = context.failure.lost_endpoints[caller.backend].count;
    if backend.broken.is_some() {
        return None;
    }
    if backend.before() > 0 {
        let seconds = context.failure.detection.most;
        let message = format!("some calls to {service} may fail for up to {seconds} s");
        let object = object("Service", &backend.namespace, &backend.name);
        return (caller.need != Need::Optional).then(|| {
            finding(Code::FailureCallsTimeOut, Severity::Info, Certainty::Possible, object, message)
                .fact(format!("it serves {}, and loses {lost} of its endpoints", caller.title))
                .so("a failed pod stays an endpoint until its node is marked unreachable")
                .fix(Remedy::none("nothing, if the clients retry"))
        });
    }
    let (lasting, downtime) = outage(context, caller.backend);
    let (severity, certainty) = match caller.need {
        Need::Optional => (Severity::Info, Certainty::Certain),
        Need::Required => graded(lasting, Severity::Unsafe, Severity::AtRisk)
            .unwrap_or((Severity::AtRisk, Certainty::Certain)),
        Need::Critical => (Severity::Unsafe, Certainty::Certain),
    };
    let message = describe(&caller.title, lasting, downtime);
    let item = finding(caller.code, severity, certainty, caller.object.clone(), message)
        .fact(format!("all endpoints of {service} fail"))
        .so(match caller.need {
            Need::Optional => "the API server skips it until then",
            Need::Required | Need::Critical => "the requests that need it fail until then",
        })
        .fix(Remedy::new(format!(
            "run the pods behind {service} on more nodes, if they support that"
        )));
    Some(item)
}

/// Reports a Service that stays without an endpoint although its workload keeps Ready pods, such as
/// the Service of a database's primary. The workload's own finding covers all other Services.
fn of_service(context: &Context<'_>, id: BackendId) -> Option<Finding> {
    let (model, backend) = (context.model, &context.model.backends[id]);
    let lost = context.failure.lost_endpoints[id].pods.iter();
    let mut workloads = lost.filter_map(|pod| model.candidates[*pod].workload);
    if backend.before() > 0 || !workloads.any(|id| model.workloads[id].ready_staying > 0) {
        return None;
    }
    let (lasting, downtime) = outage(context, id);
    let title = format!("Service {}/{}", backend.namespace, backend.name);
    let object = object("Service", &backend.namespace, &backend.name);
    let lasting = if lasting == Outcomes::Never { lasting } else { Outcomes::Sometimes };
    let message = describe(&title, lasting, downtime);
    let item =
        finding(Code::ServiceUnserved, Severity::AtRisk, Certainty::Possible, object, message)
            .fact("it selects only pods on the failed nodes, although their workload has others")
            .so("connections to it fail, unless an operator points it to another pod")
            .fix(Remedy::new("check that the application fails over by itself"));
    Some(item)
}

/// Reports a Lease whose holder fails while another replica runs. Without such a replica, the
/// workload's own finding applies.
fn of_lease<'a>(context: &Context<'a>, lease: &'a Lease) -> Option<Finding> {
    let (namespace, name) = (lease.metadata.namespace.as_str(), &lease.metadata.name);
    let components = context.install.into_iter().flat_map(|install| &install.components);
    let mut elections = components.flat_map(|(id, deployment)| {
        id.elections(deployment).into_iter().map(|election| (election, WorkloadKey::of(deployment)))
    });
    let known =
        elections.find(|(election, _)| election.lease == *name && election.namespace == namespace);
    let form = known.as_ref().map_or(HolderForm::Unknown, |(election, _)| election.holder);
    let takes_part = |pod: &Pod| match &known {
        Some((_, key)) => workloads::key(context.snapshot, pod).as_ref() == Some(key),
        None => pod.metadata.namespace == namespace,
    };
    let pod = leases::holder(context.snapshot, lease, form, &takes_part).pod()?;
    let holder = &context.model.candidates[context.model.candidate_of(pod)?];
    let mut others = context.model.workloads[holder.workload?].staying.iter();
    let successor = others.find(|other| !holder.victim && context.snapshot.runs(other))?;
    let retry = known.as_ref().map_or(2, |(election, _)| election.retry_seconds);
    let seconds = lease.spec.lease_duration_seconds.saturating_add(retry);
    let message = format!("leader election {name} moves to another replica within {seconds} s");
    let item = finding(
        Code::LeaderMoves,
        Severity::Info,
        Certainty::Certain,
        object("Lease", namespace, name),
        message,
    )
    .fact(format!(
        "{} holds the lease, and {} can take over",
        pod.metadata.name, successor.metadata.name
    ))
    .so("its controllers pause until the lease expires")
    .fix(Remedy::none("nothing"));
    Some(item)
}
