//! Batch workloads: workflows, training jobs and builds. Evicted work either restarts or is lost.

use super::entry::{Advice, Budget, During, Maker, Operator, Pods, Recreation, Resource};

const JOB: Maker = Maker::Kubernetes(&[("batch", "Job")]);

/// Advice to wait for running builds, because no setting lets a build survive eviction.
const AFTER_THE_BUILDS: Advice = Advice::always(
    "cordon the node, wait until its builds have ended, then drain it",
    "kubectl cordon {node}",
);

/// A PDB that its operator deletes when the work finishes.
const ENDS_WITH_THE_WORK: Budget = Budget {
    during: During::MakesRoom,
    does: "deletes it when the work that it guards has ended",
    unless: "the work goes on",
    advice: &[Advice::always(
        "wait until the work has ended",
        "kubectl get pod {pod} -n {namespace} --watch",
    )],
    ..Budget::PLAIN
};

const WORKFLOW: Resource =
    Resource { group: "argoproj.io", kind: "Workflow", argument: "workflows.argoproj.io" };

/// argoproj/argo-workflows: `workflow/controller/operator.go`, `docs/retries.md`,
/// `docs/environment-variables.md`.
pub(super) const ARGO_WORKFLOWS: Operator = Operator {
    name: "Argo Workflows",
    pods: &[Pods {
        resources: &[WORKFLOW],
        recreation: Recreation::Perhaps,
        advice: &[Advice::always(
            "wait for the workflow. Or give its steps a retryStrategy with limit \"2\" and \
                retryPolicy Always, as the default does not count a deleted pod",
            "kubectl get {argument} {name} -n {namespace} --watch",
        )],
        ..Pods::OWNED.losing("the step fails, and with it the workflow")
    }],
    budgets: &[Budget { resources: &[WORKFLOW], ..ENDS_WITH_THE_WORK }],
    finalizers: &["workflows.argoproj.io/status"],
    ..Operator::PLAIN
};

/// tektoncd/pipeline: `pkg/reconciler/taskrun/taskrun.go`, `docs/pipelines.md`,
/// `pkg/reconciler/pipelinerun/affinity_assistant.go`. The affinity assistant runs no tasks. There
/// is one per volume, and it keeps a pipeline's tasks on that volume's node.
pub(super) const TEKTON: Operator = Operator {
    name: "Tekton",
    pods: &[
        Pods {
            resources: &[Resource {
                group: "tekton.dev",
                kind: "PipelineRun",
                argument: "pipelinerun",
            }],
            labels: &[("app.kubernetes.io/component", "affinity-assistant")],
            ..Pods::STATEFUL.losing("the pipeline's next tasks wait until it is back")
        },
        Pods {
            resources: &[Resource { group: "tekton.dev", kind: "TaskRun", argument: "taskrun" }],
            recreation: Recreation::Perhaps,
            advice: &[Advice::always(
                "wait for the task. Or give it retries in the pipeline",
                "kubectl get {argument} {name} -n {namespace} --watch",
            )],
            ..Pods::OWNED.losing("the task fails, and with it the pipeline")
        },
    ],
    ..Operator::PLAIN
};

/// kubernetes-sigs/jobset: `site/content/en/docs/concepts/_index.md`. Kubeflow's TrainJob creates a
/// JobSet.
pub(super) const JOBSET: Operator = Operator {
    name: "JobSet",
    pods: &[Pods {
        maker: JOB,
        resources: &[Resource { group: "jobset.x-k8s.io", kind: "JobSet", argument: "jobset" }],
        labels: &[("jobset.sigs.k8s.io/jobset-name", "")],
        named: "jobset.sigs.k8s.io/jobset-name",
        recreation: Recreation::Kubernetes,
        ..Pods::OWNED.losing(
            "if its Job fails of it, the whole JobSet starts over, or fails where \
                failurePolicy.maxRestarts is used up (0 by default)",
        )
    }],
    ..Operator::PLAIN
};

const fn training(kind: &'static str, argument: &'static str) -> Resource {
    Resource { group: "kubeflow.org", kind, argument }
}

const MPI_JOB: Resource = training("MPIJob", "mpijob");

const MPI: Pods = Pods {
    resources: &[MPI_JOB],
    ..Pods::OWNED.losing("the run may end: its launcher then starts over, up to its backoffLimit")
};

/// kubeflow/training-operator v1.9.0: `pkg/controller.v1/common/pod.go`; kubeflow/mpi-operator:
/// `pkg/controller/mpi_job_controller.go`. The effect on the other ranks is inferred.
pub(super) const KUBEFLOW: Operator = Operator {
    name: "Kubeflow's training operator",
    pods: &[
        MPI,
        Pods { maker: JOB, recreation: Recreation::Kubernetes, ..MPI },
        Pods {
            resources: &[
                training("PyTorchJob", "pytorchjob"),
                training("TFJob", "tfjob"),
                training("XGBoostJob", "xgboostjob"),
                training("PaddleJob", "paddlejob"),
                training("JAXJob", "jaxjob"),
            ],
            loss: "the work since the last checkpoint is lost, and the other ranks may wait or \
                fail",
            alone: "the work since the last checkpoint is lost",
            ..Pods::OWNED
        },
    ],
    ..Operator::PLAIN
};

const SPARK_APPLICATION: Resource = Resource {
    group: "sparkoperator.k8s.io",
    kind: "SparkApplication",
    argument: "sparkapplication",
};

/// apache/spark: `KubernetesUtils.scala`; kubeflow/spark-operator:
/// `internal/controller/sparkapplication/driver_pdb.go`. The driver owns its executors.
pub(super) const SPARK: Operator = Operator {
    name: "Spark",
    pods: &[
        Pods {
            maker: Maker::Kubernetes(&[("", "Pod")]),
            resources: &[SPARK_APPLICATION],
            labels: &[("spark-role", "executor")],
            recreation: Recreation::NewName,
            ..Pods::OWNED.losing("its cached data is computed again")
        },
        Pods {
            resources: &[SPARK_APPLICATION],
            recreation: Recreation::Perhaps,
            ..Pods::OWNED.losing(
                "the whole application ends. Its restartPolicy decides whether it starts over",
            )
        },
    ],
    budgets: &[Budget { resources: &[SPARK_APPLICATION], ..ENDS_WITH_THE_WORK }],
    ..Operator::PLAIN
};

const FLINK_DEPLOYMENT: Resource =
    Resource { group: "flink.apache.org", kind: "FlinkDeployment", argument: "flinkdeployment" };

/// apache/flink: `Fabric8FlinkKubeClient.java`. The job manager's Deployment owns the task manager
/// pods but does not create them.
pub(super) const FLINK: Operator = Operator {
    name: "Flink's job manager",
    pods: &[
        Pods {
            maker: Maker::Kubernetes(&[("apps", "Deployment")]),
            resources: &[FLINK_DEPLOYMENT],
            labels: &[("type", "flink-native-kubernetes")],
            recreation: Recreation::NewName,
            stops_job: true,
            ..Pods::OWNED.losing("the job starts again from its last checkpoint")
        },
        Pods {
            maker: Maker::Kubernetes(&[("apps", "ReplicaSet")]),
            resources: &[FLINK_DEPLOYMENT],
            labels: &[("type", "flink-native-kubernetes"), ("component", "jobmanager")],
            recreation: Recreation::Kubernetes,
            ..Pods::OWNED.losing("without Flink's high availability the job is lost")
        },
    ],
    ..Operator::PLAIN
};

/// volcano-sh/volcano: `pkg/controllers/job/job_controller_util.go`.
pub(super) const VOLCANO: Operator = Operator {
    name: "Volcano",
    pods: &[Pods {
        resources: &[Resource {
            group: "batch.volcano.sh",
            kind: "Job",
            argument: "jobs.batch.volcano.sh",
        }],
        ..Pods::OWNED.losing(
            "the pod, its task or the whole job starts over, as the job's \
            policies for PodEvicted say",
        )
    }],
    ..Operator::PLAIN
};

/// actions/actions-runner-controller:
/// `controllers/actions.github.com/ephemeralrunner_controller.go`. The finalizer belongs to the
/// legacy runner kinds (`controllers/actions.summerwind.net/runner_pod_controller.go`).
pub(super) const ACTIONS_RUNNERS: Operator = Operator {
    name: "GitHub's runner controller",
    pods: &[Pods {
        resources: &[Resource {
            group: "actions.github.com",
            kind: "EphemeralRunner",
            argument: "ephemeralrunner",
        }],
        recreation: Recreation::NewName,
        advice: &[AFTER_THE_BUILDS],
        ..Pods::OWNED.losing(
            "a job that it runs fails at GitHub, and nothing starts it again. An \
            idle runner is replaced",
        )
    }],
    finalizers: &["actions.summerwind.dev/runner-pod"],
    ..Operator::PLAIN
};

const JENKINS_AGENT: Pods = Pods {
    maker: Maker::Nobody,
    labels: &[("jenkins/label", "")],
    recreation: Recreation::Never,
    advice: &[AFTER_THE_BUILDS],
    ..Pods::OWNED.losing(
        "the stage of the build fails, unless it has retry(conditions: [kubernetesAgent()])",
    )
};

/// jenkinsci/kubernetes-plugin:
/// `src/main/java/org/csanchez/jenkins/plugins/kubernetes/pod/retention/Reaper.java`.
pub(super) const JENKINS: Operator = Operator {
    name: "Jenkins",
    pods: &[JENKINS_AGENT, Pods { labels: &[("jenkins", "slave")], ..JENKINS_AGENT }],
    ..Operator::PLAIN
};

/// gitlab.com/gitlab-org/gitlab-runner: based on its documentation, work item 38678 and merge
/// request 6331. The pod owns its PDB.
pub(super) const GITLAB: Operator = Operator {
    name: "GitLab's runner",
    pods: &[Pods {
        maker: Maker::Nobody,
        labels: &[("job.runner.gitlab.com/pod", "")],
        recreation: Recreation::Never,
        advice: &[AFTER_THE_BUILDS],
        ..Pods::OWNED.losing("the job fails")
    }],
    budgets: &[Budget { selects: &[("job.runner.gitlab.com/pod", "")], ..ENDS_WITH_THE_WORK }],
    ..Operator::PLAIN
};

const GAME_SERVER: Resource =
    Resource { group: "agones.dev", kind: "GameServer", argument: "gameserver" };

/// An idle game server never ends by itself, but its Fleet replaces it when it is deleted.
const AFTER_THE_GAMES: Advice = Advice::always(
    "cordon {node}, delete its GameServers that are not Allocated, and wait until the games on \
        the others have ended",
    "kubectl get gameservers -n {namespace}",
);

/// googleforgames/agones: `install/helm/agones/templates/pdb.yaml`,
/// `site/content/en/docs/Advanced/controlling-disruption.md`. The chart installs the PDB, which
/// selects every game server with `eviction.safe: Never`, the default.
pub(super) const AGONES: Operator = Operator {
    name: "Agones",
    pods: &[Pods {
        resources: &[GAME_SERVER],
        recreation: Recreation::Perhaps,
        loses_work: true,
        advice: &[AFTER_THE_GAMES],
        ..Pods::OWNED.losing("the game that runs on it ends")
    }],
    budgets: &[Budget {
        resources: &[GAME_SERVER],
        selects: &[("agones.dev/safe-to-evict", "false")],
        unless: "a GameServer with eviction.safe: Never runs on the node",
        guards: "running games, which an eviction would end",
        advice: &[AFTER_THE_GAMES],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};
