//! Runs commands through a proxy that throttles or fails, and with roles that lack a list.

use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use gpustack_ha::cluster::kinds::Kind;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::proxy::{Action, Protocol, Proxy, Request, for_each_protocol, write_kubeconfig};
use crate::support::api_server::{
    ApiServer, Reply, forbidden_response, http_response, json_response, status_response,
};
use crate::support::unread::{ADMISSION_KINDS, asks_for_room};

trials! {
    needs [];
    a_forbidden_list_gives_no_advice_for_room,
    a_failed_list_is_named_and_gives_no_advice_for_room,
    a_limit_of_six_requests_changes_no_answer,
    unlisted_workloads_of_gpustack_are_not_overlooked,
    a_slow_gateway_timeout_is_reported_within_a_minute,
    the_target_of_a_redirect_is_shown,
    reads_follow_a_redirect_but_dry_runs_do_not,
    unread_pdbs_are_not_shown_as_missing,
    eight_seconds_of_throttling_change_no_answer,
    a_dropped_first_connection_changes_no_answer,
    an_expired_token_is_reported_although_a_request_is_dropped,
    a_server_that_fails_every_request_is_reported_within_a_minute,
    a_refusal_by_the_proxy_is_quoted,
    a_throttled_dry_run_is_repeated,
    a_dry_run_that_stays_throttled_blames_no_webhook,
    an_unimplemented_request_is_not_repeated,
}

const DRAIN: &str = "drain-preflight NODE";

const DRY_RUN: &str = "drain-preflight NODE --dry-run=server";

/// GPUStack with the values of its chart.
pub fn cluster() -> Vec<Value> {
    serde_saphyr::from_multiple(include_str!("../../examples/gpustack.yaml")).unwrap()
}

pub fn healthy_server() -> ApiServer {
    ApiServer::start(cluster(), |_| Reply::Normal)
}

#[derive(Debug, PartialEq)]
struct Answer {
    exit: Option<i32>,
    /// Standard output, then standard error.
    text: String,
}

fn ask(proxy: &Proxy, line: &str) -> Answer {
    let folder = TempDir::new().unwrap();
    let kubeconfig = folder.path().join("kubeconfig");
    write_kubeconfig(&kubeconfig, &[("prod", proxy)], &json!({"token": "secret"}));
    let objects = cluster();
    let node = objects.iter().find_map(|object| object["spec"]["nodeName"].as_str()).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(line.replace("NODE", node).split(' '))
        .env_clear()
        .env("KUBECONFIG", kubeconfig)
        .env("COLUMNS", "1000")
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    Answer { exit: output.status.code(), text: text.replace(&proxy.address, "the proxy") }
}

fn ask_directly(server: &ApiServer, line: &str) -> Answer {
    ask(&Proxy::start(server, Protocol::Http1, |_| Action::Forward), line)
}

fn forbidding_server(objects: Vec<Value>, kind: Kind) -> ApiServer {
    ApiServer::start(objects, move |request| {
        if request.kind == kind { forbidden_response(request) } else { Reply::Normal }
    })
}

fn too_many_requests() -> Action {
    Action::Answer(status_response("429 Too Many Requests", "Retry-After: 1\r\n", "try again"))
}

fn a_forbidden_list_gives_no_advice_for_room() {
    let without = |kind| forbidding_server(cluster(), kind);
    for line in ["placement", "verify", "values generate"] {
        let full = ask_directly(&healthy_server(), line);
        assert!(!asks_for_room(&full.text), "{}", full.text);
        let check = |kind, protocol| {
            let answer = ask(&Proxy::start(&without(kind), protocol, |_| Action::Forward), line);
            assert!(!asks_for_room(&answer.text), "{line} without {kind}: {}", answer.text);
            assert_eq!(answer.exit, full.exit, "{line} without {kind}: {}", answer.text);
        };
        ADMISSION_KINDS.into_iter().for_each(|kind| check(kind, Protocol::Http2));
        for_each_protocol(|protocol| check(Kind::ResourceQuota, protocol));
        let Answer { text, .. } = ask_directly(&without(Kind::Service), line);
        assert!(!asks_for_room(&text), "{line} without Services: {text}");
    }
}

fn a_failed_list_is_named_and_gives_no_advice_for_room() {
    let server = ApiServer::start(cluster(), |request| match request.kind {
        Kind::ResourceQuota => Reply::Bytes(status_response("400 Bad Request", "", "no route")),
        _ => Reply::Normal,
    });
    for line in ["placement", "verify", "values generate"] {
        let Answer { text, .. } = ask_directly(&server, line);
        assert!(!asks_for_room(&text), "{line}: {text}");
        assert!(line == "values generate" || text.contains("resourcequotas"), "{line}: {text}");
    }
}

fn a_limit_of_six_requests_changes_no_answer() {
    let server = healthy_server();
    for line in ["audit", DRAIN, "placement", "verify", "leases", "pdb"] {
        let full = ask_directly(&server, line);
        for_each_protocol(|protocol| {
            let proxy = Proxy::start(&server, protocol, |request| match request.forwarding {
                ..6 => Action::Forward,
                _ => too_many_requests(),
            });
            assert_eq!(ask(&proxy, line), full, "{line}");
        });
    }
}

fn eight_seconds_of_throttling_change_no_answer() {
    let server = healthy_server();
    let full = ask_directly(&server, DRAIN);
    for_each_protocol(|protocol| {
        let started = Instant::now();
        let proxy = Proxy::start(&server, protocol, move |_| match started.elapsed().as_secs() {
            ..8 => too_many_requests(),
            _ => Action::Forward,
        });
        assert_eq!(ask(&proxy, DRAIN), full);
    });
}

fn a_dropped_first_connection_changes_no_answer() {
    let server = healthy_server();
    let full = ask_directly(&server, DRAIN);
    for_each_protocol(|protocol| {
        let has_dropped = AtomicBool::new(false);
        let proxy = Proxy::start(&server, protocol, move |request| {
            let drops = request.path == "/version" && !has_dropped.swap(true, Ordering::Relaxed);
            if drops { Action::HangUp } else { Action::Forward }
        });
        assert_eq!(ask(&proxy, DRAIN), full);
    });
}

/// The API server sends GOAWAY with a 401, which drops the requests that it has not begun.
fn an_expired_token_is_reported_although_a_request_is_dropped() {
    let server = healthy_server();
    for_each_protocol(|protocol| {
        let proxy = Proxy::start(&server, protocol, |request| match request.path.as_str() {
            "/version" => Action::HangUp,
            _ => Action::Answer(status_response("401 Unauthorized", "", "Unauthorized")),
        });
        let Answer { exit, text } = ask(&proxy, "placement");
        assert_eq!(exit, Some(3), "{text}");
        assert!(text.contains("the token has expired") && !text.contains("network"), "{text}");
    });
}

fn a_server_that_fails_every_request_is_reported_within_a_minute() {
    let failures = [
        ("503 Service Unavailable", ""),
        ("429 Too Many Requests", ""),
        ("429 Too Many Requests", "Retry-After: 3600\r\n"),
    ];
    let server = healthy_server();
    std::thread::scope(|scope| {
        for (status, headers) in failures {
            for protocol in [Protocol::Http1, Protocol::Http2] {
                let proxy = Proxy::start(&server, protocol, move |_| {
                    Action::Answer(status_response(status, headers, "not now"))
                });
                scope.spawn(move || {
                    let started = Instant::now();
                    let Answer { exit, text } = ask(&proxy, "audit");
                    assert!(started.elapsed() < Duration::from_secs(60), "{protocol:?}: {text}");
                    assert!(exit == Some(3) && text.contains(status), "{protocol:?}: {text}");
                });
            }
        }
    });
}

fn a_refusal_by_the_proxy_is_quoted() {
    let proxy = Proxy::start(&healthy_server(), Protocol::Http2, |request| {
        if !request.path.starts_with("/api/v1/pods") {
            return Action::Forward;
        }
        Action::Answer(status_response("403 Forbidden", "", "exceeded connection limit"))
    });
    let Answer { text, .. } = ask(&proxy, DRAIN);
    assert!(text.contains("exceeded connection limit") && !text.contains("permission"), "{text}");
}

fn is_eviction(request: &Request) -> bool {
    request.path.contains("/eviction")
}

/// Admits each eviction, unless `throttles` returns true.
fn evicting_proxy(
    protocol: Protocol,
    throttles: impl Fn() -> bool + Send + Sync + 'static,
) -> Proxy {
    Proxy::start(&healthy_server(), protocol, move |request| {
        if !is_eviction(request) {
            Action::Forward
        } else if throttles() {
            too_many_requests()
        } else {
            Action::Answer(json_response("201 Created", &json!({"status": "Success"})))
        }
    })
}

fn a_throttled_dry_run_is_repeated() {
    let full = ask(&evicting_proxy(Protocol::Http1, || false), DRY_RUN);
    for_each_protocol(|protocol| {
        let evictions = Arc::new(AtomicUsize::new(0));
        let counter = evictions.clone();
        let proxy = evicting_proxy(protocol, move || counter.fetch_add(1, Ordering::Relaxed) == 0);
        assert_eq!(ask(&proxy, DRY_RUN), full);
        assert!(evictions.load(Ordering::Relaxed) > 1);
    });
}

fn a_dry_run_that_stays_throttled_blames_no_webhook() {
    let proxy = evicting_proxy(Protocol::Http2, || true);
    let Answer { text, .. } = ask(&proxy, &format!("{DRY_RUN} -o json"));
    assert!(!text.contains("webhook-blocks-eviction"), "{text}");
    assert!(text.contains("429 Too Many Requests"), "{text}");
}

fn an_unimplemented_request_is_not_repeated() {
    let count = Arc::new(AtomicUsize::new(0));
    let counter = count.clone();
    let proxy = Proxy::start(&healthy_server(), Protocol::Http2, move |request| {
        if !request.path.starts_with("/api/v1/nodes") {
            return Action::Forward;
        }
        counter.fetch_add(1, Ordering::Relaxed);
        Action::Answer(http_response("501 Not Implemented", "", ""))
    });
    assert!(ask(&proxy, "placement").text.contains("501"));
    assert_eq!(count.load(Ordering::Relaxed), 1);
}

fn unlisted_workloads_of_gpustack_are_not_overlooked() {
    let mut objects = cluster();
    let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "gpustack-server", "controller": true});
    objects.push(json!({
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "gpustack-server-0", "namespace": "gpustack-system", "ownerReferences": [owner]},
        "spec": {"nodeName": "cp-1"},
        "status": {"phase": "Running"},
    }));
    for line in ["placement -o json", "verify -o json"] {
        let answer = ask_directly(&forbidding_server(objects.clone(), Kind::StatefulSet), line);
        let document: Value = serde_json::from_str(&answer.text).unwrap();
        let is_named = document["notAssessed"].as_array().unwrap().iter().any(|gap| {
            gap["affectsVerdict"] == true && gap["missingRight"]["resource"] == "statefulsets"
        });
        assert!(is_named, "{line}: {}", document["notAssessed"]);

        let answer = ask_directly(&forbidding_server(cluster(), Kind::Deployment), line);
        assert!(answer.text.contains("cannot look for the GPUStack installation"), "{answer:?}");
    }
}

fn a_slow_gateway_timeout_is_reported_within_a_minute() {
    let proxy = Proxy::start(&healthy_server(), Protocol::Http1, |_| {
        Action::AnswerAfter(Duration::from_secs(15), http_response("504 Gateway Timeout", "", ""))
    });
    let started = Instant::now();
    let Answer { text, .. } = ask(&proxy, "verify");
    assert!(started.elapsed() < Duration::from_secs(60) && text.contains("504"), "{text}");
}

fn the_target_of_a_redirect_is_shown() {
    let proxy = Proxy::start(&healthy_server(), Protocol::Http2, |_| {
        Action::Answer(http_response("302 Found", "Location: /login?state=secret\r\n", ""))
    });
    let Answer { text, .. } = ask(&proxy, "placement");
    assert!(text.contains("it redirects to /login (302 Found)"), "{text}");
}

fn reads_follow_a_redirect_but_dry_runs_do_not() {
    let server = healthy_server();
    let full = ask_directly(&server, DRAIN);
    let redirect = |location: String| {
        let header = format!("Location: {location}\r\n");
        Action::Answer(http_response("307 Temporary Redirect", &header, ""))
    };
    for_each_protocol(|protocol| {
        let proxy = Proxy::start(&server, protocol, move |request| {
            if request.path.contains("moved=1") {
                return Action::Forward;
            }
            let separator = if request.path.contains('?') { '&' } else { '?' };
            redirect(format!("{}{separator}moved=1", request.path))
        });
        assert_eq!(ask(&proxy, DRAIN), full);
    });

    let was_followed = Arc::new(AtomicBool::new(false));
    let flag = was_followed.clone();
    let proxy = Proxy::start(&server, Protocol::Http2, move |request| {
        flag.fetch_or(request.path == "/moved", Ordering::Relaxed);
        if is_eviction(request) { redirect("/moved".to_owned()) } else { Action::Forward }
    });
    let Answer { text, .. } = ask(&proxy, &format!("{DRY_RUN} -o json"));
    assert!(text.contains("it redirects to /moved"), "{text}");
    assert!(!was_followed.load(Ordering::Relaxed));
}

fn unread_pdbs_are_not_shown_as_missing() {
    let server = forbidding_server(cluster(), Kind::PodDisruptionBudget);
    let Answer { text, .. } = ask_directly(&server, "verify");
    assert!(!text.contains("no PDB"), "{text}");
    assert!(text.contains("not fully checked"), "{text}");
}
