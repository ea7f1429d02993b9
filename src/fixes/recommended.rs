//! Turns the recommended configuration of a GPUStack component into fixes.
//!
//! Its replicas, placement, strategy and tolerations depend on each other, so they are one fix,
//! whichever risk asks for it. The PDB is part of that fix if the replicas change.

use serde_json::json;

use crate::cluster::objects::IntOrPercent;
use crate::document::helm_values::{HelmSetting, ReleaseRef, ordered_map};
use crate::document::phrasing::pluralize;
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving;
use crate::gpustack::values::{Budget, Field, NodeInfo, Recommendation, Subject, recommend};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::rollout::Workload;

use super::budget::{self, BudgetEdit};
use super::strategy::{self, Patch};
use super::{Blocker, Cost, Fix, FixContext, FixKind, repair, scale, spread};

/// The recommendation for one Deployment, and the release that takes its values.
pub(crate) struct Recommended<'a> {
    context: FixContext<'a>,
    key: WorkloadKey,
    pub recommendation: Recommendation,
    release: ReleaseRef,
    prefix: &'static str,
}

impl<'a> Recommended<'a> {
    /// Returns `None` unless the values of one of GPUStack's charts configure the workload.
    pub(crate) fn find(context: FixContext<'a>, key: &WorkloadKey) -> Option<Self> {
        let (snapshot, deployment) = (context.snapshot, context.deployment(key)?);
        let (subject, release, prefix) = match context.component(key) {
            // It has no placement keys of its own.
            Some((_, ComponentId::SnapshotController)) => return None,
            Some((location, id)) => {
                let subject = Subject::installed(snapshot, id, location, deployment);
                (subject, context.install_of(key)?.release_ref(), location.prefix)
            }
            None => {
                let part = serving::identify_component(snapshot, key)?;
                let (name, namespace) = serving::find_release(snapshot)?;
                let release = ReleaseRef { name: name.to_owned(), namespace: namespace.to_owned() };
                (Subject::serving(snapshot, part, deployment), release, "")
            }
        };
        let recommendation = recommend(subject, NodeInfo::Snapshot(snapshot));
        Some(Self { context, key: key.clone(), recommendation, release, prefix })
    }

    /// Returns the recommended value of a field, with its full key and its release.
    pub(crate) fn setting(&self, field: Field) -> Option<HelmSetting> {
        let HelmSetting { path, value, .. } = self.recommendation.setting(field)?;
        let setting = HelmSetting::new(format!("{}{path}", self.prefix), value);
        Some(setting.in_release(self.release.clone()))
    }

    /// Returns the fix that gives a field its recommended value.
    ///
    /// # Errors
    /// Fails if it has that value, or if the Deployment's owner reverts the change.
    pub(crate) fn fix(&self, field: Field) -> Result<Fix, Blocker> {
        let recommendation = &self.recommendation;
        let scales = recommendation.changes(Field::Replicas);
        if !recommendation.changes(field) {
            return Err(Blocker::NotApplicable);
        }
        if field == Field::Budget && (!scales || recommendation.subject.current.replicas > 1) {
            let mut fix = self.change_budget()?;
            fix.values = self.setting(field).into_iter().collect();
            return Ok(fix);
        }

        let steps = self.steps()?;
        let (kind, text, plural) = self.describe();
        let mut fix =
            Fix { text, plural, kind, workload: Some(self.key.clone()), ..Fix::default() };
        for step in steps {
            fix.needs_chart |= step.needs_chart || step.stand_in.is_some();
            fix.actions.extend_from_slice(step.simulated_actions());
            fix.costs.extend(step.costs);
        }
        // The values are the change at its source.
        fix.costs.retain(|cost| !matches!(cost, Cost::Helm(..) | Cost::Manifest(_)));
        fix.costs.extend(self.limits().into_iter().map(Cost::Trade));

        let fields = Field::ALL.into_iter().filter(|field| scales || *field != Field::Budget);
        let changed = fields.filter(|field| recommendation.changes(*field));
        let mut values: Vec<_> = changed.filter_map(|field| self.setting(field)).collect();
        if recommendation.subject.binds_host_port {
            values = join_settings(values);
        }
        let has_operator = recommendation.subject.id.is_some()
            || self.context.installs.iter().any(|install| install.is_subchart);
        if has_operator {
            fix.values = values;
        } else {
            fix.other_values = values;
        }
        Ok(self.after_uncordon(fix))
    }

    /// Returns the fix that keeps the replicas apart.
    ///
    /// # Errors
    /// Fails as [`Self::fix`] does.
    pub(crate) fn placement_fix(&self) -> Result<Fix, Blocker> {
        self.fix(Field::Spread).or_else(|_| self.fix(Field::Affinity))
    }

    /// Returns the fixes that make all recommended changes.
    pub(crate) fn all_fixes(&self) -> Vec<Fix> {
        let mut others = Field::ALL.into_iter().filter(|field| *field != Field::Budget);
        let mut fixes: Vec<Fix> =
            others.find_map(|field| self.fix(field).ok()).into_iter().collect();
        if !self.recommendation.changes(Field::Replicas) {
            fixes.extend(self.fix(Field::Budget));
        }
        fixes
    }

    /// Returns the changes that imitate the upgrade. Its rollout already uses the new strategy.
    fn steps(&self) -> Result<Vec<Fix>, Blocker> {
        let (context, key, recommendation) = (self.context, &self.key, &self.recommendation);
        let wanted = &recommendation.wanted;
        let mut steps = Vec::new();
        if recommendation.changes(Field::Strategy) {
            let workload = Workload::find(context.snapshot, key).ok_or(Blocker::NotApplicable)?;
            let patch = if wanted.recreates { Patch::Recreate } else { Patch::SurgeFirst };
            steps.push(strategy::patch_only(context, &workload, patch)?);
        }

        let mut spec = serde_json::Map::new();
        for (field, name, value) in [
            (Field::Spread, "topologySpreadConstraints", json!(wanted.spread)),
            (Field::Affinity, "affinity", json!(wanted.affinity)),
            (Field::Tolerations, "tolerations", json!(wanted.tolerations)),
        ] {
            if recommendation.changes(field) {
                spec.insert(name.to_owned(), value);
            }
        }
        if !spec.is_empty() {
            let mut step = spread::patch_pod_spec(context, key, &spec.into())?;
            if recommendation.changes(Field::Strategy) {
                step.costs.retain(|cost| !matches!(cost, Cost::Restarts(_) | Cost::Outage(_)));
                let cost = if wanted.recreates { Cost::Outage } else { Cost::Restarts };
                step.costs.push(cost(key.name.clone()));
            }
            steps.push(step);
        }

        if recommendation.changes(Field::Replicas) {
            let replicas = wanted.replicas.try_into().map_err(|_| Blocker::Oversized)?;
            steps.push(scale::scale_if_supported(context, key, replicas)?);
            if recommendation.changes(Field::Budget) {
                steps.extend(self.change_budget());
            }
        }
        Ok(steps)
    }

    fn change_budget(&self) -> Result<Fix, Blocker> {
        let (context, key) = (self.context, &self.key);
        let Some(old) = budget::of_workload(context.snapshot, key) else {
            return budget::create_only(context, key);
        };
        let minimum = match self.recommendation.wanted.budget {
            Budget::MinAvailable(IntOrPercent::Int(minimum)) => minimum,
            _ => 0,
        };
        let mut fix =
            budget::edit_rendered(context, old, &BudgetEdit::IntegerMinAvailable(minimum))?;
        fix.text = match minimum {
            0 => format!("turn PDB {} off", old.metadata.name),
            _ => format!("let PDB {} allow one eviction at a time", old.metadata.name),
        };
        Ok(Fix { workload: Some(key.clone()), ..fix })
    }

    /// Returns the kind, the text and the plural text of the most important change.
    fn describe(&self) -> (FixKind, String, &'static str) {
        let (recommendation, name) = (&self.recommendation, &self.key.name);
        let wanted = &recommendation.wanted;
        if recommendation.changes(Field::Replicas) {
            let place = if recommendation.may_share_node { "" } else { " on different nodes" };
            let text = format!("run {} replicas of {name}{place}", wanted.replicas);
            (FixKind::Replicas, text, "run more replicas of")
        } else if recommendation.changes_placement() {
            let text = spread::describe_change(
                name,
                &recommendation.subject.current.spread,
                &wanted.spread,
            );
            (FixKind::Spread, text, "spread the replicas of")
        } else if recommendation.changes(Field::Tolerations) {
            let text = match &recommendation.added_taint {
                Some(taint) => format!("let {name} tolerate the taint {}", taint.key),
                None => format!("stop {name} from tolerating a cordon"),
            };
            (FixKind::Tolerations, text, "correct the tolerations of")
        } else {
            let plural =
                if wanted.recreates { "use Recreate for" } else { "use RollingUpdate for" };
            (FixKind::Strategy, format!("{plural} {name}"), plural)
        }
    }

    /// Says what the cluster or the chart forces the recommendation to give up.
    fn limits(&self) -> Vec<String> {
        let (recommendation, name) = (&self.recommendation, &self.key.name);
        let mut limits = Vec::new();
        let scales = recommendation.changes(Field::Replicas);
        if recommendation.wanted.recreates
            && recommendation.subject.binds_host_port
            && (scales || recommendation.changes(Field::Strategy))
        {
            limits.push(format!(
                "without a spare node, each rollout of {name} stops all of its pods"
            ));
        }
        if let Some(taint) = &recommendation.added_taint {
            limits.push(format!(
                "the values tolerate the taint {}, because there are too few other nodes",
                taint.key
            ));
        }
        limits.extend(recommendation.describe_shared_node(name));
        limits
    }

    /// Starts a fix with an uncordon, if its pods need a node that is cordoned now.
    fn after_uncordon(&self, mut fix: Fix) -> Fix {
        let Recommendation { nodes, wanted, subject, .. } = &self.recommendation;
        let rolls = fix.costs.iter().any(|cost| matches!(cost, Cost::Restarts(_)));
        let needed = wanted.replicas + usize::from(rolls && subject.binds_host_port);
        if fix.kind == FixKind::Strategy || nodes.ready - nodes.cordoned.len() >= needed {
            return fix;
        }
        let snapshot = self.context.snapshot;
        let cordoned: Vec<_> =
            nodes.cordoned.iter().filter_map(|name| snapshot.nodes.find("", name)).collect();
        if let Some(uncordon) = repair::lift_cordons(snapshot, &cordoned) {
            fix.costs.push(Cost::Trade(format!(
                "the upgrade needs {}. First {}",
                pluralize(cordoned.len(), "cordoned node"),
                uncordon.text
            )));
            fix.actions.splice(0..0, uncordon.actions);
            fix.needs_chart = !fix.costs.contains(&Cost::PatchFirst);
        }
        fix
    }
}

/// Returns the fix that gives a field of a GPUStack component its recommended value, if it lacks that.
pub(crate) fn fix(context: FixContext<'_>, key: &WorkloadKey, field: Field) -> Option<Fix> {
    Recommended::find(context, key)?.fix(field).ok()
}

/// Returns the recommended tolerations of a GPUStack component, if it lacks them.
pub(crate) fn tolerations(context: FixContext<'_>, key: &WorkloadKey) -> Option<HelmSetting> {
    let recommended = Recommended::find(context, key)?;
    if !recommended.recommendation.changes(Field::Tolerations) {
        return None;
    }
    recommended.setting(Field::Tolerations)
}

/// Joins sibling settings into one. A program that applies only `valuesKey` would otherwise add a
/// replica without the spread that keeps it from crashing.
fn join_settings(settings: Vec<HelmSetting>) -> Vec<HelmSetting> {
    let [first, _, ..] = settings.as_slice() else { return settings };
    let Some((parent, _)) = first.path.rsplit_once('.') else { return settings };
    let entries = settings
        .iter()
        .filter_map(|setting| Some((setting.path.rsplit_once('.')?.1, setting.value.clone())));
    vec![HelmSetting {
        path: parent.to_owned(),
        value: ordered_map(entries),
        release: first.release.clone(),
    }]
}
