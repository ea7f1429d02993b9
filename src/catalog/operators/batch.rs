//! Batch workloads: workflows, training jobs and builds. Evicted work either restarts or is lost.

use super::entry::{
    Advice, BudgetEntry, CustomResource, DirectOwner, DrainReaction, Operator, PodClass, Recreation,
};

const OWNED_BY_JOB: DirectOwner = DirectOwner::BuiltIn(&[("batch", "Job")]);

/// Advice to wait for running builds, because no setting lets a build survive eviction.
const WAIT_FOR_BUILDS_ADVICE: Advice = Advice::always(
    "cordon the node, wait until its builds have ended, then drain it",
    "kubectl cordon {node}",
);

/// A PDB that its operator deletes when the work finishes.
const PDB_UNTIL_WORK_ENDS: BudgetEntry = BudgetEntry {
    reaction: DrainReaction::Unblocks,
    behavior: "deletes it when the work that it guards has ended",
    blocking_condition: "the work goes on",
    advice: &[Advice::always(
        "wait until the work has ended",
        "kubectl get pod {pod} -n {namespace} --watch",
    )],
    ..BudgetEntry::DEFAULTS
};

const WORKFLOW: CustomResource = CustomResource {
    group: "argoproj.io",
    kind: "Workflow",
    kubectl_type: "workflows.argoproj.io",
};

/// argoproj/argo-workflows: `workflow/controller/operator.go`, `docs/retries.md`,
/// `docs/environment-variables.md`.
pub(super) const ARGO_WORKFLOWS: Operator = Operator {
    name: "Argo Workflows",
    pods: &[PodClass {
        resources: &[WORKFLOW],
        recreation: Recreation::Conditional,
        advice: &[Advice::always(
            "wait for the workflow. Or give its steps a retryStrategy with limit \"2\" and \
                retryPolicy Always, as the default does not count a deleted pod",
            "kubectl get {argument} {name} -n {namespace} --watch",
        )],
        ..PodClass::OWNED.with_loss("the step fails, and with it the workflow")
    }],
    budgets: &[BudgetEntry { resources: &[WORKFLOW], ..PDB_UNTIL_WORK_ENDS }],
    finalizers: &["workflows.argoproj.io/status"],
    ..Operator::DEFAULTS
};

/// tektoncd/pipeline: `pkg/reconciler/taskrun/taskrun.go`, `docs/pipelines.md`,
/// `pkg/reconciler/pipelinerun/affinity_assistant.go`. The affinity assistant runs no tasks. There
/// is one per volume, and it keeps a pipeline's tasks on that volume's node.
pub(super) const TEKTON: Operator = Operator {
    name: "Tekton",
    pods: &[
        PodClass {
            resources: &[CustomResource {
                group: "tekton.dev",
                kind: "PipelineRun",
                kubectl_type: "pipelinerun",
            }],
            labels: &[("app.kubernetes.io/component", "affinity-assistant")],
            ..PodClass::STATEFUL.with_loss("the pipeline's next tasks wait until it is back")
        },
        PodClass {
            resources: &[CustomResource {
                group: "tekton.dev",
                kind: "TaskRun",
                kubectl_type: "taskrun",
            }],
            recreation: Recreation::Conditional,
            advice: &[Advice::always(
                "wait for the task. Or give it retries in the pipeline",
                "kubectl get {argument} {name} -n {namespace} --watch",
            )],
            ..PodClass::OWNED.with_loss("the task fails, and with it the pipeline")
        },
    ],
    ..Operator::DEFAULTS
};

/// kubernetes-sigs/jobset: `site/content/en/docs/concepts/_index.md`. Kubeflow's TrainJob creates a
/// JobSet.
pub(super) const JOBSET: Operator = Operator {
    name: "JobSet",
    pods: &[PodClass {
        direct_owner: OWNED_BY_JOB,
        resources: &[CustomResource {
            group: "jobset.x-k8s.io",
            kind: "JobSet",
            kubectl_type: "jobset",
        }],
        labels: &[("jobset.sigs.k8s.io/jobset-name", "")],
        name_label: "jobset.sigs.k8s.io/jobset-name",
        recreation: Recreation::Kubernetes,
        ..PodClass::OWNED.with_loss(
            "if its Job fails of it, the whole JobSet starts over, or fails where \
                failurePolicy.maxRestarts is used up (0 by default)",
        )
    }],
    ..Operator::DEFAULTS
};

const fn kubeflow_resource(kind: &'static str, kubectl_type: &'static str) -> CustomResource {
    CustomResource { group: "kubeflow.org", kind, kubectl_type }
}

const MPI_JOB: CustomResource = kubeflow_resource("MPIJob", "mpijob");

const MPI_PODS: PodClass = PodClass {
    resources: &[MPI_JOB],
    stops_job: true,
    ..PodClass::OWNED
        .with_loss("the run may end: its launcher then starts over, up to its backoffLimit")
};

/// kubeflow/training-operator v1.9.0: `pkg/controller.v1/common/pod.go`; kubeflow/mpi-operator:
/// `pkg/controller/mpi_job_controller.go`. The effect on the other ranks is inferred.
pub(super) const KUBEFLOW: Operator = Operator {
    name: "Kubeflow's training operator",
    pods: &[
        MPI_PODS,
        PodClass {
            direct_owner: OWNED_BY_JOB,
            recreation: Recreation::Kubernetes,
            stops_job: false,
            ..MPI_PODS
        },
        PodClass {
            resources: &[
                kubeflow_resource("PyTorchJob", "pytorchjob"),
                kubeflow_resource("TFJob", "tfjob"),
                kubeflow_resource("XGBoostJob", "xgboostjob"),
                kubeflow_resource("PaddleJob", "paddlejob"),
                kubeflow_resource("JAXJob", "jaxjob"),
            ],
            loss_with_peers: "the work since the last checkpoint is lost, and the other ranks may wait or \
                fail",
            loss_without_peers: "the work since the last checkpoint is lost",
            stops_job: true,
            ..PodClass::OWNED
        },
    ],
    ..Operator::DEFAULTS
};

const SPARK_APPLICATION: CustomResource = CustomResource {
    group: "sparkoperator.k8s.io",
    kind: "SparkApplication",
    kubectl_type: "sparkapplication",
};

/// apache/spark: `KubernetesUtils.scala`; kubeflow/spark-operator:
/// `internal/controller/sparkapplication/driver_pdb.go`. The driver owns its executors.
pub(super) const SPARK: Operator = Operator {
    name: "Spark",
    pods: &[
        PodClass {
            direct_owner: DirectOwner::BuiltIn(&[("", "Pod")]),
            resources: &[SPARK_APPLICATION],
            labels: &[("spark-role", "executor")],
            recreation: Recreation::NewName,
            ..PodClass::OWNED.with_loss("its cached data is computed again")
        },
        PodClass {
            resources: &[SPARK_APPLICATION],
            recreation: Recreation::Conditional,
            ..PodClass::OWNED.with_loss(
                "the whole application ends. Its restartPolicy decides whether it starts over",
            )
        },
    ],
    budgets: &[BudgetEntry { resources: &[SPARK_APPLICATION], ..PDB_UNTIL_WORK_ENDS }],
    ..Operator::DEFAULTS
};

const FLINK_DEPLOYMENT: CustomResource = CustomResource {
    group: "flink.apache.org",
    kind: "FlinkDeployment",
    kubectl_type: "flinkdeployment",
};

/// apache/flink: `Fabric8FlinkKubeClient.java`. The job manager's Deployment owns the task manager
/// pods but does not create them.
pub(super) const FLINK: Operator = Operator {
    name: "Flink's job manager",
    pods: &[
        PodClass {
            direct_owner: DirectOwner::BuiltIn(&[("apps", "Deployment")]),
            resources: &[FLINK_DEPLOYMENT],
            labels: &[("type", "flink-native-kubernetes")],
            recreation: Recreation::NewName,
            stops_job: true,
            ..PodClass::OWNED.with_loss("the job starts again from its last checkpoint")
        },
        PodClass {
            direct_owner: DirectOwner::BuiltIn(&[("apps", "ReplicaSet")]),
            resources: &[FLINK_DEPLOYMENT],
            labels: &[("type", "flink-native-kubernetes"), ("component", "jobmanager")],
            recreation: Recreation::Kubernetes,
            ..PodClass::OWNED.with_loss("without Flink's high availability the job is lost")
        },
    ],
    ..Operator::DEFAULTS
};

/// volcano-sh/volcano: `pkg/controllers/job/job_controller_util.go`.
pub(super) const VOLCANO: Operator = Operator {
    name: "Volcano",
    pods: &[PodClass {
        resources: &[CustomResource {
            group: "batch.volcano.sh",
            kind: "Job",
            kubectl_type: "jobs.batch.volcano.sh",
        }],
        stops_job: true,
        ..PodClass::OWNED.with_loss(
            "the pod, its task or the whole job starts over, as the job's \
            policies for PodEvicted say",
        )
    }],
    ..Operator::DEFAULTS
};

/// actions/actions-runner-controller:
/// `controllers/actions.github.com/ephemeralrunner_controller.go`. The finalizer belongs to the
/// legacy runner kinds (`controllers/actions.summerwind.net/runner_pod_controller.go`).
pub(super) const ACTIONS_RUNNERS: Operator = Operator {
    name: "GitHub's runner controller",
    pods: &[PodClass {
        resources: &[CustomResource {
            group: "actions.github.com",
            kind: "EphemeralRunner",
            kubectl_type: "ephemeralrunner",
        }],
        recreation: Recreation::NewName,
        advice: &[WAIT_FOR_BUILDS_ADVICE],
        ..PodClass::OWNED.with_loss(
            "a job that it runs fails at GitHub, and nothing starts it again. An \
            idle runner is replaced",
        )
    }],
    finalizers: &["actions.summerwind.dev/runner-pod"],
    ..Operator::DEFAULTS
};

const JENKINS_AGENT: PodClass = PodClass {
    direct_owner: DirectOwner::Nobody,
    labels: &[("jenkins/label", "")],
    recreation: Recreation::Never,
    advice: &[WAIT_FOR_BUILDS_ADVICE],
    ..PodClass::OWNED.with_loss(
        "the stage of the build fails, unless it has retry(conditions: [kubernetesAgent()])",
    )
};

/// jenkinsci/kubernetes-plugin:
/// `src/main/java/org/csanchez/jenkins/plugins/kubernetes/pod/retention/Reaper.java`.
pub(super) const JENKINS: Operator = Operator {
    name: "Jenkins",
    pods: &[JENKINS_AGENT, PodClass { labels: &[("jenkins", "slave")], ..JENKINS_AGENT }],
    ..Operator::DEFAULTS
};

/// gitlab.com/gitlab-org/gitlab-runner: based on its documentation, work item 38678 and merge
/// request 6331. The pod owns its PDB.
pub(super) const GITLAB: Operator = Operator {
    name: "GitLab's runner",
    pods: &[PodClass {
        direct_owner: DirectOwner::Nobody,
        labels: &[("job.runner.gitlab.com/pod", "")],
        recreation: Recreation::Never,
        advice: &[WAIT_FOR_BUILDS_ADVICE],
        ..PodClass::OWNED.with_loss("the job fails")
    }],
    budgets: &[BudgetEntry {
        selector_labels: &[("job.runner.gitlab.com/pod", "")],
        ..PDB_UNTIL_WORK_ENDS
    }],
    ..Operator::DEFAULTS
};

const GAME_SERVER: CustomResource =
    CustomResource { group: "agones.dev", kind: "GameServer", kubectl_type: "gameserver" };

/// An idle game server never ends by itself, but its Fleet replaces it when it is deleted.
const GAME_SERVER_ADVICE: Advice = Advice::always(
    "cordon {node}, delete its GameServers that are not Allocated, and wait until the games on \
        the others have ended",
    "kubectl get gameservers -n {namespace}",
);

/// googleforgames/agones: `install/helm/agones/templates/pdb.yaml`,
/// `site/content/en/docs/Advanced/controlling-disruption.md`. The chart installs the PDB, which
/// selects every game server with `eviction.safe: Never`, the default.
pub(super) const AGONES: Operator = Operator {
    name: "Agones",
    pods: &[PodClass {
        resources: &[GAME_SERVER],
        recreation: Recreation::Conditional,
        loses_work: true,
        advice: &[GAME_SERVER_ADVICE],
        ..PodClass::OWNED.with_loss("the game that runs on it ends")
    }],
    budgets: &[BudgetEntry {
        resources: &[GAME_SERVER],
        selector_labels: &[("agones.dev/safe-to-evict", "false")],
        blocking_condition: "a GameServer with eviction.safe: Never runs on the node",
        protected_work: "running games, which an eviction would end",
        advice: &[GAME_SERVER_ADVICE],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};
