//! What keeps an evicted pod Terminating, such as a finalizer or a silent kubelet, and who lets it go.

use crate::cluster::objects::{Pod, StringMap};
use crate::cluster::snapshot::NODE_STATUS;
use crate::document::gap::{Class, Gap};
use crate::gpustack::tenants::{self, Release, Sweep};
use crate::kubernetes::workloads::{Owner, job};

use super::{Admission, Alive, ApiCall, Candidate, Evicted, Gaps, OUT_OF_SERVICE, Owners};

/// What must happen before an accepted eviction ends in the pod being gone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeletionBlocker {
    /// The Job controller removes its finalizer, by an update of the pod.
    JobTracking,
    /// Kueue's leader removes its finalizer, by an update of the pod; the worker's leader may be
    /// needed too.
    Kueue {
        /// Whether the worker's leader must delete the Workload first.
        worker: bool,
    },
    /// The kubelet writes the status once its containers have ended, and deletes it for good then
    /// (`pkg/kubelet/status/status_manager.go`, syncPod); webhooks are called for either, and a
    /// policy may deny it. The eviction itself deletes past them.
    Deletion,
    /// Nobody removes it.
    Nobody(String),
    /// Whoever put this finalizer there may remove it, or not.
    Unfamiliar(String),
    /// The node's kubelet does not answer.
    Node,
    /// It was Terminating before, for longer than its grace period.
    Overdue,
}

impl DeletionBlocker {
    /// Whether it is unknown if it ever lets the pod go: the drain is then simulated both ways.
    pub fn is_uncertain(&self) -> bool {
        match self {
            Self::Unfamiliar(_) | Self::Overdue => true,
            Self::JobTracking
            | Self::Kueue { .. }
            | Self::Deletion
            | Self::Nobody(_)
            | Self::Node => false,
        }
    }
}

/// What keeps each candidate, and the processes that remove Kueue's finalizer.
#[derive(Default)]
pub(super) struct Held {
    pub blockers: Vec<Vec<DeletionBlocker>>,
    pub kueue: Alive,
    pub worker: Alive,
    pub gaps: Gaps,
}

impl Held {
    pub fn of(
        evicted: &Evicted<'_>,
        owners: &Owners<'_, '_>,
        admission: &Admission<'_, '_>,
    ) -> Self {
        let mut held = Self::default();
        let pods = evicted.candidates.iter().zip(&admission.removals);
        held.blockers = pods.map(|(pod, removal)| held.by(evicted, pod, &removal.end)).collect();
        // To find these takes a look at every pod.
        if held.blockers.iter().flatten().any(|by| matches!(by, DeletionBlocker::Kueue { .. })) {
            held.kueue = alive(evicted, owners, &is_kueue);
            held.worker = alive(evicted, owners, &is_worker);
            if let Err(missing) = evicted.snapshot.pods.all() {
                let what = "whether Kueue and the worker run off the drained nodes";
                held.gaps.insert(Gap::unread(what, &missing).of(Class::Calls));
            }
        }
        held
    }

    /// What keeps a pod once its eviction was accepted.
    fn by(
        &mut self,
        evicted: &Evicted<'_>,
        candidate: &Candidate<'_>,
        end: &ApiCall,
    ) -> Vec<DeletionBlocker> {
        if !evicted.leaves(candidate) {
            return Vec::new();
        }
        let pod = candidate.pod;
        let node = evicted.placement.node(candidate.node).node();
        let mut deletion_blockers = Vec::new();
        // With a grace period of 0 the API server removes the object by itself, whether it is
        // deleted or evicted (`pkg/registry/core/pod/storage/eviction.go` hands on the options
        // of its delete).
        let at_once = evicted.flags.grace_period == 0 && !candidate.victim;
        // Of a node declared out of service the pod garbage collector removes terminating pods.
        let lost = node.spec.taints.iter().any(|taint| taint.key == OUT_OF_SERVICE);
        if !node.answers() && !lost && !at_once && !pod.finished() {
            if node.status.conditions.is_empty() {
                let what = format!("whether the kubelet of {} answers", node.metadata.name);
                let missing = evicted.snapshot.nodes.all().err().unwrap_or(NODE_STATUS);
                self.gaps.insert(Gap::unread(what, &missing).decisive());
            } else {
                deletion_blockers.push(DeletionBlocker::Node);
            }
        }
        // A finished pod is removed at once (`pkg/registry/core/pod/strategy.go`,
        // CheckGracefulDelete).
        if *end != ApiCall::default() && !at_once && !pod.finished() {
            deletion_blockers.push(DeletionBlocker::Deletion);
        }
        let release = tenants::tenant(pod).map(|tenant| tenant.release);
        let finalizers = pod.metadata.finalizers.iter();
        deletion_blockers
            .extend(finalizers.map(|finalizer| blocker(finalizer, &candidate.owner, release)));
        // Last, as whatever else holds it says more.
        if evicted.is_overdue(pod) && pod.metadata.finalizers.is_empty() && node.ready() {
            deletion_blockers.push(DeletionBlocker::Overdue);
        }

        deletion_blockers
    }
}

/// Who removes a finalizer from a pod of an owner.
fn blocker(finalizer: &str, owner: &Owner<'_>, release: Option<Release>) -> DeletionBlocker {
    match finalizer {
        job::TRACKING_FINALIZER if matches!(owner, Owner::Gone(_)) => {
            DeletionBlocker::Nobody(finalizer.to_owned())
        }
        job::TRACKING_FINALIZER => DeletionBlocker::JobTracking,
        "kueue.x-k8s.io/managed" => match release {
            Some(Release::WorkerAndKueue(Sweep::Present)) => {
                DeletionBlocker::Kueue { worker: true }
            }
            Some(Release::WorkerAndKueue(Sweep::Absent)) => {
                DeletionBlocker::Nobody(finalizer.to_owned())
            }
            Some(Release::WorkerAndKueue(Sweep::Unsure)) => {
                DeletionBlocker::Unfamiliar(finalizer.to_owned())
            }
            _ => DeletionBlocker::Kueue { worker: false },
        },
        _ => DeletionBlocker::Unfamiliar(finalizer.to_owned()),
    }
}

fn alive(evicted: &Evicted<'_>, owners: &Owners<'_, '_>, is: &dyn Fn(&StringMap) -> bool) -> Alive {
    let mut alive = Alive {
        controllers: owners.controllers.ids_where(|controller| {
            controller.template.is_some_and(|template| is(template.labels))
        }),
        unsure: evicted.snapshot.pods.all().is_err(),
        ..Alive::default()
    };
    // Its controllers start once it is Ready, and one of which none ever was does not become
    // so.
    let running: Vec<&Pod> = evicted
        .snapshot
        .pods
        .seen()
        .iter()
        .filter(|pod| is(&pod.metadata.labels) && evicted.snapshot.runs(pod))
        .collect();
    if running.iter().any(|pod| pod.ready()) {
        for pod in running {
            match evicted.leaving(pod) {
                Some(candidate) => alive.candidates.push(candidate),
                None => alive.others += 1,
            }
        }
    }
    alive
}

fn is_kueue(labels: &StringMap) -> bool {
    labels.text("app.kubernetes.io/name") == Some("kueue")
        && labels.text("control-plane") == Some("controller-manager")
}

fn is_worker(labels: &StringMap) -> bool {
    labels.text("app.kubernetes.io/part-of") == Some("gpustack-operator")
        && matches!(labels.text("app.kubernetes.io/component"), Some("operator" | "worker"))
}
