//! The views take what kubectl takes, and keep their own column at 80 columns.

use std::process::Command;

fn run(line: &str) -> (Option<i32>, String) {
    run_on("examples/gpustack.yaml", line)
}

fn run_on(file: &str, line: &str) -> (Option<i32>, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(line.split(' '))
        .args(["-f", file, "--complete"])
        .envs([("COLUMNS", "80"), ("KUBERC", "off")])
        .output()
        .unwrap();
    (output.status.code(), String::from_utf8(output.stdout).unwrap())
}

#[test]
fn a_view_takes_each_name_that_it_prints() {
    for view in ["placement", "pdb", "lease"] {
        let (_, names) = run(&format!("{view} -o name"));
        assert!(!names.is_empty(), "{view}");
        for name in names.lines() {
            assert_eq!(run(&format!("{view} {name} -o name")), (Some(0), format!("{name}\n")));
        }
        assert_eq!(run(&format!("{view} typo")).0, Some(2));
    }
}

#[test]
fn a_named_object_has_its_own_verdict() {
    for (line, verdict) in [
        ("placement gpustack-operator-worker", "SAFE"),
        ("placement kueue-controller-manager", "UNSAFE"),
        ("leases worker.gpustack.ai", "SAFE"),
        ("leases c1f6bfd2.kueue.x-k8s.io", "AT-RISK"),
    ] {
        let (_, page) = run(line);
        assert!(page.starts_with(verdict), "{line}: {page}");
    }
}

#[test]
fn all_namespaces_is_the_default_of_the_gates() {
    for gate in ["audit", "verify"] {
        assert_eq!(run(&format!("{gate} -A -o name")), run(&format!("{gate} -o name")));
    }
}

#[test]
fn a_narrow_terminal_keeps_the_holder_and_the_checklist() {
    let (_, leases) = run("leases");
    assert!(
        leases.contains("HOLDER")
            && leases.contains("2hbbm")
            && leases.contains("-A shows all leases"),
        "{leases}"
    );
    let (_, verify) = run("verify");
    assert!(
        verify.contains("kueue-controller-manager   1/1     has one replica")
            && !verify.contains("evidence:"),
        "{verify}"
    );
}

#[test]
fn a_safe_drain_names_kueue_whether_or_not_its_replacement_fits() {
    for cluster in ["ha-three-nodes", "ha-four-nodes"] {
        let file = format!("tests/clusters/recorded/{cluster}.yaml");
        let (_, page) = run_on(&file, "drain-preflight n1");
        assert!(page.contains("Kueue's webhook keeps 2 of 3 endpoints"), "{page}");
        let (_, page) = run_on(&file, "drain-preflight n1 n2 --one-by-one");
        assert!(!page.contains("The NFS controller"), "{page}");
    }
}
