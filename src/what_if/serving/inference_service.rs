//! The Deployments of an InferenceService in the standard mode (kserve/kserve 0.20.0:
//! `pkg/controller/v1beta1/inferenceservice/`, `components/predictor.go` and
//! `reconcilers/deployment/deployment_reconciler.go`).
//!
//! A template is the merge of a component with its ServingRuntime, which is not read. So the
//! difference between the two resources is applied to the running Deployment.

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::Deployment;
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::simulation::apply::edit::{
    ObjectEdit, array_items, existing_object, has_fields_of, str_or_empty,
};

use super::fields::{self, CONTAINER_FIELDS, POD_FIELDS};
use super::{Reaction, Update};

const COMPONENTS: [&str; 3] = ["predictor", "transformer", "explainer"];
const MAIN_CONTAINER: &str = "kserve-container";

/// The fields of a component that do not reach its pod template.
const SCALING_FIELDS: [&str; 3] = ["deploymentStrategy", "maxReplicas", "minReplicas"];

/// The annotations that KServe does not copy to the pods (`serviceAnnotationDisallowedList`).
const UNCOPIED_ANNOTATIONS: [&str; 1] = ["kubectl.kubernetes.io/last-applied-configuration"];

pub(super) fn predict(update: &Update<'_>) -> Option<Reaction> {
    let (old, new) = (&update.old["spec"], &update.new["spec"]);
    let metadata = changed_metadata(update, &update.old["metadata"], &update.new["metadata"]);
    if metadata.is_empty() && !fields::differ(old, new) {
        return Some(Reaction::default());
    }
    // With Knative, a Revision owns the Deployments.
    let deployments = update.snapshot.deployments.loaded_in_namespace(&update.id.namespace).iter();
    let deployments: Vec<&Deployment> = deployments
        .filter(|deployment| {
            let owner = deployment.metadata.controller();
            owner.is_some_and(|owner| {
                owner.kind.as_str() == update.id.kind && owner.name == update.id.name
            })
        })
        .collect();
    if deployments.is_empty() {
        return Some(Reaction::unsimulated("outside the standard mode"));
    }
    Some(match edit_deployments(update, &deployments, &metadata) {
        Ok(edits) => Reaction { edits, ..Reaction::default() },
        Err(field) => Reaction::unsimulated(field),
    })
}

/// Returns the labels and annotations that change, and that reach the pods.
fn changed_metadata<'v>(update: &Update<'_>, old: &'v Value, new: &'v Value) -> Vec<&'v str> {
    let mut names = Vec::new();
    for field in ["labels", "annotations"] {
        let changed = fields::changed(&old[field], &new[field]).into_iter();
        // Helm and KServe add entries that a manifest lacks.
        names.extend(changed.filter(|name| update.shows_removals || !new[field][*name].is_null()));
    }
    names.retain(|name| !UNCOPIED_ANNOTATIONS.contains(name));
    names
}

/// Fails with the name of a setting that KServe reads from the metadata.
fn check_plain_metadata(names: &[&str]) -> Result<(), String> {
    let setting = names.iter().find(|name| {
        name.contains("kserve") || name.contains("kueue") || name.starts_with("autoscaling.")
    });
    setting.map_or(Ok(()), |name| Err((*name).to_owned()))
}

/// Returns the edits for the change, or else the field that is not simulated.
fn edit_deployments(
    update: &Update<'_>,
    deployments: &[&Deployment],
    metadata: &[&str],
) -> Result<Vec<(ObjectEdit, bool)>, String> {
    let (old, new) = (&update.old["spec"], &update.new["spec"]);
    check_plain_metadata(metadata)?;
    if let Some(field) = fields::other_change(old, new, &COMPONENTS) {
        return Err(format!("spec.{field}"));
    }

    let mut edits = Vec::new();
    for name in COMPONENTS {
        let (old, new) = (&old[name], &new[name]);
        let own = deployments
            .iter()
            .filter(|deployment| deployment.metadata.labels.get_str("component") == Some(name));
        let own: Vec<&Deployment> = own.copied().collect();
        if own.is_empty() != new.is_null() {
            return Err(format!("spec.{name}"));
        }
        for deployment in own {
            let component = Component { update, deployment, old, new };
            let mut own_edits =
                component.edits().map_err(|field| format!("spec.{name}.{field}"))?;
            own_edits[0].1 |= !metadata.is_empty();
            edits.append(&mut own_edits);
        }
    }
    Ok(edits)
}

/// A component before and after the change, with one of its Deployments.
struct Component<'a> {
    update: &'a Update<'a>,
    deployment: &'a Deployment,
    old: &'a Value,
    new: &'a Value,
}

impl Component<'_> {
    /// Returns the edit of the Deployment, and then that of its autoscaler.
    fn edits(&self) -> Result<Vec<(ObjectEdit, bool)>, String> {
        let key = WorkloadKey::from_deployment(self.deployment);
        let mut object =
            existing_object(self.update.snapshot, Kind::Deployment, &key.namespace, &key.name)?;
        let changed = fields::changed(self.old, self.new);
        let has_workers = !self.new["workerSpec"].is_null();

        // With workers, each change of the spec reaches the pods as the label `isvc.generation`.
        let mut restarts =
            has_workers && fields::differ(&self.update.old["spec"], &self.update.new["spec"]);
        for field in changed.iter().copied().filter(|field| !SCALING_FIELDS.contains(field)) {
            restarts |= self.edit_template(&mut object["spec"]["template"]["spec"], field)?;
        }
        if changed.contains(&"deploymentStrategy") {
            let strategy = &self.new["deploymentStrategy"];
            // The default is in a ConfigMap, and rolling workers always surge fully.
            if strategy.is_null() || has_workers && strategy["type"] != "Recreate" {
                return Err("deploymentStrategy".to_owned());
            }
            object["spec"]["strategy"] = strategy.clone();
        }

        let mut autoscaler = None;
        if let Some(field) = changed.iter().find(|field| field.ends_with("Replicas")) {
            let least = self.new["minReplicas"].as_i64().unwrap_or(1);
            let most = self.new["maxReplicas"].as_i64().unwrap_or(0).max(least);
            let is_omitted = self.new[*field].is_null() && !self.update.shows_removals;
            if least < 1 || has_workers || is_omitted {
                return Err((*field).to_owned());
            }
            let scaler = find_autoscaler(self.update.snapshot, &key);
            let running = self.deployment.spec.replicas.filter(|_| scaler.is_some());
            object["spec"]["replicas"] = running.unwrap_or(least).clamp(least, most).into();
            if let Some(scaler) = scaler {
                let patch = json!({"spec": {"minReplicas": least, "maxReplicas": most}});
                let name = (key.namespace.as_str(), scaler.metadata.name.as_str());
                autoscaler = Some(ObjectEdit::from_merge_patch(
                    self.update.snapshot,
                    Kind::HorizontalPodAutoscaler,
                    name,
                    &patch,
                )?);
            }
        }
        let edit = ObjectEdit {
            kind: Kind::Deployment,
            namespace: key.namespace,
            name: key.name,
            object: Some(object),
        };
        Ok(std::iter::once((edit, restarts)).chain(autoscaler.map(|edit| (edit, false))).collect())
    }

    /// Applies a changed field to a pod's spec, and returns whether the pods restart.
    fn edit_template(&self, spec: &mut Value, field: &str) -> Result<bool, String> {
        let (old, new) = (&self.old[field], &self.new[field]);
        let has_workers = !self.new["workerSpec"].is_null();
        match (field, array_items(old), array_items(new)) {
            _ if fields::needs_other_config(old, new) => Err(field.to_owned()),
            ("labels" | "annotations", ..) => {
                check_plain_metadata(&fields::changed(old, new)).map(|()| true)
            }
            ("model", ..) => {
                self.edit_container(spec, old, new).map_err(|inner| format!("model.{inner}"))
            }
            ("containers", [old], [new]) => self
                .edit_container(spec, old, new)
                .map_err(|inner| format!("containers[0].{inner}")),
            // Where a field is removed, the value of the runtime may take its place.
            _ if POD_FIELDS.contains(&field) && has_fields_of(new, old) && !has_workers => {
                json_patch::merge(spec, &json!({field: new}));
                Ok(true)
            }
            _ => Err(field.to_owned()),
        }
    }

    fn edit_container(&self, spec: &mut Value, old: &Value, new: &Value) -> Result<bool, String> {
        let mut containers = spec["containers"].as_array_mut().into_iter().flatten();
        let mut main = containers.find(|container| container["name"] == MAIN_CONTAINER);
        let mut restarts = false;
        for field in fields::changed(old, new) {
            let (old, new) = (&old[field], &new[field]);
            match field {
                // KServe's webhook fills in the requests and limits that a manifest lacks.
                "resources" if !self.update.shows_removals && !changes_set_fields(old, new) => {
                    continue;
                }
                "storageUri" if is_same_storage(str_or_empty(old), str_or_empty(new)) => {}
                "args" | "command" | "env" | "image"
                    if !new.is_null() || self.update.shows_removals => {}
                _ if CONTAINER_FIELDS.contains(&field)
                    && self.new["workerSpec"].is_null()
                    && (has_fields_of(new, old)
                        || field == "resources" && !self.update.shows_removals) => {}
                _ => return Err(field.to_owned()),
            }
            if let Some(container) =
                main.as_mut().filter(|_| field != "storageUri" && !new.is_null())
            {
                json_patch::merge(container, &json!({field: new}));
            }
            restarts = true;
        }
        Ok(restarts)
    }
}

/// Returns whether `new` gives any of its own fields another value.
fn changes_set_fields(old: &Value, new: &Value) -> bool {
    let mut merged = old.clone();
    if !new.is_null() {
        json_patch::merge(&mut merged, new);
    }
    fields::differ(old, &merged)
}

/// Returns whether two addresses of a model give its pods the same volumes.
fn is_same_storage(old: &str, new: &str) -> bool {
    match (old.split_once("://"), new.split_once("://")) {
        (Some(("pvc", old)), Some(("pvc", new))) => old.split('/').next() == new.split('/').next(),
        (Some((old, _)), Some((new, _))) => old == new,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_scheme_or_claim_is_other_storage() {
        assert!(
            is_same_storage("hf://a/one", "hf://a/two")
                && is_same_storage("pvc://a/one", "pvc://a/two")
        );
        assert!(
            !is_same_storage("pvc://a/one", "pvc://b/one") && !is_same_storage("hf://a", "pvc://a")
        );
        assert!(!is_same_storage("", "hf://a"));
    }
}
