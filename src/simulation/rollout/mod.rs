//! Simulates rollouts of Deployments, StatefulSets, DaemonSets, LeaderWorkerSets and RayServices.
//!
//! ```text
//! Rollout ───► Plan ───────► GroupModel ───► GroupRun ───► Prediction
//! a workload   its strategy  all pods, with  one order of  what holds in all
//! to update    and new pods  quotas, hooks   events        runs, and in some
//! ```
//!
//! A run alternates between the controllers and the scheduler, which act at once, and the slow
//! events: a pod stops, or becomes Ready. It ends when nothing can happen any more. A rollout that
//! has not finished by then has stalled. Runs differ in the order of events, in the nodes that the
//! scheduler picks, and in the old pods that a ReplicaSet deletes first.

mod admission;
mod controllers;
pub(crate) mod daemon_set;
mod group_set;
mod group_updates;
mod model;
mod plan;
pub(crate) mod revision;
mod rivals;
mod run;
mod scheduler;
mod simulator;
mod stall;

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use crate::cluster::objects::{Pod, PodSpec};
use crate::document::gap::Gap;
use crate::gpustack::values::HOSTNAME_LABEL;
use crate::kubernetes::api_extensions::Extension;
use crate::kubernetes::health;
use crate::kubernetes::scheduling::{BrokenSpread, depends_on_other_pods};
use crate::kubernetes::scheduling::{Decision, NodeConstraints, could_ever_run};

use super::frequency::Frequency;
use super::parallel;

pub(crate) use group_set::{GroupSet, GroupUpdate, Part};
pub(crate) use plan::{
    PodDeletion, REVISION_HASH, Replaces, Rollout, Strategy, TEMPLATE_HASH, Workload,
    next_template_hash,
};
pub(crate) use run::likely_seed;
pub(crate) use simulator::Simulator;
pub(crate) use stall::{NoNode, Stall};

use model::{GroupModel, RolloutModel};
use plan::Plan;
use run::{Endpoints, GroupRun, SEEDS_PER_CYCLE};

/// Budget of a contended rollout on many nodes, in runs times pods times nodes.
const MAX_PLACEMENTS: usize = 100_000;

/// Number of usable nodes above which a rollout gets fewer runs, because each takes longer.
const SMALL_CLUSTER: usize = 120;

/// Number of simulated pods above which the runs are spread across the CPUs.
const LARGE_ROLLOUT: usize = 500;

/// The first seeds give a likely, the worst and the best run.
const RUNS_OF_SIMPLE_ROLLOUT: usize = 3;

/// The most runs that a large cluster gets to find a broken spread.
const RUNS_OF_ZONE_SPREAD: usize = 24;

/// Budget of one prediction in simulated pods, so that results do not depend on machine speed.
const MAX_SIMULATED_PODS: usize = 8_000;

/// The results of all runs of some rollouts that happen together.
#[derive(Debug)]
pub(crate) struct Prediction<'a> {
    /// One entry for each rollout, in the order given.
    pub rollouts: Vec<Predicted>,
    pub outages: Vec<ServiceOutage<'a>>,
    pub gaps: BTreeSet<Gap>,
    /// Whether a new pod may have to wait for room.
    pub is_contended: bool,
}

/// The results of all runs of one rollout. Counts are of Ready pods, or of complete groups.
#[derive(Clone, Debug)]
pub(crate) struct Predicted {
    pub strategy: Strategy,
    /// The number of pods that the workload should have.
    pub replicas: usize,
    pub before: usize,
    pub stalls: Frequency,
    /// The port conflict of a new pod that certainly crash-loops, although the rollout may go on.
    pub crash_loop: Option<Stall>,
    pub lowest: usize,
    /// The lowest count of the best run.
    pub lowest_at_best: usize,
    /// How often it has no Ready pod at some moment, although it had one and wants one.
    pub goes_down: Frequency,
    /// How often that outage does not end.
    pub stays_down: Frequency,
    pub after: RangeInclusive<usize>,
    /// The number of nodes that run its Ready pods afterwards.
    pub nodes: RangeInclusive<usize>,
    /// How often it finishes with a `DoNotSchedule` spread violated, and an example.
    pub breaks_spread: Option<(Frequency, BrokenSpread)>,
    /// How often its pods preempt others, and the namespace and name of all possible victims.
    pub preempts: Option<(Frequency, BTreeSet<(String, String)>)>,
    /// The victims of every run.
    pub certain_victims: BTreeSet<(String, String)>,
    /// How often a new and an old pod write to one `ReadWriteOnce` claim, and that claim.
    pub shares_claim: Option<(Frequency, String)>,
    /// The names of the old pods that it may delete.
    pub deleted: BTreeSet<String>,
    /// Whether a pod may end on a node that had none before.
    pub moves: bool,
    /// Whether it stalls because no new pod gets a node, even when all old ones are gone.
    pub is_hopeless: bool,
    pub worst: RunResult,
}

/// The result of one rollout in one run.
#[derive(Clone, Debug)]
pub(crate) struct RunResult {
    seed: usize,
    pub stall: Option<Stall>,
    /// The port conflict of a new pod that crash-loops, although the rollout may go on.
    crash_loop: Option<Stall>,
    pub lowest: usize,
    /// The node of each Ready pod at the end, sorted.
    pub nodes: Vec<String>,
    /// The number of pods of the previous template that should have been replaced, but still run.
    pub outdated: usize,
    pub broken_spread: Option<BrokenSpread>,
    pub preempted: BTreeSet<(String, String)>,
    pub shared_claim: Option<String>,
    /// The positions of the deleted pods among the old ones.
    deleted: Vec<usize>,
    pub timeline: Vec<Step>,
}

/// A workload's Ready pods from some moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub seconds: u64,
    pub ready: usize,
    /// The Ready pods that have the new template.
    pub updated: usize,
}

/// A Service behind webhooks or aggregated APIs that loses its last endpoint.
#[derive(Clone, Debug)]
pub(crate) struct ServiceOutage<'a> {
    pub callers: Vec<Extension<'a>>,
    /// Indexes of the rollouts whose pods serve it.
    pub rollouts: Vec<usize>,
    pub happens: Frequency,
    /// How often it still has no endpoint at the end.
    pub lasts: Frequency,
}

/// What a prediction needs from one run.
struct RunSummary {
    results: Vec<RunResult>,
    endpoints: Vec<Endpoints>,
    contended: bool,
    /// The gaps that the model has recorded since its previous run.
    gaps: BTreeSet<Gap>,
}

impl RunSummary {
    fn new(model: &GroupModel<'_>, seed: usize) -> Self {
        let run = GroupRun::simulate(model, seed);
        Self {
            results: (0..model.rollouts.len()).map(|index| run.result(index)).collect(),
            gaps: model.gaps.take(),
            contended: run.contended,
            endpoints: run.endpoints,
        }
    }

    /// Returns whether this run shows the same risks as the first. Victims of a preemption may always vary.
    fn ends_like(&self, first: &Self) -> bool {
        let outcome = |result: &RunResult| {
            let faults = [
                result.stall.is_some(),
                result.crash_loop.is_some(),
                result.broken_spread.is_some(),
                result.shared_claim.is_some(),
            ];
            (faults, result.lowest, result.nodes.len())
        };
        let service = |endpoints: &Endpoints| (endpoints.lost, endpoints.ready);
        self.results.iter().all(|result| result.preempted.is_empty())
            && self.results.iter().map(outcome).eq(first.results.iter().map(outcome))
            && self.endpoints.iter().map(service).eq(first.endpoints.iter().map(service))
            && self.gaps.is_subset(&first.gaps)
    }
}

impl<'a> Simulator<'a> {
    /// Simulates rollouts that start together, often enough to tell certain from possible results.
    pub(crate) fn predict(&self, rollouts: &[Rollout]) -> Prediction<'a> {
        self.predict_until(rollouts, |_| false)
    }

    /// Returns the results of some rollouts, unless the one at `index` may stall. This is quicker than
    /// [`Self::predict`] if it does.
    pub(crate) fn predict_unless_stalled(
        &self,
        rollouts: &[Rollout],
        index: usize,
    ) -> Option<Vec<Predicted>> {
        let results =
            self.predict_until(rollouts, |run| run.results[index].stall.is_some()).rollouts;
        (results.get(index)?.stalls == Frequency::Never).then_some(results)
    }

    /// Simulates until the runs suffice, or until `settles` accepts one.
    fn predict_until(
        &self,
        rollouts: &[Rollout],
        settles: impl Fn(&RunSummary) -> bool,
    ) -> Prediction<'a> {
        let plans = self.plans(rollouts);
        let model = GroupModel::new(self, &plans);
        let runs = self.sample_runs(&plans, &model, &settles);
        let is_wanted = !runs.iter().any(settles);
        let is_contended = runs.iter().any(|run| run.contended);
        let mut results = vec![Vec::new(); plans.len()];
        let (mut endpoints, mut gaps) = (Vec::new(), BTreeSet::new());
        for run in runs {
            results.iter_mut().zip(run.results).for_each(|(all, result)| all.push(result));
            endpoints.push(run.endpoints);
            gaps.extend(run.gaps);
        }
        let outages = self.backends.iter().enumerate().filter_map(|(index, backend)| {
            let happens = Frequency::of(&endpoints, |run| run[index].lost);
            (happens != Frequency::Never).then(|| ServiceOutage {
                callers: backend.callers.clone(),
                rollouts: model.rollouts_behind(index),
                happens,
                lasts: Frequency::of(&endpoints, |run| run[index].ready == 0),
            })
        });
        let mut rollouts: Vec<Predicted> =
            plans.iter().zip(results).filter_map(summarize).collect();
        for (index, predicted) in rollouts.iter_mut().enumerate() {
            // Only the worst run is shown, so only its Pending pod gets a diagnosis.
            if is_wanted && matches!(predicted.worst.stall, Some(Stall::NoNode(_))) {
                predicted.worst.stall =
                    GroupRun::simulate(&model, predicted.worst.seed).explain(index);
                predicted.is_hopeless = model.is_hopeless(&plans);
            }
            // All sampled runs may have returned the pods to their nodes.
            if !predicted.moves && predicted.stalls == Frequency::Never {
                predicted.moves = model.fits_elsewhere(index);
            }
        }
        Prediction { outages: outages.collect(), rollouts, gaps, is_contended }
    }

    fn sample_runs<'m>(
        &'m self,
        plans: &'m [Plan<'m>],
        model: &GroupModel<'m>,
        settles: impl Fn(&RunSummary) -> bool,
    ) -> Vec<RunSummary> {
        let is_small = self.has_few_usable_nodes(plans);
        let (has_room, has_doubts) = (model.is_roomy(), model.has_doubts());
        let is_roomy = has_room && !has_doubts;
        let (min_runs, max_runs) = match (is_small, is_roomy) {
            // The choices of the scheduler do not matter, and so only the luck of a run does.
            _ if !is_roomy && (has_room || model.is_hopeless(plans)) => {
                let runs = if is_small { SEEDS_PER_CYCLE } else { RUNS_OF_SIMPLE_ROLLOUT };
                (runs, runs)
            }
            (true, true) => (6, 6),
            (true, false) => (16, 96),
            (false, true) => (1, 1),
            // Rollouts that compete can stall in a rare order, however many nodes there are.
            (false, false) if plans.len() > 1 => (4, 96),
            (false, false) => (
                4,
                (MAX_PLACEMENTS / (model.pods.len() * self.placement.node_count()).max(1))
                    .clamp(12, 96),
            ),
        };
        let max_runs = max_runs.min((MAX_SIMULATED_PODS / model.pods.len().max(1)).max(4));
        let max_runs = self.run_limit.map_or(max_runs, |limit| max_runs.min(limit));
        let simulate_until = |runs: &mut Vec<RunSummary>, count: usize| {
            if model.pods.len() > LARGE_ROLLOUT && !runs.iter().any(&settles) {
                let seeds: Vec<usize> = (runs.len()..count).collect();
                let fork = || GroupModel::new(self, plans);
                runs.extend(parallel::map(&seeds, model, fork, |own, seed| {
                    RunSummary::new(own, *seed)
                }));
            }
            while runs.len() < count && !runs.iter().any(&settles) {
                runs.push(RunSummary::new(model, runs.len()));
            }
        };
        let min_runs = min_runs.min(max_runs);
        // Pods that cannot affect each other have no rare order, unless one of them has to wait.
        let replaces_one_pod = model.pods.len() <= 2 && model.has_few_choices();
        let is_simple = is_small && (model.is_node_local() || is_roomy && replaces_one_pod);
        let mut runs = Vec::new();
        simulate_until(&mut runs, if is_simple { RUNS_OF_SIMPLE_ROLLOUT } else { min_runs });
        if runs.iter().any(|run| run.contended || !run.ends_like(&runs[0])) {
            simulate_until(&mut runs, min_runs);
        }
        // Constraints between pods call for more runs. A large cluster gets them only if a pod waits.
        let mut templates = plans.iter().flat_map(Plan::parts).map(|plan| &plan.template.spec);
        let may_vary = plans.len() > 1
            || is_small && templates.any(|it| depends_on_other_pods(it))
            || runs.iter().any(|run| run.contended);
        let is_settled =
            is_small && model.has_few_choices() && runs.iter().all(|run| run.ends_like(&runs[0]));
        if may_vary && !is_settled {
            // In a large cluster, more runs look for a rare stall. One that is known needs no search.
            let has_stalled = runs.iter().any(|run| run.results[0].stall.is_some());
            let is_known = !is_small && plans.len() == 1 && has_stalled;
            simulate_until(
                &mut runs,
                if is_known { max_runs.min(SEEDS_PER_CYCLE) } else { max_runs },
            );
        }

        // Whether a spread over a few zones ends broken depends on the order of the old pods.
        let is_uniform = |runs: &[RunSummary]| {
            let is_broken = |run: &RunSummary| run.results[0].broken_spread.is_some();
            runs.iter().all(|run| is_broken(run) == is_broken(&runs[0]))
        };
        if !is_small
            && !may_vary
            && plans.iter().any(|plan| spreads_over_zones(&plan.template.spec))
        {
            for count in runs.len()..max_runs.min(RUNS_OF_ZONE_SPREAD) {
                if is_uniform(&runs) {
                    simulate_until(&mut runs, count + 1);
                }
            }
        }
        runs
    }

    fn has_few_usable_nodes(&self, plans: &[Plan<'_>]) -> bool {
        if self.placement.node_count() <= SMALL_CLUSTER {
            return true;
        }
        let snapshot = self.placement.snapshot();
        let parts = plans.iter().flat_map(Plan::parts);
        let constraints: Vec<_> = parts
            .map(|part| NodeConstraints::from_spec(&part.rollout.workload.template().spec))
            .collect();
        *self.has_few_nodes.lock().entry(constraints).or_insert_with_key(|constraints| {
            let mut usable = snapshot.nodes.loaded().iter().filter(|node| {
                !node.spec.unschedulable
                    && constraints
                        .iter()
                        .any(|own| could_ever_run(snapshot, node, own) == Decision::Fits)
            });
            usable.nth(SMALL_CLUSTER).is_none()
        })
    }

    /// Returns whether a rollout certainly finishes, and keeps its spread. This is much cheaper than
    /// [`Self::predict`], but returns false if in doubt.
    pub(crate) fn is_trouble_free(&self, rollout: &Rollout) -> bool {
        let plans = self.plans(std::slice::from_ref(rollout));
        let mut old = plans.iter().flat_map(|plan| &plan.old);
        if rollout.workload.is_paused()
            || rollout.workload.metadata().is_terminating()
            || !old.all(|pod| health::is_serving(self.placement.snapshot(), pod))
        {
            return false;
        }
        let model = GroupModel::new(self, &plans);
        let is_healthy = |it: &RolloutModel<'_>| {
            it.refusal.is_none() && it.full_quota.is_none() && it.never_ready.is_none()
        };
        model.rollouts.iter().all(is_healthy) && !model.has_doubts() && model.is_roomy()
    }

    /// Simulates rollouts once, and returns the result of each with the pods that it ends with,
    /// and what could not be decided.
    pub(crate) fn run_once(
        &self,
        rollouts: &[Rollout],
        seed: usize,
    ) -> (Vec<(RunResult, Vec<Pod>)>, BTreeSet<Gap>) {
        let plans = self.plans(rollouts);
        let model = GroupModel::new(self, &plans);
        let run = GroupRun::simulate(&model, seed);
        let results = (0..plans.len()).map(|index| {
            let mut result = run.result(index);
            if matches!(result.stall, Some(Stall::NoNode(_))) {
                result.stall = run.explain(index);
            }
            result.stall = result.stall.or_else(|| run.doubted_node(index));
            (result, run.final_pods(index))
        });
        (results.collect(), model.gaps.take())
    }

    fn plans<'r>(&self, rollouts: &'r [Rollout]) -> Vec<Plan<'r>>
    where
        'a: 'r,
    {
        let plan = |it: &'r Rollout| Plan::new(&self.placement, it, self.pods_in(it));
        rollouts.iter().map(plan).collect()
    }
}

fn spreads_over_zones(spec: &PodSpec) -> bool {
    let mut rules = spec.topology_spread_constraints.iter();
    rules.any(|rule| {
        rule.when_unsatisfiable == "DoNotSchedule" && rule.topology_key != HOSTNAME_LABEL
    })
}

fn range(values: impl Iterator<Item = usize> + Clone) -> RangeInclusive<usize> {
    values.clone().min().unwrap_or(0)..=values.max().unwrap_or(0)
}

fn summarize((plan, runs): (&Plan<'_>, Vec<RunResult>)) -> Option<Predicted> {
    let before = runs.first()?.timeline.first()?.ready;
    let serves = before > 0 && plan.replicas > 0;
    let spread = runs.iter().find_map(|run| run.broken_spread.clone());
    let victims: BTreeSet<_> = runs.iter().flat_map(|run| run.preempted.clone()).collect();
    let deleted = BTreeSet::from_iter(runs.iter().flat_map(|run| run.deleted.iter().copied()));
    let nodes_before = BTreeSet::from_iter(plan.existing_pods().filter_map(Pod::node));
    let worst = runs.iter().min_by_key(|run| {
        (run.stall.is_none(), run.nodes.len(), run.lowest, run.broken_spread.is_none())
    });
    let stalls = Frequency::of(&runs, |run| run.stall.is_some());
    Some(Predicted {
        strategy: plan.strategy,
        replicas: plan.replicas,
        before,
        stalls,
        crash_loop: runs[0].crash_loop.clone().filter(|_| {
            stalls != Frequency::Always && runs.iter().all(|run| run.crash_loop.is_some())
        }),
        lowest: *range(runs.iter().map(|run| run.lowest)).start(),
        lowest_at_best: *range(runs.iter().map(|run| run.lowest)).end(),
        goes_down: Frequency::of(&runs, |run| serves && run.lowest == 0),
        stays_down: Frequency::of(&runs, |run| serves && run.nodes.is_empty()),
        after: range(runs.iter().map(|run| run.nodes.len())),
        nodes: range(runs.iter().map(|run| run.nodes.chunk_by(|a, b| a == b).count())),
        breaks_spread: spread
            .map(|it| (Frequency::of(&runs, |run| run.broken_spread.is_some()), it)),
        certain_victims: victims
            .iter()
            .filter(|victim| runs.iter().all(|run| run.preempted.contains(victim)))
            .cloned()
            .collect(),
        preempts: (!victims.is_empty())
            .then(|| (Frequency::of(&runs, |run| !run.preempted.is_empty()), victims)),
        shares_claim: (runs.iter().find_map(|run| run.shared_claim.clone()))
            .map(|claim| (Frequency::of(&runs, |run| run.shared_claim.is_some()), claim)),
        deleted: deleted.into_iter().map(|old| plan.old[old].metadata.name.clone()).collect(),
        moves: runs
            .iter()
            .flat_map(|run| &run.nodes)
            .any(|node| !nodes_before.contains(node.as_str())),
        is_hopeless: false,
        worst: worst?.clone(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::snapshot::Snapshot;
    use crate::kubernetes::scheduling::Placement;
    use crate::kubernetes::testing::snapshot;
    use crate::kubernetes::workloads::WorkloadKey;

    /// Builds the model of a restart of `web`, which is behind a webhook.
    fn with_model(kind: &str, replicas: usize, more: &str, check: impl FnOnce(&GroupModel<'_>)) {
        let status = "{allocatable: {pods: '9'}, conditions: [{type: Ready, status: 'True'}]}";
        let cluster = snapshot(&format!(
            "
{{apiVersion: v1, kind: Node, metadata: {{name: a}}, status: {status}}}
---
{{apiVersion: v1, kind: Node, metadata: {{name: b}}, status: {status}}}
---
apiVersion: apps/v1
kind: {kind}
metadata: {{name: web, namespace: shop}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: web}}}}
  template: {{metadata: {{labels: {{app: web}}}}, spec: {{containers: [{{name: web}}]}}}}
---
{{apiVersion: v1, kind: Service, metadata: {{name: web, namespace: shop}}, spec: {{selector: {{app: web}}, ports: [{{port: 443}}]}}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {{name: web}}
webhooks: [{{name: web, clientConfig: {{service: {{name: web, namespace: shop}}}}}}]
---
{more}"
        ));
        let simulator = Simulator::new(Placement::new(&cluster));
        let rollouts =
            [Rollout::restart(&cluster, &WorkloadKey::new(kind, "shop", "web")).unwrap()];
        check(&GroupModel::new(&simulator, &simulator.plans(&rollouts)));
    }

    #[test]
    fn choices_are_few_unless_several_pods_pick_a_node() {
        let rival = "{apiVersion: v1, kind: Pod, metadata: {name: rival, namespace: shop}}";
        with_model("Deployment", 1, "", |model| assert!(model.has_few_choices()));
        with_model("DaemonSet", 2, "", |model| assert!(model.has_few_choices()));
        with_model("Deployment", 2, "", |model| assert!(!model.has_few_choices()));
        with_model("DaemonSet", 2, rival, |model| assert!(!model.has_few_choices()));
    }

    /// Returns a cluster with one pod of `db` on `n0`. The scheduler prefers that node, which is the largest.
    fn cluster_with_db(kind: &str, nodes: usize, spec: &str) -> Snapshot {
        let ready = "conditions: [{type: Ready, status: 'True'}]";
        let containers = "containers: [{name: db, resources: {requests: {cpu: '1'}}}]";
        let mut text = format!(
            "
apiVersion: apps/v1
kind: {kind}
metadata: {{name: db, namespace: shop}}
spec:
  replicas: 1
  selector: {{matchLabels: {{app: db}}}}
  template: {{metadata: {{labels: {{app: db}}}}, spec: {{{containers}, {spec}}}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: db-0, namespace: shop, labels: {{app: db}}, ownerReferences: [{{apiVersion: apps/v1, kind: {kind}, name: db, controller: true}}]}}
spec: {{nodeName: n0, {containers}, {spec}}}
status: {{phase: Running, {ready}}}"
        );
        for index in 0..nodes {
            let cpu = [64, 2].get(index).unwrap_or(&0);
            text += &format!(
                "
---
apiVersion: v1
kind: Node
metadata: {{name: n{index}, labels: {{host: n{index}}}}}
status: {{allocatable: {{pods: '9', cpu: '{cpu}'}}, {ready}}}"
            );
        }
        snapshot(&text)
    }

    #[test]
    fn a_pod_may_move_although_the_scheduler_prefers_its_node() {
        for nodes in [2, SMALL_CLUSTER + 1] {
            for (spec, moves) in [("", true), ("nodeSelector: {host: n0}", false)] {
                let cluster = cluster_with_db("StatefulSet", nodes, spec);
                let key = WorkloadKey::new("StatefulSet", "shop", "db");
                let rollouts = [Rollout::restart(&cluster, &key).unwrap()];
                let prediction = Simulator::new(Placement::new(&cluster)).predict(&rollouts);
                assert_eq!(prediction.rollouts[0].moves, moves, "{nodes} nodes, {spec}");
            }
        }
    }

    #[test]
    fn only_a_daemon_set_with_independent_pods_is_node_local() {
        let is_node_local = |kind, nodes, spec| {
            let cluster = cluster_with_db(kind, nodes, spec);
            let key = WorkloadKey::new(kind, "shop", "db");
            let rollouts = [Rollout::restart(&cluster, &key).unwrap()];
            let simulator = Simulator::new(Placement::new(&cluster));
            GroupModel::new(&simulator, &simulator.plans(&rollouts)).is_node_local()
        };
        let spread = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: host, whenUnsatisfiable: DoNotSchedule}]";
        assert!(is_node_local("DaemonSet", 1, ""));
        assert!(!is_node_local("DaemonSet", 1, spread));
        assert!(!is_node_local("StatefulSet", 1, ""));
        assert!(!is_node_local("DaemonSet", 2, ""), "a node lacks its pod");
    }

    #[test]
    fn runs_with_a_different_risk_do_not_end_alike() {
        let differences: [fn(&mut RunSummary); 10] = [
            |run| run.results[0].stall = Some(Stall::Paused),
            |run| run.results[0].crash_loop = Some(Stall::Paused),
            |run| run.results[0].lowest += 1,
            |run| run.results[0].nodes.push("b".to_owned()),
            |run| run.results[0].preempted.extend([Default::default()]),
            |run| run.results[0].shared_claim = Some("data".to_owned()),
            |run| {
                run.results[0].broken_spread =
                    Some(BrokenSpread { topology_key: "zone".to_owned(), max_skew: 1, most: 2 });
            },
            |run| run.endpoints[0].lost ^= true,
            |run| run.endpoints[0].ready += 1,
            |run| run.gaps.extend([Gap::undecided("the node", "it was not read")]),
        ];
        with_model("Deployment", 1, "", |model| {
            let first = RunSummary::new(model, 0);
            for (index, change) in differences.iter().enumerate() {
                let mut run = RunSummary::new(model, index);
                assert!(run.ends_like(&first));
                change(&mut run);
                assert!(!run.ends_like(&first), "difference {index}");
            }
        });
    }
}
