//! Reports the PDBs that allow no eviction after a change, although they did before.

use std::collections::BTreeSet;

use crate::cluster::objects::PodDisruptionBudget;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding};
use crate::kubernetes::eviction::selects;
use crate::kubernetes::pdb_analysis::{self, BestCase};
use crate::kubernetes::workloads::WorkloadKey;

use super::{ChangeFacts, FieldReport, at_risk};

const CONSEQUENCE: &str =
    "it does not hold back this change, but every later maintenance of those nodes";

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let namespaces: BTreeSet<&str> =
        facts.objects.iter().map(|object| object.key.namespace.as_str()).collect();
    for namespace in namespaces {
        for budget in facts.after.budgets.loaded_in_namespace(namespace) {
            let name = &budget.metadata.name;
            let old = facts.before.budgets.find(namespace, name);
            report.findings.extend(new_overlap(facts, budget));
            if !never_allows(facts.after, budget)
                || old.is_some_and(|old| never_allows(facts.before, old))
            {
                continue;
            }

            let key = WorkloadKey::new("PodDisruptionBudget", namespace, name);
            let message =
                format!("PDB {name} then allows no eviction, so a drain of its pods hangs");
            let step = "let it allow one eviction, with maxUnavailable: 1 or another replica";
            let mut finding =
                at_risk(Code::PdbNeverAllows, &key, message, step).with_consequence(CONSEQUENCE);
            finding.certainty = Certainty::Certain;
            report.findings.push(finding);
        }
    }
}

/// Reports a PDB whose new selector matches pods that have another one.
fn new_overlap(facts: &ChangeFacts<'_>, budget: &PodDisruptionBudget) -> Option<Finding> {
    let (namespace, name) = (&budget.metadata.namespace, &budget.metadata.name);
    let old = facts.before.budgets.find(namespace, name);
    if old.is_some_and(|old| old.spec.selector == budget.spec.selector) {
        return None;
    }

    let mut gained = facts.after.pods.loaded_in_namespace(namespace).filter(|pod| {
        !pod.is_finished() && selects(budget, pod) && !old.is_some_and(|old| selects(old, pod))
    });
    let all = facts.after.budgets.loaded_in_namespace(namespace);
    let other = gained.find_map(|pod| {
        all.iter().find(|other| other.metadata.name != *name && selects(other, pod))
    })?;

    let key = WorkloadKey::new("PodDisruptionBudget", namespace, name);
    let message = format!(
        "PDB {name} then selects pods of PDB {}, so their eviction fails",
        other.metadata.name
    );
    let finding = at_risk(Code::PdbOverlap, &key, message, "keep only one PDB for these pods");
    Some(Finding { certainty: Certainty::Certain, ..finding.with_consequence(CONSEQUENCE) })
}

fn never_allows(cluster: &Snapshot, budget: &PodDisruptionBudget) -> bool {
    let (analyses, _) = pdb_analysis::analyze_all(cluster, &[budget]);
    analyses.iter().any(|analysis| matches!(analysis.best_case, BestCase::Never))
}
