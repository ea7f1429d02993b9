//! Renders the result of `placement`.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::document::finding::{ObjectRef, Verdict};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, describe_nodes, pluralize,
    singular_or_plural,
};
use crate::document::placement::{
    ComponentPlacement, Leadership, LossOfNode, PlacementRows, PlacementStatus, Replica,
    ReplicaState,
};
use crate::document::risk::Risk;
use crate::render::page::Listing;
use crate::render::pictures::Picture;
use crate::render::pictures::grid::{Grid, GridReplica, GridRow, ReplicaMark};
use crate::render::style::Tint;
use crate::render::table::{Cell, MIN_ROWS, Table};
use crate::render::view;
use crate::text::name_zone;

impl Leadership {
    /// Returns why no replica is marked as the leader, or `None` if one is.
    const fn why_unmarked(self) -> Option<&'static str> {
        match self {
            Self::Held => None,
            Self::Released => Some("the lease is released"),
            Self::Stale => Some("the lease ran out"),
            Self::HolderGone => Some("who holds the lease does not run"),
            Self::Missing => Some("there is no lease"),
            Self::NoLease => Some("not known, as it locks no lease"),
            Self::Unknown => Some("not known, as the lease or its holder was not read"),
        }
    }
}

impl view::ViewContent for PlacementRows {
    const TITLE: &str = "Placement";

    fn healthy_headline(doc: &PlacementStatus) -> String {
        let on_one_node: Vec<String> = doc
            .components
            .iter()
            .filter(|component| component.loss_of_node.iter().any(|loss| loss.left == 0))
            .map(component_namer(&doc.components))
            .collect();
        if doc.components.iter().all(|component| component.ready == 0) {
            "no workload with a Ready replica was found".to_owned()
        } else if let ([only], true) = (doc.nodes.as_slice(), doc.single_node) {
            format!("{} is the only node, so everything fails with it wherever it runs", only.name)
        } else if let Some(name) = view::shared_name(doc.components.iter().map(|row| &row.name)) {
            if on_one_node.is_empty() {
                format!("Workload {name} keeps a Ready replica when any one node fails")
            } else {
                format!("Workload {name} stops if its node fails, but nothing waits for it")
            }
        } else if on_one_node.is_empty() {
            let whose = if doc.other_workloads > 0 { " of GPUStack" } else { "" };
            format!("every workload{whose} keeps a Ready replica when any one node fails")
        } else {
            let names = abbreviated_sentence_list(&on_one_node, MAX_LISTED_NAMES);
            format!("any one node may fail. That stops only {names}, which nothing waits for")
        }
    }

    fn why_nothing_was_checked(doc: &PlacementStatus) -> Option<String> {
        let is_empty = doc.components.iter().all(|component| component.ready == 0);
        is_empty.then(|| "no workload with a Ready replica was found".to_owned())
    }

    fn tables(doc: &PlacementStatus, wide: bool) -> Vec<Listing> {
        let mut main = Listing::new("Components", component_table(doc, wide));
        if wide {
            return vec![
                main.with_legend(summarize_daemon_sets(doc)),
                Listing::new("Replicas", replica_table(doc)),
                Listing::new("Losses", loss_table(doc)),
                Listing::new("Leaders", election_table(doc)),
                Listing::new("Nodes", node_table(doc)),
            ];
        }
        if (1..=MIN_ROWS + 1).contains(&doc.components.len()) {
            main.grid = Some(grid(&doc.components, &doc.risks));
        }
        vec![main.with_legend(unmarked_leaders(doc).into_iter().chain(describe_cordons(doc)))]
    }

    fn hints(doc: &PlacementStatus) -> Vec<String> {
        let hint = format!("-A adds {}", pluralize(doc.other_workloads, "workload"));
        if doc.other_workloads > 0 { vec![hint] } else { Vec::new() }
    }

    fn picture(doc: &PlacementStatus) -> Option<Picture> {
        picture(&doc.components)
    }

    fn names(&self) -> Vec<String> {
        self.components
            .iter()
            .map(|component| format!("{}/{}", component.kind.to_lowercase(), component.name))
            .collect()
    }
}

/// Returns the function that names components. It adds the namespace if they span several.
fn component_namer(components: &[ComponentPlacement]) -> fn(&ComponentPlacement) -> String {
    let mut namespaces = components.iter().map(|component| component.namespace.as_str());
    let first = namespaces.next();
    match namespaces.any(|namespace| Some(namespace) != first) {
        true => |component| format!("{}/{}", component.namespace, component.name),
        false => |component| component.name.clone(),
    }
}

pub(super) fn ready_cell(component: &ComponentPlacement) -> Cell {
    let desired = component.desired.map_or_else(|| "?".to_owned(), |desired| desired.to_string());
    let tint = match component.desired {
        Some(desired) if component.ready < desired => {
            Some(if component.ready == 0 { Tint::Bad } else { Tint::Risk })
        }
        _ => None,
    };
    Cell::new(format!("{}/{desired}", component.ready)).tinted(tint)
}

/// Builds the grid for an HTML page, unless there is no component.
pub(super) fn picture(components: &[ComponentPlacement]) -> Option<Picture> {
    (!components.is_empty()).then(|| Picture::Grid(grid(components, &[])))
}

fn grid(components: &[ComponentPlacement], risks: &[Risk]) -> Grid {
    let name = component_namer(components);
    let explained = explained_workloads(risks);
    let rows = components.iter().map(|component| {
        let (effect, tint) = describe_node_loss(component);
        GridRow {
            name: name(component),
            ready: ready_cell(component),
            replicas: grid_replicas(component),
            effect: Cell::new(effect).tinted(tint),
            notes: unready_reasons(component, &explained),
        }
    });
    Grid { rows: rows.collect() }
}

fn grid_replicas(component: &ComponentPlacement) -> Vec<GridReplica> {
    // If only the leader's node is known, one of the replicas there gets the mark.
    let mut unmarked = Vec::from_iter(&component.leader_nodes);
    let leaders = component.replicas.iter().filter(|replica| !replica.leads.is_empty());
    leaders.for_each(|leader| unmarked.retain(|node| Some(*node) != leader.node.as_ref()));
    let mut replicas = Vec::new();
    for replica in &component.replicas {
        let on_node = unmarked.iter().position(|node| Some(*node) == replica.node.as_ref());
        let mark = match (replica.state, on_node) {
            (ReplicaState::Ready, _) if !replica.leads.is_empty() => ReplicaMark::Leader,
            (ReplicaState::Ready, Some(index)) => {
                unmarked.remove(index);
                ReplicaMark::Leader
            }
            (ReplicaState::Ready, None) => ReplicaMark::Ready,
            _ => ReplicaMark::NotReady,
        };
        replicas.push(GridReplica { node: replica.node.clone(), zone: replica.zone.clone(), mark });
    }
    replicas
}

/// Returns the workloads whose fault a risk explains.
fn explained_workloads(risks: &[Risk]) -> BTreeSet<&ObjectRef> {
    let problems = risks.iter().flat_map(|risk| &risk.problems);
    let origins = problems.filter_map(|problem| problem.finding.origin.as_ref());
    origins.flat_map(|origin| &origin.workloads).collect()
}

/// Says why replicas are not Ready, and whether such a replica holds a lease, unless a risk does.
fn unready_reasons(
    component: &ComponentPlacement,
    explained: &BTreeSet<&ObjectRef>,
) -> Vec<String> {
    if explained.contains(&component.reference()) {
        return Vec::new();
    }

    let unready = component.replicas.iter().filter(|replica| replica.state != ReplicaState::Ready);
    let reasons = unready.filter_map(|replica| {
        let leads = if replica.leads.is_empty() { "" } else { " holds the lease and" };
        let state = format!("{}{leads} {}", replica.pod, replica.state.verb_phrase());
        match &replica.reason {
            Some(reason) => Some(format!("{state}: {reason}")),
            None => (!leads.is_empty()).then_some(state),
        }
    });
    reasons.collect()
}

fn component_table(doc: &PlacementStatus, wide: bool) -> Table {
    let zoned = doc.components.iter().any(|component| !component.loss_of_zone.is_empty());
    let headers: &[&'static str] = if zoned {
        &["COMPONENT", "READY", "NODES", "ZONES", "IF ONE NODE FAILS"]
    } else {
        &["COMPONENT", "READY", "NODES", "IF ONE NODE FAILS"]
    };
    let name = component_namer(&doc.components);
    let are_ready = doc.components.iter().all(|component| ready_cell(component).tint.is_none());
    let mut table = Table::new(headers, 2).wrapping();
    if doc.components.iter().any(|component| !component.leader_nodes.is_empty()) {
        table.legend = Some("* holds the lease.");
    }
    if !wide {
        table = table.optional(if are_ready { &["ZONES", "READY"] } else { &["ZONES"] });
    }
    table = table.limited("workload", wide);
    let mut components = Vec::from_iter(&doc.components);
    if !wide && components.len() > MIN_ROWS + 1 {
        let first = doc.risks.first().and_then(|risk| risk.workloads.first());
        let leads = |component: &ComponentPlacement| {
            first.is_some_and(|first| {
                first.name == component.name
                    && first.namespace.as_ref() == Some(&component.namespace)
            })
        };
        components.sort_by_cached_key(|component| Reverse((leads(component), grade(component))));
    }
    let explained = explained_workloads(&doc.risks);
    for component in components {
        let (words, tint) = describe_node_loss(component);
        let mut cells = vec![
            Cell { short: (!wide).then(|| component.name.clone()), ..Cell::new(name(component)) },
            ready_cell(component),
            nodes_cell(list_nodes(component), wide),
        ];
        if zoned {
            cells.push(Cell::new(list_zones(component)));
        }
        cells.push(Cell::new(words).tinted(tint));
        table.push(cells, unready_reasons(component, &explained));
        table.grade_last(grade(component), false);
    }
    table
}

/// Grades a workload by its missing replicas, and by what the loss of one node does to it.
fn grade(component: &ComponentPlacement) -> Verdict {
    let tints = [describe_node_loss(component).1, ready_cell(component).tint];
    let verdicts = tints.map(|tint| match tint {
        Some(Tint::Bad) => Verdict::Unsafe,
        Some(Tint::Unknown) => Verdict::Unknown,
        Some(Tint::Risk) => Verdict::AtRisk,
        _ => Verdict::Safe,
    });
    verdicts[0].max(verdicts[1])
}

fn nodes_cell(mut nodes: Vec<String>, wide: bool) -> Cell {
    if !wide && nodes.len() > MAX_LISTED_NAMES + 1 {
        let more = nodes.split_off(MAX_LISTED_NAMES).len();
        nodes.push(format!("+{more}"));
    }
    Cell::new(nodes.join(" "))
}

/// Lists the replicas' nodes, such as `cp-1(2)* cp-2 cp-3(crash-loops)`. `*` marks a leader.
fn list_nodes(component: &ComponentPlacement) -> Vec<String> {
    let mut places: Vec<(String, bool, usize)> = Vec::new();
    let mut replicas: Vec<&Replica> = component.replicas.iter().collect();
    replicas
        .sort_by_key(|replica| (replica.node.is_none(), replica.node.as_deref(), replica.state));
    for replica in replicas {
        let place = match &replica.node {
            Some(node) if replica.state == ReplicaState::Ready => node.clone(),
            Some(node) => format!("{node}({})", replica.state.as_str()),
            None => format!("({})", replica.state.as_str()),
        };
        // If the leader's node is known but its pod is not, mark the node.
        let leads = !replica.leads.is_empty()
            || replica.node.as_ref().is_some_and(|node| {
                let is_known_leader =
                    |other: &Replica| other.node.as_ref() == Some(node) && !other.leads.is_empty();
                component.leader_nodes.contains(node)
                    && !component.replicas.iter().any(is_known_leader)
            });
        match places.last_mut() {
            Some((last, led, count)) if *last == place => {
                *count += 1;
                *led |= leads;
            }
            _ => places.push((place, leads, 1)),
        }
    }
    let written = places.into_iter().map(|(place, leads, count)| {
        let count = if count > 1 { format!("({count})") } else { String::new() };
        format!("{place}{count}{}", if leads { "*" } else { "" })
    });
    written.collect()
}

/// Lists the zones that have a Ready replica.
fn list_zones(component: &ComponentPlacement) -> String {
    let ready = component.replicas.iter().filter(|replica| replica.state == ReplicaState::Ready);
    let mut zones: Vec<&str> = ready.filter_map(|replica| replica.zone.as_deref()).collect();
    zones.sort_unstable();
    zones.dedup();
    zones.join(" ")
}

/// Describes the worst effect of losing any one node.
fn describe_node_loss(component: &ComponentPlacement) -> (String, Option<Tint>) {
    if component.desired == Some(0) {
        return ("switched off".to_owned(), Some(Tint::Faint));
    }
    if component.ready == 0 {
        return ("down now".to_owned(), Some(Tint::Bad));
    }
    let outages: Vec<&LossOfNode> = component
        .loss_of_node
        .iter()
        .filter(|loss| loss.left == 0 || !loss.unserved.is_empty())
        .collect();

    if let Some(first) = outages.first() {
        let services = list_service_kinds(&first.unserved);
        let text = match (first.left, first.outage) {
            (0, Some(outage)) => match outage.downtime_seconds {
                Some(seconds) => format!("down for {}", seconds.format_short()),
                None => format!("down {}", outage.describe()),
            },
            (0, None) => "down".to_owned(),
            (left, _) => format!("{left} left, but {services} down"),
        };
        if component.is_housekeeping {
            return (format!("{text} (harmless)"), None);
        }
        let lasts = first.outage.is_some_and(|outage| outage.may_stay_down());
        return (text, Some(if services.is_empty() && !lasts { Tint::Risk } else { Tint::Bad }));
    }
    let Some(left) = component.loss_of_node.iter().map(|loss| loss.left).min() else {
        return ("not known".to_owned(), Some(Tint::Unknown));
    };
    let mut text = format!("{left} left");
    let single_zone = component.loss_of_zone.iter().find(|loss| loss.left == 0);
    if let Some(loss) = single_zone {
        text.push_str(&format!(", all in {}", name_zone(&loss.zone)));
    }
    let (change, lasts) = describe_failover(component);
    if single_zone.is_none() || lasts {
        text.push_str(&change);
    }
    (text, (single_zone.is_some() || lasts).then_some(Tint::Risk))
}

/// Describes the failover after the leader's node is lost. The flag is set if no replica may take
/// over.
fn describe_failover(component: &ComponentPlacement) -> (String, bool) {
    let mut held = component
        .elections
        .iter()
        .filter(|election| election.state == Leadership::Held)
        .map(|election| election.gap_after_loss)
        .peekable();
    if held.peek().is_none() {
        return (String::new(), false);
    }
    match held.collect::<Option<Vec<_>>>() {
        None => (", no new leader".to_owned(), true),
        Some(gaps) => {
            let longest = gaps.iter().map(|gap| gap[1]).max().unwrap_or_default();
            (format!(", failover {longest}s"), false)
        }
    }
}

/// Names the kinds of services that lose their endpoints, such as `webhook and API`.
fn list_service_kinds(unserved: &[String]) -> String {
    let has = |prefix: &str| unserved.iter().any(|name| name.starts_with(prefix));
    let words: Vec<&str> =
        [("webhook/", "webhook"), ("conversion/", "conversion webhook"), ("apiservice/", "API")]
            .into_iter()
            .filter(|(prefix, _)| has(prefix))
            .map(|(_, word)| word)
            .collect();
    words.join(" and ")
}

fn replica_table(doc: &PlacementStatus) -> Table {
    let name = component_namer(&doc.components);
    let mut table =
        Table::new(&["COMPONENT", "POD", "STATE", "NODE", "ZONE", "REGION", "LEADS"], 3);
    for component in &doc.components {
        for replica in &component.replicas {
            let optional = |text: &Option<String>| Cell::new(text.as_deref().unwrap_or_default());
            table.push(
                vec![
                    Cell::new(name(component)),
                    Cell::new(&replica.pod),
                    Cell::new(replica.state.as_str()).tinted(replica.state.tint()),
                    optional(&replica.node),
                    optional(&replica.zone),
                    optional(&replica.region),
                    Cell::new(replica.leads.join(" ")),
                ],
                Vec::from_iter(replica.reason.clone()),
            );
        }
    }
    table
}

fn election_table(doc: &PlacementStatus) -> Table {
    let name = component_namer(&doc.components);
    let mut table = Table::new(&["COMPONENT", "LEADS", "LEASE", "STATE", "IF ITS NODE IS LOST"], 3);
    for component in &doc.components {
        for election in &component.elections {
            let (state, tint) = match election.state.why_unmarked() {
                None => ("held", None),
                Some(why) => (why, Some(Tint::Risk)),
            };
            let lost = match (election.state, election.gap_after_loss) {
                (_, Some([shortest, longest])) => {
                    Cell::new(format!("new leader in {shortest}-{longest}s"))
                }
                (Leadership::Held, None) => Cell::new("no new leader").tinted(Some(Tint::Risk)),
                _ => Cell::new(""),
            };
            table.push(
                vec![
                    Cell::new(name(component)),
                    Cell::new(&election.of),
                    Cell::new(&election.lease),
                    Cell::new(state).tinted(tint),
                    lost,
                ],
                vec![],
            );
        }
        if component.elects == Some(false) && component.desired != Some(0) {
            let cells = [
                name(component),
                String::new(),
                String::new(),
                "leader election is off".to_owned(),
                String::new(),
            ];
            table.push(cells.into_iter().map(Cell::new).collect(), vec![]);
        }
    }
    table
}

fn loss_table(doc: &PlacementStatus) -> Table {
    let name = component_namer(&doc.components);
    let mut table = Table::new(&["COMPONENT", "LOST", "LEFT", "NO ENDPOINTS"], 3);
    for component in &doc.components {
        let nodes = component
            .loss_of_node
            .iter()
            .map(|loss| (format!("node {}", loss.node), loss.left, &loss.unserved));
        let zones = component
            .loss_of_zone
            .iter()
            .map(|loss| (format!("zone {}", loss.zone), loss.left, &loss.unserved));
        for (lost, left, unserved) in nodes.chain(zones) {
            let tint = (left == 0).then_some(Tint::Risk);
            table.push(
                vec![
                    Cell::new(name(component)),
                    Cell::new(lost),
                    Cell::new(left.to_string()).tinted(tint),
                    Cell::new(unserved.join(" ")),
                ],
                vec![],
            );
        }
    }
    table
}

fn node_table(doc: &PlacementStatus) -> Table {
    let mut table = Table::new(&["NODE", "STATE", "HAS PODS OF", "ZONE", "TAINTS"], 2);
    for node in &doc.nodes {
        let state = match (node.ready, node.cordoned) {
            (None, _) => "not read",
            (Some(false), Some(true)) => "NotReady, cordoned",
            (Some(false), _) => "NotReady",
            (Some(true), Some(true)) => "Ready, cordoned",
            (Some(true), _) => "Ready",
        };
        let tint = (state != "Ready").then_some(Tint::Risk);
        table.push(
            vec![
                Cell::new(&node.name),
                Cell::new(state).tinted(tint),
                Cell::new(node.components.join(" ")),
                Cell::new(node.zone.as_deref().unwrap_or_default()),
                Cell::new(node.taints.join(" ")),
            ],
            vec![],
        );
    }
    table
}

/// Explains why components have no marked leader.
fn unmarked_leaders(doc: &PlacementStatus) -> Option<String> {
    let name = component_namer(&doc.components);
    // Group the components without a marked leader by reason.
    let mut unmarked: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for component in doc.components.iter().filter(|component| component.desired != Some(0)) {
        let several = component.elections.len() > 1;
        for election in &component.elections {
            let Some(why) = election.state.why_unmarked() else { continue };
            let suffix = if several { format!(" ({})", election.of) } else { String::new() };
            unmarked.entry(why).or_default().push(name(component) + &suffix);
        }
    }
    let reasons = unmarked
        .iter()
        .map(|(why, names)| format!("{} ({why})", abbreviated_list(names, MAX_LISTED_NAMES)));
    let reasons: Vec<String> = reasons.collect();
    (!reasons.is_empty()).then(|| format!("No leader is shown for {}", reasons.join(", or for ")))
}

fn describe_cordons(doc: &PlacementStatus) -> Option<String> {
    let cordoned = doc.nodes.iter().filter(|node| node.cordoned == Some(true));
    let names: Vec<String> = cordoned.map(|node| node.name.clone()).collect();
    let is = singular_or_plural(names.len(), "is", "are");
    (!names.is_empty()).then(|| format!("{} {is} cordoned", describe_nodes(&names)))
}

fn summarize_daemon_sets(doc: &PlacementStatus) -> Option<String> {
    let sets = doc.daemon_sets.iter().filter(|set| set.ready < set.desired || set.ready > 0);
    let sets: Vec<String> =
        sets.map(|set| format!("{} {}/{}", set.name, set.ready, set.desired)).collect();
    (!sets.is_empty()).then(|| format!("A drain does not evict the DaemonSets {}", sets.join(", ")))
}

impl ReplicaState {
    const fn tint(self) -> Option<Tint> {
        match self {
            Self::Ready => None,
            Self::NotReady | Self::Pending | Self::Terminating => Some(Tint::Risk),
            Self::CrashLoops => Some(Tint::Bad),
        }
    }
}
