//! The rules for servers of NFS, SMB and iSCSI: the pods behind a Service, and nodes that export
//! a directory or a disk.

use std::collections::BTreeSet;

use crate::catalog::providers::{self, StorageServer};
use crate::checks::impact::Outage;
use crate::checks::impact::event::{Circumstances, Event, key_of};
use crate::cluster::snapshot::NotRead;
use crate::document::finding::Finding;
use crate::document::gap::{Gap, GapSubjects};
use crate::kubernetes::autoscaling;
use crate::kubernetes::health;
use crate::simulation::frequency::Frequency;

use super::users::Cause;
use super::{LASTING_OUTAGE, SHORT_OUTAGE, joint_outage};

impl Event<'_> {
    pub(super) fn check_storage_servers(&self, facts: &mut Circumstances) {
        for (server, addresses) in &self.providers.storage_servers {
            let (name, outage) = match server {
                StorageServer::Service { namespace, name } => {
                    (name, self.service_outage(namespace, name))
                }
                StorageServer::Node(node) => (node, self.export_outage(node)),
                StorageServer::Other => continue,
            };
            let findings = outage.map(|outage| self.server_users(name, addresses, outage));
            facts.dependent_outages.extend(findings.into_iter().flatten());
        }
        self.add_nfs_gaps(facts);
    }

    /// Reports the users of the exports of nodes that reboot.
    pub(crate) fn reboot_findings(&self, nodes: &[&str]) -> Vec<Finding> {
        let findings = nodes.iter().filter_map(|node| {
            let addresses =
                self.providers.storage_servers.get(&StorageServer::Node((*node).to_owned()))?;
            let users = self.server_users(node, addresses, SHORT_OUTAGE).into_iter();
            Some(users.map(|finding| finding.on_node(*node)))
        });
        findings.flatten().collect()
    }

    pub(super) fn service_outage(&self, namespace: &str, name: &str) -> Option<Outage> {
        let service = self.snapshot.services.find(namespace, name)?;
        let lost = self.stopped.iter().filter(|stopped| providers::selects(service, stopped.pod));
        let outage = joint_outage(&Vec::from_iter(lost.copied()))?;
        let mut pods = self.snapshot.pods.loaded_in_namespace(namespace);
        (!pods.any(|pod| providers::selects(service, pod) && self.is_up(pod))).then_some(outage)
    }

    fn export_outage(&self, node: &String) -> Option<Outage> {
        if self.failed_nodes.contains(node) {
            return Some(LASTING_OUTAGE);
        }
        let mut on_node = self.stopped.iter().filter(|stopped| stopped.pod.node() == Some(node));
        on_node.find(|stopped| providers::serves_nfs_on_its_node(stopped.pod)).map(|it| it.outage)
    }

    fn server_users(
        &self,
        server: &str,
        addresses: &BTreeSet<String>,
        outage: Outage,
    ) -> Vec<Finding> {
        let mut mounts = self.mounts_of(|volume| {
            providers::server_address(volume).is_some_and(|it| addresses.contains(it))
        });
        for pod in self.snapshot.pods.loaded().iter().filter(|pod| health::has_worked(pod)) {
            let address = providers::inline_nfs_addresses(pod).find(|it| addresses.contains(*it));
            mounts.extend(address.map(|address| (pod, format!("an export of {address}"))));
        }
        let mut volumes =
            self.snapshot.volumes.loaded().iter().filter_map(providers::volume_server);
        let protocol = volumes.find(|(_, address)| addresses.contains(*address));
        let cause = Cause {
            outage,
            because: format!(
                "{} server {server} is down",
                protocol.map_or("NFS", |(name, _)| name)
            ),
            remedy: "move the data to replicated storage, or plan for the outage of its users",
        };
        self.hanging_users(mounts, &cause)
    }

    /// Adds a gap for each possible server whose users are hidden by unread volumes, Services or nodes.
    fn add_nfs_gaps(&self, facts: &mut Circumstances) {
        let has_unknown_server = self.providers.storage_servers.contains_key(&StorageServer::Other);
        for stopped in self.stopped.iter().filter(|it| it.outage.goes_down != Frequency::Never) {
            let (namespace, name) = (stopped.pod.key().0, key_of(self.snapshot, stopped.pod).name);
            let is_likely = providers::looks_like_nfs_server(self.snapshot, stopped.pod);
            if is_likely {
                facts.gaps.extend(self.unread_volumes_gap(&name));
            }
            if (is_likely && has_unknown_server
                || self.providers.has_unresolved_server_in(namespace))
                && let Some(missing) = self.snapshot.unread_services(namespace)
            {
                facts.gaps.insert(unknown_server_gap(&name, &missing));
            }
        }
        for name in self.failed_nodes {
            // A machine that its pool may replace at any time rarely exports data, so it takes a
            // claim that several nodes can mount.
            let node = self.snapshot.nodes.find("", name);
            if node.is_some_and(autoscaling::is_in_managed_pool)
                && !self.providers.has_unread_shared_volume
            {
                continue;
            }
            facts.gaps.extend(self.unread_volumes_gap(name));
            // Without its addresses, the node may be the unknown server.
            if has_unknown_server
                && node.is_none_or(|node| node.status.addresses.is_empty())
                && let Err(missing) = self.snapshot.nodes.all()
            {
                facts.gaps.insert(unknown_server_gap(name, &missing));
            }
        }
    }
}

fn unknown_server_gap(candidate: &str, missing: &NotRead) -> Gap {
    let gap = Gap::unread(format!("which pods have their storage on {candidate}"), missing);
    gap.about(GapSubjects::NfsUsers).decisive()
}
