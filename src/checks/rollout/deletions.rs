//! Reports the objects that a change deletes, and the workloads that it scales down.

use std::collections::BTreeSet;

use crate::checks::impact::data;
use crate::checks::{join_names, new_finding, workload_ref};
use crate::cluster::objects::WorkloadKind;
use crate::document::accepted::accept_flag;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::harm::HarmClass;
use crate::document::phrasing::{pluralize, singular_or_plural};
use crate::kubernetes::workloads::{self, WorkloadKey, find_autoscaler};
use crate::simulation::rollout::daemon_set::selects;
use crate::simulation::rollout::{Rollout, Workload};

use super::{Assessment, Deletion, DeletionCause, LoweredReplicas, LoweringCause, Usage};

impl Deletion {
    pub(crate) fn name(&self) -> String {
        let WorkloadKey { kind, name, .. } = &self.key;
        match &self.cause {
            DeletionCause::Key(key) => format!("key {key} of {kind} {name}"),
            _ => format!("{kind} {name}"),
        }
    }

    fn advice_to_keep(&self) -> String {
        format!(
            "keep it in the change, or first annotate it with {}",
            self.deleter.keep_annotation()
        )
    }

    /// Builds the finding. `what` names the object, and `advice` is for one that the change drops.
    fn finding(&self, what: &str, consequence: &str, advice: Option<&str>) -> Finding {
        const AS_HOOK: &str =
            "make it an ordinary object of the chart, or a hook of the install only";
        let flag = accept_flag(Code::ChangeDeletes, &workload_ref(&self.key));
        let keep_or_accept = format!("keep it in the change, or use {flag} if that is intended");
        let dropped = advice.unwrap_or(&keep_or_accept);
        let (deleter, keep) = (self.deleter.name(), self.deleter.keep_annotation());
        let (message, remedy) = match &self.cause {
            DeletionCause::Requested | DeletionCause::Key(_) => {
                (format!("the change deletes {what}"), dropped.to_owned())
            }
            DeletionCause::Forced => (
                format!(
                    "{deleter} deletes {what}, and creates it again because of its force option"
                ),
                "remove that option, and keep the immutable fields".to_owned(),
            ),
            DeletionCause::ForcedAndRejected => (
                format!(
                    "{deleter} deletes {what} because of its force option, and cannot create it again"
                ),
                "correct its manifest".to_owned(),
            ),
            DeletionCause::ScaleDown => (
                format!("the scale-down deletes {what}, because of whenScaled: Delete"),
                "keep the replicas, or first set whenScaled to Retain".to_owned(),
            ),
            DeletionCause::AfterHook => {
                (format!("{deleter} deletes {what}, because it is a hook"), AS_HOOK.to_owned())
            }
            DeletionCause::Recreated => (
                format!("{deleter} deletes {what}, and creates it again as a hook"),
                AS_HOOK.to_owned(),
            ),
            DeletionCause::With(WorkloadKey { kind, name, .. }) => (
                format!("the change deletes {what}, together with {kind} {name}"),
                format!("keep {kind} {name} in the change, or first annotate it with {keep}"),
            ),
        };
        new_finding(
            Code::ChangeDeletes,
            Severity::AtRisk,
            Certainty::Certain,
            workload_ref(&self.key),
            message,
        )
        .with_consequence(consequence)
        .with_remedy(Remedy::new(remedy))
    }
}

impl Assessment<'_> {
    pub(super) fn add_deletions(&mut self, deletions: &[Deletion]) {
        let mut found = Vec::from_iter(
            deletions.iter().filter_map(|it| Some((it, self.deletion_finding(it)?))),
        );
        for container in deletions.iter().filter(|it| it.usage == Usage::Container) {
            let cause = DeletionCause::With(container.key.clone());
            let contents = found.iter().filter(|(it, _)| it.cause == cause);
            let finding = container_finding(container, &Vec::from_iter(contents.map(|(_, it)| it)));
            found.insert(0, (container, finding));
        }
        self.findings.extend(found.into_iter().map(|(_, finding)| finding));
    }

    fn deletion_finding(&self, deletion: &Deletion) -> Option<Finding> {
        match &deletion.usage {
            Usage::Simulated if deletion.key.kind.as_str() == "PersistentVolumeClaim" => {
                self.claim_finding(deletion)
            }
            // Its rollout shows the outage.
            Usage::Simulated if deletion.cause == DeletionCause::Recreated => None,
            Usage::Simulated => {
                let ready = Some(self.ready_pod_nodes_before_change(&deletion.key).len())
                    .filter(|it| *it > 0)?;
                let what =
                    format!("{}, which has {}", deletion.name(), pluralize(ready, "Ready pod"));
                let consequence = match deletion.cause {
                    DeletionCause::Forced => "its pods stop immediately, whatever its strategy",
                    _ => {
                        "its pods stop immediately. If it is renamed, nothing serves until a new pod is Ready"
                    }
                };
                let mut finding = deletion.finding(&what, consequence, None);
                finding.harm.class = HarmClass::Outage;
                if let Some((successor, claims)) = self.successor_without_data(&deletion.key) {
                    finding.message.push_str(&format!(". {successor} starts on empty claims"));
                    finding.evidence.push(format!("the data stays in {}", join_names(&claims)));
                    finding.remedy.text =
                        "keep its name, because its claims are named after it".to_owned();
                    finding.harm.class = HarmClass::DataLoss;
                }
                Some(finding)
            }
            Usage::NeededBy(users) => {
                let names = Vec::from_iter(users.iter().map(|it| it.name.clone()));
                let need = singular_or_plural(names.len(), "needs", "need");
                let what = format!("{}, which {} {need}", deletion.name(), join_names(&names));
                Some(deletion.finding(&what, "the running pods go on, but no new pod starts", None))
            }
            Usage::Other(consequence) => {
                Some(deletion.finding(&deletion.name(), consequence, None))
            }
            Usage::Container => None,
        }
    }

    fn claim_finding(&self, deletion: &Deletion) -> Option<Finding> {
        let WorkloadKey { namespace, name, .. } = &deletion.key;
        let claim = self.original.claims.find(namespace, name)?;
        let volume = Some(&claim.spec.volume_name).filter(|it| !it.is_empty())?;
        let (severity, fate) = data::fate_of_volume(self.original, volume);
        let mut finding = deletion.finding(
            &format!("claim {name}"),
            &format!("volume {volume} {fate}"),
            Some(&deletion.advice_to_keep()),
        );
        (finding.severity, finding.harm.class) = (severity, HarmClass::DataLoss);
        Some(finding)
    }

    /// Returns the workloads that have Ready pods, and that the change deletes or leaves no pod.
    pub(super) fn stopped_workloads(
        &self,
        (deletions, lowered): (&[Deletion], &[LoweredReplicas]),
        rollouts: &[Rollout],
    ) -> BTreeSet<WorkloadKey> {
        let deleted = deletions.iter().map(|it| it.key.clone());
        let deleted = deleted.filter(|key| Workload::find(self.snapshot, key).is_none());
        let scaled = lowered.iter().filter(|it| it.to == 0).map(|it| it.key.clone());
        let without_nodes =
            rollouts.iter().filter(|rollout| self.loses_all_nodes(rollout)).map(Rollout::key);
        let all = deleted.chain(scaled).chain(without_nodes);
        all.filter(|key| !self.ready_pod_nodes_before_change(key).is_empty()).collect()
    }

    pub(super) fn abandoned_nodes(&self, rollout: &Rollout) -> Vec<String> {
        let key = rollout.key();
        if key.kind != WorkloadKind::DaemonSet {
            return Vec::new();
        }

        let new = &rollout.workload.template().spec;
        let selects_same = workloads::pod_template(self.original, &key).is_some_and(|old| {
            old.spec.node_selector == new.node_selector
                && old.spec.affinity == new.affinity
                && old.spec.tolerations == new.tolerations
        });
        // An inferred template selects only the node of one pod, and inferred nodes have no labels.
        if self.has_unknown_nodes(rollout) && selects_same {
            return Vec::new();
        }
        self.simulator.abandoned_nodes(rollout, &workloads::pods_of(self.original, &rollout.key()))
    }

    fn loses_all_nodes(&self, rollout: &Rollout) -> bool {
        let lost = self.abandoned_nodes(rollout).len();
        lost > 0
            && self.original.nodes.all().is_ok()
            && lost == self.ready_pod_nodes_before_change(&rollout.key()).len()
    }

    /// Reports the nodes on which a DaemonSet's pod is deleted, and not replaced.
    pub(super) fn abandoned_nodes_finding(&self, rollout: &Rollout) -> Option<Finding> {
        self.lost_nodes_finding(&rollout.key(), &self.abandoned_nodes(rollout))
    }

    /// Reports the DaemonSets that no longer select a node, because its labels have changed.
    pub(super) fn add_relabeled_nodes(&mut self) {
        let pairs = self
            .snapshot
            .nodes
            .loaded()
            .iter()
            .filter_map(|new| Some((self.original.nodes.find("", &new.metadata.name)?, new)));
        let changed: Vec<_> =
            pairs.filter(|(old, new)| old.metadata.labels != new.metadata.labels).collect();
        for set in self.snapshot.daemon_sets.loaded() {
            let key = WorkloadKey::new("DaemonSet", &set.metadata.namespace, &set.metadata.name);
            let lost = changed.iter().filter(|(old, new)| selects(set, old) && !selects(set, new));
            let mut nodes: Vec<String> = lost.map(|(old, _)| old.metadata.name.clone()).collect();
            nodes.retain(|node| self.ready_pod_nodes_before_change(&key).contains(node));
            self.findings.extend(self.lost_nodes_finding(&key, &nodes));
        }
    }

    fn lost_nodes_finding(&self, key: &WorkloadKey, nodes: &[String]) -> Option<Finding> {
        if nodes.is_empty() {
            return None;
        }
        let (certainty, verb, why) = if self.original.nodes.all().is_ok() {
            (
                Certainty::Certain,
                "no longer runs",
                "its template does not select them, or does not tolerate one of their taints",
            )
        } else {
            (
                Certainty::Possible,
                "may no longer run",
                "its template selects nodes by labels, which were not read",
            )
        };
        let message = format!("{} {verb} on {}", key.name, join_names(nodes));
        let mut finding = new_finding(
            Code::ReplicasLowered,
            Severity::AtRisk,
            certainty,
            workload_ref(key),
            message,
        )
        .with_fact(why)
        .with_consequence("its old pods there are deleted, and no new one is created")
        .avoid_or_accept("let it select those nodes and tolerate their taints");
        finding.harm.class = HarmClass::NeedsAction;
        Some(finding)
    }

    pub(super) fn add_lowered(
        &mut self,
        lowered: &[LoweredReplicas],
        stopped: &BTreeSet<WorkloadKey>,
    ) {
        let findings = Vec::from_iter(
            lowered
                .iter()
                .filter(|it| !stopped.contains(&it.key))
                .map(|it| self.lowered_finding(it)),
        );
        self.findings.extend(findings);
        let scaled = stopped.iter().filter(|key| key.kind != WorkloadKind::DaemonSet);
        for key in scaled.filter(|key| Workload::find(self.snapshot, key).is_some()) {
            let message = format!(
                "{} has no Ready pod until you act, because the change scales it to zero",
                key.name
            );
            let mut finding = new_finding(
                Code::ReplicasLowered,
                Severity::AtRisk,
                Certainty::Certain,
                workload_ref(key),
                message,
            )
            .with_consequence("its pods stop immediately, and nothing starts them again")
            .avoid_or_accept("keep at least one replica");
            finding.harm.class = HarmClass::NeedsAction;
            self.findings.push(finding);
        }
    }

    fn lowered_finding(
        &self,
        LoweredReplicas { key, from, to, cause }: &LoweredReplicas,
    ) -> Finding {
        let (severity, because, remedy) = match cause {
            LoweringCause::Omitted => (
                Severity::AtRisk,
                "no longer sets replicas",
                "keep replicas in the manifest, or upgrade when that many pods are enough",
            ),
            LoweringCause::OverwritesAutoscaler => (
                Severity::AtRisk,
                "overwrites the replicas of its autoscaler",
                "set replicas to the current number for this upgrade",
            ),
            LoweringCause::AutoscalerMaximum => (
                Severity::AtRisk,
                "lowers the maximum of its autoscaler",
                "keep a maximum that the load needs",
            ),
            LoweringCause::DroppedValues => {
                (Severity::AtRisk, "has fewer replicas", "keep the release's values")
            }
            LoweringCause::Requested => (
                Severity::Info,
                "has fewer replicas",
                "if you scaled it by hand, put that number in its manifest",
            ),
        };
        let message =
            format!("{} falls to {to} of {from} pods, because its manifest {because}", key.name);
        let finding = new_finding(
            Code::ReplicasLowered,
            severity,
            Certainty::Certain,
            workload_ref(key),
            message,
        )
        .with_consequence(match find_autoscaler(self.snapshot, key) {
            Some(_) if *cause != LoweringCause::AutoscalerMaximum => {
                "the other pods stop immediately, and the autoscaler has to start them again"
            }
            _ => "the other pods stop immediately, and nothing starts them again",
        });
        match cause {
            LoweringCause::AutoscalerMaximum | LoweringCause::DroppedValues => {
                finding.avoid_or_accept(remedy)
            }
            _ => finding.with_remedy(Remedy::new(remedy)),
        }
    }
}

/// Reports a Namespace or a definition, as severely as the worst of its contents.
fn container_finding(container: &Deletion, contents: &[&Finding]) -> Finding {
    let (all, consequence) = match container.key.kind.as_str() {
        "Namespace" => ("everything in it", "this includes the objects of other releases"),
        _ => {
            ("all of its resources", "the garbage collector also deletes what those resources own")
        }
    };
    let names =
        Vec::from_iter(contents.iter().map(|it| format!("{} {}", it.object.kind, it.object.name)));
    let named = if names.is_empty() {
        String::new()
    } else {
        format!(", including {}", join_names(&names))
    };
    let mut finding = container.finding(
        &format!("{} and {all}{named}", container.name()),
        consequence,
        Some(&container.advice_to_keep()),
    );
    finding.harm.class = HarmClass::DataLoss;
    finding.severity = contents.iter().map(|it| it.severity).fold(finding.severity, Severity::max);
    finding
}
