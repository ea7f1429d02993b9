//! The page layout shared by the status commands, such as `placement`, `leases` and `pdb`.

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::risk::Cause;
use crate::document::view::View;
use crate::render::answer::{Answer, NOTHING_CHECKED};
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, RiskBlock, Step};
use crate::render::pictures::Picture;

/// The command-specific content of a view, apart from its risks and their fixes.
pub trait ViewContent: Serialize + Sized {
    const TITLE: &str;

    /// Returns the summary for when no finding decides the verdict.
    fn healthy_headline(doc: &View<Self>) -> String;

    /// Returns why the view has no row to show, as a clause.
    fn why_nothing_was_checked(doc: &View<Self>) -> Option<String>;

    fn tables(doc: &View<Self>, wide: bool) -> Vec<Listing>;

    /// Returns the hints for the footer.
    fn hints(_doc: &View<Self>) -> Vec<String> {
        Vec::new()
    }

    /// Returns the step for an answer without a risk, if it is not the fix of its note.
    fn step(_doc: &View<Self>, _options: &PageOptions) -> Option<Step> {
        None
    }

    fn picture(_doc: &View<Self>) -> Option<Picture> {
        None
    }

    /// Returns the lines for `-o name`.
    fn names(&self) -> Vec<String>;
}

impl<T: ViewContent> Report for View<T> {
    fn page(&self, options: &PageOptions) -> Page {
        let answer =
            Answer::new(&self.header, &self.findings, &self.risks, &self.not_assessed, options);
        let skipped = T::why_nothing_was_checked(self);
        let mut summary = summary(answer, || match &skipped {
            Some(why) => format!("{NOTHING_CHECKED}: {why}"),
            None => T::healthy_headline(self),
        });
        if answer.has_only_limits() {
            // A view checks less than `verify`, so it cannot say that nothing is left to fix.
            summary = vec![format!("The replicas are well placed. {}", answer.describe_limits())];
        }
        if self.is_filtered && answer.verdict == Verdict::Safe {
            summary.push("This covers only what you selected".to_owned());
        }

        let (mut steps, hint) = match T::step(self, options) {
            Some(step) if answer.first_risk().is_none() => (vec![step], None),
            _ => answer.first_fixes(),
        };
        steps.extend(answer.accept_steps());
        Page {
            title: T::TITLE.to_owned(),
            label: answer.label_unless_skipped(skipped.is_some()),
            summary: answer.summary(summary),
            risks: blocks(answer),
            tables: T::tables(self, options.wide),
            steps,
            footer: answer.footer(T::hints(self).into_iter().chain(hint)),
            picture: if options.wide { T::picture(self) } else { None },
            next: self
                .risks
                .first()
                .filter(|note| note.severity == Severity::Info)
                .map(|note| note.cure.text.clone()),
            ..Page::default()
        }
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

/// Returns the summary of a view without a risk. `healthy` may be false of a limit, or of what was
/// accepted.
pub(super) fn summary(answer: Answer<'_>, healthy: impl FnOnce() -> String) -> Vec<String> {
    if answer.first_risk().is_some() {
        Vec::new()
    } else if answer.has_accepted() {
        let limits = if answer.limits.is_empty() { "" } else { " and limits" };
        vec![format!("Only accepted risks{limits} remain")]
    } else if answer.has_only_limits() {
        vec![format!("Nothing is left to fix. {}", answer.describe_limits())]
    } else {
        vec![healthy()]
    }
}

/// Returns the risks of a view, and the note on replicas that are apart only by chance.
pub(super) fn blocks(answer: Answer<'_>) -> Vec<RiskBlock> {
    let note = answer.risks.iter().find(|risk| risk.cause == Cause::Other(Code::SpreadNotEnforced));
    answer.blocks(|finding| note.is_some_and(|note| note.contains(finding)))
}

#[cfg(test)]
mod tests {
    use crate::render::options::detail;
    use std::path::PathBuf;

    use crate::checks::results::ViewOptions;
    use crate::checks::{leases, pdb, placement};
    use crate::cluster::files;
    use crate::cluster::snapshot::Snapshot;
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
        let request = ViewOptions::default();
        let mut document = placement::assess(cluster, Some(&install), &request);
        write_remedies(&mut document.findings, &[], &request.kubectl);
        check("placement", &|wide| document.page(&detail(wide)));
        let mut document = leases::assess(cluster, Some(&install), &request);
        write_remedies(&mut document.findings, &[], &request.kubectl);
        check("leases", &|wide| document.page(&detail(wide)));
        let mut document = pdb::assess(cluster, Some(&install), &request);
        write_remedies(&mut document.findings, &[], &request.kubectl);
        check("pdb", &|wide| document.page(&detail(wide)));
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
