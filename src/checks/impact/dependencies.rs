//! The rules for pods that others depend on. They follow one step, from a provider to its users.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::catalog::providers::{self, Provider, ProviderIndex};
use crate::checks::{grade_by_frequency, new_finding, object_ref, workload_ref};
use crate::cluster::objects::{PersistentVolume, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Remedy, Severity};
use crate::document::harm::{Harm, HarmClass, Importance};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list, singular_or_plural};
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};
use crate::simulation::frequency::Frequency;

use super::Outage;

/// The codes that report only that a workload loses pods.
const LOSS_CODES: [Code; 7] = [
    Code::FailureFewerReplicas,
    Code::FailureOutage,
    Code::FailureStaysDown,
    Code::LeaderWithoutStandby,
    Code::ReplacementPending,
    Code::SingleReplica,
    Code::VolumePinned,
];

const MIN_CEPH_HOSTS: usize = 3;

/// An outage that ends by itself after an unknown time.
const SHORT_OUTAGE: Outage =
    Outage { goes_down: Frequency::Always, stays_down: Frequency::Never, duration: None };

/// A Ready pod that an event stops.
#[derive(Clone, Copy)]
pub(crate) struct StoppedPod<'a> {
    pub pod: &'a Pod,
    /// The outage of its workload.
    pub outage: Outage,
}

/// A drain, a failure or a group of rollouts.
pub(crate) struct Event<'a> {
    pub snapshot: &'a Snapshot,
    pub providers: &'a ProviderIndex,
    pub stopped: Vec<StoppedPod<'a>>,
    pub max_downtime: Option<Duration>,
}

/// The outage of a provider, in words.
struct Cause {
    outage: Outage,
    because: String,
    remedy: &'static str,
}

/// Returns the outage in which all of the pods are down. They are assumed to be down together.
fn joint_outage(pods: &[StoppedPod<'_>]) -> Option<Outage> {
    pods.iter().map(|it| it.outage).min_by_key(|it| (it.goes_down, it.stays_down))
}

fn describe_duration(outage: &Outage) -> String {
    outage.duration.map(|it| format!(" for {}", it.format_long())).unwrap_or_default()
}

impl<'a> Event<'a> {
    /// Adds the outages of the users of providers, and lowers the losses that nobody notices.
    pub(crate) fn apply_dependencies(&self, findings: &mut Vec<Finding>) {
        let mut groups: BTreeMap<_, Vec<StoppedPod<'a>>> = BTreeMap::new();
        for stopped in &self.stopped {
            let namespace = stopped.pod.metadata.namespace.as_str();
            if let Some(provider) = Provider::of(stopped.pod) {
                groups.entry((provider, namespace)).or_default().push(*stopped);
            }
        }
        let stops =
            |provider| groups.iter().filter(move |(key, _)| key.0 == provider).flat_map(|it| it.1);
        let primaries = Vec::from_iter(stops(Provider::PostgresPrimary));
        for ((provider, namespace), lost) in &groups {
            let peers =
                || {
                    let pods = self.snapshot.pods.loaded_in_namespace(namespace);
                    Vec::from_iter(pods.filter(|it| {
                        Provider::of(it) == Some(*provider) && replica_set::is_active(it)
                    }))
                };
            let harmless = match provider {
                Provider::Dns => self.check_dns(lost, &peers(), findings),
                Provider::CephMonitor => self.check_monitors(lost, &peers(), findings),
                Provider::CephOsd => self.check_osds(lost, &peers(), findings),
                Provider::CephNodeAgent => Some("it serves only its own node".to_owned()),
                Provider::LonghornInstanceManager => self.check_longhorn_copies(lost, findings),
                Provider::LonghornShareManager => self.check_share_managers(lost, findings),
                Provider::PostgresOperator => self.check_failover(lost, &primaries, findings),
                Provider::PostgresPrimary => None,
            };
            if let Some(why) = harmless {
                self.mark_harmless(lost, &why, findings);
            }
        }
        self.check_nfs_servers(findings);
    }

    pub(super) fn is_stopped(&self, pod: &Pod) -> bool {
        self.stopped.iter().any(|it| it.pod.key() == pod.key())
    }

    fn is_up(&self, pod: &Pod) -> bool {
        pod.is_ready() && !self.is_stopped(pod)
    }

    pub(super) fn object_of(&self, pod: &Pod) -> ObjectRef {
        let key = workloads::workload_key(self.snapshot, pod);
        key.map_or_else(|| object_ref("Pod", pod.key().0, pod.key().1), |it| workload_ref(&it))
    }

    fn own_findings<'f>(
        &self,
        pods: &[StoppedPod<'_>],
        findings: &'f mut [Finding],
    ) -> impl Iterator<Item = &'f mut Finding> + use<'f> {
        let objects = BTreeSet::from_iter(pods.iter().map(|it| self.object_of(it.pod)));
        findings
            .iter_mut()
            .filter(move |it| LOSS_CODES.contains(&it.code) && objects.contains(&it.object))
    }

    fn mark_harmless(&self, pods: &[StoppedPod<'_>], why: &str, findings: &mut [Finding]) {
        for finding in self.own_findings(pods, findings) {
            (finding.severity, finding.harm.class) = (Severity::Info, HarmClass::Degraded);
            (finding.remedy, finding.fallback_remedies) = Default::default();
            why.clone_into(&mut finding.consequence);
            finding.is_covered = true;
        }
    }

    fn check_dns(
        &self,
        lost: &[StoppedPod<'_>],
        all: &[&Pod],
        findings: &mut [Finding],
    ) -> Option<String> {
        const EFFECT: &str = "cluster DNS is down, so no pod can resolve a name";
        joint_outage(lost).filter(|it| {
            it.goes_down != Frequency::Never && !all.iter().any(|it| self.is_up(it))
        })?;
        for finding in self.own_findings(lost, findings) {
            (finding.consequence, finding.effect) = (EFFECT.to_owned(), Some(EFFECT));
        }
        None
    }

    fn check_monitors(
        &self,
        lost: &[StoppedPod<'_>],
        all: &[&Pod],
        findings: &mut Vec<Finding>,
    ) -> Option<String> {
        let (left, total) = (all.iter().filter(|it| self.is_up(it)).count(), all.len());
        if left > total / 2 {
            return Some(format!("Ceph keeps its quorum, with {left} of {total} monitors"));
        }
        let cause = Cause {
            outage: joint_outage(lost)?,
            because: format!("Ceph has no quorum with {left} of {total} monitors"),
            remedy: "run three monitors on different nodes, and stop only one at a time",
        };
        for finding in self.own_findings(lost, findings) {
            finding.effect = Some("Ceph has no quorum");
        }
        self.report_ceph(lost, &cause, findings)
    }

    fn check_osds(
        &self,
        lost: &[StoppedPod<'_>],
        all: &[&Pod],
        findings: &mut Vec<Finding>,
    ) -> Option<String> {
        let hosts = BTreeSet::from_iter(all.iter().map(|it| it.node())).len();
        let down =
            BTreeSet::from_iter(all.iter().filter(|it| !self.is_up(it)).map(|it| it.node())).len();
        if down == 1 && hosts >= MIN_CEPH_HOSTS {
            return Some(format!(
                "Ceph serves from the other {} hosts, if its pools have the default of three copies",
                hosts - 1
            ));
        }
        // A pool may have its copies on the hosts that remain.
        let most = if down == hosts { Frequency::Always } else { Frequency::Sometimes };
        let outage = joint_outage(lost)?;
        let cause = Cause {
            outage: Outage {
                goes_down: outage.goes_down.min(most),
                stays_down: outage.stays_down.min(most),
                ..outage
            },
            because: format!("the OSDs on {down} of Ceph's {hosts} hosts are down"),
            remedy: "run OSDs on at least three hosts, and stop those of only one at a time",
        };
        self.report_ceph(lost, &cause, findings)
    }

    fn report_ceph(
        &self,
        lost: &[StoppedPod<'_>],
        cause: &Cause,
        findings: &mut Vec<Finding>,
    ) -> Option<String> {
        for finding in self.own_findings(lost, findings) {
            finding.consequence.clone_from(&cause.because);
            (finding.remedy, finding.fallback_remedies) = (Remedy::new(cause.remedy), Vec::new());
        }
        let namespace = &lost.first()?.pod.metadata.namespace;
        findings.extend(self.user_findings(|it| providers::is_ceph_volume(it, namespace), cause));
        None
    }

    fn check_longhorn_copies(
        &self,
        lost: &[StoppedPod<'_>],
        findings: &mut Vec<Finding>,
    ) -> Option<String> {
        let nodes = BTreeSet::from_iter(lost.iter().map(|it| it.pod.node())).len();
        let cause = Cause {
            outage: Outage {
                goes_down: Frequency::Sometimes,
                stays_down: Frequency::Sometimes,
                duration: None,
            },
            because: format!(
                "{} of a Longhorn volume may be there. The cluster does not show where",
                singular_or_plural(nodes, "the only copy", "every copy")
            ),
            remedy: "raise numberOfReplicas of the volume, or check in Longhorn where its copies are",
        };
        let is_at_risk = |it: &PersistentVolume| {
            providers::longhorn_copies(it).flatten().is_some_and(|it| it <= nodes)
        };
        findings.extend(self.user_findings(is_at_risk, &cause));
        let mut volumes = self.snapshot.volumes.all().ok()?.iter();
        volumes.all(|it| providers::longhorn_copies(it) != Some(None)).then(|| {
            "it serves only its own node, if the other copies of Longhorn's volumes are healthy"
                .to_owned()
        })
    }

    fn check_share_managers(
        &self,
        lost: &[StoppedPod<'_>],
        findings: &mut Vec<Finding>,
    ) -> Option<String> {
        let cause = Cause {
            outage: SHORT_OUTAGE,
            because: "the NFS server of a shared volume is down until Longhorn has moved it"
                .to_owned(),
            remedy: "turn on Longhorn's setting rwx-volume-fast-failover, which shortens that",
        };
        let is_shared = |volume: &PersistentVolume| {
            lost.iter().any(|it| providers::is_shared_by(volume, it.pod))
        };
        findings.extend(self.user_findings(is_shared, &cause));
        // Without its volume, its users are not known.
        self.snapshot
            .volumes
            .loaded()
            .iter()
            .any(is_shared)
            .then(|| "Longhorn replaces it by itself".to_owned())
    }

    fn check_failover(
        &self,
        operator: &[StoppedPod<'_>],
        primaries: &[&StoppedPod<'_>],
        findings: &mut Vec<Finding>,
    ) -> Option<String> {
        let outage = joint_outage(operator).filter(|it| it.goes_down != Frequency::Never)?;
        let name = self.object_of(operator.first()?.pod).name;
        for primary in primaries {
            let object = self.object_of(primary.pod);
            let message = format!(
                "{} has no primary{}, because its failover waits for the operator",
                object.name,
                describe_duration(&outage)
            );
            let remedy = format!("run two replicas of {name}, on different nodes");
            findings.extend(self.finding(object, &outage, message, &remedy).map(|it| {
                it.with_consequence("it accepts no writes until the operator promotes a replica")
            }));
        }
        (primaries.is_empty() && outage.stays_down == Frequency::Never)
            .then(|| "its databases run on without it".to_owned())
    }

    fn check_nfs_servers(&self, findings: &mut Vec<Finding>) {
        for ((namespace, name), volumes) in &self.providers.nfs_servers {
            let Some(service) = self.snapshot.services.find(namespace, name) else { continue };
            let serves = |pod: &Pod| {
                PodRoute::for_service(service)
                    .any(|it| it.selects(pod.key().0, &pod.metadata.labels, &pod.spec))
            };
            let lost = Vec::from_iter(self.stopped.iter().copied().filter(|it| serves(it.pod)));
            let Some(outage) = joint_outage(&lost) else { continue };
            if !self
                .snapshot
                .pods
                .loaded_in_namespace(namespace)
                .any(|it| serves(it) && self.is_up(it))
            {
                let because = format!("NFS server {name} is down");
                let remedy =
                    "move the data to replicated storage, or plan for the outage of its users";
                let cause = Cause { outage, because, remedy };
                findings
                    .extend(self.user_findings(|it| volumes.contains(&it.metadata.name), &cause));
            }
        }
    }

    /// Reports each workload that mounts one of the volumes.
    fn user_findings(
        &self,
        is_down: impl Fn(&PersistentVolume) -> bool,
        cause: &Cause,
    ) -> Vec<Finding> {
        let mut users: BTreeMap<ObjectRef, &str> = BTreeMap::new();
        let volumes = self.snapshot.volumes.loaded().iter().filter(|it| is_down(it));
        let mut claims: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for claim in volumes.filter_map(|it| it.spec.claim_ref.as_ref()) {
            claims.entry(&claim.namespace).or_default().insert(&claim.name);
        }
        for (namespace, names) in claims {
            for pod in self.snapshot.pods.loaded_in_namespace(namespace).filter(|it| it.is_ready())
            {
                users.extend(
                    pod.spec
                        .claim_names()
                        .find(|it| names.contains(it))
                        .map(|it| (self.object_of(pod), it)),
                );
            }
        }
        let names = Vec::from_iter(users.keys().map(|it| it.name.clone()));
        let hang = match cause.outage.goes_down {
            Frequency::Always => singular_or_plural(names.len(), "hangs", "hang"),
            _ => "may hang",
        };
        let (names, time) =
            (abbreviated_sentence_list(&names, MAX_LISTED_NAMES), describe_duration(&cause.outage));
        let message = format!("{names} {hang}{time}, because {}", cause.because);
        let findings = users.into_iter().filter_map(|(object, claim)| {
            let fact = format!("{} mounts claim {claim}", object.name);
            let finding = self.finding(object, &cause.outage, message.clone(), cause.remedy)?;
            Some(
                finding
                    .with_fact(fact)
                    .with_consequence("a pod stays Ready while its reads and writes wait"),
            )
        });
        findings.collect()
    }

    fn finding(
        &self,
        object: ObjectRef,
        outage: &Outage,
        message: String,
        remedy: &str,
    ) -> Option<Finding> {
        let is_tolerated = outage.duration.is_some_and(|it| it.is_within(self.max_downtime));
        let temporary = if is_tolerated { Severity::Info } else { Severity::AtRisk };
        let (severity, certainty) =
            grade_by_frequency(outage.stays_down, Severity::Unsafe, Severity::AtRisk)
                .or(grade_by_frequency(outage.goes_down, temporary, temporary))?;
        let ends = outage.stays_down != Frequency::Always;
        let finding = new_finding(Code::DependencyOutage, severity, certainty, object, message);
        let harm = Harm::of_outage(Importance::Dependency, ends, outage.duration);
        Some(Finding { harm, ..finding.with_remedy(Remedy::new(remedy)) })
    }

    /// Returns the outage of a workload that the event affects.
    pub(super) fn outage_of(&self, key: &WorkloadKey) -> Option<Outage> {
        let mut stopped = self.stopped.iter();
        stopped.find(|it| self.object_of(it.pod) == workload_ref(key)).map(|it| it.outage)
    }
}
