//! The pictures that follow the verdict on an HTML page.
//!
//! Each module holds one picture: its data, how that is taken from a document, and how it is drawn
//! with the classes in `pictures.css`. A picture only arranges what the document says. Where the
//! simulation leaves several outcomes open, it shows all of them or their range.

pub(crate) mod audit;
pub(crate) mod grid;
pub(crate) mod moves;
pub(crate) mod steps;
pub(crate) mod tiles;
pub(crate) mod timeline;

use crate::render::markup::Markup;

/// The picture of a command's result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Picture {
    Audit(audit::AuditPicture),
    Grid(grid::Grid),
    Moves(moves::Moves),
    Tiles(tiles::Tiles),
    Steps(steps::Steps),
    Timeline(timeline::Timeline),
}

impl Picture {
    /// Returns the picture as HTML.
    pub(super) fn html(&self, markup: Markup) -> String {
        match self {
            Self::Audit(audit) => audit.html(markup),
            Self::Grid(grid) => grid.html(markup),
            Self::Moves(moves) => moves.html(markup),
            Self::Tiles(tiles) => tiles.html(markup),
            Self::Steps(steps) => steps.html(markup),
            Self::Timeline(timeline) => timeline.html(markup),
        }
    }
}

/// Wraps a drawing in a figure with a title and a legend. All three must already be escaped.
fn figure(class: &str, title: &str, drawing: &str, legend: &[String]) -> String {
    let entries: String = legend.iter().map(|entry| format!("<span>{entry}</span>")).collect();
    let legend = match legend {
        [] => String::new(),
        _ => format!("<p class=\"legend\">{entries}</p>\n"),
    };
    format!(
        "<figure class=\"{class}\">\n<figcaption>{title}</figcaption>\n{drawing}{legend}</figure>\n"
    )
}

/// Returns a zone's name as a heading. A bare letter or number needs the word in front of it.
fn zone_title(zone: &str) -> String {
    if zone.len() <= 2 { format!("zone {zone}") } else { zone.to_owned() }
}

/// Joins the first `limit` chips, and counts the rest.
fn chips(all: impl ExactSizeIterator<Item = String>, limit: usize) -> String {
    let more = all.len().saturating_sub(limit);
    let more = (more > 0).then(|| format!("<span class=\"faint\">and {more} more</span>"));
    all.take(limit).chain(more).collect::<Vec<_>>().join(" ")
}
