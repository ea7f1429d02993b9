//! Findings, and the verdict that follows from them.

use super::phrasing::{abbreviated_sentence_list, capitalize_clause};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

use crate::document::accepted::accept_flag;
use crate::document::codes::Code;
use crate::document::fix::Fix;
use crate::document::harm::{Harm, HarmClass, NotTolerated};
use crate::document::helm_values::HelmSetting;
use crate::document::limit::Limit;
use crate::document::origin::Origin;
use crate::document::risk::Cause;
use crate::document::script::Script;
use crate::document::statement::Statement;
use crate::kubernetes::workloads::WorkloadKey;
use crate::text::excerpt::Excerpt;

/// The severity of a finding, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Severity {
    /// Informational; does not affect the verdict.
    Info,
    /// Something loses capacity, pauses or is lost, or something worse may happen.
    AtRisk,
    /// Information that could change the verdict is missing.
    Unknown,
    /// The operation fails, or something becomes unavailable.
    Unsafe,
}

impl Severity {
    /// Returns the verdict that a finding of this severity leads to.
    pub(crate) const fn verdict(self) -> Verdict {
        match self {
            Self::Info => Verdict::Safe,
            Self::AtRisk => Verdict::AtRisk,
            Self::Unknown => Verdict::Unknown,
            Self::Unsafe => Verdict::Unsafe,
        }
    }

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::AtRisk => "at-risk",
            Self::Unknown => "unknown",
            Self::Unsafe => "unsafe",
        }
    }
}

/// Whether something happens in every possible run or only in some.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Certainty {
    /// It depends on the scheduler's choices or on timing.
    Possible,
    /// It happens in every run.
    Certain,
}

impl Certainty {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Possible => "possible",
            Self::Certain => "certain",
        }
    }
}

/// The overall result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// Everything relevant was read, and no finding above `info` counts.
    Safe,
    /// Something loses capacity, pauses or is lost, or something worse may happen.
    AtRisk,
    /// Information that could change the verdict is missing.
    Unknown,
    /// The operation fails, or something becomes unavailable.
    Unsafe,
}

impl Verdict {
    /// Returns the verdict for the worst finding that counts.
    pub(crate) fn from_findings(findings: &[Finding]) -> Self {
        let open = findings.iter().filter(|finding| finding.affects_verdict());
        open.map(|finding| finding.severity).max().map_or(Self::Safe, Severity::verdict)
    }

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Safe => "safe",
            Self::AtRisk => "at-risk",
            Self::Unknown => "unknown",
            Self::Unsafe => "unsafe",
        }
    }
}

/// A reference to a Kubernetes object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ObjectRef {
    /// Kind of the object, such as `Deployment`.
    pub kind: String,
    /// Namespace of the object; `null` if it is cluster-scoped.
    pub namespace: Option<String>,
    /// Name of the object.
    pub name: String,
}

/// The time at which to apply a remedy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RemedyTiming {
    /// Before anything else, because something is already broken.
    First,
    /// Before the drain.
    #[default]
    Before,
    After,
    /// Never: there is no fix, and the impact must be accepted.
    Never,
}

/// The exact next step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Remedy {
    /// The advice, as a clause without final punctuation.
    pub text: String,
    /// A command to paste, which reaches the same cluster.
    #[cfg_attr(test, schemars(with = "Option<String>"))]
    pub command: Option<Script>,
    /// The command that reverts `command` after the maintenance; absent if the change may stay.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, schemars(with = "Option<String>"))]
    pub undo: Option<Script>,
    /// The chart's values key with its value, such as `kueue.controllerManager.replicas: 3`.
    #[cfg_attr(test, schemars(with = "Option<String>"))]
    pub values_key: Option<HelmSetting>,
    /// The values to set along with `valuesKey`, in the same form; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub more_values: Vec<HelmSetting>,
    /// When to apply the remedy.
    #[serde(skip)]
    pub timing: RemedyTiming,
    /// Whether the problem ends by itself, once a pod has started.
    #[serde(skip)]
    pub is_wait: bool,
    /// An alternative that avoids the problem but has no command, such as adding a node.
    #[serde(skip)]
    pub alternative: Option<String>,
    /// The object whose repair is the remedy, such as a webhook's Service or a full quota.
    #[serde(skip)]
    pub broken_object: Option<Box<ObjectRef>>,
    /// The other node that would take the pod after this step, or after its alternative.
    #[serde(skip)]
    pub spare_node: Option<String>,
}

impl Remedy {
    /// Creates a remedy without a command.
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// Sets the command that applies the remedy, if there is one.
    pub(crate) fn with_command(self, command: impl Into<Option<Script>>) -> Self {
        Self { command: command.into(), ..self }
    }

    /// Creates a remedy for something that is already broken.
    pub(crate) fn repair(text: impl Into<String>) -> Self {
        Self { text: text.into(), timing: RemedyTiming::First, ..Self::default() }
    }

    /// Creates the advice to wait for a pod that is starting.
    pub(crate) fn wait(text: impl Into<String>) -> Self {
        Self { is_wait: true, ..Self::repair(text) }
    }

    /// Returns the start of a to-do that puts this repair before other steps.
    pub(crate) fn before_other_steps(&self) -> String {
        format!("{}. Then check again. If that cannot wait, ", self.text)
    }

    /// Marks the remedy as one to apply after the drain.
    pub(crate) fn after_drain(self) -> Self {
        Self { timing: RemedyTiming::After, ..self }
    }

    /// Sets the alternative that avoids the problem altogether.
    pub(crate) fn with_alternative(self, instead: impl Into<Option<String>>) -> Self {
        Self { alternative: instead.into(), ..self }
    }

    /// Returns whether it is a step to take before the drain.
    pub(crate) fn is_preparation(&self) -> bool {
        matches!(self.timing, RemedyTiming::First | RemedyTiming::Before) && !self.text.is_empty()
    }

    /// Returns whether it has a command that does more than show objects.
    pub(crate) fn changes_cluster(&self) -> bool {
        self.command.as_ref().is_some_and(|command| !command.is_read_only())
    }

    /// Creates a remedy for a problem that has no fix.
    pub(crate) fn no_fix(text: impl Into<String>) -> Self {
        Self { text: text.into(), timing: RemedyTiming::Never, ..Self::default() }
    }

    /// Sets the Helm values key that applies the remedy, if there is one.
    pub(crate) fn with_values_key(self, values_key: impl Into<Option<HelmSetting>>) -> Self {
        Self { values_key: values_key.into(), ..self }
    }

    pub(crate) fn with_values<'a>(
        self,
        settings: impl IntoIterator<Item = &'a HelmSetting>,
    ) -> Self {
        let mut settings = settings.into_iter().cloned();
        Self { values_key: settings.next(), more_values: settings.collect(), ..self }
    }

    /// Returns the Helm values that apply the remedy.
    pub(crate) fn settings(&self) -> impl Iterator<Item = &HelmSetting> {
        self.values_key.iter().chain(&self.more_values)
    }
}

/// The fix and the remedy that a check gives a [`Finding`].
#[derive(Clone, Debug, Default)]
pub(crate) struct Advice {
    pub remedy: Remedy,
    pub fix: Option<Box<Fix>>,
}

impl Advice {
    /// Proposes a fix, with the step for the case that a simulation refutes it.
    pub(crate) fn fix_or(fix: Option<Fix>, remedy: Remedy) -> Self {
        Self { remedy, fix: fix.map(Box::new) }
    }
}

impl From<Remedy> for Advice {
    fn from(remedy: Remedy) -> Self {
        Self { remedy, fix: None }
    }
}

impl From<Fix> for Advice {
    fn from(fix: Fix) -> Self {
        Self::fix_or(Some(fix), Remedy::default())
    }
}

/// A position in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Location {
    /// The file name as given, or `standard input`.
    pub file: String,
    /// Line number, starting at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub line: usize,
    /// Column in characters, starting at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub column: usize,
    /// The text of the line.
    #[serde(skip)]
    pub excerpt: Excerpt,
}

/// A problem or a notable fact.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Finding {
    /// The code that `explain` and `--accept` take.
    pub code: Code,
    /// The verdict is the worst severity among the findings that are neither accepted nor limits.
    pub severity: Severity,
    /// Whether it is certain to happen.
    pub certainty: Certainty,
    /// The affected object.
    pub object: ObjectRef,
    /// Other objects by which the user can accept the finding, such as a webhook's Service.
    #[serde(skip)]
    pub aliases: Vec<ObjectRef>,
    /// The affected node; `null` if there is none.
    pub node: Option<String>,
    /// What happens, in one sentence.
    pub message: String,
    /// The effect and the cause for people, if the message has both or is too technical.
    #[serde(skip)]
    pub statement: Option<Box<Statement>>,
    /// Facts from the cluster that support the finding.
    pub evidence: Vec<String>,
    /// The impact, and who is affected.
    pub consequence: String,
    /// The suggested next step.
    pub remedy: Remedy,
    /// The change that the check proposes. `remediation` proves or replaces it, and then writes it
    /// into `remedy`. Until then, `remedy` is the step for the case that no fix works.
    #[serde(skip)]
    pub fix: Option<Box<Fix>>,
    /// Whether the workload only loses replicas and keeps a Ready pod.
    #[serde(skip)]
    pub stays_up: bool,
    /// Whether it is so common and harmless that only `-o wide` shows it.
    #[serde(skip)]
    pub is_minor: bool,
    /// For `probe-missing`: whether there is a probe, but a Service ignores it.
    #[serde(skip)]
    pub is_probe_ignored: bool,
    /// Whether a replica waits for a node of its own, as the recommended settings intend.
    #[serde(skip)]
    pub waits_by_design: bool,
    /// Whether the workload returns on another node, once the failed one has the out-of-service taint.
    #[serde(skip)]
    pub waits_only_for_taint: bool,
    /// Whether nobody notices the loss, because other pods do the work.
    #[serde(skip)]
    pub is_covered: bool,
    /// Whether it only says that objects are missing from the files, or could not be listed.
    #[serde(skip)]
    pub is_about_unread_lists: bool,
    /// Why an outage is only a note, as a clause that follows "because".
    #[serde(skip)]
    pub why_harmless: Option<&'static str>,
    /// What the outage means for the whole cluster, as a clause for the headline.
    #[serde(skip)]
    pub effect: Option<&'static str>,
    /// What would prevent the problem, as a clause that starts with "unless".
    #[serde(skip)]
    pub condition: Option<String>,
    /// Why `--max-downtime` does not cover the outage. `None` if it does, or if there is no outage.
    #[serde(skip)]
    pub not_tolerated: Option<NotTolerated>,
    /// The cause, if the code and the workload's replicas do not tell it.
    #[serde(skip)]
    pub cause: Option<Cause>,
    /// The fault behind it, if something is broken now.
    #[serde(skip)]
    pub origin: Option<Box<Origin>>,
    /// For `local-data`: the directories that may hold data or scratch space.
    #[serde(skip)]
    pub unknown_directories: Vec<String>,
    /// The words before the message in an answer about many events, such as `if n1 fails, `.
    #[serde(skip)]
    pub occasion: String,
    /// In such an answer, the cause and the workload that it shares with the rest of its risk.
    #[serde(skip)]
    pub hazard: Option<Box<(Cause, ObjectRef)>>,
    /// The harm, which orders findings of the same severity.
    #[serde(skip)]
    pub harm: Harm,
    /// Whether the user accepted the finding. It is then shown but excluded from the verdict.
    pub accepted: bool,
    /// Whether it is a limit, which the user cannot remove; absent if not. It is then shown but excluded
    /// from the verdict. Only `audit`, `verify` and `placement` have limits.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "Limit::serialize_presence")]
    #[cfg_attr(test, schemars(with = "Option<bool>"))]
    pub limit: Option<Limit>,
    /// The position in a file that the finding refers to; absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub location: Option<Location>,
    /// Dotted path of the Helm values key that the finding refers to; absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub values_key: Option<String>,
}

/// The code and the object, which identify a finding within a document.
pub type FindingKey = (Code, ObjectRef);

impl Finding {
    /// Completes a headline about the finding with its condition and its effect.
    pub(crate) fn qualify(&self, text: &str) -> String {
        let condition = self.condition.iter().map(|it| format!(". That holds {it}"));
        let effect = self.effect.iter().map(|it| format!(". During that time, {it}"));
        std::iter::once(text.to_owned()).chain(condition).chain(effect).collect()
    }

    pub(crate) fn key(&self) -> FindingKey {
        (self.code, self.object.clone())
    }

    /// Returns whether it reports something that is broken now.
    pub(crate) fn is_present(&self) -> bool {
        self.origin.as_ref().is_some_and(|origin| !origin.is_consequence)
    }

    /// Returns whether its fault is confined to an application that nothing depends on.
    pub(crate) fn is_isolated(&self) -> bool {
        self.origin.as_ref().is_some_and(|origin| origin.is_isolated)
    }

    /// Returns whether data of an application is deleted, rather than left behind on its node.
    pub(crate) fn deletes_data(&self) -> bool {
        self.code == Code::LocalData
            && self.severity > Severity::Info
            && self.certainty == Certainty::Certain
    }

    /// Returns the names of the objects that it is about.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let origins = self.origin.iter();
        let broken = origins.flat_map(|origin| origin.workloads.iter().chain([&origin.object]));
        let objects = self.aliases.iter().chain([&self.object]).chain(broken);
        objects.map(|object| object.name.as_str()).chain(self.node.as_deref())
    }

    /// Returns whether its remedy is a repair that comes before any plan.
    pub(crate) fn needs_repair_first(&self) -> bool {
        self.affects_verdict() && self.remedy.timing == RemedyTiming::First
    }

    /// Returns the fix, unless it is only for one maintenance.
    pub(crate) fn lasting_fix(&self) -> Option<&Fix> {
        self.fix.as_deref().filter(|fix| !fix.is_temporary)
    }

    /// Sets the affected node.
    pub(crate) fn on_node(self, node: impl Into<String>) -> Self {
        Self { node: Some(node.into()), ..self }
    }

    /// Sets the facts that support the finding.
    pub(crate) fn with_evidence(self, evidence: Vec<String>) -> Self {
        Self { evidence, ..self }
    }

    /// Appends a fact to the evidence.
    pub(crate) fn with_fact(mut self, fact: impl Into<String>) -> Self {
        self.evidence.push(fact.into());
        self
    }

    pub(crate) fn with_statement(self, statement: impl Into<Option<Statement>>) -> Self {
        Self { statement: statement.into().map(Box::new), ..self }
    }

    /// Appends the cause to the message, which so far has only the effect.
    pub(crate) fn because(mut self, why: impl std::fmt::Display) -> Self {
        let statement =
            self.statement.take().map_or_else(|| Statement::new(&self.message), |own| *own);
        self.message = format!("{}: {why}", self.message);
        self.with_statement(statement.because(why.to_string()))
    }

    /// Names the fault behind a prediction. The message stays that of the prediction.
    pub(crate) fn with_fault(mut self, clause: &str) -> Self {
        if let Some(why) = self.statement.as_mut().and_then(|statement| statement.why.as_mut()) {
            why.push_str(&format!(". {}", capitalize_clause(clause)));
        }
        self.with_fact(clause)
    }

    /// Makes the same edit in the message and in the effect.
    pub(crate) fn edit_effect(&mut self, edit: impl Fn(&mut String)) {
        edit(&mut self.message);
        if let Some(statement) = &mut self.statement {
            edit(&mut statement.effect);
        }
    }

    /// Sets the consequence.
    pub(crate) fn with_consequence(self, consequence: impl Into<String>) -> Self {
        Self { consequence: consequence.into(), ..self }
    }

    /// Sets the suggested next step.
    pub(crate) fn with_remedy(self, advice: impl Into<Advice>) -> Self {
        let Advice { remedy, fix } = advice.into();
        Self { remedy, fix, ..self }
    }

    /// Sets a step in words, and offers to accept exactly this finding instead.
    pub(crate) fn avoid_or_accept(self, step: &str) -> Self {
        let flag = accept_flag(self.code, &self.object);
        self.with_remedy(Remedy::new(format!("{step}, or use {flag} if that is intended")))
    }

    /// Returns whether the finding counts against the verdict.
    pub fn affects_verdict(&self) -> bool {
        self.severity > Severity::Info && !self.accepted && self.limit.is_none()
    }

    /// Returns the code and object of each finding that counts against the verdict.
    pub(crate) fn codes_and_objects_affecting_verdict(findings: &[Self]) -> Vec<(Code, ObjectRef)> {
        let counting = findings.iter().filter(|finding| finding.affects_verdict());
        counting.map(|finding| (finding.code, finding.object.clone())).collect()
    }

    /// Returns the finding that decides the verdict.
    pub(crate) fn most_severe(findings: &[Self]) -> Option<&Self> {
        let open = findings.iter().filter(|finding| finding.affects_verdict());
        // The consequences of a workload's outage rank below the outage itself.
        let harm = |finding: &Self| {
            (!finding.follows_from_outage(), !finding.stays_up, finding.code == Code::UnmanagedPod)
        };
        // Among equals, pick the first, because it is shown first.
        open.rev().max_by_key(|finding| (finding.severity, finding.rank(), harm(finding)))
    }

    /// Returns whether the finding is a consequence of a workload's outage.
    pub(crate) fn follows_from_outage(&self) -> bool {
        matches!(
            self.code,
            Code::ApiServiceUnserved | Code::ConversionWebhookUnserved | Code::LeaderWithoutStandby
        )
    }

    /// Returns the sort key for the finding's harm. A greater key is worse.
    pub fn rank(&self) -> (HarmClass, bool, Harm) {
        self.harm.rank(self.certainty == Certainty::Certain)
    }
}

/// A missing RBAC permission.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "MissingRight"))]
pub struct MissingPermission {
    /// The verb, such as `list`.
    pub verb: String,
    /// API group; empty for the core group.
    pub group: String,
    /// Plural name of the resource.
    pub resource: String,
    /// The namespace; `null` if the permission is needed cluster-wide.
    pub namespace: Option<String>,
}

/// A check that could not be made.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NotAssessed {
    /// The subject of the check.
    pub what: String,
    /// Why it could not be made, and what it would have decided.
    pub why: String,
    /// Whether the check could change the verdict.
    pub affects_verdict: bool,
    /// The permission that the check needs; `null` if no permission is missing.
    pub missing_right: Option<MissingPermission>,
    /// The kind of which the files lack objects, if that is the reason.
    #[serde(skip)]
    pub absent_kind: Option<&'static str>,
}

impl ObjectRef {
    /// An empty namespace means a cluster-scoped object.
    pub(crate) fn new(kind: &str, namespace: &str, name: &str) -> Self {
        let namespace = (!namespace.is_empty()).then(|| namespace.to_owned());
        Self { kind: kind.to_owned(), namespace, name: name.to_owned() }
    }

    pub(crate) fn is(&self, key: &WorkloadKey) -> bool {
        self.is_named(key.kind.as_str(), &key.namespace, &key.name)
    }

    pub(crate) fn is_named(&self, kind: &str, namespace: &str, name: &str) -> bool {
        self.name == name && self.kind == kind && self.namespace.as_deref() == Some(namespace)
    }

    /// Returns whether it is a workload, and not a node or another object that a view checks.
    pub(crate) fn is_workload(&self) -> bool {
        const OTHER_KINDS: [&str; 4] =
            ["HorizontalPodAutoscaler", "Lease", "PodDisruptionBudget", "Service"];
        self.namespace.is_some() && !OTHER_KINDS.contains(&self.kind.as_str())
    }
}

/// Names the kinds of objects that the files lack for some checks, as a clause.
pub(crate) fn describe_absent_kinds(gaps: &[&NotAssessed]) -> Option<String> {
    let kinds: BTreeSet<String> =
        gaps.iter().filter_map(|gap| gap.absent_kind).map(str::to_owned).collect();
    let kinds: Vec<String> = kinds.into_iter().collect();
    (!kinds.is_empty()).then(|| {
        format!(
            "the files lack some or all {} objects",
            abbreviated_sentence_list(&kinds, kinds.len())
        )
    })
}
