//! Interrupts each mutating command in each of its phases, on a terminal and with piped output.
//!
//! Cordons and taints must end up as documented: `failover-drill` leaves none, `drain` leaves its
//! node cordoned, and a plan's script leaves the current node cordoned.
//!
//! The cluster is real. Only `kubectl drain` is stubbed, and blocks as if a PDB held it up, so that
//! there is time to interrupt each phase.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::cluster::Cluster;
use crate::election::Election;
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::sample;
use crate::terminal::{ExitResult, Interruption, RunningCommand};

/// The environment variable that passes the state file to the namespaced child process.
pub const INTERRUPTED_ENV_VAR: &str = "CONTROL_PLANE_INTERRUPTED";

const STATE: &str = "tests/control_plane/fixtures/five-nodes.yaml";

/// How long a phase may take to begin, and a command to exit.
const PHASE_TIMEOUT: Duration = Duration::from_secs(150);

/// A kubectl wrapper that logs each call. `drain` blocks until the file `go` exists, and an uncordon
/// takes an extra second if the file `slow` exists. A drill's probes
/// of APIs always succeed.
const KUBECTL_WRAPPER: &str = r#"#!/bin/sh
case "$*" in 'gpustack-ha drain '*) exec "$REAL" "$@" ;; esac
echo "$* ;" >> "$FOLDER/calls"
case " $* " in
  *" drain "*)
    while [ ! -f "$FOLDER/go" ]; do /bin/sleep 0.05; done
    exit 0 ;;
  *'"unschedulable":null'*) [ ! -f "$FOLDER/slow" ] || /bin/sleep 1 ;;
  *" --raw "*) exit 0 ;;
esac
exec "$REAL" "$@"
"#;

/// A part of the patch that uncordons a node.
const UNCORDON: &str = r#""unschedulable":null"#;

pub fn trial() -> Trial {
    harness::trial("interrupted", INTERRUPTED_ENV_VAR, STATE)
}

/// Interrupts each command and returns the problems found.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let Harness { cluster, .. } = harness;
        let election = Election::default();
        election.set_gap(0);
        std::thread::scope(|scope| {
            scope.spawn(|| election.run(&Api::new(&cluster.kubeconfig)));
            // The drain and the plan run in parallel on separate nodes. The drill runs afterwards,
            // because it requires that no node is cordoned.
            let drains = scope
                .spawn(|| InterruptTrial::new(cluster, components, "drains", "n4").test_drain());
            let scripts = scope.spawn(|| {
                InterruptTrial::new(cluster, components, "scripts", "n5").test_plan_script()
            });
            let mut problems = drains.join().expect("the drains");
            problems.extend(scripts.join().expect("the scripts"));
            problems.extend(InterruptTrial::new(cluster, components, "drills", "").test_drill());
            problems.extend(
                InterruptTrial::new(cluster, components, "refusals", "").test_rejected_cordons(),
            );
            election.stop();
            problems
        })
    })
}

struct InterruptTrial<'a> {
    api: Api,
    kubeconfig: &'a Path,
    components: &'a Path,
    /// A private directory for the call log and the marker files.
    folder: PathBuf,
    /// The node to drain; empty for a drill, which chooses its own.
    node: &'static str,
}

/// The phase in which a command is interrupted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Reading,
    Prompting,
    Draining,
    /// The node is drained, and the command waits for something else.
    Waiting,
    Restoring,
}

/// Returns each interruption in each phase. The sample has them all during the drain, and one in
/// every other phase.
fn combinations(phases: &[Phase]) -> Vec<(Interruption, Phase)> {
    let mut pairs = Vec::new();
    for (&phase, sampled) in phases.iter().zip(Interruption::ALL.into_iter().cycle()) {
        if phase == Phase::Draining || sample::is_exhaustive() {
            pairs.extend(Interruption::ALL.map(|interruption| (interruption, phase)));
        } else {
            pairs.push((sampled, phase));
        }
    }
    pairs
}

impl<'a> InterruptTrial<'a> {
    fn new(cluster: &'a Cluster, components: &'a Path, name: &str, node: &'static str) -> Self {
        Self {
            api: Api::new(&cluster.kubeconfig),
            kubeconfig: &cluster.kubeconfig,
            components,
            folder: cluster.file_path(name),
            node,
        }
    }

    fn command(&self, program: &Path, args: &[&str]) -> Command {
        let _ = fs::remove_dir_all(&self.folder);
        fs::create_dir_all(self.folder.join("bin")).expect("a folder");
        let file = self.folder.join("bin/kubectl");
        fs::write(&file, KUBECTL_WRAPPER).expect("a program");
        fs::set_permissions(&file, fs::Permissions::from_mode(0o755)).expect("a program");
        let binary = Path::new(plugin_binary());
        let path = [
            self.folder.join("bin").display().to_string(),
            binary.parent().expect("a folder").display().to_string(),
            std::env::var("PATH").unwrap_or_default(),
        ];
        let mut command = Command::new("sh");
        command
            .args(["-c", "touch \"$FOLDER/begun\"; exec \"$0\" \"$@\""])
            .arg(program)
            .args(args)
            .current_dir(&self.folder)
            .env("PATH", path.join(":"))
            .env("FOLDER", &self.folder)
            .env("UNTIL", "exit")
            .env("REAL", self.components.join("kubectl"))
            .env("KUBECONFIG", self.kubeconfig);
        command
    }

    fn create_marker(&self, name: &str) {
        fs::write(self.folder.join(name), "").expect("a note");
    }

    /// Returns whether the program has started, and gives it a moment to run if so.
    fn has_started(&self) -> bool {
        let begun = self.folder.join("begun").exists();
        std::thread::sleep(Duration::from_millis(if begun { 150 } else { 0 }));
        begun
    }

    fn kubectl_was_called(&self, text: &str) -> bool {
        let calls = fs::read_to_string(self.folder.join("calls")).unwrap_or_default();
        calls.lines().any(|line| format!(" {line}").contains(text))
    }

    /// Describes each node that is cordoned or has one of the plugin's taints.
    fn modified_nodes(&self) -> BTreeSet<String> {
        let ours = |taint: &Value| str_at(taint, "/key").starts_with("gpustack-ha/");
        let mut changed = BTreeSet::new();
        let nodes = self.api.get("/api/v1/nodes").expect("the nodes");
        for node in nodes["items"].as_array().expect("nodes") {
            let name = str_at(node, "/metadata/name");
            // Skip the nodes that a parallel test may be using.
            if !self.node.is_empty() && name != self.node {
                continue;
            }
            if node["spec"]["unschedulable"] == true {
                changed.insert(format!("{name} is cordoned"));
            }
            if node["spec"]["taints"].as_array().is_some_and(|taints| taints.iter().any(ours)) {
                changed.insert(format!("{name} is tainted"));
            }
        }
        changed
    }

    /// Removes the cordons, the taints and the records.
    fn reset(&self) {
        let open = json!({"metadata": {"annotations": {"gpustack-ha/record": null}}, "spec": {"unschedulable": null, "taints": null}});
        for node in self.api.list("/api/v1/nodes") {
            let name = str_at(&node, "/metadata/name");
            if (self.node.is_empty() || name == self.node)
                && node.to_string().contains("gpustack-ha")
            {
                self.api.merge_patch(&format!("/api/v1/nodes/{name}"), &open).expect("a node");
            }
        }
    }

    /// Waits until `holds` is true. Returns false on a timeout, or if the command exits first.
    fn wait_until(
        &self,
        run: &mut RunningCommand,
        holds: &dyn Fn(&RunningCommand) -> bool,
    ) -> bool {
        let started = Instant::now();
        while !holds(run) {
            let ended = run.child.try_wait().expect("a child").is_some();
            if ended || started.elapsed() > PHASE_TIMEOUT {
                return false;
            }
            std::thread::sleep(Duration::from_millis(20));
        }
        true
    }

    /// Runs a command, interrupts it once `reached` is true, and returns the problems found. If
    /// `cordoned` is set, the node must stay cordoned and the output must say how to uncordon it.
    fn interrupt(
        &self,
        what: &str,
        mut command: Command,
        interruption: Interruption,
        reached: &dyn Fn(&RunningCommand) -> bool,
        cordoned: bool,
    ) -> Vec<String> {
        let started = Instant::now();
        let mut run = match interruption {
            Interruption::Pipe => RunningCommand::spawn_with_pipe(&mut command),
            _ => RunningCommand::spawn_on_terminal(&command),
        };
        let mut problems = Vec::new();
        if !self.wait_until(&mut run, reached) {
            problems.push("the phase does not come".to_owned());
        }
        run.interrupt(interruption);
        if interruption == Interruption::Pipe {
            // A closed pipe does not stop the command, so let the drain finish.
            self.create_marker("go");
        }
        let ExitResult { exit, output: printed } = run.wait_or_kill(PHASE_TIMEOUT);
        // When the terminal closes at a prompt, the command may see either a "no" or the signal.
        let declined = !what.contains("Draining") && interruption == Interruption::Hangup;
        let as_expected = match interruption.exit_code() {
            Some(wanted) => exit == Some(wanted) || declined && exit.is_some_and(|exit| exit > 0),
            None => matches!(exit, Some(0 | 1)),
        };
        if !as_expected {
            problems.push(format!("exit {exit:?}"));
        }
        let changed = self.modified_nodes();
        let wanted = cordoned.then(|| format!("{} is cordoned", self.node));
        if changed != BTreeSet::from_iter(wanted) {
            problems.push(format!("{changed:?}"));
        }
        // After a hangup or a closed pipe, no output can be read.
        let reported = printed.contains(&format!("uncordon {}", self.node))
            || printed.contains(&format!("{} --undo", self.node));
        if cordoned
            && matches!(interruption, Interruption::CtrlC | Interruption::Terminate)
            && !reported
        {
            problems.push("it does not say how to uncordon".to_owned());
        }
        println!(
            "{what}, {interruption:?}: {:.1} s, exit {exit:?}\n{printed}",
            started.elapsed().as_secs_f64()
        );
        self.reset();
        problems.into_iter().map(|problem| format!("{what}, {interruption:?}: {problem}")).collect()
    }

    fn test_drain(&self) -> Vec<String> {
        let binary = Path::new(plugin_binary());
        let mut problems = Vec::new();
        for (interruption, phase) in
            combinations(&[Phase::Reading, Phase::Prompting, Phase::Draining])
        {
            if phase == Phase::Prompting && interruption == Interruption::Pipe {
                continue;
            }
            // Omit `--yes`, so that a command that reads the cluster quickly waits at the
            // prompt.
            let prompts = phase != Phase::Draining && interruption != Interruption::Pipe;
            let args = ["drain", self.node, "--yes"];
            let args = if prompts { &args[..2] } else { &args[..] };
            let command = self.command(binary, args);
            let reached: &dyn Fn(&RunningCommand) -> bool = match phase {
                Phase::Reading => &|_| self.has_started(),
                Phase::Prompting => &|run| run.output().contains("(y/N)"),
                _ => &|_| self.kubectl_was_called(" drain n4 "),
            };
            // With a closed pipe, the drain still runs.
            let cordoned = phase == Phase::Draining || interruption == Interruption::Pipe;
            let what = format!("drain, {phase:?}");
            problems.extend(self.interrupt(&what, command, interruption, reached, cordoned));
        }
        problems
    }

    fn test_drill(&self) -> Vec<String> {
        let binary = Path::new(plugin_binary());
        let mut problems = Vec::new();
        for (interruption, phase) in combinations(&[
            Phase::Reading,
            Phase::Prompting,
            Phase::Draining,
            Phase::Waiting,
            Phase::Restoring,
        ]) {
            let prompts = phase == Phase::Prompting;
            if prompts && interruption == Interruption::Pipe {
                continue;
            }
            let args = ["failover-drill", "--max-gap=1s", "--yes"];
            let args = if prompts { &args[..2] } else { &args[..] };
            let command = self.command(binary, args);
            if matches!(phase, Phase::Waiting | Phase::Restoring) {
                self.create_marker("go");
                self.create_marker("slow");
            }
            let reached: &dyn Fn(&RunningCommand) -> bool = match phase {
                Phase::Reading => &|_| self.has_started(),
                Phase::Prompting => &|run| run.output().contains("(y/N)"),
                Phase::Draining => &|_| self.kubectl_was_called(" drain "),
                Phase::Waiting => &|run| run.output().contains("waiting until another"),
                Phase::Restoring => &|_| self.kubectl_was_called(UNCORDON),
            };
            let what = format!("drill, {phase:?}");
            problems.extend(self.interrupt(&what, command, interruption, reached, false));
        }
        problems.extend(self.test_second_interrupt(binary));
        problems
    }

    /// Checks that a second Ctrl-C ends a drill immediately and prints the undo.
    fn test_second_interrupt(&self, binary: &Path) -> Option<String> {
        let command = self.command(binary, &["failover-drill", "--yes"]);
        self.create_marker("slow");
        let mut run = RunningCommand::spawn_on_terminal(&command);
        let drains = self.wait_until(&mut run, &|_| self.kubectl_was_called(" drain "));
        run.interrupt(Interruption::CtrlC);
        let stops = self.wait_until(&mut run, &|_| self.kubectl_was_called(UNCORDON));
        run.interrupt(Interruption::CtrlC);
        let ExitResult { exit, output: printed } = run.wait_or_kill(PHASE_TIMEOUT);
        println!("twice: exit {exit:?}\n{printed}");
        // Its last kubectl call is still running.
        std::thread::sleep(Duration::from_secs(2));
        self.reset();
        let reported = printed.contains("may still be cordoned") && printed.contains("--undo");
        let as_expected = drains && stops && exit == Some(130) && reported;
        (!as_expected).then(|| format!("Ctrl-C twice: exit {exit:?}, {printed}"))
    }

    fn test_plan_script(&self) -> Vec<String> {
        let binary = Path::new(plugin_binary());
        let planned = self.command(binary, &["drain-plan", self.node, "-o", "sh"]).output();
        let script = planned.expect("the binary").stdout;
        let mut problems = Vec::new();
        for (interruption, phase) in
            combinations(&[Phase::Reading, Phase::Draining, Phase::Waiting, Phase::Restoring])
        {
            let mut command = self.command(Path::new("sh"), &["plan.sh"]);
            fs::write(self.folder.join("plan.sh"), &script).expect("a script");
            if interruption == Interruption::Pipe || phase == Phase::Restoring {
                command.env("WORK", "true");
            }
            if matches!(phase, Phase::Waiting | Phase::Restoring) {
                self.create_marker("go");
                self.create_marker("slow");
            }
            let reached: &dyn Fn(&RunningCommand) -> bool = match (phase, interruption) {
                (Phase::Reading, _) => &|_| self.kubectl_was_called("gpustack-ha/run-"),
                (Phase::Draining, _) => &|_| self.kubectl_was_called(" drain n5 "),
                (Phase::Waiting, Interruption::Pipe) => {
                    &|run| run.output().contains("running your command")
                }
                (Phase::Waiting, _) => &|run| run.output().contains("press Enter"),
                _ => &|_| self.kubectl_was_called(UNCORDON),
            };
            // An uncordon that is interrupted may or may not complete.
            let cordoned = interruption != Interruption::Pipe
                && matches!(phase, Phase::Draining | Phase::Waiting);
            let what = format!("script, {phase:?}");
            problems.extend(self.interrupt(&what, command, interruption, reached, cordoned));
            let undone = self.run_to_end(binary, &["drain", self.node, "--undo", "--yes"]);
            self.check("giving up", undone.0 == Some(0), &undone, &mut problems);
        }
        problems
    }

    /// Rejects a cordon and an uncordon. Checks that the commands
    /// report the real state of the nodes, with the API server's message.
    fn test_rejected_cordons(&self) -> Vec<String> {
        let binary = Path::new(plugin_binary());
        let mut problems = Vec::new();
        self.create_objects(&[
            json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "reads"}, "rules": [
                {"apiGroups": ["*"], "resources": ["*"], "verbs": ["get", "list", "watch"]},
                {"apiGroups": [""], "resources": ["pods/eviction"], "verbs": ["create"]}]}),
            json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "reads"},
                "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "reads"},
                "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "eve"}]}),
        ]);
        let result =
            self.run_to_end(binary, &["drain", "n4", "--yes", "--as", "eve", "-o", "json"]);
        let reported = str_at(&result.1, "/because").contains("cannot patch resource");
        self.check(
            "a cordon without the right",
            result.0 == Some(1) && reported,
            &result,
            &mut problems,
        );
        self.check("its node", self.modified_nodes().is_empty(), &(), &mut problems);

        self.forbid_uncordons();
        let mut command =
            self.command(binary, &["failover-drill", "--yes", "--max-gap=1s", "-o", "json"]);
        self.create_marker("go");
        let output = command.output().expect("the binary");
        let document: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
        let reported = str_at(&document, "/because").contains("no uncordon today");
        let as_expected =
            output.status.code() == Some(1) && reported && document["uncordoned"] == false;
        self.check(
            "a drill whose uncordon is denied",
            as_expected,
            &(output.status, &document),
            &mut problems,
        );
        self.check("its node", self.modified_nodes().len() == 1, &(), &mut problems);

        let planned = self.command(binary, &["drain-plan", "n5", "-o", "sh"]).output();
        let script = planned.expect("the binary").stdout;
        let mut command = self.command(Path::new("sh"), &["plan.sh"]);
        fs::write(self.folder.join("plan.sh"), script).expect("a script");
        self.create_marker("go");
        let output = command.env("WORK", "true").env("DONE", "notes").output().expect("sh");
        let printed =
            String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned();
        let reported = printed.contains("n5 cannot be uncordoned") && printed.contains("n5 --undo");
        let notes = fs::read_to_string(self.folder.join("notes")).expect("the notes");
        let as_expected = output.status.code() == Some(1) && reported && notes.is_empty();
        self.check(
            "a script whose uncordon is denied",
            as_expected,
            &(output, notes),
            &mut problems,
        );
        problems
    }

    /// Runs the plugin, and returns its exit code, its document and its standard error.
    fn run_to_end(&self, binary: &Path, args: &[&str]) -> (Option<i32>, Value, String) {
        let output = self.command(binary, args).output().expect("the binary");
        let document: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
        (output.status.code(), document, String::from_utf8_lossy(&output.stderr).into_owned())
    }

    /// Prints a result, and records it as a problem unless it is as expected.
    fn check(
        &self,
        what: &str,
        as_expected: bool,
        result: &dyn std::fmt::Debug,
        problems: &mut Vec<String>,
    ) {
        println!("{what}: {result:?}");
        if !as_expected {
            problems.push(format!("{what}: {result:?}, changed: {:?}", self.modified_nodes()));
        }
    }

    fn create_objects(&self, objects: &[Value]) {
        for object in objects {
            let path = self.api.collection_path(object).expect("a kind");
            self.api.post(&path, object).expect("an object");
        }
    }

    /// Denies every uncordon, except on nodes with the label `free`. Waits until the policy is
    /// active.
    fn forbid_uncordons(&self) {
        let denied = "has(oldObject.spec.unschedulable) && !has(object.spec.unschedulable) && \
            !('free' in object.metadata.labels)";
        self.create_objects(&[
            json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicy", "metadata": {"name": "cordons"},
                "spec": {"matchConstraints": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["UPDATE"], "resources": ["nodes"]}]},
                    "validations": [{"expression": format!("!({denied})"), "message": "no uncordon today"}]}}),
            json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicyBinding", "metadata": {"name": "cordons"},
                "spec": {"policyName": "cordons", "validationActions": ["Deny"]}}),
        ]);
        let cordon = |cordoned: Value| {
            self.api.merge_patch("/api/v1/nodes/n4", &json!({"spec": {"unschedulable": cordoned}}))
        };
        let started = Instant::now();
        loop {
            cordon(json!(true)).expect("a cordon");
            if cordon(Value::Null).is_err() {
                break;
            }
            assert!(started.elapsed() < PHASE_TIMEOUT, "the policy does not hold");
            std::thread::sleep(Duration::from_millis(200));
        }
        let free = json!({"metadata": {"labels": {"free": ""}}, "spec": {"unschedulable": null}});
        self.api.merge_patch("/api/v1/nodes/n4", &free).expect("a node");
    }
}
