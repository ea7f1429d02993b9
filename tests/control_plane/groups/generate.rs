//! Generates LeaderWorkerSets, each with its own namespace and nodes, and an update or a drain.

use fastrand::Rng;
use serde_json::{Value, json};

pub const NAME: &str = "model";
const NAME_LABEL: &str = "leaderworkerset.sigs.k8s.io/name";

/// The update or the drain that a case runs.
pub enum Event {
    Update(Value),
    /// The drain of the node at this position among those that run its pods.
    Drain(usize),
    /// The command that `--one-by-one` prints for the nodes of one worker of each group.
    OneByOne,
}

pub struct Case {
    pub namespace: String,
    pub nodes: Vec<Value>,
    pub resource: Value,
    pub budget: Option<Value>,
    pub event: Event,
    /// Whether another node with pods is cordoned before the drain, as in a pool upgrade.
    pub has_cordoned_node: bool,
}

impl Case {
    pub fn size(&self) -> usize {
        number(&self.resource["spec"]["leaderWorkerTemplate"]["size"])
    }

    pub fn replicas(&self) -> usize {
        number(&self.resource["spec"]["replicas"])
    }
}

pub fn number(value: &Value) -> usize {
    usize::try_from(value.as_u64().expect("a number")).expect("a small number")
}

/// Returns the cases of a seed, of which every second one is a drain, and one fixed case.
pub fn cases(seed: u64, count: usize) -> Vec<Case> {
    let mut rng = Rng::with_seed(seed);
    let seeded = (0..count).map(|index| case(&mut rng, format!("case-{index}"), index % 2 == 1));
    seeded.chain([slow_leaders("one-by-one".to_owned())]).collect()
}

fn node(namespace: &str, index: usize, gpus: usize) -> Value {
    json!({"name": format!("{namespace}-n{index}"), "labels": {"pool": namespace},
        "allocatable": {"nvidia.com/gpu": gpus.to_string()}})
}

fn template(namespace: &str, image: &str, start_seconds: u32) -> Value {
    json!({"metadata": {"annotations": {"test.gpustack-ha/start-delay": start_seconds.to_string()}},
        "spec": {"nodeSelector": {"pool": namespace}, "containers": [{"name": "model", "image": image,
            "resources": {"limits": {"nvidia.com/gpu": "1"}}}]}})
}

/// Two groups whose workers are Ready long before their leaders.
fn slow_leaders(namespace: String) -> Case {
    let resource = json!({"apiVersion": "leaderworkerset.x-k8s.io/v1", "kind": "LeaderWorkerSet",
        "metadata": {"namespace": namespace, "name": NAME},
        "spec": {"replicas": 2, "leaderWorkerTemplate": {"size": 2,
            "leaderTemplate": template(&namespace, "example:1", 12),
            "workerTemplate": template(&namespace, "example:1", 1)}}});
    Case {
        nodes: (0..5).map(|index| node(&namespace, index, 1)).collect(),
        resource,
        budget: None,
        event: Event::OneByOne,
        has_cordoned_node: false,
        namespace,
    }
}

fn case(rng: &mut Rng, namespace: String, is_drain: bool) -> Case {
    let (replicas, size) = (rng.usize(1..=3), rng.usize(2..=3));
    let (per_node, spare) = (rng.usize(1..=2), rng.usize(0..=size));
    let node_count = (replicas * size + spare).div_ceil(per_node);
    let nodes = (0..node_count).map(|index| node(&namespace, index, per_node));

    let (surge, unavailable) =
        [(0, 1), (0, 1), (0, 2), (1, 0), (1, 0), (1, 1), (2, 1)][rng.usize(..7)];
    let startup = ["LeaderCreated", "LeaderCreated", "LeaderReady"][rng.usize(..3)];
    let resource = |image: &str| {
        let template = template(&namespace, image, 2);
        json!({"apiVersion": "leaderworkerset.x-k8s.io/v1", "kind": "LeaderWorkerSet",
            "metadata": {"namespace": namespace, "name": NAME},
            "spec": {"replicas": replicas, "startupPolicy": startup,
                "rolloutStrategy": {"type": "RollingUpdate", "rollingUpdateConfiguration": {"maxSurge": surge, "maxUnavailable": unavailable}},
                "leaderWorkerTemplate": {"size": size, "workerTemplate": template}}})
    };

    let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"namespace": namespace, "name": NAME},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {NAME_LABEL: NAME}}}});
    let has_budget = is_drain && rng.bool();
    let event = if is_drain {
        Event::Drain(rng.usize(..100))
    } else {
        Event::Update(resource("example:2"))
    };
    Case {
        nodes: nodes.collect(),
        resource: resource("example:1"),
        budget: has_budget.then_some(budget),
        event,
        has_cordoned_node: is_drain && rng.bool(),
        namespace,
    }
}
