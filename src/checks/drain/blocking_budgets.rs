//! Reports `pdb-blocks-drain` and `pdb-status-uncomputable`: a PDB keeps rejecting an eviction.
//!
//! kubectl retries a rejected eviction, so most PDBs only pace a drain. The drain hangs if the PDB
//! never regains a healthy pod: its spec allows no eviction, or a replacement does not become Ready.
//! The node then stays cordoned and half drained.

use std::collections::{BTreeMap, BTreeSet};

use super::causes::describe_unproven_template;
use super::replacements::NoNode;
use super::{CheckContext, DrainCheck, operators};
use crate::catalog::operators as operator_catalog;
use crate::checks::budgets::{self, budget_finding, format_threshold};
use crate::checks::{grade_by_frequency, join_names, saturating_i64};
use crate::cluster::objects::{IntOrPercent, Pod, WorkloadKind};
use crate::document::codes::Code;
use crate::document::finding::{Advice, Certainty, Finding, Remedy, RemedyTiming, Severity};
use crate::document::phrasing::singular_or_plural;
use crate::fixes::budget::BudgetEdit;
use crate::fixes::extra_pod::{ExtraPodMethod, can_add_pod};
use crate::fixes::repair;
use crate::fixes::{self, Fix};
use crate::kubernetes::disruption::{self, BudgetPod, BudgetStatus};
use crate::kubernetes::eviction;
use crate::kubernetes::health;
use crate::kubernetes::pdb_analysis::{self, BestCase};
use crate::kubernetes::scheduling::{self, IncomingPod, UnplacedPod};
use crate::kubernetes::workloads::{WorkloadKey, replica_set};
use crate::simulation::eviction::ids::{BudgetId, CandidateId};
use crate::simulation::eviction::model::Budget;
use crate::simulation::eviction::state::{PodFate, ReplacementStage, RunState};
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::frequency::Frequency;
use crate::simulation::health::WorkloadPods;

pub(super) const CHECKS: &[DrainCheck] = &[check_blocking_budgets];

fn check_blocking_budgets(context: &CheckContext<'_>) -> Vec<Finding> {
    // Include the placeholders for PDBs that could not be read. Their findings are never shown,
    // because the simulation without placeholders lacks them, but they must make the verdicts
    // differ.
    let budgets = context.trace.model.budgets.with_ids();
    budgets.filter_map(|(id, _)| BlockingBudget::find(context, id)?.finding()).collect()
}

/// A PDB that still rejects an eviction in some final state.
struct BlockingBudget<'c, 'a> {
    context: &'c CheckContext<'a>,
    id: BudgetId,
    entry: &'c Budget<'a>,
    frequency: Frequency,
    /// The first such state, and the pods that stay in it.
    end: &'c FinalState<'a>,
    rejected: Vec<CandidateId>,
    best_case: Option<BudgetStatus>,
    /// Whether it allows no eviction even if all of its pods are healthy.
    never_allows: bool,
}

/// The reason why a PDB blocks a drain.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reason {
    /// It would allow the eviction later, but the drain has ended by then.
    TimesOut,
    NeverAllows,
    TooManyDisrupted,
    DependsOnReplacement,
    LacksReadyPods,
    ReplacementPending,
    ReplacementNotCreated,
    ReplacementNotReady,
}

impl<'c, 'a> BlockingBudget<'c, 'a> {
    fn find(context: &'c CheckContext<'a>, id: BudgetId) -> Option<Self> {
        let (trace, entry) = (context.trace, &context.trace.model.budgets[id]);
        let mut ends = trace.final_states.iter().map(|end| (end, rejected_pods(trace, end, entry)));
        let (end, rejected) = ends.find(|(_, rejected)| !rejected.is_empty())?;
        let frequency = trace.frequency(|end| !rejected_pods(trace, end, entry).is_empty());

        let best_case = best_case_status(context, id);
        let never_allows = best_case.as_ref().is_some_and(|best| {
            best.disruptions_allowed() == 0 && !allows_with_missing_pods(context, entry, best)
        });
        Some(Self { context, id, entry, frequency, end, rejected, best_case, never_allows })
    }

    fn finding(&self) -> Option<Finding> {
        // The PDB allows the next eviction once its missing pod is Ready on a new node.
        let (autoscaled, joining) = (self.autoscaled_workload(), self.joining_node());
        let may_get_node = autoscaled.is_some() || joining.is_some();
        let frequency = if may_get_node { Frequency::Sometimes } else { self.frequency };
        let grade = grade_by_frequency(frequency, Severity::Unsafe, Severity::AtRisk)?;
        if let Some(finding) = self.uncomputable_finding(grade) {
            return Some(finding);
        }

        let (reason, (severity, certainty)) = (self.reason(), grade);
        let (budget, message) = (self.entry.budget, self.message(reason));
        let mut finding =
            budget_finding(budget, Code::PdbBlocksDrain, severity, certainty, message)
                .on_node(self.node())
                .with_evidence(self.evidence())
                .with_consequence(self.consequence(reason))
                .with_remedy(self.remedy(reason));
        finding.condition = joining.map(|node| format!("only until {node} has joined"));
        Some(match autoscaled {
            Some(key) => self.context.circumstances.describe_supply(key, finding),
            None => finding,
        })
    }

    /// Returns a workload whose Pending replacement makes an autoscaler add a node.
    fn autoscaled_workload(&self) -> Option<&'c WorkloadKey> {
        if self.never_allows || !self.has_replacement(ReplacementStage::is_waiting) {
            return None;
        }
        let CheckContext { trace, circumstances, .. } = self.context;
        let mut keys = self.entry.controllers.iter().map(|id| &trace.model.workload_of(*id).key);
        keys.find(|key| circumstances.new_node(key).is_some())
    }

    /// Returns the node for which a pod of the PDB waits, if that is joining the cluster.
    fn joining_node(&self) -> Option<String> {
        if self.never_allows {
            return None;
        }
        let lacking = workloads_lacking_members(self.context, self.entry);
        Some(lacking.iter().find_map(WorkloadPods::awaited_node)?.metadata.name.clone())
    }

    fn uncomputable_finding(&self, grade: (Severity, Certainty)) -> Option<Finding> {
        let Some(BudgetStatus::Failed(why)) = &self.best_case else { return None };
        let CheckContext { snapshot, kubectl, .. } = *self.context;
        let blocked = (self.entry.budget, Some(first_rejected_pod(self.context, &self.rejected)));
        let healthy = saturating_i64(self.entry.others.iter().filter(|pod| pod.healthy).count());
        let finding =
            budgets::uncomputable_finding(snapshot, kubectl, blocked, grade, why, healthy);
        Some(finding.on_node(self.node()))
    }

    fn reason(&self) -> Reason {
        let Self { context, entry, end, .. } = *self;
        // If the drain evicted none of the PDB's pods, a replacement cannot be the cause.
        let is_untouched = entry.candidates.iter().all(|pod| end.fates[*pod] == PodFate::InPlace);
        let is_impatient = end.waits.get(&self.id).is_some_and(|wait| wait.is_too_long);
        if is_impatient || self.rejected.iter().all(|pod| context.trace.timed_out(end, *pod)) {
            Reason::TimesOut
        } else if self.never_allows {
            Reason::NeverAllows
        } else if entry.initial.too_many_disrupted {
            Reason::TooManyDisrupted
        } else if self.frequency == Frequency::Sometimes {
            Reason::DependsOnReplacement
        } else if entry.initial.allowed == 0 && is_untouched {
            Reason::LacksReadyPods
        } else if self.has_replacement(ReplacementStage::is_waiting) {
            Reason::ReplacementPending
        } else if self.has_replacement(|stage| stage == ReplacementStage::NotCreated) {
            Reason::ReplacementNotCreated
        } else {
            Reason::ReplacementNotReady
        }
    }

    fn has_replacement(&self, is_match: fn(ReplacementStage) -> bool) -> bool {
        let mut all = self.end.replacements.iter();
        all.any(|pod| self.entry.controllers.contains(&pod.controller) && is_match(pod.progress))
    }

    fn node(&self) -> &'c str {
        let model = &self.context.trace.model;
        model.node_of(&model.candidates[self.rejected[0]])
    }

    fn message(&self, reason: Reason) -> String {
        let problem = match reason {
            Reason::TimesOut if self.context.drained_by.is_kubectl() => {
                "allows no further eviction before --timeout ends the drain"
            }
            Reason::TimesOut => "allows no further eviction before the time limit ends the drain",
            Reason::NeverAllows => "never allows an eviction",
            Reason::TooManyDisrupted => {
                "may reject evictions, as its status lists too many disrupted pods"
            }
            Reason::DependsOnReplacement => {
                "blocks the next eviction unless a replacement becomes Ready"
            }
            Reason::LacksReadyPods => "allows no eviction until more of its pods are Ready",
            Reason::ReplacementPending => {
                "allows no further eviction. The replacement fits on no other node"
            }
            Reason::ReplacementNotCreated => {
                "allows no further eviction. The replacement is not created"
            }
            Reason::ReplacementNotReady => {
                "allows no further eviction. The replacement does not become Ready"
            }
        };
        let budget = self.entry.budget;
        let fault = self.describe_fault_of_replacement(reason).unwrap_or_default();
        format!("PDB {} ({}) {problem}{fault}", budget.metadata.name, format_threshold(budget))
    }

    /// Continues the message with the reason why a replacement does not, or may not, become Ready.
    fn describe_fault_of_replacement(&self, reason: Reason) -> Option<String> {
        let model = &self.context.trace.model;
        let mut controllers = self.entry.controllers.iter().map(|id| &model.controllers[*id]);
        let never_ready =
            controllers.clone().find_map(|controller| controller.never_ready.as_ref());
        match (reason, never_ready) {
            (Reason::TimesOut, _) => None,
            (_, Some(why)) if !self.never_allows => Some(format!(", as {}", why.reason)),
            _ if self.frequency == Frequency::Sometimes => {
                let doubt = controllers.find_map(|controller| controller.doubt.as_ref())?;
                Some(format!(". That may fail, as {doubt}"))
            }
            _ => None,
        }
    }

    fn evidence(&self) -> Vec<String> {
        let allowance = self.end.allowances[self.id];
        let (threshold, allowed) = (format_threshold(self.entry.budget), allowance.allowed);
        let then = if allowance == self.entry.initial { "" } else { "by then " };
        let numbers = match allowance.desired {
            0 => format!("{threshold}: it allows {allowed} disruptions"),
            desired => format!(
                "{threshold}: {then}{} healthy and {desired} required, so it allows {allowed} disruptions",
                allowance.healthy
            ),
        };
        let mut evidence = vec![numbers];
        evidence.extend(why_budget_stays_exhausted(self.context, self.end, self.id));
        evidence
    }

    fn consequence(&self, reason: Reason) -> String {
        let context = self.context;
        let node = context.drained_by.describe_blocked_node(self.node());
        let pods = join_names(&context.trace.model.names_of(&self.rejected));
        if reason == Reason::TimesOut {
            return format!("{} stops. {node} with {pods}", context.drained_by.name());
        }
        let keep = singular_or_plural(self.rejected.len(), "keeps", "keep");
        format!("{}. {node}, and {pods} {keep} running on it", context.describe_blocked_behavior())
    }

    fn remedy(&self, reason: Reason) -> Advice {
        let Self { context, id, never_allows, end, .. } = *self;
        if reason != Reason::TimesOut {
            let advice = blocking_budget_remedy(context, id, never_allows, end, &self.rejected);
            return match reason {
                Reason::ReplacementPending if advice.fix.is_some() => {
                    self.with_another_node(advice)
                }
                _ => advice,
            };
        }
        let text = if context.drained_by.is_kubectl() {
            "raise --timeout, so that each replacement has time to become Ready".to_owned()
        } else {
            format!("drain {} with kubectl first, which waits for each replacement", self.node())
        };
        Remedy::new(text).into()
    }

    /// Adds the step that gives the Pending replacement a node, to the advice to relax the PDB. It
    /// replaces that advice if the PDB keeps the last Ready pods.
    fn with_another_node(&self, mut advice: Advice) -> Advice {
        let (context, trace) = (self.context, self.context.trace);
        let mut workloads =
            self.entry.controllers.iter().map(|id| trace.model.controllers[*id].workload);
        let no_node = workloads
            .find(|id| trace.first_pending(*id).is_some())
            .map(|id| NoNode::find(context, id));
        let Some(NoNode { step, pinned: false, .. }) = no_node else { return advice };

        let keeps_last_pods =
            self.end.allowances[self.id].healthy <= saturating_i64(self.rejected.len());
        // An uncordon is part of the plan already.
        if keeps_last_pods && !step.changes_cluster() {
            advice = Remedy { timing: RemedyTiming::First, ..step.clone() }.into();
        }
        advice.remedy.alternative = Some(step.text);
        advice.remedy.spare_node = step.spare_node;
        advice
    }
}

/// Returns the PDB's pods whose eviction is still rejected in this final state.
fn rejected_pods<'a>(
    trace: &Trace<'a>,
    end: &FinalState<'a>,
    budget: &Budget<'a>,
) -> Vec<CandidateId> {
    budget.candidates.iter().copied().filter(|pod| is_eviction_rejected(trace, end, *pod)).collect()
}

fn is_eviction_rejected<'a>(trace: &Trace<'a>, end: &FinalState<'a>, pod: CandidateId) -> bool {
    end.fates[pod] == PodFate::InPlace
        && !end.is_rejected_by_eviction_webhook(&trace.model, pod)
        && (trace.is_stuck(end, pod) || trace.timed_out(end, pod))
}

/// Computes the PDB's best-case status, in which every pod that can become healthy is healthy.
pub(super) fn best_case_status(
    context: &CheckContext<'_>,
    index: BudgetId,
) -> Option<BudgetStatus> {
    let budget = &context.trace.model.budgets[index];
    let model = &context.trace.model;
    let others = budget.others.iter().filter(|other| {
        context.snapshot.pods.find(other.namespace, other.name).is_none_or(may_be_healthy)
    });
    let mut pods = Vec::from_iter(others.map(|pod| BudgetPod { healthy: true, ..pod.clone() }));
    let waiting = model.waiting.iter().map(|waiting| waiting.pod);
    let waiting = waiting.filter(|pod| eviction::selects(budget.budget, pod));
    let candidates = budget.candidates.iter().map(|id| model.candidates[*id].pod);
    for pod in candidates.filter(|pod| may_be_healthy(pod)).chain(waiting) {
        pods.push(BudgetPod {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            controller: pod.metadata.controller(),
            healthy: true,
        });
    }
    disruption::compute_status(context.snapshot, budget.budget, &pods).ok()
}

/// Returns whether the PDB allows an eviction once the pods exist that its workloads lack.
fn allows_with_missing_pods(
    context: &CheckContext<'_>,
    entry: &Budget<'_>,
    best: &BudgetStatus,
) -> bool {
    let BudgetStatus::Computed { healthy, .. } = best else { return false };
    let mut workloads = entry.controllers.iter().map(|id| context.trace.model.workload_of(*id));
    // The analysis indexes the whole namespace, which is too slow for every blocked drain.
    if workloads.all(|workload| workload.desired <= Some(*healthy)) {
        return false;
    }
    let (analyses, _) = pdb_analysis::analyze_all(context.snapshot, &[entry.budget]);
    analyses.iter().any(|analysis| matches!(analysis.best_case, BestCase::Allows(_)))
}

/// Returns whether the pod, or its future replacement, can count as healthy.
///
/// A ReplicaSet has already replaced a terminating pod, or no longer wants it. Other controllers
/// replace a pod only once it is gone.
fn may_be_healthy(pod: &Pod) -> bool {
    replica_set::is_active(pod)
        || pod.metadata.controller().is_some_and(|owner| owner.kind != WorkloadKind::ReplicaSet)
}

/// Lists the reasons why the PDB does not regain healthy pods.
fn why_budget_stays_exhausted(
    context: &CheckContext<'_>,
    end: &RunState<'_>,
    index: BudgetId,
) -> Vec<String> {
    let trace = context.trace;
    let entry = &trace.model.budgets[index];
    let mut why = Vec::new();
    for replacement in end
        .replacements
        .iter()
        .filter(|replacement| entry.controllers.contains(&replacement.controller))
    {
        let key = &trace.model.workload_of(replacement.controller).key;
        match replacement.progress {
            ReplacementStage::Pending | ReplacementStage::Nominated { .. } => {
                why.push(format!("a replacement of {key} stays Pending"))
            }
            ReplacementStage::Gated => {
                why.push(format!("a replacement of {key} stays SchedulingGated"))
            }
            ReplacementStage::NotCreated => {
                why.push(format!("a replacement of {key} is not created"))
            }
            ReplacementStage::Placed { crashes: true, node } => {
                let runs = trace.model.controllers[replacement.controller]
                    .obstacle_on(node)
                    .map_or("crash-loops", |_| "does not run");
                why.push(format!(
                    "a replacement of {key} {runs} on {}",
                    trace.model.placement.node(node).name()
                ));
            }
            ReplacementStage::Placed { .. }
                if !end.becomes_ready(&trace.model, replacement.controller) =>
            {
                why.push(match &trace.model.controllers[replacement.controller].never_ready {
                    Some(why) => format!("no replacement of {key} becomes Ready: {}", why.reason),
                    None => describe_unproven_template(
                        trace.model.revision(replacement.controller).unwrap_or(&key.to_string()),
                        WorkloadPods::find(context.snapshot, key).is_on_its_way(),
                    ),
                })
            }
            ReplacementStage::Placed { .. } => {
                why.extend(end.unavailable_gate_controller(&trace.model, replacement).map(
                    |setter| {
                        format!("the readiness gate of {key} needs {}, which is down", setter.name)
                    },
                ));
            }
        }
    }
    let unready = unready_pod_names(entry);
    if !unready.is_empty() {
        why.push(format!("not Ready elsewhere: {}", join_names(&unready)));
    }
    why.sort();
    why.dedup();
    why
}

/// Advises relaxing the PDB for the duration of the drain.
///
/// One disruption is enough if every blocked pod gets a Ready replacement. Otherwise the PDB must
/// allow all of them. The patch uses an integer `minAvailable`, which counts Ready pods and does
/// not depend on the workload's scale.
fn relax_budget_remedy(
    context: &CheckContext<'_>,
    index: BudgetId,
    end: &RunState<'_>,
    rejected: &[CandidateId],
) -> Advice {
    let model = &context.trace.model;
    let budget = model.budgets[index].budget;
    let meta = &budget.metadata;
    let replaced = |pod: &CandidateId| model.controller_of(*pod).is_some_and(|it| it.becomes_ready);
    let has_unplaced_replacement = end.replacements.iter().any(|replacement| {
        let placed =
            matches!(replacement.progress, ReplacementStage::Placed { crashes: false, .. });
        model.budgets[index].controllers.contains(&replacement.controller) && !placed
    });
    let count =
        if rejected.iter().all(replaced) && !has_unplaced_replacement { 1 } else { rejected.len() };
    let min_available =
        (end.allowances[index].healthy - i64::try_from(count).unwrap_or(i64::MAX)).max(0);
    let disruptions = match count {
        1 => "one disruption".to_owned(),
        _ => format!("{count} disruptions"),
    };
    let edit = BudgetEdit::MinAvailable(IntOrPercent::Int(min_available));
    let (snapshot, kubectl) = (context.snapshot, context.kubectl);
    match fixes::budget::edit(snapshot, budget, &edit) {
        Ok(fix) => {
            let text = format!(
                "let PDB {} allow {disruptions} during the drain, and restore it afterwards",
                meta.name
            );
            Fix { text, ..fix }.temporary().into()
        }
        Err(blocker) => {
            let pod = Some(first_rejected_pod(context, rejected));
            crate::checks::budgets::managed_budget_remedy(
                snapshot,
                kubectl,
                (budget, pod),
                &blocker,
            )
            .into()
        }
    }
}

/// Chooses the remedy for a blocking PDB. `never_allows` means that the PDB allows no eviction
/// even when all of its pods are healthy.
fn blocking_budget_remedy(
    context: &CheckContext<'_>,
    index: BudgetId,
    never_allows: bool,
    end: &RunState<'_>,
    rejected: &[CandidateId],
) -> Advice {
    let trace = context.trace;
    let entry = &trace.model.budgets[index];
    let budget = entry.budget;
    let namespace = budget.metadata.namespace.as_str();
    let workload = entry
        .candidates
        .iter()
        .find_map(|candidate| trace.model.candidates[*candidate].workload)
        .map(|workload| &trace.model.workloads[workload]);
    let blocked_pod = first_rejected_pod(context, rejected);
    // A pod cannot terminate without its kubelet, so neither scaling up nor relaxing the PDB helps.
    if let Some(node) =
        blocked_pod.node().filter(|_| !context.snapshot.is_kubelet_responsive(blocked_pod))
    {
        return context.unresponsive_node_remedy(node).into();
    }
    // An operator's own remedy does not help if draining an earlier node used up the PDB.
    let one_at_a_time = !never_allows && trace.model.nodes.len() > 1;
    let manager = operator_catalog::identify_manager(context.snapshot, budget)
        .filter(|manager| manager.reverts_manual_changes() && !one_at_a_time);
    if let Some(step) =
        manager.and_then(|manager| manager.remedy_steps(blocked_pod).into_iter().next())
    {
        return operators::remedy_from_step(context.kubectl, step).into();
    }
    let info = operator_catalog::identify_operator(context.snapshot, blocked_pod)
        .filter(|info| info.owning_resource.is_some());
    let mut controllers = entry.controllers.iter().map(|index| &trace.model.controllers[*index]);
    let unready = controllers.find_map(|controller| controller.never_ready.as_ref());
    let scale_to = workload.and_then(|workload| Some((&workload.key, workload.desired? + 1)));
    // Scaling up is only advised for an integer `minAvailable`, since a percentage grows with it.
    let has_integer_minimum = budget.spec.max_unavailable.is_none()
        && matches!(budget.spec.min_available, Some(IntOrPercent::Int(_)));
    let lacking = workloads_lacking_members(context, entry);
    let cordoned = lacking.iter().find_map(|own| cordoned_node_for(context, own));
    // A cordon that keeps a member Pending has its own advice.
    let is_broken = |workload: &&WorkloadPods<'_>| {
        workload.has_stuck_member()
            && (cordoned.is_none() || workload.pods.iter().all(|pod| pod.node().is_some()))
    };
    if let Some(workload) = lacking.iter().find(is_broken) {
        return repair_members_remedy(context, workload).into();
    }

    match scale_to {
        _ if never_allows && has_integer_minimum && info.is_some() => info
            .and_then(|info| operators::add_replica_remedy(context.kubectl, &info))
            .unwrap_or_default()
            .into(),
        Some((key, replicas))
            if never_allows
                && has_integer_minimum
                && tolerates_extra_pod(context, key, replicas) =>
        {
            let room = if has_room_for_extra_pod(context, entry) {
                ""
            } else {
                ", and free a node for the new one"
            };
            let text = format!("run {replicas} replicas of {}{room}", key.name);
            let fix = super::more_replicas::extra_pod_remedy(context, key, replicas, &text).fix;
            let other = relax_budget_remedy(context, index, end, rejected);
            match fix {
                Some(fix) => Advice::fix_or(
                    Some(*fix),
                    Remedy::no_fix("add or free a node that can run another replica"),
                ),
                None => other,
            }
        }
        _ if never_allows => relax_budget_remedy(context, index, end, rejected),
        _ if cordoned.is_some() => {
            Remedy::new("uncordon the other node first, and wait until the Pending pods are Ready")
                .with_command(cordoned.map(|node| context.kubectl.script(repair::uncordon([node]))))
                .into()
        }
        _ if one_at_a_time => context.one_by_one_remedy().into(),
        // Relaxing the PDB would lose one Ready pod per eviction, so repair the cause instead.
        _ if let Some(why) = unready => context.repair_remedy(why).into(),
        _ if let Some(own) = lacking.iter().find(|own| own.is_on_its_way()) => {
            let step = format!("wait until all pods of {} are Ready", own.key.name);
            Remedy { text: step, ..repair_members_remedy(context, own) }.into()
        }
        // No extra replica stands in for the pod of a StatefulSet.
        _ if let Some(set) = lacking.iter().find(|own| own.stateful_set().is_some()) => {
            repair_members_remedy(context, set).into()
        }
        _ if entry.others.iter().all(|pod| pod.healthy) => {
            relax_budget_remedy(context, index, end, rejected)
        }
        _ => Remedy::new("get the other pods of this PDB Ready, then check again")
            .with_command(
                context.kubectl.read_only_script(["get", "pods", "-n", namespace, "-o", "wide"]),
            )
            .into(),
    }
}

/// Returns the workloads of a PDB that have fewer Ready pods than replicas.
fn workloads_lacking_members<'a>(
    context: &CheckContext<'a>,
    budget: &Budget<'_>,
) -> Vec<WorkloadPods<'a>> {
    let model = &context.trace.model;
    let ids: BTreeSet<_> =
        budget.candidates.iter().filter_map(|id| model.candidates[*id].workload).collect();
    let short = ids.into_iter().map(|id| &model.workloads[id]).filter(|workload| {
        workload.fully_read
            && !workload.has_groups
            && workload.desired > Some(workload.ready_before)
    });
    short.map(|workload| WorkloadPods::find(context.snapshot, &workload.key)).collect()
}

/// Returns another node whose cordon keeps a pod of the workload Pending.
fn cordoned_node_for(context: &CheckContext<'_>, workload: &WorkloadPods<'_>) -> Option<String> {
    let model = &context.trace.model;
    let pod = UnplacedPod {
        placement: &model.placement,
        pod: IncomingPod::from_pod(workload.pods.iter().find(|pod| pod.node().is_none())?),
        gone: &model.nodes.iter().copied().collect(),
        peers: &workload.pods,
    };
    let mut closed = pod.closed_nodes().into_iter();
    let node = closed
        .find(|node| !health::needs_repair(node) && repair::can_return(context.snapshot, node))?;
    Some(node.metadata.name.clone())
}

/// Advises the repair of the members that have used up a PDB's disruptions. A looser PDB would take
/// a working one down, too.
fn repair_members_remedy(context: &CheckContext<'_>, workload: &WorkloadPods<'_>) -> Remedy {
    let key = &workload.key;
    let unready = workload.pods.iter().filter(|pod| !health::is_serving(context.snapshot, pod));
    let dead_node = |pod: &Pod| {
        context.snapshot.nodes.find("", pod.node()?).filter(|node| health::is_down(node))
    };
    // A pod that is Terminating, or on a dead node, does not become Ready.
    let (lost, stuck): (Vec<&Pod>, Vec<&Pod>) =
        unready.copied().partition(|pod| pod.metadata.is_terminating() || dead_node(pod).is_some());
    let names: Vec<String> = stuck.iter().map(|pod| pod.metadata.name.clone()).collect();
    let dead = lost.into_iter().filter_map(dead_node).map(|node| (&node.metadata.name, node));
    let dead: Vec<_> = dead.collect::<BTreeMap<_, _>>().into_values().collect();
    if names.is_empty()
        && let Some(remedy) = repair::return_of_nodes(context.snapshot, &dead, context.kubectl)
    {
        return remedy;
    }
    let members =
        if names.is_empty() { format!("all pods of {}", key.name) } else { join_names(&names) };
    let show =
        context.kubectl.read_only_script(["get", "pods", "-n", &key.namespace, "-o", "wide"]);
    Remedy::repair(format!("get {members} Ready")).with_command(show)
}

/// Returns the names of the PDB's unready pods on other nodes.
fn unready_pod_names(budget: &Budget<'_>) -> Vec<String> {
    budget.others.iter().filter(|pod| !pod.healthy).map(|pod| pod.name.to_owned()).collect()
}

fn first_rejected_pod<'a>(context: &CheckContext<'a>, rejected: &[CandidateId]) -> &'a Pod {
    context.trace.model.candidates[rejected[0]].pod
}

/// Returns whether a remaining node can fit one more pod of a workload that the PDB covers.
fn has_room_for_extra_pod(context: &CheckContext<'_>, entry: &Budget<'_>) -> bool {
    let model = &context.trace.model;
    entry.candidates.iter().filter_map(|pod| model.controller_of(*pod)?.template).any(|template| {
        scheduling::decide_all(&model.placement, &template)
            .keys()
            .any(|decision| RunState::is_feasible(model, decision))
    })
}

fn tolerates_extra_pod(context: &CheckContext<'_>, key: &WorkloadKey, replicas: i64) -> bool {
    let allows = |method| can_add_pod(context.snapshot, key, method).is_ok();
    allows(ExtraPodMethod::Scale)
        || replicas == 2 && context.drained_by.is_kubectl() && allows(ExtraPodMethod::Rollout)
}
