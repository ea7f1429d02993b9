//! Tests for files written by tools other than `kubectl get`.

use super::*;

const NODES: &str = "
- {apiVersion: v1, kind: Node, metadata: {name: a}, status: {nodeInfo: {containerRuntimeVersion: x}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b}, status: {nodeInfo: {containerRuntimeVersion: x}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c}, spec: {taints: [{key: own, effect: NoSchedule}]}, status: {nodeInfo: {containerRuntimeVersion: x}, conditions: [{type: Ready, status: 'True'}]}}";

/// Builds a list as `kubectl get` prints it.
fn list(items: &str) -> String {
    format!("apiVersion: v1\nitems:{items}\nkind: List\n")
}

fn pod(name: &str, node: &str, owner: (&str, &str)) -> String {
    format!(
        "\n- {{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: {name}, \
            ownerReferences: [{{apiVersion: apps/v1, kind: {}, name: {}, controller: true}}]}}, \
            spec: {{nodeName: {node}}}, status: {{phase: Running, startTime: \
            '2026-01-01T00:00:00Z'}}}}",
        owner.0, owner.1
    )
}

fn not_read_reason(snapshot: &Snapshot, kind: Kind) -> Option<NotReadReason> {
    let outcomes =
        snapshot.objects.coverage(kind).filter_map(|(_, outcome)| outcome.as_ref().err());
    outcomes.map(|missing| missing.reason.clone()).next()
}

#[test]
fn reads_bare_array_of_objects() {
    let items = r#"[{"metadata": {"name": "p", "namespace": "x"}, "spec": {"containers": []}},
        {"metadata": {"name": "n"}, "status": {"nodeInfo": {}}},
        {"metadata": {"name": "b", "namespace": "x"}, "spec": {"minAvailable": 1}},
        {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "q", "namespace": "x"}}]"#;
    let yaml = "- {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: x}}\n- metadata: \
        {name: q, namespace: x}\n  spec: {containers: []}\n";
    for (text, nodes, budgets) in [(items, 1, 1), (yaml, 0, 0)] {
        let snapshot = load(text).unwrap();
        assert_eq!(pod_names(&snapshot), ["x/p", "x/q"]);
        let counts = (snapshot.nodes.loaded().len(), snapshot.budgets.loaded().len());
        assert_eq!(counts, (nodes, budgets), "{text}");
    }
    assert!(error_text(r#"[{"metadata": {"name": "x"}}]"#).contains("not a Kubernetes object"));
}

#[test]
fn truncated_file_in_a_directory_is_an_error() {
    let directory = TempDir::new().unwrap();
    let whole = list(NODES);
    fs::write(directory.path().join("all.yaml"), whole.strip_suffix("kind: List\n").unwrap())
        .unwrap();
    let error = read(&[directory.path().to_owned()], true).unwrap_err();
    assert!(error.to_string().contains("does not say its kind"), "{error}");
}

#[test]
fn unparsable_custom_resources_in_a_directory_are_skipped() {
    let directory = TempDir::new().unwrap();
    let write = |name: &str, text: &str| fs::write(directory.path().join(name), text).unwrap();
    write("apis.json", r#"[{"kind": "APIResourceList", "groupVersion": "v1"}]"#);
    write("nodes.yaml", &list(NODES));
    let hidden = "- apiVersion: x.example/v1\n  kind: Disk\n  spec: {HIDDEN: 1, HIDDEN: 2}\n";
    write("disks.yaml", hidden);
    let snapshot = read(&[directory.path().to_owned()], false).unwrap();
    assert_eq!((snapshot.nodes.loaded().len(), snapshot.skipped_inputs), (3, 2));
    write("pods.yaml", &hidden.replace("kind: Disk", "kind: Pod"));
    assert!(read(&[directory.path().to_owned()], false).is_err());
}

#[test]
fn single_page_of_a_list_is_rejected() {
    for metadata in [r#""continue": "x""#, r#""remainingItemCount": 7"#] {
        let text = format!(
            r#"{{"kind": "PodList", "apiVersion": "v1", "metadata": {{{metadata}}}, "items": []}}"#
        );
        assert!(error_text(text).contains("one page of a longer list"), "{metadata}");
    }
}

#[test]
fn missing_pods_are_detected_from_other_objects() {
    let pod_reason = |more: &str| {
        not_read_reason(&load_as_complete(&list(&format!("{NODES}{more}"))), Kind::Pod)
    };
    let daemons = pod("d1", "a", ("DaemonSet", "d")) + &pod("d3", "c", ("DaemonSet", "d"));
    let web = pod("w1", "b", ("ReplicaSet", "web-5d"));
    assert_eq!(pod_reason(&format!("{daemons}{web}")), None);
    // An empty node is suspicious if the others run DaemonSet pods, unless a taint explains it.
    assert_eq!(pod_reason(&daemons), Some(NotReadReason::Truncated));
    assert_eq!(pod_reason(&format!("{daemons}{}", pod("d2", "b", ("DaemonSet", "d")))), None);
    let deployment = "\n- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: \
        w1}, status: {readyReplicas: 1}}";
    assert_eq!(pod_reason(&format!("{deployment}{daemons}{web}")), None);
    let other = pod("w1", "b", ("ReplicaSet", "api-5d"));
    assert_eq!(
        pod_reason(&format!("{deployment}{daemons}{other}")),
        Some(NotReadReason::Truncated)
    );
}

#[test]
fn pods_without_a_status_are_ready() {
    let pod = |more: &str| format!("{POD}spec: {{nodeName: n}}\n{more}");
    let ready = |text: String| {
        let snapshot = load(text).unwrap();
        (
            snapshot.pods.loaded()[0].is_ready(),
            snapshot.assumptions.iter().filter(|assumed| assumed.what.contains("Ready")).count(),
        )
    };
    assert_eq!(ready(pod("")), (true, 1));
    assert_eq!(ready(pod("status: {phase: Running}\n")), (false, 0));
    assert_eq!(ready(POD.to_owned()), (false, 0));
}

#[test]
fn nodes_are_inferred_from_pods() {
    for complete in [false, true] {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(file.path(), format!("{POD}spec: {{nodeName: n}}\n")).unwrap();
        let snapshot = read(&[file.path().to_owned()], complete).unwrap();
        assert_eq!(snapshot.nodes.loaded()[0].metadata.name, "n");
        assert!(snapshot.nodes.loaded()[0].is_ready());
        let reason =
            if complete { NotReadReason::IncompleteCapture } else { NotReadReason::LeftOut };
        assert_eq!(not_read_reason(&snapshot, Kind::Node), Some(reason));
    }
}

#[test]
fn accepts_legacy_api_groups() {
    let text = "apiVersion: extensions/v1beta1\nkind: Deployment\nmetadata: {name: a, namespace: \
        x, ownerReferences: [{apiVersion: extensions/v1beta1, kind: Deployment, name: b}]}\n";
    let snapshot = load(text).unwrap();
    let deployment = &snapshot.deployments.loaded()[0];
    assert_eq!(deployment.metadata.owner_references[0].api_version, "apps/v1");
}

#[test]
fn the_hint_for_empty_lists_is_short() {
    let text = error_text("apiVersion: v1\nitems: []\nkind: List\n");
    assert!(text.len() < 300, "{text}");
}
