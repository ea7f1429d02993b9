//! Runs the script from `drain-plan -o sh` against a stub kubectl.

use std::os::unix::fs::PermissionsExt;

use super::*;

/// A directory with a plan's script and with stub programs, which come first on `PATH`.
struct Script {
    folder: TempDir,
}

impl Script {
    fn new(plan: &[&str], programs: &[(&str, &str)]) -> Self {
        Self::for_cluster(HA_EXAMPLE, plan, programs)
    }

    /// Generates the script for the cluster in `file`.
    fn for_cluster(file: &str, plan: &[&str], programs: &[(&str, &str)]) -> Self {
        let script = Self { folder: TempDir::new().unwrap() };
        for (name, text) in programs {
            fs::write(script.path(name), text).unwrap();
            fs::set_permissions(script.path(name), fs::Permissions::from_mode(0o755)).unwrap();
        }
        let words = [&["drain-plan"], plan, &["-f", file, "--complete", "-o", "sh"]].concat();
        fs::write(script.path("plan.sh"), stdout_of(&run(&words))).unwrap();
        script
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_default()
    }

    fn command(&self, words: &[&str]) -> Command {
        let path = format!("{}:{}", self.folder.path().display(), std::env::var("PATH").unwrap());
        let mut command = Command::new("sh");
        command.args(words).current_dir(self.folder.path()).env("PATH", path).env_remove("WORK");
        command
    }

    fn run(&self, work: &str) -> Output {
        self.command(&["plan.sh"]).env("WORK", work).output().unwrap()
    }
}

/// A stub kubectl that always succeeds, logs each call with its arguments in brackets, and tracks
/// which nodes are cordoned and tainted.
const STUB_KUBECTL: &str = r#"#!/bin/sh
for word in "$@"; do printf '[%s]' "$word"; done >> calls
echo >> calls
case "$*" in
  *conditions*) printf 'x True' ;;
  *bootID*) printf x ;;
  *unschedulable*) cat cordoned ;;
  *taints*) cat tainted ;;
  *'phase uncordon'*) [ ! -f refused ] || exit 1; : > cordoned ;;
  *'phase evict'*) [ ! -f refused ] || exit 1; echo "$5" > cordoned ;;
  *to-do-*) : > tainted ;;
  *to-do=*) for node in "$@"; do echo "$node"; done >> tainted ;;
  *metadata.uid*) cat uid ;;
  *current-context*) cat context ;;
esac 2> /dev/null
exit 0
"#;

const NO_OP_SLEEP: (&str, &str) = ("sleep", "#!/bin/sh\n");

/// Nodes as `kubectl get nodes -o yaml` prints them, without a capture time.
const NODES: &str = "{apiVersion: v1, kind: List, items: [
  {apiVersion: v1, kind: Node, metadata: {name: a, uid: 1-a}, status: {conditions: [{type: Ready, status: 'True'}]}},
  {apiVersion: v1, kind: Node, metadata: {name: b, uid: 1-b}, status: {conditions: [{type: Ready, status: 'True'}]}}]}";

fn script_for_nodes(plan: &[&str]) -> Script {
    let file = TempFiles::new();
    Script::for_cluster(
        &file.write("nodes.yaml", NODES),
        plan,
        &[("kubectl", STUB_KUBECTL), NO_OP_SLEEP],
    )
}

#[test]
fn script_preserves_arguments_with_spaces() {
    let plan = ["cp-1", "cp-2", "--pod-selector", "app notin (a, b)", "--context", "my prod"];
    let script = Script::new(&plan, &[("kubectl", STUB_KUBECTL), NO_OP_SLEEP]);
    let output = script.run("echo \"work on $NODE\"");
    let (calls, stdout) = (script.read("calls"), stdout_of(&output));
    assert!(output.status.success(), "{stdout}{}", stderr_of(&output));
    for node in ["cp-1", "cp-2"] {
        assert!(stdout.contains(&format!("work on {node}\n")), "{stdout}");
        let drain = calls
            .lines()
            .find(|call| call.contains(&format!("[evict][{node}]")))
            .unwrap_or_else(|| panic!("{calls}"));
        assert!(drain.contains("[--pod-selector=app notin (a, b)]"), "{drain}");
        assert!(calls.contains(&format!("[uncordon][{node}]")), "{calls}");
    }
    assert!(
        calls
            .lines()
            .all(|call| call.contains("[my prod]") || call.contains("[--context=my prod]")),
        "{calls}"
    );
    // The script always removes its own taint.
    assert_eq!(script.read("tainted"), "", "{calls}");
}

/// A stub kubectl that reports the boot ID and whether etcd is up. The stub `sleep` below simulates
/// a reboot by changing the boot ID.
const BOOT_AWARE_KUBECTL: &str = r#"#!/bin/sh
case "$*" in
  *control-plane*) [ ! -f etcd-is-down ] ;;
  *conditions*) printf '%s True' "$(cat boots)" ;;
  *bootID*) if [ -f refused ]; then rm refused; exit 1; fi; cat boots ;;
  *unschedulable*) cat cordoned ;;
  *'phase evict'*) echo "$5" > cordoned; echo "drain $5 at $(wc -l < boots)" >> calls ;;
  *'phase uncordon'*) : > cordoned; echo "uncordon $5 at $(wc -l < boots)" >> calls ;;
esac
"#;
const SLEEP: &str = "#!/bin/sh\necho x >> boots\n";

fn script_with_reboots(nodes: &[&str]) -> Script {
    let script = Script::new(nodes, &[("kubectl", BOOT_AWARE_KUBECTL), ("sleep", SLEEP)]);
    fs::write(script.path("boots"), "x\n").unwrap();
    script
}

#[test]
fn script_waits_for_the_reboot_before_it_uncordons() {
    let script = script_with_reboots(&["cp-1"]);
    let output = script.run("exit 7");
    assert!(
        !output.status.success() && stdout_of(&output).contains("still cordoned: cp-1"),
        "{}",
        stdout_of(&output)
    );
    assert_eq!(script.read("calls"), "drain cp-1 at 1\n", "nothing more");
    // A reboot drops the SSH connection before the command ends, which gives exit code 255.
    let output = script.run("echo reboot; exit 255");
    assert!(output.status.success(), "{}{}", stdout_of(&output), stderr_of(&output));
    assert_eq!(script.read("calls"), "drain cp-1 at 1\ndrain cp-1 at 1\nuncordon cp-1 at 2\n");
}

#[test]
fn script_waits_for_etcd_and_skips_only_completed_steps() {
    let script = script_with_reboots(&["cp-1", "cp-2"]);
    let first = script.run("echo reboot; touch etcd-is-down");
    let calls = script.read("calls");
    assert!(
        !first.status.success() && stdout_of(&first).contains("stopped before"),
        "{}",
        stdout_of(&first)
    );
    assert_eq!(calls.lines().count(), 2, "{calls}");
    fs::remove_file(script.path("etcd-is-down")).unwrap();
    // A single failed request must not be mistaken for a reboot.
    fs::write(script.path("refused"), "").unwrap();
    assert!(!script.run("echo reboot").status.success());
    let last = script.run("echo reboot");
    assert!(
        last.status.success() && stdout_of(&last).contains("step 1 was done before"),
        "{}",
        stdout_of(&last)
    );
    let nodes: BTreeSet<&str> = calls.lines().filter_map(|call| call.split(' ').nth(1)).collect();
    let since = script.read("calls").replacen(&calls, "", 1);
    assert!(
        since.contains("uncordon") && nodes.iter().all(|node| !since.contains(*node)),
        "{since}"
    );
}

#[test]
fn new_plan_ignores_the_progress_of_an_earlier_plan() {
    let (first, second) = (script_for_nodes(&["a"]), script_for_nodes(&["a"]));
    fs::write(first.path("uid"), "1-a").unwrap();
    assert!(first.run("true").status.success());
    fs::copy(second.path("plan.sh"), first.path("plan.sh")).unwrap();
    let output = first.run("true");
    assert!(output.status.success(), "{}", stderr_of(&output));
    assert_eq!(first.read("calls").matches("[evict][a]").count(), 2, "{}", stdout_of(&output));
    let again = first.run("true");
    assert!(stdout_of(&again).contains("step 1 was done before"), "{}", stdout_of(&again));
}

/// Runs the script from standard input.
fn run_piped(script: &Script, work: Option<&str>) -> Output {
    let mut command = script.command(&[]);
    command.stdin(fs::File::open(script.path("plan.sh")).unwrap());
    command.envs(work.map(|work| ("WORK", work))).output().unwrap()
}

#[test]
fn work_command_cannot_read_a_piped_script_from_stdin() {
    let script = script_for_nodes(&["a"]);
    fs::write(script.path("uid"), "1-a").unwrap();
    let output = run_piped(&script, Some("if read -r line; then echo \"took $line\"; fi"));
    assert!(
        output.status.success() && !stdout_of(&output).contains("took"),
        "{}",
        stdout_of(&output)
    );
    assert!(stdout_of(&output).ends_with("done\n"), "{}", stdout_of(&output));
}

#[test]
fn script_pins_its_context_and_refuses_another_cluster() {
    let script = script_for_nodes(&["a"]);
    fs::write(script.path("context"), "one").unwrap();
    fs::write(script.path("uid"), "1-a").unwrap();
    let output = script.run("printf two > context");
    assert!(output.status.success(), "{}", stderr_of(&output));
    let calls = script.read("calls");
    let others = calls.lines().skip(1).filter(|call| !call.contains("[--context=one]"));
    assert_eq!(others.collect::<Vec<_>>(), Vec::<&str>::new());
    // A different cluster that has a node with the same name.
    let script = script_for_nodes(&["a"]);
    fs::write(script.path("uid"), "2-a").unwrap();
    let output = script.run("true");
    assert_eq!(output.status.code(), Some(1), "{}", stdout_of(&output));
    assert!(stdout_of(&output).contains("another cluster"), "{}", stdout_of(&output));
    let calls = script.read("calls");
    assert!(!calls.contains("cordon") && !calls.contains("taint"), "{calls}");
}

#[test]
fn script_fails_if_a_node_is_skipped_or_stays_cordoned() {
    let programs = [("kubectl", STUB_KUBECTL), NO_OP_SLEEP];
    let output = Script::for_cluster(TWO_REPLICA_EXAMPLE, &[], &programs).run("true");
    assert_eq!(output.status.code(), Some(1), "{}", stdout_of(&output));
    assert!(stdout_of(&output).contains("left out: cp-1"), "{}", stdout_of(&output));

    let script = script_for_nodes(&["a"]);
    fs::write(script.path("uid"), "1-a").unwrap();
    let output = script.run("touch refused");
    assert_eq!(output.status.code(), Some(1), "{}", stdout_of(&output));
    assert!(
        stdout_of(&output).contains("to give up: kubectl uncordon a"),
        "{}",
        stdout_of(&output)
    );
    fs::write(script.path("cordoned"), "").unwrap();
    assert!(!script.run("touch worked").status.success() && !script.path("worked").exists());
}

#[test]
fn script_omits_the_token_and_requires_it_from_the_environment() {
    let script = script_for_nodes(&["a", "--token", "t0p"]);
    assert!(!script.read("plan.sh").contains("t0p"));
    let output = script.command(&["plan.sh"]).env("WORK", "true").env_remove("TOKEN").output();
    let output = output.unwrap();
    assert!(
        !output.status.success() && stderr_of(&output).contains("set TOKEN to"),
        "{}",
        stderr_of(&output)
    );
}

/// A stub kubectl whose preflight is unsafe on the first call and safe afterwards.
const UNSAFE_ONCE_KUBECTL: &str = r#"#!/bin/sh
case "$*" in
  *drain-preflight*)
    if [ -f asked ]; then echo 'SAFE     fine'; exit 0; fi
    touch asked; printf 'UNSAFE   web has no Ready pod.\n\nmore\n'; exit 1 ;;
  *metadata.uid*) echo 1-a ;;
  *conditions*) printf 'x True' ;;
  *bootID*) printf x ;;
esac
"#;

#[test]
fn script_prints_the_verdict_while_it_retries_the_preflight() {
    let file = TempFiles::new();
    let programs = [("kubectl", UNSAFE_ONCE_KUBECTL), NO_OP_SLEEP];
    let script = Script::for_cluster(&file.write("nodes.yaml", NODES), &["a"], &programs);
    let output = script.run("true");
    let stdout = stdout_of(&output);
    assert!(output.status.success(), "{stdout}{}", stderr_of(&output));
    assert!(stdout.contains("asking again in 5 s\nUNSAFE   web has no Ready pod.\n"), "{stdout}");
    assert!(!stdout.contains("more"), "{stdout}");
}

/// Builds the script for a cluster whose single replica `web` runs on n1. `cases` are added to the
/// stub kubectl.
fn single_replica(cases: &str) -> Script {
    let files = TempFiles::new();
    let cluster = files.write("cluster.yaml", super::pasted::SINGLE_REPLICA);
    let kubectl = STUB_KUBECTL.replace("  *conditions*)", &format!("{cases}\n  *conditions*)"));
    Script::for_cluster(&cluster, &["n1"], &[("kubectl", &kubectl), NO_OP_SLEEP])
}

#[test]
fn a_step_restarts_a_single_replica_before_it_drains() {
    let script = single_replica("  *field-selector*) echo app/web-1=1; echo app/web-ui-2=2 ;;");
    assert!(script.run("true").status.success());
    let calls = script.read("calls");
    let steps = ["[prepare]", "[--restart=app/web/]", "[at-risk]", "[evict]"];
    let positions = steps.map(|step| calls.find(step).unwrap_or_else(|| panic!("{step}: {calls}")));
    assert!(positions.is_sorted() && calls.matches("[--restart=").count() == 1, "{calls}");
}

#[test]
fn a_step_does_not_restart_a_pod_that_has_left_the_node() {
    let script = single_replica("");
    assert!(script.run("true").status.success());
    let calls = script.read("calls");
    assert!(!calls.contains("[--restart=") && calls.contains("[evict]"), "{calls}");
}

#[test]
fn a_failed_restart_stops_the_script_before_the_drain() {
    let script =
        single_replica("  *field-selector*) echo app/web-1=1 ;;\n  *'phase prepare'*) exit 1 ;;");
    let output = script.run("true");
    assert!(!output.status.success() && !script.read("calls").contains("[evict]"));
    assert!(script.read("calls").contains("[stop][n1]"));
}

#[test]
fn the_script_stops_before_a_step_that_is_worse_than_planned() {
    let script = single_replica("  *'--fail-on at-risk'*) echo 'AT-RISK db'; exit 1 ;;");
    let output = script.run("true");
    let stdout = stdout_of(&output);
    assert!(stdout.contains("AT-RISK db") && stdout.contains("worse than planned"), "{stdout}");
    assert!(!output.status.success() && !script.read("calls").contains("[evict]"));
    let mut lenient = script.command(&["plan.sh"]);
    assert!(
        lenient.env("WORK", "true").env("STOP_ON", "unsafe").output().unwrap().status.success()
    );
}

#[test]
fn a_step_removes_its_extra_replicas_however_it_ends() {
    const AUTOSCALER: &str = "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: app},
        spec: {minReplicas: 1, maxReplicas: 4, scaleTargetRef: {kind: Deployment, name: web}}}";
    let files = TempFiles::new();
    let cluster = super::pasted::SINGLE_REPLICA;
    let cluster = cluster.replacen("{replicas: 1}", "{replicas: 1, strategy: {type: Recreate}}", 1);
    let cluster = files.write("cluster.yaml", format!("{cluster}\n---\n{AUTOSCALER}"));
    for (failing, succeeds) in [("nothing", true), ("*'phase evict'*", false)] {
        let kubectl = STUB_KUBECTL
            .replace("  *conditions*)", &format!("  {failing}) exit 1 ;;\n  *conditions*)"));
        let programs = [("kubectl", kubectl.as_str()), NO_OP_SLEEP];
        let script = Script::for_cluster(&cluster, &["n1"], &programs);
        assert_eq!(script.run("true").status.success(), succeeds);
        let calls = script.read("calls");
        let steps = [
            r#""minReplicas","from":1,"to":2"#,
            "[evict]",
            if succeeds { "[undo]" } else { "[stop]" },
        ];
        let positions = steps.map(|it| calls.find(it).unwrap_or_else(|| panic!("{it}: {calls}")));
        assert!(positions.is_sorted(), "{calls}");
    }
}
