//! Checks what holds for every Helm command: its flags are known, it writes nothing, and it leaks
//! no value.

use std::fs;

use gpustack_ha::what_if::HELM_FLAGS;
use serde_json::{Value, json};

use crate::api::str_at;

use super::derive::{SKIP_OPENAPI, Upgrade, chart, named};
use super::release::Site;

/// Compares the table of flags with the output of `helm upgrade --help`.
pub fn check_flags(help: &str) -> Vec<String> {
    let rows = help
        .lines()
        .skip_while(|it| *it != "Flags:")
        .map(str::trim)
        .filter(|it| it.starts_with('-'));
    let rows = Vec::from_iter(rows.filter_map(|it| it.split("  ").next()));
    assert!(rows.len() > 50, "{help}");
    let is_listed = |row: &&str| {
        let (short, rest) =
            row.split_once(", ").map_or((None, *row), |(it, rest)| (it.chars().nth(1), rest));
        let (name, value) = rest.split_once(' ').unwrap_or((rest, ""));
        let takes_value = !value.is_empty() && !value.contains("[=");
        HELM_FLAGS
            .iter()
            .any(|it| (it.name, it.short, it.takes_value) == (&name[2..], short, takes_value))
    };
    rows.into_iter()
        .filter(|it| !is_listed(it))
        .map(|it| format!("the table of flags lacks `{it}`"))
        .collect()
}

/// Checks that a first install of a chart with `crds/` is answered, and that Helm can install it.
pub fn check_first_install(site: &Site) -> Option<String> {
    let (release, mut objects) = (site.release("first"), chart());
    release
        .write_manifests("crds/all.yaml", &[named(&mut objects, "widgets.NS.example.com").clone()]);
    release.write_templates(&[
        named(&mut objects, "gadget").clone(),
        named(&mut objects, "settings").clone(),
    ]);
    let flags = ["--install", "--create-namespace"].map(str::to_owned);
    let predicted = release.predict(&["--with", &release.command(&flags)]);
    let is_right = predicted.verdict == "unknown" && predicted.reasons.contains("definitions");
    (!is_right || !release.upgrade(&flags).status.success()).then(|| {
        format!("a first install with crds/ is {}: {}", predicted.verdict, predicted.reasons)
    })
}

/// A policy whose message quotes the value that it denies.
fn quoting_policy() -> [Value; 2] {
    let rule = json!({"apiGroups": [""], "apiVersions": ["v1"], "operations": ["UPDATE"], "resources": ["configmaps"]});
    let validation = json!({"expression": "!has(object.data.token)", "messageExpression": "'no token like ' + object.data.token"});
    [
        ("ValidatingAdmissionPolicy", json!({"matchConstraints": {"resourceRules": [rule]}, "validations": [validation]})),
        ("ValidatingAdmissionPolicyBinding", json!({"policyName": "quoting", "validationActions": ["Deny"],
            "matchResources": {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "guards"}}}})),
    ]
    .map(|(kind, spec)| json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": {"name": "quoting"}, "spec": spec}))
}

/// Checks that no prediction writes, whatever the command says, and that it needs no right to.
pub fn check_commands(site: &Site) -> Vec<String> {
    let release = site.release("guards");
    for object in quoting_policy() {
        release.api.post(&release.api.collection_path(&object).unwrap(), &object).unwrap();
    }
    let mut upgrade = Upgrade::unchanged("guards").with_new_image();
    release.install(&upgrade).unwrap();
    let mut problems = Vec::new();
    for (input, predicted) in ["the cluster", "a snapshot"].iter().zip(release.predict_from_text())
    {
        let is_safe = predicted.verdict == "safe";
        problems.extend(
            (!is_safe).then(|| format!("a piped image bump with {input}: {}", predicted.reasons)),
        );
    }
    upgrade.after.retain(|it| it["kind"] != "DaemonSet" && it["kind"] != "ConfigMap");
    release.write_templates(&upgrade.after);
    let settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b{{ with .Values.token }}, token: {{ . }}{{ end }} } }";
    release.write_file("templates/settings.yaml", settings);
    release.write_file("values.schema.json", r#"{"properties": {"short": {"pattern": "^.?$"}}}"#);
    release.write_file("secret.yaml", "short: it's hunter2");
    release.kubectl("create clusterrole reader --verb=get,list --resource=*.*");
    release.kubectl("create clusterrolebinding reader --clusterrole=reader --user=reader");
    let log = || fs::read_to_string(site.folder.join("audit.log")).expect("the audit log");
    let start = log().lines().count();
    for (flags, user, exit, says) in [
        ("", "", 1, "\"validated\": 21"),
        ("", "--as=reader", 1, "you lack the permission"),
        ("--description", "", 2, "needs a value"),
        ("--description --dry-run=server", "", 2, "remove --dry-run"),
        ("--dry-run=none", "", 2, "remove --dry-run"),
        ("--kube-context other", "", 2, "another cluster"),
        ("--set password=hunter2 --set hunter2", "", 2, "Helm fails"),
        ("-f guards/secret.yaml", "", 2, "Helm fails"),
        ("--set token=hunter2 -o yaml", "", 1, "no token like …"),
    ] {
        let command = release.command(&[SKIP_OPENAPI, flags].map(str::to_owned));
        let output = release.preflight(&Vec::from_iter(
            ["--with", &command, user].into_iter().filter(|it| !it.is_empty()),
        ));
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        if output.status.code() != Some(exit) || !text.contains(says) || text.contains("hunter2") {
            problems.push(format!("with `{flags}{user}`, it does not say `{says}`: {text}"));
        }
    }
    let events = Vec::from_iter(
        log().lines().skip(start).filter_map(|it| serde_json::from_str::<Value>(it).ok()),
    );
    problems.extend(check_only_dry_runs(&events));
    problems
}

fn check_only_dry_runs(events: &[Value]) -> Option<String> {
    let is_ours = |it: &&Value| {
        let agent = str_at(it, "/userAgent").to_lowercase();
        agent.starts_with("helm") || agent.starts_with("kubectl-gpustack")
    };
    let ours = events.iter().filter(is_ours);
    let writes = ours.clone().filter(|it| !matches!(str_at(it, "/verb"), "get" | "list" | "watch"));
    let (dry_runs, real): (Vec<&str>, _) =
        writes.map(|it| str_at(it, "/requestURI")).partition(|it| it.contains("dryRun=All"));
    let mut by_plugin = ours.filter(|it| str_at(it, "/userAgent").starts_with("kubectl-gpustack"));
    let touches_secrets = by_plugin.any(|it| str_at(it, "/requestURI").contains("/secrets"));
    (dry_runs.is_empty() || !real.is_empty() || touches_secrets)
        .then(|| format!("the predictions wrote {real:?}, with the dry runs {dry_runs:?}"))
}

/// Checks that the admin of one namespace gets an answer, if only the Helm command names it.
pub fn check_namespace_admin(site: &Site) -> Option<String> {
    let (release, mut objects) = (site.release("team"), chart());
    let names = ["web", "account", "settings", "login"];
    objects.retain(|it| names.contains(&str_at(it, "/metadata/name")));
    release.write_templates(&objects);
    assert!(
        release.upgrade(&["--install", "--create-namespace"].map(str::to_owned)).status.success()
    );
    assert!(super::observe::settles(&release, super::observe::MAX_ROLLOUT_TIME));
    release.kubectl("create rolebinding owner --clusterrole=admin --user=owner");
    objects.retain(|it| it["kind"] != "Deployment");
    release.write_templates(&objects);
    let predicted = release.predict(&["--with", &release.command(&[]), "--as=owner"]);
    (!predicted.reasons.contains("deletes Deployment web, which has 2 Ready pods"))
        .then(|| format!("a namespace's admin gets: {}", predicted.reasons))
}
