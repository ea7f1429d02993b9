//! Typed list indexes, so that a node index cannot be used as a pod index.

use std::ops::{Index, IndexMut};

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(usize);

        impl From<usize> for $name {
            #[inline]
            fn from(index: usize) -> Self {
                Self(index)
            }
        }

        impl From<$name> for usize {
            #[inline]
            fn from(id: $name) -> Self {
                id.0
            }
        }
    )*};
}
pub(crate) use ids;

ids! {
    /// Index into a snapshot's nodes, which are sorted by name.
    NodeId
    /// Index into a snapshot's pods, which are sorted by namespace and name.
    PodId
}

impl NodeId {
    /// Returns the ids `0..count`.
    pub fn all(count: usize) -> impl Iterator<Item = Self> + Clone {
        (0..count).map(Self)
    }
}

/// Indexes a slice that has one entry per node.
impl<T> Index<NodeId> for [T] {
    type Output = T;

    #[inline]
    fn index(&self, node: NodeId) -> &T {
        &self[node.0]
    }
}

impl<T> Index<NodeId> for Vec<T> {
    type Output = T;

    #[inline]
    fn index(&self, node: NodeId) -> &T {
        &self[node.0]
    }
}

impl<T> IndexMut<NodeId> for Vec<T> {
    #[inline]
    fn index_mut(&mut self, node: NodeId) -> &mut T {
        &mut self[node.0]
    }
}
