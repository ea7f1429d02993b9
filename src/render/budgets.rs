//! Renders the result of `pdb`.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::document::budgets::{BudgetRow, BudgetRows, BudgetView};
use crate::document::codes::Code;
use crate::document::finding::{Finding, RemedyTiming, Verdict};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, pluralize, singular_or_plural,
};
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Step};
use crate::render::steps::generate_step;
use crate::render::style::Tint;
use crate::render::table::{Cell, MIN_ROWS, Table};
use crate::render::view;

impl view::ViewContent for BudgetRows {
    const TITLE: &str = "PDBs";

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
        if let single @ 1.. = count_single_replicas(doc) {
            return Some(format!(
                "GPUStack has no PDB. {single} of its {} {} one replica, which a drain takes down. `placement` grades that",
                pluralize(doc.components.len(), "component"),
                singular_or_plural(single, "has", "have"),
            ));
        }

        let why = match doc.elsewhere {
            0 => "no PDB was found".to_owned(),
            count => {
                format!("no PDB was found here. Other namespaces have {count}, which -A shows")
            }
        };
        // Replicas without a PDB are a result.
        let is_empty = doc.budgets.is_empty() && unprotected(doc).next().is_none();
        (is_empty && doc.unevaluated == 0).then_some(why)
    }

    fn tables(doc: &BudgetView, wide: bool) -> Vec<Listing> {
        let unevaluated = (doc.unevaluated > 0).then(|| {
            format!("{} cannot be checked without the pods", pluralize(doc.unevaluated, "PDB"))
        });
        let mut tables =
            vec![Listing::new("PDBs", budget_table(doc, wide)).with_legend(unevaluated)];
        if are_budgets_read(doc) {
            tables.push(Listing::new("Without a PDB", unprotected_table(doc, wide)));
        }
        if wide {
            tables.push(Listing::new("Pods", pod_table(doc)));
        }
        tables
    }

    fn hints(doc: &BudgetView) -> Vec<String> {
        let mut hints = Vec::new();
        let fixable = unprotected(doc).filter(|finding| finding.fix.is_some());
        let names: Vec<String> = fixable.map(|finding| finding.object.name.clone()).collect();
        let has_step = count_single_replicas(doc) == 0
            && unprotected(doc).next().is_some_and(|first| first.fix.is_some());
        if names.len() > usize::from(has_step) {
            hints.push(format!("-o wide has a PDB for {}", abbreviated_sentence_list(&names, 2)));
        }
        if doc.elsewhere > 0 {
            hints.push(format!(
                "-A also shows {} of other namespaces",
                pluralize(doc.elsewhere, "PDB")
            ));
        }
        hints
    }

    fn step(doc: &BudgetView, options: &PageOptions) -> Option<Step> {
        if count_single_replicas(doc) == 0 {
            return None;
        }
        generate_step("adds replicas and PDBs", options)
    }

    fn names(&self) -> Vec<String> {
        self.budgets.iter().map(|budget| format!("poddisruptionbudget/{}", budget.name)).collect()
    }
}

fn are_budgets_read(doc: &BudgetView) -> bool {
    !doc.not_assessed.iter().any(|gap| gap.absent_kind == Some("PodDisruptionBudget"))
}

/// Counts the components with one replica, if the view is of a GPUStack that has no PDB at all.
fn count_single_replicas(doc: &BudgetView) -> usize {
    let Some(install) = &doc.header.install else { return 0 };
    let is_only_gpustack = doc.components.iter().all(|row| row.namespace == install.namespace);
    if !is_only_gpustack || doc.is_filtered || !doc.budgets.is_empty() || !are_budgets_read(doc) {
        return 0;
    }
    doc.components.iter().filter(|row| row.replicas == Some(1)).count()
}

/// Returns the findings about replicas that the user can give a PDB.
fn unprotected(doc: &BudgetView) -> impl Iterator<Item = &Finding> {
    doc.findings.iter().filter(|finding| {
        finding.code == Code::PdbMissing
            && !finding.accepted
            && finding.remedy.timing != RemedyTiming::Never
    })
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

fn unprotected_table(doc: &BudgetView, wide: bool) -> Table {
    let mut rows: Vec<_> = doc.components.iter().filter(|row| row.budgets.is_empty()).collect();
    if rows.len() > MIN_ROWS {
        rows.sort_by_key(|row| Reverse(row.replicas));
    }
    let has_one_namespace = rows.windows(2).all(|pair| pair[0].namespace == pair[1].namespace);

    let mut table = Table::new(&["WITHOUT A PDB", "REPLICAS"], 2).limited("workload", wide);
    table.is_secondary = true;
    for row in rows {
        let name = if has_one_namespace && !wide {
            Cell::new(&row.name)
        } else {
            Cell::namespaced(&row.namespace, &row.name, wide)
        };
        let replicas = row.replicas.map(|replicas| replicas.to_string()).unwrap_or_default();
        table.push(vec![name, Cell::new(replicas)], Vec::new());
    }
    table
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
