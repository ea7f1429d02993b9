# b has a free GPU. The model cannot go there because its disk is in the zone of a.
nodes: []
cases:
  free gpu in another zone gpu:
    ask: [gpu]
    verdict: at-risk
    exit: 0
    findings: [{gpu-capacity-short: at-risk}]
    shows: [Volume]
    hides: [keep that many free on another node]
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a", "labels": {"kubernetes.io/hostname": "a", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "z1"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110", "nvidia.com/gpu": "1"}, "conditions": [{"type": "Ready", "status": "True"}]}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "b", "labels": {"kubernetes.io/hostname": "b", "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "z2"}}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110", "nvidia.com/gpu": "1"}, "conditions": [{"type": "Ready", "status": "True"}]}}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "model", "namespace": "ai", "uid": "model"}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "model"}}, "template": {"metadata": {"labels": {"app": "model"}}, "spec": {"containers": [{"name": "main", "image": "example", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "weights"}}]}}}, "status": {"replicas": 1, "readyReplicas": 1, "availableReplicas": 1, "updatedReplicas": 1}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "model-1", "namespace": "ai", "uid": "model-1", "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "model", "uid": "model", "controller": true}]}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "model"}}, "template": {"metadata": {"labels": {"app": "model"}}, "spec": {"containers": [{"name": "main", "image": "example", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "weights"}}]}}}, "status": {"replicas": 1, "readyReplicas": 1}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "model-1-0", "namespace": "ai", "labels": {"app": "model"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "model-1", "uid": "model-1", "controller": true}]}, "spec": {"containers": [{"name": "main", "image": "example", "resources": {"requests": {"nvidia.com/gpu": "1"}, "limits": {"nvidia.com/gpu": "1"}}}], "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "weights"}}], "nodeName": "a"}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
---
{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "weights", "namespace": "ai"}, "spec": {"accessModes": ["ReadWriteOnce"], "volumeName": "pv-weights", "resources": {"requests": {"storage": "5Gi"}}}, "status": {"phase": "Bound"}}
---
{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv-weights"}, "spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "5Gi"}, "csi": {"driver": "disk.example.com", "volumeHandle": "weights"}, "claimRef": {"name": "weights", "namespace": "ai"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["z1"]}]}]}}}, "status": {"phase": "Bound"}}
