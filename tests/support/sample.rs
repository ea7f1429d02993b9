//! Selects a stable sample of recordings or kinds, so that plain `cargo test` stays quick.

/// Returns whether `ALL=1` asks for the long run, as the nightly workflow does.
pub fn is_exhaustive() -> bool {
    std::env::var_os("ALL").is_some_and(|value| value == "1")
}

/// Returns whether the sweeps run whole, as in the slow suite. Updating expected output needs that, too.
#[allow(dead_code, reason = "the control-plane tests have no sweeps")]
pub fn runs_whole_sweeps() -> bool {
    let is_set = |name| std::env::var_os(name).is_some();
    is_exhaustive() || ["SWEEPS", "BLESS", "INSTA_UPDATE"].into_iter().any(is_set)
}

/// Returns whether this run has a part of a sweep, of which plain `cargo test` takes one in `ratio`.
#[allow(dead_code, reason = "the control-plane tests have no sweeps")]
pub fn is_swept(name: &str, ratio: u32) -> bool {
    // The prefix makes it independent of the other samples.
    runs_whole_sweeps() || contains(&format!("sweep of {name}"), ratio)
}

/// Returns whether `name` is in a sample of one in `ratio`. That depends only on the name, so a new
/// recording does not change which others are tested.
pub fn contains(name: &str, ratio: u32) -> bool {
    let mut checksum = flate2::Crc::new();
    checksum.update(name.as_bytes());
    checksum.sum().is_multiple_of(ratio)
}

/// Returns the first `count` items, or all of them with `ALL=1`.
#[allow(dead_code, reason = "only the control-plane tests use it")]
pub fn first<I: IntoIterator>(items: I, count: usize) -> impl Iterator<Item = I::Item> {
    items.into_iter().take(if is_exhaustive() { usize::MAX } else { count })
}
