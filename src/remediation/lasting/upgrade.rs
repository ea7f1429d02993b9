//! Simulates the upgrade with the values of `values generate`, and reports its costs.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators;
use crate::checks::results::ViewOptions;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, pluralize, singular_or_plural,
};
use crate::document::risk::Cause;
use crate::document::rollout::{RolloutOutcome, RolloutPreflight};
use crate::document::seconds::DurationRange;
use crate::document::upgrade::{ApplyMode, Route, UpgradeEffect, UpgradeObstacle, UpgradeReport};
use crate::fixes::recommended::Recommended;
use crate::fixes::{Cost, Fix, FixContext, lasting, repair, strategy};
use crate::gpustack::components::LossImpact;
use crate::gpustack::install::Install;
use crate::gpustack::values::{Hindrance, Recommendation};
use crate::kubernetes::health;
use crate::kubernetes::runnability::{self, UnprovenImage};
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::{WorkloadKey, pod_template};
use crate::remediation::risks::causes;
use crate::simulation::quota_needs::{self, Demand, QuotaNeed};
use crate::what_if;

use super::events::{Depth, Evaluator, Event, Outcomes};
use super::proof::{SMALL_CLUSTER, harmed_objects};
use super::release::{describe_partial_files, simulate_rollouts};

/// The changes of one upgrade.
struct Upgrade<'a> {
    snapshot: &'a Snapshot,
    install: &'a Install<'a>,
    options: &'a ViewOptions,
    components: Vec<Recommended<'a>>,
    fixes: Vec<Fix>,
}

/// Adds the route of the values, and the simulated result of the upgrade, to a report.
pub(crate) fn complete_report<'a>(
    report: &mut UpgradeReport,
    snapshot: &'a Snapshot,
    install: &'a Install<'a>,
    options: &'a ViewOptions,
) {
    let context = FixContext::new(snapshot, Some(install));
    let keys =
        install.recommendations(snapshot).into_iter().filter_map(|own| own.subject.key.clone());
    let mut components: Vec<_> = keys.filter_map(|key| Recommended::find(context, &key)).collect();
    components.retain(Recommended::is_generated);
    let fixes = components.iter().flat_map(Recommended::all_fixes).collect();
    let upgrade = Upgrade { snapshot, install, options, components, fixes };

    report.route = upgrade.route();
    report.patches = upgrade.patches();
    report.rollback_patches = upgrade.rollback_patches();
    report.is_applied = upgrade.fixes.is_empty() && upgrade.matches_values();
    for row in &mut report.rows {
        row.effect = upgrade.planned_effect(&row.name);
    }
    let mut finishes = true;
    if snapshot.pods.all().is_err() {
        let note = "pods were not read, so room is assumed, and the upgrade was not simulated";
        report.notes.push(note.to_owned());
    } else if !upgrade.fixes.is_empty() {
        finishes = upgrade.simulate(report);
        report.notes.extend(describe_partial_files(snapshot).map(str::to_owned));
    }
    if let Some(obstacle) = upgrade.small_quota(finishes) {
        report.obstacle = Some(obstacle);
    }
    report.notes.extend(upgrade.unproven_image());

    let outages = report.rows.iter().filter_map(|row| match row.effect {
        UpgradeEffect::Down(length) => {
            let length = length.map_or("a while".to_owned(), DurationRange::format_long);
            Some(format!(
                "the webhooks and APIs of {} are down for {length} in the upgrade",
                row.name
            ))
        }
        _ => None,
    });
    report.notes.splice(0..0, outages);
}

impl Upgrade<'_> {
    fn costs(&self) -> impl Iterator<Item = &Cost> {
        self.fixes.iter().flat_map(|fix| &fix.costs)
    }

    fn route(&self) -> Route {
        let of_operator = self.install.bundled().map(|(_, deployment)| &deployment.metadata);
        let of_gateway =
            self.keys().filter_map(|key| operators::workload_metadata(self.snapshot, key));
        let mut deployments = of_operator.chain(of_gateway);
        if let Some((program, application)) = deployments.find_map(operators::gitops_application) {
            Route::GitOps { program, application: application.to_owned() }
        } else if self.install.is_registered_remotely(self.snapshot) {
            Route::RemoteServer
        } else {
            let mode = if self.components.iter().any(Recommended::has_left_server_side) {
                ApplyMode::ClientSide
            } else {
                ApplyMode::for_costs(self.costs())
            };
            Route::Helm { version: self.install.top_chart_version(self.snapshot), mode }
        }
    }

    fn patches(&self) -> Vec<String> {
        let actions = self.components.iter().flat_map(Recommended::actions_before_upgrade);
        self.commands(actions).iter().map(ToString::to_string).collect()
    }

    fn rollback_patches(&self) -> Vec<String> {
        let mut by_namespace: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        let patched = self.components.iter().filter(|own| own.leaves_recreate());
        for key in patched.filter_map(|own| own.recommendation.subject.key.as_ref()) {
            by_namespace.entry(&key.namespace).or_default().push(&key.name);
        }
        let actions = by_namespace
            .iter()
            .map(|(namespace, names)| strategy::restore_recreate(namespace, names));
        self.commands(actions).iter().map(ToString::to_string).collect()
    }

    fn recommendations(&self) -> impl Iterator<Item = &Recommendation> {
        self.components.iter().map(|component| &*component.recommendation)
    }

    fn keys(&self) -> impl Iterator<Item = &WorkloadKey> {
        self.recommendations().filter_map(|own| own.subject.key.as_ref())
    }

    fn matches_values(&self) -> bool {
        !self.components.is_empty() && !self.recommendations().any(Recommendation::changes_anything)
    }

    /// Finds a quota that has no room for the new replicas, or for the surge pod of a stalled rollout.
    fn small_quota(&self, finishes: bool) -> Option<UpgradeObstacle> {
        self.snapshot.pods.all().ok()?;
        let demands =
            self.recommendations().filter_map(|Recommendation { subject, wanted, .. }| {
                let (replicas, surges) = (wanted.replicas, !wanted.recreates);
                Some(Demand { key: subject.key.clone()?, replicas, surges })
            });
        let mut needs = quota_needs::find(self.snapshot, &demands.collect::<Vec<_>>());
        needs.retain(|need| need.rejects_replicas || !finishes);

        let why = format!("the new pods exceed quota {}", needs.first()?.name);
        let is_certain = needs.iter().any(|need| need.rejects_replicas);
        let outcome = if is_certain { "cannot finish" } else { "may stall" };
        let steps: Vec<String> = needs.iter().map(QuotaNeed::describe_step).collect();
        let actions =
            needs.iter().map(|need| repair::raise_quota(&need.namespace, &need.name, &need.limits));
        Some(UpgradeObstacle {
            effect: format!("The upgrade {outcome}"),
            why: Some(why),
            step: steps.join(", and "),
            commands: self.commands(actions).iter().map(ToString::to_string).collect(),
        })
    }

    /// Names an image of a changed component, and a node with an architecture that no pod proves for it.
    fn unproven_image(&self) -> Option<String> {
        let placement = LazyCell::new(|| Placement::new(self.snapshot));
        let changed = self.recommendations().filter(|own| own.changes_anything());
        let mut unproven = changed.filter_map(|own| {
            let mut spec = pod_template(self.snapshot, own.subject.key.as_ref()?)?.spec.clone();
            spec.tolerations = own.wanted.tolerations.clone().into();
            runnability::unproven_architecture(&placement, &spec)
        });
        let first = unproven.next()?;
        let others = match unproven.count() {
            0 => String::new(),
            count => format!(", nor are the images of {}", pluralize(count, "other component")),
        };
        let UnprovenImage { image, node, architecture } = first;
        Some(format!("image {image} is not known to run on {node} ({architecture}){others}"))
    }

    fn commands(&self, actions: impl IntoIterator<Item = PlanAction>) -> Vec<PlanCommand> {
        PlanCommand::from_actions(&self.options.kubectl, actions)
    }

    fn recommendation(&self, name: &str) -> Option<&Recommendation> {
        self.recommendations()
            .find(|own| own.subject.key.as_ref().is_some_and(|key| key.name == name))
    }

    fn serves_requests(&self, name: &str) -> bool {
        let id = self.recommendation(name).and_then(|own| own.subject.id);
        id.is_some_and(|id| id.info().loss == LossImpact::ApiRequests)
    }

    /// Returns the effect that follows from a component's strategy.
    fn planned_effect(&self, name: &str) -> UpgradeEffect {
        let has_cost = |cost: Cost| self.costs().any(|own| *own == cost);
        let stops = has_cost(Cost::Outage(name.to_owned()));
        if stops && self.serves_requests(name) {
            UpgradeEffect::Down(None)
        } else if stops || has_cost(Cost::Restarts(name.to_owned())) {
            UpgradeEffect::Restarts
        } else {
            UpgradeEffect::None
        }
    }

    /// Returns whether all rollouts finish.
    fn simulate(&self, report: &mut UpgradeReport) -> bool {
        // An uncordon is the user's decision, and no part of the upgrade.
        let actions = self.fixes.iter().flat_map(Fix::simulated_actions);
        let actions = actions.filter(|action| !matches!(action, PlanAction::Uncordon(_)));
        let commands = self.commands(actions.cloned());
        let Some(rollouts) = simulate_rollouts(self.snapshot, &commands, self.options) else {
            report.obstacle = Some(self.unfinished());
            return false;
        };

        for rollout in &rollouts.rollouts {
            let Some(row) = report.rows.iter_mut().find(|row| row.name == rollout.name) else {
                continue;
            };
            if rollout.outcome != RolloutOutcome::Finishes {
                row.effect = UpgradeEffect::Stalls;
            } else if rollout.lowest == 0 && rollout.before > 0 && self.serves_requests(&row.name) {
                row.effect = UpgradeEffect::Down(rollout.downtime_seconds);
            }
        }
        report.obstacle = self.stall(&rollouts);
        if report.obstacle.is_some() {
            return false;
        }
        let Ok(after) = what_if::apply_actions(self.snapshot.clone(), &commands, 0) else {
            report.obstacle = Some(self.unfinished());
            return false;
        };
        report.obstacle = self.unready_replica(&after);
        if report.obstacle.is_none() {
            let [drains_before, drains_after] = self.simulate_drains(&after);
            report.obstacle = self.blocked_drain(&after, &drains_before, &drains_after);
            report.notes.extend(self.displaced_workloads(&drains_before, &drains_after));
        }
        true
    }

    fn stall(&self, rollouts: &RolloutPreflight) -> Option<UpgradeObstacle> {
        let stops = |finding: &&Finding| {
            matches!(finding.code, Code::RolloutStalls | Code::RolloutRejected)
                || finding.code == Code::HostPortCollision && finding.affects_verdict()
        };
        let first = rollouts.findings.iter().find(stops)?;
        let name = &first.object.name;
        let why =
            rollouts.rollouts.iter().find(|row| row.name == *name).and_then(|row| row.why.clone());
        Some(self.obstacle(
            format!("The upgrade of {name} may stall"),
            why,
            name,
            &first.remedy.text,
        ))
    }

    /// Describes an upgrade whose simulation has no certain end.
    fn unfinished(&self) -> UpgradeObstacle {
        let waiting = self.recommendations().find(|own| own.nodes.total() > own.nodes.usable);
        let name = waiting.and_then(|own| own.subject.key.as_ref()).map_or("", |key| &key.name);
        let step = "check the upgrade with `rollout-preflight --with`";
        self.obstacle("The upgrade may not finish".to_owned(), None, name, step)
    }

    fn unready_replica(&self, after: &Snapshot) -> Option<UpgradeObstacle> {
        let count_unready = |cluster: &Snapshot, key: &WorkloadKey| {
            lasting::pods_of(cluster, key).filter(|pod| !health::is_serving(cluster, pod)).count()
        };
        let mut keys = self.fixes.iter().filter_map(|fix| fix.workload.as_ref());
        let key = keys.find(|key| count_unready(after, key) > count_unready(self.snapshot, key))?;
        let effect = format!("A new pod of {} would not become Ready", key.name);
        Some(self.obstacle(effect, None, &key.name, "add a node, or make room on one"))
    }

    /// Returns the problems of the drains before and after the upgrade.
    fn simulate_drains(&self, after: &Snapshot) -> [Outcomes; 2] {
        let mut nodes = BTreeSet::new();
        for key in self.fixes.iter().filter_map(|fix| fix.workload.as_ref()) {
            nodes.extend(lasting::pods_of(after, key).filter_map(|pod| pod.node()));
        }
        if self.snapshot.pods.loaded().len() <= SMALL_CLUSTER {
            nodes.extend(after.nodes.loaded().iter().map(|node| node.metadata.name.as_str()));
        }
        let drains = nodes.into_iter().map(|node| Event::Drain(node.to_owned())).collect();
        let evaluator = Evaluator::new(self.options, Some(self.install), None);
        [self.snapshot, after].map(|cluster| evaluator.evaluate(cluster, &drains, Depth::Full).0)
    }

    /// Names the other workloads whose pods find a node in a drain today, but not after the upgrade.
    fn displaced_workloads(&self, before: &Outcomes, after: &Outcomes) -> Option<String> {
        let harmed = harmed_objects(before, after);
        let displaced = after.values().flatten().filter(|problem| {
            problem.cause == Cause::NoRoom
                && harmed.contains(&problem.subject)
                && self.recommendation(&problem.subject.name).is_none()
        });
        let names: BTreeSet<String> =
            displaced.map(|problem| problem.subject.name.clone()).collect();
        let names: Vec<String> = names.into_iter().collect();
        let list = abbreviated_sentence_list(&names, MAX_LISTED_NAMES);
        (!names.is_empty())
            .then(|| format!("the new replicas take room that a drain needs for {list}"))
    }

    /// Finds the drains that finish today, but not after the upgrade.
    fn blocked_drain(
        &self,
        upgraded: &Snapshot,
        before: &Outcomes,
        after: &Outcomes,
    ) -> Option<UpgradeObstacle> {
        let placement = LazyCell::new(|| Placement::new(upgraded));
        let blockers = after.iter().filter_map(|(event, problems)| {
            let was_blocked = before.get(event)?.iter().any(|problem| problem.blocks);
            let blocker = problems
                .iter()
                .find(|problem| problem.blocks && !rests_on_architecture(&placement, problem))?;
            (!was_blocked).then_some((event.node()?.clone(), blocker))
        });
        let (nodes, blockers): (Vec<String>, Vec<&Problem>) = blockers.unzip();
        let problem = blockers.first()?;
        let effect = format!(
            "After the upgrade, the {} of {} may hang",
            singular_or_plural(nodes.len(), "drain", "drains"),
            abbreviated_sentence_list(&nodes, MAX_LISTED_NAMES),
        );
        let why = Some(problem.finding.message.clone());
        Some(self.obstacle(effect, why, &problem.subject.name, "add a node, or make room on one"))
    }

    /// Chooses the first step: the return of a component's node, or else the given one.
    fn obstacle(
        &self,
        effect: String,
        why: Option<String>,
        name: &str,
        step: &str,
    ) -> UpgradeObstacle {
        let mut obstacle =
            UpgradeObstacle { effect, why, step: step.to_owned(), commands: Vec::new() };
        let Some(nodes) = self.recommendation(name).map(|own| &own.nodes) else { return obstacle };

        let cordoned = nodes.with(&Hindrance::Cordoned);
        let cordoned: Vec<_> =
            cordoned.iter().filter_map(|name| self.snapshot.nodes.find("", name)).collect();
        if let Some(uncordon) = repair::lift_cordons(self.snapshot, &cordoned) {
            obstacle.step = uncordon.text;
            obstacle.commands =
                self.commands(uncordon.actions).iter().map(ToString::to_string).collect();
        } else if nodes.total() > nodes.usable
            && let Some(step) = nodes.step_to_gain_node()
        {
            obstacle.step = step;
        }
        obstacle
    }
}

/// Returns whether a problem is only possible, and its workload has an image that may not run on
/// another architecture. The report has a note for that.
fn rests_on_architecture(placement: &Placement<'_>, problem: &Problem) -> bool {
    let template = pod_template(placement.snapshot(), &causes::workload_key(&problem.subject));
    problem.finding.certainty == Certainty::Possible
        && template
            .is_some_and(|own| runnability::unproven_architecture(placement, &own.spec).is_some())
}
