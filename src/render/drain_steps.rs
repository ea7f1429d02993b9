//! The steps of `drain-preflight`: now, when the work is done, and for a lasting fix.

use crate::document::action::PlanCommand;
use crate::document::downtime::{self, Downtime, OutageKind};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, describe_nodes, uncapitalize_clause, with_period,
};
use crate::document::plan::{self, LastingChange, MAX_LISTED_COMMANDS, Plan};
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::document::preparation::PreparationStep;
use crate::document::requests;
use crate::text::shell::shell_quote;

use super::answer::Answer;
use super::page::Step;
use super::{models, next_node, plans, steps};

/// Returns the steps, and the hints for the footer.
pub(super) fn steps(doc: &DrainPreflight, answer: Answer<'_>) -> (Vec<Step>, Vec<String>) {
    let (options, wide) = (answer.options, answer.options.wide);
    let mut hints = Vec::new();
    // Such a to-do only accepts the outage, and does not say why.
    let is_accepted = doc.ways.first().is_some_and(|plan| plan.is_unchanged_drain)
        && doc.risks.iter().any(|risk| risk.cure.is_whole_plan);
    if wide || doc.ways.is_empty() || is_accepted {
        hints = plans::explain_no_plan(&doc.no_way_out, !doc.ways.is_empty(), wide);
    }
    let mut steps = if wide { models::moving_steps(&doc.moving) } else { Vec::new() };
    let Some(plan) = doc.ways.first() else {
        if doc.risks.is_empty() && doc.header.provided.is_none() {
            let plan = Plan { is_unchanged_drain: true, ..plan::unchanged_drain_plan(doc) };
            steps.extend(plan_steps(doc, &plan, "To drain now".to_owned(), wide));
        }
        let (fixes, _) = answer.fix_steps(|index, _| index == 0);
        return ([steps, fixes].concat(), hints);
    };

    if let Some(command) = &plan.delete_node {
        let heading = "If the machine is lost, make sure that it is off, or two pods may write to one disk. Then delete its node instead of draining it";
        steps.push(Step::new(heading, [command.clone()]));
    }
    match plans::only_uncordon(plan) {
        Some((uncordon, nodes)) if !wide => {
            let heading = format!("If the work on {} is done", describe_nodes(nodes));
            let note = "wait until the Pending pods are Ready, and then run this check again";
            steps.push(Step::new(heading, [uncordon.to_string()]).with_notes([note.to_owned()]));
        }
        _ if !wide && plan.command_count_through_drain() > MAX_LISTED_COMMANDS => {
            steps.push(long_plan_step(doc, plan, answer));
            hints.push("-o wide has the plan's commands".to_owned());
        }
        _ => {
            steps.extend(plan_steps(doc, plan, heading(doc, plan), wide));
            if !plan.restarted.is_empty() && can_prepare(doc, plan) {
                hints.push(format!(
                    "`drain {} --prepare` runs the drain for you, and undoes a restart that stalls",
                    doc.nodes.join(" ")
                ));
            }
        }
    }
    let others = if wide { &doc.ways[1..] } else { &[] };
    for other in others {
        let heading = "Or, with fewer commands".to_owned();
        steps.extend(plans::steps_with_result(
            heading,
            other,
            Some(other.interactive_drain_command()),
        ));
    }

    // With `-o wide`, the blocks have the values of their risks.
    let of_risks = doc.risks.iter().flat_map(|risk| &risk.cure.values).cloned();
    let of_risks: Vec<LastingChange> = of_risks.map(LastingChange::Setting).collect();
    let mut changes = plan.lasting.clone();
    changes.retain(|change| !of_risks.contains(change));
    let is_generated = |change: &LastingChange| matches!(change, LastingChange::Setting(setting) if setting.is_generated);
    let mut upgrade = answer.upgrade_step();
    if upgrade.is_none() && changes.iter().any(is_generated) {
        upgrade = steps::generate_step("prepares the cluster for later drains", options);
    }
    if !wide {
        changes.extend(of_risks);
    } else if doc.risks.iter().any(|risk| !risk.cure.releases.is_empty()) {
        changes.retain(|change| matches!(change, LastingChange::InWords(_)));
    }
    steps.extend(plans::lasting_steps(&changes, options));
    steps.extend(upgrade);
    (steps, hints)
}

/// Describes the steps in a sentence or two.
pub(super) fn describe(doc: &DrainPreflight) -> Option<String> {
    let Some(plan) = doc.ways.first() else {
        let text = format!("drain, do your work, and uncordon {}", describe_nodes(&doc.nodes));
        return doc.risks.is_empty().then_some(text);
    };
    (!plan.is_unchanged_drain).then(|| format!("With the plan, {}", plans::describe_result(plan)))
}

/// Says when to run a plan, and what still goes down.
fn heading(doc: &DrainPreflight, plan: &Plan) -> String {
    let down = names_of_outages(&plan.downtime);
    let quorums = names_where(&plan.downtime, |down| down.kind == OutageKind::MayLoseQuorum);
    if let Some(quorums) = quorums {
        let outages = down.map(|names| format!(" take {names} down,")).unwrap_or_default();
        return format!("To drain anyway,{outages} and put the quorum of {quorums} at risk");
    }
    if plan.is_unchanged_drain {
        return match down {
            Some(names) => format!("To drain anyway, and take {names} down"),
            None => "To drain anyway".to_owned(),
        };
    }
    if let Some(names) = down {
        return format!("To drain now, with only {names} going down");
    }
    match names_of_outages(&current_outages(doc)) {
        Some(names) => format!("To drain now, and keep {names} up"),
        None => "To drain now".to_owned(),
    }
}

fn current_outages(doc: &DrainPreflight) -> Vec<Downtime> {
    doc.losses.iter().filter(|loss| loss.is_down()).map(Downtime::from_loss).collect()
}

fn is_outage_of_workload(down: &Downtime) -> bool {
    matches!(
        down.kind,
        OutageKind::NoReadyPod | OutageKind::MayHaveNoReadyPod | OutageKind::ModelUnavailable
    )
}

fn names_of_outages(all: &[Downtime]) -> Option<String> {
    names_where(all, is_outage_of_workload)
}

fn names_where(all: &[Downtime], is_named: impl Fn(&Downtime) -> bool) -> Option<String> {
    let outages = downtime::sorted_by_harm(all).into_iter().filter(|down| is_named(down));
    let names: Vec<String> = outages.map(|down| down.subject.name_among(all)).collect();
    (!names.is_empty()).then(|| abbreviated_sentence_list(&names, MAX_LISTED_NAMES))
}

fn plan_steps(doc: &DrainPreflight, plan: &Plan, heading: String, wide: bool) -> Vec<Step> {
    let mut steps = plans::steps(heading, plan, Some(plan.interactive_drain_command()));
    steps[0].notes.extend(side_effects(doc, plan, wide));
    if let Some(last) = steps.last_mut() {
        last.notes.extend(next_node::note(doc, plan).map(|note| with_period(&note)));
    }
    steps
}

/// Returns the plugin's own command for a plan that is too long to review.
fn long_plan_step(doc: &DrainPreflight, plan: &Plan, answer: Answer<'_>) -> Step {
    let (mut heading, nodes) = (heading(doc, plan), doc.nodes.iter().map(String::as_str));
    let flags = doc.call.flags.iter().map(String::as_str);
    let command = if can_prepare(doc, plan) {
        let words = ["drain"].into_iter().chain(nodes).chain(["--prepare"]).chain(flags);
        let connection = doc.call.kubectl.iter().skip(1).cloned();
        let words: Vec<String> = words.map(shell_quote).chain(connection).collect();
        format!("kubectl gpustack-ha {}", words.join(" "))
    } else {
        heading.push_str(", review and run this script");
        let one_by_one = doc.drain_with_pauses.as_ref().map(|_| "--one-by-one");
        let words = ["drain-preflight"].into_iter().chain(nodes).chain(one_by_one).chain(flags);
        answer.options.follow_up(words.chain(["-o", "sh"]))
    };
    Step::new(heading, [command]).with_notes(side_effects(doc, plan, false))
}

/// Returns whether `drain --prepare` runs the same plan.
fn can_prepare(doc: &DrainPreflight, plan: &Plan) -> bool {
    let has_assumed_change = doc.header.assumed.iter().any(|assumed| assumed.is_given());
    let is_known = |command: &PlanCommand| PreparationStep::from_action(&command.action).is_some();
    doc.drain_with_pauses.is_none()
        && !has_assumed_change
        && !plan.weakens_quorum
        && plan.drain_command == doc.drain_command
        && plan.before.iter().all(is_known)
}

/// Returns the effects of a plan that no block, row or heading has.
fn side_effects(doc: &DrainPreflight, plan: &Plan, wide: bool) -> Vec<String> {
    let problems = || doc.risks.iter().flat_map(|risk| &risk.problems);
    let mut notes = Vec::new();
    if !plan.is_unchanged_drain {
        let current = current_outages(doc);
        let is_known = |down: &Downtime| {
            down.follows_from_workload_outage()
                || current
                    .iter()
                    .any(|own| (&own.subject, own.length) == (&down.subject, down.length))
        };
        let new = plan.downtime.iter().filter(|down| wide || !is_known(down));
        notes.extend(downtime::describe_grouped_outages(new));
        let has_risk = |key| problems().any(|problem| problem.subject.is(key));
        let fewer = plan.fewer_replicas.iter().filter(|fewer| wide || !has_risk(&fewer.workload));
        notes.extend(plans::describe_fewer_replicas(fewer));
        notes.extend_from_slice(&plan.side_effects);
        notes.extend(plans::describe_uncertainty(plan));
    } else {
        notes.extend(plan::describe_what_stops(doc).map(str::to_owned));
    }

    let is_platform_stated = problems().any(|problem| problem.platform.is_some());
    notes.retain(|note| {
        !(is_platform_stated && Some(note.as_str()) == plan::describe_what_stops(doc))
            && problems().all(|problem| problem.message != *note)
    });
    if doc.risks.is_empty() {
        notes.extend(cautions_of_safe_drain(doc));
    } else if wide {
        notes.extend(plan.failed_requests.clone());
    }
    notes.iter().map(|note| with_period(&uncapitalize_clause(note))).collect()
}

fn cautions_of_safe_drain(doc: &DrainPreflight) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(loss) = doc.losses.iter().find(|loss| loss.impact.lacks_majority) {
        let WorkloadLoss { name, lowest, desired, .. } = loss;
        notes.push(format!(
            "{name} lacks replicas already, and has {lowest} of {desired} during the drain. If it needs a quorum, repair it first"
        ));
    }
    let one_left = doc.losses.iter().filter(|loss| loss.after.least == 1 && loss.after.most > 1);
    let one_left: Vec<String> = one_left.map(|loss| loss.name.clone()).collect();
    if doc.after.pending.len() > 1 && !one_left.is_empty() {
        notes.push(format!(
            "{} may be left with one replica",
            abbreviated_sentence_list(&one_left, 2)
        ));
    }
    notes.extend(requests::notes(&doc.findings, |object| {
        doc.losses.iter().any(|loss| loss.is_down() && object.is(&loss.key()))
    }));
    notes
}
