//! Helpers for the tests of roles that lack a list.

use gpustack_ha::cluster::kinds::Kind;

/// The kinds that admit a pod. A running pod is evidence about them, so they may be assumed.
pub const ADMISSION_KINDS: [Kind; 9] = [
    Kind::ResourceQuota,
    Kind::LimitRange,
    Kind::ServiceAccount,
    Kind::PriorityClass,
    Kind::RuntimeClass,
    Kind::ValidatingAdmissionPolicy,
    Kind::ValidatingAdmissionPolicyBinding,
    Kind::MutatingAdmissionPolicy,
    Kind::MutatingAdmissionPolicyBinding,
];

/// Returns whether some advice asks for more nodes or more room.
pub fn asks_for_room(advice: &str) -> bool {
    let advice = advice.to_lowercase();
    ["add a node", "find a node", "free room", "make room"].iter().any(|step| advice.contains(step))
}
