//! Renders remediation plans as text and as a shell script.

use crate::document::action::Command;
use crate::document::codes::Code;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Finding, Helps};
use crate::document::hindrance::Hindrance;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::MAX_LISTED_COMMANDS;
use crate::document::plan::{FewerReplicas, Way, plain, what_to_do};
use crate::document::preflight::DrainPreflight;
use crate::document::{downtime, words};
use crate::render::page::{Block, Prose};
use crate::text::harmless;
use crate::text::shell::{shell_quote, shown};

/// Returns the "To do" text for a plan.
pub fn to_do(doc: &DrainPreflight, way: &Way) -> String {
    let open = doc.findings.iter().filter(|finding| finding.counts());
    let findings = doc.worst().into_iter().chain(open);
    let repair = repair_first(findings.clone());
    let mut remedies = findings.map(|finding| &finding.remedy);
    let instead = doc.worst().and_then(|worst| worst.remedy.instead.as_ref());
    let first = match (repair, &way.delete_node, instead) {
        (Some(repair), ..) => repair,
        // A powered-off node never terminates its pods, which blocks StatefulSet replacements.
        (_, Some(delete), _) => {
            format!("if the machine is lost, run `{delete}`. Otherwise restart its kubelet, or ")
        }
        (.., Some(instead)) if way.as_it_is => format!("{instead}. Or "),
        _ => unavoided(doc, way).unwrap_or_default(),
    };
    // Skip the uncordon, which is already among the plan's commands.
    let later = remedies.find(|remedy| {
        remedy.helps == Helps::After && (remedy.command.is_none() || remedy.command != doc.uncordon)
    });
    let last = match later {
        Some(later) if way.as_it_is => format!(" {}.", words::capital(later.alone())),
        _ if way.dry_run && way.before.len() > 1 => " If it fails, undo the changes.".to_owned(),
        _ => String::new(),
    };
    let lost = way.downtime.iter().any(|down| down.fate == downtime::Fate::Lost);
    let save = if lost && !way.as_it_is {
        " First save the manifests of pods without a controller."
    } else {
        ""
    };
    format!("{first}{}.{last}{save}", what_to_do(way))
}

/// Returns the start of the "To do" text if the plan does nothing about the worst outage.
fn unavoided(doc: &DrainPreflight, way: &Way) -> Option<String> {
    let finishes = doc.drain.outcome == DrainOutcome::Finishes && !way.as_it_is;
    let worst = doc.worst().filter(|_| finishes && doc.drain.certainty == Certainty::Certain)?;
    if worst.code == Code::LocalData {
        return Some(format!("{}. To avoid outages, ", worst.remedy.alone()));
    }
    let now = Downtime::of(doc.losses.iter().find(|loss| loss.is(worst) && loss.is_down())?);
    let stays = way.downtime.iter().any(|down| down.what == now.what && down.length >= now.length);
    stays.then(|| format!("no command keeps {} up. For the others, ", now.name))
}

/// Returns the start of the "To do" text if something is already broken and needs repair first.
pub fn repair_first<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Option<String> {
    let mut remedies = findings.into_iter().filter(|it| it.counts()).map(|it| &it.remedy);
    let repair = remedies.find(|remedy| remedy.helps == Helps::First)?;
    Some(format!("{}, then check again. If that cannot wait, ", repair.alone()))
}

/// Describes a plan's outcome: the remaining downtime and any other side effects.
pub fn result(way: &Way) -> String {
    let mut clauses = downtime::clauses(&way.downtime);
    if clauses.is_empty() {
        // The remarks may report deleted data or interrupted Jobs, so claim less if there are any.
        let clause = if way.remarks.is_empty() {
            "nothing goes down"
        } else {
            "no workload loses its last Ready pod"
        };
        clauses.push(clause.to_owned());
    } else if way.certainty == Certainty::Certain {
        clauses[0].insert_str(0, "it finishes, but ");
    }
    clauses.extend(fewer(way.fewer_replicas.iter()));
    clauses.extend(way.remarks.iter().cloned());
    if way.certainty == Certainty::Possible && !way.dry_run {
        clauses.push("This is not certain: check again right before you drain".to_owned());
    }
    words::sentences(&clauses)
}

/// Summarizes the workloads that run fewer replicas in one clause.
pub fn fewer<'a>(all: impl Iterator<Item = &'a FewerReplicas>) -> Option<String> {
    match Vec::from_iter(all).as_slice() {
        [] => None,
        [one] => Some(one.said.clone()),
        several => {
            let names = Vec::from_iter(several.iter().map(|fewer| fewer.name.clone()));
            let run = if several.iter().all(|fewer| fewer.certain) { "run" } else { "may run" };
            Some(format!("{} {run} fewer replicas", words::some_in_words(&names, words::NAMED)))
        }
    }
}

/// Renders the best plan, or all plans with `wide`.
pub fn blocks(doc: &DrainPreflight, wide: bool) -> Vec<Block> {
    let shown = if wide { doc.ways.len() } else { 1 };
    let mut blocks = Vec::new();
    for (index, way) in doc.ways.iter().take(shown).enumerate() {
        if index > 0 {
            blocks.push(Prose::text("Or, with fewer commands:").into());
        }
        blocks.extend(goes_down(way, wide));
        if wide || way.command_count() <= MAX_LISTED_COMMANDS {
            blocks.extend(commands(way));
        } else {
            let text = "-o wide lists the commands, and -o sh prints them as a script that undoes its changes on failure.";
            blocks.push(Prose::text(text).into());
        }
        blocks.extend(overlap(way));
        blocks.extend(permanent(way));
    }
    blocks
}

/// Renders a plan's commands for pasting: those up to the drain, then those after the maintenance.
pub fn commands(way: &Way) -> Vec<Block> {
    let mut blocks = chained(&way.before, Some(way.attended_drain()));
    blocks.extend(afterwards(&way.after));
    blocks
}

/// Joins commands with `&&`, because a shell otherwise continues a pasted block after a failure.
pub fn chained(commands: &[Command], drain: Option<&String>) -> Vec<Block> {
    let lines = commands.iter().map(|command| (command.to_string(), command.is_manual()));
    let lines = Vec::from_iter(lines.chain(drain.map(|line| (line.clone(), false))));
    let last = lines.iter().rposition(|(_, manual)| !manual);
    let joined = lines.into_iter().enumerate().map(|(index, (line, manual))| {
        if manual || Some(index) == last { line } else { format!("{line} &&") }
    });
    joined.map(command).collect()
}

/// Lists the commands for after the maintenance.
///
/// The label shares a line with the first command. If it is pasted by accident together with the
/// drain, the shell fails on the label, and `&&` skips the rest.
pub fn afterwards(commands: &[Command]) -> Vec<Block> {
    let (manual, commands): (Vec<Command>, Vec<Command>) =
        commands.iter().cloned().partition(Command::is_manual);
    let mut blocks = chained(&[commands, manual].concat(), None);
    if let Some(Block::Command { label, .. }) = blocks.first_mut() {
        "After the work".clone_into(label);
    }
    blocks
}

/// Explains the cost of a restart, and how to abandon one that does not finish.
pub fn overlap(way: &Way) -> Option<Block> {
    let names = words::some_in_words(&way.restarted, words::NAMED);
    let text = format!(
        "Two pods of {names} overlap briefly, as in an upgrade. If a restart stalls, run `kubectl rollout undo` on it."
    );
    (!way.restarted.is_empty()).then(|| Prose::text(text).into())
}

/// Explains why there is no plan, or none without downtime.
pub fn why_not<'a>(
    reasons: impl Iterator<Item = &'a Hindrance>,
    no_way: bool,
    wide: bool,
) -> Vec<Block> {
    let reasons = if wide { reasons.cloned().collect() } else { Hindrance::grouped(reasons) };
    if reasons.is_empty() {
        return Vec::new();
    }
    let why = if no_way {
        "No other way out was found:"
    } else {
        "What prevents a drain without downtime:"
    };
    let shown = if wide { reasons.len() } else { 2 };
    let lines = reasons
        .iter()
        .take(shown)
        .map(|reason| words::sentence(&words::opening(&reason.to_string())));
    let more = reasons.len().checked_sub(shown).filter(|more| *more > 0);
    let more = more.map(|more| format!("{more} more: -o wide shows each."));
    let lines = lines.chain(more).map(|line| Prose::text(line).deeper(1).into());
    std::iter::once(Prose::text(why).into()).chain(lines).collect()
}

/// Suggests the Helm values that make a plan's changes permanent.
pub fn permanent(way: &Way) -> Option<Block> {
    let settings = words::some_of(&way.lasting, words::NAMED);
    (!settings.is_empty()).then(|| {
        Prose::text(format!("To make it permanent, set {settings} in your Helm values.")).into()
    })
}

/// Lists the downtime that remains with a plan. Empty unless `wide` is set.
pub fn goes_down(way: &Way, wide: bool) -> impl Iterator<Item = Block> {
    downtime::by_harm(&way.downtime)
        .into_iter()
        .filter(move |_| wide)
        .map(|down| Prose::text(format!("{down}.")).deeper(1).into())
}

/// Builds a command block without a label.
pub fn command(line: impl Into<String>) -> Block {
    Block::Command { label: String::new(), command: line.into() }
}

/// Builds a script that runs the best plan, and reverts its changes if a command fails.
pub fn script(doc: &DrainPreflight) -> Option<String> {
    let plain = plain(doc);
    let safe = doc.verdict == crate::document::finding::Verdict::Safe;
    let way = doc.ways.first().or(safe.then_some(&plain))?;
    let nodes = harmless(&words::nodes(&doc.nodes), false).into_owned();
    let read_at = doc.header.observed_at.as_deref().unwrap_or("an unknown time");
    let down =
        way.downtime.iter().map(|down| format!("# {}.\n", harmless(&down.to_string(), false)));
    let given = doc.header.assumed.iter().filter(|assumed| assumed.given);
    let given =
        given.map(|it| format!("# Assumed, and not done here: {}\n", harmless(&it.what, false)));
    let down = given.chain(down);
    let mut text = format!(
        "#!/bin/sh\n# Drains {nodes}, as predicted for the cluster at {}.\n{}set -eu\n\n",
        harmless(read_at, false),
        down.collect::<String>()
    );
    // Keep cordons that existed before. Skip manual steps, which are comments and cannot form a
    // function body on their own.
    let changes = way.after.iter().filter(|it| !way.before.is_empty() && !it.is_manual());
    let changes =
        changes.map(Command::to_string).filter(|line| Some(line) != doc.uncordon.as_ref());
    let undo = Vec::from_iter(doc.undo_cordons.iter().cloned().chain(changes));
    if !undo.is_empty() {
        text.push_str("# Puts everything back.\nput_back() {\n");
        undo.iter().for_each(|line| text.push_str(&format!("  {} || true\n", shown(line, false))));
        text.push_str("}\n\n");
        text.push_str(
            "trap 'echo \"not drained: putting back what was changed\" >&2; put_back' EXIT\n\
             trap 'exit 130' INT\ntrap 'exit 143' TERM HUP\n\n",
        );
    }
    if way.with_pauses.is_some() {
        text.push_str("# Without a terminal, nothing waits for the work.\n");
        text.push_str("[ -t 0 ] || read() { :; }\n\n");
    }
    for command in &way.before {
        let cleanup = command.on_failure().map(|undo| format!(" || {{ {undo}; exit 1; }}"));
        let line = format!("{command}{}", cleanup.unwrap_or_default());
        text.push_str(&format!("{}\n", shown(&line, false)));
    }
    // `set -e` ignores the failure of a command before `&&`.
    let stop = if way.with_pauses.is_some() { " || exit" } else { "" };
    text.push_str(&format!("{}{stop}\n", shown(way.attended_drain(), false)));
    if !undo.is_empty() {
        text.push_str("\ntrap - EXIT INT TERM HUP\n");
    }
    if !way.after.is_empty() {
        let when = match way.with_pauses.is_some() {
            true => "Drained and uncordoned. To finish".to_owned(),
            false => format!("Drained. After the work on {nodes}"),
        };
        let after = format!(
            "{when}, run:\n{}",
            Vec::from_iter(way.after.iter().map(|it| shown(&it.to_string(), false).into_owned()))
                .join("\n")
        );
        text.push_str(&format!("printf '%s\\n' {}\n", shell_quote(&after)));
    }
    Some(text)
}
