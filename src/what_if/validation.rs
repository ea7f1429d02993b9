//! Rejects what the API server rejects (`pkg/apis/*/validation/validation.go`), for the fields that
//! snapshots hold.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{LabelSelector, StringMap, from_json};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::names::{is_label_value, is_qualified_name, is_subdomain};
use crate::kubernetes::selectors;
use crate::simulation::apply::normalize::{normalize_spec, parse_quantity};

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause};
use crate::kubernetes::scheduling::class_of_new_claim;
use crate::simulation::apply::edit::{ObjectEdit, array_items, str_or_empty};
use std::cmp::Ordering;

pub(super) const TAINT_EFFECTS: [&str; 3] = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

/// Returns an edit as the API server would store it.
///
/// # Errors
/// Fails if the API server would reject it.
pub(super) fn admit(snapshot: &Snapshot, edit: ObjectEdit) -> Result<ObjectEdit, Rejection> {
    let (old, mut scratch) = (edit.current_object(snapshot), Snapshot::default());
    let edit = validate_into(&mut scratch, snapshot, edit, old.as_ref())?;
    let Some((old, new)) = old.zip(edit.current_object(&scratch)) else { return Ok(edit) };
    if let Some(field) = changed_immutable_field(edit.kind, &old, &new) {
        let cause = match field.as_str() {
            "volumeClaimTemplates" => RejectionCause::ClaimTemplates,
            "selector" => RejectionCause::Selector,
            _ => RejectionCause::Immutable,
        };
        return Err(Rejection { cause, ..invalid(&edit, &format!("spec.{field} is immutable")) });
    }
    match forbidden_storage_change(snapshot, edit.kind, &old, &new) {
        Some(why) => Err(invalid(&edit, why)),
        None => Ok(edit),
    }
}

/// Like [`admit`], for an object that is deleted first, so that any field may change.
pub(super) fn admit_recreated(
    snapshot: &Snapshot,
    edit: ObjectEdit,
) -> Result<ObjectEdit, Rejection> {
    let current = edit.current_object(snapshot);
    validate_into(&mut Snapshot::default(), snapshot, edit, current.as_ref())
}

/// Validates the new object of an edit, and stores it in `scratch`.
fn validate_into(
    scratch: &mut Snapshot,
    snapshot: &Snapshot,
    mut edit: ObjectEdit,
    current: Option<&Value>,
) -> Result<ObjectEdit, Rejection> {
    let Some(mut object) = edit.object.take() else { return Ok(edit) };
    let invalid = |why: &str| invalid(&edit, why);
    if str_or_empty(&object["metadata"]["name"]) != edit.name
        || str_or_empty(&object["metadata"]["namespace"]) != edit.namespace
    {
        return Err(invalid("its name and namespace cannot change"));
    }
    keep_server_owned_fields(edit.kind, &mut object, current);
    if edit.kind == Kind::PersistentVolumeClaim && current.is_none() {
        set_default_class(snapshot, &mut object);
    }
    scratch.objects.upsert(edit.kind, object.clone()).map_err(|error| {
        // The position refers to an internal serialization.
        invalid(error.to_string().split(" at line ").next().unwrap_or_default())
    })?;
    // Files may hold abridged objects. Only the problems that the edit introduces count.
    let known = current.map(|current| validation_errors(edit.kind, current)).unwrap_or_default();
    if let Some(problem) =
        validation_errors(edit.kind, &object).iter().find(|it| !known.contains(it))
    {
        let is_recreate = object["spec"]["strategy"]["type"] == "Recreate";
        let cause = match is_recreate && !object["spec"]["strategy"]["rollingUpdate"].is_null() {
            true => RejectionCause::LeftoverRollingUpdate,
            false => RejectionCause::Invalid,
        };
        return Err(Rejection { cause, ..invalid(problem) });
    }
    edit.object = Some(object);
    Ok(edit)
}

/// Like [`admit`], for several edits.
pub(super) fn admit_all(
    snapshot: &Snapshot,
    edits: Vec<ObjectEdit>,
) -> Result<Vec<ObjectEdit>, Rejection> {
    edits.into_iter().map(|edit| admit(snapshot, edit)).collect()
}

fn invalid(edit: &ObjectEdit, why: &str) -> Rejection {
    let subject = format!("{} {}", edit.kind.info().kind, edit.name);
    Rejection::new(RejectionCause::Invalid, subject, format!("is invalid: {why}"))
}

pub(super) fn leftover_hook(id: &ObjectId) -> Rejection {
    let why = "already exists, and this hook's delete policy leaves it in place";
    Rejection::new(RejectionCause::LeftoverHook, id, why)
}

pub(super) fn unknown_kind(object: &Value) -> Rejection {
    let [kind, version] = ["kind", "apiVersion"].map(|it| str_or_empty(&object[it]));
    let name = str_or_empty(&object["metadata"]["name"]);
    let why = format!("is a {kind} of {version}, which the cluster does not serve");
    Rejection::new(RejectionCause::UnknownKind, name, why)
}

/// Checks the fields of a workload's manifest that snapshots drop.
pub(super) fn check_manifest(edit: &ObjectEdit) -> Result<(), Rejection> {
    let spec = edit.object.as_ref().map_or(&Value::Null, |object| &object["spec"]);
    let pod = &spec["template"]["spec"];
    let has_volume = |name: &Value| {
        array_items(&pod["volumes"]).iter().any(|it| it["name"] == *name)
            || array_items(&spec["volumeClaimTemplates"])
                .iter()
                .any(|it| it["metadata"]["name"] == *name)
    };
    for container in
        array_items(&pod["containers"]).iter().chain(array_items(&pod["initContainers"]))
    {
        let mut variables = array_items(&container["env"]).iter();
        if let Some(it) = variables.find(|it| !it["value"].is_string() && !it["value"].is_null()) {
            let name = str_or_empty(&it["name"]);
            return Err(invalid(edit, &format!("the value of variable {name} must be a string")));
        }
        let mut mounts = array_items(&container["volumeMounts"]).iter();
        if let Some(it) = mounts.find(|it| !has_volume(&it["name"]) && !spec["selector"].is_null())
        {
            let name = str_or_empty(&it["name"]);
            return Err(invalid(edit, &format!("it mounts volume {name}, which it does not have")));
        }
    }
    Ok(())
}

/// Follows `plugin/pkg/admission/storage/storageclass/setdefault`.
fn set_default_class(snapshot: &Snapshot, claim: &mut Value) {
    let Ok(spec) = from_json(&claim["spec"]) else { return };
    if let Ok(Some(class)) = class_of_new_claim(snapshot, &spec) {
        json_patch::merge(claim, &json!({"spec": {"storageClassName": class.metadata.name}}));
    }
}

/// Follows `ValidateStorageClassUpdate`, `ValidatePersistentVolumeClaimUpdate` and
/// `plugin/pkg/admission/storage/persistentvolume/resize`.
fn forbidden_storage_change(
    snapshot: &Snapshot,
    kind: Kind,
    old: &Value,
    new: &Value,
) -> Option<&'static str> {
    if kind == Kind::StorageClass {
        let mut fields = ["provisioner", "reclaimPolicy", "volumeBindingMode"].into_iter();
        let changes = fields.any(|it| !old[it].is_null() && old[it] != new[it]);
        return changes.then_some("its provisioner, reclaim policy and binding mode are immutable");
    }
    let size = |claim: &Value| parse_quantity(&claim["spec"]["resources"]["requests"]["storage"]);
    let class = snapshot.storage_classes.find("", str_or_empty(&old["spec"]["storageClassName"]));
    let is_fixed =
        class.is_some_and(|it| !it.reclaim_policy.is_empty() && !it.allow_volume_expansion);
    match size(new).filter(|_| kind == Kind::PersistentVolumeClaim)?.cmp(&size(old)?) {
        Ordering::Less => Some("a claim cannot shrink"),
        Ordering::Greater if is_fixed => Some("its storage class does not allow expansion"),
        _ => None,
    }
}

/// Discards writes to `status` and to the metadata that the server owns.
pub(super) fn keep_server_owned_fields(kind: Kind, object: &mut Value, current: Option<&Value>) {
    let Some(current) = current else {
        // Other new objects keep a status, since no kubelet or provisioner is there to write one.
        if kind == Kind::Pod {
            object["status"] = json!({"phase": "Pending"});
        }
        return;
    };
    if kind == Kind::Pod {
        restore_default_tolerations(object, current);
    }
    object["status"] = current["status"].clone();
    for field in ["uid", "generation", "creationTimestamp", "deletionTimestamp"] {
        object["metadata"][field] = current["metadata"][field].clone();
    }
    for parent in ["", "/metadata"] {
        if let Some(fields) = object.pointer_mut(parent).and_then(Value::as_object_mut) {
            fields.retain(|_, value| !value.is_null());
        }
    }
}

/// Restores the tolerations that the `DefaultTolerationSeconds` plugin adds on every update.
fn restore_default_tolerations(pod: &mut Value, current: &Value) {
    let mut tolerations = array_items(&pod["spec"]["tolerations"]).to_vec();
    for old in array_items(&current["spec"]["tolerations"]) {
        let key = str_or_empty(&old["key"]);
        if matches!(key, "node.kubernetes.io/not-ready" | "node.kubernetes.io/unreachable")
            && old["tolerationSeconds"] == 300
            && !tolerations.iter().any(|it| it["key"] == key)
        {
            tolerations.push(old.clone());
        }
    }
    json_patch::merge(pod, &json!({"spec": {"tolerations": tolerations}}));
}

/// Returns the first field of `spec` that changed although it is immutable.
fn changed_immutable_field(kind: Kind, old: &Value, new: &Value) -> Option<String> {
    // Proofs of cures change Deployments often, and a template is costly to normalize.
    if kind == Kind::Deployment && old["spec"]["selector"] == new["spec"]["selector"] {
        return None;
    }
    let (old, new) = (&normalize_spec(&old["spec"]), &normalize_spec(&new["spec"]));
    let immutable: &[&str] = match kind {
        Kind::Pod => return changed_pod_field(old, new),
        Kind::Deployment | Kind::DaemonSet => &["selector"],
        Kind::StatefulSet if old["podManagementPolicy"] != new["podManagementPolicy"] => {
            return Some("podManagementPolicy".to_owned());
        }
        Kind::StatefulSet if claim_templates_differ(old, new) => {
            return Some("volumeClaimTemplates".to_owned());
        }
        Kind::StatefulSet => &["selector", "serviceName"],
        // The scheduling constraints of a suspended Job may change.
        Kind::Job if old["suspend"] != true => &["template"],
        Kind::PersistentVolumeClaim => &["accessModes", "storageClassName", "volumeName"],
        Kind::Service if new["type"] != "ExternalName" && !new["clusterIP"].is_null() => {
            &["clusterIP"]
        }
        _ => &[],
    };
    let changed = |field: &&&str| !old[**field].is_null() && old[**field] != new[**field];
    immutable.iter().find(changed).map(|field| (*field).to_owned())
}

fn claim_templates_differ(old: &Value, new: &Value) -> bool {
    let (old, new) =
        (array_items(&old["volumeClaimTemplates"]), array_items(&new["volumeClaimTemplates"]));
    old.len() != new.len() || old.iter().zip(new).any(|(old, new)| claim_template_differs(old, new))
}

fn claim_template_differs(old: &Value, new: &Value) -> bool {
    let spec = |template: &Value| {
        let mut spec = template["spec"].as_object().cloned().unwrap_or_default();
        spec.retain(|field, value| field != "volumeMode" || value != "Filesystem");
        spec
    };
    let (old_spec, new_spec) = (spec(old), spec(new));
    // Files may hold abridged objects, of which only the present fields are compared.
    let is_whole = ["accessModes", "resources"].iter().all(|it| old_spec.contains_key(*it));
    ["name", "labels"].iter().any(|field| old["metadata"][field] != new["metadata"][field])
        || old_spec.iter().any(|(field, value)| new_spec.get(field) != Some(value))
        || is_whole && new_spec.len() != old_spec.len()
}

/// Follows `ValidatePodUpdate`.
fn changed_pod_field(old: &Value, new: &Value) -> Option<String> {
    let fields = [old, new].into_iter().filter_map(Value::as_object).flat_map(|spec| spec.keys());
    let mut changed = fields.filter(|field| old[field] != new[field]);
    let gated = !array_items(&old["schedulingGates"]).is_empty();
    let forbidden = changed.find(|field| {
        let (old, new) = (array_items(&old[field]), array_items(&new[field]));
        match field.as_str() {
            "activeDeadlineSeconds" => false,
            "nodeSelector" | "affinity" => !gated,
            "containers" | "initContainers" => {
                without_field(old, "image") != without_field(new, "image")
            }
            "schedulingGates" => new.iter().any(|gate| !old.contains(gate)),
            "tolerations" => {
                let new = without_field(new, "tolerationSeconds");
                without_field(old, "tolerationSeconds").iter().any(|it| !new.contains(it))
            }
            _ => true,
        }
    });
    forbidden.cloned()
}

fn without_field(list: &[Value], field: &str) -> Vec<Value> {
    let mut list = list.to_vec();
    for item in list.iter_mut().filter_map(Value::as_object_mut) {
        item.remove(field);
    }
    list
}

fn validation_errors(kind: Kind, object: &Value) -> Vec<String> {
    let mut problems = Validator::default();
    let spec = &object["spec"];
    problems.check_labels(&object["metadata"]["labels"]);
    match kind {
        Kind::Node => problems.check_taints(array_items(&spec["taints"])),
        Kind::Pod => problems.check_pod_spec(spec),
        Kind::PodDisruptionBudget => problems.check_budget(spec),
        Kind::HorizontalPodAutoscaler => {
            let min = spec["minReplicas"].as_i64().unwrap_or(1);
            let max = spec["maxReplicas"].as_i64().unwrap_or(0);
            problems.require(min >= 1, "minReplicas must be at least 1");
            problems.require(max >= min, "maxReplicas must be at least minReplicas");
        }
        Kind::Deployment
        | Kind::StatefulSet
        | Kind::DaemonSet
        | Kind::ReplicaSet
        | Kind::ReplicationController
        | Kind::Job => problems.check_workload(kind, spec),
        _ => return problems.0,
    }
    let name = str_or_empty(&object["metadata"]["name"]);
    // PDBs accept any name that fits in a URL path.
    problems.require(
        kind == Kind::PodDisruptionBudget || is_subdomain(name),
        "its name must be a lowercase RFC 1123 subdomain",
    );
    problems.0
}

/// The validation errors of one object.
#[derive(Default)]
struct Validator(Vec<String>);

impl Validator {
    fn require(&mut self, holds: bool, message: impl ToString) {
        if !holds {
            self.0.push(message.to_string());
        }
    }

    fn check_one_of(&mut self, object: &Value, field: &str, allowed: &[&str]) {
        let value = str_or_empty(&object[field]);
        self.require(
            allowed.contains(&value),
            format_args!(
                "{field} \"{value}\" is not one of {}",
                allowed.join(", ").trim_end_matches(", ")
            ),
        );
    }

    fn check_labels(&mut self, labels: &Value) {
        for (key, value) in labels.as_object().into_iter().flatten() {
            self.require(
                is_qualified_name(key),
                format_args!("\"{key}\" is not a valid label key"),
            );
            self.require(
                is_label_value(str_or_empty(value)),
                format_args!("{value} is not a valid label value"),
            );
        }
    }

    fn check_selector(&mut self, selector: &Value) {
        self.check_labels(&selector["matchLabels"]);
        for requirement in array_items(&selector["matchExpressions"]) {
            self.check_one_of(requirement, "operator", &["In", "NotIn", "Exists", "DoesNotExist"]);
            let operator = str_or_empty(&requirement["operator"]);
            self.require(
                operator.ends_with("In") != array_items(&requirement["values"]).is_empty(),
                "a selector needs values with In and NotIn, and takes none with other operators",
            );
        }
    }

    /// Checks a non-negative number or a percentage up to `max_percent`.
    fn check_count_or_percent(&mut self, object: &Value, field: &str, max_percent: u32) {
        match &object[field] {
            Value::String(value) => match value.strip_suffix('%').map(str::parse::<u32>) {
                Some(Ok(percent)) => self.require(
                    percent <= max_percent,
                    format_args!("{field} must not be greater than {max_percent}%"),
                ),
                _ => self.0.push(format!("`{value}` is neither a number nor a percentage")),
            },
            _ => self.check_non_negative(object, field),
        }
    }

    fn check_non_negative(&mut self, object: &Value, field: &str) {
        let number = object[field].as_i64().unwrap_or(0);
        self.require(number >= 0, format_args!("{field} must not be negative"));
        self.require(number <= i32::MAX.into(), format_args!("{field} does not fit in 32 bits"));
    }

    fn check_budget(&mut self, spec: &Value) {
        self.require(
            spec["minAvailable"].is_null() || spec["maxUnavailable"].is_null(),
            "minAvailable and maxUnavailable cannot be both set",
        );
        self.check_count_or_percent(spec, "minAvailable", 100);
        self.check_count_or_percent(spec, "maxUnavailable", 100);
        self.check_one_of(
            spec,
            "unhealthyPodEvictionPolicy",
            &["IfHealthyBudget", "AlwaysAllow", ""],
        );
        self.check_selector(&spec["selector"]);
    }

    fn check_taints(&mut self, taints: &[Value]) {
        let mut seen = BTreeSet::new();
        for taint in taints {
            let (key, value) = (str_or_empty(&taint["key"]), str_or_empty(&taint["value"]));
            self.require(
                is_qualified_name(key),
                format_args!("\"{key}\" is not a valid taint key"),
            );
            self.require(
                is_label_value(value),
                format_args!("\"{value}\" is not a valid taint value"),
            );
            self.check_one_of(taint, "effect", &TAINT_EFFECTS);
            self.require(
                seen.insert((key, str_or_empty(&taint["effect"]))),
                "taints must be unique by key and effect",
            );
        }
    }

    fn check_workload(&mut self, kind: Kind, spec: &Value) {
        let (template, selector) = (&spec["template"], &spec["selector"]);
        self.check_non_negative(spec, "replicas");
        self.check_non_negative(spec, "parallelism");
        self.check_labels(&template["metadata"]["labels"]);
        self.check_pod_spec(&template["spec"]);
        let policies: &[&str] =
            if kind == Kind::Job { &["OnFailure", "Never"] } else { &["Always", ""] };
        self.check_one_of(&template["spec"], "restartPolicy", policies);
        if matches!(kind, Kind::Job | Kind::ReplicationController) {
            return;
        }
        self.require(!selector.is_null(), "it needs a selector");
        self.check_selector(selector);
        let labels = from_json::<StringMap>(&template["metadata"]["labels"]).unwrap_or_default();
        self.require(
            from_json::<LabelSelector>(selector)
                .ok()
                .is_none_or(|it| selectors::matches(&it, &labels)),
            "its selector does not match the labels of its template",
        );
        match kind {
            Kind::Deployment => self.check_update_strategy(&spec["strategy"], "Recreate", true),
            Kind::DaemonSet => self.check_daemon_set_strategy(&spec["updateStrategy"]),
            _ => self.check_update_strategy(&spec["updateStrategy"], "OnDelete", true),
        }
    }

    /// Follows `ValidateRollingUpdateDaemonSet`. `maxSurge` defaults to 0, and `maxUnavailable` to 1.
    fn check_daemon_set_strategy(&mut self, strategy: &Value) {
        self.check_update_strategy(strategy, "OnDelete", false);
        let is_zero = |it: &Value| it == 0 || it == "0%";
        let [surge, unavailable] =
            ["maxSurge", "maxUnavailable"].map(|it| &strategy["rollingUpdate"][it]);
        self.require(
            strategy["type"] == "OnDelete"
                || (surge.is_null() || is_zero(surge)) != is_zero(unavailable),
            "exactly one of maxSurge and maxUnavailable must be 0",
        );
    }

    /// Checks an update strategy whose type is `RollingUpdate` or `other`. With `exclusive`, only
    /// the former may have a `rollingUpdate` block.
    fn check_update_strategy(&mut self, strategy: &Value, other: &str, exclusive: bool) {
        let rolling = &strategy["rollingUpdate"];
        // Newer servers have `Recreate` for StatefulSets, too.
        if strategy["type"] != "Recreate" {
            self.check_one_of(strategy, "type", &["RollingUpdate", other, ""]);
        }
        self.require(
            !exclusive || strategy["type"] != other || rolling.is_null(),
            format_args!("rollingUpdate must be null when the strategy is {other}"),
        );
        self.check_count_or_percent(rolling, "maxSurge", u32::MAX);
        self.check_count_or_percent(rolling, "maxUnavailable", 100);
        self.check_non_negative(rolling, "partition");
        let is_zero = |field: &str| rolling[field] == 0 || rolling[field] == "0%";
        self.require(
            !(is_zero("maxSurge") && is_zero("maxUnavailable")),
            "maxSurge and maxUnavailable cannot both be 0",
        );
    }

    fn check_pod_spec(&mut self, spec: &Value) {
        self.require(!array_items(&spec["containers"]).is_empty(), "a pod needs a container");
        for container in
            array_items(&spec["containers"]).iter().chain(array_items(&spec["initContainers"]))
        {
            self.check_container(container);
            let sleep = container["lifecycle"]["preStop"]["sleep"]["seconds"].as_i64().unwrap_or(0);
            let grace = spec["terminationGracePeriodSeconds"].as_i64().unwrap_or(30);
            self.require(
                sleep <= grace,
                "a preStop sleep is longer than terminationGracePeriodSeconds",
            );
        }
        self.check_labels(&spec["nodeSelector"]);
        for toleration in array_items(&spec["tolerations"]) {
            self.check_toleration(toleration);
        }
        self.check_spread_constraints(array_items(&spec["topologySpreadConstraints"]));
        for group in ["podAffinity", "podAntiAffinity"] {
            let required =
                &spec["affinity"][group]["requiredDuringSchedulingIgnoredDuringExecution"];
            for term in array_items(required) {
                self.require(
                    !str_or_empty(&term["topologyKey"]).is_empty(),
                    "an affinity term needs a topologyKey",
                );
                self.check_selector(&term["labelSelector"]);
            }
        }
    }

    fn check_container(&mut self, container: &Value) {
        let (name, resources) = (str_or_empty(&container["name"]), &container["resources"]);
        self.require(!name.is_empty(), "a container needs a name");
        self.require(
            !str_or_empty(&container["image"]).is_empty(),
            format_args!("container {name} needs an image"),
        );
        for list in ["requests", "limits"] {
            for (resource, amount) in resources[list].as_object().into_iter().flatten() {
                let amount = parse_quantity(amount);
                self.require(
                    amount.is_some_and(|amount| amount.milli() >= 0),
                    format_args!(
                        "the {list} of container {name} have an invalid amount of {resource}"
                    ),
                );
                self.require(
                    parse_quantity(&resources["limits"][resource])
                        .is_none_or(|limit| amount <= Some(limit)),
                    format_args!("container {name} requests more {resource} than its limit"),
                );
                let is_extended = resource.contains('/') && !resource.contains("kubernetes.io/");
                self.require(
                    !is_extended || amount == parse_quantity(&resources["limits"][resource]),
                    format_args!(
                        "the request and the limit of {resource} in container {name} must be equal"
                    ),
                );
            }
        }
    }

    fn check_toleration(&mut self, toleration: &Value) {
        self.check_one_of(toleration, "operator", &["Equal", "Exists", "Lt", "Gt", ""]);
        if !str_or_empty(&toleration["effect"]).is_empty() {
            self.check_one_of(toleration, "effect", &TAINT_EFFECTS);
        }
        match toleration["operator"] == "Exists" {
            true => self.require(
                str_or_empty(&toleration["value"]).is_empty(),
                "a toleration with Exists takes no value",
            ),
            false => self.require(
                !str_or_empty(&toleration["key"]).is_empty(),
                "a toleration without a key needs Exists",
            ),
        }
        self.require(
            toleration["tolerationSeconds"].is_null() || toleration["effect"] == "NoExecute",
            "tolerationSeconds needs the effect NoExecute",
        );
    }

    fn check_spread_constraints(&mut self, constraints: &[Value]) {
        let mut seen = BTreeSet::new();
        for constraint in constraints {
            let (key, action) = (
                str_or_empty(&constraint["topologyKey"]),
                str_or_empty(&constraint["whenUnsatisfiable"]),
            );
            self.require(!key.is_empty(), "a spread constraint needs a topologyKey");
            self.require(
                constraint["maxSkew"].as_i64() > Some(0),
                "maxSkew must be greater than 0",
            );
            self.check_one_of(
                constraint,
                "whenUnsatisfiable",
                &["DoNotSchedule", "ScheduleAnyway"],
            );
            self.require(
                constraint["minDomains"].is_null() || action == "DoNotSchedule",
                "minDomains needs DoNotSchedule",
            );
            self.require(
                seen.insert((key, action)),
                "spread constraints must be unique by topologyKey and whenUnsatisfiable",
            );
            self.check_selector(&constraint["labelSelector"]);
        }
    }
}
