//! Reports what a change does besides its rollouts: Services without endpoints, hooks that cannot
//! run, and custom resources that are not simulated.

use std::collections::BTreeSet;
use std::slice;

use super::Unsimulated;
use crate::checks::impact::Outage;
use crate::checks::impact::workload::{Role, WorkloadImpact};
use crate::checks::{grade_by_frequency, new_finding, object_ref, saturating_i64, workload_ref};
use crate::cluster::objects::{Deployment, Pod, Service, StringMap};
use crate::cluster::snapshot::{Assumption, AssumptionBasis};
use crate::document::accepted::accept_flag;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::gap::Gap;
use crate::document::harm::Harm;
use crate::kubernetes::api_extensions;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::health;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::stateful_set::IDENTITY_LABELS;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{
    REVISION_HASH, Rollout, ServiceOutage, Simulator, TEMPLATE_HASH, Workload,
};

use super::findings::{manual_remedy, preemption_finding, verb_for_certainty};
use super::{Assessment, Deployer, Hook};

/// The port that a webhook or an API calls if it names none.
const DEFAULT_PORT: i64 = 443;

/// The labels whose value changes with each version of a chart.
pub(crate) const VERSION_LABELS: [&str; 3] =
    ["app.kubernetes.io/version", "chart", "helm.sh/chart"];

pub(super) fn custom_resource_finding(Unsimulated { key, field }: &Unsimulated) -> Finding {
    let message = match field {
        Some(field) => format!("{} {} changes {field}, which is not simulated", key.kind, key.name),
        None => format!("{} {} runs pods, and its operator is not simulated", key.kind, key.name),
    };
    new_finding(
        Code::ChangeNotSimulated,
        Severity::AtRisk,
        Certainty::Possible,
        workload_ref(key),
        message,
    )
    .with_consequence("its pods may restart, and the new ones may not fit")
    .with_remedy(review(key, "check how its operator rolls out the change"))
}

pub(super) fn deployer_finding(Deployer { key, message, step }: &Deployer) -> Finding {
    new_finding(
        Code::ChangeNotSimulated,
        Severity::AtRisk,
        Certainty::Possible,
        workload_ref(key),
        message.clone(),
    )
    .with_consequence("its workloads may restart, stall or be deleted")
    .with_remedy(review(key, step))
}

fn review(key: &WorkloadKey, step: &str) -> Remedy {
    let flag = accept_flag(Code::ChangeNotSimulated, &workload_ref(key));
    Remedy::new(format!("{step}. Then use {flag}"))
}

pub(super) fn stalled_wave_finding((key, why): &(WorkloadKey, String)) -> Finding {
    let message = format!("the sync stalls at {} {}: {why}", key.kind, key.name);
    new_finding(
        Code::RolloutStalls,
        Severity::Unsafe,
        Certainty::Certain,
        workload_ref(key),
        message,
    )
    .with_consequence("Argo CD waits for that wave without a timeout, and applies no later one")
    .with_remedy(Remedy::new("give it the same sync-wave as the object that it needs"))
}

/// Returns the labels of the pod that replaces `pod`. It also gets those that `pod` did not get from its
/// template, except for the hashes of the revision.
fn labels_of_successor(rollout: &Rollout, pod: &Pod) -> StringMap {
    let new = &rollout.workload.template().metadata.labels;
    let Some(previous) = &rollout.previous else { return StringMap::clone(new) };
    let added = pod.metadata.labels.iter().filter(|(label, _)| {
        !previous.template().metadata.labels.contains_key(label.as_str())
            && !new.contains_key(label.as_str())
            && ![TEMPLATE_HASH, REVISION_HASH].contains(&label.as_str())
    });
    new.iter().chain(added).map(|(label, value)| (label.clone(), value.clone())).collect()
}

impl Hook {
    /// Returns a new workload of one replica, as which the hook is scheduled.
    pub(crate) fn to_rollout(&self) -> Rollout {
        let Self { key, labels, template, missing, .. } = self;
        let mut deployment = Deployment::default();
        deployment.metadata.namespace = key.namespace.clone().into();
        deployment.metadata.name = format!("{}-hook", key.name);
        deployment.metadata.labels = labels.clone().into();
        deployment.spec.template = template.clone();
        Rollout {
            missing: missing.clone(),
            hook: Some(key.clone()),
            ..Rollout::update(None, Workload::Deployment(deployment))
        }
    }
}

impl Assessment<'_> {
    /// Reports the Services that have endpoints, and that lose them through their selector, their
    /// ports, or a workload in `stopped`.
    pub(super) fn add_lost_endpoints(
        &mut self,
        rollouts: &[Rollout],
        stopped: &BTreeSet<WorkloadKey>,
    ) {
        let changed = rollouts.iter().map(Rollout::key).chain(stopped.iter().cloned());
        let namespaces = BTreeSet::from_iter(changed.map(|it| it.namespace));
        for old in self.original.services.loaded() {
            let (namespace, name) = (old.metadata.namespace.as_str(), &old.metadata.name);
            let new = self.snapshot.services.find(namespace, name);
            if new == Some(old) && !namespaces.contains(namespace) {
                continue;
            }
            let routes = PodRoute::for_service(old);
            let findings = routes.filter_map(|route| {
                let lost = self.lost_endpoint_findings(route, new, rollouts, stopped);
                lost.or_else(|| Some(vec![self.undeclared_port_finding(route, new?)?]))
            });
            self.findings.extend(Vec::from_iter(findings.flatten()));
            if let Some(service) = new {
                let assumption = self.relabeling_assumption(service, rollouts);
                self.assumptions.extend(assumption);
            }
        }
    }

    /// Returns the assumption for a Service that selects a label which only running pods have, as Vault
    /// and Patroni give one to their leader.
    fn relabeling_assumption(&self, service: &Service, rollouts: &[Rollout]) -> Option<Assumption> {
        let selector = &service.spec.selector;
        let mut pods = self.original.pods.loaded_in_namespace(&service.metadata.namespace);
        let pod = pods.find(|pod| selectors::contains_labels(selector, &pod.metadata.labels))?;
        let key = workloads::workload_key(self.original, pod)?;
        let rollout =
            rollouts.iter().find(|rollout| rollout.replaces_pods() && rollout.key() == key)?;

        let (template, successor) =
            (rollout.workload.template(), labels_of_successor(rollout, pod));
        let label = selector.keys().find(|label| {
            successor.contains_key(label.as_str())
                && !template.metadata.labels.contains_key(label.as_str())
                && !IDENTITY_LABELS.contains(&label.as_str())
        })?;
        Some(Assumption {
            what: format!(
                "a new pod of {} gets the label {label} for Service {}",
                key.name, service.metadata.name
            ),
            why: "its template lacks that label, so the application or an operator sets it"
                .to_owned(),
            basis: AssumptionBasis::Unknowable,
        })
    }

    /// Reports a target port that the pods declare before the change, and not after it. They may
    /// still listen on it.
    fn undeclared_port_finding(&self, old: PodRoute<'_>, service: &Service) -> Option<Finding> {
        let (namespace, name) = (service.metadata.namespace.as_str(), &service.metadata.name);
        let mut pods = self.original.pods.loaded_in_namespace(namespace);
        let pod = pods
            .find(|it| old.is_serving(it) && old.targets_declared_port(&it.spec) == Some(true))?;
        let key = workloads::workload_key(self.original, pod)?;
        let template = workloads::pod_template(self.snapshot, &key)?;
        let new = PodRoute::for_service(service).find(|it| it.port().port == old.port().port)?;
        if !new.selects(namespace, &template.metadata.labels, &template.spec)
            || new.targets_declared_port(&template.spec)?
        {
            return None;
        }
        let message =
            format!("Service {name} targets a port that the pods of {} do not declare", key.name);
        let object = object_ref("Service", namespace, name);
        Some(
            new_finding(
                Code::ServiceLosesEndpoints,
                Severity::AtRisk,
                Certainty::Possible,
                object,
                message,
            )
            .with_consequence("its clients are refused, unless the pods listen on that port anyway")
            .with_remedy(Remedy::new("let the Service's target port match a container port")),
        )
    }

    fn lost_endpoint_findings(
        &self,
        old: PodRoute<'_>,
        service: Option<&Service>,
        rollouts: &[Rollout],
        stopped: &BTreeSet<WorkloadKey>,
    ) -> Option<Vec<Finding>> {
        let (namespace, name) =
            (old.service().metadata.namespace.as_str(), &old.service().metadata.name);
        let serves = |route: PodRoute<'_>, pod: &Pod| {
            route.selects(namespace, &pod.metadata.labels, &pod.spec) && route.is_serving(pod)
        };
        let pods = || {
            self.original.pods.loaded_in_namespace(namespace).filter(|pod| health::has_worked(pod))
        };
        let pod = pods().find(|it| serves(old, it))?;
        let key = workloads::workload_key(self.original, pod)?;
        let mut callers = api_extensions::all_extensions(self.snapshot);
        let port = old.port().port;
        callers.retain(|it| {
            it.service == (namespace, name) && it.port.unwrap_or(DEFAULT_PORT) == port
        });
        let is_deleted = |key: &WorkloadKey| stopped.contains(key);
        let object = object_ref("Service", namespace, name);
        if service.is_none() && callers.is_empty() {
            let message = format!("the change deletes Service {name}, which has endpoints");
            let finding = new_finding(
                Code::ChangeDeletes,
                Severity::AtRisk,
                Certainty::Certain,
                object,
                message,
            )
            .with_consequence("its name no longer resolves")
            .avoid_or_accept("keep it in the change");
            return Some(Vec::from_iter((!is_deleted(&key)).then_some(finding)));
        }
        let mut routes = service.into_iter().flat_map(PodRoute::for_service);
        let new = routes.find(|it| it.port().port == old.port().port);
        // The clients of a port that is removed on purpose are not known, except for the API server.
        let loses_port = service.is_some() && new.is_none();
        if loses_port && callers.is_empty() {
            return None;
        }
        let owner = |pod: &Pod| workloads::workload_key(self.original, pod);
        let remaining = pods().filter(|it| new.is_some_and(|new| serves(new, it)));
        let remaining =
            Vec::from_iter(remaining.map(owner).filter(|it| !it.as_ref().is_some_and(is_deleted)));
        let is_replaced =
            |key: &WorkloadKey| rollouts.iter().any(|it| it.replaces_pods() && it.key() == *key);
        let successor = rollouts.iter().filter(|it| !is_deleted(&it.key())).find(|it| {
            let template = it.workload.template();
            let selects = |labels: &StringMap| {
                new.is_some_and(|new| new.selects(&it.key().namespace, labels, &template.spec))
            };
            let mut own = pods().filter(|pod| owner(pod) == Some(it.key()));
            selects(&template.metadata.labels)
                || own.any(|pod| selects(&labels_of_successor(it, pod)))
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
            None if is_deleted(&key) => (
                "its workload has no pods afterwards",
                "keep the workload running, or remove what calls it",
            ),
            None if loses_port => (
                "it no longer has the port that the API server calls",
                "keep that port, or change the port of its callers, too",
            ),
            Some(_) => (
                "its new selector or target port matches no running pod",
                "change the pods in one upgrade, and the Service in the next",
            ),
            None if self.findings.iter().any(|other| {
                other.code == Code::RolloutRejected && other.object == workload_ref(&key)
            }) =>
            {
                (
                    "the change of its workload is rejected, so the old pods stay",
                    "first get the change of its workload accepted",
                )
            }
            None => (
                "its selector or target port matches no new pod",
                "let the Service's selector and target port match the pod template",
            ),
        };
        let message = format!("Service {name} has no endpoint {when}");
        let mut finding = grade
            .finding(Code::ServiceLosesEndpoints, object, message)
            .with_fact(fact)
            .with_consequence(format!("its clients cannot reach {}", key.name))
            .with_remedy(Remedy::new(remedy));
        let has_version =
            VERSION_LABELS.iter().any(|label| old.service().spec.selector.contains_key(*label));
        if successor.is_some() && has_version {
            finding.remedy =
                Remedy::no_fix("accept it, because the chart has its version in the selector");
            // A missed scrape, or a skipped webhook, fails no request.
            let is_skipped = !findings.is_empty()
                && findings.iter().all(|other| other.severity == Severity::Info);
            if is_skipped || old.port().name.contains("metrics") {
                finding.severity = Severity::Info;
            }
        }
        for other in &mut findings {
            (other.remedy, other.fix) = (finding.remedy.clone(), None);
        }
        let harm = Harm::of_outage(impact.role.importance(None), successor.is_some(), duration);
        findings.extend((!is_deleted(&key)).then_some(Finding { harm, ..finding }));
        Some(findings)
    }

    /// Reports a hook whose pod cannot run.
    pub(super) fn add_hook(&mut self, hook: &Hook) {
        let Hook { key, runs_first, missing, cluster, .. } = hook;
        if let Err(unread) = cluster.nodes.all() {
            let what = format!("where the pod of hook {} fits", key.name);
            self.gaps.insert(Gap::unread(what, &unread).decisive());
            return;
        }
        let rollout = hook.to_rollout();
        let simulator = Simulator::new(Placement::new(cluster));
        let prediction = simulator.predict(slice::from_ref(&rollout));
        self.gaps.extend(prediction.gaps);
        for predicted in &prediction.rollouts {
            self.findings.extend(preemption_finding(&rollout, predicted));
            self.add_victims(&rollout, predicted);
        }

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
            let remedy = missing.as_ref().map_or_else(|| manual_remedy(cluster, &rollout.workload, stall), |_| "make that object a hook of the same phase".to_owned());
            Some(finding.with_remedy(Remedy::new(remedy)))
        });
        self.findings.extend(findings);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_successor_keeps_only_the_labels_that_the_pod_added() {
        use crate::cluster::objects::from_json;
        use serde_json::json;

        let deployment = |labels| {
            let object = json!({"spec": {"template": {"metadata": {"labels": labels}}}});
            Workload::Deployment(from_json(&object).unwrap())
        };
        let old = deployment(json!({"app": "a", "tier": "old"}));
        let rollout = Rollout::update(Some(old), deployment(json!({"app": "b"})));
        let labels = json!({"app": "a", "tier": "old", "active": "true", TEMPLATE_HASH: "1"});
        let pod = from_json(&json!({"metadata": {"labels": labels}})).unwrap();

        assert_eq!(
            json!(labels_of_successor(&rollout, &pod)),
            json!({"app": "b", "active": "true"})
        );
    }
}
