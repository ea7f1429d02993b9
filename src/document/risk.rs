//! Risks: the findings that share a cause, with one cure.

use std::collections::BTreeSet;

use serde::{Serialize, Serializer};

use super::action::{PlanAction, PlanCommand};
use super::audit::{EventKind, Problem};
use super::codes::Code;
use super::cure_step::{CureStep, Generate, StepRole};
use super::finding::{Certainty, Finding, FindingKey, ObjectRef, Remedy, RemedyTiming, Severity};
use super::fix::{Applicability, Cost, Fix};
use super::harm::{Harm, HarmClass};
use super::helm_values::{HelmSetting, ReleaseValues};
use super::kubectl::CommandBuilder;
use super::limit::Limit;
use super::phrasing::{abbreviated_sentence_list, distinct_names};
use crate::document::origin::Fault;
use crate::document::phrasing::singular_or_plural;
use crate::document::statement::Statement;

/// The reason for a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    WebhookDeadlock,
    ControlPlaneLost,
    /// A webhook without an endpoint rejects the replacement.
    WebhookDown,
    /// Nothing confirms that the pod of a failed node has stopped.
    NeedsFencing,
    OneReplica,
    SharedNode,
    /// The replicas are on several nodes, and the event stops all of those.
    SharedDomain,
    NoRoom,
    VolumePinned,
    SpreadCountsFailedNode,
    BlockingBudget,
    /// A rollout stops all pods before a new one is Ready.
    RolloutStrategy,
    /// GPUStack's chart uses `Recreate` for the worker, because two versions of its API conflict.
    WorkerRollout,
    /// Something is broken now.
    Broken(Fault),
    /// The finding is about the cluster once its faults are repaired.
    AfterRepair,
    /// The code of the finding names the cause.
    Other(Code),
}

impl Cause {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::WebhookDeadlock => "webhook-deadlock",
            Self::ControlPlaneLost => "control-plane-lost",
            Self::WebhookDown => "webhook-down",
            Self::NeedsFencing => "needs-fencing",
            Self::OneReplica => "one-replica",
            Self::SharedNode => "replicas-share-node",
            Self::SharedDomain => "replicas-stop-together",
            Self::NoRoom => "no-room",
            Self::VolumePinned => "volume-pinned",
            Self::SpreadCountsFailedNode => "spread-counts-failed-node",
            Self::BlockingBudget => "pdb-blocks-drain",
            Self::RolloutStrategy => "rollout-stops-all-pods",
            Self::WorkerRollout => "worker-rollout",
            Self::Broken(fault) => fault.as_str(),
            Self::AfterRepair => "after-repair",
            Self::Other(code) => code.as_str(),
        }
    }

    /// Returns the cause in a few words, for a table.
    pub(crate) const fn title(self) -> &'static str {
        match self {
            Self::WebhookDeadlock => "webhooks deadlock",
            Self::ControlPlaneLost => "the API server stops",
            Self::WebhookDown => "waits for a webhook",
            Self::NeedsFencing => "waits for a dead node",
            Self::OneReplica => "one replica",
            Self::SharedNode => "replicas share a node",
            Self::SharedDomain => "replicas stop together",
            Self::NoRoom => "fits no other node",
            Self::VolumePinned => "its volume cannot move",
            Self::SpreadCountsFailedNode => "spread counts dead node",
            Self::BlockingBudget => "a PDB blocks drains",
            Self::RolloutStrategy | Self::WorkerRollout => "rollouts stop all pods",
            Self::Broken(_) => "is broken now",
            Self::AfterRepair => "remains after the repair",
            Self::Other(code) => title_of_code(code),
        }
    }
}

/// Returns the cause that a code names, in a few words.
const fn title_of_code(code: Code) -> &'static str {
    match code {
        Code::WebhookUnserved | Code::ConversionWebhookUnserved => "a webhook is down",
        Code::WebhookBlocksEviction => "a webhook blocks drains",
        Code::ApiServiceUnserved => "an API is down",
        Code::ServiceUnserved | Code::ServiceLosesEndpoints => "a Service is down",
        Code::LocalTrafficDropped => "requests are dropped",
        Code::ProbeMissing => "gets requests too early",
        Code::PreStopMissing => "no preStop hook",
        Code::HostPortCollision | Code::SurgePortCollision => "host port is in use",
        Code::PdbMissing => "no PDB",
        Code::PdbOverlap => "PDBs overlap",
        Code::PdbStale | Code::PdbStatusUncomputable => "a PDB blocks drains",
        Code::EvictionBypassesBudget => "a PDB is bypassed",
        Code::DrainRefused | Code::OrphanedDaemonSetPod => "drains are refused",
        Code::ReplacementNotCreated => "pod is not created",
        Code::ReplacementGated => "pod stays gated",
        Code::ReplacementReturns => "pod returns to the node",
        Code::ReplacementNotRunning => "pod does not run",
        Code::ReplacementPreempts => "preempts other pods",
        Code::ReplicaNeverReady => "stays unready",
        Code::VolumeDetachWait => "waits for its volume",
        Code::LeaderWithoutStandby => "has no leader",
        Code::SingleReplica | Code::FailureOutage => "goes down",
        Code::FailureStaysDown => "stays down",
        Code::WorkloadDown => "is down now",
        Code::FailureFewerReplicas => "loses replicas",
        Code::QuorumLost => "may lose quorum",
        Code::UnmanagedPod | Code::OrphanedPod => "is not recreated",
        Code::LocalData => "loses data",
        Code::LastControlPlaneNode | Code::ApiEndpointOnNode => "the API server stops",
        Code::EtcdQuorumLost => "etcd loses its quorum",
        Code::StuckTerminating | Code::FinalizerHoldsPod | Code::NodePluginDown => {
            "stays Terminating"
        }
        Code::NodeNotResponding => "a node does not respond",
        Code::JobInterrupted => "is interrupted",
        Code::RolloutStalls => "rollouts stall",
        Code::RolloutRejected => "change is rejected",
        Code::RolloutSharesVolume => "pods share a volume",
        Code::RolloutBreaksSpread => "loses its spread",
        Code::DependencyOutage => "its provider is down",
        Code::ChangeDeletes => "is deleted",
        Code::ClientsCutOff => "loses clients",
        Code::SecretChanges => "gets a new value",
        Code::AccessLost => "loses access",
        Code::ReplicasLowered => "is scaled down",
        Code::NotAssessed | Code::ChangeNotSimulated => "not checked",
        _ => code.as_str(),
    }
}

/// The position of a problem in the order of harm. A greater one is worse.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Rank {
    pub class: HarmClass,
    stops_others: bool,
    stops_asked_drain: bool,
    severity: Severity,
    certainty: Certainty,
    is_primary: bool,
    rejects_new_pods: bool,
    harm: Harm,
}

impl Problem {
    pub(crate) fn is_unsafe(&self) -> bool {
        self.finding.severity == Severity::Unsafe && self.finding.affects_verdict()
    }

    /// Returns the rank that orders problems and risks in every command.
    pub(crate) fn rank(&self) -> Rank {
        let finding = &self.finding;
        let (class, certainty) = match (self.cause, self.code) {
            (Cause::ControlPlaneLost, _) => (HarmClass::Cascade, finding.certainty),
            // A broken application comes before possible outages, unless others depend on those.
            _ if finding.is_isolated() && finding.severity < Severity::Unsafe => {
                (HarmClass::Extension, finding.certainty)
            }
            _ if self.is_standing() => (class_of_standing(finding), finding.certainty),
            // Most programs lock their files, so the data is rarely lost.
            (_, Code::RolloutSharesVolume) => (HarmClass::NeedsAction, Certainty::Possible),
            (_, code)
                if self.stops_asked_drain
                    || matches!(code, Code::RolloutStalls | Code::RolloutRejected) =>
            {
                (finding.harm.class.max(HarmClass::NeedsAction), finding.certainty)
            }
            _ => (finding.harm.class, finding.certainty),
        };
        Rank {
            class,
            stops_others: matches!(self.cause, Cause::WebhookDeadlock | Cause::ControlPlaneLost),
            stops_asked_drain: self.stops_asked_drain,
            severity: finding.severity,
            certainty,
            is_primary: !finding.follows_from_outage(),
            rejects_new_pods: finding.statement.as_ref().is_some_and(|text| text.rejects_new_pods),
            harm: finding.harm,
        }
    }

    /// Returns whether a view has found it in the cluster as it is.
    pub(crate) fn is_standing(&self) -> bool {
        self.event == EventKind::CurrentState
    }

    /// Returns whether its cure is the repair of a fault, or has to wait for that.
    pub(crate) fn needs_repair(&self) -> bool {
        matches!(self.cause, Cause::Broken(_) | Cause::AfterRepair)
    }

    /// Names its event, such as `if n1 fails`.
    pub(crate) fn describe_event(&self) -> Option<String> {
        let node = self.node.as_deref().unwrap_or("a node");
        let origin = self.finding.origin.as_ref();
        let has_failed = origin
            .is_some_and(|origin| origin.fault == Fault::NodeDown && origin.object.name == node);
        match self.event {
            _ if self.finding.is_present() => None,
            EventKind::NodeFailure if has_failed => None,
            EventKind::Drain => Some(format!("if {node} is drained")),
            EventKind::NodeFailure => Some(format!("if {node} fails")),
            EventKind::Rollout => Some("in a rollout".to_owned()),
            EventKind::CurrentState => None,
        }
    }

    /// Returns whether the problem is at least as harmful, severe and certain as another.
    pub(crate) fn is_as_bad_as(&self, other: &Self) -> bool {
        let grade = |finding: &Finding| (finding.harm.class, finding.severity, finding.certainty);
        grade(&self.finding) >= grade(&other.finding)
    }

    /// Returns whether two problems are the same finding of the same event.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        (self.event, &self.node, self.code, &self.object)
            == (other.event, &other.node, other.code, &other.object)
    }
}

/// Rates a finding of a view's own checks, which simulate no outage.
fn class_of_standing(finding: &Finding) -> HarmClass {
    match finding.code {
        _ if finding.severity == Severity::Unsafe => HarmClass::NeedsAction,
        _ if finding.is_present() => HarmClass::NeedsAction,
        Code::PdbNeverAllows
        | Code::ReplicasNotReady
        | Code::LeaseMissing
        | Code::LeaseHolderGone => HarmClass::NeedsAction,
        Code::WebhookSingleEndpoint => HarmClass::Extension,
        Code::BelowHaReplicas | Code::LeaderWithoutStandby | Code::ReplicasShareNode => {
            finding.harm.class
        }
        _ => HarmClass::Degraded,
    }
}

impl Serialize for Cause {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

/// The findings that share a cause and a kind of cure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Risk {
    /// The cause, such as `one-replica`. Otherwise the code of the findings.
    #[cfg_attr(test, schemars(with = "String"))]
    pub cause: Cause,
    /// The worst severity of its findings.
    pub severity: Severity,
    /// Whether its findings are limits, which do not count against the verdict; absent if not.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "Limit::serialize_presence")]
    #[cfg_attr(test, schemars(with = "Option<bool>"))]
    pub limit: Option<Limit>,
    /// The worst effect and its cause, in words.
    #[cfg_attr(test, schemars(with = "String"))]
    pub text: Statement,
    /// The workloads that it harms, worst first.
    pub workloads: Vec<ObjectRef>,
    /// The step that removes the risk.
    pub cure: Cure,
    /// Its findings, worst first. Each finding that counts against the verdict is in one risk.
    pub problems: Vec<Problem>,
    /// The lasting fixes that the cure consists of.
    #[serde(skip)]
    pub fixes: Vec<ChosenFix>,
}

/// A lasting fix in a cure, and the problems that it prevents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChosenFix {
    pub fix: Fix,
    pub prevents: Vec<Problem>,
    /// Whether it was simulated itself. Otherwise it worked for most of a sample of the workloads.
    pub is_simulated: bool,
}

impl Risk {
    /// Returns whether it is about something that is broken now.
    pub(crate) fn is_present(&self) -> bool {
        matches!(self.cause, Cause::Broken(_))
    }

    pub(crate) fn code(&self) -> Option<Code> {
        self.lead().map(|lead| lead.code)
    }

    /// Returns the finding that the text describes.
    pub(crate) fn lead(&self) -> Option<&Finding> {
        self.problems.first().map(|it| &*it.finding)
    }

    pub(crate) fn contains(&self, finding: &Finding) -> bool {
        self.problems.iter().any(|it| it.code == finding.code && it.object == finding.object)
    }
}

/// The risks of a drain or a rollout. Dereferences to those that count against the verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Risks {
    /// Worst first.
    pub counted: Vec<Risk>,
    /// The risks of severity `info`.
    pub notes: Vec<Risk>,
}

impl Risks {
    /// Returns one list. The workloads of a note join the risk that has its code, if there is one.
    pub(crate) fn into_merged(self) -> Vec<Risk> {
        let mut all = self.counted;
        for note in self.notes {
            match all
                .iter_mut()
                .find(|it| it.cause == note.cause && matches!(it.cause, Cause::Other(_)))
            {
                Some(risk) => risk.workloads.extend(note.workloads),
                None => all.push(note),
            }
        }
        all
    }
}

impl std::ops::Deref for Risks {
    type Target = [Risk];

    fn deref(&self) -> &[Risk] {
        &self.counted
    }
}

impl Serialize for Risks {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.clone().into_merged().serialize(serializer)
    }
}

/// How far a cure can be trusted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum CureKind {
    /// A simulation shows that it removes the risk.
    Proven,
    /// The same, but nothing shows that the application tolerates it.
    IfSupported,
    /// A step in words.
    #[default]
    Manual,
    /// The outage is intended, so there is nothing to fix.
    ByDesign,
}

/// The step that removes a risk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Cure {
    /// How far it can be trusted.
    pub kind: CureKind,
    /// The step in words.
    pub text: String,
    /// Commands that `--with` accepts, in order. For GPUStack's charts they only try the `values`.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub commands: Vec<PlanCommand>,
    /// GPUStack's Helm values for a lasting fix, each written as `KEY: VALUE`.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub values: Vec<HelmSetting>,
    /// The Helm values for a lasting fix, by release; absent if none are known.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub releases: Vec<ReleaseValues>,
    /// Its side effects and conditions, one sentence each.
    pub costs: Vec<String>,
    /// Whether no change removes the risk, so that it can only be accepted; absent if one does.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_inevitable: bool,
    /// For a step in words: the steps of the risk's other workloads, where they differ.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_steps: Vec<String>,
    /// For a drain, whose cure is temporary: the lasting fix in words, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lasting: Option<String>,
    /// This cure with all others for GPUStack's release, proven as one upgrade; absent if there are no
    /// others. Only the first cure with `values` has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub whole_release: Option<Box<Self>>,
    /// The kind of change in two or three words; empty for a step in words.
    #[serde(skip)]
    pub label: &'static str,
    /// The steps that people are shown. They hold each of `costs`.
    #[serde(skip)]
    pub steps: Vec<CureStep>,
    /// The finding whose remedy it repeats, if it was not simulated.
    #[serde(skip)]
    pub advised_by: Option<FindingKey>,
    /// For an outage that no change removes: the commands that accept it in every answer.
    #[serde(skip)]
    pub annotations: Vec<PlanCommand>,
    /// Whether it is the whole plan of a drain.
    #[serde(skip)]
    pub is_whole_plan: bool,
    /// Whether it is a step in words that repairs what is broken now.
    #[serde(skip)]
    pub is_repair: bool,
}

impl Cure {
    pub(crate) fn in_words(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// Returns the cure that a finding advises, without a simulation.
    pub(crate) fn from_remedy(finding: &Finding, remedy: &Remedy) -> Self {
        Self {
            advised_by: Some(finding.key()),
            values: remedy.settings().cloned().collect(),
            releases: ReleaseValues::merge(remedy.settings()),
            steps: CureStep::from_remedy(remedy),
            is_inevitable: remedy.timing == RemedyTiming::Never,
            is_repair: remedy.timing == RemedyTiming::First,
            ..Self::in_words(&remedy.text)
        }
    }

    /// Returns the cure for simulated fixes of one applicability.
    pub(crate) fn from_fixes(fixes: &[&Fix], kubectl: &CommandBuilder) -> Self {
        let is_conditional = fixes.iter().any(|it| it.applicability == Applicability::IfSupported);
        let accepted = fixes.iter().filter(|it| it.stand_in.is_none());
        let actions = PlanAction::merge_all(accepted.flat_map(|it| it.actions.clone()));
        let mut cure = Self {
            kind: if is_conditional { CureKind::IfSupported } else { CureKind::Proven },
            commands: PlanCommand::from_actions(kubectl, actions),
            values: fixes.iter().flat_map(|it| it.values.clone()).collect(),
            label: fixes.first().map_or("", |fix| fix.kind.label()),
            ..Self::in_words(describe_fixes(fixes))
        };
        cure.set_steps(fixes, kubectl);
        cure
    }

    /// Sets the steps for some fixes, and the fields of the JSON that repeat them.
    pub(crate) fn set_steps(&mut self, fixes: &[&Fix], kubectl: &CommandBuilder) {
        let was_whole_release = self.is_whole_release();
        self.steps = CureStep::from_fixes(fixes, kubectl);
        self.releases = ReleaseValues::merge(fixes.iter().flat_map(|fix| fix.settings()));
        let whole = self.steps.iter().filter(|step| step.generate != Generate::Leaves);
        self.costs = whole.flat_map(|step| step.costs.clone()).collect();
        if was_whole_release {
            self.mark_whole_release();
        }
    }

    pub(crate) fn add_cost(&mut self, cost: String) {
        if self.steps.is_empty() {
            self.steps.push(CureStep::default());
        }
        self.steps[0].costs.push(cost.clone());
        self.costs.push(cost);
    }

    /// Adds the lasting fixes to the temporary cure of a drain. They replace its own values.
    pub(crate) fn add_lasting(&mut self, fixes: &[&Fix]) {
        self.steps.retain(|step| step.values.is_empty());
        for step in self.steps.iter_mut().filter(|step| step.role == StepRole::Stopgap) {
            (step.role, step.generate) = (StepRole::Now, Generate::Unrelated);
        }

        let text = describe_fixes(fixes);
        let settings: Vec<HelmSetting> =
            fixes.iter().flat_map(|fix| fix.settings()).cloned().collect();
        self.lasting = Some(text.clone());
        self.values = fixes.iter().flat_map(|fix| fix.values.clone()).collect();
        self.releases = ReleaseValues::merge(&settings);
        self.steps.push(CureStep::with_values(StepRole::Lasting(text), settings));
    }

    /// Lets `values generate` complete a step in words, if it writes some values of the fixes.
    pub(crate) fn lead_to_generate(&mut self, fixes: &[&Fix]) {
        if fixes.iter().flat_map(|fix| &fix.values).any(|value| value.is_generated) {
            let (role, generate) = (StepRole::Generate, Generate::Replaces);
            self.steps.push(CureStep { role, generate, ..CureStep::default() });
        }
    }

    pub(crate) fn mark_whole_release(&mut self) {
        if let Some(upgrade) = self.steps.iter_mut().find(|step| step.role == StepRole::Upgrade) {
            upgrade.role = StepRole::WholeRelease;
        }
    }

    pub(crate) fn is_whole_release(&self) -> bool {
        self.steps.iter().any(|step| step.role == StepRole::WholeRelease)
    }

    /// Returns whether `values generate` writes some of its values.
    pub(crate) fn is_generated(&self) -> bool {
        self.steps.iter().any(|step| step.generate == Generate::Replaces)
    }

    /// Returns whether `values generate` leaves nothing else to do.
    pub(crate) fn is_only_generated(&self) -> bool {
        self.is_generated() && self.steps.iter().all(|step| step.generate != Generate::Leaves)
    }

    /// Returns whether it has commands or Helm values.
    pub(crate) fn can_be_pasted(&self) -> bool {
        !self.commands.is_empty() || !self.releases.is_empty()
    }
}

/// Returns whether one clause can describe both fixes. The plural form lists their workloads.
fn share_clause(first: &Fix, other: &Fix) -> bool {
    let have_workloads = first.workload.is_some() && other.workload.is_some();
    first.plural == other.plural
        && !first.plural.is_empty()
        && (have_workloads || first.id() == other.id())
}

/// Describes fixes in one clause for each kind of change.
pub(crate) fn describe_fixes(fixes: &[&Fix]) -> String {
    let mut kinds: Vec<Vec<&Fix>> = Vec::new();
    let mut seen = BTreeSet::new();
    for fix in fixes {
        let position = kinds.iter().position(|kind| share_clause(kind[0], fix));
        if !seen.insert((position.unwrap_or(kinds.len()), fix.id())) {
            continue;
        }
        match position {
            Some(position) => kinds[position].push(fix),
            None => kinds.push(vec![fix]),
        }
    }
    let clauses = kinds.iter().map(|kind| match kind.as_slice() {
        [one] => one.describe(),
        several => {
            let names = distinct_names(several.iter().filter_map(|fix| fix.workload.as_ref()));
            let condition = match several[0].applicability {
                Applicability::Safe => "",
                Applicability::IfSupported => ", if they support that",
            };
            let names = abbreviated_sentence_list(&names, 2);
            format!("{} {names}{condition}", several[0].plural)
        }
    });
    let text = Vec::from_iter(clauses).join(". Also ");
    std::iter::once(text).chain(describe_outages(fixes)).collect::<Vec<_>>().join(". ")
}

/// Names the outages that fixes cause. `values generate` reports those of its own upgrade.
fn describe_outages(fixes: &[&Fix]) -> Vec<String> {
    let mut sentences = Vec::new();
    let stopping = fixes.iter().filter(|fix| fix.stops_in_rollouts);
    let names =
        distinct_names(stopping.filter_map(|fix| fix.workload.as_ref()).collect::<BTreeSet<_>>());
    if !names.is_empty() {
        let is = singular_or_plural(names.len(), "is", "are");
        let subject =
            if fixes.len() == 1 { "It".to_owned() } else { abbreviated_sentence_list(&names, 2) };
        sentences.push(format!("{subject} {is} then down during each rollout"));
        if let [Fix { instead: Some(step), .. }] = fixes {
            sentences.push(format!("To avoid that, {step}"));
        }
    }

    let own = fixes.iter().filter(|fix| fix.values.iter().all(|value| !value.is_generated));
    let outages = own.flat_map(|fix| &fix.costs).filter(|cost| matches!(cost, Cost::Outage(_)));
    sentences.extend(Cost::describe_all(outages));
    sentences
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::workloads::WorkloadKey;

    fn scale(name: &str) -> Fix {
        let key = WorkloadKey::new("Deployment", "app", name);
        Fix {
            text: format!("run 2 replicas of {name}"),
            plural: "run another replica of",
            actions: vec![PlanAction::Scale { targets: (&key).into(), replicas: 2, current: None }],
            workload: Some(key),
            ..Fix::default()
        }
    }

    #[test]
    fn fixes_of_one_kind_share_a_clause_and_a_command() {
        let cure = Cure::from_fixes(&[&scale("a"), &scale("b")], &CommandBuilder::default());
        assert_eq!(cure.text, "run another replica of a and b");
        assert_eq!(
            Vec::from_iter(cure.commands.iter().map(ToString::to_string)),
            ["kubectl scale deployment/a deployment/b -n app --replicas=2"]
        );
    }

    #[test]
    fn a_command_that_was_simulated_by_a_stand_in_is_only_shown() {
        let fix = Fix { stand_in: Some(Vec::new()), ..scale("a") };
        let cure = Cure::from_fixes(&[&fix], &CommandBuilder::default());
        assert!(cure.commands.is_empty() && cure.steps[0].script.is_some());
    }
}
