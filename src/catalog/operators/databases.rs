//! Databases and caches.

use super::entry::{
    Advice, BudgetEntry, CustomResource, DrainReaction, Operator, PodClass, Recreation,
    ScalingMethod,
};

const CNPG_CLUSTER: CustomResource = CustomResource {
    group: "postgresql.cnpg.io",
    kind: "Cluster",
    kubectl_type: "clusters.postgresql.cnpg.io",
};

/// cloudnative-pg/cloudnative-pg: `internal/controller/cluster_create.go`,
/// `internal/controller/replicas.go`, `pkg/specs/poddisruptionbudget.go`,
/// `docs/src/kubernetes_upgrade.md`. The operator reverts any change to its PDBs.
pub(super) const CLOUD_NATIVE_PG: Operator = Operator {
    name: "CloudNativePG",
    // `docs/src/installation_upgrade.md`: unless in-place updates are on.
    restarting_image: Some("/cloudnative-pg"),
    pods: &[PodClass {
        resources: &[CNPG_CLUSTER],
        recreation: Recreation::SameName,
        leader: &[("cnpg.io/instanceRole", "primary")],
        time_to_leave: "about a minute",
        scaling: ScalingMethod::Scale,
        direct_owner: PodClass::OWNED.direct_owner,
        advice: &[Advice::without_peers(
            "add a second instance, which takes over before the first one stops",
            "kubectl scale {argument}/{name} -n {namespace} --replicas=2 --current-replicas=1",
        )],
        ..PodClass::DATABASE
    }],
    budgets: &[
        BudgetEntry {
            resources: &[CNPG_CLUSTER],
            name: "*-primary",
            selector_labels: &[("cnpg.io/instanceRole", "primary")],
            reaction: DrainReaction::UnblocksWithPeers(&[]),
            behavior: "switches over to another instance once the node is cordoned, and the eviction \
                then passes, after about a minute",
            blocking_condition: "no other instance is Ready, streams, and runs on a node that stays",
            advice: &[
                Advice::without_peers(
                    "add a second instance, so that the operator can switch over. Or accept \
                        the outage, and set enablePDB: false in {kind}/{name}",
                    "kubectl scale {argument}/{name} -n {namespace} --replicas=2 --current-replicas=1",
                ),
                Advice::without_peers(
                    "accept that the database is down until then: enablePDB: false in \
                        {kind}/{name}",
                    r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"enablePDB":false}}"#,
                ),
                Advice::with_peers(
                    "wait for the switchover. If it does not come, promote another instance",
                    "kubectl-cnpg promote {name} {other} -n {namespace}",
                ),
            ],
            ..BudgetEntry::DEFAULTS
        },
        BudgetEntry {
            resources: &[CNPG_CLUSTER],
            selector_labels: &[("cnpg.io/instanceRole", "replica")],
            advice: &[
                Advice::always(
                    "get the replicas Ready that are not",
                    "kubectl get pods -n {namespace} -l cnpg.io/cluster={name} -o wide",
                ),
                Advice::always(
                    "turn off the PDBs of {kind}/{name} during the drain",
                    r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"enablePDB":false}}"#,
                ),
            ],
            ..BudgetEntry::DEFAULTS
        },
    ],
    ..Operator::DEFAULTS
};

const POSTGRESQL: CustomResource =
    CustomResource { group: "acid.zalan.do", kind: "postgresql", kubectl_type: "postgresql" };

/// zalando/postgres-operator: `pkg/cluster/k8sres.go`, `pkg/controller/node.go`,
/// `pkg/cluster/pod.go`, `docs/administrator.md`. The operator sets owner references only with
/// `enable_owner_references`.
pub(super) const ZALANDO: Operator = Operator {
    name: "Zalando's Postgres operator",
    pods: &[PodClass {
        resources: &[POSTGRESQL],
        labels: &[("application", "spilo")],
        name_label: "cluster-name",
        leader: &[("spilo-role", "master")],
        scaling: ScalingMethod::Field("numberOfInstances"),
        ..PodClass::DATABASE
    }],
    budgets: &[
        BudgetEntry {
            resources: &[POSTGRESQL],
            name: "postgres-*-critical-op-pdb",
            selector_labels: &[("critical-operation", "true")],
            reaction: DrainReaction::Unblocks,
            behavior: "lets its pods go once the major upgrade has ended",
            blocking_condition: "the upgrade goes on",
            advice: &[Advice::always(
                "wait until the major upgrade has ended",
                "kubectl get {argument} {name} -n {namespace}",
            )],
            ..BudgetEntry::DEFAULTS
        },
        BudgetEntry {
            resources: &[POSTGRESQL],
            name: "postgres-*-pdb",
            selector_labels: &[("spilo-role", "master")],
            reaction: DrainReaction::Unblocks,
            behavior: "switches over once the node is cordoned, and has a replica elsewhere first. An \
                only instance it deletes itself, past the PDB",
            blocking_condition: "no replica is in sync at the moment of the cordon, as it tries once. Or \
                node_readiness_label is set, and the node still has that label",
            advice: &[
                Advice::with_peers(
                    "switch over by Patroni, within the pod",
                    "kubectl exec -ti {pod} -n {namespace} -- patronictl switchover",
                ),
                Advice::always(
                    "switch off the PDBs for all its clusters: enable_pod_disruption_budget: false \
                        in the operator's configuration",
                    "",
                ),
            ],
            ..BudgetEntry::DEFAULTS
        },
    ],
    ..Operator::DEFAULTS
};

const POSTGRES_CLUSTER: CustomResource = CustomResource {
    group: "postgres-operator.crunchydata.com",
    kind: "PostgresCluster",
    kubectl_type: "postgrescluster",
};

/// CrunchyData/postgres-operator: `internal/controller/postgrescluster/instance.go` and
/// `pod_disruption_budget.go`, `internal/naming/labels.go`. Each instance is a single-replica
/// StatefulSet, and a separate StatefulSet holds the backups.
pub(super) const CRUNCHY: Operator = Operator {
    name: "Crunchy's Postgres operator",
    pods: &[
        PodClass {
            resources: &[POSTGRES_CLUSTER],
            labels: &[("postgres-operator.crunchydata.com/cluster", "")],
            role: &[("postgres-operator.crunchydata.com/pgbackrest", "")],
            name_label: "postgres-operator.crunchydata.com/cluster",
            ..PodClass::STATEFUL.with_loss("backups wait until it is back")
        },
        PodClass {
            resources: &[POSTGRES_CLUSTER],
            labels: &[("postgres-operator.crunchydata.com/cluster", "")],
            name_label: "postgres-operator.crunchydata.com/cluster",
            scaling: ScalingMethod::Field("replicas in spec.instances"),
            ..PodClass::DATABASE
        },
    ],
    budgets: &[BudgetEntry {
        resources: &[POSTGRES_CLUSTER],
        name: "*-set-*",
        selector_labels: &[("postgres-operator.crunchydata.com/cluster", "")],
        behavior: "does nothing about it: Patroni elects another instance when the pod has gone",
        advice: &[
            Advice::without_peers(
                "add a second instance: replicas: 2 in spec.instances of {kind}/{name}. Or accept \
                    that the database is down until then, with minAvailable: 0 there",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
            Advice::with_peers(
                "get the instances Ready that are not",
                "kubectl get pods -n {namespace} -l \
                    postgres-operator.crunchydata.com/cluster={name} -o wide",
            ),
        ],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};

const XTRADB: CustomResource = CustomResource {
    group: "pxc.percona.com",
    kind: "PerconaXtraDBCluster",
    kubectl_type: "perconaxtradbcluster",
};
const PERCONA_MONGODB: CustomResource = CustomResource {
    group: "psmdb.percona.com",
    kind: "PerconaServerMongoDB",
    kubectl_type: "perconaservermongodb",
};

/// percona/percona-xtradb-cluster-operator: `pkg/pxc/pdb.go`, `pkg/apis/pxc/v1/pxc_types.go`,
/// `pkg/naming/labels.go`. The cluster resource owns the StatefulSet, which owns the PDB.
pub(super) const PERCONA_XTRADB: Operator = Operator {
    name: "Percona's MySQL operator",
    pods: &[
        PodClass {
            resources: &[XTRADB],
            labels: &[("app.kubernetes.io/name", "percona-xtradb-cluster")],
            role: &[("app.kubernetes.io/component", "pxc")],
            name_label: "app.kubernetes.io/instance",
            scaling: ScalingMethod::Field("spec.pxc.size"),
            ..PodClass::DATABASE
        },
        PodClass {
            resources: &[XTRADB],
            labels: &[("app.kubernetes.io/name", "percona-xtradb-cluster")],
            name_label: "app.kubernetes.io/instance",
            scaling: ScalingMethod::Field("the size of its proxies"),
            ..PodClass::STATEFUL
        },
    ],
    budgets: &[BudgetEntry {
        resources: &[XTRADB],
        selector_labels: &[("app.kubernetes.io/name", "percona-xtradb-cluster")],
        advice: &[
            Advice::always(
                "get the members Ready that are not",
                "kubectl get pods -n {namespace} -l app.kubernetes.io/instance={name} -o wide",
            ),
            Advice::always(
                "change podDisruptionBudget in spec.pxc of {kind}/{name}, in spec.haproxy or \
                    spec.proxysql for its proxies",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
        ],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};

/// percona/percona-server-mongodb-operator: `pkg/psmdb/pdb.go`, `pkg/apis/psmdb/v1/psmdb_types.go`,
/// `pkg/naming/labels.go`.
pub(super) const PERCONA_MONGO: Operator = Operator {
    name: "Percona's MongoDB operator",
    pods: &[PodClass {
        resources: &[PERCONA_MONGODB],
        labels: &[("app.kubernetes.io/name", "percona-server-mongodb")],
        name_label: "app.kubernetes.io/instance",
        scaling: ScalingMethod::Field("size in spec.replsets"),
        ..PodClass::DATABASE
    }],
    budgets: &[BudgetEntry {
        resources: &[PERCONA_MONGODB],
        selector_labels: &[("app.kubernetes.io/name", "percona-server-mongodb")],
        advice: &[
            Advice::always(
                "get the members Ready that are not",
                "kubectl get pods -n {namespace} -l app.kubernetes.io/instance={name} -o wide",
            ),
            Advice::always(
                "change podDisruptionBudget in spec.replsets of {kind}/{name}",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
        ],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};

const MARIADB_RESOURCE: CustomResource =
    CustomResource { group: "k8s.mariadb.com", kind: "MariaDB", kubectl_type: "mariadb" };

/// mariadb-operator/mariadb-operator: `internal/controller/mariadb_controller.go`. Helm charts use
/// the same labels, so pods are matched by owner only. The PDB is created once and never updated.
pub(super) const MARIADB: Operator = Operator {
    name: "the MariaDB operator",
    pods: &[PodClass {
        resources: &[MARIADB_RESOURCE],
        scaling: ScalingMethod::Scale,
        ..PodClass::DATABASE
    }],
    budgets: &[BudgetEntry {
        resources: &[MARIADB_RESOURCE],
        keeps_manual_changes: true,
        advice: &[Advice::always(
            "get the members Ready that are not",
            "kubectl get pods -n {namespace} -l app.kubernetes.io/instance={name} -o wide",
        )],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};

const INNODB_CLUSTER: CustomResource = CustomResource {
    group: "mysql.oracle.com",
    kind: "InnoDBCluster",
    kubectl_type: "innodbcluster",
};

/// mysql/mysql-operator: `mysqloperator/controller/innodbcluster/cluster_objects.py` and
/// `cluster_api.py`.
pub(super) const MYSQL: Operator = Operator {
    name: "Oracle's MySQL operator",
    pods: &[PodClass {
        resources: &[INNODB_CLUSTER],
        labels: &[("mysql.oracle.com/cluster", ""), ("component", "mysqld")],
        name_label: "mysql.oracle.com/cluster",
        scaling: ScalingMethod::Field("spec.instances"),
        ..PodClass::DATABASE
    }],
    budgets: &[BudgetEntry {
        resources: &[INNODB_CLUSTER],
        name: "*-pdb",
        advice: &[Advice::always(
            "get the instances Ready that are not",
            "kubectl get pods -n {namespace} -l mysql.oracle.com/cluster={name} -o wide",
        )],
        ..BudgetEntry::DEFAULTS
    }],
    finalizers: &["mysql.oracle.com/membership"],
    ..Operator::DEFAULTS
};

/// mongodb/mongodb-kubernetes-operator, which creates no PDB.
pub(super) const MONGODB: Operator = Operator {
    name: "MongoDB's community operator",
    pods: &[PodClass {
        resources: &[CustomResource {
            group: "mongodbcommunity.mongodb.com",
            kind: "MongoDBCommunity",
            kubectl_type: "mongodbcommunity",
        }],
        scaling: ScalingMethod::Field("spec.members"),
        ..PodClass::DATABASE
    }],
    ..Operator::DEFAULTS
};

const REDIS_FAILOVER: CustomResource = CustomResource {
    group: "databases.spotahome.com",
    kind: "RedisFailover",
    kubectl_type: "redisfailover",
};

/// spotahome/redis-operator: `operator/redisfailover/service/client.go`,
/// `api/redisfailover/v1/types.go`.
pub(super) const REDIS_SPOTAHOME: Operator = Operator {
    name: "Spotahome's Redis operator",
    pods: &[PodClass {
        resources: &[REDIS_FAILOVER],
        labels: &[("redisfailovers.databases.spotahome.com/name", "")],
        name_label: "redisfailovers.databases.spotahome.com/name",
        scaling: ScalingMethod::Field("spec.redis.replicas"),
        loss_with_peers: "if it is the master, writes are lost that no replica has yet",
        loss_without_peers: "the cache is down until its only pod is back",
        ..PodClass::STATEFUL
    }],
    budgets: &[
        BudgetEntry {
            resources: &[REDIS_FAILOVER],
            name: "rfr-*",
            advice: &[Advice::always(
                "switch off the PDB of its Redis pods, in {kind}/{name}",
                r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"redis":{"disablePodDisruptionBudget":true}}}"#,
            )],
            ..BudgetEntry::DEFAULTS
        },
        BudgetEntry {
            resources: &[REDIS_FAILOVER],
            name: "rfs-*",
            advice: &[Advice::always(
                "switch off the PDB of its sentinels, in {kind}/{name}",
                r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"sentinel":{"disablePodDisruptionBudget":true}}}"#,
            )],
            ..BudgetEntry::DEFAULTS
        },
    ],
    ..Operator::DEFAULTS
};

const fn opstree_resource(kind: &'static str, kubectl_type: &'static str) -> CustomResource {
    CustomResource { group: "redis.redis.opstreelabs.in", kind, kubectl_type }
}

const OPSTREE_RESOURCES: &[CustomResource] = &[
    opstree_resource("Redis", "redis.redis.redis.opstreelabs.in"),
    opstree_resource("RedisCluster", "redisclusters.redis.redis.opstreelabs.in"),
    opstree_resource("RedisReplication", "redisreplications.redis.redis.opstreelabs.in"),
    opstree_resource("RedisSentinel", "redissentinels.redis.redis.opstreelabs.in"),
];

/// OT-CONTAINER-KIT/redis-operator: `internal/k8sutils/poddisruption.go`,
/// `api/common/v1beta2/common_types.go`. Its PDBs are opt-in.
pub(super) const REDIS_OPSTREE: Operator = Operator {
    name: "Opstree's Redis operator",
    pods: &[PodClass {
        resources: OPSTREE_RESOURCES,
        scaling: ScalingMethod::Field("spec.clusterSize"),
        loss_with_peers: "if it is a master, writes are lost that no replica has yet",
        loss_without_peers: "the cache is down until its only pod is back",
        ..PodClass::STATEFUL
    }],
    budgets: &[BudgetEntry {
        resources: OPSTREE_RESOURCES,
        advice: &[Advice::always(
            "set pdb.enabled: false in {kind}/{name}, under redisLeader or redisFollower where it \
                has these",
            "kubectl edit {argument}/{name} -n {namespace}",
        )],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};

const ELASTICSEARCH: CustomResource = CustomResource {
    group: "elasticsearch.k8s.elastic.co",
    kind: "Elasticsearch",
    kubectl_type: "elasticsearch",
};

/// elastic/cloud-on-k8s: `pkg/controller/elasticsearch/pdb/reconcile_default.go`,
/// `pkg/controller/elasticsearch/label/label.go`, `pkg/apis/common/v1/common.go`. With an
/// enterprise license, there is one PDB per role.
pub(super) const ELASTIC: Operator = Operator {
    name: "Elastic's operator",
    pods: &[PodClass {
        resources: &[ELASTICSEARCH],
        labels: &[("elasticsearch.k8s.elastic.co/cluster-name", "")],
        name_label: "elasticsearch.k8s.elastic.co/cluster-name",
        scaling: ScalingMethod::Field("count in spec.nodeSets"),
        loss_with_peers: "shards without a copy on other pods are missing until it is back",
        loss_without_peers: "the cluster is down until its only pod is back",
        ..PodClass::STATEFUL
    }],
    budgets: &[BudgetEntry {
        resources: &[ELASTICSEARCH],
        name: "*-es-default*",
        reaction: DrainReaction::UnblocksWithPeers(&[
            "elasticsearch.k8s.elastic.co/node-master",
            "elasticsearch.k8s.elastic.co/node-data",
            "elasticsearch.k8s.elastic.co/node-ingest",
        ]),
        behavior: "allows one eviction as soon as the cluster's health is green",
        blocking_condition: "the cluster does not become green, or has a single master, data or ingest node",
        advice: &[
            Advice::without_peers(
                "add a second node of the single role, under spec.nodeSets of {kind}/{name}. Or \
                    accept the gap, with podDisruptionBudget: {} there",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
            Advice::with_peers(
                "get the cluster green first",
                "kubectl get {argument} {name} -n {namespace}",
            ),
            Advice::always(
                "turn off the PDB during the drain",
                r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"podDisruptionBudget":{}}}"#,
            ),
        ],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};

const OPENSEARCH_CLUSTER: CustomResource = CustomResource {
    group: "opensearch.opster.io",
    kind: "OpenSearchCluster",
    kubectl_type: "opensearchcluster",
};

/// opensearch-project/opensearch-k8s-operator: `opensearch-operator/pkg/reconcilers/cluster.go`.
/// Its PDBs are opt-in.
pub(super) const OPENSEARCH: Operator = Operator {
    name: "the OpenSearch operator",
    pods: &[PodClass {
        resources: &[OPENSEARCH_CLUSTER],
        scaling: ScalingMethod::Field("replicas in spec.nodePools"),
        loss_with_peers: "shards without a copy on other pods are missing until it is back",
        loss_without_peers: "the cluster is down until its only pod is back",
        ..PodClass::STATEFUL
    }],
    budgets: &[BudgetEntry {
        resources: &[OPENSEARCH_CLUSTER],
        advice: &[Advice::always(
            "change pdb in spec.nodePools of {kind}/{name}",
            "kubectl edit {argument}/{name} -n {namespace}",
        )],
        ..BudgetEntry::DEFAULTS
    }],
    ..Operator::DEFAULTS
};
