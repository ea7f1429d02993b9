//! Changes of single objects, as the API server makes them.

use serde_json::Value;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::Meta;
use crate::cluster::snapshot::{Scope, Snapshot};

/// An object as it is to be; `None` where it is to be deleted.
#[derive(Clone, Debug)]
pub struct Edit {
    pub kind: Kind,
    /// Its namespace; empty for none.
    pub namespace: String,
    pub name: String,
    pub object: Option<Value>,
}

impl Edit {
    /// An object that is there, with a merge patch.
    ///
    /// # Errors
    /// There is none of that name, or that was not read.
    pub fn merged(
        snapshot: &Snapshot,
        kind: Kind,
        (namespace, name): (&str, &str),
        patch: &Value,
    ) -> Result<Self, String> {
        let mut object = existing(snapshot, kind, namespace, name)?;
        merge(&mut object, patch, false);
        let (namespace, name) = (namespace.to_owned(), name.to_owned());
        Ok(Self { kind, namespace, name, object: Some(object) })
    }
}

/// An object that is there.
///
/// # Errors
/// There is none of that name, or that was not read.
pub fn existing(
    snapshot: &Snapshot,
    kind: Kind,
    namespace: &str,
    name: &str,
) -> Result<Value, String> {
    if let Some(object) = snapshot.objects.json(kind, namespace, name) {
        return Ok(object);
    }
    let scope = match namespace.is_empty() {
        true => Scope::Cluster,
        false => Scope::Namespace(namespace.to_owned()),
    };
    let word = kind.info().plural;
    if !snapshot.objects.covered(kind, &scope) {
        return Err(format!("{word} were not read"));
    }
    let elsewhere = |meta: &&Meta| meta.name == name && !meta.namespace.is_empty();
    Err(match snapshot.objects.metas(kind).find(elsewhere) {
        Some(other) => format!(
            "{word} \"{name}\" not found in namespace {namespace}; add -n {}",
            other.namespace
        ),
        None => format!("{word} \"{name}\" not found"),
    })
}

/// Puts a patch into an object (RFC 7386). With `by_name`, of lists whose elements have names those
/// of one name are merged, as a strategic merge patch does it
/// (`k8s.io/apimachinery/pkg/util/strategicpatch/patch.go`).
pub fn merge(target: &mut Value, patch: &Value, by_name: bool) {
    match (target, patch) {
        (Value::Object(target), Value::Object(patch)) => {
            for (key, value) in patch {
                if value.is_null() {
                    target.remove(key);
                } else {
                    merge(target.entry(key).or_insert(Value::Null), value, by_name);
                }
            }
        }
        (Value::Array(target), Value::Array(patch))
            if by_name
                && !patch.is_empty()
                && patch.iter().all(|item| item.get("name").is_some()) =>
        {
            for item in patch {
                match target.iter_mut().find(|other| other.get("name") == item.get("name")) {
                    Some(other) => merge(other, item, by_name),
                    None => target.push(item.clone()),
                }
            }
        }
        (target, Value::Object(_)) => {
            *target = Value::Object(serde_json::Map::new());
            merge(target, patch, by_name);
        }
        (target, _) => *target = patch.clone(),
    }
}

/// The two of which a PodDisruptionBudget has one (`pkg/apis/policy/validation/validation.go`).
const THRESHOLDS: [&str; 2] = ["minAvailable", "maxUnavailable"];

fn has(object: &Value, threshold: &str) -> bool {
    object["spec"].get(threshold).is_some_and(|value| !value.is_null())
}

/// That a PodDisruptionBudget has only one threshold.
///
/// # Errors
/// It has both.
pub fn both_thresholds(kind: Kind, object: &Value) -> Result<(), String> {
    if kind != Kind::PodDisruptionBudget {
        return Ok(());
    }
    if THRESHOLDS.iter().all(|word| has(object, word)) {
        return Err("minAvailable and maxUnavailable cannot be both set".to_owned());
    }
    let text = THRESHOLDS.iter().find_map(|word| object["spec"][*word].as_str());
    let share =
        |text: &str| text.strip_suffix('%').is_some_and(|share| share.parse::<u32>().is_ok());
    match text.filter(|text| !share(text)) {
        Some(text) => Err(format!("`{text}` is neither a number nor a percentage")),
        None => Ok(()),
    }
}

/// The threshold that a manifest names replaces the other one.
pub fn one_threshold(kind: Kind, object: &mut Value, manifest: &Value) {
    if kind != Kind::PodDisruptionBudget {
        return;
    }
    let [least, most] = THRESHOLDS;
    for (new, old) in [(least, most), (most, least)] {
        if has(manifest, new)
            && !has(manifest, old)
            && let Some(spec) = object["spec"].as_object_mut()
        {
            spec.remove(old);
        }
    }
}
