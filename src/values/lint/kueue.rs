//! Lints Kueue's configuration, which is a YAML string inside the values, and settings that disable
//! leader election.

use crate::document::codes::Code;
use crate::gpustack::components::ComponentId;
use crate::values::reader::{Data, Entry, Node, Values};
use crate::values::source::{Source, Span};

use super::{Chart, Fault, join_with_and};

const CONFIG_KEY: &str = "kueue.managerConfig.controllerManagerConfigYaml";

/// The integrations that Kueue needs in order to manage pods.
const FRAMEWORKS: [&str; 3] = ["pod", "deployment", "statefulset"];

/// Appends the Kueue and leader election faults to `found`.
pub fn faults(chart: &Chart<'_>, found: &mut Vec<Fault>) {
    if let Some(entry) = chart.get(CONFIG_KEY).filter(|_| chart.is_enabled(ComponentId::Kueue))
        && let Some(text) = entry.value.text()
    {
        check_configuration(chart, entry, text, found);
    }
    found.extend(worker_election_fault(chart));
}

fn check_configuration(chart: &Chart<'_>, entry: &Entry, text: &str, found: &mut Vec<Fault>) {
    let config = match Values::plain(Source::text("it", text)) {
        Ok(config) => config,
        Err(error) => {
            let line = error
                .place
                .as_ref()
                .map(|place| format!(" in its line {}", place.line))
                .unwrap_or_default();
            found.push(
                invalid_configuration(
                    entry,
                    format!("Kueue's configuration is no YAML{line}: {}", error.what),
                )
                .renders("a key `Error`"),
            );
            return;
        }
    };
    if let Some(missing) = ["apiVersion", "kind"].into_iter().find(|key| config.get(key).is_none())
    {
        found.push(
            invalid_configuration(entry, format!("Kueue's configuration has no {missing}"))
                .renders("as written"),
        );
        return;
    }
    let frameworks =
        config.get("integrations.frameworks").map(|entry| entry.value.items()).unwrap_or_default();
    let integrates = |name: &&str| frameworks.iter().any(|item| item.text() == Some(name));
    let mut lost = Vec::new();
    if config.get("featureGates").is_none() {
        lost.push("featureGates");
    }
    if config.get("resources.quotaCheckStrategy").is_none() {
        lost.push("resources.quotaCheckStrategy");
    }
    if !FRAMEWORKS.iter().all(integrates) {
        lost.push("integrations.frameworks");
    }
    if !lost.is_empty() {
        let fault = Fault::at(
            Code::ValuesReplacesDefault,
            entry.at,
            CONFIG_KEY,
            format!(
                "this replaces all of Kueue's configuration, and lacks the chart's {}",
                join_with_and(&lost)
            ),
        );
        let fault = fault
            .renders("this text alone")
            .consequence("workloads stay inadmissible, or pods are not managed at all");
        found.push(fault.advice("start from the chart's own text: helm show values"));
    }
    if let Some(elect) = config
        .get("leaderElection.leaderElect")
        .filter(|elect| elect.value.data == Data::Flag(false))
    {
        let at = span_in_file(chart, entry, &config.sources[0], elect.at);
        found.extend(election_disabled(chart, ComponentId::Kueue, at, CONFIG_KEY));
    }
}

/// Builds the fault for a configuration that Kueue cannot load.
fn invalid_configuration(entry: &Entry, message: String) -> Fault {
    Fault::at(Code::ValuesRefused, entry.at, CONFIG_KEY, message)
        .consequence("Kueue does not start, and no pod of its namespaces can be created")
        .advice("start from the chart's own text: helm show values")
}

/// Maps a span in an embedded block scalar to the file. Falls back to the span of its key.
fn span_in_file(chart: &Chart<'_>, entry: &Entry, inner: &Source, at: Span) -> Span {
    let source = &chart.values.sources[entry.at.file];
    let excerpt = inner.excerpt(at.start, at.end);
    let key = source.excerpt(entry.at.start, entry.at.start).line;
    // The scalar starts below its key, so take the first matching line from there on.
    let mut start = 0;
    for (index, line) in source.text.split_inclusive('\n').enumerate() {
        let text = line.trim();
        if index + 1 >= key + excerpt.line && text == excerpt.text.trim() {
            let indent = |text: &str| text.len() - text.trim_start().len();
            let begin = start + indent(line) + excerpt.marked.start - indent(&excerpt.text);
            return Span { start: begin, end: begin + excerpt.marked.len(), ..entry.at };
        }
        start += line.len();
    }
    entry.at
}

fn worker_election_fault(chart: &Chart<'_>) -> Option<Fault> {
    let arguments =
        chart.get("worker.extraArgs").filter(|_| chart.is_enabled(ComponentId::Worker))?;
    let off = |item: &&Node| {
        item.text().is_some_and(|text| text.trim_start_matches('-') == "kube-leader-election=false")
    };
    let item = arguments.value.items().iter().find(off)?;
    election_disabled(chart, ComponentId::Worker, item.at, "worker.extraArgs")
}

/// Reports disabled leader election, unless there is only one replica.
fn election_disabled(chart: &Chart<'_>, id: ComponentId, at: Span, path: &str) -> Option<Fault> {
    if chart.replicas(id) < 2 {
        return None;
    }
    let fault = Fault::at(
        Code::LeaderElectionDisabled,
        at,
        path,
        format!("this switches {}'s leader election off", id.info().title),
    );
    let fault = fault
        .renders("as written")
        .consequence("all replicas reconcile together, and undo each other's work");
    Some(fault.advice("remove it: it elects by default"))
}
