//! Injects faults into every list request of a command. The verdict must stay the same, or become
//! `unknown` and name the cause. It must never improve.

use std::collections::BTreeSet;
use std::process::{Command, Stdio};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use crate::support::api_server::{
    ApiServer, ListRequest, Reply, forbidden_response, http_response, json_response, page_response,
    status_response,
};
use gpustack_ha::cluster::kinds::Kind;
use serde_json::{Value, json};
use tempfile::TempDir;

trials! {
    needs [];
    list_faults_never_improve_the_verdict,
    many_unrelated_objects_do_not_change_the_verdict,
    explain_rbac_matches_the_listed_resources,
}

/// The timeout of one request. A whole run can take longer because of retries.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// A cluster whose drain reads every kind: its pod uses every type of claim and of class.
const ALL_KINDS_CLUSTER: &str = include_str!("faults/everything.yaml");

/// A way in which a list request misbehaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    Unauthorized,
    Forbidden,
    NotFound,
    Gone,
    Busy,
    Broken,
    Truncated,
    Endless,
    Silent,
    Garbage,
    WebPage,
    EmptyPages,
    Nulls,
    Bare,
}

const FAULTS: &[Fault] = &[
    Fault::Unauthorized,
    Fault::Forbidden,
    Fault::NotFound,
    Fault::Gone,
    Fault::Busy,
    Fault::Broken,
    Fault::Truncated,
    Fault::Endless,
    Fault::Silent,
    Fault::Garbage,
    Fault::WebPage,
    Fault::EmptyPages,
    Fault::Nulls,
    Fault::Bare,
];

/// Builds the head of a chunked response, with `text` as its first chunk.
fn start_chunked_response(text: &str) -> Vec<u8> {
    let head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: \
                chunked\r\n\r\n";
    format!("{head}{:x}\r\n{text}\r\n", text.len()).into_bytes()
}

impl Fault {
    /// Returns whether the list is still readable, so that the verdict must not change.
    fn is_harmless(self) -> bool {
        matches!(self, Self::Busy | Self::Nulls)
    }

    /// Returns whether the client retries or waits for a timeout before it gives up.
    fn is_slow(self) -> bool {
        matches!(self, Self::Broken | Self::Truncated | Self::Endless | Self::Silent)
    }

    fn reply(self, request: &ListRequest, objects: &[Value]) -> Reply {
        let list = |token: &str, items: &[Value]| {
            let kind = request.kind.info().kind;
            json!({"kind": format!("{kind}List"), "apiVersion": request.kind.api_version(), "metadata": {"continue": token}, "items": items})
        };
        let kind = request.kind.info().kind;
        let opening = format!(
            "{{\"kind\":\"{kind}List\",\"apiVersion\":\"{}\",\"items\":[",
            request.kind.api_version()
        );
        match self {
            Self::Unauthorized => {
                Reply::Bytes(status_response("401 Unauthorized", "", "Unauthorized"))
            }
            Self::Forbidden => forbidden_response(request),
            Self::NotFound => Reply::Bytes(status_response(
                "404 Not Found",
                "",
                "the server could not find the requested resource",
            )),
            // Serve the first page, then reject every continue token.
            Self::Gone if request.token.is_none() => {
                Reply::Bytes(json_response("200 OK", &list("500", &[])))
            }
            Self::Gone => Reply::Bytes(status_response(
                "410 Gone",
                "",
                "The provided continue parameter is too old",
            )),
            Self::Busy if request.before == 0 => Reply::Bytes(status_response(
                "429 Too Many Requests",
                "Retry-After: 1\r\n",
                "too many requests",
            )),
            Self::Busy => Reply::Normal,
            Self::Broken => Reply::Bytes(status_response(
                "500 Internal Server Error",
                "",
                "etcdserver: request timed out",
            )),
            Self::Truncated => {
                let whole = page_response(request, objects);
                Reply::Bytes(whole[..whole.len() - 3].to_vec())
            }
            Self::Endless => Reply::Endless(
                start_chunked_response(&opening),
                http_chunk(&format!(
                    "{{\"metadata\":{{\"name\":\"x\",\"note\":\"{}\"}}}},",
                    "x".repeat(4000)
                )),
            ),
            Self::Silent => Reply::Hold(Vec::new()),
            Self::Garbage => Reply::Bytes(http_response(
                "200 OK",
                "Content-Type: application/json\r\n",
                "{\"kind\": \u{7}\"items\"",
            )),
            Self::WebPage => Reply::Bytes(http_response(
                "200 OK",
                "Content-Type: text/html\r\n",
                "<html>Log in</html>",
            )),
            Self::EmptyPages => {
                let next =
                    request.token.as_ref().map_or(1, |token| token.parse::<u32>().unwrap() + 1);
                Reply::Bytes(json_response("200 OK", &list(&next.to_string(), &[])))
            }
            Self::Nulls => {
                let mut objects = objects.to_vec();
                for object in &mut objects {
                    object["unknown"] = json!({"field": [1]});
                    for field in ["spec", "status", "metadata"] {
                        if let Value::Object(fields) = &mut object[field] {
                            for absent in [
                                "selector",
                                "ownerReferences",
                                "annotations",
                                "conditions",
                                "taints",
                                "tolerations",
                                "volumes",
                                "replicas",
                                "finalizers",
                            ] {
                                fields.entry(absent).or_insert(Value::Null);
                            }
                            fields.insert("unknownField".to_owned(), json!({"a": null}));
                        }
                    }
                }
                Reply::Bytes(page_response(request, &objects))
            }
            Self::Bare => {
                let mut objects = objects.to_vec();
                let bare = |name: &str| json!({"apiVersion": request.kind.api_version(), "kind": kind, "metadata": {"name": name, "namespace": "app"}});
                objects.push(bare("bare"));
                objects.push(json!({"apiVersion": request.kind.api_version(), "kind": kind, "metadata": {"name": "null", "namespace": "app"}, "spec": null, "status": null}));
                Reply::Bytes(page_response(request, &objects))
            }
        }
    }
}

/// Encodes `text` as one chunk of a chunked HTTP body.
fn http_chunk(text: &str) -> Vec<u8> {
    format!("{:x}\r\n{text}\r\n", text.len()).into_bytes()
}

/// The result of running the binary.
struct Outcome {
    exit: Option<i32>,
    document: Option<Value>,
    errors: String,
    took: Duration,
}

impl Outcome {
    fn verdict(&self) -> &str {
        self.document.as_ref().map_or("none", |document| document["verdict"].as_str().unwrap())
    }
}

fn run(server: &ApiServer, command: &[&str]) -> Outcome {
    let folder = TempDir::new().unwrap();
    let started = Instant::now();
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(command)
        .args(["-o", "json", "--request-timeout", &format!("{}s", REQUEST_TIMEOUT.as_secs())])
        .arg(server.write_kubeconfig(folder.path()))
        .stdin(Stdio::null())
        .output()
        .unwrap();
    Outcome {
        exit: output.status.code(),
        document: serde_json::from_slice(&output.stdout).ok(),
        errors: String::from_utf8_lossy(&output.stderr).into_owned(),
        took: started.elapsed(),
    }
}

fn documents(text: &str) -> Vec<Value> {
    serde_saphyr::from_multiple(text).unwrap()
}

/// Returns what is wrong with the result under `fault`. `full` is the verdict without faults.
fn check_outcome(full: &str, kind: Kind, fault: Fault, outcome: &Outcome) -> Option<String> {
    if outcome.errors.contains("panicked") || !matches!(outcome.exit, Some(0..=3)) {
        return Some(format!("exit {:?}: {}", outcome.exit, outcome.errors));
    }
    // Allow for retry delays, and for a request that times out more than once.
    if outcome.took > Duration::from_secs(90) {
        return Some(format!("took {:?}", outcome.took));
    }
    let Some(document) = &outcome.document else {
        let allowed = kind == Kind::Node
            && !fault.is_harmless()
            && fault != Fault::Bare
            && outcome.exit == Some(3)
            && outcome.errors.starts_with("error: ");
        return (!allowed).then(|| format!("no document: {}", outcome.errors));
    };
    if outcome.verdict() == full {
        return None;
    }
    // The workloads that this fault adds have no Ready replica.
    if fault == Fault::Bare && (full, outcome.verdict()) == ("safe", "at-risk") {
        return None;
    }
    if outcome.verdict() != "unknown" || fault.is_harmless() {
        return Some(format!("{} instead of {full}", outcome.verdict()));
    }
    let plural = kind.info().plural;
    let named = document["notAssessed"].as_array().unwrap().iter().any(|gap| {
        gap["affectsVerdict"] == true
            && gap["why"].as_str().unwrap().contains(plural)
            && (fault != Fault::Forbidden
                || gap["missingRight"]["resource"] == plural
                    && gap["missingRight"]["verb"] == "list"
                    && gap["missingRight"]["group"] == kind.info().group)
    });
    (!named && fault != Fault::Bare)
        .then(|| format!("unknown, and {plural} are not named: {}", document["notAssessed"]))
}

fn list_faults_never_improve_the_verdict() {
    let two_replicas = documents(include_str!("../../examples/two-kueue-replicas.yaml"));
    let unguarded: Vec<Value> = two_replicas
        .iter()
        .filter(|object| object["kind"] != "PodDisruptionBudget")
        .cloned()
        .collect();
    let clusters: [(&str, Vec<Value>, &[&str]); 6] = [
        ("all", documents(ALL_KINDS_CLUSTER), &["drain-preflight", "n1"]),
        ("unsafe", two_replicas.clone(), &["drain-preflight", "cp-1"]),
        ("placement", two_replicas.clone(), &["placement", "-A"]),
        ("pdb", two_replicas.clone(), &["pdb", "-A"]),
        ("no pdb", unguarded, &["pdb", "-A"]),
        ("leases", two_replicas, &["leases", "-A"]),
    ];
    let mut cases = Vec::new();
    for (name, objects, command) in &clusters {
        let server = ApiServer::start(objects.clone(), |_| Reply::Normal);
        let full = run(&server, command);
        let verdict = full.verdict().to_owned();
        assert!(
            ["safe", "at-risk", "unsafe"].contains(&verdict.as_str()),
            "{name}: {verdict} {:?} {}",
            full.document,
            full.errors
        );
        let requested: BTreeSet<Kind> =
            server.requests.lock().unwrap().iter().map(|request| request.kind).collect();
        for kind in requested {
            // Run the slow faults on only one cluster, which covers each kind once.
            let faults = FAULTS.iter().filter(|fault| *name == "all" || !fault.is_slow());
            cases.extend(
                faults.map(|fault| (*name, objects, *command, verdict.clone(), kind, *fault)),
            );
        }
    }
    let (next, problems) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    // Most cases only wait, so use more threads than there are cores.
    std::thread::scope(|scope| {
        for _ in 0..24 {
            scope.spawn(|| {
                while let Some((name, objects, command, full, kind, fault)) =
                    cases.get(next.fetch_add(1, Ordering::Relaxed))
                {
                    let (kind, fault) = (*kind, *fault);
                    let replies = (*objects).clone();
                    let server = ApiServer::start((*objects).clone(), move |request| {
                        match request.kind == kind {
                            true => fault.reply(request, &replies),
                            false => Reply::Normal,
                        }
                    });
                    if let Some(problem) = check_outcome(full, kind, fault, &run(&server, command))
                    {
                        problems
                            .lock()
                            .unwrap()
                            .push(format!("{name}: {kind} {fault:?}: {problem}"));
                    }
                }
            });
        }
    });
    let problems = problems.into_inner().unwrap();
    assert!(problems.is_empty(), "{} of {}:\n{}", problems.len(), cases.len(), problems.join("\n"));
}

fn many_unrelated_objects_do_not_change_the_verdict() {
    let objects = documents(include_str!("../../examples/two-kueue-replicas.yaml"));
    let server = ApiServer::start(objects.clone(), |_| Reply::Normal);
    let full = run(&server, &["drain-preflight", "cp-1"]).verdict().to_owned();
    for kind in [Kind::Pod, Kind::PodDisruptionBudget, Kind::Lease, Kind::ReplicaSet] {
        let objects = objects.clone();
        let more = objects.clone();
        let server = ApiServer::start(objects, move |request| {
            if request.kind != kind || request.node.is_some() {
                return Reply::Normal;
            }
            // The real objects are on the last page.
            let number: usize = request.token.as_ref().map_or(0, |token| token.parse().unwrap());
            let (items, token) = if number == 200 {
                let first = ListRequest { token: None, ..request.clone() };
                return Reply::Bytes(page_response(&first, &more));
            } else {
                let namespace = request.namespace.as_deref().unwrap_or("crowd");
                let item = |index: usize| json!({"metadata": {"name": format!("x-{number}-{index}"), "namespace": namespace, "labels": {"app": "crowd"}}});
                ((0..500).map(item).collect::<Vec<_>>(), (number + 1).to_string())
            };
            let info = kind.info();
            Reply::Bytes(json_response(
                "200 OK",
                &json!({"kind": format!("{}List", info.kind), "apiVersion": kind.api_version(), "metadata": {"continue": token}, "items": items}),
            ))
        });
        let outcome = run(&server, &["drain-preflight", "cp-1"]);
        assert_eq!(outcome.verdict(), full, "{kind}: {}", outcome.errors);
        assert!(
            server.requests.lock().unwrap().iter().filter(|request| request.kind == kind).count()
                > 200,
            "{kind}"
        );
        let text = outcome.document.unwrap().to_string();
        assert!(!text.contains("x-0-0") && !text.contains("cannot list"), "{kind}: {text}");
    }
}

fn explain_rbac_matches_the_listed_resources() {
    let objects = documents(ALL_KINDS_CLUSTER);
    let server = ApiServer::start(objects, |_| Reply::Normal);
    run(&server, &["drain-preflight", "n1"]);
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(["drain-preflight", "--explain-rbac"])
        .output()
        .unwrap();
    let role: Value = serde_saphyr::from_str(&String::from_utf8(output.stdout).unwrap()).unwrap();
    let mut printed = BTreeSet::new();
    for rule in role["rules"].as_array().unwrap() {
        assert_eq!(rule["verbs"], json!(["list"]));
        for resource in rule["resources"].as_array().unwrap() {
            printed.insert((rule["apiGroups"][0].to_string(), resource.to_string()));
        }
    }
    // The test server does not log the request for kubeadm's ConfigMap, because ConfigMap is not a
    // snapshot kind.
    assert!(printed.remove(&(json!("").to_string(), json!("configmaps").to_string())));
    // These kinds are read only if the cluster shows signs of using them.
    for (group, plural) in [
        ("karpenter.sh", "nodeclaims"),
        ("karpenter.sh", "nodepools"),
        ("longhorn.io", "replicas"),
        ("longhorn.io", "settings"),
        ("cluster.x-k8s.io", "machines"),
        ("gateway.networking.k8s.io", "httproutes"),
        ("gateway.networking.k8s.io", "grpcroutes"),
        ("inference.networking.k8s.io", "inferencepools"),
        ("inference.networking.x-k8s.io", "inferencepools"),
        ("leaderworkerset.x-k8s.io", "leaderworkersets"),
        ("ray.io", "rayservices"),
        ("postgresql.cnpg.io", "clusters"),
    ] {
        assert!(printed.remove(&(json!(group).to_string(), json!(plural).to_string())));
    }
    let requested: BTreeSet<_> = server
        .requests
        .lock()
        .unwrap()
        .iter()
        .map(|request| request.kind.info())
        .map(|info| (json!(info.group).to_string(), json!(info.plural).to_string()))
        .collect();
    assert_eq!(requested, printed);
}
