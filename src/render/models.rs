//! Renders the models that GPUStack serves from the drained nodes.

use crate::document::models::{MigrationStep, ModelFate, ServedModel};
use crate::render::page::Step;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

pub(super) fn table(models: &[ServedModel]) -> Table {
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
    table
}

/// Returns the steps that move the models without an interruption.
pub(super) fn moving_steps(moving: &[MigrationStep]) -> Vec<Step> {
    let mut steps = Vec::new();
    if !moving.is_empty() {
        steps.push(Step::new("To interrupt no model, use GPUStack's API", []));
    }
    for (index, step) in moving.iter().enumerate() {
        steps.push(Step::new(format!("{}. {}", index + 1, step.text), step.commands.clone()));
    }
    steps
}
