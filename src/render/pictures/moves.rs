//! The picture of a drain: where the evicted pods can go, and how the nodes' load can change.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::document::finding::{Certainty, Verdict};
use crate::document::phrasing::{self, pluralize};
use crate::document::preflight::WorkloadKind;
use crate::document::preflight::{
    CountRange, DrainPreflight, EvictionRow, NodeLoad, PodAction, ReplacementOutcome, WorkloadLoss,
};
use crate::document::seconds::DurationRange;
use crate::render::markup::{Markup, css_class};
use crate::render::style::Tint;

use super::{Picture, chips, figure};

/// Maximum number of destination nodes that a lane names.
const MAX_NAMED_NODES: usize = 5;
/// Maximum number of lanes with named destinations. With more, they are merged and counted.
const MAX_NAMED_LANES: usize = 6;
/// Maximum number of workloads that a lane names.
const MAX_WORKLOADS: usize = 12;
/// Maximum number of nodes in the load chart.
const MAX_LOADS: usize = 8;

/// The pods of a drain, grouped by what happens to them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moves {
    drained: String,
    /// Whether the page recommends commands that change this outcome.
    has_plan: bool,
    lanes: Vec<Lane>,
    /// The nodes whose load can change: those that certainly change first, then the fullest.
    loads: Vec<NodeLoad>,
}

/// Pods with the same outcome and the same possible nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Lane {
    outcome: LaneOutcome,
    certainty: Certainty,
    /// The possible nodes, if they are few enough to name.
    nodes: Vec<String>,
    /// The range of the number of possible nodes.
    node_count: CountRange,
    workloads: Vec<LaneWorkload>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct LaneWorkload {
    namespace: String,
    name: String,
    pods: usize,
    /// Whether the workload has no Ready pod at some moment; `None` if it keeps one.
    down: Option<Certainty>,
    /// The duration of the outage, if known.
    downtime: Option<DurationRange>,
}

/// What happens to a pod. The order is that of the lanes, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum LaneOutcome {
    Refused,
    Blocked,
    Failed,
    NotCreated,
    NotRunning,
    CrashLoops,
    Pending,
    Gated,
    Unknown,
    NotReplaced,
    Moves,
}

impl LaneOutcome {
    /// Returns `None` for a pod that the drain leaves alone.
    fn from_row(row: &EvictionRow) -> Option<(Self, Certainty)> {
        let replaced = match row.replacement.outcome {
            ReplacementOutcome::None => Self::NotReplaced,
            ReplacementOutcome::Lands => Self::Moves,
            ReplacementOutcome::Gated => Self::Gated,
            ReplacementOutcome::Pending => Self::Pending,
            ReplacementOutcome::NotCreated => Self::NotCreated,
            ReplacementOutcome::CrashLoops => Self::CrashLoops,
            ReplacementOutcome::NotRunning => Self::NotRunning,
            ReplacementOutcome::Unknown => Self::Unknown,
        };
        match row.action {
            PodAction::Keep => None,
            PodAction::Refuse => Some((Self::Refused, row.certainty)),
            PodAction::Stuck => Some((Self::Blocked, row.certainty)),
            PodAction::Fail => Some((Self::Failed, row.certainty)),
            PodAction::Evict | PodAction::Delete => Some((replaced, row.replacement.certainty)),
        }
    }

    const fn label(self, certainty: Certainty) -> &'static str {
        let (certain, possible) = match self {
            Self::Refused => ("Stops the drain", "May stop the drain"),
            Self::Blocked => ("Blocks the drain", "May block the drain"),
            Self::Failed => ("Eviction fails", "Eviction may fail"),
            Self::NotCreated => ("Replacement is rejected", "Replacement may be rejected"),
            Self::NotRunning => ("Replacement does not run", "Replacement may not run"),
            Self::CrashLoops => ("Replacement crash-loops", "Replacement may crash-loop"),
            Self::Pending => ("Stays Pending", "May stay Pending"),
            Self::Gated => ("Stays gated", "May stay gated"),
            Self::Unknown => ("Replacement is unknown", "Replacement is unknown"),
            Self::NotReplaced => ("Not replaced", "May not be replaced"),
            Self::Moves => ("Moves to", "May move to"),
        };
        match certainty {
            Certainty::Certain => certain,
            Certainty::Possible => possible,
        }
    }

    const fn stays(self) -> bool {
        matches!(self, Self::Refused | Self::Blocked | Self::Failed)
    }

    const fn tint(self) -> Tint {
        match self {
            Self::Refused | Self::Blocked | Self::Failed => Tint::Bad,
            Self::Unknown => Tint::Unknown,
            Self::Moves => Tint::Good,
            _ => Tint::Risk,
        }
    }
}

/// Builds the picture, unless the drain touches no pod.
pub(in crate::render) fn picture(doc: &DrainPreflight) -> Option<Picture> {
    let mut lanes = lanes(doc, MAX_NAMED_NODES);
    if lanes.iter().filter(|lane| !lane.nodes.is_empty()).count() > MAX_NAMED_LANES {
        lanes = self::lanes(doc, 0);
    }
    // With unread data, the loads hold for only one of several assumptions.
    let known = doc.node_loads.iter().filter(|_| doc.findings.verdict() != Verdict::Unknown);
    let unchanged = |load: &NodeLoad| CountRange { least: load.before, most: load.before };
    let mut loads = Vec::from_iter(known.filter(|it| it.after_range != unchanged(it)).cloned());
    loads.sort_by_key(|load| {
        let CountRange { least, most } = load.after_range;
        (!doc.nodes.contains(&load.node), least <= load.before, Reverse((most, load.before)))
    });
    // Omit the chart if only the drained nodes change, which is expected.
    if loads.iter().all(|load| doc.nodes.contains(&load.node)) {
        loads.clear();
    }
    let drained = phrasing::describe_nodes(&doc.nodes);
    let has_plan = doc.ways.first().is_some_and(|plan| !plan.is_unchanged_drain);
    (!lanes.is_empty()).then_some(Picture::Moves(Moves { drained, has_plan, lanes, loads }))
}

fn lanes(doc: &DrainPreflight, max_named: usize) -> Vec<Lane> {
    let mut groups: BTreeMap<_, Vec<&EvictionRow>> = BTreeMap::new();
    for row in &doc.evictions {
        let Some((outcome, certainty)) = LaneOutcome::from_row(row) else { continue };
        let nodes = row.replacement.nodes.as_slice();
        let named =
            if outcome == LaneOutcome::Moves && nodes.len() <= max_named { nodes } else { &[] };
        let key = (outcome, Reverse(certainty), named.is_empty(), named.len(), named);
        groups.entry(key).or_default().push(row);
    }
    let lanes = groups.into_iter().map(|((outcome, Reverse(certainty), _, _, nodes), rows)| {
        let counts = rows.iter().map(|row| row.replacement.nodes.len());
        Lane {
            outcome,
            certainty,
            nodes: nodes.to_vec(),
            node_count: CountRange::from_values(
                counts.map(|count| i64::try_from(count).unwrap_or(i64::MAX)),
            ),
            workloads: group_by_workload(doc, &rows),
        }
    });
    lanes.collect()
}

/// Groups pods by workload. Workloads that go down come first, in the document's order.
fn group_by_workload(doc: &DrainPreflight, rows: &[&EvictionRow]) -> Vec<LaneWorkload> {
    let mut workloads = BTreeMap::new();
    for row in rows {
        let loss = doc.losses.iter().enumerate().find(|(_, loss)| owns(loss, row));
        let name = loss.map_or_else(|| workload_name(row), |(_, loss)| &loss.name);
        let down = loss.filter(|(_, loss)| loss.is_down());
        let rank = down.map_or(usize::MAX, |(rank, _)| rank);
        let entry = workloads.entry((rank, &row.namespace, name)).or_insert_with(|| LaneWorkload {
            namespace: row.namespace.clone(),
            name: name.to_owned(),
            pods: 0,
            downtime: down
                .and_then(|(_, loss)| loss.downtime_seconds.filter(|_| !loss.serves_much_later())),
            down: down.map(|(_, loss)| match loss.always_down {
                true => Certainty::Certain,
                false => Certainty::Possible,
            }),
        });
        entry.pods += 1;
    }
    workloads.into_values().collect()
}

/// Returns the name of the pod's workload. A Deployment names its ReplicaSets after itself,
/// followed by the hash of the pod template.
fn workload_name(row: &EvictionRow) -> &str {
    let Some(owner) = &row.owner else { return &row.pod };
    match owner.name.rsplit_once('-') {
        Some((parent, hash))
            if owner.kind == WorkloadKind::ReplicaSet && is_template_hash(hash) =>
        {
            parent
        }
        _ => &owner.name,
    }
}

/// Returns whether `text` can be a pod template hash, which has no vowels (`SafeEncodeString` in
/// apimachinery's `pkg/util/rand/rand.go`).
fn is_template_hash(text: &str) -> bool {
    !text.is_empty() && !text.contains(['a', 'e', 'i', 'o', 'u'])
}

fn owns(loss: &WorkloadLoss, row: &EvictionRow) -> bool {
    let (kind, name) = row.owner.as_ref().map_or(("Pod", &row.pod), |it| (&it.kind, &it.name));
    let parent = name.rsplit_once('-').map(|(parent, _)| parent);
    let through_replica_set = kind == "ReplicaSet" && loss.kind != WorkloadKind::StatefulSet;
    loss.namespace == row.namespace
        && (loss.kind.as_str() == kind && loss.name == *name
            || through_replica_set && parent == Some(loss.name.as_str()))
}

impl Moves {
    pub(super) fn html(&self, markup: Markup) -> String {
        let lanes: String = self.lanes.iter().map(|lane| self.lane_html(lane, markup)).collect();
        let workloads = || self.lanes.iter().flat_map(|lane| &lane.workloads);
        let mut legend = Vec::new();
        if workloads().any(|workload| workload.down.is_some()) {
            legend.push("<b>down</b>: has no Ready pod at some point".to_owned());
        }
        if self
            .lanes
            .iter()
            .any(|lane| lane.outcome == LaneOutcome::Moves && lane.node_count.most > 1)
        {
            legend.push("The scheduler chooses among the possible nodes.".to_owned());
        }
        let pods = pluralize(workloads().map(|workload| workload.pods).sum(), "pod");
        let title = markup.prose(&format!("What happens to {pods} on {}", self.drained));
        let plan = if self.has_plan { " <small>without the commands below</small>" } else { "" };
        let lanes = format!("<div class=\"lanes\">\n{lanes}</div>\n");
        figure("moves", &(title + plan), &lanes, &legend) + &self.loads_html(markup)
    }

    fn lane_html(&self, lane: &Lane, markup: Markup) -> String {
        let workloads = lane.workloads.iter().map(|it| self.workload_html(it, markup));
        let tint = lane.outcome.tint();
        let nodes = match (lane.outcome, lane.node_count) {
            (LaneOutcome::Moves, _) if !lane.nodes.is_empty() => {
                let nodes = lane.nodes.iter().map(|node| markup.chip(node, "", None));
                nodes.collect::<Vec<_>>().join(" <small>or</small> ")
            }
            (LaneOutcome::Moves, CountRange { most: 0 | 1, .. }) => "another node".to_owned(),
            (LaneOutcome::Moves, count) => format!("one of {count} nodes"),
            _ => String::new(),
        };
        let stopped = if lane.outcome.stays() { " stopped" } else { "" };
        let possible = if lane.certainty == Certainty::Possible { " possible" } else { "" };
        format!(
            "<div class=\"lane\"><div class=\"from\">{}</div><i class=\"arrow {}{stopped}{possible}\">\
                </i><div class=\"to\">{} {nodes}</div></div>\n",
            chips(workloads, MAX_WORKLOADS),
            css_class(tint),
            markup.status(lane.outcome.label(lane.certainty), Some(tint)),
        )
    }

    fn workload_html(&self, workload: &LaneWorkload, markup: Markup) -> String {
        let mut all = self.lanes.iter().flat_map(|lane| &lane.workloads);
        let ambiguous =
            all.any(|other| other.name == workload.name && other.namespace != workload.namespace);
        let name = match ambiguous {
            true => format!("{}/{}", workload.namespace, workload.name),
            false => workload.name.clone(),
        };
        let pods = (workload.pods > 1).then(|| pluralize(workload.pods, "pod"));
        let down = workload.down.map(|certainty| match certainty {
            Certainty::Certain => "down".to_owned(),
            Certainty::Possible => "may be down".to_owned(),
        });
        let time =
            workload.downtime.map(|time| format!(" {}", time.format_short())).unwrap_or_default();
        let down = down.map(|down| down + &time);
        let remark = Vec::from_iter(pods.into_iter().chain(down)).join(", ");
        markup.chip(&name, &remark, workload.down.map(|_| Tint::Risk))
    }

    fn loads_html(&self, markup: Markup) -> String {
        let Some(first) = self.loads.first() else { return String::new() };
        let mut bars = String::new();
        for load in self.loads.iter().take(MAX_LOADS) {
            let CountRange { least, most } = load.after_range;
            let [before, certain, possible] = [load.before, least, most].map(|it| it.clamp(0, 100));
            bars.push_str(&format!(
                "<div class=\"load\"><span>{}</span><span class=\"track\"><i class=\"maybe\" \
                    style=\"width:{possible}%\"></i><i class=\"sure\" style=\"width:{certain}%\">\
                    </i><i class=\"before\" style=\"left:{before}%\"></i></span><span>{} % &rarr; \
                    <b>{} %</b></span></div>\n",
                markup.prose(&load.node),
                load.before,
                load.after_range,
            ));
        }
        let mut legend = vec![
            "<i class=\"key before\"></i> before".to_owned(),
            "<i class=\"key sure\"></i> after, at least".to_owned(),
            "<i class=\"key maybe\"></i> after, at most".to_owned(),
        ];
        if self.loads.len() > MAX_LOADS {
            let more = pluralize(self.loads.len() - MAX_LOADS, "more node");
            legend.push(format!("{more} can change."));
        }
        let resource = first.resource.replace("cpu", "CPU");
        let title = format!("Requested share of each node's {resource}");
        figure("loads", &title, &format!("<div class=\"bars\">\n{bars}</div>\n"), &legend)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::render::documents;

    fn render_html(doc: &DrainPreflight) -> String {
        picture(doc).unwrap().html(Markup { ascii: false })
    }

    fn cpu_load_fixture(node: &str, least: i64, most: i64) -> NodeLoad {
        NodeLoad {
            node: node.to_owned(),
            resource: "cpu",
            before: 50,
            after: most,
            after_range: CountRange { least, most },
        }
    }

    #[test]
    fn a_blocked_pod_comes_first() {
        let html = render_html(&documents::hanging_drain());
        let first = html.split("class=\"lane\"").nth(1).unwrap();
        assert!(first.contains("kueue") && first.contains("Blocks the drain"), "{html}");
    }

    #[test]
    fn only_nodes_that_can_change_have_a_bar() {
        let mut doc = documents::safe_drain();
        doc.node_loads = vec![cpu_load_fixture("idle", 50, 50), cpu_load_fixture("target", 50, 80)];
        let html = render_html(&doc);
        assert!(html.contains("<b>50 to 80 %</b>") && !html.contains("idle"), "{html}");
    }
}
