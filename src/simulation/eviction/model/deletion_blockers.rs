//! Finds what keeps an evicted pod Terminating, such as a finalizer or an unreachable kubelet, and
//! which component releases it.
//!
//! # Add a rule on Terminating pods
//!
//! A `DeletionBlocker`, such as a finalizer, keeps an evicted pod from going away. For a new one,
//! add a variant, and push it in `DeletionBlockerPass::blockers_for`. The compiler shows
//! where it needs an answer: when it lets the pod go (`src/simulation/eviction/state/`), and how it
//! is reported (`src/checks/drain/terminating.rs`). The fix printed there lists the pod's
//! finalizers, so give another kind of blocker its own. Rollouts and `--with` ask
//! `termination_blocker` in `src/simulation/apply/admission.rs`. To only name the operator behind a
//! finalizer, list it in the operator's `finalizers`.

use crate::cluster::objects::{Pod, StringMap};
use crate::cluster::snapshot::MISSING_NODE_STATUS;
use crate::document::gap::{Gap, GapClass};
use crate::gpustack::tenants::{self, FinalizerRelease, WorkloadCleanup};
use crate::kubernetes::health;
use crate::kubernetes::node_plugins::{self, PluginOutage};
use crate::kubernetes::workloads::{Owner, job};

use super::{
    AdmissionPass, ApiCall, Candidate, ComponentPods, DrainScope, Gaps, OUT_OF_SERVICE_TAINT,
    OwnerPass,
};

/// A condition that must clear before an evicted pod disappears.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeletionBlocker {
    /// The Job tracking finalizer, which the Job controller removes with a pod update.
    JobTracking,
    /// Kueue's finalizer, which Kueue's leader removes with a pod update. The GPUStack worker's
    /// leader may be needed too.
    Kueue {
        /// Whether the worker's leader must delete the Workload object first.
        worker: bool,
    },
    /// The kubelet's final requests. Once the containers have stopped, it updates the pod's status
    /// and deletes the pod (`pkg/kubelet/status/status_manager.go`, syncPod). Both requests call
    /// webhooks, and a policy may deny them. The eviction's own delete bypasses these checks.
    Deletion,
    /// A finalizer that no controller will remove.
    OrphanedFinalizer(String),
    /// An unknown finalizer, which its controller may or may not remove.
    UnknownFinalizer(String),
    /// Kueue's finalizer on a member of the pod group with this name.
    PodGroup(String),
    /// A finalizer that its controller should have removed, if the files show for how many seconds.
    OverdueFinalizer(String, Option<i64>),
    /// An unreachable kubelet on the pod's node.
    UnreachableNode,
    /// A kubelet that reports a fault, and may stop no pod until that ends.
    FaultyKubelet {
        /// Whether the fault has lasted for so long that it does not end by itself.
        is_lasting: bool,
    },
    /// A CSI or DRA plugin that is down on the pod's node.
    NodePlugin(PluginOutage),
    /// An unknown cause: the pod was already Terminating for longer than its grace period.
    Overdue,
}

impl DeletionBlocker {
    /// Returns whether it is unknown if the blocker ever clears. Both cases are then simulated.
    pub(crate) fn is_uncertain(&self) -> bool {
        match self {
            Self::UnknownFinalizer(_) | Self::PodGroup(_) | Self::Overdue => true,
            Self::OverdueFinalizer(_, seconds) => seconds.is_none(),
            Self::FaultyKubelet { is_lasting } => !is_lasting,
            Self::NodePlugin(outage) => outage.may_end(),
            Self::JobTracking
            | Self::Kueue { .. }
            | Self::Deletion
            | Self::OrphanedFinalizer(_)
            | Self::UnreachableNode => false,
        }
    }
}

/// The model pass that collects each candidate's deletion blockers, and the pods of the components
/// that remove Kueue's finalizer.
#[derive(Default)]
pub(super) struct DeletionBlockerPass {
    pub blockers: Vec<Vec<DeletionBlocker>>,
    pub kueue: ComponentPods,
    pub worker: ComponentPods,
    pub gaps: Gaps,
}

impl DeletionBlockerPass {
    pub(super) fn collect(
        scope: &DrainScope<'_>,
        owners: &OwnerPass<'_, '_>,
        admission: &AdmissionPass<'_, '_>,
    ) -> Self {
        let mut pass = Self::default();
        let pods = scope.candidates.iter().zip(&admission.removals);
        pass.blockers = pods
            .map(|(pod, removal)| pass.blockers_for(scope, pod, &removal.termination))
            .collect();
        // Finding these components scans every pod, so only do it when they matter.
        if pass
            .blockers
            .iter()
            .flatten()
            .any(|blocker| matches!(blocker, DeletionBlocker::Kueue { .. }))
        {
            pass.kueue = component_pods(scope, owners, &tenants::is_kueue);
            pass.worker = component_pods(scope, owners, &is_worker);
            if let Err(missing) = scope.snapshot.pods.all() {
                let what = "whether Kueue and the worker run on other nodes";
                pass.gaps.insert(Gap::unread(what, &missing).with_class(GapClass::Webhooks));
            }
        }
        pass
    }

    /// Returns what blocks a pod's deletion after its eviction is accepted.
    fn blockers_for(
        &mut self,
        scope: &DrainScope<'_>,
        candidate: &Candidate<'_>,
        termination: &ApiCall,
    ) -> Vec<DeletionBlocker> {
        if !scope.may_be_removed(candidate) {
            return Vec::new();
        }
        let pod = candidate.pod;
        let node = scope.placement.node(candidate.node).node();
        if scope.flags.abandons_pods(node) && !candidate.is_victim {
            return Vec::new();
        }
        let mut deletion_blockers = Vec::new();
        // With a grace period of 0 the API server removes the object without the kubelet, for both
        // deletes and evictions (`pkg/registry/core/pod/storage/eviction.go` passes on the delete
        // options).
        let at_once = scope.flags.grace_period == 0 && !candidate.is_victim;
        // The pod garbage collector removes terminating pods from an out-of-service node.
        let out_of_service = node.spec.taints.iter().any(|taint| taint.key == OUT_OF_SERVICE_TAINT);
        if !out_of_service && !at_once && !pod.is_finished() {
            if !node.has_status() {
                let what = format!("whether the kubelet of {} answers", node.metadata.name);
                let missing = scope.snapshot.nodes.all().err().unwrap_or(MISSING_NODE_STATUS);
                self.gaps.insert(Gap::unread(what, &missing).decisive());
            } else if !node.is_reachable() {
                deletion_blockers.push(DeletionBlocker::UnreachableNode);
            } else if health::fault_that_holds_pods(scope.snapshot, node).is_some() {
                let is_lasting = health::has_long_been_down(scope.snapshot, node);
                deletion_blockers.push(DeletionBlocker::FaultyKubelet { is_lasting });
            }
        }
        if node.is_reachable() && !out_of_service && !at_once {
            let outage = node_plugins::blocking_plugin(scope.snapshot, pod);
            deletion_blockers.extend(outage.map(DeletionBlocker::NodePlugin));
        }
        // A finished pod is removed at once (`pkg/registry/core/pod/strategy.go`,
        // CheckGracefulDelete).
        if *termination != ApiCall::default() && !at_once && !pod.is_finished() {
            deletion_blockers.push(DeletionBlocker::Deletion);
        }
        let release = tenants::classify_tenant(pod).map(|tenant| tenant.release);
        let finalizers = pod.metadata.finalizers.iter();
        deletion_blockers.extend(
            finalizers.map(|finalizer| classify_finalizer(finalizer, &candidate.owner, release)),
        );
        let group = tenants::holding_pod_group(pod);
        deletion_blockers.extend(group.map(|name| DeletionBlocker::PodGroup(name.to_owned())));
        // Added last, because any other blocker is a more specific explanation.
        if let Some(finalizer) = health::overdue_finalizer(scope.snapshot, pod) {
            let seconds = health::seconds_unready(scope.snapshot, pod);
            if seconds.is_some() {
                deletion_blockers.retain(|it| !matches!(it, DeletionBlocker::UnknownFinalizer(_)));
            }
            deletion_blockers
                .push(DeletionBlocker::OverdueFinalizer(finalizer.to_owned(), seconds));
        }
        if scope.is_overdue(pod) && pod.metadata.finalizers.is_empty() && node.is_reachable() {
            deletion_blockers.push(DeletionBlocker::Overdue);
        }

        deletion_blockers
    }
}

/// Classifies a pod's finalizer by the controller that removes it.
fn classify_finalizer(
    finalizer: &str,
    owner: &Owner<'_>,
    release: Option<FinalizerRelease>,
) -> DeletionBlocker {
    match finalizer {
        job::TRACKING_FINALIZER if matches!(owner, Owner::Gone(_)) => {
            DeletionBlocker::OrphanedFinalizer(finalizer.to_owned())
        }
        job::TRACKING_FINALIZER => DeletionBlocker::JobTracking,
        "kueue.x-k8s.io/managed" => match release {
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Present)) => {
                DeletionBlocker::Kueue { worker: true }
            }
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Absent)) => {
                DeletionBlocker::OrphanedFinalizer(finalizer.to_owned())
            }
            Some(FinalizerRelease::WorkerAndKueue(WorkloadCleanup::Unsure)) => {
                DeletionBlocker::UnknownFinalizer(finalizer.to_owned())
            }
            _ => DeletionBlocker::Kueue { worker: false },
        },
        _ => DeletionBlocker::UnknownFinalizer(finalizer.to_owned()),
    }
}

/// Collects the running pods, and the controllers, of the component that `matches_labels` selects.
fn component_pods(
    scope: &DrainScope<'_>,
    owners: &OwnerPass<'_, '_>,
    matches_labels: &dyn Fn(&StringMap) -> bool,
) -> ComponentPods {
    let mut component = ComponentPods {
        controllers: owners.controllers.ids_where(|controller| {
            controller.template.is_some_and(|template| matches_labels(template.labels))
        }),
        may_be_incomplete: scope.snapshot.pods.all().is_err(),
        ..ComponentPods::default()
    };
    // A component starts its controllers only once it is Ready. If none of its pods is Ready now,
    // assume that none will be.
    let running: Vec<&Pod> = scope
        .snapshot
        .pods
        .loaded()
        .iter()
        .filter(|pod| matches_labels(&pod.metadata.labels) && scope.snapshot.is_pod_running(pod))
        .collect();
    if running.iter().any(|pod| pod.is_ready()) {
        for pod in running {
            match scope.removable_candidate(pod) {
                Some(candidate) => component.candidates.push(candidate),
                None => component.others += 1,
            }
        }
    }
    component
}

fn is_worker(labels: &StringMap) -> bool {
    labels.get_str("app.kubernetes.io/part-of") == Some("gpustack-operator")
        && matches!(labels.get_str("app.kubernetes.io/component"), Some("operator" | "worker"))
}
