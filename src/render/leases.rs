//! Renders the result of `leases`.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::leases::{LeaseRow, LeaseRows, LeaseStatus};
use crate::document::phrasing::singular_or_plural;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, format_duration};
use crate::document::risk::Risk;
use crate::render::page::{Block, Page, Prose};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::view;

impl view::ViewContent for LeaseRows {
    const TITLE: &str = "Leases";
    const IS_BRIEF: bool = true;

    fn healthy_headline(doc: &LeaseStatus) -> String {
        let (alone, leaders) = count_leaders(doc);
        let gap = doc.leases.iter().filter_map(|lease| Some(lease.gap_after_loss?[1])).max();
        let is_known = leaders == doc.leases.len();
        let name = view::shared_name(doc.leases.iter().map(|lease| &lease.name));
        let subject = match name {
            Some(name) => format!("The holder of {name}"),
            None => "Every leader".to_owned(),
        };
        match gap {
            _ if doc.leases.is_empty() && doc.missing.is_empty() => {
                "No leader election found".to_owned()
            }
            _ if alone > 0 => {
                format!("{}, and no other node could run one", describe_standbys(alone, leaders))
            }
            _ if leaders == 0 => match name {
                Some(name) => format!("Lease {name} is not held by a pod of a known workload"),
                None => "No lease is held by a pod of a known workload".to_owned(),
            },
            Some(seconds)
                if is_known && doc.leases.iter().all(|lease| lease.gap_after_loss.is_some()) =>
            {
                format!(
                    "{subject} has a standby, which takes over within {seconds} s if its node fails"
                )
            }
            _ if is_known => format!("{subject} has a standby on another node"),
            _ => "Every leader of a known workload has a standby on another node".to_owned(),
        }
    }

    fn summary(doc: &LeaseStatus) -> Option<String> {
        let (alone, leaders) = count_leaders(doc);
        let leads = doc
            .risks
            .first()
            .and_then(Risk::lead)
            .is_some_and(|lead| Self::has_row(lead) && !lead.is_present());
        leads.then(|| describe_standbys(alone, leaders))
    }

    fn has_row(finding: &Finding) -> bool {
        finding.code == Code::LeaderWithoutStandby
    }

    fn why_nothing_was_checked(doc: &LeaseStatus) -> Option<String> {
        (doc.leases.is_empty() && doc.missing.is_empty())
            .then(|| "no leader election was found".to_owned())
    }

    fn add_tables(doc: &LeaseStatus, page: &mut Page, wide: bool) {
        page.add_section("Leases", [lease_table(doc, wide).into()]);
        let scope =
            doc.is_gpustack_only.then(|| Prose::text("GPUStack only. -A shows all leases.").into());
        page.add_section("", disabled_election_notes(doc).into_iter().chain(scope));
    }

    fn names(&self) -> Vec<String> {
        self.leases.iter().map(|lease| format!("lease/{}", lease.name)).collect()
    }
}

/// Counts the leaders without a standby, and all whose candidates are known.
fn count_leaders(doc: &LeaseStatus) -> (usize, usize) {
    let leaders =
        doc.leases.iter().filter(|lease| lease.component.is_some() && lease.holder.is_some());
    (leaders.clone().filter(|lease| lease.successors.is_empty()).count(), leaders.count())
}

fn describe_standbys(alone: usize, leaders: usize) -> String {
    match (alone, leaders) {
        (_, 1) => "the leader has no standby".to_owned(),
        _ if alone == leaders => format!("none of the {leaders} leaders has a standby"),
        _ => format!(
            "{alone} of the {leaders} leaders {} no standby",
            singular_or_plural(alone, "has", "have")
        ),
    }
}

/// Lists the components that have leader election turned off, which the table omits.
fn disabled_election_notes(doc: &LeaseStatus) -> Option<Block> {
    let all = abbreviated_list(&doc.without_election, doc.without_election.len());
    (!doc.without_election.is_empty())
        .then(|| Prose::text(format!("Leader election is off in: {all}.")).into())
}

fn lease_table(doc: &LeaseStatus, wide: bool) -> Table {
    let mut headers = vec![
        "LEASE",
        "NODE",
        "AGE",
        "TRANSITIONS",
        "CANDIDATES",
        "GAP IF EVICTED",
        "GAP IF LOST",
        "HOLDER",
    ];
    if wide {
        headers.extend(["LASTS", "LEADS", "NAMESPACE", "SUCCESSORS", "IDENTITY"]);
    }
    let mut table = Table::new(&headers, 3);
    if !wide {
        let is_fresh =
            doc.missing.is_empty() && doc.leases.iter().all(|lease| lease.stale != Some(true));
        table = table.optional(if is_fresh {
            &["TRANSITIONS", "AGE", "GAP IF EVICTED", "GAP IF LOST"]
        } else {
            &["TRANSITIONS", "GAP IF EVICTED", "GAP IF LOST"]
        });
    }
    for lease in &doc.leases {
        let (holder, node, tint) = holder_cells(lease);
        let age = match (lease.age_seconds, lease.stale) {
            (None, _) => Cell::new("?"),
            (Some(age), Some(true)) => {
                Cell::new(format!("{} (stale)", format_duration(age))).tinted(Some(Tint::Bad))
            }
            (Some(age), _) => Cell::new(format_duration(age)),
        };
        let nodes: BTreeSet<String> = lease.successor_nodes.iter().cloned().collect();
        let nodes = Vec::from_iter(nodes);
        let standbys = match &lease.component {
            Some(_) if nodes.is_empty() => Cell::new("none").tinted(Some(Tint::Risk)),
            None => Cell::new("not known"),
            Some(_) if wide => Cell::new(nodes.join(" ")),
            Some(_) => Cell::new(abbreviated_list(&nodes, MAX_LISTED_NAMES)),
        };
        let mut cells = vec![
            Cell::new(&lease.name),
            Cell::new(node),
            age,
            Cell::new(lease.transitions.to_string()),
            standbys,
            gap_cell(lease.gap_after_exit),
            gap_cell(lease.gap_after_loss),
            Cell {
                short: if wide { None } else { name_suffix(&holder) },
                ..Cell::new(holder).tinted(tint)
            },
        ];
        if wide {
            let leads = match (&lease.component, &lease.of) {
                (Some(component), Some(of)) => format!("{of} of {component}"),
                (component, _) => component.clone().unwrap_or_default(),
            };
            cells.extend([
                Cell::new(format!("{}s", lease.duration_seconds)),
                Cell::new(leads),
                Cell::new(&lease.namespace),
                Cell::new(lease.successors.join(" ")),
                Cell::new(&lease.holder_identity),
            ]);
        }
        let mut below: Vec<String> = lease.holder_unknown.iter().cloned().collect();
        if wide || lease.successors.is_empty() {
            below.extend(
                lease
                    .others
                    .iter()
                    .map(|other| format!("{} could not take over: {}", other.pod, other.why)),
            );
        }
        table.push(cells, below);
    }
    for lease in &doc.missing {
        let (state, below) = match lease.lock {
            "Lease" => (
                Cell::new("does not exist").tinted(Some(Tint::Bad)),
                format!("should be held by a replica of {}", lease.component),
            ),
            lock => (
                Cell::new("no lease").tinted(Some(Tint::Unknown)),
                format!("{} elects by {lock}: who leads is not known", lease.component),
            ),
        };
        let mut cells = vec![Cell::new(&lease.name), Cell::new("-"), state];
        cells.extend((cells.len()..headers.len()).map(|_| Cell::new("-")));
        table.push(cells, vec![below]);
    }
    table
}

/// Returns the random end of a pod's name, which tells it from its peers.
fn name_suffix(pod: &str) -> Option<String> {
    let (_, suffix) = pod.rsplit_once('-')?;
    (suffix.len() == 5).then(|| format!("...{suffix}"))
}

/// Formats the range of seconds without a leader.
fn gap_cell(gap: Option<[i64; 2]>) -> Cell {
    Cell::new(
        gap.map_or_else(|| "-".to_owned(), |[shortest, longest]| format!("{shortest}-{longest}s")),
    )
}

fn holder_cells(lease: &LeaseRow) -> (String, String, Option<Tint>) {
    match &lease.holder {
        Some(holder) => (
            holder.pod.clone().unwrap_or_else(|| "?".to_owned()),
            holder.node.clone().unwrap_or_default(),
            None,
        ),
        None if lease.holder_identity.is_empty() => {
            ("released".to_owned(), String::new(), Some(Tint::Faint))
        }
        None => ("not found".to_owned(), String::new(), Some(Tint::Risk)),
    }
}
