//! Words each root cause, with the step that repairs it or shows more.

use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{object_ref, workload_ref};
use crate::cluster::objects::{Node, Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::{Advice, Finding, ObjectRef, Remedy};
use crate::document::kubectl::CommandBuilder;
use crate::document::origin::{Fault, Origin};
use crate::document::phrasing::{describe_nodes, format_age, singular_or_plural};
use crate::document::risk::Cause;
use crate::fixes::{lasting, repair, scale};
use crate::kubernetes::clock;
use crate::kubernetes::crash_loops;
use crate::kubernetes::health::{self, Activity, PodFault, StartStep};
use crate::kubernetes::missing_config::MissingConfig;
use crate::kubernetes::node_defects::{self, NodeDefect};
use crate::kubernetes::registries::FailedPull;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::health::WorkloadPods;

use super::diagnosis::WorkloadState;

pub(super) struct RootCause {
    pub fault: Fault,
    /// The object to repair.
    pub object: ObjectRef,
    /// The subject of the clause that describes the cause, such as `web`.
    pub subject: String,
    /// The rest of that clause, such as `is scaled to 0`.
    pub predicate: String,
    /// Whether it lasts until somebody acts.
    pub is_stuck: bool,
    /// Whether no time shows if it is stuck or only starting, as in older snapshots.
    pub is_undated: bool,
    pub is_isolated: bool,
    pub lacks_ready_pods: bool,
    /// Whether a change of the workload's template may repair it.
    pub is_in_template: bool,
    pub evidence: Option<String>,
    pub advice: Advice,
}

/// Returns a step in words, with a command that shows more.
pub(super) fn inspect(facts: &ClusterFacts<'_>, text: impl Into<String>, args: &[&str]) -> Remedy {
    Remedy::new(text).with_command(facts.kubectl.read_only_script(args.iter().copied()))
}

impl RootCause {
    pub(super) fn new(
        fault: Fault,
        object: ObjectRef,
        predicate: impl Into<String>,
        advice: impl Into<Advice>,
    ) -> Self {
        Self {
            fault,
            subject: object.name.clone(),
            object,
            predicate: predicate.into(),
            is_stuck: true,
            is_undated: false,
            is_isolated: false,
            lacks_ready_pods: false,
            is_in_template: matches!(
                fault,
                Fault::Image | Fault::Config | Fault::Crash | Fault::Unready
            ),
            evidence: None,
            advice: advice.into(),
        }
    }

    pub(super) fn in_workload(
        state: &WorkloadState<'_, '_>,
        fault: Fault,
        predicate: impl Into<String>,
        advice: impl Into<Advice>,
    ) -> Self {
        let cause = Self::new(fault, workload_ref(&state.key), predicate, advice);
        Self { is_isolated: state.is_isolated(), lacks_ready_pods: !state.is_complete(), ..cause }
    }

    pub(super) fn node_down(facts: &ClusterFacts<'_>, node: &str) -> Self {
        let found = facts.snapshot.nodes.find("", node);
        let (predicate, text) = match found.and_then(health::reported_fault) {
            _ if found.is_some_and(|node| health::is_joining(facts.snapshot, node)) => {
                ("is still joining".to_owned(), format!("wait until {node} is Ready"))
            }
            Some(message) => (
                format!("is NotReady ({})", message.clause()),
                format!("repair what the kubelet of {node} reports"),
            ),
            None => ("is NotReady".to_owned(), describe_return(facts.snapshot, node)),
        };
        let remedy = inspect(facts, text, &["describe", "node", node]);
        Self::new(Fault::NodeDown, object_ref("Node", "", node), predicate, remedy)
    }

    fn defective_node(facts: &ClusterFacts<'_>, node: &str, defect: NodeDefect<'_>) -> Self {
        let (predicate, step) = match defect {
            NodeDefect::CrashLoops => (
                "has only pods that crash-loop, although they work elsewhere".to_owned(),
                format!("drain {node}, and find out why no pod runs there"),
            ),
            NodeDefect::NoSandboxes => (
                "starts no new pod, although they run elsewhere".to_owned(),
                format!("check the container runtime and the network plugin of {node}"),
            ),
            NodeDefect::Agent(agent) => (
                format!("starts no new pod, probably because {} fails there", agent.metadata.name),
                format!("repair pod {}/{}", agent.metadata.namespace, agent.metadata.name),
            ),
        };
        let found = facts.snapshot.nodes.find("", node);
        let remedy = if found.is_some_and(|node| node.spec.unschedulable) {
            inspect(facts, step, &["describe", "node", node])
        } else {
            Remedy::new(format!("cordon {node}, so that it takes no new pod. Then {step}"))
                .with_command(facts.kubectl.script(repair::cordon([node])))
        };
        Self::new(Fault::NodeCondition, object_ref("Node", "", node), predicate, remedy)
    }

    pub(super) fn cordon(state: &WorkloadState<'_, '_>, first: &Node, nodes: &[&Node]) -> Self {
        let names: Vec<String> = nodes.iter().map(|node| node.metadata.name.clone()).collect();
        let (is, names) = (singular_or_plural(names.len(), "is", "are"), describe_nodes(&names));
        let wait =
            Remedy::new(format!("let the drain of {names} finish. `stuck` shows what holds it"));
        let cause = Self::new(
            Fault::Cordon,
            object_ref("Node", "", &first.metadata.name),
            format!("has a Pending pod, because {names} {is} cordoned"),
            Advice::fix_or(repair::lift_cordons(state.facts.snapshot, nodes), wait),
        );
        Self { subject: state.key.name.clone(), ..cause }
    }

    pub(super) fn scaled_to_zero(state: &WorkloadState<'_, '_>) -> Self {
        let advice: Advice = match scale::from_zero(state.facts.fixes(), &state.key) {
            Ok(fix) => fix.into(),
            Err(blocker) => Remedy::new(format!(
                "scale {} up through its owner, because {blocker}",
                state.key.name
            ))
            .into(),
        };
        Self::in_workload(state, Fault::ScaledToZero, "is scaled to 0", advice)
    }

    pub(super) fn missing_from_files(state: &WorkloadState<'_, '_>) -> Self {
        let remedy = Remedy::new(
            "capture the cluster again, or omit --complete if the files lack some pods",
        );
        Self::in_workload(state, Fault::NotCreated, "has no pod in the files", remedy)
    }

    /// `symptom` is a predicate of the workload, such as `has a Pending pod`.
    pub(super) fn pressure(
        state: &WorkloadState<'_, '_>,
        symptom: &str,
        node: &Node,
        condition: &str,
    ) -> Self {
        let name = node.metadata.name.as_str();
        let remedy = inspect(
            state.facts,
            format!("end the {condition} of {name}"),
            &["describe", "node", name],
        );
        let predicate = format!("{symptom}, because {name} has {condition}");
        Self {
            subject: state.key.name.clone(),
            ..Self::new(Fault::NodePressure, object_ref("Node", "", name), predicate, remedy)
        }
    }

    /// Returns the cause of a workload whose pods show no fault.
    pub(super) fn starting(state: &WorkloadState<'_, '_>, pod: Option<&Pod>) -> Self {
        let (facts, key) = (state.facts, &state.key);
        let (predicate, remedy) = match pod {
            Some(pod) => {
                let text = "wait for its pod, or fix what keeps it from becoming Ready";
                ("is not Ready", describe_pod(facts, text, pod))
            }
            None if let Some(old) = state.pods.iter().find(|pod| state.is_being_replaced(pod)) => {
                let text =
                    format!("wait until {} has stopped and is Ready again", old.metadata.name);
                ("has no new pod yet", describe_pod(facts, text, old))
            }
            None => {
                let args = ["describe", &key.kubectl_ref(), "-n", &key.namespace];
                let text = "wait for its new pods, or fix what keeps it from creating them";
                ("has no new pod yet", inspect(facts, text, &args))
            }
        };
        let is_undated = match pod {
            Some(pod) if pod.node().is_some() => {
                health::activity(facts.snapshot, pod) == Activity::Undated
            }
            Some(pod) => !health::is_queued(pod) && clock::now(facts.snapshot).is_none(),
            None => {
                clock::now(facts.snapshot).is_none()
                    && state.pods.iter().any(|pod| pod.metadata.is_terminating())
            }
        };
        Self {
            is_stuck: false,
            is_undated,
            ..Self::in_workload(state, Fault::Starting, predicate, remedy)
        }
    }

    pub(super) fn of_pod(state: &WorkloadState<'_, '_>, pod: &Pod, fault: PodFault<'_>) -> Self {
        let (facts, name) = (state.facts, &state.key.name);
        let (fault, predicate, step) = match fault {
            PodFault::NodeDown { node } => return Self::node_down(facts, node),
            PodFault::HostPort => return Self::host_port(state, pod),
            _ if let Some(node) = pod.node()
                && let Some(defect) = node_defects::find(facts.snapshot, node)
                && defect.explains(facts.snapshot, pod) =>
            {
                return Self::defective_node(facts, node, defect);
            }
            PodFault::Crash { container }
                if let Some((probe, limit)) =
                    crash_loops::killing_probe(facts.snapshot, pod, container) =>
            {
                (
                    Fault::Crash,
                    format!(
                        "is probably restarted by its {probe} probe, which allows {limit} s for a start"
                    ),
                    format!(
                        "give container {container} of {name} a startup probe that allows its whole start"
                    ),
                )
            }
            PodFault::Image { container }
                if let Some(pull) = FailedPull::of(facts.snapshot, pod, container) =>
            {
                let (step, FailedPull { registry, error }) = (pull.step(), pull);
                let predicate = format!("cannot pull from {registry} ({error})");
                let remedy = describe_pod(facts, step, pod);
                let cause = Self::in_workload(state, Fault::Image, predicate, remedy);
                let object = object_ref("Registry", "", registry);
                return Self { object, is_in_template: false, ..cause };
            }
            PodFault::Crash { container } => {
                let exit = crash_loops::find(facts.snapshot, pod)
                    .and_then(crash_loops::describe_last_exit);
                let mut predicate = "crash-loops".to_owned();
                if health::is_init_container(pod, container) {
                    predicate.push_str(&format!(" in init container {container}"));
                }
                predicate.extend(exit.map(|exit| format!(" ({exit})")));
                return Self::in_workload(
                    state,
                    Fault::Crash,
                    predicate,
                    crash_remedy(facts.kubectl, name, pod, container),
                );
            }
            PodFault::Image { container } => {
                let mut containers = pod.spec.containers.iter().chain(&pod.spec.init_containers);
                let spec = containers.find(|spec| spec.name == container);
                let image =
                    spec.map_or("its image".to_owned(), |spec| format!("image {}", spec.image));
                let step = format!("correct the image of {name}, or its access to the registry");
                let mut predicate = format!("cannot pull {image}");
                if let Some(waiting) = health::waiting_state(pod, container)
                    && !matches!(waiting.reason.as_str(), "ErrImagePull" | "ImagePullBackOff")
                {
                    predicate.push_str(&format!(" ({})", waiting.reason));
                }
                (Fault::Image, predicate, step)
            }
            PodFault::Config { container } => {
                let why = health::waiting_state(pod, container).map(|waiting| {
                    if waiting.message.is_empty() {
                        waiting.reason.to_string()
                    } else {
                        waiting.message.clause()
                    }
                });
                let predicate = format!("cannot start a container ({})", why.unwrap_or_default());
                if let Some(missing) = MissingConfig::reported_by(facts.snapshot, pod) {
                    let Remedy { text, broken_object, .. } =
                        repair::of_never_ready(&missing.keeps_from_starting());
                    let remedy = Remedy { broken_object, ..describe_pod(facts, text, pod) };
                    return Self::in_workload(state, Fault::Config, predicate, remedy);
                }
                let step = format!("create what is missing, or fix the configuration of {name}");
                (Fault::Config, predicate, step)
            }
            PodFault::Unschedulable => return super::pending::cause(state, pod, true),
            PodFault::Unready => return Self::unready(state, pod),
            PodFault::Terminating => (
                Fault::Terminating,
                "has a pod that stays Terminating".to_owned(),
                match pod.metadata.finalizers.first() {
                    Some(finalizer) => {
                        format!("repair the controller that removes finalizer {finalizer}")
                    }
                    None => format!("find out why the kubelet cannot stop {}", pod.metadata.name),
                },
            ),
        };
        Self::in_workload(state, fault, predicate, describe_pod(facts, step, pod))
    }

    /// Returns the cause of a pod that shows no error, and has not become Ready.
    fn unready(state: &WorkloadState<'_, '_>, pod: &Pod) -> Self {
        let (facts, (namespace, name)) = (state.facts, pod.key());
        let seconds = health::seconds_unready(facts.snapshot, pod);
        let age =
            seconds.map(|seconds| format!(" for {}", format_age(seconds))).unwrap_or_default();
        let logs = |step: String, container: &str| {
            inspect(facts, step, &["logs", name, "-n", namespace, "-c", container, "--tail=50"])
        };
        let events = || describe_pod(facts, format!("fix what the events of {name} report"), pod);

        let (predicate, remedy) = match health::start_step(pod) {
            StartStep::Init(container) => (
                format!("has waited{age} for init container {container}"),
                logs(format!("fix what init container {container} of {name} waits for"), container),
            ),
            StartStep::Waiting(waiting) => {
                let mut predicate = format!("has been in {}{age}", waiting.reason);
                if !waiting.message.is_empty() {
                    predicate.push_str(&format!(" ({})", waiting.message.clause()));
                }
                (predicate, events())
            }
            StartStep::Probe(container) => (
                format!("runs, but has not passed its readiness probe{age}"),
                logs(
                    format!("fix what makes container {container} of {name} fail that probe"),
                    container,
                ),
            ),
            StartStep::Gate(gate) => (
                format!("has waited{age} for its readiness gate {gate}"),
                describe_pod(facts, "repair the controller that sets that gate", pod),
            ),
            StartStep::Unreported => (format!("has not been Ready{age}"), events()),
        };
        let cause = Self::in_workload(state, Fault::Unready, predicate, remedy);
        Self { subject: format!("pod {name}"), ..cause }
    }

    fn host_port(state: &WorkloadState<'_, '_>, pod: &Pod) -> Self {
        let (facts, key) = (state.facts, &state.key);
        let taken = health::taken_host_port(facts.snapshot, pod);
        // In a rollout, the old pod holds the port only until it has stopped.
        let Some((port, holder)) = taken.filter(|(_, holder)| !holder.metadata.is_terminating())
        else {
            return Self::starting(state, Some(pod));
        };

        let node = pod.node().unwrap_or_default();
        let (holder, advice) = if state.pods.iter().any(|own| own.key() == holder.key()) {
            let step = format!("give each replica of {} a node of its own, or run fewer", key.name);
            let fix = lasting::for_shared_port(facts.fixes(), key);
            ("another replica", Advice::fix_or(fix, Remedy::new(step)))
        } else {
            let step = format!("keep {} off {node}, or change one of the two ports", key.name);
            (holder.metadata.name.as_str(), Remedy::new(step).into())
        };
        let predicate =
            format!("crash-loops on {node}, where {holder} holds host port {}", port.port);
        Self::in_workload(state, Fault::HostPort, predicate, advice)
    }

    /// Returns the cause as a clause that follows one about the workload `named`.
    pub(super) fn describe(&self, named: Option<&str>) -> String {
        let subject = if named == Some(&self.subject) { "it" } else { &self.subject };
        format!("{subject} {}", self.predicate)
    }

    pub(super) fn is_about(&self, name: &str) -> bool {
        self.subject == name
    }

    /// Appends the cause to the message of a finding, and links the two.
    pub(super) fn explain(&self, finding: Finding, workloads: &[WorkloadKey]) -> Finding {
        let named = finding.object.is_workload().then_some(finding.object.name.as_str());
        let why = self.describe(named);
        self.link(finding.because(why), workloads)
    }

    /// Gives a finding about these workloads this cause, and its repair.
    pub(super) fn link(&self, mut finding: Finding, workloads: &[WorkloadKey]) -> Finding {
        finding.cause = Some(Cause::Broken(self.fault));
        finding.origin = Some(Box::new(Origin {
            fault: self.fault,
            object: self.object.clone(),
            workloads: workloads.iter().map(workload_ref).collect(),
            is_isolated: self.is_isolated,
            lacks_ready_pods: self.lacks_ready_pods,
            is_consequence: false,
        }));
        finding.evidence.extend(self.evidence.clone());
        finding.with_remedy(self.advice.clone())
    }
}

pub(super) fn describe_pod(facts: &ClusterFacts<'_>, text: impl Into<String>, pod: &Pod) -> Remedy {
    let (namespace, name) = pod.key();
    inspect(facts, text, &["describe", "pod", name, "-n", namespace])
}

pub(super) fn crash_remedy(
    kubectl: &CommandBuilder,
    workload: &str,
    pod: &Pod,
    container: &str,
) -> Remedy {
    let mut statuses =
        pod.status.container_statuses.iter().chain(&pod.status.init_container_statuses);
    let exit =
        statuses.find(|status| status.name == container).and_then(|status| status.last_exit());
    let text = if exit.is_some_and(|exit| exit.reason == crash_loops::OUT_OF_MEMORY) {
        format!("raise the memory limit of container {container} in {workload}, or fix its leak")
    } else {
        format!("fix what makes {workload} crash")
    };
    let (namespace, name) = pod.key();
    Remedy::new(text).with_command(kubectl.read_only_script([
        "logs",
        name,
        "-n",
        namespace,
        "-c",
        container,
        "--previous",
    ]))
}

/// Says how to bring a silent node back, and what to do if it is lost.
fn describe_return(snapshot: &Snapshot, node: &str) -> String {
    let is_cordoned = snapshot
        .nodes
        .find("", node)
        .is_some_and(|found| found.spec.unschedulable && repair::can_return(snapshot, found));
    let uncordon = if is_cordoned { ", and uncordon it when the work on it is done" } else { "" };

    let pods = snapshot.pods.loaded_on_node(node).filter(|pod| !pod.is_mirror());
    let keys = pods.filter_map(|pod| workloads::workload_key(snapshot, pod));
    let movable: Vec<_> = keys.filter(|key| key.kind != WorkloadKind::DaemonSet).collect();
    let is_awaited = movable.iter().any(|key| !WorkloadPods::find(snapshot, key).is_complete());
    let has_etcd_member = super::nodes::has_etcd_member(snapshot, node);
    let if_lost = if has_etcd_member && is_awaited {
        format!("remove its etcd member. `node-failure {node}` has the other steps")
    } else if has_etcd_member {
        format!(
            "remove its etcd member, and replace the node{}",
            repair::cost_of_deleting(snapshot, node)
        )
    } else if is_awaited || movable.is_empty() {
        format!("`node-failure {node}` has the steps")
    } else {
        format!(
            "make sure that it is off, and delete the Node{}",
            repair::cost_of_deleting(snapshot, node)
        )
    };
    format!("bring {node} back{uncordon}. If it is lost, {if_lost}")
}
