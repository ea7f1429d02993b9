//! For each reason why no node takes a pod, all four commands name the same object and the same repair.
//!
//! `web` uses the only GPU of n1, and each row keeps it off n2. The audit sees a second, Pending replica.

use libtest_mimic::{Failed, Trial};
use serde_json::{Value, json};

use crate::fail_on_problems;
use crate::runner::{Formats, Input};
use crate::short_form::ShortForm;

const HOST: &str = "kubernetes.io/hostname";
const ZONE: &str = "topology.kubernetes.io/zone";

struct Row {
    name: &'static str,
    /// A merge patch of the cluster's short form.
    change: Value,
    object: &'static str,
    repair: &'static str,
}

fn rows() -> Vec<Row> {
    let with = |name, change, object, repair| Row { name, change, object, repair };
    let row = |name, node: Value, object, repair| {
        with(name, json!({"nodeFields": {"n2": {"object": node}}}), object, repair)
    };
    let web = |fields: Value| json!({"run": {"app/web": fields}});
    let other = |container: Value| json!({"run": {"app/other": {"on": ["n2"], "kind": "DaemonSet", "container": container, "spec": {"nodeSelector": {HOST: "n2"}}}}});
    let gpu = json!({"resources": {"limits": {"nvidia.com/gpu": "1"}}});
    let port = json!({"ports": [{"containerPort": 80, "hostPort": 80}]});
    let mut taken_port = other(port.clone());
    json_patch::merge(&mut taken_port, &web(json!({"container": port})));
    let apart = json!({"labelSelector": {"matchLabels": {"app": "other"}}, "topologyKey": HOST});
    let mut avoided = other(json!({}));
    let affinity =
        json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [apart]}});
    json_patch::merge(&mut avoided, &web(json!({"spec": {"affinity": affinity}})));
    let mut zonal = other(gpu.clone());
    let in_zone = json!({"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["a"]}]});
    let disk = json!({"nfs": {"server": "files"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [in_zone]}}});
    let [a, b] = ["a", "b"]
        .map(|zone| json!({"labels": {ZONE: zone}, "allocatable": {"nvidia.com/gpu": "1"}}));
    json_patch::merge(&mut zonal, &web(json!({"mounts": ["data"]})));
    json_patch::merge(
        &mut zonal,
        &json!({"claims": {"app/data": disk}, "nodeFields": {"n1": a, "n2": a, "n3": b}}),
    );
    let taint = |key: &str| json!({"taints": [{"key": key, "effect": "NoSchedule"}]});
    let gpus = |installed| json!({"capacity": {"nvidia.com/gpu": installed}, "allocatable": {"nvidia.com/gpu": "0"}});
    let down = json!({"conditions": [{"type": "Ready", "status": "Unknown"}]});
    let plugin = "repair the device plugin on n2";
    vec![
        row("unhealthy-device", json!({"status": gpus("1")}), "n2 offers 0 of its 1", plugin),
        row("stopped-plugin", json!({"status": gpus("0")}), "n2 offers no nvidia.com/gpu", plugin),
        row("taint", json!({"spec": taint("team")}), "taint team of n2", "tolerate that taint"),
        row(
            "pressure",
            json!({"spec": taint("node.kubernetes.io/disk-pressure")}),
            "n2",
            "end the DiskPressure of n2",
        ),
        row("cordon", json!({"spec": {"unschedulable": true}}), "n2", "uncordon n2"),
        row(
            "not-ready",
            json!({"spec": taint("node.kubernetes.io/unreachable"), "status": down}),
            "n2",
            "bring n2 back",
        ),
        with(
            "lost-label",
            web(json!({"spec": {"nodeSelector": {"pool": "gpu"}}})),
            "n1 no longer has the label pool=gpu",
            "restore that label on n1",
        ),
        with("no-other-device", json!({"nodeFields": {"n2": null}}), "nvidia.com/gpu", "a node"),
        with("room", other(gpu), "enough free nvidia.com/gpu", "a node"),
        with("room-at-volume", zonal, "its volume in zone a", "in zone a"),
        with("host-port", taken_port, "host port", "a node"),
        with("anti-affinity", avoided, "anti-affinity", "add a node"),
    ]
}

pub fn trials() -> impl Iterator<Item = Trial> {
    rows().into_iter().map(|row| Trial::test(format!("unplaced/{}", row.name), move || row.check()))
}

impl Row {
    fn cluster(&self, has_pending_pod: bool) -> Input {
        let gpu = json!({"nvidia.com/gpu": "1"});
        let mut web =
            json!({"on": ["n1"], "container": {"resources": {"requests": gpu, "limits": gpu}}});
        if has_pending_pod {
            let refused =
                json!({"type": "PodScheduled", "status": "False", "reason": "Unschedulable"});
            web["on"] = json!(["n1", "n1"]);
            web["each"] = json!([{}, {"spec": {"nodeName": null}, "status": {"phase": "Pending", "conditions": [refused]}}]);
        }
        let mut form = json!({"nodes": ["n1", "n2", "n3"], "run": {"app/web": web},
            "nodeFields": {"n1": {"allocatable": gpu}, "n2": {"allocatable": gpu}}});
        json_patch::merge(&mut form, &self.change);
        Input::new(serde_json::from_value::<ShortForm>(form).unwrap().objects_after(&[]))
    }

    fn check(&self) -> Result<(), Failed> {
        let mut problems = Vec::new();
        for line in [
            "audit",
            "drain-preflight n1",
            "node-failure n1",
            "rollout-preflight deployment/web -n app",
        ] {
            let arguments: Vec<String> =
                line.split(' ').chain(["--complete"]).map(str::to_owned).collect();
            let answer =
                self.cluster(line == "audit").run_in_process(&arguments, Formats::JsonAndText)?;
            let page = answer.page.split_whitespace().collect::<Vec<_>>().join(" ");
            let (why, to_do) = page.split_once("To do:").unwrap_or_default();
            if !why.contains(self.object) || !to_do.contains(self.repair) {
                problems.push(format!(
                    "{line} lacks `{}` or `{}`:\n{}",
                    self.object, self.repair, answer.page
                ));
            }
        }
        fail_on_problems(problems)
    }
}
