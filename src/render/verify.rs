//! Renders the result of `verify`.

use std::collections::BTreeSet;

use crate::document::codes::Code;
use crate::document::finding::{Finding, Verdict};
use crate::document::phrasing::abbreviated_list;
use crate::document::verify::{Verification, VerifyCheck};
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report};
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{placement, view};

/// Says what is wrong, because the name of a check reads as if it had passed.
fn describe_unmet(check: &VerifyCheck) -> String {
    let Some(code) = check.code else { return format!("not checked: {}", check.what) };
    let problem = match code {
        Code::ReplicasNotReady => "not all replicas are Ready",
        Code::WorkloadDown => "is down",
        Code::PodRestarts => "keeps restarting",
        Code::WebhookDown => "its webhooks are down",
        Code::ApiServiceDown => "its API is down",
        Code::NodeNotReady => "is NotReady",
        Code::NodeUnhealthy => "reports a fault",
        Code::PdbHoldsPods => "its PDB holds drains",
        Code::StuckTerminating => "stays Terminating",
        Code::BelowHaReplicas => "has one replica",
        Code::ReplicasShareNode => "replicas share a node",
        Code::TooFewNodes => "has too few nodes",
        Code::SpreadWithoutSelector | Code::SpreadNotEnforced => "not kept apart",
        Code::SpreadSkewed => "replicas are spread unevenly",
        Code::PdbMissing => "no PDB protects it",
        Code::PdbNeverAllows => "its PDB never allows an eviction",
        Code::PdbSelectsNothing => "its PDB selects no pod",
        Code::PdbSelectsOthers => "its PDB selects other pods, too",
        Code::PdbOverlap => "several PDBs select its pods",
        Code::PdbStatusUncomputable | Code::PdbStale | Code::HpaBudget => {
            "its PDB can block a drain"
        }
        Code::LeaderElectionDisabled => "elects no leader",
        Code::LeaseMissing | Code::LeaseStale | Code::LeaseHolderGone => "has no working leader",
        Code::WebhookSingleEndpoint => "one pod serves its webhooks",
        Code::StrategyRecreate => "down in a rollout",
        Code::SurgePortCollision | Code::RolloutStalls => "a rollout can stall",
        Code::FailureOutage => "is down if a node fails",
        Code::FailureStaysDown => "stays down if a node fails",
        Code::DependencyOutage => "hangs if a node fails",
        Code::QuorumLost => "may lose its quorum with a node",
        Code::EtcdSingleMember => "etcd has one member",
        Code::EtcdQuorumAtEdge => "etcd cannot lose another member",
        Code::ToleratesEverything => "tolerates nodes that are drained",
        Code::TaintNotTolerated => "does not tolerate a taint",
        _ => return format!("not met: {}", check.what),
    };
    problem.to_owned()
}

impl Report for Verification {
    fn page(&self, options: &PageOptions) -> Page {
        let answer =
            Answer::new(&self.header, &self.findings, &self.risks, &self.not_assessed, options);
        let mut summary = view::summary(answer, || {
            if self.single_node {
                format!(
                    "the cluster has one node, so no layout survives its loss. {}",
                    self.survives
                )
            } else {
                self.survives.clone()
            }
        });
        let is_by_component = !options.wide && !self.is_whole_cluster;
        let table =
            if is_by_component { component_table(self) } else { check_table(self, options.wide) };
        if is_by_component && answer.verdict == Verdict::Safe {
            summary.extend(unchecked(self).map(|check| {
                format!("it was not checked whether {}, because {}", check.what, check.evidence)
            }));
        }

        let (steps, mut hint) = answer.first_fixes();
        if is_by_component {
            hint = Some(match hint {
                Some(commands) => format!("{commands}, and every check"),
                None => "-o wide has every check".to_owned(),
            });
        }
        Page {
            title: "Verification".to_owned(),
            label: answer.label(),
            summary: answer.summary(summary),
            risks: view::blocks(answer),
            tables: vec![Listing::new("Checks", table)],
            steps: steps.into_iter().chain(answer.accept_steps()).collect(),
            footer: answer.footer(hint),
            picture: if options.wide { placement::picture(&self.components) } else { None },
            ..Page::default()
        }
    }

    /// Returns the components that fail a check.
    fn names(&self) -> Vec<String> {
        let failing = self.checks.iter().filter(|check| check.state == "fail");
        let mut names: Vec<String> = failing.map(|check| check.component.clone()).collect();
        names.dedup();
        names
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        Some(prometheus::verify_metrics(self))
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

/// Returns the checks of the cluster itself that could not be made.
fn unchecked(doc: &Verification) -> impl Iterator<Item = &VerifyCheck> {
    doc.checks.iter().filter(|check| {
        check.state == "unknown" && doc.components.iter().all(|own| own.name != check.component)
    })
}

/// Builds a row for each component, and for anything else that fails a check.
fn component_table(doc: &Verification) -> Table {
    let headers = ["COMPONENT", "READY", "NODES", "PDB ALLOWS", "LEADER", "RESULT"];
    let mut table = Table::new(&headers, 2).optional(&["LEADER", "NODES", "PDB ALLOWS"]).wrapping();
    let without_budget = if doc.has_unread_budgets { "?" } else { "no PDB" };
    for component in doc.components.iter().filter(|component| component.desired != Some(0)) {
        let nodes: BTreeSet<_> =
            component.replicas.iter().filter_map(|pod| pod.node.as_ref()).collect();
        let allowed = doc.allowed_evictions.get(&component.name);
        let leaders = component.leader_nodes.join(" ");
        let cells = vec![
            Cell::new(&component.name),
            placement::ready_cell(component),
            Cell::new(nodes.len().to_string()),
            Cell::new(allowed.map_or_else(|| without_budget.to_owned(), i64::to_string)),
            Cell::new(if leaders.is_empty() { "-" } else { &leaders }),
            result_cell(doc, &component.name),
        ];
        table.push(cells, Vec::new());
    }

    let failing = doc.checks.iter().filter(|check| check.state == "fail");
    let mut others: BTreeSet<&String> = failing.map(|check| &check.component).collect();
    others.retain(|name| doc.components.iter().all(|own| own.name != **name));
    for name in others {
        let mut cells = vec![Cell::new(name)];
        cells.resize(headers.len() - 1, Cell::new("-"));
        cells.push(result_cell(doc, name));
        table.push(cells, Vec::new());
    }
    table
}

/// Names the failed checks of a component, or else its first note.
fn result_cell(doc: &Verification, component: &str) -> Cell {
    let unmet = |state: &'static str| {
        let own = doc.checks.iter().filter(move |check| check.component == component);
        own.filter(move |check| check.state == state && !check.passed())
    };
    let failed: Vec<String> = unmet("fail").map(describe_unmet).collect();
    if !failed.is_empty() {
        return Cell::new(abbreviated_list(&failed, 2)).tinted(Some(Tint::Bad));
    }
    if let Some(check) = unmet("unknown").next() {
        let is_only_gap = unmet("unknown").count() == 1;
        let text = if is_only_gap { describe_unmet(check) } else { "not fully checked".to_owned() };
        return Cell::new(text).tinted(Some(Tint::Unknown));
    }
    // The column for PDBs has that note.
    Cell::new(match unmet("ok").find(|check| check.code != Some(Code::PdbMissing)) {
        Some(check) => format!("ok, but {}", describe_unmet(check)),
        None => "ok".to_owned(),
    })
}

/// Builds a row for each check. Without an installation, each row summarizes all workloads.
fn check_table(doc: &Verification, wide: bool) -> Table {
    let mut table = if wide {
        Table::new(&["STATE", "COMPONENT", "CHECK", "EVIDENCE"], 3)
    } else {
        Table::new(&["STATE", "COMPONENT", "RESULT"], 2).wrapping().limited("check", wide)
    };
    let mut checks: Vec<&VerifyCheck> = doc.checks.iter().collect();
    checks.sort_by_key(|check| (check.state != "fail", check.state == "ok", check.passed()));
    for check in checks {
        let (mark, tint) = match check.state {
            "ok" if check.passed() => ("[ok]", Tint::Good),
            "ok" => ("[note]", Tint::Faint),
            "fail" => ("[fail]", Tint::Bad),
            _ => ("[?]", Tint::Unknown),
        };
        let mut result = if check.code.is_none() && (wide || check.passed()) {
            check.what.to_owned()
        } else {
            describe_unmet(check)
        };
        if !wide && check.state == "unknown" {
            result.push_str(&format!(" ({})", check.evidence));
        }
        let mut cells = vec![
            Cell::new(mark).tinted(Some(tint)),
            Cell::new(&check.component),
            Cell::new(result),
        ];
        if wide {
            cells.push(Cell::new(&check.evidence));
        }
        table.push(cells, Vec::new());
    }
    table
}
