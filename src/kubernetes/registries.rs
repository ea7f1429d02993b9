//! Follows a registry from which some pods cannot pull to all workloads that use it.

use std::collections::BTreeSet;

use crate::cluster::objects::{Pod, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::readiness::NeverReady;
use crate::kubernetes::workloads;

/// The time after which failed pulls are no accident. The kubelet has then tried three times.
pub(crate) const FAILED_PULL_SECONDS: u32 = 60;

const NETWORK_ERRORS: [&str; 5] = [
    "connection refused",
    "i/o timeout",
    "no route to host",
    "TLS handshake timeout",
    "503 Service Unavailable",
];

const UNAUTHORIZED: &str = "401 Unauthorized";

/// A pull that fails whatever the image is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FailedPull<'a> {
    pub registry: &'a str,
    pub error: &'static str,
}

impl<'a> FailedPull<'a> {
    pub(crate) fn of(snapshot: &Snapshot, pod: &'a Pod, container: &str) -> Option<Self> {
        let image = pod.spec.all_containers().find(|spec| spec.name == container)?.image.as_str();
        // The kubelet has one reason for all failed pulls, so only the text tells.
        let message = health::waiting_state(pod, container)?.message.unshortened();
        let mut errors = NETWORK_ERRORS.into_iter().chain([UNAUTHORIZED]);
        let error = errors.find(|error| message.contains(error))?;
        // Registries also give that answer for a mistyped name.
        if error == UNAUTHORIZED && !has_run(snapshot, pod, image) {
            return None;
        }
        Some(Self { registry: registry_of(image), error })
    }

    pub(crate) fn step(&self) -> String {
        match self.error {
            UNAUTHORIZED => format!("renew the credentials for {}", self.registry),
            _ => format!("repair {}, or the way from the nodes to it", self.registry),
        }
    }
}

/// Returns why a new pod may not get an image. A snapshot does not show whether it has to pull.
pub(crate) fn doubt(snapshot: &Snapshot, namespace: &str, spec: &PodSpec) -> Option<NeverReady> {
    let is_waiting = |pod: &Pod| pod.node().is_some() && pod.status.phase == "Pending";
    let failures = snapshot.pods.cached_original_pods(move |pod: &Pod| {
        is_waiting(pod) && pod.spec.all_containers().any(|own| has_registry_error(pod, &own.name))
    });
    let mut nodes = BTreeSet::new();
    for pod in failures {
        let Some(PodFault::Image { container }) = health::fault(snapshot, pod) else { continue };
        let Some(pull) = FailedPull::of(snapshot, pod, container) else { continue };
        let mut pulling = spec.all_containers().filter(|own| !own.image_pull_policy.never);
        // A pull Secret belongs to its namespace.
        if pulling.any(|own| registry_of(&own.image) == pull.registry)
            && (pull.error != UNAUTHORIZED || pod.metadata.namespace == namespace)
            && health::has_been_unready_for(snapshot, pod, FAILED_PULL_SECONDS)
        {
            nodes.insert((pull.registry, pod.node()));
            // On one node alone, the fault may be that of the node.
            if nodes.iter().filter(|(registry, _)| *registry == pull.registry).count() > 1 {
                let FailedPull { registry, error } = pull;
                return Some(NeverReady {
                    reason: format!("other pods cannot pull from {registry}: {error}"),
                    step: pull.step(),
                    namespace: String::new(),
                    broken_object: Some(("Registry", registry.to_owned())),
                });
            }
        }
    }
    None
}

fn has_registry_error(pod: &Pod, container: &str) -> bool {
    health::waiting_state(pod, container).is_some_and(|waiting| {
        let message = waiting.message.unshortened();
        NETWORK_ERRORS.iter().chain([&UNAUTHORIZED]).any(|error| message.contains(error))
    })
}

/// Returns whether a Ready pod of the same workload has this image.
fn has_run(snapshot: &Snapshot, pod: &Pod, image: &str) -> bool {
    let Some(key) = workloads::workload_key(snapshot, pod) else { return false };
    let mut ready = workloads::pods_of(snapshot, &key).into_iter().filter(|peer| peer.is_ready());
    ready.any(|peer| peer.spec.all_containers().any(|own| own.image == image))
}

fn registry_of(image: &str) -> &str {
    let host = image.split_once('/').map(|(host, _)| host);
    host.filter(|host| host.contains(['.', ':'])).unwrap_or("docker.io")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_refusal_blames_the_registry_only_if_the_image_has_run() {
        let error_of = |message: &str, running: &str| {
            let pod = |name: &str, image: &str, status: &str| {
                format!(
                    "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: n, \
                     ownerReferences: [{{apiVersion: apps/v1, kind: DaemonSet, name: a, controller: true}}]}}, \
                     spec: {{containers: [{{name: c, image: '{image}'}}]}}, status: {{{status}}}}}\n---\n"
                )
            };
            let waiting = format!(
                "containerStatuses: [{{name: c, state: {{waiting: {{reason: ErrImagePull, message: '{message}'}}}}}}]"
            );
            let ready = "conditions: [{type: Ready, status: 'True'}]";
            let cluster = snapshot(&(pod("new", "a:1", &waiting) + &pod("old", running, ready)));
            FailedPull::of(&cluster, cluster.pods.find("n", "new").unwrap(), "c")
                .map(|pull| pull.error)
        };
        assert_eq!(error_of("dial tcp: i/o timeout", "a:0"), Some("i/o timeout"));
        assert_eq!(error_of("not found", "a:1"), None);
        assert_eq!(error_of("401 Unauthorized", "a:1"), Some(UNAUTHORIZED));
        assert_eq!(error_of("401 Unauthorized", "a:0"), None);
    }

    #[test]
    fn an_image_without_a_host_is_on_docker_hub() {
        assert_eq!(registry_of("registry.example.com/shop/api:1"), "registry.example.com");
        assert_eq!(registry_of("mirror:5000/api"), "mirror:5000");
        assert_eq!(registry_of("library/nginx:1.27"), "docker.io");
        assert_eq!(registry_of("nginx:1.27"), "docker.io");
    }
}
