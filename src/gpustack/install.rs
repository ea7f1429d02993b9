//! Discovers GPUStack installations in a snapshot.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use crate::cluster::objects::{Deployment, Meta};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::helm_values::{HelmSetting, ReleaseRef};
use crate::kubernetes::cache::address_of;
use crate::kubernetes::workloads::WorkloadKey;

use super::components::{COMPONENT_LABEL, ComponentId, INSTANCE_LABEL, PART_OF_LABEL};
use super::serving;
use super::setting::{SUBCHART_PREFIX, ValuesLocation, parse_chart_version};
use super::values::{NodeInfo, Recommendation, Subject, recommend_together};

/// The release that the worker creates for the other components if no chart release includes them.
const WORKER_MANAGED_RELEASE: &str = "gpustack-operator-device-manager";
/// Default namespace of an installation.
pub(crate) const DEFAULT_NAMESPACE: &str = "gpustack-system";
/// Label that holds the chart's name and version.
const CHART_LABEL: &str = "helm.sh/chart";
/// Label on the Service that represents workers running outside the cluster.
const FAKE_ROUTING_LABEL: &str = "gpustack.ai/fake-routing";

/// How the worker was deployed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum InstallMode {
    /// The operator chart, with all components in one release.
    Chart,
    /// GPUStack's server renders the worker, which installs the rest. No Helm values can be set.
    Image,
    /// The worker runs outside the cluster and is called by URL.
    Outside,
    /// There is no worker. GPUStack's own chart has only the server and its gateway.
    ServerOnly,
}

/// An installation of GPUStack's operator, or of GPUStack's own chart without the operator.
#[derive(Clone, Debug)]
pub struct Install<'a> {
    /// Helm release.
    pub release: &'a str,
    /// The worker's namespace, or Kueue's if there is no worker.
    pub namespace: &'a str,
    /// Version of the operator chart, if a label records it.
    pub chart_version: Option<String>,
    /// How the worker was deployed.
    pub mode: InstallMode,
    /// Whether the release is of GPUStack's own chart, which has the operator chart as a subchart.
    pub is_subchart: bool,
    /// The components that run as Deployments, in the order of [`ComponentId::ALL`].
    pub components: Vec<(ComponentId, &'a Deployment)>,
    /// The components that the user has installed separately, and that GPUStack depends on.
    separate: Vec<ComponentId>,
    /// The address of the snapshot in which it was found.
    snapshot_address: usize,
    recommendations: OnceLock<Vec<Arc<Recommendation>>>,
}

/// The result of searching for installations.
#[derive(Clone, Debug)]
pub enum Installations<'a> {
    /// Exactly one installation.
    One(Install<'a>),
    /// No installation, and enough was read to be sure of that.
    None,
    /// Several installations, sorted by namespace and release.
    Several(Vec<Install<'a>>),
    /// The objects needed to decide were not read.
    Unknown(NotRead),
}

impl<'a> Installations<'a> {
    /// Returns the installation if exactly one was found.
    pub fn single(&self) -> Option<&Install<'a>> {
        match self {
            Self::One(install) => Some(install),
            Self::None | Self::Several(_) | Self::Unknown(_) => None,
        }
    }
}

/// Finds installations by their labels, optionally filtered by release and namespace.
///
/// An installation is identified by its worker, by the operator chart's DaemonSets, or by the
/// release that the worker creates. A standalone Kueue, NFD or CSI driver is not an installation.
/// Those components are matched by release label. They must be in the installation's namespace
/// unless no other installation could own them, because `namespaceOverride` moves only the worker.
/// If the release has no Kueue or NFD, the installation covers the one that the cluster runs.
///
/// Requires the Deployments of the given namespace to have been read, or all Deployments if no
/// namespace is given.
pub fn find<'a>(
    snapshot: &'a Snapshot,
    release: Option<&str>,
    namespace: Option<&str>,
) -> Installations<'a> {
    let read = match namespace {
        Some(namespace) => snapshot.deployments.in_namespace(namespace).map(|_| ()),
        None => snapshot.deployments.all().map(|_| ()),
    };
    if let Err(missing) = read {
        return Installations::Unknown(missing);
    }
    let is_meant = |install: &Install<'_>| {
        release.is_none_or(|release| install.release == release)
            && namespace.is_none_or(|namespace| install.uses_namespace(namespace))
    };
    let mut installs: Vec<Install<'a>> = find_all(snapshot).into_iter().filter(is_meant).collect();
    if installs.is_empty() {
        let mut servers = find_standalone_charts(snapshot);
        installs.extend(servers.find(is_meant));
    }
    match installs.len() {
        0 => Installations::None,
        1 => installs.pop().map_or(Installations::None, Installations::One),
        _ => Installations::Several(installs),
    }
}

/// Finds GPUStack's own chart installed without the operator: the server and its companions.
fn find_standalone_charts(snapshot: &Snapshot) -> impl Iterator<Item = Install<'_>> {
    serving::find_releases(snapshot).into_iter().map(|(release, namespace)| Install {
        release,
        namespace,
        chart_version: None,
        mode: InstallMode::ServerOnly,
        is_subchart: true,
        components: Vec::new(),
        separate: Vec::new(),
        snapshot_address: address_of(snapshot),
        recommendations: OnceLock::new(),
    })
}

fn find_all(snapshot: &Snapshot) -> Vec<Install<'_>> {
    let deployments: Vec<(ComponentId, &Deployment)> = snapshot
        .deployments
        .cached_filter(|deployment| ComponentId::from_deployment(deployment).is_some())
        .filter_map(|deployment| Some((ComponentId::from_deployment(deployment)?, deployment)))
        .collect();
    let routing_services =
        || snapshot.services.cached_filter(|service| is_fake_routing(&service.metadata));
    let runs_outside = is_called_by_url(snapshot) || routing_services().next().is_some();

    // The namespace and release of each installation that there is evidence for.
    let mut anchors: BTreeSet<(&str, &str)> = BTreeSet::new();
    for (_, deployment) in deployments.iter().filter(|(id, _)| *id == ComponentId::Worker) {
        anchors.insert((&deployment.metadata.namespace, release_of_worker(deployment)));
    }
    let worker_managed = deployments
        .iter()
        .filter(|(_, deployment)| release_label(deployment) == Some(WORKER_MANAGED_RELEASE))
        .map(|(_, deployment)| &deployment.metadata);
    let daemons = snapshot.daemon_sets.loaded().iter().map(|set| &set.metadata).filter(|meta| {
        meta.labels.get_str(PART_OF_LABEL) == Some("gpustack-operator")
            && matches!(
                meta.labels.get_str(COMPONENT_LABEL),
                Some("device-manager" | "model-manager")
            )
    });
    let other_anchors: Vec<(&str, &str)> = worker_managed
        .chain(daemons)
        .map(|meta| {
            (
                meta.namespace.as_str(),
                meta.labels.get_str(INSTANCE_LABEL).unwrap_or(WORKER_MANAGED_RELEASE),
            )
        })
        .collect();
    for (namespace, release) in other_anchors {
        // Before the chart had subcharts, the worker installed the components as a second release
        // in its namespace. That is not a separate installation.
        if !anchors.iter().any(|anchor| anchor.1 == release || anchor.0 == namespace) {
            anchors.insert((namespace, release));
        }
    }
    if anchors.is_empty() {
        let namespaces = routing_services().map(|service| service.metadata.namespace.as_str());
        anchors.extend(namespaces.map(|namespace| (namespace, WORKER_MANAGED_RELEASE)));
        if anchors.is_empty() && runs_outside {
            anchors.insert((DEFAULT_NAMESPACE, WORKER_MANAGED_RELEASE));
        }
    }

    let mut installs: Vec<Install<'_>> = anchors
        .iter()
        .map(|anchor| assemble_install(snapshot, *anchor, &anchors, &deployments, runs_outside))
        .collect();
    let mut unowned = deployments;
    unowned.retain(|(_, deployment)| {
        let meta = &deployment.metadata;
        installs.iter().all(|install| install.component_of(&meta.namespace, &meta.name).is_none())
    });
    for install in &mut installs {
        install.is_subchart =
            install.is_subchart || gpustack_chart_version(snapshot, install).is_some();
        install.add_separate_components(&unowned);
    }
    installs
}

/// Returns the version of GPUStack's own chart, if that has rendered an object of the release.
fn gpustack_chart_version<'a>(snapshot: &'a Snapshot, install: &Install<'_>) -> Option<&'a str> {
    let sets = snapshot.stateful_sets.loaded().iter().map(|set| &set.metadata);
    let daemons = snapshot.daemon_sets.loaded().iter().map(|set| &set.metadata);
    let services = snapshot.services.loaded().iter().map(|service| &service.metadata);
    let own = sets.chain(daemons).chain(services).filter(|meta| {
        meta.namespace == install.namespace
            && meta.labels.get_str(INSTANCE_LABEL) == Some(install.release)
    });
    own.filter_map(|meta| meta.labels.get_str(CHART_LABEL))
        .find_map(|chart| chart.strip_prefix("gpustack-chart-"))
}

fn assemble_install<'a>(
    snapshot: &Snapshot,
    (namespace, release): (&'a str, &'a str),
    anchors: &BTreeSet<(&str, &str)>,
    deployments: &[(ComponentId, &'a Deployment)],
    runs_outside: bool,
) -> Install<'a> {
    let release_is_unique = anchors.iter().filter(|anchor| anchor.1 == release).count() == 1;
    let mut components: Vec<(ComponentId, &Deployment)> = deployments
        .iter()
        .copied()
        .filter(|(id, deployment)| {
            let same_namespace = deployment.metadata.namespace == namespace;
            let in_install_namespace =
                anchors.iter().any(|anchor| anchor.0 == deployment.metadata.namespace);
            match (id, release_label(deployment)) {
                (ComponentId::Worker, _) => {
                    same_namespace && release_of_worker(deployment) == release
                }
                (_, Some(instance)) if same_namespace => {
                    instance == release || instance == WORKER_MANAGED_RELEASE
                }
                (_, Some(instance)) => {
                    instance == release && release_is_unique && !in_install_namespace
                }
                // Some templates do not set the release label.
                (_, None) => same_namespace,
            }
        })
        .collect();
    components.sort_by_key(|(id, deployment)| {
        (*id, &deployment.metadata.namespace, &deployment.metadata.name)
    });
    let worker = components
        .iter()
        .find(|(id, _)| *id == ComponentId::Worker)
        .map(|(_, deployment)| *deployment);
    let mode = match worker {
        _ if runs_outside => InstallMode::Outside,
        Some(worker) if is_rendered_by_gpustack(worker) => InstallMode::Image,
        None if release == WORKER_MANAGED_RELEASE => InstallMode::Image,
        _ => InstallMode::Chart,
    };
    let chart_version = worker
        .and_then(|worker| worker.metadata.labels.get_str(CHART_LABEL))
        .and_then(|chart| chart.strip_prefix("gpustack-operator-"))
        .map(str::to_owned);
    let is_subchart = worker.is_some_and(|worker| is_subchart_worker(worker, release));
    Install {
        release,
        namespace,
        chart_version,
        mode,
        is_subchart,
        components,
        separate: Vec::new(),
        snapshot_address: address_of(snapshot),
        recommendations: OnceLock::new(),
    }
}

/// Returns whether the worker's name shows that the operator chart was installed as a subchart of
/// GPUStack's own chart.
///
/// As a subchart it is named `operator`. In both cases the release name is prepended to the chart
/// name unless it already contains it (`gpustack-operator.fullname` in the chart's `_helpers.tpl`).
fn is_subchart_worker(worker: &Deployment, release: &str) -> bool {
    let worker_name = |chart: &str| match release.contains(chart) {
        true => format!("{release}-worker"),
        false => format!("{release}-{chart}-worker"),
    };
    let name = &worker.metadata.name;
    *name == worker_name("operator") && *name != worker_name("gpustack-operator")
}

/// Returns whether GPUStack's server, or a Job of its chart, rendered the worker. The evidence is
/// the component label, or the absence of any Helm metadata.
fn is_rendered_by_gpustack(worker: &Deployment) -> bool {
    let (meta, pod_meta) = (&worker.metadata, &worker.spec.template.metadata);
    let chart = meta.labels.get_str(CHART_LABEL).or_else(|| pod_meta.labels.get_str(CHART_LABEL));
    pod_meta.labels.get_str(COMPONENT_LABEL) == Some("worker")
        || release_label(worker).is_none()
            && chart.is_none()
            && meta.annotations.get_str("meta.helm.sh/release-name").is_none()
}

/// Returns the release that contains the worker's components.
fn release_of_worker(worker: &Deployment) -> &str {
    match release_label(worker) {
        _ if is_rendered_by_gpustack(worker) => WORKER_MANAGED_RELEASE,
        Some(instance) => instance,
        None => worker
            .metadata
            .annotations
            .get_str("meta.helm.sh/release-name")
            .unwrap_or("gpustack-operator"),
    }
}

/// Returns the release label of the Deployment, falling back to its pod template because the S3
/// driver's Deployment has no such label.
fn release_label(deployment: &Deployment) -> Option<&str> {
    deployment
        .metadata
        .labels
        .get_str(INSTANCE_LABEL)
        .or_else(|| deployment.spec.template.metadata.labels.get_str(INSTANCE_LABEL))
}

fn is_fake_routing(meta: &Meta) -> bool {
    meta.labels.get_str(FAKE_ROUTING_LABEL) == Some("true")
}

/// Returns whether any of the worker's webhooks is called by URL, which indicates that the worker
/// runs outside the cluster.
pub(crate) fn is_called_by_url(snapshot: &Snapshot) -> bool {
    let configurations =
        snapshot.mutating_webhooks.loaded().iter().chain(snapshot.validating_webhooks.loaded());
    configurations
        .filter(|configuration| is_worker_configuration(&configuration.metadata.name))
        .flat_map(|configuration| &configuration.webhooks)
        .any(|webhook| {
            webhook.client_config.service.is_none() && webhook.client_config.url.is_some()
        })
}

impl<'a> Install<'a> {
    /// Adds the cluster's Kueue and NFD if the release lacks them, as with `kueue.enabled=false`.
    fn add_separate_components(&mut self, unowned: &[(ComponentId, &'a Deployment)]) {
        let products: [&[ComponentId]; 2] =
            [&[ComponentId::Kueue], &[ComponentId::NfdMaster, ComponentId::NfdGc]];
        for ids in products {
            if ids.iter().any(|id| self.component(*id).is_some()) {
                continue;
            }
            let Some((_, main)) = unowned.iter().find(|(id, _)| *id == ids[0]) else { continue };
            for id in ids {
                let found = unowned.iter().find(|(other, deployment)| {
                    other == id && deployment.metadata.namespace == main.metadata.namespace
                });
                self.components.extend(found);
                self.separate.push(*id);
            }
        }
        self.components.sort_by_key(|(id, _)| *id);
    }

    /// Returns whether the user has installed a component separately, so that the values of the
    /// release do not reach it.
    pub(crate) fn is_separate(&self, id: ComponentId) -> bool {
        self.separate.contains(&id)
    }

    /// Returns the components that belong to the release.
    pub(crate) fn bundled(&self) -> impl Iterator<Item = (ComponentId, &'a Deployment)> {
        self.components.iter().copied().filter(|(id, _)| !self.is_separate(*id))
    }

    /// Returns the recommendations for its components, and for the parts of the gateway.
    pub(crate) fn recommendations(&self, snapshot: &Snapshot) -> Vec<Arc<Recommendation>> {
        if address_of(snapshot) == self.snapshot_address {
            self.recommendations.get_or_init(|| self.recommend(snapshot)).clone()
        } else {
            self.recommend(snapshot)
        }
    }

    fn recommend(&self, snapshot: &Snapshot) -> Vec<Arc<Recommendation>> {
        let location = self.values_location().unwrap_or_default();
        let mut subjects = Vec::new();
        for &(id, found) in &self.components {
            let meta = &found.metadata;
            match snapshot.deployments.find(&meta.namespace, &meta.name) {
                // It has no placement keys of its own.
                _ if id == ComponentId::SnapshotController => {}
                Some(deployment) if self.is_separate(id) => {
                    subjects.push(Subject::in_own_chart(snapshot, id, deployment));
                }
                Some(deployment) => {
                    subjects.push(Subject::installed(snapshot, id, location, deployment));
                }
                None => {}
            }
        }
        for deployment in snapshot.deployments.loaded() {
            let key = WorkloadKey::from_deployment(deployment);
            if let Some(part) = serving::identify_component(snapshot, &key) {
                subjects.push(Subject::serving(snapshot, part, deployment));
            }
        }
        let all = recommend_together(&subjects, NodeInfo::Snapshot(snapshot));
        all.into_iter().map(Arc::new).collect()
    }

    /// Returns whether the user's Helm values configure its release.
    pub(crate) const fn takes_values(&self) -> bool {
        matches!(self.mode, InstallMode::Chart | InstallMode::ServerOnly)
    }

    /// Returns where the operator's Helm values are set, or `None` if they do not apply.
    pub fn values_location(&self) -> Option<ValuesLocation> {
        let prefix = if self.is_subchart { SUBCHART_PREFIX } else { "" };
        let version = self.chart_version.as_deref().and_then(parse_chart_version);
        (self.mode == InstallMode::Chart).then_some(ValuesLocation { prefix, version })
    }

    /// Returns a setting of this installation's release, or `None` if values do not apply.
    pub(crate) fn setting(
        &self,
        build: impl FnOnce(ValuesLocation) -> Option<HelmSetting>,
    ) -> Option<HelmSetting> {
        Some(build(self.values_location()?)?.in_release(self.release_ref()))
    }

    /// Returns the release. Its namespace is that of a component other than the worker, because
    /// `namespaceOverride` moves only the worker.
    pub(crate) fn release_ref(&self) -> ReleaseRef {
        let other = self.bundled().find(|(id, _)| *id != ComponentId::Worker);
        let namespace =
            other.map_or(self.namespace, |(_, other)| other.metadata.namespace.as_str());
        ReleaseRef { name: self.release.to_owned(), namespace: namespace.to_owned() }
    }

    /// Returns the version of the chart that the user has installed, if a label records a real one.
    pub(crate) fn top_chart_version(&self, snapshot: &Snapshot) -> Option<String> {
        let version = if self.is_subchart {
            gpustack_chart_version(snapshot, self)?
        } else {
            self.chart_version.as_deref()?
        };
        // A label cannot hold a `+`, so charts write `_` for it.
        (version != "0.0.0").then(|| version.replace('_', "+"))
    }

    /// Returns whether a GPUStack server in another cluster installed the chart here
    /// (`gpustack/k8s/values.py`, `_merge_helm_values`).
    pub(crate) fn is_registered_remotely(&self, snapshot: &Snapshot) -> bool {
        self.is_subchart && serving::find_releases(snapshot).is_empty()
    }

    /// Returns the Deployment of a component, if the installation has it.
    pub fn component(&self, id: ComponentId) -> Option<&'a Deployment> {
        self.components
            .iter()
            .find(|(component, _)| *component == id)
            .map(|(_, deployment)| *deployment)
    }

    /// Returns the component of this installation that the named Deployment runs.
    pub(crate) fn component_of(&self, namespace: &str, name: &str) -> Option<ComponentId> {
        self.components
            .iter()
            .find(|(_, deployment)| {
                deployment.metadata.namespace == namespace && deployment.metadata.name == name
            })
            .map(|(id, _)| *id)
    }

    /// Returns whether the installation or any of its bundled components is in the namespace.
    pub(crate) fn uses_namespace(&self, namespace: &str) -> bool {
        self.namespace == namespace
            || self.bundled().any(|(_, deployment)| deployment.metadata.namespace == namespace)
    }
}

/// Returns whether the API server uses this Service to reach the installation's worker or Kueue
/// (for webhooks and conversion, not the visibility API). Matches by name or by pod selector.
pub(crate) fn is_kueue_or_worker_service(
    snapshot: &Snapshot,
    install: &Install<'_>,
    namespace: &str,
    name: &str,
) -> bool {
    let worker = install
        .component(ComponentId::Worker)
        .map_or("gpustack-operator-worker", |deployment| deployment.metadata.name.as_str());
    if name == "kueue-webhook-service"
        && namespace == component_namespace(install, ComponentId::Kueue)
        || name == worker && namespace == component_namespace(install, ComponentId::Worker)
    {
        return true;
    }
    let Some(service) = snapshot.services.find(namespace, name) else {
        return false;
    };
    // The API server calls neither of these Services while handling a write.
    if name.contains("visibility") || name.contains("metrics") {
        return false;
    }
    let selector = &service.spec.selector;
    !selector.is_empty()
        && [ComponentId::Worker, ComponentId::Kueue]
            .into_iter()
            .filter_map(|id| install.component(id))
            .any(|deployment| {
                deployment.metadata.namespace == namespace
                    && selector.iter().all(|(key, value)| {
                        deployment.spec.template.metadata.labels.get_str(key) == Some(value)
                    })
            })
}

/// Returns the namespace of a component, or that of the installation if the component is absent.
fn component_namespace<'a>(install: &Install<'a>, id: ComponentId) -> &'a str {
    install
        .component(id)
        .map_or(install.namespace, |deployment| deployment.metadata.namespace.as_str())
}

/// Returns whether the named webhook configuration belongs to the worker.
pub(crate) fn is_worker_configuration(name: &str) -> bool {
    matches!(name, "gpustack-worker-mutation" | "gpustack-worker-validation")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    fn worker(namespace: &str, release: &str, component: &str) -> String {
        let labels = format!(
            "{{app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: \
                {component}, app.kubernetes.io/instance: {release}, helm.sh/chart: \
                gpustack-operator-0.11.2}}"
        );
        format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: gpustack-operator-worker, \
                namespace: {namespace}, labels: {labels}}}, spec: {{template: {{metadata: \
                {{labels: {labels}}}}}}}}}\n---\n"
        )
    }

    fn kueue_deployment_yaml(namespace: &str, release: &str) -> String {
        let labels = format!(
            "{{app.kubernetes.io/name: kueue, app.kubernetes.io/instance: {release}, \
                control-plane: controller-manager}}"
        );
        format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: kueue-controller-manager, \
                namespace: {namespace}, labels: {labels}}}, spec: {{template: {{metadata: \
                {{labels: {labels}}}}}}}}}\n---\n"
        )
    }

    fn csi(namespace: &str, app: &str, release: &str) -> String {
        format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {app}, namespace: \
                {namespace}}}, spec: {{template: {{metadata: {{labels: {{app: {app}, \
                app.kubernetes.io/instance: {release}}}}}}}}}}}\n---\n"
        )
    }

    fn describe_installs(
        snapshot: &Snapshot,
        release: Option<&str>,
        namespace: Option<&str>,
    ) -> Vec<String> {
        match find(snapshot, release, namespace) {
            Installations::None => vec!["none".to_owned()],
            Installations::One(install) => vec![describe_install(&install)],
            Installations::Several(installs) => installs.iter().map(describe_install).collect(),
            Installations::Unknown(missing) => vec![format!("unknown {}", missing.kind)],
        }
    }

    fn describe_install(install: &Install<'_>) -> String {
        let components: Vec<String> = install
            .components
            .iter()
            .map(|(id, deployment)| format!("{id:?}@{}", deployment.metadata.namespace))
            .collect();
        format!(
            "{}/{} {:?} {}",
            install.namespace,
            install.release,
            install.mode,
            components.join(" ")
        )
    }

    #[test]
    fn finds_the_operator_chart() {
        let cluster = snapshot(
            &(worker("ai", "my-rel", "operator")
                + &kueue_deployment_yaml("ai", "my-rel")
                + &csi("ai", "csi-s3-controller", "my-rel")
                + &csi("kube-system", "csi-nfs-controller", "nfs")),
        );
        assert_eq!(
            describe_installs(&cluster, None, None),
            ["ai/my-rel Chart Worker@ai Kueue@ai S3Controller@ai"]
        );
        assert_eq!(
            describe_installs(&cluster, Some("my-rel"), Some("ai")),
            ["ai/my-rel Chart Worker@ai Kueue@ai S3Controller@ai"]
        );
        assert_eq!(describe_installs(&cluster, Some("other"), None), ["none"]);
        assert_eq!(describe_installs(&cluster, None, Some("gpustack-system")), ["none"]);
        match find(&cluster, None, None) {
            Installations::One(install) => {
                assert_eq!(install.chart_version.as_deref(), Some("0.11.2"))
            }
            other => panic!("{other:?}"),
        }
    }

    fn values_prefix(release: &str, name: &str) -> Option<&'static str> {
        let text = worker("ai", release, "operator").replace("gpustack-operator-worker", name);
        let cluster = snapshot(&text);
        let Installations::One(install) = find(&cluster, None, None) else { panic!("{name}") };
        install.values_location().map(|location| location.prefix)
    }

    #[test]
    fn finds_the_operator_as_a_subchart() {
        assert_eq!(
            values_prefix("gpustack", "gpustack-operator-worker"),
            Some("gpustack-operator.")
        );
        assert_eq!(values_prefix("my-operator", "my-operator-worker"), Some("gpustack-operator."));
        for (release, name) in [
            ("gpustack", "gpustack-gpustack-operator-worker"),
            ("gpustack-operator", "gpustack-operator-worker"),
            ("ai", "renamed-worker"),
        ] {
            assert_eq!(values_prefix(release, name), Some(""), "{release} {name}");
        }
        let server = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s, namespace: ai, \
            labels: {helm.sh/chart: gpustack-chart-2.3.1, app.kubernetes.io/instance: \
            gpustack-operator}}}";
        let cluster = snapshot(&(worker("ai", "gpustack-operator", "operator") + server));
        let Installations::One(install) = find(&cluster, None, None) else { panic!() };
        assert_eq!(install.values_location().unwrap().prefix, "gpustack-operator.");
    }

    #[test]
    fn values_do_not_apply_without_helm() {
        let labels = "labels: {app.kubernetes.io/part-of: gpustack-operator, \
            app.kubernetes.io/component: operator}";
        let cluster = snapshot(&format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: gpustack-operator, \
                namespace: ai, {labels}}}, spec: {{template: {{metadata: {{{labels}}}}}}}}}"
        ));
        let Installations::One(install) = find(&cluster, None, None) else { panic!() };
        assert_eq!((install.mode, install.values_location()), (InstallMode::Image, None));
    }

    #[test]
    fn a_separate_kueue_is_covered_but_is_no_install() {
        assert_eq!(
            describe_installs(
                &snapshot(&kueue_deployment_yaml("kueue-system", "kueue")),
                None,
                None
            ),
            ["none"]
        );
        let with_worker = snapshot(
            &(kueue_deployment_yaml("kueue-system", "kueue")
                + &worker("gpustack-system", "gpustack-operator", "operator")),
        );
        assert_eq!(
            describe_installs(&with_worker, None, None),
            ["gpustack-system/gpustack-operator Chart Worker@gpustack-system Kueue@kueue-system"]
        );
        assert_eq!(describe_installs(&with_worker, None, Some("kueue-system")), ["none"]);
    }

    #[test]
    fn namespace_override_moves_only_the_worker() {
        let cluster =
            snapshot(&(worker("other", "r", "operator") + &kueue_deployment_yaml("ai", "r")));
        assert_eq!(
            describe_installs(&cluster, None, None),
            ["other/r Chart Worker@other Kueue@ai"]
        );
        assert_eq!(
            describe_installs(&cluster, None, Some("ai")),
            ["other/r Chart Worker@other Kueue@ai"]
        );
    }

    #[test]
    fn finds_several_installs() {
        let cluster = snapshot(
            &(worker("a", "r", "operator")
                + &kueue_deployment_yaml("a", "r")
                + &worker("b", "r", "operator")
                + &kueue_deployment_yaml("b", "r")),
        );
        assert_eq!(
            describe_installs(&cluster, None, None),
            ["a/r Chart Worker@a Kueue@a", "b/r Chart Worker@b Kueue@b"]
        );
        assert_eq!(describe_installs(&cluster, None, Some("b")), ["b/r Chart Worker@b Kueue@b"]);
    }

    #[test]
    fn finds_image_and_external_modes() {
        let image = snapshot(
            &(worker("gpustack-system", "x", "worker")
                + &kueue_deployment_yaml("gpustack-system", WORKER_MANAGED_RELEASE)),
        );
        assert_eq!(
            describe_installs(&image, None, None),
            [format!(
                "gpustack-system/{WORKER_MANAGED_RELEASE} Image Worker@gpustack-system Kueue@gpustack-system"
            )]
        );

        let fake = "{apiVersion: v1, kind: Service, metadata: {name: gpustack-operator-worker, \
            namespace: gpustack-system, labels: {gpustack.ai/fake-routing: 'true'}}}";
        let outside =
            snapshot(&(kueue_deployment_yaml("gpustack-system", WORKER_MANAGED_RELEASE) + fake));
        assert_eq!(
            describe_installs(&outside, None, None),
            [format!("gpustack-system/{WORKER_MANAGED_RELEASE} Outside Kueue@gpustack-system")]
        );

        let address = "{apiVersion: admissionregistration.k8s.io/v1, kind: \
            MutatingWebhookConfiguration, metadata: {name: gpustack-worker-mutation}, webhooks: \
            [{name: a, clientConfig: {url: 'https://10.0.0.7:31443/'}}]}";
        assert_eq!(
            describe_installs(&snapshot(address), None, None),
            [format!("gpustack-system/{WORKER_MANAGED_RELEASE} Outside ")]
        );
    }

    #[test]
    fn the_components_may_be_a_release_of_their_own() {
        let cluster = snapshot(
            &(worker("ai", "r", "operator") + &kueue_deployment_yaml("ai", WORKER_MANAGED_RELEASE)),
        );
        assert_eq!(describe_installs(&cluster, None, None), ["ai/r Chart Worker@ai Kueue@ai"]);
    }

    #[test]
    fn finds_an_install_without_its_worker() {
        let daemons = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: m, namespace: ai, \
            labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: \
            device-manager, app.kubernetes.io/instance: r}}}";
        assert_eq!(
            describe_installs(&snapshot(&(kueue_deployment_yaml("ai", "r") + daemons)), None, None),
            ["ai/r Chart Kueue@ai"]
        );
    }

    #[test]
    fn unread_objects_give_unknown() {
        let unread = snapshot_without(&[Kind::Deployment], "");
        assert_eq!(describe_installs(&unread, None, None), ["unknown deployments"]);
        assert_eq!(describe_installs(&unread, None, Some("ai")), ["unknown deployments"]);
    }

    fn kueue_service_yaml(name: &str) -> String {
        let selector = "{app.kubernetes.io/name: kueue, control-plane: controller-manager}";
        format!(
            "{{apiVersion: v1, kind: Service, metadata: {{name: {name}, namespace: ai}}, \
                    spec: {{selector: {selector}}}}}\n---\n"
        )
    }

    #[test]
    fn services_of_kueue_and_the_worker() {
        let cluster = snapshot(
            &(worker("ai", "r", "operator")
                + &kueue_deployment_yaml("ai", "r")
                + &kueue_service_yaml("renamed")
                + &kueue_service_yaml("kueue-visibility-server")),
        );
        let Installations::One(install) = find(&cluster, None, None) else { panic!() };
        let matches =
            |namespace, name| is_kueue_or_worker_service(&cluster, &install, namespace, name);
        assert!(
            matches("ai", "kueue-webhook-service")
                && matches("ai", "gpustack-operator-worker")
                && matches("ai", "renamed")
        );
        assert!(
            !matches("ai", "kueue-visibility-server")
                && !matches("kueue-system", "kueue-webhook-service")
                && !matches("ai", "other")
        );
    }
}
