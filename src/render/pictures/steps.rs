//! The picture of `drain-plan`: the steps in order, with what is down in each.

use crate::document::downtime::{Downtime, OutageKind};
use crate::document::drain_plan::{DrainPlan, PlanStep};
use crate::document::finding::Verdict;
use crate::document::phrasing::pluralize;
use crate::render::markup::{Markup, css_class};
use crate::render::style::Tint;

use super::{Picture, chips, figure};

/// Number of steps above which consecutive steps without downtime share a row.
const MAX_UNMERGED: usize = 8;
/// Maximum number of rows.
const MAX_ROWS: usize = 16;
/// Maximum number of nodes or workloads that a row names.
const MAX_NAMES: usize = 5;

/// A plan's blocked nodes and its steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Steps {
    blocked: Vec<String>,
    steps: Vec<PlanStep>,
}

/// Builds the picture, unless the plan is empty.
pub(in crate::render) fn picture(doc: &DrainPlan) -> Option<Picture> {
    let blocked = Vec::from_iter(doc.blocked.iter().map(|node| node.node.clone()));
    (!blocked.is_empty() || !doc.steps.is_empty())
        .then(|| Picture::Steps(Steps { blocked, steps: doc.steps.clone() }))
}

/// Returns what goes down in a step if its commands are followed.
fn outages(step: &PlanStep) -> &[Downtime] {
    step.plan.as_ref().map_or(&step.down, |plan| &plan.downtime)
}

fn is_quiet(step: &PlanStep) -> bool {
    step.verdict == Verdict::Safe && step.down.is_empty() && step.plan.is_none() && !step.api_away
}

impl Steps {
    pub(super) fn html(&self, markup: Markup) -> String {
        let mut html = String::new();
        if !self.blocked.is_empty() {
            let nodes = self.blocked.iter().map(|node| markup.chip(node, "", None));
            html.push_str(&format!(
                "<div class=\"step blocked\"><b class=\"number bad\">&ndash;</b><div>{}</div>\
                    <div>{}</div><div>cannot be drained now, so no step has {}</div></div>\n",
                chips(nodes, MAX_NAMES),
                markup.status("blocked", Some(Tint::Bad)),
                if self.blocked.len() == 1 { "it" } else { "them" },
            ));
        }
        let merge = self.steps.len() > MAX_UNMERGED;
        let rows = self.steps.chunk_by(|one, next| merge && is_quiet(one) && is_quiet(next));
        let mut drawn = 0;
        for steps in rows.take(MAX_ROWS) {
            html.push_str(&row_html(steps, markup));
            drawn += steps.len();
        }
        let mut legend = Vec::new();
        if self.steps.iter().any(|step| !outages(step).is_empty()) {
            legend.push("<b>down</b>: has no Ready pod at some point of the step".to_owned());
        }
        if self.steps.len() > 1 {
            legend.push("Later steps show one way in which the pods may have moved.".to_owned());
        }
        if drawn < self.steps.len() {
            let more = pluralize(self.steps.len() - drawn, "more step");
            legend.push(format!("{more} in the table below."));
        }
        let html = format!("<div class=\"sequence\">\n{html}</div>\n");
        figure("steps", "The steps, and what is down in each", &html, &legend)
    }
}

/// Draws one step, or several consecutive steps in which nothing is down.
fn row_html(steps: &[PlanStep], markup: Markup) -> String {
    let (number, first) = match steps {
        [] => return String::new(),
        [only] => (only.number.to_string(), only),
        [first, .., last] => (format!("{}&ndash;{}", first.number, last.number), first),
    };
    let nodes = Vec::from_iter(steps.iter().flat_map(|step| &step.nodes));
    let tint = Tint::for_verdict(first.verdict, false);
    let api = first.api_away.then(|| markup.chip("Kubernetes API", "down", Some(Tint::Bad)));
    let workloads = outages(first).iter().map(|down| {
        let remark = match down.kind {
            OutageKind::NoReadyPod
            | OutageKind::ModelUnavailable
            | OutageKind::NoEndpoint
            | OutageKind::RequestsFail => "down",
            OutageKind::MayHaveNoReadyPod => "may be down",
            _ => "affected",
        };
        markup.chip(&down.subject.name_among(&first.down), remark, Some(Tint::Risk))
    });
    let down = Vec::from_iter(api.into_iter().chain(workloads));
    let down = match (down.is_empty(), first.verdict) {
        (true, Verdict::Unknown) => "<span class=\"faint\">not known</span>".to_owned(),
        (true, _) => "<span class=\"faint\">no workload loses its last Ready pod</span>".to_owned(),
        (false, _) => chips(down.into_iter(), MAX_NAMES),
    };
    let prepared = if first.plan.is_some() { "<small>With its preparation:</small> " } else { "" };
    format!(
        "<div class=\"step\"><b class=\"number {}\">{number}</b><div>{}</div><div>{} \
            <small>{} evicted</small></div><div>{prepared}{down}</div></div>\n",
        css_class(tint),
        chips(nodes.iter().map(|node| markup.chip(node, "", None)), MAX_NAMES),
        markup.status(first.verdict.as_str(), Some(tint)),
        steps.iter().map(|step| step.evictions).sum::<usize>(),
    )
}
