//! Extracts Helm values from the manifests of Flux, Argo CD, k3s, helmfile and kustomize.

use super::chart::ChartKind;
use super::embedded;
use super::reader::{Documents, MapEntry, YamlData, YamlMap, YamlNode};
use super::source::{ReadError, SourceFile, Span};
use crate::gpustack::setting::{ChartVersion, parse_chart_version};

/// A Helm release that is declared in a manifest.
#[derive(Clone, Debug, Default)]
pub(super) struct DeclaredRelease {
    /// The kind and name, which identify the release when a later file patches it.
    pub name: String,
    /// The name of the Helm release, if the manifest determines it.
    pub release_name: Option<String>,
    /// The release's chart, or `None` if it is not a GPUStack chart.
    pub chart: Option<ChartKind>,
    /// The chart version, which is only used for the operator chart.
    pub version: Option<ChartVersion>,
    /// The layers of values, in merge order.
    pub values: Vec<YamlMap>,
    /// Other value sources that the release refers to.
    pub other_sources: Vec<String>,
    /// Embedded YAML strings whose contents cannot be edited in place.
    pub uneditable: Vec<Span>,
    /// Anchors inside embedded YAML strings that an alias refers to.
    pub anchors: Vec<Span>,
}

/// Returns the releases that a file declares, or `None` if it is a plain values file.
///
/// # Errors
/// Fails if an embedded values string is not valid YAML.
pub(super) fn declared_releases(
    source: &SourceFile,
    documents: &Documents,
) -> Result<Option<Vec<DeclaredRelease>>, ReadError> {
    let finder = ReleaseFinder { source, roots: &documents.roots };
    let mut releases = Vec::new();
    let mut is_manifest = false;
    for root in &documents.roots {
        is_manifest |= root.find(&["apiVersion"]).is_some() && root.find(&["kind"]).is_some();
        is_manifest |= finder.collect_releases(root, &mut releases)?;
    }
    Ok(is_manifest.then_some(releases))
}

struct ReleaseFinder<'a> {
    source: &'a SourceFile,
    roots: &'a [YamlNode],
}

/// Returns the string at the path `keys`.
fn string_at<'a>(node: &'a YamlNode, keys: &[&str]) -> Option<&'a str> {
    node.find(keys).and_then(YamlNode::as_str)
}

/// Returns the map entry at the path `keys`.
fn entry_at<'a>(node: &'a YamlNode, keys: &[&str]) -> Option<&'a MapEntry> {
    let (last, before) = keys.split_last()?;
    node.find(before)?.as_map()?.get(last)
}

/// Returns the string items of a list.
fn string_items(node: Option<&YamlNode>) -> impl Iterator<Item = String> {
    node.map(YamlNode::items)
        .unwrap_or_default()
        .iter()
        .filter_map(YamlNode::as_str)
        .map(str::to_owned)
}

impl ReleaseFinder<'_> {
    /// Adds a document's releases to `declared`. Returns whether the document is a kustomization or a
    /// helmfile, which need not have `apiVersion` and `kind`.
    fn collect_releases(
        &self,
        root: &YamlNode,
        declared: &mut Vec<DeclaredRelease>,
    ) -> Result<bool, ReadError> {
        let kind = string_at(root, &["kind"]).unwrap_or_default();
        match (string_at(root, &["apiVersion"]).unwrap_or_default().split('/').next(), kind) {
            (Some("helm.toolkit.fluxcd.io" | "helm.fluxcd.io"), "HelmRelease") => {
                declared.push(self.read_flux(root)?);
            }
            (Some("argoproj.io"), "Application") => self.read_argo(root, &["spec"], declared)?,
            (Some("argoproj.io"), "ApplicationSet") => {
                self.read_argo(root, &["spec", "template", "spec"], declared)?;
            }
            (Some("helm.cattle.io"), "HelmChart" | "HelmChartConfig") => {
                declared.push(self.read_k3s(root)?);
            }
            (_, "HelmChartInflationGenerator") => declared.push(read_kustomize(root)),
            (Some("v1"), "List") => {
                for item in root.find(&["items"]).map(YamlNode::items).unwrap_or_default() {
                    self.collect_releases(item, declared)?;
                }
            }
            _ => {}
        }
        let charts = root.find(&["helmCharts"]).map(YamlNode::items).unwrap_or_default();
        declared.extend(charts.iter().map(read_kustomize));
        let releases = root.find(&["releases"]).map(YamlNode::items).unwrap_or_default();
        let releases: Vec<&YamlNode> =
            releases.iter().filter(|release| release.find(&["chart"]).is_some()).collect();
        declared.extend(releases.iter().map(|release| read_helmfile(release)));
        Ok(!charts.is_empty() || !releases.is_empty())
    }

    /// Reads a Flux `HelmRelease`. Its inline values override those from `valuesFrom`.
    fn read_flux(&self, root: &YamlNode) -> Result<DeclaredRelease, ReadError> {
        let spec = ["spec", "chart", "spec"];
        let chart = string_at(root, &[&spec[..], &["chart"]].concat());
        let referred = string_at(root, &["spec", "chartRef", "name"]);
        let origin = referred.and_then(|name| {
            self.roots.iter().find(|other| string_at(other, &["metadata", "name"]) == Some(name))
        });
        let address = origin.and_then(|origin| {
            string_at(origin, &["spec", "url"]).or_else(|| string_at(origin, &["spec", "chart"]))
        });
        let tag = string_at(root, &[&spec[..], &["version"]].concat())
            .or_else(|| string_at(origin?, &["spec", "ref", "tag"]));
        let from = root.find(&["spec", "valuesFrom"]).map(YamlNode::items).unwrap_or_default();
        let from = from.iter().map(|from| {
            let field = |key| string_at(from, &[key]).unwrap_or_default();
            format!("{} {}", field("kind"), field("name"))
        });
        let mut release = self.new_release(root, [chart, address, referred], tag);
        release.other_sources.extend(from);
        release.release_name = string_at(root, &["spec", "releaseName"]).map(str::to_owned);
        self.add_values(&mut release, entry_at(root, &["spec", "values"]))?;
        Ok(release)
    }

    /// Reads each Helm source of an Argo CD application.
    fn read_argo(
        &self,
        root: &YamlNode,
        spec: &[&str],
        releases: &mut Vec<DeclaredRelease>,
    ) -> Result<(), ReadError> {
        let Some(spec) = root.find(spec) else { return Ok(()) };
        let several = spec.find(&["sources"]).map(YamlNode::items).unwrap_or_default();
        for origin in spec.find(&["source"]).into_iter().chain(several) {
            let Some(helm) = origin.find(&["helm"]) else { continue };
            let field = |key| string_at(origin, &[key]);
            let names = [field("chart"), field("path"), field("repoURL")];
            let mut release = self.new_release(root, names, field("targetRevision"));
            release.release_name = string_at(helm, &["releaseName"]).map(str::to_owned);
            release.other_sources.extend(string_items(helm.find(&["valueFiles"])));
            // `valuesObject` replaces `values` entirely instead of being merged with it.
            let object = entry_at(helm, &["valuesObject"]).filter(|entry| !entry.value.is_empty());
            self.add_values(&mut release, object.or_else(|| entry_at(helm, &["values"])))?;
            let parameters = helm.find(&["parameters"]).map(YamlNode::items).unwrap_or_default();
            release.values.extend(parameters.iter().filter_map(set_parameter));
            releases.push(release);
        }
        Ok(())
    }

    /// Reads a k3s or RKE2 `HelmChart` or `HelmChartConfig`.
    fn read_k3s(&self, root: &YamlNode) -> Result<DeclaredRelease, ReadError> {
        let field = |key| string_at(root, &["spec", key]);
        let mut release =
            self.new_release(root, [field("chart"), field("repo"), None], field("version"));
        release.name =
            format!("HelmChart {}", string_at(root, &["metadata", "name"]).unwrap_or_default());
        release.release_name = string_at(root, &["metadata", "name"]).map(str::to_owned);
        self.add_values(&mut release, entry_at(root, &["spec", "valuesContent"]))?;
        self.add_values(&mut release, entry_at(root, &["spec", "values"]))?;
        let set = root.find(&["spec", "set"]).and_then(YamlNode::as_map);
        let set = set.map(|map| map.entries.as_slice()).unwrap_or_default();
        release.values.extend(
            set.iter().map(|entry| expand_dotted_key(&entry.key, entry.span, &entry.value)),
        );
        Ok(release)
    }

    /// Creates a release named after its object. The first recognized entry of `charts` determines
    /// the chart.
    fn new_release(
        &self,
        root: &YamlNode,
        charts: [Option<&str>; 3],
        tag: Option<&str>,
    ) -> DeclaredRelease {
        let field = |key| string_at(root, &["metadata", key]).unwrap_or_default();
        let name = field("name");
        let chart = charts.into_iter().flatten().find_map(ChartKind::from_name);
        let chart_omitted = charts.iter().all(Option::is_none);
        DeclaredRelease {
            name: format!("{}/{name}", string_at(root, &["kind"]).unwrap_or_default()),
            // A patch does not repeat the chart, so fall back to the object's name.
            chart: chart.or_else(|| {
                ChartKind::from_name(name).filter(|_| chart_omitted).map(|_| ChartKind::Unknown)
            }),
            version: tag.and_then(parse_chart_version),
            ..DeclaredRelease::default()
        }
    }

    /// Adds a layer of values, given as a map or as a YAML string.
    fn add_values(
        &self,
        release: &mut DeclaredRelease,
        entry: Option<&MapEntry>,
    ) -> Result<(), ReadError> {
        let Some(entry) = entry else { return Ok(()) };
        match &entry.value.data {
            YamlData::Map(map) => release.values.push(map.clone()),
            YamlData::Text(text) => {
                let (documents, uneditable) = embedded::parse_embedded(self.source, entry, text)?;
                release.uneditable.extend(uneditable);
                release.anchors.extend(documents.anchors);
                let root = documents.roots.into_iter().next();
                release.values.push(super::reader::root_map(self.source, root)?);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Reads a helmfile release.
fn read_helmfile(release: &YamlNode) -> DeclaredRelease {
    let field = |key| string_at(release, &[key]);
    let values = release.find(&["values"]).map(YamlNode::items).unwrap_or_default();
    let set = release.find(&["set"]).map(YamlNode::items).unwrap_or_default();
    let maps = values.iter().filter_map(YamlNode::as_map).cloned();
    DeclaredRelease {
        name: format!(
            "release {}/{}",
            field("namespace").unwrap_or_default(),
            field("name").unwrap_or_default()
        ),
        release_name: field("name").map(str::to_owned),
        chart: field("chart").and_then(ChartKind::from_name),
        version: field("version").and_then(parse_chart_version),
        values: maps.chain(set.iter().filter_map(set_parameter)).collect(),
        other_sources: string_items(release.find(&["values"])).collect(),
        ..DeclaredRelease::default()
    }
}

/// Reads a chart entry of a kustomization.
fn read_kustomize(chart: &YamlNode) -> DeclaredRelease {
    let field = |key| string_at(chart, &[key]);
    let files = field("valuesFile").map(str::to_owned).into_iter();
    DeclaredRelease {
        name: format!("chart {}", field("releaseName").or(field("name")).unwrap_or_default()),
        release_name: field("releaseName").map(str::to_owned),
        chart: field("name").or(field("repo")).and_then(ChartKind::from_name),
        version: field("version").and_then(parse_chart_version),
        values: chart
            .find(&["valuesInline"])
            .and_then(YamlNode::as_map)
            .cloned()
            .into_iter()
            .collect(),
        other_sources: files.chain(string_items(chart.find(&["additionalValuesFiles"]))).collect(),
        ..DeclaredRelease::default()
    }
}

/// Converts a `name` and `value` pair to values, as `helm --set` does.
fn set_parameter(item: &YamlNode) -> Option<YamlMap> {
    let entry = entry_at(item, &["name"])?;
    Some(expand_dotted_key(entry.value.as_str()?, entry.value.span, item.find(&["value"])?))
}

/// Expands a dotted key into nested maps.
fn expand_dotted_key(path: &str, at: Span, value: &YamlNode) -> YamlMap {
    let data = match &value.data {
        YamlData::Text(text) => super::reader::resolve_plain(text),
        other => other.clone(),
    };
    let mut node = YamlNode { data, ..value.clone() };
    let mut map = YamlMap::default();
    for key in path.rsplit('.') {
        map = YamlMap {
            entries: vec![MapEntry { key: key.to_owned(), span: at, value: node }],
            overridden: Vec::new(),
        };
        node = YamlNode { span: at, data: YamlData::Map(map.clone()) };
    }
    map
}
