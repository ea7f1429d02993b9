//! The schema of the operator chart's values: the type of each key, and common keys that the chart
//! ignores.
//!
//! The table matches the gpustack-operator chart with Kueue 0.18, NFD 0.19, csi-driver-nfs 4.13 and
//! csi-driver-s3 0.43. `tests/values/README.md` explains how to check it against a chart.

use std::collections::HashMap;
use std::sync::LazyLock;

use Takes::{
    Any, Choice, Count, Entries, Flag, Keys, Labels, Meant, Nothing, Object, Share, Texts,
};

/// The type of value that a key accepts, or the reason why the key is ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Takes {
    /// A map. Its valid keys are its children in [`KEYS`], plus these, whose values are not
    /// checked.
    Keys(&'static [&'static str]),
    /// Any value.
    Any,
    /// A boolean.
    Flag,
    /// An integer.
    Count,
    /// An integer or a percentage.
    Share,
    /// One of these strings.
    Choice(&'static [&'static str]),
    /// A map of strings.
    Labels,
    /// A list of maps.
    Entries,
    /// A list of strings.
    Texts,
    /// A map that is passed to the API server unchanged.
    Object,
    /// An ignored key, with the key that was probably intended.
    Meant(&'static str),
    /// An ignored key that has no equivalent, with advice on what to do instead.
    Nothing(&'static str),
}

/// The type of every key that the linter checks, by dotted path. The first entry is the root map.
pub const KEYS: &[(&str, Takes)] = &[
    (
        "",
        Keys(&[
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
    ("image", Keys(&["pullPolicy", "repository", "tag"])),
    ("manufacturers", Meant("global.manufacturers")),
    ("kueue-legacy", Meant("kueue")),
    ("operator", Meant("worker")),
    ("nfd", Meant("node-feature-discovery")),
    ("csi-nfs", Meant("csi-driver-nfs")),
    ("csi-s3", Meant("csi-driver-s3")),
    ("tolerations", Nothing(SET_PER_COMPONENT)),
    ("nodeSelector", Meant("global.nodeSelector")),
    ("affinity", Nothing(SET_PER_COMPONENT)),
    ("replicas", Meant("worker.replicas")),
    ("replicaCount", Meant("worker.replicas")),
    ("podDisruptionBudget", Meant("worker.podDisruptionBudget")),
    ("topologySpreadConstraints", Meant("worker.topologySpreadConstraints")),
    ("strategyType", Meant("worker.strategyType")),
    ("controllerManager", Meant("kueue.controllerManager")),
    ("managerConfig", Meant("kueue.managerConfig")),
    ("master", Meant("node-feature-discovery.master")),
    ("gc", Meant("node-feature-discovery.gc")),
    (
        "controller",
        Nothing("each CSI driver has its own: csi-driver-nfs.controller, csi-driver-s3.controller"),
    ),
    (
        "gpustack-operator",
        Nothing("what is below it belongs one level up, unless another chart carries this one"),
    ),
    (
        "global",
        Keys(&[
            "certmanager",
            "hub",
            "imageNamespace",
            "imagePullPolicy",
            "imageRegistry",
            "manufacturers",
        ]),
    ),
    ("global.nodeSelector", Labels),
    ("global.imagePullSecrets", Entries),
    ("global.tolerations", Nothing(SET_PER_COMPONENT)),
    ("global.affinity", Nothing(SET_PER_COMPONENT)),
    ("global.priorityClassName", Nothing(SET_PER_COMPONENT)),
    // The worker.
    ("worker", Keys(&["dataDir", "env", "image", "resources", "securePort"])),
    ("worker.enabled", Flag),
    ("worker.replicas", Count),
    ("worker.strategyType", Choice(STRATEGIES)),
    ("worker.podDisruptionBudget", Keys(&[])),
    ("worker.podDisruptionBudget.enabled", Flag),
    ("worker.podDisruptionBudget.minAvailable", Share),
    ("worker.podDisruptionBudget.maxUnavailable", Nothing(ONLY_MIN_AVAILABLE)),
    ("worker.podDisruptionBudget.enable", Meant("worker.podDisruptionBudget.enabled")),
    ("worker.topologySpreadConstraints", Entries),
    ("worker.affinity", Object),
    ("worker.tolerations", Entries),
    ("worker.nodeSelector", Labels),
    ("worker.extraArgs", Texts),
    ("worker.disableApplications", Texts),
    ("worker.instanceIsolationPodCIDRs", Texts),
    ("worker.replicaCount", Meant("worker.replicas")),
    ("worker.priorityClassName", Nothing("the worker has no priority class")),
    ("worker.strategy", Meant("worker.strategyType")),
    ("worker.imagePullSecrets", Meant("global.imagePullSecrets")),
    ("worker.certmanager", Meant("global.certmanager")),
    // Kueue.
    (
        "kueue",
        Keys(&[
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
    ("kueue.enabled", Flag),
    ("kueue.enable", Meant("kueue.enabled")),
    (
        "kueue.controllerManager",
        Keys(&["dnsPolicy", "featureGates", "livenessProbe", "readinessProbe"]),
    ),
    ("kueue.controllerManager.replicas", Count),
    ("kueue.controllerManager.strategy", Object),
    ("kueue.controllerManager.podDisruptionBudget", Keys(&[])),
    ("kueue.controllerManager.podDisruptionBudget.enabled", Flag),
    ("kueue.controllerManager.podDisruptionBudget.minAvailable", Share),
    ("kueue.controllerManager.podDisruptionBudget.maxUnavailable", Nothing(ONLY_MIN_AVAILABLE)),
    (
        "kueue.controllerManager.podDisruptionBudget.enable",
        Meant("kueue.controllerManager.podDisruptionBudget.enabled"),
    ),
    ("kueue.controllerManager.topologySpreadConstraints", Entries),
    (
        "kueue.controllerManager.affinity",
        Nothing("kueue.controllerManager.topologySpreadConstraints places its pods"),
    ),
    ("kueue.controllerManager.tolerations", Entries),
    ("kueue.controllerManager.nodeSelector", Labels),
    ("kueue.controllerManager.hostNetwork", Flag),
    (
        "kueue.controllerManager.manager",
        Keys(&[
            "containerSecurityContext",
            "image",
            "logLevel",
            "podAnnotations",
            "podSecurityContext",
            "priorityClassName",
            "resources",
        ]),
    ),
    ("kueue.controllerManager.imagePullSecrets", Entries),
    ("kueue.controllerManager.replicaCount", Meant("kueue.controllerManager.replicas")),
    ("kueue.controllerManager.manager.replicas", Meant("kueue.controllerManager.replicas")),
    ("kueue.controllerManager.strategyType", Meant("kueue.controllerManager.strategy.type")),
    (
        "kueue.controllerManager.priorityClassName",
        Meant("kueue.controllerManager.manager.priorityClassName"),
    ),
    ("kueue.managerConfig", Keys(&["controllerManagerConfigYaml"])),
    // Node Feature Discovery.
    (
        "node-feature-discovery",
        Keys(&[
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
    ("node-feature-discovery.enabled", Flag),
    ("node-feature-discovery.enable", Meant("node-feature-discovery.enabled")),
    ("node-feature-discovery.imagePullSecrets", Entries),
    ("node-feature-discovery.prometheus", Keys(&["labels", "scrapeInterval"])),
    ("node-feature-discovery.prometheus.enable", Flag),
    (
        "node-feature-discovery.prometheus.enabled",
        Meant("node-feature-discovery.prometheus.enable"),
    ),
    ("node-feature-discovery.master", Keys(NFD_POD_KEYS)),
    ("node-feature-discovery.master.enable", Flag),
    ("node-feature-discovery.master.enabled", Meant("node-feature-discovery.master.enable")),
    ("node-feature-discovery.master.replicaCount", Count),
    ("node-feature-discovery.master.replicas", Meant("node-feature-discovery.master.replicaCount")),
    ("node-feature-discovery.master.podDisruptionBudget", Keys(&["unhealthyPodEvictionPolicy"])),
    ("node-feature-discovery.master.podDisruptionBudget.enable", Flag),
    (
        "node-feature-discovery.master.podDisruptionBudget.enabled",
        Meant("node-feature-discovery.master.podDisruptionBudget.enable"),
    ),
    ("node-feature-discovery.master.podDisruptionBudget.minAvailable", Share),
    ("node-feature-discovery.master.podDisruptionBudget.maxUnavailable", Share),
    ("node-feature-discovery.master.affinity", Object),
    (
        "node-feature-discovery.master.topologySpreadConstraints",
        Nothing("node-feature-discovery.master.affinity spreads its pods, with a podAntiAffinity"),
    ),
    ("node-feature-discovery.master.tolerations", Entries),
    ("node-feature-discovery.master.nodeSelector", Labels),
    ("node-feature-discovery.master.hostNetwork", Flag),
    (
        "node-feature-discovery.master.priorityClassName",
        Meant("node-feature-discovery.priorityClassName"),
    ),
    (
        "node-feature-discovery.master.strategyType",
        Nothing("it always has the default rolling update"),
    ),
    ("node-feature-discovery.gc", Keys(NFD_POD_KEYS)),
    ("node-feature-discovery.gc.enable", Flag),
    ("node-feature-discovery.gc.enabled", Meant("node-feature-discovery.gc.enable")),
    ("node-feature-discovery.gc.replicaCount", Count),
    ("node-feature-discovery.gc.replicas", Meant("node-feature-discovery.gc.replicaCount")),
    ("node-feature-discovery.gc.podDisruptionBudget", Keys(&["unhealthyPodEvictionPolicy"])),
    ("node-feature-discovery.gc.podDisruptionBudget.enable", Flag),
    (
        "node-feature-discovery.gc.podDisruptionBudget.enabled",
        Meant("node-feature-discovery.gc.podDisruptionBudget.enable"),
    ),
    ("node-feature-discovery.gc.podDisruptionBudget.minAvailable", Share),
    ("node-feature-discovery.gc.podDisruptionBudget.maxUnavailable", Share),
    ("node-feature-discovery.gc.affinity", Object),
    ("node-feature-discovery.gc.tolerations", Entries),
    ("node-feature-discovery.gc.nodeSelector", Labels),
    ("node-feature-discovery.worker", Keys(NFD_POD_KEYS)),
    ("node-feature-discovery.worker.enable", Flag),
    ("node-feature-discovery.worker.enabled", Meant("node-feature-discovery.worker.enable")),
    ("node-feature-discovery.worker.tolerations", Entries),
    ("node-feature-discovery.worker.nodeSelector", Labels),
    ("node-feature-discovery.worker.replicaCount", Nothing(NO_DAEMON_SET_REPLICAS)),
    // The NFS driver.
    (
        "csi-driver-nfs",
        Keys(&[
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
    ("csi-driver-nfs.enabled", Flag),
    ("csi-driver-nfs.enable", Meant("csi-driver-nfs.enabled")),
    ("csi-driver-nfs.imagePullSecrets", Entries),
    (
        "csi-driver-nfs.controller",
        Keys(&[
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
    ("csi-driver-nfs.controller.replicas", Count),
    ("csi-driver-nfs.controller.strategyType", Choice(STRATEGIES)),
    ("csi-driver-nfs.controller.topologySpreadConstraints", Entries),
    ("csi-driver-nfs.controller.affinity", Object),
    ("csi-driver-nfs.controller.runOnControlPlane", Flag),
    ("csi-driver-nfs.controller.runOnMaster", Flag),
    ("csi-driver-nfs.controller.podDisruptionBudget", Nothing(NO_PDB_IN_CHART)),
    ("csi-driver-nfs.controller.replicaCount", Meant("csi-driver-nfs.controller.replicas")),
    ("csi-driver-nfs.controller.strategy", Meant("csi-driver-nfs.controller.strategyType")),
    ("csi-driver-nfs.controller.tolerations", Entries),
    ("csi-driver-nfs.controller.nodeSelector", Labels),
    ("csi-driver-nfs.controller.livenessProbe", Keys(&[])),
    ("csi-driver-nfs.controller.livenessProbe.healthPort", Count),
    (
        "csi-driver-nfs.node",
        Keys(&[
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
    ("csi-driver-nfs.node.tolerations", Entries),
    ("csi-driver-nfs.node.nodeSelector", Labels),
    ("csi-driver-nfs.node.livenessProbe", Keys(&[])),
    ("csi-driver-nfs.node.livenessProbe.healthPort", Count),
    ("csi-driver-nfs.node.replicas", Nothing(NO_DAEMON_SET_REPLICAS)),
    (
        "csi-driver-nfs.externalSnapshotter",
        Keys(&[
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
    ("csi-driver-nfs.externalSnapshotter.enabled", Flag),
    ("csi-driver-nfs.externalSnapshotter.controller", Keys(&["revisionHistoryLimit"])),
    ("csi-driver-nfs.externalSnapshotter.controller.replicas", Count),
    (
        "csi-driver-nfs.externalSnapshotter.replicas",
        Meant("csi-driver-nfs.externalSnapshotter.controller.replicas"),
    ),
    // The S3 driver.
    (
        "csi-driver-s3",
        Keys(&[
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
    ("csi-driver-s3.enabled", Flag),
    ("csi-driver-s3.enable", Meant("csi-driver-s3.enabled")),
    ("csi-driver-s3.imagePullSecrets", Entries),
    ("csi-driver-s3.controller", Keys(&["logLevel", "name", "priorityClassName", "resources"])),
    ("csi-driver-s3.controller.replicas", Count),
    ("csi-driver-s3.controller.strategyType", Choice(STRATEGIES)),
    (
        "csi-driver-s3.controller.topologySpreadConstraints",
        Nothing(
            "csi-driver-s3.controller.affinity spreads its pods, with a podAntiAffinity next to a \
                nodeAffinity",
        ),
    ),
    ("csi-driver-s3.controller.affinity", Object),
    ("csi-driver-s3.controller.runOnControlPlane", Flag),
    ("csi-driver-s3.controller.runOnMaster", Flag),
    ("csi-driver-s3.controller.podDisruptionBudget", Nothing(NO_PDB_IN_CHART)),
    ("csi-driver-s3.controller.replicaCount", Meant("csi-driver-s3.controller.replicas")),
    ("csi-driver-s3.controller.strategy", Meant("csi-driver-s3.controller.strategyType")),
    ("csi-driver-s3.controller.tolerations", Entries),
    ("csi-driver-s3.controller.nodeSelector", Labels),
    (
        "csi-driver-s3.node",
        Keys(&[
            "dnsPolicy",
            "logLevel",
            "maxUnavailable",
            "name",
            "priorityClassName",
            "resources",
        ]),
    ),
    ("csi-driver-s3.node.affinity", Object),
    ("csi-driver-s3.node.tolerations", Entries),
    ("csi-driver-s3.node.nodeSelector", Labels),
    ("csi-driver-s3.node.livenessProbe", Keys(&[])),
    ("csi-driver-s3.node.livenessProbe.healthPort", Count),
    ("csi-driver-s3.node.replicas", Nothing(NO_DAEMON_SET_REPLICAS)),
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

static TABLE: LazyLock<HashMap<&'static str, Takes>> =
    LazyLock::new(|| KEYS.iter().copied().collect());

/// Returns the type of the key at `path`, or `None` if the key is unknown.
pub fn takes(path: &str) -> Option<Takes> {
    let known = TABLE.get(path).copied();
    known.or_else(|| {
        let (parent, key) = path.rsplit_once('.').unwrap_or(("", path));
        match TABLE.get(parent)? {
            Keys(others) if others.contains(&key) => Some(Any),
            _ => None,
        }
    })
}

/// Returns whether the chart reads the key at `path`.
pub fn is_read(path: &str) -> bool {
    !matches!(takes(path), None | Some(Meant(_) | Nothing(_)))
}

/// Returns the names of the keys that the chart reads in the map at `path`.
pub fn child_keys(path: &str) -> Vec<&'static str> {
    let mut keys: Vec<&str> = KEYS
        .iter()
        .filter(|(_, takes)| !matches!(takes, Meant(_) | Nothing(_)))
        .filter_map(|(known, _)| match known.rsplit_once('.') {
            Some((parent, key)) => (parent == path).then_some(key),
            None => (path.is_empty() && !known.is_empty()).then_some(*known),
        })
        .collect();
    if let Some(Keys(others)) = TABLE.get(path) {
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
        for (path, takes) in KEYS {
            let parent = path.rsplit_once('.').map_or("", |(parent, _)| parent);
            assert!(
                path.is_empty() || matches!(TABLE.get(parent), Some(Keys(_))),
                "{path}: its map"
            );
            if let Meant(meant) = takes {
                // `strategy.type` is inside an `Object`, so look up its parent.
                let known = super::takes(meant).or_else(|| super::takes(meant.rsplit_once('.')?.0));
                assert!(
                    !matches!(known, None | Some(Meant(_) | Nothing(_))),
                    "{path} means {meant}"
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
                assert!(!matches!(takes(key), None | Some(Meant(_) | Nothing(_))), "{key}");
            }
        }
    }

    #[test]
    fn keys_are_found_by_their_path() {
        assert_eq!(takes("worker.replicas"), Some(Count));
        assert_eq!(takes("worker.image"), Some(Any));
        assert_eq!(takes("workers"), None);
        assert!(child_keys("").contains(&"kueue") && child_keys("worker").contains(&"replicas"));
        assert!(!child_keys("worker").contains(&"replicaCount"));
    }
}
