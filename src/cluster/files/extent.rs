//! Records for each kind which part of the cluster the files cover.

use std::collections::BTreeSet;

use super::captures::{self, CaptureExtent, CaptureLayout};
use super::omissions::{Omission, OmissionEffect};
use super::{GET_ALL_KINDS, contradictions};
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{Assumption, NotRead, NotReadReason, Scope, Snapshot};

/// Kinds that make the API server call other services.
const CALLOUT_KINDS: [Kind; 4] = [
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
    Kind::ApiService,
    Kind::CustomResourceDefinition,
];

/// Evidence from all inputs about which kinds and namespaces they cover.
pub(super) struct CoverageEvidence {
    /// Kinds that appeared as an object or as a typed list.
    pub(super) present_kinds: BTreeSet<Kind>,
    pub(super) layout: CaptureLayout,
    pub(super) omissions: BTreeSet<Omission>,
}

impl CoverageEvidence {
    /// Records the coverage of the kinds that appear in the files. One object implies that its
    /// whole kind was captured, unless the capture shows signs of being partial.
    pub(super) fn record_present_kinds(&self, snapshot: &mut Snapshot) {
        let has_kubelets = captures::has_kubelets(&snapshot.objects);
        for &kind in &self.present_kinds {
            let mut extent = self.extent(kind, snapshot, has_kubelets);
            let mut reason = extent.not_read_reason();
            for omission in self.omissions_of(kind) {
                extent = narrow_extent(extent, &omission.effect, kind, snapshot);
                reason = NotReadReason::Omitted(omission.describe());
            }
            let scopes = match extent {
                CaptureExtent::Whole => {
                    snapshot.objects.record_coverage(kind, Scope::Cluster, Ok(()));
                    continue;
                }
                CaptureExtent::Namespaces(namespaces) => {
                    namespaces.into_iter().map(Scope::Namespace).collect()
                }
                CaptureExtent::Node(node) => vec![Scope::Node(node)],
                CaptureExtent::Partial => Vec::new(),
            };
            let missing = NotRead { kind, scope: Scope::Cluster, reason };
            snapshot.objects.record_coverage(kind, Scope::Cluster, Err(missing));
            for scope in scopes {
                snapshot.objects.record_coverage(kind, scope, Ok(()));
            }
        }
    }

    /// Returns the extent of a kind that the objects and their layout show.
    fn extent(&self, kind: Kind, snapshot: &Snapshot, has_kubelets: bool) -> CaptureExtent {
        let objects = &snapshot.objects;
        if kind == Kind::Pod {
            return captures::pod_extent(&self.layout, objects, snapshot.complete);
        }
        if !has_kubelets {
            return CaptureExtent::Whole;
        }
        if kind == Kind::PriorityClass && contradictions::lacks_priority_classes(objects)
            || kind == Kind::PersistentVolume && contradictions::lacks_volumes(objects)
        {
            return CaptureExtent::Partial;
        }
        if !kind.info().namespaced {
            return CaptureExtent::Whole;
        }
        let listed = self.in_single_namespaces(kind).filter(|namespaces| {
            !self.layout.single.contains(&kind)
                && contradictions::has_owner_outside_namespaces(objects, kind, namespaces)
        });
        let incomplete = match kind {
            Kind::PersistentVolumeClaim => contradictions::namespaces_lacking_claims(objects),
            _ => contradictions::namespaces_lacking_owners(objects, kind, snapshot.complete),
        };
        if listed.is_none() && incomplete.is_empty() {
            return CaptureExtent::Whole;
        }
        let mut namespaces = listed.unwrap_or_else(|| captures::namespaces(objects));
        namespaces.retain(|namespace| !incomplete.contains(namespace.as_str()));
        CaptureExtent::Namespaces(namespaces)
    }

    /// Records for each kind that is absent from the files whether it is empty or was not read.
    /// The kinds in `known_to_exist` never count as empty.
    pub(super) fn record_absent_kinds(
        &self,
        snapshot: &mut Snapshot,
        known_to_exist: &BTreeSet<Kind>,
    ) {
        let has_kubelets = captures::has_kubelets(&snapshot.objects);
        let dump = captures::is_cluster_dump(&self.layout);
        // Every cluster has two built-in PriorityClasses (`pkg/apis/scheduling/v1/helpers.go`). If
        // the files have none, assume that RuntimeClasses were not captured either.
        let classes = self.present_kinds.contains(&Kind::PriorityClass);
        let callouts = CALLOUT_KINDS.iter().any(|kind| self.present_kinds.contains(kind));
        // `--complete` does not override a read failure that a saved snapshot recorded.
        let untried = Kind::ALL.iter().filter(|kind| !snapshot.objects.was_attempted(**kind));
        for kind in untried.copied().collect::<Vec<_>>() {
            // A saved snapshot has objects of an unread kind if it was made from a truncated file.
            let exists = known_to_exist.contains(&kind) || snapshot.objects.count(kind) > 0;
            let omitted =
                self.omissions_of(kind).max_by_key(|omission| omission.kinds.contains(&kind));
            let reason = match kind {
                _ if omitted.is_some() => {
                    omitted.map(|omission| NotReadReason::Omitted(omission.describe()))
                }
                Kind::PriorityClass | Kind::RuntimeClass if !classes => {
                    Some(NotReadReason::IncompleteCapture)
                }
                // Every kubelet renews a Lease (`pkg/kubelet/kubelet.go`, since 1.14).
                Kind::Lease if has_kubelets => Some(NotReadReason::IncompleteCapture),
                // The API server registers its own APIs as APIServices
                // (`kube-aggregator/pkg/controllers/autoregister`). If none of these kinds is
                // present, they were not captured.
                _ if CALLOUT_KINDS.contains(&kind) && has_kubelets && !callouts => {
                    Some(NotReadReason::IncompleteCapture)
                }
                _ if exists && snapshot.complete => Some(NotReadReason::IncompleteCapture),
                _ if exists || kind.is_optional() || dump && !captures::dump_includes(kind) => {
                    Some(NotReadReason::LeftOut)
                }
                // Real nodes run at least the pods of their network plugin or of DNS.
                Kind::Pod if has_kubelets => Some(NotReadReason::LeftOut),
                _ if !snapshot.complete => Some(NotReadReason::NotInFiles),
                _ => None,
            };
            let missing = |reason| NotRead { kind, scope: Scope::Cluster, reason };
            let outcome = reason.map_or(Ok(()), |reason| Err(missing(reason)));
            snapshot.objects.record_coverage(kind, Scope::Cluster, outcome);
        }
    }

    /// Returns the assumption that no other PDBs exist, if PDBs count as read although the files
    /// may have missed some. That is the case if they come from a single namespace, or if the files
    /// look like the output of `kubectl get all`, which omits them.
    pub(super) fn assume_no_other_pdbs(&self, snapshot: &Snapshot) -> Option<Assumption> {
        snapshot.budgets.all().ok()?;
        let (what, why) = if snapshot.complete {
            let get_all = self.present_kinds.contains(&Kind::ReplicaSet)
                && self.present_kinds.contains(&Kind::Service)
                && self.present_kinds.iter().all(|kind| GET_ALL_KINDS.contains(kind));
            let why = "the files hold none, and `kubectl get all` leaves them out";
            get_all.then(|| ("there are no PDBs".to_owned(), why))?
        } else {
            match self.in_single_namespaces(Kind::PodDisruptionBudget)?.as_slice() {
                [one] if snapshot.objects.namespaces().len() > 1 => (
                    format!("there are no PDBs outside of namespace {one}"),
                    "the list of them holds those of one namespace",
                ),
                _ => return None,
            }
        };
        Some(Assumption { what, why: why.to_owned(), basis: AssumptionBasis::Unread })
    }

    /// Describes the omissions that affect some kind.
    pub(super) fn relevant_omissions(&self) -> Vec<String> {
        let relevant = self.omissions.iter().filter(|omission| {
            Kind::ALL.iter().any(|kind| omission.affects(*kind, self.present_kinds.contains(kind)))
        });
        let mut clauses: Vec<String> = relevant.map(Omission::describe).collect();
        clauses.dedup();
        clauses
    }

    fn omissions_of(&self, kind: Kind) -> impl Iterator<Item = &Omission> {
        let is_present = self.present_kinds.contains(&kind);
        self.omissions.iter().filter(move |omission| omission.affects(kind, is_present))
    }

    /// Returns the namespaces in which `kind` was captured, if every list of it covers a single
    /// namespace.
    fn in_single_namespaces(&self, kind: Kind) -> Option<Vec<String>> {
        let lists = self.layout.lists.iter().filter(|list| list.kinds.contains(&kind));
        lists.map(|list| list.namespace.clone()).collect()
    }
}

/// Returns the part of `extent` that an omission leaves.
fn narrow_extent(
    extent: CaptureExtent,
    effect: &OmissionEffect,
    kind: Kind,
    snapshot: &Snapshot,
) -> CaptureExtent {
    let OmissionEffect::SomeNamespaces { denied } = effect else { return CaptureExtent::Partial };
    let mut namespaces = match extent {
        CaptureExtent::Whole if kind.info().namespaced => {
            let seen = snapshot.objects.metas(kind).map(|meta| meta.namespace.as_str());
            BTreeSet::from_iter(seen).into_iter().map(str::to_owned).collect()
        }
        CaptureExtent::Namespaces(namespaces) => namespaces,
        CaptureExtent::Whole | CaptureExtent::Node(_) | CaptureExtent::Partial => {
            return CaptureExtent::Partial;
        }
    };
    namespaces.retain(|namespace| Some(namespace) != denied.as_ref());
    CaptureExtent::Namespaces(namespaces)
}
