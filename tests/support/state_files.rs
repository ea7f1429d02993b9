//! Finds the hand-written states, which have a folder for each subject.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the YAML files of a folder of the repository, sorted.
pub fn yaml_files(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let mut files = entries(folder.as_ref());
    files.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    files
}

pub fn all() -> Vec<PathBuf> {
    let root = Path::new("tests/clusters");
    assert!(yaml_files(root).is_empty(), "move each state into the folder of its subject");
    let mut subjects = entries(root);
    // `with` has the manifests that cases pass to `--with`.
    subjects.retain(|path| path.is_dir() && !path.ends_with("recorded") && !path.ends_with("with"));
    subjects.into_iter().flat_map(yaml_files).collect()
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let listing =
        fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).expect("a folder");
    let mut paths: Vec<PathBuf> = listing.map(|entry| entry.expect("an entry").path()).collect();
    paths.sort();
    paths
}
