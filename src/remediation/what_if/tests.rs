use super::*;
use crate::kubernetes::testing::snapshot;

/// Two nodes; web has 2 replicas on n1 and a budget that needs both.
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

fn with(changes: &[&str]) -> Result<Snapshot, String> {
    let changes: Vec<String> = changes.iter().map(|change| (*change).to_owned()).collect();
    changed(snapshot(CLUSTER), &changes, 0)
}

/// How many pods of web run on each node, and how many evictions its budget allows.
fn web(changes: &[&str]) -> (usize, usize, i64) {
    let snapshot = with(changes).unwrap();
    let on = |node: &str| snapshot.pods.seen_on(node).filter(|pod| pod.ready()).count();
    let budget = snapshot.budgets.find("app", "web");
    (on("n1"), on("n2"), budget.map_or(-1, |budget| budget.status.disruptions_allowed))
}

#[test]
fn controllers_and_the_scheduler_follow_what_is_typed() {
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
        (vec!["kubectl delete pdb -n app -l x=y --all"], (2, 0, -1)),
        (vec!["kubectl patch pdb web -n app -p '{\"spec\":{\"minAvailable\":1}}'"], (2, 0, 1)),
        (
            vec![
                "kubectl patch pdb/web -n app --type json -p '[{\"op\":\"replace\",\"path\":\"/spec/minAvailable\",\"value\":0}]'",
            ],
            (2, 0, 2),
        ),
        (vec!["kubectl label pod web-1-a -n app app-"], (2, 0, 0)),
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
        // Another template: a rollout makes all pods anew.
        (vec![cordon, RELABEL], (0, 2, 0)),
    ] {
        assert_eq!(web(&changes), result, "{changes:?}");
    }
}

const RELABEL: &str = "kubectl patch deploy web -n app -p \
    '{\"spec\":{\"template\":{\"metadata\":{\"labels\":{\"version\":\"2\"}}}}}'";

#[test]
fn a_paused_rollout_moves_no_pod() {
    let pause = "kubectl patch deploy web -n app -p '{\"spec\":{\"paused\":true}}'";
    assert_eq!(web(&["kubectl cordon n1", pause, RELABEL]), (2, 0, 0));
}

#[test]
fn a_rollout_that_its_old_pods_block_is_refused() {
    let apart = "kubectl patch deploy web -n app -p '{\"spec\":{\"template\":{\"spec\":{\"affinity\":\
        {\"podAntiAffinity\":{\"requiredDuringSchedulingIgnoredDuringExecution\":[{\"topologyKey\":\"host\",\
        \"labelSelector\":{\"matchLabels\":{\"app\":\"web\"}}}]}}}}}}'";
    let labels = ["kubectl label node n1 host=n1", "kubectl label node n2 host=n2"];
    let spread = ["kubectl cordon n1", "kubectl delete pod web-1-a -n app", "kubectl uncordon n1"];
    let refusal = with(&[&labels[..], &spread, &[apart]].concat()).unwrap_err();
    assert!(refusal.contains("its old pods keep the first new one off every node"), "{refusal}");
}

#[test]
fn a_scale_down_keeps_the_pod_that_a_replica_set_keeps() {
    let kept = |first: &str, second: &str, change: &str| {
        let status = "status: {phase: Running, ";
        let started = |time| format!("status: {{startTime: '{time}', phase: Running, ");
        let cluster =
            CLUSTER.replacen(status, &started(first), 1).replacen(status, &started(second), 1);
        let mut cluster = snapshot(&cluster);
        cluster.observed_at = "2026-01-31T00:00:00Z".parse().ok();
        let changes = [format!("{change}\nkubectl scale deploy/web -n app --replicas=1")];
        let names = (0..8).map(|draw| {
            let after = changed(cluster.clone(), &changes, draw).unwrap();
            after.pods.seen().iter().map(|pod| pod.metadata.name.clone()).collect::<String>()
        });
        Vec::from_iter(std::collections::BTreeSet::from_iter(names)).join(" or ")
    };
    let (old, new) = ("2026-01-01T00:00:00Z", "2026-01-30T00:00:00Z");
    assert_eq!(kept(old, new, ""), "web-1-a");
    assert_eq!(kept(new, old, ""), "web-1-b");
    assert_eq!(kept(old, "2026-01-01T00:00:09Z", ""), "web-1-a or web-1-b");
    let dear = "kubectl annotate pod web-1-b -n app controller.kubernetes.io/pod-deletion-cost=9";
    assert_eq!(kept(old, new, dear), "web-1-b");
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
    let (n1, n2, allowed) = web(&["kubectl cordon n1", &file]);
    assert_eq!((n1, n2, allowed), (2, 2, 1));
    assert_eq!(web(&["kubectl cordon n1", &format!("kubectl apply -f '{file}'")]), (2, 2, 1));
}

#[test]
fn replicas_that_a_manifest_no_longer_sets_become_one() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let manifest = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}}";
    std::fs::write(&file, manifest).unwrap();
    let file = file.path().to_str().unwrap();
    let applied = |spec: &str| {
        format!(
            "kubectl annotate deploy web -n app {}='{{\"spec\":{{{spec}}}}}'",
            crate::cluster::objects::APPLIED
        )
    };
    assert_eq!(web(&[&applied("\"replicas\":2"), file]), (1, 0, 0));
    assert_eq!(web(&[&applied("\"paused\":false"), file]), (2, 0, 0));
}

#[test]
fn what_cannot_be_simulated_is_refused() {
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
        let refusal = with(&[change]).unwrap_err();
        assert!(refusal.contains(why), "{change}: {refusal}");
    }
}

#[test]
fn a_stateful_set_that_waits_for_a_pod_creates_no_other() {
    let pod = |ordinal: i64, ready: &str| {
        format!(
            "---\n{{apiVersion: v1, kind: Pod, metadata: {{name: db-{ordinal}, namespace: app, \
                ownerReferences: [{{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: \
                true}}]}}, spec: {{nodeName: n1}}, status: {{phase: Running, conditions: [{{type: \
                Ready, status: '{ready}'}}]}}}}\n"
        )
    };
    let set = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: app}, spec: \
        {replicas: 2}}\n";
    let scaled = |ready: &str| {
        let mut cluster = snapshot(&[set, &pod(0, ready), &pod(1, "True")].concat());
        let arena = typed_arena::Arena::new();
        let before = crate::simulation::before::Before::new(arena.alloc(cluster.clone()));
        let key = crate::kubernetes::workloads::WorkloadKey {
            kind: "StatefulSet".to_owned(),
            namespace: "app".to_owned(),
            name: "db".to_owned(),
        };
        crate::remediation::replicas::scale(&mut cluster, &before, &key, 1).map(|pods| pods.len())
    };
    assert_eq!(scaled("True"), Ok(1));
    assert!(scaled("False").unwrap_err().contains("in order"));
}
