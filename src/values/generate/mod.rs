//! Writes the recommended configuration of all components as a commented values file.
//!
//! A key is written even if the installation has that value, so that the file is complete.

pub(crate) mod report;
mod text;

use std::sync::Arc;

use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::helm_values::HelmSetting;
use crate::document::phrasing::{capitalize, pluralize};
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::{Install, InstallMode};
use crate::gpustack::serving::find_releases;
use crate::gpustack::setting::ValuesLocation;
use crate::gpustack::values::{
    Budget, Field, Hindrance, NodeInfo, Recommendation, Subject, name_override, recommend,
};

/// The recommendations for the cluster in which the chart is, or will be, installed.
#[derive(Clone, Debug)]
pub struct TargetCluster {
    /// The number of nodes that could run the worker if they were empty and in service.
    pub nodes: usize,
    /// The key prefix of the operator's values, and the chart version.
    pub location: ValuesLocation,
    /// The operator's components, starting with the worker, each with the name of its Deployment.
    components: Vec<(String, Arc<Recommendation>)>,
    /// The parts of the gateway that GPUStack's own chart has installed.
    serving: Vec<(String, Arc<Recommendation>)>,
    /// Whether the release is of GPUStack's own chart, so that the file reaches the gateway.
    has_gateway: bool,
    /// Another release that has the gateway, if that lacks a recommended setting.
    other_release: Option<String>,
    /// The names of the components that are installed separately.
    separate: Vec<String>,
    /// The commands that must run before the upgrade.
    pub(crate) patches: Vec<String>,
}

impl TargetCluster {
    /// Describes a cluster of which only the node count is known.
    pub fn with_nodes(nodes: usize) -> Self {
        Self::planned(nodes, ValuesLocation::default())
    }

    /// Like [`Self::with_nodes`], for a given chart.
    pub fn planned(nodes: usize, location: ValuesLocation) -> Self {
        Self::new(NodeInfo::Count(nodes), location, None)
    }

    /// Describes a cluster from its snapshot and its installation, if any.
    ///
    /// # Errors
    /// Fails if the nodes were not read.
    pub fn from_snapshot(
        snapshot: &Snapshot,
        install: Option<&Install<'_>>,
    ) -> Result<Self, NotRead> {
        snapshot.nodes.all()?;
        let location = install.and_then(Install::values_location).unwrap_or_default();
        Ok(Self::new(NodeInfo::Snapshot(snapshot), location, install))
    }

    fn new(nodes: NodeInfo<'_>, location: ValuesLocation, install: Option<&Install<'_>>) -> Self {
        let installed = match (nodes, install) {
            (NodeInfo::Snapshot(snapshot), Some(install)) => install.recommendations(snapshot),
            _ => Vec::new(),
        };
        let named =
            |own: &Arc<Recommendation>| Some((own.subject.key.clone()?.name, Arc::clone(own)));

        let (mut components, mut separate) = (Vec::new(), Vec::new());
        let has_operator = install.is_none_or(|install| install.mode != InstallMode::ServerOnly);
        let ids = if has_operator { ComponentId::ALL } else { &[] };
        for &id in ids.iter().filter(|id| **id != ComponentId::SnapshotController) {
            let found = installed.iter().find(|own| own.subject.id == Some(id)).and_then(named);
            if install.is_some_and(|install| install.is_separate(id)) {
                let lacking = found.filter(|(_, own)| own.changes_anything());
                separate.extend(lacking.map(|(name, _)| name));
            } else {
                components.push(found.unwrap_or_else(|| {
                    let planned = recommend(Subject::planned(id, location, None), nodes);
                    (id.info().title.to_owned(), Arc::new(planned))
                }));
            }
        }

        let parts = installed.iter().filter(|own| own.subject.id.is_none());
        let mut serving: Vec<_> = parts.filter_map(named).collect();
        serving.sort_by_key(|(_, part)| part.subject.keys.replicas);
        serving.dedup_by_key(|(_, part)| part.subject.keys.replicas);
        let first = components.first().or(serving.first());
        let has_gateway = !has_operator || !location.prefix.is_empty();
        let lacks_settings =
            !has_gateway && serving.iter().any(|(_, part)| part.changes_anything());
        let other_release = match nodes {
            NodeInfo::Snapshot(snapshot) if lacks_settings => {
                find_releases(snapshot).first().map(|(name, _)| (*name).to_owned())
            }
            _ => None,
        };
        let nodes = first.map_or(0, |(_, own)| own.nodes.eligible());
        Self {
            nodes,
            location,
            components,
            serving,
            has_gateway,
            other_release,
            separate,
            patches: Vec::new(),
        }
    }

    /// Returns whether the release has nothing that the values cover.
    pub(crate) fn is_empty(&self) -> bool {
        self.written().next().is_none()
    }

    /// Returns whether a Ready node could run the worker, or else the gateway.
    pub(crate) fn has_ready_node(&self) -> bool {
        let not_ready = self.written().next().map(|(_, own)| own.nodes.with(&Hindrance::NotReady));
        self.nodes > not_ready.unwrap_or_default().len()
    }

    /// Returns the components whose values are in the file.
    fn written(&self) -> impl Iterator<Item = (&String, &Recommendation)> {
        let serving = if self.has_gateway { self.serving.as_slice() } else { &[] };
        self.components.iter().chain(serving).map(|(name, own)| (name, &**own))
    }
}

/// A setting with an optional explanatory comment.
#[derive(Clone, Debug, PartialEq)]
struct CommentedSetting {
    setting: HelmSetting,
    comment: Option<String>,
}

/// Generates the values file for a cluster.
pub fn generate(cluster: &TargetCluster) -> String {
    let mut lines: Vec<_> = cluster.components.iter().flat_map(component_lines).collect();
    for line in &mut lines {
        line.setting.path = cluster.location.full_key(&line.setting.path);
    }

    let mut header = header_comments(cluster);
    if cluster.has_gateway {
        lines.extend(cluster.serving.iter().flat_map(component_lines));
    } else if let Some(release) = &cluster.other_release {
        header.push(format!(
            "GPUStack's own chart is release {release}, which needs its own values."
        ));
    }
    text::render_values(&header, &cluster.patches, &lines)
}

fn header_comments(cluster: &TargetCluster) -> Vec<String> {
    let Some((_, worker)) = cluster.components.first() else {
        return vec!["The recommended values of GPUStack's chart without its operator.".to_owned()];
    };
    let total = worker.nodes.total();
    let nodes = pluralize(total, "node");
    let mut comments = vec![format!("The recommended values of GPUStack's operator for {nodes}.")];
    if total < 2 {
        comments.push("On one node, more replicas would only block its drain.".to_owned());
    } else if total == worker.wanted.replicas {
        comments.push(
            "The worker has a replica on every node. After a drain, one is Pending until the uncordon."
                .to_owned(),
        );
    }
    for (hindrance, nodes) in worker.nodes.groups() {
        if hindrance.is_temporary() {
            comments
                .push(format!("{}, which justifies no new replica.", hindrance.describe(&nodes)));
        }
    }
    if worker.subject.keys.budget.is_none() {
        let (minor, patch) = cluster.location.version.unwrap_or_default();
        comments.push(format!(
            "The installed chart 0.{minor}.{patch} has no PDBs and no spreads. Upgrade it, and \
                generate the values again."
        ));
    }
    comments
}

fn component_lines(
    (name, recommendation): &(String, Arc<Recommendation>),
) -> Vec<CommentedSetting> {
    let subject = &recommendation.subject;
    let mut lines = Vec::new();
    // The selectors below use the name, so the file has to set it, too.
    if let Some(id) = subject.id
        && let (Some((key, _)), Some(own)) = (name_override(id), subject.name())
        && Subject::planned(id, ValuesLocation::default(), None).name() != Some(own)
    {
        lines.push(CommentedSetting { setting: HelmSetting::new(key, own), comment: None });
    }

    for field in Field::ALL {
        let is_minor = subject.id == Some(ComponentId::NfdGc) && field != Field::Tolerations;
        if let Some(setting) = recommendation.setting(field)
            && (!is_minor || recommendation.changes(field))
        {
            lines.push(CommentedSetting { setting, comment: comment(name, recommendation, field) });
        }
    }
    lines
}

fn comment(name: &str, recommendation: &Recommendation, field: Field) -> Option<String> {
    let Recommendation { subject, wanted, nodes, .. } = recommendation;
    let text = match field {
        Field::Replicas if let Some(limit) = recommendation.describe_shared_node(name) => {
            return Some(capitalize(&limit));
        }
        Field::Tolerations => {
            let taint = recommendation.added_taint.as_ref()?;
            return Some(format!("There are too few nodes without the taint {}.", taint.key));
        }
        Field::Budget if wanted.budget == Budget::Off => "A PDB would block every drain.",
        Field::Replicas if subject.binds_host_port && wanted.replicas == 1 && nodes.usable > 1 => {
            "Two replicas would bind the same host port, and this chart cannot keep them apart."
        }
        _ if wanted.replicas < 2 => return None,
        Field::Budget if subject.id == Some(ComponentId::NfdMaster) => {
            "NFD spells this key `enable`, not `enabled`."
        }
        Field::Strategy if wanted.recreates => "A rolling update would need a spare node.",
        Field::Spread if subject.binds_host_port => {
            "The replicas bind the same host port, so they must never share a node."
        }
        Field::Spread if subject.id == Some(ComponentId::Kueue) => {
            "The chart adds no labelSelector here. Without one, the spread counts no pod."
        }
        Field::Affinity if subject.id == Some(ComponentId::S3Controller) => {
            "The chart drops an affinity that has no nodeAffinity."
        }
        _ => return None,
    };
    Some(text.to_owned())
}
