//! Reboots three nodes under GPUStack's real server and workers, with PostgreSQL. The workers run
//! outside of their pods. GPUs and engines are stand-ins, and a load takes 20 s.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::str_at;
use crate::fields::list;
use crate::kubelet::node_address;
use crate::real_chart::journey::{Step, ensure};
use crate::real_chart::package;
use crate::terminal::{ExitResult, Interruption, RunningCommand};
use crate::tools::{self, JQ, POSTGRES, PYTHON_3_12};
use crate::{harness, sample};

use super::models::{self, SKIP_MODELS, count_answering, with_client};
use super::scene::{self, Scene, finish};

/// The variable that names GPUStack's virtual environment in the trial's own process.
pub const VENV_ENV_VAR: &str = "CONTROL_PLANE_GPUSTACK";

const SERVER: &str = "http://127.0.0.1:30080";
/// An HTTP server without files, in place of the registry and of the update server.
const EMPTY: &str = "127.0.0.1:8099";

pub fn trial() -> Option<Trial> {
    let run = || harness::run_isolated_trial(&[(VENV_ENV_VAR, &package::ensure_installed()?)]);
    sample::is_exhaustive()
        .then(|| tools::trial("real-gpustack", &[POSTGRES, JQ, PYTHON_3_12], run))
}

pub fn run_trial(venv: &Path, components: &Path) -> Vec<String> {
    scene::run("", components, |scene| {
        let mut stack = Stack { scene, venv, processes: BTreeMap::new(), key: String::new() };
        let result = stack.start().and_then(|()| {
            with_client(scene, &["one", "two"], || {
                stack.run_maintenance()?;
                stack.paste_steps()?;
                stack.refuse_unchecked_model()?;
                stack.give_up()
            })
        });
        if result.is_err() {
            println!(
                "{}",
                scene.admin(
                    "kubectl get pods -o wide; find . -name '*.log' -exec tail -n 25 {} +"
                )?
            );
        }
        result
    })
}

/// Waits for longer than a step of a scene may take, because Python starts slowly.
fn until(what: &str, holds: impl Fn() -> bool) -> Step {
    let start = Instant::now();
    while !holds() {
        ensure(
            start.elapsed() < Duration::from_mins(10),
            &format!("timed out waiting for {what}"),
        )?;
        std::thread::sleep(Duration::from_secs(2));
    }
    println!("{what} took {} s", start.elapsed().as_secs());
    Ok(())
}

struct Stack<'a> {
    scene: &'a Scene<'a>,
    venv: &'a Path,
    processes: BTreeMap<String, Child>,
    key: String,
}

impl Stack<'_> {
    fn spawn(&mut self, name: &str, line: &str) {
        let log = File::options()
            .create(true)
            .append(true)
            .open(self.scene.folder.join(format!("{name}.log")))
            .expect("a log");
        let mut command = self.scene.shell(&format!("exec {line}"), self.scene.admin_config);
        command.stdin(Stdio::null()).stdout(log.try_clone().expect("a log")).stderr(log);
        self.processes.insert(name.to_owned(), command.spawn().expect("a shell"));
    }

    /// Starts GPUStack in a PID namespace, so that its subprocesses end with it.
    fn spawn_gpustack(&mut self, name: &str, flags: &str) {
        let (venv, root) = (self.venv.display(), env!("CARGO_MANIFEST_DIR"));
        self.spawn(name, &format!(
            "unshare --pid --fork --kill-child --mount-proc env GPUSTACK_RUNTIME_DEPLOY=Kubernetes \
             GPUSTACK_RUNTIME_KUBERNETES_NAMESPACE=default GPUSTACK_RUNTIME_KUBERNETES_NODE_NAME={name} \
             '{venv}/bin/python' '{root}/tests/control_plane/writes/start_gpustack.py' start --data-dir $PWD/{name} \
             --gateway-mode disabled --system-default-container-registry {EMPTY} {flags}"
        ));
    }

    fn spawn_worker(&mut self, node: &str) -> Step {
        let index = node.as_bytes()[0] - b'a';
        let token = self.call("GET", "clusters/1/registration-token", &Value::Null)?;
        self.spawn_gpustack(node, &format!(
            "--server-url {SERVER} --token {} --worker-ifname lo --disable-worker-metrics --worker-name {node} --worker-ip {} \
             --worker-port 1115{index} --service-port-range 2{index}000-2{index}063 --config-file worker.json",
            str_at(&token, "/token"), node_address(index)
        ));
        Ok(())
    }

    fn call(&self, method: &str, path: &str, body: &Value) -> Result<Value, String> {
        self.scene.write("body.json", body);
        let text = self.scene.admin(&format!("curl -sS --fail-with-body -b cookies -X {method} --json @body.json {SERVER}/v2/{path} -o reply || {{ cat reply >&2; exit 1; }}; cat reply"))?;
        Ok(text.parse().unwrap_or_default())
    }

    fn items(&self, kind: &str) -> Vec<Value> {
        list(&self.call("GET", kind, &Value::Null).unwrap_or_default()["items"]).to_vec()
    }

    fn start(&mut self) -> Step {
        let scene = self.scene;
        // PostgreSQL refuses to run as root.
        let postgres = fs::canonicalize(POSTGRES.path()?).expect("a program");
        let run = format!(
            "unshare --map-user=65534 '{}'",
            postgres.parent().expect("a folder").display()
        );
        scene.admin(&format!(
            "mkdir empty && {run}/initdb -U postgres -E UTF8 --no-locale --no-sync database"
        ))?;
        self.spawn(
            "postgres",
            &format!("{run}/postgres -D database -F -k $PWD -c dynamic_shared_memory_type=mmap"),
        );
        self.spawn(
            "empty",
            &format!(
                "'{}/bin/python' -m http.server -b 127.0.0.1 -d empty 8099",
                self.venv.display()
            ),
        );
        self.spawn_gpustack("server", &format!(
            "--database-url postgresql://postgres@127.0.0.1:5432/postgres --bootstrap-password Test-1234 --port 30080 --api-port 30080 \
             --advertise-address 127.0.0.1 --disable-update-check --ota-server-url http://{EMPTY} --disable-builtin-observability --disable-metrics"
        ));
        let login = format!(
            "curl -fsS -c cookies -d username=admin -d password=Test-1234 {SERVER}/auth/login"
        );
        until("the server", || scene.admin(&login).is_ok())?;

        self.key = str_at(
            &self.call("POST", "api-keys", &json!({"name": "test", "scope": ["management"]}))?,
            "/value",
        )
        .to_owned();
        let source =
            json!({"hostPath": {"path": "/var/lib/gpustack", "type": "DirectoryOrCreate"}});
        let mount = json!({"name": "gpustack-data-dir", "mountPath": "/var/lib/gpustack", "volumeSource": source});
        self.call("POST", "clusters", &json!({"name": "test", "provider": "Kubernetes", "k8s_options": {"volumeMounts": [mount]}}))?;
        let version = json!({"image_name": "test/engine:load-20", "custom_framework": "cuda", "run_command": "serve --port {{port}}"});
        self.call("POST", "inference-backends", &json!({"backend_name": "test-custom", "default_version": "v1", "health_check_path": "/health", "version_configs": {"v1": version}}))?;

        let gpu = json!({"name": "A100", "vendor": "nvidia", "index": 0, "memory": {"total": 80_u64 << 30}});
        scene.write("worker.json", &json!({"resources": {"cpu": {"total": 32}, "memory": {"total": 128_u64 << 30}, "gpu_devices": [gpu]}}));
        ["a", "b", "c"].into_iter().try_for_each(|node| self.spawn_worker(node))?;
        // The simulated workers ignore this name.
        models::create_workers(scene, "real-worker")?;
        models::allow_proxy(scene)?;
        until("the workers", || {
            self.items("workers").iter().filter(|worker| worker["state"] == "ready").count() == 3
        })?;

        self.deploy(json!({"name": "one", "replicas": 1}))?;
        self.deploy(json!({"name": "two", "replicas": 2}))?;
        self.until_settled()
    }

    fn deploy(&self, fields: Value) -> Result<Value, String> {
        let mut model = json!({"source": "local_path", "local_path": self.scene.folder.join("empty"), "backend": "test-custom", "backend_version": "v1",
            "cluster_id": 1, "categories": ["llm"], "env": {"GPUSTACK_MODEL_VRAM_CLAIM": "10000000000"}});
        json_patch::merge(&mut model, &fields);
        self.call("POST", "models", &model)
    }

    fn edit(&self, name: &str, patch: &Value) -> Step {
        let mut model = self
            .items("models")
            .into_iter()
            .find(|model| model["name"] == name)
            .ok_or("no such model")?;
        json_patch::merge(&mut model, patch);
        self.call("PUT", &format!("models/{}", model["id"]), &model).map(drop)
    }

    fn until_settled(&self) -> Step {
        until("the loads", || {
            self.items("models").iter().all(|model| {
                let name = str_at(model, "/name");
                model["ready_replicas"] == model["replicas"]
                    && model["replicas"] == count_answering(self.scene.api, name)
                    && model["replicas"] == models::pods_of(self.scene.api, name).len()
            })
        })
    }

    /// Returns the replica counts and the maintenance modes.
    fn settings(&self) -> BTreeMap<String, Value> {
        let all = self.items("models").into_iter().chain(self.items("workers"));
        all.map(|item| {
            (
                item["name"].to_string(),
                json!([
                    item["replicas"],
                    item["labels"],
                    item["maintenance"]["enabled"] == true,
                    item["maintenance"]["message"]
                ]),
            )
        })
        .collect()
    }

    fn expect_settings(&self, before: &BTreeMap<String, Value>) -> Step {
        let after = self.settings();
        ensure(after == *before, &format!("the settings were {before:?}, and are {after:?}"))
    }

    fn node_of(&self, model: &str) -> String {
        str_at(&models::pods_of(self.scene.api, model)[0], "/spec/nodeName").to_owned()
    }

    fn reboot(&mut self, node: &str) -> Step {
        let mut worker = self.processes.remove(node).expect("a worker");
        worker.kill().and_then(|()| worker.wait()).expect("a worker");
        let failed = json!({"status": {"phase": "Failed", "conditions": [{"type": "Ready", "status": "False"}]}});
        models::power_cycle(self.scene, node, |pod| {
            drop(self.scene.api.strategic_merge(&format!("{pod}/status"), &failed))
        })?;
        self.spawn_worker(node)
    }

    fn start_as_user(&self, line: &str) -> RunningCommand {
        self.scene.start(&format!(
            "env GPUSTACK_SERVER_URL={SERVER} GPUSTACK_API_KEY={} {line}",
            self.key
        ))
    }

    fn finish(&self, run: RunningCommand) -> Result<ExitResult, String> {
        let result = run.wait_or_kill(Duration::from_mins(10));
        println!("{}", result.output);
        ensure(!result.output.contains(&self.key), "the key was printed").map(|()| result)
    }

    fn run_maintenance(&mut self) -> Step {
        let (scene, before) = (self.scene, self.settings());
        let run = self.start_as_user(&format!("MOVE_MINUTES=10 kubectl gpustack-ha drain a b c {SKIP_MODELS} --yes --move-models --stuck-after 10m --until reboot --exec 'touch reboot-$NODE'"));
        let (result, reboots) = models::serve_reboots(scene, run, |node| self.reboot(node))?;

        result.expect(0, "waiting for two")?;
        ensure(
            reboots == 3 && !result.output.contains(&self.key),
            "a node was skipped, or the key was printed",
        )?;
        scene.expect_no_trace()?;
        self.expect_settings(&before)
    }

    /// Saves the three printed steps as `step-N`, as a terminal of 80 columns shows them.
    fn save_steps(&self, node: &str) -> Step {
        let page = self.scene.admin(&format!(
            "kubectl gpustack-ha drain-preflight {node} -o wide --fail-on=never"
        ))?;
        for step in 1..=3 {
            let lines = page.lines().skip_while(|line| !line.starts_with(&format!("{step}. ")));
            let commands: Vec<&str> = lines
                .skip_while(|line| !line.starts_with("  "))
                .take_while(|line| line.starts_with("  "))
                .collect();
            self.scene.write(&format!("step-{step}"), &commands.join("\n"));
        }
        Ok(())
    }

    fn paste(&self, step: usize, variables: &str) -> RunningCommand {
        self.start_as_user(&format!("{variables} bash -c '. ./step-1; . ./step-{step}'"))
    }

    /// Moves two replicas of one model, too. The first paste is interrupted during their load.
    fn paste_steps(&mut self) -> Step {
        self.until_settled()?;
        let node = self.node_of("one");
        self.deploy(
            json!({"name": "packed", "replicas": 2, "worker_selector": {"worker-name": node}}),
        )?;
        self.until_settled()?;
        self.save_steps(&node)?;
        let before = self.settings();

        with_client(self.scene, &["packed"], || {
            self.finish(self.paste(2, "SCHEDULE_MINUTES=1"))?.expect(1, "label selector")?;
            self.scene.expect_spec(&node, "unschedulable", ())?;
            self.finish(self.paste(3, ""))?.expect(0, "")?;
            self.expect_settings(&before)?;
            self.edit("packed", &json!({"worker_selector": {"worker-name": null}}))?;
            self.until_settled()?;

            self.interrupt_load(self.paste(2, ""))?;
            for _ in 0..2 {
                self.finish(self.paste(2, ""))?.expect(0, "drained")?;
            }
            self.reboot(&node)?;
            for _ in 0..2 {
                self.finish(self.paste(3, ""))?.expect(0, "uncordoned")?;
            }
            self.expect_settings(&before)
        })
    }

    fn interrupt_load(&self, mut run: RunningCommand) -> Step {
        until("the new replica", || run.output().contains("starting"))
            .map_err(|error| format!("{error}:\n{}", run.output()))?;
        run.interrupt(Interruption::CtrlC);
        finish(run).expect(130, "")
    }

    /// GPUStack calls a replica without a health path `running` before its load, so a move would remove the only loaded one.
    fn refuse_unchecked_model(&self) -> Step {
        let version = json!({"image_name": "test/engine:load-20", "custom_framework": "cuda", "run_command": "serve --port {{port}}"});
        self.call("POST", "inference-backends", &json!({"backend_name": "unchecked-custom", "default_version": "v1", "version_configs": {"v1": version}}))?;
        let model = self
            .deploy(json!({"name": "unchecked", "replicas": 1, "backend": "unchecked-custom"}))?;
        self.until_settled()?;

        let (node, before) = (self.node_of("unchecked"), self.settings());
        let line = format!(
            "kubectl gpustack-ha drain {node} {SKIP_MODELS} --yes --move-models --until exit --exec true"
        );
        with_client(self.scene, &["unchecked"], || {
            self.finish(self.start_as_user(&line))?.expect(1, "cannot move unchecked")
        })?;
        self.expect_settings(&before)?;
        self.call("DELETE", &format!("models/{}", model["id"]), &Value::Null).map(drop)
    }

    /// Stops moves that have not finished. None may remove the only running replica, or another user's count.
    fn give_up(&self) -> Step {
        self.until_settled()?;
        let (node, before) = (self.node_of("one"), self.settings());
        self.scene.admin(&format!(
            "kubectl gpustack-ha drain-plan {node} {SKIP_MODELS} --fail-on=never -o sh > plan.sh"
        ))?;
        self.interrupt_load(self.start_as_user("MOVE_MODELS=1 sh plan.sh"))?;
        self.expect_settings(&before)?;
        self.until_settled()?;

        self.save_steps(&node)?;
        self.interrupt_load(self.paste(2, ""))?;
        self.edit("one", &json!({"replicas": 3}))?;
        self.finish(self.paste(3, ""))?.expect(0, "one keeps 3 replicas")?;

        let rule = json!({"start_cron": "0 0 1 1 *", "duration_seconds": 60, "replicas": 3});
        self.edit("one", &json!({"scaling_schedule": {"enabled": true, "baseline_replicas": 3, "rules": [rule]}}))?;
        self.finish(self.paste(2, ""))?.expect(1, "a schedule")?;
        self.scene.expect_spec(&node, "unschedulable", ())
    }
}
