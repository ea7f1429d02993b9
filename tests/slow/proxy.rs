//! A TLS proxy on loopback in front of the fake API server. It speaks HTTP/1 or HTTP/2, and a test
//! decides what it does with each request.

use std::io::{Read, Write};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;

use crate::support::api_server::ApiServer;

/// The time that the server needs for a request, so that requests overlap.
const SERVICE_TIME: Duration = Duration::from_millis(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protocol {
    Http1,
    Http2,
    /// HTTP/2 with a GOAWAY after this number of requests on a connection.
    GoAwayAfter(usize),
    /// HTTP/2 with this limit on concurrent streams.
    MaxStreams(u32),
}

pub const PROTOCOLS: [Protocol; 4] =
    [Protocol::Http1, Protocol::Http2, Protocol::GoAwayAfter(20), Protocol::MaxStreams(1)];

/// A request that has reached the proxy.
#[derive(Clone, Debug, Default)]
pub struct Request {
    pub method: String,
    /// Path and query.
    pub path: String,
    pub authorization: String,
    pub certificate: Option<CertificateDer<'static>>,
    /// The number of requests that the proxy is forwarding.
    pub forwarding: usize,
}

pub enum Action {
    Forward,
    /// Sends this HTTP/1 response.
    Answer(Vec<u8>),
    AnswerAfter(Duration, Vec<u8>),
    /// Ends the connection. HTTP/2 sends a GOAWAY first.
    HangUp,
    /// Never answers.
    Stall,
}

struct State {
    upstream: String,
    decide: Box<dyn Fn(&Request) -> Action + Send + Sync>,
    forwarding: AtomicUsize,
}

/// A running proxy. It stops only when the process exits.
pub struct Proxy {
    pub address: String,
}

impl Proxy {
    pub fn start(
        server: &ApiServer,
        protocol: Protocol,
        decide: impl Fn(&Request) -> Action + Send + Sync + 'static,
    ) -> Self {
        Self::start_for_clients(server, protocol, &[], decide)
    }

    /// Starts a proxy that asks for one of these self-signed client certificates.
    pub fn start_for_clients(
        server: &ApiServer,
        protocol: Protocol,
        clients: &[CertificateDer<'static>],
        decide: impl Fn(&Request) -> Action + Send + Sync + 'static,
    ) -> Self {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let address = format!("https://{}", listener.local_addr().unwrap());
        let upstream = server.address.trim_start_matches("http://").to_owned();
        let state = Arc::new(State { upstream, decide: Box::new(decide), forwarding: 0.into() });
        let acceptor = acceptor(protocol, clients);
        let accept = async move {
            let listener = TcpListener::from_std(listener).unwrap();
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(serve(stream, acceptor.clone(), protocol, state.clone()));
            }
        };
        std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
            runtime.unwrap().block_on(accept);
        });
        Self { address }
    }
}

/// Replaces a kubeconfig in one step. Each proxy gets a context of the given name, and the first
/// one is the current context.
pub fn write_kubeconfig(path: &Path, contexts: &[(&str, &Proxy)], user: &Value) {
    let clusters = contexts.iter().map(|(name, proxy)| {
        json!({"name": name, "cluster": {"server": proxy.address, "insecure-skip-tls-verify": true}})
    });
    let entries = contexts
        .iter()
        .map(|(name, _)| json!({"name": name, "context": {"cluster": name, "user": "admin"}}));
    let config = json!({
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": contexts[0].0,
        "clusters": Vec::from_iter(clusters),
        "contexts": Vec::from_iter(entries),
        "users": [{"name": "admin", "user": user}],
    });
    let draft = path.with_extension("new");
    std::fs::write(&draft, config.to_string()).unwrap();
    std::fs::rename(draft, path).unwrap();
}

fn acceptor(protocol: Protocol, clients: &[CertificateDer<'static>]) -> TlsAcceptor {
    let own = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let key = PrivateKeyDer::try_from(own.signing_key.serialize_der()).unwrap();
    #[allow(deprecated, reason = "the plugin uses this provider, too")]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let builder = rustls::ServerConfig::builder_with_provider(provider.clone())
        .with_safe_default_protocol_versions()
        .unwrap();
    let builder = if clients.is_empty() {
        builder.with_no_client_auth()
    } else {
        let mut roots = rustls::RootCertStore::empty();
        roots.add_parsable_certificates(clients.iter().cloned());
        let verifier = WebPkiClientVerifier::builder_with_provider(roots.into(), provider);
        builder.with_client_cert_verifier(verifier.build().unwrap())
    };
    let mut config = builder.with_single_cert(vec![own.cert.der().clone()], key).unwrap();
    if protocol != Protocol::Http1 {
        config.alpn_protocols = vec![b"h2".to_vec()];
    }
    Arc::new(config).into()
}

async fn serve(stream: TcpStream, acceptor: TlsAcceptor, protocol: Protocol, state: Arc<State>) {
    stream.set_nodelay(true).unwrap();
    let Ok(stream) = acceptor.accept(stream).await else { return };
    let certificate = stream.get_ref().1.peer_certificates().map(|chain| chain[0].clone());
    let template = Request { certificate, ..Request::default() };
    if stream.get_ref().1.alpn_protocol().is_none() {
        serve_http1(stream, template, &state).await;
    } else {
        serve_http2(stream, template, protocol, state).await;
    }
}

/// Answers one request, because each response closes its connection.
async fn serve_http1(stream: TlsStream<TcpStream>, mut request: Request, state: &State) {
    let mut stream = BufReader::new(stream);
    let mut length = 0;
    loop {
        let mut line = String::new();
        if stream.read_line(&mut line).await.unwrap_or(0) == 0 {
            return;
        }
        match line.trim_end().split_once(' ') {
            None => break,
            Some(("content-length:", value)) => length = value.parse().unwrap(),
            Some(("authorization:", value)) => request.authorization = value.to_owned(),
            Some((method, rest)) if request.method.is_empty() => {
                request.method = method.to_owned();
                request.path = rest.trim_end_matches(" HTTP/1.1").to_owned();
            }
            Some(_) => {}
        }
    }
    // The client may have gone.
    let _ = stream.read_exact(&mut vec![0; length]).await;
    if let Some(response) = state.respond(request).await {
        let _ = stream.write_all(&response).await;
        let _ = stream.shutdown().await;
    }
}

async fn serve_http2(
    stream: TlsStream<TcpStream>,
    template: Request,
    protocol: Protocol,
    state: Arc<State>,
) {
    let mut builder = h2::server::Builder::new();
    if let Protocol::MaxStreams(limit) = protocol {
        builder.max_concurrent_streams(limit);
    }
    let Ok(mut connection) = builder.handshake::<_, Bytes>(stream).await else { return };
    let hang_up = Arc::new(tokio::sync::Notify::new());
    let mut count = 0;
    loop {
        let accepted = tokio::select! {
            accepted = connection.accept() => accepted,
            () = hang_up.notified() => {
                connection.abrupt_shutdown(h2::Reason::NO_ERROR);
                continue;
            }
        };
        let Some(Ok((incoming, mut reply))) = accepted else { return };
        count += 1;
        if protocol == Protocol::GoAwayAfter(count) {
            connection.graceful_shutdown();
        }
        let authorization = incoming.headers().get("authorization");
        let request = Request {
            method: incoming.method().to_string(),
            path: incoming.uri().path_and_query().unwrap().to_string(),
            authorization: authorization.map_or("", |value| value.to_str().unwrap()).to_owned(),
            ..template.clone()
        };
        let (state, hang_up) = (state.clone(), hang_up.clone());
        tokio::spawn(async move {
            let Some(response) = state.respond(request).await else {
                hang_up.notify_one();
                // Dropping the stream would reset it before the GOAWAY.
                return tokio::time::sleep(SERVICE_TIME).await;
            };
            let (head, body) = split_response(&response);
            if let Ok(mut stream) = reply.send_response(head, false) {
                let _ = stream.send_data(body, true);
            }
            drop(incoming);
        });
    }
}

fn split_response(response: &[u8]) -> (http::Response<()>, Bytes) {
    let (head, body) = std::str::from_utf8(response).unwrap().split_once("\r\n\r\n").unwrap();
    let mut builder = http::Response::builder().status(head.split(' ').nth(1).unwrap());
    for (name, value) in head.lines().filter_map(|line| line.split_once(": ")) {
        if name != "Connection" {
            builder = builder.header(name, value);
        }
    }
    (builder.body(()).unwrap(), Bytes::from(body.to_owned()))
}

impl State {
    /// Returns the response in HTTP/1, or `None` to end the connection.
    async fn respond(&self, mut request: Request) -> Option<Vec<u8>> {
        request.forwarding = self.forwarding.load(Ordering::Relaxed);
        match (self.decide)(&request) {
            Action::Forward => Some(self.forward(&request).await),
            Action::Answer(response) => Some(response),
            Action::AnswerAfter(delay, response) => {
                tokio::time::sleep(delay).await;
                Some(response)
            }
            Action::HangUp => None,
            Action::Stall => std::future::pending().await,
        }
    }

    async fn forward(&self, request: &Request) -> Vec<u8> {
        self.forwarding.fetch_add(1, Ordering::Relaxed);
        tokio::time::sleep(SERVICE_TIME).await;
        let mut upstream = std::net::TcpStream::connect(&self.upstream).unwrap();
        let head = format!("{} {} HTTP/1.1\r\n\r\n", request.method, request.path);
        upstream.write_all(head.as_bytes()).unwrap();
        let mut response = Vec::new();
        upstream.read_to_end(&mut response).unwrap();
        self.forwarding.fetch_sub(1, Ordering::Relaxed);
        response
    }
}

/// Runs a test over each protocol, all at the same time, because they mostly wait.
pub fn for_each_protocol(test: impl Fn(Protocol) + Sync) {
    std::thread::scope(|scope| {
        for protocol in PROTOCOLS {
            let thread = std::thread::Builder::new().name(format!("{protocol:?}"));
            let test = &test;
            thread.spawn_scoped(scope, move || test(protocol)).unwrap();
        }
    });
}
