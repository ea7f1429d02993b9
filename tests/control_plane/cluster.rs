//! Starts and stops the processes of one control plane.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::Arc;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::api::Api;
use crate::authority::{CertificateAuthority, generate_key};
use crate::components;

/// Saves the generation of an RSA key for a port that no test calls.
const NO_SERVER: &str = "--secure-port=0";

/// A running control plane. Its processes are killed on drop.
pub struct Cluster {
    folder: TempDir,
    programs: PathBuf,
    children: Vec<Child>,
    pub kubeconfig: PathBuf,
    pub authority: Arc<CertificateAuthority>,
}

impl Cluster {
    /// Starts etcd, the API server and the controllers, but not the scheduler, and waits until they
    /// are ready.
    pub fn start(programs: &Path) -> Self {
        Self::start_with_flags(programs, [&[], &[]])
    }

    /// Like `start`, with extra flags for the API server and the controller manager.
    pub fn start_with_flags(programs: &Path, [server_flags, manager_flags]: [&[&str]; 2]) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let authority = Arc::new(CertificateAuthority::new());
        let path = |name: &str| folder.path().join(name);
        let write =
            |name: &str, content: &str| fs::write(path(name), content).expect("a written file");
        let (certificate, key) =
            authority.issue(&["127.0.0.1", "localhost", "kubernetes.default.svc"]);
        let accounts = generate_key();
        write("ca.pem", &authority.pem());
        write("server.pem", &certificate.pem());
        write("server.key", &key.serialize_pem());
        write("accounts.pem", &accounts.public_key_pem());
        write("accounts.key", &accounts.serialize_pem());
        write(
            "audit.yaml",
            r#"{"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["RequestReceived"], "rules": [{"level": "Metadata"}]}"#,
        );
        write("tokens.csv", "admin,admin,admin,system:masters\n");
        let kubeconfig = json!({"apiVersion": "v1", "kind": "Config", "current-context": "test",
            "clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:6443", "certificate-authority": path("ca.pem")}}],
            "users": [{"name": "admin", "user": {"token": "admin"}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}]});
        write("kubeconfig", &kubeconfig.to_string());

        let mut cluster = Self {
            programs: programs.to_owned(),
            children: Vec::new(),
            kubeconfig: path("kubeconfig"),
            authority,
            folder,
        };
        let file = |flag: &str, name: &str| {
            format!("--{flag}={}", cluster.folder.path().join(name).display())
        };
        let etcd =
            vec![file("data-dir", "etcd"), "--unsafe-no-fsync".into(), "--log-level=error".into()];
        let mut server = vec![
            "--etcd-servers=http://127.0.0.1:2379".into(),
            "--bind-address=127.0.0.1".into(),
            "--advertise-address=10.10.255.1".into(),
            file("tls-cert-file", "server.pem"),
            file("tls-private-key-file", "server.key"),
            file("token-auth-file", "tokens.csv"),
            "--authorization-mode=RBAC".into(),
            "--service-cluster-ip-range=10.96.0.0/16".into(),
            "--enable-aggregator-routing=true".into(),
            "--endpoint-reconciler-type=none".into(),
            "--allow-privileged=true".into(),
            "--enable-priority-and-fairness=false".into(),
            "--service-account-issuer=https://kubernetes.default.svc".into(),
            file("audit-policy-file", "audit.yaml"),
            file("audit-log-path", "audit.log"),
            file("service-account-key-file", "accounts.pem"),
            file("service-account-signing-key-file", "accounts.key"),
        ];
        let mut controllers = vec![
            file("kubeconfig", "kubeconfig"),
            "--leader-elect=false".into(),
            NO_SERVER.into(),
            "--kube-api-qps=200".into(),
            "--kube-api-burst=400".into(),
            file("service-account-private-key-file", "accounts.key"),
            format!("--controllers=*,-node-ipam-controller{}", disabled_cloud_controllers()),
        ];
        server.extend(server_flags.iter().map(ToString::to_string));
        controllers.extend(manager_flags.iter().map(ToString::to_string));
        cluster.spawn("server", &etcd);
        cluster.spawn("kube-apiserver", &server);
        let api = Api::new(&cluster.kubeconfig);
        cluster.wait_until("the API server", || api.get("/readyz").is_ok());
        cluster.spawn("kube-controller-manager", &controllers);
        cluster.wait_until("the controllers", || {
            api.get("/api/v1/namespaces/default/serviceaccounts/default").is_ok()
        });
        cluster
    }

    pub fn start_scheduler(&mut self) {
        // Limit the backoff of unschedulable pods to one second instead of ten, so that a quiet
        // cluster can be assumed to have settled.
        let configuration = json!({"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
            "clientConnection": {"kubeconfig": self.kubeconfig, "qps": 500, "burst": 1000},
            "leaderElection": {"leaderElect": false}, "podInitialBackoffSeconds": 1, "podMaxBackoffSeconds": 1});
        let file = self.file_path("scheduler.yaml");
        fs::write(&file, configuration.to_string()).expect("a written file");
        self.spawn("kube-scheduler", &[format!("--config={}", file.display()), NO_SERVER.into()]);
    }

    fn spawn(&mut self, program: &str, arguments: &[String]) {
        let log = File::create(self.folder.path().join(format!("{program}.log"))).expect("a log");
        let child = Command::new(self.programs.join(program))
            .args(arguments)
            .current_dir(self.folder.path())
            .stdin(Stdio::null())
            .stdout(log.try_clone().expect("a log"))
            .stderr(log)
            .spawn()
            .unwrap_or_else(|error| panic!("cannot run {program}: {error}"));
        self.children.push(child);
    }

    fn wait_until(&self, what: &str, ready: impl Fn() -> bool) {
        let start = Instant::now();
        while !ready() {
            assert!(
                start.elapsed() < Duration::from_secs(60),
                "{what} did not come up\n{}",
                self.log_tails()
            );
            std::thread::sleep(Duration::from_millis(100));
        }
    }

    /// Returns the path of a file in this cluster's temporary directory.
    pub fn file_path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Builds a kubectl command with this cluster's kubeconfig.
    pub fn kubectl(&self, arguments: &[String]) -> Command {
        let mut command = Command::new(self.programs.join("kubectl"));
        command.arg("--kubeconfig").arg(&self.kubeconfig).args(arguments).stdin(Stdio::null());
        command
    }

    /// Runs kubectl and waits for it to exit.
    pub fn run_kubectl(&self, arguments: &[String]) -> Output {
        self.kubectl(arguments).output().expect("kubectl")
    }

    /// Returns the last errors that each process logged.
    pub fn log_tails(&self) -> String {
        let mut text = String::new();
        for program in ["server", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] {
            let log = fs::read_to_string(self.folder.path().join(format!("{program}.log")))
                .unwrap_or_default();
            // The API server logs a failed webhook call only as a warning.
            let is_error = |line: &&str| {
                line.starts_with(['E', 'F', 'p']) || line.contains("Failed calling webhook")
            };
            let lines: Vec<&str> = log.lines().filter(is_error).collect();
            text.push_str(&format!(
                "--- {program}\n{}\n",
                lines[lines.len().saturating_sub(15)..].join("\n")
            ));
        }
        text
    }

    /// Returns the CA certificate, encoded for a `caBundle` field.
    pub fn ca_bundle(&self) -> Value {
        serde_json::to_value(k8s_openapi::ByteString(self.authority.pem().into_bytes()))
            .expect("base64")
    }
}

/// Returns the `--controllers` suffix that disables the cloud controllers. They are gone from 1.37
/// on, and naming an unknown controller is a fatal error.
fn disabled_cloud_controllers() -> &'static str {
    let version = components::version().expect("a version");
    let minor = version.split('.').nth(1).and_then(|minor| minor.parse().ok());
    match minor {
        Some(37..) => "",
        _ => ",-service-lb-controller,-cloud-node-lifecycle-controller",
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for child in self.children.iter_mut().rev() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}
