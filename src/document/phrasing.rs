//! Formats numbers, lists and objects consistently for all output.

use std::collections::BTreeMap;

use crate::kubernetes::workloads::WorkloadKey;

use crate::document::finding::{Certainty, Finding, ObjectRef};

/// Maximum number of objects, nodes or facts that a line names. The rest are counted.
pub(crate) const MAX_LISTED_NAMES: usize = 3;

/// Formats a count with its noun: `1 pod`, `2 pods`.
pub(crate) fn pluralize(count: usize, word: &str) -> String {
    if count == 1 { format!("1 {word}") } else { format!("{count} {word}s") }
}

/// Formats several counts, or returns `None` if all are zero.
pub(crate) fn join_counts(counts: &[(usize, &str)]) -> Option<String> {
    let mut parts: Vec<String> = counts
        .iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, word)| pluralize(*count, word))
        .collect();
    let last = parts.pop()?;
    Some(if parts.is_empty() { last } else { format!("{} and {last}", parts.join(", ")) })
}

/// Lists the first items, followed by the number of remaining ones.
pub(crate) fn abbreviated_list(items: &[String], named: usize) -> String {
    // Naming one more takes no more room than counting it.
    if items.len() <= named + 1 {
        return items.join(", ");
    }
    format!("{} and {} more", items[..named].join(", "), items.len() - named)
}

/// Like `abbreviated_list`, for use in a sentence: `a, b and c`.
pub(crate) fn abbreviated_sentence_list(items: &[String], named: usize) -> String {
    let (last, first) = match items.split_last() {
        Some((last, first)) if items.len() <= named + 1 => (last.clone(), first),
        Some(_) => (format!("{} more", items.len() - named), &items[..named]),
        None => return String::new(),
    };
    if first.is_empty() { last } else { format!("{} and {last}", first.join(", ")) }
}

/// Lists the nodes by name, or gives their number if there are many.
pub(crate) fn describe_nodes(nodes: &[String]) -> String {
    if nodes.len() <= MAX_LISTED_NAMES {
        abbreviated_sentence_list(nodes, MAX_LISTED_NAMES)
    } else {
        pluralize(nodes.len(), "node")
    }
}

/// Formats a duration as kubectl does, such as `5s`, `3m12s` or `4h`.
pub(crate) fn format_duration(seconds: i64) -> String {
    match seconds {
        ..0 => format!("{seconds}s"),
        0..120 => format!("{seconds}s"),
        120..600 => format!("{}m{}s", seconds / 60, seconds % 60),
        600..10_800 => format!("{}m", seconds / 60),
        10_800..172_800 => format!("{}h", seconds / 3600),
        _ => format!("{}d", seconds / 86_400),
    }
}

/// Capitalizes the text, unless it begins with a name.
pub(crate) fn capitalize(text: &str) -> String {
    let first = text.split(' ').next().unwrap_or_default();
    if first.chars().all(|character| character.is_ascii_lowercase()) {
        let mut characters = text.chars();
        return characters
            .next()
            .map(|character| character.to_uppercase().chain(characters).collect())
            .unwrap_or_default();
    }
    text.to_owned()
}

/// Appends a period if the text has none.
pub(crate) fn with_period(text: &str) -> String {
    let text = text.trim_end();
    if text.is_empty() || text.ends_with(['.', '!', '?', ':']) {
        text.to_owned()
    } else {
        format!("{text}.")
    }
}

/// Formats an object as `kind/name (namespace)`.
pub(crate) fn format_object(object: &ObjectRef) -> String {
    let name = format!("{}/{}", object.kind.to_lowercase(), object.name);
    match &object.namespace {
        Some(namespace) => format!("{name} ({namespace})"),
        None => name,
    }
}

/// Formats a finding's object or location, and its certainty.
pub(crate) fn format_finding_subject(finding: &Finding) -> String {
    let mut text = match (&finding.location, &finding.values_key) {
        (Some(place), Some(key)) => {
            format!("{}:{}:{}: {key}", place.file, place.line, place.column)
        }
        _ => format_object(&finding.object),
    };
    if let Some(node) = finding.node.as_ref().filter(|_| finding.object.kind != "Node") {
        text.push_str(&format!(" on {node}"));
    }
    if finding.certainty == Certainty::Possible {
        text.push_str(" (possible)");
    }
    if finding.accepted {
        text.push_str(" (accepted)");
    }
    text
}

/// Words that start a clause, and are no name.
const COMMON_WORDS: &str = "a after all an any aggregated both by could each every everything \
    evictions if in it its make no none nothing one only put replacements run set some that the then \
    there these they this up what when where whether which without your";

/// Words that stand before a name, as in `webhook guard`. A workload may be named like them.
const KINDS: [&str; 7] = ["lease", "model", "models", "pod", "pods", "webhook", "webhooks"];

/// Words that follow the name of a workload at the start of a clause.
const AFTER_NAME: &str = "and can cannot crash-loops does fits gets goes has hangs is keeps lacks \
    loses may runs starts stays stops";

/// Programs whose names stay in lowercase.
const PROGRAMS: [&str; 6] = ["containerd", "etcd", "kops", "kubeadm", "kubectl", "kured"];

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Reverts [`capitalize_clause`], for a sentence that follows a label.
pub(crate) fn uncapitalize_clause(sentence: &str) -> String {
    match sentence.split_once(' ') {
        Some((first, rest))
            if is_listed(COMMON_WORDS, &first.to_lowercase())
                || KINDS.contains(&first.to_lowercase().as_str()) =>
        {
            format!("{} {rest}", first.to_lowercase())
        }
        _ => sentence.to_owned(),
    }
}

/// Capitalizes a clause that starts a sentence, if its first word is known to be no name. Prefer
/// [`capitalize_unless_name`] where the names are at hand.
pub(crate) fn capitalize_clause(clause: &str) -> String {
    let mut words = clause.split(' ');
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let is_kind =
        KINDS.contains(&first) && !is_listed(AFTER_NAME, second) && !second.starts_with('(');
    if is_kind || is_listed(COMMON_WORDS, first) { capitalize(clause) } else { clause.to_owned() }
}

/// Capitalizes a clause about some objects, unless it starts with one of their names.
pub(crate) fn capitalize_unless_name<'a>(
    clause: &str,
    names: impl IntoIterator<Item = &'a str>,
) -> String {
    let first = clause.split(' ').next().unwrap_or_default();
    // A pod or a Service is named after its workload.
    let is_name = |name: &str| name.split(['-', '.']).next() == Some(first);
    if PROGRAMS.contains(&first) || names.into_iter().any(is_name) {
        return capitalize_clause(clause);
    }
    capitalize(clause)
}

/// Joins clauses into sentences. The first is not capitalized, because it follows a label.
pub(crate) fn join_sentences(clauses: &[String]) -> String {
    let Some((first, rest)) = clauses.split_first() else { return String::new() };
    rest.iter().fold(with_period(first), |text, next| {
        format!("{text} {}", with_period(&capitalize_clause(next)))
    })
}

/// Like [`join_sentences`], without the final period, so that the caller can continue the text.
pub(crate) fn join_clauses(clauses: &[String]) -> String {
    match clauses {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} {}", join_sentences(first), capitalize_clause(last)),
    }
}

/// Returns the text before the first period that another sentence follows.
pub(crate) fn first_sentence(text: &str) -> &str {
    text.split_once(". ").map_or(text, |(first, _)| first)
}

/// Returns `one` if the count is 1, and `several` otherwise.
pub(crate) const fn singular_or_plural<'a>(
    count: usize,
    one: &'a str,
    several: &'a str,
) -> &'a str {
    if count == 1 { one } else { several }
}

/// Formats minutes as `90 min`, or whole hours as `2 h`.
pub(crate) fn format_minutes(minutes: u64) -> String {
    match minutes {
        whole if whole >= 60 && whole.is_multiple_of(60) => format!("{} h", whole / 60),
        minutes => format!("{minutes} min"),
    }
}

/// Formats how long something has lasted, in minutes, hours or days.
pub(crate) fn format_age(seconds: i64) -> String {
    match seconds {
        ..6000 => format!("{} min", seconds.max(0) / 60),
        6000..172_800 => format!("{} h", (seconds + 1800) / 3600),
        _ => format!("{} days", seconds / 86_400),
    }
}

/// Returns the names of workloads. Where two are equal, it adds the namespace, and then the kind.
pub(crate) fn distinct_names<'k>(keys: impl IntoIterator<Item = &'k WorkloadKey>) -> Vec<String> {
    let keys: Vec<&WorkloadKey> = keys.into_iter().collect();
    let mut by_name: BTreeMap<&str, Vec<&WorkloadKey>> = BTreeMap::new();
    for key in &keys {
        by_name.entry(&key.name).or_default().push(key);
    }
    let names = keys.iter().map(|key| match by_name[key.name.as_str()].as_slice() {
        [_] => key.name.clone(),
        all if all
            .iter()
            .any(|other| other.namespace == key.namespace && other.kind != key.kind) =>
        {
            format!("{} {}/{}", key.kind.to_lowercase(), key.namespace, key.name)
        }
        _ => format!("{}/{}", key.namespace, key.name),
    });
    names.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_period_inside_a_word_ends_no_sentence() {
        assert_eq!(first_sentence("v1.2 is down. It crashes. Fix it"), "v1.2 is down");
        assert_eq!(first_sentence("v1.2 is down"), "v1.2 is down");
    }

    #[test]
    fn an_age_has_the_largest_useful_unit() {
        let ages = [-5, 5999, 6000, 9000, 172_800].map(format_age);
        assert_eq!(ages, ["0 min", "99 min", "2 h", "3 h", "2 days"]);
    }

    #[test]
    fn a_name_keeps_its_capital_after_a_label() {
        assert_eq!(uncapitalize_clause("After that, it is down"), "after that, it is down");
        assert_eq!(uncapitalize_clause("Helm undoes it"), "Helm undoes it");
    }

    #[test]
    fn joined_clauses_have_no_final_period() {
        let clauses = ["drain n1", "web is down", "the rest stays"].map(str::to_owned);
        assert_eq!(join_clauses(&clauses), "drain n1. web is down. The rest stays");
        assert_eq!(join_clauses(&clauses[..1]), "drain n1");
        assert_eq!(join_clauses(&[]), "");
    }

    #[test]
    fn only_names_that_repeat_get_their_namespace() {
        let keys = [("dev", "web"), ("prod", "web"), ("prod", "db")]
            .map(|(namespace, name)| WorkloadKey::new("Deployment", namespace, name));
        assert_eq!(distinct_names(&keys), ["dev/web", "prod/web", "db"]);
    }

    #[test]
    fn a_name_keeps_its_case_even_if_it_is_a_common_noun() {
        assert_eq!(capitalize_clause("webhook is down"), "webhook is down");
        assert_eq!(capitalize_clause("webhook guard is down"), "Webhook guard is down");
        assert_eq!(capitalize_clause("some nodes lack a status"), "Some nodes lack a status");
        assert_eq!(capitalize_unless_name("web is down", ["web-0"]), "web is down");
        assert_eq!(capitalize_unless_name("etcd is down", ["n1"]), "etcd is down");
        assert_eq!(
            capitalize_unless_name("leader election moves", ["n1"]),
            "Leader election moves"
        );
    }
}
