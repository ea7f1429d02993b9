//! `--by`: predictions for drainers other than kubectl.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};

use crate::catalog::drainers::{self, DRAINERS, Drainer};
use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::snapshot::Snapshot;
use crate::document::drainer_run::OtherDrainer;
use crate::gpustack::install::Installations;
use crate::maintenance::drainer_run::{self, RunOptions};

/// Maximum number of nodes for which other drainers are assessed without `--by`.
const MAX_NODES_FOR_OTHER_DRAINERS: usize = 30;

/// Maximum number of other drainers to report.
const MAX_OTHER_DRAINERS: usize = 2;

/// Returns the parser for `--by`.
pub(crate) fn drainer_parser() -> impl TypedValueParser<Value = &'static Drainer> {
    let values = DRAINERS.iter().map(|drainer| {
        PossibleValue::new(drainer.name)
            .aliases(drainer.aliases.iter().copied())
            .help(drainer.title)
    });
    PossibleValuesParser::new(values)
        .try_map(|name| drainers::find_by_name(&name).ok_or("there is no such drainer"))
}

/// Returns the requested drainer, unless it is kubectl.
pub(crate) fn unless_kubectl(by: Option<&'static Drainer>) -> Option<&'static Drainer> {
    by.filter(|drainer| drainer.name != "kubectl")
}

/// Predicts the outcome for the drainers that usually manage these nodes. Returns nothing if `--by`
/// was given.
pub(crate) fn predict_other_drainers(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
    by: Option<&'static Drainer>,
) -> Vec<OtherDrainer> {
    if by.is_some() || request.nodes.len() > MAX_NODES_FOR_OTHER_DRAINERS {
        return Vec::new();
    }
    let mut drainers: Vec<&'static Drainer> = Vec::new();
    for node in request.nodes.iter().filter_map(|name| snapshot.nodes.find("", name)) {
        for drainer in drainers::default_drainers(snapshot, node) {
            if !drainers.iter().any(|known| known.name == drainer.name) {
                drainers.push(drainer);
            }
        }
    }
    let predictions = drainers.into_iter().take(MAX_OTHER_DRAINERS).map(|drainer| {
        let options = RunOptions { drainer, request, concurrency: None, skip_plan_search: true };
        OtherDrainer::from_run(&drainer_run::assess(snapshot, installations, &options))
    });
    predictions.collect()
}
