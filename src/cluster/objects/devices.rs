//! Devices that are claimed.

use super::slim::slim;
use super::{Meta, NodeSelector};

slim! {
    /// A dynamic resource claim.
    struct ResourceClaim {
        metadata: Meta,
        /// What is wanted.
        spec: ResourceClaimSpec,
        /// What is there.
        status: ResourceClaimStatus,
    }

    /// What is wanted of a dynamic resource claim.
    struct ResourceClaimSpec {
        devices: DeviceClaim,
    }

    /// Devices wanted.
    struct DeviceClaim {
        requests: Vec<DeviceRequest>,
    }

    /// A request for devices.
    struct DeviceRequest {
        name: String,
        exactly: Option<DeviceSubRequest>,
        /// The first of these that there is.
        first_available: Vec<DeviceSubRequest>,
        /// Class, in versions before `v1beta2`.
        device_class_name: String,
    }

    /// One way to satisfy a request for devices.
    struct DeviceSubRequest {
        /// Name among alternatives.
        name: String,
        device_class_name: String,
    }

    /// State of a dynamic resource claim.
    struct ResourceClaimStatus {
        /// Devices given to it.
        allocation: Option<AllocationResult>,
        /// Who holds it.
        reserved_for: Vec<ClaimConsumer>,
    }

    /// Devices given to a claim.
    struct AllocationResult {
        /// Nodes on which they can be used; absent means all.
        node_selector: Option<NodeSelector>,
    }

    /// A holder of a dynamic resource claim.
    struct ClaimConsumer {
        /// Resource, such as `pods`.
        resource: String,
        name: String,
    }

    /// A class of devices.
    struct DeviceClass {
        metadata: Meta,
        /// What it stands for.
        spec: DeviceClassSpec,
    }

    /// What a class of devices stands for.
    struct DeviceClassSpec {
        /// The extended resource by which pods may ask for its devices.
        extended_resource_name: Option<String>,
    }
}
