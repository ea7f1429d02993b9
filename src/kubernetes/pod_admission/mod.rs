//! Admission of a new pod: how the API server mutates it, and what can reject it.
//!
//! There is one file per admission plugin that is enabled by default
//! (`pkg/kubeapiserver/options/plugins.go`). They run in upstream order: mutation
//! ([`apply_mutations`]), validation ([`obstacles`]), then [`quota`]. Quotas are separate because
//! only their result changes during a drain.
//!
//! Two modules use evidence from existing objects for what cannot be evaluated: [`injected`] copies
//! mutations from the old pod, and [`last_attempt`] reads a ReplicaSet's last creation error.
//! Webhooks are matched in [`super::admission`].

pub(super) mod default_tolerations;
pub(crate) mod injected;
pub(crate) mod last_attempt;
mod limit_range;
pub(crate) mod pod_security;
pub(super) mod policies;
mod priority;
pub(crate) mod quota;
mod resources;
mod runtime_class;
mod service_account;

pub(crate) use self::pod_security::is_safe_sysctl;
pub(crate) use self::policies::{denying_policies, served_policy_kinds};
pub(crate) use self::priority::default_class_read_error;
pub(crate) use self::service_account::{lacks_accounts, uses_custom_account};

use crate::cluster::objects::PodSpec;
use crate::cluster::snapshot::{NotRead, Snapshot};

/// A reason why creating a pod fails, or may fail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum AdmissionObstacle {
    /// The pod is rejected with this API server message.
    Refused(String),
    /// An object that was not read could reject the pod.
    Unread {
        /// The fact that could not be determined.
        what: String,
        missing: NotRead,
    },
    /// An object that was read could reject the pod, but cannot be evaluated.
    Undecided {
        /// The fact that could not be determined.
        what: String,
        why: String,
        /// Whether `--dry-run=server` would answer it.
        dry_run_tells: bool,
    },
}

/// Returns the spec that the API server stores for a template. Applies requests defaulted from
/// limits (`pkg/apis/core/v1/defaults.go`, SetDefaults_Pod), LimitRange defaults, priority,
/// RuntimeClass settings and the default tolerations. Objects that were not read have no effect.
pub(crate) fn apply_mutations(snapshot: &Snapshot, namespace: &str, template: &PodSpec) -> PodSpec {
    let mut spec = template.clone();
    for container in spec.containers.iter_mut().chain(spec.init_containers.iter_mut()) {
        let own = &mut *container.resources;
        for (resource, limit) in &own.limits {
            own.requests.entry(resource.clone()).or_insert_with(|| limit.clone());
        }
    }
    limit_range::add_defaults(snapshot, namespace, &mut spec);
    priority::resolve_priority(snapshot, &mut spec);
    runtime_class::apply_class(snapshot, &mut spec);
    default_tolerations::add_defaults(&mut spec);
    spec
}

/// Returns what rejects, or may reject, a new pod until someone changes the cluster. `spec` must
/// come from [`apply_mutations`]. Pod Security and policies need more evidence, and are separate.
pub(super) fn obstacles(
    snapshot: &Snapshot,
    namespace: &str,
    spec: &PodSpec,
) -> Vec<AdmissionObstacle> {
    let mut obstacles: Vec<AdmissionObstacle> =
        terminating_namespace_obstacle(snapshot, namespace).into_iter().collect();
    obstacles.extend(service_account::obstacle(snapshot, namespace, spec));
    obstacles.extend(priority::obstacle(snapshot, spec));
    obstacles.extend(priority::unread_default_class_quota(snapshot, namespace, spec));
    obstacles.extend(runtime_class::obstacles(snapshot, spec));
    obstacles.extend(limit_range::obstacles(snapshot, namespace, spec));
    obstacles
}

/// Rejects pods in a namespace that is being deleted
/// (`k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go`).
fn terminating_namespace_obstacle(
    snapshot: &Snapshot,
    namespace: &str,
) -> Option<AdmissionObstacle> {
    snapshot
        .namespaces
        .find("", namespace)
        .filter(|object| object.status.phase == "Terminating" || object.metadata.is_terminating())
        .map(|_| {
            AdmissionObstacle::Refused(format!(
                "unable to create new content in namespace {namespace} because it is being \
                    terminated"
            ))
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::objects::{PodTemplate, StringMap};
    use crate::kubernetes::admission::{AdmissionRequest, Operation};
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    pub(super) fn spec(yaml: &str) -> PodSpec {
        let template: PodTemplate =
            serde_saphyr::from_str(&format!("{{spec: {{{yaml}}}}}")).unwrap();
        (*template.spec).clone()
    }

    /// Returns the obstacles to a pod in namespace `app`. An unread kind appears as its plural
    /// name.
    pub(super) fn obstacle_messages(snapshot: &Snapshot, template: &str) -> Vec<String> {
        let spec = apply_mutations(snapshot, "app", &spec(template));
        let labels = StringMap::from([("app".to_owned(), "web".to_owned())]);
        obstacles(snapshot, "app", &spec)
            .into_iter()
            .chain(denying_policies(
                snapshot,
                &AdmissionRequest::for_pod(Operation::Create, "", "app", &labels),
                "pods",
            ))
            .map(|obstacle| match obstacle {
                AdmissionObstacle::Refused(why) => why,
                AdmissionObstacle::Unread { missing, .. } => missing.kind.info().plural.to_owned(),
                AdmissionObstacle::Undecided { why, .. } => format!("not known: {why}"),
            })
            .collect()
    }

    #[test]
    fn terminating_namespace_rejects_pods() {
        let active =
            "{apiVersion: v1, kind: Namespace, metadata: {name: app}, status: {phase: Active}}";
        assert!(obstacle_messages(&snapshot(active), "").is_empty());
        let messages = obstacle_messages(&snapshot(&active.replace("Active", "Terminating")), "");
        assert_eq!(
            messages,
            ["unable to create new content in namespace app because it is being terminated"]
        );
    }

    const ACCOUNTS: &str =
        "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: app}}";

    #[test]
    fn a_service_account_must_exist() {
        let gone = "error looking up service account app/web: serviceaccount \"web\" not found";
        assert_eq!(obstacle_messages(&snapshot(ACCOUNTS), "serviceAccountName: web"), [gone]);
        let there = ACCOUNTS.replace("default", "web");
        assert!(obstacle_messages(&snapshot(&there), "serviceAccountName: web").is_empty());
        // The `default` ServiceAccount is recreated immediately.
        assert!(obstacle_messages(&snapshot(&there), "").is_empty());
        assert!(obstacle_messages(&snapshot(&there), "serviceAccountName: default").is_empty());
    }

    #[test]
    fn files_without_service_accounts_are_inconclusive() {
        assert_eq!(
            obstacle_messages(&snapshot(""), "serviceAccountName: web"),
            ["serviceaccounts"]
        );
        let elsewhere = ACCOUNTS.replace("app", "other");
        assert_eq!(
            obstacle_messages(&snapshot(&elsewhere), "serviceAccountName: web"),
            ["serviceaccounts"]
        );
        let mut live = snapshot("");
        live.source = crate::cluster::snapshot::SnapshotSource::Live;
        assert_eq!(obstacle_messages(&live, "serviceAccountName: web").len(), 1);
        let unread = snapshot_without(&[Kind::ServiceAccount], "");
        assert_eq!(obstacle_messages(&unread, "serviceAccountName: web"), ["serviceaccounts"]);
        assert!(obstacle_messages(&unread, "").is_empty());
    }

    const PRIORITY: &str = "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: \
        {name: high}, value: 7, preemptionPolicy: Never}";

    #[test]
    fn a_priority_class_must_exist() {
        let cluster = snapshot(PRIORITY);
        let messages =
            |name: &str| obstacle_messages(&cluster, &format!("priorityClassName: {name}"));
        assert_eq!(messages("low"), ["no PriorityClass with name low was found"]);
        assert!(
            messages("high").is_empty()
                && messages("system-node-critical").is_empty()
                && messages("''").is_empty()
        );
        let unread = snapshot_without(&[Kind::PriorityClass], "");
        assert_eq!(obstacle_messages(&unread, "priorityClassName: low"), ["priorityclasses"]);
        let admitted = apply_mutations(&cluster, "app", &spec("priorityClassName: high"));
        assert_eq!(
            (admitted.priority, admitted.preemption_policy.as_deref()),
            (Some(7), Some("Never"))
        );
    }

    fn priority_class(name: &str, value: i64, more: &str) -> String {
        format!(
            "{{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {{name: \
                {name}}}, value: {value}{more}}}\n---\n"
        )
    }

    #[test]
    fn a_pod_without_a_class_gets_the_default_one() {
        let (default, never) =
            (", globalDefault: true", ", globalDefault: true, preemptionPolicy: Never");
        let cluster = snapshot(
            &[
                priority_class("a", 9, default),
                priority_class("b", 7, never),
                priority_class("c", 5, ""),
            ]
            .concat(),
        );
        let resolved = |template: &str| {
            let admitted = apply_mutations(&cluster, "app", &spec(template));
            (admitted.priority_class_name, admitted.priority, admitted.preemption_policy)
        };
        let lowest = (Some("b".to_owned()), Some(7), Some("Never".to_owned()));
        assert_eq!(resolved(""), lowest);
        assert_eq!(resolved("priorityClassName: ''"), lowest);
        assert_eq!(resolved("priorityClassName: c"), (Some("c".to_owned()), Some(5), None));
        let none = apply_mutations(&snapshot(PRIORITY), "app", &spec(""));
        assert_eq!((none.priority_class_name, none.priority), (None, None));
    }

    #[test]
    fn a_default_class_matters_to_quotas_of_classes() {
        let quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: app}, \
            spec: {hard: {pods: 1}, scopes: [PriorityClass]}}";
        let unread = |objects: &str| snapshot_without(&[Kind::PriorityClass], objects);
        assert_eq!(obstacle_messages(&unread(quota), ""), ["priorityclasses"]);
        assert!(
            obstacle_messages(&unread(&quota.replace("PriorityClass", "BestEffort")), "")
                .is_empty()
        );
        assert!(obstacle_messages(&snapshot(quota), "").is_empty());
    }

    const RUNTIME: &str = "{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: \
        kata}, handler: kata, overhead: {podFixed: {cpu: 250m}}, scheduling: {nodeSelector: \
        {kata: 'yes'}, tolerations: [{key: kata, operator: Exists}]}}";

    #[test]
    fn a_runtime_class_adds_overhead_and_nodes() {
        let cluster = snapshot(&format!("{PRIORITY}\n---\n{RUNTIME}"));
        let admitted = apply_mutations(
            &cluster,
            "app",
            &spec("runtimeClassName: kata, nodeSelector: {disk: ssd}, tolerations: [{key: a}]"),
        );
        assert_eq!(admitted.overhead.get("cpu").unwrap().0, "250m");
        assert_eq!(admitted.node_selector.keys().collect::<Vec<_>>(), ["disk", "kata"]);
        let keys: Vec<&str> =
            admitted.tolerations.iter().map(|toleration| toleration.key.as_str()).collect();
        assert_eq!(keys[..2], ["a", "kata"]);
        assert!(obstacle_messages(&cluster, "runtimeClassName: kata").is_empty());
        assert_eq!(
            obstacle_messages(&cluster, "runtimeClassName: kata, nodeSelector: {kata: 'no'}"),
            ["conflict: runtimeClass.scheduling.nodeSelector[kata] = yes; \
                    pod.spec.nodeSelector[kata] = no"]
        );
        assert_eq!(
            obstacle_messages(&cluster, "runtimeClassName: gvisor"),
            ["pod rejected: RuntimeClass \"gvisor\" not found"]
        );
        assert_eq!(
            obstacle_messages(
                &snapshot_without(&[Kind::RuntimeClass], PRIORITY),
                "runtimeClassName: gvisor"
            ),
            ["runtimeclasses"]
        );
    }

    #[test]
    fn a_policy_that_denies_is_not_evaluated() {
        let policy = "{apiVersion: admissionregistration.k8s.io/v1, kind: \
            ValidatingAdmissionPolicy, metadata: {name: strict}, spec: {matchConstraints: \
            {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], \
            resources: [pods]}]}}}";
        let binding = "{apiVersion: admissionregistration.k8s.io/v1, kind: \
            ValidatingAdmissionPolicyBinding, metadata: {name: strict}, spec: {policyName: \
            strict, validationActions: [Deny]}}";
        let count = |policy: &str, binding: &str| {
            obstacle_messages(&snapshot(&format!("{policy}\n---\n{binding}")), "").len()
        };
        assert_eq!(count(policy, binding), 1);
        assert_eq!(count(policy, &binding.replace("Deny", "Warn")), 0);
        assert_eq!(count(&policy.replace("CREATE", "UPDATE"), binding), 0);
        assert_eq!(count(policy, ""), 0);
        let narrow = "validationActions: [Deny], matchResources: {objectSelector: {matchLabels: \
            {app: other}}}";
        assert_eq!(count(policy, &binding.replace("validationActions: [Deny]", narrow)), 0);
        let mut old = snapshot_without(
            &[Kind::ValidatingAdmissionPolicy, Kind::ValidatingAdmissionPolicyBinding],
            "",
        );
        assert_eq!(obstacle_messages(&old, ""), ["validatingadmissionpolicies"]);
        old.server_version =
            Some(crate::cluster::snapshot::ServerVersion { git_version: "v1.29.4".to_owned() });
        assert!(obstacle_messages(&old, "").is_empty());
    }

    #[test]
    fn fail_closed_mutating_policy_may_deny() {
        let policy = "{apiVersion: admissionregistration.k8s.io/v1, kind: \
            MutatingAdmissionPolicy, metadata: {name: m}, spec: {failurePolicy: Fail, \
            matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: \
            [CREATE], resources: [pods]}]}}}";
        let binding = "{apiVersion: admissionregistration.k8s.io/v1, kind: \
            MutatingAdmissionPolicyBinding, metadata: {name: m}, spec: {policyName: m}}";
        let count = |policy: &str, binding: &str| {
            obstacle_messages(&snapshot(&format!("{policy}\n---\n{binding}")), "").len()
        };
        assert_eq!(count(policy, binding), 1);
        assert_eq!(count(&policy.replace("Policy: Fail", "Policy: Ignore"), binding), 0);
        assert_eq!(count(&policy.replace("pods]", "nodes]"), binding), 0);
        assert_eq!(count(policy, &binding.replace("policyName: m", "policyName: other")), 0);
        assert_eq!(count(policy, ""), 0);
    }

    fn count_policy_obstacles(constraints: &str, narrowed: &str) -> usize {
        let cluster = snapshot(&format!(
            "{{apiVersion: v1, kind: Namespace, metadata: {{name: app, labels: {{team: a}}}}}}
---
{{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {{name: p}}, spec: {{matchConstraints: {{{constraints}}}}}}}
---
{{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {{name: b}}, spec: {{policyName: p, validationActions: [Deny]{narrowed}}}}}"
        ));
        obstacle_messages(&cluster, "").len()
    }

    fn pod_creation_rules(version: &str) -> String {
        format!(
            "resourceRules: [{{operations: [CREATE], apiGroups: [''], apiVersions: \
                [{version}], resources: [pods]}}]"
        )
    }

    #[test]
    fn matching_deny_policy_gives_undecided() {
        let pods = pod_creation_rules("v1");
        for (constraints, narrowed, expected) in [
            (pods.clone(), "", 1),
            // A policy without rules matches nothing. A binding without rules inherits its
            // policy's.
            (String::new(), "", 0),
            (pods.clone(), ", matchResources: {objectSelector: {matchLabels: {app: web}}}", 1),
            (pods.clone(), ", matchResources: {objectSelector: {matchLabels: {app: other}}}", 0),
            (format!("{pods}, namespaceSelector: {{matchLabels: {{team: a}}}}"), "", 1),
            (format!("{pods}, namespaceSelector: {{matchLabels: {{team: b}}}}"), "", 0),
            (pod_creation_rules("v2"), "", 1),
            (format!("{}, matchPolicy: Exact", pod_creation_rules("v2")), "", 0),
            (
                format!(
                    "{pods}, excludeResourceRules: [{{operations: ['*'], apiGroups: ['*'], \
                        apiVersions: ['*'], resources: [pods]}}]"
                ),
                "",
                0,
            ),
        ] {
            assert_eq!(
                count_policy_obstacles(&constraints, narrowed),
                expected,
                "{constraints} {narrowed}"
            );
        }
    }
}
