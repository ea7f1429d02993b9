//! What goes down in a drain, and until when.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use serde::{Serialize, Serializer};

use crate::document::drained_by::{DrainedBy, THE_NODE};
use crate::document::finding::ObjectRef;
use crate::document::harm::{Harm, HarmClass};
use crate::document::preflight::{Span, WorkloadLoss, name_with_role};
use crate::document::seconds::Seconds;
use crate::document::words::{NAMED, agreeing, counted, some_in_words};

/// The end of an outage that needs no action.
pub const UNTIL_REPLACED: &str = "until a replacement is Ready";

/// For how long something is down, the shortest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Length {
    /// Until a replacement runs on another node.
    UntilReplaced,
    /// Until the node takes pods again.
    UntilUncordoned,
    /// Until somebody mends it, if that is possible at all.
    ForGood,
}

/// What becomes of something that goes down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// The API server rejects what it should admit or answer.
    Fails,
    /// A workload has no Ready pod.
    NoReadyPod,
    /// The same in some outcomes.
    MayHaveNoReadyPod,
    /// A StatefulSet is left without a majority of its pods, against its PDB.
    MayLoseQuorum,
    /// A model.
    NoAnswer,
    /// A webhook or an API that has no ready endpoint, as the workload behind it is down.
    NoEndpoint,
    /// A pod that nothing recreates.
    Lost,
    /// A pod that perhaps nothing recreates.
    MayBeLost,
    /// A pod whose work is cut short.
    Interrupted,
    /// A pod that kubectl does not wait for.
    StaysTerminating,
    /// Several of them.
    StayTerminating,
}

impl Fate {
    const fn said_of(self, count: usize) -> &'static str {
        match self {
            Self::Fails => "fails",
            Self::NoReadyPod => agreeing(count, "has no Ready pod", "have no Ready pod"),
            Self::MayHaveNoReadyPod => "may have no Ready pod",
            Self::MayLoseQuorum => agreeing(count, "may lose its quorum", "may lose their quorum"),
            Self::NoAnswer => agreeing(count, "does not answer", "do not answer"),
            Self::NoEndpoint => agreeing(count, "has no ready endpoint", "have no ready endpoint"),
            Self::Lost => agreeing(count, "is deleted permanently", "are deleted permanently"),
            Self::MayBeLost => "may not be recreated",
            Self::Interrupted => agreeing(count, "is interrupted", "are interrupted"),
            Self::StaysTerminating => "stays Terminating",
            Self::StayTerminating => "stay Terminating",
        }
    }
}

/// Something that goes down. In documents it is a sentence.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Downtime {
    /// For how long.
    pub length: Length,
    /// What it is, such as `deployment web (app)`.
    pub what: String,
    /// Its name alone.
    pub name: String,
    /// What becomes of it.
    pub fate: Fate,
    /// Until when, such as `until a replacement is Ready`; may be empty.
    pub until: String,
    /// The harm, with the estimated duration if there is one.
    pub harm: Harm,
}

impl Downtime {
    /// Builds a downtime whose harm follows from its fate and its length.
    pub fn new(what: String, name: String, fate: Fate, length: Length, until: String) -> Self {
        let class = match (fate, length) {
            (Fate::Lost | Fate::MayBeLost, _) => HarmClass::DataLoss,
            (Fate::StaysTerminating | Fate::StayTerminating, _) => HarmClass::Degraded,
            (_, Length::UntilUncordoned | Length::ForGood) => HarmClass::NeedsAction,
            (Fate::Fails | Fate::NoEndpoint, _) => HarmClass::Dependency,
            _ => HarmClass::Outage,
        };
        Self { length, what, name, fate, until, harm: Harm { class, downtime: None } }
    }

    /// Returns whether it is the outage of this workload.
    pub fn is_of(&self, workload: &ObjectRef) -> bool {
        let ObjectRef { kind, namespace, name } = workload;
        let namespace = namespace.as_deref().unwrap_or_default();
        self.what.ends_with(&format!("{} {name} ({namespace})", kind.to_lowercase()))
    }

    /// Returns the sort key for its harm. The greater key is the worse.
    pub fn rank(&self) -> impl Ord + use<> {
        // That no pod can be created concerns every team. Otherwise the workload comes before the
        // webhook or API that it serves.
        let (class, is_certain, harm) = self.harm.rank(self.fate != Fate::MayHaveNoReadyPod);
        (class, self.fate == Fate::Fails, !self.follows(), is_certain, self.length, harm)
    }

    /// Returns its length for a table cell, such as `~2m`, or `None` if that is unknown.
    pub fn short_length(&self) -> Option<String> {
        let has_an_end = self.length > Length::UntilReplaced || self.until != UNTIL_REPLACED;
        let end = has_an_end.then(|| self.until.clone()).filter(|until| !until.is_empty());
        self.harm.downtime.map(Seconds::short).or(end)
    }

    /// A workload that kubectl leaves without a Ready pod.
    pub fn of(loss: &WorkloadLoss) -> Self {
        Self::by(DrainedBy::KUBECTL, loss)
    }

    /// A workload that a drainer leaves without a Ready pod.
    pub fn by(by: DrainedBy, loss: &WorkloadLoss) -> Self {
        let until_back = by.until_back(THE_NODE);
        let (length, until) = match loss.after {
            Span { most: 0, .. } if loss.after_uncordon.most == 0 => {
                (Length::ForGood, by.even_when_back(THE_NODE))
            }
            Span { least: 0, .. } if loss.gated => {
                (Length::UntilUncordoned, "until Kueue admits a replacement".to_owned())
            }
            Span { least: 0, most: 1.. } if loss.always_down && loss.after_uncordon.least == 0 => (
                Length::UntilUncordoned,
                "until a replacement is Ready, at worst permanently".to_owned(),
            ),
            Span { least: 0, .. } if loss.after_uncordon.least == 0 => {
                (Length::UntilUncordoned, format!("{until_back}, or even longer"))
            }
            Span { least: 0, most: 1.. } if loss.always_down => (
                Length::UntilUncordoned,
                format!("until a replacement is Ready, at worst {until_back}"),
            ),
            Span { least: 0, .. } => (Length::UntilUncordoned, until_back),
            _ => match loss.impact.ready_once {
                Some(once) => (Length::UntilReplaced, format!("until {once}")),
                None => (Length::UntilReplaced, UNTIL_REPLACED.to_owned()),
            },
        };
        Self {
            length,
            what: name_with_role(
                &format!("{} {} ({})", loss.kind.to_lowercase(), loss.name, loss.namespace),
                loss.role.as_deref(),
            ),
            name: loss.title(),
            fate: if loss.always_down { Fate::NoReadyPod } else { Fate::MayHaveNoReadyPod },
            until,
            harm: loss.harm(),
        }
    }

    /// A pod that nothing recreates, or perhaps nothing.
    pub fn of_pod((namespace, name): (&str, &str), fate: Fate) -> Self {
        let (what, name) = (format!("pod {name} ({namespace})"), format!("pod {name}"));
        Self::new(what, name, fate, Length::ForGood, String::new())
    }

    /// Pods that kubectl leaves Terminating.
    pub fn left_terminating(what: String, pods: usize) -> Self {
        let fate = if pods == 1 { Fate::StaysTerminating } else { Fate::StayTerminating };
        let (name, until) = (counted(pods, "pod"), String::new());
        Self::new(what, name, fate, Length::UntilUncordoned, until)
    }

    /// Whether it follows from the loss of a workload.
    pub fn follows(&self) -> bool {
        self.fate == Fate::NoEndpoint
    }

    /// Whether the API server rejects requests for good: no drain is worth that.
    pub fn breaks_the_cluster(&self) -> bool {
        self.length == Length::ForGood && matches!(self.fate, Fate::Fails | Fate::NoEndpoint)
    }

    /// A pod that is deleted before it has done its work.
    pub fn interrupted(name: String) -> Self {
        Self::new(name.clone(), name, Fate::Interrupted, Length::UntilReplaced, String::new())
    }

    /// Builds the downtime of a Job that a plan suspends, which deletes its pods.
    pub fn suspended_job((namespace, name): &(String, String)) -> Self {
        Self {
            what: format!("job {name} ({namespace})"),
            ..Self::interrupted(format!("Job {name}"))
        }
    }
}

impl std::fmt::Display for Downtime {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{} {}", self.what, self.fate.said_of(1))?;
        if !self.until.is_empty() {
            write!(formatter, " {}", self.until)?;
        }
        self.harm
            .downtime
            .iter()
            .try_for_each(|seconds| write!(formatter, " ({})", seconds.about()))
    }
}

impl Serialize for Downtime {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Returns the downtimes, worst first.
pub fn by_harm<'a>(all: impl IntoIterator<Item = &'a Downtime>) -> Vec<&'a Downtime> {
    let mut all = Vec::from_iter(all);
    all.sort_by_key(|down| Reverse(down.rank()));
    all
}

/// What goes down, a clause for all that share their fate and its length; the worst first.
pub fn clauses<'a>(all: impl IntoIterator<Item = &'a Downtime>) -> Vec<String> {
    let mut groups: Vec<Vec<&Downtime>> = Vec::new();
    for down in by_harm(all) {
        match groups
            .iter_mut()
            .find(|group| (group[0].fate, &group[0].until) == (down.fate, &down.until))
        {
            Some(group) => group.push(down),
            None => groups.push(vec![down]),
        }
    }
    let (shown, rest) = groups.split_at(groups.len().min(NAMED));
    let mut before = "";
    let mut clauses = Vec::new();
    for group in shown {
        let Downtime { fate, until, length, .. } = group[0];
        let duration = common_duration(group);
        let names = names(group, duration.is_none());
        let who = match fate {
            Fate::NoEndpoint if names.len() > 1 => format!("{} webhooks or APIs", names.len()),
            _ => some_in_words(&names, NAMED),
        };
        let when = match duration {
            Some(duration) => format!("for {duration}"),
            None if until == before && *length != Length::ForGood && !until.is_empty() => {
                "until then".to_owned()
            }
            None => until.clone(),
        };
        clauses.push(format!("{who} {} {when}", fate.said_of(names.len())).trim_end().to_owned());
        before = until;
    }
    clauses
        .extend((!rest.is_empty()).then(|| format!("-o wide shows {} more", rest.concat().len())));
    clauses
}

/// Returns the duration in words, if it is known and about the same for the whole group.
fn common_duration(group: &[&Downtime]) -> Option<String> {
    let all: Vec<Seconds> = group.iter().map(|down| down.harm.downtime).collect::<Option<_>>()?;
    let (shortest, longest) = (all.iter().min()?, all.iter().max()?);
    let is_similar = longest.most - shortest.most <= (longest.most / 5).max(5);
    all.iter().copied().reduce(Seconds::or).filter(|_| is_similar).map(Seconds::about)
}

/// Returns each name once; in full where two have the same name.
fn names(all: &[&Downtime], with_durations: bool) -> Vec<String> {
    let mut named: Vec<(&String, Option<Seconds>)> = Vec::new();
    for down in all {
        let twin = all.iter().any(|other| other.name == down.name && other.what != down.what);
        let name = if twin && down.fate != Fate::Fails { &down.what } else { &down.name };
        if named.iter().all(|(known, _)| *known != name) {
            named.push((name, down.harm.downtime.filter(|_| with_durations)));
        }
    }
    let names = named.into_iter().map(|(name, seconds)| match seconds {
        Some(seconds) => format!("{name} ({})", seconds.short()),
        None => name.clone(),
    });
    names.collect()
}

/// Describes the worst of several workloads that go down, and counts the others.
pub fn worst_and_count<'a>(all: impl IntoIterator<Item = &'a Downtime>) -> Vec<String> {
    let all = by_harm(all);
    let Some((worst, others)) = all.split_first() else { return Vec::new() };
    let mut distinct = BTreeSet::from_iter(others.iter().map(|down| &down.what));
    distinct.remove(&worst.what);
    let is_certain = |what: &&String| {
        others.iter().any(|down| down.what == **what && down.fate != Fate::MayHaveNoReadyPod)
    };
    let go = match distinct.iter().all(is_certain) {
        true => agreeing(distinct.len(), "goes", "go"),
        false => "may go",
    };
    let more = format!("{} {go} down", counted(distinct.len(), "more workload"));
    let mut said = clauses([*worst]);
    if worst.harm.class == HarmClass::DataLoss {
        said.iter_mut().for_each(|clause| clause.push_str(", and loses data"));
    }
    said.into_iter().chain((!distinct.is_empty()).then_some(more)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn down(name: &str, fate: Fate, length: Length, until: &str) -> Downtime {
        let (what, name) = (format!("thing {name}"), name.to_owned());
        Downtime::new(what, name, fate, length, until.to_owned())
    }

    fn lasting(name: &str, seconds: Option<u32>) -> Downtime {
        let mut down = down(name, Fate::NoReadyPod, Length::UntilReplaced, UNTIL_REPLACED);
        down.harm.downtime = seconds.map(Seconds::exactly);
        down
    }

    #[test]
    fn durations_are_shown_and_the_longest_comes_first() {
        let [web, api, chat] = [("web", 10), ("api", 11), ("chat", 660)]
            .map(|(name, seconds)| lasting(name, Some(seconds)));
        let unknown = lasting("db", None);
        assert_eq!(clauses([&web, &api]), ["api and web have no Ready pod for about 10 s"]);
        assert_eq!(
            clauses([&web, &unknown, &chat]),
            ["chat (~11m), db and web (~10s) have no Ready pod until a replacement is Ready"]
        );
        assert_eq!(
            worst_and_count([&web, &api, &chat, &web]),
            ["chat has no Ready pod for about 11 min", "2 more workloads go down"]
        );
    }

    #[test]
    fn what_goes_down_and_until_when() {
        let web = down("web", Fate::NoReadyPod, Length::UntilUncordoned, "until the uncordon");
        let api = down("api", Fate::NoReadyPod, Length::UntilReplaced, "until another is Ready");
        let pods = down("pod creation", Fate::Fails, Length::UntilUncordoned, "until the uncordon");
        let hook = down("webhook", Fate::NoEndpoint, Length::UntilUncordoned, "until the uncordon");
        let db = down("db", Fate::NoReadyPod, Length::UntilUncordoned, "until the uncordon");
        let tool = down("tool", Fate::Lost, Length::ForGood, "");
        for (all, said) in [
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
                "tool is deleted permanently|pod creation fails until the uncordon|\
                    web has no Ready pod until then|-o wide shows 1 more",
            ),
        ] {
            assert_eq!(clauses(all).join("|"), said);
        }
    }
}
