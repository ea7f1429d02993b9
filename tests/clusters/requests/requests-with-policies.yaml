# Requests of a drain that a ValidatingAdmissionPolicy may deny.
nodes: [n1, n2, n3, n4, n5, spare]
run:
  evictions/web: {on: [n1, spare]}
  updates/web: {on: [n2, spare]}
  updates/held: {on: [n3, spare], pod: {metadata: {finalizers: [batch.kubernetes.io/job-tracking]}}}
  ends/web: {on: [n4, spare]}
cases:
  a policy on evictions makes the outcome unknown:
    {ask: [n1], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [whether the validating admission policy evictions admits the eviction of pods of namespace evictions]}
  a policy on evictions does not apply with --disable-eviction:
    {ask: [n1, --disable-eviction], verdict: safe, outcome: finishes, exit: 0, document: {/notAssessed: []}}
  a policy on pod updates does not apply to a pod without finalizers:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0}
  a policy on pod updates may block the removal of a finalizer:
    {ask: [n3], verdict: unknown, outcome: unknown, exit: 3, document: {/evictions/0/action: stuck, /evictions/0/certainty: possible}}
  a policy on pod status may block the termination of a pod:
    {ask: [n4], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [whether the validating admission policy ends admits the end of pods of namespace ends]}
  a policy on pod status does not apply to a deletion without a grace period:
    {ask: [n4, --disable-eviction, --grace-period=0], verdict: safe, outcome: finishes, exit: 0}
  a policy on pod status does not apply to a completed pod:
    {ask: [n5, --force], verdict: safe, outcome: finishes, exit: 0}
---
{apiVersion: v1, kind: Pod, metadata: {name: done, namespace: ends}, spec: {nodeName: n5, containers: [{name: main}]}, status: {phase: Succeeded}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: evictions}
spec:
  failurePolicy: Fail
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]}
  validations: [{expression: object.x}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: evictions}
spec:
  policyName: evictions
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: evictions}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: updates}
spec:
  failurePolicy: Fail
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]}
  validations: [{expression: object.x}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: updates}
spec:
  policyName: updates
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: updates}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ends}
spec:
  failurePolicy: Fail
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [UPDATE], resources: [pods/status]}]}
  validations: [{expression: object.x}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: ends}
spec:
  policyName: ends
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ends}}}
