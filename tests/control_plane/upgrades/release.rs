//! One release of the chart in a namespace of its own, with the programs that act on it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::harness::plugin_binary;

use super::derive::{SKIP_OPENAPI, Upgrade};
use super::observe;

/// The paths and the CA bundle that the threads of a trial share.
pub struct Site {
    pub helm: PathBuf,
    pub kubectl: PathBuf,
    pub kubeconfig: PathBuf,
    pub folder: PathBuf,
    pub ca_bundle: Value,
}

pub struct Release<'a> {
    site: &'a Site,
    pub api: Api,
    pub namespace: String,
}

/// The plugin's answer for an upgrade.
pub struct Prediction {
    /// `refused` if it prints no document.
    pub verdict: String,
    /// The code and the message of each finding that counts, or the error.
    pub reasons: String,
}

impl Site {
    /// Runs a program in the cluster's directory, with its kubeconfig.
    pub fn run(&self, program: impl AsRef<Path>, args: &[&str]) -> Output {
        let mut command = Command::new(program.as_ref());
        command.args(args).env("KUBECONFIG", &self.kubeconfig).env("HOME", &self.folder);
        command.env("GOGC", "400").current_dir(&self.folder).output().expect("a program")
    }

    pub fn release(&self, namespace: impl Into<String>) -> Release<'_> {
        Release { site: self, api: Api::new(&self.kubeconfig), namespace: namespace.into() }
    }
}

impl Release<'_> {
    /// Replaces the placeholders in an object of the chart.
    pub fn resolve(&self, object: &Value) -> Value {
        let mut object = object.clone();
        // This annotation stands for the program of a Job, so no derived change may touch it.
        if object["kind"] == "Job" && object["spec"]["template"].is_object() {
            let marks = json!({"metadata": {"annotations": {"test.gpustack-ha/completes": "0"}}});
            json_patch::merge(&mut object["spec"]["template"], &marks);
        }
        let text = object.to_string().replace("NS", &self.namespace);
        serde_json::from_str(&text.replace("\"CA\"", &self.site.ca_bundle.to_string())).unwrap()
    }

    pub fn write_file(&self, path: &str, text: &str) {
        let path = self.site.folder.join(&self.namespace).join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    pub fn write_manifests(&self, path: &str, objects: &[Value]) {
        let documents = objects.iter().map(|it| serde_yaml::to_string(&self.resolve(it)).unwrap());
        self.write_file("Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}");
        self.write_file(path, &Vec::from_iter(documents).join("---\n"));
    }

    pub fn write_templates(&self, objects: &[Value]) {
        self.write_manifests("templates/all.yaml", objects);
    }

    pub fn kubectl(&self, args: &str) {
        let args = Vec::from_iter(args.split(' ').chain(["-n", &self.namespace]));
        let output = self.site.run(&self.site.kubectl, &args);
        assert!(output.status.success(), "{output:?}");
    }

    /// Returns the command line of the upgrade. A hook that hangs ends with the timeout.
    pub fn command(&self, flags: &[String]) -> String {
        let Self { site, namespace, .. } = self;
        format!(
            "{} upgrade app ./{namespace} -n {namespace} --timeout=45s {}",
            site.helm.display(),
            flags.join(" ")
        )
    }

    pub fn upgrade(&self, flags: &[String]) -> Output {
        let command = self.command(flags);
        self.site.run(&self.site.helm, &Vec::from_iter(command.split_whitespace().skip(1)))
    }

    /// Installs the first version, and edits it by hand.
    ///
    /// # Errors
    /// Fails if the derived chart cannot be installed, or the edit is invalid.
    pub fn install(&self, upgrade: &Upgrade) -> Result<(), String> {
        self.write_templates(&upgrade.before);
        // Helm needs a definition before it renders its resource, and then adopts it.
        let marks = json!({"metadata": {"labels": {"app.kubernetes.io/managed-by": "Helm"},
            "annotations": {"meta.helm.sh/release-name": "app", "meta.helm.sh/release-namespace": "NS"}}});
        let mut definitions = upgrade.before.clone();
        definitions.retain(|it| it["kind"] == "CustomResourceDefinition");
        definitions.iter_mut().for_each(|it| json_patch::merge(it, &marks));
        self.write_manifests("crds/all.yaml", &definitions);
        let flags = ["--install", "--create-namespace", SKIP_OPENAPI].map(str::to_owned);
        let output = self.upgrade(&[&flags, upgrade.install_flags.as_slice()].concat());
        if !output.status.success() {
            return Err(String::from_utf8_lossy(&output.stderr).into_owned());
        }
        // No cloud controller runs. Some upgrades begin without this Service.
        let status = format!("/api/v1/namespaces/{}/services/public/status", self.namespace);
        let address = json!({"status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.1"}]}}});
        let _ = self.api.merge_patch(&status, &address);
        if let Some((object, patch)) = &upgrade.edit {
            let name = format!("{}/{}", str_at(object, "/kind"), str_at(object, "/metadata/name"));
            let kind =
                name.replace("Widget/", "Widget.NS.example.com/").replace("NS", &self.namespace);
            let patch = self.resolve(patch).to_string();
            let args = ["patch", &kind, "-n", &self.namespace, "--type=json", "-p", &patch];
            let output = self.site.run(&self.site.kubectl, &args);
            if !output.status.success() {
                return Err(String::from_utf8_lossy(&output.stderr).into_owned());
            }
        }
        let limit =
            if upgrade.finishes { observe::MAX_ROLLOUT_TIME } else { observe::INSTALL_TIME };
        if !observe::settles(self, limit) {
            return Err("the install does not become ready".to_owned());
        }
        let label = json!({"metadata": {"labels": {"guarded": "true", "pod-security.kubernetes.io/enforce": "baseline"}}});
        self.api.merge_patch(&format!("/api/v1/namespaces/{}", self.namespace), &label).unwrap();
        self.write_templates(&upgrade.after);
        Ok(())
    }

    pub fn preflight(&self, args: &[&str]) -> Output {
        self.site.run(plugin_binary(), &[&["rollout-preflight", "-o", "json"], args].concat())
    }

    pub fn predict(&self, args: &[&str]) -> Prediction {
        let output = self.preflight(args);
        let Ok(document) = serde_json::from_slice::<Value>(&output.stdout) else {
            assert_eq!(output.status.code(), Some(2), "{output:?}");
            let reasons = String::from_utf8_lossy(&output.stderr).trim().to_owned();
            return Prediction { verdict: "refused".to_owned(), reasons };
        };
        let findings =
            document["findings"].as_array().unwrap().iter().filter(|it| it["severity"] != "info");
        let reasons =
            findings.map(|it| format!("{}: {}", str_at(it, "/code"), str_at(it, "/message")));
        let dropped = document["change"]["droppedValues"].as_array().into_iter().flatten();
        let dropped = dropped.map(|key| format!("drops {key}"));
        Prediction {
            verdict: str_at(&document, "/verdict").to_owned(),
            reasons: reasons.chain(dropped).collect::<Vec<_>>().join("; "),
        }
    }

    /// Predicts the upgrade from the text of its dry run, with the cluster and with a snapshot.
    pub fn predict_from_text(&self) -> [Prediction; 2] {
        let [text, snapshot] =
            ["piped.txt", "snapshot.json"].map(|it| format!("{}-{it}", self.namespace));
        fs::write(
            self.site.folder.join(&text),
            self.upgrade(&["--dry-run=server", SKIP_OPENAPI].map(str::to_owned)).stdout,
        )
        .unwrap();
        fs::write(
            self.site.folder.join(&snapshot),
            self.site.run(plugin_binary(), &["snapshot"]).stdout,
        )
        .unwrap();
        [self.predict(&["--with", &text]), self.predict(&["--with", &text, "-f", &snapshot])]
    }
}

/// Deletes what costs time or room. Deleting the namespace would take longer than the upgrade.
impl Drop for Release<'_> {
    fn drop(&mut self) {
        let (namespace, options) = (&self.namespace, json!({"propagationPolicy": "Background"}));
        let mut paths = Vec::from_iter(
            ["deployments", "statefulsets", "daemonsets"]
                .map(|it| format!("/apis/apps/v1/namespaces/{namespace}/{it}")),
        );
        paths.extend([
            format!("/apis/batch/v1/namespaces/{namespace}/jobs"),
            format!("/apis/autoscaling/v2/namespaces/{namespace}/horizontalpodautoscalers"),
            format!("/apis/policy/v1/namespaces/{namespace}/poddisruptionbudgets"),
            format!("/api/v1/namespaces/{namespace}/services"),
            format!("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/{namespace}-guard"),
            format!("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/{namespace}-guard2"),
            format!("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.{namespace}.example.com"),
        ]);
        for path in paths {
            // Some upgrades have deleted it already.
            let _ = self.api.delete(&path, &options);
        }
    }
}
