//! Tries each row of `rows.yaml` with each workload kind, for one pod, all pods and only the new
//! revision, with and without a PDB. `cluster` builds the objects as their controllers write them.

mod cluster;

use std::sync::Arc;

use libtest_mimic::{Failed, Trial};
use serde::Deserialize;
use serde_json::Value;

use crate::fields::{list, text};
use crate::runner::{CommandResult, Formats, Input};
use crate::sample::{Extent, OneIn};
use crate::{fail_on_problems, wording};

const SAMPLE: OneIn = OneIn { quick: 6, ci: 1 };

/// The codes that say that a workload is broken now.
const PRESENT_CODES: [&str; 2] = ["workload-down", "replicas-not-ready"];

/// The predictions that a stuck pod causes.
const CONSEQUENCES: [&str; 2] = ["rollout-stalls", "pdb-blocks-drain"];

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Row {
    name: String,
    /// The state of the affected pods.
    pods: PodState,
    /// For how long that has been so.
    #[serde(default = "two_hours")]
    minutes: i64,
    /// A merge patch of each affected pod.
    #[serde(default)]
    pod: Value,
    /// A merge patch of the spec of their template.
    #[serde(default)]
    needs: Value,
    /// A merge patch of every Node.
    #[serde(default)]
    nodes: Value,
    #[serde(default)]
    objects: Vec<Value>,
    /// The error of a ReplicaSet that cannot create the pods.
    rejection: Option<String>,
    /// Words that the first block must have. A row without any is healthy.
    #[serde(default)]
    names: Vec<String>,
    /// The kinds and the scopes to which it applies, if not to all.
    kinds: Option<Vec<Kind>>,
    scopes: Option<Vec<Scope>>,
}

fn two_hours() -> i64 {
    120
}

#[derive(Clone, Copy, Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
enum PodState {
    /// They have a node, and are not Ready.
    Unready,
    /// The scheduler has found no node.
    Unschedulable,
    /// They have neither a node nor a condition.
    Unscheduled,
    /// Their grace period has ended.
    Terminating,
    Missing,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
enum Kind {
    Deployment,
    StatefulSet,
    DaemonSet,
}

/// The affected pods, of three.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
enum Scope {
    One,
    All,
    /// The first pod of a rollout.
    New,
}

struct Cell {
    row: Arc<Row>,
    kind: Kind,
    scope: Scope,
    has_budget: bool,
}

pub fn trials(extent: Extent) -> Vec<Trial> {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/offline/incidents/rows.yaml");
    let rows: Vec<Row> = serde_yaml::from_str(&std::fs::read_to_string(file).unwrap()).unwrap();

    let mut trials = Vec::new();
    for cell in rows.into_iter().flat_map(cells) {
        let Cell { row, kind, scope, has_budget } = &cell;
        let budget = if *has_budget { "-pdb" } else { "" };
        let name = format!("incidents/{}-{kind:?}-{scope:?}{budget}", row.name).to_lowercase();
        if extent.includes(&name, SAMPLE) {
            trials.push(Trial::test(name, move || cell.check()));
        }
    }
    trials
}

fn cells(row: Row) -> Vec<Cell> {
    let all_kinds = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];
    let kinds = row.kinds.clone().unwrap_or(all_kinds.into());
    let scopes = row.scopes.clone().unwrap_or([Scope::One, Scope::All, Scope::New].into());
    let row = Arc::new(row);

    let mut cells = Vec::new();
    for kind in kinds {
        for scope in scopes.iter().copied() {
            cells.push(Cell { row: Arc::clone(&row), kind, scope, has_budget: false });
            if kind != Kind::DaemonSet {
                cells.push(Cell { row: Arc::clone(&row), kind, scope, has_budget: true });
            }
        }
    }
    cells
}

struct Answer {
    question: String,
    result: CommandResult,
}

impl Answer {
    fn ask(input: &Input, question: &str) -> Result<Self, Failed> {
        let arguments = shlex::split(&format!("{question} --complete")).unwrap();
        let result = input.run_in_process(&arguments, Formats::JsonAndText)?;
        for page in result.pages() {
            let document = result.require_document()?;
            fail_on_problems(wording::wording_problems(document, page, &input.objects))?;
        }
        Ok(Self { question: question.to_owned(), result })
    }

    fn risks(&self) -> impl Iterator<Item = &Value> {
        let risks = self.result.document.iter().flat_map(|document| list(&document["risks"]));
        risks.filter(|risk| risk["severity"] != "info")
    }

    fn is_safe(&self) -> bool {
        self.result.verdict() == "safe"
    }

    fn first_to_do(&self) -> &str {
        self.risks().next().map_or("", |risk| text(&risk["cure"]["text"]))
    }

    fn require(&self, holds: bool, law: &str) -> Option<String> {
        (!holds).then(|| format!("`{}` breaks the law: {law}\n{}", self.question, self.result.page))
    }
}

fn has_code(risk: &Value, codes: &[&str]) -> bool {
    list(&risk["problems"]).iter().any(|problem| codes.contains(&text(&problem["code"])))
}

/// Returns whether a risk is a fault. A pod that only starts has the code as its cause.
fn is_fault(risk: &Value) -> bool {
    has_code(risk, &PRESENT_CODES)
        && !["pod-starting", "replicas-not-ready"].contains(&text(&risk["cause"]))
}

impl Cell {
    fn check(&self) -> Result<(), Failed> {
        let input = Input::new(cluster::objects(self));
        let restart = format!("rollout-preflight {:?}/web -n app", self.kind);
        let restart = Answer::ask(&input, &restart)?;
        let views = [Answer::ask(&input, "placement -A")?, Answer::ask(&input, "audit")?];

        let mut problems = Vec::new();
        if self.row.names.is_empty() {
            for answer in views.iter().chain([&restart]) {
                let stalls = answer.risks().any(|risk| has_code(risk, &["rollout-stalls"]));
                problems.push(answer.require(!answer.risks().any(is_fault), "no false alarm"));
                problems.push(answer.require(!stalls, "no rollout stalls on a healthy pod"));
            }
        } else {
            problems.extend(views.iter().flat_map(|view| self.check_view(view)));
            if self.stalls_rollout() {
                problems.push(restart.require(!restart.is_safe(), "a restart may stall"));
            }
            if self.has_budget && self.scope == Scope::One {
                problems.extend(check_blocked_budget(&input)?);
            }
        }

        let saved = Answer::ask(&input.saved(), "placement -A")?;
        let is_same = saved.risks().eq(views[0].risks());
        problems.push(saved.require(is_same, "a snapshot gives the same risks"));
        fail_on_problems(problems.into_iter().flatten().collect())
    }

    fn check_view(&self, view: &Answer) -> Vec<Option<String>> {
        let first = view.risks().next().unwrap_or(&Value::Null);
        let block = format!("{} {}", text(&first["text"]), view.first_to_do());
        let names_cause = self.row.names.iter().all(|word| block.contains(word));
        let is_one_block = !view.risks().skip(1).any(|risk| has_code(risk, &CONSEQUENCES));
        vec![
            view.require(is_fault(first), "the fault comes first"),
            view.require(names_cause, &format!("its block names {:?}", self.row.names)),
            view.require(is_one_block, "its consequences join its block"),
            view.require(!view.first_to_do().contains("PDB"), "the repair comes first"),
        ]
    }

    /// A ReplicaSet does not wait for a Terminating pod.
    fn stalls_rollout(&self) -> bool {
        (self.row.pods, self.kind) != (PodState::Terminating, Kind::Deployment)
    }
}

/// Checks the answers about a PDB that requires the two pods that are Ready.
fn check_blocked_budget(input: &Input) -> Result<Vec<Option<String>>, Failed> {
    let mut problems = Vec::new();
    for question in ["pdb -A", "drain-preflight n1"] {
        let answer = Answer::ask(input, question)?;
        let first_step = answer.first_to_do().split(". ").next().unwrap_or_default();
        problems.push(answer.require(!answer.is_safe(), "a PDB that blocks is not safe"));
        problems.push(answer.require(!first_step.contains("PDB"), "the repair comes first"));

        let page = Vec::from_iter(answer.result.page.split_whitespace()).join(" ");
        let counts_pods = page.contains("1 of 3 pods Ready") || page.contains("1 of its 3 pods");
        let loosens = page.contains("/spec/minAvailable");
        problems.push(answer.require(!loosens || counts_pods, "a looser PDB states its cost"));
    }
    Ok(problems)
}
