//! Limits a view to the objects that the user selects by name or by labels.

use crate::catalog::operators::workload_metadata;
use crate::checks::join_names;
use crate::checks::results::ViewOptions;
use crate::cluster::objects::{LabelSelector, Meta, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::drain_flags::parse_selector;
use crate::commands::common::failure::Failure;
use crate::document::finding::{Finding, ObjectRef};
use crate::document::view::View;
use crate::gpustack::components::ComponentId;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::remediation::lasting::events::{self, Event};
use std::collections::BTreeMap;

/// Returns whether `NAME`, or `KIND/NAME` as `-o name` prints it, names an object.
pub(crate) fn matches(word: &str, kind: &str, name: &str) -> bool {
    let Some((resource, own)) = word.split_once('/') else { return word == name };
    let resource = match resource.split('.').next().unwrap_or_default() {
        "deploy" => "deployment",
        "sts" => "statefulset",
        "pdb" => "poddisruptionbudget",
        other => other.trim_end_matches('s'),
    };
    own == name && resource.eq_ignore_ascii_case(kind)
}

/// The `NAME` and the `-l` of a view. An object has to match both.
#[derive(Clone, Copy)]
pub(crate) struct Filter<'a> {
    pub name: Option<&'a str>,
    pub selector: Option<&'a Selector>,
}

/// A label selector, and its text on the command line.
#[derive(Clone, Debug)]
pub struct Selector {
    text: String,
    parsed: LabelSelector,
}

impl std::str::FromStr for Selector {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Ok(Self { text: text.to_owned(), parsed: parse_selector(text)? })
    }
}

impl Filter<'_> {
    pub(crate) fn is_set(self) -> bool {
        self.name.is_some() || self.selector.is_some()
    }

    pub(crate) fn to_args(self) -> impl Iterator<Item = String> {
        let selector = self.selector.map(|selector| format!("--selector={}", selector.text));
        self.name.map(str::to_owned).into_iter().chain(selector)
    }

    /// Describes what it selects, such as `PDB web`.
    pub(crate) fn describe(self, noun: &str) -> String {
        let name = self.name.map(|name| format!(" {name}")).unwrap_or_default();
        let labels = self
            .selector
            .map(|selector| format!(" with the labels {}", selector.text))
            .unwrap_or_default();
        format!("{noun}{name}{labels}")
    }

    pub(crate) fn names(self, kind: &str, name: &str) -> bool {
        self.name.is_none_or(|word| matches(word, kind, name))
    }

    /// Also accepts the short name of one of GPUStack's components, such as `kueue`.
    pub(crate) fn names_workload(self, snapshot: &Snapshot, key: &WorkloadKey) -> bool {
        let deployment = snapshot
            .deployments
            .find(&key.namespace, &key.name)
            .filter(|_| key.kind == WorkloadKind::Deployment);
        let short = deployment.and_then(ComponentId::from_deployment).map(ComponentId::short_name);
        self.names(&key.kind, &key.name)
            || self.name.zip(short).is_some_and(|(word, short)| word.eq_ignore_ascii_case(short))
    }

    /// Matches the labels of an object, completed by those of its workload and of that one's pods.
    pub(crate) fn selects(
        self,
        snapshot: &Snapshot,
        own: Option<&Meta>,
        workload: Option<&WorkloadKey>,
    ) -> bool {
        let Some(selector) = self.selector else { return true };
        let of_pods = workload
            .and_then(|key| workloads::pod_template(snapshot, key))
            .map(|template| &template.metadata.labels);
        let objects =
            workload.and_then(|key| workload_metadata(snapshot, key)).into_iter().chain(own);
        let all = of_pods
            .into_iter()
            .chain(objects.map(|meta| &meta.labels))
            .flat_map(|labels| labels.iter());
        let labels: BTreeMap<String, String> =
            all.map(|(key, value)| (key.to_string(), value.to_string())).collect();
        selectors::matches(&selector.parsed, &labels.into_iter().collect())
    }
}

/// Looks for a named object only in the namespace of `-n`.
pub(crate) fn scope(request: &ViewOptions, is_named: bool) -> ViewOptions {
    let only = if is_named { &request.namespace } else { &request.only };
    ViewOptions { only: only.clone(), ..request.clone() }
}

/// Keeps the findings whose object or workload is wanted, and those about the whole cluster.
pub(crate) fn retain_findings<T>(
    snapshot: &Snapshot,
    view: &mut View<T>,
    is_wanted: impl Fn(&ObjectRef) -> bool,
) {
    let concerns = |finding: &Finding| {
        let problems = events::problems(snapshot, &Event::View, vec![finding.clone()]);
        problems
            .iter()
            .any(|problem| problem.subject.namespace.is_none() || is_wanted(&problem.subject))
    };
    view.retain_findings(|finding| is_wanted(&finding.object) || concerns(finding));
}

pub(crate) fn not_found(
    command: &str,
    what: &str,
    request: &ViewOptions,
    others: &[String],
) -> Failure {
    let place = request
        .only
        .as_ref()
        .map(|namespace| format!(" in namespace {namespace}"))
        .unwrap_or_default();
    let hint = match others {
        [] => format!("`kubectl gpustack-ha {command} -A` lists all"),
        _ => format!("there are: {}", join_names(others)),
    };
    Failure::usage(format!("there is no {what}{place}"), Some(hint))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_name_may_have_its_kind_as_kubectl_spells_it() {
        for (word, expected) in [
            ("web", true),
            ("deploy/web", true),
            ("deployments.apps/web", true),
            ("sts/web", false),
            ("deployment/api", false),
        ] {
            assert_eq!(super::matches(word, "Deployment", "web"), expected, "{word}");
        }
    }
}
