use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpListener};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use bytes::Bytes;
use http::{Request, Response};
use kube::Client;
use kube::client::Body;
use serde_json::json;

use super::binary::{BinaryDecoder, MEDIA_TYPE};
use super::decode::{BodyReceiver, ListDecoder, ListPage, MIN_REPARSE_BYTES};
use super::fault::RequestError;
use super::json::JsonDecoder;
use super::list::MAX_RESTARTS;
use super::paths::percent_encode;
use super::retry::{MAX_RETRIES, MAX_THROTTLED_RETRIES};
use super::{ApiReader, ListError};
use crate::cluster::connect::{AuthMethod, ConnectError, Connection};
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::protobuf::encode::{self as binary, encode_page, wrap_in_envelope};
use crate::cluster::protobuf::fields::{POD, STATUS};
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot};

/// A response: status, headers and body.
type MockResponse = (u16, Vec<(&'static str, &'static str)>, String);

fn json_response(body: impl Into<String>) -> MockResponse {
    (200, vec![("content-type", "application/json")], body.into())
}

fn to_bytes(bytes: impl AsRef<[u8]>) -> Bytes {
    Bytes::copy_from_slice(bytes.as_ref())
}

fn status_response(code: u16, message: &str) -> MockResponse {
    let body = format!(
        r#"{{"kind":"Status","apiVersion":"v1","status":"Failure","message":"{message}","code":{code}}}"#
    );
    (code, vec![("content-type", "application/json")], body)
}

fn pod_list_response(names: &[&str], token: &str) -> MockResponse {
    let items: Vec<String> = names
        .iter()
        .map(|name| format!(r#"{{"metadata":{{"name":"{name}","namespace":"ns"}}}}"#))
        .collect();
    json_response(format!(
        r#"{{"kind":"PodList","apiVersion":"v1","metadata":{{"resourceVersion":"1","continue":"{token}"}},"items":[{}]}}"#,
        items.join(",")
    ))
}

/// Creates a mock server that records requests, and computes the response to the nth one.
fn mock_server(
    answer: impl Fn(usize, &str) -> MockResponse + Send + Sync + 'static,
) -> (ApiReader, Arc<Mutex<Vec<String>>>) {
    let requests = Arc::new(Mutex::new(Vec::new()));
    let (recorded, answer) = (requests.clone(), Arc::new(answer));
    let service = tower::service_fn(move |request: Request<Body>| {
        assert_eq!(request.method(), http::Method::GET, "nothing but GET is ever sent");
        let path = request.uri().to_string();
        let index = {
            let mut recorded = recorded.lock().unwrap();
            recorded.push(path.clone());
            recorded.len() - 1
        };
        let (code, headers, body) = answer(index, &path);
        let mut response = Response::builder().status(code);
        for (name, value) in headers {
            response = response.header(name, value);
        }
        let response = response.body(Body::from(body.into_bytes()));
        async move { response }
    });
    (reader(Client::new(service, "default")), requests)
}

fn reader(client: Client) -> ApiReader {
    let connection = Connection {
        client,
        context: Some("test".to_owned()),
        server: "https://test".to_owned(),
        timeout: Some(Duration::from_secs(5)),
        credential: AuthMethod::Token,
        proxy: None,
        slots: Arc::default(),
    };
    let mut reader = ApiReader::new(connection, 0);
    reader.retries.first_pause = Duration::from_millis(1);
    reader
}

/// Starts a loopback server that sends `bytes` for each request. `keep` leaves the connection open.
fn raw_server(bytes: Vec<u8>, keep: bool) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        let mut kept = Vec::new();
        for stream in listener.incoming() {
            let Ok(mut stream) = stream else { return };
            let mut buffer = [0; 4096];
            let _ = stream.read(&mut buffer);
            let _ = stream.write_all(&bytes);
            if keep {
                kept.push(stream);
            }
        }
    });
    address
}

fn socket_reader(address: SocketAddr) -> ApiReader {
    let mut config = kube::Config::new(format!("http://{address}").parse().unwrap());
    config.default_retry = false;
    config.root_cert = Some(Vec::new());
    reader(Client::try_from(config).unwrap())
}

async fn list_pods(reader: &ApiReader) -> Result<Listings, ListError> {
    reader.list(Kind::Pod, &Scope::Cluster, None).await
}

async fn listed_pod_names(reader: &ApiReader) -> Vec<String> {
    list_pods(reader)
        .await
        .unwrap()
        .pods
        .all()
        .unwrap()
        .iter()
        .map(|pod| pod.metadata.name.clone())
        .collect()
}

async fn not_read_reason(reader: &ApiReader) -> NotReadReason {
    match list_pods(reader).await {
        Err(ListError::NotRead(missing)) => missing.reason,
        other => panic!("{other:?}"),
    }
}

async fn failure_message(reader: &ApiReader) -> String {
    match not_read_reason(reader).await {
        NotReadReason::Failed(message) => message,
        other => panic!("{other:?}"),
    }
}

#[tokio::test]
async fn pages_are_followed_to_the_last() {
    let (reader, requests) = mock_server(|index, _| match index {
        0 => pod_list_response(&["a", "b"], "next/=&"),
        1 => pod_list_response(&[], "other"),
        _ => pod_list_response(&["c"], ""),
    });
    assert_eq!(listed_pod_names(&reader).await, ["a", "b", "c"]);
    assert_eq!(
        *requests.lock().unwrap(),
        [
            "/api/v1/pods?limit=2000",
            "/api/v1/pods?limit=2000&continue=next%2F%3D%26",
            "/api/v1/pods?limit=2000&continue=other"
        ]
    );
    assert_eq!(request_count(&reader), 3);
    assert!(reader.request_stats().iter().any(|stats| stats.bytes > 200));
}

/// Returns the requested page of a list that has eight pages with one pod each.
fn numbered_page(path: &str) -> MockResponse {
    match path.split_once("continue=p").map_or("0", |(_, page)| page) {
        "7" => pod_list_response(&["pod-7"], ""),
        page => pod_list_response(
            &[&format!("pod-{page}")],
            &format!("p{}", page.parse::<u32>().unwrap() + 1),
        ),
    }
}

#[tokio::test]
async fn truncated_page_is_retried() {
    // Truncate once before the continue token and once after it.
    for length in [20, 110] {
        let seen = Mutex::new(BTreeSet::new());
        let (reader, requests) = mock_server(move |_, path| {
            let (code, headers, mut body) = numbered_page(path);
            if seen.lock().unwrap().insert(path.to_owned()) {
                body.truncate(length);
            }
            (code, headers, body)
        });
        let expected: Vec<String> = (0..8).map(|page| format!("pod-{page}")).collect();
        assert_eq!(listed_pod_names(&reader).await, expected);
        assert_eq!(requests.lock().unwrap().len(), 16);
    }
    let (reader, _) = mock_server(move |_, path| {
        let (code, headers, mut body) = numbered_page(path);
        body.truncate(if path.ends_with("p3") { 110 } else { body.len() });
        (code, headers, body)
    });
    assert!(failure_message(&reader).await.contains("broke off"));
}

#[tokio::test]
async fn requests_carry_scope_and_selector() {
    let (reader, requests) = mock_server(|_, _| pod_list_response(&["a"], ""));
    let node = Scope::Node("cp-1".to_owned());
    let list = reader.list(Kind::Pod, &node, None).await.unwrap();
    assert!(list.pods.on_node("cp-1").is_ok());
    assert!(list.pods.all().is_err());
    let namespace = Scope::Namespace("../../x y".to_owned());
    let list = reader.list(Kind::Pod, &namespace, Some("a=b,c in (d)")).await.unwrap();
    assert_eq!(list.count(Kind::Pod), 1);
    assert!(!list.was_attempted(Kind::Pod), "a part of a list is not the list");
    assert_eq!(
        *requests.lock().unwrap(),
        [
            "/api/v1/pods?limit=2000&fieldSelector=spec.nodeName%3Dcp-1",
            "/api/v1/namespaces/..%2F..%2Fx%20y/pods?limit=2000&labelSelector=a%3Db%2Cc%20in%20%28d%29"
        ]
    );
    assert_eq!(percent_encode(".."), "%2E%2E");
}

#[tokio::test]
async fn cluster_wide_list_replaces_partial_lists() {
    let (reader, _) = mock_server(|_, path| match path.contains("fieldSelector") {
        true => pod_list_response(&["a", "gone"], ""),
        false => pod_list_response(&["a", "new"], ""),
    });
    let mut snapshot = Snapshot::default();
    for scope in [Scope::Node("n".to_owned()), Scope::Cluster] {
        reader.read(&[(Kind::Pod, scope)], &mut snapshot).await.unwrap();
    }
    let names: Vec<&str> =
        snapshot.pods.loaded().iter().map(|pod| pod.metadata.name.as_str()).collect();
    assert_eq!(names, ["a", "new"]);
}

#[tokio::test]
async fn rejected_credentials_are_fatal() {
    let (reader, _) = mock_server(|_, _| status_response(401, "Unauthorized"));
    match list_pods(&reader).await {
        Err(ListError::Connect(error @ ConnectError::Unauthorized { .. })) => {
            assert!(error.hint().unwrap().to_string().contains("expired"))
        }
        other => panic!("{other:?}"),
    }
    assert!(reader.start_snapshot(&[]).await.is_err());
    let mut snapshot = Snapshot::default();
    assert!(
        reader
            .read(&[(Kind::Node, Scope::Cluster), (Kind::Pod, Scope::Cluster)], &mut snapshot)
            .await
            .is_err()
    );

    // After a successful request, a 401 fails only the current list.
    let (reader, _) = mock_server(|index, _| {
        if index == 0 {
            pod_list_response(&["a"], "")
        } else {
            status_response(401, "Unauthorized")
        }
    });
    assert_eq!(listed_pod_names(&reader).await, ["a"]);
    assert!(failure_message(&reader).await.contains("401"));
}

#[tokio::test]
async fn denied_impersonation_is_fatal_unless_some_list_succeeds() {
    let denied = || status_response(403, "forbidden: User 'b' cannot impersonate-on:user-info:get");
    let wanted = [(Kind::Node, Scope::Cluster), (Kind::Pod, Scope::Cluster)];
    let (reader, _) = mock_server(move |_, _| denied());
    let mut snapshot = reader.start_snapshot(&[]).await.unwrap();
    let error = reader.read(&wanted, &mut snapshot).await.unwrap_err();
    assert!(matches!(error, ConnectError::Impersonation { .. }), "{error:?}");

    let (reader, _) =
        mock_server(
            move |_, path| {
                if path.contains("pods") { pod_list_response(&["a"], "") } else { denied() }
            },
        );
    let mut snapshot = reader.start_snapshot(&[]).await.unwrap();
    reader.read(&wanted, &mut snapshot).await.unwrap();
    assert_eq!(snapshot.pods.all().unwrap().len(), 1);
    assert!(matches!(snapshot.nodes.all().unwrap_err().reason, NotReadReason::Failed(_)));
}

#[tokio::test]
async fn a_forbidden_list_is_not_an_empty_one() {
    let (reader, _) = mock_server(|_, path| {
        if path.starts_with("/api/v1/nodes") {
            status_response(403, "nodes is forbidden")
        } else {
            pod_list_response(&["a"], "")
        }
    });
    let mut snapshot = Snapshot::default();
    reader
        .read(&[(Kind::Node, Scope::Cluster), (Kind::Pod, Scope::Cluster)], &mut snapshot)
        .await
        .unwrap();
    assert_eq!(snapshot.nodes.all().unwrap_err().reason, NotReadReason::Forbidden);
    assert_eq!(snapshot.pods.all().unwrap().len(), 1);

    // A 403 from a proxy says nothing about RBAC.
    let (reader, _) = mock_server(|_, _| {
        (403, vec![("content-type", "text/html")], "<h1>blocked</h1>".to_owned())
    });
    assert!(failure_message(&reader).await.contains("blocked"));
}

/// Creates a mock server that serves only discovery. `resources` maps each group version to its
/// resources.
fn discovery_server(
    groups: &'static str,
    resources: &'static [(&'static str, &'static str)],
) -> ApiReader {
    let (reader, _) = mock_server(move |_, path| {
        if path == "/apis" {
            return json_response(format!(r#"{{"kind":"APIGroupList","groups":[{groups}]}}"#));
        }
        match resources.iter().find(|(version, _)| path == format!("/apis/{version}")) {
            Some((version, names)) => json_response(format!(
                r#"{{"kind":"APIResourceList","groupVersion":"{version}","resources":[{names}]}}"#
            )),
            None => (404, vec![("content-type", "text/plain")], "404 page not found".to_owned()),
        }
    });
    reader
}

#[tokio::test]
async fn not_found_means_empty_only_if_no_version_serves_the_kind() {
    const OTHER_RESOURCE: &str = r#"{"name":"podsecuritypolicies"}"#;
    const PDB_RESOURCE: &str = r#"{"name":"poddisruptionbudgets"}"#;
    let budgets = async |reader: ApiReader| {
        reader.list(Kind::PodDisruptionBudget, &Scope::Cluster, None).await
    };
    let no_group =
        budgets(discovery_server(r#"{"name":"apps","versions":[]}"#, &[])).await.unwrap();
    assert_eq!(no_group.budgets.all().unwrap().len(), 0);

    let both = r#"{"name":"policy","versions":[{"version":"v1"},{"version":"v1beta1"}]}"#;
    let nowhere = budgets(discovery_server(
        both,
        &[("policy/v1", OTHER_RESOURCE), ("policy/v1beta1", OTHER_RESOURCE)],
    ))
    .await
    .unwrap();
    assert_eq!(nowhere.budgets.all().unwrap().len(), 0);
    for there in [
        &[("policy/v1", PDB_RESOURCE), ("policy/v1beta1", OTHER_RESOURCE)],
        &[("policy/v1", OTHER_RESOURCE), ("policy/v1beta1", PDB_RESOURCE)],
        // An empty discovery document proves nothing.
        &[("policy/v1", ""), ("policy/v1beta1", OTHER_RESOURCE)],
        &[("policy/v1", OTHER_RESOURCE), ("policy/v2", OTHER_RESOURCE)],
    ] {
        assert!(
            matches!(budgets(discovery_server(both, there)).await, Err(ListError::NotRead(_))),
            "{there:?}"
        );
    }
    // Core kinds always exist, and a server without group discovery proves nothing.
    assert!(failure_message(&discovery_server("", &[])).await.contains("404"));
    let (mute, _) = mock_server(|_, _| (404, vec![], String::new()));
    assert!(matches!(budgets(mute).await, Err(ListError::NotRead(_))));
}

#[tokio::test]
async fn expired_list_is_restarted() {
    let (reader, requests) = mock_server(|index, _| match index {
        0 => pod_list_response(&["gone"], "t1"),
        1 => status_response(410, "too old"),
        2 => pod_list_response(&["a"], "t2"),
        _ => pod_list_response(&["b"], ""),
    });
    assert_eq!(listed_pod_names(&reader).await, ["a", "b"]);
    assert_eq!(requests.lock().unwrap()[2], "/api/v1/pods?limit=2000");

    let (reader, requests) = mock_server(|_, path| {
        if path.contains("continue") {
            status_response(410, "too old")
        } else {
            pod_list_response(&["a"], "t")
        }
    });
    assert!(failure_message(&reader).await.contains("expired"));
    assert_eq!(requests.lock().unwrap().len(), 2 * (MAX_RESTARTS as usize + 1));
}

#[tokio::test]
async fn retry_after_is_honored() {
    let (reader, _) = mock_server(|index, _| match index {
        0 => {
            let (code, mut headers, body) = status_response(429, "too many requests");
            headers.push(("retry-after", "1"));
            (code, headers, body)
        }
        _ => pod_list_response(&["a"], ""),
    });
    let started = Instant::now();
    assert_eq!(listed_pod_names(&reader).await, ["a"]);
    assert!(started.elapsed() >= Duration::from_secs(1));
}

#[tokio::test]
async fn other_lists_stop_retrying_once_one_has_run_out() {
    let (reader, requests) = mock_server(|_, _| status_response(429, "too many requests"));
    assert!(failure_message(&reader).await.contains("429"));
    assert_eq!(requests.lock().unwrap().len(), MAX_THROTTLED_RETRIES as usize + 1);
    assert!(failure_message(&reader).await.contains("429"));
    assert_eq!(requests.lock().unwrap().len(), MAX_THROTTLED_RETRIES as usize + 2);
}

#[tokio::test]
async fn server_errors_are_retried_up_to_a_limit() {
    let (reader, _) = mock_server(|index, _| {
        if index < 2 { status_response(500, "etcd") } else { pod_list_response(&["a"], "") }
    });
    assert_eq!(listed_pod_names(&reader).await, ["a"]);
    let (reader, requests) = mock_server(|_, _| status_response(500, "etcd is down"));
    assert!(failure_message(&reader).await.contains("etcd is down"));
    assert_eq!(requests.lock().unwrap().len(), MAX_RETRIES as usize + 1);
    let (reader, _) = mock_server(|_, _| (503, vec![], "<html>no backend</html>".to_owned()));
    assert!(matches!(reader.start_snapshot(&[]).await, Err(ConnectError::Unreachable { .. })));
}

#[tokio::test]
async fn a_bad_request_is_not_repeated() {
    let (reader, requests) = mock_server(|_, _| status_response(400, "unable to parse selector"));
    assert!(failure_message(&reader).await.contains("unable to parse"));
    assert_eq!(requests.lock().unwrap().len(), 1);
}

#[tokio::test]
async fn malformed_list_is_rejected() {
    for (body, expected_text) in [
        ("", "ends after 0"),
        ("{", "ends after 0"),
        ("nonsense", "not a JSON list"),
        ("[]", "not a JSON list"),
        ("{}", "not a PodList"),
        (r#"{"kind":"PodList"}"#, "not a PodList"),
        (r#"{"items":[]}"#, "not a PodList"),
        (r#"{"kind":"NodeList","items":[]}"#, "NodeList"),
        (r#"{"kind":"Status","items":[]}"#, "Status"),
        (r#"{"kind":"PodList","items":{}}"#, "invalid type"),
        (r#"{"kind":"PodList","items":[1]}"#, "object 1"),
        (r#"{"kind":"PodList","items":[null]}"#, "object 1"),
        (r#"{"kind":"PodList","items":[{},{"spec":{"containers":{}}}]}"#, "object 2"),
        (r#"{"kind":"PodList","items":[{}],"items":[]}"#, "twice"),
        (r#"{"kind":"PodList","items":[{}]} trailing"#, "not a JSON list"),
        (r#"{"kind":"PodList","items":[{}"#, "ends after 1"),
        (r#"{"kind":"PodList","items":[{}]"#, "ends after 1"),
        (r#"{"kind":"PodList","items":[{"metadata":{"name":"a"#, "ends after 0"),
        (r#"{"kind":"PodList","metadata":{"continue":7},"items":[]}"#, "invalid type"),
        ("{\"kind\":\"PodList\",\"items\":[{\"metadata\":{\"name\":\"\u{1}\"}}]}", "object 1"),
    ] {
        let (reader, _) = mock_server(move |_, _| json_response(body));
        let message = failure_message(&reader).await;
        assert!(message.contains(expected_text), "{body}: {message}");
    }
    let deep = format!(
        r#"{{"kind":"PodList","other":{0}{1},"items":[{{"spec":{0}{1}}}]}}"#,
        "[".repeat(5000),
        "]".repeat(5000)
    );
    let (reader, _) = mock_server(move |_, _| json_response(deep.clone()));
    assert!(failure_message(&reader).await.contains("cannot be read"));
}

#[tokio::test]
async fn html_response_is_rejected() {
    let page = || {
        (200, vec![("content-type", "text/html; charset=utf-8")], "<html>log in</html>".to_owned())
    };
    let (reader, _) = mock_server(move |_, _| page());
    assert!(matches!(
        list_pods(&reader).await,
        Err(ListError::Connect(ConnectError::NotKubernetes { .. }))
    ));
    let (reader, _) =
        mock_server(move |index, _| if index == 0 { pod_list_response(&[], "") } else { page() });
    assert!(listed_pod_names(&reader).await.is_empty());
    assert!(failure_message(&reader).await.contains("text/html"));
    let (reader, _) = mock_server(move |_, _| (302, vec![("location", "/login")], String::new()));
    assert!(matches!(reader.start_snapshot(&[]).await, Err(ConnectError::NotKubernetes { .. })));
}

#[tokio::test]
async fn endless_list_is_aborted() {
    let (reader, requests) = mock_server(|_, _| pod_list_response(&[], "again"));
    assert!(failure_message(&reader).await.contains("repeats"));
    assert_eq!(requests.lock().unwrap().len(), 2);
    let (reader, _) = mock_server(|index, _| pod_list_response(&[], &index.to_string()));
    assert!(failure_message(&reader).await.contains("empty pages"));
}

#[tokio::test]
async fn missing_null_and_unknown_fields_are_accepted() {
    let (reader, _) = mock_server(|_, _| {
        json_response(
            r#" {"unknown": [1, {"items": [2]}, "x"], "items": [ {}, {"metadata": null, "spec": null, "new": {"a": [1.5e3, true]}},
                {"metadata": {"name": "a", "labels": null}, "spec": {"containers": null, "nodeName": "n"}} ], "number": 17, "word": null,
                "apiVersion": "v1", "kind": "PodList", "metadata": {"continue": null, "remainingItemCount": 3}} "#,
        )
    });
    let list = list_pods(&reader).await.unwrap();
    assert_eq!(list.count(Kind::Pod), 3);
    assert_eq!(list.pods.loaded()[2].node(), Some("n"));
    let (reader, _) =
        mock_server(|_, _| json_response(r#"{"kind":"PodList","metadata":null,"items":null}"#));
    assert!(listed_pod_names(&reader).await.is_empty());
}

#[test]
fn json_decoding_ignores_chunk_boundaries() {
    let body = r#"{"kind":"PodList","n":-12.5e+1,"w":true,"items":[{"metadata":{"name":"é\u00e9\""}, "x":[-1.5E-7, "\ud83d\ude00\n", null]},
        {"spec":{"priority":12}}],"metadata":{"continue":"t"}}"#;
    for step in 1..body.len() {
        let mut decoder = JsonDecoder::new(Kind::Pod);
        for chunk in body.as_bytes().chunks(step) {
            decoder.retry_at_len = 0;
            decoder.push_chunk(&to_bytes(chunk)).unwrap();
        }
        let page = decoder.finish().unwrap();
        assert_eq!((page.count, page.continue_token.as_deref()), (2, Some("t")), "{step}");
        assert_eq!(page.objects.pods.loaded()[0].metadata.name, "éé\"");
        assert_eq!(page.objects.pods.loaded()[1].spec.priority, Some(12));
    }
    for length in 0..body.len() {
        let mut decoder = ListDecoder::new(Kind::Pod);
        decoder.push_chunk(&to_bytes(&body.as_bytes()[..length])).unwrap();
        assert!(matches!(decoder.finish(), Err(RequestError::Truncated(_))), "{length}");
    }
}

#[test]
fn protobuf_decoding_ignores_chunk_boundaries() {
    let pods = [json!({"metadata": {"name": "é"}}), json!({"spec": {"priority": 12}}), json!({})]
        .map(|pod| binary::encode_object(&POD, &pod));
    let body = encode_page("PodList", "t", &[&pods[0], &pods[1], &pods[2]]);
    for step in 1..body.len() {
        let mut decoder = BinaryDecoder::new();
        for chunk in body.chunks(step) {
            decoder.wanted = 0;
            decoder.push_chunk(&to_bytes(chunk)).unwrap();
        }
        let page = decoder.finish().unwrap();
        assert_eq!((page.count, page.continue_token.as_deref()), (3, Some("t")), "{step}");
        assert_eq!(page.objects.pods.loaded()[0].metadata.name, "é");
        assert_eq!(page.objects.pods.loaded()[1].spec.priority, Some(12));
    }
    // The last four bytes are two empty fields.
    for length in 0..body.len() - 4 {
        let mut decoder = BinaryDecoder::new();
        decoder.push_chunk(&to_bytes(&body[..length])).unwrap();
        assert!(matches!(decoder.finish(), Err(RequestError::Truncated(_))), "{length}");
    }
}

fn decode_pod_page(bytes: &[u8]) -> Result<ListPage, RequestError> {
    let mut decoder = ListDecoder::new(Kind::Pod);
    decoder.push_chunk(&to_bytes(bytes)).map_err(RequestError::Malformed)?;
    decoder.finish()
}

#[test]
fn protobuf_response_must_be_a_pod_list() {
    let other = encode_page("NodeList", "", &[]);
    let twice =
        [encode_page("PodList", "", &[]), encode_page("PodList", "", &[])[4..].to_vec()].concat();
    let packed =
        [encode_page("PodList", "", &[]), vec![3 << 3 | 2, 4, b'g', b'z', b'i', b'p']].concat();
    let broken = encode_page("PodList", "", &[&[0xff; 9]]);
    for (bytes, message) in [
        (other, "a NodeList instead of a PodList"),
        (twice, "two lists"),
        (packed, "encoded as gzip"),
        (broken, "object 1 of a page cannot be read"),
        (b"kubernetes".to_vec(), "neither JSON nor protobuf"),
    ] {
        let Err(RequestError::Malformed(error)) = decode_pod_page(&bytes) else {
            panic!("{message}")
        };
        assert!(error.contains(message), "{error}");
    }
    assert_eq!(decode_pod_page(&encode_page("PodList", "", &[])).unwrap().continue_token, None);
}

#[tokio::test]
async fn pod_requests_and_their_errors_use_protobuf() {
    let bytes = |bytes: Vec<u8>| -> Body { Body::from(bytes) };
    let service = tower::service_fn(move |request: Request<Body>| {
        let accepted = request.headers()["accept"].to_str().unwrap();
        let binary = accepted.starts_with(MEDIA_TYPE);
        assert_eq!(binary, request.uri().path().ends_with("/pods"), "{accepted}");
        let pod = binary::encode_object(&POD, &json!({"metadata": {"name": "a"}}));
        let refused = binary::encode_object(
            &STATUS,
            &json!({"message": "pods is forbidden: not yours", "details": {"name": "one"}}),
        );
        let (code, body) = match request.uri().path() {
            "/api/v1/pods" => (200, encode_page("PodList", "", &[&pod])),
            _ => (403, wrap_in_envelope("Status", &refused)),
        };
        let response =
            Response::builder().status(code).header("content-type", MEDIA_TYPE).body(bytes(body));
        async move { response }
    });
    let reader = reader(Client::new(service, "default"));
    assert_eq!(listed_pod_names(&reader).await, ["a"]);
    let refused = reader.list(Kind::Pod, &Scope::Namespace("other".to_owned()), None).await;
    assert!(
        matches!(
            refused,
            Err(ListError::NotRead(NotRead { reason: NotReadReason::Forbidden, .. }))
        ),
        "{refused:?}"
    );
}

#[test]
fn decoder_buffer_is_bounded() {
    let mut decoder = ListDecoder::new(Kind::Pod);
    decoder.push_chunk(&to_bytes(br#"{"kind":"PodList","items":[{"metadata":{"name":""#)).unwrap();
    let chunk = Bytes::from(vec![b'x'; 1 << 20]);
    let error = (0..64).find_map(|_| decoder.push_chunk(&chunk).err()).unwrap();
    assert!(error.contains("larger than"), "{error}");

    let mut decoder = JsonDecoder::new(Kind::Pod);
    decoder.push_chunk(&to_bytes(br#"{"kind":"PodList","items":["#)).unwrap();
    let pod = format!(r#"{{"metadata":{{"name":"a"}},"x":"{}"}},"#, "y".repeat(10_000));
    for _ in 0..1000 {
        decoder.push_chunk(&to_bytes(pod.as_bytes())).unwrap();
        assert!(decoder.text.len() < 4 * MIN_REPARSE_BYTES);
    }
}

#[tokio::test]
async fn server_time_and_version_are_recorded() {
    let (reader, _) = mock_server(|_, _| {
        (
            200,
            vec![("content-type", "application/json"), ("date", "Mon, 30 Nov 2026 16:00:00 GMT")],
            r#"{"major":"1","gitVersion":"v1.36.3+k3s1"}"#.to_owned(),
        )
    });
    let snapshot = reader.start_snapshot(&[]).await.unwrap();
    assert_eq!(snapshot.observed_at, Some("2026-11-30T16:00:00Z".parse().unwrap()));
    assert_eq!(snapshot.server_version.unwrap().minor(), Some(36));
    assert_eq!(snapshot.context.as_deref(), Some("test"));
    let (reader, _) = mock_server(|_, _| status_response(403, "no"));
    assert_eq!(reader.start_snapshot(&[]).await.unwrap().server_version, None);
}

#[tokio::test]
async fn dropped_connection_is_detected() {
    let whole = r#"{"kind":"PodList","metadata":{},"items":[{}]}"#;
    let head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n";
    for answer in [
        format!("{head}Content-Length: 100\r\n\r\n{whole}"),
        format!("{head}Transfer-Encoding: chunked\r\n\r\n{:x}\r\n{whole}\r\n", whole.len()),
        format!("{head}Connection: close\r\n\r\n{}", &whole[..40]),
    ] {
        let reader = socket_reader(raw_server(answer.clone().into_bytes(), false));
        let message = failure_message(&reader).await;
        assert!(message.contains("broke off"), "{answer}: {message}");
        assert_eq!(request_count(&reader), u64::from(MAX_RETRIES) + 1);
    }
    let reader = socket_reader(raw_server(
        format!("{head}Connection: close\r\n\r\n{whole}").into_bytes(),
        false,
    ));
    assert_eq!(list_pods(&reader).await.unwrap().count(Kind::Pod), 1);
    let reader = socket_reader(raw_server(b"\x00\x01\x02 nonsense\r\n\r\n".to_vec(), false));
    assert!(matches!(list_pods(&reader).await, Err(ListError::Connect(_))));
}

#[tokio::test]
async fn silent_server_and_endless_body_time_out() {
    let head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n";
    for (answer, connect) in
        [(String::new(), true), (format!("{head}{{\"kind\":\"PodList\",\"items\":[{{}}"), false)]
    {
        let mut reader = socket_reader(raw_server(answer.into_bytes(), true));
        reader.connection.timeout = Some(Duration::from_millis(300));
        let started = Instant::now();
        match list_pods(&reader).await {
            Err(ListError::Connect(error)) if connect => {
                assert!(error.to_string().contains("300ms"), "{error}")
            }
            Err(ListError::NotRead(NotRead { reason: NotReadReason::Failed(message), .. }))
                if !connect =>
            {
                assert!(message.contains("300ms"), "{message}")
            }
            other => panic!("{other:?}"),
        }
        assert!(started.elapsed() < Duration::from_secs(20));
    }
}

fn request_count(reader: &ApiReader) -> u64 {
    reader.request_stats().iter().map(|stats| stats.requests).sum()
}
