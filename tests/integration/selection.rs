//! Checks that what people type out of habit from kubectl works, or gets a useful hint.

use crate::layout::run;

const EXAMPLE: &str = "examples/gpustack.yaml";

fn names(arguments: &str) -> String {
    let [names, errors] = run(&format!("{arguments} -o name"), &EXAMPLE);
    format!("{names}{errors}").trim().to_owned()
}

#[test]
fn views_select_by_component_workload_node_and_labels() {
    for (arguments, expected) in [
        ("placement kueue", "deployment/kueue-controller-manager"),
        ("placement cp-3", "deployment/gpustack-operator-worker"),
        ("placement node/cp-3", "deployment/gpustack-operator-worker"),
        ("placement -l app=csi-nfs-controller", "deployment/csi-nfs-controller"),
        ("placement cp-2 -l app=csi-nfs-controller", "deployment/csi-nfs-controller"),
        ("leases kueue-controller-manager", "lease/c1f6bfd2.kueue.x-k8s.io"),
        ("leases nfs", "lease/nfs-csi-gpustack-ai"),
        ("leases -l app=csi-nfs-controller", "lease/nfs-csi-gpustack-ai"),
        ("pdb worker", "poddisruptionbudget/gpustack-operator-worker"),
        (
            "pdb -l app.kubernetes.io/component=operator",
            "poddisruptionbudget/gpustack-operator-worker",
        ),
        ("gpu -A", ""),
    ] {
        assert_eq!(names(arguments), expected, "{arguments}");
    }
}

#[test]
fn a_selection_has_its_own_verdict() {
    assert!(run("placement kueue", &EXAMPLE)[0].starts_with("UNSAFE"));
    assert!(run("leases kueue", &EXAMPLE)[0].starts_with("AT-RISK"));
    let [page, _] = run("leases worker", &EXAMPLE);
    assert!(page.starts_with("SAFE") && page.contains("only what you selected"), "{page}");
}

#[test]
fn mistakes_get_a_hint() {
    for (arguments, hint) in [
        ("pdb -n shpo", "did you mean shop?"),
        ("pdb -l app=none", "there is no PDB with the labels app=none"),
        ("get pdb", "run 'kubectl gpustack-ha pdb'"),
        ("pdb -o jsonpath={.verdict}", "-o json | jq"),
        ("stuck n9", "there is no node n9"),
    ] {
        let [page, errors] = run(arguments, &"examples/shop.yaml");
        assert!(page.is_empty() && errors.contains(hint), "{arguments}: {page}{errors}");
    }
}

#[test]
fn no_headers_prints_only_rows() {
    for (view, count) in
        [("placement", 3), ("leases", 3), ("pdb", 1), ("pdb kueue", 0), ("stuck", 0)]
    {
        let [rows, verdict] = run(&format!("{view} --no-headers"), &EXAMPLE);
        assert_eq!(rows.lines().count(), count, "{view}: {rows}");
        assert!(verdict.starts_with(char::is_uppercase), "{view}: {verdict}");
    }
}
