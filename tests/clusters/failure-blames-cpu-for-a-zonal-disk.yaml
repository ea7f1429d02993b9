# n3 is empty, but the disk is in zone a, whose other node is full. A new node helps only in zone a.
# seen with Bitnami's redis chart on a real control plane. This small file was not run there.
nodes: []
cases:
  failure blames cpu for a zonal disk:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    shows: [zone]
    hides: [no other node has enough free cpu]
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "uid": "u-n1", "labels": {"kubernetes.io/hostname": "n1", "topology.kubernetes.io/zone": "a"}}, "spec": {}, "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n2", "uid": "u-n2", "labels": {"kubernetes.io/hostname": "n2", "topology.kubernetes.io/zone": "a"}}, "spec": {}, "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n3", "uid": "u-n3", "labels": {"kubernetes.io/hostname": "n3", "topology.kubernetes.io/zone": "b"}}, "spec": {}, "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}}
---
{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "pv-data"}, "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "", "claimRef": {"namespace": "shop", "name": "data"}, "csi": {"driver": "disk.example", "volumeHandle": "data"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["a"]}]}]}}}, "status": {"phase": "Bound"}}
---
{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data", "namespace": "shop", "annotations": {"pv.kubernetes.io/bind-completed": "yes"}}, "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": "", "volumeName": "pv-data", "resources": {"requests": {"storage": "1Gi"}}}, "status": {"phase": "Bound"}}
---
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "cache", "namespace": "shop", "uid": "u-cache", "generation": 1}, "spec": {"replicas": 1, "serviceName": "cache", "selector": {"matchLabels": {"app": "cache"}}, "template": {"metadata": {"labels": {"app": "cache"}}, "spec": {"containers": [{"name": "c", "image": "app:1", "resources": {"requests": {"cpu": "500m"}}}], "volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}]}}}, "status": {"observedGeneration": 1, "replicas": 1, "readyReplicas": 1, "availableReplicas": 1, "updatedReplicas": 1}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "cache-0", "namespace": "shop", "uid": "u-cache-0", "labels": {"app": "cache"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "cache", "uid": "u-cache", "controller": true}]}, "spec": {"nodeName": "n1", "containers": [{"name": "c", "image": "app:1", "resources": {"requests": {"cpu": "500m"}}}], "volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}], "tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}]}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
---
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "filler", "namespace": "shop", "uid": "u-filler", "generation": 1}, "spec": {"replicas": 1, "serviceName": "filler", "selector": {"matchLabels": {"app": "filler"}}, "template": {"metadata": {"labels": {"app": "filler"}}, "spec": {"containers": [{"name": "c", "image": "app:1", "resources": {"requests": {"cpu": "3800m"}}}]}}}, "status": {"observedGeneration": 1, "replicas": 1, "readyReplicas": 1, "availableReplicas": 1, "updatedReplicas": 1}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "filler-0", "namespace": "shop", "uid": "u-filler-0", "labels": {"app": "filler"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "filler", "uid": "u-filler", "controller": true}]}, "spec": {"nodeName": "n2", "containers": [{"name": "c", "image": "app:1", "resources": {"requests": {"cpu": "3800m"}}}], "tolerations": [{"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}, {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}]}, "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
