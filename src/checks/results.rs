//! Parts shared by all result documents: the header, accepted findings, and the checks that were
//! not assessed.

use std::collections::BTreeSet;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{
    Assumption, NotRead, NotReadReason, Scope, Snapshot, SnapshotSource,
};
use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::finding::describe_absent_kinds;
use crate::document::finding::{
    Certainty, Finding, MissingPermission, NotAssessed, ObjectRef, Remedy, Severity,
};
use crate::document::findings::sort_findings;
use crate::document::gap::Gap;
use crate::document::header::{API_VERSION, ClusterInfo, Header, InstallInfo};
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::document::statement::Statement;
use crate::document::view::View;
use crate::fixes::repair;
use crate::gpustack::install::Install;
use crate::kubernetes::versions;
use crate::kubernetes::workloads::WorkloadKey;

use super::impact::conclusion::{Alternatives, Conclusion};
use super::{new_finding, object_ref};

/// Options shared by the read-only views, such as `placement` and `pdb`.
#[derive(Clone, Debug, Default)]
pub struct ViewOptions {
    /// Findings that the user accepted with `--accept`.
    pub accept: Vec<AcceptRule>,
    /// Builder for suggested kubectl commands, with the user's connection flags.
    pub kubectl: CommandBuilder,
    /// Whether to check the whole cluster rather than only GPUStack.
    pub whole_cluster: bool,
    /// The namespace that the user specified.
    pub namespace: Option<String>,
    /// The one namespace to which `whole_cluster` is limited.
    pub only: Option<String>,
    /// The only workloads whose next rollout is simulated. A proof that reads no other sets this.
    pub rollouts_of: Option<Vec<WorkloadKey>>,
    pub advice: AdviceLevel,
}

/// How much advice the output has. The search for it takes longer than the rest of an answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AdviceLevel {
    /// Only verdicts, names or metrics.
    None,
    /// The cures and plans of a page.
    Page,
    /// Also the fields that only JSON and YAML have.
    #[default]
    Document,
}

impl ViewOptions {
    pub(crate) fn shows_advice(&self) -> bool {
        self.advice != AdviceLevel::None
    }

    /// Returns whether `only` leaves the namespace in the result.
    pub fn includes_namespace(&self, namespace: &str) -> bool {
        self.only.as_deref().is_none_or(|only| only == namespace)
    }
}

/// Returns a gap if no install was found and Deployments could not be listed, because GPUStack may
/// then be installed with none of its components checked. `what` is the subject of the view.
pub(crate) fn install_lookup_gap(
    what: &str,
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
) -> Option<Gap> {
    let missing = snapshot.deployments.all().err().filter(|_| install.is_none())?;
    Some(Gap::unread(what, &missing).decisive())
}

/// Builds the informational finding for a cluster without GPUStack.
pub(crate) fn install_not_found() -> Finding {
    new_finding(
        Code::InstallNotFound,
        Severity::Info,
        Certainty::Certain,
        object_ref("Release", "", "gpustack-operator"),
        "GPUStack is not installed: checked as an ordinary Kubernetes cluster",
    )
    .with_evidence(vec!["no Deployment carries the labels of the operator chart".to_owned()])
    .with_consequence("nothing is said about GPUStack's components")
    .with_remedy(Remedy::new("if it is installed, name it with --release and -n"))
}

/// A group of gaps with the same cause, reported once however many checks it affects.
#[derive(Clone, Debug)]
pub struct GapGroup {
    /// A representative gap of the group.
    gap: Gap,
    /// The group's entry in the document.
    entry: NotAssessed,
    /// The checks that lack it.
    checks: Vec<String>,
}

impl GapGroup {
    /// Groups gaps by the list that was not read, or else by reason. Setting `all_decisive` marks
    /// every group as affecting the verdict, for when optimistic and pessimistic assumptions give
    /// different verdicts.
    pub(crate) fn group_by_cause(gaps: &BTreeSet<Gap>, all_decisive: bool) -> Vec<Self> {
        let mut groups: Vec<Vec<&Gap>> = Vec::new();
        for gap in gaps {
            match groups
                .iter_mut()
                .find(|group| group.first().is_some_and(|one| gaps_have_same_cause(one, gap)))
            {
                Some(group) => group.push(gap),
                None => groups.push(vec![gap]),
            }
        }
        let mut merged: Vec<Self> =
            groups.into_iter().filter_map(|group| Self::from_group(&group, all_decisive)).collect();
        merged.sort_by(|a, b| a.entry.cmp(&b.entry));
        merged
    }

    fn from_group(group: &[&Gap], all_decisive: bool) -> Option<Self> {
        let mut gap = (*group.first()?).clone();
        let same = |other: &&Gap| other.missing == gap.missing;
        if !group.iter().all(same)
            && let Some(missing) = &mut gap.missing
        {
            missing.scope = Scope::Cluster;
        }
        let mut what: Vec<String> = group.iter().map(|gap| gap.what.clone()).collect();
        what.dedup();
        let why = match (&gap.missing, group) {
            (_, [one]) => one.why.clone(),
            (Some(missing), _) => missing.to_string(),
            (None, _) => gap.why.clone(),
        };
        let entry = NotAssessed {
            what: abbreviated_list(&what, MAX_LISTED_NAMES),
            why,
            affects_verdict: all_decisive || group.iter().any(|gap| gap.decisive),
            missing_right: gap.missing.as_ref().and_then(missing_permission),
            absent_kind: gap
                .missing
                .as_ref()
                .filter(|missing| missing.reason.is_about_files())
                .map(|missing| missing.kind.info().kind),
        };
        Some(Self { gap, entry, checks: what })
    }

    fn is_about_files(&self) -> bool {
        self.gap.missing.as_ref().is_some_and(|missing| missing.reason.is_about_files())
    }

    /// Returns the document entries of these groups.
    pub fn entries(groups: &[Self]) -> Vec<NotAssessed> {
        groups.iter().map(|group| group.entry.clone()).collect()
    }

    /// Returns the conditions under which none of the gaps changes the verdict.
    pub fn conditions(groups: &[Self], evicted: &str) -> Vec<String> {
        let mut conditions: Vec<String> = Vec::new();
        for group in groups.iter().filter(|group| group.entry.affects_verdict) {
            let condition = group.gap.describe_when_harmless(evicted);
            if !conditions.contains(&condition) {
                conditions.push(condition);
            }
        }
        conditions
    }
}

/// Returns whether two gaps have the same cause: the same unread list, or the same reason.
fn gaps_have_same_cause(one: &Gap, other: &Gap) -> bool {
    let namespace = |missing: &NotRead| match &missing.scope {
        Scope::Namespace(namespace) => Some(namespace.clone()),
        Scope::Cluster | Scope::Node(_) => None,
    };
    match (&one.missing, &other.missing) {
        (Some(one), Some(other)) => {
            one.kind == other.kind
                && one.reason == other.reason
                && namespace(one) == namespace(other)
        }
        (None, None) => one.why == other.why && one.pod == other.pod,
        _ => false,
    }
}

/// Concludes a result that does not depend on assumptions.
pub(crate) fn finalize_findings(
    mut findings: Vec<Finding>,
    gaps: &BTreeSet<Gap>,
    about: &ObjectRef,
    request: &ViewOptions,
) -> Conclusion {
    sort_findings(&mut findings);
    let alternatives = Alternatives::new(vec![findings], &request.accept);
    alternatives.conclude(gaps, about, "a workload", &request.kubectl)
}

/// Assembles a view's document from its rows, findings and gaps.
pub(crate) fn build_view<T>(
    header: Header,
    rows: T,
    mut findings: Vec<Finding>,
    gaps: &BTreeSet<Gap>,
    about: &ObjectRef,
    request: &ViewOptions,
) -> View<T> {
    findings.retain(|it| {
        it.object.namespace.as_deref().is_none_or(|it| request.includes_namespace(it))
    });
    let Conclusion { findings, not_assessed, provided } =
        finalize_findings(findings, gaps, about, request);
    View {
        header: Header { provided, ..header },
        risks: Vec::new(),
        findings,
        rows,
        not_assessed,
        is_filtered: false,
    }
}

/// Builds the header that every document starts with.
pub(crate) fn build_header(
    kind: &'static str,
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
) -> Header {
    Header {
        api_version: API_VERSION,
        kind,
        tool_version: env!("CARGO_PKG_VERSION"),
        cluster: ClusterInfo {
            context: snapshot.context.clone(),
            server: snapshot.server.clone(),
            server_version: snapshot
                .server_version
                .as_ref()
                .map(|version| version.git_version.clone()),
        },
        source: if snapshot.source == SnapshotSource::Live { "live" } else { "files" },
        observed_at: snapshot.observed_at.map(|time| time.to_string()),
        install: install.map(|install| InstallInfo {
            release: install.release.to_owned(),
            namespace: install.namespace.to_owned(),
            chart_version: install.chart_version.clone(),
        }),
        assumed: snapshot
            .assumptions
            .iter()
            .cloned()
            .chain(newer_server_assumption(snapshot))
            .collect(),
        broken_now: Vec::new(),
        other_dead_nodes: None,
        still_starting: Vec::new(),
        provided: None,
    }
}

/// Returns the assumption that a server newer than any tested version behaves like the newest one.
fn newer_server_assumption(snapshot: &Snapshot) -> Option<Assumption> {
    let newer = versions::newer_than_tested(snapshot)?;
    Some(Assumption {
        what: format!(
            "that {newer} keeps the rules of Kubernetes 1.{}",
            versions::NEWEST_TESTED_MINOR
        ),
        why: "no newer version was tested".to_owned(),
        basis: AssumptionBasis::Unread,
    })
}

/// Returns the RBAC permission that was missing, if listing was forbidden.
pub(crate) fn missing_permission(missing: &NotRead) -> Option<MissingPermission> {
    if missing.reason != NotReadReason::Forbidden {
        return None;
    }
    let info = missing.kind.info();
    Some(MissingPermission {
        verb: "list".to_owned(),
        group: info.group.to_owned(),
        resource: info.plural.to_owned(),
        namespace: match &missing.scope {
            Scope::Namespace(namespace) => Some(namespace.clone()),
            Scope::Cluster | Scope::Node(_) => None,
        },
    })
}

/// Builds the `not-assessed` findings for the gaps that affect the verdict.
pub(crate) fn not_assessed_findings(
    groups: &[GapGroup],
    about: &ObjectRef,
    kubectl: &CommandBuilder,
) -> Vec<Finding> {
    let decisive = groups.iter().filter(|group| group.entry.affects_verdict);
    let (absent, others): (Vec<&GapGroup>, Vec<&GapGroup>) =
        decisive.partition(|group| group.is_about_files());

    let captured =
        (!absent.is_empty()).then(|| incomplete_capture_finding(&absent, about, kubectl));
    let others = others.into_iter().map(|group| gap_finding(group, about, kubectl));
    captured.into_iter().chain(others).collect()
}

/// Builds a single finding for everything missing from the input files, because one new snapshot
/// supplies all of it.
fn incomplete_capture_finding(
    groups: &[&GapGroup],
    about: &ObjectRef,
    kubectl: &CommandBuilder,
) -> Finding {
    let absent: Vec<&NotAssessed> = groups.iter().map(|group| &group.entry).collect();
    // One check can lack several lists, so name each check only once.
    let mut seen = BTreeSet::new();
    let checks = groups.iter().flat_map(|group| &group.checks);
    let what: Vec<String> = checks.filter(|check| seen.insert(*check)).cloned().collect();
    let mut finding = new_finding(
        Code::NotAssessed,
        Severity::Unknown,
        Certainty::Possible,
        about.clone(),
        format!("the files do not show {}", abbreviated_list(&what, 3)),
    )
    .with_statement(Statement {
        why: describe_absent_kinds(&absent),
        ..Statement::new("the input is incomplete, so risks may be missing from this answer")
    })
    .with_evidence(absent.iter().map(|entry| format!("{}: {}", entry.what, entry.why)).collect())
    .with_consequence("what is missing could change the verdict");

    finding.is_about_unread_lists = true;
    let capture = "capture the missing objects, then check again";
    finding.remedy.text = match kinds_that_may_not_exist(groups) {
        Some(kinds) => {
            format!(
                "if the cluster has no {kinds}, and the files lack nothing else, add --complete. Otherwise {capture}"
            )
        }
        None => capture.to_owned(),
    };
    finding.remedy.command =
        Some(kubectl.script(repair::shell(kubectl.command_to_rerun_on_snapshot())));
    finding
}

/// Names the missing kinds if `--complete` would count all of them as empty.
fn kinds_that_may_not_exist(groups: &[&GapGroup]) -> Option<String> {
    let mut kinds = BTreeSet::new();
    for missing in groups.iter().filter_map(|group| group.gap.missing.as_ref()) {
        // Without nodes or pods there is nothing to ask about.
        if missing.reason != NotReadReason::NotInFiles
            || matches!(missing.kind, Kind::Node | Kind::Pod)
        {
            return None;
        }
        kinds.insert(missing.kind);
    }
    let names = kinds.into_iter().map(|kind| match kind {
        Kind::PodDisruptionBudget => "PDBs",
        kind => kind.info().plural,
    });
    Some(Vec::from_iter(names).join(" or "))
}

/// Builds the finding for a gap that is not caused by incomplete input files.
fn gap_finding(group: &GapGroup, about: &ObjectRef, kubectl: &CommandBuilder) -> Finding {
    let GapGroup { gap, entry, .. } = group;
    let mut finding = new_finding(
        Code::NotAssessed,
        Severity::Unknown,
        Certainty::Possible,
        about.clone(),
        format!("could not check {}", entry.what),
    )
    .with_evidence(vec![entry.why.clone()])
    .with_consequence("what was not checked could change the verdict");
    finding.is_about_unread_lists = gap.missing.is_some();
    finding.remedy.text = match &entry.missing_right {
        Some(right) => format!(
            "ask for permission to {} {}{}{}, or pass the objects with -f",
            right.verb,
            right.resource,
            if right.group.is_empty() { String::new() } else { format!(".{}", right.group) },
            right
                .namespace
                .as_ref()
                .map(|namespace| format!(" in {namespace}"))
                .unwrap_or_default()
        ),
        None if gap.missing.is_some() => "run the check again when the cluster answers".to_owned(),
        None if gap.resolved_by_dry_run => "ask the API server with a dry run".to_owned(),
        None => gap.step.clone().unwrap_or_else(|| format!("check by hand {}", gap.what)),
    };
    if gap.resolved_by_dry_run {
        finding.remedy.command =
            Some(kubectl.script(repair::shell(kubectl.command_to_rerun_with_dry_run(&about.name))));
        return finding;
    }
    finding.remedy.command = entry.missing_right.as_ref().map(|right| {
        let resource = if right.group.is_empty() {
            right.resource.clone()
        } else {
            format!("{}.{}", right.resource, right.group)
        };
        let mut words = vec!["auth".to_owned(), "can-i".to_owned(), right.verb.clone(), resource];
        match &right.namespace {
            Some(namespace) => words.extend(["-n".to_owned(), namespace.clone()]),
            None => words.push("-A".to_owned()),
        }
        kubectl.read_only_script(words)
    });
    if let Some((namespace, name)) = &gap.pod {
        finding.remedy.text = format!("check again when pod {name} is scheduled or deleted");
        finding.remedy.command =
            Some(kubectl.read_only_script(["get", "pod", name, "-n", namespace, "-o", "wide"]));
    }
    finding
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_objects_are_captured_with_a_snapshot_that_overwrites_no_file() {
        let missing =
            NotRead { kind: Kind::Pod, scope: Scope::Cluster, reason: NotReadReason::NotInFiles };
        let groups = GapGroup::group_by_cause(
            &BTreeSet::from([Gap::unread("something", &missing).decisive()]),
            false,
        );
        let kubectl = CommandBuilder::new(vec!["--context=prod".to_owned()])
            .with_invocation(["pdb".to_owned()]);
        let findings =
            not_assessed_findings(&groups, &object_ref("Namespace", "", "default"), &kubectl);
        assert_eq!(
            findings[0].remedy.command.as_deref(),
            Some("kubectl gpustack-ha snapshot --context=prod | kubectl gpustack-ha pdb -f -")
        );
    }
}
