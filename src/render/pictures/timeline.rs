//! The picture of `rollout-preflight` and `node-failure`: each workload's Ready pods over time.

use crate::document::finding::Certainty;
use crate::document::node_failure::{NodeFailure, RecoveryCause, WorkloadRecovery};
use crate::document::phrasing::pluralize;
use crate::document::preflight::CountRange;
use crate::document::rollout::{RolloutOutcome, RolloutPreflight, RolloutRow};
use crate::document::seconds::DurationRange;
use crate::render::markup::Markup;
use crate::render::node_failure::describe_recovery;
use crate::render::style::Tint;
use crate::render::table::Cell;

use super::{Picture, figure};

/// Maximum number of workloads.
const MAX_TRACKS: usize = 12;
/// Percentage of the width that shows the state before the event.
const BEFORE: u64 = 8;
/// Percentage of the width that the time axis uses. The rest shows the final state.
const DURING: u64 = 80;
/// Minimum percentage of the width that a phase needs for a label.
const MIN_LABELLED: u64 = 7;
/// Distances between the marks of the time axis, in seconds.
const TICKS: [u64; 11] = [5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21_600, 86_400];
/// Maximum number of intervals on the time axis.
const MAX_TICKS: u64 = 6;

/// Ready pods over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    /// What happens at second 0.
    event: &'static str,
    /// Whether positions are times. Otherwise they give only the order.
    timed: bool,
    tracks: Vec<Track>,
    /// The number of workloads that are not drawn.
    omitted: usize,
    /// What the reader must know about the certainty of the picture.
    caveat: &'static str,
}

/// One workload.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Track {
    namespace: String,
    name: String,
    before: i64,
    /// Each phase lasts until the next one starts. The last one does not end.
    phases: Vec<Phase>,
    result: Cell,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Phase {
    start: u64,
    ready: CountRange,
    /// The Ready pods that a rollout has already replaced.
    updated: i64,
}

impl Phase {
    const fn new(start: u64, least: i64, most: i64) -> Self {
        Self { start, ready: CountRange { least, most }, updated: 0 }
    }
}

/// Builds the picture of rollouts, unless nothing restarts.
pub(in crate::render) fn rollouts(doc: &RolloutPreflight) -> Option<Picture> {
    let shown = doc.rollouts.iter().take(MAX_TRACKS);
    let timed = shown.clone().all(|row| row.startup_seconds.is_some() || row.timeline.len() < 2);
    let timeline = Timeline {
        event: "start",
        timed,
        tracks: shown.map(rollout_track).collect(),
        omitted: doc.rollouts.len().saturating_sub(MAX_TRACKS),
        caveat: match timed {
            true => "The worst simulated run. Times are estimates.",
            false => "The worst simulated run, in order. The durations are not known.",
        },
    };
    (!doc.rollouts.is_empty()).then_some(Picture::Timeline(timeline))
}

fn rollout_track(row: &RolloutRow) -> Track {
    let count = |pods: usize| i64::try_from(pods).unwrap_or(i64::MAX);
    let mut phases = Vec::from_iter(row.timeline.iter().map(|point| Phase {
        updated: count(point.updated),
        ..Phase::new(point.seconds, count(point.ready), count(point.ready))
    }));
    if phases.is_empty() {
        phases.push(Phase::new(0, count(row.before), count(row.before)));
    }
    let certain = row.certainty == Certainty::Certain;
    let goes_down = row.lowest == 0 && row.before > 0 && row.replicas > 0;
    let (text, tint) = match (row.outcome, row.downtime_seconds) {
        (RolloutOutcome::Rejected, _) => ("is rejected".to_owned(), Tint::Bad),
        (RolloutOutcome::Stalls, _) if certain => ("stalls".to_owned(), Tint::Bad),
        (RolloutOutcome::Stalls, _) => ("may stall".to_owned(), Tint::Risk),
        (_, Some(downtime)) => (format!("down for {}", downtime.format_short()), Tint::Risk),
        _ if goes_down => ("down, then finishes".to_owned(), Tint::Risk),
        _ => ("finishes".to_owned(), Tint::Good),
    };
    Track {
        namespace: row.namespace.clone(),
        name: row.name.clone(),
        before: count(row.before),
        phases,
        result: Cell::new(text).tinted(Some(tint)),
    }
}

/// Builds the picture of a failure, unless only DaemonSets lose a Ready pod.
pub(in crate::render) fn failure(doc: &NodeFailure) -> Option<Picture> {
    let rows = doc.workloads.iter();
    let rows = Vec::from_iter(
        rows.filter(|row| row.cause != RecoveryCause::DaemonSet && row.lowest < row.before),
    );
    let shown = &rows[..rows.len().min(MAX_TRACKS)];
    let timeline = Timeline {
        event: "failure",
        timed: shown.iter().any(|row| row.recovery_seconds.or(row.downtime_seconds).is_some()),
        tracks: shown.iter().map(|row| failure_track(row, &doc.nodes)).collect(),
        omitted: rows.len() - shown.len(),
        caveat: "If you do nothing, and the failure lasts.",
    };
    (!rows.is_empty()).then_some(Picture::Timeline(timeline))
}

fn failure_track(row: &WorkloadRecovery, nodes: &[String]) -> Track {
    let tint = match (row.stays_down(), row.goes_down() || row.recovery_seconds.is_none()) {
        (true, _) => Tint::Bad,
        (false, true) => Tint::Risk,
        (false, false) => Tint::Good,
    };
    let when = describe_recovery(row, nodes);
    let result = match row.cause {
        _ if row.recovery_seconds.is_some() && row.goes_down() => format!("back after {when}"),
        _ if row.recovery_seconds.is_some() => format!("stays up, replaced after {when}"),
        RecoveryCause::Operator => "recovery is unknown".to_owned(),
        cause if cause.is_permanent() => "does not recover".to_owned(),
        _ if row.stays_down() => format!("down until {when}"),
        _ => format!("fewer pods until {when}"),
    };
    Track {
        namespace: row.namespace.clone(),
        name: row.title(),
        before: row.before,
        phases: failure_phases(row),
        result: Cell::new(result).tinted(Some(tint)),
    }
}

/// Returns bounds for each period, because the document has no count between its times.
fn failure_phases(row: &WorkloadRecovery) -> Vec<Phase> {
    let Some(DurationRange { least, most }) = row.recovery_seconds.or(row.downtime_seconds) else {
        return vec![Phase::new(0, row.lowest, row.after.most.max(row.lowest))];
    };
    let first_return = match row.cause {
        // A preempted pod runs on until a replacement needs its node.
        RecoveryCause::Preempted => 0,
        _ => row.downtime_seconds.map_or(least, |down| down.least.min(least)),
    };
    let mut phases =
        Vec::from_iter((first_return > 0).then_some(Phase::new(0, row.lowest, row.lowest)));
    if first_return < most {
        phases.push(Phase::new(first_return.into(), row.lowest, row.after.most.max(row.lowest)));
    }
    phases.push(Phase::new(most.into(), row.after.least, row.after.most));
    phases
}

impl Timeline {
    fn phases(&self) -> impl Iterator<Item = &Phase> {
        self.tracks.iter().flat_map(|track| &track.phases)
    }

    pub(super) fn html(&self, markup: Markup) -> String {
        let end = self.phases().map(|phase| phase.start).max().unwrap_or(0).max(1);
        let mut html = format!("<div class=\"tracks\">\n{}", self.axis_html(end));
        for track in &self.tracks {
            html.push_str(&format!(
                "<div class=\"workload\"><div>{} <small>{}</small></div><div class=\"plot\">{}\
                    </div><div>{}</div></div>\n",
                markup.prose(&track.name),
                markup.prose(&track.namespace),
                track.plot_html(end),
                markup.status(&track.result.text, track.result.tint),
            ));
        }
        html.push_str("</div>\n");
        let updates = self.phases().any(|phase| phase.updated > 0);
        let keys = [
            (true, "old", if updates { "old pods" } else { "Ready" }),
            (updates, "sure", "new pods"),
            (self.phases().any(|it| it.ready.least < it.ready.most), "maybe", "may be Ready"),
            (self.phases().any(|it| it.ready.most == 0), "outage", "no Ready pod"),
        ];
        let used = keys.into_iter().filter(|(used, ..)| *used);
        let mut legend = Vec::from_iter(
            used.map(|(_, class, meaning)| format!("<i class=\"key {class}\"></i> {meaning}")),
        );
        legend.push(self.caveat.to_owned());
        if self.omitted > 0 {
            legend
                .push(format!("{} in the table below.", pluralize(self.omitted, "more workload")));
        }
        figure("timeline", "Ready pods over time", &html, &legend)
    }

    fn axis_html(&self, end: u64) -> String {
        let mut marks = format!("<span style=\"left:{BEFORE}%\">{}</span>", self.event);
        let step = TICKS.into_iter().find(|step| end / step <= MAX_TICKS).filter(|_| self.timed);
        for seconds in step.into_iter().flat_map(|step| (1..=end / step).map(move |it| it * step)) {
            let label = match seconds {
                _ if seconds % 3600 == 0 => format!("{}h", seconds / 3600),
                _ if seconds % 60 == 0 => format!("{}m", seconds / 60),
                _ => format!("{seconds}s"),
            };
            let left = position(seconds, end);
            marks.push_str(&format!("<span style=\"left:{left}%\">{label}</span>"));
        }
        format!("<div class=\"axis\">{marks}</div>\n")
    }
}

/// Converts a time to a percentage of the width.
fn position(time: u64, end: u64) -> u64 {
    BEFORE + time.saturating_mul(DURING) / end
}

impl Track {
    fn plot_html(&self, end: u64) -> String {
        let top = self.phases.iter().map(|phase| phase.ready.most).fold(self.before, i64::max);
        let bottom = self.phases.iter().map(|phase| phase.ready.most).fold(self.before, i64::min);
        let before = Phase::new(0, self.before, self.before);
        let mut spans = vec![(0, BEFORE, &before)];
        let ends = self.phases.iter().skip(1).map(|next| position(next.start, end)).chain([100]);
        for (phase, right) in self.phases.iter().zip(ends) {
            let left = position(phase.start, end);
            match spans.last_mut() {
                Some((_, last_right, last))
                    if (last.ready, last.updated) == (phase.ready, phase.updated) =>
                {
                    *last_right = right;
                }
                // The lowest point is drawn however short it is.
                _ if left < right || phase.ready.most == bottom => spans.push((left, right, phase)),
                _ => {}
            }
        }
        spans.into_iter().map(|(left, right, phase)| phase.html(left, right, top)).collect()
    }
}

impl Phase {
    fn html(&self, left: u64, right: u64, top: i64) -> String {
        let CountRange { least, most } = self.ready;
        let layers = [("maybe", most, most > least), ("old", least, least > self.updated)];
        let layers = layers.into_iter().chain([("sure", self.updated, self.updated > 0)]);
        let bars = layers.filter(|(.., drawn)| *drawn).map(|(class, pods, _)| {
            let height = pods.saturating_mul(100) / top.max(1);
            format!("<i class=\"{class}\" style=\"height:{height}%\"></i>")
        });
        let width = right.saturating_sub(left);
        let labelled = least == most && width >= MIN_LABELLED;
        let label = if labelled { format!("<b>{most}</b>") } else { String::new() };
        let outage = if most == 0 { " outage" } else { "" };
        let brief = if width == 0 { " brief" } else { "" };
        format!(
            "<span class=\"phase{outage}{brief}\" style=\"left:{left}%;width:{width}%\" title=\"{} \
                Ready\">{}{label}</span>",
            self.ready,
            bars.collect::<String>()
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plot(phases: Vec<Phase>) -> String {
        let (namespace, name) = ("shop".to_owned(), "web".to_owned());
        Track { namespace, name, before: 2, phases, result: Cell::new("") }.plot_html(1000)
    }

    #[test]
    fn a_short_outage_is_still_drawn() {
        let html = plot(vec![Phase::new(0, 0, 0), Phase::new(1, 2, 2)]);
        assert!(html.contains("\"phase outage brief\" style=\"left:8%;width:0%\""), "{html}");
    }

    #[test]
    fn a_range_is_drawn_as_both_bounds() {
        let html = plot(vec![Phase::new(0, 1, 2)]);
        let bounds = "<i class=\"maybe\" style=\"height:100%\"></i>\
            <i class=\"old\" style=\"height:50%\"></i></span>";
        assert!(html.ends_with(bounds), "{html}");
    }
}
