//! Predicts upgrades of a chart, and compares each with what the real Helm then does.

mod clients;
mod derive;
mod guards;
mod observe;
mod release;
mod scenarios;
mod schema;

use std::path::Path;
use std::sync::Mutex;
use std::thread;
use std::time::Duration;

use libtest_mimic::Trial;

use crate::harness::{self, Harness};
use crate::sample;
use crate::switches;
use crate::tools::{self, HELM3, HELM4};

pub use derive::SKIP_OPENAPI;
use derive::Upgrade;
use observe::Outcome;
use release::{Prediction, Site};

/// The variable that names the Helm binary in the trial's own process.
pub const HELM_ENV_VAR: &str = "CONTROL_PLANE_HELM";

/// The number of upgrades that run together. Each waits for pods most of the time.
const THREADS: usize = 4;

/// The share of the harmless upgrades that must be `safe`, in percent.
const MIN_SAFE_PERCENT: usize = 95;

/// The number of harmless upgrades from which that share is checked.
const MIN_SAMPLE: usize = 40;

pub fn trials() -> impl Iterator<Item = Trial> {
    let versions = if switches::UPGRADES.value().is_some() { 2 } else { 1 };
    sample::first([HELM4, HELM3], versions).map(|helm| {
        tools::trial(format!("upgrades-{}", helm.name()), &[helm], move || {
            harness::run_isolated_trial(&[(HELM_ENV_VAR, &helm.path()?)])
        })
    })
}

/// More than the number of derived upgrades.
const MAX_UPGRADES: usize = 5000;

struct Comparison {
    title: String,
    predicted: Prediction,
    real: Outcome,
}

impl Comparison {
    fn is_safe(&self) -> bool {
        self.predicted.verdict == "safe"
    }

    fn describe(&self) -> String {
        let Self { title, predicted: Prediction { verdict, reasons }, real } = self;
        format!("{title}: {real:?}, and predicted {verdict} ({reasons})")
    }
}

pub fn run_trial(helm: &Path, components: &Path) -> Vec<String> {
    let state =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane/upgrades/cluster.yaml");
    Harness::run(&state, components, |Harness { cluster, api, .. }| {
        let site = Site {
            helm: helm.to_owned(),
            kubectl: components.join("kubectl"),
            kubeconfig: cluster.kubeconfig.clone(),
            folder: cluster.file_path(""),
            ca_bundle: cluster.ca_bundle(),
        };
        let text = |args| String::from_utf8_lossy(&site.run(helm, args).stdout).into_owned();
        let (help, version) = (text(&["upgrade", "--help"]), text(&["version", "--short"]));
        let is_helm4 = !version.starts_with("v3");
        let mut problems = guards::check_flags(&help);
        let only = title_filter();
        if only.is_none() {
            problems.extend(schema::check_rows(api));
            problems.extend(guards::check_commands(&site));
            problems.extend(guards::check_first_install(&site));
            problems.extend(guards::check_namespace_admin(&site));
            problems.extend(check_scenarios(&site, is_helm4));
        }
        // Each version of Helm gets its own sample.
        let mut upgrades = derive::all(12 + u64::from(is_helm4), &help);
        upgrades.retain(|it| {
            only.as_ref().is_none_or(|only| only.split('|').any(|part| it.title.contains(part)))
        });
        println!("{}: {} derived upgrades", version.trim(), upgrades.len());
        upgrades.truncate(sample_size());
        problems.extend(check_derived(&compare_all(&site, "derived", &upgrades)));
        problems
    })
}

/// Returns the time that the derived upgrades may take in addition to that of any trial.
pub fn extra_time() -> Duration {
    Duration::from_secs(30) * u32::try_from(sample_size()).expect("a small number")
}

fn sample_size() -> usize {
    match switches::UPGRADES.value() {
        Some(selection) => selection.parse().unwrap_or(MAX_UPGRADES),
        None if sample::is_exhaustive() => 200,
        None => 4,
    }
}

/// Returns `UPGRADES` if it has parts of titles, and not a number or `all`.
fn title_filter() -> Option<String> {
    let selection = switches::UPGRADES.value();
    selection.filter(|text| text != "all" && text.parse::<usize>().is_err())
}

/// Returns the comparison for each upgrade, or `None` if its first version cannot be set up.
fn compare_all(site: &Site, prefix: &str, upgrades: &[Upgrade]) -> Vec<Option<Comparison>> {
    let (queue, results) = (Mutex::new(upgrades.iter().enumerate()), Mutex::new(Vec::new()));
    let next = || queue.lock().unwrap().next();
    thread::scope(|scope| {
        for _ in 0..THREADS {
            scope.spawn(|| {
                while let Some((index, upgrade)) = next() {
                    let comparison = compare(site, format!("{prefix}{index}x"), upgrade);
                    results.lock().unwrap().push((index, comparison));
                }
            });
        }
    });
    let mut results = results.into_inner().unwrap();
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, it)| it).collect()
}

fn compare(site: &Site, namespace: String, upgrade: &Upgrade) -> Option<Comparison> {
    let release = site.release(namespace);
    if let Err(why) = release.install(upgrade) {
        println!("skipped {}: {}", upgrade.title, why.trim().lines().last().unwrap_or_default());
        return None;
    }
    let command = release.command(&upgrade.flags);
    let predicted = release.predict(&["--with", &command]);
    let run_helm = || site.run(&site.helm, &Vec::from_iter(command.split_whitespace().skip(1)));
    let real = observe::upgrade(&release, upgrade, run_helm);
    Some(Comparison { title: upgrade.title.clone(), predicted, real })
}

fn check_scenarios(site: &Site, is_helm4: bool) -> Vec<String> {
    let unchanged = || Upgrade::unchanged("nothing but an image changes");
    let mut all = vec![(unchanged(), [""; 2]), (unchanged().with_new_image(), [""; 2])];
    all.extend(scenarios::all());
    all.extend(scenarios::changed_fields(is_helm4));
    all.extend(scenarios::migrations().into_iter().filter(|_| is_helm4));
    for (upgrade, expected) in &mut all {
        upgrade.finishes = expected[usize::from(is_helm4)].is_empty();
    }
    let (upgrades, expected): (Vec<_>, Vec<_>) = all.into_iter().unzip();
    let results = compare_all(site, "scenario", &upgrades).into_iter().zip(expected);
    let problems = results.filter_map(|(comparison, expected)| {
        let Some(it) = comparison else { return Some("a scenario was skipped".to_owned()) };
        let is_right = match expected[usize::from(is_helm4)] {
            "" => it.is_safe() && it.real == Outcome::Harmless,
            part => it.predicted.reasons.contains(part) && it.real != Outcome::Harmless,
        };
        (!is_right).then(|| it.describe())
    });
    problems.collect()
}

/// Prints the figures and each mismatch, and returns the mismatches that are not allowed.
fn check_derived(results: &[Option<Comparison>]) -> Vec<String> {
    let results = Vec::from_iter(results.iter().flatten());
    let count = |is_real: fn(&Outcome) -> bool| {
        let all = results.iter().filter(|it| is_real(&it.real));
        (all.clone().filter(|it| it.is_safe()).count(), all.count())
    };
    let mut problems = Vec::new();
    for it in &results {
        match (&it.real, it.is_safe()) {
            (Outcome::Fails(_) | Outcome::Deletes(_) | Outcome::CutsOff(_), true) => {
                problems.push(it.describe())
            }
            (Outcome::Disrupts(_), true) | (Outcome::Harmless, false) => {
                println!("mismatch: {}", it.describe())
            }
            (Outcome::Fails(_), _) if it.predicted.verdict == "unknown" => {
                println!("unknown: {}", it.describe())
            }
            _ => {}
        }
    }
    let (safe, harmless) = count(|it| *it == Outcome::Harmless);
    let figures = [
        ("that fail", count(|it| matches!(it, Outcome::Fails(_)))),
        ("that delete something in use", count(|it| matches!(it, Outcome::Deletes(_)))),
        ("that cut off clients", count(|it| matches!(it, Outcome::CutsOff(_)))),
        ("that disrupt otherwise", count(|it| matches!(it, Outcome::Disrupts(_)))),
        ("harmless", (safe, harmless)),
    ];
    let figures = figures.map(|(name, (safe, all))| format!("{safe} of {all} {name}"));
    println!("{} upgrades, predicted safe: {}", results.len(), figures.join(", "));
    if harmless >= MIN_SAMPLE && safe * 100 < harmless * MIN_SAFE_PERCENT {
        problems.push(format!("only {safe} of {harmless} harmless upgrades are safe"));
    }
    problems
}
