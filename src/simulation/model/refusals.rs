//! Finds the webhooks, policies and quotas that may reject an eviction, a cordon or a new pod.

use crate::catalog::operators::{self, EvictionWebhook, Operator};
use crate::cluster::answers::{Denied, Replacement};
use crate::cluster::objects::{Pod, StringMap};
use crate::document::gap::{Class, Gap};
use crate::kubernetes::admission::{self, Called, Operation, Request};
use crate::kubernetes::creation::quota::{self, Charge, Quota};
use crate::kubernetes::creation::{self, Obstacle};
use crate::kubernetes::scheduling::Incoming;
use crate::kubernetes::workloads::Owner;

use super::super::ids::{CandidateId, ControllerId, WebhookId};
use super::{
    ApiCall, AppliedQuota, Budget, BudgetId, Budgets, Evicted, Gaps, List, Owners, Serving,
};

/// The API requests that remove a pod.
#[derive(Clone, Debug, Default)]
pub struct Removal<'a> {
    /// The eviction, or the requests for a plain delete or a preemption.
    pub eviction: ApiCall,
    /// A webhook that specifically validates evictions, and may reject this one.
    pub judged_by: Option<WebhookId>,
    /// The operator whose webhook rejects the eviction in order to move the pod itself.
    pub moved_by: Option<(&'static Operator, &'static EvictionWebhook)>,
    /// The admission denial that a dry run of the eviction returned.
    pub denied: Option<&'a Denied>,
    /// A pod update, such as the removal of a finalizer.
    pub update: ApiCall,
    /// The kubelet's status update and final delete after the containers have stopped.
    pub end: ApiCall,
}

impl Removal<'_> {
    /// Returns whether a webhook may reject the eviction permanently.
    pub fn may_be_denied(&self) -> bool {
        self.denied.is_some() || self.moved_by.is_some_and(|(_, webhook)| !webhook.retried())
    }
}

/// The API requests needed before a replacement serves traffic.
#[derive(Clone, Debug, Default)]
pub struct Start {
    /// The pod creation.
    pub creation: ApiCall,
    /// The binding to a node.
    pub binding: ApiCall,
    /// The kubelet's status update.
    pub status: ApiCall,
    /// The EndpointSlice update that adds the pod.
    pub endpoints: ApiCall,
    /// The pod's quota usage.
    pub charge: Charge,
}

impl Start {
    /// Returns whether both the creation and the binding call webhooks.
    pub fn calls_webhooks_twice(&self) -> bool {
        !self.creation.webhooks.is_empty() && !self.binding.webhooks.is_empty()
    }
}

/// The model pass that collects a drain's API requests and what may reject each.
pub(super) struct Admission<'p, 'a> {
    evicted: &'p Evicted<'a>,
    owners: &'p Owners<'p, 'a>,
    serving: &'p Serving<'p, 'a>,
    budgets: &'p List<BudgetId, Budget<'a>>,
    /// One entry per drained node.
    pub cordons: Vec<ApiCall>,
    /// One entry per controller.
    pub starts: Vec<Start>,
    /// One entry per candidate.
    pub removals: Vec<Removal<'a>>,
    pub quotas: Vec<AppliedQuota<'a>>,
    pub gaps: Gaps,
}

impl<'p, 'a> Admission<'p, 'a> {
    pub fn of(
        evicted: &'p Evicted<'a>,
        owners: &'p Owners<'p, 'a>,
        serving: &'p Serving<'p, 'a>,
        Budgets { budgets, .. }: &'p Budgets<'p, 'a>,
    ) -> Self {
        let unasked = evicted.snapshot.answers.unasked.iter();
        let gaps = unasked.map(|unasked| Gap::undecided(&unasked.what, &unasked.why)).collect();
        let (cordons, starts, removals, quotas) = Default::default();
        let mut found =
            Self { evicted, owners, serving, budgets, cordons, starts, removals, quotas, gaps };
        found.cordons = (0..evicted.nodes.len()).map(|turn| found.cordon_request(turn)).collect();
        found.starts = owners.controllers.ids().map(|id| found.start_requests(id)).collect();
        found.removals = evicted.candidates.ids().map(|id| found.removal_requests(id)).collect();
        found
    }

    /// Combines requests that are made together into one call, with all the webhooks they need.
    fn api_call<'r>(&mut self, requests: impl IntoIterator<Item = Request<'r>>) -> ApiCall {
        let webhooks =
            requests.into_iter().flat_map(|request| self.matching_webhooks(&request)).collect();
        ApiCall { webhooks, ..ApiCall::default() }
    }

    /// Returns the fail-closed webhooks that match a request, each with whether the match is
    /// certain.
    fn matching_webhooks(&mut self, request: &Request<'_>) -> Vec<(WebhookId, bool)> {
        let mut result = Vec::new();
        for (index, hook) in self.serving.hooks.with_ids() {
            if !admission::fails_closed(hook.configured.webhook) {
                continue;
            }
            match admission::called(self.evicted.snapshot, hook.configured.webhook, request) {
                Called::Yes => result.push((index, true)),
                Called::No => {}
                Called::Possibly(_) | Called::Unknown(_) => result.push((index, false)),
            }
        }
        for (index, _) in result.iter().filter(|(_, certain)| !certain) {
            let hook = &self.serving.hooks[*index];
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
                self.gaps.insert(Gap::undecided(what, why).of(Class::Calls));
            }
        }
        result
    }

    /// Builds the requests that start a replacement of this controller.
    fn start_requests(&mut self, index: ControllerId) -> Start {
        let controller = &self.owners.controllers[index];
        let Some(template) = controller.template.filter(|_| controller.when.is_some()) else {
            return Start::default();
        };
        let none = StringMap::new();
        let (namespace, labels) = (template.namespace, template.labels);
        let mut creation = self.api_call([Request::pod(Operation::Create, "", namespace, labels)]);
        let binding = self.api_call([Request::pod(Operation::Create, "binding", namespace, &none)]);
        let status = self.api_call([Request::pod(Operation::Update, "status", namespace, labels)]);
        let endpoints = self.api_call([Request {
            group: "discovery.k8s.io",
            resource: "endpointslices",
            ..Request::pod(Operation::Update, "", namespace, &none)
        }]);
        let mut obstacles =
            creation::obstacles(self.evicted.snapshot, namespace, labels, template.spec);
        let (charge, quotas) = self.apply_quotas(index, template);
        // Use the ReplicaSet's last creation failure only if the snapshot shows no rejection, which
        // would be the better explanation.
        if let Owner::ReplicaSet { set, .. } = controller.owner
            && !obstacles.iter().chain(&quotas).any(|it| matches!(it, Obstacle::Refused(_)))
        {
            obstacles.extend(creation::last_attempt::obstacle(self.evicted.snapshot, set));
        }
        let replaced = controller.members.first().map(|pod| &self.evicted.candidates[*pod]);
        match replaced.and_then(|replaced| self.evicted.snapshot.answers.replacement(replaced.pod))
        {
            Some(Replacement::Denied(denied)) => {
                obstacles = vec![Obstacle::Refused(denied.message.clone())];
            }
            // The dry run has already passed all admission checks.
            Some(Replacement::Admitted(_) | Replacement::NoRoomNow) => obstacles.clear(),
            None => obstacles.extend(quotas),
        }
        self.gaps.extend(creation.add_obstacles(obstacles, Class::Replacements));
        Start { creation, binding, status, endpoints, charge }
    }

    /// Builds the requests that remove a candidate.
    fn removal_requests(&mut self, index: CandidateId) -> Removal<'a> {
        if !self.evicted.leaves(&self.evicted.candidates[index]) {
            return Removal::default();
        }
        let pod = self.evicted.candidates[index].pod;
        let (namespace, labels) = (&pod.metadata.namespace, &pod.metadata.labels);
        let update = Request::pod(Operation::Update, "", namespace, labels);
        let status = Request::pod(Operation::Update, "status", namespace, labels);
        let delete = Request::pod(Operation::Delete, "", namespace, labels);
        let none = StringMap::new();
        let evict = Request::pod(Operation::Create, "eviction", namespace, &none);
        let by_eviction =
            !self.evicted.candidates[index].victim && !self.evicted.flags.disable_eviction;
        let mut eviction = match by_eviction {
            true => self.api_call([evict].into_iter().chain(self.budget_status_update(index))),
            // The scheduler writes the reason to the victim's status and then deletes it
            // (`pkg/scheduler/framework/preemption/executor.go`).
            false if self.evicted.candidates[index].victim => self.api_call([status, delete]),
            false => self.api_call([delete]),
        };
        let (moved_by, judged_by) = if by_eviction {
            (self.operator_webhook(pod), self.eviction_webhook(pod))
        } else {
            (None, None)
        };
        let mut end = self.api_call([status, delete]);
        let requested = |what: &str| format!("{what} pods of namespace {namespace}");
        let may_deny =
            |request, what| creation::may_deny(self.evicted.snapshot, request, &requested(what));
        let mut denials = may_deny(&status, "the end of");
        denials.extend(may_deny(&delete, "the deletion of"));
        if !pod.metadata.finalizers.is_empty() {
            denials.extend(may_deny(&update, "an update of"));
        }
        let mut gaps = end.add_obstacles(denials, Class::Calls);
        if by_eviction && self.evicted.snapshot.answers.eviction(pod).is_none() {
            gaps.extend(eviction.add_obstacles(may_deny(&evict, "the eviction of"), Class::Calls));
        }
        self.gaps.extend(gaps);
        let update = self.api_call([update]);
        let removal = Removal { eviction, judged_by, moved_by, denied: None, update, end };
        // The API server's dry-run result overrides the prediction.
        match self
            .evicted
            .snapshot
            .answers
            .eviction(pod)
            .filter(|_| !self.evicted.candidates[index].victim)
        {
            None => removal,
            Some(Ok(())) => Removal { moved_by: None, judged_by: None, ..removal },
            Some(Err(denied)) => {
                // A known operator rejects evictions only until it has moved the pod, which says
                // more than the denial does.
                let known = moved_by.is_some_and(|(_, webhook)| webhook.retried());
                let denied = Some(denied).filter(|denied| !(known && denied.retried()));
                Removal { denied, judged_by: None, ..removal }
            }
        }
    }

    /// Returns the PDB status update that an eviction makes if it consumes an allowed disruption.
    fn budget_status_update(&self, index: CandidateId) -> Option<Request<'a>> {
        let candidate = &self.evicted.candidates[index];
        let [budget] = self.budgets.ids_where(|budget| budget.candidates.contains(&index))[..]
        else {
            return None;
        };
        let costs = candidate.pod.ready() && !self.evicted.ignores_budgets(candidate);
        let meta = &self.budgets[budget].budget.metadata;
        costs.then(|| Request {
            group: "policy",
            resource: "poddisruptionbudgets",
            ..Request::pod(Operation::Update, "status", &meta.namespace, &meta.labels)
        })
    }

    /// Returns the operator whose webhook rejects the pod's eviction, if that webhook is available.
    fn operator_webhook(&self, pod: &Pod) -> Option<(&'static Operator, &'static EvictionWebhook)> {
        let none = StringMap::new();
        let request = Request::pod(Operation::Create, "eviction", &pod.metadata.namespace, &none);
        self.serving.hooks.iter().find_map(|hook| {
            let webhook = hook.configured.webhook;
            let found = operators::answer(&webhook.name, pod)?;
            let answers =
                hook.backend.is_none_or(|backend| self.serving.backends[backend].before() > 0);
            let called =
                !matches!(admission::called(self.evicted.snapshot, webhook, &request), Called::No);
            (answers && called).then_some(found)
        })
    }

    /// Finds a webhook that names the eviction subresource, and so presumably rejects some
    /// evictions. It must be available when the drain begins, even if its pods are evicted later.
    ///
    /// Webhooks of known operators are excluded, because their responses are known. A webhook that
    /// matches all resources is assumed to admit the request, as it is for new pods.
    fn eviction_webhook(&self, pod: &Pod) -> Option<WebhookId> {
        let none = StringMap::new();
        let request = Request::pod(Operation::Create, "eviction", &pod.metadata.namespace, &none);
        self.serving.hooks.find(|hook| {
            let webhook = hook.configured.webhook;
            let mut resources = webhook.rules.iter().flat_map(|rule| &rule.resources);
            let known = operators::OPERATORS.iter().filter_map(|known| known.webhook.as_ref());
            resources.any(|resource| matches!(resource.as_str(), "pods/eviction" | "*/eviction"))
                && !known.into_iter().any(|known| known.name == webhook.name)
                && hook.backend.map_or(hook.url.is_some(), |backend| {
                    let backend = &self.serving.backends[backend];
                    backend.broken.is_none() && backend.before() > 0
                })
                && !matches!(
                    admission::called(self.evicted.snapshot, webhook, &request),
                    Called::No
                )
        })
    }

    /// Builds the request that cordons a node. A node that is already cordoned needs none.
    fn cordon_request(&mut self, turn: usize) -> ApiCall {
        let node = self.evicted.placement.node(self.evicted.nodes[turn]).node();
        if node.spec.unschedulable {
            return ApiCall::default();
        }
        let labels = &node.metadata.labels;
        self.api_call([Request {
            resource: "nodes",
            ..Request::pod(Operation::Update, "", "", labels)
        }])
    }

    /// Registers a controller's replacements with the quotas of their namespace. Returns the usage
    /// of one replacement, and the reasons why a quota rejects it permanently or might.
    fn apply_quotas(
        &mut self,
        index: ControllerId,
        template: Incoming<'a>,
    ) -> (Charge, Vec<Obstacle>) {
        let namespace = template.namespace;
        let quotas = match quota::quotas(self.evicted.snapshot, namespace) {
            Ok(quotas) => quotas,
            Err(missing) => {
                let what = format!("whether a quota of namespace {namespace} rejects replacements");
                return (Charge::none(), vec![Obstacle::Unread { what, missing }]);
            }
        };
        if quotas.is_empty() {
            return (Charge::none(), Vec::new());
        }
        let charge = match Charge::of(template.spec, false) {
            Ok(charge) => charge,
            Err(error) => {
                let name = &quotas[0].metadata.name;
                return (Charge::none(), vec![quota::unknown(namespace, name, error.to_string())]);
            }
        };

        let mut obstacles = Vec::new();
        for found in quotas {
            let name = &found.metadata.name;
            let read = match Quota::new(found) {
                Ok(read) => read,
                Err(why) => {
                    obstacles.push(quota::unknown(namespace, name, why));
                    continue;
                }
            };
            match read.counts(template.spec) {
                Some(false) => continue,
                Some(true) => {}
                None => obstacles.push(quota::unknown(
                    namespace,
                    name,
                    "whether its scopes hold is unknown",
                )),
            }
            obstacles.extend(read.unstated(template.spec).map(Obstacle::Refused));
            let known = self.quotas.iter().position(|known| {
                known.quota.namespace() == namespace && known.quota.name() == name
            });
            let position = known.unwrap_or_else(|| {
                let candidates = self.charged_candidates(&read, namespace);
                self.quotas.push(AppliedQuota { quota: read, controllers: Vec::new(), candidates });
                self.quotas.len() - 1
            });
            self.quotas[position].controllers.push(index);
        }
        (charge, obstacles)
    }

    /// Returns the candidates that count against a quota. An overdue pod may no longer be counted,
    /// so its deletion frees nothing.
    fn charged_candidates(&self, quota: &Quota<'_>, namespace: &str) -> Vec<(CandidateId, Charge)> {
        self.evicted
            .candidates
            .with_ids()
            .filter(|(_, candidate)| self.evicted.leaves(candidate))
            .filter_map(|(id, candidate)| {
                let pod = candidate.pod;
                let charged = pod.metadata.namespace == namespace
                    && !self.evicted.is_overdue(pod)
                    && quota.counts(&pod.spec) == Some(true);
                let charge = Charge::of(&pod.spec, pod.finished()).ok();
                charge.filter(|_| charged).map(|charge| (id, charge))
            })
            .collect()
    }
}
