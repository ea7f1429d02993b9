//! Resolves flags, kubeconfig files and the environment into one cluster and user
//! (`k8s.io/client-go/tools/clientcmd/{loader,client_config}.go`).

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use kube::config::{AuthInfo, Cluster};

use crate::cluster::connect::flags::ConnectionFlags;

use super::Environment;
use super::error::{ConnectError, KubeconfigEntry, without_password};
use super::file::{Context, File, read};

/// The effective connection settings.
pub(super) struct ResolvedConfig {
    pub(super) context: Option<String>,
    pub(super) cluster: Cluster,
    pub(super) user: AuthInfo,
    /// The kubeconfig file that defines the user, and the user's name in it.
    pub(super) origin: Option<(PathBuf, String)>,
}

/// The names of all contexts, clusters and users in the kubeconfig files.
#[derive(Clone, Debug, Default)]
pub struct KubeconfigNames {
    pub contexts: Vec<String>,
    pub clusters: Vec<String>,
    pub users: Vec<String>,
}

impl KubeconfigNames {
    /// Reads the kubeconfig files that the flags and the environment select.
    ///
    /// # Errors
    /// Fails if a file cannot be read or parsed.
    pub fn read(flags: &ConnectionFlags, environment: &Environment) -> Result<Self, ConnectError> {
        Ok(load(flags, environment)?.merged.names())
    }
}

/// The merged kubeconfig files.
#[derive(Default)]
struct MergedKubeconfig {
    merged: File,
    /// Each path that was tried, and whether it existed.
    tried_paths: Vec<(PathBuf, bool)>,
    /// The file that defines each user.
    user_origins: Vec<(String, PathBuf)>,
}

fn load(
    flags: &ConnectionFlags,
    environment: &Environment,
) -> Result<MergedKubeconfig, ConnectError> {
    let paths: Vec<PathBuf> = match (&flags.kubeconfig, &environment.kubeconfig) {
        (Some(path), _) => vec![path.clone()],
        (None, Some(list)) if !list.is_empty() => {
            std::env::split_paths(list).filter(|path| !path.as_os_str().is_empty()).collect()
        }
        _ => environment.home.iter().map(|home| home.join(".kube").join("config")).collect(),
    };
    let mut loaded = MergedKubeconfig::default();
    for path in paths {
        match read(&path) {
            Ok(mut file) => {
                file.resolve_paths(path.parent().unwrap_or(Path::new("")));
                let users =
                    file.users.iter().flatten().map(|named| (named.name.clone(), path.clone()));
                loaded.user_origins.extend(users);
                loaded.merged.merge(file);
                loaded.tried_paths.push((path, true));
            }
            // kubectl ignores missing files in `KUBECONFIG`, but requires the one in
            // `--kubeconfig`.
            Err(ConnectError::ReadKubeconfig { source, .. })
                if flags.kubeconfig.is_none() && source.kind() == std::io::ErrorKind::NotFound =>
            {
                loaded.tried_paths.push((path, false));
            }
            Err(error) => return Err(error),
        }
    }
    Ok(loaded)
}

/// Returns the in-cluster configuration of a pod's service account. It is the fallback if no server
/// is configured (`k8s.io/client-go/rest/config.go`).
fn in_cluster_config(environment: &Environment) -> Option<(Cluster, AuthInfo)> {
    let (host, port) = (environment.service_host.as_ref()?, environment.service_port.as_ref()?);
    let token = environment.service_account.join("token");
    if !token.is_file() {
        return None;
    }
    let host = if host.contains(':') { format!("[{host}]") } else { host.clone() };
    let authority = environment.service_account.join("ca.crt");
    let cluster = Cluster {
        server: Some(format!("https://{host}:{port}")),
        certificate_authority: authority
            .is_file()
            .then(|| authority.to_string_lossy().into_owned()),
        ..Cluster::default()
    };
    Some((
        cluster,
        AuthInfo { token_file: Some(token.to_string_lossy().into_owned()), ..AuthInfo::default() },
    ))
}

pub(super) fn resolve(
    flags: &ConnectionFlags,
    environment: &Environment,
) -> Result<ResolvedConfig, ConnectError> {
    let MergedKubeconfig { merged: kubeconfig, tried_paths, user_origins: origins } =
        load(flags, environment)?;
    let names = kubeconfig.names();
    let non_empty = |flag: &Option<String>| flag.clone().filter(|value| !value.is_empty());
    let no_kubeconfig_error = || ConnectError::NoKubeconfig {
        looked: tried_paths.iter().map(|(path, _)| path.display().to_string()).collect(),
    };
    if [&flags.context, &flags.cluster, &flags.user]
        .into_iter()
        .any(|flag| non_empty(flag).is_some())
        && !tried_paths.iter().any(|(_, exists)| *exists)
    {
        return Err(no_kubeconfig_error());
    }

    let context_flag = non_empty(&flags.context);
    let mut context_name = context_flag.clone().or_else(|| kubeconfig.current_context.clone());
    let context = match &context_name {
        None => Context::default(),
        Some(name) => kubeconfig
            .contexts
            .iter()
            .flatten()
            .find(|named| named.name == *name)
            .map(|named| named.context.clone().unwrap_or_default())
            .ok_or_else(|| ConnectError::UnknownName {
                what: KubeconfigEntry::Context,
                name: name.clone(),
                known: names.contexts.clone(),
                asked: context_flag.is_some(),
            })?,
    };

    let cluster_flag = non_empty(&flags.cluster);
    let cluster_name = cluster_flag.clone().or(context.cluster).unwrap_or_default();
    let cluster = kubeconfig
        .clusters
        .iter()
        .flatten()
        .find(|named| named.name == cluster_name)
        .and_then(|named| named.cluster.clone());
    if cluster.is_none()
        && !cluster_name.is_empty()
        && (cluster_flag.is_some() || flags.server.is_none())
    {
        return Err(ConnectError::UnknownName {
            what: KubeconfigEntry::Cluster,
            name: cluster_name,
            known: names.clusters,
            asked: cluster_flag.is_some(),
        });
    }
    let user_flag = non_empty(&flags.user);
    let user_name = user_flag.clone().or(context.user).unwrap_or_default();
    let user = kubeconfig
        .users
        .iter()
        .flatten()
        .find(|named| named.name == user_name)
        .and_then(|named| named.auth_info.clone());
    if user.is_none() && user_flag.is_some() {
        return Err(ConnectError::UnknownName {
            what: KubeconfigEntry::User,
            name: user_name,
            known: names.users,
            asked: true,
        });
    }
    // As in client-go, a context that names an undefined user has no credentials.
    let (mut cluster, mut user) = (cluster.unwrap_or_default(), user.unwrap_or_default());

    let server = non_empty(&flags.server);
    let has_server =
        server.is_some() || cluster.server.as_ref().is_some_and(|server| !server.is_empty());
    if !has_server {
        (cluster, user) = match in_cluster_config(environment) {
            Some(in_cluster) => {
                context_name = None;
                in_cluster
            }
            None if context_name.is_some() || !cluster_name.is_empty() => {
                return Err(ConnectError::Settings(format!(
                    "the kubeconfig's cluster {cluster_name:?} names no server"
                )));
            }
            None if names.contexts.is_empty() && names.clusters.is_empty() => {
                return Err(no_kubeconfig_error());
            }
            None => {
                let files = tried_paths
                    .iter()
                    .filter(|(_, exists)| *exists)
                    .map(|(path, _)| path.display().to_string())
                    .collect();
                return Err(ConnectError::NoCurrentContext { files, known: names.contexts });
            }
        };
    }

    // Apply the flag overrides, as client-go's getCluster and getAuthInfo do.
    if flags.tls_server_name.is_some() || server.is_some() {
        cluster.tls_server_name = non_empty(&flags.tls_server_name);
    }
    cluster.tls_server_name = cluster.tls_server_name.filter(|name| !name.is_empty());
    cluster.server = server.or(cluster.server);
    if flags.disable_compression {
        cluster.disable_compression = Some(true);
    }
    if flags.insecure_skip_tls_verify || flags.certificate_authority.is_some() {
        cluster.insecure_skip_tls_verify = Some(flags.insecure_skip_tls_verify);
        cluster.certificate_authority = flags.certificate_authority.clone();
        cluster.certificate_authority_data = None;
    }
    let empty = |field: &Option<String>| field.as_ref().is_none_or(String::is_empty);
    if empty(&cluster.certificate_authority) {
        cluster.certificate_authority = None;
    }
    if empty(&cluster.certificate_authority_data) {
        cluster.certificate_authority_data = None;
    }
    let has_authority =
        cluster.certificate_authority.is_some() || cluster.certificate_authority_data.is_some();
    let insecure = cluster.insecure_skip_tls_verify == Some(true);
    if insecure && has_authority {
        return Err(ConnectError::Settings(
            "a certificate authority cannot be given together with insecure-skip-tls-verify"
                .to_owned(),
        ));
    }

    if let Some(token) = non_empty(&flags.token) {
        // As in client-go, `--token` overrides other sources of an Authorization header.
        (user.username, user.password, user.token_file, user.exec, user.auth_provider) =
            (None, None, None, None, None);
        set_token(&mut user, &token);
    }
    if flags.client_certificate.is_some() {
        (user.client_certificate, user.client_certificate_data) =
            (flags.client_certificate.clone(), None);
    }
    if flags.client_key.is_some() {
        (user.client_key, user.client_key_data) = (flags.client_key.clone(), None);
    }
    if non_empty(&flags.username).is_some() || non_empty(&flags.password).is_some() {
        user.username = non_empty(&flags.username).or(user.username);
        user.password = non_empty(&flags.password).map(Into::into).or(user.password);
    }
    if inline_token(&user).is_some_and(|token| !token.is_empty())
        && (user.username.is_some() || user.password.is_some())
    {
        return Err(ConnectError::Settings(
            "there is both a token and a user name or password: only one can be shown".to_owned(),
        ));
    }
    apply_impersonation(&mut user, flags)?;

    let has_certificate =
        user.client_certificate.is_some() || user.client_certificate_data.is_some();
    let server = cluster.server.unwrap_or_default();
    let server = match server.split_once("://") {
        Some(("http" | "https", _)) => server,
        Some((scheme, _)) => {
            return Err(ConnectError::Settings(format!(
                "the API server's URL must begin with https://, not {scheme}://"
            )));
        }
        // Without a scheme, any TLS setting implies https (`k8s.io/client-go/rest/url_utils.go`).
        None if has_authority || insecure || has_certificate => format!("https://{server}"),
        None => format!("http://{server}"),
    };
    check_address(&server)?;
    if server.starts_with("http://") {
        // Like kubectl, never send credentials over plain HTTP.
        user = AuthInfo {
            impersonate: user.impersonate,
            impersonate_uid: user.impersonate_uid,
            impersonate_groups: user.impersonate_groups,
            impersonate_user_extra: user.impersonate_user_extra,
            ..AuthInfo::default()
        };
        cluster.certificate_authority = None;
        cluster.certificate_authority_data = None;
    }
    cluster.server = Some(server);
    check_token(&mut user)?;
    let origin = origins.into_iter().find(|(name, _)| *name == user_name);
    Ok(ResolvedConfig {
        context: context_name,
        cluster,
        user,
        origin: origin.map(|(name, file)| (file, name)),
    })
}

/// Applies the impersonation flags. Each flag overrides only its own field, as in `merge`
/// (`clientcmd/merge.go`).
fn apply_impersonation(user: &mut AuthInfo, flags: &ConnectionFlags) -> Result<(), ConnectError> {
    let override_field = |flag: &Option<String>, field: &mut Option<String>| {
        let given = flag.clone().or(field.take());
        *field = given.filter(|value| !value.is_empty());
    };
    override_field(&flags.as_user, &mut user.impersonate);
    override_field(&flags.as_uid, &mut user.impersonate_uid);
    if !flags.as_group.is_empty() {
        user.impersonate_groups = Some(flags.as_group.clone());
    }
    let mut extra: HashMap<String, Vec<String>> = HashMap::new();
    for (key, value) in flags.as_user_extra.iter().filter_map(|extra| extra.split_once('=')) {
        extra.entry(key.to_owned()).or_default().push(value.to_owned());
    }
    user.impersonate_user_extra.get_or_insert_default().extend(extra);

    let needs_user = user.impersonate_uid.is_some()
        || user.impersonate_groups.as_ref().is_some_and(|groups| !groups.is_empty())
        || user.impersonate_user_extra.as_ref().is_some_and(|extra| !extra.is_empty());
    if user.impersonate.is_none() && needs_user {
        return Err(ConnectError::Settings(
            "a UID, groups or extra fields to impersonate need a user: --as".to_owned(),
        ));
    }
    Ok(())
}

/// Validates the server URL. The `http` crate would silently replace an out-of-range port with the
/// default one.
fn check_address(server: &str) -> Result<(), ConnectError> {
    let uri: http::Uri = server
        .parse()
        .map_err(|error: http::uri::InvalidUri| invalid_url_error(server, &error.to_string()))?;
    let authority = uri.authority().filter(|authority| !authority.host().is_empty());
    let authority =
        authority.ok_or_else(|| invalid_url_error(server, "it names no host"))?.as_str();
    match authority.rsplit_once(':') {
        Some((_, port))
            if port.bytes().all(|byte| byte.is_ascii_digit())
                && !port.is_empty()
                && port.parse::<u16>().is_err() =>
        {
            Err(invalid_url_error(server, &format!("there is no port {port}")))
        }
        _ => Ok(()),
    }
}

fn invalid_url_error(server: &str, why: &str) -> ConnectError {
    ConnectError::Settings(format!(
        "the API server's URL {:?} is invalid: {why}",
        without_password(server)
    ))
}

/// Returns the user's inline bearer token.
pub(super) fn inline_token(user: &AuthInfo) -> Option<String> {
    let fields = serde_json::to_value(user).ok()?;
    fields["token"].as_str().map(str::to_owned)
}

fn set_token(user: &mut AuthInfo, token: &str) {
    user.token = serde_json::from_value::<AuthInfo>(serde_json::json!({ "token": token }))
        .unwrap_or_default()
        .token;
}

/// Selects the bearer token, and checks that it is a valid header value. A token file takes
/// precedence, and the inline token is the fallback if the file is unusable
/// (`k8s.io/client-go/transport/round_trippers.go`, bearerAuthRoundTripper).
fn check_token(user: &mut AuthInfo) -> Result<(), ConnectError> {
    let token_error = |message: String| ConnectError::CredentialData { what: "the token", message };
    let mut selected = inline_token(user).filter(|token| !token.is_empty());
    if selected.is_none() {
        user.token = None;
    }
    user.token_file = user.token_file.take().filter(|path| !path.is_empty());
    if let Some(path) = &user.token_file {
        let text = std::fs::read_to_string(path).map_err(|error| error.to_string());
        let text = text.and_then(|text| match text.trim().is_empty() {
            true => Err("it is empty".to_owned()),
            false => Ok(text),
        });
        match text {
            // client-go trims the trailing newline, but kube would send the file unchanged.
            Ok(text) if text.trim().len() < text.len() => {
                set_token(user, text.trim());
                selected = Some(text.trim().to_owned());
            }
            Ok(text) => {
                user.token = None;
                selected = Some(text);
            }
            Err(_) if selected.is_some() => user.token_file = None,
            Err(why) => return Err(token_error(format!("{path}: {why}"))),
        }
    }
    match selected {
        // kube panics on a token that is not a valid header value.
        Some(token) if http::HeaderValue::try_from(&token).is_err() => Err(token_error(
            "it holds a line break or another character that cannot be sent".to_owned(),
        )),
        _ => Ok(()),
    }
}
