//! Evaluates drains, rollouts and node failures, and weighs their problems.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::drain::preflight::{self, DrainRequest};
use crate::checks::failure::{self, FailureOptions};
use crate::checks::results::ViewOptions;
use crate::checks::risks::causes::{self, EventInfo};
use crate::checks::rollout;
use crate::checks::{object_ref, workload_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{EventKind, Problem};
use crate::document::coverage::Unsettled;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity};
use crate::document::harm::HarmClass;
use crate::document::outcome::BLOCKING_CODES;
use crate::gpustack::install::{self, Install, Installations};
use crate::kubernetes::workloads::WorkloadKey;
use crate::maintenance::independent::evaluate_each;
use crate::simulation::eviction::model::Effort;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Event {
    Drain(String),
    Rollout(WorkloadKey),
    /// These nodes fail together.
    Failure(Vec<String>),
}

impl Event {
    pub(super) fn kind(&self) -> EventKind {
        match self {
            Self::Drain(_) => EventKind::Drain,
            Self::Rollout(_) => EventKind::Rollout,
            Self::Failure(_) => EventKind::NodeFailure,
        }
    }

    pub(super) fn node(&self) -> Option<&String> {
        match self {
            Self::Drain(node) => Some(node),
            Self::Failure(nodes) => nodes.first(),
            Self::Rollout(_) => None,
        }
    }

    /// Returns the node or the workload that the event happens to.
    pub(super) fn object(&self) -> ObjectRef {
        match self {
            Self::Rollout(key) => workload_ref(key),
            _ => object_ref("Node", "", self.node().map_or("", String::as_str)),
        }
    }

    /// Returns the drain and the failure of a node.
    pub(super) fn of_node(node: &str) -> [Self; 2] {
        [Self::Drain(node.to_owned()), Self::Failure(vec![node.to_owned()])]
    }
}

/// The problems of each event that was evaluated.
pub(super) type Outcomes = BTreeMap<Event, Vec<Problem>>;

/// What is not known about each event that has gaps.
pub(super) type OpenQuestions = BTreeMap<Event, Unsettled>;

/// How much work an evaluation does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Depth {
    /// Runs only a few simulations.
    Quick,
    /// Runs all simulations that decide the problems.
    Full,
    /// Also simulates patches for the remedies of rollouts.
    WithRemedies,
}

/// Evaluates events with the same options on any copy of a cluster.
pub(crate) struct Evaluator<'a> {
    pub options: &'a ViewOptions,
    /// A drain without nodes, which has the flags.
    pub drain: DrainRequest,
    pub install: Option<&'a Install<'a>>,
}

impl Evaluator<'_> {
    /// Returns the problems of some events, and what could not be checked.
    pub(super) fn evaluate(
        &self,
        snapshot: &Snapshot,
        events: &BTreeSet<Event>,
        depth: Depth,
    ) -> (Outcomes, OpenQuestions) {
        let installations = self.install.map_or(Installations::None, |it| {
            install::find(snapshot, Some(it.release), Some(it.namespace))
        });
        let effort = Effort { quick: depth == Depth::Quick, ..Effort::default() };
        let (options, max_downtime) = (self.options, self.drain.max_downtime);
        let failure =
            FailureOptions { options, install: installations.single(), max_downtime, effort };
        let of_nodes = Vec::from_iter(events.iter().filter(|it| it.node().is_some()));
        let results = evaluate_each(snapshot, &of_nodes, |baseline, event| match event {
            Event::Failure(nodes) => {
                let document = failure::assess(baseline, nodes, &failure);
                (problems(snapshot, event, document.findings), document.unsettled)
            }
            _ => {
                let nodes = Vec::from_iter(event.node().cloned());
                let request = DrainRequest { nodes, ..self.drain.clone() };
                let summary =
                    preflight::summarize_drain_with(baseline, &installations, &request, effort);
                let (drain, mut all) =
                    (&summary.drain, problems(snapshot, event, summary.findings));
                for problem in all.iter_mut().filter(|_| drain.outcome.may_block(drain.certainty)) {
                    problem.blocks = BLOCKING_CODES.contains(&problem.code)
                        || drain.is_caused_by(&problem.finding);
                }
                (all, summary.unsettled)
            }
        });
        let mut results = Vec::from_iter(of_nodes.into_iter().cloned().zip(results));
        let keys = events
            .iter()
            .filter_map(|it| if let Event::Rollout(key) = it { Some(key) } else { None });
        let keys = Vec::from_iter(keys.cloned());
        if !keys.is_empty() {
            let options = rollout::Options {
                each: None,
                max_downtime,
                request: options,
                searches_fixes: depth == Depth::WithRemedies,
            };
            let by_workload = rollout::assess_separately(snapshot, &keys, &options);
            for (key, (findings, gaps)) in keys.into_iter().zip(by_workload) {
                let event = Event::Rollout(key);
                let problems = problems(snapshot, &event, findings);
                results.push((event, (problems, Unsettled { gaps, ..Unsettled::default() })));
            }
        }
        let (mut outcomes, mut questions) = (Outcomes::new(), OpenQuestions::new());
        for (event, (problems, unsettled)) in results {
            questions.extend((!unsettled.gaps.is_empty()).then(|| (event.clone(), unsettled)));
            outcomes.insert(event, problems);
        }
        (outcomes, questions)
    }
}

/// Keeps the findings above `info`, and names the workload and the cause of each.
pub(super) fn problems(snapshot: &Snapshot, event: &Event, findings: Vec<Finding>) -> Vec<Problem> {
    let (nodes, restarted) = match event {
        Event::Drain(node) => (std::slice::from_ref(node), None),
        Event::Failure(nodes) => (nodes.as_slice(), None),
        Event::Rollout(key) => (&[][..], Some(key)),
    };
    let on_node = findings.into_iter().map(|it| Finding { node: event.node().cloned(), ..it });
    causes::problems(snapshot, EventInfo { kind: event.kind(), nodes, restarted }, on_node)
}

/// Returns whether an outage needs a person, or loses data that matters.
pub(super) fn is_lasting(finding: &Finding) -> bool {
    finding.harm.class >= HarmClass::NeedsAction
}

/// Rates the harm of a problem, so that the gains of fixes can be compared.
pub(super) fn weight(Problem { finding, .. }: &Problem) -> i64 {
    let harm = match finding.harm.class {
        _ if !finding.affects_verdict() || finding.severity == Severity::Unknown => 0,
        HarmClass::Degraded => 1,
        HarmClass::Outage => 4,
        HarmClass::Extension | HarmClass::MinorDataLoss => 8,
        HarmClass::Dependency => 16,
        HarmClass::Platform => 24,
        HarmClass::NeedsAction => 40,
        HarmClass::DataLoss => 60,
        HarmClass::Cascade => 100,
    };
    let factors = [finding.severity == Severity::Unsafe, finding.certainty == Certainty::Certain];
    factors.into_iter().fold(harm, |harm, applies| if applies { 2 * harm } else { harm })
}

/// Returns the harm of one event. A workload counts once, with its worst problem.
pub(super) fn total_weight<'p>(problems: impl Iterator<Item = &'p Problem>) -> i64 {
    let mut worst: BTreeMap<&ObjectRef, i64> = BTreeMap::new();
    for problem in problems {
        let known = worst.entry(&problem.subject).or_default();
        *known = weight(problem).max(*known);
    }
    worst.into_values().sum()
}
