//! Simulates all kubelets of a cluster: sockets for each bound pod, pod statuses, deletions and
//! heartbeats. Also simulates a volume provisioner, and Kueue's removal of its finalizer.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{Api, has_condition, namespace, str_at};
use crate::cluster::Cluster;
use crate::gpustack;
use crate::kueue;
use crate::reboots::{self, Reboots};
use crate::settling;
use crate::sockets::Sockets;
use crate::state::State;
use crate::volumes::Volumes;

/// The reasons why a pod cannot run: its node has another operating system, or its volumes are not
/// mounted.
pub const NOT_RUNNING_REASONS: [&str; 2] = ["PodOSNotSupported", "ContainerCreating"];

/// An image that cannot be pulled.
pub const MISSING_IMAGE: &str = "example.com/missing:1";

/// An image that cannot be pulled while `hold_pulls` is set.
pub const REMOTE_IMAGE: &str = "example.com/remote:1";

const KUEUE_FINALIZER: &str = "kueue.x-k8s.io/managed";
const KUEUE_LABELS: [(&str, &str); 2] =
    [("app.kubernetes.io/name", "kueue"), ("control-plane", "controller-manager")];
const WORKER_LABELS: [(&str, &str); 2] = [
    ("app.kubernetes.io/part-of", "gpustack-operator"),
    ("app.kubernetes.io/component", "operator"),
];

/// The labels of the controller that sets the readiness gates of other pods.
const GATE_CONTROLLER_LABELS: [(&str, &str); 1] =
    [("app.kubernetes.io/name", "aws-load-balancer-controller")];

/// The simulated kubelets, which run on a background thread until `stop` is called.
pub struct Kubelets {
    stop: Arc<AtomicBool>,
    /// The nodes whose kubelet has stopped reporting.
    silent: Arc<Mutex<BTreeSet<String>>>,
    holds: Arc<Holds>,
    thread: JoinHandle<()>,
}

#[derive(Default)]
struct Holds {
    starts: AtomicBool,
    stops: AtomicBool,
    pulls: AtomicBool,
}

impl Kubelets {
    pub fn start(cluster: &Cluster, state: &State) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let silent = Arc::<Mutex<BTreeSet<String>>>::default();
        let holds = Arc::<Holds>::default();
        let mut kubelets = KubeletLoop {
            holds: Arc::clone(&holds),
            api: Api::new(&cluster.kubeconfig),
            sockets: Sockets::new(cluster.authority.server_config()),
            addresses: state
                .nodes
                .iter()
                .zip(0..)
                .map(|(node, index)| (node.name.clone(), node_address(index)))
                .collect(),
            systems: state
                .nodes
                .iter()
                .filter_map(|node| {
                    Some((node.name.clone(), node.labels.get("kubernetes.io/os")?.clone()))
                })
                .collect(),
            silent: Arc::clone(&silent),
            kueue: kueue::directory_if_requested(state)
                .map(|folder| kueue::Processes::new(&folder, &cluster.kubeconfig)),
            gpustack: gpustack::Workers::default(),
            reboots: Reboots::default(),
            pods: BTreeMap::new(),
            assigned_addresses: 0,
        };
        let thread = std::thread::spawn({
            let stop = Arc::clone(&stop);
            move || {
                let (mut heartbeat, mut provision) = (Instant::now(), Instant::now());
                while !stop.load(Ordering::Relaxed) {
                    if heartbeat <= Instant::now() {
                        kubelets.adopt_new_nodes();
                        kubelets.renew_node_leases();
                        // With many nodes, renewing all leases would leave no time for the pods.
                        let seconds = if kubelets.addresses.len() > 30 { 20 } else { 5 };
                        heartbeat = Instant::now() + Duration::from_secs(seconds);
                    }
                    if provision <= Instant::now() {
                        provision = Instant::now() + Duration::from_millis(500);
                        kubelets.provision_volumes();
                    }
                    kubelets.reboots.observe(&kubelets.api);
                    kubelets.sync_pods();
                    std::thread::sleep(Duration::from_millis(100));
                }
            }
        });
        Self { stop, silent, holds, thread }
    }

    /// Keeps new pods from becoming Ready.
    pub fn hold_starts(&self, holds: bool) {
        self.holds.starts.store(holds, Ordering::Relaxed);
    }

    /// Keeps new pods from pulling [`REMOTE_IMAGE`].
    pub fn hold_pulls(&self, holds: bool) {
        self.holds.pulls.store(holds, Ordering::Relaxed);
    }

    /// Keeps deleted pods Terminating.
    pub fn hold_stops(&self, holds: bool) {
        self.holds.stops.store(holds, Ordering::Relaxed);
    }

    /// Stops the kubelet and the pods of `node`, and leaves it to the node controller to notice.
    pub fn power_off(&self, node: &str) {
        self.silent.lock().expect("nodes").insert(node.to_owned());
    }

    /// Stops the heartbeats and deletions of `node`, and sets its Ready condition to Unknown right
    /// away.
    pub fn make_unresponsive(&self, api: &Api, node: &str) {
        self.power_off(node);
        let unknown = json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown", "reason": "NodeStatusUnknown",
            "message": "Kubelet stopped posting node status.", "lastTransitionTime": now()}]}});
        api.strategic_merge(&format!("/api/v1/nodes/{node}/status"), &unknown)
            .expect("the node's status");
        // Mark the pods not Ready, as the node controller does when it detects the failure itself.
        let unready = json!({"status": {"conditions": [{"type": "Ready", "status": "False", "reason": "NodeNotReady", "lastTransitionTime": now()}]}});
        let pods = api.list("/api/v1/pods");
        for pod in pods
            .iter()
            .filter(|pod| str_at(pod, "/spec/nodeName") == node && has_condition(pod, "Ready"))
        {
            // A webhook may reject this update, as it would the node controller's.
            let _ = api.strategic_merge(&format!("{}/status", pod_path(pod)), &unready);
        }
    }

    /// Starts the kubelet and the pods of a node again.
    pub fn power_on(&self, api: &Api, node: &str) {
        self.silent.lock().expect("nodes").remove(node);
        let ready = json!({"type": "Ready", "status": "True", "lastHeartbeatTime": now()});
        api.strategic_merge(
            &format!("/api/v1/nodes/{node}/status"),
            &json!({"status": {"conditions": [ready]}}),
        )
        .expect("the node's status");
    }

    pub fn stop(self) {
        self.stop.store(true, Ordering::Relaxed);
        self.thread.join().expect("the kubelets' thread");
    }
}

/// Returns the address of the node at `index` in the state file.
pub fn node_address(index: u8) -> IpAddr {
    IpAddr::V4(Ipv4Addr::new(10, 10, 0, index + 1))
}

/// Returns the current time in the API's format, with a precision of seconds.
pub fn now() -> String {
    jiff::Timestamp::now().strftime("%Y-%m-%dT%H:%M:%SZ").to_string()
}

struct KubeletLoop {
    holds: Arc<Holds>,
    api: Api,
    sockets: Sockets,
    addresses: BTreeMap<String, IpAddr>,
    /// The operating system of nodes that do not run Linux.
    systems: BTreeMap<String, String>,
    silent: Arc<Mutex<BTreeSet<String>>>,
    /// The processes of Kueue's pods; `None` if Kueue is simulated.
    kueue: Option<kueue::Processes>,
    gpustack: gpustack::Workers,
    reboots: Reboots,
    pods: BTreeMap<String, PodRecord>,
    assigned_addresses: u16,
}

/// How often a pod without a probe is Ready before it stays in its crash loop. A real one is at each
/// start, but the cluster has to settle.
const BRIEF_STARTS: u8 = 2;

/// Returns whether a pod is Ready as soon as its containers run.
fn is_ready_once_started(pod: &Value) -> bool {
    let mut containers = pod["spec"]["containers"].as_array().into_iter().flatten();
    pod["spec"]["readinessGates"].is_null()
        && containers.all(|it| it["readinessProbe"].is_null() && it["startupProbe"].is_null())
}

/// The kubelet's state for one pod.
struct PodRecord {
    address: IpAddr,
    started: Instant,
    ending: Option<Instant>,
    stage: PodStage,
    next_try: Instant,
    /// How often it was Ready for a moment before it crashed.
    brief_starts: u8,
    /// The restarts in its crash loop, which begins after the first short back-offs.
    restarts: u32,
    /// The reboots of its node that it has gone through or missed.
    reboots: u32,
    /// The restarts that those have caused.
    restarts_after_reboots: u32,
}

#[derive(PartialEq, Clone, Copy)]
enum PodStage {
    New,
    Starting,
    /// Its container runs between two crashes, and is not Ready.
    Restarted,
    /// Its container has exited, and the back-off is not reported yet.
    Exited,
    Crashing,
    /// The pod has no probe, and its process has not failed yet.
    BrieflyReady,
    Ready,
    /// The pod has completed, or its deletion was confirmed.
    Done,
}

impl PodRecord {
    /// Returns the next stage of a crash loop: running, terminated, and then the back-off.
    fn advance_crash_loop(&mut self, is_ready_at_start: bool, is_endless: bool) -> PodStage {
        let (stage, milliseconds) = match self.stage {
            PodStage::Restarted | PodStage::BrieflyReady => (PodStage::Exited, 200),
            PodStage::Exited => (PodStage::Crashing, 800),
            _ if is_endless || is_ready_at_start && self.brief_starts < BRIEF_STARTS => {
                (PodStage::BrieflyReady, 1000)
            }
            PodStage::Crashing => (PodStage::Crashing, 1000),
            _ => (PodStage::Restarted, 200),
        };
        self.brief_starts =
            self.brief_starts.saturating_add(u8::from(stage == PodStage::BrieflyReady));
        self.restarts += u32::from(matches!(stage, PodStage::Restarted | PodStage::BrieflyReady));
        self.next_try =
            Instant::now() + Duration::from_millis(if is_endless { 1000 } else { milliseconds });
        stage
    }
}

fn crashes(pod: &Value) -> bool {
    annotation_flag(pod, "crash") || annotation_flag(pod, "oom-loop")
}

impl KubeletLoop {
    /// Starts kubelets for the KWOK nodes that a drainer has created.
    fn adopt_new_nodes(&mut self) {
        for node in self.api.list("/api/v1/nodes") {
            let name = str_at(&node, "/metadata/name");
            if node["metadata"]["annotations"]["kwok.x-k8s.io/node"].is_null()
                || self.addresses.contains_key(name)
            {
                continue;
            }
            let address = node_address(u8::try_from(self.addresses.len()).expect("few nodes"));
            let status = json!({"status": {"addresses": [{"type": "InternalIP", "address": address}],
                "conditions": [{"type": "Ready", "status": "True", "reason": "Kubelet", "message": "", "lastTransitionTime": now(), "lastHeartbeatTime": now()}]}});
            if self.api.strategic_merge(&format!("/api/v1/nodes/{name}/status"), &status).is_ok() {
                self.addresses.insert(name.to_owned(), address);
            }
        }
    }

    /// Renews the Lease of every node whose kubelet is running.
    fn renew_node_leases(&self) {
        for name in self.addresses.keys() {
            if self.silent.lock().expect("nodes").contains(name) {
                continue;
            }
            let time = jiff::Timestamp::now().strftime("%Y-%m-%dT%H:%M:%S.%6fZ").to_string();
            let leases = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
            let spec =
                json!({"holderIdentity": name, "leaseDurationSeconds": 40, "renewTime": time});
            if self.api.merge_patch(&format!("{leases}/{name}"), &json!({"spec": spec})).is_err() {
                let lease = json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": name}, "spec": spec});
                let _ = self.api.post(leases, &lease);
            }
        }
    }

    /// Provisions volumes for the claims for which the scheduler has selected a node.
    fn provision_volumes(&self) {
        for claim in self.api.list_cached("/api/v1/persistentvolumeclaims") {
            let chosen =
                claim["metadata"]["annotations"]["volume.kubernetes.io/selected-node"].is_string();
            if !chosen || str_at(&claim, "/status/phase") != "Pending" {
                continue;
            }
            let (spec, uid) = (&claim["spec"], str_at(&claim, "/metadata/uid"));
            let volume = json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": format!("made-{uid}")},
                "spec": {"capacity": spec["resources"]["requests"], "accessModes": spec["accessModes"], "storageClassName": spec["storageClassName"],
                    "persistentVolumeReclaimPolicy": "Retain", "csi": {"driver": "made.example.com", "volumeHandle": uid},
                    "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": namespace(&claim), "name": claim["metadata"]["name"], "uid": uid}}});
            let _ = self.api.post("/api/v1/persistentvolumes", &volume);
        }
    }

    fn sync_pods(&mut self) {
        let watched = self.api.list_cached("/api/v1/pods");
        let pods: Vec<&Value> = watched.iter().map(AsRef::as_ref).collect();
        let silent = self.silent.lock().expect("nodes").clone();
        let present: BTreeSet<&str> = pods.iter().map(|pod| str_at(pod, "/metadata/uid")).collect();
        self.pods.retain(|uid, _| {
            let stays = present.contains(uid.as_str());
            if !stays {
                self.sockets.close(uid);
                self.kueue.iter_mut().for_each(|kueue| kueue.kill(uid));
            }
            stays
        });
        let gates_are_set = has_ready_pod(&pods, &GATE_CONTROLLER_LABELS);
        let volumes = Volumes::read(&self.api);
        volumes.reconcile(&self.api, &pods, &silent);
        for pod in &pods {
            let node = str_at(pod, "/spec/nodeName");
            if silent.contains(node) {
                let record = self.pods.get_mut(str_at(pod, "/metadata/uid"));
                if let Some(record) = record.filter(|record| record.stage == PodStage::Ready) {
                    record.stage = PodStage::New;
                }
                self.sockets.close(str_at(pod, "/metadata/uid"));
                self.kueue.iter_mut().for_each(|kueue| kueue.kill(str_at(pod, "/metadata/uid")));
            } else if let Some(&address) = self.addresses.get(node) {
                self.sync_pod(pod, address, gates_are_set, &volumes);
            }
        }
        self.gpustack.reconcile(&self.api, &pods);
        match &mut self.kueue {
            Some(kueue) => {
                kueue.sync_certificates(&self.api);
                self.clean_up_workloads(&pods);
            }
            None => self.remove_kueue_finalizers(&pods),
        }
    }

    /// Advances a pod by one step of its lifecycle.
    fn sync_pod(
        &mut self,
        pod: &Value,
        node_address: IpAddr,
        gates_are_set: bool,
        volumes: &Volumes,
    ) {
        let uid = str_at(pod, "/metadata/uid");
        let host = pod["spec"]["hostNetwork"] == true;
        let reboot = self.reboots.of_pod(pod);
        if !self.pods.contains_key(uid) {
            self.assigned_addresses += 1;
            let [high, low] = self.assigned_addresses.to_be_bytes();
            let address =
                if host { node_address } else { IpAddr::V4(Ipv4Addr::new(10, 20, high, low)) };
            let fresh = PodRecord {
                address,
                started: Instant::now(),
                ending: None,
                stage: PodStage::New,
                next_try: Instant::now(),
                brief_starts: 0,
                restarts: 2,
                reboots: reboot.as_ref().map_or(0, |reboot| reboot.count),
                restarts_after_reboots: 0,
            };
            self.pods.insert(uid.to_owned(), fresh);
        }
        let Some(record) = self.pods.get_mut(uid) else {
            return;
        };
        if record.stage == PodStage::Done {
            return;
        }
        if let Some(reboot) = reboot.filter(|reboot| reboot.count > record.reboots) {
            if reboot.has_stale_statuses {
                return;
            }
            let crash = json!({"metadata": {"annotations": {"test.gpustack-ha/crash": reboot.is_broken.to_string()}}});
            if reboot.is_broken || annotation_flag(pod, "crash") {
                let _ = self.api.merge_patch(&pod_path(pod), &crash);
            }
            let _ = self
                .api
                .strategic_merge(&format!("{}/status", pod_path(pod)), &reboots::ended_status(pod));
            self.sockets.close(uid);
            (record.reboots, record.stage, record.started) =
                (reboot.count, PodStage::New, Instant::now());
            record.restarts_after_reboots += 1;
            record.next_try = Instant::now() + Duration::from_millis(500);
            return;
        }
        let mut real_kueue = self.kueue.as_mut().filter(|_| kueue::is_kueue_pod(pod));
        let (address, restarts, after_reboots) =
            (record.address, record.restarts, record.restarts_after_reboots);
        let status = |stage, taken: &[u16]| {
            let restarts =
                restarts + u32::from(matches!(stage, PodStage::Restarted | PodStage::BrieflyReady));
            pod_status(pod, stage, [restarts, after_reboots], [address, node_address], taken)
        };
        if pod["metadata"]["deletionTimestamp"].is_string() {
            let ending = *record.ending.get_or_insert_with(|| {
                let hook = pod.pointer("/spec/containers/0/lifecycle/preStop/sleep/seconds");
                Instant::now()
                    + Duration::from_secs(hook.and_then(Value::as_u64).unwrap_or(0))
                    + annotation_duration(pod, "stop-delay").unwrap_or(Duration::from_millis(500))
            });
            // The process keeps serving until it exits.
            let ended = real_kueue.as_mut().is_none_or(|kueue| kueue.terminate_pod_process(uid));
            if Instant::now() < ending || !ended || self.holds.stops.load(Ordering::Relaxed) {
                return;
            }
            self.sockets.close(uid);
            let path = pod_path(pod);
            let terminated = record.stage == PodStage::Done
                || self
                    .api
                    .strategic_merge(&format!("{path}/status"), &status(PodStage::Done, &[]))
                    .is_ok();
            let options = json!({"apiVersion": "v1", "kind": "DeleteOptions", "gracePeriodSeconds": 0, "preconditions": {"uid": uid}});
            if terminated && self.api.delete(&path, &options).is_ok() {
                record.stage = PodStage::Done;
            }
            return;
        }
        if str_at(pod, "/status/phase") == "Succeeded" || str_at(pod, "/status/phase") == "Failed" {
            return;
        }
        // `pkg/kubelet/lifecycle/predicate.go`, rejectPodAdmissionBasedOnOSField.
        let system =
            self.systems.get(str_at(pod, "/spec/nodeName")).map_or("linux", String::as_str);
        if pod["spec"]["os"]["name"].as_str().is_some_and(|own| own != system) {
            let rejected = json!({"metadata": {"uid": uid}, "status": {"phase": "Failed", "reason": NOT_RUNNING_REASONS[0],
                "message": "Pod was rejected: Failed to admit pod as the OS field doesn't match \
                    node OS", "startTime": now()}});
            let _ = self.api.strategic_merge(&format!("{}/status", pod_path(pod)), &rejected);
            return;
        }
        let image = str_at(pod, "/spec/containers/0/image");
        let lacks_image = image == MISSING_IMAGE
            || image == REMOTE_IMAGE && self.holds.pulls.load(Ordering::Relaxed);
        if record.stage == PodStage::New
            && (lacks_image || !(volumes.are_attached(pod) && can_mount_volumes(&self.api, pod)))
        {
            let reason = if lacks_image { "ImagePullBackOff" } else { NOT_RUNNING_REASONS[1] };
            let containers = [
                json!({"name": str_at(pod, "/spec/containers/0/name"), "image": "", "imageID": "", "ready": false, "restartCount": 0,
                "state": {"waiting": {"reason": reason}}}),
            ];
            let waits = json!({"metadata": {"uid": uid}, "status": {"phase": "Pending", "containerStatuses": containers, "startTime": now()}});
            if pod["status"]["containerStatuses"].is_null() {
                let _ = self.api.strategic_merge(&format!("{}/status", pod_path(pod)), &waits);
            }
            return;
        }
        let age = record.started.elapsed();
        let (mut stage, mut taken) = (record.stage, Vec::new());
        if let Some(kueue) = real_kueue {
            let others = listening_ports(pod).into_keys().filter(|port| !kueue::owns_port(*port));
            taken = self.sockets.open(uid, record.address, others);
            stage = if kueue.is_ready(pod, record.address) {
                PodStage::Ready
            } else {
                PodStage::Starting
            };
        } else if stage != PodStage::Ready && record.next_try <= Instant::now() {
            if let Some((_, seconds)) =
                str_at(pod, "/spec/containers/0/image").split_once("engine:load-")
            {
                self.sockets
                    .start_loading(uid, Duration::from_secs(seconds.parse().expect("seconds")));
            }
            taken = self.sockets.open(uid, record.address, listening_ports(pod).keys().copied());
            stage = if !taken.is_empty() || crashes(pod) {
                let is_ready_at_start = !taken.is_empty() && is_ready_once_started(pod);
                record.advance_crash_loop(is_ready_at_start, annotation_flag(pod, "oom-loop"))
            } else if age
                < annotation_duration(pod, "start-delay").unwrap_or(Duration::from_millis(300))
                || annotation_flag(pod, "never-ready")
                || self.holds.starts.load(Ordering::Relaxed)
                || pod["spec"]["readinessGates"].is_array() && !gates_are_set
            {
                PodStage::Starting
            } else {
                PodStage::Ready
            };
        }
        if let Some(life) = annotation_duration(pod, "completes")
            && age >= life
        {
            self.sockets.close(uid);
            stage = PodStage::Done;
        }
        // Patch only on a change, because the harness detects a settled cluster by the absence of
        // updates.
        if stage != record.stage
            && self
                .api
                .strategic_merge(&format!("{}/status", pod_path(pod)), &status(stage, &taken))
                .is_ok()
        {
            record.stage = stage;
        }
    }

    /// Simulates the GPUStack worker next to a real Kueue. Once all pods in a ModelDeployment's
    /// group are terminating, it deletes the group's Workload, and Kueue then releases the pods.
    fn clean_up_workloads(&self, pods: &[&Value]) {
        if !has_ready_pod(pods, &WORKER_LABELS) {
            return;
        }
        let ordinal = |pod: &&Value| {
            pod["metadata"]["labels"]["modeldeployment.gpustack.ai/pod-ordinal"].is_string()
        };
        let (active, terminating): (Vec<&Value>, Vec<&Value>) = pods
            .iter()
            .copied()
            .filter(|pod| is_model_deployment_pod(pod))
            .filter(ordinal)
            .partition(|pod| !pod["metadata"]["deletionTimestamp"].is_string());
        let active: BTreeSet<_> = active.into_iter().map(pod_group).collect();
        let terminating: BTreeSet<_> = terminating.into_iter().map(pod_group).collect();
        for (namespace, name) in terminating.difference(&active) {
            let _ = self.api.delete(
                &format!("/apis/kueue.x-k8s.io/v1beta2/namespaces/{namespace}/workloads/{name}"),
                &json!({"apiVersion": "v1", "kind": "DeleteOptions"}),
            );
        }
    }

    /// Simulates Kueue: while a replica is Ready and not terminating, it removes its finalizer from
    /// deleted pods that have stopped. A ModelDeployment's pod also needs a Ready worker, and the
    /// ordinal label that older workers do not set.
    fn remove_kueue_finalizers(&self, pods: &[&Value]) {
        if !has_ready_pod(pods, &KUEUE_LABELS) {
            return;
        }
        let worker_is_ready = has_ready_pod(pods, &WORKER_LABELS);
        for pod in pods
            .iter()
            .copied()
            .filter(|pod| self.has_stopped(pod) && can_release(pod, worker_is_ready))
        {
            let held: Vec<&Value> =
                pod["metadata"]["finalizers"].as_array().into_iter().flatten().collect();
            if held.iter().any(|finalizer| **finalizer == KUEUE_FINALIZER) {
                let left: Vec<_> =
                    held.into_iter().filter(|finalizer| **finalizer != KUEUE_FINALIZER).collect();
                // This fails while Kueue's webhook is down, and is retried on the next pass.
                let _ = self.api.merge_patch(
                    &pod_path(pod),
                    &json!({"metadata": {"finalizers": left, "uid": pod["metadata"]["uid"]}}),
                );
            }
        }
    }

    /// Returns whether Kueue considers a deleted pod stopped.
    fn has_stopped(&self, pod: &Value) -> bool {
        // Kueue removes the finalizer of a pod without a group immediately
        // (`pkg/controller/jobs/pod/pod_controller.go`, Load). That is visible only if there is no
        // grace period to wait for.
        let at_once =
            !is_model_deployment_pod(pod) && pod["metadata"]["deletionGracePeriodSeconds"] == 0;
        at_once
            || self
                .pods
                .get(str_at(pod, "/metadata/uid"))
                .and_then(|record| record.ending)
                .is_some_and(|end| end <= Instant::now())
    }
}

/// Returns whether Kueue can remove its finalizer from a pod. A ModelDeployment's pod needs a Ready
/// worker and an ordinal.
fn can_release(pod: &Value, worker_is_ready: bool) -> bool {
    !is_model_deployment_pod(pod)
        || (worker_is_ready
            && pod["metadata"]["labels"]["modeldeployment.gpustack.ai/pod-ordinal"].is_string())
}

/// Returns the namespace and name of a pod's Kueue pod group.
fn pod_group(pod: &Value) -> (String, String) {
    (
        namespace(pod).to_owned(),
        str_at(pod, "/metadata/labels/kueue.x-k8s.io~1pod-group-name").to_owned(),
    )
}

/// Returns whether the CSI drivers of a pod's claims are registered on its node
/// (`pkg/volume/csi/csi_client.go`, newCsiDriverClient). A node without a CSINode has all drivers.
fn can_mount_volumes(api: &Api, pod: &Value) -> bool {
    let volumes = pod["spec"]["volumes"].as_array().into_iter().flatten();
    let mut claims = volumes
        .filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str())
        .peekable();
    if claims.peek().is_none() {
        return true;
    }
    let node =
        api.get(&format!("/apis/storage.k8s.io/v1/csinodes/{}", str_at(pod, "/spec/nodeName")));
    let Ok(node) = node else { return true };
    let registered = |driver: &Value| {
        let mut drivers = node["spec"]["drivers"].as_array().into_iter().flatten();
        driver.is_null() || drivers.any(|registered| registered["name"] == *driver)
    };
    claims.all(|claim| {
        let claim = api
            .get(&format!("/api/v1/namespaces/{}/persistentvolumeclaims/{claim}", namespace(pod)));
        let volume = claim.and_then(|claim| {
            api.get(&format!("/api/v1/persistentvolumes/{}", str_at(&claim, "/spec/volumeName")))
        });
        volume.is_ok_and(|volume| registered(&volume["spec"]["csi"]["driver"]))
    })
}

/// Returns whether a pod with these labels is Ready and not terminating.
fn has_ready_pod(pods: &[&Value], labels: &[(&str, &str)]) -> bool {
    pods.iter().any(|pod| {
        let own = &pod["metadata"]["labels"];
        labels.iter().all(|(key, value)| own[*key] == *value)
            && has_condition(pod, "Ready")
            && settling::is_active(pod)
    })
}

fn is_model_deployment_pod(pod: &Value) -> bool {
    let owners = pod["metadata"]["ownerReferences"].as_array();
    owners.into_iter().flatten().any(|owner| owner["kind"] == "ModelDeployment")
}

fn pod_path(pod: &Value) -> String {
    format!("/api/v1/namespaces/{}/pods/{}", namespace(pod), str_at(pod, "/metadata/name"))
}

fn test_annotation<'a>(pod: &'a Value, name: &str) -> Option<&'a str> {
    pod["metadata"]["annotations"].get(format!("test.gpustack-ha/{name}"))?.as_str()
}

fn annotation_flag(pod: &Value, name: &str) -> bool {
    test_annotation(pod, name) == Some("true")
}

fn annotation_duration(pod: &Value, name: &str) -> Option<Duration> {
    test_annotation(pod, name)
        .map(|value| Duration::from_secs_f64(value.parse().expect("seconds in an annotation")))
}

/// Returns the regular containers and the sidecars.
fn long_running_containers(pod: &Value) -> impl Iterator<Item = &Value> {
    let sidecars = pod["spec"]["initContainers"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|container| container["restartPolicy"] == "Always");
    pod["spec"]["containers"].as_array().into_iter().flatten().chain(sidecars)
}

/// Returns the TCP ports that a pod listens on, each with its container. They are taken from
/// arguments, declared ports and probes.
fn listening_ports(pod: &Value) -> BTreeMap<u16, &str> {
    let mut ports = BTreeMap::new();
    for container in long_running_containers(pod) {
        for argument in
            strings(&container["args"]).into_iter().chain(strings(&container["command"]))
        {
            if let Some(port) = port_in_argument(&argument) {
                ports.entry(port).or_insert(str_at(container, "/name"));
            }
        }
    }
    for container in long_running_containers(pod) {
        let declared = container["ports"]
            .as_array()
            .into_iter()
            .flatten()
            .filter(|port| port["protocol"] != "UDP")
            .map(|port| &port["containerPort"]);
        let probed =
            ["livenessProbe", "readinessProbe", "startupProbe"].into_iter().flat_map(|probe| {
                [
                    &container[probe]["httpGet"]["port"],
                    &container[probe]["tcpSocket"]["port"],
                    &container[probe]["grpc"]["port"],
                ]
            });
        for port in declared.chain(probed).filter_map(Value::as_u64) {
            ports.entry(u16::try_from(port).expect("a port")).or_insert(str_at(container, "/name"));
        }
    }
    ports
}

/// Returns the strings in a JSON array.
fn strings(value: &Value) -> Vec<String> {
    value.as_array().into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
}

/// Extracts the port from an argument like `--http-endpoint=localhost:29652` or
/// `--metrics-bind-address=:8080`.
fn port_in_argument(argument: &str) -> Option<u16> {
    let (host, port) = argument.split_once('=')?.1.rsplit_once(':')?;
    matches!(host, "" | "localhost" | "127.0.0.1" | "0.0.0.0" | "[::]")
        .then(|| port.parse().ok())?
}

fn pod_status(
    pod: &Value,
    stage: PodStage,
    [crashes_so_far, reboots]: [u32; 2],
    [address, host]: [IpAddr; 2],
    taken: &[u16],
) -> Value {
    let is_ready = matches!(stage, PodStage::Ready | PodStage::BrieflyReady);
    let loops = matches!(
        stage,
        PodStage::Restarted | PodStage::BrieflyReady | PodStage::Exited | PodStage::Crashing
    );
    let owned_by_job = pod["metadata"]["ownerReferences"]
        .as_array()
        .into_iter()
        .flatten()
        .any(|owner| owner["kind"] == "Job");
    let deleted = pod["metadata"]["deletionTimestamp"].is_string();
    let failed =
        stage == PodStage::Done && ((deleted && owned_by_job) || annotation_flag(pod, "fails"));
    let colliding: BTreeSet<&str> = listening_ports(pod)
        .into_iter()
        .filter(|(port, _)| taken.contains(port))
        .map(|(_, container)| container)
        .collect();
    let time = now();
    let containers: Vec<Value> = long_running_containers(pod)
        .filter(|container| {
            pod["spec"]["containers"]
                .as_array()
                .into_iter()
                .flatten()
                .any(|other| other["name"] == container["name"])
        })
        .map(|container| {
            let (code, reason) = if annotation_flag(pod, "oom-loop") { (137, "OOMKilled") } else { (1, "Error") };
            let crash = json!({"terminated": {"exitCode": code, "reason": reason, "startedAt": time, "finishedAt": time}});
            let crashing = loops && (crashes(pod) || colliding.contains(str_at(container, "/name")));
            let exit = i32::from(failed) * 143;
            let state = match stage {
                PodStage::Exited if crashing => crash.clone(),
                PodStage::Crashing if crashing => json!({"waiting": {"reason": "CrashLoopBackOff", "message": "back-off restarting failed container"}}),
                PodStage::Done => {
                    json!({"terminated": {"exitCode": exit, "reason": if failed { "Error" } else { "Completed" }, "finishedAt": time}})
                }
                // Nothing else tells such a pod from one that is still starting.
                _ if annotation_flag(pod, "never-ready") => {
                    let earlier = jiff::Timestamp::now() - Duration::from_mins(1);
                    json!({"running": {"startedAt": format!("{earlier:.0}")}})
                }
                _ => json!({"running": {"startedAt": time}}),
            };
            let last = if crashing { crash } else { json!({}) };
            json!({"name": container["name"], "image": container["image"], "imageID": "", "ready": is_ready,
                "started": state["running"].is_object(), "restartCount": u32::from(crashing) * crashes_so_far + reboots, "state": state, "lastState": last})
        })
        .collect();
    let ready = if is_ready { "True" } else { "False" };
    let reason = (!is_ready).then_some("ContainersNotReady");
    let conditions: Vec<Value> = [
        ("Initialized", "True", None),
        ("Ready", ready, reason),
        ("ContainersReady", ready, reason),
    ]
    .into_iter()
    .map(|(kind, status, reason)| json!({"type": kind, "status": status, "reason": reason, "lastTransitionTime": time}))
    .collect();
    let phase = match stage {
        PodStage::Done if failed => "Failed",
        PodStage::Done => "Succeeded",
        _ => "Running",
    };
    json!({"metadata": {"uid": pod["metadata"]["uid"]}, "status": {"phase": phase, "conditions": conditions, "containerStatuses": containers,
        "podIP": address, "podIPs": [{"ip": address}], "hostIP": host, "hostIPs": [{"ip": host}], "startTime": time}})
}
