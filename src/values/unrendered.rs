//! Detects files that need preprocessing before they are values: templates and encrypted files.
//!
//! Such a file is linted as long as no relevant value is a placeholder. It is never modified.

use crate::text::shell::shell_quote;

use super::reader::{Values, YamlData, YamlMap, YamlNode};
use super::schema::{self, KeyType};
use super::source::{ReadError, SourceFile, Span};

/// A templated or encrypted file, with the command that turns it into plain values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Unrendered {
    /// A description of the file that completes "it is …".
    pub what: String,
    pub command: String,
    /// Whether the templating or encryption can make the file invalid YAML.
    pub may_break_yaml: bool,
    /// The byte offset of the first marker.
    offset: usize,
}

/// The lint command that the preprocessed output is piped to.
const LINT_COMMAND: &str = "kubectl gpustack-ha values lint -";

/// The prefix of a SOPS-encrypted value.
const SOPS_PREFIX: &str = "ENC[AES256_GCM,";

/// Returns the preprocessing that a file needs, or `None` for plain YAML.
pub(crate) fn detect_unrendered(source: &SourceFile) -> Option<Unrendered> {
    detect_encryption(source).or_else(|| detect_template(source))
}

fn file_argument(source: &SourceFile) -> String {
    match source.name.as_str() {
        "standard input" => "FILE".to_owned(),
        name => shell_quote(name),
    }
}

/// Detects files encrypted by SOPS or Ansible Vault from their markers.
fn detect_encryption(source: &SourceFile) -> Option<Unrendered> {
    let text = &source.text;
    let file = file_argument(source);
    if text.starts_with("$ANSIBLE_VAULT;") {
        let command = format!("ansible-vault view {file} | {LINT_COMMAND}");
        let what = "encrypted by Ansible".to_owned();
        return Some(Unrendered { what, command, may_break_yaml: true, offset: 0 });
    }
    let marked = text.contains("sops") && text.contains("lastmodified") && text.contains("mac");
    let offset = text.find(SOPS_PREFIX).filter(|_| marked)?;
    let command = format!("sops -d {file} | {LINT_COMMAND}");
    Some(Unrendered {
        what: "encrypted by SOPS".to_owned(),
        command,
        may_break_yaml: false,
        offset,
    })
}

/// Detects a template from its first placeholder.
fn detect_template(source: &SourceFile) -> Option<Unrendered> {
    let mut start = 0;
    for line in source.text.split_inclusive('\n') {
        if let Some((offset, mark)) = find_template_marker(line) {
            return Some(describe_template(source, mark, start + offset));
        }
        start += line.len();
    }
    None
}

/// Finds the first template marker in a line. In a comment, only control directives count, because
/// they can remove other lines.
fn find_template_marker(line: &str) -> Option<(usize, &'static str)> {
    let comment = line.trim_start().starts_with('#');
    let markers = ["{%", "{{", "${"].into_iter().filter_map(|mark| Some((line.find(mark)?, mark)));
    let (offset, mark) = markers.min()?;
    let rest = line[offset + mark.len()..].trim_start_matches(['-', ' ']);
    let word =
        rest.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').next()?;
    let counts = match mark {
        "${" => !comment && !word.is_empty(),
        // Without a closing `}}`, this is a nested YAML flow map.
        "{{" if !rest.contains("}}") => false,
        _ if comment => ["if", "else", "end", "endif", "range", "for", "with"].contains(&word),
        _ => true,
    };
    counts.then_some((offset, mark))
}

/// Guesses the template engine from the marker and the file, and suggests a command to render it.
fn describe_template(source: &SourceFile, mark: &str, offset: usize) -> Unrendered {
    let (file, text) = (file_argument(source), &source.text);
    let jinja = text.contains("{%") || source.name.ends_with(".j2");
    let (what, command) = match mark {
        "${" if text.contains(":=") || text.contains("toolkit.fluxcd.io") => {
            ("a template with ${…} for Flux", format!("flux envsubst < {file} | {LINT_COMMAND}"))
        }
        "${" => ("a template with ${…}", format!("envsubst < {file} | {LINT_COMMAND}")),
        _ if jinja => (
            "a Jinja template",
            format!(
                "ansible localhost -m template -a {} && kubectl \
                    gpustack-ha values lint /tmp/values.yaml",
                shell_quote(&format!("src={file} dest=/tmp/values.yaml"))
            ),
        ),
        _ if text.contains("kind: ApplicationSet") => (
            "a template of Argo CD",
            format!("argocd appset generate {file} -o yaml | {LINT_COMMAND}"),
        ),
        _ if text.contains("releases:") => {
            ("a template of helmfile", format!("helmfile -f {file} build | {LINT_COMMAND}"))
        }
        _ if source.name.ends_with(".gotmpl") => (
            "a template of helmfile",
            "helmfile write-values --output-file-template /tmp/values.yaml && kubectl gpustack-ha \
                values lint /tmp/values.yaml"
                .to_owned(),
        ),
        _ => ("a template with {{ … }}", format!("helm template CHART | {LINT_COMMAND}")),
    };
    Unrendered { what: what.to_owned(), command, may_break_yaml: mark != "${", offset }
}

impl Unrendered {
    /// Builds the error for `--fix` refusing to modify the file.
    pub(crate) fn fix_refusal(&self, source: &SourceFile) -> ReadError {
        ReadError {
            name: source.name.clone(),
            place: None,
            message: format!("it is {}, and --fix never writes to such a file", self.what),
            hint: Some(format!("see what to change there: {}", self.command)),
        }
    }

    /// Builds the error for a file that cannot be linted without preprocessing.
    pub(crate) fn to_read_error(&self, source: &SourceFile, at: Option<usize>) -> ReadError {
        let message = format!("it is {}, and what stands here is not known", self.what);
        ReadError {
            hint: Some(format!("make it readable first: {}", self.command)),
            ..source.error_at(at.unwrap_or(self.offset), message)
        }
    }
}

/// Checks that no value that the linter needs is a placeholder or encrypted.
///
/// # Errors
/// Fails at the first such value.
pub(crate) fn check_no_placeholders(values: &Values) -> Result<(), ReadError> {
    let Some(at) = first_relevant_placeholder("", &values.root) else { return Ok(()) };
    let source = &values.sources[at.file];
    detect_unrendered(source).map_or(Ok(()), |raw| Err(raw.to_read_error(source, Some(at.start))))
}

/// Returns the first placeholder in a key, or in a value that the linter checks.
fn first_relevant_placeholder(path: &str, map: &YamlMap) -> Option<Span> {
    map.entries.iter().find_map(|entry| {
        let below =
            if path.is_empty() { entry.key.clone() } else { format!("{path}.{}", entry.key) };
        if is_placeholder(&entry.key) {
            return Some(entry.span);
        }
        match (schema::key_type(&below), &entry.value.data) {
            (Some(KeyType::Section(_)), YamlData::Map(map)) => {
                first_relevant_placeholder(&below, map)
            }
            (Some(KeyType::Any), _) => None,
            (None, YamlData::Map(_)) => None,
            _ => first_placeholder(&entry.value),
        }
    })
}

/// Returns the first placeholder at any depth in a value.
fn first_placeholder(node: &YamlNode) -> Option<Span> {
    match &node.data {
        YamlData::Text(text) => is_placeholder(text).then_some(node.span),
        YamlData::List(items) => items.iter().find_map(first_placeholder),
        YamlData::Map(map) => map.entries.iter().find_map(|entry| {
            if is_placeholder(&entry.key) {
                Some(entry.span)
            } else {
                first_placeholder(&entry.value)
            }
        }),
        _ => None,
    }
}

fn is_placeholder(text: &str) -> bool {
    text.starts_with(SOPS_PREFIX) || text.lines().any(|line| find_template_marker(line).is_some())
}
