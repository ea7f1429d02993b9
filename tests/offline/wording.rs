//! Checks the text output of a command for style, and against its JSON document.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::style::banned_words_in;

/// Maximum number of words in a headline sentence or a `why`.
const MAX_SENTENCE_WORDS: usize = 25;

/// Returns the style problems of `page`, and its claims that `document` does not support.
pub fn wording_problems(document: &Value, page: &str, objects: &[Value]) -> Vec<String> {
    let head = page.split("\n\n").next().unwrap_or_default();
    let head = Vec::from_iter(head.split_whitespace()).join(" ");
    let mut problems =
        [style_problems(document, page, objects), duplicate_commands(page), empty_columns(page)]
            .concat();
    problems.extend(cross_namespace_fixes(document));
    problems.extend(crate::printed_values::problems(page));
    if text(&document["headline"]["todo"]).contains("nothing, as you accepted")
        && document["verdict"] != "safe"
    {
        problems.push(format!("false: nothing to do: {head}"));
    }
    problems.extend(foreign_labels(page));

    let claims = match text(&document["kind"]) {
        "DrainPreflight" => drain_claims(document, &head, page),
        "DrainPreflights" => each_claims(document, page),
        "DrainPlan" => plan_claims(document, page),
        "Verification" => verify_claims(document, page),
        "LeaseStatus" => {
            vec![("every lease", !head.contains("Every") || !list(&document["leases"]).is_empty())]
        }
        _ => Vec::new(),
    };
    problems.extend(
        claims
            .iter()
            .filter(|(_, holds)| !holds)
            .map(|(claim, _)| format!("false: {claim}: {head}")),
    );
    problems
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn number(value: &Value) -> usize {
    value.as_u64().and_then(|number| number.try_into().ok()).unwrap_or(0)
}

fn style_problems(document: &Value, page: &str, objects: &[Value]) -> Vec<String> {
    let findings = list(&document["findings"]);
    let fields = findings.iter().flat_map(|finding| {
        [&finding["message"], &finding["consequence"], &finding["remedy"]["text"]]
            .into_iter()
            .chain(list(&finding["evidence"]))
    });
    let words = fields.map(text).chain([page]).flat_map(banned_words_in);
    let is_name = |word: &&str| objects.iter().any(|object| object["metadata"]["name"] == *word);
    let mut problems =
        Vec::from_iter(words.filter(|word| !is_name(word)).map(|word| format!("word: {word}")));
    let remedies = findings.iter().map(|finding| text(&finding["remedy"]["text"]));
    problems.extend(
        remedies.filter(|it| it.ends_with([':', '.'])).map(|it| format!("not a clause: {it}")),
    );
    let long = |sentence: &&str| sentence.split(' ').count() > MAX_SENTENCE_WORDS;
    let whys = findings.iter().map(|finding| text(&finding["consequence"]));
    problems.extend(whys.filter(long).map(|why| format!("long why: {why}")));
    let first = ["text", "todo"].map(|line| text(&document["headline"][line]));
    let hard = |sentence: &&str| long(sentence) || sentence.contains("; ");
    let sentences = first.iter().flat_map(|line| line.split(". "));
    problems.extend(sentences.filter(hard).map(|sentence| format!("hard sentence: {sentence}")));
    problems
}

/// Reports the lines of a block that have another label than `Why` and `To do`.
fn foreign_labels(page: &str) -> Vec<String> {
    let lines = page.lines().filter_map(|line| line.strip_prefix("         ")?.split_once(": "));
    let labels = lines.map(|(label, _)| label).filter(|label| {
        label.starts_with(char::is_uppercase) && !label.contains(' ') && *label != "Why"
    });
    labels.map(|label| format!("label: {label}")).collect()
}

/// Reports fixes in a view that change a namespace other than that of their finding.
fn cross_namespace_fixes(document: &Value) -> impl Iterator<Item = String> {
    let is_view = ["Placement", "BudgetStatus", "Verification"].contains(&text(&document["kind"]));
    list(&document["findings"]).iter().filter(move |_| is_view).filter_map(|finding| {
        let command = text(&finding["remedy"]["command"]);
        let namespace = command.split_once(" -n ")?.1.split(' ').next()?;
        let foreign = namespace != finding["object"]["namespace"].as_str()?;
        foreign.then(|| format!("not a fix for {}: {command}", finding["object"]))
    })
}

/// Reports commands and fixes that are printed twice.
fn duplicate_commands(page: &str) -> Vec<String> {
    let page = page.replace(" \\\n", " ");
    let lines =
        Vec::from_iter(page.lines().map(|line| Vec::from_iter(line.split_whitespace()).join(" ")));
    let (mut seen, mut problems) = (BTreeSet::new(), Vec::new());
    for (index, line) in lines.iter().enumerate() {
        // Each node's block of commands is self-contained, so it may repeat earlier ones.
        let starts = ["To drain ", "To let the drain of ", "echo 'Work on "];
        if starts.iter().any(|start| line.starts_with(start)) {
            seen.clear();
        }
        let fix = match line.strip_prefix("fix: ") {
            Some(_) => lines[index..].iter().take(3).cloned().collect(),
            None if line.starts_with("kubectl ") && !line.ends_with('.') => line.clone(),
            None => continue,
        };
        // The same `kubectl wait` may run before and after the drain.
        if !seen.insert(fix) && !line.starts_with("kubectl wait ") {
            problems.push(format!("twice: {line}"));
        }
    }
    problems
}

fn empty_columns(page: &str) -> Vec<String> {
    let cells = |line| {
        Vec::from_iter(str::split(line, "   ").map(str::trim).filter(|cell| !cell.is_empty()))
    };
    let mut problems = Vec::new();
    for paragraph in page.split("\n\n") {
        let mut lines = paragraph.lines();
        let Some(headers) = lines.next().filter(|line| *line == line.to_uppercase()).map(cells)
        else {
            continue;
        };
        let rows = Vec::from_iter(lines.map(cells).filter(|row| row.len() > 1));
        let empty = |column: &usize| {
            rows.iter().all(|row| matches!(row.get(*column), Some(&("<none>" | "-"))))
        };
        problems.extend(
            (1..headers.len())
                .filter(empty)
                .map(|column| format!("no values: {}", headers[column])),
        );
    }
    problems
}

/// Claims in the text, each with whether the document supports it.
type Claims = Vec<(&'static str, bool)>;

/// Returns the number that precedes one of `phrases`.
fn number_before(text: &str, phrases: &[&str]) -> Option<usize> {
    phrases.iter().find_map(|phrase| {
        text.split_once(&format!(" {phrase}"))?.0.rsplit(' ').next()?.parse().ok()
    })
}

/// Returns whether a finding is a certain outage of a single replica that decides the verdict.
fn is_decisive_outage(document: &Value, finding: &Value) -> bool {
    finding["code"] == "single-replica"
        && finding["certainty"] == "certain"
        && finding["severity"] == document["verdict"]
        && finding["accepted"] == false
}

/// Returns whether the drain evicts a pod of the workload in `loss`.
fn is_evicted(evictions: &[Value], loss: &Value) -> bool {
    evictions
        .iter()
        .any(|row| row["action"] == "evict" && text(&row["pod"]).starts_with(text(&loss["name"])))
}

fn drain_claims(document: &Value, head: &str, page: &str) -> Claims {
    let first = text(&document["headline"]["text"]);
    let words = Vec::from_iter(page.split_whitespace()).join(" ");
    let (losses, plan) = (list(&document["losses"]), &document["ways"][0]);
    let evictions = list(&document["evictions"]);
    let evicted = evictions.iter().filter(|row| row["action"] == "evict").count();
    let down = |loss: &Value| loss["lowest"] == 0 || loss["after"]["least"] == 0;
    let verb =
        match (text(&document["drain"]["outcome"]), document["drain"]["certainty"] == "certain") {
            _ if document.get("provided").is_some() && first.contains(", unless a PDB") => {
                "finishes"
            }
            _ if document.get("provided").is_some() => ", provided that",
            ("unknown", _) => "Cannot tell",
            (_, false) => " may ",
            // A risk opens the answer instead.
            ("finishes", true) if document["verdict"] != "safe" => "",
            (outcome, true) => outcome,
        };
    let is_single_drain = list(&document["nodes"]).len() == 1 && document["verdict"] != "unknown";
    let headline_says = |loss: &Value, phrase: &str| {
        is_single_drain && first.contains(&format!("drained, {} {phrase}", text(&loss["name"])))
    };
    let replicas =
        |loss: &Value| format!("runs {} of {} replicas", loss["after"]["most"], loss["before"]);
    let mut fractions = head.split(' ').filter_map(|word| word.split_once('/'));
    vec![
        ("the duration", losses.iter().all(|loss| duration_agrees(loss, first))),
        (
            "what the plan keeps up",
            !words.contains("To drain now, and keep ")
                || list(&plan["downtime"]).iter().all(|down| !text(down).contains("no Ready pod")),
        ),
        (
            "what no command avoids",
            head.split_once("no command keeps ").is_none_or(|(_, rest)| {
                let name = format!(" {} (", rest.split(' ').next().unwrap_or_default());
                list(&plan["downtime"]).iter().any(|down| text(down).contains(&name))
            }),
        ),
        ("how the drain ends", first.contains(verb)),
        ("nothing is evicted", !first.contains("evicts nothing.") || evicted == 0),
        (
            "an outage comes before fewer replicas",
            !losses.iter().any(|loss| headline_says(loss, "runs "))
                || !list(&document["findings"])
                    .iter()
                    .any(|finding| is_decisive_outage(document, finding)),
        ),
        (
            "a certain outage",
            !losses.iter().any(|loss| {
                loss["before"] == 1
                    && loss["lowest"] == 0
                    && headline_says(loss, "may have no Ready pod until you")
                    && is_evicted(evictions, loss)
            }),
        ),
        (
            "pods evicted",
            !is_single_drain
                || number_before(
                    first,
                    &["pod.", "pods.", "pod of namespace", "pods of namespace"],
                )
                .filter(|_| first.contains(" evicts "))
                .is_none_or(|pods| pods == evicted),
        ),
        (
            "pods Pending",
            number_before(
                page,
                &["pods stay Pending", "pods may stay Pending", "pod stays Pending"],
            )
            .is_none_or(|pods| pods == number(&document["after"]["pendingPods"]["most"])),
        ),
        ("no workload goes down", !first.contains("No workload loses") || !losses.iter().any(down)),
        (
            "no Ready pod",
            losses.iter().all(|loss| !headline_says(loss, "has no Ready pod") || down(loss)),
        ),
        (
            "fewer replicas",
            !losses.iter().any(|loss| headline_says(loss, "runs "))
                || losses.iter().any(|loss| headline_says(loss, &replicas(loss))),
        ),
        (
            "until the uncordon",
            losses.iter().all(|loss| {
                !headline_says(loss, "has no Ready pod until you uncordon")
                    || loss["after"]["least"] == 0 && loss["afterUncordon"]["most"] != 0
            }),
        ),
        (
            "nothing goes down",
            !words.contains("nothing goes down") || list(&plan["downtime"]).is_empty(),
        ),
        (
            "a next node after a drain that finishes",
            !words.contains("you drain the next node")
                || document["drain"]["outcome"] == "finishes"
                || plan["outcome"] == "finishes",
        ),
        (
            "a replacement to wait for",
            !words.contains("wait until the replacement")
                || evictions.iter().any(|row| row["replacement"]["outcome"] == "lands"),
        ),
        (
            "no more Ready than desired",
            fractions.all(|(ready, all)| ready.parse::<u32>().ok() <= all.parse().ok()),
        ),
    ]
}

/// Returns the sentences about all events: the summary, or else the caption of the table.
fn outcome_line(page: &str) -> String {
    let mut paragraphs = page.split("\n\n");
    let opening = paragraphs.next().unwrap_or_default();
    let is_risk = opening.contains("To do: ");
    let table =
        paragraphs.find_map(|part| part.split_once("\nNODE  ").or(part.split_once("\nSTEP  ")));
    let text = if is_risk { table.map_or("", |(caption, _)| caption) } else { opening };
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn each_claims(document: &Value, page: &str) -> Claims {
    let rows = list(&document["nodes"]);
    let of_all = format!(" of {} drain{}", rows.len(), if rows.len() == 1 { "" } else { "s" });
    let first =
        outcome_line(page).replace(&of_all, "").replace(&format!(" of {} ", rows.len()), " ");
    let counts = |phrases: &[&str], predicate: &dyn Fn(&Value) -> bool| {
        number_before(&first, phrases).unwrap_or(0)
            == rows.iter().filter(|row| predicate(row)).count()
    };
    let ends = |row: &Value, outcome: &str, certainty: &str| {
        row["outcome"] == outcome && row["certainty"] == certainty
    };
    let safe = rows.iter().filter(|row| row["verdict"] == "safe").count();
    vec![
        ("drains that hang", counts(&["hang"], &|row| ends(row, "hangs", "certain"))),
        (
            "drains that may hang",
            counts(&["may hang"], &|row| {
                ends(row, "hangs", "possible") || ends(row, "finishes", "possible")
            }),
        ),
        (
            "drains that finish",
            first.contains(" finish") == rows.iter().all(|row| ends(row, "finishes", "certain"))
                || first.contains(". On "),
        ),
        ("safe drains", number_before(&first, &["are safe"]).is_none_or(|count| count == safe)),
        ("no safe drain", !first.contains("none is safe") || safe == 0),
    ]
}

fn plan_claims(document: &Value, page: &str) -> Claims {
    let (first, steps) = (&outcome_line(page), list(&document["steps"]));
    vec![
        (
            "an accepted step is not shown as safe",
            !steps.iter().any(|step| hides_acceptance(step, page)),
        ),
        ("steps", number_before(first, &["step"]).unwrap_or(0) == steps.len()),
        ("what goes wrong in any case", first.contains(text(&document["provided"]["why"]))),
    ]
}

fn verify_claims(document: &Value, page: &str) -> Claims {
    let mut failed = list(&document["checks"]).iter().filter(|check| check["state"] == "fail");
    let is_called_ok = |check: &Value| {
        let start = format!("{}   ", text(&check["component"]));
        page.lines().any(|row| row.starts_with(&start) && row.contains("   ok"))
    };
    vec![("ok only where no check fails", !failed.any(is_called_ok))]
}

/// Returns whether a duration that the first line gives for a workload is near its range.
fn duration_agrees(loss: &Value, first: &str) -> bool {
    let prefix = format!("drained, {} has no Ready pod for about ", text(&loss["name"]));
    let Some((_, rest)) = first.split_once(&prefix) else { return true };
    let mut words = rest.split([' ', '.']);
    let count: usize = words.next().and_then(|count| count.parse().ok()).unwrap_or(usize::MAX);
    let seconds = count.saturating_mul(if words.next() == Some("min") { 60 } else { 1 });
    let range = &loss["downtimeSeconds"];
    (number(&range["least"])..=number(&range["most"])).contains(&seconds)
}

fn hides_acceptance(step: &Value, page: &str) -> bool {
    let start = format!("{} ", step["number"]);
    let mut rows = page.lines().filter(|line| line.starts_with(&start));
    step["accepted"] == true && rows.any(|row| row.contains(" safe "))
}
