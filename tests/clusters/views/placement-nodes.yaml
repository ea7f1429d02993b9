# How nodes limit placement: a single eligible node, custom taints, a single zone, a cordon and an unreachable node.
nodes: [n1, n2, n3, n4]
run:
  lonely/worker:
    on: [n1, n1]
    labels: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2}
    spec: {nodeSelector: {only: this}, containers: [{name: main, readinessProbe: {httpGet: {port: 31443}}}]}
  lonely/kueue-controller-manager:
    on: [n1]
    labels: {app.kubernetes.io/name: kueue, app.kubernetes.io/instance: gpustack-operator, control-plane: controller-manager}
    spec: {nodeSelector: {only: this}, containers: [{name: manager, readinessProbe: {httpGet: {port: 8081}}}]}
  waits/worker:
    on: [n1, ""]
    labels: *worker
    spec: {containers: [{name: main, readinessProbe: {httpGet: {port: 31443}}}]}
    each: [{}, {spec: {nodeSelector: {kubernetes.io/hostname: n2}}, status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: "none"}]}}]
  zone/worker:
    on: [n1, n2]
    labels: *worker
    spec: {containers: [{name: main, readinessProbe: {httpGet: {port: 31443}}}]}
  down/worker:
    on: [n3, n1]
    labels: *worker
    spec: {containers: [{name: main, readinessProbe: {httpGet: {port: 31443}}}]}
eachFlags: [--release, gpustack-operator, -n, zone]
cases:
  a selector that leaves one of several nodes can be improved:
    ask: [placement, -n, lonely]
    verdict: unsafe
    exit: 0
    findings: [replicas-share-node: info, below-ha-replicas: at-risk, too-few-nodes: info]
  a Pending replica is reported with the cordoned and tainted nodes:
    ask: [placement, -n, waits]
    verdict: unsafe
    exit: 0
    findings: [replicas-not-ready: at-risk, taint-not-tolerated: at-risk]
    document:
      /findings/2/remedy/command: kubectl uncordon n2
      /findings/1/code: pdb-missing
      /nodes/0/name: n1
  replicas that share a zone are an info:
    ask: [placement, -n, zone]
    verdict: safe
    exit: 0
    findings: [replicas-share-zone: info]
    absent: [taint-not-tolerated, replicas-share-node]
    document:
      /nodes/1/cordoned: true
  a replica on an unreachable node is not Ready:
    ask: [placement, -n, down]
    verdict: unsafe
    exit: 0
    findings: [replicas-not-ready]
    document:
      /components/0/ready: 1
      /components/0/replicas/0/state: not-ready
      /components/0/replicas/0/reason: node n3 does not answer
      /nodes/1/ready: false
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, only: this, topology.kubernetes.io/zone: a}}
spec: {}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, topology.kubernetes.io/zone: a}}
spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, topology.kubernetes.io/zone: b}}
spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: Unknown}]}
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4}}
spec: {taints: [{key: gpu, value: 'true', effect: NoSchedule}]}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: worker, namespace: zone}
spec: {minAvailable: 1, selector: {matchLabels: {app: worker}}}
status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 1, expectedPods: 3}
