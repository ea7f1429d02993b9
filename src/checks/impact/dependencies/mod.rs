//! The rules for pods that others depend on. They follow one step, from a provider to its users.
//!
//! Each rule decides what the stopped members mean for their provider, and which users lose it.
//! `ceph`, `longhorn`, `models`, `nfs` and `postgres` have the rules, and `users` grades the users.
//!
//! # Add a storage provider
//!
//! 1. Add a variant of `Provider` and its row of `LABELS` in `src/catalog/providers.rs`, with a
//!    function that recognizes its volumes. A volume attribute that nothing read before goes to
//!    `src/cluster/objects/storage.rs`.
//! 2. Write its rule in a file of this folder, and call it from `add_dependencies` in `mod.rs`.
//!    `check_share_managers` is a short one to copy. It passes the mounts that hang to
//!    `hanging_users`, which grades them, and adds `unread_volumes_gap` to the gaps. It returns
//!    `covered(…)` if other members do the work, or `None` to grade the stopped member like any
//!    workload. Never change the severity of a finished finding.
//! 3. If it needs a new kind, read it in `src/commands/reading/add_ons.rs`. Existing roles and
//!    snapshots lack it, so add a row to `assume_unread_add_ons`.
//! 4. Add a state in `tests/clusters/`, and its rule in
//!    `src/document/explain/dependency-outage.md`.
//! 5. Add a choice to `add_storage` in `tests/offline/seeded.rs`. Raise the number of choices in
//!    `cluster`, or no seed uses it.
//! 6. Add the provider and a user to `tests/control_plane/fixtures/providers.yaml`, and a drain of
//!    its node to `QUESTIONS` in `tests/control_plane/live.rs`.

mod ceph;
mod longhorn;
mod models;
mod nfs;
mod postgres;
mod users;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::models::reported_workload;
use crate::catalog::providers::{self, Provider};
use crate::cluster::objects::Pod;
use crate::document::gap::{Gap, GapSubjects};
use crate::kubernetes::workloads::replica_set;
use crate::simulation::frequency::Frequency;

use super::Outage;
use super::event::{Circumstances, Event, StoppedPod, key_of};

/// An outage that ends by itself after an unknown time.
const SHORT_OUTAGE: Outage =
    Outage { goes_down: Frequency::Always, stays_down: Frequency::Never, duration: None };

const LASTING_OUTAGE: Outage = Outage { stays_down: Frequency::Always, ..SHORT_OUTAGE };

/// The effect of a lost member on its provider.
#[derive(Clone, Debug)]
pub(crate) enum MemberLoss {
    /// Other pods do its work, as the clause says.
    Covered(String),
    Noticed {
        frequency: Frequency,
        consequence: String,
        /// The effect on the whole cluster, for the headline.
        effect: Option<&'static str>,
        remedy: Option<&'static str>,
    },
}

/// The members of one provider in one namespace.
struct Group<'a> {
    namespace: &'a str,
    /// Never empty.
    stopped: Vec<StoppedPod<'a>>,
    /// All members, including the stopped ones.
    members: Vec<&'a Pod>,
}

/// Returns the outage in which all of the pods are down. They are assumed to be down together.
fn joint_outage(pods: &[StoppedPod<'_>]) -> Option<Outage> {
    pods.iter().map(|it| it.outage).min_by_key(|outage| (outage.goes_down, outage.stays_down))
}

impl<'a> Event<'a> {
    /// Adds what the stopped members mean for their providers, and the outages of the users.
    pub(super) fn add_dependencies(&self, facts: &mut Circumstances) {
        for (provider, group) in self.groups() {
            let loss = match provider {
                Provider::Dns => self.check_dns(&group),
                Provider::CephMonitor => self.check_monitors(&group, facts),
                Provider::CephOsd => self.check_osds(&group, facts),
                Provider::CephManager => self.check_managers(&group),
                Provider::CephMetadataServer => self.check_metadata_servers(&group, facts),
                Provider::CephNodeAgent => covered("it serves only its own node"),
                Provider::LonghornInstanceManager => self.check_longhorn_copies(&group, facts),
                Provider::LonghornShareManager => self.check_share_managers(&group, facts),
                Provider::PostgresOperator => self.check_postgres_operator(&group),
                Provider::PostgresPrimary => self.check_failover(&group, facts),
                Provider::Prefill => self.check_prefill(&group),
            };
            let keys = group.stopped.iter().map(|stopped| {
                reported_workload(stopped.pod).unwrap_or_else(|| key_of(self.snapshot, stopped.pod))
            });
            facts.members.extend(keys.filter_map(|key| Some((key, loss.clone()?))));
        }
        self.check_storage_servers(facts);
        self.check_endpoint_pickers(facts);
        // A user of several providers gets one finding, for its worst outage.
        facts.dependent_outages.sort_by_key(|finding| Reverse((finding.severity, finding.rank())));
        let mut seen = BTreeSet::new();
        facts.dependent_outages.retain(|finding| seen.insert(finding.object.clone()));
    }

    fn groups(&self) -> Vec<(Provider, Group<'a>)> {
        let identify = |pod: &'a Pod| {
            Some((Provider::of(pod)?, pod.key().0, providers::ceph_file_system(pod)))
        };
        let mut groups: BTreeMap<_, Vec<StoppedPod<'a>>> = BTreeMap::new();
        for stopped in &self.stopped {
            if let Some(identity) = identify(stopped.pod) {
                groups.entry(identity).or_default().push(*stopped);
            }
        }
        let groups = groups.into_iter().map(|(identity @ (provider, namespace, _), stopped)| {
            let pods = self.snapshot.pods.loaded_in_namespace(namespace);
            let members =
                pods.filter(|pod| identify(pod) == Some(identity) && replica_set::is_active(pod));
            (provider, Group { namespace, stopped, members: members.collect() })
        });
        groups.collect()
    }

    fn count_up(&self, group: &Group<'_>) -> usize {
        group.members.iter().filter(|pod| self.is_up(pod)).count()
    }

    fn check_dns(&self, group: &Group<'_>) -> Option<MemberLoss> {
        const EFFECT: &str = "cluster DNS is down, so no pod can resolve a name";
        let goes_down = joint_outage(&group.stopped)?.goes_down != Frequency::Never;
        (goes_down && self.count_up(group) == 0).then(|| MemberLoss::Noticed {
            frequency: Frequency::Always,
            consequence: EFFECT.to_owned(),
            effect: Some(EFFECT),
            remedy: None,
        })
    }

    /// Returns a gap if pods mount volumes that were not read, and so may depend on `provider`.
    fn unread_volumes_gap(&self, provider: &str) -> Option<Gap> {
        let missing = self.snapshot.volumes.all().err()?;
        self.providers
            .nodes_with_unread_volumes
            .iter()
            .find(|it| !self.failed_nodes.contains(it))?;
        let gap = Gap::unread(format!("which pods have their storage on {provider}"), &missing);
        Some(gap.about(GapSubjects::UnreadVolumeUsers).decisive())
    }
}

fn covered(why: impl Into<String>) -> Option<MemberLoss> {
    Some(MemberLoss::Covered(why.into()))
}
