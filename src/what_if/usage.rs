//! Decides what depends on a deleted object. A kind without a rule is unchecked.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::checks::change;
use crate::checks::change::references::{self, Reference};
use crate::checks::rollout::{Deletion, DeletionCause, Usage};
use crate::cluster::change_lookups::ObjectId;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::document::coverage::{Coverage, Reason};
use crate::document::gap::Gap;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::edit::array_items;

use super::deletions::{Deleted, key_of_id};
use super::manifest::{Manifests, key_of};
use super::{definitions, other_kinds, routes};

/// Kinds whose deletion stops no pod, and cuts off no client.
const DISPENSABLE_KINDS: [&str; 22] = [
    "CertificateSigningRequest",
    "ClusterTrustBundle",
    "ControllerRevision",
    "CronJob",
    "Event",
    "FlowSchema",
    "HorizontalPodAutoscaler",
    "Job",
    "Lease",
    "LimitRange",
    "MutatingAdmissionPolicy",
    "MutatingAdmissionPolicyBinding",
    "MutatingWebhookConfiguration",
    "NetworkPolicy",
    "PodDisruptionBudget",
    "PodTemplate",
    "PriorityLevelConfiguration",
    "ResourceQuota",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration",
    "VolumeAttributesClass",
];

const WORKLOAD_KINDS: [Kind; 3] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];

/// The objects that remain after a change, with what they need.
pub(super) struct Remaining<'a> {
    manifests: &'a Manifests,
    before: &'a Snapshot,
    after: &'a Snapshot,
    objects: Vec<&'a Value>,
    pub needs: Vec<(WorkloadKey, Reference)>,
}

impl<'a> Remaining<'a> {
    pub(super) fn new(
        manifests: &'a Manifests,
        (before, after): (&'a Snapshot, &'a Snapshot),
        deleted: &[Deleted],
    ) -> Self {
        let stays = |id: &ObjectId| !deleted.iter().any(|it| it.is_final() && it.id.is_same(id));
        let objects = Vec::from_iter(manifests.documents().filter(|it| stays(&ObjectId::of(it))));
        let mut needs = Vec::new();
        // A Job has run by the time that Helm deletes anything, or is about to end.
        for object in objects.iter().filter(|it| it["kind"] != "Job") {
            let (key, id) = (key_of(object), ObjectId::of(object));
            let mut found = match other_kinds::is_custom_resource(&id) {
                true => references::required(&object["spec"], &id.namespace),
                false => references::of_object(object),
            };
            // The stored template keeps an account that the manifest omits.
            if let Some(stored) = workloads::pod_template(after, &key)
                && let Some(account) = &stored.spec.service_account_name
                && found.iter().all(|need| need.id.kind != "ServiceAccount")
            {
                let id = ObjectId::new("", "ServiceAccount", &id.namespace, account);
                found.push(Reference { id, keys: Vec::new() });
            }
            needs.extend(found.into_iter().map(|need| (key.clone(), need)));
        }
        let mut remaining = Self { manifests, before, after, objects, needs };
        if !deleted.is_empty() || !before.change_lookups.pods.is_empty() {
            remaining.add_other_workloads();
        }
        // The pods of a deleted workload are still in the snapshot.
        remaining.needs.retain(|(user, _)| {
            !deleted.iter().any(|gone| gone.is_final() && key_of_id(&gone.id) == *user)
        });
        remaining
    }

    /// Adds the needs of the workloads that are no part of the change.
    fn add_other_workloads(&mut self) {
        let own = BTreeSet::from_iter(self.objects.iter().map(|it| key_of(it)));
        let mut specs = Vec::new();
        for kind in WORKLOAD_KINDS {
            for meta in self.after.objects.metas(kind) {
                let key = WorkloadKey::new(kind.info().kind, &meta.namespace, &meta.name);
                let template = workloads::pod_template(self.after, &key);
                specs.extend(
                    template.and_then(|it| serde_json::to_value(&it.spec).ok()).map(|it| (key, it)),
                );
            }
        }
        for whole in self.before.change_lookups.pods.values().flatten() {
            let id = ObjectId::of(whole);
            let pod = self.after.pods.find(&id.namespace, &id.name).filter(|it| !it.is_finished());
            let key = pod.and_then(|pod| workloads::workload_key(self.before, pod));
            specs.extend(key.map(|key| (key, whole["spec"].clone())));
        }
        for (key, spec) in specs.iter().filter(|(key, _)| !own.contains(key)) {
            let found = references::required(spec, &key.namespace);
            self.needs.extend(found.into_iter().map(|it| (key.clone(), it)));
        }
    }

    fn users(&self, needs: impl Fn(&Reference) -> bool) -> BTreeSet<WorkloadKey> {
        self.needs.iter().filter(|(_, it)| needs(it)).map(|(key, _)| key.clone()).collect()
    }

    /// Returns the keys that a Secret or a ConfigMap loses, although a pod needs them.
    pub(super) fn lost_keys(&self) -> Vec<Deletion> {
        let mut lost = Vec::new();
        for object in
            self.objects.iter().filter(|it| it["kind"] == "Secret" || it["kind"] == "ConfigMap")
        {
            let id = ObjectId::of(object);
            let whole = self.before.change_lookups.whole_object(&id);
            let Some(previous) = self.manifests.previous_content(object).or(whole) else {
                continue;
            };
            let needed =
                self.needs.iter().filter(|(_, it)| it.id == id).flat_map(|(_, it)| &it.keys);
            // The API server moves `stringData` to `data`, where a patch of the former leaves it.
            let is_patched = !self.manifests.is_recreated(object)
                && self
                    .manifests
                    .release_of(object)
                    .is_some_and(|release| !release.options.force_replace);
            let stays = |key: &str| {
                is_patched
                    && previous["data"].get(key).is_none()
                    && previous["stringData"].get(key).is_some()
            };
            for key in BTreeSet::from_iter(needed) {
                if references::has_key(previous, key)
                    && !references::has_key(object, key)
                    && !stays(key)
                {
                    let users = self.users(|it| it.id == id && it.keys.contains(key));
                    let cause = DeletionCause::Key(key.clone());
                    lost.push(Deletion {
                        key: key_of(object),
                        deleter: self.manifests.deleter(),
                        cause,
                        usage: Usage::NeededBy(users),
                    });
                }
            }
        }
        lost
    }

    /// Returns what depends on a deleted object, or else why nothing does.
    pub(super) fn usage(&self, deleted: &Deleted) -> Result<Usage, Coverage> {
        let Deleted { id, cause } = deleted;
        let unused = Coverage::Harmless(Reason::Unused);
        let found = match id.kind.as_str() {
            kind if routes::KINDS.contains(&kind) => self.route_usage(deleted),
            _ if other_kinds::is_custom_resource(id) => self.custom_resource_usage(id),
            "Deployment" | "StatefulSet" | "DaemonSet" | "PersistentVolumeClaim" => {
                Some(Usage::Simulated)
            }
            "Service" if cause.is_recreation() => self.recreated_service_usage(id),
            "Service" | "Node" => return Err(Coverage::Simulated),
            "Namespace" | definitions::KIND => Some(Usage::Container),
            "Pod" | "ReplicaSet" | "ReplicationController" => self.pods_usage(id),
            "ServiceAccount" if cause.is_recreation() => self.token_usage(id),
            "PersistentVolume" => (self.before.volumes.find("", &id.name))
                .and_then(|volume| volume.spec.claim_ref.as_ref())
                .map(|claim| in_use(format!("claim {} is bound to it", claim.name))),
            _ if !deleted.is_final() => None,
            "Secret" | "ConfigMap" | "ServiceAccount" | "PriorityClass" | "RuntimeClass" => {
                self.pod_dependency_usage(id)
            }
            "Role" | "ClusterRole" => self.role_usage(id),
            "RoleBinding" | "ClusterRoleBinding" => self.binding_usage(id),
            "StorageClass" | "ResourceClaimTemplate" => {
                let user = self.objects.iter().find(|it| creates_claims(it, &id.name));
                user.map(|it| in_use(format!("{} needs it for its next pod", key_of(it).name)))
            }
            "IngressClass" => self.ingress_class_usage(id),
            "APIService" => Some(in_use("the cluster no longer serves its API")),
            kind if DISPENSABLE_KINDS.contains(&kind) => {
                return Err(Coverage::Harmless(Reason::ListedKind));
            }
            _ => {
                let why = "the deletion of this kind is not simulated";
                return Err(Coverage::unchecked(
                    Gap::undecided(format!("what needs {id}"), why).decisive(),
                ));
            }
        };
        found.ok_or(unused)
    }

    fn pod_dependency_usage(&self, id: &ObjectId) -> Option<Usage> {
        let is_custom = |it: &Value| other_kinds::is_custom_resource(&ObjectId::of(it));
        if self.objects.iter().any(|it| is_custom(it) && references::generates(it, id)) {
            return None;
        }
        let users = self.users(|it| it.id.is_same(id));
        if !users.is_empty() {
            return Some(Usage::NeededBy(users));
        }
        let user = self.objects.iter().filter(|_| id.is_secret()).find(|it| {
            let places = [
                &references::pod_spec(it)["imagePullSecrets"],
                &it["imagePullSecrets"],
                &it["spec"]["tls"],
            ];
            places.iter().any(|place| references::mentions(place, &id.name))
        });
        user.map(|it| in_use(format!("{} still refers to it", ObjectId::of(it))))
    }

    /// A token is bound to the UID of its account (`pkg/serviceaccount/claims.go`).
    fn token_usage(&self, id: &ObjectId) -> Option<Usage> {
        let mut users = self.users(|it| it.id.is_same(id)).into_iter();
        let user = users.find(|key| self.has_ready_pod(key))?;
        Some(in_use(format!(
            "the API server rejects the tokens of the running pods of {}",
            user.name
        )))
    }

    fn has_ready_pod(&self, key: &WorkloadKey) -> bool {
        let mut pods = self.before.pods.loaded_in_namespace(&key.namespace);
        pods.any(|pod| {
            let own = workloads::workload_key(self.before, pod);
            health::has_worked(pod) && own.map_or(key.name == pod.metadata.name, |own| own == *key)
        })
    }

    fn pods_usage(&self, id: &ObjectId) -> Option<Usage> {
        self.has_ready_pod(&key_of_id(id)).then(|| in_use("its pods stop immediately"))
    }

    fn recreated_service_usage(&self, id: &ObjectId) -> Option<Usage> {
        self.before.services.find(&id.namespace, &id.name)?;
        Some(in_use("its address changes, and its clients lose their connections"))
    }

    fn route_usage(&self, deleted: &Deleted) -> Option<Usage> {
        if !deleted.is_final() {
            return Some(in_use("its clients are cut off until it is created again"));
        }
        let route = self.manifests.last_known_manifest(&deleted.id).unwrap_or(&Value::Null);
        let added = self.objects.iter().filter(|it| self.manifests.previous_manifest(it).is_none());
        routes::deletion_consequence(route, added.copied()).map(in_use)
    }

    /// A controller ignores an Ingress whose class is missing (kubernetes/ingress-nginx:
    /// `internal/ingress/controller/store/store.go`).
    fn ingress_class_usage(&self, id: &ObjectId) -> Option<Usage> {
        let is_own = |name: &str| {
            self.manifests
                .last_known_manifest(&ObjectId::new("networking.k8s.io", "Ingress", "", name))
                .is_some()
        };
        let mut written =
            self.objects.iter().filter(|object| object["spec"]["ingressClassName"] == id.name);
        let mut others = self.before.ingresses.loaded().iter().filter(|ingress| {
            ingress.spec.ingress_class_name == id.name && !is_own(&ingress.metadata.name)
        });
        let user = written
            .next()
            .map(|object| key_of(object).name)
            .or_else(|| Some(others.next()?.metadata.name.clone()))?;
        Some(in_use(format!("Ingress {user} names it, and loses its controller")))
    }

    fn custom_resource_usage(&self, id: &ObjectId) -> Option<Usage> {
        let object = self.manifests.last_known_manifest(id).unwrap_or(&Value::Null);
        let mut generated = self.needs.iter().filter(|(_, it)| {
            it.is_config()
                && it.id.namespace == id.namespace
                && references::generates(object, &it.id)
                && !self.objects.iter().any(|other| {
                    ObjectId::of(other) == it.id || references::generates(other, &it.id)
                })
        });
        match other_kinds::runs_pods(self.before, object) {
            true => Some(in_use("its operator stops its pods, and may delete their data")),
            false => generated.next().map(|(user, it)| {
                in_use(format!("it maintains {}, which {} needs", it.id, user.name))
            }),
        }
    }

    fn bindings(&self) -> impl Iterator<Item = &&'a Value> {
        self.objects.iter().filter(|it| it["roleRef"].is_object())
    }

    /// Returns a workload that runs as one of the subjects of a binding, with its account.
    fn subject_users(&self, binding: &Value) -> Vec<(WorkloadKey, ObjectId)> {
        let accounts = accounts_of(binding).into_iter();
        accounts.filter_map(|id| Some((self.users(|it| it.id == id).pop_first()?, id))).collect()
    }

    fn role_usage(&self, id: &ObjectId) -> Option<Usage> {
        let refers =
            |it: &&&Value| it["roleRef"]["name"] == id.name && it["roleRef"]["kind"] == id.kind;
        let (user, _) =
            self.bindings().filter(refers).find_map(|it| self.subject_users(it).pop())?;
        Some(in_use(format!("{} loses its permissions", user.name)))
    }

    /// Charts often move rules between roles, so only the last binding of an account counts.
    fn binding_usage(&self, id: &ObjectId) -> Option<Usage> {
        let mut users = self.subject_users(self.manifests.last_known_manifest(id)?).into_iter();
        let is_bound =
            |account: &ObjectId| self.bindings().any(|it| accounts_of(it).contains(account));
        let (user, _) = users.find(|(_, account)| !is_bound(account))?;
        Some(in_use(format!("{} loses its permissions", user.name)))
    }
}

fn in_use(consequence: impl Into<String>) -> Usage {
    Usage::Other(consequence.into())
}

/// Returns the service accounts among the subjects of a binding.
fn accounts_of(binding: &Value) -> Vec<ObjectId> {
    let accounts = change::accounts_of(binding);
    accounts.map(|(namespace, name)| ObjectId::new("", "ServiceAccount", namespace, name)).collect()
}

/// Returns whether a workload creates claims from the class or the template with this name.
fn creates_claims(workload: &Value, name: &str) -> bool {
    let templates = array_items(&workload["spec"]["volumeClaimTemplates"]).iter();
    let volumes = array_items(&references::pod_spec(workload)["volumes"]).iter();
    let mut claims = templates.chain(volumes.map(|it| &it["ephemeral"]["volumeClaimTemplate"]));
    claims.any(|it| it["spec"]["storageClassName"] == name)
        || references::mentions(&references::pod_spec(workload)["resourceClaims"], name)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_subject_defaults_to_the_namespace_of_its_binding() {
        let binding = json!({"metadata": {"namespace": "app"}, "subjects": [
            {"kind": "ServiceAccount", "name": "a"},
            {"kind": "ServiceAccount", "name": "b", "namespace": "other"},
            {"kind": "Group", "name": "c"}]});
        let accounts = accounts_of(&binding).into_iter().map(|it| (it.namespace, it.name));
        let expected = [("app", "a"), ("other", "b")].map(|(a, b)| (a.to_owned(), b.to_owned()));
        assert_eq!(Vec::from_iter(accounts), expected);
    }

    #[test]
    fn claim_templates_and_ephemeral_volumes_need_their_class() {
        let claim = json!({"spec": {"storageClassName": "fast"}});
        let set = json!({"kind": "StatefulSet", "spec": {"volumeClaimTemplates": [claim]}});
        let deployment = json!({"kind": "Deployment", "spec": {"template": {"spec": {
            "volumes": [{"ephemeral": {"volumeClaimTemplate": claim}}]}}}});
        for workload in [set, deployment] {
            assert!(creates_claims(&workload, "fast"));
            assert!(!creates_claims(&workload, "slow"));
        }
    }
}
