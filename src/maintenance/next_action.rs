//! Chooses the next action of `drain --exec`, from the recorded phases and the current nodes.

use std::time::Duration;

use crate::cluster::objects::HasUid;
use crate::cluster::objects::Node;
use crate::maintenance::records::progress::{NodePhase, NodeProgress};

/// The time for which a node must stay Ready, if it is unknown whether its work reboots it. The node
/// controller notices a silent kubelet after 50 s (`--node-monitor-grace-period`).
const REBOOT_WATCH: Duration = Duration::from_mins(1);

/// The time for which a node must lack nothing. A pod without a probe is Ready until it crashes.
const RECOVERY_WATCH: Duration = Duration::from_secs(5);

/// The event that ends the work on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WorkEnd {
    Exit,
    Reboot,
    Replacement,
    /// A reboot, or a minute without any sign of one.
    PossibleReboot,
}

/// The state of a node, compared with its recorded UID and boot ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeChange {
    Unchanged,
    Rebooted,
    /// Another node has its name.
    Recreated,
    Deleted,
}

impl NodeChange {
    pub(crate) fn between(recorded: &NodeProgress, node: Option<&Node>) -> Self {
        let Some(node) = node else { return Self::Deleted };
        let boot_id = &node.status.node_info.boot_id;
        if node.uid() != recorded.uid {
            Self::Recreated
        } else if !boot_id.is_empty() && *boot_id != recorded.boot_id {
            Self::Rebooted
        } else {
            Self::Unchanged
        }
    }

    pub(crate) fn is_removal(self) -> bool {
        matches!(self, Self::Recreated | Self::Deleted)
    }
}

/// The current facts about one node of a step.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NodeFacts {
    pub change: NodeChange,
    /// The time for which it was seen Ready since its work; `None` if it is not Ready.
    pub ready_for: Option<Duration>,
    /// Whether this process has drained it, and it is still cordoned.
    pub is_drained: bool,
    /// Whether there is a new Ready node for each removed node of the step.
    pub has_replacement: bool,
    /// Whether its command failed after it had rebooted.
    pub failed_after_reboot: bool,
    /// Whether its kubelet has reported since the work ended.
    pub is_alive: bool,
    /// Whether this process has lifted the cordons of the step.
    pub is_uncordoned: bool,
    /// The time for which its DaemonSets and devices have been back; `None` if one is missing.
    pub recovered_for: Option<Duration>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct WorkRules {
    pub end: WorkEnd,
    /// Whether a person does the work, and so can be asked again.
    pub is_manual: bool,
    /// The time to wait for an effect of work whose result is unknown.
    pub grace: Duration,
}

/// An action for one node. A step takes the lowest action of its nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NextAction {
    /// Leaves out a node that was deleted before its work.
    Skip,
    Enter(NodePhase),
    /// Stops the run, because only the user can tell whether the work was done.
    StopUnsure,
    /// Stops the run, because the user's own test has failed.
    StopFailed,
    Work,
    Wait(NodeEvent),
    /// Drains the nodes. A resumed step first waits for its other nodes, which would count as failed.
    Drain,
    /// Comes before the wait for a node's DaemonSets, because an operator may need a pod there.
    Uncordon,
    /// Waits for the workloads of the nodes, and undoes the preparation.
    Settle,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NodeEvent {
    Reboot,
    PossibleReboot,
    Ready,
    Deletion,
    Replacement,
    Heartbeat,
    /// The node has its DaemonSets and its devices again.
    Recovery,
}

/// Returns whether all finished nodes must work before an action. `None` begins a step or ends the run.
pub(crate) fn needs_finished_nodes(action: Option<NextAction>) -> bool {
    matches!(action, None | Some(NextAction::Drain | NextAction::Work))
}

pub(crate) fn choose(phase: NodePhase, node: NodeFacts, rules: WorkRules) -> NextAction {
    let has_rebooted = matches!(node.change, NodeChange::Rebooted | NodeChange::Recreated);
    let (has_effect, effect) = match rules.end {
        WorkEnd::Exit => (false, None),
        WorkEnd::Reboot | WorkEnd::PossibleReboot => (has_rebooted, Some(NodeEvent::Reboot)),
        WorkEnd::Replacement => (node.change.is_removal(), Some(NodeEvent::Deletion)),
    };

    match phase {
        NodePhase::Prepare | NodePhase::Drain if node.change.is_removal() => NextAction::Skip,
        NodePhase::Drain if node.is_drained => NextAction::Work,
        NodePhase::Prepare | NodePhase::Drain => NextAction::Drain,
        NodePhase::Failed if node.failed_after_reboot => NextAction::StopFailed,
        NodePhase::Work | NodePhase::Failed if has_effect => NextAction::Enter(NodePhase::Return),
        NodePhase::Work | NodePhase::Failed => match (effect, node.ready_for) {
            (Some(effect), None) => NextAction::Wait(effect),
            _ if phase == NodePhase::Failed || rules.is_manual => {
                NextAction::Enter(NodePhase::Prepare)
            }
            (Some(effect), Some(time)) if time < rules.grace => NextAction::Wait(effect),
            _ => NextAction::StopUnsure,
        },
        NodePhase::Return => awaited_event(node, rules.end, has_effect)
            .map_or(NextAction::Enter(NodePhase::Settle), NextAction::Wait),
        NodePhase::Settle if !node.is_uncordoned => NextAction::Uncordon,
        NodePhase::Settle if node.recovered_for < Some(RECOVERY_WATCH) => {
            NextAction::Wait(NodeEvent::Recovery)
        }
        NodePhase::Settle => NextAction::Settle,
    }
}

/// Returns the event that a node still needs after its command has succeeded.
fn awaited_event(node: NodeFacts, end: WorkEnd, has_effect: bool) -> Option<NodeEvent> {
    match end {
        WorkEnd::Replacement if !has_effect => Some(NodeEvent::Deletion),
        WorkEnd::Replacement if node.has_replacement => None,
        WorkEnd::Replacement => Some(NodeEvent::Replacement),
        WorkEnd::Exit if node.change == NodeChange::Deleted => None,
        WorkEnd::Reboot if !has_effect => Some(NodeEvent::Reboot),
        _ if node.ready_for.is_none() => Some(NodeEvent::Ready),
        WorkEnd::PossibleReboot if !has_effect && node.ready_for < Some(REBOOT_WATCH) => {
            Some(NodeEvent::PossibleReboot)
        }
        _ if !node.is_alive => Some(NodeEvent::Heartbeat),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::NextAction::{Enter, Skip, StopUnsure, Wait};
    use super::NodeChange::{Deleted, Rebooted, Recreated, Unchanged};
    use super::NodePhase::{Drain, Failed, Prepare, Return, Settle, Work};
    use super::WorkEnd::{Exit, PossibleReboot, Reboot, Replacement};
    use super::*;

    const RULES: WorkRules =
        WorkRules { end: Reboot, is_manual: false, grace: Duration::from_mins(2) };
    const NODE: NodeFacts = NodeFacts {
        change: Unchanged,
        ready_for: Some(Duration::ZERO),
        is_drained: false,
        has_replacement: false,
        failed_after_reboot: false,
        is_alive: true,
        is_uncordoned: true,
        recovered_for: Some(Duration::MAX),
    };

    #[test]
    fn a_node_is_back_only_when_it_works_as_before() {
        let rebooted = NodeFacts { change: Rebooted, ..NODE };
        let recovered_for = |seconds: Option<u64>| NodeFacts {
            recovered_for: seconds.map(Duration::from_secs),
            ..rebooted
        };
        for (end, phase, node, expected) in [
            (Exit, Return, NodeFacts { is_alive: false, ..NODE }, Wait(NodeEvent::Heartbeat)),
            (Reboot, Return, NodeFacts { is_alive: false, ..rebooted }, Wait(NodeEvent::Heartbeat)),
            (Exit, Return, NodeFacts { is_alive: false, change: Deleted, ..NODE }, Enter(Settle)),
            (
                Reboot,
                Settle,
                NodeFacts { is_uncordoned: false, ..recovered_for(None) },
                NextAction::Uncordon,
            ),
            (Reboot, Settle, recovered_for(None), Wait(NodeEvent::Recovery)),
            (Reboot, Settle, recovered_for(Some(4)), Wait(NodeEvent::Recovery)),
            (Reboot, Settle, recovered_for(Some(5)), NextAction::Settle),
            (
                Reboot,
                Failed,
                NodeFacts { failed_after_reboot: true, ..rebooted },
                NextAction::StopFailed,
            ),
        ] {
            assert_eq!(
                choose(phase, node, WorkRules { end, ..RULES }),
                expected,
                "{phase:?} {node:?}"
            );
        }
    }

    #[test]
    fn a_failed_finished_node_holds_only_what_takes_a_node_down_and_the_end() {
        let held = [None, Some(NextAction::Drain), Some(NextAction::Work)];
        let free = [NextAction::Uncordon, NextAction::Settle, Wait(NodeEvent::Reboot)].map(Some);
        assert_eq!(held.map(needs_finished_nodes), [true; 3]);
        assert_eq!(free.map(needs_finished_nodes), [false; 3]);
    }

    #[test]
    fn a_node_is_compared_by_its_uid_and_boot_id() {
        let recorded =
            NodeProgress { uid: "first".into(), boot_id: "old".into(), ..NodeProgress::default() };
        assert_eq!(NodeChange::between(&recorded, None), Deleted);
        for (uid, boot_id, expected) in [
            ("first", "old", Unchanged),
            ("first", "", Unchanged),
            ("first", "new", Rebooted),
            ("second", "new", Recreated),
        ] {
            let mut node = Node::default();
            node.metadata.uid = uid.into();
            node.status.node_info.boot_id = boot_id.into();
            assert_eq!(NodeChange::between(&recorded, Some(&node)), expected, "{uid} {boot_id}");
        }
    }

    #[test]
    fn the_action_follows_from_the_phase_and_the_node() {
        for (end, phase, change, ready_seconds, expected) in [
            (Reboot, Prepare, Unchanged, Some(0), NextAction::Drain),
            (Reboot, Drain, Rebooted, Some(0), NextAction::Drain),
            (Reboot, Prepare, Deleted, None, Skip),
            (Replacement, Drain, Recreated, Some(0), Skip),
            (Reboot, Work, Rebooted, Some(0), Enter(Return)),
            (Reboot, Work, Unchanged, None, Wait(NodeEvent::Reboot)),
            (Reboot, Work, Unchanged, Some(119), Wait(NodeEvent::Reboot)),
            (Reboot, Work, Unchanged, Some(120), StopUnsure),
            (PossibleReboot, Work, Unchanged, Some(120), StopUnsure),
            (Exit, Work, Rebooted, Some(0), StopUnsure),
            (Replacement, Work, Rebooted, Some(120), StopUnsure),
            (Replacement, Work, Deleted, None, Enter(Return)),
            (Reboot, Failed, Unchanged, Some(0), Enter(Prepare)),
            (Reboot, Failed, Unchanged, None, Wait(NodeEvent::Reboot)),
            (Reboot, Failed, Rebooted, Some(0), Enter(Return)),
            (Exit, Failed, Rebooted, Some(0), Enter(Prepare)),
            (Reboot, Return, Unchanged, Some(900), Wait(NodeEvent::Reboot)),
            (Reboot, Return, Deleted, None, Wait(NodeEvent::Reboot)),
            (Reboot, Return, Rebooted, None, Wait(NodeEvent::Ready)),
            (Reboot, Return, Rebooted, Some(0), Enter(Settle)),
            (Reboot, Return, Recreated, Some(0), Enter(Settle)),
            (Exit, Return, Unchanged, None, Wait(NodeEvent::Ready)),
            (Exit, Return, Unchanged, Some(0), Enter(Settle)),
            (Exit, Return, Deleted, None, Enter(Settle)),
            (PossibleReboot, Return, Unchanged, Some(59), Wait(NodeEvent::PossibleReboot)),
            (PossibleReboot, Return, Unchanged, Some(60), Enter(Settle)),
            (PossibleReboot, Return, Rebooted, Some(0), Enter(Settle)),
            (Replacement, Return, Rebooted, Some(0), Wait(NodeEvent::Deletion)),
            (Replacement, Return, Deleted, None, Wait(NodeEvent::Replacement)),
            (Reboot, Settle, Rebooted, Some(0), NextAction::Settle),
        ] {
            let node =
                NodeFacts { change, ready_for: ready_seconds.map(Duration::from_secs), ..NODE };
            assert_eq!(
                choose(phase, node, WorkRules { end, ..RULES }),
                expected,
                "{end:?} {phase:?} {node:?}"
            );
        }
    }

    #[test]
    fn only_a_node_that_was_just_drained_gets_its_work() {
        for phase in [Prepare, Drain, Work, Failed, Return, Settle] {
            let action = choose(phase, NodeFacts { is_drained: true, ..NODE }, RULES);
            assert_eq!(action == NextAction::Work, phase == Drain);
        }
    }

    #[test]
    fn a_person_is_asked_again() {
        assert_eq!(choose(Work, NODE, WorkRules { is_manual: true, ..RULES }), Enter(Prepare));
    }

    #[test]
    fn a_ready_replacement_ends_the_wait() {
        let node = NodeFacts { change: Deleted, ready_for: None, has_replacement: true, ..NODE };
        assert_eq!(choose(Return, node, WorkRules { end: Replacement, ..RULES }), Enter(Settle));
    }
}
