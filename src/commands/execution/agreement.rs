//! The risks that the user has agreed to.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::commands::execution::checks::CurrentPreflight;
use crate::commands::execution::stop::Stop;
use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::drain_report::RealDrainOutcome;
use crate::document::finding::{Finding, Verdict};
use crate::document::outcome::BLOCKING_CODES;
use crate::document::plan::Plan;
use crate::document::preflight::DrainPreflight;
use crate::document::seconds::DurationRange;
use crate::kubernetes::workloads::WorkloadKey;
use crate::maintenance::records::rivals::serving_workload;

/// The agreed findings, each with the worst verdict that it may cause.
#[derive(Clone, Debug)]
pub(crate) struct Agreement {
    findings: Vec<(AcceptRule, Verdict)>,
    /// The verdict up to which any finding is agreed.
    floor: Verdict,
    /// The workloads that were predicted to keep a Ready pod. A short outage may be only a note.
    available: BTreeSet<WorkloadKey>,
}

impl Agreement {
    pub(crate) fn new(
        rules: impl IntoIterator<Item = AcceptRule>,
        verdict: Verdict,
        floor: Verdict,
    ) -> Self {
        Self {
            findings: rules.into_iter().map(|rule| (rule, verdict)).collect(),
            floor,
            available: BTreeSet::new(),
        }
    }

    /// Agrees to the preflight that the user has seen.
    pub(crate) fn to_preflight(seen: &CurrentPreflight) -> Self {
        Self { available: available_workloads(seen), ..Self::to_findings(&seen.document.findings) }
    }

    /// Agrees to what remains with a plan.
    pub(super) fn to_plan(plan: &Plan, seen: &CurrentPreflight) -> Self {
        let mut available = available_workloads(seen);
        available
            .retain(|key| plan.downtime.iter().all(|down| down.subject.workload() != Some(key)));
        let remaining = plan.remaining_findings.iter().map(AcceptRule::announced);
        Self { available, ..Self::new(remaining, plan.verdict, Verdict::Safe) }
    }

    /// Agrees to every finding, but only to the outages of a preflight. If the user has not seen it,
    /// an outage that is only a note also has to be one of the `announced` names.
    pub(crate) fn to_outages(checked: &CurrentPreflight, announced: Option<&[String]>) -> Self {
        let mut available = available_workloads(checked);
        if let Some(names) = announced {
            let unnamed = checked
                .workloads()
                .into_iter()
                .filter(|key| !names.iter().any(|name| names_workload(name, key)));
            available.extend(unnamed.filter(|key| is_outage_only_a_note(&checked.document, key)));
        }
        Self { findings: Vec::new(), floor: Verdict::Unsafe, available }
    }

    /// Returns the workloads that have to keep a Ready pod.
    pub(super) const fn available(&self) -> &BTreeSet<WorkloadKey> {
        &self.available
    }

    /// Fails with the worst part of a later preflight that was not agreed.
    pub(crate) fn check(&self, document: &DrainPreflight) -> Result<(), Stop> {
        if let Some(finding) = self.first_surprise(&document.findings) {
            return Err(breach(&finding.message, Some(finding)));
        }
        let outage = document.losses.iter().find(|loss| {
            let is_accepted = document
                .findings
                .iter()
                .any(|finding| finding.accepted && loss.matches_finding(finding));
            loss.is_down()
                && !is_accepted
                && self.available.iter().any(|key| loss.matches_workload(key))
        });
        let Some(outage) = outage else { return Ok(()) };
        let finding = document.findings.iter().find(|finding| outage.matches_finding(finding));
        Err(breach(&format!("{} may have no Ready pod", outage.name), finding))
    }

    fn to_findings(findings: &[Finding]) -> Self {
        let counted = findings.iter().filter(|finding| finding.affects_verdict());
        let findings = counted
            .map(|finding| (AcceptRule::announced(&finding.key()), finding.severity.verdict()));
        Self { findings: findings.collect(), floor: Verdict::Safe, available: BTreeSet::new() }
    }

    /// Returns the worst finding that is new, or worse than agreed.
    fn first_surprise<'a>(&self, findings: &'a [Finding]) -> Option<&'a Finding> {
        // The run cordons its nodes, waits for PDBs, and waits for the models that it has moved.
        const HANDLED: [Code; 3] =
            [Code::NodeAlreadyCordoned, Code::PdbDelaysDrain, Code::ReplicaMayBeLoading];
        let counted =
            findings.iter().filter(|it| it.affects_verdict() && !HANDLED.contains(&it.code));
        counted.filter(|finding| !self.covers(finding)).rev().max_by_key(|finding| finding.severity)
    }

    fn covers(&self, finding: &Finding) -> bool {
        let verdict = finding.severity.verdict();
        // Only a check of something else agrees to all. A tolerance for risks never covers data.
        let is_tolerated = self.floor == Verdict::Unsafe || !finding.deletes_data();
        verdict <= self.floor && is_tolerated
            || self
                .findings
                .iter()
                .any(|(rule, agreed)| verdict <= *agreed && rule.matches(finding))
    }
}

fn is_outage_only_a_note(document: &DrainPreflight, key: &WorkloadKey) -> bool {
    let mut outages =
        document.losses.iter().filter(|loss| loss.is_down() && loss.matches_workload(key));
    outages.any(|loss| {
        !document.findings.iter().any(|finding| {
            (finding.affects_verdict() || finding.accepted) && loss.matches_finding(finding)
        })
    })
}

/// Returns the workloads that keep a Ready pod, although the drain evicts all theirs from the nodes.
fn available_workloads(seen: &CurrentPreflight) -> BTreeSet<WorkloadKey> {
    let CurrentPreflight { document, snapshot, .. } = seen;
    let mut available = seen.workloads();
    available.retain(|key| {
        !document.losses.iter().any(|loss| loss.is_down() && loss.matches_workload(key))
    });
    let blocked = document.evictions.iter().filter(|row| !row.action.removes_pod());
    for key in blocked.filter_map(|row| serving_workload(snapshot, row.find_pod(snapshot)?)) {
        available.remove(&key);
    }
    available
}

/// Matches an announced outage. That of a model has no namespace.
fn names_workload(value: &str, key: &WorkloadKey) -> bool {
    match value.split_once('/') {
        Some((namespace, name)) => namespace == key.namespace && name == key.name,
        None => value == key.name,
    }
}

/// Fails if a drain deletes data that the user has not accepted. `--yes` is no agreement to that,
/// and neither is `--delete-emptydir-data`, because scripts always pass both.
pub(crate) fn check_data_is_accepted<'f>(
    findings: impl IntoIterator<Item = &'f Finding>,
) -> Result<(), Stop> {
    let data = findings.into_iter().filter(|finding| finding.deletes_data());
    check_accepted(&data.collect::<Vec<_>>(), "back it up")
}

/// Fails if a limit of the user would end a drain while it only waits.
pub(crate) fn check_patience(
    current: &CurrentPreflight,
    stuck_after: Option<Duration>,
) -> Result<(), Stop> {
    let Some(seconds) = current.document.drain.wait_seconds else { return Ok(()) };
    let limits = [("--stuck-after", stuck_after), ("--timeout", current.request.flags.timeout)];
    let wait = Duration::from_secs(seconds.into());
    let Some((flag, _)) = limits.iter().find(|(_, limit)| limit.is_some_and(|it| it < wait)) else {
        return Ok(());
    };
    let time = DurationRange::exactly(seconds).format_long();
    let because = format!("a PDB makes the drain wait {time}, which is longer than {flag}");
    Err(Stop::with_outcome(RealDrainOutcome::Refused, because)
        .with_hint(format!("raise {flag}, or leave it out")))
}

/// Fails unless all of these findings are accepted, with the flags that accept the others.
pub(crate) fn check_accepted(findings: &[&Finding], first_step: &str) -> Result<(), Stop> {
    let open: Vec<&Finding> = findings.iter().copied().filter(|it| it.affects_verdict()).collect();
    let Some(first) = open.first() else { return Ok(()) };
    let flags = AcceptRule::flags_for(open.iter().copied());
    let because = format!("{}, and --yes does not agree to that", first.message);
    Err(Stop::with_outcome(RealDrainOutcome::Refused, because)
        .with_hint(format!("{first_step} if you need to, and then add {flags}")))
}

fn breach(what: &str, finding: Option<&Finding>) -> Stop {
    let stop = Stop::new(format!("the drain has become worse than planned: {what}"));
    // To accept a blocked drain would only leave its node cordoned.
    if let Some(blocker) = finding.filter(|finding| BLOCKING_CODES.contains(&finding.code)) {
        return stop.with_hint(&blocker.remedy.text);
    }
    let acceptable = finding.filter(|finding| finding.code != Code::NotAssessed);
    let flag = acceptable.map(|finding| AcceptRule::flags_for([finding]));
    Stop {
        hint: flag.map(|flag| format!("fix that, or add {flag} to continue despite it")),
        ..stop
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::{new_finding, object_ref};
    use crate::cluster::connect::flags::ConnectionFlags;
    use crate::commands::execution::checks::{Question, assess_drain};
    use crate::document::finding::{Certainty, Severity};
    use crate::kubernetes::drain::DrainFlags;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn an_announced_outage_covers_only_its_namespace() {
        let key = WorkloadKey::new("Deployment", "prod", "web");
        assert!(names_workload("prod/web", &key) && names_workload("web", &key));
        assert!(!names_workload("dev/web", &key));
    }

    #[test]
    fn a_blocked_drain_gets_its_remedy_and_cannot_be_accepted() {
        let hint = |code| {
            let object = object_ref("Deployment", "app", "web");
            let mut finding =
                new_finding(code, Severity::Unsafe, Certainty::Certain, object, String::new());
            finding.remedy.text = "repair it".to_owned();
            breach("", Some(&finding)).hint.unwrap()
        };
        assert_eq!(hint(Code::PdbBlocksDrain), "repair it");
        assert!(hint(Code::SingleReplica).contains("--accept="));
    }

    fn surprises(code: Code, kind: &str, name: &str, severity: Severity) -> bool {
        let finding = |name, severity| {
            new_finding(
                code,
                severity,
                Certainty::Certain,
                object_ref(kind, "app", name),
                String::new(),
            )
        };
        Agreement::to_findings(&[finding("web", Severity::AtRisk)])
            .first_surprise(&[finding(name, severity)])
            .is_some()
    }

    #[test]
    fn a_finding_is_agreed_for_one_workload_and_up_to_its_severity() {
        assert!(!surprises(Code::SingleReplica, "Deployment", "web", Severity::AtRisk));
        assert!(!surprises(Code::SingleReplica, "Deployment", "shop", Severity::Info));
        assert!(surprises(Code::SingleReplica, "Deployment", "shop", Severity::AtRisk));
        assert!(surprises(Code::SingleReplica, "Deployment", "web", Severity::Unsafe));
    }

    #[test]
    fn an_outage_is_a_breach_only_if_the_workload_was_to_stay_available() {
        let cluster = snapshot(
            "{apiVersion: v1, kind: Node, metadata: {name: a}}\n---\n\
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: app, uid: u}, \
                spec: {replicas: 1, selector: {matchLabels: {app: db}}}}\n---\n\
            {apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: app, labels: {app: db}, \
                ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: u, controller: true}]}, \
                spec: {nodeName: a}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}",
        );
        let question = Question::new(
            &ConnectionFlags::default(),
            vec!["a".to_owned()],
            DrainFlags::default(),
            Vec::new(),
        );
        let document = assess_drain(&cluster, &question.request);
        assert!(Agreement::to_findings(&[]).check(&document).is_err());

        let mut agreement = Agreement::to_findings(&document.findings);
        assert!(agreement.check(&document).is_ok());
        agreement.available.insert(WorkloadKey::new("StatefulSet", "app", "db"));
        assert!(
            agreement.check(&document).unwrap_err().because.ends_with("db may have no Ready pod")
        );
    }

    #[test]
    fn only_its_acceptance_or_its_announcement_agrees_to_lost_data() {
        let (object, message) = (object_ref("Pod", "app", "dev"), String::new());
        let mut data =
            new_finding(Code::LocalData, Severity::AtRisk, Certainty::Certain, object, message);
        assert!(!Agreement::new([], Verdict::AtRisk, Verdict::AtRisk).covers(&data));
        assert!(surprises(Code::LocalData, "Pod", "dev", Severity::AtRisk));
        let hint = check_data_is_accepted([&data]).unwrap_err().hint.unwrap();
        assert!(hint.ends_with("--accept=local-data=app/dev"), "{hint}");

        data.accepted = true;
        assert!(check_data_is_accepted([&data]).is_ok());
    }

    #[test]
    fn only_a_pod_that_is_replaced_may_have_another_name() {
        assert!(!surprises(Code::ReplacementPending, "Pod", "web-2", Severity::AtRisk));
        assert!(surprises(Code::UnmanagedPod, "Pod", "notebook", Severity::AtRisk));
    }
}
