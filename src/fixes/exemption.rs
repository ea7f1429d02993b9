//! Lets an admission webhook skip the namespaces of the pods that it depends on
//! (<https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/>).

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::next_apply::{self, Edit};
use crate::catalog::operators;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list};
use crate::kubernetes::admission::{
    self, AdmissionRequest, ConfiguredWebhook, Operation, WebhookMatch,
};
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{WorkloadKey, pod_template};

use super::owner::Owner;
use super::{Blocker, Cost, Fix, FixContext, FixKind};

/// The requests that a new pod needs in order to become Ready, by subresource.
const START_REQUESTS: [(Operation, &str); 3] =
    [(Operation::Create, ""), (Operation::Create, "binding"), (Operation::Update, "status")];

/// Returns the `Fail` webhooks that `server` serves, and that a new pod of `client` must pass.
pub(crate) fn webhooks_gating<'a>(
    snapshot: &'a Snapshot,
    server: &WorkloadKey,
    client: &WorkloadKey,
) -> Vec<ConfiguredWebhook<'a>> {
    let labels = |key| pod_template(snapshot, key).map(|it| &it.metadata.labels);
    let Some((own, other)) = labels(server).zip(labels(client)) else { return Vec::new() };
    let mut webhooks = admission::all_webhooks(snapshot).0;
    webhooks.retain(|ConfiguredWebhook { webhook, .. }| {
        let target = webhook.client_config.service.as_ref();
        let target = target.filter(|it| it.namespace == server.namespace);
        let service = target.and_then(|it| snapshot.services.find(&it.namespace, &it.name));
        let selector = service.map(|it| &it.spec.selector).filter(|it| !it.is_empty());
        selector.is_some_and(|it| selectors::contains_labels(it, own))
            && admission::fails_closed(webhook)
            && START_REQUESTS.into_iter().any(|(operation, subresource)| {
                let request =
                    AdmissionRequest::for_pod(operation, subresource, &client.namespace, other);
                let called = admission::matches_request(snapshot, webhook, &request);
                matches!(called, WebhookMatch::Yes | WebhookMatch::Possibly(_))
            })
    });
    webhooks
}

/// Lets the webhooks that `server` serves skip the namespaces of `clients`.
///
/// # Errors
/// Fails if none gates them, or if the owner of a configuration reverts the change.
pub(crate) fn exempt(
    context: FixContext<'_>,
    server: &WorkloadKey,
    clients: &[WorkloadKey],
) -> Result<Fix, Blocker> {
    if context.component(server).is_some() {
        return Err(Blocker::NoHelmValue);
    }
    let (mut namespaces, mut gating) = (BTreeSet::new(), BTreeMap::new());
    for client in clients {
        for it in webhooks_gating(context.snapshot, server, client) {
            namespaces.insert(client.namespace.clone());
            let configuration = (it.configuration_kind(), &it.configuration.metadata.name);
            let entry = gating.entry(configuration).or_insert((it.configuration, BTreeMap::new()));
            entry.1.insert(&it.webhook.name, &it.webhook.namespace_selector);
        }
    }
    let namespaces = Vec::from_iter(namespaces);
    let list = abbreviated_sentence_list(&namespaces, MAX_LISTED_NAMES);
    let mut fix = Fix {
        text: format!("exempt namespace {list} from the webhooks of {}", server.name),
        plural: "exempt their own pods from the webhooks of",
        kind: FixKind::Exemption,
        workload: Some(server.clone()),
        costs: vec![
            Cost::Trade(format!("they then check nothing in {list}")),
            Cost::Trade(format!(
                "if {} writes their configuration, set that in its settings",
                server.name
            )),
        ],
        ..Fix::default()
    };
    let (mut has_labels, mut has_expressions) = (false, false);
    for ((kind, name), (configuration, webhooks)) in gating {
        let owner = Owner::of_object(context.snapshot, &configuration.metadata);
        fix.costs.extend(owner.cost_of_editing("webhook configuration")?);
        for selector in webhooks.values().copied().flatten() {
            has_labels |= !selector.match_labels.is_empty();
            has_expressions |= !selector.match_expressions.is_empty();
        }
        let webhooks = webhooks.into_iter().map(|(name, selector)| {
            json!({"name": name, "namespaceSelector": excluding(json!(selector), &namespaces)})
        });
        let patch = json!({"webhooks": Vec::from_iter(webhooks)}).to_string();
        let args = ["patch", &kind.to_lowercase(), name, "--type=strategic", "-p", &patch];
        fix.actions.push(PlanAction::Kubectl(args.map(str::to_owned).to_vec()));
    }
    // The same release has the server. The entries of a webhook configuration are not read.
    let meta =
        operators::workload_metadata(context.snapshot, server).filter(|_| !fix.actions.is_empty());
    let edit = match (has_expressions, has_labels) {
        (true, _) => Edit::SetField,
        (_, true) => Edit::ExtendSelector,
        _ => Edit::AddField,
    };
    Ok(next_apply::account_for(fix, meta.ok_or(Blocker::NotApplicable)?, edit))
}

/// Returns a namespace selector that also excludes some namespaces.
fn excluding(mut selector: Value, namespaces: &[String]) -> Value {
    let mut expressions = selector["matchExpressions"].as_array().cloned().unwrap_or_default();
    expressions.push(
        json!({"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": namespaces}),
    );
    json_patch::merge(&mut selector, &json!({"matchExpressions": expressions}));
    selector
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_exemption_keeps_the_existing_selector() {
        let old = json!({"matchLabels": {"a": "b"}, "matchExpressions": [{"key": "c", "operator": "Exists"}]});
        let new = excluding(old.clone(), &["guard".to_owned()]);
        assert_eq!(new["matchLabels"], old["matchLabels"]);
        assert_eq!(new["matchExpressions"][0], old["matchExpressions"][0]);
        assert_eq!(new["matchExpressions"][1]["values"], json!(["guard"]));
        assert_eq!(excluding(Value::Null, &[])["matchExpressions"][0]["operator"], "NotIn");
    }
}
