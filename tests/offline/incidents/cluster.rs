//! Builds the cluster of a cell: app/web with three replicas on three nodes, with the times and the
//! statuses that real controllers write.

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::{Cell, Kind, PodState, Scope};
use crate::short_form;

const NOW: &str = "2026-03-02T10:00:00Z";
const LONG_AGO: &str = "2026-02-20T10:00:00Z";
const NODES: [&str; 3] = ["n1", "n2", "n3"];

pub fn objects(cell: &Cell) -> Vec<Value> {
    let mut objects: Vec<Value> = NODES.iter().map(|name| cell.node(name)).collect();
    objects.extend(short_form::system_classes());
    objects.extend([
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "app"}}),
        json!({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "app"}}),
    ]);

    let pods = cell.pods();
    objects.push(cell.workload(&pods));
    if cell.kind == Kind::Deployment {
        objects.extend((1..=cell.newest_revision()).map(|revision| cell.replica_set(revision)));
    }
    if cell.has_budget {
        objects.push(budget(&pods));
    }
    objects.extend(pods);

    for extra in &cell.row.objects {
        objects.retain(|object| {
            object["kind"] != extra["kind"]
                || object["metadata"]["name"] != extra["metadata"]["name"]
        });
        objects.push(extra.clone());
    }
    objects
}

fn merged(mut object: Value, patch: &Value) -> Value {
    if !patch.is_null() {
        json_patch::merge(&mut object, patch);
    }
    object
}

fn condition(kind: &str, status: &str, since: &str) -> Value {
    json!({"type": kind, "status": status, "lastTransitionTime": since})
}

fn owned_by(kind: &str, name: &str) -> Value {
    json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "controller": true}])
}

fn count_ready(pods: &[Value]) -> usize {
    pods.iter().filter(|pod| pod["status"]["conditions"][1]["status"] == "True").count()
}

fn budget(pods: &[Value]) -> Value {
    let healthy = count_ready(pods);
    json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "web", "namespace": "app", "generation": 1},
        "spec": {"minAvailable": 2, "selector": {"matchLabels": {"app": "web"}}},
        "status": {"observedGeneration": 1, "expectedPods": pods.len(), "currentHealthy": healthy,
            "desiredHealthy": 2, "disruptionsAllowed": healthy.saturating_sub(2)}})
}

impl Cell {
    /// Returns when the state of the row began.
    fn since(&self) -> String {
        let now: Timestamp = NOW.parse().unwrap();
        (now - SignedDuration::from_mins(self.row.minutes)).to_string()
    }

    fn newest_revision(&self) -> u8 {
        if self.scope == Scope::New { 2 } else { 1 }
    }

    fn node(&self, name: &str) -> Value {
        let ready = json!({"type": "Ready", "status": "True", "lastHeartbeatTime": NOW});
        let times =
            json!({"metadata": {"creationTimestamp": LONG_AGO}, "status": {"conditions": [ready]}});
        merged(merged(short_form::node(name), &times), &self.row.nodes)
    }

    fn template(&self, revision: u8) -> Value {
        let container = json!({"name": "main", "image": format!("web:{revision}"),
            "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"httpGet": {"port": 8080}}});
        let mut spec = json!({"containers": [container]});
        if revision == self.newest_revision() {
            let mut needs = self.row.needs.clone();
            // A merge patch would replace the whole list.
            if let Some(fields) = needs.as_object_mut().and_then(|needs| needs.remove("container"))
            {
                spec["containers"][0] = merged(container, &fields);
            }
            spec = merged(spec, &needs);
        }
        json!({"metadata": {"labels": {"app": "web"}}, "spec": spec})
    }

    fn pods(&self) -> Vec<Value> {
        // Only a Deployment keeps all old pods while the first new one starts.
        let ready = match (self.scope, self.kind) {
            (Scope::All, _) => 0,
            (Scope::New, Kind::Deployment) => 3,
            (Scope::One | Scope::New, _) => 2,
        };
        let mut pods: Vec<Value> = (0..ready).map(|index| self.ready_pod(index, 1)).collect();
        if self.row.pods != PodState::Missing {
            pods.extend((ready..3.max(ready + 1)).map(|index| self.affected_pod(index)));
        }
        pods
    }

    fn ready_pod(&self, index: usize, revision: u8) -> Value {
        let (mut pod, hash) = (self.template(revision), format!("web-{revision}"));
        let node = NODES[index.min(2)];
        let (name, labels, owner) = match self.kind {
            Kind::Deployment => (
                format!("{hash}-{index}"),
                json!({"pod-template-hash": revision.to_string()}),
                owned_by("ReplicaSet", &hash),
            ),
            Kind::StatefulSet => (
                format!("web-{index}"),
                json!({"controller-revision-hash": hash}),
                owned_by("StatefulSet", "web"),
            ),
            Kind::DaemonSet => {
                let field = json!({"key": "metadata.name", "operator": "In", "values": [node]});
                let terms = json!({"nodeSelectorTerms": [{"matchFields": [field]}]});
                pod["spec"]["affinity"]["nodeAffinity"] =
                    json!({"requiredDuringSchedulingIgnoredDuringExecution": terms});
                (
                    format!("web-{node}"),
                    json!({"controller-revision-hash": hash, "pod-template-generation": revision.to_string()}),
                    owned_by("DaemonSet", "web"),
                )
            }
        };
        let fields = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": "app", "labels": labels, "ownerReferences": owner, "creationTimestamp": LONG_AGO},
            "spec": {"nodeName": node},
            "status": {"phase": "Running", "startTime": LONG_AGO,
                "conditions": [condition("PodScheduled", "True", LONG_AGO), condition("Ready", "True", LONG_AGO)],
                "containerStatuses": [{"name": "main", "ready": true, "state": {"running": {"startedAt": LONG_AGO}}}]}});
        merged(pod, &fields)
    }

    fn affected_pod(&self, index: usize) -> Value {
        let (mut pod, since) = (self.ready_pod(index, self.newest_revision()), self.since());
        pod["metadata"]["creationTimestamp"] = json!(since);
        pod["status"] = match self.row.pods {
            PodState::Unready | PodState::Terminating => {
                json!({"phase": "Running", "startTime": since,
                "conditions": [condition("PodScheduled", "True", &since), condition("Ready", "False", &since)],
                "containerStatuses": [{"name": "main", "ready": false, "state": {"running": {"startedAt": since}}}]})
            }
            PodState::Unschedulable => {
                let why = json!({"reason": "Unschedulable", "message": "0/3 nodes are available: 3 node(s) are haunted. preemption: none"});
                let refused = merged(condition("PodScheduled", "False", &since), &why);
                json!({"phase": "Pending", "conditions": [refused]})
            }
            PodState::Unscheduled | PodState::Missing => json!({"phase": "Pending"}),
        };
        match self.row.pods {
            PodState::Terminating => pod["metadata"]["deletionTimestamp"] = json!(since),
            PodState::Unschedulable | PodState::Unscheduled => {
                pod["spec"]["nodeName"] = Value::Null
            }
            PodState::Unready | PodState::Missing => {}
        }
        let patch = self.row.pod.to_string().replace("SINCE", &since);
        merged(pod, &serde_json::from_str(&patch).unwrap())
    }

    fn workload(&self, pods: &[Value]) -> Value {
        let (revision, ready) = (self.newest_revision(), count_ready(pods));
        let updated = if self.scope == Scope::New { pods.len() - ready } else { pods.len() };
        let mut spec = json!({"selector": {"matchLabels": {"app": "web"}}, "template": self.template(revision)});
        let counts =
            json!({"replicas": pods.len(), "readyReplicas": ready, "updatedReplicas": updated});
        let status = match self.kind {
            Kind::Deployment => merged(
                counts,
                &json!({"availableReplicas": ready, "conditions": self.deployment_conditions()}),
            ),
            Kind::StatefulSet => merged(
                counts,
                &json!({"currentRevision": "web-1", "updateRevision": format!("web-{revision}")}),
            ),
            Kind::DaemonSet => {
                json!({"desiredNumberScheduled": 3, "currentNumberScheduled": pods.len(),
                "numberReady": ready, "updatedNumberScheduled": updated})
            }
        };
        if self.kind != Kind::DaemonSet {
            spec["replicas"] = json!(3);
        }
        if self.kind == Kind::StatefulSet {
            spec["updateStrategy"] =
                json!({"type": "RollingUpdate", "rollingUpdate": {"partition": 0}});
        }
        let created = if self.scope == Scope::All { self.since() } else { LONG_AGO.to_owned() };
        json!({"apiVersion": "apps/v1", "kind": format!("{:?}", self.kind), "spec": spec,
            "metadata": {"name": "web", "namespace": "app", "generation": revision, "creationTimestamp": created},
            "status": merged(status, &json!({"observedGeneration": revision}))})
    }

    fn deployment_conditions(&self) -> Value {
        let since = self.since();
        let available = match self.scope {
            Scope::New => condition("Available", "True", LONG_AGO),
            Scope::One | Scope::All => condition("Available", "False", &since),
        };
        let progressing = match self.scope {
            Scope::One => condition("Progressing", "True", LONG_AGO),
            _ if self.row.minutes < 10 => merged(
                condition("Progressing", "True", LONG_AGO),
                &json!({"lastUpdateTime": since}),
            ),
            _ => merged(
                condition("Progressing", "False", &since),
                &json!({"reason": "ProgressDeadlineExceeded"}),
            ),
        };
        json!([available, progressing])
    }

    fn replica_set(&self, revision: u8) -> Value {
        let labels = json!({"metadata": {"labels": {"pod-template-hash": revision.to_string()}}});
        let mut conditions = Vec::new();
        if let Some(message) = &self.row.rejection
            && revision == self.newest_revision()
        {
            let why = json!({"reason": "FailedCreate", "message": message});
            conditions.push(merged(condition("ReplicaFailure", "True", &self.since()), &why));
        }
        json!({"apiVersion": "apps/v1", "kind": "ReplicaSet",
            "metadata": {"name": format!("web-{revision}"), "namespace": "app", "ownerReferences": owned_by("Deployment", "web")},
            "spec": {"replicas": if revision == 1 { 3 } else { 1 }, "template": merged(self.template(revision), &labels)},
            "status": {"conditions": conditions}})
    }
}
