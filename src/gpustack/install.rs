//! Discovers GPUStack installations in a snapshot.

use std::collections::BTreeSet;

use crate::cluster::objects::{Deployment, Meta};
use crate::cluster::snapshot::{NotRead, Snapshot};

use super::components::{COMPONENT, ComponentId, INSTANCE, PART_OF};
use super::serving;
use super::setting::{CARRIED_BELOW, Home, version};

/// The release that the worker creates for the other components if no chart release includes them.
const OWN_RELEASE: &str = "gpustack-operator-device-manager";
/// Default namespace of an installation.
pub const DEFAULT_NAMESPACE: &str = "gpustack-system";
/// Label that holds the chart's name and version.
const CHART: &str = "helm.sh/chart";
/// Label on the Service that represents workers running outside the cluster.
const FAKE_ROUTING: &str = "gpustack.ai/fake-routing";

/// How the worker was deployed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mode {
    /// The operator chart, with all components in one release.
    Chart,
    /// GPUStack's server renders the worker, which installs the rest. No Helm values can be set.
    Image,
    /// The worker runs outside the cluster and is called by URL.
    Outside,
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
    pub mode: Mode,
    /// Whether the release is of GPUStack's own chart, which has the operator chart as a subchart.
    pub carried: bool,
    /// The components that run as Deployments, in the order of [`ComponentId::ALL`].
    pub components: Vec<(ComponentId, &'a Deployment)>,
}

/// The result of searching for installations.
#[derive(Clone, Debug)]
pub enum Found<'a> {
    /// Exactly one installation.
    One(Install<'a>),
    /// No installation, and enough was read to be sure of that.
    None,
    /// Several installations, sorted by namespace and release.
    Several(Vec<Install<'a>>),
    /// The objects needed to decide were not read.
    Unknown(NotRead),
}

impl<'a> Found<'a> {
    /// Returns the installation if exactly one was found.
    pub fn one(&self) -> Option<&Install<'a>> {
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
///
/// Requires the Deployments of the given namespace to have been read, or all Deployments if no
/// namespace is given.
pub fn find<'a>(
    snapshot: &'a Snapshot,
    release: Option<&str>,
    namespace: Option<&str>,
) -> Found<'a> {
    let read = match namespace {
        Some(namespace) => snapshot.deployments.in_namespace(namespace).map(|_| ()),
        None => snapshot.deployments.all().map(|_| ()),
    };
    if let Err(missing) = read {
        return Found::Unknown(missing);
    }
    let mut installs: Vec<Install<'a>> = installs(snapshot)
        .into_iter()
        .filter(|install| release.is_none_or(|release| install.release == release))
        .filter(|install| namespace.is_none_or(|namespace| install.lies_in(namespace)))
        .collect();
    if installs.is_empty() {
        installs.extend(
            own_chart(snapshot)
                .into_iter()
                .filter(|install| release.is_none_or(|release| install.release == release))
                .filter(|install| namespace.is_none_or(|namespace| install.lies_in(namespace))),
        );
    }
    match installs.len() {
        0 => Found::None,
        1 => installs.pop().map_or(Found::None, Found::One),
        _ => Found::Several(installs),
    }
}

/// Finds GPUStack's own chart installed without the operator: the server and its companions.
fn own_chart(snapshot: &Snapshot) -> Option<Install<'_>> {
    let (release, namespace) = serving::release(snapshot)?;
    let components = Vec::new();
    Some(Install {
        release,
        namespace,
        chart_version: None,
        mode: Mode::Image,
        carried: true,
        components,
    })
}

fn installs(snapshot: &Snapshot) -> Vec<Install<'_>> {
    let deployments: Vec<(ComponentId, &Deployment)> = snapshot
        .deployments
        .seen()
        .iter()
        .filter_map(|deployment| Some((ComponentId::of(deployment)?, deployment)))
        .collect();
    let outside = called_by_address(snapshot)
        || snapshot.services.seen().iter().any(|service| fake(&service.metadata));

    // The namespace and release of each installation that there is evidence for.
    let mut anchors: BTreeSet<(&str, &str)> = BTreeSet::new();
    for (_, deployment) in deployments.iter().filter(|(id, _)| *id == ComponentId::Worker) {
        anchors.insert((&deployment.metadata.namespace, release_of_worker(deployment)));
    }
    let own = deployments
        .iter()
        .filter(|(_, deployment)| instance(deployment) == Some(OWN_RELEASE))
        .map(|(_, deployment)| &deployment.metadata);
    let daemons = snapshot.daemon_sets.seen().iter().map(|set| &set.metadata).filter(|meta| {
        meta.labels.text(PART_OF) == Some("gpustack-operator")
            && matches!(meta.labels.text(COMPONENT), Some("device-manager" | "model-manager"))
    });
    let rest: Vec<(&str, &str)> = own
        .chain(daemons)
        .map(|meta| (meta.namespace.as_str(), meta.labels.text(INSTANCE).unwrap_or(OWN_RELEASE)))
        .collect();
    for (namespace, release) in rest {
        // Before the chart had subcharts, the worker installed the components as a second release
        // in its namespace. That is not a separate installation.
        if !anchors.iter().any(|anchor| anchor.1 == release || anchor.0 == namespace) {
            anchors.insert((namespace, release));
        }
    }
    if anchors.is_empty() {
        let fakes = snapshot
            .services
            .seen()
            .iter()
            .map(|service| &service.metadata)
            .filter(|meta| fake(meta));
        anchors.extend(fakes.map(|meta| (meta.namespace.as_str(), OWN_RELEASE)));
        if anchors.is_empty() && outside {
            anchors.insert((DEFAULT_NAMESPACE, OWN_RELEASE));
        }
    }

    let mut installs: Vec<Install<'_>> =
        anchors.iter().map(|anchor| assemble(*anchor, &anchors, &deployments, outside)).collect();
    for install in &mut installs {
        install.carried = install.carried || beside_gpustack(snapshot, install);
    }
    installs
}

/// Returns whether any object of the release was rendered by GPUStack's own chart.
fn beside_gpustack(snapshot: &Snapshot, install: &Install<'_>) -> bool {
    let sets = snapshot.stateful_sets.seen().iter().map(|set| &set.metadata);
    let daemons = snapshot.daemon_sets.seen().iter().map(|set| &set.metadata);
    let services = snapshot.services.seen().iter().map(|service| &service.metadata);
    sets.chain(daemons).chain(services).any(|meta| {
        meta.namespace == install.namespace
            && meta.labels.text(INSTANCE) == Some(install.release)
            && meta.labels.text(CHART).is_some_and(|chart| chart.starts_with("gpustack-chart-"))
    })
}

fn assemble<'a>(
    (namespace, release): (&'a str, &'a str),
    anchors: &BTreeSet<(&str, &str)>,
    deployments: &[(ComponentId, &'a Deployment)],
    outside: bool,
) -> Install<'a> {
    let alone = anchors.iter().filter(|anchor| anchor.1 == release).count() == 1;
    let mut components: Vec<(ComponentId, &Deployment)> = deployments
        .iter()
        .copied()
        .filter(|(id, deployment)| {
            let here = deployment.metadata.namespace == namespace;
            let elsewhere = anchors.iter().any(|anchor| anchor.0 == deployment.metadata.namespace);
            match (id, instance(deployment)) {
                (ComponentId::Worker, _) => here && release_of_worker(deployment) == release,
                (_, Some(instance)) if here => instance == release || instance == OWN_RELEASE,
                (_, Some(instance)) => instance == release && alone && !elsewhere,
                // Some templates do not set the release label.
                (_, None) => here,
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
        _ if outside => Mode::Outside,
        Some(worker) if rendered(worker) => Mode::Image,
        None if release == OWN_RELEASE => Mode::Image,
        _ => Mode::Chart,
    };
    let chart_version = worker
        .and_then(|worker| worker.metadata.labels.text(CHART))
        .and_then(|chart| chart.strip_prefix("gpustack-operator-"))
        .map(str::to_owned);
    let carried = worker.is_some_and(|worker| carried(worker, release));
    Install { release, namespace, chart_version, mode, carried, components }
}

/// Returns whether the worker's name shows that the operator chart was installed as a subchart of
/// GPUStack's own chart.
///
/// As a subchart it is named `operator`. In both cases the release name is prepended to the chart
/// name unless it already contains it (`gpustack-operator.fullname` in the chart's `_helpers.tpl`).
fn carried(worker: &Deployment, release: &str) -> bool {
    let named = |chart: &str| match release.contains(chart) {
        true => format!("{release}-worker"),
        false => format!("{release}-{chart}-worker"),
    };
    let name = &worker.metadata.name;
    *name == named("operator") && *name != named("gpustack-operator")
}

/// Returns whether GPUStack's server, or a Job of its chart, rendered the worker. The evidence is
/// the component label, or the absence of any Helm metadata.
fn rendered(worker: &Deployment) -> bool {
    let (own, pods) = (&worker.metadata, &worker.spec.template.metadata);
    let chart = own.labels.text(CHART).or_else(|| pods.labels.text(CHART));
    pods.labels.text(COMPONENT) == Some("worker")
        || instance(worker).is_none()
            && chart.is_none()
            && own.annotations.text("meta.helm.sh/release-name").is_none()
}

/// Returns the release that contains the worker's components.
fn release_of_worker(worker: &Deployment) -> &str {
    match instance(worker) {
        _ if rendered(worker) => OWN_RELEASE,
        Some(instance) => instance,
        None => worker
            .metadata
            .annotations
            .text("meta.helm.sh/release-name")
            .unwrap_or("gpustack-operator"),
    }
}

/// Returns the release label of the Deployment, falling back to its pod template because the S3
/// driver's Deployment has no such label.
fn instance(deployment: &Deployment) -> Option<&str> {
    deployment
        .metadata
        .labels
        .text(INSTANCE)
        .or_else(|| deployment.spec.template.metadata.labels.text(INSTANCE))
}

fn fake(meta: &Meta) -> bool {
    meta.labels.text(FAKE_ROUTING) == Some("true")
}

/// Returns whether any of the worker's webhooks is called by URL, which indicates that the worker
/// runs outside the cluster.
pub fn called_by_address(snapshot: &Snapshot) -> bool {
    let configurations =
        snapshot.mutating_webhooks.seen().iter().chain(snapshot.validating_webhooks.seen());
    configurations
        .filter(|configuration| is_worker_configuration(&configuration.metadata.name))
        .flat_map(|configuration| &configuration.webhooks)
        .any(|webhook| {
            webhook.client_config.service.is_none() && webhook.client_config.url.is_some()
        })
}

impl<'a> Install<'a> {
    /// Returns where this installation's Helm values are set, or `None` if values do not apply.
    pub fn home(&self) -> Option<Home> {
        let below = if self.carried { CARRIED_BELOW } else { "" };
        let version = self.chart_version.as_deref().and_then(version);
        (self.mode == Mode::Chart).then_some(Home { below, version })
    }

    /// Returns whether a GPUStack server in another cluster installed the chart here
    /// (`gpustack/k8s/values.py`, `_merge_helm_values`).
    pub fn registered(&self, snapshot: &Snapshot) -> bool {
        self.carried && serving::release(snapshot).is_none()
    }

    /// Returns the Deployment of a component, if the installation has it.
    pub fn component(&self, id: ComponentId) -> Option<&'a Deployment> {
        self.components.iter().find(|(found, _)| *found == id).map(|(_, deployment)| *deployment)
    }

    /// Returns the component of this installation that the named Deployment runs.
    pub fn component_of(&self, namespace: &str, name: &str) -> Option<ComponentId> {
        self.components
            .iter()
            .find(|(_, deployment)| {
                deployment.metadata.namespace == namespace && deployment.metadata.name == name
            })
            .map(|(id, _)| *id)
    }

    /// Returns whether the installation or any of its components is in the namespace.
    pub fn lies_in(&self, namespace: &str) -> bool {
        self.namespace == namespace
            || self
                .components
                .iter()
                .any(|(_, deployment)| deployment.metadata.namespace == namespace)
    }
}

/// Returns whether the API server uses this Service to reach the installation's worker or Kueue
/// (for webhooks and conversion, not the visibility API). Matches by name or by pod selector.
pub fn is_kueue_or_worker_service(
    snapshot: &Snapshot,
    install: &Install<'_>,
    namespace: &str,
    name: &str,
) -> bool {
    let place = |id| {
        install
            .component(id)
            .map_or(install.namespace, |deployment| deployment.metadata.namespace.as_str())
    };
    let worker = install
        .component(ComponentId::Worker)
        .map_or("gpustack-operator-worker", |deployment| deployment.metadata.name.as_str());
    if name == "kueue-webhook-service" && namespace == place(ComponentId::Kueue)
        || name == worker && namespace == place(ComponentId::Worker)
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
                        deployment.spec.template.metadata.labels.text(key) == Some(value)
                    })
            })
}

/// Returns whether the named webhook configuration belongs to the worker.
pub fn is_worker_configuration(name: &str) -> bool {
    matches!(name, "gpustack-worker-mutation" | "gpustack-worker-validation")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::testing::{snapshot, without};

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

    fn kueue(namespace: &str, release: &str) -> String {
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

    fn told(snapshot: &Snapshot, release: Option<&str>, namespace: Option<&str>) -> Vec<String> {
        let tell = |install: &Install<'_>| {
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
        };
        match find(snapshot, release, namespace) {
            Found::None => vec!["none".to_owned()],
            Found::One(install) => vec![tell(&install)],
            Found::Several(installs) => installs.iter().map(tell).collect(),
            Found::Unknown(missing) => vec![format!("unknown {}", missing.kind)],
        }
    }

    #[test]
    fn the_chart() {
        let cluster = snapshot(
            &(worker("ai", "my-rel", "operator")
                + &kueue("ai", "my-rel")
                + &csi("ai", "csi-s3-controller", "my-rel")
                + &csi("kube-system", "csi-nfs-controller", "nfs")),
        );
        assert_eq!(
            told(&cluster, None, None),
            ["ai/my-rel Chart Worker@ai Kueue@ai S3Controller@ai"]
        );
        assert_eq!(
            told(&cluster, Some("my-rel"), Some("ai")),
            ["ai/my-rel Chart Worker@ai Kueue@ai S3Controller@ai"]
        );
        assert_eq!(told(&cluster, Some("other"), None), ["none"]);
        assert_eq!(told(&cluster, None, Some("gpustack-system")), ["none"]);
        match find(&cluster, None, None) {
            Found::One(install) => assert_eq!(install.chart_version.as_deref(), Some("0.11.2")),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_chart_within_gpustacks_own() {
        let below = |release: &str, name: &str| {
            let text = worker("ai", release, "operator").replace("gpustack-operator-worker", name);
            let cluster = snapshot(&text);
            let Found::One(install) = find(&cluster, None, None) else { panic!("{name}") };
            install.home().map(|home| home.below)
        };
        assert_eq!(below("gpustack", "gpustack-operator-worker"), Some("gpustack-operator."));
        assert_eq!(below("my-operator", "my-operator-worker"), Some("gpustack-operator."));
        for (release, name) in [
            ("gpustack", "gpustack-gpustack-operator-worker"),
            ("gpustack-operator", "gpustack-operator-worker"),
            ("ai", "renamed-worker"),
        ] {
            assert_eq!(below(release, name), Some(""), "{release} {name}");
        }
        let server = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s, namespace: ai, \
            labels: {helm.sh/chart: gpustack-chart-2.3.1, app.kubernetes.io/instance: \
            gpustack-operator}}}";
        let cluster = snapshot(&(worker("ai", "gpustack-operator", "operator") + server));
        let Found::One(install) = find(&cluster, None, None) else { panic!() };
        assert_eq!(install.home().unwrap().below, "gpustack-operator.");
    }

    #[test]
    fn no_values_reach_what_helm_did_not_render() {
        let labels = "labels: {app.kubernetes.io/part-of: gpustack-operator, \
            app.kubernetes.io/component: operator}";
        let cluster = snapshot(&format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: gpustack-operator, \
                namespace: ai, {labels}}}, spec: {{template: {{metadata: {{{labels}}}}}}}}}"
        ));
        let Found::One(install) = find(&cluster, None, None) else { panic!() };
        assert_eq!((install.mode, install.home()), (Mode::Image, None));
    }

    #[test]
    fn somebodys_own_kueue_is_no_install() {
        assert_eq!(told(&snapshot(&kueue("kueue-system", "kueue")), None, None), ["none"]);
        let beside = snapshot(
            &(kueue("kueue-system", "kueue")
                + &worker("gpustack-system", "gpustack-operator", "operator")),
        );
        assert_eq!(
            told(&beside, None, None),
            ["gpustack-system/gpustack-operator Chart Worker@gpustack-system"]
        );
    }

    #[test]
    fn a_namespace_override_moves_the_worker_alone() {
        let cluster = snapshot(&(worker("other", "r", "operator") + &kueue("ai", "r")));
        assert_eq!(told(&cluster, None, None), ["other/r Chart Worker@other Kueue@ai"]);
        assert_eq!(told(&cluster, None, Some("ai")), ["other/r Chart Worker@other Kueue@ai"]);
    }

    #[test]
    fn several() {
        let cluster = snapshot(
            &(worker("a", "r", "operator")
                + &kueue("a", "r")
                + &worker("b", "r", "operator")
                + &kueue("b", "r")),
        );
        assert_eq!(
            told(&cluster, None, None),
            ["a/r Chart Worker@a Kueue@a", "b/r Chart Worker@b Kueue@b"]
        );
        assert_eq!(told(&cluster, None, Some("b")), ["b/r Chart Worker@b Kueue@b"]);
    }

    #[test]
    fn the_other_topologies() {
        let image = snapshot(
            &(worker("gpustack-system", "x", "worker") + &kueue("gpustack-system", OWN_RELEASE)),
        );
        assert_eq!(
            told(&image, None, None),
            [format!(
                "gpustack-system/{OWN_RELEASE} Image Worker@gpustack-system Kueue@gpustack-system"
            )]
        );

        let fake = "{apiVersion: v1, kind: Service, metadata: {name: gpustack-operator-worker, \
            namespace: gpustack-system, labels: {gpustack.ai/fake-routing: 'true'}}}";
        let outside = snapshot(&(kueue("gpustack-system", OWN_RELEASE) + fake));
        assert_eq!(
            told(&outside, None, None),
            [format!("gpustack-system/{OWN_RELEASE} Outside Kueue@gpustack-system")]
        );

        let address = "{apiVersion: admissionregistration.k8s.io/v1, kind: \
            MutatingWebhookConfiguration, metadata: {name: gpustack-worker-mutation}, webhooks: \
            [{name: a, clientConfig: {url: 'https://10.0.0.7:31443/'}}]}";
        assert_eq!(
            told(&snapshot(address), None, None),
            [format!("gpustack-system/{OWN_RELEASE} Outside ")]
        );
    }

    #[test]
    fn the_components_may_be_a_release_of_their_own() {
        let cluster = snapshot(&(worker("ai", "r", "operator") + &kueue("ai", OWN_RELEASE)));
        assert_eq!(told(&cluster, None, None), ["ai/r Chart Worker@ai Kueue@ai"]);
    }

    #[test]
    fn a_worker_that_is_gone_is_still_an_install() {
        let daemons = "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: m, namespace: ai, \
            labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: \
            device-manager, app.kubernetes.io/instance: r}}}";
        assert_eq!(
            told(&snapshot(&(kueue("ai", "r") + daemons)), None, None),
            ["ai/r Chart Kueue@ai"]
        );
    }

    #[test]
    fn what_was_not_read() {
        let unread = without(&[Kind::Deployment], "");
        assert_eq!(told(&unread, None, None), ["unknown deployments"]);
        assert_eq!(told(&unread, None, Some("ai")), ["unknown deployments"]);
    }

    #[test]
    fn services_of_kueue_and_the_worker() {
        let selector = "{app.kubernetes.io/name: kueue, control-plane: controller-manager}";
        let service = |name: &str| {
            format!(
                "{{apiVersion: v1, kind: Service, metadata: {{name: {name}, namespace: ai}}, \
                    spec: {{selector: {selector}}}}}\n---\n"
            )
        };
        let cluster = snapshot(
            &(worker("ai", "r", "operator")
                + &kueue("ai", "r")
                + &service("renamed")
                + &service("kueue-visibility-server")),
        );
        let Found::One(install) = find(&cluster, None, None) else { panic!() };
        let is = |namespace, name| is_kueue_or_worker_service(&cluster, &install, namespace, name);
        assert!(
            is("ai", "kueue-webhook-service")
                && is("ai", "gpustack-operator-worker")
                && is("ai", "renamed")
        );
        assert!(
            !is("ai", "kueue-visibility-server")
                && !is("kueue-system", "kueue-webhook-service")
                && !is("ai", "other")
        );
    }
}
