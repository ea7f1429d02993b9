//! Finds the application or the release that an object belongs to, and its other members.
//!
//! Sources: argoproj/argo-cd: `util/argo/resource_tracking.go`; fluxcd/kustomize-controller:
//! `internal/controller/kustomization_controller.go` and `internal/inventory/inventory.go`.

use std::fmt;

use serde_json::{Value, json};

use crate::checks::rollout::Deleter;
use crate::cluster::change_lookups::ObjectId;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Meta;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::text::shell::shell_quote;
use crate::what_if::deletions;

pub(super) const TRACKING_ID: &str = "argocd.argoproj.io/tracking-id";
pub(super) const ARGO_INSTANCE: &str = "argocd.argoproj.io/instance";
/// Argo CD's mark before version 3. Charts set it, too, so an Application or its field manager must confirm it.
pub(super) const INSTANCE: &str = "app.kubernetes.io/instance";
pub(super) const FLUX_NAME: &str = "kustomize.toolkit.fluxcd.io/name";
pub(super) const FLUX_NAMESPACE: &str = "kustomize.toolkit.fluxcd.io/namespace";

/// The owner that applies an object again.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::what_if) enum Owner {
    /// The name is `NAMESPACE_NAME` for an Application outside of Argo CD's namespace.
    Application(String),
    Kustomization {
        namespace: String,
        name: String,
    },
    Release {
        namespace: String,
        name: String,
    },
}

/// Returns an annotation of an object, or else its label with that key.
pub(super) fn mark<'a>(object: &'a Value, key: &str) -> Option<&'a str> {
    let metadata = &object["metadata"];
    metadata["annotations"][key].as_str().or(metadata["labels"][key].as_str())
}

/// Parses `APPLICATION:GROUP/KIND:NAMESPACE/NAME`.
pub(super) fn parse_tracking_id(text: &str) -> Option<(&str, ObjectId)> {
    let (application, rest) = text.split_once(':')?;
    let (kind, name) = rest.split_once(':')?;
    let ((group, kind), (namespace, name)) = (kind.split_once('/')?, name.split_once('/')?);
    Some((application, ObjectId::new(group, kind, namespace, name)))
}

impl Owner {
    /// Returns the owner that the marks of an object name. `mark` looks one up.
    fn from_marks<'a>(id: &ObjectId, mark: impl Fn(&str) -> Option<&'a str>) -> Option<Self> {
        let pair = |namespace, name| Some((mark(namespace)?.to_owned(), mark(name)?.to_owned()));
        if let Some((name, tracked)) = mark(TRACKING_ID).and_then(parse_tracking_id) {
            // A controller may have copied the annotation from another object.
            return tracked.is_same(id).then(|| Self::Application(name.to_owned()));
        }
        if let Some((namespace, name)) = pair(FLUX_NAMESPACE, FLUX_NAME) {
            return Some(Self::Kustomization { namespace, name });
        }
        if let Some((namespace, name)) =
            pair("meta.helm.sh/release-namespace", "meta.helm.sh/release-name")
        {
            return Some(Self::Release { namespace, name });
        }
        mark(ARGO_INSTANCE).map(|name| Self::Application(name.to_owned()))
    }

    pub(super) fn of(object: &Value) -> Option<Self> {
        Self::from_marks(&ObjectId::of(object), |key| mark(object, key))
    }

    /// Like [`Self::of`], but also recognizes Argo CD's older label.
    pub(super) fn of_live(snapshot: &Snapshot, object: &Value) -> Option<Self> {
        Self::of(object).or_else(|| {
            let owner = Self::Application(mark(object, INSTANCE)?.to_owned());
            if owner.tracks_by_label(snapshot) {
                return Some(owner);
            }
            let (listed, id) = (inventory(owner.resource(snapshot)?), ObjectId::of(object));
            listed.iter().any(|member| ObjectId::of(member).is_same(&id)).then_some(owner)
        })
    }

    /// Returns whether Argo CD has written a workload whose only mark is the label with this name.
    pub(super) fn tracks_by_label(&self, snapshot: &Snapshot) -> bool {
        let kinds = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet].into_iter();
        kinds.flat_map(|kind| snapshot.objects.metas(kind)).any(|meta| self.is_label_of(meta))
    }

    fn is_label_of(&self, meta: &Meta) -> bool {
        matches!(self, Self::Application(_))
            && meta.managed_fields.is_written_by_argo()
            && meta.labels.get_str(INSTANCE) == Some(self.name())
            && !meta.annotations.contains_key(TRACKING_ID)
            && !meta.labels.contains_key(ARGO_INSTANCE)
    }

    /// Returns the API version, the resource, the namespace if it is known, and the name of its object.
    pub(super) fn location(&self) -> Option<(&'static str, &'static str, Option<&str>, &str)> {
        match self {
            Self::Application(full) => {
                let (namespace, name) = full.split_once('_').unzip();
                Some(("argoproj.io/v1alpha1", "applications", namespace, name.unwrap_or(full)))
            }
            Self::Kustomization { namespace, name } => {
                Some(("kustomize.toolkit.fluxcd.io/v1", "kustomizations", Some(namespace), name))
            }
            Self::Release { .. } => None,
        }
    }

    /// Returns its Application or Kustomization, if that was read, and no other has its name.
    pub(super) fn resource<'s>(&self, snapshot: &'s Snapshot) -> Option<&'s Value> {
        let (version, _, namespace, name) = self.location()?;
        let mut all = snapshot.sync_records.iter().filter(|(id, _)| {
            id.name == name
                && id.kind == self.kind()
                && version.starts_with(&format!("{}/", id.group))
                && namespace.is_none_or(|namespace| id.namespace == namespace)
        });
        let (_, first) = all.next()?;
        all.next().is_none().then_some(&first.object)
    }

    /// Returns its members: the objects of the snapshot that have its marks, and those that its
    /// resource lists. One that was not read has only its name.
    pub(super) fn members(&self, snapshot: &Snapshot) -> Vec<Value> {
        let listed = self.resource(snapshot).map(inventory).unwrap_or_default();
        let mut members: Vec<Value> = Vec::new();
        for stub in listed {
            let id = ObjectId::of(&stub);
            match live_object(snapshot, &id) {
                Some(live) if Self::of_live(snapshot, &live).as_ref() == Some(self) => {
                    members.push(live)
                }
                None if deletions::presence(snapshot, &id).is_none() => members.push(stub),
                _ => {}
            }
        }
        // Flux prunes only what its inventory has. A spared object keeps its labels.
        if matches!(self, Self::Kustomization { .. }) && !members.is_empty() {
            return members;
        }

        for (id, record) in snapshot.sync_records.iter() {
            if Self::of(&record.object).as_ref() == Some(self)
                && members.iter().all(|known| !ObjectId::of(known).is_same(id))
            {
                members.extend(live_object(snapshot, id));
            }
        }
        for kind in Kind::ALL.iter().filter(|kind| **kind != Kind::EndpointSlice) {
            for meta in
                snapshot.objects.metas(*kind).filter(|meta| meta.owner_references.is_empty())
            {
                let id = deletions::id_of(*kind, meta);
                let mark = |key: &str| meta.mark(key);
                if (Self::from_marks(&id, mark).as_ref() == Some(self) || self.is_label_of(meta))
                    && members.iter().all(|known| !ObjectId::of(known).is_same(&id))
                {
                    members.extend(live_object(snapshot, &id));
                }
            }
        }
        members
    }

    fn kind(&self) -> &'static str {
        match self {
            Self::Application(_) => "Application",
            Self::Kustomization { .. } => "Kustomization",
            Self::Release { .. } => "release",
        }
    }

    pub(super) fn name(&self) -> &str {
        let (Self::Application(name)
        | Self::Kustomization { name, .. }
        | Self::Release { name, .. }) = self;
        name
    }

    pub(in crate::what_if) const fn deleter(&self) -> Deleter {
        match self {
            Self::Application(_) => Deleter::ArgoCd,
            Self::Kustomization { .. } => Deleter::Flux,
            Self::Release { .. } => Deleter::Helm,
        }
    }

    /// Says how to ask about the whole application or release.
    pub(super) fn step_for_whole(&self) -> String {
        let name = shell_quote(self.name());
        match self {
            Self::Application(_) => {
                let name = shell_quote(&self.name().replacen('_', "/", 1));
                format!("pipe `argocd app manifests {name} --revision REVISION` into `--with -`")
            }
            Self::Kustomization { namespace, .. } => {
                let namespace = shell_quote(namespace);
                format!(
                    "pipe `flux build kustomization {name} -n {namespace} --path DIR` into `--with -`"
                )
            }
            Self::Release { namespace, .. } => {
                format!("use `--with 'helm upgrade {name} CHART -n {}'`", shell_quote(namespace))
            }
        }
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.kind(), self.name())
    }
}

/// Returns the objects that an Application or a Kustomization lists, each with only its name.
pub(super) fn inventory(resource: &Value) -> Vec<Value> {
    let stub = |[group, version, kind, namespace, name]: [&str; 5]| {
        let version =
            if group.is_empty() { version.to_owned() } else { format!("{group}/{version}") };
        json!({"apiVersion": version, "kind": kind, "metadata": {"namespace": namespace, "name": name}})
    };

    let of_argo = array_items(&resource["status"]["resources"]).iter();
    let of_argo = of_argo.filter(|entry| entry["hook"] != true).map(|entry| {
        stub(
            ["group", "version", "kind", "namespace", "name"]
                .map(|field| str_or_empty(&entry[field])),
        )
    });
    // The ID is `NAMESPACE_NAME_GROUP_KIND`, with `__` for each colon in the name of a role.
    let of_flux =
        array_items(&resource["status"]["inventory"]["entries"]).iter().filter_map(|entry| {
            let (namespace, rest) = entry["id"].as_str()?.split_once('_')?;
            let (rest, kind) = rest.rsplit_once('_')?;
            let (name, group) = rest.rsplit_once('_')?;
            Some(stub([
                group,
                str_or_empty(&entry["v"]),
                kind,
                namespace,
                &name.replace("__", ":"),
            ]))
        });
    of_argo.chain(of_flux).collect()
}

/// Returns an object of the cluster: whole if it was read so, or else as the snapshot records it.
pub(super) fn live_object(snapshot: &Snapshot, id: &ObjectId) -> Option<Value> {
    if let Some(whole) = snapshot.change_lookups.whole_object(id) {
        return Some(whole.clone());
    }
    if let Some(record) = snapshot.sync_records.get(id) {
        return Some(record.object.clone());
    }
    let version = if id.group.is_empty() { "v1".to_owned() } else { format!("{}/v1", id.group) };
    let kind = Kind::from_type_meta(&version, &id.kind)?;
    let mut object =
        snapshot.objects.to_json(kind, &deletions::key_of_id(id).namespace, &id.name)?;
    json_patch::merge(&mut object, &json!({"apiVersion": version, "kind": id.kind}));
    Some(object)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copied_tracking_id_names_no_owner() {
        let object = |name| {
            let annotations = json!({TRACKING_ID: "shop:apps/Deployment:app/web"});
            json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "annotations": annotations}})
        };
        assert_eq!(Owner::of(&object("web")), Some(Owner::Application("shop".to_owned())));
        assert_eq!(Owner::of(&object("web-canary")), None);
    }

    #[test]
    fn an_entry_of_flux_may_lack_a_namespace_or_a_group() {
        let entries = ["app_web__Service", "_system__reader_rbac.authorization.k8s.io_ClusterRole"];
        let entries = entries.map(|id| json!({"id": id, "v": "v1"}));
        let listed = inventory(&json!({"status": {"inventory": {"entries": entries}}}));

        assert_eq!(
            listed.iter().map(ObjectId::of).collect::<Vec<_>>(),
            [
                ObjectId::new("", "Service", "app", "web"),
                ObjectId::new("rbac.authorization.k8s.io", "ClusterRole", "", "system:reader"),
            ]
        );
    }
}
