//! Renders `drain-plan -o sh`: the plan as comments, and one call of `drain` that follows it.

use crate::document::drain_plan::DrainPlan;
use crate::document::phrasing::pluralize;
use crate::document::schedule::Schedule;

use super::drain_plan::describe_preparation;
use super::script::{comment, plugin_function, run_id, shell_quote};

const USAGE: &str = "\
#
#   UNTIL=reboot WORK='ssh $NODE sudo reboot' sh FILE    runs this for each drained node
#   UNTIL=reboot sh FILE                                 asks you to do the work
#
# UNTIL says what ends the work: exit, reboot or replaced. Without it, the script waits for a reboot
# if WORK mentions one, and otherwise watches each node for a minute.
# If the script stops, run it again to resume. It passes its arguments on to `drain`.
#
# STOP_ON=unsafe    continues despite an at-risk finding that is not in this plan
# MOVE_MODELS=1     sets --move-models, which needs GPUSTACK_SERVER_URL and GPUSTACK_API_KEY
# REBOOT_MINUTES, STUCK_AFTER and LOAD_TIME set --return-timeout, --stuck-after and --load-time.
# DONE names the file with the finished nodes, so that a finished script does nothing.
set -eu
";

pub(crate) fn script(plan: &DrainPlan) -> String {
    let (schedule, read_at) = (Schedule::from_plan(plan), plan.header.observed_at.as_deref());
    let (nodes, steps) =
        (pluralize(schedule.nodes().count(), "node"), pluralize(plan.steps.len(), "step"));
    let title = format!(
        "Drains {nodes} in {steps}, as planned for the cluster at {}.",
        read_at.unwrap_or("an unknown time")
    );
    let definitions = format!(
        "PLAN={}\n\n{}",
        shell_quote(&serde_json::json!(schedule).to_string()),
        plugin_function(&plan.header, &plan.call, r#"exec kubectl gpustack-ha drain "$@""#)
    );

    let mut lines = vec!["#!/bin/sh".to_owned(), comment(&title)];
    lines.extend(describe_steps(plan).iter().map(|line| comment(line)));
    lines.push(USAGE.to_owned());
    lines.push(format!("DONE=${{DONE:-drained-{}}}", run_id(read_at, &definitions)));
    lines.extend([definitions, include_str!("plan_script.sh").to_owned()]);
    lines.join("\n")
}

fn describe_steps(plan: &DrainPlan) -> Vec<String> {
    let mut lines = Vec::new();
    for step in &plan.steps {
        lines.push(format!(
            "Step {}: {} ({}, {})",
            step.number,
            step.nodes.join(", "),
            step.verdict.as_str(),
            pluralize(step.evictions, "eviction")
        ));
        let notes = step
            .plan
            .iter()
            .map(describe_preparation)
            .chain(step.down.iter().map(ToString::to_string))
            .chain(step.interrupted_jobs.clone());
        lines.extend(notes.map(|note| format!("  {note}")));
    }
    lines.extend(plan.blocked.iter().map(|node| format!("Left out: {} ({})", node.node, node.why)));
    lines
}
