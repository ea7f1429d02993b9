# The files have no claims or volumes, which decide whether a rollout of wiki stalls. The answer must be unknown, or name that assumption.
nodes: []
cases:
  placement says that it did not check the volumes:
    ask: [placement, -A]
    partial: true
    verdict: safe
    exit: 0
    shows: [whether volumes let rollouts finish]
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"kubernetes.io/hostname": "n1", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.3"}}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n2", "labels": {"kubernetes.io/hostname": "n2", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.3"}}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n3", "labels": {"kubernetes.io/hostname": "n3", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.3"}}}
---
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "app", "labels": {"kubernetes.io/metadata.name": "app"}}}
---
{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "app"}}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "wiki", "namespace": "app", "uid": "deployment-wiki"}, "spec": {"selector": {"matchLabels": {"app": "wiki"}}, "template": {"metadata": {"labels": {"app": "wiki"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}, "replicas": 1}, "status": {"replicas": 1, "readyReplicas": 1}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "wiki-5d8f7c9b6", "namespace": "app", "uid": "rs-wiki-5d8f7c9b6", "labels": {"app": "wiki", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "wiki", "uid": "deployment-wiki", "controller": true}]}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "wiki", "pod-template-hash": "5d8f7c9b6"}}, "template": {"metadata": {"labels": {"app": "wiki", "pod-template-hash": "5d8f7c9b6"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "wiki-5d8f7c9b6-bbbbb", "namespace": "app", "labels": {"app": "wiki", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "wiki-5d8f7c9b6", "uid": "rs-wiki-5d8f7c9b6", "controller": true}]}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}], "nodeName": "n1"}, "status": {"phase": "Running", "startTime": "2026-12-01T08:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-12-01T08:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-01T08:00:20Z"}], "containerStatuses": [{"name": "app", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-01T08:00:02Z"}}}]}}
