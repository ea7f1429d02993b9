//! Collects the recommended changes of all components in GPUStack's release, and simulates them as one
//! upgrade.

use std::collections::BTreeSet;

use crate::checks::results::ViewOptions;
use crate::checks::{rollout, verify};
use crate::cluster::snapshot::{Assumption, Snapshot};
use crate::document::action::PlanCommand;
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::fix::FixId;
use crate::document::risk::{Cause, ChosenFix, Cure, Risk};
use crate::document::rollout::RolloutPreflight;
use crate::fixes::Cost;
use crate::fixes::recommended::Recommended;
use crate::fixes::{Fix, FixContext, FixKind, lasting};
use crate::gpustack::install::Install;
use crate::gpustack::values::Field;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::remediation::risks::notes;
use crate::what_if;

use super::MAX_PODS_OF_VIEW;
use super::events::{self, Depth, Evaluator, Event, Outcomes};
use super::proof::{SMALL_CLUSTER, harmed_objects};

/// The fixes of one upgrade. There are none if something is broken now, or if they do harm together.
#[derive(Debug, Default)]
pub(crate) struct ReleasePlan {
    pub fixes: Vec<ChosenFix>,
    /// All fixes that were simulated together, including those for a separate release of the server.
    pub(super) harmless: Vec<FixId>,
}

impl ReleasePlan {
    /// `known` has the events that were already evaluated for this cluster, without `--max-downtime`.
    pub(crate) fn find(
        snapshot: &Snapshot,
        install: Option<&Install<'_>>,
        options: &ViewOptions,
        known: &Outcomes,
    ) -> Self {
        Self::check(&Evaluator::new(options, install, None), snapshot, known).unwrap_or_default()
    }

    fn check(evaluator: &Evaluator<'_>, snapshot: &Snapshot, known: &Outcomes) -> Option<Self> {
        let install = evaluator.install?;
        if snapshot.pods.loaded().len() > MAX_PODS_OF_VIEW || snapshot.nodes.loaded().len() < 2 {
            return None;
        }
        let context = FixContext::new(snapshot, Some(install));
        let keys = snapshot.deployments.loaded().iter().map(WorkloadKey::from_deployment);
        let components: Vec<Recommended<'_>> = keys
            .filter_map(|key| Recommended::find(context, &key))
            .filter(Recommended::is_bundled)
            .collect();
        let fixes: Vec<Fix> = components.iter().flat_map(Recommended::all_fixes).collect();

        if fixes.is_empty() {
            return None;
        }

        let problems = standing_problems(snapshot, install, evaluator.options);
        if problems.iter().any(|problem| matches!(problem.cause, Cause::Broken(_))) {
            return None;
        }
        let mut plan = Self::default();
        for fix in fixes {
            let proposes = |problem: &&Problem| {
                let first = problem.finding.lasting_fix().and_then(|own| own.values.first());
                first.is_some_and(|value| fix.values.contains(value))
            };
            let prevents = problems.iter().filter(proposes).cloned().collect();
            plan.fixes.push(ChosenFix { fix, prevents, is_simulated: true });
        }

        let cluster =
            what_if::apply_actions(snapshot.clone(), &plan.commands(evaluator), 0).ok()?;
        let mut keys = plan.fixes.iter().filter_map(|chosen| chosen.fix.workload.as_ref());
        let all_start = keys.all(|key| {
            lasting::pods_of(&cluster, key).all(|pod| health::is_serving(&cluster, pod))
        });
        if !all_start
            || !plan.finishes(evaluator, snapshot)
            || !plan.is_harmless(evaluator, [snapshot, &cluster], known)
        {
            return None;
        }
        plan.harmless = plan.fixes.iter().map(|chosen| chosen.fix.id()).collect();
        plan.fixes.retain(|chosen| !chosen.fix.values.is_empty());
        plan.keep_replicas(context, install.namespace);
        if let (Some(text), Some(first)) =
            (describe_partial_files(snapshot), plan.fixes.first_mut())
        {
            first.fix.costs.push(Cost::Trade(text.to_owned()));
        }
        Some(plan)
    }

    /// Returns whether it ends a problem that `verify` shows.
    pub(crate) fn is_needed(&self) -> bool {
        self.fixes.iter().any(|chosen| !chosen.prevents.is_empty())
    }

    /// Returns the commands that imitate the upgrade.
    fn commands(&self, evaluator: &Evaluator<'_>) -> Vec<PlanCommand> {
        let actions = self.fixes.iter().flat_map(|chosen| chosen.fix.simulated_actions().to_vec());
        PlanCommand::from_actions(&evaluator.options.kubectl, actions)
    }

    /// Returns whether the rollouts finish if they all start together.
    fn finishes(&self, evaluator: &Evaluator<'_>, snapshot: &Snapshot) -> bool {
        let rollouts = simulate_rollouts(snapshot, &self.commands(evaluator), evaluator.options);
        let stops =
            |finding: &Finding| matches!(finding.code, Code::RolloutStalls | Code::RolloutRejected);
        rollouts.is_some_and(|rollouts| !rollouts.findings.iter().any(stops))
    }

    /// Adds the replicas that were raised by hand, which the upgrade would reset.
    fn keep_replicas(&mut self, context: FixContext<'_>, namespace: &str) {
        for deployment in context.snapshot.deployments.loaded_in_namespace(namespace) {
            let key = WorkloadKey::new("Deployment", namespace, &deployment.metadata.name);
            if let Some(replicas @ 2..) = deployment.spec.replicas
                && deployment.metadata.managed_fields.creator_owns_replicas() == Some(false)
                && find_autoscaler(context.snapshot, &key).is_none()
                && let Some(recommended) = Recommended::find(context, &key)
                && let Some(setting) = recommended.setting(Field::Replicas)
                && !recommended.recommendation.changes(Field::Replicas)
                && self
                    .fixes
                    .iter()
                    .flat_map(|chosen| &chosen.fix.values)
                    .any(|own| own.release == setting.release)
            {
                let fix = Fix {
                    text: format!("keep the {replicas} replicas of {}", key.name),
                    kind: FixKind::Replicas,
                    workload: Some(key),
                    values: vec![setting],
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
        known: &Outcomes,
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

        // A few runs of each event usually show that there is no harm. A difference needs all runs.
        let unknown = events.iter().filter(|event| !known.contains_key(event)).cloned().collect();
        [Depth::Quick, Depth::Full].into_iter().any(|depth| {
            let mut before = evaluator.evaluate(clusters[0], &unknown, depth).0;
            before.extend(known.clone());
            harmed_objects(&before, &evaluator.evaluate(clusters[1], &events, depth).0).is_empty()
        })
    }

    /// Returns the cure of the plan, with the fixes that a risk has for other releases.
    pub(crate) fn cure(&self, risk: Option<&Risk>, options: &ViewOptions) -> Option<Cure> {
        if self.fixes.is_empty() {
            return None;
        }
        let others = risk
            .into_iter()
            .flat_map(|risk| &risk.fixes)
            .filter(|chosen| chosen.fix.values.is_empty());
        let fixes: Vec<&Fix> = self.fixes.iter().chain(others).map(|chosen| &chosen.fix).collect();
        let mut cure = Cure::from_fixes(&fixes, &options.kubectl);
        cure.mark_whole_release();
        Some(cure)
    }

    /// Adds the plan to the first risk that has values, if it cures that one. Returns whether it does.
    pub(crate) fn attach(&self, risks: &mut [Risk], options: &ViewOptions) -> bool {
        let Some(risk) = risks.iter_mut().find(|risk| !risk.cure.values.is_empty()) else {
            return false;
        };
        let values: Vec<_> = self.fixes.iter().flat_map(|chosen| &chosen.fix.values).collect();
        let is_cured = risk.cure.values.iter().all(|value| values.contains(&value));
        if is_cured {
            let whole =
                self.cure(Some(risk), options).filter(|whole| whole.releases != risk.cure.releases);
            if whole.is_none() {
                risk.cure.mark_whole_release();
            }
            risk.cure.whole_release = whole.map(Box::new);
        }
        is_cured
    }
}

/// Returns the limit of a simulation on files that may lack objects.
pub(super) fn describe_partial_files(snapshot: &Snapshot) -> Option<&'static str> {
    let is_partial = !snapshot.has_whole_lists()
        && snapshot.assumptions.iter().any(Assumption::is_about_unread_objects);
    is_partial.then_some("this was checked only against the objects in the files. If they hold the whole cluster, add --complete")
}

/// Predicts the rollouts that some commands start together.
pub(super) fn simulate_rollouts(
    snapshot: &Snapshot,
    commands: &[PlanCommand],
    request: &ViewOptions,
) -> Option<RolloutPreflight> {
    let changes: Vec<String> = commands.iter().map(ToString::to_string).collect();
    let change = what_if::Invocation::default().stage(snapshot, &changes).ok()?;
    let options = rollout::Options {
        each: None,
        max_downtime: None,
        request,
        searches_fixes: false,
        run_limit: Some(2 * events::QUICK_ROLLOUT_RUNS),
    };
    Some(rollout::assess(snapshot, change, &options))
}

/// Returns the problems that `verify` finds without a simulation.
fn standing_problems(
    snapshot: &Snapshot,
    install: &Install<'_>,
    options: &ViewOptions,
) -> Vec<Problem> {
    let options = ViewOptions {
        namespace: None,
        only: None,
        rollouts_of: Some(Vec::new()),
        ..options.clone()
    };
    let mut findings = verify::findings(snapshot, Some(install), &options);
    let note = notes::placement_by_chance(snapshot, install, &findings, &options.kubectl);
    findings.retain(Finding::affects_verdict);
    let mut problems = events::problems(snapshot, &Event::View, findings);
    problems.extend(note.into_iter().flat_map(|note| note.problems));
    problems
}
