# Each namespace has two groups whose workers share a node. A restarted group has no worker pods until its
# controller creates them, and a PDB with maxUnavailable then does not expect any.
nodes: [a1, a2, a3, b1, b2, b3]
nodeFields: {a1: &node {allocatable: {nvidia.com/gpu: '4'}}, a2: *node, a3: *node, b1: *node, b2: *node, b3: *node}
run:
  relative/m: &leaders
    on: [a1, a2]
    startup: 600
    kind: StatefulSet
    owner: leaderworkerset.x-k8s.io/v1/LeaderWorkerSet
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/worker-index: '0'}
    container: &gpu {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    object: {spec: {podManagementPolicy: Parallel}}
    each:
      - {metadata: {labels: {leaderworkerset.sigs.k8s.io/group-index: '0'}}}
      - {metadata: {labels: {leaderworkerset.sigs.k8s.io/group-index: '1'}}}
  relative/m-0: &first
    on: [a3]
    kind: StatefulSet
    owner: v1/Pod
    startup: 600
    container: *gpu
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '0', worker: 'true'}
  relative/m-1: &second
    <<: *first
    selector: {leaderworkerset.sigs.k8s.io/name: m, leaderworkerset.sigs.k8s.io/group-index: '1', worker: 'true'}
  absolute/m: {<<: *leaders, on: [b1, b2]}
  absolute/m-0: {<<: *first, on: [b3]}
  absolute/m-1: {<<: *second, on: [b3]}
cases:
  maxUnavailable may allow an eviction once the new leader is Ready:
    ask: [a3]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    shows: ['"minAvailable":3', you scale]
  the same holds between the nodes of one drain:
    ask: [a1, a2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
  the advised threshold makes the drain safe:
    ask: [a3, --with, 'kubectl patch pdb m -n relative --type=merge -p ''{"spec":{"maxUnavailable":null,"minAvailable":3}}''']
    verdict: safe
    outcome: finishes
    exit: 0
  a drain that takes only one group is safe:
    ask: [a1]
    verdict: safe
    outcome: finishes
    exit: 0
  the list of PDBs warns of the threshold:
    {ask: [pdb, -n, relative], verdict: safe, exit: 0, shows: [needs an integer minAvailable]}
  the list of PDBs does not warn of an integer minAvailable:
    {ask: [pdb, -n, absolute], verdict: safe, exit: 0, hides: [needs an integer]}
  a PDB that allows no eviction gets an integer minAvailable:
    ask: [pdb, -n, relative, --with, 'kubectl patch pdb m -n relative --type=merge -p ''{"spec":{"maxUnavailable":0}}''']
    verdict: unsafe
    exit: 0
    findings: [pdb-never-allows: unsafe]
    shows: ['"minAvailable":3', you scale]
  kured may take the next node before the workers of a new leader are Ready:
    ask: [drain-plan, a1, a2, --by, kured]
    outcome: finishes
    verdict: at-risk
    exit: 1
    findings: [single-replica: at-risk]
  kured waits for the whole group under an integer minAvailable:
    {ask: [drain-plan, b1, b2, --by, kured], verdict: safe, outcome: finishes, exit: 0}
  an integer minAvailable waits for the whole group:
    ask: [b3]
    verdict: safe
    outcome: finishes
    exit: 0
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: m, namespace: relative}
spec: {maxUnavailable: 1, selector: {matchLabels: {leaderworkerset.sigs.k8s.io/name: m}}}
status: {currentHealthy: 4, desiredHealthy: 3, disruptionsAllowed: 1, expectedPods: 4}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: m, namespace: absolute}
spec: {minAvailable: 3, selector: {matchLabels: {leaderworkerset.sigs.k8s.io/name: m}}}
status: {currentHealthy: 4, desiredHealthy: 3, disruptionsAllowed: 1, expectedPods: 4}
