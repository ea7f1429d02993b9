//! Reports the PDBs that allow no eviction after a change, although they did before.

use std::collections::BTreeSet;

use crate::cluster::objects::PodDisruptionBudget;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::Certainty;
use crate::kubernetes::pdb_analysis::{self, BestCase};
use crate::kubernetes::workloads::WorkloadKey;

use super::{ChangeFacts, FieldReport, at_risk};

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    let namespaces: BTreeSet<&str> =
        facts.objects.iter().map(|object| object.key.namespace.as_str()).collect();
    for namespace in namespaces {
        for budget in facts.after.budgets.loaded_in_namespace(namespace) {
            let name = &budget.metadata.name;
            let old = facts.before.budgets.find(namespace, name);
            if !never_allows(facts.after, budget)
                || old.is_some_and(|old| never_allows(facts.before, old))
            {
                continue;
            }

            let key = WorkloadKey::new("PodDisruptionBudget", namespace, name);
            let message =
                format!("PDB {name} then allows no eviction, so a drain of its pods hangs");
            let step = "let it allow one eviction, with maxUnavailable: 1 or another replica";
            let mut finding = at_risk(Code::PdbNeverAllows, &key, message, step).with_consequence(
                "it does not hold back this change, but every later maintenance of those nodes",
            );
            finding.certainty = Certainty::Certain;
            report.findings.push(finding);
        }
    }
}

fn never_allows(cluster: &Snapshot, budget: &PodDisruptionBudget) -> bool {
    let (analyses, _) = pdb_analysis::analyze_all(cluster, &[budget]);
    analyses.iter().any(|analysis| matches!(analysis.best_case, BestCase::Never))
}
