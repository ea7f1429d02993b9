//! Reports `local-traffic-dropped` for Services with `externalTrafficPolicy: Local`.
//!
//! kube-proxy forwards their external traffic only to pods on the node that received it, and fails
//! the health check once the node has no Ready one (`pkg/proxy/topology.go`,
//! `pkg/proxy/healthcheck/service_health.go`). The load balancer needs several checks to notice.

use crate::checks::{finding, listed, object};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::simulation::model::Backend;

use super::{Check, Context};

pub(super) const CHECKS: &[Check] = &[dropped];

fn dropped(context: &Context<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    model.plain_services.iter().filter_map(|id| dropped_by(context, &model.backends[*id])).collect()
}

fn dropped_by(context: &Context<'_>, backend: &Backend<'_>) -> Option<Finding> {
    let model = &context.trace.model;
    let service = context.snapshot.services.find(&backend.namespace, &backend.name)?;
    if service.spec.external_traffic_policy != "Local" {
        return None;
    }
    let evicted = backend.candidates.iter().filter(|id| context.leaves(**id));
    let nodes = evicted.map(|id| model.node_of(&model.candidates[*id]));
    let mut nodes =
        Vec::from_iter(nodes.filter(|it| !backend.others.contains(it)).map(str::to_owned));
    nodes.dedup();
    let (first, nodes) = (nodes.first()?, listed(&nodes));
    let message = format!(
        "Service {} has externalTrafficPolicy Local, so requests to {nodes} may fail until its \
            load balancer notices",
        backend.name
    );
    let about = object("Service", &backend.namespace, &backend.name);
    let item =
        finding(Code::LocalTrafficDropped, Severity::Info, Certainty::Possible, about, message)
            .on(first)
            .fact(format!("no pod of the Service stays on {nodes}"))
            .so("requests to a node without a pod are dropped, not forwarded to another node")
            .fix(Remedy::new(format!(
                "take {nodes} out of the load balancer first, unless a preStop hook keeps the pods \
                serving until its health check fails"
            )));
    Some(item)
}
