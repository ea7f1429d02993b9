//! Pods that are Ready but do not work: a webhook whose calls fail, and a container between two crashes.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::authority::CertificateAuthority;
use crate::harness::{self, Harness};
use crate::real_chart::incidents::eventually;
use crate::real_chart::journey::{Step, User, ensure};
use crate::{election, kueue, load, sample};

/// Holds the state file for the process of the trial.
pub const WORKING_ENV_VAR: &str = "CONTROL_PLANE_WORKING";
const WEBHOOKS: &str = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations/kueue-mutating-webhook-configuration";
const COMMANDS: [&str; 4] = [
    "kubectl gpustack-ha verify",
    "kubectl gpustack-ha placement --fail-on=unsafe",
    "kubectl gpustack-ha drain-preflight n1",
    "kubectl gpustack-ha audit",
];
const ASSUMPTION: &str = "the API server can call";

pub fn trials() -> Vec<Trial> {
    let mut trials = vec![harness::trial(
        "working",
        WORKING_ENV_VAR,
        "tests/control_plane/fixtures/working.yaml",
    )];
    if sample::is_exhaustive() {
        trials.push(Trial::test("working-real-kueue", || {
            let state = Path::new(env!("CARGO_MANIFEST_DIR"))
                .join("tests/control_plane/fixtures/working-real-kueue.yaml");
            harness::run_isolated_trial(&[
                (WORKING_ENV_VAR, &state),
                (kueue::KUEUE_DIR_ENV_VAR, &kueue::ensure_built()?),
            ])
        }));
    }
    trials
}

pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let unused = Path::new("unused");
        let user = User::new(harness, components, unused, unused);
        let result = if std::env::var_os(kueue::KUEUE_DIR_ENV_VAR).is_some() {
            pass_real_kueue(&user).and_then(|()| drain_pod_group(&user, file))
        } else {
            follow_crash_loop(&user)
                .and_then(|()| renew_with_a_wrong_clock(harness, &user))
                .and_then(|()| break_webhook(harness, &user, file))
        };
        result.and_then(|()| check_audit_log(harness)).err().into_iter().collect()
    })
}

fn follow_crash_loop(user: &User<'_>) -> Step {
    user.succeed("kubectl run leak --image=leak --annotations=test.gpustack-ha/oom-loop=true")?;
    user.succeed("kubectl wait pod/leak --for=condition=Ready --timeout=2m")?;
    let mut seen = BTreeSet::new();
    for _ in 0..200 {
        user.succeed("kubectl gpustack-ha snapshot > moment.json")?;
        let moment = fs::read_to_string(user.folder.join("moment.json")).expect("a snapshot");
        let answer = user.document("kubectl gpustack-ha placement -n default -f moment.json")?;
        let finding = &answer["findings"][0];
        ensure(
            str_at(finding, "/message").contains("OOMKilled"),
            &format!("the loop is missed: {answer}"),
        )?;
        seen.insert((finding["code"].to_string(), moment.contains("CrashLoopBackOff")));
        // The container was Ready, had exited, and was in its back-off.
        if seen.len() == 3 {
            return user.succeed("kubectl delete pod/leak").map(drop);
        }
    }
    Err(format!("the loop has only these moments: {seen:?}"))
}

/// A Lease with an old time has a leader while that time changes.
fn renew_with_a_wrong_clock(harness: &Harness, user: &User<'_>) -> Step {
    let renew = |api: &Api, time: Value| {
        api.merge_patch(election::LEASE, &json!({"spec": {"renewTime": time}})).expect("a lease")
    };
    let behind = || load::format_micro_time(jiff::Timestamp::now() - Duration::from_secs(40));
    let is_stale = || user.run("kubectl gpustack-ha leases").page.contains("[lease-stale]");

    renew(user.api, behind());
    ensure(is_stale(), "a leader that has stopped is not reported")?;

    let (kubeconfig, (stop, stopped)) = (harness.cluster.kubeconfig.clone(), mpsc::channel::<()>());
    let leader = thread::spawn(move || {
        let api = Api::new(&kubeconfig);
        while stopped.recv_timeout(Duration::from_secs(1)) == Err(RecvTimeoutError::Timeout) {
            renew(&api, behind());
        }
        renew(&api, load::future_renew_time());
    });
    let is_reported = is_stale();
    drop(stop);
    leader.join().expect("the leader");
    ensure(!is_reported, "a leader with a wrong clock is reported")
}

fn edit_webhook(user: &User<'_>, client: &Value) {
    let patch =
        json!({"webhooks": [{"name": "mpod.kb.io", "timeoutSeconds": 2, "clientConfig": client}]});
    user.api.strategic_merge(WEBHOOKS, &patch).expect("a patched webhook");
}

fn expect_answer(user: &User<'_>) -> Step {
    for command in COMMANDS {
        let answer = user.document(command)?.to_string();
        ensure(
            !answer.contains(ASSUMPTION) && !answer.contains("webhook-down"),
            &format!("the probe gets no answer: {answer}"),
        )?;
    }
    Ok(())
}

fn expect_opening(user: &User<'_>, cause: &str) -> Step {
    COMMANDS.iter().try_for_each(|command| {
        eventually(|| {
            let answer = user.run(command);
            let text = answer.page.split_whitespace().collect::<Vec<_>>().join(" ");
            let (opening, _) = text.split_once("To do:").unwrap_or_default();
            ensure(
                answer.exit == Some(1)
                    && opening.contains(cause)
                    && !text.contains("webhook keeps"),
                &text,
            )
        })
    })
}

fn break_webhook(harness: &Harness, user: &User<'_>, state: &Path) -> Step {
    user.succeed(&format!(
        "kubectl apply -f {}",
        state.with_file_name("released-role.yaml").display()
    ))?;
    expect_answer(user)?;

    let stranger = k8s_openapi::ByteString(CertificateAuthority::new().pem().into_bytes());
    edit_webhook(user, &json!({"caBundle": stranger}));
    expect_opening(user, "does not trust the certificate of webhook mpod.kb.io")?;
    let plan = user.run("kubectl gpustack-ha drain-plan").page;
    ensure(!plan.starts_with("SAFE") && plan.contains("certificate"), &plan)?;
    let skipped = user.run("kubectl gpustack-ha verify --dry-run=none").page;
    ensure(skipped.contains(ASSUMPTION), &skipped)?;
    let sent = probes(harness).len();
    for command in COMMANDS {
        for flag in ["--as=released", "--dry-run=none"] {
            let answer = user.document(&format!("{command} {flag}"))?;
            ensure(
                answer["verdict"] != "unknown"
                    && answer["assumed"].to_string().contains(ASSUMPTION),
                &format!("with {flag}: {answer}"),
            )?;
        }
    }
    ensure(probes(harness).len() == sent, "a pod was sent without the permission")?;

    edit_webhook(
        user,
        &json!({"caBundle": harness.cluster.ca_bundle(), "service": {"path": "/hang"}}),
    );
    expect_opening(user, "times out when it calls webhook mpod.kb.io")?;
    let sent = probes(harness).len();
    user.document("kubectl gpustack-ha drain-preflight n1 --dry-run=server")?;
    let mut hung = probes(harness).split_off(sent);
    hung.retain(|event| event["responseStatus"]["code"] == 500);
    let last_start = hung.iter().map(|event| str_at(event, "/requestReceivedTimestamp")).max();
    let first_end = hung.iter().map(|event| str_at(event, "/stageTimestamp")).min();
    ensure(last_start < first_end, "the answer waits for more than one timeout")?;

    // The prediction comes true, and the ReplicaSet's error then tells a user who may only read.
    user.succeed("kubectl drain n1 --pod-selector=app=web --timeout=1m && kubectl uncordon n1")?;
    eventually(|| {
        let answer = user.document("kubectl gpustack-ha verify --as=released")?;
        ensure(
            str_at(&answer, "/headline/text").contains("times out"),
            &answer["headline"].to_string(),
        )
    })
}

fn pass_real_kueue(user: &User<'_>) -> Step {
    // Kueue's webhook must serve before a Deployment can be created.
    user.succeed("kubectl create namespace app")?;
    eventually(|| {
        user.succeed("kubectl create deployment web --image=main --replicas=2 -n app").map(drop)
    })?;
    user.succeed("kubectl rollout status deployment/web -n app --timeout=2m")?;
    eventually(|| expect_answer(user))?;
    let owner = json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "none", "uid": "1", "controller": true});
    let orphan = json!({"metadata": {"name": "orphan", "ownerReferences": [owner]}, "spec": {"containers": [{"name": "main", "image": "example"}]}});
    let answer = format!("{:?}", user.api.post("/api/v1/namespaces/app/pods?dryRun=All", &orphan));
    ensure(
        answer.contains("404") && answer.contains("mpod.kb.io"),
        &format!("Kueue ignores an unknown owner: {answer}"),
    )?;

    let rules = [
        json!({"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}),
    ];
    let validation = json!({"expression": "object.spec.containers.all(c, c.image != 'forbidden')", "message": "this image is forbidden"});
    for (kind, spec) in [
        (
            "ValidatingAdmissionPolicy",
            json!({"matchConstraints": {"resourceRules": rules}, "validations": [validation]}),
        ),
        (
            "ValidatingAdmissionPolicyBinding",
            json!({"policyName": "images", "validationActions": ["Deny"]}),
        ),
    ] {
        load::apply(
            user.api,
            &json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": {"name": "images"}, "spec": spec}),
        );
    }
    user.succeed("kubectl set image deployment/web main=forbidden -n app --dry-run=client -o yaml > changed.yaml")?;
    user.succeed("kubectl create deployment new --image=forbidden -n app --dry-run=client -o yaml > new.yaml")?;

    for (arguments, verdict) in [
        ("--with changed.yaml", "unsafe"),
        ("--with new.yaml", "unsafe"),
        ("deployment/web", "safe"),
    ] {
        eventually(|| {
            let answer = user
                .document(&format!("kubectl gpustack-ha rollout-preflight -n app {arguments}"))?;
            let names_policy = answer["headline"].to_string().contains("this image is forbidden");
            ensure(
                answer["verdict"] == verdict && names_policy == (verdict == "unsafe"),
                &format!("{arguments} is {}: {}", answer["verdict"], answer["headline"]),
            )
        })?;
    }
    Ok(())
}

/// Kueue releases a single pod at once, but a member of a group only when its Workload is deleted.
fn drain_pod_group(user: &User<'_>, state: &Path) -> Step {
    user.succeed("kubectl create namespace tenant --dry-run=client -o yaml | kubectl apply -f -")?;
    for file in ["queue.yaml", "pod-group.yaml"] {
        let apply = format!("kubectl apply -f {}", state.with_file_name(file).display());
        eventually(|| user.succeed(&apply).map(drop))?;
    }
    user.succeed("kubectl wait pod --all -n tenant --for=condition=Ready --timeout=2m")?;

    let mut problems = Vec::new();
    for (job, exit) in [("single", Some(0)), ("train", Some(1))] {
        let drain = format!("n1 --force --pod-selector=job={job}");
        let predicted =
            user.run(&format!("kubectl gpustack-ha drain-preflight {drain} --fail-on blocked"));
        let real = user.run(&format!("kubectl drain {drain} --timeout=30s"));
        if (predicted.exit, real.exit) != (exit, exit) {
            problems
                .push(format!("{job}: predicted {:?}, but exits {:?}", predicted.exit, real.exit));
        }
    }
    ensure(problems.is_empty(), &problems.join("\n"))?;

    let answer = user.document("kubectl gpustack-ha stuck")?.to_string();
    ensure(answer.contains("its group train"), &answer)?;
    user.succeed("kubectl delete workload.kueue.x-k8s.io train -n tenant --timeout=1m")?;
    user.succeed("kubectl wait pod -l job=train -n tenant --for=delete --timeout=1m").map(drop)
}

/// Returns the plugin's requests that are no reads.
fn writes(harness: &Harness) -> Vec<Value> {
    let log = fs::read_to_string(harness.cluster.file_path("audit.log")).expect("the audit log");
    let events = log
        .lines()
        .filter(|line| line.contains("kubectl-gpustack"))
        .filter_map(|line| serde_json::from_str::<Value>(line).ok());
    events.filter(|event| !["list", "get"].contains(&str_at(event, "/verb"))).collect()
}

fn probes(harness: &Harness) -> Vec<Value> {
    writes(harness).into_iter().filter(|event| event["objectRef"]["resource"] == "pods").collect()
}

fn check_audit_log(harness: &Harness) -> Step {
    ensure(!probes(harness).is_empty(), "the audit log has no probe")?;
    writes(harness).iter().try_for_each(|event| {
        let is_allowed = event["annotations"]["authorization.k8s.io/decision"] == "allow";
        ensure(
            is_allowed && str_at(event, "/requestURI").contains("dryRun=All"),
            &event.to_string(),
        )
    })
}
