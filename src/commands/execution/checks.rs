//! The preflight of a real drain. It is repeated after the cordon, and after the preparation.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::checks::acceptance;
use crate::checks::drain::preflight::{self, DrainRequest};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::LabelSelector;
use crate::cluster::snapshot::NotReadReason;
use crate::cluster::snapshot::{Scope, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::commands::common::nodes;
use crate::commands::reading;
use crate::commands::reading::webhooks::{self, ProbeScope};
use crate::document::drained_by::DrainedBy;
use crate::document::kubectl::CommandBuilder;
use crate::document::preflight::{DrainPreflight, PodAction};
use crate::fixes::FixContext;
use crate::gpustack::install;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::workloads::WorkloadKey;
use crate::maintenance::records;
use crate::maintenance::records::rivals::{self, Rival};
use crate::{inference, remediation};

use super::agreement::Agreement;
use super::child::KubectlRunner;
use super::confirmation::print_summary;
use super::journal::CordonRule;
use super::restore::{RestoreGuard, Run, new_run_id};
use super::stop::Stop;
use super::{POLL_INTERVAL, log_progress};

/// The checks before a new risk stops the run. The status of a PDB lags behind its pods and its spec.
const CHECKS_OF_A_RISK: usize = 4;

/// The checks during which a run waits for a later one to give way.
const CHECKS_OF_A_RIVAL: usize = 20;

/// A drain to predict.
#[derive(Clone)]
pub(crate) struct Question {
    pub connection: ConnectionFlags,
    pub selector: Option<LabelSelector>,
    /// The drain as the flags describe it.
    pub request: DrainRequest,
    pub sends_dry_runs: bool,
    /// Whether GPUStack's webhooks are asked, or assumed to answer. A drill has its own probes.
    pub asks_webhooks: Option<bool>,
}

/// A fresh snapshot and its preflight result.
pub(crate) struct CurrentPreflight {
    /// The question that asks about the same nodes in the same context.
    pub question: Question,
    pub reader: ApiReader,
    pub snapshot: Snapshot,
    pub request: DrainRequest,
    pub document: DrainPreflight,
}

impl Question {
    pub(crate) fn new(
        connection: &ConnectionFlags,
        nodes: Vec<String>,
        flags: DrainFlags,
        flag_args: Vec<String>,
    ) -> Self {
        let request = DrainRequest {
            nodes,
            flags,
            flag_args,
            one_by_one: false,
            later_nodes: Vec::new(),
            drained_by: DrainedBy::PLUGIN,
            accept: Vec::new(),
            max_downtime: None,
            kubectl: CommandBuilder::new(connection.to_shell_args()),
            release: None,
            namespace: connection.namespace.clone(),
        };
        Self {
            connection: connection.clone(),
            selector: None,
            request,
            sends_dry_runs: false,
            asks_webhooks: None,
        }
    }

    pub(crate) async fn ask(mut self) -> Result<CurrentPreflight, Failure> {
        let (names, flags) = (nodes::strip_kind_prefixes(&self.request.nodes), &self.request.flags);
        let query = reading::drain::DrainQuery {
            names: &names,
            each: false,
            flags,
            probes_webhooks: false,
        };
        let choose = |snapshot: &Snapshot| {
            nodes::resolve(&self.request.nodes, self.selector.as_ref(), snapshot)
        };
        let (reader, mut snapshot, nodes) =
            reading::drain::read_with_reader(&self.connection, &query, choose).await?;
        reader.read(&records::required_lists(&snapshot), &mut snapshot).await?;
        if let Some(asks) = self.asks_webhooks {
            webhooks::probe(
                &reader,
                &mut snapshot,
                ProbeScope::Drain { nodes: &nodes, flags },
                asks,
            )
            .await;
        }
        if self.sends_dry_runs {
            reading::admission::dry_run_drain(&reader, &mut snapshot, &nodes, flags).await;
        }

        (self.request.nodes, self.selector) = (nodes, None);
        if self.connection.context.is_none() && self.connection.server.is_none() {
            self.connection.context.clone_from(&snapshot.context);
        }
        let mut request = self.request.clone();
        request.accept = acceptance::rules_from_flags_and_annotations(&request.accept, &snapshot);
        request.kubectl = request.kubectl.with_helm_workloads(&snapshot);
        let document = assess_drain(&snapshot, &request);
        Ok(CurrentPreflight { question: self, reader, snapshot, request, document })
    }

    /// Asks again while the nodes are held. Fails if another run takes pods from the same
    /// workloads, or if the drain has a risk that the user has not agreed to.
    pub(crate) async fn check_again(
        &self,
        guard: &RestoreGuard,
        agreement: &Agreement,
    ) -> Result<CurrentPreflight, Stop> {
        let (run, mut checks) = (guard.run(), 0);
        loop {
            let current = self.clone().ask().await?;
            checks += 1;

            // Of two runs, at least one sees the other, because each reads after it has claimed.
            if guard.journal()?.claim(|node| current.claims(node))? {
                if checks >= CHECKS_OF_A_RIVAL {
                    return Err(Stop::new("new pods keep arriving on the nodes"));
                }
            } else if let Some(rival) = current.find_rival(run) {
                if rival.run < run.id || !rival.is_live || checks >= CHECKS_OF_A_RIVAL {
                    return Err(rival_stop(&rival, run));
                }
            } else if let Err(stop) = agreement.check(&current.document) {
                if checks >= CHECKS_OF_A_RISK {
                    current.check_complete()?;
                    print_summary(&current.document);
                    return Err(stop);
                }
            } else {
                return Ok(current);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

/// Returns the snapshot with the assumptions that a prediction makes about unread kinds.
pub(crate) fn with_assumptions(snapshot: &Snapshot) -> Snapshot {
    let mut assumed = snapshot.clone();
    inference::infer_unread_kinds(&mut assumed);
    inference::assume_unread_add_ons(&mut assumed);
    assumed
}

/// Runs the same assessment as `drain-preflight`.
pub(super) fn assess_drain(snapshot: &Snapshot, request: &DrainRequest) -> DrainPreflight {
    let assumed = with_assumptions(snapshot);
    let installations =
        install::find(&assumed, request.release.as_deref(), request.namespace.as_deref());
    let mut document = preflight::assess(&assumed, &installations, request);
    let context = FixContext::new(&assumed, installations.single());
    remediation::attach_risks(&mut document, context, &request.kubectl);
    document
}

impl CurrentPreflight {
    /// Describes a run on these nodes. A script brings its own id.
    pub(crate) fn new_run(&self, id: Option<String>) -> Run {
        let clock = self.reader.clock();
        Run {
            id: id.unwrap_or_else(|| new_run_id(clock)),
            nodes: self.request.nodes.clone(),
            kubectl: KubectlRunner::new(&self.question.connection, None),
            commands: self.request.kubectl.clone(),
            clock,
        }
    }

    /// Returns the workloads that may lose a pod on a node, even if a plan has to release it first.
    pub(super) fn workloads_on(&self, node: &str) -> BTreeSet<WorkloadKey> {
        let rows = self
            .document
            .evictions
            .iter()
            .filter(|row| row.node == node && row.action != PodAction::Keep);
        let pods =
            rows.filter_map(|row| row.find_pod(&self.snapshot)).filter(|pod| !pod.is_finished());
        pods.filter_map(|pod| rivals::serving_workload(&self.snapshot, pod)).collect()
    }

    pub(crate) fn workloads(&self) -> BTreeSet<WorkloadKey> {
        self.request.nodes.iter().flat_map(|node| self.workloads_on(node)).collect()
    }

    fn claims(&self, node: &str) -> BTreeSet<String> {
        self.workloads_on(node).iter().map(WorkloadKey::to_string).collect()
    }

    fn find_rival(&self, run: &Run) -> Option<Rival> {
        // A long simulation must not make the heartbeats in the snapshot look old.
        let read_at = self.snapshot.observed_at.unwrap_or_else(|| run.clock.now());
        rivals::find(&self.snapshot, &run.id, &self.request.nodes, &self.workloads(), read_at)
    }

    /// Fails if another run holds these nodes, or takes pods from their workloads.
    pub(crate) async fn check_no_other_run(&self, run: &Run) -> Result<(), Stop> {
        if let Some(rival) = self.find_rival(run) {
            return Err(rival_stop(&rival, run));
        }
        await_earlier_runs(&self.reader, &self.snapshot, run).await
    }

    /// Records the run on its nodes, and cordons each by its rule.
    pub(crate) fn hold_nodes(
        &self,
        guard: &RestoreGuard,
        rule: impl Fn(&String) -> CordonRule,
    ) -> Result<(), Stop> {
        for node in &self.request.nodes {
            guard.journal()?.open(
                node,
                record_text(&self.snapshot, node),
                self.claims(node),
                rule(node),
            )?;
        }
        Ok(())
    }

    /// Fails if a list has failed. The verdict is then `unknown`, although the next attempt may succeed.
    pub(crate) fn check_complete(&self) -> Result<(), Stop> {
        let lists = Kind::ALL.iter().flat_map(|kind| self.snapshot.objects.coverage(*kind));
        let failed = lists
            .filter_map(|(_, outcome)| outcome.as_ref().err())
            .find(|missing| matches!(missing.reason, NotReadReason::Failed(_)));
        failed.map_or(Ok(()), |missing| Err(Stop::new(missing.to_string()).temporary()))
    }

    pub(crate) fn is_cordoned(&self, node: &str) -> bool {
        self.snapshot.nodes.find("", node).is_some_and(|node| node.spec.unschedulable)
    }
}

pub(crate) fn record_text<'a>(snapshot: &'a Snapshot, node: &str) -> Option<&'a str> {
    snapshot.nodes.find("", node).and_then(records::annotation)
}

fn rival_stop(Rival { node, workload, is_live, .. }: &Rival, run: &Run) -> Stop {
    let name = &workload.name;
    if *is_live {
        return Stop::new(format!(
            "a drain of {node} takes pods from {name}, too. Wait until it has ended"
        ));
    }
    let undo = run.commands.command_to_undo_run(std::slice::from_ref(node));
    Stop::new(format!(
        "{name} has not recovered from an unfinished drain of {node}. Finish that drain, or give it up with `{undo}`"
    ))
}

/// Waits until the heartbeats of the runs on these nodes have expired. Fails if one is renewed.
pub(crate) async fn await_earlier_runs(
    reader: &ApiReader,
    snapshot: &Snapshot,
    run: &Run,
) -> Result<(), Stop> {
    let read_at = snapshot.observed_at.unwrap_or_else(|| run.clock.now());
    let mut live = records::live_runs(snapshot, read_at);
    for (node, earlier) in
        records::all(snapshot).filter(|(node, _)| run.nodes.contains(&node.metadata.name))
    {
        if !live.remove(&earlier.run) {
            continue;
        }
        let name = &node.metadata.name;
        log_progress(&format!("waiting to see whether the earlier drain of {name} still runs"));
        loop {
            let (now, mut current) =
                (run.clock.now(), Snapshot { source: SnapshotSource::Live, ..Snapshot::default() });
            reader
                .read(&[(Kind::Node, Scope::Cluster)], &mut current)
                .await
                .map_err(Failure::from)?;
            current
                .nodes
                .all()
                .map_err(|missing| Failure::unreadable(missing.to_string(), None))?;
            if last_heartbeat(&current, &earlier.run) != last_heartbeat(snapshot, &earlier.run) {
                return Err(Stop::new(format!("another drain of {name} is running")));
            }
            if !records::live_runs(&current, now).contains(&earlier.run) {
                break;
            }
            tokio::time::sleep(Duration::from_secs(2)).await;
        }
    }
    Ok(())
}

fn last_heartbeat(snapshot: &Snapshot, run: &str) -> Option<jiff::Timestamp> {
    records::all(snapshot)
        .filter(|(_, record)| record.run == run)
        .filter_map(|(_, record)| record.renewed)
        .max()
}
