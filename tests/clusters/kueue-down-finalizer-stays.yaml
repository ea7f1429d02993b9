# Kueue has no pod, so nothing removes its finalizer. The pod stays Terminating on n1, and the drain waits for it. Without --with the answer says so.
nodes: []
cases:
  a pod that a scale-down deletes keeps its finalizer while Kueue is down:
    ask: [drain-preflight, n1, --with, kubectl scale deployment/llm -n app --replicas=0]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [{stuck-terminating: unsafe}]
    shows: [finalizer]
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
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "kueue-system", "labels": {"kubernetes.io/metadata.name": "kueue-system"}}}
---
{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "kueue-system"}}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "kueue-controller-manager", "labels": {"app.kubernetes.io/name": "kueue", "control-plane": "controller-manager"}, "namespace": "kueue-system", "uid": "deployment-kueue-controller-manager"}, "spec": {"selector": {"matchLabels": {"app": "kueue-controller-manager"}}, "template": {"metadata": {"labels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager"}}, "spec": {"containers": [{"name": "manager", "image": "registry.k8s.io/kueue/kueue:v0.17.0", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}, "replicas": 0}, "status": {"replicas": 0, "readyReplicas": 0}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "kueue-controller-manager-5d8f7c9b6", "namespace": "kueue-system", "uid": "rs-kueue-controller-manager-5d8f7c9b6", "labels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "kueue-controller-manager", "uid": "deployment-kueue-controller-manager", "controller": true}]}, "spec": {"replicas": 0, "selector": {"matchLabels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager", "pod-template-hash": "5d8f7c9b6"}}, "template": {"metadata": {"labels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager", "pod-template-hash": "5d8f7c9b6"}}, "spec": {"containers": [{"name": "manager", "image": "registry.k8s.io/kueue/kueue:v0.17.0", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}}}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "llm", "labels": {"kueue.x-k8s.io/queue-name": "team"}, "namespace": "app", "uid": "deployment-llm"}, "spec": {"selector": {"matchLabels": {"app": "llm"}}, "template": {"metadata": {"labels": {"app": "llm", "kueue.x-k8s.io/queue-name": "team", "kueue.x-k8s.io/managed": "true"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}, "replicas": 1}, "status": {"replicas": 1, "readyReplicas": 1}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "llm-5d8f7c9b6", "namespace": "app", "uid": "rs-llm-5d8f7c9b6", "labels": {"app": "llm", "kueue.x-k8s.io/queue-name": "team", "kueue.x-k8s.io/managed": "true", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "llm", "uid": "deployment-llm", "controller": true}]}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "llm", "kueue.x-k8s.io/queue-name": "team", "kueue.x-k8s.io/managed": "true", "pod-template-hash": "5d8f7c9b6"}}, "template": {"metadata": {"labels": {"app": "llm", "kueue.x-k8s.io/queue-name": "team", "kueue.x-k8s.io/managed": "true", "pod-template-hash": "5d8f7c9b6"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "llm-5d8f7c9b6-bbbbb", "namespace": "app", "labels": {"app": "llm", "kueue.x-k8s.io/queue-name": "team", "kueue.x-k8s.io/managed": "true", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "llm-5d8f7c9b6", "uid": "rs-llm-5d8f7c9b6", "controller": true}], "finalizers": ["kueue.x-k8s.io/managed"]}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}], "nodeName": "n1"}, "status": {"phase": "Running", "startTime": "2026-12-01T08:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-12-01T08:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-01T08:00:20Z"}], "containerStatuses": [{"name": "app", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-01T08:00:02Z"}}}]}}
