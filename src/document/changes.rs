//! Compares two results of the same command to find new and resolved problems.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::document::finding::{ObjectRef, Severity};
use crate::document::outcome::BLOCKING_CODES;
use crate::document::phrasing::first_sentence;

/// The characters that the API server uses in generated names
/// (`k8s.io/apimachinery/pkg/util/rand/rand.go`, alphanums).
const GENERATED_NAME_CHARS: &str = "bcdfghjklmnpqrstvwxz2456789";

/// The fields of a result that are compared, for any command.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ComparableResult {
    /// Kind of the document.
    pub kind: String,
    /// When the cluster was read.
    pub observed_at: Option<String>,
    /// The drain flags that the result applies to.
    #[serde(default)]
    pub flags: Vec<String>,
    /// Per-node outcomes; empty if the document has none.
    #[serde(default)]
    nodes: Vec<ComparableNode>,
    findings: Vec<ComparableFinding>,
    #[serde(default)]
    risks: Vec<ComparableRisk>,
}

#[derive(Debug, Deserialize)]
struct ComparableRisk {
    text: String,
    problems: Vec<ComparableProblem>,
}

#[derive(Debug, Deserialize)]
struct ComparableProblem {
    code: String,
    object: ObjectRef,
}

impl ComparableProblem {
    fn is(&self, change: &FindingChange) -> bool {
        cause_key(&self.code, &self.object) == cause_key(&change.code, &change.object)
    }
}

#[derive(Debug, Deserialize)]
struct ComparableNode {
    node: String,
    outcome: String,
    certainty: String,
}

/// The compared fields of a finding. The code is a string because it may come from another version
/// of this tool.
#[derive(Debug, Deserialize)]
struct ComparableFinding {
    code: String,
    severity: Severity,
    object: ObjectRef,
    node: Option<String>,
    message: String,
    accepted: bool,
    #[serde(default)]
    limit: bool,
}

/// A problem that appeared or disappeared, regardless of which pods and nodes show it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Change"))]
pub(crate) struct FindingChange {
    /// Finding code. A resolved problem may have a code from another version of this tool.
    pub code: String,
    /// Its current severity, or its last one if it is resolved.
    #[cfg_attr(test, schemars(extend("enum" = ["at-risk", "unsafe"])))]
    pub severity: Severity,
    /// The affected object.
    pub object: ObjectRef,
    /// Nodes that show the problem, or showed it.
    pub nodes: Vec<String>,
    /// The subset of `nodes` whose drain used to finish and no longer does, or the reverse.
    pub turned: Vec<String>,
    /// The problem, in one sentence.
    pub message: String,
    /// The effect of its earlier risk, if all of that is resolved.
    #[serde(skip)]
    pub risk: Option<String>,
}

/// The differences from an earlier result, requested with `--since`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Changes"))]
pub(crate) struct ResultDiff {
    /// When the cluster was read for the earlier result (RFC 3339); `null` if unknown.
    #[cfg_attr(test, schemars(extend("format" = "date-time")))]
    pub since: Option<String>,
    /// Problems that are new or have become worse, worst first.
    pub new: Vec<FindingChange>,
    /// Problems that are resolved, worst first.
    pub gone: Vec<FindingChange>,
}

impl ResultDiff {
    /// Returns the problems that appeared or were resolved between `before` and `now`.
    pub(crate) fn between(before: &ComparableResult, now: &ComparableResult) -> Self {
        let is_actionable = |finding: &&ComparableFinding| {
            !finding.accepted && !finding.limit && finding.severity != Severity::Unknown
        };
        let appeared = now
            .findings_above_info()
            .filter(is_actionable)
            .filter(|finding| !before.has_finding_as_severe(finding));
        let resolved = before.findings_above_info().filter(|finding| {
            finding.severity != Severity::Unknown
                && !now.has_same_cause(finding)
                && now.proves_resolved(finding)
                && !now.newly_blocks(before, finding)
        });
        let mut gone = group_by_cause(resolved, |node| {
            before.drain_is_blocked(node) && now.drain_finishes(node)
        });
        before.name_resolved_risks(&mut gone);
        Self {
            since: before.observed_at.clone(),
            new: group_by_cause(appeared, |node| {
                before.drain_finishes(node) && now.drain_is_blocked(node)
            }),
            gone,
        }
    }
}

impl ComparableResult {
    fn name_resolved_risks(&self, gone: &mut [FindingChange]) {
        for ComparableRisk { text, problems } in &self.risks {
            if !problems.iter().all(|problem| gone.iter().any(|change| problem.is(change))) {
                continue;
            }
            // The JSON has the effect and the cause as one text, which starts with the effect.
            let effect = first_sentence(text);
            for change in gone.iter_mut() {
                if problems.iter().any(|problem| problem.is(change)) {
                    change.risk.get_or_insert_with(|| effect.to_owned());
                }
            }
        }
    }

    fn findings_above_info(&self) -> impl Iterator<Item = &ComparableFinding> {
        self.findings.iter().filter(|finding| finding.severity > Severity::Info)
    }

    /// Returns whether any finding has the severity `unknown`.
    pub(crate) fn has_unknowns(&self) -> bool {
        self.findings_above_info().any(|finding| finding.severity == Severity::Unknown)
    }

    /// A finding that counted is resolved if only a limit is left of it.
    fn has_same_cause(&self, other: &ComparableFinding) -> bool {
        let mut comparable = self.findings_above_info().filter(|own| other.limit || !own.limit);
        comparable.any(|finding| finding.cause_key() == other.cause_key())
    }

    /// Returns whether this result has a finding with the same cause and at least the same
    /// severity. A limit that starts to count is new.
    fn has_finding_as_severe(&self, other: &ComparableFinding) -> bool {
        let as_bad = |finding: &ComparableFinding| {
            finding.severity >= other.severity
                && finding.severity != Severity::Unknown
                && !finding.limit
        };
        self.findings_above_info()
            .any(|finding| finding.cause_key() == other.cause_key() && as_bad(finding))
    }

    /// Returns whether the absence of `earlier` from this result proves that it is resolved. That
    /// requires that its node was checked and that no `unknown` finding applies to the node.
    fn proves_resolved(&self, earlier: &ComparableFinding) -> bool {
        let was_checked = match &earlier.node {
            Some(name) if !self.nodes.is_empty() => self.nodes.iter().any(|row| row.node == *name),
            _ => true,
        };
        let mut unknowns =
            self.findings_above_info().filter(|finding| finding.severity == Severity::Unknown);
        was_checked
            && !unknowns.any(|finding| finding.node.is_none() || finding.node == earlier.node)
    }

    /// Returns whether a new problem blocks the drain of a finding's node, and so may hide it.
    fn newly_blocks(&self, before: &Self, earlier: &ComparableFinding) -> bool {
        self.findings_above_info().any(|finding| {
            finding.node == earlier.node
                && BLOCKING_CODES.iter().any(|code| code.as_str() == finding.code)
                && !before.has_same_cause(finding)
        })
    }

    fn row_with_certain_outcome(&self, node: &str) -> Option<&ComparableNode> {
        self.nodes.iter().find(|row| row.node == node && row.certainty == "certain")
    }

    fn drain_finishes(&self, node: &str) -> bool {
        self.row_with_certain_outcome(node).is_some_and(|row| row.outcome == "finishes")
    }

    fn drain_is_blocked(&self, node: &str) -> bool {
        self.row_with_certain_outcome(node)
            .is_some_and(|row| ["hangs", "fails", "refused"].contains(&&*row.outcome))
    }
}

impl ComparableFinding {
    fn cause_key(&self) -> CauseKey<'_> {
        cause_key(&self.code, &self.object)
    }
}

/// A code with the kind, the namespace and the name of its object.
type CauseKey<'a> = (&'a str, &'a str, Option<&'a str>, &'a str);

/// Returns a key that identifies a problem even when pods move between nodes.
fn cause_key<'a>(code: &'a str, object: &'a ObjectRef) -> CauseKey<'a> {
    let name = match object.kind.as_str() {
        "Pod" => strip_generated_suffixes(&object.name),
        // Only pod names have a generated suffix to strip.
        _ => &object.name,
    };
    (code, &object.kind, object.namespace.as_deref(), name)
}

/// Strips the generated suffixes from a pod name: `web-74f7d7bd55-gq6tc` becomes `web`.
fn strip_generated_suffixes(name: &str) -> &str {
    let Some(set) = generated_suffix_start(name, 5..=5) else { return name };
    &name[..generated_suffix_start(&name[..set], 8..=10).unwrap_or(set)]
}

/// Returns the index of the last hyphen, if a generated suffix of this length follows it.
fn generated_suffix_start(name: &str, length: std::ops::RangeInclusive<usize>) -> Option<usize> {
    let (start, end) = name.rsplit_once('-')?;
    let is_generated = end.chars().all(|letter| GENERATED_NAME_CHARS.contains(letter));
    (length.contains(&end.len()) && is_generated).then_some(start.len())
}

/// Groups findings by cause, worst first. Each entry lists all nodes that show the problem.
fn group_by_cause<'a>(
    findings: impl Iterator<Item = &'a ComparableFinding>,
    turned: impl Fn(&str) -> bool,
) -> Vec<FindingChange> {
    let mut groups: Vec<Vec<&ComparableFinding>> = Vec::new();
    for finding in findings {
        match groups.iter_mut().find(|group| group[0].cause_key() == finding.cause_key()) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    let mut changes: Vec<FindingChange> =
        groups.iter().filter_map(|group| merge_group(group, &turned)).collect();
    changes.sort_by_key(|change| std::cmp::Reverse(change.severity));
    changes
}

/// Merges findings with the same cause into one change, which the worst of them describes.
fn merge_group(
    group: &[&ComparableFinding],
    turned: impl Fn(&str) -> bool,
) -> Option<FindingChange> {
    let worst = group
        .iter()
        .copied()
        .reduce(|worst, finding| if finding.severity > worst.severity { finding } else { worst })?;
    let nodes: BTreeSet<String> = group.iter().filter_map(|finding| finding.node.clone()).collect();
    Some(FindingChange {
        code: worst.code.clone(),
        severity: worst.severity,
        object: worst.object.clone(),
        turned: nodes.iter().filter(|node| turned(node)).cloned().collect(),
        nodes: nodes.into_iter().collect(),
        message: worst.message.clone(),
        risk: None,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Builds a result for nodes n1 and n2. Each finding is written as `code severity kind/name
    /// node`.
    fn result_with(findings: &[&str], hangs: &[&str]) -> ComparableResult {
        let row = |node: &str| json!({"node": node, "outcome": if hangs.contains(&node) { "hangs" } else { "finishes" }, "certainty": "certain"});
        serde_json::from_value(json!({
            "kind": "DrainPreflights", "observedAt": "2026-01-01T00:00:00Z",
            "nodes": [row("n1"), row("n2")], "findings": findings.iter().copied().map(finding_json).collect::<Vec<_>>()
        }))
        .unwrap()
    }

    fn finding_json(text: &str) -> serde_json::Value {
        let words: Vec<&str> = text.split(' ').collect();
        let (kind, name) = words[2].split_once('/').unwrap();
        json!({"code": words[0], "severity": words[1], "node": words[3], "message": words[2], "accepted": words.len() > 4,
            "object": {"kind": kind, "namespace": "a", "name": name}})
    }

    fn names(changes: &[FindingChange]) -> Vec<&str> {
        changes.iter().map(|change| change.message.as_str()).collect()
    }

    const PDB: &str = "pdb-blocks-drain unsafe PodDisruptionBudget/ledger n1";

    #[test]
    fn new_cause_lists_newly_blocked_nodes() {
        let both = [PDB, "pdb-blocks-drain unsafe PodDisruptionBudget/ledger n2"];
        let changes =
            ResultDiff::between(&result_with(&[], &["n2"]), &result_with(&both, &["n1", "n2"]));
        assert_eq!(names(&changes.new), ["PodDisruptionBudget/ledger"]);
        assert_eq!(changes.new[0].nodes, ["n1", "n2"]);
        assert_eq!(changes.new[0].turned, ["n1"]);
        let back = ResultDiff::between(&result_with(&both, &["n1"]), &result_with(&[], &[]));
        assert!(back.new.is_empty());
        assert_eq!(back.gone[0].turned, ["n1"]);
    }

    #[test]
    fn moved_pods_are_not_changes() {
        let before = result_with(&[PDB, "local-data at-risk Pod/web-74f7d7bd55-gq6tc n1"], &["n1"]);
        let now = result_with(
            &[
                "pdb-blocks-drain unsafe PodDisruptionBudget/ledger n2",
                "local-data at-risk Pod/web-645ff7d7c5-dv2rt n2",
            ],
            &["n2"],
        );
        let changes = ResultDiff::between(&before, &now);
        assert_eq!((changes.new, changes.gone), (vec![], vec![]));
    }

    #[test]
    fn only_higher_severity_counts_as_new() {
        let (mild, bad) = ("single-replica at-risk D/db n1", "single-replica unsafe D/db n1");
        let between = |before, now| {
            ResultDiff::between(&result_with(&[before], &[]), &result_with(&[now], &[])).new.len()
        };
        assert_eq!((between(mild, bad), between(bad, mild), between(bad, bad)), (1, 0, 0));
        assert_eq!(between(mild, "single-replica unsafe D/db n1 accepted"), 0);
        // An earlier `unknown` does not prove that the problem already existed.
        assert_eq!(between("single-replica unknown D/db n1", mild), 1);
    }

    #[test]
    fn unassessed_findings_are_not_resolved() {
        let gone = |now: &ComparableResult| {
            ResultDiff::between(&result_with(&[PDB], &["n1"]), now).gone.len()
        };
        assert_eq!(gone(&result_with(&[], &[])), 1);
        assert_eq!(gone(&result_with(&["not-assessed unknown Node/n1 n1"], &[])), 0);
        assert_eq!(gone(&result_with(&["not-assessed unknown Node/n2 n2"], &[])), 1);
        let mut others = result_with(&[], &[]);
        others.nodes.retain(|row| row.node == "n2");
        assert_eq!(gone(&others), 0);
    }

    #[test]
    fn generated_name_suffixes_are_ignored() {
        for (name, given) in [
            ("web-74f7d7bd55-gq6tc", "web"),
            ("agent-gq6tc", "agent"),
            ("db-0", "db-0"),
            ("web-cache", "web-cache"),
            ("a-b-gq6tc", "a-b"),
        ] {
            assert_eq!(strip_generated_suffixes(name), given, "{name}");
        }
    }
}
