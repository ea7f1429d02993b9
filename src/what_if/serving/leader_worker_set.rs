//! The rollout of a LeaderWorkerSet (kubernetes-sigs/lws 0.10.0:
//! `pkg/controllers/leaderworkerset_controller.go`, `pkg/utils/revision/revision_utils.go`).

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::catalog::models::{LEADER_WORKER_SET_INDEX, LEADER_WORKER_SET_NAME};
use crate::cluster::objects::from_json;
use crate::document::gap::Gap;
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};
use crate::simulation::rollout::{GroupSet, GroupUpdate, Part, Replaces, Rollout, Workload};

use super::{MAX_PODS, Reaction, Update, fields};

const REVISION_LABEL: &str = "leaderworkerset.sigs.k8s.io/template-revision-hash";

/// The fields of the spec whose change replaces all groups.
const REVISION_FIELDS: [&str; 2] = ["leaderWorkerTemplate", "networkConfig"];
const SIMULATED_FIELDS: [&str; 4] =
    ["leaderWorkerTemplate", "replicas", "rolloutStrategy", "startupPolicy"];
const SIMULATED_GROUP_FIELDS: [&str; 4] =
    ["leaderTemplate", "restartPolicy", "size", "workerTemplate"];

/// Returns the templates of the leader and of the workers.
fn templates(spec: &Value) -> [&Value; 2] {
    let group = &spec["leaderWorkerTemplate"];
    [
        group.get("leaderTemplate").filter(|it| !it.is_null()).unwrap_or(&group["workerTemplate"]),
        &group["workerTemplate"],
    ]
}

fn group_size(spec: &Value) -> i64 {
    spec["leaderWorkerTemplate"]["size"].as_i64().unwrap_or(1).max(1)
}

pub(super) fn predict(update: &Update<'_>) -> Option<Reaction> {
    let (old, new) = (&update.old["spec"], &update.new["spec"]);
    let changed = fields::changed(old, new);
    let [old_annotations, annotations] =
        [update.old, update.new].map(|it| &it["metadata"]["annotations"]);
    // The controller copies its own annotations into the template of the leaders.
    let mut annotated = fields::changed(old_annotations, annotations).into_iter();
    if let Some(name) = annotated.find(|name| name.starts_with("leaderworkerset.sigs.k8s.io/")) {
        return Some(Reaction::unsimulated(format!("the annotation {name}")));
    }
    if changed.is_empty() {
        return Some(Reaction::default());
    }

    let replaces_groups = changed.iter().any(|field| REVISION_FIELDS.contains(field));
    let leaders = WorkloadKey::new("StatefulSet", &update.id.namespace, &update.id.name);
    let before = workloads::desired_replicas(update.snapshot, &leaders)?;
    let before = old["replicas"].as_i64().map_or(before, |declared| declared.min(before));
    let replicas =
        new["replicas"].as_i64().unwrap_or(if old["replicas"].is_null() { before } else { 1 });
    // An apply keeps an omitted field that a patch has set, and removes one that it has set itself.
    let may_be_kept = |field: &&str| {
        new[*field].is_null() && !update.shows_removals && (*field != "replicas" || before != 1)
    };
    if let Some(field) = changed.iter().copied().find(may_be_kept) {
        return Some(Reaction::unsimulated(format!("spec.{field} by omitting it")));
    }
    if replicas < 1 {
        return Some(Reaction::unsimulated("its replicas to zero"));
    }
    let has_claims = !new["leaderWorkerTemplate"]["volumeClaimTemplates"].is_null();
    if has_claims || replicas.saturating_mul(group_size(new)) > MAX_PODS {
        return None;
    }

    let set = group_set(update, replicas)?;
    let pods = set.pods(update.snapshot);
    let active = pods.iter().filter(|pod| replica_set::is_active(pod));
    let revisions: BTreeSet<_> =
        active.map(|pod| pod.metadata.labels.get_str(REVISION_LABEL)).collect();
    if !replaces_groups
        && (revisions.len() > 1 || changed.contains(&"rolloutStrategy") && partition(old) > 0)
    {
        return Some(Reaction::unsimulated("a rollout that has not finished"));
    }

    let mut reaction = Reaction { unsimulated: unsimulated_field(old, new), ..Reaction::default() };
    if !replaces_groups && replicas <= before {
        return Some(reaction);
    }
    let mut names = annotations.as_object().into_iter().flat_map(|all| all.keys());
    if let Some(name) = names.find(|name| name.ends_with("exclusive-topology")) {
        let what = format!("where the new pods of {} fit", update.id.name);
        reaction.gap = Some(Gap::undecided(what, format!("{name} adds affinities")).decisive());
        return Some(reaction);
    }
    let previous = Workload::Groups(Box::new(GroupSet { replicas: before, ..set.clone() }));
    reaction.rollout = Some(Rollout {
        replaces: if replaces_groups { Replaces::All } else { Replaces::Nothing },
        ..Rollout::update(Some(previous), Workload::Groups(Box::new(set)))
    });
    Some(reaction)
}

fn partition(spec: &Value) -> i64 {
    spec["rolloutStrategy"]["rollingUpdateConfiguration"]["partition"].as_i64().unwrap_or(0)
}

fn unsimulated_field(old: &Value, new: &Value) -> Option<String> {
    let [old_group, new_group] = [old, new].map(|spec| &spec["leaderWorkerTemplate"]);
    if let Some(field) = fields::other_change(old, new, &SIMULATED_FIELDS) {
        return Some(format!("spec.{field}"));
    }
    if let Some(field) = fields::other_change(old_group, new_group, &SIMULATED_GROUP_FIELDS) {
        return Some(format!("spec.leaderWorkerTemplate.{field}"));
    }
    let mut pairs = templates(old).into_iter().zip(templates(new));
    pairs.find_map(|(old, new)| fields::unsimulated_in_template(old, new))
}

fn group_set(update: &Update<'_>, replicas: i64) -> Option<GroupSet> {
    let (old, new) = (&update.old["spec"], &update.new["spec"]);
    let ([old_leader, old_worker], [leader, worker]) = (templates(old), templates(new));
    let workers = usize::try_from(group_size(new) - 1).ok()?;
    let rolling = &new["rolloutStrategy"]["rollingUpdateConfiguration"];
    Some(GroupSet {
        kind: update.id.kind.as_str().into(),
        metadata: update.metadata(),
        selector: (LEADER_WORKER_SET_NAME, update.id.name.clone()),
        replicas,
        strategy: from_json(&json!({"rollingUpdate": rolling})).ok()?,
        update: GroupUpdate::ByIndex {
            waits_for_leader: new["startupPolicy"] == "LeaderReady",
            old_size: usize::try_from(group_size(old)).ok()?,
        },
        leader: Part {
            rollout: update.template_rollout(old_leader, leader)?,
            label: Some((LEADER_WORKER_SET_INDEX, "0".to_owned())),
            size: 1,
            least: 1,
        },
        workers: vec![Part {
            rollout: update.template_rollout(old_worker, worker)?,
            label: None,
            size: workers,
            least: workers,
        }],
    })
}
