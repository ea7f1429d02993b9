# kubectl scale has raised the worker to three replicas. The chart's default is one.
nodes: [n1, n2, n3]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2, n3]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.11.2}
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: gpustack-operator}
        managedFields:
          - {manager: helm, operation: Apply, fieldsV1: {"f:spec": {"f:selector": {}, "f:template": {}}}}
          - {manager: kubectl, operation: Update, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
cases:
  the values for its PDB keep the replicas:
    {ask: [verify], verdict: at-risk, exit: 1, findings: [pdb-missing], shows: [podDisruptionBudget, "replicas: 3"]}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: "2026-01-01T00:00:00.000000Z"}
