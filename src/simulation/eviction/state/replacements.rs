//! The pods that a run schedules, indexed by workload.

use std::ops::{Deref, Index, IndexMut};

use super::super::ids::{IdVec, ReplacementId, WorkloadId};
use super::super::model::Model;
use super::SimulatedPod;

/// The replacements and the previously Pending pods of a run, in the order of their creation.
///
/// The pods of each workload form a linked list, which a state can clone without allocating for
/// each workload.
#[derive(Clone, Debug, PartialEq)]
pub struct Replacements {
    pods: IdVec<ReplacementId, SimulatedPod>,
    /// The first and the last pod of each workload.
    ends: IdVec<WorkloadId, Option<(ReplacementId, ReplacementId)>>,
    /// Each pod's successor in its workload.
    next: IdVec<ReplacementId, Option<ReplacementId>>,
}

impl Replacements {
    pub(crate) fn new(model: &Model<'_>, pods: impl IntoIterator<Item = SimulatedPod>) -> Self {
        let ends = model.workloads.map(|_| None);
        let mut all = Self { pods: IdVec::default(), ends, next: IdVec::default() };
        pods.into_iter().for_each(|pod| all.add(model, pod));
        all
    }

    pub(super) fn add(&mut self, model: &Model<'_>, pod: SimulatedPod) {
        let ends = &mut self.ends[model.controllers[pod.controller].workload];
        let id = self.pods.add(pod);
        self.next.add(None);
        let (first, last) = ends.unwrap_or((id, id));
        self.next[last] = Some(id).filter(|id| *id != last);
        *ends = Some((first, id));
    }

    /// Iterates over the pods. Their controllers must not be changed.
    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut SimulatedPod> {
        self.pods.iter_mut()
    }

    /// Returns the pods of a workload.
    pub(crate) fn of_workload(
        &self,
        workload: WorkloadId,
    ) -> impl Iterator<Item = (ReplacementId, &SimulatedPod)> + Clone {
        let first = self.ends[workload].map(|(first, _)| first);
        std::iter::successors(first, |id| self.next[*id]).map(|id| (id, &self.pods[id]))
    }
}

impl Deref for Replacements {
    type Target = IdVec<ReplacementId, SimulatedPod>;

    fn deref(&self) -> &Self::Target {
        &self.pods
    }
}

impl Index<ReplacementId> for Replacements {
    type Output = SimulatedPod;

    fn index(&self, id: ReplacementId) -> &SimulatedPod {
        &self.pods[id]
    }
}

impl IndexMut<ReplacementId> for Replacements {
    fn index_mut(&mut self, id: ReplacementId) -> &mut SimulatedPod {
        &mut self.pods[id]
    }
}

impl<'l> IntoIterator for &'l Replacements {
    type Item = &'l SimulatedPod;
    type IntoIter = std::slice::Iter<'l, SimulatedPod>;

    fn into_iter(self) -> Self::IntoIter {
        self.pods.iter()
    }
}
