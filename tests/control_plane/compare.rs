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
    if *outcome != reality.outcome {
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
    for (what, stated, found) in [
        ("verdict", &expect.verdict, &document["verdict"]),
        ("drain.outcome", &expect.outcome, &document["drain"]["outcome"]),
    ] {
        if found != stated {
            problems.push(format!("the state expects {what} {stated}; the document has {found}"));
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
pub fn check_codes(there: &[String], absent: &[String], document: &Value) -> Vec<String> {
    let codes: BTreeSet<&str> =
        items(&document["findings"]).filter_map(|finding| finding["code"].as_str()).collect();
    let kind = &document["kind"];
    let missing = there.iter().filter(|code| !codes.contains(code.as_str()));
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
    compare_outcomes(document, reality, &mut problems);
    let followed = document["drain"]["certainty"] == "certain"
        && (document["drain"]["outcome"] == reality.outcome
            || hang_timed_out(text(&document["drain"]["outcome"]), &reality.outcome, reality));
    compare_evictions(document, reality, followed, &mut problems);
    compare_blockers(document, reality, &mut problems);
    check_failures_predicted(document, reality, &mut problems);
    compare_pending_count(document, reality, followed, &mut problems);
    compare_outages(document, reality, &mut problems);
    compare_leaders(document, reality, &mut problems);
    compare_aftermath(document, reality, followed, &mut problems);
    compare_after_uncordon(document, reality, followed, &mut problems);
    check_false_safe(document, reality, &mut problems);
    problems
}

/// Returns whether a predicted hang showed up as a failure because of `--timeout`. The real drain
/// cannot distinguish a hang from being too slow.
fn hang_timed_out(predicted: &str, really: &str, reality: &Reality) -> bool {
    predicted == "hangs"
        && really == "fails"
        && reality.flags.iter().any(|flag| flag.starts_with("--timeout"))
}

fn compare_outcomes(document: &Value, reality: &Reality, problems: &mut Vec<String>) {
    let mut check = |what: &str, predicted: &Value, really: &str| {
        let outcome = predicted["outcome"].as_str().unwrap_or_default();
        let rank = |outcome: &str| OUTCOMES.iter().position(|known| *known == outcome);
        let agrees = match predicted["certainty"].as_str() {
            _ if outcome == "unknown" => true,
            Some("possible") => rank(really) <= rank(outcome),
            _ => really == outcome,
        };
        if !agrees && !hang_timed_out(outcome, really, reality) {
            problems.push(format!(
                "{what}: predicted {outcome} ({}, {}); really {really}",
                predicted["certainty"], predicted["why"]
            ));
        }
    };
    check("drain", &document["drain"], &reality.outcome);
    for node in &reality.per_node {
        match items(&document["drain"]["perNode"]).find(|predicted| predicted["node"] == node.node)
        {
            Some(predicted)
                if predicted["outcome"] != "not-reached" && node.outcome != "not-reached" =>
            {
                check(&format!("node {}", node.node), predicted, &node.outcome)
            }
            Some(predicted)
                if predicted["certainty"] == "certain" && predicted["outcome"] != node.outcome =>
            {
                check(&format!("node {}", node.node), predicted, &node.outcome);
            }
            Some(_) => {}
            None => check(&format!("node {}", node.node), &Value::Null, &node.outcome),
        }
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
    followed: bool,
    problems: &mut Vec<String>,
) {
    let mut real: BTreeMap<&str, Counts> = BTreeMap::new();
    let mut predicted: BTreeMap<&str, Counts> = BTreeMap::new();
    let mut replacements: BTreeMap<&str, Vec<&Value>> = BTreeMap::new();
    // Workloads whose predicted action is only the worst case.
    let mut hedged: BTreeSet<&str> = BTreeSet::new();
    // Workloads for which the number of evicted pods is uncertain.
    let mut open: BTreeSet<&str> = BTreeSet::new();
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
        let sent = ["evict", "delete"].contains(&action) || !entry["round"].is_null();
        let may_be_sent = !sent && entry["certainty"] == "possible";
        if sent || may_be_sent {
            replacements.entry(&pod.workload).or_default().push(&entry["replacement"]);
        }
        if may_be_sent {
            open.insert(&pod.workload);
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
    if followed {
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
            compare_replacements(workload, predicted, real, open.contains(workload), problems);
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

/// Compares the predicted replacements of a workload with the real ones. `open` means that the
/// number of evicted pods is uncertain.
fn compare_replacements(
    workload: &str,
    predicted: &[&Value],
    real: &Replacements,
    open: bool,
    problems: &mut Vec<String>,
) {
    if predicted.iter().any(|replacement| replacement["outcome"] == "unknown") {
        return;
    }
    let count = |outcome: &str| {
        predicted.iter().filter(|replacement| replacement["outcome"] == outcome).count()
    };
    let running = real.landed.len() + real.never_ready.len();
    let really = [
        ("lands", running),
        ("gated", real.gated),
        ("pending", real.pending),
        ("not-created", real.not_created),
        ("crash-loops", real.crash_looping.len()),
        ("not-running", real.not_running.len()),
    ];
    let certain = !open
        && predicted.iter().all(|replacement| {
            replacement["outcome"] == "none" || replacement["certainty"] == "certain"
        });
    for (outcome, seen) in really {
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

fn by_workload(reality: &Reality, of: impl Fn(&PodReality) -> bool) -> ByWorkload<'_> {
    let mut counts = BTreeMap::new();
    for pod in reality.pods.iter().filter(|pod| of(pod)) {
        *counts.entry(pod.workload.as_str()).or_default() += 1;
    }
    counts
}

fn is_subset(few: &ByWorkload<'_>, many: &ByWorkload<'_>) -> bool {
    few.iter().all(|(workload, count)| many.get(workload).is_some_and(|most| count <= most))
}

/// Returns whether exactly the predicted pods block a drain that hangs.
pub fn blockers_match_exactly(document: &Value, reality: &Reality) -> bool {
    let stays = |actions: &'static [&'static str]| {
        by_workload(reality, |pod| {
            eviction_row(document, pod)
                .is_some_and(|entry| actions.contains(&text(&entry["action"])))
        })
    };
    let (stuck, left) = (stays(&["stuck"]), stays(&["stuck", "fail"]));
    is_subset(&by_workload(reality, |pod| reality.is_stuck(pod)), &stuck)
        && by_workload(reality, |pod| reality.still_exists(pod)) == left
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
    // Preemption victims have no eviction row. A finding names their workload instead.
    let named = |workload: &str| {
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
    };
    for (workload, new) in &reality.replacements {
        if !reality.pods.iter().any(|pod| pod.workload == *workload) && named(workload) {
            continue;
        }
        let told = predicted_replacements(document, reality, workload);
        let really = [
            ("gated", new.gated),
            ("pending", new.pending),
            ("not-created", new.not_created),
            ("crash-loops", new.crash_looping.len()),
            ("not-running", new.not_running.len()),
        ];
        for (outcome, seen) in really {
            let rank = |name: &str| REPLACEMENTS.iter().position(|known| *known == name);
            let covers = |told: &&&str| **told == "unknown" || rank(told) >= rank(outcome);
            if told.iter().filter(covers).count() < seen {
                problems.push(format!(
                    "{workload}: replacements told {told:?}; really {seen} {outcome}"
                ));
            }
        }
    }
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
    followed: bool,
    problems: &mut Vec<String>,
) {
    let really: usize = reality.replacements.values().map(|new| new.pending).sum();
    let (least, most) = predicted_pending_range(document);
    if really > most || (followed && really < least) {
        problems.push(format!("pods without room: predicted {least} to {most}; really {really}"));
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
        let goes = |pod: &PodReality| {
            pod.name == *holder && pod.namespace == namespace && pod.fate != Fate::Kept
        };
        let told = listed.get(lease).copied();
        if (told.is_none() && reality.pods.iter().any(goes))
            || told.is_some_and(|told| !told.split(" or ").any(|one| one == holder))
        {
            problems
                .push(format!("lease {lease}: predicted leader {told:?}; really {holder} goes"));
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
    followed: bool,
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
    let told = names("pending");
    if !pending.is_subset(&told)
        || (followed && !has_uncertain_prediction(document) && pending != told)
    {
        problems.push(format!("after.pending: predicted {told:?}; really {pending:?}"));
    }
    if !followed {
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
    let told = names("exhaustedBudgets");
    if let Some(budget) = exhausted.iter().find(|budget| !told.contains(**budget)) {
        problems.push(format!("after.exhaustedBudgets: predicted {told:?}; really also {budget}"));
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
    followed: bool,
    problems: &mut Vec<String>,
) {
    for (workload, really) in reality.after_uncordon.iter().flatten() {
        let same = |loss: &&Value| {
            let [kind, namespace, name] =
                ["kind", "namespace", "name"].map(|field| text(&loss[field]));
            format!("{kind}/{namespace}/{name}") == *workload
        };
        let Some(loss) = items(&document["losses"]).find(same) else { continue };
        let count = |of: &Value| of.as_u64().and_then(|count| usize::try_from(count).ok());
        let told = &loss["afterUncordon"];
        let (Some(least), Some(most)) = (count(&told["least"]), count(&told["most"])) else {
            problems.push(format!("{workload}: no afterUncordon"));
            continue;
        };
        let really = (*really).min(count(&loss["before"]).unwrap_or(0));
        if really < least || (followed && !has_uncertain_prediction(document) && really > most) {
            problems.push(format!(
                "{workload}: predicted {least} to {most} Ready after the uncordon; really {really}"
            ));
        }
    }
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
        let goes_on = reality.short.contains(workload) && !reality.without_ready.contains(workload);
        let told =
            goes_on && predicted_replacements(document, reality, workload).contains(&"not-created");
        if !new.crash_looping.is_empty() || (new.not_created > 0 && !told) {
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
