//! Tests `--watch` while its connection or its login changes.

use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::proxies::{cluster, healthy_server};
use crate::proxy::{Action, Protocol, Proxy, for_each_protocol, write_kubeconfig};
use crate::support::api_server::{ApiServer, Reply, status_response};
use crate::tools::SCRIPT;

trials! {
    needs [SCRIPT];
    each_outage_and_its_end_are_reported,
    later_polls_repeat_the_first_answer,
    a_silent_connection_makes_the_answer_old,
    a_terminal_shows_an_old_answer_only_during_the_outage,
    a_watch_keeps_its_context_and_takes_a_new_login,
    a_renewed_certificate_gets_a_new_connection,
}

const OLD: &str = "may be out of date";

const CURRENT: &str = "is current again";

const CLEAR_SCREEN: &str = "\u{1b}[2J";

/// Less than the timeout of a request.
const PATIENCE: Duration = Duration::from_secs(25);

const POLICY_WEBHOOK: &str = "
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    clientConfig: {service: {namespace: policy, name: guard, port: 443}}
    failurePolicy: Fail
    rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: policy}
spec: {type: ExternalName, externalName: guard.example.com}
";

type SharedText = Arc<Mutex<String>>;

/// A running `placement --watch`.
struct Watch {
    child: Child,
    output: SharedText,
    errors: SharedText,
}

impl Watch {
    fn start(kubeconfig: &Path) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
        Self::spawn(command.args(["placement", "--watch"]), kubeconfig)
    }

    /// Standard error is not on this terminal.
    fn start_on_terminal(kubeconfig: &Path) -> Self {
        let binary = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");
        let line = format!("stty rows 20 cols 100; exec '{binary}' placement --watch 2>/dev/null");
        Self::spawn(Command::new("script").args(["-qefc", &line, "/dev/null"]), kubeconfig)
    }

    fn spawn(command: &mut Command, kubeconfig: &Path) -> Self {
        command.env("KUBECONFIG", kubeconfig).env("KUBERC", "off").env("NO_COLOR", "1");
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        let output = collect(child.stdout.take().unwrap());
        let errors = collect(child.stderr.take().unwrap());
        let watch = Self { child, output, errors };
        watch.wait_until("an answer", |output, _| output.contains("kueue"));
        watch
    }

    /// Waits for a condition on standard output and standard error.
    fn wait_until(&self, what: &str, holds: impl Fn(&str, &str) -> bool) {
        let started = Instant::now();
        loop {
            let output = self.output.lock().unwrap().clone();
            let errors = self.errors.lock().unwrap().clone();
            if holds(&output, &errors) {
                return;
            }
            assert!(started.elapsed() < PATIENCE, "waited for {what}:\n{output}\n{errors}");
            std::thread::sleep(Duration::from_millis(50));
        }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn collect(mut pipe: impl Read + Send + 'static) -> SharedText {
    let text = SharedText::default();
    let shared = text.clone();
    std::thread::spawn(move || {
        let mut chunk = [0; 4096];
        while let Ok(length @ 1..) = pipe.read(&mut chunk) {
            shared.lock().unwrap().push_str(&String::from_utf8_lossy(&chunk[..length]));
        }
    });
    text
}

#[derive(Clone, Copy)]
enum Mode {
    Working,
    Rejecting,
    Silent,
}

/// A cluster whose proxy changes its mode only between two polls.
struct Cluster {
    mode: Arc<Mutex<Mode>>,
    proxy: Proxy,
    kubeconfig: PathBuf,
    _folder: TempDir,
}

impl Cluster {
    fn start(protocol: Protocol) -> Self {
        let mode = Arc::new(Mutex::new(Mode::Working));
        let wanted = mode.clone();
        // The mode of the current poll, and the time of its last request.
        let current = Mutex::new((Mode::Working, Instant::now()));
        let proxy = Proxy::start(&healthy_server(), protocol, move |request| {
            let mut current = current.lock().unwrap();
            if current.1.elapsed() > Duration::from_millis(900) {
                current.0 = *wanted.lock().unwrap();
            }
            current.1 = Instant::now();
            match current.0 {
                Mode::Rejecting if request.authorization != "Bearer new" => {
                    Action::Answer(status_response("401 Unauthorized", "", "Unauthorized"))
                }
                Mode::Silent => Action::Stall,
                Mode::Working | Mode::Rejecting => Action::Forward,
            }
        });
        let folder = TempDir::new().unwrap();
        let kubeconfig = folder.path().join("kubeconfig");
        write_kubeconfig(&kubeconfig, &[("prod", &proxy)], &json!({"token": "old"}));
        Self { mode, proxy, kubeconfig, _folder: folder }
    }

    fn set(&self, mode: Mode) {
        *self.mode.lock().unwrap() = mode;
    }
}

fn each_outage_and_its_end_are_reported() {
    for_each_protocol(|protocol| {
        let cluster = Cluster::start(protocol);
        let watch = Watch::start(&cluster.kubeconfig);
        for count in 1..=2 {
            cluster.set(Mode::Rejecting);
            watch.wait_until("the error", |_, errors| errors.matches("(401)").count() >= count);
            cluster.set(Mode::Working);
            watch.wait_until("the end", |_, errors| errors.matches(CURRENT).count() >= count);
        }
        assert!(watch.errors.lock().unwrap().contains(OLD));
        assert!(!watch.output.lock().unwrap().contains(OLD));
    });
}

fn a_silent_connection_makes_the_answer_old() {
    for_each_protocol(|protocol| {
        let cluster = Cluster::start(protocol);
        let watch = Watch::start(&cluster.kubeconfig);
        cluster.set(Mode::Silent);
        watch.wait_until("a warning", |_, errors| errors.contains(OLD));
    });
}

fn a_terminal_shows_an_old_answer_only_during_the_outage() {
    let screen = |output: &str| output.rsplit(CLEAR_SCREEN).next().unwrap().to_owned();
    let cluster = Cluster::start(Protocol::Http2);
    let watch = Watch::start_on_terminal(&cluster.kubeconfig);
    cluster.set(Mode::Rejecting);
    watch.wait_until("a warning above the answer", |output, _| {
        let screen = screen(output);
        screen.contains(OLD) && screen.contains("(401)") && screen.contains("more lines")
    });
    assert!(screen(&watch.output.lock().unwrap()).lines().count() < 20);
    cluster.set(Mode::Working);
    watch.wait_until("a clean screen", |output, _| {
        screen(output).contains("kueue") && !screen(output).contains(OLD)
    });
}

fn a_watch_keeps_its_context_and_takes_a_new_login() {
    for_each_protocol(|protocol| {
        let (cluster, other_server) = (Cluster::start(protocol), healthy_server());
        let other = Proxy::start(&other_server, protocol, |_| Action::Forward);
        let watch = Watch::start(&cluster.kubeconfig);
        cluster.set(Mode::Rejecting);
        watch.wait_until("the error", |_, errors| errors.contains("(401)"));
        let contexts = [("staging", &other), ("prod", &cluster.proxy)];
        write_kubeconfig(&cluster.kubeconfig, &contexts, &json!({"token": "new"}));
        let other_requests = || other_server.request_count.load(Ordering::Relaxed);
        watch.wait_until("the end", |_, errors| errors.contains(CURRENT) || other_requests() > 0);
        assert_eq!(other_requests(), 0);
        assert!(watch.output.lock().unwrap().contains("--context"));
    });
}

/// Returns the certificate, and the plugin's output with it.
fn credential(expires: jiff::Timestamp) -> (rcgen::Certificate, Value) {
    let issued = rcgen::generate_simple_self_signed(["admin".to_owned()]).unwrap();
    let status = json!({
        "clientCertificateData": issued.cert.pem(),
        "clientKeyData": issued.signing_key.serialize_pem(),
        "expirationTimestamp": expires,
    });
    (issued.cert, json!({"kind": "ExecCredential", "status": status}))
}

fn a_renewed_certificate_gets_a_new_connection() {
    let (first, first_output) = credential(jiff::Timestamp::now() + Duration::from_secs(5));
    let (second, second_output) = credential(jiff::Timestamp::now() + Duration::from_secs(3600));
    let clients = [first.der().clone(), second.der().clone()];
    let uses = Arc::new(AtomicUsize::new(0));
    let counter = uses.clone();
    let proxy =
        Proxy::start_for_clients(&healthy_server(), Protocol::Http2, &clients, move |request| {
            if request.certificate.as_ref() == Some(second.der()) {
                counter.fetch_add(1, Ordering::Relaxed);
            }
            Action::Forward
        });

    let folder = TempDir::new().unwrap();
    let (login, kubeconfig) = (folder.path().join("login"), folder.path().join("kubeconfig"));
    std::fs::write(&login, first_output.to_string()).unwrap();
    let exec = json!({
        "apiVersion": "client.authentication.k8s.io/v1",
        "interactiveMode": "Never",
        "command": "cat",
        "args": [login],
    });
    write_kubeconfig(&kubeconfig, &[("prod", &proxy)], &json!({"exec": exec}));
    let watch = Watch::start(&kubeconfig);
    let draft = login.with_extension("new");
    std::fs::write(&draft, second_output.to_string()).unwrap();
    std::fs::rename(draft, &login).unwrap();
    watch.wait_until("the new certificate", |_, _| uses.load(Ordering::Relaxed) > 0);
}

/// Later polls read less than the first, but a rollout still needs the webhooks of other namespaces.
fn later_polls_repeat_the_first_answer() {
    let mut objects = cluster();
    objects.extend(serde_saphyr::from_multiple::<Value>(POLICY_WEBHOOK).unwrap());
    let server = ApiServer::start(objects, |_| Reply::Normal);
    let polls = Arc::new(AtomicUsize::new(0));
    let counter = polls.clone();
    let proxy = Proxy::start(&server, Protocol::Http2, move |request| {
        counter.fetch_add(request.path.starts_with("/api/v1/nodes").into(), Ordering::Relaxed);
        Action::Forward
    });
    let folder = TempDir::new().unwrap();
    let kubeconfig = folder.path().join("kubeconfig");
    write_kubeconfig(&kubeconfig, &[("prod", &proxy)], &json!({"token": "secret"}));

    let watch = Watch::start(&kubeconfig);
    watch.wait_until("four polls", |_, _| polls.load(Ordering::Relaxed) >= 4);

    let output = watch.output.lock().unwrap();
    assert_eq!(output.matches("COMPONENT").count(), 1, "{output}");
}
