//! The rules for the daemons of Rook's Ceph clusters.

use std::collections::BTreeSet;

use crate::catalog::providers;
use crate::checks::impact::event::{Circumstances, Event};
use crate::cluster::objects::{PersistentVolume, Pod};
use crate::simulation::frequency::Frequency;

use super::users::Cause;
use super::{Group, MemberLoss, covered, joint_outage};

/// The default number of a pool's copies. It serves with one fewer.
const COPIES: usize = 3;

const ZONE_LABEL: &str = "topology.kubernetes.io/zone";

/// The number of hosts or zones with OSDs.
#[derive(Clone, Copy, Debug)]
struct Domains {
    total: usize,
    /// The domains with an OSD that is down.
    down: usize,
}

impl Domains {
    /// Returns whether a pool with a copy in each of three of them keeps two copies.
    fn keep_pools_serving(self) -> bool {
        self.down == 1 && self.total >= COPIES
    }
}

impl Event<'_> {
    pub(super) fn check_monitors(
        &self,
        group: &Group<'_>,
        facts: &mut Circumstances,
    ) -> Option<MemberLoss> {
        let (left, total) = (self.count_up(group), group.members.len());
        if left > total / 2 {
            return covered(format!("Ceph keeps its quorum, with {left} of {total} monitors"));
        }
        let cause = Cause {
            outage: joint_outage(&group.stopped)?,
            because: format!("Ceph has no quorum with {left} of {total} monitors"),
            remedy: "run three monitors on different nodes, and stop only one at a time",
        };
        self.add_ceph_users(group, |_| true, &cause, facts);
        Some(noticed(cause, Frequency::Always, Some("Ceph has no quorum")))
    }

    pub(super) fn check_osds(
        &self,
        group: &Group<'_>,
        facts: &mut Circumstances,
    ) -> Option<MemberLoss> {
        let hosts = self.count_domains(group, Pod::node);
        if hosts.keep_pools_serving() {
            return covered(format!(
                "Ceph serves from the other {} hosts, if its pools have the default of three copies",
                hosts.total - 1
            ));
        }
        let zones = self.count_domains(group, |pod| {
            self.snapshot.nodes.find("", pod.node()?)?.metadata.labels.get_str(ZONE_LABEL)
        });
        let remedy = match hosts.total {
            _ if zones.keep_pools_serving() => "check that every pool has failureDomain: zone",
            COPIES.. => "stop the OSDs of only one host at a time",
            _ => "run OSDs on at least three hosts, and stop those of only one at a time",
        };
        // A pool may have its copies on the hosts that remain.
        let most = if hosts.down == hosts.total { Frequency::Always } else { Frequency::Sometimes };
        let cause = Cause {
            outage: joint_outage(&group.stopped)?.at_most(most),
            because: format!("the OSDs on {} of Ceph's {} hosts are down", hosts.down, hosts.total),
            remedy,
        };
        self.add_ceph_users(group, |_| true, &cause, facts);
        // The pools are not read, so their failure domain may be the zone.
        let frequency =
            if zones.keep_pools_serving() { Frequency::Sometimes } else { Frequency::Always };
        Some(noticed(cause, frequency, None))
    }

    fn count_domains<'p>(
        &self,
        group: &Group<'p>,
        domain: impl Fn(&'p Pod) -> Option<&'p str>,
    ) -> Domains {
        let down = group.members.iter().filter(|pod| !self.is_up(pod));
        Domains {
            total: BTreeSet::from_iter(group.members.iter().filter_map(|pod| domain(pod))).len(),
            down: BTreeSet::from_iter(down.map(|pod| domain(pod))).len(),
        }
    }

    pub(super) fn check_managers(&self, group: &Group<'_>) -> Option<MemberLoss> {
        covered("another manager of Ceph takes over").filter(|_| self.count_up(group) > 0)
    }

    pub(super) fn check_metadata_servers(
        &self,
        group: &Group<'_>,
        facts: &mut Circumstances,
    ) -> Option<MemberLoss> {
        let (left, total) = (self.count_up(group), group.members.len());
        if 2 * left >= total {
            return covered("another metadata server takes over");
        }
        let name = providers::ceph_file_system(group.stopped.first()?.pod);
        let cause = Cause {
            outage: joint_outage(&group.stopped)?,
            because: format!("file system {name} has {left} of {total} metadata servers"),
            remedy: "run the metadata servers of a file system on different nodes",
        };
        self.add_ceph_users(
            group,
            |volume| providers::is_in_file_system(volume, name),
            &cause,
            facts,
        );
        Some(noticed(cause, Frequency::Always, None))
    }

    fn add_ceph_users(
        &self,
        group: &Group<'_>,
        is_down: impl Fn(&PersistentVolume) -> bool,
        cause: &Cause,
        facts: &mut Circumstances,
    ) {
        let mounts =
            self.mounts_of(|it| providers::is_ceph_volume(it, group.namespace) && is_down(it));
        facts.dependent_outages.extend(self.hanging_users(mounts, cause));
        facts.gaps.extend(self.unread_volumes_gap("Ceph"));
    }
}

fn noticed(cause: Cause, frequency: Frequency, effect: Option<&'static str>) -> MemberLoss {
    MemberLoss::Noticed {
        frequency,
        consequence: cause.because,
        effect,
        remedy: Some(cause.remedy),
    }
}
