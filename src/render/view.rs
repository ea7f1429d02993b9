//! The page layout shared by the status commands, such as `placement`, `leases` and `pdb`.

use serde::Serialize;

use super::table::{Cell, Table};
use super::terminal::severity_tint;
use crate::document::accepted::accepted_findings;
use crate::document::codes::Code;
use crate::document::finding::Severity;
use crate::document::finding::{Finding, Verdict};
use crate::document::phrasing::capitalize_clause;
use crate::document::phrasing::with_period;
use crate::document::risk::Cause;
use crate::document::risk::Risk;
use crate::document::view::View;
use crate::render::opening::{Answer, Lead};
use crate::render::page::Prose;
use crate::render::page::{Headline, NOTHING_CHECKED, Page, Report};

/// The command-specific content of a view, shown between its headline and its findings.
pub trait ViewContent: Serialize + Sized {
    const TITLE: &str;

    /// Returns the headline text to use when no finding decides the verdict.
    fn healthy_headline(doc: &View<Self>) -> String;

    /// Returns why the view has no row to show, as a clause.
    fn why_nothing_was_checked(doc: &View<Self>) -> Option<String>;

    /// Returns the sentence that comes before the first risk.
    fn summary(_doc: &View<Self>) -> Option<String> {
        None
    }

    /// Returns whether a row of its tables says what a finding says.
    fn has_row(_finding: &Finding) -> bool {
        false
    }

    /// Whether `info` findings are only for `-o wide`.
    const IS_BRIEF: bool = false;

    /// Adds the view's tables to the page.
    fn add_tables(doc: &View<Self>, page: &mut Page, wide: bool);

    /// Returns the lines for `-o name`.
    fn names(&self) -> Vec<String>;
}

impl<T: ViewContent> Report for View<T> {
    fn page(&self, wide: bool) -> Page {
        let skipped =
            T::why_nothing_was_checked(self).filter(|_| self.findings.verdict() == Verdict::Safe);
        let is_skipped = skipped.is_some();
        let good = skipped
            .map_or_else(|| T::healthy_headline(self), |why| format!("{NOTHING_CHECKED}: {why}"));
        let answer = Answer {
            header: &self.header,
            verdict: self.findings.verdict(),
            findings: &self.findings,
            risks: &self.risks,
        };
        let headline = Headline { is_skipped, ..headline(answer, T::summary(self), &good, wide) };

        let mut page = Page::new(T::TITLE);
        page.add_section("", [headline.into()]);
        T::add_tables(self, &mut page, wide);
        let findings = self.findings.iter().filter(|finding| {
            wide || !finding.repeats_outage() && (finding.accepted || !T::has_row(finding))
        });
        if wide || !T::IS_BRIEF {
            page.add_findings_or_table(findings, wide);
        } else {
            let mut shown: Vec<&Finding> =
                findings.filter(|finding| finding.severity > Severity::Info).collect();
            if shown.iter().filter(|finding| !finding.accepted).count() > 1 {
                page.add_section("Risks", [other_risks::<T>(answer).into()]);
                shown.retain(|finding| finding.accepted);
            }
            page.add_findings(shown, wide);
        }
        if let Some(risk) = self.risks.first().filter(|_| !wide) {
            page.add_cure(risk, &self.findings);
        }
        page.add_not_assessed(&self.not_assessed, wide);
        page.add_assumptions(&self.header.assumed, wide);
        page.add_wide_hint();
        page
    }

    fn names(&self) -> Vec<String> {
        self.rows.names()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

/// Returns the name that all rows have, if there is one. The user may have selected them by that
/// name, so the headline must not speak of every object.
pub(super) fn shared_name<'a>(names: impl IntoIterator<Item = &'a String>) -> Option<&'a str> {
    let mut names = names.into_iter();
    let first = names.next()?;
    names.all(|name| name == first).then_some(first)
}

/// Lists the risks that neither the opening nor a row of the view states.
fn other_risks<T: ViewContent>(answer: Answer<'_>) -> Table {
    let mut table = Table::new(&["SEVERITY", "OTHER RISKS"], 1).wrapping().limited("risk", false);
    let stated = if answer.header.provided.is_some() { first_known_risk(answer) } else { None };
    for risk in answer.counted_risks().skip(1).filter(|risk| Some(*risk) != stated) {
        if risk.severity == Severity::Unsafe || !risk.lead().is_some_and(T::has_row) {
            let severity =
                Cell::new(risk.severity.as_str()).tinted(Some(severity_tint(risk.severity)));
            table.push(
                vec![severity, Cell::new(with_period(&capitalize_clause(&risk.text)))],
                Vec::new(),
            );
            table.grade_last(risk.severity.verdict(), risk.severity == Severity::Unsafe);
        }
    }
    table
}

/// Returns the risk that opens a conditional answer.
fn first_known_risk(answer: Answer<'_>) -> Option<&Risk> {
    answer.counted_risks().find(|risk| risk.severity != Severity::Unknown)
}

/// Builds a view's opening. `summary` comes before its first risk, and `good` stands in without one.
pub(super) fn headline(
    answer: Answer<'_>,
    summary: Option<String>,
    good: &str,
    wide: bool,
) -> Headline {
    let accepted = accepted_findings(answer.findings).next();
    let lead = match (&answer.header.provided, answer.first_risk(), accepted) {
        (Some(provided), ..) => {
            let conditions = format!("this holds provided that {}", provided.describe_conditions());
            // Unlike a finding, its risk names the event, and so does not read as a present outage.
            let text = first_known_risk(answer).map(|risk| &risk.text).or(provided.why.as_ref());
            Lead::plain(conditions).after([text.map_or(good, String::as_str).to_owned()])
        }
        (_, Some(risk), _) => Lead::of_risk(risk).after(summary),
        (_, _, Some(finding)) => Lead { stated: vec![finding], ..Lead::plain(&finding.message) },
        _ => Lead::plain(good),
    };
    let mut headline = answer.opening(lead, wide);
    for note in answer.risks.iter().filter(|risk| risk.severity == Severity::Info) {
        if note.cause == Cause::Other(Code::SpreadNotEnforced) {
            headline = headline.with_notes([Prose::labelled("Note", with_period(&note.text))]);
        }
        if headline.to_do.is_none() {
            headline = headline.with_to_do(note.cure.sentence());
        }
    }
    headline
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use crate::checks::results::ViewOptions;
    use crate::checks::{leases, pdb, placement};
    use crate::cluster::files;
    use crate::cluster::snapshot::Snapshot;
    use crate::document::kubectl::CommandBuilder;
    use crate::gpustack::install::{self, Installations};
    use crate::kubernetes::testing::snapshot;
    use crate::render::page::{Page, Report};
    use crate::render::style::Style;
    use crate::render::terminal;
    use crate::text::{is_printable, width};

    /// A function that builds a page, given the `wide` flag.
    type PageBuilder<'a> = &'a dyn Fn(bool) -> Page;

    fn render(doc: PageBuilder<'_>, columns: usize, wide: bool) -> String {
        let style = Style { color: false, width: columns, ascii: false, headers: true };
        let mut out = Vec::new();
        terminal::write(&doc(wide), &style, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    /// Calls `check` with the name and page of each view.
    use crate::remediation::write_remedies;

    fn for_each_page(cluster: &Snapshot, check: &mut dyn FnMut(&str, PageBuilder<'_>)) {
        let Installations::One(install) = install::find(cluster, None, None) else {
            panic!("no install")
        };
        let request = ViewOptions {
            accept: Vec::new(),
            kubectl: CommandBuilder::default(),
            whole_cluster: false,
            namespace: None,
            only: None,
            rollouts_of: None,
        };
        let mut document = placement::assess(cluster, Some(&install), &request);
        write_remedies(&mut document.findings, &[], &request.kubectl);
        check("placement", &|wide| document.page(wide));
        let mut document = leases::assess(cluster, Some(&install), &request);
        write_remedies(&mut document.findings, &[], &request.kubectl);
        check("leases", &|wide| document.page(wide));
        let mut document = pdb::assess(cluster, Some(&install), &request);
        write_remedies(&mut document.findings, &[], &request.kubectl);
        check("pdb", &|wide| document.page(wide));
    }

    fn example() -> Snapshot {
        let file =
            PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/examples/high-availability.yaml"));
        let mut cluster = files::read(&[file], true).unwrap();
        cluster.observed_at = Some("2026-01-01T00:00:04Z".parse().unwrap());
        cluster
    }

    #[test]
    fn rows_share_a_name_only_if_all_have_it() {
        let [web, api] = ["web", "api"].map(str::to_owned);
        assert_eq!(super::shared_name([]), None);
        assert_eq!(super::shared_name([&web]), Some("web"));
        assert_eq!(super::shared_name([&web, &web]), Some("web"));
        assert_eq!(super::shared_name([&web, &web, &api]), None);
    }

    #[test]
    fn views_match_snapshots() {
        for_each_page(&example(), &mut |name, page| {
            for columns in [60, 100, 200] {
                insta::assert_snapshot!(format!("{name}-{columns}"), render(page, columns, false));
            }
            insta::assert_snapshot!(format!("{name}-wide"), render(page, 200, true));
        });
    }

    #[test]
    fn no_line_is_wider_than_the_terminal() {
        for_each_page(&example(), &mut |name, page| {
            for columns in (60..=240).step_by(9) {
                for wide in [false, true] {
                    let text = render(page, columns, wide);
                    for line in crate::render::documents::wrappable_lines(&text) {
                        // A single argument may exceed the width, because splitting it would break
                        // pasting.
                        let single_argument = !line.trim().trim_end_matches(" \\").contains(' ')
                            || line.contains('\'');
                        assert!(
                            single_argument || width(line) <= columns,
                            "{name} at {columns}: {line}"
                        );
                    }
                }
            }
        });
    }

    #[test]
    fn hostile_text_is_escaped() {
        let text = r"SAFE\n\e[2J\u202e<script>";
        let cluster = snapshot(&format!(
            r#"
{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: "w{text}", namespace: "n{text}"}}, spec: {{replicas: 2, template: {{metadata: {{labels: {{app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}}}}}}}}}
---
{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: s, namespace: "n{text}", ownerReferences: [{{apiVersion: apps/v1, kind: Deployment, name: "w{text}", controller: true}}]}}}}
---
{{apiVersion: v1, kind: Pod, metadata: {{name: "p{text}", namespace: "n{text}", ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: s, controller: true}}]}}, spec: {{nodeName: "x{text}"}}, status: {{phase: Running, containerStatuses: [{{name: "c{text}", state: {{waiting: {{reason: "r{text}"}}}}}}]}}}}
---
{{apiVersion: v1, kind: Pod, metadata: {{name: "q{text}", namespace: "n{text}", ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: s, controller: true}}]}}, status: {{phase: Pending, conditions: [{{type: PodScheduled, status: "False", message: "m{text}"}}]}}}}
---
{{apiVersion: v1, kind: Node, metadata: {{name: "x{text}", labels: {{topology.kubernetes.io/zone: "z{text}"}}}}, spec: {{unschedulable: true, taints: [{{key: "k{text}", value: "v{text}", effect: NoSchedule}}]}}}}
---
{{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {{name: worker.gpustack.ai, namespace: "n{text}"}}, spec: {{holderIdentity: "h{text}"}}}}
"#
        ));
        for_each_page(&cluster, &mut |name, page| {
            for wide in [false, true] {
                let text = render(page, 100, wide);
                assert!(
                    text.chars().all(|character| character == '\n' || is_printable(character)),
                    "{name}: {text:?}"
                );
                // Skip the first line, which holds the real verdict.
                let forged = text.lines().skip(1).any(|line| line.trim_start().starts_with("SAFE"));
                assert!(!forged, "{name}: {text}");
            }
        });
    }
}
