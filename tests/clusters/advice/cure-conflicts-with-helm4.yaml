# Helm 4 applies on the server. After kubectl scale, its next upgrade fails, even with unchanged values.
nodes: [n1, n2, n3]
namespaces: [shop]
run:
  kyverno/kyverno-admission-controller:
    on: [n2]
    selector: {app.kubernetes.io/part-of: kyverno, app.kubernetes.io/component: admission-controller}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: kyverno, meta.helm.sh/release-namespace: kyverno}
        managedFields:
          - apiVersion: apps/v1
            fieldsType: FieldsV1
            manager: helm
            operation: Apply
            fieldsV1: {'f:spec': {'f:selector': {}, 'f:template': {}, 'f:replicas': {}}}
        labels: {app.kubernetes.io/managed-by: Helm}
cases:
  the cost is a conflict:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [{webhook-unserved: unsafe}]
    hides: [next upgrade undoes it, upgrades undo it]
    shows: [its next upgrade fails with a conflict]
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
