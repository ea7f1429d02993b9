//! Resolves a Service port to its backends.

use std::collections::BTreeMap;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Endpoint, Pod, PodSpec, PortRef, Service, ServicePort, StringMap};
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot};

/// The destination of traffic to a Service port.
#[derive(Clone, Debug)]
pub(crate) enum Route<'a> {
    /// Pods that the Service selects.
    Pods(PodRoute<'a>),
    /// The ready endpoints of a Service without a selector, deduplicated.
    Slices(Vec<&'a Endpoint>),
    /// An external DNS name.
    External,
    /// Calls fail regardless of which pods are ready. Holds the reason.
    Broken(String),
    /// The snapshot lacks the data to resolve the Service.
    Unknown(NotRead),
}

/// A port of a Service with a selector.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PodRoute<'a> {
    service: &'a Service,
    port: &'a ServicePort,
}

impl<'a> PodRoute<'a> {
    /// Returns a route for each port of the Service, or none if it has no selector.
    pub(crate) fn for_service(service: &'a Service) -> impl Iterator<Item = Self> {
        service
            .spec
            .ports
            .iter()
            .filter(|_| selects_pods(service))
            .map(move |port| Self { service, port })
    }

    pub(crate) fn service(&self) -> &'a Service {
        self.service
    }

    pub(crate) fn port(&self) -> &'a ServicePort {
        self.port
    }

    /// Returns whether such a pod is a backend: the selector matches, and a named target port
    /// exists on a container or sidecar with the same protocol (`k8s.io/endpointslice/utils.go`,
    /// FindPort).
    pub(crate) fn selects(&self, namespace: &str, labels: &StringMap, spec: &PodSpec) -> bool {
        let meta = &self.service.metadata;
        namespace == meta.namespace
            && selects_pods(self.service)
            && self.service.spec.selector.iter().all(|(key, value)| labels.get(key) == Some(value))
            && match &self.port.target_port {
                None | Some(PortRef::Number(_)) => true,
                Some(PortRef::Name(name)) => {
                    let sidecars = spec
                        .init_containers
                        .iter()
                        .filter(|container| container.restart_policy.as_deref() == Some("Always"));
                    spec.containers
                        .iter()
                        .chain(sidecars)
                        .flat_map(|container| &container.ports)
                        .any(|port| {
                            port.name == *name
                                && protocol_or_default(&port.protocol)
                                    == protocol_or_default(&self.port.protocol)
                        })
                }
            }
    }

    /// Returns whether a pod declares the number that this port targets. Returns `None` for a named
    /// target, and for a pod that declares no port.
    pub(crate) fn targets_declared_port(&self, spec: &PodSpec) -> Option<bool> {
        let target = match &self.port.target_port {
            Some(PortRef::Name(_)) => return None,
            Some(PortRef::Number(number)) => *number,
            None => self.port.port,
        };
        let containers = spec.containers.iter().chain(&spec.init_containers);
        containers.flat_map(|it| &it.ports).map(|it| it.container_port == target).max()
    }

    /// Returns whether the pod currently serves this port. It must be selected, scheduled, Ready
    /// (unless the Service publishes unready pods), and neither finished nor terminating
    /// (`k8s.io/endpointslice/utils.go`, podToEndpoint; `util/controller_utils.go`,
    /// ShouldPodBeInEndpoints). A terminating pod never counts, even if it is still published,
    /// because it is about to stop.
    pub(crate) fn is_serving(&self, pod: &Pod) -> bool {
        pod.node().is_some()
            && !pod.is_finished()
            && !pod.metadata.is_terminating()
            // A pod without an IP is not published. A Ready pod has one, even if the manifest omits
            // it.
            && (pod.is_ready() || self.publishes_not_ready() && !pod.status.pod_ip.is_empty())
            && self.selects(&pod.metadata.namespace, &pod.metadata.labels, &pod.spec)
    }

    /// Returns whether the Service sets `publishNotReadyAddresses`.
    pub(crate) fn publishes_not_ready(&self) -> bool {
        self.service.spec.publish_not_ready_addresses
    }
}

/// Returns whether the endpoint controllers manage the Service. They skip ExternalName Services and
/// those without a selector.
fn selects_pods(service: &Service) -> bool {
    !service.spec.selector.is_empty() && service.spec.kind != "ExternalName"
}

fn protocol_or_default(text: &str) -> &str {
    if text.is_empty() { "TCP" } else { text }
}

/// Resolves the API server's call to a webhook or aggregated API. `port` defaults to 443.
///
/// By default the API server calls the Service's cluster IP. With `--enable-aggregator-routing` it
/// calls the endpoints directly (`k8s.io/apiserver/pkg/util/proxy/proxy.go`, ResolveCluster,
/// ResolveEndpoint). A headless Service works only with the flag. An `ExternalName` works only
/// without it, and is called on the requested port. Only the API server's pods reveal whether the
/// flag is set. For all other Services, a call to an undeclared port always fails.
pub(crate) fn resolve_route<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    name: &str,
    port: Option<i64>,
) -> Route<'a> {
    let service = match snapshot.services.get(namespace, name) {
        Ok(Some(service)) => service,
        Ok(None) => return Route::Broken(format!("Service {namespace}/{name} does not exist")),
        Err(missing) => return Route::Unknown(missing),
    };
    if service.spec.kind == "ExternalName" {
        return match routes_to_endpoints(snapshot) {
            Some(true) => Route::Broken(format!(
                "Service {namespace}/{name} is an ExternalName, which an API server with \
                    {AGGREGATOR_ROUTING_FLAG} cannot call"
            )),
            Some(false) => Route::External,
            None => unknown_route(
                namespace,
                format!(
                    "{name} is an ExternalName, which an API server calls only without {AGGREGATOR_ROUTING_FLAG}"
                ),
            ),
        };
    }
    // An omitted port decodes to 0 (`k8s.io/apiserver/pkg/util/webhook/client.go`).
    let number = port.filter(|port| *port != 0).unwrap_or(443);
    let Some(port) = service.spec.ports.iter().find(|port| port.port == number) else {
        return Route::Broken(format!("Service {namespace}/{name} has no port {number}"));
    };
    if service.spec.cluster_ip == "None" {
        match routes_to_endpoints(snapshot) {
            Some(true) => {}
            Some(false) => {
                return Route::Broken(format!(
                    "Service {namespace}/{name} is headless, which the API server cannot call \
                        without {AGGREGATOR_ROUTING_FLAG}"
                ));
            }
            None => {
                return unknown_route(
                    namespace,
                    format!(
                        "{name} is headless, which an API server calls only with {AGGREGATOR_ROUTING_FLAG}"
                    ),
                );
            }
        }
    }
    if selects_pods(service) {
        Route::Pods(PodRoute { service, port })
    } else {
        route_from_slices(snapshot, service, port)
    }
}

/// API server flag that bypasses cluster IPs.
const AGGREGATOR_ROUTING_FLAG: &str = "--enable-aggregator-routing";

/// Returns whether any API server pod sets `--enable-aggregator-routing`, or `None` if no API
/// server pod is visible.
fn routes_to_endpoints(snapshot: &Snapshot) -> Option<bool> {
    let pods = snapshot.pods.loaded_in_namespace("kube-system").iter();
    pods.filter(|pod| {
        pod.metadata.labels.get("component").is_some_and(|value| value == "kube-apiserver")
    })
    .map(|pod| {
        let arguments = pod
            .spec
            .containers
            .iter()
            .flat_map(|container| container.command.iter().chain(&container.args));
        let mut values = arguments.filter_map(|word| word.strip_prefix(AGGREGATOR_ROUTING_FLAG));
        values.next_back().is_some_and(|value| matches!(value, "" | "=true" | "=1"))
    })
    .reduce(|one, other| one || other)
}

fn unknown_route(namespace: &str, reason: String) -> Route<'static> {
    Route::Unknown(NotRead {
        kind: Kind::Service,
        scope: Scope::Namespace(namespace.to_owned()),
        reason: NotReadReason::Failed(reason),
    })
}

/// Returns the ready endpoints of a Service without a selector. Ports are matched by name
/// (`pkg/proxy/endpointslicecache.go`).
fn route_from_slices<'a>(
    snapshot: &'a Snapshot,
    service: &Service,
    port: &ServicePort,
) -> Route<'a> {
    let slices = match snapshot.endpoint_slices.in_namespace(&service.metadata.namespace) {
        Ok(slices) => slices,
        Err(missing) => return Route::Unknown(missing),
    };
    // A dual-stack backend appears in one slice per address family. Deduplicate by `targetRef`, or
    // by address if there is none.
    let mut ready = BTreeMap::new();
    for slice in slices {
        let belongs_to_service = slice
            .metadata
            .labels
            .get("kubernetes.io/service-name")
            .is_some_and(|name| *name == service.metadata.name);
        let has_port = slice
            .ports
            .iter()
            .any(|candidate| candidate.name == port.name && candidate.port.is_some());
        if !belongs_to_service || !has_port {
            continue;
        }
        for endpoint in
            slice.endpoints.iter().filter(|endpoint| endpoint.conditions.ready.unwrap_or(true))
        {
            let identity = match &endpoint.target_ref {
                Some(target) => {
                    Some((target.kind.as_str(), target.namespace.as_str(), target.name.as_str()))
                }
                None => endpoint.addresses.first().map(|address| ("", "", address.as_str())),
            };
            if let Some(identity) = identity {
                ready.insert(identity, endpoint);
            }
        }
    }
    Route::Slices(ready.into_values().collect())
}

/// Returns whether a manually managed endpoint is this pod, by `targetRef` or else by pod IP.
pub(crate) fn endpoint_is_pod(endpoint: &Endpoint, namespace: &str, pod: &Pod) -> bool {
    match &endpoint.target_ref {
        Some(target) => {
            let target_namespace =
                if target.namespace.is_empty() { namespace } else { &target.namespace };
            target.kind == "Pod"
                && target.name == pod.metadata.name
                && target_namespace == pod.metadata.namespace
        }
        None => {
            // A `hostNetwork` pod shares its node's IP, so the address does not identify it.
            !pod.spec.host_network
                && !pod.status.pod_ip.is_empty()
                && endpoint.addresses.iter().any(|address| pod.status.pod_ip == *address)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    const SERVICES: &str = r"
apiVersion: v1
kind: Service
metadata: {name: gpustack-operator-worker, namespace: gpustack-system}
spec:
  selector: {app.kubernetes.io/name: gpustack-operator-worker}
  ports: [{name: https, port: 443, targetPort: https}]
---
apiVersion: v1
kind: Service
metadata: {name: kueue-webhook-service, namespace: gpustack-system}
spec:
  selector: {control-plane: controller-manager}
  ports: [{port: 443, protocol: TCP, targetPort: 9443}]
---
apiVersion: v1
kind: Service
metadata: {name: headless, namespace: gpustack-system}
spec: {clusterIP: None, selector: {a: b}, ports: [{port: 443}]}
---
apiVersion: v1
kind: Service
metadata: {name: elsewhere, namespace: gpustack-system}
spec: {type: ExternalName, externalName: example.com, ports: [{port: 443}]}
---
apiVersion: v1
kind: Service
metadata: {name: unready, namespace: gpustack-system}
spec: {publishNotReadyAddresses: true, selector: {a: b}, ports: [{port: 443}]}
---
apiVersion: v1
kind: Service
metadata: {name: fake, namespace: gpustack-system, labels: {gpustack.ai/fake-routing: 'true'}}
spec: {ports: [{name: https, port: 443, targetPort: 31443}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: fake-1, namespace: gpustack-system, labels: {kubernetes.io/service-name: fake}}
ports: [{name: https, port: 31443}]
endpoints:
- {addresses: [10.0.0.1], nodeName: cp-1}
- {addresses: [10.0.0.2], conditions: {ready: true}}
- {addresses: [10.0.0.3], conditions: {ready: false}, nodeName: cp-3}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: fake-2, namespace: gpustack-system, labels: {kubernetes.io/service-name: fake}}
ports: [{name: metrics, port: 1}]
endpoints: [{addresses: [10.0.0.9]}]
";

    fn pod(yaml: &str) -> Pod {
        serde_saphyr::from_str(yaml).unwrap()
    }

    fn worker(status: &str) -> Pod {
        pod(&format!(
            "metadata: {{name: w, namespace: gpustack-system, labels: {{app.kubernetes.io/name: gpustack-operator-worker, x: y}}}}
spec: {{nodeName: cp-1, containers: [{{name: main, ports: [{{name: https, containerPort: 31443}}]}}]}}
status: {status}"
        ))
    }

    fn pod_route<'a>(snapshot: &'a Snapshot, name: &str, port: Option<i64>) -> PodRoute<'a> {
        match resolve_route(snapshot, "gpustack-system", name, port) {
            Route::Pods(route) => route,
            other => panic!("{other:?}"),
        }
    }

    fn broken_reason(route: &Route<'_>) -> String {
        match route {
            Route::Broken(why) => why.clone(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn ready_pod_with_the_named_port_serves() {
        let snapshot = snapshot(SERVICES);
        let route = pod_route(&snapshot, "gpustack-operator-worker", None);
        assert_eq!(
            (route.service().metadata.name.as_str(), route.port().port),
            ("gpustack-operator-worker", 443)
        );
        let ready = worker("{phase: Running, conditions: [{type: Ready, status: 'True'}]}");
        assert!(route.is_serving(&ready));
        assert!(!route.is_serving(&worker(
            "{phase: Running, podIP: 10.1.1.1, conditions: [{type: Ready, status: 'False'}]}"
        )));
        assert!(!route.is_serving(&worker(
            "{phase: Succeeded, conditions: [{type: Ready, status: 'True'}]}"
        )));

        let mut other = ready.clone();
        other.metadata.namespace = "default".to_owned().into();
        assert!(!route.is_serving(&other));
        let mut other = ready.clone();
        other.metadata.labels.clear();
        assert!(!route.is_serving(&other));
        let mut other = ready.clone();
        other.metadata.deletion_timestamp =
            "2026-01-01T00:00:00Z".parse::<jiff::Timestamp>().unwrap().into();
        assert!(!route.is_serving(&other));
        let mut other = ready.clone();
        other.node_name = String::new().into();
        assert!(!route.is_serving(&other));
    }

    #[test]
    fn a_named_port_must_exist_on_the_pod_with_its_protocol() {
        let snapshot = snapshot(SERVICES);
        let route = pod_route(&snapshot, "gpustack-operator-worker", Some(443));
        let mut pod = worker("{conditions: [{type: Ready, status: 'True'}]}");
        pod.spec.containers[0].ports[0].protocol = "UDP".to_owned();
        assert!(!route.is_serving(&pod));
        pod.spec.containers[0].ports[0].protocol = "TCP".to_owned();
        assert!(route.is_serving(&pod));
        // An init container's port counts only if the container is a sidecar.
        pod.spec.init_containers = std::mem::take(&mut pod.spec.containers);
        assert!(!route.is_serving(&pod));
        pod.spec.init_containers[0].restart_policy = Some("Always".to_owned());
        assert!(route.is_serving(&pod));
    }

    #[test]
    fn a_numbered_port_needs_no_declaration() {
        let snapshot = snapshot(SERVICES);
        let route = pod_route(&snapshot, "kueue-webhook-service", None);
        let kueue = pod("{metadata: {namespace: gpustack-system, labels: {control-plane: \
                controller-manager}}, spec: {nodeName: a, containers: [{name: manager}]}, status: \
                {conditions: [{type: Ready, status: 'True'}]}}");
        assert!(route.is_serving(&kueue));
    }

    fn unready_pod(ip: &str) -> Pod {
        pod(&format!(
            "{{metadata: {{namespace: gpustack-system, labels: {{a: b}}}}, spec: {{nodeName: \
                    a}}, status: {{podIP: '{ip}'}}}}"
        ))
    }

    #[test]
    fn unready_pod_serves_if_the_service_publishes_it() {
        let snapshot = snapshot(SERVICES);
        let route = pod_route(&snapshot, "unready", None);
        assert!(route.publishes_not_ready());
        assert!(route.is_serving(&unready_pod("10.1.1.1")));
        assert!(!route.is_serving(&unready_pod("")));
    }

    #[test]
    fn missing_service_or_port_is_broken() {
        let snapshot = snapshot(SERVICES);
        let why =
            |name, port| broken_reason(&resolve_route(&snapshot, "gpustack-system", name, port));
        assert_eq!(
            why("kueue-webhook-service", Some(8443)),
            "Service gpustack-system/kueue-webhook-service has no port 8443"
        );
        assert_eq!(why("gone", None), "Service gpustack-system/gone does not exist");
    }

    fn services_with_api_server(name: &str, words: &str) -> String {
        format!(
            "{SERVICES}\n---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}, namespace: \
                    kube-system, labels: {{component: kube-apiserver}}}}\nspec: {{containers: \
                    [{{name: c, command: [kube-apiserver, {words}]}}]}}\n"
        )
    }

    fn describe_route(yaml: &str, name: &str) -> String {
        match resolve_route(&snapshot(yaml), "gpustack-system", name, None) {
            Route::External => "external".to_owned(),
            Route::Pods(_) => "pods".to_owned(),
            Route::Broken(why) => why,
            Route::Unknown(missing) => format!("? {missing}"),
            Route::Slices(_) => "slices".to_owned(),
        }
    }

    #[test]
    fn headless_and_external_name_depend_on_aggregator_routing() {
        let default = services_with_api_server("a", "--enable-aggregator-routing=false");
        let routing = services_with_api_server("a", "--enable-aggregator-routing=true");
        assert!(
            describe_route(SERVICES, "headless").starts_with("? "),
            "{}",
            describe_route(SERVICES, "headless")
        );
        assert!(describe_route(&default, "headless").contains("is headless"));
        assert_eq!(describe_route(&routing, "headless"), "pods");
        assert!(describe_route(SERVICES, "elsewhere").starts_with("? "));
        assert_eq!(describe_route(&default, "elsewhere"), "external");
        assert!(describe_route(&routing, "elsewhere").contains("is an ExternalName"));
        assert_eq!(
            describe_route(
                &services_with_api_server("b", "--enable-aggregator-routing"),
                "headless"
            ),
            "pods"
        );
        assert!(
            describe_route(&services_with_api_server("b", "--v=2"), "headless")
                .contains("is headless")
        );
        // During a rollout, only some API servers have the flag.
        let first = services_with_api_server("a", "--enable-aggregator-routing");
        let both = first + services_with_api_server("b", "--v=2").trim_start_matches(SERVICES);
        assert_eq!(describe_route(&both, "headless"), "pods");
    }

    #[test]
    fn service_without_selector_uses_endpoint_slices() {
        let snapshot = snapshot(SERVICES);
        match resolve_route(&snapshot, "gpustack-system", "fake", None) {
            Route::Slices(ready) => {
                let addresses: Vec<_> =
                    ready.iter().map(|endpoint| endpoint.addresses[0].as_str()).collect();
                assert_eq!(addresses, ["10.0.0.1", "10.0.0.2"]);
            }
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn unread_objects_give_unknown() {
        let empty = Snapshot::default();
        assert!(matches!(
            resolve_route(&empty, "gpustack-system", "kueue-webhook-service", None),
            Route::Unknown(_)
        ));
        let mut partial = Snapshot::default();
        partial.objects.services.insert(
            serde_saphyr::from_str(
                "{metadata: {name: fake, namespace: n}, spec: {ports: [{port: 443}]}}",
            )
            .unwrap(),
        );
        assert!(
            matches!(resolve_route(&partial, "n", "fake", None), Route::Unknown(missing) if missing.kind == crate::cluster::kinds::Kind::EndpointSlice)
        );
    }

    #[test]
    fn endpoint_matches_pod_by_target_ref_or_ip() {
        let status = "status: {podIP: 10.0.0.1}";
        let metadata = "metadata: {name: w, namespace: n}";
        let own = format!("{{{metadata}, {status}}}");
        for (endpoint, pod_yaml, same) in [
            ("targetRef: {kind: Pod, name: w, namespace: n}", own.as_str(), true),
            ("targetRef: {kind: Pod, name: w}", &own, true),
            ("targetRef: {kind: Pod, name: w, namespace: other}", &own, false),
            ("targetRef: {kind: Pod, name: x, namespace: n}", &own, false),
            ("targetRef: {kind: Node, name: w, namespace: n}", &own, false),
            ("addresses: [10.0.0.1]", &own, true),
            ("addresses: [10.0.0.2]", &own, false),
            (
                "addresses: [10.0.0.1]",
                &format!("{{{metadata}, spec: {{hostNetwork: true}}, {status}}}"),
                false,
            ),
            ("addresses: ['']", &format!("{{{metadata}}}"), false),
        ] {
            let parsed: Endpoint = serde_saphyr::from_str(&format!("{{{endpoint}}}")).unwrap();
            assert_eq!(
                endpoint_is_pod(&parsed, "n", &pod(pod_yaml)),
                same,
                "{endpoint} {pod_yaml}"
            );
        }
    }
}
