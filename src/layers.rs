//! Checks that top-level folders import only the folders below them.
//!
//! The test looks for `crate::folder` paths, which is how this crate refers to other folders.
//! Comments and test modules are skipped. `docs/contributing/architecture.md` explains the layers.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The top-level folders, from top to bottom. Folders in one row may import each other.
const LAYERS: &[&[&str]] = &[
    &["cli"],
    &["commands"],
    &["render"],
    &["maintenance"],
    &["remediation"],
    &["what_if"],
    &["checks"],
    &["fixes"],
    &["values"],
    &["simulation"],
    &["inference"],
    &["gpustack", "catalog"],
    &["document"],
    &["kubernetes"],
    &["cluster"],
    &["text"],
];

fn layer_index(folder: &str) -> Option<usize> {
    LAYERS.iter().position(|layer| layer.contains(&folder))
}

fn may_import(from: &str, to: &str) -> bool {
    match from {
        // Renderers format finished documents and must not run any analysis.
        "render" => matches!(to, "render" | "document" | "text"),
        _ => layer_index(from) <= layer_index(to),
    }
}

/// Returns whether the parent module declares the file or folder at `path` under `#[cfg(test)]`.
fn is_test_module(path: &Path) -> bool {
    let folder = path.parent().unwrap();
    let parent = fs::read_to_string(folder.join("mod.rs"))
        .or_else(|_| fs::read_to_string(folder.with_extension("rs")))
        .unwrap_or_default();
    let declaration = format!("mod {};", path.file_stem().unwrap().display());
    let mut test_items = parent.split("#[cfg(test)]\n").skip(1);
    test_items.any(|item| item.lines().next().is_some_and(|line| line.ends_with(&declaration)))
}

/// Returns the Rust files below `folder`, except test modules.
fn source_files(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if is_test_module(&path) {
            continue;
        }
        if path.is_dir() {
            files.extend(source_files(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    files
}

/// Returns `source` without comment lines and inline test modules.
fn production_code(source: &str) -> String {
    let mut code = Vec::new();
    let mut lines = source.lines().peekable();
    while let Some(line) = lines.next() {
        let opens_module = |next: &&str| next.contains("mod ") && next.ends_with('{');
        if line == "#[cfg(test)]" && lines.next_if(opens_module).is_some() {
            lines.find(|line| *line == "}");
        } else if !line.trim_start().starts_with("//") {
            code.push(line);
        }
    }
    code.join("\n")
}

/// Returns the first segment of every `crate::` path, including those in `crate::{a, b::c}`.
fn imported_names(code: &str) -> BTreeSet<&str> {
    let mut paths = Vec::new();
    for path in code.split("crate::").skip(1) {
        let Some(group) = path.strip_prefix('{') else {
            paths.push(path);
            continue;
        };
        let mut nesting = 0;
        paths.extend(group.split(';').next().unwrap().split(|character| {
            nesting += i32::from(character == '{') - i32::from(character == '}');
            character == ',' && nesting == 0
        }));
    }
    let ends_name = |character: char| !character.is_alphanumeric() && character != '_';
    paths.iter().filter_map(|path| path.trim_start().split(ends_name).next()).collect()
}

#[test]
fn folders_import_only_lower_layers() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let folders = fs::read_dir(&root).unwrap().map(|entry| entry.unwrap().path());
    let mut violations = Vec::new();
    for folder in folders.filter(|path| path.is_dir()) {
        let from = folder.file_name().unwrap().to_str().unwrap();
        assert!(layer_index(from).is_some(), "add src/{from}/ to LAYERS");
        for file in source_files(&folder) {
            let code = production_code(&fs::read_to_string(&file).unwrap());
            let file = file.strip_prefix(&root).unwrap().display();
            for to in imported_names(&code) {
                // Names that are not layers are macros exported at the crate root.
                if layer_index(to).is_some() && !may_import(from, to) {
                    violations.push(format!("src/{file} imports {to}"));
                }
            }
        }
    }
    assert!(violations.is_empty(), "imports that break the layering:\n{}", violations.join("\n"));
}

#[test]
fn scan_expands_groups_and_skips_comments_and_test_modules() {
    let source = "\
use crate::{text::{width, values}, tell};
/// See [`crate::cli`].
#[cfg(test)]
mod tests {
    use crate::render;
}
fn load() -> crate::cluster::Snapshot {}
";
    let code = production_code(source);
    assert_eq!(imported_names(&code), BTreeSet::from(["cluster", "tell", "text"]));
}

/// A command that changes a cluster must come from `fixes`, which asks who owns the object.
#[test]
fn checks_build_no_command_that_changes_a_cluster() {
    for file in source_files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/checks")) {
        let code = production_code(&fs::read_to_string(&file).unwrap());
        assert!(!code.contains("PlanAction::"), "{} builds an action", file.display());
    }
}

#[test]
fn only_the_checks_assign_the_remedy_of_a_finding() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut files = source_files(&source);
    files.retain(|file| {
        let code = production_code(&fs::read_to_string(file).unwrap());
        !file.starts_with(source.join("checks"))
            && !file.ends_with("layers.rs")
            && code.contains("finding.remedy = ")
    });
    assert!(files.is_empty(), "use Findings::set_advice in {files:?}");
}

/// A page must take its commands from a `CureStep`, which keeps each with its undo and its costs.
#[test]
fn pages_read_no_command_of_a_remedy() {
    for file in source_files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/render")) {
        let code = production_code(&fs::read_to_string(&file).unwrap());
        let code: String = code.split_whitespace().collect();
        for field in ["remedy.command", "remedy.undo"] {
            assert!(!code.contains(field), "{} reads {field}", file.display());
        }
    }
}
