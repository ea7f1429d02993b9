//! Extracts the few facts that the rules need from `metadata.managedFields`
//! (`k8s.io/apimachinery/pkg/apis/meta/v1/types.go`).

use std::collections::BTreeSet;
use std::fmt;

use compact_str::CompactString;
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::slim::{is_zero, nullable};
use super::{FieldSet, Time};
use crate::cluster::sync_records::ARGO_MANAGER;

/// HorizontalPodAutoscaler API versions that no supported Kubernetes version serves.
pub(super) const REMOVED_HPA_VERSIONS: [&str; 2] = ["autoscaling/v2beta1", "autoscaling/v2beta2"];

/// The field manager of this plugin's changes.
pub(crate) const FIELD_MANAGER: &str = "gpustack-ha";

/// Helm's field manager.
pub(crate) const HELM: &str = "helm";

/// The field manager of `kubectl apply`.
pub(crate) const CLIENT_SIDE_APPLY: &str = "kubectl-client-side-apply";

/// A summary of `managedFields`: the removed API version that a field manager still writes the
/// object with, the manager that cordoned a node, and who set which fields of a workload.
///
/// A manager that has moved to a newer version keeps its old entry for the fields that did not
/// change. Such an entry is ignored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ManagedFields(Option<Box<ManagedSummary>>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct ManagedSummary {
    removed: Option<u8>,
    cordon: Option<CordonRecord>,
    /// The entries of a workload or a PDB. The first is that of its creator, who owns the selector.
    /// Only that one has a time, which is the newest of all.
    workload: Vec<Entry>,
    /// The other entries of this plugin, which prove a recorded change.
    own: Vec<Entry>,
    /// Whether Argo CD has written the object.
    has_argo: bool,
}

/// The field manager that set `spec.unschedulable`, and when it did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CordonRecord {
    /// Name of the field manager, such as `kubectl`.
    pub manager: CompactString,
    pub time: Time,
}

/// The side on which a manifest is merged into its object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Applier {
    /// Helm 3 and `kubectl apply`. Their entry also has the fields that the server defaulted.
    Client,
    /// Helm 4, Flux and `kubectl apply --server-side`.
    Server,
}

/// A field that a fix changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OwnedField {
    Replicas,
    Strategy,
    Spread,
    /// `minAvailable` or `maxUnavailable` of a PDB.
    BudgetThreshold,
}

impl ManagedFields {
    /// Returns the removed API version that a manager still uses, if any.
    pub(crate) fn removed_api_version(&self) -> Option<&'static str> {
        REMOVED_HPA_VERSIONS.get(usize::from(self.0.as_ref()?.removed?)).copied()
    }

    fn workload(&self) -> Option<(&Entry, &[Entry])> {
        self.0.as_ref()?.workload.split_first()
    }

    /// Returns when a manager of a workload's spec last wrote to it. Older snapshots lack that.
    pub(crate) fn last_write(&self) -> Time {
        self.workload().map(|(creator, _)| creator.time).unwrap_or_default()
    }

    /// Returns the pod spec fields, and `strategy`, that were set by managers other than the
    /// workload's creator. Returns `None` if that is not known.
    pub(crate) fn edited_fields(&self) -> Option<BTreeSet<&str>> {
        let mut fields = BTreeSet::new();
        for Entry { fields: Fields { spec }, .. } in self.workload()?.1 {
            let pod_spec = spec.template.as_ref().and_then(|it| it.field("spec"));
            fields.extend(pod_spec.into_iter().flat_map(FieldSet::field_names));
            fields.extend(
                spec.strategy.as_ref().or(spec.update_strategy.as_ref()).map(|_| "strategy"),
            );
        }
        Some(fields)
    }

    /// Returns the fields of the pod template that were set by hand, and not by a manifest.
    pub(super) fn template_edits(&self) -> impl Iterator<Item = &FieldSet> {
        let editors = self.workload().into_iter().flat_map(|(_, editors)| editors);
        let by_hand = editors.filter(|it| !it.is_apply() && it.manager != CLIENT_SIDE_APPLY);
        by_hand.filter_map(|it| it.fields.spec.template.as_ref())
    }

    pub(crate) fn is_written_by_argo(&self) -> bool {
        self.0.as_ref().is_some_and(|summary| summary.has_argo)
    }

    /// Returns whether Helm applies the workload on the server, as Helm 4 does.
    pub(crate) fn is_applied_by_helm(&self) -> bool {
        self.workload().is_some_and(|(creator, _)| creator.is_apply() && creator.manager == HELM)
            && !self.has_left_server_side()
    }

    /// Returns whether Helm 4 has applied it on the server, and later with `--server-side=false`.
    /// Helm keeps that method, and deletes the newer entry if it returns (`pkg/action/upgrade.go`).
    pub(crate) fn has_left_server_side(&self) -> bool {
        self.workload().is_some_and(|(creator, editors)| {
            creator.is_apply()
                && creator.manager == HELM
                && editors.iter().any(|entry| entry.manager == HELM && !entry.is_apply())
        })
    }

    /// Returns whether Helm applies the object on the server, and conflicts if it changes `field`.
    pub(crate) fn is_taken_from_helm(&self, field: OwnedField) -> bool {
        let mut editors = self.workload().into_iter().flat_map(|(_, editors)| editors);
        self.is_applied_by_helm() && editors.any(|entry| entry.manager != HELM && entry.owns(field))
    }

    /// Returns whether only the creator set `spec.replicas`, or `None` if that is not known.
    pub(crate) fn creator_owns_replicas(&self) -> Option<bool> {
        let (creator, editors) = self.workload().filter(|(it, _)| !it.manager.is_empty())?;
        let owns = |entry: &Entry| entry.fields.spec.replicas.is_some();
        Some(owns(creator) && !editors.iter().any(owns))
    }

    /// Returns whether the creator's manifest is known to have no `spec.replicas`.
    pub(crate) fn omits_replicas(&self) -> bool {
        // An edit takes the field from the creator, which hides whether the manifest has it.
        self.workload().is_some_and(|(creator, editors)| {
            std::iter::once(creator)
                .chain(editors)
                .all(|entry| entry.fields.spec.replicas.is_none())
        })
    }

    /// Returns how the creator applies the object, if that is known.
    pub(crate) fn applier(&self) -> Option<Applier> {
        let (creator, _) = self.workload()?;
        if creator.is_apply() && !self.has_left_server_side() {
            return Some(Applier::Server);
        }
        [HELM, CLIENT_SIDE_APPLY].contains(&creator.manager.as_str()).then_some(Applier::Client)
    }

    /// Returns whether the creator owns a field below the strategy, given by its path.
    pub(crate) fn creator_owns_in_strategy(&self, path: &[&str]) -> bool {
        let spec = self.workload().map(|(creator, _)| &creator.fields.spec);
        let strategy =
            spec.and_then(|spec| spec.strategy.as_ref().or(spec.update_strategy.as_ref()));
        path.iter().fold(strategy, |fields, name| fields?.field(name)).is_some()
    }

    /// Returns whether the creator set the parameters of a Deployment's rolling update.
    pub(crate) fn creator_owns_rolling_update(&self) -> bool {
        let strategy = self.workload().and_then(|(it, _)| it.fields.spec.strategy.as_ref());
        let rolling = strategy.and_then(|it| it.field("rollingUpdate"));
        rolling.is_some_and(|it| it.field("maxSurge").and(it.field("maxUnavailable")).is_some())
    }

    /// Returns the other managers of a workload, each with its fields.
    pub(crate) fn editors(&self) -> impl Iterator<Item = (&str, FieldSet)> {
        let editors = self.workload().into_iter().flat_map(|(_, editors)| editors);
        editors.map(|it| (it.manager.as_str(), super::from_json(&it.fields).unwrap_or_default()))
    }

    /// Returns who cordoned the node and when, if that is recorded.
    pub fn cordon(&self) -> Option<&CordonRecord> {
        self.0.as_ref()?.cordon.as_ref()
    }
}

/// One `managedFields` entry. Most pods of a large cluster have several, so the short strings are
/// stored inline to avoid allocations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(rename_all = "camelCase", default)]
struct Entry {
    #[serde(deserialize_with = "nullable")]
    manager: CompactString,
    #[serde(deserialize_with = "nullable")]
    api_version: CompactString,
    #[serde(deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    operation: CompactString,
    #[serde(skip_serializing_if = "is_zero")]
    time: Time,
    #[serde(rename = "fieldsV1", deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    fields: Fields,
}

impl Entry {
    fn is_apply(&self) -> bool {
        self.operation == "Apply"
    }

    fn owns(&self, field: OwnedField) -> bool {
        let spec = &self.fields.spec;
        match field {
            OwnedField::Replicas => spec.replicas.is_some(),
            OwnedField::Strategy => spec.strategy.is_some() || spec.update_strategy.is_some(),
            OwnedField::Spread => {
                let pod_spec = spec.template.as_ref().and_then(|template| template.field("spec"));
                pod_spec
                    .is_some_and(|pod_spec| pod_spec.field("topologySpreadConstraints").is_some())
            }
            OwnedField::BudgetThreshold => {
                spec.min_available.is_some() || spec.max_unavailable.is_some()
            }
        }
    }
}

/// An entry's `fieldsV1`, reduced to the fields that a rule reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(default)]
struct Fields {
    #[serde(rename = "f:spec", deserialize_with = "nullable")]
    spec: SpecFields,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(default)]
struct SpecFields {
    #[serde(rename = "f:unschedulable", skip_serializing_if = "Option::is_none")]
    unschedulable: Option<Nothing>,
    #[serde(rename = "f:selector", skip_serializing_if = "Option::is_none")]
    selector: Option<Nothing>,
    #[serde(rename = "f:replicas", skip_serializing_if = "Option::is_none")]
    replicas: Option<Nothing>,
    #[serde(rename = "f:strategy", skip_serializing_if = "Option::is_none")]
    strategy: Option<FieldSet>,
    #[serde(rename = "f:updateStrategy", skip_serializing_if = "Option::is_none")]
    update_strategy: Option<FieldSet>,
    #[serde(rename = "f:template", skip_serializing_if = "Option::is_none")]
    template: Option<FieldSet>,
    #[serde(rename = "f:minAvailable", skip_serializing_if = "Option::is_none")]
    min_available: Option<Nothing>,
    #[serde(rename = "f:maxUnavailable", skip_serializing_if = "Option::is_none")]
    max_unavailable: Option<Nothing>,
    #[serde(rename = "f:unhealthyPodEvictionPolicy", skip_serializing_if = "Option::is_none")]
    unhealthy_pod_eviction_policy: Option<Nothing>,
    #[serde(rename = "f:minReplicas", skip_serializing_if = "Option::is_none")]
    min_replicas: Option<Nothing>,
    #[serde(rename = "f:maxReplicas", skip_serializing_if = "Option::is_none")]
    max_replicas: Option<Nothing>,
    #[serde(rename = "f:suspend", skip_serializing_if = "Option::is_none")]
    suspend: Option<Nothing>,
}

/// Returns the index in [`REMOVED_HPA_VERSIONS`] of the first version whose manager has no entry
/// with another API version that is still served.
fn removed_version_in_use(entries: &[Entry]) -> Option<usize> {
    let removed_index = |entry: &Entry| {
        REMOVED_HPA_VERSIONS.iter().position(|removed| *removed == entry.api_version)
    };
    let has_moved_on = |old: &Entry| {
        entries.iter().any(|entry| entry.manager == old.manager && removed_index(entry).is_none())
    };
    entries.iter().find_map(|entry| removed_index(entry).filter(|_| !has_moved_on(entry)))
}

/// Returns the entries of a workload or a PDB, with its creator's first, or none for another kind.
fn workload_entries(mut entries: Vec<Entry>) -> Vec<Entry> {
    let creates = |entry: &&Entry| {
        let spec = &entry.fields.spec;
        spec.selector.is_some()
            && (spec.template.is_some() || entry.api_version.starts_with("policy/"))
    };
    let Some(mut creator) = entries.iter().filter(creates).max_by_key(|it| it.is_apply()).cloned()
    else {
        return Vec::new();
    };
    if let Some(template) = &mut creator.fields.spec.template {
        *template = FieldSet::default();
    }
    creator.time = entries.iter().map(|entry| entry.time).max().unwrap_or_default();
    entries.retain(|entry| {
        entry.fields.spec.selector.is_none() && entry.fields.spec != SpecFields::default()
    });
    entries.iter_mut().for_each(|it| it.time = Time::default());
    entries.insert(0, creator);
    entries
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
struct Nothing {}

/// The entries that use an `autoscaling` API version or own a field that a rule reads, and Argo CD's.
#[derive(Default)]
struct RelevantEntries(Vec<Entry>);

impl<'de> Deserialize<'de> for RelevantEntries {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct EntriesVisitor;

        impl<'de> Visitor<'de> for EntriesVisitor {
            type Value = RelevantEntries;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("a sequence")
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut all: A) -> Result<RelevantEntries, A::Error> {
                let mut entries = Vec::new();
                while let Some(entry) = all.next_element::<Entry>()? {
                    if entry.api_version.starts_with("autoscaling/")
                        || entry.manager == ARGO_MANAGER
                        || entry.fields.spec != SpecFields::default()
                    {
                        entries.push(entry);
                    }
                }
                Ok(RelevantEntries(entries))
            }
        }

        deserializer.deserialize_seq(EntriesVisitor)
    }
}

impl<'de> Deserialize<'de> for ManagedFields {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let RelevantEntries(entries) = nullable(deserializer)?;
        let removed = removed_version_in_use(&entries).and_then(|index| u8::try_from(index).ok());
        let cordons = entries.iter().filter(|entry| entry.fields.spec.unschedulable.is_some());
        let cordon = cordons
            .max_by_key(|entry| entry.time)
            .map(|entry| CordonRecord { manager: entry.manager.clone(), time: entry.time });
        let own = entries.iter().filter(|entry| {
            entry.manager == FIELD_MANAGER && entry.fields.spec.unschedulable.is_none()
        });
        let own = own.cloned().collect();
        let has_argo = entries.iter().any(|entry| entry.manager == ARGO_MANAGER);
        let workload = workload_entries(entries);
        let own = if workload.is_empty() { own } else { Vec::new() };
        let kept = ManagedSummary { removed, cordon, workload, own, has_argo };
        Ok(Self((kept != ManagedSummary::default()).then(|| Box::new(kept))))
    }
}

impl Serialize for ManagedFields {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let removed = self
            .removed_api_version()
            .map(|version| Entry { api_version: version.into(), ..Entry::default() });
        let cordon = self.cordon().map(|cordon| Entry {
            manager: cordon.manager.clone(),
            api_version: "v1".into(),
            time: cordon.time,
            fields: Fields {
                spec: SpecFields { unschedulable: Some(Nothing {}), ..SpecFields::default() },
            },
            ..Entry::default()
        });
        let argo = self
            .is_written_by_argo()
            .then(|| Entry { manager: ARGO_MANAGER.into(), ..Entry::default() });
        serializer.collect_seq(
            removed.into_iter().chain(cordon).chain(argo).chain(
                self.0.iter().flat_map(|kept| kept.workload.iter().chain(&kept.own).cloned()),
            ),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_managers_of_removed_api_versions() {
        let removed =
            |text: &str| serde_json::from_str::<ManagedFields>(text).unwrap().removed_api_version();
        let helm = r#"{"manager": "helm", "apiVersion": "autoscaling/v2beta2", "fieldsV1": {"f:spec": {}}}"#;
        let controller = r#"{"manager": "kube-controller-manager", "apiVersion": "autoscaling/v2", "subresource": "status"}"#;
        assert_eq!(removed(&format!("[{helm}, {controller}]")), Some("autoscaling/v2beta2"));
        let since = r#"{"manager": "helm", "apiVersion": "autoscaling/v2"}"#;
        assert_eq!(removed(&format!("[{helm}, {since}]")), None);
        assert_eq!(removed("null"), None);
        let kept = serde_json::to_string(
            &serde_json::from_str::<ManagedFields>(&format!("[{helm}]")).unwrap(),
        )
        .unwrap();
        assert_eq!(removed(&kept), Some("autoscaling/v2beta2"));
    }

    #[test]
    fn keeps_the_time_of_the_last_write_to_a_spec() {
        let read = |text: &str| serde_json::from_str::<ManagedFields>(text).unwrap();
        let managed = read(
            r#"[{"manager": "helm", "time": "2026-01-01T00:00:00Z", "fieldsV1": {"f:spec": {"f:selector": {}, "f:template": {}}}},
                {"manager": "kubectl-set", "time": "2026-01-02T00:00:00Z", "fieldsV1": {"f:spec": {"f:template": {}}}},
                {"manager": "controller", "time": "2026-01-03T00:00:00Z", "fieldsV1": {"f:status": {}}}]"#,
        );
        assert_eq!(managed.last_write().get().unwrap().to_string(), "2026-01-02T00:00:00Z");
        assert_eq!(read(&serde_json::to_string(&managed).unwrap()), managed);
    }

    #[test]
    fn detects_who_cordoned_a_node() {
        let read = |text: &str| serde_json::from_str::<ManagedFields>(text).unwrap();
        let labels = r#"{"manager": "kubelet", "apiVersion": "v1", "time": "2026-01-02T00:00:00Z", "fieldsV1": {"f:metadata": {"f:labels": {}}, "f:spec": null}}"#;
        let cordon = r#"{"manager": "kubectl", "apiVersion": "v1", "time": "2026-01-01T00:00:00Z", "fieldsV1": {"f:spec": {"f:unschedulable": {}}}}"#;
        let managed = read(&format!("[{labels}, {cordon}]"));
        let record = managed.cordon().unwrap();
        assert_eq!(record.manager, "kubectl");
        assert_eq!(record.time.get().unwrap().to_string(), "2026-01-01T00:00:00Z");
        assert_eq!(read(&serde_json::to_string(&managed).unwrap()), managed);
        assert_eq!(read(&format!("[{labels}]")), ManagedFields::default());
    }
}
