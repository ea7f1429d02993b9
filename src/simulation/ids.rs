//! Places in the lists of a model. Each list has a type of its own for them, so that a workload
//! cannot be looked up by the place of its controller.

use std::marker::PhantomData;
use std::ops::{Deref, DerefMut, Index, IndexMut};

use crate::cluster::ids::ids;

ids! {
    /// The place of a workload in [`Model::workloads`](super::model::Model::workloads).
    WorkloadId
    /// The place of a webhook in [`Model::hooks`](super::model::Model::hooks).
    WebhookId
    /// The place of what answers in [`Model::backends`](super::model::Model::backends).
    BackendId
    /// The place of a disruption budget in [`Model::budgets`](super::model::Model::budgets).
    BudgetId
    /// The place of a controller in [`Model::controllers`](super::model::Model::controllers).
    ControllerId
    /// The place of a pod among those that a drain may evict.
    CandidateId
    /// The place of a pod in [`Model::waiting`](super::model::Model::waiting).
    WaitingId
    /// The place of a replacement in [`State::replacements`](super::state::State::replacements).
    ReplacementId
}

/// A list whose entries are found by their ids.
#[derive(Clone, Debug, PartialEq)]
pub struct List<I, T> {
    entries: Vec<T>,
    id: PhantomData<I>,
}

impl<I, T> Default for List<I, T> {
    fn default() -> Self {
        Self { entries: Vec::new(), id: PhantomData }
    }
}

impl<I: From<usize>, T> List<I, T> {
    /// Puts an entry at the end.
    pub fn add(&mut self, entry: T) -> I {
        self.entries.push(entry);
        I::from(self.entries.len() - 1)
    }

    /// Takes out an entry. Those after it have other ids then.
    pub fn remove(&mut self, id: I)
    where
        I: Into<usize>,
    {
        self.entries.remove(id.into());
    }

    /// An entry, if there is one.
    pub fn get(&self, id: I) -> Option<&T>
    where
        I: Into<usize>,
    {
        self.entries.get(id.into())
    }

    /// The ids of the entries. They do not borrow the list.
    pub fn ids(&self) -> impl DoubleEndedIterator<Item = I> + use<I, T> {
        (0..self.entries.len()).map(I::from)
    }

    /// The entries with their ids.
    pub fn with_ids(&self) -> impl Iterator<Item = (I, &T)> {
        self.entries.iter().enumerate().map(|(place, entry)| (I::from(place), entry))
    }

    /// The first entry of which it is so.
    pub fn find(&self, is: impl Fn(&T) -> bool) -> Option<I> {
        self.entries.iter().position(is).map(I::from)
    }

    /// The ids of the entries of which it is so.
    pub fn ids_where(&self, is: impl Fn(&T) -> bool) -> Vec<I> {
        self.with_ids().filter(|(_, entry)| is(entry)).map(|(id, _)| id).collect()
    }

    /// Something else for each entry, found by the same ids.
    pub fn map<U>(&self, each: impl Fn(&T) -> U) -> List<I, U> {
        List { entries: self.entries.iter().map(each).collect(), id: PhantomData }
    }
}

impl<I, T> FromIterator<T> for List<I, T> {
    fn from_iter<E: IntoIterator<Item = T>>(entries: E) -> Self {
        Self { entries: entries.into_iter().collect(), id: PhantomData }
    }
}

impl<'l, I, T> IntoIterator for &'l List<I, T> {
    type Item = &'l T;
    type IntoIter = std::slice::Iter<'l, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.entries.iter()
    }
}

impl<I, T> Deref for List<I, T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.entries
    }
}

impl<I, T> DerefMut for List<I, T> {
    fn deref_mut(&mut self) -> &mut [T] {
        &mut self.entries
    }
}

impl<I: Into<usize>, T> Index<I> for List<I, T> {
    type Output = T;

    fn index(&self, id: I) -> &T {
        &self.entries[id.into()]
    }
}

impl<I: Into<usize>, T> IndexMut<I> for List<I, T> {
    fn index_mut(&mut self, id: I) -> &mut T {
        &mut self.entries[id.into()]
    }
}
