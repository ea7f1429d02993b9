//! The default upgrade of a RayService (ray-project/kuberay 1.7.0:
//! `ray-operator/controllers/ray/rayservice_controller.go`, shouldPrepareNewCluster).

use std::collections::BTreeSet;

use serde_json::Value;

use crate::cluster::objects::{DeploymentStrategy, Pod};
use crate::cluster::snapshot::{Assumption, AssumptionBasis};
use crate::kubernetes::workloads::replica_set;
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::simulation::rollout::{GroupSet, GroupUpdate, Part, Rollout, Workload};

use super::{MAX_PODS, Reaction, Update, fields};

const CLUSTER_LABEL: &str = "ray.io/cluster";
const GROUP_LABEL: &str = "ray.io/group";

/// The fields of a worker group that KubeRay does not pass on to a running cluster.
const IGNORED_FIELDS: [&str; 4] = ["maxReplicas", "minReplicas", "replicas", "scaleStrategy"];

/// The length of the random end of a RayCluster's name.
const SUFFIX_LENGTH: usize = 5;

pub(super) fn predict(update: &Update<'_>) -> Option<Reaction> {
    let (old, new) = (&update.old["spec"], &update.new["spec"]);
    let (old_config, new_config) =
        (without_ignored(&old["rayClusterConfig"]), without_ignored(&new["rayClusterConfig"]));
    if !fields::differ(&old_config, &new_config) {
        // Ray itself applies a new `serveConfigV2`, and may need other pods for it.
        let field = fields::other_change(old, new, &["rayClusterConfig", "upgradeStrategy"]);
        return Some(Reaction {
            unsimulated: field.map(|field| format!("spec.{field}")),
            ..Reaction::default()
        });
    }
    if !fields::differ(&old_config, &without_appended_groups(&new_config, &old_config)) {
        return Some(Reaction::unsimulated("its worker groups in place"));
    }
    let strategy =
        if new["upgradeStrategy"].is_null() && !update.shows_removals { old } else { new };
    let strategy = strategy["upgradeStrategy"]["type"].as_str().unwrap_or("NewCluster");
    if strategy != "NewCluster" {
        return Some(Reaction::unsimulated(format!(
            "its cluster under upgradeStrategy {strategy}"
        )));
    }

    let set = Workload::Groups(Box::new(group_set(update)?));
    Some(Reaction {
        rollout: Some(Rollout::update(Some(set.clone()), set)),
        unsimulated: unsimulated_field(old, new),
        assumption: Some(Assumption {
            what: format!("KubeRay starts a second cluster for {}", update.id.name),
            why: "that is its default, unless the operator has ENABLE_ZERO_DOWNTIME=false"
                .to_owned(),
            basis: AssumptionBasis::Unknowable,
        }),
        ..Reaction::default()
    })
}

fn without_ignored(config: &Value) -> Value {
    let mut config = config.clone();
    let groups = config.get_mut("workerGroupSpecs").and_then(Value::as_array_mut);
    for group in groups.into_iter().flatten().filter_map(Value::as_object_mut) {
        group.retain(|field, _| !IGNORED_FIELDS.contains(&field.as_str()));
    }
    config
}

fn without_appended_groups(config: &Value, old: &Value) -> Value {
    let mut config = config.clone();
    if let Some(groups) = config.get_mut("workerGroupSpecs").and_then(Value::as_array_mut) {
        groups.truncate(array_items(&old["workerGroupSpecs"]).len());
    }
    config
}

/// Returns the template of the old worker group with the name of `group`, or null.
fn old_template<'v>(old: &'v Value, group: &Value) -> &'v Value {
    let mut groups = array_items(&old["rayClusterConfig"]["workerGroupSpecs"]).iter();
    groups
        .find(|old| old["groupName"] == group["groupName"])
        .map_or(&Value::Null, |old| &old["template"])
}

fn unsimulated_field(old: &Value, new: &Value) -> Option<String> {
    if let Some(field) =
        fields::other_change(old, new, &["rayClusterConfig", "serveConfigV2", "upgradeStrategy"])
    {
        return Some(format!("spec.{field}"));
    }
    let [old_head, head] =
        [old, new].map(|spec| &spec["rayClusterConfig"]["headGroupSpec"]["template"]);
    let groups = array_items(&new["rayClusterConfig"]["workerGroupSpecs"]).iter();
    let workers = groups.map(|group| (old_template(old, group), &group["template"]));
    let mut templates = std::iter::once((old_head, head)).chain(workers);
    templates.find_map(|(old, new)| fields::unsimulated_in_template(old, new))
}

/// Returns the pods of the only cluster of the service, or `None` during an upgrade.
fn running_cluster<'a>(update: &Update<'a>) -> Option<(&'a str, Vec<&'a Pod>)> {
    let is_own = |cluster: &&str| {
        let suffix = cluster.strip_prefix(&update.id.name).and_then(|rest| rest.strip_prefix('-'));
        suffix.is_some_and(|suffix| suffix.trim_start_matches("raycluster-").len() == SUFFIX_LENGTH)
    };
    let cluster_of = |pod: &'a Pod| pod.metadata.labels.get_str(CLUSTER_LABEL).filter(is_own);
    let pods = update.snapshot.pods.loaded_in_namespace(&update.id.namespace).iter();
    let pods: Vec<&Pod> =
        pods.filter(|pod| replica_set::is_active(pod) && cluster_of(pod).is_some()).collect();
    let clusters: BTreeSet<&str> = pods.iter().filter_map(|pod| cluster_of(pod)).collect();
    if clusters.len() != 1 {
        return None;
    }
    Some((clusters.first()?, pods))
}

fn group_set(update: &Update<'_>) -> Option<GroupSet> {
    let (cluster, pods) = running_cluster(update)?;
    let (old, config) = (&update.old["spec"], &update.new["spec"]["rayClusterConfig"]);
    let mut workers = Vec::new();
    for group in
        array_items(&config["workerGroupSpecs"]).iter().filter(|group| group["suspend"] != true)
    {
        let name = str_or_empty(&group["groupName"]);
        let number = |field: &str, default| group[field].as_i64().unwrap_or(default);
        let replicas = number("replicas", 0)
            .max(number("minReplicas", 0))
            .min(number("maxReplicas", i64::MAX));
        let hosts = number("numOfHosts", 1);
        let mut size =
            usize::try_from(Some(replicas.checked_mul(hosts)?).filter(|pods| *pods <= MAX_PODS)?)
                .ok()?;
        // The applications make the new cluster grow as they did the old one.
        if config["enableInTreeAutoscaling"] == true {
            size = size.max(
                pods.iter()
                    .filter(|pod| pod.metadata.labels.get_str(GROUP_LABEL) == Some(name))
                    .count(),
            );
        }
        workers.push(Part {
            rollout: update.template_rollout(old_template(old, group), &group["template"])?,
            label: Some((GROUP_LABEL, name.to_owned())),
            size,
            least: size.min(usize::try_from(hosts).ok()?),
        });
    }
    let old_head = &old["rayClusterConfig"]["headGroupSpec"]["template"];
    Some(GroupSet {
        kind: update.id.kind.as_str().into(),
        metadata: update.metadata(),
        selector: (CLUSTER_LABEL, cluster.to_owned()),
        replicas: 1,
        strategy: DeploymentStrategy::default(),
        update: GroupUpdate::SecondCluster,
        leader: Part {
            rollout: update.template_rollout(old_head, &config["headGroupSpec"]["template"])?,
            label: Some(("ray.io/node-type", "head".to_owned())),
            size: 1,
            least: 1,
        },
        workers,
    })
}
