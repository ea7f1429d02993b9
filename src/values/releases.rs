//! Merges the input files into one set of values per Helm release.

use std::sync::Arc;

use super::chart::{Of, Release, extract_operator_values};
use super::gitops::{DeclaredRelease, declared_releases};
use super::readable;
use super::reader::{Documents, Map, Values, documents, root_map};
use super::source::{Source, Span, Unreadable};

/// The contents of one input file.
enum Layer {
    /// Plain values, with the first key of a second document, if any.
    Values(Map, Option<(String, Span)>),
    /// Manifests that declare GPUStack releases.
    Releases(Vec<DeclaredRelease>),
    /// Manifests that declare no GPUStack release.
    Objects(Map),
}

/// Reads and merges files as `helm -f A -f B` does. If some files declare GPUStack releases,
/// returns one result per release, each including the plain values files. `known` holds what is
/// already known about all releases.
///
/// # Errors
/// Fails if Helm would reject the files, or if a relevant value is templated or encrypted.
pub fn releases(sources: Vec<Source>, known: &Release) -> Result<Vec<Values>, Unreadable> {
    let sources: Arc<[Source]> = sources.into();
    let mut anchors = Vec::new();
    let mut layers = Vec::new();
    for (file, source) in sources.iter().enumerate() {
        let raw = |error| {
            let raw = readable::detect_unrendered(source).filter(|raw| raw.breaks);
            raw.map_or(error, |raw| raw.unreadable(source, None))
        };
        let read = documents(source, file).map_err(raw)?;
        anchors.extend(read.anchors.iter().copied());
        layers.push(layer(source, read).map_err(raw)?);
    }
    let mut names: Vec<&str> = Vec::new();
    for layer in &layers {
        if let Layer::Releases(held) = layer {
            names.extend(held.iter().map(|held| held.name.as_str()));
        }
    }
    let mut seen = std::collections::HashSet::new();
    names.retain(|name| seen.insert(*name));
    let names = if names.is_empty() { vec![None] } else { names.into_iter().map(Some).collect() };
    let one = |name| {
        let mut values = Values {
            sources: sources.clone(),
            anchors: anchors.clone(),
            release: known.clone(),
            ..Values::default()
        };
        for layer in &layers {
            values.add(layer, name);
        }
        let root = std::mem::take(&mut values.root);
        values.root = extract_operator_values(root, &mut values.release);
        readable::check_no_placeholders(&values)?;
        Ok(values)
    };
    names.into_iter().map(one).collect()
}

fn layer(source: &Source, read: Documents) -> Result<Layer, Unreadable> {
    let Some(found) = declared_releases(source, &read)? else {
        let root = root_map(source, read.roots.into_iter().next())?;
        return Ok(Layer::Values(root, read.unread));
    };
    if let Some(error) = read.broken {
        return Err(error);
    }
    let ours: Vec<DeclaredRelease> = found.into_iter().filter(|held| held.of.is_some()).collect();
    if !ours.is_empty() {
        return Ok(Layer::Releases(ours));
    }
    Ok(Layer::Objects(root_map(source, read.roots.into_iter().next())?))
}

impl Values {
    /// Merges in the values that a file has for the release `name`.
    fn add(&mut self, layer: &Layer, name: Option<&str>) {
        match layer {
            Layer::Values(root, unread) => {
                self.root.merge(root.clone());
                self.unread.extend(unread.clone());
            }
            Layer::Releases(held) => {
                for held in held.iter().filter(|held| Some(held.name.as_str()) == name) {
                    held.values.iter().for_each(|values| self.root.merge(values.clone()));
                    self.anchors.extend(&held.anchors);
                    self.release.more.extend(held.more.iter().cloned());
                    self.release.name = held.release_name.clone().or(self.release.name.take());
                    let home = &mut self.release.home;
                    home.version =
                        held.version.filter(|_| held.of == Some(Of::Operator)).or(home.version);
                    self.solid.extend(&held.solid);
                    if let Some(of) = held.of.filter(|of| *of != Of::Unknown) {
                        self.release.of = of;
                    }
                }
            }
            // Next to a release these are its sources. On their own, they are kept so that the
            // linter reports them.
            Layer::Objects(root) if name.is_none() => self.root.merge(root.clone()),
            Layer::Objects(_) => {}
        }
    }
}
