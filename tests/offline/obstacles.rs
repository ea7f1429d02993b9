//! Tries each row of `obstacles.yaml` with every event that needs a new pod, and every workload kind.
//! An answer must count on the pod without the obstacle, and must not with it.

use std::collections::BTreeMap;

use libtest_mimic::{Failed, Trial};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use tempfile::NamedTempFile;

use crate::fail_on_problems;
use crate::fields::list;
use crate::runner::{Formats, Input};
use crate::short_form::ShortForm;

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
struct Row {
    name: String,
    /// Fields of the new pod's spec.
    needs: Map<String, Value>,
    /// The rule of a webhook that `infra/gate` serves.
    webhook: Option<Value>,
    both: Additions,
    free: Additions,
    blocked: Additions,
    /// The events and the kinds to which it applies, if not to all.
    only: Option<Vec<Event>>,
    kinds: Option<Vec<String>>,
    /// Whether the obstacle is on n3, to which new pods then have to go.
    on_last_node: bool,
    /// Whether files cannot decide it. The answer may be `unknown`, and a plan may try the pod.
    needs_server: bool,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Additions {
    needs: Map<String, Value>,
    /// A merge patch of the cluster's short form.
    form: Map<String, Value>,
    objects: Vec<Value>,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
enum Event {
    Drain,
    NodeFailure,
    Restart,
    NewTemplate,
    Hook,
    ScaleUp,
    DrainCure,
    AuditCure,
}

const SCALABLE: &[&str] = &["Deployment", "StatefulSet"];
const WORKLOADS: &[&str] = &["Deployment", "StatefulSet", "DaemonSet"];

const EVENTS: [(Event, &[&str]); 8] = [
    (Event::Drain, SCALABLE),
    (Event::NodeFailure, SCALABLE),
    (Event::Restart, WORKLOADS),
    (Event::NewTemplate, WORKLOADS),
    (Event::Hook, &["Job"]),
    (Event::ScaleUp, SCALABLE),
    (Event::DrainCure, &["Deployment"]),
    (Event::AuditCure, &["Deployment"]),
];

pub fn trials() -> Vec<Trial> {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/offline/obstacles.yaml");
    let rows: Vec<Row> = serde_yaml::from_str(&std::fs::read_to_string(file).unwrap()).unwrap();
    rows.into_iter()
        .map(|row| Trial::test(format!("obstacles/{}", row.name), move || row.check()))
        .collect()
}

impl Event {
    fn command_line(self, kind: &str, manifest: &NamedTempFile) -> String {
        let (workload, manifest) =
            (format!("{}/web -n app", kind.to_lowercase()), manifest.path().display());
        match self {
            Self::Drain | Self::DrainCure => "drain-preflight n1".to_owned(),
            Self::NodeFailure => "node-failure n1".to_owned(),
            Self::Restart => format!("rollout-preflight {workload}"),
            Self::NewTemplate | Self::Hook => format!(
                "rollout-preflight -n app --with '{manifest}' --accept change-not-simulated"
            ),
            Self::ScaleUp => {
                format!("rollout-preflight --with 'kubectl scale {workload} --replicas=3'")
            }
            Self::AuditCure => "audit -n app".to_owned(),
        }
    }

    fn counts_on_the_pod(self, answer: &Value) -> bool {
        match self {
            Self::NodeFailure => {
                answer["verdict"] != "unknown"
                    && list(&answer["workloads"]).iter().any(|workload| {
                        workload["certainty"] == "certain"
                            && (workload["recovery"] == "automatic"
                                || workload["recovery"] == "manual")
                    })
            }
            Self::DrainCure | Self::AuditCure => {
                list(&answer["risks"]).iter().map(|risk| &risk["cure"]).any(|cure| {
                    cure["kind"] == "proven"
                        && cure["commands"].to_string().contains("scale deployment/web")
                })
            }
            _ => answer["verdict"] == "safe",
        }
    }
}

impl Row {
    fn check(&self) -> Result<(), Failed> {
        let cells = EVENTS
            .into_iter()
            .flat_map(|(event, kinds)| kinds.iter().map(move |kind| (event, *kind)));
        let mut problems = Vec::new();
        for (event, kind) in cells.filter(|(event, kind)| self.applies(*event, kind)) {
            for (additions, is_blocked) in [(&self.free, false), (&self.blocked, true)] {
                let manifest = NamedTempFile::with_suffix(".json")?;
                serde_json::to_writer(&manifest, &self.manifest(kind, additions))?;
                let arguments =
                    shlex::split(&(event.command_line(kind, &manifest) + " --complete")).unwrap();
                let answer = Input::new(self.cluster(event, kind, additions))
                    .run_in_process(&arguments, Formats::JsonAndText)?;

                if event.counts_on_the_pod(answer.require_document()?) == is_blocked
                    || answer.verdict() == "unknown" && !self.needs_server
                {
                    problems.push(format!(
                        "{event:?} of a {kind}, blocked: {is_blocked}\n{}",
                        answer.page
                    ));
                }
            }
        }
        fail_on_problems(problems)
    }

    fn applies(&self, event: Event, kind: &str) -> bool {
        self.only.as_ref().is_none_or(|events| events.contains(&event))
            && self.kinds.as_ref().is_none_or(|kinds| kinds.iter().any(|listed| listed == kind))
            && !(self.needs_server && event == Event::DrainCure)
    }

    fn new_spec(&self, additions: &Additions) -> Value {
        let mut spec = plain_spec();
        for needs in [&self.needs, &additions.needs] {
            json_patch::merge(&mut spec, &json!(needs));
        }
        spec
    }

    /// Returns the workload with another image, or the hook.
    fn manifest(&self, kind: &str, additions: &Additions) -> Value {
        let labels = json!({"app": "web", "release": "shop"});
        let mut spec = self.new_spec(additions);
        spec["containers"][0]["image"] = json!("web:2");
        if kind == "Job" {
            spec["restartPolicy"] = json!("Never");
            let metadata = json!({"name": "migrate", "labels": labels, "annotations": {"helm.sh/hook": "pre-install,pre-upgrade"}});
            return json!({"apiVersion": "batch/v1", "kind": kind, "metadata": metadata, "spec": {"template": {"spec": spec}}});
        }

        let mut spec = json!({"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}});
        if SCALABLE.contains(&kind) {
            spec["replicas"] = json!(2);
        }
        json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web"}, "spec": spec})
    }

    fn cluster(&self, event: Event, kind: &str, additions: &Additions) -> Vec<Value> {
        let nodes = ["n1", "n2", "n3"];
        let mut form = json!({"nodes": nodes, "run": {
            "infra/gate": {"on": nodes[1..], "service": {"ports": [{"port": 443}]}},
            "app/web": {
                "kind": if kind == "Job" { "Deployment" } else { kind },
                "on": if kind == "DaemonSet" { &nodes[..] } else { &nodes[..2] },
                "spec": if matches!(event, Event::NewTemplate | Event::Hook) { plain_spec() } else { self.new_spec(additions) },
                "labels": {"release": "shop"},
                "pod": {"status": {"startTime": "2026-01-01T00:00:00Z"}},
            },
        }});
        if matches!(event, Event::DrainCure | Event::AuditCure) {
            form["run"]["app/web"]["budget"] = json!({"minAvailable": 2});
        }
        if event == Event::NodeFailure {
            let toleration = json!({"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300});
            form["run"]["app/web"]["pod"]["spec"] = json!({"tolerations": [toleration]});
        }
        if self.on_last_node && kind != "DaemonSet" {
            let full =
                json!({"object": {"spec": {"taints": [{"key": "full", "effect": "NoSchedule"}]}}});
            form["nodeFields"] = json!({"n1": full, "n2": full});
        }
        for patch in [&self.both.form, &additions.form] {
            json_patch::merge(&mut form, &json!(patch));
        }

        let account = json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "app"}});
        let mut objects =
            serde_json::from_value::<ShortForm>(form).unwrap().objects_after(&[account]);
        objects.extend(self.webhook.as_ref().map(webhook));
        objects.extend(self.both.objects.iter().chain(&additions.objects).cloned());

        // A later object replaces one of the same name.
        let by_name: BTreeMap<String, Value> = objects
            .into_iter()
            .map(|object| (format!("{}{}", object["kind"], object["metadata"]["name"]), object))
            .collect();
        by_name.into_values().collect()
    }
}

fn plain_spec() -> Value {
    json!({"containers": [{"name": "main", "image": "web:1", "resources": {"requests": {"memory": "1Gi"}}}]})
}

fn webhook(rule: &Value) -> Value {
    json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "gate"},
        "webhooks": [{"name": "gate.example.com", "failurePolicy": "Fail", "rules": [rule],
            "clientConfig": {"service": {"namespace": "infra", "name": "gate"}},
            "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "app"}}}]})
}
