//! Storage systems. OpenEBS has no entry: its engines are DaemonSets, which a drain does not evict.

use super::entry::{
    Advice, BudgetEntry, CustomResource, DirectOwner, DrainReaction, Operator, PodClass,
    Recreation, ScalingMethod,
};

const INSTANCE_MANAGER: CustomResource = CustomResource {
    group: "longhorn.io",
    kind: "InstanceManager",
    kubectl_type: "instancemanagers.longhorn.io",
};

/// longhorn/longhorn-manager: `controller/instance_manager_controller.go`,
/// `controller/kubernetes_pdb_controller.go`, `controller/share_manager_controller.go`,
/// `types/setting.go`. Its PDBs have no owner references.
pub(super) const LONGHORN: Operator = Operator {
    name: "Longhorn",
    pods: &[
        PodClass {
            resources: &[INSTANCE_MANAGER],
            recreation: Recreation::AfterUncordon,
            ..PodClass::OWNED.with_loss(
                "volumes attached on its node stop, and those whose last healthy replica is \
                    there are unavailable until the node is back",
            )
        },
        PodClass {
            resources: &[CustomResource {
                group: "longhorn.io",
                kind: "ShareManager",
                kubectl_type: "sharemanagers.longhorn.io",
            }],
            ..PodClass::OWNED.with_loss(
                "pods that use its ReadWriteMany volume wait until it serves the volume again",
            )
        },
    ],
    budgets: &[
        BudgetEntry {
            resources: &[INSTANCE_MANAGER],
            name: "instance-manager-*",
            reaction: DrainReaction::Unblocks,
            behavior: "deletes it once no volume is attached on the node and each replica there has a \
                healthy one elsewhere",
            blocking_condition: "the last healthy replica of a volume is there, a volume is attached by hand, \
                or a pod that uses one cannot leave",
            advice: &[Advice::always(
                "have the last replicas moved off the node first, which takes as long as copying \
                    them. always-allow can lose data",
                r#"kubectl patch settings.longhorn.io node-drain-policy -n {namespace} --type=merge -p {"value":"block-for-eviction-if-contains-last-replica"}"#,
            )],
            ..BudgetEntry::DEFAULTS
        },
        CSI_ATTACHER,
        BudgetEntry {
            name: "csi-provisioner",
            selector_labels: &[("app", "csi-provisioner")],
            ..CSI_ATTACHER
        },
    ],
    ..Operator::DEFAULTS
};

const CSI_ATTACHER: BudgetEntry = BudgetEntry {
    name: "csi-attacher",
    selector_labels: &[("app", "csi-attacher")],
    reaction: DrainReaction::Unblocks,
    behavior: "deletes it once all volumes are detached",
    blocking_condition: "there is one replica alone, and a volume is attached",
    advice: &[Advice::always(
        "get its other replicas Ready first",
        "kubectl get pods -n {namespace} -o wide",
    )],
    ..BudgetEntry::DEFAULTS
};

/// awslabs/mountpoint-s3-csi-driver: `pkg/podmounter/mppod/creator.go`. The driver runs one bare
/// pod per node for each bucket in use there. That pod exits after the pods that read the bucket.
pub(super) const MOUNTPOINT_S3: Operator = Operator {
    name: "Mountpoint for S3",
    pods: &[PodClass {
        direct_owner: DirectOwner::Nobody,
        labels: &[("s3.csi.aws.com/mountpoint-version", "")],
        recreation: Recreation::NewName,
        time_to_leave: "up to 10 minutes, until no pod on the node reads its bucket",
        ..PodClass::OWNED
            .with_loss("the pods that read its bucket get another mount where they start")
    }],
    ..Operator::DEFAULTS
};

const CEPH_CLUSTER: CustomResource =
    CustomResource { group: "ceph.rook.io", kind: "CephCluster", kubectl_type: "cephcluster" };

/// Advice to disable Rook's PDB management. Rook does not delete existing PDBs when it is disabled.
const DISABLE_ROOK_PDBS_ADVICE: Advice = Advice::always(
    "as a last resort, set disruptionManagement.managePodBudgets: false in {kind}/{name}. Only \
        then delete its PDBs",
    "kubectl edit {argument}/{name} -n {namespace}",
);

const ROOK_PODS: PodClass = PodClass {
    direct_owner: DirectOwner::BuiltIn(&[("apps", "ReplicaSet")]),
    recreation: Recreation::Kubernetes,
    scaling: ScalingMethod::Fixed,
    ..PodClass::OWNED
};

/// rook/rook: `pkg/operator/ceph/cluster/osd/spec.go`,
/// `pkg/operator/ceph/disruption/clusterdisruption/osd.go` and `reconcile.go`,
/// `pkg/operator/ceph/cluster/mon/drain.go` and `health.go`,
/// `pkg/operator/ceph/cluster/mgr/drain.go`. The operator reconciles every 15 to 30 seconds.
pub(super) const ROOK: Operator = Operator {
    name: "Rook",
    // `Documentation/Upgrade/rook-upgrade.md`
    restarting_image: Some("rook/ceph"),
    pods: &[
        PodClass {
            labels: &[("app", "rook-ceph-osd")],
            loss_with_peers: "data has one copy less until the node is back",
            loss_without_peers: "the storage is down until its only OSD is back",
            ..ROOK_PODS
        },
        PodClass {
            labels: &[("app", "rook-ceph-mon")],
            loss_with_peers: "the quorum has one monitor less. Rook makes it elsewhere after 10 minutes, or \
                20 if its pod finds no node",
            loss_without_peers: "the storage is down until its only monitor is back",
            ..ROOK_PODS
        },
        PodClass {
            labels: &[("app", "rook-ceph-mgr")],
            loss_with_peers: "another manager takes over",
            loss_without_peers: "the storage is served without its manager until that is back",
            ..ROOK_PODS
        },
    ],
    budgets: &[
        BudgetEntry {
            resources: &[CEPH_CLUSTER],
            name: "rook-ceph-osd",
            selector_labels: &[("app", "rook-ceph-osd")],
            reaction: DrainReaction::Unblocks,
            behavior: "deletes it once the first OSD is down and data has a copy less, and then \
                blocks the other hosts or zones instead",
            blocking_condition: "that OSD holds no data, or one elsewhere is down as well",
            advice: &[
                Advice::always(
                    "bring the missing OSD back, and wait until all placement groups are clean",
                    "kubectl get pods -n {namespace} -l app=rook-ceph-osd -o wide",
                ),
                DISABLE_ROOK_PDBS_ADVICE,
            ],
            ..BudgetEntry::DEFAULTS
        },
        BudgetEntry {
            resources: &[CEPH_CLUSTER],
            name: "rook-ceph-osd-*",
            selector_labels: &[("app", "rook-ceph-osd")],
            reaction: DrainReaction::Unblocks,
            behavior: "deletes it once the OSDs of the node drained before are back and all data is \
                clean",
            blocking_condition: "these OSDs stay away",
            advice: &[
                Advice::always(
                    "uncordon the node drained before, and wait until all placement groups are \
                        clean",
                    "kubectl get pods -n {namespace} -l app=rook-ceph-osd -o wide",
                ),
                DISABLE_ROOK_PDBS_ADVICE,
            ],
            ..BudgetEntry::DEFAULTS
        },
        BudgetEntry {
            name: "rook-ceph-mon-pdb",
            selector_labels: &[("app", "rook-ceph-mon")],
            reaction: DrainReaction::Unblocks,
            behavior: "makes a monitor that is out elsewhere after 10 minutes, or 20 if its pod finds \
                no node",
            blocking_condition: "that monitor finds no other node",
            advice: &[Advice::always(
                "bring the missing monitor back",
                "kubectl get pods -n {namespace} -l app=rook-ceph-mon -o wide",
            )],
            ..BudgetEntry::DEFAULTS
        },
        BudgetEntry {
            name: "rook-ceph-mgr-pdb",
            selector_labels: &[("app", "rook-ceph-mgr")],
            advice: &[Advice::always(
                "get the other manager Ready first",
                "kubectl get pods -n {namespace} -l app=rook-ceph-mgr -o wide",
            )],
            ..BudgetEntry::DEFAULTS
        },
    ],
    ..Operator::DEFAULTS
};

/// minio/operator, which creates no PDB.
pub(super) const MINIO: Operator = Operator {
    name: "MinIO's operator",
    pods: &[PodClass {
        resources: &[CustomResource {
            group: "minio.min.io",
            kind: "Tenant",
            kubectl_type: "tenants.minio.min.io",
        }],
        labels: &[("v1.min.io/tenant", "")],
        name_label: "v1.min.io/tenant",
        scaling: ScalingMethod::Field("spec.pools"),
        ..PodClass::STATEFUL
    }],
    ..Operator::DEFAULTS
};
