//! Findings, and the verdict that follows from them.

use serde::{Deserialize, Serialize};

use crate::document::codes::Code;
use crate::text::arguments;
use crate::text::excerpt::Excerpt;

/// How bad a finding is. The order is the one in which severities outrank each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Severity {
    /// Worth knowing; no influence on the verdict.
    Info,
    /// Something shrinks, pauses or is lost, or worse may happen.
    AtRisk,
    /// Something that could change the answer is not known.
    Unknown,
    /// The drain does not succeed, or something is gone.
    Unsafe,
}

impl Severity {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Info => "info",
            Self::AtRisk => "at-risk",
            Self::Unknown => "unknown",
            Self::Unsafe => "unsafe",
        }
    }
}

/// Whether something happens on every path or on some.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Certainty {
    /// On some paths: it depends on the scheduler's choice, or on timing.
    Possible,
    /// On every path.
    Certain,
}

impl Certainty {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Possible => "possible",
            Self::Certain => "certain",
        }
    }
}

/// The one-word answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// Everything that matters was read, and nothing bad happens.
    Safe,
    /// It shrinks, pauses or loses something, or worse may happen.
    AtRisk,
    /// Something that could change the answer is not known.
    Unknown,
    /// The drain does not succeed, or something is gone.
    Unsafe,
}

impl Verdict {
    /// The worst of the findings that were not accepted.
    pub fn of(findings: &[Finding]) -> Self {
        match findings
            .iter()
            .filter(|finding| !finding.accepted)
            .map(|finding| finding.severity)
            .max()
        {
            None | Some(Severity::Info) => Self::Safe,
            Some(Severity::AtRisk) => Self::AtRisk,
            Some(Severity::Unknown) => Self::Unknown,
            Some(Severity::Unsafe) => Self::Unsafe,
        }
    }

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Safe => "safe",
            Self::AtRisk => "at-risk",
            Self::Unknown => "unknown",
            Self::Unsafe => "unsafe",
        }
    }
}

/// The object that a finding is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ObjectRef {
    pub kind: String,
    /// Namespace; `null` for cluster-scoped objects.
    pub namespace: Option<String>,
    pub name: String,
}

/// When a remedy helps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Helps {
    /// Before anything else: something is broken already.
    First,
    /// Before the drain.
    #[default]
    Before,
    After,
    /// It does not: what happens is to be accepted.
    Never,
}

/// The exact next step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Remedy {
    /// What to do, in words.
    pub text: String,
    /// A command to paste, which reaches the same cluster.
    pub command: Option<String>,
    /// The chart's values key with its value, such as `kueue.controllerManager.replicas: 3`.
    pub values_key: Option<String>,
    /// When it helps.
    #[serde(skip)]
    pub helps: Helps,
    /// What avoids it altogether, though no command does that: such as another node.
    #[serde(skip)]
    pub instead: Option<String>,
}

impl Remedy {
    /// What to do, in words.
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// With the command that does it, if there is one.
    pub fn command(self, command: impl Into<Option<String>>) -> Self {
        Self { command: command.into(), ..self }
    }

    /// The repair of what is broken already.
    pub fn first(text: impl Into<String>) -> Self {
        Self { text: text.into(), helps: Helps::First, ..Self::default() }
    }

    /// For after the drain.
    pub fn later(self) -> Self {
        Self { helps: Helps::After, ..self }
    }

    /// With what avoids it altogether.
    pub fn instead(self, instead: impl Into<Option<String>>) -> Self {
        Self { instead: instead.into(), ..self }
    }

    /// Whether its command only shows objects, and so is not the fix.
    pub fn only_looks(&self) -> bool {
        let words = self.command.as_deref().map(arguments).unwrap_or_default();
        words.iter().any(|word| ["get", "describe", "logs", "can-i"].contains(word))
            && !words.contains(&">")
    }

    /// What to do, as a sentence that stands above its command.
    pub fn to_do(&self) -> String {
        let below =
            if self.command.is_some() && !self.only_looks() { " (command below)" } else { "" };
        format!("{}{below}.", self.alone())
    }

    /// What is left where nothing helps.
    pub fn none(text: impl Into<String>) -> Self {
        Self { text: text.into(), helps: Helps::Never, ..Self::default() }
    }

    /// With the chart's key that does it, if there is one.
    pub fn values_key(self, values_key: impl Into<Option<String>>) -> Self {
        Self { values_key: values_key.into(), ..self }
    }

    /// What to do, for where neither a command nor another sentence follows.
    pub fn alone(&self) -> &str {
        self.text.trim_end_matches([':', '.'])
    }
}

/// A place in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Location {
    /// The file, as it was named.
    pub file: String,
    /// Line, from 1.
    pub line: usize,
    /// Column in characters, from 1.
    pub column: usize,
    /// The line itself.
    #[serde(skip)]
    pub excerpt: Excerpt,
}

/// One thing found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Finding {
    /// Code, by which it is explained and accepted.
    pub code: Code,
    /// How bad.
    pub severity: Severity,
    /// On every path or on some.
    pub certainty: Certainty,
    /// What it is about.
    pub object: ObjectRef,
    /// Node concerned, if one is.
    pub node: Option<String>,
    /// What happens, in one sentence.
    pub message: String,
    /// Facts from the cluster that show it.
    pub evidence: Vec<String>,
    /// What follows, and for whom.
    pub consequence: String,
    /// What to do next.
    pub remedy: Remedy,
    /// What else may help, in the order in which it is tried; the last may be words alone.
    #[serde(skip)]
    pub otherwise: Vec<Remedy>,
    /// Whether it only costs replicas of a workload that keeps a Ready pod.
    #[serde(skip)]
    pub stays_up: bool,
    /// Whether the caller accepted it: shown, but out of the verdict.
    pub accepted: bool,
    /// Place in a file that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub location: Option<Location>,
    /// Path of the values key that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub values_key: Option<String>,
}

impl Finding {
    /// With the node that it concerns.
    pub fn on(self, node: impl Into<String>) -> Self {
        Self { node: Some(node.into()), ..self }
    }

    /// With the facts that show it.
    pub fn shown_by(self, evidence: Vec<String>) -> Self {
        Self { evidence, ..self }
    }

    /// With one more of them.
    pub fn fact(mut self, fact: impl Into<String>) -> Self {
        self.evidence.push(fact.into());
        self
    }

    /// With what follows.
    pub fn so(self, consequence: impl Into<String>) -> Self {
        Self { consequence: consequence.into(), ..self }
    }

    /// With what to do next.
    pub fn fix(self, remedy: Remedy) -> Self {
        Self { remedy, ..self }
    }

    /// Whether it counts against the verdict.
    pub fn counts(&self) -> bool {
        self.severity > Severity::Info && !self.accepted
    }

    /// The one that decides the verdict.
    pub fn deciding(findings: &[Self]) -> Option<&Self> {
        let open = findings.iter().filter(|finding| finding.counts());
        // What follows from a workload that goes down matters less than the workload.
        let follows = |finding: &Self| {
            matches!(
                finding.code,
                Code::ApiServiceUnserved
                    | Code::ConversionWebhookUnserved
                    | Code::LeaderWithoutStandby
            )
        };
        let harm = |finding: &Self| {
            (!follows(finding), !finding.stays_up, finding.code == Code::UnmanagedPod)
        };
        // Of equals the first, as it is shown first.
        open.rev().max_by_key(|finding| (finding.severity, finding.certainty, harm(finding)))
    }
}

/// A right that was missing.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MissingRight {
    /// Verb, such as `list`.
    pub verb: String,
    /// API group; empty for the core group.
    pub group: String,
    /// Resource, plural.
    pub resource: String,
    /// Namespace; `null` where the right is needed in the whole cluster.
    pub namespace: Option<String>,
}

/// Something that was not assessed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NotAssessed {
    pub what: String,
    /// Why, and what it would have decided.
    pub why: String,
    /// Whether the verdict could be another with it.
    pub affects_verdict: bool,
    /// The right that would make it readable.
    pub missing_right: Option<MissingRight>,
}
