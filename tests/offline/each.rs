//! Compares `--each` with a preflight of each node.

use std::collections::BTreeSet;

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::Failed;
use serde_json::{Value, json};

use crate::runner::{Formats, Input};
use crate::sample::OneIn;
use crate::{default_exit_code, fail_on_problems, is_kind};

/// The recordings and states that are compared.
pub const SAMPLE: OneIn = OneIn { quick: 32, ci: 4 };

/// `--each` must report for every node what a preflight of that node alone reports, worst first.
pub fn compare_with_single_preflights(flags: &[String], input: &Input) -> Result<(), Failed> {
    let complete = |first: &str| {
        let arguments = [&[first.to_owned()], flags, &["--complete".to_owned()]].concat();
        input.run_in_process(&arguments, Formats::Json)
    };
    let answer = complete("--each")?;
    let document = answer.require_document()?;
    let rows = document["nodes"].as_array().expect("rows");
    let names: Vec<&str> = rows.iter().filter_map(|row| row["node"].as_str()).collect();
    let mut problems = Vec::new();
    let worst = ["unsafe", "unknown", "at-risk", "safe"];
    let rank = |verdict: &Value| worst.iter().position(|known| verdict == known);
    if !rows.is_sorted_by_key(|row| rank(&row["verdict"]))
        || document["verdict"] != rows[0]["verdict"]
    {
        problems.push(format!("not the worst first: {document}"));
    }
    if answer.exit != default_exit_code(document["verdict"].as_str().unwrap_or_default()) {
        problems.push(format!("exit {}", answer.exit));
    }
    let nodes = input.objects.iter().filter(|object| is_kind(object, Kind::Node));
    let all: BTreeSet<&str> = nodes.filter_map(|node| node["metadata"]["name"].as_str()).collect();
    if names.len() != all.len() {
        problems.push(format!("{} rows for {} nodes", names.len(), all.len()));
    }
    let (mut findings, mut gaps) = (Vec::new(), Vec::new());
    for (row, name) in rows.iter().zip(&names) {
        let single = complete(name)?;
        let single = single.require_document()?;
        let count = |field: &str, values: &[&str]| {
            let evictions = single["evictions"].as_array().into_iter().flatten();
            evictions.filter(|row| values.iter().any(|value| row[field] == *value)).count()
        };
        let mut codes: Vec<Value> = Vec::new();
        let mut worst: Option<&Value> = None;
        for finding in single["findings"].as_array().into_iter().flatten() {
            if !codes.contains(&finding["code"]) {
                codes.push(finding["code"].clone());
            }
            if finding["severity"] != "info" {
                let counts = finding["accepted"] != true;
                // The document does not show the order by harm, so any of the most severe findings
                // may be the worst. The state `durations` checks that order.
                if counts
                    && worst.is_none_or(|worst| {
                        worst["severity"] == finding["severity"]
                            && row["worst"] == finding["message"]
                    })
                {
                    worst = Some(finding);
                }
                let mut finding = finding.clone();
                finding["node"] = json!(name);
                // A suggested snapshot command ends with the original command line.
                if let Some(command) = finding["remedy"]["command"].as_str() {
                    let with_each = command
                        .replace(&format!("drain-preflight {name} "), "drain-preflight --each ");
                    finding["remedy"]["command"] = json!(with_each);
                }
                findings.push(finding);
            }
        }
        gaps.extend(single["notAssessed"].as_array().into_iter().flatten().cloned());
        let drain = &single["drain"];
        let losses = || single["losses"].as_array().into_iter().flatten();
        let least = |loss: &Value| loss["after"]["least"].as_i64();
        let key = |loss: &Value| {
            let text = |field: &str| loss[field].as_str().unwrap_or_default().to_owned();
            format!("{}/{}/{}", text("kind").to_lowercase(), text("namespace"), text("name"))
        };
        let gone: Vec<String> = losses().filter(|loss| least(loss) == Some(0)).map(key).collect();
        let away = losses().filter(|loss| loss["lowest"] == 0 && least(loss) > Some(0));
        let moving = |finding: &&Value| {
            ["leader-moves", "leader-without-standby"].iter().any(|code| finding["code"] == *code)
        };
        let leaders = single["findings"].as_array().into_iter().flatten().filter(moving);
        let mut expected = json!({
            "node": name, "verdict": single["verdict"], "accepted": single["accepted"] != json!([]), "outcome": drain["outcome"], "certainty": drain["certainty"], "why": drain["why"],
            "evicted": count("action", &["evict", "delete"]), "codes": codes, "worst": worst.map(|finding| &finding["message"]),
            "pendingPods": single["after"]["pendingPods"], "gone": gone, "away": away.count(), "leaders": leaders.count(),
        });
        if let Some(provided) = single.get("provided") {
            expected["provided"] = provided.clone();
        }
        if *row != expected {
            problems.push(format!("{row}\n  alone {expected}"));
        }
    }
    // Only a single-node preflight searches for fixes, so remedies are not compared.
    let reported = document["findings"].as_array().expect("findings");
    if sorted_texts(&without_remedies(reported)) != sorted_texts(&without_remedies(&findings)) {
        problems.push("the findings are others".to_owned());
    }
    let mut gaps = sorted_texts(&gaps);
    gaps.dedup();
    if sorted_texts(document["notAssessed"].as_array().expect("gaps")) != gaps {
        problems.push("what was not assessed is other".to_owned());
    }
    fail_on_problems(problems)
}

/// Serializes the values and sorts them, so that lists compare equal in any order.
fn sorted_texts(values: &[Value]) -> Vec<String> {
    let mut texts: Vec<String> = values.iter().map(Value::to_string).collect();
    texts.sort();
    texts
}

fn without_remedies(findings: &[Value]) -> Vec<Value> {
    let mut findings = findings.to_vec();
    findings.iter_mut().for_each(|finding| finding["remedy"] = Value::Null);
    findings
}
