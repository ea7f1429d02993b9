//! The RuntimeClass plugin, which adds the class's overhead, node selector and tolerations to a pod
//! (`plugin/pkg/admission/runtimeclass/admission.go`).

use super::AdmissionObstacle;
use crate::cluster::objects::{PodSpec, RuntimeClass};
use crate::cluster::snapshot::Snapshot;

fn class_name(spec: &PodSpec) -> Option<&str> {
    spec.runtime_class_name.as_deref().filter(|name| !name.is_empty())
}

fn find_class<'a>(snapshot: &'a Snapshot, spec: &PodSpec) -> Option<&'a RuntimeClass> {
    snapshot.runtime_classes.find("", class_name(spec)?)
}

/// Merges the RuntimeClass's settings into the spec.
pub(super) fn apply_class(snapshot: &Snapshot, spec: &mut PodSpec) {
    let Some(class) = find_class(snapshot, spec) else { return };
    spec.overhead = class.overhead.pod_fixed.clone().into();
    for (key, value) in &class.scheduling.node_selector {
        spec.node_selector.entry(key.clone()).or_insert_with(|| value.clone());
    }
    for toleration in &class.scheduling.tolerations {
        if !spec.tolerations.contains(toleration) {
            spec.tolerations.push(toleration.clone());
        }
    }
}

/// Returns obstacles if the RuntimeClass is missing, was not read, or conflicts with the pod's node
/// selector.
pub(super) fn obstacles(snapshot: &Snapshot, spec: &PodSpec) -> Vec<AdmissionObstacle> {
    let Some(name) = class_name(spec) else { return Vec::new() };
    let class = match snapshot.runtime_classes.get("", name) {
        Ok(class) => class,
        Err(missing) => {
            return vec![AdmissionObstacle::Unread {
                what: format!("whether the runtime class {name} still exists, and what it adds"),
                missing,
            }];
        }
    };
    match class {
        Some(class) => class
            .scheduling
            .node_selector
            .iter()
            .filter_map(|(key, value)| {
                let own = spec.node_selector.get(key).filter(|own| *own != value)?;
                Some(AdmissionObstacle::Refused(format!(
                    "conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; \
                        pod.spec.nodeSelector[{key}] = {own}"
                )))
            })
            .collect(),
        None => vec![AdmissionObstacle::Refused(format!(
            "pod rejected: RuntimeClass \"{name}\" not found"
        ))],
    }
}
