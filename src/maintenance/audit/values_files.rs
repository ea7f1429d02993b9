//! Sorts the cures of an audit by Helm release, with the keys that are known without a search.

use crate::catalog::operators;
use crate::checks::workload_ref;
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{PermanentFix, Problem};
use crate::document::codes::Code;
use crate::document::fix::{Applicability, Cost, Fix};
use crate::document::helm_values::HelmSetting;
use crate::document::phrasing::capitalize_clause;
use crate::document::risk::Risk;
use crate::document::values_file::{KeyStatus, ValuesCure, ValuesFile};
use crate::fixes::owner;
use crate::remediation::lasting::release::ReleasePlan;
use crate::remediation::risks::text::{MANY_EVENTS, describe_occasion};

/// Returns the releases in the order of their worst risks. `listed` are the fixes that hold together.
pub(super) fn collect(
    snapshot: &Snapshot,
    plan: &ReleasePlan,
    risks: &[Risk],
    listed: &[PermanentFix],
) -> Vec<ValuesFile> {
    let mut files: Vec<ValuesFile> = Vec::new();
    for chosen in risks.iter().flat_map(|risk| &risk.fixes).chain(&plan.fixes) {
        let planned = plan.fixes.iter().find(|own| own.fix.id() == chosen.fix.id());
        let fix = &planned.unwrap_or(chosen).fix;
        let holds_together = planned.is_some()
            || !chosen.is_simulated
            || listed.iter().any(|known| known.id == fix.id());
        let meta =
            fix.workload.as_ref().and_then(|key| operators::workload_metadata(snapshot, key));
        let known = fix.settings().find_map(|setting| setting.release.clone());
        let Some(release) = known.or_else(|| owner::release_of(meta?)) else { continue };
        if fix.goals.is_empty() && fix.settings().next().is_none() {
            continue;
        }

        let file = ValuesFile::find_or_add(&mut files, release);
        file.applied_by =
            file.applied_by.or(meta.and_then(operators::gitops_application).map(|(name, _)| name));
        let cures = &mut file.cures;
        match cures.iter_mut().find(|known| known.fix.id() == fix.id()) {
            Some(known) if known.fix.goals == fix.goals => {
                known.problems.extend_from_slice(&chosen.prevents);
            }
            // The worse risk decides the value of a key, and the next audit shows what is left.
            Some(_) => {}
            None => cures.push(to_cure(fix, &chosen.prevents, holds_together)),
        }
    }
    files
}

fn to_cure(fix: &Fix, prevents: &[Problem], holds_together: bool) -> ValuesCure {
    let risk = match prevents.first() {
        Some(problem) if problem.code == Code::PdbMissing => problem.message.clone(),
        Some(problem) => format!("{}{}", describe_occasion(problem, MANY_EVENTS), problem.message),
        None => fix.text.clone(),
    };

    let name = fix.workload.as_ref().map_or("it", |key| &key.name);
    let condition = if fix.applicability == Applicability::IfSupported {
        Some(format!("Use it only if {name} supports two pods at a time"))
    } else if fix.costs.contains(&Cost::PatchFirst) {
        Some("Helm's upgrade is rejected unless you run the fix's command first".to_owned())
    } else if !holds_together {
        Some("It is not proven together with the other fixes, so audit again after them".to_owned())
    } else {
        None
    };

    let values: Vec<HelmSetting> = fix.settings().cloned().collect();
    let status = match condition {
        _ if values.is_empty() => KeyStatus::NotFound,
        Some(_) => KeyStatus::CommentedOut,
        None => KeyStatus::Set,
    };
    ValuesCure {
        text: fix.describe(),
        workload: fix.workload.as_ref().map(workload_ref),
        risk: capitalize_clause(&risk),
        status,
        values,
        condition,
        fix: fix.clone(),
        problems: prevents.to_vec(),
    }
}
