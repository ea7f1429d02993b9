//! Turns the recommended configuration of a GPUStack component into fixes.
//!
//! Its replicas, placement, strategy and tolerations depend on each other, so they are one fix,
//! whichever risk asks for it. The PDB is part of that fix if the replicas change.
//!
//! A Kueue, an NFD or an NFS driver that the user has installed gets the same settings, as values of
//! its own chart or as commands.

use std::sync::Arc;

use serde_json::json;

use crate::catalog::charts;
use crate::cluster::objects::{Applier, IntOrPercent};
use crate::cluster::snapshot::SnapshotSource;
use crate::document::action::PlanAction;
use crate::document::helm_values::{HelmSetting, ReleaseRef, ordered_map};
use crate::document::phrasing::pluralize;
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving;
use crate::gpustack::values::{
    Budget, Field, Hindrance, NodeInfo, Recommendation, SharedNode, Subject, names_drainer_taint,
    recommend,
};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::rollout::Workload;

use super::budget::{self, BudgetEdit};
use super::strategy::{self, Patch};
use super::{Blocker, Cost, Fix, FixContext, FixKind, owner, repair, scale, spread};

/// The recommendation for one Deployment, and the place where it is applied.
pub(crate) struct Recommended<'a> {
    context: FixContext<'a>,
    key: WorkloadKey,
    pub recommendation: Arc<Recommendation>,
    target: Target,
}

enum Target {
    /// The release for which `values generate` writes, and the prefix of its keys.
    Operator(ReleaseRef, &'static str),
    /// A release of GPUStack's own chart, beside an operator that is installed in another way.
    Server(ReleaseRef),
    /// A release of the component's public chart.
    OwnChart(ReleaseRef),
    /// No chart is known, so kubectl makes the change.
    Commands,
}

impl<'a> Recommended<'a> {
    /// Returns `None` unless the workload is a component of GPUStack that the user configures, or is
    /// from the public chart of one.
    pub(crate) fn find(context: FixContext<'a>, key: &WorkloadKey) -> Option<Self> {
        let (snapshot, deployment) = (context.snapshot, context.deployment(key)?);
        let (target, subject): (_, &dyn Fn() -> Option<Subject>) =
            match ComponentId::from_deployment(deployment) {
                Some(id) => (Self::target_of_component(context, key, id)?, &move || {
                    Some(Subject::in_own_chart(snapshot, id, deployment))
                }),
                None => (Self::target_of_serving_part(context, key)?, &|| {
                    let part = serving::identify_component(snapshot, key)?;
                    Some(Subject::serving(snapshot, part, deployment))
                }),
            };

        let mut known =
            context.installs.iter().flat_map(|install| install.recommendations(snapshot));
        let recommendation = match known.find(|own| own.subject.key.as_ref() == Some(key)) {
            Some(recommendation) => recommendation,
            None => Arc::new(recommend(subject()?, NodeInfo::Snapshot(snapshot))),
        };
        Some(Self { context, key: key.clone(), recommendation, target })
    }

    fn target_of_component(
        context: FixContext<'_>,
        key: &WorkloadKey,
        id: ComponentId,
    ) -> Option<Target> {
        // It has no placement keys of its own.
        if id == ComponentId::SnapshotController {
            return None;
        }
        let install = context.install_of(key);
        if let Some(install) = install.filter(|install| !install.is_separate(id)) {
            return Some(Target::Operator(
                install.release_ref(),
                install.values_location()?.prefix,
            ));
        }
        match owner::release_of_chart(context.snapshot, key, charts::of_component(id)?) {
            Some(release) => Some(Target::OwnChart(release)),
            None => install.map(|_| Target::Commands),
        }
    }

    fn target_of_serving_part(context: FixContext<'_>, key: &WorkloadKey) -> Option<Target> {
        serving::identify_component(context.snapshot, key)?;
        let releases = serving::find_releases(context.snapshot);
        let own = releases.iter().find(|(_, namespace)| *namespace == key.namespace);
        let (name, namespace) = *own.or(releases.first())?;
        let release = ReleaseRef { name: name.to_owned(), namespace: namespace.to_owned() };
        if context.installs.iter().any(|install| install.is_subchart && install.takes_values()) {
            Some(Target::Operator(release, ""))
        } else {
            Some(Target::Server(release))
        }
    }

    /// Returns whether a release of one of GPUStack's charts has the workload.
    pub(crate) const fn is_bundled(&self) -> bool {
        matches!(self.target, Target::Operator(..) | Target::Server(_))
    }

    /// Returns whether `values generate` writes its values. It needs the nodes, which files may lack.
    pub(crate) fn is_generated(&self) -> bool {
        let snapshot = self.context.snapshot;
        let may_count_nodes =
            snapshot.source == SnapshotSource::Live || snapshot.nodes.all().is_ok();
        matches!(self.target, Target::Operator(..)) && may_count_nodes
    }

    /// Returns the recommended value of a field, with its full key and its release.
    pub(crate) fn setting(&self, field: Field) -> Option<HelmSetting> {
        let (release, prefix) = match &self.target {
            Target::Operator(release, prefix) => (release, *prefix),
            Target::Server(release) | Target::OwnChart(release) => (release, ""),
            Target::Commands => return None,
        };
        let HelmSetting { path, value, .. } = self.recommendation.setting(field)?;
        let setting =
            HelmSetting::new(format!("{prefix}{path}"), value).in_release(release.clone());
        Some(HelmSetting { is_generated: self.is_generated(), ..setting })
    }

    /// Returns the patches without which the API server rejects the values.
    pub(crate) fn actions_before_upgrade(&self) -> Vec<PlanAction> {
        let mut steps = self.steps().unwrap_or_default();
        steps.retain(|step| step.costs.contains(&Cost::PatchFirst));
        steps.iter().flat_map(|step| step.simulated_actions().to_vec()).collect()
    }

    /// Returns whether an earlier revision of its release may still be applied on the server.
    pub(crate) fn has_left_server_side(&self) -> bool {
        let deployment = self.context.deployment(&self.key);
        deployment.is_some_and(|own| own.metadata.managed_fields.has_left_server_side())
    }

    /// Returns whether the values leave `Recreate`, and their owner may apply them on the server.
    pub(crate) fn leaves_recreate(&self) -> bool {
        let deployment = self.context.deployment(&self.key);
        let applier = deployment.and_then(|own| own.metadata.managed_fields.applier());
        self.recommendation.subject.current.recreates
            && !self.recommendation.wanted.recreates
            && self.setting(Field::Strategy).is_some()
            && applier != Some(Applier::Client)
    }

    /// Adds the values that make a fix at its source.
    fn with_values(&self, mut fix: Fix, values: Vec<HelmSetting>) -> Fix {
        match self.target {
            Target::Operator(..) => fix.values = values,
            Target::Server(_) => (fix.values, fix.other_values) = (Vec::new(), values),
            Target::OwnChart(_) => {
                (fix.values, fix.other_values) = (Vec::new(), values);
                fix.costs.push(Cost::AssumesTopChart);
            }
            Target::Commands => return fix,
        }
        fix.costs.retain(|cost| !matches!(cost, Cost::Helm(..) | Cost::Manifest(_)));
        fix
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
        let suits_current_replicas = !scales
            || recommendation.raises_replicas() && recommendation.subject.current.replicas > 1;
        if field == Field::Budget && suits_current_replicas {
            let values = self.setting(field).into_iter().collect();
            return Ok(self.with_values(self.change_budget()?, values));
        }

        let steps = self.steps()?;
        let (kind, text, plural) = self.describe();
        let mut fix =
            Fix { text, plural, kind, workload: Some(self.key.clone()), ..Fix::default() };
        fix.stops_in_rollouts = kind == FixKind::Strategy && recommendation.wanted.recreates;
        for step in steps {
            fix.needs_chart |= step.needs_chart || step.stand_in.is_some();
            fix.actions.extend_from_slice(step.simulated_actions());
            fix.costs.extend(step.costs);
        }
        fix.costs.extend(self.limits().into_iter().map(Cost::Trade));
        if self.leaves_recreate() {
            fix.costs.push(Cost::LeavesRecreate(self.key.name.clone()));
        }

        let fields = Field::ALL.into_iter().filter(|field| scales || *field != Field::Budget);
        let changed = fields.filter(|field| recommendation.changes(*field));
        let mut values: Vec<_> = changed.filter_map(|field| self.setting(field)).collect();
        if recommendation.subject.binds_host_port {
            values = join_settings(values);
        }
        Ok(self.after_uncordon(self.with_values(fix, values)))
    }

    /// Returns the fix that keeps the replicas apart.
    ///
    /// # Errors
    /// Fails as [`Self::fix`] does.
    pub(crate) fn placement_fix(&self) -> Result<Fix, Blocker> {
        self.fix(Field::Spread).or_else(|_| self.fix(Field::Affinity))
    }

    /// Returns the fix that makes all recommended changes, except one of only the PDB.
    pub(crate) fn whole_fix(&self) -> Option<Fix> {
        let mut fields = Field::ALL.into_iter().filter(|field| *field != Field::Budget);
        fields.find_map(|field| self.fix(field).ok())
    }

    /// Returns the fixes that make all recommended changes.
    pub(crate) fn all_fixes(&self) -> Vec<Fix> {
        let mut fixes: Vec<Fix> = self.whole_fix().into_iter().collect();
        if !self.recommendation.changes(Field::Replicas) {
            fixes.extend(self.fix(Field::Budget));
        }
        fixes
    }

    /// Returns the changes that imitate the upgrade. Its rollout already uses the new strategy.
    fn steps(&self) -> Result<Vec<Fix>, Blocker> {
        let (context, key, recommendation) = (self.context, &self.key, &self.recommendation);
        let wanted = &recommendation.wanted;
        let replicas = wanted.replicas.try_into().map_err(|_| Blocker::Oversized)?;
        let mut steps = Vec::new();
        if recommendation.lowers_replicas() {
            steps.push(scale::lower(context, key, replicas)?);
        }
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

        if recommendation.raises_replicas() {
            steps.push(scale::scale_if_supported(context, key, replicas)?);
        }
        if recommendation.changes(Field::Replicas) && recommendation.changes(Field::Budget) {
            steps.extend(self.change_budget());
        }
        Ok(steps)
    }

    fn change_budget(&self) -> Result<Fix, Blocker> {
        let (context, key) = (self.context, &self.key);
        let Some(old) = budget::of_workload(context.snapshot, key) else {
            return budget::create_only(context, key, self.setting(Field::Budget));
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
        if recommendation.lowers_replicas() {
            let text =
                format!("add a node or make room, or lower {name} to {} replicas", wanted.replicas);
            (FixKind::Replicas, text, "add a node or make room, or lower the replicas of")
        } else if recommendation.raises_replicas() {
            let is_apart =
                matches!(recommendation.shared_node, None | Some(SharedNode::NoMinDomains));
            let place = if is_apart { " on different nodes" } else { "" };
            let text = format!("run {} replicas of {name}{place}", wanted.replicas);
            (FixKind::Replicas, text, "run more replicas of")
        } else if recommendation.only_adds_zones() {
            let (text, plural) = describe_zones(name);
            (FixKind::PreferredSpread, text, plural)
        } else if recommendation.changes_placement() {
            let text = spread::describe_change(
                name,
                &recommendation.subject.current.spread,
                &wanted.spread,
            );
            (FixKind::Spread, text, "spread the replicas of")
        } else if recommendation.changes(Field::Tolerations) {
            let mut current = recommendation.subject.current.tolerations.iter();
            let of_drainer = current.find(|toleration| names_drainer_taint(toleration));
            let text = match (&recommendation.added_taint, of_drainer) {
                (Some(taint), _) => format!("let {name} tolerate the taint {}", taint.key),
                (_, Some(old)) => format!("stop {name} from tolerating {}", old.key),
                _ => format!("stop {name} from tolerating a cordon"),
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
        if recommendation.changes(Field::Spread)
            && !recommendation.only_adds_zones()
            && recommendation.min_domains().is_some()
        {
            let text =
                "if a node is lost, drains may wait for its replacement, because of minDomains";
            limits.push(text.to_owned());
        }
        limits.extend(recommendation.describe_shared_node(name));
        limits
    }

    /// Starts a fix with an uncordon, if its pods need a node that is cordoned now.
    fn after_uncordon(&self, mut fix: Fix) -> Fix {
        let Recommendation { nodes, wanted, subject, .. } = &*self.recommendation;
        let rolls = fix.costs.iter().any(|cost| matches!(cost, Cost::Restarts(_)));
        let needed = wanted.replicas + usize::from(rolls && subject.binds_host_port);
        if fix.kind == FixKind::Strategy || nodes.usable >= needed {
            return fix;
        }
        let snapshot = self.context.snapshot;
        let cordoned = nodes.with(&Hindrance::Cordoned);
        let cordoned: Vec<_> =
            cordoned.iter().filter_map(|name| snapshot.nodes.find("", name)).collect();
        if let Some(uncordon) = repair::lift_cordons(snapshot, &cordoned) {
            fix.costs.push(Cost::Trade(format!(
                "the upgrade needs {}. First {}",
                pluralize(cordoned.len(), "cordoned node"),
                uncordon.text
            )));
            fix.actions.splice(0..0, uncordon.actions);
            fix.needs_chart = fix.is_made_by_values();
        }
        fix
    }
}

/// Returns the fix that gives a field of a GPUStack component its recommended value, if it lacks that.
pub(crate) fn fix(context: FixContext<'_>, key: &WorkloadKey, field: Field) -> Option<Fix> {
    Recommended::find(context, key)?.fix(field).ok()
}

/// Returns the fix that gives a GPUStack component all recommended settings, if it lacks some.
pub(crate) fn whole_fix(context: FixContext<'_>, key: &WorkloadKey) -> Option<Fix> {
    Recommended::find(context, key)?.whole_fix()
}

/// Returns the fix for a GPUStack component that lacks the preference for zones.
pub(crate) fn zone_fix(context: FixContext<'_>, key: &WorkloadKey) -> Option<Fix> {
    let recommended = Recommended::find(context, key)?;
    if !recommended.recommendation.adds_zones() {
        return None;
    }
    let (text, plural) = describe_zones(&key.name);
    Some(Fix { text, plural, ..recommended.whole_fix()? })
}

fn describe_zones(name: &str) -> (String, &'static str) {
    (format!("let the replicas of {name} prefer different zones"), "prefer different zones for")
}

/// Returns the fix for a GPUStack component that has more replicas than nodes for them.
pub(crate) fn lowering_fix(context: FixContext<'_>, key: &WorkloadKey) -> Option<Fix> {
    let recommended = Recommended::find(context, key)?;
    recommended.recommendation.lowers_replicas().then(|| recommended.whole_fix())?
}

/// Returns whether a workload has the recommended settings, with which a replacement waits for a
/// node of its own.
pub(crate) fn waits_by_design(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    Recommended::find(context, key).is_some_and(|own| own.recommendation.waits_by_design())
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
    vec![HelmSetting { path: parent.to_owned(), value: ordered_map(entries), ..first.clone() }]
}
