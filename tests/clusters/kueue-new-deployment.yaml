# Kueue copies the Deployment's queue label to its pods, and gates them until the queue has quota.
# kubernetes-sigs/kueue pkg/controller/jobs/deployment/deployment_webhook.go
nodes: []
cases:
  Kueue gates the pods of a new Deployment in a queue:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/kueue-new-deployment.yaml]
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    shows: [Kueue]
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
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "kueue-controller-manager", "labels": {"app.kubernetes.io/name": "kueue", "control-plane": "controller-manager"}, "namespace": "kueue-system", "uid": "deployment-kueue-controller-manager"}, "spec": {"selector": {"matchLabels": {"app": "kueue-controller-manager"}}, "template": {"metadata": {"labels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager"}}, "spec": {"containers": [{"name": "manager", "image": "registry.k8s.io/kueue/kueue:v0.17.0", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}, "replicas": 1}, "status": {"replicas": 1, "readyReplicas": 1}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "kueue-controller-manager-5d8f7c9b6", "namespace": "kueue-system", "uid": "rs-kueue-controller-manager-5d8f7c9b6", "labels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "kueue-controller-manager", "uid": "deployment-kueue-controller-manager", "controller": true}]}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager", "pod-template-hash": "5d8f7c9b6"}}, "template": {"metadata": {"labels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager", "pod-template-hash": "5d8f7c9b6"}}, "spec": {"containers": [{"name": "manager", "image": "registry.k8s.io/kueue/kueue:v0.17.0", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "kueue-controller-manager-5d8f7c9b6-bbbbb", "namespace": "kueue-system", "labels": {"app": "kueue-controller-manager", "app.kubernetes.io/name": "kueue", "control-plane": "controller-manager", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "kueue-controller-manager-5d8f7c9b6", "uid": "rs-kueue-controller-manager-5d8f7c9b6", "controller": true}]}, "spec": {"containers": [{"name": "manager", "image": "registry.k8s.io/kueue/kueue:v0.17.0", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}], "nodeName": "n3"}, "status": {"phase": "Running", "startTime": "2026-12-01T08:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-12-01T08:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-01T08:00:20Z"}], "containerStatuses": [{"name": "manager", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-01T08:00:02Z"}}}]}}
