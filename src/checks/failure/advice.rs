//! Suggests what to change before a failure. The command simulates each suggested command, and
//! falls back to the text alone if it does not help.

use crate::catalog::operators::replicas_reverted_by;
use crate::checks::raise_min_replicas_remedy;
use crate::document::action::PlanAction;
use crate::document::finding::Remedy;
use crate::document::node_failure::{RecoveryCause as Cause, WorkloadRecovery};
use crate::gpustack::serving::{self, ServingComponent};
use crate::gpustack::values;
use crate::kubernetes::workloads;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::workloads::find_autoscaler;
use crate::simulation::extra_pod::{ExtraPodMethod, can_add_pod};

use super::FailureContext;
use super::unreplaced::MODEL_KIND;

/// Returns the best remedy for a workload's loss, and the alternatives in the order to try them.
pub(super) fn remedies(
    context: &FailureContext<'_>,
    key: &WorkloadKey,
    row: &WorkloadRecovery,
) -> (Remedy, Vec<Remedy>) {
    let text_only = Remedy::new(describe_fix(context, row));
    let command = match row.cause {
        // The rollout that a patch of the constraint starts may end with the replicas on one node.
        Cause::Spread => None,
        Cause::ControlPlane | Cause::DaemonSet | Cause::JobFails => None,
        _ => extra_replica_remedy(context, key, row),
    };
    match command {
        Some(command) => (command, vec![text_only]),
        None => (text_only, Vec::new()),
    }
}

fn describe_fix(context: &FailureContext<'_>, row: &WorkloadRecovery) -> String {
    let name = &row.name;
    match row.cause {
        _ if row.kind.as_str() == MODEL_KIND => {
            format!("in GPUStack, run another replica of {name} on another worker")
        }
        Cause::Toleration if row.before > 1 => {
            format!("spread the replicas of {name} over more nodes")
        }
        Cause::Toleration | Cause::NotReady => format!(
            "to replace {name} sooner, lower its tolerationSeconds for node.kubernetes.io/unreachable"
        ),
        Cause::Preempted => format!("add capacity, or raise the priority of {name}"),
        Cause::Terminating | Cause::VolumeAttached => {
            "keep the emergency steps ready, or automate them with a fencing controller".to_owned()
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
        Cause::Spread => format!("set nodeTaintsPolicy: Honor in the spread constraints of {name}"),
        Cause::Unschedulable | Cause::NotRunning => format!("add a node that can run {name}"),
        Cause::Quota => {
            format!("raise the quota of namespace {} by one pod of {name}", row.namespace)
        }
        Cause::Webhook => "run the webhook's pods on more nodes".to_owned(),
        Cause::WebhookDeadlock => {
            "exclude the namespaces of the webhooks' own pods from the webhooks".to_owned()
        }
        Cause::Rejected => format!("fix what rejects new pods of {name}"),
        Cause::JobFails => "raise its backoffLimit".to_owned(),
        Cause::NotRecreated => format!("run {name} under a controller, such as a Deployment"),
        Cause::Operator => format!("check how the operator of {name} handles a failed node"),
        Cause::DaemonSet => format!("run {name} on more nodes"),
        Cause::ControlPlane => super::control_plane::redundancy_advice(context).to_owned(),
    }
}

/// Advises one more replica, if the workload is known to tolerate it.
fn extra_replica_remedy(
    context: &FailureContext<'_>,
    key: &WorkloadKey,
    row: &WorkloadRecovery,
) -> Option<Remedy> {
    let snapshot = context.snapshot;
    can_add_pod(snapshot, key, ExtraPodMethod::Scale).ok()?;
    let replicas = workloads::desired_replicas(snapshot, key)?.checked_add(1)?;
    if let Some(scaler) = find_autoscaler(snapshot, key) {
        return Some(raise_min_replicas_remedy(context.kubectl, scaler, replicas));
    }
    let deployment = snapshot.deployments.find(&key.namespace, &key.name)?;
    if deployment.metadata.controller().is_some() {
        return None;
    }
    let component_key = context.install.and_then(|install| {
        let id = install.component_of(&key.namespace, &key.name)?;
        values::replicas_advice(install.values_location()?, id, u32::try_from(replicas).ok()?)
    });
    let part_key =
        serving::identify_component(snapshot, key).and_then(ServingComponent::replicas_key);
    let text = format!("run {replicas} replicas of {}{}:", row.name, gitops_reminder(context, key));
    let scale = context.kubectl.script(PlanAction::Scale { targets: key.into(), replicas });
    let values_key = component_key.or(part_key.map(|path| format!("{path}: {replicas}")));
    Some(Remedy::new(text).with_command(scale).with_values_key(values_key))
}

fn gitops_reminder(context: &FailureContext<'_>, key: &WorkloadKey) -> String {
    crate::checks::drain::gitops_reminder(replicas_reverted_by(context.snapshot, key))
}
