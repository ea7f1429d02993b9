//! A fake API server on loopback that serves paginated lists and can inject faults.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use gpustack_ha::cluster::kinds::Kind;
use serde_json::{Value, json};

/// The server's response to a list request.
pub enum Reply {
    /// The normal response with the requested objects.
    Normal,
    /// Sends these bytes and closes the connection.
    Bytes(Vec<u8>),
    /// Sends these bytes and then stalls with the connection open.
    Hold(Vec<u8>),
    /// Sends the first bytes once, then repeats the second forever.
    Endless(Vec<u8>, Vec<u8>),
}

/// A list request.
#[derive(Clone, Debug)]
pub struct ListRequest {
    pub kind: Kind,
    pub namespace: Option<String>,
    pub node: Option<String>,
    /// The continue token.
    pub token: Option<String>,
    /// Number of earlier list requests for this kind.
    pub before: usize,
}

/// A running server. It stops only when the process exits.
pub struct ApiServer {
    pub address: String,
    pub requests: Arc<Mutex<Vec<ListRequest>>>,
    /// The number of requests of any type. Each has its own connection.
    pub request_count: Arc<AtomicU64>,
}

impl ApiServer {
    /// Starts serving `objects`. `reply` chooses the response to each list request.
    pub fn start(
        objects: Vec<Value>,
        reply: impl Fn(&ListRequest) -> Reply + Send + Sync + 'static,
    ) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("http://{}", listener.local_addr().unwrap());
        let requests = Arc::new(Mutex::new(Vec::new()));
        let (log, shared) = (requests.clone(), Arc::new((objects, reply)));
        let request_count = Arc::new(AtomicU64::new(0));
        let counter = request_count.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                counter.fetch_add(1, Ordering::Relaxed);
                let (log, shared) = (log.clone(), shared.clone());
                std::thread::spawn(move || serve(stream, &shared.0, &shared.1, &log));
            }
        });
        Self { address, requests, request_count }
    }

    /// Writes a kubeconfig into `folder` and returns the `--kubeconfig` argument for it.
    pub fn write_kubeconfig(&self, folder: &Path) -> String {
        let path = folder.join("kubeconfig");
        let text = format!(
            "apiVersion: v1\nkind: Config\ncurrent-context: prod\nclusters: [{{name: prod, cluster: {{server: '{}'}}}}]\n\
             users: [{{name: admin, user: {{}}}}]\ncontexts: [{{name: prod, context: {{cluster: prod, user: admin}}}}]\n",
            self.address
        );
        std::fs::write(&path, text).unwrap();
        format!("--kubeconfig={}", path.display())
    }
}

/// Builds an HTTP response with a fixed `Date` header.
pub fn http_response(status: &str, headers: &str, body: &str) -> Vec<u8> {
    format!(
        "HTTP/1.1 {status}\r\nDate: Thu, 01 Jan 2026 00:00:10 GMT\r\nConnection: \
            close\r\n{headers}Content-Length: {}\r\n\r\n{body}",
        body.len()
    )
    .into_bytes()
}

/// Builds an HTTP response with a JSON body.
pub fn json_response(status: &str, body: &Value) -> Vec<u8> {
    http_response(status, "Content-Type: application/json\r\n", &body.to_string())
}

/// Builds an error response with a Kubernetes `Status` body.
pub fn status_response(status: &str, headers: &str, message: &str) -> Vec<u8> {
    let code: u16 = status[..3].parse().unwrap();
    let body = json!({"kind": "Status", "apiVersion": "v1", "status": "Failure", "message": message, "code": code});
    http_response(
        status,
        &format!("Content-Type: application/json\r\n{headers}"),
        &body.to_string(),
    )
}

/// Builds the 403 response of an RBAC denial.
pub fn forbidden_response(request: &ListRequest) -> Reply {
    let place = request.namespace.as_ref().map_or("at the cluster scope".to_owned(), |namespace| {
        format!("in the namespace \"{namespace}\"")
    });
    let info = request.kind.info();
    let message = format!(
        "{} is forbidden: User \"u\" cannot list resource \"{}\" in API group \"{}\" {place}",
        info.plural, info.plural, info.group
    );
    Reply::Bytes(status_response("403 Forbidden", "", &message))
}

/// Returns whether `object` is of this kind.
pub fn is_kind(object: &Value, kind: Kind) -> bool {
    let version = object["apiVersion"].as_str().unwrap_or_default();
    Kind::from_type_meta(version, object["kind"].as_str().unwrap_or_default()) == Some(kind)
}

/// Returns the request line. It also reads the body, because closing would otherwise reset the connection.
fn read_request(stream: &TcpStream) -> Option<String> {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
    reader.read_exact(&mut vec![0; length.unwrap_or(0)]).ok()?;
    head.into_iter().next()
}

fn serve(
    stream: TcpStream,
    objects: &[Value],
    reply: &impl Fn(&ListRequest) -> Reply,
    log: &Mutex<Vec<ListRequest>>,
) {
    let Some(request) = read_request(&stream) else { return };
    let target = request.split(' ').nth(1).unwrap_or_default();
    let mut stream = &stream;
    if !request.starts_with("GET ") {
        assert!(target.contains("dryRun=All"), "a write is not a dry run: {request}");
        let _ = stream.write_all(&status_response(
            "403 Forbidden",
            "",
            "pods is forbidden: User \"u\" cannot create resource \"pods\"",
        ));
        return;
    }
    // Ignore write errors: the client may close the connection early.
    let _ = match parse_list_request(target) {
        None => stream.write_all(&non_list_response(target)),
        Some(mut list) => {
            let mut log = log.lock().unwrap();
            list.before = log.iter().filter(|earlier| earlier.kind == list.kind).count();
            log.push(list.clone());
            drop(log);
            match reply(&list) {
                Reply::Normal => stream.write_all(&page_response(&list, objects)),
                Reply::Bytes(bytes) => stream.write_all(&bytes),
                Reply::Hold(bytes) => stream.write_all(&bytes).map(|()| {
                    loop {
                        std::thread::park();
                    }
                }),
                Reply::Endless(first, bytes) => {
                    let mut sent = stream.write_all(&first);
                    while sent.is_ok() {
                        sent = stream.write_all(&bytes);
                    }
                    sent
                }
            }
        }
    };
}

/// Builds the response to a request that is not a list.
fn non_list_response(target: &str) -> Vec<u8> {
    match target {
        "/version" => json_response("200 OK", &json!({"gitVersion": "v1.36.3"})),
        "/apis" => {
            let groups: Vec<Value> = Kind::ALL
                .iter()
                .map(|kind| json!({"name": kind.info().group, "versions": [{"version": kind.info().version}]}))
                .collect();
            json_response("200 OK", &json!({"kind": "APIGroupList", "groups": groups}))
        }
        _ => {
            status_response("404 Not Found", "", "the server could not find the requested resource")
        }
    }
}

fn parse_list_request(target: &str) -> Option<ListRequest> {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let parameter = |name: &str| {
        let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
        pairs.find(|(key, _)| *key == name).map(|(_, value)| value.to_owned())
    };
    let namespace = path
        .split_once("/namespaces/")
        .and_then(|(_, rest)| rest.split_once('/'))
        .map(|(name, _)| name);
    let kind = Kind::ALL.iter().copied().find(|kind| {
        kind.list_path(None) == path || namespace.is_some() && kind.list_path(namespace) == path
    })?;
    Some(ListRequest {
        kind,
        namespace: namespace.map(str::to_owned),
        node: parameter("fieldSelector")
            .map(|selector| selector.trim_start_matches("spec.nodeName%3D").to_owned()),
        token: parameter("continue"),
        before: 0,
    })
}

/// Builds the response with the requested page, of at most 500 objects.
pub fn page_response(list: &ListRequest, objects: &[Value]) -> Vec<u8> {
    let start: usize = list.token.as_ref().map_or(0, |token| token.parse().unwrap());
    let mut matching = objects
        .iter()
        .filter(|object| is_kind(object, list.kind))
        .filter(|object| {
            list.namespace
                .as_ref()
                .is_none_or(|namespace| object["metadata"]["namespace"] == **namespace)
        })
        .filter(|object| list.node.as_ref().is_none_or(|node| object["spec"]["nodeName"] == **node))
        .skip(start);
    let items: Vec<&Value> = matching.by_ref().take(500).collect();
    let token = matching.next().map(|_| (start + 500).to_string()).unwrap_or_default();
    let info = list.kind.info();
    json_response(
        "200 OK",
        &json!({
            "kind": format!("{}List", info.kind), "apiVersion": list.kind.api_version(), "metadata": {"continue": token}, "items": items
        }),
    )
}
