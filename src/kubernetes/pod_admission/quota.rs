//! ResourceQuota admission (`k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go`,
//! CheckRequest; `pkg/quota/v1/evaluator/core/pods.go`).
//!
//! A pod is charged until its object is deleted, including while it terminates. A finished pod
//! counts only toward `count/pods`. A full quota therefore rejects a replacement until the old pod
//! is gone, and admits it on the controller's next retry.

use std::collections::BTreeSet;

use super::AdmissionObstacle;
use super::resources::{Amounts, limits, parse_amounts, requests};
use crate::cluster::objects::{
    Container, PodSpec, ResourceQuota, ScopeRequirement, SelectorOperator,
};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::quantity::{Quantity, QuantityError};

/// Resources that every container must specify if a quota tracks them.
const REQUIRED_RESOURCES: [&str; 6] =
    ["cpu", "limits.cpu", "limits.memory", "memory", "requests.cpu", "requests.memory"];

/// Quota usage of one or more pods, keyed by quota resource name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QuotaUsage(Amounts);

impl QuotaUsage {
    /// Returns zero usage.
    pub fn zero() -> Self {
        Self::default()
    }

    /// Adds another pod's usage.
    pub fn add(&mut self, other: &Self) {
        for (name, amount) in &other.0 {
            let entry = self.0.entry(name.clone()).or_default();
            *entry = entry.plus(*amount);
        }
    }

    /// Returns the usage of this many such pods.
    pub(crate) fn times(&self, pods: usize) -> Self {
        Self(self.0.iter().map(|(name, amount)| (name.clone(), amount.times(pods))).collect())
    }

    /// Raises each amount to that of another usage.
    pub(crate) fn raise_to(&mut self, other: &Self) {
        for (name, amount) in &other.0 {
            let entry = self.0.entry(name.clone()).or_default();
            *entry = (*amount).max(*entry);
        }
    }

    /// Subtracts a deleted pod's usage.
    pub(crate) fn subtract(&mut self, other: &Self) {
        for (name, amount) in &other.0 {
            let entry = self.0.entry(name.clone()).or_default();
            *entry = entry.minus(*amount);
        }
    }

    /// Computes the usage of a pod with this spec (PodUsageFunc).
    ///
    /// # Errors
    /// Fails if a quantity cannot be parsed.
    pub(crate) fn for_pod(spec: &PodSpec, finished: bool) -> Result<Self, QuantityError> {
        let mut charge = Amounts::from([("count/pods".to_owned(), Quantity::ONE)]);
        if !finished {
            charge.extend(quota_usage(&requests(spec, true)?, &limits(spec, true)?));
            charge.insert("pods".to_owned(), Quantity::ONE);
        }
        Ok(Self(charge))
    }
}

/// Maps requests and limits to quota resource names (podComputeUsageHelper).
fn quota_usage(requests: &Amounts, limits: &Amounts) -> Amounts {
    let mut named = Amounts::new();
    for (name, amount) in requests {
        let native = matches!(name.as_str(), "cpu" | "memory" | "ephemeral-storage")
            || name.starts_with("hugepages-");
        if native {
            named.insert(name.clone(), *amount);
        }
        if native || name.contains('/') {
            named.insert(format!("requests.{name}"), *amount);
        }
    }
    for (name, amount) in limits {
        if matches!(name.as_str(), "cpu" | "memory" | "ephemeral-storage") {
            named.insert(format!("limits.{name}"), *amount);
        }
    }
    named
}

/// A parsed ResourceQuota, reduced to the limits that apply to pods.
#[derive(Clone, Debug)]
pub struct Quota<'a> {
    quota: &'a ResourceQuota,
    hard: Amounts,
    used: Amounts,
}

/// Returns the quotas in a namespace that apply to pods.
///
/// # Errors
/// Fails if the namespace's quotas were not read.
pub(crate) fn pod_quotas<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
) -> Result<Vec<&'a ResourceQuota>, NotRead> {
    let all = snapshot.quotas.in_namespace(namespace)?;
    Ok(all
        .iter()
        .filter(|quota| hard_limits(quota).keys().any(|name| applies_to_pods(name)))
        .collect())
}

/// Returns a quota that has no room for `count` more objects of a resource, such as
/// `count/replicasets.apps`. Scopes apply only to pods (`pkg/quota/v1/generic/evaluator.go` in
/// `k8s.io/apiserver`).
pub(crate) fn exhausted_by<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    resource: &str,
    count: usize,
) -> Option<&'a ResourceQuota> {
    let amount = |list| Some(parse_amounts(list).ok()?.get(resource)?.value());
    snapshot.quotas.loaded_in_namespace(namespace).iter().find(|quota| {
        let is_scoped = !quota.spec.scopes.is_empty()
            || !quota.spec.scope_selector.match_expressions.is_empty();
        let free = amount(hard_limits(quota)).zip(amount(&quota.status.used));
        !is_scoped && free.is_some_and(|(hard, used)| hard - used < count as i128)
    })
}

/// Returns the hard limits, preferring the spec because the status only follows it.
fn hard_limits(quota: &ResourceQuota) -> &crate::cluster::objects::ResourceList {
    match quota.spec.hard.is_empty() {
        true => &quota.status.hard,
        false => &quota.spec.hard,
    }
}

/// Returns whether pods count toward this quota resource (MatchingResources).
fn applies_to_pods(name: &str) -> bool {
    let bare =
        name.strip_prefix("requests.").or_else(|| name.strip_prefix("limits.")).unwrap_or(name);
    matches!(name, "pods" | "count/pods")
        || matches!(bare, "cpu" | "memory" | "ephemeral-storage")
        || bare.starts_with("hugepages-")
        || name.starts_with("requests.") && bare.contains('/')
}

impl<'a> Quota<'a> {
    /// Parses a quota's limits and usage.
    ///
    /// # Errors
    /// Fails if a quantity is invalid, or the status lacks the usage for a limit.
    pub fn new(quota: &'a ResourceQuota) -> Result<Self, String> {
        let parse = |list| parse_amounts(list).map_err(|error| error.to_string());
        let mut hard = parse(hard_limits(quota))?;
        hard.retain(|name, _| applies_to_pods(name));
        let used = parse(&quota.status.used)?;
        match hard.keys().find(|name| !used.contains_key(*name)) {
            Some(name) => Err(format!("its status does not say how much of {name} is used")),
            None => Ok(Self { quota, hard, used }),
        }
    }

    pub fn name(&self) -> &'a str {
        &self.quota.metadata.name
    }

    pub fn namespace(&self) -> &'a str {
        &self.quota.metadata.namespace
    }

    /// Returns whether a pod is in all of the quota's scopes, or `None` if that is undecidable.
    pub(crate) fn matches_scopes(&self, spec: &PodSpec) -> Option<bool> {
        let spec_scopes = self.quota.spec.scopes.iter().map(|name| ScopeRequirement {
            scope_name: name.clone(),
            operator: SelectorOperator::Exists,
            values: Vec::new(),
        });
        let mut result = Some(true);
        for scope in
            spec_scopes.chain(self.quota.spec.scope_selector.match_expressions.iter().cloned())
        {
            match in_scope(&scope, spec) {
                Some(false) => return Some(false),
                Some(true) => {}
                None => result = None,
            }
        }
        result
    }

    /// Returns the rejection message if a container omits a resource that the quota tracks. This
    /// does not depend on current usage.
    pub(crate) fn missing_resources(&self, spec: &PodSpec) -> Option<String> {
        // Upstream skips the per-container check for pods with pod-level resources.
        if !spec.resources.requests.is_empty() || !spec.resources.limits.is_empty() {
            return None;
        }
        let mut missing: Vec<String> = Vec::new();
        for resource in REQUIRED_RESOURCES.iter().filter(|name| self.hard.contains_key(**name)) {
            let names: BTreeSet<&str> = spec
                .containers
                .iter()
                .chain(&spec.init_containers)
                .filter(|container| !specifies(container, resource))
                .map(|container| container.name.as_str())
                .collect();
            if !names.is_empty() {
                let names: Vec<&str> = names.into_iter().collect();
                missing.push(format!("{resource} for: {}", names.join(",")));
            }
        }
        (!missing.is_empty())
            .then(|| format!("failed quota: {}: must specify {}", self.name(), missing.join("; ")))
    }

    /// Returns the limits that the pod would exceed, each with the value needed to admit it.
    pub(crate) fn limits_needed(
        &self,
        usage_change: &QuotaUsage,
        pod: &QuotaUsage,
    ) -> Vec<(String, Quantity)> {
        let over = self.exceeded_limits(usage_change, pod);
        over.into_iter().map(|(name, _, wanted)| (name.clone(), wanted)).collect()
    }

    /// Returns the name, limit and resulting usage of each limit that the pod would exceed.
    fn exceeded_limits(
        &self,
        usage_change: &QuotaUsage,
        pod: &QuotaUsage,
    ) -> Vec<(&String, Quantity, Quantity)> {
        let requested = |name: &str| pod.0.get(name).copied().unwrap_or_default();
        let total = |name: &str| self.current_usage(usage_change, name).plus(requested(name));
        let bounds = self.hard.iter().map(|(name, hard)| (name, *hard, total(name)));
        bounds
            .filter(|(name, hard, total)| requested(name) > Quantity::default() && total > hard)
            .collect()
    }

    fn current_usage(&self, usage_change: &QuotaUsage, name: &str) -> Quantity {
        let amount_in = |amounts: &Amounts| amounts.get(name).copied().unwrap_or_default();
        amount_in(&self.used).plus(amount_in(&usage_change.0)).max(Quantity::default())
    }

    /// Returns the rejection message if the pod exceeds the quota. `usage_change` is the net change
    /// in usage since the quota was read.
    pub(crate) fn rejection_message(
        &self,
        usage_change: &QuotaUsage,
        pod: &QuotaUsage,
    ) -> Option<String> {
        let over = self.exceeded_limits(usage_change, pod);
        if over.is_empty() {
            return None;
        }
        Some(format!(
            "exceeded quota: {}, requested: {}, used: {}, limited: {}",
            self.name(),
            format_amounts(&over, |name, _| pod.0.get(name).copied().unwrap_or_default()),
            format_amounts(&over, |name, _| self.current_usage(usage_change, name)),
            format_amounts(&over, |_, hard| hard)
        ))
    }
}

/// Returns whether a container sets the request or limit that a quota resource name refers to.
fn specifies(container: &Container, resource: &str) -> bool {
    let (part, name) = match resource.strip_prefix("limits.") {
        Some(name) => (&container.resources.limits, name),
        None => (&container.resources.requests, resource.trim_prefix("requests.")),
    };
    part.contains_key(name)
}

/// Formats `name=amount` for each exceeded limit. `amount` gets the limit's name and hard value.
fn format_amounts(
    exceeded: &[(&String, Quantity, Quantity)],
    amount: impl Fn(&str, Quantity) -> Quantity,
) -> String {
    let parts: Vec<String> =
        exceeded.iter().map(|(name, hard, _)| format!("{name}={}", amount(name, *hard))).collect();
    parts.join(",")
}

/// Returns whether a pod is in a quota scope (podMatchesScopeFunc).
fn in_scope(scope: &ScopeRequirement, spec: &PodSpec) -> Option<bool> {
    let bounded = spec.active_deadline_seconds.is_some_and(|seconds| seconds >= 0);
    Some(match scope.scope_name.as_str() {
        "Terminating" => bounded,
        "NotTerminating" => !bounded,
        "BestEffort" => is_best_effort(spec),
        "NotBestEffort" => !is_best_effort(spec),
        "PriorityClass" => {
            let class = spec.priority_class_name.as_deref().filter(|name| !name.is_empty());
            let listed = class.is_some_and(|name| scope.values.iter().any(|value| value == name));
            match scope.operator {
                SelectorOperator::Exists => class.is_some(),
                SelectorOperator::DoesNotExist => class.is_none(),
                SelectorOperator::In => listed,
                SelectorOperator::NotIn => !listed,
                _ => return None,
            }
        }
        "CrossNamespacePodAffinity" => {
            let affinity = &spec.affinity;
            let crosses = affinity
                .pod_affinity
                .required_during_scheduling_ignored_during_execution
                .iter()
                .chain(
                    &affinity.pod_anti_affinity.required_during_scheduling_ignored_during_execution,
                )
                .any(|term| !term.namespaces.is_empty() || term.namespace_selector.is_some());
            // Upstream also counts preferred terms. They are not checked, so this is never false.
            return crosses.then_some(true);
        }
        _ => false,
    })
}

/// Returns whether the pod is BestEffort, with no CPU or memory requests or limits
/// (`pkg/apis/core/v1/helper/qos/qos.go`).
fn is_best_effort(spec: &PodSpec) -> bool {
    let own = [&spec.resources];
    let containers =
        spec.containers.iter().chain(&spec.init_containers).map(|container| &container.resources);
    let stated = own
        .into_iter()
        .chain(containers)
        .flat_map(|resources| resources.requests.iter().chain(&resources.limits));
    !stated.into_iter().any(|(name, text)| {
        matches!(name.as_str(), "cpu" | "memory")
            && Quantity::try_from(text).is_ok_and(|amount| amount > Quantity::default())
    })
}

/// Builds the obstacle for a quota that cannot be evaluated.
pub(crate) fn undecided_obstacle(
    namespace: &str,
    quota: &str,
    why: impl Into<String>,
) -> AdmissionObstacle {
    AdmissionObstacle::Undecided {
        what: format!("whether quota {quota} of namespace {namespace} rejects replacements"),
        why: why.into(),
        dry_run_tells: false,
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::spec;
    use super::*;

    fn quota(more: &str, hard: &str, used: &str) -> ResourceQuota {
        serde_saphyr::from_str(&format!(
            "{{metadata: {{name: q, namespace: app}}, spec: {{hard: {{{hard}}}{more}}}, status: \
                {{hard: {{{hard}}}, used: {{{used}}}}}}}"
        ))
        .unwrap()
    }

    fn container(resources: &str) -> PodSpec {
        spec(&format!("containers: [{{name: main, resources: {{{resources}}}}}]"))
    }

    fn exceeded(
        hard: &str,
        used: &str,
        pod: &PodSpec,
        usage_change: &QuotaUsage,
    ) -> Option<String> {
        let quota = quota("", hard, used);
        Quota::new(&quota)
            .unwrap()
            .rejection_message(usage_change, &QuotaUsage::for_pod(pod, false).unwrap())
    }

    #[test]
    fn an_object_count_is_exhausted_unless_its_quota_has_a_scope() {
        let is_exhausted = |scope: &str, namespace: &str, count: usize| {
            let snapshot = crate::kubernetes::testing::snapshot(&format!(
                "{{apiVersion: v1, kind: ResourceQuota, metadata: {{name: q, namespace: app}},
  spec: {{hard: {{count/replicasets.apps: '3'}}{scope}}}, status: {{used: {{count/replicasets.apps: '2'}}}}}}"
            ));
            exhausted_by(&snapshot, namespace, "count/replicasets.apps", count).is_some()
        };
        assert!(!is_exhausted("", "app", 1));
        assert!(is_exhausted("", "app", 2));
        assert!(!is_exhausted("", "other", 2));
        assert!(!is_exhausted(", scopes: [BestEffort]", "app", 2));
    }

    #[test]
    fn a_full_quota_refuses_until_the_old_pod_is_gone() {
        let pod = container("");
        let message = "exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2";
        assert_eq!(
            exceeded("pods: 2", "pods: 2", &pod, &QuotaUsage::zero()).as_deref(),
            Some(message)
        );
        let mut gone = QuotaUsage::zero();
        gone.subtract(&QuotaUsage::for_pod(&pod, false).unwrap());
        assert_eq!(exceeded("pods: 2", "pods: 2", &pod, &gone), None);
        gone.add(&QuotaUsage::for_pod(&pod, false).unwrap());
        assert!(exceeded("pods: 2", "pods: 2", &pod, &gone).is_some());
    }

    #[test]
    fn tracks_each_quota_resource_name() {
        let pod = container(
            "requests: {cpu: 500m, memory: 1Gi, nvidia.com/gpu: 1, hugepages-2Mi: 2Mi}, limits: \
                {cpu: 1}",
        );
        for (hard, refused) in [
            ("cpu: 400m", true),
            ("requests.cpu: 400m", true),
            ("requests.cpu: 500m", false),
            ("limits.cpu: 900m", true),
            ("limits.memory: 1", false),
            ("memory: 1Gi", false),
            ("requests.memory: 1Mi", true),
            ("requests.nvidia.com/gpu: 0", true),
            ("requests.hugepages-2Mi: 1Mi", true),
            ("count/pods: 0", true),
            ("services: 0", false),
            // A resource that the pod does not use cannot reject it, even if it is over quota.
            ("limits.memory: -1", false),
        ] {
            let name = hard.rsplit_once(": ").unwrap().0;
            assert_eq!(
                exceeded(hard, &format!("{name}: 0"), &pod, &QuotaUsage::zero()).is_some(),
                refused,
                "{hard}"
            );
        }
    }

    /// Returns the CPU request and limit that are charged for a pod with overhead.
    fn charged_millicores(limits: &str) -> (i128, Option<i128>) {
        let pod = spec(&format!(
            "overhead: {{cpu: 250m}}, containers: [{{name: main, resources: {{requests: \
                {{cpu: 1}}, limits: {{{limits}}}}}}}]"
        ));
        let charge = QuotaUsage::for_pod(&pod, false).unwrap();
        (charge.0["requests.cpu"].milli(), charge.0.get("limits.cpu").map(|amount| amount.milli()))
    }

    #[test]
    fn overhead_is_added_only_to_limits_that_are_set() {
        assert_eq!(charged_millicores(""), (1250, None));
        assert_eq!(charged_millicores("cpu: 2"), (1250, Some(2250)));
        assert_eq!(charged_millicores("cpu: 0"), (1250, Some(0)));
    }

    #[test]
    fn exposes_namespace_and_name() {
        let quota = quota("", "", "");
        let quota = Quota::new(&quota).unwrap();
        assert_eq!((quota.namespace(), quota.name()), ("app", "q"));
    }

    #[test]
    fn a_finished_pod_counts_as_an_object_only() {
        let finished = QuotaUsage::for_pod(&container("requests: {cpu: 1}"), true).unwrap();
        assert_eq!(finished.0.keys().map(String::as_str).collect::<Vec<_>>(), ["count/pods"]);
    }

    #[test]
    fn tracked_resources_must_be_specified() {
        let quota = quota(
            "",
            "requests.cpu: 4, limits.memory: 1Gi, requests.nvidia.com/gpu: 1",
            "requests.cpu: 0, limits.memory: 0, requests.nvidia.com/gpu: 0",
        );
        let quota = Quota::new(&quota).unwrap();
        let message =
            "failed quota: q: must specify limits.memory for: main; requests.cpu for: main";
        assert_eq!(quota.missing_resources(&container("")).as_deref(), Some(message));
        assert_eq!(
            quota.missing_resources(&container("requests: {cpu: 1}, limits: {memory: 1Mi}")),
            None
        );
        assert_eq!(
            quota.missing_resources(&spec(
                "resources: {requests: {cpu: 1}}, containers: [{name: main}]"
            )),
            None
        );
    }

    fn anti_affinity_pod(term: &str) -> PodSpec {
        spec(&format!(
            "affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: \
                [{{topologyKey: zone, {term}}}]}}}}"
        ))
    }

    #[test]
    fn matches_each_scope() {
        let counts = |scopes: &str, pod: &PodSpec| {
            let quota = quota(scopes, "pods: 1", "pods: 0");
            Quota::new(&quota).unwrap().matches_scopes(pod)
        };
        let plain = container("");
        let busy = container("requests: {cpu: 1}");
        let high = spec("priorityClassName: high, activeDeadlineSeconds: 5");
        for (scopes, pod, counted) in [
            ("", &plain, Some(true)),
            (", scopes: [BestEffort]", &plain, Some(true)),
            (", scopes: [BestEffort]", &busy, Some(false)),
            (", scopes: [NotBestEffort]", &busy, Some(true)),
            (", scopes: [Terminating]", &plain, Some(false)),
            (", scopes: [Terminating]", &high, Some(true)),
            (", scopes: [NotTerminating]", &high, Some(false)),
            (", scopes: [NotTerminating]", &plain, Some(true)),
            (
                ", scopes: [BestEffort]",
                &container("requests: {cpu: 0, nvidia.com/gpu: 1}"),
                Some(true),
            ),
            (", scopes: [PriorityClass]", &high, Some(true)),
            (", scopes: [PriorityClass]", &plain, Some(false)),
            (
                ", scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, \
                    values: [high]}]}",
                &high,
                Some(true),
            ),
            (
                ", scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: NotIn, \
                    values: [high]}]}",
                &plain,
                Some(true),
            ),
            (
                ", scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: \
                    DoesNotExist}]}",
                &plain,
                Some(true),
            ),
            (
                ", scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: \
                    DoesNotExist}]}",
                &high,
                Some(false),
            ),
            (
                ", scopes: [CrossNamespacePodAffinity]",
                &anti_affinity_pod("namespaces: [other]"),
                Some(true),
            ),
            (
                ", scopes: [CrossNamespacePodAffinity]",
                &anti_affinity_pod("namespaceSelector: {}"),
                Some(true),
            ),
            (
                ", scopes: [CrossNamespacePodAffinity]",
                &anti_affinity_pod("labelSelector: {}"),
                None,
            ),
            (", scopes: [CrossNamespacePodAffinity]", &plain, None),
            (", scopes: [CrossNamespacePodAffinity, Terminating]", &plain, Some(false)),
        ] {
            assert_eq!(counts(scopes, pod), counted, "{scopes}");
        }
    }

    #[test]
    fn missing_or_invalid_status_is_an_error() {
        assert!(Quota::new(&quota("", "pods: 1", "")).is_err());
        assert!(Quota::new(&quota("", "pods: many", "pods: 0")).is_err());
        // Pods do not count toward these resources.
        for name in ["services", "count/services", "count/jobs.batch/v1"] {
            assert!(Quota::new(&quota("", &format!("{name}: 1"), "")).is_ok(), "{name}");
        }
    }
}
