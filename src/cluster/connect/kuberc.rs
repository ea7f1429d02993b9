//! The parts of kubectl's preferences file, `~/.kube/kuberc`, that affect a drain or the connection
//! (`k8s.io/kubectl/pkg/kuberc/{kuberc,marshal}.go`).

use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde_json::Value;

use crate::text::quoted::quote;

use super::Environment;
use super::error::ConnectError;

/// The contents of a kuberc file.
#[derive(Clone, Debug, Default)]
pub struct Kuberc {
    /// The file's path. Empty if there is no file.
    pub file: PathBuf,
    settings: Settings,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct Settings {
    // The aliases are the field names in `v1alpha1`.
    #[serde(alias = "overrides")]
    defaults: Vec<CommandDefaults>,
    credential_plugin_policy: String,
    credential_plugin_allowlist: Option<Vec<Allowed>>,
}

#[derive(Clone, Debug, Deserialize)]
struct CommandDefaults {
    command: String,
    #[serde(alias = "flags", default)]
    options: Vec<OptionDefault>,
}

#[derive(Clone, Debug, Deserialize)]
struct OptionDefault {
    name: String,
    default: String,
}

#[derive(Clone, Debug, Deserialize)]
struct Allowed {
    #[serde(alias = "name")]
    command: String,
}

impl Kuberc {
    /// Reads the file from `--kuberc`, `KUBERC` or `~/.kube/kuberc`, in that order.
    ///
    /// # Errors
    /// Fails if an explicitly named file is unusable. A broken default file is ignored, since
    /// kubectl only warns about it.
    pub fn read(flag: Option<&Path>, environment: &Environment) -> Result<Self, ConnectError> {
        let variable = environment.kuberc.as_deref();
        let off = match variable.is_some_and(|value| value == "off") {
            true => Some("KUBERC=off"),
            false => environment.kuberc_disabled.then_some("KUBECTL_KUBERC=false"),
        };
        if let Some(off) = off {
            return match flag {
                None => Ok(Self::default()),
                Some(_) => {
                    Err(ConnectError::Settings(format!("--kuberc and {off} exclude each other")))
                }
            };
        }
        let named = flag.or(variable.map(Path::new));
        let default_path =
            || environment.home.as_ref().map(|home| home.join(".kube").join("kuberc"));
        let Some(file) = named.map(Path::to_owned).or_else(default_path) else {
            return Ok(Self::default());
        };
        match parse_settings(&file) {
            Ok(settings) => Ok(Self { file, settings }),
            Err(message) if named.is_some() => Err(ConnectError::Settings(format!(
                "cannot use the preferences {}: {}",
                file.display(),
                quote(&message)
            ))),
            Err(_) => Ok(Self::default()),
        }
    }

    /// Returns the configured defaults for `kubectl drain` as flag name and value.
    pub(crate) fn drain_defaults(&self) -> impl Iterator<Item = (&str, &str)> {
        let drain =
            self.settings.defaults.iter().filter(|defaults| defaults.command.trim() == "drain");
        drain
            .flat_map(|defaults| &defaults.options)
            .map(|option| (option.name.as_str(), option.default.as_str()))
    }

    /// Fails if the preferences forbid running this credential plugin
    /// (`client-go/plugin/pkg/client/auth/exec/exec.go`, checkAllowlistLocked).
    pub(super) fn check_plugin_allowed(&self, command: &str) -> Result<(), ConnectError> {
        let policy = self.settings.credential_plugin_policy.as_str();
        let list = self.settings.credential_plugin_allowlist.as_deref();
        let allowed = match (policy, list) {
            ("" | "AllowAll", None) => true,
            ("Allowlist", Some(list)) => {
                let resolved = which::which(command).ok();
                list.iter().any(|allowed| {
                    allowed.command == command
                        || (resolved.is_some() && which::which(&allowed.command).ok() == resolved)
                })
            }
            // `DenyAll` and invalid policies allow no plugin.
            _ => false,
        };
        match allowed {
            true => Ok(()),
            false => Err(ConnectError::ExecForbidden {
                command: command.to_owned(),
                file: self.file.clone(),
            }),
        }
    }
}

/// Parses the first `Preference` document. An empty file yields the defaults.
fn parse_settings(file: &Path) -> Result<Settings, String> {
    let text = std::fs::read_to_string(file).map_err(|error| error.to_string())?;
    let documents: Vec<Value> =
        serde_saphyr::from_multiple(&text).map_err(|error| error.without_snippet().to_string())?;
    if documents.iter().all(Value::is_null) {
        return Ok(Settings::default());
    }
    let mut preferences = documents.into_iter().filter(|document| {
        let version = document["apiVersion"].as_str().unwrap_or_default();
        document["kind"] == "Preference" && version.starts_with("kubectl.config.k8s.io/")
    });
    match preferences.next() {
        Some(document) => serde_json::from_value(document).map_err(|error| error.to_string()),
        None => Err("it holds no Preference of kubectl.config.k8s.io".to_owned()),
    }
}
