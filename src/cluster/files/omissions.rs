//! Evidence that objects are missing from the files: an error in place of a list, a command that
//! asked for only some of them, or a file that could not be parsed. `--complete` never overrides
//! it.

use std::collections::BTreeSet;

use crate::cluster::kinds::Kind;
use crate::text::quoted::quote;

/// kubectl's short names of the supported kinds.
const SHORT_NAMES: [(&str, Kind); 16] = [
    ("crd", Kind::CustomResourceDefinition),
    ("deploy", Kind::Deployment),
    ("ds", Kind::DaemonSet),
    ("hpa", Kind::HorizontalPodAutoscaler),
    ("no", Kind::Node),
    ("ns", Kind::Namespace),
    ("pdb", Kind::PodDisruptionBudget),
    ("po", Kind::Pod),
    ("pv", Kind::PersistentVolume),
    ("pvc", Kind::PersistentVolumeClaim),
    ("quota", Kind::ResourceQuota),
    ("rs", Kind::ReplicaSet),
    ("sa", Kind::ServiceAccount),
    ("sc", Kind::StorageClass),
    ("sts", Kind::StatefulSet),
    ("svc", Kind::Service),
];

/// The effect of an omission on the objects of the same kind in other files.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OmissionEffect {
    /// They are unaffected. The omission counts only if no file holds the kind.
    IfAbsent,
    /// They are complete only for their own namespaces, except for `denied`.
    SomeNamespaces { denied: Option<String> },
    /// There may be more in any namespace.
    Partial,
}

/// Evidence from one file that objects are missing.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Omission {
    /// The name of the file that shows it.
    pub(super) file: String,
    /// The problem with the file, as a clause that follows its name.
    pub(super) cause: String,
    /// The affected kinds. Empty if the file does not reveal them.
    pub(super) kinds: BTreeSet<Kind>,
    pub(super) effect: OmissionEffect,
}

impl Omission {
    /// Builds the evidence for a file that was skipped. If its content names no kind, its name may.
    pub(super) fn from_skipped_file(
        file: &str,
        why: &str,
        kinds: BTreeSet<Kind>,
        effect: OmissionEffect,
    ) -> Self {
        let (kinds, effect) = match kinds.is_empty() {
            true => (kinds_in_file_name(file), OmissionEffect::IfAbsent),
            false => (kinds, effect),
        };
        Self { file: file.to_owned(), cause: format!("was skipped ({why})"), kinds, effect }
    }

    /// Builds the evidence for an error message of kubectl or the API server. Returns `None` if the
    /// error is about a resource that no rule reads.
    pub(super) fn from_error(file: &str, message: &str) -> Option<Self> {
        let (kinds, effect) = match resource_in_error(message) {
            Some(resource) => {
                let denied = quoted_after(message, "in the namespace ").map(str::to_owned);
                (BTreeSet::from([kind_named(resource)?]), OmissionEffect::SomeNamespaces { denied })
            }
            None => (kinds_in_file_name(file), OmissionEffect::IfAbsent),
        };
        let cause = match message.contains(" is forbidden") {
            true => "holds a Forbidden error".to_owned(),
            false => format!("holds an error ({})", quote(message)),
        };
        Some(Self { file: file.to_owned(), cause, kinds, effect })
    }

    /// Builds the evidence for a pasted `kubectl get` that has a selector or lacks `-A`.
    pub(super) fn from_command(file: &str, line: &str) -> Option<Self> {
        let words: Vec<&str> = line.split_whitespace().take_while(|word| *word != "|").collect();
        let arguments = &words[words.iter().position(|word| *word == "get")? + 1..];
        let has = |flags: &[&str]| {
            words.iter().any(|word| flags.iter().any(|flag| word.starts_with(flag)))
        };
        let mut kinds =
            arguments.iter().map(|word| kinds_in_argument(word)).find(|kinds| !kinds.is_empty())?;
        let (cause, effect) = if has(&["-l", "--selector"]) {
            ("was captured with a label selector", OmissionEffect::Partial)
        } else if has(&["-A", "--all-namespaces"]) {
            return None;
        } else {
            kinds.retain(|kind| kind.info().namespaced);
            ("was captured without -A", OmissionEffect::SomeNamespaces { denied: None })
        };
        let (file, cause) = (file.to_owned(), cause.to_owned());
        (!kinds.is_empty()).then_some(Self { file, cause, kinds, effect })
    }

    /// Returns whether objects of `kind` may be missing. `is_present` says whether any file has
    /// some.
    pub(super) fn affects(&self, kind: Kind, is_present: bool) -> bool {
        (self.kinds.is_empty() || self.kinds.contains(&kind))
            && !(is_present && self.effect == OmissionEffect::IfAbsent)
    }

    /// Returns the file and the cause as one clause.
    pub(super) fn describe(&self) -> String {
        format!("{} {}", quote(&self.file), self.cause)
    }
}

/// Looks up a kind by any name that kubectl accepts, with or without its group.
pub(super) fn kind_named(name: &str) -> Option<Kind> {
    let (name, group) = name.split_once('.').unwrap_or((name, ""));
    let name = name.to_ascii_lowercase();
    let short = SHORT_NAMES
        .iter()
        .find(|(short, _)| *short == name.trim_end_matches('s') || *short == name);
    let long = Kind::ALL
        .iter()
        .copied()
        .find(|kind| kind.info().plural == name || kind.info().kind.eq_ignore_ascii_case(&name));
    let kind = long.or(short.map(|(_, kind)| *kind))?;
    // `pods.metrics.k8s.io` are not pods.
    (group.is_empty() || group == kind.info().group).then_some(kind)
}

/// Returns the kinds in an argument of `kubectl get`, such as `nodes,pods` or `all`.
fn kinds_in_argument(argument: &str) -> BTreeSet<Kind> {
    let mut kinds: BTreeSet<Kind> = argument.split(',').filter_map(kind_named).collect();
    if argument.split(',').any(|name| name == "all") {
        kinds.extend(super::GET_ALL_KINDS.into_iter().filter(|kind| kind.info().namespaced));
    }
    kinds
}

/// Returns the kinds that a file is named after, as in `pdb.yaml`, `all-pods.json` and
/// `pod-disruption-budgets-errors.json`.
pub(super) fn kinds_in_file_name(path: &str) -> BTreeSet<Kind> {
    let name = path.rsplit(['/', '\\', ':']).next().unwrap_or(path);
    let stem = name.split('.').next().unwrap_or(name);
    match kind_named(&stem.trim_end_matches("-errors").replace(['-', '_'], "")) {
        Some(kind) => BTreeSet::from([kind]),
        // Two-letter names such as `no` are too common as words.
        None => {
            stem.split(['-', '_']).filter(|word| word.len() > 2).filter_map(kind_named).collect()
        }
    }
}

/// Returns the resource that an error message is about.
fn resource_in_error(message: &str) -> Option<&str> {
    let forbidden = message.split_once(" is forbidden").and_then(|(before, _)| {
        // The subject is `pods` for a list, and `pods "name"` for one object.
        before
            .split_whitespace()
            .rev()
            .find(|word| !word.starts_with(['"', '\\']) || !word.ends_with('"'))
    });
    forbidden
        .map(|word| word.rsplit('"').next().unwrap_or(word))
        .or_else(|| quoted_after(message, "a resource type "))
        .or_else(|| Some(message.rsplit_once("(get ")?.1.trim_end_matches(')')))
}

/// Returns the quoted word after `prefix`. The quotes may be escaped, as in a JSON string.
fn quoted_after<'a>(message: &'a str, prefix: &str) -> Option<&'a str> {
    let rest = message.split_once(prefix)?.1.trim_start_matches(['\\', '"']);
    rest.split(['\\', '"']).next()
}

/// Returns the supported kinds in the `kind` fields of YAML or JSON that could not be parsed.
pub(super) fn kinds_in_text(text: &str) -> BTreeSet<Kind> {
    let values = text.match_indices("kind").filter_map(|(start, key)| {
        let value = text[start + key.len()..].trim_start_matches(['"', '\'']).strip_prefix(':')?;
        let value = value.trim_start_matches([' ', '\u{a0}', '"', '\'']);
        value.split(|character: char| !character.is_ascii_alphanumeric()).next()
    });
    values.filter_map(kind_of_field).collect()
}

/// Returns the kind that the `kind` field of an object or of a typed list names.
pub(super) fn kind_of_field(value: &str) -> Option<Kind> {
    let value = value.trim_suffix("List");
    Kind::ALL.iter().copied().find(|kind| kind.info().kind == value)
}

/// Returns the kinds in the tables of `kubectl get` and in the output of `kubectl describe`. Only
/// PDBs and pods are recognized, because other objects reveal that the remaining kinds exist.
pub(super) fn kinds_in_table(text: &str) -> BTreeSet<Kind> {
    let kinds = text.lines().filter_map(|line| {
        let header = line.starts_with("NAME");
        if header && line.contains("ALLOWED DISRUPTIONS")
            || line.trim_start().starts_with("Allowed disruptions:")
        {
            Some(Kind::PodDisruptionBudget)
        } else {
            (header && line.contains("RESTARTS")).then_some(Kind::Pod)
        }
    });
    kinds.collect()
}
