//! Lints what the next upgrade does, by simulating each component's rollout on identical nodes.

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::codes::Code;
use crate::gpustack::components::ComponentId;
use crate::gpustack::values::HOSTNAME_LABEL;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{Predicted, Rollout, Simulator, TEMPLATE_HASH};
use crate::values::reader::YamlNode;

use super::affinity::is_rendered;
use super::spread::{Separation, node_separation, term_mismatch};
use super::{ConfiguredChart, Fault, join_path};

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Largest number of replicas that is simulated.
const MAX_REPLICAS: usize = 20;

/// Appends the faults of components that are updated by a rolling update.
pub(super) fn faults(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    for id in chart.enabled_components().filter(|id| uses_rolling_update(chart, *id)) {
        // The host port of the NFS controller decides its rollout, which is reported separately.
        if id.info().health_port_key.is_none() && node_separation(chart, id) == Separation::Enforced
        {
            faults.extend(stall_fault(chart, id).or_else(|| broken_spread(chart, id)));
        }
    }
}

fn uses_rolling_update(chart: &ConfiguredChart<'_>, id: ComponentId) -> bool {
    match id.info().strategy_key {
        Some(key) => chart.get(key).and_then(|entry| entry.value.as_str()) == Some("RollingUpdate"),
        None => id != ComponentId::SnapshotController,
    }
}

fn field_equals(node: &YamlNode, key: &str, value: &str) -> bool {
    node.find(&[key]).and_then(YamlNode::as_str) == Some(value)
}

/// Returns a term or a constraint that selects the simulated pods instead of the component's.
fn simulated_rule(rule: &YamlNode) -> Value {
    let mut keys = rule.find(&["matchLabelKeys"]).map(YamlNode::items).unwrap_or_default().iter();
    let by_revision = keys.any(|key| key.as_str() == Some(TEMPLATE_HASH));
    json!({"topologyKey": HOSTNAME_LABEL, "labelSelector": {"matchLabels": {"app": "web"}},
        "matchLabelKeys": Vec::from_iter(by_revision.then_some(TEMPLATE_HASH))})
}

/// Reports a required anti-affinity that leaves no node for the extra pod of a rollout.
fn stall_fault(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let path = id.info().affinity_key?;
    let affinity = chart.get(path).filter(|entry| is_rendered(id, &entry.value))?;
    let mut rules = affinity.value.find(&["podAntiAffinity"])?.as_map()?.entries.iter();
    let required = rules.find(|entry| entry.key == REQUIRED)?;
    let mut terms = required.value.items().iter();
    let term = terms.find(|it| {
        field_equals(it, "topologyKey", HOSTNAME_LABEL) && term_mismatch(chart, id, it).is_none()
    })?;
    let spec = json!({"affinity": {"podAntiAffinity": {REQUIRED: [simulated_rule(term)]}}});
    let nodes = chart.eligible_node_count(id)?;
    if simulate(&spec, chart.replicas(id), nodes)?.stalls == Frequency::Never {
        return None;
    }
    let message = format!(
        "a rollout of {} starts one more pod, and all {nodes} nodes have one",
        id.info().title
    );
    Some(
        Fault::at(Code::RolloutStalls, affinity.span, join_path(path, "podAntiAffinity"), message)
            .with_rendered("a rolling update, which starts a new pod first")
            .with_consequence("the new pod stays Pending: the next upgrade never ends")
            .with_advice(
                "add `matchLabelKeys: [pod-template-hash]` to the term, or make it a preferred one",
            ),
    )
}

/// Reports a hard spread constraint that a rollout can leave violated.
fn broken_spread(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let path = id.info().spread_key?;
    let mut constraints = chart.get(path)?.value.items().iter();
    let constraint = constraints.find(|it| {
        field_equals(it, "topologyKey", HOSTNAME_LABEL)
            && field_equals(it, "whenUnsatisfiable", "DoNotSchedule")
    })?;
    let mut rule = simulated_rule(constraint);
    json_patch::merge(&mut rule, &json!({"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}));
    let replicas = chart.replicas(id);
    let spec = json!({"topologySpreadConstraints": [rule]});
    simulate(&spec, replicas, chart.eligible_node_count(id).unwrap_or(replicas))?.breaks_spread?;
    let message = format!(
        "without matchLabelKeys, a rollout may leave two pods of {} on one node",
        id.info().title
    );
    Some(
        Fault::at(Code::RolloutBreaksSpread, constraint.span, path, message)
            .with_info_severity()
            .with_rendered("a constraint that counts old and new pods together")
            .with_consequence(
                "the scheduler moves no running pod, so they stay there and fail together",
            )
            .with_advice("add `matchLabelKeys: [pod-template-hash]` to the constraint"),
    )
}

/// Returns whether a rolling update of pods that bind a host port certainly stalls.
pub(super) fn stalls_on_host_port(replicas: i64, nodes: i64) -> bool {
    let spec =
        json!({"hostNetwork": true, "containers": [{"name": "main", "args": ["--port=29652"]}]});
    simulate(&spec, replicas, nodes)
        .is_some_and(|it| it.stalls == Frequency::Always || it.crash_loop.is_some())
}

/// Simulates the restart of a Deployment with the default strategy and one pod on each of the first
/// nodes. Returns `None` if there are too few nodes, or too many replicas to simulate.
fn simulate(spec: &Value, replicas: i64, nodes: i64) -> Option<Predicted> {
    let replicas = usize::try_from(replicas).ok().filter(|it| (1..=MAX_REPLICAS).contains(it))?;
    let nodes = usize::try_from(nodes).ok().filter(|it| *it >= replicas)?.min(2 * MAX_REPLICAS);
    let owner = |kind, name| json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": true}]);
    let ready = json!([{"type": "Ready", "status": "True"}]);
    let template = json!({"metadata": {"labels": {"app": "web"}}, "spec": spec});
    let mut objects = vec![
        (
            Kind::Deployment,
            json!({"metadata": {"name": "web", "namespace": "app"}, "spec": {"replicas": replicas, "template": template}}),
        ),
        (
            Kind::ReplicaSet,
            json!({"metadata": {"name": "web-old", "namespace": "app", "ownerReferences": owner("Deployment", "web")}, "spec": {"template": template}}),
        ),
    ];
    for index in 0..nodes {
        let node = format!("node-{index}");
        objects.push((
            Kind::Node,
            json!({"metadata": {"name": node, "labels": {HOSTNAME_LABEL: node}},
            "status": {"allocatable": {"pods": "110"}, "conditions": ready}}),
        ));
        let mut pod = json!({"spec": spec, "status": {"phase": "Running", "conditions": ready},
            "metadata": {"name": format!("web-old-{index}"), "namespace": "app",
                "labels": {"app": "web", TEMPLATE_HASH: "old"}, "ownerReferences": owner("ReplicaSet", "web-old")}});
        json_patch::merge(&mut pod, &json!({"spec": {"nodeName": node}}));
        objects.extend((index < replicas).then_some((Kind::Pod, pod)));
    }
    let mut snapshot = Snapshot::default();
    for (kind, object) in objects {
        snapshot.objects.upsert(kind, object).ok()?;
    }
    Kind::ALL
        .iter()
        .for_each(|kind| snapshot.objects.record_coverage(*kind, Scope::Cluster, Ok(())));
    let key = WorkloadKey::from_deployment(snapshot.deployments.loaded().first()?);
    let rollout = Rollout::restart(&snapshot, &key)?;
    Simulator::room_only(Placement::new(&snapshot)).predict(&[rollout]).rollouts.pop()
}
