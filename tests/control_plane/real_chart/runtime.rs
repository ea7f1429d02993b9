//! Simulates what the processes of the operator's chart do: hook Jobs succeed, Kueue publishes its
//! CA, the worker registers its webhooks and APIs, and the replicas elect leaders.

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde_json::{Value, json};

use crate::api::{Api, has_condition, namespace, str_at};
use crate::cluster::Cluster;
use crate::load::{self, HOLDER_ANNOTATION};
use crate::{observed, settling, state};

pub const NAMESPACE: &str = "gpustack-system";
/// The namespace of a Kueue that is installed from its own chart.
pub const KUEUE_NAMESPACE: &str = "kueue-system";
pub const WORKER: &str = "gpustack-operator-worker";

const COMPLETES_ANNOTATION: &str = "test.gpustack-ha/completes";
/// Marks a Lease that its candidates neither renew nor take.
pub const FROZEN_ANNOTATION: &str = "test.gpustack-ha/frozen";
const ROUNDS_PER_RENEWAL: u32 = 10;

/// Sets the flag on drop, so that a panic ends the thread that polls it.
pub struct StopOnDrop<'a>(pub &'a AtomicBool);

impl Drop for StopOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// Simulates the processes while `action` runs.
pub fn with_processes<T>(cluster: &Cluster, action: impl FnOnce() -> T) -> T {
    let stop = AtomicBool::new(false);
    std::thread::scope(|scope| {
        scope.spawn(|| {
            let processes = Processes::new(cluster);
            for round in (0..).take_while(|_| !stop.load(Ordering::Relaxed)) {
                processes.reconcile(round % ROUNDS_PER_RENEWAL == 0);
                std::thread::sleep(Duration::from_millis(300));
            }
        });
        let _stop = StopOnDrop(&stop);
        action()
    })
}

struct Processes<'a> {
    cluster: &'a Cluster,
    api: Api,
    /// The webhook configurations and APIServices that the worker creates.
    registrations: Vec<Value>,
    leases: Vec<Value>,
}

impl<'a> Processes<'a> {
    fn new(cluster: &'a Cluster) -> Self {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let folder = root.join("tests/control_plane/fixtures/gpustack");
        let objects =
            ["common.yaml", "ha.yaml"].map(|name| state::documents_of(&folder.join(name)));
        let (mut leases, mut registrations): (Vec<_>, Vec<_>) =
            objects.concat().into_iter().partition(|object| object["kind"] == "Lease");
        registrations.retain(|object| {
            let services = ["/webhooks/0/clientConfig/service/name", "/spec/service/name"];
            services.iter().any(|pointer| str_at(object, pointer) == WORKER)
        });
        let kueue = leases.iter().find(|lease| str_at(lease, "/metadata/name").contains("kueue"));
        let separate =
            kueue.expect("Kueue's Lease").to_string().replace(NAMESPACE, KUEUE_NAMESPACE);
        leases.push(serde_json::from_str(&separate).expect("a Lease"));
        Self { cluster, api: Api::new(&cluster.kubeconfig), registrations, leases }
    }

    fn reconcile(&self, renews: bool) {
        let pods = self.api.list_cached("/api/v1/pods");
        let mut pods: Vec<&Value> = pods.iter().map(AsRef::as_ref).collect();
        pods.retain(|pod| [NAMESPACE, KUEUE_NAMESPACE].contains(&namespace(pod)));
        pods.iter().for_each(|pod| self.complete_hook(pod));
        self.leases.iter().for_each(|lease| self.elect(lease, &pods, renews));
        if renews && pods.iter().any(|pod| is_worker(pod) && has_condition(pod, "Ready")) {
            self.publish_kueue_ca();
            self.register_worker();
        } else if renews && pods.iter().any(|pod| namespace(pod) == KUEUE_NAMESPACE) {
            self.publish_kueue_ca();
        }
    }

    fn complete_hook(&self, pod: &Value) {
        let is_hook = pod["metadata"]["ownerReferences"][0]["kind"] == "Job";
        if is_hook && pod["metadata"]["annotations"][COMPLETES_ANNOTATION].is_null() {
            let patch = json!({"metadata": {"annotations": {COMPLETES_ANNOTATION: "0.5"}}});
            let path = format!(
                "/api/v1/namespaces/{}/pods/{}",
                namespace(pod),
                str_at(pod, "/metadata/name")
            );
            // The pod may be deleted already.
            let _ = self.api.merge_patch(&path, &patch);
        }
    }

    fn publish_kueue_ca(&self) {
        let client = json!({"caBundle": self.cluster.ca_bundle()});
        for kind in ["mutating", "validating"] {
            let path = format!(
                "/apis/admissionregistration.k8s.io/v1/{kind}webhookconfigurations/kueue-{kind}-webhook-configuration"
            );
            let Ok(configuration) = self.api.get(&path) else { continue };
            let webhooks = configuration["webhooks"].as_array().into_iter().flatten();
            let patches: Vec<Value> = webhooks
                .filter(|webhook| webhook["clientConfig"]["caBundle"].is_null())
                .map(|webhook| json!({"name": webhook["name"], "clientConfig": client}))
                .collect();
            if !patches.is_empty() {
                self.api.strategic_merge(&path, &json!({"webhooks": patches})).expect("a CA");
            }
        }

        let definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        for definition in self.api.list_cached(definitions) {
            let current = definition.pointer("/spec/conversion/webhook/clientConfig");
            if current.is_some_and(|client| client["caBundle"].is_null()) {
                let path = format!("{definitions}/{}", str_at(&definition, "/metadata/name"));
                let patch = json!({"spec": {"conversion": {"webhook": {"clientConfig": client}}}});
                self.api.merge_patch(&path, &patch).expect("a CA");
            }
        }
    }

    fn register_worker(&self) {
        for object in &self.registrations {
            let collection = self.api.collection_path(object).expect("a built-in kind");
            if self.api.get(&format!("{collection}/{}", str_at(object, "/metadata/name"))).is_err()
            {
                load::apply(&self.api, &load::inject_ca_bundle(self.cluster, object.clone()));
            }
        }
    }

    /// Keeps a Lease with its holder while that pod runs, and then passes it to another Ready pod.
    fn elect(&self, template: &Value, pods: &[&Value], renews: bool) {
        let name = str_at(template, "/metadata/name");
        let workload = &template["metadata"]["annotations"][HOLDER_ANNOTATION];
        let sets = self.api.list_cached("/apis/apps/v1/replicasets");
        let identities: Vec<String> = pods
            .iter()
            .filter(|pod| *workload == observed::workload_key(pod, &sets) && is_candidate(pod))
            .map(|pod| load::holder_identity(template, pod))
            .collect();
        let leases = self.api.list_cached("/apis/coordination.k8s.io/v1/leases");
        let lease = leases.iter().find(|lease| {
            str_at(lease, "/metadata/name") == name && namespace(lease) == namespace(template)
        });
        if lease
            .is_some_and(|lease| lease["metadata"]["annotations"][FROZEN_ANNOTATION].is_string())
        {
            return;
        }
        let holder = lease.map_or("", |lease| str_at(lease, "/spec/holderIdentity"));

        let next = identities.iter().find(|identity| *identity == holder).or(identities.first());
        if let Some(next) = next.filter(|next| renews || *next != holder) {
            let mut lease = template.clone();
            lease["metadata"] = json!({"name": name, "namespace": namespace(template)});
            lease["spec"]["holderIdentity"] = json!(next);
            lease["spec"]["renewTime"] = load::future_renew_time();
            load::apply(&self.api, &lease);
        }
    }
}

pub fn is_worker(pod: &Value) -> bool {
    str_at(pod, "/metadata/name").starts_with(WORKER)
}

/// Returns whether a pod takes part in its election. NFD's master does so only with a flag.
fn is_candidate(pod: &Value) -> bool {
    let mut args = pod["spec"]["containers"][0]["args"].as_array().into_iter().flatten();
    let is_nfd = pod["metadata"]["labels"]["role"] == "master";
    settling::is_active(pod)
        && has_condition(pod, "Ready")
        && (!is_nfd || args.any(|arg| arg == "-enable-leader-election"))
}
