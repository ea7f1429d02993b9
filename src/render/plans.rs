//! Renders remediation plans as text.

use super::helm_values::GeneratedFix;
use crate::document::action::PlanAction;
use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, RemedyTiming};
use crate::document::helm_values::ReleaseValues;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::plan::MAX_LISTED_COMMANDS;
use crate::document::plan::{FewerReplicas, LastingChange, Plan, describe_steps};
use crate::document::preflight::DrainPreflight;
use crate::document::risk::{CureKind, Risk};
use crate::document::{downtime, phrasing};
use crate::render::page::{Block, Prose, RESULT_LABEL};

const PLAN_LABEL: &str = "Plan";

/// Label of a plan's result above its commands.
pub(super) const WITH_PLAN_LABEL: &str = "With the plan";

/// Returns the "To do" text for a plan.
pub(crate) fn to_do_text(doc: &DrainPreflight, plan: &Plan, wide: bool) -> String {
    let open = doc.findings.iter().filter(|finding| finding.affects_verdict());
    let findings = doc.deciding_finding().into_iter().chain(open);
    let repair = repair_prefix(findings.clone());
    let mut remedies = findings.map(|finding| &finding.remedy);
    let urgent = match (repair, &plan.delete_node) {
        (Some(repair), _) => Some(repair),
        // A powered-off node never terminates its pods, which blocks StatefulSet replacements.
        (_, Some(delete)) => Some(format!(
            "restart its kubelet. If the machine is lost, delete the node instead, with `{delete}`. Otherwise, "
        )),
        _ => None,
    };
    // The urgent step is the fix of such a risk.
    let is_stated = |lead: &Finding| {
        lead.remedy.timing == RemedyTiming::First || lead.code == Code::NodeNotResponding
    };
    let cure = risk_with_own_cure(doc)
        .filter(|risk| urgent.is_none() || !risk.lead().is_some_and(is_stated));
    let first = urgent.unwrap_or_default();
    let is_for_afterwards = cure.is_some_and(|risk| {
        risk.cure.kind != CureKind::Proven
            && risk.lead().is_some_and(|lead| {
                lead.code == Code::ReplicaNeverReady && lead.remedy.timing == RemedyTiming::After
            })
    });
    let is_listed = wide || plan.command_count_through_drain() <= MAX_LISTED_COMMANDS;
    let the_plan = if is_listed { "the plan below" } else { "the plan from -o sh" };
    let steps = match cure.map(|risk| &risk.cure) {
        None => describe_steps(plan),
        Some(cure) if plan.is_unchanged_drain => {
            format!("{}. Or {}", cure.text, describe_steps(plan))
        }
        Some(cure) if is_for_afterwards => {
            format!("{}. Afterwards, {}", describe_steps(plan), cure.text)
        }
        Some(cure) if cure.kind == CureKind::Proven => format!("{}, as in {the_plan}", cure.text),
        Some(cure) => format!("{}. Then follow {the_plan}", cure.text),
    };
    // Skip the uncordon, which is already among the plan's commands.
    let later = remedies.find(|remedy| {
        remedy.timing == RemedyTiming::After
            && remedy
                .command
                .as_ref()
                .is_none_or(|script| script.commands() != doc.uncordon.as_slice())
    });
    let last = match later {
        Some(later) if plan.is_unchanged_drain => {
            format!(" {}.", phrasing::capitalize(&later.text))
        }
        _ if plan.dry_run && plan.before.len() > 1 => " If it fails, undo the changes.".to_owned(),
        _ => String::new(),
    };
    let lost = plan.downtime.iter().any(|down| down.kind == downtime::OutageKind::Lost);
    let save = if lost && !plan.is_unchanged_drain {
        " First save the manifests of pods without a controller."
    } else {
        ""
    };
    format!("{first}{steps}.{last}{save}")
}

/// Returns the worst risk, unless its cure is the whole plan.
fn risk_with_own_cure(doc: &DrainPreflight) -> Option<&Risk> {
    doc.risks.first().filter(|it| !it.cure.is_whole_plan)
}

/// Describes the steps of a plan, unless the to-do does, and its result.
pub(super) fn summarize(doc: &DrainPreflight, plan: &Plan) -> String {
    let steps =
        risk_with_own_cure(doc).map(|_| format!("{PLAN_LABEL}: {}. ", describe_steps(plan)));
    format!("{}{RESULT_LABEL}: {}", steps.unwrap_or_default(), describe_result(plan))
}

fn describe_uncertainty(plan: &Plan) -> Option<String> {
    let text = "This is not certain: check again right before you drain";
    (plan.certainty == Certainty::Possible && !plan.dry_run).then(|| text.to_owned())
}

/// Returns the start of the "To do" text if something is already broken and needs repair first.
pub(crate) fn repair_prefix<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Option<String> {
    let mut remedies = findings.into_iter().filter(|it| it.affects_verdict()).map(|it| &it.remedy);
    let repair = remedies.find(|remedy| remedy.timing == RemedyTiming::First)?;
    Some(format!("{}, then check again. If that cannot wait, ", repair.text))
}

/// Describes a plan's outcome: the remaining downtime and any other side effects.
pub(crate) fn describe_result(plan: &Plan) -> String {
    let mut clauses = downtime::describe_grouped_outages(&plan.downtime);
    if clauses.is_empty() {
        // The remarks may report deleted data or interrupted Jobs, so claim less if there are any.
        let clause = if plan.side_effects.is_empty() {
            "nothing goes down"
        } else {
            "no workload loses its last Ready pod"
        };
        clauses.push(clause.to_owned());
    } else if plan.certainty == Certainty::Certain {
        clauses[0].insert_str(0, "the drain finishes, but ");
    }
    clauses.extend(describe_fewer_replicas(plan.fewer_replicas.iter()));
    clauses.extend(plan.side_effects.iter().chain(&plan.failed_requests).cloned());
    clauses.extend(describe_uncertainty(plan));
    phrasing::join_sentences(&clauses)
}

/// Summarizes the workloads that run fewer replicas in one clause.
pub(crate) fn describe_fewer_replicas<'a>(
    all: impl Iterator<Item = &'a FewerReplicas>,
) -> Option<String> {
    match Vec::from_iter(all).as_slice() {
        [] => None,
        [one] => Some(one.description.clone()),
        several => {
            let names = phrasing::distinct_names(several.iter().map(|fewer| &fewer.workload));
            let run = if several.iter().all(|fewer| fewer.certain) { "run" } else { "may run" };
            Some(format!(
                "{} {run} fewer replicas",
                phrasing::abbreviated_sentence_list(&names, phrasing::MAX_LISTED_NAMES)
            ))
        }
    }
}

/// Introduces the best plan: its steps, unless the to-do has them, and its result.
pub(super) fn introduction(doc: &DrainPreflight) -> Option<Prose> {
    let plan = doc.ways.first().filter(|plan| !plan.is_unchanged_drain)?;
    let result = describe_result(plan);
    Some(match risk_with_own_cure(doc) {
        Some(_) => Prose::labelled(
            PLAN_LABEL,
            format!("{}. {RESULT_LABEL} {result}", describe_steps(plan)),
        ),
        None => Prose::labelled(WITH_PLAN_LABEL, result),
    })
}

/// Renders the best plan with its costs, or all plans with `wide`.
pub(crate) fn blocks(doc: &DrainPreflight, wide: bool) -> Vec<Block> {
    let shown = if wide { doc.ways.len() } else { 1 };
    let mut blocks = Vec::new();
    for (index, plan) in doc.ways.iter().take(shown).enumerate() {
        if index > 0 {
            blocks.push(Prose::text("Or, with fewer commands:").into());
        }
        blocks.extend(describe_remaining_downtime(plan, wide));
        if wide || plan.command_count_through_drain() <= MAX_LISTED_COMMANDS {
            blocks.extend(command_blocks(plan));
        } else {
            let text = "-o sh prints the commands as a script that undoes its changes on failure.";
            blocks.push(Prose::text(text).into());
        }
        blocks.extend(restart_note(plan));
        if plan.after.iter().any(|command| matches!(command.action, PlanAction::Cordon(_))) {
            blocks.push(Prose::text("The last cordon restores what the plan uncordoned. Skip it if that node is done.").into());
        }
    }
    blocks
}

/// Renders a plan's commands for pasting: those up to the drain, then those after the maintenance.
pub(crate) fn command_blocks(plan: &Plan) -> Vec<Block> {
    let mut blocks = chain_commands(&plan.before, Some(plan.interactive_drain_command()));
    if let Some(Block::Command { label, .. }) = blocks.first_mut() {
        "To drain now".clone_into(label);
    }
    blocks.extend(cleanup_blocks(&plan.after));
    blocks
}

/// Joins commands with `&&`, because a shell otherwise continues a pasted block after a failure.
pub(crate) fn chain_commands(commands: &[PlanCommand], drain: Option<&String>) -> Vec<Block> {
    let lines = commands.iter().map(|command| (command.to_string(), command.is_manual()));
    let lines = Vec::from_iter(lines.chain(drain.map(|line| (line.clone(), false))));
    let last = lines.iter().rposition(|(_, manual)| !manual);
    let joined = lines.into_iter().enumerate().map(|(index, (line, manual))| {
        if manual || Some(index) == last { line } else { format!("{line} &&") }
    });
    joined.map(command_block).collect()
}

/// Lists the commands for after the maintenance.
pub(crate) fn cleanup_blocks(commands: &[PlanCommand]) -> Vec<Block> {
    let (manual, commands): (Vec<PlanCommand>, Vec<PlanCommand>) =
        commands.iter().cloned().partition(PlanCommand::is_manual);
    let mut blocks = chain_commands(&[commands, manual].concat(), None);
    if let Some(Block::Command { label, .. }) = blocks.first_mut() {
        "When the work is done".clone_into(label);
    }
    blocks
}

/// Explains the cost of a restart, and how to abandon one that does not finish.
pub(crate) fn restart_note(plan: &Plan) -> Option<Block> {
    let names = phrasing::abbreviated_sentence_list(&plan.restarted, phrasing::MAX_LISTED_NAMES);
    let text = format!(
        "A restart briefly runs an old and a new pod of {names}. If it stalls, cancel it immediately with `kubectl rollout undo`."
    );
    (!plan.restarted.is_empty()).then(|| Prose::text(text).into())
}

/// Explains why there is no plan, or none without downtime.
pub(crate) fn explain_no_plan(reasons: &[NoFixReason], no_plan: bool, wide: bool) -> Vec<Block> {
    let reasons = reasons.iter().filter(|it| !it.repeats_finding);
    let reasons =
        if wide { reasons.cloned().collect() } else { NoFixReason::merge_by_reason(reasons) };
    if reasons.is_empty() {
        return Vec::new();
    }
    let why = if no_plan {
        "No other plan was found:"
    } else {
        "What prevents a drain without downtime:"
    };
    let shown = if wide { reasons.len() } else { 2 };
    let lines = reasons
        .iter()
        .take(shown)
        .map(|reason| phrasing::with_period(&phrasing::capitalize_clause(&reason.to_string())));
    let more = reasons.len().checked_sub(shown).filter(|more| *more > 0);
    let more = more.map(|more| format!("{more} more: -o wide shows each."));
    let lines = lines.chain(more).map(|line| Prose::text(line).indented(1).into());
    std::iter::once(Prose::text(why).into()).chain(lines).collect()
}

/// Suggests the Helm values that make a plan's changes permanent.
pub(crate) fn permanent_values(changes: &[LastingChange]) -> (Vec<Block>, Option<GeneratedFix>) {
    const INTRODUCTION: &str = "A Helm upgrade prepares the cluster for later drains";
    let (mut settings, mut in_words) = (Vec::new(), Vec::new());
    for change in changes {
        match change {
            LastingChange::Setting(setting) => settings.push(setting),
            LastingChange::InWords(text) => in_words.push(text.clone()),
        }
    }

    let mut blocks = Vec::new();
    if !in_words.is_empty() {
        let changes = phrasing::abbreviated_list(&in_words, phrasing::MAX_LISTED_NAMES);
        let text = format!("To be prepared next time, set {changes} in your Helm values.");
        blocks.push(Prose::text(text).into());
    }
    let generated = GeneratedFix::of_settings(INTRODUCTION, &settings, blocks.clone());
    if !settings.is_empty() {
        blocks.push(Prose::text("New Helm values prepare the cluster for later drains.").into());
        blocks.extend(ReleaseValues::merge(settings).into_iter().map(Block::Values));
    }
    (blocks, generated)
}

/// Lists the downtime that remains with a plan. Empty unless `wide` is set.
pub(crate) fn describe_remaining_downtime(plan: &Plan, wide: bool) -> impl Iterator<Item = Block> {
    downtime::sorted_by_harm(&plan.downtime)
        .into_iter()
        .filter(move |_| wide)
        .map(|down| Prose::text(format!("{down}.")).indented(1).into())
}

/// Builds a command block without a label.
pub(crate) fn command_block(line: impl Into<String>) -> Block {
    Block::Command { label: String::new(), command: line.into() }
}
