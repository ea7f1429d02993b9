//! Reads manifests from files, directories and standard input.
//!
//! Charts contain Secrets, so no error from this module quotes its input.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;
use std::rc::Rc;
use std::sync::{Mutex, PoisonError};

use serde_json::Value;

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
}

impl Input {
    pub(super) fn extend(&mut self, other: Self) {
        self.objects.extend(other.objects);
        self.releases.extend(other.releases);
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
    let entries = fs::read_dir(directory).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let mut entries = entries.map_err(|error| format!("cannot read {shown}: {error}"))?;
    entries.sort_by_key(fs::DirEntry::file_name);
    // macOS stores the attributes of `web.yaml` in `._web.yaml`.
    entries.retain(|it| !it.file_name().to_string_lossy().starts_with("._"));
    let mut objects = Input::default();
    for entry in entries {
        let path = entry.path();
        // `file_type` does not follow symbolic links, so a link cannot cause a loop.
        if entry.file_type().is_ok_and(|it| it.is_dir()) {
            if recursive {
                objects.extend(read_manifest_directory(&path, true)?);
            }
        } else if path.extension().is_some_and(|it| it == "yaml" || it == "yml" || it == "json") {
            objects.extend(read_manifest_file(&path.to_string_lossy())?);
        }
    }
    Ok(objects)
}

fn read_manifest_file(path: &str) -> Result<Input, String> {
    let name = path_display_name(path);
    let bytes = read_bytes(path).map_err(|error| format!("cannot read {name}: {error}"))?;
    let source =
        SourceFile::decode(name, &bytes).map_err(|error| format!("{name}: {}", error.message))?;
    let input = output::parse(&source.text).map_err(|why| format!("cannot read {name}: {why}"))?;
    match input.objects.iter().position(|object| !object["kind"].is_string()) {
        Some(index) => {
            Err(format!("object {} of {name} is no manifest: it has no kind", index + 1))
        }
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
