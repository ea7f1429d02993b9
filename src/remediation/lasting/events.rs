//! Evaluates drains, rollouts and node failures, and weighs their problems.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::checks::drain::preflight::{self, DrainRequest};
use crate::checks::failure::{self, FailureOptions};
use crate::checks::results::ViewOptions;
use crate::checks::rollout;
use crate::checks::{object_ref, workload_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{EventKind, Problem};
use crate::document::coverage::Unsettled;
use crate::document::finding::{Finding, ObjectRef};
use crate::document::harm::HarmClass;
use crate::document::outcome::BLOCKING_CODES;
use crate::document::risk::Cause;
use crate::gpustack::install::{self, Install, Installations};
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::risks::causes::{self, EventInfo};
use crate::remediation::risks::limits;
use crate::simulation::eviction::model::Effort;
use crate::simulation::independent::evaluate_each;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Event {
    Drain(String),
    Rollout(WorkloadKey),
    /// These nodes fail together.
    Failure(Vec<String>),
    /// The checks of a view run.
    View,
}

impl Event {
    pub(crate) fn kind(&self) -> EventKind {
        match self {
            Self::Drain(_) => EventKind::Drain,
            Self::Rollout(_) => EventKind::Rollout,
            Self::Failure(_) => EventKind::NodeFailure,
            Self::View => EventKind::CurrentState,
        }
    }

    pub(crate) fn node(&self) -> Option<&String> {
        match self {
            Self::Drain(node) => Some(node),
            Self::Failure(nodes) => nodes.first(),
            Self::Rollout(_) | Self::View => None,
        }
    }

    /// Returns the node or the workload that the event happens to.
    pub(crate) fn object(&self) -> ObjectRef {
        match self {
            Self::Rollout(key) => workload_ref(key),
            _ => object_ref("Node", "", self.node().map_or("", String::as_str)),
        }
    }

    /// Returns the drain and the failure of a node.
    pub(crate) fn of_node(node: &str) -> [Self; 2] {
        [Self::Drain(node.to_owned()), Self::Failure(vec![node.to_owned()])]
    }
}

/// The problems of each event that was evaluated.
pub(crate) type Outcomes = BTreeMap<Event, Vec<Problem>>;

/// What is not known about each event that has gaps.
pub(crate) type OpenQuestions = BTreeMap<Event, Unsettled>;

/// The first runs of a rollout include a likely, the worst and the best order.
pub(super) const QUICK_ROLLOUT_RUNS: usize = 4;

/// How much work an evaluation does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Depth {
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
    pub view: Option<ViewChecks<'a>>,
}

/// Returns the findings of a view for a cluster.
pub(crate) type ViewChecks<'a> =
    &'a (dyn Fn(&Snapshot, Option<&Install<'_>>, &ViewOptions) -> Vec<Finding> + Sync);

impl<'a> Evaluator<'a> {
    pub(crate) fn new(
        options: &'a ViewOptions,
        install: Option<&'a Install<'a>>,
        max_downtime: Option<Duration>,
    ) -> Self {
        let drain = DrainRequest::with_default_flags(options, max_downtime);
        Self { options, drain, install, view: None }
    }

    /// Returns the problems of some events, as `audit` and the views grade them.
    pub(crate) fn evaluate_with_limits(
        &self,
        snapshot: &Snapshot,
        events: &BTreeSet<Event>,
    ) -> Outcomes {
        let (mut outcomes, _) = self.evaluate(snapshot, events, Depth::Full);
        limits::mark(snapshot, &mut outcomes);
        outcomes
    }

    /// Returns the problems of some events, and what could not be checked.
    pub(crate) fn evaluate(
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
                (problems(snapshot, event, document.findings.into_vec()), document.unsettled)
            }
            _ => {
                let nodes = Vec::from_iter(event.node().cloned());
                let request = DrainRequest { nodes, ..self.drain.clone() };
                let summary =
                    preflight::summarize_drain_with(baseline, &installations, &request, effort);
                let (drain, mut all) =
                    (&summary.drain, problems(snapshot, event, summary.findings.into_vec()));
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
                run_limit: (depth == Depth::Quick).then_some(QUICK_ROLLOUT_RUNS),
            };
            let by_workload = rollout::assess_separately(snapshot, &keys, &options);
            for (key, (findings, gaps)) in keys.into_iter().zip(by_workload) {
                let event = Event::Rollout(key);
                let problems = problems(snapshot, &event, findings);
                results.push((event, (problems, Unsettled { gaps, ..Unsettled::default() })));
            }
        }
        let (mut outcomes, mut questions) = (Outcomes::new(), OpenQuestions::new());
        if let Some(checks) = self.view
            && events.contains(&Event::View)
        {
            let findings = checks(snapshot, installations.single(), options);
            outcomes.insert(Event::View, problems(snapshot, &Event::View, findings));
        }
        for (event, (problems, unsettled)) in results {
            questions.extend((!unsettled.gaps.is_empty()).then(|| (event.clone(), unsettled)));
            outcomes.insert(event, problems);
        }
        (outcomes, questions)
    }
}

/// Keeps the findings above `info`, and names the workload and the cause of each.
pub(crate) fn problems(snapshot: &Snapshot, event: &Event, findings: Vec<Finding>) -> Vec<Problem> {
    let (nodes, restarted) = match event {
        Event::Drain(node) => (std::slice::from_ref(node), None),
        Event::Failure(nodes) => (nodes.as_slice(), None),
        Event::Rollout(key) => (&[][..], Some(key)),
        Event::View => (&[][..], None),
    };
    let on_node = findings.into_iter().map(|it| Finding { node: event.node().cloned(), ..it });
    let mut problems =
        causes::problems(snapshot, EventInfo { kind: event.kind(), nodes, restarted }, on_node);
    // Such a PDB is right to wait for a replacement, which needs another node.
    for problem in &mut problems {
        if problem.cause == Cause::BlockingBudget && problem.finding.remedy.alternative.is_some() {
            problem.cause = Cause::NoRoom;
        }
    }
    problems
}

/// Returns whether an outage needs a person, or loses data that matters.
pub(crate) fn is_lasting(finding: &Finding) -> bool {
    finding.harm.class >= HarmClass::NeedsAction
}
