//! API server requests that a drain depends on, and the admission steps that can reject them.

use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::pod_admission::AdmissionObstacle;

use super::ids::WebhookId;
use super::model::{Model, ModelWebhook};
use super::state::RunState;

/// An API server request, such as an eviction, a cordon, a pod creation or a pod status update.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ApiCall {
    /// Fail-closed webhooks that match the request, each with whether it is certain to be called.
    pub webhooks: Vec<(WebhookId, bool)>,
    /// The reason why the request is rejected regardless of webhook availability.
    pub rejection: Option<String>,
    /// A gap that leaves it unknown whether the request is rejected for another reason.
    pub gap: Option<Gap>,
}

impl ApiCall {
    /// Records admission obstacles other than webhooks, and returns gaps for the undecidable ones.
    pub(crate) fn add_obstacles(
        &mut self,
        obstacles: Vec<AdmissionObstacle>,
        class: GapClass,
    ) -> Vec<Gap> {
        let gaps: Result<Vec<Gap>, String> =
            obstacles.into_iter().map(|obstacle| Gap::of_obstacle(obstacle, class)).collect();
        // A certain rejection makes the other unknowns irrelevant.
        self.rejection = gaps.as_ref().err().cloned();
        let gaps = gaps.unwrap_or_default();
        self.gap = gaps.first().cloned();
        gaps
    }
}

impl<'a> RunState<'a> {
    /// Returns whether the API server admits the request in this state.
    pub(crate) fn admits(&self, model: &Model<'a>, call: &ApiCall) -> bool {
        self.admits_where(model, call, |_| false)
    }

    /// Like [`Self::admits`], but treats the webhooks selected by `is_available` as available even
    /// if their last backend is terminating.
    pub(super) fn admits_where(
        &self,
        model: &Model<'a>,
        call: &ApiCall,
        is_available: impl Fn(WebhookId) -> bool,
    ) -> bool {
        let class = call.gap.as_ref().and_then(|gap| gap.class);
        call.rejection.is_none()
            && !class.is_some_and(|class| model.assumptions.is_worst(class))
            && !call.webhooks.iter().any(|(hook, certain)| {
                (*certain || model.assumptions.is_worst(GapClass::Webhooks))
                    && !is_available(*hook)
                    && self.is_webhook_down(model, *hook)
            })
    }

    /// Returns the request's webhooks that currently have no ready endpoint.
    pub(crate) fn unavailable_webhooks<'m>(
        &self,
        model: &'m Model<'a>,
        call: &ApiCall,
    ) -> impl Iterator<Item = &'m ModelWebhook<'a>> {
        let down = call.webhooks.iter().filter(|(hook, _)| self.is_webhook_down(model, *hook));
        down.map(|(hook, _)| &model.webhooks[*hook])
    }
}
