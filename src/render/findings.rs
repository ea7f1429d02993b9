//! Prepares findings for a page: as items with their evidence.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::finding::ObjectRef;
use crate::document::finding::{Finding, FindingKey, Location, Remedy, Severity};
use crate::document::fix::FixKind;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, capitalize_clause, format_finding_subject, format_object,
    with_period,
};
use crate::render::helm_values::STOPGAP_LABEL;

/// Maximum number of findings with the same code and severity that are shown in full.
const MAX_FULL_FINDINGS: usize = 3;

/// The displayed form of a finding, or of a group of similar findings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingItem {
    pub severity: Severity,
    /// Whether the finding was accepted, and so is excluded from the verdict.
    pub accepted: bool,
    pub code: Code,
    pub object: ObjectRef,
    /// The title, which usually names the affected object.
    pub subject: String,
    /// The position in an input file that the finding refers to.
    pub location: Option<Location>,
    /// The message to display. Empty if the page already shows it elsewhere.
    pub message: String,
    /// The finding's message, even if the page already shows it elsewhere.
    pub sentence: String,
    /// The recommended fix.
    pub remedy: Remedy,
    /// The fix in words, for a change that causes the finding and is not applied yet.
    pub correction: Option<String>,
    /// Whether the command of the fix only imitates its Helm values.
    pub is_stopgap: bool,
    /// Whether the block of its risk, or an earlier item, has the fix.
    pub repeats_fix: bool,
    pub why: String,
    /// The evidence, one statement per entry.
    pub facts: Vec<String>,
    /// The description of the code. Set only on the first item with that code.
    pub meaning: Option<&'static str>,
    /// The `explain` command for the code. Set only on the first item with that code.
    pub explain: Option<String>,
}

impl FindingItem {
    /// Creates an item that shows only a title.
    pub(crate) fn title_only(finding: &Finding, subject: String) -> Self {
        Self {
            severity: finding.severity,
            accepted: finding.accepted,
            code: finding.code,
            object: finding.object.clone(),
            correction: correction(finding),
            subject,
            location: None,
            message: String::new(),
            sentence: with_period(&finding.message),
            remedy: Remedy::default(),
            repeats_fix: false,
            is_stopgap: finding.lasting_fix().is_some(),
            why: String::new(),
            facts: Vec::new(),
            meaning: None,
            explain: None,
        }
    }

    /// Replaces a fix for the cluster with one for the change that causes the finding.
    pub(crate) fn advise_on_change(&mut self) {
        if let Some(text) = self.correction.take()
            && !self.remedy.text.is_empty()
        {
            self.remedy = Remedy { text, command: None, undo: None, ..self.remedy.clone() };
        }
    }

    /// Returns the line between the Helm values of the fix and its command, if it has both.
    pub(crate) fn command_introduction(&self) -> Option<String> {
        let remedy = &self.remedy;
        let label = if self.is_stopgap { STOPGAP_LABEL } else { "For now" };
        (remedy.values_key.is_some() && remedy.command.is_some()).then(|| format!("{label}:"))
    }

    /// Returns the lines of all commands of the fix.
    pub(crate) fn command_lines(&self) -> Vec<String> {
        self.remedy.command.iter().map(|script| script.to_string()).collect()
    }
}

/// Returns `None` if the remedy changes no cluster, and so holds for a change, too.
fn correction(finding: &Finding) -> Option<String> {
    let step = match finding.fix.as_deref() {
        Some(fix) if !fix.is_temporary => fix.describe(),
        Some(fix) if fix.kind == FixKind::LooserBudget => {
            "let that PDB allow an eviction".to_owned()
        }
        Some(_) => {
            return Some("correct the change, or use --accept if that is intended".to_owned());
        }
        None => finding.remedy.mutating_command().map(|_| finding.remedy.text.clone())?,
    };
    Some(format!("correct the change: {step}"))
}

/// Groups findings by code and severity, in order of first appearance.
fn group<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Vec<Vec<&'a Finding>> {
    let mut groups: Vec<Vec<&Finding>> = Vec::new();
    let key = |it: &Finding| (it.code, it.severity, it.accepted);
    for finding in findings {
        match groups.iter_mut().find(|group| key(group[0]) == key(finding)) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    groups
}

/// Builds the items for findings, grouped by code and severity. Only the first few of a large group
/// are shown in full.
pub(crate) fn items(
    findings: Vec<&Finding>,
    stated: &[FindingKey],
    wide: bool,
) -> Vec<FindingItem> {
    let (accepted, open): (Vec<&Finding>, Vec<&Finding>) =
        findings.into_iter().partition(|finding| finding.accepted);
    let groups = group(open.into_iter().chain(accepted));
    let mut items = Vec::new();
    let mut explained = BTreeSet::new();
    for group in groups {
        let Some(first) = group.first() else { continue };
        let shown = match group.len() {
            count if wide || first.location.is_some() => count,
            count if first.severity == Severity::Info => usize::from(count == 1),
            count => count.min(MAX_FULL_FINDINGS),
        };
        let first_index = items.len();
        items.extend(group[..shown].iter().map(|finding| finding_item(finding, stated, wide)));
        if let (true, Some(head)) =
            (wide || first.severity > Severity::Info, items.get_mut(first_index))
            && explained.insert(first.code)
        {
            head.meaning = wide.then(|| first.code.meaning());
            head.explain = Some(format!("kubectl gpustack-ha explain {}", first.code.as_str()));
        }
        if let rest @ [_, ..] = &group[shown..] {
            let objects: Vec<String> =
                rest.iter().map(|finding| format_object(&finding.object)).collect();
            let subject = match shown {
                0 => format!(
                    "{} (-o wide has {} more)",
                    finding_item(first, stated, wide).subject,
                    rest.len() - 1
                ),
                _ => {
                    format!("{} more: {}", rest.len(), abbreviated_list(&objects, MAX_LISTED_NAMES))
                }
            };
            items.push(FindingItem::title_only(first, subject));
        }
    }
    if wide { items } else { merge_by_fix(items) }
}

pub(super) fn same_fix(one: &Remedy, other: &Remedy) -> bool {
    one == other || one.command.is_some() && one.command == other.command
}

/// Merges items that share a fix into the worst one, and removes repeated explanations.
fn merge_by_fix(all: Vec<FindingItem>) -> Vec<FindingItem> {
    let mut items: Vec<FindingItem> = Vec::new();
    for mut item in all {
        // Findings with a file location stay separate, because each needs its own edit.
        let shares = !item.remedy.text.is_empty() && item.location.is_none();
        let same = |other: &&mut FindingItem| {
            // A step in words, such as "keep it", is about each object of a code separately.
            let is_own = other.code == item.code && item.remedy.command.is_none();
            shares
                && !is_own
                && other.accepted == item.accepted
                && same_fix(&other.remedy, &item.remedy)
        };
        if let Some(first) = items.iter_mut().find(same) {
            if !item.message.is_empty() && item.sentence != first.sentence {
                first.facts.push(format!(
                    "also {}: {}",
                    item.code.as_str(),
                    item.sentence.trim_end_matches('.')
                ));
            } else if item.code != first.code && item.severity == Severity::Unsafe {
                // The headline has its message, but only this line gives its code and its effect.
                let effect = item.facts.last().unwrap_or(&item.why).trim_end_matches('.');
                first.facts.push(format!("also {}: {effect}", item.code.as_str()));
            }
            continue;
        }
        if item.location.is_none() && items.iter().any(|other| other.why == item.why) {
            item.why.clear();
        }
        items.push(item);
    }
    items
}

fn finding_item(finding: &Finding, stated: &[FindingKey], wide: bool) -> FindingItem {
    let subject = format_finding_subject(finding);
    let info = finding.severity == Severity::Info;
    let title = match info {
        true if !wide && !finding.accepted && finding.location.is_none() => finding.message.clone(),
        true => format!("{subject}: {}", finding.message),
        false => subject,
    };
    let mut item = FindingItem::title_only(finding, title);
    if info && !wide {
        return item;
    }
    if !info && (wide || finding.code != Code::NotAssessed && !stated.contains(&finding.key())) {
        item.message = with_period(&capitalize_clause(&finding.message));
    }
    item.location.clone_from(&finding.location);
    item.remedy = finding.remedy.clone();
    item.why = with_period(&finding.consequence);
    item.facts = match wide {
        true => finding.evidence.clone(),
        // The "Not checked" section at the end of the page lists these.
        false if finding.code == Code::NotAssessed => Vec::new(),
        false => truncate_facts(&finding.evidence),
    };
    item
}

/// Truncates a list of facts, and ends it with the number omitted.
fn truncate_facts(facts: &[String]) -> Vec<String> {
    // A single extra fact takes no more space than the line that would count it.
    if facts.len() <= MAX_LISTED_NAMES {
        return facts.to_vec();
    }
    let more = format!("{} more (-o wide)", facts.len() + 1 - MAX_LISTED_NAMES);
    facts[..MAX_LISTED_NAMES - 1].iter().cloned().chain([more]).collect()
}
