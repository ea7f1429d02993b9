//! Applies the lint fixes that are unambiguous, and preserves the rest of each file: key order,
//! comments, line endings and encoding.
//!
//! A setting that is ignored under a misspelled key may be harmful under the correct one, such as a
//! PDB that never allows an eviction. Those fixes are withheld and left to the user.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::finding::Severity;

use super::chart::ReleaseInfo;
use super::lint::{Fault, NodeInfo, TextEdit, lint_all};
use super::releases::read_releases;
use super::source::{ReadError, SourceFile};
use super::unrendered;

/// Maximum number of fix passes. One fix can reveal another fixable mistake.
const MAX_PASSES: usize = 16;

/// The result of applying fixes.
#[derive(Clone, Debug)]
pub struct FixResult {
    /// The fixed files.
    pub sources: Vec<SourceFile>,
    /// A message for each withheld fix, explaining the harm that it would do.
    pub withheld: Vec<String>,
}

/// Applies all safe fixes, and repeats until none is left.
///
/// # Errors
/// Fails if Helm would reject a file, or if a fix would modify a template or an encrypted file.
pub fn fix_all(
    mut sources: Vec<SourceFile>,
    known: &ReleaseInfo,
    nodes: NodeInfo<'_>,
) -> Result<FixResult, ReadError> {
    let mut withheld = Vec::new();
    for _ in 0..MAX_PASSES {
        let faults = lint_all(&read_releases(sources.clone(), known)?, nodes);
        let fixes = safe_fixes(&sources, known, nodes, &faults);
        let left = faults.iter().filter(|fault| !fault.edits.is_empty() && !fixes.contains(fault));
        withheld =
            left.map(|fault| explain_withheld(&sources, known, nodes, &faults, fault)).collect();
        if fixes.is_empty() {
            break;
        }
        check_writable(&sources, &fixes)?;
        sources = apply_fixes(&sources, &fixes);
    }
    Ok(FixResult { sources, withheld })
}

/// Checks that `fixes` edit only plain YAML.
///
/// # Errors
/// Fails if a fix would modify a template or an encrypted file.
pub(crate) fn check_writable(sources: &[SourceFile], fixes: &[&Fault]) -> Result<(), ReadError> {
    for (file, source) in sources.iter().enumerate() {
        let mut edits = fixes.iter().flat_map(|fault| &fault.edits);
        let changed = edits.any(|edit| edit.span.file == file);
        if let Some(raw) = unrendered::detect_unrendered(source).filter(|_| changed) {
            return Err(raw.fix_refusal(source));
        }
    }
    Ok(())
}

/// Returns the faults whose fixes introduce no new harmful fault. Tries all fixes together first,
/// and otherwise adds them greedily.
pub(crate) fn safe_fixes<'f>(
    sources: &[SourceFile],
    known: &ReleaseInfo,
    nodes: NodeInfo<'_>,
    faults: &'f [Fault],
) -> Vec<&'f Fault> {
    let fixable: Vec<&Fault> = faults.iter().filter(|fault| !fault.edits.is_empty()).collect();
    let baseline = breaking_faults(faults);
    let harms = |fixes: &[&Fault]| {
        let after = read_releases(apply_fixes(sources, fixes), known);
        after.map_or(true, |after| !breaking_faults(&lint_all(&after, nodes)).is_subset(&baseline))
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

/// Explains why a fix is withheld, with its file and line.
fn explain_withheld(
    sources: &[SourceFile],
    known: &ReleaseInfo,
    nodes: NodeInfo<'_>,
    faults: &[Fault],
    fault: &Fault,
) -> String {
    let source = &sources[fault.span.file];
    let line = source.excerpt(fault.span.start, fault.span.end).line;
    let baseline = breaking_faults(faults);
    let after = read_releases(apply_fixes(sources, &[fault]), known)
        .map(|after| lint_all(&after, nodes))
        .unwrap_or_default();
    let new =
        after.iter().find(|new| !breaking_faults(std::slice::from_ref(new)).is_subset(&baseline));
    let why = new.map_or("another mistake would come up", |new| &new.message);
    format!("{}:{line} stays as it is: if it were fixed automatically, {why}", source.name)
}

/// Returns the code and path of each fault that would break something on upgrade.
fn breaking_faults(faults: &[Fault]) -> BTreeSet<(&'static str, String)> {
    let broken = faults.iter().filter(|fault| breaks_upgrade(fault));
    broken.map(|fault| (fault.code.as_str(), fault.path.clone())).collect()
}

/// Returns whether upgrading with this fault would break something.
fn breaks_upgrade(fault: &Fault) -> bool {
    fault.severity == Severity::Unsafe
        || matches!(
            fault.code,
            Code::ValuesRemovesComponent
                | Code::ValuesSpreadRequired
                | Code::ValuesTooManyReplicas
                | Code::SurgePortCollision
                | Code::LeaderElectionDisabled
        )
}

/// Returns the files with `fixes` applied.
fn apply_fixes(sources: &[SourceFile], fixes: &[&Fault]) -> Vec<SourceFile> {
    let mut edits: Vec<&TextEdit> = fixes.iter().flat_map(|fault| &fault.edits).collect();
    // Apply edits back to front, so that earlier offsets stay valid. Insertions at one offset keep
    // their order.
    edits.reverse();
    edits.sort_by_key(|edit| std::cmp::Reverse(edit.span));
    let file = |(file, source): (usize, &SourceFile)| {
        let own = edits.iter().copied().filter(|edit| edit.span.file == file);
        source.with_text(apply_edits(&source.text, own))
    };
    sources.iter().enumerate().map(file).collect()
}

/// Applies edits that are sorted by descending position. Of two overlapping edits, only the one
/// later in the text is applied.
fn apply_edits<'a>(text: &str, edits: impl Iterator<Item = &'a TextEdit>) -> String {
    let mut changed = text.to_owned();
    let mut untouched = text.len();
    for edit in edits.filter(|edit| text.get(edit.span.start..edit.span.end).is_some()) {
        if edit.span.end <= untouched {
            changed.replace_range(edit.span.start..edit.span.end, &edit.text);
            untouched = edit.span.start;
        }
    }
    changed
}

#[cfg(test)]
mod tests {
    use super::*;

    const MISSPELT: &str = "worker: {podDisruptionBudget: {enable: true}, replicas: 3}\n";
    const TEMPLATE: &str = "global: {imageRegistry: \"${REGISTRY}\"}\n";

    fn is_writable(texts: &[&str]) -> bool {
        let sources = Vec::from_iter(texts.iter().map(|text| SourceFile::from_text("f", *text)));
        let (known, nodes) = (ReleaseInfo::default(), NodeInfo::Unknown);
        let faults = lint_all(&read_releases(sources.clone(), &known).unwrap(), nodes);
        let fixes = safe_fixes(&sources, &known, nodes, &faults);
        assert!(!fixes.is_empty());
        check_writable(&sources, &fixes).is_ok()
    }

    #[test]
    fn a_template_blocks_only_the_fixes_that_edit_it() {
        assert!(is_writable(&[MISSPELT, TEMPLATE]));
        assert!(!is_writable(&[&format!("{MISSPELT}{TEMPLATE}")]));
    }
}
