//! Renders `--since`: the findings that are new or resolved compared with an earlier result.

use std::collections::BTreeSet;

use serde::Serialize;

use super::blocks::{self, MAX_WHOLE_BLOCKS};
use crate::document::changes::{FindingChange, ResultDiff};
use crate::document::finding::Finding;
use crate::document::fix::FixKind;
use crate::document::phrasing::{self, pluralize, singular_or_plural, with_period};
use crate::document::statement::Statement;
use crate::render::options::PageOptions;
use crate::render::page::{Evidence, Page, Report, RiskBlock, Size};
use crate::render::pictures::Picture;
use crate::render::prometheus::Gauge;
use crate::render::style::Tint;

/// A document together with its differences from an earlier one.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(rename = "Compared"))]
pub(crate) struct DocumentWithDiff<'a, D> {
    #[serde(flatten)]
    document: &'a D,
    /// The differences from an earlier result; only with `--since`.
    changes: &'a ResultDiff,
}

impl<'a, D: Report> DocumentWithDiff<'a, D> {
    pub(crate) fn new(document: &'a D, changes: &'a ResultDiff) -> Self {
        Self { document, changes }
    }
}

impl<D: Report> Report for DocumentWithDiff<'_, D> {
    fn page(&self, options: &PageOptions) -> Page {
        let ResultDiff { new, gone, .. } = self.changes;
        let full = self.document.page(&options.with_detail(true));
        let findings = self.document.findings().unwrap_or_default();
        let mut risks = Vec::new();
        for change in new {
            let is_same = |finding: &&Finding| {
                finding.code.as_str() == change.code && finding.object == change.object
            };
            if let Some(finding) = findings.iter().find(is_same) {
                let block = block_of(finding, describe_new(change), &full, &risks, options);
                let is_whole = options.wide || risks.len() < MAX_WHOLE_BLOCKS;
                risks.push(RiskBlock {
                    size: if is_whole { Size::Block } else { Size::Line },
                    ..block
                });
            }
        }

        let gaps = full.risks.iter().filter(|risk| new.is_empty() && risk.tint == Tint::Unknown);
        risks.extend(gaps.map(|gap| with_detail(gap.clone(), options)));
        let outcome = match new.len() {
            0 if risks.is_empty() => "Nothing is new.".to_owned(),
            0 => "Nothing is new in what could be checked.".to_owned(),
            count => format!(
                "{} {} new.",
                pluralize(count, "finding"),
                singular_or_plural(count, "is", "are")
            ),
        };
        let resolved = describe_resolved(gone);
        risks.extend(resolved.iter().map(|line| RiskBlock {
            label: "resolved",
            size: Size::Line,
            ..RiskBlock::note(line)
        }));
        let limits = full.risks.iter().filter(|risk| risk.is_limit());
        risks.extend(limits.map(|limit| limit.clone().into_limit(options.wide)));

        // The gate decides on what is new, so it stands beside that.
        let gate = options.why_passed.and(full.summary.first()).cloned();
        let outage = full.label.as_ref().and_then(|label| label.outage.clone());
        let mut footer = vec![describe_baseline(self.changes)];
        if !options.wide && findings.iter().filter(|own| own.affects_verdict()).count() > new.len()
        {
            footer.push("-o wide also has the findings that are not new.".to_owned());
        }
        let mut rest = if options.wide { full.clone() } else { Page::default() };
        if let Some(Picture::Audit(overview)) = &mut rest.picture {
            overview.add_improvements(&resolved);
        }
        Page {
            title: format!("{}: changes", full.title),
            label: full.label,
            summary: [Some(outcome), gate, outage].into_iter().flatten().collect(),
            risks,
            footer: [footer, rest.footer].concat(),
            ..rest
        }
    }

    fn names(&self) -> Vec<String> {
        self.document.names()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        self.document.metrics()
    }

    fn findings(&self) -> Option<&[Finding]> {
        self.document.findings()
    }
}

/// Builds the block of a new finding, with the fix of its risk unless an earlier block has that.
fn block_of(
    finding: &Finding,
    effect: String,
    full: &Page,
    earlier: &[RiskBlock],
    options: &PageOptions,
) -> RiskBlock {
    let is_own = |own: &Evidence| own.code == finding.code && own.object == finding.object;
    let risk = full.risks.iter().find(|risk| risk.findings.iter().any(is_own));
    let mut block = RiskBlock::new(finding.severity, &Statement::new(effect));
    block.code = Some(finding.code);
    block.findings = vec![blocks::evidence(finding, options)];
    if let Some(risk) = risk {
        block.to_do.clone_from(&risk.to_do);
        if earlier.iter().all(|other| other.fix != risk.fix) {
            block.fix.clone_from(&risk.fix);
        }
    }
    if options.change.is_reviewed
        && let Some(text) = correction(finding)
    {
        block = block.with_to_do(&text);
    }
    with_detail(block, options)
}

fn with_detail(mut block: RiskBlock, options: &PageOptions) -> RiskBlock {
    if !options.wide {
        block.findings.clear();
    }
    block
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
        None if finding.remedy.changes_cluster() => finding.remedy.text.clone(),
        None => return None,
    };
    Some(format!("correct the change: {step}"))
}

fn describe_baseline(changes: &ResultDiff) -> String {
    let since = match &changes.since {
        Some(time) => format!("Compared with {time}"),
        None => "Compared with the file".to_owned(),
    };
    match changes.gone.len() {
        0 => format!("{since}."),
        1 => format!("{since}. 1 finding is resolved."),
        gone => format!("{since}. {gone} findings are resolved."),
    }
}

/// Describes a new finding, such as `gpu-3 no longer drains: …`.
fn describe_new(change: &FindingChange) -> String {
    let nodes = match (change.turned.as_slice(), change.nodes.as_slice()) {
        ([], []) => String::new(),
        ([], nodes) => format!("{}: ", phrasing::describe_nodes(nodes)),
        ([one], _) => format!("{one} no longer drains: "),
        (several, _) => format!("{} no longer drain: ", phrasing::describe_nodes(several)),
    };
    with_period(&format!("{nodes}{}", change_message(change)))
}

/// Describes each resolved risk or finding once, and names the nodes that drain again.
fn describe_resolved(gone: &[FindingChange]) -> Vec<String> {
    let mut effects: Vec<(String, BTreeSet<String>)> = Vec::new();
    for change in gone {
        let effect = change.risk.clone().unwrap_or_else(|| change_message(change));
        let turned = change.turned.iter().cloned();
        match effects.iter_mut().find(|(known, _)| *known == effect) {
            Some((_, nodes)) => nodes.extend(turned),
            None => effects.push((effect, turned.collect())),
        }
    }

    let lines = effects.into_iter().map(|(effect, nodes)| {
        let nodes: Vec<String> = nodes.into_iter().collect();
        with_period(&match nodes.as_slice() {
            [] => effect,
            [one] => format!("{effect}; {one} drains again"),
            several => format!("{effect}; {} drain again", phrasing::describe_nodes(several)),
        })
    });
    lines.collect()
}

fn change_message(change: &FindingChange) -> String {
    let message = &change.message;
    match &change.object.namespace {
        Some(namespace) => format!("{message} (namespace {namespace})"),
        None => message.clone(),
    }
}
