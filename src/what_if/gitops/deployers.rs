//! Reports a changed resource that deploys other manifests, with the command that predicts those.

use serde_json::Value;

use crate::checks::rollout::Deployer;
use crate::cluster::change_lookups::ObjectId;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::text::shell::shell_quote;
use crate::what_if::manifest::{Manifests, key_of};

use super::Owner;

fn is_helm_release(id: &ObjectId) -> bool {
    (id.group.as_str(), id.kind.as_str()) == ("helm.toolkit.fluxcd.io", "HelmRelease")
}

/// Says how to predict what a resource deploys, if it is one of Argo CD or Flux.
fn step_for(resource: &Value) -> Option<String> {
    let id = ObjectId::of(resource);
    if is_helm_release(&id) {
        return Some(format!(
            "predict its upgrade with `--with {}`",
            shell_quote(&helm_command(resource))
        ));
    }
    let ObjectId { group, kind, namespace, name } = id;
    match (group.as_str(), kind.as_str()) {
        ("argoproj.io", "Application") => Some(format!(
            "render its new source, and pipe that into `--with -`. For a new revision, run `argocd app manifests {} --revision REVISION`",
            shell_quote(&name)
        )),
        ("kustomize.toolkit.fluxcd.io", "Kustomization") => Some(format!(
            "{}, with `--kustomization-file FILE`",
            Owner::Kustomization { namespace, name }.step_for_whole()
        )),
        _ => None,
    }
}

/// Follows fluxcd/helm-controller: `api/v2/helmrelease_types.go`, GetReleaseName.
fn helm_command(resource: &Value) -> String {
    let (id, spec) = (ObjectId::of(resource), &resource["spec"]);
    let target = spec["targetNamespace"].as_str();
    let default_name = target.map_or(id.name.clone(), |target| format!("{target}-{}", id.name));
    let name = shell_quote(spec["releaseName"].as_str().unwrap_or(&default_name));
    let version = spec["chart"]["spec"]["version"].as_str().map(shell_quote);
    let version = version.map(|version| format!(" --version {version}")).unwrap_or_default();
    format!(
        "helm upgrade {name} CHART{version} -n {} -f VALUES",
        shell_quote(target.unwrap_or(&id.namespace))
    )
}

pub(in crate::what_if) fn of_changed_resource(resource: &Value) -> Option<Deployer> {
    let message =
        format!("{} changes, and what it deploys is not simulated", ObjectId::of(resource));
    Some(Deployer { key: key_of(resource), message, step: step_for(resource)? })
}

/// Returns the namespace that a new resource deploys to, if no pod runs there.
pub(in crate::what_if) fn empty_target<'r>(
    snapshot: &Snapshot,
    resource: &'r Value,
) -> Option<&'r str> {
    let spec = &resource["spec"];
    let own = if is_helm_release(&ObjectId::of(resource)) {
        resource["metadata"]["namespace"].as_str()
    } else {
        None
    };
    let target =
        spec["destination"]["namespace"].as_str().or(spec["targetNamespace"].as_str()).or(own)?;
    (snapshot.pods.all().is_ok() && snapshot.pods.loaded_in_namespace(target).next().is_none())
        .then_some(target)
}

pub(in crate::what_if) fn of_new_resource(resource: &Value) -> Deployer {
    let message =
        format!("{} is new, and what it deploys is not simulated", ObjectId::of(resource));
    Deployer {
        key: key_of(resource),
        message,
        step: "render its source, and pipe that into `--with -`".to_owned(),
    }
}

/// Returns the HelmReleases that take values from a changed ConfigMap or Secret.
pub(in crate::what_if) fn reading(
    snapshot: &Snapshot,
    manifests: &Manifests,
    config: &ObjectId,
) -> Vec<Deployer> {
    let reads = |resource: &&Value| {
        let (id, mut sources) =
            (ObjectId::of(resource), array_items(&resource["spec"]["valuesFrom"]).iter());
        is_helm_release(&id)
            && id.namespace == config.namespace
            && sources.any(|source| {
                source["kind"] == config.kind && str_or_empty(&source["name"]) == config.name
            })
    };
    let resources = manifests
        .others
        .iter()
        .chain(snapshot.sync_records.iter().map(|(_, record)| &record.object));
    let deployer = |resource: &Value| {
        let message = format!(
            "{config} has the values of {}, whose upgrade is not simulated",
            ObjectId::of(resource)
        );
        Some(Deployer { key: key_of(resource), message, step: step_for(resource)? })
    };
    resources.filter(reads).filter_map(deployer).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_name_of_a_release_starts_with_its_target_namespace() {
        let command = |spec| {
            helm_command(&json!({"metadata": {"name": "shop", "namespace": "flux"}, "spec": spec}))
        };
        assert_eq!(command(json!({})), "helm upgrade shop CHART -n flux -f VALUES");
        assert_eq!(
            command(json!({"targetNamespace": "app", "chart": {"spec": {"version": "1.2.3"}}})),
            "helm upgrade app-shop CHART --version 1.2.3 -n app -f VALUES"
        );
    }
}
