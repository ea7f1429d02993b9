//! Real sockets for the simulated pods. They serve HTTP and TLS like webhooks and aggregated API
//! servers.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{IpAddr, Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use base64::prelude::{BASE64_STANDARD, Engine};
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use serde_json::{Value, json};

/// The sockets of all pods, by pod UID.
pub struct Sockets {
    pods: Arc<Mutex<BTreeMap<String, PodSockets>>>,
    stop: Arc<AtomicBool>,
    thread: Option<JoinHandle<()>>,
}

#[derive(Default)]
struct PodSockets {
    listeners: BTreeMap<u16, TcpListener>,
    connections: Vec<TcpStream>,
    /// The time until which it answers with 503, like an engine that loads its model.
    loaded_at: Option<Instant>,
}

impl Sockets {
    pub fn new(config: Arc<ServerConfig>) -> Self {
        let pods: Arc<Mutex<BTreeMap<String, PodSockets>>> = Arc::default();
        let stop = Arc::new(AtomicBool::new(false));
        let thread = std::thread::spawn({
            let (pods, stop) = (Arc::clone(&pods), Arc::clone(&stop));
            move || {
                while !stop.load(Ordering::Relaxed) {
                    accept_pending(&mut pods.lock().expect("sockets"), &config);
                    std::thread::sleep(Duration::from_millis(10));
                }
            }
        });
        Self { pods, stop, thread: Some(thread) }
    }

    /// Binds the `ports` that the pod does not hold yet, and returns those that are already in use.
    pub fn open(&self, uid: &str, address: IpAddr, ports: impl Iterator<Item = u16>) -> Vec<u16> {
        let mut pods = self.pods.lock().expect("sockets");
        let pod = pods.entry(uid.to_owned()).or_default();
        ports.filter(|&port| !pod.listen(address, port)).collect()
    }

    pub fn start_loading(&self, uid: &str, duration: Duration) {
        let mut pods = self.pods.lock().expect("sockets");
        pods.entry(uid.to_owned()).or_default().loaded_at.get_or_insert(Instant::now() + duration);
    }

    /// Closes a pod's listeners and its accepted connections. The API server keeps connections
    /// alive, and would otherwise still get responses.
    pub fn close(&self, uid: &str) {
        if let Some(pod) = self.pods.lock().expect("sockets").remove(uid) {
            for connection in pod.connections {
                let _ = connection.shutdown(Shutdown::Both);
            }
        }
    }
}

impl Drop for Sockets {
    fn drop(&mut self) {
        self.stop.store(true, Ordering::Relaxed);
        if let Some(thread) = self.thread.take() {
            let _ = thread.join();
        }
    }
}

/// Accepts all waiting connections. One `poll` costs far less than an `accept` on each listener.
fn accept_pending(pods: &mut BTreeMap<String, PodSockets>, config: &Arc<ServerConfig>) {
    let listeners = pods.values().flat_map(|pod| pod.listeners.values());
    let mut polled: Vec<PollFd<'_>> =
        listeners.map(|listener| PollFd::new(listener, PollFlags::IN)).collect();
    if poll(&mut polled, Some(&Timespec::default())) != Ok(0) {
        pods.values_mut().for_each(|pod| pod.accept(config));
    }
}

impl PodSockets {
    fn listen(&mut self, address: IpAddr, port: u16) -> bool {
        if self.listeners.contains_key(&port) {
            return true;
        }
        match TcpListener::bind((address, port)) {
            Ok(listener) => {
                listener.set_nonblocking(true).expect("a listener that does not block");
                self.listeners.insert(port, listener);
                true
            }
            Err(error) => {
                assert_eq!(
                    error.kind(),
                    std::io::ErrorKind::AddrInUse,
                    "cannot listen on {address}:{port}: {error}"
                );
                false
            }
        }
    }

    fn accept(&mut self, config: &Arc<ServerConfig>) {
        for listener in self.listeners.values() {
            while let Ok((stream, _)) = listener.accept() {
                let _ = stream.set_nonblocking(false);
                if self.loaded_at > Some(Instant::now()) {
                    std::thread::spawn(move || refuse(stream));
                } else if let Ok(copy) = stream.try_clone() {
                    self.connections.push(copy);
                    let config = Arc::clone(config);
                    std::thread::spawn(move || serve(stream, config));
                }
            }
        }
    }
}

fn refuse(mut stream: TcpStream) -> Option<()> {
    BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty)?;
    stream.write_all(b"HTTP/1.1 503 Loading\r\nConnection: close\r\nContent-Length: 0\r\n\r\n").ok()
}

/// Serves requests on one connection. Returns `None` when the connection closes.
fn serve(stream: TcpStream, config: Arc<ServerConfig>) -> Option<()> {
    let mut first = [0];
    stream.peek(&mut first).ok()?;
    // 22 is the first byte of a TLS handshake.
    if first[0] == 22 {
        handle_requests(StreamOwned::new(ServerConnection::new(config).ok()?, stream))
    } else {
        handle_requests(stream)
    }
}

fn handle_requests(stream: impl Read + Write) -> Option<()> {
    let mut stream = BufReader::new(stream);
    loop {
        let mut line = String::new();
        stream.read_line(&mut line).ok().filter(|&length| length > 0)?;
        let path = line.split(' ').nth(1)?.split('?').next()?.to_owned();
        let mut length = 0;
        loop {
            let mut header = String::new();
            stream.read_line(&mut header).ok().filter(|&length| length > 0)?;
            if header.trim().is_empty() {
                break;
            }
            if let Some((name, value)) = header.split_once(':')
                && name.eq_ignore_ascii_case("content-length")
            {
                length = value.trim().parse().ok()?;
            }
        }
        let mut body = vec![0; length];
        stream.read_exact(&mut body).ok()?;
        if path == "/hang" {
            continue;
        }
        let reply = reply(&path, &serde_json::from_slice(&body).unwrap_or_default()).to_string();
        // The API server chooses an endpoint only when it connects. With keep-alive, it calls a
        // terminating pod until the pod exits, and that call fails.
        let close = if path == "/close" { "Connection: close\r\n" } else { "" };
        let head = format!(
            "HTTP/1.1 200 OK\r\n{close}Content-Type: application/json\r\nContent-Length: {}\r\n\r\n",
            reply.len()
        );
        let out = stream.get_mut();
        out.write_all(head.as_bytes()).ok()?;
        out.write_all(reply.as_bytes()).ok()?;
        out.flush().ok()?;
    }
}

/// Returns a webhook's response, based on the request path. It allows everything, except that
/// `/deny/CODE` rejects with that status and `/requests/MEBIBYTES` sets the memory request of a
/// pod's first container.
fn admission_response(path: &str, object: &Value) -> Value {
    match path.trim_matches('/').split('/').collect::<Vec<_>>()[..] {
        ["deny", code] => {
            let code: u16 = code.parse().unwrap_or(403);
            json!({"allowed": false, "status": {"code": code, "message": "not now"}})
        }
        ["requests", mebibytes] if object["kind"] == "Pod" => {
            let resources = json!({"requests": {"memory": format!("{mebibytes}Mi")}});
            let patch =
                json!([{"op": "add", "path": "/spec/containers/0/resources", "value": resources}]);
            let patch = BASE64_STANDARD.encode(patch.to_string());
            json!({"allowed": true, "patchType": "JSONPatch", "patch": patch})
        }
        _ => json!({"allowed": true}),
    }
}

fn reply(path: &str, request: &Value) -> Value {
    let version = &request["apiVersion"];
    let uid = &request["request"]["uid"];
    match request["kind"].as_str() {
        Some("AdmissionReview") => {
            let mut response = admission_response(path, &request["request"]["object"]);
            response["uid"] = uid.clone();
            json!({"apiVersion": version, "kind": "AdmissionReview", "response": response})
        }
        Some("ConversionReview") => {
            let mut objects = request["request"]["objects"].clone();
            for object in objects.as_array_mut().into_iter().flatten() {
                object["apiVersion"] = request["request"]["desiredAPIVersion"].clone();
            }
            json!({"apiVersion": version, "kind": "ConversionReview",
                "response": {"uid": uid, "convertedObjects": objects, "result": {"status": "Success"}}})
        }
        _ => match path.trim_matches('/').split('/').collect::<Vec<_>>()[..] {
            ["apis", group, version] => {
                // client-go does not cache an empty list, so Helm would repeat the discovery for each object.
                let resource = json!({"name": "placeholders", "singularName": "placeholder", "kind": "Placeholder", "namespaced": false, "verbs": ["get"]});
                json!({"apiVersion": "v1", "kind": "APIResourceList", "groupVersion": format!("{group}/{version}"), "resources": [resource]})
            }
            _ => json!({}),
        },
    }
}
