//! Finds the row of a field in the table.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::table::{Class, EVERY_KIND, POD_TEMPLATE, TABLE};

/// The step of a path that leads into the entries of a list.
pub const ENTRY: &str = "[]";

/// A row of the table, with one of its alternatives.
#[derive(Debug)]
pub(super) struct Row {
    pub path: Vec<String>,
    pub class: Class,
}

/// The rows of each kind, with those of every kind first.
static ROWS: LazyLock<BTreeMap<&str, Vec<Row>>> = LazyLock::new(|| {
    let mut all = BTreeMap::new();
    for kind in TABLE.iter().flat_map(|rows| rows.kinds).filter(|kind| **kind != EVERY_KIND) {
        let groups = TABLE.iter().filter(|rows| {
            rows.kinds.contains(kind) || rows.kinds == [EVERY_KIND] && *kind != POD_TEMPLATE
        });
        let rows = groups.flat_map(|rows| rows.rows).flat_map(|(pattern, class)| {
            expand(pattern).into_iter().map(|path| Row { path: split(&path), class: *class })
        });
        all.insert(*kind, rows.collect());
    }
    all
});

fn expand(pattern: &str) -> Vec<String> {
    let Some((start, (choices, end))) =
        pattern.split_once('{').and_then(|(start, rest)| Some((start, rest.split_once('}')?)))
    else {
        return vec![pattern.to_owned()];
    };
    choices.split(',').flat_map(|choice| expand(&format!("{start}{choice}{end}"))).collect()
}

/// Splits a path into steps. The key of a label or an annotation is one step, even with dots.
fn split(path: &str) -> Vec<String> {
    let has_key = path.starts_with("metadata.labels.") || path.starts_with("metadata.annotations.");
    let steps = if has_key { 3 } else { usize::MAX };
    path.replace(ENTRY, ".[]").splitn(steps, '.').map(str::to_owned).collect()
}

pub(super) fn rows_of(kind: &str) -> &'static [Row] {
    ROWS.get(kind).map_or(&[], Vec::as_slice)
}

/// Returns the kinds that have rows.
pub fn kinds_with_rows() -> impl Iterator<Item = &'static str> {
    ROWS.keys().copied().filter(|kind| *kind != POD_TEMPLATE)
}

impl Row {
    /// Returns whether the steps that the row and a path both have are the same.
    fn agrees_with(&self, path: &[&str]) -> bool {
        self.path.iter().zip(path).all(|(own, step)| {
            let step = if *step == "initContainers" { "containers" } else { step };
            own.strip_suffix('*').map_or(own == step, |prefix| step.starts_with(prefix))
        })
    }

    fn covers(&self, path: &[&str]) -> bool {
        let is_entry = self.path.last().is_some_and(|step| step == ENTRY);
        let reaches =
            if is_entry { self.path.len() == path.len() } else { self.path.len() <= path.len() };
        reaches && self.agrees_with(path)
    }
}

/// Returns the class of the longest row that covers a path. Among equals, the later row wins.
pub(super) fn class_of(kind: &str, path: &[&str]) -> Option<Class> {
    let covering = rows_of(kind).iter().filter(|row| row.covers(path));
    covering.max_by_key(|row| row.path.len()).map(|row| row.class)
}

/// Returns whether some field below a path has a row of its own.
pub(super) fn has_rows_below(kind: &str, path: &[&str]) -> bool {
    rows_of(kind).iter().any(|row| row.path.len() > path.len() && row.agrees_with(path))
}

/// How far the table covers a field of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldCoverage {
    /// A row covers the field and all below it.
    Whole,
    /// The fields below it need rows.
    ByChildren,
    Missing,
}

/// Looks up a field, for a comparison of the table with a schema.
pub fn field_coverage(kind: &str, path: &[&str]) -> FieldCoverage {
    let is_entry = path.last() == Some(&ENTRY);
    match class_of(kind, path) {
        Some(Class::Template) => field_coverage(POD_TEMPLATE, &path[2..]),
        Some(_) if !is_entry => FieldCoverage::Whole,
        _ if has_rows_below(kind, path) => FieldCoverage::ByChildren,
        _ => FieldCoverage::Missing,
    }
}

/// Returns the kind and the path of each field whose row says that it is simulated.
#[cfg(test)]
pub(crate) fn simulated_fields() -> Vec<(&'static str, String)> {
    let rows = ROWS.iter().flat_map(|(kind, rows)| rows.iter().map(move |row| (*kind, row)));
    let simulated = rows.filter(|(_, row)| matches!(row.class, Class::Simulated));
    simulated.map(|(kind, row)| (kind, row.path.join(".").replace(".[]", ENTRY))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_row_wins_and_spec_has_none() {
        let class = |kind, path: &[&str]| format!("{:?}", class_of(kind, path));
        assert_eq!(class("Ingress", &["metadata", "annotations", "a.b/c"]), "Some(Assumed(Any))");
        assert_eq!(
            class("Ingress", &["metadata", "annotations", "meta.helm.sh/x"]),
            "Some(Harmless)"
        );
        assert_eq!(class("Service", &["spec", "newField"]), "None");

        let coverage = |field| {
            field_coverage(
                "Deployment",
                &["spec", "template", "spec", "initContainers", ENTRY, field],
            )
        };
        assert_eq!(coverage("image"), FieldCoverage::Whole);
        assert_eq!(coverage("newField"), FieldCoverage::Missing);
    }
}
