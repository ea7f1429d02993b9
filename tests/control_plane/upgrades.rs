//! Predicts seeded upgrades of a chart, and compares each with what the real Helm then does.

mod generate;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::str_at;
use crate::harness::{self, Harness, plugin_binary};
use crate::sample;
use crate::third_party::ThirdPartyProgram;

/// The variable that names the Helm binary in the trial's own process.
pub const HELM_ENV_VAR: &str = "CONTROL_PLANE_HELM";

const TEMPLATE: &str = "{{ range .Values.objects }}\n---\n{{ toYaml . }}\n{{ end }}\n";

const WORKLOADS: [&str; 3] = ["deployments", "statefulsets", "daemonsets"];

pub fn trials() -> [Trial; 2] {
    [("helm3", "helm.sh/helm/v3", "v3.22.1"), ("helm4", "helm.sh/helm/v4", "v4.3.2")].map(
        |(name, module, version)| {
            Trial::test(format!("upgrades-{name}"), move || {
                let program =
                    ThirdPartyProgram { name, module, version, package: "cmd/helm", folders: &[] };
                let helm = match std::env::var_os(name.to_uppercase()) {
                    Some(path) => PathBuf::from(path),
                    None => program.ensure_built()?.join("helm"),
                };
                harness::run_isolated_trial(&[(HELM_ENV_VAR, &helm)])
            })
        },
    )
}

/// What an upgrade does. A rejected one has nothing else, because Helm stops halfway.
#[derive(Debug, Default, PartialEq)]
struct Effects {
    rejected: bool,
    restarted: BTreeSet<String>,
    lowered: BTreeSet<String>,
    deleted: BTreeSet<String>,
}

struct Release<'a> {
    harness: &'a Harness,
    helm: &'a Path,
    namespace: String,
}

pub fn run_trial(helm: &Path, components: &Path) -> Vec<String> {
    let state =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane/upgrades/cluster.yaml");
    Harness::run(&state, components, |harness| {
        let chart = harness.cluster.file_path("chart");
        fs::create_dir_all(chart.join("templates")).unwrap();
        fs::write(chart.join("Chart.yaml"), "{apiVersion: v2, name: app, version: 1.0.0}").unwrap();
        fs::write(chart.join("templates/all.yaml"), TEMPLATE).unwrap();
        let default = if sample::is_exhaustive() { 50 } else { 5 };
        let count = std::env::var("UPGRADES").map_or(default, |it| it.parse().expect("a number"));
        let release = |namespace| Release { harness, helm, namespace };
        let mut problems = release("guards".to_owned()).check_guards();
        // Each version of Helm gets its own changes.
        let version = release(String::new()).run(helm, &["version", "--short"]).stdout;
        let first = if version.starts_with(b"v3") { 0 } else { 1000 };
        let mut totals = BTreeMap::new();
        for seed in first..first + count {
            problems.extend(release(format!("seed-{seed}")).compare(seed, &mut totals));
        }
        println!("{} of {count} upgrades: {totals:?}", String::from_utf8_lossy(&version).trim());
        problems
    })
}

impl Release<'_> {
    /// Runs a program in the cluster's directory, with its kubeconfig.
    fn run(&self, program: impl AsRef<Path>, args: &[&str]) -> Output {
        let folder = self.harness.cluster.file_path("");
        let mut command = Command::new(program.as_ref());
        command.args(args).env("KUBECONFIG", &self.harness.cluster.kubeconfig).env("HOME", &folder);
        command.current_dir(folder).output().expect("a program")
    }

    fn kubectl(&self, args: &str) {
        let args = args.split(' ').chain(["-n", &self.namespace]).map(str::to_owned);
        let output = self.harness.cluster.run_kubectl(&Vec::from_iter(args));
        assert!(output.status.success(), "{output:?}");
    }

    fn upgrade(&self, flags: &[&str]) -> Output {
        let args = ["upgrade", "app", "./chart", "-n", &self.namespace, "-f", "values.json"];
        self.run(self.helm, &[&args, flags].concat())
    }

    fn command(&self) -> String {
        format!("{} upgrade app ./chart -n {} -f values.json", self.helm.display(), self.namespace)
    }

    fn set_values(&self, objects: &generate::Objects) {
        let values = json!({"objects": Vec::from_iter(objects.values())});
        fs::write(self.harness.cluster.file_path("values.json"), values.to_string()).unwrap();
    }

    fn install(&self, objects: &generate::Objects) {
        self.set_values(objects);
        let output = self.upgrade(&["--install", "--create-namespace"]);
        assert!(output.status.success(), "{output:?}");
    }

    fn wait_until_ready(&self) {
        self.kubectl("rollout status deploy/web deploy/api sts/db ds/agent --timeout=120s");
    }

    fn workloads(&self) -> BTreeMap<String, Value> {
        let path = |plural| format!("/apis/apps/v1/namespaces/{}/{plural}", self.namespace);
        let all = WORKLOADS.into_iter().flat_map(|it| self.harness.api.list(&path(it)));
        all.map(|it| (str_at(&it, "/metadata/name").to_owned(), it)).collect()
    }

    fn preflight(&self, args: &[&str]) -> Output {
        self.run(plugin_binary(), &[&["rollout-preflight", "-o", "json"], args].concat())
    }

    fn predict(&self, args: &[&str]) -> Effects {
        let output = self.preflight(args);
        let document: Value =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
        let items = |list: &str| document[list].as_array().cloned().unwrap_or_default().into_iter();
        let with_code = |code: &str| {
            let findings = items("findings")
                .filter(|it| it["code"] == code && it["object"]["kind"] != "Service");
            BTreeSet::from_iter(findings.map(|it| str_at(&it, "/object/name").to_owned()))
        };
        if items("findings").any(|it| it["code"] == "rollout-rejected") {
            return Effects { rejected: true, ..Effects::default() };
        }
        let restarted =
            items("rollouts").filter(|it| it["strategy"] != "new" && it["strategy"] != "scale-up");
        Effects {
            rejected: false,
            restarted: restarted.map(|it| str_at(&it, "/name").to_owned()).collect(),
            lowered: with_code("replicas-lowered"),
            deleted: with_code("change-deletes"),
        }
    }

    /// Upgrades, and returns the effects. Replicas that the chart lowers on purpose do not count.
    fn observe(&self, objects: &generate::Objects, is_autoscaled: bool) -> Effects {
        let before = self.workloads();
        if !self.upgrade(&[]).status.success() {
            return Effects { rejected: true, ..Effects::default() };
        }
        let (after, mut effects) = (self.workloads(), Effects::default());
        for (name, old) in before {
            let Some(new) =
                after.get(&name).filter(|it| it["metadata"]["deletionTimestamp"].is_null())
            else {
                effects.deleted.insert(name);
                continue;
            };
            let is_omitted =
                objects.get(name.as_str()).is_some_and(|it| it["spec"]["replicas"].is_null());
            if new["spec"]["replicas"].as_i64() < old["spec"]["replicas"].as_i64()
                && (is_omitted || is_autoscaled && name == "web")
            {
                effects.lowered.insert(name.clone());
            }
            if new["spec"]["template"] != old["spec"]["template"] {
                effects.restarted.insert(name);
            }
        }
        effects
    }

    fn compare(&self, seed: u64, totals: &mut BTreeMap<&str, usize>) -> Vec<String> {
        let mut rng = fastrand::Rng::with_seed(seed);
        let mut objects = generate::release(&mut rng);
        self.install(&objects);
        let edits =
            BTreeSet::from_iter((0..rng.usize(..3)).map(|_| generate::edit_by_hand(&mut rng)));
        edits.iter().for_each(|edit| self.kubectl(edit));
        self.wait_until_ready();
        let changes = rng.usize(..4);
        (0..changes).for_each(|_| generate::change(&mut rng, &mut objects));
        self.set_values(&objects);
        let piped = self.upgrade(&["--dry-run=server"]).stdout;
        fs::write(self.harness.cluster.file_path("piped.txt"), piped).unwrap();
        let snapshot = self.run(plugin_binary(), &["snapshot"]).stdout;
        fs::write(self.harness.cluster.file_path("snapshot.json"), snapshot).unwrap();
        let predictions = [
            ("command", self.predict(&["--with", &self.command()])),
            ("piped", self.predict(&["--with", "piped.txt"])),
            ("files", self.predict(&["--with", "piped.txt", "-f", "snapshot.json"])),
        ];
        let real = self.observe(&objects, edits.iter().any(|it| it.starts_with("autoscale")));
        let mut count = |name, happened| *totals.entry(name).or_default() += usize::from(happened);
        count("rejected", real.rejected);
        count("with a restart", !real.restarted.is_empty());
        count("with lowered replicas", !real.lowered.is_empty());
        count("with a deletion", !real.deleted.is_empty());
        let mut problems = Vec::new();
        for (input, predicted) in predictions.iter().filter(|(input, it)| {
            count(input, *it == real);
            *it != real
        }) {
            let problem =
                format!("seed {seed}, {input}, after {edits:?}: {predicted:?}, but {real:?}");
            // Only the command knows the previous manifest, and only a server validates everything.
            match *input == "command" || changes == 0 && edits.is_empty() {
                true => problems.push(problem),
                false => println!("{problem}"),
            }
        }
        self.run(self.helm, &["uninstall", "app", "-n", &self.namespace]);
        problems
    }

    /// Checks that no prediction writes, whatever the command says, and that it needs no right to.
    fn check_guards(&self) -> Vec<String> {
        let mut objects = generate::release(&mut fastrand::Rng::with_seed(0));
        self.install(&objects);
        self.wait_until_ready();
        objects.remove("api");
        self.set_values(&objects);
        self.kubectl("create clusterrole reader --verb=get,list --resource=*.*");
        self.kubectl("create clusterrolebinding reader --clusterrole=reader --user=reader");
        let log = || {
            fs::read_to_string(self.harness.cluster.file_path("audit.log")).expect("the audit log")
        };
        let (start, mut problems) = (log().lines().count(), Vec::new());
        for (flags, user, exit, says) in [
            ("", "", 1, "\"validated\": 7"),
            ("", "--as=reader", 1, "you lack the permission"),
            ("--description", "", 2, "Helm fails"),
            ("--description --dry-run=server", "", 2, "remove --dry-run"),
            ("--dry-run=none", "", 2, "remove --dry-run"),
            ("--kube-context other", "", 2, "another cluster"),
            ("--set password=hunter2 --set hunter2", "", 2, "Helm fails"),
            ("--set password=hunter2", "", 1, "change-deletes"),
        ] {
            let command = format!("{} {flags}", self.command());
            let output = self.preflight(&Vec::from_iter(
                ["--with", &command, user].into_iter().filter(|it| !it.is_empty()),
            ));
            let text =
                String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
            if output.status.code() != Some(exit)
                || !text.contains(says)
                || text.contains("hunter2")
            {
                problems.push(format!("with `{flags}{user}`, it does not say `{says}`: {text}"));
            }
        }
        let events = Vec::from_iter(
            log().lines().skip(start).filter_map(|it| serde_json::from_str::<Value>(it).ok()),
        );
        let is_ours = |it: &&Value| {
            let agent = str_at(it, "/userAgent").to_lowercase();
            agent.starts_with("helm") || agent.starts_with("kubectl-gpustack")
        };
        let writes = events
            .iter()
            .filter(is_ours)
            .filter(|it| !matches!(str_at(it, "/verb"), "get" | "list" | "watch"));
        let (dry_runs, real): (Vec<&str>, _) =
            writes.map(|it| str_at(it, "/requestURI")).partition(|it| it.contains("dryRun=All"));
        if dry_runs.is_empty()
            || !real.is_empty()
            || dry_runs.iter().any(|it| it.contains("/secrets"))
        {
            problems
                .push(format!("the predictions wrote {real:?}, with the dry runs {dry_runs:?}"));
        }
        self.run(self.helm, &["uninstall", "app", "-n", &self.namespace]);
        problems
    }
}
