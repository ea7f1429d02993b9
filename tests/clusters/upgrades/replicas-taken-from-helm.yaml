# kubectl scale has taken spec.replicas from Helm 4, so an upgrade that changes it has a conflict.
nodes: [n1, n2, n3]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.11.2}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: gpustack-operator}
        managedFields:
          - {manager: helm, operation: Apply, fieldsV1: {"f:spec": {"f:selector": {}, "f:template": {}}}}
          - {manager: kubectl, operation: Update, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
cases:
  the cure has nested values, and says that the upgrade must be forced:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [single-replica: at-risk]
    shows: ["Values for release gpustack-operator: worker: replicas: 3", upgrade needs --force-conflicts]
