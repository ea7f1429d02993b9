//! Virtual machines, virtual clusters, model servers, secret stores and third-party workload kinds.

use super::entry::{
    Advice, BudgetEntry, CustomResource, DirectOwner, DrainReaction, EvictionWebhook, Operator,
    PodClass, Recreation, ScalingMethod,
};

const VIRTUAL_MACHINE: CustomResource = CustomResource {
    group: "kubevirt.io",
    kind: "VirtualMachineInstance",
    kubectl_type: "virtualmachineinstance",
};

/// Advice for a virtual machine that cannot migrate.
const STOP_MACHINE_ADVICE: Advice = Advice::always(
    "see whether it can migrate (LiveMigratable). If not, stop it with virtctl stop {name}, or set \
        evictionStrategy: LiveMigrateIfPossible in spec.template.spec of VirtualMachine/{name}",
    "kubectl describe virtualmachineinstance {name} -n {namespace}",
);

/// The pod that keeps a hot-plugged disk attached to the node. The virtual machine's pod owns it.
/// Newer versions of the webhook block its eviction until the machine has migrated
/// (`pkg/virt-api/webhooks/validating-webhook/admitters/pod-eviction-admitter.go`).
const HOTPLUGGED_DISK: PodClass = PodClass {
    direct_owner: DirectOwner::BuiltIn(&[("", "Pod")]),
    resources: &[VIRTUAL_MACHINE],
    labels: &[("kubevirt.io", "hotplug-disk")],
    recreation: Recreation::NewName,
    advice: &[Advice::always(
        "leave the pods of hot-plugged disks out of the drain, as they move with their machine",
        "kubectl drain {node} --ignore-daemonsets --delete-emptydir-data \
            --pod-selector=kubevirt.io!=hotplug-disk",
    )],
    ..PodClass::OWNED.with_loss(
        "older versions of KubeVirt let the hot-plugged disk go before its machine has moved, \
            which then gets I/O errors and pauses",
    )
};

/// kubevirt/kubevirt: `docs/handling-eviction-requests.md`,
/// `pkg/virt-operator/resource/generate/components/webhooks.go`, `pkg/virtctl/vm/stop.go`.
///
/// Since 1.6, KubeVirt creates no PDBs and blocks evictions only through its webhook. It runs up to
/// two migrations per source node and five per cluster at a time.
pub(super) const KUBEVIRT: Operator = Operator {
    name: "KubeVirt",
    pods: &[
        HOTPLUGGED_DISK,
        PodClass {
            resources: &[VIRTUAL_MACHINE],
            recreation: Recreation::Migrates,
            time_to_leave: "as long as copying its memory, and is given up after 150 s for each GiB",
            advice: &[STOP_MACHINE_ADVICE],
            ..PodClass::OWNED.with_loss(
                "without an eviction strategy the machine stops, and its run strategy decides \
                    whether it starts again",
            )
        },
    ],
    budgets: &[BudgetEntry {
        resources: &[VIRTUAL_MACHINE],
        name: "kubevirt-*",
        reaction: DrainReaction::Unblocks,
        behavior: "migrates the machine to another node after the first rejected eviction, and the old \
            pod then ends",
        blocking_condition: "the machine cannot migrate, no other node fits, or the migration takes too long",
        advice: &[STOP_MACHINE_ADVICE],
        ..BudgetEntry::DEFAULTS
    }],
    webhook: Some(EvictionWebhook {
        name: "virt-launcher-eviction-interceptor.kubevirt.io",
        pods: &[&[("kubevirt.io", "virt-launcher")], &[("kubevirt.io", "hotplug-disk")]],
        status: 429,
        allow_condition: "the machine has no eviction strategy: then it stops",
        behavior: "migrates the machine to another node, and the old pod then ends",
    }),
    ..Operator::DEFAULTS
};

/// kubernetes-sigs/lws: `pkg/controllers/pod_controller.go`,
/// `api/leaderworkerset/v1/leaderworkerset_types.go`. KServe's LLMInferenceService creates such
/// groups. With `restartPolicy: None`, losing a pod does not restart its group.
pub(super) const LEADER_WORKER_SET: Operator = Operator {
    name: "LeaderWorkerSet",
    pods: &[PodClass {
        direct_owner: DirectOwner::BuiltIn(&[("apps", "StatefulSet"), ("apps", "ReplicaSet")]),
        resources: &[CustomResource {
            group: "leaderworkerset.x-k8s.io",
            kind: "LeaderWorkerSet",
            kubectl_type: "leaderworkerset",
        }],
        labels: &[("leaderworkerset.sigs.k8s.io/name", "")],
        name_label: "leaderworkerset.sigs.k8s.io/name",
        recreation: Recreation::WholeGroup,
        loss_with_peers: "its whole group stops, on other nodes too, and the other groups serve alone until \
            all its pods are back",
        loss_without_peers: "its whole group stops, on other nodes too, and nothing is served until all its \
            pods are back",
        scaling: ScalingMethod::Scale,
        advice: &[Advice::without_peers(
            "add a second group, which serves until then",
            "kubectl scale {argument}/{name} -n {namespace} --replicas=2 --current-replicas=1",
        )],
        ..PodClass::OWNED
    }],
    ..Operator::DEFAULTS
};

const INFERENCE_SERVICE: CustomResource = CustomResource {
    group: "serving.kserve.io",
    kind: "InferenceService",
    kubectl_type: "inferenceservice",
};

/// kserve/kserve: `pkg/apis/serving/v1beta1/component.go`,
/// `pkg/controller/v1beta1/inferenceservice/reconcilers/hpa/hpa_reconciler.go`. Each component has
/// its own `minReplicas`, which KServe copies to the Deployment and its autoscaler.
pub(super) const KSERVE: Operator = Operator {
    name: "KServe",
    pods: &[
        // A predictor with a `workerSpec` has exactly one replica.
        PodClass { role: &[("isvc.generation", "")], scaling: ScalingMethod::Fixed, ..KSERVE_PODS },
        KSERVE_PODS,
    ],
    ..Operator::DEFAULTS
};

const KSERVE_PODS: PodClass = PodClass {
    direct_owner: DirectOwner::BuiltIn(&[("apps", "ReplicaSet")]),
    resources: &[INFERENCE_SERVICE],
    labels: &[("serving.kserve.io/inferenceservice", "")],
    name_label: "serving.kserve.io/inferenceservice",
    // In serverless mode the owner is a Knative Revision, whose spec is immutable.
    user_facing_resource: Some(INFERENCE_SERVICE),
    loss_without_peers: "the model does not answer until a new pod has loaded it",
    scaling: ScalingMethod::Field("minReplicas"),
    ..PodClass::STATEFUL
};

const fn aibrix_resource(kind: &'static str, kubectl_type: &'static str) -> CustomResource {
    CustomResource { group: "orchestration.aibrix.ai", kind, kubectl_type }
}

/// vllm-project/aibrix 0.7.0: `pkg/controller/roleset/`, `pkg/controller/podset/podset_controller.go`.
pub(super) const AIBRIX: Operator = Operator {
    name: "AIBrix",
    pods: &[PodClass {
        resources: &[aibrix_resource("RoleSet", "roleset"), aibrix_resource("PodSet", "podset")],
        name_label: "storm-service-name",
        user_facing_resource: Some(aibrix_resource("StormService", "stormservice")),
        recreation: Recreation::NewName,
        scaling: ScalingMethod::Field("the replicas"),
        ..PodClass::OWNED
    }],
    ..Operator::DEFAULTS
};

/// ai-dynamo/grove 0.1.0-alpha.11: `operator/api/core/v1alpha1/podclique.go`.
pub(super) const GROVE: Operator = Operator {
    name: "Grove",
    pods: &[PodClass {
        resources: &[CustomResource {
            group: "grove.io",
            kind: "PodClique",
            kubectl_type: "podclique",
        }],
        recreation: Recreation::NewName,
        ..PodClass::OWNED.with_loss(
            "the model may need each pod of the clique. Below minAvailable for terminationDelay \
                (4 h by default), its whole gang restarts",
        )
    }],
    ..Operator::DEFAULTS
};

const RAY_CLUSTER: CustomResource =
    CustomResource { group: "ray.io", kind: "RayCluster", kubectl_type: "raycluster" };

const RAY_HEAD: PodClass = PodClass {
    resources: &[RAY_CLUSTER],
    role: &[("ray.io/node-type", "head")],
    recreation: Recreation::NewName,
    loses_work: true,
    advice: &[Advice::always(
        "before the drain, set gcsFaultToleranceOptions in {kind}/{name}. A RayJob starts \
                    over on a new cluster with spec.backoffLimit",
        "kubectl edit {argument}/{name} -n {namespace}",
    )],
    ..PodClass::OWNED.with_loss(
        "running jobs are lost. Without GCS fault tolerance the new head \
                ends the workers, too",
    )
};

/// ray-project/kuberay: `ray-operator/controllers/ray/raycluster_controller.go`,
/// `ray-operator/apis/ray/v1/raycluster_types.go` and `rayjob_types.go`.
pub(super) const KUBERAY: Operator = Operator {
    name: "KubeRay",
    pods: &[
        // The next cluster of a RayService would lack an edit of this one.
        PodClass {
            role: &[("ray.io/node-type", "head"), ("ray.io/serve", "")],
            advice: &[Advice::always(
                "set gcsFaultToleranceOptions in the rayClusterConfig of the RayService that owns {kind}/{name}. That starts a new cluster",
                "",
            )],
            ..RAY_HEAD
        },
        RAY_HEAD,
        PodClass {
            resources: &[RAY_CLUSTER],
            role: &[("ray.io/worker-group-replica-name", "")],
            recreation: Recreation::WholeGroup,
            ..PodClass::OWNED
        },
        PodClass { resources: &[RAY_CLUSTER], recreation: Recreation::NewName, ..PodClass::OWNED },
    ],
    ..Operator::DEFAULTS
};

/// hashicorp/vault-helm: `templates/server-statefulset.yaml`, `templates/_helpers.tpl`.
///
/// This is a chart without an operator, so manual changes are not reverted. Its PDB allows (n-1)/2
/// of n servers to be unavailable, and ignores the configured value if there is only one server.
pub(super) const VAULT: Operator = Operator {
    name: "Vault",
    pods: &[PodClass {
        labels: &[("app.kubernetes.io/name", "vault"), ("component", "server")],
        name_label: "app.kubernetes.io/instance",
        ready_precondition: "it is unsealed",
        loss_with_peers: "it restarts sealed",
        loss_without_peers: "no secrets are served until it is back and unsealed, by hand or by an auto-unseal",
        advice: &[Advice::always(
            "unseal {pod} when it is back, before the next node",
            "kubectl exec -ti {pod} -n {namespace} -- vault operator unseal",
        )],
        ..PodClass::STATEFUL
    }],
    budgets: &[BudgetEntry {
        selector_labels: &[("app.kubernetes.io/name", "vault"), ("component", "server")],
        behavior: "has a PDB that allows none with 1 or 2 servers, and none while one is sealed",
        blocking_condition: "there are fewer than 3 servers, or one is sealed",
        keeps_manual_changes: true,
        advice: &[
            Advice::always(
                "unseal the servers that are not Ready",
                "kubectl get pods -n {namespace} -l \
                    app.kubernetes.io/instance={name},component=server -L vault-sealed",
            ),
            Advice::always("run 3 servers: server.ha.replicas: 3 in the values of its chart", ""),
        ],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};

const fn kruise_resource(kind: &'static str, kubectl_type: &'static str) -> CustomResource {
    CustomResource { group: "apps.kruise.io", kind, kubectl_type }
}

/// openkruise/kruise: `apis/apps/pub/lifecycle.go`. kubectl before 1.34 refuses to drain a node
/// with pods of a Kruise DaemonSet (`k8s.io/kubectl/pkg/drain/filters.go`).
///
/// The `vpodeviction.kb.io` webhook, which sees all evictions, is not modeled. It rejects (403)
/// only pods protected by a PodUnavailableBudget, and those objects are not read. The finalizers of
/// `spec.lifecycle.preDelete` are not modeled either, because their names are arbitrary.
pub(super) const KRUISE: Operator = Operator {
    name: "OpenKruise",
    pods: &[
        PodClass {
            resources: &[kruise_resource("CloneSet", "cloneset")],
            recreation: Recreation::NewName,
            scaling: ScalingMethod::Scale,
            ..PodClass::OWNED
        },
        PodClass {
            resources: &[kruise_resource("StatefulSet", "statefulsets.apps.kruise.io")],
            scaling: ScalingMethod::Scale,
            ..PodClass::OWNED
        },
        PodClass {
            resources: &[kruise_resource("DaemonSet", "daemonsets.apps.kruise.io")],
            recreation: Recreation::SameNode,
            ..PodClass::OWNED.with_loss("its node is without it for a moment")
        },
    ],
    ..Operator::DEFAULTS
};

/// argoproj/argo-rollouts: `manifests/crds/rollout-crd.yaml`.
pub(super) const ROLLOUTS: Operator = Operator {
    name: "Argo Rollouts",
    pods: &[PodClass {
        direct_owner: DirectOwner::BuiltIn(&[("apps", "ReplicaSet")]),
        resources: &[CustomResource {
            group: "argoproj.io",
            kind: "Rollout",
            kubectl_type: "rollout",
        }],
        recreation: Recreation::Kubernetes,
        scaling: ScalingMethod::Scale,
        ..PodClass::OWNED
    }],
    ..Operator::DEFAULTS
};

/// loft-sh/vcluster: `pkg/util/translate/translate.go`. Since 0.6, the owning Service is marked as
/// the pod's controller if the pod has a controller in the virtual cluster.
pub(super) const VCLUSTER: Operator = Operator {
    name: "vcluster",
    pods: &[PodClass {
        direct_owner: DirectOwner::BuiltIn(&[("", "Service")]),
        labels: &[("vcluster.loft.sh/managed-by", "")],
        name_label: "vcluster.loft.sh/managed-by",
        recreation: Recreation::Conditional,
        advice: &[Advice::always(
            "see in the virtual cluster whether it has an owner. Without one it is not recreated",
            "kubectl describe pod {pod} -n {namespace}",
        )],
        ..PodClass::OWNED.with_loss(
            "its owner in the virtual cluster recreates it. Without one it is deleted permanently",
        )
    }],
    ..Operator::DEFAULTS
};

/// operator-framework/operator-lifecycle-manager:
/// `pkg/controller/registry/reconciler/reconciler.go`. The owner reference is a controller
/// reference since 0.25. With older versions, a drain needs `--force`.
pub(super) const OLM: Operator = Operator {
    name: "the Operator Lifecycle Manager",
    pods: &[PodClass {
        resources: &[CustomResource {
            group: "operators.coreos.com",
            kind: "CatalogSource",
            kubectl_type: "catalogsource",
        }],
        recreation: Recreation::NewName,
        ..PodClass::OWNED.with_loss(
            "its catalog is down until the pod is recreated. Running operators keep working",
        )
    }],
    ..Operator::DEFAULTS
};

/// openshift/openshift-controller-manager:
/// `pkg/apps/deploymentconfig/deploymentconfig_controller.go`. The controller reverts changes to
/// the replica count of its ReplicationControllers.
pub(super) const DEPLOYMENT_CONFIG: Operator = Operator {
    name: "the DeploymentConfig controller",
    pods: &[PodClass {
        direct_owner: DirectOwner::BuiltIn(&[("", "ReplicationController")]),
        resources: &[CustomResource {
            group: "apps.openshift.io",
            kind: "DeploymentConfig",
            kubectl_type: "deploymentconfig",
        }],
        recreation: Recreation::Kubernetes,
        scaling: ScalingMethod::Scale,
        ..PodClass::OWNED
    }],
    ..Operator::DEFAULTS
};

/// openshift/library-go: `pkg/operator/staticpod/controller/guard/guard_controller.go`. The pod has
/// no owner reference, so a drain needs `--force`.
pub(super) const OPENSHIFT_GUARD: Operator = Operator {
    name: "the operator of the static pod that it guards",
    pods: &[PodClass {
        direct_owner: DirectOwner::Nobody,
        labels: &[("app", "guard")],
        namespace_prefix: "openshift-",
        recreation: Recreation::AfterUncordon,
        ..PodClass::OWNED.with_loss("nothing runs in it: it stands for a static pod in a PDB")
    }],
    ..Operator::DEFAULTS
};
