//! Tells whether a field changes in the direction that can do harm.

use serde_json::Value;

use crate::kubernetes::pod_admission::is_safe_sysctl;
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::simulation::apply::normalize::parse_quantity;

/// A field before and after a change. An absent or default value is null.
#[derive(Clone, Copy, Debug)]
pub(super) struct FieldChange<'a> {
    pub name: &'a str,
    pub old: &'a Value,
    pub new: &'a Value,
    /// The whole object before the change.
    pub object: &'a Value,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Direction {
    Any,
    /// The field gets a value or an entry that it did not have.
    Added,
    /// The field loses a value or an entry.
    Removed,
    To(&'static str),
    From(&'static str),
    If(fn(FieldChange<'_>) -> bool),
}

impl Direction {
    pub(super) fn matches(self, change: FieldChange<'_>) -> bool {
        let is = |value: &Value, text: &str| {
            value == text || value.as_bool().is_some_and(|flag| text.parse() == Ok(flag))
        };
        match self {
            Self::Any => true,
            Self::Added => !includes(change.old, change.new),
            Self::Removed => !includes(change.new, change.old),
            Self::To(text) => is(change.new, text),
            Self::From(text) => is(change.old, text),
            Self::If(is_harmful) => is_harmful(change),
        }
    }
}

/// Returns whether `whole` has every field and every list entry of `part`.
fn includes(whole: &Value, part: &Value) -> bool {
    match part {
        Value::Null => true,
        Value::Object(fields) => {
            whole.is_object() && fields.iter().all(|(name, value)| includes(&whole[name], value))
        }
        Value::Array(items) => {
            items.iter().all(|item| array_items(whole).iter().any(|other| includes(other, item)))
        }
        scalar => whole == scalar,
    }
}

/// Returns whether a limit is new or lower.
pub(super) fn lowers_quantity(change: FieldChange<'_>) -> bool {
    let Some(new) = parse_quantity(change.new) else { return false };
    parse_quantity(change.old).is_none_or(|old| new < old)
}

pub(super) fn adds_unsafe_sysctl(change: FieldChange<'_>) -> bool {
    let mut added =
        array_items(change.new).iter().filter(|sysctl| !array_items(change.old).contains(sysctl));
    added.any(|sysctl| !is_safe_sysctl(str_or_empty(&sysctl["name"])))
}

pub(super) fn tightens_quota(change: FieldChange<'_>) -> bool {
    let mut limits = change.new.as_object().into_iter().flatten();
    limits.any(|(name, new)| lowers_quantity(FieldChange { old: &change.old[name], new, ..change }))
}

pub(super) fn tightens_pod_security(change: FieldChange<'_>) -> bool {
    let strictness = |level: &Value| match level.as_str() {
        None | Some("privileged") => 0,
        Some("baseline") => 1,
        Some(_) => 2,
    };
    strictness(change.new) > strictness(change.old)
}

/// The prefixes of the annotations that configure a load balancer.
const BALANCER_PREFIXES: [&str; 10] = [
    "cloud.google.com/load-balancer",
    "io.cilium/lb-ipam",
    "kube-vip.io/loadbalancerIPs",
    "lbipam.cilium.io/",
    "load-balancer.hetzner.cloud/",
    "loadbalancer.openstack.org/",
    "metallb.",
    "networking.gke.io/",
    "oci.oraclecloud.com/",
    "service.beta.kubernetes.io/",
];

pub(super) fn changes_balancer(change: FieldChange<'_>) -> bool {
    // MetalLB writes this one itself.
    let is_status = change.name.ends_with("/ip-allocated-from-pool");
    change.object["spec"]["type"] == "LoadBalancer"
        && BALANCER_PREFIXES.iter().any(|prefix| change.name.starts_with(prefix))
        && !is_status
}

pub(super) fn removes_user(change: FieldChange<'_>) -> bool {
    let users = |subject: &&Value| subject["kind"] != "ServiceAccount";
    !array_items(change.old).iter().filter(users).all(|old| {
        let is_same = |new: &Value| new["kind"] == old["kind"] && new["name"] == old["name"];
        array_items(change.new).iter().any(is_same)
    })
}

/// Returns whether a route leaves a gateway, or one of its listeners.
pub(super) fn removes_parent(change: FieldChange<'_>) -> bool {
    let own = str_or_empty(&change.object["metadata"]["namespace"]);
    !array_items(change.old).iter().all(|old| {
        array_items(change.new).iter().any(|new| {
            let keeps = |field: &str| new[field].is_null() || new[field] == old[field];
            new["name"] == old["name"]
                && new["namespace"].as_str().unwrap_or(own)
                    == old["namespace"].as_str().unwrap_or(own)
                && keeps("sectionName")
                && keeps("port")
        })
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn matches(direction: Direction, old: &Value, new: &Value) -> bool {
        direction.matches(FieldChange { name: "", old, new, object: &Value::Null })
    }

    #[test]
    fn only_the_harmful_direction_matches() {
        for (direction, less, more) in [
            (Direction::Removed, json!([{"name": "a"}]), json!([{"name": "b"}, {"name": "a"}])),
            (Direction::Removed, Value::Null, json!({"status": {}})),
            (Direction::From("true"), json!(false), json!(true)),
            (Direction::To("Local"), json!("Local"), Value::Null),
            (Direction::If(lowers_quantity), json!("512Mi"), json!("1Gi")),
            (Direction::If(tightens_quota), json!({"pods": 4, "cpu": 1}), json!({"pods": 4})),
            (Direction::If(tightens_pod_security), json!("restricted"), json!("baseline")),
            (
                Direction::If(removes_user),
                json!([{"kind": "ServiceAccount"}]),
                json!([{"kind": "Group"}]),
            ),
            (
                Direction::If(removes_parent),
                json!([{"name": "a", "port": 80}]),
                json!([{"name": "a"}]),
            ),
        ] {
            assert!(matches(direction, &more, &less), "{more} to {less}");
            assert!(!matches(direction, &less, &more), "{less} to {more}");
        }
    }
}
