//! The quota controller: keeps `status.used` in step with the pods.

use std::collections::BTreeMap;

use crate::cluster::objects::{QuantityText, ResourceQuota};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::pod_admission::quota::{Quota, QuotaUsage};
use crate::kubernetes::quantity::Quantity;

/// Charges the quotas of `new` for the pods that were created or deleted since `old`.
pub(super) fn update_usage(old: &Snapshot, new: &mut Snapshot) {
    let namespaces = new.quotas.loaded().iter().map(|quota| quota.metadata.namespace.to_string());
    let mut namespaces = Vec::from_iter(namespaces);
    namespaces.dedup();
    for namespace in namespaces {
        update_namespace(old, new, &namespace);
    }
}

/// Like [`update_usage`], for one namespace.
pub(super) fn update_namespace(old: &Snapshot, new: &mut Snapshot, namespace: &str) {
    for mut quota in new.quotas.loaded_in_namespace(namespace).to_vec() {
        let (before, after) = (pod_usage(old, &quota), pod_usage(new, &quota));
        let previous = old.quotas.find(namespace, &quota.metadata.name);
        for name in limited_resources(&quota) {
            let amount =
                |usage: &BTreeMap<String, Quantity>| usage.get(&name).copied().unwrap_or_default();
            let used = match quota.status.used.get(name.as_str()).map(Quantity::try_from) {
                Some(Ok(_)) if amount(&before) == amount(&after) => continue,
                // The status may count pods that were not read, so apply only the difference.
                Some(Ok(used)) => used.plus(amount(&after)).minus(amount(&before)),
                // The usage of an old limit is unknown if the status does not have it.
                _ if previous.is_some_and(|it| limited_resources(it).contains(&name)) => continue,
                _ => amount(&after),
            };
            let used = QuantityText(used.max(Quantity::default()).to_string());
            quota.status.used.insert(name.as_str().into(), used);
        }
        new.objects.quotas.upsert(quota);
    }
}

fn limited_resources(quota: &ResourceQuota) -> Vec<String> {
    let hard = if quota.spec.hard.is_empty() { &quota.status.hard } else { &quota.spec.hard };
    hard.keys().map(ToString::to_string).collect()
}

/// Returns what the pods in a quota's scope use of each limited resource.
fn pod_usage(snapshot: &Snapshot, quota: &ResourceQuota) -> BTreeMap<String, Quantity> {
    // The limits that would make room for the pods in a quota of zero are their usage.
    let mut zero = quota.clone();
    for name in limited_resources(quota) {
        zero.spec.hard.insert(name.as_str().into(), QuantityText("0".to_owned()));
    }
    zero.status.used = zero.spec.hard.clone();
    let Ok(zero) = Quota::new(&zero) else { return BTreeMap::new() };
    let mut total = QuotaUsage::zero();
    for pod in snapshot.pods.loaded_in_namespace(&quota.metadata.namespace) {
        if zero.matches_scopes(&pod.spec) != Some(false)
            && let Ok(charge) = QuotaUsage::for_pod(&pod.spec, pod.is_finished())
        {
            total.add(&charge);
        }
    }
    zero.limits_needed(&QuotaUsage::zero(), &total).into_iter().collect()
}
