//! The components of GPUStack's control plane that run as Deployments.

use crate::cluster::objects::Deployment;
use crate::cluster::objects::command_lines::expect_retained_flag;
use crate::kubernetes::leases::{HolderFormat, sanitize_name};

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
pub enum LossImpact {
    /// The API server calls the component and rejects requests while it is down.
    ApiRequests,
    /// Node labels are no longer updated (NFD master).
    FeatureLabels,
    /// Claims are not provisioned, but mounted volumes keep working (CSI controllers).
    Storage,
    /// No short-term impact.
    Housekeeping,
}

impl LossImpact {
    /// Says why a short outage is no risk, as a clause that follows "because".
    pub(crate) const fn why_pause_is_harmless(self) -> Option<&'static str> {
        match self {
            Self::ApiRequests => None,
            Self::FeatureLabels => Some("the nodes keep their labels"),
            Self::Storage => Some("mounted volumes keep working"),
            Self::Housekeeping => Some("only a cleanup is delayed"),
        }
    }
}

/// Static description of a component, including its keys in the chart's values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Component {
    /// The component being described.
    pub id: ComponentId,
    /// Display name, for use inside a sentence.
    pub title: &'static str,
    /// The impact of losing its last replica.
    pub loss: LossImpact,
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
    pub elector: &'static str,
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
    pub holder: HolderFormat,
    /// Kind of the lock object. It is `Lease` unless a flag selects `ConfigMap` or `Endpoints`, in
    /// which case no Lease exists.
    pub lock: &'static str,
}

impl Election {
    /// Builds an election with the default durations, and the namespace and lock kind that the
    /// Deployment's arguments select.
    fn new(
        deployment: &Deployment,
        elector: &'static str,
        lease: String,
        retry_seconds: i64,
        released_on_exit: bool,
        holder: HolderFormat,
    ) -> Self {
        Self {
            elector,
            lease,
            namespace: flag_value(deployment, None, "leader-election-namespace")
                .filter(|text| !text.is_empty())
                .unwrap_or(deployment.metadata.namespace.as_str())
                .to_owned(),
            duration_seconds: 15,
            renew_seconds: 10,
            retry_seconds,
            released_on_exit,
            holder,
            lock: election_lock_kind(deployment, elector),
        }
    }
}

impl ComponentId {
    /// Returns the name by which a view selects it.
    pub(crate) const fn short_name(self) -> &'static str {
        match self {
            Self::Worker => "worker",
            Self::Kueue => "kueue",
            Self::NfdMaster | Self::NfdGc => "nfd",
            Self::NfsController => "nfs",
            Self::S3Controller => "s3",
            Self::SnapshotController => "snapshot",
        }
    }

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
                loss: LossImpact::ApiRequests,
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
                loss: LossImpact::ApiRequests,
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
                loss: LossImpact::FeatureLabels,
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
                loss: LossImpact::Housekeeping,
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
                loss: LossImpact::Storage,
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
                loss: LossImpact::Storage,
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
                loss: LossImpact::Storage,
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
    pub(crate) fn from_deployment(deployment: &Deployment) -> Option<Self> {
        let labels = &deployment.spec.template.metadata.labels;
        let has_label = |key: &str, value: &str| labels.get_str(key) == Some(value);
        if has_label(PART_OF_LABEL, "gpustack-operator")
            && matches!(labels.get_str(COMPONENT_LABEL), Some("operator" | "worker"))
        {
            return Some(Self::Worker);
        }
        if has_label("control-plane", "controller-manager")
            && (has_label(NAME_LABEL, "kueue")
                || deployment.metadata.name == "kueue-controller-manager")
        {
            return Some(Self::Kueue);
        }
        if has_label(NAME_LABEL, "node-feature-discovery") {
            return match labels.get_str("role") {
                Some("master") => Some(Self::NfdMaster),
                Some("gc") => Some(Self::NfdGc),
                _ => None,
            };
        }
        // Match the snapshot controller first: it ships in the NFS driver's chart and may carry
        // that chart's name label.
        match (labels.get_str("app"), labels.get_str(NAME_LABEL)) {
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
        let host_network = deployment.spec.template.spec.host_network;
        // Holder identities use the hostname, which is the node's name under `hostNetwork`.
        let with_uuid =
            if host_network { HolderFormat::NodeAndUuid } else { HolderFormat::PodAndUuid };
        let without_uuid =
            if host_network { HolderFormat::SanitizedNode } else { HolderFormat::Pod };
        let elects = |container| {
            flag_value(deployment, container, "leader-election")
                .is_some_and(|value| value != "false")
        };
        match self {
            Self::Worker
                if flag_value(deployment, None, "kube-leader-election") == Some("false") =>
            {
                Vec::new()
            }
            Self::Worker => {
                let lease = flag_value(deployment, None, "kube-leader-election-id")
                    .filter(|id| !id.is_empty())
                    .unwrap_or("worker.gpustack.ai");
                vec![Election::new(deployment, "controllers", lease.to_owned(), 2, true, with_uuid)]
            }
            Self::Kueue => {
                vec![Election::new(
                    deployment,
                    "controllers",
                    "c1f6bfd2.kueue.x-k8s.io".to_owned(),
                    2,
                    true,
                    with_uuid,
                )]
            }
            Self::NfdMaster
                if flag_value(deployment, None, "enable-leader-election")
                    .is_some_and(|value| value != "false") =>
            {
                vec![Election::new(
                    deployment,
                    "nfd-master",
                    "nfd-master.nfd.kubernetes.io".to_owned(),
                    2,
                    false,
                    HolderFormat::NodeAndUuid,
                )]
            }
            Self::NfdMaster | Self::NfdGc => Vec::new(),
            Self::NfsController | Self::S3Controller => {
                let default = if self == Self::NfsController {
                    "nfs.csi.gpustack.ai"
                } else {
                    "s3.csi.gpustack.ai"
                };
                let driver = sanitize_name(
                    flag_value(deployment, None, "drivername")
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
                    Election::new(
                        deployment,
                        container,
                        format!("{prefix}{driver}"),
                        5,
                        false,
                        without_uuid,
                    )
                })
                .collect()
            }
            Self::SnapshotController if elects(None) => vec![Election::new(
                deployment,
                "snapshot-controller",
                "snapshot-controller-leader".to_owned(),
                5,
                false,
                without_uuid,
            )],
            Self::SnapshotController => Vec::new(),
        }
    }
}

/// Returns the kind of object that a container uses as its leader election lock.
///
/// Programs from before 2021 locked other kinds than Lease, and some flags still select those.
/// Combined locks (`configmapsleases`) also hold a Lease, so they are reported as `Lease`.
fn election_lock_kind(deployment: &Deployment, container: &str) -> &'static str {
    let flags = ["leader-elect-resource-lock", "leader-election-type"];
    let lock_flag =
        |container| flags.iter().find_map(|flag| flag_value(deployment, container, flag));
    let spec = &deployment.spec.template.spec;
    let existing =
        spec.containers.iter().any(|candidate| candidate.name == container).then_some(container);
    match lock_flag(existing) {
        Some("configmaps") => "ConfigMap",
        Some("endpoints") => "Endpoints",
        _ => "Lease",
    }
}

/// Label that names the higher-level application an object belongs to.
pub(crate) const PART_OF_LABEL: &str = "app.kubernetes.io/part-of";
/// Label that names the component.
pub(crate) const COMPONENT_LABEL: &str = "app.kubernetes.io/component";
/// Label that names the application.
pub(crate) const NAME_LABEL: &str = "app.kubernetes.io/name";
/// Label that names the Helm release.
pub(crate) const INSTANCE_LABEL: &str = "app.kubernetes.io/instance";

/// Returns the value of a flag as Go parses it: the last occurrence counts. A flag without `=` takes
/// the next argument, or is `true` if that is another flag.
pub(crate) fn flag_value<'a>(
    deployment: &'a Deployment,
    container: Option<&str>,
    flag: &str,
) -> Option<&'a str> {
    expect_retained_flag(flag);
    let containers = deployment.spec.template.spec.containers.iter();
    let mut containers = containers.filter(|it| container.is_none_or(|name| it.name == name));
    containers.find_map(|container| {
        let arguments = Vec::from_iter(container.command.iter().chain(&container.args));
        arguments.iter().enumerate().rev().find_map(|(index, argument)| {
            let name = argument.strip_prefix("--").or_else(|| argument.strip_prefix('-'))?;
            match name.strip_prefix(flag)? {
                "" => {
                    let next = arguments.get(index + 1).copied().filter(|it| !it.starts_with('-'));
                    Some(next.map_or("true", String::as_str))
                }
                rest => rest.strip_prefix('='),
            }
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn deployment(yaml: &str) -> Deployment {
        serde_saphyr::from_str(yaml).unwrap()
    }

    #[test]
    fn flags_are_parsed_as_go_parses_them() {
        let deployment = deployment(
            "spec: {template: {spec: {containers: [{args: \
                [--target=1, --target=2, --nodes, x, --leader-elect, --force-reboot]}]}}}",
        );
        let flags = ["target", "nodes", "leader-elect", "force-reboot", "dbpath"];
        let values = flags.map(|flag| flag_value(&deployment, None, flag));
        assert_eq!(values, [Some("2"), Some("x"), Some("true"), Some("true"), None]);
    }

    fn component_with_labels(labels: &str) -> Option<ComponentId> {
        ComponentId::from_deployment(&deployment(&format!(
            "{{metadata: {{name: d}}, spec: {{template: {{metadata: {{labels: {{{labels}}}}}}}}}}}"
        )))
    }

    fn lock_kinds(arguments: &str) -> Vec<&'static str> {
        let deployment = deployment(&format!(
            "{{metadata: {{name: d}}, spec: {{template: {{spec: {{containers: [{{name: \
                    csi-provisioner, args: [--leader-election, {arguments}]}}, {{name: \
                    csi-resizer, args: [--leader-election]}}]}}}}}}}}"
        ));
        let elections = ComponentId::NfsController.elections(&deployment);
        elections.iter().map(|election| election.lock).collect::<Vec<_>>()
    }

    #[test]
    fn detects_locks_other_than_leases() {
        assert_eq!(lock_kinds("-v=5"), ["Lease", "Lease"]);
        assert_eq!(lock_kinds("--leader-election-type=endpoints"), ["Endpoints", "Lease"]);
        assert_eq!(lock_kinds("--leader-election-type=leases"), ["Lease", "Lease"]);
        assert_eq!(lock_kinds("--leader-elect-resource-lock=configmaps"), ["ConfigMap", "Lease"]);
    }

    fn lease_names(id: ComponentId, spec: &str) -> Vec<String> {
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
    fn identifies_components_by_labels() {
        let cases = [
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
        for (labels, expected) in cases {
            assert_eq!(component_with_labels(labels), expected, "{labels}");
        }
    }

    fn worker_leases(arguments: &str) -> Vec<String> {
        lease_names(
            ComponentId::Worker,
            &format!("containers: [{{name: main, args: [gpustack-operator, worker{arguments}]}}]"),
        )
    }

    #[test]
    fn elections_of_the_worker_and_kueue() {
        assert_eq!(worker_leases(""), ["gpustack-system/worker.gpustack.ai PodAndUuid"]);
        assert_eq!(
            worker_leases(", --kube-leader-election-id=x"),
            ["gpustack-system/x PodAndUuid"]
        );
        assert!(worker_leases(", --kube-leader-election=false").is_empty());
        assert_eq!(
            lease_names(ComponentId::Kueue, ""),
            ["gpustack-system/c1f6bfd2.kueue.x-k8s.io PodAndUuid"]
        );
        assert_eq!(
            lease_names(ComponentId::Kueue, "hostNetwork: true"),
            ["gpustack-system/c1f6bfd2.kueue.x-k8s.io NodeAndUuid"]
        );
    }

    #[test]
    fn elections_of_nfd_need_the_flag() {
        assert!(
            lease_names(ComponentId::NfdMaster, "containers: [{name: master, args: [-port=8080]}]")
                .is_empty()
        );
        assert_eq!(
            lease_names(
                ComponentId::NfdMaster,
                "containers: [{name: master, args: [-enable-leader-election, -port=8080]}]"
            ),
            ["gpustack-system/nfd-master.nfd.kubernetes.io NodeAndUuid"]
        );
        assert!(lease_names(ComponentId::NfdGc, "").is_empty());
    }

    #[test]
    fn elections_of_the_csi_controllers_follow_the_driver() {
        let sidecars = "{name: csi-provisioner, args: [--leader-election, \
            --leader-election-namespace=other]}, {name: csi-resizer, args: [-leader-election]}, \
            {name: csi-snapshotter, args: ['--leader-election=false']}";
        assert_eq!(
            lease_names(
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
            lease_names(
                ComponentId::S3Controller,
                "containers: [{name: csi-provisioner, args: [--leader-election]}, {name: s3}]"
            ),
            ["gpustack-system/s3-csi-gpustack-ai Pod"]
        );
    }
}
