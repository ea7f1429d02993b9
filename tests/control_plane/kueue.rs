//! Runs a real Kueue for the states that request it. It is built once, installed as its chart would
//! install it, and started as one process for each of its pods.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{IpAddr, SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::api::{Api, str_at};
use crate::observed;
use crate::real_chart::package;
use crate::state::{self, State};
use crate::third_party::ThirdPartyProgram;

/// The environment variable that passes the directory with the binary and the chart's templates to
/// the namespaced child process.
pub const KUEUE_DIR_ENV_VAR: &str = "CONTROL_PLANE_KUEUE";
const NAMESPACE: &str = "gpustack-system";
const SECRET: &str = "kueue-webhook-server-cert";
const LEASE: &str = "c1f6bfd2.kueue.x-k8s.io";
/// The health, metrics and webhook ports, on which the real process listens.
const PORTS: [u16; 3] = [HEALTH, 8443, 9443];
const HEALTH: u16 = 8081;
/// The chart's `terminationGracePeriodSeconds`.
const GRACE_PERIOD: Duration = Duration::from_secs(10);
/// How long to wait without any change while Kueue may be starting.
pub const STARTUP_TIMEOUT: Duration = Duration::from_secs(45);

/// Returns Kueue's directory if the state requests a real Kueue.
pub fn directory_if_requested(state: &State) -> Option<PathBuf> {
    (state.kueue == state::Kueue::Real)
        .then(|| std::env::var_os(KUEUE_DIR_ENV_VAR).expect("the folder of Kueue").into())
}

/// Returns the directory with `kueue` and the templates, building it if needed.
pub fn ensure_built() -> Result<PathBuf, String> {
    let kueue = ThirdPartyProgram {
        name: "kueue",
        module: "sigs.k8s.io/kueue",
        version: "v0.17.0",
        package: "cmd/kueue",
        folders: &[
            ("charts/kueue/templates/crd", "crd"),
            ("charts/kueue/templates/webhook", "webhook"),
        ],
    };
    package::ensure_downloaded()?;
    kueue.ensure_built()
}

/// Returns the configuration that GPUStack's chart gives Kueue, without what only Kueue 0.18 knows.
fn chart_configuration() -> Value {
    let file = package::ensure_downloaded().expect("the charts").operator.join("values.yaml");
    let values: Value =
        serde_saphyr::from_str(&fs::read_to_string(file).expect("the values")).expect("YAML");
    let mut config =
        serde_saphyr::from_str(str_at(&values, "/kueue/managerConfig/controllerManagerConfigYaml"))
            .expect("a configuration");
    let newer = json!({"resources": null, "featureGates": {"QuotaCheckStrategy": null, "TASRespectNodeAffinityPreferred": null}});
    json_patch::merge(&mut config, &newer);
    config
}

/// Returns the objects from the chart that Kueue needs in order to become ready.
pub fn chart_objects(folder: &Path) -> Vec<Value> {
    let mut files: Vec<PathBuf> = fs::read_dir(folder.join("crd"))
        .expect("the definitions")
        .map(|entry| entry.expect("a file").path())
        .collect();
    files.sort();
    files.push(folder.join("webhook/manifests.yaml"));
    let documents = files.iter().flat_map(|file| {
        let template = fs::read_to_string(file).expect("a template");
        serde_saphyr::from_multiple::<Value>(&render_template(&template))
            .unwrap_or_else(|error| panic!("{}: {error}", file.display()))
    });
    // The templates set a namespace on the webhook configurations, which are cluster-scoped.
    let documents = documents.filter(|object| !object.is_null()).map(|mut object| {
        object["metadata"].as_object_mut().map(|metadata| metadata.remove("namespace"));
        object
    });
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": SECRET, "namespace": NAMESPACE}});
    documents.chain([secret]).collect()
}

/// Returns whether the real Kueue or its installation replaces this object of the state.
pub fn replaces_object(installed: &[Value], object: &Value) -> bool {
    let key = observed::object_key(object);
    key == format!("Lease/{NAMESPACE}/{LEASE}")
        || installed.iter().any(|other| observed::object_key(other) == key)
}

/// Returns whether this is one of Kueue's pods.
pub fn is_kueue_pod(pod: &Value) -> bool {
    let labels = &pod["metadata"]["labels"];
    labels["app.kubernetes.io/name"] == "kueue" && labels["control-plane"] == "controller-manager"
}

/// Returns whether the real process, rather than the harness, listens on `port`.
pub fn owns_port(port: u16) -> bool {
    PORTS.contains(&port)
}

/// Returns the selector for the namespaces that Kueue manages, as in GPUStack's values.
fn managed_namespace_selector() -> Value {
    json!([{"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", NAMESPACE]}])
}

/// Renders a chart template. Supports only the few Helm features that these files use.
fn render_template(template: &str) -> String {
    let (mut text, mut comment, mut conditions) = (String::new(), false, Vec::new());
    for line in template.lines() {
        let action = line.trim();
        if comment || action.starts_with("{{- /*") {
            comment = !action.ends_with("*/ -}}");
        } else if action.starts_with("{{/*") || action.contains(" := ") {
        } else if let Some(condition) = action.strip_prefix("{{- if ") {
            conditions.push(!condition.contains("enableCertManager"));
        } else if action.starts_with("{{- else") {
            conditions.last_mut().map(|condition| *condition = !*condition).expect("a condition");
        } else if action.starts_with("{{- end") {
            conditions.pop().expect("a condition");
        } else if conditions.iter().all(|condition| *condition) {
            let line = if action.contains("managedJobsNamespaceSelector") {
                format!("      matchExpressions: {}", managed_namespace_selector())
            } else if action.contains("\"kueue.labels\"") {
                "    app.kubernetes.io/name: kueue".to_owned()
            } else {
                line.replace("{{ include \"kueue.fullname\" . }}", "kueue")
                    .replace("{{ .Release.Namespace }}", NAMESPACE)
                    .replace("{{ .Values.mutatingWebhook.reinvocationPolicy }}", "Never")
            };
            assert!(!line.contains("{{"), "not rendered: {line}");
            text.push_str(&line);
            text.push('\n');
        }
    }
    text
}

/// The Kueue processes, by pod UID. They are killed on drop.
pub struct Processes {
    program: PathBuf,
    kubeconfig: PathBuf,
    folder: TempDir,
    running: BTreeMap<String, Process>,
    /// The last content read from the certificate Secret, which is mirrored like a Secret volume.
    certificate: Option<[Vec<u8>; 3]>,
    certificate_checked_at: Instant,
}

struct Process {
    child: Child,
    address: IpAddr,
    /// The end of the grace period, if the process is terminating.
    ending: Option<Instant>,
    probed_at: Instant,
    ready: bool,
}

impl Processes {
    pub fn new(program: &Path, kubeconfig: &Path) -> Self {
        Self {
            program: program.join("kueue"),
            kubeconfig: kubeconfig.to_owned(),
            folder: tempfile::tempdir().expect("a folder"),
            running: BTreeMap::new(),
            certificate: None,
            certificate_checked_at: Instant::now(),
        }
    }

    /// Returns whether the pod's process is ready. Starts it if it is not running.
    pub fn is_ready(&mut self, pod: &Value, address: IpAddr) -> bool {
        let (uid, name) = (str_at(pod, "/metadata/uid"), str_at(pod, "/metadata/name"));
        let alive =
            |process: &mut Process| process.child.try_wait().is_ok_and(|status| status.is_none());
        if !self.running.get_mut(uid).is_some_and(alive) {
            let process = self.start(uid, name, address);
            self.running.insert(uid.to_owned(), process);
        }
        let Some(process) = self.running.get_mut(uid) else {
            return false;
        };
        if process.probed_at.elapsed() > Duration::from_millis(500) {
            process.probed_at = Instant::now();
            // A busy machine responds late, so a process stays ready until it exits.
            process.ready |= readyz(process.address).is_ok_and(|response| {
                response.starts_with("HTTP/1.0 200") || response.starts_with("HTTP/1.1 200")
            });
        }
        process.ready
    }

    fn start(&self, uid: &str, name: &str, address: IpAddr) -> Process {
        let folder = self.folder.path().join(uid);
        let certificates = folder.join("certificates");
        fs::create_dir_all(&certificates).expect("a folder");
        self.write_certificates(&certificates);
        // Disable `VisibilityOnDemand`: it binds a port on all addresses, and all replicas share
        // this machine.
        let local = json!({ "namespace": NAMESPACE,
            "health": {"healthProbeBindAddress": format!("{address}:{HEALTH}")}, "metrics": {"bindAddress": format!("{address}:8443")},
            "webhook": {"host": address, "port": 9443, "certDir": certificates},
            "leaderElection": {"leaderElect": true, "resourceName": LEASE, "resourceNamespace": NAMESPACE},
            "clientConnection": {"qps": 50, "burst": 100},
            "internalCertManagement": {"enable": true, "webhookServiceName": "kueue-webhook-service", "webhookSecretName": SECRET},
            "managedJobsNamespaceSelector": {"matchExpressions": managed_namespace_selector()},
            "featureGates": {"VisibilityOnDemand": false}});
        let mut config = chart_configuration();
        json_patch::merge(&mut config, &local);
        let file = folder.join("config.yaml");
        fs::write(&file, config.to_string()).expect("a configuration");
        let log = File::options()
            .append(true)
            .create(true)
            .open(self.folder.path().join(format!("{name}.log")))
            .expect("a log");
        // Give each process its pod's hostname, which Kueue uses as its identity in the Lease.
        let child = Command::new("unshare")
            .args(["--uts", "sh", "-c", "hostname \"$0\" && exec \"$@\"", name])
            .arg(&self.program)
            .arg(format!("--config={}", file.display()))
            .env("KUBECONFIG", &self.kubeconfig)
            .stdin(Stdio::null())
            .stdout(log.try_clone().expect("a log"))
            .stderr(log)
            .spawn()
            .expect("unshare");
        Process { child, address, ending: None, probed_at: Instant::now(), ready: false }
    }

    /// Sends SIGTERM to the pod's process on the first call, and returns whether it has exited.
    pub fn terminate_pod_process(&mut self, uid: &str) -> bool {
        let Some(process) = self.running.get_mut(uid) else {
            return true;
        };
        let ending = *process.ending.get_or_insert_with(|| {
            let _ = Command::new("kill").args(["-TERM", &process.child.id().to_string()]).status();
            Instant::now() + GRACE_PERIOD
        });
        if process.child.try_wait().is_ok_and(|status| status.is_none()) {
            if Instant::now() < ending {
                return false;
            }
            process.kill();
        }
        self.running.remove(uid);
        true
    }

    /// Kills the pod's process, if there is one.
    pub fn kill(&mut self, uid: &str) {
        if let Some(mut process) = self.running.remove(uid) {
            process.kill();
        }
    }

    /// Copies the Secret's certificate to every process, as the kubelet does for a Secret volume.
    pub fn sync_certificates(&mut self, api: &Api) {
        if self.certificate_checked_at.elapsed() < Duration::from_millis(500) {
            return;
        }
        self.certificate_checked_at = Instant::now();
        let Ok(secret) = api.get(&format!("/api/v1/namespaces/{NAMESPACE}/secrets/{SECRET}"))
        else {
            return;
        };
        let content = |name: &str| secret_data(&secret, name);
        let read = || Some([content("ca.crt")?, content("tls.key")?, content("tls.crt")?]);
        let certificate = read();
        if certificate.is_some() && certificate != self.certificate {
            self.certificate = certificate;
            for uid in self.running.keys() {
                self.write_certificates(&self.folder.path().join(uid).join("certificates"));
            }
        }
    }

    /// Writes the certificate files. The key goes first, because Kueue waits for the certificate.
    fn write_certificates(&self, folder: &Path) {
        let files = self.certificate.iter().flatten();
        for (name, content) in ["ca.crt", "tls.key", "tls.crt"].into_iter().zip(files) {
            fs::write(folder.join(name), content).expect("a certificate");
        }
    }
}

/// Returns the decoded value of a key in a Secret.
fn secret_data(secret: &Value, name: &str) -> Option<Vec<u8>> {
    let bytes: k8s_openapi::ByteString =
        serde_json::from_value(secret["data"][name].clone()).ok()?;
    Some(bytes.0)
}

impl Process {
    fn kill(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Drop for Processes {
    fn drop(&mut self) {
        self.running.values_mut().for_each(Process::kill);
    }
}

fn readyz(address: IpAddr) -> std::io::Result<String> {
    let timeout = Duration::from_millis(300);
    let mut stream = TcpStream::connect_timeout(&SocketAddr::new(address, HEALTH), timeout)?;
    stream.set_read_timeout(Some(timeout))?;
    stream.write_all(b"GET /readyz HTTP/1.0\r\n\r\n")?;
    let mut response = [0; 15];
    stream.read_exact(&mut response)?;
    Ok(String::from_utf8_lossy(&response).into_owned())
}
