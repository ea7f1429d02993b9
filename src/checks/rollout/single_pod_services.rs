//! Reports the Services that select only one pod of a workload, such as that of its primary.

use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::{Pod, Service};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::workloads::stateful_set;
use crate::simulation::rollout::{Predicted, Rollout};

use super::Assessment;

impl Assessment<'_> {
    /// Reports the Services whose only endpoint a rollout replaces, while its workload stays up.
    pub(super) fn single_pod_service_findings(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
    ) -> Vec<Finding> {
        let mut findings = Vec::new();
        if predicted.lowest == 0 {
            return findings;
        }
        let namespace = &rollout.key().namespace;
        let old = rollout.previous.as_ref().unwrap_or(&rollout.workload);
        let template_labels = &old.template().metadata.labels;
        for service in self.original.services.loaded_in_namespace(namespace) {
            // With the labels of the template, it selects every replica.
            if service.spec.selector.keys().all(|key| template_labels.contains_key(key)) {
                continue;
            }
            let serves =
                |pod: &&Pod| PodRoute::for_service(service).any(|route| route.is_serving(pod));
            let mut replaced =
                predicted.deleted.iter().filter_map(|pod| self.original.pods.find(namespace, pod));
            if let Some(pod) = replaced.find(serves)
                && self.original.pods.loaded_in_namespace(namespace).iter().filter(serves).count()
                    == 1
            {
                findings.push(finding(service, pod));
            }
        }
        findings
    }
}

fn finding(service: &Service, pod: &Pod) -> Finding {
    let (name, pod) = (&service.metadata.name, &pod.metadata.name);
    let object = object_ref("Service", &service.metadata.namespace, name);
    let note = |certainty, message| {
        new_finding(Code::ServiceUnserved, Severity::Info, certainty, object, message)
    };

    let mut keys = service.spec.selector.keys();
    if keys.any(|key| stateful_set::IDENTITY_LABELS.contains(&key.as_str())) {
        return note(
            Certainty::Certain,
            format!("Service {name} has no endpoint while {pod} restarts"),
        )
        .with_consequence(
            "it selects only that pod, so its clients fail until the new one is Ready",
        )
        .with_remedy(Remedy::no_fix("let its clients retry, or use a Service of all pods"));
    }
    let message = format!(
        "Service {name} selects only {pod}, and has no endpoint from its restart until another pod takes over"
    );
    note(Certainty::Possible, message)
        .with_consequence(
            "its clients fail until the application or its operator labels another pod",
        )
        .with_remedy(Remedy::no_fix("check that the application fails over by itself"))
}
