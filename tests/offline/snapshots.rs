//! What the binary prints for a selection of recordings, including its advice. The expected output
//! is in `snapshots/`; `INSTA_UPDATE=always cargo test --test offline snapshot/` updates it.

use libtest_mimic::{Failed, Trial};

use crate::recordings;

/// Recordings that together show every verdict, every outcome of a drain and each kind of advice.
const RECORDINGS: &[&str] = &[
    "apiservice-not-placeable",
    "bare-pod-refused",
    "budget-node-silent",
    "budget-timeout",
    "budgets-overlap",
    "creation-policy",
    "creation-quota-lowered",
    "daemonset-refused",
    "deadlock-binding",
    "default-one-node",
    "eviction-webhook-dead",
    "finalizers-not-placeable",
    "gpu-tenants-no-room",
    "ha-second-drain",
    "ha-three-nodes",
    "host-port-undeclared",
    "job-backoff-zero",
    "model-worker-gone",
    "never-ready-default",
    "no-gpustack",
    "preemption-budget",
    "report-max-unavailable-zero",
    "report-one-replica-budget",
    "spread-second-drain",
    "statefulset-ordinal-pending",
    "two-nodes-blocked",
    "two-replicas-budgets",
    "volume-local",
    "volume-zonal",
    "webhook-not-placeable",
];

/// A name, the value of `-o`, and the width of the terminal. A pipe has no width.
type Layout = (&'static str, &'static str, Option<usize>);

const DEFAULT_LAYOUT: Layout = ("100", "table", Some(100));

const OTHER_LAYOUTS: [Layout; 6] = [
    ("60", "table", Some(60)),
    ("200", "table", Some(200)),
    ("piped", "table", None),
    ("wide", "wide", Some(200)),
    ("markdown", "markdown", None),
    ("html", "html", None),
];

/// The recordings that are also printed in the other layouts.
const IN_EVERY_LAYOUT: &[&str] = &["creation-policy", "two-replicas-budgets"];

pub fn trials() -> Vec<Trial> {
    let usual = RECORDINGS.iter().map(|name| (*name, DEFAULT_LAYOUT));
    let others =
        IN_EVERY_LAYOUT.iter().flat_map(|name| OTHER_LAYOUTS.map(|layout| (*name, layout)));
    let trial = |(name, layout): (&'static str, Layout)| {
        Trial::test(format!("snapshot/{name}-{}", layout.0), move || check_snapshot(name, layout))
    };
    usual.chain(others).map(trial).collect()
}

fn check_snapshot(name: &str, (layout, format, columns): Layout) -> Result<(), Failed> {
    let recording = recordings::find_by_name(name).load();
    let output = recording.input.run_binary(&recording.complete_arguments(), format, columns)?;
    let printed = String::from_utf8(output.stdout)?;
    if printed.is_empty() {
        return Err(format!("no output: {}", String::from_utf8_lossy(&output.stderr)).into());
    }
    // The head of an HTML page is the same style sheet every time.
    let printed = printed.find("<body>").map_or(printed.as_str(), |body| &printed[body..]);
    let printed = printed.replace(env!("CARGO_PKG_VERSION"), "VERSION");
    insta::with_settings!({prepend_module_to_snapshot => false, omit_expression => true}, {
        insta::assert_snapshot!(format!("{name}-{layout}"), printed);
    });
    Ok(())
}
