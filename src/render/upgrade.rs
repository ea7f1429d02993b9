//! Renders the report of `values generate`.

use crate::document::finding::Severity;
use crate::document::statement::Statement;
use crate::document::upgrade::{
    ComponentRow, Route, UpgradeEffect, UpgradeObstacle, UpgradeReport,
};
use crate::render::page::{Listing, RiskBlock, Step};

use super::page::Page;
use super::style::Tint;
use super::table::{Cell, Table};

/// The output file and the follow-up commands of this run.
pub(crate) struct Invocation<'a> {
    /// The file that has the values; `None` for standard output.
    pub file: Option<&'a str>,
    /// The Helm command that applies them, if Helm can.
    pub helm_command: Option<String>,
    /// The Helm command that undoes that one.
    pub rollback_command: Option<String>,
    pub verify_command: String,
}

pub(crate) fn page(report: &UpgradeReport, invocation: &Invocation<'_>) -> Page {
    let what = invocation.file.unwrap_or("the values");
    let summary = match &report.release {
        Some(release) if report.is_applied => format!(
            "Wrote {what} for Helm release {}. Its workloads already match these values.",
            release.name
        ),
        Some(release) => format!("Wrote {what} for Helm release {}.", release.name),
        None => format!("Wrote {what} for the chart of GPUStack's operator."),
    };
    let mut table =
        Table::new(&["COMPONENT", "REPLICAS", "PDB", "KEPT APART", "IN THE UPGRADE"], 5);
    for row in &report.rows {
        table.push(cells(row, report.release.is_some()), Vec::new());
    }
    let server = report.server.iter();
    let legend =
        server.map(|name| format!("{name} stays at one replica, because it supports no more"));

    let mut steps = Vec::new();
    if let Some(obstacle) = report.obstacle.as_ref().filter(|own| !own.commands.is_empty()) {
        steps.push(Step::new("Before the upgrade", obstacle.commands.clone()));
    }
    if !report.patches.is_empty() {
        let heading = "The upgrade is rejected unless you first run this, which restarts no pod";
        steps.push(Step::new(heading, report.patches.clone()));
    }
    steps.push(upgrade_step(report, invocation).with_notes(report.notes.clone()));
    steps.push(Step::new("Then check the result", [invocation.verify_command.clone()]));
    steps.extend(rollback_step(report, invocation));

    let hint =
        "`rollout-preflight --with 'helm upgrade …'` checks the upgrade against the chart itself.";
    let is_helm = matches!(report.route, Route::Helm { .. });
    Page {
        title: "Helm values".to_owned(),
        summary: vec![summary],
        risks: report.obstacle.iter().map(obstacle_block).collect(),
        tables: vec![Listing::new("Components", table).with_legend(legend)],
        steps,
        footer: if is_helm { vec![hint.to_owned()] } else { Vec::new() },
        ..Page::default()
    }
}

fn rollback_step(report: &UpgradeReport, invocation: &Invocation<'_>) -> Option<Step> {
    let patches = &report.rollback_patches;
    let Some(rollback) = &invocation.rollback_command else {
        let heading = "If you go back to the old values, and their apply is rejected";
        let step = Step { is_undo: true, ..Step::new(heading, patches.clone()) };
        return Some(step).filter(|step| !step.commands.is_empty());
    };
    if report.is_applied {
        return None;
    }

    let commands = patches.iter().map(|patch| format!("{patch} &&")).chain([rollback.clone()]);
    let step = Step { is_undo: true, ..Step::new("To go back", commands) };
    if patches.is_empty() {
        return Some(step);
    }
    let note = "without that patch, Helm 4 stops halfway, and leaves PDBs that block drains. So may \
        --rollback-on-failure";
    Some(step.with_notes([note.to_owned()]))
}

fn obstacle_block(obstacle: &UpgradeObstacle) -> RiskBlock {
    let statement = Statement { why: obstacle.why.clone(), ..Statement::new(&obstacle.effect) };
    let to_do = format!("{}. Then generate the values again", obstacle.step);
    RiskBlock::new(Severity::AtRisk, &statement).with_to_do(&to_do)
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

fn upgrade_step(report: &UpgradeReport, invocation: &Invocation<'_>) -> Step {
    let values = invocation.file.unwrap_or("the values");
    let text = match (&report.route, &invocation.helm_command) {
        (Route::Helm { version, .. }, Some(command)) => {
            let save =
                if invocation.file.is_none() { "save the values as ha.yaml, and " } else { "" };
            let words = if version.is_some() {
                "CHART with the chart"
            } else {
                "CHART and VERSION with those"
            };
            let heading = format!("To upgrade, {save}replace {words} that you installed");
            return Step::new(heading, [command.clone()]);
        }
        (Route::GitOps { program, application }, _) => format!(
            "To upgrade, commit {values} to the Helm values of {application} in git, from where {program} applies them"
        ),
        (Route::RemoteServer, _) => format!(
            "To upgrade, add {values} to the Chart Values of this cluster in GPUStack, and apply its registration again"
        ),
        _ => format!("To use them, give {values} to `helm install` or `helm upgrade` with -f"),
    };
    Step::new(text, [])
}
