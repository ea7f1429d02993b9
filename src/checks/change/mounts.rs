//! Reports the workloads whose new pods no longer find their data where the old ones had it.

use serde_json::Value;

use crate::document::codes::Code;
use crate::document::harm::HarmClass;
use crate::kubernetes::host_paths;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::references::pod_spec;
use super::{ChangeFacts, FieldReport, at_risk};

/// A mount of a claim, an NFS export or a directory of the node.
#[derive(Debug, PartialEq)]
struct DataMount<'a> {
    source: String,
    path: &'a str,
    sub_path: &'a str,
    is_writable: bool,
}

pub(super) fn check(facts: &ChangeFacts<'_>, report: &mut FieldReport) {
    for workload in facts.of_kinds(&["Deployment", "StatefulSet", "DaemonSet"]) {
        let Some((old, new)) = workload.pair() else { continue };
        let Some(change) = describe_lost_mount(old, new) else { continue };
        if !facts.has_ready_pod(&workload.key) {
            continue;
        }
        let message = format!("{} {change}", workload.key.name);
        let mut finding =
            at_risk(Code::ChangeNotSimulated, &workload.key, message, "keep the old mount")
                .with_consequence(
                    "its new pods may start without their data, or write into the container",
                );
        finding.harm.class = HarmClass::DataLoss;
        report.findings.insert(0, finding);
    }
}

fn describe_lost_mount(old: &Value, new: &Value) -> Option<String> {
    let kept = data_mounts(new);
    data_mounts(old).into_iter().find_map(|old| {
        let DataMount { source, path, .. } = &old;
        let same: Vec<_> =
            kept.iter().filter(|new| new.source == *source && new.finds_data_of(&old)).collect();
        if same.is_empty() {
            Some(format!("no longer mounts {source} at {path}"))
        } else if old.is_writable && same.iter().all(|new| !new.is_writable) {
            Some(format!("can no longer write to {source} at {path}"))
        } else {
            None
        }
    })
}

impl DataMount<'_> {
    /// Returns whether the files of another mount are at the same paths. They also are if a parent
    /// directory is mounted one level higher.
    fn finds_data_of(&self, other: &DataMount<'_>) -> bool {
        let below = |child: &'_ str, parent: &str| {
            child.strip_prefix(parent).map(|rest| rest.trim_matches('/').to_owned())
        };
        below(other.path, self.path)
            .is_some_and(|rest| below(other.sub_path, self.sub_path) == Some(rest))
    }
}

/// Returns the data mounts of the containers that keep running.
fn data_mounts(workload: &Value) -> Vec<DataMount<'_>> {
    let containers = array_items(&pod_spec(workload)["containers"]);
    let init = array_items(&pod_spec(workload)["initContainers"]).iter();
    let sidecars = init.filter(|container| container["restartPolicy"] == "Always");
    let mounts = containers.iter().chain(sidecars).flat_map(|container| {
        array_items(&container["volumeMounts"])
            .iter()
            .chain(array_items(&container["volumeDevices"]))
    });
    let data = mounts.filter_map(|mount| {
        let path = mount["mountPath"].as_str().or(mount["devicePath"].as_str())?;
        let sub_path = mount["subPath"].as_str().unwrap_or(str_or_empty(&mount["subPathExpr"]));
        Some(DataMount {
            source: source_of(workload, mount)?,
            path: path.trim_end_matches('/'),
            sub_path: sub_path.trim_matches('/'),
            is_writable: mount["readOnly"] != true,
        })
    });
    data.collect()
}

fn source_of(workload: &Value, mount: &Value) -> Option<String> {
    let volume = mount["name"].as_str()?;
    let templates = array_items(&workload["spec"]["volumeClaimTemplates"]);
    if templates.iter().any(|template| template["metadata"]["name"] == volume) {
        return Some(format!("its claim {volume}"));
    }
    let volume =
        array_items(&pod_spec(workload)["volumes"]).iter().find(|own| own["name"] == volume)?;
    if let Some(claim) = volume["persistentVolumeClaim"]["claimName"].as_str() {
        return Some(format!("claim {claim}"));
    }
    if let Some(path) = volume["hostPath"]["path"].as_str() {
        // An agent that only reads a directory keeps no data there.
        let is_data = mount["readOnly"] != true
            && host_paths::may_hold_data(path, str_or_empty(&volume["hostPath"]["type"]));
        return is_data.then(|| format!("hostPath {}", path.trim_end_matches('/')));
    }
    let export = &volume["nfs"];
    Some(format!("{}:{}", export["server"].as_str()?, str_or_empty(&export["path"])))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_mount_is_lost_unless_its_files_stay_at_their_paths() {
        let workload = |claim: &str, mut mount: Value| {
            mount["name"] = json!("data");
            let volumes = [json!({"name": "data", "persistentVolumeClaim": {"claimName": claim}})];
            json!({"spec": {"template": {"spec": {"volumes": volumes, "containers": [{"volumeMounts": [mount]}]}}}})
        };
        let old = workload("a", json!({"mountPath": "/srv/db", "subPath": "db"}));
        let lost = |claim, mount| describe_lost_mount(&old, &workload(claim, mount));

        assert_eq!(lost("a", json!({"mountPath": "/srv/"})), None);
        assert_eq!(
            lost("b", json!({"mountPath": "/srv"})).unwrap(),
            "no longer mounts claim a at /srv/db"
        );
        assert!(lost("a", json!({"mountPath": "/srv/db"})).is_some());
        assert!(
            lost("a", json!({"mountPath": "/srv", "readOnly": true}))
                .unwrap()
                .starts_with("can no longer write")
        );
    }
}
