//! The flags of `helm upgrade` in Helm 3 and 4, and what each means for a prediction
//! (`cmd/helm/upgrade.go` in Helm 3, `pkg/cmd/upgrade.go` in Helm 4).

use crate::document::coverage::{Coverage, Reason};
use crate::document::gap::Gap;

/// A row of the table of flags.
#[derive(Debug, PartialEq, Eq)]
pub struct HelmFlag {
    /// The name without its dashes.
    pub name: &'static str,
    pub short: Option<char>,
    /// Whether it takes the next argument as its value. Others take one only after `=`.
    pub takes_value: bool,
    pub(super) treatment: Treatment,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Treatment {
    /// Helm honors it when it loads or renders the chart. `helm template` has it, too.
    Renders,
    /// Helm's dry run or the prediction honors it.
    Honored,
    NoEffect,
    /// It is not passed to Helm.
    Dropped,
    /// The command is refused with this message.
    Refused(&'static str),
}

use Treatment::{Dropped, Honored, NoEffect, Refused, Renders};

const fn switch(name: &'static str, treatment: Treatment) -> HelmFlag {
    HelmFlag { name, short: None, takes_value: false, treatment }
}

const fn valued(name: &'static str, treatment: Treatment) -> HelmFlag {
    HelmFlag { takes_value: true, ..switch(name, treatment) }
}

impl HelmFlag {
    const fn short(self, short: char) -> Self {
        Self { short: Some(short), ..self }
    }
}

pub(super) const REMOVE_DRY_RUN: &str = "remove --dry-run; the command always runs as a dry run";

/// All flags, including the deprecated ones that `--help` hides.
pub const HELM_FLAGS: &[HelmFlag] = &[
    switch("atomic", Honored),
    valued("burst-limit", NoEffect),
    valued("ca-file", Renders),
    valued("cert-file", Renders),
    switch("cleanup-on-fail", Honored),
    valued("color", NoEffect),
    valued("colour", NoEffect),
    valued("content-cache", Renders),
    switch("create-namespace", Honored),
    // Its log has the values and the manifests.
    switch("debug", Dropped),
    switch("dependency-update", Renders),
    valued("description", NoEffect),
    switch("devel", Renders),
    switch("disable-openapi-validation", Honored),
    switch("dry-run", Refused(REMOVE_DRY_RUN)),
    switch("enable-dns", Renders),
    switch("force", Honored),
    switch("force-conflicts", Honored),
    switch("force-replace", Honored),
    switch("help", Refused("remove --help; it upgrades nothing")).short('h'),
    switch("hide-notes", NoEffect),
    switch("hide-secret", Refused("remove --hide-secret; a real upgrade fails with it")),
    valued("history-max", NoEffect),
    switch("insecure-skip-tls-verify", Renders),
    switch("install", Honored).short('i'),
    valued("key-file", Renders),
    valued("keyring", Renders),
    valued("kube-apiserver", Honored),
    valued("kube-as-group", Honored),
    valued("kube-as-user", Honored),
    valued("kube-ca-file", Honored),
    valued("kube-context", Honored),
    switch("kube-insecure-skip-tls-verify", Honored),
    valued("kube-tls-server-name", Honored),
    valued("kube-token", Honored),
    valued("kubeconfig", Honored),
    valued("labels", Honored).short('l'),
    valued("namespace", Renders).short('n'),
    switch("no-hooks", Honored),
    valued("output", Dropped).short('o'),
    switch("pass-credentials", Renders),
    switch("pass-credentials-all", Renders),
    valued("password", Renders),
    switch("plain-http", Renders),
    valued("post-renderer", Renders),
    valued("post-renderer-args", Renders),
    valued("qps", NoEffect),
    switch("recreate-pods", Honored),
    valued("registry-config", Renders),
    switch("render-subchart-notes", NoEffect),
    valued("repo", Renders),
    valued("repository-cache", Renders),
    valued("repository-config", Renders),
    switch("reset-then-reuse-values", Honored),
    switch("reset-values", Honored),
    switch("reuse-values", Honored),
    switch("rollback-on-failure", Honored),
    valued("server-side", Honored),
    valued("set", Renders),
    valued("set-file", Renders),
    valued("set-json", Renders),
    valued("set-literal", Renders),
    valued("set-string", Renders),
    switch("skip-crds", Honored),
    switch("skip-schema-validation", Renders),
    switch("take-ownership", Honored),
    valued("timeout", Honored),
    valued("username", Renders),
    valued("values", Renders).short('f'),
    switch("verify", Renders),
    valued("version", Renders),
    switch("wait", Honored),
    switch("wait-for-jobs", Honored),
];

fn find(name: &str) -> Option<&'static HelmFlag> {
    HELM_FLAGS.iter().find(|flag| flag.name == name)
}

/// Returns the coverage of a flag, which is given with its dashes.
pub(in crate::what_if) fn coverage(flag: &str) -> Coverage {
    match find(flag.trim_start_matches('-')).map(|it| it.treatment) {
        Some(Renders | Honored) => Coverage::Simulated,
        Some(NoEffect | Dropped) => Coverage::Harmless(Reason::NoEffect),
        Some(Refused(_)) | None => {
            let why = "this version of the plugin does not know the flag";
            Coverage::unchecked(Gap::undecided(format!("what Helm's {flag} does"), why).decisive())
        }
    }
}

/// One parsed argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Argument {
    Flag(&'static HelmFlag, Option<String>),
    /// A flag without a row, as it was given.
    Unknown(String),
    Positional(String),
}

impl Argument {
    /// Builds a flag of the table.
    pub(super) fn flag(name: &str, value: Option<&str>) -> Option<Self> {
        Some(Self::Flag(find(name)?, value.map(str::to_owned)))
    }

    /// Formats the argument as one word, so that no flag can take its neighbor as a value.
    pub(super) fn to_word(&self) -> String {
        match self {
            Self::Flag(flag, None) => format!("--{}", flag.name),
            Self::Flag(flag, Some(value)) => format!("--{}={value}", flag.name),
            Self::Unknown(word) | Self::Positional(word) => word.clone(),
        }
    }
}

/// Parses arguments as Helm does (`github.com/spf13/pflag/flag.go`).
pub(super) fn parse(mut words: impl Iterator<Item = String>) -> Result<Vec<Argument>, String> {
    let mut arguments = Vec::new();
    while let Some(word) = words.next() {
        if word == "--" {
            arguments.extend([word].into_iter().chain(words.by_ref()).map(Argument::Positional));
        } else if let Some(long) = word.strip_prefix("--") {
            let (name, value) = long.split_once('=').map_or((long, None), |(it, v)| (it, Some(v)));
            arguments.push(match find(name) {
                Some(flag) => with_value(flag, value, &mut words)?,
                None => Argument::Unknown(word.clone()),
            });
        } else if let Some(letters) = word.strip_prefix('-').filter(|it| !it.is_empty()) {
            parse_short(letters, &mut words, &mut arguments)?;
        } else {
            arguments.push(Argument::Positional(word));
        }
    }
    Ok(arguments)
}

/// Parses a group of short flags, such as `if` or `nshop`.
fn parse_short(
    letters: &str,
    words: &mut impl Iterator<Item = String>,
    arguments: &mut Vec<Argument>,
) -> Result<(), String> {
    for (at, letter) in letters.char_indices() {
        let Some(flag) = HELM_FLAGS.iter().find(|flag| flag.short == Some(letter)) else {
            arguments.push(Argument::Unknown(format!("-{}", &letters[at..])));
            break;
        };
        let rest = &letters[at + letter.len_utf8()..];
        let attached = Some(rest).filter(|it| flag.takes_value && !it.is_empty());
        let value = rest.strip_prefix('=').or(attached);
        arguments.push(with_value(flag, value, words)?);
        if value.is_some() {
            break;
        }
    }
    Ok(())
}

fn with_value(
    flag: &'static HelmFlag,
    attached: Option<&str>,
    words: &mut impl Iterator<Item = String>,
) -> Result<Argument, String> {
    let value = match attached {
        None if flag.takes_value => {
            Some(words.next().ok_or_else(|| format!("--{} needs a value", flag.name))?)
        }
        attached => attached.map(str::to_owned),
    };
    Ok(Argument::Flag(flag, value))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn normalized(line: &str) -> Result<String, String> {
        let arguments = parse(line.split(' ').map(str::to_owned))?;
        Ok(Vec::from_iter(arguments.iter().map(Argument::to_word)).join(" "))
    }

    #[test]
    fn each_flag_becomes_one_word() {
        for (line, expected) in [
            ("app -if a.yaml -nshop", "app --install --values=a.yaml --namespace=shop"),
            ("-o=yaml -i=false", "--output=yaml --install=false"),
            ("--wait app --timeout 1m", "--wait app --timeout=1m"),
            ("--description --force", "--description=--force"),
            ("--new x -z -- --force", "--new x -z -- --force"),
        ] {
            assert_eq!(normalized(line).unwrap(), expected);
        }
        assert_eq!(normalized("app --description").unwrap_err(), "--description needs a value");
    }

    #[test]
    fn a_flag_without_a_row_is_unchecked() {
        assert_eq!(coverage("--wait"), Coverage::Simulated);
        assert_eq!(coverage("--history-max"), Coverage::Harmless(Reason::NoEffect));
        assert!(coverage("--prune").gap().is_some_and(|gap| gap.decisive));
    }
}
