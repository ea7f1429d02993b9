//! Checks the laws on more seeded clusters than `cargo test` does.

use crate::{laws, seeded};

/// The number of further seeds, unless `LAWS` gives another.
const DEFAULT_SEEDS: u64 = 11;

#[test]
fn laws_hold_for_seeded_clusters() {
    let count = std::env::var("LAWS").map_or(DEFAULT_SEEDS, |it| it.parse().expect("a number"));
    let first = seeded::QUICK_SEEDS.end;
    let failures = (first..first + count).filter_map(|seed| {
        let failure = laws::check_seed(seed).err()?;
        Some(format!("seed {seed}: {}", failure.message().unwrap_or_default()))
    });
    let failures = Vec::from_iter(failures);
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
