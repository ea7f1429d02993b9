//! Remembers the files of the objects that a note may name.

use foldhash::{HashMap, HashSet};

use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::objects::{Meta, Pod};

/// The file of each workload and PDB, and of the pods on each node.
#[derive(Clone, Debug, Default)]
pub struct Origins {
    objects: HashMap<(Kind, String, String), String>,
    pods_by_node: HashMap<String, String>,
}

impl Origins {
    /// Records the objects of a kind from index `first` on.
    pub(super) fn record(&mut self, listings: &Listings, kind: Kind, first: usize, file: &str) {
        match kind {
            Kind::Pod => {
                let ids = listings.pods.loaded().ids().skip(first);
                let nodes: HashSet<&str> =
                    ids.map(|id| listings.pods.at(id)).filter_map(Pod::node).collect();
                self.pods_by_node
                    .extend(nodes.into_iter().map(|node| (node.to_owned(), file.to_owned())));
            }
            Kind::Deployment | Kind::StatefulSet | Kind::PodDisruptionBudget => {
                self.objects.extend(
                    listings.metas_from(kind, first).map(|meta| (key(kind, meta), file.to_owned())),
                );
            }
            _ => {}
        }
    }

    pub(crate) fn file_of(&self, kind: Kind, meta: &Meta) -> Option<&str> {
        self.objects.get(&key(kind, meta)).map(String::as_str)
    }

    pub(crate) fn file_of_pods_on(&self, node: &str) -> Option<&str> {
        self.pods_by_node.get(node).map(String::as_str)
    }
}

fn key(kind: Kind, meta: &Meta) -> (Kind, String, String) {
    let namespace = if meta.namespace.is_empty() { "default" } else { meta.namespace.as_str() };
    (kind, namespace.to_owned(), meta.name.clone())
}
