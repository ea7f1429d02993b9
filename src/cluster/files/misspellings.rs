//! Recognizes a built-in kind whose name or API group is mistyped.

use super::omissions::kind_named;
use crate::cluster::kinds::Kind;

/// Returns the kind that an object of an unknown type was probably meant to have.
pub(super) fn intended_kind(api_version: &str, name: &str) -> Option<Kind> {
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    let name = name.trim_suffix("List");
    // Older versions of Kubernetes served these.
    if group == "extensions" || name == "ResourceClass" {
        return None;
    }
    Kind::ALL.iter().copied().filter(|kind| is_built_in(kind.info().group)).find(|kind| {
        let info = kind.info();
        // The group of a custom resource always has a dot.
        if group == info.group || !group.contains('.') {
            is_typo(name, info.kind) || kind_named(&name.to_lowercase()) == Some(*kind)
        } else {
            name == info.kind && is_built_in(group)
        }
    })
}

/// Add-ons such as the Gateway API have longer names below `k8s.io`.
fn is_built_in(group: &str) -> bool {
    !group.trim_suffix(".k8s.io").contains('.')
}

fn is_typo(written: &str, name: &str) -> bool {
    let [written, name] = [written, name].map(str::to_lowercase);
    if written.len().abs_diff(name.len()) > 2 {
        return false;
    }
    // Two edits turn a short name into another, such as Node into Role, unless they swap letters.
    let allows_two = name.len() > 4 || name.chars().all(|letter| written.contains(letter));
    strsim::levenshtein(&written, &name) <= if allows_two { 2 } else { 1 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_mistyped_built_in_kinds_are_corrected() {
        let budget = Some(Kind::PodDisruptionBudget);
        for (version, name, expected) in [
            ("policy/v1", "PodDisruptionbudget", budget),
            ("policy/v1", "PDB", budget),
            ("v1", "PodDisruptionBudget", budget),
            ("polcy/v1", "PodDisruptionBudget", budget),
            ("policy.k8s.io/v1", "PodDisruptionBudget", budget),
            ("v1", "Ndoe", Some(Kind::Node)),
            ("v1", "Role", None),
            ("v1", "Endpoints", None),
            ("v1", "EndpointsList", None),
            ("batch/v1", "CronJob", None),
            ("longhorn.io/v1beta2", "Node", None),
            ("extensions/v1beta1", "Ingress", None),
            ("gateway.networking.k8s.io/v1", "TCPRoute", None),
        ] {
            assert_eq!(intended_kind(version, name), expected, "{version} {name}");
        }
    }
}
