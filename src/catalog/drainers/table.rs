//! The table of known drainers: node provisioners first, then other in-cluster controllers.

use super::entry::{
    Demand, Drainer, End, Exclusion, Limit, NewNode, OldNode, Order, Pods, Setting,
};
use super::marks::Mark;

/// The assumption about which pods a closed-source drainer evicts.
const PODS: &str = "it evicts the same pods as kubectl drain --force, all together";

/// The assumption about a cloud's node pool, whose settings are not in the cluster.
const POOL: &str = "the node pool has the default timeout, and replaces one node at a time";

const EKS_PAGE: &str =
    "https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html";

const EKS: Drainer = Drainer {
    name: "eks",
    title: "an EKS node group update",
    patience: Some(15),
    end: End::Fails,
    new_node: NewNode::First,
    old_node: OldNode::Gone,
    cordons_all: true,
    says: "PodEvictionFailure, which names the node and no pod",
    settings: &[Setting {
        text: "have it delete pods past their PDBs after 15 min",
        command: "aws eks update-nodegroup-version --cluster-name CLUSTER --nodegroup-name \
            {pool} --force",
    }],
    open: &[PODS, "maxUnavailable is 1"],
    pool: Some("eks.amazonaws.com/nodegroup"),
    owns: &[Mark::Label("eks.amazonaws.com/nodegroup")],
    busy: &[Mark::All(&[
        Mark::Label("eks.amazonaws.com/nodegroup"),
        Mark::Label("node.kubernetes.io/exclude-from-external-load-balancers"),
    ])],
    writes: &[],
    sources: &[EKS_PAGE],
    ..Drainer::FORCED_KUBECTL
};

const GKE_PAGE: &str =
    "https://docs.cloud.google.com/kubernetes-engine/docs/concepts/node-pool-upgrade-strategies";

const GKE: Drainer = Drainer {
    name: "gke",
    title: "a GKE surge upgrade",
    patience: Some(60),
    end: End::Breaks,
    new_node: NewNode::First,
    old_node: OldNode::Gone,
    says: "a DisruptionEvent POD_PDB_VIOLATION in Cloud Logging",
    settings: &[Setting {
        text: "set how long it waits for PDBs: nodeDrainConfig.pdbTimeoutDuration of the node pool",
        command: "",
    }],
    open: &[PODS, POOL],
    pool: Some("cloud.google.com/gke-nodepool"),
    owns: &[Mark::Label("cloud.google.com/gke-nodepool")],
    writes: &[],
    sources: &[
        GKE_PAGE,
        "https://docs.cloud.google.com/python/docs/reference/container/latest/google.cloud.container_v1.types.NodePool.NodeDrainConfig",
    ],
    ..Drainer::FORCED_KUBECTL
};

const AKS: Drainer = Drainer {
    name: "aks",
    title: "an AKS node pool upgrade",
    patience: Some(30),
    end: End::Fails,
    new_node: NewNode::First,
    old_node: OldNode::Wiped,
    demands: Demand::Possible,
    says: "UpgradeFailed, which names the node and the pod",
    settings: &[Setting {
        text: "have it leave out nodes that do not drain, instead of failing",
        command: "az aks nodepool update --resource-group GROUP --cluster-name CLUSTER --name \
            {pool} --undrainable-node-behavior Cordon",
    }],
    open: &[PODS, POOL],
    pool: Some("kubernetes.azure.com/agentpool"),
    owns: &[Mark::Label("kubernetes.azure.com/agentpool")],
    busy: &[Mark::LabelIs("kubernetes.azure.com/upgrade-status", &["Quarantined"])],
    writes: &[],
    sources: &[
        "MicrosoftDocs/azure-aks-docs: `articles/aks/upgrade-options.md`, `articles/aks/upgrade-aks-node-pools-rolling.md`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const MACHINE_DRAIN: &str = "no MachineDrainRule or exclude-node-draining annotation applies";

const CLUSTER_API: Drainer = Drainer {
    name: "cluster-api",
    also: &["capi"],
    title: "a Cluster API rollout",
    limit: Limit::Machine,
    new_node: NewNode::First,
    old_node: OldNode::Gone,
    says: "the Machine's condition Deleting with the reason DrainingNode",
    settings: &[Setting {
        text: "let it go on after 10 min, in the management cluster",
        command: r#"kubectl --context MANAGEMENT patch machine {machine} -n {namespace} --type=merge -p {"spec":{"deletion":{"nodeDrainTimeoutSeconds":600}}}"#,
    }],
    pods: Pods::ClusterApi,
    open: &[MACHINE_DRAIN, "maxSurge is 1, and a new Machine can be created"],
    unread_limit: Some("its Machines have no nodeDrainTimeout"),
    owns: &[Mark::Annotation("cluster.x-k8s.io/machine")],
    busy: &[Mark::All(&[
        Mark::Annotation("cluster.x-k8s.io/machine"),
        Mark::Taint("node.cluster.x-k8s.io/outdated-revision"),
    ])],
    writes: &[],
    sources: &[
        "kubernetes-sigs/cluster-api: `core/reconcilers/machine/drain/drain.go`, `core/reconcilers/machine/drain/filters.go`, `core/reconcilers/machine/machine_controller.go`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const KARPENTER: Drainer = Drainer {
    name: "karpenter",
    title: "Karpenter (expired or interrupted node)",
    limit: Limit::NodeClaim,
    pods: Pods::Karpenter,
    order: Order::Groups("normal, DaemonSet, critical, critical DaemonSet pods"),
    new_node: NewNode::WhenPending,
    old_node: OldNode::Gone,
    says: "the node's event FailedDraining",
    settings: &[Setting {
        text: "end the waiting after an hour, for nodes that are made from now on",
        command: r#"kubectl patch nodepool {pool} --type=merge -p {"spec":{"template":{"spec":{"terminationGracePeriod":"1h"}}}}"#,
    }],
    open: &["its NodePool can create another node like the old one"],
    unread_limit: Some("its NodeClaims have no terminationGracePeriod"),
    pool: Some("karpenter.sh/nodepool"),
    owns: &[Mark::Label("karpenter.sh/nodepool"), Mark::Label("karpenter.sh/provisioner-name")],
    busy: &[Mark::Taint("karpenter.sh/disrupted")],
    writes: &[],
    sources: &[
        "kubernetes-sigs/karpenter: `pkg/controllers/node/termination/terminator/terminator.go`, `pkg/utils/pod/scheduling.go`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const KOPS: Drainer = Drainer {
    name: "kops",
    title: "kops rolling-update",
    patience: Some(15),
    end: End::Fails,
    new_node: NewNode::First,
    old_node: OldNode::Gone,
    says: "failed to drain node",
    settings: &[Setting {
        text: "let it go on after 15 min",
        command: "kops rolling-update cluster --fail-on-drain-error=false --yes",
    }],
    open: &[
        "the cluster is on AWS; elsewhere the new node comes last",
        "--drain-timeout and maxSurge have their defaults",
    ],
    pool: Some("kops.k8s.io/instancegroup"),
    owns: &[Mark::Label("kops.k8s.io/instancegroup")],
    busy: &[Mark::Taint("kops.k8s.io/scheduled-for-update")],
    writes: &["kops"],
    sources: &[
        "kubernetes/kops: `pkg/instancegroups/instancegroups.go`, `pkg/instancegroups/settings.go`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const TALOS: Drainer = Drainer {
    name: "talos",
    open: &["--drain and --drain-timeout have their defaults"],
    title: "talosctl upgrade",
    patience: Some(5),
    end: End::Fails,
    says: "an error of talosctl; the node stays cordoned, installed and not rebooted",
    settings: &[Setting {
        text: "give it more time",
        command: "talosctl upgrade --nodes {node} --drain-timeout 30m",
    }],
    owns: &[Mark::System("Talos (v", 13, u32::MAX)],
    writes: &["talosctl"],
    sources: &[
        "siderolabs/talos: `cmd/talosctl/cmd/talos/upgrade.go`; siderolabs/go-kubernetes: `kubernetes/nodedrain`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const HYPERPOD: Drainer = Drainer {
    name: "hyperpod",
    title: "a HyperPod update with DrainFirst",
    patience: Some(60),
    end: End::Skips,
    old_node: OldNode::Wiped,
    says: "the node uncordoned, with its old image",
    settings: &[Setting { text: "have it go on past PDBs: OnDrainTimeout=Force", command: "" }],
    open: &[PODS, "DrainTimeoutInSeconds and OnDrainTimeout have their defaults"],
    owns: &[Mark::LabelIs("sagemaker.amazonaws.com/compute-type", &["hyperpod"])],
    writes: &[],
    sources: &[
        "https://docs.aws.amazon.com/sagemaker/latest/APIReference/API_ClusterDrainPolicy.html",
    ],
    ..Drainer::FORCED_KUBECTL
};

const GPU_OPERATOR: Drainer = Drainer {
    name: "gpu-operator",
    title: "a driver upgrade of the GPU operator",
    patience: Some(5),
    end: End::Skips,
    keeps_cordon: true,
    pods: Pods::Accelerated,
    force: false,
    deletes_empty_dirs: false,
    if_refused: Some(
        "stop these pods first. Or, unless a DaemonSet owns them, set force and deleteEmptyDir in \
        driver.upgradePolicy.gpuPodDeletion of the ClusterPolicy (--by gpu-operator-force)",
    ),
    exclusion: Some(Exclusion {
        key: "nvidia.com/gpu-driver-upgrade.skip",
        is_label: true,
        misses: Some("it keeps its old driver"),
    }),
    open: &["gpuPodDeletion.force, .deleteEmptyDir and drain.enable are off, as by default"],
    says: "the node's label nvidia.com/gpu-driver-upgrade-state=upgrade-failed; it stays \
        cordoned",
    settings: &[Setting {
        text: "have it retry a failed node, after you have removed the cause",
        command: "kubectl label node {node} \
            nvidia.com/gpu-driver-upgrade-state=upgrade-required --overwrite",
    }],
    owns: &[Mark::Label("nvidia.com/gpu-driver-upgrade-state")],
    busy: &[Mark::LabelIs(
        "nvidia.com/gpu-driver-upgrade-state",
        &[
            "cordon-required",
            "wait-for-jobs-required",
            "pod-deletion-required",
            "drain-required",
            "pod-restart-required",
            "validation-required",
            "uncordon-required",
            "upgrade-failed",
        ],
    )],
    writes: &[],
    sources: &[
        "NVIDIA/k8s-operator-libs: `pkg/upgrade/pod_manager.go`, `pkg/upgrade/consts.go`",
        "NVIDIA/gpu-operator: `deployments/gpu-operator/values.yaml`, `cmd/gpu-operator/main.go`",
    ],
    ..Drainer::FORCED_KUBECTL
};

/// All drainers, in lookup order.
pub static DRAINERS: &[Drainer] = &[
    EKS,
    Drainer {
        name: "eks-force",
        title: "a forced EKS node group update",
        end: End::Breaks,
        says: "",
        settings: &[],
        owns: &[],
        busy: &[],
        ..EKS
    },
    Drainer {
        name: "eks-minimal",
        title: "an EKS update with strategy MINIMAL",
        new_node: NewNode::Last,
        cordons_all: false,
        open: &[PODS, "the other old nodes take pods until they are drained"],
        owns: &[],
        busy: &[],
        sources: &[
            EKS_PAGE,
            "https://docs.aws.amazon.com/eks/latest/APIReference/API_NodegroupUpdateConfig.html",
        ],
        ..EKS
    },
    Drainer {
        name: "eks-scale-in",
        title: "a scale-in of an EKS node group",
        end: End::Breaks,
        new_node: NewNode::None,
        cordons_all: false,
        says: "",
        settings: &[],
        owns: &[],
        busy: &[],
        sources: &["https://docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html"],
        ..EKS
    },
    GKE,
    Drainer {
        name: "gke-in-place",
        title: "a GKE upgrade with maxUnavailable",
        new_node: NewNode::Last,
        old_node: OldNode::Wiped,
        owns: &[],
        ..GKE
    },
    Drainer {
        name: "gke-blue-green",
        title: "a blue-green upgrade of GKE",
        new_node: NewNode::AllFirst,
        cordons_all: true,
        owns: &[],
        ..GKE
    },
    AKS,
    CLUSTER_API,
    Drainer {
        name: "cluster-api-scale-in",
        also: &[],
        title: "a scale-in of Cluster API",
        new_node: NewNode::None,
        open: &[MACHINE_DRAIN],
        owns: &[],
        busy: &[],
        ..CLUSTER_API
    },
    KARPENTER,
    Drainer {
        name: "karpenter-drift",
        title: "Karpenter (drift or consolidation)",
        patience: Some(0),
        end: End::Skips,
        new_node: NewNode::First,
        says: "the node's event DisruptionBlocked",
        settings: &[],
        exclusion: Some(Exclusion {
            key: "karpenter.sh/do-not-disrupt",
            is_label: false,
            misses: Some("it is not replaced before it expires"),
        }),
        open: &[
            "its NodePool allows the disruption now, and can create another node like the old one",
        ],
        owns: &[],
        busy: &[],
        writes: &[],
        sources: &[
            "kubernetes-sigs/karpenter: `pkg/controllers/disruption/queue.go`, `pkg/controllers/state/statenode.go`",
        ],
        ..KARPENTER
    },
    KOPS,
    Drainer {
        name: "kops-reconcile",
        title: "kops reconcile",
        end: End::Breaks,
        says: "Ignoring error draining node",
        settings: &[],
        owns: &[],
        busy: &[],
        writes: &[],
        sources: &[
            "kubernetes/kops: `cmd/kops/reconcile_cluster.go`, `cmd/kops/rolling-update_cluster.go`",
        ],
        ..KOPS
    },
    Drainer {
        name: "gardener",
        open: &[
            "machineDrainTimeout and maxSurge have their defaults",
            "no node has been NotReady for 5 min; it force-deletes the pods of such a node",
        ],
        title: "a Gardener rollout",
        patience: Some(120),
        end: End::Breaks,
        order: Order::Groups(
            "pods without volumes; then the others one by one, highest priority first",
        ),
        new_node: NewNode::First,
        old_node: OldNode::Gone,
        says: "Drain failed, in the Machine's lastOperation",
        settings: &[Setting {
            text: "set how long it waits: machineControllerManager.machineDrainTimeout of the \
                Shoot's worker",
            command: "",
        }],
        pool: Some("worker.gardener.cloud/pool"),
        owns: &[Mark::Label("worker.gardener.cloud/pool")],
        writes: &[],
        sources: &["gardener/machine-controller-manager: `pkg/util/provider/drain/drain.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "oke",
        title: "an OKE node pool update",
        patience: Some(60),
        end: End::Fails,
        new_node: NewNode::First,
        old_node: OldNode::Gone,
        says: "a work request that does not succeed",
        settings: &[Setting {
            text: "have it go on past PDBs: isForceDeleteAfterGraceDuration of the node pool",
            command: "",
        }],
        open: &[PODS, POOL],
        owns: &[Mark::Label("oke.oraclecloud.com/tenant_agent.version")],
        writes: &[],
        sources: &[
            "https://docs.oracle.com/en-us/iaas/Content/ContEng/Tasks/contengdeletingworkernodes.htm",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "digitalocean",
        also: &["doks"],
        title: "a DigitalOcean upgrade",
        patience: Some(30),
        end: End::Breaks,
        new_node: NewNode::First,
        old_node: OldNode::Gone,
        open: &[PODS, "surge upgrades are on, and replace one node at a time"],
        pool: Some("doks.digitalocean.com/node-pool"),
        owns: &[Mark::Label("doks.digitalocean.com/node-pool")],
        writes: &[],
        sources: &[
            "https://docs.digitalocean.com/products/kubernetes/how-to/upgrade-cluster/",
            "https://github.com/digitalocean/DOKS/issues/13",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "vultr",
        title: "a Vultr upgrade",
        patience: Some(0),
        end: End::Refuses,
        demands: Demand::Now,
        open: &[PODS, "nodes are replaced one by one, the new one first"],
        new_node: NewNode::First,
        old_node: OldNode::Gone,
        pool: Some("vke.vultr.com/node-pool"),
        owns: &[Mark::Label("vke.vultr.com/node-pool")],
        writes: &[],
        sources: &["https://github.com/bluedotimpact/bluedot/pull/2657"],
        ..Drainer::FORCED_KUBECTL
    },
    HYPERPOD,
    Drainer {
        name: "hyperpod-software",
        title: "UpdateClusterSoftware of HyperPod",
        patience: Some(0),
        end: End::Breaks,
        pods: Pods::Killed,
        percent_at_once: 100,
        says: "",
        settings: &[],
        open: &["it updates the whole instance group in one batch"],
        owns: &[],
        sources: &[
            "https://docs.aws.amazon.com/sagemaker/latest/dg/sagemaker-hyperpod-eks-operate-cli-command-update-cluster-software.html",
        ],
        ..HYPERPOD
    },
    Drainer {
        name: "openshift",
        also: &["mco"],
        open: &["the MachineConfigPool has maxUnavailable 1 and is not paused"],
        title: "OpenShift's machine-config-operator",
        says: "the alert MCCDrainError after 1 h",
        owns: &[Mark::Annotation("machineconfiguration.openshift.io/desiredDrain")],
        busy: &[Mark::Asked(
            "machineconfiguration.openshift.io/desiredDrain",
            "machineconfiguration.openshift.io/lastAppliedDrain",
        )],
        writes: &["machine-config-controller"],
        sources: &["openshift/machine-config-operator: `pkg/controller/drain/drain_controller.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    TALOS,
    Drainer {
        name: "talos-1.12",
        pods: Pods::Controlled,
        grace_seconds: Some(60),
        reboots: true,
        open: &[],
        title: "an upgrade of Talos up to 1.12",
        end: End::Breaks,
        says: "failed to evict pod, in the machine's log",
        settings: &[],
        owns: &[Mark::System("Talos (v", 0, 12)],
        busy: &[Mark::Annotation("talos.dev/cordoned")],
        writes: &[],
        sources: &["siderolabs/talos: `pkg/kubernetes/kubernetes.go`"],
        ..TALOS
    },
    Drainer {
        name: "rancher",
        title: "a Rancher upgrade",
        force: false,
        deletes_empty_dirs: false,
        if_refused: Some(
            "stop these pods first. Or set force and deleteEmptyDirData in \
            rkeConfig.upgradeStrategy.workerDrainOptions, if you can lose the pods and their \
            emptyDir data",
        ),
        says: "error draining machine",
        settings: &[Setting {
            text: "set rkeConfig.upgradeStrategy.workerDrainOptions, gracePeriod among them: \
                without it pods are killed immediately",
            command: "",
        }],
        open: &[
            "it is configured to drain, which it does not do by default",
            "force and deleteEmptyDirData are off, as in its API",
        ],
        owns: &[Mark::Label("rke.cattle.io/machine")],
        writes: &[],
        sources: &["rancher/rancher: `pkg/controllers/capr/machinedrain/machinedrain.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "system-upgrade-controller",
        also: &["suc"],
        title: "system-upgrade-controller",
        force: false,
        if_refused: Some(
            "stop these pods first. Or set spec.drain.force of the Plan, if you can lose them",
        ),
        pod_selector: "!upgrade.cattle.io/controller",
        open: &["the Plan has `drain: {}` and concurrency 1"],
        says: "the Plan's event JobFailed every 15 min, and then a new Job for the same node",
        settings: &[Setting { text: "set spec.drain.timeout and .force of the Plan", command: "" }],
        owns: &[Mark::Label("plan.upgrade.cattle.io/")],
        writes: &[],
        sources: &["rancher/system-upgrade-controller: `pkg/upgrade/job/job.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "kured",
        title: "kured",
        limit: Limit::DaemonSet { name: "kured", flag: "--drain-timeout", force: "--force-reboot" },
        says: "\"Error draining\" in its log; no other node reboots until then",
        settings: &[Setting {
            text: "add --drain-timeout=15m to the arguments of its DaemonSet: it then leaves \
                the node out",
            command: "",
        }],
        reboots: true,
        open: &["no ConfigMap or Secret sets its KURED_ variables"],
        unread_limit: Some("it has no --drain-timeout and no --drain-pod-selector"),
        owns: &[Mark::Runs("kured")],
        busy: &[Mark::Annotation("weave.works/kured-reboot-in-progress")],
        writes: &["kured"],
        sources: &["kubereboot/kured: `cmd/kured/main.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "cluster-autoscaler",
        also: &["autoscaler"],
        title: "cluster-autoscaler",
        patience: Some(2),
        end: End::Skips,
        pods: Pods::Movable,
        old_node: OldNode::Gone,
        says: "ScaleDownFailed, again and again",
        settings: &[Setting {
            text: "keep it away from the node",
            command: "kubectl annotate node {node} \
                cluster-autoscaler.kubernetes.io/scale-down-disabled=true",
        }],
        exclusion: Some(Exclusion {
            key: "cluster-autoscaler.kubernetes.io/scale-down-disabled",
            is_label: false,
            misses: None,
        }),
        open: &[
            "the node's pods request at most half of it, or it would keep the node",
            "its --skip-nodes-with flags have their defaults",
            "pods in kube-system are over an hour old",
        ],
        owns: &[Mark::Runs("cluster-autoscaler")],
        busy: &[Mark::Taint("ToBeDeletedByClusterAutoscaler")],
        writes: &["cluster-autoscaler"],
        sources: &[
            "kubernetes-sigs/cluster-autoscaler: `pkg/core/scaledown/actuation/drain.go`, `pkg/core/scaledown/eligibility/eligibility.go`, `pkg/simulator/drainability/rules`",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "node-maintenance-operator",
        also: &["node-maintenance"],
        title: "node-maintenance-operator",
        says: "pendingPods in the NodeMaintenance's status",
        busy: &[Mark::Taint("medik8s.io/drain")],
        writes: &[],
        sources: &[
            "medik8s/node-maintenance-operator: `internal/controller/nodemaintenance_controller.go`",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    GPU_OPERATOR,
    Drainer {
        name: "gpu-operator-force",
        title: "a forced driver upgrade of the GPU operator",
        force: true,
        deletes_empty_dirs: true,
        if_refused: Some("stop these pods first"),
        open: &["gpuPodDeletion.force and .deleteEmptyDir are on, and drain.enable is off"],
        owns: &[],
        busy: &[],
        ..GPU_OPERATOR
    },
    Drainer {
        name: "nvsentinel",
        open: &["its userNamespaces and systemNamespaces have their defaults"],
        title: "NVSentinel",
        pods: Pods::Awaited,
        says: "the node's event AwaitingPodCompletion",
        settings: &[Setting {
            text: "have it evict pods: node-drainer.userNamespaces[].mode=Immediate in its \
                Helm values",
            command: "",
        }],
        busy: &[Mark::LabelIs(
            "dgxc.nvidia.com/nvsentinel-state",
            &["quarantined", "draining", "drain-failed", "remediating"],
        )],
        writes: &[],
        sources: &[
            "NVIDIA/NVSentinel: `docs/configuration/node-drainer.md`, `distros/kubernetes/nvsentinel/charts/node-drainer/values.yaml`",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "kubespray",
        grace_seconds: Some(300),
        open: &["its drain_ variables and serial have their defaults"],
        title: "a Kubespray upgrade",
        percent_at_once: 20,
        patience: Some(24),
        end: End::Fails,
        says: "a failed task of Ansible; the node is uncordoned",
        writes: &[],
        sources: &[
            "kubernetes-sigs/kubespray: `roles/upgrade/pre-upgrade/defaults/main.yml`, `roles/upgrade/pre-upgrade/tasks/main.yml`",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "aws-node-termination-handler",
        also: &["aws-nth"],
        open: &["its flags have their defaults, and AWS stops the instance after 2 min"],
        title: "aws-node-termination-handler",
        patience: Some(2),
        end: End::Breaks,
        old_node: OldNode::Gone,
        says: "",
        writes: &[],
        sources: &["aws/aws-node-termination-handler: `pkg/node/node.go`, `pkg/config/config.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer { force: false, ..Drainer::FORCED_KUBECTL },
];
