//! Builds the opening of an answer from its first risk: what happens, why the verdict is what it is,
//! and what to do.

use std::collections::BTreeSet;

use super::page::Prose;
use crate::document::accepted::BY_DESIGN;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::header::Header;
use crate::document::phrasing::{
    abbreviated_sentence_list, capitalize_clause, join_sentences, pluralize,
};
use crate::document::risk::{Cause, Risk};
use crate::render::accepted::accepted_reminder;
use crate::render::page::Block;
use crate::render::page::Headline;
use crate::text::shell::shell_quote;

const BROKEN_NOW: &str = "Broken now";

/// The parts of a document that its opening follows from.
#[derive(Clone, Copy)]
pub(super) struct Answer<'a> {
    pub header: &'a Header,
    pub verdict: Verdict,
    pub findings: &'a [Finding],
    /// Worst first.
    pub risks: &'a [Risk],
}

/// The first clauses of an opening, and the findings that they state.
#[derive(Default)]
pub(super) struct Lead<'a> {
    pub clauses: Vec<String>,
    pub stated: Vec<&'a Finding>,
}

impl<'a> Lead<'a> {
    pub(super) fn of_risk(risk: &'a Risk) -> Self {
        Self { clauses: vec![risk.text.clone()], stated: risk.lead().into_iter().collect() }
    }

    /// Creates a lead that states no finding.
    pub(super) fn plain(text: impl Into<String>) -> Self {
        Self { clauses: vec![text.into()], stated: Vec::new() }
    }

    /// Puts sentences in front.
    pub(super) fn after(mut self, clauses: impl IntoIterator<Item = String>) -> Self {
        self.clauses.splice(0..0, clauses);
        self
    }

    /// Puts the start of its first sentence in front, such as `If n1 fails, `.
    pub(super) fn starting_with(mut self, start: &str) -> Self {
        if let Some(first) = self.clauses.first_mut() {
            first.insert_str(0, start);
        }
        self
    }
}

impl<'a> Answer<'a> {
    /// Returns the risks that count against the verdict.
    pub(super) fn counted_risks(self) -> impl Iterator<Item = &'a Risk> {
        self.risks.iter().take_while(|risk| risk.severity > Severity::Info)
    }

    pub(super) fn first_risk(self) -> Option<&'a Risk> {
        self.counted_risks().next()
    }

    /// Returns the worst risk that a change removes, with its position.
    pub(super) fn first_curable(self) -> Option<(usize, &'a Risk)> {
        self.counted_risks().enumerate().find(|(_, risk)| !risk.cure.is_inevitable)
    }

    /// Returns the flags that accept exactly the risks that no change removes.
    pub(super) fn accept_flags(self) -> Option<Block> {
        let mut rules = BTreeSet::new();
        for risk in self.counted_risks().filter(|risk| risk.cure.is_inevitable) {
            for Problem { code, object, finding, .. } in &risk.problems {
                rules.insert(match &object.namespace {
                    _ if finding.cause == Some(Cause::WorkerRollout) => BY_DESIGN.to_owned(),
                    Some(namespace) => format!("{}={namespace}/{}", code.as_str(), object.name),
                    None => format!("{}={}", code.as_str(), object.name),
                });
            }
        }
        let flags: Vec<String> =
            rules.iter().map(|rule| shell_quote(&format!("--accept={rule}"))).collect();
        let label = "To accept what no change removes, add".to_owned();
        (!flags.is_empty()).then(|| Block::Command { label, command: flags.join(" ") })
    }

    /// Builds the opening. If `lead` does not explain the verdict, one more sentence does.
    pub(super) fn opening(self, lead: Lead<'_>, wide: bool) -> Headline {
        let Lead { mut clauses, mut stated } = lead;
        if let Some(first) = clauses.first_mut() {
            *first = capitalize_clause(first);
        }
        if let Some(risk) = self.risk_behind_gap(&stated) {
            clauses.push(format!("As far as is known, {}", risk.text));
            stated.extend(risk.lead());
        }
        clauses.extend(self.explain_verdict(&stated));
        clauses.extend(self.name_other_faults(&stated));
        let to_do = self.first_risk().map(|risk| risk.cure.sentence());
        let headline = Headline::new(self.verdict, self.findings, join_sentences(&clauses));
        Headline {
            stated: stated.iter().map(|finding| finding.key()).collect(),
            outage: self.describe_outages(),
            ..headline
        }
        .with_to_do(to_do.or_else(|| accepted_reminder(self.findings)))
        .with_source(self.header, wide)
    }

    /// Names what is broken now, other than what the lead states.
    fn name_other_faults(self, stated: &[&Finding]) -> Option<String> {
        let is_stated = |risk: &Risk| stated.iter().any(|finding| risk.contains(finding));
        let risks = self.counted_risks().filter(|risk| risk.is_present() && !is_stated(risk));
        let present =
            risks.flat_map(|risk| &risk.problems).filter(|problem| problem.finding.is_present());
        let mut seen = BTreeSet::new();
        let subjects =
            present.map(|problem| &problem.subject).filter(|subject| seen.insert(*subject));
        let names: Vec<String> = subjects.map(|subject| subject.name.clone()).collect();
        let label = if stated.iter().any(|finding| finding.is_present()) {
            "Also broken"
        } else {
            BROKEN_NOW
        };
        (!names.is_empty()).then(|| format!("{label}: {}", abbreviated_sentence_list(&names, 1)))
    }

    /// Describes the first outage that a prediction does not grade, and counts the others.
    fn describe_outages(self) -> Option<Prose> {
        let (first, others) = self.header.broken_now.split_first()?;
        let mut text = format!("{first}.");
        if !others.is_empty() {
            text.push_str(&format!(" `audit` shows {}.", pluralize(others.len(), "more outage")));
        }
        Some(Prose::labelled(BROKEN_NOW, text))
    }

    /// Returns the worst known risk, if the lead is only about missing data.
    fn risk_behind_gap(self, stated: &[&Finding]) -> Option<&'a Risk> {
        let is_gap = |finding: &&Finding| finding.code == Code::NotAssessed;
        if stated.is_empty() || !stated.iter().all(is_gap) {
            return None;
        }
        self.counted_risks().find(|risk| risk.severity != Severity::Unknown)
    }

    /// Names the problem that makes the verdict `unsafe`, if the lead is about a milder one. For
    /// example, lost data is only `at-risk`, while a pause of a webhook can be `unsafe`.
    fn explain_verdict(self, stated: &[&Finding]) -> Option<String> {
        if stated.is_empty() || stated.iter().any(|finding| finding.severity == Severity::Unsafe) {
            return None;
        }
        let mut problems = self.risks.iter().flat_map(|risk| &risk.problems).peekable();
        let first = *problems.peek()?;
        let problem = problems.find(|problem| problem.finding.severity == Severity::Unsafe)?;

        // The webhooks of a deadlock are down, so that sentence would add nothing.
        let is_culprit = first.culprits.iter().any(|key| {
            key.name == problem.subject.name
                && Some(&key.namespace) == problem.subject.namespace.as_ref()
        });
        if first.cause == Cause::WebhookDeadlock && (problem.cause == first.cause || is_culprit) {
            return None;
        }

        let is_same_event = (problem.event, &problem.node) == (first.event, &first.node);
        let event = if is_same_event { None } else { problem.describe_event() };
        let name = &problem.subject.name;
        let is_certain = problem.finding.certainty == Certainty::Certain;
        let why = match (extensions_of(problem), event) {
            (Some(what), _) if problem.event == EventKind::Rollout => {
                let takes = if is_certain { "takes" } else { "may take" };
                format!(" a rollout of {name} {takes} its {what} down")
            }
            (Some(what), event) => {
                let are = if is_certain { "are" } else { "may be" };
                let event = event.map(|event| format!(" {event}")).unwrap_or_default();
                format!(" the {what} of {name} {are} down{event}")
            }
            (None, Some(event)) => format!(", {event}, {}", problem.message),
            (None, None) => format!(" {}", problem.message),
        };
        Some(format!("it is unsafe because{why}"))
    }
}

/// Names what a workload serves for the API server, if a problem is its outage.
fn extensions_of(problem: &Problem) -> Option<&'static str> {
    match problem.code {
        _ if !problem.subject.is_workload() => None,
        Code::WebhookUnserved | Code::ConversionWebhookUnserved => Some("webhooks"),
        Code::ApiServiceUnserved => Some("APIs"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::checks::results::build_header;
    use crate::checks::{new_finding, object_ref};
    use crate::cluster::snapshot::Snapshot;
    use crate::document::risk::Cure;
    use crate::remediation::risks::causes::{self, EventInfo};
    use crate::render::page::Prose;

    fn risk(name: &str, code: Code, severity: Severity) -> Risk {
        let (object, text) =
            (object_ref("Deployment", "app", name), format!("the pod of {name} stops"));
        let finding = new_finding(code, severity, Certainty::Certain, object, text.clone());
        let event = EventInfo::new(EventKind::Drain, &[]);
        Risk {
            cause: Cause::Other(code),
            severity,
            text,
            workloads: Vec::new(),
            cure: Cure::in_words(format!("move {name}")),
            problems: vec![causes::problem(&Snapshot::default(), event, finding)],
            fixes: Vec::new(),
        }
    }

    #[test]
    fn states_the_first_risk_and_explains_a_worse_verdict() {
        let header = build_header("Audit", &Snapshot::default(), None);
        let open = |risks: &[Risk]| {
            let answer = Answer { header: &header, verdict: Verdict::Unsafe, findings: &[], risks };
            answer.opening(Lead::of_risk(&risks[0]), false)
        };
        let data = risk("db", Code::LocalData, Severity::AtRisk);
        let webhook = risk("hook", Code::WebhookUnserved, Severity::Unsafe);

        let headline = open(&[data, webhook.clone()]);
        assert_eq!(
            headline.text,
            "The pod of db stops. It is unsafe because the webhooks of hook are down."
        );
        assert_eq!(headline.to_do, Some(Prose::labelled("To do", "move db.")));
        assert_eq!(open(std::slice::from_ref(&webhook)).text, "The pod of hook stops.");

        let gap = risk("web", Code::NotAssessed, Severity::Unknown);
        assert_eq!(
            open(&[gap, webhook]).text,
            "The pod of web stops. As far as is known, the pod of hook stops."
        );
    }
}
