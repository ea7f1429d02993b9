//! Verifies the commands that findings recommend by simulating them. A command that does not fix
//! its finding, or that causes a new one, is replaced by the first alternative that works.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, FindingKey, Remedy};
use crate::document::script::Script;
use crate::gpustack::install::{self, Install, Installations};

use crate::what_if;

/// Verification budget, counted in simulated pods.
const MAX_SIMULATED_PODS: usize = 60_000;

/// Minimum number of pods that one simulation is charged against the budget.
const MIN_CHARGE: usize = 2_000;

/// New findings that do not disqualify a command. They either come with a scale-up and are fixed by
/// the values recommended with it, or clear up on their own.
const TOLERATED_CODES: [Code; 4] =
    [Code::PdbMissing, Code::StrategyRecreate, Code::LeaderElectionDisabled, Code::LeaseHolderGone];

/// A cluster's findings, identified by code and object.
type FindingKeys = BTreeSet<FindingKey>;

/// Gives each finding that affects the verdict a remedy that works in simulation, if one is found
/// within the budget. `assess` computes the findings of a modified cluster.
pub(crate) fn verify_remedies(
    findings: &mut [Finding],
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    assess: impl Fn(&Snapshot, Option<&Install<'_>>) -> Vec<Finding>,
) {
    // Only commands whose effect can be simulated are verified.
    let simulatable_command = |remedy: &Remedy| {
        remedy.command.clone().filter(|command| what_if::is_simulatable_change(snapshot, command))
    };
    let pods = snapshot.pods.loaded().len();
    let mut current_keys = verdict_finding_keys(findings);
    // Taking one command more than the budget allows is enough to detect that it is exceeded.
    let open = findings.iter().filter(|finding| finding.affects_verdict());
    let fixes =
        open.filter_map(|finding| Some((simulatable_command(&finding.remedy)?, finding.key())));
    let (advised, changeable): (Vec<Script>, FindingKeys) =
        fixes.take(MAX_SIMULATED_PODS / pods.max(1) + 1).unzip();
    // Usually one simulation of all commands shows that they work. Each command still costs a pass
    // over the pods, so this also has to fit the budget.
    if advised.is_empty()
        || advised.len() * pods <= MAX_SIMULATED_PODS
            && simulate_remedy_scripts(snapshot, &advised, install, &assess).is_some_and(
                |(_, left)| {
                    left.is_disjoint(&changeable) && remedy_adds_no_problem(&left, &current_keys)
                },
            )
    {
        return;
    }
    let mut cluster = snapshot.clone();
    let mut solved_by: BTreeMap<FindingKey, Remedy> = BTreeMap::new();
    let mut left = MAX_SIMULATED_PODS / pods.max(MIN_CHARGE);
    let open = findings.iter_mut().filter(|finding| finding.affects_verdict());
    for finding in open.filter(|finding| simulatable_command(&finding.remedy).is_some()) {
        let problem = finding.key();
        if let Some(remedy) = solved_by.get(&problem) {
            // The remedy for an earlier finding fixes this one too.
            finding.remedy = remedy.clone();
            continue;
        }
        let options =
            std::iter::once(finding.remedy.clone()).chain(finding.fallback_remedies.clone());
        for option in options {
            let Some(command) = simulatable_command(&option) else {
                finding.remedy = option;
                break;
            };
            if left == 0 {
                return;
            }
            left -= 1;
            let Some((changed, problems)) =
                simulate_remedy_scripts(&cluster, &[command], install, &assess)
            else {
                continue;
            };
            if !problems.contains(&problem) && remedy_adds_no_problem(&problems, &current_keys) {
                let solved = current_keys.difference(&problems).cloned();
                solved_by.extend(solved.map(|solved| (solved, option.clone())));
                (cluster, current_keys) = (changed, problems);
                finding.remedy = option;
                break;
            }
        }
    }
}

/// Returns the cluster after the scripts, and its findings. Returns `None` if a command fails or
/// leaves more pods Pending.
fn simulate_remedy_scripts(
    cluster: &Snapshot,
    scripts: &[Script],
    install: Option<&Install<'_>>,
    assess: &impl Fn(&Snapshot, Option<&Install<'_>>) -> Vec<Finding>,
) -> Option<(Snapshot, FindingKeys)> {
    let commands = scripts.iter().flat_map(Script::commands);
    let changed = what_if::apply_actions(cluster.clone(), commands, 0).ok()?;
    // Not every report has a finding for an unschedulable replica, so count Pending pods too.
    if count_pending_pods(&changed) > count_pending_pods(cluster) {
        return None;
    }
    let installations = install
        .map(|install| install::find(&changed, Some(install.release), Some(install.namespace)));
    let problems = verdict_finding_keys(&assess(
        &changed,
        installations.as_ref().and_then(Installations::single),
    ));
    Some((changed, problems))
}

fn count_pending_pods(cluster: &Snapshot) -> usize {
    cluster.pods.loaded().filter(|pod| pod.node().is_none() && !pod.is_finished()).count()
}

fn remedy_adds_no_problem(after: &FindingKeys, before: &FindingKeys) -> bool {
    after.difference(before).all(|(code, _)| TOLERATED_CODES.contains(code))
}

fn verdict_finding_keys(findings: &[Finding]) -> FindingKeys {
    let open = findings.iter().filter(|finding| finding.affects_verdict());
    open.map(Finding::key).collect()
}
