# The volume is a directory of n1. The replacement starts on another node without the data. drain-preflight reports local-data for the same cluster.
nodes: []
cases:
  a node failure reports a hostPath claim, whatever the tolerated downtime:
    ask: [node-failure, n1, --max-downtime, 10m]
    verdict: at-risk
    exit: 1
    findings: [{local-data: at-risk}]
    shows: ['# note that the replacement of db']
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
{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data", "namespace": "app", "annotations": {"pv.kubernetes.io/bind-completed": "yes"}}, "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": "standard", "volumeName": "pv-data", "resources": {"requests": {"storage": "10Gi"}}}, "status": {"phase": "Bound"}}
---
{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv-data"}, "spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "10Gi"}, "storageClassName": "standard", "claimRef": {"namespace": "app", "name": "data"}, "hostPath": {"path": "/mnt/data"}}, "status": {"phase": "Bound"}}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "db", "namespace": "app", "uid": "deployment-db"}, "spec": {"selector": {"matchLabels": {"app": "db"}}, "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}, "replicas": 1}, "status": {"replicas": 1, "readyReplicas": 1}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "db-5d8f7c9b6", "namespace": "app", "uid": "rs-db-5d8f7c9b6", "labels": {"app": "db", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "db", "uid": "deployment-db", "controller": true}]}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "db", "pod-template-hash": "5d8f7c9b6"}}, "template": {"metadata": {"labels": {"app": "db", "pod-template-hash": "5d8f7c9b6"}}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db-5d8f7c9b6-bbbbb", "namespace": "app", "labels": {"app": "db", "pod-template-hash": "5d8f7c9b6"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "db-5d8f7c9b6", "uid": "rs-db-5d8f7c9b6", "controller": true}]}, "spec": {"containers": [{"name": "app", "image": "registry.example/app:1", "resources": {"requests": {"cpu": "100m"}}, "readinessProbe": {"tcpSocket": {"port": 8000}, "periodSeconds": 5, "failureThreshold": 3}, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}], "nodeName": "n1"}, "status": {"phase": "Running", "startTime": "2026-12-01T08:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-12-01T08:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-12-01T08:00:20Z"}], "containerStatuses": [{"name": "app", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2026-12-01T08:00:02Z"}}}]}}
