//! API server requests that a drain depends on, and the admission steps that can reject them.

use crate::document::gap::{Class, Gap};
use crate::kubernetes::creation::Obstacle;

use super::ids::WebhookId;
use super::model::{Hook, Model};
use super::state::State;

/// An API server request, such as an eviction, a cordon, a pod creation or a pod status update.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ApiCall {
    /// Fail-closed webhooks that match the request, each with whether it is certain to be called.
    pub webhooks: Vec<(WebhookId, bool)>,
    /// The reason why the request is rejected regardless of webhook availability.
    pub refused: Option<String>,
    /// A gap that leaves it unknown whether the request is rejected for another reason.
    pub unclear: Option<Gap>,
}

impl ApiCall {
    /// Records admission obstacles other than webhooks, and returns gaps for the undecidable ones.
    pub fn add_obstacles(&mut self, obstacles: Vec<Obstacle>, class: Class) -> Vec<Gap> {
        let mut gaps = Vec::new();
        for obstacle in obstacles {
            gaps.push(match obstacle {
                // A certain rejection makes the other unknowns irrelevant.
                Obstacle::Refused(why) => {
                    self.refused = Some(why);
                    return Vec::new();
                }
                Obstacle::Unread { what, missing } => Gap::unread(what, &missing).of(class),
                Obstacle::Undecided { what, why, dry_run_tells } => {
                    Gap { dry_run_tells, ..Gap::undecided(what, why).of(class) }
                }
            });
        }
        self.unclear = gaps.first().cloned();
        gaps
    }
}

impl<'a> State<'a> {
    /// Returns whether the API server admits the request in this state.
    pub fn admits(&self, model: &Model<'a>, call: &ApiCall) -> bool {
        self.admits_where(model, call, |_| false)
    }

    /// Like [`Self::admits`], but treats the webhooks selected by `answers` as available even if
    /// their last backend is terminating.
    pub(super) fn admits_where(
        &self,
        model: &Model<'a>,
        call: &ApiCall,
        answers: impl Fn(WebhookId) -> bool,
    ) -> bool {
        let class = call.unclear.as_ref().and_then(|gap| gap.class);
        call.refused.is_none()
            && !class.is_some_and(|class| model.assume.worst(class))
            && !call.webhooks.iter().any(|(hook, certain)| {
                (*certain || model.assume.worst(Class::Calls))
                    && !answers(*hook)
                    && self.down(model, *hook)
            })
    }

    /// Returns the request's webhooks that currently have no ready endpoint.
    pub fn unanswered<'m>(
        &self,
        model: &'m Model<'a>,
        call: &ApiCall,
    ) -> impl Iterator<Item = &'m Hook<'a>> {
        let down = call.webhooks.iter().filter(|(hook, _)| self.down(model, *hook));
        down.map(|(hook, _)| &model.hooks[*hook])
    }
}
