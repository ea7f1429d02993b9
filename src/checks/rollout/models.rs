//! Reports the models that are cut off while GPUStack's workers restart, or because a worker is removed.
//!
//! By default the gateway reaches a model through the worker of its node (gpustack/gpustack 2.3.0:
//! `proxy_mode` in `config/config.py`, and `model_instance_registry` in `gateway/utils.py`).

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::replicas::Replicas;
use crate::checks::impact::Outage;
use crate::checks::impact::workload::{Role, WorkloadImpact};
use crate::checks::{join_names, saturating_i64, workload_ref};
use crate::cluster::objects::DaemonSet;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy};
use crate::document::harm::{Harm, Importance};
use crate::gpustack::models;
use crate::kubernetes::health;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::daemon_set::selects;
use crate::simulation::rollout::{Predicted, Rollout};

use super::Assessment;
use super::findings::verb_for_certainty;

/// The rollout of one DaemonSet of workers.
struct WorkerRollout<'r> {
    rollout: &'r Rollout,
    predicted: &'r Predicted,
    /// The nodes whose Ready worker it replaces.
    nodes: BTreeSet<&'r str>,
}

impl WorkerRollout<'_> {
    /// Returns how many of its workers may be down together.
    fn most_down(&self) -> usize {
        self.predicted.before.saturating_sub(self.predicted.lowest)
    }
}

/// Returns the nodes that take the requests of each model and role.
fn answering_nodes(snapshot: &Snapshot) -> BTreeMap<(WorkloadKey, Option<&str>), BTreeSet<&str>> {
    let all =
        Replicas::of_gpustack(snapshot, snapshot.pods.loaded().iter()).into_iter().map(|model| {
            let primaries =
                model.answering().into_iter().flatten().filter(|pod| models::is_primary(pod));
            ((model.key, model.role), primaries.filter_map(|pod| pod.node()).collect())
        });
    all.collect()
}

/// Returns the nodes that a DaemonSet of workers selects.
fn worker_nodes(snapshot: &Snapshot) -> BTreeSet<String> {
    let selected = models::worker_sets(snapshot)
        .flat_map(|set| snapshot.nodes.loaded().iter().filter(|node| selects(set, node)));
    selected.map(|node| node.metadata.name.clone()).collect()
}

impl Assessment<'_> {
    pub(super) fn cut_off_models(
        &self,
        rollouts: &[Rollout],
        predicted: &[Predicted],
    ) -> Vec<Finding> {
        let all = rollouts.iter().zip(predicted).map(|(rollout, predicted)| {
            let namespace = rollout.key().namespace;
            let old =
                predicted.deleted.iter().filter_map(|pod| self.original.pods.find(&namespace, pod));
            let workers = old.filter(|pod| health::has_worked(pod) && models::is_worker(pod));
            WorkerRollout {
                rollout,
                predicted,
                nodes: workers.filter_map(|pod| pod.node()).collect(),
            }
        });
        let workers: Vec<_> = all.filter(|workers| !workers.nodes.is_empty()).collect();
        if workers.is_empty() {
            return Vec::new();
        }

        let mut models = answering_nodes(self.original);
        models
            .values_mut()
            .for_each(|nodes| nodes.retain(|node| !self.lost_workers.contains(*node)));
        models.iter().filter_map(|(key, nodes)| self.cut_off_model(key, nodes, &workers)).collect()
    }

    /// Records the nodes that lose their worker, and reports the models that run only there.
    pub(super) fn add_lost_workers(&mut self, rollouts: &[Rollout]) {
        if models::worker_sets(self.original).next().is_none() {
            return;
        }
        let mut lost = worker_nodes(self.original);
        let mut kept = worker_nodes(self.snapshot);
        for rollout in rollouts {
            let is_replaced = |set: &DaemonSet| set.metadata == *rollout.workload.metadata();
            let others: Vec<_> =
                models::worker_sets(self.snapshot).filter(|set| !is_replaced(set)).collect();
            for name in self.abandoned_nodes(rollout) {
                if self
                    .snapshot
                    .nodes
                    .find("", &name)
                    .is_some_and(|node| !others.iter().any(|set| selects(set, node)))
                {
                    kept.remove(&name);
                }
            }
        }
        lost.retain(|node| !kept.contains(node));

        // GPUStack moves the instances of a silent worker after 5 min, if another has room.
        let stays_down = if kept.is_empty() { Frequency::Always } else { Frequency::Sometimes };
        for ((key, _), nodes) in answering_nodes(self.original) {
            if !nodes.is_empty() && nodes.iter().all(|node| lost.contains(*node)) {
                self.findings.extend(self.lost_model(&key, &nodes, stays_down));
            }
        }
        self.lost_workers = lost;
    }

    fn lost_model(
        &self,
        key: &WorkloadKey,
        nodes: &BTreeSet<&str>,
        stays_down: Frequency,
    ) -> Option<Finding> {
        let replicas = saturating_i64(nodes.len());
        let role = Role::new(self.original, &self.installs, key, replicas, None);
        let outage = Outage { goes_down: Frequency::Always, stays_down, duration: None };
        let grade =
            WorkloadImpact::of_outage(role, replicas, outage).grade(self.options.max_downtime)?;

        let names: Vec<String> = nodes.iter().map(|node| (*node).to_owned()).collect();
        let message = format!(
            "model {} stops answering, because GPUStack's worker is removed from {}",
            key.name,
            join_names(&names)
        );
        let finding = grade
            .finding(Code::DependencyOutage, workload_ref(key), message)
            .with_fact("GPUStack moves it after 5 min, if another worker has room")
            .with_consequence("by default, the gateway reaches a model through the worker of its node")
            .with_remedy(Remedy::new("keep the worker there, or move the model first (drain-preflight -o wide has the commands)"));
        Some(Finding { harm: Harm::of_outage(Importance::Ordinary, false, None), ..finding })
    }

    fn cut_off_model(
        &self,
        (key, model_role): &(WorkloadKey, Option<&str>),
        nodes: &BTreeSet<&str>,
        workers: &[WorkerRollout<'_>],
    ) -> Option<Finding> {
        let share = |workers: &WorkerRollout<'_>| workers.nodes.intersection(nodes).count();
        let involved: Vec<_> = workers.iter().filter(|workers| share(workers) > 0).collect();
        let down_together: usize =
            involved.iter().map(|workers| share(workers).min(workers.most_down())).sum();
        let WorkerRollout { rollout, predicted, .. } = involved.first()?;
        if down_together < nodes.len() {
            return None;
        }

        // The controller chooses the order of the nodes, unless it restarts all of them together.
        let restarts_all =
            involved.iter().all(|workers| workers.most_down() >= workers.nodes.len());
        let stalls = involved.iter().map(|workers| workers.predicted.stalls).max()?;
        let is_certain = restarts_all || nodes.len() == 1 && stalls == Frequency::Never;
        let goes_down = if is_certain { Frequency::Always } else { Frequency::Sometimes };
        let stays_down = stalls.min(Frequency::Sometimes);
        let duration = self.downtime(rollout, predicted).filter(|_| stays_down == Frequency::Never);

        let replicas = saturating_i64(nodes.len());
        let role = Role::new(self.original, &self.installs, key, replicas, None);
        let impact =
            WorkloadImpact::of_outage(role, replicas, Outage { goes_down, stays_down, duration });
        let grade = impact.grade(self.options.max_downtime)?;
        let names = join_names(&Vec::from_iter(nodes.iter().map(|node| (*node).to_owned())));
        let message = format!(
            "model {} {} answer {}, while GPUStack's worker restarts on {names}",
            key.name,
            verb_for_certainty(grade.certainty, "does not", "may not"),
            self.describe_downtime(rollout, predicted, stays_down)
        );
        let finding = grade
            .finding(Code::DependencyOutage, workload_ref(key), message)
            .with_fact(format!(
                "{} runs only on {names}",
                model_role.map_or("it".to_owned(), |role| format!("its role {role}"))
            ))
            .with_consequence(
                "by default, the gateway reaches a model through the worker of its node",
            )
            .with_remedy(models::replica_advice(&key.name, *model_role));
        let harm = Harm::of_outage(Importance::Ordinary, stays_down == Frequency::Never, duration);
        Some(Finding { harm, ..finding })
    }
}
