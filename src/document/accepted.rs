//! Rules for findings that the user accepts.

use std::collections::BTreeSet;
use std::fmt;

use crate::document::codes::Code;
use crate::document::finding::{Finding, FindingKey, ObjectRef, Severity};
use crate::document::risk::Cause;
use crate::text::shell::shell_quote;

/// A rule that accepts findings. They are still shown, but do not affect the verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AcceptRule {
    Code {
        code: Code,
        target: Target,
    },
    /// The outage that GPUStack's chart intends: that of the worker in its own rollout.
    ByDesign,
}

/// The word for [`AcceptRule::ByDesign`].
pub(crate) const BY_DESIGN: &str = "by-design";

/// The objects for which a code is accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    All,
    /// The objects of any kind with this `[namespace/]name`, as `--accept` takes it.
    Name(String),
    /// All objects in a namespace that has the annotation.
    Namespace(String),
    /// An object that an annotation covers.
    Object(ObjectRef),
}

/// The codes of pods that nothing recreates.
pub(crate) const UNREPLACED_POD_CODES: [Code; 3] =
    [Code::UnmanagedPod, Code::OrphanedPod, Code::OrphanedDaemonSetPod];

impl AcceptRule {
    /// Returns the rules that apply to a reboot. A maintenance must never cost etcd its quorum.
    pub(crate) fn for_reboots(rules: &[Self]) -> Vec<Self> {
        let allowed = rules
            .iter()
            .filter(|rule| !matches!(rule, Self::Code { code: Code::EtcdQuorumLost, .. }));
        allowed.cloned().collect()
    }

    /// Returns the rule that recognizes a finding in a later preflight. A pod that was moved has
    /// another name and another node, so findings about such pods and about nodes match by code.
    pub(crate) fn announced((code, object): &FindingKey) -> Self {
        let is_named = UNREPLACED_POD_CODES.contains(code) || *code == Code::LocalData;
        let target = match (object.kind.as_str(), &object.namespace) {
            ("Pod" | "Node", _) if !is_named => Target::All,
            (_, Some(namespace)) => Target::Name(format!("{namespace}/{}", object.name)),
            (_, None) => Target::Name(object.name.clone()),
        };
        Self::Code { code: *code, target }
    }

    /// Returns the flags that accept exactly these findings, quoted for a shell.
    pub(crate) fn flags_for<'f>(findings: impl IntoIterator<Item = &'f Finding>) -> String {
        let rules = findings.into_iter().map(|finding| Self::announced(&finding.key()));
        let flags: BTreeSet<String> =
            rules.map(|rule| shell_quote(&format!("--accept={rule}"))).collect();
        flags.into_iter().collect::<Vec<_>>().join(" ")
    }

    /// Returns the flag that gives this rule, or `None` if it comes from an annotation.
    pub(crate) fn to_arg(&self) -> Option<String> {
        match self {
            Self::Code { target: Target::Namespace(_) | Target::Object(_), .. } => None,
            _ => Some(format!("--accept={self}")),
        }
    }

    /// Returns the rule for the other code of a workload with one replica, which states the same fact.
    pub(crate) fn twin(&self) -> Option<Self> {
        let Self::Code { code, target } = self else { return None };
        let code = match code {
            Code::SingleReplica => Code::BelowHaReplicas,
            Code::BelowHaReplicas => Code::SingleReplica,
            _ => return None,
        };
        Some(Self::Code { code, target: target.clone() })
    }

    /// Returns whether the rule accepts the finding.
    pub fn matches(&self, finding: &Finding) -> bool {
        let mut objects = std::iter::once(&finding.object).chain(&finding.aliases);
        match self {
            Self::Code { code, target } => {
                finding.code == *code && objects.any(|object| target.covers(object))
            }
            Self::ByDesign => finding.cause == Some(Cause::WorkerRollout),
        }
    }
}

impl Target {
    pub(crate) fn covers(&self, object: &ObjectRef) -> bool {
        let is_in = |namespace: &str| object.namespace.as_deref() == Some(namespace);
        match self {
            Self::All => true,
            Self::Name(name) => match name.split_once('/') {
                Some((namespace, name)) => is_in(namespace) && object.name == name,
                None => object.name == *name,
            },
            Self::Namespace(namespace) => is_in(namespace),
            Self::Object(covered) => covered == object,
        }
    }
}

impl fmt::Display for AcceptRule {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::Code { code, target } = self else { return formatter.write_str(BY_DESIGN) };
        formatter.write_str(code.as_str())?;
        match target {
            Target::All => Ok(()),
            Target::Name(name) | Target::Object(ObjectRef { name, .. }) => {
                write!(formatter, "={name}")
            }
            Target::Namespace(namespace) => write!(formatter, " in {namespace}"),
        }
    }
}

/// Returns the flag that accepts a code for one object, and so for none that has it later.
pub(crate) fn accept_flag(code: Code, object: &ObjectRef) -> String {
    format!("--accept {}={}", code.as_str(), object.name)
}

/// Returns the findings that would affect the verdict if the user had not accepted them.
pub(crate) fn accepted_findings(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|finding| {
        finding.accepted && finding.severity > Severity::Info && finding.limit.is_none()
    })
}
