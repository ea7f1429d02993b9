//! Lints replica counts that conflict with the available nodes, host ports or the rollout strategy.

use crate::document::codes::Code;
use crate::document::helm_values::{HelmSetting, HelmValue};
use crate::gpustack::components::ComponentId;
use crate::gpustack::install;
use crate::gpustack::values::HOSTNAME_LABEL;
use crate::gpustack::values::settings::replicas_setting;
use crate::values::reader::MapEntry;

use super::spread::{Separation, node_separation};
use super::{ConfiguredChart, Fault, NodeInfo, budgets};

const NFS: ComponentId = ComponentId::NfsController;

/// Appends the replica faults to `faults`.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    for id in chart.enabled_components() {
        faults.extend(
            negative_replicas(chart, id)
                .or_else(|| zero_replicas(chart, id))
                .or_else(|| no_eligible_node(chart, id))
                .or_else(|| too_many_replicas(chart, id)),
        );
        faults.extend(recreate_strategy(chart, id));
    }
    faults.extend(external_worker_replicas(chart));
    if chart.is_enabled(NFS) {
        faults.extend(replica_port_collision(chart).or_else(|| surge_port_collision(chart)));
        faults.extend(health_port_collision(chart));
    }
}

fn negative_replicas(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let path = id.info().replicas_key;
    let entry = chart.get(path).filter(|_| chart.replicas(id) < 0)?;
    let fault =
        Fault::at(Code::ValuesRefused, entry.span, path, "there cannot be fewer than 0 replicas");
    let fault = fault.with_consequence(
        "the API server rejects the Deployment, and the install or upgrade fails",
    );
    Some(fault.with_advice("write 1 or more"))
}

fn zero_replicas(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let info = id.info();
    let entry = chart.get(info.replicas_key).filter(|entry| entry.value.as_integer() == Some(0))?;
    Some(no_replica_fault(info.title, info.replicas_key, entry))
}

/// Reports a replica count of 0.
pub(super) fn no_replica_fault(title: &str, path: &str, entry: &MapEntry) -> Fault {
    Fault::at(Code::ValuesRemovesComponent, entry.span, path, format!("{title} gets no replica"))
        .with_consequence("the next upgrade stops it")
        .with_advice("write 1 or more")
}

/// Reports a component that no node can run.
fn no_eligible_node(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let info = id.info();
    if chart.eligible_node_count(id)? > 0 || chart.replicas(id) < 1 {
        return None;
    }
    let NodeInfo::Snapshot(snapshot) = chart.nodes else { return None };
    let keys = chart.required_topology_keys(id);
    let mut nodes = snapshot.nodes.loaded().iter();
    let spread = info.spread_key.filter(|_| {
        !nodes.any(|node| keys.iter().all(|key| node.metadata.labels.contains_key(*key)))
    });
    let selector = info.tolerations_key.replace("tolerations", "nodeSelector");
    let stated = [
        spread,
        Some(selector.as_str()),
        info.affinity_key,
        Some("global.nodeSelector"),
        Some(info.tolerations_key),
    ];
    let (path, entry) =
        stated.into_iter().flatten().find_map(|path| Some((path.to_owned(), chart.get(path)?)))?;
    let fault = Fault::at(
        Code::ValuesTooManyReplicas,
        entry.span,
        path,
        format!("no node takes {}'s pods", info.title),
    );
    let fault = fault.with_rendered("as written").with_consequence("all of them stay Pending");
    Some(fault.with_advice("ask for what a node has, or label the nodes that it is meant for"))
}

/// Reports more replicas than there are nodes to spread them over, or than the component supports.
fn too_many_replicas(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let info = id.info();
    let wanted = chart.replicas(id);
    if id == ComponentId::NfdGc && wanted > 1 {
        let (path, entry) = chart.entry_to_report(&[info.replicas_key])?;
        let fault = Fault::at(
            Code::ValuesTooManyReplicas,
            entry.span,
            path,
            "the NFD garbage collector elects no leader, so that all replicas collect",
        );
        let fault = fault
            .with_rendered(format!("{wanted} replicas"))
            .with_consequence("they do the same work side by side");
        return Some(fault.with_advice("run one").with_setting(Some(replicas_setting(id, 1))));
    }
    let nodes = chart.eligible_node_count(id)?;
    if wanted <= nodes.max(1) || node_separation(chart, id) != Separation::Enforced {
        return None;
    }
    let keys: Vec<&str> =
        [Some(info.replicas_key), info.spread_key].into_iter().flatten().collect();
    let (path, entry) = chart.entry_to_report(&keys)?;
    let fault = Fault::at(
        Code::ValuesTooManyReplicas,
        entry.span,
        path,
        format!("{wanted} replicas cannot each have a node of their own: {nodes} can run them"),
    );
    let fault = fault.with_rendered("as written").with_consequence(format!(
        "{} of {}'s pods must share a node, or stay Pending where a rule forbids that",
        wanted - nodes,
        info.title
    ));
    let suggested = u32::try_from(nodes.max(1)).ok()?;
    let fault = fault
        .with_advice("run as many as there are nodes, or use ScheduleAnyway and remove minDomains");
    let more_settings = [
        budgets::for_fewer_replicas(chart, id, suggested),
        lower_min_domains(chart, id, suggested),
    ];
    Some(Fault {
        more_settings: more_settings.into_iter().flatten().collect(),
        ..fault.with_setting(Some(replicas_setting(id, suggested)))
    })
}

/// Returns the spread constraints with a `minDomains` over nodes of at most `nodes`, if one is higher.
fn lower_min_domains(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    nodes: u32,
) -> Option<HelmSetting> {
    let key = id.info().spread_key?;
    let stated = chart.get(key)?.value.to_json();
    let mut constraints = stated.clone();
    for constraint in constraints.as_array_mut()? {
        let is_higher = constraint["minDomains"].as_u64() > Some(nodes.into());
        if is_higher && constraint["topologyKey"] == HOSTNAME_LABEL {
            constraint["minDomains"] = nodes.into();
        }
    }
    (constraints != stated).then(|| HelmSetting::new(key, HelmValue::from(&constraints)))
}

/// Reports extra worker replicas if the cluster calls the worker at one external address, so that
/// they would get no requests.
fn external_worker_replicas(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let key = ComponentId::Worker.info().replicas_key;
    let NodeInfo::Snapshot(snapshot) = chart.nodes else { return None };
    let entry = chart.get(key).filter(|_| chart.replicas(ComponentId::Worker) > 1)?;
    if !install::is_called_by_url(snapshot) {
        return None;
    }
    let message = "this cluster calls the worker by one address, which no values change";
    let fault = Fault::at(Code::WebhookSingleEndpoint, entry.span, key, message);
    let fault =
        fault.with_rendered("as written").with_consequence("the other replicas get no requests");
    Some(fault.with_advice("run one").with_setting(Some(replicas_setting(ComponentId::Worker, 1))))
}

/// Reports a `Recreate` strategy, which stops all replicas during an upgrade.
fn recreate_strategy(chart: &ConfiguredChart<'_>, id: ComponentId) -> Option<Fault> {
    let info = id.info();
    let key = info.strategy_key?;
    let strategy = chart.get(key).and_then(|entry| entry.value.as_str()).unwrap_or("Recreate");
    let wanted = chart.replicas(id);
    if wanted < 2 || !strategy.eq_ignore_ascii_case("Recreate") {
        return None;
    }
    let (path, entry) = chart.entry_to_report(&[key, info.replicas_key])?;
    let fault = Fault::at(
        Code::ValuesRecreate,
        entry.span,
        path,
        format!(
            "an upgrade stops all {wanted} replicas of {} before the first new one starts",
            info.title
        ),
    );
    let fault = fault.with_rendered("strategy Recreate");
    Some(match id {
        ComponentId::Worker => fault
            .with_info_severity()
            .with_consequence("its API pauses during every upgrade; the chart means it so")
            .with_advice("leave it: two versions of its API would undo each other's registration"),
        // Without a spare node, a rolling update would never finish.
        NFS if chart.eligible_node_count(id).is_some_and(|nodes| nodes <= wanted) => fault
            .with_info_severity()
            .with_consequence("no volume is provisioned during an upgrade")
            .with_advice("leave it: old and new need the same port of a node"),
        _ => fault
            .with_consequence(
                "no other replica takes over during an upgrade, though there are replicas for it",
            )
            .with_advice("roll them")
            .with_setting(Some(HelmSetting::new(key, "RollingUpdate"))),
    })
}

/// Reports NFS controller replicas that may share a node and collide on a host port.
fn replica_port_collision(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let info = NFS.info();
    if chart.replicas(NFS) < 2 || node_separation(chart, NFS) != Separation::No {
        return None;
    }
    let (path, entry) = chart.entry_to_report(&[info.replicas_key])?;
    let fault = Fault::at(
        Code::ValuesSpreadRequired,
        entry.span,
        path,
        "two NFS CSI controllers may be scheduled on one node, and bind the same port of it",
    );
    let fault = fault
        .with_rendered("pods on the host's network without a hard constraint")
        .with_consequence("the second one crash-loops, and the Deployment never completes");
    let suggested = chart.placement_setting(NFS);
    Some(fault.with_advice("keep them on different nodes, or run one").with_setting(suggested))
}

/// Reports an NFS controller rolling update whose surge pod has no free node.
fn surge_port_collision(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let info = NFS.info();
    let key = info.strategy_key?;
    let strategy = chart.get(key).filter(|entry| entry.value.as_str() == Some("RollingUpdate"))?;
    let wanted = chart.replicas(NFS);
    if !super::rollouts::stalls_on_host_port(wanted, chart.eligible_node_count(NFS)?) {
        return None;
    }
    let fault = Fault::at(
        Code::SurgePortCollision,
        strategy.span,
        key,
        format!(
            "a rolling update starts one more NFS CSI controller, and all {wanted} nodes have one"
        ),
    );
    let fault = fault
        .with_rendered("strategy RollingUpdate, which starts a new pod first")
        .with_consequence(
            "it needs a port of the node that the old one has: it crash-loops, and the upgrade may stall",
        );
    Some(
        fault
            .with_advice("stop the old ones first")
            .with_setting(Some(HelmSetting::new(key, "Recreate"))),
    )
}

/// Reports an NFS controller and node plugin that use the same health port.
fn health_port_collision(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let (controller, node) = (
        "csi-driver-nfs.controller.livenessProbe.healthPort",
        "csi-driver-nfs.node.livenessProbe.healthPort",
    );
    let port = |path, default| {
        chart.get(path).and_then(|entry| entry.value.as_integer()).unwrap_or(default)
    };
    let taken = port(node, 29653);
    if port(controller, 29652) != taken {
        return None;
    }
    let (path, entry) = chart.entry_to_report(&[controller, node])?;
    let fault = Fault::at(
        Code::HostPortCollision,
        entry.span,
        path,
        format!("the NFS CSI controller and the driver's pod on every node bind port {taken}"),
    );
    let fault = fault
        .with_rendered("both on the host's network")
        .with_consequence("the controller crash-loops on every node");
    Some(fault.with_advice("leave the ports to the chart: 29652 and 29653"))
}
