//! A plan for a drain: the commands before it, the drain itself, and the commands that undo
//! the changes afterwards.

use serde::{Serialize, Serializer};

use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Finding, FindingKey, Severity, Verdict};
use crate::document::helm_values::HelmSetting;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing;
use crate::document::preflight::{DrainCall, DrainPreflight};
use crate::document::risk::Cure;
use crate::kubernetes::workloads::WorkloadKey;

/// Longest plan whose commands are listed by default. Longer ones would push the findings off the
/// screen.
pub(crate) const MAX_LISTED_COMMANDS: usize = 8;

/// The first part of a drain that evicts one workload last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstDrain {
    pub command: String,
    /// Its flags, which include those of the main drain.
    pub flags: Vec<String>,
    pub findings: Vec<FindingKey>,
    pub verdict: Verdict,
}

impl From<&DrainPreflight> for FirstDrain {
    fn from(document: &DrainPreflight) -> Self {
        Self {
            command: document.drain_command.clone(),
            flags: document.call.flags.clone(),
            findings: Finding::codes_and_objects_affecting_verdict(&document.findings),
            verdict: document.findings.verdict(),
        }
    }
}

/// Describes what a drain costs apart from downtime: lost work and data, and pods that need manual
/// action.
pub(crate) fn describe_non_outage_costs(doc: &DrainPreflight) -> Vec<String> {
    let others = doc.findings.iter().filter(|finding| is_non_outage_cost(doc, finding));
    let others = others.take(2).map(|finding| finding.message.clone());
    let stops = describe_what_stops(doc).map(str::to_owned);
    stops.into_iter().chain(others).chain(describe_interrupted_jobs(doc)).collect()
}

/// Says what stops working with a part of GPUStack that goes down.
pub(crate) fn describe_what_stops(doc: &DrainPreflight) -> Option<&'static str> {
    doc.losses.iter().filter(|loss| loss.lowest == 0).find_map(|loss| loss.stops)
}

/// Names the Jobs that start over without counting against the verdict.
pub(crate) fn describe_interrupted_jobs(doc: &DrainPreflight) -> Option<String> {
    let starts_over = |finding: &&Finding| {
        finding.code == Code::JobInterrupted && finding.severity == Severity::Info
    };
    let jobs =
        Vec::from_iter(doc.findings.iter().filter(starts_over).map(|job| job.object.name.clone()));
    (!jobs.is_empty()).then(|| {
        let (job, names) = (
            phrasing::singular_or_plural(jobs.len(), "Job", "Jobs"),
            phrasing::abbreviated_sentence_list(&jobs, phrasing::MAX_LISTED_NAMES),
        );
        format!(
            "{job} {names} {} interrupted",
            phrasing::singular_or_plural(jobs.len(), "is", "are")
        )
    })
}

/// Returns whether the finding is a cost that counts against the verdict and is not an outage.
fn is_non_outage_cost(doc: &DrainPreflight, finding: &Finding) -> bool {
    match (finding.code, finding.object.kind.as_str()) {
        (Code::ReplicaNeverReady, "Pod") => {
            finding.affects_verdict() && !is_reported_as_outage(doc, finding)
        }
        (Code::JobInterrupted | Code::LocalData, _) | (_, "Job") => finding.affects_verdict(),
        _ => false,
    }
}

/// Returns the steps of a plan as one text.
pub(crate) fn join_steps(plan: &Plan) -> String {
    match plan.steps.as_slice() {
        [] => "drain".to_owned(),
        [drain] => drain.clone(),
        [before @ .., drain] if before.len() > 2 => {
            format!("{}. Then {drain}", phrasing::abbreviated_sentence_list(before, before.len()))
        }
        [before @ .., drain] => format!("{}, then {drain}", before.join(", ")),
    }
}

/// Returns the number of consecutive drains in the document's drain command.
pub(crate) fn count_drains(doc: &DrainPreflight) -> usize {
    if doc.drain_with_pauses.is_some() { doc.nodes.len() } else { 1 }
}

/// Builds the plan that runs the requested drain without changes.
pub(crate) fn unchanged_drain_plan(doc: &DrainPreflight) -> Plan {
    Plan {
        drain_with_pauses: doc.drain_with_pauses.clone(),
        drain_count: count_drains(doc),
        after: Vec::from_iter(doc.uncordon.clone()),
        ..Plan::unchanged(
            doc.drain_command.clone(),
            doc.drain.outcome,
            doc.drain.certainty,
            doc.findings.verdict(),
        )
    }
}

/// A workload that temporarily runs fewer replicas. It is serialized as a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FewerReplicas {
    pub workload: WorkloadKey,
    /// The number of replicas and the duration, as a sentence without its ending.
    pub description: String,
    pub certain: bool,
}

impl Serialize for FewerReplicas {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.description)
    }
}

/// A change of Helm values that makes a part of a plan permanent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum LastingChange {
    Setting(HelmSetting),
    /// The change in words, for a chart whose keys are not known.
    InWords(String),
}

impl Plan {
    /// Returns the number of commands up to and including the drain.
    pub(crate) fn command_count_through_drain(&self) -> usize {
        // A short chain of drains is printed as one command.
        let drains = if self.drain_count > MAX_LISTED_COMMANDS { self.drain_count } else { 1 };
        self.before.iter().filter(|command| !command.is_manual()).count() + drains
    }

    /// Returns the drain command for a person to run.
    pub(crate) fn interactive_drain_command(&self) -> &String {
        self.drain_with_pauses.as_ref().unwrap_or(&self.drain_command)
    }

    /// Creates a plan that only drains, without any change.
    pub fn unchanged(
        drain_command: String,
        outcome: DrainOutcome,
        certainty: Certainty,
        verdict: Verdict,
    ) -> Self {
        Self {
            downtime: Vec::new(),
            fewer_replicas: Vec::new(),
            weakens_quorum: false,
            steps: Vec::new(),
            side_effects: Vec::new(),
            helm_conflict: None,
            failed_requests: None,
            is_unchanged_drain: false,
            restarted: Vec::new(),
            first_drain: None,
            drain_with_pauses: None,
            call: None,
            drain_count: 1,
            remaining_findings: Vec::new(),
            cures: Vec::new(),
            dry_run: false,
            delete_node: None,
            before: Vec::new(),
            drain_command,
            after: Vec::new(),
            lasting: Vec::new(),
            outcome,
            verdict,
            certainty,
        }
    }
}

/// A simulated plan for a drain that does not finish or that causes downtime.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "way"))]
#[serde(rename_all = "camelCase")]
pub struct Plan {
    /// The downtime that remains with this plan.
    pub downtime: Vec<Downtime>,
    /// Workloads that temporarily run half of their replicas or fewer, one sentence each.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fewer_replicas: Vec<FewerReplicas>,
    /// What the commands do, a few words each.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<String>,
    /// The plan's other costs, such as interrupted Jobs and deleted data, one clause each.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub side_effects: Vec<String>,
    /// The side effect on Helm 4, which `drain --prepare` and the scripts avoid.
    #[serde(skip)]
    pub helm_conflict: Option<String>,
    /// The few requests that may fail although nothing goes down, as a clause.
    #[serde(skip)]
    pub failed_requests: Option<String>,
    /// Whether this is the requested drain, because no change helps.
    #[serde(skip)]
    pub is_unchanged_drain: bool,
    /// Whether it loosens the PDB of a degraded quorum, which `drain` never does.
    #[serde(skip)]
    pub weakens_quorum: bool,
    /// Names of the Deployments that the plan restarts.
    #[serde(skip)]
    pub restarted: Vec<String>,
    /// The drain of other pods that comes before the main drain.
    #[serde(skip)]
    pub first_drain: Option<FirstDrain>,
    /// The drain command with a pause for the work on each node, if it uncordons them itself.
    #[serde(skip)]
    pub drain_with_pauses: Option<String>,
    /// The call of the drain, if it may differ from the requested one.
    #[serde(skip)]
    pub call: Option<DrainCall>,
    /// The number of consecutive drains in the drain command.
    #[serde(skip)]
    pub drain_count: usize,
    /// The findings above `info` that remain with this plan.
    #[serde(skip)]
    pub remaining_findings: Vec<FindingKey>,
    /// The part of the plan that prevents each risk, by the first finding of a workload in it.
    #[serde(skip)]
    pub cures: Vec<(FindingKey, Cure)>,
    /// Whether the last command before the drain is a dry run of it, which may fail.
    #[serde(skip)]
    pub dry_run: bool,
    /// For an unresponsive node, the command that gets its pods replaced if the machine is
    /// permanently lost.
    #[serde(skip)]
    pub delete_node: Option<String>,
    /// Commands before the drain, in their order.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub before: Vec<PlanCommand>,
    /// The drain command.
    pub drain_command: String,
    /// Commands after the work on the nodes, which undo the changes.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub after: Vec<PlanCommand>,
    /// Helm values that make the changes permanent.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub lasting: Vec<LastingChange>,
    /// Outcome of the drain with this plan.
    pub outcome: DrainOutcome,
    /// Verdict for the drain with this plan.
    pub verdict: Verdict,
    /// Whether that outcome holds wherever the scheduler puts new pods.
    pub certainty: Certainty,
}

/// Returns whether the outage of a pod's workload already says what its replacement waits for.
fn is_reported_as_outage(doc: &DrainPreflight, finding: &Finding) -> bool {
    let pod = &finding.object;
    let row = doc
        .evictions
        .iter()
        .find(|row| row.pod == pod.name && pod.namespace.as_ref() == Some(&row.namespace));
    let Some((row, owner)) = row.and_then(|row| Some((row, row.owner.as_ref()?))) else {
        return false;
    };
    doc.losses.iter().any(|loss| {
        (&loss.namespace, &loss.name) == (&row.namespace, &owner.name)
            && loss.is_down()
            && loss.after.least > 0
    })
}
