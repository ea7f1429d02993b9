//! Resolves a pod's volumes to claims and PersistentVolumes, as the PreFilter step of the volume
//! plugins does (`pkg/scheduler/framework/plugins/{volumerestrictions,volumebinding,volumezone}`).
//! The per-node checks are in one file per plugin.

use super::volume_binding::{self, DelayedClaim};
use super::volume_limits::{VolumeLimits, csi_driver};
use super::volume_restrictions::VolumeRestrictions;
use super::{
    Decision, Filter, IncomingPod, NodeSet, NodeState, Placement, Undecided, combine_decisions,
    volume_zone,
};
use crate::cluster::objects::{
    PersistentVolume, PersistentVolumeClaim, PersistentVolumeClaimSpec, Pod, StorageClass, Volume,
};
use crate::cluster::snapshot::{NotRead, Snapshot};

/// Legacy annotation for the storage class name (`k8s.io/api/core/v1/types.go`,
/// BetaStorageClassAnnotation).
const CLASS_ANNOTATION: &str = "volume.beta.kubernetes.io/storage-class";

/// Annotations that mark the default StorageClass (`pkg/volume/util/storageclass.go`).
const DEFAULT_CLASS_ANNOTATIONS: [&str; 2] = [
    "storageclass.kubernetes.io/is-default-class",
    "storageclass.beta.kubernetes.io/is-default-class",
];

/// Annotation that marks a claim's binding as complete
/// (`k8s.io/component-helpers/storage/volume/pv_helpers.go`, AnnBindCompleted).
const BIND_COMPLETED: &str = "pv.kubernetes.io/bind-completed";

const UNBOUND: &str = "pod has unbound immediate PersistentVolumeClaims";

/// Returns a claim's storage class name (GetPersistentVolumeClaimClass).
pub(super) fn class_name(claim: &PersistentVolumeClaim) -> &str {
    let own = claim.spec.storage_class_name.as_deref();
    claim.metadata.annotations.get_str(CLASS_ANNOTATION).or(own).unwrap_or_default()
}

/// Returns a volume's storage class name (GetPersistentVolumeClass).
pub(super) fn class_name_of_volume(volume: &PersistentVolume) -> &str {
    volume.metadata.annotations.get_str(CLASS_ANNOTATION).unwrap_or(&volume.spec.storage_class_name)
}

/// Returns the class of a claim that is yet to be created. If it names none, that is the newest
/// default class (`pkg/volume/util/storageclass.go`, GetDefaultClass).
pub(crate) fn class_of_new_claim<'a>(
    snapshot: &'a Snapshot,
    spec: &PersistentVolumeClaimSpec,
) -> Result<Option<&'a StorageClass>, NotRead> {
    if let Some(name) = &spec.storage_class_name {
        return snapshot.storage_classes.get("", name);
    }
    let classes = snapshot.storage_classes.all()?.iter().filter(|class| is_default_class(class));
    Ok(classes.rev().max_by_key(|class| class.metadata.creation_timestamp))
}

fn is_default_class(class: &StorageClass) -> bool {
    let annotations = &class.metadata.annotations;
    DEFAULT_CLASS_ANNOTATIONS.iter().any(|key| annotations.get_str(key) == Some("true"))
}

/// Returns whether a claim is fully bound (isPVCFullyBound). The phase is also accepted, because
/// manifests may omit the annotation.
pub(super) fn is_bound(claim: &PersistentVolumeClaim) -> bool {
    !claim.spec.volume_name.is_empty()
        && (claim.metadata.annotations.contains_key(BIND_COMPLETED)
            || claim.status.phase == "Bound")
}

/// Returns the unscheduled snapshot pod that `incoming` refers to, or `None` if it comes from a
/// template and has no name yet.
pub(super) fn pending_pod<'a>(
    snapshot: &'a Snapshot,
    incoming: &IncomingPod<'a>,
) -> Option<&'a Pod> {
    let pods = snapshot.pods.loaded().iter();
    pods.filter(|pod| pod.node().is_none())
        .find(|pod| std::ptr::eq(&raw const *pod.spec, std::ptr::from_ref(incoming.spec)))
}

/// The claim behind a pod's volume.
enum ClaimLookup<'a> {
    /// An existing claim.
    Claim(&'a PersistentVolumeClaim),
    /// A claim that will be created for the pod.
    New(&'a PersistentVolumeClaimSpec),
    /// A claim that does not exist. Holds the scheduler's message.
    Missing(String),
    /// A claim whose state is unknown.
    Unknown(Undecided),
}

impl<'a> ClaimLookup<'a> {
    /// Resolves a volume's claim, or returns `None` if it has none.
    fn for_volume(
        snapshot: &'a Snapshot,
        incoming: &IncomingPod<'a>,
        volume: &'a Volume,
    ) -> Option<Self> {
        let template =
            volume.ephemeral.as_ref().map(|ephemeral| &ephemeral.volume_claim_template.spec);
        let name = match (&volume.persistent_volume_claim, template) {
            (Some(claim), _) => claim.claim_name.clone(),
            (None, Some(template)) => match pending_pod(snapshot, incoming) {
                Some(pod) => format!("{}-{}", pod.metadata.name, volume.name),
                None => return Some(Self::New(template)),
            },
            (None, None) => return None,
        };
        Some(match (snapshot.claims.get(incoming.namespace, &name), template) {
            (Err(missing), _) => Self::Unknown(Undecided::unread(
                format!("where volume {} can be used", volume.name),
                &missing,
            )),
            (Ok(None), Some(template)) => Self::New(template),
            (Ok(None), None) => Self::Missing(format!("persistentvolumeclaim {name:?} not found")),
            // The StatefulSet controller waits until the old claim is gone
            // (`pkg/controller/statefulset/stateful_pod_control.go`).
            (Ok(Some(claim)), Some(_)) if claim.metadata.is_terminating() => Self::Unknown(
                format!("claim {name} is being deleted, and its successor may be anywhere").into(),
            ),
            (Ok(Some(claim)), _) => Self::Claim(claim),
        })
    }
}

/// PreFilter state for a pod's volumes.
pub(super) struct PodVolumes<'a> {
    snapshot: &'a Snapshot,
    /// The PreFilter result.
    pre_filter: Decision,
    bound: Vec<&'a PersistentVolume>,
    delayed: Vec<DelayedClaim<'a>>,
    restrictions: VolumeRestrictions<'a>,
    limits: VolumeLimits<'a>,
}

impl<'a> PodVolumes<'a> {
    /// Resolves the pod's claims.
    pub(super) fn new(placement: &Placement<'a>, incoming: &IncomingPod<'a>) -> Self {
        let snapshot = placement.snapshot;
        let mut volumes = Self {
            snapshot,
            pre_filter: Decision::Fits,
            bound: Vec::new(),
            delayed: Vec::new(),
            restrictions: VolumeRestrictions::new(incoming),
            limits: VolumeLimits::new(snapshot, incoming),
        };
        let mut results = Vec::new();
        for volume in &incoming.spec.volumes {
            results.push(match ClaimLookup::for_volume(snapshot, incoming, volume) {
                None => continue,
                Some(ClaimLookup::Missing(message)) => volume_binding::PLUGIN.reject(message),
                Some(ClaimLookup::Unknown(why)) => Decision::Unknown(why),
                Some(ClaimLookup::New(spec)) => volumes.add_new_claim(volume, spec),
                Some(ClaimLookup::Claim(claim)) => {
                    volumes.restrictions.check_claim(placement, claim);
                    volumes.add_existing_claim(placement, volume, claim)
                }
            });
        }
        volumes.pre_filter = combine_decisions(results.into_iter());
        volumes.delayed.sort_by_key(DelayedClaim::requested_storage);
        volumes
    }

    fn add_existing_claim(
        &mut self,
        placement: &Placement<'a>,
        volume: &'a Volume,
        claim: &'a PersistentVolumeClaim,
    ) -> Decision {
        let name = &claim.metadata.name;
        let wanted = &claim.spec.volume_name;
        if claim.status.phase == "Lost" {
            return volume_binding::PLUGIN.reject(format!(
                "persistentvolumeclaim {name:?} bound to non-existent persistentvolume {wanted:?}"
            ));
        }
        if claim.metadata.is_terminating() {
            return volume_binding::PLUGIN
                .reject(format!("persistentvolumeclaim {name:?} is being deleted"));
        }
        if is_bound(claim) {
            match self.snapshot.volumes.get("", wanted) {
                Ok(Some(volume)) => self.bound.push(volume),
                Ok(None) => {
                    return volume_binding::PLUGIN
                        .reject(format!("persistentvolume {wanted:?} not found"));
                }
                Err(missing) => {
                    return Decision::Unknown(Undecided::unread(
                        format!("where volume {} can be used", volume.name),
                        &missing,
                    ));
                }
            }
            return Decision::Fits;
        }
        let class = match class_name(claim) {
            class if class.is_empty() || !wanted.is_empty() => None,
            class => match self.snapshot.storage_classes.get("", class) {
                Ok(class) => class,
                Err(missing) => {
                    return Decision::Unknown(Undecided::unread(
                        format!("when claim {name} is bound"),
                        &missing,
                    ));
                }
            },
        };
        match class.filter(|class| class.volume_binding_mode == "WaitForFirstConsumer") {
            None => volume_binding::PLUGIN.reject(UNBOUND),
            Some(class) => {
                self.delayed.push(DelayedClaim::from_existing(placement, claim, class));
                Decision::Fits
            }
        }
    }

    fn add_new_claim(
        &mut self,
        volume: &'a Volume,
        spec: &'a PersistentVolumeClaimSpec,
    ) -> Decision {
        match class_of_new_claim(self.snapshot, spec) {
            Err(missing) => Decision::Unknown(Undecided::unread(
                format!("where volume {} can be made", volume.name),
                &missing,
            )),
            Ok(Some(class)) if class.volume_binding_mode == "WaitForFirstConsumer" => {
                self.delayed.push(DelayedClaim::from_template(&volume.name, spec, class));
                Decision::Fits
            }
            Ok(_) => Decision::Unknown(
                format!(
                    "where volume {} can be used: its new claim is bound immediately, to a volume \
                        that does not exist yet",
                    volume.name
                )
                .into(),
            ),
        }
    }

    /// Returns the PreFilter result, which applies to every node.
    pub(super) fn pre_filter(&self) -> Decision {
        self.pre_filter.clone()
    }
}

impl<'a> Filter<'a> for PodVolumes<'a> {
    fn affected_nodes(&self, placement: &Placement<'_>) -> NodeSet {
        let none = self.bound.is_empty()
            && self.delayed.is_empty()
            && self.restrictions.passes_all()
            && !self.limits.has_attachable_volumes();
        NodeSet::first_n(if none { 0 } else { placement.node_count() })
    }

    /// Runs the volume plugins on a node, in scheduler order.
    fn filter(&self, node: &NodeState<'a>) -> Decision {
        let plugins: [&dyn Fn() -> Decision; 4] = [
            &|| self.restrictions.filter(node),
            &|| self.limits.filter(node),
            &|| volume_binding::filter(self.snapshot, &self.bound, &self.delayed, node),
            &|| volume_zone::filter(&self.bound, node),
        ];
        combine_decisions(plugins.iter().map(|plugin| plugin()))
    }
}

/// A volume that can be attached to only one node at a time.
#[derive(Clone, Copy, Debug)]
pub struct SingleAttachVolume<'a> {
    pub volume: &'a PersistentVolume,
    pub driver: &'a str,
    /// Whether the driver is known to require attachment (`attachRequired`).
    pub certain: bool,
}

/// The plugins besides CSI whose volumes the controller attaches
/// (`cmd/kube-controller-manager/app/plugins.go`, ProbeAttachableVolumePlugins).
const IN_TREE_ATTACHERS: [&str; 2] = ["kubernetes.io/iscsi", "kubernetes.io/fc"];

impl SingleAttachVolume<'_> {
    /// Returns whether the volume is attached without a VolumeAttachment.
    pub(crate) fn is_in_tree(&self) -> bool {
        IN_TREE_ATTACHERS.contains(&self.driver)
    }
}

/// Returns a claim's volume if it must be detached from one node before another can use it
/// (`pkg/controller/volume/attachdetach/reconciler/reconciler.go`, Multi-Attach). Node-local
/// volumes and drivers that need no attachment are excluded.
pub fn single_attach_volume<'a>(
    snapshot: &'a Snapshot,
    claim: &PersistentVolumeClaim,
) -> Option<SingleAttachVolume<'a>> {
    let shared = |mode: &String| mode == "ReadWriteMany" || mode == "ReadOnlyMany";
    let volume = snapshot.volumes.find("", &claim.spec.volume_name)?;
    let in_tree =
        [volume.spec.iscsi.is_some(), volume.spec.fc.is_some()].into_iter().zip(IN_TREE_ATTACHERS);
    let in_tree = in_tree.filter(|(is_used, _)| *is_used).map(|(_, plugin)| plugin).next();
    let driver = csi_driver(volume).or(in_tree)?;
    if claim.spec.access_modes.iter().chain(&volume.spec.access_modes).any(shared) {
        return None;
    }
    let certain = match snapshot.csi_drivers.get("", driver) {
        Ok(Some(object)) if object.spec.attach_required == Some(false) => return None,
        Ok(_) => true,
        Err(_) => in_tree.is_some(),
    };
    Some(SingleAttachVolume { volume, driver, certain })
}

/// Returns the storage lists that scheduling this pod needs, but that were not read.
pub fn unread_storage_lists(placement: &Placement<'_>, incoming: &IncomingPod<'_>) -> Vec<NotRead> {
    let snapshot = placement.snapshot;
    let volumes = PodVolumes::new(placement, incoming);
    let mut unread = Vec::new();
    let uses_claim =
        |volume: &Volume| volume.persistent_volume_claim.is_some() || volume.ephemeral.is_some();
    if incoming.spec.volumes.iter().any(uses_claim) {
        unread.extend(snapshot.claims.in_namespace(incoming.namespace).err());
        unread.extend(snapshot.volumes.all().err());
    }
    if !volumes.delayed.is_empty() || matches!(volumes.pre_filter, Decision::Unknown(_)) {
        unread.extend(snapshot.storage_classes.all().err());
    }
    if !volumes.delayed.is_empty() {
        unread.extend(snapshot.csi_drivers.all().err());
    }
    if volumes.limits.has_attachable_volumes() {
        unread.extend(snapshot.csi_nodes.all().err());
        unread.extend(snapshot.volume_attachments.all().err());
    }
    unread
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, cluster_without, incoming, pod};
    use super::*;
    use crate::cluster::kinds::Kind;

    fn claim(modes: &str, volume: &str) -> String {
        format!(
            "node a\nclaim d/c {{spec: {{volumeName: p, accessModes: {modes}}}, status: {{phase: \
                Bound}}}}\nvolume p {{spec: {{accessModes: {volume}, csi: {{driver: x, \
                volumeHandle: h}}}}}}\n"
        )
    }

    #[test]
    fn detects_single_attach_volumes() {
        let once = "[ReadWriteOnce]";
        let certainty = |snapshot: &Snapshot| {
            single_attach_volume(snapshot, snapshot.claims.find("d", "c").unwrap())
                .map(|single| single.certain)
        };
        for (modes, volume, driver, certain) in [
            (once, once, "", Some(true)),
            (once, once, "driver x {spec: {attachRequired: true}}", Some(true)),
            (once, once, "driver x {spec: {attachRequired: false}}", None),
            ("[ReadWriteMany]", once, "", None),
            ("[ReadOnlyMany]", once, "", None),
            (once, "[ReadWriteOnce, ReadOnlyMany]", "", None),
        ] {
            assert_eq!(
                certainty(&cluster(&(claim(modes, volume) + driver))),
                certain,
                "{modes} {volume} {driver}"
            );
        }
        assert_eq!(
            certainty(&cluster_without(&[Kind::CsiDriver], &claim(once, once))),
            Some(false)
        );
    }

    #[test]
    fn reports_unread_storage_lists_that_scheduling_needs() {
        use Kind::{
            CsiDriver, CsiNode, PersistentVolume, PersistentVolumeClaim, StorageClass,
            VolumeAttachment,
        };
        const ALL: [Kind; 6] = [
            PersistentVolumeClaim,
            PersistentVolume,
            StorageClass,
            CsiDriver,
            CsiNode,
            VolumeAttachment,
        ];
        let bound = claim("[ReadWriteOnce]", "[ReadWriteOnce]");
        let delayed = "node a\nclass w {provisioner: x, volumeBindingMode: \
            WaitForFirstConsumer}\nclaim d/c {spec: {storageClassName: w, accessModes: \
            [ReadWriteOnce]}}";
        let (empty, claims) = ("emptyDir: {}", "persistentVolumeClaim: {claimName: c}");
        let ephemeral = "ephemeral: {volumeClaimTemplate: {spec: {storageClassName: w, accessModes: \
            [ReadWriteOnce]}}}";
        for (text, volume, unread, expected) in [
            (bound.as_str(), empty, &ALL[..], &[][..]),
            (
                &bound,
                claims,
                &ALL,
                &[PersistentVolumeClaim, PersistentVolume, CsiNode, VolumeAttachment],
            ),
            (
                "node a",
                claims,
                &[PersistentVolumeClaim, StorageClass],
                &[PersistentVolumeClaim, StorageClass],
            ),
            (&bound, claims, &[StorageClass, CsiDriver], &[]),
            (&bound, claims, &[PersistentVolume], &[PersistentVolume]),
            (&bound, claims, &[CsiNode, VolumeAttachment], &[CsiNode, VolumeAttachment]),
            (delayed, claims, &[StorageClass, CsiDriver], &[StorageClass, CsiDriver]),
            (delayed, claims, &[CsiDriver, CsiNode], &[CsiDriver, CsiNode]),
            (delayed, ephemeral, &[PersistentVolume], &[PersistentVolume]),
        ] {
            let snapshot = cluster_without(unread, text);
            let pod = pod(&format!(
                "{{metadata: {{name: z}}, spec: {{volumes: [{{name: v, {volume}}}]}}}}"
            ));
            let kinds: Vec<Kind> =
                unread_storage_lists(&Placement::new(&snapshot), &incoming(&pod))
                    .iter()
                    .map(|missing| missing.kind)
                    .collect();
            assert_eq!(kinds, expected, "{text} | {volume} | {unread:?}");
        }
    }
}
