//! Proves the values of a release together. It simulates the upgrade with them and without them,
//! and blames the values only for the difference.

use std::collections::BTreeSet;

use crate::checks::{rollout, workload_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Severity};
use crate::document::values_file::{KeyStatus, ValuesCure};
use crate::fixes::lasting::pods_of;
use crate::kubernetes::workloads::{WorkloadKey, desired_replicas};
use crate::remediation::lasting::events::{Depth, Evaluator, Event, Outcomes, is_lasting};
use crate::remediation::lasting::proof::{SMALL_CLUSTER, harmed_objects};
use crate::remediation::risks::group;
use crate::remediation::risks::text::{MANY_EVENTS, describe_occasion};
use crate::what_if::Invocation;

/// The simulation of an upgrade.
pub(crate) struct Upgrade {
    /// The findings of the upgrade itself that count, worst first.
    pub findings: Vec<Finding>,
    /// The cluster afterwards. `None` if the upgrade does not get there.
    cluster: Option<Snapshot>,
    /// The workloads that run fewer replicas afterwards.
    pub scale_downs: Vec<Objection>,
}

/// The reason against some values.
#[derive(Clone, Debug)]
pub(crate) struct Objection {
    /// The object that is harmed, or not cured.
    pub object: Option<ObjectRef>,
    /// A clause.
    pub why: String,
}

impl Upgrade {
    /// Simulates `changes`, whose dry runs are in the snapshot.
    ///
    /// # Errors
    /// Fails if a change cannot be read.
    pub(crate) fn simulate(
        evaluator: &Evaluator<'_>,
        invocation: &Invocation,
        snapshot: &Snapshot,
        changes: &[String],
    ) -> Result<Self, String> {
        let options = rollout::Options {
            each: None,
            max_downtime: evaluator.drain.max_downtime,
            request: evaluator.options,
            searches_fixes: false,
            run_limit: None,
        };
        let change = invocation.stage(snapshot, changes)?;
        let mut findings = rollout::assess(snapshot, change, &options).findings.into_vec();
        findings.retain(Finding::affects_verdict);
        let cluster = invocation.apply(snapshot.clone(), changes, 0).ok();
        let scale_down = |key: &WorkloadKey| {
            let (old, new) =
                (desired_replicas(snapshot, key)?, desired_replicas(cluster.as_ref()?, key)?);
            let why = format!("{} goes from {old} replicas to {new}", key.name);
            (new < old).then(|| Objection { object: Some(workload_ref(key)), why })
        };
        let scale_downs = rollout::all_workloads(snapshot, evaluator.options)
            .0
            .iter()
            .filter_map(scale_down)
            .collect();
        Ok(Self { findings, cluster, scale_downs })
    }

    /// Returns the findings that the upgrade without the values does not have.
    pub(crate) fn new_findings<'a>(
        &'a self,
        without: &'a Self,
    ) -> impl Iterator<Item = &'a Finding> {
        self.findings.iter().filter(|finding| {
            let is_as_bad = |old: &Finding| old.severity >= finding.severity;
            !without.findings.iter().any(|old| old.key() == finding.key() && is_as_bad(old))
        })
    }

    /// Returns why this upgrade must not have the values that `cures` set.
    pub(crate) fn objections(
        &self,
        without: &Self,
        evaluator: &Evaluator<'_>,
        cures: &[ValuesCure],
    ) -> Vec<Objection> {
        let harmful = self.new_findings(without).filter(|finding| {
            matches!(finding.code, Code::RolloutStalls | Code::RolloutRejected)
                || finding.severity == Severity::Unknown
                || is_lasting(finding)
        });
        let scale_downs = self
            .scale_downs
            .iter()
            .filter(|new| without.scale_downs.iter().all(|old| old.why != new.why));
        let objections: Vec<Objection> = harmful
            .map(|finding| Objection {
                object: Some(finding.object.clone()),
                why: format!("in that upgrade, {}", finding.message),
            })
            .chain(scale_downs.cloned())
            .collect();
        if !objections.is_empty() {
            return objections;
        }
        let (Some(old), Some(new)) = (&without.cluster, &self.cluster) else {
            let why = "the cluster after that upgrade could not be simulated".to_owned();
            return vec![Objection { object: None, why }];
        };

        let set: Vec<&ValuesCure> =
            cures.iter().filter(|cure| cure.status == KeyStatus::Set).collect();
        let events = events_to_check(evaluator, [old, new], &set);
        let [before, after] =
            [old, new].map(|cluster| evaluator.evaluate(cluster, &events, Depth::Full).0);
        let mut objections = harm(&before, &after);
        for cure in set.into_iter().filter(|cure| !is_cured(cure, &after)) {
            objections.push(Objection {
                object: cure.workload.clone(),
                why: "the risk remains".to_owned(),
            });
        }
        objections
    }
}

/// Returns all events of a small cluster. In a large one, they are those of the changed workloads.
fn events_to_check(
    evaluator: &Evaluator<'_>,
    clusters: [&Snapshot; 2],
    cures: &[&ValuesCure],
) -> BTreeSet<Event> {
    let [_, after] = clusters;
    if after.pods.loaded().len() <= SMALL_CLUSTER {
        let nodes = after.nodes.loaded().iter();
        let rollouts = rollout::all_workloads(after, evaluator.options).0.into_iter();
        let of_nodes = nodes.flat_map(|node| Event::of_node(&node.metadata.name));
        return of_nodes.chain(rollouts.map(Event::Rollout)).collect();
    }

    let mut events = BTreeSet::new();
    for key in cures.iter().filter_map(|cure| cure.fix.workload.as_ref()) {
        let pods = clusters.into_iter().flat_map(|cluster| pods_of(cluster, key));
        events.extend(pods.filter_map(|pod| pod.node()).flat_map(Event::of_node));
        events.insert(Event::Rollout(key.clone()));
    }
    events
}

fn harm(before: &Outcomes, after: &Outcomes) -> Vec<Objection> {
    let describe = |object: &ObjectRef| {
        let own = after.values().flatten().filter(|problem| problem.subject == *object);
        let worst = own.max_by_key(|problem| problem.rank())?;
        let why = format!("{}{}", describe_occasion(worst, MANY_EVENTS), worst.message);
        Some(Objection { object: Some(object.clone()), why })
    };
    harmed_objects(before, after).into_iter().filter_map(describe).collect()
}

fn is_cured(cure: &ValuesCure, after: &Outcomes) -> bool {
    group(&cure.problems).iter().flatten().all(|hazard| hazard.is_cured(after.values().flatten()))
}

/// Comments out the cures that the objections are about. If they name no workload of a cure, the
/// less important half gives way.
pub(crate) fn withdraw(cures: &mut [ValuesCure], objections: &[Objection]) {
    let condition = |objection: &Objection| format!("With it, {}", objection.why);
    let mut set: Vec<&mut ValuesCure> =
        cures.iter_mut().filter(|cure| cure.status == KeyStatus::Set).collect();

    for cure in &mut set {
        if let Some(own) = objections.iter().find(|objection| objection.object == cure.workload) {
            cure.comment_out(condition(own));
        }
    }
    if let Some(first) = objections.first()
        && set.iter().all(|cure| cure.status == KeyStatus::Set)
    {
        let half = set.len() / 2;
        set[half..].iter_mut().for_each(|cure| cure.comment_out(condition(first)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::fix::Fix;

    #[test]
    fn an_objection_withdraws_the_cure_of_its_workload_or_else_the_later_half() {
        let key = |name| WorkloadKey::new("Deployment", "app", name);
        let cure = |name| ValuesCure {
            text: String::new(),
            risk: String::new(),
            status: KeyStatus::Set,
            values: Vec::new(),
            condition: None,
            workload: Some(workload_ref(&key(name))),
            fix: Fix::default(),
            problems: Vec::new(),
        };
        let still_set = |name| {
            let mut cures = ["a", "b", "c"].map(cure);
            let object = Some(workload_ref(&key(name)));
            withdraw(&mut cures, &[Objection { object, why: String::new() }]);
            cures.map(|cure| cure.status == KeyStatus::Set)
        };
        assert_eq!(still_set("a"), [false, true, true]);
        assert_eq!(still_set("other"), [true, false, false]);
    }
}
