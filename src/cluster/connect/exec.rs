//! Exec credential plugins (`k8s.io/client-go/plugin/pkg/client/auth/exec/exec.go`).
//!
//! kube's implementation is not used. It hides a plugin's stderr under `interactiveMode: Never`,
//! lets it prompt without a terminal, and runs it again for each layer built from a configuration.

use std::io::IsTerminal;
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use jiff::Timestamp;
use kube::config::{ExecAuthCluster, ExecConfig, ExecInteractiveMode};
use rustls::SignatureScheme;
use rustls::client::ResolvesClientCert;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::CertifiedKey;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::text::quoted::quote;

use super::error::ConnectError;

/// Process-wide cache of plugins, so that a watch does not log in again on each reconnect.
static PLUGINS: Mutex<Vec<(Value, Arc<ExecPlugin>)>> = Mutex::new(Vec::new());

/// A credential plugin and its cached credential.
pub(super) struct ExecPlugin {
    config: ExecConfig,
    /// Cluster details for the plugin, if `provideClusterInfo` is set.
    cluster: Option<ExecAuthCluster>,
    /// Whether the plugin must not prompt or print, as during shell completion.
    quiet: bool,
    cached_credential: Mutex<Option<Arc<PluginCredential>>>,
    /// Held while the plugin runs, so that concurrent requests prompt the user only once.
    run_lock: Mutex<()>,
}

/// A credential returned by a plugin.
pub(super) struct PluginCredential {
    pub(super) token: Option<String>,
    certificate: Option<Arc<CertifiedKey>>,
    expires: Option<Timestamp>,
}

impl PluginCredential {
    pub(super) fn leaf_certificate(&self) -> Option<&CertificateDer<'static>> {
        self.certificate.as_ref()?.cert.first()
    }
}

/// The plugin's output.
#[derive(Deserialize)]
struct ExecCredential {
    status: Option<Status>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Status {
    expiration_timestamp: Option<Timestamp>,
    token: Option<String>,
    client_certificate_data: Option<String>,
    client_key_data: Option<String>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl std::fmt::Debug for ExecPlugin {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("Plugin")
            .field("command", &self.config.command)
            .finish_non_exhaustive()
    }
}

impl ExecPlugin {
    /// Returns the cached plugin for this configuration, or creates it.
    pub(super) fn get_or_create(
        config: ExecConfig,
        cluster: Option<ExecAuthCluster>,
        quiet: bool,
    ) -> Arc<Self> {
        let key = json!([config, cluster, quiet]);
        let mut plugins = lock(&PLUGINS);
        if let Some((_, plugin)) = plugins.iter().find(|(other, _)| *other == key) {
            return plugin.clone();
        }
        let plugin = Arc::new(Self {
            config,
            cluster,
            quiet,
            cached_credential: Mutex::default(),
            run_lock: Mutex::default(),
        });
        plugins.push((key, plugin.clone()));
        plugin
    }

    /// Returns the cached credential, or runs the plugin if it is missing or expired.
    pub(super) async fn credential(
        self: &Arc<Self>,
    ) -> Result<Arc<PluginCredential>, ConnectError> {
        if let Some(credential) = self.unexpired_credential() {
            return Ok(credential);
        }
        let plugin = self.clone();
        let run = tokio::task::spawn_blocking(move || plugin.renew());
        run.await.map_err(|error| self.failure(&error.to_string()))?
    }

    fn unexpired_credential(&self) -> Option<Arc<PluginCredential>> {
        let credential = lock(&self.cached_credential).clone();
        credential.filter(|credential| {
            credential.expires.is_none_or(|expires| Timestamp::now() < expires)
        })
    }

    fn renew(&self) -> Result<Arc<PluginCredential>, ConnectError> {
        let _guard = lock(&self.run_lock);
        if let Some(credential) = self.unexpired_credential() {
            return Ok(credential);
        }
        let credential = Arc::new(self.run()?);
        *lock(&self.cached_credential) = Some(credential.clone());
        Ok(credential)
    }

    /// Discards a credential that the server rejected, so that the next request runs the plugin
    /// again.
    pub(super) fn invalidate(&self, credential: &Arc<PluginCredential>) {
        let mut last = lock(&self.cached_credential);
        if last.as_ref().is_some_and(|last| Arc::ptr_eq(last, credential)) {
            *last = None;
        }
    }

    fn failure(&self, message: &str) -> ConnectError {
        ConnectError::ExecFailed {
            command: self.config.command.clone().unwrap_or_default(),
            message: quote(message),
        }
    }

    /// Returns whether the plugin may prompt the user. Fails if it must prompt and cannot.
    fn may_prompt(&self) -> Result<bool, ConnectError> {
        let terminal = !self.quiet && std::io::stdin().is_terminal();
        match self.config.interactive_mode {
            Some(ExecInteractiveMode::Never) => Ok(false),
            Some(ExecInteractiveMode::Always) if !terminal => Err(self.failure(
                "it has to ask you (interactiveMode: Always), and standard input is not a terminal",
            )),
            _ => Ok(terminal),
        }
    }

    fn run(&self) -> Result<PluginCredential, ConnectError> {
        let config = &self.config;
        let name = config.command.clone().unwrap_or_default();
        let interactive = self.may_prompt()?;
        let mut exec_info = json!({"kind": "ExecCredential", "apiVersion": config.api_version, "spec": {"interactive": interactive}});
        if let Some(cluster) = &self.cluster {
            exec_info["spec"]["cluster"] = json!(cluster);
        }
        let variables = config.env.iter().flatten();
        let output = Command::new(&name)
            .args(config.args.iter().flatten())
            .envs(
                variables
                    .filter_map(|variable| Some((variable.get("name")?, variable.get("value")?))),
            )
            .env("KUBERNETES_EXEC_INFO", exec_info.to_string())
            .stdin(if interactive { Stdio::inherit() } else { Stdio::null() })
            // Pass stderr through, because plugins print login instructions there.
            .stderr(if self.quiet { Stdio::null() } else { Stdio::inherit() })
            .output()
            .map_err(|error| match error.kind() {
                std::io::ErrorKind::NotFound => ConnectError::ExecMissing {
                    command: name.clone(),
                    install: config.install_hint.as_deref().map(quote),
                },
                _ => self.failure(&error.to_string()),
            })?;
        if !output.status.success() {
            return Err(self.failure(&output.status.to_string()));
        }
        // Keep the output out of the error, because it may contain a credential.
        let credential: ExecCredential = serde_saphyr::from_slice(&output.stdout)
            .map_err(|_| self.failure("it did not print an ExecCredential"))?;
        let status = credential.status.unwrap_or_default();
        let non_empty = |text: Option<String>| text.filter(|text| !text.is_empty());
        let certificate =
            match (non_empty(status.client_certificate_data), non_empty(status.client_key_data)) {
                (None, None) => None,
                (Some(certificate), Some(key)) => {
                    Some(Arc::new(certified_key(&certificate, &key).map_err(|error| {
                        self.failure(&format!("its certificate cannot be used: {error}"))
                    })?))
                }
                _ => return Err(self.failure("it printed a certificate or a key, and not both")),
            };
        let token = non_empty(status.token);
        if token.is_none() && certificate.is_none() {
            return Err(self.failure("it printed no credential"));
        }
        Ok(PluginCredential { token, certificate, expires: status.expiration_timestamp })
    }
}

fn certified_key(certificate: &str, key: &str) -> Result<CertifiedKey, Box<dyn std::error::Error>> {
    let chain =
        CertificateDer::pem_slice_iter(certificate.as_bytes()).collect::<Result<Vec<_>, _>>()?;
    if chain.is_empty() {
        return Err("it is not in PEM".into());
    }
    let key = PrivateKeyDer::from_pem_slice(key.as_bytes())?;
    Ok(CertifiedKey::from_der(chain, key, &super::tls::crypto_provider())?)
}

impl ResolvesClientCert for ExecPlugin {
    fn resolve(
        &self,
        _authorities: &[&[u8]],
        _schemes: &[SignatureScheme],
    ) -> Option<Arc<CertifiedKey>> {
        lock(&self.cached_credential).as_ref()?.certificate.clone()
    }

    fn has_certs(&self) -> bool {
        true
    }
}
