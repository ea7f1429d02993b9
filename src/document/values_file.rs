//! The values files that `audit --values-to` writes.

use serde::Serialize;

use super::audit::Problem;
use super::finding::ObjectRef;
use super::fix::Fix;
use super::helm_values::{HelmSetting, ReleaseRef};

/// The cures for the workloads of one Helm release.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ValuesFile {
    #[serde(flatten)]
    pub release: ReleaseRef,
    /// The file that has the keys; absent if none is known, or if it could not be changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// Whether a Helm command in `--with` named the chart, so that its keys were rendered.
    pub is_searched: bool,
    /// The cures, in the order of their risks.
    pub cures: Vec<ValuesCure>,
    /// The upgrade that applies the file; absent if it has no key to apply, or if a controller upgrades.
    /// Without a search, it has the placeholders `CHART` and `VERSION`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub upgrade: Option<String>,
    /// The other effects of the upgrade and the remaining steps, one sentence each.
    pub notes: Vec<String>,
    /// Whether the file already had values that the release lacks.
    #[serde(skip)]
    pub is_pending: bool,
    /// The GitOps controller that applies the release.
    #[serde(skip)]
    pub applied_by: Option<&'static str>,
}

/// The cure of one workload, as Helm values.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ValuesCure {
    /// The change in words.
    pub text: String,
    /// The workload that it changes.
    pub workload: Option<ObjectRef>,
    /// The risk that it cures.
    pub risk: String,
    /// How the file has it.
    pub status: KeyStatus,
    /// Its keys, each written as `KEY: VALUE`.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub values: Vec<HelmSetting>,
    /// Why the file does not set the keys, as a sentence; absent if it does, or if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub condition: Option<String>,
    #[serde(skip)]
    pub fix: Fix,
    /// The problems that it ends.
    #[serde(skip)]
    pub problems: Vec<Problem>,
}

/// The state of a cure in a values file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum KeyStatus {
    /// The file sets its keys.
    Set,
    /// Its keys are commented out, with their condition.
    CommentedOut,
    /// A comment names a key that you have to change where you set it, such as in a list.
    ByHand,
    /// You have changed, removed or commented out one of its keys, which stays so.
    Declined,
    /// No key is known.
    NotFound,
}

impl ValuesCure {
    pub(crate) fn comment_out(&mut self, condition: String) {
        (self.status, self.condition) = (KeyStatus::CommentedOut, Some(condition));
    }
}

impl ValuesFile {
    pub(crate) fn find_or_add(files: &mut Vec<Self>, release: ReleaseRef) -> &mut Self {
        let position = files.iter().position(|file| file.release == release).unwrap_or(files.len());
        if position == files.len() {
            files.push(Self {
                release,
                path: None,
                is_searched: false,
                cures: Vec::new(),
                upgrade: None,
                notes: Vec::new(),
                is_pending: false,
                applied_by: None,
            });
        }
        &mut files[position]
    }

    pub(crate) fn needs_upgrade(&self) -> bool {
        self.is_pending || self.cures_with(KeyStatus::Set).next().is_some()
    }

    pub(crate) fn cures_with(&self, status: KeyStatus) -> impl Iterator<Item = &ValuesCure> {
        self.cures.iter().filter(move |cure| cure.status == status)
    }
}
