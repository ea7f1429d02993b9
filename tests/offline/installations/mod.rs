//! Follows the advice of `values generate` on generated installations, in the simulation. If a report
//! wants a step before the upgrade, the test takes that step and goes on. [`Law`] lists what must hold.
//!
//! `generate` makes the installations, `chart` turns values into objects, and `cluster` changes them.

mod chart;
mod cluster;
mod generate;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use libtest_mimic::Failed;
use serde_json::Value;

use crate::advice_laws::deviating_values;
use crate::fields::{list, text};
use crate::runner::{Formats, Input};
use chart::{KUEUE, NAMESPACE, SERVER, WORKER};
use cluster::{Advice, Cluster};
use generate::{Installation, NodeKind};

/// The simulated components hold no Leases.
const WITHOUT_LEASES: &str = "--accept=lease-missing";

/// Advice that undoes a recommended setting.
const UNDOING_ADVICE: [&str; 3] =
    ["loosen the spread", "set nodeTaintsPolicy", "remove minDomains"];

const MAX_FIRST_STEPS: usize = 5;

/// The first minor version with `matchLabelKeys` in a spread, and the first with all rules that we use.
const LABEL_KEYS_SINCE: u32 = 27;
const ALL_RULES_SINCE: u32 = 31;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Law {
    /// A step before the upgrade is needed, and a user can take it.
    FirstStep,
    /// The upgrade finishes, and makes no drain hang that finished before. The values tolerate no
    /// drainer's taint and no reserved node, and a second run changes nothing.
    Upgrade,
    /// The report says "may share a node" only if the cluster forces that.
    SharedNode,
    /// After an upgrade that restarts them, Kueue and the worker each run in two zones.
    Zones,
    /// `verify` passes, or names only what no setting fixes. No command advises undoing a setting.
    Verify,
    /// `audit` has only limits, or each of its risks names something that the user can do.
    CleanBill,
    /// The replicas are apart again after a drain, a restart and the replacement of a node.
    Separation,
    /// If nodes leave for good and two remain, new values let the drains finish again.
    Shrinking,
    /// If a small cluster gains nodes, new values use them.
    Growth,
}

/// The seeds that have reached each law.
static REACHED: Mutex<BTreeMap<Law, BTreeSet<u64>>> = Mutex::new(BTreeMap::new());

type Outcome<T = ()> = Result<T, String>;

pub fn check_seed(seed: u64) -> Result<(), Failed> {
    let installation = Installation::from_seed(seed);
    let result = Cluster::install(&installation).and_then(|cluster| Trial { seed, cluster }.run());
    result.map_err(|violation| format!("{violation}\n{installation:?}").into())
}

/// Prints how many seeds have reached each law, so that an excuse that ends too many shows.
pub fn print_coverage() {
    let reached = REACHED.lock().expect("the counts");
    let counts: Vec<String> =
        reached.iter().map(|(law, seeds)| format!("{law:?} {}", seeds.len())).collect();
    if !counts.is_empty() {
        println!("seeds that reached each law of installations: {}", counts.join(", "));
    }
}

#[derive(Clone)]
struct Trial {
    seed: u64,
    cluster: Cluster,
}

impl Trial {
    fn reach(&self, law: Law) {
        REACHED.lock().expect("the counts").entry(law).or_default().insert(self.seed);
    }

    fn installation(&self) -> &Installation {
        &self.cluster.installation
    }

    fn run(mut self) -> Outcome {
        let report = self.upgrade()?;
        let ordinary = self.installation().names(NodeKind::is_ordinary);
        let is_impaired = self.installation().has_impaired_node();
        if self.installation().count_usable() > 1 {
            self.check_verify(&report)?;
            self.check_clean_bill()?;
            self.check_advice_keeps_settings(&ordinary[0])?;
            if !is_impaired || ordinary.len() > 2 {
                self.clone().check_separation(&ordinary[0], &report)?;
            }
        }
        match ordinary.len() {
            _ if is_impaired => Ok(()),
            ..=2 => self.check_growth(&report),
            _ => self.check_shrinking(&ordinary),
        }
    }

    /// Follows `values generate` through the upgrade. Returns its report, and the costs for a separate Kueue.
    fn upgrade(&mut self) -> Outcome<String> {
        let advice = self.take_first_steps()?;
        self.reach(Law::Upgrade);
        check_tolerations(&advice.values)?;
        let (finished, before) = (self.cluster.finishing_drains()?, self.cluster.clone());
        let result = self.cluster.upgrade(&advice).and_then(|()| {
            if advice.report.contains("is not known to run on") {
                return self.cluster.with_one_architecture()?.check_drains(&finished);
            }
            self.cluster.check_drains(&finished)
        });
        result.map_err(|why| format!("{why}, and the report does not warn:\n{}", advice.report))?;

        let again = self.cluster.generate()?;
        let are_equal = without_defaults(&again.values) == without_defaults(&advice.values);
        ensure(are_equal, || {
            format!("a second run changes the values:\n{}\n{}", advice.values, again.values)
        })?;
        self.check_zones(&before, &advice)?;
        self.check_shared_nodes(&advice.report)?;
        Ok(format!("{}{}", advice.report, self.cluster.upgrade_own_kueue()?))
    }

    fn take_first_steps(&mut self) -> Outcome<Advice> {
        let mut reports = String::new();
        for _ in 0..=MAX_FIRST_STEPS {
            let advice = self.cluster.generate()?;
            let Some(step) = advice.first_step() else { return Ok(advice) };
            self.reach(Law::FirstStep);

            // One simulated order of events cannot refute that an upgrade may stall on such a node.
            let is_needed = self.installation().has_impaired_node() && !step.contains("quota")
                || self.fails_to_upgrade(&advice)?;
            ensure(is_needed, || format!("the report warns in vain:\n{}", advice.report))?;
            self.cluster.take_first_step(&advice)?;
            reports.push_str(&advice.report);
        }
        Err(format!("the first steps do not end:\n{reports}"))
    }

    fn fails_to_upgrade(&self, advice: &Advice) -> Outcome<bool> {
        let (finished, mut cluster) = (self.cluster.finishing_drains()?, self.cluster.clone());
        let result = cluster.upgrade(advice).and_then(|()| cluster.check_drains(&finished));
        Ok(result.and_then(|()| cluster.restart()).is_err() || !cluster.unready_pods().is_empty())
    }

    fn check_zones(&self, before: &Cluster, advice: &Advice) -> Outcome {
        let installation = self.installation();
        let zones = |nodes: &[String]| -> BTreeSet<usize> {
            nodes.iter().filter_map(|node| installation.zone_of(node)).collect()
        };
        let roomy = zones(&installation.names(NodeKind::is_ordinary));
        if roomy.len() < 2 || installation.minor < LABEL_KEYS_SINCE {
            return Ok(());
        }

        let mut after = before.with_scores();
        after.upgrade(advice)?;
        for (name, pods) in after.pods() {
            let template = |cluster: &Cluster| {
                let mut all = cluster.snapshot.deployments.loaded().iter();
                all.find(|own| own.metadata.name == name).map(|own| own.spec.template.clone())
            };
            if [WORKER, KUEUE].contains(&name.as_str()) && template(before) != template(&after) {
                self.reach(Law::Zones);
                let nodes: Vec<String> = pods.into_iter().flatten().collect();
                ensure(zones(&nodes).len() > 1, || format!("{name} is in one zone, on {nodes:?}"))?;
            }
        }
        Ok(())
    }

    fn check_shared_nodes(&self, report: &str) -> Outcome {
        let installation = self.installation();
        let pods = self.cluster.pods();
        for (name, replicas) in pods.iter().filter(|(name, _)| may_share_node(report, name)) {
            self.reach(Law::SharedNode);
            let is_forced = installation.minor < ALL_RULES_SINCE
                || installation.names(NodeKind::is_ordinary).len() < replicas.len();
            ensure(is_forced, || format!("the report warns in vain about {name}:\n{report}"))?;
        }
        Ok(())
    }

    fn check_verify(&self, report: &str) -> Outcome {
        self.reach(Law::Verify);
        let document = self.cluster.ask(&format!("verify {WITHOUT_LEASES}"), Formats::Json)?;
        for risk in counted_risks(&document) {
            let has_setting = !list(&risk["cure"]["releases"]).is_empty();
            let mut names = list(&risk["workloads"]).iter().map(|workload| text(&workload["name"]));
            // A server that may not start on the other nodes is no limit.
            let may_be_tied = |name| name == SERVER && self.installation().has_two_architectures;
            let is_announced =
                names.next().is_some_and(|name| may_be_tied(name) || may_share_node(report, name));
            ensure(
                (self.installation().has_impaired_node() || is_announced) && !has_setting,
                || format!("verify says: {} To do: {}", risk["text"], risk["cure"]["text"]),
            )?;
        }
        Ok(())
    }

    fn check_clean_bill(&self) -> Outcome {
        self.reach(Law::CleanBill);
        let document = self.cluster.ask(&format!("audit {WITHOUT_LEASES}"), Formats::Json)?;
        // The owner of any other workload can accept its outage.
        let has_to_do = counted_risks(&document).any(|risk| risk["cure"]["isInevitable"] != true);
        for risk in counted_risks(&document).filter(|_| !has_to_do) {
            let is_of_chart = |workload: &Value| workload["namespace"] == NAMESPACE;
            ensure(!list(&risk["workloads"]).iter().any(is_of_chart), || {
                format!("audit fails, and has nothing to do: {}", risk["text"])
            })?;
        }
        let passes = document["verdict"] == "safe";
        ensure(passes == counted_risks(&document).next().is_none(), || {
            format!("audit is {}: {}", document["verdict"], document["headline"])
        })
    }

    fn check_advice_keeps_settings(&self, node: &str) -> Outcome {
        let input = Input::from_snapshot(self.cluster.snapshot.clone());
        for line in
            [format!("drain-preflight {node}"), format!("node-failure {node}"), "audit".to_owned()]
        {
            let document = self.cluster.ask(&line, Formats::Json)?;
            let all = document.to_string();
            if let Some(words) = UNDOING_ADVICE.iter().find(|words| all.contains(*words)) {
                return Err(format!("{line} says \"{words}\""));
            }
            if let Some(deviation) = deviating_values(&input, &document).first() {
                return Err(format!("{line}: {deviation}"));
            }
        }
        Ok(())
    }

    fn check_separation(mut self, node: &str, report: &str) -> Outcome {
        self.reach(Law::Separation);
        self.cluster.drain(node)?;
        self.cluster.change(&format!("kubectl uncordon {node}"))?;
        self.check_apart("a drain", report)?;

        if let Err(why) = self.cluster.restart() {
            return ensure(report.contains("may stall while"), || why);
        }
        self.check_apart("a restart", report)?;

        self.cluster.drain(node)?;
        self.cluster.remove_node(node)?;
        self.cluster.add_node()?;
        self.check_apart("the replacement of a node", report)
    }

    fn check_apart(&self, event: &str, report: &str) -> Outcome {
        for (name, nodes) in self.cluster.pods() {
            let distinct: BTreeSet<&String> = nodes.iter().flatten().collect();
            let is_announced = may_share_node(report, &name);
            ensure(distinct.len() == nodes.len() || is_announced, || {
                format!("after {event}, the pods of {name} are on {nodes:?}")
            })?;
        }
        Ok(())
    }

    fn check_shrinking(&mut self, ordinary: &[String]) -> Outcome {
        self.reach(Law::Shrinking);
        let (kept, removed) = ordinary.split_at(2);
        removed.iter().try_for_each(|node| self.cluster.remove_node(node))?;
        let advice = self.cluster.generate()?;
        self.cluster.upgrade(&advice)?;
        self.cluster.upgrade_own_kueue()?;
        let expected = kept.iter().cloned().collect();
        self.cluster.check_drains(&expected).map_err(|why| format!("with two nodes left, {why}"))
    }

    fn check_growth(&mut self, earlier_report: &str) -> Outcome {
        self.reach(Law::Growth);
        (0..3).try_for_each(|_| self.cluster.add_node())?;
        let result =
            self.upgrade().and_then(|report| self.check_verify(&(report + earlier_report)));
        result.map_err(|why| format!("with three more nodes, {why}"))?;

        let workers = self.cluster.pods().remove(WORKER).map(|pods| pods.len());
        let wanted = if self.installation().minor < LABEL_KEYS_SINCE { 2 } else { 3 };
        ensure(workers.is_none_or(|count| count >= wanted), || format!("{workers:?} workers run"))
    }
}

fn counted_risks(document: &Value) -> impl Iterator<Item = &Value> {
    list(&document["risks"])
        .iter()
        .filter(|risk| risk["severity"] != "info" && risk["limit"] != true)
}

fn ensure(holds: bool, describe: impl FnOnce() -> String) -> Outcome {
    if holds { Ok(()) } else { Err(describe()) }
}

/// Returns whether a report says that the replicas of a workload are not kept apart.
fn may_share_node(report: &str, name: &str) -> bool {
    let text = report.split_whitespace().collect::<Vec<_>>().join(" ");
    text.split("Note:").skip(1).any(|note| note.contains(name) && note.contains("may share a node"))
}

/// Removes the tolerations that are the chart's own. Values repeat those only to replace others.
fn without_defaults(values: &Value) -> Value {
    let Value::Object(fields) = values else { return values.clone() };
    let kept = fields.iter().filter(|(_, value)| **value != chart::default_tolerations());
    kept.map(|(key, value)| (key.clone(), without_defaults(value))).collect()
}

/// Every generated cluster has a node that the components can use without these taints.
fn check_tolerations(values: &Value) -> Outcome {
    let mut keys = [NodeKind::Reserved, NodeKind::Leaving].into_iter().filter_map(NodeKind::taint);
    match keys.find(|(key, _)| values.to_string().contains(key)) {
        Some((key, _)) => Err(format!("the values tolerate {key}")),
        None => Ok(()),
    }
}
