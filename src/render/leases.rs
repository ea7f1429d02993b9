//! Renders the result of `leases`.

use std::collections::BTreeSet;

use crate::document::leases::{LeaseRow, LeaseRows, LeaseStatus};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, format_duration, pluralize,
    singular_or_plural,
};
use crate::render::page::Listing;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::view;

impl view::ViewContent for LeaseRows {
    const TITLE: &str = "Leases";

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

    fn why_nothing_was_checked(doc: &LeaseStatus) -> Option<String> {
        (doc.leases.is_empty() && doc.missing.is_empty())
            .then(|| "no leader election was found".to_owned())
    }

    fn tables(doc: &LeaseStatus, wide: bool) -> Vec<Listing> {
        let table = if wide {
            lease_table(doc)
        } else {
            holder_table(doc, false).or_if_narrow(holder_table(doc, true))
        };
        vec![Listing::new("Leases", table).with_legend(describe_disabled_elections(doc))]
    }

    fn hints(doc: &LeaseStatus) -> Vec<String> {
        if doc.is_gpustack_only { vec!["-A shows all leases".to_owned()] } else { Vec::new() }
    }

    fn names(&self) -> Vec<String> {
        self.leases.iter().map(|lease| format!("lease/{}", lease.name)).collect()
    }
}

/// Counts the leaders without a standby, and all whose candidates are known.
fn count_leaders(doc: &LeaseStatus) -> (usize, usize) {
    let leaders = doc.leases.iter().filter(|lease| {
        lease.component.is_some() && lease.holder.is_some() && lease.stale != Some(true)
    });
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
fn describe_disabled_elections(doc: &LeaseStatus) -> Option<String> {
    let all = &doc.without_election;
    let has = singular_or_plural(all.len(), "has", "have");
    let names = abbreviated_sentence_list(all, all.len());
    (!all.is_empty()).then(|| format!("{names} {has} leader election turned off"))
}

fn age_cell(lease: &LeaseRow) -> Cell {
    match (lease.age_seconds, lease.stale) {
        (None, _) => Cell::new("?"),
        (Some(age), Some(true)) => {
            Cell::new(format!("{} (stale)", format_duration(age))).tinted(Some(Tint::Bad))
        }
        (Some(age), _) => Cell::new(format!("{} ago", format_duration(age))),
    }
}

fn standby_cell(lease: &LeaseRow, limit: usize) -> Cell {
    let nodes: BTreeSet<String> = lease.successor_nodes.iter().cloned().collect();
    match &lease.component {
        Some(_) if nodes.is_empty() => Cell::new("none").tinted(Some(Tint::Risk)),
        Some(_) => Cell::new(abbreviated_list(&Vec::from_iter(nodes), limit)),
        None => Cell::new("not known"),
    }
}

fn row_notes(lease: &LeaseRow, wide: bool) -> Vec<String> {
    let mut notes: Vec<String> = lease.holder_unknown.iter().cloned().collect();
    if wide || lease.successors.is_empty() {
        for alike in lease.others.chunk_by(|one, next| !wide && one.why == next.why) {
            let mut note = format!("{} could not take over: {}", alike[0].pod, alike[0].why);
            if alike.len() > 1 {
                note.push_str(&format!(" (also {})", pluralize(alike.len() - 1, "other pod")));
            }
            notes.push(note);
        }
    }
    notes
}

/// Returns the pod that holds a lease, unless the lease has a problem and so has to be named.
fn healthy_holder(lease: &LeaseRow) -> Option<(&String, &String)> {
    let pod = lease.holder.as_ref()?.pod.as_ref()?;
    (lease.stale != Some(true)).then_some((&lease.namespace, pod))
}

/// Builds the default table. With `by_holder`, the leases of one pod share a row, and are only counted.
fn holder_table(doc: &LeaseStatus, by_holder: bool) -> Table {
    let mut groups: Vec<Vec<&LeaseRow>> = Vec::new();
    for lease in &doc.leases {
        let holder = if by_holder { healthy_holder(lease) } else { None };
        match groups.iter_mut().find(|group| holder.is_some() && healthy_holder(group[0]) == holder)
        {
            Some(group) => group.push(lease),
            None => groups.push(vec![lease]),
        }
    }

    let mut table = if by_holder {
        Table::new(&["HOLDER", "NODE", "STANDBYS", "LEASES", "RENEWED"], 3).optional(&["LEASES"])
    } else {
        Table::new(&["LEASE", "HOLDER", "NODE", "STANDBYS", "RENEWED"], 3)
    };
    for group in groups {
        let Some(oldest) = group.iter().max_by_key(|lease| lease.age_seconds) else { continue };
        let (mut holder, mut node, tint) = holder_cells(oldest);
        let mut notes = row_notes(oldest, false);
        // The identity of a holder that is gone helps nobody.
        if oldest.holder.is_none()
            && let (Some(true), Some(age)) = (oldest.stale, oldest.age_seconds)
        {
            let name = oldest.component.as_ref().and_then(|own| own.rsplit('/').next());
            let leaderless = format!("no leader for {}", format_duration(age));
            holder = name.map_or(leaderless.clone(), |name| format!("{name}: {leaderless}"));
            "-".clone_into(&mut node);
            notes.retain(|note| Some(note) != oldest.holder_unknown.as_ref());
        }
        let mut cells = vec![
            Cell::new(holder).tinted(tint),
            Cell::new(node),
            standby_cell(oldest, MAX_LISTED_NAMES),
        ];
        if by_holder {
            cells.push(Cell::new(group.len().to_string()));
            if healthy_holder(oldest).is_none() {
                notes.insert(0, format!("lease {}", oldest.name));
            }
        } else {
            cells.insert(0, Cell::new(&oldest.name));
        }
        cells.push(age_cell(oldest));
        table.push(cells, notes);
    }
    add_missing_leases(&mut table, doc, !by_holder);
    table
}

fn lease_table(doc: &LeaseStatus) -> Table {
    let mut table = Table::new(
        &[
            "LEASE",
            "HOLDER",
            "NODE",
            "STANDBYS",
            "RENEWED",
            "TRANSITIONS",
            "GAP IF EVICTED",
            "GAP IF LOST",
            "LASTS",
            "LEADS",
            "NAMESPACE",
            "SUCCESSORS",
            "IDENTITY",
        ],
        3,
    );
    for lease in &doc.leases {
        let (holder, node, tint) = holder_cells(lease);
        let leads = match (&lease.component, &lease.of) {
            (Some(component), Some(of)) => format!("{of} of {component}"),
            (component, _) => component.clone().unwrap_or_default(),
        };
        let cells = vec![
            Cell::new(&lease.name),
            Cell::new(holder).tinted(tint),
            Cell::new(node),
            standby_cell(lease, lease.successor_nodes.len()),
            age_cell(lease),
            Cell::new(lease.transitions.to_string()),
            gap_cell(lease.gap_after_exit),
            gap_cell(lease.gap_after_loss),
            Cell::new(format!("{}s", lease.duration_seconds)),
            Cell::new(leads),
            Cell::new(&lease.namespace),
            Cell::new(lease.successors.join(" ")),
            Cell::new(&lease.holder_identity),
        ];
        table.push(cells, row_notes(lease, true));
    }
    add_missing_leases(&mut table, doc, true);
    table
}

fn add_missing_leases(table: &mut Table, doc: &LeaseStatus, has_name_column: bool) {
    for lease in &doc.missing {
        let (state, note) = match lease.lock {
            "Lease" => (
                Cell::new("does not exist").tinted(Some(Tint::Bad)),
                format!("lease {} should be held by a replica of {}", lease.name, lease.component),
            ),
            lock => (
                Cell::new("no lease").tinted(Some(Tint::Unknown)),
                format!("{} elects by {lock}: who leads is not known", lease.component),
            ),
        };
        let mut cells: Vec<Cell> =
            has_name_column.then(|| Cell::new(&lease.name)).into_iter().chain([state]).collect();
        cells.resize(table.headers().len(), Cell::new("-"));
        table.push(cells, vec![note]);
    }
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
