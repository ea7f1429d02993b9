//! Checks that the test states named in `rules.md` and `reports.md` exist and expect what the tables say.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use serde_json::Value;

use crate::state_files;

/// The expected verdict and findings of a state or a case, and the public reports that it covers.
struct Expected {
    verdict: String,
    findings: Vec<String>,
    absent: Vec<String>,
    reports: BTreeSet<String>,
    /// The required and the forbidden finding codes of each view.
    views: BTreeMap<String, (Vec<String>, Vec<String>)>,
}

fn repo_path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// Returns the content of a code span, or an empty string if `cell` is not one.
fn code_span(cell: &str) -> &str {
    cell.strip_prefix('`').and_then(|cell| cell.strip_suffix('`')).unwrap_or_default()
}

/// Returns the cells of all table rows of a page, without the headers.
fn table_rows(page: &str) -> Vec<Vec<String>> {
    let text = fs::read_to_string(repo_path(page)).expect(page);
    let lines: Vec<&str> = text.lines().collect();
    let is_rule = |line: Option<&&str>| line.is_some_and(|line| line.starts_with("|---"));
    (0..lines.len())
        .filter(|&index| {
            lines[index].starts_with('|')
                && !is_rule(lines.get(index))
                && !is_rule(lines.get(index + 1))
        })
        .map(|index| {
            let cells = lines[index].trim().trim_matches('|').split('|');
            cells.map(|cell| cell.trim().to_owned()).collect()
        })
        .collect()
}

fn strings(value: &Value) -> Vec<String> {
    let items = value.as_array().into_iter().flatten();
    // A finding of a case may be `code: severity`.
    let text = |item: &Value| match item {
        Value::Object(fields) => fields.keys().next().cloned(),
        other => other.as_str().map(str::to_owned),
    };
    items.filter_map(text).collect()
}

fn parse_expected(expect: &Value, reports: &Value) -> Expected {
    let codes = |expect: &Value| (strings(&expect["findings"]), strings(&expect["absent"]));
    let view_entries = expect["views"].as_object().into_iter().flatten();
    let mut views: BTreeMap<String, _> =
        view_entries.map(|(view, view_expect)| (view.clone(), codes(view_expect))).collect();
    if let Some(command) = expect["ask"][0].as_str() {
        views.insert(command.to_owned(), codes(expect));
    }
    Expected {
        views,
        verdict: expect["verdict"].as_str().unwrap_or_default().to_owned(),
        findings: strings(&expect["findings"]),
        absent: strings(&expect["absent"]),
        reports: strings(reports).into_iter().collect(),
    }
}

static STATES: LazyLock<BTreeMap<String, Expected>> = LazyLock::new(expectations_by_state);

/// Returns the expectations of the control-plane states by name, and of the offline cases by `FILE:
/// CASE`.
fn expectations_by_state() -> BTreeMap<String, Expected> {
    let mut states = BTreeMap::new();
    for path in [state_files::yaml_files("tests/control_plane/states"), state_files::all()].concat()
    {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let text = fs::read_to_string(&path).expect("a state");
        let first = serde_saphyr::from_multiple::<Value>(&text).expect("YAML").swap_remove(0);
        for (case, expect) in first["cases"].as_object().into_iter().flatten() {
            states.insert(format!("{name}: {case}"), parse_expected(expect, &expect["reports"]));
        }
        if first["expect"].is_object() {
            states.insert(name, parse_expected(&first["expect"], &first["reports"]));
        }
    }
    states
}

/// Returns the targets of the Markdown links in `cell`.
fn link_targets(cell: &str) -> BTreeSet<String> {
    let ends = cell.split("](").skip(1);
    ends.filter_map(|rest| Some(rest.split_once(')')?.0.to_owned())).collect()
}

#[test]
fn every_public_report_has_the_verdict_of_its_state() {
    let states = &*STATES;
    let mut documented: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    let rows = table_rows("tests/reports.md");
    assert!(!rows.is_empty());
    let mut reports = BTreeSet::new();
    for row in &rows {
        let (report, state) = (&row[0], &row[1]);
        if !report.is_empty() {
            reports = link_targets(report);
        }
        assert!(!reports.is_empty(), "no link: {row:?}");
        let (name, expected) = states
            .get_key_value(code_span(state))
            .unwrap_or_else(|| panic!("no such state: {state}"));
        match &row[2..] {
            [verdict, _note] => assert_eq!(&expected.verdict, verdict, "{state}"),
            [view, finding, _note] => {
                let (required, absent) = expected
                    .views
                    .get(code_span(view))
                    .unwrap_or_else(|| panic!("{state} asks no {view}"));
                match code_span(finding) {
                    "" => assert!(finding == "none" && !absent.is_empty(), "{row:?}"),
                    finding => assert!(required.iter().any(|code| code == finding), "{row:?}"),
                }
            }
            _ => panic!("{row:?}"),
        }
        documented.entry(name).or_default().extend(reports.iter().cloned());
    }
    for (name, expected) in states {
        let documented = documented.remove(name.as_str()).unwrap_or_default();
        assert_eq!(
            expected.reports, documented,
            "the reports of {name}, in its file and in the table"
        );
    }
}

/// Files under `src/kubernetes` that hold no rule.
const NO_RULES: [&str; 16] = [
    "src/kubernetes/mod.rs",
    "src/kubernetes/names.rs",
    "src/kubernetes/cache.rs",
    "src/kubernetes/label_index.rs",
    "src/kubernetes/testing.rs",
    "src/kubernetes/scheduling/constraint.rs",
    "src/kubernetes/scheduling/incremental.rs",
    "src/kubernetes/scheduling/newer_pods.rs",
    "src/kubernetes/scheduling/node_constraints.rs",
    "src/kubernetes/scheduling/node_local.rs",
    "src/kubernetes/scheduling/node_set.rs",
    "src/kubernetes/scheduling/node_state.rs",
    "src/kubernetes/scheduling/prepared.rs",
    "src/kubernetes/scheduling/placement.rs",
    "src/kubernetes/scheduling/rejection.rs",
    "src/kubernetes/scheduling/testing.rs",
];

fn rust_files(folder: &Path, files: &mut BTreeSet<String>) {
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            rust_files(&path, files);
        } else {
            let path =
                path.strip_prefix(env!("CARGO_MANIFEST_DIR")).expect("a file of the package");
            files.insert(path.to_string_lossy().into_owned());
        }
    }
}

#[test]
fn every_rule_has_a_positive_and_a_negative_state() {
    let states = &*STATES;
    let mut files = BTreeSet::new();
    rust_files(&repo_path("src/kubernetes"), &mut files);
    for row in &table_rows("tests/rules.md") {
        let [_rule, file, finding, positive, negative] = &row[..] else { panic!("{row:?}") };
        let links = link_targets(file);
        let path = links
            .first()
            .and_then(|link| link.strip_prefix("../"))
            .unwrap_or_else(|| panic!("no file: {row:?}"));
        assert!(repo_path(path).is_file(), "{path}");
        files.remove(path);
        let expected =
            |cell| states.get(code_span(cell)).unwrap_or_else(|| panic!("no such state: {cell}"));
        assert_ne!(positive, negative);
        let (positive_state, negative_state) = (expected(positive), expected(negative));
        if !finding.is_empty() {
            let finding = code_span(finding).to_owned();
            assert!(
                positive_state.findings.contains(&finding),
                "{positive} does not expect {finding}"
            );
            assert!(
                negative_state.absent.contains(&finding),
                "{negative} does not exclude {finding}"
            );
        }
    }
    let missing: Vec<&String> =
        files.iter().filter(|file| !NO_RULES.contains(&file.as_str())).collect();
    assert!(missing.is_empty(), "rules without a row: {missing:?}");
}
