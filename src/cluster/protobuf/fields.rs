//! Which fields of a pod are read (`k8s.io/api/core/v1/generated.proto`,
//! `k8s.io/apimachinery/pkg/apis/meta/v1/generated.proto`).
//!
//! What [`Pod`](crate::cluster::objects::Pod) reads of JSON has a row here, or it would look as if
//! it were never set.

use super::Field::{
    Flag, Inline, IntOrText, List, Map, Message as Object, Number, Quantity, Text, TextOrNone, Time,
};
use super::Message;

/// The number of `nodeName` in a pod's spec, which is read apart from it.
pub const NODE_NAME: u32 = 10;

macro_rules! messages {
    ($($(#[$meta:meta])* $constant:ident = $name:ident { $($number:literal $field:literal: $value:expr,)* })*) => {
        $($(#[$meta])* pub static $constant: Message = Message { name: stringify!($name), fields: &[$(($number, $field, $value),)*] };)*

        /// Every message here.
        pub static ALL: &[&Message] = &[$(&$constant,)*];
    };
}

messages! {
    /// A pod.
    POD = Pod {
        1 "metadata": Object(&META),
        2 "spec": Object(&POD_SPEC),
        3 "status": Object(&POD_STATUS),
    }
    /// The metadata that is read of a pod.
    META = ObjectMeta {
        1 "name": Text,
        3 "namespace": Text,
        7 "generation": Number,
        9 "deletionTimestamp": Time,
        11 "labels": Map(&Text),
        12 "annotations": Map(&Text),
        13 "ownerReferences": List(&Object(&OWNER)),
        14 "finalizers": List(&Text),
    }
    /// An owner.
    OWNER = OwnerReference {
        1 "kind": Text,
        3 "name": Text,
        4 "uid": Text,
        5 "apiVersion": Text,
        6 "controller": Flag,
    }
    /// What a pod asks for.
    POD_SPEC = PodSpec {
        1 "volumes": List(&Object(&VOLUME)),
        2 "containers": List(&Object(&CONTAINER)),
        3 "restartPolicy": Text,
        4 "terminationGracePeriodSeconds": Number,
        5 "activeDeadlineSeconds": Number,
        7 "nodeSelector": Map(&Text),
        8 "serviceAccountName": Text,
        11 "hostNetwork": Flag,
        12 "hostPID": Flag,
        13 "hostIPC": Flag,
        14 "securityContext": Object(&POD_SECURITY),
        18 "affinity": Object(&AFFINITY),
        19 "schedulerName": Text,
        20 "initContainers": List(&Object(&CONTAINER)),
        22 "tolerations": List(&Object(&TOLERATION)),
        24 "priorityClassName": Text,
        25 "priority": Number,
        28 "readinessGates": List(&Object(&READINESS_GATE)),
        29 "runtimeClassName": TextOrNone,
        31 "preemptionPolicy": TextOrNone,
        32 "overhead": Map(&Quantity),
        33 "topologySpreadConstraints": List(&Object(&SPREAD)),
        36 "os": Object(&OS),
        38 "schedulingGates": List(&Object(&GATE)),
        39 "resourceClaims": List(&Object(&POD_CLAIM)),
        40 "resources": Object(&RESOURCES),
        42 "workloadRef": Object(&WORKLOAD),
        43 "schedulingGroup": Object(&GROUP),
    }
    /// An operating system.
    OS = PodOS {
        1 "name": Text,
    }
    /// A condition that somebody has to set.
    READINESS_GATE = PodReadinessGate {
        1 "conditionType": Text,
    }
    /// A scheduling gate.
    GATE = PodSchedulingGate {
        1 "name": Text,
    }
    /// Use of a dynamic resource claim.
    POD_CLAIM = PodResourceClaim {
        1 "name": Text,
        3 "resourceClaimName": TextOrNone,
        4 "resourceClaimTemplateName": TextOrNone,
    }
    /// A group of pods, up to 1.35.
    WORKLOAD = WorkloadReference {
        1 "name": Text,
    }
    /// A group of pods.
    GROUP = PodSchedulingGroup {
        1 "podGroupName": TextOrNone,
    }
    /// A container.
    CONTAINER = Container {
        1 "name": Text,
        2 "image": Text,
        3 "command": List(&Text),
        4 "args": List(&Text),
        6 "ports": List(&Object(&PORT)),
        8 "resources": Object(&RESOURCES),
        10 "livenessProbe": Object(&PROBE),
        11 "readinessProbe": Object(&PROBE),
        14 "imagePullPolicy": Text,
        15 "securityContext": Object(&SECURITY),
        22 "startupProbe": Object(&PROBE),
        24 "restartPolicy": TextOrNone,
        25 "restartPolicyRules": List(&Object(&RESTART_RULE)),
    }
    /// What an exit of a container does.
    RESTART_RULE = ContainerRestartRule {
        1 "action": Text,
    }
    /// A container's port.
    PORT = ContainerPort {
        1 "name": Text,
        2 "hostPort": Number,
        3 "containerPort": Number,
        4 "protocol": Text,
        5 "hostIP": Text,
    }
    /// Requests and limits.
    RESOURCES = ResourceRequirements {
        1 "limits": Map(&Quantity),
        2 "requests": Map(&Quantity),
    }
    /// A probe.
    PROBE = Probe {
        1 "handler": Inline(&HANDLER),
    }
    /// What a probe does.
    HANDLER = ProbeHandler {
        2 "httpGet": Object(&HTTP),
        3 "tcpSocket": Object(&TCP),
        4 "grpc": Object(&GRPC),
    }
    /// An HTTP request.
    HTTP = HTTPGetAction {
        2 "port": IntOrText,
        3 "host": Text,
    }
    /// A TCP connection.
    TCP = TCPSocketAction {
        1 "port": IntOrText,
        2 "host": Text,
    }
    /// A gRPC health check.
    GRPC = GRPCAction {
        1 "port": Number,
    }
    /// What a pod's containers may do.
    POD_SECURITY = PodSecurityContext {
        1 "seLinuxOptions": Object(&SE_LINUX),
        2 "runAsUser": Number,
        3 "runAsNonRoot": Flag,
        7 "sysctls": List(&Object(&SYSCTL)),
        8 "windowsOptions": Object(&WINDOWS),
        10 "seccompProfile": Object(&SECCOMP),
        11 "appArmorProfile": Object(&APP_ARMOR),
        12 "supplementalGroupsPolicy": TextOrNone,
    }
    /// What a container may do.
    SECURITY = SecurityContext {
        1 "capabilities": Object(&CAPABILITIES),
        2 "privileged": Flag,
        3 "seLinuxOptions": Object(&SE_LINUX),
        4 "runAsUser": Number,
        5 "runAsNonRoot": Flag,
        7 "allowPrivilegeEscalation": Flag,
        9 "procMount": Text,
        10 "windowsOptions": Object(&WINDOWS),
        11 "seccompProfile": Object(&SECCOMP),
        12 "appArmorProfile": Object(&APP_ARMOR),
    }
    /// Capabilities.
    CAPABILITIES = Capabilities {
        1 "add": List(&Text),
        2 "drop": List(&Text),
    }
    /// A seccomp profile.
    SECCOMP = SeccompProfile {
        1 "type": Text,
    }
    /// An `AppArmor` profile.
    APP_ARMOR = AppArmorProfile {
        1 "type": Text,
    }
    /// An `SELinux` label.
    SE_LINUX = SELinuxOptions {
        1 "user": Text,
        2 "role": Text,
        3 "type": Text,
    }
    /// A kernel parameter.
    SYSCTL = Sysctl {
        1 "name": Text,
    }
    /// What a Windows container may do.
    WINDOWS = WindowsSecurityContextOptions {
        4 "hostProcess": Flag,
    }
    /// Affinity rules.
    AFFINITY = Affinity {
        1 "nodeAffinity": Object(&NODE_AFFINITY),
        2 "podAffinity": Object(&POD_AFFINITY),
        3 "podAntiAffinity": Object(&POD_ANTI_AFFINITY),
    }
    /// Affinity to nodes.
    NODE_AFFINITY = NodeAffinity {
        1 "requiredDuringSchedulingIgnoredDuringExecution": Object(&NODE_SELECTOR),
        2 "preferredDuringSchedulingIgnoredDuringExecution": List(&Object(&PREFERRED_NODE_TERM)),
    }
    /// What a node is preferred for.
    PREFERRED_NODE_TERM = PreferredSchedulingTerm {
        1 "weight": Number,
        2 "preference": Object(&NODE_TERM),
    }
    /// A node selector.
    NODE_SELECTOR = NodeSelector {
        1 "nodeSelectorTerms": List(&Object(&NODE_TERM)),
    }
    /// A term of a node selector.
    NODE_TERM = NodeSelectorTerm {
        1 "matchExpressions": List(&Object(&NODE_REQUIREMENT)),
        2 "matchFields": List(&Object(&NODE_REQUIREMENT)),
    }
    /// A requirement on a node.
    NODE_REQUIREMENT = NodeSelectorRequirement {
        1 "key": Text,
        2 "operator": Text,
        3 "values": List(&Text),
    }
    /// Affinity to pods.
    POD_AFFINITY = PodAffinity {
        1 "requiredDuringSchedulingIgnoredDuringExecution": List(&Object(&POD_TERM)),
        2 "preferredDuringSchedulingIgnoredDuringExecution": List(&Object(&PREFERRED_POD_TERM)),
    }
    /// Anti-affinity to pods.
    POD_ANTI_AFFINITY = PodAntiAffinity {
        1 "requiredDuringSchedulingIgnoredDuringExecution": List(&Object(&POD_TERM)),
        2 "preferredDuringSchedulingIgnoredDuringExecution": List(&Object(&PREFERRED_POD_TERM)),
    }
    /// A term for which a node is preferred.
    PREFERRED_POD_TERM = WeightedPodAffinityTerm {
        1 "weight": Number,
        2 "podAffinityTerm": Object(&POD_TERM),
    }
    /// A term of affinity to pods.
    POD_TERM = PodAffinityTerm {
        1 "labelSelector": Object(&SELECTOR),
        2 "namespaces": List(&Text),
        3 "topologyKey": Text,
        4 "namespaceSelector": Object(&SELECTOR),
        5 "matchLabelKeys": List(&Text),
        6 "mismatchLabelKeys": List(&Text),
    }
    /// A label selector.
    SELECTOR = LabelSelector {
        1 "matchLabels": Map(&Text),
        2 "matchExpressions": List(&Object(&REQUIREMENT)),
    }
    /// A requirement on a label.
    REQUIREMENT = LabelSelectorRequirement {
        1 "key": Text,
        2 "operator": Text,
        3 "values": List(&Text),
    }
    /// A toleration.
    TOLERATION = Toleration {
        1 "key": Text,
        2 "operator": Text,
        3 "value": Text,
        4 "effect": Text,
        5 "tolerationSeconds": Number,
    }
    /// A topology spread constraint.
    SPREAD = TopologySpreadConstraint {
        1 "maxSkew": Number,
        2 "topologyKey": Text,
        3 "whenUnsatisfiable": Text,
        4 "labelSelector": Object(&SELECTOR),
        5 "minDomains": Number,
        6 "nodeAffinityPolicy": TextOrNone,
        7 "nodeTaintsPolicy": TextOrNone,
        8 "matchLabelKeys": List(&Text),
    }
    /// A volume.
    VOLUME = Volume {
        1 "name": Text,
        2 "volumeSource": Inline(&VOLUME_SOURCE),
    }
    /// Where a volume comes from.
    VOLUME_SOURCE = VolumeSource {
        1 "hostPath": Object(&HOST_PATH),
        2 "emptyDir": Object(&EMPTY_DIR),
        3 "gcePersistentDisk": Object(&GCE_DISK),
        4 "awsElasticBlockStore": Object(&AWS_DISK),
        7 "nfs": Object(&NFS),
        8 "iscsi": Object(&ISCSI),
        10 "persistentVolumeClaim": Object(&CLAIM),
        11 "rbd": Object(&RBD),
        13 "cinder": Object(&CINDER),
        22 "azureDisk": Object(&AZURE_DISK),
        24 "portworxVolume": Object(&PORTWORX),
        28 "csi": Object(&CSI),
        29 "ephemeral": Object(&EPHEMERAL),
    }
    /// A directory of the node.
    HOST_PATH = HostPathVolumeSource {
        1 "path": Text,
        2 "type": Text,
    }
    /// Scratch space.
    EMPTY_DIR = EmptyDirVolumeSource {
        1 "medium": Text,
    }
    /// NFS.
    NFS = NFSVolumeSource {}
    /// A disk of Google's cloud.
    GCE_DISK = GCEPersistentDiskVolumeSource {
        1 "pdName": Text,
        4 "readOnly": Flag,
    }
    /// A disk of Amazon's cloud.
    AWS_DISK = AWSElasticBlockStoreVolumeSource {
        1 "volumeID": Text,
    }
    /// An iSCSI disk.
    ISCSI = ISCSIVolumeSource {
        2 "iqn": Text,
        6 "readOnly": Flag,
    }
    /// A claim named by a volume.
    CLAIM = PersistentVolumeClaimVolumeSource {
        1 "claimName": Text,
    }
    /// A Rados block device.
    RBD = RBDVolumeSource {
        1 "monitors": List(&Text),
        2 "image": Text,
        4 "pool": Text,
        8 "readOnly": Flag,
    }
    /// A disk of OpenStack.
    CINDER = CinderVolumeSource {
        1 "volumeID": Text,
    }
    /// A disk of Microsoft's cloud.
    AZURE_DISK = AzureDiskVolumeSource {
        2 "diskURI": Text,
    }
    /// A disk of Portworx.
    PORTWORX = PortworxVolumeSource {
        1 "volumeID": Text,
    }
    /// An inline CSI volume.
    CSI = CSIVolumeSource {
        1 "driver": Text,
    }
    /// A claim made for one pod.
    EPHEMERAL = EphemeralVolumeSource {
        1 "volumeClaimTemplate": Object(&CLAIM_TEMPLATE),
    }
    /// What a claim is made from.
    CLAIM_TEMPLATE = PersistentVolumeClaimTemplate {
        1 "metadata": Object(&META),
        2 "spec": Object(&CLAIM_SPEC),
    }
    /// What is wanted of a claim.
    CLAIM_SPEC = PersistentVolumeClaimSpec {
        1 "accessModes": List(&Text),
        2 "resources": Object(&CLAIM_RESOURCES),
        3 "volumeName": Text,
        4 "selector": Object(&SELECTOR),
        5 "storageClassName": TextOrNone,
        6 "volumeMode": TextOrNone,
        9 "volumeAttributesClassName": TextOrNone,
    }
    /// Room wanted.
    CLAIM_RESOURCES = VolumeResourceRequirements {
        1 "limits": Map(&Quantity),
        2 "requests": Map(&Quantity),
    }
    /// What became of a pod.
    POD_STATUS = PodStatus {
        1 "phase": Text,
        2 "conditions": List(&Object(&CONDITION)),
        6 "podIP": Text,
        7 "startTime": Time,
        8 "containerStatuses": List(&Object(&CONTAINER_STATUS)),
        10 "initContainerStatuses": List(&Object(&CONTAINER_STATUS)),
        11 "nominatedNodeName": Text,
        19 "allocatedResources": Map(&Quantity),
        20 "resources": Object(&RESOURCES),
    }
    /// A condition.
    CONDITION = PodCondition {
        1 "type": Text,
        2 "status": Text,
        5 "reason": Text,
        6 "message": Text,
    }
    /// State of a container.
    CONTAINER_STATUS = ContainerStatus {
        1 "name": Text,
        2 "state": Object(&CONTAINER_STATE),
        4 "ready": Flag,
        5 "restartCount": Number,
        10 "allocatedResources": Map(&Quantity),
        11 "resources": Object(&RESOURCES),
    }
    /// Present state of a container.
    CONTAINER_STATE = ContainerState {
        1 "waiting": Object(&WAITING),
    }
    /// Why a container is not running.
    WAITING = ContainerStateWaiting {
        1 "reason": Text,
    }
    /// What a list says of itself.
    LIST_META = ListMeta {
        3 "continue": Text,
    }
    /// An answer that is no object.
    STATUS = Status {
        3 "message": Text,
        5 "details": Object(&STATUS_DETAILS),
    }
    /// What a status is about.
    STATUS_DETAILS = StatusDetails {
        1 "name": Text,
    }
}
