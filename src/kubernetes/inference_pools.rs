//! InferencePools, which select pods as a Service does (kubernetes-sigs/gateway-api-inference-extension:
//! `api/v1/inferencepool_types.go`).

use crate::cluster::objects::{EndpointPicker, InferencePool, Service, ServicePort, from_json};
use crate::cluster::snapshot::Snapshot;

pub(crate) const KIND: &str = "InferencePool";

/// Returns the pools of a namespace, in both API groups.
pub(crate) fn in_namespace<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
) -> impl Iterator<Item = &'a InferencePool> + use<'a> {
    let stable = snapshot.inference_pools.loaded_in_namespace(namespace);
    stable.iter().chain(snapshot.alpha_inference_pools.loaded_in_namespace(namespace))
}

/// Returns a Service with the name, the selector and the ports of a pool.
pub(crate) fn as_service(pool: &InferencePool) -> Service {
    let spec = &pool.spec;
    let labels = spec.selector.get("matchLabels").unwrap_or(&spec.selector);
    let numbers =
        spec.target_ports.iter().filter_map(|port| port.number).chain(spec.target_port_number);

    let mut service = Service { metadata: pool.metadata.clone(), ..Service::default() };
    service.spec.selector = from_json(labels).unwrap_or_default();
    service.spec.ports =
        numbers.map(|port| ServicePort { port, ..ServicePort::default() }).collect();
    service
}

pub(crate) fn picker(pool: &InferencePool) -> Option<&EndpointPicker> {
    pool.spec.endpoint_picker_ref.as_ref().or(pool.spec.extension_ref.as_ref())
}

/// Returns the name of the Service of a pool's endpoint picker, if the gateway drops all requests
/// while that is down.
pub(crate) fn required_picker(pool: &InferencePool) -> Option<&str> {
    let picker = picker(pool)?;
    (picker.failure_mode != "FailOpen").then_some(&picker.name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_api_groups_give_the_same_service_and_picker() {
        for (spec, picker) in [
            (
                "selector: {matchLabels: {app: a}}, targetPorts: [{number: 80}], endpointPickerRef: {name: p}",
                Some("p"),
            ),
            ("selector: {app: a}, targetPortNumber: 80, extensionRef: {name: p}", Some("p")),
            (
                "selector: {app: a}, targetPortNumber: 80, extensionRef: {name: p, failureMode: FailOpen}",
                None,
            ),
        ] {
            let pool: InferencePool = serde_yaml::from_str(&format!("spec: {{{spec}}}")).unwrap();
            let service = as_service(&pool).spec;
            assert_eq!((service.selector.get_str("app"), service.ports[0].port), (Some("a"), 80));
            assert_eq!(required_picker(&pool), picker, "{spec}");
        }
    }
}
