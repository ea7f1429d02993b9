mod fields;
mod helm;

use serde_json::{Value, json};

use crate::cluster::files;
use crate::cluster::kinds::Kind;
use crate::document::codes::Code;
use crate::document::finding::Severity;
use crate::document::finding::Verdict;
use crate::kubernetes::health;
use crate::kubernetes::testing::{snapshot, snapshot_without};
use crate::what_if::Invocation;

use super::*;

const UNDECLARED_PORT: &str = "{hostNetwork: true, containers: [{name: c, args: [--port=7000]}]}";
const HOST_PORT: &str = "{containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}]}";
const GPU: &str = "{containers: [{name: c, image: 'web:1', resources: {requests: {nvidia.com/gpu: 1}, limits: {nvidia.com/gpu: 1}}}]}";
const PLAIN: &str = "{containers: [{name: c, image: 'web:1'}]}";
const APART: &str = "{containers: [{name: c}], affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: host, labelSelector: {matchLabels: {app: web}}}]}}}";
const SPREAD: &str = "{containers: [{name: c}], topologySpreadConstraints: [{maxSkew: 1, topologyKey: host, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]}";
const STOP_FIRST: &str = "{strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}";
const RECREATE: &str = "{strategy: {type: Recreate}}";

fn yaml(text: &str) -> Value {
    serde_saphyr::from_str(text).unwrap()
}

/// Nodes with one GPU each, and workloads in the namespace `app`.
#[derive(Clone)]
struct Cluster(Vec<Value>);

impl Cluster {
    fn new(nodes: usize) -> Self {
        let node = |index| {
            json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": format!("n{index}"), "labels": {"host": format!("n{index}")}},
                "status": {"allocatable": {"cpu": 4, "memory": "8Gi", "pods": 10, "nvidia.com/gpu": 1}, "conditions": [{"type": "Ready", "status": "True"}]}})
        };
        Self((0..nodes).map(node).collect())
    }

    /// Adds a workload with a Ready pod on each of the nodes.
    fn run(mut self, kind: &str, name: &str, nodes: &[usize], pod: &str, spec: &str) -> Self {
        let owner = |kind: &str, name: &str| json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": true}]);
        let workload = manifest(kind, name, nodes.len(), pod, spec);
        let (mut owners, mut labels) = (owner(kind, name), json!({"app": name}));
        if kind == "Deployment" {
            let set = format!("{name}-old");
            labels["pod-template-hash"] = "old".into();
            self.0.push(json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": set, "namespace": "app", "ownerReferences": owners},
                "spec": {"replicas": nodes.len(), "template": workload["spec"]["template"]}}));
            owners = owner("ReplicaSet", &set);
        }
        for (index, node) in nodes.iter().enumerate() {
            let mut spec = yaml(pod);
            spec["nodeName"] = format!("n{node}").into();
            self.0.push(json!({"apiVersion": "v1", "kind": "Pod", "spec": spec,
                "metadata": {"name": format!("{name}-{index}"), "namespace": "app", "labels": labels, "ownerReferences": owners},
                "status": {"phase": "Running", "startTime": "2026-01-01T00:00:00Z", "conditions": [
                    {"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T00:00:00Z"},
                    {"type": "Ready", "status": "True", "lastTransitionTime": "2026-01-01T00:01:00Z"}]}}));
        }
        self.0.push(workload);
        self
    }

    fn web(self, nodes: &[usize], pod: &str, spec: &str) -> Self {
        self.run("Deployment", "web", nodes, pod, spec)
    }

    fn with(mut self, object: &str) -> Self {
        self.0.push(yaml(object));
        self
    }

    fn patch(mut self, name: &str, patch: &str) -> Self {
        let object = self.0.iter_mut().find(|it| it["metadata"]["name"] == name).unwrap();
        json_patch::merge(object, &yaml(patch));
        self
    }

    fn text(&self) -> String {
        Vec::from_iter(self.0.iter().map(Value::to_string)).join("\n---\n")
    }

    fn restart(&self) -> RolloutPreflight {
        let snapshot = snapshot(&self.text());
        preflight(&snapshot, Change::none(&snapshot), Some(Scope::Cluster), None)
    }

    fn apply(&self, manifests: &[Value]) -> RolloutPreflight {
        apply(&snapshot(&self.text()), &Cluster(manifests.to_vec()).text())
    }

    fn command(&self, line: &str) -> RolloutPreflight {
        changed(&snapshot(&self.text()), line)
    }
}

fn manifest(kind: &str, name: &str, replicas: usize, pod: &str, spec: &str) -> Value {
    let mut workload = json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": "app"},
        "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": {"metadata": {"labels": {"app": name}}, "spec": yaml(pod)}}});
    json_patch::merge(&mut workload["spec"], &yaml(spec));
    workload
}

fn preflight(
    snapshot: &Snapshot,
    change: Change,
    each: Option<Scope>,
    max_downtime: Option<Duration>,
) -> RolloutPreflight {
    let request = ViewOptions { whole_cluster: true, ..Default::default() };
    assess(
        snapshot,
        change,
        &Options { each, max_downtime, request: &request, searches_fixes: true, run_limit: None },
    )
}

fn changed(snapshot: &Snapshot, change: &str) -> RolloutPreflight {
    preflight(
        snapshot,
        Invocation::default().stage(snapshot, &[change.to_owned()]).unwrap(),
        None,
        None,
    )
}

fn from_file(text: &str) -> Snapshot {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    files::read(&[file.path().to_owned()], false).unwrap()
}

fn apply(snapshot: &Snapshot, text: &str) -> RolloutPreflight {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    changed(snapshot, file.path().to_str().unwrap())
}

/// Summarizes each rollout as its outcome and its lowest number of Ready pods.
fn outcomes(document: &RolloutPreflight) -> String {
    let rows = document.rollouts.iter().map(|row| {
        let doubt = if row.certainty == Certainty::Possible { "?" } else { "" };
        format!("{:?}{doubt} {}", row.outcome, row.lowest)
    });
    Vec::from_iter(rows).join(", ")
}

fn severity(document: &RolloutPreflight, code: Code) -> Option<Severity> {
    document.findings.iter().find(|it| it.code == code).map(|it| it.severity)
}

#[test]
fn deployments_follow_their_strategy() {
    for (nodes, replicas, pod, spec, expected) in [
        (1, 1, GPU, "{}", "Stalls 1"),
        (2, 1, GPU, "{}", "Finishes 1"),
        (3, 3, GPU, "{}", "Stalls 3"),
        (4, 4, GPU, "{}", "Finishes 3"),
        (3, 3, GPU, STOP_FIRST, "Finishes 2"),
        (3, 3, GPU, RECREATE, "Finishes 0"),
        (3, 3, APART, "{}", "Stalls 3"),
        (4, 3, APART, "{}", "Finishes 3"),
        (2, 2, HOST_PORT, "{}", "Stalls 2"),
        (3, 2, HOST_PORT, "{}", "Finishes 2"),
        (2, 2, UNDECLARED_PORT, "{}", "Stalls? 0"),
        (3, 2, UNDECLARED_PORT, "{}", "Stalls? 0"),
        (2, 2, PLAIN, "{paused: true}", "Stalls 2"),
    ] {
        let document = Cluster::new(nodes).web(&Vec::from_iter(0..replicas), pod, spec).restart();
        assert_eq!(outcomes(&document), expected, "{replicas} on {nodes}: {pod} {spec}");
    }
}

#[test]
fn the_printed_fix_frees_the_rollout_and_names_its_cost() {
    let cluster = Cluster::new(1).web(&[0], GPU, "{}");
    let fix = cluster.restart().rollouts.remove(0).fix.unwrap();
    assert_eq!(fix.lowest, 0);
    assert!(fix.downtime_seconds.is_some_and(|it| it.least <= 60 && it.most >= 60));
    let fixed =
        cluster.command(&format!("{}\nkubectl rollout restart deploy/web -n app", fix.command));
    assert_eq!(outcomes(&fixed), "Finishes 0");
}

#[test]
fn a_pod_that_fits_nowhere_stalls_part_way_and_has_no_fix() {
    let cluster = Cluster::new(4).web(&[0, 1, 2, 3], PLAIN, "{}");
    let document = cluster.command("kubectl set resources deploy/web -n app --requests=cpu=5");
    assert_eq!(outcomes(&document), "Stalls 3");
    assert_eq!((document.findings.verdict(), &document.rollouts[0].fix), (Verdict::Unsafe, &None));
}

#[test]
fn the_anti_affinity_of_old_pods_outlives_their_template() {
    let document = Cluster::new(3).web(&[0, 1, 2], APART, "{}").apply(&[manifest(
        "Deployment",
        "web",
        3,
        PLAIN,
        "{}",
    )]);
    assert_eq!(outcomes(&document), "Stalls 3");
}

#[test]
fn a_scale_up_with_the_old_template_takes_the_spare_node() {
    let mut next = manifest("Deployment", "web", 3, GPU, "{}");
    next["spec"]["template"]["spec"]["containers"][0]["image"] = "web:2".into();
    assert!(outcomes(&Cluster::new(3).web(&[0], GPU, "{}").apply(&[next])).starts_with("Stalls"));
    assert_eq!(
        (outcomes(&scale_on_two_gpus(2)), outcomes(&scale_on_two_gpus(3))),
        (String::new(), "Stalls 1".to_owned())
    );
}

fn scale_on_two_gpus(replicas: usize) -> RolloutPreflight {
    Cluster::new(2)
        .web(&[0], GPU, "{}")
        .command(&format!("kubectl scale deploy/web -n app --replicas={replicas}"))
}

#[test]
fn rollouts_of_one_change_compete_for_room() {
    let cluster = Cluster::new(2).web(&[0], GPU, RECREATE);
    assert_eq!(outcomes(&cluster.restart()), "Finishes 0");
    let mut manifests =
        ["web", "a", "b"].map(|name| manifest("Deployment", name, 1, GPU, RECREATE));
    manifests[0]["spec"]["template"]["spec"]["containers"][0]["image"] = "web:2".into();
    let document = cluster.apply(&manifests);
    let web = document.rollouts.iter().find(|row| row.name == "web").unwrap();
    assert_eq!((web.outcome, web.after.least), (RolloutOutcome::Stalls, 0));
}

#[test]
fn a_pending_pod_may_take_the_room_that_a_rollout_frees() {
    let waiting = format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: job, namespace: other}}, spec: {GPU}, status: {{phase: Pending}}}}"
    );
    let cluster = Cluster::new(1).web(&[0], GPU, STOP_FIRST);
    assert_eq!(outcomes(&cluster.restart()), "Finishes 0");
    assert_eq!(outcomes(&cluster.with(&waiting).restart()), "Stalls? 0");
}

#[test]
fn a_spread_is_kept_only_with_match_label_keys() {
    let spread = |pod: &str| {
        severity(&Cluster::new(3).web(&[0, 1, 2], pod, "{}").restart(), Code::RolloutBreaksSpread)
    };
    assert_eq!(spread(SPREAD), Some(Severity::AtRisk));
    assert_eq!(
        spread(&SPREAD.replace("maxSkew", "matchLabelKeys: [pod-template-hash], maxSkew")),
        None
    );
}

#[test]
fn stateful_sets_update_one_ordinal_at_a_time() {
    let set = |replicas: usize, spec| {
        Cluster::new(3).run("StatefulSet", "db", &Vec::from_iter(0..replicas), GPU, spec)
    };
    assert_eq!(outcomes(&set(3, "{}").restart()), "Finishes 2");
    assert_eq!(outcomes(&set(1, "{}").restart()), "Finishes 0");
    assert_eq!(outcomes(&set(1, "{updateStrategy: {type: OnDelete}}").restart()), "Finishes 1");
    assert_eq!(
        outcomes(&set(1, "{updateStrategy: {rollingUpdate: {partition: 1}}}").restart()),
        "Finishes 1"
    );
    let unready = set(3, "{}").patch("db-0", "{status: {conditions: []}}").restart();
    assert_eq!(unready.rollouts[0].why.as_deref(), Some("it waits for db-0 to be Ready"));
}

#[test]
fn an_unready_pod_may_still_start_if_the_files_have_no_date() {
    let unready = "{status: {conditions: \
        [{type: Ready, status: 'False', lastTransitionTime: '2026-01-01T00:00:00Z'}]}}";
    let cluster =
        Cluster::new(2).run("StatefulSet", "db", &[0, 1], PLAIN, "{}").patch("db-0", unready);
    let heartbeat = |time: &str| {
        format!(
            "{{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {{name: n0, \
                namespace: kube-node-lease}}, spec: {{renewTime: '2026-01-01T{time}:00Z'}}}}"
        )
    };
    let outcome = |cluster: Cluster| outcomes(&cluster.restart());
    assert_eq!(outcome(cluster.clone().with(&heartbeat("00:01"))), "Finishes 1");
    assert_eq!(outcome(cluster.clone().with(&heartbeat("02:00"))), "Stalls 1");
    assert_eq!(outcome(cluster), "Stalls? 1");
}

#[test]
fn daemon_sets_stall_on_their_own_port_and_on_a_dead_node() {
    let set = |spec| Cluster::new(3).run("DaemonSet", "agent", &[0, 1, 2], HOST_PORT, spec);
    assert_eq!(outcomes(&set("{}").restart()), "Finishes 2");
    assert_eq!(
        outcomes(
            &set("{updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}").restart()
        ),
        "Stalls 3"
    );
    let dead = "{spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}, status: {conditions: [{type: Ready, status: Unknown}]}}";
    let document = set("{}").patch("n0", dead).restart();
    assert_eq!(outcomes(&document), "Stalls 2");
    assert_eq!(document.rollouts[0].fix.as_ref().map(|fix| fix.lowest), Some(1));
}

#[test]
fn a_webhook_that_admits_its_own_pods_deadlocks_with_recreate() {
    assert_eq!(cluster_with_webhook("{}").restart().findings.verdict(), Verdict::Safe);
    let document = cluster_with_webhook(RECREATE).restart();
    assert_eq!(outcomes(&document), "Stalls 0");
    assert_eq!(severity(&document, Code::WebhookUnserved), Some(Severity::Unsafe));
}

/// Returns a cluster in which `web` serves a webhook that intercepts the creation of all pods.
fn cluster_with_webhook(spec: &str) -> Cluster {
    Cluster::new(2)
        .web(&[0, 1], PLAIN, spec)
        .with("{apiVersion: v1, kind: Service, metadata: {name: web, namespace: app}, spec: {selector: {app: web}, ports: [{port: 443}]}}")
        .with("{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: gate}, webhooks: [{name: gate.example.com, clientConfig: {service: {name: web, namespace: app}}, rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]}")
}

#[test]
fn max_downtime_tolerates_only_shorter_outages() {
    let snapshot = snapshot(&Cluster::new(1).web(&[0], PLAIN, RECREATE).text());
    assert_eq!(
        (verdict_with_max_downtime(&snapshot, 30), verdict_with_max_downtime(&snapshot, 600)),
        (Verdict::AtRisk, Verdict::Safe)
    );
}

fn verdict_with_max_downtime(snapshot: &Snapshot, seconds: u64) -> Verdict {
    let max_downtime = Some(Duration::from_secs(seconds));
    preflight(snapshot, Change::none(snapshot), Some(Scope::Cluster), max_downtime)
        .findings
        .verdict()
}

#[test]
fn immutable_fields_and_invalid_strategies_are_rejected() {
    let cluster = Cluster::new(2).run("StatefulSet", "db", &[0], PLAIN, "{serviceName: a}");
    assert_eq!(
        outcomes(&cluster.apply(&[manifest("StatefulSet", "db", 1, PLAIN, "{serviceName: b}")])),
        "Rejected 1"
    );
    let patch = r#"kubectl patch deploy/web -n app --type=merge -p '{"spec":{"strategy":{"type":"Recreate"}}}'"#;
    assert_eq!(
        outcomes(&Cluster::new(2).web(&[0], PLAIN, STOP_FIRST).command(patch)),
        "Rejected 1"
    );
}

#[test]
fn only_a_changed_template_restarts() {
    let pod = |value: &str| {
        format!("{{containers: [{{name: c, env: [{{name: MODE, value: {value}}}]}}]}}")
    };
    let next = |value| manifest("Deployment", "web", 1, &pod(value), "{}").to_string();
    let read = snapshot(&Cluster::new(2).web(&[0], &pod("hunter2"), "{}").text());
    let mut saved = Vec::new();
    files::write(&read, files::Digests::Kept, &mut saved).unwrap();
    let saved = String::from_utf8(saved).unwrap();
    assert!(!saved.contains("hunter2") && !saved.contains("MODE"));
    for snapshot in [&read, &from_file(&saved)] {
        assert_eq!(outcomes(&apply(snapshot, &next("hunter2"))), "");
        assert_eq!(outcomes(&apply(snapshot, &next("other"))), "Finishes 1");
    }
    let older = apply(&from_file(&saved.replace("\"digest\"", "\"dropped\"")), &next("hunter2"));
    assert_eq!(outcomes(&older), "Finishes 1");
    assert!(older.header.assumed.iter().any(|it| it.what == "the change restarts web"));
}

#[test]
fn omitted_fields_are_removed_unless_another_manager_set_them() {
    let pinned = "{containers: [{name: c}], nodeSelector: {host: n0}}";
    let cluster = Cluster::new(2).web(&[0], pinned, "{}");
    let next = [manifest(
        "Deployment",
        "web",
        1,
        "{containers: [{name: c, resources: {requests: {cpu: 4}}}]}",
        "{}",
    )];
    let cluster = cluster.patch("n0", "{spec: {unschedulable: true}}");
    assert_eq!(outcomes(&cluster.apply(&next)), "Finishes 1");
    let managers = "{metadata: {managedFields: [{manager: helm, fieldsV1: {'f:spec': {'f:selector': {}, 'f:template': {}}}}, \
        {manager: kubectl-patch, fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:nodeSelector': {}}}}}}]}}";
    assert_eq!(outcomes(&cluster.patch("web", managers).apply(&next)), "Stalls 1");
}

#[test]
fn helm_dry_runs_are_read_as_text_and_as_json() {
    let snapshot = snapshot(&Cluster::new(1).web(&[0], GPU, "{}").text());
    let mut next = manifest("Deployment", "web", 1, GPU, "{}");
    json_patch::merge(
        &mut next,
        &yaml(
            "{metadata: {namespace: null}, spec: {template: {metadata: {annotations: {checksum: b}}}}}",
        ),
    );
    let as_text = format!(
        "NAME: web\nNAMESPACE: app\nREVISION: 2\nHOOKS:\nMANIFEST:\n---\n{next}\nNOTES:\nThanks: [\n"
    );
    let as_json = json!({"name": "web", "namespace": "app", "manifest": format!("---\n{next}\n")});
    for output in [as_text, as_json.to_string()] {
        assert_eq!(outcomes(&apply(&snapshot, &output)), "Stalls 1");
    }
}

#[test]
fn unread_nodes_or_pods_give_unknown() {
    for kind in [Kind::Node, Kind::Pod] {
        let snapshot = snapshot_without(&[kind], &Cluster::new(2).web(&[0], GPU, "{}").text());
        assert_eq!(
            preflight(&snapshot, Change::none(&snapshot), Some(Scope::Cluster), None)
                .findings
                .verdict(),
            Verdict::Unknown
        );
    }
}

#[test]
fn a_restart_moves_the_pod_off_a_cordoned_node() {
    let cluster = Cluster::new(2).web(&[0], GPU, "{}").patch("n0", "{spec: {unschedulable: true}}");
    let before = snapshot(&cluster.text());
    let restart = "kubectl rollout restart deploy/web -n app".to_owned();
    let after = Invocation::default().apply(before, &[restart], 0).unwrap();
    assert_eq!(
        Vec::from_iter(after.pods.loaded().map(|pod| (pod.node(), health::has_worked(pod)))),
        [(Some("n1"), true)]
    );
}

#[test]
fn a_large_rollout_has_the_same_answer_for_any_number_of_threads() {
    let nodes = Vec::from_iter((0..510).map(|pod| pod % 53));
    let snapshot = snapshot(&Cluster::new(53).web(&nodes, SPREAD, "{}").text());
    let [one, many] = [1, 5].map(|threads| {
        let restart = || preflight(&snapshot, Change::none(&snapshot), Some(Scope::Cluster), None);
        json!(crate::simulation::parallel::with_threads(threads, restart))
    });
    assert_eq!(one["rollouts"][0]["before"], 510);
    assert_eq!(one, many);
}
