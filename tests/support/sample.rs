//! Selects a stable sample of recordings or kinds, so that plain `cargo test` stays quick.

/// Returns whether `ALL=1` asks for the long run, as CI does.
pub fn is_exhaustive() -> bool {
    std::env::var_os("ALL").is_some_and(|value| value == "1")
}

/// Returns whether `name` is in a sample of one in `ratio`. That depends only on the name, so a new
/// recording does not change which others are tested.
pub fn contains(name: &str, ratio: u32) -> bool {
    let mut checksum = flate2::Crc::new();
    checksum.update(name.as_bytes());
    checksum.sum().is_multiple_of(ratio)
}
