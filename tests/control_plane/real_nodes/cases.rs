//! Each case asks the plugin, does the real thing, prints both, and returns their disagreements.

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::harness::plugin_binary;

use super::machines::Machine;
use super::site::{Site, deployment, is_ready};
use super::traffic::{Traffic, is_served, is_served_from};

pub type Case = fn(&mut Site) -> Vec<String>;

/// The killed node does not come back, so its case is the last.
pub const ALL: [(&str, Case); 7] = [
    ("no-probe", |site| rolling_update(site, &json!({}), &["pre-stop-missing", "probe-missing"])),
    ("probe", |site| rolling_update(site, &with_probe(), &["pre-stop-missing"])),
    ("probe-and-hook", |site| rolling_update(site, &with_probe_and_hook(), &[])),
    ("nfs", nfs_drain),
    ("webhook", webhook_drain),
    ("reboot", reboot),
    ("killed-node", killed_node),
];

pub const APP: &str = "shop";
pub const SYSTEM: &str = "gpustack-system";

const DRAIN: &str = "drain n1 --ignore-daemonsets --timeout=5m";

fn with_probe() -> Value {
    json!({"readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 2, "timeoutSeconds": 5}})
}

fn with_probe_and_hook() -> Value {
    merged(with_probe(), &json!({"lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}))
}

fn merged(mut value: Value, patch: &Value) -> Value {
    json_patch::merge(&mut value, patch);
    value
}

/// Returns a Deployment whose server listens after 5 s.
fn app(name: &str, container: &Value) -> Value {
    deployment(APP, name, &json!({}), &merged(json!({"args": ["--start-delay=5s"]}), container))
}

/// Returns a Deployment of the operator's release.
fn component(name: &str, labels: &Value, container: &Value) -> Value {
    let labels = merged(json!({"app.kubernetes.io/instance": "gpustack-operator"}), labels);
    deployment(SYSTEM, name, &labels, container)
}

/// Starts a stand-in for the operator's worker, by which the plugin finds the installation.
fn install_worker(site: &Site) {
    let name = "gpustack-operator-worker";
    let labels = json!({"app.kubernetes.io/part-of": "gpustack-operator",
        "app.kubernetes.io/component": "operator", "app.kubernetes.io/name": name});
    site.place(&component(name, &labels, &with_probe()), &["n2"]);
}

fn codes(document: &Value) -> Vec<&str> {
    let findings = document["findings"].as_array().into_iter().flatten();
    let mut codes = Vec::from_iter(findings.map(|it| str_at(it, "/code")));
    codes.sort_unstable();
    codes.dedup();
    codes
}

/// Returns a workload's predicted range of seconds, or NaN if the document has none.
fn seconds(document: &Value, list: &str, name: &str, field: &str) -> [f64; 2] {
    let entry = document[list].as_array().into_iter().flatten().find(|it| it["name"] == name);
    ["least", "most"].map(|end| entry.and_then(|it| it[field][end].as_f64()).unwrap_or(f64::NAN))
}

/// Prints a case's result, and returns the claims that do not hold.
fn report(document: &Value, real: &str, claims: &[(&str, bool)]) -> Vec<String> {
    println!("  predicted: {} {:?}\n  real: {real}", document["verdict"], codes(document));
    let wrong =
        Vec::from_iter(claims.iter().filter(|it| !it.1).map(|it| format!("not true: {}", it.0)));
    if !wrong.is_empty() {
        println!("{document:#}");
    }
    wrong
}

/// Restarts two replicas behind a Service. Requests must fail if and only if a finding says so.
fn rolling_update(site: &mut Site, container: &Value, expected: &[&str]) -> Vec<String> {
    let address = site.expose(APP, "web", 80);
    site.place(&app("web", container), &["n1", "n2"]);
    site.wait_until_served(address);
    let document = site.predict(&format!("rollout-preflight deployment/web -n {APP}"));
    let traffic = Traffic::during(
        || || is_served(address),
        || {
            site.kubectl(&format!("rollout restart deployment/web -n {APP}"));
            site.kubectl(&format!("rollout status deployment/web -n {APP} --timeout=5m"));
            site.settle("web", 2);
            site.wait_until_served(address);
        },
    );
    let claims = [
        ("the verdict is safe", document["verdict"] == "safe"),
        ("the findings name what the pods lack", codes(&document) == expected),
        ("requests fail only with a finding", traffic.failures.is_empty() == expected.is_empty()),
    ];
    report(&document, &traffic.describe(), &claims)
}

/// Drains one of two NFS controllers. They use the host network and do not declare their port.
fn nfs_drain(site: &mut Site) -> Vec<String> {
    let name = "csi-nfs-controller";
    install_worker(site);
    let container = json!({"name": "liveness-probe", "args": ["--http-endpoint=localhost:29652"]});
    let host_network = json!({"spec": {"template": {"spec": {"hostNetwork": true}}}});
    site.place(&merged(component(name, &json!({}), &container), &host_network), &["n1", "n2"]);
    let document = site.predict("drain-preflight n1");
    site.kubectl(DRAIN);
    let crash = || {
        let mut statuses =
            site.pods(name).into_iter().map(|it| it["status"]["containerStatuses"][0].clone());
        let status = statuses.find(|it| it["restartCount"].as_u64() >= Some(2))?;
        status["lastState"]["terminated"]["message"].as_str().map(|it| it.trim().to_owned())
    };
    let start = Instant::now();
    site.wait_until("a crash", || crash().is_some() || start.elapsed() > Duration::from_secs(120));
    let error = crash().unwrap_or_default();
    let claims = [
        ("the verdict is unsafe", document["verdict"] == "unsafe"),
        ("a port collision is predicted", codes(&document).contains(&"host-port-collision")),
        ("the new pod crashes on the port", error.ends_with("29652: bind: address already in use")),
    ];
    report(&document, &format!("crash loop with {error:?}"), &claims)
}

/// Drains Kueue's only replica, whose webhook fails closed for the pods of a namespace.
fn webhook_drain(site: &mut Site) -> Vec<String> {
    let name = "kueue-controller-manager";
    install_worker(site);
    site.expose(SYSTEM, name, 443);
    let (certificate, key) = site.cluster.authority.issue(&[&format!("{name}.{SYSTEM}.svc")]);
    let container = json!({"args": ["--start-delay=10s"], "env": [
        {"name": "CERTIFICATE", "value": certificate.pem()}, {"name": "KEY", "value": key.serialize_pem()}]});
    let labels = json!({"app.kubernetes.io/name": "kueue", "control-plane": "controller-manager"});
    site.place(&component(name, &labels, &merged(with_probe(), &container)), &["n1"]);
    site.create(&json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration",
        "metadata": {"name": "kueue-mutating-webhook-configuration"},
        "webhooks": [{"name": "mpod.kb.io", "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "clientConfig": {"caBundle": site.cluster.ca_bundle(), "service": {"namespace": SYSTEM, "name": name}},
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": APP}},
            "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"]}]}]}));
    let pod = json!({"metadata": {"name": "new"}, "spec": {"containers": [{"name": "main", "image": "example"}]}});
    let admits =
        |api: &Api| api.post(&format!("/api/v1/namespaces/{APP}/pods?dryRun=All"), &pod).is_ok();
    site.wait_until("the webhook answers", || admits(&site.api));
    let document = site.predict("drain-preflight n1");
    let kubeconfig = &site.cluster.kubeconfig;
    let new_sender = || {
        let api = Api::new(kubeconfig);
        move || admits(&api)
    };
    let traffic = Traffic::during(new_sender, || {
        site.kubectl(DRAIN);
        site.settle(name, 1);
        site.wait_until("the webhook answers", || admits(&site.api));
    });
    let [least, most] = seconds(&document, "losses", name, "downtimeSeconds");
    let claims = [
        ("the verdict is unsafe", document["verdict"] == "unsafe"),
        ("the webhook's outage is predicted", codes(&document).contains(&"webhook-unserved")),
        ("pods are rejected for the predicted time", (least..=most).contains(&traffic.outage())),
    ];
    report(&document, &format!("{}, predicted {least} to {most} s", traffic.describe()), &claims)
}

/// Reboots n1 with `drain --exec`. A DaemonSet's pod that has never restarted is replaced meanwhile.
fn reboot(site: &mut Site) -> Vec<String> {
    let mut set = merged(app("ingress", &with_probe()), &json!({"kind": "DaemonSet"}));
    set["spec"].as_object_mut().expect("a spec").remove("replicas");
    site.create(&set);
    site.settle("ingress", 2);
    let pod_on_n1 = |site: &Site| {
        let pod = site.pods("ingress").into_iter().find(|pod| pod["spec"]["nodeName"] == "n1");
        pod.map(|pod| str_at(&pod, "/metadata/name").to_owned()).unwrap_or_default()
    };
    let old = pod_on_n1(site);

    let mark = site.cluster.file_path("reboot-requested");
    let run = Command::new(plugin_binary())
        .args("drain n1 --yes --until reboot --return-timeout 6m --exec".split(' '))
        .arg(format!("echo $NODE > {}", mark.display()))
        .env("KUBECONFIG", &site.cluster.kubeconfig)
        .env("PATH", &site.path)
        .stdout(Stdio::piped())
        .spawn()
        .expect("a plugin");
    site.wait_until("the work has run", || mark.exists());
    site.machines[0].kill();
    site.kubectl(&format!("delete pod {old} -n {APP} --force --grace-period=0"));
    site.machines[0] = Machine::start(1, &site.image, &site.cluster);

    let output = run.wait_with_output().expect("an exit");
    let page = String::from_utf8_lossy(&output.stdout);
    let summary = page.lines().find(|line| line.starts_with("DONE")).unwrap_or(&page);
    let claims = [
        ("the run finishes", output.status.success() && summary.starts_with("DONE")),
        ("the node has a new pod", pod_on_n1(site) != old),
        ("that pod is Ready", site.pods("ingress").iter().filter(|pod| is_ready(pod)).count() == 2),
    ];
    report(&Value::Null, summary, &claims)
}

/// Kills the node of a single replica, and of one of two replicas.
fn killed_node(site: &mut Site) -> Vec<String> {
    // The default of 300 s would only make the case longer.
    let impatient = json!({"spec": {"template": {"spec": {"tolerations": [{"key": "node.kubernetes.io/unreachable",
        "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 30}]}}}});
    site.place(&merged(app("single", &with_probe()), &impatient), &["n1"]);
    let address = site.expose(APP, "pair", 80);
    site.place(&app("pair", &with_probe()), &["n1", "n2"]);
    site.wait_until_served(address);
    let document = site.predict("node-failure n1");
    let (start, mut noticed, mut stale_port) = (Instant::now(), 0.0, None);
    let traffic = Traffic::during(
        || || is_served(address),
        || {
            site.machines[0].kill();
            stale_port = (9000..9020).find(|port| !is_served_from(*port, address));
            site.wait_until("the failure is noticed", || !site.pods("pair").iter().all(is_ready));
            noticed = start.elapsed().as_secs_f64();
            site.wait_until("the single replica is back", || {
                site.pods("single").iter().any(|it| it["spec"]["nodeName"] == "n2" && is_ready(it))
            });
        },
    );
    let recovery = start.elapsed().as_secs_f64();
    let [least, most] = seconds(&document, "workloads", "single", "recoverySeconds");
    let claims = [
        ("the single replica is back in the predicted time", (least..=most).contains(&recovery)),
        ("failed requests are predicted", codes(&document).contains(&"failure-calls-time-out")),
        ("requests fail until the failure is noticed", (traffic.outage() - noticed).abs() < 5.0),
        (
            "a connection from the port of a failed one still fails",
            stale_port.is_some_and(|port| !is_served_from(port, address)),
        ),
    ];
    let real = format!(
        "{}; noticed after {noticed:.0} s; back after {recovery:.0} s, predicted {least} to {most} s",
        traffic.describe()
    );
    report(&document, &real, &claims)
}
