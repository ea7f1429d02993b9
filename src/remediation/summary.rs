//! Summarizes a plan's steps, and the workloads that it leaves with fewer replicas.

use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::phrasing::{self, pluralize};
use crate::document::plan::FewerReplicas;
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::kubernetes::workloads;

use super::change::Change;
use super::problem::workloads_returning_to_node;

/// Returns a short description of each step in execution order, ending with the drain.
pub(super) fn describe_steps(
    changes: &[Change],
    snapshot: &Snapshot,
    nodes: &[String],
) -> Vec<String> {
    let uncordoned = changes.iter().filter_map(|change| match change {
        Change::Uncordon(node) => Some(format!("uncordon {node} if it is ready for pods")),
        _ => None,
    });
    let mut steps: Vec<String> = uncordoned.collect();
    let kept_off = changes.iter().filter_map(|change| match change {
        Change::DropCordonToleration(workload) => Some(workload.name.clone()),
        _ => None,
    });
    let kept_off: Vec<String> = kept_off.collect();
    if !kept_off.is_empty() {
        let names = phrasing::abbreviated_sentence_list(&kept_off, phrasing::MAX_LISTED_NAMES);
        steps.push(format!("roll out {names} without the toleration of a cordon"));
    }
    let restarted: Vec<_> = changes.iter().filter_map(Change::restarted_workload).collect();
    let names = phrasing::distinct_names(restarted.iter().copied()).join(" and ");
    match restarted.as_slice() {
        [] => {}
        [one] => steps.push(format!("restart {} on another node", one.name)),
        [_, _] => steps.push(format!("restart {names} on other nodes")),
        several => steps.push(format!("restart {} workloads on other nodes", several.len())),
    }
    steps.extend(describe_scale_ups(changes, snapshot));
    let relaxed_count =
        changes.iter().filter(|change| matches!(change, Change::RelaxBudget(..))).count();
    let disabled: Vec<String> = changes.iter().filter_map(disabled_budget_name).collect();
    let others = changes
        .iter()
        .filter(|change| !budget_change_shares_step(change, relaxed_count, disabled.len()));
    steps.extend(others.filter_map(|change| describe_preparation(change, nodes)));
    if relaxed_count > 1 {
        steps.push(format!("let {relaxed_count} PDBs allow more evictions"));
    }
    if disabled.len() > 1 {
        steps.push(format!(
            "switch off PDBs {}",
            phrasing::abbreviated_sentence_list(&disabled, phrasing::MAX_LISTED_NAMES)
        ));
    }
    let flags = changes.iter().filter_map(|change| match change {
        Change::AddFlag(flag) => Some(*flag),
        _ => None,
    });
    let flags = Vec::from_iter(flags).join(" ");
    let flags = (!flags.is_empty()).then(|| format!("with {flags}"));
    let modifiers: Vec<String> =
        changes.iter().filter_map(describe_drain_change).chain(flags).collect();
    steps.push(match modifiers.is_empty() {
        true => "drain".to_owned(),
        false => format!("drain {}", modifiers.join(", ")),
    });
    steps
}

/// Returns whether a PDB change is described in one step together with others of its kind.
fn budget_change_shares_step(change: &Change, relaxed_count: usize, disabled_count: usize) -> bool {
    match change {
        Change::RelaxBudget(..) => relaxed_count > 1,
        Change::DisableBudget(_) => disabled_count > 1,
        _ => false,
    }
}

fn disabled_budget_name(change: &Change) -> Option<String> {
    match change {
        Change::DisableBudget((_, budget)) => Some(budget.clone()),
        _ => None,
    }
}

fn describe_scale_ups(changes: &[Change], snapshot: &Snapshot) -> Option<String> {
    let scaled = changes.iter().filter_map(|change| match change {
        Change::Scale(workload, more) => Some((workload, *more)),
        _ => None,
    });
    let scaled: Vec<_> = scaled.collect();
    match scaled.as_slice() {
        [] => None,
        [(one, more)] => {
            let all = workloads::desired_replicas(snapshot, one).unwrap_or(1) + more;
            Some(format!("scale {} to {all} replicas", one.name))
        }
        [(one, _), (other, _)] if one.name != other.name => {
            Some(format!("scale up {} and {}", one.name, other.name))
        }
        several => Some(format!("scale up {} workloads", several.len())),
    }
}

fn describe_preparation(change: &Change, nodes: &[String]) -> Option<String> {
    Some(match change {
        Change::SkipModels => {
            format!("put {} into GPUStack's maintenance mode", phrasing::describe_nodes(nodes))
        }
        Change::EvictUnready((_, budget)) => {
            format!("let PDB {budget} release unready pods")
        }
        Change::RelaxBudget((_, budget), pods) => {
            let pods = usize::try_from(*pods).unwrap_or(1);
            format!("let PDB {budget} allow {}", pluralize(pods, "eviction"))
        }
        Change::CreatePacingBudget(workload) => {
            format!("add a PDB that evicts one pod of {} at a time", workload.name)
        }
        Change::DisableBudget((_, budget)) => format!("switch off PDB {budget}"),
        Change::Suspend((_, job)) => format!("suspend Job {job} (its pods start over)"),
        _ => return None,
    })
}

fn describe_drain_change(change: &Change) -> Option<String> {
    Some(match change {
        Change::SkipModels => "all but its models".to_owned(),
        Change::NoTimeout => "without --timeout".to_owned(),
        Change::SkipTerminating => "without waiting for Terminating pods".to_owned(),
        Change::OneByOne => "one node at a time".to_owned(),
        Change::EvictLast(workload) => format!("with {} last", workload.name),
        _ => return None,
    })
}

/// Returns the workloads that stay up but lose at least half of their Ready replicas, or lose some
/// permanently. Smaller temporary losses are normal in a drain. Also includes workloads whose pods
/// may be rescheduled onto the drained node.
pub(super) fn degraded_workloads(
    document: &DrainPreflight,
    changes: &[Change],
) -> Vec<FewerReplicas> {
    let degraded = document.losses.iter().filter_map(|loss| {
        let (name, least, before) =
            (&loss.name, loss.after.least, loss.before - replicas_added_to_workload(changes, loss));
        let is_permanent = loss.after_uncordon.most < before;
        if least == 0 || least >= before || 2 * least > before && !is_permanent {
            return None;
        }
        let (until, then) = match loss.after_uncordon.most {
            after if after >= before => ("until", String::new()),
            after if after > least => ("until", format!(", and {after} after that")),
            _ => ("even after", String::new()),
        };
        // If some data could not be read, the numbers are the worst case.
        let known = document.header.provided.is_none();
        let has = if known && loss.after.most <= least { "has" } else { "may have" };
        let pods = format!("{least} instead of {before} Ready pods");
        let crashes = document.findings.iter().any(|finding| {
            finding.code == Code::HostPortCollision && loss.matches_finding(finding)
        });
        let description = if crashes {
            format!("{name} {has} {pods} until you uncordon the node and delete the crashing pod")
        } else {
            format!("{name} {has} {pods} {until} you uncordon the node{then}")
        };
        Some(FewerReplicas {
            workload: loss.key(),
            description,
            certain: known && loss.after.most < before,
        })
    });
    let mut fewer: Vec<FewerReplicas> = degraded.collect();
    for object in workloads_returning_to_node(document) {
        let (workload, name) = (super::risks::causes::workload_key(object), &object.name);
        let is_down = document
            .losses
            .iter()
            .any(|loss| loss.matches_workload(&workload) && loss.after.least == 0);
        if !is_down && fewer.iter().all(|known| known.workload != workload) {
            let description =
                format!("a pod of {name} may start on the node again, and stop with the machine");
            fewer.push(FewerReplicas { workload, description, certain: false });
        }
    }
    fewer
}

/// Returns the number of replicas that the changes add to the workload of `loss`.
fn replicas_added_to_workload(changes: &[Change], loss: &WorkloadLoss) -> i64 {
    let more = changes.iter().find_map(|change| match change {
        Change::Scale(workload, more) if loss.matches_workload(workload) => Some(*more),
        _ => None,
    });
    more.unwrap_or(0)
}
