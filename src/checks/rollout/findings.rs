//! The findings of `rollout-preflight`: `rollout-stalls`, `rollout-rejected`,
//! `rollout-breaks-spread` and `rollout-shares-volume`.

use crate::catalog::operators;
use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref, workload_ref};
use crate::cluster::change_lookups::{Rejection, RejectionCause};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Advice, Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::harm::HarmClass;
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::Cause;
use crate::document::unplaced;
use crate::fixes::lasting::{scheduling_step, shared_port_step};
use crate::fixes::strategy::{self, Patch};
use crate::fixes::{Blocker, Cost, Fix, FixContext, lasting, recommended, repair};
use crate::gpustack::values::Field;
use crate::gpustack::{install, values};
use crate::kubernetes::new_pod;
use crate::kubernetes::scheduling::{BrokenSpread, Constraint};
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{admission, health, node_defects};
use crate::simulation::frequency::Frequency;
use crate::simulation::quota_needs::{self, Demand};
use crate::simulation::rollout::{NoNode, Predicted, Rollout, Stall, Strategy, Workload};

use super::Assessment;
use super::search::{self, PatchedRollout};

pub(super) fn pods_not_created_finding(key: &WorkloadKey, why: &str) -> Finding {
    let message = format!("{} does not get its replicas: {why}", key.name);
    new_finding(
        Code::ReplacementNotCreated,
        Severity::AtRisk,
        Certainty::Certain,
        workload_ref(key),
        message,
    )
    .with_evidence(vec![why.to_owned()])
    .with_consequence("an upgrade that waits for them fails")
    .with_remedy(Remedy::new("remove the cause, or keep the number of replicas"))
}

pub(super) fn preemption_finding(rollout: &Rollout, predicted: &Predicted) -> Option<Finding> {
    let (outcomes, victims) = predicted.preempts.as_ref()?;
    let (severity, certainty) = grade_by_frequency(*outcomes, Severity::AtRisk, Severity::AtRisk)?;
    let victims =
        Vec::from_iter(victims.iter().map(|(namespace, name)| format!("{namespace}/{name}")));
    let (key, verb) = (rollout.owner(), verb_for_certainty(certainty, "preempts", "may preempt"));
    let message = format!("a new pod of {} {verb} pods of a lower priority", key.name);
    Some(
        new_finding(Code::ReplacementPreempts, severity, certainty, workload_ref(&key), message)
            .with_fact(format!("the scheduler may choose {}", join_names(&victims)))
            .with_consequence("the scheduler deletes them, even against their PDBs")
            .avoid_or_accept("free room on a node first"),
    )
}

fn shared_volume_finding(key: &WorkloadKey, certainty: Certainty, message: String) -> Finding {
    let mut finding = new_finding(Code::RolloutSharesVolume, Severity::AtRisk, certainty, workload_ref(key), message)
        .with_fact("ReadWriteOnce limits a volume to one node, not to one pod")
        .with_consequence("a program that locks its files never becomes Ready, and one that does not may corrupt them");
    finding.harm.class = HarmClass::DataLoss;
    finding
}

/// Returns what the counts of a rollout are of.
fn counted_units(rollout: &Rollout) -> &'static str {
    if rollout.workload.groups().is_some() { "replicas" } else { "pods" }
}

pub(super) fn verb_for_certainty(
    certainty: Certainty,
    certain: &'static str,
    possible: &'static str,
) -> &'static str {
    match certainty {
        Certainty::Certain => certain,
        Certainty::Possible => possible,
    }
}

pub(super) fn certainty_of(rejection: &Rejection) -> Certainty {
    if rejection.unless.is_some() { Certainty::Possible } else { Certainty::Certain }
}

/// Describes a violated spread constraint.
pub(crate) fn describe_spread_violation(
    name: &str,
    replicas: usize,
    counts: &BrokenSpread,
    certainty: Certainty,
) -> String {
    let most = counts.most;
    let place = match counts.topology_key.as_str() {
        values::HOSTNAME_LABEL => "on one node".to_owned(),
        key => format!("in one {}", key.rsplit('/').next().unwrap_or(key)),
    };
    format!(
        "{most} of the {replicas} pods of {name} {} {place}",
        verb_for_certainty(certainty, "end", "may end")
    )
}

/// Returns a running pod that an earlier version of the workload left behind: it has the name of one
/// of its pods, and no owner.
fn orphan_of<'s>(snapshot: &'s Snapshot, workload: &Workload) -> Option<&'s str> {
    let meta = workload.metadata();
    let is_owned = |pod: &Pod| match pod.metadata.controller() {
        Some(owner) if owner.kind == WorkloadKind::ReplicaSet => {
            let set = snapshot.replica_sets.find(&meta.namespace, &owner.name);
            set.is_none_or(|set| set.metadata.controller().is_some())
        }
        owner => owner.is_some(),
    };
    let prefix = format!("{}-", meta.name);
    let mut pods = snapshot.pods.loaded_in_namespace(&meta.namespace).iter();
    let orphan = pods.find(|pod| {
        health::has_worked(pod) && pod.metadata.name.starts_with(&prefix) && !is_owned(pod)
    });
    orphan.map(|pod| pod.metadata.name.as_str())
}

/// Returns the advice for a stall that no patch of the workload ends.
pub(crate) fn manual_remedy(snapshot: &Snapshot, workload: &Workload, stall: &Stall) -> String {
    let mut claims = workload.template().spec.claim_names();
    let is_deleted = |name: &&str| {
        let claim = snapshot.claims.find(&workload.metadata().namespace, name);
        claim.is_some_and(|it| it.metadata.is_terminating())
    };
    let is_missing = |service: &ObjectRef| {
        let namespace = service.namespace.as_deref().unwrap_or_default();
        matches!(snapshot.services.get(namespace, &service.name), Ok(None))
    };
    match stall {
        Stall::NoNode(_) if let Some(claim) = claims.find(is_deleted) => format!(
            "save the data of claim {claim} or retain its volume, because only its pod keeps it. Then create it again"
        ),
        Stall::NoNode(NoNode { constraint: Some(Constraint::Resources(_) | Constraint::ResourcesAtVolume(..) | Constraint::HostPort | Constraint::AntiAffinityOfOthers), .. })
            if let Some(pod) = orphan_of(snapshot, workload) =>
        {
            format!("delete the pods that no workload owns, such as {pod}, which hold the room that it needs")
        }
        Stall::NoNode(NoNode { constraint, .. }) => {
            let installations = install::find(snapshot, None, None);
            let context = FixContext::new(snapshot, installations.single());
            scheduling_step(context, &workload.key(), constraint.as_ref())
        }
        Stall::HostPort { .. } if let Some(step) = shared_port_step(snapshot, &workload.key()) => step,
        Stall::HostPort { .. } => {
            "free the port, or keep the pods off the nodes where it is in use".to_owned()
        }
        Stall::Volume { claim, .. } => {
            format!("keep all pods that use {claim} on one node, or give each its own volume")
        }
        Stall::Quota { quota, .. } => {
            let need = match workload {
                Workload::Deployment(own) => quota_needs::of_quota(snapshot, &[Demand::of_deployment(own)], quota),
                _ => None,
            };
            let step = need.map_or_else(|| format!("raise quota {quota}"), |need| need.describe_step());
            format!("{step}, or let the new pods ask for less")
        }
        Stall::RevisionQuota { quota, resource } => {
            format!("raise {resource} in quota {quota}, or lower revisionHistoryLimit to delete old revisions")
        }
        Stall::Refused(_) => "change the pod template, or what rejects it".to_owned(),
        Stall::Webhook(name, _) if service_of_webhook(snapshot, name).is_some_and(|service| is_missing(&service)) => {
            format!("restore the Service of webhook {name}, or delete the webhook if it was uninstalled")
        }
        Stall::Webhook(name, _) => format!("bring up the pods that serve webhook {name}. An exemption from it also works, but skips its checks"),
        Stall::FailingWebhook(failure) => failure.repair(),
        Stall::NotRunning(_) => "repair what keeps the new pod from running".to_owned(),
        Stall::ShortProbe(_) => "give it a startup probe that allows its whole start".to_owned(),
        Stall::NeedsLease(_) => {
            "let the other pods pass their readiness probe, or delete the old leader during the rollout"
                .to_owned()
        }
        Stall::DeadNode { node, .. } => {
            format!("bring {node} back first. If it is lost, make sure that it is off, and delete the Node{}", repair::cost_of_deleting(snapshot, node))
        }
        Stall::Finalizer { finalizer, why: Some(_), .. } => {
            format!("first repair the controller that removes finalizer {finalizer}")
        }
        Stall::Finalizer { finalizer, .. } => {
            format!("check that the controller of finalizer {finalizer} runs")
        }
        Stall::FaultyKubelet { node, .. } => format!("first repair what the kubelet of {node} reports"),
        Stall::NodePlugin { pod, .. } => format!("first repair the plugin on the node of {pod}"),
        Stall::UnreadyPod(pod) => {
            format!("repair {pod} first, or delete it once the template has changed")
        }
        Stall::Broken(_) => "repair the workload first, or change its template".to_owned(),
        Stall::Terminating(pod) => format!("find out why the kubelet cannot stop {pod}"),
        Stall::Paused => "resume it".to_owned(),
        Stall::Deleted => "let its deletion finish, and then create it again".to_owned(),
    }
}

/// Returns the node, the workload or the Service for whose repair a rollout waits.
pub(crate) fn awaited_object(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    stall: &Stall,
) -> Option<Box<ObjectRef>> {
    let object = match stall {
        Stall::DeadNode { node, .. } => object_ref("Node", "", node),
        Stall::Webhook(name, _) => service_of_webhook(snapshot, name)?,
        _ if stall.awaits_repair() => workload_ref(key),
        _ => return None,
    };
    Some(Box::new(object))
}

fn service_of_webhook(snapshot: &Snapshot, name: &str) -> Option<ObjectRef> {
    let (all, _) = admission::all_webhooks(snapshot);
    let configured = all.iter().find(|configured| configured.webhook.name == name)?;
    let service = configured.webhook.client_config.service.as_ref()?;
    Some(object_ref("Service", &service.namespace, &service.name))
}

/// Reports a certain crash loop in a rollout that may finish nevertheless. `stall` has the remedy.
pub(super) fn crash_loop_finding(predicted: &Predicted, stall: &Finding) -> Option<Finding> {
    let conflict = predicted.crash_loop.as_ref()?;
    let message = format!("the rollout of {} may stall", stall.object.name);
    let (code, object) = (Code::HostPortCollision, stall.object.clone());
    let finding = new_finding(code, Severity::Unsafe, Certainty::Certain, object, message)
        .because(conflict).with_evidence(conflict.evidence())
        .with_consequence(format!(
            "without a readiness probe it is Ready at each start, so an old pod may stop and leave {} of {}",
            predicted.lowest, predicted.replicas
        ));
    Some(finding.with_remedy(Advice { remedy: stall.remedy.clone(), fix: stall.fix.clone() }))
}

impl Assessment<'_> {
    pub(super) fn fixes(&self) -> FixContext<'_> {
        FixContext { snapshot: self.snapshot, installs: &self.installs }
    }

    pub(super) fn rejected_change_finding(
        &self,
        key: &WorkloadKey,
        rejection: &Rejection,
    ) -> Finding {
        let certainty = certainty_of(rejection);
        let subject = match (rejection.cause, certainty) {
            (RejectionCause::HelmFlag | RejectionCause::HelmStorage, _) => "Helm fails",
            (_, Certainty::Certain) => "the API server rejects the change",
            (_, Certainty::Possible) => "the API server may reject the change",
        };
        let severity =
            if certainty == Certainty::Certain { Severity::Unsafe } else { Severity::AtRisk };
        let consequence = match rejection.cause {
            RejectionCause::HelmStorage => "nothing is upgraded",
            RejectionCause::HelmFlag => "the upgrade fails after its first hooks have run",
            _ => "the object stays as it is, and the upgrade fails after it has changed others",
        };
        let reaction =
            self.releases.iter().find(|it| it.options.rolls_back || it.options.cleans_up);
        let reaction = reaction.filter(|_| rejection.cause != RejectionCause::HelmStorage);
        let reaction =
            reaction.map(|it| format!(". {}", it.describe_failure())).unwrap_or_default();
        let unless = rejection.unless.iter().map(|it| format!("it is accepted if {it}"));
        new_finding(
            Code::RolloutRejected,
            severity,
            certainty,
            workload_ref(key),
            subject.to_owned(),
        )
        .because(rejection.why())
        .with_evidence([rejection.why()].into_iter().chain(unless).collect())
        .with_consequence(format!("{consequence}{reaction}"))
        .with_remedy(self.rejection_remedy(key, rejection.cause))
    }

    fn rejection_remedy(&self, key: &WorkloadKey, cause: RejectionCause) -> Advice {
        let text = match (cause, key.kind.as_str()) {
            (RejectionCause::Conflict, _) => {
                "give the chart the value that the cluster has, or upgrade with --force-conflicts to overwrite it"
            }
            (RejectionCause::LeftoverRollingUpdate, _) => {
                let workload = Workload::find(self.original, key);
                let fix = workload
                    .and_then(|it| strategy::patch_only(self.fixes(), &it, Patch::Recreate).ok());
                let text = "remove rollingUpdate first, and keep Recreate in the manifest. This restarts no pod";
                return match fix {
                    // The manifest has `Recreate` already, so its apply follows the patch.
                    Some(fix) => {
                        let actions = fix.simulated_actions().to_vec();
                        let (values, other_values) = Default::default();
                        Fix {
                            text: text.to_owned(),
                            actions,
                            stand_in: None,
                            values,
                            other_values,
                            needs_chart: false,
                            ..fix
                        }
                        .temporary()
                        .into()
                    }
                    None => Remedy::new("remove rollingUpdate from the strategy").into(),
                };
            }
            (RejectionCause::ClaimTemplates, _) => {
                "keep the old volumeClaimTemplates. Otherwise resize the existing claims yourself, and delete \
                    the StatefulSet with --cascade=orphan before the upgrade, which keeps its pods and claims"
            }
            (RejectionCause::Selector, _) => {
                "keep the old selector. Otherwise delete the workload with --cascade=orphan before the upgrade, \
                    which keeps its pods, and delete those that it does not adopt afterwards"
            }
            (RejectionCause::LeftoverHook, _) => {
                "add before-hook-creation to its delete policy, or delete it before the upgrade"
            }
            (RejectionCause::WebhookDown, _) => {
                "upgrade the webhook's workload first, and the objects that need it afterwards"
            }
            (RejectionCause::TooLargeForClient, _) => {
                "apply it on the server, with kubectl's --server-side or Argo CD's ServerSideApply=true"
            }
            (RejectionCause::HelmFlag, _) => "remove that flag",
            (RejectionCause::HelmStorage, _) => {
                "correct the labels, or exclude large files from the chart with .helmignore"
            }
            (
                RejectionCause::Immutable | RejectionCause::Invalid | RejectionCause::Denied,
                "PersistentVolumeClaim",
            ) => {
                "keep the old value, or copy the data to a claim with a new name. Deleting the claim may delete its data"
            }
            (RejectionCause::Immutable, "StatefulSet") => {
                "keep the old value. Otherwise delete the StatefulSet with --cascade=orphan before the upgrade, \
                    which keeps its pods and claims"
            }
            (RejectionCause::Immutable, "Job") => {
                "give the Job a new name, or delete it once it has finished"
            }
            (RejectionCause::Immutable, "Service") => {
                "keep the old value, or delete the Service first, which cuts off its clients until the upgrade"
            }
            (RejectionCause::Immutable, _) => {
                "keep the old value. An immutable field can change only if you create the object again"
            }
            (RejectionCause::UnknownKind, _) => {
                "correct its apiVersion and kind, or install its definition first"
            }
            (
                RejectionCause::Invalid
                | RejectionCause::InvalidMetadata
                | RejectionCause::Schema
                | RejectionCause::Denied,
                _,
            ) => "correct the change",
        };
        Remedy::new(text).into()
    }

    pub(super) fn stall_finding(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
        fix: Option<&PatchedRollout>,
    ) -> Option<Finding> {
        let (severity, certainty) =
            grade_by_frequency(predicted.stalls, Severity::Unsafe, Severity::AtRisk)?;
        let (key, stall) = (rollout.key(), predicted.worst.stall.as_ref()?);
        let operation = if rollout.replaces_pods() { "rollout" } else { "scale-up" };
        let message = format!(
            "the {operation} of {} {}",
            key.name,
            verb_for_certainty(certainty, "stalls", "may stall")
        );
        let object = workload_ref(&key);
        let reaction = match self.run_awaiting(&key) {
            Some(run) => format!(", until the timeout. {}", run.describe_failure()),
            None if operators::gitops_application(rollout.workload.metadata()).is_some() => {
                ", and is not rolled back".to_owned()
            }
            None => ", and is not rolled back. Helm notices that only with --wait".to_owned(),
        };
        let manual = match (rollout.missing.as_ref().or(rollout.may_miss.as_ref()), stall) {
            (Some(_), Stall::NotRunning(_)) => {
                "add what is missing to the change, or create it first".to_owned()
            }
            (_, Stall::NoNode(NoNode { old_pods_block: true, .. }) | Stall::Quota { .. })
                if search::is_second_cluster(rollout) =>
            {
                "add room for a second cluster. No field avoids that without an outage: with \
                    spec.upgradeStrategy.type None, nothing changes until you delete the RayCluster"
                    .to_owned()
            }
            _ => manual_remedy(self.snapshot, &rollout.workload, stall),
        };
        let mut finding = new_finding(Code::RolloutStalls, severity, certainty, object, message)
            .because(stall)
            .with_evidence(stall.evidence())
            .with_consequence(format!(
                "the rollout hangs while {} of {} {} are Ready{reaction}",
                predicted.after.start(),
                predicted.replicas,
                counted_units(rollout)
            ));
        if predicted.crash_loop.is_some() {
            finding.cause = Some(Cause::Other(Code::HostPortCollision));
        } else if stall.is_from_lost_label() {
            finding.cause = Some(Cause::NoRoom);
        } else if search::is_second_cluster(rollout) {
            finding = finding.with_fact(
                "KubeRay starts a second cluster, and keeps the old one until that serves",
            );
        } else if matches!(predicted.strategy, Strategy::Rolling { unavailable: 0, .. })
            && predicted.before > 0
        {
            finding =
                finding.with_fact("maxUnavailable 0: no old pod stops before a new one is Ready");
        }
        let mut advice =
            advice_for_cause(self.fixes(), &rollout.workload, stall, &self.options.request.kubectl)
                .or_else(|| self.cordon_of_defective_nodes(rollout, stall))
                .or_else(|| fix.and_then(|_| self.return_of_dead_nodes(rollout, stall)))
                .or_else(|| fix.map(|fix| self.remedy(rollout, fix)));
        if let Some(fix) = advice.as_mut().and_then(|advice| advice.fix.as_mut())
            && key.kind == WorkloadKind::Deployment
        {
            fix.instead = match stall {
                Stall::NoNode(_) => Some(manual.clone()),
                Stall::HostPort { crashes: false, .. } => {
                    Some(unplaced::step(Some(&Constraint::HostPort), &key.name))
                }
                _ => None,
            };
        }
        if *stall == Stall::Deleted {
            // Only a user who names the workload, or changes it, expects a rollout.
            let is_asked = self.options.each.is_none() && !self.restarts_each;
            finding.severity = if is_asked { Severity::AtRisk } else { Severity::Info };
        }
        let manual =
            if stall.awaits_repair() { Remedy::repair(manual) } else { Remedy::new(manual) };
        let manual = Remedy { broken_object: awaited_object(self.snapshot, &key, stall), ..manual };
        Some(finding.with_remedy(advice.unwrap_or_else(|| manual.into())))
    }

    /// Advises on a new pod that may land on a node that runs none.
    fn cordon_of_defective_nodes(&self, rollout: &Rollout, stall: &Stall) -> Option<Advice> {
        let key = rollout.key();
        if !matches!(stall, Stall::NotRunning(_))
            || key.kind == WorkloadKind::DaemonSet
            || rollout.missing.is_some()
        {
            return None;
        }
        let spec = &rollout.workload.template().spec;
        let nodes = node_defects::all(self.snapshot)
            .filter_map(|(name, _)| self.snapshot.nodes.find("", name))
            .filter(|node| {
                !node.spec.unschedulable && repair::could_take(self.snapshot, node, spec)
            });
        let names: Vec<String> = nodes.map(|node| node.metadata.name.clone()).collect();
        repair::cordon_defective(&names, &self.options.request.kubectl).map(Advice::from)
    }

    /// Advises on a new pod that does not run while nodes are down. A patch would only stop its old one.
    fn return_of_dead_nodes(&self, rollout: &Rollout, stall: &Stall) -> Option<Advice> {
        if !matches!(stall, Stall::NotRunning(_) | Stall::Broken(_)) {
            return None;
        }
        let spec = &rollout.workload.template().spec;
        let mut down: Vec<_> = self.snapshot.nodes.loaded().iter().collect();
        down.retain(|node| health::is_down(node) && repair::could_take(self.snapshot, node, spec));
        repair::return_of_nodes(self.snapshot, &down, &self.options.request.kubectl)
            .map(Advice::from)
    }

    /// Returns a patch as a remedy, with its simulated result as a cost.
    pub(super) fn remedy(
        &self,
        rollout: &Rollout,
        PatchedRollout { patch, result }: &PatchedRollout,
    ) -> Advice {
        let name = rollout.key().name;
        let cost = match result.goes_down {
            Frequency::Never => Cost::Result(format!(
                "then the rollout of {name} finishes, and keeps {} of {} {} Ready",
                result.lowest,
                result.replicas,
                counted_units(rollout)
            )),
            _ => Cost::Trade(format!(
                "then each rollout of {name} finishes, but it is down {}",
                self.describe_downtime(rollout, result, Frequency::Never)
            )),
        };
        if let Some(change) = patch.describe_in_resource(&rollout.workload) {
            return Remedy::new(format!("{change}. {}", Cost::describe_all([&cost]).join(". ")))
                .into();
        }
        let (change, _) = patch.describe(&rollout.workload);
        match strategy::change(self.fixes(), &rollout.workload, *patch) {
            Ok(mut fix) => {
                let has_owner = fix
                    .costs
                    .iter()
                    .any(|it| matches!(it, Cost::Git { .. } | Cost::Helm(..) | Cost::Manifest(_)));
                fix.costs
                    .extend((!has_owner && fix.values.is_empty()).then_some(Cost::Manifest(None)));
                fix.costs.push(cost);
                fix.into()
            }
            Err(Blocker::Operator { owner, field }) => Remedy::new(format!(
                "{change}. Set the {field} in {owner}, whose operator may revert a patch. {}",
                Cost::describe_all([&cost]).join(". ")
            ))
            .into(),
            Err(blocker) => {
                Remedy::new(format!("no command can {change}, because {blocker}")).into()
            }
        }
    }

    /// Reports a claim that a new and an old pod write to at the same time.
    pub(super) fn shared_claim_finding(
        &self,
        rollouts: &[Rollout],
        index: usize,
        predicted: &Predicted,
    ) -> Option<Finding> {
        let (frequency, claim) = predicted.shares_claim.as_ref()?;
        let certainty = frequency.certainty()?;
        let key = rollouts[index].key();
        let write = verb_for_certainty(certainty, "write", "may write");
        let message =
            format!("a new and an old pod of {} {write} to PVC {claim} at the same time", key.name);
        // Without the nodes, nothing shows that the outage of `Recreate` is needed.
        let has_nodes = self.snapshot.nodes.all().is_ok();
        let patched = has_nodes
            .then(|| self.search(|it| search::try_patch(it, rollouts, index, Patch::Recreate)));
        let remedy = match patched.flatten() {
            Some(fix) => self.remedy(&rollouts[index], &fix),
            None => {
                Remedy::new("stop the old pod before the new one starts, with maxSurge: 0").into()
            }
        };
        Some(shared_volume_finding(&key, certainty, message).with_remedy(remedy))
    }

    /// Reports a scale-up whose second pod writes to the claim of the first.
    pub(super) fn scale_up_claim_finding(&self, rollout: &Rollout) -> Option<Finding> {
        let (key, spec) = (rollout.key(), &rollout.workload.template().spec);
        let claim = spec.claim_names().find(|name| {
            let claim = self.snapshot.claims.find(&key.namespace, name);
            claim.is_some_and(|claim| claim.spec.access_modes == ["ReadWriteOnce"])
                && spec.writes_to_claim(name)
        })?;
        if self.ready_pod_nodes_before_change(&key).len() != 1 {
            return None;
        }
        let message = format!("the pods of {} write to PVC {claim} at the same time", key.name);
        let remedy = Remedy::new("keep one replica, or give each pod its own volume");
        Some(shared_volume_finding(&key, Certainty::Certain, message).with_remedy(remedy))
    }

    pub(super) fn broken_spread_finding(
        &self,
        rollouts: &[Rollout],
        index: usize,
        predicted: &Predicted,
    ) -> Option<Finding> {
        let (outcomes, counts) = predicted.breaks_spread.as_ref()?;
        let (severity, certainty) =
            grade_by_frequency(*outcomes, Severity::AtRisk, Severity::AtRisk)?;
        let rollout = &rollouts[index];
        let key = rollout.key();
        let message = describe_spread_violation(&key.name, predicted.replicas, counts, certainty);
        let remedy = match self.search(|it| search::spread_by_revision(it, rollouts, index)) {
            Some(patched) => self.remedy(rollout, &patched),
            None => Remedy::new(
                "check the placement afterwards, and delete a pod where there are too many",
            )
            .into(),
        };
        Some(
            new_finding(
                Code::RolloutBreaksSpread,
                severity,
                certainty,
                workload_ref(&key),
                message,
            )
            .with_fact(format!(
                "maxSkew {} over {}, which counts old and new pods together",
                counts.max_skew, counts.topology_key
            ))
            .with_consequence(
                "the scheduler moves no running pod, so they stay there and fail together",
            )
            .with_remedy(remedy),
        )
    }
}

/// Returns the fix of a stall whose cause is not the strategy, so that a patch would only hide it.
pub(crate) fn advice_for_cause(
    context: FixContext<'_>,
    workload: &Workload,
    stall: &Stall,
    kubectl: &CommandBuilder,
) -> Option<Advice> {
    let (snapshot, key) = (context.snapshot, workload.key());
    match stall {
        Stall::HostPort { crashes: true, holders } => {
            // A spread does not avoid the pods of other workloads.
            let is_own = |name: &String| {
                lasting::pods_of(snapshot, &key).any(|pod| pod.metadata.name == *name)
            };
            if !holders.iter().flat_map(|holder| &holder.pod).all(is_own) {
                return None;
            }
            lasting::for_host_port(context, &key).map(Advice::from)
        }
        Stall::NoNode(NoNode { constraint: Some(Constraint::Taints), waits_for, .. })
            if waits_for.is_empty()
                && let Some(fix) = recommended::fix(context, &key, Field::Tolerations) =>
        {
            Some(fix.into())
        }
        Stall::NoNode(NoNode { blamed: Some(blamed), waits_for, .. }) if waits_for.is_empty() => {
            Some(unplaced::remedy(blamed, &key.name).into())
        }
        Stall::NoNode(NoNode { waits_for, .. }) => {
            let nodes = waits_for.iter().filter_map(|name| snapshot.nodes.find("", name));
            let nodes: Vec<_> = nodes.filter(|node| repair::can_return(snapshot, node)).collect();
            repair::return_of_nodes(snapshot, &nodes, kubectl).map(Advice::from)
        }
        Stall::NotRunning(_) => {
            Some(repair::of_never_ready(&new_pod::outside_fault(snapshot, &key)?).into())
        }
        Stall::Refused(_) => repair::state_resources(snapshot, &key).map(Advice::from),
        Stall::Quota { .. }
            if let Some(raise) = repair::raise_full_quota(snapshot, &key, kubectl) =>
        {
            Some(raise.into())
        }
        Stall::Quota { quota, .. } => {
            let need = repair::quota_need_of_installation(context, &key, quota)?;
            let patch = repair::raise_quota(&need.namespace, &need.name, &need.limits);
            Some(Remedy::new(need.describe_step()).with_command(kubectl.script(patch)).into())
        }
        _ => None,
    }
}
