//! Asks the engines of GPUStack's models whether they answer. Their pods are Ready before the load,
//! and GPUStack's own state is wrong while a node in maintenance mode is off.

use std::collections::BTreeSet;

use futures::future::join_all;
use http::StatusCode;

use crate::catalog::replicas::Replicas;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::{Scope, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::document::models::ModelCount;
use crate::gpustack::models;

/// The paths of vLLM and SGLang, MindIE, and VoxBox (`gpustack/worker/serve_manager.py`, is_ready).
const HEALTH_PATHS: [&str; 3] = ["/health", "/info", "/v1/models"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reply {
    Answers,
    Silent,
    Forbidden,
}

/// A replica whose pods run.
#[derive(Clone, Debug)]
pub(crate) struct Engine {
    pub pods: Vec<Pod>,
    pub reply: Reply,
}

pub(crate) struct ProbedModel {
    /// The name without a role.
    pub name: String,
    pub count: ModelCount,
    pub engines: Vec<Engine>,
}

impl Engine {
    pub(crate) fn is_on(&self, nodes: &[String]) -> bool {
        self.pods.iter().any(|pod| nodes.contains(&pod.node_name))
    }
}

impl ProbedModel {
    /// Returns the engines that answer, or all if none does.
    pub(crate) fn serving(&self) -> impl Iterator<Item = &Engine> {
        self.engines
            .iter()
            .filter(|engine| engine.reply == Reply::Answers || !self.count.has_answered)
    }

    /// Returns whether only replicas on these nodes answer, while one elsewhere is loading.
    pub(crate) fn is_loading_elsewhere(&self, nodes: &[String]) -> bool {
        self.serving().all(|engine| engine.is_on(nodes))
            && !self.engines.iter().all(|engine| engine.is_on(nodes))
    }

    /// Counts the replicas that return while the `cordoned` nodes stay so.
    pub(crate) fn count_returning(&self, cordoned: &[String]) -> ModelCount {
        let stays_pending =
            |pod: &Pod| models::waits_for_uncordon(pod) && cordoned.contains(&pod.node_name);
        ModelCount {
            replicas: self
                .serving()
                .filter(|engine| !engine.pods.iter().any(stays_pending))
                .count(),
            ..self.count.clone()
        }
    }
}

/// Asks all engines of the models that have a pod on these nodes.
pub(crate) async fn on_nodes(
    reader: &ApiReader,
    nodes: &[String],
) -> Result<Vec<ProbedModel>, Failure> {
    let mut local = Snapshot { source: SnapshotSource::Live, ..Snapshot::default() };
    read_pods(reader, &mut local, nodes.iter().cloned().map(Scope::Node)).await?;
    let counts: Vec<_> = Replicas::of_gpustack(&local, local.pods.loaded().iter())
        .iter()
        .map(Replicas::model_count)
        .collect();
    ask(reader, &counts).await
}

/// Asks all engines of some models, and returns them in the same order.
pub(crate) async fn ask(
    reader: &ApiReader,
    counts: &[ModelCount],
) -> Result<Vec<ProbedModel>, Failure> {
    if counts.is_empty() {
        return Ok(Vec::new());
    }
    let mut now = Snapshot { source: SnapshotSource::Live, ..Snapshot::default() };
    reader
        .read_scopes(&[(Kind::Node, Scope::Cluster), (Kind::DaemonSet, Scope::Cluster)], &mut now)
        .await?;
    let mut namespaces: BTreeSet<String> =
        models::worker_sets(&now).map(|set| set.metadata.namespace.to_string()).collect();
    namespaces.extend(counts.iter().map(|count| count.namespace.clone()));
    read_pods(reader, &mut now, namespaces.into_iter().map(Scope::Namespace)).await?;

    Ok(join_all(counts.iter().map(|count| ask_model(reader, &now, count))).await)
}

async fn read_pods(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    scopes: impl Iterator<Item = Scope>,
) -> Result<(), Failure> {
    let lists: Vec<_> = scopes.map(|scope| (Kind::Pod, scope)).collect();
    reader.read_scopes(&lists, snapshot).await?;
    let covered = lists.iter().try_for_each(|(_, scope)| snapshot.pods.covered(scope));
    covered.map_err(|missing| Failure::unreadable(missing.to_string(), None))
}

async fn ask_model(reader: &ApiReader, snapshot: &Snapshot, count: &ModelCount) -> ProbedModel {
    let mut pods = snapshot.pods.loaded_in_namespace(&count.namespace).iter();
    let pod = pods
        .find(|pod| models::parse_model_pod(pod).is_some_and(|parsed| parsed.model == count.model));
    let model = pod.and_then(|pod| Replicas::of(snapshot, pod));
    let engines =
        join_all(model.iter().flat_map(Replicas::answering).map(|pods| ask_engine(reader, pods)))
            .await;

    let has_answered = engines.iter().any(|engine| engine.reply == Reply::Answers);
    let name = model.map_or_else(|| count.model.clone(), |model| model.key.name);
    ProbedModel { name, count: ModelCount { has_answered, ..count.clone() }, engines }
}

async fn ask_engine(reader: &ApiReader, pods: Vec<&Pod>) -> Engine {
    let mut reply = Reply::Silent;
    if let Some(primary) = pods.iter().find(|pod| models::is_primary(pod)) {
        for path in HEALTH_PATHS {
            reply = match reader.ask_pod(primary.key(), path).await {
                Some(StatusCode::NOT_FOUND) => continue,
                Some(StatusCode::OK) => Reply::Answers,
                Some(StatusCode::FORBIDDEN) => Reply::Forbidden,
                _ => Reply::Silent,
            };
            break;
        }
    }
    Engine { pods: pods.into_iter().cloned().collect(), reply }
}
