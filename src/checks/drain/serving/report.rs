//! The severity, wording, evidence and remedy that the findings about backend outages share.

use crate::checks::drain::{CheckContext, is_scalable, more_replicas};
use crate::checks::impact::Outage;
use crate::checks::impact::autoscaler::NewNode;
use crate::checks::impact::backend::{Criticality, Unserved};
use crate::document::drained_by::NODE_PLACEHOLDER;
use crate::document::finding::{Advice, Finding, ObjectRef, Remedy};
use crate::document::preflight::OutageEnd;
use crate::kubernetes::api_extensions::ExtensionKind;
use crate::simulation::eviction::ids::BackendId;
use crate::simulation::frequency::Frequency;

use super::outage::BackendOutage;

/// Builds the finding about a caller of a backend. An outage that began before the drain is only
/// informational.
pub(super) fn unserved_finding(
    context: &CheckContext<'_>,
    (backend, outage): (BackendId, &BackendOutage),
    (kind, criticality): (ExtensionKind, Criticality),
    object: ObjectRef,
    message: String,
) -> Finding {
    let is_new = outage.until != OutageEnd::Already;
    let goes_down = if is_new { outage.any_downtime } else { Frequency::Never };
    let facts = Outage { goes_down, stays_down: outage.unrecovered, duration: None };
    let outage = context.circumstances.adjust_backend(&context.trace.model, backend, facts);
    let finding = Unserved { kind, criticality, outage }
        .finding(object, message)
        .with_evidence(describe_endpoints(context, backend))
        .with_remedy(add_endpoint_remedy(context, backend));
    Finding { node: first_removed_endpoint_node(context, backend), ..finding }
}

pub(super) fn describe_outage_period(context: &CheckContext<'_>, outage: &BackendOutage) -> String {
    match outage.until {
        OutageEnd::Already => "before the drain either".to_owned(),
        OutageEnd::ReplacementReady => "until a replacement is Ready".to_owned(),
        OutageEnd::Uncordon => context.drained_by.describe_wait_for_nodes(NODE_PLACEHOLDER),
        // Whether a terminating backend still admits its replacement is a race.
        OutageEnd::Never
            if outage.any_downtime == Frequency::Always && !outage.same_end_in_all_runs =>
        {
            "until a replacement is Ready, or at worst until you fix it".to_owned()
        }
        OutageEnd::Never => "until you fix it".to_owned(),
    }
}

pub(super) fn outage_verb(outage: &BackendOutage, several: bool) -> &'static str {
    match (outage.any_downtime, several) {
        _ if outage.until == OutageEnd::Already => "had",
        (Frequency::Always, false) => "has",
        (Frequency::Always, true) => "have",
        _ => "may have",
    }
}

pub(super) fn service_name(context: &CheckContext<'_>, backend: BackendId) -> String {
    let entry = &context.trace.model.backends[backend];
    if entry.namespace.is_empty() {
        return entry.name.clone();
    }
    format!("{}/{}", entry.namespace, entry.name)
}

pub(super) fn describe_endpoints(context: &CheckContext<'_>, backend: BackendId) -> Vec<String> {
    let trace = context.trace;
    let entry = &trace.model.backends[backend];
    let mut evidence: Vec<String> = entry
        .candidates
        .iter()
        .map(|candidate| {
            let candidate = &trace.model.candidates[*candidate];
            let how = if !candidate.is_victim {
                "which is drained"
            } else if candidate.restarts.is_empty() {
                "where it may be preempted"
            } else {
                "where it may restart with its group"
            };
            format!(
                "endpoint {} on {}, {how}",
                candidate.pod.metadata.name,
                trace.model.node_of(candidate),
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
    evidence.extend(
        context.circumstances.new_node_for_backend(&trace.model, backend).map(NewNode::fact),
    );
    if let Some(why) = &entry.broken {
        evidence.push(why.clone());
    }
    if evidence.is_empty() {
        evidence.push("no ready endpoint".to_owned());
    }
    evidence
}

/// Advises how to give the backend an endpoint on another node.
pub(super) fn add_endpoint_remedy(context: &CheckContext<'_>, backend: BackendId) -> Advice {
    let trace = context.trace;
    let entry = &trace.model.backends[backend];
    if entry.namespace.is_empty() {
        return Remedy::new(format!(
            "have the API server call the webhook through a Service instead of {}",
            entry.name
        ))
        .into();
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
        .with_command(context.kubectl.read_only_script([
            "get",
            "endpointslices",
            "-n",
            &entry.namespace,
            "-l",
            &format!("kubernetes.io/service-name={}", entry.name),
        ]))
        .into();
    };
    let replicas = (workload.desired.unwrap_or(1) + 1).max(2);
    let text = format!("run a replica of {} on another node before the drain", workload.key.name);
    let mut advice = more_replicas::extra_pod_remedy(context, &workload.key, replicas, &text);
    advice.remedy.alternative =
        Some(format!("get a replica of {} Ready on another node", workload.key.name));
    advice
}

/// Returns the node of the first endpoint that may be removed.
fn first_removed_endpoint_node(context: &CheckContext<'_>, backend: BackendId) -> Option<String> {
    let model = &context.trace.model;
    let first = model.backends[backend].candidates.first()?;
    Some(model.node_of(&model.candidates[*first]).to_owned())
}
