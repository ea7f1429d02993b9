//! `--with FILE`: manifests, as `kubectl apply` takes them.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{APPLIED, SETS_REPLICAS};
use crate::cluster::snapshot::Snapshot;
use crate::values::source::Source;

use super::edit::{Edit, existing, merge, one_threshold};

/// What applying a file changes.
///
/// # Errors
/// It cannot be read, or holds what cannot be simulated.
pub fn edits(snapshot: &Snapshot, path: &Path) -> Result<Vec<Edit>, String> {
    let name = path.display().to_string();
    let bytes = fs::read(path).map_err(|error| format!("cannot read {name}: {error}"))?;
    let source = Source::decode(&name, &bytes).map_err(|error| error.to_string())?;
    let documents: Vec<Value> = serde_saphyr::from_multiple(&source.text)
        .map_err(|error| format!("cannot read {name}: {}", error.without_snippet()))?;
    let mut edits = Vec::new();
    for document in documents.iter().filter(|document| !document.is_null()) {
        match document["items"].as_array() {
            Some(items) => items.iter().try_for_each(|item| {
                edits.push(applied(snapshot, item)?);
                Ok::<(), String>(())
            })?,
            None => edits.push(applied(snapshot, document)?),
        }
    }
    if edits.is_empty() {
        return Err(format!("{name} holds no object"));
    }
    Ok(edits)
}

/// An object as `kubectl apply` leaves it.
fn applied(snapshot: &Snapshot, manifest: &Value) -> Result<Edit, String> {
    let text = |pointer: &str| manifest.pointer(pointer).and_then(Value::as_str).unwrap_or("");
    let (version, kind, name) = (text("/apiVersion"), text("/kind"), text("/metadata/name"));
    if kind.is_empty() || name.is_empty() {
        return Err("this is no manifest: it has no kind or no name".to_owned());
    }
    let Some(kind) = Kind::of(version, kind) else {
        return Err(format!(
            "cannot assume {kind} {name}: a {kind} changes nothing that is simulated"
        ));
    };
    let namespace = match (kind.info().namespaced, text("/metadata/namespace")) {
        (false, _) => "",
        (true, "") => "default",
        (true, namespace) => namespace,
    };
    let mut object = match existing(snapshot, kind, namespace, name) {
        Ok(mut object) => {
            // What the last apply set and this one leaves out gets its default.
            if object["metadata"]["annotations"][APPLIED] == SETS_REPLICAS
                && matches!(kind, Kind::Deployment | Kind::StatefulSet)
            {
                object["spec"]["replicas"] = 1.into();
            }
            merge(&mut object, manifest, true);
            one_threshold(kind, &mut object, manifest);
            object
        }
        Err(_) => manifest.clone(),
    };
    if kind.info().namespaced {
        object["metadata"]["namespace"] = namespace.into();
    }
    Ok(Edit { kind, namespace: namespace.to_owned(), name: name.to_owned(), object: Some(object) })
}
