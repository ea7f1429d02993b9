//! Tests values embedded in the files of GitOps tools. Findings and fixes must refer to the line
//! and column in the original file.

use std::fs;

use gpustack_ha::values::chart::ReleaseInfo;
use gpustack_ha::values::fix::fix_all;
use gpustack_ha::values::lint::NodeInfo;
use gpustack_ha::values::reader::Values;
use gpustack_ha::values::source::SourceFile;

use super::{lint_findings, run};

/// Files that contain a release: a description, the text, and the expected finding as `CODE LINE`.
const RELEASE_FILES: &[(&str, &str, &str)] = &[
    (
        "Flux, with the chart in a source of its own",
        "apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nmetadata: {name: charts}\n\
         spec: {url: oci://example.org/gpustack-operator, ref: {tag: 0.11.2}}\n---\n\
         apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: ha}\nspec:\n  \
         chartRef: {kind: OCIRepository, name: charts}\n  values:\n    worker:\n      \
         replicaCount: 1\n",
        "values-wrong-key 13",
    ),
    (
        "Argo CD, as an object",
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: ha}\nspec:\n  \
         source:\n    chart: gpustack-operator\n    helm:\n      valuesObject:\n        worker:\n          \
         replicaCount: 1\n",
        "values-wrong-key 10",
    ),
    (
        "Argo CD, as a text, among several sources",
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: ha}\nspec:\n  \
         sources:\n    - chart: cert-manager\n      helm: {values: 'worker: {no: 1}'}\n    - chart: \
         gpustack-operator\n      helm:\n        values: |\n          # ours\n\n          worker:\n            \
         replicaCount: 1\n",
        "values-wrong-key 14",
    ),
    (
        "k3s",
        "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: ha}\nspec:\n  chart: \
         gpustack-chart\n  valuesContent: |-\n    gpustack-operator:\n      worker:\n        \
         replicaCount: 1\n",
        "values-wrong-key 9",
    ),
    (
        "helmfile, beside another release",
        "repositories: []\n---\nreleases:\n  - name: other\n    chart: x/y\n    values: [{worker: {no: \
         1}}]\n  - name: ha\n    chart: gpustack/gpustack-operator\n    values:\n      - \
         worker:\n          replicaCount: 1\n",
        "values-wrong-key 11",
    ),
    (
        "kustomize",
        "helmCharts:\n  - name: gpustack-operator\n    valuesInline:\n      worker:\n        \
         replicaCount: 1\n",
        "values-wrong-key 5",
    ),
];

fn apply_fixes(text: &str) -> String {
    let sources = vec![SourceFile::from_text("a.yaml", text)];
    fix_all(sources, &ReleaseInfo::default(), NodeInfo::Unknown).unwrap().sources[0].text.clone()
}

#[test]
fn findings_and_fixes_refer_to_the_original_file() {
    for (name, text, want) in RELEASE_FILES {
        assert_eq!(lint_findings(name, text.as_bytes(), None), [*want], "{name}\n{text}");
        let right = text.replace("replicaCount", "replicas");
        assert_eq!(apply_fixes(text), right, "{name}");
        let windows = text.replace('\n', "\r\n");
        assert_eq!(
            lint_findings(name, windows.as_bytes(), None),
            [*want],
            "{name}, as Windows has it"
        );
        assert_eq!(apply_fixes(&windows), right.replace('\n', "\r\n"), "{name}, as Windows has it");
    }
}

/// Keys outside of the operator's section belong to other charts.
#[test]
fn the_rest_of_gpustacks_own_values_is_left_alone() {
    let text = "global: {tolerations: [], hub: 3, what: ever}\nserver: {replicas: '1'}\nother: [1]\n\
                gpustack-operator: {worker: {replicaCount: 1}}\nworker: {enabled: true}\n";
    assert_eq!(lint_findings("beside", text.as_bytes(), None), ["values-wrong-key 4"]);
    let broken = "worker:\n\tenv: ${HOME}\n";
    let error = Values::read(vec![SourceFile::from_text("a.yaml", broken)]).unwrap_err();
    assert!(error.message.contains("a tab"), "{error}");
}

/// Builds a Flux HelmRelease of the operator with this many worker replicas.
fn helm_release(name: &str, replicas: u32) -> String {
    format!(
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {{name: {name}}}\n\
             spec: {{chart: {{spec: {{chart: gpustack-operator}}}}, values: {{worker: {{replicas: \
             {replicas}}}}}}}\n---\n"
    )
}

#[test]
fn each_release_is_linted_separately() {
    let text = helm_release("small", 1) + &helm_release("large", 3);
    assert_eq!(lint_findings("two", text.as_bytes(), None), ["pdb-missing 9"]);
}

/// A quoted string contains escapes, so a position in the values does not map to a position in the
/// file.
#[test]
fn quoted_values_are_linted_but_not_fixed() {
    let text = "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: gpustack-operator}\n\
                spec:\n  valuesContent: \"worker:\\n  replicaCount: 1\\n  enabled: 'true'\\n\"\n";
    let want = ["values-wrong-key 5", "values-type 5"];
    let mut findings = lint_findings("quoted", text.as_bytes(), None);
    findings.sort_by_key(|line| !line.contains("wrong"));
    assert_eq!(findings, want);
    assert_eq!(apply_fixes(text), text);
}

/// Templated or encrypted files: the name, the text, the expected description, and the command that
/// renders or decrypts the file.
const UNRENDERED_FILES: &[(&str, &str, &str, &str)] = &[
    ("a.yaml", "worker:\n  replicas: ${REPLICAS}\n", "a template with ${…}", "envsubst < "),
    ("a.yaml", "worker:\n  replicas: ${REPLICAS:=3}\n", "for Flux", "flux envsubst < "),
    (
        "a.yaml",
        "worker:\n  replicas: {{ .Values.replicas }}\n",
        "a template with {{ … }}",
        "helm template",
    ),
    (
        "a.yaml",
        "worker:\n  replicas: \"{{ .Values.replicas }}\"\n",
        "a template with {{ … }}",
        "helm template",
    ),
    ("a.yaml", "worker:\n{% if ha %}\n  replicas: 3\n{% endif %}\n", "a Jinja template", "ansible"),
    ("a.yaml.j2", "worker:\n  replicas: {{ replicas }}\n", "a Jinja template", "ansible"),
    (
        "helmfile.yaml.gotmpl",
        "releases:\n  - name: a\n    chart: gpustack-operator\n    values: [{worker: {replicas: {{ 3 }}}}]\n",
        "a template of helmfile",
        "helmfile -f ",
    ),
    (
        "a.yaml",
        "worker:\n  replicas: ENC[AES256_GCM,data:9Q==,iv:b,tag:d,type:int]\nsops:\n  mac: m\n  \
         lastmodified: l\n",
        "encrypted by SOPS",
        "sops -d ",
    ),
    ("a.yaml", "$ANSIBLE_VAULT;1.1;AES256\n6231\n", "encrypted by Ansible", "ansible-vault view "),
];

#[test]
fn unrendered_files_are_reported_and_never_written() {
    let folder = tempfile::tempdir().unwrap();
    for (name, text, description, command) in UNRENDERED_FILES {
        let path = folder.path().join(name);
        fs::write(&path, text).unwrap();
        let file = path.to_str().unwrap();
        for words in [&["values", "lint", file][..], &["values", "lint", "--fix", "--yes", file]] {
            let output = run(words);
            let stderr = String::from_utf8(output.stderr).unwrap();
            assert_eq!(output.status.code(), Some(3), "{text}\n{stderr}");
            assert!(stderr.contains(description) && stderr.contains(command), "{text}\n{stderr}");
        }
        assert_eq!(fs::read_to_string(&path).unwrap(), *text);
    }
}

/// If no placeholder affects the checks, the rest is linted. `--fix` still does not write the file.
#[test]
fn known_parts_of_a_template_are_linted() {
    let text = "commonLabels: {team: \"${TEAM}\"}\nworker:\n  replicaCount: 1\n";
    assert_eq!(lint_findings("known", text.as_bytes(), None), ["values-wrong-key 3"]);
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("a.yaml");
    fs::write(&path, text).unwrap();
    let output = run(&["values", "lint", "--fix", "--yes", path.to_str().unwrap()]);
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(3), "{stderr}");
    assert!(stderr.contains("--fix never writes to such a file"), "{stderr}");
    assert_eq!(fs::read_to_string(&path).unwrap(), text);
}

/// These keys have no effect now. If they were corrected, the next upgrade would delete a
/// component.
#[test]
fn no_fix_switches_a_component_off() {
    for text in [
        "kueue: {enable: false}\n",
        "Kueue: {enabled: false}\n",
        "nfd: {enabled: false}\n",
        "kueue: {enabled: 'false'}\n",
        "kueue: {enabld: false}\n",
        "node-feature-discovery: {master: {enabled: no}}\n",
        "operator: {enabled: }\n",
        "gpustack-operator: {csi-driver-nfs: {enable: false}}\n",
    ] {
        assert_eq!(apply_fixes(text), text);
        assert!(!lint_findings("off", text.as_bytes(), None).is_empty(), "{text}");
    }
}

/// Correcting these keys would create a PDB that blocks every drain, or two pods on one host port.
#[test]
fn no_fix_activates_a_harmful_setting() {
    for text in [
        "worker: {replicas: 2, podDisruptionBudget: {enable: true, minAvailable: 2}}\n",
        "csi-nfs: {controller: {replicas: 2}}\n",
    ] {
        assert_eq!(apply_fixes(text), text);
    }
    let half = "csi-nfs: {controller: {replicas: 2}}\nworker: {replicaCount: 1}\n";
    assert_eq!(apply_fixes(half), half.replace("replicaCount", "replicas"));
}
