//! Checks that the examples in `explain` match the tool's findings on recorded clusters. `BLESS=1
//! cargo test --test integration examples::` updates them.

use std::collections::BTreeMap;
use std::fs;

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

/// The start of a finding below its risk.
const FINDING_START: &str = "         - ";

fn run_on_recording(command: &str, cluster: &str) -> String {
    let arguments: &[&str] = match command {
        "drain-preflight" => &["n1"],
        "gpu" | "stuck" => &[],
        _ => &["-A"],
    };
    let recording =
        format!("{}/tests/clusters/recorded/{cluster}.yaml", env!("CARGO_MANIFEST_DIR"));
    let mut objects = fs::read_to_string(recording).unwrap();
    if command == "stuck" {
        // A recording is made seconds after its cordon.
        objects = objects.replace(r#""timeAdded":"20"#, r#""timeAdded":"19"#);
    }
    let output = assert_cmd::Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        // `explain` indents an example by four columns.
        .env("COLUMNS", "76")
        .arg(command)
        .args(arguments)
        .args(["-f", "-", "--complete", "-owide"])
        .write_stdin(objects)
        .output()
        .unwrap();
    String::from_utf8(output.stdout).unwrap()
}

/// Returns the block with `code`. If only one of a block's findings has it, adds that finding.
fn find_example(answer: &str, code: &str) -> Option<String> {
    let lines: Vec<&str> = answer.lines().collect();
    let blocks = lines.chunk_by(|_, next| next.starts_with("         "));
    let blocks: Vec<Vec<String>> = blocks
        .map(|block| {
            let parts = block.chunk_by(|_, next| !next.starts_with(FINDING_START));
            parts.map(|part| part.join("\n") + "\n").collect()
        })
        .collect();

    if let Some(block) = blocks.iter().find(|block| block[0].contains(&format!("[{code}]"))) {
        return Some(block[0].clone());
    }
    blocks.iter().find_map(|block| {
        let finding = block[1..].iter().find(|part| part.contains(&format!("({code})")))?;
        Some(format!("{}{finding}", block[0]))
    })
}

#[test]
fn explain_examples_match_real_findings() {
    let mut outdated = Vec::new();
    let mut answers = BTreeMap::new();
    for (code, command, cluster) in EXAMPLES {
        let answer =
            answers.entry((command, cluster)).or_insert_with(|| run_on_recording(command, cluster));
        let shown = find_example(answer, code);
        let shown = shown.unwrap_or_else(|| panic!("{cluster} does not show {code}:\n{answer}"));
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
