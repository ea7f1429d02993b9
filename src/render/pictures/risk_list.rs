//! The list of risks at the top of an HTML page. Each risk opens to its cure and its workloads.

use crate::document::phrasing::{capitalize, capitalize_clause, pluralize, with_period};
use crate::document::risk::Risk;
use crate::render::markup::{Markup, css_class};
use crate::render::page::{Block, Prose};
use crate::render::style::Tint;
use crate::render::terminal::severity_tint;
use crate::render::{cures, html};

/// In a longer list, an open cure would push the next risks off the first screen.
const MAX_RISKS_WITH_OPEN_CURE: usize = 2;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RiskList(Vec<RiskItem>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct RiskItem {
    severity: &'static str,
    tint: Tint,
    text: String,
    /// The cure in a few words.
    label: String,
    cure: Vec<Block>,
    workloads: Option<Block>,
}

impl RiskList {
    /// Builds the list. Only a wide page becomes HTML, so it is empty otherwise.
    pub(in crate::render) fn new(risks: &[Risk], wide: bool) -> Self {
        let shown = if wide { risks } else { &[] };
        Self(shown.iter().map(|risk| item(risk, cures::blocks(&risk.cure, true))).collect())
    }

    /// Builds the list for a drain, whose commands are in its plan.
    pub(in crate::render) fn of_drain(risks: &[Risk], wide: bool) -> Self {
        let item = |risk: &Risk| {
            let lasting = risk.cure.lasting.as_ref();
            let lasting =
                lasting.map(|text| Prose::labelled("For the next time", with_period(text)).into());
            let mut item = item(risk, lasting.into_iter().collect());
            item.cure[0] = Prose::labelled("Cure", with_period(&risk.cure.text)).into();
            RiskItem { label: String::new(), ..item }
        };
        let shown = if wide { risks } else { &[] };
        Self(shown.iter().map(item).collect())
    }

    pub(in crate::render) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(in crate::render) fn html(&self, markup: Markup) -> String {
        let mut text = "<h2>Risks and their cures</h2>\n".to_owned();
        for (index, risk) in self.0.iter().enumerate() {
            let details: Vec<Block> = risk.cure.iter().chain(&risk.workloads).cloned().collect();
            text.push_str(&format!(
                "<details class=\"finding {}\"{}>\n<summary>{} <span>{}</span> \
                    <small>{}</small></summary>\n{}</details>\n",
                css_class(risk.tint),
                if index == 0 && self.0.len() <= MAX_RISKS_WITH_OPEN_CURE { " open" } else { "" },
                markup.status(risk.severity, Some(risk.tint)),
                markup.prose(&risk.text),
                markup.escape(&risk.label),
                html::blocks_to_html(markup, &details),
            ));
        }
        text
    }
}

fn item(risk: &Risk, mut cure: Vec<Block>) -> RiskItem {
    let names: Vec<String> = risk
        .workloads
        .iter()
        .map(|workload| {
            format!("{}/{}", workload.namespace.as_deref().unwrap_or_default(), workload.name)
        })
        .collect();
    let count = capitalize(&pluralize(names.len(), "workload"));
    cure.insert(0, Prose::labelled("Cure", risk.cure.sentence()).into());
    RiskItem {
        severity: risk.severity.as_str(),
        tint: severity_tint(risk.severity),
        text: with_period(&capitalize_clause(&risk.text)),
        label: cures::label(&risk.cure, ", if supported"),
        cure,
        workloads: (!names.is_empty()).then(|| Prose::labelled(count, names.join(", ")).into()),
    }
}
