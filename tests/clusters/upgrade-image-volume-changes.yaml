# The model is an image volume, and its reference changes. That is a change of the template, so Recreate stops the only pod.
# pkg/controller/deployment/util/deployment_util.go (EqualIgnoreHash)
nodes: []
cases:
  image volume changes:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/image-volume-changes.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload restarts]
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"kubernetes.io/hostname": "n1", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110", "nvidia.com/gpu": "2"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.3"}}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n2", "labels": {"kubernetes.io/hostname": "n2", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110", "nvidia.com/gpu": "2"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.3"}}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n3", "labels": {"kubernetes.io/hostname": "n3", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110", "nvidia.com/gpu": "2"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.3"}}}
---
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "app", "labels": {"kubernetes.io/metadata.name": "app"}}}
---
{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "app"}}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "llm", "namespace": "app", "uid": "deployment-llm"}, "spec": {"selector": {"matchLabels": {"app": "llm"}}, "template": {"metadata": {"labels": {"app": "llm"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}], "volumes": [{"name": "model", "image": {"reference": "registry.example/qwen:1"}}]}}, "strategy": {"type": "Recreate"}, "replicas": 1}, "status": {"replicas": 1, "readyReplicas": 1}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "llm-5d8f7c9b6", "namespace": "app", "uid": "rs-llm-5d8f7c9b6", "labels": {"app": "llm", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "llm", "uid": "deployment-llm", "controller": true}]}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "llm", "pod-template-hash": "5d8f7c9b6"}}, "template": {"metadata": {"labels": {"app": "llm", "pod-template-hash": "5d8f7c9b6"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}], "volumes": [{"name": "model", "image": {"reference": "registry.example/qwen:1"}}]}}}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "llm-5d8f7c9b6-bbbbb", "namespace": "app", "labels": {"app": "llm", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "llm-5d8f7c9b6", "uid": "rs-llm-5d8f7c9b6", "controller": true}]}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}], "volumes": [{"name": "model", "image": {"reference": "registry.example/qwen:1"}}], "nodeName": "n1"}, "status": {"phase": "Running", "startTime": "2026-12-01T08:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-12-01T08:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-01T08:00:20Z"}], "containerStatuses": [{"name": "app", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-01T08:00:02Z"}}}]}}
