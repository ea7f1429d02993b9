//! Message brokers.

use super::entry::{Advice, Budget, EvictionWebhook, Operator, Pods, Replicas, Resource};

const POD_SET: Resource =
    Resource { group: "core.strimzi.io", kind: "StrimziPodSet", argument: "strimzipodset" };
const KAFKA: Resource = Resource { group: "kafka.strimzi.io", kind: "Kafka", argument: "kafka" };

/// Advice to restart a broker through Strimzi, which checks the annotation every two minutes.
const RESTART: Advice = Advice::always(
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
        Pods {
            resources: &[POD_SET],
            role: &[("strimzi.io/kind", "Kafka")],
            named: "strimzi.io/cluster",
            written: Some(KAFKA),
            loss: "partitions are not served whose other replicas are not in sync, until it is \
                back",
            alone: "the Kafka cluster is down until its only broker is back",
            replicas: Replicas::Field("the replicas of a KafkaNodePool"),
            advice: &[RESTART],
            ..Pods::OWNED
        },
        Pods { resources: &[POD_SET], ..Pods::OWNED },
    ],
    budgets: &[Budget {
        resources: &[KAFKA],
        name: "*-kafka",
        advice: &[RESTART],
        ..Budget::PLAIN
    }],
    webhook: Some(EvictionWebhook {
        name: "strimzi-drain-cleaner.strimzi.io",
        pods: &[
            &[("strimzi.io/cluster", ""), ("strimzi.io/name", "*-kafka")],
            &[("strimzi.io/cluster", ""), ("strimzi.io/name", "*-zookeeper")],
        ],
        status: 500,
        unless: "the drain cleaner is older than 1.1, or set to STRIMZI_DENY_EVICTION=false",
        does: "restarts the broker on another node. The same drain succeeds some minutes later",
    }),
    ..Operator::PLAIN
};

const RABBITMQ_CLUSTER: Resource =
    Resource { group: "rabbitmq.com", kind: "RabbitmqCluster", argument: "rabbitmqcluster" };

/// rabbitmq/cluster-operator: `internal/resource/statefulset.go`, `internal/metadata/label.go`,
/// `api/v1beta1/rabbitmqcluster_types.go`. The operator creates no PDB.
pub(super) const RABBITMQ: Operator = Operator {
    name: "RabbitMQ's operator",
    pods: &[Pods {
        resources: &[RABBITMQ_CLUSTER],
        labels: &[("app.kubernetes.io/component", "rabbitmq"), ("app.kubernetes.io/part-of", "")],
        named: "app.kubernetes.io/name",
        takes: "up to a week, as the broker does not stop before its queues have a quorum \
            elsewhere",
        replicas: Replicas::Field("spec.replicas"),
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
        ..Pods::STATEFUL
    }],
    ..Operator::PLAIN
};
