use super::entry::{Advice, Budget, Maker, Pods};
use super::step::Names;
use super::*;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::PodDisruptionBudget;
use crate::kubernetes::testing::{snapshot, without};

const KNOWN: Names<'_> = Names {
    kind: "Kind",
    name: "name",
    argument: "kinds.example.com",
    namespace: "team",
    pod: "pod",
    node: "node",
    other: "other",
};

/// Returns whether a text contains a placeholder such as `{name}`.
fn holds_a_placeholder(text: &str) -> bool {
    let inside = text.split('{').skip(1).filter_map(|rest| rest.split_once('}'));
    inside.into_iter().any(|(inside, _)| {
        !inside.is_empty() && inside.bytes().all(|byte| byte.is_ascii_lowercase())
    })
}

fn complete(of: &str, advice: &[Advice]) {
    for advice in advice {
        let step = KNOWN.step(advice).unwrap();
        assert!(!step.text.is_empty() && !step.text.ends_with('.'), "{of}: {}", step.text);
        for text in step.command.iter().chain([&step.text]) {
            assert!(!holds_a_placeholder(text), "{of}: {text}");
        }
        let program = step.command.first().map_or("kubectl", String::as_str);
        assert!(["kubectl", "kubectl-cnpg", "virtctl"].contains(&program), "{of}: {program}");
    }
}

#[test]
fn every_entry_is_complete() {
    for operator in OPERATORS {
        let name = operator.name;
        assert!(!name.is_empty() && !operator.pods.is_empty(), "{name}");
        for Pods { maker, resources, labels, loss, alone, advice, .. } in operator.pods {
            assert!(
                !resources.is_empty() || !labels.is_empty(),
                "{name}: `resources` or `labels` say which pods are its own"
            );
            assert!(
                !matches!(maker, Maker::Resource) || !resources.is_empty(),
                "{name}: who makes them?"
            );
            assert!(!loss.is_empty() && !alone.is_empty(), "{name}");
            complete(name, advice);
        }
        for Budget { resources, selects, does, unless, advice, .. } in operator.budgets {
            assert!(
                !resources.is_empty() || !selects.is_empty(),
                "{name}: how are its budgets known?"
            );
            assert!(!does.is_empty() && !unless.is_empty() && !advice.is_empty(), "{name}");
            complete(name, advice);
        }
    }
}

/// Builds a pod in namespace `n` on node `a`. The owner is given as `GROUP/VERSION KIND NAME`.
fn pod(name: &str, owner: &str, labels: &str) -> String {
    let owners = match owner.split(' ').collect::<Vec<_>>()[..] {
        [version, kind, owner] => {
            format!("{{apiVersion: {version}, kind: {kind}, name: {owner}, controller: true}}")
        }
        _ => String::new(),
    };
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: n, labels: {{{labels}}}, ownerReferences: [{owners}]}},
  spec: {{nodeName: a}}, status: {{phase: Running, conditions: [{{type: Ready, status: 'True'}}]}}}}\n---\n"
    )
}

/// Builds an object in namespace `n`, with the owner given as for [`pod`].
fn owned(version: &str, kind: &str, name: &str, owner: &str) -> String {
    pod(name, owner, "")
        .replace("apiVersion: v1, kind: Pod", &format!("apiVersion: {version}, kind: {kind}"))
}

fn info<'a>(cluster: &'a Snapshot, name: &str) -> OperatorInfo<'a> {
    of_pod(cluster, cluster.pods.find("n", name).unwrap()).unwrap()
}

fn line(step: &Step) -> String {
    step.command.join(" ")
}

#[test]
fn each_operators_pods_are_known_by_what_their_entry_says() {
    for operator in OPERATORS {
        for entry in operator.pods {
            let labels = entry.labels.iter().chain(entry.role);
            let labels: Vec<String> = labels
                .map(|(label, value)| {
                    format!("{label}: '{}'", if value.is_empty() { "x" } else { value })
                })
                .collect();
            let owner = match (entry.maker, entry.resources) {
                (Maker::Nobody, _) => String::new(),
                (Maker::Resource, resources) => match resources.first() {
                    Some(resource) => format!("{}/v9 {} x", resource.group, resource.kind),
                    None => panic!("{}: `resources` says what owns its pods", operator.name),
                },
                (Maker::Kubernetes(kinds), _) => match kinds[0] {
                    ("", kind) => format!("v1 {kind} x"),
                    (group, kind) => format!("{group}/v1 {kind} x"),
                },
            };
            let above = entry.resources.first().map_or_else(String::new, |resource| {
                owned(
                    "apps/v1",
                    "StatefulSet",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                ) + &owned(
                    "apps/v1",
                    "ReplicaSet",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                ) + &owned(
                    "v1",
                    "ReplicationController",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                ) + &owned(
                    "batch/v1",
                    "Job",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                )
            });
            let namespace = format!("{}n", entry.namespace_prefix);
            let objects = pod("p", &owner, &labels.join(", ")) + &above;
            let cluster =
                snapshot(&objects.replace("namespace: n,", &format!("namespace: {namespace},")));
            let found = of_pod(&cluster, cluster.pods.find(&namespace, "p").unwrap());
            let found = found.unwrap_or_else(|| panic!("{}: {owner} {labels:?}", operator.name));
            assert_eq!(found.operator(), Some(operator.name), "{owner}");
            assert_eq!(found.recreation(), entry.recreation, "{}", operator.name);
            assert!(
                found.does().contains(entry.recreation.told())
                    && !holds_a_placeholder(&found.loss())
            );
        }
    }
}

#[test]
fn a_database_alone_and_among_others() {
    let cluster = "postgresql.cnpg.io/v1 Cluster";
    let primary = pod("orders-1", &format!("{cluster} orders"), "cnpg.io/instanceRole: primary");
    let replica = pod("orders-2", &format!("{cluster} orders"), "cnpg.io/instanceRole: replica");
    let foreign = pod("bills-1", &format!("{cluster} bills"), "cnpg.io/instanceRole: primary");

    let alone = snapshot(&(primary.clone() + &foreign));
    let found = info(&alone, "orders-1");
    assert_eq!((found.alone(), found.recreation()), (Some(true), Recreation::SameName));
    assert_eq!(found.loss(), "the database is down until its only instance is back");
    let more = "kubectl scale clusters.postgresql.cnpg.io/orders -n n --replicas=2";
    assert_eq!(
        (line(&found.one_more().unwrap()), line(&found.steps()[0])),
        (more.to_owned(), more.to_owned())
    );

    let among = snapshot(&(primary.clone() + &replica));
    let found = info(&among, "orders-1");
    assert_eq!(
        (found.alone(), found.recreation(), found.steps()),
        (Some(false), Recreation::AfterSwitchover, Vec::new())
    );
    assert!(
        found.does().ends_with("That takes about a minute")
            && found.loss().contains("one instance less")
    );
    assert!(line(&found.one_more().unwrap()).ends_with("--replicas=3"));
    assert_eq!(info(&among, "orders-2").recreation(), Recreation::SameName);

    // An undercount would scale the database down.
    let unread = without(&[Kind::Pod], &primary);
    let found = info(&unread, "orders-1");
    assert_eq!(
        line(&found.one_more().unwrap()),
        "kubectl edit clusters.postgresql.cnpg.io/orders -n n"
    );
    assert_eq!(found.alone(), None);
}

#[test]
fn a_group_is_lost_as_a_whole_and_scaled_as_one() {
    let member = |name: &str, group: &str| {
        let labels = format!(
            "leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: \
                '{group}'"
        );
        pod(name, &format!("apps/v1 StatefulSet set-{name}"), &labels)
    };
    let one = member("chat-0", "0") + &member("chat-0-1", "0") + &member("chat-0-2", "0");
    // The StatefulSets were not read, so the labels identify the group.
    let cluster = snapshot(&one);
    let found = info(&cluster, "chat-0-1");
    let lost: Vec<&str> =
        found.lost_with_it().unwrap().iter().map(|pod| pod.metadata.name.as_str()).collect();
    assert_eq!(lost, ["chat-0", "chat-0-2"]);
    assert_eq!((found.alone(), found.recreation()), (Some(true), Recreation::WholeGroup));
    assert_eq!(
        line(&found.one_more().unwrap()),
        "kubectl scale leaderworkerset/chat -n n --replicas=2"
    );

    let cluster = snapshot(&(one + &member("chat-1", "1") + &member("chat-1-1", "1")));
    let found = info(&cluster, "chat-1");
    assert_eq!((found.alone(), found.lost_with_it().unwrap().len()), (Some(false), 1));
    assert!(line(&found.one_more().unwrap()).ends_with("--replicas=3"));
}

#[test]
fn a_vault_server_is_not_ready_by_itself() {
    let labels =
        "app.kubernetes.io/name: vault, component: server, app.kubernetes.io/instance: safe";
    let cluster = snapshot(&pod("safe-0", "apps/v1 StatefulSet safe", labels));
    let found = info(&cluster, "safe-0");
    assert!(found.ready_once().unwrap().contains("unsealed") && found.owning_resource.is_none());
    assert_eq!(line(&found.steps()[0]), "kubectl exec -ti safe-0 -n n -- vault operator unseal");
}

#[test]
fn what_kubernetes_tells_and_what_nobody_does() {
    let set = "apps/v1 StatefulSet";
    let cluster = snapshot(
        &(pod("web-0", &format!("{set} web"), "")
            + &pod("bare", "", "")
            + &pod("static", "v1 Node a", "")
            + &pod("ring-0", "example.com/v1 Ring ring", "")
            + &pod("ring-1", "example.com/v1 Ring ring", "")
            + &pod("solo", "example.com/v1 Ring solo", "")
            + &pod("one-0", "example.com/v1 Ring one", "")
            + &pod("task", "example.com/v1 Ring work", "")
                .replace("nodeName: a", "restartPolicy: Never, nodeName: a")
            + &pod("deep-0", &format!("{set} deep"), "")
            + &owned("apps/v1", "StatefulSet", "deep", "example.com/v1 Ring deep")
            + &pod("odd", "v1 Service odd", "")),
    );
    for name in ["web-0", "bare", "static"] {
        assert!(of_pod(&cluster, cluster.pods.find("n", name).unwrap()).is_none(), "{name}");
    }
    for (name, loss) in [
        ("ring-0", "one pod less"),
        ("solo", "a single thing"),
        ("one-0", "nothing of it runs unless it is recreated"),
        ("task", "runs once (restartPolicy Never)"),
    ] {
        let found = info(&cluster, name);
        assert_eq!((found.operator(), found.recreation()), (None, Recreation::Unknown), "{name}");
        assert!(found.loss().contains(loss), "{name}: {}", found.loss());
    }
    let ring = info(&cluster, "ring-0");
    assert_eq!(ring.does(), "Ring/ring may recreate it, or not");
    assert_eq!(line(&ring.steps()[0]), "kubectl describe ring.example.com/ring -n n");
    // Only the unknown operator could say whether it scales.
    assert!(ring.one_more().is_none());

    let deep = info(&cluster, "deep-0");
    assert_eq!(
        (deep.recreation(), deep.owning_resource.as_ref().unwrap().to_string()),
        (Recreation::Kubernetes, "Ring/deep".to_owned())
    );
    let set = cluster.stateful_sets.find("n", "deep").unwrap();
    assert_eq!(of_object(&cluster, &set.metadata), deep.owning_resource);
    assert!(info(&cluster, "odd").owning_resource.is_none());
}

/// Builds a PDB in namespace `n` with the given owner and selector.
fn budget(name: &str, owner: &str, selects: &str) -> String {
    let selector = format!("spec: {{minAvailable: 1, selector: {{matchLabels: {{{selects}}}}}}}");
    owned("policy/v1", "PodDisruptionBudget", name, owner).replace("spec: {nodeName: a}", &selector)
}

fn guard<'a>(cluster: &'a Snapshot, name: &str) -> Option<Guard<'a>> {
    let budget: &PodDisruptionBudget = cluster.budgets.find("n", name).unwrap();
    of_budget(cluster, budget)
}

#[test]
fn a_budget_of_an_only_primary_stands_and_that_of_one_among_others_moves() {
    let owner = "postgresql.cnpg.io/v1 Cluster orders";
    let role = "cnpg.io/instanceRole: primary";
    let alone = pod("orders-1", owner, role) + &budget("orders-primary", owner, role);
    let cluster = snapshot(&alone);
    let found = guard(&cluster, "orders-primary").unwrap();
    let held = cluster.pods.find("n", "orders-1").unwrap();
    assert!(found.stands() && found.written_back());
    let lines: Vec<String> = found.steps(held).iter().map(line).collect();
    assert_eq!(
        lines,
        [
            "kubectl scale clusters.postgresql.cnpg.io/orders -n n --replicas=2",
            r#"kubectl patch clusters.postgresql.cnpg.io orders -n n --type=merge -p {"spec":{"enablePDB":false}}"#
        ]
    );

    let cluster =
        snapshot(&(alone.clone() + &pod("orders-2", owner, "cnpg.io/instanceRole: replica")));
    let found = guard(&cluster, "orders-primary").unwrap();
    let held = cluster.pods.find("n", "orders-1").unwrap();
    assert!(!found.stands() && found.does().starts_with("CloudNativePG switches over"));
    assert_eq!(line(&found.steps(held)[0]), "kubectl-cnpg promote orders orders-2 -n n");
    // Without the pods, it is unknown whether the instance has peers.
    let unread = without(&[Kind::Pod], &alone);
    assert!(!guard(&unread, "orders-primary").unwrap().stands());
}

#[test]
fn a_single_node_of_a_role_holds_its_budget() {
    let cluster_name = "elasticsearch.k8s.elastic.co/cluster-name: logs";
    let owner = "elasticsearch.k8s.elastic.co/v1 Elasticsearch logs";
    let node = |name: &str, master: bool| {
        let labels =
            format!("{cluster_name}, elasticsearch.k8s.elastic.co/node-master: '{master}'");
        pod(name, "apps/v1 StatefulSet logs", &labels)
    };
    let first = node("logs-0", true) + &budget("logs-es-default", owner, cluster_name);
    for (second, stands) in [(true, false), (false, true)] {
        let cluster = snapshot(&(first.clone() + &node("logs-1", second)));
        assert_eq!(guard(&cluster, "logs-es-default").unwrap().stands(), stands);
    }
}

#[test]
fn budgets_without_an_owner() {
    let manager = "longhorn.io/v1beta2 InstanceManager instance-manager-1";
    let spilo = "application: spilo, spilo-role: master, cluster-name: orders";
    let cluster = snapshot(
        &(pod("instance-manager-1", manager, "node: a")
            + &budget("instance-manager-1", "", "node: a")
            + &pod("orders-0", "apps/v1 StatefulSet orders", spilo)
            + &budget("postgres-orders-pdb", "", spilo)
            + &pod("ring-0", "example.com/v1 Ring ring", "app: ring")
            + &budget("ring", "", "app: ring")
            + &budget("chart", "", "app: ring")
                .replace("labels: {}", "labels: {app.kubernetes.io/managed-by: Helm}")
            + &pod("web-0", "apps/v1 StatefulSet web", "app: web")
            + &budget("web", "", "app: web")
            + &budget("nothing", "", "app: none")),
    );
    let held = cluster.pods.find("n", "instance-manager-1").unwrap();
    let longhorn = guard(&cluster, "instance-manager-1").unwrap();
    assert_eq!((longhorn.operator(), longhorn.stands()), (Some("Longhorn"), false));
    assert!(
        line(&longhorn.steps(held)[0])
            .starts_with("kubectl patch settings.longhorn.io node-drain-policy -n n ")
    );

    let zalando = guard(&cluster, "postgres-orders-pdb").unwrap();
    assert_eq!(
        (zalando.stands(), zalando.owning_resource.as_ref().unwrap().to_string()),
        (false, "postgresql/orders".to_owned())
    );

    let ring = guard(&cluster, "ring").unwrap();
    assert_eq!((ring.operator(), ring.stands(), ring.unless()), (None, false, None));
    let held = cluster.pods.find("n", "ring-0").unwrap();
    assert_eq!(line(&ring.steps(held)[0]), "kubectl edit ring.example.com/ring -n n");

    for name in ["chart", "web", "nothing"] {
        assert!(guard(&cluster, name).is_none(), "{name}");
    }
}

#[test]
fn a_budget_whose_owner_is_owned() {
    let labels = "app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/component: \
        pxc, app.kubernetes.io/instance: db";
    let cluster = snapshot(
        &(pod("db-pxc-0", "apps/v1 StatefulSet db-pxc", labels)
            + &owned(
                "apps/v1",
                "StatefulSet",
                "db-pxc",
                "pxc.percona.com/v1 PerconaXtraDBCluster db",
            )
            + &budget("db-pxc", "apps/v1 StatefulSet db-pxc", labels)
            + &budget("by-hand", "k8s.mariadb.com/v1alpha1 MariaDB db", "app: db")),
    );
    let found = guard(&cluster, "db-pxc").unwrap();
    assert_eq!(found.owning_resource.as_ref().unwrap().to_string(), "PerconaXtraDBCluster/db");
    assert!(found.stands() && found.written_back());
    assert!(!guard(&cluster, "by-hand").unwrap().written_back());
}

#[test]
fn webhooks_and_finalizers() {
    let strimzi = |name: &str| {
        pod(name, "", &format!("strimzi.io/cluster: events, strimzi.io/name: events-{name}"))
    };
    let cluster = snapshot(
        &(["kafka", "zookeeper", "kafka-exporter", "entity-operator"].map(strimzi).concat()
            + &pod("web", "", "")),
    );
    let of = |name: &str| {
        answer("strimzi-drain-cleaner.strimzi.io", cluster.pods.find("n", name).unwrap())
            .map(|(_, hook)| hook.status)
    };
    assert_eq!((of("kafka"), of("zookeeper")), (Some(500), Some(500)));
    assert_eq!((of("kafka-exporter"), of("entity-operator"), of("web")), (None, None, None));
    assert!(answer("other.example.com", cluster.pods.find("n", "kafka").unwrap()).is_none());
    assert_eq!(remover("mysql.oracle.com/membership").unwrap().name, "Oracle's MySQL operator");
    assert!(remover("example.com/hold").is_none());
}
