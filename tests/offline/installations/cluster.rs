//! A simulated cluster, and the steps that a user takes in it.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::process::Command;

use gpustack_ha::cluster::files;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::what_if::Invocation;
use serde_json::{Value, json};
use tempfile::NamedTempFile;

use super::chart::{KUEUE_RELEASE, NAMESPACE};
use super::generate::{Installation, NodeKind};
use super::{Outcome, WITHOUT_LEASES, ensure};
use crate::fields::{list, text};
use crate::runner::{Formats, Input};

/// With an odd seed, the simulation removes the fields that a manifest omits, as Helm does. This one
/// also ignores the scheduler's scores, so that no law rests on a preference.
const UNSCORED_SEED: usize = 1;

/// The output of `values generate`.
pub struct Advice {
    pub values: Value,
    pub report: String,
}

impl Advice {
    /// Returns the step that the report wants before the upgrade.
    pub fn first_step(&self) -> Option<&str> {
        self.report.split_once("To do: ")?.1.lines().next()
    }

    fn commands_of_first_step(&self) -> Vec<&str> {
        let rest = self.report.split_once("Before the upgrade:\n").map_or("", |(_, rest)| rest);
        rest.lines().take_while(|line| line.starts_with("  ")).map(str::trim).collect()
    }
}

/// A simulated cluster, and the releases in it.
#[derive(Clone)]
pub struct Cluster {
    /// The nodes and the values as they are now.
    pub installation: Installation,
    pub snapshot: Snapshot,
    seed: usize,
}

impl Cluster {
    pub fn install(installation: &Installation) -> Outcome<Self> {
        let input = Input::new(installation.empty_cluster());
        let snapshot = input.snapshot(true).ok_or("the empty cluster is not valid")?.clone();
        let mut cluster =
            Self { installation: installation.clone(), snapshot, seed: UNSCORED_SEED };
        for release in &installation.releases {
            cluster.apply(&release.render(installation.minor))?;
        }
        if let Some(free) = installation.free_quota {
            cluster.add_quota(free)?;
        }
        Ok(cluster)
    }

    /// Returns a copy in which the scheduler picks the nodes with the best score.
    pub fn with_scores(&self) -> Self {
        Self { seed: 0, ..self.clone() }
    }

    /// Restarts one Deployment after the other, so that none can use the quota that another frees.
    pub fn restart(&mut self) -> Outcome {
        for deployment in self.snapshot.deployments.loaded().to_vec() {
            let (name, namespace) =
                (&deployment.metadata.name, deployment.metadata.namespace.as_str());
            self.change(&format!("kubectl rollout restart deployment/{name} -n {namespace}"))?;
        }
        Ok(())
    }

    /// Returns a copy in which no image may fail on another architecture.
    pub fn with_one_architecture(&self) -> Outcome<Self> {
        let mut cluster = self.clone();
        for name in self.installation.names(|kind| kind != NodeKind::Removed) {
            cluster.change(&format!(
                "kubectl label node {name} kubernetes.io/arch=amd64 --overwrite"
            ))?;
        }
        Ok(cluster)
    }

    pub fn change(&mut self, change: &str) -> Outcome {
        let changes = [change.to_owned()];
        self.snapshot = Invocation::default().apply(self.snapshot.clone(), &changes, self.seed)?;
        self.snapshot.assumptions.clear();
        self.snapshot.unchecked_changes.clear();
        Ok(())
    }

    pub fn apply(&mut self, objects: &[Value]) -> Outcome {
        let mut file = NamedTempFile::with_suffix(".json").expect("a temporary file");
        write!(file, "{}", json!({"apiVersion": "v1", "kind": "List", "items": objects}))
            .expect("a file");
        self.change(&file.path().to_string_lossy())
    }

    pub fn ask(&self, line: &str, formats: Formats) -> Outcome<Value> {
        let arguments: Vec<String> =
            line.split(' ').chain(["--complete"]).map(str::to_owned).collect();
        let answer =
            Input::from_snapshot(self.snapshot.clone()).run_in_process(&arguments, formats);
        let answer =
            answer.map_err(|failed| format!("{line}: {}", failed.message().unwrap_or_default()))?;
        answer.document.ok_or(answer.errors)
    }

    pub fn generate(&self) -> Outcome<Advice> {
        let mut file = NamedTempFile::with_suffix(".json").expect("a temporary file");
        files::write(&self.snapshot, files::Digests::Kept, &mut file).expect("a snapshot");
        let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
            .args(["values", "generate", "-f"])
            .arg(file.path())
            .envs([("COLUMNS", "1000"), ("NO_COLOR", "1"), ("KUBERC", "off")])
            .output()
            .expect("the plugin");
        let report = String::from_utf8_lossy(&output.stderr).into_owned();
        ensure(output.status.success(), || format!("values generate fails: {report}"))?;
        Ok(Advice { values: serde_yaml::from_slice(&output.stdout).expect("YAML"), report })
    }

    pub fn upgrade(&mut self, advice: &Advice) -> Outcome {
        self.upgrade_release(self.installation.main_release().name, &advice.values)
    }

    /// Upgrades a separate Kueue with the values that `verify` has for it. Returns their costs as notes.
    pub fn upgrade_own_kueue(&mut self) -> Outcome<String> {
        if self.installation.releases.len() == 1 {
            return Ok(String::new());
        }
        let document = self.ask(&format!("verify {WITHOUT_LEASES}"), Formats::Json)?;
        for cure in list(&document["risks"]).iter().map(|risk| &risk["cure"]) {
            let mut releases = list(&cure["releases"]).iter();
            if let Some(release) = releases.find(|release| release["name"] == KUEUE_RELEASE) {
                self.upgrade_release(KUEUE_RELEASE, &release["values"])?;
                return Ok(list(&cure["costs"])
                    .iter()
                    .map(|cost| format!("Note: {cost}"))
                    .collect());
            }
        }
        Ok(String::new())
    }

    pub fn upgrade_release(&mut self, name: &str, values: &Value) -> Outcome {
        let (minor, releases) = (self.installation.minor, &mut self.installation.releases);
        let release = releases.iter_mut().find(|release| release.name == name).expect("a release");
        let old = release.render(minor);
        release.add_values(values);
        let (new, namespace) = (release.render(minor), release.namespace());
        let unready = self.unready_pods();

        let is_kept = |object: &&Value| {
            new.iter().any(|other| {
                other["kind"] == object["kind"] && other["metadata"] == object["metadata"]
            })
        };
        for budget in old.iter().filter(|object| !is_kept(object)) {
            self.change(&format!(
                "kubectl delete pdb {} -n {namespace}",
                text(&budget["metadata"]["name"])
            ))?;
        }
        self.apply(&new)?;
        for (workload, count) in self.unready_pods() {
            ensure(Some(&count) <= unready.get(&workload), || {
                format!("the upgrade leaves a pod of {workload} unready")
            })?;
        }
        Ok(())
    }

    /// Returns the node of each pod of each Deployment, or `None` if the pod is not Ready.
    pub fn pods(&self) -> BTreeMap<String, Vec<Option<String>>> {
        let mut pods: BTreeMap<String, Vec<Option<String>>> = BTreeMap::new();
        for deployment in self.snapshot.deployments.loaded() {
            let name = &deployment.metadata.name;
            let own = self
                .snapshot
                .pods
                .loaded()
                .iter()
                .filter(|pod| pod.metadata.name.starts_with(name));
            let nodes = own.map(|pod| {
                let is_ready = pod
                    .status
                    .conditions
                    .iter()
                    .any(|own| *own.kind == "Ready" && *own.status == "True");
                is_ready.then(|| pod.node().unwrap_or_default().to_owned())
            });
            pods.insert(name.clone(), nodes.collect());
        }
        pods
    }

    pub fn unready_pods(&self) -> BTreeMap<String, usize> {
        let counts = self
            .pods()
            .into_iter()
            .map(|(name, nodes)| (name, nodes.iter().filter(|node| node.is_none()).count()));
        counts.filter(|(_, count)| *count > 0).collect()
    }

    pub fn finishing_drains(&self) -> Outcome<BTreeSet<String>> {
        let document = self.ask("drain-preflight --each", Formats::Verdicts)?;
        let rows = list(&document["nodes"]).iter();
        let finishing =
            rows.filter(|row| row["outcome"] == "finishes" && row["certainty"] == "certain");
        Ok(finishing.map(|row| text(&row["node"]).to_owned()).collect())
    }

    pub fn check_drains(&self, expected: &BTreeSet<String>) -> Outcome {
        let finishing = self.finishing_drains()?;
        let blocked: Vec<&String> = expected.difference(&finishing).collect();
        ensure(blocked.is_empty(), || {
            format!("the drains of {blocked:?} do not finish. The pods are on {:?}", self.pods())
        })
    }

    pub fn drain(&mut self, node: &str) -> Outcome {
        self.change(&format!("kubectl cordon {node}"))?;
        let pods = self.snapshot.pods.loaded().iter().filter(|pod| pod.node() == Some(node));
        let mut pods: Vec<String> = pods
            .map(|pod| format!("{} -n {}", pod.metadata.name, pod.metadata.namespace.as_str()))
            .collect();
        // Kueue's webhook has to admit the replacements of the others.
        pods.sort_by_key(|pod| !pod.starts_with("kueue"));
        pods.iter().try_for_each(|pod| self.change(&format!("kubectl delete pod {pod}")))
    }

    /// Does what a report wants before the upgrade.
    pub fn take_first_step(&mut self, advice: &Advice) -> Outcome {
        let step = advice.first_step().unwrap_or_default();
        let commands = advice.commands_of_first_step();
        commands.iter().try_for_each(|command| self.change(command))?;

        let names = self.installation.names(|kind| kind != NodeKind::Plain);
        let is_named = |name: &String| step.split([' ', ',', '.']).any(|word| word == name);
        let named: Vec<String> = names.into_iter().filter(is_named).collect();
        if !named.is_empty() {
            named.iter().try_for_each(|name| self.make_plain(name))
        } else if step.contains("add a node") || step.contains("let another node match") {
            self.add_node()
        } else {
            ensure(!commands.is_empty(), || format!("no user can follow this step: {step}"))
        }
    }

    /// Repairs a node, makes room on it, or removes its taint.
    fn make_plain(&mut self, name: &str) -> Outcome {
        let index =
            self.installation.nodes.iter().position(|(own, _)| own == name).expect("a node");
        let kind = std::mem::replace(&mut self.installation.nodes[index].1, NodeKind::Plain);
        match kind {
            NodeKind::Cordoned => self.change(&format!("kubectl uncordon {name}")),
            NodeKind::Full(_) => {
                self.change(&format!("kubectl delete daemonset ballast-{name} -n kube-system"))
            }
            _ => {
                self.change(&format!("kubectl delete node {name}"))?;
                self.apply(&[self.installation.node(name, index, NodeKind::Plain)])
            }
        }
    }

    pub fn add_node(&mut self) -> Outcome {
        let index = self.installation.nodes.len();
        let name = format!("n{}", index + 1);
        self.apply(&[self.installation.node(&name, index, NodeKind::Plain)])?;
        self.installation.nodes.push((name, NodeKind::Plain));
        Ok(())
    }

    pub fn remove_node(&mut self, name: &str) -> Outcome {
        self.change(&format!("kubectl delete node {name}"))?;
        // Its entry keeps the zones of the others.
        let entry = self.installation.nodes.iter_mut().find(|(own, _)| own == name);
        entry.expect("a node").1 = NodeKind::Removed;
        Ok(())
    }

    /// Adds a quota that leaves this many millicores beside the pods that exist.
    fn add_quota(&mut self, free: u32) -> Outcome {
        let pods = self.snapshot.pods.loaded().iter();
        let pods = pods.filter(|pod| pod.metadata.namespace.as_str() == NAMESPACE);
        let used: u32 = pods.map(|pod| millicores(&json!(pod))).sum();
        let limits = |millicores| json!({"requests.cpu": format!("{millicores}m")});
        let hard = limits(used + free);

        let mut bytes = Vec::new();
        files::write(&self.snapshot, files::Digests::Kept, &mut bytes).expect("a snapshot");
        let mut saved: Value = serde_json::from_slice(&bytes).expect("JSON");
        // A manifest cannot set a status.
        saved["items"].as_array_mut().expect("objects").push(json!({"apiVersion": "v1", "kind": "ResourceQuota",
            "metadata": {"name": "team", "namespace": NAMESPACE}, "spec": {"hard": hard}, "status": {"hard": hard, "used": limits(used)}}));
        self.snapshot =
            Input::new(vec![saved]).snapshot(true).ok_or("the quota is not valid")?.clone();
        Ok(())
    }
}

fn millicores(pod: &Value) -> u32 {
    let request = text(&pod["spec"]["containers"][0]["resources"]["requests"]["cpu"]);
    request.trim_end_matches('m').parse().expect("millicores")
}
