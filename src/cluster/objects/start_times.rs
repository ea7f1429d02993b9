//! The times at which a pod passed the stages of its start.
//!
//! The API writes them inside the conditions and container statuses. Those lists are otherwise
//! equal in many pods and are interned, so the times are split off when a pod is read, and put back
//! when it is written.

use std::fmt;
use std::marker::PhantomData;
use std::num::NonZeroU32;

use compact_str::CompactString;
use jiff::Timestamp;
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::cluster::shared::Shared;
use crate::text::quoted::Quoted;

use super::slim::slim;
use super::{
    Condition, ContainerExit, ContainerState, ContainerStatus, ContainerWaiting, ResourceList,
    ResourceRequirements, RunTimes, Time,
};

/// The newtype name by which the protobuf reader recognizes a list with times in it.
pub(crate) const TIMED_LIST_MARKER: &str = "Timed";

/// Seconds since the Unix epoch, in four bytes because every pod has several.
pub type UnixSeconds = Option<NonZeroU32>;

/// When a pod last passed each stage of its start. A stage that it has not passed has no time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct StartTimes {
    pub scheduled: UnixSeconds,
    /// When the last of its containers started.
    pub containers_started: UnixSeconds,
    pub containers_ready: UnixSeconds,
    pub ready: UnixSeconds,
    /// Since when it is not Ready, or cannot be scheduled. Older snapshots lack it.
    pub unready: UnixSeconds,
}

impl StartTimes {
    fn slot_for_condition(&mut self, kind: &str, status: &str) -> Option<&mut UnixSeconds> {
        match kind {
            "PodScheduled" | "Ready" if status == "False" => Some(&mut self.unready),
            _ if status != "True" => None,
            "PodScheduled" => Some(&mut self.scheduled),
            "ContainersReady" => Some(&mut self.containers_ready),
            "Ready" => Some(&mut self.ready),
            _ => None,
        }
    }

    fn record(&mut self, kind: &str, status: &str, time: Time) {
        if let Some(stage) = self.slot_for_condition(kind, status) {
            *stage = to_second(time);
        }
    }
}

fn to_second(time: Time) -> UnixSeconds {
    NonZeroU32::new(u32::try_from(time.get()?.as_second()).ok()?)
}

fn to_time(second: UnixSeconds) -> Time {
    let time = second.and_then(|second| Timestamp::from_second(second.get().into()).ok());
    time.map(Time::from).unwrap_or_default()
}

slim! {
    /// A condition with the time of its last change.
    struct WrittenCondition {
        kind as "type": Shared<String>,
        status: Shared<String>,
        reason: Shared<String>,
        message: Shared<Quoted>,
        last_transition_time: Time,
    }

    /// The fields of a condition that are needed to record its time.
    struct ConditionTime {
        kind as "type": CompactString,
        status: CompactString,
        last_transition_time: Time,
    }

    /// A container's status in its serialized form.
    struct WrittenContainer {
        name: String,
        ready: bool,
        restart_count: i64,
        state: WrittenState,
        last_state: WrittenState,
        started: Option<bool>,
        resources: Option<ResourceRequirements>,
        allocated_resources: Shared<ResourceList>,
    }

    /// The fields of a container's status that are needed to record its time.
    struct ContainerTime {
        state: WrittenState,
        last_state: WrittenState,
    }

    /// A container's state in its serialized form.
    struct WrittenState {
        waiting: Option<ContainerWaiting>,
        running: ContainerRunning,
        terminated: Option<WrittenExit>,
    }

    /// The end of a container's run in its serialized form.
    struct WrittenExit {
        exit_code: i64,
        reason: CompactString,
        started_at: Time,
        finished_at: Time,
    }

    /// The state of a running container.
    struct ContainerRunning {
        started_at: Time,
    }
}

/// A pod's conditions, and their times.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct TimedConditions {
    pub list: Shared<Vec<Condition>>,
    pub times: StartTimes,
}

/// A pod's container statuses, and the time at which the last container started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct TimedContainers {
    pub list: Shared<Vec<ContainerStatus>>,
    pub started: UnixSeconds,
}

/// A list that is split into a shared part and times.
trait TimedList: Sized {
    /// Reads the list in one pass, from JSON or YAML.
    fn from_text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error>;

    /// Reads the list from protobuf, which passes it twice so that the decode cache can supply the
    /// shared part.
    fn from_protobuf<'de, A: SeqAccess<'de>>(passes: A) -> Result<Self, A::Error>;
}

impl TimedList for TimedConditions {
    fn from_text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let written = Vec::<WrittenCondition>::deserialize(deserializer)?;
        let mut times = StartTimes::default();
        let mut list = Vec::with_capacity(written.len());
        for WrittenCondition { kind, status, reason, message, last_transition_time } in written {
            times.record(&kind, &status, last_transition_time);
            list.push(Condition { kind, status, reason, message });
        }
        Ok(Self { list: list.into(), times })
    }

    fn from_protobuf<'de, A: SeqAccess<'de>>(mut passes: A) -> Result<Self, A::Error> {
        let list = passes.next_element()?.unwrap_or_default();
        let mut times = StartTimes::default();
        for condition in passes.next_element::<Vec<ConditionTime>>()?.unwrap_or_default() {
            times.record(&condition.kind, &condition.status, condition.last_transition_time);
        }
        Ok(Self { list, times })
    }
}

fn last_start<'a>(states: impl Iterator<Item = &'a WrittenState>) -> UnixSeconds {
    states.filter_map(|state| to_second(state.running.started_at)).max()
}

impl WrittenState {
    fn new(state: &ContainerState, times: &RunTimes) -> Self {
        let terminated = state.terminated.as_ref().map(|exit| WrittenExit {
            exit_code: exit.exit_code,
            reason: exit.reason.as_str().into(),
            started_at: times.last_start,
            finished_at: times.last_end,
        });
        Self { waiting: state.waiting.clone(), terminated, ..Self::default() }
    }

    fn without_times(self) -> ContainerState {
        let terminated = self
            .terminated
            .map(|exit| ContainerExit { exit_code: exit.exit_code, reason: exit.reason.into() });
        ContainerState { waiting: self.waiting, terminated }
    }
}

fn run_times(state: &WrittenState, last_state: &WrittenState) -> RunTimes {
    let exit = state.terminated.as_ref().or(last_state.terminated.as_ref());
    let (last_start, last_end) =
        exit.map(|exit| (exit.started_at, exit.finished_at)).unwrap_or_default();
    RunTimes { running_since: state.running.started_at, last_start, last_end }
}

impl From<WrittenContainer> for ContainerStatus {
    fn from(written: WrittenContainer) -> Self {
        let times = run_times(&written.state, &written.last_state);
        let status = Self {
            name: written.name,
            ready: written.ready,
            restart_count: written.restart_count,
            state: written.state.without_times(),
            last_state: written.last_state.without_times(),
            started: written.started,
            times: None,
            resources: written.resources,
            allocated_resources: written.allocated_resources,
        };
        if status.keeps_times() { Self { times: Some(times), ..status } } else { status }
    }
}

impl TimedList for TimedContainers {
    fn from_text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let written = Vec::<WrittenContainer>::deserialize(deserializer)?;
        let started = last_start(written.iter().map(|container| &container.state));
        let list = written.into_iter().map(ContainerStatus::from);
        Ok(Self { list: Shared::new(list.collect()), started })
    }

    fn from_protobuf<'de, A: SeqAccess<'de>>(mut passes: A) -> Result<Self, A::Error> {
        let mut list: Shared<Vec<ContainerStatus>> = passes.next_element()?.unwrap_or_default();
        let times: Vec<ContainerTime> = passes.next_element()?.unwrap_or_default();
        if list.iter().any(ContainerStatus::keeps_times) {
            let mut own = list.to_vec();
            for (status, written) in
                own.iter_mut().zip(&times).filter(|(status, _)| status.keeps_times())
            {
                status.times = Some(run_times(&written.state, &written.last_state));
            }
            list = Shared::new(own);
        }
        Ok(Self { list, started: last_start(times.iter().map(|container| &container.state)) })
    }
}

struct TimedVisitor<T>(PhantomData<T>);

impl<'de, T: TimedList> Visitor<'de> for TimedVisitor<T> {
    type Value = T;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a sequence")
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, deserializer: D) -> Result<T, D::Error> {
        T::from_text(deserializer)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, passes: A) -> Result<T, A::Error> {
        T::from_protobuf(passes)
    }
}

impl<'de> Deserialize<'de> for TimedConditions {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_newtype_struct(TIMED_LIST_MARKER, TimedVisitor(PhantomData))
    }
}

impl<'de> Deserialize<'de> for TimedContainers {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_newtype_struct(TIMED_LIST_MARKER, TimedVisitor(PhantomData))
    }
}

impl Serialize for TimedConditions {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut times = self.times;
        serializer.collect_seq(self.list.iter().cloned().map(|condition| WrittenCondition {
            last_transition_time: to_time(
                times.slot_for_condition(&condition.kind, &condition.status).and_then(|at| *at),
            ),
            kind: condition.kind,
            status: condition.status,
            reason: condition.reason,
            message: condition.message,
        }))
    }
}

impl Serialize for TimedContainers {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.list.iter().cloned().map(|container| {
            let times = container.times.unwrap_or_default();
            let mut state = WrittenState::new(&container.state, &times);
            if container.keeps_times() {
                state.running.started_at = times.running_since;
            } else if container.is_running() {
                state.running.started_at = to_time(self.started);
            }
            // Only the times of the last finished run are kept.
            let earlier = if state.terminated.is_some() { RunTimes::default() } else { times };
            WrittenContainer {
                name: container.name,
                ready: container.ready,
                restart_count: container.restart_count,
                state,
                last_state: WrittenState::new(&container.last_state, &earlier),
                started: container.started,
                resources: container.resources,
                allocated_resources: container.allocated_resources,
            }
        }))
    }
}
