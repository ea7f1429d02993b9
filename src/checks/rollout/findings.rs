//! The findings of `rollout-preflight`: `rollout-stalls`, `rollout-rejected`,
//! `rollout-breaks-spread`, and the outages that it shares with drains.

use crate::checks::{grade_by_frequency, join_names, new_finding, object_ref};
use crate::cluster::objects::Webhook;
use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::phrasing::pluralize;
use crate::document::script::Script;
use crate::document::seconds::DurationRange;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::is_kueue_or_worker_service;
use crate::gpustack::setting::ValuesLocation;
use crate::gpustack::values;
use crate::kubernetes::admission;
use crate::kubernetes::api_extensions::ExtensionKind;
use crate::kubernetes::scheduling::SpreadCounts;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{Predicted, Rollout, ServiceOutage, Stall, Strategy};

use super::fixes::{self, Fix, Patch};
use super::{Assessment, workload_ref};

pub(super) fn rejected_change_finding(key: &WorkloadKey, why: &str) -> Finding {
    let message = format!("the API server rejects the change: {why}");
    new_finding(
        Code::RolloutRejected,
        Severity::Unsafe,
        Certainty::Certain,
        workload_ref(key),
        message,
    )
    .with_evidence(vec![why.to_owned()])
    .with_consequence(
        "the object stays as it is, and the upgrade fails after it has changed others",
    )
    .with_remedy(Remedy::new(
        "correct the change. An immutable field can change only if you create the object again",
    ))
}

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
    let (key, verb) = (rollout.key(), verb_for_certainty(certainty, "preempts", "may preempt"));
    let message = format!("a new pod of {} {verb} pods of a lower priority", key.name);
    Some(
        new_finding(Code::ReplacementPreempts, severity, certainty, workload_ref(&key), message)
            .with_fact(format!("possible victims: {}", join_names(&victims)))
            .with_consequence("the scheduler deletes them, even against their PDBs")
            .with_remedy(Remedy::new(
                "free room on a node first, or use --accept replacement-preempts",
            )),
    )
}

fn verb_for_certainty(
    certainty: Certainty,
    certain: &'static str,
    possible: &'static str,
) -> &'static str {
    match certainty {
        Certainty::Certain => certain,
        Certainty::Possible => possible,
    }
}

/// Describes a violated spread constraint.
pub(crate) fn describe_spread_violation(
    name: &str,
    replicas: usize,
    counts: &SpreadCounts,
    certainty: Certainty,
) -> String {
    let most = counts.domains.values().max().copied().unwrap_or(0);
    let place = match counts.topology_key.as_str() {
        values::HOSTNAME_LABEL => "on one node".to_owned(),
        key => format!("in one {}", key.rsplit('/').next().unwrap_or(key)),
    };
    format!(
        "{most} of the {replicas} pods of {name} {} {place}",
        verb_for_certainty(certainty, "end", "may end")
    )
}

fn describe_duration(downtime: Option<DurationRange>, lasts: bool) -> String {
    match downtime {
        _ if lasts => "until you fix the rollout".to_owned(),
        Some(seconds) => format!("for {}", seconds.format_long()),
        None => "until a new pod has started".to_owned(),
    }
}

/// Returns the advice for a stall that no patch of the workload ends.
fn manual_remedy(stall: &Stall) -> String {
    match stall {
        Stall::NoNode { .. } => {
            "add a node or free room on one, or let the new pods ask for less".to_owned()
        }
        Stall::HostPort { .. } => {
            "free the port, or keep the pods off the nodes where it is in use".to_owned()
        }
        Stall::Volume { claim, .. } => {
            format!("keep all pods that use {claim} on one node, or give each its own volume")
        }
        Stall::Quota(_) => "raise the quota, or let the new pods ask for less".to_owned(),
        Stall::Refused(_) => "change the pod template, or what rejects it".to_owned(),
        Stall::Webhook(name) => {
            format!("give webhook {name} a ready endpoint, or exempt these pods from it")
        }
        Stall::NotRunning(_) => "repair what keeps the new pod from running".to_owned(),
        Stall::DeadNode { node, .. } => {
            format!("bring {node} back first, or delete the Node if it will not return")
        }
        Stall::UnreadyPod(pod) => {
            format!("repair {pod} first, or delete it once the template has changed")
        }
        Stall::Paused => "resume it".to_owned(),
    }
}

impl Assessment<'_> {
    /// Returns the place of a GPUStack component in its chart's values.
    fn component(&self, key: &WorkloadKey) -> Option<(ValuesLocation, ComponentId)> {
        self.installs.iter().find_map(|install| {
            let mut components = install.components.iter();
            let (id, _) = components.find(|(_, it)| WorkloadKey::from_deployment(it) == *key)?;
            Some((install.values_location()?, *id))
        })
    }

    pub(super) fn stall_finding(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
        fix: Option<&Fix>,
    ) -> Option<Finding> {
        let (severity, certainty) =
            grade_by_frequency(predicted.stalls, Severity::Unsafe, Severity::AtRisk)?;
        let (key, stall) = (rollout.key(), predicted.worst.stall.as_ref()?);
        let operation = if rollout.replaces_pods { "rollout" } else { "scale-up" };
        let message = format!(
            "the {operation} of {} {}: {stall}",
            key.name,
            verb_for_certainty(certainty, "stalls", "may stall")
        );
        let object = workload_ref(&key);
        let mut finding = new_finding(Code::RolloutStalls, severity, certainty, object, message)
            .with_evidence(stall.evidence())
            .with_consequence(format!(
                "it stops with {} of {} pods Ready, and is not rolled back. Helm notices that only with --wait",
                predicted.after.start(),
                predicted.replicas
            ));
        if matches!(predicted.strategy, Strategy::Rolling { unavailable: 0, .. })
            && predicted.before > 0
        {
            finding =
                finding.with_fact("maxUnavailable 0: no old pod stops before a new one is Ready");
        }
        Some(finding.with_remedy(
            fix.map_or_else(|| Remedy::new(manual_remedy(stall)), |fix| self.remedy(rollout, fix)),
        ))
    }

    fn remedy(&self, rollout: &Rollout, Fix { patch, action, result }: &Fix) -> Remedy {
        let change = match patch {
            Patch::Resume => "resume it".to_owned(),
            Patch::SpreadByRevision => {
                "let its spread count only the pods of one revision".to_owned()
            }
            Patch::SurgeFirst => {
                "if two of its pods may overlap, start the new one first. Change that before the rollout".to_owned()
            }
            Patch::StopFirst(1) => "stop an old pod before a new one starts".to_owned(),
            Patch::StopFirst(pods) => format!("let {pods} pods be unavailable"),
            Patch::Recreate => "stop all old pods before the new ones start".to_owned(),
        };
        let cost = match result.goes_down {
            Frequency::Never => {
                format!("keeps {} of {} pods Ready", result.lowest, result.replicas)
            }
            _ => format!("is down {}", describe_duration(self.downtime(rollout), false)),
        };
        let key = rollout.key();
        let values_key = self.component(&key).and_then(|(location, id)| match patch {
            Patch::SpreadByRevision => values::spread_constraints(
                location,
                id,
                &fixes::spread_by_revision(&rollout.workload),
            ),
            // The charts set only the type of the strategy.
            Patch::Recreate => values::strategy_advice(location, id, "Recreate"),
            Patch::SurgeFirst => values::strategy_advice(location, id, "RollingUpdate"),
            Patch::Resume | Patch::StopFirst(_) => None,
        });
        let command = PlanCommand::new(&self.options.request.kubectl, action.clone());
        Remedy::new(format!("{change}, also in its manifest. Then it finishes, and {cost}:"))
            .with_command(Script::from(command))
            .with_values_key(values_key)
    }

    pub(super) fn outage_finding(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
    ) -> Option<Finding> {
        let lasting = grade_by_frequency(predicted.stays_down, Severity::Unsafe, Severity::AtRisk);
        let (mut severity, certainty) = lasting.or_else(|| {
            grade_by_frequency(predicted.goes_down, Severity::AtRisk, Severity::Info)
        })?;
        let (key, downtime) = (rollout.key(), self.downtime(rollout));
        if lasting.is_none() && downtime.is_some_and(|it| it.is_within(self.options.max_downtime)) {
            severity = Severity::Info;
        }
        let verb = verb_for_certainty(certainty, "has", "may have");
        let message = format!(
            "{} {verb} no Ready pod {}",
            key.name,
            describe_duration(downtime, lasting.is_some())
        );
        let cause = match predicted.strategy {
            Strategy::Recreate => {
                "strategy Recreate: all old pods stop before a new one starts".to_owned()
            }
            Strategy::Ordered { .. } => {
                "a StatefulSet stops a pod before it starts its successor".to_owned()
            }
            _ => format!(
                "its strategy lets all of its {} be unavailable",
                pluralize(predicted.before, "Ready pod")
            ),
        };
        let remedy = match lasting {
            Some(_) => {
                Remedy::new("do not start the rollout before the cause of its stall is removed")
            }
            None => self.outage_remedy(&key, Code::SingleReplica),
        };
        Some(
            new_finding(Code::SingleReplica, severity, certainty, workload_ref(&key), message)
                .with_fact(cause)
                .with_consequence(
                    "it serves nothing during that time. PDBs do not hold back a rollout",
                )
                .with_remedy(remedy),
        )
    }

    fn outage_remedy(&self, key: &WorkloadKey, code: Code) -> Remedy {
        Remedy::new(match self.component(key) {
            Some((_, ComponentId::Worker)) => "upgrade when an outage is acceptable. The chart uses Recreate because two versions of its API conflict".to_owned(),
            _ => format!("roll it out when an outage is acceptable, and use --accept {}", code.as_str()),
        })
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
        let remedy = match fixes::keeps_spread_by_revision(self.simulator, rollouts, index) {
            true => {
                let action = Patch::SpreadByRevision.action(&rollout.workload);
                Remedy::new("add matchLabelKeys: [pod-template-hash] to its spread. The command starts a rollout:")
                    .with_command(self.options.request.kubectl.script(action))
                    .with_values_key(self.component(&key).and_then(|(location, id)| values::spread_constraints(location, id, &fixes::spread_by_revision(&rollout.workload))))
            }
            false => Remedy::new(
                "check the placement afterwards, and delete a pod where there are too many",
            ),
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

    /// Reports the webhooks and APIs behind a Service that loses its last endpoint.
    pub(super) fn unserved_backend_findings(
        &self,
        rollouts: &[Rollout],
        outage: &ServiceOutage<'_>,
    ) -> Vec<Finding> {
        let serving = Vec::from_iter(outage.rollouts.iter().map(|index| &rollouts[*index]));
        let (Some(rollout), Some(caller)) = (serving.first(), outage.callers.first()) else {
            return Vec::new();
        };
        let (namespace, service) = caller.service;
        let configured = admission::all_webhooks(self.snapshot).0.into_iter().filter(|it| {
            let target = it.webhook.client_config.service.as_ref();
            target.is_some_and(|it| it.namespace == namespace && it.name == service)
        });
        let configured = Vec::from_iter(configured);
        let webhooks: Vec<&Webhook> = configured.iter().map(|it| it.webhook).collect();
        let is_gpustack = self
            .installs
            .iter()
            .any(|it| is_kueue_or_worker_service(self.original, it, namespace, service));
        let blocks_pods = webhooks.iter().any(|it| admission::blocks_all_pods(self.snapshot, it));
        let when = describe_duration(self.downtime(rollout), outage.lasts != Frequency::Never);
        let key = rollout.key();
        let mut findings = Vec::new();
        for (kind, code, object_kind, noun) in [
            (
                ExtensionKind::Webhook,
                Code::WebhookUnserved,
                configured.first().map_or("", |it| it.configuration_kind()),
                "webhooks",
            ),
            (ExtensionKind::ApiService, Code::ApiServiceUnserved, "APIService", "APIs"),
            (
                ExtensionKind::Conversion,
                Code::ConversionWebhookUnserved,
                "CustomResourceDefinition",
                "conversion webhooks",
            ),
        ] {
            let callers = Vec::from_iter(outage.callers.iter().filter(|it| it.kind == kind));
            let Some(first) = callers.first() else { continue };
            let is_webhook = kind == ExtensionKind::Webhook;
            let closed = callers.iter().any(|it| it.fails_closed);
            let grade = match closed {
                false => grade_by_frequency(outage.happens, Severity::Info, Severity::Info),
                true if is_gpustack || is_webhook && blocks_pods => {
                    grade_by_frequency(outage.happens, Severity::Unsafe, Severity::AtRisk)
                }
                true => grade_by_frequency(outage.lasts, Severity::Unsafe, Severity::AtRisk)
                    .or_else(|| {
                        grade_by_frequency(outage.happens, Severity::AtRisk, Severity::Info)
                    }),
            };
            let Some((severity, certainty)) = grade else { continue };
            let name = configured
                .first()
                .filter(|_| is_webhook)
                .map_or(first.name, |it| &it.configuration.metadata.name);
            let has_api = outage.callers.iter().any(|it| it.kind == ExtensionKind::ApiService);
            let noun = if is_webhook && has_api { "webhooks and APIs" } else { noun };
            let message = format!(
                "the {noun} of {} {} down {when}",
                key.name,
                verb_for_certainty(certainty, "are", "may be")
            );
            let names = Vec::from_iter(callers.iter().map(|it| it.name.to_owned()));
            let mut finding = new_finding(code, severity, certainty, object_ref(object_kind, "", name), message)
                .with_fact(format!("Service {namespace}/{service} serves {}", join_names(&names)))
                .with_consequence(match closed {
                    true => "the API server rejects the requests that need them, including those of the upgrade itself",
                    false => "the API server skips them during that time",
                })
                .with_remedy(self.outage_remedy(&key, code));
            if is_webhook {
                let affected = admission::affected_requests(self.snapshot, &webhooks);
                finding
                    .evidence
                    .extend(affected.iter().map(|request| format!("rejected: {request}")));
            }
            findings.push(finding);
        }
        findings
    }
}
