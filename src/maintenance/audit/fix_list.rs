//! Builds `fixes`, the list of changes that hold when they are made one after the other.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::document::action::PlanCommand;
use crate::document::audit::PermanentFix;
use crate::document::risk::Cure;
use crate::what_if;

use super::cures::SimulatedFix;
use super::events::{Depth, weight};
use super::proof::{Prover, harmed_objects, is_gone};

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
    let events = BTreeSet::from_iter(prover.before.keys().cloned());
    loop {
        let with_commands = Vec::from_iter(fixes.iter().filter(|(_, it)| !it.commands.is_empty()));
        let cures = BTreeSet::from_iter(with_commands.iter().map(|(cure, _)| cure));
        if cures.len() <= usize::from(prover.is_small()) {
            break;
        }
        let commands: Vec<&PlanCommand> =
            with_commands.iter().flat_map(|(_, it)| &it.commands).collect();
        let after = what_if::apply_actions(prover.snapshot.clone(), commands, 0)
            .map(|cluster| prover.evaluator.evaluate(&cluster, &events, Depth::Full).0);
        if let Some(after) = after.ok().filter(|it| harmed_objects(&prover.before, it).is_empty()) {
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

/// Merges settings such as `worker.replicas: 2` into one YAML document.
pub(super) fn merge_values(fixes: &[PermanentFix]) -> Option<String> {
    let mut all = json!({});
    for setting in fixes.iter().flat_map(|it| &it.values) {
        let (path, value) = setting.split_once(": ")?;
        let value: Value = serde_saphyr::from_str(value).ok()?;
        json_patch::merge(
            &mut all,
            &path.rsplit('.').fold(value, |inner, key| json!({key: inner})),
        );
    }
    serde_saphyr::to_string(&all).ok().filter(|_| all != json!({}))
}
