//! Builds the HTTP client from TCP, an optional proxy, and TLS.
//!
//! kube's builder (`kube_client::client::builder`) is not used. It leaves Nagle's algorithm on,
//! which delays the first request of each connection until the server acknowledges the end of the
//! TLS handshake. It also sends no password to SOCKS proxies.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use base64::Engine as _;
use hyper::rt::{Read, Write};
use hyper_rustls::{
    DefaultServerNameResolver, FixedServerNameResolver, HttpsConnector, ResolveServerName,
};
use hyper_timeout::TimeoutConnector;
use hyper_util::client::legacy::connect::proxy::{SocksV5, Tunnel};
use hyper_util::client::legacy::connect::{Connection, HttpConnector};
use hyper_util::rt::{TokioExecutor, TokioTimer};
use kube::client::{Body, ConfigExt};
use kube::{Client, Config};
use percent_encoding::percent_decode_str;
use rustls::ClientConfig;
use rustls::client::Resumption;
use rustls::pki_types::{CertificateDer, ServerName};
use tower::{BoxError, Service, ServiceBuilder};
use tower_http::decompression::DecompressionLayer;

use super::error::ConnectError;
use super::redirect;

/// client-go's flow-control window of a stream (`golang.org/x/net/http2/transport.go`).
const STREAM_WINDOW_BYTES: u32 = 4 << 20;

/// Enough for the few lists that are large.
const CONNECTION_WINDOW_BYTES: u32 = 8 * STREAM_WINDOW_BYTES;

/// All requests share one HTTP/2 connection, so a dead one has to be noticed. These are client-go's
/// times (`k8s.io/apimachinery/pkg/util/net/http.go`, configureHTTP2Transport).
const PING_INTERVAL: Duration = Duration::from_secs(30);
const PING_TIMEOUT: Duration = Duration::from_secs(15);

/// The TLS configuration and the expected server name.
#[derive(Clone)]
struct TlsSettings {
    config: Arc<ClientConfig>,
    name: Arc<dyn ResolveServerName + Send + Sync>,
}

impl TlsSettings {
    fn wrap<C>(&self, connector: C) -> HttpsConnector<C> {
        HttpsConnector::new(connector, self.config.clone(), false, self.name.clone())
    }

    /// Returns the settings for a proxy, whose CONNECT request is always HTTP/1.
    fn without_alpn(&self) -> Self {
        let mut config = ClientConfig::clone(&self.config);
        config.alpn_protocols.clear();
        Self { config: Arc::new(config), name: self.name.clone() }
    }
}

/// A client that is built again when a credential plugin renews its certificate, because a
/// connection keeps the certificate of its handshake
/// (`k8s.io/client-go/plugin/pkg/client/auth/exec/exec.go`, refreshCredsLocked).
pub(super) struct ReplaceableClient {
    config: Config,
    tls: ClientConfig,
    /// The client, and the certificate that it has used.
    current: Mutex<(Client, Option<CertificateDer<'static>>)>,
}

impl ReplaceableClient {
    pub(super) fn new(client: Client, config: Config, tls: ClientConfig) -> Self {
        Self { config, tls, current: Mutex::new((client, None)) }
    }

    /// Returns a client that has no connection with another certificate.
    pub(super) fn for_certificate(
        &self,
        certificate: Option<&CertificateDer<'static>>,
    ) -> Result<Client, ConnectError> {
        let mut current = self.current.lock().unwrap_or_else(PoisonError::into_inner);
        let (client, used) = &mut *current;
        if used.as_ref() != certificate {
            if used.is_some() {
                // A resumed session would keep the old certificate, too.
                let mut tls = self.tls.clone();
                tls.resumption = Resumption::default();
                *client = build_client(&self.config, tls)?;
            }
            *used = certificate.cloned();
        }
        Ok(client.clone())
    }
}

/// Builds the client. Its only credential is the client certificate. [`super::credential`] adds
/// tokens.
pub(super) fn build_client(config: &Config, tls: ClientConfig) -> Result<Client, ConnectError> {
    let tls = TlsSettings {
        config: Arc::new(tls),
        name: match &config.tls_server_name {
            None => Arc::new(DefaultServerNameResolver::default()),
            Some(name) => {
                let name = ServerName::try_from(name.clone());
                Arc::new(FixedServerNameResolver::new(name.map_err(|error| {
                    ConnectError::Settings(format!(
                        "tls-server-name is no name of a server: {error}"
                    ))
                })?))
            }
        },
    };
    let mut tcp = HttpConnector::new();
    tcp.enforce_http(false);
    tcp.set_nodelay(true);
    let Some(proxy) = config.proxy_url.clone() else {
        return client_from_connector(tcp, config, &tls);
    };
    let login = url_credentials(&proxy);
    // Go treats socks5 like socks5h: the proxy resolves host names (`net/http/transport.go`,
    // dialConn).
    if proxy.scheme_str().is_some_and(|scheme| scheme.starts_with("socks5")) {
        let socks = SocksV5::new(proxy, tcp);
        let socks = match login {
            Some((user, password)) => socks.with_auth(user, password),
            None => socks,
        };
        return client_from_connector(socks, config, &tls);
    }
    let mut tunnel = Tunnel::new(proxy, tls.without_alpn().wrap(tcp));
    if let Some((user, password)) = login {
        let login = base64::engine::general_purpose::STANDARD.encode(format!("{user}:{password}"));
        // Base64 is always a valid header value.
        if let Ok(value) = format!("Basic {login}").parse() {
            tunnel = tunnel.with_auth(value);
        }
    }
    client_from_connector(tunnel, config, &tls)
}

/// Returns the percent-decoded user name and password of a URL.
fn url_credentials(url: &http::Uri) -> Option<(String, String)> {
    let (login, _) = url.authority()?.as_str().rsplit_once('@')?;
    let (user, password) = login.split_once(':').unwrap_or((login, ""));
    let decoded = |text: &str| percent_decode_str(text).decode_utf8_lossy().into_owned();
    Some((decoded(user), decoded(password)))
}

fn client_from_connector<C>(
    connector: C,
    config: &Config,
    tls: &TlsSettings,
) -> Result<Client, ConnectError>
where
    C: Service<http::Uri> + Clone + Send + Sync + 'static,
    C::Response: Connection + Read + Write + Send + Unpin + 'static,
    C::Future: Send + 'static,
    C::Error: Into<BoxError>,
{
    let mut connector = TimeoutConnector::new(tls.wrap(connector));
    connector.set_connect_timeout(config.connect_timeout);
    let client = hyper_util::client::legacy::Client::builder(TokioExecutor::new())
        .timer(TokioTimer::new())
        .http2_initial_stream_window_size(STREAM_WINDOW_BYTES)
        .http2_initial_connection_window_size(CONNECTION_WINDOW_BYTES)
        .http2_keep_alive_interval(PING_INTERVAL)
        .http2_keep_alive_timeout(PING_TIMEOUT)
        .build::<_, Body>(connector);
    let headers = config.extra_headers_layer().map_err(|error| {
        ConnectError::Settings(format!("whom to impersonate cannot be sent: {error}"))
    })?;
    let service = ServiceBuilder::new()
        .layer(config.base_uri_layer())
        .layer(DecompressionLayer::new().gzip(!config.disable_compression))
        .layer(headers)
        .map_err(BoxError::from)
        .service_fn(move |request| redirect::send(client.clone(), request));
    Ok(Client::new(service, config.default_namespace.clone()))
}
