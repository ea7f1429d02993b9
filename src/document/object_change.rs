//! The changes that a plan makes for a drain, as data: the fields, with their old and new values.
//!
//! Scripts and the records on nodes store these types as JSON, so their serialized form is stable.

use std::fmt;

use serde::de::IntoDeserializer;
use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{OPENED_ANNOTATION, RESTARTED_AT, RESYNC_ANNOTATION};
use crate::kubernetes::scheduling::CORDON_TAINT;

/// The most replicas that a plan adds to a workload.
pub(crate) const MAX_ADDED_REPLICAS: i64 = 5;

/// A label that no pod has. A PDB that requires it selects nothing.
pub(crate) const UNMATCHED_LABEL: &str = "gpustack-ha/no-pod";

/// The end of the name of a PDB that a plan creates.
pub(crate) const PACING_BUDGET_SUFFIX: &str = "-one-at-a-time";

/// The field manager whose changes Flux keeps.
pub(crate) const FLUX_FIELD_MANAGER: &str = "flux-client-side-apply";

/// A kind that plans change, by its name in kubectl.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Resource {
    Deployment,
    StatefulSet,
    ReplicaSet,
    ReplicationController,
    /// An Argo Rollout.
    Rollout,
    /// A database of CloudNativePG.
    #[serde(rename = "clusters.postgresql.cnpg.io")]
    Postgres,
    Hpa,
    Job,
    Pdb,
    Node,
}

impl Resource {
    /// Returns its kind, or `None` if snapshots do not have it.
    pub(crate) const fn kind(self) -> Option<Kind> {
        Some(match self {
            Self::Deployment => Kind::Deployment,
            Self::StatefulSet => Kind::StatefulSet,
            Self::ReplicaSet => Kind::ReplicaSet,
            Self::ReplicationController => Kind::ReplicationController,
            Self::Rollout | Self::Postgres => return None,
            Self::Hpa => Kind::HorizontalPodAutoscaler,
            Self::Job => Kind::Job,
            Self::Pdb => Kind::PodDisruptionBudget,
            Self::Node => Kind::Node,
        })
    }

    /// Returns its name with its group, because a custom resource may have the same name.
    pub(crate) fn qualified_name(self) -> String {
        match (self.kind(), self) {
            (Some(kind), _) => kind.resource(),
            (None, Self::Postgres) => "clusters.postgresql.cnpg.io".to_owned(),
            (None, _) => "rollouts.argoproj.io".to_owned(),
        }
    }

    /// Returns the field that `kubectl scale` sets.
    pub(crate) fn scale_field(self) -> Field {
        if self == Self::Postgres { Field::Instances } else { Field::Replicas }
    }
}

/// An object that a plan changes or waits for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
pub(crate) struct PlanObject {
    pub resource: Resource,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub namespace: String,
    pub name: String,
}

impl PlanObject {
    /// Returns `None` for a kind that plans do not change, or an invalid name.
    pub(crate) fn parse(resource: &str, namespace: &str, name: &str) -> Option<Self> {
        let text: StrDeserializer<'_, Error> = resource.into_deserializer();
        let resource = Resource::deserialize(text).ok()?;
        Some(Self { resource, namespace: namespace.to_owned(), name: name.to_owned() })
            .filter(Self::is_valid)
    }

    pub(crate) fn node(name: &str) -> Self {
        Self { resource: Resource::Node, namespace: String::new(), name: name.to_owned() }
    }

    fn is_valid(&self) -> bool {
        is_name(&self.name)
            && match self.resource {
                Resource::Node => self.namespace.is_empty(),
                _ => is_name(&self.namespace),
            }
    }
}

/// Returns whether kubectl reads the text as one name, and not as a flag, a list or a path.
pub(crate) fn is_name(text: &str) -> bool {
    text.len() <= 253
        && text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._:".contains(&byte))
}

impl fmt::Display for PlanObject {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.resource.serialize(&mut *formatter)?;
        match self.namespace.as_str() {
            "" => write!(formatter, " {}", self.name),
            namespace => write!(formatter, " {namespace}/{}", self.name),
        }
    }
}

/// A field that plans change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Field {
    Replicas,
    Instances,
    MaxReplicas,
    MinReplicas,
    MinAvailable,
    MaxUnavailable,
    UnhealthyPodEvictionPolicy,
    /// The label with which a PDB selects no pod.
    Deselected,
    /// The annotation that makes the controller recount the pods of a PDB.
    Recount,
    Suspend,
    Tolerations,
    RestartedAt,
    Unschedulable,
    /// The annotation of a node that a plan has uncordoned. A removed field has no manager, so only
    /// this proves who removed it.
    Opened,
}

impl Field {
    /// The fields in the merge patches of plans. An autoscaler's maximum must rise before its minimum.
    const PATCHED: [Self; 8] = [
        Self::MaxReplicas,
        Self::MinReplicas,
        Self::MinAvailable,
        Self::MaxUnavailable,
        Self::UnhealthyPodEvictionPolicy,
        Self::Deselected,
        Self::Suspend,
        Self::Tolerations,
    ];

    pub(crate) const fn path(self) -> &'static [&'static str] {
        match self {
            Self::Replicas => &["spec", "replicas"],
            Self::Instances => &["spec", "instances"],
            Self::MaxReplicas => &["spec", "maxReplicas"],
            Self::MinReplicas => &["spec", "minReplicas"],
            Self::MinAvailable => &["spec", "minAvailable"],
            Self::MaxUnavailable => &["spec", "maxUnavailable"],
            Self::UnhealthyPodEvictionPolicy => &["spec", "unhealthyPodEvictionPolicy"],
            Self::Deselected => &["spec", "selector", "matchLabels", UNMATCHED_LABEL],
            Self::Recount => &["metadata", "annotations", RESYNC_ANNOTATION],
            Self::Suspend => &["spec", "suspend"],
            Self::Tolerations => &["spec", "template", "spec", "tolerations"],
            Self::RestartedAt => &["spec", "template", "metadata", "annotations", RESTARTED_AT],
            Self::Unschedulable => &["spec", "unschedulable"],
            Self::Opened => &["metadata", "annotations", OPENED_ANNOTATION],
        }
    }

    fn pointer(self) -> String {
        self.path().iter().flat_map(|key| ["/".to_owned(), key.replace('/', "~1")]).collect()
    }

    /// Returns its value in an object, which is `null` if it is absent.
    pub(crate) fn read(self, object: &Value) -> &Value {
        self.path().iter().fold(object, |parent, key| &parent[key])
    }
}

/// The old and the new value of a field. `null` means that it is absent.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct FieldChange {
    pub(crate) field: Field,
    pub(crate) from: Value,
    pub(crate) to: Value,
}

impl FieldChange {
    pub(crate) fn new(field: Field, from: impl Into<Value>, to: impl Into<Value>) -> Self {
        // The API server does not store an empty list.
        let [from, to] = [from.into(), to.into()]
            .map(|value| if value == json!([]) { Value::Null } else { value });
        Self { field, from, to }
    }

    /// Returns the fields in which two merge patches differ.
    pub(crate) fn between(old: &Value, new: &Value) -> Vec<Self> {
        let all = Field::PATCHED
            .map(|field| Self::new(field, field.read(old).clone(), field.read(new).clone()));
        all.into_iter().filter(|change| change.from != change.to).collect()
    }

    pub(crate) fn reversed(&self) -> Self {
        Self { field: self.field, from: self.to.clone(), to: self.from.clone() }
    }

    pub(crate) fn merge_patch(&self) -> Value {
        self.field.path().iter().rfold(self.to.clone(), |value, key| json!({*key: value}))
    }

    /// Returns JSON patch operations that fail unless the field has its old value.
    pub(crate) fn operations(&self) -> [Value; 2] {
        let path = self.field.pointer();
        let write = match &self.to {
            Value::Null => json!({"op": "remove", "path": path}),
            value => json!({"op": "add", "path": path, "value": value}),
        };
        [json!({"op": "test", "path": path, "value": self.from}), write]
    }

    /// Like [`Self::operations`], but first creates the field's map if the object lacks it.
    pub(crate) fn operations_for(&self, object: &Value) -> Vec<Value> {
        let (path, mut operations) = (self.field.pointer(), Vec::new());
        if let Some((parent, _)) = path.rsplit_once('/')
            && object.pointer(parent).is_none()
        {
            operations.push(json!({"op": "test", "path": parent, "value": null}));
            operations.push(json!({"op": "add", "path": parent, "value": {}}));
        }
        operations.extend(self.operations());
        operations
    }

    fn is_plausible_for(&self, resource: Resource) -> bool {
        use Resource::{
            Deployment, Hpa, Job, Pdb, ReplicaSet, ReplicationController, Rollout, StatefulSet,
        };

        let Self { field, from, to } = self;
        let counts = from.as_i64().zip(to.as_i64());
        let added =
            counts.filter(|(from, _)| *from >= 1).map_or(0, |(from, to)| to.saturating_sub(from));
        let are_thresholds = is_threshold(from) && is_threshold(to);
        match (resource, field) {
            (
                Deployment | StatefulSet | ReplicaSet | ReplicationController | Rollout,
                Field::Replicas,
            )
            | (Hpa, Field::MaxReplicas) => (1..=MAX_ADDED_REPLICAS).contains(&added),
            (Resource::Postgres, Field::Instances) => counts == Some((1, 2)),
            // The new minimum follows from the current replicas, which may be far above the old one.
            (Hpa, Field::MinReplicas) => added > 0,
            // A PDB gets stricter only so that a quorum of three or more loses one pod at a time.
            (Pdb, Field::MinAvailable) => {
                are_thresholds && counts.is_none_or(|(from, to)| to < from || to >= 2)
            }
            (Pdb, Field::MaxUnavailable) => {
                are_thresholds && counts.is_none_or(|(from, to)| to > from || to == 1)
            }
            (Pdb, Field::UnhealthyPodEvictionPolicy) => {
                to == "AlwaysAllow" && (from.is_null() || from == "IfHealthyBudget")
            }
            (Pdb, Field::Deselected | Field::Recount) => from.is_null() && to == "",
            (Job, Field::Suspend) => *from == false && *to == true,
            (Deployment, Field::RestartedAt) => is_time(to) && (from.is_null() || is_time(from)),
            (Deployment, Field::Tolerations) => from.as_array().is_some_and(|old| {
                let is_kept =
                    |toleration| to.as_array().is_some_and(|new| new.contains(toleration));
                old.iter().any(tolerates_cordon)
                    && old
                        .iter()
                        .all(|toleration| tolerates_cordon(toleration) || is_kept(toleration))
            }),
            _ => false,
        }
    }
}

fn is_threshold(value: &Value) -> bool {
    let percent = value.as_str().and_then(|text| text.strip_suffix('%')?.parse::<u8>().ok());
    value.is_u64() || percent.is_some_and(|percent| percent <= 100)
}

/// Tools format `restartedAt` differently, so any short text counts.
fn is_time(value: &Value) -> bool {
    value.as_str().is_some_and(|text| text.len() <= 64)
}

fn tolerates_cordon(toleration: &Value) -> bool {
    toleration["key"] == CORDON_TAINT.key
        || toleration["key"].is_null() && toleration["operator"] == "Exists"
}

/// The fields of one object that change in one request.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct ObjectChange {
    #[serde(flatten)]
    pub object: PlanObject,
    pub fields: Vec<FieldChange>,
}

impl ObjectChange {
    pub(crate) fn of_field(
        object: PlanObject,
        field: Field,
        from: impl Into<Value>,
        to: impl Into<Value>,
    ) -> Self {
        Self { object, fields: vec![FieldChange::new(field, from, to)] }
    }

    /// Returns the uncordon of a node that is not drained.
    pub(crate) fn uncordon(node: &str) -> Self {
        let fields = vec![
            FieldChange::new(Field::Unschedulable, true, ()),
            FieldChange::new(Field::Opened, (), ""),
        ];
        Self { object: PlanObject::node(node), fields }
    }

    /// Returns the creation of a PDB that allows one eviction at a time.
    pub(crate) fn creation(budget: PlanObject) -> Self {
        Self::of_field(budget, Field::MaxUnavailable, (), 1)
    }

    pub(crate) fn is_creation(&self) -> bool {
        self.object.resource == Resource::Pdb
            && self.object.name.ends_with(PACING_BUDGET_SUFFIX)
            && *self == Self::creation(self.object.clone())
    }

    pub(crate) fn sets(&self, field: Field) -> bool {
        self.fields.iter().any(|change| change.field == field)
    }

    pub(crate) fn reversed(&self) -> Self {
        Self {
            object: self.object.clone(),
            fields: self.fields.iter().map(FieldChange::reversed).collect(),
        }
    }

    /// Returns by how much it raises the replicas, or their maximum.
    pub(crate) fn added_replicas(&self) -> i64 {
        let counts = self
            .fields
            .iter()
            .filter(|change| matches!(change.field, Field::Replicas | Field::MaxReplicas));
        counts.filter_map(|change| change.to.as_i64()?.checked_sub(change.from.as_i64()?)).sum()
    }

    /// Returns whether all its fields have their old values in an object.
    pub(crate) fn applies_to(&self, object: &Value) -> bool {
        self.fields.iter().all(|change| *change.field.read(object) == change.from)
    }

    /// Returns whether a plan could have made this change.
    pub(crate) fn is_plausible(&self) -> bool {
        self.object.is_valid()
            && match (self.object.resource, self.fields.as_slice()) {
                (Resource::Node, _) => *self == Self::uncordon(&self.object.name),
                (
                    Resource::Pdb,
                    [
                        FieldChange { field: Field::MinAvailable, from: Value::Null, to },
                        FieldChange { field: Field::MaxUnavailable, from, to: Value::Null },
                    ],
                ) => is_threshold(from) && is_threshold(to),
                (resource, [only]) => self.is_creation() || only.is_plausible_for(resource),
                _ => false,
            }
    }
}

/// Names the change with a noun phrase.
impl fmt::Display for ObjectChange {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let object = &self.object;
        let FieldChange { field, from, to } = match self.fields.first() {
            Some(first) if !self.is_creation() => first,
            _ => return write!(formatter, "the new {object}"),
        };
        match field {
            Field::RestartedAt => write!(formatter, "the restart of {object}"),
            Field::Unschedulable | Field::Opened => write!(formatter, "the uncordon of {object}"),
            Field::Deselected => write!(formatter, "the disabled selector of {object}"),
            Field::Recount => write!(formatter, "the annotation on {object}"),
            Field::Suspend => write!(formatter, "the suspension of {object}"),
            Field::Tolerations => write!(formatter, "the narrowed tolerations of {object}"),
            Field::Replicas
            | Field::Instances
            | Field::MaxReplicas
            | Field::MinReplicas
            | Field::MinAvailable
            | Field::MaxUnavailable
            | Field::UnhealthyPodEvictionPolicy => {
                let old = if from.is_null() { "unset".to_owned() } else { from.to_string() };
                field.serialize(&mut *formatter)?;
                write!(formatter, "={to} in {object} (was {old})")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn change(
        resource: &str,
        field: Field,
        from: impl Into<Value>,
        to: impl Into<Value>,
    ) -> ObjectChange {
        ObjectChange::of_field(PlanObject::parse(resource, "app", "web").unwrap(), field, from, to)
    }

    #[test]
    fn only_the_changes_of_plans_are_plausible() {
        let (all, gpu) = (json!({"operator": "Exists"}), json!({"key": "gpu"}));
        for planned in [
            change("deployment", Field::Replicas, 2, 3),
            change("hpa", Field::MinReplicas, 1, 40),
            change("pdb", Field::MinAvailable, 2, 1),
            change("pdb", Field::MinAvailable, "100%", 1),
            change("pdb", Field::MaxUnavailable, 2, 1),
            change("job", Field::Suspend, false, true),
            change("deployment", Field::Tolerations, json!([all, gpu]), json!([gpu])),
            ObjectChange::uncordon("n1"),
            ObjectChange::creation(PlanObject::parse("pdb", "app", "db-one-at-a-time").unwrap()),
        ] {
            assert!(planned.is_plausible(), "{planned}");
        }
        for forged in [
            change("deployment", Field::Replicas, 0, 3),
            change("deployment", Field::Replicas, 9, 3),
            change("deployment", Field::Replicas, 1, 100),
            change("deployment", Field::Replicas, 1, i64::MIN),
            change("job", Field::Replicas, 2, 3),
            change("pdb", Field::MinAvailable, 0, 1),
            change("pdb", Field::MaxUnavailable, (), 1),
            change("deployment", Field::Tolerations, json!([all, gpu]), ()),
            ObjectChange::of_field(PlanObject::node("n1"), Field::Unschedulable, true, ()),
            ObjectChange::uncordon("--all"),
        ] {
            assert!(!forged.is_plausible(), "{forged}");
        }
    }

    #[test]
    fn a_patch_tests_the_old_value_and_creates_a_missing_map() {
        let change = FieldChange::new(Field::Recount, (), "");
        let path = "/metadata/annotations/gpustack-ha~1recount";
        assert_eq!(
            change.reversed().operations(),
            [
                json!({"op": "test", "path": path, "value": ""}),
                json!({"op": "remove", "path": path})
            ]
        );
        assert_eq!(
            change.operations_for(&json!({"metadata": {}}))[1]["path"],
            "/metadata/annotations"
        );
        assert_eq!(
            change.operations_for(&json!({"metadata": {"annotations": {}}})),
            change.operations()
        );
    }

    #[test]
    fn unchanged_fields_are_dropped() {
        let bounds = |min: i64| json!({"spec": {"minReplicas": min, "maxReplicas": 9}});
        assert_eq!(
            FieldChange::between(&bounds(1), &bounds(2)),
            [FieldChange::new(Field::MinReplicas, 1, 2)]
        );
    }

    #[test]
    fn a_description_has_both_values() {
        let text = change("deployment", Field::Replicas, 2, 3).to_string();
        assert_eq!(text, "replicas=3 in deployment app/web (was 2)");
    }
}
