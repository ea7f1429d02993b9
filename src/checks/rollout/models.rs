//! Reports the models that are cut off while GPUStack's workers restart.
//!
//! By default the gateway reaches a model through the worker of its node (gpustack/gpustack 2.3.0:
//! `proxy_mode` in `config/config.py`, and `model_instance_registry` in `gateway/utils.py`).

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::impact::Outage;
use crate::checks::impact::workload::{Role, WorkloadImpact};
use crate::checks::{join_names, saturating_i64, workload_ref};
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::harm::{Harm, Importance};
use crate::gpustack::models::{self, MODEL_KIND};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::frequency::Frequency;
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
            let workers = old.filter(|pod| pod.is_ready() && models::is_worker(pod));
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

        // Requests go to the first pod of an instance, and not to its followers.
        let mut nodes_by_model: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
        for pod in self.original.pods.loaded().filter(|pod| pod.status.phase == "Running") {
            if models::parse_model_pod(pod).is_some_and(|model| !model.follower)
                && let Some((name, role)) = models::name_and_role(self.original, pod)
            {
                let key = WorkloadKey::new(MODEL_KIND, &pod.metadata.namespace, name);
                nodes_by_model.entry((key, role)).or_default().extend(pod.node());
            }
        }
        let models = nodes_by_model.iter();
        models.filter_map(|(key, nodes)| self.cut_off_model(key, nodes, &workers)).collect()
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
