//! Identifies the extended resources that are accelerators.
//!
//! The names come from GPUStack's operator (`pkg/nodefeature/knowns.go`,
//! `docs/modules/devices/requests.md`) and from other device plugins. Any other extended resource,
//! such as a network device, is treated as ordinary node capacity.

use crate::cluster::objects::PodSpec;

use super::scheduling;

/// Resource names that GPUStack's operator uses for whole devices. Partial devices add a suffix.
const WHOLE_DEVICE_RESOURCES: [&str; 9] = [
    "nvidia.com/gpu",
    "amd.com/gpu",
    "huawei.com/npu",
    "cambricon.com/mlu",
    "hygon.com/dcu",
    "iluvatar.com/gpu",
    "metax-tech.com/gpu",
    "mthreads.com/gpu",
    "alibabacloud.com/ppu",
];

/// Suffixes of resources that count partial devices. Other suffixes measure a share of one device.
const PARTIAL_DEVICE_SUFFIXES: [&str; 3] = [".shared", ".sliced", ".partitioned"];

/// Resource name prefixes of the NVIDIA and Intel device plugins and of HAMi, whose own scheduler
/// tracks free capacity (`charts/hami/values.yaml`).
const THIRD_PARTY_PREFIXES: [&str; 12] = [
    "nvidia.com/mig-",
    "gpu.intel.com/i915",
    "gpu.intel.com/xe",
    "cambricon.com/vmlu",
    "hygon.com/dcunum",
    "metax-tech.com/sgpu",
    "mthreads.com/vgpu",
    "iluvatar.ai/",
    "huawei.com/Ascend",
    "kunlunxin.com/vxpu",
    "birentech.com/gpu",
    "vastaitech.com/va",
];

/// Returns whether a resource counts whole or partial accelerators.
pub(crate) fn is_accelerator(resource: &str) -> bool {
    let known_to_operator = WHOLE_DEVICE_RESOURCES.iter().any(|name| {
        let rest = resource.strip_prefix(name);
        rest.is_some_and(|rest| rest.is_empty() || PARTIAL_DEVICE_SUFFIXES.contains(&rest))
    });
    known_to_operator || THIRD_PARTY_PREFIXES.iter().any(|name| resource.starts_with(name))
}

pub(crate) fn is_requested_by(spec: &PodSpec) -> bool {
    scheduling::requests(spec).into_iter().any(|(name, count)| count > 0 && is_accelerator(&name))
}

/// Returns whether the pod of a DaemonSet installs, or waits for, the driver of its node. The GPU
/// operators select such nodes by labels that start like the resource, or that NFD sets.
pub(crate) fn needs_driver(spec: &PodSpec) -> bool {
    let is_device_label = |key: &str| {
        WHOLE_DEVICE_RESOURCES.iter().any(|name| key.starts_with(name))
            || key
                .strip_prefix("feature.node.kubernetes.io/")
                .is_some_and(|feature| feature.starts_with("pci-") || feature.ends_with("-gpu"))
    };
    spec.node_selector.iter().any(|(key, _)| is_device_label(key))
        || spec.containers.iter().any(|container| container.image.contains("device-plugin"))
}

/// Returns the name of the whole device that a resource counts or measures, in any mode.
pub(crate) fn device_family(resource: &str) -> Option<&str> {
    let whole = WHOLE_DEVICE_RESOURCES.iter().find(|name| {
        resource.strip_prefix(*name).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    });
    whole.copied().or_else(|| is_accelerator(resource).then_some(resource))
}

#[cfg(test)]
mod tests {
    use super::{device_family, is_accelerator};

    #[test]
    fn the_modes_of_a_device_are_one_family() {
        let names = ["nvidia.com/gpu", "nvidia.com/gpu.shared", "nvidia.com/mig-1g.10gb", "cpu"];
        let families = [Some("nvidia.com/gpu"), Some("nvidia.com/gpu"), Some(names[2]), None];
        assert_eq!(names.map(device_family), families);
    }

    #[test]
    fn recognizes_accelerators_by_name() {
        for name in [
            "nvidia.com/gpu",
            "huawei.com/npu.shared",
            "nvidia.com/mig-1g.10gb",
            "huawei.com/Ascend910B3",
        ] {
            assert!(is_accelerator(name), "{name}");
        }
        for name in [
            "cpu",
            "example.com/nic",
            "device.gpustack.ai/rdma",
            "nvidia.com/gpu.sliced.units",
            "nvidia.com/gpumem",
        ] {
            assert!(!is_accelerator(name), "{name}");
        }
    }
}
