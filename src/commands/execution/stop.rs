//! The reason why a run ends early.

use crate::cluster::signals::Signal;
use crate::commands::common::failure::Failure;
use crate::document::drain_report::RealDrainOutcome;

#[derive(Clone, Debug)]
pub(crate) struct Stop {
    pub outcome: RealDrainOutcome,
    pub because: String,
    pub exit: u8,
}

impl Stop {
    pub(crate) fn new(because: impl Into<String>) -> Self {
        Self::with_outcome(RealDrainOutcome::Stopped, because)
    }

    pub(crate) fn with_outcome(outcome: RealDrainOutcome, because: impl Into<String>) -> Self {
        Self { outcome, because: because.into(), exit: 1 }
    }
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Self {
        Self { outcome: RealDrainOutcome::Failed, because: failure.message, exit: 3 }
    }
}

impl From<Signal> for Stop {
    fn from(signal: Signal) -> Self {
        let because = format!("stopped by {}", signal.as_str());
        Self { outcome: RealDrainOutcome::Interrupted, because, exit: signal.exit_code() }
    }
}

impl From<Stop> for Failure {
    fn from(stop: Stop) -> Self {
        Self { exit_code: stop.exit, ..Self::unreadable(stop.because, None) }
    }
}
