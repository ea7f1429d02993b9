//! Reports what a change does besides its rollouts: deletions, lowered replicas, Services without
//! endpoints, hooks that cannot run, and custom resources that are not simulated.

use std::slice;

use crate::checks::impact::Outage;
use crate::checks::impact::workload::{Role, WorkloadImpact};
use crate::checks::{grade_by_frequency, new_finding, object_ref, saturating_i64, workload_ref};
use crate::cluster::objects::{Deployment, PersistentVolumeClaim, Pod, Service};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::gap::Gap;
use crate::document::harm::{Harm, HarmClass};
use crate::document::phrasing::pluralize;
use crate::kubernetes::api_extensions;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::{self, WorkloadKey, find_autoscaler};
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{Rollout, ServiceOutage, Simulator, Workload};

use super::findings::{manual_remedy, verb_for_certainty};
use super::{Assessment, CustomResource, Hook, LoweredReplicas, workload_coverage};

fn deletion_finding(object: ObjectRef, what: &str, consequence: &str) -> Finding {
    let message = format!("the change deletes {what}");
    new_finding(Code::ChangeDeletes, Severity::AtRisk, Certainty::Certain, object, message)
        .with_consequence(consequence)
        .with_remedy(Remedy::new(
            "keep it in the change, or use --accept change-deletes if that is intended",
        ))
}

impl LoweredReplicas {
    pub(super) fn finding(&self, snapshot: &Snapshot) -> Finding {
        let Self { key, from, to, is_omitted } = self;
        let (because, remedy) = match is_omitted {
            true => (
                "no longer sets replicas",
                "keep replicas in the manifest, or upgrade when that many pods are enough",
            ),
            false => (
                "overwrites the replicas of its autoscaler",
                "set replicas to the current number for this upgrade",
            ),
        };
        let message =
            format!("{} falls to {to} of {from} pods, because its manifest {because}", key.name);
        new_finding(
            Code::ReplicasLowered,
            Severity::AtRisk,
            Certainty::Certain,
            workload_ref(key),
            message,
        )
        .with_consequence(match find_autoscaler(snapshot, key) {
            Some(_) => {
                "the other pods stop immediately, and the autoscaler has to start them again"
            }
            None => "the other pods stop immediately, and nothing starts them again",
        })
        .with_remedy(Remedy::new(remedy))
    }
}

impl CustomResource {
    pub(super) fn finding(&self) -> Finding {
        let (object, name) =
            (workload_ref(&self.key), format!("{} {}", self.key.kind, self.key.name));
        if self.is_deleted {
            return deletion_finding(
                object,
                &name,
                "its operator stops its pods, and may delete their data",
            );
        }
        let message = format!("{name} runs pods, and its operator is not simulated");
        new_finding(
            Code::ChangeNotSimulated,
            Severity::AtRisk,
            Certainty::Possible,
            object,
            message,
        )
        .with_consequence("its pods may restart, and the new ones may not fit")
        .with_remedy(Remedy::new(
            "check how its operator rolls out the change, and use --accept change-not-simulated",
        ))
    }
}

impl<'a> Assessment<'a> {
    pub(super) fn add_deletions(&mut self) {
        let (before, after) = (self.original, self.snapshot);
        for (kind, _) in workload_coverage(before, &Scope::Cluster) {
            for meta in before.objects.metas(kind) {
                let (namespace, name) = (meta.namespace.to_string(), meta.name.clone());
                let key = WorkloadKey { kind: kind.info().kind.into(), namespace, name };
                if Workload::find(after, &key).is_some() {
                    continue;
                }
                let ready = self.ready_pod_nodes_before_change(&key).len();
                let what = format!(
                    "{} {}, which has {}",
                    key.kind,
                    key.name,
                    pluralize(ready, "Ready pod")
                );
                let consequence = "its pods stop immediately. If it is renamed, nothing serves until a new pod is Ready";
                let mut finding = deletion_finding(workload_ref(&key), &what, consequence);
                finding.harm.class = HarmClass::Outage;
                self.findings.extend((ready > 0).then_some(finding));
            }
        }
        let deleted = before.claims.loaded().iter().filter(|it| {
            !it.spec.volume_name.is_empty()
                && after.claims.find(&it.metadata.namespace, &it.metadata.name).is_none()
        });
        self.findings.extend(deleted.map(|claim| deleted_claim_finding(before, claim)));
    }

    /// Reports the Services that have endpoints, and that lose them through their selector or ports.
    pub(super) fn add_lost_endpoints(&mut self, rollouts: &[Rollout]) {
        for old in self.original.services.loaded() {
            let (namespace, name) = (old.metadata.namespace.as_str(), &old.metadata.name);
            let new = self.snapshot.services.find(namespace, name);
            if new == Some(old) && !rollouts.iter().any(|it| it.key().namespace == namespace) {
                continue;
            }
            let mut routes = PodRoute::for_service(old);
            let findings =
                routes.find_map(|route| self.lost_endpoint_findings(route, new, rollouts));
            self.findings.extend(findings.into_iter().flatten());
        }
    }

    fn lost_endpoint_findings(
        &self,
        old: PodRoute<'_>,
        service: Option<&Service>,
        rollouts: &[Rollout],
    ) -> Option<Vec<Finding>> {
        let (namespace, name) =
            (old.service().metadata.namespace.as_str(), &old.service().metadata.name);
        let serves = |route: PodRoute<'_>, pod: &Pod| {
            route.selects(namespace, &pod.metadata.labels, &pod.spec) && route.is_serving(pod)
        };
        let pods = || self.original.pods.loaded_in_namespace(namespace).filter(|it| it.is_ready());
        let pod = pods().find(|it| serves(old, it))?;
        let key = workloads::workload_key(self.original, pod)?;
        let mut callers = api_extensions::all_extensions(self.snapshot);
        callers.retain(|it| it.service == (namespace, name));
        let is_deleted = |key: &WorkloadKey| {
            Workload::find(self.original, key).is_some()
                && Workload::find(self.snapshot, key).is_none()
        };
        let object = object_ref("Service", namespace, name);
        if service.is_none() && callers.is_empty() {
            let what = format!("Service {name}, which has endpoints");
            let finding = deletion_finding(object, &what, "its name no longer resolves");
            return Some(Vec::from_iter((!is_deleted(&key)).then_some(finding)));
        }
        let mut routes = service.into_iter().flat_map(PodRoute::for_service);
        let new = routes.find(|it| it.port().port == old.port().port);
        // A port that is removed on purpose has no endpoints to lose.
        if service.is_some() && new.is_none() {
            return None;
        }
        let owner = |pod: &Pod| workloads::workload_key(self.original, pod);
        let remaining = pods().filter(|it| new.is_some_and(|new| serves(new, it)));
        let remaining =
            Vec::from_iter(remaining.map(owner).filter(|it| !it.as_ref().is_some_and(is_deleted)));
        let is_replaced =
            |key: &WorkloadKey| rollouts.iter().any(|it| it.replaces_pods() && it.key() == *key);
        let successor = rollouts.iter().find(|it| {
            let template = it.workload.template();
            new.is_some_and(|new| {
                new.selects(&it.key().namespace, &template.metadata.labels, &template.spec)
            })
        });
        let stays = remaining.iter().any(|it| !it.as_ref().is_some_and(is_replaced));
        if stays
            || !remaining.is_empty() && successor.is_some()
            || is_deleted(&key) && callers.is_empty()
        {
            return None;
        }
        let duration = successor.and_then(|it| self.startup_duration(it));
        let (stays_down, when) = match (successor, duration) {
            (None, _) => (Frequency::Always, "until you fix the change".to_owned()),
            (_, Some(seconds)) => (Frequency::Never, format!("for {}", seconds.format_long())),
            _ => (Frequency::Never, "until a new pod has started".to_owned()),
        };
        let before = saturating_i64(self.ready_pod_nodes_before_change(&key).len());
        let role = Role::new(self.original, &self.installs, &key, before, Some(pod));
        let outage = Outage { goes_down: Frequency::Always, stays_down, duration };
        let impact = WorkloadImpact::of_outage(role, before, outage);
        let outage = ServiceOutage {
            callers,
            rollouts: Vec::new(),
            happens: Frequency::Always,
            lasts: stays_down,
        };
        let mut findings = self.backend_findings(&key, &outage, duration, &when);
        let grade = impact.grade(self.options.max_downtime)?;
        let (fact, remedy) = match successor {
            Some(_) => (
                "its new selector or target port matches no running pod",
                "change the pods in one upgrade, and the Service in the next",
            ),
            None => (
                "its selector or target port matches no new pod",
                "let the Service's selector and target port match the pod template",
            ),
        };
        let message = format!("Service {name} has no endpoint {when}");
        let finding = grade
            .finding(Code::ServiceLosesEndpoints, object, message)
            .with_fact(fact)
            .with_consequence(format!("its clients cannot reach {}", key.name))
            .with_remedy(Remedy::new(remedy));
        findings.iter_mut().for_each(|it| it.remedy = finding.remedy.clone());
        let harm = Harm::of_outage(impact.role.importance(None), successor.is_some(), duration);
        findings.extend((!is_deleted(&key)).then_some(Finding { harm, ..finding }));
        Some(findings)
    }

    /// Reports a hook whose pod cannot run. It is simulated as a new workload of one replica.
    pub(super) fn add_hook(&mut self, Hook { key, template, runs_first, cluster }: &Hook) {
        if let Err(missing) = cluster.nodes.all() {
            let what = format!("where the pod of hook {} fits", key.name);
            self.gaps.insert(Gap::unread(what, &missing).decisive());
            return;
        }
        let mut deployment = Deployment::default();
        deployment.metadata.namespace = key.namespace.clone().into();
        deployment.metadata.name = format!("{}-hook", key.name);
        deployment.spec.template = template.clone();
        let rollout = Rollout::update(None, Workload::Deployment(deployment));
        let simulator = Simulator::new(Placement::new(cluster));
        let prediction = simulator.predict(slice::from_ref(&rollout));
        self.gaps.extend(prediction.gaps);
        let findings = prediction.rollouts.iter().filter_map(|predicted| {
            let (severity, certainty) = grade_by_frequency(predicted.stalls, Severity::Unsafe, Severity::AtRisk)?;
            let stall = predicted.worst.stall.as_ref()?;
            let stalls = verb_for_certainty(certainty, "stalls", "may stall");
            let message = format!("the upgrade {stalls} at hook {}: {stall}", key.name);
            let finding = new_finding(Code::RolloutStalls, severity, certainty, workload_ref(key), message)
                .with_evidence(stall.evidence())
                .with_consequence(match runs_first {
                    true => "the hook runs before the other objects are applied, so the upgrade times out without them",
                    false => "the upgrade times out after it has applied the other objects",
                });
            Some(finding.with_remedy(Remedy::new(manual_remedy(stall))))
        });
        self.findings.extend(findings);
    }
}

fn deleted_claim_finding(snapshot: &Snapshot, claim: &PersistentVolumeClaim) -> Finding {
    let (meta, volume) = (&claim.metadata, &claim.spec.volume_name);
    let policy =
        snapshot.volumes.find("", volume).map(|it| &it.spec.persistent_volume_reclaim_policy);
    let (severity, consequence) = match policy.map(String::as_str) {
        Some("Delete") => (Severity::Unsafe, "is deleted with its data"),
        Some("Retain") => (Severity::AtRisk, "keeps its data, but no new claim binds to it"),
        _ => (Severity::AtRisk, "may be deleted with its data"),
    };
    let object = object_ref("PersistentVolumeClaim", &meta.namespace, &meta.name);
    let what = format!("claim {}", meta.name);
    let mut finding = deletion_finding(object, &what, &format!("volume {volume} {consequence}"))
        .with_remedy(Remedy::new(
            "keep the claim in the change, or first annotate it with helm.sh/resource-policy=keep",
        ));
    (finding.severity, finding.harm.class) = (severity, HarmClass::DataLoss);
    finding
}
