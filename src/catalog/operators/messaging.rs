//! Message brokers.

use super::entry::{
    Advice, BudgetEntry, CustomResource, EvictionWebhook, Operator, PodClass, ScalingMethod,
};

const POD_SET: CustomResource = CustomResource {
    group: "core.strimzi.io",
    kind: "StrimziPodSet",
    kubectl_type: "strimzipodset",
};
const KAFKA: CustomResource =
    CustomResource { group: "kafka.strimzi.io", kind: "Kafka", kubectl_type: "kafka" };

/// Advice to restart a broker through Strimzi, which checks the annotation every two minutes.
const RESTART_BROKER_ADVICE: Advice = Advice::always(
    "let Strimzi restart the broker: the node is cordoned, so elsewhere. It begins within 2 \
        minutes",
    "kubectl annotate pod {pod} -n {namespace} strimzi.io/manual-rolling-update=true",
);

/// strimzi/strimzi-kafka-operator: `StrimziPodSetController.java`, `PodDisruptionBudgetUtils.java`,
/// `documentation/modules/managing/proc-manual-rolling-update-pods.adoc`; strimzi/drain-cleaner:
/// `README.md`, `src/main/java/io/strimzi/ValidatingWebhook.java`.
///
/// The drain cleaner's webhook rejects evictions only for brokers and ZooKeeper. Some of its users
/// also set the PDB to allow no disruptions.
pub(super) const STRIMZI: Operator = Operator {
    name: "Strimzi",
    pods: &[
        PodClass {
            resources: &[POD_SET],
            role: &[("strimzi.io/kind", "Kafka")],
            name_label: "strimzi.io/cluster",
            user_facing_resource: Some(KAFKA),
            loss_with_peers: "partitions are not served whose other replicas are not in sync, until it is \
                back",
            loss_without_peers: "the Kafka cluster is down until its only broker is back",
            scaling: ScalingMethod::Field("the replicas of a KafkaNodePool"),
            advice: &[RESTART_BROKER_ADVICE],
            ..PodClass::OWNED
        },
        PodClass { resources: &[POD_SET], ..PodClass::OWNED },
    ],
    budgets: &[BudgetEntry {
        resources: &[KAFKA],
        name: "*-kafka",
        advice: &[RESTART_BROKER_ADVICE],
        ..BudgetEntry::DEFAULTS
    }],
    webhook: Some(EvictionWebhook {
        name: "strimzi-drain-cleaner.strimzi.io",
        pods: &[
            &[("strimzi.io/cluster", ""), ("strimzi.io/name", "*-kafka")],
            &[("strimzi.io/cluster", ""), ("strimzi.io/name", "*-zookeeper")],
        ],
        status: 500,
        allow_condition: "the drain cleaner is older than 1.1, or set to STRIMZI_DENY_EVICTION=false",
        behavior: "restarts the broker on another node. The same drain succeeds some minutes later",
    }),
    ..Operator::DEFAULTS
};

const RABBITMQ_CLUSTER: CustomResource = CustomResource {
    group: "rabbitmq.com",
    kind: "RabbitmqCluster",
    kubectl_type: "rabbitmqcluster",
};

/// rabbitmq/cluster-operator: `internal/resource/statefulset.go`, `internal/metadata/label.go`,
/// `api/v1beta1/rabbitmqcluster_types.go`. The operator creates no PDB.
pub(super) const RABBITMQ: Operator = Operator {
    name: "RabbitMQ's operator",
    pods: &[PodClass {
        resources: &[RABBITMQ_CLUSTER],
        labels: &[("app.kubernetes.io/component", "rabbitmq"), ("app.kubernetes.io/part-of", "")],
        name_label: "app.kubernetes.io/name",
        time_to_leave: "up to a week, as the broker does not stop before its queues have a quorum \
            elsewhere",
        scaling: ScalingMethod::Field("spec.replicas"),
        advice: &[
            Advice::always(
                "see which queues have no quorum without it",
                "kubectl exec {pod} -n {namespace} -- rabbitmq-queues \
                    check_if_node_is_quorum_critical",
            ),
            Advice::always(
                "for pods made later: spec.terminationGracePeriodSeconds of {kind}/{name}",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
        ],
        ..PodClass::STATEFUL
    }],
    ..Operator::DEFAULTS
};
