//! Checks that the examples in `explain` match the tool's findings on recorded clusters. `BLESS=1
//! cargo test --test integration examples::` updates them.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use serde_json::Value;

use crate::support::switches;

/// The finding code, the command, and the recording in `tests/clusters/recorded` of each generated
/// example. The examples of other codes are not generated.
const EXAMPLES: &[(&str, &str, &str)] = &[
    ("another-node-cordoned", "drain-preflight", "statefulset-ordinal-pending"),
    ("apiservice-unserved", "drain-preflight", "apiservice-not-placeable"),
    ("below-ha-replicas", "placement", "default-daemonsets-only"),
    ("conversion-webhook-unserved", "drain-preflight", "default-one-node"),
    ("daemonset-pods", "drain-preflight", "report-surge-port-daemonset"),
    ("drain-refused", "drain-preflight", "bare-pod-budget"),
    ("finalizer-holds-pod", "drain-preflight", "finalizers-kueue-never-ready"),
    ("gpu-capacity-short", "gpu", "gpu-tenants-no-room"),
    ("host-port-collision", "drain-preflight", "host-port-daemonset"),
    ("hpa-budget", "pdb", "report-one-replica-budget"),
    ("job-interrupted", "drain-preflight", "job-backoff-zero"),
    ("leader-election-disabled", "placement", "two-replicas"),
    ("leader-moves", "drain-preflight", "ha-four-nodes"),
    ("leader-without-standby", "drain-preflight", "default-daemonsets-only"),
    ("lease-missing", "leases", "namespace-override"),
    ("local-data", "drain-preflight", "volume-host-path"),
    ("local-traffic-dropped", "drain-preflight", "local-traffic"),
    ("node-already-cordoned", "drain-preflight", "ha-disable-eviction"),
    ("node-not-responding", "drain-preflight", "delete-at-once"),
    ("node-not-ready", "placement", "delete-at-once"),
    ("node-forgotten", "stuck", "ha-disable-eviction"),
    ("not-assessed", "drain-preflight", "creation-policy"),
    ("orphaned-daemonset-pod", "drain-preflight", "report-daemonset-gone"),
    ("pdb-blocks-drain", "drain-preflight", "budget-selector-empty"),
    ("pdb-missing", "placement", "affinity-own-kind"),
    ("pdb-never-allows", "pdb", "preemption-budget"),
    ("pdb-overlap", "drain-preflight", "budgets-overlap"),
    ("pdb-selects-nothing", "pdb", "budget-selector-absent"),
    ("pdb-selects-others", "pdb", "budget-selector-empty"),
    ("pdb-stale", "pdb", "../../integration/stale-budget"),
    ("pdb-status-uncomputable", "drain-preflight", "budget-without-scale"),
    ("probe-missing", "placement", "namespace-override"),
    ("quorum-lost", "drain-preflight", "quorum-two-of-three"),
    ("replacement-gated", "drain-preflight", "finalizers-placeable"),
    ("replacement-not-created", "drain-preflight", "creation-priority-class"),
    ("replacement-not-running", "drain-preflight", "operating-system"),
    ("replacement-pending", "drain-preflight", "report-only-node"),
    ("replacement-preempts", "drain-preflight", "preemption-bare"),
    ("replacement-returns", "drain-preflight", "node-name"),
    ("replica-never-ready", "drain-preflight", "never-ready-always-allow"),
    ("replicas-not-ready", "placement", "delete-at-once"),
    ("replicas-share-node", "placement", "statefulset-ordered"),
    ("rollout-stalls", "placement", "rollout-in-progress"),
    ("service-unserved", "drain-preflight", "apiservice-not-placeable"),
    ("single-replica", "drain-preflight", "deadlock-status"),
    ("spread-not-enforced", "placement", "ha-disable-eviction"),
    ("spread-without-selector", "placement", "traps-four-nodes"),
    ("strategy-recreate", "placement", "traps-four-nodes"),
    ("surge-port-collision", "placement", "report-surge-port-daemonset"),
    ("taint-not-tolerated", "placement", "instance-kueue-gone"),
    ("too-few-nodes", "placement", "ha-one-node"),
    ("volume-detach-wait", "drain-preflight", "volume-moves"),
    ("volume-pinned", "drain-preflight", "volume-claim-deleted"),
    ("webhook-blocks-eviction", "drain-preflight", "eviction-webhook-dead"),
    ("webhook-deadlock", "drain-preflight", "deadlock-binding"),
    ("webhook-down", "placement", "eviction-webhook-dead"),
    ("webhook-single-endpoint", "placement", "preemption-webhook"),
    ("webhook-unserved", "drain-preflight", "deadlock-binding"),
];

/// The indentation that aligns the details of a finding with its code.
const DETAIL_INDENT: &str = "         ";

/// Maximum line width of an example.
const WIDTH: usize = 100;

/// Maximum line width of a command in an example.
const MAX_COMMAND_WIDTH: usize = 120;

fn run_on_recording(command: &str, cluster: &str) -> Value {
    let arguments: &[&str] = match command {
        "drain-preflight" => &["n1"],
        "gpu" | "stuck" => &[],
        _ => &["-A"],
    };
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .arg(command)
        .args(arguments)
        .args([
            "-f",
            &format!("tests/clusters/recorded/{cluster}.yaml"),
            "--complete",
            "-o",
            "json",
        ])
        .output()
        .unwrap();
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Wraps `text` after `label`, with a hanging indent.
fn wrap_with_label(label: &str, text: &str) -> String {
    let indent = label.len();
    let mut lines = vec![label.to_owned()];
    for word in text.split(' ') {
        let line = lines.last_mut().unwrap();
        if line.len() > indent && line.len() + 1 + word.len() > WIDTH {
            lines.push(format!("{:indent$}{word}", ""));
        } else {
            let space = if line.len() > indent { " " } else { "" };
            line.push_str(space);
            line.push_str(word);
        }
    }
    lines.join("\n") + "\n"
}

/// Formats a finding like the text output does.
fn format_example(finding: &Value) -> String {
    let text = |pointer: &str| finding.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    let (kind, name) = (text("/object/kind").to_lowercase(), text("/object/name"));
    let label = format!("{:9}{}  ", text("/severity"), text("/code"));
    if text("/severity") == "info" {
        return wrap_with_label(&label, text("/message"));
    }
    let mut shown = format!("{label}{kind}/{name}");
    for (before, pointer, after) in [(" (", "/object/namespace", ")"), (" on ", "/node", "")] {
        if !text(pointer).is_empty() && kind != "node" {
            shown.push_str(&format!("{before}{}{after}", text(pointer)));
        }
    }
    shown.push_str(if text("/certainty") == "possible" { " (possible)\n" } else { "\n" });
    shown.push_str(&wrap_with_label(DETAIL_INDENT, &format!("{}.", text("/message"))));
    if !text("/remedy/text").is_empty() {
        shown.push_str(&wrap_with_label(&format!("{DETAIL_INDENT}fix: "), text("/remedy/text")));
    }
    // Long values, such as a whole spread constraint, are left out of examples.
    if (1..60).contains(&text("/remedy/valuesKey").len()) {
        shown.push_str(&format!(
            "{:14}set {} in your Helm values\n",
            "",
            text("/remedy/valuesKey")
        ));
    }
    if !text("/remedy/command").is_empty() {
        let mut command = format!("{:14}{}\n", "", text("/remedy/command"));
        if command.len() > WIDTH {
            command = command.replace(" -p ", &format!(" -p \\\n{:16}", ""));
            command = command.replace(" --current-", &format!(" \\\n{:16}--current-", ""));
            command = command.replace(" && ", &format!(" &&\n{:16}", ""));
        }
        // A command with a long patch is left out, because it cannot be wrapped.
        if command.lines().all(|line| line.len() <= MAX_COMMAND_WIDTH) {
            shown.push_str(&command);
        }
    }
    if !text("/consequence").is_empty() {
        shown.push_str(&wrap_with_label(
            &format!("{DETAIL_INDENT}why: "),
            &format!("{}.", text("/consequence")),
        ));
    }
    for fact in finding["evidence"].as_array().unwrap().iter().take(3) {
        shown.push_str(&wrap_with_label(&format!("{DETAIL_INDENT}- "), fact.as_str().unwrap()));
    }
    shown
}

#[test]
fn explain_examples_match_real_findings() {
    let mut outdated = Vec::new();
    let mut documents = BTreeMap::new();
    for (code, command, cluster) in EXAMPLES {
        let document = documents
            .entry((command, cluster))
            .or_insert_with(|| run_on_recording(command, cluster));
        let mut findings = document["findings"].as_array().unwrap().iter();
        let finding = findings.find(|finding| finding["code"] == **code);
        let shown =
            format_example(finding.unwrap_or_else(|| panic!("{cluster} does not show {code}")));
        let path = format!("{}/src/document/explain/{code}.md", env!("CARGO_MANIFEST_DIR"));
        let page = fs::read_to_string(&path).unwrap();
        let (before, rest) = page.split_once("## Example\n\n```\n").unwrap();
        let (example, after) = rest.split_once("```\n").unwrap();
        if example != shown {
            outdated.push(*code);
            if switches::BLESS.is_on() {
                let page = format!("{before}## Example\n\n```\n{shown}```\n{after}");
                fs::write(path, page).unwrap();
            }
        }
    }
    let blessed = switches::BLESS.is_on();
    assert!(
        outdated.is_empty() || blessed,
        "`BLESS=1 cargo test --test integration examples::` writes anew: {outdated:?}"
    );
}
