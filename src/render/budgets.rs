//! Renders the result of `pdb`.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::document::budgets::{BudgetRow, BudgetRows, BudgetView};
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::finding::Verdict;
use crate::document::phrasing::abbreviated_sentence_list;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, pluralize};
use crate::render::page::Block;
use crate::render::page::{Page, Prose};
use crate::render::style::Tint;
use crate::render::table::MIN_ROWS;
use crate::render::table::{Cell, Table};
use crate::render::view;

impl view::ViewContent for BudgetRows {
    const TITLE: &str = "PDBs";
    const IS_BRIEF: bool = true;

    fn healthy_headline(doc: &BudgetView) -> String {
        let guarding: Vec<&BudgetRow> =
            doc.budgets.iter().filter(|budget| !budget.selects.is_empty()).collect();
        let open = guarding.iter().filter(|budget| budget.allowed_now > 0).count();
        let name = view::shared_name(doc.budgets.iter().map(|budget| &budget.name));
        let state = match (doc.budgets.len(), guarding.len()) {
            (_, 0) if let Some(name) = name => format!("PDB {name} selects no pod"),
            (_, all) if let Some(name) = name => {
                if open == all {
                    format!("PDB {name} allows an eviction now")
                } else {
                    format!("PDB {name} allows no eviction until more pods are Ready")
                }
            }

            (0, _) => "No PDB blocks a drain".to_owned(),
            (_, 0) => "No PDB selects a pod".to_owned(),
            (all, _) if open == all => "Every PDB allows an eviction now".to_owned(),
            (_, all) if open == all => "No PDB blocks a drain".to_owned(),
            (_, all) => format!(
                "No eviction is allowed by {} of {} until more pods are Ready",
                all - open,
                pluralize(all, "PDB")
            ),
        };
        let names: Vec<String> =
            unprotected(doc).map(|finding| finding.object.name.clone()).collect();
        if names.is_empty() {
            return state;
        }
        let none = if name.is_some() { "no PDB" } else { "none" };
        format!(
            "{state}, but {none} protects the replicas of {}",
            abbreviated_sentence_list(&names, 2)
        )
    }

    fn why_nothing_was_checked(doc: &BudgetView) -> Option<String> {
        let why = match doc.elsewhere {
            0 => "no PDB was found".to_owned(),
            count => {
                format!("no PDB was found here. Other namespaces have {count}, which -A shows")
            }
        };
        (doc.budgets.is_empty() && doc.components.is_empty() && doc.unevaluated == 0).then_some(why)
    }

    fn add_tables(doc: &BudgetView, page: &mut Page, wide: bool) {
        page.add_section("PDBs", [budget_table(doc, wide).into()]);
        if !doc.not_assessed.iter().any(|gap| gap.absent_kind == Some("PodDisruptionBudget")) {
            page.add_section("Without a PDB", [unprotected_block(doc, wide)]);
        }
        if wide {
            page.add_section("Pods", [pod_table(doc).into()]);
        }
        if doc.unevaluated > 0 {
            page.add_section(
                "",
                [Prose::text(format!(
                    "{} cannot be checked without the pods.",
                    pluralize(doc.unevaluated, "PDB")
                ))
                .into()],
            );
        }
        if doc.elsewhere > 0 {
            let text =
                format!("-A also shows {} of other namespaces.", pluralize(doc.elsewhere, "PDB"));
            page.add_section("", [Prose::text(text).into()]);
        }
    }

    fn names(&self) -> Vec<String> {
        self.budgets.iter().map(|budget| format!("poddisruptionbudget/{}", budget.name)).collect()
    }
}

fn unprotected(doc: &BudgetView) -> impl Iterator<Item = &Finding> {
    doc.findings.iter().filter(|finding| finding.code == Code::PdbMissing && !finding.accepted)
}

fn budget_table(doc: &BudgetView, wide: bool) -> Table {
    let namespaces = wide
        || doc.budgets.iter().any(|budget| {
            Some(&budget.namespace) != doc.header.install.as_ref().map(|install| &install.namespace)
        });
    let mut headers =
        vec!["PDB", "SPEC", "HEALTHY", "REQUIRED", "ALLOWED NOW", "CAN ALLOW", "GUARDS"];
    if namespaces {
        headers.insert(0, "NAMESPACE");
    }
    let mut table = Table::new(&headers, if namespaces { 2 } else { 1 }).limited("PDB", wide);
    if !wide {
        table = table.optional(&["GUARDS", "REQUIRED", "HEALTHY", "SPEC", "NAMESPACE"]);
    }
    let verdicts = doc.findings.iter().filter(|it| it.object.kind == "PodDisruptionBudget");
    let mut verdicts = Vec::from_iter(verdicts.filter(|it| it.affects_verdict()));
    verdicts.sort_by_key(|it| it.severity);
    let verdicts = BTreeMap::from_iter(
        verdicts
            .into_iter()
            .map(|it| ((it.object.namespace.as_ref(), &it.object.name), it.severity.verdict())),
    );
    let mut budgets = Vec::from_iter(doc.budgets.iter().map(|row| {
        let default = if row.can_ever_allow.is_some() { Verdict::Safe } else { Verdict::Unknown };
        (row, verdicts.get(&(Some(&row.namespace), &row.name)).copied().unwrap_or(default))
    }));
    if budgets.len() > MIN_ROWS {
        budgets.sort_by_key(|(budget, verdict)| (Reverse(*verdict), budget.allowed_now > 0));
    }
    for (budget, verdict) in budgets {
        let guards = if wide {
            budget.guards.join(", ")
        } else {
            abbreviated_list(&budget.guards, MAX_LISTED_NAMES)
        };
        let can_allow = match budget.can_ever_allow {
            Some(true) => Cell::new("yes"),
            Some(false) => Cell::new("no").tinted(
                (!budget.guards.is_empty() || !budget.selects.is_empty()).then_some(Tint::Bad),
            ),
            None => Cell::new("unknown").tinted(Some(Tint::Unknown)),
        };
        let mut cells = vec![
            Cell::new(&budget.name),
            Cell::new(&budget.wants),
            Cell::new(budget.healthy.to_string()),
            Cell::new(budget.desired.to_string()),
            Cell::new(budget.allowed_now.to_string())
                .tinted((budget.allowed_now == 0).then_some(Tint::Risk)),
            can_allow,
            Cell::new(guards),
        ];
        if namespaces {
            cells.insert(0, Cell::new(&budget.namespace));
        }
        let self_explanatory = budget.allowed_now > 0
            && !wide
            && !budget.wants.ends_with('%')
            && !budget.overlooks_workers;
        table.push(cells, if self_explanatory { Vec::new() } else { vec![budget.why.clone()] });
        table.grade_last(verdict, false);
    }
    table
}

/// Lists the workloads without a PDB. Without `wide`, many of them are only counted.
fn unprotected_block(doc: &BudgetView, wide: bool) -> Block {
    let all = Vec::from_iter(doc.components.iter().filter(|it| it.budgets.is_empty()));
    if !wide && all.len() > MIN_ROWS {
        let names = Vec::from_iter(all.iter().map(|it| it.name.clone()));
        let names = abbreviated_list(&names, MAX_LISTED_NAMES);
        return Prose::labelled("Without a PDB", format!("{names}.")).into();
    }
    let mut table = Table::new(&["WITHOUT A PDB", "REPLICAS", "NAMESPACE"], 1);
    table.is_secondary = true;
    for component in all {
        table.push(
            vec![
                Cell::new(format!("{}/{}", component.kind.to_lowercase(), component.name)),
                Cell::new(
                    component.replicas.map(|replicas| replicas.to_string()).unwrap_or_default(),
                ),
                Cell::new(&component.namespace),
            ],
            Vec::new(),
        );
    }
    table.into()
}

fn pod_table(doc: &BudgetView) -> Table {
    let mut table = Table::new(&["NAMESPACE", "POD", "HEALTHY", "PDBS"], 2);
    for pod in &doc.pods {
        table.push(
            vec![
                Cell::new(&pod.namespace),
                Cell::new(&pod.pod),
                Cell::new(if pod.healthy { "yes" } else { "no" }),
                Cell::new(pod.budgets.join(", "))
                    .tinted((pod.budgets.len() > 1).then_some(Tint::Bad)),
            ],
            Vec::new(),
        );
    }
    table
}
