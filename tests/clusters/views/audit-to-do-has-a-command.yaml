# No change lets the StatefulSet recover from a dead node by itself, but the webhook has a cure.
nodes: [n1, n2, n3]
run:
  argocd/argocd-application-controller:
    on: [n2]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: argocd-application-controller, app.kubernetes.io/instance: argocd}
    container: {image: 'registry.example/argoproj/argocd:1'}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: argocd, meta.helm.sh/release-namespace: argocd}
        labels: {app.kubernetes.io/managed-by: Helm}
  kyverno/kyverno-admission-controller:
    on: [n1]
    selector: {app.kubernetes.io/part-of: kyverno, app.kubernetes.io/component: admission-controller}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: kyverno, meta.helm.sh/release-namespace: kyverno}
        labels: {app.kubernetes.io/managed-by: Helm}
cases:
  a risk with a command comes before one that no change removes:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    hides: ['To do: keep the emergency steps ready']
    shows: ['To do: run 2 replicas of kyverno-admission-controller']
---
apiVersion: v1
kind: Service
metadata: {name: kyverno-svc, namespace: kyverno}
spec: {selector: {app.kubernetes.io/part-of: kyverno, app.kubernetes.io/component: admission-controller}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: kyverno-resource}
webhooks:
  - name: kyverno-resource.example.com
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {name: kyverno-svc, namespace: kyverno}}
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, kyverno]}]}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
