//! Runs a real etcd and API server on loopback, filled with a generated cluster.

use std::io::Write;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use gpustack_ha::cluster::kinds::Kind;
use rcgen::KeyPair;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::cluster::{self, ClusterSize};
use crate::self_command;

/// Objects written in one transaction.
const OBJECTS_PER_TRANSACTION: usize = 500;

pub struct ControlPlane {
    programs: PathBuf,
    processes: Vec<Child>,
    folder: TempDir,
    storage: String,
    address: String,
}

impl Drop for ControlPlane {
    fn drop(&mut self) {
        for process in self.processes.iter_mut().rev() {
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

impl ControlPlane {
    /// Starts etcd and the API server, and waits until the server has loaded all objects.
    pub fn start(programs: &Path, size: ClusterSize) -> Self {
        let [storage, peers] = [(); 2].map(|()| format!("http://127.0.0.1:{}", free_port()));
        let port = free_port();
        let mut started = Self {
            programs: programs.to_owned(),
            processes: Vec::new(),
            folder: TempDir::new().unwrap(),
            storage,
            address: format!("https://127.0.0.1:{port}"),
        };
        let file = |flag: &str, name: &str| {
            format!("--{flag}={}", started.folder.path().join(name).display())
        };
        let etcd = [
            file("data-dir", "etcd"),
            "--unsafe-no-fsync".to_owned(),
            "--log-level=error".to_owned(),
            format!("--listen-client-urls={}", started.storage),
            format!("--advertise-client-urls={}", started.storage),
            format!("--listen-peer-urls={peers}"),
            format!("--initial-advertise-peer-urls={peers}"),
            format!("--initial-cluster=default={peers}"),
            format!("--quota-backend-bytes={}", 8_u64 << 30),
            format!("--max-txn-ops={OBJECTS_PER_TRANSACTION}"),
            format!("--max-request-bytes={}", 64 << 20),
        ];
        let server = [
            format!("--etcd-servers={}", started.storage),
            "--bind-address=127.0.0.1".to_owned(),
            format!("--secure-port={port}"),
            file("cert-dir", "certificates"),
            file("token-auth-file", "tokens.csv"),
            file("service-account-key-file", "accounts.pem"),
            file("service-account-signing-key-file", "accounts.key"),
            "--service-account-issuer=https://kubernetes.default.svc".to_owned(),
            "--service-cluster-ip-range=10.96.0.0/16".to_owned(),
            "--endpoint-reconciler-type=none".to_owned(),
            // The data never changes. After a compaction, only the first page of a list would be
            // served from the watch cache.
            "--etcd-compaction-interval=0".to_owned(),
        ];
        let accounts = KeyPair::generate().unwrap();
        let kubeconfig = json!({"apiVersion": "v1", "kind": "Config", "current-context": "c",
            // Disable compression, so that the comparison with curl is fair.
            "clusters": [{"name": "c", "cluster": {"server": started.address, "insecure-skip-tls-verify": true, "disable-compression": true}}],
            "users": [{"name": "u", "user": {"token": "admin"}}], "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}]});
        for (name, text) in [
            ("tokens.csv", "admin,admin,admin,system:masters\n".to_owned()),
            ("accounts.pem", accounts.public_key_pem()),
            ("accounts.key", accounts.serialize_pem()),
            ("kubeconfig", kubeconfig.to_string()),
        ] {
            std::fs::write(started.folder.path().join(name), text).unwrap();
        }
        started.spawn("server", &etcd);
        started.wait_for_url(&format!("{}/health", started.storage));
        started.write_objects(size, "");
        started.spawn("kube-apiserver", &server);
        started.wait_for_url(&format!("{}/readyz", started.address));
        started
    }

    fn spawn(&mut self, program: &str, arguments: &[String]) {
        let mut command = Command::new(self.programs.join(program));
        command.args(arguments).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
        self.processes.push(command.spawn().unwrap());
    }

    fn wait_for_url(&self, url: &str) {
        let start = Instant::now();
        while !self.curl_command().arg(url).stdout(Stdio::null()).status().unwrap().success() {
            assert!(start.elapsed() < Duration::from_secs(300), "no answer from {url}");
            std::thread::sleep(Duration::from_millis(200));
        }
    }

    fn curl_command(&self) -> Command {
        let mut command = Command::new("curl");
        command.args([
            "--silent",
            "--fail",
            "--insecure",
            "--header",
            "Authorization: Bearer admin",
        ]);
        command
    }

    /// Writes the objects of `kind` to etcd, or all objects if `kind` is empty. This runs in a
    /// subprocess, because the peak memory of later children includes that of this process.
    pub fn write_objects(&self, size: ClusterSize, kind: &str) {
        let place = if size.narrow { "narrow" } else { "wide" };
        let mut command =
            self_command(&["fill", &size.nodes.to_string(), &size.pods.to_string(), place]);
        assert!(command.arg(&self.storage).arg(kind).status().unwrap().success());
    }

    pub fn kubeconfig(&self) -> PathBuf {
        self.folder.path().join("kubeconfig")
    }

    pub fn kubectl(&self, words: &[&str]) -> Command {
        let mut command = Command::new(self.programs.join("kubectl"));
        command.args(words).arg("--kubeconfig").arg(self.kubeconfig());
        command.arg("--cache-dir").arg(self.folder.path().join("cache"));
        command
    }

    /// Returns the URL of `path` with `pretty=false`. Otherwise curl gets indented JSON, which is
    /// twice as long.
    fn compact_json_url(&self, path: &str) -> String {
        let query = if path.contains('?') { '&' } else { '?' };
        format!("{}{path}{query}pretty=false", self.address)
    }

    /// Builds one curl command that downloads these lists without paging or compression.
    pub fn download_command(&self, paths: &[String]) -> Command {
        let mut command = self.curl_command();
        for path in paths {
            command.arg(self.compact_json_url(path)).args(["--output", "/dev/null"]);
        }
        command
    }

    /// Downloads every kind that the tool reads into a temporary directory, one file per kind.
    pub fn capture(&self) -> TempDir {
        let folder = TempDir::new().unwrap();
        for kind in Kind::ALL {
            let file = folder.path().join(format!("{}.json", kind.info().plural));
            let mut request = self.curl_command();
            // Ignore failures: the server may not serve every kind.
            request.arg(self.compact_json_url(&kind.list_path(None))).arg("--output").arg(file);
            request.status().unwrap();
        }
        folder
    }
}

fn free_port() -> u16 {
    TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port()
}

/// Writes the objects of `kind`, or all objects, directly to the API server's keys in etcd. They
/// are stored as JSON, which the server also accepts
/// (`k8s.io/kubernetes/pkg/kubeapiserver/default_storage_factory_builder.go`,
/// SpecialDefaultResourcePrefixes).
pub fn fill_etcd(storage: &str, size: ClusterSize, kind: &str) {
    let lists = cluster::generate_lists(size);
    for list in lists.iter().filter(|list| kind.is_empty() || list.kind == kind) {
        let folder = match list.plural {
            "nodes" => "minions",
            "services" => "services/specs",
            plural => plural,
        };
        let head = format!("{{\"apiVersion\":\"{}\",\"kind\":\"{}\",", list.api_version, list.kind);
        // All objects of a batch share one revision, and the API server may have seen only some of
        // them. Writing the last object again gives a final revision that implies all others.
        let last = list.items.last().map(std::slice::from_ref);
        for batch in list.items.chunks(OBJECTS_PER_TRANSACTION).chain(last) {
            let puts: Vec<Value> = batch
                .iter()
                .map(|item| {
                    let place = [folder, &item.namespace, &item.name].into_iter().filter(|part| !part.is_empty());
                    let key = format!("/registry/{}", place.collect::<Vec<_>>().join("/"));
                    let value = format!("{head}{}", &item.text[1..]);
                    json!({"requestPut": {"key": BASE64_STANDARD.encode(key), "value": BASE64_STANDARD.encode(value)}})
                })
                .collect();
            let mut request = Command::new("curl");
            request
                .args(["--silent", "--fail", "--data-binary", "@-"])
                .arg(format!("{storage}/v3/kv/txn"));
            let mut request = request.stdin(Stdio::piped()).stdout(Stdio::null()).spawn().unwrap();
            let body = json!({"success": puts}).to_string();
            request.stdin.take().unwrap().write_all(body.as_bytes()).unwrap();
            assert!(request.wait().unwrap().success(), "etcd takes no {}", list.plural);
        }
    }
}
