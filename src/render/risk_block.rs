//! The one shape in which every format prints a risk: its severity, what happens, its code, why it
//! happens, and what to do.

use super::page::{Prose, TO_DO_LABEL};
use super::style::Tint;
use super::terminal::severity_tint;
use crate::document::codes::Code;
use crate::document::finding::Severity;
use crate::document::phrasing::with_period;
use crate::document::risk::Risk;
use crate::document::statement::Statement;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RiskBlock {
    /// The severity, or the verdict if the block opens an answer.
    pub label: String,
    pub tint: Tint,
    pub effect: String,
    /// The code to give to `explain`.
    pub code: Option<Code>,
    /// The cause, and who else is affected.
    pub reasons: Vec<Prose>,
    /// The fix of the risk.
    pub advice: Vec<Prose>,
}

impl RiskBlock {
    /// Creates a block without a code and without advice.
    pub(super) fn new(severity: Severity, statement: &Statement) -> Self {
        let why = statement.why.iter().map(|why| ("Why", why));
        let details =
            statement.details.iter().chain(&statement.others).map(|(label, text)| (*label, text));
        Self {
            label: if severity == Severity::Info { "note" } else { severity.as_str() }.to_owned(),
            tint: severity_tint(severity),
            effect: with_period(&statement.effect),
            code: None,
            reasons: why
                .chain(details)
                .map(|(label, text)| Prose::labelled(label, with_period(text)))
                .collect(),
            advice: Vec::new(),
        }
    }

    pub(super) fn of_risk(risk: &Risk, to_do: &str) -> Self {
        let advice = vec![Prose::labelled(TO_DO_LABEL, with_period(to_do))];
        Self {
            code: risk.code(),
            advice,
            ..Self::new(risk.severity, &risk.text.clone().capitalized())
        }
    }

    /// Creates a block with the effect, and only what tells it from similar risks.
    pub(super) fn abbreviated(risk: &Risk) -> Self {
        let mut short = Statement { details: Vec::new(), ..risk.text.clone() };
        // Rejected requests do not say whose risk it is, and a list of workloads needs their cause.
        if risk
            .problems
            .first()
            .is_some_and(|lead| lead.code != Code::WebhookUnserved && short.others.is_none())
        {
            short.why = None;
        }
        // Groups with one cause differ only in their fixes.
        let to_do = (risk.workloads.len() > 2)
            .then(|| Prose::labelled(TO_DO_LABEL, with_period(&risk.cure.text)));
        Self {
            code: risk.code(),
            advice: to_do.into_iter().collect(),
            ..Self::new(risk.severity, &short.capitalized())
        }
    }

    /// Returns the lines below the effect.
    pub fn lines(&self) -> impl Iterator<Item = &Prose> {
        self.reasons.iter().chain(&self.advice)
    }
}
