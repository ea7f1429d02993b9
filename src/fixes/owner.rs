//! Finds out who applies an object again, and so where a lasting change has to be made.

use crate::catalog::charts::Chart;
use crate::catalog::{operators, scalable};
use crate::cluster::objects::{Meta, OPENSHIFT_RELEASE_ANNOTATION, OwnedField, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::fix::NextApply;
use crate::document::helm_values::ReleaseRef;
use crate::gpustack::components::ComponentId;
use crate::gpustack::node_agents::NodeAgent;
use crate::gpustack::setting::RELEASE_NAME_ANNOTATION;
use crate::gpustack::{install, serving};
use crate::kubernetes::workloads::{WorkloadKey, pod_template};

use super::{Blocker, Cost, FixContext};

const RELEASE_NAMESPACE_ANNOTATION: &str = "meta.helm.sh/release-namespace";
const CHART_LABEL: &str = "helm.sh/chart";

/// The addon manager applies an object with this label every minute (kubernetes/kubernetes:
/// `cluster/addons/addon-manager/README.md`).
const ADDON_MODE: (&str, &str) = ("addonmanager.kubernetes.io/mode", "Reconcile");

/// OpenShift reserves these namespaces. Its operators apply their operands without an owner
/// reference (openshift/library-go: `pkg/operator/resource/resourceapply/apps.go`).
const OPENSHIFT_NAMESPACE_PREFIX: &str = "openshift-";

/// The owner of an object's spec.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Owner {
    Nobody,
    /// One of GPUStack's charts, whose values are known.
    GpuStack,
    /// The Helm release with this name.
    Helm(String),
    GitOps {
        program: &'static str,
        application: String,
    },
    /// A custom resource, as `KIND/NAME`.
    Operator(String),
    Platform(&'static str),
}

impl Owner {
    pub(crate) fn of_object(snapshot: &Snapshot, meta: &Meta) -> Self {
        if let Some(resource) = operators::owning_resource_of(snapshot, meta) {
            Self::Operator(resource.to_string())
        } else if meta.annotations.contains_key(OPENSHIFT_RELEASE_ANNOTATION) {
            Self::Platform("OpenShift's cluster version operator")
        } else if let Some((program, application)) = operators::gitops_application(meta) {
            Self::GitOps { program, application: application.to_owned() }
        } else if let Some(release) = meta.annotations.get_str(RELEASE_NAME_ANNOTATION) {
            Self::Helm(release.to_owned())
        } else if meta.namespace.starts_with(OPENSHIFT_NAMESPACE_PREFIX) {
            Self::Platform("one of OpenShift's operators")
        } else if meta.labels.get_str(ADDON_MODE.0) == Some(ADDON_MODE.1) {
            Self::Platform("the addon manager")
        } else {
            Self::Nobody
        }
    }

    pub(crate) fn of_workload(context: FixContext<'_>, key: &WorkloadKey) -> Self {
        let snapshot = context.snapshot;
        let is_known = context.component(key).is_some()
            || serving::identify_component(snapshot, key).is_some();
        match operators::workload_metadata(snapshot, key).map(|it| Self::of_object(snapshot, it)) {
            Some(Self::Helm(_)) if is_known => Self::GpuStack,
            owner => owner.unwrap_or(Self::Nobody),
        }
    }

    /// Returns the cost of changing `field` with kubectl, if it has one.
    ///
    /// # Errors
    /// Fails if the owner reverts the change, and has no source that the user edits.
    pub(crate) fn cost_of_editing(self, field: &'static str) -> Result<Option<Cost>, Blocker> {
        match self {
            Self::Nobody | Self::GpuStack => Ok(None),
            Self::Helm(release) => Ok(Some(Cost::Helm(release, NextApply::Undoes))),
            Self::GitOps { program, application } => Ok(Some(Cost::Git { program, application })),
            Self::Operator(owner) => Err(Blocker::Operator { owner, field }),
            Self::Platform(owner) => Err(Blocker::Platform { owner, field }),
        }
    }
}

/// Returns whether one of GPUStack's charts renders a workload, whichever tool has applied it.
pub(crate) fn is_in_gpustacks_charts(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    let (namespace, name) = (key.namespace.as_str(), key.name.as_str());
    let find_install = || install::find(snapshot, None, Some(namespace));
    match key.kind {
        _ if serving::identify_component(snapshot, key).is_some() => true,
        WorkloadKind::Deployment => {
            snapshot
                .deployments
                .find(namespace, name)
                .and_then(ComponentId::from_deployment)
                .is_some()
                && FixContext::new(snapshot, find_install().single()).component(key).is_some()
        }
        WorkloadKind::DaemonSet => {
            match snapshot.daemon_sets.find(namespace, name).and_then(NodeAgent::from_daemon_set) {
                Some(NodeAgent::Worker | NodeAgent::DeviceManager | NodeAgent::ModelManager) => {
                    true
                }
                // Other charts install these, too.
                Some(NodeAgent::NfdWorker | NodeAgent::NfsPlugin | NodeAgent::S3Plugin) => {
                    find_install().single().is_some_and(|found| found.uses_namespace(namespace))
                }
                None => false,
            }
        }
        _ => false,
    }
}

/// Returns the cost of changing a field through Helm, if an edit has taken it from Helm 4.
pub(super) fn conflict(meta: &Meta, field: OwnedField) -> Option<Cost> {
    meta.managed_fields.is_taken_from_helm(field).then(|| Cost::TakenFromHelm(meta.name.clone()))
}

pub(super) fn conflict_of_workload(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    field: OwnedField,
) -> Option<Cost> {
    conflict(operators::workload_metadata(snapshot, key)?, field)
}

/// Checks that a change of a workload lasts through a drain, so that a plan can rely on it.
///
/// # Errors
/// Fails with the controller that would revert it.
pub(crate) fn check_not_reverted(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    field: &'static str,
) -> Result<(), String> {
    match Owner::of_workload(FixContext::new(snapshot, None), key).cost_of_editing(field)? {
        Some(Cost::Git { program, .. }) => {
            Err(format!("{program} sets its {field}: change them in git"))
        }
        _ => Ok(()),
    }
}

/// Returns the name of the Helm release that a workload belongs to.
pub(crate) fn helm_release<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<&'a str> {
    operators::workload_metadata(snapshot, key)?.annotations.get_str(RELEASE_NAME_ANNOTATION)
}

/// Returns the release of an object. Argo CD stores none, and names it after its application.
pub(crate) fn release_of(meta: &Meta) -> Option<ReleaseRef> {
    let application = operators::gitops_application(meta).map(|(_, name)| name);
    let name = match meta.annotations.get_str(RELEASE_NAME_ANNOTATION) {
        None if meta.labels.contains_key(CHART_LABEL) => application?,
        name => name?,
    };
    let namespace = meta.annotations.get_str(RELEASE_NAMESPACE_ANNOTATION);
    let namespace = namespace.unwrap_or(&meta.namespace);
    Some(ReleaseRef { name: name.to_owned(), namespace: namespace.to_owned() })
}

/// Returns the catalog's key for the replicas of a workload, if its release is of that chart.
pub(super) fn known_replicas_key(
    snapshot: &Snapshot,
    key: &WorkloadKey,
) -> Option<(ReleaseRef, &'static str)> {
    let entry = scalable::find(pod_template(snapshot, key)?)?;
    Some((release_of_chart(snapshot, key, entry.chart?)?, entry.key))
}

/// Returns the release of a workload, if that is a release of this chart.
pub(super) fn release_of_chart(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    chart: &Chart,
) -> Option<ReleaseRef> {
    let release = release_of(operators::workload_metadata(snapshot, key)?)?;

    let namespace = &key.namespace;
    let deployments = snapshot.deployments.loaded_in_namespace(namespace).iter();
    let sets = snapshot.stateful_sets.loaded_in_namespace(namespace).iter();
    let services = snapshot.services.loaded_in_namespace(namespace).iter();
    let labels: Vec<&str> = deployments
        .map(|deployment| &deployment.metadata)
        .chain(sets.map(|set| &set.metadata))
        .chain(services.map(|service| &service.metadata))
        .filter(|meta| release_of(meta).as_ref() == Some(&release))
        .filter_map(|meta| meta.labels.get_str(CHART_LABEL))
        .collect();
    chart.is_top_level(&labels).then_some(release)
}
