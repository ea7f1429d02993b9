//! The cluster as it would be with changes that the user names: `--with`.
//!
//! Each change is made as the API server would make it, on the fields that are read; then the
//! controllers and the scheduler do their part, and the next change meets the result.

mod controllers;
mod edit;
mod kubectl;
mod manifest;
mod rollout;
mod scale_down;

use std::path::Path;

pub use controllers::react;
pub use edit::Edit;
pub use kubectl::{edits, may_help};

use crate::cluster::snapshot::{Assumed, Snapshot};

/// The cluster with these changes: each is a file of manifests, or lines with a `kubectl` command
/// each. What is left to chance is chosen anew for each `draw`.
///
/// # Errors
/// What cannot be simulated, and why.
pub fn changed(mut snapshot: Snapshot, with: &[String], draw: usize) -> Result<Snapshot, String> {
    for given in with {
        let path = Path::new(given);
        if path.is_file() {
            let edits = manifest::edits(&snapshot, path)
                .map_err(|why| format!("cannot assume {given}: {why}"))?;
            snapshot = controllers::react(snapshot, edits, draw)
                .map_err(|why| format!("cannot assume {given}: {why}"))?;
        } else {
            for line in kubectl::lines(given) {
                let edits = kubectl::edits(&snapshot, &line);
                let edits = edits.map_err(|why| format!("cannot assume `{line}`: {why}"))?;
                snapshot = controllers::react(snapshot, edits, draw)
                    .map_err(|why| format!("cannot assume `{line}`: {why}"))?;
            }
        }
        let why = "given by --with".to_owned();
        snapshot.assumed.push(Assumed { what: given.clone(), why, given: true });
    }
    Ok(snapshot)
}

#[cfg(test)]
mod tests;
