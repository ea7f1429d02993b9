//! Reports the workloads whose service account may do less afterwards
//! (`plugin/pkg/auth/authorizer/rbac/rbac.go`). Only the roles and bindings of the change are known.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::checks::join_names;
use crate::cluster::objects::PodTemplate;
use crate::document::codes::Code;
use crate::document::harm::HarmClass;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::{ChangeFacts, FieldReport, at_risk};

const KINDS: [&str; 4] = ["Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding"];

const ANY: &str = "*";

/// One verb on one resource. Each field may be [`ANY`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Permission<'a> {
    namespace: &'a str,
    group: &'a str,
    resource: &'a str,
    name: &'a str,
    verb: &'a str,
}

impl<'a> Permission<'a> {
    fn fields(self) -> [&'a str; 5] {
        [self.namespace, self.group, self.resource, self.name, self.verb]
    }

    fn covers(self, other: Self) -> bool {
        self.fields().iter().zip(other.fields()).all(|(own, other)| *own == ANY || *own == other)
    }
}

/// Describes the permissions of `old` that `new` does not cover.
fn describe_lost(old: &BTreeSet<Permission<'_>>, new: &BTreeSet<Permission<'_>>) -> Vec<String> {
    let lost = old.difference(new).filter(|old| !new.iter().any(|new| new.covers(**old)));
    let described: BTreeSet<String> =
        lost.map(|lost| format!("{} {}", lost.verb, lost.resource)).collect();
    described.into_iter().collect()
}

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let [old, new] = facts.sets_of(&KINDS);
    let namespaces: BTreeSet<&str> = old
        .iter()
        .flat_map(|binding| accounts_of(binding))
        .map(|(namespace, _)| namespace)
        .collect();

    let mut assumed = Vec::new();
    for workload in namespaces.into_iter().flat_map(|namespace| facts.running_in(namespace)) {
        let namespace = workload.key.namespace.as_str();
        let before = granted(&old, (namespace, account_name(workload.old)));
        let lost = describe_lost(&before, &granted(&new, (namespace, account_name(workload.new))));
        let name = &workload.key.name;
        if lost.is_empty() {
            continue;
        }
        if workload.gets_new_image() {
            assumed.push(name.clone());
            continue;
        }
        let message =
            format!("{name} keeps its image, and loses the permission to {}", join_names(&lost));
        let mut finding = at_risk(Code::AccessLost, &workload.key, message, "keep those rules")
            .with_consequence(
                "the API server rejects such calls immediately, unless another binding allows them",
            );
        finding.harm.class = HarmClass::Outage;
        report.findings.push(finding);
    }
    let why = "a new version may need fewer permissions";
    report.assume("the new image of {} does without the permissions that it loses", &assumed, why);

    let narrowed = facts.of_kinds(&KINDS[..2]).filter(|role| {
        let is_bound = old.iter().any(|binding| binding["roleRef"]["name"] == role.key.name);
        let lost =
            role.pair().map(|(old, new)| describe_lost(&rules_of(old, ANY), &rules_of(new, ANY)));
        !is_bound && lost.is_some_and(|lost| !lost.is_empty())
    });
    let narrowed: Vec<String> = narrowed.map(|role| role.name()).collect();
    report.assume(
        "nobody needs the rules that {} loses",
        &narrowed,
        "its bindings are no part of the change",
    );
}

fn account_name(template: &PodTemplate) -> &str {
    template
        .spec
        .service_account_name
        .as_deref()
        .filter(|name| !name.is_empty())
        .unwrap_or("default")
}

/// Returns the namespace and name of each service account among the subjects of a binding.
pub(crate) fn accounts_of(binding: &Value) -> impl Iterator<Item = (&str, &str)> {
    let own = str_or_empty(&binding["metadata"]["namespace"]);
    let subjects = array_items(&binding["subjects"]).iter();
    let accounts = subjects.filter(|subject| subject["kind"] == "ServiceAccount");
    accounts.map(move |subject| {
        (subject["namespace"].as_str().unwrap_or(own), str_or_empty(&subject["name"]))
    })
}

fn granted<'a>(objects: &[&'a Value], account: (&str, &str)) -> BTreeSet<Permission<'a>> {
    let mut all = BTreeSet::new();
    for binding in objects.iter().filter(|binding| accounts_of(binding).any(|own| own == account)) {
        let namespace = if binding["kind"] == "RoleBinding" {
            str_or_empty(&binding["metadata"]["namespace"])
        } else {
            ANY
        };
        let reference = &binding["roleRef"];
        let role = objects.iter().find(|role| {
            role["kind"] == reference["kind"]
                && role["metadata"]["name"] == reference["name"]
                && (role["kind"] == "ClusterRole" || role["metadata"]["namespace"] == namespace)
        });
        let everything = Permission { namespace, group: ANY, resource: ANY, name: ANY, verb: ANY };
        match (role, str_or_empty(&reference["name"])) {
            (Some(role), _) => all.extend(rules_of(role, namespace)),
            (None, "cluster-admin") => all.extend([everything]),
            // The rules of a role outside the change are not known, so it stands for itself.
            (None, resource) => all.extend([Permission { resource, verb: "act as", ..everything }]),
        }
    }
    all
}

fn rules_of<'a>(role: &'a Value, namespace: &'a str) -> BTreeSet<Permission<'a>> {
    let mut all = BTreeSet::new();
    for rule in array_items(&role["rules"]) {
        let list = |field: &str, default: &[&'a str]| -> Vec<&'a str> {
            let items = array_items(&rule[field]);
            if items.is_empty() {
                default.to_vec()
            } else {
                items.iter().map(str_or_empty).collect()
            }
        };
        for group in list("apiGroups", &[""]) {
            for resource in [list("resources", &[]), list("nonResourceURLs", &[])].concat() {
                for name in list("resourceNames", &[ANY]) {
                    let verbs = list("verbs", &[]).into_iter();
                    all.extend(verbs.map(|verb| Permission {
                        namespace,
                        group,
                        resource,
                        name,
                        verb,
                    }));
                }
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_wildcard_or_a_cluster_role_covers_a_rule() {
        let grant = |kind: &str, verbs: &[&str]| {
            let metadata = json!({"name": "reader", "namespace": "app"});
            [
                json!({"kind": kind, "metadata": metadata, "rules": [{"resources": ["pods"], "verbs": verbs}]}),
                json!({"kind": format!("{kind}Binding"), "metadata": metadata, "roleRef": {"kind": kind, "name": "reader"},
                    "subjects": [{"kind": "ServiceAccount", "name": "web"}]}),
            ]
        };
        let lost = |old: &[Value; 2], new: &[Value; 2]| {
            let [old, new] = [old, new].map(|objects| granted(&objects.each_ref(), ("app", "web")));
            describe_lost(&old, &new)
        };
        let (narrow, wide) = (grant("Role", &["get", "list"]), grant("ClusterRole", &["*"]));
        assert_eq!(lost(&narrow, &wide), [""; 0]);
        assert_eq!(lost(&wide, &narrow), ["* pods"]);
        assert_eq!(lost(&narrow, &grant("Role", &["get"])), ["list pods"]);
    }
}
