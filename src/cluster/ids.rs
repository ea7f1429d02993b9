//! Ids: places in a list, with a type for each list, so that a node cannot be taken for a pod.

use std::ops::{Index, IndexMut};

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(usize);

        impl From<usize> for $name {
            fn from(place: usize) -> Self {
                Self(place)
            }
        }

        impl From<$name> for usize {
            fn from(id: $name) -> Self {
                id.0
            }
        }
    )*};
}
pub(crate) use ids;

ids! {
    /// The place of a node among those of a snapshot, which are sorted by name.
    NodeId
    /// The place of a pod among those of a snapshot, which are sorted by namespace and name.
    PodId
}

impl NodeId {
    /// The ids of so many nodes.
    pub fn all(count: usize) -> impl Iterator<Item = Self> + Clone {
        (0..count).map(Self)
    }
}

/// Of a list with an entry for each node.
impl<T> Index<NodeId> for [T] {
    type Output = T;

    fn index(&self, node: NodeId) -> &T {
        &self[node.0]
    }
}

impl<T> Index<NodeId> for Vec<T> {
    type Output = T;

    fn index(&self, node: NodeId) -> &T {
        &self[node.0]
    }
}

impl<T> IndexMut<NodeId> for Vec<T> {
    fn index_mut(&mut self, node: NodeId) -> &mut T {
        &mut self[node.0]
    }
}
