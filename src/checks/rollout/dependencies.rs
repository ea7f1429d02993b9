//! Describes a group of rollouts to the rules for providers and node autoscalers.

use crate::checks::impact::Outage;
use crate::checks::impact::event::{Circumstances, Event, StoppedPod};
use crate::cluster::objects::OwnerReference;
use crate::kubernetes::health;
use crate::simulation::apply::pods::from_template;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{GroupSet, Predicted, Prediction, Rollout, Stall, Workload};

use super::Assessment;

impl Assessment<'_> {
    pub(super) fn collect_circumstances(
        &self,
        rollouts: &[Rollout],
        predicted: &[Predicted],
    ) -> Circumstances {
        let (snapshot, results) = (self.snapshot, rollouts.iter().zip(predicted));
        let mut stopped = Vec::new();
        for (rollout, result) in results.clone().filter(|(_, it)| it.goes_down != Frequency::Never)
        {
            let Predicted { goes_down, stays_down, .. } = *result;
            let duration =
                self.downtime(rollout, result).filter(|_| stays_down == Frequency::Never);
            let outage = Outage { goes_down, stays_down, duration };
            let pods = self.simulator.pods_in(rollout).into_iter();
            stopped.extend(
                pods.filter(|pod| health::has_worked(pod)).map(|pod| StoppedPod { pod, outage }),
            );
        }
        // A DaemonSet's pod needs room on its own node.
        let waiting = results.filter(|(rollout, result)| {
            matches!(result.worst.stall, Some(Stall::NoNode(_)))
                && !matches!(rollout.workload, Workload::DaemonSet(_))
        });
        let pending = waiting.map(|(rollout, _)| {
            let (key, workload) = (rollout.key(), &rollout.workload);
            let template =
                workload.groups().map_or(workload.template(), GroupSet::largest_template);
            let pod = from_template(snapshot, &key, template, OwnerReference::default());
            (key, pod)
        });
        let event = Event {
            snapshot,
            providers: &self.providers,
            installs: &self.installs,
            stopped,
            failed_nodes: &[],
            max_downtime: self.options.max_downtime,
        };
        event.circumstances(pending)
    }
}

/// Makes the stalls that a new node may end, and the outages that last with them, only possible.
pub(super) fn adjust_prediction(
    facts: &Circumstances,
    rollouts: &[Rollout],
    prediction: &mut Prediction<'_>,
) {
    let may_get_node = |index: &usize| facts.new_node(&rollouts[*index].key()).is_some();
    for (_, result) in
        prediction.rollouts.iter_mut().enumerate().filter(|(index, _)| may_get_node(index))
    {
        result.stalls = result.stalls.min(Frequency::Sometimes);
        result.stays_down = result.stays_down.min(Frequency::Sometimes);
    }
    for outage in prediction.outages.iter_mut().filter(|it| it.rollouts.iter().any(may_get_node)) {
        outage.lasts = outage.lasts.min(Frequency::Sometimes);
    }
}
