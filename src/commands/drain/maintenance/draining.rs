//! Plans one step again from the current cluster, prepares it, and drains its nodes.

use std::rc::Rc;
use std::time::Duration;

use crate::checks::control_plane;
use crate::checks::results::ViewOptions;
use crate::commands::drain::models;
use crate::commands::drain::script::parse_expected;
use crate::commands::execution::agreement::Agreement;
use crate::commands::execution::agreement::check_patience;
use crate::commands::execution::checks::{CurrentPreflight, with_assumptions};
use crate::commands::execution::journal::{CordonRule, Ending};
use crate::commands::execution::stop::Stop;
use crate::commands::execution::watch::DrainMonitor;
use crate::commands::execution::{evictions, log_progress, preparation};
use crate::document::finding::{Finding, Verdict};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, describe_nodes, pluralize, singular_or_plural,
};
use crate::document::plan::describe_interrupted_jobs;
use crate::document::preflight::DrainPreflight;
use crate::document::preparation::PreparationStep;
use crate::gpustack::install;
use crate::kubernetes::control_plane::looks_like_control_plane;
use crate::kubernetes::workloads::WorkloadKey;
use crate::maintenance::records::progress::NodePhase;
use crate::maintenance::records::{self};
use crate::remediation::step::StepPlanner;

use super::runner::Runner;
use super::settling;

/// The default time for which a step waits for a new risk to pass. Moved pods may still be starting,
/// and a PDB counts an aborted eviction for two minutes.
const RISK_PATIENCE: Duration = Duration::from_mins(4);
const RISK_PAUSE: Duration = Duration::from_secs(5);

impl Runner<'_> {
    /// Drains the nodes that have yet to get their work, or waits a moment if that is worse than planned.
    pub(super) async fn drain(&mut self) -> Result<(), Stop> {
        let waiting =
            self.progress.step.nodes.iter().filter(|(_, node)| node.phase <= NodePhase::Drain);
        let nodes: Vec<String> = waiting.map(|(name, _)| name.clone()).collect();
        (self.question.request.nodes, self.question.selector) = (nodes.clone(), None);
        let current = self.question.clone().ask().await?;

        let agreement = self.agreement();
        let steps = match self.check_step(&current, &agreement).await {
            Ok(steps) => steps,
            Err(stop) => {
                let waited = self.step.log_wait(&format!("waiting, because {}", stop.because));
                if waited >= self.args.stuck_after.unwrap_or(RISK_PATIENCE) {
                    return Err(stop);
                }
                tokio::time::sleep(RISK_PAUSE).await;
                return Ok(());
            }
        };

        // A repeated drain would count too few replicas, so the first counts stay.
        let stay_cordoned: Vec<String> = nodes
            .iter()
            .filter(|name| self.progress.schedule.cordoned.contains(*name))
            .cloned()
            .collect();
        for (workload, ready) in settling::ready_counts(&current, !stay_cordoned.is_empty()) {
            self.progress.step.ready.entry(workload).or_insert(ready);
        }
        if self.progress.step.models.is_none() {
            self.progress.step.models =
                Some(models::count(&current.reader, &nodes, &stay_cordoned).await?);
        }
        self.save()?;
        self.protect_models(&current).await?;

        let guard = Rc::clone(&self.guard);
        current.hold_nodes(&guard, |name| {
            if stay_cordoned.contains(name) { CordonRule::Ensure } else { CordonRule::Exclusive }
        })?;
        let mut monitor = DrainMonitor::new(current, self.args.stuck_after);
        monitor.ignores_other_services = true;
        if !steps.is_empty() {
            // The risks count after the preparation. This check finds other runs.
            let any_risk = Agreement::new([], Verdict::Unsafe, Verdict::Unsafe);
            monitor.expect(self.question.check_again(&guard, &any_risk).await?);
            preparation::run(&steps, &guard, &mut monitor).await?;
        }
        monitor.expect(self.question.check_again(&guard, &agreement).await?);

        nodes.iter().for_each(|name| self.set_phase(name, NodePhase::Drain));
        self.save()?;
        self.evict(&mut monitor).await?;
        self.step.drained = nodes;
        Ok(())
    }

    fn agreement(&self) -> Agreement {
        let rules =
            self.progress.schedule.findings.iter().filter_map(|rule| parse_expected(rule).ok());
        let floor = if self.args.maintenance.tolerates_new_risks() {
            Verdict::AtRisk
        } else {
            Verdict::Safe
        };
        Agreement::new(rules, Verdict::AtRisk, floor)
    }

    /// Returns the workloads and models that may go down, or `None` if any may.
    fn announced_outages(&self) -> Option<Vec<String>> {
        let (flags, schedule) = (&self.args.maintenance, &self.progress.schedule);
        if flags.tolerates_new_risks() {
            return None;
        }
        let mut names: Vec<String> = schedule.outages.iter().cloned().collect();
        if !flags.move_models {
            names.extend(schedule.only_replicas.iter().cloned());
        }
        Some(names)
    }

    /// Returns the preparation of the step, or the reason why it cannot start now.
    async fn check_step(
        &self,
        current: &CurrentPreflight,
        agreement: &Agreement,
    ) -> Result<Vec<PreparationStep>, Stop> {
        // This process holds the lock, so a record of its run is not that of a rival.
        let mut run = current.new_run(Some(self.progress.run.clone()));
        run.nodes.retain(|name| {
            !records::all(&current.snapshot).any(|(node, record)| {
                node.metadata.name == *name && record.run == self.progress.run
            })
        });
        current.check_no_other_run(&run).await?;
        self.check_etcd(current).await?;
        check_patience(current, self.args.stuck_after)?;

        let unprepared = agreement.check(&current.document).map(|()| Vec::new());
        let Some((steps, prepared)) = plan_preparation(current, self.args.prepare) else {
            return unprepared;
        };
        match agreement.check(&prepared) {
            Ok(()) => Ok(steps),
            // A restart may add a risk that the plain drain does not have.
            Err(stop) => unprepared.or(Err(stop)),
        }
    }

    async fn check_etcd(&self, current: &CurrentPreflight) -> Result<(), Stop> {
        let nodes = &current.request.nodes;
        if !self.progress.schedule.checks_etcd
            || !nodes.iter().any(|name| looks_like_control_plane(&current.snapshot, name))
        {
            return Ok(());
        }
        let snapshot = crate::commands::control_plane::read(&self.question.connection).await?;
        let findings = control_plane::assess(&snapshot, nodes, &ViewOptions::default()).findings;
        match Finding::most_severe(&findings) {
            Some(worst) if findings.verdict() > Verdict::AtRisk => Err(Stop::new(format!(
                "{} cannot reboot now: {}",
                describe_nodes(nodes),
                worst.message
            ))
            .with_hint(&worst.remedy.text)),
            _ => Ok(()),
        }
    }

    async fn protect_models(&mut self, current: &CurrentPreflight) -> Result<(), Stop> {
        let nodes = &current.request.nodes;
        if self.args.maintenance.move_models
            && self.progress.step.models.iter().flatten().next().is_some()
        {
            self.move_models(nodes).await?;
        }
        // In maintenance mode, the replicas that stay would get requests while the node is off.
        self.end_model_moves()?;
        // An accepted outage is announced, too.
        let mut announced = self.announced_outages();
        if let Some(names) = &mut announced {
            let accepted =
                current.document.reboot.findings.iter().filter(|finding| finding.accepted);
            names.extend(accepted.map(|finding| finding.object.name.clone()));
        }
        models::check(&current.reader, nodes, announced.as_deref(), self.args.wait_options()).await
    }

    async fn evict(&mut self, monitor: &mut DrainMonitor) -> Result<(), Stop> {
        log_progress(&describe_drain(&monitor.current.document));
        let (announced, start) = (self.announced_outages(), self.cluster.reader.clock().now());
        let result = evictions::run(
            &self.guard,
            monitor,
            Ending::Stop,
            announced.as_deref(),
            self.args.wait_options(),
            &mut Vec::new(),
        )
        .await;
        // An error has killed kubectl, and its process ID must not be used later.
        self.guard.record_drain_exit();
        result?;

        monitor.poll().await?;
        monitor.check_outages()?;
        self.step.down_since.extend(monitor.workloads.outage_starts());
        // The polls can miss a short outage.
        for loss in
            monitor.current.document.losses.iter().filter(|loss| loss.is_down() && loss.always_down)
        {
            let key = WorkloadKey::new(&loss.kind, &loss.namespace, &loss.name);
            self.step.down_since.entry(key.to_string()).or_insert(start);
        }

        let remaining = monitor.last.iter().flat_map(|poll| &poll.remaining_pods);
        let mut evicted = monitor
            .current
            .document
            .removed_pods()
            .map(|row| format!("{}/{}", row.namespace, row.pod));
        match evicted.find(|pod| remaining.clone().any(|name| name == pod)) {
            Some(pod) => Err(Stop::new(format!("kubectl drain has ended, and pod {pod} is left"))),
            None => Ok(()),
        }
    }
}

/// Returns the restarts and extra replicas that avoid outages, and the drain that follows them.
fn plan_preparation(
    current: &CurrentPreflight,
    unblocks: bool,
) -> Option<(Vec<PreparationStep>, DrainPreflight)> {
    let CurrentPreflight { snapshot, request, document, .. } = current;
    let snapshot = with_assumptions(snapshot);
    let installations = install::find(&snapshot, None, request.namespace.as_deref());
    let (plan, prepared) =
        StepPlanner::new().find_plan(document, &snapshot, &installations, request, unblocks)?;
    let steps =
        plan.before.iter().filter_map(|command| PreparationStep::from_action(&command.action));
    Some((steps.flatten().collect(), prepared))
}

fn describe_drain(document: &DrainPreflight) -> String {
    let mut clauses = vec![format!(
        "draining {} from {}",
        pluralize(document.removed_pods().count(), "pod"),
        document.nodes.join(", ")
    )];
    let down: Vec<String> = document
        .losses
        .iter()
        .filter(|loss| loss.is_down())
        .map(|loss| loss.name.clone())
        .collect();
    if !down.is_empty() {
        clauses.push(format!(
            "{} {} down",
            abbreviated_sentence_list(&down, MAX_LISTED_NAMES),
            singular_or_plural(down.len(), "goes", "go")
        ));
    }
    clauses.extend(describe_interrupted_jobs(document));
    clauses.join("; ")
}
