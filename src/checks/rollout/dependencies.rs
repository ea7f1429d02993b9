//! Applies the rules for providers and node autoscalers to a group of rollouts.

use crate::checks::impact::Outage;
use crate::checks::impact::autoscaler::CHECK_LIMITS;
use crate::checks::impact::dependencies::{Event, StoppedPod};
use crate::checks::workload_ref;
use crate::cluster::objects::OwnerReference;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Remedy};
use crate::simulation::apply::pods::from_template;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{Predicted, Rollout, Stall, Workload};

use super::Assessment;

impl Assessment<'_> {
    /// Changes the findings of a group, which start at index `first`.
    pub(super) fn apply_dependencies(
        &mut self,
        rollouts: &[Rollout],
        predicted: &[Predicted],
        first: usize,
    ) {
        let mut findings = self.findings.split_off(first);
        let mut stopped = Vec::new();
        for (rollout, it) in
            rollouts.iter().zip(predicted).filter(|(_, it)| it.goes_down != Frequency::Never)
        {
            let duration = self.downtime(rollout, it).filter(|_| it.stays_down == Frequency::Never);
            let outage = Outage { goes_down: it.goes_down, stays_down: it.stays_down, duration };
            let pods = self.simulator.pods_of(&rollout.key()).into_iter();
            stopped.extend(pods.filter(|it| it.is_ready()).map(|pod| StoppedPod { pod, outage }));
        }
        let (snapshot, max_downtime) = (self.snapshot, self.options.max_downtime);
        let event = Event { snapshot, providers: &self.providers, stopped, max_downtime };
        event.apply_dependencies(&mut findings);
        // A DaemonSet's pod needs room on its own node.
        let pending = rollouts.iter().zip(predicted).filter(|(rollout, it)| {
            matches!(it.worst.stall, Some(Stall::NoNode { .. }))
                && !matches!(rollout.workload, Workload::DaemonSet(_))
        });
        let pods = pending.map(|(it, _)| {
            (
                it.key(),
                from_template(
                    snapshot,
                    &it.key(),
                    it.workload.template(),
                    OwnerReference::default(),
                ),
            )
        });
        for key in event.apply_autoscaler(pods, &mut findings) {
            let Some(row) = self
                .rows
                .iter_mut()
                .rfind(|it| it.name == key.name && it.namespace == key.namespace)
            else {
                continue;
            };
            row.certainty = Certainty::Possible;
            let stall = findings
                .iter_mut()
                .find(|it| it.code == Code::RolloutStalls && it.object == workload_ref(&key));
            if let Some(stall) = stall.filter(|_| row.fix.as_ref().is_none_or(|it| it.lowest == 0))
            {
                stall.remedy = Remedy::new(CHECK_LIMITS);
            }
        }
        self.findings.append(&mut findings);
    }
}
