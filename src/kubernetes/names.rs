//! The syntax of names and labels (`k8s.io/apimachinery/pkg/api/validate/content/`).

/// Returns whether the key is a name with an optional DNS subdomain and `/` before it.
pub(crate) fn is_qualified_name(key: &str) -> bool {
    let (prefix, name) =
        key.split_once('/').map_or((None, key), |(prefix, name)| (Some(prefix), name));
    prefix.is_none_or(is_subdomain) && !name.is_empty() && is_label_value(name)
}

pub(crate) fn is_label_value(value: &str) -> bool {
    const PUNCTUATION: [char; 3] = ['-', '_', '.'];
    value.len() <= 63
        && value.trim_matches(PUNCTUATION) == value
        && value.chars().all(|it| it.is_ascii_alphanumeric() || PUNCTUATION.contains(&it))
}

pub(crate) fn is_subdomain(name: &str) -> bool {
    name.len() <= 253
        && name.split('.').all(|label| {
            !label.is_empty()
                && label.trim_matches('-') == label
                && label
                    .chars()
                    .all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == '-')
        })
}
