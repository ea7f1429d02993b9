//! Compares the certificates that the API server trusts for a webhook, an API or a conversion.
//!
//! Without a `caBundle` the server uses the system's roots (`k8s.io/api/admissionregistration/v1/types.go`,
//! WebhookClientConfig), and none of them signs the name of a Service.

use serde_json::Value;

use crate::simulation::apply::edit::{array_items, str_or_empty};

/// Returns the name and the client configuration of each endpoint whose certificate is verified.
fn endpoints(object: &Value) -> Vec<(String, &Value)> {
    let (name, spec) = (str_or_empty(&object["metadata"]["name"]), &object["spec"]);
    let mut all: Vec<(String, &Value)> = array_items(&object["webhooks"])
        .iter()
        .map(|hook| (format!("webhook {}", str_or_empty(&hook["name"])), &hook["clientConfig"]))
        .collect();

    if object["kind"] == "APIService" && spec["insecureSkipTLSVerify"] != true {
        all.push((format!("API {name}"), spec));
    }
    if spec["conversion"]["strategy"] == "Webhook" {
        let client = &spec["conversion"]["webhook"]["clientConfig"];
        all.push((format!("the conversion webhook of {name}"), client));
    }
    all
}

/// Returns the endpoints that get another bundle, each with its new client configuration.
pub(super) fn changed<'a>(old: &Value, new: &'a Value) -> Vec<(String, &'a Value)> {
    let before = endpoints(old);
    let mut after = endpoints(new);
    after.retain(|(name, client)| {
        before.iter().any(|(old_name, old)| old_name == name && bundle(old) != bundle(client))
    });
    after
}

/// Returns the name of an endpoint that is a Service, and that loses its bundle.
pub(super) fn lost(old: &Value, new: &Value) -> Option<String> {
    let mut changed = changed(old, new).into_iter();
    let (name, _) =
        changed.find(|(_, client)| client["service"].is_object() && bundle(client).is_empty())?;
    Some(name)
}

fn bundle(client: &Value) -> &str {
    str_or_empty(&client["caBundle"])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_removed_bundle_is_lost() {
        let with = |bundle: Value| json!({"webhooks": [{"name": "a", "clientConfig": {"service": {}, "caBundle": bundle}}]});
        let (old, other, none) = (with(json!("old")), with(json!("new")), with(Value::Null));
        assert_eq!(lost(&old, &none).as_deref(), Some("webhook a"));
        assert_eq!((lost(&old, &other), changed(&old, &other).len()), (None, 1));
        assert_eq!((lost(&none, &none), changed(&none, &none).len()), (None, 0));
    }

    #[test]
    fn an_api_and_a_conversion_lose_their_bundles() {
        let api = |bundle: &str, skips: bool| {
            json!({"kind": "APIService", "metadata": {"name": "v1.a"},
                "spec": {"service": {}, "caBundle": bundle, "insecureSkipTLSVerify": skips}})
        };
        assert_eq!(lost(&api("old", false), &api("", false)).as_deref(), Some("API v1.a"));
        assert_eq!(lost(&api("old", false), &api("", true)), None);

        let definition = |bundle: &str| {
            json!({"metadata": {"name": "a.b"}, "spec": {"conversion": {"strategy": "Webhook",
                "webhook": {"clientConfig": {"service": {}, "caBundle": bundle}}}}})
        };
        assert_eq!(
            lost(&definition("old"), &definition("")).as_deref(),
            Some("the conversion webhook of a.b")
        );
    }
}
