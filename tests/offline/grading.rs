//! Gives the same outage to a drain, a rollout and a node failure, and compares their verdicts.

use libtest_mimic::{Failed, Trial};
use serde_json::{Value, json};

use crate::fail_on_problems;
use crate::runner::{Formats, Input};
use crate::short_form::ShortForm;

/// A workload `app/it` whose pods all run on `n1`, and which each of the three events takes down.
struct Row {
    name: &'static str,
    /// A JSON merge patch of its pod template.
    template: Value,
    /// Its `gpustack-ha/accept` annotation.
    annotation: &'static str,
    /// The `failurePolicy` and the resource of a webhook that it serves.
    webhook: Option<(&'static str, &'static str)>,
    kind: &'static str,
    /// More of the cluster, in the short form.
    surroundings: Value,
    flags: &'static [&'static str],
    verdict: &'static str,
    /// The intended difference: the verdict of the node failure, and the reason.
    in_a_failure: Option<(&'static str, &'static str)>,
}

const TOLERATE: &str = "--max-downtime=15m";

fn rows() -> Vec<Row> {
    let plain = || Row {
        name: "one replica",
        template: json!({}),
        annotation: "",
        webhook: None,
        kind: "Deployment",
        surroundings: json!({}),
        flags: &[],
        verdict: "at-risk",
        in_a_failure: None,
    };
    let tolerated = || Row { flags: &[TOLERATE], ..plain() };
    let hook = || Row { webhook: Some(("Fail", "configmaps")), ..tolerated() };
    let with_data = json!({"spec": {"volumes": [{"name": "data", "emptyDir": {}}],
        "containers": [{"name": "main", "volumeMounts": [{"name": "data", "mountPath": "/var/lib/mysql"}]}]}});
    let server = json!({"spec": {"containers": [{"name": "gpustack-server"}]}});
    let stays_terminating = Some(("unsafe", "a StatefulSet's pod stays Terminating"));
    let nfs_server = |user: Value| Row { surroundings: with_nfs_user(user), ..tolerated() };
    let no_room = || Row {
        template: json!({"spec": {"containers": [{"name": "main", "resources": {"requests": {"cpu": "20"}}}]}}),
        ..tolerated()
    };
    let karpenter = || json!({"run": {"karpenter/karpenter": {"on": ["n2"], "labels": {"app.kubernetes.io/name": "karpenter"}}}});
    vec![
        Row {
            name: "an NFS server within --max-downtime",
            verdict: "safe",
            ..nfs_server(json!({}))
        },
        Row {
            name: "an NFS server whose own outage is accepted",
            flags: &["--accept=single-replica=it,failure-outage=it"],
            ..nfs_server(json!({}))
        },
        Row {
            name: "the NFS server of GPUStack's server",
            ..nfs_server(json!({"kind": "StatefulSet", "spec": server["spec"]}))
        },
        Row {
            name: "the NFS server of a quorum",
            ..nfs_server(json!({"kind": "StatefulSet", "on": ["n2", "n2", "n2"]}))
        },
        Row { name: "no room for a new pod", verdict: "unsafe", ..no_room() },
        Row { name: "no room, but an autoscaler", surroundings: karpenter(), ..no_room() },
        Row {
            name: "a webhook on all pods without room, but with an autoscaler",
            webhook: Some(("Fail", "pods")),
            surroundings: karpenter(),
            verdict: "unsafe",
            ..no_room()
        },
        plain(),
        Row { name: "within --max-downtime", verdict: "safe", ..tolerated() },
        Row { name: "longer than --max-downtime", flags: &["--max-downtime=1s"], ..plain() },
        Row {
            name: "--accept NAME",
            flags: &["--accept=single-replica=it,failure-outage=app/it"],
            verdict: "safe",
            ..plain()
        },
        Row {
            name: "--accept another name",
            flags: &["--accept=single-replica=other,failure-outage=other"],
            ..plain()
        },
        Row {
            name: "the annotation",
            annotation: "single-replica,failure-outage",
            verdict: "safe",
            ..plain()
        },
        Row { name: "data in an emptyDir", template: with_data, ..tolerated() },
        Row {
            name: "a StatefulSet",
            kind: "StatefulSet",
            verdict: "safe",
            in_a_failure: stays_terminating,
            ..tolerated()
        },
        Row {
            name: "GPUStack's server",
            kind: "StatefulSet",
            template: server.clone(),
            in_a_failure: stays_terminating,
            ..tolerated()
        },
        Row { name: "a webhook that fails closed", ..hook() },
        Row {
            name: "a webhook that fails open",
            webhook: Some(("Ignore", "configmaps")),
            verdict: "safe",
            ..hook()
        },
        Row {
            name: "a webhook on all pods",
            webhook: Some(("Fail", "pods")),
            verdict: "unsafe",
            ..hook()
        },
        Row {
            name: "a webhook accepted by its Service",
            flags: &[TOLERATE, "--accept=webhook-unserved=app/service"],
            verdict: "safe",
            ..hook()
        },
        Row {
            name: "a webhook accepted by its configuration",
            flags: &[TOLERATE, "--accept=webhook-unserved=guard"],
            verdict: "safe",
            ..hook()
        },
        Row {
            name: "a webhook accepted by its workload's annotation",
            annotation: "webhook-unserved",
            verdict: "safe",
            ..hook()
        },
    ]
}

/// Returns a workload on `n2` that mounts a volume of the row's Service.
fn with_nfs_user(fields: Value) -> Value {
    let mut user = json!({"on": ["n2"], "mounts": ["files"], "startup": 20});
    json_patch::merge(&mut user, &fields);
    json!({"run": {"site/user": user}, "claims": {"site/files": {"nfs": {"server": "service.app.svc"}}}})
}

pub fn trials() -> Vec<Trial> {
    let trial = |row: Row| Trial::test(format!("grading/{}", row.name), move || row.check());
    rows().into_iter().map(trial).collect()
}

impl Row {
    fn objects(&self) -> Vec<Value> {
        let labels = json!({"app": "it"});
        let mut template =
            json!({"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main"}]}});
        json_patch::merge(&mut template, &self.template);
        let spec = json!({"replicas": 1, "selector": {"matchLabels": labels}, "template": template, "strategy": {"type": "Recreate"}});
        let owner = |kind: &str| json!([{"apiVersion": "apps/v1", "kind": kind, "name": "it", "controller": true}]);
        let is_deployment = self.kind == "Deployment";
        let since = |kind: &str, time: &str| json!({"type": kind, "status": "True", "lastTransitionTime": time});
        let mut pod = json!({"apiVersion": "v1", "kind": "Pod", "spec": template["spec"],
            "metadata": {"name": "it-0", "namespace": "app", "labels": template["metadata"]["labels"],
                "ownerReferences": owner(if is_deployment { "ReplicaSet" } else { self.kind })},
            "status": {"phase": "Running", "podIP": "10.0.0.1",
                "conditions": [since("PodScheduled", "2026-01-01T00:00:00Z"), since("Ready", "2026-01-01T00:00:20Z")]}});
        pod["spec"]["nodeName"] = json!("n1");
        let mut form = json!({"nodes": ["n1", "n2"], "namespaces": ["app", "other"]});
        json_patch::merge(&mut form, &self.surroundings);
        let form: ShortForm = serde_json::from_value(form).expect("the short form");
        let mut objects = form.objects_after(&[
            pod,
            json!({"apiVersion": "apps/v1", "kind": self.kind, "spec": spec,
                "metadata": {"name": "it", "namespace": "app", "annotations": {"gpustack-ha/accept": self.annotation}}}),
            json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "service", "namespace": "app"},
                "spec": {"selector": labels, "ports": [{"port": 443}]}}),
        ]);
        objects.extend(is_deployment.then(|| {
            json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "spec": spec,
            "metadata": {"name": "it", "namespace": "app", "ownerReferences": owner("Deployment")}})
        }));
        objects.extend(self.webhook.map(|(policy, resource)| json!({
            "apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "guard"},
            "webhooks": [{"name": "check.example.com", "failurePolicy": policy,
                "clientConfig": {"service": {"namespace": "app", "name": "service"}},
                "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "other"}},
                "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [resource]}]}]})));
        objects
    }

    fn check(&self) -> Result<(), Failed> {
        let input = Input::new(self.objects());
        let failure = self.in_a_failure.unwrap_or((self.verdict, "as for the others"));
        let mut problems = Vec::new();
        for (command, (expected, why)) in [
            (["drain-preflight", "n1"], (self.verdict, "")),
            (["rollout-preflight", "-napp"], (self.verdict, "")),
            (["node-failure", "n1"], failure),
        ] {
            let words = command.iter().chain(self.flags).chain(&["--complete"]);
            let answer = input.run_in_process(
                &Vec::from_iter(words.map(|it| (*it).to_owned())),
                Formats::JsonAndText,
            )?;
            if answer.verdict() != expected {
                problems.push(format!(
                    "{command:?} is not {expected} ({why}):\n{}{}",
                    answer.page, answer.errors
                ));
            }
        }
        fail_on_problems(problems)
    }
}
