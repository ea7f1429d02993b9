//! Finds the one constraint that keeps a pod Pending, among the rejections of all nodes.

use crate::text::name_zone;

use super::rejection::Rejection;
use super::{inter_pod_affinity, node_affinity, node_ports, taint_toleration, topology_spread};

/// In the order of the scheduler's filters (`pkg/scheduler/apis/config/v1/default_plugins.go`). A node
/// reports only the first that fails, so the last one that any node reports decides.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Constraint {
    Taints,
    NodeAffinity,
    /// The names of the resources of which the pod requests more than a node has.
    Size(Vec<String>),
    HostPort,
    /// The names of the resources that are short.
    Resources(Vec<String>),
    Volume,
    /// The same, on the nodes that can use the pod's volume, and the zone of that.
    ResourcesAtVolume(Vec<String>, Option<String>),
    Spread,
    PodAffinity,
    AntiAffinityOfOthers,
    AntiAffinity,
}

impl Constraint {
    /// Returns `None` if no node gives a reason that is the pod's own, such as if all are cordoned.
    pub(super) fn deciding<'r>(
        rejections: impl Iterator<Item = &'r Rejection> + Clone,
    ) -> Option<Self> {
        let constraint = rejections.clone().filter_map(Self::of).max()?;
        let short = rejections.map(|rejection| &rejection.insufficient);
        // The full nodes may be those that can use the volume.
        Some(match short.filter(|names| !names.is_empty()).min_by_key(|names| names.len()) {
            Some(names) if constraint == Self::Volume => {
                Self::ResourcesAtVolume(names.clone(), None)
            }
            _ => constraint,
        })
    }

    pub(crate) fn of(rejection: &Rejection) -> Option<Self> {
        Some(match rejection.plugin {
            _ if rejection.is_existing_anti_affinity() => Self::AntiAffinityOfOthers,
            _ if rejection.is_from_volume_plugin() => Self::Volume,
            _ if !rejection.insufficient.is_empty() && !rejection.resolvable => {
                Self::Size(rejection.insufficient.clone())
            }
            _ if !rejection.insufficient.is_empty() => {
                Self::Resources(rejection.insufficient.clone())
            }
            inter_pod_affinity::PLUGIN if rejection.resolvable => Self::AntiAffinity,
            inter_pod_affinity::PLUGIN => Self::PodAffinity,
            topology_spread::PLUGIN => Self::Spread,
            node_ports::PLUGIN => Self::HostPort,
            node_affinity::PLUGIN => Self::NodeAffinity,
            taint_toleration::PLUGIN => Self::Taints,
            _ => return None,
        })
    }

    /// Returns it as a clause. `no_node` is `no node`, or `no other node`.
    pub(crate) fn describe(&self, no_node: &str) -> String {
        match self {
            Self::Taints => format!("it tolerates the taints of {no_node}"),
            Self::NodeAffinity => format!("its node selector or affinity leaves {no_node} for it"),
            Self::HostPort => format!("{no_node} has its host port free"),
            Self::Size(names) | Self::Resources(names) => {
                format!("{no_node} that suits it has enough free {}", describe_resources(names))
            }
            Self::Volume => format!("{no_node} can use its volume"),
            Self::ResourcesAtVolume(names, zone) => {
                let place = zone
                    .as_ref()
                    .map(|zone| format!(" in {}", name_zone(zone)))
                    .unwrap_or_default();
                format!(
                    "{no_node} that can use its volume{place} has enough free {}",
                    describe_resources(names)
                )
            }
            Self::Spread => format!("its spread constraint leaves {no_node} for a new pod"),
            Self::PodAffinity => {
                format!("its required pod affinity leaves {no_node} for a new pod")
            }
            Self::AntiAffinityOfOthers => {
                format!("the anti-affinity of other pods leaves {no_node} for a new pod")
            }
            Self::AntiAffinity => {
                format!("its required anti-affinity leaves {no_node} for a new pod")
            }
        }
    }
}

pub(crate) fn describe_resources(names: &[String]) -> String {
    let names = names.iter().map(|name| if name == "pods" { "places for pods" } else { name });
    names.collect::<Vec<_>>().join(" and ")
}

#[cfg(test)]
mod tests {
    use super::super::rejection::FilterPlugin;
    use super::super::volume_binding;
    use super::*;

    fn rejection(plugin: FilterPlugin, insufficient: &[&str]) -> Rejection {
        let insufficient = insufficient.iter().map(|name| (*name).to_owned()).collect();
        Rejection { message: String::new(), plugin, resolvable: true, insufficient }
    }

    #[test]
    fn the_node_that_comes_closest_decides() {
        let tainted = rejection(taint_toleration::PLUGIN, &[]);
        let full = rejection(FilterPlugin::new("NodeResourcesFit"), &["cpu"]);
        let deciding =
            |last| Constraint::deciding([&tainted, &full, &rejection(last, &[])].into_iter());
        let cpu = || vec!["cpu".to_owned()];
        assert_eq!(deciding(node_ports::PLUGIN), Some(Constraint::Resources(cpu())));
        assert_eq!(deciding(inter_pod_affinity::PLUGIN), Some(Constraint::AntiAffinity));
        assert_eq!(
            deciding(volume_binding::PLUGIN),
            Some(Constraint::ResourcesAtVolume(cpu(), None))
        );
        assert_eq!(Constraint::deciding([].iter()), None);
    }
}
