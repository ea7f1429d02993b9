//! The steps of a cure. Each keeps its commands or Helm values together with their undo and their
//! costs, so a page only selects and labels them.

use super::action::PlanAction;
use super::finding::{Remedy, RemedyTiming};
use super::fix::{Cost, Fix, script_of};
use super::helm_values::HelmSetting;
use super::kubectl::CommandBuilder;
use super::script::Script;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CureStep {
    pub role: StepRole,
    pub script: Option<Script>,
    /// The commands that revert `script` after a maintenance.
    pub undo: Option<Script>,
    pub values: Vec<HelmSetting>,
    /// Its side effects and conditions, one sentence each.
    pub costs: Vec<String>,
    pub generate: Generate,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum StepRole {
    /// Commands to run. Without any, the text of the cure is the step.
    #[default]
    Now,
    /// Commands that help only after the drain, such as an uncordon.
    AfterDrain,
    /// Helm values, and the commands that are needed along with them.
    Upgrade,
    /// An upgrade with all that `values generate` changes, which was simulated as a whole.
    WholeRelease,
    /// Commands that stand in for the upgrade before it.
    Stopgap,
    /// The values for a drain, whose own cure is temporary, and their description.
    Lasting(String),
    /// A step in words that `values generate` completes.
    Generate,
}

/// The relation of a step to `values generate`, on a page that offers that command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Generate {
    #[default]
    Unrelated,
    /// The command stands in for the step. It simulates the whole upgrade, so it states the costs.
    Replaces,
    /// The step is the part of a replaced one that the command does not make.
    Leaves,
}

impl CureStep {
    /// Returns the commands of a remedy. Its text states their costs.
    pub(crate) fn commands_of(remedy: &Remedy) -> Self {
        let role = match remedy.timing {
            RemedyTiming::After => StepRole::AfterDrain,
            _ => StepRole::Now,
        };
        let script = remedy.command.clone();
        let undo = remedy.undo.clone().or_else(|| script.as_ref()?.uncordon());
        Self { role, script, undo, ..Self::default() }
    }

    pub(crate) fn from_remedy(remedy: &Remedy) -> Vec<Self> {
        let now = Self::commands_of(remedy);
        let values: Vec<HelmSetting> = remedy.settings().cloned().collect();
        if values.is_empty() {
            return vec![now];
        }
        Self::with_values(StepRole::Upgrade, values).with_stopgap(now)
    }

    pub(crate) fn from_fixes(fixes: &[&Fix], kubectl: &CommandBuilder) -> Vec<Self> {
        let script = script_for(fixes.iter().copied(), kubectl);
        let (costs, stopgap_costs) = describe_costs(fixes, script.is_some(), kubectl);
        let values: Vec<HelmSetting> =
            fixes.iter().flat_map(|fix| fix.settings()).cloned().collect();
        if values.is_empty() {
            return vec![Self { script, costs, ..Self::default() }];
        }

        let needed = fixes.iter().copied().filter(|fix| !fix.is_made_by_values());
        let upgrade = Self {
            script: script_for(needed, kubectl),
            costs,
            ..Self::with_values(StepRole::Upgrade, values)
        };
        let mut steps =
            upgrade.with_stopgap(Self { script, costs: stopgap_costs, ..Self::default() });

        let mut others = fixes.to_vec();
        others.retain(|fix| fix.values.iter().all(|value| !value.is_generated));
        if !others.is_empty() && others.len() < fixes.len() {
            let rest = Self::from_fixes(&others, kubectl).into_iter();
            steps.extend(rest.map(|step| Self { generate: Generate::Leaves, ..step }));
        }
        steps
    }

    pub(crate) fn with_values(role: StepRole, values: Vec<HelmSetting>) -> Self {
        let is_generated = values.iter().any(|value| value.is_generated);
        let generate = if is_generated { Generate::Replaces } else { Generate::Unrelated };
        Self { role, values, generate, ..Self::default() }
    }

    /// Returns this upgrade and its stopgap. The next upgrade undoes a command, or fails on it, so
    /// the values come first.
    fn with_stopgap(self, mut stopgap: Self) -> Vec<Self> {
        if stopgap.script == self.script {
            stopgap.script = None;
        }
        (stopgap.role, stopgap.generate) = (StepRole::Stopgap, self.generate);
        vec![self, stopgap]
    }
}

fn script_for<'a>(
    fixes: impl Iterator<Item = &'a Fix>,
    kubectl: &CommandBuilder,
) -> Option<Script> {
    script_of(kubectl, PlanAction::merge_all(fixes.flat_map(|fix| fix.shown_actions().cloned())))
}

/// Returns the costs of some fixes, and those that arise only if a command stands in for the values.
fn describe_costs(
    fixes: &[&Fix],
    has_command: bool,
    kubectl: &CommandBuilder,
) -> (Vec<String>, Vec<String>) {
    let (mut own, mut of_stopgaps) = (Vec::new(), Vec::new());
    for fix in fixes {
        for cost in &fix.costs {
            match cost {
                // A harmless result for each of many workloads would bury the costs.
                Cost::Result(_) if fixes.len() > 1 => {}
                Cost::Helm(..) if fix.is_made_by_values() => of_stopgaps.push(cost),
                _ => own.push(cost),
            }
        }
    }

    let mut costs = Cost::describe(own, has_command);
    let without_values =
        fixes.iter().filter(|fix| fix.settings().next().is_none() && !fix.names_conflict());
    costs.extend(kubectl.helm_conflict_warning(without_values.flat_map(|fix| &fix.actions)));
    let mut stopgap_costs = Cost::describe(of_stopgaps, has_command);
    stopgap_costs.retain(|cost| !costs.contains(cost));
    (costs, stopgap_costs)
}
