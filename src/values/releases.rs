//! Merges the input files into one set of values per Helm release.

use std::sync::Arc;

use super::chart::{ChartKind, ReleaseInfo, extract_operator_values};
use super::gitops::{DeclaredRelease, declared_releases};
use super::reader::{Documents, Values, YamlMap, parse_documents, root_map};
use super::source::{ReadError, SourceFile, Span};
use super::unrendered;

/// The contents of one input file.
enum FileContents {
    /// Plain values, with the first key of a second document, if any.
    Values(YamlMap, Option<(String, Span)>),
    /// Manifests that declare GPUStack releases.
    Releases(Vec<DeclaredRelease>),
    /// Manifests that declare no GPUStack release.
    Objects(YamlMap),
}

/// Reads and merges files as `helm -f A -f B` does. If some files declare GPUStack releases,
/// returns one result per release, each including the plain values files. `known` holds what is
/// already known about all releases.
///
/// # Errors
/// Fails if Helm would reject the files, or if a relevant value is templated or encrypted.
pub fn read_releases(
    sources: Vec<SourceFile>,
    known: &ReleaseInfo,
) -> Result<Vec<Values>, ReadError> {
    let sources: Arc<[SourceFile]> = sources.into();
    let mut anchors = Vec::new();
    let mut layers = Vec::new();
    for (file, source) in sources.iter().enumerate() {
        let raw = |error| {
            let raw = unrendered::detect_unrendered(source).filter(|raw| raw.may_break_yaml);
            raw.map_or(error, |raw| raw.to_read_error(source, None))
        };
        let documents = parse_documents(source, file).map_err(raw)?;
        anchors.extend(documents.anchors.iter().copied());
        layers.push(classify_file(source, documents).map_err(raw)?);
    }
    let mut names: Vec<&str> = Vec::new();
    for layer in &layers {
        if let FileContents::Releases(releases) = layer {
            names.extend(releases.iter().map(|declared| declared.name.as_str()));
        }
    }
    let mut seen = std::collections::HashSet::new();
    names.retain(|name| seen.insert(*name));
    let names = if names.is_empty() { vec![None] } else { names.into_iter().map(Some).collect() };
    let base = Values { sources, anchors, release: known.clone(), ..Values::default() };
    names.into_iter().map(|name| build_release(base.clone(), &layers, name)).collect()
}

/// Merges all files into `values` for the release `name`, and extracts the operator's values.
fn build_release(
    mut values: Values,
    layers: &[FileContents],
    name: Option<&str>,
) -> Result<Values, ReadError> {
    for layer in layers {
        values.merge_release(layer, name);
    }
    let root = std::mem::take(&mut values.root);
    values.root = extract_operator_values(root, &mut values.release);
    unrendered::check_no_placeholders(&values)?;
    Ok(values)
}

fn classify_file(source: &SourceFile, documents: Documents) -> Result<FileContents, ReadError> {
    let Some(releases) = declared_releases(source, &documents)? else {
        let root = root_map(source, documents.roots.into_iter().next())?;
        return Ok(FileContents::Values(root, documents.unread));
    };
    if let Some(error) = documents.later_error {
        return Err(error);
    }
    let ours: Vec<DeclaredRelease> =
        releases.into_iter().filter(|declared| declared.chart.is_some()).collect();
    if !ours.is_empty() {
        return Ok(FileContents::Releases(ours));
    }
    Ok(FileContents::Objects(root_map(source, documents.roots.into_iter().next())?))
}

impl Values {
    /// Merges in the values that a file has for the release `name`.
    fn merge_release(&mut self, layer: &FileContents, name: Option<&str>) {
        match layer {
            FileContents::Values(root, unread) => {
                self.root.merge(root.clone());
                self.unread.extend(unread.clone());
            }
            FileContents::Releases(releases) => {
                for declared in
                    releases.iter().filter(|declared| Some(declared.name.as_str()) == name)
                {
                    declared.values.iter().for_each(|values| self.root.merge(values.clone()));
                    self.anchors.extend(&declared.anchors);
                    self.release.other_sources.extend(declared.other_sources.iter().cloned());
                    self.release.name = declared.release_name.clone().or(self.release.name.take());
                    let location = &mut self.release.location;
                    location.version = declared
                        .version
                        .filter(|_| declared.chart == Some(ChartKind::Operator))
                        .or(location.version);
                    self.uneditable.extend(&declared.uneditable);
                    if let Some(chart) = declared.chart.filter(|chart| *chart != ChartKind::Unknown)
                    {
                        self.release.chart = chart;
                    }
                }
            }
            // Next to a release these are its sources. On their own, they are kept so that the
            // linter reports them.
            FileContents::Objects(root) if name.is_none() => self.root.merge(root.clone()),
            FileContents::Objects(_) => {}
        }
    }
}
