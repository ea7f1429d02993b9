# Which requests of a drain a policy may deny.
nodes: [n1, n2, n3, n4, n5, spare]
run:
  evictions/web: {on: [n1, spare]}
  updates/web: {on: [n2, spare]}
  updates/held: {on: [n3, spare], pod: {metadata: {finalizers: [batch.kubernetes.io/job-tracking]}}}
  ends/web: {on: [n4, spare]}
cases:
  its eviction:
    {ask: [n1], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [whether the validating admission policy evictions admits the eviction of pods of namespace evictions]}
  not where it is deleted:
    {ask: [n1, --disable-eviction], verdict: safe, outcome: finishes, exit: 0, document: {/notAssessed: []}}
  nor an update that nobody makes:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0}
  but one that removes a finalizer:
    {ask: [n3], verdict: unknown, outcome: unknown, exit: 3, document: {/evictions/0/action: stuck, /evictions/0/certainty: possible}}
  its end:
    {ask: [n4], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [whether the validating admission policy ends admits the end of pods of namespace ends]}
  not where it is deleted at once:
    {ask: [n4, --disable-eviction, --grace-period=0], verdict: safe, outcome: finishes, exit: 0}
  nor once it has ended:
    {ask: [n5, --force], verdict: safe, outcome: finishes, exit: 0}
---
{apiVersion: v1, kind: Pod, metadata: {name: done, namespace: ends}, spec: {nodeName: n5, containers: [{name: main}]}, status: {phase: Succeeded}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: evictions}, spec: {failurePolicy: Fail, matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]}, validations: [{expression: object.x}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: evictions}, spec: {policyName: evictions, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: evictions}}}}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: updates}, spec: {failurePolicy: Fail, matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]}, validations: [{expression: object.x}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: updates}, spec: {policyName: updates, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: updates}}}}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: ends}, spec: {failurePolicy: Fail, matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods/status]}]}, validations: [{expression: object.x}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: ends}, spec: {policyName: ends, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ends}}}}}
