//! The table of known drainers: node provisioners first, then other in-cluster controllers.

use super::entry::{
    Drainer, DrainerSetting, EvictionOrder, Exclusion, NewNodeTiming, OldNodeFate, PdbPrecondition,
    PodSelection, TimeoutAction, TimeoutSource,
};
use super::marks::NodeMark;

/// The assumption about which pods a closed-source drainer evicts.
const POD_SELECTION_ASSUMPTION: &str =
    "it evicts the same pods as kubectl drain --force, all together";

/// The assumption about a cloud's node pool, whose settings are not in the cluster.
const NODE_POOL_ASSUMPTION: &str =
    "the node pool has the default timeout, and replaces one node at a time";

const EKS_DOCS_URL: &str =
    "https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html";

const EKS: Drainer = Drainer {
    name: "eks",
    pause_seconds: 60,
    title: "an EKS node group update",
    timeout_minutes: Some(15),
    on_timeout: TimeoutAction::Fails,
    new_node: NewNodeTiming::First,
    old_node: OldNodeFate::Gone,
    cordons_all: true,
    timeout_message: "PodEvictionFailure, which names the node and no pod",
    settings: &[DrainerSetting {
        only_waits: false,
        text: "have it delete pods past their PDBs after 15 min",
        command: "aws eks update-nodegroup-version --cluster-name CLUSTER --nodegroup-name \
            {pool} --force",
    }],
    fixed_assumptions: &[POD_SELECTION_ASSUMPTION, "maxUnavailable is 1"],
    pool_label: Some("eks.amazonaws.com/nodegroup"),
    ownership_marks: &[NodeMark::Label("eks.amazonaws.com/nodegroup")],
    draining_marks: &[NodeMark::All(&[
        NodeMark::Label("eks.amazonaws.com/nodegroup"),
        NodeMark::Label("node.kubernetes.io/exclude-from-external-load-balancers"),
    ])],
    field_managers: &[],
    sources: &[EKS_DOCS_URL],
    ..Drainer::FORCED_KUBECTL
};

const GKE_DOCS_URL: &str =
    "https://docs.cloud.google.com/kubernetes-engine/docs/concepts/node-pool-upgrade-strategies";

const GKE: Drainer = Drainer {
    name: "gke",
    title: "a GKE surge upgrade",
    timeout_minutes: Some(60),
    on_timeout: TimeoutAction::ForcesDeletion,
    new_node: NewNodeTiming::First,
    old_node: OldNodeFate::Gone,
    timeout_message: "a DisruptionEvent POD_PDB_VIOLATION in Cloud Logging",
    settings: &[DrainerSetting {
        only_waits: false,
        text: "set how long it waits for PDBs: nodeDrainConfig.pdbTimeoutDuration of the node pool",
        command: "",
    }],
    fixed_assumptions: &[POD_SELECTION_ASSUMPTION, NODE_POOL_ASSUMPTION],
    pool_label: Some("cloud.google.com/gke-nodepool"),
    ownership_marks: &[NodeMark::Label("cloud.google.com/gke-nodepool")],
    field_managers: &[],
    sources: &[
        GKE_DOCS_URL,
        "https://docs.cloud.google.com/python/docs/reference/container/latest/google.cloud.container_v1.types.NodePool.NodeDrainConfig",
    ],
    ..Drainer::FORCED_KUBECTL
};

const AKS: Drainer = Drainer {
    name: "aks",
    pause_setting: Some("--node-soak-duration"),
    title: "an AKS node pool upgrade",
    timeout_minutes: Some(30),
    on_timeout: TimeoutAction::Fails,
    new_node: NewNodeTiming::First,
    old_node: OldNodeFate::Wiped,
    pdb_precondition: PdbPrecondition::CanEverAllow,
    timeout_message: "UpgradeFailed, which names the node and the pod",
    settings: &[
        DrainerSetting {
            only_waits: true,
            text: "give it more time",
            command: "az aks nodepool update --resource-group GROUP --cluster-name CLUSTER --name {pool} --drain-timeout {minutes}",
        },
        DrainerSetting {
            only_waits: false,
            text: "have it leave out nodes that do not drain, instead of failing",
            command: "az aks nodepool update --resource-group GROUP --cluster-name CLUSTER --name \
            {pool} --undrainable-node-behavior Cordon",
        },
    ],
    fixed_assumptions: &[POD_SELECTION_ASSUMPTION, NODE_POOL_ASSUMPTION],
    pool_label: Some("kubernetes.azure.com/agentpool"),
    ownership_marks: &[NodeMark::Label("kubernetes.azure.com/agentpool")],
    draining_marks: &[NodeMark::LabelIs("kubernetes.azure.com/upgrade-status", &["Quarantined"])],
    field_managers: &[],
    sources: &[
        "MicrosoftDocs/azure-aks-docs: `articles/aks/upgrade-options.md`, `articles/aks/upgrade-aks-node-pools-rolling.md`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const MACHINE_DRAIN_ASSUMPTION: &str =
    "no MachineDrainRule or exclude-node-draining annotation applies";

const CLUSTER_API: Drainer = Drainer {
    name: "cluster-api",
    pause_setting: Some("minReadySeconds of the Machine template"),
    aliases: &["capi"],
    title: "a Cluster API rollout",
    timeout_source: TimeoutSource::Machine,
    new_node: NewNodeTiming::First,
    old_node: OldNodeFate::Gone,
    timeout_message: "the Machine's condition Deleting with the reason DrainingNode",
    settings: &[DrainerSetting {
        only_waits: false,
        text: "let it go on after 10 min, in the management cluster",
        command: r#"kubectl --context MANAGEMENT patch machine {machine} -n {namespace} --type=merge -p {"spec":{"deletion":{"nodeDrainTimeoutSeconds":600}}}"#,
    }],
    pod_selection: PodSelection::ClusterApi,
    fixed_assumptions: &[
        MACHINE_DRAIN_ASSUMPTION,
        "maxSurge is 1, and a new Machine can be created",
    ],
    unread_timeout_assumption: Some("its Machines have no nodeDrainTimeout"),
    ownership_marks: &[NodeMark::Annotation("cluster.x-k8s.io/machine")],
    draining_marks: &[NodeMark::All(&[
        NodeMark::Annotation("cluster.x-k8s.io/machine"),
        NodeMark::Taint("node.cluster.x-k8s.io/outdated-revision"),
    ])],
    field_managers: &[],
    sources: &[
        "kubernetes-sigs/cluster-api: `core/reconcilers/machine/drain/drain.go`, `core/reconcilers/machine/drain/filters.go`, `core/reconcilers/machine/machine_controller.go`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const KARPENTER_PROTECTION: &str =
    "give such pods the annotation karpenter.sh/do-not-disrupt=true where they are created";

const KARPENTER: Drainer = Drainer {
    name: "karpenter",
    pause_seconds: 30,
    title: "Karpenter (expired or interrupted node)",
    protection: Some(KARPENTER_PROTECTION),
    timeout_source: TimeoutSource::NodeClaim,
    pod_selection: PodSelection::Karpenter,
    order: EvictionOrder::Groups("normal, DaemonSet, critical, critical DaemonSet pods"),
    new_node: NewNodeTiming::WhenPending,
    old_node: OldNodeFate::Gone,
    timeout_message: "the node's event FailedDraining",
    settings: &[DrainerSetting {
        only_waits: false,
        text: "end the waiting after an hour, for nodes that are made from now on",
        command: r#"kubectl patch nodepool {pool} --type=merge -p {"spec":{"template":{"spec":{"terminationGracePeriod":"1h"}}}}"#,
    }],
    fixed_assumptions: &["its NodePool can create another node like the old one"],
    unread_timeout_assumption: Some("its NodeClaims have no terminationGracePeriod"),
    pool_label: Some("karpenter.sh/nodepool"),
    ownership_marks: &[
        NodeMark::Label("karpenter.sh/nodepool"),
        NodeMark::Label("karpenter.sh/provisioner-name"),
    ],
    draining_marks: &[NodeMark::Taint("karpenter.sh/disrupted")],
    field_managers: &[],
    sources: &[
        "kubernetes-sigs/karpenter: `pkg/controllers/node/termination/terminator/terminator.go`, `pkg/utils/pod/scheduling.go`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const KOPS: Drainer = Drainer {
    name: "kops",
    pause_setting: Some("--post-drain-delay"),
    title: "kops rolling-update",
    timeout_minutes: Some(15),
    on_timeout: TimeoutAction::Fails,
    new_node: NewNodeTiming::First,
    old_node: OldNodeFate::Gone,
    timeout_message: "failed to drain node",
    settings: &[DrainerSetting {
        only_waits: false,
        text: "let it go on after 15 min",
        command: "kops rolling-update cluster --fail-on-drain-error=false --yes",
    }],
    fixed_assumptions: &[
        "the cluster is on AWS; elsewhere the new node comes last",
        "--drain-timeout and maxSurge have their defaults",
    ],
    pool_label: Some("kops.k8s.io/instancegroup"),
    ownership_marks: &[NodeMark::Label("kops.k8s.io/instancegroup")],
    draining_marks: &[NodeMark::Taint("kops.k8s.io/scheduled-for-update")],
    field_managers: &["kops"],
    sources: &[
        "kubernetes/kops: `pkg/instancegroups/instancegroups.go`, `pkg/instancegroups/settings.go`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const TALOS: Drainer = Drainer {
    name: "talos",
    fixed_assumptions: &["--drain and --drain-timeout have their defaults"],
    title: "talosctl upgrade",
    timeout_minutes: Some(5),
    on_timeout: TimeoutAction::Fails,
    timeout_message: "an error of talosctl; the node stays cordoned, installed and not rebooted",
    settings: &[DrainerSetting {
        only_waits: true,
        text: "give it more time",
        command: "talosctl upgrade --nodes {node} --drain-timeout {minutes}m",
    }],
    ownership_marks: &[NodeMark::OsImage("Talos (v", 13, u32::MAX)],
    field_managers: &["talosctl"],
    sources: &[
        "siderolabs/talos: `cmd/talosctl/cmd/talos/upgrade.go`; siderolabs/go-kubernetes: `kubernetes/nodedrain`",
    ],
    ..Drainer::FORCED_KUBECTL
};

const HYPERPOD: Drainer = Drainer {
    name: "hyperpod",
    title: "a HyperPod update with DrainFirst",
    timeout_minutes: Some(60),
    on_timeout: TimeoutAction::Skips,
    old_node: OldNodeFate::Wiped,
    timeout_message: "the node uncordoned, with its old image",
    settings: &[DrainerSetting {
        only_waits: false,
        text: "have it go on past PDBs: OnDrainTimeout=Force",
        command: "",
    }],
    fixed_assumptions: &[
        POD_SELECTION_ASSUMPTION,
        "DrainTimeoutInSeconds and OnDrainTimeout have their defaults",
    ],
    ownership_marks: &[NodeMark::LabelIs("sagemaker.amazonaws.com/compute-type", &["hyperpod"])],
    field_managers: &[],
    sources: &[
        "https://docs.aws.amazon.com/sagemaker/latest/APIReference/API_ClusterDrainPolicy.html",
    ],
    ..Drainer::FORCED_KUBECTL
};

const GPU_OPERATOR: Drainer = Drainer {
    name: "gpu-operator",
    title: "a driver upgrade of the GPU operator",
    timeout_minutes: Some(5),
    on_timeout: TimeoutAction::Skips,
    keeps_cordon: true,
    pod_selection: PodSelection::Accelerated,
    force: false,
    deletes_empty_dirs: false,
    refusal_remedy: Some(
        "stop these pods first. Or, unless a DaemonSet owns them, set force and deleteEmptyDir in \
        driver.upgradePolicy.gpuPodDeletion of the ClusterPolicy (--by gpu-operator-force)",
    ),
    exclusion: Some(Exclusion {
        key: "nvidia.com/gpu-driver-upgrade.skip",
        is_label: true,
        misses: Some("it keeps its old driver"),
    }),
    fixed_assumptions: &[
        "gpuPodDeletion.force, .deleteEmptyDir and drain.enable are off, as by default",
    ],
    timeout_message: "the node's label nvidia.com/gpu-driver-upgrade-state=upgrade-failed; it stays \
        cordoned",
    settings: &[DrainerSetting {
        only_waits: false,
        text: "have it retry a failed node, after you have removed the cause",
        command: "kubectl label node {node} \
            nvidia.com/gpu-driver-upgrade-state=upgrade-required --overwrite",
    }],
    ownership_marks: &[NodeMark::Label("nvidia.com/gpu-driver-upgrade-state")],
    draining_marks: &[NodeMark::LabelIs(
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
    field_managers: &[],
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
        on_timeout: TimeoutAction::ForcesDeletion,
        timeout_message: "",
        settings: &[],
        ownership_marks: &[],
        draining_marks: &[],
        ..EKS
    },
    Drainer {
        name: "eks-minimal",
        title: "an EKS update with strategy MINIMAL",
        new_node: NewNodeTiming::Last,
        cordons_all: false,
        fixed_assumptions: &[
            POD_SELECTION_ASSUMPTION,
            "the other old nodes take pods until they are drained",
        ],
        ownership_marks: &[],
        draining_marks: &[],
        sources: &[
            EKS_DOCS_URL,
            "https://docs.aws.amazon.com/eks/latest/APIReference/API_NodegroupUpdateConfig.html",
        ],
        ..EKS
    },
    Drainer {
        name: "eks-scale-in",
        title: "a scale-in of an EKS node group",
        on_timeout: TimeoutAction::ForcesDeletion,
        new_node: NewNodeTiming::None,
        cordons_all: false,
        timeout_message: "",
        settings: &[],
        ownership_marks: &[],
        draining_marks: &[],
        sources: &["https://docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html"],
        ..EKS
    },
    GKE,
    Drainer {
        name: "gke-in-place",
        title: "a GKE upgrade with maxUnavailable",
        new_node: NewNodeTiming::Last,
        old_node: OldNodeFate::Wiped,
        ownership_marks: &[],
        ..GKE
    },
    Drainer {
        name: "gke-blue-green",
        pause_seconds: 0,
        pause_setting: Some("batchSoakDuration"),
        title: "a blue-green upgrade of GKE",
        new_node: NewNodeTiming::AllFirst,
        cordons_all: true,
        ownership_marks: &[],
        ..GKE
    },
    AKS,
    CLUSTER_API,
    Drainer {
        name: "cluster-api-scale-in",
        aliases: &[],
        title: "a scale-in of Cluster API",
        new_node: NewNodeTiming::None,
        fixed_assumptions: &[MACHINE_DRAIN_ASSUMPTION],
        ownership_marks: &[],
        draining_marks: &[],
        ..CLUSTER_API
    },
    KARPENTER,
    Drainer {
        name: "karpenter-drift",
        title: "Karpenter (drift or consolidation)",
        protection: Some(KARPENTER_PROTECTION),
        timeout_minutes: Some(0),
        on_timeout: TimeoutAction::Skips,
        new_node: NewNodeTiming::First,
        timeout_message: "the node's event DisruptionBlocked",
        settings: &[],
        exclusion: Some(Exclusion {
            key: "karpenter.sh/do-not-disrupt",
            is_label: false,
            misses: Some("it is not replaced before it expires"),
        }),
        fixed_assumptions: &[
            "its NodePool allows the disruption now, and can create another node like the old one",
        ],
        ownership_marks: &[],
        draining_marks: &[],
        field_managers: &[],
        sources: &[
            "kubernetes-sigs/karpenter: `pkg/controllers/disruption/queue.go`, `pkg/controllers/state/statenode.go`",
        ],
        ..KARPENTER
    },
    KOPS,
    Drainer {
        name: "kops-reconcile",
        title: "kops reconcile",
        on_timeout: TimeoutAction::ForcesDeletion,
        timeout_message: "Ignoring error draining node",
        settings: &[],
        ownership_marks: &[],
        draining_marks: &[],
        field_managers: &[],
        sources: &[
            "kubernetes/kops: `cmd/kops/reconcile_cluster.go`, `cmd/kops/rolling-update_cluster.go`",
        ],
        ..KOPS
    },
    Drainer {
        name: "gardener",
        fixed_assumptions: &[
            "machineDrainTimeout and maxSurge have their defaults",
            "no node has been NotReady for 5 min; it force-deletes the pods of such a node",
        ],
        title: "a Gardener rollout",
        timeout_minutes: Some(120),
        on_timeout: TimeoutAction::ForcesDeletion,
        order: EvictionOrder::Groups(
            "pods without volumes; then the others one by one, highest priority first",
        ),
        new_node: NewNodeTiming::First,
        old_node: OldNodeFate::Gone,
        timeout_message: "Drain failed, in the Machine's lastOperation",
        settings: &[DrainerSetting {
            only_waits: false,
            text: "set how long it waits: machineControllerManager.machineDrainTimeout of the \
                Shoot's worker",
            command: "",
        }],
        pool_label: Some("worker.gardener.cloud/pool"),
        ownership_marks: &[NodeMark::Label("worker.gardener.cloud/pool")],
        field_managers: &[],
        sources: &["gardener/machine-controller-manager: `pkg/util/provider/drain/drain.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "oke",
        title: "an OKE node pool update",
        timeout_minutes: Some(60),
        on_timeout: TimeoutAction::Fails,
        new_node: NewNodeTiming::First,
        old_node: OldNodeFate::Gone,
        timeout_message: "a work request that does not succeed",
        settings: &[DrainerSetting {
            only_waits: false,
            text: "have it go on past PDBs: isForceDeleteAfterGraceDuration of the node pool",
            command: "",
        }],
        fixed_assumptions: &[POD_SELECTION_ASSUMPTION, NODE_POOL_ASSUMPTION],
        ownership_marks: &[NodeMark::Label("oke.oraclecloud.com/tenant_agent.version")],
        field_managers: &[],
        sources: &[
            "https://docs.oracle.com/en-us/iaas/Content/ContEng/Tasks/contengdeletingworkernodes.htm",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "digitalocean",
        aliases: &["doks"],
        title: "a DigitalOcean upgrade",
        timeout_minutes: Some(30),
        on_timeout: TimeoutAction::ForcesDeletion,
        new_node: NewNodeTiming::First,
        old_node: OldNodeFate::Gone,
        fixed_assumptions: &[
            POD_SELECTION_ASSUMPTION,
            "surge upgrades are on, and replace one node at a time",
        ],
        pool_label: Some("doks.digitalocean.com/node-pool"),
        ownership_marks: &[NodeMark::Label("doks.digitalocean.com/node-pool")],
        field_managers: &[],
        sources: &[
            "https://docs.digitalocean.com/products/kubernetes/how-to/upgrade-cluster/",
            "https://github.com/digitalocean/DOKS/issues/13",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "vultr",
        title: "a Vultr upgrade",
        timeout_minutes: Some(0),
        on_timeout: TimeoutAction::Refuses,
        pdb_precondition: PdbPrecondition::AllowsNow,
        fixed_assumptions: &[
            POD_SELECTION_ASSUMPTION,
            "nodes are replaced one by one, the new one first",
        ],
        new_node: NewNodeTiming::First,
        old_node: OldNodeFate::Gone,
        pool_label: Some("vke.vultr.com/node-pool"),
        ownership_marks: &[NodeMark::Label("vke.vultr.com/node-pool")],
        field_managers: &[],
        sources: &["https://github.com/bluedotimpact/bluedot/pull/2657"],
        ..Drainer::FORCED_KUBECTL
    },
    HYPERPOD,
    Drainer {
        name: "hyperpod-software",
        title: "UpdateClusterSoftware of HyperPod",
        timeout_minutes: Some(0),
        on_timeout: TimeoutAction::ForcesDeletion,
        pod_selection: PodSelection::Killed,
        concurrency_percent: 100,
        timeout_message: "",
        settings: &[],
        fixed_assumptions: &["it updates the whole instance group in one batch"],
        ownership_marks: &[],
        sources: &[
            "https://docs.aws.amazon.com/sagemaker/latest/dg/sagemaker-hyperpod-eks-operate-cli-command-update-cluster-software.html",
        ],
        ..HYPERPOD
    },
    Drainer {
        name: "openshift",
        aliases: &["mco"],
        fixed_assumptions: &["the MachineConfigPool has maxUnavailable 1 and is not paused"],
        title: "OpenShift's machine-config-operator",
        timeout_message: "the alert MCCDrainError after 1 h",
        ownership_marks: &[NodeMark::Annotation("machineconfiguration.openshift.io/desiredDrain")],
        draining_marks: &[NodeMark::PendingRequest(
            "machineconfiguration.openshift.io/desiredDrain",
            "machineconfiguration.openshift.io/lastAppliedDrain",
        )],
        field_managers: &["machine-config-controller"],
        sources: &["openshift/machine-config-operator: `pkg/controller/drain/drain_controller.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    TALOS,
    Drainer {
        name: "talos-1.12",
        pod_selection: PodSelection::Controlled,
        grace_seconds: Some(60),
        reboots: true,
        fixed_assumptions: &[],
        title: "an upgrade of Talos up to 1.12",
        on_timeout: TimeoutAction::ForcesDeletion,
        timeout_message: "failed to evict pod, in the machine's log",
        settings: &[],
        ownership_marks: &[NodeMark::OsImage("Talos (v", 0, 12)],
        draining_marks: &[NodeMark::Annotation("talos.dev/cordoned")],
        field_managers: &[],
        sources: &["siderolabs/talos: `pkg/kubernetes/kubernetes.go`"],
        ..TALOS
    },
    Drainer {
        name: "rancher",
        title: "a Rancher upgrade",
        force: false,
        deletes_empty_dirs: false,
        refusal_remedy: Some(
            "stop these pods first. Or set force and deleteEmptyDirData in \
            rkeConfig.upgradeStrategy.workerDrainOptions, if you can lose the pods and their \
            emptyDir data",
        ),
        timeout_message: "error draining machine",
        settings: &[DrainerSetting {
            only_waits: false,
            text: "set rkeConfig.upgradeStrategy.workerDrainOptions, gracePeriod among them: \
                without it pods are killed immediately",
            command: "",
        }],
        fixed_assumptions: &[
            "it is configured to drain, which it does not do by default",
            "force and deleteEmptyDirData are off, as in its API",
        ],
        ownership_marks: &[NodeMark::Label("rke.cattle.io/machine")],
        field_managers: &[],
        sources: &["rancher/rancher: `pkg/controllers/capr/machinedrain/machinedrain.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "system-upgrade-controller",
        aliases: &["suc"],
        title: "system-upgrade-controller",
        force: false,
        refusal_remedy: Some(
            "stop these pods first. Or set spec.drain.force of the Plan, if you can lose them",
        ),
        pod_selector: "!upgrade.cattle.io/controller",
        fixed_assumptions: &["the Plan has `drain: {}` and concurrency 1"],
        timeout_message: "the Plan's event JobFailed every 15 min, and then a new Job for the same node",
        settings: &[DrainerSetting {
            only_waits: false,
            text: "set spec.drain.timeout and .force of the Plan",
            command: "",
        }],
        ownership_marks: &[NodeMark::Label("plan.upgrade.cattle.io/")],
        field_managers: &[],
        sources: &["rancher/system-upgrade-controller: `pkg/upgrade/job/job.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "kured",
        pause_setting: Some("--lock-release-delay"),
        title: "kured",
        protection: Some("let kured wait for such pods, with --blocking-pod-selector"),
        timeout_source: TimeoutSource::DaemonSet {
            name: "kured",
            flag: "--drain-timeout",
            force: "--force-reboot",
        },
        timeout_message: "\"Error draining\" in its log; no other node reboots until then",
        settings: &[DrainerSetting {
            only_waits: false,
            text: "add --drain-timeout=15m to the arguments of its DaemonSet: it then leaves \
                the node out",
            command: "",
        }],
        reboots: true,
        fixed_assumptions: &["no ConfigMap or Secret sets its KURED_ variables"],
        unread_timeout_assumption: Some("it has no --drain-timeout and no --drain-pod-selector"),
        ownership_marks: &[NodeMark::ControllerInstalled("kured")],
        draining_marks: &[NodeMark::Annotation("weave.works/kured-reboot-in-progress")],
        field_managers: &["kured"],
        sources: &["kubereboot/kured: `cmd/kured/main.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "cluster-autoscaler",
        pause_seconds: 30,
        aliases: &["autoscaler"],
        title: "cluster-autoscaler",
        protection: Some(
            "give such pods the annotation cluster-autoscaler.kubernetes.io/safe-to-evict=false where they are created",
        ),
        timeout_minutes: Some(2),
        on_timeout: TimeoutAction::Skips,
        pod_selection: PodSelection::Movable,
        old_node: OldNodeFate::Gone,
        timeout_message: "ScaleDownFailed, again and again",
        settings: &[DrainerSetting {
            only_waits: false,
            text: "keep it away from the node",
            command: "kubectl annotate node {node} \
                cluster-autoscaler.kubernetes.io/scale-down-disabled=true",
        }],
        exclusion: Some(Exclusion {
            key: "cluster-autoscaler.kubernetes.io/scale-down-disabled",
            is_label: false,
            misses: None,
        }),
        fixed_assumptions: &[
            "the node's pods request at most half of it, or it would keep the node",
            "its --skip-nodes-with flags have their defaults",
            "pods in kube-system are over an hour old",
        ],
        ownership_marks: &[NodeMark::ControllerInstalled("cluster-autoscaler")],
        draining_marks: &[NodeMark::Taint("ToBeDeletedByClusterAutoscaler")],
        field_managers: &["cluster-autoscaler"],
        sources: &[
            "kubernetes-sigs/cluster-autoscaler: `pkg/core/scaledown/actuation/drain.go`, `pkg/core/scaledown/eligibility/eligibility.go`, `pkg/simulator/drainability/rules`",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "node-maintenance-operator",
        aliases: &["node-maintenance"],
        title: "node-maintenance-operator",
        timeout_message: "pendingPods in the NodeMaintenance's status",
        draining_marks: &[NodeMark::Taint("medik8s.io/drain")],
        field_managers: &[],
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
        refusal_remedy: Some("stop these pods first"),
        fixed_assumptions: &[
            "gpuPodDeletion.force and .deleteEmptyDir are on, and drain.enable is off",
        ],
        ownership_marks: &[],
        draining_marks: &[],
        ..GPU_OPERATOR
    },
    Drainer {
        name: "nvsentinel",
        fixed_assumptions: &["its userNamespaces and systemNamespaces have their defaults"],
        title: "NVSentinel",
        pod_selection: PodSelection::Awaited,
        timeout_message: "the node's event AwaitingPodCompletion",
        settings: &[DrainerSetting {
            only_waits: false,
            text: "have it evict pods: node-drainer.userNamespaces[].mode=Immediate in its \
                Helm values",
            command: "",
        }],
        draining_marks: &[NodeMark::LabelIs(
            "dgxc.nvidia.com/nvsentinel-state",
            &["quarantined", "draining", "drain-failed", "remediating"],
        )],
        field_managers: &[],
        sources: &[
            "NVIDIA/NVSentinel: `docs/configuration/node-drainer.md`, `distros/kubernetes/nvsentinel/charts/node-drainer/values.yaml`",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "kubespray",
        grace_seconds: Some(300),
        fixed_assumptions: &["its drain_ variables and serial have their defaults"],
        title: "a Kubespray upgrade",
        concurrency_percent: 20,
        timeout_minutes: Some(24),
        on_timeout: TimeoutAction::Fails,
        timeout_message: "a failed task of Ansible; the node is uncordoned",
        field_managers: &[],
        sources: &[
            "kubernetes-sigs/kubespray: `roles/upgrade/pre-upgrade/defaults/main.yml`, `roles/upgrade/pre-upgrade/tasks/main.yml`",
        ],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer {
        name: "aws-node-termination-handler",
        aliases: &["aws-nth"],
        fixed_assumptions: &[
            "its flags have their defaults, and AWS stops the instance after 2 min",
        ],
        title: "aws-node-termination-handler",
        timeout_minutes: Some(2),
        on_timeout: TimeoutAction::ForcesDeletion,
        old_node: OldNodeFate::Gone,
        timeout_message: "",
        field_managers: &[],
        sources: &["aws/aws-node-termination-handler: `pkg/node/node.go`, `pkg/config/config.go`"],
        ..Drainer::FORCED_KUBECTL
    },
    Drainer { force: false, ..Drainer::FORCED_KUBECTL },
];
