//! Reports a new value of a Secret that not all of its readers get. It never names a value.

use std::collections::{BTreeMap, BTreeSet};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;

use crate::checks::join_names;
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::harm::HarmClass;
use crate::document::phrasing::singular_or_plural;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::edit::str_or_empty;

use super::{Before, ChangeFacts, Comparison, FieldReport, at_risk};

/// Returns the decoded entries of a Secret or a ConfigMap. `stringData` overrides `data`.
pub(crate) fn entries(object: &Value) -> BTreeMap<&str, Vec<u8>> {
    let fields =
        [("binaryData", true), ("data", object["kind"] == "Secret"), ("stringData", false)];
    let entries = fields.into_iter().flat_map(|(field, is_encoded)| {
        object[field].as_object().into_iter().flatten().map(move |(key, value)| {
            let text = str_or_empty(value);
            let decoded = is_encoded.then(|| BASE64_STANDARD.decode(text.replace('\n', "")).ok());
            (key.as_str(), decoded.flatten().unwrap_or_else(|| text.into()))
        })
    });
    entries.collect()
}

/// Returns the keys that a Secret keeps, with another value.
pub(crate) fn changed_keys<'a>(old: &Value, new: &'a Value) -> Vec<&'a str> {
    let old = entries(old);
    let changed =
        entries(new).into_iter().filter(|(key, new)| old.get(key).is_some_and(|old| old != new));
    changed.map(|(key, _)| key).collect()
}

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let (mut unread, mut accepted) = (Vec::new(), Vec::new());
    for secret in facts.of_kinds(&["Secret"]) {
        if secret.old == Before::Unknown {
            let readers = names(readers(facts, secret, None));
            if !readers.is_empty() {
                unread.push(format!("{} (read by {})", secret.name(), join_names(&readers)));
            }
        }
        let Some((old, new)) = secret.pair() else { continue };
        let keys = changed_keys(old, new);
        match keys.iter().find_map(|key| finding_for_key(facts, secret, key)) {
            Some(finding) => report.findings.push(finding),
            None if keys.is_empty() => {}
            None => accepted.push(secret.name()),
        }
    }
    let why = "only a Helm command shows the old values of a Secret";
    report.assume("the values of {} stay the same", &unread, why);
    let why = "no running pod is known to keep the old value";
    report.assume("the new values of {} are accepted", &accepted, why);
}

/// Returns the workloads with Ready pods that read a Secret, or one of its keys.
fn readers<'a>(
    facts: &ChangeFacts<'a>,
    secret: &Comparison,
    key: Option<&str>,
) -> BTreeSet<&'a WorkloadKey> {
    let reads = facts.needs.iter().filter(|(_, reference)| {
        let id = &reference.id;
        let has_key =
            |key| reference.keys.is_empty() || reference.keys.iter().any(|own| own == key);
        id.is_secret()
            && (&id.namespace, &id.name) == (&secret.key.namespace, &secret.key.name)
            && key.is_none_or(has_key)
    });
    reads.map(|(reader, _)| reader).filter(|reader| facts.has_ready_pod(reader)).collect()
}

fn names<'a>(workloads: impl IntoIterator<Item = &'a WorkloadKey>) -> Vec<String> {
    workloads.into_iter().map(|key| key.name.clone()).collect()
}

fn finding_for_key(facts: &ChangeFacts<'_>, secret: &Comparison, key: &str) -> Option<Finding> {
    let readers = readers(facts, secret, Some(key));
    let stale = names(readers.iter().copied().filter(|reader| !facts.restarted.contains(reader)));
    let has_claim = |reader: &&WorkloadKey| {
        let pods = workloads::pods_of(facts.before, reader);
        pods.iter().any(|pod| pod.spec.claim_names().next().is_some())
    };
    let stores = names(readers.iter().copied().filter(has_claim));

    let (keepers, effect, consequence) =
        if key.to_lowercase().contains("password") && !stores.is_empty() {
            let consequence =
                "a database keeps its first password, so clients with the new one are rejected";
            (stores, "may keep the old one on disk".to_owned(), consequence)
        } else if stale.is_empty() {
            return None;
        } else {
            let effect = format!("{} not restart", singular_or_plural(stale.len(), "does", "do"));
            (stale, effect, "running pods may keep the old value, while new pods get the new one")
        };
    let message = format!(
        "key {key} of {} gets a new value, and {} {effect}",
        secret.name(),
        join_names(&keepers)
    );
    let step = "pin the old value in the chart's values";
    let mut finding = at_risk(Code::SecretChanges, &secret.key, message, step)
        .with_fact(format!("read by {}", join_names(&names(readers))))
        .with_consequence(consequence);
    finding.harm.class = HarmClass::NeedsAction;
    Some(finding)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn compares_decoded_values() {
        let old =
            json!({"kind": "Secret", "data": {"same": "YQ==", "other": "YQ==", "gone": "YQ=="}});
        let new =
            json!({"kind": "Secret", "stringData": {"same": "a", "other": "b", "added": "c"}});
        assert_eq!(changed_keys(&old, &new), ["other"]);
    }
}
