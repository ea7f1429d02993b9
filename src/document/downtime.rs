//! Outages caused by a drain, and how long they last.

use std::cmp::Reverse;

use serde::{Serialize, Serializer};

use crate::document::drained_by::{DrainedBy, NODE_PLACEHOLDER};
use crate::document::harm::{Harm, HarmClass};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, pluralize, singular_or_plural,
};
use crate::document::preflight::{CountRange, WorkloadLoss, name_with_role};
use crate::document::seconds::DurationRange;
use crate::kubernetes::workloads::WorkloadKey;

/// The end of an outage that needs no action.
pub(crate) const UNTIL_REPLACED: &str = "until a replacement is Ready";

/// The length of an outage, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutageLength {
    /// Until a replacement runs on another node.
    UntilReplaced,
    /// Until the node is schedulable again.
    UntilUncordoned,
    /// Until a person fixes it, if that is possible at all.
    Permanent,
}

/// The kind of an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutageKind {
    /// The API server rejects requests that it should admit or answer.
    RequestsFail,
    /// A workload has no Ready pod.
    NoReadyPod,
    /// A workload has no Ready pod in some runs.
    MayHaveNoReadyPod,
    /// A StatefulSet is left without a majority of its pods, against its PDB.
    MayLoseQuorum,
    /// A model is unavailable.
    ModelUnavailable,
    /// A webhook or an API has no ready endpoint, because the workload behind it is down.
    NoEndpoint,
    /// A pod is not recreated.
    Lost,
    /// A pod may not be recreated.
    MayBeLost,
    /// A pod is deleted before it finishes its work.
    Interrupted,
    /// A pod stays Terminating, and kubectl does not wait for it.
    StaysTerminating,
    /// Several pods stay Terminating.
    StayTerminating,
}

impl OutageKind {
    const fn verb_phrase(self, count: usize) -> &'static str {
        match self {
            Self::RequestsFail => "fails",
            Self::NoReadyPod => singular_or_plural(count, "has no Ready pod", "have no Ready pod"),
            Self::MayHaveNoReadyPod => "may have no Ready pod",
            Self::MayLoseQuorum => {
                singular_or_plural(count, "may lose its quorum", "may lose their quorum")
            }
            Self::ModelUnavailable => singular_or_plural(count, "does not answer", "do not answer"),
            Self::NoEndpoint => {
                singular_or_plural(count, "has no ready endpoint", "have no ready endpoint")
            }
            Self::Lost => {
                singular_or_plural(count, "is deleted permanently", "are deleted permanently")
            }
            Self::MayBeLost => "may not be recreated",
            Self::Interrupted => singular_or_plural(count, "is interrupted", "are interrupted"),
            Self::StaysTerminating => "stays Terminating",
            Self::StayTerminating => "stay Terminating",
        }
    }
}

/// The object that an outage affects. It is displayed in full, such as `deployment web (app)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutageSubject {
    Workload {
        key: WorkloadKey,
        role: Option<String>,
    },
    /// A model that GPUStack serves.
    Model(String),
    Pod {
        namespace: String,
        name: String,
    },
    /// Anything else, such as a webhook, described in full and in short.
    Other {
        full: String,
        short: String,
    },
}

impl OutageSubject {
    /// Returns the name for a sentence, without kind or namespace.
    pub(crate) fn name(&self) -> String {
        match self {
            Self::Workload { key, role } => name_with_role(&key.name, role.as_deref()),
            Self::Model(name) => format!("model {name}"),
            Self::Pod { name, .. } => format!("pod {name}"),
            Self::Other { short, .. } => short.clone(),
        }
    }

    /// Returns its name, or its full description if another of the outages has that name, too.
    pub(crate) fn name_among<'a>(&self, all: impl IntoIterator<Item = &'a Downtime>) -> String {
        let name = self.name();
        let has_twin =
            all.into_iter().any(|other| other.subject != *self && other.subject.name() == name);
        if has_twin { self.to_string() } else { name }
    }

    pub(crate) fn workload(&self) -> Option<&WorkloadKey> {
        if let Self::Workload { key, .. } = self { Some(key) } else { None }
    }

    /// Returns the value of `--expect-down` that permits the outage.
    pub(crate) fn flag_value(&self) -> String {
        match self.workload() {
            Some(key) => format!("{}/{}", key.namespace, key.name),
            None => self.name(),
        }
    }
}

impl std::fmt::Display for OutageSubject {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Workload { key, role } => {
                let workload =
                    format!("{} {} ({})", key.kind.to_lowercase(), key.name, key.namespace);
                formatter.write_str(&name_with_role(&workload, role.as_deref()))
            }
            Self::Model(name) => write!(formatter, "model {name}"),
            Self::Pod { namespace, name } => write!(formatter, "pod {name} ({namespace})"),
            Self::Other { full, .. } => formatter.write_str(full),
        }
    }
}

/// Lists of outages are printed in alphabetical order.
impl Ord for OutageSubject {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.to_string().cmp(&other.to_string())
    }
}

impl PartialOrd for OutageSubject {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

/// An outage. It is serialized as a sentence.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Downtime {
    /// How long the outage lasts.
    pub length: OutageLength,
    pub subject: OutageSubject,
    /// The effect on the object.
    pub kind: OutageKind,
    /// The end of the outage, such as `until a replacement is Ready`; may be empty.
    pub until: String,
    /// The harm, with the estimated duration if there is one.
    pub harm: Harm,
}

impl Downtime {
    /// Builds a downtime whose harm follows from its kind and its length.
    pub fn new(
        subject: OutageSubject,
        kind: OutageKind,
        length: OutageLength,
        until: String,
    ) -> Self {
        let class = match (kind, length) {
            (OutageKind::Lost | OutageKind::MayBeLost, _) => HarmClass::NeedsAction,
            (OutageKind::StaysTerminating | OutageKind::StayTerminating, _) => HarmClass::Degraded,
            (OutageKind::RequestsFail, OutageLength::UntilReplaced) => HarmClass::Dependency,
            (OutageKind::RequestsFail, _) => HarmClass::Cascade,
            (_, OutageLength::UntilUncordoned | OutageLength::Permanent) => HarmClass::NeedsAction,
            (OutageKind::NoEndpoint, _) => HarmClass::Extension,
            _ => HarmClass::Outage,
        };
        Self { length, subject, kind, until, harm: Harm { class, downtime: None } }
    }

    /// Returns the sort key for its harm. The greater key is the worse.
    pub fn rank(&self) -> impl Ord + use<> {
        // Failing requests rank first, because they affect every team. Otherwise a workload ranks
        // before the webhook or API that it serves.
        let (class, is_certain, harm) = self.harm.rank(self.kind != OutageKind::MayHaveNoReadyPod);
        (
            class,
            self.kind == OutageKind::RequestsFail,
            !self.follows_from_workload_outage(),
            is_certain,
            self.length,
            harm,
        )
    }

    /// Builds the outage of a workload that kubectl leaves without a Ready pod.
    pub(crate) fn from_loss(loss: &WorkloadLoss) -> Self {
        Self::from_loss_during_drainer_run(DrainedBy::KUBECTL, loss)
    }

    /// Builds the outage of a workload that a drainer leaves without a Ready pod.
    pub(crate) fn from_loss_during_drainer_run(by: DrainedBy, loss: &WorkloadLoss) -> Self {
        let until_back = by.describe_wait_for_nodes(NODE_PLACEHOLDER);
        let (length, until) = match loss.after {
            CountRange { most: 0, .. } if loss.after_uncordon.most == 0 => {
                (OutageLength::Permanent, by.describe_wait_without_return(NODE_PLACEHOLDER))
            }
            CountRange { least: 0, .. } if loss.gated => {
                (OutageLength::UntilUncordoned, "until Kueue admits a replacement".to_owned())
            }
            CountRange { least: 0, most: 1.. }
                if loss.always_down && loss.after_uncordon.least == 0 =>
            {
                (
                    OutageLength::UntilUncordoned,
                    "until a replacement is Ready, at worst permanently".to_owned(),
                )
            }
            CountRange { least: 0, .. } if loss.after_uncordon.least == 0 => {
                (OutageLength::UntilUncordoned, format!("{until_back}, or even longer"))
            }
            CountRange { least: 0, most: 1.. } if loss.always_down => (
                OutageLength::UntilUncordoned,
                format!("until a replacement is Ready, at worst {until_back}"),
            ),
            CountRange { least: 0, .. } => (OutageLength::UntilUncordoned, until_back),
            _ => match loss.impact.ready_precondition {
                Some(once) => (OutageLength::UntilReplaced, format!("until {once}")),
                None => (OutageLength::UntilReplaced, UNTIL_REPLACED.to_owned()),
            },
        };
        Self {
            length,
            subject: OutageSubject::Workload { key: loss.key(), role: loss.role.clone() },
            kind: match (loss.always_down, loss.has_groups) {
                (true, true) => OutageKind::ModelUnavailable,
                (true, false) => OutageKind::NoReadyPod,
                (false, _) => OutageKind::MayHaveNoReadyPod,
            },
            until,
            harm: Harm {
                downtime: loss.harm().downtime.filter(|_| !loss.serves_much_later()),
                ..loss.harm()
            },
        }
    }

    /// Builds the outage of a pod that is not, or may not be, recreated.
    pub(crate) fn lost_pod((namespace, name): (&str, &str), kind: OutageKind) -> Self {
        let subject = OutageSubject::Pod { namespace: namespace.to_owned(), name: name.to_owned() };
        Self::new(subject, kind, OutageLength::Permanent, String::new())
    }

    /// Builds the outage of pods that kubectl leaves Terminating.
    pub fn left_terminating(subject: String, pods: usize) -> Self {
        let kind =
            if pods == 1 { OutageKind::StaysTerminating } else { OutageKind::StayTerminating };
        let subject = OutageSubject::Other { full: subject, short: pluralize(pods, "pod") };
        Self::new(subject, kind, OutageLength::UntilUncordoned, String::new())
    }

    /// Returns whether this outage is a consequence of a workload's outage.
    pub(crate) fn follows_from_workload_outage(&self) -> bool {
        self.kind == OutageKind::NoEndpoint
    }

    /// Returns whether a webhook or an API fails permanently, which no drain justifies.
    pub(crate) fn breaks_api_permanently(&self) -> bool {
        self.length == OutageLength::Permanent
            && matches!(self.kind, OutageKind::RequestsFail | OutageKind::NoEndpoint)
    }

    /// Builds the outage of a pod that is deleted before it finishes its work.
    pub(crate) fn interrupted_pod(name: String) -> Self {
        Self::new(
            OutageSubject::Other { full: name.clone(), short: name },
            OutageKind::Interrupted,
            OutageLength::UntilReplaced,
            String::new(),
        )
    }

    /// Builds the downtime of a Job that a plan suspends, which deletes its pods.
    pub(crate) fn suspended_job((namespace, name): &(String, String)) -> Self {
        let subject = OutageSubject::Other {
            full: format!("job {name} ({namespace})"),
            short: format!("Job {name}"),
        };
        Self::new(subject, OutageKind::Interrupted, OutageLength::UntilReplaced, String::new())
    }
}

impl std::fmt::Display for Downtime {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{} {}", self.subject, self.kind.verb_phrase(1))?;
        if !self.until.is_empty() {
            write!(formatter, " {}", self.until)?;
        }
        self.harm
            .downtime
            .iter()
            .try_for_each(|seconds| write!(formatter, " ({})", seconds.format_long()))
    }
}

impl Serialize for Downtime {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Returns the downtimes, worst first.
pub(crate) fn sorted_by_harm<'a>(all: impl IntoIterator<Item = &'a Downtime>) -> Vec<&'a Downtime> {
    let mut all = Vec::from_iter(all);
    all.sort_by_key(|down| Reverse(down.rank()));
    all
}

/// Describes the outages, worst first, with one clause for all of the same kind and length.
pub(crate) fn describe_grouped_outages<'a>(
    all: impl IntoIterator<Item = &'a Downtime>,
) -> Vec<String> {
    let mut groups: Vec<Vec<&Downtime>> = Vec::new();
    for down in sorted_by_harm(all) {
        match groups
            .iter_mut()
            .find(|group| (group[0].kind, &group[0].until) == (down.kind, &down.until))
        {
            Some(group) => group.push(down),
            None => groups.push(vec![down]),
        }
    }
    let (shown, rest) = groups.split_at(groups.len().min(MAX_LISTED_NAMES));
    let mut previous_until = "";
    let mut clauses = Vec::new();
    for group in shown {
        let Downtime { kind, until, length, .. } = group[0];
        let duration = describe_common_duration(group);
        let names = unique_names(group, duration.is_none());
        let subjects = match kind {
            OutageKind::NoEndpoint if names.len() > 1 => {
                format!("{} webhooks or APIs", names.len())
            }
            _ => abbreviated_sentence_list(&names, MAX_LISTED_NAMES),
        };
        let when = match duration {
            Some(duration) => format!("for {duration}"),
            None if until == previous_until
                && *length != OutageLength::Permanent
                && !until.is_empty() =>
            {
                "until then".to_owned()
            }
            None => until.clone(),
        };
        clauses.push(
            format!("{subjects} {} {when}", kind.verb_phrase(names.len())).trim_end().to_owned(),
        );
        previous_until = until;
    }
    clauses
        .extend((!rest.is_empty()).then(|| format!("-o wide shows {} more", rest.concat().len())));
    clauses
}

/// Returns the duration in words, if it is known and about the same for the whole group.
fn describe_common_duration(group: &[&Downtime]) -> Option<String> {
    let all: Vec<DurationRange> =
        group.iter().map(|down| down.harm.downtime).collect::<Option<_>>()?;
    let (shortest, longest) = (all.iter().min()?, all.iter().max()?);
    let is_similar = longest.most - shortest.most <= (longest.most / 5).max(5);
    all.iter()
        .copied()
        .reduce(DurationRange::union)
        .filter(|_| is_similar)
        .map(DurationRange::format_long)
}

/// Returns each name once; in full where two have the same name.
fn unique_names(all: &[&Downtime], with_durations: bool) -> Vec<String> {
    let mut named: Vec<(String, Option<String>)> = Vec::new();
    for down in all {
        let name = if down.kind == OutageKind::RequestsFail {
            down.subject.name()
        } else {
            down.subject.name_among(all.iter().copied())
        };
        if named.iter().all(|(known, _)| *known != name) {
            let length = match down.harm.downtime {
                None if down.harm.class == HarmClass::Platform && all.len() > 1 => {
                    Some("minutes".to_owned())
                }
                seconds => seconds.map(DurationRange::format_short),
            };
            named.push((name, length.filter(|_| with_durations)));
        }
    }
    let names = named.into_iter().map(|(name, length)| match length {
        Some(length) => format!("{name} ({length})"),
        None => name,
    });
    names.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outage(name: &str, kind: OutageKind, length: OutageLength, until: &str) -> Downtime {
        let (subject, name) = (format!("thing {name}"), name.to_owned());
        Downtime::new(
            OutageSubject::Other { full: subject, short: name },
            kind,
            length,
            until.to_owned(),
        )
    }

    fn outage_lasting(name: &str, seconds: Option<u32>) -> Downtime {
        let mut down =
            outage(name, OutageKind::NoReadyPod, OutageLength::UntilReplaced, UNTIL_REPLACED);
        down.harm.downtime = seconds.map(DurationRange::exactly);
        down
    }

    #[test]
    fn durations_are_shown_and_the_longest_comes_first() {
        let [web, api, chat] = [("web", 10), ("api", 11), ("chat", 660)]
            .map(|(name, seconds)| outage_lasting(name, Some(seconds)));
        let unknown = outage_lasting("db", None);
        assert_eq!(
            describe_grouped_outages([&web, &api]),
            ["api and web have no Ready pod for about 10 s"]
        );
        assert_eq!(
            describe_grouped_outages([&web, &unknown, &chat]),
            ["chat (~11m), db and web (~10s) have no Ready pod until a replacement is Ready"]
        );
    }

    #[test]
    fn describes_outages_and_their_ends() {
        let web = outage(
            "web",
            OutageKind::NoReadyPod,
            OutageLength::UntilUncordoned,
            "until the uncordon",
        );
        let api = outage(
            "api",
            OutageKind::NoReadyPod,
            OutageLength::UntilReplaced,
            "until another is Ready",
        );
        let pods = outage(
            "pod creation",
            OutageKind::RequestsFail,
            OutageLength::UntilUncordoned,
            "until the uncordon",
        );
        let hook = outage(
            "webhook",
            OutageKind::NoEndpoint,
            OutageLength::UntilUncordoned,
            "until the uncordon",
        );
        let db = outage(
            "db",
            OutageKind::NoReadyPod,
            OutageLength::UntilUncordoned,
            "until the uncordon",
        );
        let tool = outage("tool", OutageKind::Lost, OutageLength::Permanent, "");
        for (all, expected) in [
            (vec![], ""),
            (vec![&web, &db], "web and db have no Ready pod until the uncordon"),
            (
                vec![&hook, &web],
                "web has no Ready pod until the uncordon|webhook has no ready endpoint until then",
            ),
            (
                vec![&api, &tool],
                "tool is deleted permanently|api has no Ready pod until another is Ready",
            ),
            (
                vec![&api, &web, &tool, &pods],
                "pod creation fails until the uncordon|tool is deleted permanently|\
                    web has no Ready pod until the uncordon|-o wide shows 1 more",
            ),
        ] {
            assert_eq!(describe_grouped_outages(all).join("|"), expected);
        }
    }
}
