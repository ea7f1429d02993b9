//! Storage systems. OpenEBS has no entry: its engines are DaemonSets, which a drain does not evict.

use super::entry::{Advice, Budget, During, Maker, Operator, Pods, Recreation, Replicas, Resource};

const INSTANCE_MANAGER: Resource = Resource {
    group: "longhorn.io",
    kind: "InstanceManager",
    argument: "instancemanagers.longhorn.io",
};

/// longhorn/longhorn-manager: `controller/instance_manager_controller.go`,
/// `controller/kubernetes_pdb_controller.go`, `controller/share_manager_controller.go`,
/// `types/setting.go`. Its PDBs have no owner references.
pub(super) const LONGHORN: Operator = Operator {
    name: "Longhorn",
    pods: &[
        Pods {
            resources: &[INSTANCE_MANAGER],
            recreation: Recreation::AfterUncordon,
            ..Pods::OWNED.losing(
                "volumes attached on its node stop, and those whose last healthy replica is \
                    there are unavailable until the node is back",
            )
        },
        Pods {
            resources: &[Resource {
                group: "longhorn.io",
                kind: "ShareManager",
                argument: "sharemanagers.longhorn.io",
            }],
            ..Pods::OWNED.losing(
                "pods that use its ReadWriteMany volume wait until it serves the volume again",
            )
        },
    ],
    budgets: &[
        Budget {
            resources: &[INSTANCE_MANAGER],
            name: "instance-manager-*",
            during: During::MakesRoom,
            does: "deletes it once no volume is attached on the node and each replica there has a \
                healthy one elsewhere",
            unless: "the last healthy replica of a volume is there, a volume is attached by hand, \
                or a pod that uses one cannot leave",
            advice: &[Advice::always(
                "have the last replicas moved off the node first, which takes as long as copying \
                    them. always-allow can lose data",
                r#"kubectl patch settings.longhorn.io node-drain-policy -n {namespace} --type=merge -p {"value":"block-for-eviction-if-contains-last-replica"}"#,
            )],
            ..Budget::PLAIN
        },
        CSI_ATTACHER,
        Budget { name: "csi-provisioner", selects: &[("app", "csi-provisioner")], ..CSI_ATTACHER },
    ],
    ..Operator::PLAIN
};

const CSI_ATTACHER: Budget = Budget {
    name: "csi-attacher",
    selects: &[("app", "csi-attacher")],
    during: During::MakesRoom,
    does: "deletes it once all volumes are detached",
    unless: "there is one replica alone, and a volume is attached",
    advice: &[Advice::always(
        "get its other replicas Ready first",
        "kubectl get pods -n {namespace} -o wide",
    )],
    ..Budget::PLAIN
};

/// awslabs/mountpoint-s3-csi-driver: `pkg/podmounter/mppod/creator.go`. The driver runs one bare
/// pod per node for each bucket in use there. That pod exits after the pods that read the bucket.
pub(super) const MOUNTPOINT_S3: Operator = Operator {
    name: "Mountpoint for S3",
    pods: &[Pods {
        maker: Maker::Nobody,
        labels: &[("s3.csi.aws.com/mountpoint-version", "")],
        recreation: Recreation::NewName,
        takes: "up to 10 minutes, until no pod on the node reads its bucket",
        ..Pods::OWNED.losing("the pods that read its bucket get another mount where they start")
    }],
    ..Operator::PLAIN
};

const CEPH_CLUSTER: Resource =
    Resource { group: "ceph.rook.io", kind: "CephCluster", argument: "cephcluster" };

/// Advice to disable Rook's PDB management. Rook does not delete existing PDBs when it is disabled.
const UNMANAGED: Advice = Advice::always(
    "as a last resort, set disruptionManagement.managePodBudgets: false in {kind}/{name}. Only \
        then delete its PDBs",
    "kubectl edit {argument}/{name} -n {namespace}",
);

const ROOK_PODS: Pods = Pods {
    maker: Maker::Kubernetes(&[("apps", "ReplicaSet")]),
    recreation: Recreation::Kubernetes,
    replicas: Replicas::Fixed,
    ..Pods::OWNED
};

/// rook/rook: `pkg/operator/ceph/cluster/osd/spec.go`,
/// `pkg/operator/ceph/disruption/clusterdisruption/osd.go` and `reconcile.go`,
/// `pkg/operator/ceph/cluster/mon/drain.go` and `health.go`,
/// `pkg/operator/ceph/cluster/mgr/drain.go`. The operator reconciles every 15 to 30 seconds.
pub(super) const ROOK: Operator = Operator {
    name: "Rook",
    pods: &[
        Pods {
            labels: &[("app", "rook-ceph-osd")],
            loss: "data has one copy less until the node is back",
            alone: "the storage is down until its only OSD is back",
            ..ROOK_PODS
        },
        Pods {
            labels: &[("app", "rook-ceph-mon")],
            loss: "the quorum has one monitor less. Rook makes it elsewhere after 10 minutes, or \
                20 if its pod finds no node",
            alone: "the storage is down until its only monitor is back",
            ..ROOK_PODS
        },
        Pods {
            labels: &[("app", "rook-ceph-mgr")],
            loss: "another manager takes over",
            alone: "the storage is served without its manager until that is back",
            ..ROOK_PODS
        },
    ],
    budgets: &[
        Budget {
            resources: &[CEPH_CLUSTER],
            name: "rook-ceph-osd",
            selects: &[("app", "rook-ceph-osd")],
            during: During::MakesRoom,
            does: "deletes it once the first OSD is down and data has a copy less, and then \
                blocks the other hosts or zones instead",
            unless: "that OSD holds no data, or one elsewhere is down as well",
            advice: &[
                Advice::always(
                    "bring the missing OSD back, and wait until all placement groups are clean",
                    "kubectl get pods -n {namespace} -l app=rook-ceph-osd -o wide",
                ),
                UNMANAGED,
            ],
            ..Budget::PLAIN
        },
        Budget {
            resources: &[CEPH_CLUSTER],
            name: "rook-ceph-osd-*",
            selects: &[("app", "rook-ceph-osd")],
            during: During::MakesRoom,
            does: "deletes it once the OSDs of the node drained before are back and all data is \
                clean",
            unless: "these OSDs stay away",
            advice: &[
                Advice::always(
                    "uncordon the node drained before, and wait until all placement groups are \
                        clean",
                    "kubectl get pods -n {namespace} -l app=rook-ceph-osd -o wide",
                ),
                UNMANAGED,
            ],
            ..Budget::PLAIN
        },
        Budget {
            name: "rook-ceph-mon-pdb",
            selects: &[("app", "rook-ceph-mon")],
            during: During::MakesRoom,
            does: "makes a monitor that is out elsewhere after 10 minutes, or 20 if its pod finds \
                no node",
            unless: "that monitor finds no other node",
            advice: &[Advice::always(
                "bring the missing monitor back",
                "kubectl get pods -n {namespace} -l app=rook-ceph-mon -o wide",
            )],
            ..Budget::PLAIN
        },
        Budget {
            name: "rook-ceph-mgr-pdb",
            selects: &[("app", "rook-ceph-mgr")],
            advice: &[Advice::always(
                "get the other manager Ready first",
                "kubectl get pods -n {namespace} -l app=rook-ceph-mgr -o wide",
            )],
            ..Budget::PLAIN
        },
    ],
    ..Operator::PLAIN
};

/// minio/operator, which creates no PDB.
pub(super) const MINIO: Operator = Operator {
    name: "MinIO's operator",
    pods: &[Pods {
        resources: &[Resource {
            group: "minio.min.io",
            kind: "Tenant",
            argument: "tenants.minio.min.io",
        }],
        labels: &[("v1.min.io/tenant", "")],
        named: "v1.min.io/tenant",
        replicas: Replicas::Field("spec.pools"),
        ..Pods::STATEFUL
    }],
    ..Operator::PLAIN
};
