//! Lazily computed data that the threads of a simulation share.

use std::sync::{Mutex, MutexGuard, PoisonError};

use foldhash::HashMap;

/// A mutex around data that can be computed again, so that poisoning does not matter.
#[derive(Debug, Default)]
pub(crate) struct Cache<T>(Mutex<T>);

impl<T> Cache<T> {
    pub(crate) fn lock(&self) -> MutexGuard<'_, T> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn get_mut(&mut self) -> &mut T {
        self.0.get_mut().unwrap_or_else(PoisonError::into_inner)
    }
}

impl<V: Clone> Cache<HashMap<String, V>> {
    /// Returns a copy of the value for a key, and computes it on first use.
    pub(crate) fn get_or_insert(&self, key: &str, compute: impl FnOnce() -> V) -> V {
        let mut map = self.lock();
        let known = map.get(key).cloned();
        known.unwrap_or_else(|| map.entry(key.to_owned()).or_insert_with(compute).clone())
    }
}

impl<T: Clone> Clone for Cache<T> {
    fn clone(&self) -> Self {
        Self(Mutex::new(self.lock().clone()))
    }
}

/// Returns an object's address. It is a valid cache key for as long as the object is borrowed.
pub(crate) fn address_of<T>(object: &T) -> usize {
    std::ptr::from_ref(object).addr()
}
