//! Lints one mistake at a time, and checks all of its findings. The prefix `i:` marks severity
//! `info`.

use std::collections::BTreeSet;

use gpustack_ha::document::finding::Severity;
use gpustack_ha::values::lint::{ConfiguredChart, NodeInfo, lint};
use gpustack_ha::values::reader::Values;
use gpustack_ha::values::source::SourceFile;

/// A values file, and the codes of its findings.
const MISTAKES: &[(&str, &str)] = &[
    (
        "node-feature-discovery: {master: {replicaCount: 2, podDisruptionBudget: {enabled: true}}}",
        "values-wrong-key",
    ),
    (
        "worker: {replicas: 2, podDisruptionBudget: {enable: true}}",
        "i:values-recreate values-wrong-key",
    ),
    (
        "node-feature-discovery: {master: {replicaCount: 2, podDisruptionBudget: {enable: true, \
            enabled: true}}}",
        "values-wrong-key",
    ),
    (
        "kueue: {controllerManager: {replicas: 2, topologySpreadConstraints: [{maxSkew: 1, \
            topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: \
            {}}]}}",
        "pdb-missing values-missing-selector",
    ),
    (
        "worker: {replicas: 2, topologySpreadConstraints: [{maxSkew: 1, topologyKey: \
            kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}]}",
        "i:values-recreate pdb-missing",
    ),
    (
        "worker: {replicas: 2, topologySpreadConstraints: [{maxSkew: 1, topologyKey: \
            kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]}",
        "i:values-missing-selector i:values-recreate pdb-missing",
    ),
    (
        "kueue: {nameOverride: q, controllerManager: {replicas: 2, topologySpreadConstraints: \
            [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, \
            labelSelector: {matchLabels: {app.kubernetes.io/name: kueue}}}]}}",
        "pdb-missing values-selector-mismatch",
    ),
    (
        "fullnameOverride: zz\nworker: {replicas: 2, topologySpreadConstraints: [{maxSkew: 1, \
            topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: \
            {matchLabels: {app.kubernetes.io/name: gpustack-operator-worker}}}]}",
        "i:values-recreate pdb-missing values-selector-mismatch",
    ),
    (
        "kueue: {controllerManager: {replicas: 2, topologySpreadConstraints: [{maxSkew: 1, \
            topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelselector: \
            {matchLabels: {app.kubernetes.io/name: kueue}}}]}}",
        "pdb-missing values-wrong-key",
    ),
    (
        "csi-driver-s3: {controller: {replicas: 2, strategyType: RollingUpdate, affinity: \
            {podAntiAffinity: {}}}}",
        "values-ignored-key",
    ),
    (
        "csi-driver-nfs: {controller: {affinity: {nodeAffinity: \
            {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: \
            {matchExpressions: [{key: a, operator: Exists}]}}]}}}}",
        "values-ignored-key",
    ),
    ("kueue: {controllerManager: {affinity: {nodeAffinity: {}}}}", "values-ignored-key"),
    (
        "node-feature-discovery: {master: {topologySpreadConstraints: [{maxSkew: 1}]}}",
        "values-ignored-key",
    ),
    (
        "csi-driver-s3: {controller: {topologySpreadConstraints: [{maxSkew: 1}]}}",
        "values-ignored-key",
    ),
    ("csi-driver-nfs: {controller: {podDisruptionBudget: {enabled: true}}}", "values-ignored-key"),
    ("worker: {podDisruptionBudget: {maxUnavailable: 1}}", "values-ignored-key"),
    (
        "csi-driver-nfs: {controller: {replicas: 2, strategyType: RollingUpdate}}",
        "values-spread-required",
    ),
    ("csi-driver-nfs: {controller: {replicas: 2}}", "values-recreate values-spread-required"),
    (
        "csi-driver-s3: {controller: {replicas: 2, strategyType: RollingUpdate}}",
        "i:values-no-node-redundancy",
    ),
    ("csi-driver-s3: {controller: {replicas: 2}}", "i:values-no-node-redundancy values-recreate"),
    ("worker: {replicas: 2}", "i:values-recreate pdb-missing"),
    (
        "worker: {replicas: 2, podDisruptionBudget: {enabled: true, minAvailable: 51%}}",
        "i:values-recreate values-budget-blocks",
    ),
    ("worker: {podDisruptionBudget: {enabled: true}}", "values-budget-blocks"),
    ("node-feature-discovery: {gc: {podDisruptionBudget: {enable: true}}}", "values-budget-blocks"),
    (
        "worker: {replicas: 2, podDisruptionBudget: {enabled: true, minAvailable: null}}",
        "i:values-recreate values-budget-blocks",
    ),
    (
        "node-feature-discovery: {master: {replicaCount: 2, podDisruptionBudget: {enable: true, \
            maxUnavailable: 1}}}",
        "values-refused",
    ),
    (
        "worker: {topologySpreadConstraints: [{topologyKey: kubernetes.io/hostname, \
            whenUnsatisfiable: DoNotSchedule}]}",
        "values-refused",
    ),
    (
        "worker: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: \
            DoNotSchedule},{maxSkew: 2, topologyKey: a, whenUnsatisfiable: DoNotSchedule}]}",
        "values-refused",
    ),
    ("worker: {replicas: -1}", "values-refused"),
    (r#"worker: {replicas: "3"}"#, "i:values-recreate pdb-missing values-type"),
    ("worker: {strategyType: rollingupdate}", "values-type"),
    ("worker: {tolerations: {key: a}}", "values-type"),
    (
        r#"node-feature-discovery: {master: {replicaCount: 3, podDisruptionBudget: {enable: true, minAvailable: "2"}}}"#,
        "values-type",
    ),
    (
        r#"worker: {replicas: 3, strategyType: RollingUpdate, podDisruptionBudget: {enabled: true, minAvailable: "2"}}"#,
        "",
    ),
    ("worker: {nodeSelector: {a: true}}", "values-type"),
    ("global: {nodeSelector: {pool: infra}}", "values-removes-component"),
    ("global: {nodeSelector: {kubernetes.io/os: linux}}", ""),
    ("deviceManager: {tolerations: [{key: a, operator: Exists}]}", "values-replaces-default"),
    ("modelManager: {tolerations: [{key: a, operator: Exists}]}", "values-replaces-default"),
    ("deviceManager: {enabled: false}", "values-removes-component"),
    ("worker: {replicas: 0}", "values-removes-component"),
    ("gpustack-operator:", "values-replaces-default"),
    ("higress-core: {gateway: {kind: deployment}}", "values-removes-component"),
    (
        "higress-core: {controller: {replicas: 2, autoscaling: {enabled: true}}}",
        "values-ignored-key",
    ),
    ("higress-core: {gateway: {replicas: 2, autoscaling: {enabled: true}}}", "values-ignored-key"),
    ("higress-core: {controller: {replicas: 2}, gateway: {autoscaling: {enabled: true}}}", ""),
    ("server: {replicas: 2}", "values-too-many-replicas"),
    ("{worker: {enabled: true, cpuEnabled: false, serverURL: a}, appliedRevision: b}", ""),
    (
        "{worker: {enabled: false}, gpustack-operator: {worker: {replicas: 1}}}",
        "values-removes-component",
    ),
    (
        "{server: {apiPort: 1}, gpustack-operator: {worker: {replicas: 1}}}",
        "values-removes-component",
    ),
    ("{higressPlugins: {replicas: 2}, gpustack-operator: {worker: {replicas: 1}}}", ""),
    ("global: {imagePullSecrets: [name]}", "values-type"),
    ("node-feature-discovery: {gc: {replicaCount: 2}}", "values-too-many-replicas"),
    ("kueue: {controllerManager: {tolerations: [{operator: Exists}]}}", "tolerates-everything"),
    ("worker: {tolerations: [{key: a, operator: Exists}]}", "values-replaces-default"),
    (
        "worker: {replicas: 2, affinity: {nodeAffinity: \
            {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}}}}",
        "i:values-recreate pdb-missing values-replaces-default",
    ),
    (
        "node-feature-discovery: {master: {replicaCount: 2, affinity: {podAntiAffinity: {}}}}",
        "i:pdb-missing",
    ),
    (
        r#"kueue: {managerConfig: {controllerManagerConfigYaml: "apiVersion: a\nkind: b\n"}}"#,
        "values-replaces-default",
    ),
    (
        "worker: {replicas: 2, extraArgs: [--kube-leader-election=false]}",
        "i:values-recreate leader-election-disabled pdb-missing",
    ),
    (r#"kueue: {managerConfig: {controllerManagerConfigYaml: "a: ["}}"#, "values-refused"),
    (r#"kueue: {managerConfig: {controllerManagerConfigYaml: "apiVersion: b"}}"#, "values-refused"),
    ("controllerManager: {replicas: 3}", "values-unknown-key"),
    ("master: {replicaCount: 3}", "values-unknown-key"),
    ("nfd: {master: {replicaCount: 3}}", "values-unknown-key"),
    ("gpustack-operator: {worker: {replicaCount: 3}}", "values-wrong-key"),
    ("server: {}\nworker: {replicas: 3}\nkueue: {}", "values-unknown-key values-wrong-key"),
    (
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nspec: {chart: {spec: {chart: \
            cert-manager}}, values: {worker: {replicas: 3}}}",
        "values-unknown-key",
    ),
    ("worker: {replicaCount: 3}", "values-wrong-key"),
    ("csi-driver-nfs: {externalSnapshotter: {replicas: 3}}", "values-wrong-key"),
    ("global: {tolerations: []}", "values-unknown-key"),
    ("tolerations: []", "values-unknown-key"),
    (
        "csi-driver-nfs: {controller: {runOnControlPlane: true, affinity: {nodeAffinity: \
            {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: \
            [{matchExpressions: [{key: a, operator: Exists}]}]}}}}}",
        "values-ignored-key",
    ),
    ("csi-driver-nfs: {controller: {livenessProbe: {healthPort: 29653}}}", "host-port-collision"),
    ("worker:\n  replicas: 1\n  \u{a0}extraArgs: []", "values-unknown-key"),
    ("COMPUTED VALUES:\nworker: {replicas: 1}", "values-replaces-default"),
    ("worker:", "values-type"),
    ("worker: {podDisruptionBudget: }", "values-type"),
    ("worker: {replicas: }", ""),
    ("a: 1\nworker: {replicas: 1}\nworker: {replicas: 1}", "values-ignored-key values-unknown-key"),
    ("worker.replicas: 3", "values-unknown-key"),
    ("worker: {enabled: yes, replicas: 0x1, strategyType: RollingUpdate}", ""),
    ("kueue: {enabled: false}", "values-removes-component"),
    ("node-feature-discovery: {master: {enable: false}}", "values-removes-component"),
    ("kueue: {enable: false}", "values-wrong-key"),
    ("worker: {podDisruptionBudget: , enabled: false}", "values-removes-component"),
    ("csi-driver-nfs: {node: {tolerations: [{key: a}]}}", "values-replaces-default"),
    ("node-feature-discovery: {worker: {tolerations: []}}", "values-replaces-default"),
    ("csi-driver-s3: {node: {tolerations: [{operator: Exists}]}}", ""),
];

#[test]
fn each_mistake_is_reported_once() {
    let mut wrong = Vec::new();
    for (text, want) in MISTAKES {
        let values = Values::read(vec![SourceFile::from_text("it", *text)]).unwrap();
        let nodes = NodeInfo::Unknown;
        let mut found: Vec<String> = lint(&ConfiguredChart { values: &values, nodes })
            .iter()
            .map(|fault| {
                format!(
                    "{}{}",
                    if fault.severity == Severity::Info { "i:" } else { "" },
                    fault.code.as_str()
                )
            })
            .collect();
        found.sort();
        if found.join(" ") != *want {
            wrong.push(format!("{text}\n  wants {want:?}\n  found {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_linter_code_has_a_case() {
    let shown: BTreeSet<&str> = MISTAKES
        .iter()
        .flat_map(|(_, want)| want.split(' '))
        .map(|code| code.trim_start_matches("i:"))
        .collect();
    let codes = gpustack_ha::document::codes::Code::ALL.iter().map(|code| code.as_str());
    let missing: Vec<&str> =
        codes.filter(|code| code.starts_with("values-") && !shown.contains(code)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}
