//! Generates the Helm values that make an installation as highly available as its cluster allows.
//!
//! `site` collects the relevant facts about the cluster, this module picks the settings for each
//! component, and `text` renders them as commented YAML.
//!
//! Every key is written, even if it has the chart's default, because an upgrade that reuses old
//! values keeps whatever the file omits.

mod site;
mod text;

use crate::document::helm_values::{HelmSetting, HelmValue, ordered_map};
use crate::gpustack::components::{ComponentId, NAME_LABEL};
use crate::gpustack::values::{
    HOSTNAME_LABEL, affinity_setting, match_labels_selector, preferred_anti_affinity,
    replicas_setting, spread_constraint, tolerations_value,
};

pub use site::{MAX_USEFUL_NODES, TargetCluster};

/// The key used to detect HA support. Charts without it can only set the worker's replicas.
const WORKER_PDB_KEY: &str = "worker.podDisruptionBudget";
/// The first Kubernetes minor version that supports `matchLabelKeys`.
const MATCH_LABEL_KEYS_SINCE: u32 = 27;

/// A setting with an optional explanatory comment.
#[derive(Clone, Debug, PartialEq)]
struct CommentedSetting {
    setting: HelmSetting,
    comment: Option<String>,
}

impl CommentedSetting {
    fn with_comment(setting: HelmSetting, why: impl Into<String>) -> Self {
        let why = Some(why.into());
        Self { setting, comment: why }
    }
}

impl From<HelmSetting> for CommentedSetting {
    fn from(setting: HelmSetting) -> Self {
        Self { setting, comment: None }
    }
}

/// Generates the values file for a cluster.
pub fn generate(cluster: &TargetCluster) -> String {
    let mut lines = operator_settings(cluster);
    for line in &mut lines {
        line.setting.path = cluster.location.full_key(&line.setting.path);
    }
    let mut header = header_comments(cluster);

    // Two replicas are enough, since none of them has a PDB.
    let replicas = replica_count(cluster).min(2);
    let serving = cluster.serving_keys.iter();
    if !cluster.location.prefix.is_empty() {
        lines.extend(serving.map(|key| HelmSetting::new(*key, replicas).into()));
    } else if replicas > 1 && !cluster.serving_keys.is_empty() {
        let settings: Vec<_> = serving.map(|key| format!("{key}={replicas}")).collect();
        header.push(format!(
            "GPUStack's own chart is another release. Upgrade it with --set {}",
            settings.join(",")
        ));
    }
    text::render_values(&header, &lines)
}

/// Returns the header comments of the generated file.
fn header_comments(cluster: &TargetCluster) -> Vec<String> {
    let nodes = match cluster.nodes {
        1 => "one node".to_owned(),
        nodes => format!("{nodes} nodes"),
    };
    let mut comments = vec![format!("GPUStack's operator, as available as {nodes} can make it.")];
    if cluster.nodes < 2 {
        comments.push(
            "One node alone has nowhere to move replicas to: more of them would only hold \
            up its drain."
                .to_owned(),
        );
    } else if cluster.nodes <= MAX_USEFUL_NODES {
        comments.push(
            "The worker and Kueue have a replica for every node: that of a drained one is \
            Pending until its uncordon."
                .to_owned(),
        );
    }
    if !cluster.cordoned.is_empty() {
        comments.push(format!("Counted though cordoned now: {}.", cluster.cordoned.join(", ")));
    }
    if !cluster.supports_key(WORKER_PDB_KEY) {
        let (minor, patch) = cluster.location.version.unwrap_or_default();
        comments.push(format!(
            "The installed chart 0.{minor}.{patch} has no PDBs and no spreads: upgrade it, and \
                ask again."
        ));
    }
    comments
}

fn operator_settings(cluster: &TargetCluster) -> Vec<CommentedSetting> {
    let replicas = replica_count(cluster);
    if !cluster.supports_key(WORKER_PDB_KEY) {
        return vec![replicas_setting(ComponentId::Worker, replicas).into()];
    }
    [
        worker_settings(cluster),
        kueue_settings(cluster),
        nfd_settings(cluster),
        nfs_settings(cluster),
        s3_settings(cluster),
    ]
    .concat()
}

fn replica_count(cluster: &TargetCluster) -> u32 {
    cluster.nodes.clamp(1, MAX_USEFUL_NODES).try_into().unwrap_or(1)
}

fn worker_settings(cluster: &TargetCluster) -> Vec<CommentedSetting> {
    let id = ComponentId::Worker;
    let mut lines = vec![replicas_setting(id, replica_count(cluster)).into()];
    lines.extend(budget_line(cluster, id));
    // The chart adds the worker's label selector itself.
    lines.extend(spread_line(
        cluster,
        id,
        None,
        "On different nodes, so that losing one takes one replica.",
    ));
    lines.extend(tolerations_line(cluster, id));
    lines
}

fn kueue_settings(cluster: &TargetCluster) -> Vec<CommentedSetting> {
    let id = ComponentId::Kueue;
    let (name, given) = component_name(cluster, "kueue.nameOverride", "kueue");
    let labels = [(NAME_LABEL, name.as_str()), ("control-plane", "controller-manager")];
    let mut lines: Vec<CommentedSetting> = given.into_iter().map(CommentedSetting::from).collect();
    lines.push(replicas_setting(id, replica_count(cluster)).into());
    lines.extend(budget_line(cluster, id));
    lines.extend(spread_line(
        cluster,
        id,
        Some(label_selector(&labels)),
        "The chart adds no selector here, and without one it would count no pod.",
    ));
    lines.extend(tolerations_line(cluster, id));
    lines
}

fn nfd_settings(cluster: &TargetCluster) -> Vec<CommentedSetting> {
    let id = ComponentId::NfdMaster;
    let mut lines = vec![replicas_setting(id, replica_count(cluster)).into()];
    lines.extend(budget_line(cluster, id));
    if cluster.nodes > 1 {
        let labels = label_selector(&[(NAME_LABEL, "node-feature-discovery"), ("role", "master")]);
        let anti_affinity = affinity_setting(id, preferred_anti_affinity(labels));
        lines.extend(anti_affinity.map(|anti_affinity| {
            CommentedSetting::with_comment(
                anti_affinity,
                "Its chart has no spread. Its own preference for control-plane nodes stays.",
            )
        }));
    }
    lines.extend(tolerations_line(cluster, id));
    lines.extend(tolerations_line(cluster, ComponentId::NfdGc));
    lines
}

/// Returns the NFS controller's settings. It uses the host network, so two replicas cannot share a
/// node and a rolling update needs a free one.
fn nfs_settings(cluster: &TargetCluster) -> Vec<CommentedSetting> {
    let id = ComponentId::NfsController;
    let (name, given) =
        component_name(cluster, "csi-driver-nfs.controller.name", "csi-nfs-controller");
    let spreads =
        cluster.spreads_nfs || id.info().spread_key.is_some_and(|key| cluster.supports_key(key));
    let several = cluster.nodes > 1 && spreads;
    let rolls = cluster.nodes >= MAX_USEFUL_NODES;
    let why = match (several, rolls) {
        (true, true) => {
            "A second replica. Both bind the same port, so they need a node each, and an \
                upgrade a third one."
        }
        (true, false) => {
            "A second replica. Both bind the same port, so they need a node each, and an \
                upgrade has to stop them first."
        }
        (false, _) if cluster.nodes < 2 => {
            "One: a second would need a node of its own, as they bind a port of it."
        }
        (false, _) => {
            "One: the installed chart cannot keep two on different nodes, and they bind the same \
                port."
        }
    };
    let mut lines: Vec<CommentedSetting> = given.into_iter().map(CommentedSetting::from).collect();
    lines.push(CommentedSetting::with_comment(
        replicas_setting(id, if several { 2 } else { 1 }),
        why,
    ));
    lines.extend(strategy_line(id, several && rolls));
    if several {
        lines.extend(spread_line(
            cluster,
            id,
            Some(label_selector(&[("app", &name)])),
            "Never leave this out with two replicas.",
        ));
    } else if spreads {
        lines.extend(
            id.info().spread_key.map(|key| HelmSetting::new(key, Vec::<HelmValue>::new()).into()),
        );
    }
    lines.extend(tolerations_line(cluster, id));
    lines
}

fn s3_settings(cluster: &TargetCluster) -> Vec<CommentedSetting> {
    let id = ComponentId::S3Controller;
    let (name, given) =
        component_name(cluster, "csi-driver-s3.controller.name", "csi-s3-controller");
    let several = cluster.nodes > 1;
    let mut lines: Vec<CommentedSetting> = given.into_iter().map(CommentedSetting::from).collect();
    lines.push(replicas_setting(id, if several { 2 } else { 1 }).into());
    lines.extend(strategy_line(id, several));
    if several {
        let anti_affinity =
            affinity_setting(id, preferred_anti_affinity(label_selector(&[("app", &name)])));
        lines.extend(anti_affinity.map(|anti_affinity| {
            CommentedSetting::with_comment(
                anti_affinity,
                "Without the nodeAffinity the chart would drop the rest, too.",
            )
        }));
    } else {
        lines.extend(
            id.info()
                .affinity_key
                .map(|key| HelmSetting::new(key, HelmValue::Map(Vec::new())).into()),
        );
    }
    lines.extend(tolerations_line(cluster, id));
    lines
}

/// Returns a PDB that allows one eviction at a time. It is disabled for a single replica.
fn budget_line(cluster: &TargetCluster, id: ComponentId) -> Option<CommentedSetting> {
    let (key, switch) = id.info().budget?;
    let replicas = replica_count(cluster);
    let setting = HelmSetting::new(
        key,
        ordered_map([
            (switch, (replicas > 1).into()),
            ("minAvailable", (replicas - 1).max(1).into()),
        ]),
    );
    Some(match (replicas, id) {
        (1, _) => CommentedSetting::with_comment(
            setting,
            "Off: with one replica it would stop every drain.",
        ),
        (_, ComponentId::NfdMaster) => {
            CommentedSetting::with_comment(setting, "`enable`, not `enabled`, in this one.")
        }
        _ => CommentedSetting::with_comment(setting, "A drain takes one at a time."),
    })
}

/// Returns a hard spread constraint across nodes and a soft one across zones, so that losing a zone
/// does not block scheduling.
fn spread_line(
    cluster: &TargetCluster,
    id: ComponentId,
    selector: Option<HelmValue>,
    why: &str,
) -> Option<CommentedSetting> {
    let key = id.info().spread_key?;
    if cluster.nodes < 2 {
        return Some(HelmSetting::new(key, Vec::<HelmValue>::new()).into());
    }
    let mut constraints =
        vec![spread_constraint(HOSTNAME_LABEL, "DoNotSchedule", selector.clone())];
    if cluster.zones > 1 {
        constraints.push(spread_constraint(
            "topology.kubernetes.io/zone",
            "ScheduleAnyway",
            selector,
        ));
    }
    // `matchLabelKeys` keeps the pods spread after a rolling update. NFS cannot use it, because an
    // old and a new pod could then share a node and collide on a port.
    if id == ComponentId::Kueue && cluster.minor.is_none_or(|minor| minor >= MATCH_LABEL_KEYS_SINCE)
    {
        for constraint in &mut constraints {
            if let HelmValue::Map(fields) = constraint {
                fields.push(("matchLabelKeys".to_owned(), vec!["pod-template-hash"].into()));
            }
        }
    }
    Some(CommentedSetting::with_comment(HelmSetting::new(key, constraints), why))
}

fn strategy_line(id: ComponentId, several: bool) -> Option<CommentedSetting> {
    let kind = if several { "RollingUpdate" } else { "Recreate" };
    Some(HelmSetting::new(id.info().strategy_key?, kind).into())
}

fn tolerations_line(cluster: &TargetCluster, id: ComponentId) -> Option<CommentedSetting> {
    let taint = cluster.dedicated_taint.as_ref()?;
    let why =
        format!("The chart's own, and {}, without which too few nodes take replicas.", taint.key);
    Some(CommentedSetting::with_comment(
        HelmSetting::new(id.info().tolerations_key, tolerations_value(Some(taint))),
        why,
    ))
}

/// Returns the name in a component's pod labels, and the installation's override of it, if any.
fn component_name(
    cluster: &TargetCluster,
    key: &str,
    default: &str,
) -> (String, Option<HelmSetting>) {
    let given = cluster.name_overrides.iter().find(|setting| setting.path == key).cloned();
    let name = match &given {
        Some(HelmSetting { value: HelmValue::Text(name), .. }) => name.as_str(),
        _ => default,
    };
    (name.to_owned(), given)
}

fn label_selector(labels: &[(&str, &str)]) -> HelmValue {
    match_labels_selector(
        labels.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gpustack::setting::SUBCHART_PREFIX;

    #[test]
    fn higress_is_scaled_in_the_release_that_has_it() {
        let serving_keys = vec!["higress-core.controller.replicas"];
        let mut cluster = TargetCluster { serving_keys, ..TargetCluster::with_nodes(3) };
        assert!(generate(&cluster).contains("higress-core.controller.replicas=2\n"));

        cluster.location.prefix = SUBCHART_PREFIX;
        assert!(generate(&cluster).ends_with("\nhigress-core:\n  controller:\n    replicas: 2\n"));
    }
}
