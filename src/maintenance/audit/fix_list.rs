//! Builds `fixes`, the list of changes that hold when they are made one after the other.

use std::collections::BTreeSet;

use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanCommand;
use crate::document::audit::PermanentFix;
use crate::document::helm_values::ReleaseValues;
use crate::document::risk::Cure;
use crate::what_if;

use super::cures::SimulatedFix;
use super::events::{Depth, Event, Outcomes, weight};
use super::proof::{Prover, harmed_objects, is_gone};

/// The number of batches in which the events of a large cluster are checked.
const BATCHES: usize = 4;

/// Lists the fixes. Each cure was proven alone, so those with commands are checked together, and
/// the list is shortened until they harm nothing.
pub(super) fn build(prover: &Prover<'_>, simulated: Vec<SimulatedFix>) -> Vec<PermanentFix> {
    let kubectl = &prover.evaluator.options.kubectl;
    let mut fixes: Vec<(usize, PermanentFix)> = Vec::new();
    for SimulatedFix { fix, mut prevents, cure } in simulated {
        prevents.sort_by_key(|it| -weight(it));
        let Cure { text, commands, values, costs: warnings, .. } =
            Cure::from_fixes(&[&fix], kubectl);
        match fixes.iter_mut().find(|(_, it)| it.text == text && it.commands == commands) {
            Some((_, same)) => same.prevents.append(&mut prevents),
            None => fixes.push((cure, PermanentFix { text, commands, values, warnings, prevents })),
        }
    }
    let mut batches = batches(prover);
    loop {
        let with_commands = Vec::from_iter(fixes.iter().filter(|(_, it)| !it.commands.is_empty()));
        let cures = BTreeSet::from_iter(with_commands.iter().map(|(cure, _)| cure));
        if cures.len() <= usize::from(prover.is_small()) {
            break;
        }
        let commands: Vec<&PlanCommand> =
            with_commands.iter().flat_map(|(_, it)| &it.commands).collect();
        let cluster = what_if::apply_actions(prover.snapshot.clone(), commands, 0).ok();
        if let Some(after) =
            cluster.and_then(|it| evaluate_unless_harmed(prover, &it, &mut batches))
        {
            for (_, fix) in fixes.iter_mut().filter(|(_, it)| !it.commands.is_empty()) {
                fix.prevents.retain(|it| is_gone(it, &after));
            }
            break;
        }
        let mut left = with_commands.len() / 2;
        fixes.retain(|(_, it)| {
            it.commands.is_empty() || left.checked_sub(1).inspect(|it| left = *it).is_some()
        });
    }
    fixes.into_iter().map(|(_, it)| it).filter(|it| !it.prevents.is_empty()).collect()
}

/// Splits all events into batches, each with some of every kind.
fn batches(prover: &Prover<'_>) -> Vec<BTreeSet<Event>> {
    let count = if prover.is_small() { 1 } else { BATCHES };
    let batch = |first| prover.before.keys().skip(first).step_by(count).cloned().collect();
    (0..count).map(batch).collect()
}

/// Evaluates all events, and stops at the first batch with a worse outcome than before. That batch
/// moves to the front, because a shorter list of fixes is most likely to fail there, too.
fn evaluate_unless_harmed(
    prover: &Prover<'_>,
    cluster: &Snapshot,
    batches: &mut [BTreeSet<Event>],
) -> Option<Outcomes> {
    let mut after = Outcomes::new();
    for index in 0..batches.len() {
        let mut outcomes = prover.evaluator.evaluate(cluster, &batches[index], Depth::Full).0;
        if !harmed_objects(&prover.before, &outcomes).is_empty() {
            batches.swap(0, index);
            return None;
        }
        after.append(&mut outcomes);
    }
    Some(after)
}

/// Returns the values of all fixes as one YAML document. They are for one release.
pub(super) fn merge_values(fixes: &[PermanentFix]) -> Option<String> {
    let releases = ReleaseValues::merge(fixes.iter().flat_map(|fix| &fix.values));
    releases.first().map(ReleaseValues::to_yaml)
}
