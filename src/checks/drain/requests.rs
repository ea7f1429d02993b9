//! Reports `probe-missing` and `pre-stop-missing` for the evicted pods behind Services.

use std::collections::BTreeMap;

use crate::checks::impact::requests::RequestCheck;
use crate::cluster::objects::Pod;
use crate::document::finding::Finding;
use crate::document::gap::Gap;
use crate::kubernetes::health;
use crate::simulation::eviction::model::Controller;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_failed_requests];

fn check_failed_requests(context: &CheckContext<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    let check = RequestCheck::new(context.snapshot);
    let serving = model.plain_services.iter().flat_map(|id| &model.backends[*id].candidates);
    // A declared port is the sign of a server whose Service was not read.
    let may_serve = model.candidates.ids_where(|candidate| {
        let pod = candidate.pod;
        check.lacks_services(&pod.metadata.namespace)
            && health::has_worked(pod)
            && declares_port(pod)
    });
    let evicted = serving
        .chain(&may_serve)
        .filter(|id| context.may_be_removed(**id))
        .map(|id| &model.candidates[*id]);
    let by_workload = BTreeMap::from_iter(evicted.filter_map(|it| Some((it.workload?, it))));
    let findings = by_workload.into_iter().flat_map(|(workload, candidate)| {
        let own = check.of_replacement(&model.workloads[workload].key, candidate.pod);
        own.into_iter().map(|it| it.on_node(model.node_of(candidate)))
    });
    findings.collect()
}

/// Returns a gap for each evicted workload whose verdict depends on Services that were not read.
pub(super) fn unread_services_gaps(context: &CheckContext<'_>) -> Vec<Gap> {
    let model = &context.trace.model;
    let check = RequestCheck::new(context.snapshot);
    let mut gaps = Vec::new();
    for (id, candidate) in model.candidates.with_ids() {
        let (Some(workload), pod) = (candidate.workload, candidate.pod) else { continue };
        if !check.lacks_services(pod.key().0)
            || !health::has_worked(pod)
            || !context.may_be_removed(id)
        {
            continue;
        }
        let key = &model.workloads[workload].key;
        gaps.extend(check.ignored_probe_gap(key, pod));
        if !declares_port(pod) {
            gaps.extend(check.missing_probe_gap(key, pod));
        }
        // Any other controller replaces the pod, and a short outage of a Service is only an info.
        if model.controller_of(id).is_some_and(Controller::has_unknown_operator) {
            gaps.extend(check.only_endpoint_gap(&model.workloads[workload], pod));
        }
    }
    gaps
}

fn declares_port(pod: &Pod) -> bool {
    pod.spec.containers.iter().any(|container| !container.ports.is_empty())
}
