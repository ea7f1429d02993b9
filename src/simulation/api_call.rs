//! Requests to the API server on which a drain hangs, and what may refuse them.

use crate::document::gap::{Class, Gap};
use crate::kubernetes::creation::Obstacle;

use super::ids::WebhookId;
use super::model::{Hook, Model};
use super::state::State;

/// A request: an eviction, a cordon, the creation of a replacement, the report that it runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ApiCall {
    /// Webhooks that it needs, and whether it is certain that they are called.
    pub webhooks: Vec<(WebhookId, bool)>,
    /// Why it is refused, whoever answers.
    pub refused: Option<String>,
    /// Why else it may be refused.
    pub unclear: Option<Gap>,
}

impl ApiCall {
    /// Adds what stands against it besides webhooks; gives what of that cannot be told.
    pub fn heed(&mut self, obstacles: Vec<Obstacle>, class: Class) -> Vec<Gap> {
        let mut gaps = Vec::new();
        for obstacle in obstacles {
            gaps.push(match obstacle {
                // What is refused anyway does not hang on anything else.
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
    /// Whether the API server admits a request now.
    pub fn admits(&self, model: &Model<'a>, call: &ApiCall) -> bool {
        self.admits_where(model, call, |_| false)
    }

    /// The same, where some webhooks still answer though their last backend is ending.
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

    /// Webhooks of a request that have no ready endpoint now.
    pub fn unanswered<'m>(
        &self,
        model: &'m Model<'a>,
        call: &ApiCall,
    ) -> impl Iterator<Item = &'m Hook<'a>> {
        let down = call.webhooks.iter().filter(|(hook, _)| self.down(model, *hook));
        down.map(|(hook, _)| &model.hooks[*hook])
    }
}
