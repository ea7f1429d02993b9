//! Simulates the failure of each node for `placement` and `verify`, and keeps the outages of the
//! workloads that they cover.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::checks::failure::{self, FailureOptions};
use crate::checks::object_ref;
use crate::checks::results::{ViewOptions, sort_findings};
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::conditional::ConditionalResult;
use crate::document::coverage::Unsettled;
use crate::document::finding::{ObjectRef, Severity, Verdict};
use crate::document::gap::GapSubjects;
use crate::document::node_failure::{NodeFailure, Recovery};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::document::placement::{ComponentPlacement, OutageOutlook, PlacementStatus};
use crate::document::requests;
use crate::document::risk::Cause;
use crate::gpustack::install::Install;
use crate::remediation::lasting::SimulatedProblems;
use crate::remediation::lasting::events::{self, Event, Outcomes};
use crate::simulation::eviction::model::Effort;
use crate::simulation::independent::evaluate_each;

/// The findings of a failure that are no outage. `node-failure` and `audit` report them.
const NO_OUTAGE: [Code; 5] = [
    Code::FailureFewerReplicas,
    Code::FailureCallsTimeOut,
    Code::JobInterrupted,
    Code::LocalData,
    Code::NotAssessed,
];

/// Whoever accepts one of these findings of a workload accepts its outage with its node.
const LAYOUT_CODES: [Code; 2] = [Code::BelowHaReplicas, Code::ReplicasShareNode];

/// Which failures of the control plane a view reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ControlPlaneScope {
    All,
    /// Only the failures of nodes that run a covered workload.
    NodesOfWorkloads,
}

/// The simulated failures of all nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Failures {
    /// The problems of each failure, also of workloads that the view does not cover.
    outcomes: Outcomes,
    /// The outages that the view covers: the worst one for each code and object.
    outages: Vec<Problem>,
    /// How the outage ends of each workload that runs on only one node.
    outlooks: BTreeMap<ObjectRef, OutageOutlook>,
    /// The reasons why some failures could be worse than they were simulated.
    gaps: BTreeSet<String>,
}

fn reference(component: &ComponentPlacement) -> ObjectRef {
    object_ref(&component.kind, &component.namespace, &component.name)
}

impl Failures {
    pub(crate) fn simulate(
        snapshot: &Snapshot,
        install: Option<&Install<'_>>,
        options: &ViewOptions,
        components: &[ComponentPlacement],
        control_plane: ControlPlaneScope,
    ) -> Self {
        let mut alone_on: BTreeMap<&str, Vec<ObjectRef>> = BTreeMap::new();
        for component in components {
            if let Some(loss) = component.node_loss_causing_outage() {
                alone_on.entry(&loss.node).or_default().push(reference(component));
            }
        }

        let nodes: Vec<&String> =
            snapshot.nodes.loaded().iter().map(|node| &node.metadata.name).collect();
        let request =
            FailureOptions { options, install, max_downtime: None, effort: Effort::default() };
        let results = evaluate_each(snapshot, &nodes, |baseline, node| {
            let failure = failure::assess(baseline, std::slice::from_ref(node), &request);
            Self::of_node(snapshot, failure, alone_on.get(node.as_str()).map_or(&[], Vec::as_slice))
        });

        let mut all = Self::default();
        for mut result in results {
            all.outcomes.append(&mut result.outcomes);
            all.outlooks.extend(result.outlooks);
            all.gaps.extend(result.gaps);
        }
        all.outages = covered_outages(&all.outcomes, components, control_plane);
        all
    }

    /// Keeps what a view needs of one failure. `alone` has the workloads that run only there.
    fn of_node(snapshot: &Snapshot, failure: NodeFailure, alone: &[ObjectRef]) -> Self {
        let decisive = failure.not_assessed.iter().filter(|gap| gap.affects_verdict);
        let gaps: BTreeSet<String> = decisive.map(|gap| gap.why.clone()).collect();
        let mut outlooks = BTreeMap::new();
        if gaps.is_empty() || !concerns_lost_pods(&failure.unsettled) {
            for workload in alone {
                outlooks.extend(outlook(&failure, workload).map(|found| (workload.clone(), found)));
            }
        }

        // Unread data may leave open how an outage ends, but not that it happens.
        let mut findings = failure.findings;
        for workload in alone {
            if !findings.iter().any(|finding| finding.object == *workload) {
                let possible =
                    failure.unsettled.disputed.iter().filter(|finding| finding.object == *workload);
                findings.extend(possible.min_by_key(|finding| finding.severity).cloned());
            }
        }
        let event = Event::Failure(failure.nodes);
        let problems = events::problems(snapshot, &event, findings);
        Self { outcomes: Outcomes::from([(event, problems)]), outages: Vec::new(), outlooks, gaps }
    }

    /// Adds the outages to a view's rows and findings, and returns them for the search for cures.
    pub(crate) fn add_to(self, view: &mut PlacementStatus) -> SimulatedProblems {
        for component in &mut view.rows.components {
            let outlook = self.outlooks.get(&reference(component)).copied();
            for loss in component.loss_of_node.iter_mut().filter(|loss| loss.left == 0) {
                loss.outage = outlook;
            }
        }

        let accepted: BTreeSet<&ObjectRef> = view
            .findings
            .iter()
            .filter(|finding| finding.accepted && LAYOUT_CODES.contains(&finding.code))
            .map(|finding| &finding.object)
            .collect();
        let mut outages = self.outages;
        for problem in &mut outages {
            let stops_others =
                matches!(problem.cause, Cause::WebhookDeadlock | Cause::ControlPlaneLost);
            problem.finding.accepted |= !stops_others && accepted.contains(&problem.subject);
            // No layout helps a cluster of one node.
            if view.single_node {
                problem.finding.severity = Severity::Info;
            }
        }
        view.findings.extend(outages.iter().map(|problem| (*problem.finding).clone()));
        sort_findings(&mut view.findings);
        view.verdict = Verdict::from_findings(&view.findings);
        let conditions = view.header.provided.take().filter(|_| view.verdict == Verdict::Unknown);
        view.header.provided =
            conditions.and_then(|provided| ConditionalResult::new(provided.what, &view.findings));

        // The roles of these views need not allow a full simulation, so its gaps are no `unknown`.
        if !self.gaps.is_empty() && view.verdict != Verdict::Unknown {
            view.header.assumed.push(Assumption {
                what: "nothing else makes the failure of a node worse".to_owned(),
                why: abbreviated_list(&Vec::from_iter(self.gaps), 3 * MAX_LISTED_NAMES),
                basis: AssumptionBasis::Unread,
            });
        }
        SimulatedProblems { outcomes: self.outcomes, covered: outages }
    }
}

fn covered_outages(
    outcomes: &Outcomes,
    components: &[ComponentPlacement],
    control_plane: ControlPlaneScope,
) -> Vec<Problem> {
    let workloads: BTreeSet<ObjectRef> = components.iter().map(reference).collect();
    let replicas = components.iter().flat_map(|component| &component.replicas);
    let nodes: BTreeSet<&Option<String>> = replicas.map(|replica| &replica.node).collect();
    let is_covered = |problem: &Problem| {
        if problem.subject.namespace.is_some() {
            return workloads.contains(&problem.subject);
        }
        control_plane == ControlPlaneScope::All || nodes.contains(&problem.node)
    };
    let is_outage = |code| !NO_OUTAGE.contains(&code) && !requests::CODES.contains(&code);

    let all = outcomes.values().flatten();
    let mut outages: Vec<&Problem> =
        all.filter(|problem| is_outage(problem.code) && is_covered(problem)).collect();
    outages.sort_by_cached_key(|problem| {
        Reverse((problem.finding.affects_verdict(), problem.finding.severity, problem.rank()))
    });
    let mut seen = BTreeSet::new();
    outages.retain(|problem| seen.insert((problem.code, &problem.object)));
    outages.into_iter().cloned().collect()
}

/// Returns whether a gap could change how the outage of a lost pod ends.
fn concerns_lost_pods(unsettled: &Unsettled) -> bool {
    let mut gaps = unsettled.gaps.iter();
    gaps.any(|gap| gap.subjects == GapSubjects::Stopped && (gap.decisive || unsettled.differ))
}

fn outlook(failure: &NodeFailure, workload: &ObjectRef) -> Option<OutageOutlook> {
    // A workload with roles has several rows, of which the worst comes first.
    let row = failure.workloads.iter().find(|row| {
        row.goes_down()
            && row.name == workload.name
            && row.kind == workload.kind
            && Some(&row.namespace) == workload.namespace.as_ref()
    })?;
    Some(OutageOutlook {
        // The outage ends with the first Ready pod, even if others stay Pending.
        ends: if row.stays_down() { row.recovery } else { Recovery::Automatic },
        certainty: row.certainty,
        downtime_seconds: row.downtime_seconds,
        cause: row.cause,
    })
}
