//! Gates pull requests from a snapshot with the example workflow, and then lets the real Argo CD sync them.
//! Each has an application of its own. The kubelets are simulated, so the trial looks up what a pod reads.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::str_at;
use crate::fields::list;
use crate::real_chart::journey::{Step, User, ensure};
use crate::tools::{self, ARGOCD, HELM4, REDIS};
use crate::{harness, sample};

use super::{config_map, create, deployment, patched, run_steps, write};

/// The variable that names the Helm binary in the trial's own process.
pub const HELM_ENV_VAR: &str = "CONTROL_PLANE_ARGO_CD";

const WORKFLOW: &str = include_str!("../../../examples/preflight.github.yaml");
const APPLICATIONS: &str = "/apis/argoproj.io/v1alpha1/namespaces/default/applications";
const HOST: &str = "shop.example.com";

/// The objects of an application by their role. A null is left out.
type Files = Value;

/// The name of its application, whether it does harm, and the change.
type PullRequest = (&'static str, bool, fn(&mut Files));

const PULL_REQUESTS: [PullRequest; 14] = [
    ("empty", false, |_| {}),
    ("image", false, |files| pod(files)["containers"][0]["image"] = json!("example:2")),
    ("generated", false, rename_config),
    ("selector", false, |files| pod(files)["nodeSelector"] = json!({"group": "new"})),
    ("ignored", false, |files| files["web"]["spec"]["replicas"] = json!(0)),
    ("new-child", false, |files| {
        files["second"] = patched(files["child"].clone(), &json!({"metadata": {"name": "second"}}))
    }),
    ("drops-config", true, |files| files["config"] = Value::Null),
    ("renames-secret", true, |files| files["secret"]["metadata"]["name"] = json!("other")),
    ("drops-secret", true, |files| files["secret"] = Value::Null),
    ("drops-child", true, |files| files["child"] = Value::Null),
    ("renames", true, |files| files["web"]["metadata"]["name"] = json!("site")),
    ("host", true, |files| files["ingress"]["spec"]["rules"][0]["host"] = json!("www.example.com")),
    ("stalls", true, |files| pod(files)["nodeSelector"] = json!({"group": "none"})),
    ("hook", true, |files| {
        rename_config(files);
        let spec = patched(
            pod(files).clone(),
            &json!({"restartPolicy": "Never", "topologySpreadConstraints": null}),
        );
        files["hook"] = json!({"apiVersion": "batch/v1", "kind": "Job", "spec": {"template": {"spec": spec}},
            "metadata": {"name": "migrate", "annotations": {"argocd.argoproj.io/hook": "PreSync"}}});
    }),
];

fn pod(files: &mut Files) -> &mut Value {
    &mut files["web"]["spec"]["template"]["spec"]
}

fn rename_config(files: &mut Files) {
    files["config"]["metadata"]["name"] = json!("config-2");
    pod(files)["containers"][0]["envFrom"][0]["configMapRef"]["name"] = json!("config-2");
}

pub fn trial() -> Option<Trial> {
    let run = || harness::run_isolated_trial(&[(HELM_ENV_VAR, &HELM4.path()?)]);
    sample::is_exhaustive().then(|| tools::trial("gitops-argo-cd", &[HELM4, ARGOCD, REDIS], run))
}

pub fn run_trial(helm: &Path, components: &Path) -> Vec<String> {
    run_steps(helm, components, |user| {
        compare(user).unwrap_or_else(|problem| {
            user.run("tail -n 8 *.log; kubectl get application empty -o jsonpath={.status}");
            vec![Err(problem)]
        })
    })
}

fn compare(user: &User<'_>) -> Result<Vec<Step>, String> {
    commit_branches(user)?;
    start_argo_cd(user)?;
    sync(user, "main")?;
    user.wait_until_settled();
    for (name, ..) in PULL_REQUESTS {
        ensure(harm(user, name).is_none(), &format!("{name} is broken before its pull request"))?;
    }

    user.succeed("kubectl gpustack-ha snapshot --explain-rbac | kubectl apply -f -")?;
    user.succeed("for role in snapshot gitops; do kubectl create clusterrolebinding $role --clusterrole=gpustack-ha-$role --user=ci; done; sleep 1")?;
    user.succeed("kubectl gpustack-ha snapshot --as ci -O cluster.json")?;
    let gates: Vec<bool> =
        PULL_REQUESTS.iter().map(|(name, ..)| passes_gate(user, name)).collect::<Result<_, _>>()?;

    sync(user, "change")?;
    // One rollout never finishes, so nothing signals the end.
    std::thread::sleep(Duration::from_secs(30));
    let results = PULL_REQUESTS.iter().zip(gates).map(|((name, is_harmful, _), passes)| {
        let harm = harm(user, name);
        let result = format!("{name}: the gate passes: {passes}; harm: {harm:?}");
        println!("{result}");
        ensure(harm.is_some() == *is_harmful && passes == harm.is_none(), &result)
    });
    Ok(results.collect())
}

fn application(user: &User<'_>, name: &str, folder: &str, revision: &str) -> Value {
    let source = json!({"repoURL": format!("file://{}/repo", user.folder.display()), "path": folder, "targetRevision": revision});
    json!({"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": name, "namespace": "default"},
        "spec": {"project": "default", "source": source, "destination": {"name": "test", "namespace": folder},
            "ignoreDifferences": [{"group": "apps", "kind": "Deployment", "jsonPointers": ["/spec/replicas"]}],
            "syncPolicy": {"automated": {"prune": true}, "syncOptions": ["CreateNamespace=true", "RespectIgnoreDifferences=true"]}}})
}

fn files_of(user: &User<'_>, name: &str) -> Files {
    let path = json!({"path": "/", "pathType": "Prefix", "backend": {"service": {"name": "web", "port": {"number": 80}}}});
    let mut files = json!({
        "web": patched(deployment(name, "web"), &json!({"spec": {"replicas": 2}})),
        "config": config_map(name, "config-1", &json!({})),
        "secret": {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys"}, "stringData": {"KEY": "a"}},
        "service": {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}},
        "ingress": {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "web"}, "spec": {"rules": [{"host": HOST, "http": {"paths": [path]}}]}},
        "child": application(user, &format!("{name}-child"), "nothing", "main"),
    });
    let spec = pod(&mut files);
    spec["nodeSelector"] = json!({"pool": "old"});
    spec["containers"][0]["envFrom"] =
        json!([{"configMapRef": {"name": "config-1"}}, {"secretRef": {"name": "keys"}}]);
    spec["topologySpreadConstraints"] = json!([{"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
        "nodeTaintsPolicy": "Honor", "labelSelector": {"matchLabels": {"app": "web"}}, "matchLabelKeys": ["pod-template-hash"]}]);
    files
}

fn commit_branches(user: &User<'_>) -> Step {
    user.succeed("kubectl label node n1 n2 pool=old group=new && git init -q repo && mkdir repo/nothing && touch repo/nothing/README")?;
    for branch in ["main", "change"] {
        for (name, _, change) in PULL_REQUESTS {
            let mut files = files_of(user, name);
            if branch == "change" {
                change(&mut files);
            }
            let objects: Vec<&Value> = files
                .as_object()
                .expect("a map")
                .values()
                .filter(|object| !object.is_null())
                .collect();
            write(
                user,
                &format!("repo/{name}/all.json"),
                &[json!({"apiVersion": "v1", "kind": "List", "items": objects})],
            );
        }
        user.succeed(&format!("cd repo && git checkout -qb {branch} && git add . && git -c user.name=test -c user.email=test@example.invalid commit -qm {branch}"))?;
    }
    Ok(())
}

/// Starts the programs of Argo CD, which end with the trial's PID namespace.
fn start_argo_cd(user: &User<'_>) -> Step {
    user.succeed("kubectl create serviceaccount argo && kubectl create clusterrolebinding argo --clusterrole=cluster-admin --serviceaccount=default:argo")?;
    let token = user.run_silently("kubectl create token argo").page;
    let server =
        user.succeed("kubectl config view --minify -o jsonpath={.clusters[0].cluster.server}")?;
    let config = json!({"bearerToken": token.trim(), "tlsClientConfig": {"insecure": true}});
    let object = |kind: &str, name: &str| json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "labels": {"app.kubernetes.io/part-of": "argocd"}}});
    let cluster = json!({"metadata": {"labels": {"argocd.argoproj.io/secret-type": "cluster"}}, "stringData": {"name": "test", "server": server, "config": config.to_string()}});
    let settings = json!({"data": {"cluster.inClusterEnabled": "false"}});
    create(
        user,
        &[
            patched(object("ConfigMap", "argocd-cm"), &settings),
            object("Secret", "argocd-secret"),
            patched(object("Secret", "test"), &cluster),
        ],
    )?;

    fs::write(user.folder.join("start.sh"), r#"
export ARGOCD_GPG_ENABLED=false TMPDIR=$PWD/tmp ARGOCD_PLUGINSOCKFILEPATH=$PWD/tmp ARGOCD_ASK_PASS_SOCK=$PWD/tmp/ask.sock
mkdir tmp
start() { name=$1; shift; ARGOCD_BINARY_NAME=argocd-$name argocd --redis 127.0.0.1:6379 --loglevel warn "$@" > "$name.log" 2>&1 & }
redis-server --bind 127.0.0.1 --save '' > redis.log 2>&1 &
start repo-server
start server -n default --repo-server 127.0.0.1:8081 --insecure --disable-auth
timeout 120 sh -c 'until curl -fso /dev/null 127.0.0.1:8080/healthz; do sleep 1; done' || exit 1
start application-controller -n default --repo-server 127.0.0.1:8081 --app-resync 20
"#).expect("a file");
    user.succeed("sh start.sh").map(drop)
}

/// Points all applications at a branch, and waits until each is in sync, or waits for its hook.
fn sync(user: &User<'_>, branch: &str) -> Step {
    create(user, &PULL_REQUESTS.map(|(name, ..)| application(user, name, name, branch)))?;
    let commit = user.succeed(&format!("git -C repo rev-parse {branch}"))?;
    let start = Instant::now();
    for (name, ..) in PULL_REQUESTS {
        while !user.api.get(&format!("{APPLICATIONS}/{name}")).is_ok_and(|own| {
            own["status"]["sync"]["revision"] == commit.trim()
                && (own["status"]["sync"]["status"] == "Synced"
                    || !user.api.list(&format!("/apis/batch/v1/namespaces/{name}/jobs")).is_empty())
        }) {
            ensure(start.elapsed() < Duration::from_mins(3), &format!("{name} does not sync"))?;
            std::thread::sleep(Duration::from_secs(1));
        }
    }
    Ok(())
}

/// Runs both steps of the workflow. One that fails must say why.
fn passes_gate(user: &User<'_>, name: &str) -> Result<bool, String> {
    user.succeed(&format!("argocd app manifests {name} --revision change --server 127.0.0.1:8080 --plaintext > change.yaml"))?;
    let steps: Vec<&str> =
        WORKFLOW.lines().filter_map(|line| line.trim().strip_prefix("run: kubectl")).collect();
    ensure(steps.len() == 2, "the workflow has other steps")?;
    let mut passes = true;
    for step in steps {
        let answer = user.run(&format!("CHANGE=change.yaml; kubectl{step}"));
        passes &= answer.exit == Some(0);
        ensure(
            answer.exit == Some(0) || !answer.page.is_empty(),
            &format!("a step of {name} fails without a reason"),
        )?;
    }
    Ok(passes)
}

/// Returns what is wrong with an application in the cluster.
fn harm(user: &User<'_>, name: &str) -> Option<String> {
    let get = |group: &str, path: &str| {
        user.api.get(&format!("/{group}/v1/namespaces/{name}/{path}")).unwrap_or_default()
    };
    let status = get("apis/apps", "deployments/web")["status"].take();
    if ["replicas", "updatedReplicas", "readyReplicas"].iter().any(|count| status[count] != 2) {
        return Some("web is deleted, or not rolled out".to_owned());
    }
    for pod in list(&get("api", "pods")["items"]) {
        for (resource, pointer) in
            [("configmaps", "/0/configMapRef/name"), ("secrets", "/1/secretRef/name")]
        {
            let path =
                format!("{resource}/{}", str_at(&pod["spec"]["containers"][0]["envFrom"], pointer));
            if get("api", &path).is_null() {
                return Some(format!("a pod lacks {path}"));
            }
        }
    }
    if get("apis/networking.k8s.io", "ingresses/web")["spec"]["rules"][0]["host"] != HOST {
        return Some("its host is not served".to_owned());
    }
    user.api
        .get(&format!("{APPLICATIONS}/{name}-child"))
        .err()
        .map(|_| "its child is deleted".to_owned())
}
