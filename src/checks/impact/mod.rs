//! The grader that drains, rollouts and node failures share.
//!
//! Each prediction turns its simulation into impacts, asks for their grades, and words its own
//! findings. An intended difference between the predictions is an adjustment in the caller.
//!
//! Before that, [`event`] collects what the simulation does not know: the nodes that an
//! [`autoscaler`] may add, and the pods that depend on a provider ([`dependencies`]). These facts
//! change an impact, and never a finished finding.
//!
//! [`workload`] grades a workload's loss of pods, and [`backend`] the outage of a webhook or an API.
//! [`data`] reports the data that lost pods take with them, and [`requests`] the requests that fail
//! while pods are replaced. [`conclusion`] turns findings and gaps into a verdict.
//!
//! # Add a rule about outages
//!
//! `workload.rs` grades a workload's loss of pods for drains, rollouts and node failures alike.
//! Webhooks and APIs are graded in `backend.rs` beside it, and local data in `data.rs`.
//!
//! 1. Add a field to `Role`, and recognize the kind of workload in `Role::new`. Set the field in
//!    `ROLE` of the file's tests, too.
//! 2. Use it in `WorkloadImpact::grade` for the severity, or in `Role::importance` for the order of
//!    harm.
//! 3. To exempt it from `--max-downtime`, return a new `NotTolerated` (`src/document/harm.rs`) from
//!    `why_not_tolerated`. The compiler shows where that needs a sentence. Add it to the list in
//!    `docs/gates.md`.
//! 4. Add a row to `tests/offline/grading.rs`, and state the rule on the code's page in
//!    `src/document/explain/`.

pub(crate) mod autoscaler;
pub(crate) mod backend;
pub(crate) mod conclusion;
pub(crate) mod daemon_sets;
pub(crate) mod data;
pub(crate) mod dependencies;
pub(crate) mod event;
pub(crate) mod requests;
pub(crate) mod routers;
pub(crate) mod workload;

use crate::checks::new_finding;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity};
use crate::document::harm::NotTolerated;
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

impl Outage {
    /// Returns the outage, happening at most this often.
    pub(crate) fn at_most(self, frequency: Frequency) -> Self {
        let (goes_down, stays_down) =
            (self.goes_down.min(frequency), self.stays_down.min(frequency));
        Self { goes_down, stays_down, ..self }
    }

    /// Returns the outage, given that something may end it.
    pub(crate) fn may_end(self) -> Self {
        Self { stays_down: self.stays_down.min(Frequency::Sometimes), ..self }
    }
}

/// The grader's result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Grade {
    pub severity: Severity,
    pub certainty: Certainty,
    pub not_tolerated: Option<NotTolerated>,
}

impl Grade {
    /// The grade of a loss that harms nobody.
    pub(crate) const HARMLESS: Self =
        Self { severity: Severity::Info, certainty: Certainty::Certain, not_tolerated: None };

    /// Creates a finding with this grade.
    pub(crate) fn finding(
        self,
        code: Code,
        object: ObjectRef,
        message: impl Into<String>,
    ) -> Finding {
        let Self { severity, certainty, not_tolerated } = self;
        Finding { not_tolerated, ..new_finding(code, severity, certainty, object, message) }
    }
}
