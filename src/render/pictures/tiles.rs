//! The picture of `--each`: a tile for each node, grouped by zone.

use std::collections::BTreeMap;

use crate::document::downtime::OutageKind;
use crate::document::each::{NodePreflight, PerNodePreflights};
use crate::document::finding::{Certainty, Verdict};
use crate::document::node_failure::{FailureSummary, NodeFailures};
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::pluralize;
use crate::render::accepted;
use crate::render::markup::{Markup, css_class};
use crate::render::style::Tint;

use super::{Picture, figure, zone_title};

/// Maximum number of nodes whose tiles have a summary.
const MAX_DETAILED: usize = 24;
/// Maximum number of nodes whose tiles show a name. With more, a tile is only an icon.
const MAX_NAMED: usize = 90;
/// Maximum number of nodes that are named below tiles without names.
const MAX_WORST: usize = 4;

/// The verdict for each node, worst first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tiles {
    title: &'static str,
    /// What a tile stands for: a node or a zone.
    unit: &'static str,
    tiles: Vec<Tile>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Tile {
    node: String,
    zone: Option<String>,
    verdict: &'static str,
    tint: Tint,
    summary: String,
}

/// Builds the picture, unless there is no node.
pub(in crate::render) fn picture(doc: &PerNodePreflights) -> Option<Picture> {
    let tiles = doc.nodes.iter().map(|row| Tile {
        node: row.node.clone(),
        zone: row.zone.clone(),
        verdict: accepted::verdict_label(row.verdict, row.accepted),
        tint: Tint::for_verdict(row.verdict, row.accepted),
        summary: summary(row),
    });
    let tiles = Tiles { title: "If you drain one node", unit: "node", tiles: tiles.collect() };
    (!doc.nodes.is_empty()).then_some(Picture::Tiles(tiles))
}

/// Builds the picture for the failure of each node or zone, unless there is none.
pub(in crate::render) fn failures(doc: &NodeFailures) -> Option<Picture> {
    let tiles = doc.failures.iter().map(|row| Tile {
        node: row.name().to_owned(),
        zone: row.node_zone.clone(),
        verdict: row.verdict.as_str(),
        tint: Tint::for_verdict(row.verdict, false),
        summary: failure_summary(row),
    });
    let (title, unit) = match doc.failures.first()?.zone {
        Some(_) => ("If one zone fails", "zone"),
        None => ("If one node fails", "node"),
    };
    Some(Picture::Tiles(Tiles { title, unit, tiles: tiles.collect() }))
}

fn failure_summary(row: &FailureSummary) -> String {
    let down = row.workloads.iter().filter(|workload| workload.goes_down()).count();
    match row.workloads.iter().filter(|workload| workload.stays_down()).count() {
        _ if row.verdict == Verdict::Unknown => "the effects are unknown".to_owned(),
        _ if down == 0 => "every workload keeps a Ready pod".to_owned(),
        0 => format!("{} down", pluralize(down, "workload")),
        lasting => format!("{} down, {lasting} may stay down", pluralize(down, "workload")),
    }
}

fn summary(row: &NodePreflight) -> String {
    let text = match (row.outcome, row.certainty) {
        (DrainOutcome::Unknown | DrainOutcome::NotReached, _) => "the outcome is unknown",
        (DrainOutcome::Hangs, Certainty::Certain) => "the drain hangs",
        (DrainOutcome::Fails, Certainty::Certain) => "the drain fails",
        (DrainOutcome::Refused, Certainty::Certain) => "the drain is refused",
        (_, Certainty::Possible) => "the drain may not finish",
        _ if row.verdict == Verdict::Unknown => "the effects are unknown",
        (DrainOutcome::Finishes, Certainty::Certain) => return effects(row),
    };
    text.to_owned()
}

fn effects(row: &NodePreflight) -> String {
    let mut parts = vec![format!("{} evicted", row.evicted)];
    if row.pending_pods.most > 0 {
        parts.push(format!("{} Pending", row.pending_pods));
    }
    if !row.outages.is_empty() {
        let possible = row.outages.iter().any(|down| down.kind == OutageKind::MayHaveNoReadyPod);
        let bound = if possible { "up to " } else { "" };
        parts.push(format!("{bound}{} down", pluralize(row.outages.len(), "workload")));
    }
    parts.join(", ")
}

impl Tile {
    fn html(&self, count: usize, markup: Markup) -> String {
        let (node, tint) = (markup.escape(&self.node), css_class(self.tint));
        let summary = markup.escape(&self.summary);
        let label = format!("{node}: {}, {summary}", self.verdict);
        match count {
            0..=MAX_DETAILED => format!(
                "<div class=\"tile {tint}\"><b>{node}</b>{}<small>{summary}</small></div>\n",
                markup.status(self.verdict, Some(self.tint))
            ),
            _ if count <= MAX_NAMED => format!(
                "<div class=\"tile small status {tint}\" title=\"{label}\"><b>{node}</b></div>\n"
            ),
            _ => format!(
                "<i class=\"tile tiny status {tint}\" role=\"img\" title=\"{label}\"></i>\n"
            ),
        }
    }
}

impl Tiles {
    pub(super) fn html(&self, markup: Markup) -> String {
        let mut zones: BTreeMap<Option<&str>, Vec<&Tile>> = BTreeMap::new();
        for tile in &self.tiles {
            zones.entry(tile.zone.as_deref()).or_default().push(tile);
        }
        let mut html = "<div class=\"zones\">\n".to_owned();
        for (zone, tiles) in &zones {
            let name = match zone {
                Some(zone) => markup.prose(&zone_title(zone)),
                None if zones.len() > 1 => "no zone".to_owned(),
                None => format!("all {}s", self.unit),
            };
            let drawn: String =
                tiles.iter().map(|tile| tile.html(self.tiles.len(), markup)).collect();
            html.push_str(&format!(
                "<div><p class=\"zone\">{name} <small>{}</small></p><div class=\"row\">\n{drawn}\
                    </div></div>\n",
                pluralize(tiles.len(), self.unit)
            ));
        }
        html.push_str("</div>\n");
        let bad = self.tiles.iter().filter(|tile| tile.tint != Tint::Good).take(MAX_WORST);
        let worst: String = bad.map(|tile| tile.html(0, markup)).collect();
        if self.tiles.len() > MAX_NAMED && !worst.is_empty() {
            html.push_str(&format!(
                "<p class=\"zone\">worst nodes</p><div class=\"row\">\n{worst}</div>\n"
            ));
        }
        figure("tiles", self.title, &html, &self.legend(markup))
    }

    /// Counts the nodes per verdict, worst first.
    fn legend(&self, markup: Markup) -> Vec<String> {
        let mut counts: Vec<(&Tile, usize)> = Vec::new();
        for tile in &self.tiles {
            match counts.iter_mut().find(|(first, _)| first.verdict == tile.verdict) {
                Some((_, count)) => *count += 1,
                None => counts.push((tile, 1)),
            }
        }
        let entries = counts.into_iter();
        entries
            .map(|(tile, count)| {
                markup.status(&format!("{count} {}", tile.verdict), Some(tile.tint))
            })
            .collect()
    }
}
