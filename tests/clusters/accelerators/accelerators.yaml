# Models on GPU nodes, and autoscalers that cannot scale them.
nodes: []
cases:
  free GPUs are counted per node, not summed:
    ask: [gpu]
    verdict: at-risk
    exit: 0
    findings: [gpu-capacity-short: at-risk, hpa-metric-unsupported: at-risk, hpa-version-removed: at-risk, hpa-min-one: at-risk, hpa-target-missing: at-risk]
    document: {/nodes/0/workloads/0/name: large, /nodes/0/workloads/0/roomElsewhere: "no", /nodes/1/workloads/0/roomElsewhere: "yes", /nodes/1/resources/nvidia.com~1gpu/free: 3}
  free GPUs on a cordoned node do not count:
    ask: [gpu]
    verdict: at-risk
    exit: 0
    document: {/nodes/3/node: g-4, /nodes/3/cordoned: true, /nodes/0/workloads/0/roomElsewhere: "no", /findings/0/evidence/0: "g-4: 4 of 4 nvidia.com/gpu free, but it is cordoned"}
  gpu reports only the named node:
    {ask: [gpu, g-2], verdict: at-risk, exit: 0, absent: [gpu-capacity-short], document: {/nodes/0/node: g-2, /nodes/1: null}}
  a network device is scheduled like any other resource, and is not reported as a GPU:
    {ask: [net-1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], absent: [gpu-capacity-short]}
---
apiVersion: v1
kind: Node
metadata: {name: g-1, labels: {kubernetes.io/hostname: g-1}}
status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '4'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: g-2, labels: {kubernetes.io/hostname: g-2}}
status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '4'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: g-3, labels: {kubernetes.io/hostname: g-3}}
status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '3'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: net-1, labels: {kubernetes.io/hostname: net-1}}
status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110', example.com/nic: '1'}, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: ml}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: large, namespace: ml}
spec:
  replicas: 1
  selector: {matchLabels: {app: large}}
  template: {metadata: {labels: {app: large}}, spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: '4'}}}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: large-1, namespace: ml, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: large, controller: true}]}
spec:
  replicas: 1
  selector: {matchLabels: {app: large}}
  template: {metadata: {labels: {app: large}}, spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: '4'}}}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: large-1-a
  namespace: ml
  labels: {app: large}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: large-1, controller: true}]
spec: {nodeName: g-1, containers: [{name: main, resources: {limits: {nvidia.com/gpu: '4'}}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: small, namespace: ml}
spec:
  replicas: 1
  selector: {matchLabels: {app: small}}
  template: {metadata: {labels: {app: small}}, spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: '1'}}}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: small-1, namespace: ml, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: small, controller: true}]}
spec:
  replicas: 1
  selector: {matchLabels: {app: small}}
  template: {metadata: {labels: {app: small}}, spec: {containers: [{name: main, resources: {limits: {nvidia.com/gpu: '1'}}}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: small-1-a
  namespace: ml
  labels: {app: small}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: small-1, controller: true}]
spec: {nodeName: g-2, containers: [{name: main, resources: {limits: {nvidia.com/gpu: '1'}}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: packets, namespace: ml}
spec:
  replicas: 1
  selector: {matchLabels: {app: packets}}
  template: {metadata: {labels: {app: packets}}, spec: {containers: [{name: main, resources: {limits: {example.com/nic: '1'}}}]}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: packets-1, namespace: ml, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: packets, controller: true}]}
spec:
  replicas: 1
  selector: {matchLabels: {app: packets}}
  template: {metadata: {labels: {app: packets}}, spec: {containers: [{name: main, resources: {limits: {example.com/nic: '1'}}}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: packets-1-a
  namespace: ml
  labels: {app: packets}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: packets-1, controller: true}]
spec: {nodeName: net-1, containers: [{name: main, resources: {limits: {example.com/nic: '1'}}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: large
  namespace: ml
  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"autoscaling/v2beta2"}'}
spec:
  scaleTargetRef: {kind: Deployment, name: large}
  minReplicas: 1
  maxReplicas: 4
  metrics: [{type: Resource, resource: {name: nvidia.com/gpu}}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: sound, namespace: ml}
spec:
  scaleTargetRef: {kind: Deployment, name: small}
  minReplicas: 2
  maxReplicas: 4
  metrics: [{type: Resource, resource: {name: cpu}}]
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: lost, namespace: ml}, spec: {scaleTargetRef: {kind: Deployment, name: gone}, minReplicas: 2, maxReplicas: 4}}
---
apiVersion: v1
kind: Node
metadata: {name: g-4, labels: {kubernetes.io/hostname: g-4}}
spec: {unschedulable: true}
status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '4'}, conditions: [{type: Ready, status: 'True'}]}
