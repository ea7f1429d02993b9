//! Lints Kueue's configuration, which is a YAML string inside the values, and settings that disable
//! leader election.

use crate::document::codes::Code;
use crate::gpustack::components::ComponentId;
use crate::values::reader::{MapEntry, Values, YamlData, YamlNode};
use crate::values::source::{SourceFile, Span};

use super::{ConfiguredChart, Fault, join_with_and};

const CONFIG_KEY: &str = "kueue.managerConfig.controllerManagerConfigYaml";

/// The integrations that Kueue needs in order to manage pods.
const FRAMEWORKS: [&str; 3] = ["pod", "deployment", "statefulset"];

/// Appends the Kueue and leader election faults to `faults`.
pub(super) fn check(chart: &ConfiguredChart<'_>, faults: &mut Vec<Fault>) {
    if let Some(entry) = chart.get(CONFIG_KEY).filter(|_| chart.is_enabled(ComponentId::Kueue))
        && let Some(text) = entry.value.as_str()
    {
        check_configuration(chart, entry, text, faults);
    }
    faults.extend(worker_election_fault(chart));
}

fn check_configuration(
    chart: &ConfiguredChart<'_>,
    entry: &MapEntry,
    text: &str,
    faults: &mut Vec<Fault>,
) {
    let config = match Values::parse_plain(SourceFile::from_text("it", text)) {
        Ok(config) => config,
        Err(error) => {
            let line = error
                .place
                .as_ref()
                .map(|place| format!(" in its line {}", place.line))
                .unwrap_or_default();
            faults.push(
                invalid_configuration(
                    entry,
                    format!("Kueue's configuration is no YAML{line}: {}", error.message),
                )
                .with_rendered("a key `Error`"),
            );
            return;
        }
    };
    if let Some(missing) = ["apiVersion", "kind"].into_iter().find(|key| config.get(key).is_none())
    {
        faults.push(
            invalid_configuration(entry, format!("Kueue's configuration has no {missing}"))
                .with_rendered("as written"),
        );
        return;
    }
    let frameworks =
        config.get("integrations.frameworks").map(|entry| entry.value.items()).unwrap_or_default();
    let integrates = |name: &&str| frameworks.iter().any(|item| item.as_str() == Some(name));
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
            entry.span,
            CONFIG_KEY,
            format!(
                "this replaces all of Kueue's configuration, and lacks the chart's {}",
                join_with_and(&lost)
            ),
        );
        let fault = fault
            .with_rendered("this text alone")
            .with_consequence("workloads stay inadmissible, or pods are not managed at all");
        faults.push(fault.with_advice("start from the chart's own text: helm show values"));
    }
    if let Some(elect) = config
        .get("leaderElection.leaderElect")
        .filter(|elect| elect.value.data == YamlData::Bool(false))
    {
        let at = span_in_file(chart, entry, &config.sources[0], elect.span);
        faults.extend(election_disabled(chart, ComponentId::Kueue, at, CONFIG_KEY));
    }
}

/// Builds the fault for a configuration that Kueue cannot load.
fn invalid_configuration(entry: &MapEntry, message: String) -> Fault {
    Fault::at(Code::ValuesRefused, entry.span, CONFIG_KEY, message)
        .with_consequence("Kueue does not start, and no pod of its namespaces can be created")
        .with_advice("start from the chart's own text: helm show values")
}

/// Maps a span in an embedded block scalar to the file. Falls back to the span of its key.
fn span_in_file(
    chart: &ConfiguredChart<'_>,
    entry: &MapEntry,
    inner: &SourceFile,
    at: Span,
) -> Span {
    let source = &chart.values.sources[entry.span.file];
    let excerpt = inner.excerpt(at.start, at.end);
    let key = source.excerpt(entry.span.start, entry.span.start).line;
    // The scalar starts below its key, so take the first matching line from there on.
    let mut start = 0;
    for (index, line) in source.text.split_inclusive('\n').enumerate() {
        let text = line.trim();
        if index + 1 >= key + excerpt.line && text == excerpt.text.trim() {
            let indent = |text: &str| text.len() - text.trim_start().len();
            let begin = start + indent(line) + excerpt.marked.start - indent(&excerpt.text);
            return Span { start: begin, end: begin + excerpt.marked.len(), ..entry.span };
        }
        start += line.len();
    }
    entry.span
}

fn worker_election_fault(chart: &ConfiguredChart<'_>) -> Option<Fault> {
    let arguments =
        chart.get("worker.extraArgs").filter(|_| chart.is_enabled(ComponentId::Worker))?;
    let off = |item: &&YamlNode| {
        item.as_str()
            .is_some_and(|text| text.trim_start_matches('-') == "kube-leader-election=false")
    };
    let item = arguments.value.items().iter().find(off)?;
    election_disabled(chart, ComponentId::Worker, item.span, "worker.extraArgs")
}

/// Reports disabled leader election, unless there is only one replica.
fn election_disabled(
    chart: &ConfiguredChart<'_>,
    id: ComponentId,
    at: Span,
    path: &str,
) -> Option<Fault> {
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
        .with_rendered("as written")
        .with_consequence("all replicas reconcile together, and undo each other's work");
    Some(fault.with_advice("remove it: it elects by default"))
}
