//! Changes how a workload is rolled out.
//!
//! Each change is a JSON merge patch. The same value is applied to the simulated workload and
//! printed, so the command does what was simulated.

use serde_json::{Value, json};

use super::next_apply::{self, Edit};
use super::recommended::Recommended;
use crate::cluster::objects::OwnedField;
use crate::document::action::PlanAction;
use crate::document::chart_goal::ChartGoal;
use crate::document::helm_values::HelmSetting;
use crate::gpustack::values::Field;
use crate::kubernetes::surge;
use crate::kubernetes::workloads::desired_replicas;
use crate::simulation::apply::edit::merge_patched;
use crate::simulation::rollout::{GroupSet, Rollout, Workload};

use super::owner::{Owner, conflict_of_workload};
use super::{Applicability, Blocker, Fix, FixContext, FixKind, extra_pod, spread};

/// A kind of patch, from mild to harsh.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Patch {
    Resume,
    /// Spread constraints count only the pods of one revision.
    SpreadByRevision,
    /// A new pod starts before an old one stops.
    SurgeFirst,
    /// Stops this many old pods before new ones start.
    StopFirst(usize),
    Recreate,
}

impl Patch {
    fn to_json(self, workload: &Workload) -> Value {
        let strategy = match workload {
            Workload::Deployment(_) | Workload::Groups(_) => "strategy",
            _ => "updateStrategy",
        };
        let rolling = |surge: usize, unavailable: usize| json!({"maxSurge": surge, "maxUnavailable": unavailable});
        let spec = match self {
            Self::Resume => json!({"paused": false}),
            Self::SpreadByRevision => {
                json!({"template": {"spec": {"topologySpreadConstraints": spread::constraints_by_revision(workload)}}})
            }
            Self::SurgeFirst => {
                json!({strategy: {"type": "RollingUpdate", "rollingUpdate": rolling(1, 0)}})
            }
            Self::StopFirst(pods) => json!({strategy: {"rollingUpdate": rolling(0, pods)}}),
            Self::Recreate => json!({strategy: {"type": "Recreate", "rollingUpdate": null}}),
        };
        json!({"spec": spec})
    }

    fn goal(self, workload: &Workload) -> Option<ChartGoal> {
        let spec = &self.to_json(workload)["spec"];
        spec.get("strategy").or(spec.get("updateStrategy")).cloned().map(ChartGoal::Strategy)
    }

    fn action(self, workload: &Workload) -> PlanAction {
        let key = workload.key();
        let resource = match workload {
            Workload::StatefulSet(_) => "statefulset",
            Workload::DaemonSet(_) => "daemonset",
            Workload::Deployment(_) | Workload::Groups(_) => "deployment",
        };
        super::patch(resource, &key.namespace, &key.name, self.to_json(workload))
    }

    /// Returns a rollout whose workload has the patch.
    pub(crate) fn apply(self, rollout: &Rollout) -> Option<Rollout> {
        let patch = self.to_json(&rollout.workload);
        let workload = match &rollout.workload {
            Workload::Deployment(it) => Workload::Deployment(merge_patched(it, &patch)?),
            Workload::StatefulSet(it) => Workload::StatefulSet(merge_patched(it, &patch)?),
            Workload::DaemonSet(it) => Workload::DaemonSet(merge_patched(it, &patch)?),
            Workload::Groups(it) => {
                let strategy = merge_patched(&it.strategy, &patch["spec"]["strategy"])?;
                Workload::Groups(Box::new(GroupSet { strategy, ..GroupSet::clone(it) }))
            }
        };
        Some(Rollout { workload, ..rollout.clone() })
    }

    /// Says which field of a serving resource has the effect of the patch. Returns `None` if the
    /// workload belongs to none.
    pub(crate) fn describe_in_resource(self, workload: &Workload) -> Option<String> {
        let strategy = &self.to_json(workload)["spec"]["strategy"];
        let rolling = &strategy["rollingUpdate"];
        let limits = format!(
            "maxSurge: {}, maxUnavailable: {}",
            rolling["maxSurge"], rolling["maxUnavailable"]
        );
        if let Some(set) = workload.groups() {
            let field = "spec.rolloutStrategy.rollingUpdateConfiguration";
            return Some(format!(
                "in {} {}, set {field} to {{{limits}}}",
                set.kind, set.metadata.name
            ));
        }

        let meta = workload.metadata();
        let owner = meta.controller().filter(|owner| owner.kind.as_str() == "InferenceService")?;
        let value = match self {
            Self::Recreate => "{type: Recreate}".to_owned(),
            Self::SurgeFirst | Self::StopFirst(_) => {
                format!("{{type: RollingUpdate, rollingUpdate: {{{limits}}}}}")
            }
            Self::Resume | Self::SpreadByRevision => return None,
        };
        let component = meta.labels.get_str("component")?;
        Some(format!(
            "in InferenceService {}, set spec.{component}.deploymentStrategy to {value}",
            owner.name
        ))
    }

    /// Describes the patch of a workload, and the same for several workloads.
    pub(crate) fn describe(self, workload: &Workload) -> (String, &'static str) {
        let name = &workload.metadata().name;
        match self {
            Self::SurgeFirst if workload.surges() => {
                (format!("set maxUnavailable to 0 for {name}"), "set maxUnavailable to 0 for")
            }
            Self::Resume => (format!("resume {name}"), "resume"),
            Self::SpreadByRevision => {
                (format!("let the spread of {name} count only the pods of one revision"), "")
            }
            Self::SurgeFirst => (
                format!("use a rolling update with maxSurge 1 for {name}"),
                "use a rolling update with maxSurge 1 for",
            ),
            Self::StopFirst(1) => (
                format!("let {name} stop an old pod before a new one starts"),
                "stop an old pod before a new one starts in",
            ),
            Self::StopFirst(pods) => (
                format!("let {pods} pods of {name} be unavailable"),
                "let more pods be unavailable in",
            ),
            Self::Recreate => (format!("use Recreate for {name}"), "use Recreate for"),
        }
    }
}

/// Returns the patch of a workload as a fix.
///
/// # Errors
/// Fails if the owner reverts it, or if it overlaps pods that must run alone. That includes a
/// component of GPUStack for which `Recreate` is recommended.
pub(crate) fn change(
    context: FixContext<'_>,
    workload: &Workload,
    patch: Patch,
) -> Result<Fix, Blocker> {
    if patch == Patch::SpreadByRevision {
        return spread::by_revision(context, workload);
    }
    if patch != Patch::Resume
        && let Some(recommended) = Recommended::find(context, &workload.key())
    {
        let (recreates, surges) =
            (recommended.recommendation.wanted.recreates, patch == Patch::SurgeFirst);
        if recreates && surges && recommended.setting(Field::Strategy).is_some() {
            return Err(Blocker::NotApplicable);
        }
        if (recreates || surges)
            && let Ok(fix) = recommended.fix(Field::Strategy)
        {
            return Ok(fix);
        }
    }
    patch_only(context, workload, patch)
}

/// Returns the patch that lets a server-side apply return these Deployments to `Recreate`. The server
/// has defaulted their `rollingUpdate`, which no manager owns, and which `Recreate` forbids.
pub(crate) fn restore_recreate(namespace: &str, names: &[&str]) -> PlanAction {
    let patch = r#"{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}"#;
    let words = [&["patch", "deployment"], names, &["-n", namespace, "--type=merge", "-p", patch]];
    PlanAction::Kubectl(words.concat().into_iter().map(str::to_owned).collect())
}

/// Like [`change`], without the other settings that a component of GPUStack needs for it.
pub(crate) fn patch_only(
    context: FixContext<'_>,
    workload: &Workload,
    patch: Patch,
) -> Result<Fix, Blocker> {
    let key = workload.key();
    if workload.groups().is_some() {
        return Err(Blocker::NotApplicable);
    }
    let cost = Owner::of_workload(context, &key).cost_of_editing("update strategy")?;
    // The charts set only the type of the strategy.
    let (applicability, chart_type) = match patch {
        Patch::SurgeFirst => {
            extra_pod::check_may_overlap(context.snapshot, &key)?;
            (Applicability::IfSupported, Some("RollingUpdate"))
        }
        Patch::Recreate => (Applicability::Safe, Some("Recreate")),
        _ => (Applicability::Safe, None),
    };
    let value =
        context.setting(&key, |id| Some(HelmSetting::new(id.info().strategy_key?, chart_type?)));
    let conflict = conflict_of_workload(context.snapshot, &key, OwnedField::Strategy);
    let (text, plural) = patch.describe(workload);
    let fix = Fix {
        text,
        plural,
        kind: FixKind::Strategy,
        applicability,
        actions: vec![patch.action(workload)],
        values: Vec::from_iter(value),
        goals: patch.goal(workload).into_iter().collect(),
        costs: cost.into_iter().chain(conflict).collect(),
        stops_in_rollouts: match patch {
            Patch::Recreate => true,
            Patch::StopFirst(_) => desired_replicas(context.snapshot, &key) == Some(1),
            _ => false,
        },
        workload: Some(key),
        ..Fix::default()
    };
    let recreates = matches!(workload, Workload::Deployment(deployment) if surge::fenceposts(deployment).is_none());
    let edit = match patch {
        Patch::Resume | Patch::SpreadByRevision => return Ok(fix),
        Patch::Recreate => Edit::UseRecreate,
        Patch::SurgeFirst if recreates => Edit::LeaveRecreate,
        Patch::SurgeFirst | Patch::StopFirst(_) => Edit::RollingParameters,
    };
    Ok(next_apply::account_for(fix, workload.metadata(), edit))
}
