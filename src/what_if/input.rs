//! Reads manifests from files, directories and standard input.
//!
//! Charts contain Secrets, so no error from this module quotes its input.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::{Mutex, PoisonError};

use serde_json::Value;

use super::other_tools;
use crate::cluster::change_lookups::ObjectId;
use crate::document::finding::{Location, ObjectRef};
use crate::text::excerpt::Excerpt;
use crate::values::source::SourceFile;

use super::helm::{Release, output};

/// The path that means standard input.
pub(super) const STDIN: &str = "-";

/// Size limit of one input. The largest public charts render to a few MiB.
pub(super) const MAX_BYTES: u64 = 64 << 20;

/// Contents of the pipes that were read, by path. A pipe can be read only once, but `--watch`
/// applies the changes again for every answer.
static PIPE_CACHE: Mutex<BTreeMap<String, Vec<u8>>> = Mutex::new(BTreeMap::new());

/// A path, and whether its subdirectories are read.
type InputKey = (String, bool);

/// A cache of parsed inputs, so that all seeds see the same manifests.
#[derive(Debug, Default)]
pub(super) struct ManifestCache {
    may_read_stdin: bool,
    parsed: RefCell<BTreeMap<InputKey, Rc<Input>>>,
}

/// The objects of some manifests, and the Helm releases that they belong to.
#[derive(Clone, Debug, Default)]
pub(super) struct Input {
    pub objects: Vec<Value>,
    pub releases: Vec<Release>,
    /// Whether it has the `# Source:` lines of `helm template`.
    pub is_rendered_by_helm: bool,
}

impl Input {
    pub(super) fn extend(&mut self, other: Self) {
        self.objects.extend(other.objects);
        self.releases.extend(other.releases);
        self.is_rendered_by_helm |= other.is_rendered_by_helm;
    }
}

impl ManifestCache {
    pub(super) fn with_stdin() -> Self {
        Self { may_read_stdin: true, ..Self::default() }
    }

    /// Returns the objects at a path, with lists flattened.
    pub(super) fn read(&self, path: &str, recursive: bool) -> Result<Rc<Input>, String> {
        let key = (path.to_owned(), recursive);
        if let Some(objects) = self.parsed.borrow().get(&key) {
            return Ok(objects.clone());
        }
        let objects: Rc<Input> = if path == STDIN && !self.may_read_stdin {
            return Err("standard input is not available".to_owned());
        } else if path != STDIN && Path::new(path).is_dir() {
            read_manifest_directory(Path::new(path), recursive)?.into()
        } else {
            read_manifest_file(path)?.into()
        };
        if objects.objects.is_empty() && objects.releases.is_empty() {
            return Err(format!("{} holds no object", path_display_name(path)));
        }
        self.parsed.borrow_mut().insert(key, objects.clone());
        Ok(objects)
    }
}

/// Returns whether a change is a path, rather than a command.
pub(super) fn is_path_argument(change: &str) -> bool {
    change == STDIN || Path::new(change).exists()
}

/// Returns the name of a path for use in messages.
pub(super) fn path_display_name(path: &str) -> &str {
    if path == STDIN { "standard input" } else { path }
}

/// Reads the files that `kubectl apply -f DIRECTORY` reads, in the same order.
fn read_manifest_directory(directory: &Path, recursive: bool) -> Result<Input, String> {
    let shown = directory.display();
    for (file, command) in
        [("Chart.yaml", "helm template"), ("kustomization.yaml", "kubectl kustomize")]
    {
        if directory.join(file).is_file() {
            return Err(format!(
                "{shown} must be rendered first: pipe `{command}` into `--with -`"
            ));
        }
    }
    let mut objects = Input::default();
    for (path, is_directory) in
        manifest_entries(directory).map_err(|error| format!("cannot read {shown}: {error}"))?
    {
        if !is_directory {
            objects.extend(read_manifest_file(&path.to_string_lossy())?);
        } else if recursive {
            objects.extend(read_manifest_directory(&path, true)?);
        }
    }
    Ok(objects)
}

/// Lists the manifests and the subdirectories of a directory, each with whether it is the latter.
fn manifest_entries(directory: &Path) -> io::Result<Vec<(PathBuf, bool)>> {
    let mut entries = Vec::new();
    for entry in fs::read_dir(directory)? {
        let entry = entry?;
        // `file_type` does not follow symbolic links, so a link cannot cause a loop.
        let (path, is_directory) =
            (entry.path(), entry.file_type().is_ok_and(|kind| kind.is_dir()));
        let is_manifest =
            path.extension().is_some_and(|end| end == "yaml" || end == "yml" || end == "json");
        // macOS stores the attributes of `web.yaml` in `._web.yaml`.
        if (is_directory || is_manifest) && !entry.file_name().to_string_lossy().starts_with("._") {
            entries.push((path, is_directory));
        }
    }
    entries.sort();
    Ok(entries)
}

/// Returns the first line of each object in a file or a directory. A pipe has no lines to point to.
pub(super) fn locate_objects(path: &Path) -> Vec<(ObjectRef, Location)> {
    if path.is_dir() {
        let entries = manifest_entries(path).unwrap_or_default();
        return entries.iter().flat_map(|(path, _)| locate_objects(path)).collect();
    }
    let file = path.trim_prefix(".").to_string_lossy().into_owned();
    let bytes = if path.is_file() { read_bytes(&path.to_string_lossy()).ok() } else { None };
    let Some(source) = bytes.and_then(|bytes| SourceFile::decode(&file, &bytes).ok()) else {
        return Vec::new();
    };

    let lines: Vec<(usize, &str)> = (1..).zip(source.text.lines()).collect();
    let mut found = Vec::new();
    for document in lines.split(|(_, text)| text.starts_with("---")) {
        let is_content =
            |(_, text): &&(usize, &str)| !text.trim().is_empty() && !text.starts_with('#');
        let Some((line, _)) = document.iter().find(is_content) else { continue };
        let text: Vec<&str> = document.iter().map(|(_, text)| *text).collect();
        for object in output::parse(&text.join("\n")).map(|input| input.objects).unwrap_or_default()
        {
            let ObjectId { kind, namespace, name, .. } = ObjectId::of(&object);
            let namespace = if namespace.is_empty() { None } else { Some(namespace) };
            let location = Location {
                file: file.clone(),
                line: *line,
                column: 1,
                excerpt: Excerpt::default(),
            };
            found.push((ObjectRef { kind, namespace, name }, location));
        }
    }
    found
}

fn read_manifest_file(path: &str) -> Result<Input, String> {
    let name = path_display_name(path);
    let bytes = read_bytes(path).map_err(|error| format!("cannot read {name}: {error}"))?;
    let source =
        SourceFile::decode(name, &bytes).map_err(|error| format!("{name}: {}", error.message))?;
    let input = output::parse(&source.text).map_err(|why| format!("cannot read {name}: {why}"))?;
    match input.objects.iter().position(|object| !object["kind"].is_string()) {
        Some(index) if input.objects[index]["terraform_version"].is_string() => {
            Err(other_tools::TERRAFORM.to_owned())
        }
        Some(index) => Err(format!(
            "object {} of {name} is no manifest: it has no kind. For Helm values, pass a `helm upgrade` command, or the output of `helm template`",
            index + 1
        )),
        None => Ok(input),
    }
}

fn read_bytes(path: &str) -> io::Result<Vec<u8>> {
    if path != STDIN && Path::new(path).is_file() {
        return read_with_size_limit(File::open(path)?);
    }
    let mut pipes = PIPE_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(bytes) = pipes.get(path) {
        return Ok(bytes.clone());
    }
    let bytes = match path {
        STDIN => read_with_size_limit(io::stdin().lock())?,
        _ => read_with_size_limit(File::open(path)?)?,
    };
    pipes.insert(path.to_owned(), bytes.clone());
    Ok(bytes)
}

fn read_with_size_limit(reader: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    reader.take(MAX_BYTES + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > MAX_BYTES {
        return Err(io::Error::other(format!("over the limit of {} MiB", MAX_BYTES >> 20)));
    }
    Ok(bytes)
}
