//! Finds the name that a user probably meant.

/// Returns the closest name for a "did you mean" hint. Its edit distance must be at most a third of
/// the length of `name`, and at most four.
pub(crate) fn closest_name<'a>(
    name: &str,
    known: impl Iterator<Item = &'a str>,
) -> Option<&'a str> {
    known
        .map(|candidate| (strsim::levenshtein(name, candidate), candidate))
        .min()
        .filter(|(distance, _)| *distance <= name.chars().count().div_ceil(3).min(4))
        .map(|(_, candidate)| candidate)
}
