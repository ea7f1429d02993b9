//! Catalog of the tools that drain nodes, and how each differs from `kubectl drain`.
//!
//! ```text
//! node ─► default_drainers ─► the tools that usually drain it, such as its cloud provider
//!      ─► current_hold     ─► the tool that is draining it now, and since when
//! name ─► find_by_name     ─► the entry for `--by` ─► with_configured_timeout
//!      ─► drain_flags      ─► how it selects and removes pods
//! ```
//!
//! To add a drainer, add an entry to `table.rs`, from which `docs/drainers.md` is generated. Each
//! entry cites its sources. The closed-source drainers were not tested; the `fixed_assumptions`
//! field lists what an entry assumes but does not read.
//!
//! # Add a drainer
//!
//! An entry in `table.rs`, with what it was read from.
//! `BLESS=1 cargo test --test integration reference::` writes `docs/drainers.md`.

mod entry;
mod flags;
mod marks;
mod table;
mod timeouts;

pub use entry::{
    Drainer, DrainerSetting, EvictionOrder, Exclusion, NewNodeTiming, OldNodeFate, PdbPrecondition,
    PodSelection, TimeoutAction, TimeoutSource,
};
pub use flags::{drain_flags, flag_values};
pub use marks::{NodeHold, NodeMark, current_hold, default_drainers};
pub use table::DRAINERS;
pub use timeouts::{required_lists, with_configured_timeout};

/// Looks up a drainer by name or alias, ignoring case.
pub fn find_by_name(name: &str) -> Option<&'static Drainer> {
    let matches_name = |other: &str| other.eq_ignore_ascii_case(name);
    DRAINERS.iter().find(|drainer| {
        matches_name(drainer.name) || drainer.aliases.iter().copied().any(matches_name)
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::kubernetes::selectors;

    #[test]
    fn names_and_aliases_are_unique() {
        let mut names = BTreeSet::new();
        for drainer in DRAINERS {
            for name in std::iter::once(&drainer.name).chain(drainer.aliases) {
                assert!(names.insert(*name), "{name} twice");
                assert_eq!(find_by_name(name).unwrap().name, drainer.name);
            }
            assert!(!drainer.sources.is_empty(), "{}: no source", drainer.name);
            assert!(selectors::parse(drainer.pod_selector).is_ok(), "{}", drainer.name);
            let waits = drainer.timeout_minutes.is_none();
            assert_eq!(
                waits,
                drainer.on_timeout == TimeoutAction::Never,
                "{}: what ends it?",
                drainer.name
            );
        }
        assert!(find_by_name("nobody").is_none());
    }
}
