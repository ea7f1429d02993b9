# A healthy webhook admits all pods. Without its Service, that is unknown, but it is not known to be down.
nodes: [n1, n2, n3]
run:
  policy/guard:
    on: [n2, n3]
    service: {ports: [{port: 443, targetPort: 9443}]}
    container: {ports: [{containerPort: 9443}], readinessProbe: {tcpSocket: {port: 9443}}}
  gpustack-system/gpustack-operator-worker:
    on: [n2, n3]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}}}
  gpustack-system/csi-nfs-controller:
    on: [n1]
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}}
cases:
  a view does not claim that the webhook is down:
    {ask: [placement], without: [Service], verdict: at-risk, exit: 0, findings: [below-ha-replicas], absent: [failure-stays-down], hides: [is down and rejects]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    clientConfig: {service: {namespace: policy, name: guard, port: 443}}
    failurePolicy: Fail
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [policy]}]}
    rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
