# When a group loses a pod, its controller recreates the other pods too. Each namespace has two groups of two pods, and its own pool of nodes.
nodes: [a1, a2, a3, a4, a5, b1, b2, c1, c2, c3, c4, c5, r1, r2, r3, r4, r5, head]
nodeFields:
  a1: {labels: {pool: a}, allocatable: {nvidia.com/gpu: '1'}, object: {spec: {unschedulable: true}}}
  a2: &a {labels: {pool: a}, allocatable: {nvidia.com/gpu: '1'}}
  a3: *a
  a4: *a
  a5: *a
  b1: &b {labels: {pool: b}, allocatable: {nvidia.com/gpu: '2'}}
  b2: *b
  c1: &c {labels: {pool: c}, allocatable: {nvidia.com/gpu: '1'}}
  c2: *c
  c3: *c
  c4: *c
  c5: *c
  r1: {labels: {pool: r}, allocatable: {nvidia.com/gpu: '1'}, object: {spec: {unschedulable: true}}}
  r2: &r {labels: {pool: r}, allocatable: {nvidia.com/gpu: '1'}}
  r3: *r
  r4: *r
  r5: *r
run:
  cordoned/m: &leaders
    on: [a1, a3]
    kind: StatefulSet
    owner: leaderworkerset.x-k8s.io/v1/LeaderWorkerSet
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/worker-index: '0'}
    container: &gpu {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    spec: {nodeSelector: {pool: a}}
    object: {spec: {podManagementPolicy: Parallel}}
    each:
      - {metadata: {labels: {leaderworkerset.sigs.k8s.io/group-index: '0'}}}
      - {metadata: {labels: {leaderworkerset.sigs.k8s.io/group-index: '1'}}}
  cordoned/m-0: &first
    on: [a2]
    kind: StatefulSet
    owner: v1/Pod
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '0', worker: 'true'}
    container: *gpu
    spec: {nodeSelector: {pool: a}}
  cordoned/m-1: &second
    <<: *first
    on: [a4]
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '1', worker: 'true'}
  guarded/m: {<<: *leaders, on: [b1, b2], spec: {nodeSelector: {pool: b}}}
  guarded/m-0: {<<: *first, on: [b1], spec: {nodeSelector: {pool: b}}}
  guarded/m-1: {<<: *second, on: [b2], spec: {nodeSelector: {pool: b}}}
  roomy/m: {<<: *leaders, on: [c1, c3], spec: {nodeSelector: {pool: c}}}
  roomy/m-0: {<<: *first, on: [c2], spec: {nodeSelector: {pool: c}}}
  roomy/m-1: {<<: *second, on: [c4], spec: {nodeSelector: {pool: c}}}
  ray/serve:
    on: [head, r1, r2, r3, r4]
    kind: Pod
    owner: ray.io/v1/RayCluster
    selector: {ray.io/cluster: serve}
    each:
      - {metadata: {labels: {ray.io/node-type: head}}}
      - &host
        spec: {nodeSelector: {pool: r}, containers: [{name: main, <<: *gpu}]}
        metadata: {labels: {ray.io/node-type: worker, ray.io/group: big, ray.io/worker-group-replica-name: big-a}}
      - *host
      - &other {<<: *host, metadata: {labels: {ray.io/node-type: worker, ray.io/group: big, ray.io/worker-group-replica-name: big-b}}}
      - *other
cases:
  the leader cannot return to its cordoned node:
    ask: [a2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [gpu-capacity-short: at-risk]
  a host of a Ray replica cannot return to its cordoned node:
    ask: [r2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [gpu-capacity-short: at-risk]
  the PDB does not hold back the restart, so the hang is only possible:
    ask: [b1]
    verdict: at-risk
    exit: 1
    outcome: hangs
    findings: [pdb-blocks-drain: at-risk]
  the other pods return to their nodes:
    ask: [c2]
    verdict: safe
    outcome: finishes
    exit: 0
    hides: [preempt]
  the next drain waits for the new hosts of a Ray replica:
    ask: [--one-by-one, r1, r3]
    verdict: safe
    outcome: finishes
    exit: 0
    shows: ["{.status.readyWorkerReplicas}=4' raycluster/serve"]
  a recreated leader stays in its group:
    ask: [--one-by-one, c1, c2, c3, c4]
    outcome: finishes
    verdict: safe
    exit: 0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: m, namespace: guarded}
spec: {minAvailable: 3, selector: {matchLabels: {leaderworkerset.sigs.k8s.io/name: m}}}
status: {currentHealthy: 4, desiredHealthy: 3, disruptionsAllowed: 1, expectedPods: 4}
