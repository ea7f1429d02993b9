//! Shows Helm values as people paste them: nested, under the name of their release, and unwrapped.

use crate::document::helm_values::ReleaseValues;
use crate::text::escape;

/// The label of a command that follows the values, and has their effect until the next upgrade.
pub(super) const STOPGAP_LABEL: &str = "Or, as a stopgap";

/// Returns the label of the values, and their lines, which every format prints as they are.
pub(super) fn label_and_lines(values: &ReleaseValues, ascii: bool) -> (String, Vec<String>) {
    let label = match &values.release {
        Some(release) => format!("Values for release {}", release.name),
        None => "Helm values".to_owned(),
    };
    (label, values.to_yaml().lines().map(|line| escape(line, ascii).into_owned()).collect())
}
