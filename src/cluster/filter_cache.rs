//! Remembers which objects of a listing match a filter.

use std::any::TypeId;
use std::sync::{Arc, Mutex, PoisonError};

/// The indexes that match each filter, by the filter's type.
#[derive(Debug, Default)]
pub(super) struct FilterCache(Mutex<Vec<(TypeId, Arc<[usize]>)>>);

impl Clone for FilterCache {
    /// Returns an empty cache, because a listing is only copied in order to change it.
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl FilterCache {
    /// Returns the indexes of the items that match. Only the first call runs the filter.
    pub(super) fn get<T, F: Fn(&T) -> bool + 'static>(
        &self,
        items: &[T],
        filter: F,
    ) -> Arc<[usize]> {
        const { assert!(size_of::<F>() == 0, "the filter must not capture anything") };
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, indexes)) = known.iter().find(|(id, _)| *id == TypeId::of::<F>()) {
            return Arc::clone(indexes);
        }
        let indexes = Arc::from_iter((0..items.len()).filter(|index| filter(&items[*index])));
        known.push((TypeId::of::<F>(), Arc::clone(&indexes)));
        indexes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_filter_has_its_own_result_until_the_cache_is_copied() {
        let (cache, is_even) = (FilterCache::default(), |it: &u8| it.is_multiple_of(2));
        assert_eq!(*cache.get(&[1, 2, 4], is_even), [1, 2]);
        assert_eq!(*cache.get(&[1, 2, 4], |it| *it < 2), [0]);
        assert_eq!(*cache.get(&[2], is_even), [1, 2]);
        assert_eq!(*cache.clone().get(&[2], is_even), [0]);
    }
}
