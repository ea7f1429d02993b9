//! The schema of the operator chart's values: the type of each key, and common keys that the chart
//! ignores.
//!
//! The table matches the gpustack-operator chart with Kueue 0.18, NFD 0.19, csi-driver-nfs 4.13 and
//! csi-driver-s3 0.43. `tests/values/README.md` explains how to check it against a chart.

use std::collections::HashMap;
use std::sync::LazyLock;

use KeyType::{
    Any, Bool, Choice, Ignored, IntOrPercent, Integer, Labels, MapList, Misspelled, Object,
    Replaced, Section, StringList,
};

/// The type of value that a key accepts, or the reason why the key is ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyType {
    /// A map. Its valid keys are its children in [`KEYS`], plus these, whose values are not
    /// checked.
    Section(&'static [&'static str]),
    /// Any value.
    Any,
    /// A boolean.
    Bool,
    /// An integer.
    Integer,
    /// An integer or a percentage.
    IntOrPercent,
    /// One of these strings.
    Choice(&'static [&'static str]),
    /// A map of strings.
    Labels,
    /// A list of maps.
    MapList,
    /// A list of strings.
    StringList,
    /// A map that is passed to the API server unchanged.
    Object,
    /// An ignored key, with the key that was probably intended.
    Misspelled(&'static str),
    /// An ignored key that has no equivalent, with advice on what to do instead.
    Ignored(&'static str),
    /// An ignored key, with the keys that have its effect and the rest of that sentence.
    Replaced(&'static [&'static str], &'static str),
}

/// The type of every key that the linter checks, by dotted path. The first entry is the root map.
pub const KEYS: &[(&str, KeyType)] = &[
    (
        "",
        Section(&[
            "cleanupDrainBudgetSeconds",
            "cleanupOnUninstall",
            "commonAnnotations",
            "commonLabels",
            "deviceManager",
            "fullnameOverride",
            "ledgerReleaseTerminatedPods",
            "migrate",
            "modelManager",
            "modelTransfer",
            "nameOverride",
            "namespaceOverride",
            "tags",
            "topograph",
        ]),
    ),
    ("image", Section(&["pullPolicy", "repository", "tag"])),
    ("manufacturers", Misspelled("global.manufacturers")),
    ("kueue-legacy", Misspelled("kueue")),
    ("operator", Misspelled("worker")),
    ("nfd", Misspelled("node-feature-discovery")),
    ("csi-nfs", Misspelled("csi-driver-nfs")),
    ("csi-s3", Misspelled("csi-driver-s3")),
    ("tolerations", Ignored(SET_PER_COMPONENT)),
    ("nodeSelector", Ignored("each component has its own selector")),
    ("affinity", Ignored(SET_PER_COMPONENT)),
    ("replicas", Misspelled("worker.replicas")),
    ("replicaCount", Misspelled("worker.replicas")),
    ("podDisruptionBudget", Misspelled("worker.podDisruptionBudget")),
    ("topologySpreadConstraints", Misspelled("worker.topologySpreadConstraints")),
    ("strategyType", Misspelled("worker.strategyType")),
    ("controllerManager", Misspelled("kueue.controllerManager")),
    ("managerConfig", Misspelled("kueue.managerConfig")),
    ("master", Misspelled("node-feature-discovery.master")),
    ("gc", Misspelled("node-feature-discovery.gc")),
    (
        "controller",
        Replaced(
            &["csi-driver-nfs.controller", "csi-driver-s3.controller"],
            "configure the CSI controllers",
        ),
    ),
    (
        "gpustack-operator",
        Ignored("what is below it belongs one level up, unless another chart carries this one"),
    ),
    (
        "global",
        Section(&[
            "certmanager",
            "hub",
            "imageNamespace",
            "imagePullPolicy",
            "imageRegistry",
            "manufacturers",
        ]),
    ),
    ("global.nodeSelector", Labels),
    ("global.imagePullSecrets", MapList),
    ("global.tolerations", Ignored(SET_PER_COMPONENT)),
    ("global.affinity", Ignored(SET_PER_COMPONENT)),
    ("global.priorityClassName", Ignored(SET_PER_COMPONENT)),
    // The worker.
    ("worker", Section(&["dataDir", "env", "image", "resources", "securePort"])),
    ("worker.enabled", Bool),
    ("worker.replicas", Integer),
    ("worker.strategyType", Choice(STRATEGIES)),
    ("worker.podDisruptionBudget", Section(&[])),
    ("worker.podDisruptionBudget.enabled", Bool),
    ("worker.podDisruptionBudget.minAvailable", IntOrPercent),
    ("worker.podDisruptionBudget.maxUnavailable", Ignored(ONLY_MIN_AVAILABLE)),
    ("worker.podDisruptionBudget.enable", Misspelled("worker.podDisruptionBudget.enabled")),
    ("worker.topologySpreadConstraints", MapList),
    ("worker.affinity", Object),
    ("worker.tolerations", MapList),
    ("worker.nodeSelector", Labels),
    ("worker.extraArgs", StringList),
    ("worker.disableApplications", StringList),
    ("worker.instanceIsolationPodCIDRs", StringList),
    ("worker.replicaCount", Misspelled("worker.replicas")),
    ("worker.priorityClassName", Ignored("the worker has no priority class")),
    ("worker.strategy", Misspelled("worker.strategyType")),
    ("worker.imagePullSecrets", Misspelled("global.imagePullSecrets")),
    ("worker.certmanager", Misspelled("global.certmanager")),
    // Kueue.
    (
        "kueue",
        Section(&[
            "certManager",
            "enableCertManager",
            "enableKueueViz",
            "enableMutatingAdmissionPolicy",
            "enablePrometheus",
            "enableVisibilityAPF",
            "enableVisibilityAuthReaderRoleBinding",
            "fullnameOverride",
            "global",
            "kubernetesClusterDomain",
            "kueueViz",
            "metrics",
            "metricsService",
            "mutatingWebhook",
            "nameOverride",
            "webhookService",
        ]),
    ),
    ("kueue.enabled", Bool),
    ("kueue.enable", Misspelled("kueue.enabled")),
    (
        "kueue.controllerManager",
        Section(&["dnsPolicy", "featureGates", "livenessProbe", "readinessProbe"]),
    ),
    ("kueue.controllerManager.replicas", Integer),
    ("kueue.controllerManager.strategy", Object),
    ("kueue.controllerManager.podDisruptionBudget", Section(&[])),
    ("kueue.controllerManager.podDisruptionBudget.enabled", Bool),
    ("kueue.controllerManager.podDisruptionBudget.minAvailable", IntOrPercent),
    ("kueue.controllerManager.podDisruptionBudget.maxUnavailable", Ignored(ONLY_MIN_AVAILABLE)),
    (
        "kueue.controllerManager.podDisruptionBudget.enable",
        Misspelled("kueue.controllerManager.podDisruptionBudget.enabled"),
    ),
    ("kueue.controllerManager.topologySpreadConstraints", MapList),
    (
        "kueue.controllerManager.affinity",
        Replaced(&["kueue.controllerManager.topologySpreadConstraints"], "places its pods"),
    ),
    ("kueue.controllerManager.tolerations", MapList),
    ("kueue.controllerManager.nodeSelector", Labels),
    ("kueue.controllerManager.hostNetwork", Bool),
    (
        "kueue.controllerManager.manager",
        Section(&[
            "containerSecurityContext",
            "image",
            "logLevel",
            "podAnnotations",
            "podSecurityContext",
            "priorityClassName",
            "resources",
        ]),
    ),
    ("kueue.controllerManager.imagePullSecrets", MapList),
    ("kueue.controllerManager.replicaCount", Misspelled("kueue.controllerManager.replicas")),
    ("kueue.controllerManager.manager.replicas", Misspelled("kueue.controllerManager.replicas")),
    ("kueue.controllerManager.strategyType", Misspelled("kueue.controllerManager.strategy.type")),
    (
        "kueue.controllerManager.priorityClassName",
        Misspelled("kueue.controllerManager.manager.priorityClassName"),
    ),
    ("kueue.managerConfig", Section(&["controllerManagerConfigYaml"])),
    // Node Feature Discovery.
    (
        "node-feature-discovery",
        Section(&[
            "checksumValuesOnly",
            "featureGates",
            "fullnameOverride",
            "global",
            "image",
            "nameOverride",
            "namespaceOverride",
            "postDeleteCleanup",
            "priorityClassName",
            "topologyUpdater",
        ]),
    ),
    ("node-feature-discovery.enabled", Bool),
    ("node-feature-discovery.enable", Misspelled("node-feature-discovery.enabled")),
    ("node-feature-discovery.imagePullSecrets", MapList),
    ("node-feature-discovery.prometheus", Section(&["labels", "scrapeInterval"])),
    ("node-feature-discovery.prometheus.enable", Bool),
    (
        "node-feature-discovery.prometheus.enabled",
        Misspelled("node-feature-discovery.prometheus.enable"),
    ),
    ("node-feature-discovery.master", Section(NFD_POD_KEYS)),
    ("node-feature-discovery.master.enable", Bool),
    ("node-feature-discovery.master.enabled", Misspelled("node-feature-discovery.master.enable")),
    ("node-feature-discovery.master.replicaCount", Integer),
    (
        "node-feature-discovery.master.replicas",
        Misspelled("node-feature-discovery.master.replicaCount"),
    ),
    ("node-feature-discovery.master.podDisruptionBudget", Section(&["unhealthyPodEvictionPolicy"])),
    ("node-feature-discovery.master.podDisruptionBudget.enable", Bool),
    (
        "node-feature-discovery.master.podDisruptionBudget.enabled",
        Misspelled("node-feature-discovery.master.podDisruptionBudget.enable"),
    ),
    ("node-feature-discovery.master.podDisruptionBudget.minAvailable", IntOrPercent),
    ("node-feature-discovery.master.podDisruptionBudget.maxUnavailable", IntOrPercent),
    ("node-feature-discovery.master.affinity", Object),
    (
        "node-feature-discovery.master.topologySpreadConstraints",
        Replaced(
            &["node-feature-discovery.master.affinity"],
            "spreads its pods, with a podAntiAffinity",
        ),
    ),
    ("node-feature-discovery.master.tolerations", MapList),
    ("node-feature-discovery.master.nodeSelector", Labels),
    ("node-feature-discovery.master.hostNetwork", Bool),
    (
        "node-feature-discovery.master.priorityClassName",
        Misspelled("node-feature-discovery.priorityClassName"),
    ),
    (
        "node-feature-discovery.master.strategyType",
        Ignored("it always has the default rolling update"),
    ),
    ("node-feature-discovery.gc", Section(NFD_POD_KEYS)),
    ("node-feature-discovery.gc.enable", Bool),
    ("node-feature-discovery.gc.enabled", Misspelled("node-feature-discovery.gc.enable")),
    ("node-feature-discovery.gc.replicaCount", Integer),
    ("node-feature-discovery.gc.replicas", Misspelled("node-feature-discovery.gc.replicaCount")),
    ("node-feature-discovery.gc.podDisruptionBudget", Section(&["unhealthyPodEvictionPolicy"])),
    ("node-feature-discovery.gc.podDisruptionBudget.enable", Bool),
    (
        "node-feature-discovery.gc.podDisruptionBudget.enabled",
        Misspelled("node-feature-discovery.gc.podDisruptionBudget.enable"),
    ),
    ("node-feature-discovery.gc.podDisruptionBudget.minAvailable", IntOrPercent),
    ("node-feature-discovery.gc.podDisruptionBudget.maxUnavailable", IntOrPercent),
    ("node-feature-discovery.gc.affinity", Object),
    ("node-feature-discovery.gc.tolerations", MapList),
    ("node-feature-discovery.gc.nodeSelector", Labels),
    ("node-feature-discovery.worker", Section(NFD_POD_KEYS)),
    ("node-feature-discovery.worker.enable", Bool),
    ("node-feature-discovery.worker.enabled", Misspelled("node-feature-discovery.worker.enable")),
    ("node-feature-discovery.worker.tolerations", MapList),
    ("node-feature-discovery.worker.nodeSelector", Labels),
    ("node-feature-discovery.worker.replicaCount", Ignored(NO_DAEMON_SET_REPLICAS)),
    // The NFS driver.
    (
        "csi-driver-nfs",
        Section(&[
            "customLabels",
            "driver",
            "feature",
            "global",
            "image",
            "kubeletDir",
            "nameOverride",
            "nodeDriverRegistrar",
            "rbac",
            "serviceAccount",
            "storageClass",
            "storageClasses",
            "volumeSnapshotClass",
        ]),
    ),
    ("csi-driver-nfs.enabled", Bool),
    ("csi-driver-nfs.enable", Misspelled("csi-driver-nfs.enabled")),
    ("csi-driver-nfs.imagePullSecrets", MapList),
    (
        "csi-driver-nfs.controller",
        Section(&[
            "defaultOnDeletePolicy",
            "dnsPolicy",
            "enableSnapshotCompression",
            "enableSnapshotter",
            "logLevel",
            "name",
            "priorityClassName",
            "resources",
            "revisionHistoryLimit",
            "useTarCommandInSnapshot",
            "workingMountDir",
        ]),
    ),
    ("csi-driver-nfs.controller.replicas", Integer),
    ("csi-driver-nfs.controller.strategyType", Choice(STRATEGIES)),
    ("csi-driver-nfs.controller.topologySpreadConstraints", MapList),
    ("csi-driver-nfs.controller.affinity", Object),
    ("csi-driver-nfs.controller.runOnControlPlane", Bool),
    ("csi-driver-nfs.controller.runOnMaster", Bool),
    ("csi-driver-nfs.controller.podDisruptionBudget", Ignored(NO_PDB_IN_CHART)),
    ("csi-driver-nfs.controller.replicaCount", Misspelled("csi-driver-nfs.controller.replicas")),
    ("csi-driver-nfs.controller.strategy", Misspelled("csi-driver-nfs.controller.strategyType")),
    ("csi-driver-nfs.controller.tolerations", MapList),
    ("csi-driver-nfs.controller.nodeSelector", Labels),
    ("csi-driver-nfs.controller.livenessProbe", Section(&[])),
    ("csi-driver-nfs.controller.livenessProbe.healthPort", Integer),
    (
        "csi-driver-nfs.node",
        Section(&[
            "dnsPolicy",
            "logLevel",
            "maxUnavailable",
            "name",
            "priorityClassName",
            "resources",
            "revisionHistoryLimit",
        ]),
    ),
    ("csi-driver-nfs.node.affinity", Object),
    ("csi-driver-nfs.node.tolerations", MapList),
    ("csi-driver-nfs.node.nodeSelector", Labels),
    ("csi-driver-nfs.node.livenessProbe", Section(&[])),
    ("csi-driver-nfs.node.livenessProbe.healthPort", Integer),
    ("csi-driver-nfs.node.replicas", Ignored(NO_DAEMON_SET_REPLICAS)),
    (
        "csi-driver-nfs.externalSnapshotter",
        Section(&[
            "annotations",
            "customResourceDefinitions",
            "deletionPolicy",
            "enabledDistributedSnapshotting",
            "labels",
            "name",
            "priorityClassName",
            "resources",
        ]),
    ),
    ("csi-driver-nfs.externalSnapshotter.enabled", Bool),
    ("csi-driver-nfs.externalSnapshotter.controller", Section(&["revisionHistoryLimit"])),
    ("csi-driver-nfs.externalSnapshotter.controller.replicas", Integer),
    (
        "csi-driver-nfs.externalSnapshotter.replicas",
        Misspelled("csi-driver-nfs.externalSnapshotter.controller.replicas"),
    ),
    // The S3 driver.
    (
        "csi-driver-s3",
        Section(&[
            "customLabels",
            "driver",
            "global",
            "imagePullPolicy",
            "images",
            "kubeletDir",
            "nameOverride",
            "nodeDriverRegistrar",
            "rbac",
            "secret",
            "serviceAccount",
            "storageClass",
            "storageClasses",
        ]),
    ),
    ("csi-driver-s3.enabled", Bool),
    ("csi-driver-s3.enable", Misspelled("csi-driver-s3.enabled")),
    ("csi-driver-s3.imagePullSecrets", MapList),
    ("csi-driver-s3.controller", Section(&["logLevel", "name", "priorityClassName", "resources"])),
    ("csi-driver-s3.controller.replicas", Integer),
    ("csi-driver-s3.controller.strategyType", Choice(STRATEGIES)),
    (
        "csi-driver-s3.controller.topologySpreadConstraints",
        Replaced(
            &["csi-driver-s3.controller.affinity"],
            "spreads its pods, with a podAntiAffinity next to a nodeAffinity",
        ),
    ),
    ("csi-driver-s3.controller.affinity", Object),
    ("csi-driver-s3.controller.runOnControlPlane", Bool),
    ("csi-driver-s3.controller.runOnMaster", Bool),
    ("csi-driver-s3.controller.podDisruptionBudget", Ignored(NO_PDB_IN_CHART)),
    ("csi-driver-s3.controller.replicaCount", Misspelled("csi-driver-s3.controller.replicas")),
    ("csi-driver-s3.controller.strategy", Misspelled("csi-driver-s3.controller.strategyType")),
    ("csi-driver-s3.controller.tolerations", MapList),
    ("csi-driver-s3.controller.nodeSelector", Labels),
    (
        "csi-driver-s3.node",
        Section(&[
            "dnsPolicy",
            "logLevel",
            "maxUnavailable",
            "name",
            "priorityClassName",
            "resources",
        ]),
    ),
    ("csi-driver-s3.node.affinity", Object),
    ("csi-driver-s3.node.tolerations", MapList),
    ("csi-driver-s3.node.nodeSelector", Labels),
    ("csi-driver-s3.node.livenessProbe", Section(&[])),
    ("csi-driver-s3.node.livenessProbe.healthPort", Integer),
    ("csi-driver-s3.node.replicas", Ignored(NO_DAEMON_SET_REPLICAS)),
];

const STRATEGIES: &[&str] = &["Recreate", "RollingUpdate"];
const SET_PER_COMPONENT: &str = "each component has its own list";
const ONLY_MIN_AVAILABLE: &str = "the PDB takes minAvailable alone";
const NO_PDB_IN_CHART: &str = "the chart renders no PDB for it: apply one of your own";
const NO_DAEMON_SET_REPLICAS: &str = "a DaemonSet has one pod a node";

/// Unchecked keys of NFD's master, gc and worker.
const NFD_POD_KEYS: &[&str] = &[
    "annotations",
    "config",
    "daemonsetAnnotations",
    "denyLabelNs",
    "deploymentAnnotations",
    "dnsPolicy",
    "enableTaints",
    "extraArgs",
    "extraEnvs",
    "extraLabelNs",
    "hostNetwork",
    "hostUsers",
    "initContainers",
    "instance",
    "interval",
    "labels",
    "livenessProbe",
    "mountUsrSrc",
    "networkPolicy",
    "nfdApiParallelism",
    "ownerRefs",
    "podSecurityContext",
    "port",
    "rbac",
    "readinessProbe",
    "resources",
    "resyncPeriod",
    "revisionHistoryLimit",
    "securityContext",
    "serviceAccount",
    "startupProbe",
    "updateStrategy",
    "affinity",
    "priorityClassName",
];

static TABLE: LazyLock<HashMap<&'static str, KeyType>> =
    LazyLock::new(|| KEYS.iter().copied().collect());

/// Returns the type of the key at `path`, or `None` if the key is unknown.
pub fn key_type(path: &str) -> Option<KeyType> {
    let known = TABLE.get(path).copied();
    known.or_else(|| {
        let (parent, key) = path.rsplit_once('.').unwrap_or(("", path));
        match TABLE.get(parent)? {
            Section(others) if others.contains(&key) => Some(Any),
            _ => None,
        }
    })
}

/// Returns whether the chart reads the key at `path`.
pub(crate) fn is_read(path: &str) -> bool {
    !matches!(key_type(path), None | Some(Misspelled(_) | Ignored(_) | Replaced(..)))
}

/// Returns the names of the keys that the chart reads in the map at `path`.
pub(crate) fn child_keys(path: &str) -> Vec<&'static str> {
    let mut keys: Vec<&str> = KEYS
        .iter()
        .filter(|(_, kind)| !matches!(kind, Misspelled(_) | Ignored(_) | Replaced(..)))
        .filter_map(|(known, _)| match known.rsplit_once('.') {
            Some((parent, key)) => (parent == path).then_some(key),
            None => (path.is_empty() && !known.is_empty()).then_some(*known),
        })
        .collect();
    if let Some(Section(others)) = TABLE.get(path) {
        keys.extend(*others);
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gpustack::components::ComponentId;

    #[test]
    fn table_is_consistent() {
        assert_eq!(TABLE.len(), KEYS.len(), "a key is there twice");
        for (path, kind) in KEYS {
            let parent = path.rsplit_once('.').map_or("", |(parent, _)| parent);
            assert!(
                path.is_empty() || matches!(TABLE.get(parent), Some(Section(_))),
                "{path}: its map"
            );
            if let Misspelled(intended) = kind {
                // `strategy.type` is inside an `Object`, so look up its parent.
                let known = super::key_type(intended)
                    .or_else(|| super::key_type(intended.rsplit_once('.')?.0));
                assert!(
                    !matches!(known, None | Some(Misspelled(_) | Ignored(_) | Replaced(..))),
                    "{path} means {intended}"
                );
            }
        }
    }

    #[test]
    fn every_component_key_is_read_by_the_chart() {
        for id in ComponentId::ALL {
            let info = id.info();
            let budget = info.budget.map(|(key, switch)| format!("{key}.{switch}"));
            let keys = [
                Some(info.replicas_key),
                budget.as_deref(),
                info.spread_key,
                info.affinity_key,
                info.strategy_key,
                Some(info.tolerations_key),
                info.health_port_key,
            ];
            for key in keys.into_iter().flatten() {
                assert!(
                    !matches!(
                        key_type(key),
                        None | Some(Misspelled(_) | Ignored(_) | Replaced(..))
                    ),
                    "{key}"
                );
            }
        }
    }

    #[test]
    fn keys_are_found_by_their_path() {
        assert_eq!(key_type("worker.replicas"), Some(Integer));
        assert_eq!(key_type("worker.image"), Some(Any));
        assert_eq!(key_type("workers"), None);
        assert!(child_keys("").contains(&"kueue") && child_keys("worker").contains(&"replicas"));
        assert!(!child_keys("worker").contains(&"replicaCount"));
    }
}
