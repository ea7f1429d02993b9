//! The commands of a way: what changes the cluster, and what puts it back after the work.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::checks;
use crate::checks::drain::preflight::Request;
use crate::cluster::objects::{HorizontalPodAutoscaler, PodDisruptionBudget, Toleration};
use crate::cluster::snapshot::Snapshot;
use crate::document::kubectl::Kubectl;
use crate::document::preflight::{ServedKind, Until};
use crate::kubernetes::eviction;
use crate::simulation::before::Before;
use crate::text::harmless;

use super::altered::cordoned_together;
use super::change::{Change, Name};
use super::search::Judged;
use super::{replicas, tolerations};

/// Selects no pod, as none has this label.
const NO_POD: &str = "gpustack-ha/no-pod";

/// Makes the disruption controller count a budget anew.
const COUNTED: &str = "gpustack-ha/recount";

/// What is typed before the drain, and after the work on the nodes.
#[derive(Debug, Default)]
pub struct Commands {
    /// Before the drain.
    pub before: Vec<String>,
    /// After the work.
    pub after: Vec<String>,
}

/// Workloads of a namespace that are to have the same number of replicas.
type Replicas = BTreeMap<(String, i64), Vec<String>>;

struct Writer<'a> {
    kubectl: &'a Kubectl,
    snapshot: &'a Snapshot,
    judged: &'a Judged,
}

/// The commands for these changes.
pub fn commands(
    request: &Request,
    snapshot: &Snapshot,
    changes: &[Change],
    judged: &Judged,
) -> Commands {
    let Request { kubectl, nodes, .. } = request;
    let writer = Writer { kubectl, snapshot, judged };
    let mut commands = Commands::default();
    if !cordoned_together(request, changes).is_empty() {
        if changes.iter().any(Change::moves_pods) {
            commands.before.push(writer.on_nodes("cordon", nodes));
        }
        commands.after.push(writer.on_nodes("uncordon", nodes));
    }
    if changes.contains(&Change::LeaveModels) {
        // A name from a file may hold a line break, which would end the comment.
        let nodes = harmless(&nodes.join(", "), false).into_owned();
        commands.before.push(format!(
            "# in GPUStack: put {nodes} into maintenance mode (Workers, Enter Maintenance Mode)"
        ));
        commands.after.push(format!("# in GPUStack: end the maintenance mode of {nodes}"));
    }
    writer.nodes(changes, &mut commands);
    // Budgets do not need what moved, and must not stay changed if that never gets Ready.
    let budgets = writer.budgets(changes);
    commands.after.extend(budgets.after);
    if changes.iter().any(Change::asks_webhooks) {
        commands.after.extend(writer.webhooks());
    }
    writer.jobs(changes, &mut commands);
    writer.tolerations(changes, &mut commands);
    writer.scale(changes, &mut commands);
    commands.before.extend(budgets.before);
    commands.before.extend(judged.first_drain.clone());
    commands
}

impl Writer<'_> {
    fn on_nodes(&self, verb: &str, nodes: &[String]) -> String {
        self.kubectl.line(std::iter::once(verb).chain(nodes.iter().map(String::as_str)))
    }

    fn patch(&self, kind: &str, (namespace, name): &Name, change: &str) -> String {
        self.kubectl.line(["patch", kind, name, "-n", namespace, "--type=merge", "-p", change])
    }

    fn nodes(&self, changes: &[Change], commands: &mut Commands) {
        for change in changes {
            if let Change::Uncordon(node) = change {
                commands.before.push(self.kubectl.line(["uncordon", node]));
                commands.after.push(self.kubectl.line(["cordon", node]));
            }
        }
    }

    /// What puts a workload or a Job back calls webhooks: waits for a Ready pod of those that the
    /// drain took down.
    fn webhooks(&self) -> Vec<String> {
        let rows = self.judged.document.unserved.iter();
        let down =
            rows.filter(|row| row.what == ServedKind::Webhook && row.until != Until::Already);
        let namespaces: BTreeSet<&str> =
            down.filter_map(|row| Some(row.service.as_ref()?.split_once('/')?.0)).collect();
        let losses = self.judged.document.losses.iter();
        let gone = losses.filter(|loss| {
            loss.kind == "Deployment"
                && (loss.lowest == 0 || loss.after.least == 0)
                && loss.after_uncordon.most > 0
                && namespaces.contains(loss.namespace.as_str())
        });
        gone.map(|loss| {
            let name = format!("deployment/{}", loss.name);
            // The field is there only while a pod is Ready.
            let ready = "--for=jsonpath={.status.readyReplicas}";
            self.kubectl.line(["wait", &name, "-n", &loss.namespace, ready, "--timeout=10m"])
        })
        .collect()
    }

    fn jobs(&self, changes: &[Change], commands: &mut Commands) {
        let suspend = |on: bool| json!({"spec": {"suspend": on}}).to_string();
        for change in changes {
            if let Change::Suspend(job) = change {
                commands.before.push(self.patch("job", job, &suspend(true)));
                commands.after.push(self.patch("job", job, &suspend(false)));
            }
        }
    }

    /// Rollouts, whose new pods do not come back to the nodes.
    fn tolerations(&self, changes: &[Change], commands: &mut Commands) {
        let before = Before::new(self.snapshot);
        for change in changes {
            let Change::KeepOff(workload) = change else { continue };
            let Some((old, new)) = tolerations::without_cordon(&before, workload) else { continue };
            let (namespace, name) = (&workload.namespace, &workload.name);
            let patch = |list: &[Toleration]| {
                let name = (namespace.clone(), name.clone());
                self.patch("deployment", &name, &tolerations::patch(list).to_string())
            };
            let rollout =
                ["rollout", "status", &workload.reference(), "-n", namespace, "--timeout=10m"];
            commands.before.extend([patch(&new), self.kubectl.line(rollout)]);
            commands.after.push(patch(&old));
        }
    }

    fn scale(&self, changes: &[Change], commands: &mut Commands) {
        let (mut more, mut as_before) = (Replicas::new(), Replicas::new());
        let mut ready = Replicas::new();
        commands.after.extend(self.whole_sets(changes));
        for change in changes {
            let Change::Scale(workload, added) = change else { continue };
            let desired = replicas::desired(self.snapshot, workload).unwrap_or(1);
            if let Some(scaler) = checks::autoscaler(self.snapshot, workload) {
                self.autoscaler(scaler, desired + added, commands);
            }
            if checks::autoscaler(self.snapshot, workload).is_none() {
                for (group, number) in [(&mut more, desired + added), (&mut as_before, desired)] {
                    let key = (workload.namespace.clone(), number);
                    let scaled = replicas::scaled_through(self.snapshot, workload);
                    group
                        .entry(key)
                        .or_default()
                        .push(scaled.as_ref().unwrap_or(workload).reference());
                }
            }
        }
        let kinds = ["Deployment", "StatefulSet", "ReplicaSet", "ReplicationController"];
        let gaining = self.judged.ready.iter();
        for (workload, number) in gaining.filter(|(key, _)| kinds.contains(&key.kind.as_str())) {
            let key = (workload.namespace.clone(), *number);
            ready.entry(key).or_default().push(workload.reference());
        }
        let scale = |((namespace, number), names): ((String, i64), Vec<String>)| {
            let replicas = format!("--replicas={number}");
            let words = names.iter().map(String::as_str);
            let words = std::iter::once("scale").chain(words);
            self.kubectl.line(words.chain(["-n", &namespace, &replicas]))
        };
        commands.before.extend(more.into_iter().map(scale));
        commands.before.extend(ready.into_iter().map(|ready| self.wait(ready)));
        commands.after.extend(as_before.into_iter().map(scale));
    }

    /// Waits until all replicas of the StatefulSets are Ready that are scaled down afterwards: they give
    /// up their highest ordinal, even if no other pod is Ready.
    fn whole_sets(&self, changes: &[Change]) -> Vec<String> {
        let mut whole = Replicas::new();
        for (workload, number) in &self.judged.ready {
            let scaled =
                |change: &Change| change.scaled_set().is_some_and(|(set, _)| set == workload);
            let mut losses = self.judged.document.losses.iter();
            let never = losses.any(|loss| loss.of(workload) && loss.after_uncordon.least < *number);
            if changes.iter().any(scaled) && !never {
                let key = (workload.namespace.clone(), *number);
                whole.entry(key).or_default().push(workload.reference());
            }
        }
        whole.into_iter().map(|ready| self.wait(ready)).collect()
    }

    fn wait(&self, ((namespace, number), names): ((String, i64), Vec<String>)) -> String {
        // Not for `Available`: a rollout may stand still for other reasons.
        let until = format!("--for=jsonpath={{.status.readyReplicas}}={number}");
        let words = std::iter::once("wait").chain(names.iter().map(String::as_str));
        self.kubectl.line(words.chain(["-n", &namespace, &until, "--timeout=10m"]))
    }

    /// What a workload's autoscaler sets is set by its bounds.
    fn autoscaler(&self, scaler: &HorizontalPodAutoscaler, replicas: i64, commands: &mut Commands) {
        let (meta, spec) = (&scaler.metadata, &scaler.spec);
        let name = (meta.namespace.to_string(), meta.name.clone());
        let bounds = |least: Option<i64>, most: i64| {
            json!({"spec": {"minReplicas": least, "maxReplicas": most}}).to_string()
        };
        let more = bounds(Some(replicas), spec.max_replicas.max(replicas));
        commands.before.push(self.patch("hpa", &name, &more));
        let as_before = bounds(spec.min_replicas, spec.max_replicas);
        commands.after.push(self.patch("hpa", &name, &as_before));
    }

    fn budgets(&self, changes: &[Change]) -> Commands {
        let mut commands = Commands::default();
        for change in changes {
            let Some(budget) = change.budget() else { continue };
            let Some(old) = self.snapshot.budgets.find(&budget.0, &budget.1) else { continue };
            let (new, back) = self.budget_patches(change, budget, old);
            commands.before.push(self.patch("pdb", budget, &new));
            commands.after.push(self.patch("pdb", budget, &back));
        }
        for (namespace, name) in self.neglected(changes) {
            let annotate =
                |word: &str| self.kubectl.line(["annotate", "pdb", &name, "-n", &namespace, word]);
            commands.before.push(annotate(&format!("{COUNTED}=")));
            commands.after.push(annotate(&format!("{COUNTED}-")));
        }
        commands
    }

    /// The change of a budget, and what takes it back.
    fn budget_patches(
        &self,
        change: &Change,
        (namespace, name): &Name,
        old: &PodDisruptionBudget,
    ) -> (String, String) {
        let (new, back) = match change {
            Change::EvictUnready(_) => (
                json!({"unhealthyPodEvictionPolicy": "AlwaysAllow"}),
                json!({"unhealthyPodEvictionPolicy": old.spec.unhealthy_pod_eviction_policy}),
            ),
            Change::Deselect(_) => (
                json!({"selector": {"matchLabels": {NO_POD: ""}}}),
                json!({"selector": {"matchLabels": {NO_POD: null}}}),
            ),
            _ => {
                let is_it = |new: &&PodDisruptionBudget| {
                    *new.metadata.namespace == **namespace && new.metadata.name == *name
                };
                let new = self.judged.budgets.iter().find(is_it).map(|new| &new.spec);
                let least = new.and_then(|new| new.min_available.clone());
                (
                    json!({"minAvailable": least, "maxUnavailable": null}),
                    json!({"minAvailable": old.spec.min_available,
                        "maxUnavailable": old.spec.max_unavailable}),
                )
            }
        };
        (json!({"spec": new}).to_string(), json!({"spec": back}).to_string())
    }

    /// Budgets that share pods with one that no longer selects any: the disruption controller
    /// brings only one of several over a pod up to date
    /// (`pkg/controller/disruption/disruption.go`, `getPdbForPod`).
    fn neglected(&self, changes: &[Change]) -> BTreeSet<Name> {
        let changed: BTreeSet<&Name> = changes.iter().filter_map(Change::budget).collect();
        let mut neglected = BTreeSet::new();
        for change in changes {
            let Change::Deselect((namespace, name)) = change else { continue };
            let Some(off) = self.snapshot.budgets.find(namespace, name) else { continue };
            for other in self.snapshot.budgets.seen_in(namespace) {
                let other_name = (namespace.clone(), other.metadata.name.clone());
                let both = |pod| eviction::selects(off, pod) && eviction::selects(other, pod);
                if !changed.contains(&other_name) && self.snapshot.pods.seen_in(namespace).any(both)
                {
                    neglected.insert(other_name);
                }
            }
        }
        neglected
    }
}
