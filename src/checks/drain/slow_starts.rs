//! Reports the workloads that start more slowly than a drainer takes their nodes.
//!
//! Each drain is simulated until its replacements are Ready, but no drainer waits for that. Only a
//! PDB makes it wait. The order of the nodes is not known, so the nodes of a workload are assumed
//! to follow each other.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::drainers::Drainer;
use crate::catalog::replicas::{self, Replicas, Wait};
use crate::checks::{new_finding, saturating_i64, workload_ref};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::downtime::OutageSubject;
use crate::document::downtime::{Downtime, OutageKind, OutageLength};
use crate::document::finding::{Advice, Certainty, Finding, Remedy, Severity};
use crate::document::harm::{Harm, Importance};
use crate::document::preflight::name_with_role;
use crate::document::risk::Cause;
use crate::document::seconds::DurationRange;
use crate::fixes::{FixContext, budget};
use crate::kubernetes::disruption;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::eviction;
use crate::kubernetes::startup;

use super::CheckContext;
use super::outages::POD_LOSS_CODES;

/// The speed at which a drainer takes its nodes.
#[derive(Clone, Copy)]
pub(crate) struct Pace {
    title: &'static str,
    batch_size: usize,
    pause_seconds: u32,
    pause_setting: Option<&'static str>,
}

impl Pace {
    /// One `kubectl drain` goes on once the old pods are gone, and most end as soon as they get SIGTERM.
    /// It checks every second (`staging/src/k8s.io/kubectl/pkg/drain/drain.go`, waitForDelete).
    const KUBECTL: Self =
        Self { title: "kubectl drain", batch_size: 1, pause_seconds: 1, pause_setting: None };

    pub(crate) fn of(drainer: &Drainer, batch_size: usize) -> Self {
        Self {
            title: drainer.title,
            batch_size,
            pause_seconds: drainer.pause_seconds,
            pause_setting: drainer.pause_setting,
        }
    }
}

/// A workload, or one of its roles, that may lose its last replica before the first is back.
pub(crate) struct Overtaken<'a> {
    pub replicas: Replicas<'a>,
    /// The last of its pods that stops.
    pub last: &'a Pod,
    /// Both are `None` if no pod shows how long a start takes.
    startup: Option<DurationRange>,
    downtime: Option<DurationRange>,
    pace: Pace,
}

/// Returns the workloads that a drainer overtakes, given the pods that it stops, in their order.
pub(crate) fn find<'a>(
    snapshot: &'a Snapshot,
    stopped: &[&'a Pod],
    pace: Pace,
) -> Vec<Overtaken<'a>> {
    let evicted = stopped.iter().map(|pod| pod.key()).collect();
    let mut workloads = BTreeMap::new();
    for pod in stopped {
        let Some(replicas) = Replicas::of(snapshot, pod) else { continue };
        if !matches!(replicas.key.kind, WorkloadKind::Job | WorkloadKind::DaemonSet) {
            workloads.insert((replicas.key.clone(), replicas.role), (replicas, *pod));
        }
    }

    let overtaken = workloads.into_values().filter_map(|(replicas, last)| {
        let pods = replicas.answering();
        let pauses =
            count_nodes_to_break(&pods, &evicted)?.div_ceil(pace.batch_size).saturating_sub(1);
        let time = u32::try_from(pauses).unwrap_or(u32::MAX).saturating_mul(pace.pause_seconds);
        let startup = replicas.startup().map(DurationRange::from);
        // No estimate is shorter than that of a pod that is Ready at once.
        let needed = startup.map_or(startup::CONTROL_LOOP_SECONDS, |startup| startup.most);
        if pauses == 0 || needed <= time || is_held_by_budget(snapshot, &replicas, &pods) {
            return None;
        }
        Some(Overtaken {
            replicas,
            last,
            startup,
            downtime: startup.map(|startup| DurationRange::new(0, startup.most - time)),
            pace,
        })
    });
    overtaken.collect()
}

/// Raises the note about a possible outage, if one `kubectl drain` of several nodes overtakes the workload.
pub(super) fn raise_notes(context: &CheckContext<'_>, findings: &mut [Finding]) {
    let model = &context.trace.model;
    if model.nodes.len() < 2 || !context.drained_by.is_kubectl() {
        return;
    }
    let removed = model.candidates.with_ids().filter(|(id, candidate)| {
        !candidate.is_victim
            && context.may_be_removed(*id)
            && replicas::answers(context.snapshot, candidate.pod)
    });
    let stopped: Vec<&Pod> = removed.map(|(_, candidate)| candidate.pod).collect();

    for overtaken in find(context.snapshot, &stopped, Pace::KUBECTL) {
        // A model without a probe is Ready before it has loaded.
        if context.drained_by.waits_for_replacements && overtaken.replicas.wait() != Wait::Engines {
            continue;
        }
        if overtaken.starts_during_pre_stop(&model.flags) {
            continue;
        }
        let key = &overtaken.replicas.key;
        let is_tolerated = context
            .max_downtime
            .zip(overtaken.startup)
            .is_some_and(|(limit, startup)| limit.as_secs() >= startup.most.into());
        let is_minor = context.component(&key.kind, &key.namespace, &key.name).is_some()
            || context.circumstances.why_covered(key).is_some();
        let object = workload_ref(key);
        // Another finding may carry its outage, such as a Pending replacement. No PDB helps then.
        let is_reported = findings.iter().any(|finding| {
            finding.object == object
                && finding.severity > Severity::Info
                && POD_LOSS_CODES.contains(&finding.code)
        });
        let mut own = findings
            .iter_mut()
            .filter(|finding| finding.object == object && finding.code == Code::SingleReplica);
        if !is_tolerated
            && !is_minor
            && !is_reported
            && let Some(note) = own.find(|finding| finding.severity == Severity::Info)
        {
            *note = overtaken.finding(context.fixes());
        }
    }
}

/// Returns how many nodes must be drained until each replica has lost a pod, or `None` if one keeps
/// all of its pods. The nodes are chosen greedily.
fn count_nodes_to_break(replicas: &[Vec<&Pod>], evicted: &BTreeSet<(&str, &str)>) -> Option<usize> {
    let nodes_of = |pods: &Vec<&'_ Pod>| -> BTreeSet<String> {
        let lost = pods.iter().filter(|pod| evicted.contains(&pod.key()));
        lost.map(|pod| pod.node_name.to_string()).collect()
    };
    let mut whole: Vec<BTreeSet<String>> = replicas.iter().map(nodes_of).collect();
    if whole.iter().any(BTreeSet::is_empty) {
        return None;
    }

    let mut count = 0;
    while !whole.is_empty() {
        let mut hosted: BTreeMap<&String, usize> = BTreeMap::new();
        whole.iter().flatten().for_each(|node| *hosted.entry(node).or_default() += 1);
        let busiest = hosted.into_iter().max_by_key(|(_, replicas)| *replicas)?.0.clone();
        whole.retain(|nodes| !nodes.contains(&busiest));
        count += 1;
    }
    Some(count)
}

/// Returns whether a PDB rejects the eviction that would break the last replica. It counts a pod that
/// is Ready, even if its model is still loading.
fn is_held_by_budget(snapshot: &Snapshot, replicas: &Replicas<'_>, pods: &[Vec<&Pod>]) -> bool {
    let mut budgets = snapshot.budgets.loaded_in_namespace(&replicas.key.namespace).iter();
    replicas.wait() != Wait::Engines
        && budgets.any(|budget| {
            let may_be_missing = budget.status.expected_pods - budget.status.desired_healthy;
            may_be_missing < saturating_i64(pods.len())
                && pods.iter().flatten().all(|pod| {
                    eviction::selects(budget, pod)
                        && !disruption::may_overlook(snapshot, budget, pod)
                })
        })
}

impl Overtaken<'_> {
    /// Returns whether a replacement is Ready before the `preStop` hook of the old pod ends, for
    /// which kubectl waits. A ReplicaSet replaces a pod as soon as it terminates
    /// (`pkg/controller/controller_utils.go`, IsPodActive).
    fn starts_during_pre_stop(&self, flags: &DrainFlags) -> bool {
        let Some(startup) = self.startup else { return false };
        let needed = u64::from(startup.most);
        matches!(self.replicas.key.kind, WorkloadKind::Deployment | WorkloadKind::ReplicaSet)
            && self.replicas.answering().into_iter().flatten().all(|pod| {
                let hook = u64::from(startup::pre_stop_seconds(&pod.spec));
                hook.min(flags.effective_grace_period(pod).as_secs()) >= needed
            })
    }

    pub(crate) fn finding(&self, context: FixContext<'_>) -> Finding {
        let Replicas { key, role, .. } = &self.replicas;
        let name = name_with_role(&key.name, *role);
        let start =
            self.startup.map_or_else(|| "an unknown time".to_owned(), |it| it.format_long());
        let (why, step, cause) = if self.replicas.wait() == Wait::Engines {
            (
                "load, and the next drain does not wait",
                format!(
                    "reboot the nodes of {name} with the script of drain-plan, which waits for the load"
                ),
                Code::SingleReplica,
            )
        } else if let Some(budget) = budget::of_workload(context.snapshot, key) {
            // A second PDB would fail every eviction.
            (
                "start, and the PDB does not make the next drain wait",
                format!(
                    "change PDB {} so that it allows one eviction at a time",
                    budget.metadata.name
                ),
                Code::SingleReplica,
            )
        } else {
            (
                "start, and no PDB makes the next drain wait",
                format!("add a PDB for all pods of {name} that allows one eviction at a time"),
                Code::PdbMissing,
            )
        };
        let longer_pause = self.pace.pause_setting.map(|setting| format!(", or raise {setting}"));
        let in_words = Remedy::new(step + &longer_pause.unwrap_or_default());

        let message = format!("{name} may lose all replicas");
        let pause = DurationRange::format_seconds(self.pace.pause_seconds);
        let finding = new_finding(
            Code::SingleReplica,
            Severity::AtRisk,
            Certainty::Possible,
            workload_ref(key),
            message,
        )
        .because(format!("they take {start} to {why}"))
        .on_node(self.last.node_name.as_str())
        .with_fact(format!("{} may take the next node after an estimated {pause}", self.pace.title))
        .with_consequence("it serves nothing until its first replacement answers")
        .with_remedy(Advice::fix_or(budget::create(context, key).ok(), in_words));
        Finding { cause: Some(Cause::Other(cause)), harm: self.harm(), ..finding }
    }

    fn harm(&self) -> Harm {
        Harm::of_outage(Importance::Ordinary, true, self.downtime)
    }

    pub(crate) fn downtime(&self) -> Downtime {
        let Replicas { key, role, .. } = &self.replicas;
        let subject = OutageSubject::Workload { key: key.clone(), role: role.map(str::to_owned) };
        let (kind, until) =
            (OutageKind::MayHaveNoReadyPod, "until a replacement is Ready".to_owned());
        Downtime {
            harm: self.harm(),
            ..Downtime::new(subject, kind, OutageLength::UntilReplaced, until)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shared_node_breaks_several_replicas() {
        let pods = ["a", "b", "b", "c"].into_iter().enumerate().map(|(index, node)| {
            let yaml = format!("{{metadata: {{name: p{index}}}, spec: {{nodeName: {node}}}}}");
            serde_yaml::from_str(&yaml).unwrap()
        });
        let pods: Vec<Pod> = pods.collect();
        let groups = [vec![&pods[0], &pods[1]], vec![&pods[2], &pods[3]]];
        let count = |lost: &[usize]| {
            count_nodes_to_break(&groups, &lost.iter().map(|index| pods[*index].key()).collect())
        };
        assert_eq!(
            [count(&[0, 1, 2, 3]), count(&[0, 3]), count(&[0, 1])],
            [Some(1), Some(2), None]
        );
    }
}
