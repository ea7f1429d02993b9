//! The input of a recommendation: a component's current settings, and what its chart can set.

use crate::cluster::objects::{Deployment, LabelSelector, Pod, PodSpec, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::components::{ComponentId, LossImpact, NAME_LABEL, PART_OF_LABEL};
use crate::gpustack::serving::ServingComponent;
use crate::gpustack::setting::RELEASE_NAME_ANNOTATION;
use crate::gpustack::setting::ValuesLocation;
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::kubernetes::{host_ports, selectors};

use super::{Budget, MAX_USEFUL_NODES, Settings, tolerations};

const GATEWAY_MINIMUM_KEY: &str = "higress-core.gateway.autoscaling.minReplicas";

/// The keys that the installed chart has for a component, without the prefix of a parent chart.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ChartKeys {
    pub replicas: Option<&'static str>,
    /// The key of the PDB, and the field that enables it.
    pub budget: Option<(&'static str, &'static str)>,
    pub strategy: Option<&'static str>,
    pub spread: Option<&'static str>,
    pub affinity: Option<&'static str>,
    pub tolerations: Option<&'static str>,
}

/// A Deployment of GPUStack's charts, which is installed or planned.
#[derive(Clone, Debug, Default)]
pub(crate) struct Subject {
    /// `None` for a part of the gateway.
    pub id: Option<ComponentId>,
    /// `None` if it is only planned.
    pub key: Option<WorkloadKey>,
    pub keys: ChartKeys,
    pub current: Settings,
    pub binds_host_port: bool,
    /// Whether PDBs were not read, so that it may have one.
    pub(super) is_budget_unknown: bool,
    /// Whether the snapshot controller gets the same affinity, so that it would avoid these pods.
    pub(super) shares_affinity: bool,
    /// The number of replicas above which it becomes no more available.
    pub(super) useful_replicas: usize,
    /// The maximum of its autoscaler, or 0.
    pub(super) autoscaler_maximum: usize,
    pub(super) labels: StringMap,
    /// The selector for new placement rules.
    pub(super) selector: LabelSelector,
    pub(super) spec: PodSpec,
}

/// Returns the key that renames a component, and the pod label that has the name.
pub(crate) const fn name_override(id: ComponentId) -> Option<(&'static str, &'static str)> {
    match id {
        ComponentId::Kueue => Some(("kueue.nameOverride", NAME_LABEL)),
        ComponentId::NfsController => Some(("csi-driver-nfs.controller.name", "app")),
        ComponentId::S3Controller => Some(("csi-driver-s3.controller.name", "app")),
        _ => None,
    }
}

/// Returns the labels that select a component's pods, whatever the name of its release.
const fn default_labels(id: ComponentId) -> &'static [(&'static str, &'static str)] {
    match id {
        ComponentId::Worker => &[(PART_OF_LABEL, "gpustack-operator")],
        ComponentId::Kueue => &[(NAME_LABEL, "kueue"), ("control-plane", "controller-manager")],
        ComponentId::NfdMaster => &[(NAME_LABEL, "node-feature-discovery"), ("role", "master")],
        ComponentId::NfdGc => &[(NAME_LABEL, "node-feature-discovery"), ("role", "gc")],
        ComponentId::NfsController => &[("app", "csi-nfs-controller")],
        ComponentId::S3Controller => &[("app", "csi-s3-controller")],
        ComponentId::SnapshotController => &[("app", "snapshot-controller")],
    }
}

impl Subject {
    /// Describes a component with the chart's defaults. `name` is the value of its [`name_override`].
    pub(crate) fn planned(id: ComponentId, location: ValuesLocation, name: Option<&str>) -> Self {
        let name_label = name_override(id).map(|(_, label)| label);
        let labels = default_labels(id).iter().map(|&(key, default)| match name {
            Some(name) if name_label == Some(key) => (key, name),
            _ => (key, default),
        });
        let labels: StringMap = labels.collect();
        let strategy_key = id.info().strategy_key;
        let current = Settings {
            replicas: 1,
            recreates: strategy_key.is_some_and(|key| location.required_version(key).is_none()),
            tolerations: tolerations::defaults(),
            ..Settings::default()
        };
        let selector = LabelSelector { match_labels: labels.clone(), ..LabelSelector::default() };
        Self { current, labels, selector, ..Self::default() }.in_operator_chart(id, location)
    }

    /// Describes an installed component of the operator.
    pub(crate) fn installed(
        snapshot: &Snapshot,
        id: ComponentId,
        location: ValuesLocation,
        deployment: &Deployment,
    ) -> Self {
        let mut subject =
            Self::from_deployment(snapshot, deployment).in_operator_chart(id, location);
        // NFD's chart turns the election on with the second replica.
        if id != ComponentId::NfdMaster && id.elections(deployment).is_empty() {
            subject.useful_replicas = 1;
        }
        if id == ComponentId::Worker {
            return subject;
        }
        if id == ComponentId::NfsController {
            let others = snapshot.deployments.loaded_in_namespace(&deployment.metadata.namespace);
            let mut ids = others.iter().filter_map(ComponentId::from_deployment);
            subject.shares_affinity = ids.any(|other| other == ComponentId::SnapshotController);
        }
        let portable = Self::planned(id, location, subject.name()).selector;
        if selectors::matches(&portable, &subject.labels) {
            subject.selector = portable;
        }
        subject
    }

    /// Describes a component that was installed from its own chart, or without Helm. The operator's
    /// chart bundles those charts, so their keys differ only in the prefix.
    pub(crate) fn in_own_chart(
        snapshot: &Snapshot,
        id: ComponentId,
        deployment: &Deployment,
    ) -> Self {
        let mut subject = Self::installed(snapshot, id, ValuesLocation::default(), deployment);
        let own = |key: &'static str| key.split_once('.').map_or(key, |(_, rest)| rest);
        let bundled = subject.keys;
        subject.keys = ChartKeys {
            replicas: bundled.replicas.map(own),
            budget: bundled.budget.map(|(key, switch)| (own(key), switch)),
            strategy: bundled.strategy.map(own),
            // GPUStack has added this key to its copy of the NFS chart.
            spread: if id == ComponentId::NfsController { None } else { bundled.spread.map(own) },
            affinity: bundled.affinity.map(own),
            tolerations: bundled.tolerations.map(own),
        };
        subject
    }

    /// Describes a part of the gateway, in GPUStack's own chart.
    pub(crate) fn serving(
        snapshot: &Snapshot,
        part: ServingComponent,
        deployment: &Deployment,
    ) -> Self {
        let keys = ChartKeys {
            replicas: part.replicas_key(),
            affinity: part.affinity_key(),
            ..ChartKeys::default()
        };
        let mut subject =
            Self { keys, useful_replicas: 2, ..Self::from_deployment(snapshot, deployment) };

        // With its own autoscaler, the chart ignores the key of the replicas.
        let release = deployment.metadata.annotations.get_str(RELEASE_NAME_ANNOTATION);
        if part == ServingComponent::Gateway
            && let Some(scaler) =
                find_autoscaler(snapshot, &WorkloadKey::from_deployment(deployment))
            && scaler.metadata.annotations.get_str(RELEASE_NAME_ANNOTATION) == release
        {
            subject.keys.replicas = Some(GATEWAY_MINIMUM_KEY);
            subject.current.replicas =
                scaler.spec.min_replicas.unwrap_or(1).try_into().unwrap_or(1);
        }
        subject
    }

    /// Returns the name in its pods' labels, if the chart can change that.
    pub(crate) fn name(&self) -> Option<&str> {
        self.labels.get_str(name_override(self.id?)?.1)
    }

    /// Returns the replicas, or the maximum of its autoscaler.
    pub(super) fn most_replicas(&self) -> usize {
        self.current.replicas.max(self.autoscaler_maximum)
    }

    pub(super) fn owns(&self, pod: &Pod) -> bool {
        self.key.as_ref().is_some_and(|key| key.namespace == pod.metadata.namespace.as_str())
            && selectors::matches(&self.selector, &pod.metadata.labels)
    }

    fn from_deployment(snapshot: &Snapshot, deployment: &Deployment) -> Self {
        let (meta, template) = (&deployment.metadata, &deployment.spec.template);
        let key = WorkloadKey::new("Deployment", &meta.namespace, &meta.name);
        let maximum = find_autoscaler(snapshot, &key).map_or(0, |scaler| scaler.spec.max_replicas);
        let current = Settings {
            replicas: deployment.spec.replicas.unwrap_or(1).try_into().unwrap_or(0),
            budget: current_budget(snapshot, deployment),
            recreates: deployment.spec.strategy.kind == "Recreate",
            spread: template.spec.topology_spread_constraints.to_vec(),
            affinity: (*template.spec.affinity).clone(),
            tolerations: template.spec.tolerations.to_vec(),
        };
        Self {
            current,
            key: Some(key),
            binds_host_port: !host_ports::bound_ports(&template.spec).is_empty(),
            is_budget_unknown: snapshot.budgets.in_namespace(&meta.namespace).is_err(),
            autoscaler_maximum: maximum.try_into().unwrap_or(0),
            labels: StringMap::clone(&template.metadata.labels),
            selector: deployment.spec.selector.clone(),
            spec: PodSpec::clone(&template.spec),
            ..Self::default()
        }
    }

    fn in_operator_chart(self, id: ComponentId, location: ValuesLocation) -> Self {
        let info = id.info();
        let has_key = |key: &&str| location.required_version(key).is_none();
        let mut keys = ChartKeys {
            replicas: Some(info.replicas_key).filter(has_key),
            budget: info.budget.filter(|(key, _)| has_key(key)),
            strategy: info.strategy_key.filter(has_key),
            // A rendered constraint proves that the chart has the key.
            spread: info.spread_key.filter(|key| has_key(key) || !self.current.spread.is_empty()),
            affinity: info.affinity_key.filter(has_key),
            tolerations: Some(info.tolerations_key).filter(has_key),
        };
        // The worker uses `Recreate` on purpose, because two versions of its API conflict.
        if id == ComponentId::Worker {
            keys.strategy = None;
        }

        let binds_host_port = self.binds_host_port || info.health_port_key.is_some();
        let useful_replicas = match info.loss {
            _ if keys.replicas.is_none() || binds_host_port && keys.spread.is_none() => 1,
            LossImpact::Housekeeping => 1,
            // A webhook should survive the failure of one node during the drain of another.
            LossImpact::ApiRequests if !binds_host_port => MAX_USEFUL_NODES,
            _ => 2,
        };
        Self { id: Some(id), keys, binds_host_port, useful_replicas, ..self }
    }
}

fn current_budget(snapshot: &Snapshot, deployment: &Deployment) -> Budget {
    let labels = &deployment.spec.template.metadata.labels;
    let mut budgets = snapshot.budgets.loaded_in_namespace(&deployment.metadata.namespace).iter();
    let Some(budget) = budgets.find(|budget| {
        budget.spec.selector.as_ref().is_some_and(|selector| selectors::matches(selector, labels))
    }) else {
        return Budget::Off;
    };

    // Kueue's chart names its PDB `NAME-manager-pdb`, and the others name it as the Deployment.
    let (meta, own) = (&budget.metadata, &deployment.metadata);
    let has_charts_name = match own.name.strip_suffix("-controller-manager") {
        Some(prefix) => meta.name == format!("{prefix}-manager-pdb"),
        None => meta.name == own.name,
    };
    let is_from_chart = match own.annotations.get_str(RELEASE_NAME_ANNOTATION) {
        Some(release) => meta.annotations.get_str(RELEASE_NAME_ANNOTATION) == Some(release),
        None => has_charts_name,
    };
    match &budget.spec.min_available {
        Some(minimum) if is_from_chart => Budget::MinAvailable(minimum.clone()),
        _ => Budget::Custom,
    }
}
