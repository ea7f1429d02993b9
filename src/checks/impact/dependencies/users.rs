//! Finds and grades the workloads that depend on a provider that is down.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::impact::Outage;
use crate::checks::impact::backend::Criticality;
use crate::checks::impact::event::{Event, key_of};
use crate::checks::impact::workload::{Role, WorkloadImpact};
use crate::checks::{saturating_i64, workload_ref};
use crate::cluster::objects::{PersistentVolume, Pod};
use crate::document::codes::Code;
use crate::document::finding::{Finding, Remedy};
use crate::document::harm::{Harm, Importance};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list, singular_or_plural};
use crate::kubernetes::health;
use crate::kubernetes::workloads;
use crate::simulation::frequency::Frequency;

/// The outage of a provider, in words.
pub(super) struct Cause {
    pub outage: Outage,
    pub because: String,
    pub remedy: &'static str,
}

/// A Ready pod that needs a provider, with the evidence as a clause that follows "mounts".
pub(super) type Mount<'a> = (&'a Pod, String);

pub(super) fn describe_duration(outage: &Outage) -> String {
    outage.duration.map(|it| format!(" for {}", it.format_long())).unwrap_or_default()
}

impl<'a> Event<'a> {
    /// Returns the Ready pods that mount one of the volumes.
    pub(super) fn mounts_of(&self, is_down: impl Fn(&PersistentVolume) -> bool) -> Vec<Mount<'a>> {
        let volumes = self.snapshot.volumes.loaded().iter().filter(|volume| is_down(volume));
        let mut claims: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for claim in volumes.filter_map(|volume| volume.spec.claim_ref.as_ref()) {
            claims.entry(&claim.namespace).or_default().insert(&claim.name);
        }
        let mut mounts = Vec::new();
        for (namespace, names) in claims {
            for pod in self
                .snapshot
                .pods
                .loaded_in_namespace(namespace)
                .filter(|pod| health::has_worked(pod))
            {
                let claim = pod.spec.claim_names().find(|claim| names.contains(claim));
                mounts.extend(claim.map(|claim| (pod, format!("claim {claim}"))));
            }
        }
        mounts
    }

    /// Reports each workload with one of the mounts. A pod that hangs stays an endpoint, so one is
    /// enough for an outage.
    pub(super) fn hanging_users(&self, mounts: Vec<Mount<'_>>, cause: &Cause) -> Vec<Finding> {
        let users = mounts.into_iter().map(|mount| (key_of(self.snapshot, mount.0), mount));
        let users = BTreeMap::from_iter(users);
        let names = Vec::from_iter(users.keys().map(|key| key.name.clone()));
        let hang = match cause.outage.goes_down {
            Frequency::Always => singular_or_plural(names.len(), "hangs", "hang"),
            _ => "may hang",
        };
        let names = abbreviated_sentence_list(&names, MAX_LISTED_NAMES);
        let message = format!(
            "{names} {hang}{}, because {}",
            describe_duration(&cause.outage),
            cause.because
        );
        let findings = users.into_iter().filter_map(|(key, (pod, source))| {
            let finding = self
                .dependent_outage(pod, cause.outage, &message)?
                .with_fact(format!("{} mounts {source}", key.name))
                .with_consequence("a pod stays Ready while its reads and writes wait");
            Some(finding.with_remedy(Remedy::new(cause.remedy)))
        });
        findings.collect()
    }

    /// Grades the outage of a pod's workload, and of any webhook or API that it serves.
    pub(super) fn dependent_outage(
        &self,
        pod: &Pod,
        outage: Outage,
        message: &str,
    ) -> Option<Finding> {
        let key = key_of(self.snapshot, pod);
        // A live drain reads the pods of other namespaces, but not all of their owners.
        let pods = self.snapshot.pods.loaded_in_namespace(&key.namespace);
        let owner = pod.metadata.controller();
        let peers = pods.filter(|it| {
            it.metadata.controller() == owner && workloads::replica_set::is_active(it)
        });
        let replicas = if owner.is_some() { saturating_i64(peers.count()) } else { 1 };
        let role = Role::new(self.snapshot, self.installs, &key, replicas, Some(pod));
        let own = WorkloadImpact::of_outage(role, replicas, outage).grade(self.max_downtime);
        let backend = Criticality::of_pod(self.snapshot, self.installs, pod);
        let grades = backend.and_then(|backend| backend.grade(&outage)).into_iter().chain(own);
        let grade = grades.max_by_key(|grade| (grade.severity, grade.certainty))?;
        let importance = match role.importance(backend) {
            Importance::Platform => Importance::Platform,
            _ => Importance::Dependency,
        };
        let harm =
            Harm::of_outage(importance, outage.stays_down != Frequency::Always, outage.duration);
        Some(Finding { harm, ..grade.finding(Code::DependencyOutage, workload_ref(&key), message) })
    }
}
