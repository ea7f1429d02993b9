//! Parts shared by all result documents: the header, accepted findings, and the checks that were
//! not assessed.

use std::collections::BTreeSet;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Assumed, NotRead, Reason, Scope, Snapshot, Source};
use crate::document::accepted::Accepted;
use crate::document::codes::Code;
use crate::document::finding::{
    Certainty, Finding, MissingRight, NotAssessed, ObjectRef, Remedy, Severity, Verdict,
};
use crate::document::gap::Gap;
use crate::document::header::{API_VERSION, ClusterInfo, Header, InstallInfo};
use crate::document::kubectl::Kubectl;
use crate::document::provided::Provided;
use crate::document::view::View;
use crate::document::words::{NAMED, some_of};
use crate::gpustack::install::Install;
use crate::kubernetes::versions;

use super::{finding, object};

/// Options shared by the read-only views, such as `placement` and `pdb`.
#[derive(Clone, Debug)]
pub struct Request {
    /// Findings that the user accepted with `--accept`.
    pub accept: Vec<Accepted>,
    /// Builder for suggested kubectl commands, with the user's connection flags.
    pub kubectl: Kubectl,
    /// Whether to check the whole cluster rather than only GPUStack.
    pub all: bool,
    /// The namespace that the user specified.
    pub namespace: Option<String>,
    /// The one namespace to which `all` is limited.
    pub only: Option<String>,
}

impl Request {
    /// Returns whether `only` leaves the namespace in the result.
    pub fn shows(&self, namespace: &str) -> bool {
        self.only.as_deref().is_none_or(|only| only == namespace)
    }
}

/// Returns a gap if no install was found and Deployments could not be listed, because GPUStack may
/// then be installed with none of its components checked.
pub fn no_install(snapshot: &Snapshot, install: Option<&Install<'_>>) -> Option<Gap> {
    let missing = snapshot.deployments.all().err().filter(|_| install.is_none())?;
    Some(Gap::unread("which components of GPUStack there are", &missing).decisive())
}

/// Builds the informational finding for a cluster without GPUStack.
pub fn install_not_found() -> Finding {
    finding(
        Code::InstallNotFound,
        Severity::Info,
        Certainty::Certain,
        object("Release", "", "gpustack-operator"),
        "GPUStack is not installed: checked as an ordinary Kubernetes cluster",
    )
    .shown_by(vec!["no Deployment carries the labels of the operator chart".to_owned()])
    .so("nothing is said about GPUStack's components")
    .fix(Remedy::new("if it is installed, name it with --release and -n"))
}

/// A group of gaps with the same cause, reported once however many checks it affects.
#[derive(Clone, Debug)]
pub struct Told {
    /// A representative gap of the group.
    gap: Gap,
    /// The group's entry in the document.
    entry: NotAssessed,
}

impl Told {
    /// Groups gaps by the list that was not read, or else by reason. Setting `all` marks every
    /// group as affecting the verdict, for when optimistic and pessimistic assumptions give
    /// different verdicts.
    pub fn of(gaps: &BTreeSet<Gap>, all: bool) -> Vec<Self> {
        let mut groups: Vec<Vec<&Gap>> = Vec::new();
        for gap in gaps {
            match groups.iter_mut().find(|group| group.first().is_some_and(|one| alike(one, gap))) {
                Some(group) => group.push(gap),
                None => groups.push(vec![gap]),
            }
        }
        let mut told: Vec<Self> =
            groups.into_iter().filter_map(|group| Self::once(&group, all)).collect();
        told.sort_by(|a, b| a.entry.cmp(&b.entry));
        told
    }

    fn once(group: &[&Gap], all: bool) -> Option<Self> {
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
            what: some_of(&what, NAMED),
            why,
            affects_verdict: all || group.iter().any(|gap| gap.decisive),
            missing_right: gap.missing.as_ref().and_then(missing_right),
        };
        Some(Self { gap, entry })
    }

    fn is_about_files(&self) -> bool {
        self.gap.missing.as_ref().is_some_and(|missing| missing.reason.is_about_files())
    }

    /// Returns the document entries of these groups.
    pub fn entries(told: &[Self]) -> Vec<NotAssessed> {
        told.iter().map(|told| told.entry.clone()).collect()
    }

    /// Returns the conditions under which none of the gaps changes the verdict.
    pub fn conditions(told: &[Self], evicted: &str) -> Vec<String> {
        let mut what: Vec<String> = Vec::new();
        for told in told.iter().filter(|told| told.entry.affects_verdict) {
            let condition = told.gap.condition(evicted);
            if !what.contains(&condition) {
                what.push(condition);
            }
        }
        what
    }
}

/// Returns whether two gaps have the same cause: the same unread list, or the same reason.
fn alike(one: &Gap, other: &Gap) -> bool {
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

/// Adds `not-assessed` findings, marks accepted findings and sorts worst first. Also returns the
/// not-assessed entries and, if the verdict is unknown, the verdict that holds if they are
/// harmless.
pub fn conclude(
    mut findings: Vec<Finding>,
    gaps: &BTreeSet<Gap>,
    about: &ObjectRef,
    request: &Request,
) -> (Vec<Finding>, Vec<NotAssessed>, Option<Provided>) {
    let told = Told::of(gaps, false);
    findings.extend(unknowns(&told, about, &request.kubectl));
    for finding in &mut findings {
        finding.accepted = request.accept.iter().any(|accepted| accepted.covers(finding));
    }
    sort(&mut findings);
    let provided = Provided::new(Told::conditions(&told, "a workload"), &findings)
        .filter(|_| Verdict::of(&findings) == Verdict::Unknown);
    (findings, Told::entries(&told), provided)
}

/// Assembles a view's document from its rows, findings and gaps.
pub fn view<T>(
    header: Header,
    rows: T,
    mut findings: Vec<Finding>,
    gaps: &BTreeSet<Gap>,
    about: &ObjectRef,
    request: &Request,
) -> View<T> {
    findings.retain(|it| it.object.namespace.as_deref().is_none_or(|it| request.shows(it)));
    let (findings, not_assessed, provided) = conclude(findings, gaps, about, request);
    let (header, verdict) = (Header { provided, ..header }, Verdict::of(&findings));
    View { header, verdict, findings, rows, not_assessed }
}

/// Builds the header that every document starts with.
pub fn header(kind: &'static str, snapshot: &Snapshot, install: Option<&Install<'_>>) -> Header {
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
        source: if snapshot.source == Source::Live { "live" } else { "files" },
        observed_at: snapshot.observed_at.map(|time| time.to_string()),
        install: install.map(|install| InstallInfo {
            release: install.release.to_owned(),
            namespace: install.namespace.to_owned(),
            chart_version: install.chart_version.clone(),
        }),
        assumed: snapshot.assumed.iter().cloned().chain(newer_server(snapshot)).collect(),
        provided: None,
    }
}

/// Returns the assumption that a server newer than any tested version behaves like the newest one.
fn newer_server(snapshot: &Snapshot) -> Option<Assumed> {
    let newer = versions::newer_than_tested(snapshot)?;
    Some(Assumed {
        what: format!("that {newer} keeps the rules of Kubernetes 1.{}", versions::NEWEST),
        why: "no newer version was tested".to_owned(),
        given: false,
    })
}

/// Sorts findings worst first, then by code, object and node.
pub fn sort(findings: &mut [Finding]) {
    findings.sort_by(|a, b| {
        (b.severity, b.harm, a.code.as_str(), &a.object, &a.node).cmp(&(
            a.severity,
            a.harm,
            b.code.as_str(),
            &b.object,
            &b.node,
        ))
    });
}

/// Returns the RBAC permission that was missing, if listing was forbidden.
pub fn missing_right(missing: &NotRead) -> Option<MissingRight> {
    if missing.reason != Reason::Forbidden {
        return None;
    }
    let info = missing.kind.info();
    Some(MissingRight {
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
pub fn unknowns(told: &[Told], about: &ObjectRef, kubectl: &Kubectl) -> Vec<Finding> {
    let matters = told.iter().filter(|told| told.entry.affects_verdict);
    let (absent, others): (Vec<&Told>, Vec<&Told>) =
        matters.partition(|told| told.is_about_files());

    let captured = (!absent.is_empty()).then(|| to_capture(&absent, about, kubectl));
    let others = others.into_iter().map(|told| unknown(told, about, kubectl));
    captured.into_iter().chain(others).collect()
}

/// Builds a single finding for everything missing from the input files, because one new snapshot
/// supplies all of it.
fn to_capture(groups: &[&Told], about: &ObjectRef, kubectl: &Kubectl) -> Finding {
    let absent: Vec<&NotAssessed> = groups.iter().map(|told| &told.entry).collect();
    // One check can lack several lists, so name each check only once.
    let mut seen = BTreeSet::new();
    let what =
        Vec::from_iter(absent.iter().map(|it| &it.what).filter(|it| seen.insert(*it)).cloned());
    let mut item = finding(
        Code::NotAssessed,
        Severity::Unknown,
        Certainty::Possible,
        about.clone(),
        format!("the files do not show {}", some_of(&what, 3)),
    )
    .shown_by(absent.iter().map(|entry| format!("{}: {}", entry.what, entry.why)).collect())
    .so("what is missing could change the verdict");

    let capture = "capture the missing objects, then check again:";
    item.remedy.text = match kinds_that_may_not_exist(groups) {
        Some(kinds) => {
            format!("if the cluster has no {kinds}, add --complete. Otherwise {capture}")
        }
        None => capture.to_owned(),
    };
    item.remedy.command = Some(kubectl.repeat_on_snapshot());
    item
}

/// Names the missing kinds if `--complete` would count all of them as empty.
fn kinds_that_may_not_exist(groups: &[&Told]) -> Option<String> {
    let mut kinds = BTreeSet::new();
    for missing in groups.iter().filter_map(|told| told.gap.missing.as_ref()) {
        // Without nodes or pods there is nothing to ask about.
        if missing.reason != Reason::NotInFiles || matches!(missing.kind, Kind::Node | Kind::Pod) {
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
fn unknown(told: &Told, about: &ObjectRef, kubectl: &Kubectl) -> Finding {
    let Told { gap, entry } = told;
    let mut item = finding(
        Code::NotAssessed,
        Severity::Unknown,
        Certainty::Possible,
        about.clone(),
        format!("could not check {}", entry.what),
    )
    .shown_by(vec![entry.why.clone()])
    .so("what was not checked could change the verdict");
    item.remedy.text = match &entry.missing_right {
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
        None if gap.dry_run_tells => "ask the API server with a dry run:".to_owned(),
        None => format!("check by hand {}", gap.what),
    };
    if gap.dry_run_tells {
        item.remedy.command = Some(kubectl.dry_run(&about.name));
        return item;
    }
    item.remedy.command = entry.missing_right.as_ref().map(|right| {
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
        kubectl.line(words)
    });
    if let Some((namespace, name)) = &gap.pod {
        item.remedy.text = format!("check again when pod {name} is scheduled or deleted");
        item.remedy.command =
            Some(kubectl.line(["get", "pod", name, "-n", namespace, "-o", "wide"]));
    }
    item
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_objects_are_captured_with_a_snapshot_that_overwrites_no_file() {
        let missing =
            NotRead { kind: Kind::Pod, scope: Scope::Cluster, reason: Reason::NotInFiles };
        let told =
            Told::of(&BTreeSet::from([Gap::unread("something", &missing).decisive()]), false);
        let kubectl = Kubectl::new(vec!["--context=prod".to_owned()]).asking(["pdb".to_owned()]);
        let found = unknowns(&told, &object("Namespace", "", "default"), &kubectl);
        assert_eq!(
            found[0].remedy.command.as_deref(),
            Some("kubectl gpustack-ha snapshot --context=prod | kubectl gpustack-ha pdb -f -")
        );
    }
}
