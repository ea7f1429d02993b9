//! Runs the real controller of LeaderWorkerSet, with its definitions and its webhooks.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};

use crate::api::str_at;
use crate::harness::Harness;
use crate::load;
use crate::third_party::ThirdPartyProgram;

pub const PROGRAM: ThirdPartyProgram = ThirdPartyProgram {
    name: "lws",
    module: "sigs.k8s.io/lws",
    version: "v0.10.0",
    package: "cmd",
    folders: &[("config/crd/bases", "crd"), ("config/webhook", "webhook")],
};

const WEBHOOK_PORT: u16 = 19443;

/// The controller's process. It is killed on drop.
pub struct Controller(Child);

impl Controller {
    /// Installs and starts the controller from the directory that `PROGRAM` was built into.
    pub fn start(scene: &Harness, folder: &Path) -> Self {
        let definitions = folder.join("crd").to_string_lossy().into_owned();
        let output = scene.cluster.run_kubectl(&["create", "-f", &definitions].map(str::to_owned));
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let wait = ["wait", "--for=condition=Established", "--timeout=2m", "-f", &definitions];
        scene.cluster.run_kubectl(&wait.map(str::to_owned));

        let certificates = scene.cluster.file_path("lws");
        fs::create_dir_all(&certificates).expect("a folder");
        let (certificate, key) = scene.cluster.authority.issue(&["127.0.0.1"]);
        fs::write(certificates.join("tls.crt"), certificate.pem()).expect("a certificate");
        fs::write(certificates.join("tls.key"), key.serialize_pem()).expect("a key");
        let config = json!({"apiVersion": "config.lws.x-k8s.io/v1alpha1", "kind": "Configuration",
            "internalCertManagement": {"enable": false}, "leaderElection": {"leaderElect": false},
            "health": {"healthProbeBindAddress": "127.0.0.1:18081"}, "metrics": {"bindAddress": "127.0.0.1:18443"},
            "webhook": {"host": "127.0.0.1", "port": WEBHOOK_PORT, "certDir": certificates}});
        let file = certificates.join("config.json");
        fs::write(&file, config.to_string()).expect("a configuration");

        let log = File::create(scene.cluster.file_path("lws.log")).expect("a log");
        let child = Command::new(folder.join(PROGRAM.package))
            .arg(format!("--config={}", file.display()))
            .env("KUBECONFIG", &scene.cluster.kubeconfig)
            .stdin(Stdio::null())
            .stdout(log.try_clone().expect("a log"))
            .stderr(log)
            .spawn()
            .expect("the controller");
        install_webhooks(scene, folder);
        Self(child)
    }
}

/// Creates the webhook configurations, with the address of the process in place of its Service.
fn install_webhooks(scene: &Harness, folder: &Path) {
    let text = fs::read_to_string(folder.join("webhook/manifests.yaml")).expect("the webhooks");
    for mut configuration in serde_saphyr::from_multiple::<Value>(&text).expect("YAML") {
        for webhook in configuration["webhooks"].as_array_mut().into_iter().flatten() {
            let url = format!(
                "https://127.0.0.1:{WEBHOOK_PORT}{}",
                str_at(webhook, "/clientConfig/service/path")
            );
            webhook["clientConfig"] = json!({"url": url, "caBundle": scene.cluster.ca_bundle()});
        }
        load::apply(&scene.api, &configuration);
    }
}

impl Drop for Controller {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
