# cat of two files without ---. The first object is dropped without a word; -f reads both. A refusal is right, too.
nodes: []
cases:
  no separator:
    ask: [rollout-preflight, --with, tests/clusters/with/no-separator.yaml]
    exit: 2
    says: put `---` between them
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "uid": "node-n1", "labels": {"kubernetes.io/hostname": "n1", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.2"}}}
---
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n2", "uid": "node-n2", "labels": {"kubernetes.io/hostname": "n2", "kubernetes.io/os": "linux"}}, "status": {"allocatable": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.36.2"}}}
---
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default", "labels": {"kubernetes.io/metadata.name": "default"}}}
---
{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "default"}}
---
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "labels": {"kubernetes.io/metadata.name": "shop"}}}
---
{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": "shop"}}
---
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "shop", "uid": "Deployment-shop-web", "generation": 1}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "web", "image": "example.com/web:1", "resources": {"requests": {"cpu": "500m"}}}]}}}, "status": {"observedGeneration": 1, "replicas": 2, "readyReplicas": 2, "availableReplicas": 2, "updatedReplicas": 2}}
---
{"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "web-abc", "namespace": "shop", "uid": "ReplicaSet-shop-web-abc", "generation": 1, "labels": {"app": "web", "pod-template-hash": "abc"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "Deployment-shop-web", "controller": true}]}, "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web", "pod-template-hash": "abc"}}, "template": {"metadata": {"labels": {"app": "web", "pod-template-hash": "abc"}}, "spec": {"containers": [{"name": "web", "image": "example.com/web:1", "resources": {"requests": {"cpu": "500m"}}}]}}}, "status": {"observedGeneration": 1, "replicas": 2, "readyReplicas": 2, "availableReplicas": 2}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web-abc-0", "namespace": "shop", "uid": "pod-shop-web-abc-0", "labels": {"app": "web", "pod-template-hash": "abc"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-abc", "uid": "ReplicaSet-shop-web-abc", "controller": true}]}, "spec": {"containers": [{"name": "web", "image": "example.com/web:1", "resources": {"requests": {"cpu": "500m"}}}], "nodeName": "n1"}, "status": {"phase": "Running", "startTime": "2026-01-01T00:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T00:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-01-01T00:00:20Z"}]}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web-abc-1", "namespace": "shop", "uid": "pod-shop-web-abc-1", "labels": {"app": "web", "pod-template-hash": "abc"}, "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-abc", "uid": "ReplicaSet-shop-web-abc", "controller": true}]}, "spec": {"containers": [{"name": "web", "image": "example.com/web:1", "resources": {"requests": {"cpu": "500m"}}}], "nodeName": "n2"}, "status": {"phase": "Running", "startTime": "2026-01-01T00:00:00Z", "conditions": [{"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T00:00:00Z"}, {"type": "Ready", "status": "True", "lastTransitionTime": "2026-01-01T00:00:20Z"}]}}
