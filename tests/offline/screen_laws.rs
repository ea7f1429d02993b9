//! Laws on the default text of every answer, held against its document.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::fields::{list, text};

const LABELS: [&str; 4] = ["unsafe", "at-risk", "unknown", "passed"];
/// The first column of each table whose rows are graded.
const HEADERS: [&str; 6] =
    ["WORKLOAD  ", "COMPONENT  ", "PDB  ", "NAMESPACE  ", "NODE  ", "STEP  "];
const INDENT: &str = "         ";

pub fn violations(document: &Value, page: &str) -> Vec<String> {
    // `stuck` has nodes instead of risks.
    if document["risks"].is_null() {
        return Vec::new();
    }
    let counts = |risk: &&Value| {
        risk["severity"] != "info"
            && risk["limit"] != true
            && risk["problems"][0]["code"] != "not-assessed"
    };
    let risks: Vec<&Value> = list(&document["risks"]).iter().filter(counts).collect();
    let blocks = blocks(page);
    let mut found = [hidden_risks(&risks, &blocks, page), borrowed_fixes(&risks, &blocks)].concat();
    found.extend(repeated_gaps(page));
    found.extend(hidden_limits(document, page));
    for table in tables(page) {
        found.extend(safe_rows_before_worse(&risks, &table));
        found.extend(second_durations(&blocks, &table));
    }
    found.into_iter().map(|violation| format!("{violation}:\n{page}")).collect()
}

/// Returns the text of each block that has a code, on one line and in lowercase.
fn blocks(page: &str) -> Vec<String> {
    let lines: Vec<&str> = page.lines().collect();
    let all =
        lines.chunk_by(|_, next| next.starts_with(INDENT)).map(|lines| one_line(&lines.join(" ")));
    all.filter(|block| {
        LABELS.iter().any(|label| block.starts_with(label))
            && block.contains(". [")
            && !block.contains("[not-assessed]")
    })
    .collect()
}

/// Every limit has a line, and an answer with a limit never says `SAFE`.
fn hidden_limits(document: &Value, page: &str) -> Option<String> {
    let limits = list(&document["risks"]).iter().filter(|risk| risk["limit"] == true).count();
    let lines = page.lines().filter(|line| line.starts_with("limit    ")).count();
    (limits != lines || limits > 0 && page.starts_with("SAFE"))
        .then(|| format!("{limits} limits have {lines} lines"))
}

fn repeated_gaps(page: &str) -> Option<String> {
    let count = page.matches("[not-assessed]").count();
    (count > 1).then(|| format!("{count} blocks say that something was not checked"))
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Every risk that counts has a block, shares one with a worse risk of its workloads, or is counted.
fn hidden_risks(risks: &[&Value], blocks: &[String], page: &str) -> Vec<String> {
    let counted = page.lines().find_map(|line| {
        line.strip_prefix("-o wide has ")?.split_once(" more risk")?.0.parse().ok()
    });
    let (stated, others): (Vec<&&Value>, Vec<&&Value>) =
        risks.iter().partition(|risk| blocks.iter().any(|block| block.contains(&effect_of(risk))));
    let is_covered = |risk: &Value| {
        let own = list(&risk["workloads"]);
        let mut others = stated.iter().map(|other| list(&other["workloads"]));
        !own.is_empty() && others.any(|other| own.iter().all(|workload| other.contains(workload)))
    };
    let hidden: Vec<&Value> =
        others.iter().filter(|risk| !is_covered(risk)).map(|risk| &risk["text"]).collect();
    if hidden.len() > counted.unwrap_or(0) {
        vec![format!("{hidden:?} is hidden")]
    } else {
        Vec::new()
    }
}

fn effect_of(risk: &Value) -> String {
    one_line(text(&risk["text"]).split(". ").next().unwrap_or_default())
}

/// The to-do of a block is the fix of the risk that it states.
fn borrowed_fixes(risks: &[&Value], blocks: &[String]) -> Vec<String> {
    let mut violations = Vec::new();
    for (statement, to_do) in blocks.iter().filter_map(|block| block.split_once(" to do: ")) {
        let is_own = risks.iter().any(|risk| {
            statement.contains(&effect_of(risk))
                && to_do.starts_with(&one_line(text(&risk["cure"]["text"])))
        });
        if !is_own {
            violations.push(format!("`{to_do}` is not the fix of `{statement}`"));
        }
    }
    violations
}

/// Checks that the other formats have each to-do of the default text, and repeat no values.
pub fn format_violations(page: &str, others: &[(&str, String)]) -> Vec<String> {
    let mut violations = Vec::new();
    let blocks = blocks(page);
    for (format, output) in others {
        let plain = letters(&without_markup(output));
        let to_dos = blocks.iter().filter_map(|block| block.split_once(" to do: "));
        for (_, to_do) in to_dos.filter(|(_, to_do)| !plain.contains(&letters(to_do))) {
            violations.push(format!("-o {format} lacks the to-do `{to_do}`:\n{output}"));
        }
    }

    for text in
        others.iter().filter(|(format, _)| *format == "wide").map(|(_, text)| &**text).chain([page])
    {
        let mut seen = BTreeSet::new();
        let paragraphs =
            text.split("\n\n").filter_map(|part| part.split_once("Values for release "));
        for (_, values) in paragraphs.filter(|(_, values)| !seen.insert(*values)) {
            violations.push(format!("these values are repeated: {values}\n{text}"));
        }
    }
    violations
}

/// Removes the tags and entities of HTML, and the escapes of GitHub and Markdown.
pub fn without_markup(output: &str) -> String {
    let mut text = output.replace("%0A", " ").replace("%25", " ");
    for entity in ["&#8203;", "&#39;", "&quot;", "&amp;", "&lt;", "&gt;"] {
        text = text.replace(entity, " ");
    }
    if !output.starts_with("<!doctype") {
        return text;
    }
    text.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect()
}

/// Returns the ASCII letters and digits, in lower case. This crate is not optimized, and iterator
/// adapters would take a twentieth of the laws' time.
pub fn letters(text: &str) -> String {
    let mut kept = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let [byte, tail @ ..] = rest {
        match byte {
            b'a'..=b'z' | b'0'..=b'9' => kept.push(*byte),
            b'A'..=b'Z' => kept.push(byte.to_ascii_lowercase()),
            _ => {}
        }
        rest = tail;
    }
    String::from_utf8(kept).expect("ASCII")
}

/// Returns the lines of each table, with its header and without the notes below its rows.
fn tables(page: &str) -> Vec<Vec<&str>> {
    let is_header = |line: &&str| HEADERS.iter().any(|first| line.starts_with(first));
    let tables = page.split("\n\n").map(|paragraph| {
        paragraph
            .lines()
            .skip_while(|line| !is_header(line))
            .filter(|line| !line.starts_with(' '))
            .collect::<Vec<_>>()
    });
    tables.filter(|table| !table.is_empty()).collect()
}

fn rows<'a>(table: &[&'a str]) -> Vec<(&'a str, &'a str)> {
    let cells = table.iter().skip(1).filter_map(|line| line.split_once("   "));
    cells
        .filter_map(|(name, rest)| Some((name.split(' ').next()?.rsplit('/').next()?, rest)))
        .collect()
}

/// No safe row is shown while a worse one is cut.
fn safe_rows_before_worse(risks: &[&Value], table: &[&str]) -> Vec<String> {
    if !table.iter().any(|line| {
        line.contains(" more ") && (line.contains("at-risk") || line.contains("unsafe"))
    }) {
        return Vec::new();
    }
    let harmed: BTreeSet<&str> = risks
        .iter()
        .flat_map(|risk| {
            list(&risk["problems"])
                .iter()
                .map(|problem| &problem["object"])
                .chain(list(&risk["workloads"]))
        })
        .map(|workload| text(&workload["name"]))
        .collect();
    rows(table)
        .into_iter()
        .filter(|(name, cells)| {
            let mut cells = cells.split("   ").map(str::trim);
            if table[0].contains("VERDICT") {
                return cells.any(|cell| cell.eq_ignore_ascii_case("safe"));
            }
            !harmed.contains(name)
                && !cells.any(|cell| {
                    harmed.contains(cell)
                        || cell.starts_with("down")
                        || cell.contains("all in zone")
                })
        })
        .map(|(name, _)| format!("{name} is safe, and displaces a worse row"))
        .collect()
}

/// Returns the durations in a text, written as in a table.
fn durations(text: &str) -> BTreeSet<String> {
    let text = format!("{} ", text.replace(['(', ')', '.', ',', '~'], " "))
        .replace(" s ", "s ")
        .replace(" min ", "m ");
    let is_duration = |word: &&str| {
        *word == "minutes"
            || word.strip_suffix(['s', 'm']).is_some_and(|number| number.parse::<u32>().is_ok())
    };
    text.split([' ', '-']).filter(is_duration).map(str::to_owned).collect()
}

/// The row of a workload and its block have the same duration.
fn second_durations(blocks: &[String], table: &[&str]) -> Vec<String> {
    let mut rows = rows(table);
    // The other durations are those of a failover, or until all replicas are back.
    rows.retain(|(_, cells)| {
        table[0].contains("DOWN FOR") || cells.contains("-> 0") || cells.contains("down for")
    });
    let mut violations = Vec::new();
    for (name, _) in &rows {
        let of_rows: BTreeSet<String> = rows
            .iter()
            .filter(|(other, _)| other == name)
            .flat_map(|(_, cells)| durations(cells))
            .collect();
        // Waiting for a provider is a second outage, which the row does not measure.
        let own_outages = blocks.iter().filter(|block| !block.contains("[dependency-outage]"));
        for effect in own_outages
            .filter_map(|block| block.split(". [").next()?.split_once(&format!(" {name} ")))
        {
            // A node or a namespace may have the same name.
            if effect.0.ends_with("namespace") || effect.1.starts_with("fail") {
                continue;
            }
            let own = durations(effect.1.split("the longest outage").next().unwrap_or_default());
            if !of_rows.is_empty() && !own.is_empty() && own.is_disjoint(&of_rows) {
                violations.push(format!("{name} is down for {own:?} and for {of_rows:?}"));
            }
        }
    }
    violations
}
