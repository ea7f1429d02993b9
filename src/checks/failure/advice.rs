//! Says in words what to change before a failure. The search for permanent fixes replaces that
//! with a command where it finds one.

use crate::catalog::providers::{DELETE_BOTH, POD_DELETION_SETTING};
use crate::cluster::objects::{Pod, PodSpec};
use crate::document::finding::Remedy;
use crate::document::node_failure::{RecoveryCause as Cause, WorkloadRecovery};
use crate::document::risk;
use crate::fixes::{FixContext, lasting, recommended, repair, spread, unplaced};
use crate::gpustack::models::{self, MODEL_KIND};
use crate::kubernetes::autoscaling::{loses_spot_nodes, spot_label};
use crate::kubernetes::node_lifecycle::lost_zone;
use crate::kubernetes::scheduling::{Constraint, IncomingPod, UnplacedPod};
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{new_pod, selectors};
use crate::simulation::health::{WorkloadPods, is_starting};

use super::FailureContext;

/// Returns whether a replacement waits for the failed node, as the recommended settings intend.
pub(super) fn waits_by_design(context: &FailureContext<'_>, row: &WorkloadRecovery) -> bool {
    let fixes = FixContext::new(context.snapshot, context.install);
    matches!(row.cause, Cause::Spread | Cause::Unschedulable)
        && row.after.least > 0
        && recommended::waits_by_design(fixes, &super::severity::key_of(row))
}

/// Advises waiting, if a pod that is starting on another node would keep the workload up.
pub(super) fn wait_for_peers(context: &FailureContext<'_>, key: &WorkloadKey) -> Option<Remedy> {
    let workload = WorkloadPods::find(context.snapshot, key);
    let mut elsewhere = workload
        .pods
        .iter()
        .filter(|pod| !context.nodes.iter().any(|node| pod.node() == Some(node.as_str())));
    let has_peer = elsewhere.any(|pod| is_starting(context.snapshot, pod));
    let step = format!("wait until the starting pods of {} are Ready, then check again", key.name);
    has_peer.then(|| Remedy { is_wait: true, ..Remedy::new(step) })
}

/// Returns why another node does not take the replacement of a lost pod, and the step that changes that.
pub(super) fn blame(context: &FailureContext<'_>, key: &WorkloadKey) -> Option<(String, Remedy)> {
    let peers: Vec<&Pod> = lasting::pods_of(context.snapshot, key).collect();
    let lost = (peers.iter())
        .find(|pod| context.nodes.iter().any(|node| pod.node() == Some(node.as_str())))?;
    let mut spec = PodSpec::clone(&lost.spec);
    spec.node_name = None;
    let pod = UnplacedPod {
        placement: &context.model.placement,
        pod: IncomingPod { spec: &spec, ..IncomingPod::from_pod(lost) },
        gone: &context.failure.nodes,
        peers: &peers,
    };
    unplaced::of_event(&pod, key, context.kubectl)
}

pub(super) fn describe_fix(context: &FailureContext<'_>, row: &WorkloadRecovery) -> Remedy {
    let name = &row.name;
    Remedy::new(match row.cause {
        _ if row.kind.as_str() == MODEL_KIND => {
            return models::replica_advice(name, row.role.as_deref());
        }
        _ if row.lowest == 0
            && let Some(wait) = wait_for_peers(context, &super::severity::key_of(row)) =>
        {
            return wait;
        }
        Cause::Unschedulable | Cause::VolumePinned | Cause::NodeSelector
            if let Some((_, repair)) = blame(context, &super::severity::key_of(row)) =>
        {
            return repair;
        }
        _ if waits_by_design(context, row) => {
            format!(
                "replace a node that is lost, because each replica of {name} needs its own. Drains wait until then"
            )
        }
        Cause::Toleration if row.before > 1 => {
            format!("spread the replicas of {name} over more nodes")
        }
        Cause::Toleration | Cause::NotReady => format!(
            "to replace {name} sooner, lower its tolerationSeconds for node.kubernetes.io/unreachable"
        ),
        Cause::Takeover => {
            return Remedy::no_fix(format!(
                "accept the handover, because only the leader of {name} serves"
            ));
        }
        Cause::Preempted => format!("add capacity, or raise the priority of {name}"),
        Cause::Terminating | Cause::VolumeAttached if row.uses_longhorn => format!(
            "let Longhorn delete the pods of a dead node: set its {POD_DELETION_SETTING} to {DELETE_BOTH}"
        ),
        Cause::Terminating | Cause::VolumeAttached => {
            return Remedy::no_fix(format!(
                "be ready to confirm that the node is off, which releases {name}"
            ));
        }
        Cause::ToleratesFailure => {
            format!("limit the tolerations of {name} to the taints that it needs")
        }
        Cause::EvictionsPaused => {
            "label the nodes that can fail together as a zone of their own".to_owned()
        }
        Cause::VolumePinned => {
            format!("replicate the data of {name}, or use storage that other nodes can reach")
        }
        Cause::Spread if row.lowest == 0 && row.after.least > 0 => {
            format!("run the replicas of {name} on different nodes")
        }
        Cause::Spread => spread_step(context, &super::severity::key_of(row)),
        Cause::NodeSelector => format!("correct the node selector or affinity of {name}"),
        Cause::Unschedulable if loses_spot_nodes(context.snapshot, context.nodes) => {
            step_without_spot_nodes(context, &super::severity::key_of(row))
        }
        Cause::Unschedulable if let Some(zone) = lost_zone(context.snapshot, context.nodes) => {
            format!("add a node outside zone {zone} that can run {name}")
        }
        Cause::Unschedulable => format!("add a node like the failed one, in its zone, for {name}"),
        Cause::NotRunning
            if let Some(fault) =
                new_pod::outside_fault(context.snapshot, &super::severity::key_of(row)) =>
        {
            return repair::of_never_ready(&fault);
        }
        Cause::NotRunning => format!("remove what keeps a new pod of {name} from running"),
        Cause::Quota
            if let Some(raise) = repair::raise_full_quota(
                context.snapshot,
                &super::severity::key_of(row),
                context.kubectl,
            ) =>
        {
            return raise;
        }
        Cause::Quota => {
            format!("raise the quota of namespace {} by one pod of {name}", row.namespace)
        }
        Cause::Webhook => "run the webhook's pods on more nodes".to_owned(),
        Cause::WebhookDeadlock => {
            "let these webhooks skip their own and each other's namespaces, which weakens them"
                .to_owned()
        }
        Cause::Rejected
            if let Some(step) =
                repair::state_resources(context.snapshot, &super::severity::key_of(row)) =>
        {
            return step;
        }
        Cause::Rejected => format!("fix what rejects new pods of {name}"),
        Cause::JobFails => "raise its backoffLimit".to_owned(),
        Cause::NotRecreated => format!("run {name} under a controller, such as a Deployment"),
        Cause::Operator => format!("check how the operator of {name} handles a failed node"),
        Cause::DaemonSet => {
            return Remedy::no_fix(format!(
                "add a second node that runs {name}, or accept the outage"
            ));
        }
        Cause::ControlPlane => super::control_plane::redundancy_advice(context).to_owned(),
    })
}

fn spread_step(context: &FailureContext<'_>, key: &WorkloadKey) -> String {
    let (fixes, name) = (FixContext::new(context.snapshot, context.install), &key.name);
    if spread::may_ignore_tainted_nodes(fixes, key) {
        format!("set nodeTaintsPolicy: Honor in the spread constraints of {name}")
    } else if spread::is_required_over_nodes(fixes, key) {
        format!("add a spare node for {name}, which runs at most one replica per node")
    } else {
        lasting::scheduling_step(fixes, key, Some(&Constraint::Spread))
    }
}

/// Another spot node would fail in the same event.
fn step_without_spot_nodes(context: &FailureContext<'_>, key: &WorkloadKey) -> String {
    let name = &key.name;
    let required = lasting::pods_of(context.snapshot, key).find_map(|pod| {
        let (label, value) = spot_label(context.snapshot.nodes.find("", pod.node()?)?)?;
        let mut required = selectors::required_node_labels(&pod.spec);
        required.any(|own| own == (label, vec![value])).then(|| format!("{label}={value}"))
    });
    match required {
        Some(label) => format!(
            "let {name} prefer {label} instead of requiring it, and keep room for it on other nodes"
        ),
        None => format!("add a node that can run {name}, and that is not a spot node"),
    }
}

/// Returns the cause of a loss that does not end by itself, if risks distinguish it.
pub(super) fn cause_of_risk(cause: Cause) -> Option<risk::Cause> {
    Some(match cause {
        Cause::Terminating | Cause::VolumeAttached => risk::Cause::NeedsFencing,
        Cause::VolumePinned => risk::Cause::VolumePinned,
        Cause::Spread => risk::Cause::SpreadCountsFailedNode,
        Cause::Unschedulable | Cause::NodeSelector => risk::Cause::NoRoom,
        Cause::Webhook => risk::Cause::WebhookDown,
        Cause::WebhookDeadlock => risk::Cause::WebhookDeadlock,
        Cause::ControlPlane => risk::Cause::ControlPlaneLost,
        _ => return None,
    })
}
