//! Files that are no values yet: templates that have to be filled in, and what is encrypted.
//!
//! Such a file is read as far as nothing that matters is open, and never written to.

use crate::text::shell::shell_quote;

use super::keys::{self, Takes};
use super::reader::{Data, Map, Node, Values};
use super::source::{Source, Spot, Unreadable};

/// What a file is, with the command that makes values of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raw {
    /// What it is, as the rest of "it is …".
    pub what: String,
    pub command: String,
    /// Whether it is no YAML for that.
    pub breaks: bool,
    /// Where that shows.
    offset: usize,
}

/// What comes after each command.
const LINT: &str = "kubectl gpustack-ha values lint -";

/// A value that SOPS has encrypted.
const ENCRYPTED: &str = "ENC[AES256_GCM,";

/// What of a file has to be made readable first, if it is no plain one.
pub fn raw(source: &Source) -> Option<Raw> {
    sealed(source).or_else(|| template(source))
}

fn file(source: &Source) -> String {
    match source.name.as_str() {
        "standard input" => "FILE".to_owned(),
        name => shell_quote(name),
    }
}

/// SOPS and Ansible's vault leave a mark of their own.
fn sealed(source: &Source) -> Option<Raw> {
    let text = &source.text;
    let file = file(source);
    if text.starts_with("$ANSIBLE_VAULT;") {
        let command = format!("ansible-vault view {file} | {LINT}");
        let what = "encrypted by Ansible".to_owned();
        return Some(Raw { what, command, breaks: true, offset: 0 });
    }
    let marked = text.contains("sops") && text.contains("lastmodified") && text.contains("mac");
    let offset = text.find(ENCRYPTED).filter(|_| marked)?;
    let command = format!("sops -d {file} | {LINT}");
    Some(Raw { what: "encrypted by SOPS".to_owned(), command, breaks: false, offset })
}

/// The first thing in a text that somebody fills in.
fn template(source: &Source) -> Option<Raw> {
    let mut start = 0;
    for line in source.text.split_inclusive('\n') {
        if let Some((offset, mark)) = mark(line) {
            return Some(filled_in(source, mark, start + offset));
        }
        start += line.len();
    }
    None
}

/// What is to be filled in within a line. In a comment only what leaves out other lines counts.
fn mark(line: &str) -> Option<(usize, &'static str)> {
    let comment = line.trim_start().starts_with('#');
    let found = ["{%", "{{", "${"].into_iter().filter_map(|mark| Some((line.find(mark)?, mark)));
    let (offset, mark) = found.min()?;
    let said = line[offset + mark.len()..].trim_start_matches(['-', ' ']);
    let word =
        said.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').next()?;
    let counts = match mark {
        "${" => !comment && !word.is_empty(),
        // A map within a map is no template.
        "{{" if !said.contains("}}") => false,
        _ if comment => ["if", "else", "end", "endif", "range", "for", "with"].contains(&word),
        _ => true,
    };
    counts.then_some((offset, mark))
}

fn filled_in(source: &Source, mark: &str, offset: usize) -> Raw {
    let (file, text) = (file(source), &source.text);
    let jinja = text.contains("{%") || source.name.ends_with(".j2");
    let (what, command) = match mark {
        "${" if text.contains(":=") || text.contains("toolkit.fluxcd.io") => {
            ("a template with ${…} for Flux", format!("flux envsubst < {file} | {LINT}"))
        }
        "${" => ("a template with ${…}", format!("envsubst < {file} | {LINT}")),
        _ if jinja => (
            "a Jinja template",
            format!(
                "ansible localhost -m template -a 'src={} dest=/tmp/values.yaml' && kubectl \
                    gpustack-ha values lint /tmp/values.yaml",
                source.name
            ),
        ),
        _ if text.contains("kind: ApplicationSet") => {
            ("a template of Argo CD", format!("argocd appset generate {file} -o yaml | {LINT}"))
        }
        _ if text.contains("releases:") => {
            ("a template of helmfile", format!("helmfile -f {file} build | {LINT}"))
        }
        _ if source.name.ends_with(".gotmpl") => (
            "a template of helmfile",
            "helmfile write-values --output-file-template /tmp/values.yaml && kubectl gpustack-ha \
                values lint /tmp/values.yaml"
                .to_owned(),
        ),
        _ => ("a template with {{ … }}", format!("helm template CHART | {LINT}")),
    };
    Raw { what: what.to_owned(), command, breaks: mark != "${", offset }
}

impl Raw {
    /// Why a change of the file is not written.
    pub fn unwritten(&self, source: &Source) -> Unreadable {
        Unreadable {
            name: source.name.clone(),
            place: None,
            what: format!("it is {}, and --fix never writes to such a file", self.what),
            hint: Some(format!("see what to change there: {}", self.command)),
        }
    }

    /// The file as an error.
    pub fn unreadable(&self, source: &Source, at: Option<usize>) -> Unreadable {
        let what = format!("it is {}, and what stands here is not known", self.what);
        Unreadable {
            hint: Some(format!("make it readable first: {}", self.command)),
            ..source.unreadable(at.unwrap_or(self.offset), what)
        }
    }
}

/// A value that matters and that is not known yet.
///
/// # Errors
/// There is one.
pub fn known(values: &Values) -> Result<(), Unreadable> {
    let Some(at) = open("", &values.root) else { return Ok(()) };
    let source = &values.sources[at.file];
    raw(source).map_or(Ok(()), |raw| Err(raw.unreadable(source, Some(at.start))))
}

fn open(path: &str, map: &Map) -> Option<Spot> {
    map.entries.iter().find_map(|entry| {
        let below =
            if path.is_empty() { entry.key.clone() } else { format!("{path}.{}", entry.key) };
        if placeholder(&entry.key) {
            return Some(entry.at);
        }
        match (keys::takes(&below), &entry.value.data) {
            (Some(Takes::Keys(_)), Data::Map(map)) => open(&below, map),
            (Some(Takes::Any), _) => None,
            (None, Data::Map(_)) => None,
            _ => within(&entry.value),
        }
    })
}

/// The first placeholder anywhere in a value.
fn within(node: &Node) -> Option<Spot> {
    match &node.data {
        Data::Text(text) => placeholder(text).then_some(node.at),
        Data::List(items) => items.iter().find_map(within),
        Data::Map(map) => map.entries.iter().find_map(|entry| {
            if placeholder(&entry.key) { Some(entry.at) } else { within(&entry.value) }
        }),
        _ => None,
    }
}

fn placeholder(text: &str) -> bool {
    text.starts_with(ENCRYPTED) || text.lines().any(|line| mark(line).is_some())
}
