//! Keeps a Deployment's pods off a drained node. Pods that tolerate the cordon taint may be
//! rescheduled onto it, and a rollout without that toleration moves them away permanently.

use std::slice;

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Deployment, Toleration};
use crate::cluster::snapshot::Snapshot;
use crate::fixes::extra_pod::{self, ExtraPodMethod};
use crate::fixes::owner;
use crate::kubernetes::scheduling::CORDON_TAINT;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::{rollout, store_all};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::rollout::Simulator;

use crate::kubernetes::taints::{self, CONDITION_PREFIX};
use crate::simulation::apply::apply;
use crate::simulation::apply::edit::ObjectEdit;

/// Returns a Deployment's current tolerations, and new ones that exclude cordoned nodes but still
/// cover the custom taints tolerated today. Returns `None` if it does not tolerate a cordon.
pub(super) fn narrowed_tolerations(
    baseline: &Baseline<'_>,
    workload: &WorkloadKey,
) -> Option<(Vec<Toleration>, Vec<Toleration>)> {
    let all = &find_deployment(baseline.snapshot(), workload)?.spec.template.spec.tolerations;
    let tolerate = |tolerations: &[Toleration], taint| {
        baseline.placement.first_matching_toleration(tolerations, taint).is_some()
    };
    let (for_cordon, mut kept): (Vec<Toleration>, Vec<Toleration>) =
        all.iter().cloned().partition(|one| tolerate(slice::from_ref(one), &CORDON_TAINT));
    if for_cordon.is_empty() {
        return None;
    }
    let taints = baseline.snapshot().nodes.loaded().iter().flat_map(|node| node.spec.taints.iter());
    for taint in taints.filter(|taint| !taints::is_temporary(&taint.key)) {
        if tolerate(&for_cordon, taint) && !tolerate(&kept, taint) {
            kept.push(Toleration {
                key: taint.key.clone(),
                operator: "Exists".to_owned(),
                effect: taint.effect.clone(),
                ..Toleration::default()
            });
        }
    }
    // An empty list has no field manager, so nothing would prove who set it. Admission adds this
    // toleration anyway (`plugin/pkg/admission/defaulttolerationseconds`).
    if kept.is_empty() {
        kept.push(Toleration {
            key: format!("{CONDITION_PREFIX}not-ready"),
            operator: "Exists".to_owned(),
            effect: "NoExecute".to_owned(),
            toleration_seconds: Some(300),
            ..Toleration::default()
        });
    }
    Some((all.to_vec(), kept))
}

/// Builds the body for `kubectl patch --type=merge` that sets the pod template's tolerations.
pub(super) fn tolerations_patch(tolerations: &[Toleration]) -> Value {
    let objects = tolerations.iter().map(|toleration| {
        let fields = [
            ("key", &toleration.key),
            ("operator", &toleration.operator),
            ("value", &toleration.value),
            ("effect", &toleration.effect),
        ];
        let fields = fields.into_iter().filter(|(_, value)| !value.is_empty());
        let fields = fields.map(|(field, value)| (field.to_owned(), json!(value)));
        let seconds = toleration.toleration_seconds.map(|seconds| json!(seconds));
        fields.chain(seconds.map(|seconds| ("tolerationSeconds".to_owned(), seconds))).collect()
    });
    let objects: Vec<serde_json::Map<String, Value>> = objects.collect();
    json!({"spec": {"template": {"spec": {"tolerations": objects}}}})
}

/// Returns the cluster after a rollout that removes a Deployment's toleration of the cordon taint.
///
/// # Errors
/// Fails if the rollout would not complete, or would take the workload down.
pub(super) fn cluster_after_rollout(
    snapshot: Snapshot,
    workload: &WorkloadKey,
    seed: usize,
) -> Result<Snapshot, String> {
    let (namespace, name) = (&workload.namespace, &workload.name);
    owner::check_not_reverted(&snapshot, workload, "tolerations")?;
    extra_pod::can_add_pod(&snapshot, workload, ExtraPodMethod::Rollout)?;
    let edit = {
        let baseline = Baseline::new(&snapshot);
        let (_, kept) =
            narrowed_tolerations(&baseline, workload).ok_or("its template was not read")?;
        ObjectEdit::from_merge_patch(
            &snapshot,
            Kind::Deployment,
            (namespace, name),
            &tolerations_patch(&kept),
        )?
    };
    // One run of the rollout may finish although another stalls.
    let (changed, _) = store_all(&snapshot, slice::from_ref(&edit))?;
    let rollout = Vec::from_iter(rollout::requested(&snapshot, &changed, workload, false));
    let prediction = Simulator::new(Placement::new(&changed)).predict(&rollout);
    if let Some(stall) = prediction.rollouts.iter().find_map(|it| it.worst.stall.as_ref()) {
        return Err(format!("its rollout may stall, as {stall}"));
    }
    apply(snapshot, vec![edit], seed)
}

fn find_deployment<'a>(snapshot: &'a Snapshot, workload: &WorkloadKey) -> Option<&'a Deployment> {
    let deployment = snapshot.deployments.find(&workload.namespace, &workload.name);
    deployment.filter(|_| workload.kind == WorkloadKind::Deployment)
}
