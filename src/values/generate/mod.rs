//! Writes the recommended configuration of all components as a commented values file.
//!
//! A key is written even if the installation has that value, so that the file is complete.

mod text;

use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::document::helm_values::HelmSetting;
use crate::document::phrasing::{capitalize, pluralize};
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::Install;
use crate::gpustack::serving;
use crate::gpustack::setting::ValuesLocation;
use crate::gpustack::values::{
    Budget, Field, NodeInfo, Recommendation, Subject, name_override, recommend,
};
use crate::kubernetes::workloads::WorkloadKey;

/// The recommendations for the cluster in which the chart is, or will be, installed.
#[derive(Clone, Debug)]
pub struct TargetCluster {
    /// The number of nodes that can run the worker.
    pub nodes: usize,
    /// The key prefix of the operator's values, and the chart version.
    pub location: ValuesLocation,
    /// The operator's components, starting with the worker, each with the name of its Deployment.
    components: Vec<(String, Recommendation)>,
    /// The parts of the gateway that GPUStack's own chart has installed.
    serving: Vec<(String, Recommendation)>,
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
        let nodes = NodeInfo::Snapshot(snapshot);
        let location = install.and_then(Install::values_location).unwrap_or_default();
        let mut cluster = Self::new(nodes, location, install);
        for deployment in snapshot.deployments.loaded() {
            let key = WorkloadKey::from_deployment(deployment);
            if let Some(part) = serving::identify_component(snapshot, &key) {
                let subject = Subject::serving(snapshot, part, deployment);
                cluster.serving.push((key.name, recommend(subject, nodes)));
            }
        }
        cluster.serving.sort_by_key(|(_, part)| part.subject.keys.replicas);
        cluster.serving.dedup_by_key(|(_, part)| part.subject.keys.replicas);
        Ok(cluster)
    }

    fn new(nodes: NodeInfo<'_>, location: ValuesLocation, install: Option<&Install<'_>>) -> Self {
        let mut components = Vec::new();
        for &id in ComponentId::ALL.iter().filter(|id| **id != ComponentId::SnapshotController) {
            let (name, subject) = match (nodes, install.and_then(|install| install.component(id))) {
                (NodeInfo::Snapshot(snapshot), Some(deployment)) => (
                    deployment.metadata.name.as_str(),
                    Subject::installed(snapshot, id, location, deployment),
                ),
                _ => (id.info().title, Subject::planned(id, location, None)),
            };
            components.push((name.to_owned(), recommend(subject, nodes)));
        }
        let nodes = components.first().map_or(0, |(_, worker)| worker.nodes.ready);
        Self { nodes, location, components, serving: Vec::new() }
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
    if !cluster.location.prefix.is_empty() {
        lines.extend(cluster.serving.iter().flat_map(component_lines));
    } else if cluster.serving.iter().any(|(_, part)| part.changes(Field::Replicas)) {
        header.push(
            "GPUStack's own chart is another release. `audit --values-to DIR` writes its values."
                .to_owned(),
        );
    }
    text::render_values(&header, &lines)
}

fn header_comments(cluster: &TargetCluster) -> Vec<String> {
    let nodes = pluralize(cluster.nodes, "node");
    let mut comments = vec![format!("The recommended values of GPUStack's operator for {nodes}.")];
    let Some((_, worker)) = cluster.components.first() else { return comments };
    if cluster.nodes < 2 {
        comments.push("On one node, more replicas would only block its drain.".to_owned());
    } else if cluster.nodes == worker.wanted.replicas {
        comments.push(
            "The worker has a replica on every node. After a drain, one is Pending until the uncordon."
                .to_owned(),
        );
    }
    if !worker.nodes.cordoned.is_empty() {
        let cordoned = worker.nodes.cordoned.join(", ");
        comments.push(format!("These nodes are counted, although they are cordoned: {cordoned}."));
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

fn component_lines((name, recommendation): &(String, Recommendation)) -> Vec<CommentedSetting> {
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
        Field::Replicas if subject.binds_host_port && wanted.replicas == 1 && nodes.ready > 1 => {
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
