//! Records how much is known about each subject of an answer.

use std::collections::BTreeSet;

use crate::document::finding::Finding;
use crate::document::gap::Gap;

/// The reason why a subject may be called safe if it has no finding, or why it may not. It has no
/// default, so code has to name the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Coverage {
    Simulated,
    Harmless(Reason),
    Unchecked(Box<Gap>),
}

/// The reason why a subject needs no simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The workload has no pod on any node.
    NoPods,
    /// Nothing replaces the pods of this kind of workload when its template changes.
    NoRollouts,
    /// The flag does not change what is written to the cluster.
    NoEffect,
    /// The object stays as it is.
    Unchanged,
    /// The object's kind neither runs nor stops pods.
    ListedKind,
    /// Nothing refers to the deleted object.
    Unused,
}

impl Coverage {
    pub(crate) fn unchecked(gap: Gap) -> Self {
        Self::Unchecked(Box::new(gap))
    }

    pub(crate) fn gap(&self) -> Option<&Gap> {
        match self {
            Self::Unchecked(gap) => Some(gap),
            Self::Simulated | Self::Harmless(_) => None,
        }
    }
}

/// All that a prediction does not know, even if it cannot change the prediction's own verdict. It
/// may still change the verdict of one workload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unsettled {
    pub gaps: BTreeSet<Gap>,
    /// The findings that are this severe only under some assumptions about the gaps.
    pub disputed: Vec<Finding>,
    /// Those of them that hold if all gaps are harmless.
    pub disputed_at_best: Vec<Finding>,
    /// Whether the result depends on the assumptions.
    pub differ: bool,
}
