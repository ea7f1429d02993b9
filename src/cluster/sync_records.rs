//! The previous state of the applications of Argo CD and Flux, the same live and in snapshots.
//!
//! There is a record for each Application, Kustomization and HelmRelease, and for those of their
//! members that no listing holds. It has the marks, the options and the inventory. A spec may hold
//! secrets, so the rest is only a salted digest.

use std::collections::BTreeMap;

use base64::prelude::{BASE64_STANDARD, Engine};
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::change_lookups::ObjectId;
use super::objects::{FieldSet, LAST_APPLIED_ANNOTATION};

pub(crate) const ARGO_MANAGER: &str = "argocd-controller";
pub(crate) const FLUX_MANAGER: &str = "kustomize-controller";

/// The API version, the kind and the resource of the objects that deploy manifests.
pub(crate) const DEPLOYING_KINDS: [(&str, &str, &str); 3] = [
    ("argoproj.io/v1alpha1", "Application", "applications"),
    ("helm.toolkit.fluxcd.io/v2", "HelmRelease", "helmreleases"),
    ("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "kustomizations"),
];

const MARK_PREFIXES: [&str; 2] = ["argocd.argoproj.io/", "kustomize.toolkit.fluxcd.io/"];
const OTHER_MARKS: [&str; 3] =
    ["app.kubernetes.io/instance", "helm.sh/hook", "helm.sh/resource-policy"];

/// The defaults of Flux's schemas, for objects that do not show who owns their fields, and for
/// the items of lists, which have one owner (`api/v1/kustomization_types.go` of kustomize-controller,
/// and `api/v2/helmrelease_types.go` of helm-controller).
const DEFAULTS: [FieldDefault; 6] = [
    ("/spec", "force", "false"),
    ("/spec/chart/spec", "reconcileStrategy", r#""ChartVersion""#),
    ("/spec/chart/spec", "version", r#""*""#),
    ("/spec/chart/spec/verify", "provider", r#""cosign""#),
    ("/spec/postBuild/substituteFrom", "optional", "false"),
    ("/spec/uninstall", "deletionPropagation", r#""background""#),
];

/// The digests of older snapshots ignore only this many of [`DEFAULTS`].
const OLDER_DEFAULTS: usize = 3;

/// The pointer to a map or a list of maps, a key, and its default as JSON.
type FieldDefault = (&'static str, &'static str, &'static str);

/// An application of Argo CD or Flux, or one of its objects.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct SyncRecord {
    /// Its name and its marks. An application also has its options and its inventory.
    pub object: Value,
    /// The SHA-256 of its UID and of the fields that its applier owns; absent for a Secret, for an object with a credential, and with `--no-digests`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    digest: Option<String>,
    /// Whether the digest covers a credential, and so must not be saved.
    #[serde(skip)]
    has_credentials: bool,
}

/// All records of a cluster.
#[derive(Clone, Debug, Default)]
pub struct SyncRecords(BTreeMap<ObjectId, SyncRecord>);

impl SyncRecords {
    /// Finds a record. A cluster-scoped object may be asked for with a default namespace.
    pub(crate) fn get(&self, id: &ObjectId) -> Option<&SyncRecord> {
        self.0.get(id).or_else(|| self.0.get(&ObjectId { namespace: String::new(), ..id.clone() }))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&ObjectId, &SyncRecord)> {
        self.0.iter()
    }

    pub(crate) fn omit_digests(&mut self) {
        self.0.values_mut().for_each(|record| record.digest = None);
    }

    pub(crate) fn add(&mut self, records: impl IntoIterator<Item = SyncRecord>) {
        self.0.extend(records.into_iter().map(|record| (ObjectId::of(&record.object), record)));
    }
}

fn is_mark(key: &str) -> bool {
    MARK_PREFIXES.iter().any(|prefix| key.starts_with(prefix))
}

fn deploys(id: &ObjectId) -> bool {
    DEPLOYING_KINDS
        .iter()
        .any(|(version, kind, _)| id.kind == *kind && version.split('/').next() == Some(&id.group))
}

/// Returns whether an object of a file gets a record. It needs only the type and the metadata.
pub(crate) fn is_recorded(object: &Value) -> bool {
    let maps = ["labels", "annotations"].map(|field| object["metadata"][field].as_object());
    deploys(&ObjectId::of(object))
        || maps.into_iter().flatten().flatten().any(|(key, _)| is_mark(key))
}

impl SyncRecord {
    pub(crate) fn new(live: &Value) -> Self {
        let id = ObjectId::of(live);
        let mut shape = json!({"apiVersion": true, "kind": true,
            "metadata": {"name": true, "namespace": true, "uid": true, "ownerReferences": true, "labels": true, "annotations": true}});
        if deploys(&id) {
            shape["spec"] = json!({
                "destination": {"namespace": true}, "syncPolicy": {"automated": true, "syncOptions": true}, "ignoreDifferences": true,
                "prune": true, "force": true, "targetNamespace": true, "commonMetadata": true, "decryption": {}, "postBuild": {"substitute": true, "substituteFrom": {"kind": true}},
                "releaseName": true, "valuesFrom": true, "chart": {"spec": {"version": true}},
            });
            shape["status"] = json!({"inventory": true,
                "resources": {"group": true, "version": true, "kind": true, "namespace": true, "name": true, "hook": true}});
        }

        let mut object = select(live, &shape);
        for pointer in ["/metadata/labels", "/metadata/annotations"] {
            if let Some(Value::Object(marks)) = object.pointer_mut(pointer) {
                marks.retain(|key, _| is_mark(key) || OTHER_MARKS.contains(&key.as_str()));
            }
        }
        if id.is_secret() {
            return Self { object, digest: None, has_credentials: true };
        }
        let fields = owned_fields(live);
        let mut content = fields.clone();
        json_patch::merge(&mut content, &json!({"metadata": null, "status": null}));
        let has_credentials = crate::text::credentials::mask_object(&mut content);
        Self { digest: Some(salted_digest(&object, fields, &DEFAULTS)), object, has_credentials }
    }

    /// Returns the record without the values of Flux's variables, which may be secret.
    pub(crate) fn for_file(&self) -> Self {
        let mut record = self.clone();
        if record.has_credentials {
            record.digest = None;
        }
        if let Some(post_build) = record.object.pointer_mut("/spec/postBuild") {
            *post_build = json!({});
        }
        record
    }

    /// Returns whether applying a manifest changes only the metadata.
    pub(crate) fn is_unchanged_by(&self, manifest: &Value) -> bool {
        [&DEFAULTS[..], &DEFAULTS[..OLDER_DEFAULTS]].iter().any(|defaults| {
            self.digest == Some(salted_digest(&self.object, manifest.clone(), defaults))
        })
    }

    /// Returns whether Flux fills in its manifests with the values of a Secret.
    pub(crate) fn substitutes_secrets(&self) -> bool {
        let mut sources =
            self.object["spec"]["postBuild"]["substituteFrom"].as_array().into_iter().flatten();
        sources.any(|source| source["kind"] == "Secret")
    }
}

/// Returns the fields of a value that `shape` has. A map in `shape` also applies to each item of a list.
fn select(value: &Value, shape: &Value) -> Value {
    match (value, shape) {
        (Value::Array(items), Value::Object(_)) => {
            items.iter().map(|item| select(item, shape)).collect()
        }
        (Value::Object(fields), Value::Object(wanted)) => wanted
            .iter()
            .filter_map(|(key, shape)| Some((key, select(fields.get(key)?, shape))))
            .collect(),
        _ => value.clone(),
    }
}

/// Returns the live values of the fields that the applier has set, or all if that is not known.
fn owned_fields(live: &Value) -> Value {
    let mut entries = live["metadata"]["managedFields"].as_array().into_iter().flatten();
    let applied = entries.find(|entry| {
        entry["operation"] == "Apply"
            && (entry["manager"] == ARGO_MANAGER || entry["manager"] == FLUX_MANAGER)
    });
    if let Some(entry) = applied {
        return FieldSet::from(entry["fieldsV1"].clone()).extract(live);
    }
    let last_applied = live["metadata"]["annotations"][LAST_APPLIED_ANNOTATION].as_str();
    match last_applied.and_then(|text| serde_json::from_str::<Value>(text).ok()) {
        Some(manifest)
            if is_in_effect(&manifest["spec"], &live["spec"]) && live["spec"].is_object() =>
        {
            manifest
        }
        _ => live.clone(),
    }
}

/// Returns whether a live value still has all of its manifest. A controller may drop empty fields.
fn is_in_effect(manifest: &Value, live: &Value) -> bool {
    match (manifest, live) {
        (Value::Object(fields), _) => {
            fields.iter().all(|(key, value)| is_in_effect(value, &live[key]))
        }
        (Value::Array(items), Value::Array(others)) => {
            items.len() == others.len()
                && items.iter().zip(others).all(|(item, other)| is_in_effect(item, other))
        }
        (_, Value::Null) => [Value::Null, json!(false), json!(""), json!([])].contains(manifest),
        _ => manifest == live,
    }
}

/// The UID is the salt, so that the same cluster always gives the same snapshot.
fn salted_digest(record: &Value, mut fields: Value, defaults: &[FieldDefault]) -> String {
    json_patch::merge(
        &mut fields,
        &json!({"apiVersion": null, "kind": null, "metadata": null, "status": null}),
    );
    if deploys(&ObjectId::of(record)) {
        for (parent, key, default) in defaults {
            let items = match fields.pointer_mut(parent) {
                Some(Value::Array(items)) => items.as_mut_slice(),
                Some(single) => std::slice::from_mut(single),
                None => continue,
            };
            for map in items.iter_mut().filter_map(Value::as_object_mut) {
                if map.get(*key).map(Value::to_string).as_deref() == Some(default) {
                    map.remove(*key);
                }
            }
        }
    }
    fields.sort_all_objects();
    let text = json!([record["metadata"]["uid"], record["metadata"]["name"], fields]).to_string();
    BASE64_STANDARD.encode(digest(&SHA256, text.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn release(metadata: &Value, spec: &Value) -> Value {
        json!({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": metadata, "spec": spec})
    }

    #[test]
    fn only_the_fields_of_the_applier_are_compared() {
        let manifest = json!({"spec": {"values": {"a": 1}}});
        let entry = json!({"manager": FLUX_MANAGER, "operation": "Apply", "fieldsV1": {"f:spec": {"f:values": {}}}});
        for metadata in [
            json!({"managedFields": [entry]}),
            json!({"annotations": {LAST_APPLIED_ANNOTATION: manifest.to_string()}}),
        ] {
            let record = |value| {
                SyncRecord::new(&release(
                    &metadata,
                    &json!({"values": {"a": value}, "defaulted": 1}),
                ))
            };
            assert!(record(1).is_unchanged_by(&manifest), "{metadata}");
            assert!(!record(1).is_unchanged_by(&json!({"spec": {}})), "a value is removed");
            assert!(!record(2).is_unchanged_by(&manifest), "the sync reverts an edit");
        }
    }

    #[test]
    fn a_default_in_a_list_is_no_change_and_older_digests_still_match() {
        let with = |source: Value| {
            release(&json!({}), &json!({"postBuild": {"substituteFrom": [source]}}))
        };
        let live = with(json!({"name": "a", "optional": false}));
        let mut record = SyncRecord::new(&live);
        assert!(record.is_unchanged_by(&with(json!({"name": "a"}))));
        assert!(!record.is_unchanged_by(&with(json!({"name": "a", "optional": true}))));

        record.digest =
            Some(salted_digest(&record.object, live.clone(), &DEFAULTS[..OLDER_DEFAULTS]));
        assert!(record.is_unchanged_by(&live));
    }

    #[test]
    fn a_saved_record_has_no_values_and_its_own_salt() {
        let spec = json!({"values": {"a": "hunter2"}, "postBuild": {"substitute": {"A": "hunter2"}}, "prune": true});
        let [first, second] = ["1", "2"].map(|uid| {
            SyncRecord::new(&release(
                &json!({"uid": uid, "annotations": {"note": "hunter2"}}),
                &spec,
            ))
            .for_file()
        });
        assert_eq!(first.object["spec"], json!({"postBuild": {}, "prune": true}));
        assert!(!json!(first).to_string().contains("hunter2"));
        assert_ne!(first.digest, second.digest);
        assert_eq!(SyncRecord::new(&json!({"apiVersion": "v1", "kind": "Secret"})).digest, None);
    }
}
