//! Extracts Helm values from the manifests of Flux, Argo CD, k3s, helmfile and kustomize.

use super::chart::Of;
use super::reader::{Data, Documents, Entry, Map, Node};
use super::source::{Source, Span, Unreadable};
use super::within;
use crate::gpustack::setting::{Version, version};

/// A Helm release that is declared in a manifest.
#[derive(Clone, Debug, Default)]
pub struct DeclaredRelease {
    /// The kind and name, which identify the release when a later file patches it.
    pub name: String,
    /// The name of the Helm release, if the manifest determines it.
    pub release_name: Option<String>,
    /// The release's chart, or `None` if it is not a GPUStack chart.
    pub of: Option<Of>,
    /// The chart version, which is only used for the operator chart.
    pub version: Option<Version>,
    /// The layers of values, in merge order.
    pub values: Vec<Map>,
    /// Other value sources that the release refers to.
    pub more: Vec<String>,
    /// Embedded YAML strings whose contents cannot be edited in place.
    pub solid: Vec<Span>,
    /// Anchors inside embedded YAML strings that an alias refers to.
    pub anchors: Vec<Span>,
}

/// Returns the releases that a file declares, or `None` if it is a plain values file.
///
/// # Errors
/// Fails if an embedded values string is not valid YAML.
pub fn declared_releases(
    source: &Source,
    documents: &Documents,
) -> Result<Option<Vec<DeclaredRelease>>, Unreadable> {
    let finder = Finder { source, roots: &documents.roots };
    let mut found = Vec::new();
    let mut objects = false;
    for root in &documents.roots {
        objects |= root.find(&["apiVersion"]).is_some() && root.find(&["kind"]).is_some();
        objects |= finder.collect_releases(root, &mut found)?;
    }
    Ok(objects.then_some(found))
}

struct Finder<'a> {
    source: &'a Source,
    roots: &'a [Node],
}

/// Returns the string at the path `keys`.
fn text<'a>(node: &'a Node, keys: &[&str]) -> Option<&'a str> {
    node.find(keys).and_then(Node::text)
}

/// Returns the map entry at the path `keys`.
fn entry<'a>(node: &'a Node, keys: &[&str]) -> Option<&'a Entry> {
    let (last, before) = keys.split_last()?;
    node.find(before)?.map()?.get(last)
}

/// Returns the string items of a list.
fn string_items(node: Option<&Node>) -> impl Iterator<Item = String> {
    node.map(Node::items).unwrap_or_default().iter().filter_map(Node::text).map(str::to_owned)
}

impl Finder<'_> {
    /// Adds a document's releases to `found`. Returns whether the document is a kustomization or a
    /// helmfile, which need not have `apiVersion` and `kind`.
    fn collect_releases(
        &self,
        root: &Node,
        found: &mut Vec<DeclaredRelease>,
    ) -> Result<bool, Unreadable> {
        let kind = text(root, &["kind"]).unwrap_or_default();
        match (text(root, &["apiVersion"]).unwrap_or_default().split('/').next(), kind) {
            (Some("helm.toolkit.fluxcd.io" | "helm.fluxcd.io"), "HelmRelease") => {
                found.push(self.flux(root)?);
            }
            (Some("argoproj.io"), "Application") => self.argo(root, &["spec"], found)?,
            (Some("argoproj.io"), "ApplicationSet") => {
                self.argo(root, &["spec", "template", "spec"], found)?;
            }
            (Some("helm.cattle.io"), "HelmChart" | "HelmChartConfig") => {
                found.push(self.k3s(root)?);
            }
            (_, "HelmChartInflationGenerator") => found.push(kustomize(root)),
            (Some("v1"), "List") => {
                for item in root.find(&["items"]).map(Node::items).unwrap_or_default() {
                    self.collect_releases(item, found)?;
                }
            }
            _ => {}
        }
        let charts = root.find(&["helmCharts"]).map(Node::items).unwrap_or_default();
        found.extend(charts.iter().map(kustomize));
        let releases = root.find(&["releases"]).map(Node::items).unwrap_or_default();
        let releases: Vec<&Node> =
            releases.iter().filter(|release| release.find(&["chart"]).is_some()).collect();
        found.extend(releases.iter().map(|release| helmfile(release)));
        Ok(!charts.is_empty() || !releases.is_empty())
    }

    /// Reads a Flux `HelmRelease`. Its inline values override those from `valuesFrom`.
    fn flux(&self, root: &Node) -> Result<DeclaredRelease, Unreadable> {
        let spec = ["spec", "chart", "spec"];
        let chart = text(root, &[&spec[..], &["chart"]].concat());
        let referred = text(root, &["spec", "chartRef", "name"]);
        let origin = referred.and_then(|name| {
            self.roots.iter().find(|other| text(other, &["metadata", "name"]) == Some(name))
        });
        let address = origin.and_then(|origin| {
            text(origin, &["spec", "url"]).or_else(|| text(origin, &["spec", "chart"]))
        });
        let tag = text(root, &[&spec[..], &["version"]].concat())
            .or_else(|| text(origin?, &["spec", "ref", "tag"]));
        let from = root.find(&["spec", "valuesFrom"]).map(Node::items).unwrap_or_default();
        let from = from.iter().map(|from| {
            let said = |key| text(from, &[key]).unwrap_or_default();
            format!("{} {}", said("kind"), said("name"))
        });
        let mut held = self.new_release(root, [chart, address, referred], tag);
        held.more.extend(from);
        held.release_name = text(root, &["spec", "releaseName"]).map(str::to_owned);
        self.add_values(&mut held, entry(root, &["spec", "values"]))?;
        Ok(held)
    }

    /// Reads each Helm source of an Argo CD application.
    fn argo(
        &self,
        root: &Node,
        spec: &[&str],
        found: &mut Vec<DeclaredRelease>,
    ) -> Result<(), Unreadable> {
        let Some(spec) = root.find(spec) else { return Ok(()) };
        let several = spec.find(&["sources"]).map(Node::items).unwrap_or_default();
        for origin in spec.find(&["source"]).into_iter().chain(several) {
            let Some(helm) = origin.find(&["helm"]) else { continue };
            let said = |key| text(origin, &[key]);
            let names = [said("chart"), said("path"), said("repoURL")];
            let mut held = self.new_release(root, names, said("targetRevision"));
            held.release_name = text(helm, &["releaseName"]).map(str::to_owned);
            held.more.extend(string_items(helm.find(&["valueFiles"])));
            // `valuesObject` replaces `values` entirely instead of being merged with it.
            let object = entry(helm, &["valuesObject"]).filter(|entry| !entry.value.is_empty());
            self.add_values(&mut held, object.or_else(|| entry(helm, &["values"])))?;
            let parameters = helm.find(&["parameters"]).map(Node::items).unwrap_or_default();
            held.values.extend(parameters.iter().filter_map(set_parameter));
            found.push(held);
        }
        Ok(())
    }

    /// Reads a k3s or RKE2 `HelmChart` or `HelmChartConfig`.
    fn k3s(&self, root: &Node) -> Result<DeclaredRelease, Unreadable> {
        let said = |key| text(root, &["spec", key]);
        let mut held = self.new_release(root, [said("chart"), said("repo"), None], said("version"));
        held.name = format!("HelmChart {}", text(root, &["metadata", "name"]).unwrap_or_default());
        held.release_name = text(root, &["metadata", "name"]).map(str::to_owned);
        self.add_values(&mut held, entry(root, &["spec", "valuesContent"]))?;
        self.add_values(&mut held, entry(root, &["spec", "values"]))?;
        let set = root.find(&["spec", "set"]).and_then(Node::map);
        let set = set.map(|map| map.entries.as_slice()).unwrap_or_default();
        held.values
            .extend(set.iter().map(|entry| expand_dotted_key(&entry.key, entry.at, &entry.value)));
        Ok(held)
    }

    /// Creates a release named after its object. The first recognized entry of `charts` determines
    /// the chart.
    fn new_release(
        &self,
        root: &Node,
        charts: [Option<&str>; 3],
        tag: Option<&str>,
    ) -> DeclaredRelease {
        let said = |key| text(root, &["metadata", key]).unwrap_or_default();
        let name = said("name");
        let chart = charts.into_iter().flatten().find_map(Of::named);
        let unsaid = charts.iter().all(Option::is_none);
        DeclaredRelease {
            name: format!("{}/{name}", text(root, &["kind"]).unwrap_or_default()),
            // A patch does not repeat the chart, so fall back to the object's name.
            of: chart.or_else(|| Of::named(name).filter(|_| unsaid).map(|_| Of::Unknown)),
            version: tag.and_then(version),
            ..DeclaredRelease::default()
        }
    }

    /// Adds a layer of values, given as a map or as a YAML string.
    fn add_values(
        &self,
        held: &mut DeclaredRelease,
        entry: Option<&Entry>,
    ) -> Result<(), Unreadable> {
        let Some(entry) = entry else { return Ok(()) };
        match &entry.value.data {
            Data::Map(map) => held.values.push(map.clone()),
            Data::Text(text) => {
                let (read, solid) = within::read(self.source, entry, text)?;
                held.solid.extend(solid);
                held.anchors.extend(read.anchors);
                let root = read.roots.into_iter().next();
                held.values.push(super::reader::root_map(self.source, root)?);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Reads a helmfile release.
fn helmfile(release: &Node) -> DeclaredRelease {
    let said = |key| text(release, &[key]);
    let values = release.find(&["values"]).map(Node::items).unwrap_or_default();
    let set = release.find(&["set"]).map(Node::items).unwrap_or_default();
    let maps = values.iter().filter_map(Node::map).cloned();
    DeclaredRelease {
        name: format!(
            "release {}/{}",
            said("namespace").unwrap_or_default(),
            said("name").unwrap_or_default()
        ),
        release_name: said("name").map(str::to_owned),
        of: said("chart").and_then(Of::named),
        version: said("version").and_then(version),
        values: maps.chain(set.iter().filter_map(set_parameter)).collect(),
        more: string_items(release.find(&["values"])).collect(),
        ..DeclaredRelease::default()
    }
}

/// Reads a chart entry of a kustomization.
fn kustomize(chart: &Node) -> DeclaredRelease {
    let said = |key| text(chart, &[key]);
    let files = said("valuesFile").map(str::to_owned).into_iter();
    DeclaredRelease {
        name: format!("chart {}", said("releaseName").or(said("name")).unwrap_or_default()),
        release_name: said("releaseName").map(str::to_owned),
        of: said("name").or(said("repo")).and_then(Of::named),
        version: said("version").and_then(version),
        values: chart.find(&["valuesInline"]).and_then(Node::map).cloned().into_iter().collect(),
        more: files.chain(string_items(chart.find(&["additionalValuesFiles"]))).collect(),
        ..DeclaredRelease::default()
    }
}

/// Converts a `name` and `value` pair to values, as `helm --set` does.
fn set_parameter(item: &Node) -> Option<Map> {
    let entry = entry(item, &["name"])?;
    Some(expand_dotted_key(entry.value.text()?, entry.value.at, item.find(&["value"])?))
}

/// Expands a dotted key into nested maps.
fn expand_dotted_key(path: &str, at: Span, value: &Node) -> Map {
    let data = match &value.data {
        Data::Text(text) => super::reader::plain(text),
        other => other.clone(),
    };
    let mut node = Node { data, ..value.clone() };
    let mut map = Map::default();
    for key in path.rsplit('.') {
        map =
            Map { entries: vec![Entry { key: key.to_owned(), at, value: node }], lost: Vec::new() };
        node = Node { at, data: Data::Map(map.clone()) };
    }
    map
}
