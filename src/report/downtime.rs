//! What goes down in a drain, and until when.

use serde::{Serialize, Serializer};

use super::document::{Span, WorkloadLoss};
use super::words::{NAMED, counted, some_in_words, some_of};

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
    const fn as_str(self) -> &'static str {
        match self {
            Self::Fails => "fails",
            Self::NoReadyPod => "has no Ready pod",
            Self::NoAnswer | Self::NoEndpoint => "does not answer",
            Self::Lost => "is lost: nothing recreates it",
            Self::MayBeLost => "may not be recreated",
            Self::Interrupted => "is interrupted",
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
    /// A workload without a Ready pod.
    pub fn of(loss: &WorkloadLoss) -> Self {
        let (length, until) = match loss.after {
            Span { most: 0, .. } if loss.after_uncordon.most == 0 => {
                (Length::ForGood, "even after you uncordon the node")
            }
            Span { least: 0, .. } if loss.gated => {
                (Length::UntilUncordoned, "until Kueue admits a replacement")
            }
            Span { most: 0, .. } => (Length::UntilUncordoned, "until you uncordon the node"),
            Span { least: 0, .. } => (
                Length::UntilUncordoned,
                "until a replacement is Ready, or until you uncordon the node",
            ),
            _ => (Length::UntilReplaced, "until a replacement is Ready"),
        };
        Self {
            length,
            what: format!("{} {} ({})", loss.kind.to_lowercase(), loss.name, loss.namespace),
            name: loss.name.clone(),
            fate: Fate::NoReadyPod,
            until: until.to_owned(),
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

    /// Whether it is pods that kubectl leaves Terminating.
    pub fn is_left(&self) -> bool {
        matches!(self.fate, Fate::StaysTerminating | Fate::StayTerminating)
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
}

impl std::fmt::Display for Downtime {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{} {}", self.what, self.fate.as_str())?;
        if self.until.is_empty() { Ok(()) } else { write!(formatter, " {}", self.until) }
    }
}

impl Serialize for Downtime {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// What goes down, in a sentence without its end.
pub fn in_short(all: &[Downtime]) -> String {
    let (follow, mut told): (Vec<&Downtime>, Vec<&Downtime>) =
        all.iter().partition(|down| down.fate == Fate::NoEndpoint);
    let follows = match told.len() {
        _ if follow.is_empty() => "",
        0 => "",
        1 => ", and its webhooks and APIs do not answer",
        _ => ", and their webhooks and APIs do not answer",
    };
    if told.is_empty() {
        told = follow;
    }
    // What fails concerns everybody.
    told.sort_by_key(|down| down.fate != Fate::Fails);
    if let [one] = told.as_slice() {
        return format!("{one}{follows}");
    }
    let (lost, back): (Vec<&Downtime>, Vec<&Downtime>) =
        told.into_iter().partition(|down| down.length == Length::ForGood);
    let mut parts = Vec::new();
    if !lost.is_empty() {
        let verb = if lost.len() == 1 { "does not come back" } else { "do not come back" };
        parts.push(format!("{} {verb}", names(&lost)));
    }
    let mut groups: Vec<Vec<&Downtime>> = Vec::new();
    for down in back {
        match groups.iter_mut().find(|group| group[0].until == down.until) {
            Some(group) => group.push(down),
            None => groups.push(vec![down]),
        }
    }
    // Those that are down longest first; more than two groups are told together.
    groups.sort_by_key(|group| std::cmp::Reverse(group[0].length));
    if groups.len() > 2 {
        let all: Vec<&Downtime> = groups.concat();
        parts.push(format!("{} go down, some {}", names(&all), all[0].until));
    } else {
        parts.extend(groups.iter().map(|group| {
            let verb = if group.len() == 1 { "goes down" } else { "go down" };
            format!("{} {verb} {}", names(group), group[0].until).trim_end().to_owned()
        }));
    }
    match parts.is_empty() {
        true => "nothing goes down".to_owned(),
        false => format!("{}{follows}", parts.join(", and ")),
    }
}

fn names(all: &[&Downtime]) -> String {
    let mut names: Vec<String> = all.iter().map(|down| down.name.clone()).collect();
    names.dedup();
    some_in_words(&names, NAMED)
}

/// What goes down, a line each: what is down for as long stands together.
pub fn in_lines(all: &[Downtime], wide: bool) -> Vec<String> {
    if wide {
        return all.iter().map(Downtime::to_string).collect();
    }
    let mut groups: Vec<(&Downtime, Vec<String>)> = Vec::new();
    for down in all {
        let alike = |(known, _): &&mut (&Downtime, Vec<String>)| {
            known.until == down.until && (known.fate == down.fate || !down.until.is_empty())
        };
        match groups.iter_mut().find(alike) {
            Some((_, whats)) => whats.push(down.what.clone()),
            None => groups.push((down, vec![down.what.clone()])),
        }
    }
    let line = |(first, whats): (&Downtime, Vec<String>)| match whats.len() {
        1 => first.to_string(),
        _ if first.until.is_empty() => {
            format!("{}: {}", some_of(&whats, NAMED), first.fate.as_str())
        }
        _ => format!("{}: down {}", some_of(&whats, NAMED), first.until),
    };
    groups.into_iter().map(line).collect()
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
        let model = down("model", Fate::NoAnswer, Length::UntilReplaced, "until it is loaded");
        let tool = down("tool", Fate::Lost, Length::ForGood, "");
        for (all, said) in [
            (vec![], "nothing goes down"),
            (vec![&hook], "thing webhook does not answer until the uncordon"),
            (
                vec![&web, &hook],
                "thing web has no Ready pod until the uncordon, and its webhooks and APIs do not \
                    answer",
            ),
            (vec![&web, &pods], "pod creation and web go down until the uncordon"),
            (
                vec![&api, &web],
                "web goes down until the uncordon, and api goes down until another is Ready",
            ),
            (vec![&api, &web, &model], "web, api and model go down, some until the uncordon"),
            (vec![&tool, &web], "tool does not come back, and web goes down until the uncordon"),
        ] {
            let all: Vec<Downtime> = all.into_iter().cloned().collect();
            assert_eq!(in_short(&all), said);
        }
    }
}
