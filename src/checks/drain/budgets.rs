//! PodDisruptionBudget checks: `pdb-blocks-drain`, `pdb-status-uncomputable`, `pdb-overlap`,
//! `pdb-stale` and `eviction-bypasses-budget`.

use std::collections::BTreeMap;

use super::{Check, Context, git_reminder, operators};
use crate::catalog::operators as operators_of;
use crate::checks::budgets::{self, about, demand, line};
use crate::checks::{count, graded, listed};
use crate::cluster::objects::{IntOrPercent, Pod};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::kubernetes::disruption::{self, Counted, Status};
use crate::kubernetes::eviction::{self, Answer};
use crate::kubernetes::scheduling;
use crate::kubernetes::workloads::{WorkloadKey, replica_set};
use crate::simulation::extra_pod::{Method, can_add_pod};
use crate::simulation::ids::{BudgetId, CandidateId};
use crate::simulation::model::{Budget, Workload};
use crate::simulation::state::{PodFate, Progress, State, TerminationGrace};
use crate::simulation::trace::{FinalState, Trace};

pub(super) const CHECKS: &[Check] = &[blocking, overlapping, stale, bypassed];

/// Computes the PDB's best-case status, in which every pod that can become healthy is healthy.
fn at_best(context: &Context<'_>, index: BudgetId) -> Option<Status> {
    let budget = &context.trace.model.budgets[index];
    let model = &context.trace.model;
    let others = budget.others.iter().filter(|other| {
        context.snapshot.pods.find(other.namespace, other.name).is_none_or(may_be_healthy)
    });
    let mut pods = Vec::from_iter(others.map(|pod| Counted { healthy: true, ..pod.clone() }));
    let waiting = model.waiting.iter().map(|waiting| waiting.pod);
    let waiting = waiting.filter(|pod| eviction::selects(budget.budget, pod));
    let here = budget.candidates.iter().map(|id| model.candidates[*id].pod);
    for pod in here.filter(|pod| may_be_healthy(pod)).chain(waiting) {
        pods.push(Counted {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            controller: pod.metadata.controller(),
            healthy: true,
        });
    }
    disruption::status(context.snapshot, budget.budget, &pods).ok()
}

/// Returns whether the pod, or its future replacement, can count as healthy.
///
/// A ReplicaSet has already replaced a terminating pod, or no longer wants it. Other controllers
/// replace a pod only once it is gone.
fn may_be_healthy(pod: &Pod) -> bool {
    replica_set::active(pod)
        || pod.metadata.controller().is_some_and(|owner| owner.kind != "ReplicaSet")
}

/// Reports PDBs that keep rejecting an eviction.
fn blocking(context: &Context<'_>) -> Vec<Finding> {
    // Include the placeholders for PDBs that could not be read. Their findings are never shown,
    // because the simulation without placeholders lacks them, but they must make the verdicts
    // differ.
    let budgets = context.trace.model.budgets.with_ids();
    budgets.filter_map(|(index, entry)| blocking_budget(context, index, entry)).collect()
}

/// Returns the PDB's pods whose eviction is still rejected in this final state.
fn refused<'a>(trace: &Trace<'a>, end: &FinalState<'a>, budget: &Budget<'a>) -> Vec<CandidateId> {
    budget.candidates.iter().copied().filter(|pod| is_refused(trace, end, *pod)).collect()
}

fn is_refused<'a>(trace: &Trace<'a>, end: &FinalState<'a>, pod: CandidateId) -> bool {
    end.fates[pod] == PodFate::Here
        && !end.refused_by_judge(&trace.model, pod)
        && (trace.stuck(end, pod) || trace.timed_out(end, pod))
}

fn blocking_budget(context: &Context<'_>, index: BudgetId, entry: &Budget<'_>) -> Option<Finding> {
    let trace = context.trace;
    let blocks = trace.outcomes(|end| !refused(trace, end, entry).is_empty());
    let (severity, certainty) = graded(blocks, Severity::Unsafe, Severity::AtRisk)?;
    let mut ends = trace.final_states.iter().map(|end| (end, refused(trace, end, entry)));
    let (end, refused) = ends.find(|(_, refused)| !refused.is_empty())?;
    let budget = entry.budget;
    let name = &budget.metadata.name;
    let pods = trace.model.names_of(&refused);
    let node = trace.model.node_of(&trace.model.candidates[refused[0]]);
    let about = |code, message| about(budget, code, severity, certainty, message).on(node);
    let best = at_best(context, index);
    if let Some(Status::Failed(why)) = &best {
        let keep = count(entry.others.iter().filter(|pod| pod.healthy).count());
        let blocked = (budget, Some(first_refused(context, &refused)));
        let (snapshot, grade) = (context.snapshot, (severity, certainty));
        return Some(
            budgets::uncomputable(snapshot, context.kubectl, blocked, grade, why, keep).on(node),
        );
    }
    let never = best.is_some_and(|best| best.allowed() == 0);
    let late = refused.iter().all(|candidate| trace.timed_out(end, *candidate));
    // If the drain evicted none of the PDB's pods, a replacement cannot be the cause.
    let untouched = entry.first.allowed == 0
        && entry.candidates.iter().all(|candidate| end.fates[*candidate] == PodFate::Here);
    let word = if late && context.by.is_kubectl() {
        "allows no further eviction before --timeout ends the drain"
    } else if late {
        "allows no further eviction before the time limit ends the drain"
    } else if never {
        "never allows an eviction"
    } else if entry.first.overfull {
        "may reject evictions, as its status lists too many disrupted pods"
    } else if certainty == Certainty::Possible {
        "blocks the next eviction unless a replacement becomes Ready"
    } else if untouched {
        "allows no eviction until more of its pods are Ready"
    } else if has_replacement(end, entry, Progress::waits) {
        "allows no further eviction. The replacement fits on no other node"
    } else if has_replacement(end, entry, |progress| progress == Progress::NotCreated) {
        "allows no further eviction. The replacement is not created"
    } else {
        "allows no further eviction. The replacement does not become Ready"
    };
    let never_ready = entry
        .controllers
        .iter()
        .find_map(|controller| trace.model.controllers[*controller].never_ready.as_ref());
    let now = end.allowances[index];
    let then = if now == entry.first { "" } else { "by then " };
    let mut evidence = vec![match now.desired {
        0 => format!("{}: it allows {} disruptions", demand(budget), now.allowed),
        desired => format!(
            "{}: {then}{} healthy and {desired} required, so it allows {} disruptions",
            demand(budget),
            now.healthy,
            now.allowed
        ),
    }];
    evidence.extend(why_not_refilled(context, end, index));
    let mut message = format!("PDB {name} ({}) {word}", demand(budget));
    if let Some(why) = never_ready.filter(|_| !never && !late) {
        message.push_str(&format!(", as {}", why.reason));
    }
    let item = about(Code::PdbBlocksDrain, message).shown_by(evidence);
    Some(match late {
        true => item
            .so(format!(
                "{} stops. {} with {}",
                context.by.name(),
                context.by.left(node),
                listed(&pods)
            ))
            .fix(Remedy::new(match context.by.is_kubectl() {
                true => {
                    "raise --timeout, so that each replacement has time to become Ready".to_owned()
                }
                false => {
                    format!("drain {node} with kubectl first, which waits for each replacement")
                }
            })),
        false => item
            .so(refusal_consequence(context, node, &pods))
            .fix(remedy(context, index, never, end, &refused)),
    })
}

fn refusal_consequence(context: &Context<'_>, node: &str, pods: &[String]) -> String {
    let keep = if pods.len() == 1 { "keeps" } else { "keep" };
    format!(
        "{}. {}, and {} {keep} running on it",
        context.waits(),
        context.by.left(node),
        listed(pods)
    )
}

/// Returns whether the progress of any replacement covered by the PDB matches `is`.
fn has_replacement(end: &State<'_>, budget: &Budget<'_>, is: fn(Progress) -> bool) -> bool {
    end.replacements.iter().any(|replacement| {
        budget.controllers.contains(&replacement.controller) && is(replacement.progress)
    })
}

/// Lists the reasons why the PDB does not regain healthy pods.
fn why_not_refilled(context: &Context<'_>, end: &State<'_>, index: BudgetId) -> Vec<String> {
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
            Progress::Pending | Progress::Nominated { .. } => {
                why.push(format!("a replacement of {key} stays Pending"))
            }
            Progress::Gated => why.push(format!("a replacement of {key} stays SchedulingGated")),
            Progress::NotCreated => why.push(format!("a replacement of {key} is not created")),
            Progress::Placed { crashes: true, node } => {
                let runs = trace.model.controllers[replacement.controller]
                    .obstacle(node)
                    .map_or("crash-loops", |_| "does not run");
                why.push(format!(
                    "a replacement of {key} {runs} on {}",
                    trace.model.placement.node(node).name()
                ));
            }
            Progress::Placed { .. } if !end.becomes_ready(&trace.model, replacement.controller) => {
                why.push(match &trace.model.controllers[replacement.controller].never_ready {
                    Some(why) => format!("no replacement of {key} becomes Ready: {}", why.reason),
                    None => format!(
                        "no pod of {} is Ready now, so its replacement is not expected to be",
                        trace.model.revision(replacement.controller).unwrap_or(&key.to_string())
                    ),
                })
            }
            Progress::Placed { .. } => {
                why.extend(end.awaited_gate_setter(&trace.model, replacement).map(|setter| {
                    format!("the readiness gate of {key} needs {}, which is down", setter.name)
                }));
            }
        }
    }
    let unready = unready(entry);
    if !unready.is_empty() {
        why.push(format!("not Ready elsewhere: {}", listed(&unready)));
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
fn allowed(
    context: &Context<'_>,
    index: BudgetId,
    end: &State<'_>,
    refused: &[CandidateId],
) -> Remedy {
    let model = &context.trace.model;
    let budget = model.budgets[index].budget;
    let meta = &budget.metadata;
    let replaced = |pod: &CandidateId| model.controller_of(*pod).is_some_and(|it| it.becomes_ready);
    let waits = end.replacements.iter().any(|replacement| {
        let placed = matches!(replacement.progress, Progress::Placed { crashes: false, .. });
        model.budgets[index].controllers.contains(&replacement.controller) && !placed
    });
    let count = if refused.iter().all(replaced) && !waits { 1 } else { refused.len() };
    let keep = (end.allowances[index].healthy - i64::try_from(count).unwrap_or(i64::MAX)).max(0);
    let disruptions = match count {
        1 => "one disruption".to_owned(),
        _ => format!("{count} disruptions"),
    };
    Remedy::new(format!(
        "let PDB {} allow {disruptions} during the drain, and restore it \
            afterwards{}:",
        meta.name,
        git_reminder(operators_of::writes_budget_back(budget))
    ))
    .command(line(
        context.kubectl,
        "patch",
        budget,
        &[
            "--type=merge",
            "-p",
            &format!(r#"{{"spec":{{"minAvailable":{keep},"maxUnavailable":null}}}}"#),
        ],
    ))
}

/// Chooses the remedy for a blocking PDB. `never` means that the PDB allows no eviction even when
/// all of its pods are healthy.
fn remedy(
    context: &Context<'_>,
    index: BudgetId,
    never: bool,
    end: &State<'_>,
    refused: &[CandidateId],
) -> Remedy {
    let trace = context.trace;
    let entry = &trace.model.budgets[index];
    let budget = entry.budget;
    let namespace = budget.metadata.namespace.as_str();
    let workload = entry
        .candidates
        .iter()
        .find_map(|candidate| trace.model.candidates[*candidate].workload)
        .map(|workload| &trace.model.workloads[workload]);
    let held = first_refused(context, refused);
    // A pod cannot terminate without its kubelet, so neither scaling up nor relaxing the PDB helps.
    if let Some(node) = held.node().filter(|_| !context.snapshot.node_answers(held)) {
        return context.machine_gone(node);
    }
    // An operator's own remedy does not help if draining an earlier node used up the PDB.
    let one_at_a_time = !never && trace.model.nodes.len() > 1;
    let guard = operators_of::of_budget(context.snapshot, budget)
        .filter(|guard| guard.written_back() && !one_at_a_time);
    if let Some(step) = guard.and_then(|guard| guard.steps(held).into_iter().next()) {
        return operators::remedy(context.kubectl, step);
    }
    let info =
        operators_of::of_pod(context.snapshot, held).filter(|info| info.owning_resource.is_some());
    let mut controllers = entry.controllers.iter().map(|index| &trace.model.controllers[*index]);
    let unready = controllers.find_map(|controller| controller.never_ready.as_ref());
    let scale_to = workload.and_then(|workload| Some((&workload.key, workload.wanted? + 1)));
    // Scaling up is only advised for an integer `minAvailable`, since a percentage grows with it.
    let fixed = budget.spec.max_unavailable.is_none()
        && matches!(budget.spec.min_available, Some(IntOrPercent::Int(_)));
    let cordoned = trace
        .model
        .placement
        .cordoned_before()
        .iter()
        .find(|node| !trace.model.nodes.contains(node))
        .map(|node| trace.model.placement.node(node).name());
    match scale_to {
        _ if never && fixed && info.is_some() => {
            info.and_then(|info| operators::one_more(context.kubectl, &info)).unwrap_or_default()
        }
        Some((key, replicas)) if never && fixed && tolerates_extra_pod(context, key, replicas) => {
            let room = if room_for_one_more(context, entry) {
                ""
            } else {
                ", and free a node for the new one"
            };
            super::more_replicas::extra_pod(
                context,
                key,
                replicas,
                &format!("run {replicas} replicas of {}{room}", key.name),
            )
        }
        _ if never => allowed(context, index, end, refused),
        _ if cordoned.is_some() => {
            Remedy::new("uncordon the other node first, and wait until the Pending pods are Ready")
                .command(cordoned.map(|node| context.kubectl.line(["uncordon", node])))
        }
        _ if one_at_a_time => context.one_node_at_a_time(),
        // Relaxing the PDB would lose one Ready pod per eviction, so repair the cause instead.
        _ if let Some(why) = unready => context.repair(why),
        _ if entry.others.iter().all(|pod| pod.healthy) => allowed(context, index, end, refused),
        _ => others_ready(entry, workload)
            .command(context.kubectl.line(["get", "pods", "-n", namespace, "-o", "wide"])),
    }
}

/// Advises getting the PDB's other pods Ready when they have used up its disruptions.
///
/// An extra replica cannot substitute for a StatefulSet's pod, so that repair takes precedence over
/// other fixes.
fn others_ready(budget: &Budget<'_>, workload: Option<&Workload<'_>>) -> Remedy {
    if workload.is_none_or(|workload| workload.key.kind != "StatefulSet") {
        return Remedy::new("get the other pods of this PDB Ready, then check again");
    }
    Remedy::first(format!("get {} Ready", listed(&unready(budget))))
}

/// Returns the names of the PDB's unready pods on other nodes.
fn unready(budget: &Budget<'_>) -> Vec<String> {
    budget.others.iter().filter(|pod| !pod.healthy).map(|pod| pod.name.to_owned()).collect()
}

fn first_refused<'a>(context: &Context<'a>, refused: &[CandidateId]) -> &'a Pod {
    context.trace.model.candidates[refused[0]].pod
}

/// Returns whether a remaining node can fit one more pod of a workload that the PDB covers.
fn room_for_one_more(context: &Context<'_>, entry: &Budget<'_>) -> bool {
    let model = &context.trace.model;
    entry.candidates.iter().filter_map(|pod| model.controller_of(*pod)?.template).any(|template| {
        scheduling::decide_all(&model.placement, &template)
            .keys()
            .any(|decision| State::takes(model, decision))
    })
}

/// Reports pods selected by more than one PDB, whose eviction fails with an error.
fn overlapping(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    if trace.model.flags.disable_eviction {
        return Vec::new();
    }
    let mut groups: BTreeMap<Vec<BudgetId>, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if candidate.budgets.len() > 1
            && trace.model.removed(candidate)
            && !trace.model.ignores_budgets(candidate)
        {
            groups.entry(candidate.budgets.clone()).or_default().push(index);
        }
    }
    let mut found = Vec::new();
    for (budgets, candidates) in groups {
        let failed = trace.outcomes(|end| {
            candidates.iter().any(|candidate| matches!(end.fates[*candidate], PodFate::Failed(_)))
        });
        let Some((severity, certainty)) = graded(failed, Severity::Unsafe, Severity::AtRisk) else {
            continue;
        };
        let names: Vec<String> = budgets
            .iter()
            .map(|budget| trace.model.budgets[*budget].budget.metadata.name.clone())
            .collect();
        let pods = trace.model.names_of(&candidates);
        let first = &trace.model.candidates[candidates[0]];
        let (namespace, node) = (&first.pod.metadata.namespace, trace.model.node_of(first));
        found.push(
            budgets::overlap(
                context.snapshot,
                context.kubectl,
                context.by,
                namespace,
                &names,
                (severity, certainty),
                &pods,
            )
            .on(node),
        );
    }
    found
}

/// Reports PDBs whose status lags behind their spec.
fn stale(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    trace
        .model
        .budgets
        .with_ids()
        .filter(|(_, entry)| {
            !entry.unread && entry.first.stale && !trace.model.flags.disable_eviction
        })
        // A failed sync leaves `observedGeneration` behind (`pkg/controller/disruption/disruption.go`,
        // failSafe). Waiting does not help then, and `blocking` reports the cause.
        .filter(|(id, _)| !matches!(at_best(context, *id), Some(Status::Failed(_))))
        .map(|(_, entry)| budgets::stale(context.kubectl, entry.budget, Certainty::Possible))
        .collect()
}

/// Reports PDBs that `--disable-eviction` would violate.
fn bypassed(context: &Context<'_>) -> Vec<Finding> {
    let trace = context.trace;
    if !trace.model.flags.disable_eviction {
        return Vec::new();
    }
    let Some(start) =
        trace.final_states.first().map(|_| State::new(&trace.model, false, TerminationGrace::No))
    else {
        return Vec::new();
    };
    let mut found = Vec::new();
    for (index, entry) in trace.model.budgets.with_ids() {
        let pods: Vec<&str> = entry
            .candidates
            .iter()
            .map(|candidate| &trace.model.candidates[*candidate])
            .filter(|candidate| {
                !trace.model.refused(candidate.turn) && !trace.model.ignores_budgets(candidate)
            })
            .map(|candidate| candidate.pod.metadata.name.as_str())
            .collect();
        let allowed = usize::try_from(start.allowances[index].allowed).unwrap_or(0);
        let answer = eviction::answer(true, &[(entry.budget, start.allowances[index])]);
        if entry.unread
            || (pods.len() <= allowed && answer == Answer::AcceptedAtACost)
            || pods.is_empty()
        {
            continue;
        }
        let meta = &entry.budget.metadata;
        let names: Vec<String> = pods.iter().map(|pod| (*pod).to_owned()).collect();
        let item = about(
            entry.budget,
            Code::EvictionBypassesBudget,
            Severity::AtRisk,
            Certainty::Certain,
            format!(
                "--disable-eviction deletes pods that PDB {} ({}) would protect",
                meta.name,
                demand(entry.budget)
            ),
        )
        .shown_by(vec![format!("allows {allowed} now. Deleted immediately: {}", listed(&names))])
        .so("the PDB is violated until the replacements are Ready")
        .fix(Remedy::new("leave out --disable-eviction, so that kubectl respects PDBs"));
        found.push(item);
    }
    found
}

fn tolerates_extra_pod(context: &Context<'_>, key: &WorkloadKey, replicas: i64) -> bool {
    let allows = |method| can_add_pod(context.snapshot, key, method).is_ok();
    allows(Method::Scale) || replicas == 2 && context.by.is_kubectl() && allows(Method::Rollout)
}
