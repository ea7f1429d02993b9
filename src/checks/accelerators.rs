//! Checks how losing a node affects workloads that use accelerators, and checks autoscalers:
//! `gpu-capacity-short`, `hpa-metric-unsupported`, `hpa-version-removed`, `hpa-min-one`,
//! `hpa-target-missing`.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::models::group_peers;
use crate::catalog::operators;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{
    HorizontalPodAutoscaler, LAST_APPLIED_ANNOTATION, Node, Pod, SETS_REPLICAS,
};
use crate::cluster::snapshot::Snapshot;
use crate::document::accelerators::{
    AcceleratorCount, AcceleratorNode, AcceleratorStatus, AcceleratorWorkload, Accelerators,
};
use crate::document::codes::Code;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::gap::Gap;
use crate::document::kubectl::CommandBuilder;
use crate::document::preflight::{EvictionRow, ReplacementOutcome};
use crate::document::script::Script;
use crate::document::statement::Statement;
use crate::fixes::repair;
use crate::gpustack::models;
use crate::kubernetes::accelerators::is_accelerator;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::scheduling::{
    Constraint, Decision, IncomingPod, NodeState, Placement, Rejection, decide_on_node, requests,
};
use crate::kubernetes::{selectors, workloads};
use crate::simulation::eviction::baseline::Baseline;

use super::drain::preflight;
use super::present;
use super::results::{ViewOptions, build_header, build_view};
use super::standing::facts::ClusterFacts;
use super::{join_names, new_finding, object_ref};

/// HPA metric for GPU utilization, as served by the DCGM exporter through prometheus-adapter.
const GPU_UTILIZATION_METRIC: &str = r#"{"type":"Pods","pods":{"metric":{"name":"DCGM_FI_DEV_GPU_UTIL"},"target":{"type":"AverageValue","averageValue":"80"}}}"#;

/// Reports the accelerators on `nodes` (all nodes if empty) and the workloads that depend on them.
pub(crate) fn assess(
    snapshot: &Snapshot,
    nodes: &[String],
    request: &ViewOptions,
) -> AcceleratorStatus {
    let mut gaps = BTreeSet::new();
    let has_accelerators =
        |node: &Node| node.status.allocatable.keys().any(|name| is_accelerator(name));
    // If no node has accelerators, no pod uses one, so an unread pod list does not matter.
    let unread = match snapshot.nodes.all() {
        Ok(nodes) if !nodes.iter().any(has_accelerators) => None,
        Ok(_) => snapshot.pods.all().err(),
        Err(missing) => Some(missing),
    };
    if let Some(missing) = unread {
        gaps.insert(
            Gap::unread("which accelerators there are, and who uses them", &missing).decisive(),
        );
    }
    let placement = Placement::new(snapshot);
    let baseline = Baseline::new(snapshot);
    let is_selected =
        |node: &&NodeState<'_>| nodes.is_empty() || nodes.iter().any(|name| name == node.name());
    let mut findings = Vec::new();
    let mut rows = Vec::new();
    for node in placement.nodes().filter(is_selected) {
        let offered = node.node().status.allocatable.keys().filter(|name| is_accelerator(name));
        let resources: BTreeMap<String, AcceleratorCount> = offered
            .map(|name| {
                let (used, allocatable) = node.usage(name);
                let free = (allocatable - used).max(0);
                (name.to_string(), AcceleratorCount { allocatable, free })
            })
            .collect();
        let workloads = workloads_using_accelerators(
            snapshot,
            &baseline,
            node.name(),
            &mut findings,
            &request.kubectl,
        );
        if !resources.is_empty() || !workloads.is_empty() {
            rows.push(AcceleratorNode {
                node: node.name().to_owned(),
                cordoned: node.is_cordoned(),
                resources,
                workloads,
            });
        }
    }
    gaps.extend(claimed_devices_gap(snapshot, nodes));
    findings.extend(check_present_faults(snapshot, nodes, &request.kubectl));
    findings.extend(check_autoscalers(snapshot, &request.kubectl));
    let about = object_ref("Namespace", "", "default");
    let rows = Accelerators { nodes: rows };
    let header = build_header("AcceleratorStatus", snapshot, None);
    build_view(header, rows, findings, &gaps, &about, request)
}

/// Returns a gap if pods on `nodes` get devices through resource claims, whose supply is not modeled.
fn claimed_devices_gap(snapshot: &Snapshot, nodes: &[String]) -> Option<Gap> {
    let pods = snapshot.pods.loaded().iter().filter(|pod| {
        !pod.spec.resource_claims.is_empty()
            && !pod.is_finished()
            && (nodes.is_empty() || nodes.iter().any(|name| pod.node() == Some(name)))
    });
    let names: Vec<String> = pods.map(|pod| pod.metadata.name.to_string()).collect();
    if names.is_empty() {
        return None;
    }
    let what = format!("whether another node has the devices of {}", join_names(&names));
    Some(
        Gap::undecided(what, "they come from resource claims, whose supply is not modeled")
            .decisive(),
    )
}

/// Reports the pods that are stuck without an accelerator, and could run on one of `nodes`.
fn check_present_faults(
    snapshot: &Snapshot,
    nodes: &[String],
    kubectl: &CommandBuilder,
) -> Vec<Finding> {
    let asks_for_nodes = |pod: &Pod| {
        let mut named = nodes.iter().filter_map(|name| snapshot.nodes.find("", name));
        nodes.is_empty() || named.any(|node| selectors::selects_node(&pod.spec, node))
    };
    let pending = snapshot.pods.loaded().iter().filter(|pod| {
        pod.node().is_none()
            && !pod.is_finished()
            && !accelerator_requests(pod).is_empty()
            && asks_for_nodes(pod)
    });
    let facts = ClusterFacts::new(snapshot, None, kubectl, false);
    let mut findings = present::devices::check(&facts);
    findings.retain(|lost| nodes.is_empty() || nodes.contains(&lost.object.name));
    findings.extend(present::workloads::of_pending_pods(&facts, pending));
    findings
}

/// Returns the pod's accelerator requests.
fn accelerator_requests(pod: &Pod) -> BTreeMap<String, i64> {
    let all = requests(&pod.spec);
    all.into_iter().filter(|(name, count)| *count > 0 && is_accelerator(name)).collect()
}

/// Returns the workloads that use accelerators on `node`, and whether they fit elsewhere according
/// to a simulated drain. Adds a finding to `findings` for each one that does not.
fn workloads_using_accelerators(
    snapshot: &Snapshot,
    baseline: &Baseline<'_>,
    node: &str,
    findings: &mut Vec<Finding>,
    kubectl: &CommandBuilder,
) -> Vec<AcceleratorWorkload> {
    let pods = snapshot.pods.loaded_on_node(node).filter(|pod| !pod.is_finished());
    let users: Vec<(&Pod, BTreeMap<String, i64>)> = pods
        .map(|pod| (pod, accelerator_requests(pod)))
        // Newer GPUStack releases assign accelerators to models without Kubernetes seeing it.
        .filter(|(pod, requested)| !requested.is_empty() || models::parse_model_pod(pod).is_some())
        .collect();
    if users.is_empty() {
        return Vec::new();
    }
    let drain = preflight::DrainRequest {
        nodes: vec![node.to_owned()],
        flags: DrainFlags { force: true, ..DrainFlags::default() },
        flag_args: Vec::new(),
        one_by_one: false,
        later_nodes: Vec::new(),
        drained_by: DrainedBy::KUBECTL,
        accept: Vec::new(),
        max_downtime: None,
        kubectl: kubectl.clone(),
        release: None,
        namespace: None,
    };
    let evictions = preflight::simulate_eviction_rows(baseline, &drain);
    // Why the scheduler rejects nodes that have enough free accelerators, by workload.
    let mut obstacles: BTreeMap<(String, String), String> = BTreeMap::new();
    // Each row is paired with the number of its pods that fit nowhere else.
    let mut rows: BTreeMap<(String, String, String), (AcceleratorWorkload, usize)> =
        BTreeMap::new();
    for (pod, requested) in users {
        let (namespace, name) = pod.key();
        let key = workloads::workload_key(snapshot, pod);
        let (kind, owner) = key.map_or_else(
            || ("Pod".to_owned(), name.to_owned()),
            |key| (key.kind.to_string(), key.name),
        );
        let eviction = evictions.iter().find(|row| row.pod == name && row.namespace == namespace);
        let room = match eviction.map(|row| row.replacement.outcome) {
            _ if models::parse_model_pod(pod).is_some() => {
                model_fits_elsewhere(snapshot, pod, &requested)
            }
            Some(ReplacementOutcome::Lands) => "yes",
            Some(ReplacementOutcome::None) => "never",
            Some(ReplacementOutcome::Pending | ReplacementOutcome::NotCreated) => "no",
            _ => "perhaps",
        };
        if let Some(why) = eviction
            .and_then(|row| describe_rejection_despite_room(baseline, (pod, row), &requested))
        {
            obstacles.insert((namespace.to_owned(), owner.clone()), why);
        }
        let (row, unplaced) =
            rows.entry((namespace.to_owned(), kind.clone(), owner.clone())).or_insert_with(|| {
                let row = AcceleratorWorkload {
                    kind,
                    namespace: namespace.to_owned(),
                    name: owner,
                    pods: 0,
                    asks: requested.clone(),
                    room_elsewhere: room,
                    ends: describe_interruption(snapshot, pod),
                    model: models::name_and_role(snapshot, pod).map(|(name, _)| name.to_owned()),
                    replicas_on: models::parse_model_pod(pod).and_then(|_| {
                        models::nodes_with_other_instances(snapshot, pod, &[node]).ok()
                    }),
                };
                (row, 0)
            });
        row.pods += 1;
        *unplaced += usize::from(room == "no");
        if room != "yes" {
            row.room_elsewhere = room;
        }
    }
    for (row, unplaced) in rows.values().filter(|(row, _)| row.room_elsewhere == "no") {
        let subject = match *unplaced < row.pods {
            true => format!("{unplaced} of {} pods of {}", row.pods, row.name),
            false => row.name.clone(),
        };
        let finds = if *unplaced > 1 && *unplaced < row.pods { "find" } else { "finds" };
        let amounts: Vec<String> =
            row.asks.iter().map(|(name, count)| format!("{count} {name}")).collect();
        let amounts = amounts.join(", ");
        let why = match obstacles.get(&(row.namespace.clone(), row.name.clone())) {
            Some(why) => format!("{amounts} is free on {why}"),
            None if has_free_elsewhere(snapshot, node, &row.asks) => {
                format!(
                    "the pods of {node} compete for the free accelerators, which are too few for all of them"
                )
            }
            None => format!("no other node has {amounts} free"),
        };
        let statement = Statement::new(format!(
            "if {node} is drained or fails, {subject} {finds} no other node"
        ))
        .because(why);
        let (message, remedy) = match obstacles.get(&(row.namespace.clone(), row.name.clone())) {
            Some(why) => (
                format!(
                    "without {node}, {subject} {finds} no other node. {amounts} is free on {why}"
                ),
                "add a node that it can use, or plan for the outage",
            ),

            None => (
                format!("without {node}, {subject} {finds} no other node with {amounts}"),
                "keep enough accelerators free on other nodes, or plan for the outage",
            ),
        };
        let object = object_ref(&row.kind, &row.namespace, &row.name);
        let finding = new_finding(
            Code::GpuCapacityShort,
            Severity::AtRisk,
            Certainty::Certain,
            object,
            message,
        )
        .on_node(node)
        .with_statement(statement)
        .with_evidence(describe_free_elsewhere(snapshot, node, &row.asks))
        .with_consequence(row.ends.clone())
        .with_remedy(Remedy::new(remedy).with_command(kubectl.read_only_script([
            "get",
            "pods",
            "-n",
            &row.namespace,
            "-o",
            "wide",
        ])));
        findings.push(finding);
    }
    rows.into_values().map(|(row, _)| row).collect()
}

/// Names a node that has the accelerators free, with the constraint that excludes it.
fn describe_rejection_despite_room(
    baseline: &Baseline<'_>,
    (pod, row): (&Pod, &EvictionRow),
    requested: &BTreeMap<String, i64>,
) -> Option<String> {
    let nodes = row.replacement.reasons.iter().flat_map(|reason| &reason.nodes);
    nodes.filter(|name| **name != row.node).find_map(|name| {
        let rejection = rejection_despite_room(&baseline.placement, name, pod, requested)?;
        let why = match Constraint::of(&rejection) {
            Some(constraint) => constraint.describe("no such node"),
            None => format!("the scheduler rejects that node: {}", rejection.message),
        };
        Some(format!("{name}, but {why}"))
    })
}

/// Returns why a node that has the accelerators free rejects the pod before any other replacement
/// is placed. The drain's own reason may be that another replacement took them.
fn rejection_despite_room(
    placement: &Placement<'_>,
    node: &str,
    pod: &Pod,
    requested: &BTreeMap<String, i64>,
) -> Option<Rejection> {
    let id = placement.node_id(node)?;
    let has_room = !requested.is_empty() && has_free_accelerators(placement.node(id), requested);
    match decide_on_node(placement, &IncomingPod::from_pod(pod), id) {
        Decision::Refused(rejection) if has_room => Some(rejection),
        _ => None,
    }
}

fn has_free_accelerators(node: &NodeState<'_>, requested: &BTreeMap<String, i64>) -> bool {
    requested.iter().all(|(name, count)| {
        let (used, allocatable) = node.usage(name);
        allocatable - used >= *count
    })
}

/// Describes the free accelerators on other nodes, most first. They are not summed, because a pod
/// has to fit on one node.
fn describe_free_elsewhere(
    snapshot: &Snapshot,
    node: &str,
    requested: &BTreeMap<String, i64>,
) -> Vec<String> {
    let placement = Placement::new(snapshot);
    let others = placement.nodes().filter(|other| other.name() != node);
    let mut free: Vec<(i64, String)> = others
        .flat_map(|other| {
            requested.keys().filter_map(move |name| {
                let (used, all) = other.usage(name);
                let free = all - used;
                let cordoned = if other.is_cordoned() { ", but it is cordoned" } else { "" };
                (all > 0).then(|| {
                    (
                        free,
                        format!("{}: {} of {all} {name} free{cordoned}", other.name(), free.max(0)),
                    )
                })
            })
        })
        .collect();
    free.sort_by(|a, b| b.cmp(a));
    match free.is_empty() {
        true => vec!["no other node offers any".to_owned()],
        false => free.into_iter().take(4).map(|(_, text)| text).collect(),
    }
}

/// Returns whether the model fits on another node. The GPUStack server moves models after their
/// node has been away for 5 minutes, to any node with a worker, even a cordoned one.
fn model_fits_elsewhere(
    snapshot: &Snapshot,
    pod: &Pod,
    requested: &BTreeMap<String, i64>,
) -> &'static str {
    let placement = Placement::new(snapshot);
    let mut others = placement.nodes().filter(|node| {
        Some(node.name()) != pod.node() && models::worker_on_node(snapshot, node.name()).is_some()
    });
    let spread = !group_peers(snapshot, pod).is_empty();
    match others.any(|node| has_free_accelerators(node, requested)) {
        true if requested.is_empty() || spread => "perhaps",
        true => "yes",
        false => "no",
    }
}

/// Describes what is interrupted when the pod is lost.
fn describe_interruption(snapshot: &Snapshot, pod: &Pod) -> String {
    if models::parse_model_pod(pod).is_some() {
        let elsewhere =
            models::nodes_with_other_instances(snapshot, pod, &[pod.node().unwrap_or_default()]);
        return match elsewhere.as_deref() {
            Ok([]) => "all answers of the model, until GPUStack has loaded it again".to_owned(),
            Ok(nodes) => format!("one replica ({} keeps answering)", join_names(nodes)),
            Err(_) => "a replica, until GPUStack has loaded it again".to_owned(),
        };
    }
    let members = group_peers(snapshot, pod);
    if !members.is_empty() {
        let names: Vec<String> =
            members.iter().map(|member| member.metadata.name.clone()).collect();
        return format!("its whole replica: {} too", join_names(&names));
    }
    if let Some(info) = operators::identify_operator(snapshot, pod) {
        return info.describe_loss();
    }
    match pod.spec.restart_policy.as_deref() {
        Some("Never" | "OnFailure") => {
            "its work starts over, or from its last checkpoint".to_owned()
        }
        _ => "nothing answers for this pod until another has loaded its model".to_owned(),
    }
}

/// Checks every HorizontalPodAutoscaler.
pub(super) fn check_autoscalers(snapshot: &Snapshot, kubectl: &CommandBuilder) -> Vec<Finding> {
    let autoscalers = snapshot.autoscalers.loaded().iter();
    autoscalers.flat_map(|autoscaler| check_autoscaler(snapshot, autoscaler, kubectl)).collect()
}

/// JSON patch operations that fix an autoscaler.
struct AutoscalerPatch<'a> {
    /// The first resource metric other than CPU and memory, which the metrics API does not serve.
    unserved_metric: Option<&'a str>,
    /// Operations that replace the unserved metrics with one that is served.
    metrics: Vec<String>,
    /// Operation that raises `minReplicas` to 2, if the target uses accelerators.
    replicas: Vec<String>,
}

impl<'a> AutoscalerPatch<'a> {
    fn for_autoscaler(snapshot: &Snapshot, autoscaler: &'a HorizontalPodAutoscaler) -> Self {
        let metrics = autoscaler.spec.metrics.iter().map(|metric| match metric.kind.as_str() {
            "Resource" => metric.resource.name.as_str(),
            "ContainerResource" => metric.container_resource.name.as_str(),
            _ => "",
        });
        let unserved: Vec<(usize, &str)> = metrics
            .enumerate()
            .filter(|(_, name)| !matches!(*name, "" | "cpu" | "memory"))
            .collect();
        // Patch in reverse order, so that a removal does not shift the remaining indexes.
        let changed = unserved.iter().enumerate().rev().map(|(index, (position, _))| match index {
            0 => format!(r#"{{"op":"replace","path":"/spec/metrics/{position}","value":{GPU_UTILIZATION_METRIC}}}"#),
            _ => format!(r#"{{"op":"remove","path":"/spec/metrics/{position}"}}"#),
        });
        let target = &autoscaler.spec.scale_target_ref;
        let mut pods =
            snapshot.pods.loaded_in_namespace(&autoscaler.metadata.namespace).iter().filter(
                |pod| {
                    let key = workloads::workload_key(snapshot, pod);
                    key.is_some_and(|key| key.kind == target.kind && key.name == target.name)
                },
            );
        let on_accelerators = unserved.iter().any(|(_, name)| is_accelerator(name))
            || pods.next().is_some_and(|pod| !accelerator_requests(pod).is_empty());
        let single = on_accelerators && autoscaler.spec.min_replicas.unwrap_or(1) < 2;
        Self {
            unserved_metric: unserved.first().map(|(_, name)| *name),
            metrics: changed.collect(),
            replicas: single
                .then(|| r#"{"op":"add","path":"/spec/minReplicas","value":2}"#.to_owned())
                .into_iter()
                .collect(),
        }
    }
}

fn check_autoscaler(
    snapshot: &Snapshot,
    autoscaler: &HorizontalPodAutoscaler,
    kubectl: &CommandBuilder,
) -> Vec<Finding> {
    let (meta, target) = (&autoscaler.metadata, &autoscaler.spec.scale_target_ref);
    let (name, namespace) = (meta.name.as_str(), meta.namespace.as_str());
    let failed_conditions =
        autoscaler.status.conditions.iter().filter(|condition| {
            *condition.status == "False" && *condition.reason != "ScalingDisabled"
        });
    let failed_conditions: Vec<String> = failed_conditions
        .map(|condition| {
            format!("{}=False, {}: {}", condition.kind, condition.reason, condition.message)
        })
        .collect();
    let patch = |operations: &[String], is_preview| {
        let action = repair::patch_autoscaler(snapshot, autoscaler, operations, is_preview);
        action.ok().map(|action| kubectl.script(action))
    };
    let mut findings = Vec::new();
    let corrections = AutoscalerPatch::for_autoscaler(snapshot, autoscaler);
    if let Some(metric) = corrections.unserved_metric {
        findings.push(
            hpa_finding(
                autoscaler,
                Code::HpaMetricUnsupported,
                format!("HPA {name} waits for the resource metric {metric}, which nothing serves"),
                "it never scales on that metric",
                "scale on an exporter's metric, such as DCGM's through prometheus-adapter",
                patch(&corrections.metrics, false),
            )
            .with_evidence(failed_conditions),
        );
    }
    let applied =
        meta.annotations.get_str(LAST_APPLIED_ANNOTATION).filter(|part| *part != SETS_REPLICAS);
    if let Some(version) = applied.or(meta.managed_fields.removed_api_version()) {
        let operations = [corrections.metrics.as_slice(), &corrections.replicas].concat();
        findings.push(hpa_finding(
            autoscaler,
            Code::HpaVersionRemoved,
            format!("HPA {name} was applied as {version}, which Kubernetes 1.26 no longer has"),
            "the next kubectl apply or helm upgrade with its manifest fails",
            "replace its manifest with the autoscaling/v2 form, which the command prints",
            match operations.is_empty() {
                true => Some(
                    kubectl.read_only_script(["get", "hpa", name, "-n", namespace, "-o", "yaml"]),
                ),
                false => patch(&operations, true),
            },
        ));
    }
    let kind = Kind::ALL.iter().copied().find(|kind| kind.info().kind == target.kind);
    let missing = match kind {
        Some(Kind::Deployment) => {
            matches!(snapshot.deployments.get(namespace, &target.name), Ok(None))
        }
        Some(Kind::StatefulSet) => {
            matches!(snapshot.stateful_sets.get(namespace, &target.name), Ok(None))
        }
        Some(Kind::ReplicaSet) => {
            matches!(snapshot.replica_sets.get(namespace, &target.name), Ok(None))
        }
        _ => false,
    };
    if missing {
        findings.push(hpa_finding(
            autoscaler,
            Code::HpaTargetMissing,
            format!(
                "HPA {name} scales {}/{}, which does not exist",
                target.kind.to_lowercase(),
                target.name
            ),
            "it does nothing",
            "correct its scaleTargetRef, or delete it",
            repair::delete_autoscaler(snapshot, autoscaler)
                .ok()
                .map(|action| kubectl.script(action)),
        ));
    }
    if !corrections.replicas.is_empty() {
        // The owner of an autoscaler, such as an InferenceService, would revert a patch.
        let (text, command) = match meta.controller() {
            Some(owner) => (
                format!(
                    "let {} {} run two, if there are accelerators for them",
                    owner.kind, owner.name
                ),
                None,
            ),
            None => (
                "let it run two, if there are accelerators for them".to_owned(),
                patch(&corrections.replicas, false),
            ),
        };
        findings.push(hpa_finding(
            autoscaler,
            Code::HpaMinOne,
            format!("HPA {name} can scale down to one replica"),
            "in quiet hours the loss of one node leaves none, until another has loaded its model",
            &text,
            command,
        ));
    }
    findings
}

fn hpa_finding(
    autoscaler: &HorizontalPodAutoscaler,
    code: Code,
    message: String,
    consequence: &str,
    advice: &str,
    command: Option<Script>,
) -> Finding {
    let meta = &autoscaler.metadata;
    let object = object_ref("HorizontalPodAutoscaler", &meta.namespace, &meta.name);
    new_finding(code, Severity::AtRisk, Certainty::Certain, object, message)
        .with_consequence(consequence)
        .with_remedy(Remedy::new(advice).with_command(command))
}

/// Returns whether another schedulable node has these accelerators free now.
fn has_free_elsewhere(snapshot: &Snapshot, node: &str, requested: &BTreeMap<String, i64>) -> bool {
    let placement = Placement::new(snapshot);
    let mut others = placement.nodes().filter(|other| other.name() != node && !other.is_cordoned());
    others.any(|other| {
        requested.iter().all(|(name, count)| {
            let (used, all) = other.usage(name);
            all - used >= *count
        })
    })
}
