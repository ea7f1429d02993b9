use super::*;
use crate::kubernetes::health;
use crate::kubernetes::testing::snapshot;

/// A cluster with two nodes. web has two replicas on n1, and a PDB that requires both.
const CLUSTER: &str = "
{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {allocatable: {cpu: '4', pods: '9'}, \
    conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: n2}, status: {allocatable: {cpu: '4', pods: '9'}, \
    conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app, uid: d}, spec: \
    {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, \
    spec: {containers: [{name: web, image: web:1}]}}}}
---
{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web-1, namespace: app, uid: r, \
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d, controller: true}]}, \
    spec: {replicas: 2, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, \
    image: web:1}]}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web-1-a, namespace: app, labels: {app: web}, \
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: r, controller: \
    true}]}, spec: {nodeName: n1, containers: [{name: web, image: web:1}]}, status: {phase: Running, \
    conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web-1-b, namespace: app, labels: {app: web}, \
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: r, controller: \
    true}]}, spec: {nodeName: n1, containers: [{name: web, image: web:1}]}, status: {phase: Running, \
    conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: app}, spec: \
    {minAvailable: 2, selector: {matchLabels: {app: web}}}, status: {disruptionsAllowed: 0, \
    currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}}
";

fn apply_changes(changes: &[&str]) -> Result<Snapshot, String> {
    let changes: Vec<String> = changes.iter().map(|change| (*change).to_owned()).collect();
    Invocation::default().apply(snapshot(CLUSTER), &changes, 0)
}

/// Returns the Ready pods on each node, and the evictions that the PDB of web allows.
fn web_pods_and_allowed_disruptions(changes: &[&str]) -> (usize, usize, i64) {
    let snapshot = apply_changes(changes).unwrap();
    let on = |node: &str| {
        snapshot.pods.loaded_on_node(node).filter(|pod| health::has_worked(pod)).count()
    };
    let budget = snapshot.budgets.find("app", "web");
    (on("n1"), on("n2"), budget.map_or(-1, |budget| budget.status.disruptions_allowed))
}

#[test]
fn controllers_and_the_scheduler_react_to_commands() {
    let cordon = "kubectl cordon n1";
    let scale = "kubectl -n app scale deploy/web --replicas=3 --timeout 1m";
    for (changes, result) in [
        (vec!["kubectl cordon n1"], (2, 0, 0)),
        (vec![cordon, scale], (2, 1, 1)),
        (
            vec![
                "kubectl cordon n1\n# then\n\nkubectl scale deployment \\\n web -n app --replicas=4",
            ],
            (2, 2, 2),
        ),
        (vec!["kubectl scale deploy web -n app --replicas 1"], (1, 0, 0)),
        (vec!["kubectl delete pdb web -n app"], (2, 0, -1)),
        (vec!["kubectl delete pdb -n app --all"], (2, 0, -1)),
        (vec!["kubectl patch pdb web -n app -p '{\"spec\":{\"minAvailable\":1}}'"], (2, 0, 1)),
        (
            vec![
                "kubectl patch pdb/web -n app --type json -p '[{\"op\":\"replace\",\"path\":\"/spec/minAvailable\",\"value\":0}]'",
            ],
            (2, 0, 2),
        ),
        (vec![cordon, "kubectl label pod web-1-a -n app app-"], (2, 1, 0)),
        (vec!["kubectl taint nodes n1 x=y:NoSchedule", scale], (2, 1, 1)),
        (
            vec![
                "kubectl taint nodes n1 x=y:NoSchedule",
                "kubectl taint no n1 x-",
                cordon,
                "kubectl uncordon n1",
            ],
            (2, 0, 0),
        ),
        (vec![cordon, "kubectl delete pod web-1-a -n app --wait=false"], (1, 1, 0)),
        (
            vec![
                "kubectl cordon n1 && kubectl annotate pdb web -n app 'a=b && c' && kubectl delete pod web-1-a -n app",
            ],
            (1, 1, 0),
        ),
        (vec!["kubectl delete node n1"], (0, 2, 0)),
        (
            vec!["kubectl wait deploy/web -n app --for=jsonpath='{.status.readyReplicas}'=2"],
            (2, 0, 0),
        ),
        // A changed template replaces all pods.
        (vec![cordon, RELABEL], (0, 2, 0)),
    ] {
        assert_eq!(web_pods_and_allowed_disruptions(&changes), result, "{changes:?}");
    }
}

const RELABEL: &str = "kubectl patch deploy web -n app -p \
    '{\"spec\":{\"template\":{\"metadata\":{\"labels\":{\"version\":\"2\"}}}}}'";

#[test]
fn a_paused_rollout_moves_no_pod() {
    let pause = "kubectl patch deploy web -n app -p '{\"spec\":{\"paused\":true}}'";
    assert_eq!(web_pods_and_allowed_disruptions(&["kubectl cordon n1", pause, RELABEL]), (2, 0, 0));
}

#[test]
fn a_rollout_that_its_old_pods_block_is_refused() {
    let anti_affinity = "kubectl patch deploy web -n app -p '{\"spec\":{\"template\":{\"spec\":{\"affinity\":\
        {\"podAntiAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":[{\"topologyKey\":\"host\",\
        \"labelSelector\":{\"matchLabels\":{\"app\":\"web\"}}}]}}}}}}'";
    let labels = ["kubectl label node n1 host=n1", "kubectl label node n2 host=n2"];
    let spread = ["kubectl cordon n1", "kubectl delete pod web-1-a -n app", "kubectl uncordon n1"];
    let refusal = apply_changes(&[&labels[..], &spread, &[anti_affinity]].concat()).unwrap_err();
    assert!(
        refusal.contains("its required anti-affinity leaves no node for a new pod"),
        "{refusal}"
    );
}

/// Gives the pods of web these start times, applies `change` and scales web to one replica. Returns
/// the names of the pods that remain with any seed.
fn pods_kept_by_scale_down(first: &str, second: &str, change: &str) -> String {
    let status = "status: {phase: Running, ";
    let started = |time| format!("status: {{startTime: '{time}', phase: Running, ");
    let cluster =
        CLUSTER.replacen(status, &started(first), 1).replacen(status, &started(second), 1);
    let mut cluster = snapshot(&cluster);
    cluster.observed_at = "2026-01-31T00:00:00Z".parse().ok();
    let changes = [format!("{change}\nkubectl scale deploy/web -n app --replicas=1")];
    let names = (0..8).map(|seed| {
        let after = Invocation::default().apply(cluster.clone(), &changes, seed).unwrap();
        after.pods.loaded().iter().map(|pod| pod.metadata.name.clone()).collect::<String>()
    });
    Vec::from_iter(std::collections::BTreeSet::from_iter(names)).join(" or ")
}

#[test]
fn a_scale_down_keeps_the_pod_that_a_replica_set_keeps() {
    let (old, new) = ("2026-01-01T00:00:00Z", "2026-01-30T00:00:00Z");
    assert_eq!(pods_kept_by_scale_down(old, new, ""), "web-1-a");
    assert_eq!(pods_kept_by_scale_down(new, old, ""), "web-1-b");
    assert_eq!(pods_kept_by_scale_down(old, "2026-01-01T00:00:09Z", ""), "web-1-a or web-1-b");
    let raise_cost =
        "kubectl annotate pod web-1-b -n app controller.kubernetes.io/pod-deletion-cost=9";
    assert_eq!(pods_kept_by_scale_down(old, new, raise_cost), "web-1-b");
}

#[test]
fn manifests_are_applied() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("more.yaml");
    let text = "
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: app}
spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, \
    spec: {nodeSelector: {}, containers: [{name: api, image: api:1}]}}}
";
    std::fs::write(&file, text).unwrap();
    let file = file.to_str().unwrap().to_owned();
    let (n1, n2, allowed) = web_pods_and_allowed_disruptions(&["kubectl cordon n1", &file]);
    assert_eq!((n1, n2, allowed), (2, 2, 1));
    assert_eq!(
        web_pods_and_allowed_disruptions(&[
            "kubectl cordon n1",
            &format!("kubectl apply -f '{file}'")
        ]),
        (2, 2, 1)
    );
}

/// Returns a command that records `spec` as the last applied configuration of web.
fn last_applied_annotation_command(spec: &str) -> String {
    format!(
        "kubectl annotate deploy web -n app {}='{{\"spec\":{{{spec}}}}}'",
        crate::cluster::objects::LAST_APPLIED_ANNOTATION
    )
}

#[test]
fn replicas_that_a_manifest_no_longer_sets_become_one() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let manifest = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}}";
    std::fs::write(&file, manifest).unwrap();
    let file = file.path().to_str().unwrap();
    assert_eq!(
        web_pods_and_allowed_disruptions(&[
            &last_applied_annotation_command("\"replicas\":2"),
            file
        ]),
        (1, 0, 0)
    );
    assert_eq!(
        web_pods_and_allowed_disruptions(&[
            &last_applied_annotation_command("\"paused\":false"),
            file
        ]),
        (2, 0, 0)
    );
}

#[test]
fn rejects_what_cannot_be_simulated() {
    for (change, why) in [
        ("kubectl drain n1", "name the nodes of a drain as arguments"),
        ("kubectl scale deploy/web --replicas=3", "not found in namespace default; add -n app"),
        ("kubectl scale deploy/api -n app --replicas=3", "deployments \"api\" not found"),
        ("kubectl exec web -- reboot", "these can be simulated: scale,"),
        ("kubectl taint nodes n1 x=y:NoExecute", "what NoExecute evicts is not simulated"),
        ("kubectl delete secret x", "changes of secret are not simulated"),
        (
            "kubectl patch pdb web -n app -p '{\"spec\":{\"maxUnavailable\":1}}'",
            "cannot be both set",
        ),
        ("kubectl scale deploy/web -n app --replicas='3", "a quote is not closed"),
        ("kubectl scale deploy/web -n app", "--replicas"),
        ("kubectl delete deploy web -n app --cascade=orphan", "pods that lose their controller"),
        ("kubectl scale deploy/web -n app --replicas=3 --current-replicas=1", "is not 2"),
        (
            "kubectl scale rs/web-1 -n app --replicas=3",
            "Deployment web writes its ReplicaSets back",
        ),
        ("web.yaml", "neither a file nor a kubectl command"),
    ] {
        let refusal = apply_changes(&[change]).unwrap_err();
        assert!(refusal.contains(why), "{change}: {refusal}");
    }
}

/// Returns a command that patches the pod spec in the template of web.
fn pod_spec_patch_command(spec: &str) -> String {
    format!("kubectl patch deploy web -n app -p '{{spec: {{template: {{spec: {spec}}}}}}}'")
}

/// Writes a file into a directory, and returns its path.
fn write_file(directory: &tempfile::TempDir, name: &str, text: &str) -> String {
    let path = directory.path().join(name);
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(&path, text).unwrap();
    path.to_str().unwrap().to_owned()
}

fn deployment_manifest(name: &str, replicas: usize, pod_fields: &str) -> String {
    format!(
        "---\n{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}, namespace: app}}, \
        spec: {{replicas: {replicas}, selector: {{matchLabels: {{app: {name}}}}}, template: \
        {{metadata: {{labels: {{app: {name}}}}}, spec: {{{pod_fields} containers: [{{name: web, \
        image: 'web:1', env: [{{name: A, value: b}}]}}]}}}}}}}}\n"
    )
}

const RESTART: &str = "kubectl rollout restart deployment/web -n app --field-manager=test";
const STRICT_BUDGET: &str = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: \
    strict}, spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}}";
const SECRET: &str =
    "---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: hunter2}}\n";

#[test]
fn a_manifest_gets_the_namespace_of_the_flag_or_the_context() {
    let directory = tempfile::tempdir().unwrap();
    let file = write_file(&directory, "pdb.yaml", STRICT_BUDGET);
    for (change, context, plugin_flag, expected) in [
        (format!("kubectl apply -n app -f {file}"), Some("other"), None, "app"),
        (format!("kubectl apply -f {file}"), Some("app"), Some("other"), "app"),
        (file.clone(), Some("app"), None, "app"),
        (file.clone(), Some("other"), Some("app"), "app"),
        (file.clone(), None, None, "default"),
    ] {
        let invocation =
            Invocation::new(context.map(str::to_owned), plugin_flag.map(str::to_owned));
        let after = invocation.apply(snapshot(CLUSTER), std::slice::from_ref(&change), 0).unwrap();
        assert!(after.budgets.find(expected, "strict").is_some(), "{change}");
    }
}

fn budget_selector_patch_command(labels: &str) -> String {
    format!(
        "kubectl patch pdb web -n app -p '{{spec: {{minAvailable: 1, selector: {{matchLabels: {labels}}}}}}}'"
    )
}

fn spread_constraint_patch_command(key: &str) -> String {
    pod_spec_patch_command(&format!(
        "{{topologySpreadConstraints: [{{topologyKey: {key}, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}}]}}"
    ))
}

#[test]
fn a_strategic_patch_replaces_a_pdb_selector_and_merges_spread_constraints() {
    assert_eq!(
        web_pods_and_allowed_disruptions(&[
            &budget_selector_patch_command("{tier: x}"),
            &budget_selector_patch_command("{app: web}")
        ]),
        (2, 0, 1)
    );

    let after = apply_changes(&[
        &spread_constraint_patch_command("zone"),
        &spread_constraint_patch_command("host"),
    ])
    .unwrap();
    let spec = &after.deployments.find("app", "web").unwrap().spec.template.spec;
    let keys = spec.topology_spread_constraints.iter().map(|it| it.topology_key.as_str());
    assert_eq!(Vec::from_iter(keys), ["host", "zone"]);
}

/// Labels a pod of web. Returns whether it still has a controller, and the total number of pods.
fn ownership_after_label(label: &str) -> (bool, usize) {
    let after = apply_changes(&[&format!("kubectl label pod web-1-a -n app {label}")]).unwrap();
    let pod = after.pods.find("app", "web-1-a").unwrap();
    (pod.metadata.controller().is_some(), after.pods.loaded().len())
}

#[test]
fn a_replica_set_releases_only_a_pod_that_it_no_longer_selects() {
    assert_eq!(ownership_after_label("app-"), (false, 3));
    assert_eq!(ownership_after_label("debug=yes"), (true, 2));
}

#[test]
fn a_restart_or_a_new_environment_variable_rolls_out() {
    let env = pod_spec_patch_command("{containers: [{name: web, env: [{name: A, value: b}]}]}");
    let status = "kubectl rollout status deployment/web -n app --timeout=10m";
    assert_eq!(
        web_pods_and_allowed_disruptions(&["kubectl cordon n1", RESTART, status]),
        (0, 2, 0)
    );
    assert_eq!(web_pods_and_allowed_disruptions(&["kubectl cordon n1", &env]), (0, 2, 0));
    let back = "kubectl uncordon n1 && kubectl cordon n2";
    assert_eq!(
        web_pods_and_allowed_disruptions(&["kubectl cordon n1", RESTART, back, RESTART]),
        (2, 0, 0)
    );
}

#[test]
fn a_resumed_deployment_rolls_out_its_changed_template() {
    let [pause, resume] =
        ["pause", "resume"].map(|it| format!("kubectl rollout {it} deploy/web -n app"));
    assert_eq!(
        web_pods_and_allowed_disruptions(&["kubectl cordon n1", &pause, &resume]),
        (2, 0, 0)
    );
    assert_eq!(
        web_pods_and_allowed_disruptions(&["kubectl cordon n1", &pause, RELABEL, &resume]),
        (0, 2, 0)
    );
}

#[test]
fn a_restart_stalls_without_room_for_the_surge_pod() {
    let restart = |cluster: &str| {
        Invocation::default().apply(snapshot(cluster), &[RESTART.to_owned()], 0).map(drop)
    };
    let quota = "---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: app}, \
        spec: {hard: {pods: '2'}}, status: {used: {pods: '2'}}}";
    assert!(restart(&format!("{CLUSTER}{quota}")).unwrap_err().contains("exceeds quota"));
    let no_surge =
        "spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}, replicas: 2, selector";
    let cluster = CLUSTER.replace("spec: {replicas: 2, selector", no_surge);
    assert_eq!(restart(&format!("{cluster}{quota}")), Ok(()));
}

/// Gives web a volume with this access mode, cordons its node and restarts it.
fn restart_with_access_mode(mode: &str) -> Result<(), String> {
    let volume = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}], containers:";
    let cluster = format!(
        "{}---\n{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: data, \
        namespace: app, annotations: {{pv.kubernetes.io/bind-completed: 'yes'}}}}, spec: \
        {{accessModes: [{mode}], volumeName: pv}}, status: {{phase: Bound}}}}\n---\n\
        {{apiVersion: v1, kind: PersistentVolume, metadata: {{name: pv}}, spec: {{csi: {{driver: disk}}}}}}",
        CLUSTER.replace("containers:", volume)
    );
    Invocation::default()
        .apply(snapshot(&cluster), &[format!("kubectl cordon n1\n{RESTART}")], 0)
        .map(drop)
}

#[test]
fn a_restart_stalls_if_the_old_pod_holds_the_volume_on_another_node() {
    assert!(
        restart_with_access_mode("ReadWriteOnce").unwrap_err().contains("ReadWriteOnce claim data")
    );
    assert_eq!(restart_with_access_mode("ReadWriteMany"), Ok(()));
}

#[test]
fn pods_of_earlier_changes_count_against_a_quota() {
    let directory = tempfile::tempdir().unwrap();
    let quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: app}, spec: {hard: {pods: '3'}}}";
    let quota = write_file(&directory, "quota.yaml", quota);
    let [three, four] = [3, 4].map(|it| format!("kubectl scale deploy/web -n app --replicas={it}"));
    assert!(apply_changes(&[&quota, &three]).is_ok());
    assert!(apply_changes(&[&quota, &three, &four]).unwrap_err().contains("exceeded quota"));
}

#[test]
fn a_daemon_set_runs_on_the_nodes_that_it_selects() {
    let directory = tempfile::tempdir().unwrap();
    let set = deployment_manifest("agent", 1, "nodeSelector: {pool: a},")
        .replace("Deployment", "DaemonSet");
    let set = write_file(&directory, "agent.yaml", &set);
    let label = "kubectl label node n2 pool=a";
    assert_eq!(web_pods_and_allowed_disruptions(&[&set]), (2, 0, 0));
    assert_eq!(web_pods_and_allowed_disruptions(&[label, &set]), (2, 1, 0));
    assert_eq!(web_pods_and_allowed_disruptions(&[&set, label]), (2, 1, 0));
    assert_eq!(
        web_pods_and_allowed_disruptions(&[&set, label, "kubectl label node n2 pool-"]),
        (2, 0, 0)
    );
    assert_eq!(
        web_pods_and_allowed_disruptions(&[label, &set, "kubectl delete ds agent -n app"]),
        (2, 0, 0)
    );
}

/// Applies the changes. Returns the number of tolerations of web, and the number of pods on n2.
fn tolerations_and_moved_pods(
    cluster: &Snapshot,
    changes: &[String],
    seed: usize,
) -> (usize, usize) {
    let after = Invocation::default().apply(cluster.clone(), changes, seed).unwrap();
    let spec = &after.deployments.find("app", "web").unwrap().spec.template.spec;
    (spec.tolerations.len(), after.pods.loaded_on_node("n2").count())
}

#[test]
fn odd_seeds_remove_what_a_manifest_omits_and_roll_it_out() {
    let directory = tempfile::tempdir().unwrap();
    let changes = [
        "kubectl cordon n1".to_owned(),
        write_file(&directory, "web.yaml", &deployment_manifest("web", 2, "")),
    ];
    let cluster = snapshot(
        &CLUSTER.replace("containers:", "tolerations: [{key: a, operator: Exists}], containers:"),
    );
    let outcomes = [0, 1].map(|seed| tolerations_and_moved_pods(&cluster, &changes, seed));
    assert_eq!(outcomes, [(1, 0), (0, 2)]);
}

#[test]
fn a_chart_directory_is_applied_without_its_secrets_and_hooks() {
    let directory = tempfile::tempdir().unwrap();
    let hook =
        "{apiVersion: v1, kind: Pod, metadata: {name: test, annotations: {helm.sh/hook: test}}}";
    write_file(&directory, "templates/tests/test.yaml", hook);
    write_file(&directory, "templates/secret.yaml", &SECRET.repeat(2));
    write_file(&directory, "templates/NOTES.txt", "not: [yaml");
    write_file(
        &directory,
        "templates/apps.yaml",
        &String::from_iter((0..25).map(|it| deployment_manifest(&format!("app{it}"), 1, ""))),
    );
    let path = directory.path().to_str().unwrap();
    let after = Invocation::default()
        .apply(snapshot(&CLUSTER.replace("pods: '9'", "pods: '99'")), &[path.to_owned()], 0)
        .unwrap();
    assert_eq!(after.pods.loaded().filter(|pod| health::has_worked(pod)).count(), 27);
    assert_eq!(after.pods.loaded().len(), 27);
    assert_eq!(
        after.assumptions.last().unwrap().what,
        "skipped 2 objects of a kind that is not simulated (Secret) and 1 Helm hook"
    );
    assert!(
        apply_changes(&[&format!("kubectl apply -f {path}")])
            .unwrap_err()
            .contains("holds no object")
    );
    write_file(&directory, "Chart.yaml", "name: web");
    assert!(apply_changes(&[path]).unwrap_err().contains("helm template"));
}

#[test]
fn reads_the_output_of_a_helm_dry_run() {
    let directory = tempfile::tempdir().unwrap();
    let output = format!(
        "NAME: api\nREVISION: 2\nHOOKS:\nMANIFEST:\n{}\nNOTES:\n1. [Open",
        deployment_manifest("api", 1, "")
    );
    assert_eq!(
        web_pods_and_allowed_disruptions(&[
            "kubectl cordon n1",
            &write_file(&directory, "out.txt", &output)
        ]),
        (2, 1, 0)
    );
}

#[test]
fn errors_never_quote_a_secret() {
    let directory = tempfile::tempdir().unwrap();
    for change in [
        write_file(&directory, "alias.yaml", &SECRET.replace("hunter2", "*hunter2")),
        write_file(&directory, "broken.yaml", &SECRET.replace("hunter2", "[hunter2")),
        "kubectl create secret generic db --from-literal=password=hunter2".to_owned(),
        SECRET.replace("---\n", ""),
    ] {
        let error = apply_changes(&[&change]).unwrap_err();
        assert!(!error.contains("hunter2"), "{error}");
    }
}

#[test]
fn one_replica_limit_applies_to_every_kind_of_change() {
    let directory = tempfile::tempdir().unwrap();
    for change in [
        "kubectl scale deploy/web -n app --replicas=100000",
        "kubectl patch deploy/web -n app -p '{spec: {replicas: 100000}}'",
        &write_file(&directory, "new.yaml", &deployment_manifest("api", 100_000, "")),
    ] {
        assert!(
            apply_changes(&[change]).unwrap_err().contains("more than 2000 replicas"),
            "{change}"
        );
    }
    let after = apply_changes(&["kubectl scale deploy/web -n app --replicas=250"]).unwrap();
    assert_eq!(after.pods.loaded().len(), 250);
}

#[test]
fn rejects_what_kubectl_or_the_api_server_rejects() {
    for (change, why) in [
        (
            "patch pdb web --type json -p '[{op: add, path: /spec/maxUnavailable, value: 1}]'",
            "both set",
        ),
        ("patch pdb web -p '{spec: {minAvailable: -1}}'", "must not be negative"),
        ("patch pod web-1-a -p '{spec: {nodeName: n2}}'", "spec.nodeName is immutable"),
        ("patch deploy web -p '{metadata: {name: other}}'", "cannot change"),
        ("label pod web-1-a app=other", "add --overwrite"),
        ("taint node n1 a=b:Never", "is not one of NoSchedule"),
        ("taint node n1 a-", "not found"),
        ("create pdb other --selector app=web", "--min-available"),
        ("create pdb web --selector app=web --min-available 1", "already exists"),
        ("scale pdb web --replicas 1", "cannot be scaled"),
        ("delete pdb web -l app=web", "cannot be combined"),
        ("scale deployments.example.com web --replicas 1", "not simulated"),
    ] {
        let error = apply_changes(&[&format!("kubectl -n app {change}")]).unwrap_err();
        assert!(error.contains(why), "{change}: {error}");
    }
}

#[test]
fn a_manifest_over_the_limits_of_the_parser_says_which() {
    let levels =
        (1..12).map(|it| format!("a{it}: &a{it} [{}]\n", format!("*a{},", it - 1).repeat(9)));
    let aliases = format!("a0: &a0 x\n{}", String::from_iter(levels));
    let nested = format!("a: {}{}", "[".repeat(200), "]".repeat(200));
    for (text, expected) in [(aliases, "its aliases (*) expand"), (nested, "nested more than")] {
        let error = helm::output::parse(&text).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_command_continues_after_a_windows_line_end() {
    assert_eq!(
        kubectl::split_commands("helm upgrade \\\r\n  app ./chart\r\n"),
        ["helm upgrade app ./chart"]
    );
}
