//! Grades the pods that stop outside of their own rollout: those that a change deletes, that their
//! DaemonSet drops, and that a new pod preempts.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::impact::Outage;
use crate::checks::impact::data::{self, LostPod};
use crate::checks::impact::event::{Circumstances, Event, StoppedPod, key_of};
use crate::checks::impact::workload::{Role, WorkloadImpact};
use crate::checks::{join_names, saturating_i64, workload_ref};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::accept_flag;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy};
use crate::document::harm::Harm;
use crate::document::risk::Cause;
use crate::document::seconds::DurationRange;
use crate::kubernetes::api_extensions::{self, ExtensionBackends};
use crate::kubernetes::health;
use crate::kubernetes::health::is_serving;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{new_pod, startup};
use crate::simulation::apply::{admission, pods};
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{Predicted, Rollout, ServiceOutage, Workload};

use super::Assessment;
use super::findings::verb_for_certainty;
use super::outages::quorum_finding;

/// The Ready pods that one workload loses.
struct Loss<'p> {
    key: WorkloadKey,
    pods: Vec<&'p Pod>,
    /// How often they all stop.
    happens: Frequency,
    /// How often no replacement becomes Ready.
    lasts: Frequency,
    /// The workload whose new pod preempts them.
    preemptor: Option<WorkloadKey>,
}

fn by_workload<'p>(
    snapshot: &Snapshot,
    pods: impl Iterator<Item = &'p Pod>,
) -> BTreeMap<WorkloadKey, Vec<&'p Pod>> {
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for pod in pods.filter(|pod| is_serving(snapshot, pod)) {
        groups.entry(key_of(snapshot, pod)).or_default().push(pod);
    }
    groups.retain(|key, _| key.kind != WorkloadKind::Job);
    groups
}

impl Assessment<'_> {
    /// Reports the pods that the change has stopped, except those of the `reported` workloads.
    pub(super) fn add_stopped_pods(&mut self, reported: &BTreeSet<WorkloadKey>) {
        let (before, after) = (self.original, self.snapshot);
        let stopped = before.pods.loaded().filter(|pod| {
            let kept = after.pods.find(&pod.metadata.namespace, &pod.metadata.name);
            kept.is_none_or(|kept| kept.node().is_none() || kept.metadata.is_terminating())
        });
        for (key, pods) in by_workload(before, stopped) {
            let is_scaled_down = workloads::desired_replicas(after, &key)
                < workloads::desired_replicas(before, &key);
            if !reported.contains(&key) && !is_scaled_down {
                let lasts = self.replacements_fail(&key);
                self.add_loss(&Loss {
                    key,
                    pods,
                    happens: Frequency::Always,
                    lasts,
                    preemptor: None,
                });
            }
        }
    }

    /// Returns how often none of the pods that a controller has created for the change becomes Ready.
    fn replacements_fail(&mut self, key: &WorkloadKey) -> Frequency {
        let Some(workload) = Workload::find(self.snapshot, key) else {
            return if key.kind == WorkloadKind::Pod {
                Frequency::Always
            } else {
                Frequency::Sometimes
            };
        };
        let old: BTreeSet<_> =
            workloads::pods_of(self.original, key).into_iter().map(Pod::key).collect();
        let staying = self
            .simulator
            .pods_of(key)
            .into_iter()
            .filter(|pod| health::has_worked(pod) && old.contains(&pod.key()))
            .count();

        let rollout = Rollout::scale_up(workload);
        self.add_gaps(&rollout, if staying == 0 { Frequency::Always } else { Frequency::Never });
        let prediction = self.simulator.predict(&[rollout]);
        self.gaps.extend(prediction.gaps);
        let ends: Vec<usize> = prediction
            .rollouts
            .iter()
            .flat_map(|result| [*result.after.start(), *result.after.end()])
            .collect();
        Frequency::of(&ends, |ready| *ready <= staying)
    }

    pub(super) fn add_victims(&mut self, rollout: &Rollout, predicted: &Predicted) {
        let (Some((_, victims)), snapshot) = (&predicted.preempts, self.original) else { return };
        let victims =
            victims.iter().filter_map(|(namespace, name)| snapshot.pods.find(namespace, name));
        for (key, pods) in by_workload(snapshot, victims) {
            let is_certain = pods.iter().all(|pod| {
                predicted
                    .certain_victims
                    .contains(&(key.namespace.clone(), pod.metadata.name.clone()))
            });
            let happens = if is_certain { Frequency::Always } else { Frequency::Sometimes };

            let next = pods::pending_copy(self.snapshot, pods[0]);
            let is_created = key.kind != WorkloadKind::Pod
                && admission::check_new_pods(
                    self.snapshot,
                    (&key, new_pod::Cause::Replacement),
                    &next,
                    1,
                )
                .is_ok();
            let lasts = if is_created && self.simulator.has_room_for(&next) {
                Frequency::Never
            } else if is_created && (rollout.hook.is_some() || !predicted.deleted.is_empty()) {
                // It may fit where an old pod or the hook has stopped.
                Frequency::Sometimes
            } else {
                Frequency::Always
            };
            self.add_loss(&Loss { key, pods, happens, lasts, preemptor: Some(rollout.owner()) });
        }
    }

    fn add_loss(&mut self, loss: &Loss<'_>) {
        let (Loss { key, pods, happens, .. }, snapshot) = (loss, self.original);
        let before = self.ready_pod_nodes_before_change(key).len().max(pods.len());
        let staying = before - pods.len();
        let stays_down = loss.lasts.min(*happens);
        let mut duration = None;
        if stays_down == Frequency::Never {
            duration = startup::estimate_with_delay(
                snapshot,
                pods.clone(),
                startup::initial_delay(&pods[0].spec),
            )
            .map(DurationRange::from);
        }
        let of_pods = Outage { goes_down: *happens, stays_down, duration };
        let mut facts = self.circumstances_of(loss, of_pods);

        let replicas = workloads::desired_replicas(snapshot, key).unwrap_or(saturating_i64(before));
        let role = Role::new(snapshot, &self.installs, key, replicas, Some(pods[0]));
        let impact =
            facts.adjust(key, WorkloadImpact::of_outage(role, saturating_i64(before), of_pods));
        let mut findings = self.unserved_by(loss, &impact.outage);
        if staying == 0 {
            findings.extend(self.stopped_workload_finding(key, &impact));
        } else if staying == 1 && key.kind != WorkloadKind::DaemonSet {
            findings.extend(one_left_finding(key, &impact));
        }
        let at_best = if *happens == Frequency::Always { staying } else { before };
        findings.extend(quorum_finding(key, [staying, at_best], &impact));
        self.findings.extend(findings.into_iter().map(|finding| loss.explain(finding)));

        let moves = key.kind != WorkloadKind::DaemonSet;
        let lost: Vec<_> = pods
            .iter()
            .map(|pod| LostPod { pod, workload: Some(key), has_peer: staying > 0, moves })
            .collect();
        self.findings.extend(data::application_data_findings(
            snapshot,
            &self.options.request.kubectl,
            &lost,
        ));
        self.findings.append(&mut facts.dependent_outages);
        self.gaps.append(&mut facts.gaps);
    }

    fn circumstances_of(&self, loss: &Loss<'_>, outage: Outage) -> Circumstances {
        let event = Event {
            snapshot: self.original,
            providers: &self.providers,
            installs: &self.installs,
            stopped: loss.pods.iter().map(|pod| StoppedPod { pod, outage }).collect(),
            failed_nodes: &[],
            max_downtime: self.options.max_downtime,
        };
        let mut pending = Vec::new();
        if loss.lasts != Frequency::Never
            && workloads::desired_replicas(self.snapshot, &loss.key).is_some()
        {
            pending.push((loss.key.clone(), pods::pending_copy(self.snapshot, loss.pods[0])));
        }
        event.circumstances(pending.into_iter())
    }

    fn stopped_workload_finding(
        &self,
        key: &WorkloadKey,
        impact: &WorkloadImpact,
    ) -> Option<Finding> {
        let (grade, outage) = (impact.grade(self.options.max_downtime)?, &impact.outage);
        let has = verb_for_certainty(grade.certainty, "has", "may have");
        let message = format!("{} {has} no Ready pod {}", key.name, describe_length(outage));
        let harm = Harm::of_outage(
            impact.role.importance(None),
            outage.stays_down == Frequency::Never,
            outage.duration,
        );
        let finding = grade
            .finding(Code::SingleReplica, workload_ref(key), message)
            .with_consequence("it serves nothing during that time. No PDB prevents this");
        Some(Finding { harm, ..finding })
    }

    /// Reports the webhooks and APIs that only the stopped pods serve.
    fn unserved_by(&self, loss: &Loss<'_>, outage: &Outage) -> Vec<Finding> {
        let stopped: BTreeSet<_> = loss.pods.iter().map(|pod| pod.key()).collect();
        let mut services: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for caller in api_extensions::all_extensions(self.snapshot) {
            if let ExtensionBackends::Pods(_, pods) =
                api_extensions::resolve_backends(self.original, &caller)
                && !pods.is_empty()
                && pods.iter().all(|pod| stopped.contains(&pod.key()))
            {
                services.entry(caller.service).or_default().push(caller);
            }
        }

        let findings = services.into_values().flat_map(|callers| {
            let service = ServiceOutage {
                callers,
                rollouts: Vec::new(),
                happens: outage.goes_down,
                lasts: outage.stays_down,
            };
            self.backend_findings(&loss.key, &service, outage.duration, &describe_length(outage))
        });
        findings.collect()
    }
}

impl Loss<'_> {
    /// Adds the cause to a finding, and replaces the advice for a rollout.
    fn explain(&self, finding: Finding) -> Finding {
        let names: Vec<String> = self.pods.iter().map(|pod| pod.metadata.name.clone()).collect();
        let (code, fact, remedy) = match &self.preemptor {
            Some(key) => (
                Code::ReplacementPreempts,
                format!("a new pod of {} preempts {}", key.name, join_names(&names)),
                "free room on a node first".to_owned(),
            ),
            None => (
                finding.code,
                format!("the change stops {}", join_names(&names)),
                format!(
                    "keep enough pods of {} running, or use {}",
                    self.key.name,
                    accept_flag(finding.code, &finding.object)
                ),
            ),
        };
        Finding {
            cause: Some(Cause::Other(code)),
            ..finding.with_fact(fact).with_remedy(Remedy::new(remedy))
        }
    }
}

/// Reports a workload that is left with one Ready pod. `of_pods` has the outage of the others.
fn one_left_finding(key: &WorkloadKey, of_pods: &WorkloadImpact) -> Option<Finding> {
    let outage =
        Outage { goes_down: Frequency::Never, stays_down: Frequency::Never, duration: None };
    let grade =
        WorkloadImpact { outage, one_left: of_pods.outage.stays_down, ..*of_pods }.grade(None)?;
    let keeps = verb_for_certainty(grade.certainty, "keeps", "may keep");
    let message = format!("{} {keeps} only one Ready pod, because no replacement starts", key.name);
    Some(
        grade
            .finding(Code::ReplacementPending, workload_ref(key), message)
            .with_consequence("the next disruption takes it down"),
    )
}

fn describe_length(outage: &Outage) -> String {
    match outage.duration {
        _ if outage.stays_down == Frequency::Always => "until you repair it".to_owned(),
        Some(seconds) => format!("for {}", seconds.format_long()),
        None => "until a new pod has started".to_owned(),
    }
}
