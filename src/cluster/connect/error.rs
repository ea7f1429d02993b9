//! Connection errors and their hints.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

use thiserror::Error;

use super::AuthMethod;
use crate::cluster::hint::Hint;

use crate::text::suggest::closest_name;

/// Why a TLS handshake failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TlsFailure {
    /// The certificate is not signed by a trusted CA.
    UnknownAuthority,
    /// The certificate does not match the server name.
    WrongName,
    /// The certificate is expired or not yet valid, by the local clock.
    Expired,
    /// The peer does not speak TLS.
    NotTls,
    /// The peer closed the connection during the handshake.
    HungUp,
    /// The server rejected the client certificate, or requires one.
    ClientCertificate,
    Other,
}

/// Why a server could not be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unreachable {
    /// The connection was refused.
    Refused,
    /// The host name does not resolve.
    Dns,
    /// The connection or request timed out.
    Timeout,
    /// This machine has no route to the address.
    NoRoute,
    /// The server or a proxy keeps answering 429.
    Throttled,
    Other,
}

/// A type of named kubeconfig entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KubeconfigEntry {
    Context,
    Cluster,
    User,
}

impl fmt::Display for KubeconfigEntry {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Context => "context",
            Self::Cluster => "cluster",
            Self::User => "user",
        })
    }
}

/// An error that prevents all access to the API server.
#[derive(Clone, Debug, Error)]
pub enum ConnectError {
    /// No kubeconfig was found, and there is no in-cluster configuration.
    #[error("no kubeconfig: looked for {}; and this is not a pod with a service account", looked.join(", "))]
    NoKubeconfig {
        /// The paths that were tried.
        looked: Vec<String>,
    },
    /// A kubeconfig file cannot be read.
    #[error("cannot read the kubeconfig {}: {source}", path.display())]
    ReadKubeconfig { path: PathBuf, source: Arc<std::io::Error> },
    /// A kubeconfig file cannot be parsed.
    #[error("the kubeconfig {}{} is broken: {message}", path.display(), format_position(*.line))]
    BrokenKubeconfig {
        path: PathBuf,
        /// 1-based line and column.
        line: Option<(u64, u64)>,
        /// The parser's message. It has no source excerpt, which could contain a secret.
        message: String,
    },
    /// Neither the kubeconfig nor a flag selects a context.
    #[error("the kubeconfig ({}) has no current context", files.join(", "))]
    NoCurrentContext {
        /// The files that were read.
        files: Vec<String>,
        /// The available contexts.
        known: Vec<String>,
    },
    /// A context, cluster or user is not defined in the kubeconfig.
    #[error("the kubeconfig has no {what} named {name:?}{}", if *.asked { "" } else { ", though it refers to it" })]
    UnknownName {
        what: KubeconfigEntry,
        name: String,
        /// The defined names of that entry type.
        known: Vec<String>,
        /// Whether the name came from a flag instead of the kubeconfig.
        asked: bool,
    },
    /// Invalid or conflicting settings.
    #[error("{0}")]
    Settings(String),
    /// A certificate, key or token cannot be loaded.
    #[error("cannot load {what}: {message}")]
    CredentialData { what: &'static str, message: String },
    /// The credential plugin was not found.
    #[error("the credential plugin {command:?}, which the kubeconfig names, was not found")]
    ExecMissing {
        command: String,
        /// The kubeconfig's `installHint`.
        install: Option<String>,
    },
    /// The credential plugin failed.
    #[error("the credential plugin {command:?} failed: {message}")]
    ExecFailed { command: String, message: String },
    /// The kuberc policy forbids the credential plugin.
    #[error("kubectl's preferences {} forbid the credential plugin {command:?}, which the \
        kubeconfig names", file.display())]
    ExecForbidden {
        command: String,
        /// The kuberc file.
        file: PathBuf,
    },
    /// The OIDC token is invalid or cannot be refreshed.
    #[error("cannot use the login of the kubeconfig (auth-provider oidc): {message}")]
    Oidc { message: String },
    /// The connection through a proxy failed.
    #[error("cannot reach {server} through the proxy {proxy}: {message}")]
    Proxy { server: String, proxy: String, message: String },
    /// The API server cannot be reached.
    #[error("cannot reach the API server {server}: {message}")]
    Unreachable { server: String, how: Unreachable, message: String },
    /// The TLS handshake failed.
    #[error("no secure connection to the API server {server}: {message}")]
    Tls { server: String, how: TlsFailure, message: String },
    /// The server rejected the credentials with a 401.
    #[error("the API server {server} does not accept the credential (401): {message}")]
    Unauthorized {
        server: String,
        /// The authentication method that was used.
        credential: AuthMethod,
        message: String,
    },
    /// The user may not impersonate the identity given with `--as`.
    #[error("the API server {server} refuses to impersonate (403): {message}")]
    Impersonation { server: String, message: String },
    /// The endpoint responds, but is not a Kubernetes API server.
    #[error("{server} does not answer like a Kubernetes API server: {message}")]
    NotKubernetes { server: String, message: String },
}

fn format_position(line: Option<(u64, u64)>) -> String {
    line.map(|(line, column)| format!(":{line}:{column}")).unwrap_or_default()
}

impl ConnectError {
    /// Returns advice on how to fix the error, if there is any.
    pub fn hint(&self) -> Option<Hint> {
        let compare = |advice: &str, outcome| {
            Some(
                Hint::from(format!("{advice}; `"))
                    .kubectl("get nodes")
                    .text(format!("` {outcome} in the same way")),
            )
        };
        let text = match self {
            Self::NoKubeconfig { .. } => "set KUBECONFIG or give --kubeconfig FILE; or judge \
                files instead of a cluster with -f"
                .to_owned(),
            Self::ReadKubeconfig { source, .. }
                if source.kind() == std::io::ErrorKind::PermissionDenied =>
            {
                "let this user read the file, or name another one with --kubeconfig".to_owned()
            }
            Self::ReadKubeconfig { .. } => "name a file that exists with --kubeconfig or \
                KUBECONFIG"
                .to_owned(),
            Self::BrokenKubeconfig { .. } => {
                let hint = Hint::from("`").kubectl("config view");
                return Some(hint.text("` fails on it too; correct that line"));
            }
            Self::NoCurrentContext { known, .. } if known.is_empty() => {
                "the kubeconfig has no context at all; name another file with --kubeconfig"
                    .to_owned()
            }
            Self::NoCurrentContext { known, .. } => {
                format!("choose one with --context: {}", join_names(known))
            }
            Self::UnknownName { what, name, known, .. } => {
                match closest_name(name, known.iter().map(String::as_str)) {
                    Some(close) => format!("did you mean {close:?}?"),
                    None if known.is_empty() => format!("the kubeconfig has no {what} at all"),
                    None => format!("it has: {}", join_names(known)),
                }
            }
            Self::Settings(_) => return None,
            Self::CredentialData { .. } => {
                "correct the path or the data in the kubeconfig, or fetch \
                the credentials anew"
                    .to_owned()
            }
            Self::ExecMissing { install: Some(install), .. } => install.clone(),
            Self::ExecMissing { command, install: None } => {
                format!("install {command:?}, or put its directory on PATH")
            }
            Self::ExecFailed { .. } => {
                return compare("log in again with the cloud's own command", "fails");
            }
            Self::ExecForbidden { command, .. } => {
                let advice = format!("put {command:?} into credentialPluginAllowlist there");
                return compare(&advice, "is refused");
            }
            Self::Oidc { .. } => return compare("log in again", "fails"),
            Self::Proxy { message, .. } if message.contains("authorization required") => {
                "put the right user and password into the proxy's URL (proxy-url, HTTPS_PROXY)"
                    .to_owned()
            }
            Self::Proxy { .. } => {
                "check proxy-url in the kubeconfig and HTTPS_PROXY; NO_PROXY names servers that \
                    are reached directly"
                    .to_owned()
            }
            Self::Unreachable { how, .. } => match how {
                Unreachable::Refused => "nothing listens there: is the API server running, and is \
                    this its address and port?"
                    .to_owned(),
                Unreachable::Dns => {
                    "check the host name in the kubeconfig, the VPN and the DNS".to_owned()
                }
                Unreachable::Timeout => "check the VPN, firewalls and the address; \
                    --request-timeout gives it longer"
                    .to_owned(),
                Unreachable::Throttled => {
                    "the API server or a proxy limits requests: try again later".to_owned()
                }
                Unreachable::NoRoute | Unreachable::Other => {
                    "check the address in the kubeconfig and the network on the \
                    way"
                    .to_owned()
                }
            },
            Self::Tls { how, .. } => match how {
                TlsFailure::UnknownAuthority => {
                    "give the cluster's own authority with --certificate-authority FILE, or \
                        fetch the kubeconfig anew (a rebuilt cluster has a new one)"
                        .to_owned()
                }
                TlsFailure::WrongName => "use an address that the certificate names, or give one \
                    with --tls-server-name"
                    .to_owned(),
                TlsFailure::Expired => "check this machine's clock, or renew the API server's \
                    certificate"
                    .to_owned(),
                TlsFailure::NotTls => "the port does not speak TLS: check the port, or use \
                    http:// if that is meant"
                    .to_owned(),
                TlsFailure::HungUp => "check the port, and that the tunnel or load balancer \
                    there reaches the API server"
                    .to_owned(),
                TlsFailure::ClientCertificate => {
                    "fetch the kubeconfig anew: its client certificate is missing, expired or \
                        of another cluster"
                        .to_owned()
                }
                TlsFailure::Other => return None,
            },
            Self::Unauthorized { credential, .. } => match credential {
                AuthMethod::None => "the kubeconfig gives no credential for this cluster: check \
                    its user, or give --token"
                    .to_owned(),
                AuthMethod::Token => "the token has expired or is of another cluster: get a new \
                    one"
                .to_owned(),
                AuthMethod::TokenFile(path) => format!(
                    "the token in {path} has expired or is of \
                    another cluster: get a new one"
                ),
                AuthMethod::Certificate => {
                    "the client certificate is of another cluster or was signed by an old \
                        authority: fetch the kubeconfig anew"
                        .to_owned()
                }
                AuthMethod::Exec(command) => format!(
                    "log in again for {command:?}; the server \
                    refused what it printed"
                ),
                AuthMethod::Provider(name) => {
                    format!("log in again for the auth provider {name:?}")
                }
                AuthMethod::Password => "API servers stopped taking passwords in 1.19: fetch the \
                    kubeconfig anew"
                    .to_owned(),
            },
            Self::Impersonation { .. } => {
                "leave out --as, or ask for permission to impersonate".to_owned()
            }
            Self::NotKubernetes { message, .. }
                if message.contains("HTTP request to an HTTPS server") =>
            {
                "the port speaks TLS: use https://".to_owned()
            }
            Self::NotKubernetes { .. } => {
                "check the address: a login page, a load balancer or another service may be in \
                    its place"
                    .to_owned()
            }
        };
        Some(text.into())
    }
}

/// Joins the first ten names with commas.
fn join_names(names: &[String]) -> String {
    let mut text = names.iter().take(10).cloned().collect::<Vec<_>>().join(", ");
    if names.len() > 10 {
        text.push_str(", …");
    }
    text
}

/// Removes the user and password from a URL, which may lack its scheme.
pub(super) fn without_password(url: &str) -> String {
    let (scheme, rest) = url.split_at(url.find("://").map_or(0, |index| index + "://".len()));
    let authority = rest.find(['/', '?']).unwrap_or(rest.len());
    let host = rest[..authority].rfind('@').map_or(0, |index| index + 1);
    format!("{scheme}{}", &rest[host..])
}
