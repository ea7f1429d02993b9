//! PDB analysis: which workloads a PDB covers, how many evictions it allows now, and whether it can
//! ever allow one.
//!
//! The current allowance is what the eviction API reads from the status
//! (`k8s.io/kubernetes/pkg/registry/core/pod/storage/eviction.go`). The best case is what the
//! disruption controller would compute if every covered replica were Ready
//! (`k8s.io/kubernetes/pkg/controller/disruption/disruption.go`).

use std::collections::{BTreeMap, HashMap};

use crate::cluster::objects::{
    HorizontalPodAutoscaler, IntOrPercent, Meta, Pod, PodDisruptionBudget, PodTemplate, StringMap,
};
use crate::cluster::pods::PodRange;
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::disruption::{self, BudgetPod, BudgetStatus};
use crate::kubernetes::label_index::LabelIndex;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, Owner, WorkloadKey};

/// A workload covered by a PDB.
#[derive(Clone, Debug)]
pub(crate) struct CoveredWorkload<'a> {
    /// The workload; `None` stands for pods without a controller.
    pub key: Option<WorkloadKey>,
    /// Number of pods that the PDB selects once all replicas exist. A PDB that selects on a label
    /// of a single pod, such as the leader's, covers one pod regardless of the replica count.
    pub replicas: i64,
    /// The controller's desired replica count, on which `maxUnavailable` and percentages are based.
    /// `None` if unknown.
    pub scale: Option<i64>,
    /// The workload's pods that the PDB selects.
    pub pods: Vec<&'a Pod>,
    /// The HPA that scales the workload.
    pub autoscaler: Option<&'a HorizontalPodAutoscaler>,
}

/// Function that returns an HPA's minimum or maximum replica count.
type ReplicaLimit = dyn Fn(&HorizontalPodAutoscaler) -> i64;

impl CoveredWorkload<'_> {
    /// Returns the number of selected pods when the HPA is at the given limit.
    fn pods_at(&self, limit: &ReplicaLimit) -> i64 {
        // Scaling only changes the count if the PDB selects all of the workload's pods.
        let scaler =
            self.autoscaler.filter(|_| self.scale.is_none_or(|scale| scale == self.replicas));
        scaler.map_or(self.replicas, limit)
    }
}

/// Whether a PDB can ever allow an eviction.
#[derive(Clone, Debug)]
pub(crate) enum BestCase {
    /// The PDB allows this many evictions when all replicas are Ready.
    Allows(i64),
    /// The PDB allows evictions only while an HPA runs more than `minReplicas`.
    AboveMinReplicas,
    /// The PDB allows no eviction even when all replicas are Ready.
    Never,
    /// The PDB selects no pod and no workload that has replicas.
    SelectsNothing,
    /// The disruption controller cannot compute a status for these pods. Holds the reason.
    Uncomputable(String),
    /// A replica count was not read.
    Unknown(NotRead),
}

/// The analysis of one PDB.
#[derive(Clone, Debug)]
pub(crate) struct PdbAnalysis<'a> {
    pub budget: &'a PodDisruptionBudget,
    /// Covered workloads sorted by name, followed by pods without a controller.
    pub covered: Vec<CoveredWorkload<'a>>,
    /// Status that the disruption controller computes from the existing pods.
    pub computed: Result<BudgetStatus, NotRead>,
    /// Status that it would compute if all covered replicas were Ready.
    pub best_case_status: Option<BudgetStatus>,
    /// Number of evictions that are allowed now, by the stricter of the recorded and the computed status.
    pub allowed_now: i64,
    /// The healthy pods in that status.
    pub healthy: i64,
    /// The healthy pods that it requires.
    pub required: i64,
    /// Whether the status is from an older generation of the spec, which blocks every eviction.
    pub stale: bool,
    /// Whether it may allow an eviction before the workers of a new leader exist.
    pub overlooks_workers: bool,
    /// Whether the PDB can ever allow an eviction.
    pub best_case: BestCase,
}

impl<'a> PdbAnalysis<'a> {
    /// Returns the pods that the PDB selects.
    pub(crate) fn pods(&self) -> impl Iterator<Item = &'a Pod> {
        self.covered.iter().flat_map(|workload| workload.pods.iter().copied())
    }

    /// Returns whether the PDB can ever allow an eviction, or `None` if data is missing.
    pub(crate) fn can_ever_allow(&self) -> Option<bool> {
        match self.best_case {
            BestCase::Allows(_) | BestCase::AboveMinReplicas => Some(true),
            BestCase::Never | BestCase::SelectsNothing | BestCase::Uncomputable(_) => Some(false),
            BestCase::Unknown(_) => None,
        }
    }
}

/// Analyzes each PDB against the pods and workloads of its namespace. Also returns the namespaces
/// that were skipped because their pods were not read.
pub(crate) fn analyze_all<'a>(
    snapshot: &'a Snapshot,
    budgets: &[&'a PodDisruptionBudget],
) -> (Vec<PdbAnalysis<'a>>, Vec<NotRead>) {
    let (mut analyses, mut unread) = (Vec::new(), Vec::new());
    for same_namespace in
        budgets.chunk_by(|one, next| one.metadata.namespace == next.metadata.namespace)
    {
        match SelectableIndex::new(snapshot, &same_namespace[0].metadata.namespace) {
            Ok(selectable) => {
                analyses.extend(same_namespace.iter().map(|budget| analyze(&selectable, budget)))
            }
            Err(missing) => unread.push(missing),
        }
    }
    (analyses, unread)
}

fn analyze<'a>(
    selectable: &SelectableIndex<'a>,
    budget: &'a PodDisruptionBudget,
) -> PdbAnalysis<'a> {
    let snapshot = selectable.snapshot;
    let covered = selectable.covered_workloads(budget);
    let budget_pods: Vec<BudgetPod<'a>> = covered
        .iter()
        .flat_map(|workload| &workload.pods)
        .map(|pod| BudgetPod {
            namespace: &pod.metadata.namespace,
            name: &pod.metadata.name,
            controller: pod.metadata.controller(),
            healthy: pod.is_ready()
                && !pod.metadata.is_terminating()
                && !budget.status.disrupted_pods.contains_key(&pod.metadata.name),
        })
        .collect();
    let computed = disruption::compute_status(snapshot, budget, &budget_pods);
    let stale = budget.status.observed_generation < budget.metadata.generation;
    // A pod with an unread owner is counted as a separate workload, which may be wrong.
    let unread = covered.iter().flat_map(|workload| &workload.pods).find_map(|pod| {
        match workloads::resolve_owner(snapshot, pod) {
            Owner::Unknown(_, missing) => Some(missing),
            // Its Deployment may want more replicas.
            Owner::ReplicaSet { set, deployment: None, .. }
                if set.metadata.controller().is_some() =>
            {
                let unread = snapshot.deployments.in_namespace(&pod.metadata.namespace).err();
                unread.filter(|missing| missing.reason.is_about_request())
            }
            _ => None,
        }
    });
    let (best_case_status, best_case) = match unread {
        Some(missing) => (None, BestCase::Unknown(missing)),
        None => best_case(budget, &covered, &computed),
    };
    let mut pods = covered.iter().flat_map(|workload| &workload.pods);
    let overlooks_workers = pods.any(|pod| disruption::may_overlook(snapshot, budget, pod));
    let recorded = &budget.status;
    let (allowed, healthy, required) = match &computed {
        Ok(status @ BudgetStatus::Computed { healthy, desired, .. })
            if status.disruptions_allowed() < recorded.disruptions_allowed =>
        {
            (status.disruptions_allowed(), *healthy, *desired)
        }
        _ => (recorded.disruptions_allowed, recorded.current_healthy, recorded.desired_healthy),
    };
    PdbAnalysis {
        budget,
        covered,
        computed,
        best_case_status,
        healthy,
        required,
        allowed_now: if stale { 0 } else { allowed },
        stale,
        overlooks_workers,
        best_case,
    }
}

/// Returns the PDB's best-case status and whether it can ever allow an eviction.
fn best_case(
    budget: &PodDisruptionBudget,
    covered: &[CoveredWorkload<'_>],
    computed: &Result<BudgetStatus, NotRead>,
) -> (Option<BudgetStatus>, BestCase) {
    match computed {
        Err(missing) => return (None, BestCase::Unknown(missing.clone())),
        Ok(BudgetStatus::Failed(reason)) => return (None, BestCase::Uncomputable(reason.clone())),
        Ok(BudgetStatus::Computed { .. }) => {}
    }
    let max_replicas = |scaler: &HorizontalPodAutoscaler| scaler.spec.max_replicas;
    let min_replicas = |scaler: &HorizontalPodAutoscaler| scaler.spec.min_replicas.unwrap_or(1);
    let Some(best) = status_if_all_ready(budget, covered, &max_replicas) else {
        return (
            None,
            BestCase::Uncomputable("its share is neither a number nor a percentage".to_owned()),
        );
    };
    let outcome = match best.disruptions_allowed() {
        _ if covered.iter().all(|workload| workload.pods_at(&max_replicas) == 0) => {
            BestCase::SelectsNothing
        }
        0 => BestCase::Never,
        _ if status_if_all_ready(budget, covered, &min_replicas)
            .is_some_and(|worst| worst.disruptions_allowed() == 0) =>
        {
            BestCase::AboveMinReplicas
        }
        allowed => BestCase::Allows(allowed),
    };
    (Some(best), outcome)
}

/// Returns the status with every replica present and Ready, or `None` if the threshold is neither a
/// number nor a percentage. Pods without a controller count as healthy, but do not add to the
/// expected count when that is based on controller scale.
fn status_if_all_ready(
    budget: &PodDisruptionBudget,
    covered: &[CoveredWorkload<'_>],
    limit: &ReplicaLimit,
) -> Option<BudgetStatus> {
    let healthy: i64 = covered.iter().map(|workload| workload.pods_at(limit)).sum();
    let controlled = covered.iter().filter(|workload| workload.key.is_some());
    let scale: Option<i64> =
        controlled.map(|workload| workload.autoscaler.map(limit).or(workload.scale)).sum();
    let expected = scale.or_else(|| disruption::reported_expected_pods(budget)).unwrap_or(healthy);
    let (desired, expected) = match (&budget.spec.max_unavailable, &budget.spec.min_available) {
        (Some(threshold), _) => {
            ((expected - disruption::resolve_int_or_percent(threshold, expected)?).max(0), expected)
        }
        (None, Some(IntOrPercent::Int(number))) => (*number, healthy),
        (None, Some(threshold)) => {
            (disruption::resolve_int_or_percent(threshold, expected)?, expected)
        }
        (None, None) => (0, 0),
    };
    Some(BudgetStatus::Computed { healthy, desired, expected })
}

/// Index of the pods and workloads that the PDBs of one namespace can select.
struct SelectableIndex<'a> {
    snapshot: &'a Snapshot,
    namespace: &'a str,
    pods: PodRange<'a>,
    pods_by_label: LabelIndex,
    templates: Vec<WorkloadTemplate<'a>>,
    templates_by_label: LabelIndex,
    /// HPAs by the kind and name of their scale target.
    autoscalers: HashMap<(&'a str, &'a str), &'a HorizontalPodAutoscaler>,
}

/// A workload and the labels of its pod template.
struct WorkloadTemplate<'a> {
    kind: &'static str,
    name: &'a str,
    replicas: Option<i64>,
    labels: &'a StringMap,
}

/// Workloads covered by a PDB, keyed so that pods without a controller sort last.
type CoveredByKey<'a> = BTreeMap<(bool, Option<WorkloadKey>), CoveredWorkload<'a>>;

impl<'a> SelectableIndex<'a> {
    fn new(snapshot: &'a Snapshot, namespace: &'a str) -> Result<Self, NotRead> {
        let pods = snapshot.pods.in_namespace(namespace)?;
        let mut autoscalers = HashMap::new();
        for scaler in snapshot.autoscalers.loaded_in_namespace(namespace) {
            let target = &scaler.spec.scale_target_ref;
            autoscalers.entry((target.kind.as_str(), target.name.as_str())).or_insert(scaler);
        }
        let templates = workload_templates(snapshot, namespace);
        Ok(Self {
            snapshot,
            namespace,
            pods_by_label: LabelIndex::new(pods.iter().map(|pod| &*pod.metadata.labels)),
            pods,
            templates_by_label: LabelIndex::new(templates.iter().map(|template| template.labels)),
            templates,
            autoscalers,
        })
    }

    /// Returns the workloads whose pods or template the PDB selects, followed by the selected pods
    /// that have no controller.
    fn covered_workloads(&self, budget: &PodDisruptionBudget) -> Vec<CoveredWorkload<'a>> {
        let Some(selector) = &budget.spec.selector else {
            return Vec::new();
        };
        let mut covered = CoveredByKey::new();
        let templates = self.templates_by_label.matching(selector);
        for template in templates.into_iter().map(|position| &self.templates[position]) {
            let key = WorkloadKey {
                kind: template.kind.into(),
                namespace: self.namespace.to_owned(),
                name: template.name.to_owned(),
            };
            let entry = self.entry(&mut covered, Some(key));
            entry.replicas = template.replicas.unwrap_or(1);
            entry.scale = Some(entry.replicas);
        }
        let pods = self.pods_by_label.matching(selector);
        for pod in pods.into_iter().map(|position| self.pods.at(position)) {
            let owner = workloads::resolve_owner(self.snapshot, pod);
            let entry = self.entry(&mut covered, owner.workload_key(self.namespace));
            entry.pods.push(pod);
            let has_scale = matches!(owner, Owner::ReplicaSet { .. } | Owner::StatefulSet(_));
            entry.scale = owner.workload_desired_replicas().filter(|_| has_scale);
            let selects_template = owner
                .template()
                .is_some_and(|template| selectors::matches(selector, &template.metadata.labels));
            match entry.scale.filter(|_| selects_template) {
                Some(replicas) => entry.replicas = replicas,
                None => entry.replicas += 1,
            }
        }
        covered.into_values().collect()
    }

    fn entry<'f>(
        &self,
        covered: &'f mut CoveredByKey<'a>,
        key: Option<WorkloadKey>,
    ) -> &'f mut CoveredWorkload<'a> {
        let scaler = |key: &WorkloadKey| {
            self.autoscalers.get(&(key.kind.as_str(), key.name.as_str())).copied()
        };
        covered.entry((key.is_none(), key)).or_insert_with_key(|(_, key)| CoveredWorkload {
            autoscaler: key.as_ref().and_then(scaler),
            key: key.clone(),
            replicas: 0,
            scale: None,
            pods: Vec::new(),
        })
    }
}

/// Returns the workloads read from a namespace, except ReplicaSets that have a controller.
fn workload_templates<'a>(snapshot: &'a Snapshot, namespace: &str) -> Vec<WorkloadTemplate<'a>> {
    fn workload_template<'a>(
        kind: &'static str,
        meta: &'a Meta,
        replicas: Option<i64>,
        template: &'a PodTemplate,
    ) -> WorkloadTemplate<'a> {
        WorkloadTemplate { kind, name: &meta.name, replicas, labels: &template.metadata.labels }
    }
    let deployments = snapshot.deployments.in_namespace(namespace).unwrap_or_default();
    let stateful_sets = snapshot.stateful_sets.in_namespace(namespace).unwrap_or_default();
    let mut templates: Vec<WorkloadTemplate<'a>> = deployments
        .iter()
        .map(|deployment| {
            workload_template(
                "Deployment",
                &deployment.metadata,
                deployment.spec.replicas,
                &deployment.spec.template,
            )
        })
        .collect();
    templates.extend(stateful_sets.iter().map(|set| {
        workload_template("StatefulSet", &set.metadata, set.spec.replicas, &set.spec.template)
    }));
    for (kind, sets) in [
        ("ReplicaSet", &snapshot.replica_sets),
        ("ReplicationController", &snapshot.replication_controllers),
    ] {
        let sets = sets.in_namespace(namespace).unwrap_or_default().iter();
        let standalone = sets.filter(|set| set.metadata.controller().is_none());
        templates.extend(standalone.map(|set| {
            workload_template(kind, &set.metadata, set.spec.replicas, &set.spec.template)
        }));
    }
    templates
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::testing;

    fn analyze_first(snapshot: &Snapshot) -> PdbAnalysis<'_> {
        analyze_all(snapshot, &[&snapshot.budgets.loaded()[0]]).0.remove(0)
    }

    /// Builds a Deployment `web` with `replicas` pods, of which `ready` are Ready, and a PDB.
    fn cluster(replicas: u32, ready: u32, budget: &str, more: &str) -> String {
        let mut text = format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: app}}, spec: {{replicas: {replicas}, template: {{metadata: {{labels: {{app: web}}}}}}}}}}\n\
             ---\n{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: web-1, namespace: app, ownerReferences: [{{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}}]}}, spec: {{replicas: {replicas}, template: {{metadata: {{labels: {{app: web}}}}}}}}}}\n\
             ---\n{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: web, namespace: app, generation: 2}}, spec: {budget}, status: {{observedGeneration: 2, disruptionsAllowed: 1}}}}\n"
        );
        for index in 0..replicas {
            let status = if index < ready { "True" } else { "False" };
            text.push_str(&format!(
                "---\n{{apiVersion: v1, kind: Pod, metadata: {{name: web-1-{index}, namespace: \
                    app, labels: {{app: web}}, ownerReferences: [{{apiVersion: apps/v1, kind: \
                    ReplicaSet, name: web-1, controller: true}}]}}, status: {{phase: Running, \
                    conditions: [{{type: Ready, status: '{status}'}}]}}}}\n"
            ));
        }
        text + more
    }

    fn describe_best_case(text: &str) -> String {
        let snapshot = testing::snapshot(text);
        let analysis = analyze_first(&snapshot);
        format!("{} {:?}", analysis.allowed_now, analysis.best_case)
    }

    const WEB_SELECTOR: &str = "selector: {matchLabels: {app: web}}";

    fn best_case_with(replicas: u32, ready: u32, number: &str) -> String {
        describe_best_case(&cluster(replicas, ready, &format!("{{{WEB_SELECTOR}, {number}}}"), ""))
    }

    #[test]
    fn distinguishes_permanent_from_temporary_blocks() {
        assert_eq!(best_case_with(2, 2, "minAvailable: 2"), "0 Never");
        assert_eq!(best_case_with(3, 2, "minAvailable: 2"), "0 Allows(1)");
        assert_eq!(best_case_with(3, 0, "minAvailable: 1"), "0 Allows(2)");
        assert_eq!(best_case_with(3, 3, "maxUnavailable: 0"), "0 Never");
        assert_eq!(best_case_with(1, 1, "maxUnavailable: 1"), "1 Allows(1)");
        assert_eq!(best_case_with(3, 3, "minAvailable: 100%"), "0 Never");
        // Percentages round up: 50% of 3 is 2, and 10% of 3 is 1.
        assert_eq!(best_case_with(3, 3, "minAvailable: 50%"), "1 Allows(1)");
        assert_eq!(best_case_with(3, 3, "maxUnavailable: 10%"), "1 Allows(1)");
        assert_eq!(
            best_case_with(3, 3, "maxUnavailable: some"),
            "1 Uncomputable(\"some is neither a number nor a percentage\")"
        );
        assert_eq!(best_case_with(0, 0, "minAvailable: 1"), "0 SelectsNothing");
    }

    #[test]
    fn pdb_without_threshold_or_selector_allows_nothing() {
        assert_eq!(
            describe_best_case(&cluster(3, 3, &format!("{{{WEB_SELECTOR}}}"), "")),
            "0 Never"
        );
        assert_eq!(describe_best_case(&cluster(3, 3, "{minAvailable: 1}", "")), "0 SelectsNothing");
        assert_eq!(
            describe_best_case(&cluster(
                3,
                3,
                "{selector: {matchLabels: {app: other}}, minAvailable: 1}",
                ""
            )),
            "0 SelectsNothing"
        );
    }

    #[test]
    fn empty_selector_covers_the_whole_namespace() {
        let bare_pod = "---\n{apiVersion: v1, kind: Pod, metadata: {name: alone, namespace: app}, \
            status: {conditions: [{type: Ready, status: 'True'}]}}";
        let text = cluster(2, 2, "{selector: {}, minAvailable: 2}", bare_pod);
        let snapshot = testing::snapshot(&text);
        let analysis = analyze_first(&snapshot);
        let covered: Vec<_> = analysis
            .covered
            .iter()
            .map(|workload| {
                (
                    workload.key.as_ref().map(ToString::to_string),
                    workload.replicas,
                    workload.pods.len(),
                )
            })
            .collect();
        assert_eq!(covered, [(Some("deployment/app/web".to_owned()), 2, 2), (None, 1, 1)]);
        assert!(matches!(analysis.best_case, BestCase::Allows(1)), "{:?}", analysis.best_case);
    }

    #[test]
    fn uses_the_desired_replica_count() {
        for kind in ["ReplicaSet", "StatefulSet"] {
            let labels = "metadata: {labels: {app: web}}";
            let owner = format!(
                "{{apiVersion: apps/v1, kind: {kind}, metadata: {{name: own, namespace: app}}, \
                    spec: {{replicas: 2, template: {{{labels}}}}}}}\n"
            );
            let budget = format!(
                "---\n{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: own, \
                    namespace: app}}, spec: {{{WEB_SELECTOR}, minAvailable: 2}}}}\n"
            );
            let pod = format!(
                "---\n{{apiVersion: v1, kind: Pod, metadata: {{name: own-0, namespace: app, \
                    labels: {{app: web}}, ownerReferences: [{{apiVersion: apps/v1, kind: {kind}, \
                    name: own, controller: true}}]}}}}\n"
            );
            assert_eq!(describe_best_case(&format!("{owner}{budget}{pod}")), "0 Never", "{kind}");
        }
    }

    fn disruptions_allowed_with(metadata: &str, status: &str) -> i64 {
        let text = cluster(2, 2, &format!("{{{WEB_SELECTOR}, minAvailable: 1}}"), "")
            .replace("name: web-1-0, ", &format!("name: web-1-0, {metadata}"))
            .replace("disruptionsAllowed: 1", &format!("disruptionsAllowed: 1{status}"));
        let snapshot = testing::snapshot(&text);
        let analysis = analyze_first(&snapshot);
        analysis.computed.unwrap().disruptions_allowed()
    }

    #[test]
    fn terminating_and_disrupted_pods_are_unhealthy() {
        assert_eq!(disruptions_allowed_with("", ""), 1);
        assert_eq!(disruptions_allowed_with("deletionTimestamp: '2026-01-01T00:00:00Z', ", ""), 0);
        assert_eq!(
            disruptions_allowed_with("", ", disruptedPods: {web-1-0: '2026-01-01T00:00:00Z'}"),
            0
        );
    }

    #[test]
    fn max_unavailable_is_uncomputable_without_a_scale() {
        let job = "---\n{apiVersion: v1, kind: Pod, metadata: {name: job-1, namespace: app, \
            labels: {app: web}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: job, \
            controller: true}]}}\n---\n{apiVersion: batch/v1, kind: Job, metadata: {name: job, \
            namespace: app}}";
        let text = describe_best_case(&cluster(
            2,
            2,
            &format!("{{{WEB_SELECTOR}, maxUnavailable: 1}}"),
            job,
        ));
        assert!(
            text.starts_with("1 Uncomputable") && text.contains("no scale subresource"),
            "{text}"
        );
        assert_eq!(
            describe_best_case(&cluster(
                2,
                2,
                &format!("{{{WEB_SELECTOR}, minAvailable: 1}}"),
                job
            )),
            "1 Allows(2)"
        );
    }

    fn autoscaler_yaml(most: u32) -> String {
        format!(
            "---\n{{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: \
                    {{name: web, namespace: app}}, spec: {{scaleTargetRef: {{kind: Deployment, \
                    name: web}}, minReplicas: 1, maxReplicas: {most}}}}}"
        )
    }

    #[test]
    fn hpa_limits_bound_the_replica_count() {
        let budget = format!("{{{WEB_SELECTOR}, minAvailable: 1}}");
        assert_eq!(
            describe_best_case(&cluster(1, 1, &budget, &autoscaler_yaml(5))),
            "0 AboveMinReplicas"
        );
        assert_eq!(describe_best_case(&cluster(1, 1, &budget, &autoscaler_yaml(1))), "0 Never");
        assert_eq!(describe_best_case(&cluster(2, 2, &budget, "")), "1 Allows(1)");
    }

    #[test]
    fn a_stale_status_allows_nothing_now() {
        let text = cluster(3, 3, &format!("{{{WEB_SELECTOR}, minAvailable: 1}}"), "")
            .replace("observedGeneration: 2", "observedGeneration: 1");
        assert_eq!(describe_best_case(&text), "0 Allows(2)");
    }

    #[test]
    fn unread_owner_gives_unknown() {
        for share in ["maxUnavailable: 1", "minAvailable: 2", "minAvailable: 3"] {
            let text = cluster(3, 3, &format!("{{{WEB_SELECTOR}, {share}}}"), "");
            let mut snapshot = testing::snapshot_without(&[Kind::ReplicaSet], &text);
            snapshot.objects.replica_sets = crate::cluster::listing::Listing::new(Kind::ReplicaSet);
            let analysis = analyze_first(&snapshot);
            assert!(analysis.can_ever_allow().is_none(), "{share}: {:?}", analysis.best_case);
        }
    }
}
