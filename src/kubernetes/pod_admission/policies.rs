//! Validating and mutating admission policies
//! (`k8s.io/apiserver/pkg/admission/plugin/policy/{validating,mutating}`).
//!
//! CEL is not evaluated, so a bound policy that matches new pods and can deny them makes the result
//! undecided. A mutating policy denies a request by failing.

use jiff::Timestamp;

use super::AdmissionObstacle;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{MatchResources, Meta, Webhook, WebhookRule};
use crate::cluster::snapshot::{NotReadReason, Snapshot};
use crate::kubernetes::admission::{self, AdmissionRequest, WebhookMatch};
use crate::kubernetes::versions::{MUTATING_POLICIES, VALIDATING_POLICIES};

/// Returns the policy and binding kinds that the cluster's version serves by default.
pub(crate) fn served_policy_kinds(snapshot: &Snapshot) -> Vec<Kind> {
    let validating = [Kind::ValidatingAdmissionPolicy, Kind::ValidatingAdmissionPolicyBinding];
    let mutating = [Kind::MutatingAdmissionPolicy, Kind::MutatingAdmissionPolicyBinding];
    let kinds = [(VALIDATING_POLICIES, validating), (MUTATING_POLICIES, mutating)].into_iter();
    kinds.filter(|(since, _)| since.is_enabled(snapshot)).flat_map(|(_, kinds)| kinds).collect()
}

/// Returns the policies that may deny a request. `requested` describes the request in messages.
pub(crate) fn denying_policies(
    snapshot: &Snapshot,
    request: &AdmissionRequest<'_>,
    requested: &str,
) -> Vec<AdmissionObstacle> {
    policies_since(snapshot, request, requested, None)
}

/// Returns whether a policy and its binding both existed before a time.
fn was_in_force(objects: [&Meta; 2], time: Option<Timestamp>) -> bool {
    objects
        .iter()
        .all(|meta| meta.creation_timestamp.get().is_some_and(|created| Some(created) < time))
}

/// Like [`denying_policies`], without those that were in force when a pod was admitted.
pub(crate) fn policies_since(
    snapshot: &Snapshot,
    request: &AdmissionRequest<'_>,
    requested: &str,
    since: Option<Timestamp>,
) -> Vec<AdmissionObstacle> {
    let what = |name: &str| format!("whether {name} admits {requested}");
    let mut obstacles = mutating_obstacles(snapshot, request, &what, since);
    // Check for policies first: without a server version, the version check scans all nodes.
    if matches!(snapshot.admission_policies.all(), Ok([]))
        || !VALIDATING_POLICIES.is_enabled(snapshot)
    {
        return obstacles;
    }
    let (policies, bindings) =
        match (snapshot.admission_policies.all(), snapshot.admission_policy_bindings.all()) {
            // A policy has no effect without a binding, and vice versa.
            (Ok([]), _) | (_, Ok([])) => return obstacles,
            (Ok(policies), Ok(bindings)) => (policies, bindings),
            (Err(missing), _) | (_, Err(missing)) => {
                obstacles.push(AdmissionObstacle::Unread {
                    what: what("every validating admission policy"),
                    missing,
                });
                return obstacles;
            }
        };
    for policy in policies {
        let name = &policy.metadata.name;
        let denies = bindings
            .iter()
            .filter(|binding| binding.spec.policy_name == *name)
            .filter(|binding| !was_in_force([&policy.metadata, &binding.metadata], since))
            .filter(|binding| binding.spec.validation_actions.iter().any(|action| action == "Deny"))
            .filter(|binding| {
                let narrowed = binding.spec.match_resources.as_ref();
                narrowed.is_none_or(|resources| may_match(snapshot, resources, request, true))
            })
            .count();
        if denies > 0 && may_match(snapshot, &policy.spec.match_constraints, request, false) {
            obstacles.push(AdmissionObstacle::Undecided {
                what: what(&format!("the validating admission policy {name}")),
                why: "its CEL expressions are not evaluated (try --dry-run=server)".to_owned(),
                dry_run_tells: false,
            });
        }
    }
    obstacles
}

/// Returns the mutating policies whose failure denies the request. The API is new and rarely used,
/// so an unread list is assumed to be empty unless reading it was forbidden.
fn mutating_obstacles(
    snapshot: &Snapshot,
    request: &AdmissionRequest<'_>,
    what: &dyn Fn(&str) -> String,
    since: Option<Timestamp>,
) -> Vec<AdmissionObstacle> {
    let lists = (snapshot.mutating_policies.all(), snapshot.mutating_policy_bindings.all());
    if let (Err(missing), _) | (_, Err(missing)) = lists
        && missing.reason == NotReadReason::Forbidden
    {
        let what = what("every mutating admission policy");
        return vec![AdmissionObstacle::Unread { what, missing }];
    }
    let policies = snapshot.mutating_policies.loaded().iter();
    let denying = policies.filter(|policy| {
        policy.spec.failure_policy.as_deref() != Some("Ignore")
            && has_mutating_binding(snapshot, request, &policy.metadata, since)
            && may_match(snapshot, &policy.spec.match_constraints, request, false)
    });
    denying
        .map(|policy| AdmissionObstacle::Undecided {
            what: what(&format!("the mutating admission policy {}", policy.metadata.name)),
            why: "its CEL expressions are not evaluated (try --dry-run=server)".to_owned(),
            dry_run_tells: false,
        })
        .collect()
}

/// Returns whether a binding may apply a mutating policy to the request.
fn has_mutating_binding(
    snapshot: &Snapshot,
    request: &AdmissionRequest<'_>,
    policy: &Meta,
    since: Option<Timestamp>,
) -> bool {
    let mut bindings = snapshot.mutating_policy_bindings.loaded().iter();
    bindings.any(|binding| {
        let narrowed = binding.spec.match_resources.as_ref();
        binding.spec.policy_name == policy.name
            && !was_in_force([policy, &binding.metadata], since)
            && narrowed.is_none_or(|resources| may_match(snapshot, resources, request, true))
    })
}

/// Returns whether the request matches, or may match. A binding without rules inherits its
/// policy's.
fn may_match(
    snapshot: &Snapshot,
    resources: &MatchResources,
    request: &AdmissionRequest<'_>,
    is_binding: bool,
) -> bool {
    let match_all = [WebhookRule {
        operations: vec!["*".to_owned()],
        api_groups: vec!["*".to_owned()],
        api_versions: vec!["*".to_owned()],
        // Include all subresources (`pkg/admission/plugin/policy/matching/matching.go`, Matches).
        resources: vec!["*/*".to_owned()],
        scope: None,
    }];
    let rules = match resources.resource_rules.as_slice() {
        [] if is_binding => &match_all,
        rules => rules,
    };
    match_rules(snapshot, resources, request, rules, true) != WebhookMatch::No
        && match_rules(snapshot, resources, request, &resources.exclude_resource_rules, false)
            != WebhookMatch::Yes
}

/// Matches a request against `rules` as a webhook would. The namespace and object selectors of
/// `resources` apply only if `selectors` is set.
fn match_rules(
    snapshot: &Snapshot,
    resources: &MatchResources,
    request: &AdmissionRequest<'_>,
    rules: &[WebhookRule],
    selectors: bool,
) -> WebhookMatch {
    let webhook = Webhook {
        rules: rules.to_vec(),
        namespace_selector: resources.namespace_selector.clone().filter(|_| selectors),
        object_selector: resources.object_selector.clone().filter(|_| selectors),
        match_policy: resources.match_policy.clone(),
        ..Webhook::default()
    };
    admission::matches_request(snapshot, &webhook, request)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_policy_is_in_force_once_it_and_its_binding_exist() {
        let created = |year| -> Meta {
            serde_yaml::from_str(&format!("creationTimestamp: '{year}-01-01T00:00:00Z'")).unwrap()
        };
        let (old, new, start) = (created(2020), created(2022), "2021-01-01T00:00:00Z".parse().ok());

        assert!(was_in_force([&old, &old], start));
        assert!(!was_in_force([&old, &new], start));
        assert!(!was_in_force([&Meta::default(), &old], start));
        assert!(!was_in_force([&old, &old], None));
    }
}
