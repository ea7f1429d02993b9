//! Predicts whether the surge pods of a rolling update can start
//! (`pkg/controller/deployment/rolling.go`).
//!
//! A rollout first creates `maxSurge` extra pods while the old ones still run. A surge pod that
//! needs a host port may find it bound by an old pod or by any other pod on the node, such as a
//! DaemonSet pod, a static pod or a tenant's pod. If the old pods keep the new one off every node
//! and none of them may be deleted first, the rollout deadlocks.

use crate::cluster::ids::NodeId;
use crate::cluster::objects::{DaemonSet, Deployment, IntOrPercent, Pod, PodSpec};
use crate::cluster::snapshot::Snapshot;
use compact_str::CompactString;

use super::creation;
use super::host_ports::{self, BoundPort};
use super::preemption;
use super::scheduling::{self, Decision, Incoming, Occupant, Placement};

/// Label that distinguishes the pods of a Deployment's revisions.
const POD_TEMPLATE_HASH: &str = "pod-template-hash";

/// The predicted outcome of the first step of a Deployment's rollout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Surge {
    /// Nothing is known to block the first new pods, or an old pod is deleted first.
    Free,
    /// A surge pod may find its host port in use.
    Collides(Collision),
    /// The first new pod fits no node while the old pods run, and no old pod is deleted before it
    /// is Ready. Holds each node's name and rejection reason.
    Stalls(Vec<(String, String)>),
    /// The outcome depends on missing or undecidable data, described by the string.
    Unknown(String),
}

/// A host port conflict of a surge pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Collision {
    /// Whether the pod crash-loops because the scheduler cannot see the port. Otherwise it stays
    /// Pending.
    pub crashes: bool,
    /// Whether the port is in use on every eligible node, rather than on only some.
    pub certain: bool,
    /// Pods that hold the port on nodes that are eligible apart from the port, sorted by node and
    /// pod.
    pub taken: Vec<Taken>,
}

/// A host port held by a pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Taken {
    pub node: String,
    /// Namespace of the pod.
    pub namespace: String,
    /// Name of the pod.
    pub pod: String,
    /// Whether the pod belongs to the same Deployment. That includes other surge pods, which have
    /// no name yet.
    pub sibling: bool,
    /// The pod's binding of the port.
    pub port: BoundPort,
}

/// Resolves `maxSurge` and `maxUnavailable` to pod counts (`pkg/controller/deployment/util`,
/// ResolveFenceposts). Returns `None` for `Recreate` or an invalid percentage.
pub fn fenceposts(deployment: &Deployment) -> Option<(i64, i64)> {
    let strategy = &deployment.spec.strategy;
    if !matches!(strategy.kind.as_str(), "" | "RollingUpdate") {
        return None;
    }
    let wanted = deployment.spec.replicas.unwrap_or(1);
    // `maxSurge` rounds up and `maxUnavailable` rounds down. If both come to zero, upstream allows
    // one unavailable pod so that the rollout can progress.
    match (
        resolve_count(strategy.rolling_update.max_surge.as_ref(), wanted, 99)?,
        resolve_count(strategy.rolling_update.max_unavailable.as_ref(), wanted, 0)?,
    ) {
        (0, 0) => Some((0, 1)),
        posts => Some(posts),
    }
}

/// Resolves a count or a percentage of `wanted`, which defaults to 25%. `up` is 99 to round up, or
/// 0 to round down.
fn resolve_count(share: Option<&IntOrPercent>, wanted: i64, up: i64) -> Option<i64> {
    match share {
        None => Some((25 * wanted + up).div_euclid(100)),
        Some(IntOrPercent::Int(number)) => Some(*number),
        Some(IntOrPercent::Text(text)) => {
            let percent: i64 = text.strip_suffix('%')?.parse().ok()?;
            Some(percent.checked_mul(wanted)?.checked_add(up)?.div_euclid(100))
        }
    }
}

/// Cache of a placement that contains only one namespace's pods. Consecutive requests for the same
/// namespace reuse it.
#[derive(Debug)]
pub struct Alone<'a> {
    vacant: Placement<'a>,
    last: Option<(String, Placement<'a>)>,
}

impl<'a> Alone<'a> {
    /// Creates an empty cache.
    pub fn new(snapshot: &'a Snapshot) -> Self {
        Self { vacant: Placement::vacant(snapshot), last: None }
    }

    fn for_namespace(&mut self, namespace: &str) -> &Placement<'a> {
        let last = self.last.take().filter(|(last, _)| last == namespace);
        let (_, placement) = self.last.insert(last.unwrap_or_else(|| {
            let mut placement = self.vacant.clone();
            placement.bind_namespace(namespace);
            (namespace.to_owned(), placement)
        }));
        placement
    }
}

/// Predicts what blocks a rollout's surge pods, given the current `placement` and without cordoning
/// any node. `siblings` are the Deployment's unfinished pods.
pub fn surge(
    placement: &Placement<'_>,
    alone: &mut Alone<'_>,
    deployment: &Deployment,
    siblings: &[&Pod],
) -> Surge {
    let snapshot = placement.snapshot();
    let namespace = deployment.metadata.namespace.as_str();
    let wanted = deployment.spec.replicas.unwrap_or(1);
    let Some((surge, unavailable)) =
        fenceposts(deployment).filter(|(surge, _)| *surge > 0 && wanted > 0)
    else {
        return Surge::Free;
    };
    let ports = host_ports::bound(&deployment.spec.template.spec);
    if ports.is_empty() && unavailable > 0 {
        return Surge::Free;
    }
    let spec = creation::admitted(snapshot, namespace, &deployment.spec.template.spec);
    let mut labels = deployment.spec.template.metadata.labels.clone();
    labels.insert(POD_TEMPLATE_HASH.into(), CompactString::default());
    let pod = Incoming { namespace, labels: &labels, spec: &spec };
    // If a rollout is already stuck, remove its surge pods, since they are the ones being
    // predicted.
    let more = siblings.len().saturating_sub(usize::try_from(wanted).unwrap_or(0));
    let first: Vec<&Pod> = siblings.iter().copied().filter(|pod| !pod.ready()).take(more).collect();
    if !ports.is_empty() {
        let placement = without(placement, &first);
        if let Err(missing) = placement.nodes_known().and_then(|()| placement.pods_known()) {
            return Surge::Unknown(format!("who has which port: {missing}"));
        }
        // With `maxUnavailable` above zero, old pods are deleted at once, starting with those that
        // share a node with a new pod (`pkg/controller/controller_utils.go`,
        // `ActivePodsWithRanks`). Only the ports of other workloads can then conflict.
        let placement = if unavailable > 0 { without(&placement, siblings) } else { placement };
        let made = surge.saturating_add(unavailable).min(wanted);
        match first_collision(placement, &pod, &ports, siblings, made) {
            Surge::Free => {}
            found => return found,
        }
    }
    if unavailable > 0 {
        return Surge::Free;
    }
    stall_reasons(placement, alone, &deployment.spec.template.spec, &pod, siblings, &first)
        .map_or(Surge::Free, Surge::Stalls)
}

/// Returns each node's rejection reason if it is the old pods that keep the new pod off every node.
/// Ignores pods in other namespaces and the pod's volumes and devices, which can also block it but
/// need more data than this check reads.
fn stall_reasons(
    placement: &Placement<'_>,
    alone: &mut Alone<'_>,
    template: &PodSpec,
    pod: &Incoming<'_>,
    siblings: &[&Pod],
    first: &[&Pod],
) -> Option<Vec<(String, String)>> {
    let mut spec = template.clone();
    spec.volumes = Default::default();
    spec.resource_claims = Default::default();
    // The template only names its PriorityClass, so take the resolved value from an existing pod.
    spec.priority = spec.priority.or_else(|| siblings.first()?.spec.priority);
    let pod = Incoming { spec: &spec, ..*pod };
    // Fast path: a pod that fits among all pods also fits among fewer, unless it has required pod
    // affinity or spread constraints.
    let follows =
        !spec.affinity.pod_affinity.required_during_scheduling_ignored_during_execution.is_empty();
    let same = first.is_empty() || spec.topology_spread_constraints.is_empty();
    if !follows && same && scheduling::finds_place(placement, &pod, false) {
        return None;
    }
    let own = without(alone.for_namespace(pod.namespace), first);
    rejection_reasons(&own, &pod)
        .filter(|_| rejection_reasons(&without(&own, siblings), &pod).is_none())
}

/// Checks whether a DaemonSet's surge pod conflicts with the host port of the old pod on the same
/// node (`pkg/controller/daemon/update.go`). Returns `Some(true)` if it crash-loops, `Some(false)`
/// if it stays Pending because the port is declared, and `None` without a conflict.
pub fn beside_itself(set: &DaemonSet) -> Option<bool> {
    let strategy = &set.spec.update_strategy;
    let surges = match &strategy.rolling_update.max_surge {
        None => false,
        Some(IntOrPercent::Int(number)) => *number > 0,
        Some(IntOrPercent::Text(share)) => share
            .strip_suffix('%')
            .and_then(|text| text.parse().ok())
            .is_some_and(|percent: i64| percent > 0),
    };
    let spec = &set.spec.template.spec;
    let rolls = matches!(strategy.kind.as_str(), "" | "RollingUpdate");
    (rolls && surges && !host_ports::bound(spec).is_empty())
        .then(|| scheduling::node_ports::declared(spec).is_empty())
}

/// Returns a copy of the placement without these pods.
fn without<'a>(placement: &Placement<'a>, pods: &[&Pod]) -> Placement<'a> {
    let mut placement = placement.clone();
    for pod in pods {
        if let Some(node) = pod.node().and_then(|node| placement.index(node)) {
            placement.remove(node, &pod.metadata.namespace, &pod.metadata.name);
        }
    }
    placement
}

/// Returns each node's reason for rejecting the pod, or `None` if it may fit somewhere or preempt
/// another pod.
fn rejection_reasons(
    placement: &Placement<'_>,
    pod: &Incoming<'_>,
) -> Option<Vec<(String, String)>> {
    if scheduling::finds_place(placement, pod, true) {
        return None;
    }
    let decisions = scheduling::decide(placement, pod);
    if preemption::may_preempt(pod.spec)
        && !preemption::preemption_candidates(placement, &decisions, preemption::priority(pod.spec))
            .is_empty()
    {
        return None;
    }
    let nodes = placement.nodes().map(|node| node.name().to_owned());
    nodes
        .zip(decisions)
        .map(|(node, decision)| match decision {
            Decision::Refused(refusal) => Some((node, refusal.words)),
            Decision::Fits | Decision::Unknown(_) => None,
        })
        .collect()
}

/// Places the first `made` new pods one by one, and returns the first port conflict.
fn first_collision<'a>(
    mut placement: Placement<'a>,
    pod: &Incoming<'a>,
    ports: &[BoundPort],
    siblings: &[&Pod],
    made: i64,
) -> Surge {
    let mut spec_without_ports = pod.spec.clone();
    for container in spec_without_ports
        .containers
        .iter_mut()
        .chain(spec_without_ports.init_containers.iter_mut())
    {
        container.ports.clear();
    }
    let is_sibling =
        |name: &str| name.is_empty() || siblings.iter().any(|pod| pod.metadata.name == name);
    for turn in 0..made {
        match schedule_surge_pod(&placement, pod, &spec_without_ports, ports, &is_sibling) {
            // Only the first pod's conflict can be certain. Later ones depend on where the earlier
            // pods went.
            SurgeStep::Collides(collision) => {
                return Surge::Collides(Collision {
                    certain: collision.certain && turn == 0,
                    ..collision
                });
            }
            SurgeStep::Unknown(why) => return Surge::Unknown(why),
            SurgeStep::Nowhere => return Surge::Free,
            SurgeStep::Goes(node) => placement.bind(node, surge_pod(pod)),
        }
    }
    Surge::Free
}

/// The outcome of scheduling the next surge pod.
enum SurgeStep {
    Collides(Collision),
    Unknown(String),
    /// The pod stays Pending for a reason other than ports.
    Nowhere,
    /// The ports are free on every eligible node, of which this is one.
    Goes(NodeId),
}

/// Schedules one surge pod. `spec_without_ports` is its spec without declared ports.
fn schedule_surge_pod(
    placement: &Placement<'_>,
    pod: &Incoming<'_>,
    spec_without_ports: &PodSpec,
    ports: &[BoundPort],
    is_sibling: &dyn Fn(&str) -> bool,
) -> SurgeStep {
    let decisions = scheduling::decide(placement, pod);
    let fits = |decisions: &[Decision]| -> Vec<NodeId> {
        NodeId::all(decisions.len()).filter(|node| decisions[*node] == Decision::Fits).collect()
    };
    let open = fits(&decisions);
    let taken = |nodes: &[NodeId]| -> Vec<Taken> {
        let mut taken: Vec<Taken> = nodes
            .iter()
            .flat_map(|node| taken_on(placement, *node, pod.namespace, ports, is_sibling))
            .collect();
        taken.sort();
        taken
    };
    let crowded = open.iter().filter(|node| !taken(&[**node]).is_empty()).count();
    if crowded > 0 {
        return SurgeStep::Collides(Collision {
            crashes: true,
            certain: crowded == open.len()
                && decisions.iter().all(|decision| !matches!(decision, Decision::Unknown(_))),
            taken: taken(&open),
        });
    }
    if let Some(Decision::Unknown(why)) =
        decisions.iter().find(|decision| matches!(decision, Decision::Unknown(_)))
    {
        return SurgeStep::Unknown(why.to_string());
    }
    if let Some(node) = open.first() {
        return SurgeStep::Goes(*node);
    }
    let but_for_ports =
        fits(&scheduling::decide(placement, &Incoming { spec: spec_without_ports, ..*pod }));
    if but_for_ports.is_empty() {
        return SurgeStep::Nowhere;
    }
    SurgeStep::Collides(Collision { crashes: false, certain: true, taken: taken(&but_for_ports) })
}

fn taken_on(
    placement: &Placement<'_>,
    node: NodeId,
    namespace: &str,
    ports: &[BoundPort],
    is_sibling: &dyn Fn(&str) -> bool,
) -> Vec<Taken> {
    let state = &placement.node(node);
    let mut taken = Vec::new();
    for occupant in state.occupants().filter(|occupant| !occupant.terminating) {
        for port in host_ports::bound(occupant.spec) {
            if ports.iter().any(|wanted| host_ports::collide(wanted, &port)) {
                taken.push(Taken {
                    node: state.name().to_owned(),
                    namespace: occupant.namespace.to_owned(),
                    pod: occupant.name.to_owned(),
                    sibling: occupant.namespace == namespace && is_sibling(occupant.name),
                    port,
                });
            }
        }
    }
    taken
}

fn surge_pod<'a>(pod: &Incoming<'a>) -> Occupant<'a> {
    Occupant {
        namespace: pod.namespace,
        name: "",
        labels: pod.labels,
        spec: pod.spec,
        terminating: false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::{snapshot, without};

    const UNDECLARED: &str = "containers: [{name: c, args: [--http-endpoint=localhost:29652]}]";
    const DECLARED: &str = "containers: [{name: c, ports: [{containerPort: 29652}]}]";
    const SPREAD: &str = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: host, \
        whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: x}}}]";

    /// Builds a Deployment with one pod on each of the first `replicas` nodes, and appends `more`.
    fn cluster(nodes: &[&str], replicas: usize, strategy: &str, spec: &str, more: &str) -> String {
        let spec = format!("{{hostNetwork: true, {spec}}}");
        let mut text = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: x, namespace: d}}\nspec: \
                {{replicas: {replicas}, strategy: {{{strategy}}}, template: {{metadata: {{labels: \
                {{app: x}}}}, spec: {spec}}}}}\n---\napiVersion: apps/v1\nkind: \
                ReplicaSet\nmetadata: {{name: x-1, namespace: d, ownerReferences: [{{apiVersion: \
                apps/v1, kind: Deployment, name: x, controller: true}}]}}\n"
        );
        for node in nodes {
            text += &format!(
                "---\napiVersion: v1\nkind: Node\nmetadata: {{name: {node}, labels: {{host: \
                    {node}}}}}\nstatus: {{allocatable: {{cpu: 4, memory: 8Gi, pods: 10}}}}\n"
            );
        }
        for (index, node) in nodes.iter().take(replicas).enumerate() {
            let spec = spec.replacen('{', &format!("{{nodeName: {node}, "), 1);
            text += &format!(
                "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: x-1-{index}, namespace: d, \
                    labels: {{app: x}}, ownerReferences: [{{apiVersion: apps/v1, kind: \
                    ReplicaSet, name: x-1, controller: true}}]}}\nspec: {spec}\n"
            );
        }
        text + more
    }

    /// Summarizes the outcome as `free`, `? <reason>`, or the conflict and the pods involved.
    fn outcome(text: &str) -> String {
        let snapshot = snapshot(text);
        describe(first(&snapshot))
    }

    fn first(snapshot: &Snapshot) -> Surge {
        let own = |pod: &&Pod| pod.metadata.controller().is_some_and(|owner| owner.name == "x-1");
        let siblings: Vec<&Pod> = snapshot.pods.seen().iter().filter(own).collect();
        let (placement, mut alone) = (Placement::new(snapshot), Alone::new(snapshot));
        surge(&placement, &mut alone, &snapshot.deployments.seen()[0], &siblings)
    }

    fn describe(surge: Surge) -> String {
        match surge {
            Surge::Free => "free".to_owned(),
            Surge::Unknown(why) => format!("? {why}"),
            Surge::Stalls(refusals) => {
                let refusals = refusals.iter().map(|(node, why)| format!("{node} {why}"));
                format!("stalls: {}", refusals.collect::<Vec<_>>().join(", "))
            }
            Surge::Collides(collision) => format!(
                "{} {}: {}",
                if collision.certain { "surely" } else { "maybe" },
                if collision.crashes { "crashes" } else { "Pending" },
                collision
                    .taken
                    .iter()
                    .map(|taken| format!(
                        "{} {}{}",
                        taken.node,
                        taken.pod,
                        if taken.sibling { "" } else { "!" }
                    ))
                    .collect::<Vec<_>>()
                    .join(", ")
            ),
        }
    }

    #[test]
    fn two_replicas_on_two_nodes_leave_no_port_free() {
        for spec in [UNDECLARED.to_owned(), format!("{UNDECLARED}, {SPREAD}")] {
            assert_eq!(
                outcome(&cluster(&["a", "b"], 2, "", &spec, "")),
                "surely crashes: a x-1-0, b x-1-1"
            );
        }
        assert_eq!(
            outcome(&cluster(&["a", "b"], 2, "", DECLARED, "")),
            "surely Pending: a x-1-0, b x-1-1"
        );
        // If a new pod already crash-loops, the old pod is reported as holding the port.
        let new = format!(
            "status: {{conditions: [{{type: Ready, status: 'True'}}]}}\n---\napiVersion: \
                v1\nkind: Pod\nmetadata: {{name: x-1-1, namespace: d, labels: {{app: x}}, \
                ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: x-1, controller: \
                true}}]}}\nspec: {{nodeName: a, hostNetwork: true, {UNDECLARED}}}\n"
        );
        assert_eq!(outcome(&cluster(&["a"], 1, "", UNDECLARED, &new)), "surely crashes: a x-1-0");
    }

    #[test]
    fn third_node_helps_only_if_the_scheduler_must_use_it() {
        let three =
            |spec: &str| outcome(&cluster(&["a", "b", "c"], 2, "type: RollingUpdate", spec, ""));
        assert_eq!(three(UNDECLARED), "maybe crashes: a x-1-0, b x-1-1");
        assert_eq!(three(&format!("{UNDECLARED}, {SPREAD}")), "free");
        assert_eq!(three(DECLARED), "free");
        let by_revision = SPREAD.replace("maxSkew", "matchLabelKeys: [pod-template-hash], maxSkew");
        assert_eq!(
            three(&format!("{UNDECLARED}, {by_revision}")),
            "maybe crashes: a x-1-0, b x-1-1"
        );
    }

    #[test]
    fn max_unavailable_frees_the_ports_of_old_pods() {
        let rolling = |surge: &str, unavailable: &str| {
            format!("rollingUpdate: {{maxSurge: {surge}, maxUnavailable: {unavailable}}}")
        };
        for strategy in ["type: Recreate".to_owned(), rolling("0", "1"), rolling("0%", "10%")] {
            assert_eq!(
                outcome(&cluster(&["a", "b"], 2, &strategy, UNDECLARED, "")),
                "free",
                "{strategy}"
            );
        }
        // The first new pod can go anywhere, but the second may land on the same node.
        assert_eq!(
            outcome(&cluster(&["a", "b"], 2, &rolling("1", "1"), UNDECLARED, "")),
            "maybe crashes: a "
        );
        assert_eq!(outcome(&cluster(&["a", "b"], 2, &rolling("1", "1"), DECLARED, "")), "free");
        assert_eq!(outcome(&cluster(&["a"], 1, &rolling("1", "1"), UNDECLARED, "")), "free");
        assert_eq!(outcome(&cluster(&["a"], 1, "", UNDECLARED, "")), "surely crashes: a x-1-0");
        // The first pod starts without conflict, so the second pod's conflict is not certain.
        assert_eq!(
            outcome(&cluster(&["a"], 2, &rolling("1", "1"), UNDECLARED, "")),
            "maybe crashes: a "
        );
        assert_eq!(outcome(&cluster(&["a", "b"], 0, "", UNDECLARED, "")), "free");
    }

    #[test]
    fn ports_of_other_workloads_conflict() {
        for more in [
            "metadata: {name: other, namespace: e, ownerReferences: [{apiVersion: apps/v1, kind: \
                DaemonSet, name: o, controller: true}]}",
            "metadata: {name: other, namespace: e, annotations: {kubernetes.io/config.mirror: x}}",
            "metadata: {name: other, namespace: e}",
            "metadata: {name: other, namespace: d}",
        ] {
            let pod = format!(
                "---\napiVersion: v1\nkind: Pod\n{more}\nspec: {{nodeName: c, hostNetwork: true, \
                    containers: [{{name: c, args: [--port, '29652']}}]}}\n"
            );
            let three = |spec: &str, strategy: &str| {
                outcome(&cluster(&["a", "b", "c"], 2, strategy, spec, &pod))
            };
            assert_eq!(
                three(&format!("{UNDECLARED}, {SPREAD}"), ""),
                "surely crashes: c other!",
                "{more}"
            );
            assert_eq!(
                three(UNDECLARED, "rollingUpdate: {maxUnavailable: 1}"),
                "maybe crashes: c other!",
                "{more}"
            );
            assert_eq!(
                three(UNDECLARED, "rollingUpdate: {maxSurge: 0, maxUnavailable: 1}"),
                "free",
                "{more}"
            );
        }
    }

    #[test]
    fn portless_or_unschedulable_pods_do_not_collide() {
        assert_eq!(outcome(&cluster(&["a"], 1, "", "containers: [{name: c}]", "")), "free");
        let large = "containers: [{name: c, args: [--port=1], resources: {requests: {cpu: 5}}}]";
        assert_eq!(outcome(&cluster(&["a"], 1, "", large, "")), "free");
    }

    #[test]
    fn unread_pods_or_nodes_give_unknown() {
        let text = cluster(&["a", "b"], 2, "", UNDECLARED, "");
        let unread = without(&[crate::cluster::kinds::Kind::Pod], &text);
        assert!(describe(first(&unread)).starts_with("? who has which port"));
        let unread = without(&[crate::cluster::kinds::Kind::Node], &text);
        assert!(describe(first(&unread)).starts_with("? who has which port"));
        let none = cluster(&["a"], 0, "rollingUpdate: {maxSurge: 1}", UNDECLARED, "");
        assert_eq!(describe(first(&without(&[crate::cluster::kinds::Kind::Pod], &none))), "free");
        let other = cluster(&["a", "b"], 2, "", &format!("schedulerName: x, {UNDECLARED}"), "");
        assert_eq!(outcome(&other), "? what scheduler x decides");
    }

    #[test]
    fn rollout_stalls_when_old_pods_block_the_new_one() {
        let apart = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: \
            [{topologyKey: host, labelSelector: {matchLabels: {app: x}}}]}}";
        let said_of = |nodes: &[&str], strategy: &str, spec: &str, more: &str| {
            outcome(&cluster(
                nodes,
                2,
                strategy,
                &format!("containers: [{{name: c}}], {spec}"),
                more,
            ))
        };
        let why = "node(s) didn't match pod anti-affinity rules";
        assert_eq!(said_of(&["a", "b"], "", apart, ""), format!("stalls: a {why}, b {why}"));
        assert_eq!(said_of(&["a", "b", "c"], "", apart, ""), "free");
        for strategy in [
            "type: Recreate",
            "rollingUpdate: {maxUnavailable: 1}",
            "rollingUpdate: {maxSurge: 0, maxUnavailable: 1}",
        ] {
            assert_eq!(said_of(&["a", "b"], strategy, apart, ""), "free");
        }
        // A hard spread constraint blocks the pod only if some domain stays empty.
        assert_eq!(said_of(&["a", "b"], "", SPREAD, ""), "free");
        let empty = "---\napiVersion: v1\nkind: Node\nmetadata: {name: c, labels: {host: \
            c}}\nspec: {taints: [{key: k, effect: NoSchedule}]}\n";
        let why = "node(s) didn't match pod topology spread constraints";
        assert_eq!(
            said_of(&["a", "b"], "", SPREAD, empty),
            format!("stalls: a {why}, b {why}, c node(s) had untolerated taint(s): k:NoSchedule")
        );
        for counts_less in ["nodeTaintsPolicy: Honor", "matchLabelKeys: [pod-template-hash]"] {
            let spread = SPREAD.replace("maxSkew", &format!("{counts_less}, maxSkew"));
            assert_eq!(said_of(&["a", "b"], "", &spread, empty), "free", "{counts_less}");
        }
        // Capacity held by the old pods also stalls it. A pod that would not fit without them
        // either is not a rollout problem.
        let large = |cpu: &str| {
            format!("containers: [{{name: c, resources: {{requests: {{cpu: {cpu}}}}}}}]")
        };
        assert_eq!(outcome(&cluster(&["a"], 1, "", &large("3"), "")), "stalls: a Insufficient cpu");
        assert_eq!(outcome(&cluster(&["a"], 1, "", &large("2"), "")), "free");
        assert_eq!(outcome(&cluster(&["a"], 1, "", &large("5"), "")), "free");
        let lesser = "---\napiVersion: v1\nkind: Pod\nmetadata: {name: o, namespace: e}\nspec: \
            {nodeName: a, priority: -1, containers: [{name: c, resources: {requests: {cpu: \
            2}}}]}\n";
        assert_eq!(outcome(&cluster(&["a"], 1, "", &large("2"), lesser)), "free");
        // Other pods count only within the namespace, whose pods are always read.
        let equal = lesser.replace("-1", "0");
        assert_eq!(outcome(&cluster(&["a"], 1, "", &large("2"), &equal)), "free");
        assert_eq!(
            outcome(&cluster(
                &["a"],
                1,
                "",
                &large("2"),
                &equal.replace("namespace: e", "namespace: d")
            )),
            "stalls: a Insufficient cpu"
        );
    }

    #[test]
    fn daemon_set_conflicts_with_itself_only_with_max_surge() {
        let beside = |surge: &str| {
            let strategy = format!("{{type: RollingUpdate, rollingUpdate: {{maxSurge: {surge}}}}}");
            let set = format!(
                "{{spec: {{updateStrategy: {strategy}, template: {{spec: {{hostNetwork: true, \
                    {UNDECLARED}}}}}}}}}"
            );
            beside_itself(&serde_saphyr::from_str(&set).unwrap())
        };
        for (surge, crashes) in [("0", None), ("1", Some(true)), ("0%", None), ("10%", Some(true))]
        {
            assert_eq!(beside(surge), crashes, "{surge}");
        }
    }

    #[test]
    fn percentages_round_like_the_deployment_controller() {
        let posts = |replicas: usize, strategy: &str| {
            fenceposts(&snapshot(&cluster(&[], replicas, strategy, "", "")).deployments.seen()[0])
        };
        assert_eq!(posts(3, ""), Some((1, 0)));
        assert_eq!(posts(5, ""), Some((2, 1)));
        assert_eq!(posts(3, "rollingUpdate: {maxSurge: 100%, maxUnavailable: 50%}"), Some((3, 1)));
        assert_eq!(posts(3, "rollingUpdate: {maxSurge: 0, maxUnavailable: 10%}"), Some((0, 1)));
        assert_eq!(posts(3, "rollingUpdate: {maxSurge: x}"), None);
        assert_eq!(posts(3, "type: Recreate"), None);
    }
}
