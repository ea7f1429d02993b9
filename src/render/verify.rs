//! Renders the result of `verify`.

use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::phrasing::singular_or_plural;
use crate::document::verify::{Verification, VerifyCheck};
use crate::render::answer::Answer;
use crate::render::answer::Commands;
use crate::render::page::Prose;
use crate::render::page::{Page, Report};
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{placement, view};

/// Counts the checks by their result, such as `10 failed, 2 notes, 29 passed.`
fn count_checks(checks: &[VerifyCheck]) -> String {
    let count =
        |state: &str| checks.iter().filter(|check| check.state == state && !check.passed()).count();
    let passed = checks.iter().filter(|check| check.passed()).count();
    let counts = [
        (count("fail"), "failed"),
        (count("unknown"), "unknown"),
        (count("ok"), singular_or_plural(count("ok"), "note", "notes")),
        (passed, "passed"),
    ];
    let parts: Vec<String> = counts
        .iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, word)| format!("{count} {word}"))
        .collect();
    if parts.is_empty() {
        return "none could be made.".to_owned();
    }
    format!("{}.", parts.join(", "))
}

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
        Code::PdbHoldsPods => "its PDB holds drains",
        Code::StuckTerminating => "stays Terminating",
        Code::BelowHaReplicas => "has one replica",
        Code::ReplicasShareNode => "replicas share a node",
        Code::TooFewNodes => "has too few nodes",
        Code::SpreadWithoutSelector | Code::SpreadNotEnforced => "replicas may share a node",
        Code::SpreadSkewed => "replicas are spread unevenly",
        Code::PdbMissing => "has no PDB",
        Code::PdbNeverAllows => "its PDB never allows an eviction",
        Code::PdbSelectsNothing | Code::PdbSelectsOthers => "its PDB selects the wrong pods",
        Code::PdbOverlap => "several PDBs select its pods",
        Code::PdbStatusUncomputable | Code::PdbStale | Code::HpaBudget => {
            "its PDB can block a drain"
        }
        Code::LeaderElectionDisabled => "elects no leader",
        Code::LeaseMissing | Code::LeaseStale | Code::LeaseHolderGone => "has no working leader",
        Code::WebhookSingleEndpoint => "one pod serves its webhooks",
        Code::StrategyRecreate => "is down during a rollout",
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
    fn page(&self, wide: bool) -> Page {
        let good = if self.single_node {
            format!("the cluster has one node, so no layout survives its loss. {}", self.survives)
        } else {
            self.survives.clone()
        };
        let answer = Answer::new(&self.header, &self.findings, &self.risks);
        let headline = view::headline(answer, &good, wide);
        let mut page = Page::new("Verification");
        page.picture = wide.then(|| placement::picture(&self.components)).flatten();
        page.add_section("", [headline.into()]);
        // Without a GPUStack installation, each row already summarizes all workloads.
        let show_all = wide || self.header.install.is_none();
        let mut table = if wide {
            Table::new(&["STATE", "COMPONENT", "CHECK", "EVIDENCE"], 3)
        } else {
            Table::new(&["STATE", "COMPONENT", "RESULT"], 2).wrapping().limited("check", wide)
        };
        let mut checks = Vec::from_iter(self.checks.iter().filter(|it| show_all || !it.passed()));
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
            cells.extend(wide.then(|| Cell::new(&check.evidence)));
            table.push(cells, vec![]);
        }
        page.add_section(
            "Checks",
            [table.into(), Prose::labelled("Checks", count_checks(&self.checks)).into()],
        );
        answer.add_risks(&mut page, Commands::PerRisk, wide);
        if !wide {
            page.add_findings(self.findings.iter().filter(|finding| finding.accepted), wide);
            answer.add_fixes(&mut page);
        }
        answer.add_accept_flags(&mut page);
        page.add_not_assessed(&self.not_assessed, wide);
        page.add_assumptions(&self.header.assumed, wide);
        page.add_wide_hint();
        page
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
