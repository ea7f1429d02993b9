//! Databases and caches.

use super::entry::{Advice, Budget, During, Operator, Pods, Recreation, Replicas, Resource};

const CLUSTER: Resource = Resource {
    group: "postgresql.cnpg.io",
    kind: "Cluster",
    argument: "clusters.postgresql.cnpg.io",
};

/// cloudnative-pg/cloudnative-pg: `internal/controller/cluster_create.go`,
/// `internal/controller/replicas.go`, `pkg/specs/poddisruptionbudget.go`,
/// `docs/src/kubernetes_upgrade.md`. The operator reverts any change to its PDBs.
pub(super) const CLOUD_NATIVE_PG: Operator = Operator {
    name: "CloudNativePG",
    pods: &[Pods {
        resources: &[CLUSTER],
        recreation: Recreation::SameName,
        leader: &[("cnpg.io/instanceRole", "primary")],
        takes: "about a minute",
        replicas: Replicas::Scale,
        maker: Pods::OWNED.maker,
        advice: &[Advice::alone(
            "add a second instance, which takes over before the first one stops",
            "kubectl scale {argument}/{name} -n {namespace} --replicas=2",
        )],
        ..Pods::DATABASE
    }],
    budgets: &[
        Budget {
            resources: &[CLUSTER],
            name: "*-primary",
            selects: &[("cnpg.io/instanceRole", "primary")],
            during: During::MakesRoomAmong(&[]),
            does: "switches over to another instance once the node is cordoned, and the eviction \
                then passes, after about a minute",
            unless: "no other instance is Ready, streams, and runs on a node that stays",
            advice: &[
                Advice::alone(
                    "add a second instance, so that the operator can switch over. Or accept \
                        the outage, and set enablePDB: false in {kind}/{name}",
                    "kubectl scale {argument}/{name} -n {namespace} --replicas=2",
                ),
                Advice::alone(
                    "accept that the database is down until then: enablePDB: false in \
                        {kind}/{name}",
                    r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"enablePDB":false}}"#,
                ),
                Advice::among(
                    "wait for the switchover. If it does not come, promote another instance",
                    "kubectl-cnpg promote {name} {other} -n {namespace}",
                ),
            ],
            ..Budget::PLAIN
        },
        Budget {
            resources: &[CLUSTER],
            selects: &[("cnpg.io/instanceRole", "replica")],
            advice: &[
                Advice::always(
                    "get the replicas Ready that are not",
                    "kubectl get pods -n {namespace} -l cnpg.io/cluster={name} -o wide",
                ),
                Advice::always(
                    "or switch off its PDBs for the time of the drain: enablePDB: false in \
                        {kind}/{name}",
                    r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"enablePDB":false}}"#,
                ),
            ],
            ..Budget::PLAIN
        },
    ],
    ..Operator::PLAIN
};

const POSTGRESQL: Resource =
    Resource { group: "acid.zalan.do", kind: "postgresql", argument: "postgresql" };

/// zalando/postgres-operator: `pkg/cluster/k8sres.go`, `pkg/controller/node.go`,
/// `pkg/cluster/pod.go`, `docs/administrator.md`. The operator sets owner references only with
/// `enable_owner_references`.
pub(super) const ZALANDO: Operator = Operator {
    name: "Zalando's Postgres operator",
    pods: &[Pods {
        resources: &[POSTGRESQL],
        labels: &[("application", "spilo")],
        named: "cluster-name",
        leader: &[("spilo-role", "master")],
        replicas: Replicas::Field("numberOfInstances"),
        ..Pods::DATABASE
    }],
    budgets: &[
        Budget {
            resources: &[POSTGRESQL],
            name: "postgres-*-critical-op-pdb",
            selects: &[("critical-operation", "true")],
            during: During::MakesRoom,
            does: "lets its pods go once the major upgrade has ended",
            unless: "the upgrade goes on",
            advice: &[Advice::always(
                "wait until the major upgrade has ended",
                "kubectl get {argument} {name} -n {namespace}",
            )],
            ..Budget::PLAIN
        },
        Budget {
            resources: &[POSTGRESQL],
            name: "postgres-*-pdb",
            selects: &[("spilo-role", "master")],
            during: During::MakesRoom,
            does: "switches over once the node is cordoned, and has a replica elsewhere first. An \
                only instance it deletes itself, past the PDB",
            unless: "no replica is in sync at the moment of the cordon, as it tries once. Or \
                node_readiness_label is set, and the node still has that label",
            advice: &[
                Advice::among(
                    "switch over by Patroni, within the pod",
                    "kubectl exec -ti {pod} -n {namespace} -- patronictl switchover",
                ),
                Advice::always(
                    "switch off the PDBs for all its clusters: enable_pod_disruption_budget: false \
                        in the operator's configuration",
                    "",
                ),
            ],
            ..Budget::PLAIN
        },
    ],
    ..Operator::PLAIN
};

const POSTGRES_CLUSTER: Resource = Resource {
    group: "postgres-operator.crunchydata.com",
    kind: "PostgresCluster",
    argument: "postgrescluster",
};

/// CrunchyData/postgres-operator: `internal/controller/postgrescluster/instance.go` and
/// `pod_disruption_budget.go`, `internal/naming/labels.go`. Each instance is a single-replica
/// StatefulSet, and a separate StatefulSet holds the backups.
pub(super) const CRUNCHY: Operator = Operator {
    name: "Crunchy's Postgres operator",
    pods: &[
        Pods {
            resources: &[POSTGRES_CLUSTER],
            labels: &[("postgres-operator.crunchydata.com/cluster", "")],
            role: &[("postgres-operator.crunchydata.com/pgbackrest", "")],
            named: "postgres-operator.crunchydata.com/cluster",
            ..Pods::STATEFUL.losing("backups wait until it is back")
        },
        Pods {
            resources: &[POSTGRES_CLUSTER],
            labels: &[("postgres-operator.crunchydata.com/cluster", "")],
            named: "postgres-operator.crunchydata.com/cluster",
            replicas: Replicas::Field("replicas in spec.instances"),
            ..Pods::DATABASE
        },
    ],
    budgets: &[Budget {
        resources: &[POSTGRES_CLUSTER],
        name: "*-set-*",
        selects: &[("postgres-operator.crunchydata.com/cluster", "")],
        does: "does nothing about it: Patroni elects another instance when the pod has gone",
        advice: &[
            Advice::alone(
                "add a second instance: replicas: 2 in spec.instances of {kind}/{name}. Or accept \
                    that the database is down until then, with minAvailable: 0 there",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
            Advice::among(
                "get the instances Ready that are not",
                "kubectl get pods -n {namespace} -l \
                    postgres-operator.crunchydata.com/cluster={name} -o wide",
            ),
        ],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};

const XTRADB: Resource = Resource {
    group: "pxc.percona.com",
    kind: "PerconaXtraDBCluster",
    argument: "perconaxtradbcluster",
};
const PERCONA_MONGODB: Resource = Resource {
    group: "psmdb.percona.com",
    kind: "PerconaServerMongoDB",
    argument: "perconaservermongodb",
};

/// percona/percona-xtradb-cluster-operator: `pkg/pxc/pdb.go`, `pkg/apis/pxc/v1/pxc_types.go`,
/// `pkg/naming/labels.go`. The cluster resource owns the StatefulSet, which owns the PDB.
pub(super) const PERCONA_XTRADB: Operator = Operator {
    name: "Percona's MySQL operator",
    pods: &[
        Pods {
            resources: &[XTRADB],
            labels: &[("app.kubernetes.io/name", "percona-xtradb-cluster")],
            role: &[("app.kubernetes.io/component", "pxc")],
            named: "app.kubernetes.io/instance",
            replicas: Replicas::Field("spec.pxc.size"),
            ..Pods::DATABASE
        },
        Pods {
            resources: &[XTRADB],
            labels: &[("app.kubernetes.io/name", "percona-xtradb-cluster")],
            named: "app.kubernetes.io/instance",
            replicas: Replicas::Field("the size of its proxies"),
            ..Pods::STATEFUL
        },
    ],
    budgets: &[Budget {
        resources: &[XTRADB],
        selects: &[("app.kubernetes.io/name", "percona-xtradb-cluster")],
        advice: &[
            Advice::always(
                "get the members Ready that are not",
                "kubectl get pods -n {namespace} -l app.kubernetes.io/instance={name} -o wide",
            ),
            Advice::always(
                "or change podDisruptionBudget in spec.pxc of {kind}/{name}, in spec.haproxy or \
                    spec.proxysql for its proxies",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
        ],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};

/// percona/percona-server-mongodb-operator: `pkg/psmdb/pdb.go`, `pkg/apis/psmdb/v1/psmdb_types.go`,
/// `pkg/naming/labels.go`.
pub(super) const PERCONA_MONGO: Operator = Operator {
    name: "Percona's MongoDB operator",
    pods: &[Pods {
        resources: &[PERCONA_MONGODB],
        labels: &[("app.kubernetes.io/name", "percona-server-mongodb")],
        named: "app.kubernetes.io/instance",
        replicas: Replicas::Field("size in spec.replsets"),
        ..Pods::DATABASE
    }],
    budgets: &[Budget {
        resources: &[PERCONA_MONGODB],
        selects: &[("app.kubernetes.io/name", "percona-server-mongodb")],
        advice: &[
            Advice::always(
                "get the members Ready that are not",
                "kubectl get pods -n {namespace} -l app.kubernetes.io/instance={name} -o wide",
            ),
            Advice::always(
                "or change podDisruptionBudget in spec.replsets of {kind}/{name}",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
        ],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};

const MARIADB_RESOURCE: Resource =
    Resource { group: "k8s.mariadb.com", kind: "MariaDB", argument: "mariadb" };

/// mariadb-operator/mariadb-operator: `internal/controller/mariadb_controller.go`. Helm charts use
/// the same labels, so pods are matched by owner only. The PDB is created once and never updated.
pub(super) const MARIADB: Operator = Operator {
    name: "the MariaDB operator",
    pods: &[Pods { resources: &[MARIADB_RESOURCE], replicas: Replicas::Scale, ..Pods::DATABASE }],
    budgets: &[Budget {
        resources: &[MARIADB_RESOURCE],
        kept: true,
        advice: &[Advice::always(
            "get the members Ready that are not",
            "kubectl get pods -n {namespace} -l app.kubernetes.io/instance={name} -o wide",
        )],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};

const INNODB_CLUSTER: Resource =
    Resource { group: "mysql.oracle.com", kind: "InnoDBCluster", argument: "innodbcluster" };

/// mysql/mysql-operator: `mysqloperator/controller/innodbcluster/cluster_objects.py` and
/// `cluster_api.py`.
pub(super) const MYSQL: Operator = Operator {
    name: "Oracle's MySQL operator",
    pods: &[Pods {
        resources: &[INNODB_CLUSTER],
        labels: &[("mysql.oracle.com/cluster", ""), ("component", "mysqld")],
        named: "mysql.oracle.com/cluster",
        replicas: Replicas::Field("spec.instances"),
        ..Pods::DATABASE
    }],
    budgets: &[Budget {
        resources: &[INNODB_CLUSTER],
        name: "*-pdb",
        advice: &[Advice::always(
            "get the instances Ready that are not",
            "kubectl get pods -n {namespace} -l mysql.oracle.com/cluster={name} -o wide",
        )],
        ..Budget::PLAIN
    }],
    finalizers: &["mysql.oracle.com/membership"],
    ..Operator::PLAIN
};

/// mongodb/mongodb-kubernetes-operator, which creates no PDB.
pub(super) const MONGODB: Operator = Operator {
    name: "MongoDB's community operator",
    pods: &[Pods {
        resources: &[Resource {
            group: "mongodbcommunity.mongodb.com",
            kind: "MongoDBCommunity",
            argument: "mongodbcommunity",
        }],
        replicas: Replicas::Field("spec.members"),
        ..Pods::DATABASE
    }],
    ..Operator::PLAIN
};

const REDIS_FAILOVER: Resource =
    Resource { group: "databases.spotahome.com", kind: "RedisFailover", argument: "redisfailover" };

/// spotahome/redis-operator: `operator/redisfailover/service/client.go`,
/// `api/redisfailover/v1/types.go`.
pub(super) const REDIS_SPOTAHOME: Operator = Operator {
    name: "Spotahome's Redis operator",
    pods: &[Pods {
        resources: &[REDIS_FAILOVER],
        labels: &[("redisfailovers.databases.spotahome.com/name", "")],
        named: "redisfailovers.databases.spotahome.com/name",
        replicas: Replicas::Field("spec.redis.replicas"),
        loss: "if it is the master, writes are lost that no replica has yet",
        alone: "the cache is down until its only pod is back",
        ..Pods::STATEFUL
    }],
    budgets: &[
        Budget {
            resources: &[REDIS_FAILOVER],
            name: "rfr-*",
            advice: &[Advice::always(
                "switch off the PDB of its Redis pods, in {kind}/{name}",
                r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"redis":{"disablePodDisruptionBudget":true}}}"#,
            )],
            ..Budget::PLAIN
        },
        Budget {
            resources: &[REDIS_FAILOVER],
            name: "rfs-*",
            advice: &[Advice::always(
                "switch off the PDB of its sentinels, in {kind}/{name}",
                r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"sentinel":{"disablePodDisruptionBudget":true}}}"#,
            )],
            ..Budget::PLAIN
        },
    ],
    ..Operator::PLAIN
};

const fn opstree(kind: &'static str, argument: &'static str) -> Resource {
    Resource { group: "redis.redis.opstreelabs.in", kind, argument }
}

const OPSTREE: &[Resource] = &[
    opstree("Redis", "redis.redis.redis.opstreelabs.in"),
    opstree("RedisCluster", "redisclusters.redis.redis.opstreelabs.in"),
    opstree("RedisReplication", "redisreplications.redis.redis.opstreelabs.in"),
    opstree("RedisSentinel", "redissentinels.redis.redis.opstreelabs.in"),
];

/// OT-CONTAINER-KIT/redis-operator: `internal/k8sutils/poddisruption.go`,
/// `api/common/v1beta2/common_types.go`. Its PDBs are opt-in.
pub(super) const REDIS_OPSTREE: Operator = Operator {
    name: "Opstree's Redis operator",
    pods: &[Pods {
        resources: OPSTREE,
        replicas: Replicas::Field("spec.clusterSize"),
        loss: "if it is a master, writes are lost that no replica has yet",
        alone: "the cache is down until its only pod is back",
        ..Pods::STATEFUL
    }],
    budgets: &[Budget {
        resources: OPSTREE,
        advice: &[Advice::always(
            "set pdb.enabled: false in {kind}/{name}, under redisLeader or redisFollower where it \
                has these",
            "kubectl edit {argument}/{name} -n {namespace}",
        )],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};

const ELASTICSEARCH: Resource = Resource {
    group: "elasticsearch.k8s.elastic.co",
    kind: "Elasticsearch",
    argument: "elasticsearch",
};

/// elastic/cloud-on-k8s: `pkg/controller/elasticsearch/pdb/reconcile_default.go`,
/// `pkg/controller/elasticsearch/label/label.go`, `pkg/apis/common/v1/common.go`. With an
/// enterprise license, there is one PDB per role.
pub(super) const ELASTIC: Operator = Operator {
    name: "Elastic's operator",
    pods: &[Pods {
        resources: &[ELASTICSEARCH],
        labels: &[("elasticsearch.k8s.elastic.co/cluster-name", "")],
        named: "elasticsearch.k8s.elastic.co/cluster-name",
        replicas: Replicas::Field("count in spec.nodeSets"),
        loss: "shards without a copy on other pods are missing until it is back",
        alone: "the cluster is down until its only pod is back",
        ..Pods::STATEFUL
    }],
    budgets: &[Budget {
        resources: &[ELASTICSEARCH],
        name: "*-es-default*",
        during: During::MakesRoomAmong(&[
            "elasticsearch.k8s.elastic.co/node-master",
            "elasticsearch.k8s.elastic.co/node-data",
            "elasticsearch.k8s.elastic.co/node-ingest",
        ]),
        does: "allows one eviction as soon as the cluster's health is green",
        unless: "the cluster does not become green, or has a single master, data or ingest node",
        advice: &[
            Advice::alone(
                "add a second node of the single role, under spec.nodeSets of {kind}/{name}. Or \
                    accept the gap, with podDisruptionBudget: {} there",
                "kubectl edit {argument}/{name} -n {namespace}",
            ),
            Advice::among(
                "get the cluster green first",
                "kubectl get {argument} {name} -n {namespace}",
            ),
            Advice::always(
                "or switch off the PDB for the time of the drain",
                r#"kubectl patch {argument} {name} -n {namespace} --type=merge -p {"spec":{"podDisruptionBudget":{}}}"#,
            ),
        ],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};

const OPENSEARCH_CLUSTER: Resource = Resource {
    group: "opensearch.opster.io",
    kind: "OpenSearchCluster",
    argument: "opensearchcluster",
};

/// opensearch-project/opensearch-k8s-operator: `opensearch-operator/pkg/reconcilers/cluster.go`.
/// Its PDBs are opt-in.
pub(super) const OPENSEARCH: Operator = Operator {
    name: "the OpenSearch operator",
    pods: &[Pods {
        resources: &[OPENSEARCH_CLUSTER],
        replicas: Replicas::Field("replicas in spec.nodePools"),
        loss: "shards without a copy on other pods are missing until it is back",
        alone: "the cluster is down until its only pod is back",
        ..Pods::STATEFUL
    }],
    budgets: &[Budget {
        resources: &[OPENSEARCH_CLUSTER],
        advice: &[Advice::always(
            "change pdb in spec.nodePools of {kind}/{name}",
            "kubectl edit {argument}/{name} -n {namespace}",
        )],
        ..Budget::PLAIN
    }],
    ..Operator::PLAIN
};
