//! The VolumeBinding filter: node affinity of bound volumes, and binding of `WaitForFirstConsumer`
//! claims (`pkg/scheduler/framework/plugins/volumebinding/binder.go`, FindPodVolumes;
//! `k8s.io/component-helpers/storage/volume/pv_helpers.go`, FindMatchingVolume).

use super::volumes::class_name_of_volume;
use super::{Decision, FilterPlugin, NodeState, Placement, Undecided, combine_decisions};
use crate::cluster::objects::HasUid;
use crate::cluster::objects::{
    PersistentVolume, PersistentVolumeClaim, PersistentVolumeClaimSpec, ResourceList, StorageClass,
    TopologySelectorTerm,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::quantity::Quantity;
use crate::kubernetes::selectors::matches;
use crate::kubernetes::volume_topology::is_accessible;

pub(super) const PLUGIN: FilterPlugin = FilterPlugin::new("VolumeBinding").for_volumes();

/// ErrReasonNodeConflict.
pub(super) const NODE_CONFLICT: &str = "node(s) didn't match PersistentVolume's node affinity";

/// ErrReasonBindConflict.
pub(super) const NOTHING_TO_BIND: &str = "node(s) didn't find available persistent volumes to bind";

/// Annotation naming the node for which a volume is being provisioned (AnnSelectedNode).
const SELECTED_NODE: &str = "volume.kubernetes.io/selected-node";

/// Provisioner of classes without dynamic provisioning (NotSupportedProvisioner).
const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

/// The default `volumeMode`.
const FILESYSTEM: &str = "Filesystem";

/// An unbound claim with `WaitForFirstConsumer` binding.
pub(super) struct DelayedClaim<'a> {
    /// Description of the claim for messages.
    name: String,
    claim: Option<&'a PersistentVolumeClaim>,
    spec: &'a PersistentVolumeClaimSpec,
    class: &'a StorageClass,
    /// Nodes of pods that already use the claim. It will be bound by the time this pod is
    /// scheduled.
    users: Vec<&'a str>,
}

impl<'a> DelayedClaim<'a> {
    /// Wraps an existing claim.
    pub(super) fn from_existing(
        placement: &Placement<'a>,
        claim: &'a PersistentVolumeClaim,
        class: &'a StorageClass,
    ) -> Self {
        let (namespace, name) = (&claim.metadata.namespace, &claim.metadata.name);
        let users = placement.nodes().filter(|node| node.uses_claim(namespace, name));
        Self {
            name: format!("claim {name}"),
            claim: Some(claim),
            spec: &claim.spec,
            class,
            users: users.map(|node| node.name()).collect(),
        }
    }

    /// Wraps a claim that will be created for the pod.
    pub(super) fn from_template(
        volume: &str,
        spec: &'a PersistentVolumeClaimSpec,
        class: &'a StorageClass,
    ) -> Self {
        Self {
            name: format!("the new claim of volume {volume}"),
            claim: None,
            spec,
            class,
            users: Vec::new(),
        }
    }

    /// Returns the requested storage. Smaller claims are matched first.
    pub(super) fn requested_storage(&self) -> Option<Quantity> {
        storage_quantity(&self.spec.resources.requests)
    }

    fn filter(
        &self,
        snapshot: &'a Snapshot,
        node: &NodeState<'_>,
        chosen: &mut Vec<&'a str>,
    ) -> Decision {
        if !self.users.is_empty() {
            return match self.users.contains(&node.name()) {
                true => Decision::Fits,
                false => Decision::Unknown(
                    format!("where the volume that is made for {} can be used", self.name).into(),
                ),
            };
        }
        match self.claim.and_then(|claim| claim.metadata.annotations.get_str(SELECTED_NODE)) {
            Some(selected) if selected != node.name() => {
                return PLUGIN.reject(NOTHING_TO_BIND);
            }
            Some(_) => return self.check_provisioning(snapshot, node),
            None => {}
        }
        match snapshot.volumes.all() {
            Ok(volumes) => match self.find_matching_volume(volumes, node, chosen) {
                Some(volume) => {
                    chosen.push(&volume.metadata.name);
                    Decision::Fits
                }
                None => self.check_provisioning(snapshot, node),
            },
            Err(missing) => match self.check_provisioning(snapshot, node) {
                Decision::Refused(_) => Decision::Unknown(Undecided::unread(
                    format!("whether {} finds a volume", self.name),
                    &missing,
                )),
                decision => decision,
            },
        }
    }

    /// Returns the volume pre-bound to the claim, or else the smallest matching volume that is
    /// accessible from the node.
    fn find_matching_volume(
        &self,
        volumes: &'a [PersistentVolume],
        node: &NodeState<'_>,
        chosen: &[&str],
    ) -> Option<&'a PersistentVolume> {
        let volumes = volumes
            .iter()
            .filter(|volume| class_name_of_volume(volume) == self.class.metadata.name)
            .filter(|volume| self.is_candidate(volume, chosen));
        let prebound = volumes.clone().find(|volume| self.is_prebound(volume));
        // A pre-bound volume is the only candidate, even if this node cannot access it.
        if prebound.is_some() {
            return prebound.filter(|volume| is_accessible(volume, node.node));
        }
        volumes
            .filter(|volume| self.is_available_on(volume, node))
            .min_by_key(|volume| storage_quantity(&volume.spec.capacity))
    }

    /// Returns whether a volume is not taken or being deleted, and has the capacity, mode and
    /// attributes class that the claim needs.
    fn is_candidate(&self, volume: &PersistentVolume, chosen: &[&str]) -> bool {
        !chosen.contains(&volume.metadata.name.as_str())
            && (volume.spec.claim_ref.is_none() || self.is_prebound(volume))
            && storage_quantity(&volume.spec.capacity) >= self.requested_storage()
            && volume.spec.volume_mode.as_deref().unwrap_or(FILESYSTEM)
                == self.spec.volume_mode.as_deref().unwrap_or(FILESYSTEM)
            && volume.spec.volume_attributes_class_name.as_deref().unwrap_or_default()
                == self.spec.volume_attributes_class_name.as_deref().unwrap_or_default()
            && !volume.metadata.is_terminating()
    }

    /// Applies the checks that a pre-bound volume skips (phase, selector and access modes), and
    /// checks that the node can access the volume.
    fn is_available_on(&self, volume: &PersistentVolume, node: &NodeState<'_>) -> bool {
        volume.status.phase == "Available"
            && self
                .spec
                .selector
                .as_ref()
                .is_none_or(|selector| matches(selector, &volume.metadata.labels))
            && self.spec.access_modes.iter().all(|mode| volume.spec.access_modes.contains(mode))
            && is_accessible(volume, node.node)
    }

    /// Returns whether a volume is pre-bound to the claim (IsVolumeBoundToClaim).
    fn is_prebound(&self, volume: &PersistentVolume) -> bool {
        match (&volume.spec.claim_ref, self.claim) {
            (Some(reference), Some(claim)) => {
                reference.name == claim.metadata.name
                    && reference.namespace == claim.metadata.namespace
                    && (reference.uid.is_empty() || reference.uid == claim.uid())
            }
            _ => false,
        }
    }

    /// Decides whether a volume can be provisioned for the node (checkVolumeProvisions). Assumes
    /// that the provisioner is running.
    fn check_provisioning(&self, snapshot: &Snapshot, node: &NodeState<'_>) -> Decision {
        let provisioner = self.class.provisioner.as_str();
        if provisioner.is_empty()
            || provisioner == NO_PROVISIONER
            || !topology_allows(&self.class.allowed_topologies, node)
        {
            return PLUGIN.reject(NOTHING_TO_BIND);
        }
        match snapshot.csi_drivers.get("", provisioner) {
            Ok(Some(driver))
                if driver.spec.storage_capacity
                    && self.spec.resources.requests.contains_key("storage") =>
            {
                Decision::Unknown(
                    format!(
                        "whether driver {provisioner} has room for {}: its storage capacity is \
                            not modelled",
                        self.name
                    )
                    .into(),
                )
            }
            Ok(_) => Decision::Fits,
            Err(missing) => Decision::Unknown(Undecided::unread(
                format!("whether driver {provisioner} has room for {}", self.name),
                &missing,
            )),
        }
    }
}

fn storage_quantity(resources: &ResourceList) -> Option<Quantity> {
    resources.get("storage").and_then(|text| text.try_into().ok())
}

/// Returns whether a class's `allowedTopologies` include the node
/// (`pkg/apis/core/v1/helper/helpers.go`, MatchTopologySelectorTerms).
fn topology_allows(terms: &[TopologySelectorTerm], node: &NodeState<'_>) -> bool {
    let labels = &node.node.metadata.labels;
    terms.is_empty()
        || terms.iter().any(|term| {
            !term.match_label_expressions.is_empty()
                && term.match_label_expressions.iter().all(|requirement| {
                    labels
                        .get_str(&requirement.key)
                        .is_some_and(|value| requirement.values.iter().any(|own| own == value))
                })
        })
}

/// Rejects a node unless it can access every bound volume, and every delayed claim can be bound or
/// provisioned there.
pub(super) fn filter<'a>(
    snapshot: &'a Snapshot,
    bound: &[&PersistentVolume],
    delayed: &[DelayedClaim<'a>],
    node: &NodeState<'_>,
) -> Decision {
    if bound.iter().any(|volume| !is_accessible(volume, node.node)) {
        return PLUGIN.reject(NODE_CONFLICT);
    }
    let mut chosen = Vec::new();
    combine_decisions(delayed.iter().map(|delayed| delayed.filter(snapshot, node, &mut chosen)))
}

#[cfg(test)]
mod tests {
    use super::super::testing::{cluster, cluster_without, filter_results, pod};
    use crate::cluster::kinds::Kind;
    use crate::cluster::objects::Pod;

    const POD: &str = "{spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]}}";
    const AFFINITY: &str = "node(s) didn't match PersistentVolume's node affinity";
    const NOTHING: &str = "node(s) didn't find available persistent volumes to bind";
    const UNBOUND: &str = "pod has unbound immediate PersistentVolumeClaims";

    fn zoned(more: &str) -> String {
        format!(
            "node a {{metadata: {{labels: {{zone: x}}}}}}\nnode b {{metadata: {{labels: {{zone: \
                y}}}}}}\n{more}"
        )
    }

    fn required(terms: &str) -> String {
        format!("nodeAffinity: {{required: {{nodeSelectorTerms: [{terms}]}}}}")
    }

    const IN_X: &str = "{matchExpressions: [{key: zone, operator: In, values: [x]}]}";

    #[test]
    fn a_claim_that_cannot_be_used_refuses_every_node() {
        let bound = "spec: {volumeName: p}, status: {phase: Bound}";
        for (objects, message) in [
            ("", "persistentvolumeclaim \"c\" not found"),
            ("claim other/c", "persistentvolumeclaim \"c\" not found"),
            (
                "claim d/c {spec: {volumeName: p}, status: {phase: Lost}}",
                "persistentvolumeclaim \"c\" bound to non-existent persistentvolume \"p\"",
            ),
            (
                &format!(
                    "claim d/c {{metadata: {{deletionTimestamp: 2026-01-01T00:00:00Z}}, \
                        {bound}}}\nvolume p"
                ),
                "persistentvolumeclaim \"c\" is being deleted",
            ),
            (&format!("claim d/c {{{bound}}}"), "persistentvolume \"p\" not found"),
            (&format!("claim d/c {{{bound}}}\nvolume p"), "fits"),
            ("claim d/c", UNBOUND),
            ("claim d/c {spec: {storageClassName: gone}}", UNBOUND),
            ("claim d/c {spec: {storageClassName: now}}\nclass now {provisioner: x}", UNBOUND),
            (
                "claim d/c {spec: {storageClassName: later, volumeName: p}}\nvolume p\nclass \
                    later {provisioner: x, volumeBindingMode: WaitForFirstConsumer}",
                UNBOUND,
            ),
        ] {
            let snapshot =
                cluster(&format!("node a\nnode b {{spec: {{unschedulable: true}}}}\n{objects}"));
            let last = if message == "fits" { "node(s) were unschedulable" } else { message };
            assert_eq!(filter_results(&snapshot, POD), [message, last], "{objects}");
        }
    }

    #[test]
    fn bound_volume_affinity_matches_only_node_labels() {
        for (affinity, expected) in [
            (String::new(), ["fits", "fits"]),
            (required(IN_X), ["fits", AFFINITY]),
            (required(""), [AFFINITY, AFFINITY]),
            (
                required("{matchExpressions: [{key: host, operator: In, values: [b]}]}"),
                [AFFINITY, "fits"],
            ),
            (
                required("{matchFields: [{key: metadata.name, operator: In, values: [b]}]}"),
                [AFFINITY, AFFINITY],
            ),
        ] {
            let text = zoned(&format!(
                "claim d/c {{metadata: {{annotations: {{pv.kubernetes.io/bind-completed: \
                    'yes'}}}}, spec: {{volumeName: p}}}}\nvolume p {{spec: {{{affinity}}}}}"
            ));
            assert_eq!(filter_results(&cluster(&text), POD), expected, "{affinity}");
        }
    }

    fn claim_and_class(more: &str) -> String {
        let claim = "claim d/c {spec: {storageClassName: s, resources: {requests: {storage: \
            2Gi}}, accessModes: [ReadWriteOnce]}}";
        format!("{claim}\nclass s {{volumeBindingMode: WaitForFirstConsumer, {more}}}")
    }

    fn claim_and_volume(more: &str) -> String {
        let spec = format!(
            "storageClassName: s, capacity: {{storage: 2Gi}}, accessModes: [ReadWriteOnce], {}",
            required(IN_X)
        );
        format!(
            "{}\nvolume p {{spec: {{{spec}{more}}}, status: {{phase: Available}}}}",
            claim_and_class("provisioner: kubernetes.io/no-provisioner")
        )
    }

    #[test]
    fn wait_for_first_consumer_claims() {
        let in_y = "allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [y]}]}]";
        for (objects, expected) in [
            (claim_and_class("provisioner: p.example"), ["fits", "fits"]),
            (claim_and_class("provisioner: ''"), [NOTHING, NOTHING]),
            (claim_and_class("provisioner: kubernetes.io/no-provisioner"), [NOTHING, NOTHING]),
            (claim_and_class(&format!("provisioner: p.example, {in_y}")), [NOTHING, "fits"]),
            (
                claim_and_class("provisioner: p.example, allowedTopologies: [{}]"),
                [NOTHING, NOTHING],
            ),
            (
                claim_and_class("provisioner: p.example").replace(
                    "{spec:",
                    "{metadata: {annotations: {volume.kubernetes.io/selected-node: b}}, spec:",
                ),
                [NOTHING, "fits"],
            ),
            (
                format!(
                    "{}\ndriver p.example {{spec: {{storageCapacity: true}}}}",
                    claim_and_class("provisioner: p.example")
                ),
                ["? whether driver p.example has room for claim c: its storage capacity is not \
                    modelled"; 2],
            ),
            (
                format!("{}\ndriver p.example", claim_and_class("provisioner: p.example")),
                ["fits", "fits"],
            ),
            (
                format!(
                    "{}\ndriver p.example {{spec: {{storageCapacity: true}}}}",
                    claim_and_class("provisioner: p.example")
                        .replace("resources: {requests: {storage: 2Gi}}, ", "")
                ),
                ["fits", "fits"],
            ),
            (claim_and_volume(""), ["fits", NOTHING]),
            (claim_and_volume(", volumeMode: Filesystem"), ["fits", NOTHING]),
            (claim_and_volume(", volumeMode: Block"), [NOTHING, NOTHING]),
            (claim_and_volume(", claimRef: {namespace: d, name: c}"), ["fits", NOTHING]),
            (
                claim_and_volume(", claimRef: {namespace: d, name: c, uid: other}"),
                [NOTHING, NOTHING],
            ),
            (
                claim_and_volume(", claimRef: {namespace: d, name: c, uid: own}")
                    .replace("claim d/c {", "claim d/c {metadata: {uid: own}, "),
                ["fits", NOTHING],
            ),
            (claim_and_volume(", claimRef: {namespace: d, name: e}"), [NOTHING, NOTHING]),
            (claim_and_volume(", volumeAttributesClassName: gold"), [NOTHING, NOTHING]),
            (
                claim_and_volume("").replace(
                    "{storage: 2Gi}, accessModes: [ReadWriteOnce], nodeA",
                    "{storage: 1Gi}, accessModes: [ReadWriteOnce], nodeA",
                ),
                [NOTHING, NOTHING],
            ),
            (
                claim_and_volume("").replace("phase: Available", "phase: Released"),
                [NOTHING, NOTHING],
            ),
            (
                claim_and_volume("")
                    .replace("accessModes: [ReadWriteOnce]}", "accessModes: [ReadWriteMany]}"),
                [NOTHING, NOTHING],
            ),
            (
                claim_and_volume("").replace(
                    "{spec: {storageClassName: s, resources",
                    "{spec: {selector: {matchLabels: {k: v}}, storageClassName: s, resources",
                ),
                [NOTHING, NOTHING],
            ),
        ] {
            assert_eq!(filter_results(&cluster(&zoned(&objects)), POD), expected, "{objects}");
        }
    }

    fn available_volume(name: &str) -> String {
        format!("\nvolume {name} {{spec: {{storageClassName: s}}, status: {{phase: Available}}}}")
    }

    fn sized_volume(name: &str, size: &str) -> String {
        available_volume(name).replace(
            "{storageClassName: s}",
            &format!("{{storageClassName: s, capacity: {{storage: {size}}}}}"),
        )
    }

    #[test]
    fn two_claims_of_a_pod_do_not_share_a_volume() {
        let claims = "claim d/c {spec: {storageClassName: s}}\nclaim d/e {spec: \
            {storageClassName: s}}\nclass s {provisioner: kubernetes.io/no-provisioner, \
            volumeBindingMode: WaitForFirstConsumer}";
        let two = "{spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: c}}, {name: w, \
            persistentVolumeClaim: {claimName: e}}]}}";
        assert_eq!(
            filter_results(&cluster(&format!("node a\n{claims}{}", available_volume("p"))), two),
            [NOTHING]
        );
        assert_eq!(
            filter_results(
                &cluster(&format!(
                    "node a\n{claims}{}{}",
                    available_volume("p"),
                    available_volume("q")
                )),
                two
            ),
            ["fits"]
        );
        // The smaller claim leaves the larger volume for the other claim.
        let large = claims.replace(
            "claim d/e {spec: {",
            "claim d/e {spec: {resources: {requests: {storage: 2Gi}}, ",
        );
        assert_eq!(
            filter_results(
                &cluster(&format!(
                    "node a\n{large}{}{}",
                    sized_volume("p", "2Gi"),
                    sized_volume("q", "1Gi")
                )),
                two
            ),
            ["fits"]
        );
    }

    #[test]
    fn claim_used_by_a_scheduled_pod_is_treated_as_bound() {
        let text = "claim d/c {spec: {storageClassName: s}}\nclass s {provisioner: p.example, \
            volumeBindingMode: WaitForFirstConsumer}\npod d/1 @a {spec: {volumes: [{name: v, \
            persistentVolumeClaim: {claimName: c}}]}}";
        let expected = ["fits", "? where the volume that is made for claim c can be used"];
        assert_eq!(filter_results(&cluster(&zoned(text)), POD), expected);
    }

    fn ephemeral_pod(spec: &str) -> String {
        format!(
            "{{spec: {{volumes: [{{name: v, ephemeral: {{volumeClaimTemplate: {{spec: \
                {{{spec}}}}}}}}}]}}}}"
        )
    }

    #[test]
    fn ephemeral_claim_is_created_for_the_new_pod() {
        let classes = "class later {provisioner: p.example, volumeBindingMode: \
            WaitForFirstConsumer, allowedTopologies: [{matchLabelExpressions: [{key: zone, \
            values: [y]}]}]}\nclass now {provisioner: p.example}";
        let snapshot = cluster(&zoned(classes));
        let unknown = "? where volume v can be used: its new claim is bound immediately, to a volume \
            that does not exist yet";
        assert_eq!(
            filter_results(&snapshot, &ephemeral_pod("storageClassName: later")),
            [NOTHING, "fits"]
        );
        assert_eq!(
            filter_results(&snapshot, &ephemeral_pod("storageClassName: now")),
            [unknown; 2]
        );
        assert_eq!(filter_results(&snapshot, &ephemeral_pod("")), [unknown; 2]);
        let default = classes.replace(
            "class later {",
            "class later {metadata: {annotations: {storageclass.kubernetes.io/is-default-class: \
                'true'}}, ",
        );
        assert_eq!(
            filter_results(&cluster(&zoned(&default)), &ephemeral_pod("")),
            [NOTHING, "fits"]
        );
        // A StatefulSet pod reuses its claim if that exists.
        let named = ephemeral_pod("storageClassName: later")
            .replace("{name: v,", "{name: v, persistentVolumeClaim: {claimName: v-0},");
        assert_eq!(filter_results(&snapshot, &named), [NOTHING, "fits"]);
        let there = format!(
            "{classes}\nclaim d/v-0 {{spec: {{volumeName: p}}, status: {{phase: Bound}}}}\nvolume \
                p {{spec: {{{}}}}}",
            required(IN_X)
        );
        assert_eq!(filter_results(&cluster(&zoned(&there)), &named), ["fits", AFFINITY]);
        let going = there.replace(
            "claim d/v-0 {",
            "claim d/v-0 {metadata: {deletionTimestamp: 2026-01-01T00:00:00Z}, ",
        );
        assert_eq!(
            filter_results(&cluster(&zoned(&going)), &named),
            ["? claim v-0 is being deleted, and its successor may be anywhere"; 2]
        );
    }

    fn formatted_decisions(placement: &super::Placement<'_>, pod: &Pod) -> Vec<String> {
        super::super::decide_per_node(placement, &super::super::testing::incoming(pod))
            .into_iter()
            .map(super::super::testing::format_decision)
            .collect()
    }

    #[test]
    fn pending_pod_uses_its_existing_ephemeral_claim() {
        let spec = "spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: \
            {storageClassName: now}}}}]}";
        let text = zoned(&format!(
            "class now {{provisioner: x}}\npod d/w {{{spec}}}\nclaim d/w-v {{spec: {{volumeName: \
                p}}, status: {{phase: Bound}}}}\nvolume p {{spec: {{{}}}}}",
            required(IN_X)
        ));
        let snapshot = cluster(&text);
        let pending_pod = snapshot.pods.find("d", "w").unwrap();
        let placement = super::Placement::new(&snapshot);
        assert_eq!(formatted_decisions(&placement, pending_pod), ["fits", AFFINITY]);
        assert!(
            formatted_decisions(&placement, &pod(&format!("{{{spec}}}")))[0]
                .starts_with("? where volume v can be used: its new claim")
        );
    }

    #[test]
    fn unread_storage_affects_only_pods_that_use_it() {
        let bound = "node a\nclaim d/c {spec: {volumeName: p}, status: {phase: Bound}}";
        let unbound = "node a\nclaim d/c {spec: {storageClassName: s}}\nclass s {provisioner: \
            p.example, volumeBindingMode: WaitForFirstConsumer}";
        for (text, kind, expected) in [
            (bound, Kind::PersistentVolumeClaim, "fits"),
            (
                "node a",
                Kind::PersistentVolumeClaim,
                "? where volume v can be used: persistentvolumeclaims in namespace d were not read",
            ),
            (
                bound,
                Kind::PersistentVolume,
                "? where volume v can be used: persistentvolumes were not read",
            ),
            (
                "node a\nclaim d/c {spec: {storageClassName: s}}",
                Kind::StorageClass,
                "? when claim c is bound: storageclasses.storage.k8s.io were not read",
            ),
            (unbound, Kind::PersistentVolume, "fits"),
            (
                unbound,
                Kind::CsiDriver,
                "? whether driver p.example has room for claim c: csidrivers.storage.k8s.io were \
                    not read",
            ),
        ] {
            let snapshot = match (text, expected) {
                (_, "fits") if kind == Kind::PersistentVolumeClaim => {
                    cluster_without(&[kind], &format!("{text}\nvolume p"))
                }
                _ => cluster_without(&[kind], text),
            };
            assert_eq!(filter_results(&snapshot, POD), [expected], "{text} without {kind}");
            assert_eq!(filter_results(&snapshot, "{}"), ["fits"]);
        }
    }
}
