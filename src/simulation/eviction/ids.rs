//! Typed indexes into the lists of a model. Each list has its own index type, so that a
//! controller's index cannot be used to look up a workload.

use std::marker::PhantomData;
use std::ops::{Deref, DerefMut, Index, IndexMut};

use crate::cluster::ids::ids;

ids! {
    /// An index into [`Model::workloads`](super::model::Model::workloads).
    WorkloadId
    /// An index into [`Model::webhooks`](super::model::Model::webhooks).
    WebhookId
    /// An index into [`Model::backends`](super::model::Model::backends).
    BackendId
    /// An index into [`Model::budgets`](super::model::Model::budgets).
    BudgetId
    /// An index into [`Model::controllers`](super::model::Model::controllers).
    ControllerId
    /// An index into the candidates: the pods that a drain may evict or cause to be preempted.
    CandidateId
    /// An index into [`Model::waiting`](super::model::Model::waiting).
    WaitingId
    /// An index into `RunState::replacements`.
    ReplacementId
}

/// A vector indexed by the id type `I`.
#[derive(Clone, Debug, PartialEq)]
pub struct IdVec<I, T> {
    entries: Vec<T>,
    id: PhantomData<I>,
}

impl<I, T> Default for IdVec<I, T> {
    fn default() -> Self {
        Self { entries: Vec::new(), id: PhantomData }
    }
}

impl<I: From<usize>, T> IdVec<I, T> {
    /// Returns a list of `len` copies of an entry.
    pub(crate) fn filled(entry: T, len: usize) -> Self
    where
        T: Clone,
    {
        Self { entries: vec![entry; len], id: PhantomData }
    }

    /// Appends an entry and returns its id.
    pub fn add(&mut self, entry: T) -> I {
        self.entries.push(entry);
        I::from(self.entries.len() - 1)
    }

    /// Returns the entry, or `None` if the id is out of range.
    pub fn get(&self, id: I) -> Option<&T>
    where
        I: Into<usize>,
    {
        self.entries.get(id.into())
    }

    /// Iterates over all ids without borrowing the list.
    pub(crate) fn ids(&self) -> impl DoubleEndedIterator<Item = I> + use<I, T> {
        (0..self.entries.len()).map(I::from)
    }

    /// Iterates over the entries with their ids.
    pub(crate) fn with_ids(&self) -> impl Iterator<Item = (I, &T)> {
        self.entries.iter().enumerate().map(|(index, entry)| (I::from(index), entry))
    }

    /// Returns the id of the first matching entry.
    pub fn find(&self, predicate: impl Fn(&T) -> bool) -> Option<I> {
        self.entries.iter().position(predicate).map(I::from)
    }

    /// Returns the ids of all matching entries.
    pub(crate) fn ids_where(&self, predicate: impl Fn(&T) -> bool) -> Vec<I> {
        self.with_ids().filter(|(_, entry)| predicate(entry)).map(|(id, _)| id).collect()
    }

    /// Maps each entry into a new list with the same ids.
    pub fn map<U>(&self, transform: impl Fn(&T) -> U) -> IdVec<I, U> {
        IdVec { entries: self.entries.iter().map(transform).collect(), id: PhantomData }
    }
}

impl<I, T> FromIterator<T> for IdVec<I, T> {
    fn from_iter<E: IntoIterator<Item = T>>(entries: E) -> Self {
        Self { entries: entries.into_iter().collect(), id: PhantomData }
    }
}

impl<'l, I, T> IntoIterator for &'l IdVec<I, T> {
    type Item = &'l T;
    type IntoIter = std::slice::Iter<'l, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.entries.iter()
    }
}

impl<I, T> Deref for IdVec<I, T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.entries
    }
}

impl<I, T> DerefMut for IdVec<I, T> {
    fn deref_mut(&mut self) -> &mut [T] {
        &mut self.entries
    }
}

impl<I: Into<usize>, T> Index<I> for IdVec<I, T> {
    type Output = T;

    fn index(&self, id: I) -> &T {
        &self.entries[id.into()]
    }
}

impl<I: Into<usize>, T> IndexMut<I> for IdVec<I, T> {
    fn index_mut(&mut self, id: I) -> &mut T {
        &mut self.entries[id.into()]
    }
}
