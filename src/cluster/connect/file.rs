//! Reads and writes one kubeconfig file (`k8s.io/client-go/tools/clientcmd/{loader,config}.go`).
//!
//! kube's `Kubeconfig` type requires a cluster in every context, so one incomplete context would
//! make the whole file unusable.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kube::config::{AuthInfo, NamedAuthInfo, NamedCluster};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::text::quoted::quote;

use super::error::ConnectError;
use super::kubeconfig::KubeconfigNames;
use super::oidc::ProviderConfig;

/// The contents of a kubeconfig file. Unknown fields are preserved for writing it back.
#[derive(Clone, Default, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) struct File {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) current_context: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) clusters: Option<Vec<NamedCluster>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) contexts: Option<Vec<NamedContext>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) users: Option<Vec<NamedAuthInfo>>,
    #[serde(flatten)]
    other: BTreeMap<String, Value>,
}

#[derive(Clone, Deserialize, Serialize)]
pub(super) struct NamedContext {
    pub(super) name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) context: Option<Context>,
}

/// A kubeconfig context. Unlike in kube, both names are optional.
#[derive(Clone, Default, Deserialize, Serialize)]
pub(super) struct Context {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) user: Option<String>,
    #[serde(flatten)]
    other: BTreeMap<String, Value>,
}

impl File {
    /// Merges another file into this one. Existing entries win.
    pub(super) fn merge(&mut self, other: Self) {
        self.current_context =
            self.current_context.take().or(other.current_context).filter(|name| !name.is_empty());
        append_new_entries(&mut self.clusters, other.clusters, |named| &named.name);
        append_new_entries(&mut self.contexts, other.contexts, |named| &named.name);
        append_new_entries(&mut self.users, other.users, |named| &named.name);
        for (key, value) in other.other {
            self.other.entry(key).or_insert(value);
        }
    }

    pub(super) fn names(&self) -> KubeconfigNames {
        KubeconfigNames {
            contexts: self.contexts.iter().flatten().map(|named| named.name.clone()).collect(),
            clusters: self.clusters.iter().flatten().map(|named| named.name.clone()).collect(),
            users: self.users.iter().flatten().map(|named| named.name.clone()).collect(),
        }
    }

    /// Resolves relative paths against `folder`, the directory of the file.
    pub(super) fn resolve_paths(&mut self, folder: &Path) {
        for cluster in self.clusters.iter_mut().flatten().filter_map(|named| named.cluster.as_mut())
        {
            resolve_path(folder, &mut cluster.certificate_authority);
        }
        for user in self.users.iter_mut().flatten().filter_map(|named| named.auth_info.as_mut()) {
            resolve_path(folder, &mut user.client_certificate);
            resolve_path(folder, &mut user.client_key);
            resolve_path(folder, &mut user.token_file);
            // A command without a path separator is looked up in PATH.
            if let Some(exec) = &mut user.exec
                && exec
                    .command
                    .as_ref()
                    .is_some_and(|command| command.contains(std::path::MAIN_SEPARATOR))
            {
                resolve_path(folder, &mut exec.command);
            }
        }
    }

    fn user_mut(&mut self, name: &str) -> Option<&mut AuthInfo> {
        self.users.iter_mut().flatten().find(|named| named.name == name)?.auth_info.as_mut()
    }
}

/// Resolves `path` against `folder`, unless it is unset or empty.
fn resolve_path(folder: &Path, path: &mut Option<String>) {
    if let Some(path) = path.as_mut().filter(|path| !path.is_empty()) {
        *path = folder.join(&*path).to_string_lossy().into_owned();
    }
}

fn append_new_entries<T>(
    all: &mut Option<Vec<T>>,
    more: Option<Vec<T>>,
    name: impl Fn(&T) -> &String,
) {
    let all = all.get_or_insert_default();
    for named in more.into_iter().flatten() {
        if !all.iter().any(|other| name(other) == name(&named)) {
            all.push(named);
        }
    }
}

/// Parses a kubeconfig file without resolving its paths.
pub(super) fn read(path: &Path) -> Result<File, ConnectError> {
    let bytes = fs::read(path).map_err(|source| ConnectError::ReadKubeconfig {
        path: path.to_owned(),
        source: source.into(),
    })?;
    let text = decode_text(&bytes).ok_or_else(|| parse_error(path, None, "it is no text"))?;
    let documents: Vec<File> = serde_saphyr::from_multiple(&text).map_err(|error| {
        let line = error.location().map(|location| (location.line(), location.column()));
        parse_error(path, line, &error.without_snippet().to_string())
    })?;
    let mut file = File::default();
    documents.into_iter().for_each(|document| file.merge(document));
    Ok(file)
}

fn parse_error(path: &Path, line: Option<(u64, u64)>, message: &str) -> ConnectError {
    ConnectError::BrokenKubeconfig { path: path.to_owned(), line, message: quote(message) }
}

/// Decodes UTF-8, or the UTF-16 that Windows PowerShell writes.
fn decode_text(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    (!is_malformed).then_some(text)
}

/// Writes refreshed OIDC tokens to the file that defines the user, as kubectl does
/// (`clientcmd/config.go`, Persist and ModifyConfig).
pub(super) fn save_tokens(path: &Path, user: &str, settings: &ProviderConfig) -> io::Result<()> {
    let _lock = KubeconfigLock::new(path)?;
    let mut file = read(path).map_err(io::Error::other)?;
    let Some(provider) = file.user_mut(user).and_then(|user| user.auth_provider.as_mut()) else {
        return Ok(());
    };
    provider.config.clone_from(settings);
    // Converting to a `Value` first sorts the keys.
    let value = serde_json::to_value(&file)?;
    let text = serde_saphyr::to_string(&value).map_err(io::Error::other)?;
    // Write in place, to keep the file's owner and to support symlinks and bind mounts.
    fs::write(path, text)
}

/// The `<kubeconfig>.lock` file that kubectl creates while it modifies a kubeconfig.
struct KubeconfigLock(PathBuf);

impl KubeconfigLock {
    fn new(path: &Path) -> io::Result<Self> {
        let mut name = path.as_os_str().to_owned();
        name.push(".lock");
        let path = PathBuf::from(name);
        for _ in 0..20 {
            match OpenOptions::new().write(true).create_new(true).open(&path) {
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
                    std::thread::sleep(Duration::from_millis(100))
                }
                outcome => return outcome.map(|_| Self(path)),
            }
        }
        Err(io::Error::other(format!(
            "another program is changing it. If not, remove {}",
            path.display()
        )))
    }
}

impl Drop for KubeconfigLock {
    fn drop(&mut self) {
        // `drop` cannot report an error.
        let _ = fs::remove_file(&self.0);
    }
}
