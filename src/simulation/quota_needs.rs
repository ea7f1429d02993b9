//! Computes how large a quota has to be for the pods that some workloads still have to create.

use std::collections::BTreeMap;

use crate::cluster::objects::{Deployment, Pod};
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

impl Demand {
    pub(crate) fn of_deployment(deployment: &Deployment) -> Self {
        Self {
            key: WorkloadKey::from_deployment(deployment),
            replicas: deployment.spec.replicas.unwrap_or(1).try_into().unwrap_or(0),
            surges: surge::fenceposts(deployment).is_some(),
        }
    }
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

    /// Returns the step for a quota that rejects pods now.
    pub(crate) fn describe_repair(&self) -> String {
        format!("{}, or free some of it", self.describe_step())
    }
}

/// The missing pods of a workload, which a quota rejects now. Their controller keeps trying
/// (`pkg/controller/replicaset/replica_set.go`, processNextWorkItem), so they take what others free.
#[derive(Clone, Debug)]
pub(crate) struct RejectedPods {
    pub key: WorkloadKey,
    /// The names of the quotas that count them.
    pub quotas: Vec<String>,
    /// The usage of one pod.
    pub charge: QuotaUsage,
    pub count: usize,
}

/// The usage that is still to come under one quota.
struct Growth<'a> {
    quota: Quota<'a>,
    replicas: QuotaUsage,
    /// Rollouts can take turns, so room for the largest surge pod is enough.
    surge: QuotaUsage,
    /// The amount by which the new pods of rollouts are larger than the old ones.
    resize: QuotaUsage,
}

/// Returns the quotas that are too small for the demands.
pub(crate) fn find(snapshot: &Snapshot, demands: &[Demand]) -> Vec<QuotaNeed> {
    let mut growths: BTreeMap<(&str, &str), Growth<'_>> = BTreeMap::new();
    for Demand { key, replicas, surges } in demands {
        let Some((quotas, charge)) = charge_of(snapshot, key) else { continue };
        let pods = active_pods(snapshot, key);
        let missing = replicas.saturating_sub(pods.len());
        for quota in quotas {
            let growth = growths.entry((quota.namespace(), quota.name())).or_insert(Growth {
                quota,
                replicas: QuotaUsage::zero(),
                surge: QuotaUsage::zero(),
                resize: QuotaUsage::zero(),
            });
            growth.replicas.add(&charge.times(missing));
            if *surges {
                growth.surge.raise_to(&charge);
                for pod in pods.iter().take(*replicas) {
                    growth.resize.add(&excess_over(pod, &charge));
                }
            }
        }
    }
    growths.into_values().filter_map(Growth::into_need).collect()
}

/// Like [`find`], for the quota with a name.
pub(crate) fn of_quota(snapshot: &Snapshot, demands: &[Demand], quota: &str) -> Option<QuotaNeed> {
    find(snapshot, demands).into_iter().find(|need| need.name == quota)
}

/// Returns a quota of the workload that is too small for the missing pods of its namespace. The
/// limits also cover a new pod of the workload.
pub(crate) fn with_missing_pods(snapshot: &Snapshot, key: &WorkloadKey) -> Option<QuotaNeed> {
    let (quotas, _) = charge_of(snapshot, key)?;
    let mut demands = unmet_demands(snapshot, &key.namespace);
    let full = find(snapshot, &demands).into_iter().find(|need| {
        need.rejects_replicas && quotas.iter().any(|quota| quota.name() == need.name)
    })?;
    if demands.iter().all(|demand| demand.key != *key) {
        let own = snapshot.deployments.find(&key.namespace, &key.name).map(Demand::of_deployment);
        demands.extend(own.filter(|own| own.key == *key));
    }
    of_quota(snapshot, &demands, &full.name)
}

/// Returns a quota that counts a resource for which the workload's containers state no amount.
pub(crate) fn wanting_amounts<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<Quota<'a>> {
    let (quotas, _) = charge_of(snapshot, key)?;
    let template = workloads::pod_template(snapshot, key)?;
    let spec = pod_admission::apply_mutations(snapshot, &key.namespace, &template.spec);
    quotas.into_iter().find(|quota| quota.missing_resources(&spec).is_some())
}

pub(crate) fn rejected_pods(snapshot: &Snapshot, namespace: &str) -> Vec<RejectedPods> {
    let mut rejected = Vec::new();
    for Demand { key, replicas, .. } in unmet_demands(snapshot, namespace) {
        let Some((quotas, charge)) = charge_of(snapshot, &key) else { continue };
        let is_full = |quota: &Quota<'_>| quota.rejection_message(&QuotaUsage::zero(), &charge);
        if quotas.iter().any(|quota| is_full(quota).is_some()) {
            let count = replicas.saturating_sub(active_pods(snapshot, &key).len());
            let quotas = quotas.iter().map(|quota| quota.name().to_owned()).collect();
            rejected.push(RejectedPods { key, quotas, charge, count });
        }
    }
    rejected
}

/// Returns the demands of the Deployments and StatefulSets in a namespace that lack pods.
pub(crate) fn unmet_demands(snapshot: &Snapshot, namespace: &str) -> Vec<Demand> {
    let deployments = snapshot.deployments.loaded_in_namespace(namespace).iter();
    let sets = snapshot.stateful_sets.loaded_in_namespace(namespace).iter().map(|set| Demand {
        key: WorkloadKey::new("StatefulSet", namespace, &set.metadata.name),
        replicas: set.spec.replicas.unwrap_or(1).try_into().unwrap_or(0),
        surges: false,
    });
    let demands = deployments.map(Demand::of_deployment).chain(sets);
    demands.filter(|demand| active_pods(snapshot, &demand.key).len() < demand.replicas).collect()
}

fn active_pods<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Vec<&'a Pod> {
    let mut pods = workloads::pods_of(snapshot, key);
    pods.retain(|pod| replica_set::is_active(pod));
    pods
}

/// Returns how much more of each resource a new pod uses than an old one.
fn excess_over(old: &Pod, new: &QuotaUsage) -> QuotaUsage {
    let mut excess = new.clone();
    excess.subtract(&QuotaUsage::for_pod(&old.spec, false).unwrap_or_default());
    let mut positive = QuotaUsage::zero();
    positive.raise_to(&excess);
    positive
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
        let Self { quota, replicas, mut surge, resize } = self;
        let unchanged = QuotaUsage::zero();
        let rejects_replicas = !quota.limits_needed(&unchanged, &replicas).is_empty();

        surge.add(&replicas);
        surge.add(&resize);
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
    fn only_larger_requests_of_a_new_pod_count_as_excess() {
        let pod = |name: &str, requests: &str| {
            format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: n}}, \
                 spec: {{containers: [{{name: c, resources: {{requests: {requests}}}}}]}}}}\n---\n"
            )
        };
        let cluster = snapshot(
            &(pod("old", "{cpu: '1', memory: 2Gi}")
                + &pod("new", "{cpu: '3', memory: 1Gi}")
                + "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: n}, spec: {hard: {cpu: '0', memory: '0', pods: '0'}}, status: {used: {cpu: '0', memory: '0', pods: '0'}}}"),
        );
        let [old, new] = ["old", "new"].map(|name| cluster.pods.find("n", name).unwrap());

        let excess = excess_over(old, &QuotaUsage::for_pod(&new.spec, false).unwrap());

        let quota = Quota::new(&cluster.quotas.loaded()[0]).unwrap();
        let needed = quota.limits_needed(&QuotaUsage::zero(), &excess);
        assert_eq!(needed, [("cpu".to_owned(), "2".parse().unwrap())]);
    }

    /// Returns a cluster in which `small` lacks two pods of 1 CPU, and a pod of `large` takes 3.
    fn with_quota(hard: u8) -> Snapshot {
        let spec = |cpu: u8| {
            format!("{{containers: [{{name: c, resources: {{requests: {{cpu: '{cpu}'}}}}}}]}}")
        };
        let workload = |kind: &str, name: &str, replicas: u8, cpu: u8| {
            format!(
                "{{apiVersion: apps/v1, kind: {kind}, metadata: {{name: {name}, namespace: n}}, \
                 spec: {{replicas: {replicas}, template: {{spec: {}}}}}}}\n---\n",
                spec(cpu)
            )
        };
        let quota = format!(
            "{{apiVersion: v1, kind: ResourceQuota, metadata: {{name: q, namespace: n}}, \
             spec: {{hard: {{cpu: '{hard}'}}}}, status: {{used: {{cpu: '3'}}}}}}"
        );
        snapshot(
            &(workload("StatefulSet", "small", 2, 1)
                + &workload("Deployment", "large", 0, 3)
                + &quota),
        )
    }

    #[test]
    fn missing_pods_are_rejected_only_while_not_even_one_fits() {
        let counts = |hard| {
            let rejected = rejected_pods(&with_quota(hard), "n").into_iter();
            rejected.map(|pods| (pods.key.name, pods.count)).collect::<Vec<_>>()
        };
        assert_eq!(counts(3), [("small".to_owned(), 2)]);
        assert!(counts(4).is_empty());
    }

    #[test]
    fn a_full_quota_needs_room_for_the_missing_pods_and_the_workload() {
        let step = |hard, kind, name| {
            let key = WorkloadKey::new(kind, "n", name);
            with_missing_pods(&with_quota(hard), &key).map(|need| need.describe_step())
        };
        assert_eq!(step(3, "StatefulSet", "small").unwrap(), "raise quota q to cpu=5");
        assert_eq!(step(3, "Deployment", "large").unwrap(), "raise quota q to cpu=8");
        assert_eq!(step(5, "Deployment", "large"), None);
    }

    #[test]
    fn a_quota_needs_the_missing_pods_and_the_largest_surge_pod() {
        assert_eq!(need("8", false), Some(("raise quota q to cpu=9".to_owned(), true)));
        assert_eq!(need("9", false), None);
        assert_eq!(need("9", true), Some(("raise quota q to cpu=12".to_owned(), false)));
    }
}
