//! Reports `local-traffic-dropped` for Services with `externalTrafficPolicy: Local`.
//!
//! kube-proxy forwards their external traffic only to pods on the node that received it, and fails
//! the health check once the node has no Ready one (`pkg/proxy/topology.go`,
//! `pkg/proxy/healthcheck/service_health.go`). The load balancer needs several checks to notice.

use crate::checks::{join_names, new_finding, object_ref};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::simulation::eviction::model::Backend;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_dropped_traffic];

fn check_dropped_traffic(context: &CheckContext<'_>) -> Vec<Finding> {
    let model = &context.trace.model;
    model
        .plain_services
        .iter()
        .filter_map(|id| dropped_traffic_finding(context, &model.backends[*id]))
        .collect()
}

fn dropped_traffic_finding(context: &CheckContext<'_>, backend: &Backend<'_>) -> Option<Finding> {
    let model = &context.trace.model;
    let service = context.snapshot.services.find(&backend.namespace, &backend.name)?;
    if service.spec.external_traffic_policy != "Local" {
        return None;
    }
    let evicted = backend.candidates.iter().filter(|id| context.may_be_removed(**id));
    let nodes = evicted.map(|id| model.node_of(&model.candidates[*id]));
    let mut nodes =
        Vec::from_iter(nodes.filter(|it| !backend.others.contains(it)).map(str::to_owned));
    nodes.dedup();
    let (first, nodes) = (nodes.first()?, join_names(&nodes));
    let message = format!(
        "Service {} has externalTrafficPolicy Local, so requests to {nodes} may fail until its \
            load balancer notices",
        backend.name
    );
    let object = object_ref("Service", &backend.namespace, &backend.name);
    let finding = new_finding(
        Code::LocalTrafficDropped,
        Severity::Info,
        Certainty::Possible,
        object,
        message,
    )
    .on_node(first)
    .with_fact(format!("no pod of the Service stays on {nodes}"))
    .with_consequence("requests to a node without a pod are dropped, not forwarded to another node")
    .with_remedy(Remedy::new(format!(
        "take {nodes} out of the load balancer first, unless a preStop hook keeps the pods \
                serving until its health check fails"
    )));
    Some(finding)
}
