//! Ready nodes whose heartbeats disagree with the time of the cluster: `clock-skewed`.

use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::Lease;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::origin::Fault;
use crate::document::phrasing::{describe_nodes, singular_or_plural};
use crate::document::seconds::DurationRange;
use crate::kubernetes::clock::{self, Skew};
use crate::kubernetes::leases::{self, NODE_LEASE_NAMESPACE};

use super::cause::RootCause;

pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    findings(facts.snapshot, facts.kubectl)
}

/// Returns a note for the nodes that are behind, and one for a node that is ahead.
pub(super) fn findings(snapshot: &Snapshot, kubectl: &CommandBuilder) -> Vec<Finding> {
    let (behind, ahead): (Vec<Skew<'_>>, Vec<Skew<'_>>) =
        clock::skews(snapshot).into_iter().partition(|skew| skew.seconds < 0);
    [behind, ahead].iter().filter_map(|skews| note(skews, kubectl)).collect()
}

fn note(skews: &[Skew<'_>], kubectl: &CommandBuilder) -> Option<Finding> {
    let worst = skews.iter().max_by_key(|skew| skew.seconds.abs())?;
    let names: Vec<String> = skews.iter().map(|skew| skew.node.to_owned()).collect();
    let (nodes, gap) = (describe_nodes(&names), describe_gap(worst));
    let message = if worst.seconds > 0 {
        format!("the clock of {nodes} is {gap} ahead, or the other nodes have just frozen")
    } else if skews.len() == 1 {
        format!("the clock of {nodes} is {gap} behind, or that node has just frozen")
    } else {
        format!("the clocks of {nodes} are up to {gap} behind, or those nodes have just frozen")
    };

    let object = object_ref("Node", "", worst.node);
    let is = singular_or_plural(skews.len(), "is", "are");
    let finding =
        new_finding(Code::ClockSkewed, Severity::Info, Certainty::Possible, object, message)
            .with_fact(format!("{nodes} {is} not marked as NotReady"))
            .with_consequence(
                "a wrong clock does no harm to elections, but a frozen node runs nothing",
            );
    Some(cause(worst, kubectl).link(finding, &[]))
}

/// Reports a Lease that has a leader only if the clock of its holder's node is behind.
pub(super) fn doubtful_leader(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    lease: &Lease,
    elector: &str,
) -> Option<Finding> {
    let skew = leases::may_have_frozen(snapshot, lease)?;
    let object = object_ref("Lease", &lease.metadata.namespace, &lease.metadata.name);
    let message = format!("{elector} may have no leader");
    let finding =
        new_finding(Code::LeaseStale, Severity::AtRisk, Certainty::Possible, object, message)
            .with_fact(format!("its lease is as old as the heartbeat of {}", skew.node))
            .with_fact(
                "a frozen node stays Ready for a minute, or longer without a controller manager",
            );
    Some(cause(&skew, kubectl).explain(finding, &[]))
}

fn cause(skew: &Skew<'_>, kubectl: &CommandBuilder) -> RootCause {
    let node = skew.node;
    let remedy = Remedy::new(format!(
        "check whether {node} still renews its Lease. If it does, correct its clock"
    ));
    let watch = ["get", "lease", node, "-n", NODE_LEASE_NAMESPACE, "-o", "yaml"];
    let remedy = remedy.with_command(kubectl.read_only_script(watch));
    let predicate = format!("has frozen, or its clock is {} behind", describe_gap(skew));
    RootCause::new(Fault::Clock, object_ref("Node", "", node), predicate, remedy)
}

fn describe_gap(skew: &Skew<'_>) -> String {
    DurationRange::format_seconds(skew.seconds.unsigned_abs().try_into().unwrap_or(u32::MAX))
}
