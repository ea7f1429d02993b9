//! Compares the rules for Argo CD and Flux with what runs here. kubectl sends each kind of request,
//! Flux's CLI builds a Kustomization and names what it would delete, and `argo_cd` runs the controller.

pub mod argo_cd;

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::str_at;
use crate::harness::{self, Harness};
use crate::real_chart::journey::{Step, User, ensure};
use crate::tools::{self, FLUX, HELM4};

/// The variable that names the Helm binary in the trial's own process.
pub const HELM_ENV_VAR: &str = "CONTROL_PLANE_GITOPS";

/// The same, for the comparison with Flux.
pub const FLUX_ENV_VAR: &str = "CONTROL_PLANE_FLUX";

const PREFLIGHT: &str = "kubectl gpustack-ha rollout-preflight";
const TRACKING_ID: &str = "argocd.argoproj.io/tracking-id";

pub fn trials() -> [Trial; 2] {
    let run = |variable| harness::run_isolated_trial(&[(variable, &HELM4.path()?)]);
    [
        tools::trial("gitops", &[HELM4], move || run(HELM_ENV_VAR)),
        tools::trial("gitops-flux", &[HELM4, FLUX], move || run(FLUX_ENV_VAR)),
    ]
}

pub fn run_trial(helm: &Path, components: &Path) -> Vec<String> {
    run_steps(helm, components, |user| {
        let requests = requests().into_iter().enumerate();
        let mut steps: Vec<Step> =
            requests.map(|(index, case)| compare_request(user, index, &case)).collect();
        steps.extend([check_pruning(user), check_helm_release(user)]);
        steps
    })
}

pub fn run_flux_trial(helm: &Path, components: &Path) -> Vec<String> {
    run_steps(helm, components, |user| vec![compare_with_flux(user)])
}

fn run_steps(helm: &Path, components: &Path, steps: fn(&User<'_>) -> Vec<Step>) -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane/upgrades");
    Harness::run(&folder.join("cluster.yaml"), components, |harness| {
        let user = User::new(harness, components, helm, &folder);
        if let Err(problem) = define_kinds(&user) {
            return vec![problem];
        }
        steps(&user).into_iter().filter_map(Result::err).collect()
    })
}

fn write(user: &User<'_>, file: &str, objects: &[Value]) {
    let documents: Vec<String> = objects.iter().map(Value::to_string).collect();
    let path = user.folder.join(file);
    fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
    fs::write(path, documents.join("\n---\n")).expect("a file");
}

fn create(user: &User<'_>, objects: &[Value]) -> Step {
    write(user, "created.json", &[json!({"apiVersion": "v1", "kind": "List", "items": objects})]);
    user.succeed("kubectl apply -f created.json").map(drop)
}

fn define_kinds(user: &User<'_>) -> Step {
    let kinds = [
        ("argoproj.io", "v1alpha1", "Application"),
        ("argoproj.io", "v1alpha1", "ApplicationSet"),
        ("argoproj.io", "v1alpha1", "AppProject"),
        ("kustomize.toolkit.fluxcd.io", "v1", "Kustomization"),
        ("helm.toolkit.fluxcd.io", "v2", "HelmRelease"),
    ];
    let definitions = kinds.map(|(group, version, kind)| {
        let plural = format!("{}s", kind.to_lowercase());
        let schema = json!({"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}});
        json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": format!("{plural}.{group}")},
            "spec": {"group": group, "scope": "Namespaced", "names": {"plural": plural, "kind": kind},
                "versions": [{"name": version, "served": true, "storage": true, "schema": schema}]}})
    });
    create(user, &definitions)?;
    user.succeed("kubectl wait crd --all --for=condition=Established").map(drop)
}

fn deployment(namespace: &str, name: &str) -> Value {
    let labels = json!({"app": name});
    json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": namespace},
        "spec": {"replicas": 3, "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "example:1"}]}}}})
}

fn patched(mut object: Value, patch: &Value) -> Value {
    json_patch::merge(&mut object, patch);
    object
}

/// Adds the mark of the Application that has the name of the object's namespace.
fn tracked(object: Value) -> Value {
    let [version, kind, namespace, name] =
        ["/apiVersion", "/kind", "/metadata/namespace", "/metadata/name"]
            .map(|pointer| str_at(&object, pointer));
    let group = version.split_once('/').map_or("", |(group, _)| group);
    let id = format!("{namespace}:{group}/{kind}:{namespace}/{name}");
    patched(object, &json!({"metadata": {"annotations": {TRACKING_ID: id}}}))
}

fn application(name: &str, option: &str, members: &[Value]) -> Value {
    let entry = |member: &Value| {
        let (group, version) = str_at(member, "/apiVersion").split_once('/').unwrap_or(("", "v1"));
        json!({"group": group, "version": version, "kind": member["kind"], "namespace": name, "name": member["metadata"]["name"]})
    };
    json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": name, "namespace": "default"},
        "spec": {"syncPolicy": {"automated": {"prune": true}, "syncOptions": [option]}},
        "status": {"resources": members.iter().map(entry).collect::<Vec<_>>()}})
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Harmless,
    Rejected,
    LosesReplicas,
    Recreated,
    /// It is deleted, and the new one is rejected.
    Gone,
}

/// A change of a Deployment under Argo CD, and the kubectl command with the same request.
struct RequestCase {
    of_application: &'static str,
    of_object: &'static str,
    patch: Value,
    kubectl: &'static str,
    outcome: Outcome,
}

fn requests() -> Vec<RequestCase> {
    let image = |image| json!({"spec": {"template": {"spec": {"containers": [{"name": "main", "image": image}]}}}});
    let labels = json!({"tier": "front"});
    let selector = json!({"spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}}}});
    // The annotation is below the limit, but not together with its copy.
    let large = json!({"metadata": {"annotations": {"note": "x".repeat(140_000)}}});
    let on_server = "apply --server-side --force-conflicts --field-manager=argocd-controller";
    [
        ("", "", image("example:2"), "apply", Outcome::Harmless),
        ("", "", large.clone(), "apply", Outcome::Rejected),
        ("ServerSideApply=true", "", large.clone(), on_server, Outcome::Harmless),
        ("ServerSideApply=true", "ServerSideApply=false", large, "apply", Outcome::Rejected),
        (
            "Replace=true",
            "",
            json!({"spec": {"replicas": null}}),
            "replace",
            Outcome::LosesReplicas,
        ),
        ("Replace=true", "", selector.clone(), "replace", Outcome::Rejected),
        ("", "Force=true", image("example:2"), "apply --force", Outcome::Harmless),
        ("", "Force=true", selector, "apply --force", Outcome::Recreated),
        ("", "Force=true,Replace=true", json!({}), "replace --force", Outcome::Recreated),
        ("", "Force=true,Replace=true", image(""), "replace --force", Outcome::Gone),
    ]
    .map(|(of_application, of_object, patch, kubectl, outcome)| RequestCase {
        of_application,
        of_object,
        patch,
        kubectl,
        outcome,
    })
    .into()
}

fn codes(document: &Value) -> Vec<&str> {
    let findings = document["findings"].as_array().into_iter().flatten();
    findings
        .filter(|finding| finding["severity"] != "info")
        .map(|finding| str_at(finding, "/code"))
        .collect()
}

fn predicted_outcome(document: &Value) -> Option<Outcome> {
    let has = |code| codes(document).contains(&code);
    Some(match (has("rollout-rejected"), has("change-deletes")) {
        (true, true) => Outcome::Gone,
        (true, false) => Outcome::Rejected,
        _ if has("replicas-lowered") => Outcome::LosesReplicas,
        _ if document["rollouts"][0]["lowest"] == 0 => Outcome::Recreated,
        _ if document["verdict"] == "safe" => Outcome::Harmless,
        _ => return None,
    })
}

fn compare_request(user: &User<'_>, index: usize, case: &RequestCase) -> Step {
    let namespace = format!("request{index}");
    let options =
        json!({"metadata": {"annotations": {"argocd.argoproj.io/sync-options": case.of_object}}});
    let old = patched(deployment(&namespace, "web"), &options);
    user.succeed(&format!("kubectl create namespace {namespace}"))?;
    create(
        user,
        &[
            application(&namespace, case.of_application, std::slice::from_ref(&old)),
            tracked(old.clone()),
        ],
    )?;
    user.succeed(&format!("kubectl rollout status deployment/web -n {namespace} > /dev/null"))?;

    // The plugin gets no mark, so that it has to find the Application through the live object.
    let new = patched(old, &case.patch);
    write(user, "new.json", std::slice::from_ref(&new));
    let document = user.document(&format!("{PREFLIGHT} --with new.json"))?;

    let read = || user.document(&format!("kubectl get deployment/web -n {namespace}")).ok();
    let before = read().ok_or("the Deployment is missing")?;
    write(user, "new.json", &[tracked(new)]);
    let is_accepted =
        user.run_silently(&format!("kubectl {} -f new.json", case.kubectl)).exit == Some(0);
    let real = match read() {
        None => Outcome::Gone,
        Some(_) if !is_accepted => Outcome::Rejected,
        Some(after) if after["metadata"]["uid"] != before["metadata"]["uid"] => Outcome::Recreated,
        Some(after) if after["spec"]["replicas"] != 3 => Outcome::LosesReplicas,
        Some(_) => Outcome::Harmless,
    };

    let predicted = predicted_outcome(&document);
    ensure(
        real == case.outcome && predicted == Some(real),
        &format!(
            "{namespace}: `kubectl {}` is {real:?}, predicted {predicted:?}: {}",
            case.kubectl, document["headline"]
        ),
    )
}

fn deletions(document: &Value) -> Vec<&str> {
    let deleted = document["change"]["deletions"].as_array().into_iter().flatten();
    let mut names: Vec<&str> = deleted.map(|object| str_at(object, "/name")).collect();
    names.sort_unstable();
    names
}

fn config_map(namespace: &str, name: &str, metadata: &Value) -> Value {
    let object = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": namespace}, "data": {"a": "1"}});
    patched(object, &json!({"metadata": metadata}))
}

/// The options of a ConfigMap are in no snapshot, and only the Application lists it.
fn check_pruning(user: &User<'_>) -> Step {
    let keep = json!({"annotations": {"argocd.argoproj.io/sync-options": "Prune=false"}});
    let members = [
        deployment("pruned", "web"),
        config_map("pruned", "dropped", &json!({})),
        config_map("pruned", "kept", &keep),
    ]
    .map(tracked);
    user.succeed("kubectl create namespace pruned")?;
    create(user, &[&members[..], &[application("pruned", "", &members)]].concat())?;

    write(user, "new.json", &members[..1]);
    let document = user.document(&format!("{PREFLIGHT} --with new.json"))?;
    ensure(
        deletions(&document) == ["dropped"],
        &format!("the sync deletes {:?}", deletions(&document)),
    )?;

    // Only the optional role shows the Application.
    user.succeed(&format!("{PREFLIGHT} --with new.json --explain-rbac | kubectl apply -f -"))?;
    for (role, is_assumed) in
        [("gpustack-ha-rollout-preflight", true), ("gpustack-ha-gitops", false)]
    {
        user.succeed(&format!(
            "kubectl create clusterrolebinding {role} --clusterrole={role} --user=ci"
        ))?;
        let document = user.document(&format!("sleep 1; {PREFLIGHT} --with new.json --as ci"))?;
        let assumed = document["assumed"].to_string();
        ensure(
            document["verdict"] == "safe"
                && assumed.contains("Application pruned has no options") == is_assumed,
            &format!("with {role}, the answer is {} and assumes {assumed}", document["verdict"]),
        )?;
    }

    // The role cannot read the options of a ConfigMap.
    user.succeed("kubectl gpustack-ha snapshot --as ci -O cluster.json")?;
    let document = user.document(&format!("{PREFLIGHT} -f cluster.json --with new.json"))?;
    ensure(deletions(&document) == ["dropped", "kept"], "a snapshot lacks the inventory")?;

    write(
        user,
        "pruned/Chart.yaml",
        &[json!({"apiVersion": "v2", "name": "pruned", "version": "1.0.0"})],
    );
    write(user, "pruned/templates/web.yaml", &[deployment("pruned", "web")]);
    let page = user
        .run(&format!("{PREFLIGHT} --with 'helm upgrade --install pruned ./pruned -n pruned'"))
        .page;
    ensure(page.contains("argocd app manifests pruned"), "Helm's error does not say what to pipe")
}

/// A ConfigMap has the values of a HelmRelease, and Flux has applied the release on the server.
fn check_helm_release(user: &User<'_>) -> Step {
    let values = config_map("default", "values", &json!({}));
    let release = json!({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": "app", "namespace": "default"},
        "spec": {"valuesFrom": [{"kind": "ConfigMap", "name": "values"}]}});
    create(user, &[release, values.clone()])?;
    write(user, "new.json", std::slice::from_ref(&values));
    user.succeed(&format!("{PREFLIGHT} --with new.json"))?;

    write(user, "new.json", &[patched(values, &json!({"data": {"a": "2"}}))]);
    let document = user.document(&format!("{PREFLIGHT} --with new.json"))?;
    let step = str_at(&document, "/findings/0/remedy/text");
    let command = step
        .split('`')
        .nth(1)
        .ok_or_else(|| format!("no command for new values: {}", document["headline"]))?;

    write(
        user,
        "app/Chart.yaml",
        &[json!({"apiVersion": "v2", "name": "app", "version": "1.0.0"})],
    );
    write(user, "app/templates/web.yaml", &[deployment("default", "web")]);
    write(user, "values.yaml", &[json!({})]);
    user.succeed("helm install app ./app --wait")?;
    let owner = r#"[{"op": "replace", "path": "/metadata/managedFields/0/manager", "value": "helm-controller"}]"#;
    user.succeed(&format!("kubectl patch deployment/web --type=json -p '{owner}'"))?;
    write(
        user,
        "app/templates/web.yaml",
        &[patched(deployment("default", "web"), &json!({"spec": {"replicas": 4}}))],
    );
    let command = command.replace("CHART", "./app").replace("VALUES", "values.yaml");
    let page = user.succeed(&format!("{PREFLIGHT} {command} -o wide"))?;
    ensure(page.contains("Flux upgrades release app"), "the answer is not about Flux's upgrade")
}

/// Pipes `flux build` into the plugin, and compares its deletions and recreations with `flux diff`.
fn compare_with_flux(user: &User<'_>) -> Step {
    let flux = FLUX.path()?.display().to_string();
    let force =
        json!({"metadata": {"annotations": {"kustomize.toolkit.fluxcd.io/force": "enabled"}}});
    let [web, forced, dropped] = ["web", "forced", "dropped"].map(|name| deployment("flux", name));
    let (forced, settings) = (patched(forced, &force), config_map("flux", "settings", &json!({})));
    let web = patched(web, &json!({"spec": {"replicas": "${COUNT}"}}));
    let entries = [
        "web_apps_Deployment",
        "forced_apps_Deployment",
        "dropped_apps_Deployment",
        "settings__ConfigMap",
    ];
    let kustomization = json!({"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization", "metadata": {"name": "shop", "namespace": "flux"},
        "spec": {"interval": "1m", "prune": true, "sourceRef": {"kind": "GitRepository", "name": "apps"}, "postBuild": {"substitute": {"COUNT": "3"}}},
        "status": {"inventory": {"entries": entries.map(|id| json!({"id": format!("flux_{id}"), "v": "v1"}))}}});
    user.succeed("kubectl create namespace flux")?;
    create(user, &[kustomization])?;

    let [build, diff] = ["build", "diff"]
        .map(|verb| format!("{flux} {verb} kustomization shop -n flux --path git"));
    write(user, "git/all.yaml", &[web.clone(), forced.clone(), dropped, settings]);
    user.succeed(&format!(
        "{build} | kubectl apply --server-side --field-manager=kustomize-controller -f -"
    ))?;
    user.succeed("kubectl rollout status deployment -n flux > /dev/null")?;

    let labels = json!({"tier": "front"});
    let selector = json!({"spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}}}});
    write(user, "git/all.yaml", &[web, patched(forced, &selector)]);
    let report = user.run(&format!("{diff} --progress-bar=false")).page;
    let named = |action: &str| {
        let lines = report
            .lines()
            .filter_map(|line| line.trim_end().strip_suffix(action)?.rsplit('/').next());
        let mut names: Vec<&str> = lines.collect();
        names.sort_unstable();
        names
    };

    let built = user.document(&format!("{build} | {PREFLIGHT} --with -"))?;
    let rollouts = built["rollouts"].as_array().into_iter().flatten();
    let recreated: Vec<&str> =
        rollouts.filter(|row| row["lowest"] == 0).map(|row| str_at(row, "/name")).collect();
    ensure(
        deletions(&built) == named(" deleted")
            && recreated == named(" created")
            && recreated == ["forced"],
        &format!("the plugin deletes {:?} and recreates {recreated:?}", deletions(&built)),
    )?;

    // Without the marks, the plugin replaces the variable itself, and asks about the omitted workload.
    let plain = user.document(&format!("{PREFLIGHT} --with git"))?;
    let is_named =
        plain["notAssessed"].to_string().contains("whether Deployment dropped is deleted");
    ensure(
        is_named && !codes(&plain).contains(&"rollout-rejected"),
        &format!("for plain files: {}", plain["findings"]),
    )
}
