//! Tests the permissions of each command against the real API server's RBAC and audit log. The
//! rules that `--explain-rbac` prints must suffice, removing a permission must never improve a
//! verdict, and no command may write.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::{Duration, Instant};

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{namespace, str_at};
use crate::cluster::Cluster;
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::state::Drain;
use crate::views;

/// The environment variable that passes the state file to the namespaced child process.
pub const RBAC_ENV_VAR: &str = "CONTROL_PLANE_RIGHTS";

/// States with different verdicts: hangs, at risk, safe.
const STATES: [&str; 4] =
    ["webhook-not-placeable", "volume-one-pod-held", "finalizers-two-replicas", "creation-allowed"];

pub fn trials() -> Vec<Trial> {
    crate::sample::first(STATES, 2).map(state_trial).collect()
}

fn state_trial(name: &'static str) -> Trial {
    Trial::test(format!("rights::{name}"), move || {
        let file = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join(format!("tests/control_plane/states/{name}.yaml"));
        harness::run_isolated_trial(&[(RBAC_ENV_VAR, &file)])
    })
}

/// Runs a state up to its drain, runs the commands as restricted users, and returns the problems
/// found.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let Harness { cluster, api, .. } = harness;
        let drain = harness.run_steps();
        let mut problems = Vec::new();
        let pods = api.list("/api/v1/pods");
        let drained = pods
            .iter()
            .find(|pod| drain.nodes.iter().any(|node| node == str_at(pod, "/spec/nodeName")));
        let users = RbacTrial {
            cluster,
            drain,
            user_namespace: namespace(drained.expect("a pod to drain")),
        };
        users.grant();
        users.check_permissions_suffice(&mut problems);
        users.check_released_roles(&mut problems);
        users.check_missing_permission(&mut problems);
        users.check_namespaced_user(&mut problems);
        users.check_no_writes(&mut problems);
        problems
    })
}

struct RbacTrial<'a> {
    cluster: &'a Cluster,
    drain: &'a Drain,
    /// The namespace of the users who have permissions in only one.
    user_namespace: &'a str,
}

/// The result of a command.
struct CommandResult {
    exit: Option<i32>,
    document: Option<Value>,
    errors: String,
}

impl CommandResult {
    fn verdict(&self) -> &str {
        self.document.as_ref().and_then(|document| document["verdict"].as_str()).unwrap_or("none")
    }
}

fn user_without(kind: Kind) -> String {
    format!("without-{}", kind.info().plural)
}

impl RbacTrial<'_> {
    fn run_plugin(&self, args: &[String]) -> Output {
        Command::new(plugin_binary())
            .args(args)
            .arg("--kubeconfig")
            .arg(&self.cluster.kubeconfig)
            .stdin(Stdio::null())
            .output()
            .expect("the binary")
    }

    /// Returns the arguments of each read-only command. The first word identifies the command.
    fn commands(&self) -> Vec<Vec<String>> {
        let preflight =
            ["drain-preflight".to_owned()].into_iter().chain(self.drain.nodes.iter().cloned());
        let args = |args: &[&str]| args.iter().map(|word| (*word).to_owned()).collect();
        vec![
            preflight.chain(self.drain.flags.iter().cloned()).collect(),
            args(&["snapshot"]),
            args(&["placement", "-A"]),
            args(&["pdb", "-A"]),
            args(&["leases", "-A"]),
        ]
    }

    fn run_as(&self, command: &[String], user: &str, more: &[&str]) -> CommandResult {
        let output = (command[0] != "snapshot").then_some(["-o", "json"]);
        let args: Vec<String> = command
            .iter()
            .map(String::as_str)
            .chain(output.into_iter().flatten())
            .chain(["--as", user])
            .chain(more.iter().copied())
            .map(str::to_owned)
            .collect();
        let output = self.run_plugin(&args);
        CommandResult {
            exit: output.status.code(),
            document: serde_json::from_slice(&output.stdout).ok(),
            errors: String::from_utf8_lossy(&output.stderr).into_owned(),
        }
    }

    fn run_as_admin(&self, command: &[String]) -> CommandResult {
        self.run_as(command, "administrator", &["--as-group", "system:masters"])
    }

    fn apply(&self, text: &str) {
        let file = self.cluster.file_path("roles.yaml");
        fs::write(&file, text).expect("the roles");
        let output = self
            .cluster
            .run_kubectl(&["apply", "-f", &file.display().to_string()].map(str::to_owned));
        assert!(output.status.success(), "{}\n{text}", String::from_utf8_lossy(&output.stderr));
    }

    /// Applies the roles that `--explain-rbac` prints and binds them with the printed commands.
    /// Also creates, for each kind, a user who may list every other kind.
    fn grant(&self) {
        for (command, namespace) in self
            .commands()
            .iter()
            .flat_map(|command| [(command, None), (command, Some(self.user_namespace))])
        {
            let mut args = vec![command[0].clone(), "--explain-rbac".to_owned()];
            args.extend(command.iter().filter(|word| *word == "-A").cloned());
            args.extend(
                namespace.into_iter().flat_map(|namespace| ["-n".to_owned(), namespace.to_owned()]),
            );
            let output = self.run_plugin(&args);
            let text = String::from_utf8(output.stdout).expect("text");
            let user = format!("{}{}", command[0], namespace.map_or("", |_| "-in-one"));
            // The cluster-wide and the namespaced roles have the same name, so rename them per
            // user.
            let name = format!("gpustack-ha-{}", command[0]);
            let text = text.replace(&name, &format!("gpustack-ha-{user}"));
            self.apply(&text);
            let grants: Vec<&str> =
                text.lines().filter_map(|line| line.strip_prefix("#   kubectl ")).collect();
            assert!(!grants.is_empty(), "{text}");
            for grant in grants {
                let line = grant.replace("--user=USER", &format!("--user={user}"));
                let args: Vec<String> = line.split(' ').map(str::to_owned).collect();
                let output = self.cluster.run_kubectl(&args);
                assert!(
                    output.status.success(),
                    "{line}: {}",
                    String::from_utf8_lossy(&output.stderr)
                );
            }
        }
        let mut objects: Vec<Value> = Kind::ALL
            .iter()
            .flat_map(|taken| {
                self.list_role(
                    "ClusterRole",
                    &user_without(*taken),
                    &mut Kind::ALL.iter().filter(|kind| *kind != taken),
                )
            })
            .collect();
        objects.extend(self.list_role(
            "Role",
            "one-namespace",
            &mut Kind::ALL.iter().filter(|kind| kind.info().namespaced),
        ));
        self.apply(&json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string());
        // The authorizer sees new roles after a short delay.
        let started = Instant::now();
        let args =
            ["get", "pods", "-n", self.user_namespace, "--as", "one-namespace"].map(str::to_owned);
        while !self.cluster.run_kubectl(&args).status.success() {
            assert!(
                started.elapsed() < Duration::from_secs(20),
                "the roles do not come into force"
            );
            std::thread::sleep(Duration::from_millis(100));
        }
    }

    /// Builds a Role or ClusterRole that may list `kinds`, and its binding to the user `name`.
    fn list_role(
        &self,
        kind: &str,
        name: &str,
        kinds: &mut dyn Iterator<Item = &Kind>,
    ) -> [Value; 2] {
        let rules: Vec<Value> = kinds
                .map(|kind| json!({"apiGroups": [kind.info().group], "resources": [kind.info().plural], "verbs": ["list"]}))
                .collect();
        let metadata = match kind {
            "Role" => json!({"name": name, "namespace": self.user_namespace}),
            _ => json!({"name": name}),
        };
        let group = "rbac.authorization.k8s.io";
        [
            json!({"apiVersion": format!("{group}/v1"), "kind": kind, "metadata": metadata, "rules": rules}),
            json!({"apiVersion": format!("{group}/v1"), "kind": format!("{kind}Binding"), "metadata": metadata,
                    "roleRef": {"apiGroup": group, "kind": kind, "name": name},
                    "subjects": [{"apiGroup": group, "kind": "User", "name": name}]}),
        ]
    }

    /// Checks that the views give an administrator's verdict with the roles of the release.
    fn check_released_roles(&self, problems: &mut Vec<String>) {
        self.apply(include_str!("fixtures/released-roles.yaml"));
        for view in ["placement", "verify", "pdb", "leases"] {
            let user = format!("released-{view}");
            let binding =
                format!("create clusterrolebinding {user} --clusterrole={user} --user={user}");
            self.cluster.run_kubectl(&Vec::from_iter(binding.split(' ').map(str::to_owned)));
            let command = [view.to_owned()];
            let wanted = self.run_as_admin(&command);
            // The authorizer sees new roles after a short delay.
            let mut results = (0..5).map(|_| self.run_as(&command, &user, &[]));
            if wanted.document.is_none()
                || !results.any(|result| result.verdict() == wanted.verdict())
            {
                problems.push(format!("{user} does not get the verdict {}", wanted.verdict()));
            }
        }
    }

    /// Checks that a user with the printed permissions gets the same result as an administrator.
    fn check_permissions_suffice(&self, problems: &mut Vec<String>) {
        for command in self.commands() {
            let user = &command[0];
            let wanted = self.run_as_admin(&command);
            let mut result = self.run_as(&command, user, &[]);
            // The printed role only reads, so it assumes what an administrator's dry run shows.
            if let Some(Value::Array(assumed)) =
                result.document.as_mut().and_then(|document| document.get_mut("assumed"))
            {
                assumed.retain(|entry| {
                    !str_at(entry, "/why").starts_with("a dry run needs the permission")
                });
            }
            if result.document.is_none() || wanted.exit != result.exit {
                problems.push(format!(
                    "{user}: exit {:?} instead of {:?}: {}",
                    result.exit, wanted.exit, result.errors
                ));
            }
            // A snapshot contains objects that keep changing, such as Leases, so check only that
            // nothing was unread.
            if user == "snapshot" {
                let gaps = result.document.map(|document| document["notRead"].clone());
                if gaps != Some(json!([])) {
                    problems.push(format!("snapshot: not read: {gaps:?}"));
                }
            } else if comparable_text(wanted.document.as_ref(), "administrator")
                != comparable_text(result.document.as_ref(), user)
            {
                problems.push(format!(
                    "{user}: another answer: {:?} instead of {:?}",
                    result.document, wanted.document
                ));
            }
        }
    }

    /// Checks that removing a permission either keeps the verdict, or makes it `unknown` and names
    /// the permission.
    fn check_missing_permission(&self, problems: &mut Vec<String>) {
        let preflight = &self.commands()[0];
        let full = self.run_as_admin(preflight).verdict().to_owned();
        println!("the administrator's verdict: {full}");
        for kind in Kind::ALL {
            let result = self.run_as(preflight, &user_without(*kind), &[]);
            if *kind == Kind::Node {
                if result.exit != Some(3)
                    || result.document.is_some()
                    || !result.errors.contains("not allowed to list nodes")
                {
                    problems
                        .push(format!("without nodes: exit {:?}: {}", result.exit, result.errors));
                }
                continue;
            }
            match result.verdict() {
                verdict if verdict == full => {}
                "unknown" if reports_missing_permission(&result, *kind) => {
                    println!("without {kind}: unknown")
                }
                verdict => problems.push(format!(
                    "without {kind}: {verdict} instead of {full}; {:?} {}",
                    result.document, result.errors
                )),
            }
        }
    }

    /// Checks users with permissions in one namespace: it is evaluated, and the rest is unknown.
    fn check_namespaced_user(&self, problems: &mut Vec<String>) {
        let commands = self.commands();
        let full = self.run_as_admin(&commands[0]).verdict().to_owned();
        let result =
            self.run_as(&commands[0], "drain-preflight-in-one", &["-n", self.user_namespace]);
        if result.document.is_none() || ![full.as_str(), "unknown"].contains(&result.verdict()) {
            problems.push(format!(
                "printed for one namespace: {} instead of {full}: {}",
                result.verdict(),
                result.errors
            ));
        }
        let result = self.run_as(&commands[0], "one-namespace", &["-n", self.user_namespace]);
        if result.exit != Some(3) || !result.errors.contains("permission to list nodes is needed") {
            problems.push(format!(
                "drain-preflight in one namespace: exit {:?}: {}",
                result.exit, result.errors
            ));
        }
        let result = self.run_as(&commands[1], "one-namespace", &["-n", self.user_namespace]);
        let part = |kind: Kind| json!({"group": kind.info().group, "resource": kind.info().plural, "namespace": self.user_namespace});
        let read = result.document.as_ref().and_then(|document| document["read"].as_array());
        if !read.is_some_and(|read| {
            read.contains(&part(Kind::Pod))
                && read.iter().all(|part| part["namespace"] == self.user_namespace)
        }) {
            problems.push(format!("snapshot in one namespace: {read:?}: {}", result.errors));
        }
    }

    /// Checks that the audit log contains the commands' requests, and that none is a write.
    fn check_no_writes(&self, problems: &mut Vec<String>) {
        let log = fs::read_to_string(self.cluster.file_path("audit.log")).expect("the audit log");
        let events: Vec<Value> =
            log.lines().map(|line| serde_json::from_str(line).expect("an event")).collect();
        let ours = |event: &&Value| {
            event["userAgent"].as_str().is_some_and(|agent| agent.starts_with("kubectl-gpustack"))
        };
        let users: BTreeSet<&str> = events
            .iter()
            .filter(ours)
            .filter_map(|event| event["impersonatedUser"]["username"].as_str())
            .collect();
        for user in [
            "administrator",
            "drain-preflight",
            "snapshot",
            "placement",
            "pdb",
            "leases",
            "one-namespace",
        ] {
            if !users.contains(user) {
                problems.push(format!("the audit log has nothing of {user}: {users:?}"));
            }
        }
        for event in events.iter().filter(ours) {
            let (verb, resource) =
                (event["verb"].as_str().unwrap_or_default(), &event["objectRef"]["resource"]);
            // The probe of the webhooks asks for its permission first.
            let is_probe = str_at(event, "/requestURI").ends_with("?dryRun=All")
                && event["responseStatus"]["code"] != 403;
            if !(is_probe || verb == "list" || verb == "get" && resource.is_null()) {
                problems.push(format!("{verb} {}", event["requestURI"]));
            }
        }
        if !events.iter().any(|event| event["verb"] == "create") {
            problems.push("the audit log does not have what others write".to_owned());
        }
    }
}

/// Returns whether a gap that affects the verdict names the permission to list `kind`.
fn reports_missing_permission(result: &CommandResult, kind: Kind) -> bool {
    let info = kind.info();
    let gaps = result.document.as_ref().and_then(|document| document["notAssessed"].as_array());
    gaps.into_iter().flatten().any(|gap| {
        let right = &gap["missingRight"];
        gap["affectsVerdict"] == true
            && right["verb"] == "list"
            && right["group"] == info.group
            && right["resource"] == info.plural
            && (!info.namespaced
                || right["namespace"].is_string()
                || kind == Kind::Pod
                || kind == Kind::Deployment)
    })
}

/// Serializes a document without the parts that depend on the time or the user.
fn comparable_text(document: Option<&Value>, user: &str) -> String {
    let mut document = document.cloned().unwrap_or_default();
    document.as_object_mut().map(|fields| fields.remove("observedAt"));
    views::without_ages(&mut document);
    document
        .to_string()
        .replace(&format!(" --as {user}"), "")
        .replace(" --as-group system:masters", "")
}
