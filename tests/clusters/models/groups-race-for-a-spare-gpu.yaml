# The surge group and the next group share the freed GPUs. The update stalls if both stay incomplete, and finishes if the older pods win.
nodes: [n0, n1, n2, n3, n4]
allNodes: {allocatable: {nvidia.com/gpu: '2'}, object: {status: {nodeInfo: {kubeletVersion: v1.36.3}}}}
run:
  ml/m:
    on: [n0, n1, n3]
    kind: StatefulSet
    owner: leaderworkerset.x-k8s.io/v1/LeaderWorkerSet
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/worker-index: '0'}
    container: &gpu {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    each:
      - {metadata: {labels: {leaderworkerset.sigs.k8s.io/group-index: '0'}}}
      - {metadata: {labels: {leaderworkerset.sigs.k8s.io/group-index: '1'}}}
      - {metadata: {labels: {leaderworkerset.sigs.k8s.io/group-index: '2'}}}
  ml/m-0:
    on: [n0, n1]
    kind: StatefulSet
    owner: v1/Pod
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '0'}
    container: *gpu
  ml/m-1:
    on: [n2, n2]
    kind: StatefulSet
    owner: v1/Pod
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '1'}
    container: *gpu
  ml/m-2:
    on: [n3, n4]
    kind: StatefulSet
    owner: v1/Pod
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '2'}
    container: *gpu
cases:
  the stall is only possible:
    ask: [rollout-preflight, -n, ml, --with, tests/clusters/with/groups-race-for-a-spare-gpu.yaml]
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls: at-risk]
---
apiVersion: leaderworkerset.x-k8s.io/v1
kind: LeaderWorkerSet
metadata: {name: m, namespace: ml}
spec:
  replicas: 3
  rolloutStrategy: {rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 1}}
  leaderWorkerTemplate:
    size: 3
    workerTemplate: {spec: {containers: [{name: main, image: 'example:1', resources: {limits: {nvidia.com/gpu: '1'}}}]}}
