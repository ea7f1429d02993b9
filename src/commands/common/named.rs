//! Limits a view to the object that the user names.

use crate::checks::join_names;
use crate::checks::results::ViewOptions;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::failure::Failure;
use crate::document::finding::{Finding, ObjectRef};
use crate::document::view::View;
use crate::remediation::lasting::events::{self, Event};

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
