//! Pods that tolerate a cordon may come back to the drained node. Without that toleration a rollout
//! moves them, and they stay away.

use std::slice;

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Deployment, Pod, Toleration};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::CORDON;
use crate::kubernetes::surge::{self, Alone, Surge};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::before::Before;
use crate::simulation::extra_pod::{self, Method};

use super::{replicas, what_if};

/// The taints that Kubernetes itself puts on nodes that cannot take pods.
const OF_KUBERNETES: &str = "node.kubernetes.io/";

/// The tolerations of a Deployment's pods, and those with which they stay off a cordoned node and may
/// go to all others; `None` where they do so already.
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

/// What `kubectl patch --type=merge` takes.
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

/// The cluster after a rollout that takes the toleration of a cordon from the pods of a Deployment.
///
/// # Errors
/// Why the rollout does not go through, or takes the workload down.
pub fn rolled_out(snapshot: Snapshot, workload: &WorkloadKey) -> Result<Snapshot, String> {
    let (namespace, name) = (&workload.namespace, &workload.name);
    replicas::set_by_another(&snapshot, workload)?;
    extra_pod::can_add_pod(&snapshot, workload, Method::Rollout)?;
    let edit = {
        let before = Before::new(&snapshot);
        let (_, kept) = without_cordon(&before, workload).ok_or("its template was not read")?;
        goes_through(&before, workload, &kept)?;
        what_if::Edit::merged(&snapshot, Kind::Deployment, (namespace, name), &patch(&kept))?
    };
    what_if::react(snapshot, vec![edit], 0)
}

fn deployment<'a>(snapshot: &'a Snapshot, workload: &WorkloadKey) -> Option<&'a Deployment> {
    let found = snapshot.deployments.find(&workload.namespace, &workload.name);
    found.filter(|_| workload.kind == "Deployment")
}

/// Whether a rollout replaces all pods, and leaves one Ready at any time.
fn goes_through(
    before: &Before<'_>,
    workload: &WorkloadKey,
    tolerations: &[Toleration],
) -> Result<(), String> {
    let mut new = deployment(before.snapshot(), workload).ok_or("it was not read")?.clone();

    new.spec.template.spec.tolerations = tolerations.to_vec().into();

    let made = before.of_workload(workload);
    let members = made.iter().flat_map(|made| &made.pods);
    let siblings: Vec<&Pod> = members.map(|member| before.pod(member.index)).collect();
    let mut alone = Alone::new(before.snapshot());
    match surge::surge(&before.placement, &mut alone, &new, &siblings) {
        Surge::Free => Ok(()),
        _ => Err("its rollout may stall".to_owned()),
    }
}
