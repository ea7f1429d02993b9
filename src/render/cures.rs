//! Renders the cure of a risk.

use crate::document::phrasing::{capitalize, with_period};
use crate::document::risk::Cure;
use crate::document::script::Script;

use super::helm_values::STOPGAP_LABEL;
use super::page::{Block, Prose};
use super::plans;

/// The number of commands of a cure that are shown without `-o wide`.
const MAX_COMMANDS: usize = 4;

/// Returns the Helm values of a cure or else its commands, and its costs.
pub(super) fn blocks(cure: &Cure, wide: bool) -> Vec<Block> {
    let Some(whole) = &cure.whole_release else { return own_blocks(cure, wide) };
    let mut blocks = if wide { own_blocks(cure, wide) } else { Vec::new() };
    blocks.push(
        Prose::text("These values also fix other risks of the release, in one upgrade.").into(),
    );
    blocks.extend(own_blocks(whole, false));
    blocks
}

fn own_blocks(cure: &Cure, wide: bool) -> Vec<Block> {
    let mut blocks: Vec<Block> = cure.releases.iter().cloned().map(Block::Values).collect();
    let mut hidden_costs: &[String] = &[];
    if blocks.is_empty() {
        blocks = command_blocks(cure.shown.as_ref(), wide);
    } else {
        blocks.extend(command_blocks(cure.beside_values.as_ref(), wide));
        // The next upgrade undoes a command, or fails on it, so people are shown the values first.
        if wide && cure.shown != cure.beside_values {
            blocks.push(Prose::text(format!("{STOPGAP_LABEL}:")).into());
            blocks.extend(command_blocks(cure.shown.as_ref(), wide));
        } else {
            hidden_costs = &cure.stopgap_costs;
        }
    }

    if cure.leads_to_generate {
        blocks.push(Prose::text("`values generate` writes the Helm values for that.").into());
    }

    let costs = cure.costs.iter().filter(|cost| !hidden_costs.contains(cost));
    blocks.extend(costs.map(|cost| Prose::text(with_period(cost)).into()));
    match cure.other_steps.as_slice() {
        [] => {}
        steps if wide => {
            blocks.extend(steps.iter().map(|it| Prose::text(with_period(&capitalize(it))).into()))
        }
        _ if cure.is_inevitable => {}
        _ => blocks.push(Prose::text("-o wide has the details for each workload.").into()),
    }
    blocks
}

fn command_blocks(script: Option<&Script>, wide: bool) -> Vec<Block> {
    let commands = script.map_or(&[][..], |script| script.commands());
    if !wide && commands.len() > MAX_COMMANDS {
        return vec![Prose::text(format!("-o wide has the {} commands.", commands.len())).into()];
    }

    let mut blocks = plans::chain_commands(commands, None);
    if let Some(Block::Command { label, .. }) = blocks.first_mut()
        && script.is_some_and(Script::is_read_only)
    {
        "Details".clone_into(label);
    }
    blocks
}
