//! Words one problem: what a user notices, and why it happens.

use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::Certainty;
use crate::document::harm::HarmClass;
use crate::document::phrasing::{MAX_LISTED_NAMES, join_clauses};
use crate::document::risk::Cause;
use crate::document::statement::Statement;

pub(super) const UNCONFIRMED_STOP: &str =
    "the old pod stays Terminating on the dead node, and its replacement waits for it";

/// The codes whose message names only a change or a fault. Their `consequence` is what users notice.
const CODES_WITH_CONSEQUENCE: [Code; 17] = [
    Code::AccessLost,
    Code::ChangeDeletes,
    Code::ChangeNotSimulated,
    Code::ClientsCutOff,
    Code::EtcdQuorumAtEdge,
    Code::EtcdQuorumLost,
    Code::JobInterrupted,
    Code::LeaseHolderGone,
    Code::LeaseMissing,
    Code::LeaseStale,
    Code::LocalData,
    Code::PdbOverlap,
    Code::ReplicasLowered,
    Code::RolloutSharesVolume,
    Code::SecretChanges,
    Code::ServiceLosesEndpoints,
    Code::ToleratesEverything,
];

/// Describes a problem without its event. A finding without a statement of its own keeps its
/// message as the effect, and its evidence stands in for an unknown cause.
pub(super) fn describe(problem: &Problem) -> Statement {
    let finding = &problem.finding;
    let mut statement = state_effect(problem);
    statement.effect = finding.qualify(&statement.effect);
    if CODES_WITH_CONSEQUENCE.contains(&problem.code) && !finding.consequence.is_empty() {
        statement.effect = join_clauses(&[statement.effect, finding.consequence.clone()]);
    }
    if statement.why.is_none() {
        statement.why = state_cause(problem).or_else(|| join_evidence(problem));
    }
    statement
}

/// Returns whether its effect is worded as rejected requests, and so does not name the webhook.
pub(super) fn is_rejection(problem: &Problem) -> bool {
    problem.code == Code::WebhookUnserved && problem.finding.statement.is_some()
}

fn state_effect(problem: &Problem) -> Statement {
    let (finding, name) = (&problem.finding, &problem.subject.name);
    if let Some(statement) = &finding.statement {
        let mut statement = (**statement).clone();
        if let Some(part) = problem.platform
            && matches!(problem.cause, Cause::NoRoom | Cause::VolumePinned)
            && !finding.stays_up
        {
            statement.effect.push_str(&format!(". During that time, {}", part.without_duration));
        }
        return statement;
    }

    let is_certain = finding.certainty == Certainty::Certain;
    if let Some(part) = problem.platform {
        // GPUStack serves again only long after its pod is Ready, so the pod's outage would mislead.
        if finding.harm.class == HarmClass::Platform && problem.event != EventKind::NodeFailure {
            let goes = if is_certain { "goes" } else { "may go" };
            return Statement::new(format!("{name} {goes} down, so {}", part.with_duration));
        }
        return Statement::new(format!(
            "{}. During that time, {}",
            problem.message, part.without_duration
        ));
    }
    match problem.code {
        Code::PdbNeverAllows if is_certain => {
            Statement::new(format!("a drain hangs on any node that runs {name}"))
                .because(&problem.message)
        }
        Code::DrainRefused => {
            Statement::new("the drain ends before its first eviction").because(&problem.message)
        }
        Code::PdbBlocksDrain => {
            let is = if is_certain { "is" } else { "may be" };
            Statement::new(format!("the eviction of {name} {is} blocked")).because(&problem.message)
        }
        _ => Statement::new(&problem.message),
    }
}

fn state_cause(problem: &Problem) -> Option<String> {
    let (name, weakness) = (&problem.subject.name, describe_weakness(problem));
    if is_rejection(problem) {
        return Some(format!(
            "the webhook of {name} {}",
            weakness.as_deref().unwrap_or("has no Ready pod then")
        ));
    }
    let general = match problem.code {
        Code::ReplicasShareNode => {
            Some("the scheduler put them together, and never moves a running pod")
        }
        Code::NodeNotReady => Some("its kubelet does not report that it is Ready"),
        Code::UnmanagedPod => Some("no Deployment, StatefulSet or other controller owns the pod"),
        Code::QuorumLost => {
            Some("a majority of its pods has to stay Ready, and too many stop together")
        }
        _ => None,
    };
    if let Some(why) = general {
        return Some(why.to_owned());
    }
    // The catalog says what a restart does to this application.
    if problem.code == Code::ReplicaNeverReady && problem.object.kind == "Pod" {
        return Some(problem.finding.consequence.clone());
    }
    if problem.cause == Cause::NeedsFencing {
        return Some(UNCONFIRMED_STOP.to_owned());
    }
    let is_named = problem.object == problem.subject
        && problem.platform.is_none()
        && problem.finding.effect.is_none()
        && problem.finding.condition.is_none();
    Some(format!("{} {}", if is_named { "it" } else { name }, weakness?))
}

/// Says what makes the workload vulnerable, in words that follow its name.
fn describe_weakness(problem: &Problem) -> Option<String> {
    let is_own = problem.object == problem.subject;
    Some(match (problem.cause, problem.event) {
        (Cause::OneReplica, EventKind::Rollout) => {
            "has one replica, which stops before the new one is Ready".to_owned()
        }
        (Cause::OneReplica, _) => match &problem.pod_node {
            Some(node) => format!("has one replica, on {node}"),
            None => "has one replica".to_owned(),
        },
        (_, EventKind::CurrentState) => return None,
        (Cause::SharedNode, _) => format!(
            "runs all its replicas on {}",
            problem.pod_node.as_deref().unwrap_or("one node")
        ),
        (Cause::SharedDomain, _) => "runs all its replicas on these nodes".to_owned(),
        (Cause::RolloutStrategy | Cause::WorkerRollout, _) => {
            "stops all its old pods before a new one is Ready".to_owned()
        }
        // Their evidence says what the other nodes lack.
        (Cause::NoRoom, _) if problem.code == Code::JobInterrupted => return None,
        (Cause::NoRoom, EventKind::NodeFailure) if is_own => return None,
        (Cause::NoRoom, _) if problem.finding.certainty == Certainty::Certain => {
            "fits on no other node".to_owned()
        }
        (Cause::NoRoom, _) => {
            "may not fit on another node, depending on where the other evicted pods go".to_owned()
        }
        (Cause::VolumePinned, _) => "has a volume that no other node with room can use".to_owned(),
        (Cause::SpreadCountsFailedNode, _) => {
            "has a spread constraint that also counts dead nodes, so its new pod stays Pending"
                .to_owned()
        }
        (Cause::Other(Code::FailureOutage | Code::ReplicasNotReady), EventKind::NodeFailure) => {
            "has no Ready replica on another node".to_owned()
        }
        _ => return None,
    })
}

fn join_evidence(problem: &Problem) -> Option<String> {
    let message = problem.message.to_lowercase();
    let new =
        problem.finding.evidence.iter().filter(|fact| !message.contains(&fact.to_lowercase()));
    let facts: Vec<String> = new.take(MAX_LISTED_NAMES).cloned().collect();
    (!facts.is_empty()).then(|| join_clauses(&facts))
}
