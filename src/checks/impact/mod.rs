//! The grader that drains, rollouts and node failures share.
//!
//! Each prediction turns its simulation into impacts, asks for their grades, and words its own
//! findings. An intended difference between the predictions is an adjustment in the caller.
//!
//! [`workload`] grades a workload's loss of pods, and [`backend`] the outage of a webhook or an API.
//! [`data`] reports the data that lost pods take with them. [`conclusion`] turns findings and gaps
//! into a verdict.

pub(crate) mod autoscaler;
pub(crate) mod backend;
pub(crate) mod conclusion;
pub(crate) mod data;
pub(crate) mod dependencies;
pub(crate) mod workload;

use crate::document::seconds::DurationRange;
use crate::simulation::frequency::Frequency;

/// The time in which a workload has no Ready pod, or a backend has no endpoint.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outage {
    /// How often it happens.
    pub goes_down: Frequency,
    /// How often it does not end by itself.
    pub stays_down: Frequency,
    /// How long it lasts. `None` if that is unknown, or if it may not end by itself.
    pub duration: Option<DurationRange>,
}
