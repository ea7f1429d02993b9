//! Generates the Helm values that make an installation as highly available as its cluster allows.
//!
//! `site` collects the relevant facts about the cluster, this module picks the settings for each
//! component, and `text` renders them as commented YAML.
//!
//! Every key is written, even if it has the chart's default, because an upgrade that reuses old
//! values keeps whatever the file omits.

mod site;
mod text;

use crate::gpustack::components::{ComponentId, NAME};
use crate::gpustack::setting::{Setting, Value, map};
use crate::gpustack::values::{
    HOST_NAME, affinity_setting, constraint, preferred_apart, replicas_setting, selector,
    tolerations_value,
};

pub use site::{MAX_USEFUL_NODES, Site};

/// The key used to detect HA support. Charts without it can only set the worker's replicas.
const WORKER_PDB_KEY: &str = "worker.podDisruptionBudget";
/// The first Kubernetes minor version that supports `matchLabelKeys`.
const MATCH_LABEL_KEYS_SINCE: u32 = 27;

/// A setting with an optional explanatory comment.
#[derive(Clone, Debug, PartialEq)]
struct Line {
    setting: Setting,
    why: Option<String>,
}

impl Line {
    fn because(setting: Setting, why: impl Into<String>) -> Self {
        let why = Some(why.into());
        Self { setting, why }
    }
}

impl From<Setting> for Line {
    fn from(setting: Setting) -> Self {
        Self { setting, why: None }
    }
}

/// Generates the values file for a cluster.
pub fn generate(site: &Site) -> String {
    text::write(&header_comments(site), site.home, &lines(site))
}

/// Returns the header comments of the generated file.
fn header_comments(site: &Site) -> Vec<String> {
    let nodes = match site.nodes {
        1 => "one node".to_owned(),
        nodes => format!("{nodes} nodes"),
    };
    let mut said = vec![format!("GPUStack's operator, as available as {nodes} can make it.")];
    if site.nodes < 2 {
        said.push(
            "One node alone has nowhere to move replicas to: more of them would only hold \
            up its drain."
                .to_owned(),
        );
    } else if site.nodes <= MAX_USEFUL_NODES {
        said.push(
            "The worker and Kueue have a replica for every node: that of a drained one is \
            Pending until its uncordon."
                .to_owned(),
        );
    }
    if !site.cordoned.is_empty() {
        said.push(format!("Counted though cordoned now: {}.", site.cordoned.join(", ")));
    }
    if !site.reads(WORKER_PDB_KEY) {
        let (minor, patch) = site.home.version.unwrap_or_default();
        said.push(format!(
            "The installed chart 0.{minor}.{patch} has no PDBs and no spreads: upgrade it, and \
                ask again."
        ));
    }
    said
}

fn lines(site: &Site) -> Vec<Line> {
    let replicas = replicas(site);
    if !site.reads(WORKER_PDB_KEY) {
        return vec![replicas_setting(ComponentId::Worker, replicas).into()];
    }
    [worker(site), kueue(site), nfd(site), nfs(site), s3(site)].concat()
}

fn replicas(site: &Site) -> u32 {
    site.nodes.clamp(1, MAX_USEFUL_NODES).try_into().unwrap_or(1)
}

fn worker(site: &Site) -> Vec<Line> {
    let id = ComponentId::Worker;
    let mut lines = vec![replicas_setting(id, replicas(site)).into()];
    lines.extend(budget(site, id));
    // The chart adds the worker's label selector itself.
    lines.extend(spread(
        site,
        id,
        None,
        "On different nodes, so that losing one takes one replica.",
    ));
    lines.extend(tolerations(site, id));
    lines
}

fn kueue(site: &Site) -> Vec<Line> {
    let id = ComponentId::Kueue;
    let (name, given) = component_name(site, "kueue.nameOverride", "kueue");
    let labels = [(NAME, name.as_str()), ("control-plane", "controller-manager")];
    let mut lines: Vec<Line> = given.into_iter().map(Line::from).collect();
    lines.push(replicas_setting(id, replicas(site)).into());
    lines.extend(budget(site, id));
    lines.extend(spread(
        site,
        id,
        Some(label_selector(&labels)),
        "The chart adds no selector here, and without one it would count no pod.",
    ));
    lines.extend(tolerations(site, id));
    lines
}

fn nfd(site: &Site) -> Vec<Line> {
    let id = ComponentId::NfdMaster;
    let mut lines = vec![replicas_setting(id, replicas(site)).into()];
    lines.extend(budget(site, id));
    if site.nodes > 1 {
        let labels = label_selector(&[(NAME, "node-feature-discovery"), ("role", "master")]);
        let apart = affinity_setting(id, preferred_apart(labels));
        lines.extend(apart.map(|apart| {
            Line::because(
                apart,
                "Its chart has no spread. Its own preference for control-plane nodes stays.",
            )
        }));
    }
    lines.extend(tolerations(site, id));
    lines.extend(tolerations(site, ComponentId::NfdGc));
    lines
}

/// Returns the NFS controller's settings. It uses the host network, so two replicas cannot share a
/// node and a rolling update needs a free one.
fn nfs(site: &Site) -> Vec<Line> {
    let id = ComponentId::NfsController;
    let (name, given) =
        component_name(site, "csi-driver-nfs.controller.name", "csi-nfs-controller");
    let spreads = site.spreads_nfs || id.info().spread_key.is_some_and(|key| site.reads(key));
    let several = site.nodes > 1 && spreads;
    let rolls = site.nodes >= MAX_USEFUL_NODES;
    let why = match (several, rolls) {
        (true, true) => {
            "A second replica. Both bind the same port, so they need a node each, and an \
                upgrade a third one."
        }
        (true, false) => {
            "A second replica. Both bind the same port, so they need a node each, and an \
                upgrade has to stop them first."
        }
        (false, _) if site.nodes < 2 => {
            "One: a second would need a node of its own, as they bind a port of it."
        }
        (false, _) => {
            "One: the installed chart cannot keep two on different nodes, and they bind the same \
                port."
        }
    };
    let mut lines: Vec<Line> = given.into_iter().map(Line::from).collect();
    lines.push(Line::because(replicas_setting(id, if several { 2 } else { 1 }), why));
    lines.extend(strategy(id, several && rolls));
    if several {
        lines.extend(spread(
            site,
            id,
            Some(label_selector(&[("app", &name)])),
            "Never leave this out with two replicas.",
        ));
    } else if spreads {
        lines.extend(id.info().spread_key.map(|key| Setting::new(key, Vec::<Value>::new()).into()));
    }
    lines.extend(tolerations(site, id));
    lines
}

fn s3(site: &Site) -> Vec<Line> {
    let id = ComponentId::S3Controller;
    let (name, given) = component_name(site, "csi-driver-s3.controller.name", "csi-s3-controller");
    let several = site.nodes > 1;
    let mut lines: Vec<Line> = given.into_iter().map(Line::from).collect();
    lines.push(replicas_setting(id, if several { 2 } else { 1 }).into());
    lines.extend(strategy(id, several));
    if several {
        let apart = affinity_setting(id, preferred_apart(label_selector(&[("app", &name)])));
        lines.extend(apart.map(|apart| {
            Line::because(apart, "Without the nodeAffinity the chart would drop the rest, too.")
        }));
    } else {
        lines.extend(
            id.info().affinity_key.map(|key| Setting::new(key, Value::Map(Vec::new())).into()),
        );
    }
    lines.extend(tolerations(site, id));
    lines
}

/// Returns a PDB that allows one eviction at a time. It is disabled for a single replica.
fn budget(site: &Site, id: ComponentId) -> Option<Line> {
    let (key, switch) = id.info().budget?;
    let replicas = replicas(site);
    let setting = Setting::new(
        key,
        map([(switch, (replicas > 1).into()), ("minAvailable", (replicas - 1).max(1).into())]),
    );
    Some(match (replicas, id) {
        (1, _) => Line::because(setting, "Off: with one replica it would stop every drain."),
        (_, ComponentId::NfdMaster) => {
            Line::because(setting, "`enable`, not `enabled`, in this one.")
        }
        _ => Line::because(setting, "A drain takes one at a time."),
    })
}

/// Returns a hard spread constraint across nodes and a soft one across zones, so that losing a zone
/// does not block scheduling.
fn spread(site: &Site, id: ComponentId, selector: Option<Value>, why: &str) -> Option<Line> {
    let key = id.info().spread_key?;
    if site.nodes < 2 {
        return Some(Setting::new(key, Vec::<Value>::new()).into());
    }
    let mut constraints = vec![constraint(HOST_NAME, "DoNotSchedule", selector.clone())];
    if site.zones > 1 {
        constraints.push(constraint("topology.kubernetes.io/zone", "ScheduleAnyway", selector));
    }
    // `matchLabelKeys` keeps the pods spread after a rolling update. NFS cannot use it, because an
    // old and a new pod could then share a node and collide on a port.
    if id == ComponentId::Kueue && site.minor.is_none_or(|minor| minor >= MATCH_LABEL_KEYS_SINCE) {
        for constraint in &mut constraints {
            if let Value::Map(fields) = constraint {
                fields.push(("matchLabelKeys".to_owned(), vec!["pod-template-hash"].into()));
            }
        }
    }
    Some(Line::because(Setting::new(key, constraints), why))
}

fn strategy(id: ComponentId, several: bool) -> Option<Line> {
    let kind = if several { "RollingUpdate" } else { "Recreate" };
    Some(Setting::new(id.info().strategy_key?, kind).into())
}

fn tolerations(site: &Site, id: ComponentId) -> Option<Line> {
    let taint = site.dedicated.as_ref()?;
    let why =
        format!("The chart's own, and {}, without which too few nodes take replicas.", taint.key);
    Some(Line::because(
        Setting::new(id.info().tolerations_key, tolerations_value(Some(taint))),
        why,
    ))
}

/// Returns the name in a component's pod labels, and the installation's override of it, if any.
fn component_name(site: &Site, key: &str, usual: &str) -> (String, Option<Setting>) {
    let given = site.names.iter().find(|setting| setting.path == key).cloned();
    let name = match &given {
        Some(Setting { value: Value::Text(name), .. }) => name.as_str(),
        _ => usual,
    };
    (name.to_owned(), given)
}

fn label_selector(labels: &[(&str, &str)]) -> Value {
    selector(labels.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())))
}
