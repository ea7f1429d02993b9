//! Reports the workloads that start more slowly than a drainer takes their nodes.
//!
//! Each drain is simulated until its replacements are Ready, but no drainer waits for that. Only a
//! PDB makes it wait. The order of the nodes is not known, so the nodes of a workload are assumed
//! to follow each other.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::models::{ModelPods, reported_workload};
use crate::checks::{new_finding, saturating_i64, workload_ref};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, OutageKind, OutageLength};
use crate::document::finding::{Advice, Certainty, Finding, Remedy, Severity, Verdict};
use crate::document::harm::{Harm, Importance};
use crate::document::preflight::name_with_role;
use crate::document::risk::Cause;
use crate::document::seconds::DurationRange;
use crate::fixes::{FixContext, budget};
use crate::gpustack::install::Installations;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{eviction, startup};

use super::{BatchDrain, RunOptions};

/// The serving replicas of a workload, or of one of its roles.
struct Replicas<'a> {
    key: WorkloadKey,
    role: Option<&'a str>,
    /// The pods of each replica.
    pods: Vec<Vec<&'a Pod>>,
    startup: DurationRange,
}

/// Adds the possible outages to the batch that evicts the last pod of each workload.
pub(super) fn add_outages(
    batches: &mut [BatchDrain],
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    options: &RunOptions<'_>,
) {
    let mut evicted = BTreeSet::new();
    let mut last_batches = BTreeMap::new();
    for (index, batch) in batches.iter().enumerate().filter(|(_, batch)| batch.blocked.is_none()) {
        for pod in batch.document.removed_pods().filter_map(|row| row.find_pod(snapshot)) {
            evicted.insert(pod.key());
            let Some(key) =
                reported_workload(pod).or_else(|| workloads::workload_key(snapshot, pod))
            else {
                continue;
            };
            let role = ModelPods::of(snapshot, pod).and_then(|model| model.role_of(pod));
            last_batches.insert((key, role), (index, pod));
        }
    }

    let batch_size = batches.iter().map(|batch| batch.nodes.len()).max().unwrap_or(1);
    let losses = batches.iter().flat_map(|batch| &batch.document.losses);
    let known = losses.filter(|loss| loss.always_down);
    let known: BTreeSet<_> =
        known.map(|loss| WorkloadKey::new(&loss.kind, &loss.namespace, &loss.name)).collect();
    for ((key, role), (index, pod)) in last_batches {
        if known.contains(&key) || matches!(key.kind, WorkloadKind::Job | WorkloadKind::DaemonSet) {
            continue;
        }
        let Some(replicas) = Replicas::find(snapshot, key, role, pod) else { continue };
        let Some(nodes) = count_nodes_to_break(&replicas.pods, &evicted) else { continue };
        let pauses = nodes.div_ceil(batch_size).saturating_sub(1);
        let time =
            u32::try_from(pauses).unwrap_or(u32::MAX).saturating_mul(options.drainer.pause_seconds);
        if pauses == 0 || replicas.startup.most <= time || replicas.is_held_by_budget(snapshot) {
            continue;
        }

        let context = FixContext::new(snapshot, installations.single());
        let finding = replicas.finding(context, options, time).on_node(pod.node_name.as_str());
        let batch = &mut batches[index];
        batch.downtime.push(replicas.downtime(finding.harm));
        batch.document.verdict = batch.document.verdict.max(Verdict::AtRisk);
        batch.document.findings.push(finding);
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

impl<'a> Replicas<'a> {
    /// Returns `None` if no pod shows how long a start takes.
    fn find(
        snapshot: &'a Snapshot,
        key: WorkloadKey,
        role: Option<&'a str>,
        pod: &Pod,
    ) -> Option<Self> {
        let (pods, startup) = match ModelPods::of(snapshot, pod) {
            Some(model) => {
                let groups = model.serving_groups(role, Pod::is_ready).into_iter();
                (groups.map(|group| group.pods.clone()).collect(), model.startup(snapshot, role)?)
            }
            None => {
                let mut pods = workloads::pods_of(snapshot, &key);
                pods.retain(|pod| pod.is_ready());
                (pods.iter().map(|pod| vec![*pod]).collect(), startup::estimate(snapshot, pods)?)
            }
        };
        Some(Self { key, role, pods, startup: startup.into() })
    }

    /// Returns whether a PDB rejects the eviction that would break the last replica.
    fn is_held_by_budget(&self, snapshot: &Snapshot) -> bool {
        snapshot.budgets.loaded_in_namespace(&self.key.namespace).iter().any(|budget| {
            let may_be_missing = budget.status.expected_pods - budget.status.desired_healthy;
            may_be_missing < saturating_i64(self.pods.len())
                && self.pods.iter().flatten().all(|pod| eviction::selects(budget, pod))
        })
    }

    /// `time` is the least number of seconds from the first to the last eviction.
    fn finding(&self, context: FixContext<'_>, options: &RunOptions<'_>, time: u32) -> Finding {
        let (name, drainer) = (name_with_role(&self.key.name, self.role), options.drainer);
        let message = format!(
            "{name} may lose all replicas: they take {} to start, and no PDB makes the next drain wait",
            self.startup.format_long()
        );
        let longer_pause = drainer.pause_setting.map(|setting| format!(", or raise {setting}"));
        let in_words = Remedy::new(format!(
            "add a PDB for all pods of {name} that allows one eviction at a time{}",
            longer_pause.unwrap_or_default()
        ));
        // The selector of the reported workload does not cover the other pods of a group.
        let is_plain = self.role.is_none() && self.pods.iter().all(|pods| pods.len() == 1);
        let fix = if is_plain { budget::create(context, &self.key).ok() } else { None };
        let pause = DurationRange::format_seconds(drainer.pause_seconds);
        let finding = new_finding(
            Code::SingleReplica,
            Severity::AtRisk,
            Certainty::Possible,
            workload_ref(&self.key),
            message,
        )
        .with_fact(format!("{} may take the next node after an estimated {pause}", drainer.title))
        .with_consequence("it serves nothing until its first replacement is Ready")
        .with_remedy(Advice::fix_or(fix, in_words));
        let downtime = DurationRange::new(0, self.startup.most - time);
        Finding {
            cause: Some(Cause::Other(Code::PdbMissing)),
            harm: Harm::of_outage(Importance::Ordinary, true, Some(downtime)),
            ..finding
        }
    }

    fn downtime(&self, harm: Harm) -> Downtime {
        let WorkloadKey { kind, namespace, name } = &self.key;
        let subject =
            name_with_role(&format!("{} {name} ({namespace})", kind.to_lowercase()), self.role);
        let (kind, until) =
            (OutageKind::MayHaveNoReadyPod, "until a replacement is Ready".to_owned());
        let name = name_with_role(name, self.role);
        Downtime { harm, ..Downtime::new(subject, name, kind, OutageLength::UntilReplaced, until) }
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
