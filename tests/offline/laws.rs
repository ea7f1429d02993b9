//! Laws that hold for every cluster, and so need no expected answer.
//!
//! - With less data, no verdict and no cell of the audit becomes `safe`.
//! - With less room, or with a provider down on another node, an `unsafe` does not improve.
//! - A crash loop or a dead node gives no view and no audit a better verdict.
//! - Each finding that counts is in one risk, the to-do is the first cure, and that cure works.
//! - `fixes` and `remaining` are in the order of the risks, and renaming a workload changes no cure.
//! - The default answer names or counts every risk, every node and every workload that goes down.
//! - `--accept CODE` accepts every finding with that code, except a lost quorum in a plan.
//! - The audit agrees with the command for each event, and a scoped audit with the full one.
//!
//! `tests/control_plane/live.rs` checks that a live answer equals the answer from a dump.

use std::collections::{BTreeMap, BTreeSet};

use gpustack_ha::cluster::kinds::Kind;
use gpustack_ha::cluster::snapshot::Scope;
use gpustack_ha::gpustack::install::{self, Installations};
use libtest_mimic::Failed;
use serde_json::{Value, json};

use crate::advice_laws::{deviating_values, redundant_advice};
use crate::fields::{identify, list, text};
use crate::runner::{Formats, Input, kind_of};
use crate::seeded;
use crate::worse;

/// The kinds for which a running pod is no evidence, so that nothing is assumed about them.
const DECIDING_KINDS: [Kind; 6] = [
    Kind::Node,
    Kind::Service,
    Kind::PodDisruptionBudget,
    Kind::PersistentVolume,
    Kind::PersistentVolumeClaim,
    Kind::CsiNode,
];

/// The verdicts in ascending order.
const VERDICTS: [&str; 4] = ["safe", "at-risk", "unknown", "unsafe"];

/// The commands about one node, each with its column in the audit.
const NODE_COMMANDS: [(&str, &str); 2] =
    [("drain-preflight", "drain"), ("node-failure", "nodeFailure")];

/// Maximum number of nodes, namespaces and workloads that are asked about one by one.
const MAX_SUBJECTS: usize = 3;

/// The verdicts of one cluster, each by a description of its question.
type Verdicts = BTreeMap<String, String>;

/// Checks all laws on a complete cluster.
pub fn check(cluster: &Input) -> Result<(), Failed> {
    const NAMESPACES: [&str; 4] = ["rook-ceph", "longhorn-system", "cnpg-system", "storage"];
    let is_provider = |namespace: &str| NAMESPACES.contains(&namespace);

    for_each_install(cluster, |own| check_with_providers(own, is_provider))
}

/// The commands ask which of several installations is meant, so each is checked on its own.
pub fn for_each_install(
    cluster: &Input,
    check: impl Fn(&Input) -> Result<(), Failed>,
) -> Result<(), Failed> {
    let namespaces = namespaces_of_several_installs(cluster);
    if namespaces.is_empty() {
        return check(cluster);
    }
    for own in &namespaces {
        let mut objects = cluster.objects.clone();
        objects.retain(|object| {
            let namespace = text(&object["metadata"]["namespace"]);
            namespace == *own || !namespaces.contains(&namespace)
        });
        check(&Input::new(objects))
            .map_err(|failure| format!("in {own}: {}", failure.message().unwrap_or_default()))?;
    }
    Ok(())
}

fn namespaces_of_several_installs(cluster: &Input) -> Vec<&str> {
    match cluster.snapshot(true).map(|snapshot| install::find(snapshot, None, None)) {
        Some(Installations::Several(all)) => all.iter().map(|install| install.namespace).collect(),
        _ => Vec::new(),
    }
}

/// `is_provider` tells whether a namespace belongs to a provider.
fn check_with_providers(cluster: &Input, is_provider: fn(&str) -> bool) -> Result<(), Failed> {
    let audit = ask(cluster, "audit --complete")?;
    if audit.is_null() {
        return Err("the audit prints no document".into());
    }
    let violations = [
        less_data(cluster, &audit)?,
        less_room(cluster, is_provider)?,
        worse(cluster, &audit)?,
        agreement(cluster, &audit)?,
        acceptance(cluster)?,
        cures(cluster)?,
        views(cluster, &audit)?,
    ]
    .concat();
    if violations.is_empty() { Ok(()) } else { Err(violations.join("\n").into()) }
}

/// Checks all laws on the cluster of a seed.
pub fn check_seed(seed: u64) -> Result<(), Failed> {
    let cluster = Input::new(seeded::cluster(seed));
    let renamed = Input::new(seeded::cluster_with_names(seed, ["web-dev", "web-staging"]));
    let (same, different) = (cures_of_twins(&cluster)?, cures_of_twins(&renamed)?);
    if same != different {
        return Err(format!("with one name the cures are {same:?}, else {different:?}").into());
    }
    let (same, different) = (outages_of_twins(&cluster)?, outages_of_twins(&renamed)?);
    if same != different {
        return Err(format!("with one name the outages are {same:?}, else {different:?}").into());
    }
    check_with_providers(&cluster, seeded::is_provider_namespace)
}

/// Returns for each twin whether the script of a plan announces its outage, and its losses in each drain.
fn outages_of_twins(cluster: &Input) -> Result<Vec<String>, Failed> {
    let script =
        cluster.run_binary(&["drain-plan", "--complete"].map(str::to_owned), "sh", None)?.stdout;
    let script = String::from_utf8(script)?;
    let mut outages: Vec<String> = seeded::TWIN_NAMESPACES
        .iter()
        .map(|namespace| format!("$DOWN {namespace}/"))
        .filter(|line| script.contains(line))
        .collect();

    for node in seeded::NODES {
        let drain = ask(cluster, &format!("drain-preflight {node} --complete"))?;
        let losses = list(&drain["losses"])
            .iter()
            .filter(|loss| seeded::TWIN_NAMESPACES.contains(&text(&loss["namespace"])));
        outages.extend(
            losses.map(|loss| format!("{node}: {} keeps {}", loss["namespace"], loss["lowest"])),
        );
    }
    outages.sort();
    Ok(outages)
}

/// Returns the cause and the kind of cure of each risk of the twin workloads.
fn cures_of_twins(cluster: &Input) -> Result<BTreeSet<String>, Failed> {
    let arguments = ["audit", "--complete"].map(str::to_owned);
    let audit =
        cluster.run_in_process(&arguments, Formats::JsonAndText)?.document.unwrap_or_default();
    let mut cures = BTreeSet::new();
    for risk in list(&audit["risks"]) {
        let namespaces =
            list(&risk["workloads"]).iter().map(|workload| text(&workload["namespace"]));
        for namespace in namespaces.filter(|namespace| seeded::TWIN_NAMESPACES.contains(namespace))
        {
            cures.insert(format!("{namespace}: {} {}", risk["cause"], risk["cure"]["kind"]));
        }
    }
    Ok(cures)
}

/// Checks that `fixes` and `remaining` of an audit follow the order of its risks.
fn order(audit: &Value) -> Vec<String> {
    let risks = list(&audit["risks"]);
    let risk_of =
        |problem: &Value| risks.iter().position(|risk| list(&risk["problems"]).contains(problem));
    let of_fix = |fix: &Value| list(&fix["prevents"]).iter().filter_map(risk_of).min();
    let lists = [
        ("fixes", list(&audit["fixes"]).iter().map(of_fix).collect::<Vec<_>>()),
        ("remaining", list(&audit["remaining"]).iter().map(risk_of).collect()),
    ];
    let unsorted = lists.iter().filter(|(_, positions)| !positions.is_sorted());
    unsorted.map(|(name, positions)| format!("{name} belong to the risks {positions:?}")).collect()
}

/// Returns the document of a command line, or `null` if it prints none.
pub fn ask(cluster: &Input, line: &str) -> Result<Value, Failed> {
    let arguments = Vec::from_iter(line.split_whitespace().map(str::to_owned));
    Ok(cluster.run_in_process(&arguments, Formats::Verdicts)?.document.unwrap_or_default())
}

pub fn rank(verdict: &Value) -> Option<usize> {
    VERDICTS.iter().position(|it| verdict == it)
}

fn cells(audit: &Value) -> Verdicts {
    let cells = list(&audit["workloads"]).iter().flat_map(|row| {
        ["drain", "rollout", "nodeFailure"].map(|column| {
            (format!("{column} of {}", identify(row).join("/")), text(&row[column]).to_owned())
        })
    });
    cells.collect()
}

/// Returns the verdict of each drain, of each failure, and of all rollouts.
fn event_verdicts(cluster: &Input, flags: &str) -> Result<Verdicts, Failed> {
    let mut verdicts = Verdicts::new();
    let mut add = |question: String, answer: &Value| {
        verdicts.insert(
            format!("{question} {flags}").replace(" --complete", ""),
            text(&answer["verdict"]).to_owned(),
        );
    };
    for row in list(&ask(cluster, &format!("drain-preflight --each {flags}"))?["nodes"]) {
        add(format!("drain-preflight {}", text(&row["node"])), row);
    }
    for row in list(&ask(cluster, &format!("node-failure --each {flags}"))?["failures"]) {
        add(format!("node-failure {}", text(&row["nodes"][0])), row);
    }
    add(
        "rollout-preflight -A".to_owned(),
        &ask(cluster, &format!("rollout-preflight -A {flags}"))?,
    );
    Ok(verdicts)
}

/// Returns the flags that tolerate all that a workload's own outage would report. What remains are
/// its effects on others, which less data most easily hides.
fn tolerant_flags() -> &'static str {
    "--max-downtime=1h --accept=single-replica,failure-outage,failure-stays-down,replacement-pending"
}

fn less_data(cluster: &Input, audit: &Value) -> Result<Vec<String>, Failed> {
    let mut full = cells(audit);
    for flags in ["", tolerant_flags()] {
        full.extend(event_verdicts(cluster, &format!("{flags} --complete"))?);
    }
    full.retain(|_, verdict| verdict == "at-risk" || verdict == "unsafe");
    let present = BTreeSet::from_iter(cluster.objects.iter().filter_map(kind_of));
    let unread = unread_workload_kinds(cluster, &present);
    let mut violations = Vec::new();
    for kind in DECIDING_KINDS.into_iter().filter(|it| present.contains(it) && !full.is_empty()) {
        let partial = cluster.without_kinds(&[&[kind], unread.as_slice()].concat());
        let mut verdicts = cells(&ask(&partial, "audit")?);
        for flags in ["", tolerant_flags()] {
            verdicts.extend(event_verdicts(&partial, flags)?);
        }
        for (question, _) in verdicts.iter().filter(|(_, verdict)| *verdict == "safe") {
            violations.extend(
                full.get(question).map(|it| format!("{question} is {it}, but safe without {kind}")),
            );
        }
    }
    Ok(violations)
}

/// Returns the absent workload kinds that even `--complete` does not take as empty, because pods name
/// them as owners. Listing them as empty would give the partial cluster more data than the full one.
pub fn unread_workload_kinds(cluster: &Input, present: &BTreeSet<Kind>) -> Vec<Kind> {
    let Some(snapshot) = cluster.snapshot(true) else { return Vec::new() };
    let mut kinds = vec![Kind::Deployment, Kind::ReplicaSet, Kind::StatefulSet, Kind::DaemonSet];
    kinds.retain(|kind| !present.contains(kind) && !snapshot.covered(*kind, &Scope::Cluster));
    kinds
}

fn less_room(cluster: &Input, is_provider: fn(&str) -> bool) -> Result<Vec<String>, Failed> {
    let nodes = cluster.objects.iter().filter(|it| it["kind"] == "Node");
    let nodes = BTreeSet::from_iter(nodes.map(|it| text(&it["metadata"]["name"])));
    let mut violations = Vec::new();
    for node in nodes.into_iter().take(MAX_SUBJECTS) {
        let worse = [
            ("less room", change_objects(cluster, |it| fill_other_node(it, node))),
            (
                "providers down",
                change_objects(cluster, |it| stop_provider_elsewhere(it, node, is_provider)),
            ),
        ];
        for (command, _) in NODE_COMMANDS {
            let line = format!("{command} {node} --complete");
            // A pod that stays Pending cannot crash on a port, and preempts no other.
            let stays = |it: &Value| {
                it["severity"] == "unsafe"
                    && it["code"] != "host-port-collision"
                    && it["accepted"] == false
                    && !is_about_preempted_pods(cluster, it, node)
            };
            if !list(&ask(cluster, &line)?["findings"]).iter().any(stays) {
                continue;
            }
            for (change, worse) in worse.iter().filter(|it| it.1.objects != cluster.objects) {
                let verdict = &ask(worse, &line)?["verdict"];
                if verdict == "safe" || verdict == "at-risk" {
                    violations.push(format!("{line} is unsafe, but {verdict} with {change}"));
                }
            }
        }
    }
    Ok(violations)
}

/// Returns whether a finding is about the replacement of pods that only a preemption stops: they run
/// on other nodes, with a lower priority than a pod of `node`.
fn is_about_preempted_pods(cluster: &Input, finding: &Value, node: &str) -> bool {
    let pods = cluster.objects.iter().filter(|object| object["kind"] == "Pod");
    let priority = |pod: &Value| pod["spec"]["priority"].as_i64().unwrap_or(0);
    let highest = pods.clone().filter(|pod| pod["spec"]["nodeName"] == node).map(priority).max();

    let [_, namespace, name] = identify(&finding["object"]);
    let own: Vec<&Value> = pods
        .filter(|pod| pod["metadata"]["namespace"] == namespace)
        .filter(|pod| text(&pod["metadata"]["name"]).starts_with(name))
        .collect();
    ["replacement-pending", "failure-stays-down"].contains(&text(&finding["code"]))
        && !own.is_empty()
        && own.iter().all(|pod| pod["spec"]["nodeName"] != node && Some(priority(pod)) < highest)
}

fn change_objects(cluster: &Input, change: impl Fn(&mut Value)) -> Input {
    let mut objects = cluster.objects.clone();
    objects.iter_mut().for_each(change);
    Input::new(objects)
}

fn fill_other_node(object: &mut Value, node: &str) {
    if object["kind"] == "Node" && object["metadata"]["name"] != node {
        object["status"]["allocatable"]["cpu"] = json!("1m");
        object["status"]["allocatable"]["memory"] = json!("1Mi");
    }
}

/// Makes a pod of a provider, an operator or a node plugin unready, unless it runs on `node`.
fn stop_provider_elsewhere(object: &mut Value, node: &str, is_provider: fn(&str) -> bool) {
    if object["kind"] == "Pod"
        && object["spec"]["nodeName"] != node
        && is_provider(text(&object["metadata"]["namespace"]))
    {
        object["status"]["conditions"] = json!([{"type": "Ready", "status": "False"}]);
    }
}

fn worse(cluster: &Input, audit: &Value) -> Result<Vec<String>, Failed> {
    worse::violations(&cluster.objects, |damaged, command| {
        let line = format!("{command} --complete");
        match damaged {
            Some(objects) => ask(&Input::new(objects.to_vec()), &line),
            None if command == "audit" => Ok(audit.clone()),
            None => ask(cluster, &line),
        }
    })
}

fn agreement(cluster: &Input, audit: &Value) -> Result<Vec<String>, Failed> {
    let (rows, mut violations) = (list(&audit["workloads"]), Vec::new());
    for (command, column) in NODE_COMMANDS {
        let arguments = [command, "--each", "--complete"].map(str::to_owned);
        let answer = cluster.run_in_process(&arguments, Formats::JsonAndText)?;
        let each = answer.document.unwrap_or_default();
        violations.extend(check_nothing_hidden(&each, &answer.page));
        for finding in list(&each["findings"]).iter().filter(|it| it["accepted"] == false) {
            let row = rows.iter().find(|row| identify(row) == identify(&finding["object"]));
            if row.is_some_and(|row| rank(&row[column]) < rank(&finding["severity"])) {
                violations.push(format!("the audit's {column} omits: {}", finding["message"]));
            }
        }
        // A gap can leave one workload's cell open, although another makes the event at-risk anyway.
        let is_open = |row: &Value| {
            row[column] == "unknown"
                && list(&each["notAssessed"])
                    .iter()
                    .any(|gap| text(&gap["what"]).contains(text(&row["name"])))
        };
        for row in rows.iter().filter(|row| {
            // A cell keeps the verdict of an accepted finding.
            rank(&row[column]) > rank(&each["verdict"])
                && !list(&row["accepted"]).contains(&column.into())
                && !(each["verdict"] == "at-risk" && is_open(row))
        }) {
            violations.push(format!("{column} is worse than {command} says: {row}"));
        }
    }
    let has_rollouts = |row: &&Value| {
        !["Pod", "Job", "ReplicaSet", "ReplicationController"].contains(&text(&row["kind"]))
    };
    for row in rows.iter().filter(has_rollouts).filter(|row| row["rollout"] == "safe") {
        let [kind, namespace, name] = identify(row);
        // The pods of a deleted controller have a row, but nothing can roll them out.
        let is_built_in = ["Deployment", "StatefulSet", "DaemonSet"].contains(&kind);
        let exists = cluster.objects.iter().any(|object| {
            let meta = &object["metadata"];
            object["kind"] == kind
                && meta["namespace"] == namespace
                && meta["name"] == name
                && meta["deletionTimestamp"].is_null()
        });
        if is_built_in && !exists {
            continue;
        }
        let line = format!("rollout-preflight {kind}/{name} -n {namespace} --complete");
        let verdict = &ask(cluster, &line)?["verdict"];
        if verdict != "safe" {
            violations.push(format!("the audit says safe, but {line} says {verdict}"));
        }
    }
    let namespaces = BTreeSet::from_iter(rows.iter().map(|row| text(&row["namespace"])));
    for namespace in namespaces.into_iter().rev().take(MAX_SUBJECTS) {
        let scoped = ask(cluster, &format!("audit -n {namespace} --complete"))?;
        let own = rows.iter().filter(|row| row["namespace"] == namespace);
        if !own.clone().eq(list(&scoped["workloads"])) {
            violations
                .push(format!("audit -n {namespace} has other rows: {}", scoped["workloads"]));
        }
        let counted = own.filter(|row| !has_limit(audit, row));
        let worst =
            counted.flat_map(|row| NODE_COMMANDS.map(|(_, column)| rank(&row[column]))).max();
        if worst.is_some_and(|worst| rank(&scoped["verdict"]) < worst) {
            violations.push(format!("audit -n {namespace} is better than its cells"));
        }
    }
    Ok(violations)
}

/// Returns whether the workload of a row has a limit, whose cell keeps its verdict.
fn has_limit(audit: &Value, row: &Value) -> bool {
    let mut limits = list(&audit["findings"]).iter().filter(|finding| finding["limit"] == true);
    limits.any(|finding| identify(&finding["object"]) == identify(row))
}

/// Checks that a view is not `safe` if the failure of a node takes down a workload that it covers.
fn views(cluster: &Input, audit: &Value) -> Result<Vec<String>, Failed> {
    let arguments = ["placement", "-A", "--complete"].map(str::to_owned);
    let placement =
        cluster.run_in_process(&arguments, Formats::JsonAndText)?.document.unwrap_or_default();
    let mut violations = check_risks(&placement);
    let nodes = cluster.objects.iter().filter(|object| object["kind"] == "Node").count();
    let down = list(&audit["workloads"]).iter().find(|row| {
        ["Deployment", "StatefulSet"].contains(&text(&row["kind"]))
            && row["nodeFailure"] == "unsafe"
            && !has_limit(audit, row)
            && !list(&row["accepted"]).contains(&"nodeFailure".into())
    });
    if let Some(row) = down.filter(|_| nodes > 1 && placement["verdict"] == "safe") {
        violations.push(format!("placement is safe, but a failure takes down {}", row["name"]));
    }
    Ok(violations)
}

/// Checks the risks of the audit, of all rollouts, and of the drain and the failure of one node.
fn cures(cluster: &Input) -> Result<Vec<String>, Failed> {
    let node = cluster
        .objects
        .iter()
        .find(|it| it["kind"] == "Node")
        .map(|it| text(&it["metadata"]["name"]));
    let of_node = node
        .into_iter()
        .flat_map(|node| NODE_COMMANDS.map(|(command, _)| format!("{command} {node}")));
    let mut violations = Vec::new();
    for line in of_node.chain(["audit".to_owned(), "rollout-preflight -A".to_owned()]) {
        let ask = |commands: &[Value]| {
            let words = line.split(' ').chain(["--complete"]);
            let words = words.chain(commands.iter().flat_map(|it| ["--with", text(it)]));
            cluster.run_in_process(&Vec::from_iter(words.map(str::to_owned)), Formats::JsonAndText)
        };
        let answer = ask(&[])?;
        let before = answer.document.unwrap_or_default();
        let mut found = [
            check_risks(&before),
            check_nothing_hidden(&before, &answer.page),
            redundant_advice(cluster, &before),
            deviating_values(cluster, &before),
        ]
        .concat();
        let first = list(&before["risks"]).iter().find(|risk| risk["limit"] != true);
        let first = first.unwrap_or(&Value::Null);
        // `--with` assumes the worst placement, which no preference rules out.
        let is_preference = |command: &Value| {
            text(command).contains("ScheduleAnyway") && first["cure"]["kind"] == "manual"
        };
        if let commands @ [_, ..] = list(&first["cure"]["commands"])
            && !commands.iter().any(is_preference)
        {
            let after = ask(commands)?.document.unwrap_or_default();
            let is_same = |it: &Value| {
                it["cause"] == first["cause"]
                    && list(&it["workloads"])
                        .iter()
                        .any(|it| list(&first["workloads"]).contains(it))
            };
            let is_left = after.is_null() || list(&after["risks"]).iter().any(is_same);
            found.extend(is_left.then(|| format!("{} leaves its risk", first["cure"]["text"])));
        }
        violations.extend(found.into_iter().map(|it| format!("{line}: {it}")));
    }
    let arguments = ["placement", "-A", "--complete"].map(str::to_owned);
    let view =
        cluster.run_in_process(&arguments, Formats::JsonAndText)?.document.unwrap_or_default();
    violations.extend(redundant_advice(cluster, &view));
    violations.extend(deviating_values(cluster, &view));
    Ok(violations)
}

/// Checks that the risks of a document hold its findings, and that its to-do is the first cure.
pub fn check_risks(document: &Value) -> Vec<String> {
    let risks = list(&document["risks"]);
    let keys = |all: &mut dyn Iterator<Item = &Value>| {
        let mut keys = Vec::from_iter(all.map(|it| format!("{} {}", it["code"], it["object"])));
        keys.sort();
        keys
    };
    let counts =
        |it: &&Value| it["severity"] != "info" && it["accepted"] != true && it["limit"] != true;
    let findings = keys(&mut list(&document["findings"]).iter().filter(counts));
    let grouped = keys(&mut risks.iter().filter(counts).flat_map(|it| list(&it["problems"])));
    let mut violations = order(document);
    if findings != grouped {
        violations.push(format!("the risks have {grouped:?}, but the findings are {findings:?}"));
    }
    for risk in risks.iter().filter(|it| text(&it["cure"]["text"]).is_empty()) {
        violations.push(format!("{} has no cure", risk["text"]));
    }
    let (todo, first) = (text(&document["headline"]["todo"]), risks.iter().find(counts));

    if let Some(cure) = first.map(|it| text(&it["cure"]["text"])).filter(|it| !todo.contains(it)) {
        violations.push(format!("the to-do `{todo}` is not the first cure, `{cure}`"));
    }
    violations
}

/// The number of rows that every table shows.
const MIN_ROWS: usize = 12;

/// Checks that the default answer names or counts what its document has.
pub fn check_nothing_hidden(document: &Value, page: &str) -> Vec<String> {
    // Long names wrap after a slash or a hyphen.
    let joined = String::from_iter(page.split_whitespace());
    let is_named = |name: &Value| joined.contains(text(name));
    let (rows, noun) = match text(&document["kind"]) {
        "DrainPreflights" => {
            (Vec::from_iter(list(&document["nodes"]).iter().map(|it| &it["node"])), "node")
        }
        "NodeFailures" => {
            let rows = list(&document["failures"]).iter();
            (rows.map(|it| it.get("zone").unwrap_or(&it["nodes"][0])).collect(), "node")
        }
        "DrainPreflight" => {
            let down = list(&document["findings"]).iter();
            let down = down.filter(|it| it["code"] == "single-replica" && it["severity"] != "info");
            (down.map(|it| &it["object"]["name"]).collect(), "workload")
        }

        _ => return Vec::new(),
    };
    let counts_rest = rows.len() > MIN_ROWS && page.contains(&format!(" more {noun}s"));
    let omitted = rows.into_iter().filter(|it| !counts_rest && !is_named(it));
    omitted.map(|name| format!("the page omits {name}:\n{page}")).collect()
}

/// Checks that accepting all codes of an answer leaves no finding that counts.
fn acceptance(cluster: &Input) -> Result<Vec<String>, Failed> {
    let mut violations = Vec::new();
    for line in [
        "drain-plan --pod-selector=!runtime.gpustack.ai/workload --complete",
        "stuck --complete",
        "node-failure --each --complete",
    ] {
        let open_codes = |document: &Value| -> BTreeSet<String> {
            let open = list(&document["findings"]).iter().filter(|finding| {
                ["at-risk", "unsafe"].contains(&text(&finding["severity"]))
                    && finding["accepted"] != true
            });
            let codes = open.map(|finding| text(&finding["code"]).to_owned());
            codes
                .filter(|code| document["kind"] != "DrainPlan" || code != "etcd-quorum-lost")
                .collect()
        };
        let codes = open_codes(&ask(cluster, line)?);
        if codes.is_empty() {
            continue;
        }
        let flags: String = codes.iter().map(|code| format!(" --accept={code}")).collect();
        let left = open_codes(&ask(cluster, &format!("{line}{flags}"))?);
        violations.extend(
            left.intersection(&codes).map(|code| format!("{line} ignores --accept={code}")),
        );
    }
    Ok(violations)
}
