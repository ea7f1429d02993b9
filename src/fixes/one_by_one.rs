//! Builds the `--one-by-one` command line, and the wait commands that must run between two drains.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::models::ReadyCount;
use crate::catalog::operators::{self, Recreation};
use crate::catalog::replicas::{Replicas, Wait, wait_minutes};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Deployment, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::WaitCondition;
use crate::document::kubectl::CommandBuilder;
use crate::document::preflight::{EvictionRow, WorkloadLoss};
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey, stateful_set};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::health::is_starting;
use crate::text::shell::shell_quote;

/// The least timeout of a wait. It is generous because loading a model can take a long time.
const MIN_WAIT_MINUTES: u32 = 30;

const READY_REPLICAS_JSONPATH: &str = "--for=jsonpath={.status.readyReplicas}";

/// Builds a command line that drains and uncordons each node in turn, once without and once with
/// a pause for the work before each uncordon.
///
/// Between nodes it waits for the affected workloads to recover. Otherwise the next drain would
/// take down more of their pods than predicted.
pub(crate) fn command_line_for_nodes(
    kubectl: &CommandBuilder,
    snapshot: &Snapshot,
    nodes: &[String],
    flags: &[String],
    waits: &[Vec<String>],
) -> (String, String) {
    let mut commands = Vec::new();
    let mut pauses = Vec::new();
    for (index, node) in nodes.iter().enumerate() {
        let drain = ["drain", node.as_str()].into_iter().chain(flags.iter().map(String::as_str));
        commands.push(kubectl.command_line(drain));
        let models = model_wait(kubectl, snapshot, &nodes[index..=index]);
        // The engines still answer until a reboot begins.
        let until = if models.is_some() { ", wait until it is up again" } else { "" };
        pauses.push((commands.len(), format!("Work on {node}{until}, then press Enter")));
        commands.push(kubectl.command_line(["uncordon", node]));
        commands.extend(waits.get(index).into_iter().flatten().cloned());
        if index + 1 < nodes.len() {
            commands.extend(models);
        }
    }
    let unattended = commands.join(" && ");
    for (index, prompt) in pauses.into_iter().rev() {
        let prompt = shell_quote(&prompt);
        commands.insert(index, format!("echo {prompt} && read -r _"));
    }
    (unattended, commands.join(" && "))
}

/// Builds the waits after each node but the last.
pub(crate) fn waits_between_nodes(
    kubectl: &CommandBuilder,
    nodes: &[String],
    evictions: &[EvictionRow],
    losses: &[WorkloadLoss],
    cluster: &Baseline<'_>,
) -> Vec<Vec<String>> {
    let waits = (1..nodes.len()).map(|next| {
        let evicted = evictions.iter().filter(|row| row.node == nodes[next - 1]);
        wait_commands(kubectl, &nodes[..next], evicted, losses, cluster)
    });
    waits.collect()
}

/// Builds the command that waits until GPUStack's models on some nodes answer again. A reboot also
/// stops those that the drain skips.
pub(crate) fn model_wait(
    kubectl: &CommandBuilder,
    snapshot: &Snapshot,
    nodes: &[String],
) -> Option<String> {
    let models = Replicas::of_gpustack(
        snapshot,
        nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node)),
    );
    let counts = models.iter().map(Replicas::model_count).filter(|count| count.replicas > 0);
    let counts: Vec<String> = counts.map(|count| count.to_string()).collect();
    (!counts.is_empty()).then(|| kubectl.command_to_await_models(&counts.join(",")))
}

/// The objects to wait for in one namespace.
#[derive(Default)]
struct WaitTargets {
    /// Workloads that `kubectl rollout status` supports.
    workloads: BTreeSet<WorkloadKey>,
    /// Workloads of which only the leader is Ready.
    leaders: BTreeSet<WorkloadKey>,
    /// Pods that are recreated under the same name.
    pods: BTreeSet<String>,
    /// Models that need more than the evicted pod, or whose pods get new names.
    models: BTreeSet<ReadyCount>,
}

/// Builds the commands that wait for the evicted pods to be Ready again after the nodes in
/// `drained` have been drained.
pub(crate) fn wait_commands<'r>(
    kubectl: &CommandBuilder,
    drained: &[String],
    evictions: impl Iterator<Item = &'r EvictionRow>,
    losses: &[WorkloadLoss],
    cluster: &Baseline<'_>,
) -> Vec<String> {
    let snapshot = cluster.snapshot();
    let mut moved: BTreeMap<&str, WaitTargets> = BTreeMap::new();
    for row in evictions.filter(|row| row.action.removes_pod()) {
        let targets = moved.entry(&row.namespace).or_default();
        match (wait_for(row, snapshot, losses), rollout_target(row, snapshot)) {
            // `model_wait` has them.
            (Wait::Engines, _) => {}
            (Wait::Status(count), _) => {
                // Its status may not show the eviction yet, so the new pod is awaited first.
                targets.pods.extend(same_name_pod_ref(row, snapshot));
                targets.models.insert(count);
            }
            (Wait::Leader, workload) => targets.leaders.extend(workload),
            (Wait::ReadyPods, Some(workload)) => _ = targets.workloads.insert(workload),
            (Wait::ReadyPods, None) => targets.pods.extend(same_name_pod_ref(row, snapshot)),
        }
    }
    let mut commands = Vec::new();
    for (namespace, moved) in moved {
        let minutes = wait_minutes(snapshot, &moved.workloads, WaitCondition::AnyReady);
        let timeout = format!("--timeout={}m", minutes.max(MIN_WAIT_MINUTES));
        let wait = |words: [&str; 2], objects: &[String]| {
            let words = words.into_iter().chain(objects.iter().map(String::as_str));
            kubectl.command_line(words.chain(["-n", namespace, &timeout]))
        };
        let (mut workloads, pods) = (Vec::new(), Vec::from_iter(moved.pods));
        for workload in moved.workloads {
            let until = match (
                ready_after_uncordon(losses, &workload),
                ready_count_to_wait_for(cluster, drained, &workload),
            ) {
                (Some(0), _) | (None, Some(0)) => continue,
                // The number that recover may depend on scheduling, so wait only for the field
                // to exist, which means that at least one is Ready.
                (Some(_), _) => READY_REPLICAS_JSONPATH.to_owned(),
                (None, Some(ready)) => format!("{READY_REPLICAS_JSONPATH}={ready}"),
                (None, None) => {
                    workloads.push(workload.kubectl_ref());
                    continue;
                }
            };
            commands.push(wait(["wait", &until], &[workload.kubectl_ref()]));
        }
        for workload in moved.leaders {
            commands.push(wait(["wait", READY_REPLICAS_JSONPATH], &[workload.kubectl_ref()]));
        }
        if !workloads.is_empty() {
            commands.push(wait(["rollout", "status"], &workloads));
        }
        if !pods.is_empty() {
            // Use one command per pod: given several that do not exist yet, kubectl waits for none.
            commands.extend(pods.chunks(1).map(|pod| wait(["wait", "--for=create"], pod)));
            commands.push(wait(["wait", "--for=condition=Ready"], &pods));
        }
        for ReadyCount { resource, field, count } in moved.models {
            let until = format!("--for=jsonpath={{.status.{field}}}={count}");
            commands.push(wait(["wait", &until], &[resource]));
        }
    }
    commands
}

/// Returns how to wait for a pod's workload. A count does not return if some replicas never recover.
fn wait_for(row: &EvictionRow, snapshot: &Snapshot, losses: &[WorkloadLoss]) -> Wait {
    let Some(replicas) = row.find_pod(snapshot).and_then(|pod| Replicas::of(snapshot, pod)) else {
        return Wait::ReadyPods;
    };
    let stays_short = |loss: &WorkloadLoss| {
        loss.matches_workload(&replicas.key) && loss.after_uncordon.most < loss.before
    };
    match replicas.wait() {
        Wait::Status(_) if losses.iter().any(stays_short) => Wait::ReadyPods,
        wait => wait,
    }
}

/// Returns `pod/NAME` if the pod is recreated under the same name.
fn same_name_pod_ref(row: &EvictionRow, snapshot: &Snapshot) -> Option<String> {
    let name = row.original_name();
    let pod = snapshot.pods.find(&row.namespace, name)?;
    let in_stateful_set =
        row.owner.as_ref().is_some_and(|owner| owner.kind == WorkloadKind::StatefulSet);
    let recreation = operators::identify_operator(snapshot, pod).map(|info| info.recreation());
    let returns = matches!(
        recreation,
        Some(Recreation::SameName | Recreation::AfterSwitchover | Recreation::AfterUncordon)
    );
    (in_stateful_set || returns).then(|| format!("pod/{name}"))
}

/// Returns the pod's workload if `kubectl rollout status` can wait for it.
fn rollout_target(row: &EvictionRow, snapshot: &Snapshot) -> Option<WorkloadKey> {
    let owner = row.owner.as_ref()?;
    let (kind, name) = match owner.kind {
        WorkloadKind::ReplicaSet => {
            let deployment = match snapshot.replica_sets.find(&row.namespace, &owner.name) {
                Some(controller) => controller.metadata.controller()?.name.clone(),
                None => {
                    // A replacement that is evicted again is looked up by the original pod's name.
                    let pod = snapshot.pods.find(&row.namespace, row.original_name())?;
                    let hash = pod.metadata.labels.get("pod-template-hash")?;
                    owner.name.strip_suffix(hash.as_str())?.strip_suffix('-')?.to_owned()
                }
            };
            (WorkloadKind::Deployment, deployment)
        }
        WorkloadKind::StatefulSet => {
            let set = snapshot.stateful_sets.find(&row.namespace, &owner.name);
            let supports_rollout_status =
                set.is_none_or(|set| set.spec.update_strategy.kind != "OnDelete");
            supports_rollout_status.then(|| (WorkloadKind::StatefulSet, owner.name.clone()))?
        }
        _ => return None,
    };
    Some(WorkloadKey { kind, namespace: row.namespace.clone(), name })
}

/// Returns how many replicas are Ready after the uncordon, if some never recover.
fn ready_after_uncordon(losses: &[WorkloadLoss], workload: &WorkloadKey) -> Option<i64> {
    let loss = losses.iter().find(|loss| loss.matches_workload(workload))?;
    (loss.after_uncordon.most < loss.before).then_some(loss.after_uncordon.most)
}

/// Returns the Ready count to wait for if `kubectl rollout status` may never finish, because a pod
/// is not Ready or the rollout is paused.
fn ready_count_to_wait_for(
    cluster: &Baseline<'_>,
    drained: &[String],
    workload: &WorkloadKey,
) -> Option<i64> {
    let (snapshot, WorkloadKey { kind, namespace, name }) = (cluster.snapshot(), workload);
    // Count pods, since the status dates from the snapshot and earlier steps may have changed it.
    let groups = cluster.workload_pods(workload);
    let pods =
        Vec::from_iter(groups.iter().flat_map(|group| &group.pods).map(|it| cluster.pod(it.index)));
    let unready = Vec::from_iter(
        pods.iter()
            .filter(|pod| !health::has_worked(pod) && !has_ready_sibling(pod, drained, &pods)),
    );
    let ready = i64::try_from(pods.len() - unready.len()).unwrap_or(i64::MAX);
    if *kind == WorkloadKind::StatefulSet {
        let desired = stateful_set::desired_replicas(snapshot.stateful_sets.find(namespace, name)?);
        let broken = unready.iter().any(|pod| !is_starting(snapshot, pod));
        return (broken && ready < desired).then_some(ready);
    }
    let Deployment { spec, status, .. } = snapshot.deployments.find(namespace, name)?;
    let desired = spec.replicas.unwrap_or(1);
    let ready = if pods.is_empty() { status.ready_replicas } else { ready };
    let is_rolling_out = groups.iter().filter(|group| !group.pods.is_empty()).count() > 1;
    if is_rolling_out && spec.paused {
        return Some(ready);
    }
    let stalls = is_rolling_out && !unready.is_empty();
    (stalls || status.replicas > 0 && ready < desired).then_some(ready.min(desired))
}

/// Returns whether the pod is on a drained node and has a Ready sibling with the same template.
///
/// The prediction for the next drain then assumes a Ready replacement, so it must be waited for.
fn has_ready_sibling(pod: &Pod, drained: &[String], siblings: &[&Pod]) -> bool {
    pod.node().is_some_and(|node| drained.iter().any(|name| name == node))
        && siblings
            .iter()
            .any(|other| health::has_worked(other) && workloads::same_template(pod, other))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::preflight::{CountRange, OwnerInfo, PodAction};
    use crate::kubernetes::testing::snapshot;
    use crate::render::documents::evicted_row;

    fn row(node: &str, kind: &str, owner: &str, pod: &str) -> EvictionRow {
        let mut row = evicted_row("app", owner, pod, "", &["x"]);
        row.node = node.to_owned();
        row.owner = Some(OwnerInfo { kind: kind.into(), name: owner.to_owned() });
        row
    }

    #[test]
    fn waits_for_moved_workloads_between_nodes() {
        let cluster = snapshot(
            r"
{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web-5d, namespace: app, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: api-7c-1, namespace: app, labels: {pod-template-hash: 7c}}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: old, namespace: app}, spec: {updateStrategy: {type: OnDelete}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: old-0, namespace: app}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kafka-1, namespace: app, ownerReferences: [{apiVersion: core.strimzi.io/v1, kind: StrimziPodSet, name: kafka, controller: true}]}}
",
        );
        let mut rows = vec![
            row("a", "ReplicaSet", "web-5d", "1"),
            row("a", "ReplicaSet", "web-5d", "2"),
            row("a", "ReplicaSet", "api-7c", "1"),
            row("a", "StatefulSet", "db", "0"),
            row("a", "StatefulSet", "old", "0"),
            row("a", "StrimziPodSet", "kafka", "1"),
            row("a", "Job", "once", "1"),
            row("a", "StatefulSet", "stays", "0"),
            row("b", "StatefulSet", "late", "0"),
            row("b", "ReplicaSet", "api-7c", "new"),
        ];
        rows[7].action = PodAction::Keep;
        rows[9].original_pod = Some("api-7c-1".to_owned());
        let (nodes, flags) = (["a", "b", "c"].map(str::to_owned), ["--force".to_owned()]);
        let kubectl = CommandBuilder::default();
        let waits = waits_between_nodes(&kubectl, &nodes, &rows, &[], &Baseline::new(&cluster));
        assert_eq!(
            command_line_for_nodes(&kubectl, &cluster, &nodes, &flags, &waits).0,
            "kubectl drain a --force && kubectl uncordon a \
                && kubectl rollout status deployment/api deployment/web statefulset/db -n app --timeout=30m \
                && kubectl wait --for=create pod/kafka-1 -n app --timeout=30m \
                && kubectl wait --for=create pod/old-0 -n app --timeout=30m \
                && kubectl wait --for=condition=Ready pod/kafka-1 pod/old-0 -n app --timeout=30m \
                && kubectl drain b --force && kubectl uncordon b \
                && kubectl rollout status deployment/api statefulset/late -n app --timeout=30m \
                && kubectl drain c --force && kubectl uncordon c"
        );
    }

    /// Builds the loss of a two-replica StatefulSet that has `ready` pods after the uncordon.
    fn stateful_set_loss(name: &str, ready: i64) -> WorkloadLoss {
        WorkloadLoss {
            starting: 0,
            role: None,
            quorum_loss: None,
            has_groups: false,
            kind: WorkloadKind::StatefulSet,
            namespace: "app".to_owned(),
            name: name.to_owned(),
            before: 2,
            desired: 2,
            lowest: 0,
            always_down: true,
            downtime_seconds: None,
            impact: Default::default(),
            after: CountRange::default(),
            after_uncordon: CountRange { least: ready, most: ready },
            gated: false,
            stops: None,
        }
    }

    #[test]
    fn does_not_wait_for_replicas_that_never_recover() {
        let names = ["whole", "half", "none"];
        let rows: Vec<EvictionRow> =
            names.iter().map(|name| row("a", "StatefulSet", name, "0")).collect();
        let losses = [
            stateful_set_loss("whole", 2),
            stateful_set_loss("half", 1),
            stateful_set_loss("none", 0),
        ];
        let cluster = snapshot("{apiVersion: v1, kind: Node, metadata: {name: a}}");
        assert_eq!(
            wait_commands(
                &CommandBuilder::default(),
                &[],
                rows.iter(),
                &losses,
                &Baseline::new(&cluster)
            ),
            [
                "kubectl wait '--for=jsonpath={.status.readyReplicas}' statefulset/half -n app \
                    --timeout=30m",
                "kubectl rollout status statefulset/whole -n app --timeout=30m"
            ]
        );
    }
}
