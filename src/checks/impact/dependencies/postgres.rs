//! The rules for CloudNativePG, in which only the operator promotes a replica.

use crate::catalog::providers::Provider;
use crate::checks::impact::Outage;
use crate::checks::impact::event::{Circumstances, Event, key_of};
use crate::document::finding::Remedy;
use crate::kubernetes::health;
use crate::simulation::frequency::Frequency;

use super::users::describe_duration;
use super::{Group, LASTING_OUTAGE, MemberLoss, covered, joint_outage};

impl Event<'_> {
    pub(super) fn check_postgres_operator(&self, group: &Group<'_>) -> Option<MemberLoss> {
        let outage = joint_outage(&group.stopped)?;
        let stops_primary =
            self.stopped.iter().any(|it| Provider::of(it.pod) == Some(Provider::PostgresPrimary));
        let is_brief =
            outage.goes_down != Frequency::Never && outage.stays_down == Frequency::Never;
        covered("its databases run on without it").filter(|_| is_brief && !stops_primary)
    }

    /// Reports the stopped primaries whose failover has to wait for the operator.
    pub(super) fn check_failover(
        &self,
        group: &Group<'_>,
        facts: &mut Circumstances,
    ) -> Option<MemberLoss> {
        let (outage, remedy) = self.operator_outage()?;
        for primary in &group.stopped {
            let message = format!(
                "{} has no primary{}, because its failover waits for the operator",
                key_of(self.snapshot, primary.pod).name,
                describe_duration(&outage)
            );
            let finding = self.dependent_outage(primary.pod, outage, &message).map(|finding| {
                finding
                    .with_consequence("it accepts no writes until the operator promotes a replica")
                    .with_remedy(remedy.clone())
            });
            facts.dependent_outages.extend(finding);
        }
        None
    }

    /// Returns the outage of the operator, whether the event causes it or not, and its remedy.
    fn operator_outage(&self) -> Option<(Outage, Remedy)> {
        let is_operator =
            |labels| Provider::from_labels(labels) == Some(Provider::PostgresOperator);
        let stopped = self.stopped.iter().filter(|it| is_operator(&it.pod.metadata.labels));
        let stopped = Vec::from_iter(stopped.copied());
        if let Some(first) = stopped.first() {
            let name = key_of(self.snapshot, first.pod).name;
            let remedy = Remedy::new(format!("run two replicas of {name}, on different nodes"));
            return Some((joint_outage(&stopped)?, remedy));
        }
        let deployments = self.snapshot.deployments.loaded().iter();
        let mut down = None;
        for operator in deployments.filter(|it| is_operator(&it.spec.template.metadata.labels)) {
            let mut pods = self.snapshot.pods.in_namespace(&operator.metadata.namespace).ok()?;
            if pods.any(|pod| {
                is_operator(&pod.metadata.labels) && health::is_serving(self.snapshot, pod)
            }) {
                return None;
            }
            down = Some(&operator.metadata.name);
        }
        Some((LASTING_OUTAGE, Remedy::repair(format!("repair {}, which has no Ready pod", down?))))
    }
}
