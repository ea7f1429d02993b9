//! Renders the models that GPUStack serves from the drained nodes.

use crate::document::models::{MigrationStep, ModelFate, ServedModel};
use crate::render::page::{Block, Prose};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

/// Builds the model table. With `wide`, adds the steps that move the models without interruption.
pub(crate) fn blocks(models: &[ServedModel], moving: &[MigrationStep], wide: bool) -> Vec<Block> {
    let mut table = Table::new(&["MODEL", "NODE", "OTHER REPLICAS", "DRAIN"], 3);
    for row in models {
        let replicas = match row.replicas_on.as_deref() {
            None => Cell::new("?").tinted(Some(Tint::Unknown)),
            Some([]) => Cell::new("0").tinted(Some(Tint::Risk)),
            Some(nodes) => Cell::new(format!("on {}", nodes.join(", "))),
        };
        let fate = match row.fate {
            ModelFate::Stays => "keeps running".to_owned(),
            ModelFate::Returns => format!("starts on {} again", row.node),
            ModelFate::Waits => "Pending until the uncordon".to_owned(),
            ModelFate::Moves => "GPUStack may start it elsewhere after 5 min".to_owned(),
        };
        let nodes: Vec<&str> =
            std::iter::once(&row.node).chain(&row.spans).map(String::as_str).collect();
        table.push(
            vec![Cell::new(&row.model), Cell::new(nodes.join(" ")), replicas, Cell::new(fate)],
            vec![],
        );
    }
    let mut blocks = vec![table.into()];
    if !wide {
        return blocks;
    }
    if !moving.is_empty() {
        blocks.push(Prose::text("To interrupt no model, use GPUStack's API:").into());
    }
    for (index, step) in moving.iter().enumerate() {
        blocks.push(Prose::text(format!("{}. {}:", index + 1, step.text)).into());
        blocks.extend(
            step.commands
                .iter()
                .map(|command| Block::Command { label: String::new(), command: command.clone() }),
        );
    }
    blocks
}
