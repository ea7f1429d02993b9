//! Reports the requests that fail although a Service keeps a Ready pod.
//!
//! Without a probe, a pod is Ready as soon as its containers run
//! (`pkg/kubelet/prober/prober_manager.go`, UpdatePodStatus), so it gets requests before it listens.
//! A deleted pod gets SIGTERM while kube-proxy still routes to it, unless a `preStop` hook delays
//! that (`pkg/kubelet/kuberuntime/kuberuntime_container.go`, killContainer).

use std::cell::OnceCell;
use std::collections::BTreeSet;

use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::{Pod, PodSpec, Service};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::gpustack::{accelerators, models};
use crate::kubernetes::api_extensions;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{routes, startup};

/// The initial delay of a liveness probe from which a pod counts as a slow starter.
const SLOW_START_SECONDS: i64 = 60;

/// Checks the workloads of one cluster.
pub(crate) struct RequestCheck<'a> {
    snapshot: &'a Snapshot,
    /// The namespace and name of each Service that the API server or a route calls.
    called: OnceCell<BTreeSet<(&'a str, &'a str)>>,
}

impl<'a> RequestCheck<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot) -> Self {
        Self { snapshot, called: OnceCell::new() }
    }

    /// Returns the findings for a restart of a workload.
    pub(crate) fn of_restart(&self, key: &WorkloadKey) -> Vec<Finding> {
        let pod = workloads::pods_of(self.snapshot, key).into_iter().find(|it| it.is_ready());
        pod.map(|pod| self.of_replacement(key, pod)).unwrap_or_default()
    }

    /// Returns the findings for a pod that is replaced from its workload's template.
    pub(crate) fn of_replacement(&self, key: &WorkloadKey, old: &Pod) -> Vec<Finding> {
        let template = workloads::pod_template(self.snapshot, key);
        self.findings(key, old, template.map_or(&*old.spec, |it| &*it.spec))
    }

    /// Returns the findings for a pod that is replaced by one with the spec `new`.
    pub(crate) fn findings(&self, key: &WorkloadKey, old: &Pod, new: &PodSpec) -> Vec<Finding> {
        // GPUStack's gateway checks the health of its own models.
        if self.snapshot.lacks_lifecycle_fields || models::is_made_by_gpustack(old) {
            return Vec::new();
        }
        // Load balancer controllers add their readiness gates at admission.
        let lacks_probe =
            startup::is_ready_once_started(new) && old.spec.readiness_gates.is_empty();
        let lacks_hook = !startup::has_pre_stop_hook(&old.spec);
        if !lacks_probe && !lacks_hook {
            return Vec::new();
        }
        let services = self.snapshot.services.loaded_in_namespace(&key.namespace).iter();
        let services =
            services.filter(|it| PodRoute::for_service(it).any(|route| route.is_serving(old)));
        let services = Vec::from_iter(services);
        let Some(first) = services.first() else {
            let is_unread = self.snapshot.assumed_services.is_some()
                || self.snapshot.services.in_namespace(&key.namespace).is_err();
            // Only a slow starter changes the verdict, so only it must not depend on what was read.
            let may_serve = is_unread && lacks_probe && sign_of_slow_start(new).is_some();
            return Vec::from_iter(may_serve.then(|| missing_probe(key, new, None)));
        };
        let probe = lacks_probe.then(|| missing_probe(key, new, Some(first)));
        let hook = lacks_hook.then(|| {
            let exposed = services.iter().find(|it| self.is_exposed(it));
            Finding { is_minor: exposed.is_none(), ..missing_hook(key, exposed.unwrap_or(first)) }
        });
        probe.into_iter().chain(hook).collect()
    }

    /// Returns whether a Service has clients outside the cluster, or the API server calls it.
    fn is_exposed(&self, service: &Service) -> bool {
        let called = self.called.get_or_init(|| {
            let extensions = api_extensions::all_extensions(self.snapshot);
            extensions.iter().map(|it| it.service).chain(routes::backends(self.snapshot)).collect()
        });
        service.is_external()
            || called.contains(&(service.metadata.namespace.as_str(), &service.metadata.name))
    }
}

/// Returns the sign that a pod needs long before it listens, if there is one.
fn sign_of_slow_start(spec: &PodSpec) -> Option<String> {
    spec.containers.iter().find_map(|container| {
        let resources = &container.resources;
        let mut names = resources.limits.keys().chain(resources.requests.keys());
        let delay = container.liveness_probe.iter().map(|it| it.initial_delay_seconds).max();
        match delay.filter(|delay| *delay >= SLOW_START_SECONDS) {
            Some(delay) => Some(format!("its liveness probe waits {delay} s")),
            None => names
                .find(|it| accelerators::is_accelerator(it))
                .map(|it| format!("it requests {it}")),
        }
    })
}

fn missing_probe(key: &WorkloadKey, spec: &PodSpec, service: Option<&Service>) -> Finding {
    let slow = sign_of_slow_start(spec);
    let (severity, verb) = match slow {
        Some(_) => (Severity::AtRisk, "starts slowly and has"),
        None => (Severity::Info, "has"),
    };
    let message = format!(
        "{} {verb} no readiness probe, so requests may fail until a new pod listens",
        key.name
    );
    let finding =
        new_finding(Code::ProbeMissing, severity, Certainty::Possible, workload_ref(key), message)
            .with_evidence(Vec::from_iter(slow))
            .with_fact(match service {
                Some(service) => format!("Service {} sends requests to it", service.metadata.name),
                None => "Services were not read, so one may send requests to it".to_owned(),
            })
            .with_consequence("a new pod is Ready as soon as its containers run")
            .with_remedy(Remedy::new("add a readinessProbe for the port that the Service targets"));
    Finding { stays_up: true, ..finding }
}

fn missing_hook(key: &WorkloadKey, service: &Service) -> Finding {
    let message =
        format!("{} has no preStop hook, so a few requests may fail when a pod stops", key.name);
    let object = workload_ref(key);
    let finding = new_finding(
        Code::PreStopMissing,
        Severity::Info,
        Certainty::Possible,
        object,
        message,
    )
    .with_fact(format!("Service {} sends requests to it", service.metadata.name))
    .with_consequence("a pod gets SIGTERM before its endpoint is removed from all nodes")
    .with_remedy(Remedy::new(
        "add a preStop hook that sleeps for 5 s, unless the server keeps serving after SIGTERM",
    ));
    Finding { stays_up: true, ..finding }
}
