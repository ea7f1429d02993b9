//! The reason why a run ends early.

use crate::cluster::signals::Signal;
use crate::commands::common::failure::Failure;
use crate::document::drain_report::RealDrainOutcome;

#[derive(Clone, Debug)]
pub(crate) struct Stop {
    pub outcome: RealDrainOutcome,
    pub because: String,
    pub exit: u8,
    /// The advice for the user of a maintenance.
    pub hint: Option<String>,
    /// Whether another attempt may succeed.
    pub is_temporary: bool,
    /// Whether the server answered 403, as one does that is still loading its roles.
    pub is_forbidden: bool,
}

impl Stop {
    pub(crate) fn new(because: impl Into<String>) -> Self {
        Self::with_outcome(RealDrainOutcome::Stopped, because)
    }

    pub(crate) fn with_outcome(outcome: RealDrainOutcome, because: impl Into<String>) -> Self {
        Self {
            outcome,
            because: because.into(),
            exit: 1,
            hint: None,
            is_temporary: false,
            is_forbidden: false,
        }
    }

    pub(crate) fn with_hint(self, hint: impl Into<String>) -> Self {
        Self { hint: Some(hint.into()), ..self }
    }

    pub(crate) fn temporary(self) -> Self {
        Self { is_temporary: true, ..self }
    }
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Self {
        Self {
            outcome: RealDrainOutcome::Failed,
            because: failure.message,
            exit: 3,
            hint: failure.hint.map(|hint| hint.to_string()),
            is_temporary: failure.exit_code == 3,
            is_forbidden: false,
        }
    }
}

impl From<Signal> for Stop {
    fn from(signal: Signal) -> Self {
        let because = format!("stopped by {}", signal.as_str());
        Self {
            exit: signal.exit_code(),
            ..Self::with_outcome(RealDrainOutcome::Interrupted, because)
        }
    }
}

impl From<Stop> for Failure {
    fn from(stop: Stop) -> Self {
        Self { exit_code: stop.exit, ..Self::unreadable(stop.because, stop.hint) }
    }
}
