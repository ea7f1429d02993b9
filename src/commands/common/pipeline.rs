//! The pipeline shared by read-only commands: validate the arguments, read a snapshot, apply
//! `--with`, find the GPUStack installation, assess, and print.

use std::path::Path;
use std::time::{Duration, Instant};

use crate::checks::results::ViewOptions;
use crate::checks::{acceptance, present};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::hint::Hint;
use crate::cluster::input_error::InputError;
use crate::cluster::live::ApiReader;
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::{NotRead, NotReadReason, Snapshot};
use crate::document::accepted::AcceptRule;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::header::Header;
use crate::document::kubectl::CommandBuilder;
use crate::document::outcome::is_blocking;
use crate::gpustack::install::{self, Installations};
use crate::inference;
use crate::kubernetes::workloads::WorkloadKey;
use crate::render::changes::DocumentWithDiff;
use crate::render::options::PageOptions;
use crate::render::page::{Page, Report};
use crate::text::suggest::closest_name;

use super::gate;
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::{DryRunMode, FailOn, OutputFlags, SourceFlags};
use crate::commands::common::rbac::{self, Permissions};
use crate::commands::common::{installs, metrics, output, since, watch, with};
use crate::commands::reading;
use crate::text::escape;
use crate::what_if;

/// Flags shared by all read-only commands.
#[derive(Clone, Copy, Debug)]
pub struct CommonFlags<'a> {
    /// Flags that select the input.
    pub source: &'a SourceFlags,
    /// Changes to assume before assessing (`--with`).
    pub with: &'a [String],
    /// Whether the API server is asked about them; `None` for the command's default.
    pub dry_run: Option<DryRunMode>,
    /// Helm release that selects the installation.
    pub release: Option<&'a str>,
    /// Flags that control the output format.
    pub output: &'a OutputFlags,
    /// Findings that are shown, but ignored in the verdict.
    pub accept: &'a [AcceptRule],
    /// Threshold for exit code 1. With `None`, no verdict exits 1.
    pub fail_on: Option<FailOn>,
    /// Whether to print the result again whenever it changes.
    pub watch: bool,
    /// An earlier result or snapshot to report differences from.
    pub since: Option<&'a Path>,
    /// File or Pushgateway URL that also receives the metrics.
    pub metrics_to: Option<&'a str>,
}

/// A read-only command that assesses a cluster.
pub trait ReadOnlyCommand {
    /// The command's result type.
    type Document: Report;

    /// The subcommand name.
    const NAME: &'static str;

    /// Whether the command predicts a drain. If so, files wrongly declared complete can still prove
    /// an `unsafe` verdict, and objects that the server refuses to list are inferred from running
    /// pods. Other commands report both conditions instead.
    const PREDICTS_DRAIN: bool = false;

    /// Whether the command simulates node failures, although it is a view.
    const SIMULATES_FAILURES: bool = false;

    /// Whether the command uses the GPUStack installation, and so must pick one if there are
    /// several.
    const USES_INSTALL: bool = true;

    /// Whether the command has `-A`, and shows the other workloads if it finds no installation.
    const FALLS_BACK: bool = false;

    /// Whether the command applies `--with` itself, because the changes are what it assesses.
    const APPLIES_CHANGES: bool = false;

    /// Returns the shared flags.
    fn common_flags(&self) -> CommonFlags<'_>;

    /// Returns the RBAC permissions that the command needs.
    fn permissions(&self) -> Permissions;

    /// Returns the arguments after the subcommand name that repeat this invocation.
    fn repeat_args(&self) -> Vec<String> {
        Vec::new()
    }

    /// Returns the value of `--max-downtime`.
    fn max_downtime(&self) -> Option<Duration> {
        None
    }

    /// Returns whether the command fails without a GPUStack installation.
    fn needs_install(&self) -> bool {
        false
    }

    /// Returns whether the operation may hang, fail or be refused, for `--fail-on blocked`.
    fn is_blocked(_document: &Self::Document) -> bool {
        false
    }

    /// Returns the findings that `--since` does not report as new.
    fn never_new(_document: &Self::Document, _has_change: bool) -> Vec<&Finding> {
        Vec::new()
    }

    /// Returns the header of a prediction, which names the outages that its verdict does not grade.
    fn prediction_header(_document: &mut Self::Document) -> Option<&mut Header> {
        None
    }

    /// Returns the nodes of a prediction that is about one drain or one failure.
    fn event_nodes(_document: &Self::Document) -> Vec<String> {
        Vec::new()
    }

    /// Validates the arguments before the snapshot is read.
    fn validate(&self, _connection: &ConnectionFlags) -> impl Future<Output = Result<(), Failure>> {
        async { Ok(()) }
    }

    /// Reads the objects that the command needs from the live cluster.
    fn read_cluster(
        &self,
        connection: &ConnectionFlags,
    ) -> impl Future<Output = Result<Snapshot, Failure>>;

    /// Asks the webhooks that the answer depends on. [`Self::read_cluster`] has to call it, too.
    fn probe_webhooks(
        &self,
        _reader: &ApiReader,
        _snapshot: &mut Snapshot,
    ) -> impl Future<Output = ()> {
        async {}
    }

    /// Returns the workloads whose restart the command assesses, so that their pods get a dry run.
    fn restarted_workloads(&self, _snapshot: &Snapshot, _namespace: &str) -> Vec<WorkloadKey> {
        Vec::new()
    }

    /// Returns the directory whose values files belong to the Helm commands in `--with`.
    fn values_directory(&self) -> Option<&Path> {
        None
    }

    /// Writes the files that the user asked for, and adds them to the result.
    fn write_files(
        &self,
        _document: &mut Self::Document,
        _connection: &ConnectionFlags,
        _request: &ViewOptions,
    ) -> impl Future<Output = Result<(), Failure>> {
        async { Ok(()) }
    }

    /// Returns the namespace to search for the installation, or `None` for all namespaces.
    fn namespace(&self, snapshot: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
        reading::views::search_namespace(snapshot, connection)
    }

    /// Computes the result and its verdict.
    ///
    /// # Errors
    /// Fails if an object named in the arguments does not exist.
    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(Self::Document, Verdict), Failure>;

    /// Like [`Self::assess`], for a command that needs the namespace of the kubeconfig context.
    ///
    /// # Errors
    /// Same as [`Self::assess`].
    fn assess_in_context(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &ViewOptions,
        _connection: &ConnectionFlags,
    ) -> Result<(Self::Document, Verdict), Failure> {
        self.assess(snapshot, installations, request)
    }
}

/// Runs a read-only command and returns the exit code.
///
/// # Errors
/// Fails on invalid arguments, a missing required installation, or an unreadable cluster or file.
pub async fn run<C: ReadOnlyCommand>(
    command: &C,
    connection: &ConnectionFlags,
) -> Result<u8, Failure> {
    let flags = command.common_flags();
    if flags.source.explain_rbac {
        let kubectl = CommandBuilder::new(connection.to_shell_args());
        let permissions = match flags.with.is_empty() {
            true => command.permissions(),
            false => reading::all_kinds::permissions(),
        };
        let namespace = connection.namespace.as_deref();
        rbac::print_roles(C::NAME, &permissions, namespace, &kubectl)?;
        if !flags.with.is_empty() {
            rbac::print_gitops_role()?;
        }
        return if sends_dry_runs(command) { rbac::print_dry_run_note() } else { Ok(0) };
    }
    if flags.fail_on == Some(FailOn::New) && flags.since.is_none() {
        let hint = "give --since FILE: what the same command printed with -o json".to_owned();
        return Err(Failure::usage("`--fail-on new` needs something to compare with", Some(hint)));
    }
    let connection = &connection.for_reading();
    command.validate(connection).await?;
    if flags.watch {
        return watch::run(command, connection).await;
    }
    let request = view_options(command, connection);
    let mut chosen = None;
    let (mut document, verdict) =
        read_and_assess(command, connection, &request, &mut chosen).await?;
    command.write_files(&mut document, connection, &request).await?;
    if let Some(target) = flags.metrics_to {
        metrics::deliver(&document, C::NAME, target).await?;
    }
    let mut exit = exit_code(command, &document, verdict);
    let mut changes = None;
    if let Some(file) = flags.since {
        let (diff, has_unknowns) =
            since::changes_since(command, connection, &request, &document, file)?;
        if flags.fail_on == Some(FailOn::New) {
            exit = match (diff.new.is_empty(), has_unknowns) {
                (false, _) => 1,
                (true, true) => 3,
                (true, false) => 0,
            };
        }
        changes = Some(diff);
    }

    let (gate, why_passed) = gate::decide(flags.fail_on, verdict, exit);
    let options = PageOptions {
        gate,
        why_passed,
        exceeds_max_downtime: command.max_downtime().is_some() && exit == 1,
        ..gate::page_options(command, connection, chosen.is_some())
    };
    match &changes {
        Some(diff) => {
            output::print_with(&DocumentWithDiff::new(&document, diff), flags.output, &options)?
        }
        None => output::print_with(&document, flags.output, &options)?,
    }
    output::warn_unmatched_accepts(flags.accept, &document);
    Ok(exit)
}

/// Builds the request for the checks, including the connection flags for suggested commands.
pub fn view_options<C: ReadOnlyCommand>(command: &C, connection: &ConnectionFlags) -> ViewOptions {
    let kubectl = CommandBuilder::new(connection.to_shell_args());
    ViewOptions {
        accept: command.common_flags().accept.to_vec(),
        kubectl: kubectl
            .with_invocation(std::iter::once(C::NAME.to_owned()).chain(command.repeat_args())),
        whole_cluster: !command.needs_install(),
        namespace: connection.namespace.clone(),
        only: None,
        rollouts_of: None,
        advice: command.common_flags().output.output.advice_level(),
    }
}

/// Runs the command and returns its human-readable page without printing it.
///
/// # Errors
/// Same as [`run`].
pub(crate) async fn run_to_page<C: ReadOnlyCommand>(
    command: &C,
    connection: &ConnectionFlags,
) -> Result<Page, Failure> {
    let connection = &connection.for_reading();
    command.validate(connection).await?;
    let request = view_options(command, connection);
    let (document, _) = read_and_assess(command, connection, &request, &mut None).await?;
    Ok(document.page(&gate::page_options(command, connection, false)))
}

/// Returns the exit code of a command's result, without regard to `--since`.
pub fn exit_code<C: ReadOnlyCommand>(command: &C, document: &C::Document, verdict: Verdict) -> u8 {
    match command.common_flags().fail_on {
        Some(FailOn::Blocked) => {
            blocked_exit_code(C::is_blocked(document), verdict, document.findings())
        }
        fail_on => exit(verdict, fail_on),
    }
}

/// Maps a verdict to an exit code: 3 if unknown, 1 if it meets `--fail-on`, and 0 otherwise.
pub fn exit(verdict: Verdict, fail_on: Option<FailOn>) -> u8 {
    match (verdict, fail_on) {
        (Verdict::Unknown, _) => 3,
        (_, Some(FailOn::Never)) => 0,
        (Verdict::Unsafe, Some(_)) | (Verdict::AtRisk, Some(FailOn::AtRisk)) => 1,
        _ => 0,
    }
}

/// Returns the exit code for `--fail-on blocked`. An outage makes the verdict `unsafe` whatever
/// else is unknown, so the findings decide whether a blocked drain can be ruled out.
fn blocked_exit_code(blocked: bool, verdict: Verdict, findings: Option<&[Finding]>) -> u8 {
    let mut findings = findings.into_iter().flatten();
    let causes = findings
        .clone()
        .filter(|it| is_blocking(it.code))
        .filter(|it| it.severity > Severity::Info);
    let all_accepted = causes.map(|cause| cause.accepted).min() == Some(true);
    match verdict {
        Verdict::Unknown => 3,
        Verdict::AtRisk | Verdict::Unsafe if blocked && !all_accepted => 1,
        _ if findings.any(|finding| finding.severity == Severity::Unknown) => 3,
        _ => 0,
    }
}

/// Release and namespace of the installation that the user picked from several.
pub type ChosenInstall = Option<(String, String)>;

/// Reads one snapshot and assesses it.
///
/// # Errors
/// Same as [`run`].
pub(crate) async fn read_and_assess<C: ReadOnlyCommand>(
    command: &C,
    connection: &ConnectionFlags,
    request: &ViewOptions,
    chosen: &mut ChosenInstall,
) -> Result<(C::Document, Verdict), Failure> {
    let CommonFlags { source, with, .. } = command.common_flags();
    with::check_stdin(source, with)?;
    let snapshot = match (source.filename.is_empty(), with.is_empty()) {
        (true, true) => command.read_cluster(connection).await?,
        // Which objects matter after the changes is not known in advance, so read everything.
        (true, false) => {
            let restarted = |snapshot: &Snapshot, namespace: &str| {
                command.restarted_workloads(snapshot, namespace)
            };
            let (reader, mut snapshot) = with::read_cluster(
                connection,
                with,
                command.values_directory(),
                sends_dry_runs(command),
                C::APPLIES_CHANGES,
                restarted,
            )
            .await?;
            command.probe_webhooks(&reader, &mut snapshot).await;
            snapshot
        }
        (false, _) => reading::from_incomplete_files(source, &what_if::named_objects(with))?,
    };
    for warning in acceptance::misspelled_annotations(&snapshot) {
        crate::tell!("warning: {}", escape(&warning, false));
    }
    assess_with_changes(command, snapshot, with, connection, request, chosen)
}

pub(crate) fn sends_dry_runs<C: ReadOnlyCommand>(command: &C) -> bool {
    let CommonFlags { with, dry_run, .. } = command.common_flags();
    dry_run.map_or(C::APPLIES_CHANGES || what_if::runs_helm(with), |it| it == DryRunMode::Server)
}

/// Assesses a snapshot after applying the changes in `with`.
///
/// # Errors
/// Same as [`run`].
pub fn assess_with_changes<C: ReadOnlyCommand>(
    command: &C,
    mut snapshot: Snapshot,
    with: &[String],
    connection: &ConnectionFlags,
    request: &ViewOptions,
    chosen: &mut ChosenInstall,
) -> Result<(C::Document, Verdict), Failure> {
    let contradiction = snapshot.contradiction.take();
    if let Some(error) = contradiction.as_ref().filter(|_| !C::PREDICTS_DRAIN) {
        return Err(error.clone().into());
    }
    if C::PREDICTS_DRAIN || !snapshot.has_forbidden_lists() {
        inference::infer_unread_kinds(&mut snapshot);
    }
    if C::SIMULATES_FAILURES {
        inference::assume_unlisted_kinds(&mut snapshot);
    }
    if C::PREDICTS_DRAIN || C::SIMULATES_FAILURES {
        inference::assume_unread_add_ons(&mut snapshot);
    }
    let mut evaluate =
        |snapshot: &Snapshot| assess_install(command, snapshot, connection, request, chosen);
    let (document, verdict) = match with.is_empty() || C::APPLIES_CHANGES {
        true => evaluate(&snapshot)?,
        false => {
            with::evaluate_with_changes(&snapshot, with, connection, C::PREDICTS_DRAIN, evaluate)?
        }
    };
    check_completeness(contradiction, verdict)?;
    Ok((document, verdict))
}

/// Selects the GPUStack installation and runs the command's assessment.
fn assess_install<C: ReadOnlyCommand>(
    command: &C,
    snapshot: &Snapshot,
    connection: &ConnectionFlags,
    request: &ViewOptions,
    chosen: &mut ChosenInstall,
) -> Result<(C::Document, Verdict), Failure> {
    let (release, namespace) = match chosen {
        Some((release, namespace)) => (Some(release.as_str()), Some(namespace.clone())),
        None => (command.common_flags().release, command.namespace(snapshot, connection)),
    };
    let mut installations = match C::USES_INSTALL {
        true => install::find(snapshot, release, namespace.as_deref()),
        false => Installations::None,
    };
    let accept = acceptance::rules_from_flags_and_annotations(&request.accept, snapshot);
    let kubectl = request.kubectl.clone().with_helm_workloads(snapshot);
    let mut request = ViewOptions { accept, kubectl, ..request.clone() };
    if let Installations::Several(installs) = installations {
        let install = installs::prompt_for_install(installs)?;
        *chosen = Some((install.release.to_owned(), install.namespace.to_owned()));
        installations = Installations::One(install);
    } else if command.needs_install() {
        let may_fall_back = C::FALLS_BACK && release.is_none() && namespace == request.namespace;
        let is_absent = match &installations {
            Installations::None => true,
            Installations::Unknown(missing) => missing.reason.is_about_files(),
            Installations::One(_) | Installations::Several(_) => false,
        };
        match &installations {
            _ if is_absent
                && may_fall_back
                && namespace.iter().all(|name| namespace_exists(snapshot, name)) =>
            {
                (request.whole_cluster, request.only) = (true, namespace);
            }
            Installations::None
                if let Some(name) = &namespace
                    && may_fall_back
                    && snapshot.namespaces.all().is_ok() =>
            {
                return Err(no_namespace_error(snapshot, name));
            }
            Installations::None => {
                return Err(no_install_error::<C>(release, namespace.as_deref()));
            }
            Installations::Unknown(missing) => return Err(install_lookup_error(missing)),
            Installations::One(_) | Installations::Several(_) => {}
        }
    }
    let _progress = ProgressLine::new("checking the cluster", Instant::now());
    let (mut document, verdict) =
        command.assess_in_context(snapshot, &installations, &request, connection)?;
    let mut nodes = C::event_nodes(&document);
    if let Some(header) = C::prediction_header(&mut document) {
        // An answer with a risk opens with that, and has rows for the workloads of its nodes.
        if verdict != Verdict::Safe && !nodes.is_empty() {
            header.other_dead_nodes = present::summary::other_dead_nodes(snapshot, &nodes);
            nodes.clear();
        }
        if !C::USES_INSTALL {
            installations = install::find(snapshot, None, None);
        }
        header.broken_now = present::summary::for_prediction(
            snapshot,
            installations.single(),
            &request.kubectl,
            &nodes,
        );
    }
    Ok((document, verdict))
}

/// Returns whether anything shows that the namespace exists. A mistyped one must not pass a gate.
fn namespace_exists(snapshot: &Snapshot, namespace: &str) -> bool {
    snapshot.namespaces.find("", namespace).is_some()
        || snapshot.pods.loaded_in_namespace(namespace).next().is_some()
        || !snapshot.deployments.loaded_in_namespace(namespace).is_empty()
        || !snapshot.budgets.loaded_in_namespace(namespace).is_empty()
        || !snapshot.leases.loaded_in_namespace(namespace).is_empty()
}

/// Fails if files declared complete are not, unless the verdict is `unsafe`. The missing objects
/// cannot change that verdict, so it only gets a warning.
fn check_completeness(contradiction: Option<InputError>, verdict: Verdict) -> Result<(), Failure> {
    match contradiction {
        Some(error) if verdict != Verdict::Unsafe => Err(error.into()),
        Some(error) => {
            crate::tell!("{}", Failure::from(error).format_warning());
            Ok(())
        }
        None => Ok(()),
    }
}

fn no_namespace_error(snapshot: &Snapshot, name: &str) -> Failure {
    let known =
        snapshot.namespaces.loaded().iter().map(|namespace| namespace.metadata.name.as_str());
    let of_pods = snapshot.pods.loaded().iter().map(|pod| pod.metadata.namespace.as_str());
    let hint = closest_name(name, known.chain(of_pods)).map_or_else(
        || "add -A to check every namespace".to_owned(),
        |other| format!("did you mean {other}?"),
    );
    Failure::unreadable(format!("there is no namespace {name}"), Some(hint))
}

/// Builds the error for a missing GPUStack installation.
pub(crate) fn no_install_error<C: ReadOnlyCommand>(
    release: Option<&str>,
    namespace: Option<&str>,
) -> Failure {
    let release = release.map(|release| format!(" of release {release}")).unwrap_or_default();
    let place = namespace.map_or_else(
        || "in the cluster".to_owned(),
        |namespace| format!("in namespace {namespace}"),
    );
    let hint = match C::FALLS_BACK {
        true => "add -A to check every workload, or select GPUStack with -n and --release",
        false => "omit -n and --release to search the whole cluster for it",
    };
    Failure::unreadable(
        format!("there is no GPUStack installation{release} {place}"),
        Some(hint.to_owned()),
    )
}

pub(crate) fn install_lookup_error(missing: &NotRead) -> Failure {
    let hint = match missing.reason {
        _ if missing.reason.is_about_files() => Hint::capture_cluster(),
        NotReadReason::Forbidden => {
            "say where it is with -n NAMESPACE; permission to list deployments there is needed"
                .into()
        }
        _ => "say where it is with -n NAMESPACE".into(),
    };
    Failure::unreadable(format!("cannot look for the GPUStack installation: {missing}"), None)
        .with_hint(hint)
}
