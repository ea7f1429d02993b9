//! Resolves node names and selectors given on the command line.

use crate::cluster::hint::Hint;
use crate::cluster::objects::LabelSelector;
use crate::cluster::snapshot::{NotReadReason, Snapshot};
use crate::kubernetes::selectors;
use crate::text::suggest::closest_name;

use crate::commands::common::failure::Failure;

/// Returns the nodes that match the names or the selector, or all nodes if neither is given.
///
/// # Errors
/// Fails if a name or the selector matches no node, or if no nodes could be read.
pub(crate) fn resolve(
    names: &[String],
    selector: Option<&LabelSelector>,
    snapshot: &Snapshot,
) -> Result<Vec<String>, Failure> {
    let nodes = match snapshot.nodes.all() {
        Ok(nodes) => nodes,
        // The node list is unavailable, but pods name the nodes they run on.
        Err(_) if selector.is_none() && !snapshot.nodes.loaded().is_empty() => {
            snapshot.nodes.loaded()
        }
        Err(missing) => {
            let hint = match &missing.reason {
                NotReadReason::Forbidden => Some(Hint::from(
                    "permission to list nodes is needed: where a replacement fits is unknown \
                        without it",
                )),
                reason => reason.is_about_files().then(Hint::capture_cluster),
            };
            let message = format!("the nodes are not known: {missing}");
            return Err(Failure::unreadable(message, None).with_hint(hint));
        }
    };
    if let Some(selector) = selector {
        let chosen: Vec<String> = nodes
            .iter()
            .filter(|node| selectors::matches(selector, &node.metadata.labels))
            .map(|node| node.metadata.name.clone())
            .collect();
        if chosen.is_empty() {
            let hint = Hint::from("see the labels: ").kubectl("get nodes --show-labels");
            return Err(Failure::usage("the selector matches no node", None).with_hint(hint));
        }
        return Ok(chosen);
    }
    if names.is_empty() && nodes.is_empty() {
        return Err(Failure::unreadable("there are no nodes", None));
    }
    let mut chosen: Vec<String> = Vec::new();
    if names.is_empty() {
        chosen.extend(nodes.iter().map(|node| node.metadata.name.clone()));
    }
    for name in strip_kind_prefixes(names) {
        if snapshot.nodes.find("", &name).is_none() {
            if nodes.is_empty() {
                return Err(Failure::unreadable(
                    format!("there is no node {name}: there are no nodes at all"),
                    None,
                ));
            }
            let hint =
                match closest_name(&name, nodes.iter().map(|node| node.metadata.name.as_str())) {
                    Some(closest) => format!("did you mean {closest}?"),
                    None => format!(
                        "there are: {}",
                        crate::checks::join_names(
                            &nodes
                                .iter()
                                .map(|node| node.metadata.name.clone())
                                .collect::<Vec<_>>()
                        )
                    ),
                };
            let message = match snapshot.nodes.all() {
                Ok(_) => format!("there is no node {name}"),
                Err(missing) => format!("{missing}, and no pod that is on {name}"),
            };
            return Err(Failure::usage(message, Some(hint)));
        }
        if !chosen.contains(&name) {
            chosen.push(name);
        }
    }
    Ok(chosen)
}

/// Strips the `node/`, `nodes/` or `no/` prefix from each name.
pub(crate) fn strip_kind_prefixes(names: &[String]) -> Vec<String> {
    let strip_prefix = |name: &String| {
        let mut prefixes = ["node/", "nodes/", "no/"].iter();
        prefixes.find_map(|prefix| name.strip_prefix(prefix)).unwrap_or(name).to_owned()
    };
    names.iter().map(strip_prefix).collect()
}
