//! The components of GPUStack's control plane that run as Deployments.

use crate::cluster::objects::Deployment;
use crate::kubernetes::leases::{HolderForm, sanitized};

/// A component of the control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ComponentId {
    /// GPUStack's own API server and controllers.
    Worker,
    /// Kueue's controller manager.
    Kueue,
    /// Node Feature Discovery's master.
    NfdMaster,
    /// Node Feature Discovery's garbage collector.
    NfdGc,
    /// Controller of the NFS CSI driver.
    NfsController,
    /// Controller of the S3 CSI driver.
    S3Controller,
    /// The CSI snapshot controller.
    SnapshotController,
}

/// The impact of losing a component's last replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Loss {
    /// The API server calls the component and rejects requests while it is down.
    Served,
    /// Node labels are no longer updated (NFD master).
    FeatureLabels,
    /// Claims are not provisioned, but mounted volumes keep working (CSI controllers).
    Storage,
    /// No short-term impact.
    Housekeeping,
}

/// Static description of a component, including its keys in the chart's values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Component {
    /// The component being described.
    pub id: ComponentId,
    /// Display name, for use inside a sentence.
    pub title: &'static str,
    /// The impact of losing its last replica.
    pub loss: Loss,
    /// Values key of the replica count.
    pub replicas_key: &'static str,
    /// Values key of its PDB, and the name of the nested field that enables it. `None` if the chart
    /// has no PDB for this component.
    pub budget: Option<(&'static str, &'static str)>,
    /// Values key of its topology spread constraints, if the chart renders any.
    pub spread_key: Option<&'static str>,
    /// Values key of its affinity, if the chart renders one.
    pub affinity_key: Option<&'static str>,
    /// Values key of its rollout strategy type, if the chart has one.
    pub strategy_key: Option<&'static str>,
    /// Values key of its tolerations.
    pub tolerations_key: &'static str,
    /// Values key of the host port that its liveness probe binds, if it binds one.
    pub health_port_key: Option<&'static str>,
}

/// A leader election among a component's replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// The part of the component that elects a leader, such as `csi-provisioner`.
    pub of: &'static str,
    /// Name of the lease.
    pub lease: String,
    /// Namespace of the lease.
    pub namespace: String,
    /// Seconds that a standby waits after the last renewal it observed.
    pub duration_seconds: i64,
    /// Seconds within which the leader must renew the lease.
    pub renew_seconds: i64,
    /// Seconds between attempts to acquire or renew the lease.
    pub retry_seconds: i64,
    /// Whether the leader clears the holder identity on a clean shutdown.
    pub released_on_exit: bool,
    /// Format of the holder identity.
    pub holder: HolderForm,
    /// Kind of the lock object. It is `Lease` unless a flag selects `ConfigMap` or `Endpoints`, in
    /// which case no Lease exists.
    pub lock: &'static str,
}

impl ComponentId {
    /// Every component.
    pub const ALL: &[Self] = &[
        Self::Worker,
        Self::Kueue,
        Self::NfdMaster,
        Self::NfdGc,
        Self::NfsController,
        Self::S3Controller,
        Self::SnapshotController,
    ];

    /// Returns the component's description, which mirrors the chart's templates and values.
    pub const fn info(self) -> Component {
        match self {
            Self::Worker => Component {
                id: self,
                title: "the worker",
                loss: Loss::Served,
                replicas_key: "worker.replicas",
                budget: Some(("worker.podDisruptionBudget", "enabled")),
                spread_key: Some("worker.topologySpreadConstraints"),
                affinity_key: Some("worker.affinity"),
                strategy_key: Some("worker.strategyType"),
                tolerations_key: "worker.tolerations",
                health_port_key: None,
            },
            Self::Kueue => Component {
                id: self,
                title: "Kueue",
                loss: Loss::Served,
                replicas_key: "kueue.controllerManager.replicas",
                budget: Some(("kueue.controllerManager.podDisruptionBudget", "enabled")),
                spread_key: Some("kueue.controllerManager.topologySpreadConstraints"),
                affinity_key: None,
                strategy_key: None,
                tolerations_key: "kueue.controllerManager.tolerations",
                health_port_key: None,
            },
            Self::NfdMaster => Component {
                id: self,
                title: "the NFD master",
                loss: Loss::FeatureLabels,
                replicas_key: "node-feature-discovery.master.replicaCount",
                budget: Some(("node-feature-discovery.master.podDisruptionBudget", "enable")),
                spread_key: None,
                affinity_key: Some("node-feature-discovery.master.affinity"),
                strategy_key: None,
                tolerations_key: "node-feature-discovery.master.tolerations",
                health_port_key: None,
            },
            Self::NfdGc => Component {
                id: self,
                title: "the NFD garbage collector",
                loss: Loss::Housekeeping,
                replicas_key: "node-feature-discovery.gc.replicaCount",
                budget: Some(("node-feature-discovery.gc.podDisruptionBudget", "enable")),
                spread_key: None,
                affinity_key: Some("node-feature-discovery.gc.affinity"),
                strategy_key: None,
                tolerations_key: "node-feature-discovery.gc.tolerations",
                health_port_key: None,
            },
            Self::NfsController => Component {
                id: self,
                title: "the NFS CSI controller",
                loss: Loss::Storage,
                replicas_key: "csi-driver-nfs.controller.replicas",
                budget: None,
                spread_key: Some("csi-driver-nfs.controller.topologySpreadConstraints"),
                affinity_key: Some("csi-driver-nfs.controller.affinity"),
                strategy_key: Some("csi-driver-nfs.controller.strategyType"),
                tolerations_key: "csi-driver-nfs.controller.tolerations",
                health_port_key: Some("csi-driver-nfs.controller.livenessProbe.healthPort"),
            },
            Self::S3Controller => Component {
                id: self,
                title: "the S3 CSI controller",
                loss: Loss::Storage,
                replicas_key: "csi-driver-s3.controller.replicas",
                budget: None,
                spread_key: None,
                affinity_key: Some("csi-driver-s3.controller.affinity"),
                strategy_key: Some("csi-driver-s3.controller.strategyType"),
                tolerations_key: "csi-driver-s3.controller.tolerations",
                health_port_key: None,
            },
            // The snapshot controller shares the NFS controller's placement keys.
            Self::SnapshotController => Component {
                id: self,
                title: "the CSI snapshot controller",
                loss: Loss::Storage,
                replicas_key: "csi-driver-nfs.externalSnapshotter.controller.replicas",
                budget: None,
                spread_key: None,
                affinity_key: Some("csi-driver-nfs.controller.affinity"),
                strategy_key: None,
                tolerations_key: "csi-driver-nfs.controller.tolerations",
                health_port_key: None,
            },
        }
    }

    /// Identifies the component that a Deployment runs from its pod labels, which the subcharts set
    /// regardless of the release name. A match does not imply that it belongs to GPUStack.
    pub fn of(deployment: &Deployment) -> Option<Self> {
        let pods = &deployment.spec.template.metadata.labels;
        let is = |key: &str, value: &str| pods.text(key) == Some(value);
        if is(PART_OF, "gpustack-operator")
            && matches!(pods.text(COMPONENT), Some("operator" | "worker"))
        {
            return Some(Self::Worker);
        }
        if is("control-plane", "controller-manager")
            && (is(NAME, "kueue") || deployment.metadata.name == "kueue-controller-manager")
        {
            return Some(Self::Kueue);
        }
        if is(NAME, "node-feature-discovery") {
            return match pods.text("role") {
                Some("master") => Some(Self::NfdMaster),
                Some("gc") => Some(Self::NfdGc),
                _ => None,
            };
        }
        // Match the snapshot controller first: it ships in the NFS driver's chart and may carry
        // that chart's name label.
        match (pods.text("app"), pods.text(NAME)) {
            (Some("snapshot-controller"), _) => Some(Self::SnapshotController),
            (Some("csi-nfs-controller"), _) | (_, Some("csi-driver-nfs")) => {
                Some(Self::NfsController)
            }
            (Some("csi-s3-controller"), _) | (_, Some("csi-driver-s3")) => Some(Self::S3Controller),
            _ => None,
        }
    }

    /// Returns the leader elections that the Deployment's replicas take part in, except those
    /// disabled by container arguments.
    ///
    /// The lease is in the Deployment's namespace unless an argument overrides it. Kueue's
    /// configuration file, which could disable its election, is not read. Durations are the
    /// programs' defaults; the Lease object records its actual duration.
    pub fn elections(self, deployment: &Deployment) -> Vec<Election> {
        let namespace = deployment.metadata.namespace.as_str();
        let on_host = deployment.spec.template.spec.host_network;
        let election = |of, lease: String, retry_seconds, released_on_exit, holder| Election {
            of,
            lease,
            namespace: argument(deployment, None, "leader-election-namespace")
                .filter(|text| !text.is_empty())
                .unwrap_or(namespace)
                .to_owned(),
            duration_seconds: 15,
            renew_seconds: 10,
            retry_seconds,
            released_on_exit,
            holder,
            lock: lock(deployment, of),
        };
        // Holder identities use the hostname, which is the node's name under `hostNetwork`.
        let named = if on_host { HolderForm::NodeAndUuid } else { HolderForm::PodAndUuid };
        let bare = if on_host { HolderForm::SanitizedNode } else { HolderForm::Pod };
        let elects = |container| {
            argument(deployment, container, "leader-election").is_some_and(|value| value != "false")
        };
        match self {
            Self::Worker if argument(deployment, None, "kube-leader-election") == Some("false") => {
                Vec::new()
            }
            Self::Worker => {
                let lease = argument(deployment, None, "kube-leader-election-id")
                    .filter(|id| !id.is_empty())
                    .unwrap_or("worker.gpustack.ai");
                vec![election("controllers", lease.to_owned(), 2, true, named)]
            }
            Self::Kueue => {
                vec![election("controllers", "c1f6bfd2.kueue.x-k8s.io".to_owned(), 2, true, named)]
            }
            Self::NfdMaster
                if argument(deployment, None, "enable-leader-election")
                    .is_some_and(|value| value != "false") =>
            {
                vec![election(
                    "nfd-master",
                    "nfd-master.nfd.kubernetes.io".to_owned(),
                    2,
                    false,
                    HolderForm::NodeAndUuid,
                )]
            }
            Self::NfdMaster | Self::NfdGc => Vec::new(),
            Self::NfsController | Self::S3Controller => {
                let default = if self == Self::NfsController {
                    "nfs.csi.gpustack.ai"
                } else {
                    "s3.csi.gpustack.ai"
                };
                let driver = sanitized(
                    argument(deployment, None, "drivername")
                        .filter(|name| !name.is_empty())
                        .unwrap_or(default),
                );
                [
                    ("csi-provisioner", ""),
                    ("csi-resizer", "external-resizer-"),
                    ("csi-snapshotter", "external-snapshotter-leader-"),
                ]
                .into_iter()
                .filter(|(container, _)| elects(Some(*container)))
                .map(|(container, prefix)| {
                    election(container, format!("{prefix}{driver}"), 5, false, bare)
                })
                .collect()
            }
            Self::SnapshotController if elects(None) => vec![election(
                "snapshot-controller",
                "snapshot-controller-leader".to_owned(),
                5,
                false,
                bare,
            )],
            Self::SnapshotController => Vec::new(),
        }
    }
}

/// Returns the kind of object that a container uses as its leader election lock.
///
/// Programs from before 2021 locked other kinds than Lease, and some flags still select those.
/// Combined locks (`configmapsleases`) also hold a Lease, so they are reported as `Lease`.
fn lock(deployment: &Deployment, container: &str) -> &'static str {
    let flags = ["leader-elect-resource-lock", "leader-election-type"];
    let names = |container| flags.iter().find_map(|flag| argument(deployment, container, flag));
    let spec = &deployment.spec.template.spec;
    let named = spec.containers.iter().any(|found| found.name == container).then_some(container);
    match names(named) {
        Some("configmaps") => "ConfigMap",
        Some("endpoints") => "Endpoints",
        _ => "Lease",
    }
}

/// Label that names the higher-level application an object belongs to.
pub const PART_OF: &str = "app.kubernetes.io/part-of";
/// Label that names the component.
pub const COMPONENT: &str = "app.kubernetes.io/component";
/// Label that names the application.
pub const NAME: &str = "app.kubernetes.io/name";
/// Label that names the Helm release.
pub const INSTANCE: &str = "app.kubernetes.io/instance";

/// Returns a flag's value from the named container, or from any container if none is named. A flag
/// without a value yields `true`.
fn argument<'a>(
    deployment: &'a Deployment,
    container: Option<&str>,
    flag: &str,
) -> Option<&'a str> {
    let containers = deployment
        .spec
        .template
        .spec
        .containers
        .iter()
        .filter(|candidate| container.is_none_or(|name| candidate.name == name));
    containers.flat_map(|container| container.command.iter().chain(&container.args)).find_map(
        |argument| {
            let rest = argument
                .strip_prefix("--")
                .or_else(|| argument.strip_prefix('-'))?
                .strip_prefix(flag)?;
            if rest.is_empty() { Some("true") } else { rest.strip_prefix('=') }
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn deployment(yaml: &str) -> Deployment {
        serde_saphyr::from_str(yaml).unwrap()
    }

    fn with_labels(labels: &str) -> Option<ComponentId> {
        ComponentId::of(&deployment(&format!(
            "{{metadata: {{name: d}}, spec: {{template: {{metadata: {{labels: {{{labels}}}}}}}}}}}"
        )))
    }

    #[test]
    fn a_lock_that_is_no_lease() {
        let locks = |arguments: &str| {
            let deployment = deployment(&format!(
                "{{metadata: {{name: d}}, spec: {{template: {{spec: {{containers: [{{name: \
                    csi-provisioner, args: [--leader-election, {arguments}]}}, {{name: \
                    csi-resizer, args: [--leader-election]}}]}}}}}}}}"
            ));
            let elections = ComponentId::NfsController.elections(&deployment);
            elections.iter().map(|election| election.lock).collect::<Vec<_>>()
        };
        assert_eq!(locks("-v=5"), ["Lease", "Lease"]);
        assert_eq!(locks("--leader-election-type=endpoints"), ["Endpoints", "Lease"]);
        assert_eq!(locks("--leader-election-type=leases"), ["Lease", "Lease"]);
        assert_eq!(locks("--leader-elect-resource-lock=configmaps"), ["ConfigMap", "Lease"]);
    }

    fn leases(id: ComponentId, spec: &str) -> Vec<String> {
        let deployment = deployment(&format!(
            "{{metadata: {{name: d, namespace: gpustack-system}}, spec: {{template: {{spec: \
                {{{spec}}}}}}}}}"
        ));
        id.elections(&deployment)
            .into_iter()
            .map(|election| {
                format!("{}/{} {:?}", election.namespace, election.lease, election.holder)
            })
            .collect()
    }

    #[test]
    fn told_by_labels() {
        let told = [
            (
                "app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator",
                Some(ComponentId::Worker),
            ),
            (
                "app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: worker",
                Some(ComponentId::Worker),
            ),
            (
                "app.kubernetes.io/part-of: gpustack-operator-worker, app.kubernetes.io/component: worker",
                None,
            ),
            (
                "app.kubernetes.io/name: kueue, control-plane: controller-manager",
                Some(ComponentId::Kueue),
            ),
            ("control-plane: controller-manager", None),
            (
                "app.kubernetes.io/name: node-feature-discovery, role: master",
                Some(ComponentId::NfdMaster),
            ),
            ("app.kubernetes.io/name: node-feature-discovery, role: gc", Some(ComponentId::NfdGc)),
            ("app.kubernetes.io/name: node-feature-discovery, role: worker", None),
            (
                "app: csi-nfs-controller, app.kubernetes.io/name: csi-driver-nfs",
                Some(ComponentId::NfsController),
            ),
            (
                "app: renamed, app.kubernetes.io/name: csi-driver-s3",
                Some(ComponentId::S3Controller),
            ),
            (
                "app: snapshot-controller, app.kubernetes.io/name: csi-driver-nfs",
                Some(ComponentId::SnapshotController),
            ),
        ];
        for (labels, expected) in told {
            assert_eq!(with_labels(labels), expected, "{labels}");
        }
    }

    #[test]
    fn elections_of_the_worker_and_kueue() {
        let worker = |arguments: &str| {
            leases(
                ComponentId::Worker,
                &format!(
                    "containers: [{{name: main, args: [gpustack-operator, worker{arguments}]}}]"
                ),
            )
        };
        assert_eq!(worker(""), ["gpustack-system/worker.gpustack.ai PodAndUuid"]);
        assert_eq!(worker(", --kube-leader-election-id=x"), ["gpustack-system/x PodAndUuid"]);
        assert!(worker(", --kube-leader-election=false").is_empty());
        assert_eq!(
            leases(ComponentId::Kueue, ""),
            ["gpustack-system/c1f6bfd2.kueue.x-k8s.io PodAndUuid"]
        );
        assert_eq!(
            leases(ComponentId::Kueue, "hostNetwork: true"),
            ["gpustack-system/c1f6bfd2.kueue.x-k8s.io NodeAndUuid"]
        );
    }

    #[test]
    fn elections_of_nfd_need_the_flag() {
        assert!(
            leases(ComponentId::NfdMaster, "containers: [{name: master, args: [-port=8080]}]")
                .is_empty()
        );
        assert_eq!(
            leases(
                ComponentId::NfdMaster,
                "containers: [{name: master, args: [-enable-leader-election, -port=8080]}]"
            ),
            ["gpustack-system/nfd-master.nfd.kubernetes.io NodeAndUuid"]
        );
        assert!(leases(ComponentId::NfdGc, "").is_empty());
    }

    #[test]
    fn elections_of_the_csi_controllers_follow_the_driver() {
        let sidecars = "{name: csi-provisioner, args: [--leader-election, \
            --leader-election-namespace=other]}, {name: csi-resizer, args: [-leader-election]}, \
            {name: csi-snapshotter, args: ['--leader-election=false']}";
        assert_eq!(
            leases(
                ComponentId::NfsController,
                &format!(
                    "hostNetwork: true, containers: [{sidecars}, {{name: nfs, args: \
                        [--drivername=nfs.csi.k8s.io]}}]"
                )
            ),
            [
                "other/nfs-csi-k8s-io SanitizedNode",
                "other/external-resizer-nfs-csi-k8s-io SanitizedNode"
            ]
        );
        assert_eq!(
            leases(
                ComponentId::S3Controller,
                "containers: [{name: csi-provisioner, args: [--leader-election]}, {name: s3}]"
            ),
            ["gpustack-system/s3-csi-gpustack-ai Pod"]
        );
    }
}
