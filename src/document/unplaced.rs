//! Words the object that keeps a pod off every node, and its repair. Every command uses these words.

use crate::kubernetes::accelerators::is_accelerator;
use crate::kubernetes::scheduling::{
    Constraint, LostDevices, Unplaced, UnusableDomains, describe_resources,
};
use crate::kubernetes::taints::{self, Temporary};
use crate::text::name_zone;

use super::finding::Remedy;
use super::phrasing::{abbreviated_sentence_list, describe_nodes, singular_or_plural};

/// The number of taints or zones that a cause names.
const MAX_NAMED: usize = 2;

/// Returns a clause that follows "because", and in which "it" is the pod.
pub(crate) fn why(unplaced: &Unplaced) -> String {
    match unplaced {
        Unplaced::MissingLabel(Some(label)) => format!("no node has the label {label}"),
        Unplaced::MissingLabel(None) => Constraint::NodeAffinity.describe("no node"),
        Unplaced::LostLabel { label, nodes, actual } => {
            let has = singular_or_plural(nodes.len(), "has", "have");
            let instead = actual.as_ref().map(|value| format!(", but the value {value}"));
            format!(
                "{} no longer {has} the label {label}{}",
                describe_nodes(nodes),
                instead.unwrap_or_default()
            )
        }
        Unplaced::UnusableDomains(domains @ UnusableDomains { values, resource, .. }) => {
            let counted = match describe_zones(domains) {
                Some(zones) => format!("{zones}, where no node has"),
                None => {
                    let does = singular_or_plural(values.len(), "does", "do");
                    format!("{}, which {does} not have", describe_nodes(values))
                }
            };
            format!("its spread constraint also counts {counted} enough {resource}")
        }
        Unplaced::NamedNodes(_) => Constraint::NodeAffinity.describe("no other node"),
        Unplaced::LostDevices(LostDevices { node, device, installed: 0, .. }) => {
            format!("{node} offers no {device} any more")
        }
        Unplaced::LostDevices(LostDevices { node, device, offered, installed }) => {
            format!("{node} offers {offered} of its {installed} {device}")
        }
        Unplaced::Taints { keys, nodes, .. } => format!(
            "it does not tolerate the taint {} of {}",
            abbreviated_sentence_list(keys, MAX_NAMED),
            describe_nodes(nodes)
        ),
    }
}

/// Returns the step that gives a pod of the workload `name` a node.
pub(crate) fn remedy(unplaced: &Unplaced, name: &str) -> Remedy {
    let correct = format!("or correct the node selector or affinity of {name}");
    match unplaced {
        Unplaced::MissingLabel(Some(_)) => {
            Remedy::new(format!("give a node that label, {correct}"))
        }
        Unplaced::MissingLabel(None) => {
            Remedy::new(format!("add a node that it selects, {correct}"))
        }
        Unplaced::LostLabel { nodes, .. } => {
            let step = format!(
                "correct the node selector or affinity of {name}, or restore that label on {}",
                describe_nodes(nodes)
            );
            Remedy { spare_node: nodes.first().cloned(), ..Remedy::new(step) }
        }
        Unplaced::UnusableDomains(domains) => {
            let place = describe_zones(domains).map(|zones| format!(" in {zones}"));
            Remedy::new(format!(
                "add a node that can run {name}{}, or use ScheduleAnyway in its spread",
                place.unwrap_or_default()
            ))
        }
        Unplaced::NamedNodes(nodes) => Remedy::new(format!(
            "let the node selector or affinity of {name} allow more nodes than {}",
            describe_nodes(nodes)
        )),
        Unplaced::LostDevices(lost) => repair_of_devices(&lost.node),
        Unplaced::Taints { keys, nodes, is_permanent } => {
            let is_removal = |key: &String| taints::classify(key) == Some(Temporary::Removal);
            let step = if *is_permanent {
                format!("let {name} tolerate that taint, or remove it from a node")
            } else if keys.iter().all(is_removal) {
                format!("add a node that can run {name}, in the place of {}", describe_nodes(nodes))
            } else {
                format!("find out why that temporary taint stays on {}", describe_nodes(nodes))
            };
            Remedy { spare_node: nodes.first().cloned(), ..Remedy::new(step) }
        }
    }
}

/// Returns words such as "zone a and b", or `None` if the domains are nodes.
fn describe_zones(domains: &UnusableDomains) -> Option<String> {
    if domains.are_nodes() {
        return None;
    }
    let kind = domains.topology_key.rsplit('/').next()?;
    let values = abbreviated_sentence_list(&domains.values, MAX_NAMED);
    Some(if values.starts_with(kind) { values } else { format!("{kind} {values}") })
}

pub(crate) fn repair_of_devices(node: &str) -> Remedy {
    let step = format!("restart or repair the device plugin on {node}");
    Remedy { spare_node: Some(node.to_owned()), ..Remedy::repair(step) }
}

/// Returns the step for a pod of the workload `name`, if no object is to blame. Without a constraint,
/// every node is closed.
pub(crate) fn step(constraint: Option<&Constraint>, name: &str) -> String {
    match constraint {
        None
        | Some(
            Constraint::Resources(_) | Constraint::HostPort | Constraint::AntiAffinityOfOthers,
        ) => {
            format!("add or free a node that can run {name}")
        }
        // A model does not run with fewer accelerators.
        Some(Constraint::Size(names)) if names.iter().any(|name| is_accelerator(name)) => {
            format!("add a node with enough {} for {name}", describe_resources(names))
        }
        Some(Constraint::Size(_)) => {
            format!("lower the requests of {name}, or add a node that is large enough")
        }
        Some(Constraint::ResourcesAtVolume(names, Some(zone))) => {
            let (resources, zone) = (describe_resources(names), name_zone(zone));
            format!("free or add a node with enough {resources} in {zone}")
        }
        Some(Constraint::ResourcesAtVolume(_, None)) => {
            format!("add or free a node that can use the volume of {name}")
        }
        Some(Constraint::Volume) => format!("give {name} a volume that an available node can use"),
        Some(Constraint::Spread) => {
            format!("loosen the spread of {name}, or add room where it has the fewest pods")
        }
        Some(Constraint::AntiAffinity) => step_for_anti_affinity(&[], name),
        Some(Constraint::Taints) => {
            format!("let {name} tolerate the taints of its nodes, or remove them")
        }
        Some(Constraint::NodeAffinity | Constraint::PodAffinity) => {
            format!(
                "add a node with the labels and taints that {name} accepts, or loosen those rules"
            )
        }
    }
}

/// A new node helps only if it has the `labels` that the workload selects.
pub(crate) fn step_for_anti_affinity(labels: &[String], name: &str) -> String {
    let node = match labels {
        [] => "a node".to_owned(),
        [label] => format!("a node with the label {label}"),
        _ => format!("a node with the labels {}", labels.join(" and ")),
    };
    format!("add {node}, or make the anti-affinity of {name} preferred")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_that_is_being_removed_needs_a_successor() {
        let step = |key: &str| {
            let (keys, nodes) = (vec![key.to_owned()], vec!["n2".to_owned()]);
            remedy(&Unplaced::Taints { keys, nodes, is_permanent: false }, "web").text
        };
        assert_eq!(
            step("karpenter.sh/disrupted"),
            "add a node that can run web, in the place of n2"
        );
        assert_eq!(
            step("karpenter.sh/unregistered"),
            "find out why that temporary taint stays on n2"
        );
    }

    #[test]
    fn a_new_node_needs_every_label() {
        let labels = ["a=1", "b=2"].map(str::to_owned);
        for (count, node) in
            ["a node,", "a node with the label a=1,", "a node with the labels a=1 and b=2,"]
                .iter()
                .enumerate()
        {
            let step = step_for_anti_affinity(&labels[..count], "web");
            assert_eq!(step, format!("add {node} or make the anti-affinity of web preferred"));
        }
    }

    #[test]
    fn a_zone_is_called_a_zone_only_once() {
        let describe = |key: &str, values: &[&str]| {
            let values = values.iter().map(|value| (*value).to_owned()).collect();
            describe_zones(&UnusableDomains {
                topology_key: key.to_owned(),
                values,
                resource: "cpu".to_owned(),
            })
        };
        let zone = "topology.kubernetes.io/zone";
        assert_eq!(describe(zone, &["a", "b"]).as_deref(), Some("zone a and b"));
        assert_eq!(describe(zone, &["zone-a"]).as_deref(), Some("zone-a"));
        assert_eq!(describe("kubernetes.io/hostname", &["n1"]), None);
    }

    #[test]
    fn only_a_repair_on_a_node_names_a_spare_node() {
        let lost = |installed| {
            let (node, device) = ("n2".to_owned(), "gpu".to_owned());
            Unplaced::LostDevices(LostDevices { node, device, offered: 0, installed })
        };
        let keys = ["a", "b", "c", "d"].map(str::to_owned).to_vec();
        let tainted = Unplaced::Taints { keys, nodes: vec!["n2".to_owned()], is_permanent: true };
        for (unplaced, expected, has_node) in [
            (lost(0), "n2 offers no gpu any more", true),
            (lost(8), "n2 offers 0 of its 8 gpu", true),
            (tainted, "it does not tolerate the taint a, b and 2 more of n2", true),
            (Unplaced::MissingLabel(Some("a=b".to_owned())), "no node has the label a=b", false),
        ] {
            assert_eq!(why(&unplaced), expected);
            assert_eq!(remedy(&unplaced, "web").spare_node.is_some(), has_node, "{expected}");
        }
    }
}
