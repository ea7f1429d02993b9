//! From `audit --values-to` to the upgrades that it prints, in two rounds, for GPUStack's chart and
//! for those in `charts/`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use gpustack_ha::document::chart_goal::ChartGoal;
use gpustack_ha::kubernetes::workloads::WorkloadKey;
use gpustack_ha::what_if::{ChartSearch, Renderer};
use serde_json::Value;

use crate::api::str_at;

use super::journey::{Step, UPGRADE, User, ensure};
use super::runtime::NAMESPACE;

/// A value of the user's, which no output may have.
const TOKEN: &str = "hunter2-token";

/// The keys that each round must set, as `RELEASE KEY`.
const EXPECTED_KEYS: [&[&str]; 2] = [
    &[
        "gpustack-operator kueue.controllerManager.replicas",
        "gpustack-operator csi-driver-s3.controller.strategyType",
        "shop cache.controller.replicas",
        "shop podDisruptionBudget",
        "queue broker.updateStrategy",
        "queue broker.pdb",
        "queue consumer.topologySpreadConstraints",
    ],
    &["shop cache.controller.pdb"],
];

pub fn run(user: &User<'_>) -> Step {
    install(user)?;
    // This renders the real chart many times. The rounds also search the small charts.
    if crate::sample::is_exhaustive() {
        search_without_knowledge(user)?;
    }

    let upgrades = [
        &format!("{UPGRADE} -f operator.yaml"),
        "helm upgrade shop charts/shop -n shop -f shop.yaml",
        "helm upgrade queue charts/queue -n queue",
    ];
    for (round, expected) in EXPECTED_KEYS.into_iter().enumerate() {
        // The real chart takes seconds to render, and has no cure left after the first round.
        let with: String =
            upgrades[round..].iter().map(|upgrade| format!(" --with '{upgrade}'")).collect();
        run_round(user, &format!("kubectl gpustack-ha audit --values-to values{with}"), expected)?;
    }

    let files = user.succeed("cat values/*")?;
    ensure(!files.contains(TOKEN), "a file has a value of the user's")?;
    ensure(files.contains("# replicaCount: 2"), "the mailer's key is not commented out")?;
    ensure(files.contains("##   workers[0].replicas: 2"), "the key in a list is no comment")?;
    user.succeed("kubectl gpustack-ha verify")?;
    take_offer(user)?;
    check_changed_values(user)?;
    check_plain_audit_runs_no_helm(user)
}

fn install(user: &User<'_>) -> Step {
    let charts =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane/real_chart/charts");
    user.succeed(&format!("cp -r '{}' charts", charts.display()))?;

    // The consumers start on the only node that is open.
    let worker = format!("workers[0].name=resize,workers[0].replicas=1,workers[0].token={TOKEN}");
    user.succeed("kubectl cordon n2 n3 n4")?;
    user.succeed(&format!(
        "helm install queue charts/queue -n queue --create-namespace --set 'token={TOKEN},{worker}'"
    ))?;
    user.succeed(
        "kubectl rollout status deployment/consumer -n queue && kubectl uncordon n2 n3 n4",
    )?;

    // The user's files lack the three replicas. One repeats a default that a cure has to override.
    user.succeed(
        "echo 'site: a' > operator.yaml; echo 'cache: {controller: {replicas: 1}}' > shop.yaml",
    )?;
    user.succeed(&format!(
        "helm install shop charts/shop -n shop --create-namespace -f shop.yaml --set token={TOKEN},replicaCount=3"
    ))?;
    user.succeed(&format!("{UPGRADE} --install --create-namespace -f operator.yaml --set worker.replicas=3 --set-string owner={TOKEN}"))?;
    user.wait_until_settled();
    Ok(())
}

/// Runs the printed upgrades, and compares the risks before and after.
fn run_round(user: &User<'_>, audit: &str, expected: &[&str]) -> Step {
    let before = risks(&user.document("kubectl gpustack-ha audit")?);
    let replicas = replica_counts(user);
    user.succeed("mkdir -p values && rm -rf copy && cp -r values copy")?;
    let page = user.run(audit).page;
    let document = user.document(&audit.replace("--values-to values", "--values-to copy"))?;
    user.succeed("cat values/* && diff -r values copy")?;
    ensure(!format!("{page}{document}").contains(TOKEN), "the answer has a value of the user's")?;

    let mut keys = BTreeSet::new();
    for file in items(&document["valuesFiles"]) {
        let set = items(&file["cures"]).filter(|cure| cure["status"] == "set");
        for setting in set.flat_map(|cure| items(&cure["values"])).filter_map(Value::as_str) {
            keys.insert(format!(
                "{} {}",
                str_at(file, "/name"),
                setting.split(':').next().unwrap()
            ));
        }
    }
    let missing: Vec<_> = expected.iter().filter(|key| !keys.contains(**key)).collect();
    ensure(missing.is_empty(), &format!("{missing:?} are not among {keys:?}"))?;

    let joined = page.replace("\\\n", " ");
    for command in joined.lines().filter(|line| line.starts_with("  helm upgrade ")) {
        user.succeed(command)?;
    }
    user.wait_until_settled();
    for release in ["shop -n shop", "queue -n queue", &format!("gpustack-operator -n {NAMESPACE}")]
    {
        let values = user.run_silently(&format!("helm get values {release}")).page;
        ensure(values.contains(TOKEN), &format!("{release} has lost its other values"))?;
    }

    let now = replica_counts(user);
    ensure(
        replicas.iter().all(|(name, old)| now[name] >= *old),
        &format!("the replicas went from {replicas:?} to {now:?}"),
    )?;

    let after = risks(&user.document("kubectl gpustack-ha audit")?);
    let new: Vec<_> =
        after.difference(&before).filter(|(cause, _)| cause != "pdb-missing").collect();
    ensure(new.is_empty(), &format!("these risks are new: {new:?}"))?;
    let left: Vec<_> = cured_risks(&document).intersection(&after).cloned().collect();
    ensure(left.is_empty(), &format!("these risks remain: {left:?}"))
}

fn replica_counts(user: &User<'_>) -> BTreeMap<String, Option<u64>> {
    let all = user.api.list("/apis/apps/v1/deployments");
    all.iter()
        .map(|own| (str_at(own, "/metadata/name").to_owned(), own["spec"]["replicas"].as_u64()))
        .collect()
}

/// A key in a comment is proven, and gets its command. So does one that the user has uncommented.
fn take_offer(user: &User<'_>) -> Step {
    let audit = "kubectl gpustack-ha audit -n shop --values-to values --with 'helm upgrade shop charts/shop -n shop'";
    let file = user.document(audit)?["valuesFiles"][0].take();
    ensure(
        file["upgrade"].is_string() && file.to_string().contains("A simulation confirms"),
        &format!("the offer is {file}"),
    )?;

    user.succeed(
        "sed -i 's/# mailer:/mailer:/; s/# replicaCount:/replicaCount:/' values/shop.shop.yaml",
    )?;
    let page = user.run(audit).page;
    ensure(page.contains("helm upgrade shop"), "the pending values get no upgrade")
}

/// Only Helm shows the old value of a Secret that is a hook, and which objects go together.
fn check_changed_values(user: &User<'_>) -> Step {
    user.succeed("helm install ledger charts/ledger -n ledger --create-namespace --wait")?;
    let answer = |set: &str| {
        user.document(&format!("kubectl gpustack-ha rollout-preflight --with 'helm upgrade ledger charts/ledger -n ledger {set}'"))
    };
    ensure(answer("")?["verdict"] == "safe", "an unchanged release is not safe")?;
    for (set, text, is_expected) in [
        ("password=new", "secret-changes", true),
        ("account=", "ServiceAccount ledger", true),
        ("enabled=false", "ConfigMap ledger", false),
    ] {
        let findings = answer(&format!("--set {set}"))?["findings"].to_string();
        ensure(findings.contains(text) == is_expected, &format!("{set} gives {findings}"))?;
    }
    Ok(())
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Returns each cause with the name of each workload that has it. Of `info`, only a missing PDB counts.
fn risks(document: &Value) -> BTreeSet<(String, String)> {
    let counted = items(&document["risks"])
        .filter(|risk| risk["severity"] != "info" || risk["cause"] == "pdb-missing");
    counted.flat_map(workloads_of).collect()
}

fn workloads_of(risk: &Value) -> impl Iterator<Item = (String, String)> {
    let names = items(&risk["workloads"]).map(|workload| str_at(workload, "/name").to_owned());
    names.map(|name| (str_at(risk, "/cause").to_owned(), name))
}

/// Returns the risks for whose workloads a file sets a key.
fn cured_risks(document: &Value) -> BTreeSet<(String, String)> {
    let cures = items(&document["valuesFiles"]).flat_map(|file| items(&file["cures"]));
    let set: Vec<&Value> = cures.filter(|cure| cure["status"] == "set").collect();
    let with_values = items(&document["risks"]).filter(|risk| risk["cure"]["releases"].is_array());
    let is_set =
        |(_, name): &(String, String)| set.iter().any(|cure| cure["workload"]["name"] == *name);
    with_values.flat_map(workloads_of).filter(is_set).collect()
}

/// Renders the real chart for a search that is given no key.
struct RealChart<'a>(&'a User<'a>);

impl Renderer for RealChart<'_> {
    async fn render(&self, values: &Value) -> Result<Option<String>, String> {
        fs::write(self.0.folder.join("tried.json"), values.to_string()).expect("a file");
        let answer = self.0.run_silently(&format!(
            "{UPGRADE} --dry-run=server -o json --reset-then-reuse-values -f tried.json 2> /dev/null"
        ));
        Ok((answer.exit == Some(0)).then_some(answer.page))
    }
}

fn search_without_knowledge(user: &User<'_>) -> Step {
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime");
    runtime.block_on(async {
        let mut search = ChartSearch::start(RealChart(user)).await?;
        for (name, expected) in [
            ("kueue-controller-manager", "kueue.controllerManager.replicas: 2"),
            ("node-feature-discovery-master", "node-feature-discovery.master.replicaCount: 2"),
        ] {
            let workload = WorkloadKey::new("Deployment", NAMESPACE, name);
            let found = search.find(&workload, &[ChartGoal::Replicas(2)], &[]).await?;
            let keys: Vec<String> =
                found.iter().flat_map(|found| &found.settings).map(ToString::to_string).collect();
            ensure(keys == [expected], &format!("the search finds {keys:?} for {name}"))?;
        }
        Ok(())
    })
}

fn check_plain_audit_runs_no_helm(user: &User<'_>) -> Step {
    user.succeed(r#"printf '#!/bin/sh\necho "$1" >> calls\nexec helm "$@"\n' > bin/helm9 && chmod +x bin/helm9"#)?;
    user.document("kubectl gpustack-ha audit --with 'helm9 upgrade shop charts/shop -n shop'")?;
    let calls = user.succeed("sort calls | xargs")?;
    ensure(calls.trim() == "get get history upgrade", "a plain audit renders the chart again")
}
