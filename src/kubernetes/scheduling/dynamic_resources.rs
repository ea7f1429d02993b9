//! The DynamicResources filter
//! (`pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go`).
//!
//! It checks where an allocated ResourceClaim can be used. Device availability is not modeled, so
//! the result is unknown for a claim that still needs allocation.

use super::{
    Decision, Filter, FilterPlugin, IncomingPod, NodeSet, NodeState, Placement, Undecided,
    combine_decisions,
};
use crate::cluster::objects::{NodeSelector, PodSpec, ResourceClaim};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::selectors::matches_node;

const PLUGIN: FilterPlugin = FilterPlugin::new("DynamicResources");

/// Prefix of an extended resource that names a device class (`k8s.io/api/resource/v1/types.go`,
/// ResourceDeviceClassPrefix).
const DEVICE_CLASS_PREFIX: &str = "deviceclass.resource.kubernetes.io/";

const NOT_MODELLED: &str = "which devices are free is not modelled";

/// Returns whether a resource is provided by a DeviceClass rather than reported by nodes.
pub(super) fn is_device_class_resource(resource: &str) -> bool {
    resource.starts_with(DEVICE_CLASS_PREFIX)
}

fn requests_device_class(spec: &PodSpec) -> bool {
    let containers = spec.containers.iter().chain(&spec.init_containers);
    containers
        .flat_map(|container| {
            container.resources.requests.keys().chain(container.resources.limits.keys())
        })
        .any(|name| is_device_class_resource(name))
}

/// PreFilter state for a pod's ResourceClaims.
pub(super) struct DynamicResources<'a> {
    /// The PreFilter result.
    pre_filter: Decision,
    /// Node selectors of the pod's allocated claims.
    selectors: Vec<&'a NodeSelector>,
}

impl<'a> DynamicResources<'a> {
    pub(super) fn new(placement: &Placement<'a>, incoming: &IncomingPod<'a>) -> Self {
        let mut selectors = Vec::new();
        let mut results = Vec::new();
        for claim in &incoming.spec.resource_claims {
            let Some(name) = &claim.resource_claim_name else {
                results.push(Decision::Unknown(
                    format!(
                        "where a new resource claim {} is allocated: {NOT_MODELLED}",
                        claim.name
                    )
                    .into(),
                ));
                continue;
            };
            results.push(match placement.snapshot.resource_claims.get(incoming.namespace, name) {
                Err(missing) => Decision::Unknown(Undecided::unread(
                    format!("where resource claim {name} can be used"),
                    &missing,
                )),
                Ok(None) => PLUGIN.reject(format!(
                    "could not find ResourceClaim \"{}/{name}\"",
                    incoming.namespace
                )),
                Ok(Some(claim)) if claim.metadata.is_terminating() => {
                    PLUGIN.reject(format!("resourceclaim {name:?} is being deleted"))
                }
                Ok(Some(claim)) => match &claim.status.allocation {
                    Some(allocation) if stays_allocated(placement, claim) => {
                        selectors.extend(&allocation.node_selector);
                        Decision::Fits
                    }
                    _ => check_unallocated(placement.snapshot, claim),
                },
            });
        }
        if requests_device_class(incoming.spec) {
            results.push(Decision::Unknown(
                format!("where its device class is allocated: {NOT_MODELLED}").into(),
            ));
        }
        Self { pre_filter: combine_decisions(results.into_iter()), selectors }
    }

    /// Returns the PreFilter result, which applies to every node.
    pub(super) fn pre_filter(&self) -> Decision {
        self.pre_filter.clone()
    }
}

impl<'a> Filter<'a> for DynamicResources<'a> {
    fn affected_nodes(&self, placement: &Placement<'_>) -> NodeSet {
        NodeSet::first_n(if self.selectors.is_empty() { 0 } else { placement.node_count() })
    }

    fn filter(&self, node: &NodeState<'a>) -> Decision {
        if self.selectors.iter().all(|selector| matches_node(selector, node.node)) {
            Decision::Fits
        } else {
            PLUGIN.reject("resourceclaim not available on the node")
        }
    }
}

/// Returns whether a claim stays allocated, because a scheduled pod or a non-pod consumer uses it.
/// It is deallocated when the last consumer is gone (`pkg/controller/resourceclaim/controller.go`,
/// syncClaim).
fn stays_allocated(placement: &Placement<'_>, claim: &ResourceClaim) -> bool {
    let meta = &claim.metadata;
    let uses = |spec: &PodSpec| {
        let names = spec.resource_claims.iter().map(|claim| &claim.resource_claim_name);
        names.flatten().any(|name| *name == meta.name)
    };
    let mut occupants = placement.nodes().flat_map(|node| node.occupants());
    occupants.any(|occupant| occupant.namespace == meta.namespace && uses(occupant.spec))
        || claim.status.reserved_for.iter().any(|consumer| consumer.resource != "pods")
}

/// Evaluates an unallocated claim. A missing DeviceClass rejects it before devices are searched.
fn check_unallocated(snapshot: &Snapshot, claim: &ResourceClaim) -> Decision {
    let requests = &claim.spec.devices.requests;
    if requests.is_empty() {
        return Decision::Fits;
    }
    let classes = requests.iter().flat_map(|request| {
        let whole = request
            .exactly
            .iter()
            .map(|exactly| (request.name.clone(), &exactly.device_class_name));
        let parts = request
            .first_available
            .iter()
            .map(|part| (format!("{}/{}", request.name, part.name), &part.device_class_name));
        whole.chain(parts).chain([(request.name.clone(), &request.device_class_name)])
    });
    let missing = classes.filter(|(_, class)| !class.is_empty()).map(|(request, class)| {
        match snapshot.device_classes.get("", class) {
            Ok(Some(_)) => Decision::Fits,
            Ok(None) => {
                PLUGIN.reject(format!("request {request}: device class {class} does not exist"))
            }
            Err(missing) => Decision::Unknown(Undecided::unread(
                format!("whether device class {class} exists"),
                &missing,
            )),
        }
    });
    let free = Decision::Unknown(
        format!("where resource claim {} is allocated: {NOT_MODELLED}", claim.metadata.name).into(),
    );
    combine_decisions(missing.chain([free]))
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, cluster_without, filter_results};
    use crate::cluster::kinds::Kind;

    const POD: &str = "{spec: {resourceClaims: [{name: gpu, resourceClaimName: c}]}}";
    const ELSEWHERE: &str = "resourceclaim not available on the node";

    #[test]
    fn filters_by_allocated_claims() {
        let on_b = "allocation: {nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: \
            metadata.name, operator: In, values: [b]}]}]}}";
        let request = "spec: {devices: {requests: [{name: r, exactly: {deviceClassName: k}}]}}";
        let user = "\npod d/1 @a {spec: {resourceClaims: [{name: x, resourceClaimName: c}]}}";
        let free = "? where resource claim c is allocated: which devices are free is not modelled";
        for (objects, expected) in [
            (String::new(), ["could not find ResourceClaim \"d/c\""; 2]),
            (
                format!(
                    "resourceclaim d/c {{metadata: {{deletionTimestamp: \
                    2026-01-01T00:00:00Z}}, status: {{{on_b}}}}}"
                ),
                ["resourceclaim \"c\" is being deleted"; 2],
            ),
            (
                format!("resourceclaim d/c {{{request}, status: {{{on_b}}}}}{user}"),
                [ELSEWHERE, "fits"],
            ),
            (
                format!("resourceclaim d/c {{{request}, status: {{allocation: {{}}}}}}{user}"),
                ["fits"; 2],
            ),
            (
                format!(
                    "resourceclaim d/c {{{request}, status: {{{on_b}, reservedFor: \
                    [{{resource: podgroups, name: g}}]}}}}"
                ),
                [ELSEWHERE, "fits"],
            ),
            // The claim's last pod is gone, so it is deallocated.
            (
                format!(
                    "resourceclaim d/c {{{request}, status: {{{on_b}, reservedFor: [{{resource: \
                        pods, name: gone}}]}}}}\ndeviceclass k\npod d/2 @a{}",
                    user.replace("d/1", "e/1")
                ),
                [free; 2],
            ),
            (format!("resourceclaim d/c {{{request}}}\ndeviceclass k"), [free; 2]),
            (
                format!("resourceclaim d/c {{{request}}}\ndeviceclass l"),
                ["request r: device class k does not exist"; 2],
            ),
            (
                "resourceclaim d/c {spec: {devices: {requests: [{name: r, firstAvailable: [{name: \
                    s, deviceClassName: k}]}]}}}"
                    .to_owned(),
                ["request r/s: device class k does not exist"; 2],
            ),
            (
                "resourceclaim d/c {spec: {devices: {requests: [{name: r, deviceClassName: k}]}}}"
                    .to_owned(),
                ["request r: device class k does not exist"; 2],
            ),
            ("resourceclaim d/c".to_owned(), ["fits"; 2]),
        ] {
            assert_eq!(
                filter_results(&cluster(&format!("node a\nnode b\n{objects}")), POD),
                expected,
                "{objects}"
            );
        }
    }

    #[test]
    fn new_or_unread_claims_give_unknown() {
        assert_eq!(
            filter_results(
                &cluster("node a"),
                "{spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: t}]}}"
            ),
            ["? where a new resource claim gpu is allocated: which devices are free is not \
                    modelled"]
        );
        let class = "{spec: {containers: [{name: c, resources: {limits: \
            {deviceclass.resource.kubernetes.io/gpu: 1}}}]}}";
        assert_eq!(
            filter_results(&cluster("node a"), class),
            ["? where its device class is allocated: which devices are free is not modelled"]
        );
        assert_eq!(
            filter_results(&cluster_without(&[Kind::ResourceClaim], "node a"), POD),
            ["? where resource claim c can be used: resourceclaims.resource.k8s.io in \
                    namespace d were not read"]
        );
        let claim = "node a\nresourceclaim d/c {spec: {devices: {requests: [{name: r, exactly: \
            {deviceClassName: k}}]}}}";
        assert_eq!(
            filter_results(&cluster_without(&[Kind::DeviceClass], claim), POD),
            ["? whether device class k exists: deviceclasses.resource.k8s.io were not read"]
        );
        assert_eq!(
            filter_results(
                &cluster_without(&[Kind::ResourceClaim, Kind::DeviceClass], "node a"),
                "{}"
            ),
            ["fits"]
        );
    }
}
