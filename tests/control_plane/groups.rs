//! Compares the predictions for LeaderWorkerSets with their real controller.
//!
//! A trial predicts an update or a drain for each of its cases, runs all of them at once, and
//! records the complete groups until nothing moves. Then it sets the advised strategies.

mod controller;
mod generate;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use libtest_mimic::{Failed, Trial};
use serde_json::{Value, json};

use crate::api::{has_condition, namespace, str_at};
use crate::harness::{self, Harness, plugin_binary};
use crate::{load, preflight, rollouts, sample, settling, switches};

use generate::{Case, Event, NAME, number};

/// The variable that names the state file in the trial's own process.
pub const GROUPS_ENV_VAR: &str = "CONTROL_PLANE_GROUPS";
const CONTROLLER_ENV_VAR: &str = "CONTROL_PLANE_LWS";

const CASES_PER_SEED: usize = 12;

/// How long nothing may change until an update counts as stalled.
const PATIENCE: Duration = Duration::from_secs(20);
const DEADLINE: Duration = Duration::from_secs(300);
const ADVISED_STRATEGY: &str = "{maxSurge: 0, maxUnavailable: 1}";

/// Returns a trial for each seed of `SEEDS`, or for two seeds with `ALL=1`. The controller takes
/// minutes to build, so none runs by default.
pub fn trials() -> Vec<Trial> {
    let seeds = switches::seeds_or(sample::first(1..=2, 0)).into_iter();
    seeds.map(|seed| Trial::test(format!("groups-{seed}"), move || run_apart(seed))).collect()
}

fn run_apart(seed: u64) -> Result<(), Failed> {
    let controller = controller::PROGRAM.ensure_built()?;
    let scratch = tempfile::tempdir()?;
    let file = scratch.path().join(format!("{seed}.yaml"));
    let nodes: Vec<Value> =
        generate::cases(seed, CASES_PER_SEED).into_iter().flat_map(|case| case.nodes).collect();
    rollouts::write_state(&file, json!({"nodes": nodes}), &[]);
    harness::run_isolated_trial(&[(GROUPS_ENV_VAR, &file), (CONTROLLER_ENV_VAR, &controller)])
}

/// The result of an update or a drain, in complete groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Ending {
    finishes: bool,
    lowest: usize,
    after: usize,
}

/// Runs the cases of the seed that the file is named after.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    let seed = file.file_stem().and_then(|stem| stem.to_str()?.parse().ok()).expect("a seed");
    let cases = generate::cases(seed, CASES_PER_SEED);
    let folder = PathBuf::from(std::env::var_os(CONTROLLER_ENV_VAR).expect("the controller"));
    Harness::run(file, components, |scene| {
        let _controller = controller::Controller::start(scene, &folder);
        let groups = CompleteGroups::watch(scene);
        install(scene, &cases, &groups);
        cordon_other_nodes(scene, &cases);

        let documents: Vec<Value> = cases.iter().map(|case| predict(scene, case)).collect();
        groups.forget_lowest();
        let endings = run_events(scene, &cases, &documents, &groups);

        let mut problems = compare(&cases, &documents, &endings);
        problems.extend(follow_advice(scene, &cases, &documents, &groups));
        problems
    })
}

fn install(scene: &Harness, cases: &[Case], groups: &CompleteGroups) {
    for case in cases {
        load::apply(
            &scene.api,
            &json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": case.namespace}}),
        );
        load::apply(&scene.api, &case.resource);
        case.budget.iter().for_each(|budget| load::apply(&scene.api, budget));
    }
    let are_complete = || cases.iter().all(|case| groups.of(case).0 == case.replicas());
    settling::settle(&scene.api, PATIENCE * 2, DEADLINE, are_complete);
    assert!(
        are_complete(),
        "{}",
        fs::read_to_string(scene.cluster.file_path("lws.log")).expect("a log")
    );
}

fn pods_of(scene: &Harness, case: &Case) -> Vec<Arc<Value>> {
    let mut pods = scene.api.list_cached("/api/v1/pods");
    pods.retain(|pod| namespace(pod) == case.namespace);
    pods
}

/// Returns the node at `position` among those that run a case's pods.
fn node_with_pods(scene: &Harness, case: &Case, position: usize) -> String {
    let pods = pods_of(scene, case);
    let nodes: BTreeSet<&str> = pods.iter().map(|pod| str_at(pod, "/spec/nodeName")).collect();
    nodes.iter().nth(position % nodes.len()).expect("a node").to_string()
}

fn cordon_other_nodes(scene: &Harness, cases: &[Case]) {
    for case in cases.iter().filter(|case| case.has_cordoned_node) {
        if let Event::Drain(position) = case.event {
            let arguments = ["cordon".to_owned(), node_with_pods(scene, case, position + 1)];
            let output = scene.cluster.run_kubectl(&arguments);
            assert!(output.status.success(), "{output:?}");
        }
    }
}

/// Returns the arguments of kubectl for a case's event, or the nodes to drain one by one.
fn kubectl_arguments(scene: &Harness, case: &Case) -> Vec<String> {
    match &case.event {
        Event::Update(resource) => {
            let file = scene.cluster.file_path(&format!("{}.json", case.namespace));
            fs::write(&file, resource.to_string()).expect("a manifest");
            ["apply", "-f", &file.to_string_lossy()].map(str::to_owned).to_vec()
        }
        Event::Drain(position) => {
            vec!["drain".to_owned(), node_with_pods(scene, case, *position)]
        }
        Event::OneByOne => {
            let pods = pods_of(scene, case);
            let workers =
                pods.iter().filter(|pod| str_at(pod, "/metadata/name").matches('-').count() == 2);
            workers.map(|pod| str_at(pod, "/spec/nodeName").to_owned()).collect()
        }
    }
}

fn predict(scene: &Harness, case: &Case) -> Value {
    let (mut command, arguments) = (Command::new(plugin_binary()), kubectl_arguments(scene, case));
    match case.event {
        Event::Update(_) => command.args([
            "rollout-preflight",
            "--with",
            &format!("kubectl {}", arguments.join(" ")),
        ]),
        Event::Drain(_) => command.args(["drain-preflight", &arguments[1]]),
        Event::OneByOne => command.args(["drain-preflight", "--one-by-one"]).args(arguments),
    };
    command.args(["-o", "json", "--kubeconfig"]).arg(&scene.cluster.kubeconfig);
    preflight::run_to_document(&mut command)
        .unwrap_or_else(|why| crate::outcome::exit_with_wrong_result(why))
}

fn is_updated(scene: &Harness, case: &Case, groups: &CompleteGroups) -> bool {
    let pods = pods_of(scene, case);
    groups.of(case).0 == case.replicas()
        && pods.len() == case.replicas() * case.size()
        && pods.iter().all(|pod| str_at(pod, "/spec/containers/0/image") == "example:2")
}

fn event_command(scene: &Harness, case: &Case, document: &Value) -> Command {
    let kubectl = scene.cluster.kubectl(&kubectl_arguments(scene, case));
    if !matches!(case.event, Event::OneByOne) {
        return kubectl;
    }
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", str_at(document, "/drainCommand")]);
    shell.env("PATH", Path::new(kubectl.get_program()).parent().expect("a folder"));
    shell
}

fn run_events(
    scene: &Harness,
    cases: &[Case],
    documents: &[Value],
    groups: &CompleteGroups,
) -> Vec<Ending> {
    let commands: Vec<Command> = cases
        .iter()
        .zip(documents)
        .map(|(case, document)| event_command(scene, case, document))
        .collect();
    let start = |mut command: Command| {
        command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("kubectl")
    };
    let mut children: Vec<_> = commands.into_iter().map(start).collect();
    settling::settle(&scene.api, PATIENCE, DEADLINE, || false);

    let mut endings = Vec::new();
    for (case, child) in cases.iter().zip(&mut children) {
        let has_succeeded =
            child.try_wait().expect("kubectl").is_some_and(|status| status.success());
        let _ = child.kill();
        let _ = child.wait();
        let (after, lowest) = groups.of(case);
        let finishes = has_succeeded
            && (!matches!(case.event, Event::Update(_)) || is_updated(scene, case, groups));
        endings.push(Ending { finishes, lowest, after });
    }
    endings
}

/// Returns the worst and the best ending that a document allows.
fn predicted_endings(case: &Case, document: &Value) -> (Ending, Ending) {
    let (result, counts) = match case.event {
        Event::Update(_) => (&document["rollouts"][0], &document["rollouts"][0]),
        Event::Drain(_) | Event::OneByOne => (&document["drain"], &document["losses"][0]),
    };
    let count = |value: &Value| if value.is_null() { case.replicas() } else { number(value) };
    let worst = Ending {
        finishes: result["outcome"] == "finishes",
        lowest: count(&counts["lowest"]),
        after: count(&counts["after"]["least"]),
    };
    let finishes = worst.finishes || result["certainty"] != "certain";
    (worst, Ending { finishes, after: count(&counts["after"]["most"]), ..worst })
}

/// Prints the figures, and returns the cases that ended otherwise than predicted.
fn compare(cases: &[Case], documents: &[Value], endings: &[Ending]) -> Vec<String> {
    let (mut problems, mut figures) = (Vec::new(), BTreeMap::<String, usize>::new());
    for ((case, document), real) in cases.iter().zip(documents).zip(endings) {
        let (predicted, best) = predicted_endings(case, document);
        // The PDB overlooks the workers of a new leader only briefly, and kubectl may not retry just then.
        let missed_window =
            case.budget.as_ref().is_some_and(|budget| !budget["spec"]["minAvailable"].is_number())
                && real.lowest == predicted.lowest + 1
                && real.lowest < case.replicas();
        let is_possible = (predicted.finishes..=best.finishes).contains(&real.finishes)
            && (real.lowest == predicted.lowest || missed_window)
            && (predicted.after..=best.after).contains(&real.after);
        let grade = match (predicted == best, is_possible) {
            (_, true) if missed_window => "pessimistic",
            (true, true) => "exact",
            (false, true) => "among the possible",
            (_, false) => "wrong",
        };
        let event = match case.event {
            Event::Update(_) => "update",
            Event::Drain(_) => "drain",
            Event::OneByOne => "one by one",
        };
        *figures.entry(format!("{event} {grade}")).or_default() += 1;
        *figures.entry(format!("{event} that does not finish")).or_default() +=
            usize::from(!real.finishes);
        *figures.entry(format!("{event} with an outage")).or_default() +=
            usize::from(real.lowest == 0);

        let is_false_safe = document["verdict"] == "safe" && (!real.finishes || real.lowest == 0);
        if grade != "exact" || is_false_safe {
            let text = format!(
                "{} ({event}, {}): {real:?}, predicted {predicted:?} and {}\n  {} nodes of {}, PDB: {}, {}",
                case.namespace,
                grade,
                document["verdict"],
                case.nodes.len(),
                case.nodes[0]["allocatable"],
                case.budget.is_some(),
                case.resource["spec"]
            );
            println!("{text}");
            problems.extend((grade == "wrong" || is_false_safe).then_some(text));
        }
    }
    println!("figures: {}", json!(figures));
    problems
}

/// Sets the strategy that a document advises for a stall, and returns the updates that still stall.
fn follow_advice(
    scene: &Harness,
    cases: &[Case],
    documents: &[Value],
    groups: &CompleteGroups,
) -> Vec<String> {
    let is_advised =
        |document: &Value| str_at(document, "/risks/0/cure/text").contains(ADVISED_STRATEGY);
    let advised = cases.iter().zip(documents).filter(|(_, document)| is_advised(document));
    let advised: Vec<&Case> = advised.map(|(case, _)| case).collect();
    let strategy: Value = serde_saphyr::from_str(ADVISED_STRATEGY).expect("YAML");
    for case in &advised {
        let mut patch =
            json!({"spec": {"rolloutStrategy": {"rollingUpdateConfiguration": strategy}}});
        ["apiVersion", "kind", "metadata"]
            .iter()
            .for_each(|field| patch[field] = case.resource[field].clone());
        load::apply(&scene.api, &patch);
    }

    let stalled = || advised.iter().filter(|case| !is_updated(scene, case, groups));
    settling::settle(&scene.api, PATIENCE, DEADLINE, || stalled().count() == 0);
    println!(
        "advice: {} of {} strategies let {NAME} finish",
        advised.len() - stalled().count(),
        advised.len()
    );
    stalled().map(|case| format!("{} stalls with the advised strategy", case.namespace)).collect()
}

/// The complete groups of each namespace, followed by a watch so that no short gap is missed.
#[derive(Clone, Default)]
struct CompleteGroups(Arc<Mutex<BTreeMap<String, ReadyMembers>>>);

#[derive(Default)]
struct ReadyMembers {
    /// The group index and the revision of each Ready pod, by UID.
    groups: BTreeMap<String, [String; 2]>,
    size: usize,
    lowest: usize,
}

impl ReadyMembers {
    fn complete(&self) -> usize {
        let mut members: BTreeMap<_, usize> = BTreeMap::new();
        self.groups.values().for_each(|group| *members.entry(group).or_default() += 1);
        members.values().filter(|count| **count == self.size).count()
    }
}

impl CompleteGroups {
    fn watch(scene: &Harness) -> Self {
        let groups = Self::default();
        let shared = groups.clone();
        rollouts::watch_pods(scene, move |pod, is_deleted| shared.record(pod, is_deleted));
        groups
    }

    fn record(&self, pod: &Value, is_deleted: bool) {
        let text = |field: &str, name: &str| {
            let value = &pod["metadata"][field][format!("leaderworkerset.sigs.k8s.io/{name}")];
            value.as_str().unwrap_or_default().to_owned()
        };
        let mut all = self.0.lock().expect("the groups");
        let (members, uid) =
            (all.entry(namespace(pod).to_owned()).or_default(), str_at(pod, "/metadata/uid"));
        members.size = text("annotations", "size").parse().unwrap_or_default();
        if !is_deleted && settling::is_active(pod) && has_condition(pod, "Ready") {
            members.groups.insert(
                uid.to_owned(),
                ["group-index", "template-revision-hash"].map(|name| text("labels", name)),
            );
        } else {
            members.groups.remove(uid);
        }
        members.lowest = members.lowest.min(members.complete());
    }

    fn forget_lowest(&self) {
        self.0
            .lock()
            .expect("the groups")
            .values_mut()
            .for_each(|members| members.lowest = members.complete());
    }

    /// Returns the number of a case's complete groups now, and at its lowest.
    fn of(&self, case: &Case) -> (usize, usize) {
        let all = self.0.lock().expect("the groups");
        all.get(&case.namespace).map_or((0, 0), |members| (members.complete(), members.lowest))
    }
}
