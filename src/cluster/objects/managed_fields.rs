//! Extracts the few facts that the rules need from `metadata.managedFields`
//! (`k8s.io/apimachinery/pkg/apis/meta/v1/types.go`).

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use compact_str::CompactString;
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::Time;
use super::slim::{is_zero, nullable};

/// HorizontalPodAutoscaler API versions that no supported Kubernetes version serves.
pub(super) const REMOVED_HPA_VERSIONS: [&str; 2] = ["autoscaling/v2beta1", "autoscaling/v2beta2"];

/// A summary of `managedFields`: the removed API version that a field manager still writes the
/// object with, and the manager that cordoned a node.
///
/// A manager that has moved to a newer version keeps its old entry for the fields that did not
/// change. Such an entry is ignored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ManagedFields(Option<Box<ManagedSummary>>);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct ManagedSummary {
    removed: Option<u8>,
    cordon: Option<CordonRecord>,
    edited: Option<BTreeSet<String>>,
}

/// The field manager that set `spec.unschedulable`, and when it did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CordonRecord {
    /// Name of the field manager, such as `kubectl`.
    pub manager: CompactString,
    pub time: Time,
}

impl ManagedFields {
    /// Returns the removed API version that a manager still uses, if any.
    pub(crate) fn removed_api_version(&self) -> Option<&'static str> {
        REMOVED_HPA_VERSIONS.get(usize::from(self.0.as_ref()?.removed?)).copied()
    }

    /// Returns the pod spec fields, and `strategy`, that were set by managers other than the
    /// workload's creator. Returns `None` if that is not known.
    pub(crate) fn edited_fields(&self) -> Option<&BTreeSet<String>> {
        self.0.as_ref()?.edited.as_ref()
    }

    /// Returns who cordoned the node and when, if that is recorded.
    pub fn cordon(&self) -> Option<&CordonRecord> {
        self.0.as_ref()?.cordon.as_ref()
    }
}

/// One `managedFields` entry. Most pods of a large cluster have several, so the short strings are
/// stored inline to avoid allocations.
#[derive(Default, Deserialize, Serialize)]
#[serde(rename_all = "camelCase", default)]
struct Entry {
    #[serde(deserialize_with = "nullable")]
    manager: CompactString,
    #[serde(deserialize_with = "nullable")]
    api_version: CompactString,
    #[serde(skip_serializing_if = "is_zero")]
    time: Time,
    #[serde(rename = "fieldsV1", deserialize_with = "nullable", skip_serializing_if = "is_zero")]
    fields: Fields,
}

/// An entry's `fieldsV1`, reduced to the fields that a rule reads.
#[derive(Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
struct Fields {
    #[serde(rename = "f:spec", deserialize_with = "nullable")]
    spec: SpecFields,
}

#[derive(Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
struct SpecFields {
    #[serde(rename = "f:unschedulable", skip_serializing_if = "Option::is_none")]
    unschedulable: Option<Nothing>,
    #[serde(rename = "f:selector", skip_serializing_if = "Option::is_none")]
    selector: Option<Nothing>,
    #[serde(
        rename = "f:strategy",
        alias = "f:updateStrategy",
        skip_serializing_if = "Option::is_none"
    )]
    strategy: Option<Nothing>,
    #[serde(rename = "f:template", skip_serializing_if = "Option::is_none")]
    template: Option<TemplateFields>,
}

#[derive(Default, PartialEq, Deserialize, Serialize)]
#[serde(default)]
struct TemplateFields {
    #[serde(rename = "f:spec", deserialize_with = "nullable")]
    spec: BTreeMap<String, Nothing>,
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

/// Returns the fields of a workload that were set by managers who do not own its selector.
fn edited_fields(entries: &[Entry]) -> Option<BTreeSet<String>> {
    let specs = || entries.iter().map(|entry| &entry.fields.spec);
    specs().find(|spec| spec.selector.is_some() && spec.template.is_some())?;
    let mut fields = BTreeSet::new();
    for spec in specs().filter(|spec| spec.selector.is_none()) {
        let keys = spec.template.iter().flat_map(|template| template.spec.keys());
        fields.extend(keys.filter_map(|key| key.strip_prefix("f:")).map(str::to_owned));
        fields.extend(spec.strategy.as_ref().map(|_| "strategy".to_owned()));
    }
    Some(fields)
}

/// Returns entries from which [`edited_fields`] reads the same fields.
fn template_entries(edited: &BTreeSet<String>) -> impl Iterator<Item = Entry> {
    let spec = edited.iter().map(|field| (format!("f:{field}"), Nothing {})).collect();
    let creator = SpecFields {
        selector: Some(Nothing {}),
        template: Some(TemplateFields::default()),
        ..SpecFields::default()
    };
    let editors = SpecFields { template: Some(TemplateFields { spec }), ..SpecFields::default() };
    let entry = |spec| Entry { fields: Fields { spec }, ..Entry::default() };
    std::iter::once(creator).chain((!edited.is_empty()).then_some(editors)).map(entry)
}

#[derive(PartialEq, Deserialize, Serialize)]
struct Nothing {}

/// The entries that use an `autoscaling` API version or own a field that a rule reads.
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
        let kept = ManagedSummary { removed, cordon, edited: edited_fields(&entries) };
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
        });
        serializer.collect_seq(
            removed
                .into_iter()
                .chain(cordon)
                .chain(self.edited_fields().into_iter().flat_map(template_entries)),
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
