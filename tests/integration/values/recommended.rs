//! Every command prints the same settings for a component of GPUStack.

use serde_json::Value;

use super::{run, stdout_of};

const NFS_SPREAD: &str = "csi-driver-nfs.controller.topologySpreadConstraints";

fn ask(line: &str) -> String {
    let line = format!("{line} -f examples/gpustack.yaml --complete");
    stdout_of(&run(&line.split(' ').collect::<Vec<_>>()))
}

fn value_at(file: &str, path: &str) -> Value {
    let values: Value = serde_yaml::from_str(file).unwrap();
    path.split('.').fold(&values, |value, key| &value[key]).clone()
}

/// Collects the values of each `PATH: VALUE` in a document.
fn advised(document: &Value, path: &str) -> Vec<Value> {
    match document {
        Value::Array(items) => items.iter().flat_map(|item| advised(item, path)).collect(),
        Value::Object(fields) => fields.values().flat_map(|item| advised(item, path)).collect(),
        Value::String(text) if let Some(value) = text.strip_prefix(&format!("{path}: ")) => {
            vec![serde_yaml::from_str(value).unwrap()]
        }
        _ => Vec::new(),
    }
}

fn assert_advises(line: &str, paths: &[&str], generated: &str) {
    let document: Value = serde_json::from_str(&ask(&format!("{line} -o json"))).unwrap();
    for path in paths {
        let mut values = advised(&document, path);
        values.dedup();
        assert_eq!(values, [value_at(generated, path)], "{path} in {line}");
    }
}

#[test]
fn all_commands_print_the_same_settings() {
    let generated = ask("values generate");
    let both = [
        NFS_SPREAD,
        "kueue.controllerManager.replicas",
        "kueue.controllerManager.podDisruptionBudget",
        "kueue.controllerManager.topologySpreadConstraints",
    ];
    let folder = tempfile::tempdir().unwrap();
    let audit = format!("audit --values-to {}", folder.path().display());
    for line in ["placement", "verify", &audit, "drain-preflight cp-2"] {
        assert_advises(line, &both, &generated);
    }
    for line in ["leases", "node-failure cp-2"] {
        assert_advises(line, &both[1..], &generated);
    }
    assert_advises("rollout-preflight -A", &[NFS_SPREAD], &generated);

    let file = folder.path().join("gpustack-system.gpustack-operator.yaml");
    let written = std::fs::read_to_string(&file).unwrap();
    for path in both {
        assert_eq!(value_at(&written, path), value_at(&generated, path), "{path}");
    }

    std::fs::write(&file, "csi-driver-nfs: {controller: {replicas: 2}}").unwrap();
    assert_advises(&format!("values lint {}", file.display()), &[NFS_SPREAD], &generated);
}

#[test]
fn the_nfs_trap_has_one_fix() {
    for line in ["placement", "verify", "audit", "drain-preflight cp-2", "rollout-preflight -A"] {
        let document: Value = serde_json::from_str(&ask(&format!("{line} -o json"))).unwrap();
        let mut risks = document["risks"].as_array().unwrap().iter();
        let risk = risks.find(|risk| risk["workloads"][0]["name"] == "csi-nfs-controller");
        let to_do = risk.unwrap()["cure"]["text"].as_str().unwrap();
        assert_eq!(
            to_do.split(". ").next(),
            Some("add a topology spread constraint to csi-nfs-controller"),
            "{line}"
        );
    }
}

#[test]
fn the_values_that_the_linter_prints_for_fewer_nodes_pass_it() {
    let lint = ["values", "lint", "--nodes", "2", "-o", "json", "examples/values.yaml"];
    let document: Value = serde_json::from_str(&stdout_of(&run(&lint))).unwrap();
    let risks = document["findings"].as_array().unwrap().iter();
    let mut values = serde_json::json!({});
    for remedy in risks.map(|finding| &finding["remedy"]) {
        let more = remedy["moreValues"].as_array().into_iter().flatten();
        for setting in [&remedy["valuesKey"]].into_iter().chain(more).filter_map(Value::as_str) {
            let (path, value) = setting.split_once(": ").unwrap();
            let slot = path.split('.').fold(&mut values, |map, key| &mut map[key]);
            *slot = serde_yaml::from_str(value).unwrap();
        }
    }
    assert_eq!(values["worker"]["topologySpreadConstraints"][0]["minDomains"], 2);

    let file = tempfile::NamedTempFile::with_suffix(".yaml").unwrap();
    std::fs::write(&file, serde_yaml::to_string(&values).unwrap()).unwrap();
    let again = run(&[&lint[..], &[file.path().to_str().unwrap()]].concat());
    assert!(again.status.success(), "{}", stdout_of(&again));
}
