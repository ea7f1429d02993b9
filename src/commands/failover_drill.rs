//! `failover-drill`: drains the leader's node, times the takeover while probing the aggregated APIs
//! and webhooks, then uncordons the node.

use std::cell::RefCell;
use std::convert::Infallible;
use std::time::{Duration, Instant};

use clap::Args;

use crate::checks::acceptance;
use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::Lease;
use crate::cluster::signals::Signal;
use crate::cluster::snapshot::{Scope, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::OutputFlags;
use crate::commands::common::rbac;
use crate::commands::reading;
use crate::document::drained_by::DrainedBy;
use crate::document::drill_report::{DrillOutcome, DrillReport, ProbeResult};
use crate::document::kubectl;
use crate::document::phrasing::pluralize;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::leases::{self, HolderFormat};

use crate::commands::drain::assess_drain;
use crate::commands::execution::child::{KubectlRunner, require_kubectl};
use crate::commands::execution::confirmation::{
    confirm, describe_permanent_losses, exit_unchanged_on_signal, print_summary,
};
use crate::commands::execution::restore::{CordonPolicy, RestoreGuard};
use crate::commands::execution::{check_report_format, log_progress, parse_timeout, print_report};

/// Arguments of `failover-drill`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "It drains the node on which GPUStack's worker leads, watches another replica \
        take over, asks the API and the webhooks every second, and uncordons the node whatever \
        happens.\n\nExit codes: 0 passed; 1 too slow, not served, aborted or declined; 2 usage; 3 \
        unknown; 130 Ctrl-C."
)]
pub struct DrillArgs {
    /// Test this lease, [NAMESPACE/]NAME, not the worker's
    #[arg(long, value_name = "NAME")]
    pub lease: Option<String>,

    /// Do not ask
    #[arg(short, long)]
    pub yes: bool,

    /// Fail after this long without a leader
    #[arg(long, default_value = "30s", value_parser = parse_timeout, value_name = "DURATION")]
    pub max_gap: Duration,

    /// Print the RBAC role that this command needs, and exit
    #[arg(long, help_heading = "Source")]
    pub explain_rbac: bool,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// The GPUStack worker's lease, which is tested by default.
const DEFAULT_LEASE: &str = "worker.gpustack.ai";

/// Interval between rounds of probes.
const PROBE_INTERVAL: Duration = Duration::from_secs(1);

/// Polling interval for the lease, and so the resolution of the measured leader gap.
const LEASE_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Number of probe rounds that must succeed before the drain starts.
const WARM_UP_ROUNDS: usize = 3;

/// Timeout for the drain and the takeover together.
const DRILL_TIMEOUT: Duration = Duration::from_secs(600);

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails if the cluster cannot be read, the lease does not exist, or kubectl is missing.
pub(crate) async fn run(args: &DrillArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    if args.explain_rbac {
        return rbac::print_for_drain("failover-drill", &DrainFlags::default(), false, connection);
    }
    check_report_format(&args.output)?;
    require_kubectl()?;
    exit_unchanged_on_signal();
    let first =
        [(Kind::Lease, Scope::Cluster), (Kind::Node, Scope::Cluster), (Kind::Pod, Scope::Cluster)];
    let (reader, leases) = reading::connect_and_read(connection, &first).await?;
    let lease = find_lease(args.lease.as_deref(), &leases)?;
    let holder = leases::resolve_holder(&leases, lease, HolderFormat::Unknown, &|_| true);
    let node = holder.node().ok_or_else(|| {
        let (name, identity) = (&lease.metadata.name, &lease.spec.holder_identity);
        let message = match identity.is_empty() {
            true => format!("no pod holds lease {name} now"),
            false => format!("no pod of a node is {identity}, who holds {name}"),
        };
        Failure::unreadable(
            message,
            Some("run it again when `kubectl gpustack-ha leases` shows its leader".to_owned()),
        )
    })?;
    let flags =
        DrainFlags { ignore_daemonsets: true, delete_emptydir_data: true, ..DrainFlags::default() };
    let names = [node.to_owned()];
    let query = reading::drain::DrainQuery { names: &names, each: false, flags: &flags };
    let (snapshot, _) = reading::drain::read(connection, &query, |_| Ok(names.to_vec())).await?;
    let request = DrainRequest {
        nodes: names.to_vec(),
        flags: flags.clone(),
        flag_args: ["--ignore-daemonsets", "--delete-emptydir-data", "--timeout=600s"]
            .map(str::to_owned)
            .to_vec(),
        one_by_one: false,
        later_nodes: Vec::new(),
        drained_by: DrainedBy::KUBECTL,
        accept: acceptance::rules_from_flags_and_annotations(&[], &snapshot),
        max_downtime: None,
        kubectl: kubectl::CommandBuilder::new(connection.to_shell_args()),
        release: None,
        namespace: connection.namespace.clone(),
    };
    let document = assess_drain(&snapshot, &request);
    let refused = print_summary(&document);
    let predicted = document.leaders.iter().find(|leader| leader.lease == lease.metadata.name);
    let mut header = document.header.clone();
    header.kind = "DrillReport";
    let mut report = DrillReport {
        header,
        node: node.to_owned(),
        lease: format!("{}/{}", lease.metadata.namespace, lease.metadata.name),
        from: lease.spec.holder_identity.clone(),
        to: None,
        released: false,
        without_leader_seconds: None,
        since_drain_seconds: None,
        foretold_seconds: predicted.map(|leader| leader.gap_seconds),
        probes: Vec::new(),
        uncordoned: false,
        outcome: DrillOutcome::Refused,
        because: None,
        next_step: None,
        undo_command: request.kubectl.command_line(["uncordon", node]),
    };
    let unavailable_node =
        leases.nodes.loaded().iter().find(|other| other.spec.unschedulable || !other.is_ready());
    report.because = match (refused, unavailable_node) {
        (Some(refused), _) => Some(refused),
        (_, Some(other)) => {
            let name = &other.metadata.name;
            report.next_step = Some(match other.spec.unschedulable {
                true => (
                    format!("wait until the work on {name} is done, or uncordon it"),
                    request.kubectl.command_line(["uncordon", name]),
                ),
                false => (
                    format!("wait until {name} is Ready; see why it is not"),
                    request.kubectl.command_line(["describe", "node", name]),
                ),
            });
            let state = if other.spec.unschedulable { "cordoned" } else { "not Ready" };
            Some(format!("{name} is {state}, so a drill would take a second node out"))
        }
        _ if predicted.is_none_or(|leader| leader.successors.is_empty()) => {
            Some("no other replica runs that could take over".to_owned())
        }
        _ => None,
    };
    if report.because.is_some() {
        return print_report(&report, &args.output, 1);
    }
    let cluster =
        snapshot.context.as_deref().or(snapshot.server.as_deref()).unwrap_or("this cluster");
    let pods = pluralize(document.removed_pods().count(), "pod");
    let question = format!("Drain {node} of {cluster}, which evicts {pods}, and uncordon it then?");
    if !confirm(describe_permanent_losses(&document).as_deref(), &question, args.yes)? {
        report.outcome = DrillOutcome::Declined;
        report.because = Some("you said no".to_owned());
        return print_report(&report, &args.output, 1);
    }
    let kubectl = KubectlRunner::new(connection, snapshot.context.as_deref());
    let api_paths: Vec<String> = snapshot
        .api_services
        .loaded()
        .iter()
        .filter(|api| {
            api.spec
                .service
                .as_ref()
                .is_some_and(|service| *lease.metadata.namespace == service.namespace)
        })
        .map(|api| format!("/apis/{}/{}", api.spec.group, api.spec.version))
        .collect();
    let guard =
        RestoreGuard::install(kubectl.clone(), request.kubectl.clone(), CordonPolicy::Uncordon);
    let drill =
        Drill { reader: &reader, kubectl: &kubectl, guard: &guard, lease, api_paths: &api_paths };
    let ended = drill.run(args, &request, &mut report).await;
    // Uncordon the node regardless of the outcome.
    let restored = guard.restore();
    report.uncordoned = restored.is_ok();
    let mut exit = match ended {
        Ok(exit) => exit,
        Err(failure) => {
            report.outcome = DrillOutcome::Aborted;
            report.because = Some(failure.message);
            3
        }
    };
    if let Err(failure) = restored {
        if report.outcome == DrillOutcome::Passed {
            report.outcome = DrillOutcome::Failed;
        }
        let earlier_reason = report.because.take().map(|because| format!("{because}; "));
        report.because = Some(format!("{}{}", earlier_reason.unwrap_or_default(), failure.message));
        exit = exit.max(1);
    }
    let exit = guard.received_signal().map_or(exit, Signal::exit_code);
    print_report(&report, &args.output, exit)
}

/// Finds the lease given as `[NAMESPACE/]NAME`, or the worker's lease by default.
fn find_lease<'a>(wanted: Option<&str>, snapshot: &'a Snapshot) -> Result<&'a Lease, Failure> {
    let wanted = wanted.unwrap_or(DEFAULT_LEASE);
    snapshot.leases.all().map_err(|missing| Failure::unreadable(missing.to_string(), None))?;
    snapshot.leases.loaded().iter().find(|lease| has_name(lease, wanted)).ok_or_else(|| {
        let hint = "see `kubectl gpustack-ha leases`; another one is given with --lease".to_owned();
        Failure::unreadable(format!("there is no lease {wanted}"), Some(hint))
    })
}

/// Returns whether the lease matches `[NAMESPACE/]NAME`.
fn has_name(lease: &Lease, name: &str) -> bool {
    let meta = &lease.metadata;
    meta.name == name || name.split_once('/') == Some((meta.namespace.as_str(), meta.name.as_str()))
}

struct Drill<'a> {
    reader: &'a ApiReader,
    kubectl: &'a KubectlRunner,
    guard: &'a RestoreGuard,
    lease: &'a Lease,
    /// Paths of the aggregated APIs served from the lease's namespace.
    api_paths: &'a [String],
}

impl Drill<'_> {
    async fn run(
        &self,
        args: &DrillArgs,
        request: &DrainRequest,
        report: &mut DrillReport,
    ) -> Result<u8, Failure> {
        let mut probes = self.build_probes();
        let takeover = RefCell::new(Takeover::default());
        let ended = tokio::select! {
            signal = self.guard.wait_for_signal() => DrillDrainOutcome::Stopped(signal),
            ended = self.drain_and_probe(args, request, &mut probes, &takeover) => ended?,
        };
        let takeover = takeover.into_inner();
        report.probes = probes.into_iter().map(|probe| probe.result).collect();
        report.released = takeover.released;
        report.to.clone_from(&takeover.to);
        report.without_leader_seconds = takeover.gap.map(|gap| gap.as_secs_f64());
        report.since_drain_seconds = takeover.after.map(|after| after.as_secs_f64());
        let failed_probe = report.probes.iter().find(|probe| probe.failed > 0);
        (report.outcome, report.because) = match ended {
            DrillDrainOutcome::Refused(because) => (DrillOutcome::Refused, Some(because)),
            DrillDrainOutcome::Stopped(signal) => {
                report.outcome = DrillOutcome::Aborted;
                report.because = Some(format!("stopped by {}", signal.as_str()));
                return Ok(signal.exit_code());
            }
            DrillDrainOutcome::Hangs => {
                let because = "kubectl drain did not finish, see above".to_owned();
                (DrillOutcome::Failed, Some(because))
            }
            DrillDrainOutcome::Drained => match (failed_probe, takeover.gap) {
                (Some(probe), _) => {
                    let gap = probe.longest_gap_seconds;
                    let because = format!("{} was not answered for up to {gap:.0} s", probe.name);
                    (DrillOutcome::Failed, Some(because))
                }
                (_, None) => (DrillOutcome::Failed, Some("no other replica took over".to_owned())),
                (_, Some(gap)) if gap > args.max_gap => {
                    let (gap, max_gap) = (gap.as_secs(), args.max_gap.as_secs());
                    let because = format!("{gap} s without a leader, and --max-gap is {max_gap} s");
                    (DrillOutcome::Failed, Some(because))
                }
                (_, Some(_)) => (DrillOutcome::Passed, None),
            },
        };
        Ok(u8::from(report.because.is_some()))
    }

    /// Drains the node, and keeps probing until another replica has led for a while.
    async fn drain_and_probe(
        &self,
        args: &DrillArgs,
        request: &DrainRequest,
        probes: &mut [AvailabilityProbe],
        takeover: &RefCell<Takeover>,
    ) -> Result<DrillDrainOutcome, Failure> {
        for _ in 0..WARM_UP_ROUNDS {
            for probe in &mut *probes {
                self.run_probe(probe).await;
            }
        }
        if let Some(probe) = probes.iter().find(|probe| probe.result.failed > 0) {
            let name = &probe.result.name;
            return Ok(DrillDrainOutcome::Refused(format!(
                "{name} was not answered before the drain"
            )));
        }
        let node = &request.nodes[0];
        self.guard.cordon(&request.nodes)?;
        let undo = request.kubectl.command_line(["uncordon", node]);
        log_progress(&format!("cordoned {node}; if this is killed, uncordon it: {undo}"));
        let words: Vec<String> = ["drain".to_owned(), node.clone()]
            .into_iter()
            .chain(request.flag_args.iter().cloned())
            .collect();
        let started = Instant::now();
        let mut child = self.guard.spawn_drain(&words)?;
        let probing = async {
            let (mut drained, mut since) = (None, started);
            loop {
                tokio::select! {
                    status = child.wait(), if drained.is_none() => {
                        self.guard.record_drain_exit();
                        drained = Some(status.is_ok_and(|status| status.success()));
                        since = Instant::now();
                        if takeover.borrow().to.is_none() {
                            log_progress("drained; waiting until another replica leads");
                        }
                    }
                    () = tokio::time::sleep(PROBE_INTERVAL) => {}
                }
                for probe in &mut *probes {
                    self.run_probe(probe).await;
                }
                let timed_out = started.elapsed() > DRILL_TIMEOUT;
                // Keep probing after the takeover: failures tend to appear once the new leader
                // starts.
                let takeover_settled = takeover.borrow().to.is_some()
                    && started.elapsed()
                        > args.max_gap.min(Duration::from_secs(15)) + PROBE_INTERVAL * 5;
                let gap_exceeded = since.elapsed() > args.max_gap + PROBE_INTERVAL * 5;
                if timed_out || drained.is_some() && (takeover_settled || gap_exceeded) {
                    return drained == Some(true);
                }
            }
        };
        let drained = tokio::select! {
            drained = probing => drained,
            never = self.track_takeover(started, takeover) => match never {},
        };
        Ok(if drained { DrillDrainOutcome::Drained } else { DrillDrainOutcome::Hangs })
    }

    /// Polls the lease and records the takeover. Runs until the future is dropped.
    async fn track_takeover(&self, started: Instant, takeover: &RefCell<Takeover>) -> Infallible {
        let from = &self.lease.spec.holder_identity;
        // A leader that exits without releasing the lease remains its holder until another replica
        // takes over, so the gap is measured from the last renewal.
        let mut renewed = (self.lease.spec.renew_time, Instant::now());
        let mut last_held = Instant::now();
        let lease_duration =
            u64::try_from(self.lease.spec.lease_duration_seconds).unwrap_or_default();
        let lease_duration = Duration::from_secs(lease_duration);
        loop {
            tokio::time::sleep(LEASE_POLL_INTERVAL).await;
            let meta = &self.lease.metadata;
            let mut now = Snapshot { source: SnapshotSource::Live, ..Snapshot::default() };
            let wanted = [(Kind::Lease, Scope::Namespace(meta.namespace.to_string()))];
            let known = takeover.borrow().to.is_some();
            if known || self.reader.read(&wanted, &mut now).await.is_err() {
                continue;
            }
            let Some(lease) = now.leases.find(&meta.namespace, &meta.name) else {
                continue;
            };
            let holder = &lease.spec.holder_identity;
            let mut takeover = takeover.borrow_mut();
            if holder == from {
                last_held = Instant::now();
                if lease.spec.renew_time != renewed.0 {
                    renewed = (lease.spec.renew_time, Instant::now());
                }
            } else if holder.is_empty() {
                if !takeover.released {
                    takeover.released = true;
                    renewed.1 = Instant::now();
                }
            } else {
                let mut gap = renewed.1.elapsed();
                // A lease can be taken over before it expires only if it was released
                // (`k8s.io/client-go/tools/leaderelection`, tryAcquireOrRenew). If no poll saw the
                // release, it happened after the last poll that saw the old leader.
                if !takeover.released && gap < lease_duration {
                    takeover.released = true;
                    gap = last_held.elapsed();
                }
                takeover.gap = Some(gap);
                takeover.after = Some(started.elapsed());
                takeover.to = Some(holder.clone());
                log_progress(&format!("{holder} leads"));
            }
        }
    }

    fn build_probes(&self) -> Vec<AvailabilityProbe> {
        let mut probes = Vec::new();
        for path in self.api_paths {
            probes.push(AvailabilityProbe::new(path, "kept", Vec::new()));
            probes.push(AvailabilityProbe::new(
                path,
                "new",
                vec!["get".to_owned(), "--raw".to_owned(), path.clone()],
            ));
        }
        // A server-side dry run creates nothing, but still calls the pod admission webhooks.
        let create =
            ["run", "gpustack-ha-drill", "--image=none", "--restart=Never", "--dry-run=server"]
                .map(str::to_owned);
        probes.push(AvailabilityProbe::new(
            "webhooks, by a pod that is not created",
            "new",
            create.to_vec(),
        ));
        probes
    }

    async fn run_probe(&self, probe: &mut AvailabilityProbe) {
        let answered = match probe.args.as_slice() {
            [] => self.reader.responds_to(&probe.result.name).await,
            words => self.kubectl.run(words).await.is_ok(),
        };
        probe.result.requests += 1;
        if !answered {
            probe.result.failed += 1;
        }
        if !answered
            || probe.result.failed > 0
                && probe.result.longest_gap_seconds < probe.last_success.elapsed().as_secs_f64()
        {
            probe.result.longest_gap_seconds =
                probe.result.longest_gap_seconds.max(probe.last_success.elapsed().as_secs_f64());
        }
        if answered {
            probe.last_success = Instant::now();
        }
    }
}

/// An availability check that is repeated during the drill.
struct AvailabilityProbe {
    /// kubectl arguments. If empty, the request goes over this program's existing connection.
    args: Vec<String>,
    last_success: Instant,
    result: ProbeResult,
}

impl AvailabilityProbe {
    fn new(name: &str, connection: &'static str, args: Vec<String>) -> Self {
        Self {
            args,
            last_success: Instant::now(),
            result: ProbeResult {
                name: name.to_owned(),
                connection,
                requests: 0,
                failed: 0,
                longest_gap_seconds: 0.0,
            },
        }
    }
}

/// The outcome of the drill's drain.
enum DrillDrainOutcome {
    /// A probe failed before the drain started.
    Refused(String),
    /// A signal interrupted the drill.
    Stopped(Signal),
    /// `kubectl drain` failed or timed out.
    Hangs,
    /// The drain finished.
    Drained,
}

/// The observed takeover of the lease.
#[derive(Default)]
struct Takeover {
    released: bool,
    to: Option<String>,
    gap: Option<Duration>,
    after: Option<Duration>,
}
