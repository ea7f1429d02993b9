//! Words a risk: its worst effect, its cause, and how many workloads share it.

use std::collections::BTreeSet;

use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::Certainty;
use crate::document::origin::Fault;
use crate::document::phrasing::{abbreviated_sentence_list, pluralize, singular_or_plural};
use crate::document::risk::Cause;

use super::Hazard;

/// Names the event of a problem, such as `if n1 fails`, unless the answer is about only one event.
pub(crate) type Occasion<'a> = &'a dyn Fn(&Problem) -> Option<String>;

pub(crate) const ONE_EVENT: Occasion<'static> = &|_| None;

pub(crate) const MANY_EVENTS: Occasion<'static> = &Problem::describe_event;

/// Returns the words before the message of a problem, such as `if n1 fails, `.
pub(crate) fn describe_occasion(problem: &Problem, occasion: Occasion<'_>) -> String {
    match (problem.code, occasion(problem)) {
        // The messages of these codes name their event.
        (Code::RolloutStalls | Code::NotAssessed, _) | (_, None) => String::new(),
        (Code::RolloutBreaksSpread, Some(_)) => "after a rollout, ".to_owned(),
        (_, Some(event)) => format!("{event}, "),
    }
}

/// The length above which the reason of a risk gets a sentence of its own.
const MAX_SENTENCE_WORDS: usize = 25;

/// Describes hazards of one cause, given worst first, as a clause.
pub(super) fn describe(hazards: &[&Hazard], occasion: Occasion<'_>) -> String {
    let Some(first) = hazards.first() else { return String::new() };
    if let Cause::Broken(fault) = first.cause {
        return describe_faults(fault, first, hazards.len() - 1);
    }
    let lead = first.lead();
    let start = describe_occasion(lead, occasion);
    let effect = match first.cause {
        Cause::WebhookDeadlock if !lead.culprits.is_empty() => describe_deadlock(first),
        Cause::ControlPlaneLost if lead.object.kind == "Node" => {
            format!("{}{}", lead.message, describe_victims(first))
        }
        _ => match lead.reason() {
            Some(reason) => {
                let sentence = lead.finding.qualify(&format!("{}, because {reason}", lead.message));
                if format!("{start}{sentence}").split(' ').count() <= MAX_SENTENCE_WORDS {
                    sentence
                } else {
                    format!("{}. That is because {reason}", lead.finding.qualify(&lead.message))
                }
            }
            None => lead.finding.qualify(&lead.message),
        },
    };
    match hazards.len() - 1 {
        others if others == 0 || lead.code == Code::NotAssessed => format!("{start}{effect}"),
        others => {
            let has = singular_or_plural(others, "has", "have");
            let is_workload = !lead.is_standing() || lead.subject.is_workload();
            let more = if is_workload {
                pluralize(others, "more workload")
            } else {
                format!("{others} more")
            };
            format!("{start}{effect}. {more} {has} the same risk")
        }
    }
}

/// Describes the worst symptom of a fault, and counts what else is broken.
fn describe_faults(fault: Fault, first: &Hazard, others: usize) -> String {
    let lead = first.lead();
    let mut sentences = vec![lead.message.clone()];

    let present = first.problems.iter().filter(|problem| problem.finding.is_present());
    let origins = present.filter_map(|problem| problem.finding.origin.as_ref());
    let mut affected: BTreeSet<_> = origins.flat_map(|origin| &origin.workloads).collect();
    let also = if affected.remove(&lead.subject) { "also " } else { "" };
    if let Some(one) = affected.first() {
        let whom = if affected.len() == 1 {
            one.name.clone()
        } else {
            pluralize(affected.len(), "workload")
        };
        sentences.push(format!("That {also}affects {whom}"));
    }

    if others > 0 {
        let (noun, state) = if fault == Fault::NodeDown {
            ("more node", "NotReady")
        } else {
            ("more application", "broken")
        };
        let is = singular_or_plural(others, "is", "are");
        sentences.push(format!("{} {is} {state}", pluralize(others, noun)));
    }
    sentences.join(". ")
}

fn describe_deadlock(hazard: &Hazard) -> String {
    let lead = hazard.lead();
    let names = Vec::from_iter(lead.culprits.iter().map(|it| it.name.clone()));
    let may = if lead.finding.certainty == Certainty::Certain { "" } else { "may " };
    let whose = singular_or_plural(names.len(), "its own", "each other's");
    let names = abbreviated_sentence_list(&names, 2);
    format!("the webhooks of {names} {may}reject {whose} pods{}", describe_victims(hazard))
}

/// Counts the workloads that stay down in the event of a hazard's first problem.
fn describe_victims(hazard: &Hazard) -> String {
    let lead = hazard.lead();
    let same_event = hazard.problems.iter().filter(|it| {
        (it.event, &it.node) == (lead.event, &lead.node)
            && it.subject.namespace.is_some()
            && !it.finding.stays_up
    });
    let all = BTreeSet::from_iter(same_event.clone().map(|it| &it.subject));
    let certain = same_event.filter(|it| it.finding.certainty == Certainty::Certain);
    let is_certain = BTreeSet::from_iter(certain.map(|it| &it.subject)) == all;
    let stay = if is_certain { singular_or_plural(all.len(), "stays", "stay") } else { "may stay" };
    match Vec::from_iter(all).as_slice() {
        [] => String::new(),
        [one] => format!(", and {} {stay} down", one.name),
        all => format!(", and {} workloads {stay} down", all.len()),
    }
}
