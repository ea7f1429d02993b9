//! Infers the admission-related objects that running pods refer to, and that must therefore exist.

use std::collections::BTreeMap;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{
    Meta, ObjectMeta, PriorityClass, RuntimeClass, RuntimeOverhead, ServiceAccount,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::pod_admission::{lacks_accounts, uses_custom_account};
use crate::kubernetes::workloads;

/// Adds the unread service accounts, priority classes and runtime classes that pods refer to.
pub(super) fn infer_from_pods(snapshot: &mut Snapshot, unread: &[Kind]) {
    let accounts = infer_service_accounts(snapshot);
    let (mut priorities, mut runtimes) = (Vec::new(), Vec::new());
    if unread.contains(&Kind::PriorityClass) {
        priorities = infer_priority_classes(snapshot);
    }
    if unread.contains(&Kind::RuntimeClass) {
        runtimes = infer_runtime_classes(snapshot);
    }
    accounts.into_iter().for_each(|account| snapshot.objects.service_accounts.insert(account));
    priorities.into_iter().for_each(|class| snapshot.objects.priority_classes.insert(class));
    runtimes.into_iter().for_each(|class| snapshot.objects.runtime_classes.insert(class));
    snapshot.objects.sort_and_dedup();
}

/// Returns whether a pod's service account is missing from files that hold others of its namespace,
/// but not all. A must-gather has only those that an operator names.
pub(super) fn has_some_service_accounts(snapshot: &Snapshot) -> bool {
    let known = &snapshot.service_accounts;
    let accounts = infer_service_accounts(snapshot);
    accounts
        .iter()
        .any(|account| !known.loaded_in_namespace(&account.metadata.namespace).is_empty())
}

/// Infers the service accounts that pods use, in namespaces whose accounts were not all read.
fn infer_service_accounts(snapshot: &Snapshot) -> Vec<ServiceAccount> {
    let known = &snapshot.service_accounts;
    let mut accounts: BTreeMap<(&str, &str), ServiceAccount> = BTreeMap::new();
    for pod in snapshot.pods.loaded() {
        let (namespace, _) = pod.key();
        let name =
            pod.spec.service_account_name.as_deref().filter(|name| uses_custom_account(name));
        let unread = known.in_namespace(namespace).is_err()
            || known.loaded_in_namespace(namespace).is_empty()
            || lacks_accounts(snapshot, namespace);
        if let Some(name) = name.filter(|name| unread && known.find(namespace, name).is_none()) {
            accounts.entry((namespace, name)).or_insert_with(|| ServiceAccount {
                metadata: Meta::from(ObjectMeta {
                    name: name.to_owned(),
                    namespace: pod.metadata.namespace.clone(),
                    ..ObjectMeta::default()
                }),
            });
        }
    }
    accounts.into_values().collect()
}

fn infer_priority_classes(snapshot: &Snapshot) -> Vec<PriorityClass> {
    let mut classes: BTreeMap<&str, PriorityClass> = BTreeMap::new();
    for pod in snapshot.pods.loaded() {
        let Some(name) = pod.spec.priority_class_name.as_deref().filter(|name| !name.is_empty())
        else {
            continue;
        };
        if snapshot.priority_classes.find("", name).is_some() {
            continue;
        }
        classes.entry(name).or_insert_with(|| {
            // If the template names no class but the pod has one, it is the global default.
            let owner = workloads::resolve_owner(snapshot, pod);
            let names_no_class = |template: &crate::cluster::objects::PodTemplate| {
                template.spec.priority_class_name.as_deref().unwrap_or("").is_empty()
            };
            PriorityClass {
                metadata: meta_with_name(name),
                value: pod.spec.priority.unwrap_or(0),
                preemption_policy: pod.spec.preemption_policy.clone(),
                global_default: owner.template().is_some_and(names_no_class),
            }
        });
    }
    classes.into_values().collect()
}

fn infer_runtime_classes(snapshot: &Snapshot) -> Vec<RuntimeClass> {
    let mut classes: BTreeMap<&str, RuntimeClass> = BTreeMap::new();
    for pod in snapshot.pods.loaded() {
        if let Some(name) = pod.spec.runtime_class_name.as_deref().filter(|name| !name.is_empty()) {
            classes.entry(name).or_insert_with(|| RuntimeClass {
                metadata: meta_with_name(name),
                overhead: RuntimeOverhead { pod_fixed: (*pod.spec.overhead).clone() },
                ..RuntimeClass::default()
            });
        }
    }
    classes.into_values().collect()
}

fn meta_with_name(name: &str) -> Meta {
    Meta::from(ObjectMeta { name: name.to_owned(), ..ObjectMeta::default() })
}
