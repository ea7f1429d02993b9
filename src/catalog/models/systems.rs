//! The systems that serve one model from several pods. Each entry says how a pod names its model,
//! its role and its group. No entry is needed for pods that serve independently, or for roles that
//! are separate workloads.

use crate::cluster::objects::Pod;
use crate::gpustack::{models, tenants};

use super::Member;
use crate::catalog::operators::{LabelRequirements, labels_match};

pub(crate) const LEADER_WORKER_SET_NAME: &str = "leaderworkerset.sigs.k8s.io/name";
pub(crate) const LEADER_WORKER_SET_GROUP: &str = "leaderworkerset.sigs.k8s.io/group-index";
pub(crate) const LEADER_WORKER_SET_INDEX: &str = "leaderworkerset.sigs.k8s.io/worker-index";

/// A system that serves one model from several pods.
#[derive(Debug)]
pub(super) struct System {
    pub identity: Identity,
    pub workload: ReportedAs,
    /// Whether all groups of a role have the same size, so that a smaller one lacks a pod.
    pub has_equal_groups: bool,
    /// Whether its labels show that the model needs each role.
    pub declares_roles: bool,
    /// `None` if waiting for the pods or their own workloads is enough.
    pub ready_field: Option<ReadyField>,
}

/// A status field of a model's resource, which shows that the model is whole again after a drain.
#[derive(Debug)]
pub(super) struct ReadyField {
    /// The resource type for kubectl.
    pub resource: &'static str,
    pub name: &'static str,
    pub counts: Counted,
}

#[derive(Debug)]
pub(super) enum Counted {
    CompleteGroups,
    /// The field is in the entry of `status.roles` that this label of a pod names.
    CompleteGroupsByRole {
        label: &'static str,
    },
    CompleteSets,
    ReadyPodsOfRole(&'static str),
}

/// How the pods of a system are recognized.
#[derive(Debug)]
pub(super) enum Identity {
    Labels(Labels),
    /// The names of the pods say more than their labels.
    Parsed(fn(&Pod) -> Option<Member<'_>>),
}

/// The labels of a system's pods. An empty name stands for a label that it does not have.
#[derive(Debug)]
pub(super) struct Labels {
    pub required: LabelRequirements,
    pub model: &'static str,
    /// Roles work together only within one value of this label.
    pub set: &'static str,
    pub role: &'static str,
    /// Divides a role further. It names the role only if that has several values of it.
    pub subrole: &'static str,
    /// The pods with one value of this label serve only together. A pod without it serves alone.
    pub group: &'static str,
}

/// The workload under which answers report a model.
#[derive(Debug)]
pub(super) enum ReportedAs {
    /// The owner of its pods.
    Owner,
    /// The object of this kind whose name is the model's, followed by the suffix.
    Object { kind: &'static str, suffix: &'static str },
}

impl System {
    const fn of_labels(labels: Labels, workload: ReportedAs) -> Self {
        Self {
            identity: Identity::Labels(labels),
            workload,
            has_equal_groups: true,
            declares_roles: true,
            ready_field: None,
        }
    }

    const fn ready_in(self, resource: &'static str, name: &'static str, counts: Counted) -> Self {
        Self { ready_field: Some(ReadyField { resource, name, counts }), ..self }
    }

    /// Returns the place of a pod in its model, or `None` if it belongs to another system.
    pub(super) fn member<'a>(&self, pod: &'a Pod) -> Option<Member<'a>> {
        let names = match &self.identity {
            Identity::Labels(names) => names,
            Identity::Parsed(parse) => return parse(pod),
        };
        let labels = &pod.metadata.labels;
        let model = labels.get_str(names.model)?;
        if !labels_match(labels, names.required) || pod.metadata.controller().is_none() {
            return None;
        }
        let value = |name| labels.get_str(name).unwrap_or_default();
        Some(Member {
            model,
            set: value(names.set),
            role: value(names.role),
            subrole: value(names.subrole),
            group: labels.get_str(names.group).unwrap_or(&pod.metadata.name),
        })
    }
}

const NO_LABELS: Labels =
    Labels { required: &[], model: "", set: "", role: "", subrole: "", group: "" };

/// The first matching entry wins.
pub(super) static SYSTEMS: [System; 7] =
    [LEADER_WORKER_SET, KUBERAY, KSERVE, AIBRIX, GROVE, MODEL_DEPLOYMENT, GPUSTACK];

/// kubernetes-sigs/lws 0.10.0: `pkg/controllers/pod_controller.go`. The StatefulSet of the leaders
/// has the name of the resource. Each role of a DisaggregatedSet or an LLMInferenceService is a
/// LeaderWorkerSet of its own.
const LEADER_WORKER_SET: System = System::of_labels(
    Labels { model: LEADER_WORKER_SET_NAME, group: LEADER_WORKER_SET_GROUP, ..NO_LABELS },
    ReportedAs::Object { kind: "StatefulSet", suffix: "" },
)
.ready_in("leaderworkerset", "readyReplicas", Counted::CompleteGroups);

/// ray-project/kuberay 1.7.0: `ray-operator/controllers/ray/raycluster_controller.go`. Only the
/// pods of a group with `numOfHosts` above 1 have a replica name.
const KUBERAY: System = System {
    declares_roles: false,
    ..System::of_labels(
        Labels {
            model: "ray.io/cluster",
            role: "ray.io/node-type",
            subrole: "ray.io/group",
            group: "ray.io/worker-group-replica-name",
            ..NO_LABELS
        },
        ReportedAs::Owner,
    )
    .ready_in("raycluster", "readyWorkerReplicas", Counted::ReadyPodsOfRole("worker"))
};

/// kserve/kserve 0.20.0: `reconcilers/deployment/deployment_reconciler.go`. With a `workerSpec`,
/// the head and all workers are one replica. Only such pods have a generation.
pub(super) const KSERVE: System = System::of_labels(
    Labels {
        required: &[("isvc.generation", ""), ("component", "predictor")],
        model: "serving.kserve.io/inferenceservice",
        group: "isvc.generation",
        ..NO_LABELS
    },
    ReportedAs::Object { kind: "Deployment", suffix: "-predictor" },
);

/// vllm-project/aibrix 0.7.0: `pkg/controller/podset/podset_controller.go`, and
/// `pkg/plugins/gateway/algorithms/pd_disaggregation.go`, which pairs roles within one RoleSet.
const AIBRIX: System = System::of_labels(
    Labels {
        model: "storm-service-name",
        set: "roleset-name",
        role: "role-name",
        group: "stormservice.orchestration.aibrix.ai/podset-name",
        ..NO_LABELS
    },
    ReportedAs::Object { kind: "StormService", suffix: "" },
)
.ready_in("stormservice", "readyReplicas", Counted::CompleteSets);

/// ai-dynamo/grove 0.1.0-alpha.11: `operator/api/common/labels.go`. A PodClique outside a scaling
/// group is a workload of its own.
const GROVE: System = System::of_labels(
    Labels {
        model: "grove.io/podcliquescalinggroup",
        group: "grove.io/podcliquescalinggroup-replica-index",
        ..NO_LABELS
    },
    ReportedAs::Object { kind: "PodCliqueScalingGroup", suffix: "" },
)
.ready_in("podcliquescalinggroup", "availableReplicas", Counted::CompleteGroups);

/// gpustack/gpustack-operator: `docs/modules/model-deployment/`.
const MODEL_DEPLOYMENT: System = System {
    identity: Identity::Parsed(tenants::model_member),
    workload: ReportedAs::Owner,
    has_equal_groups: true,
    declares_roles: true,
    ready_field: Some(ReadyField {
        resource: "modeldeployments.worker.gpustack.ai",
        name: "ready",
        counts: Counted::CompleteGroupsByRole { label: "app.kubernetes.io/component" },
    }),
};

/// gpustack/gpustack 2.3.0: `server/controllers.py`. Its scheduler decides for each instance how
/// many workers it spans.
const GPUSTACK: System = System {
    identity: Identity::Parsed(models::member),
    workload: ReportedAs::Owner,
    has_equal_groups: false,
    declares_roles: true,
    ready_field: None,
};
