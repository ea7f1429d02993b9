//! Renders `drain-preflight -o sh`: a script that runs the best plan, and undoes it if a step fails.
//! The plugin makes and records each change that it can undo.

use std::collections::BTreeSet;
use std::fmt::Display;

use crate::document::accepted::AcceptRule;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::downtime::Downtime;
use crate::document::finding::{Finding, FindingKey, Verdict};
use crate::document::phrasing::describe_nodes;
use crate::document::plan::{Plan, unchanged_drain_plan};
use crate::document::preflight::{DrainCall, DrainPreflight};
use crate::document::preparation::PreparationStep;
use crate::text::escape;
use crate::text::shell::{self, escape_command};

use super::script::{comment, plugin_function, quote_all, run_id, shell_quote};

pub(super) fn script(doc: &DrainPreflight) -> Option<String> {
    let plain = unchanged_drain_plan(doc);
    let plan = doc.ways.first().or((doc.findings.verdict() == Verdict::Safe).then_some(&plain))?;
    let call = plan.call.as_ref().unwrap_or(&doc.call);
    let read_at = doc.header.observed_at.as_deref();

    let mut lines = vec!["#!/bin/sh".to_owned()];
    let nodes = describe_nodes(&doc.nodes);
    lines.push(comment(&format!(
        "Drains {nodes}, as predicted for the cluster at {}.",
        read_at.unwrap_or("an unknown time")
    )));
    let given = doc.header.assumed.iter().filter(|assumed| assumed.is_given());
    lines.extend(
        given.map(|assumed| comment(&format!("Assumed, and not done here: {}", assumed.what))),
    );
    lines.extend(plan.downtime.iter().map(|down| comment(&format!("{down}."))));
    lines.push("set -eu\n".to_owned());

    let body = steps(doc, plan, call).join("\n");
    lines.push(format!("RUN={}", run_id(read_at, &body)));
    let mut command = r#"kubectl gpustack-ha drain --phase "$@" "--run=$RUN""#.to_owned();
    if !doc.cordoned.is_empty() {
        command.push_str(&format!(" --was-cordoned={}", shell_quote(&doc.cordoned.join(","))));
    }
    lines.push(comment("ha PHASE NODE...: the plugin checks the cluster again, and records each change on the node."));
    lines.push(plugin_function(&doc.header, call, &command));
    lines.push(body);
    lines.extend(closing_message(plan, &nodes));
    Some(lines.join("\n") + "\n")
}

fn prepare_flag(step: &PreparationStep) -> String {
    format!("--prepare={}", shell_quote(&serde_json::to_string(step).unwrap_or_default()))
}

fn command_line(command: &impl ToString) -> String {
    escape_command(&command.to_string(), false).into_owned()
}

fn steps(doc: &DrainPreflight, plan: &Plan, call: &DrainCall) -> Vec<String> {
    let (mut comments, mut preparation, mut direct) = (Vec::new(), Vec::new(), Vec::new());
    for command in &plan.before {
        match PreparationStep::from_action(&command.action) {
            Some(steps) => {
                comments.push(comment(&format!("  {command}")));
                preparation.extend(steps.iter().map(prepare_flag));
            }
            None if command.is_manual() => comments.push(command_line(command)),
            None if plan.first_drain.is_some()
                && matches!(command.action, PlanAction::Drain(_)) => {}
            None => direct.push(command),
        }
    }

    let nodes = quote_all(&doc.nodes);
    let mut lines = vec!["put_back() {".to_owned(), format!("  ha undo {nodes} || true")];
    lines.extend(
        direct_undo(&plan.after, &direct)
            .map(|command| format!("  {} || true", command_line(command))),
    );
    // After a hangup, a pipe may have no reader. A write to it must not end the undo.
    lines.push("}\ntrap '' PIPE".to_owned());
    lines.push(
        r#"trap 'echo "not drained: putting back what was changed" >&2 || true; put_back' EXIT"#
            .to_owned(),
    );
    lines.push("trap 'exit 130' INT\ntrap 'exit 143' TERM HUP\n".to_owned());

    let mut announced = Finding::codes_and_objects_affecting_verdict(&doc.findings);
    announced.extend(plan.remaining_findings.iter().cloned());
    let unprepared = expect_flags(&announced, doc.findings.verdict().max(plan.verdict));
    // A preflight cannot see the effect of a step that is left to an operator or a webhook. After
    // a first drain, its replacements may still be starting.
    let is_simulated = plan.call.is_some() && direct.is_empty() && plan.first_drain.is_none();
    let prepared = if is_simulated {
        expect_flags(&plan.remaining_findings, plan.verdict)
    } else {
        unprepared.clone()
    };
    let outages = outage_flags(doc, plan);
    let prepared = prepared + &outages;

    if !comments.is_empty() {
        lines.push(comment("The preparation amounts to:"));
        lines.extend(comments);
    }
    // A refusal to delete data has to come before the first of several drains.
    let loses_data = doc.findings.iter().any(|finding| finding.deletes_data() && !finding.accepted);
    if !preparation.is_empty() || !direct.is_empty() || loses_data && !call.waits.is_empty() {
        // The check of each node follows. Draining them together would have other risks.
        let start = if call.waits.is_empty() {
            format!("ha prepare {nodes}{unprepared}")
        } else {
            format!("ha change {nodes} --tolerate=unsafe")
        };
        lines.push([vec![start], preparation].concat().join(" \\\n  "));
        lines.extend(direct.iter().map(command_line));
    }

    if let Some(first) = &plan.first_drain {
        let mut selector = first.flags.clone();
        selector.retain(|flag| !call.flags.contains(flag));
        let expected = expect_flags(&first.findings, first.verdict);
        lines.push(comment(&first.command));
        lines.push(format!("ha evict {nodes} {}{expected}{outages}", quote_all(&selector)));
    }
    if call.waits.is_empty() {
        lines.push(comment(&plan.drain_command));
        lines.push(format!("ha evict {nodes}{prepared}"));
    } else {
        lines.extend(one_by_one(&doc.nodes, call, &prepared));
    }
    lines.push(format!("\ntrap - EXIT INT TERM HUP\nha keep {nodes}"));
    lines
}

/// Returns the undo of the commands that the script runs without the plugin.
fn direct_undo<'a>(
    after: &'a [PlanCommand],
    direct: &[&PlanCommand],
) -> impl Iterator<Item = &'a PlanCommand> {
    let edited: BTreeSet<_> =
        direct.iter().flat_map(|command| command.action.edited_objects()).collect();
    after.iter().filter(move |command| {
        command.action.edited_objects().iter().any(|object| edited.contains(object))
    })
}

fn expect_flags(findings: &[FindingKey], verdict: Verdict) -> String {
    if findings.is_empty() {
        return String::new();
    }
    let rules = findings.iter().map(AcceptRule::announced);
    let flags: BTreeSet<String> = rules.map(|rule| continued_flag("expect", &rule)).collect();
    format!(" --expect-verdict={}{}", verdict.as_str(), flags.into_iter().collect::<String>())
}

fn outage_flags(doc: &DrainPreflight, plan: &Plan) -> String {
    let mut names: BTreeSet<String> =
        plan.downtime.iter().map(|down| down.subject.flag_value()).collect();
    if plan.call.is_none() {
        names.extend(
            doc.losses
                .iter()
                .filter(|loss| loss.is_down())
                .map(|loss| Downtime::from_loss(loss).subject.flag_value()),
        );
    }
    names.into_iter().map(|name| continued_flag("expect-down", &name)).collect()
}

/// Returns a flag on a continuation line.
fn continued_flag(name: &str, value: &impl Display) -> String {
    format!(" \\\n  {}", shell_quote(&format!("--{name}={value}")))
}

fn one_by_one(nodes: &[String], call: &DrainCall, expected: &str) -> Vec<String> {
    let mut lines = vec![
        comment("Without a terminal, nothing waits for the work."),
        "[ -t 0 ] || read() { :; }".to_owned(),
    ];
    let until = if call.may_pass_models() { ", wait until it is up again" } else { "" };
    for (index, name) in nodes.iter().enumerate() {
        let (node, prompt) =
            (shell_quote(name), shell_quote(&format!("Work on {name}{until}, then press Enter")));
        if call.may_pass_models() {
            lines.push(format!(
                "\nmodels=$(ha count-models {node})\nha check-models {node} --tolerate=at-risk"
            ));
        }
        lines.push(format!(
            "\nha evict {node}{expected}\necho {prompt}\nread -r _\nha uncordon {node}"
        ));
        lines.extend(call.waits.get(index).into_iter().flatten().map(command_line));
        if call.may_pass_models() && index + 1 < nodes.len() {
            lines.push(
                r#"[ -z "$models" ] || ha wait --ask "--wait-until-loaded=$models""#.to_owned(),
            );
        }
    }
    lines
}

fn closing_message(plan: &Plan, nodes: &str) -> Option<String> {
    if plan.after.is_empty() {
        return None;
    }
    let mut lines = vec![if plan.drain_with_pauses.is_some() {
        "Drained and uncordoned. To finish, run:".to_owned()
    } else {
        format!("Drained. After the work on {}, run:", escape(nodes, false))
    }];
    lines.extend(plan.after.iter().map(command_line));
    lines.extend(plan.helm_conflict.iter().map(|text| comment(&format!("{text}."))));
    Some(format!("printf '%s\\n' {}", shell::shell_quote(&lines.join("\n"))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::kubectl::CommandBuilder;
    use crate::kubernetes::workloads::WorkloadKey;

    fn scale(name: &str, replicas: i64) -> PlanCommand {
        let targets = (&WorkloadKey::new("Deployment", "app", name)).into();
        PlanCommand::new(
            &CommandBuilder::default(),
            PlanAction::Scale { targets, replicas, current: None },
        )
    }

    #[test]
    fn the_script_undoes_only_what_the_plugin_has_not_recorded() {
        let after = [scale("recorded", 2), scale("direct", 0)];
        assert!(direct_undo(&after, &[&scale("direct", 1)]).eq([&after[1]]));
    }
}
