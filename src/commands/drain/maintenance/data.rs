//! The data that a maintenance deletes. A plan only announces that, and the user has to agree to it.

use std::collections::BTreeSet;

use crate::cluster::snapshot::Snapshot;
use crate::commands::common::failure::Failure;
use crate::commands::drain::DrainArgs;
use crate::commands::execution::checks::Question;
use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::drain_plan::DrainPlan;
use crate::document::finding::Finding;
use crate::document::schedule::Schedule;
use crate::maintenance::drain_plan;

use super::start::read_request;

/// Returns the findings about the data that the steps of a plan delete.
pub(super) fn of_plan(plan: &DrainPlan) -> Vec<Finding> {
    let is_planned = |finding: &Finding| {
        let mut steps = plan.steps.iter();
        finding.accepted || steps.any(|step| step.expected_findings.contains(&finding.key()))
    };
    let data = plan.findings.iter().filter(|finding| finding.deletes_data() && is_planned(finding));
    data.cloned().collect()
}

/// Replaces what a script announces about data with what its drains do today, and returns the
/// findings about deleted data. The script cannot tell those from data that only stays behind.
pub(super) async fn check_script(
    schedule: &mut Schedule,
    args: &DrainArgs,
    question: &Question,
) -> Result<Vec<Finding>, Failure> {
    if schedule.findings.extract_if(.., |rule| is_about_data(rule)).count() == 0 {
        return Ok(Vec::new());
    }

    let existing = |snapshot: &Snapshot| {
        let nodes = schedule.nodes().filter(|name| snapshot.nodes.find("", name).is_some());
        Ok(nodes.cloned().collect())
    };
    let (snapshot, request) = read_request(question, existing).await?;
    let max_nodes = schedule.steps.iter().map(|step| step.len()).max().unwrap_or(1);
    let plan = drain_plan::assess(&snapshot, &request, max_nodes, args.prepare);

    let left_behind = plan.findings.iter().filter(|finding| {
        finding.code == Code::LocalData && finding.affects_verdict() && !finding.deletes_data()
    });
    schedule
        .findings
        .extend(left_behind.map(|finding| AcceptRule::announced(&finding.key()).to_string()));
    Ok(of_plan(&plan))
}

/// Returns the findings of a script that resumes a run. For data, only those of the run count.
pub(super) fn resumed_findings(run: &Schedule, script: &Schedule) -> BTreeSet<String> {
    let agreed = run.findings.iter().filter(|rule| is_about_data(rule));
    script.findings.iter().filter(|rule| !is_about_data(rule)).chain(agreed).cloned().collect()
}

fn is_about_data(rule: &str) -> bool {
    rule.split('=').next() == Some(Code::LocalData.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_newer_script_agrees_to_no_more_data() {
        let schedule = |rules: [&str; 2]| Schedule {
            findings: rules.map(str::to_owned).into(),
            ..Schedule::default()
        };
        let run = schedule(["local-data=app/db", "single-replica=app/db"]);
        let script = schedule(["local-data=app/cache", "single-replica=app/web"]);
        let expected = schedule(["local-data=app/db", "single-replica=app/web"]);
        assert_eq!(resumed_findings(&run, &script), expected.findings);
    }
}
