//! Renders the report of `values generate`.

use crate::document::finding::Severity;
use crate::document::phrasing::with_period;
use crate::document::statement::Statement;
use crate::document::upgrade::{
    ComponentRow, Route, UpgradeEffect, UpgradeObstacle, UpgradeReport,
};

use super::page::{Block, Page, Prose, TO_DO_LABEL};
use super::plans::command_block;
use super::risk_block::RiskBlock;
use super::style::Tint;
use super::table::{Cell, Table};

/// The output file and the follow-up commands of this run.
pub(crate) struct Invocation<'a> {
    /// The file that has the values; `None` for standard output.
    pub file: Option<&'a str>,
    /// The Helm command that applies them, if Helm can.
    pub helm_command: Option<String>,
    pub verify_command: String,
}

pub(crate) fn page(report: &UpgradeReport, invocation: &Invocation<'_>) -> Page {
    let mut page = Page::new("Helm values");
    let what = invocation.file.unwrap_or("the values");
    let opening = match &report.release {
        Some(release) => format!("Wrote {what} for Helm release {}.", release.name),
        None => format!("Wrote {what} for the chart of GPUStack's operator."),
    };
    page.add_section("", [Prose::text(opening).into()]);
    if let Some(obstacle) = &report.obstacle {
        page.add_section("", obstacle_blocks(obstacle));
    }

    let mut table =
        Table::new(&["COMPONENT", "REPLICAS", "PDB", "KEPT APART", "IN THE UPGRADE"], 5);
    for row in &report.rows {
        table.push(cells(row, report.release.is_some()), Vec::new());
    }
    let server = report.server.iter().map(|name| {
        Prose::text(format!("{name} stays at one replica, because it supports no more.")).into()
    });
    page.add_section("", [table.into()].into_iter().chain(server));

    let mut blocks = route_blocks(report, invocation);
    blocks.extend(report.notes.iter().map(|note| Block::from(Prose::note(with_period(note)))));
    page.add_section("", blocks);
    let label = "Then check the result".to_owned();
    page.add_section("", [Block::Command { label, command: invocation.verify_command.clone() }]);
    if matches!(report.route, Route::Helm { .. }) {
        let text = "`rollout-preflight --with 'helm upgrade …'` checks the upgrade against the chart itself.";
        page.add_section("", [Prose::text(text).into()]);
    }
    page
}

fn obstacle_blocks(obstacle: &UpgradeObstacle) -> Vec<Block> {
    let statement = Statement { why: obstacle.why.clone(), ..Statement::new(&obstacle.effect) };
    let to_do = format!("{}. Then generate the values again.", obstacle.step);
    let risk = RiskBlock {
        advice: vec![Prose::labelled(TO_DO_LABEL, to_do)],
        ..RiskBlock::new(Severity::AtRisk, &statement)
    };
    [Block::Risk(risk)].into_iter().chain(obstacle.commands.iter().map(command_block)).collect()
}

fn cells(row: &ComponentRow, is_installed: bool) -> Vec<Cell> {
    let replicas = match row.replicas_before {
        Some(before) if before != row.replicas => format!("{before} -> {}", row.replicas),
        _ => row.replicas.to_string(),
    };
    let kept_apart = match row.is_kept_apart {
        Some(true) => "yes",
        Some(false) => "no",
        None => "-",
    };
    let effect = match row.effect {
        _ if !is_installed => Cell::new(""),
        UpgradeEffect::None => Cell::new("-"),
        UpgradeEffect::Restarts => Cell::new("restarts"),
        UpgradeEffect::Down(None) => Cell::new("down").tinted(Some(Tint::Risk)),
        UpgradeEffect::Down(Some(length)) => {
            Cell::new(format!("down for {}", length.format_short())).tinted(Some(Tint::Risk))
        }
        UpgradeEffect::Stalls => Cell::new("may stall").tinted(Some(Tint::Bad)),
    };
    vec![
        Cell::new(&row.name),
        Cell::new(replicas),
        Cell::new(row.budget.as_deref().unwrap_or("-")),
        Cell::new(kept_apart),
        effect,
    ]
}

fn route_blocks(report: &UpgradeReport, invocation: &Invocation<'_>) -> Vec<Block> {
    let mut blocks = Vec::new();
    for (index, patch) in report.patches.iter().enumerate() {
        let label = if index == 0 {
            "The upgrade is rejected unless you first run this, which restarts no pod"
        } else {
            ""
        };
        blocks.push(Block::Command { label: label.to_owned(), command: patch.clone() });
    }

    let values = invocation.file.unwrap_or("the values");
    blocks.push(match (&report.route, &invocation.helm_command) {
        (Route::Helm { version, .. }, Some(command)) => {
            let save = if invocation.file.is_none() { "save the values as ha.yaml, and " } else { "" };
            let words = if version.is_some() { "CHART with the chart" } else { "CHART and VERSION with those" };
            Block::Command {
                label: format!("To upgrade, {save}replace {words} that you installed"),
                command: command.clone(),
            }
        }
        (Route::GitOps { program, application }, _) => Prose::text(format!(
            "To upgrade, commit {values} to the Helm values of {application} in git, from where {program} applies them."
        ))
        .into(),
        (Route::RemoteServer, _) => Prose::text(format!(
            "To upgrade, add {values} to the Chart Values of this cluster in GPUStack, and apply its registration again."
        ))
        .into(),
        _ => Prose::text(format!("To use them, give {values} to `helm install` or `helm upgrade` with -f.")).into(),
    });
    blocks
}
