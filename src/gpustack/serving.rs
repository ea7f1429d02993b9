//! GPUStack's server, gateway, gateway controller and plugin server. These are deployed by
//! GPUStack's own chart (`charts/gpustack-chart` in gpustack/gpustack), not by the operator's.

use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Meta, Pod, PodTemplate};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;

use super::components::INSTANCE_LABEL;
use super::models;

/// A GPUStack service shared by all models.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum ServingComponent {
    /// The server: UI, API and scheduler, with its database.
    Server {
        /// Whether model requests are routed through the server, if known.
        routes: Option<bool>,
    },
    /// The gateway, which handles every model request.
    Gateway,
    /// The controller that configures the gateway.
    Controller,
    /// The server from which a starting gateway loads its plugins.
    PluginServer,
}

impl ServingComponent {
    /// The components that support several replicas.
    pub(crate) const SCALABLE: [Self; 3] = [Self::Gateway, Self::Controller, Self::PluginServer];

    /// Describes what stops working while no replica is Ready, and for how long.
    pub(crate) const fn describe_outage(self) -> &'static str {
        match self {
            Self::Server { routes: None } => {
                "GPUStack's UI, API and scheduler stop for minutes. Up to version 2.2 no model \
                    answers either"
            }
            Self::Server { routes: Some(true) } => {
                "GPUStack's UI, API and scheduler stop for minutes, and no model answers"
            }
            Self::Server { routes: Some(false) } => {
                "GPUStack's UI, API and scheduler stop for minutes"
            }
            Self::Gateway => "no request reaches a model for a minute or more",
            Self::Controller => "new routes and new gateway pods wait for a minute or more",
            Self::PluginServer => "new gateway pods wait for a minute or more",
        }
    }

    /// Like [`Self::describe_outage`], for a sentence that has its own duration.
    pub(crate) const fn describe_effect(self) -> &'static str {
        match self {
            Self::Server { routes: None } => {
                "GPUStack's UI, API and scheduler do not work. Up to version 2.2 no model answers either"
            }
            Self::Server { routes: Some(true) } => {
                "GPUStack's UI, API and scheduler do not work, and no model answers"
            }
            Self::Server { routes: Some(false) } => "GPUStack's UI, API and scheduler do not work",
            Self::Gateway => "no request reaches a model",
            Self::Controller => "new routes and new gateway pods wait",
            Self::PluginServer => "new gateway pods wait",
        }
    }

    /// Returns the values key of the replica count in GPUStack's chart, or `None` if only one
    /// replica is supported.
    pub(crate) const fn replicas_key(self) -> Option<&'static str> {
        match self {
            Self::Server { .. } => None,
            Self::Gateway => Some("higress-core.gateway.replicas"),
            Self::Controller => Some("higress-core.controller.replicas"),
            Self::PluginServer => Some("higressPlugins.replicas"),
        }
    }

    /// Returns the key that can keep its replicas apart.
    pub(crate) const fn affinity_key(self) -> Option<&'static str> {
        match self {
            Self::Server { .. } | Self::PluginServer => None,
            Self::Gateway => Some("higress-core.gateway.affinity"),
            Self::Controller => Some("higress-core.controller.affinity"),
        }
    }
}

/// Returns the GPUStack service that a workload runs, if any.
pub(crate) fn identify_component(
    snapshot: &Snapshot,
    key: &WorkloadKey,
) -> Option<ServingComponent> {
    let (namespace, name) = (key.namespace.as_str(), key.name.as_str());
    match key.kind {
        WorkloadKind::StatefulSet => {
            let set = snapshot.stateful_sets.find(namespace, name)?;
            let template = &set.spec.template;
            is_server(&set.metadata, template)
                .then(|| ServingComponent::Server { routes: server_routes_requests(template) })
        }
        WorkloadKind::Deployment => {
            let deployment = snapshot.deployments.find(namespace, name)?;
            if is_plugin_server(&deployment.metadata, &deployment.spec.template) {
                return Some(ServingComponent::PluginServer);
            }
            let component = match deployment.spec.template.metadata.labels.get_str("app") {
                Some("higress-gateway") => ServingComponent::Gateway,
                Some("higress-controller") => ServingComponent::Controller,
                _ => return None,
            };
            // Higress is also used without GPUStack, so require GPUStack in the same namespace.
            chart_only_workloads(snapshot)
                .any(|meta| meta.namespace == namespace)
                .then_some(component)
        }
        _ => None,
    }
}

pub(crate) fn is_server_workload(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    matches!(identify_component(snapshot, key), Some(ServingComponent::Server { .. }))
}

/// Returns the name of the server's StatefulSet in a namespace.
pub(crate) fn server_name(snapshot: &Snapshot, namespace: &str) -> Option<String> {
    let mut sets = snapshot.stateful_sets.loaded_in_namespace(namespace).iter();
    let server = sets.find(|set| is_server(&set.metadata, &set.spec.template))?;
    Some(server.metadata.name.clone())
}

/// Returns the GPUStack services that the cluster runs as Deployments.
pub(crate) fn installed_deployments(snapshot: &Snapshot) -> Vec<ServingComponent> {
    let keys = snapshot.deployments.loaded().iter().map(WorkloadKey::from_deployment);
    keys.filter_map(|key| identify_component(snapshot, &key)).collect()
}

fn is_from_chart(meta: &Meta) -> bool {
    meta.labels.get_str("helm.sh/chart").is_some_and(|chart| chart.starts_with("gpustack-chart-"))
}

fn has_container(template: &PodTemplate, name: &str) -> bool {
    template.spec.containers.iter().any(|container| container.name == name)
}

fn is_server(meta: &Meta, template: &PodTemplate) -> bool {
    is_from_chart(meta) || has_container(template, "gpustack-server")
}

/// Infers from the image tag whether model requests go through the server (true up to version 2.2).
fn server_routes_requests(template: &PodTemplate) -> Option<bool> {
    let server = template.spec.containers.first()?;
    let tag = server.image.rsplit_once(':')?.1.trim_start_matches('v');
    let mut numbers = tag.split('.').map_while(|number| number.parse::<u32>().ok());
    Some((numbers.next()?, numbers.next()?) <= (2, 2))
}

fn is_plugin_server(meta: &Meta, template: &PodTemplate) -> bool {
    meta.name.ends_with("higress-plugins")
        && (is_from_chart(meta) || has_container(template, "higress-plugins"))
}

/// Returns the workloads that only GPUStack's chart deploys: servers and plugin servers.
fn chart_only_workloads(snapshot: &Snapshot) -> impl Iterator<Item = &Meta> {
    let servers =
        snapshot.stateful_sets.cached_filter(|set| is_server(&set.metadata, &set.spec.template));
    let plugins = (snapshot.deployments).cached_filter(|deployment| {
        is_plugin_server(&deployment.metadata, &deployment.spec.template)
    });
    servers.map(|set| &set.metadata).chain(plugins.map(|deployment| &deployment.metadata))
}

/// Returns the release and namespace of each installation of GPUStack's own chart.
pub(crate) fn find_releases(snapshot: &Snapshot) -> Vec<(&str, &str)> {
    let mut releases: Vec<(&str, &str)> = Vec::new();
    for meta in chart_only_workloads(snapshot) {
        let release = (meta.labels.get_str(INSTANCE_LABEL))
            .or_else(|| meta.annotations.get_str("meta.helm.sh/release-name"))
            .unwrap_or("gpustack");
        // The chart's objects have fixed names, so a namespace holds only one release.
        if releases.iter().all(|(_, namespace)| meta.namespace != *namespace) {
            releases.push((release, meta.namespace.as_str()));
        }
    }
    releases
}

/// Returns whether any part of GPUStack runs in the cluster, even just a worker of a remote server.
pub(crate) fn is_gpustack_present(snapshot: &Snapshot) -> bool {
    let is_gpustack_pod =
        |pod: &Pod| models::parse_model_pod(pod).is_some() || models::is_worker(pod);
    chart_only_workloads(snapshot).next().is_some()
        || snapshot.pods.loaded().iter().any(is_gpustack_pod)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::objects::Container;
    use crate::kubernetes::testing::snapshot;

    fn deployment(name: &str, namespace: &str, app: &str) -> String {
        format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}, namespace: \
                {namespace}}}, spec: {{template: {{metadata: {{labels: {{app: {app}}}}}, spec: \
                {{containers: [{{name: {app}}}]}}}}}}}}\n---\n"
        )
    }

    #[test]
    fn identifies_components_by_labels() {
        let server = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s, namespace: ai, \
            labels: {helm.sh/chart: gpustack-chart-2.2.3, app.kubernetes.io/instance: mine}}}";
        let cluster = snapshot(
            &(deployment("higress-gateway", "ai", "higress-gateway")
                + &deployment("higress-gateway", "web", "higress-gateway")
                + &deployment("mine-higress-plugins", "ai", "higress-plugins")
                + server),
        );
        let identify = |kind: &str, namespace: &str, name: &str| {
            identify_component(&cluster, &WorkloadKey::new(kind, namespace, name))
        };
        assert_eq!(
            identify("StatefulSet", "ai", "s"),
            Some(ServingComponent::Server { routes: None })
        );
        for (tag, routes) in [
            (":v2.2.3", Some(true)),
            (":2.0.0rc1", Some(true)),
            (":v2.3.0", Some(false)),
            (":v10.1", Some(false)),
            (":main", None),
            ("", None),
        ] {
            let mut template = PodTemplate::default();
            let image = format!("gpustack/gpustack{tag}").into();
            let server = Container { image, ..Container::default() };
            template.spec.containers = vec![server].into();
            assert_eq!(super::server_routes_requests(&template), routes, "{tag}");
        }
        assert_eq!(
            identify("Deployment", "ai", "higress-gateway"),
            Some(ServingComponent::Gateway)
        );
        assert_eq!(identify("Deployment", "web", "higress-gateway"), None);
        assert_eq!(
            identify("Deployment", "ai", "mine-higress-plugins"),
            Some(ServingComponent::PluginServer)
        );
        assert_eq!(find_releases(&cluster), [("mine", "ai")]);
        let others = snapshot(&deployment("higress-gateway", "web", "higress-gateway"));
        assert!(!is_gpustack_present(&others) && find_releases(&others).is_empty());
    }
}
