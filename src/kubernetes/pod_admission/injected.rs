//! Infers admission-time mutations by comparing a pod with its template.
//!
//! Webhooks, policies and optional admission plugins can add sidecars, scheduling constraints
//! (`plugin/pkg/admission/podnodeselector`) and different requests (a vertical autoscaler). The
//! replacement is assumed to get the same changes as the old pod.
//!
//! Tolerations are not copied, because they can be added to a running pod manually, and the
//! replacement would not get those.

use crate::cluster::objects::{Container, Pod, PodSpec, QuantityText, ResourceList};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::quantity::Quantity;

/// The name of the Vertical Pod Autoscaler's webhook.
const VPA_WEBHOOK: &str = "vpa.k8s.io";

/// Adds to the template the containers and scheduling constraints that only the pod has.
pub(crate) fn add_injected_fields(template: &mut PodSpec, pod: &PodSpec) {
    let containers = injected_containers(&pod.containers, &template.containers);
    if !containers.is_empty() {
        template.containers.extend(containers);
    }
    let init_containers = injected_containers(&pod.init_containers, &template.init_containers);
    if !init_containers.is_empty() {
        template.init_containers.extend(init_containers);
    }
    for (key, value) in &pod.node_selector {
        if !template.node_selector.contains_key(key) {
            template.node_selector.insert(key.clone(), value.clone());
        }
    }
    if template.affinity == <_>::default() {
        template.affinity = pod.affinity.clone();
    }
    if template.topology_spread_constraints.is_empty() {
        template.topology_spread_constraints = pod.topology_spread_constraints.clone();
    }
}

/// Returns the admitted pod's containers that its template does not declare.
fn injected_containers(admitted: &[Container], declared: &[Container]) -> Vec<Container> {
    let new = |container: &&Container| !declared.iter().any(|other| other.name == container.name);
    admitted.iter().filter(new).cloned().collect()
}

/// Where the differences between a pod's resources and its template's come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ResourceOrigin {
    /// Admission: the pod was created from this template and has not changed since.
    Admission,
    /// The pod may have been resized or created from another template, so the larger value is used.
    Unsure,
    /// The pod was resized in place, which its replacement does not inherit.
    Resize,
}

impl ResourceOrigin {
    /// Returns the origin for a pod that was created from the template. After generation 1, its
    /// spec has changed (`pkg/registry/core/pod/strategy.go`).
    pub(crate) fn of(snapshot: &Snapshot, pod: &Pod) -> Self {
        match pod.metadata.generation {
            1 => Self::Admission,
            _ if was_resized(snapshot, pod) => Self::Resize,
            _ => Self::Unsure,
        }
    }
}

/// Returns whether only a resize explains why a pod's resources differ from its template's. A
/// finished resize leaves no condition, so it shows only if nothing else could have changed them.
fn was_resized(snapshot: &Snapshot, pod: &Pod) -> bool {
    let is_resizing = pod
        .status
        .conditions
        .iter()
        .any(|it| matches!(it.kind.as_str(), "PodResizePending" | "PodResizeInProgress"));
    // A vertical autoscaler resizes pods, and gives new ones the same size at admission.
    let mut webhooks = snapshot.mutating_webhooks.loaded().iter().flat_map(|it| &it.webhooks);
    let has_no_mutations = snapshot.mutating_webhooks.all().is_ok_and(<[_]>::is_empty)
        && snapshot.mutating_policies.loaded().is_empty();
    pod.metadata.generation > 1
        && (has_no_mutations || is_resizing && !webhooks.any(|it| it.name == VPA_WEBHOOK))
}

/// Copies to a new pod the requests and limits that admission gave the pod it replaces. `spec` must
/// come from `apply_mutations`, and its current LimitRange defaults are kept.
pub(crate) fn add_resources(
    spec: &mut PodSpec,
    template: &PodSpec,
    pod: &PodSpec,
    origin: ResourceOrigin,
) {
    let admitted_containers = pod.containers.iter().chain(&pod.init_containers);
    let declared = template.containers.iter().chain(&template.init_containers);
    let declared: Vec<&Container> = declared.collect();
    for admitted in admitted_containers {
        let Some(original) = declared.iter().find(|original| original.name == admitted.name) else {
            continue;
        };
        let template_sets = |name: &str| {
            original.resources.requests.contains_key(name)
                || original.resources.limits.contains_key(name)
        };
        let (requests, limits) = (&admitted.resources.requests, &admitted.resources.limits);
        let position_in = |containers: &[Container]| {
            containers.iter().position(|container| container.name == admitted.name)
        };
        let container = match (position_in(&spec.containers), position_in(&spec.init_containers)) {
            (Some(index), _) => &mut spec.containers[index],
            (None, Some(index)) => &mut spec.init_containers[index],
            (None, None) => continue,
        };
        if container.resources == admitted.resources {
            continue;
        }
        let resources = &mut *container.resources;
        copy_amounts(&mut resources.requests, requests, &template_sets, origin);
        copy_amounts(&mut resources.limits, limits, &template_sets, origin);
    }
}

/// Copies the old pod's amounts over those that are missing or that the template sets.
fn copy_amounts(
    into: &mut Shared<ResourceList>,
    from: &ResourceList,
    template_sets: &dyn Fn(&str) -> bool,
    origin: ResourceOrigin,
) {
    let amount = |text: &QuantityText| Quantity::try_from(text).ok();
    for (name, given) in from {
        let changed = match into.get(name) {
            None => true,
            Some(present) if amount(present) == amount(given) => false,
            Some(present) => {
                template_sets(name)
                    && match origin {
                        ResourceOrigin::Admission => true,
                        ResourceOrigin::Unsure => amount(given) > amount(present),
                        ResourceOrigin::Resize => false,
                    }
            }
        };
        if changed {
            into.insert(name.clone(), given.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::spec;
    use super::*;

    #[test]
    fn copies_injected_fields_except_tolerations() {
        let mut template =
            spec("containers: [{name: main, image: new}], nodeSelector: {own: here}");
        let pod = spec(
            "containers: [{name: main, image: old}, {name: proxy}], initContainers: [{name: init}], nodeSelector: {own: there, team: a}, \
             tolerations: [{key: team}], affinity: {nodeAffinity: {}}, topologySpreadConstraints: [{maxSkew: 1}]",
        );
        add_injected_fields(&mut template, &pod);
        let expected = spec(
            "containers: [{name: main, image: new}, {name: proxy}], initContainers: [{name: init}], nodeSelector: {own: here, team: a}, \
             affinity: {nodeAffinity: {}}, topologySpreadConstraints: [{maxSkew: 1}]",
        );
        assert_eq!(template, expected);
    }

    #[test]
    fn keeps_the_scheduling_constraints_of_the_template() {
        let text = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}, \
                    topologySpreadConstraints: [{maxSkew: 2}]";
        let mut template = spec(text);
        add_injected_fields(
            &mut template,
            &spec("affinity: {nodeAffinity: {}}, topologySpreadConstraints: [{maxSkew: 1}]"),
        );
        assert_eq!(template, spec(text));
    }

    #[test]
    fn copies_requests_that_admission_gave_the_old_pod() {
        let requests = |text: &str| format!("resources: {{requests: {{{text}}}}}");
        let spec_with =
            |text: &str| spec(&format!("containers: [{{name: main, {}}}]", requests(text)));
        for (template, admitted, pod, origin, expected) in [
            (
                "memory: 1Gi",
                "memory: 1Gi",
                "memory: 20Gi",
                ResourceOrigin::Admission,
                "memory: 20Gi",
            ),
            (
                "memory: 1Gi",
                "memory: 1Gi",
                "memory: 512Mi",
                ResourceOrigin::Admission,
                "memory: 512Mi",
            ),
            // The difference may be a manual resize, which the replacement does not inherit.
            ("memory: 1Gi", "memory: 1Gi", "memory: 512Mi", ResourceOrigin::Unsure, "memory: 1Gi"),
            ("memory: 1Gi", "memory: 1Gi", "memory: 2Gi", ResourceOrigin::Unsure, "memory: 2Gi"),
            (
                "memory: 1Gi",
                "memory: 1Gi",
                "memory: 1024Mi",
                ResourceOrigin::Admission,
                "memory: 1Gi",
            ),
            ("", "", "cpu: 2", ResourceOrigin::Admission, "cpu: 2"),
            // The LimitRange has changed since the pod was created.
            ("", "cpu: 1", "cpu: 2", ResourceOrigin::Admission, "cpu: 1"),
        ] {
            let mut next = spec_with(admitted);
            add_resources(&mut next, &spec_with(template), &spec_with(pod), origin);
            assert_eq!(next, spec_with(expected), "{template} | {pod}");
        }
    }
}
