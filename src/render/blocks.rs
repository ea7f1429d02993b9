//! Turns the risks and the notes of an answer into blocks.

use std::collections::{BTreeMap, BTreeSet};

use crate::document::accepted::BY_DESIGN;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::document::harm::HarmClass;
use crate::document::phrasing::{format_finding_subject, with_period};
use crate::document::risk::{Cause, Cure, CureKind, Risk};
use crate::document::statement::Statement;
use crate::text::shell::shell_quote;

use super::answer::Answer;
use super::options::PageOptions;
use super::page::{Evidence, RiskBlock, Size, Step};
use super::steps::{Fixes, chain};
use super::style::Tint;

/// The number of risks that get a whole block without `-o wide`.
pub(super) const MAX_WHOLE_BLOCKS: usize = 5;

/// The number of risks that are named without `-o wide`. The rest are counted.
const MAX_NAMED_RISKS: usize = 30;

/// The number of notes that are named without `-o wide`.
const MAX_NAMED_NOTES: usize = 5;

/// The number of workloads from which flags are shorter to review than annotations.
const MAX_ANNOTATIONS: usize = 8;

/// The risks of one block.
pub(super) struct Group<'a> {
    pub risk: &'a Risk,
    /// The milder risks that its workloads have for the same cause.
    covered: Vec<&'a Risk>,
}

impl<'a> Group<'a> {
    pub(super) fn problems(&self) -> impl Iterator<Item = &'a Problem> {
        std::iter::once(self.risk)
            .chain(self.covered.iter().copied())
            .flat_map(|risk| &risk.problems)
    }

    /// Returns whether it gets a whole block wherever it stands.
    pub(super) fn is_urgent(&self) -> bool {
        self.problems().any(|problem| {
            let finding = &problem.finding;
            problem.platform.is_some() && !finding.stays_up
                || problem.rank().class == HarmClass::DataLoss
        })
    }

    /// Returns whether the block also stands for a later risk, which has no fix of its own.
    fn covers(&self, later: &Risk) -> bool {
        let risk = self.risk;
        // The footer has the gaps that the block does not name.
        if [risk, later].iter().all(|risk| risk.code() == Some(Code::NotAssessed)) {
            return true;
        }
        let lacks_node = |cause| matches!(cause, Cause::NoRoom | Cause::VolumePinned);
        let has_same_cause = lacks_node(risk.cause) && lacks_node(later.cause)
            || risk.cause == Cause::NeedsFencing && later.code() == Some(Code::BelowHaReplicas);
        has_same_cause
            && later.severity <= risk.severity
            && later.cure.kind == CureKind::Manual
            && !later.cure.can_be_pasted()
            && !later.workloads.is_empty()
            && later.workloads.iter().all(|workload| risk.workloads.contains(workload))
    }

    fn statement(&self) -> Statement {
        let mut statement = self.risk.text.clone();
        for later in &self.covered {
            let event = match later.problems.first().map(|problem| problem.event) {
                event if event == self.risk.problems.first().map(|lead| lead.event) => continue,
                Some(EventKind::Drain) => "A drain",
                Some(EventKind::Rollout) => "A rollout",
                Some(EventKind::NodeFailure) => "A node's failure",
                Some(EventKind::CurrentState) | None => continue,
            };
            let severity = later.severity.as_str();
            statement =
                statement.and_then(vec![format!("{event} is {severity} for the same reason")]);
        }
        statement
    }
}

impl<'a> Answer<'a> {
    /// Groups the risks that count, so that a workload has one block for one cause.
    pub(super) fn groups(self) -> Vec<Group<'a>> {
        let mut groups: Vec<Group<'a>> = Vec::new();
        for risk in self.counted_risks() {
            match groups.iter_mut().find(|group| group.covers(risk)) {
                Some(group) => group.covered.push(risk),
                None => groups.push(Group { risk, covered: Vec::new() }),
            }
        }
        groups
    }

    /// Returns a block for each risk and each limit, and then the notes. Without `-o wide`, those are
    /// the accepted risks, what is broken now, and the findings that `is_shown` selects.
    pub(super) fn blocks(self, is_shown: impl Fn(&Finding) -> bool) -> Vec<RiskBlock> {
        let mut fixes = Fixes::new(self.options);
        let mut blocks = self.risk_blocks(&mut fixes, |index, group| match index {
            _ if index < MAX_WHOLE_BLOCKS || group.is_urgent() => Size::Block,
            ..MAX_NAMED_RISKS => Size::Line,
            _ => Size::Counted,
        });
        blocks.extend(self.limit_blocks(&mut fixes));
        blocks.extend(self.note_blocks(&mut fixes, is_shown));
        blocks
    }

    pub(super) fn limit_blocks(self, fixes: &mut Fixes<'_>) -> Vec<RiskBlock> {
        let groups = self.limits.iter().map(|risk| Group { risk, covered: Vec::new() });
        groups.map(|group| self.block(&group, fixes).into_limit(self.options.wide)).collect()
    }

    pub(super) fn risk_blocks(
        self,
        fixes: &mut Fixes<'_>,
        mut size_of: impl FnMut(usize, &Group<'_>) -> Size,
    ) -> Vec<RiskBlock> {
        let mut blocks = Vec::new();
        for (index, group) in self.groups().iter().enumerate() {
            let size = if self.options.wide { Size::Block } else { size_of(index, group) };
            let mut block = RiskBlock { size, ..self.block(group, fixes) };
            // Rejected requests do not say whose risk it is.
            if size == Size::Line
                && block.code == Some(Code::WebhookUnserved)
                && let Some(problem) = group.problems().next()
            {
                let owner = &problem.subject.name;
                block.effect = format!("{} The webhook belongs to {owner}.", block.effect);
            }
            blocks.push(block);
        }
        blocks
    }

    fn block(self, group: &Group<'_>, fixes: &mut Fixes<'_>) -> RiskBlock {
        let (risk, mut statement) = (group.risk, group.statement());
        if risk.code() == Some(Code::NotAssessed) {
            statement = self.describe_unknown().unwrap_or(statement);
        }
        let names = group
            .problems()
            .flat_map(|problem| problem.finding.names().chain([problem.subject.name.as_str()]));
        let block = RiskBlock::new(risk.severity, &statement).about(names);
        let block = RiskBlock { code: risk.code(), ..block };
        let mut to_do = risk.cure.text.clone();
        if !risk.cure.other_steps.is_empty() && !risk.cure.is_inevitable {
            to_do.push_str(". -o wide has the steps for the others");
        }
        let mut block = block.with_to_do(&to_do);
        if self.options.wide {
            let findings = group.problems().map(|problem| &*problem.finding);
            block.findings = findings.map(|finding| evidence(finding, self.options)).collect();
            block.fix = fixes.of_cure(&risk.cure, "it");
            block.fix.extend(fixes.remarks(&risk.cure, &group.covered));
            // What is broken now needs its repair. A flag in a gate would outlast the incident.
            if matches!(risk.severity, Severity::AtRisk | Severity::Unsafe) && !risk.is_present() {
                block.acceptance = accept_flags("To accept this risk, add", group.problems());
            }
        }
        block
    }

    pub(super) fn note_blocks(
        self,
        fixes: &mut Fixes<'_>,
        is_shown: impl Fn(&Finding) -> bool,
    ) -> Vec<RiskBlock> {
        let wide = self.options.wide;
        let is_shown = |finding: &Finding| finding.code == Code::ClockSkewed || is_shown(finding);
        let mut blocks = Vec::new();
        for risk in self.risks.iter().filter(|risk| risk.severity == Severity::Info) {
            if wide || risk.lead().is_some_and(&is_shown) {
                blocks.push(self.block(&Group { risk, covered: Vec::new() }, fixes));
            }
        }

        let mut accepted = BTreeSet::new();
        for finding in self.findings_without_risk() {
            let is_named =
                finding.severity > Severity::Info || finding.is_present() || is_shown(finding);
            if wide || is_named {
                let mut block = finding_block(finding, fixes, self.options);
                // The worst finding of an accepted risk stands for the others.
                if let (false, true, Some(hazard)) = (wide, finding.accepted, &finding.hazard)
                    && !accepted.insert(hazard)
                {
                    block.size = Size::Counted;
                }
                blocks.push(block);
            }
        }
        if !wide
            && blocks.iter().filter(|block| block.size != Size::Counted).count()
                > MAX_NAMED_NOTES + 1
        {
            let notes = blocks
                .iter_mut()
                .filter(|block| block.tint == Tint::Faint && block.size != Size::Counted);
            notes.skip(MAX_NAMED_NOTES).for_each(|note| note.size = Size::Counted);
        }
        blocks
    }

    /// Returns the findings that are in no risk, worst first.
    fn findings_without_risk(self) -> Vec<&'a Finding> {
        let mut in_risks: BTreeMap<_, usize> = BTreeMap::new();
        for problem in self.risks.iter().chain(self.limits).flat_map(|risk| &risk.problems) {
            *in_risks.entry((problem.code, &problem.object, &problem.message)).or_default() += 1;
        }
        let mut findings: Vec<&Finding> = self.findings.iter().collect();
        findings.retain(|finding| {
            match in_risks.get_mut(&(finding.code, &finding.object, &finding.message)) {
                Some(count @ 1..) if !finding.accepted || finding.limit.is_some() => {
                    *count -= 1;
                    false
                }
                _ => true,
            }
        });
        findings.sort_by_key(|finding| {
            std::cmp::Reverse((finding.affects_verdict(), finding.severity))
        });
        findings
    }

    /// Returns the steps that accept exactly the risks that no change removes, if one opens the answer.
    pub(super) fn accept_steps(self) -> Vec<Step> {
        if self.options.wide || !self.first_risk().is_some_and(|risk| risk.cure.is_inevitable) {
            return Vec::new();
        }
        let inevitable = self.counted_risks().filter(|risk| risk.cure.is_inevitable);
        let mut commands = Vec::new();
        for command in inevitable.clone().flat_map(|risk| &risk.cure.annotations) {
            if !commands.contains(command) {
                commands.push(command.clone());
            }
        }
        // A change under review cannot rely on a command for the cluster.
        if commands.len() > MAX_ANNOTATIONS || self.options.change.is_reviewed {
            commands.clear();
        }

        let mut steps = Vec::new();
        let mut heading = "To accept what no change removes, add";
        if !commands.is_empty() {
            let note = "Every check then accepts them, and so do drains".to_owned();
            let step =
                Step::new("To accept the outages that end by themselves", chain(&commands, None));
            steps.push(step.with_notes([note]));
            heading = "To accept the rest of what no change removes, add";
        }
        let rest =
            inevitable.filter(|risk| commands.is_empty() || risk.cure.annotations.is_empty());
        steps.extend(accept_flags(heading, rest.flat_map(|risk| &risk.problems)));
        steps
    }
}

/// Builds the block of a finding that is in no risk. One that does not count is a single line.
pub(super) fn finding_block(
    finding: &Finding,
    fixes: &mut Fixes<'_>,
    options: &PageOptions,
) -> RiskBlock {
    let severity = if finding.accepted { Severity::Info } else { finding.severity };
    let occasion = if finding.accepted { finding.occasion.as_str() } else { "" };
    let statement = Statement::new(format!("{occasion}{}", finding.message));
    let mut block = RiskBlock::new(severity, &statement).about(finding.names());
    block.code = Some(finding.code);
    if finding.accepted && finding.severity > Severity::Info {
        block.label = "accepted";
    }
    if options.wide {
        block.findings = vec![evidence(finding, options)];
        block.fix = fixes.of_cure(&Cure::from_remedy(finding, &finding.remedy), "it");
    } else if severity == Severity::Info {
        block.size = Size::Line;
    }
    block.with_to_do(&finding.remedy.text)
}

pub(super) fn evidence(finding: &Finding, options: &PageOptions) -> Evidence {
    let consequence = (!finding.consequence.is_empty()).then(|| finding.consequence.clone());
    Evidence {
        code: finding.code,
        severity: if finding.affects_verdict() { finding.severity } else { Severity::Info },
        object: finding.object.clone(),
        subject: format_finding_subject(finding),
        message: with_period(&finding.message),
        facts: consequence.into_iter().chain(finding.evidence.iter().cloned()).collect(),
        location: finding.location.clone().or_else(|| options.change.locate(&finding.object)),
    }
}

fn accept_flags<'p>(heading: &str, problems: impl Iterator<Item = &'p Problem>) -> Option<Step> {
    let mut rules = BTreeSet::new();
    for Problem { code, object, finding, .. } in problems {
        rules.insert(match &object.namespace {
            _ if finding.cause == Some(Cause::WorkerRollout) => BY_DESIGN.to_owned(),
            Some(namespace) => format!("{}={namespace}/{}", code.as_str(), object.name),
            None => format!("{}={}", code.as_str(), object.name),
        });
    }
    let flags: Vec<String> =
        rules.iter().map(|rule| shell_quote(&format!("--accept={rule}"))).collect();
    (!flags.is_empty()).then(|| Step::new(heading, [flags.join(" ")]))
}
