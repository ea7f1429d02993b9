//! Simulates the failure of each node for `placement` and `verify`, and keeps the outages of the
//! workloads that they cover.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::checks::failure::{self, FailureOptions};
use crate::checks::object_ref;
use crate::checks::results::{GapGroup, ViewOptions, finalize_findings};
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::conditional::ConditionalResult;
use crate::document::finding::{ObjectRef, Severity, Verdict};
use crate::document::gap::{Gap, GapSubjects};
use crate::document::node_failure::{NodeFailure, Recovery};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list};
use crate::document::placement::{ComponentPlacement, OutageOutlook, PlacementStatus};
use crate::document::requests;
use crate::document::risk::Cause;
use crate::fixes::lasting;
use crate::gpustack::install::Install;
use crate::gpustack::serving;
use crate::remediation::lasting::SimulatedProblems;
use crate::remediation::lasting::events::{self, Evaluator, Event, Outcomes};
use crate::remediation::repaired::Faults;
use crate::remediation::risks::text::finding_with_occasion;
use crate::remediation::risks::{causes, limits};
use crate::simulation::eviction::model::Effort;
use crate::simulation::independent::evaluate_each;

/// The findings of a failure that are no outage. `node-failure` and `audit` report them.
const NO_OUTAGE: [Code; 8] = [
    Code::PodRestarts,
    Code::NodeUnhealthy,
    Code::LeaseStale,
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
    faults: Faults,
    /// The outages that the view would cover once its faults are repaired.
    after_repair: Vec<Problem>,
    /// How the outage ends of each workload that runs on only one node.
    outlooks: BTreeMap<ObjectRef, OutageOutlook>,
    /// The gaps with which some failures could be worse than they were simulated.
    gaps: BTreeSet<Gap>,
    /// The unread claims and volumes that decide whether a covered workload returns.
    unread_volumes: BTreeSet<Gap>,
}

impl Failures {
    pub(crate) fn simulate(
        snapshot: &Snapshot,
        install: Option<&Install<'_>>,
        options: &ViewOptions,
        view: &PlacementStatus,
        control_plane: ControlPlaneScope,
    ) -> Self {
        let components = &view.components;
        let mut alone_on: BTreeMap<&str, Vec<ObjectRef>> = BTreeMap::new();
        for component in components {
            if let Some(loss) = component.node_loss_causing_outage() {
                alone_on.entry(&loss.node).or_default().push(component.reference());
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
            all.unread_volumes.extend(result.unread_volumes);
        }
        limits::mark(snapshot, &mut all.outcomes);
        all.outages = covered_outages(snapshot, &all.outcomes, components, control_plane);

        all.faults = Faults::new(&view.findings);
        all.faults.claim_unrepaired(&mut all.outages);
        if let Some(repaired) = all.faults.repair(snapshot) {
            if all.faults.is_unsafe() {
                all.faults.claim_in_large_cluster(snapshot, &mut all.outages);
            }
            let unclaimed = all.outages.iter().filter(|outage| !outage.needs_repair());
            let unclaimed: BTreeSet<_> =
                unclaimed.map(|outage| (outage.code, &outage.object)).collect();
            let counts = |problem: &Problem| unclaimed.contains(&(problem.code, &problem.object));
            let mut affected =
                all.faults.affected_events(snapshot, &all.outcomes, all.faults.is_unsafe(), counts);
            affected.extend(failures_of_few_replicas(&repaired, view));
            let evaluator = Evaluator::new(options, install, None);
            let after = evaluator.evaluate_with_limits(&repaired, &affected);
            let compared = all.outages.iter_mut().filter(|outage| {
                affected.contains(&Event::Failure(outage.node.iter().cloned().collect()))
            });
            all.faults.claim(compared, &after);
            all.after_repair = covered_outages(snapshot, &after, components, control_plane);

            if !all.outages.iter().chain(&all.after_repair).any(Problem::is_unsafe)
                && let Some(partly) = all.faults.repair_all_but_nodes(snapshot)
            {
                let after = evaluator.evaluate_with_limits(&partly, &affected);
                let outages = covered_outages(snapshot, &after, components, control_plane);
                all.after_repair.extend(outages.into_iter().filter(Problem::is_unsafe));
            }
        }
        all
    }

    /// Keeps what a view needs of one failure. `alone` has the workloads that run only there.
    fn of_node(snapshot: &Snapshot, failure: NodeFailure, alone: &[ObjectRef]) -> Self {
        let mut gaps = failure.unsettled.gaps.clone();
        if !failure.not_assessed.iter().any(|gap| gap.affects_verdict) {
            gaps.clear();
        }
        gaps.retain(|gap| gap.decisive || failure.unsettled.differ);
        let mounts_claim = |workload: &ObjectRef| {
            let key = causes::workload_key(workload);
            lasting::pods_of(snapshot, &key).any(|pod| pod.spec.claim_names().next().is_some())
        };
        let mut unread_volumes = BTreeSet::new();
        if gaps.iter().any(is_unread_volume)
            && let Some(workload) = alone.iter().find(|workload| mounts_claim(workload))
        {
            let what = format!("where the volumes of {} can be used", workload.name);
            let unread = gaps.extract_if(.., is_unread_volume);
            unread_volumes = unread.map(|gap| Gap { what: what.clone(), ..gap }).collect();
        }

        let mut outlooks = BTreeMap::new();
        if unread_volumes.is_empty() && !gaps.iter().any(|gap| gap.subjects == GapSubjects::Stopped)
        {
            for workload in alone {
                outlooks.extend(outlook(&failure, workload).map(|found| (workload.clone(), found)));
            }
        }

        // Unread data may leave open how an outage ends, but not that it happens. The worse cases
        // word their assumptions as facts, so the view takes the best case and states the gaps.
        let mut findings = failure.findings.into_vec();
        for workload in alone {
            if !findings.iter().any(|finding| finding.object == *workload) {
                let possible = failure
                    .unsettled
                    .disputed_at_best
                    .iter()
                    .filter(|finding| finding.object == *workload);
                findings.extend(possible.min_by_key(|finding| finding.severity).cloned());
            }
        }
        let event = Event::Failure(failure.nodes);
        let problems = events::problems(snapshot, &event, findings);
        let outcomes = Outcomes::from([(event, problems)]);
        Self { outcomes, outlooks, gaps, unread_volumes, ..Self::default() }
    }

    /// Adds the outages to a view's rows and findings, and returns them for the search for cures.
    pub(crate) fn add_to(
        self,
        view: &mut PlacementStatus,
        options: &ViewOptions,
    ) -> SimulatedProblems {
        for component in &mut view.rows.components {
            let outlook = self.outlooks.get(&component.reference()).copied();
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
        let (mut outages, mut after_repair) = (self.outages, self.after_repair);
        for problem in outages.iter_mut().chain(&mut after_repair) {
            let stops_others =
                matches!(problem.cause, Cause::WebhookDeadlock | Cause::ControlPlaneLost);
            problem.finding.accepted |= !stops_others && accepted.contains(&problem.subject);
            // No layout helps a cluster of one node.
            if view.single_node {
                (problem.finding.severity, problem.finding.limit) = (Severity::Info, None);
            }
        }
        limits::mark_replicas(&mut view.findings, &outages);
        limits::mark_replicas(&mut view.findings, &after_repair);
        let known = view.findings.iter().chain(outages.iter().map(|problem| &*problem.finding));
        let hidden = self.faults.hidden(after_repair, known);
        outages.retain(|outage| {
            hidden.iter().all(|worse| worse.finding.key() != outage.finding.key())
        });
        outages.extend(hidden);
        view.findings.extend(outages.iter().map(finding_with_occasion));
        if !self.unread_volumes.is_empty()
            && !view.single_node
            && view.findings.verdict() != Verdict::Unknown
        {
            let gaps = self.unread_volumes.into_iter().map(Gap::decisive).collect();
            let about = object_ref("Cluster", "", "cluster");
            let unknown = finalize_findings(Vec::new(), &gaps, &about, options);
            view.findings.extend(unknown.findings);
            view.not_assessed.extend(unknown.not_assessed);
        }

        let conditions =
            view.header.provided.take().filter(|_| view.findings.verdict() == Verdict::Unknown);
        view.header.provided =
            conditions.and_then(|provided| ConditionalResult::new(provided.what, &view.findings));

        // The roles of these views need not allow a full simulation, so its gaps are no `unknown`.
        if !self.gaps.is_empty() && view.findings.verdict() != Verdict::Unknown {
            let groups = GapGroup::group_by_cause(&self.gaps, true);
            let conditions = GapGroup::conditions(&groups, "its pods");
            let reasons: BTreeSet<String> =
                GapGroup::entries(&groups).into_iter().map(|entry| entry.why).collect();
            let reasons: Vec<String> = reasons.into_iter().collect();
            view.header.assumed.push(Assumption {
                what: format!(
                    "if a node fails, {}",
                    abbreviated_sentence_list(&conditions, MAX_LISTED_NAMES)
                ),
                why: abbreviated_list(&reasons, 3 * MAX_LISTED_NAMES),
                basis: AssumptionBasis::Unread,
            });
        }
        SimulatedProblems { outcomes: self.outcomes, covered: outages, covers_release: false }
    }
}

/// Returns the failures that decide whether a lack of replicas is a limit.
fn failures_of_few_replicas(snapshot: &Snapshot, view: &PlacementStatus) -> Vec<Event> {
    let mut events = Vec::new();
    for finding in view.findings.iter().filter(|finding| finding.code == Code::BelowHaReplicas) {
        let key = causes::workload_key(&finding.object);
        let nodes = lasting::pods_of(snapshot, &key).filter_map(|pod| pod.node());
        events.extend(nodes.map(|node| Event::Failure(vec![node.to_owned()])));
    }
    events
}

fn covered_outages(
    snapshot: &Snapshot,
    outcomes: &Outcomes,
    components: &[ComponentPlacement],
    control_plane: ControlPlaneScope,
) -> Vec<Problem> {
    let workloads: BTreeSet<ObjectRef> =
        components.iter().map(ComponentPlacement::reference).collect();
    let replicas = components.iter().flat_map(|component| &component.replicas);
    let nodes: BTreeSet<&Option<String>> = replicas.map(|replica| &replica.node).collect();
    let is_covered = |problem: &Problem| {
        if problem.subject.namespace.is_some() {
            return workloads.contains(&problem.subject);
        }
        control_plane == ControlPlaneScope::All || nodes.contains(&problem.node)
    };
    let is_outage = |code| !NO_OUTAGE.contains(&code) && !requests::CODES.contains(&code);

    // That is why its outage is no limit.
    let loses_servers_data = |problem: &Problem| {
        problem.code == Code::LocalData
            && problem.finding.affects_verdict()
            && serving::is_server_workload(snapshot, &causes::workload_key(&problem.subject))
    };

    let all = outcomes.values().flatten().filter(|problem| is_covered(problem));
    let mut outages: Vec<&Problem> =
        all.filter(|problem| is_outage(problem.code) || loses_servers_data(problem)).collect();
    outages.sort_by_cached_key(|problem| {
        Reverse((problem.finding.affects_verdict(), problem.finding.severity, problem.rank()))
    });
    let mut seen = BTreeSet::new();
    outages.retain(|problem| seen.insert((problem.code, &problem.object)));
    outages.into_iter().cloned().collect()
}

/// Returns whether a gap is an unread list of claims or volumes. Every role of these views has those.
fn is_unread_volume(gap: &Gap) -> bool {
    let kind = gap.missing.as_ref().map(|missing| missing.kind);
    matches!(kind, Some(Kind::PersistentVolumeClaim | Kind::PersistentVolume))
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
