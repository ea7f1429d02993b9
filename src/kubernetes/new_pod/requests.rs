//! The API requests that lead from a workload to a pod that serves. A webhook can reject each.

use std::sync::LazyLock;

use crate::cluster::objects::{StringMap, WorkloadKind};
use crate::kubernetes::admission::AdmissionRequest;
use crate::kubernetes::admission::Operation::{self, Create, Delete, Update};

use super::{Cause, NewPod};

static NO_LABELS: LazyLock<StringMap> = LazyLock::new(StringMap::new);

/// A step in the life of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    /// The write of the workload, or of its scale.
    Workload,
    /// The write of its ReplicaSet or ControllerRevision.
    Revision,
    Creation,
    Binding,
    Status,
    Endpoints,
    Deletion,
}

impl Stage {
    /// Names what a webhook has to admit, from the view of the workload.
    pub(crate) const fn subject(self) -> &'static str {
        match self {
            Self::Workload => "the change",
            Self::Revision => "its revision",
            Self::Creation | Self::Binding | Self::Status | Self::Endpoints | Self::Deletion => {
                "its pods"
            }
        }
    }
}

/// A stage with the operation, the API group, the resource and the subresource of its request.
type Row = (Stage, Operation, &'static str, &'static str, &'static str);

const POD_REQUESTS: [Row; 5] = [
    (Stage::Creation, Create, "", "pods", ""),
    (Stage::Binding, Create, "", "pods", "binding"),
    (Stage::Status, Update, "", "pods", "status"),
    (Stage::Endpoints, Update, "discovery.k8s.io", "endpointslices", ""),
    (Stage::Deletion, Delete, "", "pods", ""),
];

/// Returns the requests before that of the pod (`pkg/controller/deployment/sync.go`, getNewReplicaSet
/// and scaleReplicaSet; `pkg/controller/history/controller_history.go`, CreateControllerRevision).
fn owner_requests(cause: Cause, kind: &WorkloadKind) -> Vec<Row> {
    let (group, resource, revisions) = match kind {
        WorkloadKind::Deployment => ("apps", "deployments", Some("replicasets")),
        WorkloadKind::StatefulSet => ("apps", "statefulsets", Some("controllerrevisions")),
        WorkloadKind::DaemonSet => ("apps", "daemonsets", Some("controllerrevisions")),
        WorkloadKind::ReplicaSet => ("apps", "replicasets", None),
        WorkloadKind::ReplicationController => ("", "replicationcontrollers", None),
        WorkloadKind::Job => ("batch", "jobs", None),
        WorkloadKind::Pod | WorkloadKind::Node | WorkloadKind::Other(_) => return Vec::new(),
    };
    let (operation, subresource) = match cause {
        Cause::Replacement => return Vec::new(),
        Cause::ScaleUp if *kind != WorkloadKind::Job => (Update, "scale"),
        Cause::ScaleUp | Cause::Revision => (Update, ""),
        Cause::Creation => (Create, ""),
    };

    let mut rows = vec![(Stage::Workload, operation, group, resource, subresource)];
    if cause != Cause::ScaleUp
        && let Some(revisions) = revisions
    {
        rows.push((Stage::Revision, Create, "apps", revisions, ""));
    }
    if cause != Cause::Creation && *kind == WorkloadKind::Deployment {
        rows.push((Stage::Revision, Update, "apps", "replicasets", ""));
    }
    rows
}

pub(super) fn chain<'a>(new: &NewPod<'a, '_>) -> Vec<(Stage, AdmissionRequest<'a>)> {
    let rows = owner_requests(new.cause, &new.workload.kind).into_iter().chain(POD_REQUESTS);
    let requests = rows.map(|(stage, operation, group, resource, subresource)| {
        let labels = match stage {
            Stage::Workload if subresource.is_empty() => new.workload_labels,
            Stage::Workload | Stage::Binding | Stage::Endpoints => &NO_LABELS,
            Stage::Revision | Stage::Creation | Stage::Status | Stage::Deletion => new.pod.labels,
        };
        let request = AdmissionRequest::for_pod(operation, subresource, new.pod.namespace, labels);
        (stage, AdmissionRequest { group, resource, ..request })
    });
    requests.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cause_and_the_kind_decide_the_requests_before_the_pod() {
        for (cause, kind, expected) in [
            (Cause::Replacement, "Deployment", ""),
            (Cause::ScaleUp, "Deployment", "Update deployments/scale, Update replicasets/"),
            (Cause::ScaleUp, "StatefulSet", "Update statefulsets/scale"),
            (Cause::Revision, "DaemonSet", "Update daemonsets/, Create controllerrevisions/"),
            (Cause::Creation, "Deployment", "Create deployments/, Create replicasets/"),
            (Cause::Creation, "Job", "Create jobs/"),
            (Cause::Creation, "Pod", ""),
        ] {
            let rows = owner_requests(cause, &kind.into()).into_iter();
            let rows: Vec<String> = rows
                .map(|(_, operation, _, resource, part)| format!("{operation:?} {resource}/{part}"))
                .collect();
            assert_eq!(rows.join(", "), expected);
        }
    }
}
