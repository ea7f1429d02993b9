//! Words a risk: its worst effect, its cause, and the workloads that share it.

use std::collections::BTreeSet;

use crate::document::audit::EventKind;
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::Certainty;
use crate::document::finding::ObjectRef;
use crate::document::origin::Fault;
use crate::document::phrasing::MAX_LISTED_NAMES;
use crate::document::phrasing::distinct_names;
use crate::document::phrasing::{abbreviated_sentence_list, singular_or_plural};
use crate::document::risk::Cause;
use crate::document::statement::{Detail, Statement};

use super::Hazard;
use super::causes::workload_key;
use super::problem_text;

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
    fn of(self, problem: &Problem) -> Option<String> {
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

/// The number of workloads from which a risk states what they share, and not its worst effect.
const MIN_SHARING_WORKLOADS: usize = 3;
/// The number of workloads that a risk names. The rest are counted.
const MAX_NAMED_WORKLOADS: usize = 12;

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
    statement.effect.insert_str(0, &describe_occasion(lead, occasion));
    if lead.code == Code::NotAssessed {
        return statement;
    }

    let mut names = names_of(
        hazards.iter().flat_map(|hazard| &hazard.problems).map(|problem| &problem.subject),
    );
    if let Some(mut shared) = describe_shared(hazards, occasion) {
        if lead.object != lead.subject {
            shared
                .details
                .push(("Worst case", format!("{} ({})", statement.effect, lead.subject.name)));
        }
        return Statement { others: list("Workloads", &names), ..shared };
    }
    if first.cause == Cause::WebhookDeadlock && names.len() > 1 {
        return Statement { others: list("Workloads", &names), ..statement };
    }
    if lead.code == Code::ServiceUnserved && first.cause == Cause::Other(lead.code) {
        names = names_of(
            hazards.iter().flat_map(|hazard| &hazard.problems).map(|problem| &problem.object),
        );
    }
    names.remove(0);
    // Each of these has its own cause, which a list of names would hide.
    let has_own_cause = matches!(lead.code, Code::RolloutStalls | Code::RolloutRejected)
        && others.iter().all(|hazard| {
            hazard.lead().finding.statement.as_ref().is_none_or(|own| own.why != statement.why)
        });
    if has_own_cause {
        statement.details.extend(
            others
                .iter()
                .take(MAX_LISTED_NAMES)
                .map(|hazard| ("Also", hazard.lead().message.clone())),
        );
    }
    let label = match first.cause {
        Cause::ControlPlaneLost => "Workloads",
        _ if others.is_empty() => "Also affected",
        _ if others.iter().any(|hazard| hazard.lead().node != lead.node)
            && matches!(occasion, Occasion::PerProblem(describe) if describe(lead).is_some()) =>
        {
            "Same cause, on this or another node"
        }
        _ => "Same cause",
    };
    Statement { others: list(label, &names), ..statement }
}

/// Returns each name once, with the namespace where two objects have the same name.
fn names_of<'a>(objects: impl Iterator<Item = &'a ObjectRef>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let keys: Vec<_> = objects.filter(|object| seen.insert(*object)).map(workload_key).collect();
    distinct_names(&keys)
}

fn list(label: &'static str, names: &[String]) -> Option<Detail> {
    (!names.is_empty()).then(|| (label, abbreviated_sentence_list(names, MAX_NAMED_WORKLOADS)))
}

/// States the outage that many workloads have in the same kind of event.
fn describe_shared(hazards: &[&Hazard], occasion: Occasion<'_>) -> Option<Statement> {
    let lead = hazards.first()?.lead();
    let in_event = hazards.iter().map(|hazard| {
        let mut problems = hazard.problems.iter().filter(|problem| !problem.finding.stays_up);
        // A single replica goes down in any event, also where another risk has that problem.
        problems
            .clone()
            .find(|problem| problem.event == lead.event)
            .or(problems.find(|_| lead.cause == Cause::OneReplica))
    });
    let outages: Vec<&Problem> = in_event.collect::<Option<_>>()?;
    if outages.len() < MIN_SHARING_WORKLOADS {
        return None;
    }

    let when = match (lead.event, occasion) {
        (EventKind::CurrentState, _) => return None,
        _ if occasion.of(lead).is_none() => "",
        (_, Occasion::One(event)) => &format!(" {event}"),
        (EventKind::Drain, _) => " if their node is drained",
        (EventKind::NodeFailure, _) => " if their node fails",
        (EventKind::Rollout, _) => " in a rollout",
    };
    let why = match lead.cause {
        Cause::OneReplica => "each has one replica",
        Cause::SharedNode => "each runs all its replicas on one node",
        Cause::RolloutStrategy => "each stops all its old pods before a new one is Ready",
        Cause::NeedsFencing => problem_text::UNCONFIRMED_STOP,
        _ => return None,
    };
    let durations: Option<Vec<_>> = outages
        .iter()
        .map(
            |problem| {
                if problem.event == lead.event { problem.finding.harm.downtime } else { None }
            },
        )
        .collect();
    let (verb, period) = match durations.into_iter().flatten().max() {
        _ if lead.cause == Cause::NeedsFencing => ("stay", ", until you act".to_owned()),
        Some(longest) => ("go", format!(". The longest outage is {}", longest.format_long())),
        None => ("go", String::new()),
    };
    let may = if outages.iter().all(|problem| problem.finding.certainty == Certainty::Certain) {
        ""
    } else {
        "up to "
    };
    Some(
        Statement::new(format!("{may}{} workloads {verb} down{when}{period}", hazards.len()))
            .because(why),
    )
}

/// Describes the worst symptom of a fault, and names what else is broken.
fn describe_faults(fault: Fault, first: &Hazard, others: &[&Hazard]) -> Statement {
    let lead = first.lead();
    let mut statement = problem_text::describe(lead);
    let present = first.problems.iter().filter(|problem| problem.finding.is_present());
    let origins = present.clone().filter_map(|problem| problem.finding.origin.as_ref());
    let affected =
        origins.flat_map(|origin| &origin.workloads).filter(|workload| **workload != lead.subject);
    statement.others = list(
        if lead.subject.is_workload() { "The cause also affects" } else { "Workloads" },
        &names_of(affected),
    );

    let label = if fault == Fault::NodeDown { "Also NotReady" } else { "Also broken" };
    if let Some(broken) = list(
        label,
        &names_of(std::iter::once(&first).chain(others).map(|hazard| &hazard.lead().subject))[1..],
    ) {
        statement.details.extend(statement.others.replace(broken));
    }
    let budgets = names_of(
        present.filter(|problem| problem.code == Code::PdbHoldsPods).map(|problem| &problem.object),
    );
    if budgets.len() > usize::from(lead.code == Code::PdbHoldsPods) {
        statement.details.extend(list("PDBs that block drains now", &budgets));
    }
    statement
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
