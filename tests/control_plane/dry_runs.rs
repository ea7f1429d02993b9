//! Tests `--dry-run=server` against the real API server. It must predict admission decisions that
//! only the server can evaluate, and the audit log must show no real write.

use std::fs;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::cluster::Cluster;
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};

/// The environment variable that passes the state file to the namespaced child process.
pub const DRY_RUNS_ENV_VAR: &str = "CONTROL_PLANE_DRY_RUNS";

const STATE: &str = "tests/control_plane/dry-runs/tried.yaml";

pub fn trial() -> Trial {
    harness::trial("dry_runs", DRY_RUNS_ENV_VAR, STATE)
}

/// Runs the preflight with and without the flag, and returns the problems found.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let Harness { cluster, api, .. } = harness;
        harness.run_steps();
        wait_for_policy(api);
        let before = pods(api);
        let trial = DryRunTrial { cluster, problems: Vec::new() };
        let mut problems = trial.run_all_checks();
        if before != pods(api) {
            problems.push("pods were changed".to_owned());
        }
        problems.extend(check_no_real_writes(cluster));
        problems
    })
}

/// Waits for the admission policy, which takes effect shortly after it is created.
fn wait_for_policy(api: &Api) {
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "probe"},
        "spec": {"containers": [{"name": "main", "image": "example"}]}});
    let started = Instant::now();
    loop {
        match api.post("/api/v1/namespaces/app/pods?dryRun=All", &pod) {
            Ok(created) if str_at(&created, "/spec/nodeSelector/pool") == "none" => return,
            response => assert!(
                started.elapsed() < Duration::from_secs(30),
                "the policy does not come into force: {response:?}"
            ),
        }
        std::thread::sleep(Duration::from_millis(200));
    }
}

fn pods(api: &Api) -> Vec<String> {
    let mut pods: Vec<String> = api
        .list("/api/v1/pods")
        .iter()
        .map(|pod| str_at(pod, "/metadata/uid").to_owned())
        .collect();
    pods.sort();
    pods
}

struct DryRunTrial<'a> {
    cluster: &'a Cluster,
    problems: Vec<String>,
}

impl DryRunTrial<'_> {
    fn run_plugin(&self, args: &[&str]) -> Output {
        Command::new(plugin_binary())
            .args(args)
            .arg("--kubeconfig")
            .arg(&self.cluster.kubeconfig)
            .stdin(Stdio::null())
            .output()
            .expect("the binary")
    }

    fn document(&self, args: &[&str]) -> Value {
        let output = self.run_plugin(&[args, &["-o", "json"]].concat());
        let document = serde_json::from_slice(&output.stdout);
        document.unwrap_or_else(|_| {
            crate::outcome::exit_with_wrong_result(format!(
                "no document: {}",
                String::from_utf8_lossy(&output.stderr)
            ))
        })
    }

    /// Records a problem for each JSON pointer that does not have the wanted value.
    fn expect(&mut self, what: &str, document: &Value, wanted: &[(&str, Value)]) {
        for (pointer, wanted) in wanted {
            let actual = document.pointer(pointer).unwrap_or(&Value::Null);
            if actual != wanted {
                self.problems.push(format!(
                    "{what}: {pointer} is {actual}, not {wanted}; {}",
                    document["findings"]
                ));
            }
        }
    }

    fn run_all_checks(mut self) -> Vec<String> {
        let eviction_row = |document: &Value, pod: &str| {
            let rows = document["evictions"].as_array().cloned().unwrap_or_default();
            rows.into_iter().find(|row| str_at(row, "/pod").starts_with(pod)).unwrap_or_default()
        };
        let server = "--dry-run=server";

        println!(
            "{}",
            String::from_utf8_lossy(&self.run_plugin(&["drain-preflight", "n1", server]).stdout)
        );
        // The webhook's denial fails the drain. The node selector that the policy adds leaves the
        // replacement Pending.
        let result = self.document(&["drain-preflight", "n1", server]);
        self.expect(
            "asked",
            &result,
            &[
                ("/verdict", json!("unsafe")),
                ("/drain/outcome", json!("fails")),
                ("/drain/certainty", json!("certain")),
            ],
        );
        let refusal = "admission webhook \"guard.example.org\" denied the request";
        if !result["findings"].to_string().replace('\\', "").contains(refusal) {
            self.problems.push(format!("no refusal in the server's words: {}", result["findings"]));
        }
        self.expect(
            "asked",
            &eviction_row(&result, "web-"),
            &[("/replacement/outcome", json!("pending"))],
        );

        // Without the flag, only a webhook that sees the evictions is asked.
        let result = self.document(&["drain-preflight", "n1"]);
        let denied = [("/drain/outcome", json!("fails")), ("/drain/certainty", json!("certain"))];
        self.expect("by default", &result, &denied);
        let result = self.document(&["drain-preflight", "n1", "--dry-run=none"]);
        self.expect("not asked", &result, &[("/drain/certainty", json!("possible"))]);

        // A rejection that is caused only by the current state must not change the prediction.
        let result = self.document(&["drain-preflight", "n3", server]);
        self.expect("for now", &result, &[("/drain/outcome", json!("hangs"))]);
        self.expect(
            "for now",
            &eviction_row(&result, "solo-"),
            &[("/replacement/outcome", json!("lands"))],
        );
        if result["findings"].to_string().contains("webhook-blocks-eviction") {
            self.problems.push(format!("a budget is no webhook: {}", result["findings"]));
        }

        // The command that an `unknown` result suggests must give a definite verdict.
        let undecided = self.document(&["drain-preflight", "n2"]);
        self.expect("pod security", &undecided, &[("/verdict", json!("unknown"))]);
        let command = str_at(&undecided, "/findings/0/remedy/command").split(' ').skip(2);
        let result = self.document(&Vec::from_iter(
            command.take_while(|word| !word.starts_with("--kubeconfig")),
        ));
        self.expect("pod security", &result, &[("/verdict", json!("unsafe"))]);
        if !result["findings"].to_string().contains("violates PodSecurity") {
            self.problems.push(format!("no rejection by Pod Security: {}", result["findings"]));
        }

        // The printed RBAC rules must suffice. Without them, the result names the missing
        // permission and is otherwise the same.
        for (user, flag) in [("trier", Some(server)), ("reader", None)] {
            let mut args = vec!["drain-preflight", "--explain-rbac"];
            args.extend(flag);
            let roles = String::from_utf8(self.run_plugin(&args).stdout).expect("text");
            self.grant(user, &roles.replace("gpustack-ha-drain-preflight", user));
        }
        let verdict = |document: &Value| document["drain"].clone();
        let full = self.document(&["drain-preflight", "n1", server]);
        let granted = self.document(&["drain-preflight", "n1", server, "--as", "trier"]);
        if verdict(&full) != verdict(&granted) {
            self.problems
                .push(format!("the printed rights do not suffice: {}", granted["notAssessed"]));
        }
        let plain = self.document(&["drain-preflight", "n1", "--as", "reader"]);
        let refused = self.document(&["drain-preflight", "n1", server, "--as", "reader"]);
        if (verdict(&plain), &plain["verdict"]) != (verdict(&refused), &refused["verdict"]) {
            self.problems.push(format!("a missing permission changes more: {refused}"));
        }
        if !refused["notAssessed"].to_string().contains("pods/eviction") {
            self.problems
                .push(format!("the missing permission is not said: {}", refused["notAssessed"]));
        }

        // `drain` does the dry run itself, and changes nothing if the result is unsafe.
        let drained = self.document(&["drain", "n1", "--yes"]);
        self.expect(
            "drain",
            &drained,
            &[("/preflight", json!("unsafe")), ("/outcome", json!("refused"))],
        );
        self.problems
    }

    fn grant(&self, user: &str, roles: &str) {
        let file = self.cluster.file_path("roles.yaml");
        fs::write(&file, roles).expect("the roles");
        let apply = format!("apply -f {}", file.display());
        let bind = format!("create clusterrolebinding {user} --clusterrole={user} --user={user}");
        for line in [apply, bind] {
            let args: Vec<String> = line.split(' ').map(str::to_owned).collect();
            let output = self.cluster.run_kubectl(&args);
            assert!(output.status.success(), "{line}: {output:?}");
        }
        let started = Instant::now();
        let args = ["get", "nodes", "--as", user].map(str::to_owned);
        while !self.cluster.run_kubectl(&args).status.success() {
            assert!(started.elapsed() < Duration::from_secs(20), "{user} gets no rights");
            std::thread::sleep(Duration::from_millis(100));
        }
    }
}

/// Reports any write by the plugin that is not a dry run. Also reports if the audit log has no dry
/// runs at all.
pub fn check_no_real_writes(cluster: &Cluster) -> Vec<String> {
    let log = fs::read_to_string(cluster.file_path("audit.log")).expect("the audit log");
    let events = log.lines().map(|line| serde_json::from_str::<Value>(line).expect("an event"));
    let ours: Vec<Value> = events
        .filter(|event| str_at(event, "/userAgent").starts_with("kubectl-gpustack"))
        .filter(|event| !["list", "get"].contains(&str_at(event, "/verb")))
        .collect();
    let tried = |subresource: &str| {
        ours.iter().any(|event| str_at(event, "/objectRef/subresource") == subresource)
    };
    let mut problems: Vec<String> = ours
        .iter()
        .filter(|event| !str_at(event, "/requestURI").contains("?dryRun=All"))
        .map(|event| format!("{} {}", event["verb"], event["requestURI"]))
        .collect();
    if !tried("eviction") || !tried("") {
        problems.push("the audit log has no dry runs".to_owned());
    }
    problems
}
