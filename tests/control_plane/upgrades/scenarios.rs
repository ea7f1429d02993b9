//! Upgrades that need more than one derived change, each with the finding that it must get.

use serde_json::{Value, json};

use super::derive::{Upgrade, named};

/// An upgrade, and a part of its prediction with Helm 3 and with Helm 4. An empty one means `safe`.
pub type Scenario = (Upgrade, [&'static str; 2]);

const REJECTED: &str = "rollout-rejected: the API server rejects";

fn merge(objects: &mut [Value], name: &str, patch: Value) {
    json_patch::merge(named(objects, name), &patch);
}

/// Returns an upgrade in which both versions have `patch`.
fn from(title: &str, name: &str, patch: Value) -> Upgrade {
    let mut upgrade = Upgrade::unchanged(title);
    merge(&mut upgrade.before, name, patch);
    upgrade.after.clone_from(&upgrade.before);
    upgrade
}

fn to(mut upgrade: Upgrade, name: &str, patch: Value) -> Upgrade {
    merge(&mut upgrade.after, name, patch);
    upgrade
}

fn with_new_field(title: &str, color: Value) -> Upgrade {
    let mut upgrade = to(Upgrade::unchanged(title), "gadget", json!({"spec": {"color": color}}));
    let schema =
        &mut named(&mut upgrade.after, "widgets.NS.example.com")["spec"]["versions"][0]["schema"];
    schema["openAPIV3Schema"]["properties"]["spec"]["properties"]["color"] =
        json!({"type": "string"});
    upgrade
}

fn with_new_object(title: &str, object: Value) -> Upgrade {
    let mut upgrade = Upgrade::unchanged(title);
    upgrade.after.retain(|it| it["metadata"]["name"] != "migrate");
    upgrade.after.push(object);
    upgrade
}

pub fn all() -> Vec<Scenario> {
    let widget = json!({"apiVersion": "NS.example.com/v1", "kind": "Widget", "metadata": {"name": "new"}, "spec": {"tuning": null}});
    let misspelled =
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "new"}, "date": {}});
    let left_over = json!({"helm.sh/hook": "post-install,pre-upgrade", "helm.sh/hook-delete-policy": "hook-failed"});
    let slow = json!({"spec": {"template": {"metadata": {"annotations": {"test.gpustack-ha/start-delay": "6"}}}}});
    // The slow start makes the outage long enough to be seen on a busy machine.
    let mut recreate = json!({"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}});
    json_patch::merge(&mut recreate, &slow);
    let mut rng = fastrand::Rng::with_seed(1);
    let noise = String::from_iter((0..700_000).map(|_| rng.alphanumeric().to_ascii_lowercase()));
    let mut without_secret =
        Upgrade::unchanged("a Secret that the new pods need is dropped").with_new_image();
    without_secret.after.retain(|it| it["kind"] != "Secret");
    let mut renamed = Upgrade::unchanged("a StatefulSet with claims is renamed");
    named(&mut renamed.after, "db")["metadata"]["name"] = json!("db2");
    let large = |upgrade, name| to(upgrade, name, json!({"data": {"a": noise.clone()}}));
    vec![
        (with_new_field("a definition and its resource get a field", json!("red")), [""; 2]),
        (
            with_new_field("the resource does not fit the new definition", json!(1)),
            ["rollout-rejected"; 2],
        ),
        (with_new_object("a new resource has a null", widget), ["", REJECTED]),
        (with_new_object("a new object has an unknown field", misspelled), ["", REJECTED]),
        (
            to(
                from("an immutable Secret changes", "login", json!({"immutable": true})),
                "login",
                json!({"stringData": {"a": "b"}}),
            ),
            [REJECTED; 2],
        ),
        (
            from("a hook is left over", "migrate", json!({"metadata": {"annotations": left_over}})),
            [REJECTED, ""],
        ),
        (renamed, ["empty"; 2]),
        (without_secret, ["the rollout of web stalls"; 2]),
        (
            from("pods start slowly", "web", slow)
                .with_new_image()
                .with_flags("--atomic --timeout=3s"),
            ["Helm gives up"; 2],
        ),
        (
            to(
                from("a resource needs a webhook that restarts", "web", recreate).with_new_image(),
                "gadget",
                json!({"spec": {"size": 2}}),
            ),
            ["needs webhook"; 2],
        ),
        (
            large(
                with_new_object(
                    "the release is too large",
                    json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "new"}, "data": {"b": String::from_iter(noise.chars().rev())}}),
                ),
                "settings",
            ),
            ["1 MiB"; 2],
        ),
    ]
}

/// Returns the upgrades that Helm accepts, and that do harm through one field. They do not depend on
/// the version of Helm, so each runs half of them.
pub fn changed_fields(is_helm4: bool) -> Vec<Scenario> {
    let change = |title, name, patch| to(Upgrade::unchanged(title), name, patch);
    let pod = |spec: Value| json!({"spec": {"template": {"spec": spec}}});
    let mut forgotten = change("the values are forgotten", "db", json!({"spec": {"replicas": 1}}));
    forgotten.install_flags = vec!["--set=members=2".to_owned()];
    forgotten.flags.push("--set=tag=2".to_owned());
    let cluster_ip = json!({"spec": {"type": "ClusterIP", "loadBalancerSourceRanges": null}});
    let mut pending =
        Upgrade::unchanged("a load balancer has no address").with_flags("--wait --timeout=4s");
    for objects in [&mut pending.before, &mut pending.after] {
        named(objects, "public")["metadata"]["name"] = json!("pending");
    }
    let all = [
        (forgotten, "drops \"members\""),
        (
            change("a new password", "login", json!({"stringData": {"password": "new"}})),
            "secret-changes",
        ),
        (
            change("a Service is no longer exposed", "public", cluster_ip),
            "loses its outside address",
        ),
        (
            change("Pod Security refuses the pods", "agent", pod(json!({"hostPID": true}))),
            "violates PodSecurity",
        ),
        (pending, "has no address"),
    ];
    let own = all.into_iter().skip(usize::from(is_helm4)).step_by(2);
    own.map(|(upgrade, finding)| (upgrade, [finding; 2])).collect()
}

/// Returns the scenarios that move a release from the client to the server, which only Helm 4 does.
pub fn migrations() -> Vec<Scenario> {
    let moved = |title| Upgrade {
        install_flags: vec!["--server-side=false".to_owned()],
        ..Upgrade::unchanged(title).with_new_image().with_flags("--server-side=true")
    };
    let mut scaled = moved("a release that was scaled by hand moves to the server");
    let patch = json!([{"op": "replace", "path": "/spec/replicas", "value": 3}]);
    scaled.edit = Some((named(&mut scaled.before, "web").clone(), patch));
    vec![(moved("a release moves to the server"), [""; 2]), (scaled, ["conflict"; 2])]
}
