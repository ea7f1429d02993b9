//! Checks the preflight of a user who has the built-in `view` role and may also read nodes.

use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::{Value, json};

use crate::api::Api;
use crate::cluster::Cluster;
use crate::compare;
use crate::observed::Reality;
use crate::preflight;
use crate::state::Drain;

const USER: &str = "viewer";

/// The prefix of the line that reports this user's verdict to the parent process.
const VERDICT_PREFIX: &str = "with the view role and nodes: ";

/// The minimum percentage of drains that must get a definite verdict. It is checked only if there
/// are at least `MIN_SAMPLE_SIZE` drains.
const MIN_DEFINITE_PERCENT: usize = 80;
const MIN_SAMPLE_SIZE: usize = 30;

/// The prefix of the lines that report a wrong result for this user.
const WRONG_PREFIX: &str = "with the view role and nodes, wrong: ";

/// Finding codes that depend on webhooks and admission policies. This user cannot read those, so
/// the preflight assumes that there are none and says so.
const ADMISSION_CODES: [&str; 8] = [
    "apiservice-unserved",
    "conversion-webhook-unserved",
    "finalizer-holds-pod",
    "replacement-not-created",
    "single-replica",
    "webhook-blocks-eviction",
    "webhook-deadlock",
    "webhook-unserved",
];

/// Counters of all drains, of those with a definite verdict, and of those with a wrong result.
static TOTAL_DRAINS: AtomicUsize = AtomicUsize::new(0);
static DEFINITE_DRAINS: AtomicUsize = AtomicUsize::new(0);
static WRONG_DRAINS: AtomicUsize = AtomicUsize::new(0);

/// Creates the user's roles and bindings.
pub fn grant(api: &Api) {
    let group = "rbac.authorization.k8s.io";
    let object = |kind: &str, name: &str| json!({"apiVersion": format!("{group}/v1"), "kind": kind, "metadata": {"name": name}});
    let mut nodes = object("ClusterRole", "see-nodes");
    nodes["rules"] =
        json!([{"apiGroups": [""], "resources": ["nodes"], "verbs": ["get", "list", "watch"]}]);
    let bound = ["view", "see-nodes"].map(|role| {
        let mut binding = object("ClusterRoleBinding", &format!("{USER}-{role}"));
        binding["roleRef"] = json!({"apiGroup": group, "kind": "ClusterRole", "name": role});
        binding["subjects"] = json!([{"apiGroup": group, "kind": "User", "name": USER}]);
        binding
    });
    for object in [nodes].into_iter().chain(bound) {
        let path = api.collection_path(&object).expect("the path of roles");
        api.post(&path, &object).expect("a role");
    }
}

/// Runs the preflight as this user.
pub fn run_preflight(cluster: &Cluster, drain: &Drain) -> Result<Value, String> {
    let document = preflight::run_to_document(
        preflight::preflight_command(cluster, drain).args(["--as", USER]),
    )?;
    println!("{VERDICT_PREFIX}{}", compare::text(&document["verdict"]));
    if document["verdict"] == "unknown" {
        println!("{}", document["notAssessed"]);
    }
    Ok(document)
}

/// Prints a problem if this user gets a false `safe` or wrong advice. `full` is the administrator's
/// document.
pub fn check_result(document: &Value, full: &Value, reality: &Reality) {
    let mut problems = Vec::new();
    let serious = findings(full).into_iter().filter(|finding| finding["severity"] != "info");
    let mut codes = serious.map(|finding| compare::text(&finding["code"]).to_owned());
    if !codes.all(|code| ADMISSION_CODES.contains(&code.as_str())) {
        compare::check_false_safe(document, reality, &mut problems);
    }
    let known = destructive_commands(full);
    let more =
        destructive_commands(document).into_iter().filter(|command| !known.contains(command));
    problems.extend(
        more.map(|command| format!("advice that an administrator does not get: {command}")),
    );
    problems.iter().for_each(|problem| println!("{WRONG_PREFIX}{problem}"));
}

fn findings(document: &Value) -> Vec<Value> {
    document["findings"].as_array().cloned().unwrap_or_default()
}

/// Returns the suggested commands that use `--force` or delete a PDB, without this user's `--as`.
fn destructive_commands(document: &Value) -> Vec<String> {
    let commands = findings(document)
        .into_iter()
        .map(|finding| compare::text(&finding["remedy"]["command"]).to_owned());
    let destructive =
        commands.filter(|command| command.contains("--force") || command.contains("delete pdb"));
    destructive.map(|command| command.replace(&format!(" --as {USER}"), "")).collect::<Vec<_>>()
}

/// Updates the counters from the output of a trial's process.
pub fn update_counters(output: &str) {
    if let Some(verdict) = output.lines().find_map(|line| line.strip_prefix(VERDICT_PREFIX)) {
        TOTAL_DRAINS.fetch_add(1, Ordering::Relaxed);
        DEFINITE_DRAINS.fetch_add(usize::from(verdict != "unknown"), Ordering::Relaxed);
        let wrong = output.lines().find(|line| line.starts_with(WRONG_PREFIX));
        WRONG_DRAINS.fetch_add(usize::from(wrong.is_some()), Ordering::Relaxed);
        wrong.iter().for_each(|line| println!("{line}"));
    }
}

/// Prints how many drains got a definite verdict, and returns whether that meets the target.
pub fn meets_target() -> bool {
    let (total, definite) =
        (TOTAL_DRAINS.load(Ordering::Relaxed), DEFINITE_DRAINS.load(Ordering::Relaxed));
    if total < MIN_SAMPLE_SIZE {
        return true;
    }
    let wrong = WRONG_DRAINS.load(Ordering::Relaxed);
    println!(
        "{VERDICT_PREFIX}{definite} of {total} drains answered, at least {MIN_DEFINITE_PERCENT} % wanted; {wrong} wrongly"
    );
    definite * 100 >= total * MIN_DEFINITE_PERCENT
}
