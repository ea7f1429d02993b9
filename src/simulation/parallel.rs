//! Spreads independent work across the CPUs.

use std::cell::Cell;
use std::panic::resume_unwind;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

static PROCESSORS: LazyLock<usize> =
    LazyLock::new(|| thread::available_parallelism().map_or(1, usize::from));

thread_local! {
    /// This thread's share of the processors, so that nested work does not oversubscribe them.
    static THREAD_LIMIT: Cell<Option<usize>> = const { Cell::new(None) };
}

/// Runs `work` with at most `threads` threads, including the current one.
pub(crate) fn with_threads<R>(threads: usize, work: impl FnOnce() -> R) -> R {
    let previous = THREAD_LIMIT.replace(Some(threads.max(1)));
    let result = work();
    THREAD_LIMIT.set(previous);
    result
}

/// Maps each item, and returns the results in the order of the items.
///
/// The current thread works with the context `own`, and each other thread with one from
/// `new_context`. A result must not depend on which context computed it.
pub(crate) fn map<C, I: Sync, R: Send>(
    items: &[I],
    own: &C,
    new_context: impl Fn() -> C + Sync,
    compute: impl Fn(&C, &I) -> R + Sync,
) -> Vec<R> {
    let limit = THREAD_LIMIT.get().unwrap_or(*PROCESSORS);
    let threads = limit.min(items.len());
    if threads < 2 {
        return items.iter().map(|item| compute(own, item)).collect();
    }
    let next = AtomicUsize::new(0);
    let work = |context: &C| {
        let indexes = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let results = indexes.map_while(|at| Some((at, compute(context, items.get(at)?))));
        with_threads(limit / threads, || Vec::from_iter(results))
    };
    let mut results = thread::scope(|scope| {
        // If the system refuses a thread, the others do its work.
        let spawn = |_| thread::Builder::new().spawn_scoped(scope, || work(&new_context())).ok();
        let workers = Vec::from_iter((1..threads).map_while(spawn));
        let mut results = work(own);
        for worker in workers {
            results.extend(worker.join().unwrap_or_else(|panic| resume_unwind(panic)));
        }
        results
    });
    results.sort_unstable_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;

    use super::*;

    #[test]
    fn results_keep_the_order_of_the_items() {
        let items = Vec::from_iter(0..100);
        for threads in [1, 2, 7, 200] {
            let doubled = with_threads(threads, || map(&items, &2, || 2, |by, item| by * item));
            assert_eq!(doubled, Vec::from_iter((0..200).step_by(2)));
        }
    }

    #[test]
    fn nested_work_shares_the_threads() {
        // The barrier opens only if three threads work at the same time.
        let barrier = Barrier::new(3);
        let limit = |(): &(), (): &()| {
            barrier.wait();
            THREAD_LIMIT.get()
        };
        assert_eq!(with_threads(7, || map(&[(); 3], &(), || (), limit)), [Some(2); 3]);
        assert_eq!(THREAD_LIMIT.get(), None);
    }
}
