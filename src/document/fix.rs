//! A change that prevents a problem, and its costs. The `fixes` layer builds every one.

use std::collections::BTreeMap;

use crate::document::phrasing::singular_or_plural;
use crate::kubernetes::workloads::WorkloadKey;

use super::action::{PlanAction, PlanCommand};
use super::chart_goal::ChartGoal;
use super::finding::ObjectRef;
use super::helm_values::HelmSetting;
use super::kubectl::CommandBuilder;
use super::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list, capitalize_clause};
use super::script::Script;

/// Whether a fix is known to suit its workload.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Applicability {
    #[default]
    Safe,
    /// Nothing shows that the application tolerates it.
    IfSupported,
}

/// The outcome of applying an object's unchanged manifest after a fix.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NextApply {
    Keeps,
    /// It undoes the fix if the manifest sets the field, which is not known.
    MayUndo,
    Undoes,
    /// It fails, unless it is forced.
    Conflicts,
    /// It fails, even if it is forced. The fix therefore has no command.
    IsRejected,
}

impl NextApply {
    /// Completes the advice to make a change at its source. `apply` is the subject of a sentence.
    fn describe(self, apply: &str) -> String {
        match self {
            Self::Keeps => format!(", too, though {apply} keeps it"),
            Self::MayUndo => format!(", too, or {apply} may undo it"),
            Self::Undoes => format!(", too, or {apply} undoes it"),
            Self::Conflicts => format!(", too, or {apply} fails with a conflict"),
            Self::IsRejected => format!(". After a patch, {apply} would be rejected"),
        }
    }
}

/// A side effect of a fix, or a step that it needs besides its commands.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    /// A harm that the fix trades for a worse one, as a sentence.
    Trade(String),
    /// A simulated result that is no harm, as a sentence.
    Result(String),
    /// The workload with this name is rolled out.
    Restarts(String),
    /// The same, with a strategy that stops all of its pods first.
    Outage(String),
    /// Nothing keeps the replicas of the workload with this name apart.
    NotSpread(String),
    /// The commands spread the workload with this name, but no key of its chart is known to do so.
    SpreadNotInValues(String),
    /// The object may have a manifest. The outcome is known if `kubectl apply` has applied it.
    Manifest(Option<NextApply>),
    /// A GitOps controller applies the object again.
    Git { program: &'static str, application: String },
    /// The next upgrade of the Helm release with this name applies the object again.
    Helm(String, NextApply),
    /// Helm applies this object on the server, and another manager owns the field already.
    TakenFromHelm(String),
    /// The server rejects the changed manifest, unless the commands have run before.
    PatchFirst,
    /// The workload with this name leaves `Recreate`, to which a server-side apply cannot return.
    LeavesRecreate(String),
    /// The values are from the catalog. No object shows whether their chart has a parent.
    AssumesTopChart,
}

impl Cost {
    /// Describes costs in sentences without their periods. Those of one kind share a sentence.
    pub(crate) fn describe_all<'a>(costs: impl IntoIterator<Item = &'a Self>) -> Vec<String> {
        Self::describe(costs, true)
    }

    /// Returns whether this cost says that an apply keeps a change, although it does not keep all.
    fn is_outweighed_by(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Helm(release, NextApply::Keeps), Self::Helm(other, next)) => {
                release == other && *next != NextApply::Keeps
            }
            (Self::Manifest(Some(NextApply::Keeps)), Self::Manifest(Some(next))) => {
                *next != NextApply::Keeps
            }
            _ => false,
        }
    }

    /// Like [`Self::describe_all`]. Without a command, the owner is the only place for the change.
    pub(crate) fn describe<'a>(
        costs: impl IntoIterator<Item = &'a Self>,
        has_command: bool,
    ) -> Vec<String> {
        let costs: Vec<&Self> = costs.into_iter().collect();
        let mut kinds: BTreeMap<Self, Vec<String>> = BTreeMap::new();
        for &cost in &costs {
            if costs.iter().any(|other| cost.is_outweighed_by(other)) {
                continue;
            }
            let (kind, name) = match cost {
                Self::Trade(_)
                | Self::Result(_)
                | Self::Manifest(_)
                | Self::PatchFirst
                | Self::AssumesTopChart => (cost.clone(), ""),
                Self::NotSpread(name) => (Self::NotSpread(String::new()), name.as_str()),
                Self::SpreadNotInValues(name) => {
                    (Self::SpreadNotInValues(String::new()), name.as_str())
                }
                Self::LeavesRecreate(name) => (Self::LeavesRecreate(String::new()), name.as_str()),
                Self::Outage(name) => (Self::Outage(String::new()), name.as_str()),
                Self::Restarts(name) => (Self::Restarts(String::new()), name.as_str()),
                Self::Helm(name, next) => (Self::Helm(String::new(), *next), name.as_str()),
                Self::TakenFromHelm(name) => (Self::TakenFromHelm(String::new()), name.as_str()),
                Self::Git { program, application } => {
                    (Self::Git { program, application: String::new() }, application.as_str())
                }
            };
            let names = kinds.entry(kind).or_default();
            if !name.is_empty() && !names.iter().any(|it| it == name) {
                names.push(name.to_owned());
            }
        }
        let sentences = kinds.into_iter().map(|(kind, all)| {
            let names = abbreviated_sentence_list(&all, MAX_LISTED_NAMES);
            match kind {
                Self::Trade(text) | Self::Result(text) => capitalize_clause(&text),
                Self::Manifest(next) if !has_command && next != Some(NextApply::IsRejected) => {
                    "Make the change in its manifest".to_owned()
                }
                Self::Helm(_, next) if !has_command && next != NextApply::IsRejected => {
                    format!(
                        "Make the change in Helm {} {names}",
                        singular_or_plural(all.len(), "release", "releases")
                    )
                }
                Self::Git { program, .. } if !has_command => {
                    format!("Make the change in git, from where {program} applies it")
                }
                Self::Manifest(None) => "Put that in its manifest, too".to_owned(),
                Self::Manifest(Some(next)) => {
                    format!("Put that in its manifest{}", next.describe("its next apply"))
                }
                Self::PatchFirst => {
                    "Run the command before that upgrade, which is rejected otherwise".to_owned()
                }
                Self::LeavesRecreate(_) => format!(
                    "With Helm 4, upgrade and roll back with --server-side=false. A server-side apply cannot return {names} to Recreate"
                ),
                Self::AssumesTopChart => {
                    "If your own chart wraps that one, put the values below its name".to_owned()
                }
                Self::Outage(_) => {
                    format!("This change causes an outage of {names}, whose rollout stops all pods first")
                }
                Self::NotSpread(_) => {
                    format!("Nothing keeps the replicas of {names} apart, so a drain may leave them on one node")
                }
                Self::SpreadNotInValues(_) => {
                    format!("These values do not keep the replicas of {names} apart, because no key for that is known")
                }
                Self::Restarts(_) => format!("This change restarts {names}"),
                Self::Git { program, .. } if all.is_empty() => {
                    format!("Set that in git, too, or {program} undoes it")
                }
                Self::Git { program, .. } => {
                    format!("Set that in git, too, or {program} undoes it ({names})")
                }
                Self::TakenFromHelm(_) => format!(
                    "This upgrade needs --force-conflicts, because an edit took that field of \
                        {names} from Helm"
                ),
                Self::Helm(_, next) if all.len() == 1 => {
                    format!("Set that in Helm release {names}{}", next.describe("its next upgrade"))
                }
                Self::Helm(_, next) => {
                    let outcome = next.describe("the next upgrade of each");
                    format!("Set that in Helm releases {names}{outcome}")
                }
            }
        });
        sentences.collect()
    }
}

/// A kind of change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum FixKind {
    /// A one-time step, such as an uncordon.
    #[default]
    Repair,
    Replicas,
    Restart,
    Spread,
    /// A spread that the scheduler may ignore, so that no simulation proves it.
    PreferredSpread,
    MovePod,
    Strategy,
    Tolerations,
    NewBudget,
    LooserBudget,
    StricterBudget,
    SingleBudget,
    Exemption,
    NodeLabel,
    NewNode,
}

impl FixKind {
    /// Names the kind in two or three words, for a table.
    pub(crate) const fn label(self) -> &'static str {
        match self {
            Self::Repair => "a repair",
            Self::Replicas => "another replica",
            Self::Restart => "a restart",
            Self::Spread | Self::PreferredSpread => "a better spread",
            Self::MovePod => "move a pod",
            Self::Strategy => "another strategy",
            Self::Tolerations => "other tolerations",
            Self::NewBudget => "a PDB",
            Self::LooserBudget => "a looser PDB",
            Self::StricterBudget => "a stricter PDB",
            Self::SingleBudget => "one PDB only",
            Self::Exemption => "an exemption",
            Self::NodeLabel => "a node label",
            Self::NewNode => "another node",
        }
    }
}

/// The identity of a fix. Problems whose fixes have the same one share that fix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FixId {
    pub kind: FixKind,
    pub object: Option<ObjectRef>,
}

/// A change of one workload, PDB or webhook.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fix {
    /// The change in words, such as `run 2 replicas of web`.
    pub text: String,
    /// The text that precedes the names of several workloads, such as `run another replica of`.
    pub plural: &'static str,
    pub kind: FixKind,
    /// The object that it changes, if that is not the workload.
    pub object: Option<ObjectRef>,
    /// The workload whose pods it affects.
    pub workload: Option<WorkloadKey>,
    /// The objects that it deletes, which no other advice may change.
    pub deletes: Vec<ObjectRef>,
    pub applicability: Applicability,
    pub actions: Vec<PlanAction>,
    /// The actions that restore the saved values.
    pub undo: Vec<PlanAction>,
    /// The actions that simulate the fix, if its own are missing or `--with` does not accept them.
    pub stand_in: Option<Vec<PlanAction>>,
    /// The change as values of the release that has GPUStack's operator.
    pub values: Vec<HelmSetting>,
    /// The change as values of any other release, such as that of a separate GPUStack server.
    pub other_values: Vec<HelmSetting>,
    /// The changes that a chart has to render for it; empty if no values can make it.
    pub goals: Vec<ChartGoal>,
    /// Whether the actions only imitate the chart, so that `--with` can try the values.
    pub needs_chart: bool,
    /// Whether its replicas crash without its spread.
    pub needs_spread: bool,
    /// Whether each later rollout of its workload is an outage.
    pub stops_in_rollouts: bool,
    /// The step in words that avoids that outage.
    pub instead: Option<String>,
    /// Whether it is for one maintenance, and so cures nothing in an audit.
    pub is_temporary: bool,
    pub costs: Vec<Cost>,
}

impl Fix {
    pub(crate) fn id(&self) -> FixId {
        let workload = self.workload.as_ref().map(|key| ObjectRef {
            kind: key.kind.to_string(),
            namespace: Some(key.namespace.clone()),
            name: key.name.clone(),
        });
        FixId { kind: self.kind, object: self.object.clone().or(workload) }
    }

    /// Returns the workload that gets another pod for one maintenance, if that is the change.
    pub(crate) fn workload_gaining_pod(&self) -> Option<&WorkloadKey> {
        let adds_pod = matches!(self.kind, FixKind::Replicas | FixKind::Restart);
        self.workload.as_ref().filter(|_| adds_pod && self.is_temporary)
    }

    pub(crate) fn simulated_actions(&self) -> &[PlanAction] {
        self.stand_in.as_deref().unwrap_or(&self.actions)
    }

    pub(crate) fn settings(&self) -> impl Iterator<Item = &HelmSetting> {
        self.values.iter().chain(&self.other_values)
    }

    /// Returns the actions for people. A PDB that the chart renders, too, would select the same
    /// pods, and every eviction would then fail.
    pub(crate) fn shown_actions(&self) -> impl Iterator<Item = &PlanAction> {
        let is_rendered = |action: &PlanAction| matches!(action, PlanAction::CreateBudget { .. });
        let actions = if self.needs_chart { &[] } else { self.actions.as_slice() };
        actions
            .iter()
            .filter(move |action| self.settings().next().is_none() || !is_rendered(action))
    }

    /// Returns whether its Helm values make the whole change, so that it needs no command.
    pub(crate) fn is_made_by_values(&self) -> bool {
        self.settings().next().is_some() && !self.costs.contains(&Cost::PatchFirst)
    }

    pub(crate) fn restarts_pods(&self) -> bool {
        self.costs.iter().any(|cost| matches!(cost, Cost::Restarts(_) | Cost::Outage(_)))
    }

    /// Keeps the actions only for the simulation.
    pub(crate) fn without_commands(self) -> Self {
        Self { stand_in: Some(self.simulated_actions().to_vec()), actions: Vec::new(), ..self }
    }

    /// Returns whether its costs say that Helm 4 has a conflict.
    pub(crate) fn names_conflict(&self) -> bool {
        self.costs.iter().any(|cost| {
            matches!(cost, Cost::TakenFromHelm(_) | Cost::Helm(_, NextApply::Conflicts))
        })
    }

    /// Adds a change that has to be made before this one.
    pub(crate) fn after(mut self, first: Self) -> Self {
        if let Some(stand_in) = &mut self.stand_in {
            stand_in.splice(0..0, first.simulated_actions().iter().cloned());
        }
        if first.stand_in.is_some() && self.stand_in.is_none() {
            self = self.without_commands();
            return self.after(first);
        }
        if !self.actions.is_empty() {
            self.actions.splice(0..0, first.actions);
        }
        self.undo.extend(first.undo);
        self.values.extend(first.values);

        self.other_values.extend(first.other_values);
        self.goals.extend(first.goals);
        self.costs.extend(first.costs);
        self
    }

    /// Returns the text with the condition under which the fix applies.
    pub(crate) fn describe(&self) -> String {
        match self.applicability {
            Applicability::Safe => self.text.clone(),
            Applicability::IfSupported => format!("{}, if it supports that", self.text),
        }
    }

    /// Limits a fix to one maintenance, which no Helm upgrade is expected to interrupt.
    pub(crate) fn temporary(mut self) -> Self {
        self.costs.retain(|cost| {
            !matches!(
                cost,
                Cost::Helm(..)
                    | Cost::TakenFromHelm(_)
                    | Cost::Manifest(_)
                    | Cost::PatchFirst
                    | Cost::AssumesTopChart
            )
        });
        Self { is_temporary: true, ..self.with_conditions() }
    }

    /// Makes its last actions and their undo fail if somebody else has set their fields.
    pub(crate) fn with_conditions(mut self) -> Self {
        for (action, undo) in self.actions.iter_mut().rev().zip(&mut self.undo) {
            if action.edited_objects() == undo.edited_objects() {
                action.add_conditions(undo);
            }
        }
        self
    }
}

/// Returns a script of the actions, or `None` if there are none.
pub(crate) fn script_of(
    kubectl: &CommandBuilder,
    actions: impl IntoIterator<Item = PlanAction>,
) -> Option<Script> {
    PlanCommand::from_actions(kubectl, actions).into_iter().map(Script::from).reduce(Script::then)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::action::ActionObject;

    #[test]
    fn costs_of_one_kind_share_a_sentence() {
        let costs = ["a", "b", "a"].map(|it| Cost::Restarts(it.to_owned()));
        let all = costs.into_iter().chain([Cost::Helm("shop".to_owned(), NextApply::Undoes)]);
        assert_eq!(
            Cost::describe_all(&Vec::from_iter(all)),
            [
                "This change restarts a and b",
                "Set that in Helm release shop, too, or its next upgrade undoes it"
            ]
        );
    }

    #[test]
    fn an_upgrade_that_fails_on_one_change_is_not_said_to_keep_the_other() {
        let costs =
            [NextApply::Keeps, NextApply::Conflicts].map(|next| Cost::Helm("web".to_owned(), next));
        assert_eq!(
            Cost::describe_all(&costs),
            ["Set that in Helm release web, too, or its next upgrade fails with a conflict"]
        );
    }

    #[test]
    fn people_get_no_command_for_a_pdb_that_the_chart_renders() {
        let (namespace, name) = ("app".to_owned(), "web".to_owned());
        let object = ActionObject { resource: "pdb", namespace, name };
        let actions = vec![PlanAction::CreateBudget { object, selector: "app=web".to_owned() }];
        let plain = Fix { actions, ..Fix::default() };
        let of_chart = Fix { values: vec![HelmSetting::new("pdb", true)], ..plain.clone() };
        assert_eq!([plain, of_chart].map(|fix| fix.shown_actions().count()), [1, 0]);
    }
}
