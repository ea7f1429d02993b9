//! Asks the webhooks of Kueue and of GPUStack's worker whether they answer. Their pods can be Ready
//! while every call fails.

use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::future::join_all;

use super::probe_pod::ProbePod;
use crate::checks::join_names;
use crate::cluster::dry_run_results::WebhookCall;
use crate::cluster::live::ApiReader;
use crate::cluster::live::dry_run::DryRunOutcome;
use crate::cluster::objects::{Deployment, Pod, Webhook};
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::gpustack::components::ComponentId;
use crate::kubernetes::admission::{self, WebhookMatch};
use crate::kubernetes::drain::{self, DrainFlags, FilterResult};
use crate::kubernetes::webhook_failures::{self, matches_creation, serving_pods};
use crate::kubernetes::workloads;

/// A call that fails within this time has not timed out, and is tried once more.
const QUICK_FAILURE: Duration = Duration::from_millis(900);

/// The webhooks to ask.
#[derive(Clone, Copy)]
pub(crate) enum ProbeScope<'a> {
    All,
    /// The webhooks that the replacements of a drain need, or that lose an endpoint in it.
    Drain {
        nodes: &'a [String],
        flags: &'a DrainFlags,
    },
}

/// Stores the answers in the snapshot, or an assumption for the webhooks that could not be asked.
pub(crate) async fn probe(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    scope: ProbeScope<'_>,
    allows_dry_runs: bool,
) {
    let (mut names, pods) = choose_probes(snapshot, scope);
    if pods.is_empty() {
        return;
    }

    let mut why = "--dry-run=none was given".to_owned();
    if allows_dry_runs {
        let _progress = (reader.verbosity() == 0)
            .then(|| ProgressLine::new("calling the webhooks", Instant::now()));
        // They run together, so that webhooks that hang cost one timeout in all.
        let outcomes = join_all(pods.iter().map(|pod| send(reader, pod))).await;
        let calls = &mut Arc::make_mut(&mut snapshot.dry_runs).webhook_calls;
        "another admission rule answered the dry run first".clone_into(&mut why);
        for (pod, outcome) in pods.iter().zip(&outcomes) {
            if let Some((name, error)) = failed_call(outcome) {
                calls.insert(name.to_owned(), Err(error.to_owned()));
            } else if let DryRunOutcome::Forbidden(reason) | DryRunOutcome::Skipped(reason) =
                outcome
            {
                why.clone_from(reason);
            }
            for (name, _) in
                pod.proven_calls(outcome).into_iter().filter(|(_, has_answered)| *has_answered)
            {
                calls.entry(name.to_owned()).or_insert(Ok(()));
            }
        }
        names.retain(|name| !calls.contains_key(name));
    }

    if !names.is_empty() {
        let what = format!("the API server can call {}", join_names(&names));
        snapshot.assumptions.push(Assumption { what, why, basis: AssumptionBasis::Unknowable });
    }
}

/// Returns whether a probe has shown that the replacement of a pod is rejected. Its own dry run would
/// only wait for the same timeout.
pub(super) fn needs_failing_webhook(snapshot: &Snapshot, pod: &Pod) -> bool {
    admission::all_webhooks(snapshot).0.iter().any(|configured| {
        snapshot.dry_runs.webhook_calls.get(&configured.webhook.name).is_some_and(Result::is_err)
            && webhook_failures::of_webhook(snapshot, configured.webhook).is_some()
            && matches_creation(snapshot, configured.webhook, pod) == WebhookMatch::Yes
    })
}

/// Returns the first webhook for pods of each Service to ask, and the pods that reach them all.
fn choose_probes(snapshot: &Snapshot, scope: ProbeScope<'_>) -> (Vec<String>, Vec<ProbePod>) {
    let removed: Option<Vec<&Pod>> = match scope {
        ProbeScope::All => None,
        ProbeScope::Drain { nodes, flags } => {
            let pods = nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
            Some(
                pods.filter(|pod| {
                    !pod.is_finished()
                        && drain::filter_pod(snapshot, pod, flags, snapshot.observed_at)
                            == FilterResult::Remove
                })
                .collect(),
            )
        }
    };

    let (mut services, mut names, mut probes) = (Vec::new(), Vec::new(), Vec::new());
    for webhook in admission::all_webhooks(snapshot).0.iter().map(|configured| configured.webhook) {
        let Some(probe) = probe_for(snapshot, webhook, removed.as_deref()) else { continue };
        let service = webhook
            .client_config
            .service
            .as_ref()
            .map(|service| (&service.namespace, &service.name));
        if !services.contains(&service) {
            services.push(service);
            names.push(webhook.name.clone());
        }
        if !probes.contains(&probe) {
            probes.push(probe);
        }
    }
    (names, probes)
}

/// Returns whether the probe asks the webhooks of this Deployment.
pub(super) fn is_probed(deployment: &Deployment) -> bool {
    matches!(
        ComponentId::from_deployment(deployment),
        Some(ComponentId::Kueue | ComponentId::Worker)
    )
}

fn probe_for(snapshot: &Snapshot, webhook: &Webhook, removed: Option<&[&Pod]>) -> Option<ProbePod> {
    // A webhook without an endpoint is known to be down.
    let endpoints = serving_pods(snapshot, webhook);
    let server = workloads::workload_key(snapshot, endpoints.first()?)?;
    let deployment = snapshot.deployments.find(&server.namespace, &server.name)?;
    if !admission::fails_closed(webhook) || !is_probed(deployment) {
        return None;
    }

    let mut namespace = "default";
    if let Some(removed) = removed {
        match removed
            .iter()
            .find(|pod| matches_creation(snapshot, webhook, pod) != WebhookMatch::No)
        {
            Some(client) => namespace = &client.metadata.namespace,
            None if endpoints
                .iter()
                .any(|endpoint| removed.iter().any(|pod| pod.key() == endpoint.key())) => {}
            None => return None,
        }
    }
    ProbePod::reaching(snapshot, webhook, namespace)
}

async fn send(reader: &ApiReader, pod: &ProbePod) -> DryRunOutcome {
    if !reader.may_create_pods(&pod.namespace).await {
        return DryRunOutcome::Forbidden(format!(
            "a dry run needs the permission to create pods in namespace {}",
            pod.namespace
        ));
    }
    let (request, start) = (pod.request(), Instant::now());
    let outcome = reader.dry_run(&request).await;
    // The API server may have used a connection to a pod that has just stopped.
    if failed_call(&outcome).is_some() && start.elapsed() < QUICK_FAILURE {
        return reader.dry_run(&request).await;
    }
    outcome
}

/// Returns the webhook that the server could not call, and its error.
fn failed_call(outcome: &DryRunOutcome) -> Option<(&str, &str)> {
    let DryRunOutcome::Denied(denial) = outcome else { return None };
    match WebhookCall::from_message(&denial.message)? {
        WebhookCall::Failed(name) => Some((name, &denial.message)),
        WebhookCall::Denied(_) => None,
    }
}
