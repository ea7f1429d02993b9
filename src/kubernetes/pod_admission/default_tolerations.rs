//! The DefaultTolerationSeconds plugin, which lets every new pod tolerate an unready or unreachable
//! node for a limited time
//! (`k8s.io/kubernetes/plugin/pkg/admission/defaulttolerationseconds/admission.go`).

use crate::cluster::objects::{PodSpec, Toleration};

/// Taints that evict pods from unready and unreachable nodes.
const NODE_HEALTH_TAINTS: [&str; 2] =
    ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];

/// The default of `--default-unreachable-toleration-seconds`, and of the same flag for `not-ready`.
pub(crate) const DEFAULT_TOLERATION_SECONDS: u32 = 300;

/// Adds each default toleration unless the template already covers that taint.
pub(crate) fn add_defaults(spec: &mut PodSpec) {
    for taint in NODE_HEALTH_TAINTS {
        if !spec.tolerations.iter().any(|toleration| covers_taint(toleration, taint)) {
            spec.tolerations.push(Toleration {
                key: taint.to_owned(),
                operator: "Exists".to_owned(),
                effect: "NoExecute".to_owned(),
                toleration_seconds: Some(DEFAULT_TOLERATION_SECONDS.into()),
                ..Toleration::default()
            });
        }
    }
}

fn covers_taint(toleration: &Toleration, taint: &str) -> bool {
    (toleration.key == taint || toleration.key.is_empty())
        && matches!(toleration.effect.as_str(), "NoExecute" | "")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn added_toleration_keys(tolerations: &str) -> Vec<String> {
        let mut spec: PodSpec =
            serde_saphyr::from_str(&format!("{{tolerations: {tolerations}}}")).unwrap();
        let before = spec.tolerations.len();
        add_defaults(&mut spec);
        spec.tolerations.drain(..before);
        let added = spec.tolerations.iter();
        added
            .map(|toleration| {
                let fields = (toleration.operator.as_str(), toleration.effect.as_str());
                assert_eq!(fields, ("Exists", "NoExecute"));
                toleration.key.clone()
            })
            .collect()
    }

    #[test]
    fn existing_tolerations_are_not_duplicated() {
        assert_eq!(added_toleration_keys("[]"), NODE_HEALTH_TAINTS);
        assert_eq!(
            added_toleration_keys("[{operator: Exists, effect: NoSchedule}]"),
            NODE_HEALTH_TAINTS
        );
        assert_eq!(
            added_toleration_keys("[{key: node.kubernetes.io/not-ready, operator: Exists}]"),
            NODE_HEALTH_TAINTS[1..]
        );
        assert!(added_toleration_keys("[{operator: Exists, effect: NoExecute}]").is_empty());
        assert!(added_toleration_keys("[{operator: Exists}]").is_empty());
    }
}
