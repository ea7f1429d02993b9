//! Remembers values that are derived from all objects of a listing.

use std::any::{Any, TypeId};
use std::sync::{Arc, Mutex, PoisonError};

/// The result of each function, by the function's type.
#[derive(Debug, Default)]
pub(super) struct DerivedCache(Mutex<Vec<(TypeId, Arc<dyn Any + Send + Sync>)>>);

impl Clone for DerivedCache {
    /// Returns an empty cache, because a listing is only copied in order to change it.
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl DerivedCache {
    /// Returns the indexes of the items that match. Only the first call runs the filter.
    pub(super) fn get<T, F: Fn(&T) -> bool + 'static>(
        &self,
        items: &[T],
        filter: F,
    ) -> Arc<Vec<usize>> {
        self.get_or_compute::<F, _>(|| (0..items.len()).filter(|at| filter(&items[*at])).collect())
    }

    /// Returns the value that belongs to the function type `F`, and computes it on first use.
    pub(super) fn get_or_compute<F: 'static, V: Any + Send + Sync>(
        &self,
        compute: impl FnOnce() -> V,
    ) -> Arc<V> {
        const { assert!(size_of::<F>() == 0, "the function must not capture anything") };
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let found = known.iter().find(|(id, _)| *id == TypeId::of::<F>());
        found.and_then(|(_, value)| Arc::clone(value).downcast().ok()).unwrap_or_else(|| {
            let value = Arc::new(compute());
            known.push((TypeId::of::<F>(), value.clone()));
            value
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_filter_has_its_own_result_until_the_cache_is_copied() {
        let (cache, is_even) = (DerivedCache::default(), |it: &u8| it.is_multiple_of(2));
        assert_eq!(*cache.get(&[1, 2, 4], is_even), [1, 2]);
        assert_eq!(*cache.get(&[1, 2, 4], |it| *it < 2), [0]);
        assert_eq!(*cache.get(&[2], is_even), [1, 2]);
        assert_eq!(*cache.clone().get(&[2], is_even), [0]);
    }
}
