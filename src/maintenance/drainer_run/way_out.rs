//! Searches for commands to run beforehand so that a drainer's run finishes. Fixes are found node
//! by node, then verified by simulating the whole run again.

use std::collections::BTreeSet;

use crate::catalog::drainers::Pods;
use crate::checks::drain::preflight::{self, Request};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{Action, Command};
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, Fate};
use crate::document::finding::Certainty;
use crate::document::hindrance::Hindrance;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Way;
use crate::document::run::DrainerRun;
use crate::gpustack::install::Found;
use crate::kubernetes::eviction;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::maintenance::stuck::without_awaited;
use crate::remediation::{self, what_if};

use crate::maintenance::drainer_run::Asked;

/// Maximum number of search rounds. Fixing one blocker can reveal another later in the run.
const TRIES: usize = 3;

/// Maximum number of nodes to search a fix for. With more, the search takes too long.
const MOST: usize = 50;

/// Adds a remediation plan to `run`, or the reasons why there is none.
pub(super) fn add(run: &mut DrainerRun, snapshot: &Snapshot, found: &Found<'_>, asked: &Asked<'_>) {
    let (steps, before, after, costs, interrupted) = Default::default();
    let start = Tried {
        steps,
        before,
        after,
        costs,
        interrupted,
        cluster: snapshot.clone(),
        run: run.clone(),
    };
    let finishes = match start.until_it_finishes(found, asked) {
        Ok(finishes) => finishes,
        Err(reasons) => {
            run.no_way_out = reasons;
            return;
        }
    };
    let (best, reasons) = finishes.with_less_downtime(found, asked);
    let mut downtime = best.run.downtime();
    if !downtime.is_empty() {
        run.no_way_out = reasons;
    }
    extended(&mut downtime, best.costs);
    if best.before.is_empty() {
        remediation::retract(&mut run.findings);
        return;
    }
    let (drain, command) = (&best.run.drain, format!("# {}", asked.drainer.title));
    run.ways.push(Way {
        downtime,
        steps: best.steps,
        before: best.before,
        after: best.after,
        ..Way::of(command, drain.outcome, drain.certainty, best.run.verdict)
    });
}

/// A candidate plan, with the cluster and the simulated run that result from it.
#[derive(Clone)]
struct Tried {
    steps: Vec<String>,
    before: Vec<Command>,
    after: Vec<Command>,
    /// Downtime and risks caused by the commands themselves, which the resulting run does not show.
    costs: Vec<Downtime>,
    /// Workloads whose pods the plan interrupts because the drainer would wait for them.
    interrupted: BTreeSet<WorkloadKey>,
    cluster: Snapshot,
    run: DrainerRun,
}

impl Tried {
    /// Extends the plan until the run finishes.
    ///
    /// # Errors
    ///
    /// Returns the obstacles if no such plan is found.
    fn until_it_finishes(
        mut self,
        found: &Found<'_>,
        asked: &Asked<'_>,
    ) -> Result<Self, Vec<Hindrance>> {
        for _ in 0..TRIES {
            let stops = stops_at(&self.run, &self.cluster);
            if stops.is_empty() {
                return Ok(self);
            }
            if stops.len() > MOST {
                let why = format!("{} nodes stop it: ask about fewer nodes at a time", stops.len());
                return Err(vec![why.into()]);
            }
            let lines = self.before.len();
            for node in stops {
                match way_past(&node, &self.cluster, found, asked) {
                    Past::Free => {}
                    Past::Way(way) => self.change(*way)?,
                    Past::Awaited(way, workloads) => self.interrupt(*way, workloads)?,
                    Past::Blocked(reasons) => return Err(reasons),
                }
            }
            if self.before.len() == lines {
                // Each node can be drained on its own, so the run is blocked by the effects of its
                // earlier turns.
                return Err(vec![self.run.drain.why.into()]);
            }
            self.run = crate::maintenance::drainer_run::assess(
                &self.cluster,
                found,
                &Asked { brief: true, ..*asked },
            );
        }
        if stops_at(&self.run, &self.cluster).is_empty() { Ok(self) } else { Err(Vec::new()) }
    }

    /// Extends the plan with changes that reduce downtime, if there are any. Also returns the
    /// reasons for the remaining downtime.
    fn with_less_downtime(self, found: &Found<'_>, asked: &Asked<'_>) -> (Self, Vec<Hindrance>) {
        let steps = self.run.steps.iter().filter(|step| !step.downtime.is_empty());
        let nodes: Vec<&String> = steps.flat_map(|step| &step.nodes).collect();
        let mut reasons = Vec::new();
        let mut better = self.clone();
        for node in nodes.into_iter().take(MOST) {
            let mut request = alone(node, asked);
            request.flags.disable_eviction = asked.drainer.pods == Pods::Killed;
            let mut drain = preflight::assess(&better.cluster, found, &request);
            remediation::add_for_run(&mut drain, &better.cluster, found, &request);
            extended(&mut reasons, drain.no_way_out);
            let way = drain.ways.into_iter().next().map(|way| by_the_drainer(way, &request));
            if way.is_some_and(|way| better.change(way).is_err()) {
                break;
            }
        }
        if better.before.len() > self.before.len() {
            better.run = crate::maintenance::drainer_run::assess(
                &better.cluster,
                found,
                &Asked { brief: true, ..*asked },
            );
            let finishes = stops_at(&better.run, &better.cluster).is_empty();
            if finishes && better.run.downtime().len() < self.run.downtime().len() {
                return (better, reasons);
            }
        }
        (self, reasons)
    }

    /// Adds a plan that interrupts the pods of `workloads` that the drainer is waiting for.
    ///
    /// # Errors
    ///
    /// Fails if one of the workloads already blocked another node. Its replacement pod would block
    /// the run too, and no command can name that pod yet.
    fn interrupt(
        &mut self,
        way: Way,
        workloads: BTreeSet<WorkloadKey>,
    ) -> Result<(), Vec<Hindrance>> {
        if let Some(again) = self.interrupted.intersection(&workloads).next() {
            let why = "its replacements hold up the next node, too. Change its pod template first";
            return Err(vec![Hindrance {
                workloads: vec![again.name.clone()],
                why: why.to_owned(),
            }]);
        }
        self.interrupted.extend(workloads);
        extended(&mut self.costs, way.downtime.clone());
        self.change(way)
    }

    /// Appends the commands of `way` and applies them to the simulated cluster.
    fn change(&mut self, way: Way) -> Result<(), Vec<Hindrance>> {
        extended(&mut self.steps, way.steps);
        let quorums = way.downtime.into_iter().filter(|down| down.fate == Fate::MayLoseQuorum);
        extended(&mut self.costs, quorums.collect());
        let before = extended(&mut self.before, way.before);
        let before = Vec::from_iter(before.iter().map(Command::to_string));
        // Undo the changes in reverse order.
        let mut after = way.after;
        extended(&mut after, std::mem::take(&mut self.after));
        self.after = after;
        self.cluster =
            what_if::changed(self.cluster.clone(), &before, 0).map_err(|why| vec![why.into()])?;
        Ok(())
    }
}

/// Appends the items of `more` that are not in `lines` yet, and returns them.
fn extended<T: Clone + PartialEq>(lines: &mut Vec<T>, more: Vec<T>) -> Vec<T> {
    let new: Vec<T> = more.into_iter().filter(|line| !lines.contains(line)).collect();
    lines.extend(new.iter().cloned());
    new
}

/// Returns the nodes on which an eviction is blocked.
fn stops_at(run: &DrainerRun, snapshot: &Snapshot) -> Vec<String> {
    if run.drain.outcome == DrainOutcome::Refused {
        let budgets = run.findings.iter().filter_map(|finding| {
            snapshot.budgets.find(finding.object.namespace.as_deref()?, &finding.object.name)
        });
        let pods = budgets.filter_map(|budget| {
            let mut pods = snapshot.pods.seen_in(&budget.metadata.namespace);
            pods.find(|pod| pod.node().is_some() && eviction::selects(budget, pod))
        });
        let nodes: BTreeSet<&str> = pods.filter_map(|pod| pod.node()).collect();
        return nodes.into_iter().map(str::to_owned).collect();
    }
    let steps = run.steps.iter();
    let stops = steps.filter(|step| step.outcome != DrainOutcome::Finishes || step.forced > 0);
    stops.flat_map(|step| step.nodes.clone()).collect()
}

/// What it takes to drain one node.
enum Past {
    /// The drain finishes without changes.
    Free,
    /// The drain finishes after these changes.
    Way(Box<Way>),
    /// The drain finishes after interrupting pods of these workloads, which the drainer waits for.
    Awaited(Box<Way>, BTreeSet<WorkloadKey>),
    /// No fix was found, for these reasons.
    Blocked(Vec<Hindrance>),
}

/// Searches for changes that let the drainer evict the pods of `node`.
fn way_past(node: &str, snapshot: &Snapshot, found: &Found<'_>, asked: &Asked<'_>) -> Past {
    let request = alone(node, asked);
    let mut alone = preflight::assess(snapshot, found, &request);
    let drain = &alone.drain;
    if drain.outcome == DrainOutcome::Finishes && drain.certainty == Certainty::Certain {
        return Past::Free;
    }
    remediation::add_for_run(&mut alone, snapshot, found, &request);
    let awaited = without_awaited(snapshot, found, &request, &alone);
    let way = alone.ways.into_iter().next().map(|way| by_the_drainer(way, &request));
    let pods = alone.findings.into_iter().filter(|finding| finding.code == Code::PodAwaited);
    let pods = pods.filter_map(|it| snapshot.pods.find(&it.object.namespace?, &it.object.name));
    let workloads = pods.filter_map(|pod| workloads::key(snapshot, pod));
    match (way.filter(|way| !way.before.is_empty()), awaited) {
        (Some(way), _) => Past::Way(Box::new(way)),
        (None, Some(way)) => Past::Awaited(Box::new(way), workloads.collect()),
        (None, None) => Past::Blocked(alone.no_way_out),
    }
}

/// Builds a request to drain one node with the drainer's flags and no timeout.
fn alone(node: &str, asked: &Asked<'_>) -> Request {
    Request {
        nodes: vec![node.to_owned()],
        one_by_one: false,
        by: asked.drainer.in_findings(),
        ..asked.request.clone()
    }
}

/// Removes the cordon, drain and uncordon from a plan, because the drainer performs them itself.
fn by_the_drainer(mut way: Way, request: &Request) -> Way {
    let own = [Action::Cordon(request.nodes.clone()), Action::Uncordon(request.nodes.clone())];
    way.before.retain(|it| !own.contains(&it.action) && !matches!(it.action, Action::Drain(_)));
    way.after.retain(|it| !own.contains(&it.action));
    way.steps.pop();
    way
}
