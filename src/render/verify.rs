//! Renders the result of `verify`.

use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::phrasing::{capitalize_clause, join_sentences, pluralize, with_period};
use crate::document::verify::{Verification, VerifyCheck};
use crate::render::page::{Page, Prose, Report};
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::{placement, view};

impl Verification {
    /// Returns the number of passed checks per component.
    fn passed_per_component(&self) -> Vec<(&str, usize)> {
        let mut passed: Vec<(&str, usize)> = Vec::new();
        for check in self.checks.iter().filter(|check| check.passed()) {
            match passed.iter_mut().find(|(component, _)| *component == check.component) {
                Some((_, count)) => *count += 1,
                None => passed.push((&check.component, 1)),
            }
        }
        passed
    }
}

/// Says what is wrong, because the name of a check reads as if it had passed.
fn describe_unmet(check: &VerifyCheck) -> String {
    let Some(code) = check.code else { return format!("unknown: {}", check.what) };
    let problem = match code {
        Code::ReplicasNotReady => "not all replicas are Ready",
        Code::BelowHaReplicas => "has too few replicas",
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
        Code::ToleratesEverything => "tolerates every taint",
        Code::TaintNotTolerated => "does not tolerate a taint",
        _ => return format!("not met: {}", check.what),
    };
    problem.to_owned()
}

impl Verification {
    /// Returns the findings from which the to-do is taken. If the headline names a component that
    /// stays down, those are its own, unless others are more severe.
    fn findings_to_fix_first(&self) -> Vec<Finding> {
        let stays_down = self.components.iter().find(|component| {
            component.loss_of_node.iter().any(|it| it.outage.is_some_and(|it| it.may_stay_down()))
        });
        let worst = view::most_urgent_finding(&self.findings).map(|it| it.severity);
        let own = self.findings.iter().filter(|it| {
            it.affects_verdict()
                && Some(it.severity) == worst
                && stays_down.is_some_and(|own| own.name == it.object.name)
        });
        let own = Vec::from_iter(own.cloned());
        if own.is_empty() || self.survives_any_node != Some(false) {
            self.findings.clone()
        } else {
            own
        }
    }
}

impl Report for Verification {
    fn page(&self, wide: bool) -> Page {
        let conditional = self.header.provided.is_some();
        let healthy_text =
            if conditional { "Nothing that was read fails" } else { self.survives.as_str() };
        let urgent = self.findings_to_fix_first();
        let mut headline = view::headline(&self.header, self.verdict, &urgent, healthy_text, wide);
        // The statement about surviving a node loss already implies these findings.
        let implied = [Code::BelowHaReplicas, Code::ReplicasShareNode, Code::WebhookSingleEndpoint];
        match view::most_urgent_finding(&self.findings) {
            _ if conditional => {}
            Some(finding) if finding.severity == Severity::Unknown => {
                headline.text = with_period(&format!("{}: {}", self.survives, finding.message));
            }
            Some(_) if self.survives_any_node != Some(false) => {}
            Some(finding) if !implied.contains(&finding.code) => {
                let clauses = [capitalize_clause(&finding.message), self.survives.clone()];
                (headline.text, headline.stated) = (join_sentences(&clauses), vec![finding.key()]);
            }
            None if self.survives_any_node.is_none() => {
                headline.text = format!("No check fails. {}", with_period(&self.survives));
                headline.stated.clear();
            }
            _ => (headline.text, headline.stated) = (with_period(&self.survives), Vec::new()),
        }
        let has_outage = self.components.iter().any(|it| it.node_loss_causing_outage().is_some());
        let is_ungraded =
            self.survives_any_node.is_none() && has_outage && self.header.install.is_none();
        let note = "This verdict omits outages after a node failure. `audit` grades them.";
        headline.notes.extend(is_ungraded.then(|| Prose::text(note)));
        let mut page = Page::new("Verification");
        page.picture = wide.then(|| placement::picture(&self.components)).flatten();
        page.add_section("", [headline.into()]);
        // Without a GPUStack installation, each row already summarizes all workloads.
        let show_all = wide || self.header.install.is_none();
        let mut table = match show_all {
            true => Table::new(&["STATE", "COMPONENT", "CHECK", "EVIDENCE"], 3),
            false => Table::new(&["STATE", "COMPONENT", "RESULT", "EVIDENCE"], 3),
        };
        if !wide && self.checks.iter().all(|check| check.state != "unknown") {
            table = table.optional(&["EVIDENCE"]);
        }
        let mut checks = Vec::from_iter(self.checks.iter().filter(|it| show_all || !it.passed()));
        checks.sort_by_key(|check| (check.state != "fail", check.state == "ok", check.passed()));
        for check in checks {
            let (mark, tint) = match check.state {
                "ok" if check.passed() => ("[ok]", Tint::Good),
                "ok" => ("[note]", Tint::Faint),
                "fail" => ("[fail]", Tint::Bad),
                _ => ("[?]", Tint::Unknown),
            };
            table.push(
                vec![
                    Cell::new(mark).tinted(Some(tint)),
                    Cell::new(&check.component),
                    Cell::new(match show_all && check.code.is_none() {
                        true => check.what.to_owned(),
                        false => describe_unmet(check),
                    }),
                    // The code is what `explain` and `--accept` take.
                    Cell::new(match check.code {
                        Some(code) if !wide => code.as_str(),
                        _ => &check.evidence,
                    }),
                ],
                vec![],
            );
        }
        if !show_all {
            let mut passed = self.passed_per_component();
            if self.verdict != Verdict::Safe && passed.len() > 1 {
                passed = vec![("all", passed.iter().map(|(_, count)| count).sum())];
            }
            for (component, passed) in passed {
                let mark = Cell::new("[ok]").tinted(Some(Tint::Good));
                let passed = Cell::new(format!("{} passed", pluralize(passed, "check")));
                table.push(vec![mark, Cell::new(component), passed, Cell::new("-")], vec![]);
            }
        }
        page.add_section("Checks", [table.into()]);
        // The table has a row for each finding that counts.
        let counting = Vec::from_iter(self.findings.iter().filter(|it| it.affects_verdict()));
        match counting.as_slice() {
            [_, _, ..] if !wide => {}
            [only] if !wide => page.add_findings([*only], wide),
            _ => page.add_findings(&self.findings, wide),
        }
        if let Some(finding) = view::most_urgent_finding(&urgent).filter(|_| !wide) {
            page.add_lasting_fix(finding);
        }
        if is_ungraded || self.survives_any_node == Some(false) {
            page.add_follow_up("All workloads", ["audit"]);
        }
        page.add_not_assessed(&self.not_assessed, wide);
        page.add_wide_hint(!wide && counting.len() > 1, &self.findings);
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
