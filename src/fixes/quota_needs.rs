//! Computes how large a quota has to be for the pods that some workloads still have to create.

use std::collections::BTreeMap;

use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::pod_admission::quota::{Quota, QuotaUsage};
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};
use crate::kubernetes::{pod_admission, surge};

/// A workload with the number of pods that it should have.
#[derive(Clone, Debug)]
pub(crate) struct Demand {
    pub key: WorkloadKey,
    pub replicas: usize,
    /// Whether its rollout starts a new pod before an old one stops.
    pub surges: bool,
}

/// The limits that a quota needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct QuotaNeed {
    pub namespace: String,
    pub name: String,
    /// The name and the amount of each limit that is too low now.
    pub limits: Vec<(String, String)>,
    /// Whether it is too small even without a surge pod.
    pub rejects_replicas: bool,
}

impl QuotaNeed {
    pub(crate) fn describe_step(&self) -> String {
        let limits: Vec<String> =
            self.limits.iter().map(|(name, amount)| format!("{name}={amount}")).collect();
        format!("raise quota {} to {}", self.name, limits.join(", "))
    }
}

/// The usage that is still to come under one quota.
struct Growth<'a> {
    quota: Quota<'a>,
    replicas: QuotaUsage,
    /// Rollouts can take turns, so room for the largest surge pod is enough.
    surge: QuotaUsage,
}

/// Returns the quotas that are too small for the demands.
pub(crate) fn find(snapshot: &Snapshot, demands: &[Demand]) -> Vec<QuotaNeed> {
    let mut growths: BTreeMap<(&str, &str), Growth<'_>> = BTreeMap::new();
    for Demand { key, replicas, surges } in demands {
        let Some((quotas, charge)) = charge_of(snapshot, key) else { continue };
        let missing = replicas.saturating_sub(count_active_pods(snapshot, key));
        for quota in quotas {
            let growth = growths.entry((quota.namespace(), quota.name())).or_insert(Growth {
                quota,
                replicas: QuotaUsage::zero(),
                surge: QuotaUsage::zero(),
            });
            growth.replicas.add(&charge.times(missing));
            if *surges {
                growth.surge.raise_to(&charge);
            }
        }
    }
    growths.into_values().filter_map(Growth::into_need).collect()
}

/// Returns the demands of the Deployments and StatefulSets in a namespace that lack pods.
pub(crate) fn unmet_demands(snapshot: &Snapshot, namespace: &str) -> Vec<Demand> {
    let deployments = snapshot.deployments.loaded_in_namespace(namespace).iter();
    let deployments = deployments.map(|deployment| {
        (WorkloadKey::from_deployment(deployment), surge::fenceposts(deployment).is_some())
    });
    let sets = snapshot.stateful_sets.loaded_in_namespace(namespace).iter();
    let sets =
        sets.map(|set| (WorkloadKey::new("StatefulSet", namespace, &set.metadata.name), false));

    let demands = deployments.chain(sets).filter_map(|(key, surges)| {
        let replicas = workloads::desired_replicas(snapshot, &key)?.try_into().ok()?;
        (count_active_pods(snapshot, &key) < replicas).then_some(Demand { key, replicas, surges })
    });
    demands.collect()
}

fn count_active_pods(snapshot: &Snapshot, key: &WorkloadKey) -> usize {
    workloads::pods_of(snapshot, key).into_iter().filter(|pod| replica_set::is_active(pod)).count()
}

/// Returns the quotas that count a new pod of a workload, and its usage.
fn charge_of<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<(Vec<Quota<'a>>, QuotaUsage)> {
    let namespace = key.namespace.as_str();
    let quotas = pod_admission::quota::pod_quotas(snapshot, namespace).ok()?;
    if quotas.is_empty() {
        return None;
    }
    let template = workloads::pod_template(snapshot, key)?;
    let spec = pod_admission::apply_mutations(snapshot, namespace, &template.spec);
    let mut quotas: Vec<Quota<'a>> =
        quotas.into_iter().filter_map(|quota| Quota::new(quota).ok()).collect();
    quotas.retain(|quota| quota.matches_scopes(&spec) == Some(true));
    Some((quotas, QuotaUsage::for_pod(&spec, false).ok()?))
}

impl Growth<'_> {
    fn into_need(self) -> Option<QuotaNeed> {
        let Self { quota, replicas, mut surge } = self;
        let unchanged = QuotaUsage::zero();
        let rejects_replicas = !quota.limits_needed(&unchanged, &replicas).is_empty();

        surge.add(&replicas);
        let limits = quota.limits_needed(&unchanged, &surge).into_iter();
        let limits: Vec<_> = limits.map(|(name, amount)| (name, amount.to_string())).collect();
        let (namespace, name) = (quota.namespace().to_owned(), quota.name().to_owned());
        (!limits.is_empty()).then_some(QuotaNeed { namespace, name, limits, rejects_replicas })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    fn need(hard: &str, surges: bool) -> Option<(String, bool)> {
        let deployment = |name: &str, cpu: u8| {
            format!(
                "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}, namespace: n}}, spec: \
                 {{template: {{spec: {{containers: [{{name: c, resources: {{requests: {{cpu: '{cpu}'}}}}}}]}}}}}}}}\n---\n"
            )
        };
        let quota = format!(
            "{{apiVersion: v1, kind: ResourceQuota, metadata: {{name: q, namespace: n}}, spec: \
             {{hard: {{cpu: '{hard}', pods: '9'}}}}, status: {{used: {{cpu: '1', pods: '1'}}}}}}"
        );
        let cluster = snapshot(&(deployment("small", 1) + &deployment("large", 3) + &quota));
        let demands = ["small", "large"].map(|name| Demand {
            key: WorkloadKey::new("Deployment", "n", name),
            replicas: 2,
            surges,
        });
        find(&cluster, &demands).pop().map(|need| (need.describe_step(), need.rejects_replicas))
    }

    #[test]
    fn a_quota_needs_the_missing_pods_and_the_largest_surge_pod() {
        assert_eq!(need("8", false), Some(("raise quota q to cpu=9".to_owned(), true)));
        assert_eq!(need("9", false), None);
        assert_eq!(need("9", true), Some(("raise quota q to cpu=12".to_owned(), false)));
    }
}
