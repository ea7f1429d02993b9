//! Reports the requests that fail although a Service keeps a Ready pod.
//!
//! Without a probe, a pod is Ready as soon as its containers run
//! (`pkg/kubelet/prober/prober_manager.go`, UpdatePodStatus), so it gets requests before it listens.
//! A deleted pod gets SIGTERM while kube-proxy still routes to it, unless a `preStop` hook delays
//! that (`pkg/kubelet/kuberuntime/kuberuntime_container.go`, killContainer). Both are per container.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::{
    Container, ContainerPort, Pod, PodSpec, PortRef, Service, WorkloadKind,
};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::gap::{Gap, GapSubjects};
use crate::fixes::FixContext;
use crate::fixes::owner::{self, Owner};
use crate::gpustack::models;
use crate::kubernetes::accelerators;
use crate::kubernetes::api_extensions;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{inference_pools, routes, selectors, startup};
use crate::simulation::eviction::model::Workload;

/// The initial delay of a liveness probe from which a pod counts as a slow starter.
const SLOW_START_SECONDS: i64 = 60;

/// OpenKruise's readiness gates, which pass without asking the application.
const GATES_WITHOUT_PROBE: [&str; 2] = ["InPlaceUpdateReady", "KruisePodReady"];

/// Checks the workloads of one cluster.
pub(crate) struct RequestCheck<'a> {
    snapshot: &'a Snapshot,
    /// The namespace and name of each Service that the API server or a route calls.
    called: OnceCell<BTreeSet<(String, String)>>,
}

impl<'a> RequestCheck<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot) -> Self {
        Self { snapshot, called: OnceCell::new() }
    }

    /// Returns the findings for a restart of a workload.
    pub(crate) fn of_restart(&self, key: &WorkloadKey) -> Vec<Finding> {
        let pod =
            workloads::pods_of(self.snapshot, key).into_iter().find(|pod| health::has_worked(pod));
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
        let services = self.snapshot.services.loaded_in_namespace(&key.namespace).iter();
        let pools = inference_pools::in_namespace(self.snapshot, &key.namespace);
        let pools: Vec<Service> = pools.map(inference_pools::as_service).collect();
        let services: Vec<&Service> =
            pools.iter().chain(services).filter(|service| sends_requests(service, old)).collect();
        let is_pool = |service: &Service| pools.iter().any(|pool| std::ptr::eq(pool, service));
        let title = |service: &Service| {
            let kind = if is_pool(service) { inference_pools::KIND } else { "Service" };
            format!("{kind} {}", service.metadata.name)
        };
        let serving = serving_containers(&services, new);

        // Load balancer controllers add their readiness gates at admission.
        let mut gates = old.spec.readiness_gates.iter().chain(new.readiness_gates.iter());
        let has_gate =
            gates.any(|gate| !GATES_WITHOUT_PROBE.contains(&gate.condition_type.as_str()));
        let unprobed: Vec<&Container> =
            serving.iter().copied().filter(|container| !has_probe(container)).collect();
        // A proxy in front of a container with a probe is up long before that probe passes.
        let slow = if new.containers.iter().chain(&new.init_containers).any(has_probe) {
            sign_of_slow_start(unprobed.iter().copied())
        } else {
            sign_of_slow_start(new.containers.iter())
        };
        let lacks_probe = !has_gate && (slow.is_some() || unprobed.len() == serving.len());

        let Some(first) = services.first() else {
            let is_unread = self.lacks_services(&key.namespace);
            // Only a slow starter changes the verdict, so only it must not depend on what was read.
            let may_serve = is_unread && lacks_probe && slow.is_some();
            return if may_serve { vec![missing_probe(key, slow, None)] } else { Vec::new() };
        };

        let mut findings = Vec::new();
        // The members of a cluster use a headless Service to find each other before they are Ready.
        let mut unfiltered = services.iter().filter(|service| {
            service.spec.publish_not_ready_addresses && service.spec.cluster_ip != "None"
        });
        if lacks_probe {
            findings.push(missing_probe(key, slow, Some(title(first))));
        } else if let Some(service) = unfiltered.next() {
            // Its probe shows when it listens, so a patient liveness probe is no sign here.
            let slow = serving.iter().find_map(|container| describe_accelerator(container));
            findings.push(ignored_probe(key, slow, service));
        }

        let has_hook = |container: &&Container| {
            container.lifecycle.as_ref().is_some_and(|hooks| hooks.pre_stop.is_some())
        };
        let mut clients = services.iter().filter(|service| !has_only_metrics(service));
        if let Some(first) = clients.clone().next()
            && !serving_containers(&services, &old.spec).iter().any(has_hook)
            && !keeps_serving_after_sigterm(old)
        {
            let exposed = clients.find(|service| is_pool(service) || self.is_exposed(service));
            let finding = missing_hook(key, new, &title(exposed.unwrap_or(first)));
            findings.push(Finding { is_minor: exposed.is_none(), ..finding });
        }

        if !findings.is_empty()
            && let Some(why) = self.why_template_is_fixed(key)
        {
            for note in findings.iter_mut().filter(|finding| finding.severity == Severity::Info) {
                note.is_minor = true;
                note.remedy = Remedy::no_fix(format!("nothing, as {why}"));
            }
        }
        findings
    }

    /// Returns why the user cannot add a probe or a hook to a workload.
    fn why_template_is_fixed(&self, key: &WorkloadKey) -> Option<&'static str> {
        if owner::is_in_gpustacks_charts(self.snapshot, key) {
            return Some("GPUStack's chart has no setting for that");
        }
        let owner = Owner::of_workload(FixContext::new(self.snapshot, None), key);
        matches!(owner, Owner::Platform(_)).then_some("the platform owns its template")
    }

    /// Returns a gap for a model server, if an unread Service may ignore its probe. Only for such a
    /// slow starter does that change the verdict.
    pub(crate) fn ignored_probe_gap(&self, key: &WorkloadKey, old: &Pod) -> Option<Gap> {
        let is_probed_server = |container: &Container| {
            has_probe(container)
                && !container.ports.is_empty()
                && describe_accelerator(container).is_some()
        };
        if models::is_made_by_gpustack(old) || !old.spec.containers.iter().any(is_probed_server) {
            return None;
        }
        let what = format!("whether a Service sends requests to unready pods of {}", key.name);
        self.unread_services_gap(key, what)
    }

    /// Returns a gap for a slow starter without a probe, if an unread Service may send it requests.
    pub(crate) fn missing_probe_gap(&self, key: &WorkloadKey, old: &Pod) -> Option<Gap> {
        // A Job that requests accelerators is a training run, and not a server.
        if key.kind == WorkloadKind::Job
            || !self.of_replacement(key, old).iter().any(Finding::affects_verdict)
        {
            return None;
        }
        self.unread_services_gap(key, format!("whether a Service sends requests to {}", key.name))
    }

    /// Returns a gap if a workload keeps Ready pods, but an unread Service could select only `lost`.
    /// That takes a label that the others lack, such as the name of a StatefulSet's pod.
    pub(crate) fn only_endpoint_gap(&self, workload: &Workload<'_>, lost: &Pod) -> Option<Gap> {
        if workload.ready_staying == 0 || !self.lacks_services(&workload.key.namespace) {
            return None;
        }
        let has_stand_in = workload.staying.iter().any(|other| {
            health::is_serving(self.snapshot, other)
                && selectors::contains_labels(&lost.metadata.labels, &other.metadata.labels)
        });
        if has_stand_in {
            return None;
        }
        let what = format!("whether a Service selects only {}", lost.metadata.name);
        self.unread_services_gap(&workload.key, what)
    }

    fn unread_services_gap(&self, key: &WorkloadKey, what: String) -> Option<Gap> {
        let missing = self.snapshot.unread_services(&key.namespace)?;
        Some(Gap::unread(what, &missing).about(GapSubjects::One(workload_ref(key))).decisive())
    }

    pub(crate) fn lacks_services(&self, namespace: &str) -> bool {
        self.snapshot.assumed_services.is_some()
            || self.snapshot.services.in_namespace(namespace).is_err()
    }

    /// Returns whether a Service has clients outside the cluster, or the API server calls it.
    fn is_exposed(&self, service: &Service) -> bool {
        let called = self.called.get_or_init(|| {
            let extensions = api_extensions::all_extensions(self.snapshot).into_iter();
            let routed = routes::all_backends(self.snapshot).into_iter();
            extensions
                .map(|extension| (extension.service.0.to_owned(), extension.service.1.to_owned()))
                .chain(routed.map(|backend| (backend.namespace, backend.name)))
                .collect()
        });
        let meta = &service.metadata;
        service.is_external() || called.contains(&(meta.namespace.to_string(), meta.name.clone()))
    }
}

/// Nobody misses one scrape.
fn has_only_metrics(service: &Service) -> bool {
    let ports = &service.spec.ports;
    !ports.is_empty() && ports.iter().all(|port| port.name.contains("metrics"))
}

/// The Corefile of kubeadm, and those derived from it, have `lameduck`
/// (`cmd/kubeadm/app/phases/addons/dns/manifests.go`).
fn keeps_serving_after_sigterm(pod: &Pod) -> bool {
    pod.spec.containers.iter().any(|container| container.name == "coredns")
}

/// A headless Service needs no port to publish the address of a pod.
fn sends_requests(service: &Service, pod: &Pod) -> bool {
    let spec = &service.spec;
    if spec.ports.is_empty() {
        return !spec.selector.is_empty()
            && selectors::contains_labels(&spec.selector, &pod.metadata.labels);
    }
    PodRoute::for_service(service).any(|route| route.is_serving(pod))
}

/// Returns the containers that declare a port which a Service targets, or all if none does.
fn serving_containers<'s>(services: &[&Service], spec: &'s PodSpec) -> Vec<&'s Container> {
    let is_targeted = |port: &ContainerPort| {
        services.iter().flat_map(|service| &service.spec.ports).any(|own| match &own.target_port {
            Some(PortRef::Name(name)) => port.name == *name,
            Some(PortRef::Number(number)) => port.container_port == *number,
            None => port.container_port == own.port,
        })
    };
    let sidecars = spec.init_containers.iter().filter(|container| container.is_sidecar());
    let all = spec.containers.iter().chain(sidecars);
    let serving: Vec<_> =
        all.clone().filter(|container| container.ports.iter().any(is_targeted)).collect();
    if serving.is_empty() { all.collect() } else { serving }
}

fn has_probe(container: &Container) -> bool {
    container.readiness_probe.is_some() || container.startup_probe.is_some()
}

/// Returns the sign that a pod needs long before it listens, if there is one.
fn sign_of_slow_start<'c>(mut containers: impl Iterator<Item = &'c Container>) -> Option<String> {
    containers.find_map(|container| {
        let delay = container.liveness_probe.iter().map(|probe| probe.initial_delay_seconds).max();
        match delay.filter(|delay| *delay >= SLOW_START_SECONDS) {
            Some(delay) => Some(format!("its liveness probe waits {delay} s")),
            None => describe_accelerator(container),
        }
    })
}

fn describe_accelerator(container: &Container) -> Option<String> {
    let resources = &container.resources;
    let mut names = resources.limits.keys().chain(resources.requests.keys());
    names.find(|name| accelerators::is_accelerator(name)).map(|name| format!("it requests {name}"))
}

fn missing_probe(key: &WorkloadKey, slow: Option<String>, sender: Option<String>) -> Finding {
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
            .with_fact(match sender {
                Some(sender) => format!("{sender} sends requests to it"),
                None => "Services were not read, so one may send requests to it".to_owned(),
            })
            .with_consequence("a new pod is Ready as soon as its containers run")
            .with_remedy(Remedy::new("add a readinessProbe for the port that the Service targets"));
    Finding { stays_up: true, ..finding }
}

/// Reports a Service that publishes a pod before its probe passes (`k8s.io/endpointslice/utils.go`,
/// podToEndpoint).
fn ignored_probe(key: &WorkloadKey, slow: Option<String>, service: &Service) -> Finding {
    let name = &service.metadata.name;
    let message = format!(
        "Service {name} has publishNotReadyAddresses, so requests may fail until a new pod of {} listens",
        key.name
    );
    Finding {
        message,
        is_probe_ignored: true,
        ..missing_probe(key, slow, Some(format!("Service {name}")))
    }
    .with_consequence("a new pod gets requests as soon as it has an address")
    .with_remedy(Remedy::new(format!("remove publishNotReadyAddresses from Service {name}")))
}

fn missing_hook(key: &WorkloadKey, spec: &PodSpec, sender: &str) -> Finding {
    // The API server rejects a sleep that is longer than the grace period.
    let grace = if startup::grace_seconds(spec) <= 5 { " and a longer grace period" } else { "" };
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
    .with_fact(format!("{sender} sends requests to it"))
    .with_consequence("a pod gets SIGTERM before its endpoint is removed from all nodes")
    .with_remedy(Remedy::new(format!("add a preStop hook that sleeps for 5 s{grace}, unless the server keeps serving after SIGTERM")));
    Finding { stays_up: true, ..finding }
}
