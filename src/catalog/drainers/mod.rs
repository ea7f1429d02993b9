//! Who drains nodes, besides `kubectl drain`, and by which rules: a table of data.
//!
//! ```text
//! a node ─► owners  ─► who drains it by default, such as the cloud that made it
//!        ─► at_work ─► who holds it now, since when
//! a name ─► named   ─► the entry behind `--by` ─► as_set ─► with the patience that the cluster's objects give it
//! ```
//!
//! A new drainer is an entry in `table.rs`; `docs/drainers.md` is written from them. Each names what
//! it was read from. None of the closed ones was tried: what their pages leave open stands in `open`.

mod entry;
mod marks;
mod patience;
mod table;

pub use entry::{Demand, Drainer, End, Limit, NewNode, OldNode, Order, Pods, Setting};
pub use marks::{Hold, Mark, at_work, owners};
pub use patience::{as_set, flag_values, set_in};
pub use table::DRAINERS;

/// The drainer with this name, or one of its other names.
pub fn named(name: &str) -> Option<&'static Drainer> {
    let is = |other: &str| other.eq_ignore_ascii_case(name);
    DRAINERS.iter().find(|drainer| is(drainer.name) || drainer.also.iter().copied().any(is))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_name_is_one_drainer() {
        let mut names = BTreeSet::new();
        for drainer in DRAINERS {
            for name in std::iter::once(&drainer.name).chain(drainer.also) {
                assert!(names.insert(*name), "{name} twice");
                assert_eq!(named(name).unwrap().name, drainer.name);
            }
            assert!(!drainer.sources.is_empty(), "{}: no source", drainer.name);
            let waits = drainer.patience.is_none();
            assert_eq!(waits, drainer.end == End::Never, "{}: what ends it?", drainer.name);
        }
        assert!(named("nobody").is_none());
    }
}
