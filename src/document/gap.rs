//! Information that a prediction is missing.

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot};
use crate::document::finding::ObjectRef;
use crate::kubernetes::pod_admission::AdmissionObstacle;

/// A class of unknowns that the simulation assumes together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GapClass {
    /// PDBs that were not read, or whose counts were not.
    Budgets,
    /// Nodes that may accept a pod.
    Nodes,
    /// Whether an owner recreates its pod, and whether the new pod is admitted.
    Replacements,
    /// Whether calls are served: webhooks that may be called or may be down, and components that
    /// may be running.
    Webhooks,
}

/// The workloads that a gap could affect.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum GapSubjects {
    /// The workloads whose pods the event stops.
    Stopped,
    /// The workloads that mount a volume that was not read, on any node.
    UnreadVolumeUsers,
    /// The workloads that mount an NFS export of an unknown server, on any node.
    NfsUsers,
    One(ObjectRef),
}

/// Something that was not read, or is not modeled, and what depends on it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Gap {
    /// The fact that could not be determined.
    pub what: String,
    /// The reason, and what the fact would have decided.
    pub why: String,
    /// The list that was not read, if one was.
    pub missing: Option<NotRead>,
    /// Whether every verdict depends on the gap, so that simulating its best and worst case does
    /// not settle it.
    pub decisive: bool,
    /// The class of unknowns that is simulated under both assumptions because of this gap.
    pub class: Option<GapClass>,
    /// Whether `--dry-run=server` decides it.
    pub resolved_by_dry_run: bool,
    /// Namespace and name of the pod that the gap depends on. Its state may resolve the gap a
    /// moment later.
    pub pod: Option<(String, String)>,
    pub subjects: GapSubjects,
    /// The step that settles it, if there is a better one than to check by hand.
    pub step: Option<String>,
}

impl Gap {
    /// Creates a gap for a list that was not read.
    pub fn unread(what: impl Into<String>, missing: &NotRead) -> Self {
        Self {
            what: what.into(),
            why: missing.to_string(),
            missing: Some(missing.clone()),
            decisive: false,
            class: None,
            resolved_by_dry_run: false,
            pod: None,
            subjects: GapSubjects::Stopped,
            step: None,
        }
    }

    pub(crate) fn with_step(self, step: String) -> Self {
        Self { step: Some(step), ..self }
    }

    /// Returns the fact, and the reason together with the step.
    pub(crate) fn into_what_and_why(self) -> (String, String) {
        match self.step {
            Some(step) => (self.what, format!("{}. To settle that, {step}", self.why)),
            None => (self.what, self.why),
        }
    }

    /// Creates a gap for a rule that is not modeled, or for a fact that no snapshot holds.
    pub fn undecided(what: impl Into<String>, why: impl Into<String>) -> Self {
        Self {
            what: what.into(),
            why: why.into(),
            missing: None,
            decisive: false,
            class: None,
            resolved_by_dry_run: false,
            pod: None,
            subjects: GapSubjects::Stopped,
            step: None,
        }
    }

    /// Returns the open question of an obstacle, or fails with the message of a refusal.
    pub(crate) fn of_obstacle(
        obstacle: AdmissionObstacle,
        class: GapClass,
    ) -> Result<Self, String> {
        let gap = match obstacle {
            AdmissionObstacle::Refused(why) => return Err(why),
            AdmissionObstacle::Unread { what, missing } => Self::unread(what, &missing),
            AdmissionObstacle::Undecided { what, why, dry_run_tells } => {
                Self { resolved_by_dry_run: dry_run_tells, ..Self::undecided(what, why) }
            }
        };
        Ok(gap.with_class(class))
    }

    /// Returns the gaps in the admission of a new pod.
    pub(crate) fn of_doubts(doubts: &[(AdmissionObstacle, bool)]) -> impl Iterator<Item = Self> {
        doubts.iter().cloned().filter_map(|(obstacle, decisive)| {
            Some(Self { decisive, ..Self::of_obstacle(obstacle, GapClass::Replacements).ok()? })
        })
    }

    pub(crate) fn of_unread_driver((driver, missing): (&str, NotRead)) -> Self {
        Self::unread(format!("which nodes have the driver {driver}"), &missing).decisive()
    }

    /// Returns a gap for each part of the assumed changes that was not checked.
    pub(crate) fn of_assumed_changes(snapshot: &Snapshot) -> impl Iterator<Item = Self> {
        snapshot.unchecked_changes.iter().map(|(what, why)| Self::undecided(what, why).decisive())
    }

    /// Sets the class of unknowns that is simulated under both assumptions.
    pub(crate) fn with_class(self, class: GapClass) -> Self {
        Self { class: Some(class), ..self }
    }

    pub(crate) fn about(self, subjects: GapSubjects) -> Self {
        Self { subjects, ..self }
    }

    /// Returns the condition under which the gap is harmless, as a clause that follows "provided
    /// that". `evicted` names the affected workloads.
    pub(crate) fn describe_when_harmless(&self, evicted: &str) -> String {
        if matches!(self.subjects, GapSubjects::UnreadVolumeUsers | GapSubjects::NfsUsers) {
            return "no other pod has its storage there".to_owned();
        }
        let Some(missing) = &self.missing else {
            return match self.class {
                Some(GapClass::Budgets) => format!("the PDBs allow the eviction of {evicted}"),
                Some(GapClass::Nodes) => "the evicted pods fit on other nodes".to_owned(),
                Some(GapClass::Replacements) => "the evicted pods are recreated".to_owned(),
                Some(GapClass::Webhooks) => "webhooks and admission policies allow it".to_owned(),
                None => "what was not checked changes nothing".to_owned(),
            };
        };
        let place = match &missing.scope {
            Scope::Namespace(namespace) => format!(" in namespace {namespace}"),
            Scope::Cluster | Scope::Node(_) => String::new(),
        };
        match missing.kind {
            // In a node failure, a PDB blocks nothing. It only affects the severity.
            Kind::PodDisruptionBudget if matches!(self.subjects, GapSubjects::One(_)) => {
                format!("the PDBs{place} are the recommended ones")
            }
            Kind::PodDisruptionBudget => format!("no PDB{place} protects {evicted}"),
            Kind::Pod if missing.reason == NotReadReason::OneNode => {
                "each evicted workload has a Ready pod on another node".to_owned()
            }
            Kind::Node if self.class == Some(GapClass::Nodes) => {
                "the evicted pods fit on other nodes".to_owned()
            }
            Kind::PersistentVolumeClaim
            | Kind::PersistentVolume
            | Kind::StorageClass
            | Kind::CsiNode
            | Kind::CsiDriver
            | Kind::VolumeAttachment => "the volumes can be used on other nodes".to_owned(),
            Kind::ResourceClaim | Kind::DeviceClass => {
                "other nodes have the requested devices".to_owned()
            }
            Kind::MutatingWebhookConfiguration
            | Kind::ValidatingWebhookConfiguration
            | Kind::ApiService
            | Kind::CustomResourceDefinition => {
                "every webhook and aggregated API keeps an endpoint".to_owned()
            }
            kind => format!("the unread {}{place} add no risk", kind.info().plural),
        }
    }

    /// Marks the gap as one that every verdict depends on.
    pub(crate) fn decisive(self) -> Self {
        Self { decisive: true, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_condition_for_unread_pdbs_depends_on_the_subjects() {
        let missing = NotRead {
            kind: Kind::PodDisruptionBudget,
            scope: Scope::Namespace("shop".to_owned()),
            reason: NotReadReason::NotInFiles,
        };
        let gap = Gap::unread("which PDBs exist", &missing);
        assert_eq!(gap.describe_when_harmless("web"), "no PDB in namespace shop protects web");

        let workload = ObjectRef {
            kind: "Deployment".to_owned(),
            namespace: Some("shop".to_owned()),
            name: "web".to_owned(),
        };
        let gap = gap.about(GapSubjects::One(workload));
        assert_eq!(
            gap.describe_when_harmless("web"),
            "the PDBs in namespace shop are the recommended ones"
        );
    }
}
