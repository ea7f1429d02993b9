use super::entry::{Advice, BudgetEntry, DirectOwner, PodClass};
use super::step::Placeholders;
use super::*;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::PodDisruptionBudget;
use crate::kubernetes::testing::{snapshot, snapshot_without};

const ALL_PLACEHOLDERS: Placeholders<'_> = Placeholders {
    kind: "Kind",
    name: "name",
    kubectl_type: "kinds.example.com",
    namespace: "team",
    pod: "pod",
    node: "node",
    other: "other",
};

/// Returns whether a text contains a placeholder such as `{name}`.
fn contains_placeholder(text: &str) -> bool {
    let inside = text.split('{').skip(1).filter_map(|rest| rest.split_once('}'));
    inside.into_iter().any(|(inside, _)| {
        !inside.is_empty() && inside.bytes().all(|byte| byte.is_ascii_lowercase())
    })
}

fn assert_advice_is_complete(operator: &str, advice: &[Advice]) {
    for advice in advice {
        let step = ALL_PLACEHOLDERS.build_step(advice).unwrap();
        assert!(!step.text.is_empty() && !step.text.ends_with('.'), "{operator}: {}", step.text);
        for text in step.command.iter().chain([&step.text]) {
            assert!(!contains_placeholder(text), "{operator}: {text}");
        }
        let program = step.command.first().map_or("kubectl", String::as_str);
        assert!(["kubectl", "kubectl-cnpg", "virtctl"].contains(&program), "{operator}: {program}");
    }
}

#[test]
fn every_entry_is_complete() {
    for operator in OPERATORS {
        let name = operator.name;
        assert!(!name.is_empty() && !operator.pods.is_empty(), "{name}");
        for PodClass {
            direct_owner,
            resources,
            labels,
            loss_with_peers,
            loss_without_peers,
            advice,
            ..
        } in operator.pods
        {
            assert!(
                !resources.is_empty() || !labels.is_empty(),
                "{name}: `resources` or `labels` say which pods are its own"
            );
            assert!(
                !matches!(direct_owner, DirectOwner::Resource) || !resources.is_empty(),
                "{name}: who makes them?"
            );
            assert!(!loss_with_peers.is_empty() && !loss_without_peers.is_empty(), "{name}");
            assert_advice_is_complete(name, advice);
        }
        for BudgetEntry {
            resources, selector_labels, behavior, blocking_condition, advice, ..
        } in operator.budgets
        {
            assert!(
                !resources.is_empty() || !selector_labels.is_empty(),
                "{name}: how are its budgets known?"
            );
            assert!(
                !behavior.is_empty() && !blocking_condition.is_empty() && !advice.is_empty(),
                "{name}"
            );
            assert_advice_is_complete(name, advice);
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
fn owned_object(version: &str, kind: &str, name: &str, owner: &str) -> String {
    pod(name, owner, "")
        .replace("apiVersion: v1, kind: Pod", &format!("apiVersion: {version}, kind: {kind}"))
}

fn operator_info<'a>(cluster: &'a Snapshot, name: &str) -> OperatorInfo<'a> {
    identify_operator(cluster, cluster.pods.find("n", name).unwrap()).unwrap()
}

fn command_line(step: &RemedyStep) -> String {
    step.command.join(" ")
}

#[test]
fn every_pod_class_matches_its_own_entry() {
    for operator in OPERATORS {
        for entry in operator.pods {
            let labels = entry.labels.iter().chain(entry.role);
            let labels: Vec<String> = labels
                .map(|(label, value)| {
                    format!("{label}: '{}'", if value.is_empty() { "x" } else { value })
                })
                .collect();
            let owner = match (entry.direct_owner, entry.resources) {
                (DirectOwner::Nobody, _) => String::new(),
                (DirectOwner::Resource, resources) => match resources.first() {
                    Some(resource) => format!("{}/v9 {} x", resource.group, resource.kind),
                    None => panic!("{}: `resources` says what owns its pods", operator.name),
                },
                (DirectOwner::BuiltIn(kinds), _) => match kinds[0] {
                    ("", kind) => format!("v1 {kind} x"),
                    (group, kind) => format!("{group}/v1 {kind} x"),
                },
            };
            let owners = entry.resources.first().map_or_else(String::new, |resource| {
                owned_object(
                    "apps/v1",
                    "StatefulSet",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                ) + &owned_object(
                    "apps/v1",
                    "ReplicaSet",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                ) + &owned_object(
                    "v1",
                    "ReplicationController",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                ) + &owned_object(
                    "batch/v1",
                    "Job",
                    "x",
                    &format!("{}/v9 {} x", resource.group, resource.kind),
                )
            });
            let namespace = format!("{}n", entry.namespace_prefix);
            let objects = pod("p", &owner, &labels.join(", ")) + &owners;
            let cluster =
                snapshot(&objects.replace("namespace: n,", &format!("namespace: {namespace},")));
            let info = identify_operator(&cluster, cluster.pods.find(&namespace, "p").unwrap());
            let info = info.unwrap_or_else(|| panic!("{}: {owner} {labels:?}", operator.name));
            assert_eq!(info.operator_name(), Some(operator.name), "{owner}");
            assert_eq!(info.recreation(), entry.recreation, "{}", operator.name);
            assert!(
                info.describe_recreation().contains(entry.recreation.describe())
                    && !contains_placeholder(&info.describe_loss())
            );
        }
    }
}

#[test]
fn database_advice_depends_on_peers() {
    let cluster = "postgresql.cnpg.io/v1 Cluster";
    let primary = pod("orders-1", &format!("{cluster} orders"), "cnpg.io/instanceRole: primary");
    let replica = pod("orders-2", &format!("{cluster} orders"), "cnpg.io/instanceRole: replica");
    let foreign = pod("bills-1", &format!("{cluster} bills"), "cnpg.io/instanceRole: primary");

    let single_instance = snapshot(&(primary.clone() + &foreign));
    let info = operator_info(&single_instance, "orders-1");
    assert_eq!((info.has_no_peer(), info.recreation()), (Some(true), Recreation::SameName));
    assert_eq!(info.describe_loss(), "the database is down until its only instance is back");
    let more =
        "kubectl scale clusters.postgresql.cnpg.io/orders -n n --replicas=2 --current-replicas=1";
    assert_eq!(
        (command_line(&info.add_replica_step().unwrap()), command_line(&info.remedy_steps()[0])),
        (more.to_owned(), more.to_owned())
    );

    let with_replica = snapshot(&(primary.clone() + &replica));
    let info = operator_info(&with_replica, "orders-1");
    assert_eq!(
        (info.has_no_peer(), info.recreation(), info.remedy_steps()),
        (Some(false), Recreation::AfterSwitchover, Vec::new())
    );
    assert!(
        info.describe_recreation().ends_with("That takes about a minute")
            && info.describe_loss().contains("one instance less")
    );
    assert!(
        command_line(&info.add_replica_step().unwrap())
            .ends_with("--replicas=3 --current-replicas=2")
    );
    assert_eq!(operator_info(&with_replica, "orders-2").recreation(), Recreation::SameName);

    // An undercount would scale the database down.
    let unread = snapshot_without(&[Kind::Pod], &primary);
    let info = operator_info(&unread, "orders-1");
    assert_eq!(
        command_line(&info.add_replica_step().unwrap()),
        "kubectl edit clusters.postgresql.cnpg.io/orders -n n"
    );
    assert_eq!(info.has_no_peer(), None);
}

fn group_member(name: &str, group: &str) -> String {
    let labels = format!(
        "leaderworkerset.sigs.k8s.io/name: chat, leaderworkerset.sigs.k8s.io/group-index: \
            '{group}'"
    );
    pod(name, &format!("apps/v1 StatefulSet set-{name}"), &labels)
}

#[test]
fn a_group_is_lost_as_a_whole_and_scaled_as_one() {
    let one = group_member("chat-0", "0")
        + &group_member("chat-0-1", "0")
        + &group_member("chat-0-2", "0");
    // The StatefulSets were not read, so the labels identify the group.
    let cluster = snapshot(&one);
    let info = operator_info(&cluster, "chat-0-1");
    assert_eq!((info.has_no_peer(), info.recreation()), (Some(true), Recreation::WholeGroup));
    assert_eq!(
        command_line(&info.add_replica_step().unwrap()),
        "kubectl scale leaderworkerset/chat -n n --replicas=2 --current-replicas=1"
    );

    let cluster = snapshot(&(one + &group_member("chat-1", "1") + &group_member("chat-1-1", "1")));
    let info = operator_info(&cluster, "chat-1");
    assert_eq!(info.has_no_peer(), Some(false));
    assert!(
        command_line(&info.add_replica_step().unwrap())
            .ends_with("--replicas=3 --current-replicas=2")
    );
}

#[test]
fn a_vault_server_is_not_ready_by_itself() {
    let labels =
        "app.kubernetes.io/name: vault, component: server, app.kubernetes.io/instance: safe";
    let cluster = snapshot(&pod("safe-0", "apps/v1 StatefulSet safe", labels));
    let info = operator_info(&cluster, "safe-0");
    assert!(
        info.ready_precondition().unwrap().contains("unsealed") && info.owning_resource.is_none()
    );
    assert_eq!(
        command_line(&info.remedy_steps()[0]),
        "kubectl exec -ti safe-0 -n n -- vault operator unseal"
    );
}

#[test]
fn built_in_and_unknown_owners_are_classified() {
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
            + &owned_object("apps/v1", "StatefulSet", "deep", "example.com/v1 Ring deep")
            + &pod("odd", "v1 Service odd", "")),
    );
    for name in ["web-0", "bare", "static"] {
        assert!(
            identify_operator(&cluster, cluster.pods.find("n", name).unwrap()).is_none(),
            "{name}"
        );
    }
    for (name, loss) in [
        ("ring-0", "one pod less"),
        ("solo", "a single thing"),
        ("one-0", "nothing of it runs unless it is recreated"),
        ("task", "runs once (restartPolicy Never)"),
    ] {
        let info = operator_info(&cluster, name);
        assert_eq!(
            (info.operator_name(), info.recreation()),
            (None, Recreation::Unknown),
            "{name}"
        );
        assert!(info.describe_loss().contains(loss), "{name}: {}", info.describe_loss());
    }
    let ring = operator_info(&cluster, "ring-0");
    assert_eq!(ring.describe_recreation(), "Ring/ring may recreate it, or not");
    assert_eq!(
        command_line(&ring.remedy_steps()[0]),
        "kubectl describe ring.example.com/ring -n n"
    );
    // Only the unknown operator could say whether it scales.
    assert!(ring.add_replica_step().is_none());

    let deep = operator_info(&cluster, "deep-0");
    assert_eq!(
        (deep.recreation(), deep.owning_resource.as_ref().unwrap().to_string()),
        (Recreation::Kubernetes, "Ring/deep".to_owned())
    );
    let set = cluster.stateful_sets.find("n", "deep").unwrap();
    assert_eq!(owning_resource_of(&cluster, &set.metadata), deep.owning_resource);
    assert!(operator_info(&cluster, "odd").owning_resource.is_none());
}

/// Builds a PDB in namespace `n` with the given owner and selector.
fn budget(name: &str, owner: &str, match_labels: &str) -> String {
    let selector =
        format!("spec: {{minAvailable: 1, selector: {{matchLabels: {{{match_labels}}}}}}}");
    owned_object("policy/v1", "PodDisruptionBudget", name, owner)
        .replace("spec: {nodeName: a}", &selector)
}

fn managed_budget<'a>(cluster: &'a Snapshot, name: &str) -> Option<ManagedBudget<'a>> {
    let budget: &PodDisruptionBudget = cluster.budgets.find("n", name).unwrap();
    identify_manager(cluster, budget)
}

#[test]
fn primary_pdb_is_final_only_without_a_standby() {
    let owner = "postgresql.cnpg.io/v1 Cluster orders";
    let role = "cnpg.io/instanceRole: primary";
    let single_instance = pod("orders-1", owner, role) + &budget("orders-primary", owner, role);
    let cluster = snapshot(&single_instance);
    let managed = managed_budget(&cluster, "orders-primary").unwrap();
    let blocked_pod = cluster.pods.find("n", "orders-1").unwrap();
    assert!(managed.is_final() && managed.reverts_manual_changes());
    let lines: Vec<String> = managed.remedy_steps(blocked_pod).iter().map(command_line).collect();
    assert_eq!(
        lines,
        [
            "kubectl scale clusters.postgresql.cnpg.io/orders -n n --replicas=2 --current-replicas=1",
            r#"kubectl patch clusters.postgresql.cnpg.io orders -n n --type=merge -p {"spec":{"enablePDB":false}}"#
        ]
    );

    let cluster = snapshot(
        &(single_instance.clone() + &pod("orders-2", owner, "cnpg.io/instanceRole: replica")),
    );
    let managed = managed_budget(&cluster, "orders-primary").unwrap();
    let blocked_pod = cluster.pods.find("n", "orders-1").unwrap();
    assert!(
        !managed.is_final()
            && managed.describe_behavior().starts_with("CloudNativePG switches over")
    );
    assert_eq!(
        command_line(&managed.remedy_steps(blocked_pod)[0]),
        "kubectl-cnpg promote orders orders-2 -n n"
    );
    // Without the pods, it is unknown whether the instance has peers.
    let unread = snapshot_without(&[Kind::Pod], &single_instance);
    assert!(!managed_budget(&unread, "orders-primary").unwrap().is_final());
}

fn elasticsearch_pod(name: &str, cluster_name: &str, master: bool) -> String {
    let labels = format!("{cluster_name}, elasticsearch.k8s.elastic.co/node-master: '{master}'");
    pod(name, "apps/v1 StatefulSet logs", &labels)
}

#[test]
fn pdb_is_final_for_the_only_pod_of_a_role() {
    let cluster_name = "elasticsearch.k8s.elastic.co/cluster-name: logs";
    let owner = "elasticsearch.k8s.elastic.co/v1 Elasticsearch logs";
    let first = elasticsearch_pod("logs-0", cluster_name, true)
        + &budget("logs-es-default", owner, cluster_name);
    for (second, is_final) in [(true, false), (false, true)] {
        let cluster =
            snapshot(&(first.clone() + &elasticsearch_pod("logs-1", cluster_name, second)));
        assert_eq!(managed_budget(&cluster, "logs-es-default").unwrap().is_final(), is_final);
    }
}

#[test]
fn identifies_pdbs_without_an_owner() {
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
    let blocked_pod = cluster.pods.find("n", "instance-manager-1").unwrap();
    let longhorn = managed_budget(&cluster, "instance-manager-1").unwrap();
    assert_eq!((longhorn.operator_name(), longhorn.is_final()), (Some("Longhorn"), false));
    assert!(
        command_line(&longhorn.remedy_steps(blocked_pod)[0])
            .starts_with("kubectl patch settings.longhorn.io node-drain-policy -n n ")
    );

    let zalando = managed_budget(&cluster, "postgres-orders-pdb").unwrap();
    assert_eq!(
        (zalando.is_final(), zalando.owning_resource.as_ref().unwrap().to_string()),
        (false, "postgresql/orders".to_owned())
    );

    let ring = managed_budget(&cluster, "ring").unwrap();
    assert_eq!(
        (ring.operator_name(), ring.is_final(), ring.blocking_condition()),
        (None, false, None)
    );
    let blocked_pod = cluster.pods.find("n", "ring-0").unwrap();
    assert_eq!(
        command_line(&ring.remedy_steps(blocked_pod)[0]),
        "kubectl edit ring.example.com/ring -n n"
    );

    for name in ["chart", "web", "nothing"] {
        assert!(managed_budget(&cluster, name).is_none(), "{name}");
    }
}

#[test]
fn identifies_pdbs_through_the_owner_chain() {
    let labels = "app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/component: \
        pxc, app.kubernetes.io/instance: db";
    let cluster = snapshot(
        &(pod("db-pxc-0", "apps/v1 StatefulSet db-pxc", labels)
            + &owned_object(
                "apps/v1",
                "StatefulSet",
                "db-pxc",
                "pxc.percona.com/v1 PerconaXtraDBCluster db",
            )
            + &budget("db-pxc", "apps/v1 StatefulSet db-pxc", labels)
            + &budget("by-hand", "k8s.mariadb.com/v1alpha1 MariaDB db", "app: db")),
    );
    let managed = managed_budget(&cluster, "db-pxc").unwrap();
    assert_eq!(managed.owning_resource.as_ref().unwrap().to_string(), "PerconaXtraDBCluster/db");
    assert!(managed.is_final() && managed.reverts_manual_changes());
    assert!(!managed_budget(&cluster, "by-hand").unwrap().reverts_manual_changes());
}

#[test]
fn identifies_webhooks_and_finalizers() {
    let strimzi = |name: &str| {
        pod(name, "", &format!("strimzi.io/cluster: events, strimzi.io/name: events-{name}"))
    };
    let cluster = snapshot(
        &(["kafka", "zookeeper", "kafka-exporter", "entity-operator"].map(strimzi).concat()
            + &pod("web", "", "")),
    );
    let rejection_status = |name: &str| {
        rejecting_webhook("strimzi-drain-cleaner.strimzi.io", cluster.pods.find("n", name).unwrap())
            .map(|(_, hook)| hook.status)
    };
    assert_eq!((rejection_status("kafka"), rejection_status("zookeeper")), (Some(500), Some(500)));
    assert_eq!(
        (
            rejection_status("kafka-exporter"),
            rejection_status("entity-operator"),
            rejection_status("web")
        ),
        (None, None, None)
    );
    assert!(
        rejecting_webhook("other.example.com", cluster.pods.find("n", "kafka").unwrap()).is_none()
    );
    assert_eq!(
        finalizer_owner("mysql.oracle.com/membership").unwrap().name,
        "Oracle's MySQL operator"
    );
    assert!(finalizer_owner("example.com/hold").is_none());
}
