//! Renders the report of `values generate`.

use crate::document::finding::Severity;
use crate::document::statement::Statement;
use crate::document::upgrade::{
    ApplyMode, ComponentRow, Route, UpgradeEffect, UpgradeObstacle, UpgradeReport,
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
    /// The command that notes the current revision, and the one that returns to it.
    pub rollback_commands: Option<[String; 2]>,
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
    if let Some([read_revision, _]) = &invocation.rollback_commands {
        steps.push(Step::new("First note the revision to go back to", [read_revision.clone()]));
    }
    if let Some(obstacle) = report.obstacle.as_ref().filter(|own| !own.commands.is_empty()) {
        steps.push(Step::new("Before the upgrade", obstacle.commands.clone()));
    }
    if !report.patches.is_empty() {
        let heading = "The upgrade is rejected unless you first run this, which restarts no pod";
        steps.push(Step::new(heading, report.patches.clone()));
    }
    let mut notes = report.notes.clone();
    if matches!(report.route, Route::Helm { mode: ApplyMode::ClientSide, .. }) {
        let note = "--server-side=false lets Helm 4 roll this back. With Helm 3, leave it out";
        notes.push(note.to_owned());
    }
    steps.push(upgrade_step(report, invocation).with_notes(notes));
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
    let step = match (&report.route, &invocation.rollback_commands) {
        (_, Some([_, rollback])) => Step::new("To go back, in the same shell", [rollback.clone()]),
        (Route::Helm { .. }, None) => return None,
        _ if report.rollback_patches.is_empty() => return None,
        _ => Step::new(
            "If you go back to the old values, and their apply is rejected",
            report.rollback_patches.clone(),
        ),
    };
    Some(Step { is_undo: true, ..step })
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
