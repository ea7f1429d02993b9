//! Recognizes the values of another chart, in which a fix would rename valid keys.

use crate::document::codes::Code;
use crate::values::reader::MapEntry;
use crate::values::schema;

use super::parent_chart::OPERATOR_SUBCHARTS;
use super::{ConfiguredChart, Fault, shape};

/// Fewer unknown keys than this are treated as typos.
const MIN_FOREIGN_KEYS: usize = 3;

/// Keys that most charts have, and so do not tell whose values these are.
const COMMON_KEYS: [&str; 5] =
    ["fullnameOverride", "global", "image", "nameOverride", "namespaceOverride"];

/// Reports values in which most top-level keys are unknown, or are those of one subchart.
pub(super) fn check(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    // A manifest has a message of its own.
    if chart.values.root.get("apiVersion").is_some() {
        return None;
    }
    let mut entries: Vec<&MapEntry> = chart.values.root.entries.iter().collect();
    entries.retain(|entry| {
        !COMMON_KEYS.contains(&entry.key.as_str()) && !shape::is_helper(chart, "", entry)
    });
    let unread = || {
        let keys = entries.iter().copied();
        keys.filter(|entry| !schema::is_read(&entry.key) && !entry.key.contains('.'))
    };
    let belongs_to = |subchart: &str, entry: &MapEntry| {
        schema::child_keys(subchart).contains(&entry.key.as_str())
    };
    let count_in = |subchart| unread().filter(|entry| belongs_to(subchart, entry)).count();
    let subchart = OPERATOR_SUBCHARTS.into_iter().rev().max_by_key(|name| count_in(name))?;

    let foreign: Vec<&MapEntry> = unread()
        .filter(|entry| belongs_to(subchart, entry) || shape::is_unrelated(&entry.key))
        .collect();
    let first = foreign.first()?;
    if foreign.len() < MIN_FOREIGN_KEYS || 2 * foreign.len() <= entries.len() {
        return None;
    }

    let message = format!(
        "these values seem to belong to another chart. This command checks the gpustack-operator \
            chart, which does not read {} of their top-level keys",
        unread().count()
    );
    let mut advice = "name the values file of GPUStack's release".to_owned();
    if count_in(subchart) >= MIN_FOREIGN_KEYS {
        let key = chart.full_key(subchart);
        advice.push_str(&format!(". Values for its bundled {subchart} go below `{key}`"));
    }
    let fault = Fault::at(Code::ValuesUnknownKey, first.span, &first.key, message);
    Some(
        fault
            .with_consequence("nothing else was checked, and --fix changes nothing")
            .with_advice(advice),
    )
}
