# A member of a pod group is drained together with Kueue's only pod, which cannot move. Its webhook admits pod updates.
nodes: [n1, n2]
run:
  kueue-system/kueue-controller-manager:
    on: [n1]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    pod: {spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
  ml/train:
    kind: Pod
    on: [n1, n2]
    labels: {kueue.x-k8s.io/managed: 'true', kueue.x-k8s.io/queue-name: q, kueue.x-k8s.io/pod-group-name: train}
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed]}}
cases:
  the group is named, because it holds the pod even while Kueue runs:
    ask: [n1, --force, --fail-on, blocked]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [webhook-unserved: unsafe, finalizer-holds-pod: at-risk]
    shows: [delete Workload train]
---
apiVersion: v1
kind: Service
metadata: {name: hook, namespace: kueue-system}
spec: {selector: {app.kubernetes.io/name: kueue}, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: kueue}
webhooks:
  - name: vpod.kb.io
    failurePolicy: Fail
    clientConfig: {service: {namespace: kueue-system, name: hook}}
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kueue-system]}]}
    rules: [{operations: [CREATE, UPDATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
