//! What an answer is made of.

pub mod accepted;
pub mod changes;
pub mod codes;
pub mod downtime;
pub mod drained_by;
pub mod finding;
pub mod gap;
pub mod hindrance;
pub mod kubectl;
pub mod outcome;
pub mod preflight;
pub mod provided;
pub mod words;
