//! Checks the grouping and the order of risks.

use crate::checks::{new_finding, object_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::audit::EventKind;
use crate::document::finding::Certainty;
use crate::document::kubectl::CommandBuilder;
use crate::document::origin::{Fault, Origin};

use super::causes::EventInfo;
use super::*;

fn problem(name: &str, cause: Cause, severity: Severity, class: HarmClass) -> Problem {
    let object = object_ref("Deployment", "app", name);
    let mut finding = new_finding(
        Code::SingleReplica,
        severity,
        Certainty::Certain,
        object,
        format!("{name} is down"),
    );
    (finding.cause, finding.harm.class) = (Some(cause), class);
    let nodes = ["n1".to_owned()];
    causes::problem(&Snapshot::default(), EventInfo::new(EventKind::Drain, &nodes), finding)
}

struct Advised;

impl Prover for Advised {
    fn cure<'h>(&mut self, group: &'h [Hazard], _: &mut Vec<Vec<Hazard>>) -> Vec<Part<'h>> {
        let hazards = Vec::from_iter(group);
        let cure = steps::advised(&hazards, &CommandBuilder::default());
        vec![Part::new(hazards, cure)]
    }
}

fn risks(problems: &[Problem]) -> Vec<Risk> {
    advise(problems, text::MANY_EVENTS, &mut Advised)
}

fn names(problems: &[Problem]) -> Vec<String> {
    let of_risk =
        |risk: &Risk| Vec::from_iter(risk.workloads.iter().map(|it| it.name.as_str())).join("+");
    risks(problems).iter().map(of_risk).collect()
}

#[test]
fn workloads_share_a_risk_unless_others_depend_on_them() {
    let all = [("a", HarmClass::Outage), ("b", HarmClass::Outage), ("dns", HarmClass::Dependency)]
        .map(|(name, class)| problem(name, Cause::OneReplica, Severity::AtRisk, class));
    assert_eq!(names(&all), ["dns", "a+b"]);
    assert_eq!(
        risks(&all)[1].text.to_string(),
        "a and b go down if their node is drained. Each has one replica"
    );
}

#[test]
fn severity_ranks_above_harm() {
    let all = [
        problem("worker", Cause::WorkerRollout, Severity::Unsafe, HarmClass::Dependency),
        problem("hook", Cause::OneReplica, Severity::Unsafe, HarmClass::Extension),
        problem("db", Cause::Other(Code::LocalData), Severity::AtRisk, HarmClass::DataLoss),
    ];
    assert_eq!(names(&all), ["worker", "hook", "db"]);
}

#[test]
fn missing_data_leads_only_if_it_decides_the_verdict() {
    let with = |severity| {
        names(&[
            problem("web", Cause::OneReplica, severity, HarmClass::Outage),
            problem("open", Cause::Other(Code::NotAssessed), Severity::Unknown, HarmClass::Outage),
        ])
    };
    assert_eq!(with(Severity::AtRisk), ["open", "web"]);
    assert_eq!(with(Severity::Unsafe), ["web", "open"]);
}

#[test]
fn an_inevitable_risk_follows_those_of_its_severity_that_have_commands() {
    let mut all = risks(&[
        problem("vault", Cause::NeedsFencing, Severity::Unsafe, HarmClass::NeedsAction),
        problem("hook", Cause::OneReplica, Severity::Unsafe, HarmClass::Extension),
        problem("web", Cause::SharedNode, Severity::AtRisk, HarmClass::Outage),
    ]);
    all[0].cure.is_inevitable = true;
    for risk in &mut all[1..] {
        risk.cure
            .commands
            .push(PlanCommand::new(&CommandBuilder::default(), PlanAction::Kubectl(Vec::new())));
    }
    postpone_inevitable(&mut all);
    let order = Vec::from_iter(all.iter().map(|risk| risk.workloads[0].name.as_str()));
    assert_eq!(order, ["hook", "vault", "web"]);
}

#[test]
fn a_fault_that_exists_now_ranks_above_a_missing_safeguard() {
    let standing = |code| {
        let mut problem = problem("web", Cause::Other(code), Severity::AtRisk, HarmClass::Outage);
        (problem.event, problem.finding.code) = (EventKind::CurrentState, code);
        problem.rank().class
    };
    assert_eq!(standing(Code::ReplicasNotReady), HarmClass::NeedsAction);
    assert_eq!(standing(Code::WebhookSingleEndpoint), HarmClass::Extension);
    assert_eq!(standing(Code::BelowHaReplicas), HarmClass::Outage);
    assert_eq!(standing(Code::PdbMissing), HarmClass::Degraded);
}

fn symptom(code: Code, severity: Severity) -> Finding {
    let object = object_ref("Deployment", "app", "web");
    let finding = new_finding(code, severity, Certainty::Certain, object.clone(), String::new());
    let origin = Origin {
        lacks_ready_pods: true,
        fault: Fault::Crash,
        object,
        workloads: Vec::new(),
        is_isolated: false,
        is_consequence: false,
    };
    Finding { origin: Some(Box::new(origin)), ..finding }
}

#[test]
fn symptoms_rank_by_severity_and_then_by_reach() {
    let ascending = [
        Finding { origin: None, ..symptom(Code::SingleReplica, Severity::Unsafe) },
        symptom(Code::ReplicasNotReady, Severity::AtRisk),
        symptom(Code::WorkloadDown, Severity::AtRisk),
        symptom(Code::WebhookDown, Severity::AtRisk),
        symptom(Code::LeaseStale, Severity::Unsafe),
    ];
    assert!(ascending.is_sorted_by(|lower, higher| symptom_rank(lower) < symptom_rank(higher)));
}

#[test]
fn every_risk_of_one_event_names_that_event() {
    let single = |name| problem(name, Cause::OneReplica, Severity::AtRisk, HarmClass::Outage);
    let full = problem("d", Cause::NoRoom, Severity::Unsafe, HarmClass::Outage);
    let risks = advise(
        &[single("a"), single("b"), single("c"), full],
        text::Occasion::One("if n1 and n2 are drained"),
        &mut Advised,
    );
    let effects: Vec<&str> = risks.iter().map(|risk| risk.text.effect.as_str()).collect();
    assert_eq!(
        effects,
        ["if n1 and n2 are drained, d is down", "a, b and c go down if n1 and n2 are drained"]
    );
}

#[test]
fn the_cause_of_a_problem_is_its_weakness_or_else_its_evidence() {
    let why = |cause, certainty| {
        let mut problem = problem("web", cause, Severity::AtRisk, HarmClass::Outage);
        problem.finding.certainty = certainty;
        problem.finding.evidence = vec!["Web is down".to_owned(), "its disk is full".to_owned()];
        problem_text::describe(&problem).why.unwrap()
    };
    assert_eq!(why(Cause::SharedNode, Certainty::Certain), "it runs all its replicas on one node");
    assert_eq!(why(Cause::NoRoom, Certainty::Certain), "it fits on no other node");
    assert!(why(Cause::NoRoom, Certainty::Possible).starts_with("it may not fit"));
    assert_eq!(why(Cause::Other(Code::SingleReplica), Certainty::Certain), "its disk is full");
}

#[test]
fn only_an_outage_that_ends_or_waits_for_the_taint_is_one_of_the_server() {
    let of = |cause, class| problem("server", cause, Severity::Unsafe, class);
    let mut waits = of(Cause::NeedsFencing, HarmClass::NeedsAction);
    assert!(!limits::is_outage_of_server(&waits));
    waits.finding.waits_only_for_taint = true;
    assert!(limits::is_outage_of_server(&waits));

    let mut restarts = of(Cause::OneReplica, HarmClass::Platform);
    restarts.finding.severity = Severity::AtRisk;
    assert!(limits::is_outage_of_server(&restarts));
    restarts.code = Code::LocalData;
    assert!(!limits::is_outage_of_server(&restarts));
    assert!(!limits::is_outage_of_server(&of(Cause::OneReplica, HarmClass::NeedsAction)));
    assert!(!limits::is_outage_of_server(&of(Cause::NoRoom, HarmClass::Platform)));
}
