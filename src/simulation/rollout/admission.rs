//! Collects what can reject the pods of a rollout: quotas, admission plugins and webhooks.

use crate::cluster::objects::Pod;
use crate::document::gap::Gap;
use crate::kubernetes::admission::{self, AdmissionRequest, Operation};
use crate::kubernetes::pod_admission::quota::{self, Quota, QuotaUsage};
use crate::kubernetes::pod_admission::{self, AdmissionObstacle, pod_security};
use crate::kubernetes::scheduling::IncomingPod;

use super::model::GroupModel;
use super::plan::Plan;

/// A request about a pod that a webhook can reject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PodRequest {
    Create,
    Bind,
    ReportStatus,
    Delete,
}

impl PodRequest {
    const ALL: [Self; 4] = [Self::Create, Self::Bind, Self::ReportStatus, Self::Delete];

    fn about(self, pod: &Pod) -> AdmissionRequest<'_> {
        let (operation, subresource) = match self {
            Self::Create => (Operation::Create, ""),
            Self::Bind => (Operation::Create, "binding"),
            Self::ReportStatus => (Operation::Update, "status"),
            Self::Delete => (Operation::Delete, ""),
        };
        let meta = &pod.metadata;
        AdmissionRequest::for_pod(operation, subresource, &meta.namespace, &meta.labels)
    }
}

/// A webhook that fails closed on a request about a rollout's pods.
pub(super) struct Interception<'a> {
    pub request: PodRequest,
    pub webhook: &'a str,
    pub backend: usize,
    /// Whether the API server is known to call it.
    pub certain: bool,
}

impl<'a> GroupModel<'a> {
    pub(super) fn add_quotas(&mut self, namespace: &str) {
        for resource_quota in quota::pod_quotas(self.snapshot(), namespace).unwrap_or_default() {
            let quota = match Quota::new(resource_quota) {
                Ok(quota) => quota,
                Err(why) => {
                    let what =
                        format!("whether quota {} admits new pods", resource_quota.metadata.name);
                    self.add_gap(Gap::undecided(what, why).decisive());
                    continue;
                }
            };
            let mut change = QuotaUsage::zero();
            for pod in self.simulator.leaving.iter().filter(|pod| counts(&quota, pod)) {
                change.subtract(
                    &QuotaUsage::for_pod(&pod.spec, pod.is_finished()).unwrap_or_default(),
                );
            }
            self.quotas.push((quota, change));
        }
    }

    /// Returns the message with which admission rejects every pod of the new template.
    pub(super) fn refusal(&self, plan: &Plan<'_>) -> Option<String> {
        let IncomingPod { namespace, labels, spec } = IncomingPod::from_pod(&plan.template);
        if let Some(why) = pod_security::refusal(self.snapshot(), namespace, spec) {
            return Some(why);
        }
        let violates = |spec| pod_security::is_violated_by(self.snapshot(), namespace, spec);
        if violates(spec) && !plan.existing_pods().any(|pod| violates(&pod.spec)) {
            let what =
                format!("whether Pod Security admits the new pods of {}", plan.rollout.key().name);
            let why =
                "they violate the level of their namespace, but so do other pods that run there";
            self.add_gap(Gap::undecided(what, why).decisive());
        }

        for obstacle in pod_admission::obstacles(self.snapshot(), namespace, labels, spec) {
            // The running pods are evidence that what cannot be evaluated admits such pods.
            self.add_gap(match obstacle {
                AdmissionObstacle::Refused(why) => return Some(why),
                AdmissionObstacle::Unread { what, missing } => Gap::unread(what, &missing),
                AdmissionObstacle::Undecided { what, why, .. } => Gap::undecided(what, why),
            });
        }
        let mut quotas = self.quotas.iter().filter(|(quota, _)| counts(quota, &plan.template));
        quotas.find_map(|(quota, _)| quota.missing_resources(spec))
    }

    pub(super) fn interceptions(&self, pod: &Pod) -> Vec<Interception<'a>> {
        let mut interceptions = Vec::new();
        for (webhook, backend) in self.simulator.webhooks.iter().copied() {
            for request in PodRequest::ALL {
                let called =
                    admission::matches_request(self.snapshot(), webhook, &request.about(pod));
                if called != admission::WebhookMatch::No {
                    let certain = called == admission::WebhookMatch::Yes;
                    interceptions.push(Interception {
                        request,
                        webhook: &webhook.name,
                        backend,
                        certain,
                    });
                }
            }
        }
        interceptions
    }

    /// Records the webhooks that must admit a request about the pods, and may have no endpoint.
    pub(super) fn add_unread_webhooks(&self, plan: &Plan<'_>) {
        if plan.replicas == 0 {
            return;
        }
        let requests = PodRequest::ALL.map(|request| request.about(&plan.template));
        for (webhook, missing) in &self.simulator.unread_webhooks {
            let is_called = requests.iter().any(|request| {
                admission::matches_request(self.snapshot(), webhook, request)
                    != admission::WebhookMatch::No
            });
            if is_called {
                let what = format!("whether webhook {} has an endpoint", webhook.name);
                self.add_gap(Gap::unread(what, missing).decisive());
            }
        }
    }
}

pub(super) fn counts(quota: &Quota<'_>, pod: &Pod) -> bool {
    pod.metadata.namespace == quota.namespace() && quota.matches_scopes(&pod.spec) != Some(false)
}
