//! Compares a preflight document with what the real drain did. Both are plain data, so the offline
//! tests use this module too.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::observed::{Fate, PodReality, Reality, Replacements};
use crate::state::Expect;

/// Drain outcomes from best to worst. A `possible` prediction also covers all better outcomes.
const OUTCOMES: [&str; 4] = ["finishes", "refused", "fails", "hangs"];

/// Returns the differences between the state's `expect` and the real drain.
pub fn check_reality(expect: &Expect, reality: &Reality) -> Vec<String> {
    let mut problems = Vec::new();
    let happens = &expect.happens;
    let outcome = happens.outcome.as_ref().unwrap_or(&expect.outcome);
    if *outcome != reality.outcome && !(happens.may_finish && reality.outcome == "finishes") {
        problems.push(format!("the state says the drain {outcome}; really it {}", reality.outcome));
    }
    let counts = [
        ("gone", happens.gone, reality.pods_with(Fate::Gone)),
        ("terminating", happens.terminating, reality.pods_with(Fate::Terminating)),
        ("pending", happens.pending, reality.sum_replacements(|new| new.pending)),
        (
            "crash-looping",
            happens.crash_looping,
            reality.sum_replacements(|new| new.crash_looping.len()),
        ),
        ("not created", happens.not_created, reality.sum_replacements(|new| new.not_created)),
        ("landed", happens.landed, reality.sum_replacements(|new| new.landed.len())),
    ];
    for (what, stated, seen) in counts {
        if stated.is_some_and(|stated| stated != seen) {
            problems.push(format!(
                "the state says {} {what}; really {seen}",
                stated.unwrap_or_default()
            ));
        }
    }
    if let Some(refused) = &happens.refused {
        let stated: BTreeSet<&str> = refused.iter().map(String::as_str).collect();
        if stated != reality.failed_probes() {
            problems.push(format!(
                "the state says refused: {stated:?}; really {:?}",
                reality.failed_probes()
            ));
        }
    }
    if let Some(words) = &happens.words
        && !reality.kubectl.iter().any(|line| line.contains(words))
    {
        problems.push(format!("kubectl did not say {words:?} but {:#?}", reality.kubectl));
    }
    problems
}

/// Returns the differences between the state's `expect` and the document.
pub fn check_expectations(expect: &Expect, document: &Value) -> Vec<String> {
    let mut problems = Vec::new();
    for (what, stated, actual) in [
        ("verdict", &expect.verdict, &document["verdict"]),
        ("drain.outcome", &expect.outcome, &document["drain"]["outcome"]),
    ] {
        if actual != stated {
            problems.push(format!("the state expects {what} {stated}; the document has {actual}"));
        }
    }
    problems.extend(check_codes(&expect.findings, &expect.absent, document));
    problems.extend(check_codes(
        &expect.reboot.findings,
        &expect.reboot.absent,
        &document["reboot"],
    ));
    problems
}

/// Reports required finding codes that are missing, and forbidden ones that are present.
pub fn check_codes(required: &[String], absent: &[String], document: &Value) -> Vec<String> {
    let codes: BTreeSet<&str> =
        items(&document["findings"]).filter_map(|finding| finding["code"].as_str()).collect();
    let kind = &document["kind"];
    let missing = required.iter().filter(|code| !codes.contains(code.as_str()));
    let present = absent.iter().filter(|code| codes.contains(code.as_str()));
    missing
        .map(|code| format!("the state expects the finding {code}; the {kind} has {codes:?}"))
        .chain(
            present.map(|code| format!("the state expects no finding {code}; the {kind} has it")),
        )
        .collect()
}

/// Returns every prediction in the document that the real drain contradicts.
pub fn compare(document: &Value, reality: &Reality) -> Vec<String> {
    let mut problems = Vec::new();
    // The harness takes a drain that waits for minutes as hanging. `writes/waits.rs` awaits the end.
    if document["drain"]["waitSeconds"].as_u64() > Some(60) && reality.outcome == "hangs" {
        check_false_safe(document, reality, &mut problems);
        return problems;
    }
    compare_outcomes(document, reality, &mut problems);
    let as_predicted = document["drain"]["certainty"] == "certain"
        && (document["drain"]["outcome"] == reality.outcome
            || hang_timed_out(text(&document["drain"]["outcome"]), &reality.outcome, reality));
    compare_evictions(document, reality, as_predicted, &mut problems);
    compare_blockers(document, reality, &mut problems);
    check_failures_predicted(document, reality, &mut problems);
    compare_pending_count(document, reality, as_predicted, &mut problems);
    compare_outages(document, reality, &mut problems);
    compare_leaders(document, reality, &mut problems);
    compare_aftermath(document, reality, as_predicted, &mut problems);
    compare_after_uncordon(document, reality, as_predicted, &mut problems);
    check_false_safe(document, reality, &mut problems);
    problems
}

/// Returns whether a predicted hang showed up as a failure because of `--timeout`. The real drain
/// cannot distinguish a hang from being too slow.
fn hang_timed_out(predicted: &str, actual: &str, reality: &Reality) -> bool {
    predicted == "hangs"
        && actual == "fails"
        && reality.flags.iter().any(|flag| flag.starts_with("--timeout"))
}

fn compare_outcomes(document: &Value, reality: &Reality, problems: &mut Vec<String>) {
    compare_outcome("drain", &document["drain"], &reality.outcome, reality, problems);
    for node in &reality.per_node {
        match items(&document["drain"]["perNode"]).find(|predicted| predicted["node"] == node.node)
        {
            Some(predicted)
                if predicted["outcome"] != "not-reached" && node.outcome != "not-reached" =>
            {
                compare_outcome(
                    &format!("node {}", node.node),
                    predicted,
                    &node.outcome,
                    reality,
                    problems,
                )
            }
            Some(predicted)
                if predicted["certainty"] == "certain" && predicted["outcome"] != node.outcome =>
            {
                compare_outcome(
                    &format!("node {}", node.node),
                    predicted,
                    &node.outcome,
                    reality,
                    problems,
                );
            }
            Some(_) => {}
            None => compare_outcome(
                &format!("node {}", node.node),
                &Value::Null,
                &node.outcome,
                reality,
                problems,
            ),
        }
    }
}

/// Compares the predicted outcome of the drain, or of one node, with the real one.
fn compare_outcome(
    what: &str,
    predicted: &Value,
    actual: &str,
    reality: &Reality,
    problems: &mut Vec<String>,
) {
    let outcome = predicted["outcome"].as_str().unwrap_or_default();
    let rank = |outcome: &str| OUTCOMES.iter().position(|known| *known == outcome);
    let agrees = match predicted["certainty"].as_str() {
        _ if outcome == "unknown" => true,
        Some("possible") => rank(actual) <= rank(outcome),
        _ => actual == outcome,
    };
    if !agrees && !hang_timed_out(outcome, actual, reality) {
        problems.push(format!(
            "{what}: predicted {outcome} ({}, {}); really {actual}",
            predicted["certainty"], predicted["why"]
        ));
    }
}

/// The predicted or observed numbers of removed and remaining pods of one workload.
#[derive(Default, PartialEq, Debug)]
struct Counts {
    gone: usize,
    remaining: usize,
}

fn compare_evictions(
    document: &Value,
    reality: &Reality,
    as_predicted: bool,
    problems: &mut Vec<String>,
) {
    let mut real: BTreeMap<&str, Counts> = BTreeMap::new();
    let mut predicted: BTreeMap<&str, Counts> = BTreeMap::new();
    let mut replacements: BTreeMap<&str, Vec<&Value>> = BTreeMap::new();
    // Workloads whose predicted action is only the worst case.
    let mut hedged: BTreeSet<&str> = BTreeSet::new();
    // Workloads for which the number of evicted pods is uncertain.
    let mut uncertain_count: BTreeSet<&str> = BTreeSet::new();
    for pod in &reality.pods {
        let Some(entry) = eviction_row(document, pod) else {
            if pod.fate != Fate::Kept {
                problems.push(format!(
                    "pod {}/{}: not in evictions; really {:?}",
                    pod.namespace, pod.name, pod.fate
                ));
            }
            continue;
        };
        let action = entry["action"].as_str().unwrap_or_default();
        let touched = pod.fate == Fate::Gone || (pod.fate == Fate::Terminating && !pod.ending);
        if ["keep", "refuse"].contains(&action)
            && touched
            && document["drain"]["certainty"] == "certain"
        {
            problems.push(format!(
                "pod {}/{}: predicted {action}; really {:?}",
                pod.namespace, pod.name, pod.fate
            ));
        }
        if entry["certainty"] == "possible" {
            hedged.insert(&pod.workload);
        }
        let (real, predicted) =
            (real.entry(&pod.workload).or_default(), predicted.entry(&pod.workload).or_default());
        *(if pod.fate == Fate::Gone { &mut real.gone } else { &mut real.remaining }) += 1;
        *(if ["evict", "delete"].contains(&action) {
            &mut predicted.gone
        } else {
            &mut predicted.remaining
        }) += 1;
        // The real drain may have evicted a different one of several identical pods, so predictions
        // are counted per workload.
        let evicted = ["evict", "delete"].contains(&action) || !entry["round"].is_null();
        let may_be_evicted = !evicted && entry["certainty"] == "possible";
        if evicted || may_be_evicted {
            replacements.entry(&pod.workload).or_default().push(&entry["replacement"]);
        }
        if may_be_evicted {
            uncertain_count.insert(&pod.workload);
        }
    }
    for entry in items(&document["evictions"]) {
        if !reality
            .pods
            .iter()
            .any(|pod| entry["pod"] == pod.name && entry["namespace"] == pod.namespace)
        {
            problems.push(format!(
                "eviction of {}/{}: no such pod was on the drained nodes",
                entry["namespace"], entry["pod"]
            ));
        }
    }
    if as_predicted {
        for (workload, predicted) in &predicted {
            let better =
                |real: &Counts| hedged.contains(workload) && real.remaining <= predicted.remaining;
            if !real.get(workload).is_some_and(|real| real == predicted || better(real)) {
                problems.push(format!(
                    "{workload}: predicted {predicted:?}; really {:?}",
                    real.get(workload)
                ));
            }
        }
        let none = Replacements::default();
        // Only built-in controllers run here: nothing replaces the pods of a custom kind.
        for (workload, predicted) in
            replacements.iter().filter(|(workload, _)| is_built_in(workload))
        {
            let real = reality.replacements.get(*workload).unwrap_or(&none);
            compare_replacements(
                workload,
                predicted,
                real,
                uncertain_count.contains(workload),
                problems,
            );
        }
    }
}

fn is_built_in(workload: &str) -> bool {
    let kinds = [
        "Pod",
        "Deployment",
        "ReplicaSet",
        "ReplicationController",
        "StatefulSet",
        "DaemonSet",
        "Job",
    ];
    kinds.iter().any(|kind| workload.split('/').next() == Some(kind))
}

/// Replacement outcomes from best to worst. A `possible` prediction also covers all better
/// outcomes.
const REPLACEMENTS: [&str; 7] =
    ["none", "lands", "gated", "pending", "not-created", "crash-loops", "not-running"];

/// Compares the predicted replacements of a workload with the real ones. `uncertain_count` means
/// that the number of evicted pods is uncertain.
fn compare_replacements(
    workload: &str,
    predicted: &[&Value],
    real: &Replacements,
    uncertain_count: bool,
    problems: &mut Vec<String>,
) {
    if predicted.iter().any(|replacement| replacement["outcome"] == "unknown") {
        return;
    }
    let count = |outcome: &str| {
        predicted.iter().filter(|replacement| replacement["outcome"] == outcome).count()
    };
    let running = real.landed.len() + real.never_ready.len();
    let actual = [
        ("lands", running),
        ("gated", real.gated),
        ("pending", real.pending),
        ("not-created", real.not_created),
        ("crash-loops", real.crash_looping.len()),
        ("not-running", real.not_running.len()),
    ];
    let certain = !uncertain_count
        && predicted.iter().all(|replacement| {
            replacement["outcome"] == "none" || replacement["certainty"] == "certain"
        });
    for (outcome, seen) in actual {
        let rank = |name: &str| REPLACEMENTS.iter().position(|known| *known == name);
        let worse: usize = REPLACEMENTS
            .iter()
            .filter(|other| rank(other) >= rank(outcome))
            .map(|other| count(other))
            .sum();
        let agrees = if certain { seen == count(outcome) } else { seen <= worse };
        if !agrees {
            let outcomes: Vec<_> = predicted
                .iter()
                .map(|replacement| {
                    format!("{} {}", replacement["outcome"], replacement["certainty"])
                })
                .collect();
            problems.push(format!(
                "{workload}: replacements predicted {outcomes:?}; really {real:?} ({outcome})"
            ));
        }
    }
    let nodes: BTreeSet<&str> = predicted
        .iter()
        .flat_map(|replacement| items(&replacement["nodes"]))
        .filter_map(Value::as_str)
        .collect();
    for node in real
        .landed
        .iter()
        .chain(&real.never_ready)
        .chain(&real.crash_looping)
        .chain(&real.not_running)
    {
        if !nodes.contains(node.as_str()) {
            problems
                .push(format!("{workload}: replacements predicted on {nodes:?}; really on {node}"));
        }
    }
}

/// Pod counts by workload. Names are not compared, because timing decides which of several
/// identical pods is affected.
type ByWorkload<'a> = BTreeMap<&'a str, usize>;

fn by_workload(reality: &Reality, predicate: impl Fn(&PodReality) -> bool) -> ByWorkload<'_> {
    let mut counts = BTreeMap::new();
    for pod in reality.pods.iter().filter(|pod| predicate(pod)) {
        *counts.entry(pod.workload.as_str()).or_default() += 1;
    }
    counts
}

fn is_subset(subset: &ByWorkload<'_>, superset: &ByWorkload<'_>) -> bool {
    subset.iter().all(|(workload, count)| superset.get(workload).is_some_and(|most| count <= most))
}

/// Returns whether exactly the predicted pods block a drain that hangs.
pub fn blockers_match_exactly(document: &Value, reality: &Reality) -> bool {
    let (stuck, left) = (
        pods_with_action(document, reality, &["stuck"]),
        pods_with_action(document, reality, &["stuck", "fail"]),
    );
    is_subset(&by_workload(reality, |pod| reality.is_stuck(pod)), &stuck)
        && by_workload(reality, |pod| reality.still_exists(pod)) == left
}

/// Counts the pods whose predicted action is one of `actions`.
fn pods_with_action<'a>(
    document: &Value,
    reality: &'a Reality,
    actions: &[&str],
) -> ByWorkload<'a> {
    by_workload(reality, |pod| {
        eviction_row(document, pod).is_some_and(|entry| actions.contains(&text(&entry["action"])))
    })
}

/// Checks the prediction of which pods block a drain that hangs.
fn compare_blockers(document: &Value, reality: &Reality, problems: &mut Vec<String>) {
    if reality.outcome != "hangs" || blockers_match_exactly(document, reality) {
        return;
    }
    let certain = document["drain"]["certainty"] == "certain"
        && !items(&document["evictions"])
            .any(|entry| entry["action"] == "stuck" && entry["certainty"] == "possible");
    let predicted = by_workload(reality, |pod| {
        eviction_row(document, pod).is_some_and(|entry| entry["action"] == "stuck")
    });
    let real = by_workload(reality, |pod| reality.is_stuck(pod));
    if certain || !is_subset(&real, &predicted) {
        problems.push(format!("stuck pods: predicted {predicted:?}; really {real:?}"));
    }
}

fn eviction_row<'a>(document: &'a Value, pod: &PodReality) -> Option<&'a Value> {
    items(&document["evictions"]).find(|entry| {
        entry["pod"] == pod.name && entry["namespace"] == pod.namespace && entry["node"] == pod.node
    })
}

/// Checks that every replacement that is Pending, crashing or not created was predicted, even if
/// the prediction is otherwise uncertain.
fn check_failures_predicted(document: &Value, reality: &Reality, problems: &mut Vec<String>) {
    for (workload, new) in &reality.replacements {
        // Preemption victims have no eviction row. A finding names their workload instead.
        if !reality.pods.iter().any(|pod| pod.workload == *workload)
            && has_replacement_finding(document, workload)
        {
            continue;
        }
        let predicted = predicted_replacements(document, reality, workload);
        let evicted = reality.pods.iter().filter(|pod| pod.workload == *workload).count();
        let victims = lost_victims(document, workload, evicted);
        let actual = [
            ("gated", new.gated),
            ("pending", new.pending),
            ("not-created", new.not_created),
            ("crash-loops", new.crash_looping.len()),
            ("not-running", new.not_running.len()),
        ];
        for (outcome, seen) in actual {
            let rank = |name: &str| REPLACEMENTS.iter().position(|known| *known == name);
            let covers =
                |predicted: &&&str| **predicted == "unknown" || rank(predicted) >= rank(outcome);
            if predicted.iter().filter(covers).count() + victims < seen {
                problems.push(format!(
                    "{workload}: replacements told {predicted:?}; really {seen} {outcome}"
                ));
            }
        }
    }
}

/// Counts the pods that a workload is predicted to lose beyond its evictions, which are preempted.
fn lost_victims(document: &Value, workload: &str, evicted: usize) -> usize {
    let preempts =
        items(&document["findings"]).any(|finding| finding["code"] == "replacement-preempts");
    let loss = items(&document["losses"]).find(|loss| {
        preempts
            && ["kind", "namespace", "name"].map(|field| text(&loss[field])).join("/") == workload
    });
    let lost = loss
        .and_then(|loss| loss["before"].as_u64()?.checked_sub(loss["after"]["least"].as_u64()?));
    usize::try_from(lost.unwrap_or(0)).unwrap_or(0).saturating_sub(evicted)
}

fn has_replacement_finding(document: &Value, workload: &str) -> bool {
    items(&document["findings"]).any(|finding| {
        let object = &finding["object"];
        let key = format!(
            "{}/{}/{}",
            text(&object["kind"]),
            text(&object["namespace"]),
            text(&object["name"])
        );
        text(&finding["code"]).starts_with("replacement-") && key == workload
    })
}

/// Returns the predicted minimum and maximum number of Pending replacements.
pub fn predicted_pending_range(document: &Value) -> (usize, usize) {
    let number =
        |field: &str| usize::try_from(document["after"]["pendingPods"][field].as_u64()?).ok();
    (number("least").unwrap_or(0), number("most").unwrap_or(usize::MAX))
}

/// Checks that the total number of Pending replacements is within the predicted range.
fn compare_pending_count(
    document: &Value,
    reality: &Reality,
    as_predicted: bool,
    problems: &mut Vec<String>,
) {
    let actual: usize = reality.replacements.values().map(|new| new.pending).sum();
    let (least, most) = predicted_pending_range(document);
    if actual > most || (as_predicted && actual < least) {
        problems.push(format!("pods without room: predicted {least} to {most}; really {actual}"));
    }
}

/// Returns the predicted outcomes of a workload's replacements.
fn predicted_replacements<'a>(
    document: &'a Value,
    reality: &Reality,
    workload: &str,
) -> Vec<&'a str> {
    let pods = reality.pods.iter().filter(|pod| pod.workload == workload);
    pods.filter_map(|pod| eviction_row(document, pod)?["replacement"]["outcome"].as_str()).collect()
}

/// Checks the prediction of which Leases lose their holder. Timing decides which of several
/// identical pods is evicted, so a holder that might have been evicted may be listed too.
fn compare_leaders(document: &Value, reality: &Reality, problems: &mut Vec<String>) {
    let Some(real) = &reality.leaders else { return };
    let listed: BTreeMap<String, &str> = items(&document["leaders"])
        .map(|row| {
            (format!("{}/{}", text(&row["namespace"]), text(&row["lease"])), text(&row["holder"]))
        })
        .collect();
    for (lease, holder) in real {
        let namespace = lease.split('/').next().unwrap_or_default();
        let is_evicted = |pod: &PodReality| {
            pod.name == *holder && pod.namespace == namespace && pod.fate != Fate::Kept
        };
        let predicted = listed.get(lease).copied();
        if (predicted.is_none() && reality.pods.iter().any(is_evicted))
            || predicted.is_some_and(|predicted| !predicted.split(" or ").any(|one| one == holder))
        {
            problems.push(format!(
                "lease {lease}: predicted leader {predicted:?}; really {holder} goes"
            ));
        }
    }
    for lease in listed.keys().filter(|lease| !real.contains_key(*lease)) {
        problems.push(format!("lease {lease}: its holder is not on a drained node"));
    }
}

/// Checks the predicted state after the drain.
fn compare_aftermath(
    document: &Value,
    reality: &Reality,
    as_predicted: bool,
    problems: &mut Vec<String>,
) {
    let after = &document["after"];
    let names = |field: &str| -> BTreeSet<String> {
        items(&after[field]).filter_map(Value::as_str).map(str::to_lowercase).collect()
    };
    let pending: BTreeSet<String> = reality
        .replacements
        .iter()
        .filter(|(_, new)| new.pending > 0)
        .map(|(workload, _)| workload.to_lowercase())
        .collect();
    let predicted = names("pending");
    if !pending.is_subset(&predicted)
        || (as_predicted && !has_uncertain_prediction(document) && pending != predicted)
    {
        problems.push(format!("after.pending: predicted {predicted:?}; really {pending:?}"));
    }
    if !as_predicted {
        return;
    }
    // Only the PDBs of the drained pods are compared.
    let concerned: BTreeSet<String> = items(&document["evictions"])
        .flat_map(|entry| {
            items(&entry["budgets"])
                .map(|name| format!("{}/{}", text(&entry["namespace"]), text(name)))
        })
        .collect();
    let exhausted: BTreeSet<&String> = reality.exhausted_budgets.intersection(&concerned).collect();
    let predicted = names("exhaustedBudgets");
    if let Some(budget) = exhausted.iter().find(|budget| !predicted.contains(**budget)) {
        problems
            .push(format!("after.exhaustedBudgets: predicted {predicted:?}; really also {budget}"));
    }
    let gone: BTreeSet<&str> = reality
        .pods
        .iter()
        // Pods without a controller are never replaced, and have their own finding.
        .filter(|pod| {
            pod.fate == Fate::Gone
                && !pod.workload.starts_with("Job/")
                && !pod.workload.starts_with("Pod/")
        })
        .map(|pod| pod.workload.as_str())
        .collect();
    let short: Vec<&String> =
        reality.short.iter().filter(|workload| gone.contains(workload.as_str())).collect();
    if after["nextNodeMayFollow"] == true
        && (!short.is_empty() || !exhausted.is_empty() || reality.outcome != "finishes")
    {
        problems.push(format!(
            "after.nextNodeMayFollow: really the drain {}, fewer Ready in {short:?}, used up \
                {exhausted:?}",
            reality.outcome
        ));
    }
    for workload in reality.without_ready.iter().filter(|workload| gone.contains(workload.as_str()))
    {
        if !has_finding_about(document, workload) {
            problems.push(format!(
                "{workload}: no finding says that nothing of it is Ready afterwards"
            ));
        }
    }
}

/// Returns whether any finding is about `workload`.
fn has_finding_about(document: &Value, workload: &str) -> bool {
    let mut parts = workload.splitn(3, '/').skip(1);
    let (namespace, name) = (parts.next(), parts.next());
    items(&document["findings"]).any(|finding| {
        let object = &finding["object"];
        object["namespace"].as_str() == namespace && object["name"].as_str() == name
    })
}

/// Returns whether any prediction is only `possible`.
pub fn has_uncertain_prediction(document: &Value) -> bool {
    let possible = |value: &Value| value["certainty"] == "possible";
    possible(&document["drain"])
        || items(&document["evictions"])
            .any(|entry| possible(entry) || possible(&entry["replacement"]))
        || items(&document["unserved"]).any(possible)
}

pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn compare_outages(document: &Value, reality: &Reality, problems: &mut Vec<String>) {
    // The preflight does not check availability if the drain evicts nothing.
    let idle = items(&document["evictions"])
        .all(|entry| entry["action"] == "keep" || entry["action"] == "refuse")
        && reality.pods_with(Fate::Kept) == reality.pods.len();
    for probe in &reality.probes {
        let predicted: Vec<&Value> = items(&document["unserved"])
            .filter(|entry| entry["what"] == probe.what && entry["name"] == probe.name)
            .collect();
        let until = |entry: &&Value, until: &str| entry["until"] == until;
        if probe.before && !idle && !predicted.iter().any(|entry| until(entry, "already")) {
            problems.push(format!(
                "{} {}: really unserved before the drain; predicted {predicted:?}",
                probe.what, probe.name
            ));
        }
        if probe.had_outage()
            && !probe.before
            && !predicted.iter().any(|entry| !until(entry, "already"))
        {
            problems.push(format!(
                "{} {}: really refused for {:.1} s; predicted {predicted:?}",
                probe.what, probe.name, probe.refused_seconds
            ));
        }
        let later = |entry: &&&Value| !until(entry, "already");
        if probe.had_outage()
            && probe.at_end
            && !probe.before
            && predicted.iter().filter(later).all(|entry| until(entry, "replacement-ready"))
        {
            problems.push(format!(
                "{} {}: still refused at the end; predicted {predicted:?}",
                probe.what, probe.name
            ));
        }
        for entry in predicted.iter().filter(|entry| entry["certainty"] == "certain") {
            // A drain can also restore an unavailable service, by moving its pods to nodes where
            // they can run.
            if until(entry, "already") {
                if !probe.before {
                    problems.push(format!(
                        "{} {}: really served before the drain; predicted {entry}",
                        probe.what, probe.name
                    ));
                }
                continue;
            }
            let brief = until(entry, "replacement-ready");
            if !probe.had_outage() && !brief {
                problems.push(format!(
                    "{} {}: predicted unserved until {}; really refused for {:.1} s",
                    probe.what, probe.name, entry["until"], probe.refused_seconds
                ));
            }
            if probe.at_end == brief {
                problems.push(format!(
                    "{} {}: predicted unserved until {}; at the end really refused: {}",
                    probe.what, probe.name, entry["until"], probe.at_end
                ));
            }
        }
    }
}

/// Checks the predicted number of Ready pods of each workload after the uncordon. More are allowed
/// only if the prediction was uncertain.
fn compare_after_uncordon(
    document: &Value,
    reality: &Reality,
    as_predicted: bool,
    problems: &mut Vec<String>,
) {
    for (workload, actual) in reality.after_uncordon.iter().flatten() {
        let Some(loss) = items(&document["losses"]).find(|loss| loss_key(loss) == *workload) else {
            continue;
        };
        let count = |value: &Value| value.as_u64().and_then(|count| usize::try_from(count).ok());
        let predicted = &loss["afterUncordon"];
        let (Some(least), Some(most)) = (count(&predicted["least"]), count(&predicted["most"]))
        else {
            problems.push(format!("{workload}: no afterUncordon"));
            continue;
        };
        let actual = (*actual).min(count(&loss["before"]).unwrap_or(0));
        if actual < least || (as_predicted && !has_uncertain_prediction(document) && actual > most)
        {
            problems.push(format!(
                "{workload}: predicted {least} to {most} Ready after the uncordon; really {actual}"
            ));
        }
    }
}

/// Returns `Kind/namespace/name` for a row of `losses`.
fn loss_key(loss: &Value) -> String {
    let [kind, namespace, name] = ["kind", "namespace", "name"].map(|field| text(&loss[field]));
    format!("{kind}/{namespace}/{name}")
}

/// Checks for the one error that is never acceptable: the verdict was `safe`, but the real drain
/// did harm.
pub fn check_false_safe(document: &Value, reality: &Reality, problems: &mut Vec<String>) {
    let mut wrong = Vec::new();
    if reality.outcome != "finishes" {
        wrong.push(format!("the drain {}", reality.outcome));
    }
    wrong.extend(
        reality
            .probes
            .iter()
            .filter(|probe| probe.had_outage() && !probe.before)
            .map(|probe| format!("{} was refused for {:.1} s", probe.name, probe.refused_seconds)),
    );
    for (workload, new) in &reality.replacements {
        // A workload that stays up may lack a replica, if that was predicted.
        let stays_up =
            reality.short.contains(workload) && !reality.without_ready.contains(workload);
        let predicted = stays_up
            && predicted_replacements(document, reality, workload).contains(&"not-created");
        if !new.crash_looping.is_empty() || (new.not_created > 0 && !predicted) {
            wrong.push(format!("{workload} is left with {new:?}"));
        }
    }
    // A short outage of a GPUStack component may be only a note, and a Job recreates its pods. An
    // application without a Ready pod is never safe.
    wrong.extend(
        reality
            .without_ready
            .iter()
            .filter(|workload| {
                ["Deployment/app", "Deployment/tenant", "StatefulSet/", "Pod/"]
                    .iter()
                    .any(|kind| workload.starts_with(kind))
            })
            .map(|workload| format!("{workload} has nothing Ready any more")),
    );
    if document["verdict"] == "safe" && !wrong.is_empty() {
        problems.push(format!("FALSE SAFE: {}", wrong.join("; ")));
    }
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}
