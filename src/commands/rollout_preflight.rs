//! `rollout-preflight`: predicts whether rollouts finish, and what goes down during them.

use std::collections::{BTreeMap, BTreeSet};

use clap::Args;

use crate::checks::results::ViewOptions;
use crate::checks::rollout::{self, Change, Options};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::finding::Verdict;
use crate::document::header::Header;
use crate::document::rollout::RolloutPreflight;
use crate::gpustack::install::Installations;
use crate::kubernetes::new_pod;
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::proposed;
use crate::what_if::{self, Invocation};

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::DryRunFlag;
use crate::commands::common::flags::{
    self, DowntimeFlags, FailOn, OutputFlags, SourceFlags, WithFlags,
};
use crate::commands::common::pipeline::{CommonFlags, ReadOnlyCommand, sends_dry_runs};
use crate::commands::common::rbac::Permissions;
use crate::commands::common::with;
use crate::commands::reading::{all_kinds, new_pods};
use std::time::Duration;

const KINDS: [Kind; 3] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];

/// Arguments of `rollout-preflight`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "Exit codes: 0 safe; 1 at-risk or unsafe (see --fail-on); 2 usage; 3 unknown, or \
        the cluster or a file cannot be read."
)]
pub struct RolloutPreflightArgs {
    /// Workloads that restart together
    ///
    /// Without any and without --with, each workload of the namespace is checked on its own.
    #[arg(value_name = "KIND/NAME")]
    pub workloads: Vec<String>,

    /// Check each workload of every namespace on its own
    #[arg(short = 'A', long, visible_alias = "all-namespaces")]
    pub all: bool,

    /// Threshold: at-risk, unsafe, blocked or never
    #[arg(long, value_parser = flags::drain_fail_on_parser(), default_value = "at-risk", value_name = "VERDICT", help_heading = "Verdict")]
    pub fail_on: FailOn,

    /// Ignore these findings in the verdict
    ///
    /// Separate several with commas. by-design is the outage of GPUStack's worker in its own rollout.
    #[arg(long, value_name = "CODE[=NAME]", value_parser = flags::parse_accept, value_delimiter = ',', help_heading = "Verdict")]
    pub accept: Vec<AcceptRule>,

    /// The outages that are tolerated.
    #[command(flatten)]
    pub downtime: DowntimeFlags,

    /// Where the objects come from.
    #[command(flatten)]
    pub source: SourceFlags,

    /// The change.
    #[command(flatten)]
    pub with: WithFlags,

    /// Whether the API server is asked about the changes.
    #[command(flatten)]
    pub dry_run: DryRunFlag,

    /// How the answer is printed.
    #[command(flatten)]
    pub output: OutputFlags,
}

/// Resolves the named workloads. With `anywhere`, a name may be in any namespace.
pub(super) fn resolve_workloads(
    snapshot: &Snapshot,
    names: &[String],
    namespace: &str,
    anywhere: bool,
) -> Result<Vec<WorkloadKey>, Failure> {
    if names.is_empty() {
        return Ok(Vec::new());
    }
    if let [name] = names
        && !name.contains('/')
    {
        let hint = format!("name a workload as KIND/NAME, such as deployment/{name}");
        return Err(Failure::usage(format!("`{name}` has no kind"), Some(hint)));
    }
    let resolve = |namespace: &str, words: &[String]| {
        Invocation::resolve_workloads(snapshot, namespace, words)
    };
    let resolved = match anywhere {
        false => resolve(namespace, names),
        true => names.chunks(1).try_fold(Vec::new(), |mut resolved, word| {
            let metas = KINDS.iter().flat_map(|kind| snapshot.objects.metas(*kind));
            let namespaces = BTreeSet::from_iter(metas.map(|meta| meta.namespace.as_str()));
            let keys = namespaces.into_iter().flat_map(|it| resolve(it, word)).flatten();
            let keys = Vec::from_iter(keys);
            resolved.extend(if keys.is_empty() { resolve(namespace, word)? } else { keys });
            Ok(resolved)
        }),
    };
    let scope = Scope::Namespace(namespace.to_owned());
    resolved.map_err(|why| match KINDS.iter().any(|kind| snapshot.objects.covered(*kind, &scope)) {
        true => Failure::usage(why, None),
        false => Failure::unreadable(
            why,
            Some("--explain-rbac prints the permissions that it needs".to_owned()),
        ),
    })
}

impl RolloutPreflightArgs {
    /// Returns the scope in which every workload is restarted on its own.
    fn scope_of_each(&self, namespace: &str) -> Option<Scope> {
        match (self.workloads.is_empty(), self.all, self.with.with.is_empty()) {
            (true, true, _) => Some(Scope::Cluster),
            (true, false, true) => Some(Scope::Namespace(namespace.to_owned())),
            _ => None,
        }
    }
}

impl ReadOnlyCommand for RolloutPreflightArgs {
    type Document = RolloutPreflight;

    const NAME: &'static str = "rollout-preflight";
    const PREDICTS_DRAIN: bool = true;
    const USES_INSTALL: bool = false;
    const APPLIES_CHANGES: bool = true;

    fn common_flags(&self) -> CommonFlags<'_> {
        CommonFlags {
            source: &self.source,
            with: &self.with.with,
            dry_run: self.dry_run.dry_run,
            release: None,
            output: &self.output,
            accept: &self.accept,
            fail_on: Some(self.fail_on),
            watch: false,
            since: None,
            metrics_to: None,
        }
    }

    fn max_downtime(&self) -> Option<Duration> {
        self.downtime.max_downtime
    }

    fn prediction_header(output: &mut RolloutPreflight) -> Option<&mut Header> {
        Some(&mut output.header)
    }

    fn permissions(&self) -> Permissions {
        all_kinds::permissions()
    }

    fn repeat_args(&self) -> Vec<String> {
        let changes =
            self.with.with.iter().flat_map(|it| ["--with".to_owned(), what_if::redact(it)]);
        self.workloads
            .iter()
            .cloned()
            .chain(self.all.then(|| "-A".to_owned()))
            .chain(changes)
            .chain(self.downtime.to_arg())
            .collect()
    }

    fn is_blocked(document: &RolloutPreflight) -> bool {
        let mut open = document.findings.iter().filter(|finding| finding.affects_verdict());
        open.any(|finding| matches!(finding.code, Code::RolloutStalls | Code::RolloutRejected))
    }

    async fn read_cluster(&self, connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
        let (reader, mut snapshot) = all_kinds::read_and_keep_reader(connection).await?;
        if sends_dry_runs(self) && new_pod::has_server_rules(&snapshot) {
            let invocation =
                with::invocation(&snapshot, connection).with_default_command_namespace();
            let mut change = Change::none(&snapshot);
            change.restart(self.restarted_workloads(&snapshot, invocation.namespace()));
            new_pods::dry_run(&reader, &mut snapshot, &change, &BTreeMap::new()).await;
        }
        Ok(snapshot)
    }

    fn restarted_workloads(&self, snapshot: &Snapshot, namespace: &str) -> Vec<WorkloadKey> {
        match self.scope_of_each(namespace) {
            Some(scope) => rollout::workloads_in(snapshot, &scope, &mut BTreeSet::new()),
            None => resolve_workloads(snapshot, &self.workloads, namespace, self.all)
                .unwrap_or_default(),
        }
    }

    fn assess(
        &self,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &ViewOptions,
    ) -> Result<(RolloutPreflight, Verdict), Failure> {
        let connection =
            ConnectionFlags { namespace: request.namespace.clone(), ..ConnectionFlags::default() };
        self.assess_in_context(snapshot, installations, request, &connection)
    }

    fn assess_in_context(
        &self,
        snapshot: &Snapshot,
        _: &Installations<'_>,
        request: &ViewOptions,
        connection: &ConnectionFlags,
    ) -> Result<(RolloutPreflight, Verdict), Failure> {
        let invocation = with::invocation(snapshot, connection).with_default_command_namespace();
        let namespace = invocation.namespace();
        let mut change = match self.with.with.as_slice() {
            [] => Change::none(snapshot),
            changes => {
                invocation.stage(snapshot, changes).map_err(|why| Failure::usage(why, None))?
            }
        };
        change.restart(resolve_workloads(&change.snapshot, &self.workloads, namespace, self.all)?);
        let each = self.scope_of_each(namespace);
        let options = Options {
            each: each.clone(),
            max_downtime: self.downtime.max_downtime,
            request,
            searches_fixes: request.shows_advice(),
            run_limit: None,
        };
        let changed = change.snapshot.clone();
        let mut document = rollout::assess(snapshot, change, &options);
        if options.searches_fixes {
            proposed::advise_on_rollouts(&mut document, &changed, &request.kubectl);
        }
        if document.rollouts.is_empty()
            && document.findings.verdict() == Verdict::Safe
            && matches!(each, Some(Scope::Namespace(_)))
        {
            return Err(Failure::usage(
                format!("namespace {namespace} has no Deployment, StatefulSet or DaemonSet"),
                Some("name another with -n, or check all with -A".to_owned()),
            ));
        }
        let verdict = document.findings.verdict();
        Ok((document, verdict))
    }
}
