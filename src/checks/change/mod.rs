//! Accounts for every changed field of a change.
//!
//! `diff` compares each object before and after, and looks up its changed fields in `table`. The
//! other modules are the rules that compare an effect. The rules that need a simulated rollout are in
//! `checks::rollout`.
//!
//! # Add a field
//!
//! A changed field without a row makes the answer `unknown`, and fails the control-plane test that
//! walks the API server's OpenAPI schema.
//!
//! 1. Add a row for its kind to `table.rs`. `explain change-not-simulated` lists the classes.
//! 2. If a rollout simulates the field, add a value that changes the answer to `CHANGES` in
//!    `src/checks/rollout/tests/fields.rs`.
//! 3. If a rule compares its effect, write that rule in a module of this folder, and add a state in
//!    `tests/clusters/`.

mod budgets;
mod bundles;
mod diff;
mod direction;
mod lookup;
mod mounts;
mod network;
mod nfd;
mod operators;
mod permissions;
pub(crate) mod references;
mod routes;
pub(crate) mod secrets;
mod services;
mod table;

use std::collections::BTreeSet;

use serde_json::Value;

use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::{PodTemplate, WorkloadKind};
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::gap::Gap;
use crate::document::harm::HarmClass;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list};
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};

use diff::{OpenField, Remainder};
#[cfg(test)]
pub(crate) use lookup::simulated_fields;
pub use lookup::{ENTRY, FieldCoverage, field_coverage, kinds_with_rows};
pub(crate) use permissions::accounts_of;
use references::Reference;

/// The number of assumed fields that JSON names with their paths.
const MAX_ASSUMED_PATHS: usize = 20;

/// The state of an object before a change, as far as it was read.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Before {
    Absent,
    Whole(Value),
    /// Only the fields that snapshots record.
    Recorded(Value),
    Unknown,
}

impl Before {
    pub(crate) fn object(&self) -> Option<&Value> {
        match self {
            Self::Whole(object) | Self::Recorded(object) => Some(object),
            Self::Absent | Self::Unknown => None,
        }
    }

    pub(crate) fn whole(&self) -> Option<&Value> {
        if let Self::Whole(object) = self { Some(object) } else { None }
    }
}

/// An object that a change writes or drops.
#[derive(Clone, Debug)]
pub(crate) struct Comparison {
    pub key: WorkloadKey,
    pub old: Before,
    /// Null if it is deleted.
    pub new: Value,
    /// Whether the API server has accepted it.
    pub is_validated: bool,
    /// Whether a field that only `old` has is removed. Otherwise a controller may have added it.
    pub shows_removals: bool,
    pub unknown_field: Option<UnknownField>,
}

/// A field of a manifest that its schema lacks.
#[derive(Clone, Debug)]
pub(crate) enum UnknownField {
    /// The applier is known to drop it.
    Dropped,
    /// Nothing shows what the applier does with the field at this path.
    Open(String),
}

impl Comparison {
    fn is(&self, kinds: &[&str]) -> bool {
        kinds.contains(&self.key.kind.as_str())
    }

    /// Returns the object before and after, if it exists at both times and differs.
    fn pair(&self) -> Option<(&Value, &Value)> {
        let old = self.old.object()?;
        (!self.new.is_null() && *old != self.new).then_some((old, &self.new))
    }

    /// Returns whether the API server trusts other certificates for it afterwards.
    pub(crate) fn changes_bundle(&self) -> bool {
        self.shows_removals
            && self.pair().is_some_and(|(old, new)| !bundles::changed(old, new).is_empty())
    }

    fn name(&self) -> String {
        format!("{} {}", self.key.kind, self.key.name)
    }

    fn open_fields(&self) -> Vec<OpenField> {
        let kind = self.key.kind.as_str();
        let Some((old, new)) = self.pair() else { return Vec::new() };
        if !has_rows(kind) {
            return Vec::new();
        }
        let mut fields = diff::open_fields(kind, old, new);
        fields.retain(|field| match field.remainder {
            Remainder::Immutable => !self.is_validated,
            Remainder::NoRow => self.unknown_field.is_none(),
            Remainder::Assumed | Remainder::Review(_) => true,
        });
        fields
    }

    /// Returns a sentence for each field that needs a review, with what can happen.
    fn reviews(&self, fields: &[OpenField]) -> Vec<(String, &'static str)> {
        let mut reviews = Vec::new();
        if let Some(UnknownField::Open(path)) = &self.unknown_field {
            let effect =
                "depending on who applies it, the API server rejects the object or drops the field";
            reviews.push((format!("{} has the unknown field {path}", self.name()), effect));
        }
        if self.shows_removals
            && let Some(name) = self.pair().and_then(|(old, new)| bundles::lost(old, new))
        {
            let effect = "its calls fail until a controller injects another bundle";
            reviews.push((format!("{name} loses its caBundle"), effect));
        }
        for field in fields {
            let effect = match field.remainder {
                Remainder::Review(effect) => effect,
                Remainder::Immutable => "the API server rejects a change of that field",
                Remainder::Assumed | Remainder::NoRow => continue,
            };
            reviews.push((format!("{} changes {}", self.name(), field.path), effect));
        }
        reviews
    }

    fn gaps_without_row(&self, fields: &[OpenField]) -> Vec<Gap> {
        let unknown = fields.iter().filter(|field| field.remainder == Remainder::NoRow);
        let gap = |field: &OpenField| {
            let what = format!("the effect of {} in {}", field.path, self.name());
            Gap::undecided(what, "this version of the plugin does not know that field").decisive()
        };
        unknown.map(gap).collect()
    }

    /// Returns all that is unchecked, for a command that answers for the cluster after the change.
    pub(crate) fn gaps(&self) -> Vec<Gap> {
        let fields = self.open_fields();
        let mut gaps = self.gaps_without_row(&fields);
        for (change, effect) in self.reviews(&fields) {
            gaps.push(Gap::undecided(format!("what happens when {change}"), effect).decisive());
        }
        gaps
    }
}

/// Returns whether the fields of a kind are classified.
pub(crate) fn has_rows(kind: &str) -> bool {
    !lookup::rows_of(kind).is_empty()
}

/// A change, and the cluster before and after it is stored.
pub(crate) struct ChangeFacts<'a> {
    pub before: &'a Snapshot,
    pub after: &'a Snapshot,
    pub objects: &'a [Comparison],
    /// The workloads whose pods the change replaces.
    pub restarted: &'a BTreeSet<WorkloadKey>,
    /// The objects that the API server rejects.
    pub rejected: &'a [WorkloadKey],
    /// The Secrets, ConfigMaps and other objects that each workload needs afterwards.
    pub needs: &'a [(WorkloadKey, Reference)],
}

/// A workload that has Ready pods, with its template before and after the change.
struct Running<'a> {
    key: WorkloadKey,
    old: &'a PodTemplate,
    new: &'a PodTemplate,
}

impl Running<'_> {
    fn gets_new_image(&self) -> bool {
        let images = |template: &'_ PodTemplate| -> Vec<String> {
            let containers = template.spec.containers.iter().chain(&template.spec.init_containers);
            containers.map(|container| container.image.to_string()).collect()
        };
        images(self.old) != images(self.new)
    }
}

impl<'a> ChangeFacts<'a> {
    fn of_kinds(&self, kinds: &'a [&str]) -> impl Iterator<Item = &'a Comparison> + Clone {
        self.objects.iter().filter(|object| object.is(kinds))
    }

    /// Returns the objects of some kinds before and after. One that was not read counts as unchanged.
    fn sets_of(&self, kinds: &'a [&str]) -> [Vec<&'a Value>; 2] {
        let old = self.of_kinds(kinds).filter_map(|object| match &object.old {
            Before::Unknown => Some(&object.new),
            known => known.object(),
        });
        let new = self.of_kinds(kinds).map(|object| &object.new);
        [old.collect(), new.filter(|object| !object.is_null()).collect()]
    }

    fn has_ready_pod(&self, key: &WorkloadKey) -> bool {
        workloads::pods_of(self.before, key).iter().any(|pod| health::has_worked(pod))
    }

    fn running_in(&self, namespace: &str) -> Vec<Running<'a>> {
        let pods =
            self.before.pods.loaded_in_namespace(namespace).filter(|pod| health::has_worked(pod));
        let keys: BTreeSet<_> =
            pods.filter_map(|pod| workloads::workload_key(self.before, pod)).collect();
        let with_templates =
            |key: WorkloadKey| {
                let old = workloads::pod_template(self.before, &key)?;
                let new = workloads::pod_template(self.after, &key)?;
                (key.kind != WorkloadKind::Job && !self.rejected.contains(&key))
                    .then_some(Running { key, old, new })
            };
        keys.into_iter().filter_map(with_templates).collect()
    }
}

/// The findings, gaps and assumptions for the changed fields.
#[derive(Debug, Default)]
pub(crate) struct FieldReport {
    pub findings: Vec<Finding>,
    pub gaps: BTreeSet<Gap>,
    pub assumptions: Vec<Assumption>,
}

impl FieldReport {
    /// Assumes `what`, with the names in place of its `{}`. Without names, it assumes nothing.
    fn assume(&mut self, what: &str, names: &[String], why: &str) {
        if !names.is_empty() {
            self.assumptions.push(Assumption {
                what: what.replace("{}", &abbreviated_sentence_list(names, MAX_LISTED_NAMES)),
                why: why.to_owned(),
                basis: AssumptionBasis::Unknowable,
            });
        }
    }
}

/// Creates an `at-risk` finding that the user can avoid by `step`, or accept.
fn at_risk(code: Code, key: &WorkloadKey, message: String, step: &str) -> Finding {
    new_finding(code, Severity::AtRisk, Certainty::Possible, workload_ref(key), message)
        .avoid_or_accept(step)
}

/// Creates the finding for clients that a Service or a route no longer serves.
fn clients_cut_off(key: &WorkloadKey, losses: &[String], step: &str) -> Option<Finding> {
    let (first, others) = losses.split_first()?;
    let message = format!("{} {} {first}", key.kind, key.name);
    let mut finding = at_risk(Code::ClientsCutOff, key, message, step)
        .with_evidence(others.iter().map(|loss| format!("it also {loss}")).collect())
        .with_consequence("those clients fail until you change it back, or change them");
    (finding.certainty, finding.harm.class) = (Certainty::Certain, HarmClass::NeedsAction);
    Some(finding)
}

pub(crate) fn assess(facts: &ChangeFacts<'_>) -> FieldReport {
    let mut report = FieldReport::default();
    add_open_fields(facts.objects, &mut report);
    services::check(facts, &mut report);
    routes::check(facts, &mut report);
    secrets::check(facts, &mut report);
    mounts::check(facts, &mut report);
    permissions::check(facts, &mut report);
    network::check(facts, &mut report);
    nfd::check(facts, &mut report);
    operators::check(facts, &mut report);
    budgets::check(facts, &mut report);
    report
}

fn add_open_fields(objects: &[Comparison], report: &mut FieldReport) {
    let (mut names, mut paths, mut unread) = (Vec::new(), Vec::new(), Vec::new());
    for object in objects {
        let fields = object.open_fields();
        report.gaps.extend(object.gaps_without_row(&fields));

        if let Some(((message, effect), others)) = object.reviews(&fields).split_first() {
            let step = if matches!(object.unknown_field, Some(UnknownField::Open(_))) {
                "correct that field"
            } else {
                "keep the old value"
            };
            let others = others.iter().map(|(message, effect)| format!("{message}: {effect}"));
            let finding = at_risk(Code::ChangeNotSimulated, &object.key, message.clone(), step);
            report.findings.push(finding.with_consequence(*effect).with_evidence(others.collect()));
        }

        for field in fields.iter().filter(|field| field.remainder == Remainder::Assumed) {
            paths.push(format!("{} of {}", field.path, object.name()));
            if !names.contains(&field.name) {
                names.push(field.name.clone());
            }
        }
        // `secrets` names a Secret together with its readers.
        let is_partial = matches!(object.old, Before::Recorded(_) | Before::Unknown);
        if is_partial && has_rows(object.key.kind.as_str()) && !object.is(&["Secret"]) {
            unread.push(object.name());
        }
    }

    let why =
        format!("only the application can tell: {}", abbreviated_list(&paths, MAX_ASSUMED_PATHS));
    report.assume("the applications accept their new {}", &names, &why);
    let what = "the fields of {} that were not read stay the same";
    report.assume(
        what,
        &unread,
        "only a dry run, a release or a whole object shows the old values",
    );
}
