# The GPU pool is at its maximum. The cluster is named ml-gpu-prod, so the name of every group contains the pool's name.
nodes: [gke-ml-gpu-prod-gpu-1a2b3c4d-x7zq, gke-ml-gpu-prod-gpu-1a2b3c4d-k2mn, gke-ml-gpu-prod-web-9f8e7d6c-aaaa]
nodeFields:
  gke-ml-gpu-prod-gpu-1a2b3c4d-x7zq: {labels: {cloud.google.com/gke-nodepool: gpu}, allocatable: {nvidia.com/gpu: '1'}}
  gke-ml-gpu-prod-gpu-1a2b3c4d-k2mn: {labels: {cloud.google.com/gke-nodepool: gpu}, allocatable: {nvidia.com/gpu: '1'}}
  gke-ml-gpu-prod-web-9f8e7d6c-aaaa: {labels: {cloud.google.com/gke-nodepool: web}}
namespaces: [kube-system]
run:
  ai/llm:
    on: [gke-ml-gpu-prod-gpu-1a2b3c4d-x7zq, gke-ml-gpu-prod-gpu-1a2b3c4d-k2mn]
    container: {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    startup: 20
cases:
  no node is added:
    ask: [gke-ml-gpu-prod-gpu-1a2b3c4d-x7zq]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{gpu-capacity-short: at-risk}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cluster-autoscaler-status, namespace: kube-system}
data:
  status: "autoscalerStatus: Running\nnodeGroups:\n- health:\n    cloudProviderTarget: 2\n    maxSize: 2\n    minSize: 0\n    status: Healthy\n  name: https://www.googleapis.com/compute/v1/projects/p/zones/z/instanceGroups/gke-ml-gpu-prod-gpu-1a2b3c4d-grp\n- health:\n    cloudProviderTarget: 1\n    maxSize: 5\n    minSize: 0\n    status: Healthy\n  name: https://www.googleapis.com/compute/v1/projects/p/zones/z/instanceGroups/gke-ml-gpu-prod-web-9f8e7d6c-grp\n"
