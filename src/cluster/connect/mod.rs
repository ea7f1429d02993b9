//! Builds a client from kubectl's flags and the kubeconfig, by the same rules as kubectl
//! (`k8s.io/client-go/tools/clientcmd/client_config.go`).
//!
//! `kubeconfig` merges the files parsed by `file`, and applies [`flags`]. `transport` builds the
//! HTTP client from `tls` and `proxy`. `credential` adds expiring credentials from `exec` plugins
//! or `oidc`. These modules replace the parts of kube that differ from client-go, because the
//! plugin must reach the same cluster as kubectl, as the same user. Most [`ConnectError`]s have a
//! hint.

mod credential;
mod error;
mod exec;
mod file;
pub mod flags;
mod kubeconfig;
mod kuberc;
mod oidc;
mod proxy;
mod redirect;
mod shared;
pub(crate) mod slots;
mod tls;
mod transport;

use std::error::Error as StdError;
use std::ffi::OsString;
use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use kube::client::{AuthError, ClientBuilder, ConfigExt};
use kube::config::{AuthInfo, ExecAuthCluster, KubeconfigError, LoadDataError};
use kube::{Client, Config};
use tokio::sync::Mutex;

use self::credential::CredentialSource;
use self::error::without_password;
pub use self::error::{ConnectError, KubeconfigEntry, TlsFailure, Unreachable};
use self::exec::ExecPlugin;
pub use self::kubeconfig::KubeconfigNames;
use self::kubeconfig::{ResolvedConfig, resolve};
pub use self::kuberc::Kuberc;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::text::quoted::quote;

use self::oidc::OidcSession;
use self::proxy::environment_proxy;
use self::transport::ReplaceableClient;

/// client-go's connect timeout. A shorter `--request-timeout` overrides it.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(30);

/// The parts of the process environment that affect the connection.
#[derive(Clone, Debug, Default)]
pub struct Environment {
    /// `KUBECONFIG`: a list of files.
    pub kubeconfig: Option<OsString>,
    /// The home directory, for `~/.kube/config`.
    pub home: Option<PathBuf>,
    /// `KUBERNETES_SERVICE_HOST`, set in a pod.
    pub service_host: Option<String>,
    /// `KUBERNETES_SERVICE_PORT`, set in a pod.
    pub service_port: Option<String>,
    /// The directory with a pod's service account token and CA certificate.
    pub service_account: PathBuf,
    /// `HTTPS_PROXY` or `https_proxy`.
    pub https_proxy: Option<String>,
    /// `HTTP_PROXY` or `http_proxy`, for a server without TLS.
    pub http_proxy: Option<String>,
    /// `NO_PROXY` or `no_proxy`.
    pub no_proxy: Option<String>,
    /// `KUBERC`: the path to kubectl's preferences.
    pub kuberc: Option<OsString>,
    /// Whether `KUBECTL_KUBERC=false` disables the preferences
    /// (`k8s.io/kubectl/pkg/cmd/util/helpers.go`, FeatureGate).
    pub kuberc_disabled: bool,
    /// Whether `DISABLE_HTTP2` is set (`k8s.io/apimachinery/pkg/util/net/http.go`).
    pub http2_disabled: bool,
    /// Whether credential plugins must not prompt or print, as during shell completion.
    pub quiet: bool,
}

impl Environment {
    /// Reads the environment of the current process.
    pub(crate) fn from_process() -> Self {
        let text = |name: &str| std::env::var(name).ok().filter(|value| !value.is_empty());
        let either = |upper: &str| text(upper).or_else(|| text(&upper.to_ascii_lowercase()));
        Self {
            kubeconfig: std::env::var_os("KUBECONFIG"),
            home: std::env::home_dir(),
            service_host: text("KUBERNETES_SERVICE_HOST"),
            service_port: text("KUBERNETES_SERVICE_PORT"),
            service_account: PathBuf::from("/var/run/secrets/kubernetes.io/serviceaccount"),
            https_proxy: either("HTTPS_PROXY"),
            http_proxy: either("HTTP_PROXY"),
            no_proxy: either("NO_PROXY"),
            kuberc: std::env::var_os("KUBERC").filter(|path| !path.is_empty()),
            kuberc_disabled: text("KUBECTL_KUBERC")
                .is_some_and(|value| value.eq_ignore_ascii_case("false")),
            http2_disabled: text("DISABLE_HTTP2").is_some(),
            quiet: false,
        }
    }
}

/// The authentication method, with enough detail for a hint after a 401.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthMethod {
    /// No credentials.
    None,
    /// A bearer token.
    Token,
    /// A bearer token read from this file.
    TokenFile(String),
    /// A client certificate.
    Certificate,
    /// An exec credential plugin with this command.
    Exec(String),
    /// A kubeconfig `auth-provider` with this name.
    Provider(String),
    /// Basic authentication.
    Password,
}

/// A configured client for one API server.
#[derive(Clone)]
pub struct Connection {
    /// The HTTP client. It has no retries and no request timeout of its own.
    pub client: Client,
    /// Name of the kubeconfig context; `None` in a pod or with `--server` alone.
    pub context: Option<String>,
    /// URL of the API server, without a password.
    pub server: String,
    /// Timeout for one request, including its response body. `None` means no limit.
    pub timeout: Option<Duration>,
    pub credential: AuthMethod,
    /// URL of the proxy, without a password.
    pub proxy: Option<String>,
    pub slots: Arc<slots::ListSlots>,
}

impl fmt::Debug for Connection {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Connection")
            .field("context", &self.context)
            .field("server", &self.server)
            .finish_non_exhaustive()
    }
}

impl Connection {
    /// Resolves the configuration and builds a client. Runs the credential plugin or refreshes the
    /// OIDC token if needed, but sends nothing to the API server.
    ///
    /// Must be called inside a tokio runtime.
    ///
    /// # Errors
    /// Fails if kubectl would fail before its first request. See [`ConnectError`].
    pub async fn open(
        flags: &ConnectionFlags,
        environment: &Environment,
    ) -> Result<Self, ConnectError> {
        let Some(shared) = &flags.shared else { return Self::build(flags, environment).await };
        if let Some(connection) = shared.lock().clone() {
            return Ok(connection);
        }
        let connection = Self::build(flags, environment).await?;
        *shared.lock() = Some(connection.clone());
        Ok(connection)
    }

    async fn build(
        flags: &ConnectionFlags,
        environment: &Environment,
    ) -> Result<Self, ConnectError> {
        let ResolvedConfig { context, mut cluster, mut user, origin } =
            resolve(flags, environment)?;
        let server = cluster.server.clone().unwrap_or_default();
        let proxy = match cluster.proxy_url.take().filter(|url| !url.is_empty()) {
            Some(url) => Some(url),
            None => environment_proxy(&server, environment),
        };
        let server_shown = without_password(&server);
        let proxy_shown = proxy.as_deref().map(without_password);
        let proxy = proxy.map(|url| parse_proxy(&url, &server_shown)).transpose()?;

        // Build the `Config` by hand. kube's loader applies HTTPS_PROXY and NO_PROXY differently
        // from kubectl, and rejects some NO_PROXY values that Go accepts.
        let address = server.parse().map_err(|error| {
            ConnectError::Settings(format!("the API server's URL is invalid: {error}"))
        })?;
        let cluster_info = ExecAuthCluster::try_from(&cluster).map_err(kubeconfig_error)?;
        let mut config = Config::new(address);
        config.root_cert = cluster_info
            .certificate_authority_data
            .as_deref()
            .map(tls::parse_certificates)
            .transpose()?;
        config.accept_invalid_certs = cluster.insecure_skip_tls_verify.unwrap_or_default();
        config.disable_compression = cluster.disable_compression.unwrap_or_default();
        config.tls_server_name = cluster.tls_server_name;
        config.proxy_url = proxy;
        config.connect_timeout = Some(
            flags.request_timeout.0.map_or(CONNECT_TIMEOUT, |timeout| timeout.min(CONNECT_TIMEOUT)),
        );
        if config.cluster_url.scheme_str() == Some("http") || config.accept_invalid_certs {
            // No certificate is verified here, so skip the system roots. Loading them is slow, and
            // some machines have none.
            config.root_cert = Some(Vec::new());
        }

        let credential = auth_method(&user);
        let source = match &credential {
            AuthMethod::Exec(command) => {
                Kuberc::read(flags.kuberc.as_deref(), environment)?
                    .check_plugin_allowed(command)?;
                let exec = user.exec.take().unwrap_or_default();
                let cluster_info = exec.provide_cluster_info.then_some(cluster_info);
                Some(CredentialSource::Plugin(ExecPlugin::get_or_create(
                    exec,
                    cluster_info,
                    environment.quiet,
                )))
            }
            AuthMethod::Provider(name) if name == "oidc" => {
                let (file, name) = origin.unwrap_or_default();
                Some(CredentialSource::Oidc(Arc::new(OidcSession {
                    file,
                    user: name,
                    environment: environment.clone(),
                    settings: Mutex::new(user.auth_provider.take().unwrap_or_default().config),
                })))
            }
            AuthMethod::Provider(_) => None,
            _ => {
                // Static credentials take precedence over plugins (`client-go/rest/transport.go`).
                (user.exec, user.auth_provider) = (None, None);
                None
            }
        };
        config.auth_info = user;
        let mut tls = tls::client_config(&config)?;
        if let Some(CredentialSource::Plugin(plugin)) = &source {
            tls.client_auth_cert_resolver = plugin.clone();
        }
        if flags.shared.is_some() && !environment.http2_disabled {
            tls.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
        }
        let client = transport::build_client(&config, tls.clone())?;
        let namespace = config.default_namespace.clone();
        let client = match source {
            Some(source) => {
                source.prefetch().await?;
                source.wrap_client(ReplaceableClient::new(client, config, tls), namespace)
            }
            None => match config.auth_layer().map_err(|error| client_error(error, &credential))? {
                Some(layer) => {
                    let send = tower::service_fn(move |request| {
                        let client = client.clone();
                        async move { client.send(request).await.map_err(tower::BoxError::from) }
                    });
                    ClientBuilder::new(send, namespace).with_layer(&layer).build()
                }
                None => client,
            },
        };
        Ok(Self {
            client,
            context,
            server: server_shown,
            timeout: flags.request_timeout.0,
            credential,
            proxy: proxy_shown,
            slots: Arc::default(),
        })
    }

    /// Classifies the error of a request that got no response.
    pub(crate) fn transport_error(&self, error: &(dyn StdError + 'static)) -> ConnectError {
        let chain: Vec<&(dyn StdError + 'static)> =
            std::iter::successors(Some(error), |error: &&(dyn StdError + 'static)| {
                (*error).source()
            })
            .collect();
        // The credential layer failed to renew an expired credential.
        if let Some(known) = chain.iter().find_map(|error| error.downcast_ref::<ConnectError>()) {
            return known.clone();
        }
        if let Some(auth) = chain.iter().find_map(|error| error.downcast_ref::<AuthError>()) {
            return auth_error(auth, &self.credential);
        }
        let io = chain
            .iter()
            .filter_map(|error| error.downcast_ref::<std::io::Error>())
            .map(std::io::Error::kind)
            .next_back();
        let text = chain.iter().map(ToString::to_string).collect::<Vec<_>>().join(": ");
        let last = quote(&chain.last().map(ToString::to_string).unwrap_or_default());
        let server = self.server.clone();
        let has = |part: &str| text.contains(part);

        if let Some(proxy) = &self.proxy
            && (has("tunnel error")
                || has("SOCKS")
                || has("socks")
                || io == Some(std::io::ErrorKind::ConnectionRefused)
                || has("dns error"))
        {
            let message = match last.as_str() {
                "tunnel error: unsuccessful" => {
                    "the proxy refused to connect to the server".to_owned()
                }
                _ if last.ends_with("failed to create underlying connection") => {
                    "the proxy cannot be reached".to_owned()
                }
                _ => last,
            };
            return ConnectError::Proxy { server, proxy: proxy.clone(), message };
        }
        // A rebuilt cluster's CA has the old name but a new key, which shows as BadSignature.
        let tls = if ["UnknownIssuer", "BadSignature", "CaUsedAsEndEntity"].into_iter().any(has) {
            Some((
                TlsFailure::UnknownAuthority,
                "its certificate is signed by an unknown authority".to_owned(),
            ))
        } else if has("not valid for name") {
            Some((TlsFailure::WrongName, suffix_from(&text, "certificate not valid for name")))
        } else if has("certificate expired") || has("certificate not valid yet") {
            Some((TlsFailure::Expired, suffix_from(&text, "certificate ")))
        } else if has("corrupt message") || has("InvalidContentType") {
            Some((TlsFailure::NotTls, "the answer is not TLS".to_owned()))
        } else if has("handshake eof") {
            Some((TlsFailure::HungUp, "the other side hung up during the TLS handshake".to_owned()))
        } else if has("received fatal alert") {
            Some((TlsFailure::ClientCertificate, suffix_from(&text, "received fatal alert")))
        } else if has("peer certificate") || has("handshake") || has("peer is incompatible") {
            Some((TlsFailure::Other, last.clone()))
        } else {
            None
        };
        if let Some((how, message)) = tls {
            return ConnectError::Tls { server, how, message };
        }
        let (how, message) = match io {
            _ if has("dns error") => {
                (Unreachable::Dns, format!("its host name does not resolve ({last})"))
            }
            Some(std::io::ErrorKind::ConnectionRefused) => {
                (Unreachable::Refused, "connection refused".to_owned())
            }
            Some(std::io::ErrorKind::TimedOut) => {
                (Unreachable::Timeout, "no connection in time".to_owned())
            }
            Some(std::io::ErrorKind::HostUnreachable | std::io::ErrorKind::NetworkUnreachable) => {
                (Unreachable::NoRoute, last)
            }
            _ => (Unreachable::Other, last),
        };
        ConnectError::Unreachable { server, how, message }
    }

    /// Builds the error for a response that did not complete within `limit`.
    pub(crate) fn timeout_error(&self, limit: Duration) -> ConnectError {
        ConnectError::Unreachable {
            server: self.server.clone(),
            how: Unreachable::Timeout,
            message: format!("no answer within {limit:?}"),
        }
    }
}

/// Parses the URL of the proxy for `server`. The error shows the URL without its password.
fn parse_proxy(url: &str, server: &str) -> Result<http::Uri, ConnectError> {
    proxy::parse_proxy_url(url).map_err(|message| ConnectError::Proxy {
        server: server.to_owned(),
        proxy: without_password(url),
        message,
    })
}

/// Returns the message of the root cause.
fn root_cause(error: &(dyn StdError + 'static)) -> String {
    match error.source() {
        Some(source) => root_cause(source),
        None => error.to_string(),
    }
}

/// Returns `text` from the last occurrence of `part`, sanitized for display.
fn suffix_from(text: &str, part: &str) -> String {
    quote(text.rfind(part).map_or(text, |start| &text[start..]))
}

/// Selects the authentication method. Tokens and passwords take precedence over certificates, and
/// all of them over an exec plugin (`client-go/transport/round_trippers.go`,
/// `plugin/pkg/client/auth/exec/exec.go`).
fn auth_method(user: &AuthInfo) -> AuthMethod {
    let certificate = user.client_certificate.is_some() || user.client_certificate_data.is_some();
    if user.token.is_some() {
        AuthMethod::Token
    } else if let Some(file) = user.token_file.as_ref().filter(|file| !file.is_empty()) {
        AuthMethod::TokenFile(file.clone())
    } else if user.username.is_some() && user.password.is_some() {
        AuthMethod::Password
    } else if let Some(provider) = &user.auth_provider {
        AuthMethod::Provider(provider.name.clone())
    } else if certificate {
        AuthMethod::Certificate
    } else if let Some(exec) = &user.exec {
        AuthMethod::Exec(exec.command.clone().unwrap_or_default())
    } else {
        AuthMethod::None
    }
}

fn kubeconfig_error(error: KubeconfigError) -> ConnectError {
    let data_error = |what, error: &LoadDataError| ConnectError::CredentialData {
        what,
        message: load_error(error),
    };
    match error {
        KubeconfigError::LoadCertificateAuthority(error) => {
            data_error("the certificate authority", &error)
        }
        KubeconfigError::LoadClientCertificate(error) => {
            data_error("the client certificate", &error)
        }
        KubeconfigError::LoadClientKey(error) => data_error("the client certificate's key", &error),
        error => ConnectError::Settings(quote(&error.to_string())),
    }
}

fn load_error(error: &LoadDataError) -> String {
    match error {
        LoadDataError::ReadFile(error, path) => format!("{}: {error}", path.display()),
        LoadDataError::DecodeBase64(error) => format!("its data is not base64: {error}"),
        LoadDataError::NoBase64DataOrFile => {
            "the certificate and its key must both be given".to_owned()
        }
    }
}

fn client_error(error: kube::Error, credential: &AuthMethod) -> ConnectError {
    match error {
        kube::Error::Auth(error) => auth_error(&error, credential),
        error => ConnectError::Settings(quote(&error.to_string())),
    }
}

/// Converts an error from the methods that kube handles itself: token files, and auth providers
/// other than `oidc`.
fn auth_error(error: &AuthError, credential: &AuthMethod) -> ConnectError {
    match (error, credential) {
        (AuthError::ReadTokenFile(error, path), _) => ConnectError::CredentialData {
            what: "the token",
            message: format!("{}: {error}", path.display()),
        },
        // Omit the command line, because kube's rendering of it includes environment variables.
        (AuthError::AuthExecRun { out, .. }, AuthMethod::Provider(command)) => {
            ConnectError::ExecFailed {
                command: command.clone(),
                message: quote(&format!(
                    "{}: {}",
                    out.status,
                    String::from_utf8_lossy(&out.stderr)
                )),
            }
        }
        (error, _) => ConnectError::CredentialData {
            what: "the credential",
            message: quote(&error.to_string()),
        },
    }
}

#[cfg(test)]
mod tests;
