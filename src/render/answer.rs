//! Adds the risks of a document to its page: the first as the opening, the others as blocks, and then
//! the commands of their fixes.

use std::collections::{BTreeMap, BTreeSet};

use super::accepted::accepted_reminder;
use super::cures;
use super::findings::{self, FindingItem};
use super::helm_values::GeneratedFix;
use super::page::{Block, CURE_HEADING, Headline, Page, Prose, RISKS_HEADING};
use super::risk_block::RiskBlock;
use crate::document::accepted::BY_DESIGN;
use crate::document::audit::Problem;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::header::Header;
use crate::document::phrasing::capitalize;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, capitalize_clause, pluralize, singular_or_plural,
    with_period,
};
use crate::document::risk::{Cause, Cure, CureKind, Risk};
use crate::text::shell::shell_quote;

const BROKEN_NOW: &str = "Broken now";
/// The number of risks below the table that get a whole block without `-o wide`.
const MAX_WHOLE_BLOCKS: usize = 5;
/// The number of risks below the table that are named without `-o wide`. The rest are counted.
const MAX_BLOCKS: usize = 30;

/// The parts that all documents with risks have.
#[derive(Clone, Copy)]
pub(super) struct Answer<'a> {
    pub header: &'a Header,
    pub verdict: Verdict,
    pub findings: &'a [Finding],
    /// Worst first.
    pub risks: &'a [Risk],
}

/// Where a page has the commands for its risks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Commands {
    /// Each risk has its own.
    PerRisk,
    /// They are in one plan, or in the answer of another command.
    InPlan,
}

impl<'a> Answer<'a> {
    pub(super) fn new(header: &'a Header, findings: &'a [Finding], risks: &'a [Risk]) -> Self {
        Self { header, verdict: Verdict::from_findings(findings), findings, risks }
    }

    /// Returns the risks that count against the verdict.
    pub(super) fn counted_risks(self) -> impl Iterator<Item = &'a Risk> {
        self.risks.iter().take_while(|risk| risk.severity > Severity::Info)
    }

    pub(super) fn first_risk(self) -> Option<&'a Risk> {
        self.counted_risks().next()
    }

    /// Returns the worst risk that a change removes.
    pub(super) fn first_fixable(self) -> Option<&'a Risk> {
        self.counted_risks().find(|risk| !risk.cure.is_inevitable)
    }

    /// Builds an opening that states no risk.
    pub(super) fn open_with(self, text: impl Into<String>, wide: bool) -> Headline {
        let to_do = self.first_risk().map(|risk| risk.cure.sentence());
        Headline {
            outage: self.describe_outages(),
            code: self.first_risk().and_then(Risk::code).filter(|code| *code == Code::NotAssessed),
            ..Headline::new(self.verdict, self.findings, capitalize_clause(&text.into()))
        }
        .with_to_do(to_do.or_else(|| accepted_reminder(self.findings)))
        .with_source(self.header, wide)
    }

    /// Builds the opening from a risk.
    pub(super) fn open_with_risk(self, risk: &Risk, wide: bool) -> Headline {
        Headline {
            statement: risk.text.clone().capitalized(),
            risk: self.risks.iter().position(|other| std::ptr::eq(other, risk)),
            code: risk.code(),
            severity: risk.severity,
            stated: risk.lead().map(Finding::key).into_iter().collect(),
            counts: if risk.severity.verdict() < self.verdict {
                count_risks(self.risks)
            } else {
                None
            },
            broken: if risk.is_present() { None } else { self.name_broken() },
            ..self.open_with("", wide)
        }
        .with_to_do(risk.cure.sentence())
    }

    /// Like [`Self::open_with_risk`], below a sentence about the whole answer.
    pub(super) fn open_with_summary(
        self,
        summary: &str,
        risk: Option<&Risk>,
        wide: bool,
    ) -> Headline {
        let Some(risk) = risk else { return self.open_with(summary, wide) };
        Headline {
            summary: Some(with_period(&capitalize_clause(summary))),
            ..self.open_with_risk(risk, wide)
        }
    }

    fn name_broken(self) -> Option<Prose> {
        let problems = self.counted_risks().flat_map(|risk| &risk.problems);
        let mut seen = BTreeSet::new();
        let broken = problems
            .filter(|problem| problem.finding.is_present() && seen.insert(&problem.subject));
        let names: Vec<String> = broken.map(|problem| problem.subject.name.clone()).collect();
        (!names.is_empty()).then(|| {
            Prose::labelled(
                BROKEN_NOW,
                format!(
                    "{} (a separate risk, see below).",
                    abbreviated_sentence_list(&names, MAX_LISTED_NAMES)
                ),
            )
        })
    }

    /// Describes the first outage that a prediction does not grade, and counts the others.
    fn describe_outages(self) -> Option<Prose> {
        let (first, others) = self.header.broken_now.split_first()?;
        let mut text = format!("{first}.");
        if !others.is_empty() {
            text.push_str(&format!(" `audit` shows {}.", pluralize(others.len(), "more outage")));
        }
        Some(Prose::labelled(BROKEN_NOW, text))
    }

    /// Adds the risks that the opening does not state. With `wide`, it adds every risk and every finding.
    pub(super) fn add_risks(self, page: &mut Page, commands: Commands, wide: bool) {
        if wide {
            return self.add_risks_with_evidence(page, commands);
        }

        let stated = page.headline().and_then(|headline| headline.risk);
        // The section "Not checked" has the gaps.
        let others = self.counted_risks().enumerate().filter(|(index, risk)| {
            Some(*index) != stated && risk.code() != Some(Code::NotAssessed)
        });
        let others: Vec<&Risk> = others.map(|(_, risk)| risk).collect();
        let (named, counted) = others.split_at(others.len().min(MAX_BLOCKS));
        let (whole, short) = named.split_at(named.len().min(MAX_WHOLE_BLOCKS));
        for risk in whole {
            page.add_section(RISKS_HEADING, [Block::Risk(block(risk, commands))]);
        }
        page.add_section(
            RISKS_HEADING,
            short.iter().map(|risk| Block::Risk(RiskBlock::abbreviated(risk))),
        );
        if !counted.is_empty() {
            page.add_section(
                RISKS_HEADING,
                [Prose::text(format!("-o wide has {}.", pluralize(counted.len(), "more risk")))
                    .into()],
            );
        }
    }

    fn add_risks_with_evidence(self, page: &mut Page, commands: Commands) {
        // The findings of the document have their final remedies, unlike the copies in its risks.
        let mut left: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (index, finding) in
            self.findings.iter().enumerate().rev().filter(|(_, finding)| !finding.accepted)
        {
            left.entry((finding.code, &finding.object, &finding.message)).or_default().push(index);
        }
        let mut unlisted: Vec<Option<&Finding>> = self.findings.iter().map(Some).collect();
        for risk in self.risks {
            let own = risk.problems.iter().filter_map(|problem| {
                let index =
                    left.get_mut(&(problem.code, &problem.object, &problem.message))?.pop()?;
                unlisted[index].take()
            });
            let mut items = findings::items(own.collect(), &[], true);
            let mut blocks = vec![Block::Risk(block(risk, commands))];
            if commands == Commands::PerRisk {
                blocks.extend(cures::blocks(&risk.cure, true));
            } else {
                blocks.extend(
                    risk.cure
                        .other_steps
                        .iter()
                        .map(|step| Prose::text(with_period(&capitalize(step))).into()),
                );
            }
            if matches!(risk.severity, Severity::AtRisk | Severity::Unsafe) {
                blocks.extend(accept_flags("To accept this risk, add", [risk]));
            }
            mark_repeated_fixes(&mut items, &risk.cure, commands);
            blocks.push(Block::Findings(items));
            page.add_section(RISKS_HEADING, blocks);
        }
        page.add_findings(unlisted.into_iter().flatten(), true);

        let mut explained = BTreeSet::new();
        for item in page.finding_items_mut().filter(|item| !explained.insert(item.code)) {
            (item.meaning, item.explain) = (None, None);
        }
    }

    /// Adds the commands or values of the first risk, of the first that can be fixed, and of GPUStack's release.
    pub(super) fn add_fixes(self, page: &mut Page) {
        let fixable = self.first_fixable();
        let mut has_more = false;
        let mut shown = Vec::new();
        for (index, risk) in self.risks.iter().enumerate() {
            let cure = risk.cure.whole_release.as_deref().unwrap_or(&risk.cure);
            if index > 0 && Some(risk) != fixable && !cure.is_whole_release {
                let is_covered = !cure.values.is_empty()
                    && cure.values.iter().all(|value| shown.contains(&value));
                has_more |= risk.severity > Severity::Info && cure.can_be_pasted() && !is_covered;
                continue;
            }
            shown.extend(&cure.values);
            let subject = match risk.workloads.first() {
                _ if risk.code() == Some(Code::NotAssessed) => "the gaps in the input".to_owned(),
                _ if risk.cure.whole_release.is_some() => {
                    "several risks of GPUStack together".to_owned()
                }
                Some(workload) if index > 0 => format!("the risk of {}", workload.name),
                _ if index > 0 => format!("the risk {}", risk.code().map_or("", Code::as_str)),
                _ if self.counted_risks().count() > 1 => "the first risk".to_owned(),
                _ => String::new(),
            };
            add_fix(page, &subject, cure, self.describe_upgrade());
        }
        page.add_section(
            "",
            has_more.then(|| Prose::text("-o wide has the commands for each risk.").into()),
        );
    }

    /// Says which risks the upgrade with the values of `values generate` fixes.
    fn describe_upgrade(self) -> String {
        let is_fixed =
            |risk: &&Risk| risk.cure.is_generated() && risk.cure.beside_generated.is_none();
        let (fixed, all) =
            (self.counted_risks().filter(is_fixed).count(), self.counted_risks().count());
        match (fixed, all) {
            (_, 0) => "A Helm upgrade fixes this".to_owned(),
            (0, _) => "A Helm upgrade fixes the components of GPUStack".to_owned(),
            (1, 1) => "A Helm upgrade fixes this risk".to_owned(),
            (2, 2) => "A Helm upgrade fixes both risks".to_owned(),
            _ if fixed == all => format!("A Helm upgrade fixes these {all} risks"),
            _ => format!("A Helm upgrade fixes {fixed} of these {all} risks"),
        }
    }

    /// Adds the flags that accept exactly the risks that no change removes, if one opens the answer.
    pub(super) fn add_accept_flags(self, page: &mut Page) {
        if self.first_risk().is_some_and(|risk| risk.cure.is_inevitable) {
            let inevitable = self.counted_risks().filter(|risk| risk.cure.is_inevitable);
            page.add_section(
                CURE_HEADING,
                accept_flags("To accept what no change removes, add", inevitable),
            );
        }
    }
}

/// Adds the commands or values of a fix. `subject` says what it is for, unless that is obvious.
/// `upgrade` introduces `values generate`, if that writes the values.
pub(super) fn add_fix(page: &mut Page, subject: &str, cure: &Cure, upgrade: String) {
    let mut blocks = cures::blocks(cure, false);
    match blocks.first_mut() {
        Some(Block::Command { label, .. }) if label.is_empty() => {
            *label = format!("To fix {}", if subject.is_empty() { "it" } else { subject })
        }
        Some(Block::Command { label, .. }) if !subject.is_empty() => {
            *label = format!("To investigate {subject}")
        }
        Some(Block::Values(_)) if !subject.is_empty() => {
            blocks.insert(0, Prose::text(format!("A Helm upgrade fixes {subject}.")).into())
        }
        Some(Block::Prose(prose)) if !subject.is_empty() => prose.label = format!("For {subject}"),
        _ => {}
    }
    page.add_cure(blocks, GeneratedFix::of_cure(upgrade, cure));
}

fn block(risk: &Risk, commands: Commands) -> RiskBlock {
    let cure = &risk.cure;
    let to_do = match (commands, cure.kind) {
        (Commands::InPlan, CureKind::Proven) if cure.is_whole_plan => {
            "follow the plan below, which prevents this".to_owned()
        }
        (Commands::InPlan, CureKind::Manual)
            if risk.problems.iter().any(|problem| problem.code == Code::HostPortCollision) =>
        {
            [std::slice::from_ref(&cure.text), &cure.costs].concat().join(". ")
        }
        _ if !cure.other_steps.is_empty() && risk.cause != Cause::NeedsFencing => {
            format!("{}. -o wide has the details for each workload", cure.text)
        }
        _ => cure.text.clone(),
    };
    RiskBlock::of_risk(risk, &to_do)
}

fn mark_repeated_fixes(items: &mut [FindingItem], cure: &Cure, commands: Commands) {
    let has_commands =
        commands == Commands::PerRisk && (cure.shown.is_some() || !cure.releases.is_empty());
    let mut seen = BTreeSet::new();
    for item in items {
        let remedy = &item.remedy;
        let is_only_text = remedy.command.is_none() && remedy.values_key.is_none();
        let is_to_do = remedy.text == cure.text && (has_commands || is_only_text);
        let is_new = seen.insert((remedy.text.clone(), item.command_lines()));
        item.repeats_fix = is_to_do || !is_new || has_commands && cure.kind != CureKind::Manual;
    }
}

fn accept_flags<'r>(label: &str, risks: impl IntoIterator<Item = &'r Risk>) -> Option<Block> {
    let mut rules = BTreeSet::new();
    for Problem { code, object, finding, .. } in risks.into_iter().flat_map(|risk| &risk.problems) {
        rules.insert(match &object.namespace {
            _ if finding.cause == Some(Cause::WorkerRollout) => BY_DESIGN.to_owned(),
            Some(namespace) => format!("{}={namespace}/{}", code.as_str(), object.name),
            None => format!("{}={}", code.as_str(), object.name),
        });
    }
    let flags: Vec<String> =
        rules.iter().map(|rule| shell_quote(&format!("--accept={rule}"))).collect();
    (!flags.is_empty())
        .then(|| Block::Command { label: label.to_owned(), command: flags.join(" ") })
}

/// Explains an `unsafe` verdict above a milder first risk.
fn count_risks(risks: &[Risk]) -> Option<String> {
    let broken = risks.iter().filter(|risk| risk.is_present()).count();
    let count = risks.iter().filter(|risk| risk.severity == Severity::Unsafe).count();
    let are_unsafe =
        format!("{} {} unsafe", pluralize(count, "risk"), singular_or_plural(count, "is", "are"));
    let first = match risks.first()?.problems.first()? {
        problem if problem.stops_asked_drain => "What blocks the drain is listed first.",
        problem if problem.platform.is_some() => "An outage of GPUStack is always listed first.",
        problem if problem.finding.harm.class.is_data_loss() => "Lost data is always listed first.",
        _ => "",
    };
    match (broken, count) {
        (_, 0) => None,
        (0, _) => Some(format!("{are_unsafe}. {first}")),
        _ => Some(format!(
            "{} {} broken now, and {are_unsafe}.",
            pluralize(broken, "thing"),
            singular_or_plural(broken, "is", "are")
        )),
    }
}
