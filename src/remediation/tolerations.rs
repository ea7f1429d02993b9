//! Keeps a Deployment's pods off a drained node. Pods that tolerate the cordon taint may be
//! rescheduled onto it, and a rollout without that toleration moves them away for good.

use std::slice;

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Deployment, Toleration};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::CORDON;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::before::Before;
use crate::simulation::extra_pod::{self, Method};

use super::{replicas, what_if};

/// Prefix of the taints that Kubernetes puts on nodes that cannot accept pods.
const OF_KUBERNETES: &str = "node.kubernetes.io/";

/// Returns a Deployment's current tolerations, and new ones that exclude cordoned nodes but still
/// cover the custom taints tolerated today. Returns `None` if it does not tolerate a cordon.
pub fn without_cordon(
    before: &Before<'_>,
    workload: &WorkloadKey,
) -> Option<(Vec<Toleration>, Vec<Toleration>)> {
    let all = &deployment(before.snapshot(), workload)?.spec.template.spec.tolerations;
    let tolerate = |tolerations: &[Toleration], taint| {
        before.placement.tolerating(tolerations, taint).is_some()
    };
    let (of_cordon, mut kept): (Vec<Toleration>, Vec<Toleration>) =
        all.iter().cloned().partition(|one| tolerate(slice::from_ref(one), &CORDON));
    if of_cordon.is_empty() {
        return None;
    }
    let taints = before.snapshot().nodes.seen().iter().flat_map(|node| node.spec.taints.iter());
    for taint in taints.filter(|taint| !taint.key.starts_with(OF_KUBERNETES)) {
        if tolerate(&of_cordon, taint) && !tolerate(&kept, taint) {
            kept.push(Toleration {
                key: taint.key.clone(),
                operator: "Exists".to_owned(),
                effect: taint.effect.clone(),
                ..Toleration::default()
            });
        }
    }
    Some((all.to_vec(), kept))
}

/// Builds the body for `kubectl patch --type=merge` that sets the pod template's tolerations.
pub fn patch(tolerations: &[Toleration]) -> Value {
    let written = tolerations.iter().map(|toleration| {
        let words = [
            ("key", &toleration.key),
            ("operator", &toleration.operator),
            ("value", &toleration.value),
            ("effect", &toleration.effect),
        ];
        let words = words.into_iter().filter(|(_, word)| !word.is_empty());
        let words = words.map(|(field, word)| (field.to_owned(), json!(word)));
        let seconds = toleration.toleration_seconds.map(|seconds| json!(seconds));
        words.chain(seconds.map(|seconds| ("tolerationSeconds".to_owned(), seconds))).collect()
    });
    let written: Vec<serde_json::Map<String, Value>> = written.collect();
    json!({"spec": {"template": {"spec": {"tolerations": written}}}})
}

/// Returns the cluster after a rollout that removes a Deployment's toleration of the cordon taint.
///
/// # Errors
/// Fails if the rollout would not complete, or would take the workload down.
pub fn rolled_out(snapshot: Snapshot, workload: &WorkloadKey) -> Result<Snapshot, String> {
    let (namespace, name) = (&workload.namespace, &workload.name);
    replicas::set_by_another(&snapshot, workload)?;
    extra_pod::can_add_pod(&snapshot, workload, Method::Rollout)?;
    let edit = {
        let before = Before::new(&snapshot);
        let (_, kept) = without_cordon(&before, workload).ok_or("its template was not read")?;
        what_if::Edit::merged(&snapshot, Kind::Deployment, (namespace, name), &patch(&kept))?
    };
    what_if::react(snapshot, vec![edit], 0)
}

fn deployment<'a>(snapshot: &'a Snapshot, workload: &WorkloadKey) -> Option<&'a Deployment> {
    let found = snapshot.deployments.find(&workload.namespace, &workload.name);
    found.filter(|_| workload.kind == "Deployment")
}
