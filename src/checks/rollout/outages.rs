//! Reports what a rollout takes down: its workload, its quorum, its data, and the webhooks and APIs
//! that it serves.

use super::search::{self, PatchedRollout};
use crate::checks::acceptance::WORKER_ROLLOUT_STEP;
use crate::checks::impact::backend::{Criticality, Unserved, caller_ref};
use crate::checks::impact::data::{self, LostPod};
use crate::checks::impact::event::Circumstances;
use crate::checks::impact::workload::{self, Role, WorkloadImpact};
use crate::checks::impact::{Grade, Outage};
use crate::checks::{join_names, new_finding, object_ref, saturating_i64, workload_ref};
use crate::document::accepted::accept_flag;
use crate::document::codes::Code;
use crate::document::finding::Advice;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy};
use crate::document::harm::Harm;
use crate::document::risk::Cause;
use crate::document::seconds::DurationRange;
use crate::fixes::strategy::{self, Patch};
use crate::gpustack::components::ComponentId;
use crate::kubernetes::admission::{self, ConfiguredWebhook};
use crate::kubernetes::api_extensions::ExtensionKind;
use crate::kubernetes::startup;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{
    PodDeletion, Predicted, Rollout, ServiceOutage, Strategy, Workload,
};

use super::Assessment;
use super::findings::verb_for_certainty;

/// Returns the time for which a new pod waits for an old one to stop.
pub(super) fn shutdown_duration(rollout: &Rollout, predicted: &Predicted) -> DurationRange {
    let Some(spec) = rollout.previous.as_ref().map(|it| &it.template().spec) else {
        return DurationRange::default();
    };
    // A rolling Deployment waits only if the old pod holds something that the new one needs.
    let waits = predicted.strategy == Strategy::Recreate
        || !matches!(rollout.workload, Workload::Deployment(_));
    let least = if waits { startup::pre_stop_seconds(spec) } else { 0 };
    DurationRange::new(least, startup::shutdown_seconds(spec))
}

impl<'a> Assessment<'a> {
    /// Estimates an outage that ends when a new pod is Ready.
    pub(super) fn downtime(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
    ) -> Option<DurationRange> {
        Some(self.startup_duration(rollout)? + shutdown_duration(rollout, predicted))
    }

    /// Says how long an outage lasts, as the end of a sentence.
    pub(super) fn describe_downtime(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
        stays_down: Frequency,
    ) -> String {
        let delay = startup::initial_delay(&rollout.workload.template().spec);
        let old_spec = &rollout.previous.as_ref().unwrap_or(&rollout.workload).template().spec;
        let at_least = delay.saturating_add(shutdown_duration(rollout, predicted).least);
        match self.downtime(rollout, predicted) {
            _ if stays_down != Frequency::Never => "until you fix the rollout".to_owned(),
            // Most processes exit long before a raised grace period ends.
            Some(seconds)
                if startup::has_raised_grace_period(old_spec)
                    && seconds.most / 2 < startup::shutdown_seconds(old_spec) =>
            {
                format!("for {}, if it uses its whole grace period", seconds.format_long())
            }
            Some(seconds) => format!("for {}", seconds.format_long()),
            None if at_least > 0 => {
                format!("for at least {}", DurationRange::format_seconds(at_least))
            }
            None => "until a new pod has started".to_owned(),
        }
    }

    /// Reports what happens to the workload itself. `backend` is the most critical one it serves.
    pub(super) fn loss_findings(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
        backend: Option<Criticality>,
        facts: &Circumstances,
    ) -> Vec<Finding> {
        let key = rollout.key();
        let pods = self.simulator.pods_in(rollout);
        // Members that the change adds do not vote yet.
        let previous = rollout.previous.as_ref().and_then(Workload::replicas);
        let replicas = saturating_i64(predicted.replicas).min(previous.unwrap_or(i64::MAX));
        let role = Role::new(self.snapshot, &self.installs, &key, replicas, pods.first().copied());
        let (goes_down, stays_down) = (predicted.goes_down, predicted.stays_down);
        let duration = self.downtime(rollout, predicted).filter(|_| stays_down == Frequency::Never);
        // Replicas that the change removes are no loss.
        let before = saturating_i64(predicted.before).min(replicas);
        // Only a stall leaves fewer replicas, and it has its own finding.
        let impact = WorkloadImpact {
            after: saturating_i64(*predicted.after.start()),
            ..WorkloadImpact::of_outage(role, before, Outage { goes_down, stays_down, duration })
        };
        let impact = facts.adjust(&key, impact);
        let deleted = pods.into_iter().filter(|pod| predicted.deleted.contains(&pod.metadata.name));
        let (has_peer, moves) = (predicted.lowest > 0, predicted.moves);
        let lost = Vec::from_iter(deleted.map(|pod| LostPod {
            pod,
            workload: Some(&key),
            has_peer,
            moves,
        }));
        let mut findings =
            data::application_data_findings(self.snapshot, &self.options.request.kubectl, &lost);
        let outage = self.outage_finding(rollout, predicted, &impact, backend);
        findings
            .extend(outage.map(|it| facts.describe_supply(&key, facts.describe_member(&key, it))));
        findings.extend(quorum_finding(
            &key,
            [predicted.lowest, predicted.lowest_at_best],
            &impact,
        ));
        findings
    }

    fn outage_finding(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
        impact: &WorkloadImpact,
        backend: Option<Criticality>,
    ) -> Option<Finding> {
        let grade = impact.grade(self.options.max_downtime)?;
        let Outage { goes_down, stays_down, duration } = impact.outage;
        let (key, certainty) = (rollout.key(), stays_down.certainty().or(goes_down.certainty())?);
        let message = format!(
            "{} {} no Ready pod {}",
            key.name,
            verb_for_certainty(certainty, "has", "may have"),
            self.describe_downtime(rollout, predicted, stays_down)
        );
        let cause = match predicted.strategy {
            _ if rollout.deleted_by == Some(PodDeletion::Hook) => {
                "it is a hook, which is deleted and created again".to_owned()
            }
            _ if rollout.deleted_by == Some(PodDeletion::Forced) => {
                "its force option deletes it, and creates it again".to_owned()
            }
            _ if rollout.deleted_by.is_some() => {
                "--recreate-pods deletes all of its pods".to_owned()
            }
            Strategy::Recreate => {
                "strategy Recreate: all old pods stop before a new one starts".to_owned()
            }
            _ if rollout.workload.groups().is_some() => {
                "its maxUnavailable lets all of its groups stop. A group is back with its slowest pod"
                    .to_owned()
            }
            Strategy::Ordered { .. } => {
                "a StatefulSet stops a pod before it starts its successor".to_owned()
            }
            _ => "its maxUnavailable lets the last Ready pod stop before a new one is Ready".to_owned(),
        };
        let ends = stays_down == Frequency::Never;
        let remedy = match (ends, rollout.deleted_by) {
            (true, Some(PodDeletion::Hook)) => Advice::from(Remedy::new(
                "it is a hook, which is deleted first. Make it an ordinary object of the chart",
            )),
            (true, Some(PodDeletion::Flag)) => {
                Remedy::new("remove --recreate-pods, and use kubectl rollout restart afterwards")
                    .into()
            }
            (true, Some(PodDeletion::Forced)) => Remedy::new(
                "remove the force option that deletes it, and keep its immutable fields",
            )
            .into(),
            (true, None) => match self
                .overlapping_rollout(rollout)
                .map(|patched| self.remedy(rollout, &patched))
            {
                // Nothing shows that two of its pods may run at all.
                Some(Advice { fix: Some(fix), .. }) if predicted.replicas == 1 => {
                    fix.without_commands().into()
                }
                Some(advice) => advice,
                None if rollout.workload.groups().is_some() => Remedy::new(
                    "add room for another group, and set maxSurge: 1, maxUnavailable: 0. Without that room, no strategy avoids the outage",
                )
                .into(),
                None => self.outage_remedy(&key, Code::SingleReplica, &workload_ref(&key)).into(),
            },
            (false, _) => {
                Remedy::new("do not start the rollout before the cause of its stall is removed")
                    .into()
            }
        };
        let consequence =
            impact.role.serving.map_or(
                "it serves nothing during that time. PDBs do not hold back a rollout",
                |it| it.describe_outage(),
            );
        let finding = Grade { certainty, ..grade }
            .finding(Code::SingleReplica, workload_ref(&key), message)
            .with_fact(cause)
            .with_consequence(consequence)
            .with_remedy(remedy);
        Some(Finding {
            cause: match rollout.deleted_by {
                Some(_) => Some(Cause::Other(Code::SingleReplica)),
                None => self.intended_cause(rollout, predicted).filter(|_| ends),
            },
            harm: Harm::of_outage(impact.role.importance(backend), ends, duration),
            ..finding
        })
    }

    /// Returns the cause of an outage that GPUStack's chart intends.
    fn intended_cause(&self, rollout: &Rollout, predicted: &Predicted) -> Option<Cause> {
        let Workload::Deployment(deployment) = &rollout.workload else { return None };
        let is_worker = ComponentId::from_deployment(deployment) == Some(ComponentId::Worker);
        (is_worker && predicted.strategy == Strategy::Recreate && rollout.deleted_by.is_none())
            .then_some(Cause::WorkerRollout)
    }

    /// Returns a rolling update that keeps a Deployment up, if its pods may overlap.
    fn overlapping_rollout(&self, rollout: &Rollout) -> Option<PatchedRollout> {
        let is_worker =
            matches!(self.fixes().component(&rollout.key()), Some((_, ComponentId::Worker)));
        let may_overlap = Patch::SurgeFirst.describe_in_resource(&rollout.workload).is_some()
            || strategy::change(self.fixes(), &rollout.workload, Patch::SurgeFirst).is_ok();
        if is_worker || !may_overlap {
            return None;
        }
        let patched = self.search(|it| {
            search::try_patch(it, std::slice::from_ref(rollout), 0, Patch::SurgeFirst)
        });
        patched.filter(|it| {
            it.result.goes_down == Frequency::Never && it.result.shares_claim.is_none()
        })
    }

    fn outage_remedy(&self, key: &WorkloadKey, code: Code, object: &ObjectRef) -> Remedy {
        Remedy::no_fix(match self.fixes().component(key) {
            Some((_, ComponentId::Worker)) => format!(
                "{WORKER_ROLLOUT_STEP}. To acknowledge that, run this check with --accept by-design"
            ),
            _ => format!(
                "roll out when an outage is acceptable, and run this check with {}",
                accept_flag(code, object)
            ),
        })
    }

    /// Returns the admission webhooks that call a Service.
    fn webhooks_of(&self, (namespace, name): (&str, &str)) -> Vec<ConfiguredWebhook<'a>> {
        let mut all = admission::all_webhooks(self.snapshot).0;
        all.retain(|it| {
            let target = it.webhook.client_config.service.as_ref();
            target.is_some_and(|it| it.namespace == namespace && it.name == name)
        });
        all
    }

    /// Classifies a Service by its callers of one kind, or of all kinds.
    pub(super) fn criticality(
        &self,
        outage: &ServiceOutage<'_>,
        kind: Option<ExtensionKind>,
    ) -> Option<Criticality> {
        let callers = outage.callers.iter().filter(|it| kind.is_none_or(|kind| it.kind == kind));
        let classified = callers.filter_map(|caller| match caller.kind {
            ExtensionKind::Webhook => {
                let webhooks = self.webhooks_of(caller.service).into_iter();
                webhooks.map(|it| Criticality::of_webhook(self.original, &self.installs, &it)).max()
            }
            _ => Some(Criticality::of_api(self.original, &self.installs, caller.service)),
        });
        classified.max()
    }

    /// Reports the webhooks and APIs behind a Service that loses its last endpoint.
    pub(super) fn unserved_backend_findings(
        &self,
        rollouts: &[Rollout],
        predicted: &[Predicted],
        service: &ServiceOutage<'_>,
    ) -> Vec<Finding> {
        let Some(index) = service.rollouts.first() else { return Vec::new() };
        let (rollout, predicted) = (&rollouts[*index], &predicted[*index]);
        let duration =
            self.downtime(rollout, predicted).filter(|_| service.lasts == Frequency::Never);
        let when = self.describe_downtime(rollout, predicted, service.lasts);
        let cause =
            self.intended_cause(rollout, predicted).filter(|_| service.lasts == Frequency::Never);
        let findings = self.backend_findings(&rollout.key(), service, duration, &when);
        findings.into_iter().map(|it| Finding { cause, ..it }).collect()
    }

    /// Reports the callers of a Service that `key` serves. `when` says how long they are down.
    pub(super) fn backend_findings(
        &self,
        key: &WorkloadKey,
        service: &ServiceOutage<'_>,
        duration: Option<DurationRange>,
        when: &str,
    ) -> Vec<Finding> {
        let Some(caller) = service.callers.first() else { return Vec::new() };
        let ((namespace, name), configured) = (caller.service, self.webhooks_of(caller.service));
        let outage = Outage { goes_down: service.happens, stays_down: service.lasts, duration };
        let has_api = service.callers.iter().any(|it| it.kind == ExtensionKind::ApiService);
        let mut findings = Vec::new();
        for (kind, noun) in [
            (ExtensionKind::Webhook, if has_api { "webhooks and APIs" } else { "webhooks" }),
            (ExtensionKind::ApiService, "APIs"),
            (ExtensionKind::Conversion, "conversion webhooks"),
        ] {
            let Some(criticality) = self.criticality(service, Some(kind)) else { continue };
            let Some(grade) = criticality.grade(&outage) else { continue };
            let callers = service.callers.iter().filter(|it| it.kind == kind);
            let names = Vec::from_iter(callers.map(|it| it.name.to_owned()));
            let webhook = configured.first().filter(|_| kind == ExtensionKind::Webhook);
            let first = webhook.map_or(&names[0], |it| &it.configuration.metadata.name);
            let are = verb_for_certainty(grade.certainty, "are", "may be");
            let message = format!("the {noun} of {} {are} down {when}", key.name);
            let mut finding = Unserved { kind, criticality, outage }
                .finding(caller_ref(kind, first, webhook), message)
                .with_fact(format!("Service {namespace}/{name} serves {}", join_names(&names)));
            finding.remedy = self.outage_remedy(key, finding.code, &finding.object);
            finding.aliases = names.iter().map(|name| caller_ref(kind, name, webhook)).collect();
            finding.aliases.push(object_ref("Service", namespace, name));
            if webhook.is_some() {
                let webhooks = Vec::from_iter(configured.iter().map(|it| it.webhook));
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

/// Reports a StatefulSet that is left without a majority of its replicas.
pub(super) fn quorum_finding(
    key: &WorkloadKey,
    [lowest, at_best]: [usize; 2],
    impact: &WorkloadImpact,
) -> Option<Finding> {
    let is_lost = |lowest: &usize| impact.role.loses_quorum(impact.before, saturating_i64(*lowest));
    let certainty = Frequency::of(&[lowest, at_best], is_lost).certainty()?;
    let (name, members) = (&key.name, impact.role.voters?);
    let has = if certainty == Certainty::Certain { "has" } else { "may have" };
    let message = format!("{name} may lose its quorum: it {has} {lowest} of {members} pods Ready");
    let remedy = match impact.before < members {
        true => format!("get all pods of {name} Ready, then check again"),
        false => format!("let {name} replace one pod at a time"),
    };
    Some(
        new_finding(
            Code::QuorumLost,
            workload::grade_quorum(certainty),
            certainty,
            workload_ref(key),
            message,
        )
        .with_fact(format!("{} of {members} pods are Ready before the rollout", impact.before))
        .with_consequence("if it needs a majority, it accepts no writes")
        .with_remedy(Remedy::new(remedy)),
    )
}
