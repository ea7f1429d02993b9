//! GPUStack itself beside its operator: the server, the gateway with its controller, and the plugin
//! server, as GPUStack's own chart deploys them (`charts/gpustack-chart` of gpustack/gpustack).

use crate::cluster::objects::{Meta, Pod, PodTemplate};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;

use super::components::INSTANCE;
use super::models;

/// A part of GPUStack that runs once for all models.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Part {
    /// The server: UI, API and scheduler, with its database.
    Server {
        /// Whether requests to models pass it, where that is known.
        routes: Option<bool>,
    },
    /// The gateway, which every request to a model passes.
    Gateway,
    /// What configures the gateway.
    Controller,
    /// What a gateway that starts loads its plugins from.
    PluginServer,
}

impl Part {
    /// What stops while no replica is Ready, and for how long that is.
    pub const fn stops(self) -> &'static str {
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

    /// The key of the replicas in the values of GPUStack's chart; `None` where only one is
    /// supported.
    pub const fn replicas_key(self) -> Option<&'static str> {
        match self {
            Self::Server { .. } => None,
            Self::Gateway => Some("higress-core.gateway.replicas"),
            Self::Controller => Some("higress-core.controller.replicas"),
            Self::PluginServer => Some("higressPlugins.replicas"),
        }
    }
}

/// The part of GPUStack that a workload is, if any.
pub fn part(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Part> {
    let (namespace, name) = (key.namespace.as_str(), key.name.as_str());
    match key.kind.as_str() {
        "StatefulSet" => {
            let set = snapshot.stateful_sets.find(namespace, name)?;
            let template = &set.spec.template;
            is_server(&set.metadata, template).then(|| Part::Server { routes: routes(template) })
        }
        "Deployment" => {
            let deployment = snapshot.deployments.find(namespace, name)?;
            if is_plugin_server(&deployment.metadata, &deployment.spec.template) {
                return Some(Part::PluginServer);
            }
            let part = match deployment.spec.template.metadata.labels.text("app") {
                Some("higress-gateway") => Part::Gateway,
                Some("higress-controller") => Part::Controller,
                _ => return None,
            };
            // Others run Higress, too.
            anchors(snapshot).any(|meta| meta.namespace == namespace).then_some(part)
        }
        _ => None,
    }
}

fn of_chart(meta: &Meta) -> bool {
    meta.labels.text("helm.sh/chart").is_some_and(|chart| chart.starts_with("gpustack-chart-"))
}

fn runs(template: &PodTemplate, container: &str) -> bool {
    template.spec.containers.iter().any(|found| found.name == container)
}

fn is_server(meta: &Meta, template: &PodTemplate) -> bool {
    of_chart(meta) || runs(template, "gpustack-server")
}

/// Whether requests to models go through the server, as up to version 2.2; by the tag of its image.
fn routes(template: &PodTemplate) -> Option<bool> {
    let server = template.spec.containers.first()?;
    let tag = server.image.rsplit_once(':')?.1.trim_start_matches('v');
    let mut numbers = tag.split('.').map_while(|number| number.parse::<u32>().ok());
    Some((numbers.next()?, numbers.next()?) <= (2, 2))
}

fn is_plugin_server(meta: &Meta, template: &PodTemplate) -> bool {
    meta.name.ends_with("higress-plugins") && (of_chart(meta) || runs(template, "higress-plugins"))
}

/// What only GPUStack's chart deploys: the servers and plugin servers.
fn anchors(snapshot: &Snapshot) -> impl Iterator<Item = &Meta> {
    let servers = snapshot.stateful_sets.seen().iter();
    let servers = servers.filter(|set| is_server(&set.metadata, &set.spec.template));
    let plugins = snapshot.deployments.seen().iter();
    let plugins = plugins
        .filter(|deployment| is_plugin_server(&deployment.metadata, &deployment.spec.template));
    servers.map(|set| &set.metadata).chain(plugins.map(|deployment| &deployment.metadata))
}

/// Release and namespace of GPUStack's own chart, where it was installed.
pub fn release(snapshot: &Snapshot) -> Option<(&str, &str)> {
    let first = anchors(snapshot).next()?;
    let named = first.labels.text(INSTANCE);
    let release =
        named.or_else(|| first.annotations.text("meta.helm.sh/release-name")).unwrap_or("gpustack");
    Some((release, first.namespace.as_str()))
}

/// Whether anything of GPUStack's is there, if only a worker that a server elsewhere uses.
pub fn is_there(snapshot: &Snapshot) -> bool {
    let made = |pod: &Pod| models::of(pod).is_some() || models::is_worker(pod);
    anchors(snapshot).next().is_some() || snapshot.pods.seen().iter().any(made)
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
    fn parts_by_their_labels() {
        let server = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s, namespace: ai, \
            labels: {helm.sh/chart: gpustack-chart-2.2.3, app.kubernetes.io/instance: mine}}}";
        let cluster = snapshot(
            &(deployment("higress-gateway", "ai", "higress-gateway")
                + &deployment("higress-gateway", "web", "higress-gateway")
                + &deployment("mine-higress-plugins", "ai", "higress-plugins")
                + server),
        );
        let part = |kind: &str, namespace: &str, name: &str| {
            let key = WorkloadKey {
                kind: kind.to_owned(),
                namespace: namespace.to_owned(),
                name: name.to_owned(),
            };
            part(&cluster, &key)
        };
        assert_eq!(part("StatefulSet", "ai", "s"), Some(Part::Server { routes: None }));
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
            assert_eq!(super::routes(&template), routes, "{tag}");
        }
        assert_eq!(part("Deployment", "ai", "higress-gateway"), Some(Part::Gateway));
        assert_eq!(part("Deployment", "web", "higress-gateway"), None);
        assert_eq!(part("Deployment", "ai", "mine-higress-plugins"), Some(Part::PluginServer));
        assert_eq!(release(&cluster), Some(("mine", "ai")));
        let others = snapshot(&deployment("higress-gateway", "web", "higress-gateway"));
        assert!(!is_there(&others) && release(&others).is_none());
    }
}
