# The new claim names no class, so admission gives it the default one, which provisions for the first pod.
# plugin/pkg/admission/storage/storageclass/setdefault
nodes: []
cases:
  new claim default class:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/new-claim-default-class.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-stalls]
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
{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "standard", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}, "provisioner": "csi.example", "volumeBindingMode": "WaitForFirstConsumer"}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "app", "uid": "deployment-web"}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}, "replicas": 2}, "status": {"replicas": 2, "readyReplicas": 2}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "web-5d8f7c9b6", "namespace": "app", "uid": "rs-web-5d8f7c9b6", "labels": {"app": "web", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "deployment-web", "controller": true}]}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web", "pod-template-hash": "5d8f7c9b6"}}, "template": {"metadata": {"labels": {"app": "web", "pod-template-hash": "5d8f7c9b6"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}]}}}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web-5d8f7c9b6-bbbbb", "namespace": "app", "labels": {"app": "web", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-5d8f7c9b6", "uid": "rs-web-5d8f7c9b6", "controller": true}]}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}], "nodeName": "n1"}, "status": {"phase": "Running", "startTime": "2026-12-01T08:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-12-01T08:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-01T08:00:20Z"}], "containerStatuses": [{"name": "app", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-01T08:00:02Z"}}}]}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web-5d8f7c9b6-ccccc", "namespace": "app", "labels": {"app": "web", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-5d8f7c9b6", "uid": "rs-web-5d8f7c9b6", "controller": true}]}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}}], "nodeName": "n2"}, "status": {"phase": "Running", "startTime": "2026-12-01T08:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-12-01T08:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-01T08:00:20Z"}], "containerStatuses": [{"name": "app", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-01T08:00:02Z"}}}]}}
