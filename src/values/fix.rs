//! Mends what has one right fix, and leaves the rest of a file as it is: order, comments, line
//! ends, encoding.
//!
//! What does nothing under a wrong name may do harm under the right one: a budget that never allows
//! an eviction, say. Such a fix is left to whoever knows what was meant.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::finding::Severity;

use super::chart::Release;
use super::lint::{Edit, Fault, Nodes, lint_all};
use super::readable;
use super::releases::releases;
use super::source::{Source, Unreadable};

/// A fix may bring up another mistake that can be mended.
const PASSES: usize = 10;

/// Files as they should be.
#[derive(Clone, Debug)]
pub struct Mended {
    /// The files.
    pub sources: Vec<Source>,
    /// Fixes that were left out, with the harm that each would do.
    pub withheld: Vec<String>,
}

/// The files as they should be.
///
/// # Errors
/// What helm would refuse; a file that others fill in or encrypt, where it would be changed.
pub fn mended(
    mut sources: Vec<Source>,
    known: &Release,
    nodes: Nodes<'_>,
) -> Result<Mended, Unreadable> {
    let mut withheld = Vec::new();
    for _ in 0..PASSES {
        let faults = lint_all(&releases(sources.clone(), known)?, nodes);
        let fixes = harmless(&sources, known, nodes, &faults);
        let left = faults.iter().filter(|fault| !fault.edits.is_empty() && !fixes.contains(fault));
        withheld = left.map(|fault| why_not(&sources, known, nodes, &faults, fault)).collect();
        if fixes.is_empty() {
            break;
        }
        for (file, source) in sources.iter().enumerate() {
            let mut edits = fixes.iter().flat_map(|fault| &fault.edits);
            let changed = edits.any(|edit| edit.at.file == file);
            if let Some(raw) = readable::raw(source).filter(|_| changed) {
                return Err(raw.unwritten(source));
            }
        }
        sources = edited(&sources, &fixes);
    }
    Ok(Mended { sources, withheld })
}

/// The faults whose fixes do no harm.
pub fn harmless<'f>(
    sources: &[Source],
    known: &Release,
    nodes: Nodes<'_>,
    faults: &'f [Fault],
) -> Vec<&'f Fault> {
    let fixable: Vec<&Fault> = faults.iter().filter(|fault| !fault.edits.is_empty()).collect();
    let before = harm(faults);
    let harms = |fixes: &[&Fault]| {
        let after = releases(edited(sources, fixes), known);
        after.map_or(true, |after| !harm(&lint_all(&after, nodes)).is_subset(&before))
    };
    if fixable.is_empty() || !harms(&fixable) {
        return fixable;
    }
    let mut kept = Vec::new();
    for fault in fixable {
        kept.push(fault);
        if harms(&kept) {
            kept.pop();
        }
    }
    kept
}

/// What a fix would bring up, at its line.
fn why_not(
    sources: &[Source],
    known: &Release,
    nodes: Nodes<'_>,
    faults: &[Fault],
    fault: &Fault,
) -> String {
    let source = &sources[fault.at.file];
    let line = source.excerpt(fault.at.start, fault.at.end).line;
    let before = harm(faults);
    let after = releases(edited(sources, &[fault]), known)
        .map(|after| lint_all(&after, nodes))
        .unwrap_or_default();
    let new = after.iter().find(|new| !harm(std::slice::from_ref(new)).is_subset(&before));
    let why = new.map_or("another mistake would come up", |new| &new.message);
    format!("{}:{line} stays as it is: if it were fixed automatically, {why}", source.name)
}

/// What an upgrade with these faults breaks.
fn harm(faults: &[Fault]) -> BTreeSet<(&'static str, String)> {
    let breaks = |fault: &&Fault| {
        fault.severity == Severity::Unsafe
            || matches!(
                fault.code,
                Code::ValuesRemovesComponent
                    | Code::ValuesSpreadRequired
                    | Code::ValuesTooManyReplicas
                    | Code::SurgePortCollision
                    | Code::LeaderElectionDisabled
            )
    };
    let broken = faults.iter().filter(breaks);
    broken.map(|fault| (fault.code.as_str(), fault.path.clone())).collect()
}

/// The files with these fixes made.
fn edited(sources: &[Source], fixes: &[&Fault]) -> Vec<Source> {
    let mut edits: Vec<&Edit> = fixes.iter().flat_map(|fault| &fault.edits).collect();
    // From the end, so that the places before stay where they are.
    edits.sort_by_key(|edit| std::cmp::Reverse(edit.at));
    let file = |(file, source): (usize, &Source)| {
        let own = edits.iter().copied().filter(|edit| edit.at.file == file);
        source.with(changed(&source.text, own))
    };
    sources.iter().enumerate().map(file).collect()
}

/// A text with edits made, the last place first; of two that overlap the later one.
fn changed<'a>(text: &str, edits: impl Iterator<Item = &'a Edit>) -> String {
    let mut changed = text.to_owned();
    let mut untouched = text.len();
    for edit in edits.filter(|edit| text.get(edit.at.start..edit.at.end).is_some()) {
        if edit.at.end <= untouched {
            changed.replace_range(edit.at.start..edit.at.end, &edit.text);
            untouched = edit.at.start;
        }
    }
    changed
}
