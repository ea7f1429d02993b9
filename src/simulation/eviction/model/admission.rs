//! Finds the webhooks, policies and quotas that may reject an eviction, a cordon or a new pod.

use crate::catalog::operators::{self, EvictionWebhook, Operator};
use crate::cluster::dry_run_results::Denial;
use crate::cluster::objects::{Pod, StringMap, Webhook};
use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::admission::{self, AdmissionRequest, Operation, WebhookMatch};
use crate::kubernetes::new_pod::{Admission, Stage};
use crate::kubernetes::pod_admission;
use crate::kubernetes::pod_admission::quota::{Quota, QuotaUsage};

use super::super::ids::{CandidateId, ControllerId, WebhookId};
use super::{
    ApiCall, AppliedQuota, BackendPass, Budget, BudgetId, BudgetPass, DrainScope, Gaps, IdVec,
    OwnerPass,
};

/// The API requests that remove a pod.
#[derive(Clone, Debug, Default)]
pub struct RemovalRequests<'a> {
    /// The eviction, or the requests for a plain delete or a preemption.
    pub eviction: ApiCall,
    /// A webhook that specifically validates evictions, and may reject this one.
    pub eviction_webhook: Option<WebhookId>,
    /// The operator whose webhook rejects the eviction in order to move the pod itself.
    pub operator_webhook: Option<(&'static Operator, &'static EvictionWebhook)>,
    /// The admission denial that a dry run of the eviction returned.
    pub denied: Option<&'a Denial>,
    /// A pod update, such as the removal of a finalizer.
    pub update: ApiCall,
    /// The kubelet's status update and final delete after the containers have stopped.
    pub termination: ApiCall,
}

impl RemovalRequests<'_> {
    /// Returns whether a webhook may reject the eviction permanently.
    pub(crate) fn may_be_denied(&self) -> bool {
        self.denied.is_some()
            || self.operator_webhook.is_some_and(|(_, webhook)| !webhook.is_retried())
    }
}

/// The API requests needed before a replacement serves traffic.
#[derive(Clone, Debug, Default)]
pub struct StartRequests {
    /// The pod creation.
    pub creation: ApiCall,
    /// The binding to a node.
    pub binding: ApiCall,
    /// The kubelet's status update.
    pub status: ApiCall,
    /// The EndpointSlice update that adds the pod.
    pub endpoints: ApiCall,
    /// The pod's quota usage.
    pub quota_usage: QuotaUsage,
}

impl StartRequests {
    /// Returns whether both the creation and the binding call webhooks.
    pub(crate) fn calls_webhooks_twice(&self) -> bool {
        !self.creation.webhooks.is_empty() && !self.binding.webhooks.is_empty()
    }
}

/// The model pass that collects a drain's API requests and what may reject each.
pub(super) struct AdmissionPass<'p, 'a> {
    scope: &'p DrainScope<'a>,
    owners: &'p OwnerPass<'p, 'a>,
    serving: &'p BackendPass<'p, 'a>,
    budgets: &'p IdVec<BudgetId, Budget<'a>>,
    /// One entry per drained node.
    pub cordons: Vec<ApiCall>,
    /// One entry per controller.
    pub starts: Vec<StartRequests>,
    /// One entry per candidate.
    pub removals: Vec<RemovalRequests<'a>>,
    pub quotas: Vec<AppliedQuota<'a>>,
    pub gaps: Gaps,
}

impl<'p, 'a> AdmissionPass<'p, 'a> {
    pub(super) fn collect(
        scope: &'p DrainScope<'a>,
        owners: &'p OwnerPass<'p, 'a>,
        serving: &'p BackendPass<'p, 'a>,
        BudgetPass { budgets, .. }: &'p BudgetPass<'p, 'a>,
    ) -> Self {
        let skipped = scope.snapshot.dry_runs.skipped.iter();
        let gaps = skipped.map(|skipped| Gap::undecided(&skipped.what, &skipped.why)).collect();
        let (cordons, starts, removals, quotas) = Default::default();
        let mut pass =
            Self { scope, owners, serving, budgets, cordons, starts, removals, quotas, gaps };
        pass.cordons =
            (0..scope.nodes.len()).map(|position| pass.cordon_request(position)).collect();
        pass.starts = owners.controllers.ids().map(|id| pass.start_requests(id)).collect();
        let mut budgets_of = scope.candidates.map(|_| Vec::new());
        for budget in budgets.ids() {
            budgets[budget].candidates.iter().for_each(|it| budgets_of[*it].push(budget));
        }
        let candidates = scope.candidates.ids();
        pass.removals = candidates.map(|id| pass.removal_requests(id, &budgets_of[id])).collect();
        pass
    }

    /// Combines requests that are made together into one call, with all the webhooks they need.
    fn api_call<'r>(
        &mut self,
        requests: impl IntoIterator<Item = AdmissionRequest<'r>>,
    ) -> ApiCall {
        let webhooks =
            requests.into_iter().flat_map(|request| self.matching_webhooks(&request)).collect();
        ApiCall { webhooks, ..ApiCall::default() }
    }

    /// Returns the fail-closed webhooks that match a request, each with whether the match is
    /// certain.
    fn matching_webhooks(&mut self, request: &AdmissionRequest<'_>) -> Vec<(WebhookId, bool)> {
        let mut result = Vec::new();
        for (index, hook) in self.serving.webhooks.with_ids() {
            if !admission::fails_closed(hook.configured.webhook) {
                continue;
            }
            match admission::matches_request(self.scope.snapshot, hook.configured.webhook, request)
            {
                WebhookMatch::Yes => result.push((index, true)),
                WebhookMatch::No => {}
                WebhookMatch::Possibly(_) | WebhookMatch::Unknown(_) => result.push((index, false)),
            }
        }
        for (index, _) in result.iter().filter(|(_, certain)| !certain) {
            let hook = &self.serving.webhooks[*index];
            let may_fail = match hook.backend.map(|backend| &self.serving.backends[backend]) {
                Some(backend) => backend.others.is_empty(),
                None => hook.url.is_none(),
            };
            if may_fail {
                let what = format!(
                    "whether webhook {} is called for the pods of the drain",
                    hook.configured.webhook.name
                );
                let why = "its matchConditions or namespaces cannot be evaluated here, and it may \
                    have no endpoint then";
                self.gaps.insert(Gap::undecided(what, why).with_class(GapClass::Webhooks));
            }
        }
        result
    }

    /// Builds the requests that start a replacement of this controller.
    fn start_requests(&mut self, index: ControllerId) -> StartRequests {
        if self.owners.controllers[index].replacement_timing.is_none() {
            return StartRequests::default();
        }
        let Admission { requests, refusal, doubts, quotas, charge } =
            &self.owners.admissions[index];
        let [mut creation, binding, status, endpoints] =
            [Stage::Creation, Stage::Binding, Stage::Status, Stage::Endpoints].map(|wanted| {
                let of_stage = requests.iter().filter(|(stage, _)| *stage == wanted);
                self.api_call(of_stage.map(|(_, request)| *request))
            });

        (creation.rejection, creation.gap) = (refusal.clone(), Gap::of_doubts(doubts).next());
        self.gaps.extend(Gap::of_doubts(doubts));
        quotas.iter().for_each(|quota| self.apply_quota(index, quota));
        StartRequests { creation, binding, status, endpoints, quota_usage: charge.clone() }
    }

    /// Builds the requests that remove a candidate, which `budgets` select.
    fn removal_requests(
        &mut self,
        index: CandidateId,
        budgets: &[BudgetId],
    ) -> RemovalRequests<'a> {
        if !self.scope.may_be_removed(&self.scope.candidates[index]) {
            return RemovalRequests::default();
        }
        let pod = self.scope.candidates[index].pod;
        let (namespace, labels) = (&pod.metadata.namespace, &pod.metadata.labels);
        let update = AdmissionRequest::for_pod(Operation::Update, "", namespace, labels);
        let status = AdmissionRequest::for_pod(Operation::Update, "status", namespace, labels);
        let delete = AdmissionRequest::for_pod(Operation::Delete, "", namespace, labels);
        let no_labels = StringMap::new();
        let evict = AdmissionRequest::for_pod(Operation::Create, "eviction", namespace, &no_labels);
        let by_eviction =
            !self.scope.candidates[index].is_victim && !self.scope.flags.disable_eviction;
        let mut eviction = match by_eviction {
            true => {
                self.api_call([evict].into_iter().chain(self.budget_status_update(index, budgets)))
            }
            // The scheduler writes the reason to the victim's status and then deletes it
            // (`pkg/scheduler/framework/preemption/executor.go`).
            false if self.scope.candidates[index].is_victim => self.api_call([status, delete]),
            false => self.api_call([delete]),
        };
        let (operator_webhook, eviction_webhook) = if by_eviction {
            (self.operator_webhook(pod), self.eviction_webhook(pod))
        } else {
            (None, None)
        };
        let mut termination = self.api_call([status, delete]);
        let requested = |what: &str| format!("{what} pods of namespace {namespace}");
        let may_deny = |request, what| {
            pod_admission::denying_policies(self.scope.snapshot, request, &requested(what))
        };
        let mut denials = may_deny(&status, "the end of");
        denials.extend(may_deny(&delete, "the deletion of"));
        if !pod.metadata.finalizers.is_empty() {
            denials.extend(may_deny(&update, "an update of"));
        }
        let mut gaps = termination.add_obstacles(denials, GapClass::Webhooks);
        if by_eviction && self.scope.snapshot.dry_runs.eviction(pod).is_none() {
            gaps.extend(self.unread_eviction_webhooks(pod, &evict));
            gaps.extend(
                eviction.add_obstacles(may_deny(&evict, "the eviction of"), GapClass::Webhooks),
            );
        }
        self.gaps.extend(gaps);
        let update = self.api_call([update]);
        let removal = RemovalRequests {
            eviction,
            eviction_webhook,
            operator_webhook,
            denied: None,
            update,
            termination,
        };
        // The API server's dry-run result overrides the prediction.
        match self
            .scope
            .snapshot
            .dry_runs
            .eviction(pod)
            .filter(|_| !self.scope.candidates[index].is_victim)
        {
            None => removal,
            Some(Ok(())) => {
                RemovalRequests { operator_webhook: None, eviction_webhook: None, ..removal }
            }
            Some(Err(denied)) => {
                // A known operator rejects evictions only until it has moved the pod, which says
                // more than the denial does.
                let known = operator_webhook.is_some_and(|(_, webhook)| webhook.is_retried());
                let denied = Some(denied).filter(|denied| !(known && denied.is_retried()));
                RemovalRequests { denied, eviction_webhook: None, ..removal }
            }
        }
    }

    /// Returns the PDB status update that an eviction makes if it consumes an allowed disruption.
    fn budget_status_update(
        &self,
        index: CandidateId,
        budgets: &[BudgetId],
    ) -> Option<AdmissionRequest<'a>> {
        let candidate = &self.scope.candidates[index];
        let [budget] = *budgets else {
            return None;
        };
        let uses_budget = candidate.pod.is_ready() && !self.scope.ignores_budgets(candidate);
        let meta = &self.budgets[budget].budget.metadata;
        uses_budget.then(|| AdmissionRequest {
            group: "policy",
            resource: "poddisruptionbudgets",
            ..AdmissionRequest::for_pod(Operation::Update, "status", &meta.namespace, &meta.labels)
        })
    }

    /// Returns the operator whose webhook rejects the pod's eviction, if that webhook is available.
    fn operator_webhook(&self, pod: &Pod) -> Option<(&'static Operator, &'static EvictionWebhook)> {
        let no_labels = StringMap::new();
        let request = AdmissionRequest::for_pod(
            Operation::Create,
            "eviction",
            &pod.metadata.namespace,
            &no_labels,
        );
        self.serving.webhooks.iter().find_map(|hook| {
            let webhook = hook.configured.webhook;
            let rejecting = operators::rejecting_webhook(&webhook.name, pod)?;
            let is_available = hook
                .backend
                .is_none_or(|backend| self.serving.backends[backend].initial_endpoints() > 0);
            let called = !matches!(
                admission::matches_request(self.scope.snapshot, webhook, &request),
                WebhookMatch::No
            );
            (is_available && called).then_some(rejecting)
        })
    }

    /// Finds a webhook that names the eviction subresource, and so presumably rejects some
    /// evictions. It must be available when the drain begins, even if its pods are evicted later.
    ///
    /// Webhooks of known operators are excluded, because their responses are known. A webhook that
    /// matches all resources is assumed to admit the request, as it is for new pods.
    fn eviction_webhook(&self, pod: &Pod) -> Option<WebhookId> {
        let no_labels = StringMap::new();
        let request = AdmissionRequest::for_pod(
            Operation::Create,
            "eviction",
            &pod.metadata.namespace,
            &no_labels,
        );
        self.serving.webhooks.find(|hook| {
            let webhook = hook.configured.webhook;
            is_unknown_eviction_webhook(webhook)
                && hook.backend.map_or(hook.url.is_some(), |backend| {
                    let backend = &self.serving.backends[backend];
                    backend.broken.is_none() && backend.initial_endpoints() > 0
                })
                && !matches!(
                    admission::matches_request(self.scope.snapshot, webhook, &request),
                    WebhookMatch::No
                )
        })
    }

    /// Returns a gap for each webhook that may reject an eviction, if its endpoints are unknown.
    fn unread_eviction_webhooks(&self, pod: &Pod, eviction: &AdmissionRequest<'_>) -> Vec<Gap> {
        let mut gaps = Vec::new();
        for hook in self.serving.webhooks.iter() {
            let webhook = hook.configured.webhook;
            if let Some(backend) = hook.backend
                && let Some(missing) = &self.serving.backends[backend].unknown
                && (is_unknown_eviction_webhook(webhook)
                    || operators::rejecting_webhook(&webhook.name, pod).is_some())
                && admission::matches_request(self.scope.snapshot, webhook, eviction)
                    != WebhookMatch::No
            {
                let what = format!("whether webhook {} rejects evictions", webhook.name);
                gaps.push(Gap::unread(what, missing).decisive());
            }
        }
        gaps
    }

    /// Builds the request that cordons a node. A node that is already cordoned needs none.
    fn cordon_request(&mut self, position: usize) -> ApiCall {
        let node = self.scope.placement.node(self.scope.nodes[position]).node();
        if node.spec.unschedulable {
            return ApiCall::default();
        }
        let request = AdmissionRequest {
            resource: "nodes",
            ..AdmissionRequest::for_pod(Operation::Update, "", "", &node.metadata.labels)
        };
        self.record_unread_labels(&node.metadata.name, &request);
        self.api_call([request])
    }

    /// Records a gap for each webhook without an endpoint that may select a node that was not read.
    fn record_unread_labels(&mut self, node: &str, cordon: &AdmissionRequest<'_>) {
        let snapshot = self.scope.snapshot;
        let Err(missing) = snapshot.nodes.all() else { return };
        for hook in self.serving.webhooks.iter() {
            let webhook = hook.configured.webhook;
            let for_any_labels = Webhook { object_selector: None, ..webhook.clone() };
            if admission::fails_closed(webhook)
                && webhook.object_selector.is_some()
                && hook.backend.is_some_and(|id| self.serving.backends[id].was_already_down())
                && admission::matches_request(snapshot, &for_any_labels, cordon) != WebhookMatch::No
            {
                let what = format!("whether webhook {} selects {node}", webhook.name);
                self.gaps.insert(Gap::unread(what, &missing).decisive());
            }
        }
    }

    /// Registers a controller's replacements with a quota.
    fn apply_quota(&mut self, index: ControllerId, quota: &Quota<'a>) {
        let mut applied = self.quotas.iter_mut();
        match applied.find(|known| {
            (known.quota.namespace(), known.quota.name()) == (quota.namespace(), quota.name())
        }) {
            Some(known) => known.controllers.push(index),
            None => {
                let rejected = self.scope.baseline.pods_rejected_by_quotas(quota.namespace());
                let rivals = (rejected.iter())
                    .filter(|pods| pods.quotas.iter().any(|name| name == quota.name()));
                self.quotas.push(AppliedQuota {
                    quota: quota.clone(),
                    controllers: vec![index],
                    candidates: self.charged_candidates(quota, quota.namespace()),
                    rivals: rivals.cloned().collect(),
                });
            }
        }
    }

    /// Returns the candidates that count against a quota. An overdue pod may no longer be counted,
    /// so its deletion frees nothing.
    fn charged_candidates(
        &self,
        quota: &Quota<'_>,
        namespace: &str,
    ) -> Vec<(CandidateId, QuotaUsage)> {
        self.scope
            .candidates
            .with_ids()
            .filter(|(_, candidate)| self.scope.may_be_removed(candidate))
            .filter_map(|(id, candidate)| {
                let pod = candidate.pod;
                let charged = pod.metadata.namespace == namespace
                    && !self.scope.is_overdue(pod)
                    && quota.matches_scopes(&pod.spec) == Some(true);
                let charge = QuotaUsage::for_pod(&pod.spec, pod.is_finished()).ok();
                charge.filter(|_| charged).map(|charge| (id, charge))
            })
            .collect()
    }
}

/// Returns whether a webhook is meant for evictions, and belongs to no known operator. A rule that
/// also has `*` is a catch-all, as in Gatekeeper's chart.
fn is_unknown_eviction_webhook(webhook: &Webhook) -> bool {
    let rules = webhook.rules.iter();
    let specific = rules.filter(|rule| rule.resources.iter().all(|resource| resource != "*"));
    let mut resources = specific.flat_map(|rule| &rule.resources);
    let mut known = operators::OPERATORS.iter().filter_map(|known| known.webhook.as_ref());
    resources.any(|resource| matches!(resource.as_str(), "pods/eviction" | "*/eviction"))
        && !known.any(|known| known.name == webhook.name)
}
