//! `--by`: predictions for drainers other than kubectl.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};

use crate::catalog::drainers::{self, DRAINERS, Drainer};
use crate::checks::drain::preflight::Request;
use crate::cluster::snapshot::Snapshot;
use crate::document::run::OtherDrainer;
use crate::gpustack::install::Found;
use crate::maintenance::drainer_run::{self, Asked};

/// Maximum number of nodes for which other drainers are assessed without `--by`.
const FEW: usize = 30;

/// Maximum number of other drainers to report.
const TOLD: usize = 2;

/// Returns the parser for `--by`.
pub fn drainer() -> impl TypedValueParser<Value = &'static Drainer> {
    let values = DRAINERS.iter().map(|drainer| {
        PossibleValue::new(drainer.name).aliases(drainer.also.iter().copied()).help(drainer.title)
    });
    PossibleValuesParser::new(values)
        .try_map(|name| drainers::named(&name).ok_or("there is no such drainer"))
}

/// Returns the requested drainer, unless it is kubectl.
pub fn other(by: Option<&'static Drainer>) -> Option<&'static Drainer> {
    by.filter(|drainer| drainer.name != "kubectl")
}

/// Predicts the outcome for the drainers that usually manage these nodes. Returns nothing if `--by`
/// was given.
pub fn others(
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
    by: Option<&'static Drainer>,
) -> Vec<OtherDrainer> {
    if by.is_some() || request.nodes.len() > FEW {
        return Vec::new();
    }
    let mut drainers: Vec<&'static Drainer> = Vec::new();
    for node in request.nodes.iter().filter_map(|name| snapshot.nodes.find("", name)) {
        for drainer in drainers::owners(snapshot, node) {
            if !drainers.iter().any(|known| known.name == drainer.name) {
                drainers.push(drainer);
            }
        }
    }
    let answers = drainers.into_iter().take(TOLD).map(|drainer| {
        let asked = Asked { drainer, request, at_once: None, brief: true };
        OtherDrainer::of(&drainer_run::assess(snapshot, found, &asked))
    });
    answers.collect()
}
