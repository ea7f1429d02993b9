//! Selects and labels the steps of cures.

use crate::document::action::{PlanAction, PlanCommand};
use crate::document::codes::Code;
use crate::document::cure_step::{CureStep, Generate, StepRole};
use crate::document::finding::Severity;
use crate::document::helm_values::{HelmSetting, ReleaseValues};
use crate::document::phrasing::{abbreviated_sentence_list, pluralize};
use crate::document::risk::{Cure, Risk};
use crate::document::script::Script;
use crate::document::stuck::FailedNode;
use crate::text::split_chain;

use super::answer::Answer;
use super::options::PageOptions;
use super::page::Step;

/// The number of commands of a cure that are shown without `-o wide`.
const MAX_COMMANDS: usize = 4;

/// The heading of commands that only show objects.
const DETAILS: &str = "To see the details";

/// Builds the steps of one page, which prints no values and no commands twice.
pub(super) struct Fixes<'a> {
    options: &'a PageOptions,
    settings: Vec<HelmSetting>,
    values: Vec<ReleaseValues>,
    scripts: Vec<Script>,
}

impl<'a> Fixes<'a> {
    pub(super) fn new(options: &'a PageOptions) -> Self {
        let (settings, values, scripts) = Default::default();
        Self { options, settings, values, scripts }
    }

    /// Returns whether the page prints `values generate` instead of the values that it writes.
    fn offers_generate(&self) -> bool {
        !self.options.wide && self.options.generate_args.is_some()
    }

    fn shows(&self, step: &CureStep) -> bool {
        match (&step.role, step.generate) {
            (StepRole::Generate, _) => self.options.generate_args.is_none(),
            (StepRole::Stopgap, _) if !self.options.wide => false,
            (_, Generate::Unrelated) => true,
            (_, Generate::Replaces) => !self.offers_generate(),
            (_, Generate::Leaves) => self.offers_generate(),
        }
    }

    /// Returns the steps of a cure. `subject` says what it fixes.
    pub(super) fn of_cure(&mut self, cure: &Cure, subject: &str) -> Vec<Step> {
        let cure = match &cure.whole_release {
            Some(whole) if self.options.generate_args.is_none() => whole,
            _ => cure,
        };
        let subject = if cure.is_whole_release() { "the components of GPUStack" } else { subject };

        let mut steps = Vec::new();
        for step in &cure.steps {
            match &step.role {
                _ if !self.shows(step) => {}
                StepRole::Now => steps.extend(self.commands(step, format!("To fix {subject}"))),
                StepRole::AfterDrain => {
                    steps.extend(self.commands(step, "After the drain".to_owned()));
                }
                StepRole::Upgrade | StepRole::WholeRelease => {
                    steps.extend(self.values(step, format!("A Helm upgrade fixes {subject}")));
                }
                // An earlier risk has printed the values.
                StepRole::Stopgap if steps.is_empty() => {}
                StepRole::Stopgap => {
                    steps.extend(self.commands(step, "Or, as a stopgap".to_owned()))
                }
                StepRole::Lasting(text) => {
                    steps.extend(self.values(step, format!("For a lasting fix, {text}")));
                }
                StepRole::Generate => {
                    steps.push(Step::new("`values generate` writes the Helm values for that", []));
                }
            }
        }
        steps
    }

    /// Returns what a risk's cure says besides its to-do and its steps.
    pub(super) fn remarks(&self, cure: &Cure, covered: &[&Risk]) -> Option<Step> {
        let others = covered.iter().map(|risk| &risk.cure.text);
        let mut notes: Vec<String> = cure.other_steps.iter().chain(others).cloned().collect();
        for step in &cure.steps {
            if step.role == StepRole::Now && step.script.is_none() && self.shows(step) {
                notes.extend_from_slice(&step.costs);
            }
        }
        (!notes.is_empty()).then(|| Step::default().with_notes(notes))
    }

    fn commands(&mut self, step: &CureStep, heading: String) -> Vec<Step> {
        let Some(script) = &step.script else { return Vec::new() };
        let count = script.commands().len();
        if !self.options.wide && count > MAX_COMMANDS {
            let heading = format!("{heading}, run the {count} commands that -o wide prints");
            return vec![Step::new(heading, []).with_notes(step.costs.clone())];
        }
        if self.new_commands(step).is_empty() {
            return Vec::new();
        }
        let heading = if script.is_read_only() { DETAILS.to_owned() } else { heading };
        command_steps(heading, step)
    }

    fn new_commands(&mut self, step: &CureStep) -> Vec<String> {
        let Some(script) = step.script.as_ref().filter(|script| !self.scripts.contains(script))
        else {
            return Vec::new();
        };
        if self.options.change.is_reviewed && !script.is_read_only() {
            return Vec::new();
        }
        self.scripts.push(script.clone());
        chain(script.commands(), None)
    }

    fn values(&mut self, step: &CureStep, heading: String) -> Option<Step> {
        if self.has_printed(&step.values) {
            return None;
        }
        self.settings.extend_from_slice(&step.values);
        let mut values = ReleaseValues::merge(&step.values);
        values.retain(|own| !self.values.contains(own));
        if values.is_empty() {
            return None;
        }
        self.values.extend_from_slice(&values);
        let commands = self.new_commands(step);
        Some(Step { values, ..Step::new(heading, commands) }.with_notes(step.costs.clone()))
    }

    fn has_printed(&self, settings: &[HelmSetting]) -> bool {
        !settings.is_empty() && settings.iter().all(|own| self.settings.contains(own))
    }
}

impl Answer<'_> {
    /// Returns the fixes of the risks that `is_chosen` selects by their position, and a hint if that
    /// omits some. With `-o wide`, the blocks have them.
    pub(super) fn fix_steps(
        self,
        is_chosen: impl Fn(usize, &Risk) -> bool,
    ) -> (Vec<Step>, Option<String>) {
        let (mut fixes, mut steps, mut has_more) = (Fixes::new(self.options), Vec::new(), false);
        let risks = if self.options.wide { &[] } else { self.risks };
        for (index, risk) in risks.iter().enumerate() {
            let cure = &risk.cure;
            let covers_release = cure.is_whole_release() || cure.whole_release.is_some();
            if !is_chosen(index, risk) && !covers_release {
                let is_covered = fixes.has_printed(&cure.values)
                    || fixes.offers_generate() && cure.is_generated();
                has_more |= risk.severity > Severity::Info && cure.can_be_pasted() && !is_covered;
                continue;
            }
            let mut own = fixes.of_cure(cure, &self.name_risk(index, risk));
            if let (Some(Code::NotAssessed), Some(first)) = (risk.code(), own.first_mut()) {
                "To check again".clone_into(&mut first.heading);
            }
            if let (1.., Some(first), Some(lead)) = (index, own.first_mut(), risk.problems.first())
                && first.heading == DETAILS
            {
                first.heading = format!("{DETAILS} of {}", lead.subject.name);
            }
            steps.extend(own);
        }

        steps.extend(self.upgrade_step());
        let hint = "-o wide has the commands for each risk";
        (steps, has_more.then(|| hint.to_owned()))
    }

    /// Names a risk in the heading of its fix.
    fn name_risk(self, index: usize, risk: &Risk) -> String {
        let code = risk.code().map_or("", Code::as_str);
        let first = risk.workloads.first();
        let names: Vec<String> = risk.workloads.iter().map(|own| own.name.clone()).collect();
        let names = abbreviated_sentence_list(&names, 1);
        let own_risks = self
            .counted_risks()
            .filter(|other| other.workloads.iter().any(|own| Some(own) == first));
        match self.counted_risks().count() {
            // No block states a note, so nothing says what "it" is.
            0 if let Some(first) = first => first.name.clone(),
            0 | 1 => "it".to_owned(),
            _ if index == 0 => "the first risk".to_owned(),
            _ if first.is_none() => format!("the risk {code}"),
            _ if own_risks.count() > 1 => format!("the risk {code} of {names}"),
            _ => format!("the risk of {names}"),
        }
    }

    /// Like [`Self::fix_steps`], for the first risk and the first that a change removes.
    pub(super) fn first_fixes(self) -> (Vec<Step>, Option<String>) {
        let fixable = self.counted_risks().position(|risk| !risk.cure.is_inevitable);
        self.fix_steps(|index, _| index == 0 || Some(index) == fixable)
    }

    /// Points to `values generate`, if that fixes a risk.
    pub(super) fn upgrade_step(self) -> Option<Step> {
        if !self.risks.iter().any(|risk| risk.cure.is_generated()) {
            return None;
        }
        let groups = self.groups();
        let fixed = groups.iter().filter(|group| group.risk.cure.is_only_generated()).count();
        let risks = match (fixed, groups.len()) {
            (0, _) => "the components of GPUStack".to_owned(),
            (1, 1) => "this risk".to_owned(),
            (2, 2) => "both risks".to_owned(),
            (_, all) if fixed == all => format!("these {all} risks"),
            (_, all) => format!("{fixed} of these {all} risks"),
        };
        generate_step(&format!("fixes {risks}"), self.options)
    }
}

/// Returns the commands of a step with their costs, and then their undo.
pub(super) fn command_steps(heading: String, step: &CureStep) -> Vec<Step> {
    let commands = step.script.iter().flat_map(|script| chain(script.commands(), None));
    let mut steps = vec![Step::new(heading, commands).with_notes(step.costs.clone())];
    steps.extend(step.undo.as_ref().and_then(|undo| undo_step(WORK_IS_DONE, undo.commands())));
    steps
}

/// Builds the step `values generate`, unless that cannot see the same cluster. `effect` says what
/// the upgrade does.
pub(super) fn generate_step(effect: &str, options: &PageOptions) -> Option<Step> {
    let args: String =
        options.generate_args.as_ref()?.iter().map(|arg| format!(" {arg}")).collect();
    Some(Step::new(
        format!("A Helm upgrade {effect}. To write its values, and see what it restarts"),
        [format!("kubectl gpustack-ha values generate -O ha.yaml{args}")],
    ))
}

/// Joins commands with `&&`, because a shell otherwise continues a pasted block after a failure.
pub(super) fn chain(commands: &[PlanCommand], drain: Option<&String>) -> Vec<String> {
    let lines = commands.iter().map(|command| (command.to_string(), command.is_manual()));
    // The drain of several nodes is a chain itself.
    let drains = drain.into_iter().flat_map(|line| split_chain(line));
    let lines: Vec<_> = lines.chain(drains.map(|line| (line, false))).collect();
    let last = lines.iter().rposition(|(_, is_manual)| !is_manual);
    let joined = lines.into_iter().enumerate().map(|(index, (line, is_manual))| {
        if is_manual || Some(index) == last { line } else { format!("{line} &&") }
    });
    joined.collect()
}

/// The heading of the commands that end a maintenance.
pub(super) const WORK_IS_DONE: &str = "When the work is done";

pub(super) fn undo_step(heading: &str, commands: &[PlanCommand]) -> Option<Step> {
    let (manual, commands): (Vec<PlanCommand>, Vec<PlanCommand>) =
        commands.iter().cloned().partition(PlanCommand::is_manual);
    let lines = chain(&[commands, manual].concat(), None);
    (!lines.is_empty()).then(|| Step { is_undo: true, ..Step::new(heading, lines) })
}

/// Lists the steps for a node that has already failed.
pub(super) fn release_steps(nodes: &[FailedNode], wide: bool) -> Vec<Step> {
    const MAX_NODES: usize = 2;

    let mut all: Vec<Vec<Step>> = Vec::new();
    for node in nodes {
        let when = format!("To release the pods of {}", node.node);
        all.push(emergency_steps(&when, &node.emergency_steps, &node.after_repair));
    }
    all.retain(|steps| !steps.is_empty());
    if !wide && all.len() > MAX_NODES {
        let more = pluralize(all.len() - 1, "more node");
        all.truncate(1);
        all[0][0].notes.push(format!("-o wide has these steps for {more}."));
    }
    all.into_iter().flatten().collect()
}

/// Lists the steps for a failed node after the words `when`, and then those for after its repair.
pub(super) fn emergency_steps(
    when: &str,
    steps: &[PlanCommand],
    after_repair: &[PlanCommand],
) -> Vec<Step> {
    // The check is in the heading, so that it cannot be overlooked among the commands.
    let [first, commands @ ..] = steps else { return Vec::new() };
    let PlanAction::Manual(check) = &first.action else { return Vec::new() };

    // The deletion comes with the wait for the node's volumes.
    let deletes = |step: &PlanCommand| {
        matches!(step.action, PlanAction::DeleteNodes(_) | PlanAction::WaitDetached(_))
    };
    let (release, deletion) =
        commands.split_at(commands.iter().position(deletes).unwrap_or(commands.len()));
    let mut steps = vec![Step::new(format!("{when}, {check}. Then"), chain(release, None))];
    if !deletion.is_empty() {
        let heading = "Some replacements stay Pending while the scheduler counts the failed node. If it will not return, delete it";
        steps.push(Step::new(heading, chain(deletion, None)));
    }
    steps.extend(undo_step("After the repair", after_repair));
    steps
}
