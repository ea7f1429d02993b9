//! Ray Serve models that span several workers, although `numOfHosts` is 1. A replica needs tensor
//! times pipeline size GPUs (Ray's guide to cross-node parallelism).

use crate::cluster::objects::{Pod, RayService};
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::kubernetes::accelerators::is_accelerator;
use crate::kubernetes::scheduling;

use super::Member;

/// Returns the cluster and the accelerators of a worker that is in no group of hosts.
fn plain_worker(pod: &Pod) -> Option<(&str, usize)> {
    let labels = &pod.metadata.labels;
    if labels.get_str("ray.io/node-type")? != "worker"
        || labels.contains_key("ray.io/worker-group-replica-name")
    {
        return None;
    }
    let (_, count) = scheduling::requests(&pod.spec)
        .into_iter()
        .find(|(name, count)| is_accelerator(name) && *count > 0)?;
    Some((labels.get_str("ray.io/cluster")?, usize::try_from(count).ok()?))
}

/// KubeRay names a cluster `SERVICE-xxxxx`, and formerly `SERVICE-raycluster-xxxxx`.
fn service_of<'a>(snapshot: &'a Snapshot, pod: &Pod, cluster: &str) -> Option<&'a RayService> {
    let (name, _) = cluster.rsplit_once('-')?;
    snapshot.ray_services.find(&pod.metadata.namespace, name.trim_end_matches("-raycluster"))
}

/// Divides the workers into one group for each replica of the largest model, if that spans workers.
/// No object shows which workers belong together. Returns whether it made groups.
pub(super) fn group_workers<'a>(
    snapshot: &Snapshot,
    members: &mut [(Member<'a>, &'a Pod)],
) -> bool {
    let sizes = members.iter().filter_map(|(_, pod)| Some((plain_worker(pod)?, *pod)));
    let Some(((cluster, gpus), pod)) = sizes.max_by_key(|(size, _)| *size) else { return false };
    let Some(model) =
        service_of(snapshot, pod, cluster).map(|service| service.spec.serve_config_v2)
    else {
        return false;
    };
    let span = model.gpus.div_ceil(gpus);
    if span < 2 {
        return false;
    }

    let mut workers: Vec<_> =
        members.iter_mut().filter(|(_, pod)| plain_worker(pod).is_some()).collect();
    let replicas = model.replicas.min(workers.len() / span).max(1);
    for index in replicas..workers.len() {
        workers[index].0.group = workers[index % replicas].0.group;
    }
    true
}

/// Returns what the loss of a worker assumes about the models of its RayService.
pub(crate) fn assumption(snapshot: &Snapshot, pod: &Pod) -> Option<Assumption> {
    pod.metadata.labels.get_str("ray.io/serve")?;
    let (cluster, gpus) = plain_worker(pod)?;
    let fits = format!("each replica of the models on {cluster} fits on one worker");
    let (what, why, basis) =
        match service_of(snapshot, pod, cluster).map(|service| service.spec.serve_config_v2) {
            None => (fits, "not read: rayservices.ray.io", AssumptionBasis::Unread),
            Some(model) if model.gpus == 0 => {
                (fits, "serveConfigV2 has no parallel sizes", AssumptionBasis::Unknowable)
            }
            Some(model) if model.gpus > gpus && model.replicas > 1 => (
                format!("the workers of {cluster} are divided among its replicas by their names"),
                "only Ray knows where a replica runs",
                AssumptionBasis::Unknowable,
            ),
            Some(_) => return None,
        };
    Some(Assumption { what, why: why.to_owned(), basis })
}
