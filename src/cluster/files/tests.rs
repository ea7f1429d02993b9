use std::fmt::Write as _;
use std::fs::{self, File};

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use tempfile::TempDir;

use super::*;
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope};

mod bundles;
mod other_tools;

const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: a, namespace: x}\n";

/// Reads `content` as a single input.
fn load(content: impl AsRef<[u8]>) -> Result<Snapshot, InputError> {
    load_with_limits(content, SizeLimits::DEFAULT)
}

fn load_with_limits(content: impl AsRef<[u8]>, limits: SizeLimits) -> Result<Snapshot, InputError> {
    let directory = TempDir::new().unwrap();
    let path = directory.path().join("in.yaml");
    fs::write(&path, content).unwrap();
    read_with_limits(&[path], false, &Default::default(), limits)
        .map_err(|error| error.with_input("in.yaml"))
}

/// Reads `content` with `--complete`.
fn load_as_complete(content: &str) -> Snapshot {
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(file.path(), content).unwrap();
    read(&[file.path().to_owned()], true).unwrap()
}

fn pod_names(snapshot: &Snapshot) -> Vec<String> {
    snapshot
        .pods
        .loaded()
        .iter()
        .map(|pod| format!("{}/{}", pod.metadata.namespace, pod.metadata.name))
        .collect()
}

/// Returns the error message and hint that the user would see.
fn error_text(content: impl AsRef<[u8]>) -> String {
    let error = load(content).unwrap_err();
    format!("{error}\nhint: {}", error.hint().unwrap_or_default())
}

#[test]
fn remembers_the_file_of_each_workload_and_pod() {
    let directory = TempDir::new().unwrap();
    let paths = ["one", "two"].map(|name| {
        let path = directory.path().join(format!("{name}.yaml"));
        let content = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\n---\n\
             apiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\nspec: {{nodeName: {name}}}\n"
        );
        fs::write(&path, content).unwrap();
        path
    });
    let snapshot = read(&paths, false).unwrap();

    for (name, path) in ["one", "two"].into_iter().zip(&paths) {
        let meta = &snapshot.deployments.find("default", name).unwrap().metadata;
        assert_eq!(snapshot.origins.file_of(Kind::Deployment, meta), path.to_str());
        assert_eq!(snapshot.origins.file_of_pods_on(name), path.to_str());
    }
}

#[test]
fn reads_all_yaml_layouts() {
    assert_eq!(pod_names(&load(POD).unwrap()), ["x/a"]);
    let several = format!(
        "# first\n---\n---\n{POD}\n# end\n---\n# nothing\n---\n{}...\n---\nnull\n--- # a \
            node\nkind: Node\napiVersion: v1\n",
        POD.replace("name: a", "name: b")
    );
    let snapshot = load(&several).unwrap();
    assert_eq!(pod_names(&snapshot), ["x/a", "x/b"]);
    assert_eq!(snapshot.nodes.loaded().len(), 1);
    assert_eq!(pod_names(&load(several.replace('\n', "\r\n")).unwrap()), ["x/a", "x/b"]);
    assert_eq!(pod_names(&load(format!("\u{feff}{POD}")).unwrap()), ["x/a"]);
    assert_eq!(pod_names(&load(format!("%YAML 1.2\n---\n{POD}")).unwrap()), ["x/a"]);
    let list = "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Pod\n  metadata: {name: a, \
        namespace: x}\n- apiVersion: v1\n  kind: List\n  items:\n  - apiVersion: v1\n    kind: \
        PodList\n    items:\n    - metadata: {name: b, namespace: x}\n- {apiVersion: v1, kind: \
        ConfigMap}\nkind: List\nmetadata: {resourceVersion: \"\"}\n";
    assert_eq!(pod_names(&load(list).unwrap()), ["x/a", "x/b"]);
    let typed =
        "items:\n- metadata: {name: b}\n- metadata: {name: a}\nkind: PodList\napiVersion: v1\n";
    assert_eq!(pod_names(&load(typed).unwrap()), ["default/a", "default/b"]);
    assert_eq!(
        pod_names(
            &load("{apiVersion: v1, kind: Pod, metadata: {name: flow, namespace: x}}").unwrap()
        ),
        ["x/flow"]
    );
}

/// Builds a pod whose namespace has characters that could confuse the JSON scanner.
fn json_pod(name: &str) -> String {
    format!(
        r#"{{"kind":"Pod","apiVersion":"v1","metadata":{{"name":"{name}","namespace":"x\"}}]"}}}}"#
    )
}

/// Reads JSON and returns the names of its pods. Pads the input, so that the YAML fallback cannot
/// hide a failure of the JSON reader.
fn json_pod_names(text: String) -> Result<Vec<String>, InputError> {
    load(text + &" ".repeat(2 << 20)).map(|snapshot| {
        snapshot.pods.loaded().iter().map(|pod| pod.metadata.name.clone()).collect::<Vec<_>>()
    })
}

#[test]
fn reads_all_json_layouts() {
    assert_eq!(json_pod_names(json_pod("a")).unwrap(), ["a"]);
    assert_eq!(
        json_pod_names(format!("{}{}\n\n {}\n", json_pod("a"), json_pod("b"), json_pod("c")))
            .unwrap(),
        ["a", "b", "c"]
    );
    assert_eq!(json_pod_names(format!("\u{feff}\n{}", json_pod("a"))).unwrap(), ["a"]);
    assert!(
        load_with_limits(
            format!("\u{feff}{}", json_pod("a")),
            SizeLimits { yaml: 1, ..SizeLimits::DEFAULT }
        )
        .is_ok()
    );
    assert_eq!(
        load(format!("{}\n---\n{}", json_pod("a"), json_pod("b"))).unwrap().pods.loaded().len(),
        2
    );
    for kind in [r#""apiVersion": "v1", "kind": "List","#, ""] {
        let end = if kind.is_empty() { r#", "kind": "List", "apiVersion": "v1""# } else { "" };
        assert_eq!(
            json_pod_names(format!(
                "{{ {kind} \"items\" : [ {} , {} ] {end} }}",
                json_pod("a"),
                json_pod("b")
            ))
            .unwrap(),
            ["a", "b"]
        );
    }
    let bare = r#"[{"metadata":{"name":"a","labels":{"n":"19e5"}}},{"metadata":{"name":"b"}}]"#;
    assert_eq!(
        json_pod_names(format!(
            r#"{{"kind":"PodList","apiVersion":"v1","metadata":{{}},"items":{bare}}}"#
        ))
        .unwrap(),
        ["a", "b"]
    );
    assert_eq!(
        json_pod_names(format!(r#"{{"apiVersion":"v1","items":{bare},"kind":"PodList"}}"#))
            .unwrap(),
        ["a", "b"]
    );
    let nested = format!(
        r#"{{"apiVersion":"v1","kind":"List","items":[{{"apiVersion":"v1","items":{bare},"kind":"PodList"}},{}]}}"#,
        json_pod("c")
    );
    assert_eq!(json_pod_names(nested).unwrap(), ["a", "b", "c"]);
}

#[test]
fn reads_utf_16_with_and_without_bom() {
    let json = r#"{"kind":"Pod","apiVersion":"v1","metadata":{"name":"a","namespace":"x","labels":{"a":"größer 🙂"}}}"#;
    let long = json.replace("größer", &"größer".repeat(200_000));
    for text in [POD, json, &long] {
        let units = |mark: &str| format!("{mark}{text}").encode_utf16().collect::<Vec<_>>();
        for mark in ["\u{feff}", ""] {
            let little: Vec<u8> = units(mark).iter().flat_map(|unit| unit.to_le_bytes()).collect();
            let big: Vec<u8> = units(mark).iter().flat_map(|unit| unit.to_be_bytes()).collect();
            for bytes in [little, big] {
                assert!(load(bytes).unwrap().pods.loaded().eq(load(text).unwrap().pods.loaded()));
            }
        }
    }
}

fn single_item_list(kind: &str, name: &str) -> String {
    format!(
        "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: {kind}\n  metadata: {{name: \
                {name}, namespace: x}}\nkind: List\nmetadata:\n  resourceVersion: \"\"\n"
    )
}

#[test]
fn reads_concatenated_kubectl_output() {
    let snapshot = load(
        single_item_list("Node", "n")
            + &single_item_list("Pod", "a")
            + POD.replace("name: a", "name: b").as_str(),
    )
    .unwrap();
    assert_eq!(
        (snapshot.nodes.loaded().len(), pod_names(&snapshot)),
        (1, vec!["x/a".to_owned(), "x/b".to_owned()])
    );
    // In flow style, any number of `apiVersion` keys may start a line.
    let flow = "{\napiVersion: v1, kind: List, items: [{\napiVersion: v1, kind: Pod, metadata: \
        {name: a, namespace: x}}]}\n";
    assert_eq!(pod_names(&load(flow).unwrap()), ["x/a"]);
    let json = r#"{"kind":"Pod","apiVersion":"v1","metadata":{"name":"c","namespace":"x"}}"#;
    assert_eq!(
        pod_names(&load(format!("\u{feff}{json}\n\u{feff}{json}{}", " ".repeat(2 << 20))).unwrap()),
        ["x/c"]
    );
    insta::assert_snapshot!(error_text("kind: Pod\napiVersion: v1\nkind: Node\napiVersion: v1\n"), @r#"
    cannot read in.yaml, line 3, column 1 (document 1): the field kind is there twice
      3 | kind: Node
        | ^
    hint: does a second object begin here? Put a line `---` before it
    "#);
}

/// Builds the output of `kubectl cluster-info dump` for a cluster with two nodes.
fn cluster_dump(namespaces: &[&str], yaml: bool) -> Vec<u8> {
    let object = |text: &str| format!("{}{text}\n", if yaml { "---\n" } else { "" });
    let mut text = object(
        r#"{"kind": "NodeList", "apiVersion": "v1", "metadata": {"resourceVersion": "1"}, "items": [{"metadata": {"name": "n"},
        "status": {"nodeInfo": {"containerRuntimeVersion": "containerd://2.0.1"}}}]}"#,
    )
    .into_bytes();
    for namespace in namespaces {
        text.extend(
            object(r#"{"kind": "EventList", "apiVersion": "v1", "metadata": {}, "items": []}"#)
                .bytes(),
        );
        let pods = r#"{"kind": "PodList", "apiVersion": "v1", "items": [{"metadata": {"name": "p", "namespace": "NAMESPACE"}, "spec": {"nodeName": "n"}}]}"#;
        text.extend(object(&pods.replace("NAMESPACE", namespace)).bytes());
        text.extend(
            format!(
                "==== START logs for container c of pod {namespace}/p \
            ====\n{{\"kind\": [ ---\napiVersion: v1\n"
            )
            .bytes(),
        );
        if !yaml {
            text.extend(b"caf\xe9 \xff\xff");
        }
        text.extend(format!("==== END logs for container c of pod {namespace}/p ====\n").bytes());
    }
    text
}

#[test]
fn a_dump_is_read_without_its_logs() {
    for yaml in [false, true] {
        let every =
            load(cluster_dump(&["default", "kube-node-lease", "kube-public", "kube-system"], yaml))
                .unwrap();
        assert_eq!(every.pods.on_node("n").unwrap().count(), 4);
        // Without `--all-namespaces`, a dump does not cover the pods of a node.
        let some = load(cluster_dump(&["default", "kube-system"], yaml)).unwrap();
        assert_eq!(
            some.pods.on_node("n").map(Iterator::count).unwrap_err().reason,
            NotReadReason::OneNamespace
        );
        assert_eq!(some.pods.in_namespace("default").unwrap().len(), 1);
    }
    let text = error_text(
        [
            cluster_dump(&["default"], false),
            b"==== START logs for container d of pod a/b ====\nhalf".to_vec(),
        ]
        .concat(),
    );
    assert!(text.contains("ends in the middle of a container's logs"), "{text}");
}

#[test]
fn errors_name_paste_and_encoding_artifacts() {
    insta::assert_snapshot!(error_text(b"apiVersion: v1\nkind: Pod\nmetadata: {name: a, annotations: {a: \
        gr\xf6\xdfer}}\n"), @r#"
    cannot read in.yaml, line 3, column 40: neither YAML nor JSON: the byte 0xf6 is not text in UTF-8
      3 | metadata: {name: a, annotations: {a: gr��er}}
        |                                        ^
    hint: it is in a Windows code page, or another old encoding: save it as UTF-8, with `iconv -f WINDOWS-1252 -t UTF-8`, or in Windows PowerShell with `Get-Content OLD | Set-Content -Encoding utf8 NEW`
    "#);
    insta::assert_snapshot!(error_text(b"{\"apiVersion\": \"v1\", \"kind\": \"gr\xf6\xdfer\"}\n"), @r#"
    cannot read in.yaml, line 1, column 33: neither YAML nor JSON: the byte 0xf6 is not text in UTF-8
      1 | {"apiVersion": "v1", "kind": "gr
        |                                 ^
    hint: it is in a Windows code page, or another old encoding: save it as UTF-8, with `iconv -f WINDOWS-1252 -t UTF-8`, or in Windows PowerShell with `Get-Content OLD | Set-Content -Encoding utf8 NEW`
    "#);
    insta::assert_snapshot!(error_text([POD.as_bytes(), b"-\0-\0-\0\n\0k\0i\0n\0d\0"].concat()), @r#"
    cannot read in.yaml, line 4, column 2: neither YAML nor JSON: the byte 0x00 is not text in UTF-8
    hint: a part of it is in UTF-16, as `>>` of Windows PowerShell appends it: capture it again into one new file
    "#);
    insta::assert_snapshot!(error_text(format!("```yaml\n{POD}```\n")), @r#"
    cannot read in.yaml, line 1, column 1: not YAML: unexpected character: ``'
      1 | ```yaml
        | ^
    hint: ``` begins and ends a block of code in a chat or in Markdown: leave these lines out
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}```\n")), @r#"
    cannot read in.yaml, line 4, column 1: not YAML: unexpected character: ``'
      4 | ```
        | ^
    hint: ``` begins and ends a block of code in a chat or in Markdown: leave these lines out
    "#);
    insta::assert_snapshot!(error_text("{\"apiVersion\": \"v1\", \"kind\": \"Pod\"}\n```\n"), @r#"
    cannot read in.yaml, line 2, column 1: expected an object, found ```
    hint: ``` begins and ends a block of code in a chat or in Markdown: leave these lines out
    "#);
    insta::assert_snapshot!(error_text(POD.replace("kind: ", "kind:\u{a0}")), @r#"
    cannot read in.yaml, line 2, column 6: a no-break space (U+00A0) in place of a space
      2 | kind: Pod
        |      ^
    hint: text that is copied from a chat or a web page has them: replace them with spaces
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: Pod\nmetadata:\n\u{a0}\u{a0}name: a\n"), @r#"
    cannot read in.yaml, line 4, column 1: a no-break space (U+00A0) in place of a space
      4 |   name: a
        | ^
    hint: text that is copied from a chat or a web page has them: replace them with spaces
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: Pod\nmetadata:\n  labels:\n\u{a0}\u{a0}\u{a0} a: b\n"), @r#"
    cannot read in.yaml, line 5, column 1: a no-break space (U+00A0) in place of a space
      5 |     a: b
        | ^
    hint: text that is copied from a chat or a web page has them: replace them with spaces
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: Pod\nmetadata: {name: “a: b”}\n"), @r#"
    cannot read in.yaml, line 3, column 20: not YAML: while parsing a flow mapping, did not find expected ',' or '}'
      3 | metadata: {name: “a: b”}
        |                    ^
    hint: there are typographic quotes, as a chat or a word processor writes them: replace them with " or '
    "#);
    // The same characters are allowed inside a string.
    assert_eq!(
        pod_names(
            &load(format!("{POD}spec:\n  x: |\n    a\u{a0}b: c\n    \u{a0} d: e\n")).unwrap()
        ),
        ["x/a"]
    );
}

#[test]
fn excerpt_shows_the_error_position() {
    let pod = r#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}}"#;
    insta::assert_snapshot!(error_text(format!(r#"{{"apiVersion":"v1","kind":"List","items":[{pod}}}"#)), @r#"
    cannot read in.yaml, line 1, column 99: expected `,` or `]`, found `}`
      1 | }
        | ^
    hint: correct this place, or capture the objects again
    "#);
    insta::assert_snapshot!(error_text(format!("{{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":[{pod},\n{pod}],\n\"metadata\" 5}}")), @r#"
    cannot read in.yaml, line 3, column 12: not JSON: expected `:`
      3 | "metadata" 5}
        |            ^
    hint: correct this place, or capture the objects again
    "#);
    insta::assert_snapshot!(error_text(format!("{{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":[{pod}], \"metadata\": 5}}")), @r#"
    cannot read in.yaml, line 1, column 114: List: metadata: expected an object, found the number 5
      1 | , "metadata": 5}
        |               ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text(format!(r#"{{"apiVersion":"v1","kind":"List","items":[{pod},"#)), @r#"
    cannot read in.yaml, line 1, column 100: the input ends in the middle of a value
    hint: the input is cut: capture it again
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: Pod\nmetadata: {annotations: {a: 名前}, \
        labels: 1}\n"), @r#"
    cannot read in.yaml, line 3, column 42: Pod: metadata.labels: expected an object, found the number 1
      3 | metadata: {annotations: {a: 名前}, labels: 1}
        |                                            ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
}

/// Reads `text` with `--complete`, and fails with the contradiction if there is one.
fn check_complete(text: &str) -> Result<(), String> {
    let snapshot = load_as_complete(text);
    assert_eq!(snapshot.complete, snapshot.contradiction.is_none());
    snapshot.contradiction.map_or(Ok(()), |error| {
        Err(format!("{}\nhint: {}", error.message, error.hint().unwrap_or_default()))
    })
}

/// Reads `text` with `--complete`, and returns why `kind` still counts as not read.
fn reason_despite_complete(text: &str, kind: Kind) -> Option<NotReadReason> {
    let objects = load_as_complete(text).objects;
    let missing = objects.coverage(kind).find_map(|(_, outcome)| outcome.clone().err());
    missing.map(|missing| missing.reason)
}

#[test]
fn inconsistent_files_are_detected() {
    let owned = format!(
        "{}\n---\n",
        POD.replace(
            "name: a",
            "name: a, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: r}]"
        )
    );
    // A kind that objects refer to was not captured, despite `--complete`.
    assert_eq!(
        reason_despite_complete(&owned, Kind::ReplicaSet),
        Some(NotReadReason::IncompleteCapture)
    );
    assert_eq!(reason_despite_complete(&owned, Kind::StatefulSet), None);
    let mounts = format!(
        "{POD}spec: {{nodeName: n, volumes: [{{name: v, persistentVolumeClaim: \
            {{claimName: c}}}}]}}"
    );
    assert_eq!(
        reason_despite_complete(&mounts, Kind::PersistentVolumeClaim),
        Some(NotReadReason::IncompleteCapture)
    );
    assert_eq!(reason_despite_complete(POD, Kind::PersistentVolumeClaim), None);
    // One missing owner among others, or an empty typed list, is not a contradiction.
    assert_eq!(
        check_complete(&format!(
            "{owned}{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: s}}}}"
        )),
        Ok(())
    );
    assert_eq!(
        check_complete(&format!("{owned}{{apiVersion: apps/v1, kind: ReplicaSetList, items: []}}")),
        Ok(())
    );
    assert_eq!(check_complete(&owned.replace("apps/v1", "example.com/v1")), Ok(()));
    assert!(load(&owned).is_ok(), "nothing is claimed");
    let deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: x}, \
        status: {readyReplicas: 2}}";
    insta::assert_snapshot!(check_complete(deployment).unwrap_err(), @r#"
    not the whole cluster, as --complete claims: there are no pods, but Deployment x/d has ready ones
    hint: capture the whole cluster: pipe `kubectl gpustack-ha snapshot` into this command with `-f -`
    "#);
    insta::assert_snapshot!(error_text("{apiVersion: v1, kind: Node, metadata: {name: --all}}"), @r#"
    cannot read in.yaml: Node --all: metadata.name begins with `-`
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
}

#[test]
fn last_duplicate_object_wins() {
    let snapshot =
        load(format!("{POD}spec: {{nodeName: one}}\n---\n{POD}spec: {{nodeName: two}}\n")).unwrap();
    assert_eq!(snapshot.pods.loaded().len(), 1);
    assert_eq!(snapshot.pods.loaded()[0].node(), Some("two"));
    let mentions_copy = |snapshot: &Snapshot| {
        snapshot.assumptions.iter().any(|it| it.what.contains("last copy of Pod a"))
    };
    assert!(mentions_copy(&snapshot));
    assert!(!mentions_copy(&load(format!("{POD}---\n{POD}")).unwrap()));
    let repeated_field =
        r#"{"kind":"Pod","apiVersion":"v1","spec":{"nodeName":"one","nodeName":"two"}}"#;
    assert_eq!(load(repeated_field).unwrap().pods.loaded()[0].node(), Some("two"));
}

#[test]
fn fields_may_be_missing_null_or_unknown() {
    for text in [
        "apiVersion: v1\nkind: Pod\nmetadata:\nspec: null\nstatus: ~\nextra: {a: [1, .5, !!str \
            x]}\n",
        r#"{"apiVersion":"v1","kind":"Pod","metadata":null,"spec":{"tolerations":null,"x":[1e300,-1]},"y":18446744073709551616}"#,
    ] {
        assert_eq!(load(text).unwrap().pods.loaded().len(), 1, "{text}");
    }
    let labels = load(
        "apiVersion: v1\nkind: Pod\nmetadata: {labels: {a: \"19e5\", b: \"true\", c: yes, 1: d}}\n",
    )
    .unwrap();
    let labels: Vec<_> = labels.pods.loaded()[0]
        .metadata
        .labels
        .iter()
        .map(|(key, value)| format!("{key}={value}"))
        .collect();
    assert_eq!(labels, ["1=d", "a=19e5", "b=true", "c=yes"]);
    // kubectl prints these strings without quotes, because its YAML library reads them back as
    // strings.
    for bare in [
        "inf",
        "nan",
        "NaN",
        "Infinity",
        "_1",
        "1e",
        "e5",
        "1.2.3",
        "6e87543",
        "-6E+87543",
        "0x",
        "0xg",
        "0b2",
        "0o8",
        "1e5e5",
        "y2",
        "1e+",
        "2a",
    ] {
        let snapshot = load(format!(
            "apiVersion: v1\nitems:\n- kind: Pod\n  apiVersion: v1\n  metadata: {{labels: {{a: \
                {bare}}}}}\nkind: List\n"
        ));
        assert_eq!(
            snapshot
                .map(|snapshot| snapshot.pods.loaded()[0]
                    .metadata
                    .labels
                    .get("a")
                    .cloned()
                    .unwrap())
                .as_deref(),
            Ok(bare)
        );
    }
    for wrong in [".inf", ".nan", "1e5", "017", "true", "[]"] {
        assert!(
            load(format!("apiVersion: v1\nkind: Pod\nmetadata: {{labels: {{a: {wrong}}}}}\n"))
                .is_err(),
            "{wrong}"
        );
    }
    let quantities =
        load("apiVersion: v1\nkind: Node\nstatus: {allocatable: {cpu: 2, memory: 1Gi, x: 0.5}}\n")
            .unwrap();
    let quantities: Vec<_> = quantities.nodes.loaded()[0]
        .status
        .allocatable
        .values()
        .map(|text| text.0.as_str())
        .collect();
    assert_eq!(quantities, ["2", "1Gi", "0.5"]);
}

/// Builds a YAML document with a pod on node `n`.
fn bound_pod(namespace: &str) -> String {
    format!(
        "---\n{{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: {namespace}}}, \
                spec: {{nodeName: n}}}}\n"
    )
}

#[test]
fn pods_of_one_namespace_do_not_cover_a_node() {
    let node = "---\n{apiVersion: v1, kind: Node, metadata: {name: n}, status: {nodeInfo: \
        {containerRuntimeVersion: 'containerd://2.0.1'}}}\n";
    let elsewhere =
        "---\n{apiVersion: v1, kind: Service, metadata: {name: s, namespace: kube-system}}\n";
    let on_node = |text: String| load(text).unwrap().pods.on_node("n").map(|pods| pods.count());

    let filtered = format!("{node}{}", bound_pod("app"));
    let missing = on_node(filtered.clone()).unwrap_err();
    assert_eq!(missing.reason, NotReadReason::OneNamespace);
    assert_eq!(missing.to_string(), "the files do not hold the pods of every namespace");
    assert_eq!(load(filtered).unwrap().pods.in_namespace("app").unwrap().len(), 1);

    assert_eq!(on_node(format!("{node}{}{}", bound_pod("app"), bound_pod("kube-system"))), Ok(2));
    assert_eq!(on_node(format!("{node}{}{elsewhere}", bound_pod("app"))), Ok(1));
    // Without kubelets, one namespace may be the whole cluster. A typed list also counts as
    // complete.
    assert_eq!(
        on_node(format!(
            "---\n{{apiVersion: v1, kind: Node, metadata: {{name: n}}}}\n{}",
            bound_pod("app")
        )),
        Ok(1)
    );
    assert_eq!(
        on_node(format!(
            "{node}{}---\n{{apiVersion: v1, kind: PodList, items: []}}\n",
            bound_pod("app")
        )),
        Ok(1)
    );
}

/// Builds a ReplicaSet pod as a list item.
fn replica_set_pod(namespace: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: {namespace}, \
                ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: r, controller: \
                true}}]}}}}"
    )
}

/// Builds `kubectl get -A` output with pods in two namespaces, followed by `kubectl get -n
/// NAMESPACE` output for `more`.
fn kubectl_get_output(more: &str) -> String {
    let node = "{apiVersion: v1, kind: Node, metadata: {name: n}, status: {nodeInfo: \
        {containerRuntimeVersion: 'containerd://2.0.1'}}}";
    let all = [node.to_owned(), replica_set_pod("app"), replica_set_pod("kube-system")].join(", ");
    format!(
        "{{apiVersion: v1, kind: List, items: [{all}]}}\n---\n{{apiVersion: v1, kind: List, \
            items: [{more}]}}\n"
    )
}

#[test]
fn single_namespace_list_does_not_cover_the_cluster() {
    let set =
        "{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: r, namespace: kube-system}}";
    let elsewhere =
        |text: &str| load(text).unwrap().replica_sets.in_namespace("app").map(<[_]>::len);
    assert_eq!(
        elsewhere(&kubectl_get_output(set)).unwrap_err().reason,
        NotReadReason::OneNamespace
    );
    assert_eq!(
        load(kubectl_get_output(set))
            .unwrap()
            .replica_sets
            .in_namespace("kube-system")
            .unwrap()
            .len(),
        1
    );
    // Objects cover the whole kind if they include the owners of the running pods.
    assert!(elsewhere(&format!("{}---\n{set}\n", kubectl_get_output(""))).is_err());
    let other = set.replace("namespace: kube-system", "namespace: app");
    assert_eq!(elsewhere(&kubectl_get_output(&format!("{set}, {other}"))), Ok(1));
    let whole = load_as_complete(&kubectl_get_output(set));
    assert_eq!(
        whole.replica_sets.in_namespace("app").unwrap_err().reason,
        NotReadReason::OneNamespace
    );
}

#[test]
fn pdbs_from_one_namespace_are_assumed_complete() {
    let budget =
        "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: b, namespace: app}}";
    let assumptions = |text: &str| {
        let all = load(text).unwrap().assumptions.into_iter().map(|assumed| assumed.what);
        all.filter(|what| what.contains("PDB")).collect::<Vec<_>>()
    };
    assert_eq!(
        assumptions(&kubectl_get_output(budget)),
        ["there are no PDBs outside of namespace app"]
    );
    let other = budget.replace("namespace: app", "namespace: kube-system");
    assert!(assumptions(&kubectl_get_output(&format!("{budget}, {other}"))).is_empty());
    let all = [
        "{apiVersion: v1, kind: Service, metadata: {name: s, namespace: app}}",
        "{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: r, namespace: app}}",
        "{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: r, namespace: kube-system}}",
    ]
    .join(", ");
    let whole = load_as_complete(&kubectl_get_output(&all));
    let about_budgets = whole.assumptions.iter().filter(|assumed| assumed.what.contains("PDB"));
    assert_eq!(about_budgets.count(), 1, "{:?}", whole.contradiction);
}

#[test]
fn truncated_list_is_an_error() {
    let text =
        error_text("apiVersion: v1\nitems:\n- {apiVersion: v1, kind: Pod, metadata: {name: p}}\n");
    assert!(text.contains("the input is cut"), "{text}");
}

#[test]
fn absent_kinds_count_as_not_read() {
    let snapshot = load(format!(
        "{POD}---\napiVersion: v1\nkind: NodeList\nitems: []\n---\napiVersion: apps/v1\nkind: \
            DeploymentList\n"
    ))
    .unwrap();
    assert_eq!(snapshot.pods.all().unwrap().len(), 1);
    assert!(snapshot.nodes.all().unwrap().is_empty());
    let missing = snapshot.deployments.all().unwrap_err();
    assert_eq!(
        missing,
        NotRead {
            kind: Kind::Deployment,
            scope: Scope::Cluster,
            reason: NotReadReason::NotInFiles
        }
    );
    assert_eq!(snapshot.deployments.in_namespace("x").unwrap_err(), missing);
    assert!(!snapshot.complete);

    let directory = TempDir::new().unwrap();
    let path = directory.path().join("a.yaml");
    fs::write(&path, POD).unwrap();
    let snapshot = read(&[path], true).unwrap();
    assert!(snapshot.complete && snapshot.deployments.all().unwrap().is_empty());
}

#[test]
fn item_kind_overrides_list_kind() {
    let read = load(
        r#"{"kind":"PodList","apiVersion":"v1","items":[{"metadata":{"name":"a","namespace":"x"}},
        {"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"name":"b","namespace":"x"}}]}"#,
    )
    .unwrap();
    assert_eq!((read.pods.loaded().len(), read.budgets.loaded().len()), (1, 1));
}

#[test]
fn classes_are_not_read_without_built_in_priority_classes() {
    let node = "{apiVersion: v1, kind: Node, metadata: {name: n1}}";
    let by_hand = load_as_complete(node);
    for missing in [by_hand.priority_classes.all().err(), by_hand.runtime_classes.all().err()] {
        assert_eq!(missing.unwrap().reason, NotReadReason::IncompleteCapture);
    }
    let class = "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: \
        system-node-critical}, value: 2}";
    let captured = load_as_complete(&format!("{node}\n---\n{class}"));
    assert!(
        captured.priority_classes.all().is_ok()
            && captured.runtime_classes.all().unwrap().is_empty()
    );
}

#[test]
fn directories_are_read_recursively_in_order() {
    let directory = TempDir::new().unwrap();
    let path = |name: &str| directory.path().join(name);
    fs::create_dir(path("a")).unwrap();
    fs::write(path("a/pod.yml"), format!("{POD}spec: {{nodeName: first}}")).unwrap();
    fs::write(
        path("b.json"),
        r#"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","namespace":"x"},"spec":{"nodeName":"second"}}"#,
    )
    .unwrap();
    fs::write(path("c.yaml"), "apiVersion: v1\nkind: ConfigMap\n").unwrap();
    fs::write(path("notes.txt"), "not: {read").unwrap();
    let snapshot = read(&[directory.path().to_owned()], false).unwrap();
    assert_eq!(snapshot.pods.loaded()[0].node(), Some("second"));
    let again = read(&[path("b.json"), path("a")], false).unwrap();
    assert_eq!(again.pods.loaded()[0].node(), Some("first"));

    fs::remove_file(path("a/pod.yml")).unwrap();
    let error = read(&[path("a")], false).unwrap_err();
    assert!(error.to_string().ends_with("/a: no file in it holds Kubernetes objects"), "{error}");
    let error = read(&[path("c.yaml")], false).unwrap_err();
    assert!(
        error.to_string().ends_with("c.yaml: unknown kind: it holds only ConfigMap (1)"),
        "{error}"
    );
    assert!(error.hint().unwrap().to_string().contains("kubectl gpustack-ha snapshot"));
    let error = read(&[path("none")], false).unwrap_err();
    assert!(error.to_string().ends_with("/none: no such file or directory"), "{error}");
}

#[cfg(unix)]
#[test]
fn a_pipe_is_read_as_a_stream() {
    use std::os::fd::AsRawFd as _;
    let (reader, mut writer) = io::pipe().unwrap();
    let thread = std::thread::spawn(move || io::Write::write_all(&mut writer, POD.as_bytes()));
    let path = PathBuf::from(format!("/dev/fd/{}", reader.as_raw_fd()));
    assert_eq!(pod_names(&read(&[path], false).unwrap()), ["x/a"]);
    thread.join().unwrap().unwrap();
}

#[cfg(unix)]
#[test]
fn unreadable_file_is_an_error() {
    use std::os::unix::fs::PermissionsExt as _;
    let directory = TempDir::new().unwrap();
    let path = directory.path().join("secret.yaml");
    fs::write(&path, POD).unwrap();
    fs::set_permissions(&path, fs::Permissions::from_mode(0o000)).unwrap();
    if File::open(&path).is_ok() {
        return; // The superuser may read everything.
    }
    assert!(
        read(&[path], false).unwrap_err().to_string().ends_with("secret.yaml: permission denied")
    );
}

#[test]
fn type_errors_name_object_field_and_position() {
    insta::assert_snapshot!(error_text(format!("---\n{POD}---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: b\n  namespace: x\nspec:\n  containers:\n  - name: c\n    ports:\n    - hostPort: http\n")), @r#"
    cannot read in.yaml, line 15, column 17 (document 2): Pod x/b: spec.containers[0].ports[0].hostPort: expected a whole number, found the text "http"
      15 |     - hostPort: http
         |                 ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: Node\nmetadata:\n  name: n\n  labels:\n    example.com/gpu: true\n"), @r#"
    cannot read in.yaml, line 6, column 22: Node n: metadata.labels["example.com/gpu"]: expected text, found true
      6 |     example.com/gpu: true
        |                      ^
    hint: text that looks like a number, true or false needs quotes
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: PodList\nitems:\n- metadata: {name: a}\n- metadata: {name: b}\n  spec: []\n"), @r#"
    cannot read in.yaml, line 6, column 9: Pod b: spec: expected an object, found a list
      6 |   spec: []
        |         ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text("{\"apiVersion\":\"v1\",\n \"items\": [\n  {\"kind\": \"Pod\", \"apiVersion\": \"v1\"},\n  {\"kind\": \"PodDisruptionBudget\", \"apiVersion\": \"policy/v1\",\n   \"metadata\": {\"name\": \"é\", \"namespace\": \"x\"},\n   \"spec\": {\"minAvailable\": [1]}}], \"kind\": \"List\"}"), @r#"
    cannot read in.yaml, line 6, column 29: PodDisruptionBudget x/é: spec.minAvailable: expected a whole number or text, found a list
      6 |    "spec": {"minAvailable": [1]}}
        |                             ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text(r#"{"kind":"Pod","apiVersion":"v1","metadata":{"name":"a"},"spec":[]}"#), @r#"
    cannot read in.yaml, line 1, column 64: Pod a: spec: expected an object, found a list
      1 | ind":"Pod","apiVersion":"v1","metadata":{"name":"a"},"spec":[]}
        |                                                             ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text(r#"{"kind":"Pod","apiVersion":"v1","metadata":{"name":"a","ownerReferences":[{"controller":"yes"}]}}"#), @r#"
    cannot read in.yaml, line 1, column 89: Pod a: metadata.ownerReferences[0].controller: expected true or false, found the text "yes"
      1 | v1","metadata":{"name":"a","ownerReferences":[{"controller":"yes"}]}}
        |                                                             ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text(r#"{"kind":["Pod"],"apiVersion":"v1"}"#), @r#"
    cannot read in.yaml, line 1, column 9: object: kind: expected text, found a list
      1 | {"kind":["Pod"],"apiVersion":"v1"}
        |         ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text("apiVersion: apps/v1\nkind: Deployment\nspec: {replicas: \
        99999999999999999999}\n"), @r#"
    cannot read in.yaml, line 3, column 18: Deployment: spec.replicas: expected a whole number, found the number 1e+20
      3 | spec: {replicas: 99999999999999999999}
        |                  ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text("apiVersion: apps/v1\nkind: Deployment\nspec: {selector: \
        {matchExpressions: [{operator: 1}]}}\n"), @r#"
    cannot read in.yaml, line 3, column 49: Deployment: spec.selector.matchExpressions[0].operator: expected text, found the number 1
      3 | spec: {selector: {matchExpressions: [{operator: 1}]}}
        |                                                 ^
    hint: text that looks like a number, true or false needs quotes
    "#);
}

#[test]
fn invalid_inputs_report_position_and_cause() {
    insta::assert_snapshot!(error_text("Error from server (Forbidden): pods is forbidden\n"), @r#"
    cannot read in.yaml: no objects: the file holds a Forbidden error
    hint: capture the whole cluster: pipe `kubectl gpustack-ha snapshot` into this command with `-f -`
    "#);
    insta::assert_snapshot!(error_text("just a word\n"), @r#"
    cannot read in.yaml, line 1, column 1: expected a Kubernetes object, found the text "just a word"
      1 | just a word
        | ^
    hint: every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}spec:\n\tnodeName: n\n")), @r#"
    cannot read in.yaml, line 5, column 2: not YAML: tabs disallowed within this context (block indentation)
      5 |  nodeName: n
        |  ^
    hint: YAML is indented with spaces: replace the tabs
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}spec:\n  tolerations: [{{key: \"a")), @r#"
    cannot read in.yaml, line 5, column 23: not YAML: unclosed quote
      5 |   tolerations: [{key: "a
        |                       ^
    hint: the input may be cut, as it does not end with a line break: capture the objects again
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}---\n{POD}---\nkind: Pod\n  apiVersion: v1\n")), @r#"
    cannot read in.yaml, line 10, column 13 (document 3): not YAML: mapping values are not allowed in this context
      10 |   apiVersion: v1
         |             ^
    hint: correct this place, or capture the objects again
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}---\nmetadata: {{name: b}}\n")), @r#"
    cannot read in.yaml, line 5, column 1 (document 2): no apiVersion and no kind: not a Kubernetes object
      5 | metadata: {name: b}
        | ^
    hint: every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}---\nkind: Pod\nmetadata: {{name: b}}\n")), @r#"
    cannot read in.yaml, line 5, column 1 (document 2): Pod without apiVersion
      5 | kind: Pod
        | ^
    hint: every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: List\nitems: {}\n"), @r#"
    cannot read in.yaml, line 3, column 8: expected a list of objects, found an object
      3 | items: {}
        |        ^
    hint: every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them
    "#);
    insta::assert_snapshot!(error_text(r#"{"apiVersion": "v1", "kind": "PodList", "items": {"a": []}}"#), @r#"
    cannot read in.yaml, line 1, column 50: PodList: items: expected a list, found an object
      1 | {"apiVersion": "v1", "kind": "PodList", "items": {"a": []}}
        |                                                  ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}---\nkind: List\napiVersion: v1\nitems: [{{kind: NodeList, \
        apiVersion: v1, items: 1}}]")), @r#"
    cannot read in.yaml, line 7, column 49 (document 2): NodeList: items: expected a list, found the number 1
      7 | items: [{kind: NodeList, apiVersion: v1, items: 1}]
        |                                                 ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: List\nitems: []\n"), @r#"
    cannot read in.yaml: no objects: the lists are empty
    hint: capture the whole cluster: pipe `kubectl gpustack-ha snapshot` into this command with `-f -`
    "#);
    insta::assert_snapshot!(error_text("apiVersion: v1\nkind: PodList\nmetadata: {continue: abc}\nitems: \
        []\n"), @r#"
    cannot read in.yaml, line 1, column 1: this PodList is one page of a longer list (metadata.continue is set)
      1 | apiVersion: v1
        | ^
    hint: capture the whole list, without a limit
    "#);
    insta::assert_snapshot!(error_text(r#"{"kind":"Status","apiVersion":"v1","status":"Failure"}"#), @r#"
    cannot read in.yaml, line 1, column 1: an API server's error (kind Status) in place of objects
      1 | {"kind":"Status","apiVersion":"v1","status":"Failure"}
        | ^
    hint: capture the objects again
    "#);
    insta::assert_snapshot!(error_text(""), @r#"
    cannot read in.yaml: nothing in it
    hint: did the command that wrote it fail?
    "#);
    insta::assert_snapshot!(error_text("# only\n---\n"), @r#"
    cannot read in.yaml: nothing in it
    hint: did the command that wrote it fail?
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}kind: Node\n")), @r#"
    cannot read in.yaml, line 4, column 1: the field kind is there twice
      4 | kind: Node
        | ^
    hint: does a second object begin here? Put a line `---` before it
    "#);
    insta::assert_snapshot!(error_text(r#"[{"kind":"Pod"}]"#), @r#"
    cannot read in.yaml, line 1, column 2: Pod without apiVersion
      1 | {"kind":"Pod"}
        | ^
    hint: every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them
    "#);
    insta::assert_snapshot!(error_text("{\"apiVersion\": \"v1\", \"items\": [\n  {\"kind\": \"Pod\", \"apiVersion\": \"v1\"},\n  {\"kind\": \"Pod\", \"api"), @r#"
    cannot read in.yaml, line 3, column 23: the input ends in the middle of a value
      3 | {"kind": "Pod", "api
        |                     ^
    hint: the input is cut: capture it again
    "#);
    insta::assert_snapshot!(error_text("{\"apiVersion\": \"v1\",\n \"kind\": \"Pod\" \"x\"}\n"), @r#"
    cannot read in.yaml, line 2, column 16: not JSON: expected `,` or `}`
      2 |  "kind": "Pod" "x"}
        |                ^
    hint: correct this place, or capture the objects again
    "#);
    insta::assert_snapshot!(error_text("{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [\n  {\"a\": 1} {\"b\": 2}]}"), @r#"
    cannot read in.yaml, line 2, column 3: no apiVersion and no kind: not a Kubernetes object
      2 | {"a": 1}
        | ^
    hint: every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them
    "#);
    insta::assert_snapshot!(error_text("{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [\n  {\"a\": {\"b\": \"c}},\n {}]}"), @r#"
    cannot read in.yaml, line 2, column 19: not JSON: control character (\u0000-\u001F) found while parsing a string
      2 | {"a": {"b": "c}},
        |                 ^
    hint: correct this place, or capture the objects again
    "#);
    insta::assert_snapshot!(error_text("{\"kind\": \"Pod\", \"apiVersion\": \"v1\"}\nError: oh"), @r#"
    cannot read in.yaml, line 2, column 1: expected an object, found `E`
    hint: JSON input is one object after the other, each beginning with {
    "#);
}

#[test]
fn escaped_items_key_never_drops_a_list() {
    let list = r#"{"apiVersion": "v1", "kind": "PodList", "\u0069tems": [{}]}"#;
    assert_eq!(load(list).unwrap().pods.loaded().len(), 1);
    // Pad the input, so that it is too long for the YAML fallback.
    let error = load(format!("{list}{}", " ".repeat(2 << 20))).unwrap_err();
    assert_eq!(error.message, "a list whose items were not found");
}

#[test]
fn binary_input_is_rejected() {
    insta::assert_snapshot!(error_text(b"\x7fELF\x02\x01\x01\x00\x00\x00\x80"), @r#"
    cannot read in.yaml, line 1, column 8: neither YAML nor JSON: the byte 0x00 is not text in UTF-8
    hint: give manifests as text, such as `kubectl get … -o yaml` prints
    "#);
    insta::assert_snapshot!(error_text(b"\xff\xfek\x00i\x00n\x00d\x00"), @r#"
    cannot read in.yaml, line 1, column 1: expected a Kubernetes object, found the text "kind"
      1 | kind
        | ^
    hint: every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them
    "#);
    insta::assert_snapshot!(error_text(b"apiVersion: v1\nkind: \xc3\x28\n"), @r#"
    cannot read in.yaml, line 2, column 7: neither YAML nor JSON: the byte 0xc3 is not text in UTF-8
      2 | kind: �(
        |       ^
    hint: it is in a Windows code page, or another old encoding: save it as UTF-8, with `iconv -f WINDOWS-1252 -t UTF-8`, or in Windows PowerShell with `Get-Content OLD | Set-Content -Encoding utf8 NEW`
    "#);
    insta::assert_snapshot!(error_text(format!("{POD}---\n\0{POD}")), @r#"
    cannot read in.yaml, line 5, column 1: neither YAML nor JSON: the byte 0x00 is not text in UTF-8
    hint: give manifests as text, such as `kubectl get … -o yaml` prints
    "#);
    insta::assert_snapshot!(error_text(b"{\"kind\": \"P\xc3\x28\"}"), @r#"
    cannot read in.yaml, line 1, column 12: neither YAML nor JSON: the byte 0xc3 is not text in UTF-8
      1 | {"kind": "P
        |            ^
    hint: it is in a Windows code page, or another old encoding: save it as UTF-8, with `iconv -f WINDOWS-1252 -t UTF-8`, or in Windows PowerShell with `Get-Content OLD | Set-Content -Encoding utf8 NEW`
    "#);
    insta::assert_snapshot!(error_text("{\"kind\": \"P\0\"}"), @r#"
    cannot read in.yaml, line 1, column 12: not JSON: control character (\u0000-\u001F) found while parsing a string
      1 | {"kind": "P "}
        |            ^
    hint: correct this place, or capture the objects again
    "#);
    insta::assert_snapshot!(error_text("kind: Pod\napiVersion: v1\nmetadata: {name: \"\\u001b[31m\", \
        labels: 1}\n"), @r#"
    cannot read in.yaml, line 3, column 40: Pod [31m: metadata.labels: expected an object, found the number 1
      3 | metadata: {name: "\u001b[31m", labels: 1}
        |                                        ^
    hint: the API server would reject this object too: correct the field or capture the object again
    "#);
}

#[test]
fn alias_and_nesting_bombs_fail_fast() {
    let mut aliases =
        "apiVersion: v1\nkind: Pod\nmetadata:\n  a0: &a0 [x, x, x, x, x, x, x, x, x]\n".to_owned();
    for level in 1..30 {
        writeln!(
            aliases,
            "  a{level}: &a{level} [{}]",
            vec![format!("*a{}", level - 1); 9].join(", ")
        )
        .unwrap();
    }
    let error = load(&aliases).unwrap_err().to_string();
    assert!(error.contains("aliases (*) expand"), "{error}");
    for open in ["[", "{\"a\":", "- ", "{\"kind\":\"List\",\"apiVersion\":\"v1\",\"items\":[", "? "]
    {
        let bomb = open.repeat(20_000);
        for text in [
            bomb.clone(),
            format!("apiVersion: v1\nkind: Pod\nspec: {bomb}"),
            format!("{{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"spec\":{bomb}"),
        ] {
            assert!(load(&text).is_err());
        }
    }
    // Each anchor is deeply nested and contains the previous one.
    let mut deep = "apiVersion: v1\nkind: Pod\nmetadata:\n  a0: &a0 x\n".to_owned();
    for level in 1..60 {
        writeln!(
            deep,
            "  a{level}: &a{level} {}*a{}{}",
            "[".repeat(100),
            level - 1,
            "]".repeat(100)
        )
        .unwrap();
    }
    assert!(load(&deep).unwrap_err().to_string().contains("nested more than 128 deep"));
    assert!(load(deep.replace("\n  a", "\n  ? a").replace("x: &", "x\n  : &")).is_err());
    let closed = format!(
        "{}{}",
        "{\"kind\":\"List\",\"apiVersion\":\"v1\",\"items\":[".repeat(50_000),
        "]}".repeat(50_000)
    );
    assert!(load(&closed).unwrap_err().to_string().contains("lists nested more than 8 deep"));
}

fn load_with_small_limits(content: String) -> Result<(), String> {
    let limits = SizeLimits { yaml: 100, json: 200, object: 80, ..SizeLimits::DEFAULT };
    load_with_limits(content, limits)
        .map(|_| ())
        .map_err(|error| format!("{error}; {}", error.hint().unwrap_or_default()))
}

#[test]
fn size_limits_are_enforced() {
    let pod = |name: &str| {
        format!("{{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"metadata\":{{\"name\":\"{name}\"}}}}\n")
    };
    assert_eq!(load_with_small_limits(POD.to_owned()), Ok(()));
    insta::assert_snapshot!(load_with_small_limits(POD.repeat(2)).unwrap_err(), @r#"cannot read in.yaml: over the limit of 100 bytes for one YAML input; capture it as JSON, which may have 200 bytes: `kubectl get … -o json`"#);
    assert_eq!(load_with_small_limits(pod("a").repeat(3)), Ok(()));
    insta::assert_snapshot!(load_with_small_limits(pod("a").repeat(4)).unwrap_err(), @r#"cannot read in.yaml: over the limit of 200 bytes for one JSON input; capture fewer kinds at a time: -f may be repeated"#);
    insta::assert_snapshot!(load_with_small_limits(pod(&"a".repeat(60))).unwrap_err(), @r#"
    cannot read in.yaml, line 1, column 44: over the limit of 80 bytes for one object
      1 | {"kind":"Pod","apiVersion":"v1","metadata":
        |                                            ^;
    "#);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// A mutated input either loads, or fails with a message that has no control characters.
    #[test]
    fn nothing_panics(json in any::<bool>(), changes in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>(), 0_u8..4), 0..8), end in any::<prop::sample::Index>()) {
        let text = if json {
            r#"{"apiVersion":"v1","items":[{"kind":"Pod","apiVersion":"v1","metadata":{"name":"a","labels":{"é":"\"x"}},"spec":{"containers":[{"ports":[{"hostPort":1}]}]}},
               {"kind":"PodList","apiVersion":"v1","items":[{"metadata":{"name":"b"}}]}],"kind":"List"} {"kind":"Node","apiVersion":"v1"}"#.to_owned()
        } else {
            format!("{POD}spec:\n  containers:\n  - ports: [&a {{hostPort: 1}}, \
                *a]\n---\napiVersion: v1\nitems:\n- kind: Node\n  apiVersion: v1\n  status: \
                {{allocatable: {{cpu: 1}}}}\nkind: List\n---\n# é\n...\n")
        };
        let mut bytes = text.into_bytes();
        for (index, byte, change) in changes {
            if bytes.is_empty() {
                break;
            }
            let index = index.index(bytes.len());
            match change {
                0 => bytes[index] = byte,
                1 => bytes.insert(index, byte),
                2 => { bytes.remove(index); }
                _ => bytes[index] = b"{}[]:,\"'-&*#|>\n\t "[byte as usize % 17],
            }
        }
        if end.index(4) == 0 {
            bytes.truncate(end.index(bytes.len() + 1));
        }
        if let Err(error) = load(&bytes) {
            let text = error.to_string();
            prop_assert!(text.starts_with("cannot read in.yaml"));
            prop_assert!(text.lines().all(|line| !line.chars().any(char::is_control)), "{text:?}");
        }
    }
}

/// Builds a YAML document with a Ready node that has a kubelet.
fn ready_node(name: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Node, metadata: {{name: {name}}}, status: {{nodeInfo: \
                {{containerRuntimeVersion: 'containerd://2.0.1'}}, conditions: [{{type: Ready, \
                status: 'True'}}]}}}}\n---\n"
    )
}

/// Builds a capture with two nodes that have kubelets, and one pod list per entry of `lists`.
fn capture_with_pods(lists: &[&str]) -> String {
    format!("{}{}{}", ready_node("n"), ready_node("m"), lists.join("\n---\n"))
}

/// Builds a DaemonSet pod as a list item.
fn daemon_set_pod(namespace: &str, node: &str) -> String {
    format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: d-{node}, namespace: {namespace}, \
            ownerReferences: [{{apiVersion: apps/v1, kind: DaemonSet, name: d, controller: \
            true}}]}}, spec: {{nodeName: {node}}}}}"
    )
}

fn pod_list(items: &[String]) -> String {
    format!("{{apiVersion: v1, kind: PodList, items: [{}]}}", items.join(", "))
}

fn namespace_list(names: &[&str]) -> String {
    let items: Vec<String> =
        names.iter().map(|name| format!("{{metadata: {{name: {name}}}}}")).collect();
    format!("{{apiVersion: v1, kind: NamespaceList, items: [{}]}}", items.join(", "))
}

/// Builds a capture with the namespaces `names`, two pod lists, and an empty one.
fn support_bundle(dns: &str, sdn: &str, names: &[&str]) -> String {
    capture_with_pods(&[
        &namespace_list(names),
        dns,
        "{apiVersion: v1, kind: PodList, items: null}",
        sdn,
    ])
}

fn capture_with_generic_list(items: &[String]) -> String {
    capture_with_pods(&[&format!("{{apiVersion: v1, kind: List, items: [{}]}}", items.join(", "))])
}

#[test]
fn partial_pod_captures_are_detected() {
    let pods_on_node = |text: &str, complete: bool| {
        let snapshot = if complete { load_as_complete(text) } else { load(text).unwrap() };
        snapshot.pods.on_node("n").map(Iterator::count).map_err(|missing| missing.reason)
    };
    let (dns, sdn) = (
        pod_list(&[daemon_set_pod("dns", "n"), daemon_set_pod("dns", "m")]),
        pod_list(&[daemon_set_pod("sdn", "n")]),
    );
    // A must-gather has one list for each selected namespace.
    let inspected = capture_with_pods(&[&dns, &sdn]);
    for complete in [false, true] {
        assert_eq!(pods_on_node(&inspected, complete), Err(NotReadReason::OneNamespace));
    }
    // A support bundle has one for every namespace, empty ones included.
    assert_eq!(pods_on_node(&support_bundle(&dns, &sdn, &["default", "dns", "sdn"]), false), Ok(2));
    assert_eq!(
        pods_on_node(&support_bundle(&dns, &sdn, &["default", "dns", "sdn", "shop"]), false),
        Err(NotReadReason::OneNamespace)
    );
    // Individual pods that are all in OpenShift's namespaces indicate an Insights archive.
    let single = ["openshift-dns", "openshift-sdn"].map(|namespace| daemon_set_pod(namespace, "n"));
    let single =
        capture_with_pods(&[&single[0], &single[1], &daemon_set_pod("openshift-dns", "m")]);
    assert_eq!(pods_on_node(&single, false), Err(NotReadReason::OneNamespace));
    assert_eq!(pods_on_node(&single.replace("openshift-sdn", "shop"), false), Ok(2));
    // `--field-selector spec.nodeName=n` leaves the pods of other nodes out.
    let selected =
        capture_with_generic_list(&[daemon_set_pod("dns", "n"), daemon_set_pod("sdn", "n")]);
    for complete in [false, true] {
        let snapshot =
            if complete { load_as_complete(&selected) } else { load(&selected).unwrap() };
        assert_eq!(snapshot.pods.on_node("n").unwrap().count(), 2);
        assert_eq!(snapshot.pods.all().unwrap_err().reason, NotReadReason::OneNode);
    }
    assert_eq!(
        pods_on_node(
            &capture_with_generic_list(&[daemon_set_pod("dns", "n"), daemon_set_pod("sdn", "m")]),
            false
        ),
        Ok(1)
    );
}

#[test]
fn dump_with_an_empty_namespace_is_complete() {
    let events = "{apiVersion: v1, kind: EventList, items: []}";
    let empty = pod_list(&[]);
    let full = pod_list(&[daemon_set_pod("dns", "n"), daemon_set_pod("dns", "m")]);
    for lists in [[&empty, &full, &empty, &full], [&full, &empty, &empty, &full]] {
        let parts: Vec<&str> = lists.iter().flat_map(|list| [events, list.as_str()]).collect();
        assert_eq!(load(capture_with_pods(&parts)).unwrap().pods.all().unwrap().len(), 2);
        // A dump never includes PDBs, even with `--complete`.
        let claimed = load_as_complete(&capture_with_pods(&parts));
        assert!(claimed.budgets.all().is_err() && claimed.stateful_sets.all().is_err());
        assert!(load(capture_with_pods(&parts[..4])).unwrap().pods.all().is_err());
    }
}

#[test]
fn recognizes_dump_trailer_and_old_dump_format() {
    let pods = r#"{"apiVersion": "v1", "kind": "PodList", "items": [{"metadata": {"name": "a"}}]}"#;
    for text in [
        format!("{pods}\nCluster info dumped to standard output\n"),
        format!("---\n{pods}\nCluster info dumped to standard output\n"),
    ] {
        assert_eq!(count_pods(&text), 1);
    }
    let old = error_text(r#"{"selfLink": "/api/v1/nodes", "Items": [{"name": "n", "Spec": {}}]}"#);
    assert!(old.contains("kubectl cluster-info dump"), "{old}");
}

fn count_pods(text: &str) -> usize {
    load(text).unwrap().pods.all().unwrap().len()
}

#[test]
fn unrelated_files_in_a_directory_are_skipped() {
    let directory = TempDir::new().unwrap();
    let write = |name: &str, text: &str| fs::write(directory.path().join(name), text).unwrap();
    write("pods.yaml", POD);
    write("alarms.json", "{}");
    write("members.json", "[{\"name\": \"etcd-0\"}]");
    write("version.yaml", "serverVersion: 1.29\n");
    write("metrics.json", "up{job=\"a\"} 1\n");
    write("empty.yaml", "");
    let snapshot = read(&[directory.path().to_owned()], false).unwrap();
    assert_eq!((snapshot.pods.loaded().len(), snapshot.skipped_inputs), (1, 4));
    // A broken file with an `apiVersion` may hold objects, so it is not skipped.
    write("cut.json", "{\"apiVersion\": \"v1\", \"kind\": \"PodList\", \"items\": [{");
    assert!(read(&[directory.path().to_owned()], false).is_err());
}

#[test]
fn comments_above_a_dump_are_skipped() {
    let pods = r#"{"apiVersion": "v1", "kind": "PodList", "items": [{"metadata": {"name": "a"}}]}"#;
    // Only the logs contain invalid UTF-8, and only the JSON reader tolerates it.
    let dump =
        [b"# kubectl cluster-info dump\n\n".to_vec(), cluster_dump(&["app"], false)].concat();
    assert_eq!(load(dump).unwrap().pods.loaded().len(), 1);
    assert_eq!(count_pods(&format!("# mine\n{pods}\n# the end\n")), 1);
    assert_eq!(count_pods(&format!("// mine\n{pods}\n")), 1);
}

#[test]
fn multi_namespace_list_is_complete_despite_event_lists() {
    let events = "{apiVersion: v1, kind: EventList, items: []}";
    let pods = pod_list(&[daemon_set_pod("dns", "n"), daemon_set_pod("sdn", "m")]);
    assert_eq!(load(capture_with_pods(&[events, &pods])).unwrap().pods.all().unwrap().len(), 2);
}

#[test]
fn reads_yaml_with_bare_carriage_returns() {
    let text = format!("# two pods\n{POD}---\n{}", POD.replace("name: ", "name: other-"));
    assert_eq!(load(text.replace('\n', "\r")).unwrap().pods.loaded().len(), 2);
}

#[test]
fn an_error_in_a_pod_template_names_the_field_without_its_value() {
    let error = error_text(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  template:\n    \
         spec:\n      containers:\n      - args: hunter2\n",
    );
    assert!(error.contains("spec.containers[0].args has the wrong type\n"), "{error}");
    assert!(!error.contains("hunter2"), "{error}");
}
