//! Renders the cure of a risk.

use crate::document::phrasing::{capitalize, pluralize, with_period};
use crate::document::risk::{Cure, CureKind};
use crate::document::script::Script;

use super::page::{Block, Prose};
use super::plans;

/// The number of commands of a cure that are shown without `-o wide`.
const MAX_COMMANDS: usize = 4;

/// Returns the commands of a cure, its Helm values and its costs.
pub(super) fn blocks(cure: &Cure, wide: bool) -> Vec<Block> {
    let commands = cure.shown.as_ref().map_or(&[][..], |it| it.commands());
    let mut blocks = match wide || commands.len() <= MAX_COMMANDS {
        true => plans::chain_commands(commands, None),
        false => vec![Prose::text(format!("-o wide has the {} commands.", commands.len())).into()],
    };
    if let Some(Block::Command { label, .. }) = blocks.first_mut()
        && cure.shown.as_ref().is_some_and(Script::is_read_only)
    {
        "Details".clone_into(label);
    }
    let values = cure.values.iter().map(|it| plans::command_block(it.clone()));
    if !cure.values.is_empty() {
        blocks.push(Prose::text("In GPUStack's Helm values, set:").into());
    }
    blocks.extend(values);
    blocks.extend(cure.costs.iter().map(|it| Prose::text(with_period(it)).into()));
    match cure.other_steps.as_slice() {
        [] => {}
        steps if wide => {
            blocks.extend(steps.iter().map(|it| Prose::text(with_period(&capitalize(it))).into()))
        }
        steps => {
            let text =
                format!("-o wide has {} for the other workloads.", pluralize(steps.len(), "step"));
            blocks.push(Prose::text(text).into());
        }
    }
    blocks
}

/// Names a cure in a few words, for a table. `condition` follows one that may not be supported.
pub(super) fn label(cure: &Cure, condition: &str) -> String {
    match (cure.kind, cure.label) {
        (CureKind::ByDesign, _) => "none: by design".to_owned(),
        (_, "") => "by hand".to_owned(),
        (CureKind::IfSupported, label) => format!("{label}{condition}"),
        (_, label) => label.to_owned(),
    }
}
