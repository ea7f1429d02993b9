//! Compares two results of the same command to find new and resolved problems.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::document::finding::{ObjectRef, Severity};

/// The characters that the API server uses in generated names
/// (`k8s.io/apimachinery/pkg/util/rand/rand.go`, alphanums).
const MADE_UP: &str = "bcdfghjklmnpqrstvwxz2456789";

/// The fields of a result that are compared, for any command.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Answered {
    /// Kind of the document.
    pub kind: String,
    /// When the cluster was read.
    pub observed_at: Option<String>,
    /// The drain flags that the result applies to.
    #[serde(default)]
    pub flags: Vec<String>,
    /// Per-node outcomes; empty if the document has none.
    #[serde(default)]
    nodes: Vec<Drained>,
    findings: Vec<Known>,
}

#[derive(Debug, Deserialize)]
struct Drained {
    node: String,
    outcome: String,
    certainty: String,
}

/// The compared fields of a finding. The code is a string because it may come from another version
/// of this tool.
#[derive(Debug, Deserialize)]
struct Known {
    code: String,
    severity: Severity,
    object: ObjectRef,
    node: Option<String>,
    message: String,
    accepted: bool,
}

/// A problem that appeared or disappeared, regardless of which pods and nodes show it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Change {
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
}

/// The differences from an earlier result, requested with `--since`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Changes {
    /// When the cluster was read for the earlier result (RFC 3339); `null` if unknown.
    #[cfg_attr(test, schemars(extend("format" = "date-time")))]
    pub since: Option<String>,
    /// Problems that are new or have become worse, worst first.
    pub new: Vec<Change>,
    /// Problems that are resolved, worst first.
    pub gone: Vec<Change>,
}

impl Changes {
    /// Returns the problems that appeared or were resolved between `before` and `now`.
    pub fn between(before: &Answered, now: &Answered) -> Self {
        let open = |known: &&Known| !known.accepted && known.severity != Severity::Unknown;
        let came = now.counted().filter(open).filter(|known| !before.says(known));
        let went = before.counted().filter(|known| {
            known.severity != Severity::Unknown && !now.mentions(known) && now.tells_of(known)
        });
        Self {
            since: before.observed_at.clone(),
            new: causes(came, |node| before.finishes(node) && now.stops(node)),
            gone: causes(went, |node| before.stops(node) && now.finishes(node)),
        }
    }
}

impl Answered {
    fn counted(&self) -> impl Iterator<Item = &Known> {
        self.findings.iter().filter(|known| known.severity > Severity::Info)
    }

    /// Returns whether any finding has the severity `unknown`.
    pub fn is_open(&self) -> bool {
        self.counted().any(|known| known.severity == Severity::Unknown)
    }

    fn mentions(&self, other: &Known) -> bool {
        self.counted().any(|known| known.cause() == other.cause())
    }

    /// Returns whether this result has a finding with the same cause and at least the same
    /// severity.
    fn says(&self, other: &Known) -> bool {
        let as_bad =
            |known: &Known| known.severity >= other.severity && known.severity != Severity::Unknown;
        self.counted().any(|known| known.cause() == other.cause() && as_bad(known))
    }

    /// Returns whether the absence of `known` from this result proves that it is resolved. That
    /// requires that its node was checked and that no `unknown` finding applies to the node.
    fn tells_of(&self, known: &Known) -> bool {
        let asked = match &known.node {
            Some(name) if !self.nodes.is_empty() => self.nodes.iter().any(|row| row.node == *name),
            _ => true,
        };
        let mut open = self.counted().filter(|finding| finding.severity == Severity::Unknown);
        asked && !open.any(|finding| finding.node.is_none() || finding.node == known.node)
    }

    fn row(&self, node: &str) -> Option<&Drained> {
        self.nodes.iter().find(|row| row.node == node && row.certainty == "certain")
    }

    fn finishes(&self, node: &str) -> bool {
        self.row(node).is_some_and(|row| row.outcome == "finishes")
    }

    fn stops(&self, node: &str) -> bool {
        self.row(node).is_some_and(|row| ["hangs", "fails", "refused"].contains(&&*row.outcome))
    }
}

impl Known {
    /// Returns a key that identifies the problem even when pods move between nodes.
    fn cause(&self) -> (&str, &str, Option<&str>, &str) {
        let object = &self.object;
        let name = match object.kind.as_str() {
            "Pod" => given_name(&object.name),
            // Only pod names have a generated suffix to strip.
            _ => &object.name,
        };
        (&self.code, &object.kind, object.namespace.as_deref(), name)
    }
}

/// Strips the generated suffixes from a pod name: `web-74f7d7bd55-gq6tc` becomes `web`.
fn given_name(name: &str) -> &str {
    let cut = |name: &str, length: std::ops::RangeInclusive<usize>| {
        let (start, end) = name.rsplit_once('-')?;
        let made_up = end.chars().all(|letter| MADE_UP.contains(letter));
        (length.contains(&end.len()) && made_up).then_some(start.len())
    };
    let Some(set) = cut(name, 5..=5) else { return name };
    &name[..cut(&name[..set], 8..=10).unwrap_or(set)]
}

/// Groups findings by cause, worst first. Each entry lists all nodes that show the problem.
fn causes<'a>(
    known: impl Iterator<Item = &'a Known>,
    turned: impl Fn(&str) -> bool,
) -> Vec<Change> {
    let mut groups: Vec<Vec<&Known>> = Vec::new();
    for known in known {
        match groups.iter_mut().find(|group| group[0].cause() == known.cause()) {
            Some(group) => group.push(known),
            None => groups.push(vec![known]),
        }
    }
    let change = |group: Vec<&Known>| {
        let worst = group
            .iter()
            .copied()
            .reduce(|worst, known| if known.severity > worst.severity { known } else { worst })?;
        let nodes: BTreeSet<String> = group.iter().filter_map(|known| known.node.clone()).collect();
        Some(Change {
            code: worst.code.clone(),
            severity: worst.severity,
            object: worst.object.clone(),
            turned: nodes.iter().filter(|node| turned(node)).cloned().collect(),
            nodes: nodes.into_iter().collect(),
            message: worst.message.clone(),
        })
    };
    let mut changes: Vec<Change> = groups.into_iter().filter_map(change).collect();
    changes.sort_by_key(|change| std::cmp::Reverse(change.severity));
    changes
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Builds a result for nodes n1 and n2. Each finding is written as `code severity kind/name
    /// node`.
    fn answer(findings: &[&str], hangs: &[&str]) -> Answered {
        let finding = |text: &&str| {
            let words: Vec<&str> = text.split(' ').collect();
            let (kind, name) = words[2].split_once('/').unwrap();
            json!({"code": words[0], "severity": words[1], "node": words[3], "message": words[2], "accepted": words.len() > 4,
                "object": {"kind": kind, "namespace": "a", "name": name}})
        };
        let row = |node: &str| json!({"node": node, "outcome": if hangs.contains(&node) { "hangs" } else { "finishes" }, "certainty": "certain"});
        serde_json::from_value(json!({
            "kind": "DrainPreflights", "observedAt": "2026-01-01T00:00:00Z",
            "nodes": [row("n1"), row("n2")], "findings": findings.iter().map(finding).collect::<Vec<_>>()
        }))
        .unwrap()
    }

    fn names(changes: &[Change]) -> Vec<&str> {
        changes.iter().map(|change| change.message.as_str()).collect()
    }

    const PDB: &str = "pdb-blocks-drain unsafe PodDisruptionBudget/ledger n1";

    #[test]
    fn a_new_cause_is_told_with_the_nodes_that_no_longer_drain() {
        let both = [PDB, "pdb-blocks-drain unsafe PodDisruptionBudget/ledger n2"];
        let changes = Changes::between(&answer(&[], &["n2"]), &answer(&both, &["n1", "n2"]));
        assert_eq!(names(&changes.new), ["PodDisruptionBudget/ledger"]);
        assert_eq!(changes.new[0].nodes, ["n1", "n2"]);
        assert_eq!(changes.new[0].turned, ["n1"]);
        let back = Changes::between(&answer(&both, &["n1"]), &answer(&[], &[]));
        assert!(back.new.is_empty());
        assert_eq!(back.gone[0].turned, ["n1"]);
    }

    #[test]
    fn pods_that_move_are_no_news() {
        let before = answer(&[PDB, "local-data at-risk Pod/web-74f7d7bd55-gq6tc n1"], &["n1"]);
        let now = answer(
            &[
                "pdb-blocks-drain unsafe PodDisruptionBudget/ledger n2",
                "local-data at-risk Pod/web-645ff7d7c5-dv2rt n2",
            ],
            &["n2"],
        );
        let changes = Changes::between(&before, &now);
        assert_eq!((changes.new, changes.gone), (vec![], vec![]));
    }

    #[test]
    fn what_got_worse_is_new_and_what_got_milder_is_not() {
        let (mild, bad) = ("single-replica at-risk D/db n1", "single-replica unsafe D/db n1");
        let between =
            |before, now| Changes::between(&answer(&[before], &[]), &answer(&[now], &[])).new.len();
        assert_eq!((between(mild, bad), between(bad, mild), between(bad, bad)), (1, 0, 0));
        assert_eq!(between(mild, "single-replica unsafe D/db n1 accepted"), 0);
        // An earlier `unknown` does not prove that the problem already existed.
        assert_eq!(between("single-replica unknown D/db n1", mild), 1);
    }

    #[test]
    fn what_cannot_be_told_is_not_gone() {
        let gone = |now: &Answered| Changes::between(&answer(&[PDB], &["n1"]), now).gone.len();
        assert_eq!(gone(&answer(&[], &[])), 1);
        assert_eq!(gone(&answer(&["not-assessed unknown Node/n1 n1"], &[])), 0);
        assert_eq!(gone(&answer(&["not-assessed unknown Node/n2 n2"], &[])), 1);
        let mut others = answer(&[], &[]);
        others.nodes.retain(|row| row.node == "n2");
        assert_eq!(gone(&others), 0);
    }

    #[test]
    fn made_up_parts_of_names_are_left_out() {
        for (name, given) in [
            ("web-74f7d7bd55-gq6tc", "web"),
            ("agent-gq6tc", "agent"),
            ("db-0", "db-0"),
            ("web-cache", "web-cache"),
            ("a-b-gq6tc", "a-b"),
        ] {
            assert_eq!(given_name(name), given, "{name}");
        }
    }
}
