//! Compares Helm's `--timeout` with the time until Helm finds the release ready
//! (`pkg/kube/ready.go`, `pkg/kube/statuswait.go`).

use crate::checks::{grade_by_frequency, new_finding, saturating_i64, workload_ref};
use crate::cluster::change_lookups::{HelmOptions, Readiness};
use crate::cluster::snapshot::{Assumption, AssumptionBasis};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::gap::Gap;
use crate::document::seconds::DurationRange;
use crate::kubernetes::startup;
use crate::kubernetes::surge;
use crate::kubernetes::workloads::{WorkloadKey, stateful_set};
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{Predicted, Rollout, Strategy, Workload};

use super::findings::verb_for_certainty;
use super::outages::shutdown_duration;
use super::{Assessment, Awaited, HelmRun};

impl HelmRun {
    fn timeout_seconds(&self) -> u32 {
        u32::try_from(self.options.timeout.as_secs()).unwrap_or(u32::MAX)
    }

    /// Says what Helm does after a failure, as a clause.
    pub(super) fn describe_failure(&self) -> &'static str {
        let HelmOptions { rolls_back, cleans_up, .. } = self.options;
        match (rolls_back, self.is_install, cleans_up) {
            (true, true, _) => "Helm then uninstalls the release",
            (true, false, _) => "Helm then rolls back, which restarts the changed workloads again",
            (false, false, true) => {
                "Helm then deletes the new objects, and leaves the changed ones"
            }
            _ => "Helm then marks the release as failed, and rolls nothing back",
        }
    }
}

/// Returns how many groups of pods start one after the other until Helm is satisfied, at least and
/// at most. `starts_in_order` is whether a StatefulSet starts one pod at a time.
fn waves(
    strategy: Strategy,
    pods: usize,
    readiness: Readiness,
    [is_contended, starts_in_order]: [bool; 2],
) -> (usize, usize) {
    let both = |waves| (waves, waves);
    match strategy {
        Strategy::OnDelete | Strategy::Paused => both(0),
        Strategy::Recreate | Strategy::ScaleUp => {
            both(if starts_in_order { pods } else { pods.min(1) })
        }
        Strategy::Ordered { partition, unavailable } => {
            both(pods.saturating_sub(partition).div_ceil(unavailable.max(1)))
        }
        Strategy::Rolling { surge, unavailable } => {
            let needed = if readiness == Readiness::Legacy {
                pods.saturating_sub(unavailable)
            } else {
                pods
            };
            // Without room for the surge, only the pods that stop first are replaced together.
            let slowest = if is_contended { unavailable } else { surge + unavailable };
            (needed.div_ceil((surge + unavailable).max(1)), needed.div_ceil(slowest.max(1)))
        }
    }
}

fn times(seconds: u32, waves: usize) -> u32 {
    seconds.saturating_mul(u32::try_from(waves).unwrap_or(u32::MAX))
}

/// Returns how often a duration exceeds a limit.
fn exceeds(duration: DurationRange, limit: u32) -> Frequency {
    match (duration.least > limit, duration.most > limit) {
        (true, _) => Frequency::Always,
        (false, true) => Frequency::Sometimes,
        (false, false) => Frequency::Never,
    }
}

impl Assessment<'_> {
    /// Returns the run of Helm that waits for an object.
    pub(super) fn run_awaiting(&self, key: &WorkloadKey) -> Option<&HelmRun> {
        self.releases.iter().find(|it| it.awaited.contains_key(key))
    }

    /// Reports a rollout that finishes, but later than Helm waits.
    pub(super) fn timeout_finding(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
        is_contended: bool,
    ) -> Option<Finding> {
        let key = rollout.key();
        let run = self.run_awaiting(&key).filter(|_| predicted.stalls != Frequency::Always)?;
        let (Awaited::Workload { min_ready, progress_deadline }, readiness) =
            (run.awaited.get(&key)?, run.options.wait?)
        else {
            return None;
        };
        let known = self.startup_duration(rollout);
        let start = known.unwrap_or(DurationRange::exactly(startup::initial_delay(
            &rollout.workload.template().spec,
        )));
        let is_ordered =
            matches!(&rollout.workload, Workload::StatefulSet(it) if stateful_set::is_ordered(it));
        let (strategy, pods) = match (&rollout.previous, predicted.strategy) {
            (None, _) => (Strategy::ScaleUp, predicted.replicas),
            (_, Strategy::ScaleUp) => {
                (Strategy::ScaleUp, predicted.replicas.saturating_sub(predicted.before))
            }
            (_, strategy) => (strategy, predicted.replicas),
        };
        let (fewest, most) = waves(strategy, pods, readiness, [is_contended, is_ordered]);
        let stops_first = match strategy {
            Strategy::Rolling { surge, .. } => {
                is_contended || surge == 0 && matches!(rollout.workload, Workload::DaemonSet(_))
            }
            other => other != Strategy::ScaleUp,
        };
        let step = if stops_first { start + shutdown_duration(rollout, predicted) } else { start };
        // Helm 3 does not wait for the last pods to be available.
        let total = |seconds: u32, waves: usize| {
            let pauses =
                if readiness == Readiness::Legacy { waves.saturating_sub(1) } else { waves };
            times(seconds, waves).saturating_add(times(*min_ready, pauses))
        };
        let total = DurationRange::new(total(step.least, fewest), total(step.most, most));
        let timeout = run.timeout_seconds();
        let deadline = progress_deadline.filter(|_| readiness == Readiness::Watcher && most > 0);
        let (late, stuck) =
            (exceeds(total, timeout), deadline.map_or(Frequency::Never, |it| exceeds(start, it)));
        let (severity, certainty) =
            grade_by_frequency(late.max(stuck), Severity::Unsafe, Severity::AtRisk)?;
        let takes = |it: DurationRange| {
            known.map_or_else(
                || format!("at least {}", DurationRange::format_seconds(it.least)),
                |_| it.format_long(),
            )
        };
        let suggested = format!(
            "--timeout {}m",
            total.most.saturating_add(total.most / 2).div_ceil(60).max(timeout.div_ceil(60))
        );
        let (why, remedy) = match deadline.filter(|_| stuck > Frequency::Never && stuck >= late) {
            Some(deadline) => (
                format!(
                    "a pod of {} starts in {}, and its progress deadline is {}",
                    key.name,
                    takes(start),
                    DurationRange::format_seconds(deadline)
                ),
                format!("raise its progressDeadlineSeconds, and upgrade with {suggested}"),
            ),
            None => (
                format!(
                    "it waits {}, and the rollout of {} takes {}",
                    DurationRange::format_seconds(timeout),
                    key.name,
                    takes(total)
                ),
                format!("upgrade with {suggested}"),
            ),
        };
        let message =
            format!("Helm {}: {why}", verb_for_certainty(certainty, "gives up", "may give up"));
        let finding =
            new_finding(Code::RolloutStalls, severity, certainty, workload_ref(&key), message);
        Some(finding.with_consequence(run.describe_failure()).with_remedy(Remedy::new(remedy)))
    }

    /// Reports what Helm waits for besides rollouts.
    pub(super) fn add_awaited(&mut self, rolling: &[WorkloadKey]) {
        for run in self.releases {
            for (key, awaited) in &run.awaited {
                let problem = match awaited {
                    Awaited::UnboundClaim(why) => Some((
                        Certainty::Certain,
                        format!("claim {} stays unbound, as {why}", key.name),
                    )),
                    Awaited::Workload { .. } if rolling.contains(key) => None,
                    Awaited::Workload { .. } => {
                        self.why_not_ready(run, key).map(|why| (Certainty::Possible, why))
                    }
                    Awaited::LoadBalancer => {
                        self.why_no_address(key).map(|why| (Certainty::Possible, why))
                    }
                    Awaited::Job => {
                        self.gaps.extend(self.unfinished_job_gap(key));
                        None
                    }
                };
                self.findings.extend(problem.map(|(certainty, why)| {
                    let severity = if certainty == Certainty::Certain {
                        Severity::Unsafe
                    } else {
                        Severity::AtRisk
                    };
                    let message = format!(
                        "Helm {}: {why}",
                        verb_for_certainty(certainty, "gives up", "may give up")
                    );
                    new_finding(
                        Code::RolloutStalls,
                        severity,
                        certainty,
                        workload_ref(key),
                        message,
                    )
                    .with_consequence(run.describe_failure())
                    .with_remedy(Remedy::new("repair that first, or upgrade without waiting"))
                }));
            }
        }
    }

    /// Describes a workload that does not restart, and that is not ready now.
    fn why_not_ready(&self, run: &HelmRun, key: &WorkloadKey) -> Option<String> {
        let (old, new) = (Workload::find(self.original, key)?, Workload::find(self.snapshot, key)?);
        self.original.pods.in_namespace(&key.namespace).ok()?;
        let (wanted, spare) = match (&old, run.options.wait?) {
            (Workload::DaemonSet(it), readiness) => {
                (it.status.desired_number_scheduled, i64::from(readiness == Readiness::Legacy))
            }
            (Workload::Deployment(it), Readiness::Legacy) => {
                (old.replicas().min(new.replicas())?, surge::fenceposts(it).map_or(0, |it| it.1))
            }
            _ => (old.replicas().min(new.replicas())?, 0),
        };
        let ready = saturating_i64(self.ready_pod_nodes_before_change(key).len());
        (ready < wanted - spare)
            .then(|| format!("it waits for {}, which has {ready} of {wanted} pods Ready", key.name))
    }

    /// Describes a load balancer that exists, and that no controller has given an address.
    fn why_no_address(&self, key: &WorkloadKey) -> Option<String> {
        let service = self.original.services.find(&key.namespace, &key.name)?;
        (service.spec.kind == "LoadBalancer" && service.status.load_balancer.ingress.is_empty())
            .then(|| {
                format!("it waits for Service {}, whose load balancer has no address", key.name)
            })
    }

    fn unfinished_job_gap(&self, key: &WorkloadKey) -> Option<Gap> {
        let job = self.original.jobs.find(&key.namespace, &key.name);
        let mut conditions = job.into_iter().flat_map(|it| &it.status.conditions);
        let what = format!("whether Job {} completes within Helm's timeout", key.name);
        (!conditions.any(|it| it.kind == "Complete" && it.status == "True")).then(|| {
            Gap::undecided(what, "Helm waits for it because of --wait-for-jobs").decisive()
        })
    }

    /// Returns the assumption about the objects whose start-up time nothing shows.
    pub(super) fn timeout_assumption(&self) -> Option<Assumption> {
        let run = self.releases.iter().find(|it| it.options.wait.is_some())?;
        let timeout = DurationRange::format_seconds(run.timeout_seconds());
        Some(Assumption {
            what: format!(
                "new workloads, load balancers and custom resources are ready within {timeout}"
            ),
            why: "Helm waits for them, and only running pods show how long they take to start"
                .to_owned(),
            basis: AssumptionBasis::Unknowable,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn helm_3_does_not_wait_for_the_unavailable_pods() {
        let rolling = Strategy::Rolling { surge: 1, unavailable: 1 };
        assert_eq!(waves(rolling, 5, Readiness::Legacy, [false; 2]), (2, 2));
        assert_eq!(waves(rolling, 5, Readiness::Watcher, [false; 2]), (3, 3));
        assert_eq!(waves(rolling, 5, Readiness::Watcher, [true, false]), (3, 5));
        assert_eq!(waves(rolling, 1, Readiness::Legacy, [false; 2]), (0, 0));
    }

    #[test]
    fn a_stateful_set_takes_one_wave_for_each_pod_above_its_partition() {
        let waves = |strategy| waves(strategy, 3, Readiness::Legacy, [false, true]);
        assert_eq!(waves(Strategy::Ordered { partition: 1, unavailable: 1 }), (2, 2));
        assert_eq!(waves(Strategy::ScaleUp), (3, 3));
        assert_eq!(waves(Strategy::OnDelete), (0, 0));
    }

    #[test]
    fn a_timeout_inside_the_range_is_only_possibly_exceeded() {
        let frequencies = [9, 15, 20].map(|limit| exceeds(DurationRange::new(10, 20), limit));
        assert_eq!(frequencies, [Frequency::Always, Frequency::Sometimes, Frequency::Never]);
    }
}
