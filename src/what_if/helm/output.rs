//! Parses manifests as Helm and other tools print them: with log lines above them, or inside the
//! text or the JSON of a dry run.
//!
//! Charts contain Secrets, so no error from this module quotes its input.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use serde_saphyr::options::DuplicateKeyPolicy;

use crate::cluster::change_lookups::{HelmUpgrade, ObjectId};
use crate::cluster::files::exceeded_limit;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::what_if::definitions;
use crate::what_if::input::Input;

use super::{Release, mask};

/// Lines that Helm and helmfile print between the manifests of several charts.
const HELM_MESSAGES: [&str; 6] = [
    "Pulled: ",
    "Digest: ",
    "WARNING: ",
    "Release \"",
    "Building dependency ",
    "Templating release=",
];

/// Lines with which helmfile starts its own text after a dry run (helmfile/helmfile: `pkg/helmexec/exec.go`).
const HELMFILE_REPORTS: [&str; 3] = ["Listing releases", "UPDATED RELEASES:", "Upgrading release="];

const WORKLOAD_LINES: [&str; 3] = ["kind: Deployment", "kind: StatefulSet", "kind: DaemonSet"];

/// What a line belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    /// Log lines above the first manifest.
    Logs,
    /// The head of a dry run, with its values.
    Header,
    Manifests,
    Notes,
}

/// Parses the dry run of an upgrade, together with the manifest that it replaces.
pub(in crate::what_if) fn parse_upgrade(upgrade: &HelmUpgrade) -> Result<Input, String> {
    let mut input = parse(&upgrade.output)?;
    let [release] = input.releases.as_mut_slice() else {
        return Err("Helm printed no release".to_owned());
    };
    let mut previous = parse_objects(&upgrade.previous_manifest, 0)?;
    previous.iter_mut().for_each(|object| release.adopt(object));
    (release.previous, release.options) = (Some(previous), upgrade.options);
    let mut hooks = parse_objects(&upgrade.previous_hooks, 0)?;
    hooks.retain(|hook| hook["kind"] == "Secret");
    hooks.iter_mut().for_each(|hook| release.adopt(hook));
    release.previous_hook_secrets = hooks;
    // After `helm uninstall --keep-history`, an install has a later revision.
    release.is_install |= upgrade.is_install;
    release.definitions = parse_objects(&upgrade.definitions, 0)?;
    release.values.extend_from_slice(&upgrade.values);
    (release.storage_error, release.unchecked) = (upgrade.storage_error, upgrade.unchecked.clone());
    release.dropped_values = dropped_keys(&upgrade.previous_values, &release.config);
    // Helm 3 does not print the method.
    release.applies_on_server.get_or_insert(false);
    Ok(input)
}

/// Parses the JSON of a dry run. Helm prints its downloads above it.
pub(super) fn printed_release<T: DeserializeOwned>(output: &str) -> Option<T> {
    let start = output.rfind("\n{\"").map_or(0, |at| at + 1);
    serde_json::Deserializer::from_str(&output[start..]).into_iter().next()?.ok()
}

/// Returns the dotted keys that only the old values have. A map that is gone counts as one key.
fn dropped_keys(old: &Value, new: &Value) -> Vec<String> {
    let mut keys = Vec::new();
    for (key, old) in old.as_object().into_iter().flatten() {
        match new.get(key) {
            None => keys.push(key.clone()),
            Some(new @ Value::Object(_)) => {
                keys.extend(dropped_keys(old, new).iter().map(|below| format!("{key}.{below}")));
            }
            Some(_) => {}
        }
    }
    keys
}

/// Returns whether a manifest has an object whose kind only one of the definitions provides.
pub(super) fn needs_new_definition(snapshot: &Snapshot, definitions: &str, manifest: &str) -> bool {
    let [mut new, objects] =
        [definitions, manifest].map(|it| parse(it).map(|it| it.objects).unwrap_or_default());
    new.retain(|it| snapshot.custom_resources.find("", &ObjectId::of(it).name).is_none());
    objects
        .iter()
        .any(|object| new.iter().any(|it| definitions::defines(it, &ObjectId::of(object))))
}

/// Parses any number of manifests and dry runs.
pub(in crate::what_if) fn parse(text: &str) -> Result<Input, String> {
    let lines = Vec::from_iter(text.lines());
    let (mut input, mut section) = (Input::default(), Section::Logs);
    let (mut release, mut yaml, mut start) = (None, String::new(), 0);
    for (index, line) in lines.iter().enumerate() {
        let (trimmed, rest) = (line.trim_end(), &lines[index + 1..]);
        let next = release_in_header(&lines[index..]);
        if next.is_some() || section == Section::Notes && trimmed == "---" && has_object(rest) {
            input.add(release.take(), parse_objects(&std::mem::take(&mut yaml), start)?)?;
            section = if next.is_some() { Section::Header } else { Section::Manifests };
            (release, start) = (next, index);
        }
        let is_title = release.is_some() && matches!(trimmed, "HOOKS:" | "MANIFEST:");
        section = match section {
            Section::Logs | Section::Manifests if line.starts_with("Error: ") => {
                return Err(format!(
                    "line {} is an error message; fix that error first",
                    index + 1
                ));
            }
            Section::Logs if line.starts_with("diff -") || trimmed.ends_with(") has changed:") => {
                return Err("it is a diff; give the manifests or the `helm upgrade` command".into());
            }
            Section::Logs if starts_manifest(trimmed) => Section::Manifests,
            Section::Header if is_title => Section::Manifests,
            Section::Manifests if release.is_some() && trimmed == "NOTES:" => Section::Notes,
            Section::Manifests if HELMFILE_REPORTS.iter().any(|start| line.starts_with(start)) => {
                Section::Notes
            }
            Section::Notes if WORKLOAD_LINES.contains(&trimmed) => {
                return Err(format!(
                    "line {} is a workload in Helm's notes; if it is a manifest, put `---` above it",
                    index + 1
                ));
            }
            same => same,
        };
        match section {
            Section::Manifests if is_title => yaml.push_str("---"),
            Section::Manifests if !HELM_MESSAGES.iter().any(|it| line.starts_with(it)) => {
                yaml.push_str(line);
            }
            // An empty line keeps the line numbers of errors right.
            _ => {}
        }
        yaml.push('\n');
    }
    input.add(release, parse_objects(&yaml, start)?)?;
    input.is_rendered_by_helm = lines.iter().any(|line| line.starts_with("# Source: "));
    Ok(input)
}

/// Returns the release, if the lines start with the head of a dry run.
fn release_in_header(lines: &[&str]) -> Option<Release> {
    let name = lines.first()?.strip_prefix("NAME: ")?;
    let field = |key| lines.iter().take(8).find_map(|it| Some(it.strip_prefix(key)?.trim()));
    Some(Release {
        name: name.trim().to_owned(),
        namespace: field("NAMESPACE: ").unwrap_or_default().to_owned(),
        is_install: field("REVISION: ")? == "1",
        ..Release::default()
    })
}

/// Returns whether a line is YAML or JSON, and not a log line.
fn starts_manifest(line: &str) -> bool {
    let line = line.trim_start();
    let is_key = line.split_once(':').is_some_and(|(key, value)| {
        let key = key.trim_matches(['"', '\'']);
        key.starts_with(|it: char| it.is_ascii_lowercase())
            && key.chars().all(|it| it.is_ascii_alphanumeric())
            && !matches!(key, "warning" | "info" | "debug")
            && (value.is_empty() || value.starts_with([' ', '\t']))
    });
    is_key || line == "[" || ["---", "{", "[{", "- ", "%YAML"].iter().any(|it| line.starts_with(it))
}

fn has_object(lines: &[&str]) -> bool {
    let first = lines.iter().find(|it| !it.trim().is_empty() && !it.starts_with('#'));
    first.is_some_and(|line| ["apiVersion:", "kind:", "{"].iter().any(|it| line.starts_with(it)))
}

impl Input {
    /// Adds objects, which are of `release` if there is one.
    fn add(&mut self, release: Option<Release>, objects: Vec<Value>) -> Result<(), String> {
        for mut object in objects {
            if object["kind"].is_null() && object["name"].is_string() && object["info"].is_object()
                || object["kind"].is_null() && object["manifest"].is_string()
            {
                self.add_json_release(&object)?;
                continue;
            }
            release.iter().for_each(|release| release.adopt(&mut object));
            self.objects.push(object);
        }
        self.releases.extend(release);
        Ok(())
    }

    /// Adds what `helm upgrade --dry-run -o json` prints.
    fn add_json_release(&mut self, printed: &Value) -> Result<(), String> {
        let mut objects = Vec::new();
        for part in array_items(&printed["hooks"]).iter().chain([printed]) {
            objects.extend(parse_objects(str_or_empty(&part["manifest"]), 0)?);
        }
        let release = Release {
            name: str_or_empty(&printed["name"]).to_owned(),
            namespace: str_or_empty(&printed["namespace"]).to_owned(),
            is_install: printed["version"] == 1,
            applies_on_server: printed["apply_method"].as_str().map(|it| it == "ssa"),
            values: mask::leaves(&printed["config"]),
            config: printed["config"].clone(),
            ..Release::default()
        };
        self.add(Some(release), objects)
    }
}

/// A document whose definitions are compacted as soon as it is read.
struct Document(Value);

impl<'de> Deserialize<'de> for Document {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut document = Value::deserialize(deserializer)?;
        let items = document.get_mut("items").and_then(Value::as_array_mut);
        items.into_iter().flatten().for_each(definitions::compact);
        definitions::compact(&mut document);
        Ok(Self(document))
    }
}

/// Parses JSON values or YAML documents, and flattens lists. `offset` lines precede the text.
pub(super) fn parse_objects(text: &str, offset: usize) -> Result<Vec<Value>, String> {
    let json: Result<Vec<Document>, _> =
        serde_json::Deserializer::from_str(text).into_iter().collect();
    let mut objects = Vec::new();
    for Document(mut document) in json.or_else(|_| parse_yaml(text, offset))? {
        match (document.get_mut("items").map(Value::take), document) {
            (Some(Value::Array(items)), _) | (_, Value::Array(items)) => objects.extend(items),
            (_, Value::Null) => {}
            (_, object) => objects.push(object),
        }
    }
    Ok(objects)
}

fn parse_yaml(text: &str, offset: usize) -> Result<Vec<Document>, String> {
    if let Some(index) = find_missing_separator(text) {
        return Err(format!(
            "line {} belongs to a second object, which hides the first; put `---` between them",
            offset + index + 1
        ));
    }
    let options = serde_saphyr::options! {
        // The size of the input bounds these already, and the defaults are too low for CRDs.
        budget: serde_saphyr::budget! {
            max_events: usize::MAX,
            max_nodes: usize::MAX,
            max_documents: usize::MAX,
        },
        // Charts often repeat a label, and Helm accepts that.
        duplicate_keys: DuplicateKeyPolicy::LastWins,
        // Helm and kubectl read `defaultMode: 0755` as 493.
        legacy_octal_numbers: true,
        with_snippet: false,
    };
    serde_saphyr::from_multiple_with_options(text, options).map_err(|error| {
        let place = error
            .location()
            .map(|at| format!(" at line {}, column {}", at.line() + offset as u64, at.column()));
        let limit = exceeded_limit(&error).map(|why| format!(": {why}"));
        format!("invalid YAML{}{}", place.unwrap_or_default(), limit.unwrap_or_default())
    })
}

/// Returns the index of a line at which one document has both `kind` and `metadata` twice.
fn find_missing_separator(text: &str) -> Option<usize> {
    let (mut kinds, mut metadata) = (0, 0);
    text.lines().position(|line| {
        if line.starts_with("---") {
            (kinds, metadata) = (0, 0);
        }
        kinds += usize::from(line.starts_with("kind:"));
        metadata += usize::from(line.starts_with("metadata:"));
        kinds > 1 && metadata > 1
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_the_dropped_keys_and_no_value() {
        let old = serde_json::json!({"replicas": 3, "image": {"tag": "1", "registry": "own"}, "auth": {"password": "x"}, "off": {"a": 1}});
        let new = serde_json::json!({"image": {"tag": "2"}, "off": null});
        let mut keys = dropped_keys(&old, &new);
        keys.sort();
        assert_eq!(keys, ["auth", "image.registry", "replicas"]);
    }

    #[test]
    fn helmfiles_reports_between_dry_runs_are_skipped() {
        let release = |name| {
            format!(
                "Upgrading release={name}, chart=x\nNAME: {name}\nNAMESPACE: {name}\nREVISION: 2\nMANIFEST:\n---\nkind: ConfigMap\n\
                Listing releases matching ^{name}$\n{name}\t{name}\t1\tdeployed\n"
            )
        };
        let input = parse(&["a", "b"].map(release).concat()).unwrap();
        assert_eq!((input.releases.len(), input.objects.len()), (2, 2));
    }
}
