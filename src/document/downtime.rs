//! What goes down in a drain, and until when.

use std::cmp::Reverse;

use serde::{Serialize, Serializer};

use crate::document::drained_by::{DrainedBy, THE_NODE};
use crate::document::preflight::{Span, WorkloadLoss};
use crate::document::words::{NAMED, agreeing, counted, some_in_words};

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
}

impl Downtime {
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
            _ => (Length::UntilReplaced, "until a replacement is Ready".to_owned()),
        };
        Self {
            length,
            what: format!("{} {} ({})", loss.kind.to_lowercase(), loss.name, loss.namespace),
            name: loss.name.clone(),
            fate: if loss.always_down { Fate::NoReadyPod } else { Fate::MayHaveNoReadyPod },
            until,
        }
    }

    /// A pod that nothing recreates, or perhaps nothing.
    pub fn of_pod((namespace, name): (&str, &str), fate: Fate) -> Self {
        let (what, name) = (format!("pod {name} ({namespace})"), format!("pod {name}"));
        Self { length: Length::ForGood, what, name, fate, until: String::new() }
    }

    /// Pods that kubectl leaves Terminating.
    pub fn left_terminating(what: String, pods: usize) -> Self {
        let fate = if pods == 1 { Fate::StaysTerminating } else { Fate::StayTerminating };
        let (name, until) = (counted(pods, "pod"), String::new());
        Self { length: Length::UntilUncordoned, what, name, fate, until }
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
        let (length, until) = (Length::UntilReplaced, String::new());
        Self { length, what: name.clone(), name, fate: Fate::Interrupted, until }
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
        if self.until.is_empty() { Ok(()) } else { write!(formatter, " {}", self.until) }
    }
}

impl Serialize for Downtime {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// What goes down, a clause for all that share their fate and its length; the worst first.
pub fn clauses<'a>(all: impl IntoIterator<Item = &'a Downtime>) -> Vec<String> {
    let mut groups: Vec<Vec<&Downtime>> = Vec::new();
    for down in all {
        match groups
            .iter_mut()
            .find(|group| (group[0].fate, &group[0].until) == (down.fate, &down.until))
        {
            Some(group) => group.push(down),
            None => groups.push(vec![down]),
        }
    }
    // That no pod can be created concerns every team.
    groups.sort_by_key(|group| {
        (group[0].fate != Fate::Fails, group[0].follows(), Reverse(group[0].length))
    });
    let (shown, rest) = groups.split_at(groups.len().min(NAMED));
    let mut before = "";
    let mut clauses = Vec::new();
    for group in shown {
        let (names, Downtime { fate, until, .. }) = (names(group), group[0]);
        let who = match fate {
            Fate::NoEndpoint if names.len() > 1 => format!("{} webhooks or APIs", names.len()),
            _ => some_in_words(&names, NAMED),
        };
        let when = if until == before && group[0].length != Length::ForGood && !until.is_empty() {
            "until then"
        } else {
            until
        };
        clauses.push(format!("{who} {} {when}", fate.said_of(names.len())).trim_end().to_owned());
        before = until;
    }
    clauses
        .extend((!rest.is_empty()).then(|| format!("-o wide shows {} more", rest.concat().len())));
    clauses
}

/// Each once; in full where two have the same name.
fn names(all: &[&Downtime]) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for down in all {
        let twin = all.iter().any(|other| other.name == down.name && other.what != down.what);
        let name = if twin && down.fate != Fate::Fails { &down.what } else { &down.name };
        if !names.contains(name) {
            names.push(name.clone());
        }
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    fn down(name: &str, fate: Fate, length: Length, until: &str) -> Downtime {
        let (what, name) = (format!("thing {name}"), name.to_owned());
        Downtime { length, what, name, fate, until: until.to_owned() }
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
                "pod creation fails until the uncordon|tool is deleted permanently|\
                    web has no Ready pod until the uncordon|-o wide shows 1 more",
            ),
        ] {
            assert_eq!(clauses(all).join("|"), said);
        }
    }
}
