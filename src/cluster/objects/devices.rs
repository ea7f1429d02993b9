//! Dynamic resource allocation (DRA): ResourceClaims and DeviceClasses.

use super::slim::slim;
use super::{Meta, NodeSelector};

slim! {
    /// A dynamic resource claim.
    struct ResourceClaim {
        metadata: Meta,
        spec: ResourceClaimSpec,
        status: ResourceClaimStatus,
    }

    /// The spec of a ResourceClaim.
    struct ResourceClaimSpec {
        devices: DeviceClaim,
    }

    /// The devices that a claim requests.
    struct DeviceClaim {
        requests: Vec<DeviceRequest>,
    }

    /// A request for devices.
    struct DeviceRequest {
        name: String,
        exactly: Option<DeviceSubRequest>,
        /// Alternatives in order of preference. The first one that is available is used.
        first_available: Vec<DeviceSubRequest>,
        /// The device class, in API versions before `v1beta2`.
        device_class_name: String,
    }

    /// One way to satisfy a request for devices.
    struct DeviceSubRequest {
        /// Name among alternatives.
        name: String,
        device_class_name: String,
    }

    /// The status of a ResourceClaim.
    struct ResourceClaimStatus {
        allocation: Option<AllocationResult>,
        /// The consumers that currently use the claim.
        reserved_for: Vec<ClaimConsumer>,
    }

    /// The devices allocated to a claim.
    struct AllocationResult {
        /// Nodes on which they can be used; absent means all.
        node_selector: Option<NodeSelector>,
    }

    /// A consumer of a ResourceClaim.
    struct ClaimConsumer {
        /// Resource, such as `pods`.
        resource: String,
        name: String,
    }

    /// A class of devices.
    struct DeviceClass {
        metadata: Meta,
        spec: DeviceClassSpec,
    }

    /// The spec of a DeviceClass.
    struct DeviceClassSpec {
        /// The extended resource name by which pods can request devices of this class.
        extended_resource_name: Option<String>,
    }
}
