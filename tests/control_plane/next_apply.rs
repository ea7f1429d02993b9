//! Runs each kind of lasting fix on objects that Helm 3, Helm 4 or `kubectl apply` own.
//!
//! The next apply of the unchanged manifests must do what the cure's cost says. The manifests with
//! the fix must apply.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use libtest_mimic::Trial;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::api::str_at;
use crate::harness::{self, Harness, plugin_binary};
use crate::tools::{self, HELMS};

/// The variable that names the Helm binary in the trial's own process, or [`KUBECTL`].
pub const APPLIER_ENV_VAR: &str = "CONTROL_PLANE_NEXT_APPLY";

const KUBECTL: &str = "kubectl";

const STATE: &str = "{kind: State, title: next apply, rule: '', nodes: [{name: n1}, {name: n2}, {name: n3}], steps: [{drain: {nodes: []}}]}";

pub fn trials() -> Vec<Trial> {
    let helms = HELMS.into_iter().map(|helm| {
        tools::trial(format!("next-apply-{}", helm.name()), &[helm], move || {
            harness::run_isolated_trial(&[(APPLIER_ENV_VAR, &helm.path()?)])
        })
    });
    let kubectl = || harness::run_isolated_trial(&[(APPLIER_ENV_VAR, Path::new(KUBECTL))]);
    helms.chain([Trial::test("next-apply-kubectl", kubectl)]).collect()
}

/// An entry of `fixtures/next-apply.yaml`, which describes the fields.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
struct Scenario {
    web: BTreeMap<String, Value>,
    others: Vec<Value>,
    shares_node: bool,
    has_claim: bool,
    fix: String,
    patch: Value,
    changed: BTreeMap<String, Value>,
}

impl Scenario {
    fn manifests(&self) -> Vec<Value> {
        let labels = json!({"app": "web"});
        let spec = json!({"terminationGracePeriodSeconds": 1, "containers": [{"name": "main", "image": "example"}]});
        let mut web = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
            "spec": {"replicas": 2, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}});
        json_patch::merge(&mut web, &json!(self.web));
        [vec![web], self.others.clone()].concat()
    }

    fn changed_manifests(&self) -> Vec<Value> {
        let mut manifests = self.manifests();
        for manifest in &mut manifests {
            if let Some(patch) = self.changed.get(str_at(manifest, "/metadata/name")) {
                json_patch::merge(manifest, patch);
            }
        }
        manifests.retain(|manifest| !manifest.is_null());
        manifests
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Keeps,
    Undoes,
    Conflicts,
    IsRejected,
}

/// Returns the outcomes that the costs of a cure allow.
fn announced(costs: &str) -> &'static [Outcome] {
    let phrases: [(&str, &[Outcome]); 5] = [
        ("keeps it", &[Outcome::Keeps]),
        ("may undo it", &[Outcome::Keeps, Outcome::Undoes]),
        ("undoes it", &[Outcome::Undoes]),
        ("fails with a conflict", &[Outcome::Conflicts]),
        ("would be rejected", &[Outcome::IsRejected]),
    ];
    phrases.iter().find(|(phrase, _)| costs.contains(phrase)).map_or(&[], |(_, outcomes)| outcomes)
}

struct Owner<'a> {
    harness: &'a Harness,
    program: &'a Path,
    chart: tempfile::TempDir,
}

impl Owner<'_> {
    fn kubectl(&self, line: &str) -> Output {
        self.harness.cluster.run_kubectl(&shlex::split(line).expect("a command"))
    }

    fn succeed(&self, line: &str) {
        let output = self.kubectl(line);
        assert!(output.status.success(), "{line}: {output:?}");
    }

    fn write(&self, manifests: &[Value]) -> String {
        let (chart, templates) = (self.chart.path(), self.chart.path().join("templates"));
        fs::create_dir_all(&templates).expect("a folder");
        fs::write(chart.join("Chart.yaml"), "{apiVersion: v2, name: web, version: 1.0.0}")
            .expect("a file");
        let documents =
            manifests.iter().map(|manifest| serde_yaml::to_string(manifest).expect("YAML"));
        let file = templates.join("all.yaml");
        fs::write(&file, documents.collect::<Vec<_>>().join("---\n")).expect("a file");
        file.display().to_string()
    }

    fn apply(&self, namespace: &str, manifests: &[Value]) -> Result<(), String> {
        self.apply_with(namespace, manifests, &[])
    }

    fn apply_with(
        &self,
        namespace: &str,
        manifests: &[Value],
        helm_flags: &[&str],
    ) -> Result<(), String> {
        let file = self.write(manifests);
        let output = if self.program == KUBECTL {
            self.kubectl(&format!("apply -n {namespace} -f {file}"))
        } else {
            let mut helm = Command::new(self.program);
            helm.args([
                "upgrade",
                "--install",
                crate::upgrades::SKIP_OPENAPI,
                "web",
                "-n",
                namespace,
            ])
            .arg(self.chart.path())
            .args(helm_flags);
            helm.env("KUBECONFIG", &self.harness.cluster.kubeconfig).env("HOME", self.chart.path());
            helm.output().expect("Helm")
        };
        if output.status.success() {
            Ok(())
        } else {
            Err(String::from_utf8_lossy(&output.stderr).into_owned())
        }
    }

    fn install(&self, namespace: &str, scenario: &Scenario) {
        self.succeed(&format!("create namespace {namespace}"));
        if scenario.has_claim {
            let spec = json!({"accessModes": ["ReadWriteOnce"], "storageClassName": ""});
            let mut volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": namespace},
                "spec": {"capacity": {"storage": "1Gi"}, "local": {"path": "/disk"}, "nodeAffinity": {"required": {"nodeSelectorTerms":
                    [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["n1"]}]}]}}}});
            let mut claim = json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"},
                "spec": {"volumeName": namespace, "resources": {"requests": {"storage": "1Gi"}}}});
            json_patch::merge(&mut volume["spec"], &spec);
            json_patch::merge(&mut claim["spec"], &spec);
            self.succeed(&format!("create -n {namespace} -f {}", self.write(&[volume, claim])));
        }

        let all = scenario.manifests();
        let without_webhooks: Vec<_> =
            all.iter().filter(|object| object["webhooks"].is_null()).cloned().collect();
        self.succeed(if scenario.shares_node { "cordon n2 n3" } else { "uncordon n2 n3" });
        self.apply(namespace, &without_webhooks).expect("the install");
        self.succeed(&format!("rollout status deployment/web -n {namespace} --timeout=90s"));
        self.succeed("uncordon n2 n3");
        if without_webhooks != all {
            self.apply(namespace, &all).expect("the webhooks");
        }
    }

    /// Returns the parts of the objects that a fix may change.
    fn specs(&self, namespace: &str) -> Vec<Value> {
        let line =
            format!("get deployment,pdb,validatingwebhookconfiguration -n {namespace} -o json");
        let list: Value = serde_json::from_slice(&self.kubectl(&line).stdout).expect("a list");
        let items = list["items"].as_array().into_iter().flatten();
        items.map(|item| json!([item["spec"], item["webhooks"]])).collect()
    }

    fn cure(&self, namespace: &str, text: &str) -> Result<Value, String> {
        let mut audit = Command::new(plugin_binary());
        audit.args(["audit", "-n", namespace, "-o", "json"]);
        let output =
            audit.env("KUBECONFIG", &self.harness.cluster.kubeconfig).output().expect("the plugin");
        let document: Value =
            serde_json::from_slice(&output.stdout).map_err(|_| format!("{output:?}"))?;
        let cures: Vec<&Value> =
            document["risks"].as_array().into_iter().flatten().map(|risk| &risk["cure"]).collect();
        let cure = cures.iter().find(|cure| str_at(cure, "/text").contains(text));
        cure.map(|cure| (*cure).clone())
            .ok_or_else(|| format!("no cure says `{text}`: {}", json!(cures)))
    }

    fn check(&self, namespace: &str, scenario: &Scenario) -> Result<(), String> {
        let cure = self.cure(namespace, &scenario.fix)?;
        let costs = cure["costs"].to_string();
        let commands = cure["commands"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let commands: Vec<&str> =
            commands.map(|line| line.trim_start_matches("kubectl ")).collect();
        if commands.is_empty() {
            // The advice is the changed manifest alone, which must apply.
            self.apply(namespace, &scenario.changed_manifests())
                .and_then(|()| self.restore(namespace, scenario))?;
            self.succeed(&format!(
                "patch deployment web -n {namespace} --type=merge -p '{}'",
                scenario.patch
            ));
        }
        commands.iter().for_each(|line| self.succeed(line));

        let fixed = self.specs(namespace);
        // A conflict would hide the rejection.
        let flags: &[&str] = if commands.is_empty() { &["--force-conflicts"] } else { &[] };
        let outcome = match self.apply_with(namespace, &scenario.manifests(), flags) {
            Ok(()) if self.specs(namespace) == fixed => Outcome::Keeps,
            // A fix is lost even if one of its changes stays.
            Ok(()) => Outcome::Undoes,
            Err(error) if error.contains("conflict with") || error.contains("conflicts with") => {
                Outcome::Conflicts
            }
            Err(_) => Outcome::IsRejected,
        };
        println!("{namespace}: {outcome:?}");
        if !announced(&costs).contains(&outcome)
            || (outcome == Outcome::IsRejected && !commands.is_empty())
        {
            return Err(format!("the next apply {outcome:?}, but the cure is {cure}"));
        }
        if outcome == Outcome::IsRejected {
            return Ok(());
        }
        self.apply(namespace, &scenario.changed_manifests())
            .map_err(|error| format!("the changed manifest: {error}"))
    }

    /// Installs the unchanged manifests again, without the field managers of earlier changes.
    fn restore(&self, namespace: &str, scenario: &Scenario) -> Result<(), String> {
        self.succeed(&format!("delete deployment web -n {namespace}"));
        self.apply(namespace, &scenario.manifests())
    }
}

pub fn run_trial(program: &Path, components: &Path) -> Vec<String> {
    let mut fixtures: serde_yaml::Value =
        serde_yaml::from_str(include_str!("fixtures/next-apply.yaml")).expect("YAML");
    fixtures.apply_merge().expect("merge keys");
    let scenarios: BTreeMap<String, Scenario> =
        serde_yaml::from_value(fixtures).expect("the scenarios");
    let state = tempfile::NamedTempFile::new().expect("a file");
    fs::write(&state, STATE).expect("the state");

    Harness::run(state.path(), components, |harness| {
        let owner = Owner { harness, program, chart: tempfile::tempdir().expect("a folder") };
        let mut problems = Vec::new();
        for (namespace, scenario) in &scenarios {
            owner.install(namespace, scenario);
            problems.extend(
                owner.check(namespace, scenario).err().map(|error| format!("{namespace}: {error}")),
            );
        }
        problems
    })
}
