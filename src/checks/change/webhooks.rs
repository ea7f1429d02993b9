//! Finds a webhook whose certificate the API server no longer trusts.
//!
//! Without a `caBundle` the server uses the system's roots (`k8s.io/api/admissionregistration/v1/types.go`,
//! WebhookClientConfig), and none of them signs the name of a Service.

use serde_json::Value;

use crate::simulation::apply::edit::{array_items, str_or_empty};

/// Returns the name of a webhook that calls a Service, and that loses its `caBundle`.
pub(super) fn loses_bundle<'a>(old: &Value, new: &'a Value) -> Option<&'a str> {
    let has_bundle =
        |webhook: &Value| !str_or_empty(&webhook["clientConfig"]["caBundle"]).is_empty();
    let had_bundle = |webhook: &Value| {
        let mut before = array_items(&old["webhooks"]).iter();
        before.any(|other| other["name"] == webhook["name"] && has_bundle(other))
    };
    let lost = array_items(&new["webhooks"]).iter().find(|webhook| {
        webhook["clientConfig"]["service"].is_object()
            && !has_bundle(webhook)
            && had_bundle(webhook)
    })?;
    lost["name"].as_str()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_removed_bundle_is_lost() {
        let with = |bundle: Value| json!({"webhooks": [{"name": "a", "clientConfig": {"service": {}, "caBundle": bundle}}]});
        let (old, other, none) = (with(json!("old")), with(json!("new")), with(Value::Null));
        assert_eq!(loses_bundle(&old, &none), Some("a"));
        assert_eq!(loses_bundle(&old, &other), None);
        assert_eq!(loses_bundle(&none, &none), None);
    }
}
