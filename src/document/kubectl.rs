//! Command lines that can be pasted, and reach the cluster that was asked.

use crate::text::arguments;
use crate::text::shell::shell_quote;

/// How the user reaches the cluster: kubectl with the connection flags that were given; and what
/// was asked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Kubectl {
    flags: Vec<String>,
    question: Vec<String>,
}

impl Kubectl {
    /// kubectl with these flags, each quoted already where it needs it.
    pub fn new(flags: Vec<String>) -> Self {
        Self { flags, question: Vec::new() }
    }

    /// The same, where this command of ours was given.
    pub fn asking(self, question: impl IntoIterator<Item = String>) -> Self {
        Self { question: question.into_iter().collect(), ..self }
    }

    /// Returns a command line that takes a snapshot and repeats the current command on it.
    ///
    /// Unlike `kubectl get`, `snapshot` records what it could not read, so a `Forbidden` error
    /// cannot turn into `safe`. The pipe overwrites no file.
    pub fn repeat_on_snapshot(&self) -> String {
        let snapshot =
            ["kubectl gpustack-ha snapshot".to_owned()].into_iter().chain(self.flags.clone());
        let question = self.question.iter().map(|word| shell_quote(word));
        let [snapshot, question] =
            [Vec::from_iter(snapshot), Vec::from_iter(question)].map(|words| words.join(" "));
        format!("{snapshot} | kubectl gpustack-ha {question} -f -")
    }

    /// A command line that has the API server try the preflight that was asked, or else that of a node.
    pub fn dry_run(&self, node: &str) -> String {
        const FLAG: &str = "--dry-run=server";
        let mut words = vec!["kubectl", "gpustack-ha", "drain-preflight"];
        match self.question.split_first() {
            Some((command, rest)) if command == words[2] => {
                words.extend(rest.iter().map(String::as_str))
            }
            _ => words.push(node),
        }
        words.retain(|word| *word != FLAG);
        let words = words.into_iter().chain([FLAG]).map(shell_quote);
        Vec::from_iter(words.chain(self.flags.iter().cloned())).join(" ")
    }

    /// A command line: kubectl, the connection flags, then the words, quoted where needed.
    pub fn line<I: IntoIterator<Item = S>, S: AsRef<str>>(&self, words: I) -> String {
        let mut line = vec!["kubectl".to_owned()];
        line.extend(self.flags.iter().cloned());
        line.extend(words.into_iter().map(|word| shell_quote(word.as_ref())));
        line.join(" ")
    }

    /// kubectl and the connection flags, each quoted where it needs it.
    pub fn words(&self) -> Vec<String> {
        std::iter::once("kubectl".to_owned()).chain(self.flags.iter().cloned()).collect()
    }

    /// A command line of kubectl, or of a program that takes the same connection flags after its
    /// arguments; `None` without words.
    pub fn program(&self, words: &[String]) -> Option<String> {
        let (program, arguments) = words.split_first()?;
        if program == "kubectl" {
            return Some(self.line(arguments));
        }
        let words = words.iter().map(|word| shell_quote(word));
        Some(words.chain(self.flags.iter().cloned()).collect::<Vec<_>>().join(" "))
    }
}

/// The commands with those as one that scale several workloads alike.
pub fn together<'a>(commands: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut groups: Vec<(Vec<&str>, usize, Vec<&str>)> = Vec::new();
    for command in commands {
        let mut words = arguments(command);
        let place = words.iter().position(|word| *word == "scale").map(|place| place + 1);
        let Some(place) = place.filter(|place| *place < words.len()) else {
            groups.push((words, 0, Vec::new()));
            continue;
        };
        let resource = words.remove(place);
        match groups.iter_mut().find(|(known, at, _)| *known == words && *at == place) {
            Some((_, _, resources)) => resources.push(resource),
            None => groups.push((words, place, vec![resource])),
        }
    }
    let line = |(mut words, place, resources): (Vec<&str>, usize, Vec<&str>)| {
        words.splice(place..place, resources);
        words.join(" ")
    };
    groups.into_iter().map(line).collect()
}
