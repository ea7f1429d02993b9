//! Words what several workloads of one risk have in common. Each sentence is true of every workload
//! that it names.

use super::Hazard;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::Certainty;
use crate::document::outcome::BLOCKING_CODES;
use crate::document::phrasing::{MAX_LISTED_NAMES, singular_or_plural};
use crate::document::risk::Cause;
use crate::document::statement::Statement;

use super::problem_text::UNCONFIRMED_STOP;
use super::text::{Occasion, describe_occasion, list, names_of};

/// The effect of a problem on its own workload.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    GoesDown,
    StaysDown,
    HasNoStandby,
    StaysPending,
    LosesReplicas,
    SharesNode,
    BlocksDrain,
    LosesData,
    /// Only its code tells what it is.
    Other(Code),
}

impl Effect {
    fn of(problem: &Problem) -> Self {
        match problem.code {
            Code::LeaderWithoutStandby => Self::HasNoStandby,
            Code::ReplicasShareNode => Self::SharesNode,
            Code::LocalData => Self::LosesData,
            Code::ReplacementPending | Code::GpuCapacityShort | Code::VolumePinned => {
                Self::StaysPending
            }
            Code::FailureFewerReplicas => Self::LosesReplicas,
            Code::FailureStaysDown => Self::StaysDown,
            Code::SingleReplica
            | Code::FailureOutage
            | Code::BelowHaReplicas
            | Code::WebhookUnserved
            | Code::ConversionWebhookUnserved
            | Code::ApiServiceUnserved => Self::GoesDown,
            Code::NodeNotResponding if problem.event == EventKind::NodeFailure => {
                Self::Other(problem.code)
            }
            code if BLOCKING_CODES.contains(&code) || code == Code::PdbNeverAllows => {
                Self::BlocksDrain
            }
            code => Self::Other(code),
        }
    }

    /// Returns the predicate for one workload, and that for several or after "may".
    const fn predicates(self) -> (&'static str, &'static str) {
        match self {
            Self::GoesDown => ("goes down", "go down"),
            Self::StaysDown => ("stays down", "stay down"),
            Self::HasNoStandby => ("has no standby to take over", "have no standby to take over"),
            Self::StaysPending => ("gets a Pending pod", "get Pending pods"),
            Self::LosesReplicas => ("loses replicas", "lose replicas"),
            Self::SharesNode => {
                ("has several replicas on one node", "have several replicas on one node")
            }
            Self::BlocksDrain => ("blocks a drain", "block a drain"),
            Self::LosesData => ("loses data", "lose data"),
            Self::Other(_) => ("has the same risk", "have the same risk"),
        }
    }
}

fn is_alike(one: &Problem, other: &Problem) -> bool {
    // A view reports a single replica as it is, and means the failure of its node.
    let event = |problem: &Problem| match problem.event {
        EventKind::CurrentState => EventKind::NodeFailure,
        event => event,
    };
    // A single replica goes down with its node, whether that is drained or fails.
    let is_single = |problem: &Problem| {
        problem.cause == Cause::OneReplica && problem.event != EventKind::Rollout
    };
    Effect::of(one) == Effect::of(other)
        && (event(one) == event(other)
            || Effect::of(one) == Effect::GoesDown && is_single(one) && is_single(other))
}

/// Returns the problem of a hazard that is like the first of its risk, or else its worst.
pub(super) fn closest_problem<'h>(hazard: &'h Hazard, lead: &Problem) -> &'h Problem {
    hazard.problems.iter().find(|problem| is_alike(problem, lead)).unwrap_or(hazard.lead())
}

/// Says what happens to the workloads of some problems that are alike.
fn describe_effect(problems: &[&Problem], occasion: Occasion<'_>) -> String {
    let (lead, names) = (problems[0], names_of(problems.iter().map(|problem| &problem.subject)));
    let (effect, count) = (Effect::of(lead), names.len());
    let (one, several) = effect.predicates();
    let is_certain = problems.iter().all(|problem| problem.finding.certainty == Certainty::Certain);
    let predicate = match effect {
        _ if is_certain => singular_or_plural(count, one, several).to_owned(),
        Effect::Other(_) => singular_or_plural(count, one, several).to_owned(),
        _ => format!("may {several}"),
    };

    let its = singular_or_plural(count, "its", "their");
    let when = match (lead.event, occasion) {
        _ if matches!(effect, Effect::SharesNode | Effect::BlocksDrain | Effect::Other(_)) => {
            String::new()
        }
        (EventKind::CurrentState, _) => format!(" if {its} node fails"),
        _ if occasion.of(lead).is_none() => String::new(),
        (_, Occasion::One(event)) => format!(" {event}"),
        (EventKind::Drain, _) => format!(" if {its} node is drained"),
        (EventKind::NodeFailure, _) => format!(" if {its} node fails"),
        (EventKind::Rollout, _) => " in a rollout".to_owned(),
    };
    format!("{} {predicate}{when}", list(&names))
}

/// States the effect that other workloads share with the first, and removes them from `others`.
/// Returns `None` if there are none, or if the first has more to say.
pub(super) fn describe_together<'p>(
    lead: &'p Problem,
    others: &mut Vec<&'p Problem>,
    occasion: Occasion<'_>,
) -> Option<Statement> {
    let why = match lead.cause {
        Cause::OneReplica => "each has one replica",
        Cause::SharedNode if Effect::of(lead) != Effect::SharesNode => {
            "each runs all its replicas on one node"
        }
        Cause::RolloutStrategy => "each stops all its old pods before a new one is Ready",
        Cause::NeedsFencing => UNCONFIRMED_STOP,
        _ => return None,
    };
    let finding = &lead.finding;
    let is_plain = lead.object == lead.subject
        && lead.platform.is_none()
        && finding.effect.is_none()
        && finding.condition.is_none()
        && !matches!(Effect::of(lead), Effect::Other(_));
    if !is_plain || !others.iter().any(|other| is_alike(lead, other)) {
        return None;
    }

    let alike = others.extract_if(.., |other| is_alike(lead, other));
    let all: Vec<&Problem> = std::iter::once(lead).chain(alike).collect();
    let mut effect = describe_effect(&all, occasion);
    let durations: Option<Vec<_>> = all
        .iter()
        .map(
            |problem| {
                if problem.event == lead.event { problem.finding.harm.downtime } else { None }
            },
        )
        .collect();
    match (Effect::of(lead), durations.into_iter().flatten().max()) {
        (Effect::StaysDown, _) if lead.cause == Cause::NeedsFencing => {
            effect.push_str(", until you act")
        }
        (Effect::GoesDown, Some(longest)) => {
            effect.push_str(&format!(". The longest outage lasts {}", longest.format_long()));
        }
        _ => {}
    }
    Some(Statement::new(effect).because(why))
}

/// Returns a sentence for each kind of effect that the other workloads of a risk have.
pub(super) fn describe_others(
    lead: &Problem,
    others: &[&Problem],
    occasion: Occasion<'_>,
) -> Vec<String> {
    // A rollout that stalls for another reason needs its own message.
    let has_own_cause = |problem: &Problem| {
        let why =
            |problem: &Problem| problem.finding.statement.as_ref().and_then(|own| own.why.clone());
        matches!(problem.code, Code::RolloutStalls | Code::RolloutRejected)
            && (why(lead).is_none() || why(problem) != why(lead))
    };
    let mut groups: Vec<Vec<&Problem>> = Vec::new();
    for other in others {
        let fits = |first| is_alike(first, other) && has_own_cause(first) == has_own_cause(other);
        match groups.iter_mut().find(|group| fits(group[0])) {
            Some(group) => group.push(other),
            None => groups.push(vec![other]),
        }
    }

    let mut sentences = Vec::new();
    for group in groups {
        let is_unlike_lead =
            matches!(Effect::of(group[0]), Effect::Other(code) if code != lead.code);
        if !is_unlike_lead && !has_own_cause(group[0]) {
            let effect = describe_effect(&group, occasion);
            let is_same_risk = matches!(Effect::of(group[0]), Effect::Other(_));
            sentences.push(if is_same_risk {
                effect
            } else {
                format!("For the same reason, {effect}")
            });
            continue;
        }

        let (named, rest) = group.split_at(group.len().min(MAX_LISTED_NAMES));
        sentences.extend(
            named.iter().map(|own| format!("{}{}", describe_occasion(own, occasion), own.message)),
        );
        if !rest.is_empty() {
            let names = names_of(rest.iter().map(|problem| &problem.subject));
            sentences.push(format!("-o wide has the findings of {}", list(&names)));
        }
    }
    sentences
}
