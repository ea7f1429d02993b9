//! Runs the cases in `clusters/SUBJECT/*.yaml`. Each file has a small cluster and one or more cases.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use libtest_mimic::{Failed, Trial};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::runner::{Formats, Input};
use crate::sample::{Extent, OneIn};
use crate::short_form::ShortForm;
use crate::{
    clocks, each, fail_on_problems, laws, name_of, protection, recordings, switches, variants,
    wording,
};

/// The states on which plain `cargo test` checks the laws. The other runs check all states.
const QUICK_LAW_STATES: [&str; 4] =
    ["cures-for-a-webhook", "pdb-of-a-job", "clock-is-behind", "volume-with-one-copy"];
const VARIANTS_SAMPLE: OneIn = OneIn { quick: 64, ci: 1 };

/// The fields of a file's first YAML document that do not describe the cluster.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Header {
    /// The name of a recording whose objects the cluster starts from.
    recording: Option<String>,
    /// Flags for the comparison with `--each`. A cluster with several installations must name one.
    #[serde(default)]
    each_flags: Vec<String>,
    /// Whether the law on lagging pods is always checked, because the state has broken it.
    #[serde(default)]
    lags: bool,
    /// The cases, by title.
    cases: BTreeMap<String, Case>,
    /// The other fields, which are a [`ShortForm`].
    #[serde(flatten)]
    cluster: Map<String, Value>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Case {
    /// Public reports of the problem, as linked in `tests/reports.md`.
    #[serde(default)]
    #[allow(dead_code, reason = "the table of reports is held against the files")]
    reports: Vec<String>,
    /// Arguments of `drain-preflight`, or another command followed by its arguments.
    ask: Vec<String>,
    verdict: Option<String>,
    outcome: Option<String>,
    exit: i32,
    /// Required finding codes, each optionally written as `code: severity`.
    #[serde(default)]
    findings: Vec<Value>,
    /// Forbidden finding codes.
    #[serde(default)]
    absent: Vec<String>,
    /// Substrings of `notAssessed` entries that must affect the verdict.
    #[serde(default)]
    not_assessed: Vec<String>,
    /// Kinds that the result must state an assumption about.
    #[serde(default)]
    assumed: Vec<String>,
    /// Expected values in the document, by JSON pointer.
    #[serde(default)]
    document: BTreeMap<String, Value>,
    /// An expected substring of standard error.
    #[serde(default)]
    says: String,
    /// Substrings that the text output must have. Line breaks count as spaces.
    #[serde(default)]
    shows: Vec<String>,
    /// Substrings that the opening must have before its to-do.
    #[serde(default)]
    opens: Vec<String>,
    /// Substrings that neither the text output nor standard error may have.
    #[serde(default)]
    hides: Vec<String>,
    /// The width of the terminal for those substrings, if it matters.
    columns: Option<usize>,
    /// Whether `--complete` is not passed, although no kind is left out.
    #[serde(default)]
    partial: bool,
    /// Kinds to leave out of the input. If there are any, `--complete` is not passed.
    #[serde(default)]
    without: Vec<String>,
    /// Whether the case also holds for a snapshot that is written from the objects.
    #[serde(default)]
    saved: bool,
}

/// Returns one trial for each case, and one for each sweep that includes the state.
pub fn trials(file: &Path, extent: Extent) -> Vec<Trial> {
    let text =
        fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    let mut documents: Vec<Value> = serde_saphyr::from_multiple(&text)
        .unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    let first = documents.remove(0);
    let header: Header =
        serde_json::from_value(first).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    let cluster: ShortForm = serde_json::from_value(header.cluster.into())
        .unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    let recorded = header.recording.map(|it| &recordings::find_by_name(&it).load().input.objects);
    let mut objects = cluster.objects_after(recorded.map_or(&[], Vec::as_slice));
    objects.retain(|object| !documents.iter().any(|stated| is_same_object(stated, object)));
    objects.extend(documents.into_iter().filter(|document| !document.is_null()));
    let (name, input) = (name_of(file), Arc::new(Input::new(objects)));
    let shared = Arc::clone(&input);
    let flags = [vec!["--force".to_owned()], header.each_flags].concat();
    let each = move || each::compare_with_single_preflights(&flags, &shared);
    let has_nodes = input.objects.iter().any(|object| object["kind"] == "Node");
    let mut trials = Vec::new();
    if has_nodes && extent.includes(&name, each::SAMPLE) {
        trials.push(Trial::test(format!("each/{name}"), each));
    }
    let has_laws = has_nodes && (extent != Extent::Quick || QUICK_LAW_STATES.contains(&&*name));
    if has_laws {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("laws/{name}"), move || laws::check(&input)));
    }
    if has_nodes && (header.lags || extent.includes(&name, VARIANTS_SAMPLE)) {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("lagging/{name}"), move || {
            variants::check_lagging_pods(&input)
        }));
    }
    if has_laws {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("clocks/{name}"), move || clocks::check(&input)));
    }
    if has_laws {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("suggestions/{name}"), move || {
            crate::suggestions::check(&input)
        }));
    }
    if has_laws {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("costs/{name}"), move || crate::costs::check(&input)));
    }
    if has_laws {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("saved/{name}"), move || crate::saved::check(&input)));
    }
    let has_budgets = input.objects.iter().any(|object| object["kind"] == "PodDisruptionBudget");
    if has_laws && has_budgets {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("protection/{name}"), move || protection::check(&input)));
    }
    if has_nodes && extent.includes(&name, crate::invented::VIEWS_SAMPLE) {
        let input = Arc::clone(&input);
        let check = move || crate::invented::check_views(&input);
        trials.push(Trial::test(format!("invented/views/{name}"), check));
    }
    if has_nodes && extent.includes(&name, crate::invented::SAMPLE) {
        let input = Arc::clone(&input);
        trials
            .push(Trial::test(format!("invented/{name}"), move || crate::invented::check(&input)));
    }
    for (title, case) in header.cases {
        let input = Arc::clone(&input);
        trials.push(Trial::test(format!("{name}: {title}"), move || case.check(&input, extent)));
    }
    trials
}

fn is_same_object(one: &Value, other: &Value) -> bool {
    ["/apiVersion", "/kind", "/metadata/namespace", "/metadata/name"]
        .iter()
        .all(|field| one.pointer(field) == other.pointer(field))
}

fn check_equal(problems: &mut Vec<String>, field: &str, expected: &Value, actual: &Value) {
    if expected != actual {
        problems.push(format!("{field}: expected {expected}, found {actual}"));
    }
}

impl Case {
    /// Rejects a case that would also pass for the wrong reason.
    fn require_named_cause(&self) -> Result<(), Failed> {
        let unexplained =
            self.findings.is_empty() && self.not_assessed.is_empty() && self.document.is_empty();
        match self.verdict.as_deref() {
            None if self.says.is_empty() => Err("a case without a `verdict` needs `says`".into()),
            Some(verdict) if verdict != "safe" && unexplained => Err(format!(
                "name the cause of `{verdict}` in `findings`, `notAssessed` or `document`"
            )
            .into()),
            _ => Ok(()),
        }
    }

    /// A quick run skips the search for advice, and the text, unless the case asserts on them.
    fn formats(&self, extent: Extent) -> Formats {
        let reads_text =
            [&self.shows, &self.opens, &self.hides].iter().any(|parts| !parts.is_empty());
        if extent != Extent::Quick || reads_text {
            Formats::JsonAndText
        } else if self.document.is_empty() {
            Formats::Verdicts
        } else {
            Formats::Json
        }
    }

    fn check(&self, input: &Input, extent: Extent) -> Result<(), Failed> {
        if self.ask[0] == "values" {
            return self.check_report(input);
        }
        let formats = self.formats(extent);
        self.require_named_cause()?;
        self.check_on(input, formats)?;
        self.check_with_unusable_nodes(input)?;
        if self.saved {
            self.check_on(&input.saved(), formats).map_err(|failed| {
                format!("from a snapshot: {}", failed.message().unwrap_or_default())
            })?;
        }
        Ok(())
    }

    /// Checks the report of `values generate`, which has no document.
    fn check_report(&self, input: &Input) -> Result<(), Failed> {
        let arguments = [self.ask.clone(), vec!["--complete".to_owned()]].concat();
        let output = input.run_binary(&arguments, "", None)?;
        let report = String::from_utf8_lossy(&output.stderr);
        let mut problems = self.text_problems(&report);
        check_equal(&mut problems, "exit", &json!(self.exit), &json!(output.status.code()));
        fail_on_problems(problems)
    }

    fn text_problems(&self, page: &str) -> Vec<String> {
        let text = page.split_whitespace().collect::<Vec<_>>().join(" ");
        let first = text.split(" To do: ").next().unwrap_or_default();
        let mut problems = Vec::new();
        for part in self.opens.iter().filter(|part| !first.contains(*part)) {
            problems.push(format!("the answer does not open with {part:?}:\n{page}"));
        }
        for part in self.shows.iter().filter(|part| !text.contains(*part)) {
            problems.push(format!("{part:?} is not shown in:\n{page}"));
        }
        for part in self.hides.iter().filter(|part| text.contains(*part)) {
            problems.push(format!("{part:?} is shown in:\n{page}"));
        }
        problems
    }

    /// Unusable nodes hide no stall.
    fn check_with_unusable_nodes(&self, input: &Input) -> Result<(), Failed> {
        let stalls = self
            .findings
            .iter()
            .any(|finding| finding == "rollout-stalls" || finding.get("rollout-stalls").is_some());
        if stalls
            && self.ask[0] == "rollout-preflight"
            && self.without.is_empty()
            && !self.partial
            && self.says.is_empty()
            && let Some(larger) = variants::with_unusable_nodes(input)
        {
            let arguments = [self.ask.clone(), vec!["--complete".to_owned()]].concat();
            let document =
                larger.run_in_process(&arguments, Formats::Verdicts)?.document.unwrap_or_default();
            if document["verdict"] != json!(self.verdict) {
                return Err(format!("with unusable nodes, it is {}", document["verdict"]).into());
            }
        }
        Ok(())
    }

    fn check_on(&self, input: &Input, formats: Formats) -> Result<(), Failed> {
        let mut arguments = self.ask.clone();
        let partial;
        let input = if self.without.is_empty() {
            arguments.extend((!self.partial).then(|| "--complete".to_owned()));
            input
        } else {
            let kinds: Vec<_> = gpustack_ha::cluster::kinds::Kind::ALL
                .iter()
                .copied()
                .filter(|kind| self.without.iter().any(|name| name == kind.info().kind))
                .collect();
            assert_eq!(kinds.len(), self.without.len(), "known kinds");
            partial = input.without_kinds(&kinds);
            &partial
        };
        // Only the binary lets a test capture standard error.
        let answer = match self.says.is_empty() {
            true => input.run_in_process(&arguments, formats)?,
            false => input.run_through_binary(&arguments, formats)?,
        };
        let mut problems = Vec::new();
        check_equal(&mut problems, "exit", &json!(self.exit), &json!(answer.exit));
        let none = Value::Null;
        let document = answer.document.as_ref().unwrap_or(&none);
        check_equal(&mut problems, "verdict", &json!(self.verdict), &document["verdict"]);
        check_equal(
            &mut problems,
            "drain.outcome",
            &json!(self.outcome),
            &document["drain"]["outcome"],
        );
        for (pointer, expected) in &self.document {
            check_equal(
                &mut problems,
                pointer,
                expected,
                document.pointer(pointer).unwrap_or(&none),
            );
        }
        let findings: Vec<(&str, &str)> = document["findings"]
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|finding| Some((finding["code"].as_str()?, finding["severity"].as_str()?)))
            .collect();
        for expected in &self.findings {
            let found = match expected {
                Value::String(code) => findings.iter().any(|(found, _)| found == code),
                Value::Object(fields) => fields.iter().all(|(code, severity)| {
                    findings.iter().any(|(found, actual_severity)| {
                        found == code && actual_severity == severity
                    })
                }),
                _ => panic!("a code, or code: severity"),
            };
            if !found {
                problems.push(format!("no finding {expected} among {findings:?}"));
            }
        }
        for code in &self.absent {
            if findings.iter().any(|(found, _)| found == code) {
                problems.push(format!("the finding {code} is there"));
            }
        }
        for kind in &self.assumed {
            let mut assumed = document["assumed"].as_array().into_iter().flatten();
            if !assumed.any(|entry| entry["why"].as_str().is_some_and(|why| why.contains(kind))) {
                problems.push(format!("nothing is supposed of {kind}: {}", document["assumed"]));
            }
        }
        for part in &self.not_assessed {
            let reported = document["notAssessed"].as_array().into_iter().flatten().any(|entry| {
                let has =
                    |field: &str| entry[field].as_str().is_some_and(|text| text.contains(part));
                entry["affectsVerdict"] == true && (has("what") || has("why"))
            });
            if !reported {
                problems.push(format!(
                    "{part:?} is not said to affect the verdict: {}",
                    document["notAssessed"]
                ));
            }
        }
        for page in answer.pages() {
            problems.extend(wording::wording_problems(document, page, &input.objects));
        }
        let page = match self.columns {
            Some(_) => {
                String::from_utf8(input.run_binary(&arguments, "table", self.columns)?.stdout)?
            }
            None => answer.page.clone(),
        };
        problems.extend(self.text_problems(&page));
        for part in self.hides.iter().filter(|part| answer.errors.contains(*part)) {
            problems.push(format!("{part:?} is said in:\n{}", answer.errors));
        }
        if !answer.errors.contains(&self.says) {
            problems.push(format!("{:?} is not said but {:?}", self.says, answer.errors));
        }
        if !problems.is_empty() && switches::VERBOSE.is_on() {
            problems.push(format!("{document:#}"));
        }
        fail_on_problems(problems)
    }
}
