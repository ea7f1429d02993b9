//! Finds all values that GPUStack's release needs for `verify`, and proves them as one upgrade.
//!
//! The search starts from the cluster alone, so every command gets the same values. It runs in rounds,
//! because a cure can call for another: a second replica makes `Recreate` a risk.

use std::collections::BTreeSet;

use crate::checks::results::ViewOptions;
use crate::checks::{rollout, verify, workload_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::document::risk::{Cause, ChosenFix, Cure, Risk};
use crate::fixes::strategy::{self, Patch};
use crate::fixes::{Applicability, Cost, Fix, FixContext, FixKind, lasting, scale};
use crate::gpustack::install::{self, Install};
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::remediation::risks::{self, Hazard, steps};
use crate::simulation::rollout::Workload;
use crate::what_if;

use super::MAX_PODS_OF_VIEW;
use super::events::{Depth, Evaluator, Event, Outcomes};
use super::proof::{Attempt, Candidate, SMALL_CLUSTER, Simulation, harmed_objects};

const MAX_ROUNDS: usize = 3;

/// The fixes of one upgrade. There are none if something is broken now, or if they do harm together.
#[derive(Debug, Default)]
pub(crate) struct ReleasePlan {
    pub fixes: Vec<ChosenFix>,
}

impl ReleasePlan {
    /// `known` has the events that were already evaluated for this cluster, without `--max-downtime`.
    pub(crate) fn find(
        snapshot: &Snapshot,
        install: Option<&Install<'_>>,
        options: &ViewOptions,
        known: Outcomes,
    ) -> Self {
        let evaluator =
            Evaluator { view: Some(&findings), ..Evaluator::new(options, install, None) };
        Self::search(&evaluator, snapshot, known).unwrap_or_default()
    }

    fn search(evaluator: &Evaluator<'_>, snapshot: &Snapshot, known: Outcomes) -> Option<Self> {
        let install = evaluator.install?;
        if snapshot.pods.loaded().len() > MAX_PODS_OF_VIEW || snapshot.nodes.loaded().len() < 2 {
            return None;
        }
        let (mut plan, mut cluster) = (Self::default(), snapshot.clone());
        for _ in 0..MAX_ROUNDS {
            let (standing, _) =
                evaluator.evaluate(&cluster, &BTreeSet::from([Event::View]), Depth::Full);
            let hazards: Vec<Hazard> =
                risks::group(standing.values().flatten()).into_iter().flatten().collect();
            if plan.fixes.is_empty()
                && hazards.iter().any(|hazard| matches!(hazard.cause, Cause::Broken(_)))
            {
                return None;
            }
            let installs = install::find(&cluster, Some(install.release), Some(install.namespace));
            let context = FixContext::new(&cluster, installs.single());
            let attempts = hazards
                .iter()
                .filter_map(|hazard| Attempt::new(hazard, plan.candidates(context, hazard)));
            let (proven, _) =
                Simulation::new(evaluator, &cluster, standing).prove(attempts.collect(), true);
            if proven.is_empty() {
                break;
            }
            for Attempt { hazard, current, .. } in proven {
                plan.add(current.fix, hazard);
            }
            cluster =
                what_if::apply_actions(snapshot.clone(), &plan.commands(evaluator), 0).ok()?;
        }
        if plan.fixes.is_empty()
            || !plan.finishes(evaluator, snapshot)
            || !plan.is_harmless(evaluator, [snapshot, &cluster], known)
        {
            return None;
        }
        plan.keep_replicas(FixContext::new(snapshot, Some(install)), install.namespace);
        Some(plan)
    }

    fn has(&self, fix: &Fix) -> bool {
        self.fixes.iter().any(|chosen| chosen.fix.id() == fix.id())
    }

    fn candidates(&self, context: FixContext<'_>, hazard: &Hazard) -> Vec<Candidate> {
        let mut fixes = steps::candidates(context, hazard);
        if hazard.lead().code == Code::StrategyRecreate
            && let Some(workload) = Workload::find(context.snapshot, &hazard.key())
            && let Ok(fix) = strategy::change(context, &workload, Patch::SurgeFirst)
        {
            // The check reports only components that elect a leader.
            fixes.push(Fix { applicability: Applicability::Safe, ..fix });
        }
        fixes.retain(|fix| {
            !fix.values.is_empty() && fix.applicability == Applicability::Safe && !self.has(fix)
        });
        fixes.into_iter().map(|fix| Candidate { fix, node_like: None }).collect()
    }

    fn add(&mut self, fix: Fix, hazard: &Hazard) {
        // The new strategy already applies to the restart in the same upgrade.
        if hazard.lead().code == Code::StrategyRecreate {
            let same = self.fixes.iter_mut().filter(|chosen| chosen.fix.workload == fix.workload);
            for cost in same.flat_map(|chosen| &mut chosen.fix.costs) {
                if let Cost::Outage(name) = cost {
                    *cost = Cost::Restarts(name.clone());
                }
            }
        }
        if !self.has(&fix) {
            self.fixes.push(ChosenFix {
                fix,
                prevents: hazard.problems.clone(),
                is_simulated: true,
            });
        }
    }

    /// Returns the commands that imitate the upgrade, whose rollouts use the new strategies.
    fn commands(&self, evaluator: &Evaluator<'_>) -> Vec<PlanCommand> {
        let mut fixes: Vec<&Fix> = self.fixes.iter().map(|chosen| &chosen.fix).collect();
        fixes.sort_by_key(|fix| fix.kind != FixKind::Strategy);
        let actions = fixes.iter().flat_map(|fix| fix.simulated_actions().to_vec());
        PlanCommand::from_actions(&evaluator.options.kubectl, actions)
    }

    /// Returns whether the rollouts finish if they all start together.
    fn finishes(&self, evaluator: &Evaluator<'_>, snapshot: &Snapshot) -> bool {
        let changes: Vec<String> =
            self.commands(evaluator).iter().map(ToString::to_string).collect();
        let Ok(change) = what_if::Invocation::default().stage(snapshot, &changes) else {
            return false;
        };
        let options = rollout::Options {
            each: None,
            max_downtime: None,
            request: evaluator.options,
            searches_fixes: false,
        };
        let findings = rollout::assess(snapshot, change, &options).findings;
        !findings
            .iter()
            .any(|finding| matches!(finding.code, Code::RolloutStalls | Code::RolloutRejected))
    }

    /// Adds the replicas that were raised by hand, which the upgrade would reset.
    fn keep_replicas(&mut self, context: FixContext<'_>, namespace: &str) {
        for deployment in context.snapshot.deployments.loaded_in_namespace(namespace) {
            let key = WorkloadKey::new("Deployment", namespace, &deployment.metadata.name);
            if let Some(replicas @ 2..) = deployment.spec.replicas
                && deployment.metadata.managed_fields.creator_owns_replicas() == Some(false)
                && find_autoscaler(context.snapshot, &key).is_none()
                && let Ok(fix) = scale::scale_if_supported(context, &key, replicas)
                && !fix.values.is_empty()
                && !self.has(&fix)
            {
                let text = format!("keep the {replicas} replicas of {}", key.name);
                let fix = Fix {
                    text,
                    kind: fix.kind,
                    workload: fix.workload,
                    values: fix.values,
                    ..Fix::default()
                };
                self.fixes.push(ChosenFix { fix, prevents: Vec::new(), is_simulated: true });
            }
        }
    }

    /// Compares the rollouts of the changed workloads, and the drains and failures of nodes.
    fn is_harmless(
        &self,
        evaluator: &Evaluator<'_>,
        clusters: [&Snapshot; 2],
        mut before: Outcomes,
    ) -> bool {
        let mut events = BTreeSet::new();
        if clusters[0].pods.loaded().len() <= SMALL_CLUSTER {
            events.extend(
                clusters[0]
                    .nodes
                    .loaded()
                    .iter()
                    .flat_map(|node| Event::of_node(&node.metadata.name)),
            );
        }
        for key in self.fixes.iter().filter_map(|chosen| chosen.fix.workload.as_ref()) {
            let pods = clusters.into_iter().flat_map(|cluster| lasting::pods_of(cluster, key));
            events.extend(pods.filter_map(|pod| pod.node()).flat_map(Event::of_node));
            events.insert(Event::Rollout(key.clone()));
        }
        let after = evaluator.evaluate(clusters[1], &events, Depth::Full).0;
        before.retain(|event, _| events.contains(event));
        events.retain(|event| !before.contains_key(event));
        before.extend(evaluator.evaluate(clusters[0], &events, Depth::Full).0);
        harmed_objects(&before, &after).is_empty()
    }

    /// Returns the cure of the plan, with the fixes that a risk has for other releases.
    pub(crate) fn cure(&self, risk: Option<&Risk>, options: &ViewOptions) -> Option<Cure> {
        let others = risk
            .into_iter()
            .flat_map(|risk| &risk.fixes)
            .filter(|chosen| chosen.fix.values.is_empty());
        let fixes: Vec<&Fix> = self.fixes.iter().chain(others).map(|chosen| &chosen.fix).collect();
        (!self.fixes.is_empty()).then(|| Cure::from_fixes(&fixes, &options.kubectl))
    }

    /// Adds the plan to the first risk that has values, if it cures that one. Returns whether it does.
    pub(crate) fn attach(&self, risks: &mut [Risk], options: &ViewOptions) -> bool {
        let Some(risk) = risks.iter_mut().find(|risk| !risk.cure.values.is_empty()) else {
            return false;
        };
        let mut workloads = self.fixes.iter().filter_map(|chosen| chosen.fix.workload.as_ref());
        let is_cured = if risk.fixes.is_empty() {
            risk.cause == Cause::Other(Code::StrategyRecreate)
                && workloads.any(|key| risk.workloads.contains(&workload_ref(key)))
        } else {
            risk.fixes.iter().all(|chosen| chosen.fix.values.is_empty() || self.has(&chosen.fix))
        };
        if is_cured {
            let whole =
                self.cure(Some(risk), options).filter(|whole| whole.releases != risk.cure.releases);
            risk.cure.whole_release = whole.map(Box::new);
        }
        is_cured
    }
}

/// Adds the plan to the risks of a view that prints values.
pub(crate) fn complete_values(
    risks: &mut [Risk],
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    options: &ViewOptions,
) {
    if risks.iter().any(|risk| !risk.cure.values.is_empty()) {
        ReleasePlan::find(snapshot, install, options, Outcomes::new()).attach(risks, options);
    }
}

/// Returns the findings of `verify`. Its simulated failures also count a minor part with one replica.
fn findings(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    options: &ViewOptions,
) -> Vec<Finding> {
    let mut findings = verify::findings(
        snapshot,
        install,
        &ViewOptions { namespace: None, only: None, ..options.clone() },
    );
    for finding in findings.iter_mut().filter(|finding| finding.code == Code::BelowHaReplicas) {
        let key = risks::causes::workload_key(&finding.object);
        if lasting::pods_of(snapshot, &key).count() == 1 {
            finding.severity = finding.severity.max(Severity::AtRisk);
        }
    }
    findings
}
