//! Summarizes a plan's steps, and the workloads that it leaves with fewer replicas.

use crate::cluster::snapshot::Snapshot;
use crate::document::finding::ObjectRef;
use crate::document::plan::FewerReplicas;
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::document::words::{self, counted};

use super::change::Change;
use super::problem::returning;
use super::replicas;

/// Returns a short description of each step in execution order, ending with the drain.
pub fn steps(changes: &[Change], snapshot: &Snapshot, nodes: &[String]) -> Vec<String> {
    let uncordoned = changes.iter().filter_map(|change| match change {
        Change::Uncordon(node) => Some(format!("uncordon {node} if it is ready for pods")),
        _ => None,
    });
    let mut steps: Vec<String> = uncordoned.collect();
    let kept_off = changes.iter().filter_map(|change| match change {
        Change::KeepOff(workload) => Some(workload.name.clone()),
        _ => None,
    });
    let kept_off: Vec<String> = kept_off.collect();
    if !kept_off.is_empty() {
        let names = words::some_in_words(&kept_off, words::NAMED);
        steps.push(format!("roll out {names} without the toleration of a cordon"));
    }
    let restarted = Vec::from_iter(changes.iter().filter_map(Change::restarted));
    match restarted.as_slice() {
        [] => {}
        [one] => steps.push(format!("restart {} on another node", one.name)),
        several => steps.push(format!("restart {} workloads on other nodes", several.len())),
    }
    steps.extend(more_replicas(changes, snapshot));
    let allowing = changes.iter().filter(|change| matches!(change, Change::Allow(..))).count();
    let off: Vec<String> = changes.iter().filter_map(switched_off).collect();
    let together = |change: &&Change| match change {
        Change::Allow(..) => allowing > 1,
        Change::Deselect(_) => off.len() > 1,
        _ => false,
    };
    let others = changes.iter().filter(|change| !together(change));
    steps.extend(others.filter_map(|change| before_the_drain(change, nodes)));
    if allowing > 1 {
        steps.push(format!("let {allowing} PDBs allow more evictions"));
    }
    if off.len() > 1 {
        steps.push(format!("switch off PDBs {}", words::some_in_words(&off, words::NAMED)));
    }
    let flags = changes.iter().filter_map(|change| match change {
        Change::Flag(flag) => Some(*flag),
        _ => None,
    });
    let flags = Vec::from_iter(flags).join(" ");
    let flags = (!flags.is_empty()).then(|| format!("with {flags}"));
    let how: Vec<String> = changes.iter().filter_map(how_to_drain).chain(flags).collect();
    steps.push(match how.is_empty() {
        true => "drain".to_owned(),
        false => format!("drain {}", how.join(", ")),
    });
    steps
}

fn switched_off(change: &Change) -> Option<String> {
    match change {
        Change::Deselect((_, budget)) => Some(budget.clone()),
        _ => None,
    }
}

fn more_replicas(changes: &[Change], snapshot: &Snapshot) -> Option<String> {
    let scaled = changes.iter().filter_map(|change| match change {
        Change::Scale(workload, more) => Some((workload, *more)),
        _ => None,
    });
    let scaled: Vec<_> = scaled.collect();
    match scaled.as_slice() {
        [] => None,
        [(one, more)] => {
            let all = replicas::desired(snapshot, one).unwrap_or(1) + more;
            Some(format!("scale {} to {all} replicas", one.name))
        }
        [(one, _), (other, _)] if one.name != other.name => {
            Some(format!("scale up {} and {}", one.name, other.name))
        }
        several => Some(format!("scale up {} workloads", several.len())),
    }
}

fn before_the_drain(change: &Change, nodes: &[String]) -> Option<String> {
    Some(match change {
        Change::LeaveModels => {
            format!("put {} into GPUStack's maintenance mode", words::nodes(nodes))
        }
        Change::EvictUnready((_, budget)) => {
            format!("let PDB {budget} release unready pods")
        }
        Change::Allow((_, budget), pods) => {
            let pods = usize::try_from(*pods).unwrap_or(1);
            format!("let PDB {budget} allow {}", counted(pods, "eviction"))
        }
        Change::Pace(workload) => {
            format!("add a PDB that evicts one pod of {} at a time", workload.name)
        }
        Change::Deselect((_, budget)) => format!("switch off PDB {budget}"),
        Change::Suspend((_, job)) => format!("suspend Job {job} (its pods start over)"),
        _ => return None,
    })
}

fn how_to_drain(change: &Change) -> Option<String> {
    Some(match change {
        Change::LeaveModels => "all but its models".to_owned(),
        Change::NoTimeout => "without --timeout".to_owned(),
        Change::LeaveTerminating => "without waiting for Terminating pods".to_owned(),
        Change::OneByOne => "one node at a time".to_owned(),
        Change::Last(workload) => format!("with {} last", workload.name),
        _ => return None,
    })
}

/// Returns the workloads that stay up but lose at least half of their Ready replicas, or lose some
/// permanently. Smaller temporary losses are normal in a drain. Also includes workloads whose pods
/// may be rescheduled onto the drained node.
pub fn fewer_replicas(document: &DrainPreflight, changes: &[Change]) -> Vec<FewerReplicas> {
    let added = |loss: &WorkloadLoss| {
        let more = changes.iter().find_map(|change| match change {
            Change::Scale(workload, more) if loss.of(workload) => Some(*more),
            _ => None,
        });
        more.unwrap_or(0)
    };
    let said = document.losses.iter().filter_map(|loss| {
        let (name, least, before) = (&loss.name, loss.after.least, loss.before - added(loss));
        let for_good = loss.after_uncordon.most < before;
        if least == 0 || least >= before || 2 * least > before && !for_good {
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
        let said = format!("{name} {has} {pods} {until} you uncordon the node{then}");
        Some(FewerReplicas { name: name.clone(), said, certain: known && loss.after.most < before })
    });
    let mut fewer: Vec<FewerReplicas> = said.collect();
    let down =
        |name: &str| document.losses.iter().any(|loss| loss.name == name && loss.after.least == 0);
    for ObjectRef { name, .. } in returning(document) {
        if !fewer.iter().any(|known| known.name == *name) && !down(name) {
            let said =
                format!("a pod of {name} may start on the node again, and stop with the machine");
            fewer.push(FewerReplicas { name: name.clone(), said, certain: false });
        }
    }
    fewer
}
