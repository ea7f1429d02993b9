# The autoscaler's status has a group without nodes that may grow. The shape of its nodes is unknown.
nodes: [gke-prod-l4-1a2b3c4d-x7zq]
allNodes: {labels: {cloud.google.com/gke-nodepool: l4}, allocatable: {nvidia.com/gpu: '1'}}
namespaces: [kube-system]
run:
  ai/llm:
    on: [gke-prod-l4-1a2b3c4d-x7zq]
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    startup: 20
cases:
  the answer names the group:
    ask: [rollout-preflight, deployment/llm, -n, ai]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    shows: [Cluster Autoscaler, gke-prod-l4spot-5e6f7a8b-grp]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cluster-autoscaler-status, namespace: kube-system}
data:
  status: "autoscalerStatus: Running\nnodeGroups:\n- health:\n    cloudProviderTarget: 1\n    maxSize: 1\n    minSize: 0\n    status: Healthy\n  name: https://www.googleapis.com/compute/v1/projects/p/zones/z/instanceGroups/gke-prod-l4-1a2b3c4d-grp\n- health:\n    cloudProviderTarget: 0\n    maxSize: 4\n    minSize: 0\n    status: Healthy\n  name: https://www.googleapis.com/compute/v1/projects/p/zones/z/instanceGroups/gke-prod-l4spot-5e6f7a8b-grp\n"
