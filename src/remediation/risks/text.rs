//! Words a risk: its worst effect, its cause, and the workloads that share it.

use std::collections::BTreeSet;

use super::sharing;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::finding::{Certainty, ObjectRef};
use crate::document::origin::Fault;
use crate::document::phrasing::{
    abbreviated_sentence_list, distinct_names, pluralize, singular_or_plural,
};
use crate::document::risk::Cause;
use crate::document::statement::Statement;

use super::causes::workload_key;
use super::{Hazard, problem_text};

/// The way in which a risk names its event, such as `if n1 fails`.
#[derive(Clone, Copy)]
pub(crate) enum Occasion<'a> {
    /// The answer is about this one event.
    One(&'a str),
    /// Each problem has its own event, or none if it exists now.
    PerProblem(&'a dyn Fn(&Problem) -> Option<String>),
}

pub(crate) const NO_EVENT: Occasion<'static> = Occasion::PerProblem(&|_| None);

pub(crate) const MANY_EVENTS: Occasion<'static> = Occasion::PerProblem(&Problem::describe_event);

impl Occasion<'_> {
    pub(super) fn of(self, problem: &Problem) -> Option<String> {
        match self {
            Self::One(event) => problem.describe_event().map(|_| event.to_owned()),
            Self::PerProblem(describe) => describe(problem),
        }
    }
}

/// Returns the words before the message of a problem, such as `if n1 fails, `.
pub(crate) fn describe_occasion(problem: &Problem, occasion: Occasion<'_>) -> String {
    match (problem.code, occasion.of(problem)) {
        // The messages of these codes name their event.
        (
            Code::RolloutStalls
            | Code::RolloutRejected
            | Code::ChangeDeletes
            | Code::ChangeNotSimulated
            | Code::NotAssessed,
            _,
        )
        | (_, None) => String::new(),
        (Code::NodeNotResponding, _) if problem.event == EventKind::NodeFailure => String::new(),
        (Code::RolloutBreaksSpread, Some(_)) => "after a rollout, ".to_owned(),
        (_, Some(event)) => format!("{event}, "),
    }
}

/// Returns the finding of a problem for an answer about many events.
pub(crate) fn finding_with_occasion(problem: &Problem) -> Finding {
    Finding {
        occasion: describe_occasion(problem, MANY_EVENTS),
        hazard: Some(Box::new((problem.cause, problem.subject.clone()))),
        ..(*problem.finding).clone()
    }
}

/// The number of workloads that a sentence names. The rest are counted.
const MAX_NAMED_WORKLOADS: usize = 5;

/// Describes hazards of one cause, given worst first.
pub(super) fn describe(hazards: &[&Hazard], occasion: Occasion<'_>) -> Statement {
    let Some((first, others)) = hazards.split_first() else { return Statement::default() };
    if let Cause::Broken(fault) = first.cause {
        return describe_faults(fault, first, others);
    }

    let lead = first.lead();
    let mut statement = match first.cause {
        Cause::WebhookDeadlock if !lead.culprits.is_empty() => describe_deadlock(first),
        Cause::ControlPlaneLost if lead.object.kind == "Node" => Statement {
            effect: format!("{}{}", lead.message, describe_victims(first)),
            ..problem_text::describe(lead)
        },
        _ => problem_text::describe(lead),
    };
    // The finding about the workload itself names the setting of its strategy.
    if first.cause == Cause::RolloutStrategy
        && let Some(own) = first.problems.iter().find(|problem| problem.code == Code::SingleReplica)
        && let Some(setting) = own.finding.evidence.first()
    {
        statement.why = Some(setting.clone());
    }
    // The finding about the workload itself knows why its pod finds no node.
    if matches!(first.cause, Cause::NoRoom | Cause::VolumePinned)
        && lead.object != lead.subject
        && let Some(own) = first.problems.iter().find(|problem| problem.object == lead.subject)
        && let Some(why) = own.finding.statement.as_ref().and_then(|own| own.why.as_ref())
    {
        statement.why =
            Some(format!("the new pod of {} stays Pending, because {why}", lead.subject.name));
    }
    statement.effect.insert_str(0, &describe_occasion(lead, occasion));
    if lead.code == Code::NotAssessed {
        return statement;
    }

    let loses_api = |problem: &Problem| {
        problem.code == Code::ApiServiceUnserved
            && (problem.event, &problem.node) == (lead.event, &lead.node)
    };
    if problem_text::is_rejection(lead) && first.problems.iter().any(loses_api) {
        statement.effect.push_str(&format!(". The API of {} is down, too", lead.subject.name));
    }

    // A routine drain is far more likely than the failure that makes the worse headline.
    let is_unsafe_drain = |problem: &Problem| {
        problem.event == EventKind::Drain && problem.node == lead.node && problem.is_unsafe()
    };
    if let (EventKind::NodeFailure, Some(node)) = (lead.event, &lead.node)
        && first.problems.iter().any(is_unsafe_drain)
    {
        statement.effect.push_str(&format!(". A drain of {node} is also unsafe"));
    }

    let others = others.iter().map(|hazard| sharing::closest_problem(hazard, lead));
    let mut others: Vec<&Problem> = others.collect();
    if let Some(shared) = sharing::describe_together(lead, &mut others, occasion) {
        statement = shared;
    }
    let mut sentences = sharing::describe_others(lead, &others, occasion);

    // A deadlock, a lost control plane and a Service have victims that are no hazards of their own.
    let is_service = lead.code == Code::ServiceUnserved && first.cause == Cause::Other(lead.code);
    let own = first.problems.iter();
    let victims = names_of(own.map(|own| if is_service { &own.object } else { &own.subject }));
    if victims.len() > 1 {
        sentences.push(format!("That also affects {}", list(&victims[1..])));
    }
    statement.and_then(sentences)
}

/// Returns each name once, with the namespace where two objects have the same name.
pub(super) fn names_of<'a>(objects: impl Iterator<Item = &'a ObjectRef>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let keys: Vec<_> = objects.filter(|object| seen.insert(*object)).map(workload_key).collect();
    distinct_names(&keys)
}

pub(super) fn list(names: &[String]) -> String {
    abbreviated_sentence_list(names, MAX_NAMED_WORKLOADS)
}

/// Describes the worst symptom of a fault, and names what else is broken.
fn describe_faults(fault: Fault, first: &Hazard, others: &[&Hazard]) -> Statement {
    let lead = first.lead();
    let statement = problem_text::describe(lead);
    let mut sentences = Vec::new();

    let present = first.problems.iter().filter(|problem| problem.finding.is_present());
    let origins = present.clone().filter_map(|problem| problem.finding.origin.as_ref());
    let affected = origins.flat_map(|origin| &origin.workloads);
    let is_down = |workload: &&ObjectRef| {
        let mut problems = first.problems.iter();
        problems.any(|problem| problem.code == Code::WorkloadDown && problem.object == **workload)
    };
    let (down, affected): (Vec<_>, Vec<_>) =
        affected.filter(|workload| **workload != lead.subject).partition(is_down);
    let (down, affected) = (names_of(down.into_iter()), names_of(affected.into_iter()));
    if !down.is_empty() {
        let is = singular_or_plural(down.len(), "is", "are");
        sentences.push(format!("As a result, {} {is} down", list(&down)));
    }
    if !affected.is_empty() {
        let also = if lead.subject.is_workload() || !down.is_empty() { "also " } else { "" };
        sentences.push(format!("That {also}affects {}", list(&affected)));
    }

    let budgets = present.filter(|problem| problem.code == Code::PdbHoldsPods);
    let budgets = names_of(budgets.map(|problem| &problem.object)).len();
    if budgets > usize::from(lead.code == Code::PdbHoldsPods) {
        let block = singular_or_plural(budgets, "blocks", "block");
        sentences.push(format!("{} {block} drains now", pluralize(budgets, "PDB")));
    }

    let subjects = std::iter::once(&first).chain(others).map(|hazard| {
        if fault == Fault::NodeDown { &hazard.subject } else { &hazard.lead().subject }
    });
    if let [_, broken @ ..] = names_of(subjects).as_slice()
        && !broken.is_empty()
    {
        let is = singular_or_plural(broken.len(), "is", "are");
        let state = if fault == Fault::NodeDown { "NotReady" } else { "broken" };
        sentences.push(format!("{} {is} {state}, too", list(broken)));
    }
    statement.and_then(sentences)
}

fn describe_deadlock(hazard: &Hazard) -> Statement {
    let lead = hazard.lead();
    let names = Vec::from_iter(lead.culprits.iter().map(|it| it.name.clone()));
    let may = if lead.finding.certainty == Certainty::Certain { "" } else { "may " };
    let whose = singular_or_plural(names.len(), "its own", "each other's");
    let names = abbreviated_sentence_list(&names, 2);
    Statement::new(format!(
        "the webhooks of {names} {may}reject {whose} pods{}",
        describe_victims(hazard)
    ))
    .because(
        "those webhooks lose their last pod, and the API server admits no replacement without them",
    )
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
