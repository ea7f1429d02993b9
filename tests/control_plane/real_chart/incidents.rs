//! Breaks the operator's chart in seven ways. Each time, the answers must open with the cause, and
//! report nothing as broken after the repair.

use std::fs;
use std::time::{Duration, Instant};

use crate::api::str_at;
use crate::kubelet::MISSING_IMAGE;
use crate::{fields, record, worse};

use super::journey::{self, DOCUMENTED_VALUES, Step, UPGRADE, User, ensure};
use super::runtime::{FROZEN_ANNOTATION, NAMESPACE, WORKER};

const NFS: &str = "csi-nfs-controller";
const KUEUE: &str = "kueue-controller-manager";

/// The time for the controllers to react, on a busy machine.
const PATIENCE: Duration = Duration::from_secs(120);

pub fn run(user: &User<'_>) -> Step {
    user.succeed(&format!("{UPGRADE} --install --create-namespace"))?;
    user.wait_until_settled();
    check_faults_improve_nothing(user)?;
    stop_node_of_webhook(user)?;
    take_host_port(user)?;

    upgrade(user, DOCUMENTED_VALUES)?;
    expect_nothing_broken(user)?;
    check_faults_improve_nothing(user)?;
    update_an_application(user)?;
    drain_crashing_pods(user)?;
    // The scale-up also spreads Kueue evenly, which its rollout may not have done.
    for incident in [scale_kueue_to_zero, abandon_lease, break_image, stop_node, hang_a_drain] {
        incident(user)?;
        expect_nothing_broken(user)?;
    }
    Ok(())
}

fn upgrade(user: &User<'_>, values: &str) -> Step {
    fs::write(user.folder.join("values.yaml"), values).expect("a file");
    user.succeed(&format!("{UPGRADE} --reset-then-reuse-values -f values.yaml")).map(drop)
}

fn node_of(user: &User<'_>, workload: &str) -> Result<String, String> {
    let mut nodes = journey::ready_nodes(user.api).remove(workload).unwrap_or_default();
    nodes.pop_first().ok_or(format!("{workload} has no Ready pod"))
}

/// Records the cluster, and checks the law of `worse` on that recording.
fn check_faults_improve_nothing(user: &User<'_>) -> Step {
    let recording = user.document(&format!("kubectl get {} -A", record::KINDS.join(",")))?;
    let objects = fields::list(&recording["items"]);
    let violations = worse::violations(objects, |damaged, command| {
        let list = serde_json::json!({"apiVersion": "v1", "kind": "List", "items": damaged.unwrap_or(objects)});
        fs::write(user.folder.join("recording.json"), list.to_string()).expect("a file");
        user.document(&format!("kubectl gpustack-ha {command} -f recording.json --complete"))
    })?;
    ensure(violations.is_empty(), &violations.join("\n"))
}

/// The PDB that `pdb` advises must not hold pods that crash.
fn drain_crashing_pods(user: &User<'_>) -> Step {
    user.succeed("kubectl create deployment shop --image=shop --replicas=2")?;
    user.succeed("kubectl rollout status deployment/shop --timeout=2m")?;
    let advice = user.document("kubectl gpustack-ha pdb -n default")?;
    user.succeed(str_at(&advice, "/findings/0/remedy/command"))?;

    let crash = r#"{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null},
        "template": {"metadata": {"annotations": {"test.gpustack-ha/crash": "true"}}}}}"#;
    user.succeed(&format!("kubectl patch deployment shop -p '{crash}'"))?;
    eventually(|| {
        let pods = user.run_silently("kubectl get pods -l app=shop").page;
        ensure(pods.matches("CrashLoopBackOff").count() == 2, &pods)
    })?;

    let pods = user.document("kubectl get pods -l app=shop")?;
    let node = str_at(&pods, "/items/0/spec/nodeName");
    user.succeed(&format!("kubectl drain {node} --pod-selector=app=shop --timeout=1m"))?;
    user.succeed(&format!("kubectl uncordon {node} && kubectl delete deployment/shop pdb/shop"))
        .map(drop)
}

fn take_host_port(user: &User<'_>) -> Step {
    let others = format!("-l 'kubernetes.io/hostname!={}'", node_of(user, NFS)?);
    user.succeed(&format!("kubectl cordon {others}"))?;
    upgrade(user, "csi-driver-nfs: {controller: {replicas: 2}}")?;
    eventually(|| {
        let pods = user.run_silently(&format!("kubectl get pods -n {NAMESPACE}")).page;
        ensure(pods.contains("CrashLoopBackOff"), "no pod crashes")
    })?;
    user.succeed(&format!("kubectl uncordon {others}"))?;

    let page = expect_cause(user, "placement", "another replica holds host port")?;
    upgrade(user, &journey::advised_values(user, &page)?)?;
    expect_nothing_broken(user)?;

    // The cure has to survive the next upgrade that replaces the pods.
    upgrade(user, "csi-driver-nfs: {controller: {logLevel: 4}}")?;
    user.succeed(&format!("kubectl rollout status deployment/{NFS} -n {NAMESPACE} --timeout=2m"))?;
    expect_nothing_broken(user)
}

/// An ordinary rolling update is no incident.
fn update_an_application(user: &User<'_>) -> Step {
    let slow_start = r#"{"spec": {"template": {"metadata": {"annotations": {"test.gpustack-ha/start-delay": "3"}}}}}"#;
    user.succeed("kubectl create deployment web --image=web --replicas=2")?;
    user.succeed("kubectl create pdb web --selector=app=web --max-unavailable=1")?;
    user.succeed("kubectl rollout status deployment/web --timeout=2m")?;
    user.succeed(&format!("kubectl patch deployment web -p '{slow_start}'"))?;

    let deadline = Instant::now() + PATIENCE;
    while Instant::now() < deadline {
        for view in ["placement", "pdb", "leases"] {
            user.succeed(&format!("kubectl gpustack-ha {view} -n default --fail-on unsafe"))?;
        }
        if user
            .succeed("kubectl rollout status deployment/web --watch=false")?
            .contains("successfully")
        {
            return user.succeed("kubectl delete deployment/web pdb/web").map(drop);
        }
    }
    Err("the rolling update does not finish".to_owned())
}

fn scale_kueue_to_zero(user: &User<'_>) -> Step {
    user.succeed(&format!("kubectl scale deployment/{KUEUE} -n {NAMESPACE} --replicas=0"))?;
    let cause = format!("{KUEUE} is scaled to 0");
    let page = expect_cause(user, "placement", &cause)?;

    let drain = user.document("kubectl gpustack-ha drain-preflight n1")?;
    ensure(str_at(&drain, "/brokenNow/0").contains(&cause), "the drain omits the outage")?;
    paste_command(user, &page)
}

fn abandon_lease(user: &User<'_>) -> Step {
    let lease = format!("lease/worker.gpustack.ai -n {NAMESPACE}");
    user.succeed(&format!("kubectl annotate {lease} {FROZEN_ANNOTATION}=true"))?;
    let release = r#"{"spec": {"holderIdentity": "", "renewTime": "2020-01-01T00:00:00.000000Z"}}"#;
    // A renewal may still be under way.
    eventually(|| {
        let output = user.succeed(&format!("kubectl patch {lease} --type=merge -p '{release}'"))?;
        ensure(output.contains("no change"), "the lease is still renewed")
    })?;

    expect_cause(user, "leases", "lease worker.gpustack.ai has no holder")?;
    user.succeed(&format!("kubectl annotate {lease} {FROZEN_ANNOTATION}-")).map(drop)
}

fn break_image(user: &User<'_>) -> Step {
    let worker = format!("deployment/{WORKER} -n {NAMESPACE}");
    user.succeed(&format!("kubectl set image {worker} '*={MISSING_IMAGE}'"))?;
    let page = expect_cause(user, "placement", &format!("cannot pull image {MISSING_IMAGE}"))?;
    paste_command(user, &page)?;
    user.succeed(&format!("kubectl rollout undo {worker}")).map(drop)
}

fn stop_node(user: &User<'_>) -> Step {
    let node = node_of(user, WORKER)?;
    user.kubelets.make_unresponsive(user.api, &node);
    let page = expect_cause(user, "placement", &format!("{node} is NotReady"))?;
    paste_command(user, &page)?;
    user.kubelets.power_on(user.api, &node);
    Ok(())
}

/// With the chart's defaults, the only pod behind Kueue's webhooks dies with its node.
fn stop_node_of_webhook(user: &User<'_>) -> Step {
    let (node, create) =
        (node_of(user, KUEUE)?, "kubectl run probe --image=probe --dry-run=server");
    user.kubelets.make_unresponsive(user.api, &node);
    eventually(|| ensure(user.run_silently(create).exit != Some(0), "pods are still admitted"))?;

    let page = expect_cause(user, "placement", &format!("{node} is NotReady"))?;
    let words: Vec<&str> = page.split_whitespace().collect();
    ensure(
        words.join(" ").contains(&format!("To do: bring {node} back")),
        "another to-do is first",
    )?;
    user.kubelets.power_on(user.api, &node);
    eventually(|| user.succeed(create))?;
    expect_nothing_broken(user)
}

/// Three replicas need three of the four nodes, so the third drain hangs.
fn hang_a_drain(user: &User<'_>) -> Step {
    let drain = "kubectl drain --ignore-daemonsets --delete-emptydir-data";
    user.succeed(&format!("{drain} n4 --timeout=2m"))?;
    user.wait_until_settled();
    user.succeed(&format!("{drain} n1 --timeout=2m"))?;
    ensure(user.run(&format!("{drain} n2 --timeout=6s")).exit != Some(0), "the drain finishes")?;

    let page = expect_cause(user, "pdb", "because n1 is cordoned")?;
    ensure(page.starts_with("UNSAFE   The drain of n2 hangs"), "pdb does not name the drain")?;
    paste_command(user, &page)
}

/// Checks that a view, `verify` and `audit` open with a cause, and agree on the to-do. Returns the
/// view's answer.
fn expect_cause(user: &User<'_>, view: &str, cause: &str) -> Result<String, String> {
    eventually(|| {
        let (mut to_dos, mut page) = (Vec::new(), String::new());
        for command in ["verify", "audit", view] {
            page = user.run(&format!("kubectl gpustack-ha {command}")).page;
            // A line of counts may stand above the first risk.
            let opening = page
                .split("\n\n")
                .take(2)
                .find(|block| block.contains("To do:"))
                .unwrap_or_default();
            let opening = opening.split_whitespace().collect::<Vec<_>>().join(" ");
            let (text, to_do) = opening.split_once("To do:").unwrap_or_default();
            let counts = page.starts_with("UNSAFE") || page.starts_with("AT-RISK");
            ensure(counts && text.contains(cause), &format!("{command} opens with: {opening}"))?;
            to_dos.push(to_do.to_owned());
        }
        to_dos.dedup();
        ensure(to_dos.len() == 1, &format!("the to-dos differ: {to_dos:?}"))?;
        Ok(page)
    })
}

/// Runs the first kubectl command of an answer.
fn paste_command(user: &User<'_>, page: &str) -> Step {
    let command = journey::find_command(page, "kubectl ").ok_or("no command is shown")?;
    user.succeed(&command).map(drop)
}

fn expect_nothing_broken(user: &User<'_>) -> Step {
    user.wait_until_settled();
    eventually(|| {
        for command in ["verify", "audit"] {
            let metrics =
                user.run_silently(&format!("kubectl gpustack-ha {command} -o prometheus")).page;
            ensure(
                metrics.contains("_verdict{") && !metrics.contains("gpustack_ha_broken"),
                &metrics,
            )?;
        }
        Ok(())
    })
}

pub fn eventually<T>(check: impl Fn() -> Result<T, String>) -> Result<T, String> {
    let deadline = Instant::now() + PATIENCE;
    loop {
        match check() {
            Err(_) if Instant::now() < deadline => std::thread::sleep(Duration::from_secs(2)),
            result => return result,
        }
    }
}
