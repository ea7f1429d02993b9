//! The rules for the parts of a served model that are workloads of their own.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::providers;
use crate::checks::impact::event::{Circumstances, Event, key_of};
use crate::checks::workload_ref;
use crate::cluster::objects::{InferencePool, Pod};
use crate::document::finding::{Finding, Remedy};
use crate::document::gap::{Gap, GapSubjects};
use crate::kubernetes::health;
use crate::kubernetes::inference_pools;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::frequency::Frequency;

use super::users::describe_duration;
use super::{Group, MemberLoss, covered};

/// The labels by which llm-d's charts and KServe name a model.
const MODEL_LABELS: [&str; 2] = ["llm-d.ai/model", "app.kubernetes.io/name"];

fn model_name(pod: &Pod) -> Option<&str> {
    MODEL_LABELS.iter().find_map(|label| pod.metadata.labels.get_str(label))
}

impl Event<'_> {
    /// Checks that each stopped prefill pod leaves a decode pod, which then does both steps
    /// (llm-d/llm-d-inference-scheduler 0.8.0: `disagg_profile_handler.go`).
    pub(super) fn check_prefill(&self, group: &Group<'_>) -> Option<MemberLoss> {
        let pods = self.snapshot.pods.loaded_in_namespace(group.namespace).iter();
        let decoders = pods.filter(|pod| {
            matches!(pod.metadata.labels.get_str(providers::LLM_D_ROLE), Some("decode" | "both"))
                && self.is_up(pod)
        });
        let served: BTreeSet<&str> = decoders.filter_map(model_name).collect();
        let mut lost = group.stopped.iter().map(|stopped| model_name(stopped.pod));
        if !lost.all(|model| model.is_some_and(|model| served.contains(model))) {
            return None;
        }
        covered("its decode pods serve alone, but more slowly")
    }

    /// Reports the workloads of each InferencePool whose endpoint picker goes down.
    pub(super) fn check_endpoint_pickers(&self, facts: &mut Circumstances) {
        let namespaces: BTreeSet<&str> =
            self.stopped.iter().map(|stopped| stopped.pod.key().0).collect();
        for namespace in namespaces {
            for pool in inference_pools::in_namespace(self.snapshot, namespace) {
                let Some(picker) = inference_pools::required_picker(pool) else { continue };
                facts.gaps.extend(self.unread_picker_gaps(pool));
                let outage = self.service_outage(namespace, picker);
                let Some(outage) = outage.filter(|outage| outage.goes_down != Frequency::Never)
                else {
                    continue;
                };

                let name = &pool.metadata.name;
                let gets = if outage.goes_down == Frequency::Always { "gets" } else { "may get" };
                let message = format!(
                    "InferencePool {name} {gets} no requests{}, because its endpoint picker is down",
                    describe_duration(&outage)
                );
                let servers = self.servers_of(pool);
                let findings =
                    servers.values().filter_map(|pod| self.dependent_outage(pod, outage, &message));
                facts
                    .dependent_outages
                    .extend(findings.map(|finding| explain(finding, name, picker)));
            }
        }
    }

    /// Returns a Ready pod of each workload behind a pool.
    fn servers_of(&self, pool: &InferencePool) -> BTreeMap<WorkloadKey, &Pod> {
        let service = inference_pools::as_service(pool);
        let pods = self.snapshot.pods.loaded_in_namespace(&pool.metadata.namespace).iter();
        let servers =
            pods.filter(|pod| health::has_worked(pod) && providers::selects(&service, pod));
        servers.map(|pod| (key_of(self.snapshot, pod), pod)).collect()
    }

    /// Returns a gap for each workload behind a pool, if the picker's Service was not read and
    /// another workload of its namespace goes down.
    fn unread_picker_gaps(&self, pool: &InferencePool) -> Vec<Gap> {
        let meta = &pool.metadata;
        let Some(missing) = self.snapshot.unread_services(&meta.namespace) else {
            return Vec::new();
        };
        let servers = self.servers_of(pool);
        let may_stop_picker = self.stopped.iter().any(|stopped| {
            stopped.pod.metadata.namespace == meta.namespace
                && stopped.outage.goes_down != Frequency::Never
                && !servers.contains_key(&key_of(self.snapshot, stopped.pod))
        });
        if !may_stop_picker {
            return Vec::new();
        }

        let what = format!("whether the endpoint picker of InferencePool {} stays up", meta.name);
        let gap = Gap::unread(what, &missing).decisive();
        servers.keys().map(|key| gap.clone().about(GapSubjects::One(workload_ref(key)))).collect()
    }
}

fn explain(finding: Finding, pool: &str, picker: &str) -> Finding {
    finding
        .with_fact(format!("Service {picker} picks a pod for each request, with failureMode FailClose"))
        .with_consequence("the gateway drops every request, although the model's pods are Ready")
        .with_remedy(Remedy::new(format!(
            "set failureMode: FailOpen for the picker of InferencePool {pool}, so that the gateway picks a pod itself"
        )))
}
