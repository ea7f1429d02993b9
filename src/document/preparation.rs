//! The steps with which `drain` prepares a drain. Scripts pass them as JSON.

use serde::{Deserialize, Serialize};

use crate::cluster::objects::RESYNC_ANNOTATION;

use super::action::{ActionObject, PlanAction, WaitCondition, WorkloadTargets};
use super::object_change::{Field, ObjectChange, PlanObject, Resource};

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum PreparationStep {
    Change(ObjectChange),
    Restart(PlanObject),
    CreateBudget { object: PlanObject, selector: String },
    AwaitReady { object: PlanObject, replicas: i64 },
    AwaitRollout(PlanObject),
}

impl PreparationStep {
    /// Returns the steps of an action, or `None` if it needs a person or cannot be recorded.
    pub(crate) fn from_action(action: &PlanAction) -> Option<Vec<Self>> {
        let steps = match action {
            // Every run starts with the cordon.
            PlanAction::Cordon(_) => Vec::new(),
            PlanAction::Uncordon(nodes) => {
                nodes.iter().map(|node| Self::Change(ObjectChange::uncordon(node))).collect()
            }
            PlanAction::Restart { targets, .. } => for_each(targets, Self::Restart)?,
            PlanAction::Scale { targets, replicas, current: Some(current) } => {
                for_each(targets, |object| {
                    let field = object.resource.scale_field();
                    Self::Change(ObjectChange::of_field(object, field, *current, *replicas))
                })?
            }
            PlanAction::SetFields { object, fields } => {
                let object = plan_object(object)?;
                // Each bound of an autoscaler can be undone without the other.
                let size = if object.resource == Resource::Hpa { 1 } else { fields.len().max(1) };
                let parts = fields.chunks(size);
                parts
                    .map(|part| {
                        Self::Change(ObjectChange { object: object.clone(), fields: part.to_vec() })
                    })
                    .collect()
            }
            PlanAction::Annotate { object, key: RESYNC_ANNOTATION, value } => {
                vec![Self::Change(ObjectChange::of_field(
                    plan_object(object)?,
                    Field::Recount,
                    (),
                    *value,
                ))]
            }
            PlanAction::CreateBudget { object, selector } => {
                vec![Self::CreateBudget {
                    object: plan_object(object)?,
                    selector: selector.clone(),
                }]
            }
            PlanAction::Wait { targets, condition, .. } => {
                for_each(targets, |object| match *condition {
                    WaitCondition::ReadyReplicas(replicas) => Self::AwaitReady { object, replicas },
                    WaitCondition::AnyReady => Self::AwaitReady { object, replicas: 1 },
                    WaitCondition::RolledOut => Self::AwaitRollout(object),
                })?
            }
            _ => return None,
        };
        steps.iter().all(Self::can_be_undone).then_some(steps)
    }

    /// Returns whether a later run would accept the record of this step.
    pub(crate) fn can_be_undone(&self) -> bool {
        match self {
            Self::Change(change) => change.is_plausible(),
            Self::CreateBudget { object, .. } => {
                ObjectChange::creation(object.clone()).is_plausible()
            }
            Self::Restart(object) => object.resource == Resource::Deployment,
            Self::AwaitReady { .. } | Self::AwaitRollout(_) => true,
        }
    }
}

fn plan_object(object: &ActionObject) -> Option<PlanObject> {
    PlanObject::parse(object.resource, &object.namespace, &object.name)
}

fn for_each(
    targets: &WorkloadTargets,
    step: impl Fn(PlanObject) -> PreparationStep,
) -> Option<Vec<PreparationStep>> {
    let objects = targets.references.iter().map(|reference| {
        let (resource, name) = reference.split_once('/')?;
        PlanObject::parse(resource, &targets.namespace, name)
    });
    objects.map(|object| object.map(&step)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scale(reference: &str, current: Option<i64>) -> Option<Vec<PreparationStep>> {
        let targets =
            WorkloadTargets { namespace: "app".to_owned(), references: vec![reference.to_owned()] };
        PreparationStep::from_action(&PlanAction::Scale { targets, replicas: 3, current })
    }

    #[test]
    fn a_step_keeps_the_form_that_scripts_store() {
        let stored = r#"[{"change":{"resource":"deployment","namespace":"app","name":"web","fields":[{"field":"replicas","from":2,"to":3}]}}]"#;
        assert_eq!(scale("deployment/web", Some(2)), Some(serde_json::from_str(stored).unwrap()));
    }

    #[test]
    fn a_change_without_an_undo_is_no_step() {
        assert_eq!(scale("deployment/web", None), None);
        assert_eq!(scale("deployment/web", Some(0)), None);
        assert_eq!(scale("kafka/web", Some(2)), None);
    }
}
