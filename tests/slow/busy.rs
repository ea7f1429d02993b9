//! Checks on busy clusters how time and memory grow, and that large drains get complete advice.

use std::collections::BTreeSet;
use std::io::BufWriter;
use std::process::{Command, Stdio};

use serde_json::{Value, json};
use tempfile::NamedTempFile;
use wait4::Wait4;

use crate::cluster::{self, BusyCluster, SingleReplicaCluster};
use crate::incident;

trials! {
    needs [];
    view_time_is_not_quadratic_in_cluster_size,
    a_zone_failure_does_not_schedule_again_after_each_pod,
    time_and_memory_grow_linearly_with_the_cluster,
    rollout_time_is_not_quadratic_in_replicas,
    a_large_drain_is_not_simulated_again_for_each_workload,
    plan_does_not_scan_the_namespace_for_each_moved_pod,
    each_drain_does_not_scan_the_namespace_for_each_finding,
    many_pending_pods_do_not_slow_down_a_plan,
    an_incident_neither_slows_down_nor_lengthens_an_answer,
    a_stalled_rollout_joins_the_risk_of_its_fault_in_a_large_cluster,
    the_shortcuts_of_a_large_cluster_change_no_cause,
    a_large_cluster_gets_enough_runs_to_break_a_zone_spread,
    name_output_skips_the_search_for_a_fix,
    a_long_plan_says_where_its_search_ends,
    the_time_to_lint_values_grows_linearly,
    search_for_a_fix_does_not_retain_cluster_copies,
    each_finding_has_a_fix_for_its_own_workload,
    the_plan_for_a_large_drain_keeps_every_deployment_up,
    suggested_scale_ups_leave_room_for_evicted_pods,
}

/// Times the planner alone. The search for each step's advice has a fixed budget, which would hide
/// how the planner grows.
const PLAN_WITHOUT_ADVICE: [&str; 2] = ["drain-plan", "-oname"];

/// Writes a cluster that is `full` percent full.
fn write_cluster(nodes: usize, full: u32) -> NamedTempFile {
    write_busy(BusyCluster { nodes, percent_full: full, seed: 1 })
}

fn write_busy(busy: BusyCluster) -> NamedTempFile {
    let file = NamedTempFile::new().unwrap();
    busy.write(BufWriter::new(&file)).unwrap();
    file
}

fn write_singles(singles: SingleReplicaCluster) -> NamedTempFile {
    let file = NamedTempFile::new().unwrap();
    singles.write(BufWriter::new(&file)).unwrap();
    file
}

fn plugin_command(words: &[&str], cluster: &NamedTempFile) -> Command {
    let mut tool = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    tool.args(words).args(["--complete", "-f"]).arg(cluster.path());
    tool
}

/// Builds a preflight command for the first `nodes` nodes.
fn preflight_command(nodes: usize, flags: &[&str], cluster: &NamedTempFile) -> Command {
    let mut tool = plugin_command(&["drain-preflight"], cluster);
    tool.args((0..nodes).map(cluster::node_name)).args(flags);
    tool
}

fn cpu_seconds_of_one_run(tool: &mut Command, exit_code: i32) -> f64 {
    let usage = tool.stdout(Stdio::null()).spawn().unwrap().wait4().unwrap();
    assert_eq!(usage.status.code(), Some(exit_code), "{tool:?}");
    (usage.rusage.utime + usage.rusage.stime).as_secs_f64()
}

/// Returns the lower CPU time of two runs, because other load on the machine only adds time.
fn cpu_seconds(mut tool: Command, exit_code: i32) -> f64 {
    cpu_seconds_of_one_run(&mut tool, exit_code).min(cpu_seconds_of_one_run(&mut tool, exit_code))
}

fn first_plan(preflight: Command) -> Value {
    run_to_document(preflight)["ways"][0].take()
}

fn run_to_document(mut preflight: Command) -> Value {
    let output = preflight.args(["-o", "json"]).output().unwrap();
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Each fix that is tried costs a pass over all pods, and a larger cluster has more fixes.
fn view_time_is_not_quadratic_in_cluster_size() {
    let clusters = [50, 200].map(|nodes| write_cluster(nodes, 80));
    for view in ["placement", "pdb"] {
        let [small, large] = clusters
            .each_ref()
            .map(|cluster| cpu_seconds(plugin_command(&[view, "-A"], cluster), 0));
        // Linear growth gives 4, quadratic growth 16.
        let ratio = large / small;
        assert!(ratio < 8.0, "{view}: four times the nodes take {ratio:.1} times as long");
    }
}

fn an_incident_neither_slows_down_nor_lengthens_an_answer() {
    let busy = BusyCluster { nodes: 130, percent_full: 70, seed: 1 };
    let clusters = [false, true].map(|is_damaged| {
        let file = NamedTempFile::new().unwrap();
        let objects = incident::apply(busy.objects().collect(), busy.seed, is_damaged);
        cluster::write_list(objects.into_iter(), BufWriter::new(&file)).unwrap();
        file
    });
    for question in ["verify", "drain-preflight --each", "node-failure --each", "drain-plan"] {
        let words: Vec<&str> = question.split(' ').chain(["--fail-on=never"]).collect();
        let [healthy, damaged] = clusters
            .each_ref()
            .map(|cluster| cpu_seconds_of_one_run(&mut plugin_command(&words, cluster), 0));
        // Sampling every event, or trying each Pending pod in every run, takes over ten times as long.
        let ratio = damaged / healthy;
        assert!(ratio < 6.0, "{question} takes {ratio:.1} times as long");

        let output = plugin_command(&words, &clusters[1]).env("COLUMNS", "80").output().unwrap();
        let page = String::from_utf8(output.stdout).unwrap();
        assert!(page.lines().count() <= 60, "{page}");
    }
}

fn a_stalled_rollout_joins_the_risk_of_its_fault_in_a_large_cluster() {
    let busy = BusyCluster { nodes: 200, percent_full: 70, seed: 1 };
    let objects = incident::apply(busy.objects().collect(), busy.seed, true);
    // A view simulates the repair only up to this size.
    assert!(objects.iter().filter(|object| object["kind"] == "Pod").count() > 5000);
    let file = NamedTempFile::new().unwrap();
    cluster::write_list(objects.into_iter(), BufWriter::new(&file)).unwrap();

    let document = run_to_document(plugin_command(&["verify"], &file));
    let mut causes = Vec::new();
    for risk in document["risks"].as_array().unwrap() {
        let mut problems = risk["problems"].as_array().unwrap().iter();
        if problems.any(|problem| problem["code"] == "rollout-stalls") {
            causes.push(risk["cause"].as_str().unwrap());
        }
    }
    assert!(
        causes.contains(&"node-not-ready") && !causes.contains(&"rollout-stalls"),
        "{causes:?}"
    );
}

/// Above 1,000 pods, rules replace most of the simulation of the repaired cluster.
fn the_shortcuts_of_a_large_cluster_change_no_cause() {
    let busy = BusyCluster { nodes: 20, percent_full: 70, seed: 2 };
    let objects = incident::apply(busy.objects().collect(), busy.seed, true);
    assert!(objects.iter().filter(|object| object["kind"] == "Pod").count() < 1000);
    let clusters = [0, 1000].map(|finished| {
        let pods = (0..finished).map(|index| {
            json!({
                "apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": format!("done-{index}"), "namespace": "jobs"},
                "spec": {"nodeName": cluster::node_name(0), "restartPolicy": "Never"},
                "status": {"phase": "Succeeded"},
            })
        });
        let file = NamedTempFile::new().unwrap();
        cluster::write_list(objects.iter().cloned().chain(pods), BufWriter::new(&file)).unwrap();
        file
    });
    for question in ["audit", "verify"] {
        let [simulated, by_rule] = clusters.each_ref().map(|cluster| {
            let document = run_to_document(plugin_command(&[question], cluster));
            let mut causes = BTreeSet::new();
            for risk in document["risks"].as_array().unwrap() {
                for own in risk["problems"].as_array().unwrap() {
                    let (name, cause) = (&own["object"]["name"], &risk["cause"]);
                    causes.insert(format!("{} {} {name} {cause}", own["event"], own["code"]));
                }
            }
            causes
        });
        for fault in ["crash-loop", "node-not-ready"] {
            let follows = |it: &String| it.contains("failure-") && it.contains(fault);
            assert!(simulated.iter().any(follows), "{question}: {simulated:#?}");
        }
        let differences: Vec<_> = simulated.symmetric_difference(&by_rule).collect();
        assert!(differences.is_empty(), "{question}: {differences:#?}");
    }
}

/// Three replicas over three zones can end in two of them, whatever else the cluster runs.
fn a_large_cluster_gets_enough_runs_to_break_a_zone_spread() {
    let busy = BusyCluster { nodes: 130, percent_full: 70, seed: 1 };
    let document = run_to_document(plugin_command(&["rollout-preflight", "-A"], &write_busy(busy)));
    let findings = document["findings"].as_array().unwrap();
    let mut spread: Vec<Value> = busy.objects().filter(|own| own["kind"] == "Deployment").collect();
    spread.retain(|own| {
        let rule = &own["spec"]["template"]["spec"]["topologySpreadConstraints"][0];
        own["spec"]["replicas"] == 3
            && rule["topologyKey"] == "topology.kubernetes.io/zone"
            && rule["whenUnsatisfiable"] == "DoNotSchedule"
    });
    assert!(spread.len() > 3);
    for own in spread {
        let name = &own["metadata"]["name"];
        let finding = findings.iter().find(|finding| finding["object"]["name"] == *name);
        assert_eq!(
            finding.map(|finding| &finding["certainty"]),
            Some(&"possible".into()),
            "{name}"
        );
    }
}

fn a_zone_failure_does_not_schedule_again_after_each_pod() {
    let cluster = write_cluster(100, 70);
    let [nodes, zones] = ["--each", "--each-zone"].map(|flag| {
        let words = ["node-failure", flag, "--fail-on=never"];
        cpu_seconds_of_one_run(&mut plugin_command(&words, &cluster), 0)
    });
    let ratio = zones / nodes;
    assert!(ratio < 8.0, "the zones take {ratio:.1} times as long as the nodes");
}

fn time_and_memory_grow_linearly_with_the_cluster() {
    let clusters = [50, 400].map(|nodes| write_cluster(nodes, 70));
    let questions: [&[&str]; 5] = [
        &["drain-preflight", "--each"],
        &["rollout-preflight", "-A"],
        &["node-failure", "--each"],
        &["node-failure", "--each-zone"],
        &["audit"],
    ];
    let [drains, rollouts, nodes, zones, audit] = questions.map(|words| {
        let [small, large] = clusters.each_ref().map(|cluster| {
            let mut tool = plugin_command(words, cluster);
            let usage = tool.stdout(Stdio::null()).spawn().unwrap().wait4().unwrap();
            assert!(matches!(usage.status.code(), Some(0 | 1)), "{tool:?}");
            ((usage.rusage.utime + usage.rusage.stime).as_secs_f64(), usage.rusage.maxrss as f64)
        });
        // Linear growth gives 8, quadratic growth 64.
        let (time, memory) = (large.0 / small.0, large.1 / small.1);
        assert!(time < 20.0, "{words:?}: eight times the nodes take {time:.1} times as long");
        assert!(memory < 10.0, "{words:?}: they need {memory:.1} times the memory");
        large.0
    });
    let (zones, audit) = (zones / nodes, audit / (drains + rollouts + nodes));
    assert!(zones < 5.5, "the zones take {zones:.1} times as long as the nodes");
    assert!(audit < 3.0, "the audit takes {audit:.1} times as long as its three questions");
}

fn rollout_time_is_not_quadratic_in_replicas() {
    let [small, large] = [500, 2000].map(|replicas| {
        let file = NamedTempFile::new().unwrap();
        cluster::write_large_deployment(replicas, &file).unwrap();
        cpu_seconds(plugin_command(&["rollout-preflight", "-A"], &file), 0)
    });
    // Linear growth gives 4, quadratic growth 16.
    let ratio = large / small;
    assert!(ratio < 8.0, "four times the replicas take {ratio:.1} times as long");
}

fn a_large_drain_is_not_simulated_again_for_each_workload() {
    let cluster = write_cluster(50, 80);
    let plan = cpu_seconds(plugin_command(&["drain-plan"], &cluster), 1);
    let ratio = cpu_seconds(preflight_command(6, &["--one-by-one"], &cluster), 1) / plan;
    assert!(ratio < 15.0, "six nodes take {ratio:.1} times as long as a plan for all");
}

fn plan_does_not_scan_the_namespace_for_each_moved_pod() {
    let cluster = write_singles(SingleReplicaCluster {
        nodes: 250,
        pods_per_node: 32,
        pending: 0,
        cordoned: 0,
    });
    let each = cpu_seconds(preflight_command(0, &["--each"], &cluster), 1);
    let ratio = cpu_seconds(plugin_command(&PLAN_WITHOUT_ADVICE, &cluster), 1) / each;
    assert!(ratio < 18.0, "a plan takes {ratio:.1} times as long as each node alone");
}

fn each_drain_does_not_scan_the_namespace_for_each_finding() {
    let [small, large] = [30, 120].map(|nodes| {
        let singles = SingleReplicaCluster { nodes, pods_per_node: 32, pending: 0, cordoned: 0 };
        let cluster = write_singles(singles);
        cpu_seconds(preflight_command(0, &["--each"], &cluster), 1)
    });
    // Linear growth gives 4, quadratic growth 16.
    let ratio = large / small;
    assert!(ratio < 8.0, "four times the nodes take {ratio:.1} times as long");
}

fn many_pending_pods_do_not_slow_down_a_plan() {
    let plan =
        |cluster, exit_code| cpu_seconds(plugin_command(&PLAN_WITHOUT_ADVICE, &cluster), exit_code);
    let ratio =
        plan(write_singles(SingleReplicaCluster::CROWDED), 3) / plan(write_cluster(100, 80), 1);
    assert!(ratio < 15.0, "7 crowded nodes take {ratio:.1} times as long as 100 ordinary ones");
}

fn name_output_skips_the_search_for_a_fix() {
    let cluster = write_cluster(10, 80);
    let [names, all] = ["-oname", "-ojson"]
        .map(|format| cpu_seconds(preflight_command(4, &[format], &cluster), 1));
    let ratio = names / all;
    assert!(ratio < 0.7, "names take {ratio:.2} times as long as the document");
}

fn a_long_plan_says_where_its_search_ends() {
    let cluster = write_cluster(300, 70);
    let plan = run_to_document(plugin_command(&["drain-plan"], &cluster));
    let end = plan["firstUnsearchedStep"].as_u64().expect("the end of the search");
    let steps = plan["steps"].as_array().unwrap().iter();
    let mut prepared = steps.filter(|step| step["plan"].is_object()).peekable();
    assert!(prepared.peek().is_some() && prepared.all(|step| step["number"].as_u64() < Some(end)));

    let page = plugin_command(&["drain-plan", "-omarkdown"], &cluster).output().unwrap().stdout;
    assert!(String::from_utf8(page).unwrap().contains(&format!("From step {end} on")));
}

fn the_time_to_lint_values_grows_linearly() {
    let [short, long] = [2_000, 20_000].map(|lines| {
        let flags: String = (2..lines).map(|line| format!("    - --flag-{line}=value\n")).collect();
        let file = NamedTempFile::new().unwrap();
        std::fs::write(&file, format!("worker:\n  extraArgs:\n{flags}")).unwrap();
        let mut tool = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
        tool.args(["values", "lint"]).arg(file.path());
        cpu_seconds(tool, 0)
    });
    let ratio = long / short;
    assert!(ratio < 20.0, "ten times the lines take {ratio:.0} times as long");
}

fn search_for_a_fix_does_not_retain_cluster_copies() {
    let cluster = write_cluster(600, 80);
    let memory = |mut tool: Command| {
        tool.stdout(Stdio::null()).spawn().unwrap().wait4().unwrap().rusage.maxrss as f64
    };
    let ratio = memory(preflight_command(1, &[], &cluster))
        / memory(plugin_command(&["leases", "-A"], &cluster));
    assert!(ratio < 1.8, "a preflight needs {ratio:.2} times the memory of reading the cluster");
}

/// The cluster has more findings than the search can try fixes for.
fn each_finding_has_a_fix_for_its_own_workload() {
    let document = run_to_document(plugin_command(&["placement", "-A"], &write_cluster(50, 80)));
    let findings = document["findings"].as_array().unwrap();
    assert!(findings.len() > 100);
    for finding in findings.iter().filter(|finding| finding["object"]["kind"] == "Deployment") {
        let name = finding["object"]["name"].as_str().unwrap();
        // No command adds a pod to a workload that may have to run alone.
        let remedy = &finding["remedy"];
        let fix = remedy["command"].as_str().or(remedy["text"].as_str()).unwrap();
        assert!(fix.contains(name), "{finding:#}");
    }
}

fn the_plan_for_a_large_drain_keeps_every_deployment_up() {
    let plan = first_plan(preflight_command(8, &[], &write_cluster(100, 80)));
    assert!(plan["before"].to_string().contains("rollout restart"), "{plan:#}");
    // A StatefulSet gives no evidence that it tolerates an extra pod.
    let mut downtime = plan["downtime"].as_array().unwrap().iter().map(|it| it.as_str().unwrap());
    assert!(downtime.all(|down| down.starts_with("statefulset ")), "{plan:#}");
}

fn suggested_scale_ups_leave_room_for_evicted_pods() {
    let cluster = write_busy(BusyCluster { nodes: 20, percent_full: 95, seed: 5 });
    let document = run_to_document(preflight_command(2, &[], &cluster));
    let losses = document["losses"].as_array().unwrap().iter();
    let outages_without_plan = losses.filter(|loss| loss["after"]["least"] == 0).count();
    let downtime = document["ways"][0]["downtime"].as_array().unwrap();
    let long = downtime.iter().filter(|down| down.to_string().contains("uncordon")).count();
    assert!(
        long < outages_without_plan,
        "{outages_without_plan} without changes, and {downtime:#?}"
    );
}
