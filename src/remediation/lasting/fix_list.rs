//! Builds `fixes`, the list of changes that hold when they are made one after the other.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanCommand;
use crate::document::audit::PermanentFix;
use crate::document::helm_values::ReleaseValues;
use crate::document::risk::{ChosenFix, Cure, Risk};
use crate::what_if;

use super::events::{Depth, Event, Outcomes};
use super::proof::{Simulation, harmed_objects, is_still_reported};
use super::release::ReleasePlan;

/// The number of batches in which the events of a large cluster are checked.
const BATCHES: usize = 4;

/// Lists the fixes. Each cure was proven alone, so those with commands are checked together, and
/// the list is shortened until they harm nothing.
pub(crate) fn build(simulation: &Simulation<'_>, risks: &[Risk]) -> Vec<PermanentFix> {
    let kubectl = &simulation.evaluator.options.kubectl;
    // Each fix has the position of its risk.
    let mut fixes: Vec<(usize, PermanentFix)> = Vec::new();
    for (position, risk) in risks.iter().enumerate() {
        for ChosenFix { fix, prevents, .. } in
            risk.fixes.iter().filter(|chosen| chosen.is_simulated)
        {
            let mut prevents = prevents.clone();
            prevents.sort_by_key(|problem| Reverse(problem.rank()));
            let Cure { text, commands, values, costs: warnings, .. } =
                Cure::from_fixes(&[fix], kubectl);
            let id = fix.id();
            match fixes.iter_mut().find(|(_, known)| known.id == id && known.commands == commands) {
                Some((_, same)) => same.prevents.append(&mut prevents),
                None => fixes.push((
                    position,
                    PermanentFix { text, commands, values, warnings, prevents, id },
                )),
            }
        }
    }

    let mut batches = batches(simulation);
    loop {
        let with_commands = Vec::from_iter(fixes.iter().filter(|(_, it)| !it.commands.is_empty()));
        let cures = BTreeSet::from_iter(with_commands.iter().map(|(cure, _)| cure));
        if cures.len() <= usize::from(simulation.is_small()) {
            break;
        }
        let commands: Vec<&PlanCommand> =
            with_commands.iter().flat_map(|(_, it)| &it.commands).collect();
        let cluster = what_if::apply_actions(simulation.snapshot.clone(), commands, 0).ok();
        if let Some(after) =
            cluster.and_then(|it| evaluate_unless_harmed(simulation, &it, &mut batches))
        {
            for (_, fix) in fixes.iter_mut().filter(|(_, it)| !it.commands.is_empty()) {
                fix.prevents.retain(|problem| !is_still_reported(problem, &after));
            }
            break;
        }
        let (half, mut seen) = (with_commands.len() / 2, 0);
        fixes.retain(|(_, fix)| {
            seen += usize::from(!fix.commands.is_empty());
            fix.commands.is_empty() || seen <= half
        });
    }
    fixes.into_iter().map(|(_, it)| it).filter(|it| !it.prevents.is_empty()).collect()
}

/// Splits all events into batches, each with some of every kind.
fn batches(simulation: &Simulation<'_>) -> Vec<BTreeSet<Event>> {
    // Each batch indexes the cluster again, which is cheap in a small one.
    let count = if simulation.is_small() { 4 * BATCHES } else { BATCHES };
    let batch = |first| simulation.before.keys().skip(first).step_by(count).cloned().collect();
    (0..count).map(batch).collect()
}

/// Evaluates all events, and stops at the first batch with a worse outcome than before. That batch
/// moves to the front, because a shorter list of fixes is most likely to fail there, too.
fn evaluate_unless_harmed(
    simulation: &Simulation<'_>,
    cluster: &Snapshot,
    batches: &mut [BTreeSet<Event>],
) -> Option<Outcomes> {
    let mut after = Outcomes::new();
    for index in 0..batches.len() {
        let mut outcomes = simulation.evaluator.evaluate(cluster, &batches[index], Depth::Full).0;
        if !harmed_objects(&simulation.before, &outcomes).is_empty() {
            batches.swap(0, index);
            return None;
        }
        after.append(&mut outcomes);
    }
    Some(after)
}

/// Returns the values of all fixes as one YAML document. They are for one release.
pub(crate) fn merge_values(fixes: &[PermanentFix], plan: &ReleasePlan) -> Option<String> {
    let planned = plan.fixes.iter().flat_map(|chosen| &chosen.fix.values);
    let releases = ReleaseValues::merge(planned.chain(fixes.iter().flat_map(|fix| &fix.values)));
    releases.first().map(ReleaseValues::to_yaml)
}
