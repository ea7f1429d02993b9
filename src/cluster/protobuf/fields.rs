//! Protobuf schemas for the pod fields that rules read (`k8s.io/api/core/v1/generated.proto`,
//! `k8s.io/apimachinery/pkg/apis/meta/v1/generated.proto`).
//!
//! Every field of [`Pod`](crate::cluster::objects::Pod) needs a row here. Otherwise it would always
//! be unset in live reads.

use super::Field::{
    Flag, Inline, IntOrText, List, Map, Message as Object, Number, Quantity, Text, TextOrNone, Time,
};
use super::Message;

/// The field number of `spec.nodeName`, which is decoded separately from the shared spec.
pub(crate) const NODE_NAME_FIELD: u32 = 10;

macro_rules! messages {
    ($($(#[$meta:meta])* $constant:ident = $name:ident { $($number:literal $field:literal: $value:expr,)* })*) => {
        $($(#[$meta])* pub(crate) static $constant: Message = Message { #[cfg(test)] name: stringify!($name), fields: &[$(($number, $field, $value),)*] };)*

        /// All schemas in this module.
        #[cfg(test)]
        pub(crate) static ALL: &[&Message] = &[$(&$constant,)*];
    };
}

messages! {
    POD = Pod {
        1 "metadata": Object(&META),
        2 "spec": Object(&POD_SPEC),
        3 "status": Object(&POD_STATUS),
    }
    META = ObjectMeta {
        1 "name": Text,
        3 "namespace": Text,
        7 "generation": Number,
        8 "creationTimestamp": Time,
        9 "deletionTimestamp": Time,
        11 "labels": Map(&Text),
        12 "annotations": Map(&Text),
        13 "ownerReferences": List(&Object(&OWNER)),
        14 "finalizers": List(&Text),
    }
    OWNER = OwnerReference {
        1 "kind": Text,
        3 "name": Text,
        4 "uid": Text,
        5 "apiVersion": Text,
        6 "controller": Flag,
    }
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
    OS = PodOS {
        1 "name": Text,
    }
    READINESS_GATE = PodReadinessGate {
        1 "conditionType": Text,
    }
    GATE = PodSchedulingGate {
        1 "name": Text,
    }
    POD_CLAIM = PodResourceClaim {
        1 "name": Text,
        3 "resourceClaimName": TextOrNone,
        4 "resourceClaimTemplateName": TextOrNone,
    }
    /// A pod's group in Kubernetes 1.35 and earlier.
    WORKLOAD = WorkloadReference {
        1 "name": Text,
    }
    /// A pod's group in later versions.
    GROUP = PodSchedulingGroup {
        1 "podGroupName": TextOrNone,
    }
    CONTAINER = Container {
        1 "name": Text,
        2 "image": Text,
        3 "command": List(&Text),
        4 "args": List(&Text),
        6 "ports": List(&Object(&PORT)),
        8 "resources": Object(&RESOURCES),
        9 "volumeMounts": List(&Object(&VOLUME_MOUNT)),
        10 "livenessProbe": Object(&PROBE),
        11 "readinessProbe": Object(&PROBE),
        12 "lifecycle": Object(&LIFECYCLE),
        14 "imagePullPolicy": Text,
        15 "securityContext": Object(&SECURITY),
        22 "startupProbe": Object(&PROBE),
        24 "restartPolicy": TextOrNone,
        25 "restartPolicyRules": List(&Object(&RESTART_RULE)),
    }
    VOLUME_MOUNT = VolumeMount {
        1 "name": Text,
        2 "readOnly": Flag,
        3 "mountPath": Text,
    }
    LIFECYCLE = Lifecycle {
        2 "preStop": Object(&HOOK),
    }
    HOOK = LifecycleHandler {
        1 "exec": Object(&EXEC),
        4 "sleep": Object(&SLEEP),
    }
    EXEC = ExecAction {
        1 "command": List(&Text),
    }
    SLEEP = SleepAction {
        1 "seconds": Number,
    }
    RESTART_RULE = ContainerRestartRule {
        1 "action": Text,
    }
    PORT = ContainerPort {
        1 "name": Text,
        2 "hostPort": Number,
        3 "containerPort": Number,
        4 "protocol": Text,
        5 "hostIP": Text,
    }
    RESOURCES = ResourceRequirements {
        1 "limits": Map(&Quantity),
        2 "requests": Map(&Quantity),
    }
    PROBE = Probe {
        1 "handler": Inline(&HANDLER),
        2 "initialDelaySeconds": Number,
        4 "periodSeconds": Number,
        6 "failureThreshold": Number,
    }
    HANDLER = ProbeHandler {
        2 "httpGet": Object(&HTTP),
        3 "tcpSocket": Object(&TCP),
        4 "grpc": Object(&GRPC),
    }
    HTTP = HTTPGetAction {
        2 "port": IntOrText,
        3 "host": Text,
    }
    TCP = TCPSocketAction {
        1 "port": IntOrText,
        2 "host": Text,
    }
    GRPC = GRPCAction {
        1 "port": Number,
    }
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
    CAPABILITIES = Capabilities {
        1 "add": List(&Text),
        2 "drop": List(&Text),
    }
    SECCOMP = SeccompProfile {
        1 "type": Text,
    }
    APP_ARMOR = AppArmorProfile {
        1 "type": Text,
    }
    SE_LINUX = SELinuxOptions {
        1 "user": Text,
        2 "role": Text,
        3 "type": Text,
    }
    SYSCTL = Sysctl {
        1 "name": Text,
    }
    WINDOWS = WindowsSecurityContextOptions {
        4 "hostProcess": Flag,
    }
    AFFINITY = Affinity {
        1 "nodeAffinity": Object(&NODE_AFFINITY),
        2 "podAffinity": Object(&POD_AFFINITY),
        3 "podAntiAffinity": Object(&POD_ANTI_AFFINITY),
    }
    NODE_AFFINITY = NodeAffinity {
        1 "requiredDuringSchedulingIgnoredDuringExecution": Object(&NODE_SELECTOR),
        2 "preferredDuringSchedulingIgnoredDuringExecution": List(&Object(&PREFERRED_NODE_TERM)),
    }
    PREFERRED_NODE_TERM = PreferredSchedulingTerm {
        1 "weight": Number,
        2 "preference": Object(&NODE_TERM),
    }
    NODE_SELECTOR = NodeSelector {
        1 "nodeSelectorTerms": List(&Object(&NODE_TERM)),
    }
    NODE_TERM = NodeSelectorTerm {
        1 "matchExpressions": List(&Object(&NODE_REQUIREMENT)),
        2 "matchFields": List(&Object(&NODE_REQUIREMENT)),
    }
    NODE_REQUIREMENT = NodeSelectorRequirement {
        1 "key": Text,
        2 "operator": Text,
        3 "values": List(&Text),
    }
    POD_AFFINITY = PodAffinity {
        1 "requiredDuringSchedulingIgnoredDuringExecution": List(&Object(&POD_TERM)),
        2 "preferredDuringSchedulingIgnoredDuringExecution": List(&Object(&PREFERRED_POD_TERM)),
    }
    POD_ANTI_AFFINITY = PodAntiAffinity {
        1 "requiredDuringSchedulingIgnoredDuringExecution": List(&Object(&POD_TERM)),
        2 "preferredDuringSchedulingIgnoredDuringExecution": List(&Object(&PREFERRED_POD_TERM)),
    }
    PREFERRED_POD_TERM = WeightedPodAffinityTerm {
        1 "weight": Number,
        2 "podAffinityTerm": Object(&POD_TERM),
    }
    POD_TERM = PodAffinityTerm {
        1 "labelSelector": Object(&SELECTOR),
        2 "namespaces": List(&Text),
        3 "topologyKey": Text,
        4 "namespaceSelector": Object(&SELECTOR),
        5 "matchLabelKeys": List(&Text),
        6 "mismatchLabelKeys": List(&Text),
    }
    SELECTOR = LabelSelector {
        1 "matchLabels": Map(&Text),
        2 "matchExpressions": List(&Object(&REQUIREMENT)),
    }
    REQUIREMENT = LabelSelectorRequirement {
        1 "key": Text,
        2 "operator": Text,
        3 "values": List(&Text),
    }
    TOLERATION = Toleration {
        1 "key": Text,
        2 "operator": Text,
        3 "value": Text,
        4 "effect": Text,
        5 "tolerationSeconds": Number,
    }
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
    VOLUME = Volume {
        1 "name": Text,
        2 "volumeSource": Inline(&VOLUME_SOURCE),
    }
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
    HOST_PATH = HostPathVolumeSource {
        1 "path": Text,
        2 "type": Text,
    }
    EMPTY_DIR = EmptyDirVolumeSource {
        1 "medium": Text,
    }
    NFS = NFSVolumeSource {
        1 "server": Text,
    }
    GCE_DISK = GCEPersistentDiskVolumeSource {
        1 "pdName": Text,
        4 "readOnly": Flag,
    }
    AWS_DISK = AWSElasticBlockStoreVolumeSource {
        1 "volumeID": Text,
    }
    ISCSI = ISCSIVolumeSource {
        2 "iqn": Text,
        6 "readOnly": Flag,
    }
    CLAIM = PersistentVolumeClaimVolumeSource {
        1 "claimName": Text,
        2 "readOnly": Flag,
    }
    RBD = RBDVolumeSource {
        1 "monitors": List(&Text),
        2 "image": Text,
        4 "pool": Text,
        8 "readOnly": Flag,
    }
    CINDER = CinderVolumeSource {
        1 "volumeID": Text,
    }
    AZURE_DISK = AzureDiskVolumeSource {
        2 "diskURI": Text,
    }
    PORTWORX = PortworxVolumeSource {
        1 "volumeID": Text,
    }
    CSI = CSIVolumeSource {
        1 "driver": Text,
    }
    EPHEMERAL = EphemeralVolumeSource {
        1 "volumeClaimTemplate": Object(&CLAIM_TEMPLATE),
    }
    CLAIM_TEMPLATE = PersistentVolumeClaimTemplate {
        1 "metadata": Object(&META),
        2 "spec": Object(&CLAIM_SPEC),
    }
    CLAIM_SPEC = PersistentVolumeClaimSpec {
        1 "accessModes": List(&Text),
        2 "resources": Object(&CLAIM_RESOURCES),
        3 "volumeName": Text,
        4 "selector": Object(&SELECTOR),
        5 "storageClassName": TextOrNone,
        6 "volumeMode": TextOrNone,
        9 "volumeAttributesClassName": TextOrNone,
    }
    CLAIM_RESOURCES = VolumeResourceRequirements {
        1 "limits": Map(&Quantity),
        2 "requests": Map(&Quantity),
    }
    POD_STATUS = PodStatus {
        1 "phase": Text,
        2 "conditions": List(&Object(&CONDITION)),
        3 "message": Text,
        4 "reason": Text,
        6 "podIP": Text,
        7 "startTime": Time,
        8 "containerStatuses": List(&Object(&CONTAINER_STATUS)),
        10 "initContainerStatuses": List(&Object(&CONTAINER_STATUS)),
        11 "nominatedNodeName": Text,
        19 "allocatedResources": Map(&Quantity),
        20 "resources": Object(&RESOURCES),
    }
    CONDITION = PodCondition {
        1 "type": Text,
        2 "status": Text,
        4 "lastTransitionTime": Time,
        5 "reason": Text,
        6 "message": Text,
    }
    CONTAINER_STATUS = ContainerStatus {
        1 "name": Text,
        2 "state": Object(&CONTAINER_STATE),
        3 "lastState": Object(&CONTAINER_STATE),
        4 "ready": Flag,
        5 "restartCount": Number,
        9 "started": Flag,
        10 "allocatedResources": Map(&Quantity),
        11 "resources": Object(&RESOURCES),
    }
    CONTAINER_STATE = ContainerState {
        1 "waiting": Object(&WAITING),
        2 "running": Object(&RUNNING),
        3 "terminated": Object(&TERMINATED),
    }
    TERMINATED = ContainerStateTerminated {
        1 "exitCode": Number,
        3 "reason": Text,
        5 "startedAt": Time,
        6 "finishedAt": Time,
    }
    RUNNING = ContainerStateRunning {
        1 "startedAt": Time,
    }
    WAITING = ContainerStateWaiting {
        1 "reason": Text,
        2 "message": Text,
    }
    LIST_META = ListMeta {
        3 "continue": Text,
    }
    STATUS = Status {
        3 "message": Text,
        5 "details": Object(&STATUS_DETAILS),
    }
    STATUS_DETAILS = StatusDetails {
        1 "name": Text,
    }
}
