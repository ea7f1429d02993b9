//! The Priority plugin, which sets a pod's priority from its PriorityClass or the default class
//! (`plugin/pkg/admission/priority/admission.go`).

use super::AdmissionObstacle;
use crate::cluster::objects::{PodSpec, PriorityClass, ResourceQuota};
use crate::cluster::snapshot::{NotRead, Snapshot};

/// Classes that the API server creates itself (`pkg/apis/scheduling/v1/helpers.go`).
const SYSTEM_CLASSES: [&str; 2] = ["system-cluster-critical", "system-node-critical"];

fn class_name(spec: &PodSpec) -> Option<&str> {
    spec.priority_class_name.as_deref().filter(|name| !name.is_empty())
}

/// Returns the global default class. Among several, the lowest value wins
/// (getDefaultPriorityClass).
fn default_class(snapshot: &Snapshot) -> Option<&PriorityClass> {
    let classes = snapshot.priority_classes.loaded().iter();
    classes.filter(|class| class.global_default).min_by_key(|class| class.value)
}

/// Sets the pod's class name, priority and preemption policy.
pub(super) fn resolve_priority(snapshot: &Snapshot, spec: &mut PodSpec) {
    let class = match class_name(spec) {
        Some(name) => snapshot.priority_classes.find("", name),
        None => default_class(snapshot),
    };
    if let Some(class) = class {
        spec.priority_class_name = Some(class.metadata.name.clone());
        spec.priority = Some(class.value);
        spec.preemption_policy = class.preemption_policy.clone();
    }
}

/// Returns the read error if the pod names no class and PriorityClasses were not read. The old
/// pod's lack of a class proves little, because a default class may have been added since.
pub(crate) fn default_class_read_error(snapshot: &Snapshot, spec: &PodSpec) -> Option<NotRead> {
    snapshot.priority_classes.all().err().filter(|_| class_name(spec).is_none())
}

/// Returns an obstacle if an unread default class could put the pod under a quota that is scoped by
/// PriorityClass.
pub(super) fn unread_default_class_quota(
    snapshot: &Snapshot,
    namespace: &str,
    spec: &PodSpec,
) -> Option<AdmissionObstacle> {
    let missing = default_class_read_error(snapshot, spec)?;
    let quota = snapshot
        .quotas
        .loaded_in_namespace(namespace)
        .iter()
        .find(|quota| is_scoped_by_priority_class(quota))?;
    Some(AdmissionObstacle::Unread {
        what: format!(
            "whether a default priority class brings replacements under quota {} of namespace \
                {namespace}",
            quota.metadata.name
        ),
        missing,
    })
}

fn is_scoped_by_priority_class(quota: &ResourceQuota) -> bool {
    let scopes = quota.spec.scope_selector.match_expressions.iter().map(|scope| &scope.scope_name);
    scopes.chain(&quota.spec.scopes).any(|scope| scope == "PriorityClass")
}

/// Returns an obstacle if the pod's PriorityClass is missing or was not read.
pub(super) fn obstacle(snapshot: &Snapshot, spec: &PodSpec) -> Option<AdmissionObstacle> {
    let name = class_name(spec).filter(|name| !SYSTEM_CLASSES.contains(name))?;
    match snapshot.priority_classes.get("", name) {
        Ok(Some(_)) => None,
        Ok(None) => {
            Some(AdmissionObstacle::Refused(format!("no PriorityClass with name {name} was found")))
        }
        Err(missing) => Some(AdmissionObstacle::Unread {
            what: format!("whether the priority class {name} still exists"),
            missing,
        }),
    }
}
