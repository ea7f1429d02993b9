//! The class of each field of the kinds that charts change. The rows follow the types of
//! `k8s.io/api`, and the control-plane tests compare them with the server's OpenAPI schema.
//!
//! A row covers its subtree, and the longest path wins. `{a,b}` lists alternatives, and `*` matches
//! the rest of a key. A path that ends in `[]` covers only an added or removed entry. No `spec` has
//! a row, so a field that is newer than this table is `unknown`.

use super::direction::Direction::{self, Added, Any, From, If, Removed, To};
use super::direction::{
    adds_unsafe_sysctl, changes_balancer, lowers_quantity, removes_parent, removes_user,
    tightens_pod_security, tightens_quota,
};

use Class::{Assumed, Harmless, Immutable, Review, Rule, Simulated, Template};

/// The class of a field, which decides how an answer treats its change.
#[derive(Clone, Copy, Debug)]
pub(super) enum Class {
    /// It has no effect on availability.
    Harmless,
    /// The simulation of rollouts reads it.
    Simulated,
    /// A check compares its effect before and after. The comment above the row names it.
    Rule,
    /// The API server rejects another value.
    Immutable,
    /// Only the application can tell. The other direction is harmless.
    Assumed(Direction),
    /// It may have this effect, and no check exists. The other direction is harmless.
    Review(Direction, &'static str),
    /// The rows of [`POD_TEMPLATE`] apply.
    Template,
}

/// The rows that some kinds share.
pub(super) struct Rows {
    pub kinds: &'static [&'static str],
    pub rows: &'static [(&'static str, Class)],
}

/// Stands for every kind that has rows of its own.
pub(super) const EVERY_KIND: &str = "*";

/// Stands for the pod template of a workload. Its `containers` include the init containers.
pub(super) const POD_TEMPLATE: &str = "a pod template";

const PULLS_FAIL: &str = "private images may no longer be pulled";
const LOSES_TOKEN: &str = "new pods get no token for the API server";
const OTHER_CONTROLLER: &str = "another controller serves it, at another address, or none does";

#[rustfmt::skip]
pub(super) const TABLE: &[Rows] = &[
    Rows { kinds: &[EVERY_KIND], rows: &[
        ("{apiVersion,kind,status}", Harmless),
        ("metadata.{name,generateName,namespace,uid,resourceVersion,generation,selfLink,managedFields}", Harmless),
        ("metadata.{creationTimestamp,deletionTimestamp,deletionGracePeriodSeconds,finalizers}", Harmless),
        ("metadata.{labels,annotations}", Harmless),
        ("metadata.ownerReferences", Review(Added, "the garbage collector deletes it if that owner does not exist")),
    ] },
    Rows { kinds: &["Deployment", "StatefulSet", "DaemonSet"], rows: &[
        ("spec.template", Template),
        ("spec.revisionHistoryLimit", Harmless),
        // `what_if::validation`, and `rollout::waiting` for Helm's timeout.
        ("spec.{selector,minReadySeconds}", Rule),
    ] },
    Rows { kinds: &["Deployment"], rows: &[
        ("spec.{replicas,strategy,paused}", Simulated),
        // `rollout::waiting`
        ("spec.progressDeadlineSeconds", Rule),
    ] },
    Rows { kinds: &["StatefulSet"], rows: &[
        ("spec.{replicas,updateStrategy}", Simulated),
        // `what_if::validation`
        ("spec.{serviceName,podManagementPolicy,volumeClaimTemplates}", Rule),
        // `rollout::stateful_sets`
        ("spec.{ordinals,persistentVolumeClaimRetentionPolicy}", Rule),
    ] },
    Rows { kinds: &["DaemonSet"], rows: &[
        ("spec.updateStrategy", Simulated),
    ] },
    Rows { kinds: &[POD_TEMPLATE], rows: &[
        ("metadata", Harmless),
        ("metadata.labels", Simulated),
        ("metadata.annotations", Assumed(Any)),
        ("metadata.annotations.kubectl.kubernetes.io/restartedAt", Harmless),
        ("spec.{nodeSelector,affinity,tolerations,nodeName,topologySpreadConstraints,hostNetwork}", Simulated),
        ("spec.{priorityClassName,runtimeClassName,resources,resourceClaims,schedulerName,schedulingGates}", Simulated),
        ("spec.{priority,preemptionPolicy,overhead}", Review(Added, "admission rejects a pod whose class has another value")),
        ("spec.{os,schedulingGroup,workloadRef}", Review(Added, "the new pods may not be placed or started")),
        ("spec.readinessGates", Review(Added, "a new pod is not Ready until a controller sets that condition")),
        ("spec.imagePullSecrets", Review(Removed, PULLS_FAIL)),
        ("spec.automountServiceAccountToken", Review(To("false"), LOSES_TOKEN)),
        ("spec.{hostUsers,shareProcessNamespace,enableServiceLinks,terminationGracePeriodSeconds}", Assumed(Any)),
        ("spec.{hostAliases,dnsPolicy,dnsConfig,hostname,hostnameOverride,subdomain,setHostnameAsFQDN}", Assumed(Any)),
        ("spec.evictionResponders", Harmless),
        // `what_if::validation`
        ("spec.restartPolicy", Rule),
        ("spec.{activeDeadlineSeconds,ephemeralContainers}", Review(Added, "the API server rejects it in a workload")),
        // `permissions`, and admission for an account that does not exist.
        ("spec.{serviceAccountName,serviceAccount}", Rule),
        // Pod Security in `pod_admission`. The rest is assumed, as for all rules of a template.
        ("spec.{hostPID,hostIPC,securityContext}", Rule),
        ("spec.securityContext.sysctls", Review(If(adds_unsafe_sysctl), "the kubelet rejects a pod with a sysctl that its node does not allow")),
        // `mounts`, and `what_if::account` for Secrets and ConfigMaps.
        ("spec.volumes", Rule),
        ("spec.volumes[].csi", Review(Added, "a new pod does not start on a node without that driver")),
        ("spec.containers[]", Assumed(Any)),
        ("spec.containers[].name", Harmless),
        ("spec.containers[].{resizePolicy,stdin,stdinOnce,tty,terminationMessagePath,terminationMessagePolicy}", Harmless),
        ("spec.containers[].{resources,ports,imagePullPolicy,readinessProbe}", Simulated),
        ("spec.containers[].resources.limits.memory", Assumed(If(lowers_quantity))),
        ("spec.containers[].readinessProbe.{httpGet,tcpSocket,grpc,exec}", Assumed(Any)),
        ("spec.containers[].{command,args,workingDir,lifecycle,restartPolicy,restartPolicyRules}", Assumed(Any)),
        // `operators`, `what_if::account`, `kubernetes::probes`, Pod Security and `mounts`.
        ("spec.containers[].{image,env,envFrom,livenessProbe,startupProbe,securityContext,volumeMounts,volumeDevices}", Rule),
    ] },
    Rows { kinds: &["Service"], rows: &[
        ("metadata.annotations.*", Review(If(changes_balancer), "the cloud may replace the load balancer, and its address")),
        // `services`, `routes`, and `rollout::side_effects` for the endpoints.
        ("spec.{type,selector,ports,externalIPs,externalName,loadBalancerIP,loadBalancerSourceRanges}", Rule),
        ("spec.{clusterIP,clusterIPs,loadBalancerClass,healthCheckNodePort}", Immutable),
        ("spec.ipFamilies", Review(Removed, "the clients of that IP family are cut off")),
        ("spec.ipFamilyPolicy", Review(To("SingleStack"), "the clients of the second IP family are cut off")),
        ("spec.{internalTrafficPolicy,externalTrafficPolicy}", Review(To("Local"), "a node without a Ready pod drops the traffic")),
        ("spec.allocateLoadBalancerNodePorts", Review(To("false"), "a load balancer that needs node ports cannot reach a new port")),
        ("spec.publishNotReadyAddresses", Review(Any, "pods get requests before they are Ready, or cannot find each other until then")),
        ("spec.{sessionAffinity,sessionAffinityConfig,trafficDistribution}", Assumed(Any)),
    ] },
    Rows { kinds: &["Ingress"], rows: &[
        ("metadata.annotations.*", Assumed(Any)),
        ("metadata.annotations.{meta.helm.sh/*,kubectl.kubernetes.io/*}", Harmless),
        ("metadata.annotations.kubernetes.io/ingress.class", Review(Removed, OTHER_CONTROLLER)),
        ("spec.ingressClassName", Review(Any, OTHER_CONTROLLER)),
        ("spec.tls", Review(Removed, "a host gets another certificate, or none")),
        // `routes`
        ("spec.{rules,defaultBackend}", Rule),
    ] },
    Rows { kinds: &["HTTPRoute", "GRPCRoute"], rows: &[
        ("spec.parentRefs", Review(If(removes_parent), "the clients of that gateway are cut off")),
        ("spec.useDefaultGateways", Review(Removed, "the clients of those gateways are cut off")),
        // `routes`
        ("spec.{hostnames,rules}", Rule),
    ] },
    Rows { kinds: &["IngressClass"], rows: &[
        ("metadata.annotations.ingressclass.kubernetes.io/is-default-class", Review(From("true"), "an Ingress without a class may lose its controller")),
        ("spec.controller", Immutable),
        ("spec.parameters", Assumed(Any)),
    ] },
    Rows { kinds: &["NetworkPolicy"], rows: &[
        // `network`
        ("spec.{podSelector,policyTypes,ingress,egress}", Rule),
    ] },
    Rows { kinds: &["PodDisruptionBudget"], rows: &[
        // `budgets`
        ("spec.{minAvailable,maxUnavailable,selector}", Rule),
        ("spec.unhealthyPodEvictionPolicy", Harmless),
    ] },
    Rows { kinds: &["HorizontalPodAutoscaler"], rows: &[
        ("spec.{minReplicas,maxReplicas}", Simulated),
        ("spec.scaleTargetRef.{kind,name}", Review(Any, "the previous target no longer scales")),
        ("spec.scaleTargetRef.apiVersion", Harmless),
        ("spec.{metrics,behavior,targetCPUUtilizationPercentage}", Assumed(Any)),
    ] },
    Rows { kinds: &["PersistentVolumeClaim"], rows: &[
        // `what_if::validation`
        ("spec.resources", Rule),
        ("spec.{accessModes,storageClassName,volumeName,volumeMode,selector,dataSource,dataSourceRef}", Immutable),
        ("spec.volumeAttributesClassName", Assumed(Any)),
    ] },
    Rows { kinds: &["ConfigMap"], rows: &[
        ("{data,binaryData}", Assumed(Any)),
        // `what_if::config`
        ("immutable", Rule),
    ] },
    Rows { kinds: &["Secret"], rows: &[
        // `secrets`, and `what_if::config`.
        ("{data,stringData,immutable}", Rule),
        ("type", Immutable),
    ] },
    Rows { kinds: &["ServiceAccount"], rows: &[
        ("metadata.annotations.{eks.amazonaws.com/role-arn,iam.gke.io/gcp-service-account,azure.workload.identity/client-id}", Review(Removed, "new pods get other permissions in the cloud")),
        ("automountServiceAccountToken", Assumed(To("false"))),
        ("imagePullSecrets", Review(Removed, PULLS_FAIL)),
        ("secrets", Harmless),
    ] },
    Rows { kinds: &["Role", "ClusterRole"], rows: &[
        // `permissions`
        ("rules", Rule),
    ] },
    Rows { kinds: &["ClusterRole"], rows: &[
        ("aggregationRule", Review(Removed, "it loses the rules of the roles that it selected")),
        ("metadata.labels.rbac.authorization.k8s.io/aggregate-to-*", Review(From("true"), "the users of that role lose these rules")),
    ] },
    Rows { kinds: &["RoleBinding", "ClusterRoleBinding"], rows: &[
        ("roleRef.{kind,name}", Immutable),
        ("roleRef.apiGroup", Harmless),
        // `permissions` checks the service accounts.
        ("subjects", Review(If(removes_user), "a user or a group loses the permissions of the role")),
    ] },
    Rows { kinds: &["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"], rows: &[
        ("webhooks[]", Assumed(Added)),
        ("webhooks[].name", Harmless),
        ("webhooks[].failurePolicy", Review(From("Ignore"), "its requests fail whenever the webhook is down")),
        ("webhooks[].{rules,namespaceSelector,objectSelector,matchConditions,matchPolicy}", Assumed(Any)),
        ("webhooks[].{timeoutSeconds,admissionReviewVersions,sideEffects,reinvocationPolicy}", Assumed(Any)),
        ("webhooks[].clientConfig.url", Review(Added, "its requests fail if that URL does not answer")),
        ("webhooks[].clientConfig.caBundle", Assumed(Added)),
        // `rollout::callers`
        ("webhooks[].clientConfig.service", Rule),
        ("webhooks[].clientConfig.service.path", Assumed(Any)),
    ] },
    Rows { kinds: &["APIService"], rows: &[
        // `rollout::callers`
        ("spec.service", Rule),
        ("spec.caBundle", Assumed(Added)),
        ("spec.insecureSkipTLSVerify", Review(From("true"), "the API is down unless the certificate of its pods is trusted")),
        ("spec.{group,version}", Immutable),
        ("spec.{groupPriorityMinimum,versionPriority}", Harmless),
    ] },
    Rows { kinds: &["CustomResourceDefinition"], rows: &[
        ("spec.{group,scope}", Immutable),
        ("spec.names", Harmless),
        ("spec.names.{plural,kind}", Immutable),
        ("spec.preserveUnknownFields", Review(To("true"), "the API server rejects it")),
        ("spec.conversion.strategy", Review(From("Webhook"), "resources are no longer converted between their versions")),
        // `rollout::callers`
        ("spec.conversion.webhook", Rule),
        ("spec.versions[]", Review(Removed, "the clients of that version get errors")),
        ("spec.versions[].served", Review(From("true"), "the clients of that version get errors")),
        ("spec.versions[].subresources", Review(Removed, "the calls to that subresource fail")),
        ("spec.versions[].schema", Assumed(Any)),
        ("spec.versions[].{name,storage,additionalPrinterColumns,selectableFields,deprecated,deprecationWarning}", Harmless),
    ] },
    Rows { kinds: &["Namespace"], rows: &[
        ("metadata.labels.*", Assumed(Any)),
        ("metadata.labels.{app.kubernetes.io/*,helm.sh/*,kubernetes.io/metadata.name,pod-security.kubernetes.io/*}", Harmless),
        ("metadata.labels.pod-security.kubernetes.io/enforce", Review(If(tightens_pod_security), "a pod that violates the level is not replaced")),
        ("spec.finalizers", Harmless),
    ] },
    Rows { kinds: &["ResourceQuota"], rows: &[
        ("spec.hard", Review(If(tightens_quota), "no pod of the namespace is replaced while it uses more")),
        ("spec.{scopes,scopeSelector}", Review(Any, "it counts other pods, which may then not be replaced")),
    ] },
    Rows { kinds: &["LimitRange"], rows: &[
        ("spec.limits", Review(Added, "the next pod of another workload may be rejected, or get other defaults")),
    ] },
    Rows { kinds: &["PriorityClass"], rows: &[
        ("{value,preemptionPolicy}", Immutable),
        ("globalDefault", Review(Any, "new pods without a class get another priority")),
        ("description", Harmless),
    ] },
    Rows { kinds: &["StorageClass"], rows: &[
        ("metadata.annotations.storageclass.kubernetes.io/is-default-class", Review(From("true"), "a new claim without a class may get no volume")),
        ("{provisioner,parameters,reclaimPolicy,volumeBindingMode}", Immutable),
        ("allowVolumeExpansion", Harmless),
        ("{allowedTopologies,mountOptions}", Assumed(Any)),
    ] },
    Rows { kinds: &["CSIDriver"], rows: &[
        ("spec.{attachRequired,volumeLifecycleModes}", Immutable),
        ("spec.{storageCapacity,preventPodSchedulingIfMissing}", Review(To("true"), "a pod with such a volume waits until the driver reports its node")),
        ("spec.{fsGroupPolicy,podInfoOnMount,requiresRepublish,seLinuxMount,tokenRequests}", Assumed(Any)),
        ("spec.{serviceAccountTokenInSecrets,nodeAllocatableUpdatePeriodSeconds}", Assumed(Any)),
    ] },
    Rows { kinds: &["Job"], rows: &[
        // `what_if::validation`
        ("spec.template", Rule),
        ("spec.{selector,manualSelector,completions,completionMode,podFailurePolicy,successPolicy}", Immutable),
        ("spec.{backoffLimitPerIndex,managedBy,scheduling}", Immutable),
        ("spec.suspend", Review(To("true"), "its running pods are deleted")),
        ("spec.{parallelism,activeDeadlineSeconds}", Review(If(lowers_quantity), "some of its running pods are deleted")),
        ("spec.{backoffLimit,maxFailedIndexes,podReplacementPolicy,ttlSecondsAfterFinished}", Harmless),
    ] },
    Rows { kinds: &["CronJob"], rows: &[
        ("spec.suspend", Review(To("true"), "it starts no more Jobs")),
        ("spec.{jobTemplate,schedule,timeZone,concurrencyPolicy,startingDeadlineSeconds}", Assumed(Any)),
        ("spec.{successfulJobsHistoryLimit,failedJobsHistoryLimit}", Harmless),
    ] },
];
